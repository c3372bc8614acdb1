# 说明页 Information pages. A page has an id, an icon, a name, and sections with a heading and a body.
# lists: amenities or grids shows the station's list above the sections. Grids can also be found by estate.
# Start by saying who the page is for, and end with what to bring and where to go.
# A section with ref: ID is shown as a link to that page; older kiosks show its body instead.
# photo: ID shows a picture or comic above the sections. Define it under photos (walls.yaml); its name is read aloud.
# A section with request: ID has a row below its body that opens that request.
# appointment: ID gives the page a button that opens that event or request.
#
# 办事指南 The errand guide: a page with `card` says what to bring and where to go. Each of its keys is optional.
#   bring (one paper a line), where, when, phone, whom, takes, cost, note, topic
#   checked     the day you last checked it against the rules. Without it, the page calls itself general information
#   questions   1 to 6, each with a label and an optional hint. The answers are 是, 不是 and 说不准;
#               不是 leads to “You may not qualify yet”
#     options     2 to 4 answers instead of 是 and 不是, each with a name; unlikely: true leads to that result
#     otherwise   friendly advice shown with that result: what the visitor can do instead
# Answers are not stored. Do not promise money.
# The ages, periods and amounts below are examples; replace them with your city's.
pages:
  - id: facilities
    icon: cup
    name: {zh: 驿站设施, en: Facilities}
    line: {zh: 不收钱，谁来都能用, en: Free for everyone}
    lists: amenities
    sections:
      - heading: {zh: 怎么用, en: How to use them}
        body:
          zh: |
            拿来就用，不用问、不用签字。坏了、用完了说一声就行。
            药箱里有创可贴、碘伏、藿香正气、体温计，用了什么请记一下。
          en: |
            Help yourself: there's no need to ask or sign. Tell us if something is broken or has run out.
            The first-aid kit has plasters, iodine and a thermometer. Please note what you used.
        request: amenity-repair
  - id: grids
    icon: steward
    name: {zh: 找网格员, en: Your community workers}
    line: {zh: 社区分四片，每片都有人管, en: "Four neighbourhoods, each with its own contact"}
    found_by: {zh: 居委会 社区电话 微网格 一格一策 银发管家, en: contacts}
    lists: grids
    sections:
      - heading: {zh: 咱们社区, en: Our community}
        body: {zh: 住着 2980 户、8160 人，60 岁以上的占 28%。有 12 位网格员，有事就找他们。, en: "Home to 8,160 people in 2,980 households, 28% of them over 60. Our 12 community workers are here to help."}
      - heading: {zh: 有事先找谁, en: Who to ask first}
        body: {zh: 先找您那栋楼的楼栋长；办不了的，楼栋长交给网格员，网格员再交给社区。您也可以直接找网格员。, en: "Start with your building rep. If they can't help, they will ask your community worker, who can take it to our office. You can also go straight to your community worker."}
        request: steward-call
  - id: old-age
    also_in: [elder, affairs]
    icon: elder
    name: {zh: 高龄津贴, en: Old-age allowance}
    line: {zh: 给高龄老人的，家里人能代办, en: A relative can apply for you}
    photo: how-to-ask
    found_by: {zh: 老人补贴 老年补贴 长寿金, en: elderly seniors}
    sections:
      - heading: {zh: 是给谁的, en: Who it is for}
        body: {zh: 给本地户口的高龄老人。比如 80 岁起每月 100 元，90 岁起 200 元。这是举例，年龄和钱数请问一楼服务台。, en: "For older people registered here: for example, 100 yuan a month from 80 and 200 from 90. These are examples; ask the desk for ages and amounts."}
    card:
      topic: {zh: 老人, en: Seniors}
      checked: 2026-11-02
      bring: {zh: 老人的身份证、户口簿、银行卡, en: "Their ID, household register and bank card"}
      where: {zh: 一楼服务台, en: The ground-floor desk}
      questions:
        - label: {zh: 老人多大年纪了？, en: How old are they?}
          hint: {zh: 80 岁是举例，各地不一样, en: 80 is an example; it varies locally}
          options:
            - {name: {zh: 满 80 岁了, en: 80 or older}}
            - {name: {zh: 下个月满 80 岁, en: 80 next month}}
            - {name: {zh: 还没到, en: Younger}, unlikely: true}
          otherwise: {zh: 快满 80 岁时再来就行。别的老年优待，现在就可以问。, en: Come back shortly before the 80th birthday. You can ask about other help for older people now.}
        - label: {zh: 户口是本地的吗？, en: Is their hukou here?}
          otherwise: {zh: 一般在户口所在地领，我们可以帮您问那边。, en: It is usually paid where the household is registered. We can help you ask there.}
  - id: low-income
    also_in: [affairs]
    icon: bowl
    name: {zh: 低保, en: Income support}
    line: {zh: 日子紧就来问，有工作也能问, en: You can ask even if you work}
    found_by: {zh: 最低生活保障 特困 困难补助, en: dibao hardship welfare}
    sections:
      - heading: {zh: 是给谁的, en: Who it is for}
        body: {zh: 给人均收入低于本地标准的家庭，比如每人每月不到 900 元。这是举例，一楼服务台帮您算。, en: "For households whose income per person is below the local limit, say 900 yuan a month. This is an example; the desk works it out with you."}
    card:
      topic: {zh: 救助和助残, en: Hardship and disability}
      checked: 2026-11-02
      bring: {zh: 身份证、户口簿、家里的收入说明；看病、上学的单据也带上, en: "ID, household register, details of income, and any medical or school bills"}
      where: {zh: 一楼服务台, en: The ground-floor desk}
      questions:
        - label: {zh: 家里有人是本地户口吗？, en: Does anyone at home have a local hukou?}
          options:
            - {name: {zh: 有, en: "Yes"}}
            - {name: {zh: 没有, en: "No"}, unlikely: true}
          otherwise: {zh: 眼下有难处，可以问临时救助，外地户口也行。, en: "If times are hard, ask about emergency relief: it is also for people from elsewhere."}
        - label: {zh: 家里每人每月有多少收入？, en: Monthly income per person?}
          hint: {zh: 有工作也能问；900 元是举例, en: Working is fine; 900 is an example}
          options:
            - {name: {zh: 不到 900 元, en: Under 900 yuan}}
            - {name: {zh: 多一些，但看病上学花得多, en: "More, but high bills"}}
            - {name: {zh: 多不少, en: Well above that}, unlikely: true}
          otherwise: {zh: 家里突然遇到难处，还可以问临时救助。, en: "If you face a sudden hardship, ask about emergency relief."}
  - id: care-elsewhere
    also_in: [affairs, health]
    icon: hospital
    name: {zh: 医保异地备案, en: Care in another city}
    line: {zh: 去外地看病，先说一声, en: Register before you go}
    found_by: {zh: 异地就医 跨省 转诊, en: insurance province referral}
    sections:
      - heading: {zh: 是给谁的, en: Who it is for}
        body: {zh: 给交了医保、要在外地看病的人。先备案，在联网的医院就能刷医保卡。能报多少，请问一楼服务台。, en: "For insured people who need care in another place. Once registered, you can use your card at linked hospitals there. Ask the desk what is covered."}
    card:
      topic: {zh: 医保和健康, en: Health}
      checked: 2026-11-02
      bring: {zh: 身份证、医保卡；有转诊单也带上, en: "ID, insurance card, and a referral if you have one"}
      where: {zh: 一楼服务台, en: The ground-floor desk}
      questions:
        - label: {zh: 医保是在本市交的吗？, en: Are you insured in this city?}
          otherwise: {zh: 备案要找交医保的地方，多数在手机上就能办，我们教您。, en: "You register where you are insured, usually on your phone. We can show you how."}
        - label: {zh: 为什么去外地看病？, en: Why go elsewhere?}
          options:
            - {name: {zh: 要在外地长住, en: I will live there}}
            - {name: {zh: 医生让转过去, en: My doctor referred me}}
            - {name: {zh: 出门在外，或自己想去, en: "Travel, or my choice"}}
  - id: residence
    also_in: [affairs]
    icon: home
    name: {zh: 居住证, en: Residence permit}
    line: {zh: 从外地来，在这里常住, en: For Chinese citizens only}
    found_by: {zh: 暂住证 居住登记, en: migrant registration}
    sections:
      - heading: {zh: 是给谁的, en: Who it is for}
        body: {zh: 给户口在外地、在这里住了一段时间的人，比如登记满半年。这是举例，要住多久请问一楼服务台。外国人不办这个证，要在住下后 24 小时内到派出所登记。, en: "For Chinese citizens from elsewhere who have been registered here for a while, such as six months; ask the desk. Foreign nationals instead register their address at the police station within 24 hours of moving in."}
    card:
      topic: {zh: 户口和证件, en: ID and permits}
      checked: 2026-11-02
      bring: {zh: 身份证、照片，再带租房合同、劳动合同或学生证, en: "ID, a photo, and your lease, work contract or student card"}
      where: {zh: 一楼服务台, en: The ground-floor desk}
      questions:
        - label: {zh: 户口是外地的吗？, en: Is your hukou elsewhere?}
          otherwise: {zh: 本市户口一般用不着居住证。, en: "With a local hukou, you usually don't need a permit."}
        - label: {zh: 是半年以前登记住下的吗？, en: Registered here for six months?}
          hint: {zh: 半年是举例，各地不一样, en: An example; the period varies}
          otherwise: {zh: 还没登记的，今天就可以登记，从登记那天算起。, en: "If you haven't registered, you can do it today. The time counts from then."}
        - label: {zh: 是在这里工作、租住或上学吗？, en: "Do you work, rent or study here?"}
          hint: {zh: 有一样就行，自己的房子也算, en: "One is enough; owning counts, too"}
  - id: work-injury
    also_in: [rider-care]
    icon: scooter
    name: {zh: 新业态职业伤害保障, en: Injury cover for riders}
    line: {zh: 跑单受了伤，先看医生，再来问, en: "See a doctor first, then ask us"}
    found_by: {zh: 工伤 受伤 摔伤 职伤, en: hurt accident courier}
    sections:
      - heading: {zh: 是给谁的, en: Who it is for}
        body: {zh: 给在平台接单时受伤的骑手和司机。伤得重先打 120。请尽快在接单软件里报案，再到一楼服务台，我们帮您问。, en: "For riders and drivers hurt while working for a platform. If it is serious, call 120. Report it in your work app as soon as you can, then come to the desk."}
    card:
      topic: {zh: 工作就业, en: Work}
      checked: 2026-11-02
      bring: {zh: 身份证、接单记录、病历和发票；有事故认定书也带上, en: "ID, the order, medical records, receipts, and any police report"}
      where: {zh: 一楼服务台, en: The ground-floor desk}
      questions:
        - label: {zh: 您是在平台上接单的吗？, en: Do you work through a platform?}
          hint: {zh: 送餐、跑腿、开网约车、同城送货, en: "Meals, errands, rides or freight"}
          otherwise: {zh: 有单位的可以问工伤保险，我们帮您问。, en: "If you have an employer, we can help you ask about work injury insurance."}
        - label: {zh: 是跑单的时候受的伤吗？, en: Were you hurt on a job?}
          hint: {zh: 去取单、送完往回走，也请选“是”, en: Travelling to or from a job counts}
          otherwise: {zh: 看病的钱，还可以问医保和自己买的意外险。, en: Health insurance or your own accident cover may help with the bills.}
  - id: medical-claim
    icon: pill
    name: {zh: 医保报销, en: Claiming medical costs}
    card:
      topic: {zh: 医保和健康, en: Health}
      whom: {zh: 交了医保的人, en: People with health insurance}
      bring: {zh: "医保卡\n发票\n病历", en: "Insurance card\nReceipts\nMedical records"}
      where: {zh: 一楼服务台, en: The ground-floor desk}
  - id: long-term-care
    icon: bed
    name: {zh: 长期护理保险, en: Long-term care insurance}
    card:
      topic: {zh: 医保和健康, en: Health}
      whom: {zh: 卧床或生活要人照顾的人, en: People who are bedridden or need daily care}
      bring: {zh: "病历\n医保卡", en: "Medical records\nInsurance card"}
      where: {zh: 一楼服务台, en: The ground-floor desk}
      note: {zh: 家里人来办也行。, en: A relative can come instead.}
  - id: pension-check
    also_in: [elder]
    icon: scan
    name: {zh: 养老金资格认证, en: Pension eligibility check}
    card:
      topic: {zh: 社保, en: Social insurance}
      whom: {zh: 领养老金的人，每年一次, en: "People who draw a pension, once a year"}
      bring: {zh: 身份证, en: ID card}
      where: {zh: 一楼服务台, en: The ground-floor desk}
      note: {zh: 出门不方便，我们上门。, en: "If you can't get out, we'll come to you."}
  - id: self-employed-cover
    icon: umbrella
    name: {zh: 灵活就业人员参保, en: Insurance for the self-employed}
    card:
      topic: {zh: 社保, en: Social insurance}
      whom: {zh: 骑手、个体户、没有固定单位的人, en: Riders and the self-employed}
      bring: {zh: 身份证, en: ID card}
      where: {zh: 一楼服务台, en: The ground-floor desk}
  - id: emergency-relief
    icon: raise
    name: {zh: 临时救助, en: Emergency relief}
    card:
      topic: {zh: 救助和助残, en: Hardship and disability}
      whom: {zh: 家里突然遇到难处的人，外地来打工的也可以, en: "Anyone in sudden hardship, including workers from elsewhere"}
      bring: {zh: 身份证, en: ID card}
      where: {zh: 一楼服务台, en: The ground-floor desk}
  - id: disability-allowances
    icon: gift
    name: {zh: 残疾人两项补贴, en: Disability allowances}
    card:
      topic: {zh: 救助和助残, en: Hardship and disability}
      whom: {zh: 有残疾人证的人, en: People with a disability card}
      bring: {zh: "残疾人证\n身份证\n银行卡", en: "Disability card\nID card\nBank card"}
      where: {zh: 一楼服务台, en: The ground-floor desk}
  - id: new-lift
    icon: lift
    name: {zh: 老楼加装电梯, en: Adding a lift to an older building}
    card:
      topic: {zh: 住房和生活, en: Housing}
      whom: {zh: 没有电梯的楼里的业主, en: Owners in a building without a lift}
      bring: {zh: 身份证, en: ID card}
      where: {zh: 一楼服务台, en: The ground-floor desk}
      note: {zh: 请先和邻居商量，再来拿表。, en: "Talk to your neighbours first, then pick up the form."}
  - id: rider-info
    icon: pin
    name: {zh: 附近有什么, en: Nearby}
    line: {zh: 公厕、换电、停车、修车, en: "Toilets, batteries, parking, repair"}
    subjects: [vehicle-repair, scooter-battery]
    found_by: {zh: 厕所, en: toilet}
    sections:
      - heading: {zh: 公厕, en: Toilets}
        body: {zh: 本站开门就能用；菜市场东门 6:00–22:00；商街西口 24 小时。, en: "Here, while we are open; market east gate, 6:00–22:00; arcade west end, 24 hours."}
      - heading: {zh: 换电柜, en: Battery lockers}
        body: {zh: 本站东侧 12 格；望河路桥头 10 格。, en: 12 on the east side of the station; 10 at Wanghe bridge.}
      - heading: {zh: 停车和进门, en: Parking and gates}
        body:
          zh: |
            学府苑走东门，取餐架在门卫旁；彩虹家园 2 号门可骑进。
            剧团小院请推行。梧桐商街西口有 20 个临时车位，10 分钟内不贴条。
          en: |
            Xuefu Garden: east gate, shelf beside the guard. Rainbow Homes: ride in at gate 2.
            Theatre Court: please dismount. Arcade west end: 20 short-stay places, 10 minutes.
      - heading: {zh: 修车, en: Repair}
        body: {zh: 望河路 6 号，7:00–21:00；站里有充气筒和工具。, en: "6 Wanghe Road, 7:00–21:00; pump and tools here."}
      - heading: {zh: 吃饭, en: Meals}
        body: {zh: 社区食堂在菜市场旁边；自己带的饭，站里有微波炉。, en: "The community canteen is by the market. You can heat your own food here."}
      - heading: {zh: 有话当面说, en: Talk to us}
        body: {zh: 每周三 14:30 来小哥休息区，我们听您说，记下来，办完告诉您。, en: "Come to the riders' room on Wednesdays at 14:30. We listen, take notes and report back."}
        request: rider-voice
  - id: where-to-eat
    also_in: [elder]
    icon: bowl
    name: {zh: 社区食堂, en: Canteen}
    line: {zh: 在哪儿吃、多少钱, en: "Place, hours and prices"}
    subjects: [meals]
    found_by: {zh: 吃饭 订饭, en: food eat}
    sections:
      - heading: {zh: 在哪儿, en: Where and when}
        body: {zh: 在菜市场旁边，11:00–13:00、17:00–19:00 开饭，谁都能去。, en: "It is by the market, and is open to everyone 11:00–13:00 and 17:00–19:00."}
      - heading: {zh: 多少钱, en: Prices}
        body: {zh: 一份 12 元，60 岁以上 8 元。, en: "A meal costs 12 yuan, or 8 yuan from the age of 60."}
      - heading: {zh: 要送到家, en: Delivery}
        body: {zh: 驿站机上订不了饭。出门不方便的，请问工作人员。, en: "You cannot order at this kiosk. If you cannot get out, ask our staff."}
  - id: phone-lessons
    also_in: [elder]
    icon: touch
    name: {zh: 学用手机, en: Phone lessons}
    line: {zh: 工作人员当面教您, en: Our staff show you in person}
    subjects: [smartphone]
    found_by: {zh: 学手机, en: smartphone}
    sections:
      - heading: {zh: 怎么约, en: How it works}
        body: {zh: 在下面约个时间，到时带上手机来。, en: "Make an appointment below, and bring your phone."}
        request: appointment
  - id: for-children
    also_in: [family]
    icon: sprout
    name: {zh: 孩子去哪儿玩, en: Places for children}
    line: {zh: 屋里一处，屋外两处, en: "One indoors, two outside"}
    found_by: {zh: 童行 自然教育角 红色故事角, en: playground}
    sections:
      - heading: {zh: 儿童之家, en: Children's room}
        body: {zh: 学府苑 3 号楼一层，有绘本、玩具和书桌。周二至周日 9:00–18:00，周一只开四点半课堂。, en: "Xuefu Garden, building 3: picture books, toys and desks. Tue to Sun 9:00–18:00; Mondays only for the after-school class."}
      - heading: {zh: 自然教育角, en: Nature corner}
        body: {zh: 彩虹家园的花坛边，可以认叶子、种小葱。随时能去。, en: "By the flower beds at Rainbow Homes: learn about leaves and plant spring onions. Always open."}
      - heading: {zh: 红色故事角, en: Story corner}
        body: {zh: 学府苑的长廊里，有图画和长椅，周末有老人来讲过去的事。, en: "In the covered walk at Xuefu Garden, with pictures and benches. At weekends, older neighbours tell stories of the past."}
      - heading: {zh: 谁陪孩子, en: Who looks after them}
        body: {zh: 爱心守护者服务队、墨香书法队和社区便民服务队。假期的活动在“亲子活动”里约。, en: "The guardians' team, the calligraphy team and our neighbourhood helpers. Book holiday events under For children."}

  - id: young-people
    icon: lantern
    name: {zh: 年轻人和夜生活, en: Young people and evenings}
    line: {zh: 实践、夜市、工人文化宫, en: "Placements, night market, workers' club"}
    found_by: {zh: 大学生 实习 摆摊 夜市 文化宫, en: students stall}
    sections:
      - heading: {zh: 大学生实践, en: Student placements}
        body: {zh: 师范学院的同学来陪孩子写作业、教老人用手机。来过的可以开社会实践证明。, en: "Students of the teachers' college help with homework and with phones, and get a certificate for it."}
        request: volunteer-ask
      - heading: {zh: 河边夜市, en: Riverside night market}
        body: {zh: 望河路，每天 18:00–23:00。想摆摊、找活干，请告诉我们。, en: "Wanghe Road, daily 18:00–23:00. Tell us if you want a stall or a job."}
        request: biz-help
      - heading: {zh: 工人文化宫, en: Workers' club}
        body: {zh: 望河路 2 号，有球场和夜校，谁都能进。, en: "2 Wanghe Road: courts and evening classes, open to all."}

  - id: together
    icon: users
    name: {zh: 邻里一起, en: Neighbours}
    line: {zh: 志愿者、心愿、议事、调解, en: "Volunteers, wishes, teams, mediation"}
    sections:
      - {heading: {zh: 心愿墙, en: Wish board}, body: {zh: 许个小心愿，或者帮别人圆一个。, en: "Make a small wish, or grant one."}, ref: wishes}
      - {heading: {zh: 微实事, en: Improvements}, body: {zh: 院里想添点什么，做到哪一步了。, en: "Ideas for the estate, and their progress."}, ref: works}
      - {heading: {zh: 意见征集, en: Have your say}, body: {zh: 大家的事，大家商量。, en: "Shared issues, discussed together."}, ref: topics}
      - {heading: {zh: 队伍, en: Teams}, body: {zh: 来看、来学，或者请他们来。, en: "Watch, learn, or invite them."}, ref: teams}
      - {heading: {zh: 谁能帮什么, en: Who can help}, body: {zh: 单位和邻居能提供的场地、手艺和东西。, en: "Rooms, skills and things that partners and neighbours offer."}, ref: offers}
      - {heading: {zh: 家门口的岗位, en: Jobs nearby}, body: {zh: 社区核过的岗位，不收押金。, en: Checked by the community. No deposit.}, ref: jobs}
      - {heading: {zh: 捐的东西去哪了, en: Where donations go}, body: {zh: 每送出一批都有记录。, en: Every delivery is recorded.}, ref: donations}
      - {heading: {zh: 提的事怎么办, en: How things get done}, body: {zh: 五事工作法，一步一步说给您。, en: What happens when you raise an issue.}, ref: five-steps}
      - {heading: {zh: 年轻人和夜生活, en: Young people}, body: {zh: 实践、夜市、工人文化宫。, en: "Placements, night market, workers' club."}, ref: young-people}
      - {heading: {zh: 想出一份力, en: Lend a hand}, body: {zh: 有空就来，没空说一声。, en: Help whenever you have time.}, request: skill-offer}
      - {heading: {zh: 和邻居闹了矛盾, en: Trouble with a neighbour}, body: {zh: 双方都愿意，就坐下来谈。, en: We meet if both sides agree.}, request: mediation}

photos:
  - {id: how-to-ask, name: {zh: 带证件，到服务台，等消息, en: "Bring papers, visit the desk, hear back"}, picture: how-to-ask.png}
