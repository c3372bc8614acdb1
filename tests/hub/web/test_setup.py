"""A new hub in a real browser: the first manager starts a station of each kind, and its own kiosk
prints a slip."""

import dataclasses
import json
import os
import types
import unittest

from pages import PageTest

import stage
from escpos import read_codes

import stations

PC, NARROW = (1366, 768), (320, 1100)
CLICKS_MAX, TYPED_MAX = 25, 15
PICTURES_SHOWN = "[...document.images].every(one => !one.checkVisibility() || one.naturalWidth)"


class WizardTest(PageTest):
    def resize(self, size):
        self.browser.ask("Emulation.setDeviceMetricsOverride", width=size[0], height=size[1],
                         deviceScaleFactor=1, mobile=False)

    def keep_picture(self, source, name):
        if os.environ.get("YIZHAN_SHOTS"):
            source.screenshot(os.path.join(os.environ["YIZHAN_SHOTS"],
                                           "setup-%s-%s.png" % (self.answers.kind, name)))

    def check(self, name):
        """Checks the page's pictures, its width at 320 px, and what axe-core finds."""
        self.browser.wait(PICTURES_SHOWN)
        for size in (NARROW, PC):
            self.resize(size)
            self.browser.run("scrollTo(0, 0)")
            self.keep_picture(self.browser, "%s-%d" % (name, size[0]))
            self.assertLessEqual(self.browser.value("document.documentElement.scrollWidth"),
                                 size[0], name)
        self.check_with_axe(self.browser, name)

    def answer(self, name, value):
        """Sets one field of the wizard, and counts the clicks: one for a text field, and two for a
        drop-down list."""
        browser, selector = self.browser, "[name='f.%s']" % name
        field = "document.querySelector(%s)" % json.dumps(selector)
        if browser.value("!!%s.closest('details:not([open])')" % field):
            browser.click("details:has(%s) summary" % selector)
        kind = browser.value(field + ".type")
        if kind == "select-one":  # A headless browser cannot show the open list.
            browser.clicks += 2
            browser.run("%s.value = '%s'; %s.dispatchEvent(new Event('input', {bubbles: true}))"
                        % (field, value, field))
            return
        browser.click(selector + ("[value='%s']" % value if kind == "radio" else ""))
        if kind not in ("radio", "checkbox"):
            self.typed += 1
            browser.run("document.activeElement.select()")
            browser.press("Backspace", 8)
            browser.type(value)

    def start_station(self, answers, promise, tile, is_english=False):
        """Goes through the setup wizard. Its last step must show the time limit `promise` and the
        home screen tile `tile` before its form is submitted."""
        self.answers, own = answers, stations.start_empty_hub(self.stage)
        self.hub = own.hub
        browser = self.browser = self.open_browser()
        self.resize(PC)
        self.sign_in(browser, own)
        if is_english:
            browser.follow(".language")
        browser.clicks = self.typed = 0
        for step, fields in (("station", {"kind": answers.kind, **answers.station}),
                             ("hours", answers.hours), ("programmes", answers.programmes)):
            self.assertEqual(browser.value("location.pathname"), "/counter/setup/" + step)
            for name, value in fields.items():
                self.answer(name, value)
            if step == "programmes":
                browser.wait("document.body.innerText.includes(%s)" % json.dumps(promise))
                browser.wait("document.getElementById('preview').textContent.includes('%s')" % tile)
            self.check(step)
            browser.follow("[value=next]")
        self.assertEqual(browser.value("location.pathname"), "/counter/setup/done", browser.text())
        print("%s: %d clicks, %d typed fields" % (answers.kind, browser.clicks, self.typed))
        self.assertLessEqual(browser.clicks, CLICKS_MAX)
        self.assertLessEqual(self.typed, TYPED_MAX)
        self.check("done")
        return self.enrol_kiosk()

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
        self.assertIn(self.answers.station["name"], kiosk.settled().text())
        self.keep_picture(kiosk, "home")
        return kiosk

    def get_slip(self, kiosk, report, *taps):
        """Taps these controls, and returns the text of the last screen once the printed slip has
        the ticket number that the hub has stored."""
        for what in taps:
            kiosk.tap(what)
        row, = self.hub.wait_report(report)
        kiosk.wait(lambda tree: any(slip.is_cut for slip in kiosk.slips()), "the slip")
        self.assertIn(row["ticket"], read_codes(kiosk.slips()[0].pbm(margin_dots=24)))
        self.keep_picture(kiosk, "result")
        return kiosk.settled().text()


class RestStop(WizardTest):
    def test_it_opens_on_the_riders_screen(self):
        answers = dataclasses.replace(stations.REST_STOP, programmes={
            **stations.REST_STOP.programmes, "take.amenities.wifi": "1",
            "amenities.wifi.line": "Qiaotou 88886666"})
        kiosk = self.start_station(answers, "1 个值班日内转给负责单位", "随手报")
        self.assertIn("签到", kiosk.tree().text())
        self.assertFalse(kiosk.tree().has("menu.book"))
        self.assertNotIn("积水淹水", kiosk.tap("menu.report").text())
        dark, = (one for one in kiosk.tree().ids("seen.") if one.endswith(".out"))
        result = self.get_slip(kiosk, "request", dark, "农贸市场", "side.east", "submit")
        self.assertIn("14:00", result)

        self.browser.go("")
        self.check("today")
        self.assertNotIn("登记驿站机", self.browser.text())
        self.assertIn("添加同事", self.browser.text())
        self.browser.wait_for(".next-steps [href*='/link']")
        self.browser.follow(".next-steps [href*='/add/wecom']")
        self.browser.wait_for("[name$=url]")
        self.assertIn("Station started with the wizard", self.hub.ctl("revisions"))
        self.hub.ctl("export", "exported")
        self.assertIn(" 0 errors", self.stage.ctl("check", "exported"))


class Centre(WizardTest):
    def test_a_resident_books_the_managers_own_day_and_place(self):
        kiosk = self.start_station(stations.CENTRE, "每周五 15:00–16:00，榕树厅", "预约活动")
        session, = (one for one in kiosk.tap("menu.book").ids("session.") if "2027-01-15" in one)
        self.assertIn("榕树厅", kiosk.tap(session).text())
        result = self.get_slip(kiosk, "booking", "session.book", "contact.none", "submit")
        self.assertIn("周五 15:00", result)


class Point(WizardTest):
    def test_a_message_is_due_when_somebody_is_there(self):
        kiosk = self.start_station(stations.POINT, "4 will start", "给我们留言", is_english=True)
        self.assertFalse(kiosk.tree().has("menu.lend"))
        result = self.get_slip(kiosk, "request", "menu.message", "item.go", "想问我办过的事",
                               "form.next", "contact.none", "contact.agree", "submit")
        self.assertIn("12:00", result)


if __name__ == "__main__":
    # The test counter_setup_kinds runs the other two kinds of station.
    unittest.main(defaultTest="RestStop")
