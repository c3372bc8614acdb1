"""Posters of events, saved and printed. With YIZHAN_SHOTS=DIR the files stay there."""

import base64
import os
import pathlib
import re
import struct
import subprocess

from hub.web.events.event_scene import EventTest
from hub.web.test_intake import text

import ending
from stage import wait_until

EVENTS = "https://yizhan.example/S/demo/activities"
NAME = "迎新春邻里写春联送福字游园会"
FACT = "请从小区东门进来以后沿着梧桐大道直走" * 4
LONGEST = {"id": "longest", "name": NAME, "line": NAME * 2,
           **dict.fromkeys(("where", "cost", "whom", "bring", "not_done"), FACT),
           "repeat": {"every": "date", "dates": ["2027-03-%02d" % day for day in range(1, 9)]}}


def run(*command):
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


# This script records each text that is drawn on a canvas, with its bounding box in the picture.
WATCH = """window.painted = [];
const fillText = CanvasRenderingContext2D.prototype.fillText;
CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {
  const size = this.measureText(text), {e, f} = this.getTransform();
  if (this.canvas.width === 1080) painted.push([text,
    x + e - size.actualBoundingBoxLeft, y + f - size.actualBoundingBoxAscent,
    x + e + size.actualBoundingBoxRight, y + f + size.actualBoundingBoxDescent]);
  fillText.call(this, text, x, y);
};"""


