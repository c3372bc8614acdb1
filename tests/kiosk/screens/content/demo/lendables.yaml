lendables:
  - id: raincoats
    icon: raincoat
    group: coat
    name: {zh: 雨衣, en: Raincoat}
    line: {zh: 在门口雨具架上，自己拿, en: On the rack by the door}
    lent: counted
    hours: 24
    count: 2
    unit: 件
    instead: {zh: 前台有一次性雨衣, en: The desk has disposable ones}
  - id: wheelchairs
    icon: elder
    group: chair
    name: {zh: 轮椅, en: Wheelchair}
    line: {zh: 在前台取, en: At the desk}
    lent: scanned
    days: 3
    count: 4
    unit: 辆
    pause_after_days: 7
    pause_days: 7
    contact: {phone: required, name: none, erase_days: 30}
