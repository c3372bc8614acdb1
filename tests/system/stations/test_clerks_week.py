"""The small steps of a clerk's week with requests, on an ordinary account at a new centre."""

import re
import types
import urllib.parse

import ending
import stations
from hub.public.report.test_report import scan
from pages import PageTest
from plain_client import Client
from stage import wait_until
from system.stations import test_events, test_programmes, test_work_orders
from system.stations.test_work_orders import PHONE, at, order, plain
from system.upgrade.users import expect, read_form, submit, text

MANHOLE = {"f.a.place.words": "8号楼门口"}


class Week(test_work_orders.Centre):
    def read_history(self, ticket):
        page = text(self.page(self.zhao, ticket))
        return page.partition('id="timeline"')[2].partition("</ol>")[0]

    def correct_phone(self, ticket, phone):
        form = self.zhao.get(f"/counter/ledger/contact/{ticket}/answers")
        return submit(self.zhao, form, 'name="f.phone"', {"part": "contact.save", "f.phone": phone})

    def test_a_corrected_number_is_a_step(self):
        ticket = self.note(self.zhao, "噪音", {"take": "1"})
        self.assertNotIn("改了联系方式", self.read_history(ticket))
        expect(self.correct_phone(ticket, "13500005556"), "135 0000 5556")
        history = self.read_history(ticket)
        self.assertEqual(history.count("<b>小赵</b> 改了联系方式"), 1)
        self.assertNotRegex(history, "5556|" + PHONE[-4:])

    def test_a_resident_without_a_phone_gives_one_later(self):
        page = self.send_note(self.zhao, "井盖松了", {"phone": "", "f.name": "孙德福", "take": "1"})
        self.assertNotIn("内联系", plain(expect(page, "请念给对方听")))
        self.assertRegex(plain(page), r"开始跟进\s*最晚\s*明天[^前]*\d:\d\d 前")
        link, = re.findall(r'href="([^"]+)">打印小票', text(page))
        self.assertRegex(link, "#print$")
        slip = link.partition("#")[0]
        self.assertNotIn("内联系", plain(expect(self.zhao.get(slip), "<h1>查询码和小票")))
        self.assertIn("工作人员开始跟进", plain(self.zhao.get(slip)))
        ticket = self.hub.rows("SELECT ticket FROM request")[0]["ticket"]
        self.assertRegex(plain(self.correct_phone(ticket, PHONE)), "1 个工作日内联系.*138 0037 6021")
        self.assertIn("内联系", plain(self.zhao.get(slip)))
        anonymous = self.note(self.zhao, "灯不亮", {"phone": "", "take": "1"})
        form = self.zhao.get(f"/counter/ledger/contact/{anonymous}/answers")
        self.assertNotIn('name="f.phone"', text(expect(form, "灯不亮")))

    def test_a_written_reply_leaves_the_call_owed(self):
        page = self.send_note(self.zhao, "井盖松了", {"take": "1"})
        slip, = re.findall(r'href="([^"#]+)#print">打印小票', text(page))
        ticket = self.hub.rows("SELECT ticket FROM request")[0]["ticket"]
        expect(submit(self.zhao, self.zhao.get("/counter/matter/" + ticket), 'value="reply"',
                      {"move": "reply", "text": "我们会来看"}), "回复好了")
        self.assertIn("1 个工作日内联系", plain(self.zhao.get(slip)))

    def test_a_contact_is_noted_on_an_order(self):
        ticket = self.note(self.zhao, "噪音", {**order("7", "1月15日", "12:00"), "take": "1"})
        page = submit(self.zhao, self.page(self.zhao, ticket), "联系上了")
        self.assertEqual(plain(page).count("联系上了"), 1)
        self.assertIn("联系上了", plain(self.page(self.zhao, ticket, "/sheet")))
        row = self.row(ticket)
        self.assertEqual((row["due_at"], row["first_due"]), (at(15, 12), at(15, 12)))
        self.go_to(at(18, 10))
        self.move(self.zhao, ticket, "done")
        self.assertIn("逾期办好", plain(self.page(self.zhao, ticket, "/sheet")))

    def test_a_typed_place_and_a_typed_office(self):
        ticket = self.note(self.zhao, "井盖松了", MANHOLE)
        self.assertIn("8号楼门口", plain(self.zhao.get("/counter/requests")))
        listed = plain(self.qian.get("/counter/requests"))
        self.assertEqual(("8号楼门口" in listed, "接单后显示" in listed), (False, True))
        other = self.note(self.zhao, "路灯不亮", MANHOLE)
        for one, ticks in (ticket, {"place": "8号楼门口"}), (other, {}):
            form = expect(self.page(self.zhao, one, "/transfer"), 'name="place" value="8号楼门口">')
            self.assertIn("打字写的，转的时候勾上才印", plain(form))
            self.move(self.zhao, one, "transfer",
                      {"to": "job:", "desk": "北苑物业", "words": "请今天去", **ticks})
            slip = plain(self.zhao.get("/counter/job_slip/" + one))
            self.assertEqual(("地点 8号楼门口" in slip, "还没有地点" in slip, "请今天去" in slip),
                             (bool(ticks), not ticks, True))
        self.assertIn("小赵 → 北苑物业", plain(self.zhao.get("/counter/requests")))
        self.assertNotIn("北苑物业", plain(self.qian.get("/counter/requests")))

    def test_the_newest_words_lead_the_residents_page(self):
        for sentence, leads in ("1", []), ("2", ["已上门处理好。"]):
            ticket = self.note(self.zhao, "灯不亮", {"take": "1"})
            link = scan(text(self.zhao.get("/counter/slip/" + ticket)))
            self.assertIn("<b>小赵</b> 开了小票", self.read_history(ticket))
            submit(self.zhao, self.page(self.zhao, ticket), "回复居民",
                   {"move": "reply", "text": "明天上午电工上门"})
            self.move(self.zhao, ticket, "done", {"why": sentence})
            page = text(Client(self.hub.port).get("/" + link.split("/", 3)[3]))
            self.assertEqual(re.findall(r'class="body reply">.*?"lines">(.*?)</p>', page), leads)
            self.assertRegex(page, r'(?s)class="steps".*之前的回复 · [^<]*</h2><p[^>]*>明天上午电工上门')
        kiosk = self.own.start_kiosk()
        kiosk.scan(link)
        kiosk.wait(lambda tree: re.search("(?s)已上门处理好.*之前的回复：明天上午电工上门", tree.text()),
                   "the result above the earlier reply")

    def test_a_resident_asks_again(self):
        ticket = self.note(self.zhao, "噪音", {"take": "1"})
        for clerk in self.zhao, self.qian:
            submit(clerk, self.page(clerk, ticket), "居民来催了，记一笔")
        self.assertEqual(self.read_history(ticket).count("居民来催了一次。"), 2)
        self.assertNotIn("催", self.residents_page(ticket))

    def test_done_on_the_spot(self):
        expect(self.zhao.get("/counter/new"), "当场办好了")
        page = self.send_note(self.zhao, "问高龄津贴", {"take": "done"})
        submit(self.zhao, page, "确认办好了")
        self.assertEqual([(row["state"], row["owner"]) for row in self.hub.rows(
            "SELECT state, owner FROM request")], [("done", "zhao")])

    def test_an_officers_day_has_her_marked_requests(self):
        grid = self.hub.rows("SELECT id FROM content WHERE kind = 'grid'")[0]["id"]
        officer = Client(self.hub.port)
        officer.sign_in(self.hub.ctl("staff", "add", "--id", "sun", "--name", "小孙", "--role",
                                     "officer", "--station", self.own.id, "--grids", grid))
        tickets = [self.note(officer, "灯不亮", {**order(str(n), f"1月{20 + n}日"), "take": "1"})
                   for n in range(7)]
        self.assertNotIn(tickets[-1], text(expect(officer.get("/counter"), "column officer")))
        link = scan(text(self.client.get("/counter/slip/" + tickets[-1])))
        resident, path = Client(self.hub.port), "/" + link.split("/", 3)[3]
        _, values = read_form(resident.get(path), 'value="add_words"')
        resident.send("POST", path, urllib.parse.urlencode({**values, "words": "是二楼的灯"}))
        jobs = text(officer.get("/counter")).partition('id="jobs"')[2].partition('id="waiting"')[0]
        self.assertRegex(jobs, tickets[-1] + ".*有补充")


