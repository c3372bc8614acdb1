"""The list of requests and a request's pages in a real browser, at the PC and on a phone."""

import io
import json
import os
import re
import zipfile

from pages import Clerk, Form, PageTest

import ending
from stage import PATIENCE_S

MARKUP = "<img src=x onerror='window.bad=1'><script>window.bad=1</script>\"&amp;"
PC, PHONE, NARROWEST = (1366, 768), (390, 844), (320, 640)


class RequestsTest(PageTest):
    def test_requests(self):
        self.begin(words=MARKUP, count=5)
        Clerk(self.hub, "zhao", "officer")
        self.colleague = Form(self.page, self.hub.db + ".counter.crt")
        self.colleague.sign_in(self.head)
        self.browser = self.open_browser()
        self.sign_in(self.browser, self.li)
        confidential = self.hub.report("request", kind="legal")[0]["ticket"]
        tickets = (ticket for ticket in self.slips if ticket != confidential)
        for size in (PC, PHONE):
            self.resize(size)
            self.take_and_settle(next(tickets))
            ticket = next(tickets)
            self.assign(ticket)
        self.resize(PC)
        self.write_while_the_page_changes(ticket)
        self.print_the_page()
        self.filter_the_list()
        self.export_the_list()
        self.check_in_english(ticket)

    def resize(self, size):
        self.size = size
        self.browser.ask("Emulation.setDeviceMetricsOverride", width=size[0], height=size[1],
                         deviceScaleFactor=1, mobile=False)

    def open(self, path):
        self.browser.run("window.isLeft = true")
        self.browser.open(self.page + "/counter" + path)
        self.browser.wait("!window.isLeft")

    def is_in_sight(self, selector):
        return self.browser.value("""(() => {
            const node = document.querySelector(%s), box = node.getBoundingClientRect();
            return scrollY === 0 && box.top >= 0 && box.bottom <= innerHeight && node.contains(
                document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2));
            })()""" % json.dumps(selector))

    def press(self, selector):
        """Follows a link or a button, which must be in sight without scrolling."""
        self.assertTrue(self.is_in_sight(selector), selector)
        self.browser.follow(selector)

    def check(self, name):
        """Checks that axe-core finds no fault, that typed markup is shown as text, and that nothing
        scrolls sideways."""
        browser, size = self.browser, self.size
        folder = os.environ.get("YIZHAN_SHOTS")
        if folder:
            browser.screenshot(os.path.join(folder, "requests-%s-%d.png" % (name, size[0])))
        self.check_with_axe(browser, name)
        self.assertIsNone(browser.value("window.bad"))
        self.assertIsNone(browser.value("document.querySelector('main img, main script')"))
        for other in (size, (900, 700), NARROWEST):
            self.resize(other)
            width = browser.value("document.documentElement.scrollWidth")
            self.assertLessEqual(width, other[0], name)
        self.resize(size)

    def take_and_settle(self, ticket):
        browser = self.browser
        self.open("/requests")
        self.check("list")
        browser.follow("#results a[href$='%s']" % ticket)
        # The injected markup must appear as text twice: in the question that is not personal, and
        # in its answer.
        self.assertEqual(browser.text().count(MARKUP), 2)
        before = browser.clicks
        self.press(".actions .primary")
        self.assertEqual((self.state(ticket), browser.clicks - before), ("taken", 1))
        # Now the markup also appears in the personal question and answer, the name and the phone
        # number.
        self.assertEqual(browser.text().count(MARKUP), 6)
        self.check("taken")
        before = browser.clicks
        self.press(".actions .primary")
        self.check("settle")
        self.press(".dock .primary")
        self.assertEqual((self.state(ticket), browser.clicks - before), ("done", 2))
        self.assertIn("已经办好，请到任何一台驿站机确认", self.hub.get("/T/" + self.slips[ticket])[1])

    def assign(self, ticket):
        browser = self.browser
        self.open("/matter/" + ticket)
        before = browser.clicks
        self.press(".actions a[href$='/transfer']")
        self.check("transfer")
        self.assertTrue(self.is_in_sight("[name=to][value=zhao]"))
        browser.click("[name=to][value=zhao]")
        self.press(".dock .primary")
        self.assertEqual(browser.clicks - before, 3)
        rows = self.hub.rows("SELECT state, owner FROM request WHERE ticket = '%s'" % ticket)
        self.assertEqual(rows, [{"state": "filed", "owner": "zhao"}])
        self.assertIn("li 转给 zhao", browser.text())
        self.assertIn("已经转给zhao，等对方接单", browser.text())

    def write_while_the_page_changes(self, ticket):
        browser = self.browser
        self.open("/matter/" + ticket)
        browser.follow(".actions .primary")
        browser.click("#write textarea")
        browser.type("她耳背")
        self.colleague.ask("/counter/matter/" + ticket, {"move": "reply", "text": "明天来"})
        browser.wait("document.querySelector('#timeline').innerText.includes('明天来')")
        browser.type(MARKUP)
        browser.follow("[value=request_note]")
        self.assertIn("她耳背" + MARKUP,
                      browser.value("document.querySelector('.said.inside').innerText"))
        browser.click("#write textarea")
        browser.type("十一点到" + MARKUP)
        browser.follow("[value=reply]")
        self.assertEqual(browser.value("document.querySelector('#write textarea').value"), "")
        self.check("written")
        told = self.hub.get("/T/" + self.slips[ticket])[1]
        self.assertIn("十一点到&lt;img", told)
        self.assertNotIn("她耳背", told)
        self.assertNotIn("十一点到", self.hub.get("/T/" + ticket)[1])
        kiosk = self.stage.start_kiosk()
        shown = kiosk.scan_until(self.slips[ticket], lambda tree: "十一点到" in tree.text())
        self.assertNotIn("她耳背", shown.text())

    def print_the_page(self):
        self.browser.ask("Emulation.setEmulatedMedia", media="print")
        seen = self.browser.value("""
            [".contact", ".timeline", ".side", ".actions", "textarea"].filter(
            name => [...document.querySelectorAll(name)].some(node => node.offsetHeight > 0))""")
        self.assertEqual(seen, [".contact", ".timeline"])
        self.browser.ask("Emulation.setEmulatedMedia", media="")

    def filter_the_list(self):
        browser = self.browser
        count = "document.querySelectorAll('#results tbody tr').length === %d"
        self.open("/requests")
        browser.run("document.querySelector('[name=who]').value = 'li'")
        self.file("-", 1, "又一件")
        browser.wait(count % 4)
        browser.follow(".filters button")
        browser.wait(count % 1)
        browser.follow(".tabs [href*='view=settled']")
        browser.wait(count % 2)
        self.assertEqual(browser.value("location.search"), "?view=settled&who=li")
        self.check("settled")

    def export_the_list(self):
        self.open("/requests" + self.browser.value("document.querySelector('.export').search"))
        self.check("export")
        address = self.page + self.browser.value(
            "document.getElementById('export-listed').getAttribute('href')")
        with self.colleague.opener.open(address, timeout=PATIENCE_S) as answer:
            book = zipfile.ZipFile(io.BytesIO(answer.read()))
        text = "".join(book.read(name).decode() for name in book.namelist())
        numbers = set(re.findall(r">(\w{3}-\w{4}-\w{3})<", text))
        self.assertEqual({number.replace("-", "") for number in numbers},
                         {row["ticket"] for row in self.hub.report("request", state="done")})
        self.assertIn("已经办好了。", text)
        self.assertNotIn("window.bad", text)

    def check_in_english(self, ticket):
        for path in ("/requests?view=all&date=own&lang=en", "/matter/" + ticket,
                     "/matter/%s/agree" % ticket, "/matter/%s/delay" % ticket):
            self.open(path)
            self.assertEqual(self.browser.value("document.documentElement.lang"), "en")
            self.check("english-" + "".join(filter(str.islower, path))[:11])


if __name__ == "__main__":
    ending.main()
