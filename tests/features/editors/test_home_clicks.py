"""Counts the clicks and the Chinese characters that a manager needs to hide a tile, from 今天.
She then moves a tile on her phone, and posts a notice.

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
        clicks = ("#shortcuts [href$='/home']", "[data-part='hide.report']", "[data-part=release]")
        characters = 0
        for selector in clicks:
            if selector == clicks[-1]:
                self.check_picture(browser, kiosk)
            browser.follow(selector)
            text = browser.value("document.querySelector('main').innerText")
            characters += len(re.findall("[\u4e00-\u9fff]", text))
        print(f"hide a tile: {len(clicks)} clicks, {characters} characters")
        self.assertLessEqual(characters, 700)
        self.assertIn("已发布：隐藏“反映问题”", text)
        kiosk.wait(lambda tree: tree.ids("menu.") and not tree.ids("menu.report"), "no such tile")
        self.look(browser, "hidden")

        browser.follow("[data-part=back]")
        kiosk.wait(lambda tree: tree.ids("menu.report"), "the tile again")
        browser.switch_language()
        browser.follow("[data-part='tile.report']")
        browser.follow("[data-part=name]")
        browser.run("en.select()")
        browser.type("Faults")
        browser.follow(".write button")
        self.look(browser, "english")
        browser.follow("[data-part=release]")
        self.assertRegex(browser.text(), "Published: .*Faults")
        browser.switch_language()
        self.move_a_tile_on_a_phone(browser)
        self.post_a_notice(browser, kiosk)
        self.follow_a_link_in_a_form(browser, own)

    def follow_a_link_in_a_form(self, browser, own):
        browser.open(f"{self.page}/counter/content/station/edit/{own.id}")
        browser.wait("document.readyState === 'complete' && document.querySelector('#editor')")
        browser.click("[name='f.address']")
        browser.run("document.activeElement.select()")
        browser.type("幸福路18号")
        browser.follow(".form-note [href*='/content/estate']")
        self.assertEqual(browser.value("location.pathname"), "/counter/content/estate")
        self.assertIn("您的改动还没发布", browser.text())
        browser.open(f"{self.page}/counter/studio/{own.id}/review")
        browser.wait_for("[data-part=publish]")
        self.assertIn("改为“幸福路18号”", browser.text())
        self.look(browser, "review")

    def check_picture(self, browser, kiosk):
        """Checks that the preview shows the change and fits the window, and that the kiosk is still
        unchanged."""
        texts = browser.value("document.querySelector('#preview-texts-0').textContent")
        self.assertEqual(("意见建议" in texts, "反映问题" in texts), (True, False))
        self.assertIn("menu.report", kiosk.tree().ids("menu."))
        self.look(browser, "waiting")
        picture = "document.querySelector('.preview-look.zh.normal img')"
        browser.wait(picture + ".naturalWidth")
        self.assertTrue(browser.value(
            picture + ".getBoundingClientRect().bottom + scrollY <= innerHeight"))

    def find_box(self, browser, part):
        return browser.value(
            f"document.querySelector('[data-part={part}]').getBoundingClientRect().toJSON()")

    def check_apart(self, pressed, undo):
        self.assertTrue(pressed["bottom"] <= undo["top"] or undo["bottom"] <= pressed["top"])

    def move_a_tile_on_a_phone(self, browser):
        browser.go("/studio")
        browser.resize((360, 640))
        self.assertIn("大字时在第 2 页", browser.value(
            "document.querySelector('.tiles.many .slot:nth-child(5)').innerText"))
        browser.follow(".tiles.many .slot:nth-child(4) .tile")
        for _ in range(2):
            browser.follow("[data-part=forward]")
            for part in "forward", "release":
                self.assertTrue(0 < self.find_box(browser, part)["top"] < 560)
        browser.follow("[data-part=release]")
        self.assertIn("已发布", browser.text())

    def post_a_notice(self, browser, kiosk):
        browser.open(self.page + "/counter")
        browser.follow("#shortcuts [href*='/content/notice']")
        for name, typed in ("title", "后天上午停水"), ("until", "1月14日"):
            browser.click(f"[name='f.{name}']")
            browser.type(typed)
        browser.press("Enter", 13, "\r")
        browser.wait("document.body.innerText.includes('还没发布')")
        self.look(browser, "notice")
        self.assertTrue(browser.value(
            "document.querySelector('[value=post]').getBoundingClientRect().bottom <= innerHeight"))
        browser.follow("#editor [value=post]")
        # Publish without accepting the offer to replace 后天 (the day after tomorrow) with a date.
        browser.follow("[data-part=publish]")
        kiosk.wait(lambda tree: "后天上午停水" in tree.text(), "the notice")
        browser.wait_for(".notice.good")
        self.assertNotIn("挪到", browser.text())
        self.look(browser, "record")


if __name__ == "__main__":
    ending.main()
