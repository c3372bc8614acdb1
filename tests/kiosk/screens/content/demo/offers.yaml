series:
  - id: photo-class
    category: learn
    icon: pencil
    name: {zh: 手机拍照课, en: Photo class}
    line: {zh: 自带手机, en: Bring your phone}
    whom: {zh: 所有人, en: Everybody}
    when: {zh: 每周三 9:00–10:30, en: "Wednesdays 9:00–10:30"}
    where: {zh: 一楼教室, en: Ground-floor classroom}
    cost: {zh: 免费, en: Free}
    who: {zh: 志愿者, en: Volunteers}
    bring: {zh: 手机, en: Your phone}
    repeat: {every: week, weekdays: [wed]}
    starts: 09:00
    ends: 10:30
    capacity: 4
    party_max: 3
    waiting_max: 6
    opens_days: 14
    closes_minutes: 30
    no_show_minutes: 10
    contact: {phone: optional, name: none}
  - id: fair
    category: learn
    icon: medkit
    name: {zh: 大集, en: Fair}
    line: {zh: 不用预约, en: Just come}
    when: {zh: 每月 25 日, en: The 25th}
    where: {zh: 广场, en: Square}
    cost: {zh: 免费, en: Free}
    repeat: {every: month-day, day: 25, also: [2026-11-30]} # With this date the list offers its days.
    starts: 14:00
    ends: 17:00
    capacity: 0
rooms:
  - id: meeting
    icon: users
    name: {zh: 会议室, en: Meeting room}
    line: {zh: 8 座, en: 8 seats}
    where: {zh: 二楼, en: Upstairs}
    cost: {zh: 免费, en: Free}
    repeat: {every: day}
    starts: 13:00
    ends: 17:00
    slot_minutes: 60
    capacity: 1
    opens_days: 14
    contact: {phone: none, name: none}
services:
  - id: errand-shop
    category: daily
    icon: bag
    name: {zh: 代买生活用品, en: Shopping for you}
    line: {zh: 跑腿免费, en: The errand is free}
    whom: {zh: 行动不便的老人, en: Elders}
    when: {zh: 每天, en: Daily}
    cost: {zh: 免费, en: Free}
  - id: repair
    category: daily
    icon: wrench
    name: {zh: 家里小修, en: Small repairs}
    line: {zh: 人工免费, en: Labour is free}
    cost: {zh: 免费, en: Free}
    target: request
    ref: repair
requests:
  - id: fire-risk
    category: report
    icon: fire
    name: {zh: 消防隐患, en: Fire hazard}
    line: {zh: 2 小时内整改, en: Fixed in 2 hours}
    cost: {zh: 免费, en: Free}
    fields:
      - {id: place, kind: place, place: spot, class: open, required: true, label: {zh: 在哪里, en: Where}}
      - id: what
        kind: choice
        required: true
        label: {zh: 是什么情况, en: What is it}
        options:
          - {id: blocked, name: {zh: 堵了通道, en: Blocked exit}}
          - {id: charging, name: {zh: 飞线充电, en: Loose wire}}
      - {id: more, kind: text, max: 20, label: {zh: 补充一句, en: Anything to add}}
    urgencies:
      - {id: now, name: {zh: 立即, en: At once}, promise: {zh: 2 小时内整改到位, en: Put right within 2 hours}, within: {unit: hours, n: 2}}
    contact: {phone: optional, name: surname}
  - id: repair
    category: home
    icon: wrench
    name: {zh: 小修, en: Repair}
    line: {zh: 3 个工作日, en: 3 working days}
    cost: {zh: 免费, en: Free}
    fields:
      - id: what
        kind: choice
        required: true
        label: {zh: 修什么, en: What}
        options:
          - {id: leak, urgency: soon, name: {zh: 漏水, en: A leak}, warning: {zh: 先关家里的总水阀, en: Shut the main water valve first}}
          - {id: lamp, name: {zh: 灯, en: A lamp}}
      - {id: count, kind: number, min: 1, max: 5, label: {zh: 几处, en: How many}}
      - {id: times, kind: halfdays, max: 3, required: true, class: open, label: {zh: 方便的半天, en: When}}
      - {id: door, kind: place, place: door, class: personal, required: true, label: {zh: 哪一户, en: Which door}}
    urgencies:
      - {id: soon, name: {zh: 着急, en: Urgent}, promise: {zh: 4 小时内上门, en: Within 4 hours}, within: {unit: hours, n: 4}}
      - {id: usual, name: {zh: 一般, en: Usual}, promise: {zh: 3 个工作日, en: 3 working days}, within: {unit: working-days, n: 3}}
    contact: {phone: required, name: surname}
    follow_up_days: 3
  - id: jot
    category: report
    icon: pen
    name: {zh: 记一笔, en: Noted at the desk}
    line: {zh: 有人来过或来电，先记下来, en: Somebody came or rang}
    cost: {zh: 免费, en: Free}
    for_staff: true
    fields:
      - {id: what, kind: text, max: 100, required: true, label: {zh: 要办什么事, en: What is wanted}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Usual}, promise: {zh: 1 个工作日内联系, en: A call within 1 working day}, within: {unit: working-days, n: 1}}
    contact: {phone: optional, name: none}
staff:
  - {id: wang, name: {zh: 王师傅, en: Mr Wang}, badge: "e666374899fe5804eec679866e10ba38"}
  - {id: old, name: {zh: 老周, en: Mr Zhou}, badge: "ded62d9b529364af4fbfaac56f02b010", retired: true}
