"""Tests how residents learn of changes at a centre that sends no text messages: on the phone in a
real browser, and through the staff's list of people to call."""

import dataclasses
import html
import os
import re
import unittest
import urllib.parse

import stations
from pages import Browser
from plain_client import Client
from stage import StageTest, wait_until

HAIRCUTS = {"take.services.haircut": "1", "services.haircut.days": "tue",
            "services.haircut.hours": "14:00-16:00", "services.haircut.where": "大厅"}
TOKEN = r"[0-9A-Z]{10}\.[0-9A-Z]{114}"


class NewsTest(StageTest):
    def setUp(self):
        self.own = stations.start(self.stage, dataclasses.replace(
            stations.CENTRE, programmes={**stations.CENTRE.programmes, **HAIRCUTS}))
        self.hub, self.manager = self.own.hub, self.own.client
        self.hub.stop()
        self.hub.options, self.hub.public_url = ["--phones", "on"], "https://yizhan.example"
        self.hub.start()
        # A station's phone forms open only once it has an enrolled kiosk.
        self.kiosk = self.own.start_kiosk()
        self.kiosk.stop()
        self.manager.sign_in(self.own.manager)
        self.phone, self.numbers = Client(self.hub.port), iter(range(13800370001, 13800379999))

    def send_form(self, path, **typed):
        """Submits the phone form at `path`, with the first option for each question that `typed`
        lacks. Returns the new ticket's NUMBER.TOKEN."""
        form, = (form for form in self.phone.get(path).forms if "f.consent" in form.fields)
        values = {"phone": next(self.numbers), "f.name": "王", "f.consent": 1, **typed}
        has_places = any(any(offered) for name, offered in form.fields.items() if ".at" in name)
        for name, offered in form.fields.items():
            if re.fullmatch(r"f\.(a\.[\w-]+(\.at)?|reader\..*)", name):
                values.setdefault(name, next(filter(None, offered), "12"))
            elif name.endswith(".building") or (name in form.typed and not has_places):
                values.setdefault(name, 1)
        sent = self.phone.send("POST", path, urllib.parse.urlencode({**form.shown, **values}))
        self.assertEqual(sent.status, 303, sent.body.decode().partition("<body")[2])
        return re.search(TOKEN, sent.location)[0]

    def file_repair(self, **typed):
        return self.send_form(f"/R/{self.own.id}/{self.own.id}-property", **typed)

    def reply(self, link, words):
        self.stage.clocks.pass_s(2)
        page = self.manager.get("/counter/matter/" + link[:10])
        page = self.manager.fill(page, "text", move="reply", text=words)
        self.assertIn(words, page.body.decode())

    def list_untold(self):
        """Advances the clock by a day, and returns the tickets on the staff's list of residents to
        phone."""
        self.stage.clocks.pass_s(24 * 3600 + 60)
        self.manager.sign_in(self.own.manager)
        return re.findall(r'data-ticket="(\w+)"', self.manager.get("/counter/tell").body.decode())

    def has_news(self, link):
        return b'value="seen"' in self.phone.get("/T/" + link).body


class PhoneTest(NewsTest):
    def test_any_touch_is_a_look(self):
        browser = Browser((390, 844), os.path.join(self.stage.folder, "chromium.log"))
        self.addCleanup(browser.close)

        def touch():
            browser.touch("touchStart", (200, 300))
            browser.touch("touchEnd")

        def touch_box():
            """The resident clicks into the text box for a reply to staff, and sends nothing."""
            browser.value("document.querySelector('textarea').closest('details')?.setAttribute("
                          "'open', '')")
            browser.click("textarea")

        ways = {"nothing": lambda: None,
                "a finger": touch,
                "a key": lambda: browser.press("ArrowDown", 40),
                "the button": lambda: browser.follow("form.seen button"),
                "a link": lambda: browser.follow("a[href*='/S/']"),
                "the box for her answer": touch_box}
        links = {way: self.file_repair() for way in ways}
        for way, look in ways.items():
            with self.subTest(way):
                self.reply(links[way], "是哪个单元？")
                browser.open(f"{self.hub.url}/T/{links[way]}?lang=en")
                browser.wait(f"location.href.includes('{links[way]}')"
                             " && document.querySelector('form.seen')")
                look()
                wait_until(lambda way=way: self.has_news(links[way]) == (way == "nothing"), way)
        self.assertEqual(self.list_untold(), [links["nothing"][:10]])

    def test_a_form_of_an_old_page_reads_no_later_reply(self):
        link = self.file_repair()
        old = next(form for form in self.phone.get("/T/" + link).forms if "words" in form.fields)
        self.reply(link, "明天停水，请先存水")
        self.reply(link, "师傅后天来")
        old.action = urllib.parse.urljoin("/T/" + link, old.action)
        sent = self.phone.send("POST", old.action,
                               urllib.parse.urlencode({**old.shown, "words": "在三楼"}))
        self.assertEqual(sent.status, 303)
        unfolded = self.phone.get("/T/" + link).body.decode().partition("<details")[0]
        self.assertRegex(unfolded, "(?s)(?=.*请先存水)(?=.*师傅后天来)")
        self.assertEqual(self.list_untold(), [link[:10]])


