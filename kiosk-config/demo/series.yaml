# 活动 Recurring events.
#
# To add one, copy a block and change it:
#   repeat.every: week (weekdays: [sat]) | month-day (day: 25) | month-weekday (nth: 1 to 5 or -1
#     for the last, weekday: sat) | quarter-end (day: 9) | school-day | working-day | day |
#     date (dates: [2027-02-08]); except: [dates to skip]; skip_holidays: true; from; until
#     also: [extra dates]
#     for the last day of each month: month-day (day: 31, or_last: true)
#   starts, ends: the time of day; set overnight: true if it ends the next day
#   when: the days and hours in your own words; leave it out, and screens word them from the keys above
#   capacity: the number of places; 0 means that anyone can come without booking
#   party_max: the most places in one booking; waiting_max: the places on the waiting list
#   opens_days: booking opens this many days ahead; closes_minutes: it closes this long before the start
#   answer_hours: how long a visitor who moves up from the waiting list has to reply, counted from when
#     staff notify them. Without it, they get the place at once
#   check_in: true makes visitors check in by scanning their slip. Only then can they be marked as absent.
#     no_show_minutes also turns check-in on, and releases an unclaimed place this long after the start or
#     the visitor's turn. Places are released only once someone has checked in, in case the kiosk was out
#     of order. A room that is booked as a whole is therefore never released. The waiting list gets
#     a released place once all of the station's kiosks have synced
#   turn_minutes: gives each group its own time within the session, this many minutes apart. With more
#     places than turns, several people are given the same time, as if there were several chairs
#   collected: true signs children in and out; they can leave only with a named adult. The booking asks
#     for each child's name and for the adult's; contact's name: none counts as full
#   by_phone: true lets residents book on their own phones; kiosk_places: the places that phones
#     cannot take, so that elders who come to the kiosk or call still get one
#   room: the id of the room it uses; the room cannot be booked during the event
#   One slip can cover several dates (每周三都来), up to opens_days ahead
#   defaults: party_max 1, waiting_max 0, opens_days 14, closes_minutes 0, no_show_minutes 0
#   confidential: true also needs shown, a neutral title for a booking's slip and page and for staff's
#     lists; the timetable shows the name
#   contact: phone is required, optional (default) or none; name is surname (default), full or none
#   category (of: activities), icon, name (≤14), line (≤28); always give the cost
#   answers: a request with in_public whose results are presented at this event; the event's page links to them
series:
  - id: fair-25
    category: together
    also_in: [clinic]
    icon: stall
    name: {zh: 医养大集, en: Health fair}
    line: {zh: 不用预约；测骨密度等 4 个摊位现场取号, en: Just drop in; four stalls use queue numbers}
    found_by: {zh: 体检 义诊 赶集 测骨密度 查眼底 中医 磨刀, en: check-ups checkups}
    whom: {zh: 所有人, en: Everyone}
    when: {zh: 每月 25 日 8:30–11:30, en: "The 25th of each month, 8:30–11:30"}
    where: {zh: 社区广场；下雨改到大厅, en: "Community square; the hall on wet days"}
    cost: {zh: 免费, en: "Free"}
    who: {zh: 卫生服务站、来帮忙的单位和志愿者, en: "The health centre, partners, volunteers"}
    bring: {zh: 医保卡, en: Your health insurance card}
    repeat: {every: month-day, day: 25}
    starts: 08:30
    ends: 11:30
    capacity: 0

  - id: elder-univ-7
    grid: g1
    category: learn
    icon: cap
    audiences: [elder, resident]
    name: {zh: 老年大学月课, en: Seniors' college}
    line: {zh: 每月学一样：手机拍照、养花、太极, en: "A new topic each month: photos, flowers, tai chi"}
    found_by: {zh: 上课 学手机, en: classes lessons}
    whom: {zh: 55 岁以上, en: Ages 55 and over}
    when: {zh: 每月 7 日 9:00–10:30, en: "The 7th of each month, 9:00–10:30"}
    where: {zh: 一楼多功能厅, en: Ground-floor hall}
    cost: {zh: 免费, en: Free}
    who: {zh: 老年大学老师, en: College teachers}
    bring: {zh: 老花镜、手机, en: "Reading glasses, phone"}
    repeat: {every: month-day, day: 7}
    starts: 09:00
    ends: 10:30
    capacity: 40
    by_phone: true
    kiosk_places: 25
    party_max: 2
    waiting_max: 10
    opens_days: 30
    closes_minutes: 30
    no_show_minutes: 15

  - id: half-past-four
    category: kids
    icon: pencil
    grid: g4
    audiences: [family, resident]
    name: {zh: 四点半课堂, en: After-school class}
    line: {zh: 写作业、读书，等家长来接, en: Homework and reading until pickup}
    subjects: [after-school]
    found_by: {zh: 放学 托管, en: childcare}
    whom: {zh: 小学 1–4 年级, en: Grades 1 to 4}
    when: {zh: 上学日 16:30–18:00, en: "School days, 16:30–18:00"}
    where: {zh: 儿童之家, en: Children's room}
    cost: {zh: 免费, en: Free}
    who: {zh: 值班员和大学生志愿者, en: Staff and student volunteers}
    bring: {zh: 作业、水杯, en: "Homework, water bottle"}
    not_done: {zh: 到了找值班员签到；这里不补课，作业请家长自己签字, en: "Check in with the staff there. We do not tutor, or sign homework for parents"}
    repeat: {every: school-day}
    starts: 16:30
    ends: 18:00
    capacity: 30
    by_phone: true
    kiosk_places: 7
    party_max: 3
    waiting_max: 6
    opens_days: 31
    closes_minutes: 60
    contact: {phone: required, name: full}
    collected: true
    question: {zh: 孩子有过敏或要留意的吗？, en: "Any allergies or things we should know?"}

  - id: holiday-care
    category: kids
    also_in: [family]
    icon: child
    grid: g4
    audiences: [family, resident]
    name: {zh: 假期托管班, en: Holiday care}
    line: {zh: 书法、跑跳、法律小课, en: "Calligraphy, games, learning about the law"}
    found_by: {zh: 暑假 放假, en: summer}
    whom: {zh: 小学生, en: Primary pupils}
    when: {zh: 2027 年 7 月 5 日至 30 日，工作日 8:30–17:30, en: "5 to 30 July 2027, weekdays 8:30–17:30"}
    where: {zh: 梧桐书院, en: Wutong library}
    cost: {zh: 免费，午餐自带, en: "Free, bring your lunch"}
    who: {zh: 书院志愿者, en: Library volunteers}
    bring: {zh: 午餐、水杯, en: "Lunch, water bottle"}
    repeat: {every: working-day, from: 2027-07-05, until: 2027-07-30}
    starts: 08:30
    ends: 17:30
    capacity: 25
    by_phone: true
    kiosk_places: 6
    party_max: 2
    waiting_max: 10
    opens_days: 60
    closes_minutes: 720
    contact: {phone: required, name: full}
    collected: true
    question: {zh: 孩子有过敏或要留意的吗？, en: "Any allergies or things we should know?"}

  - id: calligraphy
    category: learn
    also_in: [arts]
    icon: brush
    name: {zh: 墨韵书法班, en: Calligraphy}
    line: {zh: 笔墨站里有，空手来就行, en: Brushes and ink provided}
    found_by: {zh: 上课 写字 毛笔, en: classes art brush}
    whom: {zh: 8 岁以上, en: Ages 8 and over}
    when: {zh: 每周六 9:30–11:00, en: "Saturdays 9:30–11:00"}
    where: {zh: 二楼共享教室, en: Classroom upstairs}
    cost: {zh: 免费, en: Free}
    who: {zh: 墨香书法队, en: The calligraphy group}
    repeat: {every: week, weekdays: [sat], skip_holidays: true}
    starts: 09:30
    ends: 11:00
    capacity: 18
    by_phone: true
    kiosk_places: 10
    party_max: 3
    waiting_max: 6
    answer_hours: 24
    opens_days: 31
    closes_minutes: 30
    no_show_minutes: 15
    room: classroom

  - id: choir
    category: arts
    icon: music
    grid: g2
    name: {zh: 梧桐合唱排练, en: Choir}
    line: {zh: 不看基础，爱唱就来, en: "No training needed, just sing"}
    found_by: {zh: 唱歌, en: singing music}
    whom: {zh: 居民, en: Residents}
    when: {zh: 每周二 19:00–20:30, en: "Tuesdays 19:00–20:30"}
    where: {zh: 剧团小院排练厅, en: "Rehearsal hall, Theatre Court"}
    cost: {zh: 免费, en: Free}
    who: {zh: 文艺志愿队, en: The arts team}
    repeat: {every: week, weekdays: [tue], skip_holidays: true}
    starts: 19:00
    ends: 20:30
    capacity: 50
    by_phone: true
    kiosk_places: 20
    party_max: 4
    waiting_max: 10
    opens_days: 14

  - id: opera-corner
    category: arts
    icon: fan
    grid: g2
    audiences: [elder, resident]
    name: {zh: 戏曲角, en: Opera corner}
    line: {zh: 爱听爱唱都行, en: Come to listen or sing}
    found_by: {zh: 唱戏 听戏 豫剧, en: singing}
    whom: {zh: 戏迷和街坊, en: Opera lovers and neighbours}
    when: {zh: 每周五 14:30–16:30, en: "Fridays 14:30–16:30"}
    where: {zh: 剧团小院, en: Theatre Court}
    cost: {zh: 免费, en: Free}
    who: {zh: 戏曲队, en: The opera team}
    bring: {zh: 自己的乐器（有就带上）, en: Your instrument if you like}
    repeat: {every: week, weekdays: [fri], skip_holidays: true}
    starts: 14:30
    ends: 16:30
    capacity: 40
    by_phone: true
    kiosk_places: 10
    party_max: 4
    waiting_max: 10
    opens_days: 14

  - id: dance-team
    category: arts
    icon: dance
    name: {zh: 舞蹈队排练, en: Dance practice}
    line: {zh: 新人有人带, en: Beginners welcome}
    found_by: {zh: 跳舞 广场舞, en: dancing}
    whom: {zh: 居民, en: Residents}
    when: {zh: 周一、周四 19:00–20:30, en: "Mondays and Thursdays 19:00–20:30"}
    where: {zh: 二楼共享舞蹈室, en: Dance room upstairs}
    cost: {zh: 免费, en: Free}
    who: {zh: 舞蹈队, en: The dance team}
    bring: {zh: 软底鞋、水, en: "Soft shoes, water"}
    repeat: {every: week, weekdays: [mon, thu], skip_holidays: true}
    starts: 19:00
    ends: 20:30
    capacity: 24
    by_phone: true
    kiosk_places: 6
    party_max: 2
    waiting_max: 6
    opens_days: 14
    room: dance

  - id: doctor-day
    grid: g1
    category: clinic
    also_in: [health, elder]
    icon: stethoscope
    name: {zh: 医生坐诊日, en: Doctor's clinic}
    line: {zh: 每 10 分钟一位，共 15 位, en: "Ten minutes each, 15 places"}
    found_by: {zh: 看病 看医生 大夫 不舒服, en: clinic ill sick}
    whom: {zh: 所有人, en: Everyone}
    when: {zh: 每月第一个周六 8:30–11:00, en: "First Saturday of the month, 8:30–11:00"}
    where: {zh: 一楼健康角, en: Health corner}
    cost: {zh: 免费, en: Free}
    who: {zh: 卫生服务站医生, en: A doctor from the health centre}
    bring: {zh: 病历、医保卡、正在吃的药, en: "Records, health card, your medicine"}
    not_done: {zh: 这里不开药；急病请打 120，或请身边的人打, en: "No prescriptions; in an emergency call 120, or ask someone to"}
    repeat: {every: month-weekday, nth: 1, weekday: sat}
    starts: 08:30
    ends: 11:00
    capacity: 15
    by_phone: true
    kiosk_places: 6
    party_max: 2
    waiting_max: 5
    opens_days: 30
    closes_minutes: 60
    no_show_minutes: 15
    contact: {phone: required, name: surname}
    turn_minutes: 10

  - id: mind-class
    category: clinic
    also_in: [health, learn]
    icon: heart
    name: {zh: 心理小课, en: Wellbeing class}
    line: {zh: 先把自己哄好，12 个位子, en: "Be kind to yourself; 12 places"}
    whom: {zh: 成年人, en: Adults}
    when: {zh: 每月第二个周日 15:00–16:30, en: "Second Sunday of the month, 15:00–16:30"}
    where: {zh: 舒心驿站, en: Calm room}
    cost: {zh: 免费, en: Free}
    who: {zh: 心理志愿者, en: Volunteer counsellors}
    not_done: {zh: 不点名、不录像, en: "No roll call, no filming"}
    repeat: {every: month-weekday, nth: 2, weekday: sun}
    starts: 15:00
    ends: 16:30
    capacity: 12
    party_max: 2
    waiting_max: 4
    opens_days: 30
    closes_minutes: 60
    confidential: true
    shown: {zh: 预约小课, en: A class}

  - id: micro-class
    category: learn
    icon: board
    name: {zh: 微课堂, en: Short talks}
    line: {zh: 防诈骗、用火用电、医保怎么报, en: "Fraud, fire safety, health claims"}
    subjects: [talks, fraud]
    found_by: {zh: 上课 讲座, en: classes scams}
    whom: {zh: 所有人, en: Everyone}
    when: {zh: 每周三 19:00–19:40, en: "Wednesdays 19:00–19:40"}
    where: {zh: 一楼多功能厅, en: Ground-floor hall}
    cost: {zh: 免费, en: Free}
    who: {zh: 民警、消防员、社区工作者轮流讲, en: "Police, firefighters and our advisers take turns"}
    repeat: {every: week, weekdays: [wed], skip_holidays: true}
    starts: 19:00
    ends: 19:40
    capacity: 60
    by_phone: true
    kiosk_places: 20
    party_max: 5
    waiting_max: 10
    opens_days: 14

  - id: tree-talk
    category: council
    also_in: [voice, spaces]
    icon: tree
    name: {zh: 梧桐树下议事, en: Open-air meeting}
    line: {zh: 小区的事，大家一起商量, en: Talk over local matters together}
    found_by: {zh: 开会 提意见, en: talks}
    whom: {zh: 居民, en: Residents}
    when: {zh: 每月 15 日 19:00–20:30, en: "The 15th of each month, 19:00–20:30"}
    where: {zh: 院里大梧桐下，雨天进厅, en: "Under the old tree, indoors on wet days"}
    cost: {zh: 免费, en: Free}
    who: {zh: 社区工作者和楼栋长, en: Community workers and building reps}
    repeat: {every: month-day, day: 15}
    starts: 19:00
    ends: 20:30
    capacity: 50
    by_phone: true
    kiosk_places: 15
    party_max: 2
    waiting_max: 10
    opens_days: 30

  - id: grid-council
    category: council
    also_in: [voice]
    icon: table
    name: {zh: 网格议事会, en: Community meeting}
    line: {zh: 谁缺什么、谁能帮，坐下来商量, en: "Who needs what, and who can help"}
    whom: {zh: 来帮忙的单位、居民代表, en: Partners and residents' representatives}
    when: {zh: 每月最后一个周五 14:30–16:30, en: "Last Friday of the month, 14:30–16:30"}
    where: {zh: 二楼共享会议室, en: Meeting room upstairs}
    cost: {zh: 免费, en: Free}
    who: {zh: 社区书记主持, en: Chaired by the community secretary}
    repeat: {every: month-weekday, nth: -1, weekday: fri}
    starts: 14:30
    ends: 16:30
    capacity: 16
    by_phone: true
    kiosk_places: 4
    party_max: 2
    waiting_max: 5
    opens_days: 30
    room: meeting

  - id: rider-tea
    answers: rider-voice
    category: council
    also_in: [rider-care]
    icon: scooter
    grid: g3
    audiences: [rider]
    name: {zh: 骑手茶话会, en: Tea and a chat for riders}
    line: {zh: 有事就说，我们当场记下, en: Tell us what's on your mind}
    whom: {zh: 骑手·快递·环卫, en: "Riders, street cleaners"}
    when: {zh: 每周三 14:30–15:00, en: "Wednesdays 14:30–15:00"}
    where: {zh: 小哥休息区, en: Riders' room}
    cost: {zh: 免费，有茶点, en: "Free, with tea and snacks"}
    who: {zh: 商街一带的网格员, en: The arcade's community worker}
    repeat: {every: week, weekdays: [wed]}
    starts: 14:30
    ends: 15:00
    capacity: 15
    by_phone: true
    party_max: 3
    waiting_max: 3
    opens_days: 14
    contact: {phone: optional, name: none}

  - id: clay-time
    category: kids
    icon: palette
    grid: g4
    audiences: [family, resident]
    name: {zh: 乐享黏土时光, en: Clay class}
    line: {zh: 一起捏黏土，材料站里有, en: "Model together; clay provided"}
    found_by: {zh: 手工, en: art crafts}
    whom: {zh: 4–10 岁，大人同行, en: "Ages 4 to 10, with an adult"}
    when: {zh: 每月第三个周日 10:00–11:30, en: "Third Sunday of the month, 10:00–11:30"}
    where: {zh: 儿童之家, en: Children's room}
    cost: {zh: 免费, en: Free}
    who: {zh: 爱心守护者服务队, en: The guardians' team}
    bring: {zh: 罩衣, en: An apron}
    not_done: {zh: 大人和孩子各算 1 位, en: "Book a place for each adult and each child"}
    repeat: {every: month-weekday, nth: 3, weekday: sun}
    starts: 10:00
    ends: 11:30
    capacity: 16
    by_phone: true
    kiosk_places: 4
    party_max: 2
    waiting_max: 4
    opens_days: 30
    closes_minutes: 60

  - id: nature-class
    category: kids
    icon: sprout
    grid: g4
    audiences: [family, resident]
    name: {zh: 自然小课, en: Nature class}
    line: {zh: 看叶子、种小葱, en: "Look at leaves, plant chives"}
    whom: {zh: 5–10 岁，大人同行, en: "Ages 5 to 10, with an adult"}
    when: {zh: 每周六 16:00–17:00, en: "Saturdays 16:00–17:00"}
    where: {zh: 自然教育角；雨天进儿童之家, en: "Nature corner; indoors on wet days"}
    cost: {zh: 免费, en: Free}
    who: {zh: 大学生志愿者, en: Student volunteers}
    not_done: {zh: 大人和孩子各算 1 位, en: "Book a place for each adult and each child"}
    repeat: {every: week, weekdays: [sat], skip_holidays: true}
    starts: 16:00
    ends: 17:00
    capacity: 12
    by_phone: true
    kiosk_places: 3
    party_max: 3
    waiting_max: 4
    opens_days: 14
    closes_minutes: 60

  - id: clean-home
    category: kids
    icon: mop
    grid: g4
    audiences: [family, resident]
    name: {zh: 小小志愿者, en: Little volunteers}
    line: {zh: 每月打扫一个院子, en: We tidy a different courtyard each month}
    whom: {zh: 6 岁以上，大人同行, en: "Ages 6 and over, with an adult"}
    when: {zh: 每月第一个周日 9:30–11:00, en: "First Sunday of the month, 9:30–11:00"}
    where: {zh: 驿站门口集合, en: Meet outside the station}
    cost: {zh: 免费, en: Free}
    who: {zh: 社区便民服务队, en: The volunteer team}
    bring: {zh: 不怕脏的衣服（手套站里有）, en: Old clothes (we have gloves)}
    not_done: {zh: 大人和孩子各算 1 位, en: "Book a place for each adult and each child"}
    repeat: {every: month-weekday, nth: 1, weekday: sun}
    starts: 09:30
    ends: 11:00
    capacity: 20
    by_phone: true
    kiosk_places: 5
    party_max: 4
    waiting_max: 5
    opens_days: 30
    closes_minutes: 60

  - id: fire-drill
    category: together
    also_in: [learn]
    icon: extinguisher
    name: {zh: 消防演练, en: Fire drill}
    line: {zh: 学用灭火器，走一遍逃生路, en: "Try an extinguisher, walk the escape route"}
    whom: {zh: 所有人, en: Everyone}
    when: {zh: 3、6、9、12 月 9 日 15:00–16:00, en: "9 March, June, September, December, 15:00–16:00"}
    where: {zh: 社区广场, en: Community square}
    cost: {zh: 免费, en: Free}
    who: {zh: 消防站和志愿队, en: Firefighters and volunteers}
    repeat: {every: quarter-end, day: 9}
    starts: 15:00
    ends: 16:00
    capacity: 80
    by_phone: true
    kiosk_places: 20
    party_max: 5
    waiting_max: 0
    opens_days: 30

  - id: feast-show
    category: together
    also_in: [arts]
    icon: lantern
    grid: g2
    name: {zh: 过节看演出, en: Festival show}
    line: {zh: 豫剧、快板、合唱，没约上也能站着看, en: "Opera, clapper talk, choir; standing room at the door"}
    found_by: {zh: 节目 看戏 春节 元宵 国庆, en: shows concert}
    whom: {zh: 所有人, en: Everyone}
    when: {zh: 2027 年 2 月 8 日、2 月 20 日、10 月 1 日 14:30, en: "8 and 20 February, 1 October 2027, 14:30"}
    where: {zh: 剧团小院, en: Theatre Court}
    cost: {zh: 免费, en: Free}
    who: {zh: 文艺志愿队, en: The arts team}
    repeat: {every: date, dates: [2027-02-08, 2027-02-20, 2027-10-01]}
    starts: 14:30
    ends: 16:30
    capacity: 120
    by_phone: true
    kiosk_places: 30
    party_max: 4
    waiting_max: 30
    opens_days: 30

  - id: neighbours-day
    category: together
    also_in: [spaces]
    icon: users
    name: {zh: 邻居节, en: Neighbours' day}
    line: {zh: 看节目、逛义卖、赶小集, en: "Shows, a charity sale, stalls"}
    whom: {zh: 所有人, en: Everyone}
    when: {zh: 2027 年 6 月 25 日 18:30–21:00, en: "25 June 2027, 18:30–21:00"}
    where: {zh: 社区广场, en: Community square}
    cost: {zh: 免费, en: Free}
    who: {zh: 社区和来帮忙的单位, en: The community and its partners}
    repeat: {every: date, dates: [2027-06-25]}
    starts: 18:30
    ends: 21:00
    capacity: 300
    by_phone: true
    kiosk_places: 75
    party_max: 6
    waiting_max: 50
    opens_days: 30

  - id: haircut-day
    category: together
    icon: scissors
    audiences: [elder, resident]
    name: {zh: 站内理发, en: Haircuts here}
    line: {zh: 每场 16 位，可约可现场等, en: 16 places; book or walk in}
    whom: {zh: 60 岁以上, en: Ages 60 and over}
    when: {zh: 每月 10 日 8:30–11:10, en: "The 10th of each month, 8:30–11:10"}
    where: {zh: 一楼大厅, en: The hall}
    cost: {zh: 免费, en: Free}
    who: {zh: 便民服务队, en: The volunteer team}
    not_done: {zh: 只剪，不烫不染, en: "Cuts only, no perms or colour"}
    repeat: {every: month-day, day: 10}
    starts: 08:30
    ends: 11:10
    capacity: 16
    by_phone: true
    kiosk_places: 10
    party_max: 2
    waiting_max: 4
    opens_days: 30
    no_show_minutes: 15
    turn_minutes: 10

  - id: haircut-nails
    grid: g1
    category: together
    icon: nails
    audiences: [elder, resident]
    name: {zh: 理发和修甲, en: Hair and nails}
    line: {zh: 每场 16 位；修甲 70 岁以上, en: "16 places; nail care for over-70s"}
    whom: {zh: 60 岁以上；修甲 70 岁以上, en: "Ages 60 and over; nails 70 and over"}
    when: {zh: 每月 20 日 8:30–11:10, en: "The 20th of each month, 8:30–11:10"}
    where: {zh: 一楼大厅, en: The hall}
    cost: {zh: 免费, en: Free}
    who: {zh: 便民服务队, en: The volunteer team}
    not_done: {zh: 理发还是修甲，到了再说；有糖尿病的，修脚前先问医生, en: "Choose hair or nails on the day. If you have diabetes, ask a doctor before foot care"}
    repeat: {every: month-day, day: 20}
    starts: 08:30
    ends: 11:10
    capacity: 16
    by_phone: true
    kiosk_places: 10
    party_max: 2
    waiting_max: 4
    opens_days: 30
    no_show_minutes: 15
    turn_minutes: 10

  - id: law-thursday
    category: council
    icon: scales
    name: {zh: 法律咨询日, en: Legal advice}
    line: {zh: 当面问律师，每位 20 分钟, en: "Talk to a lawyer, 20 minutes each"}
    whom: {zh: 居民、骑手、商户, en: "Residents, riders, shops"}
    when: {zh: 每周四 14:00–17:00, en: "Thursdays 14:00–17:00"}
    where: {zh: 一楼共享会客厅, en: "Lounge, ground floor"}
    cost: {zh: 免费, en: Free}
    who: {zh: 法律服务站志愿律师, en: Volunteer lawyers}
    bring: {zh: 合同或票据, en: Contracts or receipts}
    not_done: {zh: 律师帮您出主意，不代写诉状，也不替您打官司, en: "The lawyers advise; they do not draft papers or go to court for you"}
    repeat: {every: week, weekdays: [thu], skip_holidays: true}
    starts: 14:00
    ends: 17:00
    capacity: 9
    party_max: 1
    waiting_max: 3
    opens_days: 14
    closes_minutes: 60
    no_show_minutes: 10
    confidential: true
    shown: {zh: 约个时间, en: An appointment}
    turn_minutes: 20
    room: parlour

  - id: live-friday
    category: together
    icon: video
    name: {zh: 梧桐直播间, en: Live stream}
    line: {zh: 聊工作、政策、美食、手艺和邻里, en: "Jobs, policy, food, skills, neighbours"}
    found_by: {zh: 回放 揽才 问策 寻味 赋能 睦邻, en: replay}
    whom: {zh: 所有人, en: Everyone}
    when: {zh: 每周五 19:00–20:00, en: "Fridays 19:00–20:00"}
    where: {zh: 二楼共享直播间, en: Studio upstairs}
    cost: {zh: 免费, en: Free}
    who: {zh: 直播小组, en: The studio team}
    repeat: {every: week, weekdays: [fri], skip_holidays: true}
    starts: 19:00
    ends: 20:00
    capacity: 12
    by_phone: true
    kiosk_places: 3
    party_max: 2
    waiting_max: 4
    opens_days: 14

  - id: police-hour
    category: council
    also_in: [law]
    icon: whistle
    name: {zh: 民警在驿站, en: Meet your police officer}
    line: {zh: 一人一刻钟，关上门说, en: "15 minutes each, in private"}
    found_by: {zh: 警察 警官 派出所 谈心室 巡逻, en: police patrol}
    whom: {zh: 所有居民, en: All residents}
    when: {zh: 每周一 15:00–17:00；之后民警和网格员一起巡逻, en: "Mondays 15:00–17:00; the officer then patrols with our community workers"}
    where: {zh: 一楼谈心室, en: "Quiet room, ground floor"}
    cost: {zh: 免费, en: Free}
    who: {zh: 社区民警, en: The local police officer}
    not_done: {zh: 急事别等，请打 110, en: "In an emergency, don't wait: call 110"}
    repeat: {every: week, weekdays: [mon], skip_holidays: true}
    starts: 15:00
    ends: 17:00
    capacity: 8
    by_phone: true
    kiosk_places: 2
    turn_minutes: 15

  - id: new-year-prints
    category: kids
    icon: sun
    grid: g4
    audiences: [family, resident]
    name: {zh: 赏年画·过大年, en: New Year prints}
    line: {zh: 看年画，自己印一张带回家, en: "See the prints, make one to take home"}
    whom: {zh: 5–12 岁，大人同行, en: "Ages 5 to 12, with an adult"}
    when: {zh: 2027 年 1 月 30 日 10:00–11:30, en: "30 January 2027, 10:00–11:30"}
    where: {zh: 儿童之家, en: Children's room}
    cost: {zh: 免费, en: Free}
    who: {zh: 墨香书法队, en: The calligraphy team}
    not_done: {zh: 大人和孩子各算 1 位, en: "Book a place for each adult and each child"}
    repeat: {every: date, dates: [2027-01-30]}
    starts: 10:00
    ends: 11:30
    capacity: 24
    by_phone: true
    kiosk_places: 6
    party_max: 3
    opens_days: 30

  - id: open-rehearsal
    category: arts
    icon: hand
    grid: g2
    name: {zh: 文艺队带新人, en: Arts taster}
    line: {zh: 走台步、太极、朗诵、快板、秧歌, en: "Catwalk, tai chi, reciting, clappers, yangge"}
    whom: {zh: 居民, en: Residents}
    when: {zh: 每月第二个周六 14:30–16:00, en: "Second Saturday of the month, 14:30–16:00"}
    where: {zh: 剧团小院, en: Theatre Court}
    cost: {zh: 免费, en: Free}
    who: {zh: 各队的老队员, en: Experienced members of each team}
    repeat: {every: month-weekday, nth: 2, weekday: sat}
    starts: 14:30
    ends: 16:00
    capacity: 40
    by_phone: true
    kiosk_places: 10
    party_max: 3
    opens_days: 30

  - id: court-show
    category: arts
    icon: stage
    grid: g2
    name: {zh: 小院戏台, en: Courtyard stage}
    line: {zh: 不用预约，带个马扎来, en: "Just come, and bring a stool"}
    whom: {zh: 所有人, en: Everyone}
    when: {zh: 2027 年 4 月 17 日、8 月 21 日 15:00, en: "17 April and 21 August 2027, 15:00"}
    where: {zh: 剧团小院, en: Theatre Court}
    cost: {zh: 免费, en: Free}
    who: {zh: 文艺志愿队, en: The arts team}
    repeat: {every: date, dates: [2027-04-17, 2027-08-21]}
    starts: 15:00
    ends: 16:30
    capacity: 0
