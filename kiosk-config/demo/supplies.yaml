# 领的东西（三送、慰问品） Supplies that this station hands out. A tile with target: supplies opens them.
#   id, icon, name, line, unit, instead   as in lendables.yaml; line says where to collect it
#   group    2 to 8 lowercase letters and digits, the same at every station. Stock is moved by group,
#            and a quota applies across all stations that use the group
#   count    the starting stock. When more arrives, staff count it at the kiosk (清点库存)
#   whom     who it is for; the kiosk asks for no proof
#   months   [11, 12, 1, 2]: available in these months every year. from, until: the first and the last day.
#            Without these it is available all year
#   each     how many a visitor gets at a time (default 1)
#   quota    {times: 1, per: day, week or season}, tracked by rider card or phone number. A relative enters
#            the recipient's number. A season is a run of consecutive days on which it is available, or else
#            the calendar year. Without a quota, visitors are not asked who they are
#   signed   true prints a numbered slip, and the visitor signs the 签领表 at the desk
supplies:
  - id: gloves
    also_in: [rider-care]
    icon: glove
    group: glove
    name: {zh: 防寒手套, en: Gloves}
    line: {zh: 在小哥休息区的柜子里, en: In the cupboard in the riders' room}
    whom: {zh: 骑手·快递·环卫, en: "Riders, street cleaners"}
    months: [11, 12, 1, 2]
    count: 120
    unit: 副
    quota: {times: 1, per: season}
    instead: {zh: 暖贴也能暖手, en: Try heat packs instead}
  - id: heat-packs
    also_in: [rider-care]
    icon: patch
    group: heat
    name: {zh: 暖贴, en: Heat packs}
    line: {zh: 在服务台旁的筐里, en: In the basket by the desk}
    found_by: {zh: 暖宝宝, en: hand warmers}
    months: [11, 12, 1, 2]
    count: 2000
    unit: 片
    each: 2
    quota: {times: 1, per: day}
  - id: bottled-water
    also_in: [rider-care]
    icon: bottle
    group: bottle
    name: {zh: 瓶装水, en: Bottled water}
    line: {zh: 在冰箱下层, en: At the bottom of the fridge}
    months: [5, 6, 7, 8, 9]
    count: 2400
    unit: 瓶
    quota: {times: 2, per: day}
    instead: {zh: 饮水机冷热都有, en: The dispenser has hot and cold water}
  - id: masks
    also_in: [health]
    icon: mask
    group: mask
    name: {zh: 口罩, en: Masks}
    line: {zh: 在急救药箱旁边, en: Beside the first-aid kit}
    count: 500
    unit: 只
  - id: winter-parcels
    also_in: [rider-care]
    icon: gift
    group: parcel
    name: {zh: 冬季慰问品, en: Winter gift}
    line: {zh: 一楼服务台，上班时间来领, en: "At the desk, while it is open"}
    whom: {zh: 80 岁以上老人、困难家庭, en: "People over 80, families in need"}
    months: [11, 12, 1]
    count: 90
    unit: 份
    quota: {times: 1, per: season}
    signed: true
