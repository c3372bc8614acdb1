# 青山驿站
station:
  id: hill
  name: {zh: 青山驿站, en: Hill Station}
  area: {zh: 青山社区, en: Hill community}
  address:
    zh: 青山路 6 号一层
    en: 6 Hill Road
  hours: {zh: 周六，周日休息, en: "Closed on Saturdays, Sundays"}
  phone: 010-6552-9988
  night_phone: 138-0013-8000
  desk: {opens: 08:30, closes: 17:30}
  screen: {diagonal_inch: 21.5}
  microphone: true

menus:
  - id: hill-home
    audience: resident
    items:
      - {id: all, icon: hand, name: {zh: 找服务, en: Services}, target: services}
      - {id: class, icon: brush, name: {zh: 学写字, en: Writing}, target: series, ref: hill-brush}
