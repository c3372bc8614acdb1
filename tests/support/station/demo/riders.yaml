requests:
  - id: amenity-repair
    category: report
    for_amenities: true
    icon: wrench
    name: {zh: 驿站设施坏了, en: Broken at the station}
    line: {zh: 1 个工作日内来看, en: Looked at within 1 working day}
    cost: {zh: 免费, en: Free}
    fields:
      - {id: what, kind: text, max: 40, required: true, label: {zh: 什么坏了, en: What is broken}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Usual}, promise: {zh: 1 个工作日内来看, en: Looked at within 1 working day}, within: {unit: working-days, n: 1}}
    contact: {phone: none, name: none}

  - id: message
    category: talks
    for_messages: true
    icon: letter
    name: {zh: 给工作人员留言, en: Leave a message}
    line: {zh: 不用打电话，写下来，凭小票看答复, en: Scan your slip for the reply}
    cost: {zh: 免费, en: Free}
    fields:
      - id: words
        kind: text
        required: true
        max: 100
        label: {zh: 您有什么事, en: "What is it about?"}
        options:
          - {id: deaf, name: {zh: 我听不见，请写给我看, en: "I cannot hear, please write"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Usual}, promise: {zh: 1 个工作日内答复, en: Answered within 1 working day}, within: {unit: working-days, n: 1}}
    contact: {phone: optional, name: surname}

  - id: rider-voice
    category: talks
    icon: scooter
    audiences: [rider]
    in_public: {answer_hours: 12}
    name: {zh: 骑手诉求, en: Riders' concerns}
    line: {zh: 12 小时内回话，7 天内办好, en: "Answer in 12 hours, settled in 7 days"}
    cost: {zh: 免费, en: Free}
    fields:
      - id: about
        kind: choice
        required: true
        label: {zh: 说哪方面, en: What about}
        options:
          - {id: parking, name: {zh: 停车, en: Parking}}
          - {id: pickup, name: {zh: 取餐难, en: Picking up meals}}
          - {id: gate, name: {zh: 小区门禁, en: Gates}}
          - {id: charging, name: {zh: 充电换电, en: Charging}}
          - {id: rights, name: {zh: 劳动权益, en: Rights at work}}
          - {id: other, name: {zh: 其他, en: Something else}}
      - {id: place, kind: place, place: spot, class: open, label: {zh: 哪个小区或路段, en: Which estate or road}, hint: {zh: 不相关可以不选, en: Leave out if it does not matter}}
      - id: words
        kind: text
        max: 80
        label: {zh: 用一句话说说, en: In one sentence}
        options:
          - {id: far, name: {zh: 停车点太远, en: Parking is too far off}}
          - {id: locked, name: {zh: 送餐门不开, en: The gate stays shut}}
          - {id: full, name: {zh: 换电柜总是满, en: Battery lockers are full}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Usual}, promise: {zh: 12 小时内回话，7 天内办好, en: "Answered in 12 hours, settled in 7 days"}, within: {unit: hours, n: 168}}
    contact: {phone: optional, name: surname}
