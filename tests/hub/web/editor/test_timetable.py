"""Calligraphy moves from Saturdays to Sundays and is then retired, and a room is closed for two
days. Last Saturday's class stays as it happened."""

import datetime

from hub.web.test_intake import Station

import ending

SATURDAY = "calligraphy.2027-01-16"


class TimetableTest(Station):
    def test_a_timetable_has_dates(self):
        self.open_station()
        greeter = self.hire("zhao", "greeter")
        for nth, name in enumerate(("郭", "马")):
            self.book(greeter, "calligraphy", {"phone": "1380000002%d" % nth, "f.name": name}, nth)
        self.hub.stop()
        self.stage.clocks.set(self.stage.clocks.now() + datetime.timedelta(days=6))
        self.hub.start()
        self.browser = self.open_browser()
        self.sign_in(self.browser, self.head)
        self.it_moves_to_sundays_in_february()
        self.a_cost_concerns_only_its_dates()
        self.last_saturday_is_as_it_happened()
        self.open("/content/series/retire/calligraphy")
        self.browser.follow(".retire button")
        self.publish()
        self.last_saturday_is_as_it_happened()
        self.a_room_is_closed()
        self.hub.stop()
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def look(self, name):
        for language in ("zh", "en"):
            self.check_page(self.browser, "timetable-%s-%s" % (name, language))
            self.browser.switch_language()

    def open(self, path):
        self.browser.open(self.page + "/counter" + path)
        self.browser.wait_for("main")

    def touch(self, part):
        self.browser.follow("[data-part='%s']" % part)

    def publish(self):
        self.touch("publish")
        self.browser.wait("location.pathname.includes('/record/')")

    def list_sessions(self, programme):
        self.open("/sessions?from=2027-01-14&of=" + programme)
        links = self.browser.value("[...document.querySelectorAll('a.open')].map(a => a.href)")
        return [link.rsplit(".", 1)[1] for link in links]

    def it_moves_to_sundays_in_february(self):
        browser = self.browser
        self.open("/content/series/edit/calligraphy")
        browser.click("[name='f.repeat.weekdays.sat']")
        browser.click("[name='f.repeat.weekdays.sun']")
        browser.follow(".head [value=publish]")
        # The editor stays open to warn that the `when` text still describes the old days, so
        # publish again.
        if "/content/" in browser.value("location.pathname"):
            browser.follow(".head [value=publish]")
        self.assertIn("新的时间安排从哪天开始？", browser.text())
        self.assertIn("会被取消", browser.text())
        self.look("question")
        self.touch("first")
        self.touch("day.2027-01-25")
        self.assertIn("1月25日", browser.text())
        self.assertNotIn("会被取消", browser.text())
        self.publish()
        self.assertEqual(self.list_sessions("calligraphy")[:3],
                         ["2027-01-16", "2027-01-23", "2027-01-31"])

    def a_cost_concerns_only_its_dates(self):
        browser = self.browser
        self.open("/content/series/edit/calligraphy")
        browser.click("details:has([name='f.cost']) summary")
        browser.click("[name='f.cost']")
        browser.type("，纸墨 5 元")
        browser.follow(".head [value=publish]")
        self.assertIn("1个预约是按原来的约的", browser.text())
        self.touch("last")
        self.touch("day.2027-01-22")
        self.assertIn("1月22日", browser.text())
        self.assertNotIn("按原来的约的", browser.text())
        self.publish()

    def last_saturday_is_as_it_happened(self):
        browser = self.browser
        self.assertEqual(self.list_sessions("calligraphy")[0], "2027-01-16")
        self.open("/participants/" + SATURDAY)
        self.assertIn("郭", browser.text())
        self.assertIn("9:30–11:00", browser.text())
        self.open("/ledger/events/note/" + SATURDAY)
        self.assertIn("墨韵书法班", browser.text())
        self.assertIn("1月16日", browser.text())
        self.assertIn("补签到", browser.text())

    def a_room_is_closed(self):
        browser = self.browser
        self.open("/studio/demo/daily")
        self.touch("close")
        self.touch("item.parlour")
        self.touch("day.2027-01-20")
        self.touch("day.2027-01-21")
        self.look("closed")
        self.open("/studio/demo/close")
        self.look("rooms")
        self.open("/studio/demo/review")
        self.look("closing")
        self.publish()
        self.open("/new/book/parlour")
        offered = browser.value("[...document.querySelectorAll('option')].map(o => o.value)")
        days = {value.split(".")[1] for value in offered if value.startswith("parlour.")}
        self.assertEqual(sorted(days)[1:3], ["2027-01-19", "2027-01-22"])


if __name__ == "__main__":
    ending.main()
