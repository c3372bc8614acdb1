# 站点 The second station. It runs the same software with different content.
station:
  id: riverside
  name: {zh: 临河 · 小哥驿站, en: Riverside rest stop}
  area: {zh: 临河街道, en: Linhe Street}
  address: {zh: 临河路 7 号, en: 7 Linhe Road}
  hours: {zh: 每天 6:00–24:00；服务台周一至周五 9:00–18:00, en: "Daily 6:00–24:00; desk Mon–Fri 9:00–18:00"}
  phone: 000-0201
  night_phone: 000-0202
  text_phone: 000-0209
  desk: {opens: 09:00, closes: 18:00}
  paper_mm: 80
  screen: {diagonal_inch: 32}
  fuzzy_sounds: [zh-z, ch-c, sh-s]
  check_in: {hours: 3}
