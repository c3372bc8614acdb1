"""A kiosk that is started by hand: what it lacks, its mouse pointer, and a missing display."""

import os
import pathlib
import shlex
import subprocess

import ending
from paths import BIN, ROOT
from stage import PATIENCE_S, Display, StageTest, end, spawn, wait_until


class DesktopTest(StageTest):
    wakes = True

    def test_the_line_to_copy_starts_the_program(self):
        display = Display((1280, 1024), os.path.join(self.stage.folder, "xvfb.log"))
        self.addCleanup(display.close)
        content = pathlib.Path(self.stage.folder, "kiosk-config")
        content.symlink_to(os.path.join(ROOT, "kiosk-config"))
        told = subprocess.run([os.path.join(BIN, "yizhan-kiosk")], capture_output=True, text=True,
                              timeout=PATIENCE_S, check=False)
        self.assertEqual(told.returncode, 2)
        for option in ("--data", "--content", "--station"):
            self.assertIn("yizhan-kiosk: %s is missing" % option, told.stderr)
        line = told.stderr.partition("For example:\n")[2].splitlines()[0]
        log = pathlib.Path(self.stage.folder, "copied.log")
        kiosk = spawn(["sh", "-c", "cd %s && exec %s" % (shlex.quote(self.stage.folder), line)],
                      str(log), {"DISPLAY": display.name, **self.stage.env})
        self.addCleanup(end, kiosk)
        wait_until(lambda: "running stand-alone" in log.read_text() or kiosk.poll(), "its start")
        self.assertEqual(end(kiosk), 0, log.read_text())
        self.assertNotIn("no display", log.read_text())

    def shows_pointer_after_a_move(self, kiosk):
        for x in (300, 320):
            kiosk.display.hand.move(x, 500)
        kiosk.settled()
        return kiosk.display.hand.sees_pointer()

    def test_the_pointer_comes_with_a_move_and_goes_after_a_rest(self):
        kiosk = self.stage.start_kiosk(hub=None)
        hand = kiosk.display.hand
        wait_until(lambda: self.shows_pointer_after_a_move(kiosk), "the pointer")
        self.stage.clocks.pass_s(6)
        wait_until(lambda: not hand.sees_pointer(), "the pointer to go")
        wait_until(lambda: self.shows_pointer_after_a_move(kiosk), "the pointer to return")

    def test_an_installed_kiosk_shows_none_unless_it_is_told_to(self):
        """An installed kiosk is recognised by NOTIFY_SOCKET, because its systemd unit has had the
        type notify in every release, and old settings have no --pointer."""
        kiosk = self.stage.start_kiosk(
            hub=None, env={"NOTIFY_SOCKET": os.path.join(self.stage.folder, "notify")})
        self.assertEqual(kiosk.tap("menu.book").screen, "activities")
        self.assertFalse(self.shows_pointer_after_a_move(kiosk))
        kiosk.stop()
        kiosk.options = ["--pointer", "on"]
        kiosk.start()
        wait_until(lambda: self.shows_pointer_after_a_move(kiosk), "the pointer")


class NoDisplayTest(StageTest):
    def test_it_says_so_and_keeps_syncing(self):
        hub = self.stage.start_hub()
        kiosk = self.stage.start_kiosk(
            env={"DISPLAY": "", "WAYLAND_DISPLAY": "none", "SDL_VIDEODRIVER": ""})
        self.assertIn("yizhan-kiosk: no display was found", self.stage.tail(kiosk.log))
        wait_until(lambda: "a person: the screen is off" in hub.ctl("status"), "the kiosk's vitals")


if __name__ == "__main__":
    ending.main()
