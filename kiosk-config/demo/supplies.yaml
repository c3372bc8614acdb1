# 领的东西（三送、慰问品） What this station hands out from stock. A tile with target: supplies leads there.
#   id, icon, name, line, unit, instead   as in lendables.yaml; line says where one gets it
#   group    2 to 8 small letters and digits, the same word at every station: stock is moved by it,
#            and a quota counts over all stations that use it
#   count    how many there are to begin with. When more come, staff count at the terminal (清点库存)
#   whom     who it is meant for; nobody has to prove it at a terminal
#   months   [11, 12, 1, 2]: in these of every year. from, until: the first and the last day.
#            Without these it is given all year
#   each     how many one gets at a time; 1 if left out
#   quota    {times: 1, per: day, week or season}, by rider's card or phone number; a relative gives
#            the number of whom it is for. A season is the days in a row on which it is given, else
#            the calendar year. Without a quota nobody is asked who they are
#   signed   true: a slip with a number comes out, and one signs at the desk on the 签领表
supplies:
  - id: gloves
    icon: glove
    group: glove
    name: {zh: 防寒手套, en: Gloves}
    line: {zh: 在小哥休息区的柜子里, en: "In the cupboard of the riders' room"}
    whom: {zh: 骑手·快递·环卫, en: "Riders, couriers, street cleaners"}
    months: [11, 12, 1, 2]
    count: 120
    unit: 副
    quota: {times: 1, per: season}
    instead: {zh: 暖贴也能暖手, en: "Heat packs warm hands, too"}
  - id: heat-packs
    icon: patch
    group: heat
    name: {zh: 暖贴, en: Heat packs}
    line: {zh: 在咨询台旁的筐里, en: In the basket by the desk}
    found_by: {zh: 暖宝宝, en: hand warmers}
    months: [11, 12, 1, 2]
    count: 2000
    unit: 片
    each: 2
    quota: {times: 1, per: day}
  - id: bottled-water
    icon: bottle
    group: bottle
    name: {zh: 瓶装水, en: Bottled water}
    line: {zh: 在冰箱下层, en: At the bottom of the fridge}
    months: [5, 6, 7, 8, 9]
    count: 2400
    unit: 瓶
    quota: {times: 2, per: day}
    instead: {zh: 饮水机冷热都有, en: The dispenser has hot and cold}
  - id: masks
    icon: mask
    group: mask
    name: {zh: 口罩, en: Masks}
    line: {zh: 在急救药箱旁边, en: Beside the first-aid kit}
    count: 500
    unit: 只
  - id: winter-parcels
    icon: gift
    group: parcel
    name: {zh: 冬季慰问品, en: Winter parcel}
    line: {zh: 窗口开着的时候，到一楼领, en: "At the desk, while it is open"}
    whom: {zh: 80 岁以上老人、困难家庭, en: "People over 80, families in need"}
    months: [11, 12, 1]
    count: 90
    unit: 份
    quota: {times: 1, per: season}
    signed: true
