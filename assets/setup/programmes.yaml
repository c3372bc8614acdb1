# The setup wizard makes a new station from this file and from the example content in kiosk-config.
# The files at the top of kiosk-config are given to the first station. An object is named SECTION/ID,
# and a section alone names all of its objects. An object brings everything that it refers to.

# The folder of kiosk-config that the examples are taken from.
source: demo
# These keys describe the demo's own house and people, so every example loses them.
omit: [where, who, grid, room]
# Every example of a section gets these keys.
defaults:
  series: {where: {zh: 驿站, en: At the station}}
  rooms: {where: {zh: 驿站, en: At the station}}

# The head's answers are added to these.
grid:
  portrait: {zh: 社区的一个网格，有事都可以找网格员。, en: One part of our community. Its community worker is here to help.}
  plan: {zh: 听您说，帮您办；办不了的，替您找人。, en: "We listen and help, or find someone who can."}
  steward: {zh: 网格员, en: Community worker}
  steward_hours: {zh: 窗口开着的时候可找, en: When the desk is open}

# Every new station gets these.
always:
  - menus/resident
  - pages/grids
  - emergency
  - escalation
  - hardships
  - overviews/portrait
  - overviews/nine-tables
  - overviews/contest
  - reports

# The head chooses among these. A programme has the name and line of its first object, unless it has its
# own. Its key `station` is added to the station. A programme is ticked from the start only if it needs
# nobody but the station's staff, at no fixed time. A confidential programme takes `appointment`, the
# ordinary request whose name its slips show.
groups:
  - name: {zh: 日常帮忙, en: Everyday help}
    programmes:
      - {takes: [services/lend-a-hand], ticked: true}
      - {takes: [requests/property], ticked: true}
      - {takes: [services/policy-answer], ticked: true}
      - {takes: [services/mediation, requests/appointment], ticked: true}
      - {takes: [services/home-repair]}
      - {takes: [services/key-keep]}
      - {takes: [services/law-advice, requests/appointment]}
      - {takes: [services/heart-station, requests/appointment]}
      - {takes: [requests/come-by]}
      - {takes: [requests/appointment], ticked: true}
  - name: {zh: 老人和健康, en: Seniors and health}
    programmes:
      - {takes: [services/errand-paper], ticked: true}
      - takes: [care/demo-care]
        ticked: true
        name: {zh: 关爱档案, en: Care files}
        line: {zh: 给工作人员记探访用, en: For staff to record their visits}
      - {takes: [services/errand-shop]}
      - {takes: [services/haircut]}
      - {takes: [services/companion]}
      - {takes: [services/solo-care]}
      - {takes: [services/elder-fit]}
      - {takes: [services/bp-sugar]}
      - {takes: [services/medicine-guide]}
      - {takes: [series/doctor-day]}
  - name: {zh: 活动, en: Activities}
    programmes:
      - {takes: [series/micro-class]}
      - {takes: [series/tree-talk]}
      - {takes: [series/calligraphy]}
      - {takes: [series/choir]}
      - {takes: [series/dance-team]}
      - {takes: [series/elder-univ-7]}
      - {takes: [series/clay-time]}
      - {takes: [series/half-past-four]}
  - name: {zh: 场地和窗口, en: Rooms and the desk}
    programmes:
      - {takes: [rooms/meeting]}
      - {takes: [rooms/classroom]}
      - {takes: [rooms/dance]}
      - {takes: [queues/counter], name: {zh: 窗口取号, en: Queue numbers}}
  - name: {zh: 歇脚和借东西, en: Resting and borrowing}
    programmes:
      - {takes: [pages/facilities, amenities/water, amenities/toilet], line: {zh: 饮水和厕所, en: Water and toilets}}
      - takes: [menus/rider]
        name: {zh: 骑手首页, en: Home screen for riders}
        line: {zh: 骑手签到、随手报, en: Riders check in and report hazards}
        station: {check_in: {hours: 3}}
      - {takes: [lendables/umbrellas], name: {zh: 借雨伞, en: Umbrellas to borrow}}
      - {takes: [lendables/raincoats], name: {zh: 借雨衣, en: Raincoats to borrow}}
      - {takes: [supplies/bottled-water], name: {zh: 夏天领瓶装水, en: Bottled water in summer}}
      - {takes: [supplies/heat-packs], name: {zh: 冬天领暖贴, en: Heat packs in winter}}

