# 小区地图 The map around this station; see demo/plans.yaml for how to make one.
plans:
  - id: riverside-plan
    name: {zh: 临河小区, en: Linhe Estate}
    found_by: {zh: 小区地图 走哪个门 停哪里 停车 几号楼 问路, en: map gates parking directions}
    picture: plan.png
    points:
      - {id: here, kind: here, name: {zh: 驿站, en: Station}, x: 56, y: 36}
      - {id: rs-door-front, kind: door, name: {zh: 驿站正门, en: Front door}, x: 61, y: 30, line: {zh: 临河路上, en: On Linhe Road}, opens: 06:00, closes: 24:00}
      - {id: north, kind: gate, name: {zh: 北门, en: North gate}, x: 40.4, y: 43, line: {zh: 电动车慢行，外卖不登记, en: "Ride slowly, no sign-in"}}
      - {id: r1, kind: building, number: 1, x: 22.9, y: 54.5, gate: north, way: [40.4, 61.6, 22.9, 61.6], line: {zh: 第一个路口右转，右手边, en: "First right, on your right"}}
      - {id: r2, kind: building, number: 2, x: 57.9, y: 54.5, gate: north, way: [40.4, 61.6, 57.9, 61.6], line: {zh: 第一个路口左转，左手边, en: "First left, on your left"}}
      - {id: r3, kind: building, number: 3, x: 22.9, y: 72.3, gate: north, way: [40.4, 61.6, 22.9, 61.6], line: {zh: 第一个路口右转，左手边, en: "First right, on your left"}}
      - {id: r4, kind: building, number: 4, x: 57.9, y: 72.3, gate: north, way: [40.4, 61.6, 57.9, 61.6], line: {zh: 第一个路口左转，右手边, en: "First left, on your right"}}
      - {id: r5, kind: building, number: 5, x: 22.9, y: 87.2, gate: north, way: [40.4, 80.4, 22.9, 80.4], line: {zh: 第二个路口右转，左手边, en: "Second right, on your left"}}
      - {id: r6, kind: building, number: 6, x: 57.9, y: 87.2, gate: north, way: [40.4, 80.4, 57.9, 80.4], line: {zh: 第二个路口左转，右手边, en: "Second left, on your right"}}
      - {id: rs-park, kind: parking, name: {zh: 驿站门口, en: By the station}, x: 80, y: 36, line: {zh: 门东边一排，免费, en: "East of the door, free"}}
      - {id: rs-battery, kind: battery, name: {zh: 桥头换电柜, en: Lockers at the bridge}, x: 91.8, y: 17.4, line: {zh: 十格，全天, en: "10 lockers, 24 hours"}}
      - {id: rs-water, kind: water, name: {zh: 饮水, en: Water}, x: 66, y: 36, line: {zh: 进门右手边，冷热都有, en: "On the right, hot and cold"}, opens: 06:00, closes: 24:00}
      - {id: rs-charge, kind: charge, name: {zh: 手机充电, en: Phone charging}, x: 66, y: 36, line: {zh: 座位旁边，10 位, en: "By the seats, 10 points"}, opens: 06:00, closes: 24:00}
