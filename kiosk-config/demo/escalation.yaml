# 通知安排 How staff who are not looking at a screen are told of alarms and of routine news. Nothing is sent until the
# station has a channel. This file is optional: the values below are the defaults, except for open and texts.
# An alarm goes at once to the station's robots and webhooks, and calls and texts whoever is on duty (duties.yaml).
#   head_minutes        if it is still not taken after this time, the manager is called too
#   neighbours_minutes  after this much longer, the neighbours in emergency.yaml are called too
#   repeat_minutes      then everybody is called again this often; after six repeats, once an hour
#   urgent_minutes      a request whose time limit in minutes or hours is at most this is treated as an alarm
# Routine news is one of: filed 新诉求, passed 转来待办, due_soon 快到期, overdue 已超时, bad_rating 居民不满意,
# photo 居民补了照片, claim_lapsed 认领过期, kiosk 机器故障
#   bundle_minutes      news is gathered for this long, and then sent as one message
#   quiet               免打扰: news waits until the end of these hours. Alarms never wait
#   open                开门时间: when visitors can get to a kiosk. One that falls silent then is reported at once,
#                       even in the quiet hours. Without this key, that waits until the morning
#   mute                kinds of news that the robots leave out
#   texts               kinds of news for which the responsible member also gets a text
#   lang                the language of the robots' messages and of the desk's printer: zh or en
escalation:
  id: demo-escalation
  head_minutes: 3
  neighbours_minutes: 3
  repeat_minutes: 10
  urgent_minutes: 240
  bundle_minutes: 2
  quiet: {from: "21:00", until: "08:00"}
  open: {from: "06:00", until: "24:00"}
  texts: [overdue]
  lang: zh
