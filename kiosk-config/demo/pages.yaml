# 说明页 Pages to read. To add one: an id, a picture, a name, then sections of heading and body.
# lists: amenities or grids puts those of the station above the sections.
# Write the first sentence about whom it is for, the last about what to bring and where to go.
pages:
  - id: facilities
    icon: cup
    name: {zh: 驿站设施, en: Facilities}
    line: {zh: 不登记、不收钱，谁来都能用, en: "No name, no charge, for everybody"}
    lists: amenities
    sections:
      - heading: {zh: 怎么用, en: How to use them}
        body:
          zh: |
            拿来就用，不用问、不用签字。坏了说一声就行。
            药箱里有创可贴、碘伏、藿香正气、体温计，用了什么请登记一下。
          en: |
            Just use them: no need to ask or to sign. Tell us if something is broken.
            The first-aid kit holds plasters, iodine and a thermometer: please note what you used.
  - id: grids
    icon: steward
    name: {zh: 四个网格, en: The four grids}
    line: {zh: 一格一策，找到您的管家, en: "Each with its plan and its steward"}
    lists: grids
    sections:
      - heading: {zh: 社区概貌, en: In figures}
        body: {zh: 2980 户、8160 人，60 岁以上占 28%；9 个院落、61 栋楼；26 个微网格、12 名网格员。, en: "2,980 households, 8,160 people, 28% over 60; 9 estates, 61 buildings; 26 micro-grids, 12 officers."}
  - id: policies
    icon: shield
    name: {zh: 看政策, en: Policies}
    line: {zh: 金额以窗口答复为准, en: Ask the desk for amounts}
    sections:
      - heading: {zh: 高龄津贴, en: Old-age allowance}
        body: {zh: 给本地户籍的高龄老人。带身份证、户口簿、银行卡，到一楼窗口。, en: "For very old people registered here. Bring ID, household book, bank card to the desk."}
      - heading: {zh: 医保报销与异地备案, en: Health claims}
        body: {zh: 给参加医保的居民。带医保卡、发票、病历，到一楼窗口。, en: "For the insured. Bring health card, invoices, records to the desk."}
      - heading: {zh: 养老保险与资格认证, en: Pensions}
        body: {zh: 给领养老金的居民，每年认证一次。带身份证，到一楼窗口，也可约入户。, en: "For pensioners, confirmed once a year. Bring your ID to the desk, or ask us to come."}
      - heading: {zh: 特困供养与低保, en: Minimum income}
        body: {zh: 给没有劳动能力、没有收入的家庭。带户口簿、收入说明，到一楼窗口。, en: "For households without income. Bring household book and a statement to the desk."}
      - heading: {zh: 临时救助, en: Emergency relief}
        body: {zh: 给突然遇到难处的家庭和外来务工的人。带身份证和情况说明，到一楼窗口。, en: "For families in sudden trouble, newcomers too. Bring ID and a statement to the desk."}
      - heading: {zh: 残疾人两项补贴, en: Allowances for disabled people}
        body: {zh: 给持证的残疾人。带残疾人证、身份证、银行卡，到一楼窗口。, en: "For holders of a disability card. Bring card, ID, bank card to the desk."}
      - heading: {zh: 长期护理评估, en: Long-term care}
        body: {zh: 给卧床、生活不能自理的人。带病历、医保卡，可请家属代办。, en: "For those who cannot care for themselves. Bring records and health card, relatives may come."}
      - heading: {zh: 老旧小区加装电梯, en: Lifts for old houses}
        body: {zh: 给没有电梯的老楼。先和邻居商量，再到一楼窗口拿表。, en: "For old houses without a lift. Talk with your neighbours, then get the form at the desk."}
      - heading: {zh: 居住证, en: Residence permit}
        body: {zh: 给在本地住满半年的外来居民。带身份证、租房合同，到一楼窗口。, en: "For newcomers after half a year. Bring ID and lease to the desk."}
      - heading: {zh: 灵活就业参保, en: Insurance for the self-employed}
        body: {zh: 给骑手、个体户和没有固定单位的人。带身份证，到一楼窗口。, en: "For riders and the self-employed. Bring your ID to the desk."}
      - heading: {zh: 新业态职业伤害保障, en: Injury at work}
        body: {zh: 给平台骑手。受伤先就医，留好接单记录和病历，再到一楼窗口。, en: "For platform riders. See a doctor first, keep order and medical records, then come to the desk."}
      - heading: {zh: 困境儿童关爱, en: Children in need}
        body: {zh: 给没人照看或家里有难处的孩子。打 000-0101 或在这里留言，我们上门。, en: "For children without care. Call 000-0101 or leave a message here, we come."}
  - id: rider-info
    icon: pin
    name: {zh: 周边信息, en: Around here}
    line: {zh: 公厕、换电、停车、修车, en: "Toilets, batteries, parking, repair"}
    sections:
      - heading: {zh: 公厕, en: Toilets}
        body: {zh: 本站 24 小时；菜市场东门 6:00–22:00；商街西口 24 小时。, en: "Here day and night; market east gate 6:00–22:00; arcade west end day and night."}
      - heading: {zh: 换电柜, en: Battery lockers}
        body: {zh: 本站东侧 12 格；望河路桥头 10 格。, en: "12 at our east side; 10 at the Wanghe bridge."}
      - heading: {zh: 停车和进门, en: Parking and gates}
        body:
          zh: |
            学府苑走东门，取餐架在门卫旁；彩虹家园 2 号门可骑进。
            剧团小院请推行。梧桐商街西口有 20 个临时车位，10 分钟内不贴条。
          en: |
            Xuefu Garden: east gate, shelf beside the guard. Rainbow Homes: ride in at gate 2.
            Theatre Court: please dismount. Arcade west end: 20 short-stay places, 10 minutes.
      - heading: {zh: 修车, en: Repair}
        body: {zh: 望河路 6 号，7:00–21:00；站里有充气筒和工具。, en: "6 Wanghe Road, 7:00–21:00; pump and tools here."}
      - heading: {zh: 有话当面说, en: Talk to us}
        body: {zh: 每周三 14:30 小哥休息区，有人听、有编号、有结果。, en: "Wednesdays 14:30 in the riders' room: heard, numbered, settled."}
  - id: teams
    icon: users
    name: {zh: 队伍和合伙人, en: Teams and partners}
    line: {zh: 10 支微团队，9 支文艺队, en: "10 teams, 9 arts teams"}
    sections:
      - heading: {zh: 微团队, en: Teams}
        body: {zh: 护理、药事、心理、法律、维修、理发、护苗、文艺、巡逻、反诈。, en: "Nursing, medicine, minds, law, repair, hair, children, arts, patrol, fraud."}
      - heading: {zh: 文艺队, en: Arts teams}
        body: {zh: 戏曲、合唱、舞蹈、模特、太极、器乐、朗诵、快板、秧歌。, en: "Opera, choir, dance, fashion, tai chi, band, recital, clappers, yangge."}
      - heading: {zh: 合伙单位, en: Partners}
        body: {zh: 卫生服务站、安和养老服务中心、梧桐派出所、法律服务站、第二小学、街角众创空间、梧桐商街商户联盟等。, en: "Health station, Anhe care centre, police, law station, Second Primary School, start-up corner, shop union and others."}
