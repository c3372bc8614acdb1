"""Takes the README's pictures (assets/pictures/*.png) from the real programs.

`./yizhan pictures` builds the programs and runs this. The clocks are set, so the pictures show the
same day whenever they are taken.
"""

import datetime
import pathlib
import shutil
import subprocess

from demo_browser import LAPTOP, DemoBrowserTest

import ending
from clocks import BEIJING
from stage import PATIENCE_S, ROOT, StageTest

PICTURES = pathlib.Path(ROOT, "assets/pictures")
EXAMPLE = str(pathlib.Path(ROOT, "kiosk-config"))
SESSION = "session.police-hour."  # It is on Mondays, six days after the day of each picture.
REPORT = ("menu.report", "item.street-light", "place.street", "place.wutong-road",
          "place.station", "field.what.flickers")
# The surname 林, on a pad whose sides go from 0 to 1000.
SURNAME = [[(70, 330), (430, 290)], [(260, 100), (250, 890)],
           [(245, 330), (180, 510), (60, 660)], [(290, 430), (400, 560)],
           [(490, 320), (920, 280)], [(690, 80), (685, 910)],
           [(680, 330), (590, 540), (440, 710)], [(705, 340), (800, 550), (950, 690)]]


def store(source, name, *changes):
    """Stores a picture with a palette and without a date, which keeps the file small."""
    subprocess.run(["convert", source, *changes, "-strip", "+dither", "-colors", "255",
                    "-quality", "90", "PNG8:%s/%s.png" % (PICTURES, name)],
                   check=True, timeout=PATIENCE_S)


class KioskPictures(StageTest):
    begins = datetime.datetime(2026, 11, 24, 14, 30, tzinfo=BEIJING)  # a Tuesday in term
    wakes = True

    def take(self, kiosk, name, screen):
        kiosk.wait(lambda tree: tree.screen == screen, "the screen " + screen)
        kiosk.settled()
        shot = pathlib.Path(self.stage.folder, "shot.png")
        kiosk.screenshot(str(shot))
        store(shot, name, "-scale", "50%")

    def tap(self, kiosk, *names):
        for what in names:
            kiosk.tap(what)

    def take_the_slip(self, kiosk):
        self.tap(kiosk, "menu.book", "day.6")
        self.tap(kiosk, kiosk.tree().ids(SESSION)[0], "session.book", "contact.none", "submit")
        kiosk.wait(lambda tree: any(slip.is_cut for slip in kiosk.slips()), "the slip")
        slip = pathlib.Path(self.stage.folder, "slip.pbm")
        slip.write_bytes(kiosk.slips()[0].pbm(margin_dots=24))
        store(slip, "receipt", "-bordercolor", "#CCC", "-border", "2")

    def take_the_writing(self, kiosk):
        self.tap(kiosk, *REPORT, "field.name", "name.write", "pad.ink")
        kiosk.draw(SURNAME)
        kiosk.wait(lambda tree: tree.has("林"), "the candidates")
        self.take(kiosk, "writing", "name")

    def take_the_idle_screen(self, kiosk):
        """It follows a visit that was abandoned."""
        kiosk.tap("menu.book")
        self.stage.clocks.pass_s(150)
        kiosk.wait(lambda tree: tree.screen == "attract" or tree.has("idle.end"), "the idle time")
        self.stage.clocks.pass_s(40)
        kiosk.wait_online()
        self.take(kiosk, "attract", "attract")

    def test_take_them(self):
        content = shutil.copytree(EXAMPLE, self.stage.folder + "/content")
        shutil.copytree(pathlib.Path(ROOT, "assets/demo/look"), content + "/demo",
                        dirs_exist_ok=True)
        self.stage.start_hub(content=content)
        kiosk = self.stage.start_kiosk(content=EXAMPLE)
        self.take(kiosk, "home", "home")
        kiosk.tap("nav.large")
        self.take(kiosk, "large", "home")
        kiosk.end_visit()
        self.take_the_slip(kiosk)
        kiosk.end_visit()
        self.take_the_writing(kiosk)
        kiosk.end_visit()
        self.take_the_idle_screen(kiosk)
        kiosk.close()
        wide = self.stage.start_kiosk(content=EXAMPLE, size=(1920, 1080))
        self.tap(wide, "nav.lang", "nav.theme")
        self.take(wide, "contrast", "home")


class DemoPictures(DemoBrowserTest):
    def take(self, name):
        self.browser.mouse("mouseMoved", 0, 0)
        # The kiosk's screen reaches the page with a delay, and a slip slides out of the printer.
        self.browser.run("new Promise(done => setTimeout(done, 3000))")
        self.browser.screenshot(self.folder / "shot.png")
        store(self.folder / "shot.png", name)

    def turn_the_sound_on(self):
        """Returns whether the page has stopped asking for the click that this takes."""
        self.browser.click("h1")
        self.browser.run("new Promise(done => setTimeout(done, 2000))")
        return self.browser.value("document.getElementById('silence').hidden")

    def test_take_them(self):
        self.start_demo("--lang", "en")
        self.open_page()
        self.tap(*REPORT, "contact.none", "submit")
        self.wait_screen("result")
        self.tap("nav.end", "menu.book", "day.6")
        tree = self.wait_kiosk(lambda tree: tree.ids(SESSION), "the activity")
        self.tap(tree.ids(SESSION)[0], "session.book", "contact.none", "submit")
        self.browser.wait("document.querySelectorAll('#receipts button.paper img').length === 2")
        self.tap("nav.end")
        self.wait_synced()
        self.take("demo")

        self.browser.click("#staff-page")
        tab, = self.wait_until(lambda: set(self.browser.tabs()) - {self.demo_tab}, "the staff tab")
        self.browser.use_tab(tab)
        self.browser.resize(LAPTOP)
        self.browser.wait_for("body.staff")
        self.wait_until(self.turn_the_sound_on, "the sound")
        self.take("staff")

    def test_take_the_wizard(self):
        self.open_wizard("--lang", "en")
        self.browser.wait("[...document.images].every(picture => picture.naturalWidth)")
        self.browser.click("[value=rest-stop]")
        self.browser.run("scrollTo(0, 0)")
        self.take("wizard")


if __name__ == "__main__":
    ending.main()
