# 本站能办的事 Requests of this station; see ../requests.yaml for how to write one.
requests:
  - id: steward-call
    category: voice
    also_in: [elder, law]
    by_phone: true
    icon: phone
    name: {zh: 请网格员联系我, en: Please contact me}
    line: {zh: 白天 2 小时内联系您, en: Within 2 hours in the daytime}
    found_by: {zh: 找人 回电话, en: call back}
    when: {zh: 随时都能说，白天联系您, en: "Ask at any time; we get in touch in the daytime"}
    who: {zh: 您的网格员或值班员, en: Local worker or duty staff}
    fields:
      - {id: place, kind: place, place: building, class: staff, required: true, label: {zh: 您住哪栋楼, en: "Which building?"}}
      - id: time
        kind: choice
        required: true
        label: {zh: 什么时候方便, en: When can we contact you?}
        options:
          - {id: any, name: {zh: 尽快, en: As soon as you can}}
          - {id: morning, name: {zh: 上午, en: Mornings}, urgency: morning}
          - {id: afternoon, name: {zh: 下午, en: Afternoons}, urgency: afternoon}
          - {id: evening, name: {zh: 晚上, en: Evenings}, urgency: evening}
    urgencies:
      - {id: morning, name: {zh: 上午, en: Morning}, promise: {zh: 上午联系您, en: Contact in the morning}, within: {unit: same-day, hour: 12, cutoff: 11}, days_after_contact: 5}
      - {id: afternoon, name: {zh: 下午, en: Afternoon}, promise: {zh: 下午联系您, en: Contact in the afternoon}, within: {unit: same-day, hour: 17, cutoff: 16}, days_after_contact: 5}
      - {id: evening, name: {zh: 晚上, en: Evening}, promise: {zh: 晚上联系您, en: Contact in the evening}, within: {unit: same-day, hour: 20, cutoff: 19}, days_after_contact: 5}
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 工作时间 2 小时内联系您, en: Contact within 2 working hours}, within: {unit: desk-hours, n: 2}, days_after_contact: 5}
    contact: {phone: required, name: surname}

  - id: errand-shop
    category: home
    by_phone: true
    icon: bag
    name: {zh: 代买, en: Shopping}
    line: {zh: 15 点前说当天送，也能约别的日子, en: "Order by 15:00 for today, or pick a day"}
    found_by: {zh: 买东西 买菜 跑腿, en: groceries errands}
    whom: {zh: 出门不方便的老人, en: Older people who cannot get out}
    when: {zh: 每天 9:00–17:00, en: "Daily 9:00–17:00"}
    cost: {zh: 跑腿免费，送到时照商店小票付钱, en: "On delivery you pay only what is on the shop's receipt"}
    who: {zh: 银发管家, en: The seniors' helper}
    not_done: {zh: 一次最多 8 样；处方药和烟酒不能代买, en: "Up to 8 items; no prescription medicine, tobacco or alcohol"}
    fields:
      - id: goods
        kind: choices
        required: true
        min: 1
        max: 8
        label: {zh: 买什么, en: Which items?}
        hint: {zh: 先点一样，还能再加, en: Add more later}
        options:
          - id: rice
            name: {zh: 大米, en: Rice}
            details:
              - {id: small, name: {zh: 普通 5 斤，20 元以内, en: "Plain, 2.5 kg, up to ¥20"}}
              - {id: plain, name: {zh: 普通 10 斤，35 元以内, en: "Plain, 5 kg, up to ¥35"}}
              - {id: north, name: {zh: 东北米 10 斤，55 元以内, en: "North-eastern, 5 kg, up to ¥55"}}
              - {id: large, name: {zh: 普通 20 斤，65 元以内, en: "Plain, 10 kg, up to ¥65"}}
          - id: flour
            name: {zh: 面粉, en: Flour}
            details:
              - {id: small, name: {zh: 中筋 2 斤，10 元以内, en: "Plain, 1 kg, up to ¥10"}}
              - {id: plain, name: {zh: 中筋 5 斤，20 元以内, en: "Plain, 2.5 kg, up to ¥20"}}
              - {id: large, name: {zh: 中筋 10 斤，35 元以内, en: "Plain, 5 kg, up to ¥35"}}
          - id: noodles
            name: {zh: 挂面, en: Noodles}
            details:
              - {id: thin, name: {zh: 细面 2 斤，12 元以内, en: "Thin, 1 kg, up to ¥12"}}
              - {id: wide, name: {zh: 宽面 2 斤，12 元以内, en: "Wide, 1 kg, up to ¥12"}}
              - {id: egg, name: {zh: 鸡蛋面 2 斤，15 元以内, en: "Egg noodles, 1 kg, up to ¥15"}}
          - id: oil
            name: {zh: 食用油, en: Oil}
            details:
              - {id: rape, name: {zh: 菜籽油 1.8 升，35 元以内, en: "Rapeseed, 1.8 l, up to ¥35"}}
              - {id: peanut, name: {zh: 花生油 1.8 升，60 元以内, en: "Peanut, 1.8 l, up to ¥60"}}
              - {id: soy, name: {zh: 大豆油 5 升，70 元以内, en: "Soya, 5 l, up to ¥70"}}
          - id: salt
            name: {zh: 盐, en: Salt}
            details:
              - {id: iodine, name: {zh: 加碘盐 1 袋，4 元以内, en: "Iodised, 1 bag, up to ¥4"}}
              - {id: plain, name: {zh: 无碘盐 1 袋，5 元以内, en: "No iodine, 1 bag, up to ¥5"}}
              - {id: low, name: {zh: 低钠盐 1 袋，6 元以内, en: "Low sodium, 1 bag, up to ¥6"}}
          - id: sauce
            name: {zh: 酱油醋, en: "Soy sauce, vinegar"}
            details:
              - {id: light, name: {zh: 生抽 1 瓶，12 元以内, en: "Light soy, 1 bottle, up to ¥12"}}
              - {id: dark, name: {zh: 老抽 1 瓶，12 元以内, en: "Dark soy, 1 bottle, up to ¥12"}}
              - {id: vinegar, name: {zh: 陈醋 1 瓶，10 元以内, en: "Vinegar, 1 bottle, up to ¥10"}}
              - {id: both, name: {zh: 生抽、陈醋各 1 瓶，22 元以内, en: "Light soy and vinegar, up to ¥22"}}
          - id: eggs
            name: {zh: 鸡蛋, en: Eggs}
            details:
              - {id: ten, name: {zh: 普通 10 个，10 元以内, en: "10 regular, up to ¥10"}}
              - {id: tray, name: {zh: 普通 30 个，28 元以内, en: "30 regular, up to ¥28"}}
              - {id: free, name: {zh: 土鸡蛋 10 个，20 元以内, en: "10 free-range, up to ¥20"}}
          - id: milk
            name: {zh: 牛奶, en: Milk}
            details:
              - {id: fresh, name: {zh: 鲜奶 1 升，18 元以内, en: "Fresh, 1 l, up to ¥18"}}
              - {id: box, name: {zh: 纯牛奶 12 盒，45 元以内, en: "Long-life, 12 cartons, up to ¥45"}}
              - {id: yoghurt, name: {zh: 酸奶 8 杯，20 元以内, en: "Yoghurt, 8 cups, up to ¥20"}}
          - id: greens
            name: {zh: 青菜, en: Greens}
            details:
              - {id: pak, name: {zh: 小青菜 1 斤，6 元以内, en: "Pak choi, 500 g, up to ¥6"}}
              - {id: spinach, name: {zh: 菠菜 1 斤，8 元以内, en: "Spinach, 500 g, up to ¥8"}}
              - {id: cabbage, name: {zh: 大白菜 1 棵，8 元以内, en: "1 Chinese cabbage, up to ¥8"}}
          - id: tofu
            name: {zh: 豆腐, en: Tofu}
            details:
              - {id: soft, name: {zh: 嫩豆腐 1 盒，4 元以内, en: "Soft, 1 box, up to ¥4"}}
              - {id: firm, name: {zh: 老豆腐 1 斤，6 元以内, en: "Firm, 500 g, up to ¥6"}}
          - id: meat
            name: {zh: 猪肉, en: Pork}
            details:
              - {id: lean, name: {zh: 瘦肉 1 斤，22 元以内, en: "Lean, 500 g, up to ¥22"}}
              - {id: belly, name: {zh: 五花肉 1 斤，22 元以内, en: "Belly, 500 g, up to ¥22"}}
              - {id: mince, name: {zh: 肉馅 1 斤，20 元以内, en: "Mince, 500 g, up to ¥20"}}
              - {id: ribs, name: {zh: 排骨 1 斤，32 元以内, en: "Ribs, 500 g, up to ¥32"}}
          - id: potatoes
            name: {zh: 土豆, en: Potatoes}
            details:
              - {id: small, name: {zh: 2 斤，8 元以内, en: "1 kg, up to ¥8"}}
              - {id: large, name: {zh: 5 斤，18 元以内, en: "2.5 kg, up to ¥18"}}
          - id: onions
            name: {zh: 葱姜蒜, en: "Onion, ginger, garlic"}
            details:
              - {id: all, name: {zh: 每样一小份，10 元以内, en: "A little of each, up to ¥10"}}
              - {id: onion, name: {zh: 小葱 1 把，3 元以内, en: "Spring onions, 1 bunch, up to ¥3"}}
              - {id: ginger, name: {zh: 生姜半斤，6 元以内, en: "Ginger, 250 g, up to ¥6"}}
              - {id: garlic, name: {zh: 大蒜半斤，6 元以内, en: "Garlic, 250 g, up to ¥6"}}
          - id: fruit
            name: {zh: 水果, en: Fruit}
            details:
              - {id: apples, name: {zh: 苹果 2 斤，16 元以内, en: "Apples, 1 kg, up to ¥16"}}
              - {id: bananas, name: {zh: 香蕉 2 斤，12 元以内, en: "Bananas, 1 kg, up to ¥12"}}
              - {id: oranges, name: {zh: 橘子 2 斤，14 元以内, en: "Mandarins, 1 kg, up to ¥14"}}
          - id: buns
            name: {zh: 馒头, en: Steamed buns}
            details:
              - {id: white, name: {zh: 白面的 4 个，6 元以内, en: "4 white, up to ¥6"}}
              - {id: grain, name: {zh: 杂粮的 4 个，8 元以内, en: "4 wholegrain, up to ¥8"}}
          - id: water
            name: {zh: 瓶装水, en: Water}
            details:
              - {id: large, name: {zh: 4.5 升 1 桶，12 元以内, en: "4.5 l bottle, up to ¥12"}}
              - {id: small, name: {zh: 小瓶 12 瓶，20 元以内, en: "12 small bottles, up to ¥20"}}
          - id: paper
            name: {zh: 卫生纸, en: Toilet paper}
            details:
              - {id: rolls, name: {zh: 卷纸 10 卷，25 元以内, en: "10 rolls, up to ¥25"}}
              - {id: tissues, name: {zh: 抽纸 6 包，18 元以内, en: "Tissues, 6 packs, up to ¥18"}}
          - id: soap
            name: {zh: 肥皂洗衣粉, en: "Soap, detergent"}
            details:
              - {id: soap, name: {zh: 肥皂 2 块，10 元以内, en: "2 bars of soap, up to ¥10"}}
              - {id: powder, name: {zh: 洗衣粉 2 斤，15 元以内, en: "Powder, 1 kg, up to ¥15"}}
              - {id: liquid, name: {zh: 洗衣液 4 斤，30 元以内, en: "Liquid, 2 kg, up to ¥30"}}
          - id: bulb
            name: {zh: 灯泡电池, en: "Bulbs, batteries"}
            details:
              - {id: bulb, name: {zh: 大螺口 LED 灯泡 1 个，15 元以内, en: "1 LED bulb, E27, up to ¥15"}}
              - {id: aa, name: {zh: 5 号电池 4 节，10 元以内, en: "4 AA batteries, up to ¥10"}}
              - {id: aaa, name: {zh: 7 号电池 4 节，10 元以内, en: "4 AAA batteries, up to ¥10"}}
          - id: plaster
            name: {zh: 创可贴, en: Plasters}
            details:
              - {id: plain, name: {zh: 普通 20 片，8 元以内, en: "20 regular, up to ¥8"}}
              - {id: proof, name: {zh: 防水的 20 片，15 元以内, en: "20 waterproof, up to ¥15"}}
          - {id: other, name: {zh: 别的东西, en: Something else}}
      - {id: other, kind: text, max: 500, asked_if: goods.other, label: {zh: 还要买什么, en: "What else?"}, hint: {zh: 写上哪种、多少、最多花多少, en: "Type, amount and price limit"}}
      - id: when
        kind: choice
        required: true
        label: {zh: 什么时候送, en: "When?"}
        options:
          - {id: morning, name: {zh: 上午, en: Morning}, urgency: morning}
          - {id: afternoon, name: {zh: 下午, en: Afternoon}, urgency: usual}
          - {id: later, name: {zh: 别的日子, en: Another day}, urgency: later}
      - {id: day, kind: halfdays, min: 1, max: 10, required: true, asked_if: when.later, label: {zh: 哪天送, en: "Which day?"}}
      - {id: door, kind: place, place: door, required: true, label: {zh: 送到哪里, en: Where to?}}
    urgencies:
      - {id: morning, name: {zh: 10 点前说, en: "Before 10:00"}, promise: {zh: 上午送到, en: Delivered in the morning}, within: {unit: same-day, hour: 12, cutoff: 10}}
      - {id: later, name: {zh: 别的日子, en: Another day}, promise: {zh: 按您选的时间送到, en: Delivered at the time you choose}, within: {unit: working-days, n: 1}, as_chosen: true}
      - {id: usual, name: {zh: 15 点前说, en: "Before 15:00"}, promise: {zh: 下午送到, en: Delivered in the afternoon}, within: {unit: same-day, hour: 17, cutoff: 15}}
    contact: {phone: required, name: surname}

  - id: errand-paper
    category: errand
    by_phone: true
    icon: stamp
    name: {zh: 代办, en: Paperwork}
    line: {zh: 津贴、医保、居住证，替您跑, en: "Allowances, health claims, permits"}
    subjects: [paperwork, identity-papers, school-places]
    found_by: {zh: 居住证 社保 上学 办证 开证明, en: permits school documents}
    whom: {zh: 老人、残疾人、骑手, en: "Older people, disabled people, riders"}
    when: {zh: 服务台开着的时候, en: When the desk is open}
    cost: {zh: 免费, en: Free}
    who: {zh: 银发管家和代办员, en: The seniors' helper and volunteers}
    bring: {zh: 证件复印件、委托书, en: Copies of your documents and a signed letter of authority}
    not_done: {zh: 我们不拿您的银行卡，也不问密码, en: We never take your bank card or ask for a PIN}
    fields:
      - id: for-whom
        kind: choice
        required: true
        label: {zh: 给谁办, en: Who is this for?}
        options: [{id: me, name: {zh: 我自己, en: Myself}}, {id: parent, name: {zh: 家里老人, en: An older relative}}, {id: child, name: {zh: 孩子, en: My child}}]
      - id: matter
        kind: choice
        required: true
        label: {zh: 办什么事, en: "What do you need?"}
        options:
          - {id: allowance, name: {zh: 高龄津贴, en: Old-age allowance}}
          - {id: health, name: {zh: 医保报销, en: Health claim}}
          - {id: pension, name: {zh: 养老认证, en: Pension check}}
          - {id: disability, name: {zh: 残疾人补贴, en: Disability allowance}}
          - {id: permit, name: {zh: 居住证, en: Residence permit (citizens)}}
          - {id: insurance, name: {zh: 自己交社保, en: Insurance}}
          - {id: school, name: {zh: 看看上学的材料, en: School papers}}
          - {id: other, name: {zh: 别的, en: Something else}}
      - {id: words, kind: text, required: true, max: 500, asked_if: matter.other, label: {zh: 要办什么, en: "What do you need?"}}
      - id: papers
        kind: choice
        required: true
        label: {zh: 材料齐不齐, en: Have all the papers?}
        hint: {zh: 身份证、户口簿的复印件，还有委托书, en: "ID and household register copies, letter of authority"}
        options: [{id: complete, name: {zh: 齐了, en: "Yes, all"}}, {id: missing, name: {zh: 还缺, en: Some missing}}, {id: unsure, name: {zh: 不清楚, en: Not sure}}]
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 1 个工作日内联系您，再说多久办好, en: "Contact within 1 working day"}, within: {unit: working-days, n: 1}, days_after_contact: 10}
    contact: {phone: required, name: surname}

  - id: home-service
    category: home
    also_in: [elder]
    by_phone: true
    icon: visit
    name: {zh: 上门服务, en: Home visits}
    line: {zh: 理发、修甲、量血压、洗澡, en: "Haircuts, nails, blood pressure, baths"}
    subjects: [haircut-at-home, bathing, nursing-care, home-doctor, cleaning, company]
    found_by: {zh: 护理 陪聊天 家政 保洁 打扫, en: baths}
    whom: {zh: 出门不方便的老人, en: Older people who cannot get out}
    when: {zh: 工作日上门，时间您来选, en: "On working days, at a time you choose"}
    cost: {zh: 不收上门费；别的钱，先说好才收, en: "No call-out fee; you pay nothing that was not agreed beforehand"}
    who: {zh: 便民服务队、卫生服务站或安和养老, en: "Volunteers, the health centre or Anhe care centre"}
    not_done: {zh: 上门的人不收现金，也不卖东西, en: Our helpers take no cash and sell nothing}
    fields:
      - id: what
        kind: choice
        required: true
        label: {zh: 要什么服务, en: "Which service?"}
        options:
          - {id: hair, name: {zh: 理发, en: Haircut}}
          - {id: nails, name: {zh: 修甲, en: Nail care}}
          - {id: pressure, name: {zh: 测血压血糖, en: "Blood pressure, blood sugar"}}
          - {id: bath, name: {zh: 洗澡：40 元，困难的免费, en: "Bath: ¥40, free if in need"}}
          - {id: nursing, name: {zh: 护理：先说好价钱, en: "Nursing: price agreed first"}}
          - {id: company, name: {zh: 陪伴, en: A friendly visit}}
          - {id: doctor, name: {zh: 医生上门：药费照医保, en: "A doctor: medicine as insured"}}
          - {id: chores, name: {zh: 打扫家务, en: Housework}}
          - {id: other, name: {zh: 别的, en: Something else}}
      - {id: words, kind: text, required: true, max: 500, asked_if: what.other, label: {zh: 想请我们做什么, en: "What do you need?"}}
      - id: for-whom
        kind: choice
        required: true
        label: {zh: 给谁办, en: Who is this for?}
        options: [{id: me, name: {zh: 我自己, en: Myself}}, {id: parent, name: {zh: 家里老人, en: An older relative}}, {id: neighbour, name: {zh: 邻居, en: A neighbour}}]
      - {id: when, kind: halfdays, min: 1, max: 5, working: true, required: true, label: {zh: 哪些半天方便, en: When suits you?}, hint: {zh: 可以点好几个, en: Tap as many as you like}}
      - {id: door, kind: place, place: door, required: true, label: {zh: 到哪里, en: "Where?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 按您方便的时间上门, en: We'll come at the time you choose}, within: {unit: working-days, n: 5}, as_chosen: true, arrival: true}
    contact: {phone: required, name: surname}
    follow_up_days: 2

  - id: home-repair
    category: home
    by_phone: true
    icon: wrench
    name: {zh: 小修, en: Small repairs}
    line: {zh: 漏水 4 小时到，其他周二、周六, en: "Taps, heating, wiring: Tue and Sat"}
    found_by: {zh: 修东西 维修 报修 水管 马桶, en: fix mend plumber electrician}
    whom: {zh: 居民, en: Residents}
    when: {zh: 周二、周六上门；漏水随时, en: "Tue and Sat; for a leak, we come on any day"}
    cost: {zh: 人工免费，配件照商店小票付钱, en: Free labour; parts at cost}
    who: {zh: 维修志愿队或师傅, en: Volunteers or a tradesperson}
    not_done: {zh: 燃气和承重墙我们修不了，请找专业师傅, en: Gas and load-bearing walls need a professional}
    fields:
      - id: what
        kind: choice
        required: true
        label: {zh: 修什么, en: "What is broken?"}
        options:
          - id: leak
            name: {zh: 正在漏水, en: A leak}
            urgency: leak
            warning: {zh: 先关家里的总水阀, en: Shut the main water valve first}
          - {id: tap, name: {zh: 水龙头、马桶、下水, en: "Tap, toilet, drain"}}
          - {id: heating, name: {zh: 暖气不热, en: No heating}}
          - {id: power, name: {zh: 插座、线路, en: "Socket, wiring"}}
          - {id: light, name: {zh: 灯, en: Light}}
          - {id: appliance, name: {zh: 家电, en: Appliance}}
          - {id: other, name: {zh: 别的, en: Something else}}
      - {id: words, kind: text, required: true, max: 500, asked_if: what.other, label: {zh: 什么坏了, en: "What needs fixing?"}}
      - {id: when, kind: halfdays, min: 1, max: 4, weekdays: [tue, sat], asked_unless: what.leak, label: {zh: 哪些半天方便, en: When suits you?}, hint: {zh: 都方便就不用选, en: Leave empty if any time suits}}
      - {id: door, kind: place, place: door, required: true, label: {zh: 到哪里, en: "Where?"}}
    urgencies:
      - {id: leak, name: {zh: 漏水, en: Leak}, promise: {zh: 4 小时内上门, en: We'll come within 4 hours}, within: {unit: hours, n: 4}, arrival: true}
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 按您方便的时间上门, en: We'll come at the time you choose}, within: {unit: working-days, n: 3}, as_chosen: true, arrival: true}
    contact: {phone: required, name: surname}
    follow_up_days: 3

  - id: small-help
    category: home
    by_phone: true
    icon: hand
    name: {zh: 请人帮个忙, en: Ask a favour}
    line: {zh: 搬点东西、换灯泡、扶您下楼, en: "Help with lifting, light bulbs or stairs"}
    subjects: [carrying, light-bulb]
    whom: {zh: 所有居民, en: All residents}
    when: {zh: 1 个工作日内联系, en: Contact within 1 working day}
    cost: {zh: 免费, en: Free}
    who: {zh: 网格员来安排, en: "Your community worker arranges it"}
    fields:
      - id: what
        kind: choice
        required: true
        label: {zh: 要帮什么忙, en: "What do you need?"}
        options:
          - {id: carry, name: {zh: 搬点东西, en: Carrying}}
          - {id: bulb, name: {zh: 换灯泡, en: A light bulb}}
          - {id: stairs, name: {zh: 扶我下楼, en: Help with stairs}}
          - {id: other, name: {zh: 别的, en: Something else}}
      - {id: words, kind: text, required: true, max: 500, asked_if: what.other, label: {zh: 是什么事, en: "What do you need?"}}
      - {id: when, kind: halfdays, max: 5, required: true, label: {zh: 哪些半天方便, en: When suits you?}, hint: {zh: 哪天办，联系时再约定, en: We'll agree a day with you}}
      - {id: house, kind: place, place: building, required: true, label: {zh: 您住哪栋楼, en: "Which building is yours?"}, hint: {zh: 门牌号联系时再问, en: We'll ask for your flat number when we call}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 1 个工作日内联系, en: Contact within 1 working day}, within: {unit: working-days, n: 1}, days_after_contact: 5}
    contact: {phone: required, name: surname}

  - id: come-by
    category: home
    also_in: [voice]
    icon: home
    name: {zh: 请网格员来我家, en: Talk to us at your home}
    line: {zh: 有意见、有难事，上门听您说, en: A community worker visits and listens}
    found_by: {zh: 四到家 上门 提意见, en: visit}
    whom: {zh: 所有居民, en: All residents}
    when: {zh: 3 个工作日内上门, en: A visit within 3 working days}
    cost: {zh: 免费, en: Free}
    who: {zh: 您那一片的网格员, en: Your community worker}
    fields:
      - id: why
        kind: choice
        class: personal
        required: true
        label: {zh: 想聊点什么, en: "What shall we talk about?"}
        options:
          - {id: opinion, name: {zh: 对社区有意见, en: Local feedback}}
          - {id: peace, name: {zh: 帮忙说和说和, en: A dispute}}
          - {id: trouble, name: {zh: 有件事没解决, en: An open issue}}
          - {id: paper, name: {zh: 在家办个手续, en: Paperwork at home}}
          - {id: other, name: {zh: 别的，见面再说, en: I'll say when we meet}}
      - {id: door, kind: place, place: door, required: true, label: {zh: 到哪里, en: "Where?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 3 个工作日内上门, en: A visit within 3 working days}, within: {unit: working-days, n: 3}, arrival: true}
    contact: {phone: required, name: surname}

  - id: look-after
    category: home
    icon: window
    name: {zh: 定期看望老人, en: Regular checks on a senior}
    line: {zh: 每周上门，或每天问个平安, en: Weekly visits or a daily check}
    found_by: {zh: 探访 探望 结对 银发管家 智慧托管 报平安 常来看看, en: visits check}
    whom: {zh: 老人、孩子、有难处的人；家里人、邻居也能替他们说, en: "Anyone who needs it; family and neighbours may ask, too"}
    when: {zh: 2 个工作日内上门商量, en: We'll come for a chat within 2 working days}
    cost: {zh: 免费, en: Free}
    who: {zh: 那一片的网格员, en: The community worker for that area}
    not_done: {zh: 本人或家里人同意了才开始，随时可以说不要, en: "It starts only with consent, and stops when you say so"}
    fields:
      - id: how
        kind: choice
        class: personal
        required: true
        label: {zh: 想要哪一样, en: "What would help?"}
        options:
          - {id: visit, name: {zh: 每周上门, en: A weekly visit}}
          - {id: call, name: {zh: 每天平安电话, en: A daily call}}
          - {id: curtain, name: {zh: 每天看窗帘拉开没有, en: Check the curtains are open}}
          - {id: unsure, name: {zh: 见面再商量, en: Let's talk first}}
      - {id: door, kind: place, place: door, required: true, label: {zh: 到哪里, en: "Where?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 2 个工作日内上门商量, en: A visit within 2 working days}, within: {unit: working-days, n: 2}, arrival: true}
    contact: {phone: required, name: surname}

  - id: escort
    category: home
    icon: hospital
    name: {zh: 陪您看病, en: Company at the hospital}
    line: {zh: 提前 2 个工作日说, en: Book 2 working days ahead}
    found_by: {zh: 陪看病 陪诊 去医院, en: doctor}
    whom: {zh: 要人照顾或一个人住的老人, en: Older people who need care or live alone}
    when: {zh: 1 个工作日内回话, en: Answered within 1 working day}
    cost: {zh: 陪同免费，挂号看病的钱自己付, en: "Free; you pay the hospital's own fees"}
    who: {zh: 陪诊志愿者, en: Escort volunteers}
    bring: {zh: 医保卡、病历, en: Your insurance card and medical records}
    not_done: {zh: 急病请打 120，或请身边的人打, en: "In an emergency call 120, or ask someone to"}
    fields:
      - {id: day, kind: date, min: 2, max: 30, working: true, required: true, label: {zh: 哪一天去, en: "Which day?"}}
      - id: hospital
        kind: choice
        class: personal
        required: true
        label: {zh: 去哪家医院, en: "Which hospital?"}
        options: [{id: first, name: {zh: 第一人民医院, en: First People's Hospital}}, {id: chinese, name: {zh: 中医院, en: Hospital of Chinese Medicine}}, {id: other, name: {zh: 别的医院, en: Another hospital}}]
      - {id: words, kind: text, required: true, max: 60, asked_if: hospital.other, label: {zh: 是哪家医院, en: "Which one?"}}
      - id: walk
        kind: choice
        class: personal
        required: true
        label: {zh: 走路方便吗, en: "How well can you walk?"}
        options: [{id: yes, name: {zh: 能走, en: Can walk}}, {id: stick, name: {zh: 要扶着, en: With help}}, {id: wheelchair, name: {zh: 坐轮椅, en: Wheelchair}}]
      - id: leave
        kind: choice
        required: true
        label: {zh: 几点出门, en: "Leaving when?"}
        options: [{id: seven, name: {zh: 7 点, en: "7:00"}}, {id: eight, name: {zh: 8 点, en: "8:00"}}, {id: nine, name: {zh: 9 点, en: "9:00"}}, {id: thirteen, name: {zh: 下午 1 点, en: "13:00"}}]
      - {id: door, kind: place, place: door, required: true, label: {zh: 到哪里接, en: "Meeting where?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 1 个工作日内回话, en: Answered within 1 working day}, within: {unit: working-days, n: 1}, days_after_contact: 10}
    contact: {phone: required, name: surname}

  - id: elder-fit
    category: home
    by_phone: true
    icon: rail
    name: {zh: 居家安全检查, en: Home safety visit}
    line: {zh: 扶手、防滑、浴室，5 个工作日, en: "Handrails, floors and the bathroom"}
    whom: {zh: 家里有老人的, en: Households with older people}
    when: {zh: 工作日上门，来之前先联系您, en: "On a working day; we get in touch first"}
    cost: {zh: 咨询免费, en: Advice is free}
    who: {zh: 居家安全小组, en: The home safety team}
    fields:
      - id: what
        kind: choices
        required: true
        min: 1
        max: 5
        label: {zh: 想改哪些地方, en: "What would help?"}
        options: [{id: rail, name: {zh: 扶手, en: Handrails}}, {id: floor, name: {zh: 防滑, en: Safe floors}}, {id: bath, name: {zh: 浴室, en: Bathroom}}, {id: light, name: {zh: 夜灯, en: Night lights}}, {id: other, name: {zh: 别的，来了再说, en: Something else}}]
      - id: owner
        kind: choice
        required: true
        label: {zh: 房子是谁的, en: "Whose home is it?"}
        options: [{id: own, name: {zh: 自己的, en: Our own}}, {id: rented, name: {zh: 租的, en: Rented}}, {id: public, name: {zh: 公房, en: Public housing}}, {id: other, name: {zh: 别的, en: Other}}]
      - {id: door, kind: place, place: door, required: true, label: {zh: 到哪里, en: "Where?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 5 个工作日内上门看, en: A visit within 5 working days}, within: {unit: working-days, n: 5}, arrival: true}
    contact: {phone: required, name: surname}
    follow_up_days: 7

  - id: property
    category: report
    joinable: true
    by_phone: true
    icon: building
    name: {zh: 楼道灯、暖气、楼里漏水等, en: "Stair lights, heating and leaks"}
    line: {zh: 电梯、门禁、暖气，3 个工作日, en: "Lift, door, heating: 3 working days"}
    subjects: [building, heating, outage]
    found_by: {zh: 报修 物业 电梯 码上提 随手拍 楼里院里 扶手, en: rails lift stairs building fault}
    whom: {zh: 居民, en: Residents}
    when: {zh: 随时, en: Any time}
    who: {zh: 网格员和物业, en: Community workers and the property manager}
    fields:
      - {id: place, kind: place, place: building, class: open, required: true, label: {zh: 哪栋楼, en: "Which building?"}}
      - id: what
        kind: choice
        required: true
        label: {zh: 哪里有问题, en: "What's wrong?"}
        options:
          - {id: light, name: {zh: 楼道灯不亮, en: Stair light out}}
          - {id: gate, name: {zh: 门禁坏了, en: Door lock broken}}
          - id: leak
            name: {zh: 公共区域漏水、堵了, en: Shared leak or drain}
            warning: {zh: 别碰湿的电线。自家漏水不在这里报，请先关总阀, en: "Avoid wet wires. At home? Shut the valve"}
          - id: heating
            name: {zh: 暖气不热, en: No heating}
            warning: {zh: 等不及，请同时打供热公司或 12345, en: "If it cannot wait, also call 12345"}
          - {id: rail, name: {zh: 扶手松了, en: Loose handrail}}
          - {id: clean, name: {zh: 卫生, en: Cleaning}}
          - {id: lift, name: {zh: 电梯, en: The lift}}
          - {id: other, name: {zh: 别的, en: Something else}}
      - {id: words, kind: text, required: true, max: 500, asked_if: what.other, label: {zh: 是什么问题, en: "What is wrong?"}}
      - id: flat
        kind: text
        max: 60
        asked_if: what.heating
        label: {zh: 哪一户，几点在家, en: "Which flat, and when are you in?"}
        options:
          - {id: all, name: {zh: 整栋楼都不热, en: The whole building}}
          - {id: day, name: {zh: 白天在家, en: In all day}}
          - {id: evening, name: {zh: 下午 5 点后在家, en: In after 5 pm}}
      - id: floor
        kind: number
        asked_unless: what.heating
        min: 1
        max: 30
        label: {zh: 第几层, en: "Which floor?"}
        hint: {zh: 不清楚可以不写, en: Skip if you're not sure}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 3 个工作日内办好, en: We'll fix it within 3 working days}, within: {unit: working-days, n: 3}}
    contact: {phone: optional, name: surname}

  - id: mediation
    category: talks
    icon: talk
    name: {zh: 调解, en: Mediation}
    line: {zh: 闹了矛盾，帮您说和，替您保密, en: "Confidential help with disputes"}
    whom: {zh: 居民、商户, en: "Residents, shops"}
    when: {zh: 工作日；想约晚上，联系时说一声, en: "Working days; for an evening, tell us when we get in touch"}
    where: {zh: 梧桐和事室, en: Mediation room}
    cost: {zh: 免费, en: Free}
    who: {zh: 网格员；您同意了，才请调解员、民警、律师或邻居, en: "A community worker; a mediator, police officer, lawyer or neighbour only if you agree"}
    confidential: true
    shown: {zh: 约个时间, en: An appointment}
    fields:
      - id: about
        kind: choice
        class: personal
        required: true
        label: {zh: 和谁有关, en: "Who is it with?"}
        options: [{id: neighbour, name: {zh: 邻居, en: A neighbour}}, {id: family, name: {zh: 家里, en: My family}}, {id: property, name: {zh: 物业, en: The property manager}}, {id: shop, name: {zh: 商家, en: A shop}}, {id: other, name: {zh: 别人, en: Someone else}}]
      - id: how
        kind: choice
        class: personal
        required: true
        label: {zh: 想怎么聊, en: "How shall we talk?"}
        options: [{id: alone, name: {zh: 先单独聊, en: Alone first}}, {id: together, name: {zh: 一起聊, en: Join in}}, {id: phone, name: {zh: 先电话或短信, en: By phone or text first}}]
      - {id: when, kind: halfdays, class: staff, min: 1, max: 5, working: true, required: true, label: {zh: 哪些半天方便, en: When suits you?}, hint: {zh: 哪天办，联系时再约定, en: We'll agree a day with you}}
      - id: words
        kind: text
        max: 500
        label: {zh: 想说的话, en: Your message}
        hint: {zh: 可以不写，见面再说, en: Optional; you can tell us in person}
        options: [{id: noise, name: {zh: 为噪音, en: Noise}}, {id: water, name: {zh: 为漏水, en: A leak}}, {id: space, name: {zh: 为占地方, en: Shared space}}]
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 1 个工作日内联系, en: Contact within 1 working day}, within: {unit: working-days, n: 1}, days_after_contact: 10}
    contact: {phone: required, name: surname}

  - id: heart-talk
    category: talks
    icon: heart
    name: {zh: 说说心里话, en: Counselling}
    line: {zh: 心里有事，找人聊聊，替您保密, en: "Someone to talk to, in confidence"}
    whom: {zh: 妇女、儿童和家庭, en: "Women, children, families"}
    when: {zh: 周二、周六，一次 50 分钟, en: "Tue and Sat, 50 minutes"}
    cost: {zh: 免费, en: Free}
    who: {zh: 心理咨询师志愿者, en: Volunteer counsellors}
    not_done: {zh: 这里陪您聊，看病开药请去医院, en: "We listen; for a diagnosis or medicine, please see a doctor"}
    confidential: true
    shown: {zh: 约个时间, en: An appointment}
    fields:
      - id: for-whom
        kind: choice
        class: personal
        required: true
        label: {zh: 给谁约, en: Who is this for?}
        options: [{id: me, name: {zh: 我自己, en: Myself}}, {id: child, name: {zh: 孩子, en: My child}}, {id: family, name: {zh: 家里人, en: A relative}}]
      - id: counsellor
        kind: choice
        class: personal
        required: true
        label: {zh: 想找哪位, en: Who would you like to see?}
        options: [{id: any, name: {zh: 都可以, en: Either}}, {id: woman, name: {zh: 女咨询师, en: A woman}}, {id: man, name: {zh: 男咨询师, en: A man}}]
      - {id: when, kind: halfdays, class: staff, min: 1, max: 4, weekdays: [tue, sat], required: true, label: {zh: 哪些半天方便, en: When suits you?}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 1 个工作日内联系, en: Contact within 1 working day}, within: {unit: working-days, n: 1}, days_after_contact: 10}
    contact: {phone: required, name: surname}

  - id: legal
    category: talks
    icon: scales
    name: {zh: 替我约律师, en: Book a lawyer for me}
    line: {zh: 留个电话，律师约好了告诉您, en: "Leave your number and we'll find a lawyer"}
    subjects: [wages, tenancy, family-law]
    found_by: {zh: 律师 欠薪 法律问题, en: legal lawyer}
    whom: {zh: 居民、骑手、商户, en: "Residents, riders, shops"}
    when: {zh: 法律咨询日当面谈, en: "In person, on a legal advice day"}
    where: {zh: 一楼共享会客厅, en: "Lounge, ground floor"}
    cost: {zh: 免费, en: Free}
    who: {zh: 法律服务站志愿律师, en: Volunteer lawyers}
    bring: {zh: 合同或票据, en: Contracts or receipts}
    confidential: true
    shown: {zh: 约个时间, en: An appointment}
    fields:
      - id: area
        kind: choice
        class: personal
        required: true
        label: {zh: 哪方面, en: "What about?"}
        options: [{id: work, name: {zh: 劳动, en: Work}}, {id: contract, name: {zh: 合同, en: Contracts}}, {id: family, name: {zh: 家庭, en: Family}}, {id: traffic, name: {zh: 交通, en: Traffic}}, {id: other, name: {zh: 别的, en: Something else}}]
      - id: words
        kind: text
        max: 500
        label: {zh: 用一句话说说, en: In one sentence}
        hint: {zh: 可以不写, en: Optional}
        options: [{id: wages, name: {zh: 工钱没结, en: Unpaid wages}}, {id: deposit, name: {zh: 押金不退, en: Deposit kept}}, {id: crash, name: {zh: 撞车了, en: An accident}}]
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 1 个工作日内联系, en: "Contact within 1 working day"}, within: {unit: working-days, n: 1}, days_after_contact: 10}
    contact: {phone: required, name: surname}

  - id: policy-visit
    category: talks
    by_phone: true
    icon: shield
    name: {zh: 上门讲政策, en: Benefits advice at home}
    line: {zh: 能说方言，3 个工作日内来, en: "In dialect if you like, 3 working days"}
    whom: {zh: 居民, en: Residents}
    when: {zh: 3 个工作日内上门, en: "A visit within 3 working days"}
    cost: {zh: 免费, en: Free}
    who: {zh: 懂政策的工作人员, en: Our advisers}
    fields:
      - id: policy
        kind: choice
        required: true
        label: {zh: 想听哪类政策, en: Which topic?}
        options: [{id: social, name: {zh: 社保, en: Social insurance}}, {id: health, name: {zh: 医保, en: Health}}, {id: pension, name: {zh: 养老, en: Pension}}, {id: relief, name: {zh: 救助, en: Relief}}, {id: other, name: {zh: 别的, en: Something else}}]
      - id: speech
        kind: choice
        required: true
        label: {zh: 用什么话讲, en: "Which language?"}
        options: [{id: mandarin, name: {zh: 普通话, en: Mandarin}}, {id: dialect, name: {zh: 方言, en: Dialect}}]
      - {id: door, kind: place, place: door, required: true, label: {zh: 到哪里, en: "Where?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 3 个工作日内上门, en: A visit within 3 working days}, within: {unit: working-days, n: 3}, arrival: true}
    contact: {phone: required, name: surname}

  # The confidential ones above are shown under this name, with this time limit.
  - id: appointment
    category: talks
    also_in: [elder, affairs]
    icon: clock
    name: {zh: 约个时间, en: An appointment}
    line: {zh: 学用手机、填表、问事情, en: "Help with your phone, a form or a question"}
    subjects: [smartphone, forms]
    found_by: {zh: 预约 面谈, en: book meet}
    whom: {zh: 所有人, en: Everyone}
    when: {zh: 1 个工作日内联系您, en: Contact within 1 working day}
    where: {zh: 联系时告诉您, en: We'll tell you when we get in touch}
    cost: {zh: 免费, en: Free}
    who: {zh: 社区工作者, en: Community workers}
    fields:
      - id: about
        kind: choice
        class: personal
        required: true
        label: {zh: 想聊什么, en: "What is it about?"}
        options: [{id: form, name: {zh: 帮我填表, en: Filling in a form}}, {id: phone, name: {zh: 学用手机, en: Using my phone}}, {id: policy, name: {zh: 问政策, en: Benefits}}, {id: other, name: {zh: 见面再说, en: I'll say when we meet}}]
      - {id: when, kind: halfdays, class: staff, min: 1, max: 5, working: true, required: true, label: {zh: 哪些半天方便, en: When suits you?}, hint: {zh: 哪天办，联系时再约定, en: We'll agree a day with you}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 1 个工作日内联系, en: Contact within 1 working day}, within: {unit: working-days, n: 1}, days_after_contact: 10}
    contact: {phone: required, name: surname}

  - id: biz-help
    category: voice
    also_in: [affairs]
    by_phone: true
    icon: shop
    name: {zh: 开店招工找我们, en: Business support}
    line: {zh: 招人、办证、找场地，3 个工作日回话, en: "Staff, permits, space: 3 working days"}
    found_by: {zh: 助企 企业 商户 摆摊, en: business stall}
    whom: {zh: 开店的、办企业的、找工作的, en: "Shops, firms, job seekers"}
    when: {zh: 随时, en: Any time}
    cost: {zh: 免费, en: Free}
    who: {zh: 商街一带的网格员和社区工作者, en: The arcade's community worker and our jobs adviser}
    grid: g3
    fields:
      - id: words
        kind: text
        required: true
        max: 500
        label: {zh: 您想说什么, en: What is it about?}
        options: [{id: cook, name: {zh: 招厨师, en: Cook wanted}}, {id: helper, name: {zh: 招帮工, en: Help wanted}}, {id: work, name: {zh: 想找活, en: Looking for work}}]
      - id: about
        kind: choice
        required: true
        label: {zh: 哪方面, en: "What about?"}
        options: [{id: staff, name: {zh: 招工求职, en: Staff and jobs}}, {id: permit, name: {zh: 办证, en: Permits}}, {id: space, name: {zh: 场地, en: Space}}, {id: neighbours, name: {zh: 邻里, en: Neighbours}}, {id: other, name: {zh: 别的, en: Something else}}]
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 3 个工作日内回话, en: Answered within 3 working days}, within: {unit: working-days, n: 3}, days_after_contact: 10}
    contact: {phone: required, name: surname}

  - id: key-keep
    category: home
    by_phone: true
    icon: key
    name: {zh: 存一把钥匙, en: Leave a spare key}
    line: {zh: 约个时间，到服务台当面封好, en: We seal it in front of you}
    subjects: [spare-key]
    whom: {zh: 一个人住的老人、白天家里没人的, en: "Older people living alone, families out at work"}
    when: {zh: 1 个工作日内联系，约好再来, en: Contact within 1 working day}
    where: {zh: 一楼服务台, en: The desk}
    cost: {zh: 免费, en: Free}
    who: {zh: 服务台两人在场, en: "Two of our staff, together"}
    bring: {zh: 钥匙、身份证（只看一眼，不复印）, en: The key and your ID card (we only look at it)}
    not_done: {zh: 钥匙上不写门牌，只交给您或您说好的人, en: The key carries no address and goes only to you or someone you name}
    fields:
      - {id: when, kind: halfdays, max: 5, working: true, required: true, label: {zh: 哪些半天能来服务台, en: When can you come by?}, hint: {zh: 哪天来，联系时再约定, en: We'll agree a day with you}}
      - {id: house, kind: place, place: building, required: true, label: {zh: 是哪栋楼的钥匙, en: "Which building is it for?"}, hint: {zh: 门牌号当面再说, en: Tell us the flat in person}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 1 个工作日内联系, en: Contact within 1 working day}, within: {unit: working-days, n: 1}, days_after_contact: 10}
    contact: {phone: required, name: surname}
    wording:
      done: {name: {zh: 钥匙存好了, en: Key stored}}

  - id: child-mind
    category: home
    icon: child
    name: {zh: 帮看孩子, en: Request childminding}
    line: {zh: 3–10 岁，每次不超过 2 小时, en: "Ages 3 to 10, up to 2 hours"}
    whom: {zh: 3–10 岁孩子的家长, en: Parents of children aged 3 to 10}
    when: {zh: 1 个工作日内联系，约好再来, en: Contact within 1 working day}
    where: {zh: 儿童之家, en: Children's room}
    cost: {zh: 免费, en: Free}
    who: {zh: 儿童之家值班员, en: Children's room staff}
    bring: {zh: 水杯、接孩子的人的电话, en: "A water bottle, and a phone number for pickup"}
    not_done: {zh: 生病的孩子请在家休息, en: "If your child is ill, please keep them at home"}
    fields:
      - {id: minded, kind: halfdays, max: 5, weekdays: [tue, wed, thu, fri, sat, sun], required: true, label: {zh: 哪些半天要人看, en: When do you need it?}, hint: {zh: 一次最多 2 小时，几点再商量, en: Up to 2 hours; we'll agree a time}}
      - id: age
        kind: choice
        class: personal
        required: true
        label: {zh: 孩子几岁, en: How old is the child?}
        options: [{id: small, name: {zh: 3–6 岁, en: 3 to 6}}, {id: school, name: {zh: 7–10 岁, en: 7 to 10}}, {id: several, name: {zh: 不止一个孩子, en: More than one child}}]
      - {id: house, kind: place, place: building, required: true, label: {zh: 您住哪栋楼, en: "Which building is yours?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 1 个工作日内联系, en: Contact within 1 working day}, within: {unit: working-days, n: 1}, days_after_contact: 10}
    contact: {phone: required, name: surname}
