"""Tests that a running station can get opening hours by weekday, and can change a shared form for
itself alone."""

import json
import pathlib

from hub.web.test_intake import Station

import ending


class HoursTest(Station):
    def test_a_part_time_station(self):
        self.open_station()
        self.browser = self.open_browser()
        self.sign_in(self.browser, self.head)
        self.she_gives_her_hours()
        self.she_changes_a_shared_form()
        self.hub.stop()
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))
        folder = str(pathlib.Path(self.stage.folder, "exported"))
        self.hub.ctl("export", folder)
        said = self.hub.ctl("check", folder, "--lang", "en")
        self.assertIn("nobody is on duty in time", said)
        self.assertNotIn("in the same list", said)

    def look(self, name):
        for language in ("zh", "en"):
            self.check_page(self.browser, "hours-%s-%s" % (name, language))
            self.browser.switch_language()

    def open(self, path):
        self.browser.open(self.page + "/counter" + path)
        self.browser.wait_for("main")

    def fill(self, name, text):
        self.browser.click("[name='f.%s']" % name)
        self.browser.value("document.activeElement.select()")
        self.browser.type(text)

    def publish(self):
        self.browser.follow("[data-part='publish']")
        self.browser.wait("location.pathname.includes('/record/')")

    def list_content(self, kind):
        rows = self.hub.rows("SELECT id, body FROM content WHERE kind = '%s'" % kind)
        return {row["id"]: json.loads(row["body"]) for row in rows}

    def she_gives_her_hours(self):
        browser = self.browser
        self.open("/content/station/edit/demo")
        browser.follow("form a[href*='/hours']")
        self.fill("mon.open", "6点到22点")
        self.fill("mon.staffed", "没人")
        browser.click("#hours-copy")
        self.fill("mon.staffed", "10:00-14:00")
        self.fill("wed.staffed", "10:00-2:00")
        browser.click("label:has([name='f.night'][value=no])")
        browser.follow(".head .primary")
        self.assertIn("结束要比开始晚", browser.text())
        self.assertEqual(browser.value("document.activeElement.value"), "10:00-2:00")
        self.look("error")
        self.fill("wed.staffed", "10-14")
        browser.wait("document.getElementById('hours-says').innerText.includes('周三 14:00 前')")
        self.show(browser, "hours-filled")
        browser.follow(".head .primary")
        self.assertIn("周一至周五 开门：从“6:00–24:00”改为“6:00–22:00”", browser.text())
        self.assertIn("周一、三 有人：从“8:30–17:30”改为“10:00–14:00”", browser.text())
        self.assertIn("到期前没人值班", browser.text())
        self.show(browser, "hours-review")
        self.publish()
        station = self.list_content("station")["demo"]
        self.assertEqual(station["week"]["wed"], {"open": "6:00-22:00", "staffed": "10:00-14:00"})
        self.assertNotIn("night_phone", station)
        self.open("")
        browser.follow("#shortcuts [href*='/hours']")
        self.assertIn("站里没人", browser.text())

    def she_changes_a_shared_form(self):
        browser = self.browser
        before = self.list_content("request")["rider-voice"]
        self.open("/content/request/edit/rider-voice")
        self.check_page(browser, "hours-shared")
        for words in ("再给几个值班日", "只算值班日", "会说成“值班日”"):
            self.assertIn(words, browser.value("document.body.textContent"))
        self.fill("line", "下次值班时回话")
        browser.follow(".head [value=publish]")
        self.assertIn("别的驿站不变", browser.text())
        self.show(browser, "hours-own-review")
        self.publish()
        forms = self.list_content("request")
        self.assertEqual(forms["rider-voice"], before)
        own, = [form for form in forms.values() if form.get("replaces") == "rider-voice"]
        self.assertEqual((own["station"], own["line"]), ("demo", "下次值班时回话"))
        self.assertEqual(self.list_content("series")["rider-tea"]["answers"], own["id"])
        self.open("/content/request/retire/flood")
        self.show(browser, "hours-decline")
        browser.follow(".retire button")
        self.assertIn("不再像原来那样发警报", browser.text())
        self.publish()
        self.assertEqual(self.list_content("station")["demo"]["declines"], ["flood"])


if __name__ == "__main__":
    ending.main()
