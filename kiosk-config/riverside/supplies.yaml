# 领的东西 Supplies handed out here; see demo/supplies.yaml for the keys.
supplies:
  - id: rs-gloves
    icon: glove
    group: glove
    name: {zh: 防寒手套, en: Gloves}
    line: {zh: 在门口的柜子里, en: In the cupboard by the door}
    months: [11, 12, 1, 2]
    count: 40
    unit: 副
    quota: {times: 1, per: season}
