# 服务项目 Services: 25 regular ones (not counting ways, see below) and 8 special ones (special: true).
# To add one, copy a block. Set category (of: services), icon, name (≤14), line (≤28), and the details that
# visitors look for: whom 给谁, when 何时, where 何地, cost 多少钱 (免费 if it is free),
# who 谁来办, bring 带什么 (a list of items, shown after 请带), not_done 请留意 (limits and cautions).
# found_by: extra search words (≤72), separated by spaces and never shown. Events, rooms,
# requests, pages, amenities, loan items, supplies and the plan can have them too.
# target sets what the button opens: request, series or page (ref: its id), or rooms. Leave it out if the
# page is only for reading. settles: FIELD.OPTION answers that question of the request in advance.
# ways: several ways to meet one need, each with a name and either a series (events) or another service.
# Its page shows when each is available. Lists and search show the need instead of the separate ways.
services:
  - id: errand-shop
    category: elder
    icon: bag
    audiences: [elder, resident]
    name: {zh: 代买东西, en: Help with shopping}
    line: {zh: 跑腿免费，东西照小票付钱, en: You pay only for the goods}
    found_by: {zh: 买菜 买米 跑腿 送菜, en: groceries errands}
    whom: {zh: 出门不方便的老人, en: Older people who cannot get out}
    when: {zh: 每天 9:00–17:00, en: "Daily 9:00–17:00"}
    where: {zh: 送到家门口, en: To your door}
    cost: {zh: 跑腿免费，送到时照商店小票付钱, en: "On delivery you pay only what is on the shop's receipt"}
    who: {zh: 银发管家, en: The seniors' helper}
    not_done: {zh: 一次最多 8 样；处方药和烟酒不能代买, en: "Up to 8 items; no prescription medicine, tobacco or alcohol"}
    target: request
    ref: errand-shop
  - id: errand-paper
    category: elder
    icon: stamp
    audiences: [elder, resident]
    name: {zh: 代办手续, en: Help with forms}
    line: {zh: 津贴、医保、居住证，替您跑, en: "Allowances, health claims, permits"}
    found_by: {zh: 办证 盖章 开证明 红色代办, en: forms documents certificates}
    whom: {zh: 老人、残疾人、骑手, en: "Older people, disabled people, riders"}
    when: {zh: 服务台开着的时候, en: When the desk is open}
    where: {zh: 服务台交材料，也可上门取, en: "Hand in at the desk, or we collect"}
    cost: {zh: 免费, en: Free}
    who: {zh: 银发管家和代办员, en: The seniors' helper and volunteers}
    bring: {zh: 证件复印件、委托书, en: Copies of your documents and a signed letter of authority}
    not_done: {zh: 我们不拿您的银行卡，也不问密码, en: We never take your bank card or ask for a PIN}
    target: request
    ref: errand-paper
  - id: bp-sugar
    category: health
    also_in: [elder]
    icon: pulse
    name: {zh: 量血压、测血糖, en: "Blood pressure, blood sugar"}
    line: {zh: 每天早上，走过来就测, en: "Every morning, just walk in"}
    found_by: {zh: 体检 检查身体 高血压 糖尿病, en: check-ups checkups diabetes}
    whom: {zh: 居民, en: Residents}
    when: {zh: 每天 8:30–10:30, en: "Daily 8:30–10:30"}
    where: {zh: 一楼健康角，直接来；要上门，请先填写, en: "Walk in to the health corner, or request a home visit"}
    cost: {zh: 免费, en: Free}
    who: {zh: 卫生服务站护士, en: A nurse from the health centre}
    not_done: {zh: 测血糖的话，请先别吃早饭, en: "For a blood sugar test, please come before breakfast"}
    target: request
    ref: home-service
    settles: what.pressure
  - id: medicine-guide
    category: health
    also_in: [elder]
    icon: pill
    audiences: [elder, resident]
    name: {zh: 问吃药, en: Medication advice}
    line: {zh: 吃的药一起带来看看, en: Bring everything you take}
    found_by: {zh: 问吃药 用药, en: pills medication pharmacist}
    whom: {zh: 常年吃药的老人, en: Older people on long-term medicine}
    when: {zh: 每周三 9:00–11:00, en: "Wednesdays 9:00–11:00"}
    where: {zh: 一楼健康角, en: Health corner}
    cost: {zh: 免费, en: Free}
    who: {zh: 卫生服务站药师, en: A pharmacist from the health centre}
    bring: {zh: 正在吃的药, en: The medicine you take}
    not_done: {zh: 药师只讲怎么吃，开药请找医生, en: "For a prescription, please see a doctor"}
  - id: haircut-home
    category: elder
    icon: scissors
    audiences: [elder, resident]
    name: {zh: 理发上门, en: Haircut at home}
    line: {zh: 工作日上门，时间您来选, en: On a working day that suits you}
    found_by: {zh: 剪头发 剃头, en: barber hairdresser haircuts}
    whom: {zh: 出门不方便的老人, en: Older people who cannot get out}
    when: {zh: 5 个工作日内，挑您方便的半天, en: "A half day of your choice within 5 working days"}
    where: {zh: 您家里, en: Your home}
    cost: {zh: 免费, en: Free}
    who: {zh: 便民服务队，两人一组, en: "The volunteer team, in pairs"}
    not_done: {zh: 请备好毛巾和椅子；只剪不烫不染，不收现金, en: "Have a towel and a chair ready; cuts only, and we take no cash"}
    target: request
    ref: home-service
    settles: what.hair
  - id: haircut
    category: elder
    also_in: [daily]
    icon: scissors
    audiences: [elder, resident]
    name: {zh: 理发, en: Haircut}
    line: {zh: 来驿站剪，也能上门, en: At the station or at your home}
    found_by: {zh: 剪头发 剃头, en: barber hairdresser haircuts}
    whom: {zh: 60 岁以上, en: Ages 60 and over}
    cost: {zh: 免费, en: Free}
    who: {zh: 便民服务队, en: The volunteer team}
    not_done: {zh: 只剪，不烫不染, en: "Cuts only, no perms or colour"}
    target: series
    ref: haircut-day
    ways:
      - {name: {zh: 来驿站, en: At the station}, series: [haircut-day, haircut-nails]}
      - {name: {zh: 上门, en: At home}, service: haircut-home}
  - id: nail-care
    category: elder
    icon: nails
    audiences: [elder, resident]
    name: {zh: 剪指甲、修脚, en: Nail care}
    line: {zh: 每月 20 日，卧床可上门, en: "On the 20th; we also visit the housebound"}
    found_by: {zh: 剪指甲 修脚 修甲, en: toenails feet}
    whom: {zh: 70 岁以上, en: Ages 70 and over}
    when: {zh: 每月 20 日 8:30–11:10, en: "The 20th, 8:30–11:10"}
    where: {zh: 一楼大厅；卧床的请办“上门服务”, en: "The hall; if bedridden, ask under Home visits"}
    cost: {zh: 免费, en: Free}
    who: {zh: 便民服务队, en: The volunteer team}
    not_done: {zh: 有糖尿病的，修脚前请先问医生, en: "If you have diabetes, please ask your doctor first"}
    target: series
    ref: haircut-nails
  - id: companion
    category: elder
    icon: users
    audiences: [elder, resident]
    name: {zh: 上门陪聊天, en: A friendly visit}
    line: {zh: 志愿者陪老人说话、读报、下棋, en: "A chat, the newspaper or a game of chess"}
    found_by: {zh: 陪伴 孤单 说话, en: lonely company}
    whom: {zh: 一个人住的老人, en: Older people who live alone}
    when: {zh: 工作日上门，一次约 1 小时, en: "On a working day, for about an hour"}
    where: {zh: 您家里, en: Your home}
    cost: {zh: 免费, en: Free}
    who: {zh: 志愿者两人同行, en: "Volunteers, in pairs"}
    not_done: {zh: 志愿者不收礼，也不卖东西, en: Our volunteers accept no gifts and sell nothing}
    target: request
    ref: home-service
    settles: what.company
  - id: home-repair
    category: daily
    also_in: [elder, report]
    icon: wrench
    name: {zh: 家电水电小修, en: Small repairs}
    line: {zh: 水龙头、插座、家电，人工免费, en: "Taps, sockets, appliances; labour is free"}
    found_by: {zh: 修东西 维修 报修 水管 马桶, en: fix mend plumber electrician}
    whom: {zh: 居民, en: Residents}
    when: {zh: 周二、周六上门；漏水 4 小时内到, en: "Tue and Sat; leaks within 4 hours"}
    where: {zh: 您家里, en: Your home}
    cost: {zh: 人工免费，配件照商店小票付钱, en: Free labour; parts at cost}
    who: {zh: 维修志愿队或师傅, en: Volunteers or a tradesperson}
    not_done: {zh: 燃气和承重墙我们修不了，请找专业师傅, en: Gas and load-bearing walls need a professional}
    target: request
    ref: home-repair
  - id: bath-home
    category: elder
    icon: bath
    audiences: [elder]
    name: {zh: 帮洗澡, en: Help with bathing}
    line: {zh: 第一次上门先看看情况, en: "The first visit is to see what is needed"}
    found_by: {zh: 助浴 擦身, en: baths shower wash}
    whom: {zh: 生活要人照顾的老人, en: Older people who need care}
    when: {zh: 工作日，时间您来选；第一次先看看情况, en: "On a working day you choose; the first visit is to see what is needed"}
    where: {zh: 您家里，请家里人陪着, en: "At home, with a relative there"}
    cost: {zh: 一次 40 元，到驿站交；家里困难的免费, en: "40 yuan, paid at the station; free if money is tight"}
    who: {zh: 安和养老服务中心, en: Anhe care centre}
    not_done: {zh: 请备好换洗衣服和毛巾；发烧或伤口没好，改天再洗, en: "Have clothes and towels ready; no bath with a fever or an open wound"}
    target: request
    ref: home-service
    settles: what.bath
  - id: nursing-home
    category: elder
    also_in: [health]
    icon: thermometer
    audiences: [elder]
    name: {zh: 上门护理, en: Nursing at home}
    line: {zh: 翻身、清洁、量体温, en: "Turning, washing, temperature"}
    found_by: {zh: 护工 照顾 卧床, en: carer nurse}
    whom: {zh: 生活要人照顾的老人, en: Older people who need care}
    when: {zh: 工作日，时间您来选；第一次先看看情况, en: "On a working day you choose; the first visit is to see what is needed"}
    where: {zh: 您家里, en: Your home}
    cost: {zh: 先说好价钱再做，到驿站交, en: "Agreed beforehand, paid at the station"}
    who: {zh: 安和养老服务中心, en: Anhe care centre}
    not_done: {zh: 只做日常护理，打针请去医院, en: "Everyday care only, no injections"}
    target: request
    ref: home-service
    settles: what.nursing
  - id: doctor-home
    category: elder
    also_in: [health]
    icon: stethoscope
    audiences: [elder]
    name: {zh: 医生上门, en: A doctor at home}
    line: {zh: 下不了楼，家庭医生来看, en: For those who cannot get out}
    found_by: {zh: 上门看病 上门诊疗 失能 出诊, en: housebound}
    whom: {zh: 卧床或下不了楼的老人, en: Older people who are housebound}
    when: {zh: 5 个工作日内，挑您方便的半天, en: "A half day of your choice within 5 working days"}
    where: {zh: 您家里, en: Your home}
    cost: {zh: 上门免费，药费照医保, en: The visit is free; medicines go through your insurance}
    who: {zh: 卫生服务站家庭医生, en: The health centre's family doctor}
    not_done: {zh: 请备好病历和正在吃的药；急病别等，请打 120, en: "Have your records and medicines ready; if it is urgent, call 120"}
    target: request
    ref: home-service
    settles: what.doctor
  - id: escort
    category: elder
    also_in: [health]
    icon: hospital
    audiences: [elder]
    name: {zh: 陪您看病, en: Company at the hospital}
    line: {zh: 提前 2 个工作日说, en: Book 2 working days ahead}
    found_by: {zh: 陪看病 陪诊 去医院 挂号, en: doctor}
    whom: {zh: 要人照顾或一个人住的老人, en: Older people who need care or live alone}
    when: {zh: 请提前 2 个工作日告诉我们, en: Book 2 working days ahead}
    where: {zh: 市里的医院，到家接送, en: "Hospitals in town, door to door"}
    cost: {zh: 陪同免费，挂号看病的钱自己付, en: "Free; you pay the hospital's own fees"}
    who: {zh: 陪诊志愿者, en: Escort volunteers}
    bring: {zh: 医保卡、病历, en: Your insurance card and medical records}
    not_done: {zh: 急病请打 120，或请身边的人打, en: "In an emergency call 120, or ask someone to"}
    target: request
    ref: escort
  - id: elder-fit
    category: elder
    icon: rail
    audiences: [elder]
    name: {zh: 居家安全检查, en: Home safety visit}
    line: {zh: 防老人摔倒：扶手、防滑、浴室, en: "Handrails, floors, bathroom"}
    found_by: {zh: 适老化改造 防摔 家里安不安全 让家里更安全, en: falls grab rails}
    whom: {zh: 家里有老人的, en: Households with older people}
    when: {zh: 工作日上门，来之前先联系您, en: "On a working day; we get in touch first"}
    where: {zh: 您家里, en: Your home}
    cost: {zh: 咨询免费, en: Advice is free}
    who: {zh: 居家安全小组, en: The home safety team}
    not_done: {zh: 我们把建议写给您，施工队请您自己选, en: "We write down our advice; you choose the builder"}
    target: request
    ref: elder-fit
  - id: care-bed
    category: elder
    also_in: [law]
    icon: bed
    audiences: [elder, family]
    name: {zh: 问养老院床位, en: Care home places}
    line: {zh: 有没有床、怎么收费, en: Vacancies and what they cost}
    found_by: {zh: 敬老院, en: nursing home}
    whom: {zh: 老人和家里人, en: Older people and their families}
    when: {zh: 服务台开着的时候, en: When the desk is open}
    where: {zh: 服务台, en: "The desk"}
    cost: {zh: 免费, en: Free}
    who: {zh: 安和养老服务中心, en: Anhe care centre}
    bring: {zh: 老人的病历（有就带上）, en: "Medical records, if you have them"}
    not_done: {zh: 我们帮您了解，合同请您自己签, en: "We explain the choices; you sign any contract yourself"}
  - id: key-keep
    category: daily
    also_in: [elder, affairs]
    icon: key
    name: {zh: 保管钥匙, en: Spare-key storage}
    line: {zh: 当面封好，只写编号, en: "Sealed in front of you, with a number"}
    whom: {zh: 一个人住的老人、白天家里没人的, en: "Older people living alone, families out at work"}
    when: {zh: 先说一声，我们和您约时间, en: "Tell us first and we'll arrange a time"}
    where: {zh: 一楼服务台, en: The desk}
    cost: {zh: 免费, en: Free}
    who: {zh: 服务台两人在场, en: "Two of our staff, together"}
    bring: {zh: 身份证（只看一眼，不复印）, en: Your ID card (we only look at it)}
    not_done: {zh: 钥匙上不写门牌，只交给您或您说好的人, en: The key carries no address and goes only to you or someone you name}
    target: request
    ref: key-keep
  - id: child-mind
    category: family
    icon: child
    audiences: [family, resident]
    name: {zh: 帮看孩子, en: Childminding}
    line: {zh: 每次不超过 2 小时, en: Two hours at most}
    found_by: {zh: 带孩子 带娃 托管, en: babysitting childcare}
    whom: {zh: 3–10 岁, en: Ages 3 to 10}
    when: {zh: 周二至周日 9:00–18:00, en: "Tue to Sun 9:00–18:00"}
    where: {zh: 儿童之家, en: Children's room}
    cost: {zh: 免费, en: Free}
    who: {zh: 儿童之家值班员, en: Children's room staff}
    bring: {zh: 水杯、接孩子的人的电话, en: "A water bottle, and a phone number for pickup"}
    not_done: {zh: 生病的孩子请在家休息, en: "If your child is ill, please keep them at home"}
    target: request
    ref: child-mind
  - id: lend-a-hand
    category: daily
    also_in: [elder, spaces]
    icon: hand
    name: {zh: 搭把手, en: A helping hand}
    line: {zh: 搬点东西、换灯泡、扶您下楼, en: "Help with lifting, light bulbs or stairs"}
    whom: {zh: 所有居民, en: All residents}
    when: {zh: 每天 9:00–20:00, en: "Daily 9:00–20:00"}
    where: {zh: 您家里或楼下, en: At home or downstairs}
    cost: {zh: 免费, en: Free}
    who: {zh: 邻里志愿者, en: Neighbour volunteers}
    not_done: {zh: 搬家这样的大活，我们帮不了, en: We cannot help with moving house}
    target: request
    ref: small-help
  - id: mediation
    category: law
    also_in: [spaces, report]
    icon: talk
    name: {zh: 邻里调解, en: Mediation}
    line: {zh: 闹了矛盾，帮您说和，替您保密, en: "Confidential help with disputes"}
    found_by: {zh: 吵架 纠纷, en: dispute quarrel}
    whom: {zh: 居民、商户, en: "Residents, shops"}
    when: {zh: 工作日；想约晚上，联系时说一声, en: "Working days; for an evening, tell us when we get in touch"}
    where: {zh: 梧桐和事室, en: Mediation room}
    cost: {zh: 免费, en: Free}
    who: {zh: 网格员；您同意了，才请调解员、民警、律师或邻居, en: "A community worker; a mediator, police officer, lawyer or neighbour only if you agree"}
    not_done: {zh: 双方都愿意才坐下来谈，我们不判谁对谁错, en: "We meet only if both sides agree, and we don't take sides"}
    target: request
    ref: mediation
  - id: law-advice
    category: law
    also_in: [affairs]
    icon: scales
    name: {zh: 法律咨询, en: Legal advice}
    line: {zh: 挑个日子，当面问律师, en: Pick a day to talk to a lawyer}
    found_by: {zh: 律师 打官司 欠薪, en: lawyer wages}
    whom: {zh: 居民、骑手、商户, en: "Residents, riders, shops"}
    when: {zh: 周四 14:00–17:00, en: "Thursdays 14:00–17:00"}
    where: {zh: 一楼共享会客厅, en: "Lounge, ground floor"}
    cost: {zh: 免费, en: Free}
    who: {zh: 法律服务站志愿律师, en: Volunteer lawyers}
    bring: {zh: 合同或票据, en: Contracts or receipts}
    not_done: {zh: 律师帮您出主意，不代写诉状, en: "The lawyers advise; they do not draft court papers"}
    target: series
    ref: law-thursday
  - id: policy-answer
    category: affairs
    also_in: [elder]
    icon: shield
    name: {zh: 问政策, en: Benefits advice}
    line: {zh: 社保、医保、养老、救助, en: "Pensions, health insurance, hardship"}
    found_by: {zh: 补贴 退休金 政策明白人, en: allowance}
    whom: {zh: 居民, en: Residents}
    when: {zh: 服务台开着就能问，也能约上门, en: "At the desk, or at home"}
    where: {zh: 服务台直接问；要上门，请先填写, en: "Ask at the desk, or request a home visit"}
    cost: {zh: 免费, en: Free}
    who: {zh: 懂政策的工作人员，能说方言, en: "Our advisers, in dialect if you like"}
    not_done: {zh: 能领多少各人不一样，服务台帮您算, en: "Amounts vary; the desk will work out yours"}
    target: request
    ref: policy-visit
  - id: children-home
    category: family
    icon: blocks
    audiences: [family, resident]
    name: {zh: 儿童之家, en: Children's room}
    line: {zh: 绘本、玩具、书桌, en: "Picture books, toys, desks"}
    whom: {zh: 3–12 岁；6 岁以下大人陪同, en: Ages 3 to 12; under 6 with an adult}
    when: {zh: 周二至周日 9:00–18:00, en: "Tue to Sun 9:00–18:00"}
    where: {zh: 学府苑 3 号楼一层, en: "Xuefu Garden, building 3"}
    cost: {zh: 免费, en: Free}
    who: {zh: 儿童之家值班员, en: Children's room staff}
    bring: {zh: 水杯, en: A water bottle}
    not_done: {zh: 这里不托管，要人看着请约帮看孩子；周一只开四点半课堂, en: "To leave a child, book childminding. On Mondays it opens only for the after-school class"}
  - id: reading-room
    category: spaces
    also_in: [family, borrow]
    icon: book
    name: {zh: 看书、借书, en: Library}
    line: {zh: 梧桐书院，一次 3 本，借 30 天, en: "3 books for 30 days"}
    found_by: {zh: 看书 借书 图书馆, en: reading}
    whom: {zh: 居民, en: Residents}
    when: {zh: 每天 9:00–20:00, en: "Daily 9:00–20:00"}
    where: {zh: 驿站二楼, en: Upstairs}
    cost: {zh: 免费, en: Free}
    who: {zh: 书院志愿者, en: Library volunteers}
    not_done: {zh: 座位大家用，请别占座, en: Please do not save seats}
  - id: shared-rooms
    category: spaces
    also_in: [borrow]
    icon: room
    name: {zh: 共享空间, en: Shared rooms}
    line: {zh: 借间屋子开会、排练，按小时约, en: "For meetings and rehearsals, by the hour"}
    whom: {zh: 居民、社团、商户, en: "Residents, clubs, shops"}
    when: {zh: 各间不一样，都从整点开始, en: "It depends on the room; bookings start on the hour"}
    where: {zh: 驿站和剧团小院, en: Station and Theatre Court}
    cost: {zh: 免费, en: Free}
    who: {zh: 值班员, en: Duty staff}
    not_done: {zh: 不能用来卖东西、办收费的课, en: "Not for selling, or for classes that charge"}
    target: rooms
  - id: jobs-board
    category: affairs
    icon: briefcase
    name: {zh: 家门口的工作, en: Jobs nearby}
    line: {zh: 看岗位，也帮商户招人, en: "For job seekers and employers"}
    found_by: {zh: 找工作 招工 招聘 就业, en: work employment}
    whom: {zh: 找工作的、招人的, en: "Job seekers, shops"}
    when: {zh: 随时看；岗位每 14 天核实一次, en: Any time; jobs are checked every 14 days}
    where: {zh: 驿站机或一楼服务台, en: Kiosk or desk}
    cost: {zh: 免费, en: Free}
    who: {zh: 帮忙找工作的社区工作者, en: Our jobs adviser}
    not_done: {zh: 这里的工作，社区都先问清楚了, en: We check every job before we list it}
    target: page
    ref: jobs
  - id: volunteer-join
    category: spaces
    icon: raise
    name: {zh: 当志愿者, en: Be a volunteer}
    line: {zh: 说说您会什么，也欢迎来当楼栋长, en: "Share a skill, or look after your building"}
    found_by: {zh: 志愿者 义工 我能帮忙, en: volunteer}
    whom: {zh: 居民、骑手、单位, en: "Residents, riders, firms"}
    when: {zh: 随时, en: Any time}
    where: {zh: 驿站机或服务台, en: Kiosk or desk}
    cost: {zh: 不花钱，也没有报酬, en: "Free to join, and unpaid"}
    who: {zh: 社区工作者, en: Community workers}
    not_done: {zh: 没空了说一声就行, en: You can stop whenever you like}
    target: request
    ref: skill-offer

  - id: heart-station
    special: true
    category: law
    also_in: [health, family]
    icon: heart
    name: {zh: 说说心里话, en: Counselling}
    line: {zh: 心里有事，找人聊聊，替您保密, en: "Someone to talk to, in confidence"}
    found_by: {zh: 心理 心烦 睡不着 舒心驿站, en: counselling stress}
    whom: {zh: 妇女、儿童和家庭, en: "Women, children, families"}
    when: {zh: 周二、周六，一次 50 分钟, en: "Tue and Sat, 50 minutes"}
    where: {zh: 联系时告诉您, en: We'll tell you when we get in touch}
    cost: {zh: 免费, en: Free}
    who: {zh: 心理咨询师志愿者, en: Volunteer counsellors}
    not_done: {zh: 这里陪您聊，看病开药请去医院, en: "We listen; for a diagnosis or medicine, please see a doctor"}
    target: request
    ref: heart-talk
  - id: rider-station
    special: true
    category: rider-care
    icon: cup
    name: {zh: 骑手歇脚处, en: Riders' rest stop}
    line: {zh: 不登记也能喝水、上厕所, en: "Water and toilets, just walk in"}
    found_by: {zh: 外卖 快递 环卫 休息 歇脚 小哥驿站 三送 暖新驿家, en: courier delivery}
    whom: {zh: 骑手·快递·环卫；居民也欢迎, en: "Riders, street cleaners; residents too"}
    when: {zh: 每天 6:00–24:00, en: "Daily 6:00–24:00"}
    where: {zh: 一楼东侧, en: "Ground floor, east side"}
    cost: {zh: 免费, en: Free}
    who: {zh: 商街一带的网格员, en: The arcade's community worker}
    not_done: {zh: 贵重东西请随身带，这里不过夜, en: "Keep valuables with you; we close at midnight"}
    target: page
    ref: facilities
  - id: fair-25
    special: true
    category: health
    also_in: [elder]
    icon: stall
    name: {zh: 医养大集, en: Health fair}
    line: {zh: 每月 25 日，体检、问诊、磨刀, en: "Check-ups and more, on the 25th"}
    found_by: {zh: 体检 看病 义诊 测骨密度 查眼底 中医 磨刀, en: check-ups checkups doctor}
    whom: {zh: 所有人, en: Everyone}
    when: {zh: 每月 25 日 8:30–11:30, en: "The 25th, 8:30–11:30"}
    where: {zh: 社区广场；下雨改到大厅, en: "Community square; the hall on wet days"}
    cost: {zh: 免费, en: Free}
    who: {zh: 卫生服务站和来帮忙的单位, en: The health centre and partners}
    bring: {zh: 医保卡, en: Your health insurance card}
    not_done: {zh: 大集上不开药，也不卖保健品, en: "No prescriptions, and nothing is sold"}
    target: series
    ref: fair-25
  - id: elder-univ-7
    special: true
    category: elder
    icon: cap
    audiences: [elder, resident]
    name: {zh: 老年大学月课, en: Seniors' college}
    line: {zh: 每月 7 日上午，40 人, en: "The 7th of each month, 40 places"}
    whom: {zh: 55 岁以上, en: Ages 55 and over}
    when: {zh: 每月 7 日 9:00–10:30, en: "The 7th, 9:00–10:30"}
    where: {zh: 一楼多功能厅, en: Ground-floor hall}
    cost: {zh: 免费, en: Free}
    who: {zh: 老年大学老师, en: College teachers}
    not_done: {zh: 不考试，也不推销任何东西, en: "No exams, and nobody will sell you anything"}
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
    who: {zh: 值班员和大学生志愿者, en: Staff and students}
    bring: {zh: 作业、水杯, en: "Homework, a water bottle"}
    not_done: {zh: 陪着写作业，不补课，不管晚饭, en: "Help with homework, but no tutoring and no supper"}
    target: series
    ref: half-past-four
  - id: curtain-watch
    special: true
    category: elder
    icon: window
    audiences: [elder, family]
    name: {zh: 看窗帘，报平安, en: Daily safety check}
    line: {zh: 窗帘两天没拉开，我们来敲门, en: We knock if curtains stay shut 2 days}
    found_by: {zh: 独居 蓝色守护, en: alone}
    whom: {zh: 一个人住的老人，自己或家里人同意就行, en: "Older people living alone, if they or their family agree"}
    when: {zh: 每天；窗帘两天没拉开，我们就来敲门, en: "Daily; if the curtains stay shut for two days, we knock"}
    where: {zh: 您家窗外, en: Outside your window}
    cost: {zh: 免费, en: Free}
    who: {zh: 网格员和志愿者, en: Community workers and volunteers}
    not_done: {zh: 只在窗外看一眼，不装摄像头, en: "We only look from outside; there are no cameras"}
    target: request
    ref: look-after
    settles: how.curtain
  - id: solo-care
    special: true
    category: elder
    icon: phone
    audiences: [elder, family]
    name: {zh: 定期看望老人, en: Regular checks on a senior}
    line: {zh: 一个人住的，每周上门、每天电话, en: "Living alone: a weekly visit, a daily call"}
    found_by: {zh: 独居 空巢 有人惦记, en: welfare call}
    whom: {zh: 一个人住的老人；家里人在外地也能放心, en: "Older people living alone; we keep distant family informed"}
    when: {zh: 每周上门一次，每天一个电话或短信, en: "One visit a week, one call or text a day"}
    where: {zh: 您家里, en: Your home}
    cost: {zh: 免费, en: Free}
    who: {zh: 那一片的网格员, en: "The community worker for that area"}
    not_done: {zh: 我们不是急救，身体不舒服请先打 120, en: "We are not an emergency service; if you feel ill, call 120"}
    target: request
    ref: look-after
  - id: live-room
    special: true
    category: spaces
    icon: video
    name: {zh: 梧桐直播间, en: Live stream}
    line: {zh: 每周五 19:00，五个栏目, en: "Fridays 19:00, five themes"}
    whom: {zh: 所有人，现场 12 个座位, en: "Everyone, 12 seats"}
    when: {zh: 每周五 19:00–20:00, en: "Fridays 19:00–20:00"}
    where: {zh: 二楼共享直播间, en: Studio upstairs}
    cost: {zh: 免费, en: Free}
    who: {zh: 直播小组, en: The studio team}
    not_done: {zh: 坐在现场可能入镜，不愿意请说一声, en: "You may be on camera; tell us if you would rather not"}
    target: series
    ref: live-friday
