"""Takes the pictures of the README and of the manual's product.md from the real programs.

`./yizhan pictures` builds the programs and runs this. The clocks are set, so the pictures show the
same day whenever they are taken.
"""

import datetime
import pathlib
import shutil
import subprocess

from demo_browser import LAPTOP, DemoBrowserTest

import sample  # It knows where the module errands is.
import ending
import errands
from clocks import BEIJING
from stage import PATIENCE_S, ROOT, StageTest

README = pathlib.Path(ROOT, "assets/pictures")
MANUAL = pathlib.Path(ROOT, "assets/manual/pictures")
# The phone's window size. It has the same aspect ratio as the kiosk, beside which the README shows
# it.
PHONE = (390, 694)
ENGLISH = ("--lang", "en")
REPORT = ("place.street", "place.wutong-road", "place.station", "field.what.flickers")
FRAME = ("-bordercolor", "#999", "-border", "1")
# The strokes of the surname 林, on a handwriting pad whose sides go from 0 to 1000.
SURNAME = [[(70, 330), (430, 290)], [(260, 100), (250, 890)],
           [(245, 330), (180, 510), (60, 660)], [(290, 430), (400, 560)],
           [(490, 320), (920, 280)], [(690, 80), (685, 910)],
           [(680, 330), (590, 540), (440, 710)], [(705, 340), (800, 550), (950, 690)]]


def store(folder, name, *arguments):
    """Stores a picture with a palette and without a date, which keeps the file small. The manual's
    pictures have fewer colours, because both packages install them."""
    colours = "64" if folder == MANUAL else "255"
    subprocess.run(["convert", *arguments, "+repage", "-strip", "+dither", "-colors", colours,
                    "-quality", "90", "PNG8:%s/%s.png" % (folder, name)],
                   check=True, timeout=PATIENCE_S)


def find_haircut(tree):
    """Returns the id of the last haircut session that the screen offers, so that it is not
    today's."""
    return tree.ids("session.haircut-")[-1]


class KioskPictures(StageTest):
    # This is a Tuesday in the school term.
    begins = datetime.datetime(2026, 11, 3, 14, 30, tzinfo=BEIJING)
    wakes = True
    shots = 0

    def shoot(self, *taps):
        """Taps these controls, takes a screenshot, and returns its file's path."""
        for what in taps:
            self.kiosk.tap(what)
        self.kiosk.settled()
        self.shots += 1
        shot = "%s/%d.png" % (self.stage.folder, self.shots)
        self.kiosk.screenshot(shot)
        return shot

    def store_screens(self, name, *shots):
        """Stores the screenshots side by side as one picture of the manual, and ends the kiosk's
        visit."""
        store(MANUAL, name, *shots, "-resize", "x640", *FRAME, "-bordercolor", "white",
              "-border", "6", "+append")
        self.kiosk.end_visit()

    def take_the_errands(self):
        home, topics = self.shoot(), self.shoot("menu.policy")
        errand = self.shoot("topic.residence", "item.id-card")
        store(README, "home", home, "-scale", "50%")
        store(README, "errand", errand, "-scale", "50%")
        self.store_screens("errands", home, topics, errand)

    def take_the_events(self):
        store(README, "events", self.shoot("menu.book"), "-scale", "50%")
        self.kiosk.end_visit()

    def take_the_booking(self):
        kiosk = self.kiosk
        days = self.shoot("menu.haircut")
        kiosk.tap(find_haircut(kiosk.tree()))
        times = self.shoot(kiosk.settled().ids("turn.")[-1])
        result = self.shoot("session.book", "contact.none", "submit")
        self.store_screens("haircut", days, times, result)

    def take_the_report(self):
        kinds, place = self.shoot("menu.report"), self.shoot("item.street-light")
        self.store_screens("report", kinds, place, self.shoot(*REPORT, "contact.none", "submit"))

    def take_the_aids(self):
        """Handwriting is for Chinese, so its screen is in Chinese."""
        kiosk = self.kiosk
        large = self.shoot("nav.large")
        kiosk.end_visit()
        contrast = self.shoot("nav.large", "nav.tools", "nav.theme")
        kiosk.end_visit()
        self.shoot("nav.lang", "menu.report", "item.street-light", *REPORT, "field.name",
                   "name.write", "pad.ink")
        kiosk.draw(SURNAME)
        kiosk.wait(lambda tree: tree.has("林"), "the candidates")
        self.store_screens("accessibility", large, contrast, self.shoot())

    def take_the_idle_screen(self):
        """Takes the picture of the idle screen, which appears after a visit has been abandoned."""
        kiosk = self.kiosk
        kiosk.tap("menu.book")
        self.stage.clocks.pass_s(150)
        kiosk.wait(lambda tree: tree.screen == "attract" or tree.has("idle.end"), "the idle time")
        self.stage.clocks.pass_s(40)
        kiosk.wait_online()
        kiosk.wait(lambda tree: tree.screen == "attract", "the idle screen")
        store(README, "attract", self.shoot(), "-scale", "50%")

    def test_take_them(self):
        content = shutil.copytree(sample.SOURCE, self.stage.folder + "/content")
        shutil.copytree(pathlib.Path(ROOT, "assets/demo/look"), content + "/demo",
                        dirs_exist_ok=True)
        errands.add_shipped(pathlib.Path(content, "demo"))
        self.stage.start_hub(content=content)
        self.kiosk = self.stage.start_kiosk(content=sample.SOURCE, options=ENGLISH,
                                            stays_home=False)
        self.take_the_errands()
        self.take_the_events()
        self.take_the_booking()
        # These pictures are taken before the report is filed, because the form would otherwise
        # offer to join that report.
        self.take_the_aids()
        self.take_the_report()
        self.store_screens("riders", self.shoot("visitor.rider"))
        self.store_screens("emergency", self.shoot("nav.sos"))
        self.take_the_idle_screen()


