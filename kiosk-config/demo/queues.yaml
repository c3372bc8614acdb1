# 取号 Counters and stalls with queue numbers: one tap, no name needed. Staff call the next number at a
# kiosk (叫号) or on the desk PC, and all screens at the station show it.
#   id, icon, name (≤8), line (where it is), and letter: A to Z, the prefix of its numbers
#   when numbers are issued: either during, with the id of an event (from half an hour before it starts),
#     or repeat, starts and ends as in series.yaml
# A tile with target: queue and a queue's id as ref issues a number at once. Without ref it lists the queues.
queues:
  - id: counter
    icon: queue
    letter: A
    name: {zh: 服务台, en: The desk}
    line: {zh: 大厅进门正对面, en: "In the hall, facing the door"}
    repeat: {every: working-day}
    starts: 08:30
    ends: 17:00
  - {id: bones, icon: bone, letter: B, during: fair-25, name: {zh: 测骨密度, en: Bone density}, line: {zh: 大集 3 号摊位, en: Stall 3 at the fair}}
  - {id: eyes, icon: eye, letter: C, during: fair-25, name: {zh: 查眼底, en: Eye check}, line: {zh: 大集 5 号摊位, en: Stall 5 at the fair}}
  - {id: herbs, icon: mortar, letter: D, during: fair-25, name: {zh: 中医问诊, en: Chinese medicine}, line: {zh: 大集 8 号摊位, en: Stall 8 at the fair}}
  - {id: knives, icon: knife, letter: E, during: fair-25, name: {zh: 磨刀, en: Knife sharpening}, line: {zh: 大集 14 号摊位, en: Stall 14 at the fair}}