class AtTheKiosk(test_events.EventTest):
    def note(self, *contact):
        """Notes a repair at the kiosk, and returns the code of its slip."""
        kiosk = self.kiosk
        printed = len(kiosk.slips())
        self.sign_in(kiosk, self.own.badge, self.own.pin)
        kiosk.tap("staff.jot")
        kiosk.type("LAMP")
        for step in ("form.next", "field.topic.repair", "field.how-urgent.usual", "form.next",
                     *contact, "submit"):
            (kiosk.type if step.isdigit() else kiosk.tap)(step)
        wait_until(lambda: len(kiosk.slips()) > printed, "the slip")
        kiosk.end_visit()
        return kiosk.slips()[-1].qr_texts()[0]

    def test_an_offline_kiosk_knows_who_can_be_rung(self):
        self.begin(stations.CENTRE)
        self.kiosk = self.own.start_kiosk()
        promises = {self.note(PHONE, "contact.next"): "1 个工作日内联系",
                    self.note("contact.none"): "工作人员开始跟进"}
        self.kiosk.wait_handed_over()
        self.hub.stop()
        self.kiosk.wait(lambda tree: tree.link["state"] == "offline", "offline")
        for code, promise in promises.items():
            self.kiosk.scan_until(code, lambda tree: tree.screen == "ticket")
            self.assertIn(promise, self.kiosk.settled().text())
            self.kiosk.end_visit()
        self.hub.start()


class InBrowser(PageTest, test_programmes.StationTest):
    begin = test_programmes.StationTest.begin

    def test_an_order_hides_the_usual_time_limits(self):
        self.begin(stations.CENTRE)
        browser = self.open_browser()
        browser.open(self.page + "/counter")
        self.sign_in(browser, types.SimpleNamespace(badge=self.own.badge, pin=self.own.pin))
        browser.go("/new")
        usual = "document.querySelector('form.jot [value=usual]').closest('label').innerText"
        self.assertIn("明天 17:00 前", browser.value(usual))
        browser.click("[value=hotline]")
        self.assertEqual(browser.value(usual).strip(), "一般")


if __name__ == "__main__":
    ending.main()
