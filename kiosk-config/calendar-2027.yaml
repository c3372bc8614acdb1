# 2027 年放假调休表 The 2027 calendar. calendar-2026.yaml explains the keys.
# Source: the State Council office's notice of 5 November 2026 (国办发明电〔2026〕10号).
calendar:
  id: 2027
  announced: true
  holidays:
    - {name: {zh: 元旦, en: New Year}, from: 2027-01-01, until: 2027-01-03}
    - {name: {zh: 春节, en: Spring Festival}, from: 2027-02-05, until: 2027-02-13}
    - {name: {zh: 清明节, en: Qingming}, from: 2027-04-03, until: 2027-04-05}
    - {name: {zh: 劳动节, en: Labour Day}, from: 2027-05-01, until: 2027-05-05}
    - {name: {zh: 端午节, en: Dragon Boat Festival}, from: 2027-06-09, until: 2027-06-09}
    - {name: {zh: 中秋节, en: Mid-Autumn Festival}, from: 2027-09-15, until: 2027-09-15}
    - {name: {zh: 国庆节, en: National Day}, from: 2027-10-01, until: 2027-10-07}
  workdays: [2027-01-31, 2027-02-14, 2027-05-08, 2027-09-26, 2027-10-09]
  # An example; write the days that your district announces.
  terms:
    - {from: 2027-02-22, until: 2027-07-02}
