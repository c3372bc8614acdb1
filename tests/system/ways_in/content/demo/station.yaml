station:
  id: demo
  name: {zh: 试验驿站, en: Test Station}
  area: {zh: 试验街道, en: Test street}
  address: {zh: 试验路 1 号, en: 1 Test Road}
  hours: {zh: 每天 8:30–20:00, en: "Daily 8:30–20:00"}
  phone: 000-0101
  night_phone: 000-0102
  desk: {opens: 08:30, closes: 17:30}
  counter_page: true
menus:
  - id: resident
    audience: resident
    greeting: {zh: 您好，想办点什么？, en: "Hello, how can we help?"}
    items:
      - {id: book, size: large, icon: calendar, name: {zh: 预约活动, en: Book}, line: {zh: 课堂, en: Classes}, target: activities}
      - {id: report, icon: cone, name: {zh: 反映问题, en: Report}, line: {zh: 隐患, en: Hazards}, target: requests, ref: report}
      - {id: rooms, icon: room, name: {zh: 共享空间, en: Rooms}, line: {zh: 会议室, en: Meetings}, target: rooms}
      - {id: tickets, size: bar, icon: ticket, name: {zh: 查进度, en: My tickets}, line: {zh: 扫小票, en: Scan}, target: tickets}
grids:
  - id: g1
    name: {zh: 一网格, en: Grid one}
    portrait: {zh: 老楼。, en: Old houses.}
    plan: {zh: 上门。, en: Visits.}
    steward: {zh: 网格员, en: Community worker}
    steward_hours: {zh: 每天, en: Daily}
    steward_phone: 000-0111
    lately: {zh: 无。, en: Nothing.}
estates:
  - {id: yard, grid: g1, name: {zh: 试验小院, en: Test Court}, buildings: [{first: 1, last: 3, units: 2, floors: 2, rooms: 2}]}
roads:
  - id: main-road
    name: {zh: 试验路, en: Test Road}
    landmarks:
      - {id: gate, grid: g1, name: {zh: 大门口, en: The gate}}
