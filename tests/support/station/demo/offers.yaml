series:
  - id: rider-tea
    answers: rider-voice
    category: council
    icon: scooter
    grid: g1
    audiences: [rider]
    name: {zh: 骑手茶话会, en: Riders' tea}
    line: {zh: 有事说事，诉求当场编号, en: "Say it, get a number at once"}
    whom: {zh: 骑手、快递员, en: Riders and couriers}
    when: {zh: 每周三 14:30–15:00, en: "Wednesdays 14:30–15:00"}
    where: {zh: 小哥休息区, en: Riders' room}
    cost: {zh: 免费，有茶点, en: "Free, with tea and snacks"}
    who: {zh: 商街一带的网格员, en: The arcade's community worker}
    repeat: {every: week, weekdays: [wed]}
    starts: 14:30
    ends: 15:00
    capacity: 15
    party_max: 3
    waiting_max: 3
    opens_days: 14
    contact: {phone: optional, name: none}
  - id: elder-univ-7
    category: learn
    icon: book
    audiences: [elder, resident]
    name: {zh: 老年大学月课, en: Elders' college}
    line: {zh: 一月一题：手机拍照、养花、太极, en: "A new topic each month: photos, flowers, tai chi"}
    whom: {zh: 55 岁以上, en: From 55 years}
    when: {zh: 每月 7 日 9:00–10:30, en: "The 7th of each month, 9:00–10:30"}
    where: {zh: 一楼多功能厅, en: Ground-floor hall}
    cost: {zh: 免费, en: Free}
    who: {zh: 老年大学老师, en: College teachers}
    bring: {zh: 老花镜、手机, en: "Reading glasses, phone"}
    repeat: {every: month-day, day: 7}
    starts: 09:00
    ends: 10:30
    capacity: 40
    party_max: 2
    waiting_max: 10
    opens_days: 30
    closes_minutes: 30
    no_show_minutes: 15
  - id: haircut-day
    category: together
    icon: scissors
    name: {zh: 站内理发, en: Haircuts here}
    line: {zh: 每场 16 位, en: 16 places}
    whom: {zh: 60 岁以上, en: From 60 years}
    when: {zh: 每月 10 日 8:30–11:00, en: "The 10th of each month, 8:30–11:00"}
    where: {zh: 一楼大厅, en: The hall}
    cost: {zh: 免费, en: Free}
    who: {zh: 便民服务队, en: The neighbourhood team}
    repeat: {every: month-day, day: 10}
    starts: 08:30
    ends: 11:00
    capacity: 16
    party_max: 2
    waiting_max: 4
    opens_days: 30
    turn_minutes: 15
  - id: haircut-nails
    category: together
    icon: scissors
    name: {zh: 理发和修甲, en: Hair and nails}
    line: {zh: 修甲 70 岁以上, en: Nails from 70 years}
    whom: {zh: 60 岁以上, en: From 60 years}
    when: {zh: 每月 20 日 8:30–11:00, en: "The 20th of each month, 8:30–11:00"}
    where: {zh: 一楼大厅, en: The hall}
    cost: {zh: 免费, en: Free}
    who: {zh: 便民服务队, en: The neighbourhood team}
    repeat: {every: month-day, day: 20}
    starts: 08:30
    ends: 11:00
    capacity: 16
    party_max: 2
    waiting_max: 4
    opens_days: 30
  - id: clay-time
    category: together
    icon: palette
    audiences: [family, resident]
    name: {zh: 乐享黏土时光, en: Clay hour}
    line: {zh: 材料站里有, en: Clay is here}
    whom: {zh: 4–10 岁，大人同行, en: "4 to 10 years, with an adult"}
    when: {zh: 每月第三个周日 10:00–11:30, en: "Third Sunday of the month, 10:00–11:30"}
    where: {zh: 儿童之家, en: Children's room}
    cost: {zh: 免费, en: Free}
    who: {zh: 值班员, en: The attendant}
    repeat: {every: month-weekday, nth: 3, weekday: sun}
    starts: 10:00
    ends: 11:30
    capacity: 16
    party_max: 2
    waiting_max: 4
    opens_days: 30
  - id: half-past-four
    category: learn
    icon: pencil
    audiences: [family, resident]
    name: {zh: 四点半课堂, en: After-school class}
    line: {zh: 写作业、读书，接走要签出, en: "Homework and reading, signed out by you"}
    whom: {zh: 小学 1–4 年级, en: Grades 1 to 4}
    when: {zh: 上学日 16:30–18:00, en: "School days, 16:30–18:00"}
    where: {zh: 儿童之家, en: Children's room}
    cost: {zh: 免费, en: Free}
    who: {zh: 值班员和大学生志愿者, en: Attendants and student volunteers}
    bring: {zh: 作业、水杯, en: "Homework, water bottle"}
    not_done: {zh: 不补课、不代替家长签字, en: "No tutoring, no signing for parents"}
    repeat: {every: school-day}
    starts: 16:30
    ends: 18:00
    capacity: 30
    party_max: 3
    waiting_max: 6
    opens_days: 31
    closes_minutes: 60
    contact: {phone: required, name: none}
    collected: true
  - id: fair-25
    category: together
    icon: medkit
    name: {zh: 医养大集, en: Health fair}
    line: {zh: 22 个摊位，不用预约, en: "22 stalls, just come"}
    whom: {zh: 所有人, en: Everybody}
    when: {zh: 每月 25 日 8:30–11:30, en: "The 25th of each month, 8:30–11:30"}
    where: {zh: 社区广场；雨天改到大厅，当日 7 点前公告, en: "Community square; in the hall when it rains"}
    cost: {zh: 免费，配件按进价, en: "Free, spare parts at cost"}
    who: {zh: 卫生服务站、合伙单位和志愿队, en: "The health station, partners, volunteers"}
    bring: {zh: 医保卡；测骨密度等 4 个摊位现场取号, en: "Health card; four stalls give numbers on the spot"}
    repeat: {every: month-day, day: 25}
    starts: 08:30
    ends: 11:30
    capacity: 0
rooms:
  - id: meeting
    icon: users
    name: {zh: 共享会议室, en: Meeting room}
    line: {zh: 16 座，有投影, en: "16 seats, projector"}
    whom: {zh: 居民、社团；商户和企业工作日上午, en: "Residents and clubs; firms on weekday mornings"}
    when: {zh: 每天 9:00–21:00，整点起，一次 1 小时, en: "Daily 9:00–21:00, by the hour"}
    where: {zh: 二楼左手第一间, en: "Upstairs, first on the left"}
    cost: {zh: 免费, en: Free}
    who: {zh: 值班员开门, en: The attendant opens}
    bring: {zh: 转接头请自带, en: Your own adapter}
    not_done: {zh: 不办收费活动、不推销, en: "No paid events, no selling"}
    repeat: {every: day}
    starts: 09:00
    ends: 21:00
    slot_minutes: 60
    capacity: 1
    waiting_max: 2
    opens_days: 14
    no_show_minutes: 15
  - id: parlour
    icon: sofa
    name: {zh: 共享会客厅, en: Parlour}
    line: {zh: 8 座，适合家里人商量事, en: "8 seats, for family talks"}
    whom: {zh: 居民、商户, en: Residents and shops}
    when: {zh: 每天 9:00–21:00，一次最多 4 小时, en: "Daily 9:00–21:00, up to 4 hours"}
    where: {zh: 一楼大厅后面, en: "Ground floor, behind the hall"}
    cost: {zh: 免费, en: Free}
    who: {zh: 值班员开门, en: The attendant opens}
    not_done: {zh: 不打牌、不吸烟, en: "No cards, no smoking"}
    repeat: {every: day}
    starts: 09:00
    ends: 21:00
    slot_minutes: 60
    capacity: 1
    waiting_max: 2
    opens_days: 28
    no_show_minutes: 15
    guests_max: 8
    purposes:
      - {id: family, name: {zh: 家里聚会, en: Family}}
      - {id: birthday, name: {zh: 过生日, en: Birthday}}
      - {id: talk, name: {zh: 商量事, en: A talk}}
      - {id: other, name: {zh: 别的, en: Other}}
    contact: {phone: optional, name: none}
services:
  - id: haircut-home
    category: elder
    icon: scissors
    audiences: [elder, resident]
    name: {zh: 理发上门, en: Haircut at home}
    line: {zh: 5 个工作日内约好时间, en: Arranged within 5 working days}
    whom: {zh: 行动不便的老人, en: Elders who cannot go out}
    when: {zh: 登记后 5 个工作日内上门, en: "Within 5 working days"}
    where: {zh: 您家里, en: Your home}
    cost: {zh: 免费, en: Free}
    who: {zh: 便民服务队，两人一组, en: "The neighbourhood team, in pairs"}
    bring: {zh: 一条毛巾、一把椅子, en: "A towel and a chair"}
    not_done: {zh: 不烫不染；来人不收现金, en: "No perms or dyeing; they take no cash"}
    target: request
    ref: home-repair
  - id: haircut
    category: elder
    icon: scissors
    audiences: [elder, resident]
    name: {zh: 理发, en: Haircut}
    line: {zh: 来驿站，还是上门？, en: "Here, or at your home?"}
    whom: {zh: 60 岁以上, en: From 60 years}
    cost: {zh: 免费, en: Free}
    who: {zh: 便民服务队, en: The neighbourhood team}
    target: series
    ref: haircut-day
    ways:
      - {name: {zh: 来驿站, en: Here}, series: [haircut-day, haircut-nails]}
      - {name: {zh: 上门, en: At home}, service: haircut-home}
  - id: bp-sugar
    category: elder
    icon: pulse
    found_by: {zh: 体检 头晕, en: check-ups dizzy}
    name: {zh: 血压血糖监测, en: Blood pressure and sugar}
    line: {zh: 走过来就测, en: Just walk in}
    whom: {zh: 居民, en: Residents}
    when: {zh: 每天 8:30–10:30, en: "Daily 8:30–10:30"}
    where: {zh: 一楼健康角, en: Health corner}
    cost: {zh: 免费, en: Free}
    who: {zh: 卫生服务站护士, en: A nurse of the health station}
    target: request
    ref: home-repair
    settles: what.appliance
requests:
  - id: fire-risk
    on_the_way: true
    category: report
    icon: fire
    name: {zh: 消防隐患, en: Fire hazard}
    line: {zh: 堵通道、飞线充电，2 小时内整改, en: "Blocked exits, unsafe charging: fixed in 2 hours"}
    whom: {zh: 所有人, en: Everybody}
    when: {zh: 随时，24 小时, en: "Any time, day and night"}
    cost: {zh: 免费, en: Free}
    who: {zh: 网格员和消防志愿队, en: Grid officers and fire volunteers}
    not_done: {zh: 已经着火，请马上打 119, en: "If there is a fire now, call 119"}
    fields:
      - {id: place, kind: place, place: spot, class: open, required: true, label: {zh: 在哪里, en: Where is it}}
      - id: what
        kind: choice
        required: true
        label: {zh: 是什么情况, en: What is it}
        options:
          - {id: blocked, name: {zh: 堵了消防通道, en: Blocked exit}}
          - id: charging
            name: {zh: 飞线充电, en: Charging by loose cable}
            warning: {zh: 看到冒烟，马上打 119, en: "If it smokes, ring 119 at once"}
          - {id: alarm, name: {zh: 烟感或灭火器坏, en: Broken alarm or extinguisher}}
          - {id: clutter, name: {zh: 楼道堆杂物, en: Clutter on the stairs}}
      - id: more
        kind: text
        max: 60
        label: {zh: 补充一句, en: Anything to add}
        hint: {zh: 可以不写, en: You may leave it empty}
        options:
          - {id: again, name: {zh: 不是第一次了, en: Not the first time}}
          - {id: locked, name: {zh: 门锁着打不开, en: The door is locked}}
    urgencies:
      - {id: now, name: {zh: 立即, en: At once}, promise: {zh: 2 小时内整改到位, en: Put right within 2 hours}, within: {unit: hours, n: 2}}
    contact: {phone: optional, name: surname}
  - id: home-repair
    category: home
    icon: wrench
    name: {zh: 小修, en: Small repairs}
    line: {zh: 漏水 4 小时，其他 3 个工作日, en: "Leaks 4 hours, others 3 working days"}
    whom: {zh: 居民, en: Residents}
    when: {zh: 周二、周六上门；漏水随时, en: "Tue and Sat; leaks any time"}
    cost: {zh: 人工免费，配件按进价, en: "Work free, parts at cost"}
    who: {zh: 维修志愿队, en: The repair volunteers}
    not_done: {zh: 不碰燃气和承重墙, en: "No gas, no bearing walls"}
    fields:
      - id: what
        kind: choice
        required: true
        label: {zh: 修什么, en: What is broken}
        options:
          - id: leak
            name: {zh: 正在漏水, en: A leak}
            urgency: leak
            warning: {zh: 先关家里的总水阀, en: Shut the main water valve first}
          - {id: tap, name: {zh: 水龙头、马桶, en: "Tap, toilet"}}
          - {id: power, name: {zh: 插座、线路, en: "Socket, wiring"}}
          - {id: light, name: {zh: 灯, en: Light}}
          - {id: appliance, name: {zh: 家电, en: Appliance}}
      - {id: when, kind: halfdays, max: 5, required: true, label: {zh: 哪些半天方便, en: Which half-days suit}}
      - {id: door, kind: place, place: door, required: true, label: {zh: 到哪里, en: Where}}
    urgencies:
      - {id: leak, name: {zh: 漏水, en: Leak}, promise: {zh: 4 小时内上门, en: Somebody comes within 4 hours}, within: {unit: hours, n: 4}}
      - {id: usual, name: {zh: 一般, en: Usual}, promise: {zh: 3 个工作日内上门, en: A visit within 3 working days}, within: {unit: working-days, n: 3}}
    contact: {phone: required, name: surname}
    follow_up_days: 3
  - id: property
    category: report
    icon: lamp
    name: {zh: 楼院问题, en: Building trouble}
    line: {zh: 楼道灯、门禁，3 个工作日, en: "Lights, gates: 3 working days"}
    whom: {zh: 居民, en: Residents}
    when: {zh: 随时, en: Any time}
    cost: {zh: 免费, en: Free}
    who: {zh: 网格员和物业, en: Grid officers and the property firm}
    fields:
      - {id: place, kind: place, place: building, class: open, required: true, label: {zh: 哪栋楼, en: Which building}}
      - id: what
        kind: choice
        required: true
        label: {zh: 哪里有问题, en: What is it}
        options:
          - {id: light, name: {zh: 楼道灯不亮, en: Stair light out}}
          - {id: gate, name: {zh: 门禁坏了, en: Door lock broken}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Usual}, promise: {zh: 3 个工作日内办好, en: Settled within 3 working days}, within: {unit: working-days, n: 3}}
    contact: {phone: optional, name: surname}
  - id: legal
    category: talks
    icon: shield
    name: {zh: 法律问题, en: Legal question}
    line: {zh: 每周四当面答, en: Answered on Thursdays}
    whom: {zh: 居民、骑手, en: Residents and riders}
    when: {zh: 周四 14:00–17:00 当面, en: "Thursdays 14:00–17:00"}
    cost: {zh: 免费, en: Free}
    who: {zh: 志愿律师, en: Volunteer lawyers}
    confidential: true
    shown: {zh: 约个时间, en: An appointment}
    fields:
      - id: area
        kind: choice
        class: personal
        required: true
        label: {zh: 哪方面, en: What about}
        options: [{id: work, name: {zh: 劳动, en: Work}}, {id: contract, name: {zh: 合同, en: Contracts}}]
      - {id: words, kind: text, max: 60, label: {zh: 用一句话说说, en: In one sentence}}
    urgencies:
      - {id: usual, name: {zh: 每周四, en: Thursdays}, promise: {zh: 7 天内答复, en: Within 7 days}, within: {unit: hours, n: 168}}
    contact: {phone: required, name: surname}
  - id: errand-shop
    category: home
    icon: bag
    name: {zh: 代买, en: Shopping}
    line: {zh: 15 点前说，当天送到, en: "Before 15:00, delivered that day"}
    cost: {zh: 跑腿免费, en: The errand is free}
    fields:
      - id: goods
        kind: choices
        required: true
        max: 3
        label: {zh: 买什么, en: What to buy}
        options:
          - id: rice
            name: {zh: 大米, en: Rice}
            details:
              - {id: small, name: {zh: 普通的 2.5 公斤，20 元以内, en: "Plain, 2.5 kg, up to ¥20"}}
              - {id: plain, name: {zh: 普通的 5 公斤，35 元以内, en: "Plain, 5 kg, up to ¥35"}}
          - id: eggs
            name: {zh: 鸡蛋, en: Eggs}
            details:
              - {id: ten, name: {zh: 普通的 10 个，10 元以内, en: "10 plain ones, up to ¥10"}}
              - {id: tray, name: {zh: 普通的 30 个，28 元以内, en: "30 plain ones, up to ¥28"}}
          - {id: other, name: {zh: 别的东西, en: Something else}}
      - {id: other, kind: text, max: 80, asked_if: goods.other, label: {zh: 还要买什么, en: What else}}
      - id: when
        kind: choice
        required: true
        label: {zh: 什么时候送, en: When}
        options:
          - {id: morning, name: {zh: 上午, en: Morning}, urgency: morning}
          - {id: afternoon, name: {zh: 下午, en: Afternoon}, urgency: usual}
      - {id: door, kind: place, place: door, required: true, label: {zh: 送到哪里, en: Where to bring it}}
    urgencies:
      - {id: morning, name: {zh: 10 点前说, en: "Before 10:00"}, promise: {zh: 上午送到, en: Delivered in the morning}, within: {unit: same-day, hour: 12, cutoff: 10}}
      - {id: usual, name: {zh: 15 点前说, en: "Before 15:00"}, promise: {zh: 下午送到, en: Delivered in the afternoon}, within: {unit: same-day, hour: 17, cutoff: 15}}
    contact: {phone: required, name: surname}
  - id: street-light
    category: report
    icon: lamp
    name: {zh: 路灯坏了, en: Street light}
    line: {zh: 不亮、一直闪，24 小时到场, en: "Lamp out or flickering: seen to in 24 hours"}
    when: {zh: 随时, en: Any time}
    who: {zh: 网格员和市政维护, en: Grid officers and road maintenance}
    fields:
      - {id: place, kind: place, place: spot, class: open, required: true, label: {zh: 在哪里, en: "Where is it?"}}
      - id: what
        kind: choice
        required: true
        label: {zh: 是什么情况, en: "What is wrong?"}
        options:
          - {id: out, name: {zh: 路灯不亮, en: Lamp out}}
          - {id: flickers, name: {zh: 路灯一直闪, en: Lamp flickers}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Usual}, promise: {zh: 24 小时内到场, en: Somebody comes within 24 hours}, within: {unit: hours, n: 24}, arrival: true}
    contact: {phone: optional, name: surname}
  - id: road
    category: report
    on_the_way: true
    icon: cone
    name: {zh: 路面破损, en: Damaged road}
    line: {zh: 24 小时到场, en: Somebody comes in 24 hours}
    fields:
      - {id: place, kind: place, place: spot, class: open, required: true, label: {zh: 在哪里, en: Where is it}}
      - id: what
        kind: choice
        required: true
        label: {zh: 哪里坏了, en: What is broken}
        options:
          - {id: cover, name: {zh: 井盖不见了, en: Manhole cover gone}, urgency: fence}
          - {id: hole, name: {zh: 路面有坑, en: A hole}}
      - id: passable
        kind: choice
        asked_unless: what.cover
        required: true
        label: {zh: 影响通行吗, en: Can people pass}
        options: [{id: yes, name: {zh: 不影响, en: Yes}}, {id: no, name: {zh: 过不去, en: No}, urgency: fence}]
    urgencies:
      - {id: fence, name: {zh: 先派人围挡, en: We fence it off first}, promise: {zh: 2 小时内围挡, en: Fenced off within 2 hours}, within: {unit: hours, n: 2}}
      - {id: usual, name: {zh: 一般, en: Usual}, promise: {zh: 24 小时内到场, en: Somebody comes within 24 hours}, within: {unit: hours, n: 24}, arrival: true}
    contact: {phone: optional, name: surname}
  - id: praise
    category: talks
    icon: star
    name: {zh: 表扬与意见, en: Praise and criticism}
    line: {zh: 2 个工作日答复, en: Answered within 2 working days}
    cost: {zh: 免费, en: Free}
    fields:
      - {id: words, kind: text, required: true, max: 80, label: {zh: 您想说什么, en: What do you want to say}, options: [{id: waited, name: {zh: 等得久, en: The wait was long}}]}
      - {id: kind, kind: choice, required: true, label: {zh: 这是哪一类, en: What is it}, options: [{id: praise, name: {zh: 表扬, en: Praise}}, {id: complaint, name: {zh: 不满意, en: A complaint}}]}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Usual}, promise: {zh: 2 个工作日内答复, en: Answered within 2 working days}, within: {unit: working-days, n: 2}}
    contact: {phone: optional, name: surname}
gifts:
  - {id: tea, icon: cup, name: {zh: 热姜茶, en: Hot ginger tea}, line: {zh: 咨询台旁，自己接, en: "By the desk, help yourself"}}
queues:
  - id: counter
    icon: doc
    letter: A
    name: {zh: 服务窗口, en: Service desk}
    line: {zh: 大厅进门正对面, en: "In the hall, facing the door"}
    repeat: {every: working-day}
    starts: 08:30
    ends: 17:00
  - {id: bones, icon: pulse, letter: B, during: fair-25, name: {zh: 测骨密度, en: Bone density}, line: {zh: 广场 3 号摊位, en: Stall 3 on the square}}