# An entry here replaces the keys of the example with its id, and "" removes a key. Any other id is a new object.
content:
  # A tile is left out if the station lacks its `ref`, or has nothing in the section that it `needs`.
  menus:
    - id: resident
      audience: resident
      items:
        - {id: book, size: large, icon: calendar, name: {zh: 预约活动, en: Events}, line: {zh: 看看最近有什么, en: See what is on}, target: activities}
        - {id: services, size: large, icon: list, name: {zh: 找服务, en: Services}, line: {zh: 看看驿站有什么, en: See what we offer}, target: services}
        - {id: report, icon: trouble, name: {zh: 反映问题, en: Report}, line: {zh: 哪里坏了、脏了, en: Broken or dirty}, target: requests, ref: report}
        - {id: request, icon: doc, name: {zh: 我要办事, en: Requests}, line: {zh: 有事跟我们说, en: Ask us for help}, target: requests}
        - {id: community, icon: steward, name: {zh: 找网格员, en: Who to ask}, line: {zh: 有事就找他们, en: Local contacts}, target: page, ref: grids}
        - {id: rooms, needs: rooms, icon: room, name: {zh: 共享空间, en: Rooms}, line: {zh: 按小时预约, en: By the hour}, target: rooms}
        - {id: queue, icon: queue, name: {zh: 窗口取号, en: Queue}, line: {zh: 不用留名字, en: Get a number}, target: queue, ref: counter}
        - {id: lend, needs: lendables, icon: umbrella, name: {zh: 借东西, en: Borrow}, line: {zh: 免费，不用押金, en: No deposit}, target: lend}
        - {id: supplies, needs: supplies, icon: gift, name: {zh: 领东西, en: Supplies}, line: {zh: 按季节，免费, en: "Free, seasonal"}, target: supplies}
        - {id: about, icon: cup, name: {zh: 驿站设施, en: Facilities}, line: {zh: 谁来都能用, en: For everyone}, target: page, ref: facilities}
        - {id: tickets, size: bar, icon: ticket, name: {zh: 查进度, en: My tickets}, line: {zh: 扫小票或输编号, en: Scan or type}, target: tickets}
    - id: rider
      audience: rider
      greeting: {zh: 辛苦了，来歇一会儿, en: "You've earned a rest"}
      items:
        - {id: report, size: large, icon: trouble, name: {zh: 随手报, en: Report}, line: {zh: 路坏、消防、垃圾, en: "Roads, hazards, litter"}, target: requests, ref: report, quick: true}
        - {id: voice, size: large, icon: megaphone, name: {zh: 有话要说, en: Speak up}, line: {zh: 12 小时内回话, en: Reply in 12 hours}, target: request, ref: rider-voice, quick: true}
        - {id: lend, needs: lendables, icon: umbrella, name: {zh: 借东西, en: Borrow}, line: {zh: 免费，不用押金, en: No deposit}, target: lend}
        - {id: supplies, needs: supplies, icon: gift, name: {zh: 领东西, en: Supplies}, line: {zh: 按季节，免费, en: "Free, seasonal"}, target: supplies}
        - {id: about, icon: cup, name: {zh: 驿站设施, en: Facilities}, line: {zh: 谁来都能用, en: For everyone}, target: page, ref: facilities}
        - {id: book, icon: calendar, name: {zh: 预约活动, en: Events}, line: {zh: 看看最近有什么, en: See what is on}, target: activities}
        - {id: tickets, size: bar, icon: ticket, name: {zh: 查进度, en: My tickets}, line: {zh: 扫小票或输编号, en: Scan or type}, target: tickets}
  pages:
    - id: grids
      line: {zh: 社区每一片都有人管, en: Each neighbourhood has its own contact}
      found_by: {zh: 居委会 社区电话, en: contacts}
      sections:
        - heading: {zh: 有事先找谁, en: Who to ask first}
          body: {zh: 有事可以直接找您那一片的网格员。, en: You can go straight to your community worker.}
          request: steward-call
    - id: facilities
      found_by: ""
      sections:
        - heading: {zh: 怎么用, en: How to use them}
          body: {zh: 拿来就用，不用问、不用签字。坏了说一声就行。, en: "Just help yourself. If something is broken, please tell us."}
  services:
    - id: errand-paper
      when: {zh: 窗口开着的时候, en: When the desk is open}
      found_by: {zh: 办证 盖章 开证明, en: forms documents certificates}
    - {id: lend-a-hand, when: {zh: 窗口开着的时候, en: When the desk is open}}
    - {id: mediation, when: {zh: 窗口开着的时候, en: When the desk is open}}
    - {id: heart-station, special: "", name: {zh: 找人聊聊, en: Someone to talk to}}
    - {id: solo-care, special: ""}
  requests:
    - {id: errand-paper, when: {zh: 窗口开着的时候, en: When the desk is open}}
    - {id: mediation, when: {zh: 窗口开着的时候, en: When the desk is open}}
    - {id: rider-voice, when: {zh: 随时, en: Any time}}
    - {id: home-service, cost: {zh: 要收费的，先说好价钱再做, en: Any charge is agreed beforehand}}
  series:
    - {id: calligraphy, name: {zh: 书法班, en: Calligraphy class}}
    - {id: choir, name: {zh: 合唱排练, en: Choir practice}}
    - {id: clay-time, name: {zh: 亲子黏土课, en: Clay for families}}
    - {id: tree-talk, name: {zh: 居民议事会, en: "Residents' meeting"}}
  rooms:
    - {id: meeting, line: {zh: 开会、商量事, en: For meetings}}
    - {id: classroom, line: {zh: 上课、读书会, en: For classes and reading groups}}
    - {id: dance, line: {zh: 跳舞、排练, en: For dancing and rehearsals}}
  queues:
    - {id: counter, line: {zh: 取个号，坐着等, en: Take a number and a seat}}
  amenities:
    - {id: water, line: {zh: 免费，自己接, en: Help yourself}}
    - {id: toilet, line: {zh: 谁来都能用, en: For everyone}}
  lendables:
    - {id: umbrellas, line: {zh: 免费借，用完请还回来, en: Free to borrow}, count: 10, instead: ""}
    - {id: raincoats, line: {zh: 免费借，用完请还回来, en: Free to borrow}, count: 10, instead: ""}
  supplies:
    - {id: bottled-water, line: {zh: 免费，请到窗口领, en: Free at the desk}, count: 100, instead: ""}
    - {id: heat-packs, line: {zh: 免费，请到窗口领, en: Free at the desk}, count: 100}
  emergency: {id: demo-emergency, neighbours: "", responses: "", stock: "", stock_days: ""}
  care:
    id: demo-care
    kinds:
      - {id: weekly-visit, name: {zh: 每周探访, en: Weekly visit}, way: visit, every_days: 7, noted: true}
      - {id: monthly-visit, name: {zh: 每月走访, en: Monthly visit}, way: visit, every_days: 30, noted: true}
      - {id: daily-call, name: {zh: 平安电话, en: Daily call}, way: call, every_days: 1, until: 16:00, consent: true}
    abilities:
      - {id: able, name: {zh: 自理, en: Independent}}
      - {id: alone, name: {zh: 自理，独居, en: "Independent, lives alone"}}
      - {id: half-able, name: {zh: 部分要人照顾, en: Needs some care}, carried: true}
      - {id: unable, name: {zh: 全靠人照顾, en: Needs full care}, carried: true}
  reports:
    - {id: street-monthly, line: ""}
  texts:
    - {id: search, text: {zh: "路灯\n垃圾\n网格员\n留言", en: "street light\nlitter\ncommunity worker\nmessage"}}
