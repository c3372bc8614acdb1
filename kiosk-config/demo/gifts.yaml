# 签到有什么 Free items for riders, shown after they check in.
#   weekdays      [mon, tue …]; leave it out for every day
#   from, until   the first and the last day; both are optional
#   closes        the time of day after which it is no longer shown; optional
# A notice with warning: true (notices.yaml) is shown above these.
gifts:
  - id: ginger-tea
    icon: cup
    name: {zh: 热姜茶, en: Hot ginger tea}
    line: {zh: 在服务台旁，自己接, en: By the desk; help yourself}
    from: 2026-11-01
    until: 2027-02-28
  - id: mung-soup
    icon: bowl
    name: {zh: 绿豆汤, en: Mung bean soup}
    line: {zh: 服务台旁的凉桶，自己接, en: In the cooler by the desk; help yourself}
    from: 2027-05-15
    until: 2027-09-15
  - id: rider-hour
    icon: megaphone
    name: {zh: 今天 14:30 来说说难处, en: "Today 14:30: tell us what you need"}
    line: {zh: 在休息区，上次说的事当面回话, en: "In the riders' room, with last week's updates"}
    weekdays: [wed]
    closes: 15:00
