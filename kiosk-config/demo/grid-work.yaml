# 网格工作 How the community handles residents' issues, and the mobile meeting that visits a grid.
# See ../requests.yaml and pages.yaml for the keys.
pages:
  - id: five-steps
    icon: list
    name: {zh: 提的事怎么办, en: How things get done}
    line: {zh: 五事工作法，一步一步说给您, en: What happens when you raise an issue}
    sections:
      - {heading: {zh: 说事, en: Tell us}, body: {zh: 在驿站机上说，找楼栋长、网格员说，都算。, en: "Use the kiosk, or talk to your building rep or community worker."}, request: moving-lounge}
      - {heading: {zh: 议事, en: Talk it over}, body: {zh: 关系到大家的，请大家一起商量。, en: "If it affects everyone, we discuss it together."}, request: topic}
      - {heading: {zh: 办事, en: Get it done}, body: {zh: 每件事有人接，有最晚时间。, en: Every request has an owner and a due time.}}
      - {heading: {zh: 晒事, en: Follow it}, body: {zh: 做到哪一步，钱从哪来，都写出来。, en: We publish the progress and who is paying.}}
      - {heading: {zh: 评事, en: Rate it}, body: {zh: 扫小票打分；没办好，可以让我们重办。, en: Scan your receipt to rate it or reopen it.}}
      - {heading: {zh: 网格员在哪儿办公, en: Where to find us}, body: {zh: 大厅东侧的共享工位和议事角，各网格轮流坐。, en: "At the shared desks and the meeting corner, east side of the hall."}}

requests:
  - id: moving-lounge
    category: voice
    by_phone: true
    icon: sofa
    name: {zh: 到我们楼下议事, en: Request a residents' meeting}
    line: {zh: 把桌椅搬到您楼下，坐下来谈, en: We bring a table and chairs to your building}
    found_by: {zh: 院坝会 楼下开会 移动会客厅, en: lounge gathering}
    when: {zh: 3 个工作日内约时间, en: We set a time within 3 working days}
    cost: {zh: 免费, en: Free}
    who: {zh: 社区书记和您那一片的网格员, en: The community secretary and your community worker}
    fields:
      - {id: building, kind: place, place: building, required: true, label: {zh: 到哪栋楼, en: "Which building?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 3 个工作日内约时间, en: Arranged within 3 working days}, within: {unit: working-days, n: 3}, days_after_contact: 10}
    contact: {phone: required, name: surname}
