# Categories of need in the register of residents (居民名册). Only staff see them, and membership is encrypted.
#   name      what staff call it; an imported spreadsheet can have it in its 类别 column or its title
#   line      who belongs to it
#   found_by  its other names in imported spreadsheets, separated by spaces
#   in_public true lets public screens show how many there are. Never set it if that could shame or endanger people
# Do not change an id once people are entered under it.
hardships:
  - id: destitute
    name: {zh: 特困人员, en: No income}
    line: {zh: 没有收入，也没有人供养, en: No income and no family support}
    found_by: {zh: 特困 特困户 五保 五保户, en: destitute nomeans}
  - id: low-income
    name: {zh: 低保家庭, en: Low income}
    line: {zh: 领取最低生活保障金, en: Receives the basic living allowance}
    found_by: {zh: 低保 低保户 低保对象, en: allowance}
  - id: old-alone
    name: {zh: 独居老人, en: Seniors living alone}
    line: {zh: 60 岁以上，一个人住, en: "Over 60, lives alone"}
    found_by: {zh: 独居 孤寡 孤寡老人, en: alone oldandalone}
    in_public: true
  - id: empty-nest
    name: {zh: 空巢老人, en: Empty nesters}
    line: {zh: 子女不在身边, en: Their children live elsewhere}
    found_by: {zh: 空巢, en: nest childrenaway}
    in_public: true
  - id: very-old
    name: {zh: 高龄老人, en: Over 80}
    found_by: {zh: 高龄 80岁以上 80周岁以上, en: old}
    in_public: true
  - id: disabled
    name: {zh: 残疾人, en: Disabled}
    found_by: {zh: 残疾 残障 重残, en: disability}
  - id: child-in-need
    name: {zh: 困境儿童, en: Child in need}
    found_by: {zh: 留守儿童 孤儿, en: child}
  - id: woman-in-need
    name: {zh: 重点妇女, en: Woman in need}
    found_by: {zh: 困难妇女 单亲母亲, en: woman}
  - id: other-need
    name: {zh: 特殊人员, en: Other needs}
    found_by: {zh: 特殊, en: other otherneed}
