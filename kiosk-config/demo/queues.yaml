# 取号 Counters and stalls for which a number is taken: one touch, no name. Staff call the next one at a
# terminal (叫号) or at the counter's PC, and all screens of the station show it.
#   id, icon, name (≤8), line (where it is), and letter: A to Z, which stands before its numbers
#   when numbers are given: either during: the id of an activity (from half an hour before it),
#     or repeat, starts and ends as in series.yaml
# A tile with target: queue and its id as ref takes a number at once; without ref it lists them.
queues:
  - id: counter
    icon: queue
    letter: A
    name: {zh: 服务窗口, en: Service desk}
    line: {zh: 大厅进门正对面, en: "In the hall, facing the door"}
    repeat: {every: working-day}
    starts: 08:30
    ends: 17:00
  - {id: bones, icon: bone, letter: B, during: fair-25, name: {zh: 测骨密度, en: Bone density}, line: {zh: 广场 3 号摊位, en: Stall 3 on the square}}
  - {id: eyes, icon: eye, letter: C, during: fair-25, name: {zh: 查眼底, en: Eye check}, line: {zh: 广场 5 号摊位, en: Stall 5 on the square}}
  - {id: herbs, icon: mortar, letter: D, during: fair-25, name: {zh: 中医问诊, en: Chinese medicine}, line: {zh: 广场 8 号摊位, en: Stall 8 on the square}}
  - {id: knives, icon: knife, letter: E, during: fair-25, name: {zh: 磨刀, en: Knife sharpening}, line: {zh: 广场 14 号摊位, en: Stall 14 on the square}}
