"""A request is passed to a party that only answers the telephone, and is followed until it is
confirmed: at the PC, on an officer's phone without scripts, at a kiosk and on the resident's phone.

With YIZHAN_SHOTS=DIR each page leaves its picture there."""

import os
import shutil

from pages import PageTest
from test_officer import make_photo

import ending  # pages knows where these are
from stage import CONTENT

PC, PHONE = (1366, 768), (390, 844)
PARTNER = "学府苑物业"
PARTNERS = """partners:
  - {id: estate, icon: building, name: {zh: %s, en: Estate office}, phone: 000-0201}
""" % PARTNER
WORDS, OFFICE, REASON, RESULT = "三楼东户的软管", "郑师傅的铺子", "不修水管的", "换了整根软管"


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
        self.assertIn("已转给" + PARTNER, self.hub.get("/T/" + self.slips[ticket])[1])
        self.assertNotIn(PARTNER, self.hub.get("/T/" + ticket)[1])

    def decline_and_pass_elsewhere(self, ticket):
        browser = self.browser
        browser.follow("#job footer button")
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
        browser.follow("#job a[href$='/transfer']")
        browser.click("[value='job:']")
        self.fill("desk", OFFICE)
        self.fill("words", WORDS)
        self.send()
        self.enter("accept")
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
        self.assertNotIn("没能办", told)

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
