# Laid beside the demo's content: the measures and filters that none of its own figures has.
figures:
  - {id: x-old-men, name: 老年男性, unit: 人, counts: residents, sex: m, age_from: 60}
  - {id: x-young-in-need, name: 未成年困难群众, unit: 人, counts: in-need, age_to: 17}
  - {id: x-poor, name: 特困和低保, unit: 人, counts: in-need, of: [destitute, low-income]}
  - {id: x-in-time, name: 按时办结, unit: 件, counts: settled-in-time}
  - {id: x-satisfied, name: 满意, unit: 件, counts: satisfied}
  - {id: x-escorts, name: 陪诊和记下的, unit: 件, counts: filed, of: [escort, elder-fit]}
  - {id: x-late-help, name: 超时的上门, unit: 件, counts: overdue, of: [home, errand, voice]}
  - {id: x-lessons, name: 学习预约, unit: 人次, counts: booked, of: [learn, classroom]}
  - {id: x-rehearsals, name: 排练和送演出, unit: 场, counts: events, of: [rehearsals, guest-show]}
  - {id: x-learners, name: 学习人次, unit: 人次, counts: attendance, of: [learn, live-friday]}
  - {id: x-shown-hours, name: 送服务时长, counts: volunteer-hours, of: [guest-show, team-service]}
  - {id: x-umbrellas, name: 借伞, unit: 把, counts: loans, of: [umbrellas]}
  - {id: x-masks, name: 口罩, unit: 只, counts: hand-outs, of: [masks]}
  - {id: x-met, name: 按时到场, unit: 次, counts: alarms-in-time}
  - {id: x-posted, name: 上墙, unit: 件, counts: posted}
  - {id: x-fulfilled, name: 办成, unit: 件, counts: fulfilled}
