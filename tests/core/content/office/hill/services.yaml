services:
  - id: hill-pressure
    category: care
    icon: pulse
    audiences: [elder, resident]
    name: {zh: 量血压, en: Blood pressure}
    line: {zh: 随到随量，不用预约, en: "Just come, no booking"}
    where:
      zh: 一楼大厅
      en: Ground floor
    cost: {zh: 免费, en: Free}

  # 每年核对一次
  - id: hill-lunch
    category: care
    icon: bowl
    name: {zh: 长者午餐, en: Lunch for elders}
    line: {zh: “一碗汤”的距离, en: Close to home}
    cost: {zh: 每份 12 元, en: 12 yuan}
