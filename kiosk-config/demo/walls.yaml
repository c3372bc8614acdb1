# 心愿墙、微实事、意见征集 Walls show residents' wishes and proposals in public, with dated steps.
#
# A resident proposes something through a request. Staff accept it, check it and write a public version for the
# wall (台账), or post something themselves. The proposer's slip shows each step; the last step closes the request.
#   page: kiosks show the wall instead of this page, with the page's name, line and icon
#   request: the request for proposals. Once posted, staff get 60 days, and the proposer sees no due time
#   neighbours: how neighbours respond
#     claim    one neighbour claims it through the request in `answers`. When that request's time limit passes,
#              the post returns to the wall, unless staff have postponed or closed the request
#     support  one tap; everyone sees the count
#     opinion  a tap on one of `opinions`, or a written or spoken comment through the request in `answers`.
#              Only staff see the counts
#   follows: a request without questions, for following a post. It is done at once, and its slip shows each step
#     A visitor who picks the request in `answers` or `follows` from a list is taken to the wall first
#   steps: 2 to 6 of {id, name (≤8), phrases}. Posting dates the first step. Staff date the others and add one of
#     its phrases or their own words. A wall of claims has three steps: posted, claimed, delivered
#   phrases (≤40): ready-made public texts      funds: ready-made texts for who pays
#   series: the meeting where the posts are discussed
#   never: words that could identify a person. This makes the wall anonymous: it rejects these words, estate
#     names and photos. No wall accepts a phone number
# photos: {id, name, picture}: a PNG or JPEG in this folder, without people. Staff can choose one for a post.
walls:
  - id: wish-wall
    page: wishes
    request: small-wish
    neighbours: claim
    answers: wish-claim
    by_phone: true # neighbours can also claim a wish on their own phones
    steps:
      - {id: posted, name: {zh: 上墙, en: Posted}}
      - {id: claimed, name: {zh: 已认领, en: Claimed}}
      - id: delivered
        name: {zh: 已送到, en: Delivered}
        phrases:
          - {zh: 东西送到了，谢谢好邻居, en: "Delivered, thanks to a kind neighbour"}
          - {zh: 心愿圆了，谢谢好邻居, en: "The wish came true, thanks to a kind neighbour"}
    phrases:
      - {zh: 一副老花镜, en: Reading glasses}
      - {zh: 给孩子一盏护眼台灯, en: A desk lamp for a child}
      - {zh: 一辆二手助行车, en: A used walking frame}
      - {zh: 一条防滑垫, en: A non-slip mat}
      - {zh: 想有人陪下一盘象棋, en: A game of chess}
      - {zh: 想拍一张全家福, en: A family photo}
    never: [号楼, 栋, 幢, 单元, 门牌, 低保, 低收入, 贫困, 困难, 特困, 残疾, 独居, 孤寡, 失独, 单亲, 重病, 大爷, 大妈, 阿姨, 先生, 女士,
            building, poor, disabled]

  - id: works-wall
    page: works
    request: small-works
    neighbours: support
    steps:
      - {id: proposed, name: {zh: 提出来, en: Proposed}}
      - id: agreed
        name: {zh: 能不能办, en: Decided}
        phrases: [{zh: 看过现场，可以办, en: "We had a look, and it can be done"}, {zh: 议事会上通过了, en: Agreed at the meeting},
                  {zh: 眼下还办不了, en: It cannot be done for now}]
      - id: begun
        name: {zh: 动工, en: Started}
        phrases: [{zh: 材料到了，这周动工, en: Work begins this week}]
      - id: finished
        name: {zh: 完工, en: Finished}
        phrases: [{zh: 装好了，居民代表看过, en: Fitted and checked by residents}]
    phrases:
      - {zh: 小巷加太阳能灯, en: Solar lamps in the lane}
      - {zh: 楼道装扶手, en: Handrails on the stairs}
      - {zh: 楼道清洗, en: Cleaning the stairs}
      - {zh: 门口加一条长椅, en: A bench at the gate}
      - {zh: 充电棚加灭火器, en: Extinguishers at the chargers}
    funds:
      - {zh: 社区专项经费, en: Community funds}
      - {zh: 共建单位出钱, en: A partner pays}
      - {zh: 小区公共收益, en: The estate's shared income}
      - {zh: 不花钱，志愿者来做, en: "No cost: volunteers do it"}

  - id: topics-wall
    page: topics
    request: topic
    neighbours: opinion
    answers: topic-opinion
    follows: topic-follow
    series: tree-talk
    opinions:
      - {id: agree, name: {zh: 我赞成, en: I agree}}
      - {id: worry, name: {zh: 我有顾虑, en: I have doubts}}
      - {id: otherwise, name: {zh: 换个办法好, en: Try another way}}
      - {id: join, name: {zh: 我想参加商量, en: I want to join in}}
    steps:
      - {id: raised, name: {zh: 提出来, en: Raised}}
      - id: talked
        name: {zh: 商量过, en: Discussed}
        phrases: [{zh: 在议事会上商量过了, en: Discussed at the meeting}, {zh: 意见不一，下次接着商量, en: No agreement yet; we'll continue next time}]
      - id: decided
        name: {zh: 定下来, en: Decided}
        phrases: [{zh: 先试一个月再看, en: We'll try it for a month}, {zh: 暂时照旧, en: It stays as it is for now}]
      - id: done
        name: {zh: 办完了, en: Done}
        phrases: [{zh: 已经按商量的办了, en: Done as agreed}]
    phrases:
      - {zh: 晾衣杆放哪儿, en: "Where should drying poles go?"}
      - {zh: 车位晚上怎么错时用, en: "How to share parking at night?"}
      - {zh: 广场舞几点收, en: "When should dancing end?"}
      - {zh: 遛狗怎么管, en: "Rules for walking dogs?"}

photos:
  - {id: lane-lamp, name: {zh: 小巷里的太阳能灯, en: The lamp in the lane}, picture: lane-lamp.png}

requests:
  - id: small-works
    category: voice
    joinable: true
    by_phone: true
    icon: bench
    name: {zh: 给小区添点什么, en: Small improvements}
    line: {zh: 加盏灯、装扶手，7 个工作日内回话, en: "A lamp, a rail: reply in 7 working days"}
    subjects: [improvements]
    whom: {zh: 居民，邻居也能跟着提, en: "Residents; neighbours can add their voice"}
    when: {zh: 7 个工作日内告诉您能不能办, en: Decided within 7 working days}
    cost: {zh: 不用您出钱，钱从哪来会告诉大家, en: "Free, and we say who pays"}
    who: {zh: 社区和来帮忙的单位, en: The community and partners}
    fields:
      - {id: place, kind: place, place: spot, class: open, required: true, label: {zh: 在哪里, en: "Where?"}}
      - id: what
        kind: choice
        required: true
        label: {zh: 想添什么, en: What would you add?}
        options: [{id: lamp, name: {zh: 太阳能灯, en: A solar lamp}}, {id: rail, name: {zh: 扶手, en: Handrails}}, {id: bench, name: {zh: 长椅, en: A bench}}, {id: clean, name: {zh: 楼道清洗, en: Clean stairs}}, {id: extinguisher, name: {zh: 灭火器, en: Extinguishers}}, {id: other, name: {zh: 别的, en: Something else}}]
      - {id: words, kind: text, required: true, max: 500, asked_if: what.other, label: {zh: 还想添什么, en: "What would you like?"}}
      - {id: households, kind: number, min: 1, max: 500, required: true, label: {zh: 多少户用得上, en: "How many households?"}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 给您回话, en: We'll reply}, within: {unit: working-days, n: 7}, days_after_contact: 10}
    contact: {phone: optional, name: surname}
    wording:
      filed: {name: {zh: 已提交, en: Submitted}}
      taken: {name: {zh: 社区在了解, en: Looking into it}}
      posted: {name: {zh: 上墙了, en: On the board}, line: {zh: 邻居可以点“我支持”。每一步都会写在这里。, en: Neighbours can support it. Each step will appear here.}}
      done: {name: {zh: 有结果了, en: Concluded}}
      refused: {name: {zh: 这次办不了, en: Not this time}}

  - id: topic
    category: voice
    by_phone: true
    icon: bulb
    name: {zh: 提件事，大家商量, en: Suggest a meeting topic}
    line: {zh: 下次议事会前回话, en: Answered before the next meeting}
    when: {zh: 每月 15 日议事，最晚前一天提, en: We meet on the 15th; suggest it by the day before}
    who: {zh: 社区工作者和楼栋长, en: Community workers and building reps}
    fields:
      - id: words
        kind: text
        required: true
        max: 500
        label: {zh: 您想说什么, en: What should we discuss?}
      - id: about
        kind: choice
        required: true
        label: {zh: 哪方面的事, en: "Which subject?"}
        options: [{id: drying, name: {zh: 晾晒, en: Drying laundry}}, {id: parking, name: {zh: 停车, en: Parking}}, {id: dancing, name: {zh: 广场舞, en: Dancing hours}}, {id: dogs, name: {zh: 养狗, en: Dogs}}, {id: other, name: {zh: 别的, en: Something else}}]
      - {id: place, kind: place, place: building, class: open, label: {zh: 是哪栋楼的事, en: "Which building?"}}
    urgencies:
      - {id: usual, name: {zh: 下次议事会, en: Next meeting}, promise: {zh: 告诉您会不会拿来商量, en: We'll say if it will be discussed}, within: {unit: hours, n: 744}, before: tree-talk}
    contact: {phone: optional, name: surname}
    wording:
      unrated: true
      filed: {name: {zh: 已提交, en: Submitted}}
      taken: {name: {zh: 社区看到了, en: We have read it}}
      posted: {name: {zh: 上墙征求意见, en: Open for views}, line: {zh: 商量到哪一步，都会写在这里。, en: Each step of the discussion will appear here.}}
      done: {name: {zh: 有结果了, en: Concluded}, line: {zh: 谢谢您提出来。, en: Thank you for raising it.}}
      refused: {name: {zh: 这次不商量, en: Not taken up}, line: {zh: 谢谢您提出来。有疑问，请问服务台。, en: Thank you for raising it. Please ask at the desk if you have questions.}}

  - id: topic-opinion
    category: voice
    icon: sms
    name: {zh: 对议题说两句, en: Comment on a discussion}
    line: {zh: 议事时替您带到, en: We'll take it to the meeting}
    who: {zh: 社区工作者, en: Community workers}
    fields:
      - {id: words, kind: text, required: true, max: 500, label: {zh: 您想说什么, en: What do you think?}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 7 个工作日内有人看或听, en: Reviewed within 7 working days}, within: {unit: working-days, n: 7}, before: tree-talk}
    contact: {phone: optional, name: none}
    wording:
      unrated: true
      filed: {name: {zh: 收到了, en: Received}, line: {zh: 您的话只给社区看，不会上墙。, en: "Only staff see it; it does not go on the board."}}
      taken: {name: {zh: 社区在看, en: Being read}}
      done: {name: {zh: 意见记下了, en: View noted}, line: {zh: 谢谢您。商量的结果，请看“意见征集”。, en: Thank you. The outcome will be under Have your say.}}
      refused: {name: {zh: 这次没用上, en: Not taken up}}

  - id: topic-follow
    category: voice
    icon: bell
    name: {zh: 关注议题, en: Follow a discussion}
    line: {zh: 商量到哪一步，查进度就知道, en: You can follow each step}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 有进展就写在进度里, en: We will note each step for you}, within: {unit: working-days, n: 7}}
    contact: {phone: optional, name: none, erase_days: 180}
    wording:
      unrated: true
      untimed: true
      filed: {name: {zh: 记下了, en: Noted}, line: {zh: 这件事每有进展，都会记下来给您看。, en: Each step of the discussion will be recorded for you.}}
      taken: {name: {zh: 社区看到了, en: We have seen it}}
      done: {name: {zh: 已关注, en: Following}, line: {zh: 这件事的进展都写在这里。, en: Updates on this topic appear here.}}

  - id: small-wish
    category: voice
    also_in: [spaces]
    by_phone: true
    icon: lantern
    name: {zh: 许个微心愿, en: Wish for a small gift}
    line: {zh: 不写名字上墙，等邻居认领, en: On the board without your name}
    found_by: {zh: 心愿 愿望 许愿, en: wishes}
    whom: {zh: 所有居民，替家人邻居提也行, en: All residents; you can ask for someone else}
    when: {zh: 3 个工作日内联系您核实, en: We check with you within 3 working days}
    cost: {zh: 免费, en: Free}
    who: {zh: 认领的邻居、党员和志愿者, en: Neighbours and volunteers who claim it}
    not_done: {zh: 不给现金；东西在 200 元以内, en: No cash; items up to ¥200}
    fields:
      - id: what
        kind: choice
        required: true
        label: {zh: 您想要什么, en: "What do you wish for?"}
        options:
          - {id: glasses, name: {zh: 老花镜, en: Reading glasses}}
          - {id: lamp, name: {zh: 护眼台灯, en: A desk lamp}}
          - {id: mat, name: {zh: 防滑垫, en: A non-slip mat}}
          - {id: company, name: {zh: 有人陪一陪, en: Some company}}
          - {id: other, name: {zh: 别的, en: Something else}}
      - {id: words, kind: text, required: true, max: 500, asked_if: what.other, label: {zh: 是什么心愿, en: "What is your wish?"}}
      - id: handover
        kind: choice
        class: staff
        required: true
        label: {zh: 怎么交给您, en: How would you like to get it?}
        options: [{id: fetch, name: {zh: 我来驿站拿, en: I'll collect it}}, {id: bring, name: {zh: 请网格员送来, en: Please bring it}}]
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 联系您核实, en: We'll check with you}, within: {unit: working-days, n: 3}, days_after_contact: 10}
    contact: {phone: required, name: surname}
    wording:
      filed: {name: {zh: 等社区核实, en: To be checked}, line: {zh: 核实以后才上墙，墙上不写您的名字。, en: "Once checked, it goes on the board without your name."}}
      taken: {name: {zh: 社区在核实, en: Being checked}, line: {zh: 核实以后才上墙，墙上不写您的名字。, en: "Once checked, it goes on the board without your name."}}
      posted: {name: {zh: 上墙了, en: On the board}, line: {zh: 心愿靠邻居认领，说不准哪天。有消息会写在这里。, en: "It depends on a neighbour, so we can't promise a date. Any news will appear here."}}
      done: {name: {zh: 心愿圆了, en: Wish granted}}
      refused: {name: {zh: 这次没能圆, en: Not granted}, line: {zh: 对不起。有疑问，请问服务台。, en: We are sorry. Please ask at the desk if you have questions.}}

  - id: wish-claim
    category: give
    icon: gift
    name: {zh: 认领微心愿, en: Grant a wish}
    line: {zh: 帮邻居圆一个小心愿, en: "Make a neighbour's wish come true"}
    whom: {zh: 居民、党员、志愿者和单位, en: "Residents, volunteers and partners"}
    when: {zh: 认领后 7 天内, en: Within 7 days}
    cost: {zh: 东西由您出，不收现金, en: You provide the item. We take no cash}
    who: {zh: 您来出力，社区牵线, en: "You give, and we pass it on"}
    fields:
      - id: how
        kind: choice
        required: true
        label: {zh: 您打算怎么帮, en: "How will you help?"}
        options: [{id: bring, name: {zh: 把东西送到驿站, en: I'll bring it here}}, {id: time, name: {zh: 我出时间, en: I'll give my time}}]
    urgencies:
      - {id: usual, name: {zh: 一般, en: Normal}, promise: {zh: 请您 7 天内圆这个心愿, en: Please grant it within 7 days}, within: {unit: hours, n: 168}}
    contact: {phone: required, name: surname}
    wording:
      unrated: true
      filed: {name: {zh: 您认领了, en: Claimed by you}, line: {zh: 社区会联系您。有东西请送到驿站，由我们转交。, en: "We'll contact you. If it's an item, bring it to the station and we'll pass it on."}}
      taken: {name: {zh: 社区知道了, en: Claim noted}, line: {zh: 东西请送到驿站；出时间的，社区和您约。, en: "If it's an item, bring it to the station. If you're giving your time, we'll arrange it with you."}}
      done: {name: {zh: 心意收到了, en: Help received}, line: {zh: 谢谢您，好邻居。, en: Thank you for being a good neighbour.}}
      refused: {name: {zh: 认领已结束, en: Claim ended}, line: {zh: 谢谢您的心意。还想帮忙，请到心愿墙看看。, en: "Thank you for offering. To help again, please see the wish board."}}

# Kiosks on earlier releases show these texts instead of the walls.
pages:
  - id: wishes
    icon: heart
    name: {zh: 心愿墙, en: Wish board}
    line: {zh: 许个小心愿，或者帮别人圆一个, en: "Make a small wish, or grant one"}
    found_by: {zh: 微心愿 认领, en: wishes}
    sections:
      - heading: {zh: 怎么参加, en: How to take part}
        body: {zh: 小心愿核实以后不写名字上墙，由邻居认领，社区转交。想许愿或者认领，请问服务台。, en: "Small wishes go on the board without a name. A neighbour claims one, and we pass it on. Please ask at the desk."}
  - id: works
    icon: wrench
    name: {zh: 微实事, en: Improvements}
    line: {zh: 院里想添点什么，做到哪一步了, en: "Ideas for the estate, and their progress"}
    found_by: {zh: 太阳能灯 长椅 民生实事, en: improvements small works}
    sections:
      - heading: {zh: 怎么参加, en: How to take part}
        body: {zh: 加盏灯、装扶手这样的小事，居民提，社区办。钱从哪来、做到哪一步，请问服务台。, en: "Residents suggest small improvements, such as a lamp or a handrail. Ask at the desk about progress and who is paying."}
  - id: topics
    icon: talk
    name: {zh: 意见征集, en: Have your say}
    line: {zh: 大家的事，大家商量, en: "Shared issues, discussed together"}
    found_by: {zh: 民意 议题 协商 梧桐树下, en: opinions}
    sections:
      - heading: {zh: 怎么参加, en: How to take part}
        body: {zh: 小区的事在议事会上一起商量，不是投票。正在商量什么、定了什么，请问服务台。, en: We discuss local issues at the meeting; it is not a vote. Ask at the desk about current topics and decisions.}
