"""A map is filled by real clicks, keys and a finger, with a real hub between browser and terminal."""

import os

from pages import PageTest

import ending  # pages knows where these are
from stage import ROOT, wait_until


def part(name):
    return '[data-part="%s"]' % name


class MapTest(PageTest):
    def click_map(self, browser, x, y):
        browser.value("window.isLeft = true")
        at = browser.value("""(() => {
            const box = document.querySelector("[data-go]").getBoundingClientRect();
            return [box.left + box.width * %f, box.top + box.height * %f]; })()""" % (x / 1000, y / 1000))
        for kind in ("mouseMoved", "mousePressed", "mouseReleased"):
            browser.mouse(kind, *at)
        browser.wait("!window.isLeft && document.readyState == 'complete'")

    def check_pin(self, thing, x, y):
        found = wait_until(lambda: self.hub.rows("SELECT x, y FROM map_pin WHERE thing = ?", thing), thing)
        self.assertAlmostEqual(found[0]["x"], x, delta=4)
        self.assertAlmostEqual(found[0]["y"], y, delta=4)

    def test_estates_are_placed(self):
        demo = os.path.join(ROOT, "kiosk-config")
        self.begin(count=1, content=demo)
        kiosk = self.stage.start_kiosk(content=demo)
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        browser.list_pages()
        for name in ("ledger.map", "map.figures", "figure.buildings"):
            browser.follow(part(name))
        self.assertEqual(browser.value("document.querySelectorAll('a.map-pin').length"), 12)
        # The browser takes the picture: the page's policy allows it, and it is one.
        self.assertEqual(browser.run("""{const image = new Image();
            image.src = document.querySelector("image").getAttribute("href");
            image.decode().then(() => image.width)}"""), 1400)
        self.check_page(browser, "map-plan")

        for name in ("maps.whole-map", "map.pins", "map.go_on"):
            browser.follow(part(name))
        spots = {"fangji": (360, 280), "wutong-1": (130, 150), "wutong-yard": (130, 360)}
        for thing, spot in spots.items():
            self.click_map(browser, *spot)
            browser.follow(part("map.here"))
            self.check_pin(thing, *spot)
        # By keys alone: the button that was pressed keeps the focus.
        browser.run("document.querySelector('%s').focus()" % part("map.right"))
        for _ in range(2):
            browser.value("window.isLeft = true")
            browser.press("Enter", 13, "\r")
            browser.wait("!window.isLeft && document.readyState == 'complete'")
        self.check_page(browser, "map-placing")
        browser.follow(part("map.here"))
        self.check_pin("wutong-2", 700, 500)

        kiosk.wait_online()
        kiosk.scan_until(self.head.badge, lambda tree: tree.screen == "sign_in")
        for digit in self.head.pin:
            kiosk.tap("key." + digit)
        for name in ("staff.ledgers", "ledger.map", "maps.whole-map", "map.pins", "map.go_on"):
            tree = kiosk.wait(lambda tree, name=name: tree.has(name) or tree.has("nav.next"), name)
            while not tree.has(name):
                tree = kiosk.tap("nav.next")
            kiosk.tap(name)
        x, y, w, h = kiosk.wait(lambda tree: "剧团小院在哪" in tree.text(), "the next one").node("map.picture").rect
        self.assertNotIn("还没传到", kiosk.settled().text())
        kiosk.display.hand.tap(x + w * 0.88, y + h * 0.125)
        kiosk.wait(lambda tree: tree.node("map.here").enabled, "the pin")
        kiosk.tap("map.here")
        self.check_pin("theatre", 880, 125)
        kiosk.wait(lambda tree: "剧团巷平房在哪" in tree.text(), "the one after it")

        browser.list_pages()
        for name in ("ledger.map", "maps.whole-map", "map.figures", "figure.posts"):
            browser.follow(part(name))
        self.check_page(browser, "map-whole")
        browser.follow(part("pin.theatre"))
        self.assertIn("文艺网格", browser.value("document.querySelector('h1').textContent"))

        browser.run("location.href = location.pathname.replace(/grid.*/, 'in/contest')")
        browser.wait_for("table td a")
        self.assertEqual(browser.value("document.querySelectorAll('tbody th[scope=row]').length"), 12)
        self.check_page(browser, "table")


if __name__ == "__main__":
    ending.main()
