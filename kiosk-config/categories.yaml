# 分类 Categories group services, events and requests on screen, in the order of this file.
# To add one, copy a line, give it a unique id, set what it groups (of: services, activities
# or requests) and pick an icon from assets/icons.
# Visitors who cannot read rely on the icons. Give each item in a list a different icon, and give a tile the
# icon of the item that it opens. yizhanctl check warns you otherwise.
# name: at most 8 Chinese characters. A category of services and one of requests with the same Chinese name
# are shown as one.
# also_in: [elder, health] lists a service, event, room, request, page, loan item or supply in more categories.
# Figures count it only under its own category. A category of activities holds only events.
categories:
  - {id: daily, of: services, icon: hand, name: {zh: 上门, en: At home}}
  - {id: home, of: requests, icon: visit, name: {zh: 上门, en: At home}}
  - {id: affairs, of: services, icon: briefcase, name: {zh: 办事, en: Paperwork}}
  - {id: errand, of: requests, icon: bag, name: {zh: 办事, en: Paperwork}}
  - {id: elder, of: services, icon: elder, name: {zh: 老人, en: Seniors}}
  - {id: health, of: services, icon: pulse, name: {zh: 健康, en: Health}}
  - {id: family, of: services, icon: child, name: {zh: 孩子, en: Children}}
  - {id: borrow, of: services, icon: umbrella, name: {zh: 借东西, en: Borrow}}
  - {id: law, of: services, icon: scales, name: {zh: 咨询, en: Advice}}
  - {id: talks, of: requests, icon: talk, name: {zh: 咨询, en: Advice}}
  - {id: voice, of: requests, icon: megaphone, name: {zh: 意见, en: Feedback}}
  - {id: spaces, of: services, icon: book, name: {zh: 邻里, en: Join in}}
  - {id: give, of: requests, icon: raise, name: {zh: 邻里, en: Join in}}
  - {id: rider-care, of: services, icon: scooter, name: {zh: 骑手, en: Riders}}
  - {id: report, of: requests, icon: trouble, name: {zh: 反映问题, en: Problems}}

  - {id: learn, of: activities, icon: board, name: {zh: 课堂, en: Classes}}
  - {id: arts, of: activities, icon: music, name: {zh: 文艺, en: Arts}}
  - {id: kids, of: activities, icon: blocks, name: {zh: 亲子, en: Children}}
  - {id: clinic, of: activities, icon: pulse, name: {zh: 健康, en: Health}}
  - {id: council, of: activities, icon: table, name: {zh: 议事和咨询, en: Meetings and advice}}
  - {id: together, of: activities, icon: lantern, name: {zh: 便民和节庆, en: Services and fairs}}
