# The errands that new stations start with, written as under `content` in programmes.yaml.
#
# A language model wrote them, and no office has checked them. They hold only what is the same
# nationwide. `whom`, `bring` and `note` were compared with the public text that the comment names;
# an errand without a comment only says whom to ask. Add no amount and no `checked`, and add an age
# or a period only if a national rule sets it. Without `phone`, the station's own number is shown.
#
# `with: menus/demo-resident` gives an errand to centres and service points, and `with: menus` to rest
# stops too. The longer lists of everyday words are in kiosk-config/vocabulary.yaml, where they also
# find a station's own rows.
pages:
  # ---- 户口和证件 ----
  - id: id-card # 居民身份证法, articles 7 and 10 to 12
    with: menus
    icon: user
    name: {zh: 身份证申领、换领、补领, en: Identity card}
    found_by: {zh: 居民身份证 办身份证 补身份证 换身份证 临时身份证, en: id-card}
    card:
      topic: {zh: 户口和证件, en: ID and permits}
      whom: {zh: 第一次办证的人，证件到期、损坏或丢了的人, en: "Citizens who need a first card, or whose card has expired, is damaged or was lost"}
      bring: {zh: "第一次办：户口簿\n换证：旧身份证", en: "For a first card: the household register\nFor a renewal: the old card"}
      where: {zh: 派出所或公安办证点, en: A police station or police service hall}
      phone: "12345"
      note: {zh: 未满 16 周岁的，由监护人代为申请。急着用，可以同时申请临时身份证。户口在外地的，先问本地能不能办。, en: "Under 16, a guardian applies for you. If you need it soon, ask for a temporary card too. If your hukou is elsewhere, ask first whether you can apply in this city."}
  - id: residence # 居住证暂行条例, articles 2 and 9 to 11
    with: menus
    icon: home
    name: {zh: 居住证申领、签注, en: Residence permit}
    line: {zh: 从外地来，在这里常住, en: For Chinese citizens only}
    found_by: {zh: 居住证 暂住证 居住证续签, en: residency}
    also_in: ""
    sections: ""
    card:
      topic: {zh: 户口和证件, en: ID and permits}
      whom: {zh: 户口在外地、在这里住满半年的中国公民，有稳定工作、稳定住处，或在连续上学, en: "Chinese citizens from elsewhere who have lived here for six months and have steady work, a steady home or a school place"}
      bring: {zh: "身份证\n本人照片\n住处、工作或上学的材料\n家人代办的，另带代办人的身份证件", en: "ID card\nA photo of yourself\nProof of your home, work or studies\nIf a relative applies for you, their ID too"}
      where: {zh: 居住地的派出所，或它委托的社区服务点, en: "The police station where you live, or a community office that acts for it"}
      phone: "12345"
      note: {zh: 每住满一年的前一个月内要去签注，不然证会停用。丢了、坏了到办证的地方补换。外国人不办这个证，要到派出所登记住址。, en: "Have it endorsed every year, in the month before its anniversary, or it will be suspended. The same office replaces a lost card. Foreign nationals register their address with the police instead."}
  - id: residence-registration # 出境入境管理法, article 39
    with: menus/demo-resident
    icon: pin
    name: {zh: 流动人口居住登记, en: Registering your address}
    found_by: {zh: 居住登记 暂住登记 租房登记, en: migrant}
    card:
      topic: {zh: 户口和证件, en: ID and permits}
      bring: {zh: 外国人带护照和租房合同, en: "Foreign nationals: passport and lease"}
      where: {zh: 居住地的派出所, en: Your local police station}
      note: {zh: 外国人住在旅馆以外的地方，本人或留宿的人要在入住后 24 小时内登记。, en: "Foreign nationals or their hosts must register within 24 hours of moving in, except at a hotel."}
  - id: hukou-move # 户口登记条例, articles 3, 10 and 13
    with: menus/demo-resident
    icon: swap
    name: {zh: 户口迁移, en: Moving your hukou}
    found_by: {zh: 迁户口 转户口 落户, en: household-registration}
    card:
      topic: {zh: 户口和证件, en: ID and permits}
      whom: {zh: 要把户口迁来或迁走的人, en: People moving their household registration}
      where: {zh: 派出所或公安办证点。先问要迁入的地方, en: "A police station or police service hall. Ask at the new place first"}
      phone: "12345"
      note: {zh: 由本人或户主去办。领了迁移证的，到迁入地要带上，并尽快落户。, en: "You or the head of the household must apply. If you were given a transfer certificate, take it to the new place soon."}
  - id: hukou-book # 户口登记条例, articles 17 and 18
    with: menus/demo-resident
    icon: book
    name: {zh: 户口簿补领、信息变更, en: Replacing or correcting a household register}
    found_by: {zh: 户口本 改名字 户籍证明, en: hukou-book}
    card:
      topic: {zh: 户口和证件, en: ID and permits}
      where: {zh: 请问户口所在地的派出所, en: Ask the police station that holds your hukou}
      phone: "12345"
      note: {zh: 改登记的内容，由本人或户主去办，先问要带什么证明。年满 18 周岁改名字，要本人申请。, en: "You or the head of the household can ask for a correction. Ask first what proof to bring. From 18, only you can apply to change your name."}
  - id: passport # 护照法, articles 5 and 6; 普通护照和出入境通行证签发管理办法, article 4
    with: menus/demo-resident
    icon: globe
    name: {zh: 护照、港澳通行证, en: Passports and travel permits}
    found_by: {zh: 出入境证件, en: passport}
    card:
      topic: {zh: 户口和证件, en: ID and permits}
      whom: {zh: 要出境的中国公民，由本人申请, en: "Chinese citizens travelling abroad; apply in person"}
      bring: {zh: "身份证\n近期免冠照片\n未满 16 周岁另带：监护人的身份证、监护关系的证明，如户口簿或出生医学证明", en: "ID card\nA recent photo without a hat\nUnder 16, also a guardian's ID and proof of guardianship, such as the household register or birth certificate"}
      where: {zh: 公安局的出入境窗口, en: The Exit and Entry office of the police}
      phone: "12367"
      note: {zh: 未满 16 周岁的，要由监护人陪着去。, en: "Under 16, a guardian must come with you."}
  - id: driving-licence # 机动车驾驶证申领和使用规定, article 63
    with: menus/demo-resident
    icon: cone
    name: {zh: 驾驶证换证、车辆业务, en: Driving licences and vehicles}
    found_by: {zh: 驾照 车管所, en: driving-licence}
    card:
      topic: {zh: 户口和证件, en: ID and permits}
      bring: {zh: "到期换证：身份证、医院出的身体条件证明", en: "To renew a licence: your ID card and a hospital's certificate of fitness to drive"}
      where: {zh: 请问公安交管部门的车管所, en: Ask the vehicle office of the traffic police}
      phone: "12345"
      note: {zh: 驾驶证到期前 90 天内申请换证，去之前先体检。, en: "Renew a licence in the 90 days before it expires, and have the medical examination first."}
  - id: e-bike-plate # 道路交通安全法, articles 18 and 119
    with: menus
    icon: scooter
    name: {zh: 电动自行车登记, en: Registering an e-bike}
    found_by: {zh: 电动车上牌 电瓶车牌照, en: e-bike-plate}
    card:
      topic: {zh: 户口和证件, en: ID and permits}
      whom: {zh: 电动自行车的车主, en: Owners of electric bicycles}
      where: {zh: 公安交管部门，或它设的登记点, en: "The traffic police, or one of their registration points"}
      phone: "12345"
      note: {zh: 车要符合国家标准。超标的车不算电动自行车，拿不准请先打电话问。, en: "The bike must meet the national standard, or it does not count as an e-bike. If in doubt, call first."}

  # ---- 开证明 ----
  - id: proof-of-address
    with: menus/demo-resident
    icon: stamp
    name: {zh: 居住证明, en: Proof of address}
    found_by: {zh: 住址证明 常住证明 社区证明 开证明 盖章, en: certificate}
    card:
      topic: {zh: 开证明, en: Certificates}
      where: {zh: 请先问服务台，各地做法不同, en: "Ask at our desk first, as it varies locally"}
  - id: proof-of-kinship # 民发〔2020〕20号, and the police's list of the certificates that they issue
    with: menus/demo-resident
    icon: users
    name: {zh: 亲属关系证明, en: Proof of kinship}
    found_by: {zh: 关系证明, en: relationship}
    card:
      topic: {zh: 开证明, en: Certificates}
      bring: {zh: 身份证, en: ID card}
      where: {zh: 户口所在地的派出所，或公证处, en: "The police station that holds the hukou, or a notary"}
      phone: "12345"
      note: {zh: 居委会不开这份证明。先问对方，户口簿、结婚证或出生医学证明行不行。, en: "Residents' committees do not issue it. Ask first whether a household register, marriage certificate or birth certificate will do."}
  - id: no-criminal-record # the same two texts; a reprint of 公安机关办理犯罪记录查询工作规定, article 5
    with: menus
    icon: shield
    name: {zh: 无犯罪记录证明, en: Police record check}
    found_by: {zh: 无犯罪证明 政审, en: criminal-record}
    card:
      topic: {zh: 开证明, en: Certificates}
      bring: {zh: 身份证, en: ID card}
      where: {zh: 户口所在地或居住地的派出所, en: "The police station where you live or where your hukou is"}
      phone: "12345"
      note: {zh: 居委会不开这份证明。户口在外地的，先问要不要带居住证。外国人住满 180 天的，找公安局的出入境窗口。, en: "Residents' committees do not issue it. If your hukou is elsewhere, ask first whether you need a residence permit. Foreign nationals who have stayed 180 days go to the Exit and Entry office."}
  - id: other-proofs # 民发〔2020〕20号
    with: menus/demo-resident
    icon: doc
    name: {zh: 收入、婚姻、无业等证明, en: "Proof of income, marital status or work"}
    found_by: {zh: 收入证明 单身证明 无业证明 贫困证明 开证明, en: certificate}
    card:
      topic: {zh: 开证明, en: Certificates}
      where: {zh: "收入、在职：问工作单位\n婚姻状况：问婚姻登记处\n无业：问就业服务机构\n家庭困难：问街道的民政窗口", en: "Income or employment: ask your employer\nMarital status: ask the marriage registry\nUnemployment: ask the employment service\nHardship: ask the street office"}
      note: {zh: 按国家规定，财产、婚姻和就业状况的证明不由居委会开。, en: "Under national rules, residents' committees do not certify means, marital status or employment."}
  - id: death # 户口登记条例, article 8; 民发〔2020〕20号; one town's guide
    with: menus/demo-resident
    icon: lantern
    name: {zh: 死亡证明和户口注销, en: Death certificate and deregistration}
    found_by: {zh: 销户 办后事 殡葬, en: funeral}
    card:
      topic: {zh: 开证明, en: Certificates}
      whom: {zh: 逝者的家属, en: The family of a person who has died}
      bring: {zh: "逝者的身份证件\n办理人的身份证件\n注销户口另带：死亡证明、户口簿", en: "The ID of the person who has died\nYour own ID\nFor the deregistration, also the death certificate and the household register"}
      where: {zh: "死亡证明：救治的医院；在家去世的，问社区卫生服务中心\n注销户口：派出所", en: "Certificate: the hospital, or the community health centre after a death at home\nDeregistration: the police station"}
      phone: "12345"
      note: {zh: 居委会不开死亡证明。注销户口，城市要在安葬前，农村在一个月内。还要抢救请打 120，意外去世或原因不明请打 110。, en: "Residents' committees do not issue it. Deregister before the funeral in a city, and within a month in the countryside. Call 120 if the person may still be saved, and 110 after an accident or an unexplained death."}
  - id: notary # 公证程序规则, articles 11, 14, 18 and 19
    with: menus/demo-resident
    icon: pen
    name: {zh: 公证, en: Notary services}
    found_by: {zh: 遗嘱公证 继承公证 委托公证, en: notarise}
    card:
      topic: {zh: 开证明, en: Certificates}
      bring: {zh: "身份证件\n要公证的文书和有关证明，如房产证\n代办的另带委托书", en: "Your ID\nThe document and its evidence, such as a title deed\nIf you act for someone, their written authority"}
      where: {zh: 请问公证处, en: Ask a notary office}
      phone: "12348"
      note: {zh: 遗嘱、赠与、委托和声明要本人办，不能代办。继承房子，找房子所在地的公证处。当事人之间有争议的，公证处不受理。, en: "Nobody can apply in your place for a will, gift, power of attorney or declaration. To inherit a home, ask a notary where the home is. Notaries don't handle anything in dispute."}

  # ---- 医保和健康 ----
  - id: resident-health-cover # 医疗保障法, articles 11, 13, 20 and 30; quotations of 国办发〔2024〕38号
    with: menus/demo-resident
    icon: shield
    name: {zh: 城乡居民医保参保、缴费, en: Joining residents' health insurance}
    found_by: {zh: 城乡居民基本医疗保险参保 居民医保 交医保 新农合, en: medical-insurance}
    card:
      topic: {zh: 医保和健康, en: Health}
      whom: {zh: 没有职工医保，也没有国家其他医疗保障的居民, en: Residents without employees' insurance or other state cover}
      where: {zh: 到医保经办机构或街道窗口登记，向税务部门缴费, en: "Register at the health insurance office or the street office, and pay through the tax service"}
      phone: "12393"
      note: {zh: 不能在两个地方重复参保。每年哪几个月交、交多少，请先问清。错过了或断过保，交费后一般至少要等 3 个月，看病才能报销；新生儿等除外。, en: "You cannot be insured in two places. Ask when this year's payment is due, and how much it is. If you pay late or after a gap, cover usually starts at least 3 months later. Newborns and some others do not wait."}
  - id: medical-claim # 社会保险经办条例, article 20; 医疗保障法, articles 32 and 35; 社会保险法, article 30
    with: menus/demo-resident
    icon: pill
    name: {zh: 医保报销, en: Claiming medical costs}
    found_by: {zh: 医疗费用手工报销 零星报销 住院报销 门诊报销, en: reimbursement}
    card:
      topic: {zh: 医保和健康, en: Health}
      whom: {zh: 参加了医保，看病时没能直接结算的人, en: Insured people whose bill was not settled at the hospital}
      bring: {zh: "身份证件、社保卡或医保码\n收费票据\n费用清单\n诊断证明和病历", en: "ID, social security card or insurance code\nReceipts\nThe itemised bill\nThe diagnosis and medical records"}
      where: {zh: 参保地的医保经办机构, en: The health insurance office where you are insured}
      phone: "12393"
      note: {zh: 在定点医院用社保卡或医保码，一般当场就结算了。该由工伤保险付的、在境外看病的，医保不报；该由别人赔的，请先打电话问。, en: "At a listed hospital, your card or code usually settles the bill at once. Health insurance does not pay for care outside the mainland, or what work injury insurance should pay. If someone else is liable, call first."}
  - id: care-elsewhere # the national insurance office's rules of 2022 on care in other provinces
    with: menus/demo-resident
    icon: hospital
    name: {zh: 异地就医备案, en: Care in another city}
    line: {zh: 去外地看病，先备案, en: Register before you go}
    found_by: {zh: 医保异地备案 跨省 转诊, en: province referral}
    also_in: ""
    sections: ""
    card:
      topic: {zh: 医保和健康, en: Health}
      whom: {zh: 要在参保地以外长住或看病的人, en: Insured people who live or need treatment elsewhere}
      where: {zh: 参保地的医保窗口，或手机上的“国家医保服务平台”, en: "The health insurance office where you are insured, or the app 国家医保服务平台"}
      phone: "12393"
  - id: chronic-illness
    with: menus/demo-resident
    icon: pulse
    name: {zh: 门诊慢特病认定, en: Cover for chronic illness}
    found_by: {zh: 门诊慢特病待遇认定 慢病 门特, en: chronic}
    card:
      topic: {zh: 医保和健康, en: Health}
      where: {zh: 请问看病医院的医保办，或参保地的医保经办机构, en: "Ask your hospital's insurance desk, or the health insurance office"}
      phone: "12393"
  - id: long-term-care
    with: menus/demo-resident
    icon: bed
    name: {zh: 长期护理保险, en: Long-term care insurance}
    found_by: {zh: 长护险 失能评估, en: long-term-care}
    card:
      topic: {zh: 医保和健康, en: Health}
      where: {zh: 请问参保地的医保经办机构, en: Ask the health insurance office where you are insured}
      phone: "12393"
  - id: vaccination # 疫苗管理法, articles 45 and 47
    with: menus/demo-resident
    icon: thermometer
    name: {zh: 疫苗接种, en: Vaccinations}
    found_by: {zh: 预防接种 预防针, en: vaccine}
    card:
      topic: {zh: 医保和健康, en: Health}
      bring: {zh: 孩子的预防接种证, en: "For a child, the vaccination record"}
      where: {zh: 请问社区卫生服务中心或卫生院的接种门诊, en: Ask the vaccination clinic of the community health centre}
      phone: "12345"
      note: {zh: 孩子出生后一个月内，到接种门诊或出生的医院办接种证。户口在外地的孩子，在现在住的地方就能打。, en: "Get the record from the clinic or the hospital of birth within one month of the birth. Children are vaccinated where they now live, wherever their hukou is."}
  - id: family-doctor
    with: menus/demo-resident
    icon: stethoscope
    name: {zh: 家庭医生签约、老年人体检, en: Family doctors and check-ups for seniors}
    found_by: {zh: 健康档案, en: health-record}
    card:
      topic: {zh: 医保和健康, en: Health}
      where: {zh: 请问社区卫生服务中心或卫生院, en: Ask the community health centre}

  # ---- 社保 ----
  - id: social-security-card # the ministry's advice on lost cards
    with: menus
    icon: ticket
    name: {zh: 社保卡申领、挂失、补换, en: Social security card}
    found_by: {zh: 社会保障卡 社保卡 医保卡, en: insurance-card}
    card:
      topic: {zh: 社保, en: Social insurance}
      whom: {zh: 要办卡，或卡丢了、坏了、到期了的人, en: "People who need a card, or whose card is lost, damaged or expired"}
      bring: {zh: 身份证件, en: Your ID}
      where: {zh: 社保卡服务网点或合作银行, en: A card service point or a partner bank}
      phone: "12333"
      note: {zh: 丢了请先挂失，卡里的银行账户也要向银行挂失。, en: "Report a lost card first, and tell the bank too."}
  - id: resident-pension # the conditions as several provinces' guides give them
    with: menus/demo-resident
    icon: sprout
    name: {zh: 城乡居民养老保险参保, en: Residents' pension scheme}
    found_by: {zh: 城乡居民基本养老保险 居民养老保险 新农保, en: rural-pension}
    card:
      topic: {zh: 社保, en: Social insurance}
      whom: {zh: 年满 16 周岁、不在上学、没有参加职工养老保险的居民, en: Residents aged 16 or over who aren't students or in the employees' scheme}
      where: {zh: 请问户口所在地的街道、乡镇或社保经办机构, en: Ask the street office or social insurance office where your hukou is}
      phone: "12333"
  - id: self-employed-cover # 社会保险法 and 医疗保障法, article 10 of each
    with: menus
    icon: umbrella
    name: {zh: 灵活就业人员参保, en: Insurance for the self-employed}
    found_by: {zh: 自己交社保 社保缴费, en: freelancer}
    card:
      topic: {zh: 社保, en: Social insurance}
      whom: {zh: 没有单位给交社保的人，如骑手、个体户、打零工的人, en: "People not insured by an employer, such as riders, traders and casual workers"}
      where: {zh: 养老保险问社保经办机构，医保问医保经办机构, en: "Ask the social insurance office about pensions, and the health insurance office about health cover"}
      phone: "12333"
      note: {zh: 可以自己参加职工养老保险和职工医保。, en: "You can join the employees' pension and health schemes on your own."}
  - id: insurance-record # 社会保险法, article 19; 社会保险经办条例, articles 12 and 13; 社会保险个人权益记录管理办法, article 15
    with: menus/demo-resident
    icon: list
    name: {zh: 社保查询、参保证明、转移, en: Insurance records and transfers}
    found_by: {zh: 查社保 社保证明 社保转移, en: contributions}
    card:
      topic: {zh: 社保, en: Social insurance}
      bring: {zh: "身份证件\n替别人查的，另带他写的委托书", en: "Your ID\nTo see someone else's record, also their written authority"}
      where: {zh: 请问社保经办机构；医保的问医保经办机构, en: "Ask the social insurance office, or for health cover the health insurance office"}
      phone: "12333"
      note: {zh: 换了城市工作，职工养老保险的年限可以累计。, en: Your years in the employees' pension scheme add up when you move to another city.}
  - id: retirement # 社会保险法, article 16; 社会保险经办条例, article 18; quotations of the retirement rules of 2024 and 2025
    with: menus/demo-resident
    icon: sun
    name: {zh: 办退休、领养老金, en: Claiming a pension}
    found_by: {zh: 基本养老金申领 退休手续 退休金, en: retire}
    card:
      topic: {zh: 社保, en: Social insurance}
      whom: {zh: 到了退休年龄、缴费年限也够的参保人, en: Insured people who have reached pension age and paid in for long enough}
      where: {zh: 社保经办机构。有单位的先问单位, en: "The social insurance office. If you have an employer, ask there first"}
      phone: "12333"
      note: {zh: 要累计交满 15 年，职工从 2030 年起逐步提高到 20 年。不够的，先问怎么接着交。职工想弹性提前退休，至少提前 3 个月书面告诉单位。, en: "You need 15 years of contributions. For employees, this rises gradually to 20 from 2030. If you have fewer, ask how to go on paying. To retire early by choice, tell your employer in writing at least 3 months ahead."}
  - id: pension-check # the ministry's advice on the check; 民发〔2020〕20号
    with: menus/demo-resident
    icon: scan
    name: {zh: 养老金资格认证, en: Pension eligibility check}
    found_by: {zh: 领取社会保险待遇资格认证 养老认证 退休认证, en: proof-of-life}
    card:
      topic: {zh: 社保, en: Social insurance}
      whom: {zh: 正在领养老金的人, en: People who draw a pension}
      where: {zh: 手机上的“掌上12333”或“电子社保卡”，也可以问社保经办机构, en: "The apps 掌上12333 and 电子社保卡, or the social insurance office"}
      phone: "12333"
      note: {zh: 不用居委会开健在证明。年纪大、出门难的，可以申请上门。, en: "You don't need a letter from the residents' committee. If you cannot get out, ask for a home visit."}
  - id: survivors-benefit # 社会保险法, article 17; 社会保险经办条例, articles 19 and 25
    with: menus/demo-resident
    icon: letter
    name: {zh: 丧葬补助金、抚恤金, en: Funeral grant and survivors' benefit}
    found_by: {zh: 丧葬费 遗属待遇, en: survivor}
    card:
      topic: {zh: 社保, en: Social insurance}
      whom: {zh: 参加职工养老保险的人因病或非因工去世后，他的遗属。交居民养老保险的，请先问当地有没有补助, en: "The family of a member of the employees' pension scheme whose death was not caused by work. For the residents' scheme, ask first whether there is a local grant"}
      where: {zh: 请问逝者参保地的社保经办机构, en: Ask the social insurance office where the person was insured}
      phone: "12333"
      note: {zh: 逝者在领养老金的，请在 20 个工作日内告诉社保经办机构，多领的要退回。, en: "If the person drew a pension, tell the office within 20 working days. Anything overpaid must be returned."}

  # ---- 工作就业 ----
  - id: unemployed-register # 就业服务与就业管理规定, articles 63 and 64; the guides of Fujian and Changsha
    with: menus/demo-resident
    icon: briefcase
    name: {zh: 失业登记、就业困难认定, en: Registering as unemployed}
    found_by: {zh: 失业证 就业创业证, en: jobless}
    card:
      topic: {zh: 工作就业, en: Work}
      whom: {zh: 在劳动年龄内，能工作、想工作，眼下没有工作的人, en: "People of working age who can work, want to, and have no job"}
      bring: {zh: 身份证件, en: Your ID}
      where: {zh: 户口所在地或常住地的公共就业服务机构, en: The public employment service where you live or where your hukou is}
      phone: "12333"
      note: {zh: 上过班的，先问要不要带离职证明。, en: "If you had an employer, ask first whether to bring proof that the job has ended."}
  - id: unemployment-benefit # 社会保险法, article 45; three cities' guides
    with: menus/demo-resident
    icon: bag
    name: {zh: 失业保险金申领, en: Unemployment benefit}
    found_by: {zh: 失业金 失业补助, en: dole}
    card:
      topic: {zh: 工作就业, en: Work}
      whom: {zh: 失业保险交满一年、不是自己愿意离职、还想找工作的人, en: "People who were insured for a year, did not choose to leave their job, and want to work"}
      bring: {zh: 身份证件或社保卡, en: Your ID or social security card}
      where: {zh: 参保地的失业保险经办机构，或手机上的“掌上12333”, en: "The unemployment insurance office where you are insured, or the app 掌上12333"}
      phone: "12333"
      note: {zh: 不用另开离职证明。还没办失业登记的，请问能不能一起办。, en: "You don't need a letter from your last employer. If you are not registered as unemployed, ask whether you can do both at once."}
  - id: job-help # 社会保险经办条例, article 24
    with: menus/demo-resident
    icon: search
    name: {zh: 求职登记、技能培训, en: Job seeking and training}
    found_by: {zh: 职业介绍 招聘信息, en: vacancies}
    card:
      topic: {zh: 工作就业, en: Work}
      where: {zh: 请问街道、乡镇的就业服务窗口, en: Ask the employment desk of the street office}
      phone: "12333"
      note: {zh: 申领培训补贴，要带职业资格证书或技能等级证书。, en: "To claim a training subsidy, bring your vocational or skill certificate."}
  - id: work-injury # 工伤保险条例, articles 17 and 18
    with: menus
    icon: briefcase
    name: {zh: 工伤认定、职业伤害保障, en: Injury at work}
    line: {zh: 先看医生，再尽快申请, en: "See a doctor first, then apply soon"}
    found_by: {zh: 工伤 新职伤 新业态职业伤害保障, en: hurt accident courier}
    also_in: ""
    sections: ""
    card:
      topic: {zh: 工作就业, en: Work}
      whom: {zh: 因工作受伤的职工。跑单受伤的骑手，请先问平台, en: "Employees injured at work. Riders should ask their platform first"}
      bring: {zh: "诊断证明\n劳动关系的材料，如劳动合同", en: "The doctor's diagnosis\nProof of employment, such as your contract"}
      where: {zh: 先找单位；单位不申请的，自己找人社部门, en: "Your employer, or the labour office if your employer does not apply"}
      phone: "12333"
      note: {zh: 伤得重先打 120。单位要在 30 天内申请；单位不申请的，自己要在受伤后一年内申请。请留好票据和接单记录。, en: "If it is serious, call 120. Your employer has 30 days to apply. If it does not, you have one year from the injury. Keep all records."}
  - id: unpaid-wages # 劳动保障监察条例, article 9; 劳动争议调解仲裁法, article 27
    with: menus
    icon: megaphone
    name: {zh: 追讨欠薪、劳动仲裁, en: Unpaid wages and work disputes}
    found_by: {zh: 劳动争议 劳动监察 讨薪, en: arbitration}
    card:
      topic: {zh: 工作就业, en: Work}
      whom: {zh: 被拖欠工资，或和单位有争议的劳动者, en: Workers who are owed wages or have a dispute with their employer}
      where: {zh: 人社部门的劳动监察窗口，或劳动争议仲裁机构, en: "The labour inspectors, or the labour arbitration office"}
      phone: "12333"
      note: {zh: 申请仲裁一般要在一年内。欠薪的，还在职就不受这个限制，一年从离职那天算起。合同、考勤和转账记录，有的都留好。, en: "You usually have one year to ask for arbitration. For unpaid wages, that year begins only when the job ends. Keep your contract, time sheets and payment records."}
  - id: health-certificate # 食品安全法, article 45
    with: menus
    icon: medkit
    name: {zh: 从业人员健康证, en: Health certificate for food work}
    found_by: {zh: 健康证 健康证明, en: food-handler}
    card:
      topic: {zh: 工作就业, en: Work}
      whom: {zh: 工作中接触直接入口食品的人。骑手请看平台和当地的要求, en: "People who handle ready-to-eat food. Riders should check their platform's and the city's rules"}
      where: {zh: 请问当地哪些医院能做从业人员体检, en: Ask which local hospitals do the examination}
      phone: "12345"
      note: {zh: 拿到健康证才能上岗，以后每年要体检一次。, en: "You need the certificate before you start work, and an examination every year."}
  - id: business-licence # 市场主体登记管理条例, articles 14 and 16
    with: menus/demo-resident
    icon: shop
    name: {zh: 营业执照、创业扶持, en: Business licences and start-up help}
    found_by: {zh: 个体工商户登记 开店, en: trader}
    card:
      topic: {zh: 工作就业, en: Work}
      bring: {zh: 办执照：身份证件、经营场所的材料, en: "For a licence: your ID and the papers for your premises"}
      where: {zh: 执照问市场监管所；创业的贷款和补贴问人社部门, en: "Ask the market regulation office about licences, and the labour office about start-up loans"}
      phone: "12345"
      note: {zh: 有的行业要先批准再办执照，开公司还要章程，请先问清。, en: "Some trades need approval before the licence, and a company needs its articles of association, so ask first."}
  - id: personnel-file
    with: menus/demo-resident
    icon: box
    name: {zh: 人事档案存放、转递, en: Personnel files}
    found_by: {zh: 查档案 调档, en: dossier}
    card:
      topic: {zh: 工作就业, en: Work}
      where: {zh: 请问原来的单位、学校，或户口所在地的人才服务机构, en: "Ask your last employer or college, or the talent service where your hukou is"}
      phone: "12333"

  # ---- 老人 ----
  - id: old-age # 老年人权益保障法, article 33
    with: menus/demo-resident
    icon: elder
    name: {zh: 高龄津贴, en: Old-age allowance}
    line: {zh: 给高龄老人的补贴, en: For the very old}
    found_by: {zh: 高龄补贴 老人补贴 长寿金 尊老金, en: elderly seniors}
    also_in: ""
    sections: ""
    card:
      topic: {zh: 老人, en: Seniors}
      whom: {zh: 到了当地规定年龄的老人, en: People who have reached the age set by their city}
      where: {zh: 请问户口所在地的社区或街道, en: Ask the community or street office where the hukou is}
      note: {zh: 多大年纪能领、领多少，各地自己定。, en: The age and amount vary from place to place.}
  - id: senior-card # 老年人权益保障法, article 53
    with: menus/demo-resident
    icon: ticket
    name: {zh: 老年人优待证（卡）, en: Senior card}
    found_by: {zh: 老年卡 老年证 敬老卡, en: bus-pass}
    card:
      topic: {zh: 老人, en: Seniors}
      whom: {zh: 到了当地规定年龄的老人，常住的外地老人也可以来问, en: "People who have reached the local age, including long-term residents from elsewhere"}
      where: {zh: 请先问服务台，各地做法不同, en: "Ask at our desk first, as it varies locally"}
  - id: elder-meals
    with: menus/demo-resident
    icon: bowl
    name: {zh: 老年助餐, en: Meals for seniors}
    found_by: {zh: 助餐补贴, en: meals-wheels}
    card:
      topic: {zh: 老人, en: Seniors}
      where: {zh: 附近有没有助餐点、怎么登记，请问服务台或街道的民政窗口, en: Ask at our desk or the street office whether there is a canteen nearby}
  - id: elder-care
    with: menus/demo-resident
    icon: hand
    name: {zh: 居家养老服务、养老院, en: Home care and care homes}
    found_by: {zh: 养老服务补贴 日间照料 老年人能力评估, en: eldercare}
    card:
      topic: {zh: 老人, en: Seniors}
      where: {zh: 请问服务台或街道的民政窗口, en: Ask at our desk or the civil affairs desk of the street office}
  - id: home-adaptation
    with: menus/demo-resident
    icon: rail
    name: {zh: 居家适老化改造, en: Adapting a home for old age}
    card:
      topic: {zh: 老人, en: Seniors}
      where: {zh: 请问服务台或街道的民政窗口, en: Ask at our desk or the civil affairs desk of the street office}
  - id: senior-college
    with: menus/demo-resident
    icon: board
    name: {zh: 老年大学报名, en: Enrolling at a seniors' college}
    card:
      topic: {zh: 老人, en: Seniors}
      where: {zh: 请问当地的老年大学或社区学校。不知道在哪里，可以问服务台, en: "Ask the local seniors' college or community school. Ask at our desk for directions"}

  # ---- 婚育和孩子 ----
  - id: marriage # 婚姻登记条例 of 2025, article 8; 民法典, article 1077
    with: menus/demo-resident
    icon: heart
    name: {zh: 结婚登记、离婚登记, en: Marriage and divorce}
    found_by: {zh: 婚姻登记 结婚证 离婚证, en: marry}
    card:
      topic: {zh: 婚育和孩子, en: Family}
      whom: {zh: 要结婚或协议离婚的内地居民，两人都要到场, en: "Mainland residents getting married or divorcing by agreement; both must attend"}
      bring: {zh: "两人的身份证\n离婚另带：结婚证、离婚协议", en: "Both ID cards\nFor a divorce, also the marriage certificate and your agreement"}
      where: {zh: 婚姻登记处，全国都能办, en: Any marriage registry in the country}
      phone: "12345"
      note: {zh: 不用带户口簿。离婚要去两次：申请后的第 31 到 60 天，两人再一起去领证，不去就算撤回。, en: "You don't need a household register. A divorce takes two visits: both must return for the certificate between days 31 and 60, or the application lapses."}
  - id: childbirth-register # a report of the national guidance of 2021
    with: menus/demo-resident
    icon: calendar
    name: {zh: 生育登记, en: Childbirth registration}
    found_by: {zh: 准生证 生育服务证, en: birth-permit}
    card:
      topic: {zh: 婚育和孩子, en: Family}
      whom: {zh: 准备生孩子，或孩子已经出生的夫妻, en: Couples who are expecting or have had a baby}
      bring: {zh: 两人的身份证或户口簿, en: Both ID cards or household registers}
      where: {zh: 一方户口所在地或现居住地的街道、乡镇, en: The street or township office where one of you lives or has a hukou}
  - id: birth-registration # 户口登记条例, article 7; a reprint of 国办发〔2015〕96号
    with: menus/demo-resident
    icon: feed
    name: {zh: 新生儿出生登记, en: Registering a newborn}
    found_by: {zh: 上户口 出生医学证明, en: birth-certificate}
    card:
      topic: {zh: 婚育和孩子, en: Family}
      bring: {zh: "出生医学证明\n父母一方的户口簿\n结婚证；没结婚的，带非婚生育说明", en: "The birth certificate\nOne parent's household register\nThe marriage certificate, or a statement that the parents are not married"}
      where: {zh: 上户口问父亲或母亲户口所在地的派出所；出生医学证明问接生的医院, en: "For the hukou, ask the police station of either parent. For the birth certificate, ask the hospital"}
      phone: "12345"
      note: {zh: 请在孩子出生后一个月内申报。父母没结婚、孩子随父亲落户的，先问要不要亲子鉴定。, en: "Register within one month of the birth. If the parents are not married and the child joins the father's hukou, ask first about a paternity test."}
  - id: maternity # 社会保险法, article 54; 社会保险经办条例, article 20
    with: menus/demo-resident
    icon: hospital
    name: {zh: 生育津贴、生育医疗费, en: Maternity benefits}
    found_by: {zh: 生育保险, en: maternity}
    card:
      topic: {zh: 婚育和孩子, en: Family}
      whom: {zh: 单位交了生育保险的职工；配偶没有工作的，也能报生育医疗费, en: "Employees whose employer pays maternity insurance. A spouse without work is covered for the medical costs of a birth"}
      bring: {zh: "领津贴：病历\n报医疗费：病历、诊断证明、收费票据、费用清单", en: "For the allowance: the medical records\nFor medical costs: the records, diagnosis, receipts and itemised bill"}
      where: {zh: 请问单位，或参保地的医保经办机构, en: "Ask your employer, or the health insurance office"}
      phone: "12393"
  - id: childcare-subsidy # two reports of the national scheme of 2025
    with: menus/demo-resident
    icon: child
    name: {zh: 育儿补贴, en: Childcare subsidy}
    found_by: {zh: 生育补贴, en: child-benefit}
    card:
      topic: {zh: 婚育和孩子, en: Family}
      whom: {zh: 有 3 周岁以下孩子、符合规定的家庭，由父母一方或监护人申请, en: "Eligible families with a child under 3; one parent or guardian applies"}
      bring: {zh: "孩子的出生医学证明\n户口簿", en: "The child's birth certificate\nThe household register"}
      where: {zh: 孩子户口所在地的街道、乡镇，或支付宝、微信里的“育儿补贴”, en: "The street or township office of the child's hukou, or 育儿补贴 in Alipay or WeChat"}
      note: {zh: 每年要申请一次。, en: You need to reapply each year.}
  - id: only-child
    with: menus/demo-resident
    icon: star
    name: {zh: 独生子女父母奖励、计生扶助, en: Awards for parents of an only child}
    found_by: {zh: 独生子女证 计划生育, en: one-child}
    card:
      topic: {zh: 婚育和孩子, en: Family}
      where: {zh: 请问户口所在地街道、乡镇的卫生健康窗口, en: Ask the health desk of the street office where your hukou is}
  - id: kindergarten # 学前教育法, articles 2 and 15; 疫苗管理法, article 48
    with: menus/demo-resident
    icon: blocks
    name: {zh: 幼儿园入园、托育, en: Kindergartens and nurseries}
    card:
      topic: {zh: 婚育和孩子, en: Family}
      bring: {zh: 孩子的预防接种证, en: "The child's vaccination record"}
      where: {zh: 入园问幼儿园或区县教育部门；托育问卫生健康部门, en: "Ask the kindergarten or the education office. For nurseries, ask the health office"}
      phone: "12345"
      note: {zh: 幼儿园一般收满 3 周岁的孩子。入园前的体检在哪里做，请先问幼儿园。, en: "Kindergartens usually take children from 3. Ask first where to have the health check for admission."}
  - id: school-entry # 义务教育法, articles 11 and 12; 疫苗管理法, article 48
    with: menus/demo-resident
    icon: cap
    name: {zh: 小学、初中入学报名, en: Starting school}
    found_by: {zh: 义务教育入学 孩子上学 学区, en: enrolment}
    card:
      topic: {zh: 婚育和孩子, en: Family}
      whom: {zh: 到了上学年龄的孩子，包括跟父母从外地来的, en: "Children of school age, including those who have moved here with their parents"}
      where: {zh: 报名的日子、学区和材料，请问区县教育部门或学校, en: "Ask the education office or the school about dates, districts and papers"}
      phone: "12345"
      note: {zh: 孩子满 6 周岁上小学，生日算到哪天请问学校。入学时要查预防接种证。, en: "Children start school at 6. Ask the school for the cut-off date. It will check the vaccination record."}
  - id: after-school
    with: menus/demo-resident
    icon: pencil
    name: {zh: 课后服务、假期托管, en: After-school and holiday care}
    card:
      topic: {zh: 婚育和孩子, en: Family}
      where: {zh: 课后服务问孩子的学校；假期有没有托管班，问学校或服务台, en: "Ask the school about care after lessons, and the school or our desk about the holidays"}

  # ---- 救助和助残 ----
  - id: low-income # 社会救助法, articles 18, 21, 22, 37 and 40
    with: menus/demo-resident
    icon: bowl
    name: {zh: 低保（最低生活保障）, en: Income support}
    line: {zh: 日子紧就来问, en: Ask if money is short}
    found_by: {zh: 低保 特困 五保, en: dibao hardship welfare}
    also_in: ""
    sections: ""
    card:
      topic: {zh: 救助和助残, en: Hardship and disability}
      whom: {zh: 人均收入低于当地标准、财产也符合规定的家庭, en: Families whose income per person and whose assets are below the local limits}
      bring: {zh: "家庭收入和财产情况的申报\n同意核查的授权", en: "A statement of the family's income and assets\nYour consent to having it verified"}
      where: {zh: 户口所在地的街道、乡镇，可以请居委会代交, en: "The street or township office of your hukou; the residents' committee can hand it in"}
      note: {zh: 户口在外地、有居住证的，先问本地能不能申请。, en: "If your hukou is elsewhere and you have a residence permit, ask first whether you can apply here."}
  - id: emergency-relief # 社会救助法, articles 29, 37 and 50
    with: menus
    icon: raise
    name: {zh: 临时救助, en: Emergency relief}
    found_by: {zh: 困难补助 救急, en: relief}
    card:
      topic: {zh: 救助和助残, en: Hardship and disability}
      whom: {zh: 突然遇到难处、基本生活一时过不下去的人，外地户口也可以, en: "Anyone who suddenly cannot meet basic needs, wherever their hukou is"}
      where: {zh: 遇到难处那个地方的街道、乡镇，可以请居委会代交, en: "The street or township office where it happened; the residents' committee can hand it in"}
      note: {zh: 情况紧急、数额不大的，先救助，后补说明。, en: "In urgent cases, a small sum is paid first and the paperwork follows."}
  - id: medical-relief # 社会救助法, articles 24 and 37
    with: menus/demo-resident
    icon: medkit
    name: {zh: 医疗救助, en: Help with medical bills}
    found_by: {zh: 大病救助, en: serious-illness}
    card:
      topic: {zh: 救助和助残, en: Hardship and disability}
      whom: {zh: 特困人员，低保、低保边缘和刚性支出困难家庭, en: "People in extreme hardship, and families on or near income support or with heavy necessary expenses"}
      where: {zh: 请问户口所在地的街道、乡镇，或参保地的医保经办机构, en: "Ask the street office of your hukou, or the health insurance office"}
      phone: "12393"
  - id: disability-card # two districts' guides; quotations of 残疾人证管理办法, article 9
    with: menus/demo-resident
    icon: wheelchair
    name: {zh: 残疾人证申领, en: Disability certificate}
    found_by: {zh: 残疾证 评残, en: disabled}
    card:
      topic: {zh: 救助和助残, en: Hardship and disability}
      bring: {zh: "身份证\n户口簿\n近期照片\n未成年人，或办智力、精神类的，另带监护人的证明材料", en: "ID card\nHousehold register\nRecent photos\nFor a minor, or an intellectual or mental disability, also proof of guardianship"}
      where: {zh: 区县残联，一般可以在街道交申请, en: "The district disabled persons' federation; the street office usually takes the form"}
      phone: "12385"
  - id: disability-allowances # a reprint of the ministry's advice
    with: menus/demo-resident
    icon: gift
    name: {zh: 残疾人两项补贴, en: Disability allowances}
    found_by: {zh: 困难残疾人生活补贴 重度残疾人护理补贴 残疾补贴, en: disability-benefit}
    card:
      topic: {zh: 救助和助残, en: Hardship and disability}
      whom: {zh: 护理补贴给一级、二级残疾人；生活补贴给生活困难的残疾人，范围请问当地, en: "The care allowance is for grades 1 and 2. Ask who gets the living allowance here"}
      where: {zh: 街道、乡镇的受理窗口，或手机上的“民政通”, en: "The street or township office, or the app 民政通"}
  - id: assistive-devices
    with: menus/demo-resident
    icon: crutch
    name: {zh: 残疾人辅具、康复服务, en: Aids and rehabilitation}
    found_by: {zh: 辅助器具, en: hearing-aid}
    card:
      topic: {zh: 救助和助残, en: Hardship and disability}
      where: {zh: 请问街道、乡镇或区县的残联, en: Ask the disabled persons' federation of your street or district}
      phone: "12385"
  - id: legal-aid # 法律援助法, articles 2, 31, 38, 41 and 42; 办理法律援助案件程序规定, article 11
    with: menus
    icon: scales
    name: {zh: 法律援助, en: Legal aid}
    found_by: {zh: 免费律师, en: free-lawyer}
    card:
      topic: {zh: 救助和助残, en: Hardship and disability}
      whom: {zh: 经济困难，或符合其他法定条件的人, en: "People on a low income, and others who qualify by law"}
      bring: {zh: "身份证件\n和这件事有关的材料\n代办的另带有权代理的证明", en: "Your ID\nThe papers about your case\nIf you act for someone, proof of your authority"}
      where: {zh: 办案机关所在地或事情发生地的法律援助机构, en: The legal aid office where the case is heard or where it arose}
      cost: {zh: 免费, en: Free}
      phone: "12348"
      note: {zh: 不是每类案子都能援助，请先打电话问。进城务工的人讨薪或要工伤赔偿，有材料证明的，不查经济状况。, en: "Not every kind of case qualifies, so call first. There is no means test for migrant workers who can show they are claiming wages or work injury compensation."}

  # ---- 住房和生活 ----
  - id: public-housing # 公共租赁住房管理办法, article 7
    with: menus/demo-resident
    icon: building
    name: {zh: 公租房、保障房申请, en: Public rental housing}
    found_by: {zh: 公共租赁住房 廉租房 租房补贴, en: social-housing}
    card:
      topic: {zh: 住房和生活, en: Housing}
      whom: {zh: 公租房给在本地没房或住得挤，收入、财产也低于当地标准的人。外来务工的，还要在本地稳定工作满规定的年限, en: "Public rentals are for people who have no home here, or one that is too small, and whose income and assets are below the local limits. Migrant workers also need steady work here for a set time"}
      where: {zh: 请问当地的住房保障部门或街道窗口, en: Ask the housing office or the street office}
      phone: "12345"
  - id: housing-fund # 住房公积金管理条例, article 24
    with: menus/demo-resident
    icon: key
    name: {zh: 住房公积金查询、提取, en: Housing provident fund}
    found_by: {zh: 公积金, en: housing-fund}
    card:
      topic: {zh: 住房和生活, en: Housing}
      whom: {zh: 交了公积金的职工。买房、还房贷、付房租、退休等，符合规定就能提取, en: "Employees who pay in. You may withdraw for a home, a mortgage or rent, or when you retire"}
      where: {zh: 请问住房公积金管理中心, en: Ask the housing fund centre}
      phone: "12329"
  - id: property-registration # 不动产登记暂行条例, articles 7, 14 and 16
    with: menus/demo-resident
    icon: home
    name: {zh: 不动产登记（房产证）, en: Property registration}
    found_by: {zh: 房产过户, en: title-deed}
    card:
      topic: {zh: 住房和生活, en: Housing}
      bring: {zh: "身份证件\n已有的房产证\n登记原因的材料，如买卖合同\n代办的另带委托书和代办人的身份证件", en: "Your ID\nThe title deed, if there is one\nProof of the reason, such as the contract of sale\nFor an agent, written authority and the agent's ID"}
      where: {zh: 请问房子所在地的不动产登记中心, en: Ask the property registry where the home is}
      phone: "12345"
      note: {zh: 买卖、抵押要双方一起申请。继承或请人代办的，先问清还要什么材料。, en: "Both parties must apply together for a sale or mortgage. If you inherit or send an agent, ask first what else is needed."}
  - id: new-lift # 民法典, article 278
    with: menus/demo-resident
    icon: lift
    name: {zh: 老楼加装电梯, en: Adding a lift to an older building}
    found_by: {zh: 老旧小区改造, en: retrofit}
    card:
      topic: {zh: 住房和生活, en: Housing}
      where: {zh: 请问服务台，或街道、住建部门, en: "Ask at our desk, the street office or the housing office"}
      note: {zh: 这件事要由业主共同表决，请先和邻居商量。按人数和面积算，都要有三分之二以上参加，参加的里面四分之三以上同意。, en: "The owners must vote on it, so talk to your neighbours first. Two thirds must take part, and three quarters of those must agree, counted both by owners and by floor area."}
  - id: utilities
    with: menus/demo-resident
    icon: bolt
    name: {zh: 水电燃气缴费、过户, en: "Water, power and gas accounts"}
    found_by: {zh: 生活缴费, en: utilities}
    card:
      topic: {zh: 住房和生活, en: Housing}
      where: {zh: 请问供水、供电、燃气或供热公司，电话一般印在账单上, en: "Ask the supplier, whose number is usually on the bill"}
      phone: "12345"
  - id: dog-licence # 动物防疫法, article 30
    with: menus/demo-resident
    icon: bone
    name: {zh: 养犬登记, en: Registering a dog}
    found_by: {zh: 狗证, en: dog-licence}
    card:
      topic: {zh: 住房和生活, en: Housing}
      whom: {zh: 养狗的人, en: Dog owners}
      bring: {zh: 狗的狂犬病免疫证明, en: The dog's rabies vaccination certificate}
      where: {zh: 当地管养犬登记的部门，可以先问派出所, en: "The local dog registry; the police station can tell you where it is"}
      phone: "12345"
  - id: culture
    with: menus/demo-resident
    icon: music
    name: {zh: 图书馆、文化站、健身场地, en: "Public libraries, arts and sports"}
    card:
      topic: {zh: 住房和生活, en: Housing}
      where: {zh: 借书、学书画歌舞、找地方锻炼，请问街道、乡镇的综合文化站, en: "Ask the cultural centre of your street or township about books, classes and places to exercise"}

  # ---- 军人和党群 ----
  - id: veteran-card # two reprints of the ministry's advice
    with: menus/demo-resident
    icon: star
    name: {zh: 退役军人优待证、建档立卡, en: Veteran's card}
    found_by: {zh: 退役军人服务 优抚, en: veteran}
    card:
      topic: {zh: 军人和党群, en: Veterans and civic life}
      whom: {zh: 退役军人；烈士、因公牺牲军人、病故军人的遗属, en: "Veterans, and the families of martyrs and of soldiers who died in service"}
      bring: {zh: "身份证\n近期照片\n退役或遗属身份的材料", en: "ID card\nA recent photo\nProof of service or of your relationship"}
      where: {zh: 户口所在地或常住地的街道、乡镇退役军人服务站, en: The veterans' service station where you live or where your hukou is}
  - id: party-transfer
    with: menus/demo-resident
    icon: swap
    name: {zh: 党员组织关系转接、报到, en: Transferring Party membership}
    found_by: {zh: 党组织关系 党费, en: party-member}
    card:
      topic: {zh: 军人和党群, en: Veterans and civic life}
      where: {zh: 请问现在所在的党组织，和要转入的社区党组织, en: Ask your present Party branch and the one that you are joining}
  - id: volunteer-register
    with: menus/demo-resident
    icon: heart
    name: {zh: 志愿者注册, en: Registering as a volunteer}
    card:
      topic: {zh: 军人和党群, en: Veterans and civic life}
      where: {zh: 请问服务台, en: Ask at our desk}
