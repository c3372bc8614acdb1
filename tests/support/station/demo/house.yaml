menus:
  - id: resident
    audience: resident
    items:
      - {id: book, size: large, icon: calendar, name: {zh: 预约活动, en: Events}, line: {zh: 课堂、演出、议事, en: "Classes, shows, talks"}, target: activities}
      - {id: services, size: large, icon: search, name: {zh: 找服务, en: Services}, line: {zh: 理发、体检、代办, en: "Haircuts, check-ups"}, target: services}
      - {id: report, icon: cone, name: {zh: 反映问题, en: Report}, line: {zh: 路灯、积水、隐患, en: "Lamps, leaks"}, target: requests, ref: report}
      - {id: request, icon: doc, name: {zh: 我要办事, en: Requests}, line: {zh: 代买、找人聊聊, en: "Errands, advice"}, target: requests}
      - {id: rooms, icon: room, name: {zh: 共享空间, en: Rooms}, line: {zh: 会议室、舞蹈室, en: "Meetings, dance"}, target: rooms}
      - {id: policy, icon: shield, name: {zh: 看政策, en: Policies}, line: {zh: 社保、医保、养老, en: "Pensions, health"}, target: page, ref: policies}
      - {id: community, icon: map, name: {zh: 社区事, en: Community}, line: {zh: 有事就找他们, en: Local contacts}, target: page, ref: grids}
      - {id: about, icon: info, name: {zh: 驿站设施, en: Facilities}, line: {zh: 饮水、厕所、充电, en: "Water, toilet"}, target: page, ref: facilities}
      - {id: tickets, size: bar, icon: ticket, name: {zh: 查进度, en: My tickets}, line: {zh: 扫小票或输编号, en: Scan or type}, target: tickets}
  - id: elder
    audience: elder
    greeting: {zh: 您好，想办点什么？, en: "Hello, how can we help?"}
    items:
      - {id: book, size: large, icon: calendar, name: {zh: 预约活动, en: Events}, line: {zh: 课堂、演出、议事, en: "Classes, shows, talks"}, target: activities}
      - {id: services, size: large, icon: search, name: {zh: 找服务, en: Services}, line: {zh: 理发、体检、代办, en: "Haircuts, check-ups"}, target: services}
      - {id: errand, icon: bag, name: {zh: 代买东西, en: Groceries}, line: {zh: 跑腿免费, en: Free of charge}, target: request, ref: errand-shop}
      - {id: haircut, icon: scissors, name: {zh: 理发, en: Haircut}, target: service, ref: haircut}
      - {id: fair, icon: medkit, name: {zh: 医养大集, en: Health fair}, target: series, ref: fair-25}
      - {id: queue, icon: list, name: {zh: 窗口取号, en: Get a number}, line: {zh: 不用留名字, en: For the desk}, target: queue, ref: counter}
      - {id: tickets, size: bar, icon: ticket, name: {zh: 查进度, en: My tickets}, line: {zh: 扫小票或输编号, en: Scan or type}, target: tickets}
  - id: family
    audience: family
    greeting: {zh: 您好，带孩子来玩？, en: "Welcome, families"}
    items:
      - {id: book, size: large, icon: calendar, name: {zh: 预约活动, en: Events}, line: {zh: 课堂、演出、议事, en: "Classes, shows, talks"}, target: activities}
      - {id: rooms, icon: room, name: {zh: 共享空间, en: Rooms}, line: {zh: 会议室、舞蹈室, en: "Meetings, dance"}, target: rooms}
      - {id: after-school, icon: pencil, name: {zh: 四点半课堂, en: After school}, line: {zh: 上学日 16:30, en: "School days, 16:30"}, target: series, ref: half-past-four}
      - {id: tickets, size: bar, icon: ticket, name: {zh: 查进度, en: My tickets}, line: {zh: 扫小票或输编号, en: Scan or type}, target: tickets}
  - id: rider
    audience: rider
    greeting: {zh: 辛苦了，来歇一会儿, en: "You've earned a rest"}
    items:
      - {id: book, size: large, icon: calendar, name: {zh: 预约活动, en: Events}, line: {zh: 课堂、演出、议事, en: "Classes, talks"}, target: activities}
      - {id: report, size: large, icon: cone, name: {zh: 反映问题, en: Report}, line: {zh: 路灯、积水、隐患, en: "Lamps, leaks"}, target: requests, ref: report, quick: true}
      - {id: plan, icon: map, name: {zh: 小区地图, en: Map}, line: {zh: 走哪个门、停哪里, en: "Gates, parking"}, target: plan, ref: gate}
      - {id: services, icon: search, name: {zh: 找服务, en: Services}, line: {zh: 理发、体检、代办, en: "Hair, health"}, target: services}
      - {id: request, icon: doc, name: {zh: 我要办事, en: Requests}, line: {zh: 代买、找人聊聊, en: "Errands, advice"}, target: requests}
      - {id: rooms, icon: room, name: {zh: 共享空间, en: Rooms}, line: {zh: 会议室、舞蹈室, en: "Meetings, dance"}, target: rooms}
      - {id: lend, icon: raincoat, name: {zh: 借雨衣, en: Raincoats}, line: {zh: 还有雨伞、充电宝, en: Umbrellas too}, target: lend, ref: raincoats}
      - {id: supplies, icon: gift, name: {zh: 领物资, en: Supplies}, line: {zh: 按季节，免费, en: "Free, by season"}, target: supplies}
      - {id: voice, icon: talk, name: {zh: 有话要说, en: Speak up}, target: request, ref: rider-voice, quick: true}
      - {id: about, icon: info, name: {zh: 驿站设施, en: Facilities}, line: {zh: 饮水、厕所、充电, en: "Water, toilet"}, target: page, ref: facilities}
      - {id: tickets, size: bar, icon: ticket, name: {zh: 查进度, en: My tickets}, line: {zh: 扫小票或输编号, en: Scan or type}, target: tickets}
