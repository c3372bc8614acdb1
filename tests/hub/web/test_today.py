"""Tests that the staff's start page shows what needs attention, and that open pages keep themselves
up to date."""

import os

from pages import SIZES, Form, PageTest

from hub.web.test_intake import Station, send, text

import ending
from stage import ROOT

COUNT = "document.querySelector('.side [href$=requests] .count').innerText === '%d'"
NAVIGATION = """(() => {
    const side = document.querySelector(".side");
    const tabs = [...document.querySelectorAll(".sections a")];
    const entries = [...side.querySelectorAll("a")];
    return {lang: document.documentElement.lang, entries: entries.length,
            overflow: side.scrollHeight - side.clientHeight + side.scrollWidth - side.clientWidth,
            heights: new Set(entries.map(entry => entry.offsetHeight)).size,
            tabRows: new Set(tabs.map(tab => tab.offsetTop)).size, lastTab: tabs.pop().pathname};
})()"""


class TodayTest(PageTest):
    def test_today(self):
        self.begin(count=1, content=os.path.join(ROOT, "kiosk-config"))
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        browser.wait_for(".unreachable")
        self.the_navigation_fits(browser)
        self.news_arrives(browser)
        self.a_warning_is_dismissed(browser)
        self.the_pulse_tells_only_of_changes()
        self.a_form_is_not_disturbed(browser)
        self.the_end_of_a_login_hides_the_page(browser)

    def the_navigation_fits(self, browser):
        # The browser's bars and the taskbar leave this much of a 1366×768 screen.
        browser.resize((1366, 600))
        browser.go("/content")
        for lang in ("en", "zh-CN"):
            browser.switch_language()
            self.assertEqual(browser.value(NAVIGATION),
                             {"lang": lang, "entries": 19, "overflow": 0, "heights": 1,
                              "tabRows": 1, "lastTab": "/counter/errands"})
        browser.resize(SIZES[0])
        browser.go("")

    def news_arrives(self, browser):
        # With the page's clock frozen, only news from the hub can refresh the page.
        browser.run("Date.now = (now => () => now)(Date.now()); "
                    "document.querySelector('#pressing header > a').focus()")
        self.file("-", 9, "灯不亮")
        self.file("-", 0, "")
        browser.wait(COUNT % 10)
        browser.wait("document.querySelector('#alerts .call') && document.querySelector('.calls')")
        self.assertEqual(browser.value("document.querySelectorAll('#pressing li').length"), 5)
        self.assertIn("全部 10 件", browser.text())
        self.assertEqual(browser.value("document.querySelector('#pressing .lead').innerText"), "紧急")
        self.assertEqual(browser.value("document.querySelector('#duty').innerText"),
                         "王师傅在值班 · 13:00 起陈姐值班")
        self.assertRegex(browser.value("document.querySelector('#kiosks li').innerText"),
                         r"1 号机\s+正常")
        self.assertEqual(browser.value("document.activeElement.pathname"), "/counter/requests")
        self.check_page(browser, "today")
        browser.ask("Emulation.setDeviceMetricsOverride", width=320, height=700,
                    deviceScaleFactor=1, mobile=False)
        self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), 320)
        browser.ask("Emulation.clearDeviceMetricsOverride")
        browser.wait("innerWidth > 320")
        browser.follow("#pressing button")
        self.assertEqual(len(self.hub.report("request", state="taken")), 1)

    def a_warning_is_dismissed(self, browser):
        os.unlink(self.hub.db + ".reserve")
        browser.go("")
        self.assertIn("请转告技术员", browser.text())
        self.assertNotIn("请告诉技术员", browser.text())
        browser.click("#health summary")
        self.assertIn("没有为警报预留空间", browser.text())
        browser.follow("#health [data-check=reserve] button")
        self.assertNotIn("没有为警报预留空间", browser.text())
        browser.click("#health .dismissed summary")
        self.assertIn("没有为警报预留空间", browser.text())
        self.assertIn('"reserve"', self.hub.ctl("status", "--json", check=False).stdout)

    def the_pulse_tells_only_of_changes(self):
        client = Form(self.page, self.hub.db + ".counter.crt")
        self.assertEqual(client.ask("/counter/pulse?after=0"), (200, "out"))
        self.assertNotIn("unreachable", client.sign_in(self.li)[1])
        word, last, member = client.ask("/counter/pulse?after=0")[1].split()
        self.assertEqual((word, member), ("news", "li"))
        self.assertEqual(client.ask("/counter/pulse?after=" + last)[1], "same %s li" % last)
        for wrong in ("x", "-1", "9" * 30, str(int(last) + 1)):
            self.assertEqual(client.ask("/counter/pulse?after=" + wrong)[1], "news %s li" % last)

    def a_form_is_not_disturbed(self, browser):
        browser.go("/new")
        browser.click("#jot-what")
        browser.type("三楼的灯")
        self.file("-", 1, "又一件")
        browser.wait(COUNT % 11)
        browser.type("坏了")
        self.assertEqual(browser.value("document.querySelector('#jot-what').value"), "三楼的灯坏了")

    def the_end_of_a_login_hides_the_page(self, browser):
        self.hub.stop()
        browser.wait("document.body.innerText.includes('连不上服务器')")
        browser.run("heardAt -= liveFacts.idle")
        browser.wait("getComputedStyle(document.querySelector('#jot-what')).visibility"
                     " === 'hidden'")
        self.hub.start()
        self.stage.clocks.pass_s(31 * 60)
        browser.wait_for("#badge")
        self.assertIn("您刚才写的字还在", browser.text())
        self.assertNotIn("三楼的灯", browser.value("document.body.innerHTML"))
        self.sign_in(browser, self.head)
        browser.wait("document.querySelector('#jot-what').value === '三楼的灯坏了'")


class OrderTest(Station):
    def test_own_pressing_work_comes_before_ordinary_requests(self):
        self.open_station()
        clerk = self.hire("zhao", "greeter")
        for note in ({"what": "路灯不亮", "f.a.topic": "other", "f.a.how-urgent": "usual"},
                     {"what": "暖气不热", "f.a.topic": "other",
                      "f.a.how-urgent": "soon", "take": "1"}):
            send(clerk, clerk.get("/counter/new"), note)
        page = text(clerk.get("/counter"))
        self.assertLess(page.index("暖气不热"), page.index("路灯不亮"))


if __name__ == "__main__":
    ending.main()
