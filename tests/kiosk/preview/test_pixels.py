"""The preview has the same pixels as a real kiosk that shows the same content."""

import os
import pathlib
import re
import shutil
import subprocess

import ending
from plain_client import Client
from previewing import make_input, read_content, run_preview
from stage import CONTENT, PATIENCE_S, StageTest, wait_until
from x11 import pixels

# Not the hub's default screen size, so the preview matches only if the kiosk has reported its own.
WIDTH, HEIGHT = 768, 1366


def decode(png):
    return subprocess.run(["convert", "png:-", "-depth", "8", "rgb:-"], input=png, check=True,
                          capture_output=True, timeout=PATIENCE_S).stdout


class PixelsTest(StageTest):
    def compare(self, name, draw):
        """Waits until the preview PNG that `draw` returns equals the kiosk's screen. The comparison
        is repeated, because the kiosk may still be painting or fetching a picture, and the minute
        in the header may change."""
        def is_same():
            self.kiosk.settled()
            png = draw()
            if "YIZHAN_SHOTS" in os.environ:
                pathlib.Path(os.environ["YIZHAN_SHOTS"], "preview-%s.png" % name).write_bytes(png)
            return decode(png) == pixels(self.kiosk.display.name)[2]
        wait_until(is_same, "the preview of %s to equal the kiosk's screen" % name)

    def compare_object(self, kind, name, *options, page=1):
        def draw():
            given = make_input(read_content(self.hub.db), kind, name, width=WIDTH, height=HEIGHT,
                               at=int(self.stage.clocks.now().timestamp()))
            result = run_preview(given, "--png", "--page", str(page), *options)
            self.assertEqual(result.returncode, 0, result.stderr)
            return result.stdout
        self.compare(name, draw)

    def compare_card(self, variant):
        """Compares the kiosk's screen with the home screen preview that a staff member gets from
        the hub's editor."""
        def draw():
            card = self.head.get("/counter/studio/demo/preview/menu/resident").body.decode()
            link = re.search(r'src="(/counter/preview/\w+/%s/1)"' % variant, card)[1]
            picture = self.head.get(link)
            self.assertEqual(picture.status, 200)
            return picture.body
        self.compare(variant.replace("/", "-"), draw)

    def tap(self, *names):
        for name in names:
            self.kiosk.tap(name)

    def begin(self):
        content = pathlib.Path(self.stage.folder, "content")
        shutil.copytree(CONTENT, content)
        with open(content / "demo/station.yaml", "a", encoding="utf-8") as station:
            station.write("  counter_page: true\n")
        # The capacity is lowered so that the kiosk matches the preview, which shows all places as
        # free. Of so few places, the hub reserves none for a kiosk's offline bookings.
        for path in content.glob("demo/*.yaml"):
            path.write_text(re.sub(r"(id: (half-past-four|rider-tea)\n(.*\n)*? +capacity:) \d+"
                                   r"(\n +by_phone: true\n +kiosk_places: \d+)?",
                                   r"\1 4", path.read_text("utf-8")), "utf-8")
        self.hub = self.stage.start_hub(content=content)
        hired = self.hub.ctl("staff", "add", "--id", "zhao", "--name", "zhao", "--role", "head",
                             "--station", "demo")
        self.kiosk = self.stage.start_kiosk(
            content=content, size=(WIDTH, HEIGHT),
            env={"SDL_AUDIODRIVER": "disk", "SDL_DISKAUDIOFILE": os.devnull})
        self.head = Client(self.hub.port)
        self.head.sign_in(hired)
        wait_until(lambda: 'width="%d" height="%d"' % (WIDTH, HEIGHT) in
                   self.head.get("/counter/studio/demo/preview/menu/resident").body.decode(),
                   "the hub to know the kiosk's screen")

    def test_pages(self):
        self.begin()
        self.compare_card("zh/normal")
        self.tap("menu.about")
        self.compare_object("page", "facilities")
        self.tap("nav.home", "visitor.elder")
        self.compare_object("menu", "elder")
        self.kiosk.end_visit()

        self.tap("nav.lang", "nav.large")
        self.compare_card("en/large")
        self.tap("menu.book", "day.1")
        self.tap(self.kiosk.tree().ids("session.rider-tea.")[0])
        self.compare_object("series", "rider-tea", "--lang", "en", "--large")


if __name__ == "__main__":
    ending.main()