class ListTest(NewsTest):
    def finish(self, link, move):
        for step in ("take", move):
            self.hub.ctl("request", link[:10], step, "--by", "head", "--note", "看过了")

    def open_row(self, link):
        form, = (form for form in self.manager.get("/counter/tell").forms
                 if form.action == "/counter/open" and form.shown["ticket"] == link[:10])
        return html.unescape(self.manager.submit(form, form.shown).body.decode())

    def test_a_grid_officers_day_leads_to_her_calls(self):
        link = self.file_repair()
        account = self.hub.ctl("staff", "add", "--id", "liu", "--name", "刘姐", "--role", "officer",
                               "--station", self.own.id,
                               "--grids", self.hub.report("request")[0]["grid"])
        officer = Client(self.hub.port)
        self.reply(link, "是哪个单元？")
        officer.sign_in(account)
        self.assertNotIn("人要通知", officer.get("/counter").body.decode())
        self.assertEqual(self.list_untold(), [link[:10]])
        officer.sign_in(account)
        self.assertRegex(officer.get("/counter").body.decode(),
                         '(?s)我今天的事.*href="/counter/tell">还有 1 人要通知')

    def hire(self, account, name):
        return self.hub.ctl("staff", "add", "--id", account, "--name", name, "--role", "greeter",
                            "--station", self.own.id)

    def read(self, path, client=None):
        return html.unescape((client or self.manager).get("/counter" + path).body.decode())

    @staticmethod
    def press(client, page, is_wanted, **typed):
        form, = filter(is_wanted, page.forms)
        return client.submit(form, {**form.shown, **typed})

    def ring(self, client, result):
        """Records `result` as the outcome of the only call on the staff's list of residents to
        phone."""
        page = client.get("/counter/tell")
        if any(form.action == "/counter/open" for form in page.forms):
            page = self.press(client, page, lambda form: form.action == "/counter/open")
        self.press(client, page, lambda form: form.shown.get("note") == result)

    def test_unanswered_calls_fold_her_away(self):
        session = re.search(r'/sessions/move/([^"#?]*haircut[^"#?]*)',
                            self.read("/sessions?from=2027-01-18"))[1]
        page = self.manager.get(f"/counter/new/book/{session.partition('.')[0]}?day=2027-01-19")
        self.press(self.manager, page, lambda form: "f.session" in form.fields,
                   **{"f.session": session, "phone": "13800371111", "f.name": "王", "f.consent": 1})
        ticket, = (row["ticket"] for row in self.hub.report("booking"))
        self.press(self.manager, self.manager.get("/counter/sessions/move/" + session),
                   lambda form: "version" in form.fields, day="2027-01-20")
        wait_until(lambda: ticket in self.read("/tell"), "her row")
        for gap_s, is_folded in (2, False), (2, False), (2, False), (3600, False), (3600, True):
            self.stage.clocks.pass_s(gap_s)
            self.manager.sign_in(self.own.manager)
            self.ring(self.manager, "unreached")
            shown, _, folded = self.read("/tell").partition('id="folded"')
            self.assertIn(ticket, folded if is_folded else shown)
        self.assertRegex(self.read("/participants/" + session),
                         'on-screen">还不知道有变动.*on-screen">三次都没打通')
        self.assertIn("三次都没打通", self.read("/sessions/tell/" + session))
        self.assertRegex(self.read("/ledger/shift"), "(?s)^(?!.*没有要交接).*还有 1 人没通知到")
        self.look("/tell", "/participants/" + session, "/ledger/shift", "/slip/" + ticket)
        self.ring(self.manager, "told")
        self.assertNotIn("还不知道有变动", self.read("/participants/" + session))
        history = self.read("/slip/" + ticket)
        self.assertEqual((history.count("打电话通知，没打通"), history.count("已告知居民")), (5, 1))

    def test_a_greeter_hands_over_the_call_about_her_closed_request(self):
        link, giver, taker = self.file_repair(), Client(self.hub.port), Client(self.hub.port)
        li, zhao = self.hire("li", "李姐"), self.hire("zhao", "小赵")
        for step in "take", "done":
            self.hub.ctl("request", link[:10], step, "--by", "li", "--note", "换好了")
        self.assertIn("有 1 件居民还不知道", self.read("/admin/end/li"))
        self.look("/admin/end/li", "/ledger/posts/of/li")
        giver.sign_in(li)
        self.assertIn("办完了，居民还不知道", self.read("/ledger/shift", giver))
        self.press(giver, giver.get("/counter/ledger/shift"), lambda form: "f.to" in form.fields,
                   **{"f.to": "zhao", "part": "shift.save"})
        self.assertIn("您没有要交接的事", self.read("/ledger/shift", giver))
        self.assertNotIn("居民还不知道", self.read("/admin/end/li"))
        self.assertEqual(self.list_untold(), [link[:10]])
        taker.sign_in(zhao)
        self.ring(taker, "told")
        self.assertRegex(self.read("/matter/" + link[:10]), "<b>小赵</b> 已告知居民")
        self.look("/matter/" + link[:10])

    def test_a_scan_counts_once_the_kiosk_has_shown_the_news(self):
        link = self.file_repair()
        self.reply(link, "是哪个单元？")
        self.kiosk.start().wait_online()
        self.assertTrue(self.has_news(link))
        self.kiosk.scan_until("https://yizhan.example/T/" + link,
                              lambda tree: "是哪个单元" in tree.text())
        wait_until(lambda: not self.has_news(link), "the kiosk's confirmation")

    def look(self, *paths):
        """Takes screenshots of these staff pages, if YIZHAN_SHOTS names a folder for them."""
        folder = os.environ.get("YIZHAN_SHOTS")
        for language, size in (("en", (390, 844)), ("zh", (1366, 768))) if folder else ():
            browser = Browser(size, os.path.join(self.stage.folder, "chromium.log"))
            self.addCleanup(browser.close)
            for name, value in self.manager.cookies.items():
                browser.ask("Network.setCookie", name=name, value=value, url=self.hub.url)
            for path in paths:
                browser.open(f"{self.hub.url}/counter{path}?lang={language}")
                browser.wait_for("main")
                name = f"news-{path.split('/')[1]}-{language}.png"
                browser.screenshot(os.path.join(folder, name))

    def test_a_deaf_resident_is_texted(self):
        link = self.file_repair(**{"phone": "+86 138 0037 2222", "f.notify": "text"})
        self.reply(link, "是哪个单元？")
        self.assertEqual(self.list_untold(), [link[:10]])
        page = self.open_row(link)
        number, body = re.search(r'href="sms:([^?"]*)\?&body=([%0-9A-F]+)"', page).groups()
        self.assertEqual(number, "13800372222")
        self.assertIn("有一条新消息", urllib.parse.unquote(body))
        self.assertNotIn("tel:13800372222", page)

    def test_a_result_at_home_is_told_and_one_in_the_street_is_not(self):
        index = self.phone.get("/R/" + self.own.id).body.decode()
        path = re.search(rf"/R/{self.own.id}/road-\w+", index)[0]
        at = re.search(r'value="(road/[^"]*)"', self.phone.get(path).body.decode())[1]
        road = self.send_form(path, **{"f.a.place.at": at})
        done, refused = self.file_repair(), self.file_repair(**{"f.a.what": "gate"})
        for link, move in ((road, "done"), (done, "done"), (refused, "refuse")):
            self.finish(link, move)
        self.assertCountEqual(self.list_untold(), [done[:10], refused[:10]])

    def test_only_a_discreet_request_makes_no_row(self):
        page = self.manager.get(f"/counter/new/request/{self.own.id}-appointment")
        form = page.forms[-1]
        answers = {name: next(filter(None, offered), "") for name, offered in form.fields.items()
                   if name.startswith("f.a.")}
        self.manager.submit(form, {**form.shown, **answers, "phone": "13800371111", "f.name": "王"})
        discreet, = (row["ticket"] for row in self.hub.report("request"))
        plain = self.file_repair(phone="13800371111")
        for link in discreet, plain:
            self.reply(link, "请回个电话" if link == plain else "律师周二在")
            page = self.manager.get("/counter/matter/" + link[:10]).body.decode()
            self.assertEqual("这类事不列进" in page, link == discreet)
        self.assertEqual(self.list_untold(), [plain[:10]])
        self.assertNotIn("律师", self.open_row(plain))

    def test_a_complaint_about_staff_reaches_no_other_member(self):
        path = f"/R/{self.own.id}/praise"
        praise, complaint = (self.send_form(path, **{"f.a.kind": kind, "f.a.about": "head"})
                             for kind in ("praise", "complaint"))
        self.reply(complaint, "我们查一下")
        self.assertEqual(self.list_untold(), [complaint[:10]])
        greeter = Client(self.hub.port)
        greeter.sign_in(self.hub.ctl("staff", "add", "--id", "li", "--name", "李姐", "--role",
                                     "greeter", "--station", self.own.id))
        self.assertNotIn(b"data-ticket", greeter.get("/counter/tell").body)
        # The desk worker (greeter) must not be able to link the complaint to a resident's card. It
        # could be her own card, with which she could see the kind of request and its progress.
        for link in praise, complaint:
            page = greeter.get("/counter/ledger/card_link/" + link[:10])
            self.assertEqual(b'value="card_link.save"' in page.body, link == praise)


if __name__ == "__main__":
    unittest.main()
