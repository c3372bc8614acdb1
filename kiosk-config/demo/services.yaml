# 服务项目 Services: 25 regular ones and 8 special ones (special: true).
# To add one: copy a block; category (of: services), icon, name (≤14), line (≤28), then the answers
# people look for: whom 给谁, when 何时, where 何地, cost 多少钱 (免费 if it costs nothing),
# who 谁来办, bring 带什么, not_done 不做什么.
# target says what the button does: request, series or page (ref: its id), rooms; leave it out if
# there is nothing to do here but to read. settles: FIELD.OPTION of that request is not asked again.
# ways: one need that is met in several ways, each with a name and either series (activities) or another
# service. Its page shows when each can be had, and lists and the search show the need in their place.
services:
  - id: errand-shop
    category: elder
    icon: bag
    audiences: [elder, resident]
    name: {zh: 代买生活用品, en: Shopping for you}
    line: {zh: 跑腿免费，货款凭小票, en: "The errand is free"}
    whom: {zh: 行动不便的老人, en: Elders who cannot go out}
    when: {zh: 每天 9:00–17:00, en: "Daily 9:00–17:00"}
    where: {zh: 送到家门口, en: To your door}
    cost: {zh: 跑腿免费，货款凭小票当面结, en: "The errand is free, you pay for the goods"}
    who: {zh: 银发管家, en: Silver steward}
    bring: {zh: 想买的东西说清楚, en: Say clearly what you want}
    not_done: {zh: 不代买处方药、烟酒；一次最多 8 样, en: "No prescription drugs, tobacco, alcohol; 8 items at most"}
    target: request
    ref: errand-shop
  - id: errand-paper
    category: elder
    icon: stamp
    audiences: [elder, resident]
    name: {zh: 代办政务服务, en: Paperwork for you}
    line: {zh: 不用跑窗口，替您办, en: We go to the counters for you}
    whom: {zh: 老人、残疾人, en: Elders and disabled people}
    when: {zh: 工作日 8:30–17:30, en: "Working days 8:30–17:30"}
    where: {zh: 窗口交材料，也可上门取, en: "Hand in at the desk, or we fetch it"}
    cost: {zh: 免费, en: Free}
    who: {zh: 银发管家、红色代办员, en: Silver steward and errand runners}
    bring: {zh: 证件复印件、委托书, en: "Copies of papers, letter of authority"}
    not_done: {zh: 不保管银行卡、不问密码, en: "We keep no bank cards, ask for no passwords"}
    target: request
    ref: errand-paper
  - id: bp-sugar
    category: health
    icon: pulse
    name: {zh: 血压血糖监测, en: Blood pressure and sugar}
    line: {zh: 每天早上，走过来就测, en: "Every morning, just walk in"}
    whom: {zh: 居民, en: Residents}
    when: {zh: 每天 8:30–10:30, en: "Daily 8:30–10:30"}
    where: {zh: 一楼健康角；行动不便可上门, en: "Health corner; at home if you cannot come"}
    cost: {zh: 免费, en: Free}
    who: {zh: 卫生服务站护士, en: A nurse of the health station}
    bring: {zh: 测血糖请空腹, en: Come fasting for blood sugar}
    target: request
    ref: home-service
    settles: what.pressure
  - id: medicine-guide
    category: health
    icon: pill
    audiences: [elder, resident]
    name: {zh: 用药指导, en: Medicine advice}
    line: {zh: 吃的药一起带来看看, en: Bring all you take}
    whom: {zh: 慢病老人, en: Elders with long-term illness}
    when: {zh: 每周三 9:00–11:00, en: "Wednesdays 9:00–11:00"}
    where: {zh: 一楼健康角, en: Health corner}
    cost: {zh: 免费, en: Free}
    who: {zh: 卫生服务站药师, en: A pharmacist of the health station}
    bring: {zh: 正在吃的药, en: The medicine you take}
    not_done: {zh: 不开处方, en: No prescriptions}
  - id: haircut-home
    category: elder
    icon: scissors
    audiences: [elder, resident]
    name: {zh: 理发上门, en: Haircut at home}
    line: {zh: 5 个工作日内约好时间, en: Arranged within 5 working days}
    whom: {zh: 行动不便的老人, en: Elders who cannot go out}
    when: {zh: 登记后 5 个工作日内上门, en: "Within 5 working days"}
    where: {zh: 您家里, en: Your home}
    cost: {zh: 免费, en: Free}
    who: {zh: 便民服务队，两人一组, en: "The volunteer team, in pairs"}
    bring: {zh: 一条毛巾、一把椅子, en: "A towel and a chair"}
    not_done: {zh: 不烫不染；来人不收现金, en: "No perms or dyeing; they take no cash"}
    target: request
    ref: home-service
    settles: what.hair
  - id: haircut
    category: daily
    icon: scissors
    audiences: [elder, resident]
    name: {zh: 理发, en: Haircut}
    line: {zh: 来驿站，还是上门？, en: "Here, or at your home?"}
    whom: {zh: 60 岁以上, en: From 60 years}
    cost: {zh: 免费, en: Free}
    who: {zh: 便民服务队, en: The volunteer team}
    target: series
    ref: haircut-day
    ways:
      - {name: {zh: 来驿站, en: Here}, series: [haircut-day, haircut-nails]}
      - {name: {zh: 上门, en: At home}, service: haircut-home}
  - id: nail-care
    category: elder
    icon: nails
    audiences: [elder, resident]
    name: {zh: 修甲, en: Nail care}
    line: {zh: 每月 20 日，卧床可上门, en: "On the 20th, at home if bedridden"}
    whom: {zh: 70 岁以上, en: From 70 years}
    when: {zh: 每月 20 日 8:30–11:00, en: "The 20th, 8:30–11:00"}
    where: {zh: 一楼大厅；卧床可上门, en: "The hall; at home if bedridden"}
    cost: {zh: 免费, en: Free}
    who: {zh: 便民服务队, en: The volunteer team}
    not_done: {zh: 糖尿病足请先问医生, en: Diabetic feet need a doctor first}
    target: series
    ref: haircut-nails
  - id: companion
    category: elder
    icon: users
    audiences: [elder, resident]
    name: {zh: 精神陪伴, en: Friendly visits}
    line: {zh: 聊天、读报、下棋, en: "Talk, newspapers, chess"}
    whom: {zh: 独居老人, en: Elders living alone}
    when: {zh: 每周 1 次，约 1 小时, en: "Once a week, about an hour"}
    where: {zh: 您家里, en: Your home}
    cost: {zh: 免费, en: Free}
    who: {zh: 志愿者两人同行, en: "Volunteers, in pairs"}
    not_done: {zh: 不收礼、不推销, en: "No gifts, no selling"}
    target: request
    ref: home-service
    settles: what.company
  - id: home-repair
    category: daily
    icon: wrench
    name: {zh: 家电水电小修, en: Small repairs}
    line: {zh: 人工免费，配件按进价, en: "Work free, parts at cost"}
    whom: {zh: 居民, en: Residents}
    when: {zh: 周二、周六上门；漏水 4 小时内到, en: "Tue and Sat; leaks within 4 hours"}
    where: {zh: 您家里, en: Your home}
    cost: {zh: 人工免费，配件按进价, en: "Work free, parts at cost"}
    who: {zh: 维修志愿队, en: The repair volunteers}
    not_done: {zh: 不碰燃气和承重墙, en: "No gas, no bearing walls"}
    target: request
    ref: home-repair
  - id: bath-home
    category: elder
    icon: bath
    audiences: [elder]
    name: {zh: 上门助浴, en: Bath at home}
    line: {zh: 先评估再约时间, en: "We visit first, then set a time"}
    whom: {zh: 半失能、失能老人, en: Elders who need care}
    when: {zh: 评估后预约, en: By appointment after a visit}
    where: {zh: 您家里，家属在场, en: "Your home, a relative present"}
    cost: {zh: 一次 40 元，困难家庭免费, en: "40 yuan; free for families in need"}
    who: {zh: 安和养老服务中心, en: Anhe care centre}
    bring: {zh: 换洗衣服、毛巾, en: "Clothes, towels"}
    not_done: {zh: 发烧、伤口没好时不做, en: Not with fever or open wounds}
    target: request
    ref: home-service
    settles: what.bath
  - id: nursing-home
    category: elder
    icon: thermometer
    audiences: [elder]
    name: {zh: 居家护理, en: Nursing at home}
    line: {zh: 翻身、清洁、量体温, en: "Turning, washing, temperature"}
    whom: {zh: 半失能、失能老人, en: Elders who need care}
    when: {zh: 评估后预约, en: By appointment after a visit}
    where: {zh: 您家里, en: Your home}
    cost: {zh: 按约定，先说清再做, en: "As agreed, said before we start"}
    who: {zh: 安和养老服务中心, en: Anhe care centre}
    not_done: {zh: 只做基础护理，不打针, en: "Basic care only, no injections"}
    target: request
    ref: home-service
    settles: what.nursing
  - id: escort
    category: elder
    icon: hospital
    audiences: [elder]
    name: {zh: 陪诊接送, en: Escort to hospital}
    line: {zh: 提前 2 个工作日说, en: Ask 2 working days ahead}
    whom: {zh: 半失能、独居老人, en: Elders who need care or live alone}
    when: {zh: 提前 2 个工作日申请, en: Ask 2 working days ahead}
    where: {zh: 定点两家医院，门到门, en: "Two hospitals, door to door"}
    cost: {zh: 免费，挂号自付, en: "Free, the hospital's fees are yours"}
    who: {zh: 陪诊志愿者, en: Escort volunteers}
    bring: {zh: 医保卡、病历, en: "Health card, records"}
    not_done: {zh: 急症请打 120，或请旁人打, en: "Emergencies: ring 120, or have somebody ring"}
    target: request
    ref: escort
  - id: elder-fit
    category: elder
    icon: rail
    audiences: [elder]
    name: {zh: 适老化改造咨询, en: A safer home}
    line: {zh: 扶手、防滑、浴室，上门看, en: "Handrails, floors, bathroom"}
    whom: {zh: 老人家庭, en: Families with elders}
    when: {zh: 每周五下午上门看, en: "Visits on Friday afternoons"}
    where: {zh: 您家里, en: Your home}
    cost: {zh: 咨询免费, en: Advice is free}
    who: {zh: 适老改造小组, en: The home safety team}
    not_done: {zh: 出一张建议单，不推荐施工队, en: "A written advice, no builders recommended"}
    target: request
    ref: elder-fit
  - id: care-bed
    category: elder
    icon: bed
    audiences: [elder, family]
    name: {zh: 养老床位咨询, en: Care home places}
    line: {zh: 有没有床、怎么收费, en: "Free beds and what they cost"}
    whom: {zh: 老人家属, en: Relatives of elders}
    when: {zh: 工作日 8:30–17:30, en: "Working days 8:30–17:30"}
    where: {zh: 一楼窗口, en: The desk}
    cost: {zh: 免费, en: Free}
    who: {zh: 安和养老服务中心, en: Anhe care centre}
    bring: {zh: 老人的病历更好, en: Medical records help}
    not_done: {zh: 只介绍，不代签, en: "We inform, we do not sign for you"}
  - id: key-keep
    category: daily
    icon: key
    name: {zh: 保管钥匙, en: Key keeping}
    line: {zh: 当面封好，只写编号, en: "Sealed while you watch, numbered"}
    whom: {zh: 独居老人、双职工家庭, en: "Elders alone, working couples"}
    when: {zh: 窗口时间, en: When the desk is open}
    where: {zh: 一楼窗口, en: The desk}
    cost: {zh: 免费, en: Free}
    who: {zh: 窗口两人在场, en: "Two of our staff, together"}
    bring: {zh: 身份证看一眼，不复印, en: "Your ID: we look, we do not copy"}
    not_done: {zh: 不写门牌；取用须本人或约定的人, en: "No address on it; only you or whom you name"}
  - id: child-mind
    category: family
    icon: child
    audiences: [family, resident]
    name: {zh: 帮看孩子, en: Child minding}
    line: {zh: 每次不超过 2 小时, en: Two hours at most}
    whom: {zh: 3–10 岁, en: 3 to 10 years}
    when: {zh: 周一至周六 9:00–18:00, en: "Mon to Sat 9:00–18:00"}
    where: {zh: 儿童之家, en: Children's room}
    cost: {zh: 免费, en: Free}
    who: {zh: 儿童之家值班员, en: The attendants there}
    bring: {zh: 写明谁来接；水杯, en: "Who will fetch; a water bottle"}
    not_done: {zh: 生病的孩子请在家休息, en: "Sick children stay at home, please"}
  - id: lend-a-hand
    category: daily
    icon: hand
    name: {zh: 搭把手, en: A helping hand}
    line: {zh: 搬轻物、换灯泡、扶下楼, en: "Light things, bulbs, down the stairs"}
    whom: {zh: 所有居民, en: All residents}
    when: {zh: 每天 9:00–20:00, en: "Daily 9:00–20:00"}
    where: {zh: 您家里或楼下, en: At home or downstairs}
    cost: {zh: 免费, en: Free}
    who: {zh: 邻里志愿者, en: Neighbour volunteers}
    not_done: {zh: 不代搬家, en: No moving house}
    target: request
    ref: steward-call
  - id: mediation
    category: law
    icon: talk
    name: {zh: 邻里调解, en: Mediation}
    line: {zh: 1 个工作日内联系，内容保密, en: "Contact in 1 working day, in confidence"}
    whom: {zh: 居民、商户, en: "Residents, shops"}
    when: {zh: 工作日，可约晚上, en: "Working days, evenings too"}
    where: {zh: 梧桐和事室, en: Mediation room}
    cost: {zh: 免费, en: Free}
    who: {zh: 调解员、网格员、民警、法律顾问和热心居民；内容只给他们看, en: "Mediator, officer, police, lawyer, neighbours; only they see it"}
    target: request
    ref: mediation
  - id: law-advice
    category: law
    icon: scales
    name: {zh: 法律咨询, en: Legal advice}
    line: {zh: 周四下午，每位 20 分钟, en: "Thursdays, 20 minutes each"}
    whom: {zh: 居民、骑手、商户, en: "Residents, riders, shops"}
    when: {zh: 周四 14:00–17:00, en: "Thursdays 14:00–17:00"}
    where: {zh: 一楼共享会客厅, en: Parlour downstairs}
    cost: {zh: 免费, en: Free}
    who: {zh: 法律服务站志愿律师, en: Volunteer lawyers}
    bring: {zh: 合同或票据, en: Contracts or receipts}
    not_done: {zh: 不代写状子, en: We write no court papers}
    target: series
    ref: law-thursday
  - id: policy-answer
    category: affairs
    icon: shield
    name: {zh: 政策问答, en: Policy answers}
    line: {zh: 社保、医保、养老、救助, en: "Pensions, health, relief"}
    whom: {zh: 居民, en: Residents}
    when: {zh: 窗口时间，也可约入户, en: "At the desk, or at home"}
    where: {zh: 一楼窗口, en: The desk}
    cost: {zh: 免费, en: Free}
    who: {zh: 政策明白人，可要方言讲解, en: "Policy guides, in dialect if you like"}
    not_done: {zh: 不报金额，金额以窗口答复为准, en: Ask the desk for amounts}
    target: request
    ref: policy-visit
  - id: children-home
    category: family
    icon: blocks
    audiences: [family, resident]
    name: {zh: 儿童之家, en: Children's room}
    line: {zh: 绘本、玩具、书桌, en: "Picture books, toys, desks"}
    whom: {zh: 3–12 岁；6 岁以下大人陪同, en: "3 to 12 years; under 6 with an adult"}
    when: {zh: 周二至周日 9:00–18:00, en: "Tue to Sun 9:00–18:00"}
    where: {zh: 学府苑 3 号楼一层, en: "Xuefu Garden, building 3"}
    cost: {zh: 免费, en: Free}
    who: {zh: 儿童之家值班员, en: The attendants there}
    bring: {zh: 水杯, en: A water bottle}
  - id: reading-room
    category: spaces
    icon: book
    name: {zh: 梧桐书院, en: Wutong library}
    line: {zh: 一次 3 本，借 30 天, en: "3 books for 30 days"}
    whom: {zh: 居民, en: Residents}
    when: {zh: 每天 9:00–20:00, en: "Daily 9:00–20:00"}
    where: {zh: 驿站二楼, en: Upstairs}
    cost: {zh: 免费, en: Free}
    who: {zh: 书院志愿者, en: Library volunteers}
    not_done: {zh: 不占座, en: No holding of seats}
  - id: shared-rooms
    category: spaces
    icon: room
    name: {zh: 共享空间, en: Shared rooms}
    line: {zh: 8 个空间，按小时预约, en: "8 rooms, by the hour"}
    whom: {zh: 居民、社团、商户, en: "Residents, clubs, shops"}
    when: {zh: 每天，整点起；15 分钟没到，名额给候补, en: "Daily, on the hour; 15 minutes late and it passes on"}
    where: {zh: 驿站和剧团小院, en: Station and Theatre Court}
    cost: {zh: 免费, en: Free}
    who: {zh: 值班员, en: The attendant}
    target: rooms
  - id: jobs-board
    category: affairs
    icon: briefcase
    name: {zh: 家门口的岗位, en: Jobs nearby}
    line: {zh: 每周一更新，不收押金, en: "New on Mondays, no deposits"}
    whom: {zh: 求职者、商户, en: "Job seekers, shops"}
    when: {zh: 每周一更新, en: New every Monday}
    where: {zh: 一楼窗口和公告栏, en: Desk and board}
    cost: {zh: 免费, en: Free}
    who: {zh: 就业联络员, en: The job officer}
    not_done: {zh: 只登社区核过的岗位, en: Only jobs we have checked}
    target: request
    ref: biz-help
  - id: volunteer-join
    category: daily
    icon: raise
    name: {zh: 我能帮忙, en: I can help}
    line: {zh: 登记特长，也可自荐当楼栋长, en: "Your skills; building heads wanted too"}
    whom: {zh: 居民、骑手、单位, en: "Residents, riders, firms"}
    when: {zh: 随时, en: Any time}
    where: {zh: 这台机器或窗口, en: Here or at the desk}
    cost: {zh: 免费, en: Free}
    who: {zh: 社区工作者, en: Community workers}
    target: request
    ref: skill-offer

  - id: heart-station
    special: true
    category: law
    icon: heart
    name: {zh: 舒心驿站, en: Peace of mind}
    line: {zh: 屏幕和小票只写“预约咨询”, en: Slips only say 'a consultation'}
    whom: {zh: 妇女、儿童和家庭, en: "Women, children, families"}
    when: {zh: 周二、周六，一次 50 分钟, en: "Tue and Sat, 50 minutes"}
    where: {zh: 联系时告诉您, en: We tell you when we get in touch}
    cost: {zh: 免费, en: Free}
    who: {zh: 心理咨询师志愿者, en: Volunteer counsellors}
    not_done: {zh: 不诊断、不开药, en: "No diagnoses, no medicine"}
    target: request
    ref: heart-talk
  - id: rider-station
    special: true
    category: rider-care
    icon: cup
    name: {zh: 暖新驿家, en: Riders' rest stop}
    line: {zh: 不登记也能喝水、上厕所, en: "Water and toilet, no questions"}
    whom: {zh: 骑手、快递员、环卫等；居民也能进, en: "Riders, couriers, sweepers; residents too"}
    when: {zh: 每天 6:00–24:00, en: "Daily 6:00–24:00"}
    where: {zh: 一楼东侧, en: "Ground floor, east side"}
    cost: {zh: 免费, en: Free}
    who: {zh: 新兴网格管家, en: The new-work steward}
    target: page
    ref: facilities
  - id: fair-25
    special: true
    category: health
    icon: stall
    name: {zh: 医养大集, en: Health fair}
    line: {zh: 每月 25 日，22 个摊位, en: "The 25th, 22 stalls"}
    whom: {zh: 所有人, en: Everybody}
    when: {zh: 每月 25 日 8:30–11:30, en: "The 25th, 8:30–11:30"}
    where: {zh: 社区广场, en: Community square}
    cost: {zh: 免费, en: Free}
    who: {zh: 卫生服务站和合伙单位, en: The health station and partners}
    bring: {zh: 医保卡；测骨密度等 4 个摊位现场取号, en: "Health card; four stalls give numbers"}
    target: series
    ref: fair-25
  - id: elder-univ-7
    special: true
    category: elder
    icon: cap
    audiences: [elder, resident]
    name: {zh: 老年大学月课, en: Elders' college}
    line: {zh: 每月 7 日上午，40 人, en: "The 7th, 40 places"}
    whom: {zh: 55 岁以上, en: From 55 years}
    when: {zh: 每月 7 日 9:00–10:30, en: "The 7th, 9:00–10:30"}
    where: {zh: 一楼多功能厅, en: Ground-floor hall}
    cost: {zh: 免费, en: Free}
    who: {zh: 老年大学老师, en: College teachers}
    target: series
    ref: elder-univ-7
  - id: half-past-four
    special: true
    category: family
    icon: pencil
    audiences: [family, resident]
    name: {zh: 四点半课堂, en: After-school class}
    line: {zh: 上学日 16:30–18:00, en: "School days 16:30–18:00"}
    whom: {zh: 小学 1–4 年级，30 人, en: "Grades 1 to 4, 30 places"}
    when: {zh: 上学日 16:30–18:00, en: "School days 16:30–18:00"}
    where: {zh: 儿童之家, en: Children's room}
    cost: {zh: 免费, en: Free}
    who: {zh: 值班员和大学生志愿者, en: Attendants and students}
    bring: {zh: 作业、水杯；接走要签出, en: "Homework, bottle; sign out when you fetch"}
    target: series
    ref: half-past-four
  - id: curtain-watch
    special: true
    category: elder
    icon: window
    audiences: [elder, family]
    name: {zh: 蓝色守护, en: Curtain watch}
    line: {zh: 每天看一眼窗帘, en: A look at the curtain each day}
    whom: {zh: 独居老人，本人或家属同意, en: "Elders alone, with consent"}
    when: {zh: 每天；连续两天没拉开就上门, en: "Every day; two days closed and we knock"}
    where: {zh: 您家窗外, en: Outside your window}
    cost: {zh: 免费, en: Free}
    who: {zh: 网格员和志愿者, en: Grid officers and volunteers}
    not_done: {zh: 不装摄像头, en: No cameras}
    target: request
    ref: steward-call
  - id: solo-care
    special: true
    category: elder
    icon: phone
    audiences: [elder, family]
    name: {zh: 独居智慧托管, en: Care when alone}
    line: {zh: 每周上门、每天平安电话, en: "A weekly visit, a daily call"}
    whom: {zh: 独居老人；家属在外地也能知道平安, en: "Elders alone; family far away learn all is well"}
    when: {zh: 每周上门一次，每天一个电话或短信, en: "One visit a week, one call or text a day"}
    where: {zh: 您家里, en: Your home}
    cost: {zh: 免费, en: Free}
    who: {zh: 银发管家, en: Silver steward}
    target: request
    ref: steward-call
  - id: live-room
    special: true
    category: spaces
    icon: video
    name: {zh: 梧桐直播间, en: Wutong live}
    line: {zh: 每周五 19:00，五个栏目, en: "Fridays 19:00, five themes"}
    whom: {zh: 所有人，现场 12 个座位, en: "Everybody, 12 seats"}
    when: {zh: 每周五 19:00–20:00, en: "Fridays 19:00–20:00"}
    where: {zh: 二楼共享直播间, en: Studio upstairs}
    cost: {zh: 免费, en: Free}
    who: {zh: 直播小组, en: The studio team}
    target: series
    ref: live-friday
