# 2026 年放假调休表 The 2026 calendar. It defines the working days, and so when requests are due.
# Source: the State Council office's notice on the holidays of 2026 (November 2025).
#   holidays   放假: the first and last day off, including any weekend between them
#   workdays   调休上班: Saturdays and Sundays that are working days
#   terms      校历: school terms, as announced by this district
# For a new year, copy this file to calendar-YEAR.yaml once the notice is out, and set announced: true.
calendar:
  id: 2026
  announced: true
  holidays:
    - {name: {zh: 元旦, en: New Year}, from: 2026-01-01, until: 2026-01-03}
    - {name: {zh: 春节, en: Spring Festival}, from: 2026-02-15, until: 2026-02-23}
    - {name: {zh: 清明节, en: Qingming}, from: 2026-04-04, until: 2026-04-06}
    - {name: {zh: 劳动节, en: Labour Day}, from: 2026-05-01, until: 2026-05-05}
    - {name: {zh: 端午节, en: Dragon Boat Festival}, from: 2026-06-19, until: 2026-06-21}
    - {name: {zh: 中秋节, en: Mid-Autumn Festival}, from: 2026-09-25, until: 2026-09-27}
    - {name: {zh: 国庆节, en: National Day}, from: 2026-10-01, until: 2026-10-07}
  workdays: [2026-01-04, 2026-02-14, 2026-02-28, 2026-05-09, 2026-09-20, 2026-10-10]
  terms:
    - {from: 2026-09-01, until: 2027-01-22}
