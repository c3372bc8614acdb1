"""A manager sets up a village with groups and a hamlet, and keeps its register, team and rota."""

import dataclasses
import pathlib
import re

import ending
import stations
from clocks import MORNING
from stage import StageTest


def text(page):
    return " ".join(re.sub("<[^>]*>", " ", page.body.decode()).split())


WITHOUT_PLACES = dataclasses.replace(
    stations.CENTRE, station={**stations.CENTRE.station, "estates": "", "streets": ""})


class Village(StageTest):
    begins = MORNING

    def open(self, path):
        return self.own.client.get("/counter/" + path)

    def send(self, page, mark, fields=None, **more):
        """Sends the form that has a field with `mark` as its name or value."""
        form = next(one for one in page.forms if mark in (*one.fields, *one.shown.values()))
        typed = {"f." + name: value for name, value in (fields or {}).items()}
        return self.own.client.submit(form, {**form.shown, **typed, **more})

    def add(self, kind, fields):
        self.send(self.send(self.open(f"content/{kind}/new"), "f.name", fields, do="publish"),
                  "publish")

    def add_estate(self, name, labels, **run):
        fields = {"buildings.0." + key: value for key, value in run.items()}
        fields["buildings.0.typed_doors"] = ""
        for i, (number, label) in enumerate(labels.items()):
            fields.update({f"labels.{i}": "new", f"labels.{i}.number": number,
                           f"labels.{i}.name": label})
        self.add("estate", {"name": name, **fields})

    def take(self, table, option="--dry-run", status=0):
        path = pathlib.Path(self.stage.folder, "table")
        path.write_bytes(table if isinstance(table, bytes) else table.replace(" ", "\n").encode())
        done = self.own.hub.ctl("import", str(path), "--station", self.own.id, "--lang", "zh",
                                option, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout

    def copy(self, person):
        return text(self.send(self.open("rights/" + person["id"]), "sure", do="print"))

    def test_village(self):
        self.own = stations.start(self.stage, WITHOUT_PLACES)
        review = self.send(self.open("programmes/teams.nursing-group"), "seen")
        self.assertNotIn("只有一个答案", text(review))
        self.send(review, "publish")
        self.assertIn("添好网格和小区", text(self.open("ledger/care/pick")))
        self.add("grid", {"name": "北片"})
        self.add_estate("河西村", {1: "一组", 2: "李家湾", 3: "三组"}, first=1, last=3)
        self.add_estate("榕树苑", {2: "B栋"}, first=1, last=2, floors=6, rooms=2)
        self.send(self.send(self.open("programmes/roster.demo-roster"), "seen"), "publish")
        page = self.send(self.open("programmes/services.home-repair"), "seen",
                         {"services.home-repair.days.2": 1}, look=1)
        self.send(self.send(page, "seen"), "publish")
        self.take("姓名,住址,电话 李梅,河西村李家湾8号,13900000101 王芳,河西村三组12-1号,13900000102", "--yes")
        self.li, self.wang = self.own.hub.rows("SELECT id, estate FROM resident ORDER BY building")
        for step in (self.groups_have_a_column, self.a_floor_is_not_a_stored_number,
                     self.requests_keep_the_house, self.the_export_is_read,
                     self.the_copy_has_the_post, self.the_printed_rota_has_the_lunch_break,
                     self.the_night_phone_is_nobodys_own):
            with self.subTest(step.__name__):
                step()

    def groups_have_a_column(self):
        for table in ("姓名,村,组别,门牌号 赵军,河西村,三组,1", "姓名,住址,村民小组,门牌 赵军,河西村,3,1号"):
            self.assertIn("赵军  河西村 三组 1\n", self.take(table))
        self.assertIn("B栋 101", self.take("榕树苑B栋居民名册 姓名,组别,房号 赵军,1,101"))
        self.assertIn("C2", self.take("姓名,小区,门牌号 赵军,河西村,3", status=1))

    def a_floor_is_not_a_stored_number(self):
        self.assertIn("B栋 201", self.take("姓名,小区,楼栋,房号 赵军,榕树苑,B栋,2-201"))

    def requests_keep_the_house(self):
        self.own.start_kiosk().stop()
        for person, door in ((self.li, "李家湾，8 号"), (self.wang, "三组，12-1 号")):
            page = self.open(f"new/request/{self.own.id}-home-repair?resident={person['id']}")
            self.assertIn("记下了", text(self.send(page, "f.a.what", {"a.what": "leak"})))
            self.assertIn("到哪里 河西村 " + door, self.copy(person))

    def the_export_is_read(self):
        twins = "姓名,住址,电话 张伟,河西村一组,13900000103 张伟,河西村一组,13900000104"
        for phone in ("13900000103", "13900000104"):
            self.assertIn("只出现一次", self.take(twins, status=1))
            self.send(self.open(f"ledger/people/new/{self.li['estate']}/1"), "f.name",
                      {"name": "张伟", "phone": phone}, part="people.save")
        self.assertIn("建了档案", text(self.send(self.open("ledger/care/new/" + self.li["id"]),
                                             "f.contact_phone", part="care.open")))
        said = self.take(self.open("ledger/people?export=xlsx").body)
        self.assertIn("新增 0，有改动 0，没变 4。", said)
        self.assertNotIn("刘阿姨", said)

    def the_copy_has_the_post(self):
        page = self.send(self.open(f"ledger/roster/enter/new/building-head/{self.li['estate']}.3"),
                         "f.name", {"name": "李梅", "phone": "13900000101", "way": "self",
                                    "background": "from-retired"}, part="roster.save")
        self.send(page, "can.first-aid")
        self.assertRegex(self.copy(self.li), "担任 楼栋长 管哪里 河西村 三组 来自 退休人员 .*自荐 .*急救")

    def the_printed_rota_has_the_lunch_break(self):
        self.assertIn("周三 9:00–12:00 14:00–17:00 服务台", text(self.open("ledger/rota")))

    def the_night_phone_is_nobodys_own(self):
        week = self.open("ledger/rota").body.decode()
        day, night = re.findall(r"open=(rota/2027-01-14/[^#]*)", week)
        for shift, scope, phone in (night, "weekly", "13900001111"), (day, "once", "0751-8123456"):
            page = self.open("ledger/" + shift)
            self.assertIn("没留手机号", text(page))
            page = self.send(page, "f.who", {"who": "head", "scope": scope}, part="rota.save")
            self.assertIn("值班电话是 " + phone, text(page))
        for when in "周四", "1月14日":
            self.assertIn("8:30 · " + when, text(self.open("ledger/posts/of/head")))


if __name__ == "__main__":
    ending.main()
