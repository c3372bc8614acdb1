duties:
  - {id: night, name: {zh: 陈姐, en: Ms Chen}, phone: 000-0103, attends: at_station, dates: [2026-11-24], starts: 22:00, ends: 06:00, overnight: true}
  - {id: evening, name: {zh: 王师傅, en: Mr Wang}, phone: 000-0104, attends: at_station, dates: [2026-11-25], starts: 17:45, ends: 18:00}
