# 共享空间 Shared rooms, booked by the slot. To add one, copy another. slot_minutes must divide the time from
# starts to ends exactly. Rooms have the keys of series.yaml, and these:
#   capacity: 1 means that the room is booked as a whole; a higher number means that seats are booked
#   slots_max: the most consecutive slots in one booking (default 4)
#   guests_max: asks how many people will use a whole room; purposes: asks what for, [{id, name}, …]
#   opens_days: how many days ahead it can be booked
# A room cannot be booked while an event with `room:` uses it.
rooms:
  - id: meeting
    icon: table
    name: {zh: 共享会议室, en: Meeting room}
    line: {zh: 16 座，有投影, en: "16 seats, projector"}
    found_by: {zh: 开会, en: meetings}
    whom: {zh: 居民、社团；商户和企业工作日上午, en: "Residents and clubs; firms on weekday mornings"}
    when: {zh: 每天 9:00–21:00，一次最多 4 小时, en: "Daily 9:00–21:00, up to 4 hours"}
    where: {zh: 二楼左手第一间, en: "Upstairs, first on the left"}
    cost: {zh: 免费, en: Free}
    who: {zh: 值班员开门, en: Staff will let you in}
    bring: {zh: 自己电脑的转接头, en: An adapter for the projector}
    not_done: {zh: 请别在这里办收费活动或卖东西, en: "No paid events or selling, please"}
    repeat: {every: day}
    starts: 09:00
    ends: 21:00
    slot_minutes: 60
    capacity: 1
    waiting_max: 2
    opens_days: 14
    no_show_minutes: 15
  - id: parlour
    icon: sofa
    name: {zh: 共享会客厅, en: Lounge}
    line: {zh: 8 座，可商量家事, en: "8 seats, for family meetings"}
    found_by: {zh: 会客厅, en: parlour}
    whom: {zh: 居民、商户, en: Residents and shops}
    when: {zh: 每天 9:00–21:00，一次最多 4 小时, en: "Daily 9:00–21:00, up to 4 hours"}
    where: {zh: 一楼大厅后面, en: "Ground floor, behind the hall"}
    cost: {zh: 免费, en: Free}
    who: {zh: 值班员开门, en: Staff will let you in}
    not_done: {zh: 请别在这里打牌、吸烟, en: "No card games or smoking, please"}
    repeat: {every: day}
    starts: 09:00
    ends: 21:00
    slot_minutes: 60
    capacity: 1
    waiting_max: 2
    opens_days: 28
    no_show_minutes: 15
    guests_max: 8
    purposes:
      - {id: family, name: {zh: 家里聚会, en: Family}}
      - {id: birthday, name: {zh: 过生日, en: Birthday}}
      - {id: talk, name: {zh: 商量事, en: A talk}}
      - {id: other, name: {zh: 别的, en: Other}}
    contact: {phone: optional, name: none}
  - id: dance
    icon: dance
    name: {zh: 共享舞蹈室, en: Dance room}
    line: {zh: 24 人，有镜墙, en: "24 people, mirrors"}
    found_by: {zh: 跳舞, en: dancing}
    whom: {zh: 居民和社团, en: Residents and clubs}
    when: {zh: 每天 9:00–21:00，一次最多 4 小时, en: "Daily 9:00–21:00, up to 4 hours"}
    where: {zh: 二楼右手尽头, en: "Upstairs, far right"}
    cost: {zh: 免费, en: Free}
    who: {zh: 值班员开门, en: Staff will let you in}
    bring: {zh: 软底鞋, en: Soft shoes}
    repeat: {every: day}
    starts: 09:00
    ends: 21:00
    slot_minutes: 60
    capacity: 1
    waiting_max: 2
    opens_days: 14
    no_show_minutes: 15
  - id: gym
    icon: dumbbell
    name: {zh: 共享健身房, en: Gym}
    line: {zh: 10 人，16 岁以上, en: "10 people, ages 16+"}
    found_by: {zh: 锻炼 运动, en: exercise fitness}
    whom: {zh: 16 岁以上居民, en: Residents aged 16 and over}
    when: {zh: 每天 7:00–21:00，一次最多 4 小时, en: "Daily 7:00–21:00, up to 4 hours"}
    where: {zh: 地下一层, en: Basement}
    cost: {zh: 免费, en: Free}
    who: {zh: 值班员, en: Duty staff}
    bring: {zh: 毛巾、运动鞋, en: "Towel, sports shoes"}
    not_done: {zh: 没有教练，请量力而行, en: "There is no coach, so please take it gently"}
    repeat: {every: day}
    starts: 07:00
    ends: 21:00
    slot_minutes: 60
    capacity: 10
    party_max: 2
    waiting_max: 5
    opens_days: 7
    no_show_minutes: 15
  - id: classroom
    icon: board
    name: {zh: 共享教室, en: Classroom}
    line: {zh: 20 座，有白板, en: "20 seats, whiteboard"}
    whom: {zh: 居民和社团, en: Residents and clubs}
    when: {zh: 每天 9:00–21:00，一次最多 4 小时, en: "Daily 9:00–21:00, up to 4 hours"}
    where: {zh: 二楼左手第二间, en: "Upstairs, second on the left"}
    cost: {zh: 免费, en: Free}
    who: {zh: 值班员开门, en: Staff will let you in}
    not_done: {zh: 请别在这里办收费的课, en: "No paid courses, please"}
    repeat: {every: day}
    starts: 09:00
    ends: 21:00
    slot_minutes: 60
    capacity: 1
    waiting_max: 2
    opens_days: 14
    no_show_minutes: 15
  - id: rehearsal
    icon: stage
    name: {zh: 排练厅, en: Rehearsal hall}
    line: {zh: 50 人，有音响, en: "50 people, sound system"}
    whom: {zh: 文艺队和居民社团, en: Arts teams and clubs}
    when: {zh: 每天 9:00–18:00，一次最多 4 小时, en: "Daily 9:00–18:00, up to 4 hours"}
    where: {zh: 剧团小院一层, en: "Theatre Court, ground floor"}
    cost: {zh: 免费, en: Free}
    who: {zh: 网格员来开门, en: A community worker lets you in}
    not_done: {zh: 18 点以后留给文艺队排练, en: "After 18:00 it is kept for regular rehearsals"}
    repeat: {every: day}
    starts: 09:00
    ends: 18:00
    slot_minutes: 60
    capacity: 1
    waiting_max: 2
    opens_days: 14
  - id: studio
    icon: video
    name: {zh: 共享直播间, en: Video studio}
    line: {zh: 3 人，值班员在场, en: "3 people, staff present"}
    whom: {zh: 居民、商户、求职者, en: "Residents, shops, job seekers"}
    when: {zh: 周二至周四 14:00–18:00，一次最多 4 小时, en: "Tue–Thu 14:00–18:00, up to 4 hours"}
    where: {zh: 二楼右手第一间, en: "Upstairs, first on the right"}
    cost: {zh: 免费, en: Free}
    who: {zh: 值班员教您用设备, en: Staff will show you how}
    bring: {zh: 自己的账号, en: Your own streaming account}
    not_done: {zh: 请别在这里卖货；站里的账号不外借, en: "No selling, please; we do not lend accounts"}
    repeat: {every: week, weekdays: [tue, wed, thu]}
    starts: 14:00
    ends: 18:00
    slot_minutes: 60
    capacity: 1
    waiting_max: 2
    opens_days: 14
    closes_minutes: 120
    no_show_minutes: 15
  - id: kitchen
    icon: pot
    name: {zh: 共享厨房, en: Kitchen}
    line: {zh: 8 人，周末做饭, en: "8 people, weekends"}
    found_by: {zh: 做饭 聚餐, en: cooking}
    whom: {zh: 邻里小组、社团, en: Neighbour groups and clubs}
    when: {zh: 周六、周日 9:00–17:00，2 小时起, en: "Sat and Sun 9:00–17:00, two hours or more"}
    where: {zh: 一楼后院, en: "Ground floor, back yard"}
    cost: {zh: 水电免费，菜请自己带, en: Water and power are free; bring your own food}
    who: {zh: 值班员在场, en: Staff are on hand}
    bring: {zh: 食材、围裙, en: "Food, aprons"}
    not_done: {zh: 做的饭菜请别拿去卖, en: What you cook here is not for sale}
    repeat: {every: week, weekdays: [sat, sun]}
    starts: 09:00
    ends: 17:00
    slot_minutes: 120
    capacity: 1
    waiting_max: 2
    opens_days: 14
    closes_minutes: 120
    no_show_minutes: 15