grids:
  - id: g1
    name: {zh: 银发网格, en: Silver grid}
    portrait: {zh: 纺机新村、梧桐里一区和梧桐路小院，老人多，老楼没有电梯。, en: "Fangji New Village, Wutongli 1 and Wutong Road Court: many elders, old houses without lifts."}
    plan: {zh: 每户都有一位银发管家，帮您买东西、办手续，还能量血压、理发、修甲、陪您聊天。, en: "Every household has a helper for shopping and paperwork, blood pressure checks, haircuts, nail care and company."}
    steward: {zh: 银发管家, en: Silver steward}
    steward_hours: {zh: 每天 9:00–17:00 可找, en: "Every day, 9:00–17:00"}
    steward_phone: 000-0111
    lately: {zh: 上门量血压 86 次，装扶手 4 处，代买 41 单。, en: "86 blood pressure visits, 4 handrails, 41 errands."}
estates:
  - {id: fangji, grid: g1, name: {zh: 纺机新村, en: Fangji New Village}, buildings: [{first: 1, last: 12, units: 3, floors: 6, rooms: 2}]}
  - {id: lane-houses, grid: g1, name: {zh: 剧团巷平房, en: Theatre Lane houses}, buildings: [{first: 1, last: 4}]}
roads:
  - id: wutong-road
    name: {zh: 梧桐路, en: Wutong Road}
    landmarks:
      - {id: station, grid: g1, name: {zh: 驿站门口, en: Outside the station}}
      - {id: river-corner, grid: g1, crossing: river-road, name: {zh: 望河路口, en: Wanghe Road crossing}}
  - id: river-road
    name: {zh: 望河路, en: Wanghe Road}
    landmarks:
      - {id: swap, grid: g1, name: {zh: 换电柜, en: Battery lockers}}
