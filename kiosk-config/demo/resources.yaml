# 需求与资源 Needs and offers: who needs what, who can help, and jobs nearby.
#
# matching   one per station. page: the page that the list of offers replaces. series: the meeting before
#            which staff are reminded to print the list. days: how long an offer entered by staff lasts
#            unless they renew it. forms: the requests that visitors use to offer something (skill marks
#            a skill). times: the answers that mean weekday, evening or weekend. Dates need no entry, and
#            an option with a grid's id means that grid. jobs: the same settings for jobs, with the request
#            for employers.
# helps      types of help. needs: the requests that count as needs of this type, or with answers
#            (QUESTION.OPTION) only those with one of these answers. Confidential requests never count.
#            offered: the same for the forms. request: the request that 我需要 opens.
# partners   合伙单位 and their ongoing offers. kind_of: one of the helps. An offer without grids or times
#            applies to all. The phone is the organisation's, and only staff see it.
#            routes: the requests that are suggested to this partner, in the given estates or in all. With
#            straight: true the hub passes them on by itself. member is then responsible (else the grid's
#            officer or the manager), and answer_minutes is the time to accept in.
matching:
  id: demo-matching
  page: offers
  series: grid-council
  days: 180
  forms: [{request: resource-offer}, {request: skill-offer, skill: true}, {request: donate}]
  times:
    - {time: weekday, answers: [when.weekday]}
    - {time: evening, answers: [when.evening]}
    - {time: weekend, answers: [when.weekend]}
  jobs: {page: jobs, request: biz-help, days: 14}

helps:
  - id: venue
    icon: room
    name: {zh: 场地, en: Space}
    request: resource-need
    needs:
      - {request: resource-need, answers: [what.space]}
      - {request: biz-help, answers: [about.space]}
    offered:
      - {request: resource-offer, answers: [what.space]}
  - id: equipment
    icon: toolbox
    name: {zh: 设备工具, en: Equipment}
    request: resource-need
    needs:
      - {request: resource-need, answers: [what.equipment]}
    offered:
      - {request: resource-offer, answers: [what.equipment]}
      - {request: donate, answers: [what.tools, what.aids]}
  - id: mending
    icon: wrench
    name: {zh: 维修, en: Repairs}
    request: home-repair
    needs:
      - {request: home-repair, answers: [what.leak, what.tap, what.power, what.light, what.appliance]}
      - {request: small-help, answers: [what.bulb]}
      - {request: elder-fit}
    offered:
      - {request: skill-offer, answers: [skill.repair]}
  - id: nursing-care
    icon: stethoscope
    name: {zh: 护理急救, en: Nursing}
    request: home-service
    needs:
      - {request: home-service, answers: [what.pressure, what.bath, what.nursing, what.doctor]}
    offered:
      - {request: skill-offer, answers: [skill.nursing, skill.doctor]}
  - id: grooming
    icon: scissors
    name: {zh: 理发修甲, en: Haircuts}
    request: home-service
    needs:
      - {request: home-service, answers: [what.hair, what.nails]}
    offered:
      - {request: skill-offer, answers: [skill.hair]}
  - id: counsel
    icon: scales
    name: {zh: 法律和手续, en: Law and paperwork}
    request: resource-need
    needs:
      - {request: resource-need, answers: [what.law]}
      - {request: errand-paper}
      - {request: biz-help, answers: [about.permit]}
    offered:
      - {request: skill-offer, answers: [skill.law]}
  - id: fellowship
    icon: heart
    name: {zh: 陪伴和文娱, en: Company}
    request: home-service
    needs:
      - {request: home-service, answers: [what.company]}
      - {request: resource-need, answers: [what.event]}
    offered:
      - {request: skill-offer, answers: [skill.arts]}
  - id: childcare
    icon: child
    name: {zh: 带孩子, en: Children}
    request: child-mind
    needs:
      - {request: child-mind}
      - {request: resource-need, answers: [what.lessons]}
    offered:
      - {request: skill-offer, answers: [skill.children, skill.teaching]}
  - id: carrying
    icon: scooter
    name: {zh: 接送、搬运、家务, en: Transport and chores}
    request: small-help
    needs:
      - {request: small-help, answers: [what.carry, what.stairs]}
      - {request: escort}
      - {request: home-service, answers: [what.chores]}
    offered:
      - {request: resource-offer, answers: [what.service]}
      - {request: skill-offer, answers: [skill.hands]}
  - id: things
    icon: box
    name: {zh: 衣物图书, en: Goods}
    request: resource-need
    needs:
      - {request: resource-need, answers: [what.goods]}
    offered:
      - {request: donate, answers: [what.clothes, what.books, what.food]}
  - id: safety
    icon: shield
    name: {zh: 平安宣传, en: Safety}
    request: resource-need
    needs:
      - {request: resource-need, answers: [what.talk]}
    offered:
      - {request: skill-offer, answers: [skill.patrol]}
  - id: sponsoring
    icon: gift
    name: {zh: 活动赞助, en: Sponsorship}
    request: resource-need
    needs:
      - {request: resource-need, answers: [what.sponsor]}
    offered:
      - {request: resource-offer, answers: [what.sponsor]}
  - id: other-help
    icon: hand
    name: {zh: 别的忙, en: Other help}
    request: resource-need
    needs:
      - {request: resource-need, answers: [what.other]}
      - {request: small-help, answers: [what.other]}
    offered:
      - {request: resource-offer, answers: [what.skill]}
      - {request: donate, answers: [what.other]}

