"""What the counter does all day: each in four clicks at most, signed in, what is typed or scanned not
counted."""

import base64
import contextlib
import os
import re
import subprocess

from pages import Form, PageTest

import ending  # pages knows where these are
from stage import ROOT

CLICKS_MAX = 4


class DayTest(PageTest):
    @contextlib.contextmanager
    def quick(self, browser, most=CLICKS_MAX):
        before = browser.clicks
        yield
        self.assertLessEqual(browser.clicks - before, most)

    def test_who_comes(self):
        content = self.stage.content_with_series_soon()
        self.begin(content=content)
        self.book_for_today(content)
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        with self.quick(browser):
            browser.go("/guests")
            browser.click(".booked button")
            browser.wait_for(".notice.good")
        browser.go("/guests")
        browser.wait_for(".booked a")
        self.assertLess(browser.value("document.querySelector('.booked a').offsetHeight"), 40)
        # Three who have not booked; two places are left of them.
        browser.go("/guests")
        browser.wait_for(".there")
        self.show(browser, "there")
        with self.quick(browser):
            browser.go("/guests")
            browser.click(".there button")
            browser.wait_for(".notice.good")
        self.show(browser, "there-done")
        self.assertEqual([row["state"] for row in self.hub.rows("SELECT state FROM booking")],
                         ["checked_in", "checked_in"])

    def read_code(self, browser):
        """What a phone reads off the page as it is shown now."""
        path = os.path.join(self.stage.folder, "code.png")
        browser.screenshot(path)
        return subprocess.run(["zbarimg", "--quiet", "--raw", "--nodbus", "-Sdisable", "-Sqrcode.enable", path],
                              capture_output=True, text=True, check=False).stdout.strip()

    def check_paper(self, browser, name, width_mm):
        """The slip and nothing else, on paper of this width."""
        width = round(width_mm / 25.4 * 96)
        browser.ask("Emulation.setEmulatedMedia", media="print")
        browser.ask("Emulation.setDeviceMetricsOverride", width=width, height=800, deviceScaleFactor=2,
                    mobile=False)
        seen = browser.value("""["header", ".list", "h1", "button", "summary", ".slip"].filter(
            name => [...document.querySelectorAll(name)].some(node => node.offsetHeight > 0))""")
        self.assertEqual(seen, [".slip"])
        self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), width)
        code = self.read_code(browser)
        paper = browser.ask("Page.printToPDF", paperWidth=(width_mm + 8) / 25.4, paperHeight=297 / 25.4)
        self.assertEqual(len(re.findall(rb"/Type\s*/Page\b", base64.b64decode(paper["data"]))), 1)
        if os.environ.get("YIZHAN_SHOTS"):
            browser.screenshot(os.path.join(os.environ["YIZHAN_SHOTS"], "paper-%s.png" % name))
        browser.ask("Emulation.setEmulatedMedia", media="")
        browser.ask("Emulation.clearDeviceMetricsOverride")
        return code

    def test_a_lost_slip(self):
        content = self.stage.content_with_series_soon()
        self.begin(content=content)
        self.book_for_today(content)
        ticket = self.hub.rows("SELECT ticket FROM booking")[0]["ticket"]
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        browser.run("window.print = () => { window.printed = true; }")
        with self.quick(browser):
            browser.click("#search")
            browser.type(ticket)
            browser.press("Enter", 13, "\r")
            browser.wait_for(".results")
            self.show(browser, "lost-found")
            browser.click(".results .open")
            browser.wait_for(".slip .code")
            browser.run("window.print = () => { window.printed = true; }")
            browser.click(".print")
            self.assertTrue(browser.value("window.printed"))
        self.show(browser, "slip")
        code = self.read_code(browser)
        self.assertIn("/T/%s." % ticket, code)
        for name, width in (("80", 72), ("a4", 190)):
            self.assertEqual(self.check_paper(browser, name, width), code)
        # The new one is as good as the old.
        status, told = self.hub.get("/T/" + code.rsplit("/", 1)[1])
        self.assertEqual(status, 200)
        self.assertIn("小桌会", told)
        # Who has it in hand cannot come.
        browser.click("details:has([action$='/cancel']) summary")
        self.show(browser, "cancel")
        browser.click("[action$='/cancel'] button")
        browser.wait_for(".notice.good")
        self.assertEqual(self.hub.rows("SELECT state FROM booking"), [{"state": "cancelled"}])
        self.assertFalse(browser.value("!!document.querySelector('.slip')"))
        self.show(browser, "cancelled")
        # A request has its slip from its own page.
        browser.go("/requests")
        browser.click("#results a.open")
        browser.click("#contact [href*='/slip/']")
        browser.wait_for(".slip .code")
        self.assertIn("/T/", self.read_code(browser))
        self.show(browser, "slip-request")

    def test_a_call_and_a_result(self):
        """Noted down, and settled by its slip."""
        self.begin(count=1, content=os.path.join(ROOT, "kiosk-config"))
        ticket, slip = next(iter(self.slips.items()))
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        # The note's topic, by which colleagues find it, takes one more click.
        with self.quick(browser, CLICKS_MAX + 1):
            browser.go("/new")
            browser.wait("document.activeElement.id === 'jot-what'")
            browser.type("三楼的灯坏了")
            browser.click(".jot [name='f.a.topic'][value=other]")
            browser.click(".jot [value=usual]")
            browser.click("#jot-phone")
            browser.type("13812345678")
            browser.click(".jot .main")
            browser.wait_for(".notice.good")
        with self.quick(browser):
            browser.click("#search")
            browser.type("HTTP://HUB.INVALID/T/" + slip)
            browser.press("Enter", 13, "\r")
            # What was noted down can be taken, too, on the page before.
            browser.wait("location.pathname.endsWith('%s')" % ticket)
            browser.follow("[value=take] ~ .primary")
            browser.follow("a[href$='/done']")
            browser.click(".dock .primary")
            browser.wait("document.querySelector('.notice.good') && !location.href.includes('/done')")
        self.assertEqual(self.state(ticket), "done")

    def test_a_session_is_called_off(self):
        self.begin(count=1)
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        with self.quick(browser):
            browser.go("/sessions")
            browser.follow(".sessions [href*='/off/']")
            self.show(browser, "call-off")
            browser.click(".sessions .opened [value='1']")
            browser.click(".sessions .opened .primary")
            browser.wait_for(".notice.good")

    def test_why_it_is_opened(self):
        """Of a colleague's matter: one touch says why, and it is on record."""
        self.begin(count=1)
        other = Form(self.page, self.hub.db + ".counter.crt")
        other.sign_in(self.li)
        ticket, = self.slips
        other.ask("/counter/move", {"ticket": ticket, "move": "take"})
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        browser.go("/requests")
        browser.click("#results a.open")
        browser.click(".reasons > summary")
        self.show(browser, "why")
        browser.click(".contact [name=why][value='2'] ~ button")
        browser.wait_for(".tel")
        self.assertIn("138 1234 5678", browser.text())
        opened, = self.hub.rows("SELECT body FROM op WHERE kind = 'open'")
        self.assertIn("接单人不在，我来联系", opened["body"])

    def test_hand_over(self):
        """All that li has taken goes to a colleague who need not be there."""
        self.begin()
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        browser.go("/ledger/shift")
        browser.wait("document.body.innerText.includes('您没有要交接的事')")
        self.show(browser, "hand-over-none")
        browser.go("/requests")
        browser.click("#results a.open")
        browser.follow("[value=take] ~ .primary")
        browser.wait_for(".notice.good")
        browser.go("/ledger/shift")
        browser.click("label:has([name='f.to'][value=wang])")
        self.show(browser, "hand-over")
        browser.follow("[value='shift.save']")
        browser.wait_for(".notice.good")
        self.assertEqual(self.hub.rows("SELECT owner FROM request WHERE owner <> ''"), [{"owner": "wang"}])

    def test_a_line_that_breaks(self):
        """What was typed to find somebody stays."""
        self.begin(count=1)
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        browser.open(self.page + "/counter/search")
        browser.wait("document.activeElement.id === 'sought'")
        browser.type("张")
        self.hub.stop()
        browser.press("Enter", 13, "\r")
        browser.wait_for(".seek .lost")
        self.assertEqual(browser.value("document.querySelector('#sought').value"), "张")


if __name__ == "__main__":
    ending.main()
