"""What clerks meet at such pages on an ordinary day: colleagues, zoom, input methods."""

import argparse
import json

from pages import Form, PageTest

import ending  # pages knows where it is


class TroubleTest(PageTest):
    def test_somebody_else_moved_it(self):
        """What was typed meanwhile is there to be copied, though no field is left for it."""
        self.begin()
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        browser.go("/requests")
        browser.click("#results a.open")
        browser.follow("[value=take] ~ .primary")
        browser.follow("a[href$='/done']")
        browser.click("[name=note]")
        browser.type("换了灯管")
        ticket = browser.value("document.querySelector('main [name=ticket]').value")
        other = Form(self.page, self.hub.db + ".counter.crt")
        other.sign_in(self.head)
        other.ask("/counter/matter/" + ticket)
        passed = {"ticket": ticket, "move": "transfer", "note": "我来"}
        self.assertIn("class=\"notice good\"", other.ask("/counter/move", passed)[1])
        browser.click(".dock .primary")
        browser.wait_for(".notice.bad")
        self.assertFalse(browser.value("!!document.querySelector('[name=note]')"))
        self.assertIn("换了灯管", browser.text())
        self.show(browser, "moved")
        # Whoever has it again finds the words where they were typed.
        browser.follow(".stack a.btn")
        browser.follow("[value=take] ~ .primary")
        browser.follow("a[href$='/done']")
        self.assertEqual(browser.value("document.querySelector('[name=note]').value"), "换了灯管")

    def test_a_page_that_cannot_come(self):
        """The hub is away: the page that is open stays and says so; it goes on when the hub is back."""
        self.begin(count=1)
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        browser.stop_pulse()
        self.hub.stop()
        browser.click(".side [href$='/guests']")
        browser.wait_for("main > .lost")
        self.assertIn("急事先在驿站机上办", browser.text())
        self.show(browser, "page-lost")
        self.hub.start()
        self.end_login(browser)
        browser.go("/guests")
        browser.wait_for("#badge")

    def test_two_at_one_browser(self):
        """A colleague signs in on another page of the same browser: nothing is sent in their name,
        and the words stay."""
        self.begin()
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        browser.go("/requests")
        browser.click("#results a.open")
        browser.follow("[value=take] ~ .primary")
        browser.follow("a[href$='/done']")
        browser.click("[name=note]")
        browser.type("换了灯管")
        browser.stop_pulse()
        browser.run("""(async () => {
            const ask = (path, fields) => fetch("/counter" + path, {method: "POST",
                body: new URLSearchParams({token: document.querySelector("[name=token]").value, ...fields})});
            await ask("/out", {});
            const page = await (await fetch("/counter")).text();
            const token = page.match(/name="token" value="(\\w+)"/)[1];
            await ask("/in", {token, badge: "%s", pin: "%s"}); })()""" % (self.head.badge, self.head.pin))
        browser.click(".dock .primary")
        browser.wait_for(".lost")
        self.assertIn("换了别人登录", browser.text())
        self.assertEqual(browser.value("document.querySelector('[name=note]').value"), "换了灯管")
        self.assertEqual(len(self.hub.report("request", state="done")), 0)
        # Once the page notices it, the colleague sees nothing of the first member's page.
        browser.value("refresh(), 0")
        browser.wait("document.body.dataset.member === 'wang'")
        self.assertNotIn("换了灯管", browser.value("document.body.innerHTML"))

    def test_a_large_type(self):
        """The result of a click is seen without scrolling, also when the page is zoomed in."""
        self.begin()
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        for width, height in ((1366, 650), (1093, 520), (683, 325)):
            browser.ask("Emulation.setDeviceMetricsOverride", width=width, height=height,
                        deviceScaleFactor=1366 / width, mobile=False)
            browser.open(self.page + "/counter/requests?view=waiting")
            browser.click("#results a.open")
            browser.follow("[value=take] ~ .primary")
            browser.wait_for(".notice.good")
            top, bottom = browser.value("""(() => {
                const box = document.querySelector(".notice").getBoundingClientRect();
                return [box.top, box.bottom]; })()""")
            self.assertGreaterEqual(top, 0, width)
            self.assertLessEqual(bottom, height, width)
            self.assertEqual(browser.value("document.documentElement.scrollWidth"), width)

    def test_typed_with_an_input_method(self):
        """A Chinese one may make letters and digits as wide as ideographs."""
        self.begin(count=4)

        def wide(text):
            return "".join(chr(ord(character) + 0xFEE0) for character in text)
        browser = self.open_browser()
        self.sign_in(browser, argparse.Namespace(badge=wide(self.li.badge), pin=wide(self.li.pin)))
        ticket = next(iter(self.slips))
        browser.click("#search")
        browser.type(wide(ticket))
        browser.press("Enter", 13, "\r")
        browser.wait("location.pathname.endsWith(%s)" % json.dumps(ticket))


if __name__ == "__main__":
    ending.main()
