# Tables of indicators (figures.yaml) for staff, under 台账. Each has one column per grid and up to 12 indicators.
#   in_public  true also shows it to visitors on each grid's page, with counts under 5 hidden
#   contest    true compares the grids side by side, without totals, ranks or names
#   ranked_by  [settled, satisfied] turns ranking on: the grid highest in the first indicator comes first, and
#              the second indicator breaks ties
overviews:
  - id: portrait
    name: {zh: 群体画像, en: Community profile}
    line: {zh: 各网格住着什么人，只有总数, en: Who lives in each area (totals only)}
    icon: users
    in_public: true
    tables:
      - {id: ages, name: {zh: 年龄结构, en: Ages}, figures: [residents, age-0-17, age-18-59, age-60-79, age-80]}
      - {id: families, name: {zh: 家庭情况, en: Households}, figures: [households, living-alone]}
      - {id: needs, name: {zh: 特殊需求, en: Special needs}, figures: [old-alone, empty-nest]}

  - id: four-lists
    name: {zh: 四张清单, en: Needs and resources}
    line: {zh: 资源、需求、项目、落地, en: "Resources, needs, services, delivery"}
    icon: list
    tables:
      - {id: resources, name: {zh: 资源共享清单, en: Resources}, figures: [offers, partners, jobs, volunteers, events]}
      - id: needs
        name: {zh: 群众需求清单, en: Needs}
        line: {zh: 一人可以属于几类, en: One person may be in several categories}
        figures: [in-need, destitute, low-income, old-alone, empty-nest, disabled, child-in-need, woman-in-need, other-need]
      - {id: projects, name: {zh: 服务项目清单, en: Services}, figures: [services, special-services, booked]}
      - {id: delivery, name: {zh: 服务落地清单, en: Delivery}, figures: [filed, unanswered, ordered, settled, wishes-met, works-done]}

  - id: nine-tables
    name: {zh: 社区情况一览, en: Warning indicators}
    line: {zh: 红黄蓝标出要留意的地方, en: "Red, yellow and blue for what needs attention"}
    icon: chart
    tables:
      - {id: population, name: {zh: 人口, en: Population}, figures: [residents, households, women, age-0-17, elders, elder-share]}
      - {id: houses, name: {zh: 楼栋, en: Buildings}, figures: [buildings, without-lift]}
      - {id: groups, name: {zh: 重点人群, en: Groups in need}, figures: [in-need, old-alone, disabled, child-in-need]}
      - {id: care, name: {zh: 探访关爱, en: Care}, figures: [care-files, visits, calls, care-late]}
      - {id: matters, name: {zh: 居民的事, en: Requests}, figures: [filed, settled, open, overdue, in-time, satisfied]}
      - {id: safety, name: {zh: 安全隐患, en: Safety}, figures: [reported, mended, unmended, alarms, alarms-in-time]}
      - {id: life, name: {zh: 社区活动, en: Events}, figures: [events, attendance, booked, arrived]}
      - {id: riders, name: {zh: 新就业群体, en: Riders}, figures: [check-ins, hand-outs, loans, voices]}
      - {id: strength, name: {zh: 队伍力量, en: Teams}, figures: [posts, volunteers, volunteer-hours, partners]}

  - id: contest
    name: {zh: 网格比武, en: Area comparison}
    line: {zh: 十二项工作，各看各的, en: 12 performance measures}
    icon: star
    contest: true
    tables:
      - id: twelve
        name: {zh: 十二项, en: Twelve measures}
        figures: [filed, settled, in-time, satisfied, overdue, reported, mended, helped, visits, care-late, events, posts]

  - id: year
    name: {zh: 工作盘点, en: Work summary}
    line: {zh: 一个月、一季度、一年做了多少, en: "Totals by month, quarter or year"}
    icon: calendar
    tables:
      - id: counts
        name: {zh: 工作量, en: Totals}
        figures: [settled, helped, visits, events, attendance, volunteer-hours, check-ins, hand-outs, wishes, wishes-met, works-done, leaflets]
