"""Tests reporting a problem by scanning a poster's QR code, at a real hub. Each poster's URL is
read from its printed code by zbar."""

import datetime
import html
import http.client
import os
import pathlib
import re
import shutil

import ending
from messaging_server import MessagingServer, Refuse
from pages import Form, PageTest
from plain_client import Page
from stage import PATIENCE_S, ROOT, free_port, wait_until
from hub.web.test_drafts import Tab
from hub.web.test_officer import magick, make_photo
from system.e2e.test_riders import PHONE as RIDER_PHONE, Rider

MARKUP = '"><img src=x onerror=a=1>'
HOLE = {"f.a.place.at": "road/river-road/swap", "f.a.what": "hole", "f.a.passable": "yes"}
POSTERS = "/counter/ledger/posters"


def scan(page):
    """Draws the page's QR code, and returns what zbar reads in it."""
    side, strokes = re.search(r'<svg class="code" viewBox="0 0 (\d+).*?/><path d="(.*?)"',
                              page).groups()
    side = int(side)
    dots = bytearray(b"\xff" * side * side)
    for x, y, n in (map(int, one) for one in re.findall(r"M(\d+) (\d+)h(\d+)", strokes)):
        dots[y * side + x:y * side + x + n] = bytes(n)
    png = magick("convert", "-", "-scale", "500%", "png:-",
                 given=b"P5 %d %d 255\n" % (side, side) + dots)
    return magick("zbarimg", "-q", "--raw", "--nodbus", "png:-", given=png).decode().strip()


class Officer:
    """A community worker in whose area the test's poster hangs."""

    def __init__(self, hub):
        said = hub.ctl("staff", "add", "--id", "liu", "--name", "刘姐", "--role", "officer",
                       "--station", "demo", "--grids", "g3")
        self.badge = re.search(r"YZB-\S+", said)[0]
        self.pin = re.search(r"^\s+(\d{6})$", said, re.MULTILINE)[1]


class ReportTest(PageTest):
    def setUp(self):
        super().setUp()
        port = free_port()
        self.url = "http://127.0.0.1:%d" % port
        self.content = shutil.copytree(pathlib.Path(ROOT, "kiosk-config"),
                                       pathlib.Path(self.stage.folder, "content"))
        self.begin(count=1, content=str(self.content), port=port, public_url=self.url,
                   inside=["sh", "-c", 'exec "$@" --phones on', "sh"])
        self.staff = Form(self.page, re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.M)[1])
        self.staff.sign_in(self.head)
        self.photo = os.path.join(self.stage.folder, "photo.jpg")
        make_photo(self.photo)
        self.poster, self.path = self.make_poster("/road/river-road", "at.swap")

    def make_poster(self, area, button):
        before = self.hub.rows("SELECT id FROM poster")
        Tab(self.staff, POSTERS + "/new" + area).submit('value="%s"' % button)
        poster = max(self.hub.rows("SELECT id FROM poster"), key=lambda r: r not in before)["id"]
        link = scan(self.staff.ask(POSTERS + "/sheet/" + poster)[1])
        self.assertTrue(link.startswith(self.url.upper() + "/R/"), link)
        return poster, link[len(self.url):]

    def filed(self):
        return [row["ticket"] for row in self.hub.rows(
            "SELECT ticket FROM op WHERE kind = 'file' AND kiosk = 'hub' ORDER BY n")]

    def count_photos(self, ticket):
        return len(self.hub.rows("SELECT op FROM request_photo WHERE ticket = ?", ticket))

    def ask(self, path, body=None, **headers):
        connection = http.client.HTTPConnection("127.0.0.1", self.hub.port, timeout=PATIENCE_S)
        self.addCleanup(connection.close)
        connection.request("GET" if body is None else "POST", path, body,
                           {name.replace("_", "-"): value for name, value in headers.items()})
        answer = connection.getresponse()
        page = Page(answer.status, answer.getheader("Location"), answer.read(), True)
        page.text = page.body.decode()
        return page

    def post(self, fields, *photos, path=None, **headers):
        parts = [(name, value.encode())
                 for name, value in {"nonce": os.urandom(16).hex(), **fields}.items()]
        parts += [('photo"; filename="a.jpg', photo) for photo in photos]
        body = b"".join(b'--edge\r\nContent-Disposition: form-data; name="%s"\r\n\r\n%s\r\n'
                        % (name.encode(), value) for name, value in parts)
        return self.ask(path or self.path + "/road", body + b"--edge--\r\n",
                        Content_Type="multipart/form-data; boundary=edge", **headers)

    def follow(self, page):
        return self.ask(page.location[page.location.index("/T/"):])

    def add_channel(self, *options):
        self.hub.ctl("channel", "add", "--id", "channel", *options)

    def ask_for_codes(self):
        station = self.content / "demo/station.yaml"
        station.write_text(station.read_text("utf-8") + "  confirm_phones: true\n", "utf-8")
        self.hub.ctl("load", str(self.content))
        texts = self.enterContext(MessagingServer(now=self.stage.clocks.now)).add("aliyun")
        self.add_channel("--kind", "aliyun", "--url", texts.url, "--call-url", texts.url,
                         "--key-id", texts.key_id, "--secret", texts.secret,
                         "--sign-name", texts.sign_name, "--templates", "phone_code=phone_code")
        return texts


