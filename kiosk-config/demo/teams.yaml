# 活动和队伍 Teams, event records and broadcasts.
#
# teams: id, icon, name (≤14), line (≤28), members (how many), works (what it performs or does)
#   page: the page that the list of teams replaces; kiosks on earlier releases show its text
#   performs: true for an arts team
#   meet, learn: {series: [event ids]}: where to watch or meet the team (来看), and where to learn (来学)
#   request, join: the requests for inviting and for joining it. settles: FIELD.OPTION answers that question in both
# occasions: types of event. After each event, staff record its attendance, its length and a summary.
#   A station without occasions has no event records and no volunteer list.
#   series: the events of this type. Without it, the occasion is not on any calendar, and staff can
#     add volunteer hours to it by hand. Any event can be recorded
#   sayings: up to 6 ready-made summaries (≤40)
#   page: the page that shows recent records above its text. The pages of its events link to it,
#     and so does the page of its request
#   confidential: true means that it is counted but not published, as with confidential events
# broadcasts: series; live and replay: the web addresses for the QR codes; themes
#   programme: {date, subject (≤28), live, replay}: the details of one date
teams:
  - id: opera-group
    page: teams
    icon: fan
    name: {zh: 戏曲队, en: Opera troupe}
    line: {zh: 从 40 多位戏迷唱起来的, en: Started by about forty opera lovers}
    performs: true
    members: 80
    works: {zh: 豫剧《花木兰》选段、曲剧《卷席筒》选段、自编小戏《楼道里的灯》等约 40 个节目, en: "About 40 works: Henan opera, Quju and short plays of their own"}
    meet: {series: [feast-show, court-show]}
    learn: {series: [opera-corner]}
    request: invite-show
    join: join-arts
    settles: team.opera

  - id: choir-group
    page: teams
    icon: music
    name: {zh: 合唱队, en: Choir}
    line: {zh: 不看基础，爱唱就来, en: No training needed}
    performs: true
    members: 46
    works: {zh: 《茉莉花》、《梧桐树下》、老歌联唱, en: "Folk songs, old favourites, a song of our own"}
    meet: {series: [feast-show, neighbours-day]}
    learn: {series: [choir]}
    request: invite-show
    join: join-arts
    settles: team.choir

  - id: dance-group
    page: teams
    icon: dance
    name: {zh: 舞蹈队, en: Dancers}
    line: {zh: 民族舞、广场舞都跳, en: Folk and outdoor dancing}
    performs: true
    members: 24
    works: {zh: 扇子舞、《春到小院》, en: "A fan dance, Spring in the Court"}
    meet: {series: [feast-show, neighbours-day]}
    learn: {series: [dance-team]}
    request: invite-show
    join: join-arts
    settles: team.dance

  - id: fashion-group
    page: teams
    icon: hanger
    name: {zh: 模特队, en: Fashion show group}
    line: {zh: 平均 66 岁，走得精神, en: Average age 66}
    performs: true
    members: 16
    works: {zh: 旗袍秀、旧衣改造秀, en: Qipao and upcycled fashion shows}
    meet: {series: [neighbours-day]}
    learn: {series: [open-rehearsal]}
    request: invite-show
    join: join-arts
    settles: team.fashion

  - id: taichi-group
    page: teams
    icon: sun
    name: {zh: 太极队, en: Tai chi}
    line: {zh: 每天早上在广场练, en: On the square each morning}
    performs: true
    members: 30
    works: {zh: 二十四式太极拳、太极扇, en: "The 24 forms, tai chi with fans"}
    meet: {series: [court-show]}
    learn: {series: [open-rehearsal]}
    request: invite-show
    join: join-arts
    settles: team.taichi

  - id: band-group
    page: teams
    icon: speaker
    name: {zh: 器乐队, en: Band}
    line: {zh: 二胡、笛子、电子琴, en: "Erhu, flute, keyboard"}
    performs: true
    members: 12
    works: {zh: 器乐合奏《喜洋洋》，也给戏曲队伴奏, en: "Festive tunes; they also play for the opera"}
    meet: {series: [feast-show]}
    learn: {series: [opera-corner]}
    request: invite-show
    join: join-arts
    settles: team.band

  - id: recital-group
    page: teams
    icon: book
    name: {zh: 朗诵队, en: Poetry group}
    line: {zh: 老人孩子同台, en: Old and young on one stage}
    performs: true
    members: 18
    works: {zh: 古诗词、少儿朗诵, en: "Old poems, children's recitals"}
    meet: {series: [neighbours-day]}
    learn: {series: [open-rehearsal]}
    request: invite-show
    join: join-arts
    settles: team.recital

  - id: clappers-group
    page: teams
    icon: megaphone
    name: {zh: 快板队, en: Clappers}
    line: {zh: 身边的事，编成快板, en: Local news in rhyme}
    performs: true
    members: 9
    works: {zh: 《来电别急着信》、《垃圾分类歌》, en: Rhymes on phone scams and sorting waste}
    meet: {series: [feast-show, court-show]}
    learn: {series: [open-rehearsal]}
    request: invite-show
    join: join-arts
    settles: team.clappers

  - id: yangge-group
    page: teams
    icon: lantern
    name: {zh: 秧歌队, en: Yangge}
    line: {zh: 过年过节打头阵, en: They lead every festival}
    performs: true
    members: 28
    works: {zh: 大秧歌、腰鼓, en: Yangge and waist drums}
    meet: {series: [feast-show]}
    learn: {series: [open-rehearsal]}
    request: invite-show
    join: join-arts
    settles: team.yangge

  - id: nursing-group
    page: teams
    icon: stethoscope
    name: {zh: 护理队, en: Nurses}
    line: {zh: 退休护士和卫生站护士, en: Working and retired nurses}
    members: 8
    works: {zh: 量血压、测血糖、教家属照顾卧床老人, en: "Blood pressure, blood sugar, care at home"}
    meet: {series: [fair-25, doctor-day]}
    request: invite-team
    join: join-helpers
    settles: team.nursing

  - id: pharmacy-group
    page: teams
    icon: pill
    name: {zh: 用药队, en: Pharmacists}
    line: {zh: 帮您理一理家里的药, en: Help sorting out your medicines}
    members: 5
    works: {zh: 看药有没有过期、能不能一起吃, en: Checks for expired or clashing medicines}
    meet: {series: [fair-25]}
    request: invite-team
    join: join-helpers
    settles: team.pharmacy

  - id: mind-group
    page: teams
    icon: heart
    name: {zh: 心理队, en: Counsellors}
    line: {zh: 说的话不外传, en: What you say stays private}
    members: 6
    works: {zh: 讲减压小课、陪着聊聊, en: "Talks on stress, a listening ear"}
    meet: {series: [fair-25]}
    request: invite-team
    join: join-helpers
    settles: team.mind

  - id: law-group
    page: teams
    icon: scales
    name: {zh: 法律队, en: Lawyers}
    line: {zh: 律师和退休法官, en: Lawyers and retired judges}
    members: 7
    works: {zh: 讲合同、继承、劳动权益, en: "Contracts, wills, rights at work"}
    meet: {series: [fair-25]}
    learn: {series: [micro-class]}
    request: invite-team
    join: join-helpers
    settles: team.law

  - id: repair-group
    page: teams
    icon: wrench
    name: {zh: 维修队, en: Repairers}
    line: {zh: 电工、水工、钳工, en: "Electricians, plumbers, fitters"}
    members: 11
    works: {zh: 修小家电、磨刀、修伞, en: "Small appliances, knives, umbrellas"}
    meet: {series: [fair-25]}
    request: invite-team
    join: join-helpers
    settles: team.repair

  - id: barber-group
    page: teams
    icon: scissors
    name: {zh: 理发队, en: Barbers}
    line: {zh: 便民服务队里的理发师傅, en: "Our volunteer barbers"}
    members: 6
    works: {zh: 给老人理发、修甲, en: Hair and nails for older people}
    meet: {series: [haircut-day, haircut-nails]}
    request: invite-team
    join: join-helpers
    settles: team.barber

  - id: children-group
    page: teams
    icon: child
    name: {zh: 护苗队, en: For children}
    line: {zh: 爱心守护者服务队的老师和大学生, en: "Teachers and students of the guardians' team"}
    members: 14
    works: {zh: 陪写作业、带手工、讲安全, en: "Homework, crafts, staying safe"}
    meet: {series: [clay-time]}
    learn: {series: [nature-class]}
    request: invite-team
    join: join-helpers
    settles: team.children

  - id: culture-group
    page: teams
    icon: brush
    name: {zh: 文艺辅导队, en: Art tutors}
    line: {zh: 剧团演员和墨香书法队的老师, en: "Actors, and teachers of the calligraphy team"}
    members: 9
    works: {zh: 帮着排节目、写春联, en: They coach acts and write couplets}
    learn: {series: [calligraphy]}
    request: invite-team
    join: join-helpers
    settles: team.culture

  - id: patrol-group
    page: teams
    icon: shield
    name: {zh: 巡逻队, en: Patrol}
    line: {zh: 晚上在小区转一转, en: Evening rounds}
    members: 20
    works: {zh: 查楼道杂物、飞线充电，给活动维持秩序, en: "Blocked stairs, unsafe charging, order at events"}
    meet: {series: [fire-drill]}
    request: invite-team
    join: join-helpers
    settles: team.patrol

  - id: fraud-group
    page: teams
    icon: lock
    name: {zh: 防诈骗队, en: Anti-fraud team}
    line: {zh: 民警和银行职员, en: Police and bank staff}
    subjects: [fraud]
    members: 8
    works: {zh: 讲新骗局，帮您看看可疑的短信, en: "New scams, suspicious messages"}
    meet: {series: [fair-25]}
    learn: {series: [micro-class]}
    request: invite-team
    join: join-helpers
    settles: team.fraud

