"""A resident's answers outlast a hub that has no room for her photos, and a change of language.

With YIZHAN_SHOTS=DIR the pages of refusals leave their pictures there.
"""

import concurrent.futures
import os
import pathlib
import threading

from link_scene import ANSWERS, BROWSER, LinkTest

import ending
from pages import Browser
from stage import PATIENCE_S
from hub.web.test_officer import magick

WORDS = "井盖旁边"
PART = b'--edge\r\nContent-Disposition: form-data; name="%s"\r\n\r\n%s\r\n'


class Forms(LinkTest):
    def setUp(self):
        super().setUp()
        self.begin_behind_nginx("/yizhan")
        self.poster = self.make_poster()

    def filed(self):
        return self.hub.rows("SELECT ticket FROM op WHERE kind = 'file' AND kiosk = 'hub'")

    def upload(self, megabytes, wait=lambda: None):
        """Posts a report with a photo of this size, calling `wait` before the last byte, and
        returns the resulting page. The form has answers both before and after the photo, which is
        not a valid picture."""
        first = {"nonce": os.urandom(16).hex(), **ANSWERS}
        last = {"f.a.place.words": WORDS, "f.consent": "1"}
        parts = [*((name.encode(), value.encode()) for name, value in first.items()),
                 (b'photo"; filename="a.jpg', os.urandom(megabytes << 20)),
                 *((name.encode(), value.encode()) for name, value in last.items())]
        body = b"".join(PART % part for part in parts) + b"--edge--\r\n"
        connection, url = self.connect(), self.poster + "/road?lang=en"
        connection.request("POST", self.target(url), body[:-1],
                           {**BROWSER, "Content-Length": len(body),
                            "Content-Type": "multipart/form-data; boundary=edge"})
        wait()
        connection.send(body[-1:])
        return self.read(connection, url)

    def test_no_room_for_the_photos(self):
        # Eight uploads are held open at once, and together exceed the 64 MB that the hub allows for
        # uploads.
        crowd = threading.Barrier(8, timeout=PATIENCE_S)
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            pages = list(pool.map(lambda _: self.upload(12, crowd.wait), range(8)))
        for page in pages:
            self.assertIn('<html lang="en"', page.text)
            self.assertIn(WORDS, page.text)
        refused = next(page for page in pages if page.status == 503)
        too_large = self.upload(36)
        self.assertEqual((too_large.status, "20 MB" in too_large.text), (413, True))
        self.assertEqual(self.filed(), [])
        for count, page in enumerate((refused, too_large), 1):
            self.assertIn("Send it without the photos", page.text)
            fields = {name: values[0] for name, values in page.forms[0].fields.items()}
            self.assertEqual(fields["f.a.place.words"], WORDS)
            self.assertIn("/T/", self.open(page.url, fields).url)
            self.assertEqual(len(self.filed()), count)
        # The staff web page also explains that a form is too long.
        status, text = self.staff.ask("/counter/jot", {"what": "x" * 20000})
        self.assertEqual((status, "内容太长" in text, "too long" in text), (413, True, True))

    def choose_photo(self, browser, selector, data):
        path = pathlib.Path(self.stage.folder, "photo.png")
        path.write_bytes(data)
        node = browser.ask("Runtime.evaluate", expression="document.querySelector(%r)" % selector)
        browser.ask("DOM.setFileInputFiles", objectId=node["result"]["objectId"], files=[str(path)])

    def keep_picture(self, browser, name):
        if "YIZHAN_SHOTS" in os.environ:
            browser.screenshot(os.path.join(os.environ["YIZHAN_SHOTS"], "refusal-%s.png" % name))

    def switch_language_and_book(self, browser):
        browser.open(self.url + "/S/demo/activities/small.2027-01-13")
        for field, text in (("[name=phone]", "138 1234 5678"), ("[name='f.name']", "周")):
            browser.click(field)
            browser.type(text)
        browser.follow("form.ask button")  # The consent is missing, so the form comes back.
        browser.click("[name='f.consent']")
        answers = "String(new URLSearchParams(new FormData(document.querySelector('form.ask'))))"
        typed = browser.value(answers)
        self.assertIn("5678", typed)
        for lang in ("en", "zh-CN"):
            browser.follow("header a[lang]")
            self.assertEqual(browser.value("document.documentElement.lang"), lang)
            self.assertEqual(browser.value(answers), typed)
            self.assertEqual(browser.value("sessionStorage.length"), 0)
        browser.follow("form.ask button")
        self.assertEqual(len(self.hub.report("booking", state="booked")), 1)

    def test_in_a_browser(self):
        browser = Browser((390, 844), os.path.join(self.stage.folder, "chromium.log"))
        self.addCleanup(browser.close)
        browser.ask("Security.setIgnoreCertificateErrors", ignore=True)
        self.switch_language_and_book(browser)

        browser.open(self.poster + "/road")
        screenshot = magick("convert", "-size", "1080x12000", "xc:white", "png:-")
        self.choose_photo(browser, ".add input", screenshot)
        browser.wait("document.querySelector('.photos img')?.naturalWidth > 0")
        self.assertEqual(browser.value("document.querySelector('.photos img').naturalWidth"), 332)

        # Without scripts the photo is not shrunk.
        browser.ask("Emulation.setScriptExecutionDisabled", value=True)
        browser.open(self.poster + "/road?from=timeline")
        browser.click("[value=hole]")
        browser.click("[name='f.a.passable'][value=yes]")
        self.choose_photo(browser, "[name=photo]", bytes(24 << 20))
        browser.follow("form > button.primary")
        self.assertIn("您填的内容还在", browser.text())
        self.keep_picture(browser, "too-large")
        browser.follow("form button")
        self.assertIn("/YIZHAN/T/" + self.filed()[0]["ticket"], browser.value("location.href"))

        browser.open(self.origin + "/typo")
        browser.wait("document.title.includes('没找到')")
        self.keep_picture(browser, "not-found")


if __name__ == "__main__":
    ending.main()
