"""Staff with ordinary accounts handle requests at a new community centre: work orders from
government offices, a colleague's notes, home visits, merging, and a closing by mistake."""

import collections
import concurrent.futures
import datetime
import html
import pathlib
import random
import re
import subprocess
import urllib.error
import urllib.parse

import ending
import stations
from clocks import BEIJING
from hub.public.report.test_report import scan
from hub.web.search.test_notes import search
from hub.web.test_intake import errors, send
from paths import BIN
from plain_client import Client, Form
from stage import PATIENCE_S
from system.recount import printed
from system.stations import test_programmes
from system.upgrade.users import call_api, expect, read_form, submit, text

SOURCES = {"hotline": "12345 热线", "street": "街道", "platform": "城运平台", "other": "别的单位"}
PHONE = "13800376021"


def at(day, hour, minute=0, second=0, month=1):
    return int(datetime.datetime(2027, month, day, hour, minute, second,
                                 tzinfo=BEIJING).timestamp())


def plain(page, is_staff=True):
    main = text(page).split("<main" if is_staff else "<body")[-1]
    return re.sub(r"\s+", " ", html.unescape(re.sub(r"<[^>]*>", " ", main)))


def order(number, day="", time="", source="hotline"):
    return {"f.order.source": source, "f.order.number": number, "f.order.day": day,
            "f.order.time": time}


class Centre(test_programmes.StationTest):
    def setUp(self):
        super().setUp()
        self.begin(stations.CENTRE)
        self.hub.stop()
        self.hub.options = ["--public-url", self.hub.url, "--phones", "on"]
        self.hub.start()
        kiosk = pathlib.Path(self.stage.folder, "kiosk")
        kiosk.mkdir()
        subprocess.run([pathlib.Path(BIN, "counter-visitor"), kiosk, str(self.hub.port),
                        self.hub.enrol(self.own.id), "0", "灯不亮"], check=True, timeout=PATIENCE_S)
        self.hired = {name: self.hub.ctl("staff", "add", "--id", name, "--name", shown, "--role",
                                         "greeter", "--station", self.own.id)
                      for name, shown in (("zhao", "小赵"), ("qian", "小钱"))}
        self.sign_in_all()

    def sign_in_all(self):
        self.zhao, self.qian = Client(self.hub.port), Client(self.hub.port)
        self.zhao.sign_in(self.hired["zhao"])
        self.qian.sign_in(self.hired["qian"])
        self.client.sign_in(self.own.manager)

    def go_to(self, moment):
        self.stage.clocks.set(datetime.datetime.fromtimestamp(moment, BEIJING))
        self.sign_in_all()

    def send_note(self, client, what, more=(), page=None):
        return send(client, page or client.get("/counter/new"),
                    {"what": what, "f.a.topic": "repair", "f.a.how-urgent": "usual", "phone": PHONE,
                     **dict(more)})

    def note(self, client, what, more=()):
        expect(self.send_note(client, what, more), "请念给对方听")
        return self.hub.rows("SELECT ticket FROM request ORDER BY op DESC LIMIT 1")[0]["ticket"]

    def place(self, words=""):
        page = text(self.zhao.get("/counter/new"))
        return {"f.a.place.at": re.search(r'value="(estate/[^"]+)"', page)[1],
                "f.a.place.building": "3", "f.a.place.words": words}

    def row(self, ticket):
        return self.hub.rows("SELECT r.*, p.due_at AS first_due FROM request r"
                             " JOIN request_promise p ON p.op = r.op WHERE ticket = ?", ticket)[0]

    def page(self, client, ticket, rest=""):
        return client.get(f"/counter/matter/{ticket}{rest}")

    def move(self, client, ticket, move, typed=(), **more):
        rest = "" if move in ("take", "undo") else "/" + move
        return submit(client, self.page(client, ticket, rest), f'name="move" value="{move}"', typed,
                      **more)

    def merge(self, client, ticket, others):
        form, values = read_form(self.page(client, ticket, "/merge"), 'value="merge"')
        body = [*values.items(), *(("result", other) for other in others)]
        return client.submit(Form(form["action"], "POST", False), body)

    def residents_page(self, ticket):
        link = scan(text(self.client.get("/counter/slip/" + ticket)))
        return plain(Client(self.hub.port).get("/" + link.split("/", 3)[3]), is_staff=False)

    def export(self, query):
        path = pathlib.Path(self.stage.folder, "list.xlsx")
        path.write_bytes(self.client.get("/counter/requests.xlsx?" + query).body)
        return printed.xlsx_rows(path)

    def tearDown(self):
        self.hub.ctl("rebuild")  # The rebuild fails if replaying the ops gives different tables.
        super().tearDown()


