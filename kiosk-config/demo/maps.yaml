# 一张图 Maps for staff: a picture of the estate, coloured by any indicator (figures.yaml).
#
#   plan     the id of the station's plan (plans.yaml). Its numbered buildings belong to the first of
#            `estates`. They and its gates are placed on the map automatically
#   photo    or the id of a photo, as below: a PNG or JPEG in this folder, ideally without numbers or names
#   estates  the estates in the picture (places.yaml)
#
# Staff place the other pins once (台账 → 一张图 → 标位置): buildings, gates, or one pin for a whole estate, up to
# 300 per map. Pins are stored under the map's id, relative to the picture's width and height. If the layout of
# the picture changes, use a new id or move the pins.
maps:
  - {id: estate-map, name: {zh: 纺机新村, en: Fangji New Village}, plan: demo-plan, estates: [fangji]}
  - id: whole-map
    name: {zh: 全社区, en: Whole community}
    photo: community-plan
    estates: [fangji, wutong-1, wutong-yard, wutong-2, theatre, lane-houses, wanghe, arcade, xuefu, rainbow]

photos:
  - {id: community-plan, name: {zh: 社区平面图, en: Plan of the community}, picture: community.png}
