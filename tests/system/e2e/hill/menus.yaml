menus:
  - id: hill-r
    audience: rider
    items:
      - {id: plan, size: large, icon: map, name: {zh: 地图, en: Map}, target: plan}
      - {id: lend, size: large, icon: umbrella, name: {zh: 借雨衣, en: Lend}, target: lend}
      - {id: sup, icon: gift, name: {zh: 领口罩, en: Masks}, target: supplies}
