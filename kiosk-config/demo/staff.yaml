# 工作人员 Staff who can help visitors at a kiosk (帮办) by scanning their badge on any screen.
#   id      used in the records; keep it as long as the person works here
#   name    称呼, as shown on screens and slips
#   badge   工牌: the line that `yizhanctl badge --id ID --name NAME` prints. The code itself is only
#           on the badge
#   retired 停用: true disables the badge
# These badges are for the demo only, and their codes are public: YZB-DEMO-DEMO-DEMO-DEM1 and
# YZB-DEMO-DEMO-DEMO-DEM2. Make new ones before a station opens.
staff:
  - {id: wang, name: {zh: 王师傅, en: Mr Wang}, badge: "e666374899fe5804eec679866e10ba38"}
  - {id: desk, name: {zh: 服务台值班员, en: The desk}, badge: "170b95c4705f2801a7c23dd139a436da"}
