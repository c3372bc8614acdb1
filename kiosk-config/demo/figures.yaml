# 指标 Indicators. Tables, maps and reports (overviews.yaml, reports.yaml) refer to them by id.
# They are calculated from everyday records. Do not change an id: past months are stored under it.
#
#   counts    the state on a given day:
#               residents  in-need  households  living-alone   from the register; `of` names categories of need
#               buildings  without-lift  care-files  care-late
#               open  overdue  unanswered                      requests; `of` names requests or their categories
#               offers  jobs  partners  services  special-services  posts  volunteers
#             activity in a month, quarter or year:
#               filed  settled  settled-in-time  rated  satisfied  ordered      requests, as above
#               referred  refused                              … that ended in one of these ways
#               due  late  delayed                             … measured against the due time first promised
#               booked  arrived                                `of` names series, rooms or categories
#               events  attendance  volunteer-hours            `of` names series, occasions or categories
#               loans  hand-outs  posted  fulfilled            `of` names lendables, supplies, walls
#               visits  calls  check-ins  alarms  alarms-in-time
#               entered                                        manual entries (补录) and imports only
#             Each indicator's staff page gives its exact definition.
#   age_from, age_to, sex (f, m)   count only these residents
#   share_of  show it as a percentage of this other indicator. settled-in-time as a share of settled or of due
#             is the on-time rate: it is always divided by all that fell due
#   red, yellow, blue   {from: N} or {below: N}: when a grid needs attention. The most serious match is used.
#             For activity, N is per month and is multiplied by the months of the period that have begun.
#             For a share, N is a percentage. Totals across grids have no colour
#   line      your office's addition to the definition
#   found_by  its other names in imported spreadsheets: in Chinese several, separated by spaces; in English one
figures:
  - {id: residents, name: {zh: 居民, en: Residents}, unit: {zh: 人, en: people}, counts: residents, found_by: {zh: 常住人口 总人口 居民人数, en: residents}}
  - {id: households, name: {zh: 家庭户, en: Households}, unit: {zh: 户, en: homes}, counts: households, found_by: {zh: 总户数 户数, en: households}}
  - {id: age-0-17, name: {zh: 17 岁及以下, en: Under 18}, unit: {zh: 人, en: people}, counts: residents, age_to: 17, found_by: {zh: 未成年人, en: age 0 17}}
  - {id: age-18-59, name: {zh: 18 至 59 岁, en: 18 to 59}, unit: {zh: 人, en: people}, counts: residents, age_from: 18, age_to: 59}
  - {id: age-60-79, name: {zh: 60 至 79 岁, en: 60 to 79}, unit: {zh: 人, en: people}, counts: residents, age_from: 60, age_to: 79}
  - {id: age-80, name: {zh: 80 岁及以上, en: 80 and over}, unit: {zh: 人, en: people}, counts: residents, age_from: 80}
  - {id: elders, name: {zh: 60 岁及以上, en: 60 and over}, unit: {zh: 人, en: people}, counts: residents, age_from: 60, found_by: {zh: 老年人口 老年人, en: elders}}
  - {id: elder-share, name: {zh: 老年人占比, en: Share aged 60+}, counts: residents, age_from: 60, share_of: residents, blue: {from: 20}, yellow: {from: 35}}
  - {id: women, name: {zh: 女性, en: Women}, unit: {zh: 人, en: people}, counts: residents, sex: f}
  - {id: living-alone, name: {zh: 一个人住的, en: Living alone}, unit: {zh: 户, en: homes}, counts: living-alone}
  - {id: in-need, name: {zh: 困难群众, en: People in need}, unit: {zh: 人, en: people}, counts: in-need}
  - {id: destitute, name: {zh: 特困人员, en: No income}, unit: {zh: 人, en: people}, counts: in-need, of: [destitute], found_by: {zh: 特困人员, en: no means}}
  - {id: low-income, name: {zh: 低保对象, en: Low income}, unit: {zh: 人, en: people}, counts: in-need, of: [low-income]}
  - {id: old-alone, name: {zh: 独居老人, en: Seniors living alone}, unit: {zh: 人, en: people}, counts: in-need, of: [old-alone], blue: {from: 1}, yellow: {from: 10}, red: {from: 20}, found_by: {zh: 独居老人, en: old and alone}}
  - {id: empty-nest, name: {zh: 空巢老人, en: Empty nesters}, unit: {zh: 人, en: people}, counts: in-need, of: [empty-nest], found_by: {zh: 空巢老人, en: children away}}
  - {id: disabled, name: {zh: 残疾人, en: Disabled}, unit: {zh: 人, en: people}, counts: in-need, of: [disabled]}
  - {id: child-in-need, name: {zh: 困境儿童, en: Children in need}, unit: {zh: 人, en: people}, counts: in-need, of: [child-in-need], blue: {from: 1}}
  - {id: woman-in-need, name: {zh: 重点妇女, en: Women in need}, unit: {zh: 人, en: people}, counts: in-need, of: [woman-in-need]}
  - {id: other-need, name: {zh: 特殊人员, en: Other needs}, unit: {zh: 人, en: people}, counts: in-need, of: [other-need], found_by: {zh: 特殊人员, en: other need}}
  - {id: buildings, name: {zh: 楼栋, en: Buildings}, unit: {zh: 栋, en: blocks}, counts: buildings}
  - {id: without-lift, name: {zh: 没有电梯的楼, en: Without a lift}, unit: {zh: 栋, en: blocks}, counts: without-lift, blue: {from: 1}}
  - {id: care-files, name: {zh: 关爱档案, en: Care files}, unit: {zh: 份, en: items}, counts: care-files}
  - {id: care-late, name: {zh: 该探访没探访, en: Visits overdue}, unit: {zh: 人, en: people}, counts: care-late, yellow: {from: 1}, red: {from: 3}}
  - {id: visits, name: {zh: 上门探访, en: Home visits}, unit: {zh: 人次, en: times}, counts: visits, found_by: {zh: 入户走访 走访 走访人次, en: visits}}
  - {id: calls, name: {zh: 电话问候, en: Care calls}, unit: {zh: 人次, en: times}, counts: calls}
  - {id: filed, name: {zh: 受理事项, en: Requests received}, unit: {zh: 件, en: items}, counts: filed, found_by: {zh: 受理数 诉求受理, en: matters filed}}
  - {id: settled, name: {zh: 办好的事, en: Requests completed}, unit: {zh: 件, en: items}, counts: settled, found_by: {zh: 办结事项 办结数 解决问题, en: matters settled}}
  - {id: in-time, name: {zh: 按时办好率, en: Done on time}, counts: settled-in-time, share_of: settled, red: {below: 60}, yellow: {below: 80}, blue: {below: 95}, found_by: {zh: 按时办结率, en: on time rate}}
  - {id: rated, name: {zh: 居民评价, en: Ratings}, unit: {zh: 件, en: items}, counts: rated}
  - {id: satisfied, name: {zh: 满意率, en: Satisfied}, counts: satisfied, share_of: rated, red: {below: 60}, yellow: {below: 80}, blue: {below: 90}}
  - {id: open, name: {zh: 在办事项, en: Open requests}, unit: {zh: 件, en: items}, counts: open, blue: {from: 1}, found_by: {zh: 在办事项, en: open matters}}
  - {id: overdue, name: {zh: 超时没办好, en: Overdue}, unit: {zh: 件, en: items}, counts: overdue, red: {from: 1}}
  - {id: unanswered, name: {zh: 还没人接, en: Not yet accepted}, unit: {zh: 件, en: items}, counts: unanswered, yellow: {from: 1}, red: {from: 5}, found_by: {zh: 还没人接, en: nobody has it}}
  - {id: ordered, name: {zh: 已派单, en: Assigned to helpers}, unit: {zh: 件, en: items}, counts: ordered, found_by: {zh: 已派单, en: given to a taker}}
  - {id: reported, name: {zh: 上报隐患和问题, en: Problems reported}, unit: {zh: 件, en: items}, counts: filed, of: [report], found_by: {zh: 隐患排查, en: reported}}
  - {id: mended, name: {zh: 已处理好, en: Problems fixed}, unit: {zh: 件, en: items}, counts: settled, of: [report], found_by: {zh: 整改完成, en: problems mended}}
  - {id: unmended, name: {zh: 还没处理好, en: Still to fix}, unit: {zh: 件, en: items}, counts: open, of: [report], blue: {from: 1}, yellow: {from: 3}, red: {from: 8}, found_by: {zh: 还没处理好, en: still to mend}}
  - {id: helped, name: {zh: 上门和代办, en: Help and errands}, unit: {zh: 件, en: items}, counts: settled, of: [home, errand]}
  - {id: voices, name: {zh: 意见和建议, en: Concerns raised}, unit: {zh: 件, en: items}, counts: filed, of: [voice]}
  - {id: offers, name: {zh: 共享资源, en: Resources shared}, unit: {zh: 项, en: items}, counts: offers}
  - {id: jobs, name: {zh: 招聘岗位, en: Jobs offered}, unit: {zh: 个, en: items}, counts: jobs}
  - {id: partners, name: {zh: 合伙单位, en: Partners}, unit: {zh: 家, en: units}, counts: partners, found_by: {zh: 合伙单位, en: partner units}}
  - {id: services, name: {zh: 常规服务, en: Regular services}, unit: {zh: 项, en: items}, counts: services}
  - {id: special-services, name: {zh: 特色服务, en: Special services}, unit: {zh: 项, en: items}, counts: special-services}
  - {id: posts, name: {zh: 网格力量, en: Area team}, unit: {zh: 人, en: people}, counts: posts, yellow: {below: 1}}
  - {id: volunteers, name: {zh: 志愿者, en: Volunteers}, unit: {zh: 人, en: people}, counts: volunteers}
  - {id: volunteer-hours, name: {zh: 志愿服务时长, en: Volunteer hours}, counts: volunteer-hours, found_by: {zh: 服务时长, en: volunteer hours}}
  - {id: events, name: {zh: 活动场次, en: Events}, unit: {zh: 场, en: events}, counts: events, found_by: {zh: 开展活动 活动次数, en: events}}
  - {id: attendance, name: {zh: 参加人次, en: Attendance}, unit: {zh: 人次, en: times}, counts: attendance, found_by: {zh: 服务人次, en: attendance}}
  - {id: booked, name: {zh: 预约人次, en: Places booked}, unit: {zh: 人次, en: times}, counts: booked}
  - {id: arrived, name: {zh: 预约后签到, en: Checked in}, unit: {zh: 人次, en: times}, counts: arrived}
  - {id: check-ins, name: {zh: 骑手签到, en: "Riders' check-ins"}, found_by: {zh: 小哥签到, en: "Couriers' check-ins"}, unit: {zh: 人次, en: times}, counts: check-ins}
  - {id: loans, name: {zh: 借用物品, en: Items lent}, unit: {zh: 件, en: items}, counts: loans, found_by: {zh: 借用物品, en: things lent}}
  - {id: hand-outs, name: {zh: 发放物资, en: Handed out}, unit: {zh: 份, en: shares}, counts: hand-outs}
  - {id: alarms, name: {zh: 求助和吹哨, en: Alarms}, unit: {zh: 次, en: times}, counts: alarms, blue: {from: 1}}
  - {id: alarms-in-time, name: {zh: 按时到场率, en: Arrived on time}, counts: alarms-in-time, share_of: alarms, red: {below: 100}}
  - {id: wishes, name: {zh: 征集微心愿, en: Wishes collected}, unit: {zh: 个, en: items}, counts: posted, of: [wish-wall]}
  - {id: wishes-met, name: {zh: 实现微心愿, en: Wishes fulfilled}, unit: {zh: 个, en: items}, counts: fulfilled, of: [wish-wall]}
  - {id: works-done, name: {zh: 办成微实事, en: Improvements made}, unit: {zh: 件, en: items}, counts: fulfilled, of: [works-wall], found_by: {zh: 办成微实事, en: small works done}}
  - {id: leaflets, name: {zh: 发放宣传资料, en: Leaflets given out}, unit: {zh: 份, en: items}, counts: entered}
  - {id: visitors, name: {zh: 来访人次, en: Visitors}, unit: {zh: 人次, en: times}, counts: entered, line: {zh: 照来访登记本补录, en: "Entered from the visitors' book"}}