class FormsTest(ReportTest):
    wakes = True

    def test_codes_and_limits(self):
        other, path = self.make_poster("", "station")
        self.assertNotIn('class="filled"', self.ask(path + "/road").text)
        self.assertIn('class="filled"', self.ask(self.path + "/road").text)
        flipped = self.path[:-1] + ("0" if self.path[-1] != "0" else "1")
        for forged in (flipped, "/R/" + other + self.path[-33:], self.path[:-33], "/R/%3Cb%3E"):
            self.assertEqual(self.ask(forged).status, 404, forged)
        self.assertEqual(self.post(HOLE, path=flipped + "/road").status, 404)
        for kind in ("legal", "jot", "nothing"):
            self.assertEqual(self.post(HOLE, path=self.path + "/" + kind).status, 404, kind)
        for headers in ({"Sec_Fetch_Site": "cross-site"}, {"Origin": "https://other.example"}):
            self.assertEqual(self.post(HOLE, **headers).status, 403, headers)
        greeter = Form(self.page, re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.M)[1])
        greeter.sign_in(self.li)
        self.assertEqual(greeter.ask(POSTERS + "/sheet/" + other)[0], 404)
        Tab(self.staff, POSTERS + "/one/%s/revoke" % self.poster).submit('value="revoke"')
        self.assertEqual((self.ask(self.path).status, self.post(HOLE).status), (410, 410))
        self.assertEqual(self.filed(), [])

        for _ in range(70):
            page = self.post({**HOLE, "join": "own"}, path=path + "/road")
            if page.status != 303:
                break
        self.assertEqual(page.status, 429)
        self.assertIn('value="hole" checked', page.text)
        self.assertGreaterEqual(len(self.filed()), 60)
        self.assertEqual(self.ask(self.make_poster("/road/river-road", "at.swap")[1]).status, 200)
        self.assertEqual(self.ask(self.path).status, 410)
        self.hub.ctl("rebuild")

    def test_mistakes_and_uploads(self):
        jpeg = pathlib.Path(self.photo).read_bytes()
        for kind in re.findall(r'href="[^"]*/R/[^"/]+/([\w-]+)"', self.ask(self.path).text):
            path = self.path + "/" + kind
            names = set(self.ask(path).forms[0].fields) - {"nonce", "photo", "f.consent"}
            page = self.post(dict.fromkeys(names, MARKUP), path=path)
            self.assertEqual(page.status, 422, kind)
            self.assertNotIn("<img src=x", page.text)
            self.assertIn(MARKUP, html.unescape(page.text))
        huge = jpeg.replace(b"\xff\xc0\x00\x11\x08\x04\xb0\x06\x40",
                            b"\xff\xc0\x00\x11\x08\xf0\x00\xf0\x00")
        for bad in (b"<script>a=1</script>", b"GIF89a" + bytes(99), b"/9j/!!", jpeg[:2000], huge):
            page = self.post(HOLE, bad)
            self.assertEqual(page.status, 422, bad[:20])
            self.assertIn('value="hole" checked', page.text)
        self.assertEqual(self.post(HOLE, *[jpeg] * 4).status, 400)
        page = self.ask(self.path + "/road", b"", Content_Length=str(22 << 20))
        self.assertEqual(page.status, 413)
        self.assertIn("照片加起来不能超过 20 MB", page.text)

        personal = {**HOLE, "phone": "13800001234", "f.name": "<i>王", "f.a.place.words": MARKUP}
        page = self.post(personal, jpeg)
        self.assertIn('id="jot-f.consent-hint"', page.text)
        self.assertEqual(self.filed(), [])
        kept = page.forms[0].fields["photo"][0].encode()
        page = self.post({**personal, "f.consent": "1"}, kept, magick("convert", "rose:", "png:-"))
        ticket, = self.filed()
        self.assertIn("/T/%s." % ticket, page.location)
        self.assertEqual(self.count_photos(ticket), 2)
        self.assertNotIn("13800001234", str(self.hub.rows("SELECT body FROM op")))
        self.assertNotIn("<img src=x", self.staff.ask("/counter/matter/" + ticket)[1])

    def test_repeating_and_joining(self):
        jpeg, once = pathlib.Path(self.photo).read_bytes(), {**HOLE, "nonce": "ab" * 16}
        self.assertEqual([self.post(once, jpeg).status for _ in range(2)], [303, 303])
        ticket, = self.filed()
        self.assertEqual(self.count_photos(ticket), 1)
        self.assertIn(("join", ticket), self.post(HOLE).forms[0].buttons)
        for _ in range(2):
            self.assertIn("joined=1",
                          self.post({**HOLE, "join": ticket, "nonce": "cd" * 16}).location)
        self.assertEqual(len(self.hub.rows("SELECT op FROM sighting WHERE ticket = ?", ticket)), 2)
        self.assertEqual(self.post({**HOLE, "join": next(iter(self.slips))}).status, 422)
        self.assertEqual(self.filed(), [ticket])
        for different in ({"f.a.passable": "no"}, {"f.a.what": "puddle"}, {"join": "own"}):
            self.assertIn("/T/", self.post({**HOLE, **different}).location, different)

        # After the request has been settled, the same form reports the problem anew.
        once, count = {**once, "join": "own"}, len(self.filed())
        self.assertIn(ticket, self.post(once, jpeg).location)
        for words in (["take"], ["done", "--note", "填好了"]):
            self.hub.ctl("request", ticket, *words, "--by", "wang")
        for angle in range(0, 12, 3):  # Further photos go to the new request, until it has nine.
            page = self.post(once, *(magick("convert", "rose:", "-rotate", str(angle + i), "png:-")
                                     for i in range(3)))
        again, = self.filed()[count:]
        self.assertEqual(self.count_photos(again), 9)
        self.assertIn("有 3 张照片没有加上", self.follow(page).text)

    def test_danger_is_never_joined(self):
        def send(trapped, **more):
            return self.post({"f.a.place.at": HOLE["f.a.place.at"], "f.a.depth": "knee",
                              "f.a.trapped": trapped, **more}, path=self.path + "/flood")

        send("nobody")
        first, = self.filed()
        self.assertIn(("join", first), send("nobody").forms[0].buttons)
        self.assertIn("请马上打 119", self.follow(send("somebody")).text)
        self.assertIn("/T/", send("somebody", join=first).location)
        self.assertCountEqual([row["urgency"] for row in self.hub.report("request")
                               if row["kind"] == "flood"], ["now", "rescue", "rescue"])

    def test_staff_learn_of_a_new_photo(self):
        jpeg, png = pathlib.Path(self.photo).read_bytes(), magick("convert", "rose:", "png:-")
        robot = self.enterContext(MessagingServer(now=self.stage.clocks.now)).add("wecom")
        self.add_channel("--kind", "wecom", "--url", robot.url)
        Officer(self.hub)
        path = "/T/" + self.post(HOLE, jpeg).location.split("/T/")[1]
        ticket, = self.filed()

        def look():
            return (self.staff.ask("/counter/matter/" + ticket)[1].count("发来了照片"),
                    "有新照片" in self.staff.ask("/counter/requests")[1])

        self.hub.ctl("request", ticket, "take", "--by", "liu")
        self.assertEqual(look(), (1, False))
        self.assertEqual(self.post({"move": "visitor_photo"}, jpeg, png, path=path).status, 303)
        self.assertEqual(look(), (2, True))
        self.stage.clocks.pass_s(3 * 60)
        post, = robot.wait_for(1, lambda post: "居民补了照片" in post.text, PATIENCE_S)
        self.assertRegex(post.text, "刘姐.*居民补了照片")
        self.hub.ctl("request", ticket, "work", "--by", "liu")
        self.assertEqual(look(), (2, False))
        self.hub.ctl("rebuild")

    def edit(self, name, old, new):
        file = self.content / name
        text = file.read_text("utf-8")
        self.assertIn(old, text)
        file.write_text(text.replace(old, new), "utf-8")

    def publish(self):
        self.hub.ctl("load", str(self.content))

    def test_a_report_is_filed_when_no_code_can_come(self):
        texts = self.ask_for_codes()
        personal = {**HOLE, "f.name": "王", "f.consent": "1", "join": "own"}
        landline = {**personal, "phone": "01065529988"}
        self.assertIn('name="code.to" value="01065529988"', self.post(landline).text)
        self.assertEqual(self.filed(), [])
        self.assertIn("unconfirmed",
                      self.post({**landline, "code.to": landline["phone"]}).location)

        texts.usual = Refuse("isv.AMOUNT_NOT_ENOUGH")
        self.assertIn("还差一步", self.post({**personal, "phone": "13800001234"}).text)
        wait_until(lambda: "不用等短信" in self.ask(self.path + "/road").text, "the form to say so")
        for phone in ("13800001234", "13900001234"):
            self.assertIn("unconfirmed", self.post({**personal, "phone": phone}).location)
        self.assertEqual((len(self.filed()), len(texts.tries)), (3, 1))
        self.assertIn("验证码短信现在发不出去", self.staff.ask("/counter/ledger/phone-pages")[1])

    def test_a_danger_needs_no_code(self):
        """A report of danger needs no confirmation code by text message, and may be sent more often
        from one phone number than the limit for other requests allows."""
        texts = self.ask_for_codes()
        flood = {"f.a.place.at": HOLE["f.a.place.at"], "f.a.depth": "knee", "f.name": "王",
                 "phone": "13800001234", "f.consent": "1", "join": "own"}
        for count in range(1, 13):
            page = self.post({**flood, "f.a.trapped": "somebody"}, path=self.path + "/flood")
            self.assertEqual((page.status, len(self.filed())), (303, count))
        self.assertEqual(texts.tries, [])
        page = self.post({**flood, "f.a.trapped": "nobody"}, path=self.path + "/flood")
        self.assertIn('name="code"', page.text)

    def test_confirmation_code(self):
        texts = self.ask_for_codes()
        self.assertEqual(self.post(HOLE).status, 303)
        first, = self.filed()
        personal = {**HOLE, "phone": "13800001234", "f.name": "王", "f.consent": "1"}
        self.assertIn("joined=1", self.post({**HOLE, "join": first}).location)
        self.assertIn("收不到验证码",
                      self.post({**personal, "join": "own", "phone": "01065529988"}).text)

        page = self.post({**personal, "join": "own"}, pathlib.Path(self.photo).read_bytes())
        self.assertEqual(page.status, 200)
        self.assertIn('name="join" value="own"', page.text)
        for kept in ('value="hole" checked', 'value="13800001234"'):
            self.assertIn(kept, page.text)
        text, = texts.wait_for(1, lambda text: text.phone == personal["phone"], PATIENCE_S)
        code, photo = text.variables["code"], page.forms[0].fields["photo"][0].encode()
        hidden = re.findall(r'<input type="hidden" name="([^"]+)" value="([^"]*)"', page.text)
        again = {**personal, **dict(hidden), "join": "own"}
        self.assertIn("验证码不对",
                      self.post({**again, "code": "%06d" % (int(code) ^ 1)}, photo).text)
        self.assertEqual((self.post(again, photo).status, self.filed()), (422, [first]))
        self.assertEqual([self.post({**again, "code": code}, photo).status for _ in range(2)],
                         [303, 303])
        _, second = self.filed()
        self.assertEqual((self.count_photos(second), len(texts.messages)), (1, 1))

    def test_nights_and_holidays(self):
        morning = self.stage.clocks.now()

        def read(kind, moment):
            self.stage.clocks.pass_s(self.stage.clocks.seconds_until(moment))
            text = self.ask(self.path + "/" + kind + "?lang=en").text
            return re.findall(r"come within \d+|Nobody is on duty\.[^<]*", text)

        warning = ["Nobody is on duty. If urgent, call 000-0102"]
        night = morning.replace(hour=23)
        holiday = datetime.datetime(2027, 2, 5, 10, tzinfo=morning.tzinfo)
        self.assertEqual(read("flood", morning), ["come within 30"])
        self.assertEqual(read("flood", night), warning)
        home = self.ask("/S/demo?lang=en").text
        self.assertIn("Nobody is on duty now", home)
        self.assertIn('href="tel:000-0102"', home)
        self.assertNotIn(warning[0], read("street-light", night))
        self.assertEqual(read("flood", holiday), warning)
        sent = self.post({**HOLE, "f.a.passable": "no"})
        self.assertNotIn("最晚", self.follow(sent).text)
        self.assertIn('<a class="whole" href="tel:000-0102"', self.follow(sent).text)
        robot = self.enterContext(MessagingServer(now=self.stage.clocks.now)).add("wecom")
        self.add_channel("--kind", "wecom", "--url", robot.url, "--station", "demo")
        self.assertEqual(read("flood", holiday), ["come within 30"])

    def test_removed_content(self):
        paths = [self.make_poster("/estate/wanghe", "at.5")[1],
                 self.make_poster("/estate/theatre", "at.1")[1]]
        forms = [self.ask(path + "/road") for path in paths]
        for form in forms:
            self.assertIn('class="filled"', form.text)
        self.edit("demo/places.yaml", "5, units: 2, floors: 18", "4, units: 2, floors: 18")
        self.edit("demo/places.yaml", "  - {id: theatre,", "#")
        self.edit("demo/maps.yaml", " theatre,", "")
        self.edit("requests.yaml", "by_phone: true\n    icon: flood", "icon: flood")
        self.publish()
        for path, form in zip(paths, forms):
            self.assertNotIn('class="filled"', self.ask(path + "/road").text)
            place = {name: values[0] for name, values in form.forms[0].fields.items()
                     if name.startswith("f.a.place") and values}
            page = self.post({**HOLE, "f.a.place.at": "", **place}, path=path + "/road")
            self.assertEqual(page.status, 422)
        self.assertIn("没有提交", self.post(HOLE, path=self.path + "/flood").text)
        self.assertEqual(self.filed(), [])
        self.assertEqual(self.post(HOLE, path=paths[1] + "/road").status, 303)
        self.assertIn("estate/theatre/1", self.staff.ask(POSTERS)[1])


