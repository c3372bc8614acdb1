"""./yizhan run on a machine without a display, used from a real browser.

The launcher, the programs, the virtual screen and Chromium are the real ones. What the station shows is
asked of the kiosk's inspection socket; where it is on the page, of the page.
"""

import contextlib
import os
import pathlib
import shlex
import signal
import subprocess
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "e2e"))

import ending  # noqa: E402
from checkout import PATIENCE_S, ROOT, CheckoutTest  # noqa: E402
from chromium import Chromium  # noqa: E402
from inspection import Inspection  # noqa: E402

BIN = os.environ.get("YIZHAN_BIN", str(ROOT / "build" / "test" / "bin"))


def program(name, more=""):
    return "#!/bin/sh\nexec %s %s \"$@\"\n" % (shlex.quote(os.path.join(BIN, name)), more)


class BrowserTest(CheckoutTest):
    PROGRAMS = {"yizhan-kiosk": program("yizhan-kiosk", '--inspect "$INSPECT"'),
                "yizhan-hub": program("yizhan-hub"), "yizhanctl": program("yizhanctl")}

    def setUp(self):
        super().setUp()
        self.socket = self.folder / "inspect"
        self.launcher = self.start("run", display="", INSPECT=str(self.socket))
        port, secret = self.address(self.launcher)
        self.url = "http://127.0.0.1:%d/#%s" % (port, secret)
        self.wait_until(self.socket.exists, "the kiosk")
        self.station = Inspection(str(self.socket))
        self.addCleanup(self.station.close)
        self.browser = self.open_browser()

    def open_browser(self, size=(1280, 900)):
        browser = Chromium(size, self.folder / "chromium.log")
        self.addCleanup(browser.close)
        browser.open(self.url)
        return browser

    def wait_until(self, holds, what):
        end = time.monotonic() + PATIENCE_S
        while not holds():
            self.assertLess(time.monotonic(), end, "waited for " + what)
            time.sleep(0.05)

    def wait_screen(self, name):
        def holds():
            self.tree = self.station.wait_settled(5000)
            return self.tree.screen == name
        self.wait_until(holds, "the screen " + name)

    def wait_picture(self, browser):
        """Until the page shows the station: the canvas has a colour in its middle."""
        self.wait_until(lambda: browser.value("""(() => {
            const canvas = document.querySelector("#glass canvas");
            if (!canvas || canvas.width !== %d || canvas.height !== %d) return false;
            const data = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data;
            return new Set(new Uint32Array(data.buffer)).size > 100;
        })()""" % self.tree.size), "a picture in the browser")

    def at(self, browser, what):
        """Where a node of the station is on the page."""
        left, top, width = browser.value("""(() => {
            const r = document.querySelector("#glass canvas").getBoundingClientRect();
            return [r.left, r.top, r.width]; })()""")
        x, y = self.tree.node(what).centre
        scale = width / self.tree.size[0]
        return left + x * scale, top + y * scale

    def click(self, browser, what):
        x, y = self.at(browser, what)
        for kind in ("mouseMoved", "mousePressed", "mouseReleased"):
            browser.mouse(kind, x, y)

    def processes(self):
        """What the launcher has started and still runs: the command lines by process id."""
        found = {}
        for entry in pathlib.Path("/proc").glob("[0-9]*"):
            # One may end under the look, and others' are not to be read.
            with contextlib.suppress(OSError):
                if b"\0INSPECT=%s\0" % bytes(self.socket) in b"\0" + (entry / "environ").read_bytes():
                    found[int(entry.name)] = (entry / "cmdline").read_text()
        return found

    def test_mouse_keys_and_fingers(self):
        self.wait_screen("home")
        self.wait_picture(self.browser)
        self.click(self.browser, "menu.book")
        self.wait_screen("activities")
        self.browser.key("Escape", "Escape", virtual=27)
        self.wait_screen("home")

        # A slow finger, and another one that comes down beside it, are still one tap.
        first = self.at(self.browser, "menu.book")
        second = self.at(self.browser, "menu.rooms")
        self.browser.touch("touchStart", first)
        time.sleep(1)
        self.browser.touch("touchStart", first, second)
        self.browser.touch("touchEnd", first)
        self.browser.touch("touchEnd")
        self.wait_screen("activities")

    def test_who_does_not_know_the_secret_sees_nothing(self):
        self.wait_screen("home")
        self.wait_picture(self.browser)
        self.url = self.url[:-1] + ("A" if self.url[-1] != "A" else "B")
        stranger = self.open_browser()
        self.wait_until(lambda: "No station here" in (stranger.value("document.body.innerText") or ""),
                        "the refusal")
        self.assertIsNone(stranger.value("document.querySelector('#glass canvas')"))

    def check_nothing_is_left(self, number):
        screen = next(line for line in self.processes().values() if "tigervnc" in line).split("\0")
        folder = pathlib.Path(screen[screen.index("-auth") + 1]).parent
        self.assertTrue(folder.exists())
        os.killpg(self.launcher.pid, number)
        self.launcher.wait(PATIENCE_S)
        self.wait_until(lambda: not self.processes(), "the end of all it had started")
        self.assertFalse(folder.exists())

    def test_ctrl_c_leaves_nothing(self):
        self.check_nothing_is_left(signal.SIGINT)
        self.assertEqual(self.launcher.returncode, 0)

    def test_a_terminal_that_is_closed_leaves_nothing(self):
        self.check_nothing_is_left(signal.SIGHUP)

    def test_a_screen_that_dies(self):
        self.wait_screen("home")
        for pid, line in self.processes().items():
            if "tigervnc" in line:
                os.kill(pid, signal.SIGKILL)
        err = self.launcher.communicate(timeout=PATIENCE_S)[1]
        self.assertEqual(self.launcher.returncode, 1)
        self.assertIn("the virtual screen ended by itself", err)
        self.assertEqual(self.processes(), {})


class ScreenTest(CheckoutTest):
    def test_asked_to_end_at_its_start_it_leaves_nothing(self):
        for delay_ms in range(0, 30, 3):
            marked = os.path.join(self.folder, "%d" % delay_ms)
            screen = subprocess.Popen(
                ["/usr/bin/python3", "-B", ROOT / "src/kiosk/remote" / "screen.py", "--pages",
                 self.folder, "--log", "/dev/null", "tail", "-f", "/dev/null", marked],
                stderr=subprocess.PIPE, text=True)
            self.address(screen)
            time.sleep(delay_ms / 1000)
            screen.terminate()
            screen.communicate(timeout=PATIENCE_S)
            left = [pid for pid in filter(str.isdigit, os.listdir("/proc")) if self.runs(pid, marked)]
            for pid in left:
                os.kill(int(pid), signal.SIGKILL)
            self.assertEqual((screen.returncode, left), (0, []))

    def runs(self, pid, word):
        try:
            return word.encode() in pathlib.Path("/proc", pid, "cmdline").read_bytes().split(b"\0")
        except OSError:
            return False


if __name__ == "__main__":
    ending.main()
