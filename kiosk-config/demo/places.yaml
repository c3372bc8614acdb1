# 地点 Places that a visitor taps instead of typing an address.
#   estates  院落: runs of similar buildings (first to last), with the number of units, floors, and rooms per
#            floor in a unit. The grid applies to the whole estate. Leave out units if there are none,
#            and also floors and rooms for houses with one door
#   roads    路段: well-known landmarks and junctions, in order along the road. Each landmark has a grid.
#            Write a junction once, under either road, and name the other road with crossing: ID
# Visitors can write or say a place that is not listed (都不是). It is then encrypted like a name.
estates:
  - {id: fangji, grid: g1, name: {zh: 纺机新村, en: Fangji New Village}, buildings: [{first: 1, last: 12, units: 3, floors: 6, rooms: 2}]}
  - {id: wutong-1, grid: g1, name: {zh: 梧桐里一区, en: Wutongli 1}, buildings: [{first: 1, last: 10, units: 4, floors: 6, rooms: 2}]}
  - {id: wutong-yard, grid: g1, name: {zh: 梧桐路小院, en: Wutong Road Court}, buildings: [{first: 1, last: 4, units: 2, floors: 5, rooms: 2}]}
  - {id: wutong-2, grid: g2, name: {zh: 梧桐里二区, en: Wutongli 2}, buildings: [{first: 1, last: 9, units: 4, floors: 6, rooms: 2}]}
  - {id: theatre, grid: g2, name: {zh: 剧团小院, en: Theatre Court}, buildings: [{first: 1, last: 3, units: 2, floors: 4, rooms: 3}]}
  - {id: wanghe, grid: g3, name: {zh: 望河公寓, en: Wanghe Apartments}, buildings: [{first: 1, last: 5, units: 2, floors: 18, rooms: 4}]}
  - {id: arcade, grid: g3, name: {zh: 梧桐商街, en: Wutong Arcade}, buildings: [{first: 1, last: 4, floors: 3, rooms: 10}]}
  - {id: xuefu, grid: g4, name: {zh: 学府苑, en: Xuefu Garden}, buildings: [{first: 1, last: 8, units: 2, floors: 11, rooms: 2}]}
  - {id: rainbow, grid: g4, name: {zh: 彩虹家园, en: Rainbow Homes}, buildings: [{first: 1, last: 6, units: 3, floors: 15, rooms: 3}]}
  - {id: lane-houses, grid: g2, name: {zh: 剧团巷平房, en: Theatre Lane houses}, buildings: [{first: 1, last: 12}]}

roads:
  - id: wutong-road
    name: {zh: 梧桐路, en: Wutong Road}
    landmarks:
      - {id: station, grid: g1, name: {zh: 驿站门口, en: Outside the station}}
      - {id: river-corner, grid: g1, crossing: river-road, name: {zh: 望河路口, en: Wanghe Road junction}}
      - {id: bus-stop, grid: g1, name: {zh: 梧桐路公交站, en: Bus stop}}
      - {id: clinic, grid: g1, name: {zh: 卫生服务站, en: Health station}}
      - {id: market, grid: g2, name: {zh: 菜市场, en: Vegetable market}}
      - {id: lane-corner, grid: g2, crossing: theatre-lane, name: {zh: 剧团巷口, en: Theatre Lane junction}}
  - id: theatre-lane
    name: {zh: 剧团巷, en: Theatre Lane}
    landmarks:
      - {id: gate, grid: g2, name: {zh: 剧团小院大门, en: Theatre Court gate}}
      - {id: tree, grid: g2, name: {zh: 巷口大梧桐, en: The old plane tree}}
  - id: river-road
    name: {zh: 望河路, en: Wanghe Road}
    landmarks:
      - {id: arcade-west, grid: g3, name: {zh: 商街西口, en: West end of the arcade}}
      - {id: arcade-east, grid: g3, name: {zh: 商街东口, en: East end of the arcade}}
      - {id: swap, grid: g3, name: {zh: 换电柜, en: Battery lockers}}
      - {id: underpass, grid: g3, name: {zh: 铁路桥洞, en: Railway underpass}}
  - id: school-road
    name: {zh: 学府路, en: Xuefu Road}
    landmarks:
      - {id: school, grid: g4, name: {zh: 第二小学门口, en: Second Primary School}}
      - {id: nature, grid: g4, name: {zh: 自然教育角, en: Nature corner}}
      - {id: square, grid: g4, name: {zh: 社区广场, en: Community square}}
      - {id: school-corner, grid: g4, crossing: river-road, name: {zh: 望河路口, en: Wanghe Road junction}}
