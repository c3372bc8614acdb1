"""Tests that when a manager picks her own weekdays in the setup wizard and moves an event in the
editor, her kiosk shows those facts in both languages."""

import unittest

from test_setup import PC, WizardTest, stations

LAW = "services.law-advice."


class Facts(WizardTest):
    def move_event(self, station):
        browser = self.browser
        path = "/content/series/edit/%s-law-thursday" % station
        browser.open(self.page + "/counter" + path)
        browser.wait_for("main")
        for day in ("mon", "wed", "tue"):
            self.answer("repeat.weekdays." + day, "1")
        self.answer("where", "东厢")
        self.answer("cost", "8 元")
        browser.follow(".head [value=publish]")
        self.assertIn("这句话还对吗？“周三有空的居民”", browser.text())
        self.check("review")
        browser.follow("[data-part=publish]")

    def test_the_kiosk_follows_her_days(self):
        self.answers = stations.CENTRE
        own = stations.start_empty_hub(self.stage)
        self.hub = own.hub
        browser = self.browser = self.open_browser()
        browser.clicks = self.typed = 0
        self.resize(PC)
        self.sign_in(browser, own)
        law = {"days": "ticked", "days.1": "1", "days.3": "1", "hours": "12:00-9:00",
               "where": "西厢", "cost": "5", "whom": "周三有空的居民"}
        for fields in ({"kind": "centre", **self.answers.station}, self.answers.hours,
                       {LAW + name: value for name, value in law.items()}):
            for name, value in fields.items():
                self.answer(name, value)
            browser.follow("[value=next]")
        self.assertIn("结束要比开始晚", browser.text())
        self.check("mistake")
        self.answer(LAW + "hours", "9点到12点")
        browser.follow("[value=next]")

        own.id = browser.value("new URL(document.querySelector('main [href*=enrol]').href)"
                               ".searchParams.get('station')")
        self.move_event(own.id)

        kiosk = own.start_kiosk()
        kiosk.tap("menu.services")
        shown = kiosk.tap("法律咨询").text()
        self.keep_picture(kiosk, "moved-zh")
        for words in ("每周二 9:00–12:00", "东厢", "8 元"):
            self.assertIn(words, shown)
        self.assertNotRegex(shown, "周[一四]|西厢|5 元|免费")
        self.assertRegex(kiosk.tap("nav.lang").text(), "(?s)Tuesdays, 9:00–12:00.*8 yuan")
        self.keep_picture(kiosk, "moved-en")


if __name__ == "__main__":
    unittest.main()
