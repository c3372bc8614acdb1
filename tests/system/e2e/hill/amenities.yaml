amenities:
  - {id: hill-water, icon: cup, name: {zh: 饮水, en: Water}, line: {zh: 进门左边, en: Left}, places: 2}
