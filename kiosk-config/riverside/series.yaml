# 活动 Events at this station; see demo/series.yaml for how to add one.
series:
  - id: rs-tea
    category: council
    icon: scooter
    grid: rs1
    audiences: [rider]
    name: {zh: 临河骑手夜话, en: Riders' night talk}
    line: {zh: 有事就说，我们当场记下, en: Tell us what's on your mind}
    whom: {zh: 骑手·快递·环卫, en: "Riders, street cleaners"}
    when: {zh: 每周四 21:30–22:00, en: "Thursdays 21:30–22:00"}
    where: {zh: 驿站大厅, en: The hall}
    cost: {zh: 免费，有热茶, en: "Free, with hot tea"}
    who: {zh: 临河的网格员, en: Riverside's community worker}
    repeat: {every: week, weekdays: [thu]}
    starts: 21:30
    ends: 22:00
    capacity: 12
    party_max: 3
    waiting_max: 3
    opens_days: 14
    contact: {phone: optional, name: none}
