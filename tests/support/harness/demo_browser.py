"""The demo page in a real browser. The kiosk is touched through its picture on that page."""

import base64
import os
import subprocess

from checkout import PATIENCE_S
from running_demo import RunningDemoTest

from pages import Browser

LAPTOP = (1366, 768)


class DemoBrowserTest(RunningDemoTest):
    def open_browser(self, url):
        browser = Browser(LAPTOP, self.folder / "chromium.log")
        self.addCleanup(browser.close)
        browser.open(url)
        return browser

    def open_page(self):
        """Opens the demo page, and waits until it shows the kiosk, which is when its canvas has
        many colours."""
        self.browser = self.open_browser(self.url)
        self.demo_tab, = self.browser.tabs()
        self.browser.wait("""(() => {
            const canvas = document.querySelector("#glass canvas");
            if (!canvas || canvas.width !== %d || canvas.height !== %d) return false;
            const image = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
            return new Set(new Uint32Array(image.data.buffer)).size > 100;
        })()""" % self.tree.size)
        self.browser.wait_for("#glass:not(.starting)")

    def open_wizard(self, *options):
        """Starts the demo with --setup, and follows its page to the wizard's first step."""
        self.launch("--setup", *options)
        self.browser = self.open_browser(self.url)
        self.demo_tab, = self.browser.tabs()
        self.keep_picture("setup")
        self.browser.click("#staff-page")
        tab, = self.wait_until(lambda: set(self.browser.tabs()) - {self.demo_tab}, "the staff tab")
        self.browser.use_tab(tab)
        self.browser.resize(LAPTOP)
        self.browser.wait_for("#setup-station")

    def wait_awake(self, holds, what):
        """Like wait_kiosk, but first touches the idle screen if the kiosk has switched to it
        meanwhile."""
        tree = self.wait_kiosk(lambda tree: holds(tree) or tree.screen == "attract", what)
        if not holds(tree):
            self.click_at(*self.on_page(*tree.node("attract.start").centre))
        return self.wait_kiosk(holds, what)

    def at(self, what):
        """Waits for the kiosk to show the node `what`, and returns its centre in the web page's
        coordinates."""
        tree = self.wait_awake(lambda tree: tree.has(what), what)
        return self.on_page(*tree.node(what).centre)

    def on_page(self, x, y):
        left, top, width = self.browser.value("""(() => {
            const box = document.querySelector("#glass canvas").getBoundingClientRect();
            return [box.left, box.top, box.width]; })()""")
        scale = width / self.tree.size[0]
        return left + x * scale, top + y * scale

    def click_at(self, x, y):
        """Clicks on the kiosk's picture, and returns the kiosk's next screen."""
        frame = self.tree.frame
        for kind in ("mouseMoved", "mousePressed", "mouseReleased"):
            self.browser.mouse(kind, x, y)
        return self.wait_kiosk(lambda tree: tree.frame > frame, "an answer to the tap")

    def tap(self, *names):
        for what in names:
            self.click_at(*self.at(what))
        return self.tree

    def tap_label(self, label):
        def controls(tree):
            return [node for node in tree.nodes
                    if node.name == label and node.role in ("button", "item")]
        tree = self.wait_awake(controls, "a button named " + label)
        self.click_at(*self.on_page(*controls(tree)[0].centre))

    def submit(self):
        """Finishes a form, declining to give a phone number if asked. Returns the text of the
        receipt's QR code."""
        self.wait_kiosk(lambda tree: tree.screen in ("contact", "review"), "the end of the form")
        if self.tree.screen == "contact":
            self.tap("contact.none")
        self.tap("submit")
        return self.wait_screen("result").of_role("qr")[0].value

    def read_slip(self, tray, count):
        """Waits until the demo page's printer tray with the id `tray` shows `count` slips with a QR
        code. Returns what zbarimg decodes from the newest."""
        images = "document.querySelectorAll('#%s button.paper img')" % tray
        self.browser.wait("%s.length === %d && %s[0].naturalWidth" % (images, count, images))
        address = self.browser.value("""(() => {
            const image = %s[0];
            const canvas = document.createElement("canvas");
            [canvas.width, canvas.height] = [image.naturalWidth, image.naturalHeight];
            canvas.getContext("2d").drawImage(image, 0, 0);
            return canvas.toDataURL(); })()""" % images)
        picture = self.folder / "slip.png"
        picture.write_bytes(base64.b64decode(address.partition(",")[2]))
        return subprocess.run(["zbarimg", "--quiet", "--raw", "--nodbus", "-Sdisable",
                               "-Sqrcode.enable", picture], capture_output=True, text=True,
                              timeout=PATIENCE_S, check=True).stdout.strip()

    def read_phone(self, link):
        self.browser.click(link)
        text = "document.querySelector('dialog iframe')?.contentDocument.body?.innerText"
        self.browser.wait(text)
        found = self.browser.value(text)
        self.keep_picture("phone-page")
        self.browser.click("dialog button")
        self.browser.wait("!document.querySelector('dialog')")
        return found

    def keep_picture(self, name):
        """With YIZHAN_SHOTS=DIR, leaves a picture of the page there."""
        folder = os.environ.get("YIZHAN_SHOTS")
        if folder:
            os.makedirs(folder, exist_ok=True)
            self.browser.run("new Promise(done => setTimeout(done, 1000))")
            self.browser.screenshot(os.path.join(folder, "demo-%s.png" % name))
