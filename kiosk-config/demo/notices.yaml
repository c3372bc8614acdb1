# 公告 Notices. kind: news, change or closed. Shown from … until.
#   sessions   sessions that fall out: SERIES.YYYY-MM-DD, for rooms ROOM.YYYY-MM-DD.HHMM
#   warning    天气、路况提醒: true where whoever checks in on the way should read it
# Each is offered as a QR code of its text, for the group chat: about 100 characters fit, so say first what matters.
#
# 改期 Changes: one date of an activity at another time. Who has booked it comes along and is told.
#   date       the new day; left out: the same one. overnight: true when it ends on the next day
#   changes:
#     - id: choir-earlier
#       session: choir.2026-12-22
#       date: 2026-12-21
#       starts: 18:30
#       ends: 20:00
#       why: {zh: 冬至当晚排练厅有演出, en: The hall is taken that evening}
notices:
  - id: winter-supplies
    kind: news
    title: {zh: 冬季姜茶、暖贴到站, en: Ginger tea and heat packs}
    body: {zh: 骑手、快递、环卫师傅请到咨询台领：每天 1 杯姜茶、2 片暖贴。, en: "Riders, couriers and street cleaners: one tea and two heat packs a day, at the desk."}
    from: 2026-11-01
    until: 2027-02-28
  - id: gas-warning
    kind: news
    title: {zh: 烧炭取暖，当心一氧化碳, en: Carbon monoxide alert}
    body: {zh: 窗户请留条缝。头晕恶心，马上到屋外，打 120 或请身边的人打。, en: "Keep a window ajar. If you feel dizzy or sick, go outside and ring 120, or ask somebody to."}
    from: 2026-11-15
    until: 2027-03-15
  - id: choir-away
    kind: closed
    title: {zh: 12 月 15 日合唱排练停一次, en: No choir on 15 December}
    body: {zh: 当晚外出演出，下周二照常。, en: "The choir is away that evening; next Tuesday as usual."}
    from: 2026-11-20
    until: 2026-12-15
    sessions: [choir.2026-12-15]
  - id: icy-roads
    kind: news
    warning: true
    title: {zh: 早晚路面结冰，慢点骑, en: Ice on the roads early and late}
    body: {zh: 桥面和树荫下最滑，提前刹车。, en: Bridges and shady stretches are worst. Brake early.}
    from: 2026-11-20
    until: 2027-02-15
