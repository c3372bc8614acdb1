# 公告 Notices. kind is news, change or closed. from and until are the first and last day shown.
#   sessions   cancelled sessions: SERIES.YYYY-MM-DD, or ROOM.YYYY-MM-DD.HHMM for rooms
#   warning    天气、路况提醒: true shows it to riders when they check in
# Each notice is also offered as a QR code for group chats. About 100 characters fit, so put the main point first.
#
# 改期 Changes move one session of an event. Existing bookings move with it, and staff notify the visitors.
#   date       the new day; leave it out to keep the day. Set overnight: true if it ends the next day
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
    body: {zh: 骑手、快递、环卫师傅：姜茶在服务台旁，自己接；暖贴每天 2 片，在驿站机上领。, en: "Riders and cleaners: help yourself to tea by the desk. Claim two heat packs a day at the kiosk."}
    from: 2026-11-01
    until: 2027-02-28
  - id: gas-warning
    kind: news
    title: {zh: 烧炭取暖，当心一氧化碳, en: Heating safely with charcoal}
    body: {zh: 窗户请留条缝。头晕恶心，马上到屋外，打 120 或请身边的人打。, en: "Keep a window ajar. If you feel dizzy or sick, go outside and call 120, or ask someone to."}
    from: 2026-11-15
    until: 2027-03-15
  - id: choir-away
    kind: closed
    title: {zh: 12 月 15 日合唱排练停一次, en: No choir on 15 December}
    body: {zh: 当晚外出演出，之后的周二照常。, en: "The choir is away that evening; back to normal the Tuesday after."}
    from: 2026-11-20
    until: 2026-12-15
    sessions: [choir.2026-12-15]
  - id: icy-roads
    kind: news
    warning: true
    title: {zh: 早晚路面结冰，慢点骑, en: Icy roads morning and night}
    body: {zh: 桥面和树荫下最滑，提前刹车。, en: Bridges and shady stretches are worst. Brake early.}
    from: 2026-11-20
    until: 2027-02-15
