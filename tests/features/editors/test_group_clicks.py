"""Counts the clicks that a manager needs for a new group of three things, from 今天.

With YIZHAN_SHOTS=DIR the test leaves pictures there.
"""

import os
import urllib.parse

import stations

import ending
from pages import SIZES, PageTest


class GroupClicks(PageTest):
    def look(self, browser, name):
        for width, height in ((360, 1100), SIZES[0]):
            browser.resize((width, height))
            browser.wait(f"innerWidth === {width}")
            if folder := os.environ.get("YIZHAN_SHOTS"):
                browser.screenshot(os.path.join(folder, f"group-{name}-{width}.png"))
            self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), width)
        self.check_with_axe(browser, name)

    def list_ticked(self, browser):
        return browser.value("[...document.querySelectorAll('[type=checkbox]:checked')]"
                             ".map(one => one.parentNode.innerText.trim())")

    def test_three_things(self):
        own = stations.start(self.stage, stations.CENTRE)
        self.hub = own.hub
        self.hub.stop()
        self.hub.public_url, self.hub.options = self.hub.url, ["--phones", "on"]
        self.hub.start()
        kiosk, browser = own.start_kiosk(), self.open_browser()
        self.sign_in(browser, own)
        links = ("#shortcuts [href$='/home']", "[data-part=compose]")
        for selector in links:
            browser.follow(selector)
        browser.wait("document.activeElement.id === 'zh'")
        browser.type("为老服务")
        choices = [f"[value^='{kind}.']" for kind in ("service", "request", "lendable")]
        if "首页满了" in browser.text():
            choices.append("[value='instead.policy']")
        for selector in choices:
            browser.click(selector)
        names = self.list_ticked(browser)
        self.look(browser, "form")
        browser.follow(".write button")
        print(f"a group of three: {len(links) + len(choices) + 1} clicks")
        self.assertRegex(browser.text(), "已发布：.*为老服务")
        self.look(browser, "published")

        tree = kiosk.wait(lambda tree: tree.ids("menu.group-"), "the new tile")
        tree = kiosk.tap(tree.ids("menu.group-")[0])
        self.assertEqual(len(tree.ids("item.")), 3)
        for name in names:
            self.assertIn(name, tree.text())
        found = own.client.get(f"/S/{own.id}/services?q=" + urllib.parse.quote("为老服务"))
        self.assertIn(names[0], found.body.decode().partition("<main")[2])

        browser.switch_language()
        self.change_it(browser)
        self.assertIn("Published", browser.text())
        browser.switch_language()
        browser.open(f"{self.hub.url}/S/{own.id}/services?lang=zh")
        browser.wait_for("main")
        self.assertRegex(browser.text(), f"为老服务\\s+{names[0]}\n.*\\s+{names[2]}")

    def change_it(self, browser):
        """A name that is rejected as too long must not clear the ticked boxes."""
        browser.follow("[data-part=holds]")
        browser.click("[value^='request.']")
        browser.run("zh.value = '一二三四五六七八九'")
        browser.follow(".write button")
        browser.wait_for(".notice.bad")
        self.assertEqual(len(self.list_ticked(browser)), 2)
        self.look(browser, "english")
        browser.run("zh.value = '为老服务'")
        browser.follow("[name='f.look']")
        self.assertIn("Not published yet", browser.text())
        browser.follow("[data-part=release]")


if __name__ == "__main__":
    ending.main()
