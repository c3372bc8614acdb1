"""The station's pages of a real hub, read and posted to without a browser."""

import dataclasses
import html
import http.client
import re
import urllib.parse

from station_scene import MARKUP, TOMORROW, StationTest

import ending
from sealed import find_in_clear
from stage import PATIENCE_S, wait_until

from hub.public.report.test_report import HOLE, POSTERS, scan

PHONE = "13812345678"


@dataclasses.dataclass
class Answer:
    status: int
    text: str
    location: str
    cache: str

    def hidden(self):
        found = re.findall(r'<input type="hidden" name="([^"]+)" value="([^"]*)"', self.text)
        return {name: html.unescape(value) for name, value in found}

    def ticket_path(self):
        return self.location[self.location.index("/T/"):]


class PagesTest(StationTest):
    wakes = True
    requests = 0

    def ask(self, path, fields=None, **headers):
        """Sends an HTTP request to the hub. Each comes from another IP address, as from another
        phone behind the proxy."""
        self.requests += 1
        headers = {"X-Forwarded-For": "10.0.%d.%d" % divmod(self.requests, 250),
                   "Content-Type": "application/x-www-form-urlencoded", **headers}
        connection = http.client.HTTPConnection("127.0.0.1", self.hub.port, timeout=PATIENCE_S)
        try:
            connection.request("GET" if fields is None else "POST", path,
                               fields and urllib.parse.urlencode(fields), headers)
            reply = connection.getresponse()
            answer = Answer(reply.status, reply.read().decode(), reply.getheader("Location", ""),
                            reply.getheader("Cache-Control"))
        finally:
            connection.close()
        self.assertNotIn("<x-mark", answer.text, path)
        return answer

    def fill(self, page, phone="", seats=1, **more):
        person = {"phone": phone, "f.name": "周", "f.consent": 1} if phone else {}
        return {**page.hidden(), "f.seats": seats, **person, **more}

    def book(self, path=TOMORROW, **answers):
        return self.ask(path, self.fill(self.ask(path), **answers))

    def assert_says(self, answer, words, status=200):
        self.assertIn(words, answer.text.partition("<body")[2])
        self.assertEqual(answer.status, status)

    def check_a_crisis(self):
        """Only an ordinary search is put into the page's address. A search for words of a crisis
        gets the help page, whatever the rate limit."""
        path, phone = "/S/demo/services", {"X-Forwarded-For": "10.9.9.9"}
        form = self.ask(path).hidden()
        self.assertRegex(self.ask(path, {**form, "q": "防骗 &"}).location,
                         r"services\?q=%E9%98%B2%E9%AA%97%20%26$")
        help_page = self.ask(path, {**form, "q": "不想活了"})
        self.assertRegex(help_page.text, '(?s)"tel:12356".*"tel:120".*叫值班员')
        self.assertNotRegex(help_page.text, "%E4%B8%8D|没有找到|本站没有")
        self.assertEqual((help_page.status, help_page.cache), (200, "no-store"))
        self.assertTrue(any(self.ask(path + "?q=x", **phone).status == 429 for _ in range(60)))
        self.assert_says(self.ask(path + "?q=laogongdawo", **phone), '"tel:12338"')

    def assert_ticket(self, answer):
        self.assertEqual(answer.status, 303, answer.text.partition("<body")[2])
        self.assertRegex(answer.location, r"/T/\w{10}\.\w+\?new=1")

    def send_twice(self, path, fields):
        """Sends the same form twice. Both responses must lead to the same new ticket."""
        first, second = (self.ask(path, fields) for _ in range(2))
        self.assert_ticket(first)
        self.assertEqual(first.ticket_path().split(".")[0], second.ticket_path().split(".")[0])
        self.assert_says(self.ask(first.ticket_path()), "截图保存")
        return first

    def end_ticket(self, answer, move):
        path = answer.ticket_path()
        self.assertEqual(self.ask(path, {**self.ask(path).hidden(), "move": move}).status, 303)
        self.assertNotIn("截图保存", self.ask(path).text)

    def press(self, staff, path, part):
        form = next(form for form in staff.get(path).forms if [part] in form.fields.values())
        staff.submit(form, {name: values[0] for name, values in form.fields.items()})

    def check_reports_are_closed(self):
        home = self.ask("/S/demo")
        self.assertEqual((home.status, "/R/" in home.text), (200, False))
        self.assertEqual(self.ask("/R/demo/road").status, 410)

    def make_poster(self, staff):
        self.press(staff, POSTERS + "/new", "station")
        poster, = self.hub.rows("SELECT id FROM poster")
        link = scan(staff.get(f"{POSTERS}/sheet/{poster['id']}").body.decode())
        return link[link.index("/R/"):]

    def check_without_a_kiosk(self, staff, wish):
        poster = self.make_poster(staff)
        for path, words in ((wish, "不能在手机上办"), (poster, "不收手机上报"),
                            (poster + "/road", "不收手机上报")):
            page = self.ask(path)
            self.assert_says(page, words)
            self.assertNotIn("<form", page.text)
        self.assert_says(self.ask(wish, {"nonce": "0" * 32}), "没有认领上")
        self.assert_says(self.ask(poster + "/road", {"nonce": "0" * 32, **HOLE}), "暂时不能收", 422)
        for path in (POSTERS, "/counter/ledger/phone-pages"):
            self.assertIn("还没有登记驿站机", staff.get(path).body.decode())

    def test_a_notice_names_its_day_once(self):
        self.begin(capacity=3)
        (self.content / "demo/water.yaml").write_text(
            "notices: [{id: water, kind: closed, title: 后天停水, from: 2027-01-10,"
            " until: 2027-01-12}]", "utf-8")
        self.hub.ctl("load", str(self.content))
        wait_until(lambda: "后天停水（1月10日发布）" in self.ask("/S/demo").text, "the notice")
        self.assertEqual(self.ask("/S/demo/notices").text.count("1月10日发布"), 1)

    def test_a_search_for_the_hours_tells_of_a_later_closure(self):
        self.begin(capacity=3)
        (self.content / "demo/festival.yaml").write_text(
            "notices: [{id: festival, kind: closed, title: 春节放假, from: 2027-01-29,"
            " until: 2027-02-12, closure: {first: 2027-02-05, shut: true}}]", "utf-8")
        self.hub.ctl("load", str(self.content))
        wait_until(lambda: "春节放假" in self.ask("/S/demo/services?q=kaimen").text, "the closure")
        self.assert_says(self.ask("/S/demo/services?q=kaimen"), "春节放假 · 2月5日")
        top, hours = self.ask("/S/demo").text.split('id="hours"')
        self.assertEqual(("春节放假" in top, "春节放假" in hours), (False, True))

    def test_every_link_leads_to_a_page(self):
        self.begin(capacity=3)
        notice = self.content / "demo/marked.yaml"
        notice.write_text(f"notices:\n  - {{id: marked, kind: news, title: {{zh: '{MARKUP}'}}, "
                          f"body: {{zh: '{MARKUP}'}}, from: 2027-01-12, until: 2027-01-13}}\n",
                          "utf-8")
        self.hub.ctl("load", str(self.content))
        staff = self.sign_in()
        wish = self.post_wish(staff)
        shared = re.findall(r"https://yizhan\.example(/S/[\w/-]+)",
                            staff.get("/counter/ledger/phone-pages").body.decode())
        self.assertIn("/S/demo/activities/small", shared)
        waiting, seen = list(shared), set(shared)
        while waiting and len(seen) < 2000:
            path = waiting.pop()
            page = self.ask(path)
            self.assertEqual(page.status, 200, path)
            self.assertLess(len(page.text.encode()), 100_000, path)
            for link in re.findall(r'<a[^>]* href="(\.[^"#]*)', page.text):
                target = urllib.parse.urljoin(path, html.unescape(link))
                if target not in seen and "lang=en" not in target:
                    seen.add(target)
                    waiting.append(target)
        self.assertEqual(waiting, [])
        self.assertLessEqual({TOMORROW, wish, "/S/demo/notices"}, seen)
        self.assert_says(self.ask("/S/demo/notices"), "&lt;x-mark&gt;")
        self.assertNotIn("合唱排练停一次", self.ask("/S/demo/notices").text)

        for typed in ("理发", "lifa", "haircut"):
            self.assert_says(self.ask("/S/demo/services?q=" + urllib.parse.quote(typed)),
                             "/service/haircut")
        for typed, path in (("取消预约", "mine"), ("有什么活动", "activities"), ("公告", "notices")):
            self.assert_says(self.ask("/S/demo/services?q=" + urllib.parse.quote(typed)),
                             f'/S/demo/{path}"')
        self.assert_says(self.ask("/S/demo/activities"), "small.2027-01-26")
        self.check_a_crisis()
        self.assert_says(self.ask("/S/demo/services?q=jiebing"), "#notice-icy-roads")
        self.assertNotIn("#notice-choir-away", self.ask("/S/demo/services?q=hechangpailian").text)
        self.assert_says(self.ask("/S/demo/services?q=qqqqzz"), "没有找到")
        self.assert_says(self.ask("/S/demo/services?q=" + urllib.parse.quote(MARKUP)), "&lt;x-mark")
        self.assertEqual(self.ask("/S/demo/services?q=%ff").status, 400)
        for path in ("", "nowhere", "demo/other", "demo/activities/small.2027-02-30", "demo/walls",
                     "demo/activities/small/more", "demo/services/staff/x",
                     "demo/services/service/" + "x" * 300, "demo/walls/works-wall/" + wish[-32:],
                     "demo/a/b/c/d"):
            self.assertEqual(self.ask("/S/" + path).status, 404, path)
        for end in ("%ff.", urllib.parse.quote(MARKUP)):
            self.assertEqual(self.ask("/S/demo/services/" + end).location,
                             "../../../S/demo/services")

    def test_lent_places_count_and_reports_follow_the_poster(self):
        self.begin(capacity=30)
        self.stage.start_kiosk(content=str(self.content))
        wait_until(lambda: self.hub.rows("SELECT 1 FROM pool WHERE session = ? AND granted = 6",
                                         TOMORROW.split("/")[-1]), "the kiosk's places")
        self.assert_says(self.ask(TOMORROW), "还有 30 位")
        staff = self.sign_in()
        desk = staff.get("/counter/new/book/small").body.decode()
        self.assertEqual(set(re.findall(r"还有 (\d+) 位", desk)), {"30"})
        self.check_reports_are_closed()
        self.make_poster(staff)
        self.assert_says(self.ask("/S/demo"), '/R/demo"')
        self.assert_says(self.ask("/R/demo"), '/R/demo/road"')
        self.assert_ticket(self.book("/R/demo/road", **HOLE))
        begun = self.fill(self.ask("/R/demo/road"), **HOLE)
        poster, = self.hub.rows("SELECT id FROM poster")
        self.press(staff, f"{POSTERS}/one/{poster['id']}/revoke", "revoke")
        self.check_reports_are_closed()
        self.assertEqual(self.ask("/R/demo/road", begun).status, 410)
        with open(self.content / "demo/station.yaml", "a", encoding="utf-8") as file:
            file.write("  not_on_phone: [services]\n")
        self.hub.ctl("load", str(self.content))
        self.assertEqual(self.ask("/R/demo/road").status, 404)

    def test_booking(self):
        self.begin(capacity=5, kiosk_places=2)
        page = self.ask(TOMORROW)
        self.assert_says(page, "手机上还能约 3 位")
        fields = self.fill(page, PHONE, seats=2)
        for header in ({"Origin": "https://other.example"}, {"Sec-Fetch-Site": "cross-site"}):
            self.assertEqual(self.ask(TOMORROW, fields, **header).status, 403)
        self.assertEqual(self.ask(TOMORROW, {**fields, "nonce": ""}).status, 400)
        for name in ("phone", "f.seats"):
            self.assert_says(self.ask(TOMORROW, {**fields, name: MARKUP, "f.name": MARKUP}),
                             "&lt;x-mark")
        self.assert_says(self.ask(TOMORROW, {**fields, "f.consent": ""}), 'role="alert"')
        self.assertEqual(self.hub.report("op", kind="book"), [])

        self.assert_ticket(self.ask(TOMORROW, {**fields, "f.session": "small.2027-01-14"}))
        twice = self.book(phone=PHONE)
        self.assert_says(twice, "原来的预约还算数")
        self.assertNotIn("没有约上", twice.text)
        self.assert_says(self.book(seats=2), "只能再约 1 位")
        late, last = self.fill(self.ask(TOMORROW)), self.fill(self.ask(TOMORROW))
        tickets = {self.ask(TOMORROW, last).location.split(".")[-2] for _ in range(2)}
        self.assertEqual(len(tickets), 1, "a form that is sent twice books once")
        refused = self.ask(TOMORROW, late)
        self.assert_says(refused, "没有约上")
        self.assert_says(refused, "剩下的位子留给")
        self.assertEqual(self.booked(), 3)

        self.assert_says(self.ask("/S/demo/activities/law-thursday.2027-01-14"), "手机上不能约")
        self.assert_says(self.ask("/S/demo/activities/law-thursday.2027-01-14", fields), "没有约上")
        self.assertEqual(self.booked(), 3)
        self.assertEqual(find_in_clear(self.stage.folder, PHONE), [])
        self.check_a_move()
        self.hub.ctl("rebuild")

    def check_a_move(self):
        path = "/S/demo/activities/small.2027-01-15"
        sent, outdated = self.fill(self.ask(path)), self.fill(self.ask(path))
        ticket = self.ask(path, sent).ticket_path()
        small = self.content / "demo/small.yaml"
        series = small.read_text("utf-8")
        move = ("changes:\n  - {id: earlier, session: small.2027-01-15, date: 2027-01-14,"
                " starts: '09:00', ends: '10:00', where: 二楼, why: 律师开庭}\n")
        small.write_text(series + move, "utf-8")
        self.hub.ctl("load", str(self.content), "--yes")
        wait_until(lambda: "律师开庭" in self.ask(ticket).text, "the reason on the ticket")
        for listing in ("notices", "activities?day=2027-01-15"):
            self.assert_says(self.ask("/S/demo/" + listing), "21:00 改到")
        self.assert_ticket(self.ask(path, sent))
        asked = self.ask(path, outdated)
        self.assert_says(asked, "这一场刚改到")
        sent, outdated = self.fill(asked), self.fill(self.ask(path))
        self.assert_ticket(self.ask(path, sent))

        booked = self.booked()
        small.write_text(series + move.replace("二楼", "三楼"), "utf-8")
        self.hub.ctl("load", str(self.content), "--yes")
        wait_until(lambda: "三楼" in self.ask(ticket).text, "the new place on the ticket")
        self.assert_ticket(self.ask(path, sent))
        self.assert_says(self.ask(path, outdated), "三楼。能来的话")
        self.assertEqual(self.booked(), booked)

        small.write_text(series + "    confidential: true\n"
                         "    shown: {zh: 约个时间, en: An appointment}\n" + move, "utf-8")
        self.hub.ctl("load", str(self.content), "--yes")
        wait_until(lambda: "律师开庭" not in self.ask(ticket).text, "the reason to be hidden")

    def test_a_form_keeps_its_nonce(self):
        self.begin(capacity=1)
        page, other = self.ask(TOMORROW), self.ask(TOMORROW + "?lang=en")
        self.assertEqual(page.cache, "private, max-age=0")
        self.assertIn('.2027-01-13?sent=1"', page.text)
        self.assertRegex(other.text, r'>Title\b')
        deaf = self.ask(TOMORROW, self.fill(page, **{"f.notify": "text"}))
        self.assert_says(deaf, "这样通知要有号码")
        self.assertEqual((deaf.cache, deaf.hidden()), ("no-store", page.hidden()))
        ticket = self.ask(TOMORROW, self.fill(deaf, PHONE))
        self.assert_ticket(ticket)
        self.assertEqual(self.ask(urllib.parse.urljoin(TOMORROW, ticket.location)).cache,
                         "no-store")
        # One phone number may make only ten bookings, and resending the same form must not count
        # against that.
        for _ in range(12):
            self.assert_ticket(self.ask(TOMORROW, self.fill(page, PHONE)))
        self.assertEqual(self.booked(), 1)

        # The second visitor's form is refused at first, and gets the place when it is resent after
        # a cancellation. The first visitor's form is then refused.
        self.assert_says(self.ask(TOMORROW, self.fill(other)), "没有约上")
        self.end_ticket(ticket, "cancel")
        second = self.send_twice(TOMORROW, self.fill(other))
        self.assert_says(self.ask(TOMORROW, self.fill(page, PHONE)), "没有约上")
        self.end_ticket(second, "cancel")
        third = self.send_twice(TOMORROW, self.fill(page, PHONE))
        self.assertEqual((self.booked(), len(self.hub.report("booking", state="cancelled"))),
                         (1, 2))

        self.stage.clocks.pass_s(13 * 3600)  # At night, the list begins with the next day.
        self.assertRegex(self.ask("/S/demo/activities").text, "^(?s:(?!<h2).)*<h2>明天")
        self.assertNotIn("截图保存", self.ask(third.ticket_path()).text)
        (self.content / "demo/small.yaml").unlink()
        self.hub.ctl("load", str(self.content), "--yes")
        self.assert_says(self.ask(third.ticket_path()), 'href="tel:000-0102"')

    def test_guides(self):
        self.begin(capacity=1)
        for guide, parts in (
                ("urgent-help", ['"tel:119"', '"tel:120"', '"tel:110"']),
                ("shelters", ['"tel:000-0119"', '"tel:000-0118"']),
                ("together", ["/page/young-people", "想出一份力"]),
                ("old-age", ["至少要带", "这是通用信息"]),
                ("grids", ['"tel:000-0111"', '"tel:000-0113"']),
                ("facilities", ["微波炉"])):
            page = self.ask("/S/demo/services/page/" + guide)
            for part in parts:
                self.assert_says(page, part)
            self.assertNotRegex(page.text, "叫人帮我|这台机器")

    def test_a_wish_is_claimed_once(self):
        self.begin(capacity=1)
        staff = self.sign_in()
        wish = self.post_wish(staff)
        self.check_without_a_kiosk(staff, wish)
        self.stage.start_kiosk(content=str(self.content))
        pages = [self.ask(wish) for _ in range(2)]
        how = re.search(r'name="([\w.]+)" value="bring"', pages[0].text)[1]
        first, second = (self.fill(page, phone, **{how: "bring"})
                         for page, phone in zip(pages, (PHONE, "13900000000")))
        self.assert_ticket(self.ask(wish, first))
        self.assert_says(self.ask(wish, second), "已经有人认领了")
        self.assert_says(self.ask(wish, {**first, "f.name": "王"}), "原来的认领还算数")
        self.assert_ticket(self.ask(wish, first))
        claim, = self.hub.report("request")
        self.assertEqual(self.hub.rows("SELECT claim FROM posting"), [{"claim": claim["ticket"]}])
        matter = "/counter/matter/" + claim["ticket"]
        seen = staff.get(matter).body.decode()
        self.assertIn("一副老花镜", seen)
        self.assertIn("<b>居民</b> 提交了这件事 <small>用手机</small>", seen)
        self.assertNotIn("<form", self.ask(wish).text)
        ticket = urllib.parse.urljoin(wish, self.ask(wish, first).location)
        self.assert_says(self.ask(ticket), "一副老花镜")
        self.assertNotIn("一副老花镜", self.ask("/T/" + claim["ticket"]).text)

        hook = self.add_webhook()
        self.stage.clocks.pass_s(9 * 24 * 3600)
        hook.wait_for(1, lambda event: event.type == "request.claim_lapsed", PATIENCE_S)
        lapsed = self.ask(ticket)
        self.assert_says(lapsed, "已经回到墙上")
        self.assert_says(lapsed, "<h1>认领已结束")
        self.assertNotRegex(lapsed.text, 'value="reopen"|办完时间')
        self.assertIn("认领过期，自动结束", self.sign_in("zhao").get(matter).body.decode())
        # One of these forms made a claim that has lapsed, and the other was refused. Both must work
        # when sent again.
        for fields in (first, second):
            self.end_ticket(self.send_twice(wish, fields), "withdraw")
        self.assertEqual(len(self.hub.report("request", state="withdrawn")), 2)

    def test_the_content_hides_pages(self):
        self.begin(capacity=1, station="not_on_phone: [activities, walls]")
        for path in (TOMORROW, "/S/demo/walls/wish-wall", "/S/demo/services/series/small"):
            self.assertEqual(self.ask(path).status, 404, path)
        self.assertEqual(self.ask(TOMORROW, {"nonce": "0" * 32, "f.seats": 1}).status, 404)
        for path in ("/S/demo", "/S/demo/services?q=xiaozhuohui", "/S/demo/services?q=xinyuan"):
            self.assertNotRegex(self.ask(path).text, "/activities|/walls")
        self.assertEqual(self.booked(), 0)

    def test_nothing_is_offered_until_the_operator_turns_it_on(self):
        self.begin(capacity=1, phones="off")
        self.assert_says(self.ask("/S/demo"), 'href="tel:', 403)
        self.assertEqual(self.ask(TOMORROW, {"nonce": "0" * 32}).status, 403)

    def test_confirmation_codes(self):
        self.begin(capacity=9, station="confirm_phones: true")
        staff = self.sign_in()
        self.assertIn("现在没有验证", staff.get("/counter/ledger/phone-pages").body.decode())
        self.assert_ticket(self.book(phone="13700000000"))
        texts = self.add_texts("--daily-cap", "6")
        self.assert_ticket(self.book())
        self.assert_says(self.book(phone="01065529988"), "收不到验证码")

        def get_code(phone):
            page = self.book(phone=phone)
            self.assert_says(page, "还差一步")
            text, = texts.wait_for(1, lambda text: text.phone == phone, PATIENCE_S)
            return self.fill(page, phone, code=text.variables["code"])

        right = get_code(PHONE)
        wrong = {**right, "code": "%06d" % ((int(right["code"]) + 1) % 1_000_000)}
        for change in (wrong, {"code": MARKUP}):
            self.assert_says(self.ask(TOMORROW, {**right, **change}), "验证码不对")
        mistaken = self.ask(TOMORROW, {**right, "f.consent": ""})
        self.assertEqual(mistaken.hidden()["code.at"], right["code.at"])
        self.assertEqual(self.booked(), 2)
        self.assert_ticket(self.ask(TOMORROW, right))
        # The visitor has pressed Back, and sends the form again.
        self.assert_ticket(self.ask(TOMORROW, {**right, "code": "", "code.at": ""}))

        guessed = get_code("13600000000")
        for _ in range(6):
            self.ask(TOMORROW, {**guessed, "code": "x"})
        self.assert_says(self.ask(TOMORROW, guessed), "试的次数太多了")

        old = get_code("13500000000")
        self.stage.clocks.pass_s(11 * 60)
        # The confirmation code has expired, and no new one is sent, because the three so far are
        # half of the channel's daily cap.
        self.assert_says(self.ask(TOMORROW, old), "现在发不了验证码")
        self.assertEqual((self.booked(), len(texts.messages), self.server.faults), (3, 3, []))
        wait_until(lambda: not self.hub.rows("SELECT 1 FROM notification WHERE data <> ''"),
                   "the encrypted numbers to be deleted")
        self.assertEqual(find_in_clear(self.stage.folder, PHONE, "13600000000"), [])

    def test_a_report_needs_the_code_too(self):
        self.begin(capacity=1, station="confirm_phones: true")
        self.stage.start_kiosk(content=str(self.content))
        staff, texts = self.sign_in(), self.add_texts()
        path = self.make_poster(staff) + "/road"
        self.assert_ticket(self.book(path, **HOLE))
        # The page offers to join the existing report of the same pothole, and the visitor reports
        # it separately.
        page = self.book(path, phone=PHONE, join="own", **HOLE)
        self.assert_says(page, "还差一步")
        text, = texts.wait_for(1, lambda text: text.phone == PHONE, PATIENCE_S)
        self.assert_says(self.ask(path, self.fill(page, PHONE, code="x", **HOLE)), "验证码不对", 422)
        self.assertEqual(len(self.hub.report("request")), 1)
        self.assert_ticket(self.ask(path, self.fill(page, PHONE, **text.variables, **HOLE)))
        self.assertEqual(len(self.hub.report("request")), 2)


if __name__ == "__main__":
    ending.main()
