"""Tests the page 人员和设备 (staff and devices) in a real browser: a printed badge signs in, and a
printed enrolment code enrols a real kiosk."""

import base64
import os
import pathlib
import re
import subprocess
import types
import unittest

from pages import Clerk, PageTest

import stage
from escpos import read_codes
from paths import ROOT

PC, PHONE, NARROW = (1366, 768), (390, 844), (320, 640)
MARKUP = "<i id=typed>\"&'"


class Administration(PageTest):
    def resize(self, size):
        self.browser.ask("Emulation.setDeviceMetricsOverride", width=size[0], height=size[1],
                         deviceScaleFactor=1, mobile=False)

    def check(self, name):
        """Checks the page with axe-core at the present size, and its width at 320 px."""
        browser = self.browser
        if os.environ.get("YIZHAN_SHOTS"):
            browser.screenshot(os.path.join(os.environ["YIZHAN_SHOTS"],
                                            "admin-%s-%d.png" % (name, self.size[0])))
        self.check_with_axe(browser, name)
        self.assertFalse(browser.value("!!document.querySelector('#typed')"), name)
        self.resize(NARROW)
        self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), NARROW[0], name)
        self.resize(self.size)

    def open(self, path):
        self.browser.value("window.isLeft = true")
        self.browser.open(self.page + "/counter" + path)
        self.browser.wait("!window.isLeft")

    def fill(self, field, text):
        self.browser.click(field)
        self.browser.run("document.activeElement.select()")
        self.browser.type(text)

    def scan_printout(self, name):
        """Prints the page, and returns the QR code that zbar reads on the paper, and its text."""
        pdf = pathlib.Path(os.environ.get("YIZHAN_SHOTS", self.stage.folder), name + ".pdf")
        pdf.write_bytes(base64.b64decode(self.browser.ask("Page.printToPDF")["data"]))
        picture, text = (subprocess.run(words, capture_output=True, check=True).stdout for words in
                         (["pdftoppm", "-gray", "-r", "150", "-singlefile", pdf],
                          ["pdftotext", pdf, "-"]))
        return read_codes(picture).strip(), text.decode()

    def add_colleague(self, name):
        browser = self.browser
        browser.follow(".head .primary")
        self.fill("#name", name)
        browser.click("[name=role][value=officer]")
        browser.click("[name='grid.g1']")
        self.check("add")
        browser.follow("main form .primary")
        self.check("badge")
        pin = browser.value("document.querySelector('#badge-pin').textContent")
        code, paper = self.scan_printout("badge")
        self.assertRegex(code, "^YZB-")
        self.assertIn(code, paper)
        self.assertNotIn(pin, paper)
        self.assertNotIn("YZB", browser.value("location.href"))
        self.open(browser.value("location.pathname")[len("/counter"):])
        self.assertNotIn(code, browser.text())
        for file in pathlib.Path(self.hub.db).parent.glob(os.path.basename(self.hub.db) + "*"):
            self.assertNotIn(code.encode(), file.read_bytes(), file)
        return types.SimpleNamespace(badge=code, pin=pin)

    def enrol_kiosk(self, name):
        """Enrols a real kiosk with the code that the staff page prints, and names it. Returns the
        kiosk and its id."""
        browser = self.browser
        self.open("/admin")
        browser.follow("#kiosks header a")
        self.check("enrol-where")
        browser.follow("main form button")
        self.check("enrol")
        code, _ = self.scan_printout("enrolment")
        kiosk = stage.Kiosk(self.stage, "kiosk%d" % self.size[0], station=None,
                            hub=types.SimpleNamespace(url="scan"))
        self.stage.kiosks.append(kiosk)
        kiosk.start().scan_until(code, lambda tree: "还没有登记码" not in tree.text())
        kiosk.wait_online()
        browser.follow("#enrolment a.primary")  # This link appears without a reload.
        self.fill("#name", name)
        self.check("name")
        kiosk_id = browser.value("location.pathname").split("/")[-1]
        browser.follow("main form .primary")
        self.assertIn(name, browser.text())
        self.assertIn("(%s)" % name, self.hub.ctl("status"))
        return kiosk, kiosk_id

    def fetch_log(self, kiosk_id):
        """Asks the kiosk for its log on the staff page. The log must appear without a reload."""
        self.open("/admin/kiosk/" + kiosk_id)
        self.browser.follow("#kiosk [value=log] ~ button")
        self.browser.wait("document.querySelector('#kiosk-log').innerText.includes('online')")
        self.check("remote")
        self.open("/admin")

    def switch_to(self, clerk):
        self.browser.clear_cookies()
        self.open("")
        self.sign_in(self.browser, clerk)

    def take_turn(self, size, head, colleague_name, kiosk_name):
        browser = self.browser
        self.size = size
        self.resize(size)
        self.switch_to(head)
        if size == PHONE:
            browser.follow(".tabbar [href$='/more']")
        browser.follow("%s [href='/counter/admin']" % ("main" if size == PHONE else ".side"))
        colleague = self.add_colleague(colleague_name)
        kiosk, kiosk_id = self.enrol_kiosk(kiosk_name)
        kiosk.wait(lambda tree: tree.has("nav.call"), "the home screen")
        self.fetch_log(kiosk_id)
        self.check("overview")
        kiosk.tap("nav.call")
        self.switch_to(colleague)
        browser.wait("document.body.innerText.includes('有人叫')")
        self.assertIn(kiosk_name + "有人叫", browser.text())
        self.assertNotIn(kiosk_id, browser.text())
        self.assertFalse(browser.value("!!document.querySelector('#typed, [href$=admin]')"))
        self.assertIn(colleague_name + ", officer of demo, grids g1", self.hub.ctl("staff", "list"))
        self.hub.ctl("call", kiosk_id, "close", "--by", "wang")
        kiosk.stop()

    def test_a_manager_adds_a_colleague_and_a_kiosk(self):
        self.hub = self.stage.start_hub(counter=True)
        self.hub.ctl("address", self.hub.url)
        head = Clerk(self.hub, "wang", "head")
        Clerk(self.hub, "li", "officer")
        self.hub.ctl("staff", "change", "--id", "wang", "--name", "张站长")
        self.browser = self.open_browser()
        self.take_turn(PC, head, "小何", "大厅 1 号机")
        self.take_turn(PHONE, head, MARKUP, MARKUP)
        self.assertIn("called Kiosk 1", self.hub.ctl("name", "demo-1"))
        self.switch_to(head)
        self.open("/admin/log?who=wang")
        self.assertEqual(self.browser.text().count("登记了驿站机"), 2)
        for self.size, lang in ((PC, "zh"), (PHONE, "en")):
            self.resize(self.size)
            for path in ("", "log", "roles", "staff/li", "end/li", "renew/wang", "retire/demo-2"):
                self.open(("/admin/" + path).rstrip("/") + "?lang=" + lang)
                self.check(lang + "-" + path.split("/")[0])
        self.browser.follow("main form .primary")
        self.assertRegex(self.hub.ctl("status"), r"demo-2 +retired")
        self.open("/admin/renew/wang")
        self.browser.follow("main form .primary")
        self.check("own-badge")
        # A manager of all stations.
        said = self.hub.ctl("staff", "add", "--id", "zhou", "--name", "周主任", "--role", "head",
                            "--all-stations")
        self.hub.ctl("staff", "end", "--id", "li")
        self.switch_to(types.SimpleNamespace(badge=re.search(r"YZB-\S+", said)[0],
                                             pin=re.search(r"^ +(\d{6})$", said, re.MULTILINE)[1]))
        self.size = PC
        self.resize(PC)
        self.open("/admin?station=demo")
        self.browser.click("[data-account=wang] summary")
        self.check("street")
        self.browser.follow("[data-account=wang] .menu a")
        self.check("street-staff")

    def test_everything_that_names_her_is_listed(self):
        def list_links():
            return self.browser.value(
                "[...document.querySelectorAll('#mentions a')].map(a => a.getAttribute('href'))")

        self.hub = self.stage.start_hub(counter=True, content=os.path.join(ROOT, "kiosk-config"))
        head = Clerk(self.hub, "wang", "head")
        for member, name, more in (("liu", "刘桂芳", ("--grids", "g1")), ("chen", "陈姐", ())):
            self.hub.ctl("staff", "add", "--id", member, "--name", name, "--role", "officer",
                         "--station", "demo", *more)
        self.browser = self.open_browser()
        self.sign_in(self.browser, head)
        self.size = PC
        self.resize(PC)
        links = []
        for member in "chen", "liu":
            self.open("/admin/end/" + member)
            self.check("end-" + member)
            links += list_links()
            self.browser.follow("main form .primary")
            self.assertEqual(list_links(), links)
        self.assertIn("/counter/content/duty/edit/weekday-late?station=demo", links)
        self.assertIn("/counter/content/grid/edit/g1?station=demo", links)
        self.check("former")
        self.size = PHONE
        self.resize(PHONE)
        self.open("/admin?lang=en")
        self.check("former")
        self.browser.follow("#mentions a[href*=grid]")
        self.assertTrue(self.browser.value("!!document.querySelector('[value=银发管家刘姐]')"))


if __name__ == "__main__":
    unittest.main()