amenities:
  - {id: rack, icon: umbrella, things: rain, name: {zh: 雨具架, en: Rain rack}, line: {zh: 湿雨衣挂这里, en: Hang wet raincoats here}}
  - {id: tools, icon: wrench, things: tool, name: {zh: 充气筒和工具, en: Pump and tools}, line: {zh: 在门口右侧, en: Right of the door}}
  - {id: water, icon: cup, name: {zh: 饮水, en: Water}, line: {zh: 冷热都有, en: Hot and cold}}
  - {id: seats, icon: sofa, places: 8, name: {zh: 座位, en: Seats}, line: {zh: 在休息区, en: "In the riders' room"}}
pages:
  - id: facilities
    icon: cup
    name: {zh: 驿站设施, en: Facilities}
    line: {zh: 谁来都能用, en: For everybody}
    lists: amenities
    sections:
      - heading: {zh: 怎么用, en: How to use them}
        body: {zh: 拿来就用，不用问。, en: No need to ask.}
  - id: grids
    icon: map
    name: {zh: 网格, en: The grids}
    line: {zh: 找到您的网格员, en: Find your community worker}
    lists: grids
    sections:
      - heading: {zh: 社区概貌, en: In figures}
        body: {zh: 2980 户。, en: "2,980 households."}
  - id: policies
    icon: shield
    name: {zh: 看政策, en: Policies}
    line: {zh: 金额以窗口答复为准, en: Ask the desk for amounts}
    sections:
      - heading: {zh: 高龄津贴, en: Old-age allowance}
        body: {zh: 带身份证、户口簿、银行卡，到一楼窗口。, en: "Bring ID, household book, bank card to the desk."}
      - heading: {zh: 老人的补贴, en: For older people}
        ref: old-age
        body: {zh: 请到一楼窗口问。, en: Ask at the desk.}
  - id: old-age
    icon: elder
    name: {zh: 高龄津贴, en: Old-age allowance}
    line: {zh: 给高龄老人的，家里人能代办, en: A relative can apply for you}
    found_by: {zh: 老人补贴 老年补贴 长寿金, en: elderly seniors}
    sections:
      - heading: {zh: 是给谁的, en: Whom it is for}
        body: {zh: 给本地户口的高龄老人。比如 80 岁起每月 100 元，90 岁起 200 元。这是举例，年龄和钱数请问一楼窗口。, en: "For older people registered here: for example, 100 yuan a month from 80 and 200 from 90. These are examples; ask the desk for ages and amounts."}
    card:
      checked: 2026-11-02
      bring: {zh: 老人的身份证、户口簿、银行卡, en: "Their ID, household register and bank card"}
      where: {zh: 一楼窗口, en: The ground-floor desk}
      questions:
        - label: {zh: 老人多大年纪了？, en: How old are they?}
          hint: {zh: 80 岁是举例，各地不一样, en: 80 is an example; places differ}
          options:
            - {name: {zh: 满 80 岁了, en: 80 or older}}
            - {name: {zh: 下个月满 80 岁, en: 80 next month}}
            - {name: {zh: 还没到, en: Younger}, unlikely: true}
          otherwise: {zh: 快满 80 岁时再来就行。别的老年优待，现在就可以问。, en: Come back shortly before the 80th birthday. You can ask about other help for older people now.}
        - label: {zh: 户口是本地的吗？, en: Is their hukou here?}
          otherwise: {zh: 一般在户口所在地领，我们可以帮您问那边。, en: It is usually paid where the household is registered. We can help you ask there.}
notices:
  - id: winter-supplies
    kind: news
    title: {zh: 冬季姜茶、暖贴到站, en: Ginger tea and heat packs}
    body: {zh: 骑手和户外工作者到咨询台领，姜茶每天 1 杯，暖贴每天 2 片。, en: "For riders and outdoor workers, at the desk: one tea and two heat packs a day."}
    from: 2026-11-01
    until: 2027-02-28
staff:
  - {id: wang, name: {zh: 王师傅, en: Mr Wang}, badge: "e666374899fe5804eec679866e10ba38"}
