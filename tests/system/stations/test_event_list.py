"""An event's questions, and the list of its participants.

With YIZHAN_SHOTS=DIR the test leaves pictures of the kiosk there.
"""

import io
import os
import re
import zipfile

import ending
import stations
from sealed import find_in_clear
from system.stations import test_card, test_events
from system.upgrade.users import expect, sign_in, submit, text

QUESTION = "有什么过敏？"
SILENT = "还不在名单里"


class EventList(test_events.EventTest):
    def look(self, name):
        if folder := os.environ.get("YIZHAN_SHOTS"):
            self.kiosk.screenshot(os.path.join(folder, f"question-{name}.png"))

    def open_list(self):
        return self.open("participants/" + self.session)

    def list_answers(self):
        return re.findall(r'class="answer">([^<]*)', text(self.open_list()))

    def export(self, query=""):
        page = self.client.get(f"/counter/participants.xlsx/{self.session}{query}")
        book = zipfile.ZipFile(io.BytesIO(page.body))
        return "".join(book.read(name).decode() for name in book.namelist())

    def book_by_phone(self, **fields):
        path = f"/S/{self.own.id}/activities/{self.session}"
        return self.ask(path, {**self.ask(path).hidden(), "f.seats": 1, **fields})

    def a_phone_asks_for_consent(self):
        refused = self.book_by_phone(**{"f.answer": "花生"})
        self.assertRegex(refused.text, "(?s)请先勾上同意.*data-unkept")
        booked = self.book_by_phone(**{"f.answer": "花生", "f.may_answer": "1"})
        ticket = self.ask(booked.ticket_path()).text
        self.assertEqual(("腊八粥" in ticket, "花生" in ticket), (True, False))
        self.book_by_phone().ticket_path()

    def the_kiosk_asks_for_consent_first(self):
        self.kiosk = self.own.start_kiosk()
        self.tap("home.all", "session." + self.session, "session.book", "contact.none")
        self.look("review")
        tree = self.tap("review.answer")
        self.assertEqual((tree.ids("field."), "只给工作人员" in tree.text()), (["field.agree"], True))
        self.look("consent")
        self.tap("field.agree")
        self.kiosk.type("SOYA")
        self.look("answer")
        self.assertEqual(self.tap("form.next").screen, "review")
        self.assertNotIn("SOYA", self.tap("submit").text())
        self.kiosk.wait_handed_over()

    def the_desk_asks_too(self):
        page = expect(self.open("new/book/" + self.event["id"]), QUESTION)
        page = submit(self.client, page, 'name="f.answer"', {"f.answer": "海鲜", "f.may_answer": "1"})
        self.assertRegex(text(page), '#print"[^>]*>打印小票')

    def only_the_list_has_the_answers(self):
        self.assertEqual(self.list_answers(), ["没问到", "花生", "没回答", "SOYA", "海鲜"])
        self.assertEqual(find_in_clear(self.stage.folder, "花生", "SOYA"), [])
        plain, ticked = self.export(), self.export("?answers=1")
        self.assertEqual(("13812345678" in plain, "花生" in plain), (True, False))
        self.assertIn("到场人数", plain)
        self.assertRegex(ticked, f"(?s){QUESTION}.*没问到.*花生")
        self.assertEqual(("表里有居民的姓名和电话" in plain, "表里没有" in plain), (True, False))
        paths = [row["body"] for row in self.hub.rows("SELECT body FROM op WHERE kind = 'read'")]
        self.assertEqual(sum("participants.xlsx" in one for one in paths), 2)
        self.change(self.event, {"question": "吃辣吗？"})
        self.assertEqual(self.list_answers()[1:3], [f"花生（当时问的是：{QUESTION}）", "没问到"])

    def a_row_changes_its_party(self):
        page = submit(self.client, self.open_list(), 'action="/counter/rebook"', {"seats": "3"})
        expect(page, "已约 7 位")

    def a_row_is_cancelled(self):
        page = submit(self.client, self.open_list(), 'action="/counter/cancel"')
        self.assertNotIn("13812345678", text(expect(page, "SOYA")).replace(" ", ""))
        self.assertEqual(len(self.hub.report("booking", state="cancelled")), 1)

    def a_silent_kiosk_is_named(self):
        self.assertNotIn(SILENT, text(expect(self.open_list(), "SOYA")))
        self.kiosk.stop()
        self.hub.stop()
        self.stage.clocks.pass_s(3600)
        self.client = sign_in(self.hub.start(), self.own.badge, self.own.pin)
        expect(self.open_list(), SILENT)
        self.assertIn(SILENT, self.export())

    def the_list_names_who_may_collect(self):
        event = self.add({"name": "托管", "collected": "1"})["id"]
        path = f"/S/{self.own.id}/activities/{event}.2027-01-15"
        form = self.ask(path)
        self.assertIn("家长的全名", form.text)
        self.ask(path, {**form.hidden(), "f.seats": 1, "f.children": "林乐乐", "f.collector": "张国庆",
                        "phone": "13812345651", "f.name": "张婷", "f.consent": 1}).ticket_path()
        expect(self.open(f"participants/{event}.2027-01-15"), "也可以来接：张国庆")

    def a_course_is_listed_to_its_end(self):
        event = self.add({"name": "寒假班", "repeat.dates": "1月25日到29日", "collected": "1"})["id"]
        page = self.ask(f"/S/{self.own.id}/activities?day=later").text
        self.assertEqual(re.findall(event + r"\.2027-01-(\d+)", page),
                         "25 26 27 28 29".split())
        self.assertNotIn(" · <b", page)
        path = f"/S/{self.own.id}/activities/{event}.2027-01-25"
        slip = self.ask(path, {**self.ask(path).hidden(), "f.seats": 1, "f.children": "林乐乐",
                               "phone": "13812345652", "f.name": "张婷",
                               "f.consent": 1}).ticket_path()
        self.assertIn("先到驿站机上加名字", self.ask(slip).text)

    def the_look_up_says_that_she_is_waiting(self):
        event = self.add({"name": "春联", "capacity": "1"})["id"]
        path = f"/S/{self.own.id}/activities/{event}.2027-01-15"
        for phone in "13812345661", "13812345662":
            slip = self.ask(path, {**self.ask(path).hidden(), "f.seats": 1, "phone": phone,
                                   "f.consent": 1}).ticket_path()
        self.assertRegex(self.ask(slip.split("?")[0] + "?row=1").text, '"state":"[^"]*候补')
        self.assertIn("上班时间会告诉您", self.ask(slip).text)
        nameless = self.ask(path, {**self.ask(path).hidden(), "f.seats": 1}).ticket_path()
        self.assertIn("不会有人打给您", self.ask(nameless).text)

    def read_sessions(self, query=""):
        """Opens the staff's list of sessions. Returns the labels of its selected tabs for the first
        day, and its HTML."""
        page = text(self.client.get(f"/counter/sessions?station={self.own.id}{query}"))
        return re.findall(r'aria-current="true">(从.天起)', page), page

    def the_export_says_how_many_came(self):
        """Advances the clock to 9:10 on the event's day, checks a party in, and checks that the
        export says how many came."""
        self.hub.stop()
        self.stage.clocks.pass_s(70 * 3600 + 600)
        self.client = sign_in(self.hub.start(), self.own.badge, self.own.pin)
        self.assertIn("去签到", self.read_sessions()[1])
        ticket = self.book_by_phone(**{"f.seats": 3, "phone": "13812345663", "f.consent": 1}
                                    ).ticket_path().partition("?")[0]
        self.assertRegex(self.ask(ticket).text, '(?s)class="card receipt".*<dl.*改人数')
        submit(self.client, self.open_list(), 'name="party"', {"party": "-2"})
        self.assertIn("到了 2 位", self.export())
        form = next(one for one in self.open("guests").forms
                    if one.action == "/counter/there" and one.shown["session"] == self.session)
        page = self.client.submit(form, form.shown)
        link, = re.findall(r'<div class="head"><a [^>]*href="([^"]*)".*记下刚才这位', text(page))
        walk_in = self.hub.rows("SELECT ticket FROM booking ORDER BY op")[-1]["ticket"]
        self.assertTrue(link.endswith(walk_in), link)
        page = submit(self.client, self.client.get(link), "contact.save",
                      {"part": "contact.save", "f.phone": "13812345636", "f.name": "郑玉华"})
        self.assertRegex(text(page), "(?s)<h1>叫号和签到.*郑玉华")
        self.kiosk.start()
        ways = self.tap("home.all", "session." + self.session, "session.check_in")
        self.assertRegex(ways.text(), "(?s)扫小票.*用手机号签到.*输入查询码")
        self.tap("arrive.call", *("key." + one for one in "13812345663"), "tickets.go")
        self.kiosk.wait(lambda tree: tree.has("call.off"), "the call to arrive")
        self.assertRegex(text(self.open("")), "有人叫.*没带小票，要签到")
        link, = (one for one in self.open("").links if "/search?call=" in one)
        self.assertIn("3 位", text(self.client.get(link)), "the desk has her booking")
        self.kiosk.stop()

    def a_finished_session_stays_for_its_day(self):
        self.hub.stop()
        self.stage.clocks.pass_s(3 * 3600)
        self.client = sign_in(self.hub.start(), self.own.badge, self.own.pin)
        tabs, page = self.read_sessions()
        self.assertEqual(tabs, ["从今天起"])
        self.assertRegex(page, f"{self.session}[^\n]*已经结束")
        tabs, page = self.read_sessions("&from=2027-01-12")
        self.assertEqual((tabs, "law-thursday.2027-01-12" in page), ([], True))

    def a_manager_adds_two_questions(self):
        form = self.send({**test_events.PORRIDGE, "name": "冬令营", "question": QUESTION},
                         do="add:questions")
        size = {"f.questions.0.label": "穿多大的？", "f.questions.0.options.0.name": "小号",
                "f.questions.0.options.1.name": "大号"}
        form = submit(self.client, form, test_events.EDITOR, {**size, "do": "add:questions"})
        age = {"f.questions.1.label": "几岁？", "f.questions.1.kind": "number",
               "f.questions.1.min": "6", "f.questions.1.max": "12"}
        third = submit(self.client, form, test_events.EDITOR, {**age, "do": "add:questions"})
        expect(submit(self.client, third, test_events.EDITOR,
                      {"f.questions.2.label": "还有吗？", "f.questions.2.kind": "text",
                       "do": "publish"}), "最多问 3 个问题")
        self.manager.publish(submit(self.client, form, test_events.EDITOR,
                                    {**age, "do": "publish"}))
        self.event = self.find("冬令营")
        self.session = self.event["id"] + ".2027-01-15"

    def the_export_has_a_column_for_each(self):
        size, age = self.event["questions"]
        self.book_by_phone(**{"f.may_answer": "1", "f.a." + size["id"]: size["options"][1]["id"],
                              "f.a." + age["id"]: "8"}).ticket_path()
        self.assertEqual(self.list_answers(), [f"{QUESTION} 没回答 · 穿多大的？ 大号 · 几岁？ 8"])
        self.assertRegex(self.export("?answers=1"),
                         f"(?s)>{QUESTION}<.*>穿多大的？<.*>几岁？<.*>没回答<.*>大号<")
        self.assertNotIn("大号", self.export())

    def a_shipped_class_takes_an_allergy_later(self):
        self.start("services.half-past-four", {"f.services.half-past-four." + key: value
                                               for key, value in test_card.SCHOOL.items()})
        event, = (body for body in self.read_objects().values() if body.get("collected"))
        self.session = event["id"] + ".2027-01-13"
        slip = self.book_by_phone(**{"f.children": "林乐乐", "phone": "13812345653", "f.name": "张婷",
                                     "f.consent": 1}).ticket_path().partition("?")[0]
        path = slip + "?correct=_answer"
        self.ask(path, {**self.ask(path).hidden(), "f.answer": "花生过敏"})
        self.assertIn("居民补充“花生过敏”", text(self.open_list()))
        self.assertNotIn("花生", self.ask(slip).text)

    def test_several_questions(self):
        self.begin(stations.CENTRE)
        self.a_shipped_class_takes_an_allergy_later()
        self.a_manager_adds_two_questions()
        self.the_export_has_a_column_for_each()

    def test_a_question(self):
        self.begin(stations.CENTRE)
        self.event = self.add({})
        self.session = self.event["id"] + ".2027-01-15"
        self.book_by_phone(phone="13812345678", **{"f.consent": 1}).ticket_path()
        self.change(self.event, {"question": QUESTION})
        for step in (self.a_phone_asks_for_consent, self.the_kiosk_asks_for_consent_first,
                     self.the_desk_asks_too, self.only_the_list_has_the_answers,
                     self.a_row_changes_its_party, self.a_row_is_cancelled,
                     self.the_list_names_who_may_collect, self.the_look_up_says_that_she_is_waiting,
                     self.a_course_is_listed_to_its_end,
                     self.a_silent_kiosk_is_named, self.the_export_says_how_many_came,
                     self.a_finished_session_stays_for_its_day):
            with self.subTest(step.__name__):
                step()


if __name__ == "__main__":
    ending.main()
