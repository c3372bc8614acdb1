# The programmes that the setup wizard and the content editor offer. They are made from the example
# content in kiosk-config, whose top files are given to the first station.
#
# An object is named SECTION/ID, and a section alone names all of its objects. An object brings the
# figures that it names, and the objects that its outermost keys name, except under `series`. Any
# other reference is a link: its entry is there only while the station has the object, and it is
# added when a later programme brings that object. `with` makes an entry depend on other objects in
# the same way. An object that has `with` comes by itself, together with the last of them. The errands
# of errands.yaml come in that way.

# The folder of kiosk-config that the examples are taken from.
source: demo
# The number of this edition of the examples. A programme's record keeps it.
edition: 10
# These keys describe the demo's own house, people and prices, so every example loses them.
omit: [where, cost, grid, room, photo, members, works]
# Every example of a section gets these keys. Screens work out a missing `when` from the days and hours.
defaults:
  series: {when: "", where: {zh: 驿站, en: At the station}}
  rooms: {when: "", where: {zh: 驿站, en: At the station}}
  amenities: {line: ""}
  gifts: {line: ""}
# These words are replaced in every text of a programme.
reword: {一楼服务台: 服务台, ground-floor desk: desk, 志愿银发管家: 助老志愿者, 银发管家: 网格员}

# A station is checked before it gets its programmes, and the check wants a menu.
first_menu: {id: first, audience: resident, items: [{id: tickets, size: bar, icon: ticket, name: 查进度, target: tickets}]}

# Every new station gets these. Its home screen depends on its kind (kinds.yaml).
always: [emergency, escalation, hardships]

# A programme asks these about its first object, or about the objects that its `about` names. A service
# stands for the event or form that it opens. A question applies to the sections in `of`, if the example
# has the key `if` and none of the keys in `unless`. service/setup/question.h lists the types.
# A `required` question starts empty, and any other starts with the example's value. `says` words the
# answer for the programme's summary, and `unsaid` leaves it out. A question with `for` is asked only by that
# programme, and the first question of an id replaces the later ones. In a label, # stands for the example's name.
questions:
  - {id: name, of: teams rooms, key: name, type: text, unsaid: true, label: {zh: 叫什么, en: Name}}
  - {id: name, of: services series requests lendables supplies, key: name, type: name, folded: true, unsaid: true, label: {zh: 叫什么, en: Name}}
  - {id: days, of: series rooms queues services, key: repeat, type: rhythm, required: true, label: {zh: 哪天, en: Days}}
  - {id: dates, of: series, key: repeat.dates, required: true, label: {zh: 哪天办, en: Dates}}
  - {id: hours, of: series rooms queues services, key: starts, type: hours, required: true, label: {zh: 几点到几点, en: Hours}, hint: {zh: 如 9:00-11:00, en: "9:00-11:00"}}
  - {id: where, of: series rooms services, unless: target, key: where, type: text, required: true, label: {zh: 在哪里, en: Place}}
  - {id: where, of: requests, if: where, key: where, type: text, required: true, label: {zh: 在哪里, en: Place}}
  - {id: from, of: series, key: repeat.from, required: true, label: {zh: 从哪天开始, en: First day}, says: {zh: "#起", en: "from #"}}
  - {id: until, of: series, key: repeat.until, required: true, label: {zh: 到哪天为止, en: Last day}, says: {zh: "到#", en: "until #"}}
  - {id: served, of: gifts, key: until, required: true, label: {zh: 供应到哪天, en: Last day}, says: {zh: "供应到#", en: "Until #"}}
  - {id: live, of: broadcasts, key: live, required: true, unsaid: true, label: {zh: 直播的网址, en: Stream link}, hint: {zh: "https://…", en: "https://…"}}
  - {id: days, of: requests, if: urgencies.usual.as_chosen, key: fields.when.weekdays, type: weekdays, required: true, label: {zh: 哪天上门, en: Days for visits}, says: {zh: "#上门", en: "#"}}
  - {id: days, of: requests, if: fields.when.weekdays, key: fields.when.weekdays, type: weekdays, required: true, label: {zh: 哪天能约, en: Days}}
  - {id: days, of: requests, key: fields.minded.weekdays, type: weekdays, required: true, label: {zh: 哪天能约, en: Days}}
  - id: limit
    of: requests
    unless: confidential urgencies.usual.as_chosen
    key: urgencies.usual.within
    type: limit
    choices: "desk-hours:2 desk-hours:4 working-days:1 working-days:2 working-days:3 working-days:5 working-days:7 working-days:10"
    label: {zh: 多久以内, en: Time limit}
  - {id: limit, of: requests, if: fields.halves, key: urgencies.usual.within, type: limit, choices: "desk-hours:2 desk-hours:4 working-days:1 working-days:2 working-days:3 working-days:5 working-days:7 working-days:10", label: {zh: 多久以内, en: Time limit}}
  - {id: leak, of: requests, key: urgencies.leak.within, type: limit, folded: true, choices: "hours:2 hours:4 desk-hours:2 desk-hours:4 working-days:1", label: {zh: 漏水多久到, en: Time for leaks}, says: {zh: "漏水的，#", en: "leaks: #"}}
  - {id: where, of: lendables supplies, key: line, type: text, label: {zh: 在哪里拿, en: Where to get it}}
  - {id: line, for: amenities.wifi, of: amenities, key: line, type: own, label: {zh: 无线网的名称和密码（谁都看得到）, en: Wi-Fi name and password (shown to all)}, hint: {zh: 如 Yizhan，密码 88886666, en: "Yizhan, password 88886666"}}
  - {id: line, of: amenities, key: line, type: own, label: {zh: "#在哪里", en: "#: where to find it"}, hint: {zh: 如 进门左手, en: Left of the door}}
  - {id: swap, for: pages.rider-info, of: pages, key: sections.0.body, type: own, label: {zh: 最近的换电柜, en: Nearest battery swap}, hint: {zh: 可以不填, en: Optional}, says: {zh: "换电：#", en: "swap: #"}}
  - {id: repair, for: pages.rider-info, of: pages, key: sections.1.body, type: own, label: {zh: 最近的修车铺, en: Nearest repair shop}, hint: {zh: 可以不填, en: Optional}, says: {zh: "修车：#", en: "repair: #"}}
  - {id: count, of: lendables supplies, key: count, unsaid: true, label: {zh: 起初有多少, en: Starting stock}}
  - {id: period, of: lendables, key: days, type: period, choices: "hours:2 hours:4 hours:6 hours:24 days:3 days:7 days:14 days:30", label: {zh: 能借多久, en: Loan period}, says: {zh: "#内还", en: "return within #"}}
  - {id: months, of: supplies, key: months, folded: true, label: {zh: 哪几个月发, en: Months}, says: {zh: "# 月发", en: "in months #"}}
  - {id: cost, for: series.canteen, of: series, key: cost, type: price, required: true, label: {zh: 每份多少钱, en: Price of a meal}, hint: {zh: 如 8 元, en: 8 yuan}}
  - {id: places, for: series.canteen, of: series, key: capacity, label: {zh: 每天最多几份, en: Meals a day}, says: {zh: "最多 # 份", en: "up to # meals"}}
  - {id: deadline, for: series.canteen, of: series, key: closes_minutes, type: eve, label: {zh: 前一天几点前订, en: Order by (the day before)}, says: {zh: "前一天 # 前订", en: "order by # the day before"}}
  - {id: cost, of: series rooms, key: cost, type: price, label: {zh: 费用, en: Cost}, hint: {zh: 如 免费、10 元；不填就不写, en: "Free or 10 yuan; optional"}}
  - {id: cost, for: services.haircut-home, of: requests, key: cost, type: price, label: {zh: 费用, en: Cost}, hint: {zh: 如 免费、10 元；不填就不写, en: "Free or 10 yuan; optional"}}
  - {id: cost, of: requests services, unless: target joinable on_the_way for_amenities for_messages answer_hours, key: cost, type: price, folded: true, label: {zh: 费用, en: Cost}}
  - {id: places, of: series, unless: turn_minutes, key: capacity, folded: true, label: {zh: 名额, en: Places}, says: {zh: "# 个位子", en: "room for #"}}
  - {id: places, of: rooms, if: party_max, key: capacity, folded: true, label: {zh: 名额, en: Places}, says: {zh: "# 个位子", en: "room for #"}}
  - {id: turn, of: series, key: turn_minutes, folded: true, label: {zh: 每位几分钟, en: Minutes each}, says: {zh: "每位 # 分钟", en: "# minutes each"}}
  - {id: places, of: series, if: turn_minutes, key: capacity, type: turns, folded: true, label: {zh: 名额, en: Places}, hint: {zh: 不填就按钟点排满, en: As many as there are turns}, says: {zh: "# 个位子", en: "room for #"}}
  - {id: people, for: services.haircut, of: series, if: turn_minutes, key: capacity, type: people, folded: true, unsaid: true, label: {zh: 每档几人, en: People at a time}}
  - {id: note, for: services.haircut, of: series, key: not_done, type: text, folded: true, unsaid: true, label: {zh: 请留意, en: Please note}}
  - {id: whom, of: series rooms requests services supplies, unless: target, key: whom, type: text, folded: true, unsaid: true, label: {zh: 适合谁, en: For whom}}
  - {id: who, of: series rooms requests services, unless: target, key: who, type: text, folded: true, unsaid: true, label: {zh: 谁来办, en: Run by}}

