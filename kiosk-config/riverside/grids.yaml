# 网格 Grids of this station.
grids:
  - id: rs1
    name: {zh: 临河网格, en: Riverside}
    portrait: {zh: 有夜市和写字楼，90 多位骑手、快递员常在这里等单。, en: "A night market, offices, and a meeting point for over 90 riders."}
    plan: {zh: 能歇脚、充电、随手报，每周听大家说说难处。, en: "Rest, charging, quick reports and a weekly time to speak up."}
    steward: {zh: 临河的网格员, en: Riverside's community worker}
    steward_hours: {zh: 每天 10:00–20:00, en: "Every day, 10:00–20:00"}
