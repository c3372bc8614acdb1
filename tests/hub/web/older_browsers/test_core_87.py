"""Staff work in Chromium 87, the oldest that Debian 12 has. A script error fails the test."""

import json
import pathlib

from pages import Browser, PageTest

import ending

# This script returns, for each @supports block of the style sheet, whether the browser could parse
# its fallback. A browser drops a rule that it cannot parse, which leaves the block empty.
ARE_FALLBACKS_READ = """[...document.styleSheets[0].cssRules]
    .flatMap(rule => rule.media ? [...rule.cssRules] : rule)
    .filter(rule => rule instanceof CSSSupportsRule).map(rule => rule.cssRules.length > 0)"""


class OldBrowser(Browser):
    def command(self, is_whole):
        return ["/usr/bin/python3", "-B", str(pathlib.Path(__file__).with_name("core_87.py"))]

    def type(self, text):
        """The text is inserted by script, because Qt never answers the DevTools protocol's key
        events."""
        self.run("document.execCommand('insertText', false, %s)" % json.dumps(text))

    def sign_in(self, clerk):
        for field, text in (("#badge", clerk.badge), ("#pin", clerk.pin)):
            self.click(field)
            self.type(text)
        self.click("main .primary")
        self.wait_for("body.staff")

    def go(self, path):
        self.run("window.isLeft = true")
        self.ask("Page.navigate", url=self.value("location.origin") + "/counter" + path)
        self.wait("!window.isLeft")

    def shows(self, selector):
        return self.run("document.querySelector(%s).getClientRects().length > 0"
                        % json.dumps(selector))


class Core87Test(PageTest):
    def test_a_day_at_the_desk(self):
        self.begin(count=3)
        browser = self.open_browser(kind=OldBrowser)
        browser.sign_in(self.head)
        self.assertIn("Chrome/87.", browser.value("navigator.userAgent"))
        self.assertFalse(browser.shows(".old-browser"))
        self.assertEqual(set(browser.run(ARE_FALLBACKS_READ)), {True})
        self.settle_a_request(browser)
        self.publish_a_menu(browser)
        self.get_an_alarm(browser)
        self.act_as_older_cores(browser)

    def settle_a_request(self, browser):
        """Opens the first request of the list and marks it as done. The click must open that row,
        which the last row's link must not cover."""
        browser.go("/requests")
        ticket = browser.value("document.querySelector('#results a.open').pathname").split("/")[3]
        browser.follow("#results a.open")
        browser.follow(".actions .primary")
        browser.follow("a[href$='/done']")
        browser.follow(".dock .primary")
        self.assertEqual(self.state(ticket), "done")

    def publish_a_menu(self, browser):
        browser.go("/studio")
        for part in ("tile.rooms", "name"):
            browser.follow("[data-part='%s']" % part)
        browser.click("#zh")
        browser.run("zh.select()")
        browser.type("借房间")
        browser.wait("document.querySelector('main .count').innerText.startsWith('3 /')")
        browser.follow(".write button")
        looks = (".preview-look.zh.normal img", ".preview-look.zh.large img")
        self.assertEqual(list(map(browser.shows, looks)), [True, False])
        # The hub draws the pictures, and the browser need not fetch one that is hidden.
        is_drawn = "document.querySelector('%s').naturalWidth"
        browser.wait(is_drawn % looks[0])
        browser.click("#preview-large")
        self.assertEqual(list(map(browser.shows, looks)), [False, True])
        browser.wait(is_drawn % looks[1])
        browser.follow("[data-part=release]")
        menu, = self.hub.rows("SELECT body FROM content WHERE kind = 'menu' AND id = 'resident'")
        self.assertIn("借房间", str(json.loads(menu["body"])))

    def get_an_alarm(self, browser):
        browser.go("/requests")
        browser.click("h1")  # A browser lets a page play sound only after a first click.
        self.file("-", 1, "灯不亮")
        browser.wait("document.querySelectorAll('#results a.open').length === 3")
        self.file("-", 0, "sos")
        browser.wait("document.title.includes('有险情') && localStorage['yizhan.rang.alarm']")
        self.assertTrue(browser.shows("#alerts .alarm"))
        self.assertNotIn("连不上服务器", browser.text())

    def act_as_older_cores(self, browser):
        """Checks the fallbacks for browsers older than this one by imitating them. Chromium 83 has
        no gaps in a flex box, and older versions skip each @supports selector()."""
        left = "document.querySelector('.brand span').offsetLeft"
        with_gap = browser.run(left)
        browser.run("spaceFlexItems(); document.querySelector('.brand').style.gap = 0")
        self.assertEqual(browser.run(left), with_gap)
        browser.run("""for (const rule of document.styleSheets[0].cssRules) {
            if (rule.conditionText === "selector(*)") rule.deleteRule(0); }""")
        self.assertIn("极速模式", browser.text())


if __name__ == "__main__":
    ending.main()
