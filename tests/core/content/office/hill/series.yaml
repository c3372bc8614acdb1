series:
  - id: hill-brush
    category: learn
    icon: brush
    name: {zh: 书法班, en: Calligraphy}
    line: {zh: 笔墨都有, en: Brushes provided}
    cost: {zh: 不收钱, en: No charge}
    repeat: {every: week, weekdays: [mon, wed], except: [2026-12-07]}
    starts: 09:00
    ends: 14:30
    capacity: 12  # 桌子不够
    closes_minutes: 1440

  - id: hill-clinic
    category: learn
    icon: star
    name: {zh: 义诊, en: Free clinic}
    line: {zh: 医生来社区, en: Doctors visit}
    cost: {zh: 不要钱, en: Nothing}
    repeat:
      every: date
      dates:
        - 2026-12-22
    starts: 08:30
    ends: 11:30
    capacity: 30
