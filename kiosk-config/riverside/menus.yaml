# 首页 Home tiles of this station: riders only.
menus:
  - id: riverside-rider
    audience: rider
    greeting: {zh: 辛苦了，来歇一会儿, en: "You've earned a rest"}
    items:
      - {id: report, size: large, icon: trouble, name: {zh: 随手报, en: Report}, line: {zh: 路坏、隐患、市容, en: "Roads, hazards, litter"}, target: requests, ref: report, quick: true}
      - {id: voice, size: large, icon: megaphone, name: {zh: 说诉求, en: Speak up}, line: {zh: 12 小时内答复, en: Answer in 12 hours}, target: request, ref: rider-voice, quick: true}
      - {id: plan, icon: map, name: {zh: 小区地图, en: Map}, line: {zh: 走哪个门、停哪里, en: "Gates, parking"}, target: plan, ref: gate}
      - {id: lend, icon: raincoat, name: {zh: 借雨衣, en: Raincoats}, line: {zh: 还有充电宝、打气筒, en: "Power banks, pumps"}, target: lend, ref: rs-raincoats}
      - {id: supplies, icon: gift, name: {zh: 领物资, en: Supplies}, line: {zh: 按季节，免费, en: "Free, by season"}, target: supplies}
      - {id: hazard, icon: fire, name: {zh: 消防隐患, en: Fire hazard}, line: {zh: 2 小时内整改, en: Fixed in 2 hours}, target: request, ref: fire-risk}
      - {id: about, icon: cup, name: {zh: 驿站设施, en: Facilities}, line: {zh: 饮水、充电、周边, en: "Water, charging"}, target: page, ref: rs-facilities}
      - {id: book, icon: calendar, name: {zh: 预约活动, en: Events}, line: {zh: 骑手夜话, en: Night talk}, target: activities}
      - {id: tickets, size: bar, icon: ticket, name: {zh: 我的办理, en: My tickets}, line: {zh: 扫小票或输编号, en: Scan or type}, target: tickets}