class Posters(EventTest):
    def check_picture(self, name, data, code):
        """Checks the poster's PNG file, its QR code and that its texts fit. Returns those texts
        without spaces."""
        folder = os.environ.get("YIZHAN_SHOTS", self.stage.folder)
        path = pathlib.Path(folder, f"picture-{name}.png")
        path.write_bytes(data)
        painted = self.browser.value("painted")
        with self.subTest(name):
            self.assertEqual(struct.unpack(">4x4s8xII", data[:24]), (b"\r\n\x1a\n", 1080, 1440))
            self.assertEqual(run("zbarimg", "-q", "--raw", "--nodbus", path).strip(), code)
            for i, (words, left, top, right, bottom) in enumerate(painted):
                self.assertTrue(left >= 48 and right <= 1034 and bottom <= 1380, words)
                for other in painted[:i]:
                    self.assertFalse(left < other[3] and other[1] < right
                                     and top < other[4] and other[2] < bottom, (words, other[0]))
        return re.sub(r"\s", "", "".join(one[0] for one in painted))

    def save_picture(self, name, code):
        folder = pathlib.Path(self.stage.folder, "saved-" + name)
        self.browser.ask("Page.setDownloadBehavior", behavior="allow", downloadPath=str(folder))
        self.browser.click("#save-picture:not([hidden])")
        file, = wait_until(lambda: list(folder.glob("*.png")), "the saved picture")
        return self.check_picture(name, file.read_bytes(), code)

    def print_page(self, name, code):
        """Prints the poster to PDF, checks that it is one A4 page with the QR code, and returns its
        text without spaces."""
        path = os.path.join(os.environ.get("YIZHAN_SHOTS", self.stage.folder), "paper-" + name)
        self.browser.wait("document.querySelector('.bill img, #event-picture img').naturalWidth")
        pdf = self.browser.ask("Page.printToPDF", preferCSSPageSize=True)["data"]
        pathlib.Path(path + ".pdf").write_bytes(base64.b64decode(pdf))
        run("pdftoppm", "-r", "110", "-png", "-singlefile", path + ".pdf", path)
        with self.subTest(name):
            self.assertRegex(run("pdfinfo", path + ".pdf"), r"(?s)Pages: +1\n.*\(A4\)")
            self.assertEqual(run("zbarimg", "-q", "--raw", "--nodbus", path + ".png").strip(), code)
        return re.sub(r"\s", "", run("pdftotext", "-raw", path + ".pdf", "-"))

    def test_posters(self):
        self.open_with(LONGEST, {"id": "long", "name": NAME, "photo": "poster-fair"},
                       {"id": "by-call", "name": "写春联，迎新年", "icon": "brush", "by_phone": False,
                        "closes_minutes": 2 * 24 * 60},
                       {"id": "walk-in", "name": "露天电影", "icon": "video", "capacity": 0,
                        **dict.fromkeys("party_max opens_days by_phone contact".split())},
                       {"id": "marked", "name": "<i>茶话会",
                        "repeat": {"every": "date", "dates": ["2027-04-01"]}},
                       {"id": "over", "name": "元旦联欢",
                        "repeat": {"every": "date", "dates": ["2027-01-01"]}})
        self.browser = self.open_browser()
        self.sign_in(self.browser, self.head)
        self.browser.ask("Page.enable")
        self.browser.ask("Page.addScriptToEvaluateOnNewDocument", source=WATCH)
        self.a_week_and_a_month_are_listed()
        self.a_new_event_is_announced()
        self.long_texts_fit()
        self.a_number_takes_the_place_of_the_code()
        self.browser.switch_language()
        self.open("/poster/choir")
        self.assertIn("Scantobook", self.save_picture("english", EVENTS + "/choir?lang=en"))
        self.look("poster-en")
        self.a_greeter_prints_only_what_is_on()
        self.a_phone_gets_a_picture_for_a_long_press()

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
        paper, message = self.save_picture("new", f"{EVENTS}/{event}"), self.read("#group-message")
        self.print_page("new", f"{EVENTS}/{event}")
        self.assertTrue(browser.value("document.getElementById('picture-shortened').hidden"))
        browser.ask("Browser.grantPermissions",
                    permissions=["clipboardReadWrite", "clipboardSanitizedWrite"])
        browser.ask("Emulation.setFocusEmulationEnabled", enabled=True)
        browser.click("#copy-picture")
        browser.wait("document.getElementById('copy-picture').textContent.includes('已复制')")
        self.assertEqual(browser.run("navigator.clipboard.read().then(all => all[0].types)"),
                         ["image/png"])
        for fact in "写春联", "1月13日", "9:30–11:00", "二楼", "名额":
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
        self.assertIn(NAME, self.save_picture("long", EVENTS + "/long"))
        self.assertIn(EVENTS + "/long", self.read("#group-message"))
        self.open("/participants/longest.2027-03-01")
        self.browser.follow(".head a[href*='/poster/']")
        self.assertIn("3月1日", self.save_picture("longest", EVENTS + "/longest"))
        self.assertIn("写不下", self.read("#picture-shortened:not([hidden])"))
        self.assertEqual(self.read("#group-message").count(FACT), 5)
        # The message for the group chat names the day on which booking opens.
        self.assertIn("2月15日", self.read("#group-message"))

    def a_number_takes_the_place_of_the_code(self):
        self.open("/poster/by-call")
        words = self.save_picture("by-call", "")
        for fact in "1月16日周六14:00–16:00", "报名电话000-0101", "1月14日周四14:00前预约":
            self.assertIn(fact, words)
        self.assertNotIn("提前", words + self.read("#group-message"))
        self.open("/poster/walk-in")
        self.assertRegex(self.save_picture("walk-in", ""), "不用预约.*000-0101")

    def a_phone_gets_a_picture_for_a_long_press(self):
        browser = self.browser
        browser.ask("Emulation.setUserAgentOverride", userAgent="Mobile MicroMessenger/8.0")
        browser.resize((390, 844))
        browser.open(self.hub.url + "/S/demo/activities/long.2027-01-16")
        browser.follow(".dock a[href$='/poster']")
        browser.wait("document.getElementById('save-picture').onclick")
        self.assertIn("长按图片", browser.text())
        self.assertNotIn("保存图片", browser.text())
        address = browser.value("document.elementFromPoint(195, 400).src")
        self.assertTrue(address.startswith("data:image/png;base64,"))
        self.assertIn(NAME, self.check_picture("phone", base64.b64decode(address.partition(",")[2]),
                                               EVENTS + "/long"))

    def a_week_and_a_month_are_listed(self):
        (self.content / "demo/off.yaml").write_text(
            "notices: [{id: no-choir, kind: closed, title: 停一次, from: 2027-01-12,"
            " until: 2027-01-19, sessions: [choir.2027-01-19]}]", "utf-8")
        self.hub.ctl("load", str(self.content))
        self.open("/poster/choir")
        self.assertIn("1月26日", self.save_picture("choir", EVENTS + "/choir"))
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
        self.assertEqual(page.count("&lt;i&gt;茶话会"), 3)
        pictures = re.findall(r'"(/counter/picture/\w+)', text(greeter.get("/counter/poster/long")))
        self.assertEqual([greeter.get(path).status for path in pictures], [200, 200])
        self.assertEqual(greeter.get("/counter/picture/" + "0" * 64).status, 403)
        self.assertIn("没有海报", text(greeter.get("/counter/poster/over")))
        for other in "meeting", "nothing":
            self.assertEqual(greeter.get("/counter/poster/" + other).status, 404)


if __name__ == "__main__":
    ending.main()