class KioskTest(ReportTest):
    def print_card(self, kiosk):
        """Prints a rider's card at the kiosk, and returns the link for phones, which is printed
        after the card."""
        count = len(kiosk.slips())
        kiosk.tap("visitor.rider")
        card = Rider(kiosk).get_card()
        kiosk.tap("card.link")
        slip = wait_until(lambda: kiosk.slips()[count + 1:], "the link")[0]
        kiosk.wait_handed_over()
        kiosk.end_visit()
        if os.environ.get("YIZHAN_SHOTS"):
            magick("convert", "-", os.path.join(os.environ["YIZHAN_SHOTS"], "card-%d.png" % count),
                   given=slip.pbm())
        self.assertEqual(kiosk.slips()[count].qr_texts(), [card])
        other, = slip.qr_texts()
        return other

    def test_a_phones_ticket_at_night(self):
        clocks = self.stage.clocks
        clocks.pass_s(clocks.seconds_until(clocks.now().replace(hour=23)))
        path = self.post({**HOLE, "f.a.passable": "no"}).location.split("?")[0]
        kiosk = self.stage.start_kiosk(content=str(self.content))
        warning = "还没联系上值班员"
        kiosk.scan_until(self.url + path[path.index("/T/"):], lambda tree: tree.screen == "ticket")
        kiosk.wait(lambda tree: warning in tree.text())
        if os.environ.get("YIZHAN_SHOTS"):
            kiosk.screenshot(os.path.join(os.environ["YIZHAN_SHOTS"], "night-ticket.png"))
        self.hub.ctl("request", *self.filed(), "take", "--by", "liu")
        kiosk.wait(lambda tree: "有人管了" in tree.text() and warning not in tree.text())

    def test_riders_card(self):
        kiosk = self.stage.start_kiosk(content=str(self.content))
        link = self.print_card(kiosk)
        self.assertTrue(link.startswith(self.url.upper() + "/R/"), link)
        path = link[len(self.url):]
        self.assertEqual(self.post(HOLE).status, 303)
        self.assertNotIn("路面有坑", self.ask(path).text)
        self.assertEqual(self.post({**HOLE, "join": "own"}, path=path + "/road").status, 303)
        self.assertEqual(self.ask(path).text.count("路面有坑"), 1)

        newer = self.print_card(kiosk)[len(self.url):]
        self.assertEqual((self.ask(path).status, self.ask(newer).status), (200, 200))
        kiosk.scan(*kiosk.slips()[-4].qr_texts())
        for what in ("rider.reports", "card.end", "submit", *(f"key.{one}" for one in RIDER_PHONE),
                     "submit"):
            kiosk.tap(what)
        kiosk.wait_handed_over()
        self.assertEqual((self.ask(path).status, self.ask(newer).status), (410, 200))

        self.hub.stop()
        self.hub.inside = []
        self.hub.start()
        kiosk.stop()
        kiosk.start()
        kiosk.wait_online()
        self.assertEqual(self.print_card(kiosk), "https://example.org/report")


