plans:
  - id: around
    name: {zh: 纺机新村, en: Fangji New Village}
    picture: plan.png
    points:
      - {id: here, kind: here, name: {zh: 驿站, en: Station}, x: 52, y: 95}
      - {id: rider-door, kind: door, name: {zh: 小哥门, en: Riders' door}, x: 70, y: 95, opens: 06:00, closes: 24:00}
      - {id: hall-door, kind: door, name: {zh: 大厅门, en: Hall door}, x: 50, y: 95, opens: 08:30, closes: 14:00}
      - {id: east, kind: gate, name: {zh: 东门, en: East gate}, x: 88, y: 43, line: {zh: 电动车从这里进，外卖不登记, en: "E-bikes enter here, no sign-in"}}
      - {id: south, kind: gate, name: {zh: 南门, en: South gate}, x: 32, y: 79, line: {zh: 走路进, en: On foot}, opens: 05:30, closes: 23:30}
      - {id: b1, kind: building, number: 1, x: 19, y: 71, gate: south, way: [32, 71], line: {zh: 进门左手边就是, en: "On your left, just inside"}}
      - {id: b12, kind: building, number: 12, x: 73, y: 15, gate: east, way: [85, 43, 85, 23, 73, 23], line: {zh: 进门右转，到头左转, en: "Right, then left at the end"}}
      - {id: water, kind: water, name: {zh: 饮水, en: Water}, x: 70, y: 95, line: {zh: 进小哥门左手边，冷热都有, en: "Riders' door, on the left"}}
      - {id: phone-charge, kind: charge, name: {zh: 手机充电, en: Phone charging}, x: 70, y: 95, line: {zh: 座位旁边，16 位, en: "By the seats, 16 places"}}
