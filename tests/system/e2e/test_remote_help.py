"""Remote help by yizhanctl, with the real hub and kiosk. ImageMagick decodes the pictures."""

import os
import pathlib
import re
import subprocess

import ending
import stage
from stage import StageTest


def magick(*words, data=None):
    return subprocess.run(["convert", *words], input=data, capture_output=True, check=True,
                          timeout=stage.PATIENCE_S).stdout.decode()


class RemoteHelpTest(StageTest):
    def remote(self, *words, check=True):
        return self.hub.ctl("remote", "demo-1", *words, "--lang", "en", check=check)

    def wait_shown(self, words):
        stage.wait_until(lambda: words in self.remote(), "“%s” in yizhanctl remote" % words)

    def screenshot(self, name):
        """Takes a screenshot of the kiosk through the hub, and another directly from the X server.
        Returns the paths of both."""
        sent, shown = (os.path.join(self.stage.folder, name + end) for end in (".jpg", ".png"))
        self.remote("screenshot", "--out", sent)
        self.kiosk.screenshot(shown)
        self.assertEqual(magick(sent, "-format", "%m %wx%h", "info:"), "JPEG 540x960")
        return sent, shown

    def difference(self, sent, shown):
        return float(magick(sent, shown, "-scale", "135x240!", "-compose", "difference",
                            "-composite", "-format", "%[fx:mean]", "info:"))

    def check_test_page(self):
        printed = pathlib.Path(self.kiosk.slip_file).read_bytes()
        self.assertEqual(printed.count(b"YIZHAN PRINTER TEST"), 1)
        # The last band of dots (GS v 0) ends in a black bar across the paper.
        *_, band = re.finditer(rb"\x1dv0\x00(..)(..)", printed, re.DOTALL)
        width, rows = (int.from_bytes(number, "little") for number in band.groups())
        picture = b"P4 %d %d\n" % (8 * width, rows) + printed[band.end():band.end() + width * rows]
        self.assertEqual(magick("pbm:-", "-gravity", "south", "-crop", "x8+0+0", "-format",
                                "%w %[fx:maxima]", "info:", data=picture), "384 0")

    def test_every_command(self):
        self.hub = self.stage.start_hub()
        kiosk = self.kiosk = self.stage.start_kiosk()
        self.wait_shown("IP address: 127.0.0.1")
        sent_home, shown_home = self.screenshot("home")
        self.assertLess(self.difference(sent_home, shown_home), 0.02)
        self.remote("print")
        self.check_test_page()

        self.remote("pause")
        self.wait_shown("Out of service")
        self.remote("restart")
        stage.wait_until(lambda: os.path.exists(kiosk.socket_path), "the restarted kiosk")
        tree = kiosk.reconnect().settled()
        self.assertIn("本机暂停使用", tree.text())
        self.assertIn("This kiosk is out of service. Please call", tree.text())
        sent, shown = self.screenshot("paused")
        self.assertLess(self.difference(sent, shown), 0.02)
        self.assertGreater(self.difference(sent, shown_home), 0.05)

        self.assertEqual(kiosk.tap("nav.call").screen, "call")
        declined = self.remote("screenshot", "--out", sent, check=False)
        self.assertEqual(declined.returncode, 1)
        self.assertIn("Declined, because a visitor is using the kiosk", declined.stderr)
        self.assertEqual(self.remote("resume", "--wait", "0", check=False).returncode, 1)
        self.wait_shown("Waiting until the visitor has finished")
        log = self.remote("log")
        self.assertRegex(log, "(?s)has started.*restarts at the hub's command.*has started")
        self.assertEqual(log.count("has started"), 2)
        kiosk.end_visit()
        kiosk.wait(lambda tree: tree.screen == "home", "the kiosk to be back in service")
        self.wait_shown("In service")
        self.check_test_page()
        kiosk.wait_quiet()


if __name__ == "__main__":
    ending.main()
