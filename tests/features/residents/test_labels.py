"""Tests buildings that have labels instead of plain numbers, in imports, on the staff pages and in
the API of a running hub."""

import contextlib
import http.client
import json
import pathlib
import re
import shutil
import uuid

import ending
from plain_client import Client
from stage import CONTENT, PATIENCE_S, StageTest, wait_until

LABELS = {1: "{zh: A栋, en: Block A}", 2: "B栋", 13: "12号之一", 14: "甲3号楼", 15: "三组",
          16: "3-1栋", 17: "梅苑", 18: "A1", 19: "3号院", 20: "东楼"}
# Maps each address as typed to the building, unit and room that it must be read as.
DOORS = {"A栋2单元301": "A栋 2单元301", "12号之一502": "12号之一 502",
         "甲3号楼1单元201": "甲3号楼 1单元201", "小区ａ座二单元３０１室": "A栋 2单元301",
         "b-1-101": "B栋 1单元101", " A 1 101": "A栋 1单元101", " Block A flat 2-301": "A栋 2单元301",
         "第3组12号": "三组 12", "3栋1单元301": "3 号楼 1单元301", "3-2-301": "3 号楼 2单元301",
         "3-1栋2单元301": "3-1栋 2单元301", "梅苑1-101": "梅苑 1单元101", "A1 2 301": "A1 2单元301",
         "3号院1单元101": "3号院 1单元101", "12号1单元502": "12 号楼 1单元502", "东楼1门101": "东楼 1单元101"}
NAMES = "伟芳娜敏静丽强磊军洋勇艳杰娟涛明超秀霞平"
UNCLEAR = ("1栋1单元101", "14-1-101", "C栋101", "乙3号楼101", "12号之二502", "四组1号", "3-1-301", "A2栋101")


def make_table(heading, rows):
    """Returns a CSV table of residents. A row that begins with # is a title line; every other one
    gets a person's name put in front."""
    names = iter(NAMES)
    return "\n".join([heading,
                      *(row[1:] if row[0] == "#" else f"王{next(names)},{row}" for row in rows)])


