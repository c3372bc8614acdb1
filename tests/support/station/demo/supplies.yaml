supplies:
  - {id: gloves, icon: hand, group: glove, name: {zh: 防寒手套, en: Gloves}, line: {zh: 在物资柜, en: In the cupboard}, count: 2, unit: 副, quota: {times: 1, per: season}, instead: {zh: 暖贴也能暖手, en: "Heat packs warm hands, too"}}
  - {id: masks, icon: shield, group: mask, name: {zh: 口罩, en: Masks}, line: {zh: 在药箱旁边, en: Beside the first-aid kit}, count: 500, unit: 只}
  - {id: winter-parcels, icon: gift, group: parcel, name: {zh: 冬季慰问品, en: Winter parcel}, line: {zh: 在一楼窗口, en: At the desk}, whom: {zh: 80 岁以上老人, en: People over 80}, count: 90, unit: 份, quota: {times: 1, per: season}, signed: true}
