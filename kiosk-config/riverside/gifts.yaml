# 签到有什么 Free items for riders who check in; see demo/gifts.yaml for the keys.
gifts:
  - id: hot-water
    icon: cup
    name: {zh: 热水和姜糖, en: Hot water and ginger sweets}
    line: {zh: 门口的台子上，自己拿, en: On the table by the door}
