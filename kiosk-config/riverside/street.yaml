# This street's own programmes. They use the same features as the demo; see demo/care.yaml, walls.yaml and
# roster.yaml for the keys.
care:
  id: rs-care
  kinds:
    - {id: rs-look-in, name: {zh: 半月一看, en: Fortnightly visit}, way: visit, every_days: 14}
  needs:
    - {id: rs-meals, name: {zh: 顺路送饭, en: Meals on the way}}
  abilities:
    - {id: rs-on-foot, name: {zh: 能自己走, en: Can walk}}
    - {id: rs-housebound, name: {zh: 下不了楼, en: Housebound}, carried: true}
  agreement: {zh: 我们每半个月来看您一次，不收钱。, en: "We visit every two weeks, free of charge."}
  erase_days: 180

roster:
  id: rs-roster
  name: {zh: 例会, en: Meetings}
  posts:
    - {id: rs-captain, level: grid, name: {zh: 骑手队长, en: "Riders' captain"}, courses: [rs-first-aid]}
  courses:
    - {id: rs-first-aid, given_by: street, holds_months: 12, name: {zh: 路上急救, en: Roadside first aid}}
  backgrounds:
    - {id: rs-rider, name: {zh: 骑手, en: Rider}}
  routines:
    - {id: rs-monthly, every: month, name: {zh: 队长碰头, en: "Captains' meeting"}}

walls:
  - id: rs-wall
    page: rs-ideas
    request: rs-idea
    neighbours: support
    steps:
      - {id: rs-said, name: {zh: 提出来, en: Proposed}}
      - {id: rs-made, name: {zh: 办成了, en: Done}}
    phrases:
      - {zh: 夜市口加一排停车位, en: Parking at the night market}

pages:
  - id: rs-ideas
    icon: bulb
    name: {zh: 小哥点子, en: "Riders' ideas"}
    line: {zh: 大家想要的，办到哪一步, en: "What riders ask for, and how it's going"}
    sections:
      - heading: {zh: 有好点子, en: Got an idea?}
        body: {zh: 跟值班员说一声，有用的我们去办。, en: "Tell our staff. If it helps, we'll do it."}

requests:
  - id: rs-idea
    category: voice
    by_phone: true
    icon: bulb
    name: {zh: 出个点子, en: Share an idea}
    line: {zh: 怎么跑单更顺手, en: What would make your job easier?}
    fields:
      - {id: idea, kind: text, required: true, max: 500, label: {zh: 您的点子, en: Your idea}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 我们会回话, en: We'll reply}, within: {unit: working-days, n: 7}, days_after_contact: 10}
    contact: {phone: optional, name: none}
    wording:
      filed: {name: {zh: 已提交, en: Submitted}}
      taken: {name: {zh: 驿站在了解, en: Looking into it}}
      posted: {name: {zh: 上墙了, en: On the board}, line: {zh: 大家可以点“我支持”。每一步都会写在这里。, en: Others can support it. Updates will appear here.}}
      done: {name: {zh: 有结果了, en: Concluded}}
      refused: {name: {zh: 这次办不了, en: Not this time}}
