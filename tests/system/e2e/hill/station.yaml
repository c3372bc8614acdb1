station:
  name: {zh: 山坡驿站, en: Hill}
  microphone: true
  check_in: {hours: 3}
  id: hill
  address: 山路1号
  area: 山
  hours: 全天
  phone: 000-1
  desk: {opens: 09:00, closes: 18:00}
