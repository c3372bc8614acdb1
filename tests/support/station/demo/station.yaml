station:
  id: demo
  name: {zh: 梧桐里驿站, en: Wutongli Station}
  area: {zh: 梧桐里社区, en: Wutongli community}
  address: {zh: 梧桐路 18 号, en: 18 Wutong Road}
  hours: {zh: 每天 8:30–20:00, en: "Daily 8:30–20:00"}
  phone: 000-0101
  night_phone: 000-0102
  desk: {opens: 08:30, closes: 17:30}
  check_in: {hours: 3}
  platform: {name: {zh: 城市随手拍, en: City photo line}, code: "https://example.org/report"}
