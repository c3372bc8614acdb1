# The station that tests play: as much as it takes to show each screen once and to find, book and file
# something. It changes only with them, and the demo station without them.
categories:
  - {id: elder, of: services, icon: elder, name: {zh: 为老服务, en: For elders}}
  - {id: learn, of: activities, icon: pencil, name: {zh: 课堂, en: Classes}}
  - {id: together, of: activities, icon: users, name: {zh: 一起来, en: Together}}
  - {id: council, of: activities, icon: talk, name: {zh: 议事, en: Meetings}}
  - {id: report, of: requests, icon: cone, name: {zh: 报问题, en: Report}}
  - {id: talks, of: requests, icon: talk, name: {zh: 约人谈, en: Talks}}
  - {id: home, of: requests, icon: home, name: {zh: 上门帮忙, en: Help at home}}
limits:
  id: limits
  open_per_contact: 3
  per_kiosk_10_min: 6
names:
  id: names
  surnames: [王, 李, 张, 刘, 陈, 杨, 林]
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
  - id: consent
    text:
      zh: |
        只用来联系这件事，只有经办人和所在网格的工作人员能看到。
        办完 90 天后删掉；没办完先留着。
        屏幕、小票和二维码上都不出现您的名字和电话。
      en: |
        Used for this matter only, seen by those who handle it.
        Deleted 90 days after it is settled.
        Never shown on screens, slips or QR codes.
  - id: doorstep
    text:
      zh: 上门的人不收现金、不推销。不放心，请先打站点电话问一问。
      en: Nobody who comes takes cash or sells anything. In doubt, call the station first.
  - id: emergency
    text:
      zh: 着火打 119，伤病打 120，遇险打 110。
      en: Fire 119, ambulance 120, police 110.
  - id: slip-end
    text:
      zh: 没办好？拿这张小票到任何一台驿站机扫一下，就能查进度、重办或打分。
      en: Not settled? Scan this slip at any Yizhan terminal to follow, reopen or rate it.
  - id: search
    text:
      zh: |
        理发
        会议室
      en: |
        haircut
        meeting room