class Orders(Centre):
    def test_an_order_is_judged_by_its_deadline_and_printed(self):
        ticket = self.note(self.zhao, "北苑小区3栋电梯停了两天，老人下不了楼，请尽快联系维保单位处理",
                           {**order("ｓｇ 2027-0112", "2027-01-18 17:00:00"), **self.place(),
                            "f.name": "王桂兰", "take": "1"})
        row = self.row(ticket)
        self.assertEqual((row["order_number"], row["due_at"], row["first_due"]),
                         ("SG2027-0112", at(18, 17), at(18, 17)))
        for words in plain(self.page(self.zhao, ticket)), self.residents_page(ticket):
            self.assertNotRegex(words, "工作日内联系|办好的期限从这时算起")
        self.assertNotIn("记一笔", self.residents_page(ticket))
        self.assertIn("报修", self.residents_page(ticket))
        self.assertIn("<h2>报修</h2>", text(self.zhao.get("/counter/slip/" + ticket)))
        self.note(self.zhao, "楼道灯坏了")
        for typed in "sg2027-0112", "0112", "12345":
            found = search(self.qian, typed).partition('class="card results"')[2]
            self.assertEqual(set(re.findall(r'/matter/(\w+)"', found)), {ticket}, typed)
        listed = plain(self.qian.get("/counter/requests?source=hotline"))
        self.assertEqual(("SG2027-0112" in listed, "楼道灯坏了" in listed), (True, False))
        self.assertNotIn("SG2027", plain(self.qian.get("/counter/requests?source=street")))

        self.go_to(at(14, 14))
        submit(self.zhao, self.page(self.zhao, ticket), 'name="text"',
               {"text": "维保公司不好说话", "move": "request_note"})
        photo = subprocess.run(["convert", "-size", "640x480", "plasma:", "jpg:-"], check=True,
                               stdout=subprocess.PIPE).stdout
        expect(submit(self.zhao, self.page(self.zhao, ticket), 'name="move" value="photo"',
                      {"photo": photo}, action="/counter/photos/matter/" + ticket), "照片存好了")
        page = self.move(self.zhao, ticket, "done", {"note": "换了门机皮带", "photo": photo},
                         action="/counter/photos/matter/" + ticket)
        self.assertNotIn("晚了", plain(expect(page, "整理成回复单")))
        sheet = self.page(self.zhao, ticket, "/sheet")
        self.assertRegex(plain(sheet), "12345 热线.*SG2027-0112.*按期办好.*联系维保单位处理.*办理经过.*小赵"
                                       ".*办理结果.*换了门机皮带.*现场照片")
        self.assertNotRegex(text(sheet).partition("<article")[2], "王桂兰|13800376021|不好说话")
        tick, = re.findall(r'name="(note\d+)"', text(sheet))
        ticked = text(self.page(self.zhao, ticket, f"/sheet?{tick}=1")).partition("<article")[2]
        self.assertRegex(ticked, "(?s)办理经过.*不好说话.*办理结果")
        self.assertNotIn("不好说话", text(self.page(self.qian, ticket, f"/sheet?{tick}=1")))
        _, picture = re.findall(r'<figure><img src="([^"]+)"', text(sheet))
        self.assertEqual(self.zhao.get(picture).body[:2], b"\xff\xd8")
        self.assertNotIn("门机皮带", plain(expect(self.page(self.qian, ticket, "/sheet"), "才能打印")))
        self.assertIn("SG2027-0112", str(self.export("view=all")))

    def test_a_number_is_one_request(self):
        forms = [(clerk, clerk.get("/counter/new")) for clerk in (self.zhao, self.qian)]
        with concurrent.futures.ThreadPoolExecutor() as pool:
            pages = list(pool.map(
                lambda one: self.send_note(one[0], "井盖松了", order("A-77", "1月20日"), one[1]), forms))
        ticket, = (row["ticket"] for row in self.hub.rows("SELECT ticket FROM request"))
        refused, = (page for page in pages if "已经记过了" in text(page))
        self.assertIn("/counter/matter/" + ticket, refused.links)
        self.assertIn("井盖松了", text(refused))
        self.assertEqual(self.row(ticket)["due_at"], at(20, 23, 59, 59))

        key = self.hub.ctl("api", "add", "--name", "平台", "--station", self.own.id, "--rights",
                           "read,file").strip()
        body = {"station": self.own.id, "kind": self.row(ticket)["kind"],
                "answers": {"what": "井盖", "how-urgent": "usual"}}
        again = call_api(self.hub, key, "/requests",
                         {**body, "order": {"source": "hotline", "number": "a-77"}})
        self.assertEqual((again["repeated"], again["request"]["number"].replace("-", "")),
                         (True, ticket))
        wanted = {"source": "street", "number": "A-77", "deadline": "2027-01-25T12:00:00+08:00"}
        other = call_api(self.hub, key, "/requests", {**body, "order": wanted})
        self.assertEqual((other["repeated"], other["request"]["order"], other["request"]["due_at"]),
                         (False, wanted, wanted["deadline"]))
        for wrong in ({"source": "x"}, {"number": "1"}, {"source": "other", "number": 7},
                      {"source": "other", "deadline": "2028-01-25T12:00:00+08:00"}, "hotline"):
            with self.assertRaises(urllib.error.HTTPError) as refusal:
                call_api(self.hub, key, "/requests", {**body, "order": wrong})
            self.assertEqual(refusal.exception.code, 422)
            refusal.exception.close()
        self.assertEqual(len(self.hub.rows("SELECT 1 FROM request")), 2)

    def test_mistakes_are_named_and_can_be_corrected(self):
        for typed, field in ((order("1", source=""), "source"), (order("9" * 41), "number"),
                             (order("1", "2028-01-18"), "day"), (order("1", "", "17:00"), "day"),
                             (order("1", "1月18日", "25:00"), "time")):
            page = self.send_note(self.zhao, "井盖松了", typed)
            self.assertEqual(errors(expect(page, "井盖松了")), {"f.order." + field}, typed)
        danger = self.row(self.note(self.zhao, "漏电", {**order("1", "1月18日"),
                                                      "f.a.how-urgent": "danger"}))
        self.assertEqual(danger["due_at"] - danger["filed_at"], 30 * 60)
        ticket = self.note(self.zhao, "井盖松了", {**order("2", "1月13日"), "take": "1"})
        expect(self.move(self.zhao, ticket, "order", order("1", "1月19日")), "已经记过了")
        page = self.move(self.zhao, ticket, "order", order("3", "1月19日", "12:00"))
        self.assertRegex(plain(page), "工单改好了.*原来是：12345 热线 2")
        row = self.row(ticket)
        self.assertEqual((row["order_number"], row["due_at"], row["first_due"]),
                         ("3", at(19, 12), at(19, 12)))
        self.assertNotIn("f.order.number", text(self.page(self.qian, ticket, "/order")))

    def test_a_contact_does_not_move_a_merged_deadline(self):
        ticket = self.note(self.zhao, "电梯坏了", {**order("5", "1月15日", "12:00"), "take": "1"})
        self.merge(self.zhao, self.note(self.zhao, "电梯不动"), [ticket])
        self.assertLess(self.row(ticket)["first_due"], at(15, 0))
        submit(self.zhao, self.page(self.zhao, ticket), "联系上了", {"note": "reached"})
        row = self.row(ticket)
        self.assertEqual((row["due_at"], row["first_due"]), (at(15, 12), at(15, 12)))

    def test_a_visit_does_not_move_the_deadline(self):
        ticket = self.note(self.zhao, "水管漏水", {**order("6", "1月14日", "17:00"), "take": "1"})
        self.move(self.zhao, ticket, "agree", {"date": "1月20日", "starts": "9:00", "ends": "12:00"})
        row = self.row(ticket)
        self.assertEqual((row["agreed_at"], row["due_at"]), (at(20, 9), at(14, 17)))

    def test_a_figure_lists_a_note_by_its_topic(self):
        self.note(self.zhao, "问津贴", {"f.a.topic": "paperwork"})
        self.note(self.zhao, "借梯子", {"f.a.topic": "other"})
        links = self.open("figures?period=2027-01").links
        listed = plain(self.client.get(next(link for link in links if "-filed/" in link)))
        self.assertEqual([words in listed for words in ("办事咨询", "代记的事", "记一笔", "问津贴")],
                         [True, True, False, False])

    def test_the_report_equals_a_recount(self):
        """Compares the report on work orders with counts that the test makes without reading the
        database. Each order has a random source, deadline and outcome."""
        chance, plans = random.Random(1), []
        for number in range(16):
            source, due = chance.choice(list(SOURCES)), chance.choice((None, 13, 15, 19, 28))
            ticket = self.note(self.zhao, "井盖松了", {
                **order(str(number), f"1月{due}日" if due else "", source=source), "take": "1"})
            plans.append((ticket, source, due, chance.choice((None, 14, 14, 18)),
                          chance.choice(("done", "done", "done", "refuse"))))
        self.note(self.zhao, "居民自己来的")
        for day in 14, 18:
            self.go_to(at(day, 10))
            for ticket, _, _, closed, move in plans:
                if closed == day:
                    self.move(self.client, ticket, move, {"why": "1"})
        self.go_to(at(21, 10))
        counts = collections.defaultdict(lambda: [0] * 5)
        for _, source, due, closed, move in plans:
            is_done = bool(closed) and move == "done"
            facts = (True, is_done, bool(closed) and not is_done,
                     is_done and bool(due) and closed <= due, bool(due) and due < (closed or 21))
            counts[source] = [n + fact for n, fact in zip(counts[source], facts)]
        self.assertTrue(all(map(any, zip(*counts.values()))), "every column has something")

        page = plain(self.open("ledger/figures/2027-01/outcomes"))
        overview = plain(self.open("figures?period=2027-01"))
        path = pathlib.Path(self.stage.folder, "report.pdf")
        path.write_bytes(self.client.get("/counter/figures.pdf?period=2027-01").body)
        paper = re.sub(r"\s+", " ", " ".join(printed.pdf_lines(path)))
        for source, numbers in counts.items():
            due = numbers[3] + numbers[4]
            rate = "%.1f%%" % (100 * numbers[3] / due) if due else "—"
            for words in page, paper, overview:
                self.assertIn(" ".join(map(str, (SOURCES[source], *numbers, rate))), words)


