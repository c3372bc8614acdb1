"""A request that was filed at a kiosk is followed on a phone, in a real browser.

With YIZHAN_SHOTS=DIR each page leaves its pictures there. With YIZHAN_PAINT=1 the test also prints
how soon the page is painted on a slow phone."""

import base64
import http.client
import os
import pathlib
import subprocess
import time
import unittest

from pages import Browser, PageTest
from hub.web.test_officer import magick, make_photo

from forms import PHONE, SURNAME, FormTest

PAGE_BYTES_MAX = 55_000
WORDS = "换了整根软管，放水试了十分钟，不漏了。<img src=x>"
# This script returns the Chinese words in the page's paragraphs that are split across two lines.
TORN_WORDS = """(() => {
    dispatchEvent(new Event("resize"));
    const torn = [], segmenter = new Intl.Segmenter("zh", {granularity: "word"});
    for (const text of [...document.querySelectorAll("main p")].flatMap(p => [...p.childNodes])) {
        for (const {segment, index} of segmenter.segment(text.data ?? "")) {
            const range = new Range();
            range.setStart(text, index);
            range.setEnd(text, index + segment.length);
            const tops = [...range.getClientRects()].filter(box => box.width).map(box => box.top);
            if (/\\p{Script=Han}/u.test(segment) && new Set(tops).size > 1) torn.push(segment);
        }
    }
    return torn;
})()"""


