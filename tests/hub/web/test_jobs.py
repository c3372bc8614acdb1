"""A request is passed to a party that only answers the telephone, and is followed until it is
confirmed: at the PC, on an officer's phone without scripts, at a kiosk and on the resident's phone.

With YIZHAN_SHOTS=DIR each page leaves its picture there."""

import http.server
import json
import os
import shutil
import threading

from pages import PageTest
from hub.web.test_officer import make_photo

import ending
from stage import CONTENT, PATIENCE_S, wait_until

PC, PHONE = (1366, 768), (390, 844)
PARTNER = "学府苑物业"
PARTNERS = """partners:
  - {id: estate, icon: building, name: {zh: %s, en: Estate office}, phone: 000-0201}
  - {id: plumber, icon: building, name: {zh: 水电维修, en: Plumber}, phone: "13800000009"}
""" % PARTNER
WORDS, OFFICE, REASON, RESULT = "三楼东户的软管", "郑师傅的铺子", "不修水管的", "换了整根软管"


class Robot(http.server.BaseHTTPRequestHandler):
    """A mock group chat bot. It waits until the test lets it respond, and then sends its server's
    `code` as the error code."""

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.server.may_answer.wait(PATIENCE_S)
        answer = json.dumps({"errcode": self.server.code}).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer)

    def log_message(self, *_):
        pass


