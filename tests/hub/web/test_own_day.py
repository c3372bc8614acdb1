"""A community worker's own day on the staff web page, with the example content and no script."""

import datetime
import html
import io
import json
import os
import re
import zipfile

import ending
import ledger_forms
import stations
from plain_client import Client

from hub.public.report.test_report import scan
from hub.web.test_intake import CALLER, DOOR, PHONE, Station, offered, send, text
from hub.web.test_officer import make_photo

STAIRS = {"f.a.place.at": "estate/fangji", "f.a.place.building": "6", "f.a.place.words": "2单元楼道"}
WHOLE = r"6 号楼\W*2单元楼道"


def day_of(instant):
    return (instant + 8 * 3600) // 86400


def main_part(page):
    return text(page).partition("<main")[2]


def read_cells(page):
    book = zipfile.ZipFile(io.BytesIO(page.body))
    return "".join(book.read(name).decode() for name in book.namelist())


def list_stops(client):
    return set(re.findall(r'href="(/counter/programmes/[^"]*/stop[^"]*)"',
                          text(client.get("/counter/content"))))


def may_stop(client, address):
    return 'class="stop"' in main_part(client.get(html.unescape(address)))


class OwnDay(Station):
    def setUp(self):
        super().setUp()
        self.open_station()
        self.chen = self.hire("chen", "officer", "--grids", "g1")

    def last_request(self):
        row, = self.hub.rows("SELECT r.*, p.due_at AS promised FROM request r"
                             " JOIN request_promise p ON p.op = r.op ORDER BY r.op DESC LIMIT 1")
        return row

    def move(self, client, ticket, move, page="", **values):
        shown = client.get("/counter/matter/" + ticket + page)
        form = next((one for one in shown.forms
                     if move in one.fields.get("move", []) or ("move", move) in one.buttons), None)
        self.assertIsNotNone(form, move)
        hidden = {name: form.fields[name][0] for name in ("token", "turn", "ticket")
                  if name in form.fields}
        return client.submit(form, {**hidden, "move": move, **values})

    def day_after(self, days):
        return (self.stage.clocks.now() + datetime.timedelta(days=days)).date().isoformat()

    def note_call(self, **values):
        send(self.chen, self.chen.get("/counter/new"),
             {"what": "井盖不见了", "f.a.topic": "other",
              "f.a.how-urgent": "usual", **STAIRS, **CALLER, **values})
        return self.last_request()["ticket"]

    def test_a_noted_call(self):
        ticket = self.note_call()
        self.move(self.chen, ticket, "take")
        for path in ("", "/requests", "/matter/" + ticket, "/my_month"):
            self.assertRegex(main_part(self.chen.get("/counter" + path)), WHOLE, path)
        self.assertIn("井盖不见了", main_part(self.find("王秀兰")))

        self.move(self.chen, ticket, "follow_up")
        contacted = self.last_request()
        kinds = offered(self.chen.get("/counter/matter/%s/reclassify" % ticket), "result")
        result = next(one for one in kinds if one.startswith("road usual"))
        self.move(self.chen, ticket, "reclassify", "/reclassify", result=result)
        row = self.last_request()
        self.assertEqual((row["kind"], row["promised"]), ("road", contacted["promised"]))
        self.assertLess(row["due_at"], contacted["due_at"])

        self.move(self.chen, ticket, "done", "/done", why="1")
        self.move(self.chen, ticket, "reopen", note="还是没盖上")
        self.assertEqual(self.last_request()["closed_at"], None)

    def find(self, words):
        form = next(one for one in self.chen.get("/counter").forms if "find" in one.fields)
        return self.chen.submit(form, {**form.shown, "find": words})

    def test_findings_and_the_month(self):
        form = self.chen.get("/counter/new/found/fire-risk")
        clutter = {**STAIRS, "f.a.what": "clutter"}
        page = send(self.chen, form, {**clutter, "f.until": self.day_after(-1)})
        self.assertEqual(("请选今天到" in text(page), self.count("request")), (True, 0))
        send(self.chen, form, {**clutter, "f.until": self.day_after(3)})
        row = self.last_request()
        self.assertEqual((row["state"], row["owner"], row["promised"]), ("taken", "chen", 0))
        self.assertEqual(day_of(row["due_at"]) - day_of(row["filed_at"]), 3)
        self.move(self.chen, row["ticket"], "done", "/done", why="1")
        self.assertEqual(self.last_request()["state"], "confirmed")

        send(self.chen, self.chen.get("/counter/new/found/jot"),
             {**STAIRS, "what": "燃气味很重", "f.a.how-urgent": "danger", "f.until": self.day_after(3)})
        row = self.last_request()
        self.assertEqual(row["due_at"] - row["filed_at"], 30 * 60)
        self.assertEqual(self.hub.rows("SELECT ticket FROM alarm WHERE coalesce(taken_at, 0) = 0"),
                         [{"ticket": row["ticket"]}])

        cells = read_cells(self.chen.get("/counter/my_month.xlsx"))
        # An exported file has none of the words that were typed.
        self.assertIn("<t>纺机新村 6 号楼</t>", cells)
        self.assertIn("自己发现", cells)
        theirs = "/counter/my_month?who=chen"
        self.assertIn("燃气味很重", text(self.hire("sun", "head").get(theirs)))
        self.assertEqual(self.hire("ma", "officer", "--grids", "g1").get(theirs).status, 403)
        self.hub.ctl("rebuild")

    def test_a_merged_finding_awaits_nobody(self):
        clutter = {**STAIRS, "f.a.what": "clutter"}
        send(self.chen, self.chen.get("/counter/new/request/fire-risk"), {**clutter, **CALLER})
        report = self.last_request()["ticket"]
        send(self.chen, self.chen.get("/counter/new/found/fire-risk"), clutter)
        self.move(self.chen, self.last_request()["ticket"], "merge", "/merge", result=report)
        self.move(self.chen, report, "done", "/done", why="1")
        self.assertEqual(self.hub.rows("SELECT state FROM request ORDER BY op"),
                         [{"state": "done"}, {"state": "confirmed"}])
        self.hub.ctl("rebuild")

    def test_an_arrival_is_not_called_a_reply(self):
        ticket = self.note_call(**{"f.a.how-urgent": "danger"})
        self.move(self.chen, ticket, "take")
        self.move(self.chen, ticket, "work")
        self.move(self.chen, ticket, "reclassify", "/reclassify", result="message usual")
        self.assertEqual(self.last_request()["kind"], "message")
        self.assertEqual(re.findall("已按时..", main_part(self.chen.get("/counter/requests"))),
                         ["已按时到场"])

    def test_who_reads_which_address(self):
        self.move(self.chen, self.note_call(), "take")
        send(self.chen, self.chen.get("/counter/new/request/home-repair"),
             {"f.a.what": "tap", **DOOR, **CALLER})
        repair = self.last_request()["ticket"]
        self.move(self.chen, repair, "take")
        own = main_part(self.chen.get("/counter/requests"))
        self.assertRegex(own, WHOLE)
        self.assertIn("3 号楼", own)

        ma, zhao = self.hire("ma", "officer", "--grids", "g2"), self.hire("zhao", "greeter")
        for shown in (main_part(ma.get("/counter/requests")),
                      main_part(zhao.get("/counter/requests")),
                      read_cells(self.chen.get("/counter/my_month.xlsx"))):
            self.assertIn("纺机新村 6 号楼", shown)
            self.assertNotRegex(shown, "2单元楼道|井盖|3 号楼")

        page = text(self.move(zhao, repair, "reply", text="明天来看"))
        self.assertIn("明天来看", page)
        self.assertNotRegex(page, "3 号楼|138 ?0000 ?0021")
        for shown in (main_part(zhao.get("/counter/my_month")),
                      read_cells(zhao.get("/counter/my_month.xlsx"))):
            self.assertIn(repair[-3:], shown)
            self.assertNotRegex(shown, "纺机新村|水龙头|已接单")
        self.assertEqual(zhao.get("/counter/my_month.xlsx?who=chen").status, 403)

    def test_photos_in_a_browser(self):
        photo = os.path.join(self.stage.folder, "photo.jpg")
        make_photo(photo)
        browser = self.open_browser()
        self.sign_in(browser, self.head)

        def choose_photo():
            browser.wait_for(".add input")
            node = browser.ask("Runtime.evaluate",
                               expression="document.querySelector('.add input')")
            browser.ask("DOM.setFileInputFiles", objectId=node["result"]["objectId"], files=[photo])
            browser.wait_for(".photo-field img")

        browser.open(self.page + "/counter/new/found/fire-risk")
        choose_photo()
        self.check_page(browser, "finding")
        browser.click("[name='f.a.what'][value=clutter]")
        browser.click(".finding [formaction]")
        browser.wait("[...document.querySelectorAll('.error')].some(one => one.innerText)")
        browser.click("[name='f.a.place.words']")
        browser.type("2单元楼道")
        browser.click(".finding [formaction]")
        browser.wait("document.querySelectorAll('#photos img').length === 1")
        browser.ask("Emulation.setDeviceMetricsOverride", width=390, height=700,
                    deviceScaleFactor=1, mobile=False)
        browser.run("document.querySelector('.add-photos').scrollIntoView({block: 'end'});"
                    "document.querySelector('.add-photos summary').click()")
        browser.wait("""(button => button.contains(document.elementFromPoint(
            button.getBoundingClientRect().left + 20, button.getBoundingClientRect().bottom - 4)))
            (document.querySelector('.add-photos [formaction]'))""")
        choose_photo()
        browser.click(".add-photos [formaction]")
        browser.wait("document.querySelectorAll('#photos img').length === 2")
        self.assertEqual(self.count("request"), 1)
        ticket = self.hub.rows("SELECT ticket FROM request")[0]["ticket"]
        browser.open(self.page + f"/counter/matter/{ticket}/done")
        browser.wait("document.querySelectorAll('.saved-photos img').length === 2")
        self.check_page(browser, "saved-photos")
        browser.ask("Emulation.clearDeviceMetricsOverride")
        for path in ("my_month", "ledger/shift", "shelf?group=glove"):
            browser.open(self.page + "/counter/" + path)
            self.check_with_axe(browser, path)

    def test_handing_over(self):
        ma = self.hire("ma", "officer", "--grids", "g2")
        send(self.chen, self.chen.get("/counter/new/request/home-repair"),
             {"f.a.what": "tap", **DOOR, **CALLER})
        ticket = self.last_request()["ticket"]
        self.move(self.chen, ticket, "take")
        self.move(ma, ticket, "reply", text="明天来看")
        self.assertEqual(self.last_request()["owner"], "chen")
        page = self.chen.get("/counter/ledger/shift")
        ledger_forms.fill(self.chen, page, "shift.save",
                          {"f.to": "ma", "f.note_" + ticket.lower(): "还要回访"})
        self.assertEqual(self.last_request()["owner"], "ma")
        self.assertIn("还要回访", main_part(ma.get("/counter")))
        month = main_part(self.chen.get("/counter/my_month"))
        self.assertIn("转给别人", month)

    def open_her_page(self, ticket, query=""):
        link = scan(self.chen.get("/counter/slip/" + ticket).body.decode())
        return text(Client(self.hub.port).get(link[link.index("/T/"):].partition("?")[0] + query))

    def test_her_page_says_who_comes_and_whether_to_be_at_home(self):
        ticket = self.note_call()
        self.move(self.chen, ticket, "take")
        self.assertRegex(self.open_her_page(ticket), "谁在办</dt><dd>chen")
        tomorrow = day_of(int(self.stage.clocks.now().timestamp())) + 1
        self.move(self.chen, ticket, "agree", "/agree", day=str(tomorrow), time="1", note="不用在家等")
        self.assertIn("need to be at home", self.open_her_page(ticket, "?lang=en"))
        self.assertRegex(main_part(self.chen.get("/counter")), "约好 明天 [0-9:–]+ 上门")

    def test_her_list_has_the_visit_and_then_what_needs_her(self):
        self.hub.stop()
        self.hub.options = [*self.hub.options, "--phones", "on"]
        self.hub.start()
        self.chen = self.hire("lu", "officer", "--grids", "g1")
        earlier, later = self.note_call(), self.note_call()

        def read_rows():
            return [json.loads(self.open_her_page(one, "?row=1")) for one in (earlier, later)]

        self.move(self.chen, earlier, "take")
        self.move(self.chen, later, "take")
        tomorrow = day_of(int(self.stage.clocks.now().timestamp())) + 1
        self.move(self.chen, earlier, "agree", "/agree", day=str(tomorrow), time="1")
        visit, other = read_rows()
        self.assertRegex(visit["date"], "约好 明天")
        self.assertLess(visit["rank"], other["rank"])
        self.move(self.chen, later, "reply", text="是哪个井盖")
        visit, other = read_rows()
        self.assertLess(other["rank"], visit["rank"])

    def test_duplicates_are_offered_by_place_and_counted(self):
        near, far = self.note_call(), self.note_call(**{"f.a.place.building": "3"})
        ticket = self.note_call()
        offer = main_part(self.chen.get("/counter/matter/%s/merge" % ticket))
        self.assertLess(offer.index(near), offer.index(far))
        self.move(self.chen, ticket, "merge", "/merge", result=near)
        self.assertIn("2 人报了", main_part(self.chen.get("/counter/requests")))

    def test_what_waits_for_her_is_listed_when_she_hands_over(self):
        waiting, passed = self.note_call(), self.note_call(what="路灯不亮")
        self.hire("ma", "officer", "--grids", "g2")
        self.move(self.chen, passed, "transfer", "/transfer", to="ma", why="1")
        page = main_part(self.chen.get("/counter/ledger/shift"))
        self.assertRegex(page, "(?s)还在等您接单.*/counter/matter/%s.*井盖不见了" % waiting)
        self.assertNotIn("路灯不亮", page)

    def test_her_words_go_with_a_request_to_an_office(self):
        ticket = self.note_call()
        self.move(self.chen, ticket, "take")
        values = {"to": "job:", "job": "", "note": "已经找了市政所", "text": "内部的话"}
        self.move(self.chen, ticket, "transfer", "/transfer", desk="", **values)
        self.assertEqual(self.hub.rows("SELECT n FROM op WHERE kind = 'reply'"), [])
        page = text(self.move(self.chen, ticket, "transfer", "/transfer", desk="市政所", **values))
        self.assertEqual(self.last_request()["passed"], "passed")
        self.assertRegex(page, 'class="said typed">已经找了市政所')
        self.assertRegex(page, 'class="typed">内部的话')
        self.hub.ctl("rebuild")

    def test_a_corrected_detail_is_not_called_the_same(self):
        def correct(values):
            form = self.chen.get("/counter/ledger/contact/%s/answers" % self.note_call())
            page = ledger_forms.fill(self.chen, form, "contact.save",
                                     {"f.answer_0": "井盖不见了", **values})
            self.assertIn("已经保存", text(page))
            return re.findall("在哪里：[^<]*", text(page))

        self.assertEqual(correct({"f.words": "1单元302"}), [
            "在哪里：改过了", "在哪里：原来是“纺机新村 6 号楼 2单元楼道”，改成“纺机新村 6 号楼 1单元302”"])
        self.assertEqual(correct({"f.phone": "13800000022"}), [])

    def test_an_optional_question_says_so_once(self):
        page = main_part(self.chen.get("/counter/new/found/fire-risk"))
        label = re.search("补充一句.*?</label>", page)[0]
        self.assertEqual(re.findall("可以不.", label), ["可以不写"])

    def test_a_first_visit(self):
        person, = self.import_residents("姓名,现住址\n王秀兰,纺机新村3栋2单元501室\n")
        form = self.chen.get("/counter/ledger/care/enter/" + person)
        values = {"f.day": "1", "f.wish": "问问降压药", "f.next": self.day_after(3)}
        page = ledger_forms.fill(self.chen, form, "result.seen", values)
        self.assertEqual(["同意了再勾上" in text(one) for one in (form, page)], [False, True])
        self.assertEqual(self.count("care_file"), 0)
        page = ledger_forms.fill(self.chen, page, "result.seen", {**values, "f.consent.yes": "1"})
        self.assertIn("已经记在您的待办里", text(page))
        self.assertEqual((self.count("care_file"), self.count("care_entry")), (1, 1))
        row = self.last_request()
        self.assertEqual((row["state"], row["owner"], row["promised"]), ("taken", "chen", 0))
        self.assertEqual(day_of(row["due_at"]) - day_of(row["filed_at"]), 3)
        self.assertIn("问问降压药", main_part(self.chen.get("/counter")))
        history = main_part(self.chen.get("/counter/matter/" + row["ticket"]))
        self.assertEqual(re.findall("自己发现|记探访时定了下次哪天", history), ["记探访时定了下次哪天"])
        self.assertEqual(self.count_reported(), (0, ["不算"]))
        self.hub.ctl("rebuild")

    def count_reported(self):
        """Returns today's number of new requests, and the cells of the exported workbook that say
        whether each request counts."""
        news = re.search(r"今天新来 (\d+) 件", main_part(self.chen.get("/counter/requests")))
        cells = read_cells(self.chen.get("/counter/requests.xlsx"))
        return int(news[1]), re.findall("<t>(算|不算|不算：[^<]*|自己发现，[^<]*)</t>", cells)

    def test_a_next_visit_counts_once_it_holds_a_report(self):
        person, = self.import_residents("姓名,现住址\n王秀兰,纺机新村3栋2单元501室\n")

        def plan_visit(days_ago, **more):
            ledger_forms.fill(self.chen, self.chen.get("/counter/ledger/care/enter/" + person),
                              "result.seen",
                              {"f.day": days_ago, "f.next": self.day_after(3), **more})
            return self.last_request()["ticket"]

        first, second = plan_visit("1", **{"f.consent.yes": "1"}), plan_visit("0")
        self.assertEqual((self.count("request"), self.count_reported()[0]), (2, 0))
        self.move(self.chen, self.note_call(), "merge", "/merge", result=first)
        self.assertEqual((self.last_request()["merged_into"], self.count_reported()[0]), (first, 1))
        self.move(self.chen, second, "reclassify", "/reclassify", result="message usual")
        self.assertEqual(self.count_reported()[0], 2)

    def test_no_stop_that_she_is_offered_is_refused(self):
        stops = list_stops(self.chen)
        self.assertGreater(len(stops), 70)
        self.assertEqual([one for one in sorted(stops) if not may_stop(self.chen, one)], [])

    def test_supplies_at_the_desk(self):
        def give():
            page = self.chen.get("/counter/shelf?group=glove")
            return self.chen.fill(page, "phone", phone=PHONE, move="give")

        given = give()
        self.assertRegex(text(given), "(?s)发了一份防寒手套.*还剩 119")
        self.assertEqual(("已经领过" in text(give()), self.count("hand_out")), (True, 1))
        self.chen.fill(given, "op", move="take_back")
        self.assertEqual(self.count("hand_out"), 0)
        self.assertIn("发了一份防寒手套", text(give()))

        refused = give()
        self.assertRegex(text(refused), r"已经领过防寒手套了。(?s:.*)上次登记是.*\d:\d\d")
        self.chen.fill(refused, "op", move="take_back")
        self.assertEqual(self.count("hand_out"), 0)
        self.assertIn("发了一份防寒手套", text(give()))

        there = Client(self.hub.port)
        there.sign_in(self.hub.ctl("staff", "add", "--id", "zhou", "--name", "zhou", "--role",
                                   "officer", "--station", "riverside"))
        refused = there.fill(there.get("/counter/shelf?group=glove"), "phone", phone=PHONE,
                             move="give")
        self.assertRegex(text(refused), "上次登记是.*（梧桐里.*）.*请那个站先撤销")
        self.assertNotIn("take_back", text(refused))

        self.chen.fill(self.chen.get("/counter/shelf?group=coat"), "group", move="name")
        row, = self.hub.rows("SELECT body FROM content WHERE id = 'raincoats'")
        self.assertIn('"scanned"', row["body"])
        self.hub.ctl("rebuild")


class NewCentre(Station):
    def setUp(self):
        super().setUp()
        self.own = stations.start(self.stage, stations.CENTRE)

    def hire_officer(self, *more):
        client = Client(self.own.hub.port)
        client.sign_in(self.own.hub.ctl("staff", "add", "--id", "chen", "--name", "chen",
                                        "--role", "officer", "--station", self.own.id, *more))
        return client

    def test_she_is_offered_just_the_stops_that_she_may_make(self):
        chen = self.hire_officer()
        allowed = {one for one in list_stops(self.own.client) if may_stop(chen, one)}
        self.assertTrue(allowed)
        self.assertEqual(list_stops(chen), allowed)

    def test_her_area_has_only_streets(self):
        streets, = self.own.hub.rows(
            "SELECT id FROM content WHERE kind = 'grid' AND body LIKE '%沿街%'")
        chen = self.hire_officer("--grids", streets["id"])
        page = main_part(chen.get("/counter/ledger/care/visit"))
        self.assertEqual(re.findall("添好网格和小区|“负责的网格”里勾上", page), ["“负责的网格”里勾上"])


if __name__ == "__main__":
    ending.main()
