# Notices that only the demo has. With those in notices.yaml they cover every day of the year.
# The demo moves each of them to the current year.
notices:
  - id: sample-data
    kind: news
    title: {zh: 这是演示站，记录都是虚构的, en: This is a demo with sample data}
    body: {zh: 这里的人名、电话和记录都是编的，请放心试用，不要填真实的个人信息。, en: "All names and records are invented. Do not enter real personal details."}
    from: 2026-01-01
    until: 2026-12-31
  - id: spring-festival
    kind: news
    title: {zh: 春节期间驿站照常开门, en: Open over the Spring Festival}
    body: {zh: 大厅和小哥休息区照常开，放假那几天有人值班。祝您新春快乐！, en: "The hall and the riders' room stay open, and someone is on duty. Happy New Year!"}
    from: 2026-02-10
    until: 2026-02-24
  - id: spring-check-ups
    kind: news
    title: {zh: 65 岁以上老人免费体检, en: Free check-ups from age 65}
    body: {zh: 工作日早上空腹去社区卫生服务站，带上身份证。, en: "Go to the community clinic on a weekday morning, before breakfast. Bring your ID card."}
    from: 2026-03-01
    until: 2026-05-31
  - id: spring-catkins
    kind: news
    warning: true
    title: {zh: 飞絮多，骑车戴好口罩, en: Wear a mask against catkins}
    body: {zh: 口罩在急救药箱旁边，免费领。飞絮易燃，别乱扔烟头。, en: "Free masks are beside the first-aid kit. Catkins burn easily, so do not drop cigarette ends."}
    from: 2026-04-01
    until: 2026-05-15
  - id: summer-supplies
    kind: news
    title: {zh: 夏季绿豆汤、瓶装水到站, en: Cold drinks for the summer}
    body: {zh: 骑手、快递、环卫师傅请进来歇歇：绿豆汤自己接，瓶装水每天 2 瓶。, en: "Riders and street cleaners: come in for mung bean soup and two bottles of water a day."}
    from: 2026-05-15
    until: 2026-09-15
  - id: summer-heat
    kind: news
    warning: true
    title: {zh: 天热，当心中暑, en: Take care in the heat}
    body: {zh: 中午少在太阳下跑，多喝水。头晕恶心，马上到阴凉处休息。, en: "Avoid the midday sun and drink plenty. If you feel dizzy or sick, rest in the shade at once."}
    from: 2026-06-15
    until: 2026-08-31
  - id: autumn-insurance
    kind: news
    title: {zh: 明年的居民医保开始缴费, en: Pay next year's health insurance}
    body: {zh: 手机上就能交。不会操作的，带身份证到一楼服务台，我们帮您。, en: "You can pay on your phone. If you need help, bring your ID card to the ground-floor desk."}
    from: 2026-09-01
    until: 2026-11-30
  - id: autumn-vaccine
    kind: news
    title: {zh: 流感疫苗可以打了, en: Flu vaccinations have started}
    body: {zh: 工作日上午去社区卫生服务站，老人和孩子优先。, en: Go to the community clinic on a weekday morning. Older people and children are seen first.}
    from: 2026-09-16
    until: 2026-10-31
