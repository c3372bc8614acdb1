"""./yizhan run on a machine without a display, used from a real browser.

The launcher, the programs, the virtual screen and Chromium are the real ones. What the station shows is
asked of the kiosk's inspection socket; where it is on the page, of the page.
"""

import contextlib
import os
import pathlib
import signal
import time

from checkout import PATIENCE_S
from demo_browser import DemoBrowserTest

import ending  # demo_browser knows where this is


class BrowserTest(DemoBrowserTest):
    def setUp(self):
        super().setUp()
        self.start_demo("--empty")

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
        self.open_page()
        self.tap("menu.book")
        self.wait_screen("activities")
        self.browser.key("Escape", "Escape", virtual=27)
        self.wait_screen("home")

        # A slow finger, and another one that comes down beside it, are still one tap.
        first = self.at("menu.book")
        second = self.at("menu.rooms")
        self.browser.touch("touchStart", first)
        time.sleep(1)
        self.browser.touch("touchStart", first, second)
        self.browser.touch("touchEnd", first)
        self.browser.touch("touchEnd")
        self.wait_screen("activities")

    def test_who_does_not_know_the_secret_sees_nothing(self):
        stranger = self.open_browser(self.url[:-1] + ("A" if self.url[-1] != "A" else "B"))
        self.wait_until(lambda: "has ended" in (stranger.value("document.body.innerText") or ""),
                        "the refusal")
        self.assertIsNone(stranger.value("document.querySelector('.column > *')"))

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
        for pid, line in self.processes().items():
            if "tigervnc" in line:
                os.kill(pid, signal.SIGKILL)
        err = self.launcher.communicate(timeout=PATIENCE_S)[1]
        self.assertEqual(self.launcher.returncode, 1)
        self.assertIn("the virtual screen ended by itself", err)
        self.assertEqual(self.processes(), {})


if __name__ == "__main__":
    ending.main()