partners:
  - id: health-post
    icon: hospital
    name: {zh: 卫生服务站, en: Health clinic}
    phone: 000-0201
    offers:
      - {id: nurse, name: {zh: 护士上门, en: A visiting nurse}, kind_of: nursing-care, skill: true, times: [weekday]}
      - {id: doctor, name: {zh: 家庭医生, en: A family doctor}, kind_of: nursing-care, skill: true, times: [weekday]}
      - {id: first-aid, name: {zh: 急救教员, en: First-aid trainer}, kind_of: safety, skill: true}
  - id: anhe-care
    icon: elder
    name: {zh: 安和养老服务中心, en: Anhe Care Centre}
    phone: 000-0202
    offers:
      - {id: wheelchairs, name: {zh: 轮椅 4 辆, en: 4 wheelchairs}, kind_of: equipment}
      - {id: clippers, name: {zh: 理发工具, en: Barber's kit}, kind_of: grooming, grids: [g1, g2]}
      - {id: kitchen, name: {zh: 厨房, en: Kitchen}, kind_of: venue, grids: [g1], times: [weekend]}
  - id: police-post
    icon: shield
    name: {zh: 梧桐派出所, en: Wutong Police}
    phone: 000-0203
    offers:
      - {id: boards, name: {zh: 宣传栏, en: Notice boards}, kind_of: safety}
  - id: law-post
    icon: scales
    name: {zh: 法律服务站, en: Legal Aid Office}
    phone: 000-0204
    offers:
      - {id: lawyer, name: {zh: 律师, en: A lawyer}, kind_of: counsel, skill: true, times: [weekday]}
  - id: heating-post
    icon: warm
    name: {zh: 城北热力服务点, en: North Heating}
    phone: 000-0205
    offers:
      - {id: electrician, name: {zh: 电工, en: An electrician}, kind_of: mending, skill: true, times: [weekday, weekend]}
  - id: xunda
    icon: scooter
    name: {zh: 迅达快递示范站, en: Xunda Couriers}
    phone: 000-0206
    offers:
      - {id: van, name: {zh: 面包车, en: Van}, kind_of: carrying, times: [evening, weekend]}
  - id: corner-lab
    icon: bulb
    name: {zh: 街角众创空间, en: Corner Workspace}
    phone: 000-0207
    offers:
      - {id: hall, name: {zh: 会议厅, en: Meeting hall}, kind_of: venue, times: [weekday]}
      - {id: printer, name: {zh: 打印机, en: Printer}, kind_of: equipment, times: [weekday]}
      - {id: streaming, name: {zh: 直播设备, en: Streaming kit}, kind_of: equipment}
  - id: second-school
    icon: cap
    name: {zh: 第二小学, en: No. 2 Primary School}
    phone: 000-0208
    offers:
      - {id: playground, name: {zh: 操场, en: Playground}, kind_of: venue, times: [weekend]}
      - {id: auditorium, name: {zh: 礼堂, en: Assembly hall}, kind_of: venue, times: [evening, weekend]}
      - {id: nursery, name: {zh: 孩子种菜的苗圃, en: A garden for children}, kind_of: childcare, grids: [g4]}
  - id: teachers-college
    icon: book
    name: {zh: 师范学院实践基地, en: Teachers' College}
    phone: 000-0209
    offers:
      - {id: psychologist, name: {zh: 心理师陪您聊聊, en: A chat with a counsellor}, kind_of: fellowship, skill: true, times: [weekend]}
      - {id: library, name: {zh: 图书, en: Books}, kind_of: things}
  - id: arcade-shops
    icon: shop
    name: {zh: 梧桐商街商户联盟, en: Arcade Shops}
    phone: 000-0210
    offers:
      - {id: parking, name: {zh: 停车位 20 个, en: 20 parking places}, kind_of: venue, grids: [g3], times: [evening]}
      - {id: sound, name: {zh: 音响, en: Sound system}, kind_of: equipment}
      - {id: stage, name: {zh: 赞助舞台和奖品, en: A stage and prizes}, kind_of: sponsoring}
  - id: wutong-property
    icon: building
    name: {zh: 梧桐物业, en: Wutong Property}
    phone: 000-0211
    routes:
      - {request: property, estates: [lane-houses], straight: true}
      - {request: property}
  - id: zhang-repairs
    icon: wrench
    name: {zh: 张师傅水电维修, en: Zhang's Repairs}
    phone: 000-0212
    routes:
      - {request: home-repair}

requests:
  - id: resource-offer
    category: give
    by_phone: true
    icon: puzzle
    name: {zh: 我能出场地、设备, en: Offer space or tools}
    line: {zh: 场地、设备、技术，5 个工作日联系, en: "Space, tools, skills: 5 working days"}
    found_by: {zh: 合伙人 共建 赞助, en: partner sponsor}
    whom: {zh: 单位和居民, en: Firms and residents}
    when: {zh: 5 个工作日内联系, en: Contact within 5 working days}
    who: {zh: 社区工作者, en: Community workers}
    not_done: {zh: 清单上不写您的姓名和电话, en: "The list does not show your name or phone"}
    fields:
      - id: what
        kind: choices
        required: true
        min: 1
        max: 4
        label: {zh: 能提供什么, en: "What can you offer?"}
        options: [{id: service, name: {zh: 服务, en: A service}}, {id: space, name: {zh: 场地, en: Space}}, {id: equipment, name: {zh: 设备, en: Equipment}}, {id: skill, name: {zh: 技术, en: Know-how}}, {id: sponsor, name: {zh: 赞助活动, en: Sponsorship}}]
      - id: when
        kind: choice
        required: true
        label: {zh: 什么时候, en: "When?"}
        options: [{id: weekday, name: {zh: 工作日, en: Weekdays}}, {id: evening, name: {zh: 晚上, en: Evenings}}, {id: weekend, name: {zh: 周末, en: Weekends}}, {id: any, name: {zh: 都行, en: Any time}}]
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 5 个工作日内联系, en: Contact within 5 working days}, within: {unit: working-days, n: 5}, days_after_contact: 10}
    contact: {phone: required, name: full}
    wording:
      unrated: true
      filed: {name: {zh: 等社区联系, en: Awaiting contact}}
      taken: {name: {zh: 社区在了解, en: Looking into it}}
      done: {name: {zh: 登记好了, en: Registered}, line: {zh: 谢谢您。有人用得上，社区再联系您。, en: Thank you. We will get in touch when someone needs it.}}
      refused: {name: {zh: 这次用不上, en: Not needed now}, line: {zh: 谢谢您的心意。有疑问，请问服务台。, en: Thank you for offering. Please ask at the desk if you have questions.}}

  - id: skill-offer
    category: give
    by_phone: true
    icon: raise
    name: {zh: 当志愿者, en: Be a volunteer}
    line: {zh: 说说您会什么，也欢迎来当楼栋长, en: "Share a skill, or look after your building"}
    found_by: {zh: 志愿者 报名 技能 我有特长 流动网格员, en: skills volunteer}
    whom: {zh: 居民、骑手, en: "Residents, riders"}
    when: {zh: 5 个工作日内联系, en: Contact within 5 working days}
    who: {zh: 社区工作者, en: Community workers}
    not_done: {zh: 清单上不写您的姓名和电话, en: "The list does not show your name or phone"}
    fields:
      - id: skill
        kind: choices
        required: true
        min: 1
        max: 4
        label: {zh: 能帮什么, en: "How can you help?"}
        options: [{id: repair, name: {zh: 维修, en: Repairs}}, {id: hair, name: {zh: 理发, en: Haircuts}}, {id: nursing, name: {zh: 护理, en: Nursing}}, {id: law, name: {zh: 法律, en: Law}}, {id: arts, name: {zh: 文艺, en: Arts}}, {id: children, name: {zh: 带孩子, en: Children}}, {id: patrol, name: {zh: 巡逻, en: Patrols}}, {id: head, name: {zh: 想当楼栋长, en: Building rep}}, {id: doctor, name: {zh: 看病, en: Medicine}}, {id: teaching, name: {zh: 教课, en: Teaching}}, {id: hands, name: {zh: 出力就行, en: General help}}]
      - id: when
        kind: choice
        required: true
        label: {zh: 什么时候有空, en: "When are you free?"}
        options: [{id: weekday, name: {zh: 工作日, en: Weekdays}}, {id: evening, name: {zh: 晚上, en: Evenings}}, {id: weekend, name: {zh: 周末, en: Weekends}}]
      - id: grid
        kind: choice
        label: {zh: 想去哪一片帮忙, en: "Which area?"}
        options: [{id: g1, name: {zh: 银发网格, en: Silver neighbourhood}}, {id: g2, name: {zh: 文艺网格, en: Arts area}}, {id: g3, name: {zh: 新兴网格, en: Arcade area}}, {id: g4, name: {zh: 童行网格, en: Family area}}]
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 5 个工作日内联系, en: Contact within 5 working days}, within: {unit: working-days, n: 5}, days_after_contact: 10}
    contact: {phone: required, name: full}
    wording:
      unrated: true
      filed: {name: {zh: 等社区联系, en: Awaiting contact}}
      taken: {name: {zh: 社区在了解, en: Looking into it}}
      done: {name: {zh: 登记好了, en: Registered}, line: {zh: 谢谢您。有人用得上，社区再联系您。, en: Thank you. We will get in touch when someone needs it.}}
      refused: {name: {zh: 这次用不上, en: Not needed now}, line: {zh: 谢谢您的心意。有疑问，请问服务台。, en: Thank you for offering. Please ask at the desk if you have questions.}}

  - id: donate
    category: give
    by_phone: true
    icon: box
    name: {zh: 捐东西, en: Donate items}
    line: {zh: 不收现金；送出去都有记录, en: "No cash; every delivery is recorded"}
    found_by: {zh: 捐衣服 捐书 旧衣服 捐物, en: clothes}
    whom: {zh: 单位和居民, en: Firms and residents}
    when: {zh: 3 个工作日内和您约时间, en: We'll arrange a time within 3 working days}
    who: {zh: 社区工作者, en: Community workers}
    not_done: {zh: 现金、药和过期的食品，我们不能收, en: "No cash, medicine or expired food"}
    fields:
      - id: what
        kind: choice
        required: true
        label: {zh: 是什么, en: "What is it?"}
        options: [{id: clothes, name: {zh: 衣被, en: Clothes and bedding}}, {id: books, name: {zh: 图书文具, en: Books and pens}}, {id: food, name: {zh: 米面油, en: "Rice, flour, oil"}}, {id: tools, name: {zh: 工具家电, en: Tools and appliances}}, {id: aids, name: {zh: 轮椅拐杖, en: "Wheelchair, crutches"}}, {id: other, name: {zh: 别的，联系时再说, en: Something else}}]
      - id: state
        kind: choice
        required: true
        label: {zh: 有多新, en: "What condition is it in?"}
        options: [{id: new, name: {zh: 全新, en: New}}, {id: good, name: {zh: 很好, en: Good}}, {id: used, name: {zh: 能用, en: Usable}}]
      - {id: count, kind: number, min: 1, max: 200, required: true, label: {zh: 多少件, en: "How many?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 3 个工作日内和您约时间, en: We'll arrange a time within 3 working days}, within: {unit: working-days, n: 3}, days_after_contact: 10}
    contact: {phone: required, name: surname}
    wording:
      unrated: true
      filed: {name: {zh: 等社区联系, en: Awaiting contact}}
      taken: {name: {zh: 社区在安排, en: Being arranged}}
      done: {name: {zh: 登记好了, en: Registered}, line: {zh: 谢谢您。送出去都有记录，可以到服务台看。, en: Thank you. The desk can show you the record of deliveries.}}
      refused: {name: {zh: 这次用不上, en: Not needed now}, line: {zh: 谢谢您的心意。有疑问，请问服务台。, en: Thank you for offering. Please ask at the desk if you have questions.}}

  - id: resource-need
    category: voice
    also_in: [spaces]
    by_phone: true
    icon: search
    name: {zh: 帮我找场地、帮手, en: Find a venue or helpers}
    line: {zh: 场地、设备、帮手，5 个工作日回话, en: "We'll look for you: 5 working days"}
    found_by: {zh: 需求 需求清单 家教, en: need tutor}
    whom: {zh: 居民、队伍、商户, en: "Residents, teams, shops"}
    when: {zh: 5 个工作日内回话, en: Answered within 5 working days}
    cost: {zh: 免费, en: Free}
    who: {zh: 社区工作者、合伙单位和热心邻居, en: "Community workers, partners and neighbours"}
    fields:
      - id: what
        kind: choice
        required: true
        label: {zh: 需要什么, en: "What do you need?"}
        options:
          - {id: space, name: {zh: 场地, en: Space}}
          - {id: equipment, name: {zh: 设备工具, en: Equipment}}
          - {id: goods, name: {zh: 衣物图书, en: Clothes or books}}
          - {id: law, name: {zh: 讲法律的人, en: A talk on the law}}
          - {id: talk, name: {zh: 讲安全的人, en: A safety talk}}
          - {id: lessons, name: {zh: 教孩子的人, en: Lessons for children}}
          - {id: event, name: {zh: 办活动的帮手, en: Help with an event}}
          - {id: sponsor, name: {zh: 活动赞助, en: A sponsor}}
          - {id: other, name: {zh: 别的, en: Something else}}
      - {id: words, kind: text, required: true, max: 500, asked_if: what.other, label: {zh: 还需要什么, en: "What do you need?"}}
      - id: when
        kind: choice
        required: true
        label: {zh: 什么时候, en: "When?"}
        options: [{id: weekday, name: {zh: 工作日, en: Weekdays}}, {id: evening, name: {zh: 晚上, en: Evenings}}, {id: weekend, name: {zh: 周末, en: Weekends}}, {id: any, name: {zh: 都行, en: Any time}}]
      - {id: house, kind: place, place: building, class: staff, required: true, label: {zh: 您在哪栋楼, en: "Which building?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 5 个工作日内回话, en: Answered within 5 working days}, within: {unit: working-days, n: 5}, days_after_contact: 10}
    contact: {phone: required, name: surname}

pages:
  - id: offers
    icon: gift
    name: {zh: 谁能帮什么, en: Who can help}
    line: {zh: 资源共享清单, en: What is shared here}
    found_by: {zh: 资源共享 合伙人 借场地 共建 合伙单位, en: partners sharing}
    sections:
      - heading: {zh: 资源共享清单, en: What is shared here}
        body: {zh: 合伙单位和邻居愿意出场地、设备和手艺。需要什么，或者想出份力，请告诉服务台。, en: "Partners and neighbours offer space, equipment and skills. Tell the desk what you need, or what you can give."}
  - id: jobs
    icon: briefcase
    name: {zh: 家门口的岗位, en: Jobs nearby}
    line: {zh: 社区核实过，不收押金, en: Checked by us. No deposit.}
    found_by: {zh: 找工作 找活 招聘 招工 打工 兼职 零工, en: work vacancies}
    sections:
      - heading: {zh: 想找活, en: Looking for work}
        body: {zh: 服务台有社区核实过的岗位。谁要押金、扣证件，都别给。, en: Ask at the desk for jobs we've checked. Never pay a deposit or hand over your ID.}