class Colleagues(Centre):
    def test_a_waiting_note_is_read_until_it_is_taken(self):
        self.assertEqual(errors(self.send_note(self.zhao, "电梯", {"f.a.topic": ""})), {"f.a.topic"})
        ticket = self.note(self.client, "电梯停在五楼不动了，里面没有人，已经贴了告示，维保的电话一直打不通",
                           self.place("2单元501"))
        listed = plain(self.qian.get("/counter/requests"))
        self.assertRegex(listed, "报修：电梯停在五楼.*北苑小区.*3.*今天 10:")
        self.assertNotIn("501", listed)
        self.assertIn(ticket, search(self.qian, "电梯"))
        page = plain(self.page(self.qian, ticket))
        self.assertEqual(("一直打不通" in page, "6021" in page), (True, False))
        self.assertTrue(self.hub.rows("SELECT 1 FROM op WHERE kind = 'read' AND body ->> 'by' = ?"
                                      " AND body ->> 'path' = ?", "qian", "matter/" + ticket))

        self.move(self.zhao, ticket, "take")
        self.assertNotIn(ticket, search(self.qian, "电梯"))
        self.assertNotIn("电梯", plain(self.page(self.qian, ticket)))
        self.assertRegex(plain(self.open("ledger/posts/of/zhao")), "电梯停在五楼.*北苑小区")

        self.move(self.zhao, ticket, "agree", {"date": "1月13日", "starts": "15:00"})
        word = re.search(r"到门口要说的口令 (\S+ \S+)", plain(self.page(self.zhao, ticket)))[1]
        self.move(self.zhao, ticket, "transfer", {"to": ""})
        for path in "matter/" + ticket, "slip/" + ticket, "requests", "":
            self.assertNotIn(word, plain(self.qian.get("/counter/" + path)))
        expect(self.page(self.qian, ticket), "电梯")

    def test_a_visit_says_who_comes(self):
        ticket = self.note(self.zhao, "水管漏水", {**self.place(), "take": "1"})
        for typed, words in (({"starts": "9:00"}, "请选哪一天"), ({"date": "1月13日"}, "请选上午或下午"),
                             ({"date": "1月13日", "starts": "3:00"}, "15:00"),
                             ({"date": "1月12日", "starts": "8:00", "ends": "9:00"}, "已经过了"),
                             ({"date": "1月13日", "starts": "16:00", "ends": "15:00"}, "比开始晚")):
            cleared = {"date": "", "starts": "", "ends": ""}
            expect(self.move(self.zhao, ticket, "agree", {**cleared, **typed}), words)
            self.assertEqual(self.row(ticket)["agreed_at"], 0)

        hours = {"date": "1月23日", "starts": "12:20", "ends": "13:45"}
        for who, name, has_word in (({"comer": ""}, "驿站的人", True),
                                    ({"comer": "property_office"}, "物业的人", False),
                                    ({"comer": "repair_worker", "word_told": "1"}, "维修师傅", True)):
            desk = plain(self.move(self.zhao, ticket, "agree", {**hours, **who}))
            told = self.residents_page(ticket)
            self.assertRegex(told, "12:20–13:45.*" + name)
            self.assertEqual(("来的人会说" in told, "不要开门" in told, "到门口要说的口令" in desk),
                             (has_word,) * 3, name)

        self.move(self.zhao, ticket, "transfer", {"to": "job:", "desk": "北苑物业"})
        self.assertNotRegex(self.residents_page(ticket), "来的人会说|不要开门|驿站的人")
        expect(self.page(self.zhao, ticket), "这次上门没有口令")
        self.move(self.zhao, ticket, "agree", {**hours, "word_told": "1"})
        self.assertIn("来的人会说", self.residents_page(ticket))

    def test_she_is_told_when_her_password_goes_and_returns(self):
        lead, other, plain_visit = (self.note(self.zhao, "水管漏水", {"take": "1", "phone": phone})
                                    for phone in (PHONE, "13800376022", "13800376023"))
        hours = {"date": "1月23日", "starts": "12:20", "ends": "13:45"}
        job = {"to": "job:", "desk": "北苑物业"}

        def list_calls():
            page = self.client.get("/counter/tell")
            return [one for one in (lead, other, plain_visit) if one in text(page)], plain(page)
        self.merge(self.zhao, other, [lead])
        self.move(self.zhao, other, "agree", hours)
        self.move(self.zhao, plain_visit, "agree", {**hours, "comer": "property_office"})
        self.assertEqual(list_calls()[0], [])

        for ticket in lead, plain_visit:
            self.move(self.zhao, ticket, "transfer", job)
        listed, words = list_calls()
        self.assertEqual(listed, [other])
        self.assertIn("原来的口令不用了", words)
        self.move(self.zhao, lead, "job_recall")
        self.assertEqual(list_calls()[0], [], "She never heard of it, and her password holds.")

        self.move(self.zhao, lead, "transfer", job)
        self.move(self.zhao, other, "agree", hours)
        self.assertEqual(list_calls()[0], [])
        self.move(self.zhao, lead, "job_recall")
        listed, words = list_calls()
        self.assertEqual(listed, [other])
        self.assertIn("这次上门有口令了", words)

    def test_three_reports_are_merged_and_answered_at_once(self):
        tickets = [self.note(self.client, "电梯坏了", self.place()) for _ in range(3)]
        apart = self.note(self.client, "楼道灯坏了")
        expect(self.merge(self.zhao, tickets[0], []), "至少勾一件")
        self.move(self.zhao, tickets[0], "transfer", {"to": "job:", "desk": "北苑物业"})
        page = expect(self.merge(self.zhao, tickets[0], tickets[1:]), "合并好了")
        self.assertEqual([self.row(one)["merged_into"] for one in (*tickets, apart)],
                         ["", tickets[0], tickets[0], ""])
        page = submit(self.zhao, page, "回复全部 3 位居民", {"text": "配件周四到", "move": "reply_all"})
        submit(self.zhao, expect(page, "都看得到"), 'name="text"',
               {"text": "您家老人可以找我们", "move": "reply"})
        for ticket in *tickets, apart:
            told = self.residents_page(ticket)
            self.assertEqual(("配件周四到" in told, "您家老人" in told),
                             (ticket != apart, ticket == tickets[0]))
        self.assertIn("北苑物业", plain(self.page(self.zhao, tickets[1])))
        self.assertRegex(plain(self.page(self.zhao, tickets[1], "/sheet")), "北苑物业.*配件周四到")
        for view, n in ("all", 4), ("open", 2):
            self.assertEqual(str(self.export("view=" + view)).count("北区社区驿站'"), n, view)

    def test_a_closing_is_undone(self):
        lead, other = (self.note(self.zhao, "电梯坏了", {"take": "1"}) for _ in range(2))
        self.merge(self.zhao, other, [lead])
        self.move(self.zhao, lead, "transfer", {"to": "job:", "desk": "北苑物业"})
        self.move(self.zhao, lead, "job_accept")

        def read_state():
            return [self.row(lead), self.row(other), self.hub.rows("SELECT * FROM job"),
                    self.hub.rows("SELECT erase_at FROM envelope JOIN request USING(op)")]
        before = read_state()
        for clerk, move in (self.zhao, "done"), (self.client, "refuse"):
            self.move(clerk, lead, move, {"why": "1"})
            self.assertNotIn("点错了，撤销", text(self.page(self.qian, lead)))
            expect(self.move(clerk, lead, "undo"), "不算重办")
            self.assertEqual(read_state(), before)
            self.assertIn("外单位在办", self.residents_page(other))
        self.assertFalse(self.hub.rows("SELECT 1 FROM ticket_event WHERE kind IN('done','reopen')"))
        self.move(self.zhao, lead, "done")
        self.go_to(at(13, 11))
        self.assertNotIn("点错了，撤销", text(self.page(self.zhao, lead)))


