# 站点 The station itself. A new one is a folder with this file and menus.yaml; copy the others as
# needed, each begins with the same word as here. Ids in all files count for all stations together:
# begin new ones with the station's, as in hill-water.
#   id (the folder's name), name, area, address, hours (in words), phone and desk are needed
#   desk   窗口时间: {opens: 08:30, closes: 17:30}; time limits in desk hours count in these
#          On working days they tell who calls for help that somebody is there; duties.yaml adds others
#   text_phone  短信号码: a mobile number whose text messages staff read, for who cannot hear; it stands
#             beside the phone on the screen and on slips
#   printer   小票打印机: {paper_mm: 58 or 80, dots: 384 or 576, cutter: true, buzzer: true, speed: 100}
#             Each may be left out: 58 mm is the usual, and what is unknown of a cutter does no harm.
#             speed is in mm/s. `yizhanctl printer test URI` prints a page that shows all of it
#   desk_printer  柜台打印机: {uri: "tcp://HOST:9100", buzzer: true}, and what else `printer` has: a network
#             printer behind the counter. What is filed, booked for today or cancelled, and who calls for
#             help, comes out there for staff, with name and phone
#   screen    屏幕对角线: {diagonal_inch: 21.5} is the usual; sizes are in millimetres
#   fuzzy_sounds  模糊音: sounds that count as one when pinyin is typed, of zh-z ch-c sh-s n-l an-ang
#             en-eng in-ing; none where it is left out
#   microphone  话筒: true where the terminal has one: what is personal may be said instead of typed
#   counter_page  值班台页面: true where staff use the page for the counter's PC (the manual, install.md)
#   check_in  骑手签到: {hours: 3, grid: ID}: riders check in here and get a card; a card counts once within
#             so many hours. grid: whose people they are. What they get for it stands in gifts.yaml
#   platform  市里的平台: {name, code}: where the city takes pictures from the road. code is the address
#             that a phone reads; it stands on riders' cards and behind 随手报
#   return_box  还物箱: one line on where borrowed things are left at night; staff scan them in later
# Phone numbers and the platform here are for the demonstration only.
station:
  id: demo
  name: {zh: 梧桐里 · 暖新驿家, en: Wutongli Community Station}
  area: {zh: 示范街道梧桐里社区, en: "Wutongli community, Shifan Street"}
  address: {zh: 梧桐路 18 号一层, en: "18 Wutong Road, ground floor"}
  hours:
    zh: 大厅每天 8:30–20:00；小哥休息区 6:00–24:00；窗口周一至周五 8:30–17:30，周六上午
    en: "Hall 8:30–20:00 daily; riders' room 6:00–24:00; desk Mon–Fri 8:30–17:30 and Sat morning"
  phone: 000-0101
  night_phone: 000-0102
  text_phone: 000-0109
  desk: {opens: 08:30, closes: 17:30}
  screen: {diagonal_inch: 21.5}
  check_in: {hours: 3, grid: g3}
  microphone: true
  platform: {name: {zh: 城市随手拍, en: City photo line}, code: "https://example.org/report"}
  return_box: {zh: 夜里放进小哥门外的还物箱。, en: "At night, use the box by the riders' door."}
