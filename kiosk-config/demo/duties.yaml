# 值班表 The duty rota: who is on duty and which phone to call. During these hours, kiosks show that number and
# name the person on duty to visitors who call for help. The desk printer prints the day's rota.
# Outside these hours, the station's phone is shown while the desk is open, and its night_phone otherwise.
# A visitor who calls for help sees whether staff are in, or when they are back. Staff count as in during a duty
# at the station, and during desk hours on working days. On a holiday, only a duty with that date counts.
#   id         keep it when the hours change
#   name       称呼, as shown on the screen
#   phone      值班电话. An alarm calls it, and texts it if it is a mobile number
#   member     optional: the id of a staff account. An alarm then calls that person's own phone first
#   attends    at_station 人在站里, or by_phone 只接电话. Give it for a duty outside the desk's hours
#   weekdays   星期几: any of mon tue wed thu fri sat sun
#   dates      or single days, such as holidays; these replace the rest of the rota on those days
#   starts, ends   the hours; set overnight: true if the duty ends the next day
# If two duties overlap, the phone of the one listed first is shown.
# The phone numbers here are for the demo only.
duties:
  - id: weekday-early
    name: {zh: 王师傅, en: Mr Wang}
    phone: 000-0101
    weekdays: [mon, tue, wed, thu, fri]
    starts: 08:30
    ends: 13:00
  - id: weekday-late
    name: {zh: 陈姐, en: Ms Chen}
    phone: 000-0101
    weekdays: [mon, tue, wed, thu, fri]
    starts: 13:00
    ends: 17:30
  - id: saturday
    name: {zh: 李师傅, en: Mr Li}
    phone: 000-0101
    attends: at_station
    weekdays: [sat]
    starts: 08:30
    ends: 12:00
  - id: new-year
    name: {zh: 李师傅, en: Mr Li}
    phone: 000-0102
    attends: at_station
    dates: [2027-01-01]
    starts: 09:00
    ends: 16:00
