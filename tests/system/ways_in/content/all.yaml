# A small world for the tests of screens: it changes only when they do.
categories:
  - {id: daily, of: services, icon: hand, name: {zh: 日常帮手, en: Daily help}}
  - {id: learn, of: activities, icon: pencil, name: {zh: 课堂, en: Classes}}
  - {id: report, of: requests, icon: cone, name: {zh: 报问题, en: Report}}
  - {id: home, of: requests, icon: home, name: {zh: 上门帮忙, en: Help at home}}
limits:
  id: limits
  open_per_contact: 3
  per_kiosk_10_min: 6
names:
  id: names
  surnames: [王, 李, 张, 陈]
  addresses:
    - {zh: 先生, en: Mr}
    - {zh: 女士, en: Ms}
calendar:
  id: 2026
  announced: true
  holidays:
    - {name: {zh: 国庆节, en: National Day}, from: 2026-10-01, until: 2026-10-07}
  workdays: [2026-10-10]
  terms:
    - {from: 2026-09-01, until: 2027-01-22}
texts:
  - id: search
    text:
      zh: |
        代买
        会议室
      en: |
        shopping
        meeting room
