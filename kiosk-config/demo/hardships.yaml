# Classes of need in the register of residents (居民名册). Staff alone see them, and who is in which is sealed.
#   name      as staff say it; an imported table may have it in its column 类别, or in its title
#   line      who belongs to it
#   found_by  what else offices' tables call it, with spaces between
#   in_public true lets a figure on screens for all say how many there are; never for classes that shame or endanger
# Keep an id once people are entered under it.
hardships:
  - id: destitute
    name: {zh: 特困人员, en: No means}
    line: {zh: 没有收入，也没有人供养, en: "No income, and nobody to provide"}
    found_by: {zh: 特困 特困户 五保 五保户, en: destitute}
  - id: low-income
    name: {zh: 低保家庭, en: Low income}
    line: {zh: 领取最低生活保障金, en: Draws the basic allowance}
    found_by: {zh: 低保 低保户 低保对象, en: allowance}
  - id: old-alone
    name: {zh: 独居老人, en: Old and alone}
    line: {zh: 60 岁以上，一个人住, en: "Over 60, lives alone"}
    found_by: {zh: 独居 孤寡 孤寡老人, en: alone}
    in_public: true
  - id: empty-nest
    name: {zh: 空巢老人, en: Children away}
    line: {zh: 子女不在身边, en: Their children live elsewhere}
    found_by: {zh: 空巢, en: nest}
    in_public: true
  - id: very-old
    name: {zh: 高龄老人, en: Over 80}
    found_by: {zh: 高龄, en: old}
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
    name: {zh: 特殊人员, en: Other need}
    found_by: {zh: 特殊, en: other}
