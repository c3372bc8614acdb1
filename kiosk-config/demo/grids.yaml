# 网格 Grids, each with its own plan (一格一策). The portrait gives totals only and never describes a person.
# Do not type numbers that come from the register: overviews with `in_public` (overviews.yaml) show those.
# To add a grid, copy one and give it an id. Estates and landmarks (places.yaml) refer to that id.
grids:
  - id: g1
    name: {zh: 银发网格, en: Silver neighbourhood}
    portrait: {zh: 纺机新村、梧桐里一区和梧桐路小院，老人多，老楼没有电梯。, en: "Fangji New Village, Wutongli 1 and Wutong Road Court: many older people, and old buildings without lifts."}
    plan: {zh: 每户都有一位银发管家，帮您买东西、办手续，还能量血压、理发、修甲、陪您聊天。, en: "Every household has a helper for shopping and paperwork, blood pressure checks, haircuts, nail care and company."}
    steward: {zh: 银发管家刘姐, en: Ms Liu}
    steward_hours: {zh: 每天 9:00–17:00 可找, en: "Every day, 9:00–17:00"}
    steward_phone: 000-0111
    lately: {zh: 上门量血压 86 次，装扶手 4 处，代买 41 单。, en: "86 blood pressure visits, 4 handrails, 41 errands."}
  - id: g2
    name: {zh: 文艺网格, en: Arts area}
    portrait: {zh: 梧桐里二区和剧团小院，戏曲爱好者多，戏曲队就有 80 人。, en: "Wutongli 2 and Theatre Court: many opera lovers, 80 of whom sing in the opera group."}
    plan: {zh: 排练有场地，编节目有老师，过节有演出。, en: "Rooms to rehearse in, teachers to help with new pieces, shows at festivals."}
    steward: {zh: 网格员小周, en: Mr Zhou}
    steward_hours: {zh: 工作日 9:00–17:00，周五到剧团小院, en: "Weekdays 9:00–17:00, Fridays at Theatre Court"}
    steward_phone: 000-0112
    lately: {zh: 排练 22 场，新编快板 2 段。, en: "22 rehearsals, 2 new clapper pieces."}
  - id: g3
    name: {zh: 新兴网格, en: Arcade area}
    portrait: {zh: 望河公寓和梧桐商街，骑手和快递员 110 多名，沿街商户 68 家。, en: "Wanghe Apartments and Wutong Arcade: over 110 riders, 68 shops."}
    plan: {zh: 有地方歇脚，夏天送水、冬天送暖，每周听大家说说难处，也帮商户办事。, en: "A rest stop, seasonal supplies, a weekly time to speak up, help for shops."}
    steward: {zh: 网格员小马, en: Mr Ma}
    steward_hours: {zh: 每天 10:00–20:00, en: "Every day, 10:00–20:00"}
    steward_phone: 000-0113
    lately: {zh: 大家提了 19 件事，办好 18 件；休息区现在开到 24 点。, en: "19 concerns raised, 18 resolved; the riders' room is now open until midnight."}
  - id: g4
    name: {zh: 童行网格, en: Family area}
    portrait: {zh: 学府苑和彩虹家园，年轻家庭多，孩子多。, en: "Xuefu Garden and Rainbow Homes: young families and many children."}
    plan: {zh: 屋里有儿童之家，户外有自然教育角和故事角，放学有四点半课堂。, en: "A children's room, outdoor nature and story corners, and an after-school class."}
    steward: {zh: 网格员孙姐, en: Ms Sun}
    steward_hours: {zh: 工作日 9:00–18:00，周六上午, en: "Weekdays 9:00–18:00, Saturday morning"}
    steward_phone: 000-0114
    lately: {zh: 四点半课堂 21 天，亲子活动 5 场。, en: "21 days of after-school class, 5 family events."}
