# 通用文字 Texts shown at every station. To change one, edit the text and keep its id.
texts:
  - id: doorstep
    text:
      zh: 上门的人不推销，除了商店小票上的钱，不收现金。不放心，请先打电话或发短信问驿站。
      en: Our helpers sell nothing and take no cash except what is on the shop's receipt. If in doubt, call or text the station first.
  # Shown to visitors who call for help when nobody is on duty. 12110 is the police text number
  # across China. Many cities add the last three digits of their area code, so check yours.
  # 119 and 120 have no nationwide text number.
  - id: emergency
    text:
      zh: "着火打 119，伤病打 120，遇险打 110。\n听不见，发短信到 12110 报警。"
      en: "Fire 119, ambulance 120, police 110. Can't hear? Text the police on 12110."
  - id: slip-end
    text:
      zh: 没办好？拿这张小票到任何一台驿站机扫一下，就能查进度、重办或打分。
      en: Not resolved? Scan this receipt at any kiosk to track, reopen or rate it.
  - id: search # suggested searches, one per line
    text:
      zh: |
        理发
        量血压
        看病
        代买
        路灯
        医保
        会议室
        合唱
        充电
      en: |
        haircut
        blood pressure
        doctor
        shopping
        street light
        health insurance
        meeting room
        choir
        charging