class DemoPictures(DemoBrowserTest):
    def take(self, folder, name, *changes):
        self.browser.mouse("mouseMoved", 0, 0)
        # Waits 3 s, because the kiosk's screen reaches the page with a delay, and a printed slip
        # slides out in an animation.
        self.browser.run("new Promise(done => setTimeout(done, 3000))")
        self.browser.screenshot(self.folder / "shot.png")
        store(folder, name, self.folder / "shot.png", *changes)

    def turn_the_sound_on(self):
        """Clicks the page to turn its sound on. Returns whether the page has stopped asking for
        that click."""
        self.browser.click("h1")
        self.browser.run("new Promise(done => setTimeout(done, 2000))")
        return self.browser.value("document.getElementById('silence').hidden")

    def take_the_page(self):
        """Books a haircut, and takes the picture of the demo page with the kiosk back on its home
        screen and the receipt in the printer."""
        self.tap("menu.haircut")
        self.tap(find_haircut(self.wait_kiosk(lambda tree: tree.ids("session."), "the days")))
        times = self.wait_kiosk(lambda tree: tree.ids("turn."), "the times").ids("turn.")
        self.tap(times[-1], "session.book")
        self.submit()
        self.browser.wait_for("#receipts button.paper img")
        self.tap("nav.end")
        self.wait_synced()
        self.take(README, "demo")

    def take_the_phone(self):
        phone = self.open_browser("http://127.0.0.1:%d/S/demo?lang=en" % self.port)
        phone.ask("Emulation.setDeviceMetricsOverride", width=PHONE[0], height=PHONE[1],
                  deviceScaleFactor=2, mobile=True)
        phone.wait("[...document.images].every(one => one.complete || one.loading === 'lazy')")
        phone.run("new Promise(done => setTimeout(done, 1000))")
        phone.screenshot(self.folder / "phone.png")
        store(README, "phone", self.folder / "phone.png", "-resize", "x960")

    def take_the_staff_pages(self):
        self.browser.click("#badges [data-role=head] .sign-in")
        tab, = self.wait_until(lambda: set(self.browser.tabs()) - {self.demo_tab}, "the staff tab")
        self.browser.use_tab(tab)
        self.browser.resize(LAPTOP)
        self.browser.wait_for("body.staff")
        for name, path in (("today", ""), ("care", "/ledger/care"), ("screen", "/studio"),
                           ("figures", "/figures")):
            self.browser.go(path)
            self.wait_until(self.turn_the_sound_on, "the sound")
            self.take(MANUAL, name, *FRAME)
            if name == "today":
                store(README, "staff", self.folder / "shot.png", *FRAME)

    def test_take_them(self):
        self.start_demo(*ENGLISH)
        self.open_page()
        self.take_the_page()
        self.take_the_phone()
        self.take_the_staff_pages()

    def test_take_the_wizard(self):
        self.open_wizard(*ENGLISH)
        self.browser.wait("[...document.images].every(picture => picture.naturalWidth)")
        self.browser.click("[value=rest-stop]")
        self.browser.run("scrollTo(0, 0)")
        self.take(README, "wizard")


if __name__ == "__main__":
    ending.main()
