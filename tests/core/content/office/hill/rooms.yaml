rooms:
  - id: hill-room
    icon: cup
    name: {zh: 议事厅, en: Meeting room}
    line: {zh: 有投影, en: With a projector}
    cost: {zh: 白用, en: No fee}
    repeat: {every: working-day}
    starts: 10:00
    ends: 20:00
    slot_minutes: 60
    capacity: 1
