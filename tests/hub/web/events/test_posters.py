"""Posters of events, printed to PDF. With YIZHAN_SHOTS=DIR the files stay there."""

import base64
import os
import pathlib
import re
import subprocess

from hub.web.events.event_scene import EventTest
from hub.web.test_intake import text

import ending

EVENTS = "https://yizhan.example/S/demo/activities"
NAME = "迎新春邻里写春联送福字游园会"
FACT = "请从小区东门进来以后沿着梧桐大道直走" * 4
LONGEST = {"id": "longest", "name": NAME, "line": NAME * 2,
           **dict.fromkeys(("where", "cost", "whom", "bring", "not_done"), FACT),
           "repeat": {"every": "date", "dates": ["2027-03-%02d" % day for day in range(1, 9)]}}


def run(*command):
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


class Posters(EventTest):
    def print_page(self, name, code):
        """Checks the sheet and its QR code, and returns its text without spaces."""
        path = os.path.join(os.environ.get("YIZHAN_SHOTS", self.stage.folder), "paper-" + name)
        self.browser.wait("document.querySelector('.bill img').naturalWidth > 0")
        pdf = self.browser.ask("Page.printToPDF", preferCSSPageSize=True)["data"]
        pathlib.Path(path + ".pdf").write_bytes(base64.b64decode(pdf))
        run("pdftoppm", "-r", "110", "-png", "-singlefile", path + ".pdf", path)
        with self.subTest(name):
            self.assertRegex(run("pdfinfo", path + ".pdf"), r"(?s)Pages: +1\n.*\(A4\)")
            self.assertEqual(run("zbarimg", "-q", "--raw", "--nodbus", path + ".png").strip(), code)
        return re.sub(r"\s", "", run("pdftotext", "-raw", path + ".pdf", "-"))

    def test_posters(self):
        self.open_with(LONGEST, {"id": "long", "name": NAME},
                       {"id": "marked", "name": "<i>茶话会",
                        "repeat": {"every": "date", "dates": ["2027-04-01"]}},
                       {"id": "over", "name": "元旦联欢",
                        "repeat": {"every": "date", "dates": ["2027-01-01"]}})
        self.browser = self.open_browser()
        self.sign_in(self.browser, self.head)
        self.a_week_and_a_month_are_listed()
        self.a_new_event_is_announced()
        self.long_texts_fit()
        self.browser.switch_language()
        self.open("/poster/choir")
        self.assertIn("Scantobook", self.print_page("english", EVENTS + "/choir?lang=en"))
        self.look("poster-en")
        self.a_greeter_prints_only_what_is_on()

    def a_new_event_is_announced(self):
        browser = self.browser
        self.open("/content/series/new")
        browser.run("editor['f.category'].value = 'learn'")
        for name, value in dict(name="写春联", where="二楼", capacity="12", starts="9:30",
                                ends="11:00").items():
            browser.click("[name='f.%s']" % name)
            browser.run("document.activeElement.select()")
            browser.type(value)
        browser.click("[name='f.repeat.weekdays.wed']")
        browser.follow(".head [value=publish]")
        browser.follow("[data-part=publish]")
        browser.wait_for(".next-step")
        self.look("published")
        browser.follow(".next-step a[href*='/poster/']")
        self.look("poster")
        event = browser.value("location.pathname.split('/').pop()")
        paper, message = self.print_page("new", f"{EVENTS}/{event}"), self.read("#group-message")
        for fact in "写春联", "1月13日", "9:30–11:00", "二楼", "驿站机":
            self.assertIn(fact, paper)
            self.assertIn(fact, message)
        self.assertNotRegex(paper, "居民群|明天|免费")
        browser.click("#copy-message")
        self.assertIn("已复制", self.read("#copy-message"))
        browser.go("/ledger/phone-pages")
        self.look("group")
        browser.click(".copies")
        self.assertIn("已复制", self.read(".copies"))
        self.assertRegex(browser.value("String(getSelection())"), r"^http\S+/S/demo$")
        browser.follow("a[href*='/event/%s']" % event)
        self.assertEqual(self.read("#group-message"), message)

    def long_texts_fit(self):
        self.open("/content/series/edit/long")
        self.browser.follow(".head a[href*='/poster/']")
        self.assertIn(NAME, self.print_page("long", EVENTS + "/long"))
        self.assertIn(EVENTS + "/long", self.read("#group-message"))
        self.open("/participants/longest.2027-03-01")
        self.browser.follow(".head a[href*='/poster/']")
        paper = self.print_page("longest", EVENTS + "/longest")
        self.assertEqual(paper.count(FACT), 5)
        self.assertIn("2月15日", paper)  # Booking opens then.

    def a_week_and_a_month_are_listed(self):
        (self.content / "demo/off.yaml").write_text(
            "notices: [{id: no-choir, kind: closed, title: 停一次, from: 2027-01-12,"
            " until: 2027-01-19, sessions: [choir.2027-01-19]}]", "utf-8")
        self.hub.ctl("load", str(self.content))
        self.open("/poster/choir")
        self.assertIn("1月26日", self.print_page("choir", EVENTS + "/choir"))
        self.assertNotIn("1月19日", self.read("main"))
        self.browser.go("/sessions")
        self.browser.follow(".head a[href*='/poster']")
        self.assertIn(NAME + "*周六14:00–16:00", self.print_page("week", EVENTS))
        self.look("week")
        self.browser.follow("a[href$='of=month']")
        self.assertIn("*12、26日19:00", self.print_page("month", EVENTS))

    def a_greeter_prints_only_what_is_on(self):
        greeter = self.hire("zhao", "greeter")
        page = text(greeter.get("/counter/poster/marked"))
        self.assertEqual(page.count("&lt;i&gt;茶话会"), 2)
        self.assertEqual(greeter.get(re.search(r'"(/counter/picture/\w+)', page)[1]).status, 200)
        self.assertEqual(greeter.get("/counter/picture/" + "0" * 64).status, 403)
        self.assertIn("没有海报", text(greeter.get("/counter/poster/over")))
        for other in "meeting", "nothing":
            self.assertEqual(greeter.get("/counter/poster/" + other).status, 404)


if __name__ == "__main__":
    ending.main()
