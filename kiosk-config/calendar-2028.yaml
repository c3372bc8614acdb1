# 2028 年放假表（暂定） The provisional 2028 calendar. The official notice is not out yet, so this lists only the
# statutory holidays, without days in lieu or working weekends. When it is out, fill in holidays and workdays
# as in calendar-2026.yaml and set announced: true.
calendar:
  id: 2028
  announced: false
  holidays:
    - {name: {zh: 元旦, en: New Year}, from: 2028-01-01, until: 2028-01-01}
    - {name: {zh: 春节, en: Spring Festival}, from: 2028-01-25, until: 2028-01-28}
    - {name: {zh: 清明节, en: Qingming}, from: 2028-04-04, until: 2028-04-04}
    - {name: {zh: 劳动节, en: Labour Day}, from: 2028-05-01, until: 2028-05-02}
    - {name: {zh: 端午节, en: Dragon Boat Festival}, from: 2028-05-28, until: 2028-05-28}
    - {name: {zh: 国庆节, en: National Day}, from: 2028-10-01, until: 2028-10-03}
    - {name: {zh: 中秋节, en: Mid-Autumn Festival}, from: 2028-10-03, until: 2028-10-03}
