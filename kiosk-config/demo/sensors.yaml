# 智能设备 The types of sensor, and what their reports mean. Staff attach the devices under 台账.
# The fields and values here are examples. Take the real ones from the product's data model (物模型).
#   silent_hours  a device that reports nothing for this long becomes a task
#   life_hours    a resident without a sign of life for this long gets a care alert
#   events        each row applies to a report that has its field
#     is            only if the field has this value
#     below         only if the field is a smaller number than this
#     means         alarm, request, life (a sign of life) or battery (a task to change it)
#     fire          true for smoke, fire or gas: staff are offered 119, and a device in the station
#                   tells visitors to leave. Without the key, the ids and names decide
#     name          is shown on kiosks and sent in messages, so it must say nothing about a person
sensors:
  - id: smoke-detector
    name: {zh: 烟感, en: Smoke detector}
    silent_hours: 50
    events:
      - {id: smoke, name: {zh: 烟感报警, en: Smoke alarm}, field: smoke_state, is: "1", means: alarm, fire: true}
      - {id: removed, name: {zh: 设备被拆下, en: Taken off its base}, field: tamper, is: "1", means: request}
      - {id: battery, name: {zh: 电池快没电了, en: Battery low}, field: battery_value, below: 20, means: battery}
  - id: sos-button
    name: {zh: 呼叫按钮, en: SOS button}
    silent_hours: 50
    events:
      - {id: pressed, name: {zh: 有人按铃求助, en: SOS button pressed}, field: sos, is: "1", means: alarm, fire: false}
      - {id: battery, name: {zh: 电池快没电了, en: Battery low}, field: battery_value, below: 20, means: battery}
  - id: door-sensor
    name: {zh: 门磁, en: Door sensor}
    silent_hours: 50
    life_hours: 24
    events:
      - {id: opened, name: {zh: 开门, en: Door opened}, field: door_state, is: "1", means: life}
      - {id: battery, name: {zh: 电池快没电了, en: Battery low}, field: battery_value, below: 20, means: battery}
