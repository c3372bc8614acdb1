# 常问的事 Short answers to common questions for which a station may have no programme. The search finds
# these pages, and their line is the answer in brief. They name no local places, so add yours.
# demo/pages.yaml explains the keys.
pages:
  - id: find-doctor
    also_in: [health]
    icon: medkit
    name: {zh: 去哪儿看病, en: Finding a doctor}
    line: {zh: 小病去卫生服务中心，急病打 120, en: "In an emergency, call 120"}
    subjects: [illness]
    found_by: {zh: 医院 药店 买药, en: hospital pharmacy}
    sections:
      - heading: {zh: 今天就想看, en: To be seen today}
        body: {zh: 小病去社区卫生服务中心，夜里去医院急诊。带上身份证和医保卡。急病马上打 120。, en: "Go to a community health centre, or at night to a hospital's emergency department. Bring your ID. For an ambulance, call 120."}
      - heading: {zh: 去药店, en: Pharmacies}
        body: {zh: 常用药在药店就能买。处方药要先请医生开方。, en: "A pharmacy sells common medicines. For the others, you need a doctor's prescription."}
      - heading: {zh: 最近的医院和药店, en: The closest clinic or pharmacy}
        body: {zh: 请问驿站工作人员。没人值班时，可以打 12345 问。, en: "Ask our staff the way. If nobody is in, call the city helpline, 12345."}
  - id: lost-and-found
    also_in: [spaces]
    icon: box
    name: {zh: 失物招领, en: Lost property}
    line: {zh: 丢了、捡到东西，先问工作人员, en: Ask our staff first}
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
        body: {zh: 请找物业或水工师傅，租的房子先告诉房东。要电话号码，请问门卫或驿站工作人员。, en: "Call the property manager or a plumber, and tell your landlord if you rent. Ask the gate guard or our staff for a number."}
  - id: sorting-waste
    icon: trash
    name: {zh: 垃圾怎么分类, en: Recycling}
    line: {zh: 可回收、厨余、有害、其他, en: "Where paper, food and batteries go"}
    found_by: {zh: 沙发 旧家具, en: sofa}
    sections:
      - heading: {zh: 一般分四类, en: The usual four kinds}
        body:
          zh: "可回收物：纸、塑料瓶、玻璃、金属\n厨余：剩饭菜、果皮\n有害：充电电池、纽扣电池、灯管、过期药\n其他：纸巾、普通干电池"
          en: "Recyclable: paper, bottles, glass, metal\nFood waste: leftovers, peel\nHazardous: rechargeable and button batteries, old medicine\nOther: tissues, alkaline batteries"
      - heading: {zh: 扔在哪里, en: Where to take it}
        body: {zh: 各地规定不一样，请看小区投放点的牌子。旧沙发这样的大件，请先问物业放哪儿、谁来收。, en: "Rules vary, so read the sign at your estate's bins. Ask the property manager who collects bulky items, such as a sofa."}
  - id: foreign-nationals
    also_in: [affairs]
    icon: globe
    name: {zh: 外国人来住, en: Foreign nationals}
    line: {zh: 24 小时内到派出所登记, en: Register your address within 24 hours}
    sections:
      - heading: {zh: 登记住址, en: Your address}
        body: {zh: 住下后 24 小时内，本人或留宿的人要到当地派出所登记。请带护照和租房合同。住旅馆的，由旅馆登记。, en: "You or your host must register at the local police station within 24 hours of arrival. Bring your passport and lease. A hotel does this for its guests."}
      - heading: {zh: 居留许可, en: Permission to stay}
        body: {zh: 驿站办不了。请找公安局出入境管理部门，或打 12367 问。, en: "We cannot issue visas or foreigners' residence permits. Ask the Exit and Entry office of the police, or call 12367."}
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