occasions:
  - id: guest-show
    icon: stage
    name: {zh: 送演出上门, en: Visiting performances}
    sayings:
      - {zh: 到养老院演了一场，老人们跟着唱, en: "We performed at the care home, and everyone sang along"}
      - {zh: 在楼院里演了一场，街坊坐满了, en: "We performed in a courtyard, with every seat taken"}
      - {zh: 进学校演了一场，孩子们上台学了两句, en: "We performed at a school, and the children had a go"}
  - id: team-service
    icon: raise
    name: {zh: 志愿服务, en: Volunteering}
    sayings:
      - {zh: 进楼院摆了服务摊，来问的都答上了, en: We ran a courtyard stall and helped everyone who came}
      - {zh: 给街坊讲了一课，大家问得很细, en: "A talk for neighbours, with many questions"}
      - {zh: 上门看望了出门不便的老人, en: Visits to older people who cannot get out}
  - id: goods-given
    icon: box
    name: {zh: 送出捐赠物资, en: Donations delivered}
    page: donations
    request: donate
    sayings:
      - {zh: 米面油送到了有需要的街坊家, en: "Rice, flour and oil went to neighbours"}
      - {zh: 衣被送到了安和养老服务中心, en: Clothes and bedding went to the care centre}
      - {zh: 图书文具放进了儿童之家, en: Books and pens went to the children's room}
  - {id: counselling, icon: heart, name: {zh: 谈心陪伴, en: Someone to talk to}, confidential: true}
  - id: shows
    icon: lantern
    name: {zh: 演出, en: Shows}
    series: [feast-show, court-show, neighbours-day]
    sayings:
      - {zh: 座位坐满了，还加演了一段, en: "A full house, and an encore"}
      - {zh: 新排的节目头一回上台, en: A new piece had its first night}
  - id: rehearsals
    icon: music
    name: {zh: 排练, en: Rehearsals}
    series: [opera-corner, choir, dance-team, open-rehearsal]
    sayings:
      - {zh: 新节目排下来了，过节就能演, en: The new piece is ready for the festival}
      - {zh: 来了新队员，老队员一对一带, en: "New members joined, each with a mentor"}
  - id: fairs
    icon: stall
    name: {zh: 大集, en: Fairs}
    series: [fair-25]
    page: fair-stalls
    sayings:
      - {zh: 22 个摊位都出摊了, en: All 22 stalls were there}
      - {zh: 下雨改在大厅，摊位一个没少, en: "Moved indoors for rain, with every stall open"}
  - id: childcare
    icon: pencil
    name: {zh: 托管, en: Childcare}
    series: [half-past-four, holiday-care]
    sayings:
      - {zh: 作业都写完了，还读了一本书, en: "Finished homework and read a book"}
      - {zh: 大学生带孩子们做了手工, en: Students did crafts with the children}

broadcasts:
  - id: studio
    series: live-friday
    live: https://live.example.org/wutong
    replay: https://live.example.org/wutong/replays
    themes: {zh: 五个栏目：揽才、问策、寻味、赋能、睦邻, en: "Five themes: jobs, policy, food, skills, neighbours"}
    programme:
      - {date: 2026-11-13, subject: {zh: 赋能：小店怎么拍短视频, en: "Skills: videos for small shops"}, replay: https://live.example.org/wutong/1113}
      - {date: 2026-11-20, subject: {zh: 睦邻：楼道里的灯亮了, en: "Neighbours: light on the stairs"}, replay: https://live.example.org/wutong/1120}
      - {date: 2026-11-27, subject: {zh: 揽才：商街年底招人, en: "Jobs: the arcade is hiring"}, replay: https://live.example.org/wutong/1127}
      - {date: 2026-12-04, subject: {zh: 问策：医保缴费答疑, en: "Policy: health insurance"}}
      - {date: 2026-12-11, subject: {zh: 寻味：巷口的胡辣汤, en: "Food: soup on the corner"}}
      - {date: 2026-12-18, subject: {zh: 赋能：手机记账, en: "Skills: accounts on a phone"}}
      - {date: 2026-12-25, subject: {zh: 睦邻：这一年的好邻居, en: "Neighbours: a look at the year"}}

requests:
  - id: invite-show
    category: home
    also_in: [spaces]
    by_phone: true
    icon: stage
    name: {zh: 请文艺队来演, en: Request a show}
    line: {zh: 到楼院、学校、养老院演一场, en: "In a courtyard, school or care home"}
    found_by: {zh: 演出 节目 唱戏, en: perform}
    whom: {zh: 楼院、学校、养老院、单位, en: "Courtyards, schools, care homes, firms"}
    when: {zh: 请提前一周说, en: Please ask a week ahead}
    cost: {zh: 免费, en: Free}
    who: {zh: 社区的文艺队, en: Our arts teams}
    not_done: {zh: 不接商业演出，也不收红包, en: "No commercial shows, and no tips"}
    fields:
      - id: team
        kind: choice
        required: true
        label: {zh: 请哪支队伍, en: "Which team?"}
        options:
          - {id: opera, name: {zh: 戏曲队, en: Opera troupe}}
          - {id: choir, name: {zh: 合唱队, en: Choir}}
          - {id: dance, name: {zh: 舞蹈队, en: Dancers}}
          - {id: fashion, name: {zh: 模特队, en: Fashion show group}}
          - {id: taichi, name: {zh: 太极队, en: Tai chi}}
          - {id: band, name: {zh: 器乐队, en: Band}}
          - {id: recital, name: {zh: 朗诵队, en: Poetry group}}
          - {id: clappers, name: {zh: 快板队, en: Clappers}}
          - {id: yangge, name: {zh: 秧歌队, en: Yangge}}
      - id: host
        kind: choice
        required: true
        label: {zh: 请到哪里, en: Where?}
        options:
          - {id: yard, name: {zh: 我们楼院, en: Our courtyard}}
          - {id: school, name: {zh: 学校、幼儿园, en: A school}}
          - {id: elders, name: {zh: 养老院, en: A care home}}
          - {id: firm, name: {zh: 单位、商户, en: A firm or shop}}
      - {id: yard, kind: place, place: building, class: staff, required: true, asked_if: host.yard, label: {zh: 哪个楼院, en: "Which courtyard?"}}
      - {id: words, kind: text, required: true, max: 40, asked_unless: host.yard, label: {zh: 那里叫什么名字, en: "What is the place called?"}}
      - {id: day, kind: date, min: 7, max: 30, required: true, label: {zh: 想定在哪一天, en: "Which day?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 3 个工作日内和您商量, en: We'll get in touch within 3 working days}, within: {unit: working-days, n: 3}, days_after_contact: 10}
    contact: {phone: required, name: surname}

  - id: invite-team
    category: home
    also_in: [spaces]
    by_phone: true
    icon: users
    name: {zh: 请志愿队来, en: Request volunteers}
    line: {zh: 来讲一课，或摆个服务摊, en: For a talk or a stall}
    found_by: {zh: 义诊 讲座 志愿者, en: volunteers}
    whom: {zh: 楼院、学校、养老院、单位, en: "Courtyards, schools, care homes, firms"}
    when: {zh: 请提前一周说, en: Please ask a week ahead}
    cost: {zh: 免费, en: Free}
    who: {zh: 有专长的志愿者, en: Volunteers who know their trade}
    not_done: {zh: 不卖东西，不推销, en: We don't sell anything}
    fields:
      - id: team
        kind: choice
        required: true
        label: {zh: 请哪支队伍, en: "Which team?"}
        options:
          - {id: nursing, name: {zh: 护理队, en: Nurses}}
          - {id: pharmacy, name: {zh: 用药队, en: Pharmacists}}
          - {id: mind, name: {zh: 心理队, en: Counsellors}}
          - {id: law, name: {zh: 法律队, en: Lawyers}}
          - {id: repair, name: {zh: 维修队, en: Repairers}}
          - {id: barber, name: {zh: 理发队, en: Barbers}}
          - {id: children, name: {zh: 护苗队, en: For children}}
          - {id: culture, name: {zh: 文艺辅导队, en: Art tutors}}
          - {id: patrol, name: {zh: 巡逻队, en: Patrol}}
          - {id: fraud, name: {zh: 防诈骗队, en: Anti-fraud team}}
      - id: host
        kind: choice
        required: true
        label: {zh: 请到哪里, en: Where?}
        options:
          - {id: yard, name: {zh: 我们楼院, en: Our courtyard}}
          - {id: school, name: {zh: 学校、幼儿园, en: A school}}
          - {id: elders, name: {zh: 养老院, en: A care home}}
          - {id: firm, name: {zh: 单位、商户, en: A firm or shop}}
      - {id: yard, kind: place, place: building, class: staff, required: true, asked_if: host.yard, label: {zh: 哪个楼院, en: "Which courtyard?"}}
      - {id: words, kind: text, required: true, max: 40, asked_unless: host.yard, label: {zh: 那里叫什么名字, en: "What is the place called?"}}
      - {id: day, kind: date, min: 7, max: 30, required: true, label: {zh: 想定在哪一天, en: "Which day?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 3 个工作日内和您商量, en: We'll get in touch within 3 working days}, within: {unit: working-days, n: 3}, days_after_contact: 10}
    contact: {phone: required, name: surname}

  - id: join-arts
    category: give
    by_phone: true
    icon: music
    name: {zh: 加入文艺队, en: Join an arts group}
    line: {zh: 留个电话，3 个工作日内联系您, en: We get in touch within 3 working days}
    found_by: {zh: 入队 报名, en: member}
    whom: {zh: 居民和学生, en: Residents and students}
    who: {zh: 社区工作者和队长, en: Community workers and the team leader}
    fields:
      - id: team
        kind: choice
        required: true
        label: {zh: 想加入哪支队伍, en: "Which team?"}
        options:
          - {id: opera, name: {zh: 戏曲队, en: Opera troupe}}
          - {id: choir, name: {zh: 合唱队, en: Choir}}
          - {id: dance, name: {zh: 舞蹈队, en: Dancers}}
          - {id: fashion, name: {zh: 模特队, en: Fashion show group}}
          - {id: taichi, name: {zh: 太极队, en: Tai chi}}
          - {id: band, name: {zh: 器乐队, en: Band}}
          - {id: recital, name: {zh: 朗诵队, en: Poetry group}}
          - {id: clappers, name: {zh: 快板队, en: Clappers}}
          - {id: yangge, name: {zh: 秧歌队, en: Yangge}}
          - {id: unsure, name: {zh: 还没想好, en: Not sure yet}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 3 个工作日内联系您, en: Contact within 3 working days}, within: {unit: working-days, n: 3}, days_after_contact: 10}
    contact: {phone: required, name: full}
    wording:
      unrated: true
      filed: {name: {zh: 报上名了, en: Applied}, line: {zh: 社区会联系您，说说什么时候来。, en: We will get in touch about when you can come.}}
      taken: {name: {zh: 在和队里商量, en: Asking the team}}
      done: {name: {zh: 欢迎入队, en: Welcome aboard}, line: {zh: 什么时候活动，请看“我们的队伍”里这支队伍。, en: See the team under Our teams for when it meets.}}
      refused: {name: {zh: 这次没能加入, en: Not this time}, line: {zh: 谢谢您报名。有疑问，请问服务台。, en: Thank you for applying. Please ask at the desk if you have questions.}}

  - id: join-helpers
    category: give
    by_phone: true
    icon: glove
    name: {zh: 加入志愿队, en: Join the volunteers}
    line: {zh: 留个电话，3 个工作日内联系您, en: We get in touch within 3 working days}
    found_by: {zh: 入队 当志愿者, en: volunteering member}
    whom: {zh: 居民和学生, en: Residents and students}
    who: {zh: 社区工作者和队长, en: Community workers and the team leader}
    fields:
      - id: team
        kind: choice
        required: true
        label: {zh: 想加入哪支队伍, en: "Which team?"}
        options:
          - {id: nursing, name: {zh: 护理队, en: Nurses}}
          - {id: pharmacy, name: {zh: 用药队, en: Pharmacists}}
          - {id: mind, name: {zh: 心理队, en: Counsellors}}
          - {id: law, name: {zh: 法律队, en: Lawyers}}
          - {id: repair, name: {zh: 维修队, en: Repairers}}
          - {id: barber, name: {zh: 理发队, en: Barbers}}
          - {id: children, name: {zh: 护苗队, en: For children}}
          - {id: culture, name: {zh: 文艺辅导队, en: Art tutors}}
          - {id: patrol, name: {zh: 巡逻队, en: Patrol}}
          - {id: fraud, name: {zh: 防诈骗队, en: Anti-fraud team}}
          - {id: unsure, name: {zh: 还没想好, en: Not sure yet}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 3 个工作日内联系您, en: Contact within 3 working days}, within: {unit: working-days, n: 3}, days_after_contact: 10}
    contact: {phone: required, name: full}
    wording:
      unrated: true
      filed: {name: {zh: 报上名了, en: Applied}, line: {zh: 社区会联系您，说说什么时候来。, en: We will get in touch about when you can come.}}
      taken: {name: {zh: 在和队里商量, en: Asking the team}}
      done: {name: {zh: 欢迎入队, en: Welcome aboard}, line: {zh: 什么时候活动，请看“我们的队伍”里这支队伍。, en: See the team under Our teams for when it meets.}}
      refused: {name: {zh: 这次没能加入, en: Not this time}, line: {zh: 谢谢您报名。有疑问，请问服务台。, en: Thank you for applying. Please ask at the desk if you have questions.}}

  - id: volunteer-ask
    category: give
    also_in: [affairs]
    by_phone: true
    icon: cap
    name: {zh: 社会实践、开证明, en: Work experience}
    line: {zh: 学生实践、志愿时长证明, en: "Student placements, hours served"}
    found_by: {zh: 志愿时长 社会实践 实习, en: volunteering}
    whom: {zh: 居民和学生, en: Residents and students}
    when: {zh: 3 个工作日内联系, en: Contact within 3 working days}
    cost: {zh: 免费, en: Free}
    who: {zh: 社区工作者, en: Community workers}
    not_done: {zh: 证明只写记下的时长，请到服务台盖章领取, en: "A certificate shows the hours on record, and is stamped at the desk"}
    fields:
      - id: what
        kind: choice
        required: true
        label: {zh: 您想做什么, en: "What would you like?"}
        options:
          - {id: placement, name: {zh: 来做社会实践, en: A student placement}}
          - {id: paper, name: {zh: 开时长证明, en: A certificate of hours}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 3 个工作日内联系, en: Contact within 3 working days}, within: {unit: working-days, n: 3}, days_after_contact: 10}
    contact: {phone: required, name: full}

pages:
  - id: teams
    icon: users
    name: {zh: 我们的队伍, en: Our teams}
    line: {zh: 10 支志愿队，9 支文艺队, en: "10 volunteer teams, 9 arts groups"}
    found_by: {zh: 队伍 微团队 志愿者 文艺队 志愿队, en: teams volunteers}
    sections:
      - heading: {zh: 志愿队, en: Volunteer teams}
        body: {zh: 护理、用药、心理、法律、维修、理发、照看孩子、文艺、巡逻、防诈骗。, en: "Nursing, medicines, counselling, law, repairs, haircuts, childcare, arts, patrols and fraud prevention."}
      - heading: {zh: 文艺队, en: Arts teams}
        body: {zh: 戏曲、合唱、舞蹈、模特、太极、器乐、朗诵、快板、秧歌。, en: "Opera, choir, dance, fashion, tai chi, band, recital, clappers, yangge."}
      - heading: {zh: 来帮忙的单位, en: Partners}
        body: {zh: 卫生服务站、安和养老服务中心、梧桐派出所、法律服务站、第二小学、街角众创空间、梧桐商街商户联盟等。, en: "The health station, Anhe Care Centre, the police, legal aid, No. 2 Primary School, Corner Workspace, the arcade's shops and others."}

  - id: donations
    icon: box
    name: {zh: 捐的东西去哪了, en: Where donations go}
    line: {zh: 只收东西，不收钱, en: "Goods only, never money"}
    found_by: {zh: 捐赠 捐款 慈善 公示, en: donations charity gifts}
    sections:
      - heading: {zh: 怎么捐, en: How to give}
        body: {zh: 告诉我们是什么，我们和您约时间。现金、药和过期的食品不收。, en: "Tell us what you have, and we'll arrange a time. No cash, medicine or expired food."}
        request: donate
      - heading: {zh: 给了谁, en: Who gets it}
        body: {zh: 每送出一批都有记录，不写收到的人是谁。想看全部记录，请问服务台。, en: "We record every delivery, without names. Ask at the desk to see the list."}

  - id: fair-stalls
    icon: stall
    name: {zh: 大集有哪些摊位, en: Stalls at the fair}
    line: {zh: 22 个摊位，都不收钱, en: "22 stalls, all free"}
    sections:
      - heading: {zh: 查一查, en: Checks}
        body: {zh: 血压、血糖、骨密度、听力、眼底、口腔。, en: "Blood pressure, blood sugar, bones, hearing, eyes, teeth."}
      - heading: {zh: 调一调, en: Care}
        body: {zh: 中医把脉、艾灸、理一理家里的药、聊聊心事、理发、修脚。, en: "Chinese medicine, moxa, your medicines, a talk, haircuts, foot care."}
      - heading: {zh: 修一修, en: Repairs}
        body: {zh: 磨刀、缝补、小家电、修伞、配钥匙。, en: "Knives, clothes, small appliances, umbrellas, keys."}
      - heading: {zh: 问一问, en: Advice}
        body: {zh: 学手机、防诈骗、医保、养老床位、法律。, en: "Phones, fraud, health insurance, care beds, law."}
