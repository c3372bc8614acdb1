# The kinds of station that the setup wizard offers. A kind only suggests hours, programmes and a home
# screen, and the station does not remember it. Programmes are named by their keys in programmes.yaml.
# Each kind also needs its pictures, which tests/system/stations/kind_pictures.py takes.
#
#   week    the suggested hours, as in a station's `week`
#   always  programmes that the kind gets without a row. The first is the home screen on which it opens
#   rows    the rows of the third step: programmes, or ids of `bundles`
#   without the rows and the members of bundles that are not ticked
#   essentials  the programme of each word of a station's `lacks`. The station lacks those that are not ticked
#   relays  true suggests that reports are passed on, because the station has nobody to send out
#   home    changes to its home screen, written as under `content` in programmes.yaml
kinds:
  - id: centre
    name: {zh: 社区服务中心, en: Community centre}
    line: {zh: 工作日都有人，给居民办事、办活动, en: "Staffed on working days, with services and events for residents"}
    week:
      mon: {open: "8:30-17:30", staffed: "8:30-17:30"}
      tue: {open: "8:30-17:30", staffed: "8:30-17:30"}
      wed: {open: "8:30-17:30", staffed: "8:30-17:30"}
      thu: {open: "8:30-17:30", staffed: "8:30-17:30"}
      fri: {open: "8:30-17:30", staffed: "8:30-17:30"}
      shifted_as_monday: true
    always: [menus.demo-resident, overviews.portrait, overviews.nine-tables, reports.street-monthly, care.demo-care]
    rows: [services.law-advice, series.micro-class, reports, requests.steward-call, services.lend-a-hand,
           services.mediation, requests.praise, lendables.umbrellas, facilities]
    without: [amenities.phone-charge, amenities.wifi, amenities.medkit, amenities.microwave, amenities.battery]
    home:
      items.policy.size: large
      items.book.size: ""

  - id: rest-stop
    name: {zh: 骑手歇脚点, en: "Riders' rest stop"}
    line: {zh: 给骑手、快递和环卫师傅，可以没人守着, en: "Riders and street cleaners check in and rest, with or without staff"}
    week:
      mon: {open: "7:00-21:00", staffed: "10:00-14:00"}
      tue: {open: "7:00-21:00", staffed: "10:00-14:00"}
      wed: {open: "7:00-21:00", staffed: "10:00-14:00"}
      thu: {open: "7:00-21:00", staffed: "10:00-14:00"}
      fri: {open: "7:00-21:00", staffed: "10:00-14:00"}
      sat: {open: "7:00-21:00"}
      sun: {open: "7:00-21:00"}
      holidays: {open: "7:00-21:00"}
    always: [menus.demo-rider, reports.rest-stop-monthly]
    rows: [facilities, lendables.raincoats, lendables.power-banks, lendables.pumps, reports, requests.rider-voice,
           pages.rider-info, supplies.bottled-water, supplies.heat-packs]
    without: [amenities.toilet, amenities.wifi, amenities.medkit, amenities.microwave, amenities.battery,
              supplies.bottled-water, supplies.heat-packs]
    essentials: {water: amenities.water, toilet: amenities.toilet, charging: amenities.phone-charge, wifi: amenities.wifi, medkit: amenities.medkit}
    relays: true

  - id: point
    name: {zh: 小服务点, en: Small service point}
    line: {zh: 每周只有几天有人，平时居民留言, en: "Staffed on a few days a week; on the others, residents leave a message"}
    week:
      mon: {open: "8:00-18:00", staffed: "9:00-12:00"}
      tue: {open: "8:00-18:00"}
      wed: {open: "8:00-18:00", staffed: "9:00-12:00"}
      thu: {open: "8:00-18:00"}
      fri: {open: "8:00-18:00", staffed: "9:00-12:00"}
    always: [menus.demo-resident, reports.street-monthly]
    rows: [requests.steward-call, reports, lendables.umbrellas, requests.praise]
    relays: true
    home:
      items.book.size: ""
      items.services.size: ""
      items.report.size: large
      items.+: {id: message, size: large, icon: letter, name: {zh: 给我们留言, en: Message us}, line: {zh: 我们会回话, en: We will reply}, target: request, ref: message}

# A bundle shows several programmes as one row. The row with `asks_handling` asks who deals with them.
bundles:
  - id: reports
    icon: trouble
    name: {zh: 反映问题, en: Reporting problems}
    asks_handling: true
    of: [requests.property, requests.fire-risk, requests.flood, requests.road, requests.street-light, requests.looks]
  - id: facilities
    icon: cup
    name: {zh: 驿站设施, en: Facilities}
    line: {zh: 不收钱，谁来都能用, en: Free for everyone}
    of: [amenities.water, amenities.seats, amenities.toilet, amenities.phone-charge, amenities.wifi, amenities.medkit,
         amenities.microwave, amenities.battery]

# The rows have no headings, so these programmes need a verb.
names:
  lendables.umbrellas: {zh: 借雨伞, en: Lending umbrellas}
  lendables.raincoats: {zh: 借雨衣, en: Lending raincoats}
  lendables.power-banks: {zh: 借充电宝, en: Lending power banks}
  lendables.pumps: {zh: 借打气筒, en: Lending pumps}
  supplies.bottled-water: {zh: 发瓶装水, en: Handing out water}
  supplies.heat-packs: {zh: 发暖贴, en: Handing out heat packs}

# A form whose time limits are fitted to the station's hours gets a line that names none.
lines:
  fire-risk: {zh: 堵通道、拉线充电, en: "Blocked exits, unsafe charging"}
  flood: {zh: 路上、院里积了水, en: Flooded road or courtyard}
  road: {zh: 坑、井盖、水洼, en: "Potholes, manholes, puddles"}
  street-light: {zh: 不亮、一直闪, en: Out or flickering}
  looks: {zh: 垃圾、乱停、噪音, en: "Litter, parking, noise"}
  rider-voice: {zh: 难处、建议都能说, en: Tell us your problems and ideas}
  home-repair: {zh: 漏水、下水堵、暖气、电、家电, en: "Leaks, drains, heating, wiring"}
