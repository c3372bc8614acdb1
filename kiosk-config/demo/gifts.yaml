# 签到有什么 What there is for riders who check in, told on the page that says so.
#   weekdays      [mon, tue …]; every day where it is left out
#   from, until   the first and the last day; either may be left out
# A notice with warning: true (notices.yaml) stands above these.
gifts:
  - id: ginger-tea
    icon: cup
    name: {zh: 热姜茶, en: Hot ginger tea}
    line: {zh: 咨询台旁的保温桶，自己接, en: In the urn by the desk; help yourself}
    from: 2026-11-01
    until: 2027-02-28
  - id: mung-soup
    icon: bowl
    name: {zh: 绿豆汤, en: Mung bean soup}
    line: {zh: 咨询台旁的凉桶，自己接, en: In the cooler by the desk; help yourself}
    from: 2027-05-15
    until: 2027-09-15
  - id: rider-hour
    icon: megaphone
    name: {zh: 今天 14:30 来说说难处, en: "Today 14:30: tell us what you need"}
    line: {zh: 在休息区，上次说的事当面回话, en: "In the riders' room, with last week's answers"}
    weekdays: [wed]