class JobsTest(PageTest):
    def test_jobs(self):
        content = shutil.copytree(CONTENT, os.path.join(self.stage.folder, "content"))
        with open(os.path.join(content, "demo", "partners.yaml"), "w", encoding="utf-8") as file:
            file.write(PARTNERS)
        self.begin(count=5, content=content, options=["--phones", "on"])
        self.kiosk = self.stage.start_kiosk()
        self.browser = self.open_browser()
        self.sign_in(self.browser, self.head)
        kinds = {row["ticket"]: row["kind"] for row in self.hub.report("request")}
        first, second, third = [ticket for ticket in self.slips if kinds[ticket] != "legal"][:3]
        self.resize(PC)
        self.open("/matter/%s/transfer" % self.hub.report("request", kind="legal")[0]["ticket"])
        self.assertIn("谁都可以接", self.browser.text())
        self.assertNotIn(PARTNER, self.browser.text())
        self.pass_on(first)
        self.decline_and_pass_elsewhere(first)
        self.finish(first)
        self.confirm_on_her_phone(first)
        self.refer(third)
        self.reopen_the_referral(third)
        self.follow_the_message(third)
        self.resize(PHONE)
        self.browser.ask("Emulation.setScriptExecutionDisabled", value=True)
        self.pass_on(second)
        self.dispute_and_confirm_at_the_kiosk(second)
        stored = repr(self.hub.rows("SELECT body FROM op") + self.hub.rows("SELECT * FROM job")
                      + self.hub.rows("SELECT * FROM job_step"))
        self.assertIn("job_finish", stored)
        for typed in (WORDS, OFFICE, REASON, RESULT):
            self.assertNotIn(typed, stored)

    def resize(self, size):
        self.size = size
        self.browser.ask("Emulation.setDeviceMetricsOverride", width=size[0], height=size[1],
                         deviceScaleFactor=1, mobile=False)

    def open(self, path, root=None):
        self.browser.value("window.isLeft = true")
        self.browser.open((root or self.page + "/counter") + path)
        self.browser.wait("!window.isLeft")

    def check(self, name):
        folder = os.environ.get("YIZHAN_SHOTS")
        if folder:
            self.browser.screenshot(os.path.join(folder, "jobs-%s-%d.png" % (name, self.size[0])))
        self.assertLessEqual(self.browser.value("document.documentElement.scrollWidth"),
                             self.size[0], name)
        if self.size == PC:
            self.check_with_axe(self.browser, name)

    def row(self, ticket):
        row, = self.hub.report("request", ticket=ticket)
        return row["state"], row["passed_on"]

    def fill(self, name, text):
        self.browser.click("main [name=%s]" % name)
        self.browser.type(text)

    def enter(self, step):
        self.browser.click("#job summary")
        if self.size == PC:
            self.browser.wait("document.querySelector('#job .menu ul')"
                              ".getBoundingClientRect().bottom <= innerHeight")
        self.browser.follow("#job a[href$='/job_%s']" % step)

    def send(self):
        self.browser.follow(".dock .primary")

    def pass_on(self, ticket):
        browser = self.browser
        self.open("/matter/" + ticket)
        before = browser.clicks
        browser.follow(".actions a[href$='/transfer']")
        browser.click("[value='job:estate']")
        self.check("pass")
        self.send()
        self.assertEqual((self.row(ticket), browser.clicks - before), (("taken", "passed"), 3))
        self.assertIn("驿站由wang跟进", browser.text())
        self.check("passed")
        self.assertIn("还没给对方发消息", browser.text())
        self.assertIn("000-0201", browser.text())
        told = self.hub.get("/T/" + self.slips[ticket])[1]
        self.assertIn("已转给" + PARTNER + "，等对方回话", told)
        self.assertIn("驿站在管了", told)
        self.assertNotIn("有人管了", told)
        self.assertNotIn(PARTNER, self.hub.get("/T/" + ticket)[1])

    def decline_and_pass_elsewhere(self, ticket):
        browser = self.browser
        browser.click("#job summary")
        browser.follow("#job [value=job_remind] ~ button")
        self.assertIn("催过 1 次", browser.text())
        self.enter("decline")
        self.fill("note", REASON)
        self.send()
        self.assertIn(REASON, browser.text())
        self.assertNotIn(REASON, self.hub.get("/T/" + self.slips[ticket])[1])
        for path in ("", "/requests?view=back"):
            self.open(path)
            self.assertIn("对方退回了", browser.text())
            self.check("back" + path[1:9])
        self.open("/matter/" + ticket)
        browser.follow(".actions a[href$='/transfer']")
        browser.click("[value='job:']")
        self.fill("desk", OFFICE)
        self.fill("words", WORDS)
        self.send()
        self.assertEqual(browser.value("document.querySelector('.actions .primary').innerText"),
                         "记下对方接单了")
        browser.follow(".actions .primary")
        browser.click("[name=until]")
        self.send()
        self.assertIn(OFFICE + "在办", browser.text())
        self.assertIn(WORDS, browser.text())
        self.check("accepted")
        told = self.hub.get("/T/" + self.slips[ticket])[1]
        self.assertIn("前来", told)
        self.assertNotIn(OFFICE, told)

    def finish(self, ticket):
        browser, photo = self.browser, os.path.join(self.stage.folder, "photo.jpg")
        make_photo(photo)
        self.enter("finish")
        field = browser.ask("Runtime.evaluate", expression="document.querySelector('.add input')")
        browser.ask("DOM.setFileInputFiles", files=[photo], objectId=field["result"]["objectId"])
        browser.wait_for(".photo-field img")
        self.fill("note", RESULT)
        self.send()
        browser.wait_for("#photos img")
        self.assertEqual(self.row(ticket), ("taken", "finished"))
        self.check("finished")
        browser.switch_language()
        self.check("finished-en")
        browser.switch_language()

    def confirm_on_her_phone(self, ticket):
        browser = self.browser
        self.resize(PHONE)
        self.open("/T/" + self.slips[ticket], self.hub.url)
        self.assertIn(RESULT, browser.text())
        self.check("resident")
        browser.click("[name=rating][value='5']")
        browser.follow(".rating button")
        self.assertEqual(self.row(ticket), ("confirmed", None))
        self.assertEqual(self.hub.report("request", ticket=ticket)[0]["closed_at"],
                         self.hub.report("job", state="confirmed")[0]["finished_at"])
        self.resize(PC)

    def refer(self, ticket):
        self.open("/matter/" + ticket)
        self.browser.click(".actions summary")
        self.browser.follow("a[href$='/refer']")
        self.fill("note", "请找供电所")
        self.check("refer")
        self.send()
        row, = self.hub.report("request", ticket=ticket)
        self.assertEqual((row["state"], row["referred"]), ("refused", 1))
        told = self.hub.get("/T/" + self.slips[ticket])[1]
        self.assertIn("不归驿站办", told)
        self.assertIn("请找供电所", told)
        self.assertNotIn("没能办", told)

    def reopen_the_referral(self, ticket):
        self.open("/T/" + self.slips[ticket], self.hub.url)
        self.browser.click("#reopen summary")
        self.browser.click("[name=why][value='2']")
        self.browser.follow("#reopen button")
        self.assertEqual(self.hub.report("request", ticket=ticket)[0]["referred"], 0)
        told = self.hub.get("/T/" + self.slips[ticket])[1]
        self.assertIn("不归驿站办", told)
        self.assertNotIn("没能办", told)

    def start_robot(self):
        robot = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Robot)
        robot.code, robot.may_answer = 0, threading.Event()
        threading.Thread(target=robot.serve_forever, daemon=True).start()
        self.addCleanup(robot.server_close)
        self.addCleanup(robot.shutdown)
        self.addCleanup(robot.may_answer.set)
        self.hub.ctl("channel", "add", "--id", "theirs", "--kind", "wecom", "--partner", "plumber",
                     "--url", "http://127.0.0.1:%d/" % robot.server_port)
        return robot

    def pass_to(self, ticket, party):
        self.open("/matter/%s/transfer" % ticket)
        self.browser.click("[value='job:%s']" % party)
        self.send()

    def expect_reach(self, ticket, states, words):
        """Waits until the newest message to a partner is in one of these states, and checks the
        request's page."""
        newest = "SELECT state FROM notification WHERE topic = 'job' ORDER BY id DESC LIMIT 1"
        wait_until(lambda: any(row["state"] in states for row in self.hub.rows(newest)), words)
        self.open("/matter/" + ticket)
        self.assertIn(words, self.browser.value("document.getElementById('reach').textContent"))
        self.check(states[0])

    def follow_the_message(self, ticket):
        robot = self.start_robot()
        self.pass_to(ticket, "plumber")
        self.expect_reach(ticket, ("queued", "sending"), "已排上队")
        robot.may_answer.set()
        self.expect_reach(ticket, ("sent",), "给对方发了消息")
        self.assertEqual(
            self.browser.value("document.querySelector('#job [href=\"tel:13800000009\"]')"
                               ".textContent").strip(), "138 0000 0009")
        robot.code = 93000  # This error code means that the bot was removed from its group.
        self.pass_to(ticket, "estate")
        self.pass_to(ticket, "plumber")
        self.expect_reach(ticket, ("failed",), "消息可能没发到")
        self.resize(PHONE)
        self.open("/T/" + self.slips[ticket], self.hub.url)
        self.check("waiting")
        self.open("/T/%s?lang=en" % self.slips[ticket], self.hub.url)
        self.check("waiting-en")
        tree = self.kiosk.scan_until(self.slips[ticket], lambda tree: "已转给水电维修" in tree.text())
        self.assertIn("不归驿站办", tree.text())
        self.assertIn("驿站在管了", tree.text())
        self.assertNotRegex(tree.text(), "没能办|有人管了")
        self.kiosk.end_visit()

    def dispute_and_confirm_at_the_kiosk(self, ticket):
        browser, kiosk = self.browser, self.kiosk
        self.enter("finish")
        self.send()
        self.check("finished")
        browser.follow(".actions a[href$='/redo']")
        browser.click("[name=why][value='1']")
        self.send()
        self.assertIn("时限不变", browser.text())
        self.assertEqual(self.row(ticket), ("taken", "passed"))
        self.enter("finish")
        self.send()
        kiosk.scan_until(self.slips[ticket], lambda tree: PARTNER + "说已经办好了" in tree.text())
        if os.environ.get("YIZHAN_SHOTS"):
            kiosk.screenshot(os.path.join(os.environ["YIZHAN_SHOTS"], "jobs-kiosk.png"))
        kiosk.tap("ticket.confirm")
        self.hub.wait_report("request", ticket=ticket, state="confirmed")


if __name__ == "__main__":
    ending.main()
