categories:
  - {id: care, of: services, icon: heart, name: {zh: 照料, en: Care}}
  - {id: learn, of: activities, icon: cap, name: {zh: 学习, en: Learning}}
calendar:
  id: 2026
  announced: true
  holidays:
    - {name: {zh: 元旦, en: New Year}, from: 2026-01-01, until: 2026-01-03}
