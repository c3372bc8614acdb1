# 说明页 Pages of this station; see demo/pages.yaml for how to add one.
pages:
  - id: rs-facilities
    icon: cup
    name: {zh: 驿站设施, en: Facilities}
    line: {zh: 不收钱, en: Free for everyone}
    found_by: {zh: 公厕 厕所 修车, en: toilet repairs}
    lists: amenities
    sections:
      - heading: {zh: 周边, en: Nearby}
        body: {zh: 公厕在桥头，24 小时；修车在临河路 15 号。, en: "Toilet at the bridge, 24 hours; repairs at 15 Linhe Road."}
