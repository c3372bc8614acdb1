# 应急 This station's emergency plan. It turns on 吹哨 (alarms) for staff. Visitors have 紧急求助 without it.
#   page        the page that 紧急求助 replaces in tiles and search
#   neighbours  other stations where this station's alarms also ring
#   alarms      吹哨: the types of alarm that staff can raise, each with a time limit in minutes
#   responses   应急响应: while one is active, all screens show its steps (up to 5), shelters
#               (up to 4) and phones (up to 3). Put the most important first
#   stock       应急物资: the expected stock. Staff are reminded to check it every stock_days (default 30)
# The duty rota is in duties.yaml. The phone numbers here are for the demo only.
emergency:
  id: demo-emergency
  page: urgent-help
  neighbours: [riverside]
  alarms:
    - {id: water, icon: flood, name: {zh: 积水内涝, en: Flood}, minutes: 30}
    - {id: fire-hazard, icon: fire, name: {zh: 消防隐患, en: Fire hazard}, minutes: 120}
    - {id: hurt, icon: medkit, name: {zh: 有人伤病, en: Injury}, minutes: 30}
    - {id: missing, icon: elder, name: {zh: 有人走失, en: Missing person}, minutes: 30}
    - {id: gas, icon: bolt, name: {zh: 燃气水电险情, en: Gas or power}, minutes: 30}
    - {id: quarrel, icon: users, name: {zh: 纠纷激化, en: Serious dispute}, minutes: 30}
    - {id: danger, icon: cone, name: {zh: 其他险情, en: Other emergency}, minutes: 120}
  responses:
    - id: rainstorm
      icon: flood
      name: {zh: 暴雨防汛, en: Flood}
      steps:
        - {zh: 不要进地下室、地下车库和涵洞。, en: Keep out of basements and underpasses.}
        - {zh: 一楼进水先关电闸，再往高处走。, en: "If water gets in, cut the power and go upstairs."}
        - {zh: 走不动的请打电话，我们来接。, en: "If you can't walk, call us."}
      shelters:
        - {name: {zh: 第二小学体育馆, en: No. 2 School gym}, line: {zh: 学府路 6 号，有水和毛毯, en: "6 Xuefu Road; water, blankets"}}
        - {name: {zh: 驿站二楼多功能厅, en: "The hall, upstairs"}, line: {zh: 就在本站，有电梯, en: In this building; lift}}
      phones:
        - {name: {zh: 街道防汛值班, en: Flood desk}, phone: 000-0119}
    - id: cold-snap
      icon: warm
      name: {zh: 寒潮停暖, en: Cold spell}
      steps:
        - {zh: 屋里不要烧炭，用炉子要留条窗缝。, en: Don't burn coal indoors. Leave a window ajar.}
        - {zh: 家里太冷就来驿站，夜里也开门。, en: "Too cold at home? Come here, day or night."}
      shelters:
        - {name: {zh: 驿站大厅, en: The station}, line: {zh: 就在本站，有热水, en: In this building; hot water}}
      phones:
        - {name: {zh: 供热抢修, en: Heating repairs}, phone: 000-0118}
  stock_days: 30
  stock:
    - {id: sandbags, name: {zh: 沙袋, en: Sandbags}, count: 200, where: {zh: 后院库房, en: Yard store}}
    - {id: water-pump, name: {zh: 抽水泵, en: Pumps}, count: 2, where: {zh: 后院库房, en: Yard store}}
    - {id: extinguishers, name: {zh: 灭火器, en: Extinguishers}, count: 12, where: {zh: 微型消防站, en: Fire cabinet}}
    - {id: torches, name: {zh: 手电和喇叭, en: "Torches, loudhailers"}, count: 10, where: {zh: 值班室, en: Duty room}}
    - {id: blankets, name: {zh: 毛毯, en: Blankets}, count: 40, where: {zh: 二楼储物间, en: Upstairs store}}

pages:
  - id: urgent-help
    icon: alert
    name: {zh: 紧急求助, en: Emergency}
    line: {zh: 着火、伤病、遇险, en: "Fire, illness, danger"}
    found_by: {zh: 救命 急救 报警 着火 晕倒 119 120 110 摔倒 煤气 漏气 走失 触电, en: help ambulance police sos}
    sections:
      - heading: {zh: 先打电话, en: Call first}
        body: {zh: 着火打 119，伤病打 120，遇险打 110。打完再告诉驿站。, en: "Fire 119, ambulance 120, police 110. Then tell the station."}
  - id: shelters
    icon: flood
    name: {zh: 暴雨寒潮去哪儿躲, en: Where to shelter}
    line: {zh: 避险点和电话，平时先记一下, en: Good to know beforehand}
    found_by: {zh: 防汛 避难 避险 应急 内涝 停暖, en: flood rainstorm cold}
    sections:
      - heading: {zh: 暴雨, en: Rainstorms}
        body: {zh: 去第二小学体育馆（学府路 6 号）或驿站二楼。不要进地下室和涵洞。防汛值班 000-0119。, en: "Go to the gym of No. 2 Primary School, 6 Xuefu Road, or upstairs here. Keep out of basements and underpasses. Flood duty: 000-0119."}
      - heading: {zh: 寒潮停暖, en: Cold weather or no heating}
        body: {zh: 来驿站大厅，夜里也开门。供热抢修 000-0118。, en: "Come to our hall, which will stay open all night. Heating repairs: 000-0118."}
      - heading: {zh: 家里有人走不动, en: If someone can't walk}
        body: {zh: 请提前告诉网格员，到时候我们来接。, en: "Tell your community worker beforehand, and we will fetch them."}
        request: steward-call
