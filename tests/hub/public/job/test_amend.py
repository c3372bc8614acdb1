"""Tests a clerk who enters a request from a phone call, reads it back and corrects it, also after
it was passed to a partner as a job."""

import html
import pathlib
import re

import ending
from job_scene import PHONE, JobTest
from paths import ROOT
from plain_client import Client
from sealed import find_in_clear

from hub.public.report.test_report import scan
from hub.web.test_intake import DOOR, send
from system.upgrade.users import submit

THIRD = {"f.a.place.at": "estate/fangji", "f.a.place.building": "3"}


def text(page):
    words = re.sub(r"<(style|script).*?</\1>|<[^>]*>", "", page.body.decode(), flags=re.S)
    return re.sub(r"\s", "", html.unescape(words))


def without_history(page):
    return re.sub(r'<ol class="timeline".*?</ol>|\s', "", page.body.decode(), flags=re.S)


class AmendTest(JobTest):
    def setUp(self):
        super().setUp()
        self.begin_station(pathlib.Path(ROOT, "kiosk-config"))
        self.staff = self.hire("zhou", "head")

    def hire(self, name, role, *more):
        client = Client(self.hub.port)
        client.sign_in(self.hub.ctl("staff", "add", "--id", name, "--name", name, "--role", role,
                                    "--station", "demo", *more))
        return client

    def note(self, kind, values):
        page = self.staff.get("/counter/new/request/" + kind)
        half_days = [name for name in page.forms[-1].fields if ".h." in name]
        page = send(self.staff, page, dict.fromkeys(half_days[-1:], "1") | values)
        self.assertIn("请念给对方听", text(page))
        self.ticket = self.row()["ticket"]
        self.path = "/counter/matter/" + self.ticket
        self.form = f"/counter/ledger/contact/{self.ticket}/answers"
        return page

    def row(self):
        return self.hub.rows("SELECT ticket, grid, due_at FROM request ORDER BY op")[-1]

    def act(self, page, move, **fields):
        form = next(one for one in self.staff.get(self.path + page).forms
                    if move in one.fields.get("move", []))
        return self.staff.submit(form, form.shown | fields)

    def amend(self, **answers):
        """Corrects the request's answers on its staff page. A choice may reveal further questions,
        so the form is sent a second time, as in a browser."""
        self.assertIn(self.form, self.staff.get(self.path).links)
        page = self.staff.get(self.form)
        for _ in range(2):
            for form in (one for one in page.forms if ("part", "contact.save") in one.buttons):
                boxes = re.findall(r'<textarea[^>]* name="([^"]+)"[^>]*>\s*([^<]*)',
                                   page.body.decode())
                page = self.staff.submit(form, {
                    **form.shown, **{name: html.unescape(value) for name, value in boxes},
                    **{"f." + name: value for name, value in answers.items()},
                    "part": "contact.save"})
        return page

    def read_job(self):
        """Returns the text of the printed job slip, and the text of the page that its QR code opens
        for the partner."""
        slip = self.staff.get("/counter/job_slip/" + self.ticket)
        link = scan(slip.body.decode())[len(self.url):]
        return text(slip).split("派工单单号")[1], text(Client(self.hub.port).get(link))

    def test_a_building_after_passing_on(self):
        self.note("fire-risk", {**THIRD, "f.a.what": "clutter", "f.a.more": "3号楼门口"})
        due_at = self.row()["due_at"]
        self.assertRegex(text(self.staff.get(self.path + "/transfer")), "不用再写.*3号楼.*楼道堆杂物")
        self.act("/transfer", "transfer", to="job:plumber", words="去3号楼")
        self.act("/job_accept", "job_accept", until="0")
        self.assertNotIn("对方还不知道", text(self.amend()))
        self.assertIn("没有这栋楼", text(self.amend(building="99")))
        self.assertEqual(self.count_ops("contact"), 0)

        page = self.amend(estate="xuefu", building="5", answer_1="alarm", answer_3="5号楼门口",
                          job_words="去5号楼")
        for told in ("已经保存", "请重新打一张", "对方还不知道",
                     "zhou改了内容或地点", "原来是“纺机新村3号楼”",
                     "原来是“楼道堆杂物”", "原来是“3号楼门口”，改成“5号楼门口”"):
            self.assertIn(told, text(page))
        for shown in (without_history(page), text(self.staff.get("/counter/requests")),
                      *self.read_job()):
            self.assertIn("学府苑5号楼", shown)
            self.assertIn("灭火器坏", shown)
            self.assertNotIn("3号楼", shown)
        self.assertEqual((self.row()["grid"], self.row()["due_at"]), ("g4", due_at))
        self.assertEqual(find_in_clear(self.stage.folder, "号楼门口"), [])
        for words, is_found in (("学府苑", True), ("纺机新村", False)):
            found = self.staff.fill(self.staff.get("/counter"), "find", find=words)
            self.assertEqual(self.ticket in found.body.decode(), is_found, words)

    def test_the_words_beside_the_answers(self):
        self.note("looks", {**THIRD, "f.a.what": "noise", "f.addition": "五楼半夜装修"})
        self.assertRegex(text(self.staff.get(self.form)), "补充的话.*五楼半夜装修")
        self.amend()
        self.assertEqual(self.count_ops("contact"), 0)
        page = self.amend(addition="六楼半夜装修")
        self.assertIn("原来是“五楼半夜装修”，改成“六楼半夜装修”", text(page))
        self.assertIn("六楼半夜装修", without_history(page))
        self.assertNotIn("五楼半夜装修", without_history(page))
        found = self.staff.fill(self.staff.get("/counter"), "find", find="六楼半夜")
        self.assertIn(self.ticket, found.body.decode())
        self.assertNotIn("半夜装修", without_history(self.amend(addition="")))
        self.assertEqual(find_in_clear(self.stage.folder, "半夜装修"), [])
        self.hub.ctl("rebuild")

    def test_no_call_is_promised_without_a_number(self):
        note = {"what": "问津贴", "f.a.topic": "paperwork", "f.a.how-urgent": "usual"}
        for more, promises in (({}, False), ({"phone": PHONE}, True)):
            read_out = re.search("请念给对方听.*?复制一段话", text(self.note("jot", note | more)))[0]
            self.assertEqual("1个工作日内联系" in read_out, promises)

    def test_a_party_finishes_without_accepting(self):
        self.note("fire-risk", {**THIRD, "f.a.what": "clutter"})
        page = self.act("/transfer", "transfer", to="job:plumber")
        self.assertRegex(page.body.decode(), f'<a class="btn[^>]*href="{self.path}/done"')
        form = self.staff.get(self.path + "/done")
        self.assertIn("请点“记下对方办好了”。记下对方办好了", text(form))
        self.assertIn(self.path + "/job_finish", form.links)

    def test_two_clerks(self):
        self.note("fire-risk", {**THIRD, "f.a.what": "clutter", "f.a.more": "门口"})
        other = self.hire("qian", "head")

        def save(page, name, value):
            return submit(other, page, "contact.save", {name: value, "part": "contact.save"})

        opened = other.get(self.form)
        self.assertIn('href="/counter/requests" aria-current', opened.body.decode())
        self.amend(estate="xuefu", building="5")
        page = without_history(save(opened, "f.answer_3", "车棚旁"))
        self.assertIn("车棚旁", page)
        self.assertIn("学府苑5号楼", page)

        opened = other.get(self.form)
        self.amend(building="2")
        warned = save(opened, "f.building", "4")
        self.assertEqual(self.count_ops("contact"), 3)
        self.assertIn("学府苑4号楼", without_history(save(warned, "f.building", "4")))
        self.assertIn("纺机新村4号楼", without_history(self.amend(estate="fangji")))

    def test_a_door_stays_private(self):
        self.note("home-repair", {"f.a.what": "leak", **DOOR, "phone": PHONE, "f.name": "王"})
        self.assertNotIn('value="501"', self.staff.get(self.form).body.decode())
        self.assertIn("3号楼2单元501室”，改成“纺机新村5号楼2单元501室", text(self.amend(building="5")))
        self.act("/transfer", "transfer", to="job:plumber")
        for shown in self.read_job():
            self.assertIn("纺机新村", shown)
            self.assertNotIn("号楼", shown)
        greeter = self.hire("sun", "greeter")
        for reader in (greeter, self.hire("qian", "head")):
            page = text(reader.get(self.path))
            self.assertIn("改了内容或地点", page)
            self.assertNotIn("501室", page)
        self.assertNotIn(self.form, greeter.get(self.path).links)
        self.assertNotIn("contact.save", greeter.get(self.form).body.decode())
        self.assertEqual(find_in_clear(self.stage.folder, "号楼 2 单元"), [])

    def test_a_greeters_note(self):
        manager, self.staff = self.staff, self.hire("sun", "greeter")
        page = text(self.note("jot", {"what": "井盖松了", "f.a.topic": "other",
                                      "f.a.how-urgent": "usual",
                                      "f.a.place.words": "卖鱼的摊子旁", "phone": PHONE}))
        self.assertRegex(page, r"请念给对方听.*查询码\D*\d{8}.*1个工作日内.*井盖松了")
        self.assertRegex(page, "卖鱼的摊子旁.*" + PHONE)
        self.assertEqual((page.count("急不急"), page.count("最晚时间")), (1, 0))
        officer = self.hire("zhao", "officer", "--grids", "g1")
        self.assertIn(self.path, officer.get("/counter").links)
        self.assertIn("井盖松了", text(officer.get("/counter")))
        self.assertIn("井盖松了", text(officer.get(self.path)))
        self.assertNotIn(PHONE, text(officer.get(self.path)))
        self.assertIn("<h1>井盖丢了</h1>", self.amend(answer_0="井盖丢了").body.decode())
        self.assertIn(PHONE, text(self.staff.get(self.path)))
        send(self.staff, self.staff.get("/counter/jot"), {"what": "下一件", "f.a.topic": "other",
                                                          "f.a.how-urgent": "usual"})
        self.assertNotIn(PHONE, text(self.staff.get(self.path)))

        self.staff = manager
        self.assertIn(self.form, manager.get(self.path + "/transfer").links)
        self.amend(estate="road.wutong-road", landmark="market")
        self.assertNotIn(self.path, officer.get("/counter").links)
        self.assertIn("卖鱼的摊子旁", text(self.act("/transfer", "transfer", to="job:plumber")))
        self.assertRegex(text(manager.get(self.path)), "居民来电话时.*对方看得到什么")
        paper, link = self.read_job()
        self.assertIn("梧桐路菜市场具体位置", paper)
        self.assertNotIn("卖鱼", paper + link)

    def test_a_reader_corrects_nothing_before_she_takes_it(self):
        self.note("home-repair", {"f.a.what": "leak", **DOOR, "phone": PHONE, "f.name": "王"})
        contact = "/counter/ledger/contact/" + self.ticket
        self.staff = greeter = self.hire("sun", "greeter")
        opening = next(one for one in greeter.get(self.path).forms if "why" in one.fields)
        page = greeter.submit(opening, opening.shown)
        self.assertIn(PHONE, text(page))
        for path in self.form, contact:
            self.assertNotIn(path, page.links)
            self.assertNotIn("contact.save", greeter.get(path).body.decode())
        self.act("", "take")
        self.assertIn("contact.save", greeter.get(contact).body.decode())
        self.assertIn("纺机新村5号楼", text(self.amend(building="5")))

    def test_a_danger(self):
        flood = {**THIRD, "f.a.depth": "knee", "f.a.trapped": "nobody"}
        self.note("flood", flood)
        self.assertIn("不会报警", text(self.amend(answer_2="somebody")))
        self.assertEqual(self.count_ops("contact"), 0)
        self.note("flood", flood | {"f.a.trapped": "somebody", "f.a.place.building": "7"})
        page = without_history(self.amend(building="5"))
        self.assertRegex(page, 'id="dangers".{0,400}5号楼')
        self.assertNotIn("7号楼", page)

    def test_advice_names_the_stations_police_number(self):
        plan = self.staff.get("/counter/content/emergency/edit/demo-emergency")
        review = submit(self.staff, plan, 'id="editor"',
                        {"f.police_text": "12110751", "do": "publish"})
        submit(self.staff, review, 'data-part="publish"')
        self.note("fire-risk", {**THIRD, "f.a.what": "clutter"})
        # The wrong building keeps the form open, with the chosen answer's warning.
        self.assertIn("短信报警12110751", text(self.amend(answer_1="charging", building="99")))
        found = Client(self.hub.port).get("/S/demo/services?q=my+husband+hits+me")
        self.assertIn("写清地址，发短信到12110751", text(found))

    def test_a_question_that_depends_on_another(self):
        self.note("fire-risk", {**THIRD, "f.a.what": "other", "f.a.words": "门锁死了"})
        page = self.amend(answer_1="clutter")
        self.assertIn("原来是“门锁死了”", text(page))
        self.assertNotIn("门锁死了", without_history(page))


if __name__ == "__main__":
    ending.main()