class TicketTest(FormTest):
    check_with_axe = PageTest.check_with_axe

    def setUp(self):
        super().setUp()
        self.hub = self.stage.start_hub(options=["--phones", "on"])
        self.kiosk = self.stage.start_kiosk()
        self.qr, self.ticket = self.file(self.kiosk)
        self.hub.wait_report("request")
        self.path = "/T/" + self.qr.rsplit("/T/", 1)[1]
        self.photo = os.path.join(self.stage.folder, "photo.jpg")
        make_photo(self.photo)
        self.browser = Browser((390, 844), os.path.join(self.stage.folder, "chromium.log"))
        self.addCleanup(self.browser.close)
        self.resize(390)

    def resize(self, width):
        self.browser.ask("Emulation.setDeviceMetricsOverride", width=width, height=844,
                         deviceScaleFactor=1, mobile=False)

    def open(self, query=""):
        self.browser.value("window.isLeft = true")
        self.browser.open(self.hub.url + self.path + query)
        self.browser.wait("!window.isLeft && document.querySelector('h1')")

    def check(self, name):
        browser, folder = self.browser, os.environ.get("YIZHAN_SHOTS")
        for width in (320, 390):
            self.resize(width)
            self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), width, name)
            if folder:
                browser.screenshot(os.path.join(folder, "ticket-%s-%d.png" % (name, width)))
        self.check_with_axe(browser, name)
        self.assertEqual(browser.value(TORN_WORDS), [], name)
        size = browser.value("performance.getEntriesByType('navigation')[0].transferSize")
        self.assertIn(size, range(1000, PAGE_BYTES_MAX), name)
        self.assertNotIn(PHONE, browser.text().replace(" ", ""))
        self.assertNotIn(SURNAME, browser.text())
        self.assertEqual(browser.value("document.cookie"), "")

    def settle(self):
        for words in (["take"], ["done", "--note", WORDS]):
            self.hub.ctl("request", self.ticket, *words, "--by", "g1-officer")

    def add_photo(self, has_script):
        browser = self.browser
        browser.click("#visitor_photo summary")
        count = "document.querySelectorAll('.photos a img').length"
        before = browser.value(count)
        field = browser.ask("Runtime.evaluate", expression="document.querySelector(%r)"
                            % (".add input" if has_script else ".plain [type=file]"))
        browser.ask("DOM.setFileInputFiles", files=[self.photo],
                    objectId=field["result"]["objectId"])
        if has_script:
            browser.wait_for(".photo-field img")
            self.check("photo")
        browser.follow("#visitor_photo button.primary")
        browser.wait("%s === %d" % (count, before + 1))
        address = browser.value("[...document.querySelectorAll('.photos a')].pop().href")
        status, jpeg = self.ask("GET", address.removeprefix(self.hub.url))
        self.assertEqual((status, magick("identify", "-format", "%m %w %h", "-", given=jpeg)),
                         (200, b"JPEG 960 1280"))
        self.assertNotIn(b"Exif", jpeg)

    def ask(self, method, path, body=None, **headers):
        connection = http.client.HTTPConnection("127.0.0.1", self.hub.port)
        self.addCleanup(connection.close)
        connection.request(method, path, body, headers)
        answer = connection.getresponse()
        return answer.status, answer.read()

    def scan_page_at_kiosk(self):
        self.browser.click("#code summary")
        self.browser.value("document.querySelector('.code').scrollIntoView({block: 'center'})")
        picture = os.path.join(self.stage.folder, "code.png")
        pathlib.Path(picture).write_bytes(
            base64.b64decode(self.browser.ask("Page.captureScreenshot")["data"]))
        code = subprocess.run(["zbarimg", "-q", "--raw", "--nodbus", picture],
                              capture_output=True, text=True, check=True).stdout.strip()
        self.assertEqual(code, self.qr)

    def check_guards(self):
        form = {"Content-Type": "application/x-www-form-urlencoded"}
        withdraw = "move=withdraw&nonce=" + "0" * 32
        for headers, status in (({"Origin": "https://other.example"}, 403),
                                ({"Sec-Fetch-Site": "cross-site"}, 403),
                                ({"Content-Length": str(21 << 20)}, 413)):
            self.assertEqual(self.ask("POST", self.path, withdraw, **form, **headers)[0], status)
        self.assertEqual(self.request()["state"], "filed")

    def request(self):
        row, = self.hub.report("request", ticket=self.ticket)
        return row

    def measure_paint(self):
        browser = self.browser
        browser.ask("Network.enable")
        browser.ask("Network.emulateNetworkConditions", offline=False, latency=150,
                    downloadThroughput=50_000, uploadThroughput=50_000)
        browser.ask("Emulation.setCPUThrottlingRate", rate=4)
        for _ in range(5):
            self.open()
            time.sleep(1)
            print(browser.value("""[
                performance.getEntriesByType('navigation')[0].transferSize + ' bytes',
                performance.getEntriesByName('first-contentful-paint')[0].startTime + ' ms']"""))
        browser.ask("Network.disable")
        browser.ask("Emulation.setCPUThrottlingRate", rate=1)

    def reload(self):
        self.browser.value("window.isLeft = true")
        self.browser.ask("Page.reload")
        self.browser.wait("!window.isLeft && document.readyState === 'complete'")

    def write_remark(self):
        """Checks that a pasted remark is neither cut short nor lost by a reload, unless its words
        suggest a personal crisis."""
        browser, box = self.browser, "document.querySelector('#add_words textarea')"
        browser.click("#add_words summary")
        browser.click("#add_words textarea")
        browser.ask("Input.insertText", text="灯" * 501)
        browser.wait(box + ".dataset.harmless.length === 501")
        self.reload()
        self.assertEqual(browser.value(box + ".value"), "灯" * 501)
        browser.click("#add_words button.primary")
        self.assertIn("写了 501 个字，最多 500 个", browser.text())
        self.check("too-long")
        browser.run(box + ".select()")
        browser.ask("Input.insertText", text="我不想活了")
        browser.wait_for("#crisis")
        self.reload()
        self.assertEqual(browser.value(box + ".value"), "")
        browser.click("#add_words summary")
        browser.click("#add_words textarea")
        browser.ask("Input.insertText", text="灯" * 500)
        browser.wait(box + ".dataset.harmless.length === 500")
        browser.follow("#add_words button.primary")
        self.assertIn("您补的话收到了", browser.text())
        self.assertEqual(browser.value(box + ".value"), "")

    def test_from_the_slip_to_the_rating(self):
        browser = self.browser
        self.open()
        self.check("filed")
        if os.environ.get("YIZHAN_PAINT"):
            self.measure_paint()
        self.check_guards()
        self.scan_page_at_kiosk()
        self.write_remark()
        self.add_photo(has_script=True)
        self.settle()
        self.open()
        self.assertIn(WORDS, browser.text())
        self.check("done")
        confirm, reopen = browser.value("""['.rating button', '#reopen summary'].map(
            one => document.querySelector(one).getBoundingClientRect().top)""")
        self.assertEqual(confirm, reopen)
        browser.follow("header a[lang=en]")
        self.check("done-en")
        browser.click("#reopen summary")
        browser.click("[name=why][value='2']")
        self.check("reopen-en")
        browser.follow("#reopen button")
        self.assertEqual(self.request()["state"], "filed")
        self.check("reopened-en")

        browser.ask("Emulation.setScriptExecutionDisabled", value=True)
        self.open()
        self.assertEqual(browser.value("document.querySelectorAll('.plain [type=file]').length"), 3)
        self.add_photo(has_script=False)
        self.settle()
        self.open()
        browser.click("[name=rating][value='5']")
        browser.follow(".rating button")
        self.assertIn("已确认，谢谢您", browser.text())
        self.assertEqual((self.request()["state"], self.request()["rating"]), ("confirmed", 5))


if __name__ == "__main__":
    unittest.main()
