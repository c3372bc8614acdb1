# 常问的事 Short answers to common questions for which a station may have no programme. The search finds
# these pages, and their line is the answer in brief. They name no local places, so add yours.
# demo/pages.yaml explains the keys.
pages:
  - id: find-doctor
    also_in: [health]
    icon: medkit
    name: {zh: 去哪儿看病, en: Find a doctor}
    line: {zh: 小病去卫生服务中心，急病打 120, en: "In an emergency, call 120"}
    subjects: [illness]
    found_by: {zh: 医院 药店 买药, en: hospital pharmacy}
    sections:
      - heading: {zh: 今天就想看, en: "Need a doctor today?"}
        body: {zh: 小病去社区卫生服务中心，夜里去医院急诊。带上身份证和医保卡。急病马上打 120。, en: "Go to a community health centre, or at night to a hospital's emergency department. Bring your ID. For an ambulance, call 120."}
      - heading: {zh: 去药店, en: Pharmacies}
        body: {zh: 常用药在药店就能买。处方药要先请医生开方。, en: "Pharmacies sell everyday medicines. For anything else, you need a prescription."}
      - heading: {zh: 最近的医院和药店, en: The nearest clinic or pharmacy}
        body: {zh: 请问驿站工作人员。没人值班时，可以打 12345 问。, en: "Ask our staff for directions. If nobody is in, call the city helpline, 12345."}
  - id: lost-and-found
    also_in: [spaces]
    icon: box
    name: {zh: 失物招领, en: Lost property}
    line: {zh: 丢了、捡到东西，先问工作人员, en: Ask at the desk}
    sections:
      - heading: {zh: 丢了东西, en: If you lost something}
        body: {zh: 先问驿站工作人员有没有人交来，再问问门卫和派出所。进不了家门，请找在公安备案的开锁师傅。, en: "Ask our staff whether it was handed in. Also try the gate guard and the police station. If you are locked out, use a registered locksmith."}
      - heading: {zh: 捡到东西, en: If you found something}
        body: {zh: 请交给工作人员或派出所。, en: Hand it to our staff or to the police.}
  - id: leak-at-home
    icon: wrench
    name: {zh: 自家漏水怎么办, en: A leak at home}
    line: {zh: 先关总阀，再请师傅, en: "Turn off the water, then get a plumber"}
    sections:
      - heading: {zh: 先做什么, en: What to do first}
        body: {zh: 关上水表旁边的总阀。别碰湿的电线和插座。, en: Close the valve beside the water meter. Do not touch wet wires or sockets.}
      - heading: {zh: 找谁, en: Who to ask}
        body: {zh: 本站的服务里有“小修”，就约它。没有，请找物业或水工师傅，电话可以问门卫。租的房子先告诉房东。, en: "Ask for small repairs if this station lists them. Otherwise call the property manager or a plumber; the gate guard has a number. Tell your landlord if you rent."}
  - id: sorting-waste
    also_in: [spaces]
    icon: trash
    name: {zh: 垃圾怎么分类, en: Recycling}
    line: {zh: 可回收、厨余、有害、其他, en: "Where paper, food and batteries go"}
    found_by: {zh: 沙发 旧家具, en: sofa}
    sections:
      - heading: {zh: 一般分四类, en: The four bins}
        body:
          zh: "可回收物：纸、塑料瓶、玻璃、金属\n厨余：剩饭菜、果皮\n有害：充电电池、纽扣电池、灯管、过期药\n其他：纸巾、普通干电池"
          en: "Blue bin (可回收物): paper, bottles, glass, metal\nGreen bin (厨余垃圾): food waste\nRed bin (有害垃圾): rechargeable and button batteries, old medicine\nGrey or black bin (其他垃圾): the rest, such as tissues and alkaline batteries"
      - heading: {zh: 扔在哪里, en: Where to take it}
        body: {zh: 各地规定不一样，请看小区投放点的牌子。旧沙发这样的大件，请先问物业放哪儿、谁来收。, en: "Rules and colours vary by city. For bulky items, such as a sofa, ask the property office."}
  - id: foreign-nationals
    also_in: [affairs]
    icon: globe
    name: {zh: 外国人来住, en: Foreign nationals}
    line: {zh: 24 小时内到派出所登记, en: Register your address within 24 hours}
    sections:
      - heading: {zh: 登记住址, en: Your address}
        body: {zh: 住下后 24 小时内，本人或留宿的人要到当地派出所登记。请带护照和租房合同。住旅馆的，由旅馆登记。, en: "You or your host must register at the local police station (派出所) within 24 hours of moving in. Bring your passport and lease. Hotels do this for you."}
      - heading: {zh: 居留许可, en: Visas and residence permits}
        body: {zh: 驿站办不了。请找公安局出入境管理部门，或打 12367 问。, en: "We cannot issue visas or foreigners' residence permits. Ask the police Exit-Entry Administration, or call 12367."}
  - id: help-lines
    icon: phone
    name: {zh: 常用热线, en: Public helplines}
    line: {zh: 不知道该问谁，就打 12345, en: "If in doubt, dial 12345"}
    found_by: {zh: 欠薪 消费维权 法律援助 工会, en: hotline union}
    sections:
      - heading: {zh: 打哪一个, en: Which one}
        body:
          zh: "12345 政府服务，什么都能问\n12333 工钱、社保、工伤\n12351 工会\n12348 法律援助\n12315 消费维权"
          en: "12345 Any government service\n12333 Pay, social insurance, work injuries\n12351 Trade union\n12348 Legal aid\n12315 Consumer rights"
      - heading: {zh: 物业、派出所的电话, en: Local numbers}
        body: {zh: 这里还没列出，请问工作人员或门卫，也可以看看单元门口的告示。维修师傅请物业介绍。报警打 110。, en: "None are listed here yet. For the property manager, a plumber or the local police, ask our staff or the gate guard. To report a crime, call 110."}
  - id: outages
    icon: bolt
    name: {zh: 停水、停电、停气, en: "No water, power or gas"}
    line: {zh: 先问物业，再问供应的公司, en: "Ask the property manager, then the supplier"}
    sections:
      - heading: {zh: 找谁, en: Who to ask}
        body: {zh: 只有自家停了，先看看电闸、阀门，是不是欠了费。邻居也停了，请问物业，或打账单上的电话。找不到号码就打 12345。, en: "If only your home is cut off, check the fuses, the valves and your balance. If the neighbours are too, ask the property manager or call the number on your bill. 12345 can give you the number."}
      - heading: {zh: 闻到燃气味, en: If you smell gas}
        body: {zh: 关阀、开窗，别开灯、别点火。到屋外再打燃气公司或 119。, en: "Close the valve and open the windows. Don't touch any switches or light a flame. Go outside, and call the gas company or 119."}
  - id: odd-jobs
    icon: toolbox
    name: {zh: 自家要请师傅, en: Finding a tradesperson}
    line: {zh: 先问物业，动手前说好价钱, en: "Ask the property manager, and agree a price"}
    sections:
      - heading: {zh: 家里的东西坏了, en: If something at home breaks}
        body: {zh: 请物业介绍师傅，租的房子先告诉房东。家电找厂家的售后，开锁找在公安备案的师傅。, en: "Ask the property manager for a name, and tell your landlord if you rent. Call the maker about an appliance, and use a registered locksmith."}
      - heading: {zh: 请保洁、请保姆, en: Cleaners and housekeepers}
        body: {zh: 找有营业执照的家政公司，先说好价钱，留好单据。有纠纷可以打 12315。, en: "Use a licensed firm, agree the price first and keep the receipt. For a dispute, call 12315."}
  - id: estate-matters
    icon: parking
    name: {zh: 小区里这些事问物业, en: What the property manager handles}
    line: {zh: 物业费、车位、门禁卡、装修, en: "Fees, parking spaces, door cards"}
    found_by: {zh: 小区停车 电动车充电, en: residents-parking}
    sections:
      - heading: {zh: 找谁, en: Who to ask}
        body: {zh: 交物业费、办车位和门禁卡、装修前登记、问电动车在哪里充电，请找小区物业。没有物业的小区，请问驿站工作人员。, en: "The property manager takes the service fee, gives out parking spaces and door cards, registers building work and knows where to charge an e-bike. If your estate has none, ask our staff."}
      - heading: {zh: 和物业说不通, en: If you cannot agree}
        body: {zh: 可以找业委会或居委会，也可以打 12345。, en: "Ask the owners' committee or the residents' committee, or call 12345."}
  - id: scams
    icon: shield
    name: {zh: 怕是诈骗怎么办, en: If it may be a scam}
    line: {zh: 别转钱，打 96110 问问, en: "Do not pay, and call 96110"}
    sections:
      - heading: {zh: 拿不准, en: If you are unsure}
        body: {zh: 别转钱，别说验证码，别点陌生的链接。先问问家里人，或打 96110。, en: "Don't send money, share any codes or open strange links. Ask your family, or call 96110."}
      - heading: {zh: 已经转了钱, en: If you have paid}
        body: {zh: 马上打 110，再告诉银行。留好聊天和转账记录。, en: "Call 110 at once, and then your bank. Keep the messages and the payment record."}
  - id: feeling-low
    icon: heart
    name: {zh: 心理援助热线, en: Counselling helpline}
    line: {zh: 想找人说说，打 12356, en: Call 12356}
    sections:
      - heading: {zh: 找谁, en: Who to ask}
        body: {zh: 可以打 12356，夜里不一定有人接。难受了很久的，请去医院的心理科看看。有生命危险，马上打 120 或 110。, en: "Call 12356 (there may be no answer at night). If you've felt this way for a long time, see a doctor. If a life is in danger, call 120 or 110."}
