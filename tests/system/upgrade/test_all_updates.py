"""`test_all_updates.py FOLDER`: counts the clicks with which a manager applies all content updates
at a station that has every programme."""

import os
import subprocess

from kept import KeptTest

import ending
from pages import Clerk, PageTest
from stage import BIN, ROOT, wait_until
from system.upgrade.updating import Manager
from system.upgrade.users import submit

OWN_LINE = "本站的说法"


class AllUpdatesTest(KeptTest, PageTest):
    def list_publications(self):
        return {row["op"] for row in self.hub.rows("SELECT op FROM publication")}

    def open_updates(self, browser):
        browser.follow(f"#reminders .updates a[href$='={self.station}']")

    def go_to_review(self, browser):
        """Fills in the page of content updates and goes on to the review. The manager types each
        location that an update asks for, and ticks a day where it asks for days."""
        browser.run("""for (const one of document.querySelectorAll("[name$='.where']"))
                           one.value ||= '活动室'""")
        for name in browser.value("""[...document.querySelectorAll("[name$='.days.3']")]
                                     .map(one => one.name)"""):
            browser.click(f"label:has([name='{name}'])")
        browser.click("[name=approved]")
        browser.follow(".proposal .primary")

    def take_all(self, station, form):
        """Applies all of the station's content updates in a browser. Returns the browser, which
        then shows the publication's record, and that publication."""
        self.station = station
        clerk = Clerk(self.hub, "qin", "head", None)
        manager = Manager(self.hub, (clerk.badge, clerk.pin), station)
        browser = self.open_browser()
        PageTest.sign_in(self, browser, clerk)
        browser.clicks = 0
        self.open_updates(browser)
        self.assertIn("先单独发布", browser.text())
        self.go_to_review(browser)
        browser.follow("[data-part=publish]")
        after_calendar = self.list_publications()

        page = manager.client.get(f"/counter/content/request/edit/{form}?station={station}")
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
        print(station, browser.clicks, "clicks")
        self.assertLessEqual(browser.clicks, 10)
        made, = self.list_publications() - after_calendar
        self.assertEqual(manager.list_waiting(), set())
        return browser, made

    def test_a_station_of_the_wizard(self):
        """This station's content is made from the examples that the setup wizard shipped in commit
        110ee341."""
        folder = os.path.join(self.stage.folder, "wizard")
        subprocess.run([os.path.join(BIN, "test_content_updates"), folder], check=True, cwd=ROOT)
        self.hub = self.stage.start_hub(content=folder, counter=True)
        self.take_all("s1", "s1-come-by")

    def test_the_example_station(self):
        self.hub = self.bring_hub(counter=True).start()
        browser, made = self.take_all("demo", "come-by")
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
