# 值班表 Who is on duty at this station, and which phone is rung then. Terminals show that number at
# these hours, name who is on duty to whoever calls for help, and print the day's list at the counter.
# Hours that nobody has here are answered by the station's own phone.
# Who calls for help reads whether somebody is there, or from when: in these hours, and in the desk's on
# working days. On a holiday that is said only of a duty with its date.
#   id         keep it when the hours change
#   name       称呼, as shown on the screen
#   phone      值班电话
#   weekdays   星期几: of mon tue wed thu fri sat sun
#   dates      or single days, such as holidays: on these nothing else of the rota counts
#   starts, ends   from when until when; overnight: true where it ends on the next day
# Of two who are there at the same time the one who stands first is rung.
# Phone numbers here are for the demonstration only.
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
    weekdays: [sat]
    starts: 08:30
    ends: 12:00
  - id: new-year
    name: {zh: 李师傅, en: Mr Li}
    phone: 000-0102
    dates: [2027-01-01]
    starts: 09:00
    ends: 16:00
