"""A leak goes from a real kiosk to a repairer and back, in Chromium at the size of a phone.

With YIZHAN_SHOTS=DIR each page leaves its picture there."""

import base64
import os
import pathlib
import subprocess
import unittest

from job_scene import OWNERS, PHONE, PLUMBER, ROOM, JobTest

from forms import FormTest

SIZE = (390, 844)
RESULT = "换了接头，不漏了。<img src=x>"


class BrowserTest(JobTest, FormTest):
    has_scripts = True

    def fill_form(self, kiosk):
        for what in ("menu.request", "item.home-repair", "item.go", "field.what.leak", "form.next",
                     "field.when.2", "form.next", "place.fangji", "place.3",
                     "place.2", "place." + ROOM):
            tree = kiosk.tap(what)
        self.assertEqual(tree.screen, "contact", str(tree))

    def file_leak(self):
        self.resident, self.ticket = FormTest.file(self, self.kiosk)
        self.kiosk.end_visit()
        self.hub.wait_report("request", ticket=self.ticket)

    def open(self, address):
        self.browser.value("window.isLeft = true")
        self.browser.open(address)
        self.browser.wait("!window.isLeft")

    def open_request(self):
        self.open(self.page + "/counter/matter/" + self.ticket)

    def keep_picture(self, name):
        folder = os.environ.get("YIZHAN_SHOTS")
        if folder:
            self.browser.screenshot("%s/job-%s-%d.png" % (folder, name, self.has_scripts))

    def check(self, name):
        """The axe-core accessibility check runs only while scripts are on, because it needs
        them."""
        self.keep_picture(name)
        self.assertLessEqual(self.browser.value("document.documentElement.scrollWidth"), SIZE[0])
        if self.has_scripts:
            self.check_with_axe(self.browser, name)

    def check_in_english(self, name):
        self.browser.follow("header a[lang=en]")
        self.assertIn("A leak", self.browser.text())
        self.check(name + "-en")
        self.browser.follow("header a[lang=zh-CN]")

    def assert_private(self):
        page = self.browser.value("document.body.innerText").replace(" ", "").replace("-", "")
        for private in (PHONE, ROOM + "室", "王女士", self.ticket):
            self.assertNotIn(private, page)

    def pass_on(self, party):
        self.open_request()
        before = self.browser.clicks
        self.browser.follow("main a[href$='/transfer']")
        self.browser.click("[value='job:%s']" % party)
        self.browser.follow(".dock .primary")
        self.assertEqual((self.job_states(self.ticket)[-1], self.browser.clicks - before),
                         ("passed", 3))

    def print_slip(self):
        """Opens the job slip in its print layout, and returns what zbar reads from its QR code."""
        browser, picture = self.browser, pathlib.Path(self.stage.folder, "slip.png")
        self.assertIn("还没给对方发消息", browser.text())
        self.check("request")
        browser.follow("#job a[href*='/job_slip/']")
        self.check("slip")
        shared = browser.value("document.getElementById('job-link').innerText")
        browser.ask("Emulation.setEmulatedMedia", media="print")
        self.assert_private()
        self.assertNotIn(shared, browser.text())
        self.assertIn("正在漏水", browser.text())
        self.keep_picture("paper")
        picture.write_bytes(base64.b64decode(browser.ask("Page.captureScreenshot")["data"]))
        browser.ask("Emulation.setEmulatedMedia", media="")
        code = subprocess.run(["zbarimg", "-q", "--raw", "--nodbus", picture], capture_output=True,
                              text=True, check=True).stdout.strip()
        self.assertEqual(code, shared)
        return code

    def assert_ended(self, link, words):
        self.open(link)
        self.assertIn(words, self.browser.text())
        for told in ("漏水", "纺机", "小修"):
            self.assertNotIn(told, self.browser.text())
        self.assertEqual(self.browser.value("document.forms.length"), 0)

    def decline(self, link):
        browser = self.browser
        self.open(link)
        self.assertIn(OWNERS, browser.text())
        browser.follow(".dock a")
        browser.click("[name=why][value='2']")
        self.check("decline")
        browser.follow(".dock .primary")
        self.assertIn("已经退回驿站", browser.text())
        self.check("declined")
        self.open_request()
        self.assertIn("是住户自家的设施", browser.text())
        self.open(self.resident)
        self.assertIn("这件事回到了驿站", browser.text())

    def stay_silent_and_lose_it(self, link):
        self.open(link)
        self.stage.clocks.pass_s(61 * 60)
        self.open(self.page + "/counter")
        if not self.browser.value("!!document.querySelector('body.staff')"):
            self.sign_in(self.browser, self.head)
        self.open_request()
        self.assertIn("对方到现在还没接单", self.browser.text())
        self.browser.click("#job summary")
        self.browser.follow("#job form:has([value=job_recall]) button")
        self.assert_ended(link, "不用再按这张单去办了")

    def accept(self, link):
        browser = self.browser
        self.open(link)
        for told in (PLUMBER, "正在漏水", "纺机新村", "接单后，可以看居民的电话"):
            self.assertIn(told, browser.text())
        self.assert_private()
        self.check_in_english("passed")
        browser.click("[name=until]")
        self.check("passed")
        browser.follow(".dock .primary")
        self.assertEqual(self.job_states(self.ticket)[-1], "accepted")
        self.assert_private()
        self.check("accepted")
        self.check_in_english("accepted")
        browser.follow("#look")
        browser.wait_for("#contact a[href='tel:%s']" % PHONE)
        self.assertIn(ROOM + "室", browser.text().replace(" ", ""))
        self.check("contact")

    def finish(self):
        browser = self.browser
        field = browser.ask("Runtime.evaluate", expression="document.querySelector(%r)"
                            % (".add input" if self.has_scripts else ".plain [type=file]"))
        browser.ask("DOM.setFileInputFiles", files=[self.photo],
                    objectId=field["result"]["objectId"])
        if self.has_scripts:
            browser.wait_for(".photo-field img")
        browser.click("[name=note]")
        browser.type(RESULT)
        browser.follow(".dock .primary")
        browser.wait("document.querySelector('#report img')?.naturalWidth === 960")
        self.assert_private()
        self.check("finished")
        self.assertEqual(self.hub.report("request", ticket=self.ticket)[0]["state"], "taken")

    def confirm(self):
        browser = self.browser
        self.open(self.resident)
        self.assertIn(RESULT, browser.text())
        browser.wait("document.querySelector('.photos a img')?.naturalWidth === 960")
        browser.click("[name=rating][value='5']")
        browser.follow(".rating button")
        self.assertEqual(self.hub.report("request", ticket=self.ticket)[0]["state"], "confirmed")

    def mend(self):
        self.pass_on("plumber")
        self.browser.follow("form:has([value='partner.plumber']) [value=yes]")
        link = self.print_slip()
        self.accept(link)
        self.finish()
        self.confirm()
        self.assert_ended(link.lower() + "。", "已经确认办好了")
        self.hub.ctl("request", self.ticket, "redo", "--by", "wang", "--note", "又漏了")
        self.assert_ended(link, "驿站重新办了")

    def read_at_the_kiosk(self, words):
        tree = self.kiosk.scan_until(self.resident, lambda tree: words in tree.text())
        self.kiosk.end_visit()
        return tree.text()

    def run_late_and_refer(self):
        browser = self.browser
        self.open_request()
        browser.follow("[value=take] ~ .primary")
        self.open(self.resident)
        self.assertIn("已经有人接了", browser.text())
        self.stage.clocks.pass_s(5 * 3600)
        self.open(self.resident)
        self.assertIn("已经超过约定时间", browser.text())
        self.assertNotIn("已经有人接了", browser.text())
        self.open(self.page + "/counter")
        if not browser.value("!!document.querySelector('body.staff')"):
            self.sign_in(browser, self.head)
        self.open(self.page + "/counter/matter/%s/refer" % self.ticket)
        browser.click("main [name=note]")
        browser.type("请找自来水公司")
        browser.follow(".dock .primary")
        self.assertIn("已结束：不归驿站办", browser.text())

    def test_from_the_kiosk_to_the_confirmation(self):
        self.begin_station()
        self.kiosk = self.stage.start_kiosk()
        self.browser = self.open_browser()
        self.sign_in(self.browser, self.head)
        self.browser.ask("Emulation.setDeviceMetricsOverride", width=SIZE[0], height=SIZE[1],
                         deviceScaleFactor=1, mobile=False)
        self.file_leak()
        self.mend()
        self.file_leak()
        self.run_late_and_refer()

        self.has_scripts = False
        self.browser.ask("Emulation.setScriptExecutionDisabled", value=True)
        self.file_leak()
        self.assertIn("人工免费", self.read_at_the_kiosk("经过"))
        self.pass_on("owners")
        self.assertNotIn("人工免费", self.read_at_the_kiosk(OWNERS))
        self.kiosk.stop()
        self.decline(self.print_slip())
        self.pass_on("plumber")
        earlier = self.print_slip()
        self.stay_silent_and_lose_it(earlier)
        self.mend()
        self.assert_ended(earlier, "不用再按这张单去办了")
        self.assertEqual(self.job_states(self.ticket), ["declined", "recalled", "confirmed"])


if __name__ == "__main__":
    unittest.main()
