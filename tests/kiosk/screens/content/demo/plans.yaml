plans:
  - id: around
    name: {zh: 试验小院, en: Test Court}
    picture: plan.png
    points:
      - {id: here, kind: here, name: {zh: 驿站, en: Station}, x: 50, y: 95}
      - {id: east, kind: gate, name: {zh: 东门, en: East gate}, x: 90, y: 40, line: {zh: 外卖不登记, en: No sign-in}}
      - {id: south, kind: gate, name: {zh: 南门, en: South gate}, x: 30, y: 80, opens: 22:00, closes: 06:00}
      - {id: b1, kind: building, number: 1, x: 20, y: 20, gate: south, way: [30, 20], line: {zh: 进门左手边, en: On your left}}
      - {id: b12, kind: building, number: 12, x: 50, y: 20, gate: east, way: [90, 20], line: {zh: 到头左转, en: Left at the end}}
      - {id: b112, kind: building, number: 112, x: 70, y: 60}
      - {id: hall, kind: building, name: {zh: 老礼堂, en: Old hall}, x: 15, y: 60}
      - {id: lockers, kind: battery, name: {zh: 换电柜, en: Battery lockers}, x: 80, y: 95, line: {zh: 十格, en: Ten boxes}, code: "https://map.example/lockers"}