class Labels(StageTest):
    def write_labels(self, labels):
        entries = ", ".join("{number: %d, name: %s}" % one for one in labels.items())
        text = pathlib.Path(CONTENT, "demo/house.yaml").read_text("utf-8")
        text = text.replace("last: 4}]}", "last: 4}], labels: [{number: 2, name: 二组}]}")
        pathlib.Path(self.content, "demo/house.yaml").write_text(
            text.replace("buildings: [{first: 1, last: 12,",
                         "labels: [%s], buildings: [{first: 1, last: 20," % entries), "utf-8")

    def take(self, table, option="--dry-run", *more, status=0):
        path = pathlib.Path(self.stage.folder, "table.csv")
        path.write_text(table, "utf-8")
        done = self.hub.ctl("import", str(path), "--station", "demo", "--lang", "zh", option,
                            *more, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout

    def doors(self, heading, rows, *option):
        found = dict(re.findall(r"王(.)  纺机新村 (.*)", self.take(make_table(heading, rows), *option)))
        return [found[name] for name in NAMES if name in found]

    def api(self, path, body=None):
        line = http.client.HTTPConnection("127.0.0.1", self.hub.port, PATIENCE_S)
        with contextlib.closing(line):
            line.request("POST" if body else "GET", "/api/v1" + path, body and json.dumps(body),
                         {"Authorization": "Bearer " + self.key,
                          "Idempotency-Key": str(uuid.uuid4())})
            return json.load(line.getresponse())

    def file(self, **place):
        return self.api("/requests", {"station": "demo", "kind": "property", "answers": {
            "what": "light", "place": {"estate": "fangji", **place}}})

    def read(self, path):
        return self.staff.get("/counter" + path).body.decode()

    def search(self, words):
        return self.staff.fill(self.staff.get("/counter/search"), "find", find=words).body.decode()

    def begin(self):
        self.content = shutil.copytree(CONTENT, self.stage.folder + "/labelled")
        self.write_labels(LABELS)
        self.hub = self.stage.start_hub(content=self.content, counter=True)
        self.kiosk = self.stage.start_kiosk()
        self.key = self.hub.ctl("api", "add", "--name", "city", "--rights", "read,file,personal",
                                "--station", "demo").strip()
        self.staff = Client(self.hub.port)
        self.staff.sign_in(self.hub.ctl("staff", "add", "--id", "li", "--name", "li", "--role",
                                        "head", "--station", "demo"))

    def test_labels(self):
        self.begin()
        for step in (self.addresses_are_read, self.columns_and_titles_are_read,
                     self.pages_show_labels, self.the_kiosk_shows_labels, self.the_api_takes_both,
                     self.records_follow_a_new_label, self.a_group_has_houses):
            with self.subTest(step.__name__):
                step()

    def addresses_are_read(self):
        said = self.take(make_table("姓名,住址", ["纺机新村" + one for one in UNCLEAR]), status=1)
        self.assertEqual(re.findall("写的是“纺机新村(.*)”，应为.*A栋，B栋，3–12，12号之一", said), list(UNCLEAR))
        for written in (DOORS.values(), DOORS):
            self.assertEqual(self.doors("姓名,住址", ["纺机新村" + one for one in written]),
                             list(DOORS.values()))

    def columns_and_titles_are_read(self):
        self.assertEqual(self.doors("纺机新村居民名册\n姓名,楼栋,单元,房号",
                                    ["a,1,101", "3-1,2,101", "甲3,东,101", "3,1,东"]),
                         ["A栋 1单元101", "3-1栋 2单元101", "甲3号楼 东单元101", "3 号楼 1单元东"])
        heading = "纺机新村A栋居民名册\n姓名,房号"
        titles = ("B栋", "甲3号楼", "3栋", "12号之一", "梅苑", "三组", "3-1栋", "东楼")
        rows = ["1-101", *(row for title in titles for row in ("#" + title, "1-101"))]
        self.assertEqual(self.doors(heading, rows),
                         [("3 号楼" if one == "3栋" else one) + " 1单元101" for one in ("A栋", *titles)])
        unknown = ("C栋", "乙3号楼", "1栋", "12号之二", "四组", "A、B栋", "西楼")
        rows = [row for title in unknown for row in ("#B栋", "1-101", "#" + title, "1-101")]
        said = self.take(make_table(heading, rows), status=1)
        self.assertEqual(re.findall(r"B(\d+) .*应为", said),
                         [str(6 + 4 * i) for i in range(len(unknown))])

    def pages_show_labels(self):
        # The second address is doubtful, because it lacks its unit.
        self.doors("姓名,住址", ["纺机新村" + one for one in list(DOORS)[:3]], "--yes", "--take", "3")
        rows = self.hub.rows("SELECT building FROM resident ORDER BY number")
        self.assertEqual([row["building"] for row in rows], [1, 13, 14])
        for path in ("/ledger/people", "/ledger/people/new/fangji/1", "/new/request/property"):
            self.assertTrue("甲3号楼" in self.read(path), path)
        wait_until(lambda: "王伟" in self.search("纺机新村ａ座"), "the resident of A栋")
        self.assertNotIn("王伟", self.search("1栋"))

    def the_kiosk_shows_labels(self):
        for what in ("menu.report", "item.property", "item.go", "place.fangji"):
            tree = self.kiosk.tap(what)
        self.assertEqual([tree.node(one).name for one in ("place.1", "place.3")], ["A栋", "3 号楼"])
        self.kiosk.end_visit()
        for what in ("visitor.rider", "menu.plan", "kind.building"):
            tree = self.kiosk.tap(what)
        self.assertEqual([tree.node(one).name for one in ("building.b1", "building.b12")],
                         ["A栋", "12"])

    def the_api_takes_both(self):
        self.assertIn({"building": 14, "building_label": "甲3号楼"},
                      self.api("/stations")["stations"][0]["estates"][0]["labels"])
        for place in ({"building": 1}, {"building_label": "a座"},
                      {"building": 1, "building_label": "A栋"}):
            self.assertEqual(self.file(**place)["request"]["answers"][0]["answer"], "纺机新村 A栋")
        for place in ({"building_label": "1"}, {"building": 2, "building_label": "A栋"}):
            self.assertIn("answers.place.building_label",
                          str(self.file(**place)["error"]["fields"]))

    def records_follow_a_new_label(self):
        numbers = [self.file(building=one)["request"]["number"] for one in (1, 2, 3, 4)]
        self.write_labels({1: "松楼", 3: "C栋"})
        self.hub.ctl("load", self.content)
        wait_until(lambda: "王伟" in self.search("松楼"), "the resident under the new label")
        answers = [self.api("/requests/" + one)["answers"][0]["answer"] for one in numbers]
        self.assertEqual(answers, ["纺机新村 A栋（这栋楼现在叫“松楼”，请核对）", "纺机新村 B栋（这栋楼现在叫“2 号楼”，请核对）",
                                   "纺机新村 3 号楼（这栋楼现在叫“C栋”，请核对）", "纺机新村 4 号楼"])

    def a_group_has_houses(self):
        for path in pathlib.Path(self.content).rglob("*.yaml"):
            path.write_text(path.read_text("utf-8").replace(
                "place: building, class: open", "place: door, class: personal"), "utf-8")
        self.hub.ctl("load", self.content)
        number = self.file(estate="lane-houses", building=2, room=12)["request"]["number"]
        self.assertEqual(self.api(f"/requests/{number}/personal")["answers"][0]["answer"],
                         "剧团巷平房 二组，12 号")
        self.kiosk.stop()
        self.kiosk = self.stage.start_kiosk()
        for what in ("menu.report", "item.property", "item.go", "place.lane-houses",
                     "place.2"):
            tree = self.kiosk.tap(what)
        self.assertTrue(tree.has("field.place"), str(tree))


if __name__ == "__main__":
    ending.main()