# A programme has the name and line of the first object that it `takes`, unless it has its own. `each`
# stands for one programme for each id, which also takes the rest. The key `station` is added to the
# station. A confidential programme takes `appointment`, the ordinary request whose name its slips show.
# A `dropped` programme is recognised at stations that have it, but is not offered: it nearly repeats
# another one, or describes the demo's own fair.
groups:
  - name: {zh: 日常帮忙, en: Everyday help}
    programmes:
      - {takes: [services/lend-a-hand]}
      - {takes: [requests/property]}
      - {takes: [requests/appointment]}
      - {takes: [requests/steward-call, pages/grids], name: {zh: 找网格员, en: Community workers}}
      - {takes: [menus/demo-resident], name: {zh: 居民首页, en: Home screen for residents}, line: {zh: 把居民常用的放在前面, en: Shows residents' services first}}
      - each: {services: [home-repair, key-keep], requests: [come-by, biz-help]}
  - name: {zh: 反映问题, en: Reports and feedback}
    programmes:
      - each: {requests: [fire-risk, flood, road, street-light, looks, rider-voice, praise]}
  - name: {zh: 调解、法律和政策, en: "Mediation, law and benefits"}
    programmes:
      - {takes: [services/policy-answer]}
      - {takes: [services/mediation, requests/appointment], about: [services/mediation, requests/appointment]}
      - {each: {services: [law-advice, heart-station]}, takes: [requests/appointment]}
      - {takes: [requests/legal, requests/appointment], dropped: true}
      - each: {series: [police-hour, mind-class]}
  - name: {zh: 老人, en: Seniors}
    programmes:
      - {takes: [series/canteen]}
      - {takes: [services/errand-paper]}
      - {takes: [pages/phone-lessons, requests/appointment]}
      - takes: [care/demo-care]
        name: {zh: 关爱档案, en: Care files}
        line: {zh: 给工作人员记探访用, en: For staff to record their visits}
      - {each: {services: [solo-care, curtain-watch]}, takes: [care/demo-care]}
      - each:
          services: [errand-shop, companion, haircut, haircut-home, nail-care, bath-home, nursing-home, elder-fit, escort, care-bed]
          requests: [home-service]
      - {takes: [menus/demo-elder], name: {zh: 老人首页, en: Home screen for seniors}, line: {zh: 把老人常用的放在前面, en: Shows residents' services first}}
  - name: {zh: 健康, en: Health}
    programmes:
      - each: {services: [bp-sugar, medicine-guide, doctor-home, fair-25], requests: [pressure-home], series: [doctor-day]}
      - {takes: [pages/fair-stalls, services/fair-25, occasions/fairs, pages/together], dropped: true}
      - {each: {queues: [bones, eyes, herbs, knives]}, takes: [services/fair-25], dropped: true}
  - name: {zh: 孩子, en: Children}
    programmes:
      - each: {services: [half-past-four, child-mind, children-home], series: [clay-time, nature-class, clean-home]}
      - {takes: [series/holiday-care]}
      - {takes: [series/new-year-prints]}
      - {takes: [menus/demo-family], name: {zh: 亲子首页, en: Home screen for families}, line: {zh: 把孩子常用的放在前面, en: "Puts children's events first"}}
  - name: {zh: 课堂和文艺, en: Classes and the arts}
    programmes:
      - each: {series: [micro-class, calligraphy, choir, dance-team, opera-corner, open-rehearsal], services: [elder-univ-7, reading-room]}
      - {each: {series: [feast-show, neighbours-day]}}
      - {takes: [series/court-show], dropped: true}
      - {takes: [services/live-room, broadcasts/studio], about: [services/live-room, broadcasts/studio]}
  - name: {zh: 邻里一起, en: Getting involved}
    programmes:
      - {takes: [pages/wishes, walls/wish-wall, pages/together]}
      - {takes: [pages/works, walls/works-wall, pages/together]}
      - {takes: [pages/topics, walls/topics-wall, series/tree-talk, pages/together], about: series/tree-talk}
      - {takes: [series/tree-talk], dropped: true}
      - each: {series: [grid-council], requests: [moving-lounge, volunteer-ask], services: [volunteer-join]}
      - {takes: [pages/five-steps, requests/moving-lounge, pages/together]}
      - {takes: [pages/offers, matching/demo-matching, requests/resource-offer, requests/skill-offer, requests/resource-need, pages/together]}
      - {takes: [services/jobs-board, requests/biz-help, matching/demo-matching, pages/together]}
      - {takes: [pages/donations, occasions/goods-given, pages/together]}
      - {takes: [pages/young-people, requests/volunteer-ask, pages/together]}
  - name: {zh: 文艺队, en: Arts teams}
    programmes:
      - each: {teams: [opera-group, choir-group, dance-group, fashion-group, taichi-group, band-group, recital-group, clappers-group, yangge-group]}
        takes: [pages/together]
  - name: {zh: 志愿队, en: Volunteer teams}
    programmes:
      - each: {teams: [nursing-group, pharmacy-group, mind-group, law-group, repair-group, barber-group, children-group, culture-group, patrol-group, fraud-group]}
        takes: [pages/together]
  - name: {zh: 场地和服务台, en: Rooms and the desk}
    programmes:
      - each: {rooms: [meeting, parlour, classroom, dance, gym, studio, kitchen]}
      - {takes: [rooms/rehearsal], dropped: true}
      - {takes: [queues/counter], name: {zh: 排队取号, en: Queue numbers}}
  - name: {zh: 骑手, en: Riders}
    programmes:
      - takes: [menus/demo-rider]
        name: {zh: 骑手首页, en: Home screen for riders}
        line: {zh: 骑手签到、随手报, en: Riders check in and report hazards}
        station: {check_in: {hours: 3}}
      - {takes: [services/rider-station, amenities/water, amenities/toilet, requests/amenity-repair]}
      - {takes: [pages/rider-info, menus/demo-rider]}
      - {takes: [series/rider-tea, requests/rider-voice]}
      - {each: {gifts: [ginger-tea, mung-soup]}, takes: [menus/demo-rider], line: {zh: 骑手签到时看得到, en: Shown to riders who check in}}
  - name: {zh: 驿站设施, en: Facilities}
    programmes:
      - each: {amenities: [water, toilet, seats, phone-charge, battery, microwave, fridge, warm, medkit, nursing, wifi, parking, lockers]}
        takes: [pages/facilities, requests/amenity-repair]
        line: {zh: 屏幕上写明有这样设施，坏了能报, en: "Shown to visitors, who can report faults"}
      - {each: {amenities: [rack, tools]}, takes: [pages/facilities], dropped: true}
  - name: {zh: 借东西, en: Things to borrow}
    programmes:
      - each: {lendables: [umbrellas, raincoats, power-banks, wheelchairs, crutches, toolboxes, pumps, books]}
  - name: {zh: 领东西, en: Supplies}
    programmes:
      - each: {supplies: [bottled-water, cooling-packs, heat-packs, gloves, masks, winter-parcels]}
  - name: {zh: 平安和网格工作, en: Safety and area work}
    programmes:
      - {takes: [series/fire-drill]}
      - {takes: [pages/shelters, pages/together]}
      - {takes: [roster/demo-roster, requests/post-offer], name: {zh: 网格队伍和六个一, en: The area team}, line: {zh: 岗位、培训和例行工作, en: "Roles, training and routine tasks"}}
      - {each: {sensors: [smoke-detector, sos-button, door-sensor]}, line: {zh: 设备要另外买，再登记, en: The devices are bought and registered separately}}
      - each: {overviews: [portrait, nine-tables, contest, four-lists, year], reports: [street-monthly, rest-stop-monthly, by-grid]}

# An entry here changes the examples with its ids, and any other id is a new object, which may be `like`
# another. A key may be a path, whose steps are keys, ids of entries, places from 0, or + for a new
# entry. "" removes the key.
content:
  menus:
    - id: demo-resident
      items:
        - {id: book, with: series, size: large, icon: calendar, name: {zh: 预约活动, en: Events}, line: {zh: 看看最近有什么, en: See what's on}, target: activities}
        - {id: services, size: large, icon: list, name: {zh: 找服务, en: Services}, line: {zh: 看看驿站有什么, en: See what we offer}, target: services}
        - {id: report, icon: trouble, name: {zh: 反映问题, en: Problems}, line: {zh: 哪里坏了、脏了, en: Report a fault}, target: requests, ref: report}
        - {id: request, icon: megaphone, name: {zh: 意见建议, en: Feedback}, line: {zh: 有事跟我们说, en: Have your say}, target: requests, ref: voice}
        - {id: community, icon: steward, name: {zh: 找网格员, en: Who to ask}, line: {zh: 有事就找他们, en: Local contacts}, target: page, ref: grids}
        - {id: rooms, with: rooms, icon: room, name: {zh: 共享空间, en: Rooms}, line: {zh: 借间屋子用, en: By the hour}, target: rooms}
        - {id: together, icon: users, name: {zh: 邻里一起, en: Join in}, line: {zh: 大家的事, en: With neighbours}, target: page, ref: together}
        - {id: queue, icon: queue, name: {zh: 排队取号, en: Queue}, line: {zh: 不用留名字, en: Get a number}, target: queue, ref: counter}
        - {id: lend, with: lendables, icon: umbrella, name: {zh: 借东西, en: Borrow}, line: {zh: 免费，不用押金, en: No deposit}, target: lend}
        - {id: supplies, with: supplies, icon: gift, name: {zh: 领东西, en: Supplies}, line: {zh: 按季节，免费, en: "Free, seasonal"}, target: supplies}
        - {id: about, icon: cup, name: {zh: 驿站设施, en: Facilities}, line: {zh: 谁来都能用, en: For everyone}, target: page, ref: facilities}
        - {id: policy, icon: stamp, name: {zh: 办事指南, en: Paperwork}, line: {zh: 带什么、去哪儿, en: What to bring}, target: errands}
        - {id: tickets, size: bar, icon: ticket, name: {zh: 查进度, en: Track or cancel}, target: tickets}
    - id: demo-rider
      items:
        - {id: report, size: large, icon: trouble, name: {zh: 随手报, en: Problems}, line: {zh: 路坏、消防、垃圾, en: "Roads, fire, litter"}, target: requests, ref: report, quick: true}
        - {id: voice, size: large, icon: megaphone, name: {zh: 有话要说, en: Feedback}, line: {zh: 难处、建议都能说, en: Have your say}, target: request, ref: rider-voice, quick: true}
        - {id: lend, with: lendables, icon: umbrella, name: {zh: 借东西, en: Borrow}, line: {zh: 免费，不用押金, en: No deposit}, target: lend}
        - {id: supplies, with: supplies, icon: gift, name: {zh: 领东西, en: Supplies}, line: {zh: 按季节，免费, en: "Free, seasonal"}, target: supplies}
        - {id: about, icon: cup, name: {zh: 驿站设施, en: Facilities}, line: {zh: 谁来都能用, en: For everyone}, target: page, ref: facilities}
        - {id: nearby, icon: pin, name: {zh: 附近有什么, en: Nearby}, line: {zh: 换电柜、修车铺, en: "Batteries, repairs"}, target: page, ref: rider-info}
        - {id: book, with: series, icon: calendar, name: {zh: 预约活动, en: Events}, line: {zh: 看看最近有什么, en: See what's on}, target: activities}
        - {id: services, icon: list, name: {zh: 找服务, en: Services}, line: {zh: 看看驿站有什么, en: See what we offer}, target: services}
        - {id: request, icon: letter, name: {zh: 留言, en: Message}, line: {zh: 有问题，问驿站, en: Ask us}, target: request, ref: message}
        - {id: rooms, with: rooms, icon: room, name: {zh: 共享空间, en: Rooms}, line: {zh: 借间屋子用, en: By the hour}, target: rooms}
        - {id: together, icon: users, name: {zh: 邻里一起, en: Join in}, line: {zh: 大家的事, en: With neighbours}, target: page, ref: together}
        - {id: policy, icon: stamp, name: {zh: 办事指南, en: Paperwork}, line: {zh: 工伤、社保、证件, en: "Injury, insurance"}, target: errands}
        - {id: tickets, size: bar, icon: ticket, name: {zh: 查进度, en: Track or cancel}, target: tickets}
    - id: demo-elder
      items.services.line: ""
      items.home.line: ""
      items.health.line: ""
      items.book.line: ""
      items.services.with: services
      items.steward.line: ""
      items.errand.line: ""
      items.book.with: series
    - id: demo-family
      items.book.line: ""
      items.services.line: ""
      items.rooms.line: ""
      items.together.line: ""
      items.about.line: ""
      items.reading: ""
      items.talk.line: ""
      items.after-school.line: ""
      items.after-school.name: {zh: 课后课堂, en: After school}
      items.rooms.with: rooms
  pages:
    - id: grids
      line: {zh: 社区每一片都有人管, en: Each neighbourhood has its own contact}
      found_by: {zh: 居委会 社区电话, en: contacts}
      sections:
        - heading: {zh: 有事先找谁, en: Who to ask first}
          body: {zh: 不知道找谁，就请网格员联系您。, en: Ask a community worker to contact you.}
          request: steward-call
    - id: facilities
      found_by: ""
      sections:
        - heading: {zh: 怎么用, en: How to use them}
          body: {zh: 拿来就用，不用问、不用签字。坏了说一声就行。, en: "Just help yourself. If something is broken, please tell us."}
          request: amenity-repair
    # The nearest toilet is the station's own key `nearest`, so this page does not repeat it.
    - id: rider-info
      line: {zh: 哪里能换电、修车, en: Battery swaps and repairs}
      found_by: {zh: 换电柜 修车铺, en: battery swap}
      sections:
        - heading: {zh: 最近的换电柜, en: Nearest battery swap}
          body: {zh: 各家的电池不通用。请打开您租电池的那家的软件，它会显示最近的柜子还有没有满电的。, en: "Each company has its own batteries. Its app shows the nearest locker with a charged one."}
        - heading: {zh: 最近的修车铺, en: Nearest repair shop}
          body: {zh: 请在手机地图里搜“电动车维修”。, en: "Search your phone's map for e-bike repairs."}
        - heading: {zh: 充电桩, en: Chargers}
          body: {zh: 在手机地图里搜“电动车充电”，小区车棚里一般也有。电池不要带进屋里充。, en: "Search your phone's map for e-bike charging; estates often have chargers in the bike shed. Never charge the battery indoors."}
    # The errand guide has replaced this page. An update removes it from the stations that have it.
    - id: policies
      icon: shield
      name: {zh: 看政策, en: Benefits}
      sections: [{heading: {zh: 办事指南, en: How to apply}, body: {zh: 请看首页的“办事指南”。, en: Please see Paperwork on the home screen.}}]
    - {id: together, line: {zh: 大家的事，大家一起办, en: What neighbours do together}, sections.8.heading: {zh: 大学生实践, en: Student placements}, sections.8.body: {zh: 来社区做志愿服务。, en: Volunteer in the community.}}
    - {id: together, sections.+: {heading: {zh: 大集有哪些摊位, en: Stalls at the fair}, body: {zh: 去之前先看看。, en: Look before you go.}, ref: fair-stalls}}
    - {id: together, sections.+: {heading: {zh: 暴雨寒潮怎么办, en: Storms and cold snaps}, body: {zh: 平时先记一下。, en: Read this beforehand.}, ref: shelters}}
    - {id: topics, found_by: {zh: 民意 议题 协商, en: opinions}}
    - {id: five-steps, sections.5: ""}
    - id: young-people
      name: {zh: 大学生实践, en: Student placements}
      line: {zh: 来社区做志愿服务, en: Volunteer in the community}
      found_by: {zh: 社会实践 实习, en: internship}
      sections.2: ""
      sections.1: ""
      sections.0.body: {zh: 欢迎同学来陪孩子写作业、教老人用手机。来过的可以开社会实践证明。, en: "Students are welcome to help with homework and teach seniors to use a phone. We give you a certificate for your placement."}
    - id: teams
      line: {zh: 社区的队伍, en: Our teams}
      found_by: {zh: 队伍 志愿者, en: teams volunteers}
      sections:
        - {heading: {zh: 怎么参加, en: How to take part}, body: {zh: 想来看、来学，或者请队伍来，请问服务台。, en: "To watch, join or invite a team, please ask at the desk."}}
    - {id: fair-stalls, line: {zh: 摊位都不收钱, en: All stalls are free}}
    - id: shelters
      name: {zh: 暴雨寒潮怎么办, en: Storms and cold snaps}
      line: {zh: 平时先记一下, en: Read this beforehand}
      sections.0.body: {zh: 不要进地下室和涵洞。一楼进水先关电闸，再往高处走。, en: "Stay out of basements and underpasses. If water comes in, switch off the power and move higher."}
      sections.1.body: {zh: 屋里不要烧炭。家里太冷，请告诉驿站。, en: "Do not burn charcoal indoors. If your home is too cold, tell the station."}
  # The demo asks for many services with one form. Here each of them has a form of its own.
  # An entry that removes a question or an option also removes the conditions that name it.
  requests:
    - {id: [fire-risk, flood, road, street-light, property, small-help, biz-help], who: {zh: 网格员, en: A community worker}}
    - {id: [errand-paper, mediation], when: {zh: 服务台开着的时候, en: When the desk is open}, who: {zh: 驿站的工作人员, en: Station staff}}
    - {id: policy-visit, who: {zh: 驿站的工作人员, en: Station staff}}
    - {id: appointment, fields.about.options.policy.name: {zh: 问件事, en: A question}}
    - {id: rider-voice, when: {zh: 随时, en: Any time}}
    - {id: legal, when: "", who: {zh: 志愿律师, en: A volunteer lawyer}}
    - id: steward-call
      name: {zh: 请网格员联系我或上门, en: Request a call or visit}
      line: {zh: 有事要问、有难处，留个话, en: For any question or concern}
      when: ""
      fields:
        - id: about
          kind: choice
          class: staff
          required: true
          label: {zh: 是哪方面的事, en: "What is it about?"}
          options:
            - {id: papers, name: {zh: 有件事不知怎么办, en: How to apply for something}}
            - {id: home, name: {zh: 家里的事, en: Something at home}}
            - {id: estate, name: {zh: 小区里的事, en: Something on the estate}}
            - {id: other, name: {zh: 别的，到时再说, en: I'll say when we talk}}
        - id: how
          kind: choice
          required: true
          label: {zh: 要不要上门, en: "Shall we visit you?"}
          hint: {zh: 上门的日子和门牌号，联系时再约, en: We'll confirm the day and address when we get in touch}
          options:
            - {id: contact, name: {zh: 不用，联系我就行, en: "No, just contact me"}}
            - {id: visit, name: {zh: 请来我家, en: "Yes, please visit"}}
        - {id: place, kind: place, place: building, class: staff, required: true, label: {zh: 您住哪栋楼, en: "Which building?"}}
        - {id: halves, kind: halfdays, min: 0, max: 3, working: true, on_review: true, label: {zh: 什么时候方便, en: "When can we contact you?"}, hint: {zh: 不选就是尽快, en: Leave empty for the earliest}}
      urgencies.morning: ""
      urgencies.afternoon: ""
      urgencies.evening: ""
      urgencies.usual.promise: {zh: 工作时间 2 小时内，或按您选的时间联系, en: "Within 2 working hours, or when you ask"}
      urgencies.usual.as_chosen: true
    - id: errand-shop
      line: {zh: 买好送到家，照小票付钱, en: We shop and deliver; you pay what's on the receipt}
      who: {zh: 网格员, en: A community worker}
      not_done: {zh: 处方药和烟酒不能代买, en: "No prescription medicine, tobacco or alcohol"}
      fields.day: ""
      fields.when: {id: when, kind: halfdays, min: 1, max: 10, working: true, required: true, label: {zh: 什么时候送, en: "When shall we deliver?"}}
      fields.goods.hint: {zh: 哪种、多少，买之前先问您, en: We'll check types and amounts before we buy}
      urgencies: [{id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 按您方便的时间送到, en: Delivered at the time you choose}, within: {unit: working-days, n: 3}, as_chosen: true}]
      fields.goods.options.rice.details: [{id: small, name: {zh: 5 斤, en: 2.5 kg}}, {id: plain, name: {zh: 10 斤, en: 5 kg}}, {id: large, name: {zh: 20 斤, en: 10 kg}}]
      fields.goods.options.flour.details: [{id: small, name: {zh: 2 斤, en: 1 kg}}, {id: plain, name: {zh: 5 斤, en: 2.5 kg}}, {id: large, name: {zh: 10 斤, en: 5 kg}}]
      fields.goods.options.noodles.details: ""
      fields.goods.options.oil.details: ""
      fields.goods.options.salt.details: ""
      fields.goods.options.sauce.details: ""
      fields.goods.options.eggs.details: ""
      fields.goods.options.milk.details: ""
      fields.goods.options.greens.details: ""
      fields.goods.options.tofu.details: ""
      fields.goods.options.meat.details: ""
      fields.goods.options.potatoes.details: ""
      fields.goods.options.onions.details: ""
      fields.goods.options.fruit.details: ""
      fields.goods.options.buns.details: ""
      fields.goods.options.water.details: ""
      fields.goods.options.paper.details: ""
      fields.goods.options.soap.details: ""
      fields.goods.options.bulb.details: ""
      fields.goods.options.plaster.details: ""
    - {id: [errand-shop, home-repair, home-service, heart-talk, child-mind, elder-fit, topic, invite-show, invite-team], when: ""}
    - {id: home-repair, line: {zh: 漏水、下水堵、暖气、电、家电, en: "Leaks, drains, heating, wiring"}, who: {zh: 志愿者或师傅, en: Volunteers or a tradesperson}}
    - {id: escort, line: {zh: 到家接送，陪您挂号看病, en: "We go with you, door to door"}}
    - {id: elder-fit, line: {zh: 扶手、防滑、浴室, en: "Handrails, floors, bathroom"}, who: {zh: 驿站的工作人员, en: "Station staff"}}
    - {id: property, line: {zh: 公用的电梯、门禁、漏水、下水道, en: "Lift, entry door, leaks, drains"}}
    - {id: policy-visit, line: {zh: 社保、医保、养老，到家里讲, en: "Benefits explained at your home"}}
    - {id: biz-help, line: {zh: 招人、办证、找场地, en: "Staff, permits, space"}}
    - {id: resource-offer, line: {zh: 场地、设备、技术, en: "Space, tools, skills"}}
    - {id: resource-need, line: {zh: 场地、设备、帮手, en: "Space, tools, helpers"}}
    - {id: small-wish, not_done: {zh: 只限小物件和小事，不给现金, en: "Small things and favours only, and no cash"}}
    - {id: skill-offer, fields.grid: ""}
    - {id: escort, fields.hospital: {id: hospital, kind: text, max: 30, required: true, label: {zh: 去哪家医院, en: "Which hospital?"}}, fields.words: ""}
    - id: home-service
      name: {zh: 上门打扫, en: Help with housework}
      line: {zh: 帮出门不便的老人做家务, en: For seniors who cannot get out}
      subjects: [cleaning]
      found_by: {zh: 家政 保洁, en: cleaning}
      who: {zh: 志愿者, en: Volunteers}
      fields.what: ""
      fields.words: ""
    - {id: haircut-home, like: home-service, name: {zh: 约上门理发, en: Ask for a home haircut}, line: {zh: 只剪，不烫不染, en: Cuts only}, subjects: [haircut-at-home], found_by: ""}
    - {id: companion, like: home-service, name: {zh: 约上门陪聊天, en: Ask for company at home}, line: {zh: 聊天、读报、下棋, en: "A chat, the paper or chess"}, subjects: [company], found_by: ""}
    - {id: pressure-home, like: home-service, also_in: [elder, health], name: {zh: 上门量血压、测血糖, en: Blood pressure at home}, line: {zh: 出门不方便，我们上门测, en: For seniors who cannot get out}, subjects: "", found_by: "", who: {zh: 护士, en: A nurse}}
    - {id: doctor-home, like: home-service, name: {zh: 约医生上门, en: Ask for a home doctor}, line: {zh: 下不了楼，家庭医生来看, en: If you cannot get downstairs}, subjects: [home-doctor], found_by: "", who: {zh: 家庭医生, en: A family doctor}}
    - {id: nursing-home, like: home-service, name: {zh: 约上门护理, en: Ask for nursing at home}, line: {zh: 第一次上门先看看情况, en: "The first visit is to see what is needed"}, subjects: [nursing-care], found_by: "", who: {zh: 养老服务机构的护理员, en: A carer from a care provider}, cost: {zh: 先说好价钱再做，到驿站交, en: "Agreed beforehand, paid at the station"}}
    - {id: bath-home, like: nursing-home, name: {zh: 约上门洗澡, en: Ask for help with bathing}, subjects: [bathing]}
    - {id: child-mind, line: {zh: 临时有事，帮您看一会儿, en: "For when something comes up"}, where: {zh: 驿站, en: "At the station"}, who: {zh: 值班员, en: "Staff on duty"}, fields.minded.hint: {zh: 几点到几点，联系时再商量, en: "We'll agree the hours when we get in touch"}}
    - {id: child-mind, fields.age.options.small.name: {zh: 还没上小学, en: Not yet at school}, fields.age.options.school.name: {zh: 上小学了, en: At primary school}}
    - {id: look-after, whom: {zh: 一个人住的老人, en: "Older people who live alone"}, found_by: {zh: 探访 探望 结对 报平安, en: "visits"}}
    - {id: curtain-watch, like: look-after, name: {zh: 请每天看看窗帘, en: Request daily safety checks}, line: {zh: 两天没拉开，我们来敲门, en: We knock if curtains stay shut 2 days}, subjects: "", found_by: "", fields.how: ""}
    - {id: look-after, line: {zh: 每周上门、平安电话, en: Weekly visits and daily calls}, fields.how.options.curtain: ""}
    - id: [invite-show, join-arts]
      fields.team.options.opera.with: teams/opera-group
      fields.team.options.choir.with: teams/choir-group
      fields.team.options.dance.with: teams/dance-group
      fields.team.options.fashion.with: teams/fashion-group
      fields.team.options.taichi.with: teams/taichi-group
      fields.team.options.band.with: teams/band-group
      fields.team.options.recital.with: teams/recital-group
      fields.team.options.clappers.with: teams/clappers-group
      fields.team.options.yangge.with: teams/yangge-group
    - id: [invite-team, join-helpers]
      fields.team.options.nursing.with: teams/nursing-group
      fields.team.options.pharmacy.with: teams/pharmacy-group
      fields.team.options.mind.with: teams/mind-group
      fields.team.options.law.with: teams/law-group
      fields.team.options.repair.with: teams/repair-group
      fields.team.options.barber.with: teams/barber-group
      fields.team.options.children.with: teams/children-group
      fields.team.options.culture.with: teams/culture-group
      fields.team.options.patrol.with: teams/patrol-group
      fields.team.options.fraud.with: teams/fraud-group
  services:
    - id: errand-paper
      found_by: {zh: 办证 盖章 开证明, en: forms documents certificates}
    # These show the days, hours and place of their event or form.
    - {id: [errand-shop, errand-paper, lend-a-hand, mediation, haircut-home, nail-care, companion, home-repair, bath-home, nursing-home, doctor-home, escort, elder-fit], when: ""}
    - {id: [child-mind, law-advice, heart-station, fair-25, elder-univ-7, half-past-four, live-room], when: ""}
    - {id: jobs-board, when: {zh: 随时, en: Any time}}
    - {id: care-bed, when: {zh: 服务台开着的时候, en: "When the desk is open"}}
    - {id: errand-shop, line: {zh: 买好送到家，照小票付钱, en: "We shop and deliver; you pay what's on the receipt"}, who: {zh: 网格员, en: "A community worker"}, not_done: {zh: 处方药和烟酒不能代买, en: "No prescription medicine, tobacco or alcohol"}}
    - {id: home-repair, line: {zh: 漏水、下水堵、暖气、电、家电, en: "Leaks, drains, heating, wiring"}, who: {zh: 志愿者或师傅, en: Volunteers or a tradesperson}}
    - {id: escort, line: {zh: 到家接送，陪您挂号看病, en: "We go with you, door to door"}}
    - {id: elder-fit, who: {zh: 驿站的工作人员, en: "Station staff"}}
    - {id: elder-univ-7, name: {zh: 老年大学, en: "Seniors' college"}, line: {zh: 每次学一样新东西, en: "Something new each time"}}
    - {id: half-past-four, name: {zh: 课后课堂, en: "After-school class"}, line: {zh: 写作业、读书，等家长来接, en: "Homework and reading until pickup"}, whom: {zh: 小学 1–4 年级, en: "Grades 1 to 4"}}
    # A detail follows a change only where the service and its form say the same.
    - {id: [companion, bath-home, nursing-home, doctor-home], whom: {zh: 出门不方便的老人, en: "Older people who cannot get out"}}
    - {id: [solo-care, curtain-watch], whom: {zh: 一个人住的老人, en: "Older people who live alone"}, who: {zh: 那一片的网格员, en: "The community worker for that area"}}
    - {id: volunteer-join, whom: {zh: 居民、骑手, en: "Residents, riders"}}
    - {id: [errand-paper, mediation, policy-answer, care-bed, rider-station], who: {zh: 驿站的工作人员, en: Station staff}}
    - {id: lend-a-hand, who: {zh: 网格员, en: A community worker}}
    - {id: [haircut, haircut-home, companion, nail-care, reading-room], who: {zh: 志愿者, en: Volunteers}}
    - {id: [bath-home, nursing-home], who: {zh: 养老服务机构的护理员, en: A carer from a care provider}, cost: {zh: 先说好价钱再做，到驿站交, en: "Agreed beforehand, paid at the station"}}
    - {id: [heart-station, solo-care, curtain-watch, rider-station, fair-25, elder-univ-7, half-past-four, live-room], special: ""}
    - {id: [haircut-home, companion, doctor-home, nursing-home, bath-home, curtain-watch], settles: ""}
    - {id: haircut-home, ref: haircut-home, line: {zh: 到家里剪，时间您来选, en: "At a time that suits you"}}
    - {id: companion, ref: companion}
    - {id: doctor-home, ref: doctor-home, who: {zh: 家庭医生, en: A family doctor}}
    - {id: nursing-home, ref: nursing-home}
    - {id: bath-home, ref: bath-home}
    - {id: child-mind, line: {zh: 临时有事，帮您看一会儿, en: "For when something comes up"}, whom: {zh: 3–10 岁孩子的家长, en: "Parents of children aged 3 to 10"}, who: {zh: 值班员, en: "Staff on duty"}}
    - {id: curtain-watch, ref: curtain-watch, found_by: {zh: 独居, en: alone}}
    - {id: bp-sugar, line: {zh: 不用预约，来了就测, en: "Just walk in"}, target: "", ref: "", settles: "", where: {zh: 驿站, en: At the station}, who: {zh: 护士, en: A nurse}}
    - {id: medicine-guide, where: {zh: 驿站, en: At the station}, who: {zh: 药师, en: A pharmacist}}
    - {id: haircut, line: {zh: 约好时间再来，不用等, en: "Book a time and skip the wait"}, ways: "", also_in: ""}
    - {id: nail-care, line: {zh: 给自己剪不了的老人, en: "Fingernails and toenails"}}
    - {id: law-advice, who: {zh: 志愿律师, en: A volunteer lawyer}}
    - {id: heart-station, found_by.zh: 心理 心烦 睡不着}
    - {id: rider-station, found_by.zh: 外卖 快递 环卫 休息 歇脚 小哥驿站 三送}
    - {id: fair-25, line: {zh: 不用预约，来了就行, en: "No booking is needed"}, found_by: {zh: 体检 义诊 赶集, en: check-ups checkups}, who: {zh: 来帮忙的单位和志愿者, en: Partners and volunteers}}
    - {id: children-home, when: {zh: 每天 9:00–18:00, en: "Daily, 9:00–18:00"}, who: {zh: 值班员, en: "Staff on duty"}, not_done: {zh: 这里不托管, en: This is not child care}}
    - {id: reading-room, name: {zh: 社区书屋, en: Reading room}, line: {zh: 来坐坐，看看书, en: Come and read}}
    - {id: live-room, line: {zh: 扫码看，也能到现场, en: "Watch online or in person"}, whom: {zh: 所有人, en: "Everyone"}, name: {zh: 社区直播间, en: Community live stream}}
    - {id: rider-station, name: {zh: 骑手歇脚处, en: Rest stop for riders}, when: {zh: 驿站开着的时候, en: When the station is open}, not_done: {zh: 贵重东西请随身带, en: "Keep valuables with you"}}
    - {id: shared-rooms, with: rooms, line: {zh: 借间屋子，按小时约, en: Book by the hour}, when: "", cost: {zh: 请看各个房间, en: "See each room"}}
  series:
    - id: canteen
      category: together
      also_in: [elder]
      icon: bowl
      audiences: [elder, resident]
      name: {zh: 老年食堂, en: "Seniors' canteen"}
      line: {zh: 先订餐，一位一份, en: "Order ahead, one meal each"}
      subjects: [meals]
      found_by: {zh: 订餐 订饭 供饭 助餐 长者饭堂, en: lunch meals}
      whom: {zh: 60 岁以上, en: Ages 60 and over}
      where: {zh: 驿站, en: At the station}
      cost: {zh: 请问工作人员, en: Please ask staff}
      not_done: {zh: 订餐时不收钱；不送上门, en: No payment when you order; no delivery}
      repeat: {every: working-day}
      starts: "11:00"
      ends: "12:30"
      capacity: 40
      party_max: 4
      opens_days: 14
      closes_minutes: 1140
      meals: true
      by_phone: true
      contact: {phone: optional, name: full}
    - {id: [calligraphy, haircut-day, haircut-nails, clay-time, clean-home, holiday-care, new-year-prints], who: {zh: 志愿者, en: Volunteers}}
    - {id: elder-univ-7, name: {zh: 老年大学, en: "Seniors' college"}, line: {zh: 每次学一样新东西, en: "Something new each time"}}
    - {id: half-past-four, name: {zh: 课后课堂, en: "After-school class"}}
    - {id: holiday-care, line: {zh: 放假了，孩子有人照看, en: "Care during school holidays"}}
    - {id: mind-class, line: {zh: 学着照顾自己的心情, en: "Learn to look after yourself"}}
    - {id: clean-home, line: {zh: 一起打扫院子, en: "We tidy a courtyard together"}}
    - {id: feast-show, line: {zh: 街坊们一起热闹热闹, en: "Celebrate with your neighbours"}}
    - {id: opera-corner, found_by: {zh: 唱戏 听戏, en: "singing"}}
    - {id: open-rehearsal, line: {zh: 来试一试，有人带, en: "Come and try, with a guide"}}
    - {id: [choir, opera-corner, dance-team, feast-show, court-show], who: {zh: 志愿者, en: "Volunteers"}}
    - {id: haircut-day, name: {zh: 理发日, en: "Haircut day"}, line: {zh: 约好时间再来，不用等, en: "Book a time and skip the wait"}}
    - {id: haircut-nails, name: {zh: 修甲日, en: "Nail care day"}, line: {zh: 剪指甲、修脚, en: "Fingernails and toenails"}, whom: {zh: 70 岁以上, en: "Ages 70 and over"}, not_done: {zh: 有糖尿病的，修脚前请先问医生, en: "If you have diabetes, please ask your doctor first"}}
    - {id: police-hour, line: {zh: 关上门，单独说, en: "Talk in private"}, found_by: {zh: 警察 警官 派出所, en: "police"}}
    - {id: [clay-time, nature-class, clean-home, new-year-prints], not_done: {zh: 大人和孩子各占一个位子, en: Book a place for each adult and each child}}
    - {id: calligraphy, name: {zh: 书法班, en: Calligraphy class}}
    - {id: choir, name: {zh: 合唱排练, en: Choir practice}}
    - {id: clay-time, name: {zh: 亲子黏土课, en: Clay for families}}
    - {id: tree-talk, name: {zh: 居民议事会, en: "Residents' meeting"}}
    - {id: live-friday, found_by: {zh: 回放, en: replay}, name: {zh: 社区直播间, en: Community live stream}}
    - {id: fair-25, found_by: {zh: 体检 义诊 赶集, en: check-ups checkups}, line: {zh: 不用预约，来了就行, en: No booking is needed}, who: {zh: 来帮忙的单位和志愿者, en: Partners and volunteers}}
    - {id: doctor-day, line: {zh: 约好时间，当面问医生, en: "Book a time to see the doctor"}, who: {zh: 医生, en: A doctor}}
    - {id: law-thursday, line: {zh: 和律师当面聊, en: "Talk to a lawyer"}, who: {zh: 志愿律师, en: A volunteer lawyer}}
    - {id: rider-tea, who: {zh: 网格员, en: A community worker}}
  rooms:
    - {id: meeting, line: {zh: 开会、商量事, en: For meetings}, whom: {zh: 居民和社团, en: "Residents and clubs"}}
    - {id: gym, line: {zh: 来锻炼锻炼, en: "For exercise"}}
    - {id: studio, line: {zh: 开直播、录视频, en: "For live streams and videos"}}
    - {id: kitchen, line: {zh: 邻居一起做饭, en: "Cook with your neighbours"}, slot_minutes: 60}
    - {id: parlour, line: {zh: 家里人商量事, en: For family gatherings}}
    - {id: classroom, line: {zh: 上课、读书会, en: For classes and reading groups}}
    - {id: dance, line: {zh: 跳舞、排练, en: For dancing and rehearsals}}
    - {id: rehearsal, line: {zh: 排节目, en: For rehearsals}, not_done: ""}
  queues:
    - {id: counter, line: {zh: 就在驿站里, en: Inside the station}}
    - {id: [bones, eyes, herbs, knives], line: {zh: 大集的摊位上, en: At its stall at the fair}}
  amenities:
    - {id: water, name: {zh: 热水, en: Hot water}}
    - {id: [seats, phone-charge, battery, microwave, warm, nursing], places: "", minutes: "", percent: ""}
    - {id: wifi, icon: wifi, name: {zh: 无线网, en: "Wi-Fi"}, found_by: {zh: 上网 wifi, en: "internet"}}
    - {id: parking, icon: scooter, name: {zh: 临时停车, en: "Parking"}, found_by: {zh: 停车 车位, en: "scooter"}}
    - {id: lockers, icon: lock, name: {zh: 储物柜, en: "Lockers"}, found_by: {zh: 存东西 寄存, en: "storage"}}
  gifts:
    - {id: [ginger-tea, mung-soup], from: ""}
  lendables:
    - {id: [umbrellas, raincoats, power-banks, wheelchairs, crutches, toolboxes, pumps, books], line: {zh: 在驿站里, en: At the station}, instead: ""}
    - {id: [umbrellas, raincoats, power-banks], count: 10}
    - {id: books, count: 100}
  supplies:
    - {id: [bottled-water, heat-packs, gloves, masks, winter-parcels], line: {zh: 在驿站里, en: At the station}, count: 100, instead: ""}
    - {id: cooling-packs, like: heat-packs, icon: sun, group: cool, name: {zh: 清凉贴, en: "Cooling patches"}, found_by: {zh: 防暑 降温, en: "heat"}, subjects: "", months: [6, 7, 8, 9]}
  teams:
    - {id: [opera-group, choir-group, dance-group, fashion-group, taichi-group, band-group, recital-group, clappers-group, yangge-group], line: {zh: 可以来看，也可以请他们来演, en: Watch them or invite them}}
    - {id: [nursing-group, pharmacy-group, mind-group, law-group, repair-group, barber-group, children-group, culture-group, patrol-group, fraud-group], line: {zh: 可以请他们来讲课、摆摊, en: Invite them for a talk or a stall}}
  occasions:
    - {id: guest-show, with: requests/invite-show}
    - {id: team-service, with: requests/invite-team}
    - {id: counselling, with: services/heart-station}
    - {id: shows, with: series/feast-show}
    - {id: rehearsals, with: series/open-rehearsal}
    - {id: childcare, with: series/half-past-four}
    - {id: fairs, sayings: [{zh: 摊位都出摊了, en: All stalls were open}]}
    - {id: goods-given, sayings.2: "", sayings.1: ""}
  broadcasts:
    - {id: studio, replay: "", themes: "", programme: ""}
  helps:
    - {id: [venue, equipment, counsel, things, safety, sponsoring, other-help], with: [matching/demo-matching, requests/resource-need]}
    - {id: mending, with: [matching/demo-matching, requests/small-help], request: small-help}
    - {id: nursing-care, with: [matching/demo-matching, requests/nursing-home], request: nursing-home, needs: [{request: nursing-home}, {request: bath-home}, {request: doctor-home}, {request: pressure-home}]}
    - {id: grooming, with: [matching/demo-matching, requests/haircut-home], request: haircut-home, needs: [{request: haircut-home}]}
    - {id: fellowship, with: [matching/demo-matching, requests/resource-need], request: resource-need, needs.0: {request: companion}}
    - {id: childcare, with: [matching/demo-matching, requests/resource-need], request: resource-need}
    - {id: carrying, with: [matching/demo-matching, requests/small-help], needs.2: {request: home-service}}
  matching:
    id: demo-matching
    times.0.with: requests/resource-offer
    times.1.with: requests/resource-offer
    times.2.with: requests/resource-offer
  roster: {id: demo-roster, routines.monthly-training.series: "", routines.monthly-training.line: "", routines.yearly-thanks.series: "", routines.yearly-thanks.line: ""}
  figures:
    - {id: [wishes, wishes-met], with: walls/wish-wall}
    - {id: works-done, with: walls/works-wall}
  escalation: {id: demo-escalation, open: ""}
  emergency:
    id: demo-emergency
    neighbours: ""
    stock: ""
    stock_days: ""
    responses.rainstorm.with: pages/shelters
    responses.rainstorm.shelters: ""
    responses.rainstorm.phones: ""
    responses.cold-snap.with: pages/shelters
    responses.cold-snap.shelters: ""
    responses.cold-snap.phones: ""
    responses.cold-snap.steps.1: {zh: 家里太冷，请告诉驿站。, en: "If your home is too cold, tell the station."}
  care:
    id: demo-care
    kinds.safety-round: ""
    kinds.blue-watch.name: {zh: 看窗帘, en: Daily safety check}
    kinds.blue-watch.with: services/curtain-watch
  reports:
    - {id: street-monthly, line: ""}
    - id: rest-stop-monthly
      name: {zh: 驿站服务月报, en: Rest stop report}
      columns:
        - {name: {zh: 本期, en: This period}}
        - {name: {zh: 上期, en: Previous period}, span: before}
        - {name: {zh: 本年累计, en: Year to date}, span: year-so-far}
      rows: [{figure: check-ins}, {figure: loans}, {figure: hand-outs}, {figure: filed}, {figure: settled}, {figure: satisfied}, {figure: visitors}]
      signs: [{zh: 填报人, en: Filled in by}, {zh: 单位（盖章）, en: Stamp}]
  texts:
    - {id: search, text: {zh: "居住证\n社保卡\n路灯\n垃圾\n几点开门\n留言", en: "residence permit\nID card\nstreet light\nlitter\nopening hours\nmessage"}}
