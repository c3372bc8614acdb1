"""`test_update_pages.py FOLDER`: tests the pages on which a manager accepts or declines one update
to the content of release 78d5200c."""

import os
import re

from kept import KeptTest

import ending
from pages import Clerk, PageTest
from system.upgrade.updating import FORM, Manager, read_content
from system.upgrade.users import expect, sign_in, text

KEY = "request.home-repair"
OWN = {"f.cost": "人工免费，20 元以内的配件也免费", "f.who": "老党员维修队"}


class UpdatePagesTest(KeptTest, PageTest):
    def test_one_update(self):
        self.hub = self.bring_hub(counter=True).start()
        self.clerk = Clerk(self.hub, "qin", "head", None)
        self.manager = Manager(self.hub, (self.clerk.badge, self.clerk.pin), "demo")
        self.others_may_not()
        self.tiles_are_named()
        self.a_stale_page_is_shown_again()
        self.it_is_declined()
        self.a_promise_needs_approval()
        self.it_is_taken_in_a_browser()
        self.files_are_checked()
        self.assertEqual(self.hub.stop(), 0)

    def read_form(self):
        return read_content(self.hub)["request/home-repair"]

    def others_may_not(self):
        officer = sign_in(self.hub, *self.hire("officer", "lu"))
        self.assertEqual(officer.get("/counter/updates/" + KEY).status, 403)
        self.assertNotIn("/counter/updates", text(expect(officer.get("/counter"), "<h1>今天")))
        local = Manager(self.hub, self.hire("head", "ma"), "riverside")
        self.assertEqual(local.open().status, 403)

    def tiles_are_named(self):
        for menu, words in (("resident", "我要办事 · 打开什么"), ("family", "其他图标")):
            page = expect(self.manager.open("menu.demo-" + menu), words)
            self.assertNotRegex(text(page), "已经删掉|· ref|>items<")

    def a_stale_page_is_shown_again(self):
        page = self.manager.open(KEY)
        self.manager.edit_form("home-repair", OWN)
        expect(self.manager.send(page, {"approved": "1"}), "请再看一遍")
        self.before = self.read_form()

    def it_is_declined(self):
        page = self.manager.send(self.manager.open(KEY), {"decline": "1"})
        waiting, declined = text(page).split('id="declined"')
        self.assertEqual((KEY in waiting, KEY in declined), (False, True))
        self.assertNotIn("没发布的改动", waiting)
        self.assertEqual(self.read_form(), self.before)
        records = expect(self.manager.client.get("/counter/studio/demo/records"), "这次不更新")
        self.manager.take_back(re.search(r"record/_/(\w+)", text(records))[1])

    def a_promise_needs_approval(self):
        page = expect(self.manager.send(self.manager.open(KEY)), "请勾选")
        page = expect(self.manager.send(page, {"approved": "1"}), "请填好")
        publication = self.manager.take(page, {KEY + "..urgencies": "own", KEY + "..who": "new"})
        form = self.read_form()
        self.assertEqual(form["urgencies"], self.before["urgencies"])
        self.assertNotEqual(form["who"]["zh"], OWN["f.who"])
        self.manager.take_back(publication)
        self.assertEqual(self.read_form(), self.before)

    def it_is_taken_in_a_browser(self):
        browser = self.open_browser()
        PageTest.sign_in(self, browser, self.clerk)
        self.show(browser, "updates-today")
        browser.follow("#reminders .updates a")
        browser.follow("main a[href*='/updates?']")
        self.check_page(browser, "updates")
        browser.follow(f"#waiting a[href*='{KEY}']")
        self.check_page(browser, "update")
        for words in (*OWN.values(), "两边都改了", "留着本站改的", "按居民选的半天算期限"):
            self.assertIn(words, browser.text())
        browser.click("label:has([name$='.days.6'])")
        browser.click("[name=approved]")
        browser.follow(".proposal .primary")
        self.show(browser, "update-review")
        self.assertEqual(self.read_form(), self.before)
        browser.follow("[data-part=publish]")
        form = self.read_form()
        self.assertEqual((form["who"], form["cost"]), (self.before["who"], self.before["cost"]))
        self.assertTrue(form["urgencies"][-1]["as_chosen"])
        self.assertIn(["sat"], [field.get("weekdays") for field in form["fields"]])
        self.assertNotIn("周二", str(form))
        self.assertNotIn(FORM, text(expect(self.manager.open(KEY), 'id="waiting"')))

    def files_are_checked(self):
        self.assertRegex(self.hub.ctl("check", self.hub.content),
                         r"demo: update: .*requests/home-repair \(.*urgencies")
        folder = os.path.join(self.stage.folder, "exported")
        self.hub.ctl("export", folder)
        said = self.hub.ctl("check", folder)
        self.assertIn("requests/come-by", said)
        self.assertNotIn("requests/home-repair", said)


if __name__ == "__main__":
    ending.main()
