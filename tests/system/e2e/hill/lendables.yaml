lendables:
  - {id: hill-raincoats, icon: umbrella, group: rain, name: {zh: 雨衣, en: Raincoat}, line: {zh: 门口, en: Door}, lent: counted, days: 2, count: 1}
