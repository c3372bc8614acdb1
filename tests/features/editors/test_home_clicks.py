"""Counts the clicks and the Chinese characters that a manager needs to hide a tile, from 今天.

With YIZHAN_SHOTS=DIR the test leaves pictures there.
"""

import os
import re

import stations

import ending
from pages import SIZES, PageTest


class HomeClicks(PageTest):
    def look(self, browser, name):
        for width, height in ((360, 1100), SIZES[0]):
            browser.resize((width, height))
            browser.wait(f"innerWidth === {width}")
            if folder := os.environ.get("YIZHAN_SHOTS"):
                browser.screenshot(os.path.join(folder, f"home-{name}-{width}.png"))
            self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), width)
        self.check_with_axe(browser, name)

    def test_hiding_a_tile(self):
        own = stations.start(self.stage, stations.CENTRE)
        self.hub = own.hub
        kiosk, browser = own.start_kiosk(), self.open_browser()
        self.sign_in(browser, own)
        self.look(browser, "today")
        self.assertIn("menu.report", kiosk.tree().ids("menu."))
        clicks = ("#duty [href$='/home']", "[data-part='tile.report']", "[data-part=hide]")
        characters = 0
        for selector in clicks:
            browser.follow(selector)
            text = browser.value("document.querySelector('main').innerText")
            characters += len(re.findall("[\u4e00-\u9fff]", text))
        print(f"hide a tile: {len(clicks)} clicks, {characters} characters")
        self.assertLessEqual(characters, 500)
        self.assertIn("已发布：隐藏“反映问题”", text)
        kiosk.wait(lambda tree: tree.ids("menu.") and not tree.ids("menu.report"), "no such tile")
        self.look(browser, "hidden")

        browser.follow("[data-part=back]")
        kiosk.wait(lambda tree: tree.ids("menu.report"), "the tile again")
        browser.switch_language()
        browser.follow("[data-part=rename]")
        browser.run("en.select()")
        browser.type("Faults")
        browser.follow(".write button")
        self.assertRegex(browser.text(), "Published: .*Faults")
        self.look(browser, "english")


if __name__ == "__main__":
    ending.main()
