# 队伍建设 The station's team structure. Staff enter who holds each role under 台账 → 网格队伍.
#   name         the collective name of the routines
#   requests     the requests that people use to volunteer; staff add them to the team from the request
#   posts        岗位 (roles). level is the area covered: community, grid, building or unit. Buildings with
#                nobody at building level are listed. courses: the person is 待培训 until these are completed.
#                per_grid: how many each grid's team needs (1+2+N); leave it out for the N
#   courses      培训. given_by is street, community or grid. holds_months: when it expires (default: never)
#   abilities    会什么, and backgrounds 来自: options to tap
#   routines     every is day, week, month, quarter or year. Set each_grid: true if each grid does it separately.
#                series: the event on whose dates it is done. After it is first recorded, staff are reminded
#                before it is due again, unless it is daily. Nobody is scored
roster:
  id: demo-roster
  name: {zh: 六个一, en: Routine tasks}
  requests: [post-offer, skill-offer]
  posts:
    - {id: secretary, level: community, name: {zh: 总网格长, en: Head of all areas}, line: {zh: 社区书记担任, en: The community secretary}, courses: [policy-basics, emergency-basics]}
    - {id: grid-head, level: grid, per_grid: 1, name: {zh: 网格长, en: Area leader}, line: {zh: 带一个网格的队伍, en: Leads an area's team}, courses: [policy-basics, emergency-basics]}
    - {id: full-time, level: grid, per_grid: 2, name: {zh: 专职网格员, en: Full-time officer}, line: {zh: 采集信息、排查隐患、调解, en: "Records, hazards, disputes"}, courses: [policy-basics, emergency-basics, platform-basics, shadowing]}
    - {id: part-time, level: grid, name: {zh: 兼职网格员, en: Part-time officer}, line: {zh: 顺路看看，有事上报, en: Keeps an eye out and reports}, courses: [grid-drill]}
    - {id: roving, level: grid, name: {zh: 流动网格员, en: Roving worker}, line: {zh: 骑手跑单时随手报, en: Riders who report problems on the go}, courses: [grid-drill]}
    - {id: volunteer-steward, level: grid, name: {zh: 志愿银发管家, en: Volunteer helper}, line: {zh: 培训后和老人结对, en: Paired with seniors after training}, courses: [elder-care]}
    - {id: building-head, level: building, name: {zh: 楼栋长, en: Building rep}, line: {zh: 一栋楼的事先找他, en: First contact for a building}}
    - {id: micro-head, level: building, name: {zh: 微网格长, en: Block rep}, line: {zh: 照单走访身边的住户, en: Visits the homes nearby}, courses: [short-talk]}
    - {id: unit-head, level: unit, name: {zh: 单元长, en: Stair rep}, line: {zh: 照应一个单元的邻居, en: Looks after one staircase}}
  courses:
    - {id: policy-basics, given_by: street, holds_months: 12, name: {zh: 政策法规, en: Policy and law}}
    - {id: emergency-basics, given_by: street, holds_months: 12, name: {zh: 应急处置, en: Emergencies}}
    - {id: platform-basics, given_by: street, name: {zh: 数字平台, en: The platform}}
    - {id: shadowing, given_by: community, name: {zh: 老带新跟班, en: Shadowing}}
    - {id: elder-care, given_by: community, holds_months: 24, name: {zh: 助老服务, en: Helping seniors}}
    - {id: grid-drill, given_by: grid, holds_months: 6, name: {zh: 现场演练, en: On-site drill}}
    - {id: short-talk, given_by: grid, name: {zh: 网格小课, en: Short talk}}
  abilities:
    - {id: first-aid, name: {zh: 急救, en: First aid}}
    - {id: mediating, name: {zh: 调解, en: Mediation}}
    - {id: mending, name: {zh: 水电维修, en: Repairs}}
    - {id: caring, name: {zh: 护理, en: Nursing}}
    - {id: explaining, name: {zh: 讲政策, en: Benefits}}
    - {id: driving, name: {zh: 开车, en: Driving}}
  backgrounds:
    - {id: from-office, name: {zh: 社区工作者, en: Community staff}}
    - {id: from-retired, name: {zh: 退休人员, en: Retired}}
    - {id: from-property, name: {zh: 物业人员, en: Property staff}}
    - {id: from-courier, name: {zh: 快递员、骑手, en: Rider}}
    - {id: from-institution, name: {zh: 卫生、养老机构, en: Clinic or care home}}
    - {id: from-resident, name: {zh: 热心居民, en: Resident}}
  routines:
    - {id: daily-round, every: day, each_grid: true, name: {zh: 一日一巡查, en: Daily round}}
    - {id: daily-note, every: day, each_grid: true, name: {zh: 一日一记录, en: Daily notes}}
    - {id: weekly-meeting, every: week, each_grid: true, name: {zh: 一周一碰面, en: Weekly meeting}}
    - {id: monthly-training, every: month, series: grid-council, name: {zh: 一月一培训, en: Monthly training}, line: {zh: 议事会散会后接着学, en: After the community meeting}}
    - {id: quarterly-review, every: quarter, name: {zh: 一季一考评, en: Quarterly review}, line: {zh: 一起说说走访、活动、上报、联系, en: "Visits, events, reports, contact"}}
    - {id: yearly-thanks, every: year, series: neighbours-day, name: {zh: 一年一表彰, en: Annual thank-you}, line: {zh: 赶得上就放在邻居节, en: Ideally on Neighbours' Day}}

requests:
  - id: post-offer
    category: give
    by_phone: true
    icon: steward
    name: {zh: 我来当楼栋长, en: Be a building rep}
    line: {zh: 也可以当单元长、兼职网格员, en: Or help in your building or area}
    found_by: {zh: 自荐 楼长 单元长 志愿银发管家 流动网格员 微网格长, en: join}
    whom: {zh: 住在这里、在这里上班的人, en: Anyone who lives or works here}
    when: {zh: 5 个工作日内联系, en: Contact within 5 working days}
    who: {zh: 社区工作者, en: Community workers}
    not_done: {zh: 不用打卡、拍照；没空了说一声就行, en: "No clocking in, no photos; stop whenever you like"}
    fields:
      - id: post
        kind: choice
        required: true
        label: {zh: 想做什么, en: What would you like to do?}
        options: [{id: building, name: {zh: 照应一栋楼, en: Help in my building}}, {id: unit, name: {zh: 照应一个单元, en: Help in my stairwell}}, {id: elders, name: {zh: 和老人结对, en: Help a senior}}, {id: roving, name: {zh: 跑单时随手报, en: Report on my rounds}}, {id: any, name: {zh: 都行, en: Anything}}]
      - {id: place, kind: place, place: building, class: staff, required: true, label: {zh: 您在哪栋楼, en: "Which building?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 5 个工作日内联系, en: Contact within 5 working days}, within: {unit: working-days, n: 5}}
    contact: {phone: required, name: full}
    wording:
      unrated: true
      filed: {name: {zh: 等社区联系, en: Awaiting contact}}
      taken: {name: {zh: 社区在了解, en: Looking into it}}
      done: {name: {zh: 商量好了, en: Agreed}, line: {zh: 谢谢您愿意出这份力。, en: Thank you for helping.}}
      refused: {name: {zh: 这次没排上, en: No vacancies just now}, line: {zh: 谢谢您的心意。有疑问，请问服务台。, en: Thank you for offering. Please ask at the desk if you have questions.}}