class Desk(Centre):
    def test_merged_requests_count_once(self):
        lead, other = (self.note(self.zhao, "电梯坏了", {"take": "1"}) for _ in range(2))
        self.note(self.zhao, "楼道灯坏了", order("9", "1月11日"))
        self.merge(self.zhao, other, [lead])
        for totals in "办好 0 件，没办完 2 件", "办好 1 件，没办完 1 件":
            listed = plain(self.zhao.get("/counter/requests?view=all"))
            self.assertRegex(listed, "共 2 件.*另有 1 条重复的")
            self.assertEqual(listed.count("重复，已合并"), 1)
            self.assertIn(f"共 2 件：{totals}，超过时限 1 件", str(self.export("view=all")))
            if "办好 0" in totals:
                self.move(self.zhao, lead, "done")
        self.assertIn("共 1 件", plain(self.zhao.get("/counter/requests?view=settled")))

    def test_the_export_asks_for_its_days(self):
        self.note(self.zhao, "电梯坏了", order("EARLY"))
        self.go_to(at(14, 10))
        self.note(self.zhao, "井盖松了", order("LATER"))
        link, = (one for one in self.zhao.get("/counter/requests").links if "export=" in one)
        _, values = read_form(self.zhao.get(link), 'name="export"')
        self.assertEqual((values["from"], values["to"]), ("2027-01-01", "2027-01-14"))
        book = str(self.export(urllib.parse.urlencode({**values, "from": "1月13日"})))
        self.assertEqual(("EARLY" in book, "LATER" in book), (False, True))
        self.assertIn("2027年1月13日–2027年1月14日", book)
        wrong = urllib.parse.urlencode({**values, "from": "13月"})
        expect(self.zhao.get("/counter/requests.xlsx?" + wrong), 'value="13月"')

    def test_a_note_from_a_group_in_confidence(self):
        ticket = self.note(self.zhao, "旧沙发堆了三天", {
            **order("", source="group"), "f.withheld": "1", "f.name": "马秀英", "take": "1"})
        page = self.page(self.zhao, ticket)
        self.assertRegex(plain(page), "来源 微信群.*马秀英.*要求保密")
        self.assertIn("<title>报修", text(page))
        self.assertNotIn("要求保密", plain(self.page(self.zhao, self.note(self.zhao, "灯不亮"))))
        listed = plain(self.zhao.get("/counter/requests?source=group"))
        self.assertEqual([words in listed for words in ("旧沙发", "灯不亮", "记一笔")],
                         [True, False, False])
        self.assertNotIn("微信群", plain(self.open("ledger/figures/2027-01/outcomes")))

        slip = text(self.zhao.get(next(one for one in page.links if "/slip/" in one)))
        message = html.unescape(re.search(r'id="resident-message">([^<]*)', slip)[1])
        self.assertIn(re.search(r'class="short-code">([^<]*)', slip)[1], message)
        link = re.search(r"(?i)http\S+", message)[0]
        self.assertIn("报修", text(Client(self.hub.port).get("/" + link.split("/", 3)[3])))

        # Once the request is late, its page must not offer to make it a work order, because that
        # order's deadline could make it count as on time.
        self.go_to(at(20, 10))
        self.assertNotIn("f.order.number", text(self.page(self.zhao, ticket, "/order")))

    def test_confidence_excludes_outside_readers(self):
        for link in self.zhao.get("/counter/new").links:
            page = self.zhao.get(link) if "/new/request/" in link else None
            reader = page and re.search(r'name="([^"]+)" value="yes"', text(page))
            if reader and "choices sharing" in text(page):
                break
        else:
            self.hub.ctl("api", "add", "--name", "平台", "--station", self.own.id, "--rights",
                         "read,personal")
            page = self.zhao.get("/counter/new")
            reader = re.search(r'(?s)choices sharing.*?name="([^"]+)"', text(page))
        sent = self.send_note(self.zhao, "风机太吵", {"f.withheld": "1", reader[1]: "yes"}, page)
        expect(sent, "请改掉一处")
        self.assertEqual(self.hub.rows("SELECT 1 FROM request"), [])

    def test_passing_on_closes_the_contact_details(self):
        ticket = self.note(self.zhao, "车棚灯坏", {"take": "1"})
        self.assertIn("6021", plain(self.page(self.zhao, ticket)))
        self.assertNotIn("6021", plain(self.move(self.zhao, ticket, "transfer", {"to": "qian"})))

    def test_a_reminder_comes_on_its_day(self):
        ticket = self.note(self.zhao, "风机太吵", {"take": "1"})
        link, = (one for one in self.page(self.zhao, ticket).links if "about=" in one)
        form = self.zhao.get(link)
        self.assertRegex(plain(form), "再看看：报修")
        self.assertEqual(errors(send(self.zhao, form, {"what": "", "f.until": ""})), {"what"})
        for words, day, said in ("复查减震垫", "1月20日", "1月20日"), ("交报表", "", "1月13日"):
            expect(send(self.zhao, self.zhao.get(link), {"what": words, "f.until": day}),
                   "记下了，" + said)
        self.move(self.zhao, ticket, "done")
        self.assertIn("共 1 件：", str(self.export("view=all")))
        self.assertIn("今天新来 1 件", plain(self.zhao.get("/counter/requests")))
        self.go_to(at(20, 9))
        for _ in range(5):
            self.note(self.qian, "灯不亮")
        self.assertIn("复查减震垫", plain(self.zhao.get("/counter")))


if __name__ == "__main__":
    ending.main()
