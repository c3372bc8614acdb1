"""`test_all_updates.py FOLDER`: counts the clicks with which a manager takes all updates of a
station that has every programme."""

from kept import KeptTest

import ending  # kept knows where these are
from pages import Clerk, PageTest
from stage import wait_until
from system.upgrade.updating import Manager
from system.upgrade.users import submit

OWN_LINE = "本站的说法"


class AllUpdatesTest(KeptTest, PageTest):
    def list_publications(self):
        return {row["op"] for row in self.hub.rows("SELECT op FROM publication")}

    def open_updates(self, browser):
        browser.follow("#reminders .updates a[href$='=demo']")

    def go_to_review(self, browser):
        browser.click("[name=approved]")
        browser.follow(".proposal .primary")

    def test_ten_clicks_and_one_publication(self):
        self.hub = self.bring_hub(counter=True).start()
        clerk = Clerk(self.hub, "qin", "head", None)
        manager = Manager(self.hub, (clerk.badge, clerk.pin), "demo")
        browser = self.open_browser()
        PageTest.sign_in(self, browser, clerk)
        browser.clicks = 0
        self.open_updates(browser)
        self.assertIn("先单独发布", browser.text())
        self.go_to_review(browser)
        browser.follow("[data-part=publish]")
        after_calendar = self.list_publications()

        page = manager.client.get("/counter/content/request/edit/come-by?station=demo")
        submit(manager.client, page, 'id="editor"', {"f.line": OWN_LINE, "do": "publish"})
        browser.go("")
        self.open_updates(browser)
        self.check_page(browser, "all-updates")
        self.assertIn("关系安全", browser.value("document.querySelector('.object').innerText"))
        self.assertIn("不用您定", browser.text())
        self.assertNotIn("本站没改过", browser.text())
        self.go_to_review(browser)
        self.check_page(browser, "all-updates-review")
        self.assertIn(OWN_LINE, browser.text())
        self.assertNotIn("分类名称", browser.text())
        browser.follow("[data-part=publish]")
        print(browser.clicks, "clicks")
        self.assertLessEqual(browser.clicks, 10)
        made, = self.list_publications() - after_calendar
        self.assertEqual(manager.list_waiting(), set())

        self.assertNotIn("分类名称", browser.text())
        browser.follow("[data-part=unfold]")
        self.assertIn("分类名称", browser.text())
        self.bring_kiosk(self.hub).start()
        wait_until(lambda: self.hub.rows("SELECT 1 AS one FROM shown WHERE op = ?", made),
                   "the kiosk to show the updates")
        browser.follow("main a[href*='/back/']")
        self.assertIn("别的驿站也会变", browser.text())
        self.assertNotIn("用不上", browser.text())


if __name__ == "__main__":
    ending.main()
