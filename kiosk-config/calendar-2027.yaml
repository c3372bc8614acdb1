# 2027 年放假调休表 The 2027 calendar. The official notice is not out yet, so this lists only the statutory
# holidays and ESTIMATED days in lieu (预计补假): one weekday after the holiday for each statutory day on a weekend.
# The notice may choose other days. When it is out, replace the estimates, fill in holidays and workdays
# as in calendar-2026.yaml and set announced: true.
calendar:
  id: 2027
  announced: false
  holidays:
    - {name: {zh: 元旦, en: New Year}, from: 2027-01-01, until: 2027-01-01}
    - {name: {zh: 春节, en: Spring Festival}, from: 2027-02-05, until: 2027-02-08}
    - {name: {zh: 春节补假（预计）, en: Day in lieu (estimated)}, from: 2027-02-09, until: 2027-02-10}
    - {name: {zh: 清明节, en: Qingming}, from: 2027-04-05, until: 2027-04-05}
    - {name: {zh: 劳动节, en: Labour Day}, from: 2027-05-01, until: 2027-05-02}
    - {name: {zh: 劳动节补假（预计）, en: Day in lieu (estimated)}, from: 2027-05-03, until: 2027-05-04}
    - {name: {zh: 端午节, en: Dragon Boat Festival}, from: 2027-06-09, until: 2027-06-09}
    - {name: {zh: 中秋节, en: Mid-Autumn Festival}, from: 2027-09-15, until: 2027-09-15}
    - {name: {zh: 国庆节, en: National Day}, from: 2027-10-01, until: 2027-10-03}
    - {name: {zh: 国庆节补假（预计）, en: Day in lieu (estimated)}, from: 2027-10-04, until: 2027-10-05}
  # An example; write the days that your district announces.
  terms:
    - {from: 2027-02-22, until: 2027-07-02}
