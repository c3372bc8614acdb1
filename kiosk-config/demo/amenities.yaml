# 站内设施 Facilities at the station that anyone can use for free, without giving a name.
# Each needs id, icon (the name of a file in assets/icons), name (at most 8 characters) and line.
# things: the prefix after YZT- in the codes on its items, so that scanning one opens this amenity.
# places: how many people can use it at once. Kiosks then estimate how many places are free, assuming that
#   `percent` (default 100) of those who checked in during the last `minutes` (default 30) are using one.
#   Anyone can tap 已满 to mark it as full for the same number of minutes.
# 坏了 sends the request that has for_amenities: true (requests.yaml). Without such a request it is not offered.
#   On a phone and at the desk, its form asks which one. Kiosks and phones then say that somebody has reported it.
# broken_until: a date; kiosks show the amenity as out of use until the end of that day.
# The riders' home screen shows the first few, and prefers the icons cup, wc, bolt, wifi and medkit.
# A page with lists: amenities (pages.yaml) shows them all.
amenities:
  - {id: water, icon: cup, name: {zh: 饮水, en: Water}, line: {zh: 进门左手，冷热都有, en: "Hot and cold, left of the door"}, found_by: {zh: 喝水 热水 开水 接水, en: drink}}
  - {id: toilet, icon: wc, name: {zh: 厕所, en: Toilet}, line: {zh: 大厅右手边, en: Right of the hall}, found_by: {zh: 上厕所 洗手间 卫生间, en: toilets restroom WC loo}}
  - {id: seats, icon: sofa, places: 20, name: {zh: 座位, en: Seats}, line: {zh: 20 个，其中躺椅 4 个, en: "20, including 4 recliners"}, found_by: {zh: 休息 歇脚, en: rest sit}}
  - {id: phone-charge, icon: bolt, places: 16, percent: 50, name: {zh: 手机充电, en: Phone charging}, line: {zh: 16 位，各种接头, en: "16 points, all plug types"}, found_by: {zh: 没电 插座, en: charger socket}}
  - {id: battery, icon: battery, places: 12, minutes: 120, percent: 20, name: {zh: 换电柜, en: Battery locker}, line: {zh: 12 格，在站外东侧, en: "12 lockers, outside on the east side"}, found_by: {zh: 电动车充电 电瓶, en: swap e-bike}}
  - {id: microwave, icon: microwave, places: 2, minutes: 5, percent: 30, name: {zh: 微波炉, en: Microwave}, line: {zh: 2 台, en: 2 microwaves}, found_by: {zh: 吃饭 热饭, en: eat food lunch}}
  - {id: fridge, icon: fridge, name: {zh: 冰箱, en: Fridge}, line: {zh: 放自己的饭，贴上日期, en: "For your own food; please date it"}}
  - {id: warm, icon: aircon, name: {zh: 空调, en: Air conditioning}, line: {zh: 冬暖夏凉，6:00–24:00, en: "Warm or cool, 6:00–24:00"}, found_by: {zh: 取暖 乘凉, en: heating cool}}
  - {id: medkit, icon: medkit, name: {zh: 急救药箱, en: First-aid kit}, line: {zh: 用了什么请记一下, en: Please note what you used}, found_by: {zh: 创可贴 受伤, en: plasters hurt}}
  - {id: rack, icon: hanger, things: rain, name: {zh: 雨具架, en: Coat rack}, line: {zh: 湿雨衣挂这里，下面有沥水盘, en: "Hang wet raincoats here"}}
  - {id: tools, icon: wrench, things: tool, name: {zh: 充气筒和工具, en: Pump and tools}, line: {zh: 在门口右侧，用完放回, en: "By the door; please put them back"}}
  - {id: nursing, icon: feed, name: {zh: 母婴室, en: Nursing room}, line: {zh: 里面能反锁，有热水, en: "Lockable, with hot water"}, found_by: {zh: 喂奶 换尿布, en: baby breastfeeding}}
