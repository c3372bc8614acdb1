"""Takes the tutorial's pictures (assets/manual/pictures) from the real programs, in each language.

`./yizhan pictures` builds the programs and runs this.
"""

import pathlib
import subprocess
import types

import ending
import stations
from escpos import read_codes
from hub.web.test_setup import PICTURES_SHOWN, WizardTest
from stage import PATIENCE_S, ROOT, Hub, Kiosk

PICTURES = pathlib.Path(ROOT, "assets/manual/pictures")
DETAILS = {
    "en": {"name": "Hexi Station", "area": "Hexi Village", "address": "1 Bridge Road"},
    "zh": {"name": "河西服务点", "area": "西河镇河西村", "address": "桥头路 1 号"},
}
EVENT = {"en": {"name": "手机课堂", "name.en": "Phone class"}, "zh": {"name": "手机课堂"}}
FRAME = ("-bordercolor", "#999", "-border", "1")


class TutorialPictures(WizardTest):
    def store(self, name, *arguments):
        """Stores a picture of the tutorial with a small palette and without a date. That keeps the
        file small, because the hub's and the kiosk's packages both install it."""
        subprocess.run(["convert", *arguments, "+repage", "-strip", "+dither", "-colors", "48",
                        "-quality", "90", "PNG8:%s/%s-%s.png" % (PICTURES, name, self.lang)],
                       check=True, timeout=PATIENCE_S)

    def name_shot(self):
        self.shots += 1
        return "%s/%d.png" % (self.stage.folder, self.shots)

    def take_page(self, name):
        shot = self.name_shot()
        self.browser.click("h1")  # The first click turns the sound on.
        self.browser.wait("!document.querySelector('#silence:not([hidden])')")
        self.browser.run("scrollTo(0, 0)")
        self.browser.wait(PICTURES_SHOWN)
        self.browser.screenshot(shot)
        self.store(name, shot, *FRAME)

    def shoot(self, kiosk):
        shot = self.name_shot()
        kiosk.settled()
        kiosk.screenshot(shot)
        return shot

    def store_screens(self, name, *shots):
        self.store(name, *shots, "-resize", "30%", *FRAME, "-bordercolor", "white", "-border", "6",
                   "+append")

    def start_bare_kiosk(self, name):
        kiosk = Kiosk(self.stage, name, station=None, content=self.hub.content,
                      hub=types.SimpleNamespace(url="scan"))
        self.stage.kiosks.append(kiosk)
        return kiosk.start()

    def choose_language(self, kiosk):
        if self.lang == "en" and "English" in kiosk.settled().node("nav.lang").name:
            kiosk.tap("nav.lang")

    def scan(self, kiosk, code):
        before = kiosk.settled().text()
        kiosk.scan_until(code, lambda tree: tree.text() != before)

    def wait_home(self, kiosk):
        kiosk.wait_online()
        kiosk.wait(lambda tree: tree.has("menu.message"), "the home screen")
        self.choose_language(kiosk)

    def take_the_wizard(self):
        empty = pathlib.Path(self.stage.folder, "empty")
        empty.mkdir()
        self.hub, self.typed = Hub(self.stage, content=str(empty), counter=True), 0
        self.stage.hubs.append(self.hub)
        said = self.hub.ctl("setup", "--name", "王站长", "--address", self.hub.url)
        # An installed hub makes its backups by itself, so the test makes one by hand.
        self.hub.start().ctl("backup", "backup.db")
        self.browser = self.open_browser()
        self.sign_in(self.browser, stations.Station(self.hub, said))
        if self.lang == "en":
            self.browser.follow(".language")
        for name, value in {"kind": "point", "phone": "010-61234567", **DETAILS[self.lang]}.items():
            self.answer(name, value)
        for step in ("station", "hours", "programmes"):
            if step == "programmes":
                self.browser.wait_for("#preview img")
            self.take_page("wizard-" + step)
            self.browser.follow("[value=next]")
        self.browser.follow("main [href*='/admin/enrol']")

    def make_code(self, button="#enrolment button"):
        self.browser.follow(button)
        self.browser.screenshot(shot := self.name_shot())
        return read_codes(pathlib.Path(shot).read_bytes()).strip()

    def take_the_enrolments(self):
        """Enrols two kiosks and takes pictures of that. Returns the second kiosk, which first scans
        the enrolment code that the first kiosk has already used."""
        first, second = self.start_bare_kiosk("first"), self.start_bare_kiosk("second")
        self.choose_language(first)
        waiting, code = self.shoot(first), self.make_code()
        self.take_page("code")
        self.scan(first, code)
        self.wait_home(first)
        self.store_screens("first-kiosk", waiting, self.shoot(first))
        self.choose_language(second)
        self.scan(second, code)
        second.wait(lambda tree: "已经用过" in tree.text() or "already used" in tree.text())
        self.store("code-used", self.shoot(second), "-crop", "1080x660+0+0", "+repage",
                   "-resize", "40%", *FRAME)
        self.browser.follow("#enrolment a[href*='where']")
        self.scan(second, self.make_code("main form button"))
        self.wait_home(second)
        return second

    def take_the_event(self):
        browser = self.browser
        browser.go("/content")
        browser.follow("a[href^='/counter/content/series/new']")
        for name, value in {**EVENT[self.lang], "category": "learn", "repeat.weekdays.wed": "1",
                            "starts": "10:00", "ends": "11:00"}.items():
            self.answer(name, value)
        browser.wait_for("#preview img")
        self.take_page("event")
        browser.follow(".head [value=publish]")
        browser.follow("[data-part=publish]")
        browser.wait("location.pathname.includes('/record/')")

    def take_the_booking(self, kiosk):
        kiosk.wait(lambda tree: tree.ids("session."), "the event")
        self.choose_language(kiosk)
        shots = [self.shoot(kiosk)]
        kiosk.tap(kiosk.settled().ids("session.")[0])
        shots.append(self.shoot(kiosk))
        for what in ("session.book", "contact.none", "submit"):
            kiosk.tap(what)
        self.store_screens("booking", *shots, self.shoot(kiosk))
        kiosk.wait(lambda tree: any(slip.is_cut for slip in kiosk.slips()), "the slip")
        slip = pathlib.Path(self.stage.folder, "slip.pbm")
        slip.write_bytes(kiosk.slips()[0].pbm(margin_dots=24))
        self.store("slip", slip, *FRAME)
        self.hub.wait_report("booking")

    def take_all(self, lang):
        self.lang, self.shots = lang, 0
        self.take_the_wizard()
        kiosk = self.take_the_enrolments()
        kiosk.end_visit()  # A kiosk takes new content only between visits.
        self.take_the_event()
        self.take_the_booking(kiosk)

    def test_chinese(self):
        self.take_all("zh")

    def test_english(self):
        self.take_all("en")


if __name__ == "__main__":
    ending.main()
