# 站内设施 Facilities at this station.
amenities:
  - {id: rs-water, icon: cup, name: {zh: 饮水, en: Water}, line: {zh: 冷热都有, en: Hot and cold}, found_by: {zh: 喝水 热水 开水 接水, en: drink}}
  - {id: rs-seats, icon: sofa, places: 12, name: {zh: 座位, en: Seats}, line: {zh: 12 个, en: 12 seats}, found_by: {zh: 休息 歇脚, en: rest sit}}
  - {id: rs-charge, icon: bolt, places: 10, percent: 50, name: {zh: 手机充电, en: Phone charging}, line: {zh: 10 位, en: 10 charging points}, found_by: {zh: 没电 插座, en: charger socket}}
  - {id: rs-battery, icon: battery, name: {zh: 换电柜, en: Battery locker}, line: {zh: 10 格，在桥头, en: 10 lockers at the bridge}}
