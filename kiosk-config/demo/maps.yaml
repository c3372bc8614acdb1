# 一张图 Maps for staff: a picture of the estate's own plan, in the colours of any figure (figures.yaml).
#
#   plan     the id of the station's plan (plans.yaml). Its numbered buildings count as those of the first of
#            `estates` and, like its gates, stand on the map at once
#   photo    or the id of a photo, as below: a PNG or JPEG in this folder, best without numbers and names
#   estates  those that the picture shows (places.yaml)
#
# Staff tap the rest onto the picture once (台账 → 一张图 → 标位置): buildings, gates, or a whole estate as one pin,
# 300 a map. Pins are kept under the map's id, in parts of the picture's width and height: a picture of another
# layout needs another id, or its pins moved.
maps:
  - {id: estate-map, name: {zh: 纺机新村, en: Fangji New Village}, plan: demo-plan, estates: [fangji]}
  - id: whole-map
    name: {zh: 全社区, en: Whole community}
    photo: community-plan
    estates: [fangji, wutong-1, wutong-yard, wutong-2, theatre, lane-houses, wanghe, arcade, xuefu, rainbow]

photos:
  - {id: community-plan, name: {zh: 社区平面图, en: Plan of the community}, picture: community.png}
