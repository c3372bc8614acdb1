"""A new hub in a real browser: the first manager starts a station, and a real kiosk serves it."""

import os
import re
import types
import unittest

from pages import PageTest

import stage  # pages has put its folder on the path
from escpos import read_codes

PC, NARROW = (1366, 900), (320, 1100)
MARKUP = "<s>\"&'"
STATION = {"name": "幸福社区驿站", "area": "东城街道幸福社区", "address": "幸福路 1 号", "phone": "问前台",
           "hours": "周一至周六 8:30–18:00", "opens": "8：30", "closes": "17:30",
           "night_phone": "139 0000 1111"}


class Setup(PageTest):
    def resize(self, size):
        self.browser.ask("Emulation.setDeviceMetricsOverride", width=size[0], height=size[1],
                         deviceScaleFactor=1, mobile=False)

    def check(self, name):
        """Checks the page with axe-core, and its width at 320 px."""
        for size in (NARROW, PC):
            self.resize(size)
            self.assertLessEqual(self.browser.value("document.documentElement.scrollWidth"),
                                 size[0], name)
            if os.environ.get("YIZHAN_SHOTS"):
                self.browser.screenshot(os.path.join(os.environ["YIZHAN_SHOTS"],
                                                     "setup-%s-%d.png" % (name, size[0])))
        self.assertFalse(self.browser.value("!!document.querySelector('main s')"), name)
        self.check_with_axe(self.browser, name)

    def fill(self, fields, row=""):
        for key, text in fields.items():
            self.browser.click("[name='f.%s%s']" % (key, row))
            self.browser.run("document.activeElement.select()")
            self.browser.type(text)

    def finish_step(self, name):
        """Checks the step in both languages, which must keep what was typed, and goes on."""
        self.browser.follow("[value=next]")
        self.assertNotIn("/" + name, self.browser.value("location.pathname"), self.browser.text())
        self.browser.follow("[value=back]")
        self.check("zh-" + name)
        self.browser.switch_language()
        self.check("en-" + name)
        self.browser.switch_language()
        self.browser.follow("[value=next]")

    def start_station(self):
        browser = self.browser
        self.fill(STATION)
        browser.follow("[value=next]")
        browser.wait("document.activeElement.matches('[name=\"f.phone\"][aria-invalid]')")
        self.check("zh-problem")
        self.fill({"phone": "010-61234567"})
        self.finish_step("station")
        self.fill({"name": "东片", "steward": "小何", "steward_phone": "139 1234 5678"}, ".0")
        self.fill({"name": MARKUP}, ".1")
        self.finish_step("grids")
        self.fill({"name": "阳光苑", "first": "9", "last": "4", "floors": "6", "rooms": "2"}, ".0")
        browser.follow("[value=next]")
        self.check("zh-estate-problem")
        self.fill({"first": "1"}, ".0")
        self.finish_step("estates")
        for key in ("series.choir", "rooms.meeting", "menus.demo-rider"):
            browser.click("[name='f.take.%s']" % key)
        self.check("zh-programmes")
        browser.follow("[value=next]")
        self.assertIn("30 分钟内有人来", browser.text())
        self.check("zh-promises")
        browser.follow("[value=next]")
        self.assertIn("“幸福社区驿站”开通了", browser.text())
        self.check("zh-done")
        browser.switch_language()
        self.check("en-done")

    def enrol_kiosk(self):
        self.browser.follow("main [href*='/admin/enrol']")
        self.browser.follow("#enrolment button")
        picture = os.path.join(self.stage.folder, "code.png")
        self.browser.screenshot(picture)
        with open(picture, "rb") as file:
            code = read_codes(file.read()).strip()
        kiosk = stage.Kiosk(self.stage, "kiosk", station=None, content=self.hub.content,
                            hub=types.SimpleNamespace(url="scan"))
        self.stage.kiosks.append(kiosk)
        kiosk.start().scan_until(code, lambda tree: "还没有登记码" not in tree.text())
        kiosk.wait_online()
        kiosk.wait(lambda tree: tree.has("menu.report"), "the home screen")
        return kiosk

    def add_wish_wall(self):
        self.browser.follow("main [href*='/programmes']")
        self.check("en-offers")
        self.browser.switch_language()
        self.check("zh-offers")
        self.browser.follow("main [href*='/pages.wishes']")
        self.assertIn("3 个工作日内联系您核实", self.browser.text())
        self.check("zh-offer")
        self.browser.switch_language()
        self.check("en-offer")
        self.browser.follow(".adopt button")
        self.browser.follow("[data-part=publish]")
        self.browser.go("/content")

    def test_a_manager_starts_the_first_station(self):
        empty = os.path.join(self.stage.folder, "empty")
        os.mkdir(empty)
        self.hub = stage.Hub(self.stage, content=empty, counter=True)
        self.stage.hubs.append(self.hub)
        said = self.hub.ctl("setup", "--name", "周站长", "--address", self.hub.url)
        self.hub.start()
        self.browser = self.open_browser()
        self.resize(PC)
        self.sign_in(self.browser, types.SimpleNamespace(
            badge=re.search(r"YZB-\S+", said)[0], pin=re.search(r"^ +(\d{6})$", said, re.M)[1]))
        self.start_station()
        self.add_wish_wall()

        kiosk = self.enrol_kiosk()
        self.assertIn(STATION["name"], kiosk.settled().text())
        if os.environ.get("YIZHAN_SHOTS"):
            kiosk.screenshot(os.path.join(os.environ["YIZHAN_SHOTS"], "setup-kiosk.png"))
        self.assertIn("心愿墙", kiosk.tap("menu.together").text())
        kiosk.tap("nav.home")
        self.assertIn("小何", kiosk.tap("menu.community").text())
        kiosk.tap("nav.home")
        for what in ("menu.report", "路灯坏了", "item.go", "place.home", "阳光苑", "place.1",
                     "field.what.out", "contact.none", "submit"):
            kiosk.tap(what)
        self.assertEqual(len(self.hub.wait_report("request")), 1)
        self.browser.go("/content")
        self.assertNotIn("Enrol a kiosk", self.browser.text())
        self.assertIn("Add colleagues", self.browser.text())
        self.browser.go("/requests")
        self.assertIn("阳光苑", self.browser.text())

        self.assertEqual(self.hub.stop(), 0)
        self.hub.start()
        self.assertIn("Station started with the wizard", self.hub.ctl("revisions"))
        self.hub.ctl("export", "exported")
        self.assertIn(" 0 errors", self.stage.ctl("check", "exported"))


if __name__ == "__main__":
    unittest.main()
