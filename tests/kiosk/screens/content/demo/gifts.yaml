gifts:
  - {id: tea, icon: cup, name: {zh: 热姜茶, en: Ginger tea}, line: {zh: 咨询台旁，自己接, en: By the desk}}
  - {id: soup, icon: cup, name: {zh: 绿豆汤, en: Mung soup}, from: 2027-05-15}
