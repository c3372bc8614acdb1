"""Takes the pictures of the staff guide (src/hub/web/guide) from a hub with the demo's history.

    YIZHAN_BIN=build/bin python3 tests/hub/web/guide_pictures.py

It needs the targets yizhan-hub, yizhanctl, yizhan-kiosk, yizhan-demo-history and soak-clocks. Each
picture gets the size that its page gives it. Build the hub again afterwards.
"""

import base64
import json
import pathlib
import re
import subprocess
import sys
import types

from pages import PageTest

import ending
from stage import BIN, ROOT

sys.path.append(str(pathlib.Path(ROOT, "assets/demo")))

import content  # noqa: E402

GUIDE = pathlib.Path(ROOT, "src/hub/web/guide")
PC_WIDTH, PHONE_WIDTH, QUALITY = 1366, 390, 60


class GuidePictures(PageTest):
    def test_take_them(self):
        self.sizes = {name: (int(width), int(height)) for name, width, height in re.findall(
            r'pictures/([\w-]+)\.webp" width="(\d+)" height="(\d+)"',
            "".join(path.read_text("utf-8") for path in GUIDE.glob("*.html")))}
        self.open_station()
        self.browser = self.open_browser()
        self.take_the_clerks()
        self.take_the_officers()
        self.take_the_managers()
        self.take_the_kiosks()
        self.assertEqual(self.sizes, {}, "The guide has pictures that nothing takes")

    def open_station(self):
        folder = pathlib.Path(self.stage.folder)
        content.write_current(pathlib.Path(ROOT, "kiosk-config"), folder / "content",
                              self.stage.clocks.now().date())
        made = subprocess.run([pathlib.Path(BIN, "yizhan-demo-history"), "--db", folder / "hub1.db",
                               "--content", folder / "content"], check=True, capture_output=True)
        self.staff = {one["role"]: types.SimpleNamespace(**one)
                      for one in json.loads(made.stdout)["staff"]}
        self.hub = self.stage.start_hub(content=str(folder / "content"), counter=True)
        kiosk = self.stage.start_kiosk(content=str(folder / "content"))
        for what in ("visitor.elder", "menu.queue", "nav.end") * 3:
            kiosk.tap(what)
        kiosk.wait_handed_over()
        head = self.staff["head"]
        kiosk.scan_until(head.badge, lambda tree: tree.screen == "sign_in")
        for digit in head.pin:
            kiosk.tap("key." + digit)
        kiosk.wait(lambda tree: tree.screen == "desk" and tree.ids("matter."), "the requests")
        kiosk.settled()
        self.desk = folder / "desk.png"
        kiosk.screenshot(str(self.desk))
        kiosk.close()

    def sign_in_as(self, role):
        self.browser.clear_cookies()
        self.browser.open(self.page)
        self.sign_in(self.browser, self.staff[role])

    def press(self, words):
        """Follows the page's first link or button that begins with these words."""
        self.browser.run("""[...document.querySelectorAll("main :is(a, button)")]
            .find(one => one.innerText.trim().startsWith(%s)).dataset.pressed = 1"""
                         % json.dumps(words))
        self.browser.follow("[data-pressed]")

    def save(self, name, size):
        width, _ = self.sizes.pop(name)
        data = self.browser.ask(
            "Page.captureScreenshot", format="webp", quality=QUALITY,
            clip={"x": 0, "y": self.browser.value("scrollY"), "width": size[0], "height": size[1],
                  "scale": width / size[0]})
        (GUIDE / (name + ".webp")).write_bytes(base64.b64decode(data["data"]))
        self.browser.resize((PC_WIDTH, 768))

    def take(self, name, top=None):
        """Takes the guide's picture `name` of the current page. `top` selects the element at which
        the picture begins, if that is not the page's top."""
        width, height = self.sizes[name]
        shown = PHONE_WIDTH if name.startswith("phone-") else PC_WIDTH
        size = (shown, round(height * shown / width))
        self.browser.resize(size)
        # A first click lets the page play sound, which removes its warning that sound is off.
        self.browser.click("h1")
        self.browser.run("scrollTo(0, 0)")
        if top:
            self.browser.run(
                "scrollBy(0, document.querySelector(%s).getBoundingClientRect().top - 120)"
                % json.dumps(top))
        self.browser.wait("document.getElementById('silence').hidden")
        self.save(name, size)

    def take_the_clerks(self):
        browser = self.browser
        self.sign_in_as("greeter")
        browser.follow(".queue .primary")
        # Enter a harmless request. One about a danger would put its alarm's red bar above every
        # later picture.
        browser.go("/new")
        browser.click("#jot-what")
        browser.type("厨房水管漏水")
        browser.click(".jot [name='f.a.topic'][value=repair]")
        browser.click(".jot [value=soon]")
        browser.follow(".jot .primary")
        browser.go("")
        self.take("today")
        browser.follow("#pressing button")
        browser.go("")
        browser.follow("#pressing button")
        self.take("request")
        browser.go("/guests")
        self.take("guests")
        browser.go("/new")
        self.take("intake")
        browser.go("/shelf")
        self.take("shelf")

    def take_the_officers(self):
        browser = self.browser
        self.sign_in_as("officer")
        self.take("phone-today")
        ticket = self.hub.rows("SELECT ticket FROM request WHERE owner = 'demo-officer'"
                               " AND state IN ('taken', 'working') ORDER BY op")[0]["ticket"]
        browser.open("%s/counter/matter/%s/done" % (self.page, ticket))
        browser.wait_for(".dock")
        self.take("phone-settle")
        for name, path in (("register", "people"), ("care", "care"), ("wall", "walls/wish-wall")):
            if name == "wall":
                browser.go("/walls")
            browser.go("/ledger/" + path)
            self.take(name)

    def take_the_managers(self):
        browser = self.browser
        self.sign_in_as("head")
        for name in ("admin", "figures"):
            browser.go("/" + name)
            self.take(name)
        browser.go("/sessions")
        self.press("改期")
        self.take("sessions", "main tr:has(+ tr form)")
        browser.go("/content/series")
        self.press("墨韵书法班")
        browser.wait("document.querySelector('#preview img')?.naturalWidth > 0")
        self.take("editor")
        browser.go("/ledger/rota")
        self.take("rota")
        browser.go("/ledger/alarm")
        browser.go("/alarm_chain")
        self.take("chain")
        browser.go("/ledger/alarm")
        for words in ("有人走失", "就在驿站", "吹哨"):
            self.press(words)
        self.take("alarm")

    def take_the_kiosks(self):
        """The browser scales the kiosk's screenshot and makes a WebP file of it."""
        size = self.sizes["kiosk-desk"]
        self.browser.resize(size)
        self.browser.open("data:text/html,<body style='margin:0'><img width=%d>" % size[0])
        self.browser.wait_for("img")
        self.browser.run("document.images[0].src = 'data:image/png;base64,%s';"
                         "document.images[0].decode()"
                         % base64.b64encode(self.desk.read_bytes()).decode())
        self.save("kiosk-desk", size)


if __name__ == "__main__":
    ending.main()
