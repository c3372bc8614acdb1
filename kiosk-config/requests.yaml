# 各站都能办的事 Requests that every station accepts. Put a request for one station in its folder.
#
# To add a request, copy one and change it:
#   id, category (of: requests), icon, name (≤14), line (≤28)
#   In promises write 联系 (contact), not 打电话 (call): deaf visitors can ask for a text message instead
#   Give the cost, or 免费 if it is free. Leave it out for reports and feedback, which have no price
#   fields: the questions, in order. Each has a kind:
#     choice    pick one of the options
#     choices   pick between min and max of the options
#     text      up to max Chinese characters, or twice as many letters; the options are phrases to tap
#     number    from min to max
#     date      min to max days from today (working: true counts working days)
#     halfdays  mornings and afternoons of max days, beginning min days from today
#               Both offer only the days on which the service comes: working: true, or weekdays: [tue, sat]
#     place     door (室), building (楼) or spot (路段、楼)
#     class (open, staff or personal) sets who can see the answer. Text and doors are personal by default
#     An option can have a warning, which tells the visitor what to do at once. It can also have 2 to 8
#     details, each {id, name (≤28)}; the visitor then picks one, such as a type, amount and price limit
#     asked_if: FIELD.OPTION asks the question only after that answer; asked_unless skips it after that answer
#     Each question has its own page. If the first question is a text, it is asked before consent. Put it
#     first when visitors mainly come to tell you something
#   urgencies: list the most urgent first and the usual one last. An option can select one.
#     within.unit is minutes, hours, working-days, desk-hours, or same-day (with hour and cutoff). An option
#     that selects a same-day urgency, as 上午 does, shows its date. arrival: true promises that someone
#     will come; the ticket's page counts the promise as kept when staff start work. before: the id of
#     a series makes the request due at the start of its next date after today, if that comes first.
#     danger_to_life: true makes the request an alarm, which sounds and calls staff as an SOS does. Without
#     the key, a promise to come within 15 minutes does that.
#     as_chosen: true is for a promise to come at a chosen date or half day: the request is due at the end
#     of the last one chosen within the time limit, or else of the first one after it.
#     days_after_contact: N is for a promise that is only a contact. Staff keep it with 联系上了, and then
#     have N working days. If the usual urgency has it and counts working days, questions for a date or
#     half days offer only the days after the contact is due
#   contact: phone is required, optional or none; name is surname, full or none; erase_days defaults to 90
#   follow_up_days: staff call this many days after completion to ask how it went (回访). It needs a
#     phone number and must be less than erase_days
#   wording: the visitor's words for the steps, where 有人管了 and 办好了 do not fit. filed, taken, posted (on a
#     wall), done and refused are each {name (≤8), line (≤40)}. unrated: true asks for no confirmation or rating,
#     and has no reopening or follow-up call. untimed: true sets no due time. See demo/walls.yaml
#   confidential: true also needs shown, a neutral title for slips and lists. Give every confidential request
#     the name of one ordinary request as that title, and the same time limit. Slips and lists then hide
#     the details of the ordinary request too, so nobody can tell them apart
#   for_staff: true hides it from visitors. Signed-in staff use it to enter a request made in person or by
#     phone (记一笔). Only its first text may be required. The staff web page insists on an answer to a
#     choice that can select the first urgency
#   on_the_way: true makes it a quick report (随手报). A tile with quick: true asks only for its first choice
#     and its place (spot, class: open). Anyone reporting the same thing nearby sees it and can join it.
#     Its options should describe problems, not people. One that is followed by a text (别的) is only in the full form
#   joinable: true lets visitors join an earlier report from the full form. The first choice and the place
#     (spot or building) must have class: open. A further choice with a warning or an urgency is asked
#     before joining is offered, and a visitor who picks such an option sends a request of their own
#   by_phone: true offers the form on residents' phones, behind the code of a poster or a rider's card
#   for_amenities: true marks the request that is sent when a visitor taps 坏了 on an amenity
#   for_messages: true marks the message form (留言). It is offered next to the desk phone, as on the 叫人帮我
#     page, for visitors who cannot hear or find nobody on duty. Its first question should be a text
#   in_public: {answer_hours: 12} promises that staff accept it within that many hours. Visitors can see how
#     often this and the due time were met, and for recent requests the first choice and a sentence that
#     staff write for everybody (诉求公示). Replies stay private
requests:
  - id: fire-risk
    category: report
    on_the_way: true
    by_phone: true
    icon: fire
    name: {zh: 消防隐患, en: Fire hazard}
    line: {zh: 堵通道、拉线充电，2 小时内处理好, en: "Blocked exits, unsafe charging: fixed in 2 hours"}
    found_by: {zh: 着火 灭火器 飞线充电, en: hazards smoke}
    whom: {zh: 所有人, en: Everyone}
    when: {zh: 随时，24 小时, en: "Any time, day and night"}
    who: {zh: 网格员和消防志愿队, en: Community workers and fire volunteers}
    not_done: {zh: 已经着火，请马上打 119；听不见，短信报警 12110, en: "If there is a fire now, call 119; if you cannot hear, text the police at 12110"}
    fields:
      - {id: place, kind: place, place: spot, class: open, required: true, label: {zh: 在哪里, en: "Where?"}}
      - id: what
        kind: choice
        required: true
        label: {zh: 是什么情况, en: "What's wrong?"}
        options:
          - {id: blocked, name: {zh: 堵了消防通道, en: Blocked exit}, urgency: now}
          - id: charging
            name: {zh: 从楼上拉线充电, en: Cable hung from a window}
            urgency: now
            warning: {zh: 看到冒烟，马上打 119，或短信报警 12110, en: "See smoke? Call 119 at once, or text 12110"}
          - {id: alarm, name: {zh: 烟感或灭火器坏, en: Broken alarm or extinguisher}}
          - {id: clutter, name: {zh: 楼道堆杂物, en: Clutter on the stairs}}
          - {id: other, name: {zh: 别的, en: Something else}}
      - {id: words, kind: text, required: true, max: 500, asked_if: what.other, label: {zh: 是什么问题, en: "What is wrong?"}}
      - id: more
        kind: text
        max: 500
        label: {zh: 补充一句, en: "Anything to add?"}
        hint: {zh: 可以不写, en: Optional}
        options:
          - {id: again, name: {zh: 不是第一次了, en: Not the first time}}
          - {id: locked, name: {zh: 门锁着打不开, en: The door is locked}}
    urgencies:
      - {id: now, name: {zh: 立即, en: At once}, promise: {zh: 2 小时内处理好, en: We'll fix it within 2 hours}, within: {unit: hours, n: 2}, danger_to_life: false}
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 工作时间 2 小时内处理好, en: We'll fix it within 2 working hours}, within: {unit: desk-hours, n: 2}}
    contact: {phone: optional, name: surname}

  - id: flood
    category: report
    joinable: true
    by_phone: true
    icon: flood
    name: {zh: 积水淹水, en: Flooding}
    line: {zh: 30 分钟内有人来, en: We'll come within 30 minutes}
    found_by: {zh: 内涝 下水道, en: drain}
    whom: {zh: 所有人, en: Everyone}
    when: {zh: 随时，24 小时, en: "Any time, day and night"}
    who: {zh: 网格员和应急队, en: Community workers and the emergency team}
    not_done: {zh: 有人被困，请同时打 119；听不见，短信报警 12110, en: "If someone is trapped, call 119 as well; if you cannot hear, text the police at 12110"}
    fields:
      - {id: place, kind: place, place: spot, class: open, required: true, label: {zh: 在哪里, en: "Where?"}}
      - id: depth
        kind: choice
        required: true
        label: {zh: 水有多深, en: "How deep is it?"}
        options:
          - {id: ankle, name: {zh: 到脚踝, en: To the ankle}}
          - {id: knee, name: {zh: 到膝盖, en: To the knee}}
          - {id: deeper, name: {zh: 更深, en: Deeper}}
      - id: trapped
        kind: choice
        required: true
        label: {zh: 有没有人困住, en: Is anyone trapped?}
        options:
          - {id: nobody, name: {zh: 没有, en: "No"}}
          - {id: somebody, name: {zh: 有, en: "Yes"}, urgency: rescue, warning: {zh: 有人被困，请马上打 119，或短信报警 12110, en: "Call 119 at once, or text 12110"}}
          - {id: unknown, name: {zh: 不清楚, en: I don't know}}
    urgencies:
      - {id: rescue, name: {zh: 有人困住, en: Someone is trapped}, promise: {zh: 10 分钟内有人来, en: On site within 10 minutes}, within: {unit: minutes, n: 10}, arrival: true, danger_to_life: true}
      - {id: now, name: {zh: 立即, en: At once}, promise: {zh: 30 分钟内有人来, en: On site within 30 minutes}, within: {unit: minutes, n: 30}, arrival: true}
    contact: {phone: optional, name: surname}

  - id: road
    category: report
    on_the_way: true
    by_phone: true
    icon: cone
    name: {zh: 路坏了, en: Damaged road}
    line: {zh: 坑、井盖、水洼，24 小时内有人来, en: "Potholes, manholes: we'll come in 24 hours"}
    found_by: {zh: 路面破损, en: roads pavement}
    whom: {zh: 谁看到都可以说, en: Anyone who sees it}
    when: {zh: 随时, en: Any time}
    who: {zh: 网格员和维修师傅, en: Our staff and repair crew}
    fields:
      - {id: place, kind: place, place: spot, class: open, required: true, label: {zh: 在哪里, en: "Where?"}}
      - id: what
        kind: choice
        required: true
        label: {zh: 哪里坏了, en: "What is broken?"}
        options:
          - {id: cover, name: {zh: 井盖不见了, en: Open manhole}, urgency: fence}
          - {id: loose, name: {zh: 井盖松了、翘了, en: Loose manhole cover}, urgency: fence}
          - {id: hole, name: {zh: 路面有坑, en: Pothole}}
          - {id: puddle, name: {zh: 有水洼, en: Puddle}}
          - {id: other, name: {zh: 别的, en: Something else}}
      - {id: words, kind: text, required: true, max: 500, asked_if: what.other, label: {zh: 是什么问题, en: "What is wrong?"}}
      - id: passable
        kind: choice
        asked_unless: what.cover
        required: true
        label: {zh: 还能过去吗, en: "Can people pass?"}
        options:
          - {id: yes, name: {zh: 能过, en: Yes}}
          - {id: hardly, name: {zh: 要绕着走, en: With a detour}}
          - {id: no, name: {zh: 过不去, en: No}, urgency: fence}
    urgencies:
      - {id: fence, name: {zh: 先派人围起来, en: We'll fence it off first}, promise: {zh: 2 小时内先围起来, en: Fenced off within 2 hours}, within: {unit: hours, n: 2}, arrival: true}
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 24 小时内有人来, en: We'll come within 24 hours}, within: {unit: hours, n: 24}, arrival: true}
    contact: {phone: optional, name: surname}

  - id: street-light
    category: report
    on_the_way: true
    by_phone: true
    icon: lamp
    name: {zh: 室外路灯坏了, en: Street light}
    line: {zh: 不亮、一直闪，24 小时内有人来, en: "Out or flickering: we'll come in 24 hours"}
    found_by: {zh: 报修, en: lights lamps}
    whom: {zh: 谁看到都可以说, en: Anyone who sees it}
    when: {zh: 随时, en: Any time}
    who: {zh: 网格员和维修师傅, en: Our staff and repair crew}
    fields:
      - {id: place, kind: place, place: spot, class: open, required: true, label: {zh: 在哪里, en: "Where?"}}
      - id: what
        kind: choice
        required: true
        label: {zh: 是什么情况, en: "What is wrong?"}
        options:
          - {id: out, name: {zh: 路灯不亮, en: Light is out}}
          - {id: flickers, name: {zh: 路灯一直闪, en: Light flickers}}
          - {id: other, name: {zh: 别的, en: Something else}}
      - {id: words, kind: text, required: true, max: 500, asked_if: what.other, label: {zh: 是什么问题, en: "What is wrong?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 24 小时内有人来, en: We'll come within 24 hours}, within: {unit: hours, n: 24}, arrival: true}
    contact: {phone: optional, name: surname}

  - id: looks
    category: report
    on_the_way: true
    by_phone: true
    icon: trash
    name: {zh: 脏乱吵, en: Litter and noise}
    line: {zh: 垃圾、乱停、噪音，24 小时内处理, en: "Litter, parking, noise: within 24 hours"}
    subjects: [noise, bad-parking, litter, animals]
    found_by: {zh: 市容 卫生 扰民, en: rubbish local problems}
    whom: {zh: 所有人, en: Everyone}
    when: {zh: 随时, en: Any time}
    who: {zh: 网格员, en: Community workers}
    fields:
      - {id: place, kind: place, place: spot, class: open, required: true, label: {zh: 在哪里, en: "Where?"}}
      - id: what
        kind: choice
        required: true
        label: {zh: 是什么情况, en: "What's wrong?"}
        options:
          - {id: litter, name: {zh: 垃圾没清, en: Litter}}
          - {id: parking, name: {zh: 车辆乱停, en: Parking}}
          - {id: adverts, name: {zh: 小广告, en: Illegal posters}}
          - {id: noise, name: {zh: 噪音, en: Noise}}
          - {id: other, name: {zh: 别的, en: Something else}}
      - {id: words, kind: text, required: true, max: 500, asked_if: what.other, label: {zh: 是什么问题, en: "What is wrong?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 24 小时内处理, en: Dealt with within 24 hours}, within: {unit: hours, n: 24}}
    contact: {phone: optional, name: surname}

  - id: amenity-repair
    category: report
    for_amenities: true
    by_phone: true
    icon: cracked
    name: {zh: 驿站的东西坏了、没了, en: Broken or empty facilities}
    line: {zh: 1 个工作日内来看, en: We'll check within 1 working day}
    fields:
      - id: what
        kind: text
        max: 500
        required: true
        label: {zh: 什么坏了、没了, en: "What is broken or missing?"}
        options:
          - {id: cups, name: {zh: 纸杯没了, en: No paper cups}}
          - {id: paper, name: {zh: 厕纸没了, en: No toilet paper}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 1 个工作日内来看, en: We'll check within 1 working day}, within: {unit: working-days, n: 1}}
    contact: {phone: none, name: none}

  - id: rider-voice
    category: voice
    by_phone: true
    icon: megaphone
    audiences: [rider]
    in_public: {answer_hours: 12}
    name: {zh: 骑手有话说, en: Riders' concerns}
    line: {zh: 12 小时内回话，7 天内办好, en: "Reply in 12 hours, resolved in 7 days"}
    found_by: {zh: 提意见, en: complain}
    whom: {zh: 骑手·快递·环卫, en: "Riders, street cleaners"}
    when: {zh: 随时, en: "Any time"}
    who: {zh: 驿站去找管这件事的部门。工钱的事也可打工会 12351, en: "We take it to the office in charge. Union help with pay: 12351"}
    not_done: {zh: 不会通知您的站点和平台，也不问是哪家，不看身份证, en: "We don't ask who you work for or tell them. No ID needed"}
    fields:
      - id: words
        kind: text
        required: true
        max: 500
        label: {zh: 您想说什么, en: What is it about?}
        hint: {zh: 工钱的事也可打人社 12333、工会 12351, en: "Pay help: 12333 (labour), 12351 (union)"}
        options:
          - {id: far, name: {zh: 停车点太远, en: Parking is too far away}}
          - {id: locked, name: {zh: 送餐门不开, en: The gate stays shut}}
          - {id: full, name: {zh: 换电总是没空位, en: Battery lockers are full}}
          - {id: pay, name: {zh: 工钱被扣了, en: My pay was cut}}
      - id: about
        kind: choice
        required: true
        label: {zh: 说哪方面, en: "What about?"}
        hint: {zh: 工钱的事也可打人社 12333、工会 12351, en: "Pay help: 12333 (labour), 12351 (union)"}
        options:
          - {id: parking, name: {zh: 停车, en: Parking}}
          - {id: pickup, name: {zh: 取餐难, en: Picking up meals}}
          - {id: gate, name: {zh: 小区门禁, en: Gates}}
          - {id: charging, name: {zh: 充电换电, en: Charging}}
          - {id: rights, name: {zh: 工钱和保障, en: Pay and rights}}
          - {id: other, name: {zh: 其他, en: Something else}}
      - {id: place, kind: place, place: spot, class: open, asked_unless: about.rights, label: {zh: 哪个小区或路段, en: "Which estate or road?"}, hint: {zh: 用不着就不选, en: Skip this if it doesn't apply}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 12 小时内回话，7 天内办好, en: "Reply in 12 hours, resolved in 7 days"}, within: {unit: hours, n: 168}}
    contact: {phone: optional, name: surname}

  - id: praise
    category: voice
    by_phone: true
    icon: star
    name: {zh: 表扬、建议、投诉, en: Give feedback}
    line: {zh: 好的坏的都能说，2 个工作日内回话, en: Answered within 2 working days}
    found_by: {zh: 提意见 感谢 意见箱, en: thanks feedback}
    # The ids complaint, head and terminal decide who may read a request of this form.
    fields:
      - id: words
        kind: text
        required: true
        max: 500
        label: {zh: 您想说什么, en: What is it about?}
        options:
          - {id: quick, name: {zh: 办得快, en: It was quick}}
          - {id: kind-words, name: {zh: 说话和气, en: They were kind}}
          - {id: waited, name: {zh: 等得久, en: The wait was long}}
      - id: kind
        kind: choice
        required: true
        label: {zh: 这是哪一类, en: "What kind of feedback?"}
        options:
          - {id: praise, name: {zh: 表扬, en: A compliment}}
          - {id: advice, name: {zh: 建议, en: A suggestion}}
          - {id: complaint, name: {zh: 投诉, en: A complaint}}
      - id: about
        kind: choice
        required: true
        label: {zh: 说的是谁, en: "Who is it about?"}
        options:
          - {id: desk, name: {zh: 服务台, en: The desk}}
          - {id: officer, name: {zh: 网格员, en: Community workers}}
          - {id: team, name: {zh: 志愿服务队, en: Volunteers}}
          - {id: head, name: {zh: 驿站负责人, en: The manager}}
          - {id: terminal, name: {zh: 这台机器, en: This kiosk}}
          - {id: other, name: {zh: 其他, en: Someone else}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 2 个工作日内回话, en: Answered within 2 working days}, within: {unit: working-days, n: 2}, reply: true}
    contact: {phone: optional, name: surname}
    wording:
      filed: {name: {zh: 已提交, en: Submitted}}
      taken: {name: {zh: 有人在看了, en: Being read}}
      done: {name: {zh: 回话了, en: Answered}}

  - id: message
    category: voice
    for_messages: true
    by_phone: true
    icon: letter
    name: {zh: 给工作人员留言, en: Leave a message}
    line: {zh: 不用打电话，写下来，我们会回话, en: "Write to us and we'll reply"}
    not_done: {zh: 有危险请打 110，或发短信到 12110, en: "In danger? Call 110, or text 12110"}
    fields:
      - id: words
        kind: text
        required: true
        max: 500
        label: {zh: 您有什么事, en: "What is it about?"}
        options:
          - {id: machine, name: {zh: 请帮我用这台机器, en: Help me with this kiosk}}
          - {id: slip, name: {zh: 想问我办过的事, en: About my request}}
          - {id: deaf, name: {zh: 我听不见，请写给我看, en: "I can't hear, please write"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 1 个工作日内回话, en: Answered within 1 working day}, within: {unit: working-days, n: 1}}
    contact: {phone: optional, name: surname}
    wording:
      filed: {name: {zh: 已提交, en: Submitted}, line: {zh: 每次回话，查进度都能看到。, en: Track your message to read replies.}}
      taken: {name: {zh: 有人在看了, en: Being read}}
      done: {name: {zh: 回话了, en: Answered}}

  - id: jot
    category: report
    icon: pen
    name: {zh: 记一笔, en: Log a request}
    line: {zh: 有人来过或来电，先记下来, en: Someone came in or called}
    for_staff: true
    fields:
      - {id: what, kind: text, max: 500, required: true, label: {zh: 要办什么事, en: What needs doing?}}
      - id: topic
        kind: choice
        class: staff
        label: {zh: 哪方面的事, en: "What is it about?"}
        hint: {zh: 同事接单前就能看到, en: Colleagues see it in the list}
        options:
          - {id: repair, name: {zh: 报修, en: A repair}}
          - {id: surroundings, name: {zh: 环境卫生, en: Litter or noise}}
          - {id: help, name: {zh: 上门帮忙, en: Help at home}}
          - {id: paperwork, name: {zh: 办事咨询, en: Paperwork}}
          - {id: events, name: {zh: 活动预约, en: Events and bookings}}
          - {id: other, name: {zh: 别的, en: Something else}}
      - id: how-urgent
        kind: choice
        class: staff
        label: {zh: 急不急, en: "How urgent is it?"}
        options:
          - id: danger
            name: {zh: 有危险，如燃气味、漏电, en: "Danger, such as gas or a live wire"}
            urgency: danger
            warning: {zh: 先让人离开现场，到室外打 119, en: "Get out first, then call 119 from outside"}
          - {id: soon, name: {zh: 要尽快, en: Soon}, urgency: soon}
          - {id: usual, name: {zh: 一般, en: Normal}}
      - {id: place, kind: place, place: spot, class: staff, label: {zh: 在哪里, en: "Where?"}}
    urgencies:
      - {id: danger, name: {zh: 紧急, en: Urgent}, promise: {zh: 30 分钟内有人到场, en: We'll come within 30 minutes}, within: {unit: minutes, n: 30}, arrival: true, danger_to_life: true}
      - {id: soon, name: {zh: 尽快, en: Soon}, promise: {zh: 工作时间 4 小时内联系, en: Contact within 4 hours in the daytime}, within: {unit: desk-hours, n: 4}, days_after_contact: 5}
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 1 个工作日内联系, en: Contact within 1 working day}, within: {unit: working-days, n: 1}, days_after_contact: 5}
    contact: {phone: optional, name: none}
