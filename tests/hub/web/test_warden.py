"""A manager sets up a building head, who then makes her round, in a real browser."""

import os
import pathlib
import re
import unittest

from pages import Clerk, Form, PageTest
from hub.web.test_drafts import Tab
from hub.web.test_officer import Officer

from stage import ROOT

REGISTER = ("姓名,住址\n王秀兰,纺机新村3栋2单元501\n马桂英,纺机新村3栋1单元302\n"
            "李长顺,纺机新村3栋1单元101\n赵德顺,纺机新村3栋2单元302\n")
STAIRS = {"f.a.place.at": "estate/fangji", "f.a.place.building": "3", "f.a.what": "light",
          "f.name": "王"}


class WardenTest(PageTest):
    def setUp(self):
        super().setUp()
        self.begin(count=1, content=os.path.join(ROOT, "kiosk-config"))
        register = pathlib.Path(self.stage.folder, "register.csv")
        register.write_text(REGISTER, "utf-8")
        self.hub.ctl("import", str(register), "--station", "demo")
        liu = Form(self.page, re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.M)[1])
        liu.sign_in(Officer(self.hub))
        residents = self.hub.rows("SELECT id FROM resident ORDER BY number")
        self.people = [row["id"] for row in residents]
        for person in self.people:
            Tab(liu, "/counter/ledger/care/new/" + person).submit('value="care.open"')
            Tab(liu, "/counter/ledger/care/kinds/" + person).submit('value="begin.1"')
        Tab(liu, "/counter/new/request/property").submit('name="f.a.what"', **STAIRS)

    def check(self, browser, name, size=(390, 844)):
        browser.ask("Emulation.setDeviceMetricsOverride", width=size[0], height=size[1],
                    deviceScaleFactor=1, mobile=False)
        self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), size[0], name)
        if os.environ.get("YIZHAN_SHOTS"):
            browser.screenshot(os.path.join(os.environ["YIZHAN_SHOTS"], "warden-%s.png" % name))

    def add_warden(self, browser):
        """Creates a building rep's account as the manager. Returns the URL in the QR code that
        links her phone, and her PIN."""
        self.sign_in(browser, Clerk(self.hub, "zhang", "head"))
        browser.open(self.page + "/counter/admin/add")
        browser.wait_for("[name=role]")
        browser.click("[name=name]")
        browser.type("周桂芳")
        for role, has_grids in ("viewer", False), ("officer", True), ("warden", False):
            browser.click("[value=%s]" % role)
            grids = "document.querySelector('[name^=grid]').closest('fieldset')"
            self.assertEqual(browser.value(grids + ".offsetHeight > 0"), has_grids, role)
        browser.follow("main footer .primary")
        self.check(browser, "link", (1366, 768))
        address = browser.value("document.querySelector('#offer').dataset.address")
        pin = browser.value("document.querySelector('#badge-pin').textContent")
        browser.follow("main .primary")
        browser.value("document.querySelector('[name=place]').value = 'fangji/3'")
        browser.follow("main footer .primary")
        for person in self.people[:3]:
            browser.click("[name='elder.%s']" % person)
        self.check(browser, "elders", (1366, 768))
        browser.follow("main footer .primary")
        self.assertIn("3 位", browser.value("document.querySelector('#wardens').textContent"))
        self.check(browser, "admin", (1366, 768))
        return address, pin

    def test_a_round(self):
        browser = self.open_browser()
        address, pin = self.add_warden(browser)
        browser.clear_cookies()
        browser.open(address)
        browser.wait_for("#pin")
        browser.click("#pin")
        browser.type(pin)
        browser.follow(".login button")
        self.check(browser, "first")
        self.assertEqual(browser.value("document.scripts.length"), 0)
        self.assertNotIn("赵德顺", browser.text())
        self.assertIn("还没人接", browser.value("document.querySelector('#matters').textContent"))
        for person, result in ((self.people[2], "seen"), (self.people[1], "no_answer")):
            browser.click("[data-person='%s'] summary" % person)
            browser.follow("[data-person='%s'] [value=%s]" % (person, result))
        browser.click("[data-person='%s'] summary" % self.people[0])
        self.check(browser, "visit")
        browser.follow("[open] a")
        browser.click("[value=pills]")
        browser.click("[value=soon]")
        self.check(browser, "report")
        browser.follow(".dock .primary")
        self.assertIn("王秀兰 · 药快没了", browser.text())
        browser.follow("[href$='lang=en']")
        self.check(browser, "home-en", (320, 900))
        browser.follow(".dock .primary")
        self.check(browser, "report-en", (320, 900))
        owners = self.hub.rows("SELECT owner FROM request JOIN warden_report USING(op)")
        self.assertEqual([row["owner"] for row in owners], ["liu", "liu"])
        for choice in ("building", "unsafe", "danger"):
            browser.click("[value=%s]" % choice)
        browser.follow(".dock .primary")
        self.assertIn("Call 119 or 120 now", browser.text())
        self.check(browser, "alarmed", (320, 900))


if __name__ == "__main__":
    unittest.main()
