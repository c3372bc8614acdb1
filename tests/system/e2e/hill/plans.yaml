plans:
  - id: hill-plan
    picture: plan.png
    points:
      - {id: hill-here, kind: here, name: {zh: 地点1, en: P1}, x: 10, y: 42}
      - {id: hill-door, kind: door, name: {zh: 地点2, en: P2}, x: 20, y: 79}
      - {id: hill-gate, kind: gate, name: {zh: 地点3, en: P3}, x: 30, y: 26}
      - {id: hill-parking, kind: parking, name: {zh: 地点4, en: P4}, x: 40, y: 63}
      - {id: hill-battery, kind: battery, name: {zh: 地点5, en: P5}, x: 50, y: 10}
      - {id: hill-toilet, kind: toilet, name: {zh: 地点6, en: P6}, x: 60, y: 47}
      - {id: hill-water, kind: water, name: {zh: 地点7, en: P7}, x: 70, y: 84}
      - {id: hill-charge, kind: charge, name: {zh: 地点8, en: P8}, x: 80, y: 31}
      - {id: hill-repair, kind: repair, name: {zh: 地点9, en: P9}, x: 90, y: 68}
      - {id: b1, kind: building, number: 1, gate: hill-gate, x: 20, y: 20}
    name: 地图
