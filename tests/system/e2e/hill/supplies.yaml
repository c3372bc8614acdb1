supplies:
  - {id: hill-mask, icon: gift, group: mask, name: {zh: 口罩, en: Masks}, line: {zh: 门口, en: Door}, count: 3, each: 2, quota: {times: 1, per: week}}
