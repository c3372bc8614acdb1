# 小区地图 The map around the station: gates, parking, water and toilets.
#
# To make one:
#   1. Get a picture: a photo of the map at the gate, a scan or a drawing, as a PNG or JPEG of any size.
#      Save it next to this file. It works best without numbers or symbols, because the kiosk adds its own.
#   2. Run `yizhanctl grid PICTURE.jpg GRID.png` to draw a numbered grid over it, and open GRID.png.
#      x is the number above a place (0 left, 100 right), and y the one beside it (0 top, 100 bottom).
#   3. Give the plan an id, name and picture, and add one line under points for each place, as below.
#      `yizhanctl check` tells you what is missing.
#
#   id      letters and digits. If it is the id of one of the station's amenities, such as water, tapping
#           that amenity on the riders' home screen shows this place
#   kind    here 本机, door 驿站自己的门, gate 小区的门, building 楼, parking 停车, battery 换电, toilet 厕所,
#           water 饮水, charge 充电, repair 修车, other 其他
#   name    what people call it. A building has a number instead: number: 12
#   line    a useful tip, at most 28 characters
#   opens, closes   its hours, such as 06:00 and 24:00; leave them out if it is always open. The screen outside
#           shows which door is open now
#   instead for a gate with hours: the id of the gate to send people to while this one is shut
#   gate    for a building: the id of the gate to enter by; line then gives directions from that gate
#   way     for a building: the turning points from that gate, [x, y, x, y …]; the map draws the route
#   code    the text of its QR code, such as a link to a map service; the default is its description
#
# A station has one plan. Its kinds become buttons in the order above. grid is the grid that receives quick
# reports (随手报) about its places.
plans:
  - id: demo-plan
    name: {zh: 纺机新村, en: Fangji New Village}
    found_by: {zh: 小区地图 走哪个门 停哪里 停车 几号楼 问路, en: map gates parking directions}
    picture: plan.png
    grid: g1
    points:
      - {id: here, kind: here, name: {zh: 驿站, en: Station}, x: 52, y: 95}

      - {id: door-rider, kind: door, name: {zh: 小哥门, en: East door}, x: 72, y: 95, line: {zh: 东头，电动车停右边, en: "East end, bikes to the right"}, opens: 06:00, closes: 24:00}
      - {id: door-hall, kind: door, name: {zh: 大厅门, en: Hall door}, x: 49, y: 95, line: {zh: 正对马路, en: Facing the road}, opens: 08:30, closes: 21:00}

      - {id: east, kind: gate, name: {zh: 东门, en: East gate}, x: 88, y: 42.9, line: {zh: 电动车从这里进，外卖不登记, en: "E-bikes enter here, no sign-in"}}
      - {id: south, kind: gate, name: {zh: 南门, en: South gate}, x: 32.5, y: 79, line: {zh: 走路进，车停门口, en: "On foot, park outside"}, opens: 05:30, closes: 23:30, instead: east}
      - {id: west, kind: gate, name: {zh: 西门, en: West gate}, x: 5, y: 42.9, line: {zh: 只出不进, en: Exit only}, opens: 06:00, closes: 20:00}

      - {id: b1, kind: building, number: 1, x: 18.9, y: 71.4, gate: south, way: [32.5, 71.4], line: {zh: 进门左手边就是, en: "On your left, just inside"}}
      - {id: b2, kind: building, number: 2, x: 46.1, y: 71.4, gate: south, way: [32.5, 71.4], line: {zh: 进门右手边就是, en: "On your right, just inside"}}
      - {id: b3, kind: building, number: 3, x: 73.2, y: 71.4, gate: east, way: [85.4, 42.9, 85.4, 62.5, 73.2, 62.5], line: {zh: 进门左转，到头右转，左手边, en: "Turn left, then right at the end; on your left"}}
      - {id: b4, kind: building, number: 4, x: 18.9, y: 53.6, gate: south, way: [32.5, 62.5, 18.9, 62.5], line: {zh: 直走，第一个路口左转, en: "Straight on, first left"}}
      - {id: b5, kind: building, number: 5, x: 46.1, y: 53.6, gate: south, way: [32.5, 62.5, 46.1, 62.5], line: {zh: 直走，第一个路口右转, en: "Straight on, first right"}}
      - {id: b6, kind: building, number: 6, x: 73.2, y: 53.6, gate: east, way: [85.4, 42.9, 85.4, 62.5, 73.2, 62.5], line: {zh: 进门左转，到头右转，右手边, en: "Turn left, then right at the end; on your right"}}
      - {id: b7, kind: building, number: 7, x: 18.9, y: 33, gate: south, way: [32.5, 42.9, 18.9, 42.9], line: {zh: 直走，第二个路口左转, en: "Straight on, second left"}}
      - {id: b8, kind: building, number: 8, x: 46.1, y: 33, gate: south, way: [32.5, 42.9, 46.1, 42.9], line: {zh: 直走，第二个路口右转, en: "Straight on, second right"}}
      - {id: b9, kind: building, number: 9, x: 73.2, y: 33, gate: east, way: [73.2, 42.9], line: {zh: 进门直走，右手第一栋, en: "Straight on, first on your right"}}
      - {id: b10, kind: building, number: 10, x: 18.9, y: 15.2, gate: south, way: [32.5, 23.2, 18.9, 23.2], line: {zh: 直走到头，左转, en: "Straight to the end, then left"}}
      - {id: b11, kind: building, number: 11, x: 46.1, y: 15.2, gate: south, way: [32.5, 23.2, 46.1, 23.2], line: {zh: 直走到头，右转, en: "Straight to the end, then right"}}
      - {id: b12, kind: building, number: 12, x: 73.2, y: 15.2, gate: east, way: [85.4, 42.9, 85.4, 23.2, 73.2, 23.2], line: {zh: 进门右转，到头左转, en: "Right, then left at the end"}}

      - {id: park-station, kind: parking, name: {zh: 驿站门口, en: By the station}, x: 29, y: 95, line: {zh: 二十个车位，免费, en: "20 places, free"}}
      - {id: park-east, kind: parking, name: {zh: 东门外, en: Outside east gate}, x: 90, y: 55, line: {zh: 送餐停 15 分钟，别压盲道, en: "15 minutes; keep the path free"}}
      - {id: battery, kind: battery, name: {zh: 换电柜, en: Battery locker}, x: 84, y: 95, line: {zh: 驿站东边，12 格, en: "East of the station, 12 lockers"}}
      - {id: toilet, kind: toilet, name: {zh: 驿站厕所, en: Station toilet}, x: 72, y: 95, line: {zh: 走小哥门，大厅右手边, en: "East door, right of the hall"}, opens: 06:00, closes: 24:00}
      - {id: water, kind: water, name: {zh: 饮水, en: Water}, x: 72, y: 95, line: {zh: 进小哥门左手边，冷热都有, en: "East door, on the left, hot and cold"}, opens: 06:00, closes: 24:00}
      - {id: phone-charge, kind: charge, name: {zh: 手机充电, en: Phone charging}, x: 72, y: 95, line: {zh: 进小哥门，座位旁边，16 位, en: "East door, by the seats, 16 points"}, opens: 06:00, closes: 24:00}
