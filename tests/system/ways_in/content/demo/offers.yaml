series:
  - id: talk
    category: learn
    icon: users
    name: 讲座
    line: 欢迎参加
    where: 二楼东厅
    cost: 每次五元
    bring: 自带水杯
    whom: 所有人
    when: 每天
    who: 值班员
    repeat: {every: day}
    starts: 15:00
    ends: 16:00
    by_phone: true
    capacity: 30
    contact: {phone: optional, name: surname}
    no_show_minutes: 10
  - id: class
    category: learn
    icon: users
    name: 课堂
    line: 欢迎参加
    where: 二楼东厅
    cost: 每次五元
    bring: 自带水杯
    whom: 所有人
    when: 每天
    who: 值班员
    repeat: {every: day}
    starts: 15:00
    ends: 16:00
    by_phone: true
    capacity: 30
    contact: {phone: required, name: full}
    collected: true
  - id: advice
    category: learn
    icon: users
    name: 咨询
    line: 欢迎参加
    where: 二楼东厅
    cost: 每次五元
    bring: 自带水杯
    whom: 所有人
    when: 每天
    who: 值班员
    repeat: {every: day}
    starts: 15:00
    ends: 16:00
    by_phone: true
    capacity: 30
    contact: {phone: required, name: full}
    confidential: true
    shown: 面谈
  - id: barber
    category: learn
    icon: users
    name: 理发
    line: 欢迎参加
    where: 一楼
    cost: 免费
    whom: 所有人
    when: 每天
    who: 值班员
    repeat: {every: day}
    starts: 17:00
    ends: 19:00
    opens_days: 14
    by_phone: true
    contact: {phone: required, name: full}
    capacity: 4
    party_max: 2
    waiting_max: 4
    answer_hours: 2
    turn_minutes: 30
  - id: care
    category: learn
    icon: users
    name: 托管
    line: 欢迎参加
    where: 一楼
    cost: 免费
    whom: 所有人
    when: 每天
    who: 值班员
    repeat: {every: day}
    starts: 17:00
    ends: 19:00
    opens_days: 14
    by_phone: true
    contact: {phone: required, name: full}
    capacity: 4
    party_max: 2
    collected: true
  - id: lunch
    category: learn
    icon: users
    name: 午餐
    line: 欢迎参加
    where: 一楼
    cost: 免费
    whom: 所有人
    when: 每天
    who: 值班员
    repeat: {every: day}
    starts: 17:00
    ends: 19:00
    opens_days: 14
    by_phone: true
    contact: {phone: optional, name: surname}
    capacity: 30
    meals: true
rooms:
  - id: room
    icon: room
    name: 会议室
    line: 欢迎参加
    where: 二楼东厅
    cost: 每次五元
    bring: 自带水杯
    repeat: {every: day}
    starts: 15:00
    ends: 20:00
    slot_minutes: 60
    capacity: 1
    contact: {phone: required, name: full}
requests:
  - id: hazard
    category: report
    icon: fire
    name: 隐患
    line: 欢迎参加
    where: 二楼东厅
    cost: 每次五元
    bring: 自带水杯
    whom: 所有人
    when: 每天
    who: 值班员
    by_phone: true
    fields:
      - id: what
        kind: choice
        class: open
        required: true
        label: 是什么情况
        options:
          - {id: sparks, name: 冒火花, warning: 请先拉下电闸}
          - {id: other, name: 别的}
    urgencies:
      - {id: usual, name: 一般, promise: 2 小时内处理好, within: {unit: hours, n: 2}}
    contact: {phone: optional, name: surname}
  - id: repair
    category: report
    icon: fire
    name: 维修
    line: 欢迎参加
    where: 二楼东厅
    cost: 每次五元
    bring: 自带水杯
    whom: 所有人
    when: 每天
    who: 值班员
    by_phone: true
    fields:
      - id: what
        kind: choice
        class: open
        required: true
        label: 是什么情况
        options:
          - {id: sparks, name: 冒火花, warning: 请先拉下电闸}
          - {id: other, name: 别的}
    urgencies:
      - {id: usual, name: 一般, promise: 2 小时内处理好, within: {unit: hours, n: 2}}
    contact: {phone: required, name: full}
lendables:
  - id: chairs
    icon: wheelchair
    group: chair
    name: 轮椅
    line: 在服务台取
    lent: scanned
    days: 3
    count: 4
    contact: {phone: required, name: full}