class BrowserTest(ReportTest):
    def resize(self, browser, width):
        browser.ask("Emulation.setDeviceMetricsOverride", width=width, height=844,
                    deviceScaleFactor=1, mobile=False)

    def show(self, browser, name):
        for width in (320, 390):
            self.resize(browser, width)
            self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), width, name)
            if os.environ.get("YIZHAN_SHOTS"):
                browser.screenshot(os.path.join(os.environ["YIZHAN_SHOTS"],
                                                "report-%s-%d.png" % (name, width)))

    def take_photo(self, browser, selector):
        """Puts the test photo into the file input. That counts as two taps, for opening the camera
        and taking the picture."""
        node = browser.ask("Runtime.evaluate", expression="document.querySelector(%r)" % selector)
        browser.ask("DOM.setFileInputFiles", objectId=node["result"]["objectId"],
                    files=[self.photo])
        browser.clicks += 2

    def report(self, browser, has_scripts):
        check = self.check_page if has_scripts else (
            lambda browser, name: self.show(browser, "plain-" + name))
        browser.ask("Emulation.setScriptExecutionDisabled", value=not has_scripts)
        browser.open(self.url + self.path)
        browser.wait_for(".kinds")
        check(browser, "kinds")
        browser.clicks = 0
        browser.follow("a[href$='/road']")
        browser.click("[value=hole]")
        browser.click("[name='f.a.passable'][value=%s]" % ("yes" if has_scripts else "no"))
        self.take_photo(browser, ".add input" if has_scripts else "[name=photo]")
        if has_scripts:
            browser.wait_for(".photos img")
            browser.value("window.isLeft = true")
            browser.ask("Page.reload")
            browser.wait("!window.isLeft && document.querySelector('.photos img')")
        check(browser, "form")
        browser.follow("form > button.primary")
        self.assertLessEqual(browser.clicks, 6)
        ticket = self.filed()[-1]
        self.assertIn("/T/%s." % ticket, browser.value("location.href"))
        self.assertEqual(self.count_photos(ticket), 1)
        return ticket

    def test_a_report_is_filed_although_its_reporter_only_waits(self):
        texts = self.ask_for_codes()
        texts.usual = Refuse("isv.AMOUNT_NOT_ENOUGH")
        browser = self.open_browser()
        browser.open(self.url + self.path + "/road")
        browser.wait_for("form.scripted")
        self.take_photo(browser, ".add input")
        browser.wait_for(".photos img")
        for selector in ("[value=hole]", "[name='f.a.passable'][value=yes]", ".contact summary",
                         "[name='f.consent']", "[name=phone]"):
            browser.click(selector)
        browser.type("13800001234")
        browser.click("[name='f.name']")
        browser.type("王")
        browser.click("form > button.primary")
        browser.wait("location.search.includes('unconfirmed')")
        ticket, = self.filed()
        self.assertEqual((self.count_photos(ticket), len(texts.tries)), (1, 1))
        self.assertIn("不用再等短信", browser.text())
        self.show(browser, "unconfirmed")

    def test_pothole(self):
        browser = self.open_browser()
        tickets = [self.report(browser, has_scripts) for has_scripts in (True, False)]
        self.assertEqual(len(set(tickets)), 2)
        browser.back()  # Scripts are still off.
        browser.follow("form > button.primary")
        self.assertEqual(self.filed(), tickets)
        self.assertIn("/T/%s." % tickets[1], browser.value("location.href"))
        browser.ask("Emulation.setScriptExecutionDisabled", value=False)
        browser.open(self.url + self.path + "/road?lang=en")
        browser.wait_for("form.scripted")
        self.assertFalse(browser.value("!!document.querySelector('input:checked, .photos img')"))
        browser.value("""document.forms[0].insertAdjacentHTML("beforeend",
            '<input type="hidden" name="code.at" value="1">')""")
        browser.click("[value=hole]")
        self.assertRegex(browser.value("Object.values(sessionStorage).join()"),
                         r"^(?!.*code\.at).*hole")
        browser.follow("form > button.primary")
        browser.wait_for(".notice.bad")
        self.check_page(browser, "mistake")
        browser.click("[name='f.a.passable'][value=yes]")
        browser.follow("form > button.primary")
        self.check_page(browser, "alike")
        browser.follow("#alike button")
        self.assertIn("added your report", browser.text())

        browser.open(self.page + "/counter")
        self.sign_in(browser, Officer(self.hub))
        browser.open(self.page + POSTERS + "/sheet/" + self.poster)
        browser.wait_for(".poster")
        self.check_page(browser, "poster")
        for ticket, has_scripts in zip(tickets, (True, False)):
            browser.ask("Emulation.setScriptExecutionDisabled", value=not has_scripts)
            browser.open(self.page + "/counter/matter/" + ticket)
            browser.follow(".actions button.primary")
            browser.wait_for("#photos img")
            browser.follow("main a[href$='/done']")
            browser.follow(".dock button")
            browser.wait_for("#photos")
            self.assertEqual(self.state(ticket), "done")


if __name__ == "__main__":
    ending.main()
