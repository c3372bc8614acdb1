"""改菜单 at the counter's PC."""

import json

from pages import PageTest

import ending  # pages knows where these are

PARAGRAPH = "周五上午停水，请提前储水。" * 20
PASTED = "\r\n\u00a0\r\n各位\u200b居民：\t<b>&amp;</textarea>\r\n\r\n\r\n%s \r\n%s\r\n\r\n" % (PARAGRAPH, PARAGRAPH)
MEANT = "各位居民： <b>&amp;</textarea>\n\n%s\n%s" % (PARAGRAPH, PARAGRAPH)
ENGLISH = "No water on Friday. " * 70 + "Sorry."


def part(name):
    return "[data-part='%s']" % name


class StudioTest(PageTest):
    def press(self, *names):
        for name in names:
            self.browser.follow(part(name))

    def paste(self, field, text):
        self.browser.click(field)
        self.browser.run("document.querySelector('%s').select()" % field)
        self.browser.type(text)

    def write(self, text):
        self.paste("#zh", text)
        self.browser.follow(".write button")

    def drag(self, name, onto):
        (x, y), (to_x, to_y) = (self.browser.value(
            "(box => [box.x + 30, box.y + 30])(document.querySelector(%s).getBoundingClientRect())"
            % json.dumps(part(one))) for one in (name, onto))
        self.browser.value("window.isLeft = true")
        self.browser.mouse("mousePressed", x, y)
        for at_x, at_y in ((x + 20, y), (to_x - 5, to_y), (to_x, to_y)):
            self.browser.ask("Input.dispatchMouseEvent", type="mouseMoved", x=at_x, y=at_y,
                             button="left", buttons=1)
        self.browser.wait_for(".onto")
        self.browser.mouse("mouseReleased", to_x, to_y)
        self.browser.wait("!window.isLeft")

    def content(self, kind):
        return {row["id"]: json.loads(row["body"])
                for row in self.hub.rows("SELECT id, body FROM content WHERE kind = ?", kind)}

    def arrange(self):
        browser = self.browser
        browser.go("/studio")
        self.drag("tile.community", "tile.report")
        self.press("discard")
        browser.open(self.page + "/counter/studio/demo/")
        browser.wait_for(part("preview"))
        self.drag("tile.about", "tile.report")
        self.press("tile.rooms", "later")
        self.assertEqual(browser.value("document.activeElement.dataset.part"), "later")
        self.press("rename")
        self.paste("#zh", "一个长得格子里放不下的名字")
        browser.wait("document.querySelector('.objection').textContent")
        self.check_page(browser, "studio-name")
        self.write("借房间")
        self.press("hide")
        self.check_page(browser, "studio-days")
        self.press("monday")
        self.check_page(browser, "studio-tiles")

    def write_notice(self):
        browser = self.browser
        browser.go("/content/notice")
        browser.run("""document.querySelectorAll('#editor details').forEach(one => one.open = true);
            document.querySelector('#editor [value=post]').value = 'save'""")  # as up to 0.7
        for name, text in (("title", "周五停水"), ("title.en", "No water on Friday"),
                           ("until", "12月31日"), ("body.en", ENGLISH), ("body", PASTED)):
            self.paste('[name="f.%s"]' % name, text)
        self.check_page(browser, "studio-notice")
        browser.follow("#editor [value=save]")

    def test_from_draft_to_terminals_and_back(self):
        self.begin(count=1)
        before = self.content("menu"), self.content("notice")
        browser = self.browser = self.open_browser()
        self.sign_in(browser, self.head)
        self.arrange()
        self.write_notice()

        self.hub.stop()
        self.hub.start()
        self.end_login(browser)
        browser.open(self.page)
        self.sign_in(browser, self.head)
        self.show(browser, "studio-reminder")
        browser.follow(".unpublished a")
        self.check_page(browser, "studio-review")
        self.press("up", "preview")
        shown = browser.value("document.querySelector('#preview-texts-0').textContent")
        self.assertNotIn("周五停水", shown)  # The notice has a draft of its own.
        self.assertNotIn("借房间", shown)
        self.check_page(browser, "studio-preview")
        browser.switch_language()
        self.press("up")
        self.show(browser, "studio-english")
        self.assertEqual((self.content("menu"), self.content("notice")), before)

        self.press("review", "publish")
        self.check_page(browser, "studio-published")
        menu = self.content("menu")["resident"]
        self.assertEqual([tile["id"] for tile in menu["items"][2:6]],
                         ["about", "report", "request", "policy"])
        self.assertEqual([(at, tile["name"]) for at, tile in enumerate(menu["items"])
                          if "from" in tile], [(6, "借房间")])
        self.assertEqual(self.content("notice"), before[1])
        self.assertIn("Waiting for 1 kiosk", browser.text())
        self.hub.ctl("retire", self.hub.rows("SELECT id FROM kiosk")[0]["id"])
        browser.wait("!document.body.innerText.includes('not updated yet')")
        self.press("back")
        self.assertIn("What reverting will change", browser.text())
        self.press("back")
        self.assertEqual((self.content("menu"), self.content("notice")), before)

        browser.go("")
        browser.follow(".unpublished a")
        self.press("publish")
        new, = (one for name, one in self.content("notice").items() if name not in before[1])
        self.assertEqual(new["body"], {"zh": MEANT, "en": ENGLISH})


if __name__ == "__main__":
    ending.main()
