"""How yizhan-kiosk-screen reads kiosk.conf, and what it does without a working screen. Its paths
lead into a temporary folder, and scripts stand in for cage, kanshi and journalctl.
tests/system/machine uses the real ones."""

import os
import pathlib
import re
import signal
import subprocess
import tempfile
import unittest

import places
import ending

SCREEN = places.PACKAGE_SOURCES / "kiosk/yizhan-kiosk-screen"
CAGE = """#!/bin/sh
[ "$1" != -h ] || { echo "$CAGE_HELP"; exit 1; }
while [ "$1" != -- ]; do printf '%s ' "$1"; shift; done
shift
exec "$@" 7</dev/null
"""
KANSHI = """#!/bin/sh
[ ! -e /proc/$$/fd/7 ] || echo "kanshi keeps cage's pipe open"
sed -n 2p "$2"
eval "$(grep -m 1 '^exec' "$2")"
"""
JOURNALCTL = """#!/bin/sh
[ "$1" = --sync ] || printf '%s\\n' "$LOG"
"""
NO_GRAPHICS = """00:00:00.031 [ERROR] [backend/drm/drm.c:54] PRIME import not supported
00:00:00.032 [ERROR] [../cage.c:301] Unable to create the wlroots backend"""
# A stand-in for the kiosk, which prints its further arguments and then waits for a signal.
KIOSK = "sh", "-c", 'echo "[$*]"; exec sleep 60', "kiosk"
OLD_CAGE, NEW_CAGE = " -r\t Rotate the output", " -s\t Allow VT switching"


class ScreenTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="yz-")))
        script = re.sub(r"(?<=[ =])(?=/(run|sys|var|dev/tty1)\b)|(?<=conf=)", str(self.folder),
                        SCREEN.read_text())
        script = script.replace("look_s=2 failed_s=300 pause_s=30",
                                "look_s=0.05 failed_s=1 pause_s=0.05")
        for name, text in (("cage", CAGE), ("kanshi", KANSHI), ("journalctl", JOURNALCTL),
                           ("screen", script)):
            self.write(name, text).chmod(0o755)
        self.console = self.write("dev/tty1", "")
        self.monitor = self.write("sys/class/drm/card0-HDMI-A-1/status", "connected\n")
        self.write("sys/class/drm/card0-DP-1/status", "disconnected\n")
        self.write("sys/class/drm/card0-Writeback-1/status", "unknown\n")
        self.unseen = self.write("run/yizhan-kiosk/no-screen", "")
        self.unseen.unlink()
        self.env = {"PATH": f"{self.folder}:{os.environ['PATH']}", "XDG_RUNTIME_DIR": self.folder,
                    "CAGE_HELP": OLD_CAGE}

    def write(self, name, text):
        file = self.folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        return file

    def call(self, *arguments, **settings):
        return subprocess.run([self.folder / "screen", *arguments], env={**self.env, **settings},
                              capture_output=True, text=True, check=False)

    def run_kiosk(self, line, hangup=signal.SIG_DFL, **settings):
        self.assertEqual(self.call("--starting", **settings).returncode, 0)
        kiosk = self.enterContext(subprocess.Popen(
            [self.folder / "screen", "--run", *KIOSK], env={**self.env, **settings}, text=True,
            stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
            preexec_fn=lambda: signal.signal(signal.SIGHUP, hangup)))
        self.addCleanup(kiosk.kill)
        self.assertEqual(kiosk.stdout.readline(), line + "\n")
        self.assertEqual(self.call("--started").returncode, 0)
        return kiosk

    def expect_end(self, kiosk, by=signal.SIGHUP):
        self.assertEqual(kiosk.wait(timeout=50), -by)
        self.unseen.unlink(missing_ok=True)

    def fail_start(self, log, result="protocol"):
        """Simulates a failed start of the kiosk's systemd service with this log, and returns the
        text that the script writes to the console."""
        self.call("--starting")
        done = self.call("--stopped", LOG=log, SERVICE_RESULT=result)
        self.assertEqual(done.returncode, 0, done.stderr)
        return " ".join(self.console.read_text(encoding="ascii").split())

    def start(self, cage, **settings):
        """Runs the script with `cage` as the help text of the cage compositor, which tells its
        version. Returns the options given to cage, and the output setting given to kanshi."""
        done = self.call("--run", "printf", "[%s]", "two words", CAGE_HELP=cage, **settings)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("[two words]", done.stdout)
        return done.stdout.replace("[two words]", "").strip()

    def test_the_picture(self):
        for settings, old, new in (
                ({}, "-d", "-d"),
                ({"ROTATE": "left"}, "-d -r", "-d output * transform 90"),
                ({"ROTATE": "0"}, "-d", "-d"),
                ({"ROTATE": "90"}, "-d -r", "-d output * transform 90"),
                ({"ROTATE": "180"}, "-d -r -r", "-d output * transform 180"),
                ({"ROTATE": "270"}, "-d -r -r -r", "-d output * transform 270"),
                ({"ROTATE": "upside-down"}, "-d -r -r", "-d output * transform 180"),
                ({"ROTATE": "right", "CAGE_OPTIONS": "-r"}, "-d -r -r -r",
                 "-d output * transform 270"),
                ({"ROTATE": "none", "CAGE_OPTIONS": "-r"}, "-d", "-d"),
                ({"CAGE_OPTIONS": "-r -r -r"}, "-d -r -r -r", "-d output * transform 270"),
                ({"CAGE_OPTIONS": "-rsr -m last"}, "-d -s -m last -r -r",
                 "-d -s -m last output * transform 180")):
            with self.subTest(settings):
                self.assertEqual(self.start(OLD_CAGE, **settings), old)
                self.assertEqual(self.start(NEW_CAGE, **settings), new)

    def test_a_touch_finds_the_top_left_corner_of_the_picture(self):
        for name, (x, y) in (("left", (0, 1)), ("upside-down", (1, 1)), ("right", (1, 0)),
                             ("90", (0, 1)), ("180", (1, 1)), ("270", (1, 0))):
            matrix = re.search(r'MATRIX\}="([^"]+)"', self.call("--rule", ROTATE=name).stdout)[1]
            a, b, c, d, e, f = map(int, matrix.split())
            self.assertEqual((a * x + b * y + c, d * x + e * y + f), (0, 0), name)
            self.assertEqual(a * e - b * d, 1, "the picture is not mirrored")

    def test_an_older_file_leaves_the_panel_as_it_was(self):
        self.assertEqual(self.call("--rule", CAGE_OPTIONS="-r").stdout, "")

    def test_mistakes_are_named(self):
        for arguments in (["--rule"], ["--run", "true"]):
            done = self.call(*arguments, ROTATE="45")
            self.assertEqual((done.returncode, done.stdout), (2, ""))
            self.assertIn('ROTATE is "45"', done.stderr)
        self.assertIn('"left", which is not an option',
                      self.call("--run", "true", CAGE_OPTIONS="-r left").stderr)

    def test_the_kiosk_follows_the_cable(self):
        kiosk = self.run_kiosk("-d []")
        self.monitor.write_text("disconnected\n")
        self.expect_end(kiosk)
        kiosk = self.run_kiosk("[--no-screen unplugged]")
        self.assertTrue(self.unseen.exists())
        with self.assertRaises(subprocess.TimeoutExpired):
            kiosk.wait(timeout=0.3)
        self.monitor.write_text("connected\n")
        self.expect_end(kiosk, signal.SIGTERM)
        self.run_kiosk("-d []")

    def test_it_follows_the_cable_during_an_alarm(self):
        """A kiosk with an open alarm does not end on SIGHUP."""
        for line, status in (("-d []", "disconnected"), ("[--no-screen unplugged]", "connected")):
            kiosk = self.run_kiosk(line, signal.SIG_IGN)
            self.monitor.write_text(status + "\n")
            self.expect_end(kiosk, signal.SIGTERM)

    def test_the_console_names_each_fault(self):
        secret = "demo." + "k7" * 13 + "." + "x3" * 26
        for fault, log, words in (
                (1, self.call("--run", "true", ROTATE="左").stderr, 'ROTATE is "?"'),
                (2, f"yizhan-kiosk: --hub “{secret}”: expected https\nTry: yizhan-kiosk --help",
                 '--hub "(hidden)"'),
                (3, NO_GRAPHICS, "driver: none. PRIME import not supported"),
                (4, "yizhan-kiosk: --data: cannot open kiosk.db", "cannot open kiosk.db"),
                (5, "yizhan-kiosk: running stand-alone\nKilled", "Killed")):
            with self.subTest(fault):
                console = self.fail_start(log)
                self.assertIn(f"say: fault {fault}.", console)
                self.assertIn(words, console)

    def test_a_stop_or_a_pulled_cable_is_no_fault(self):
        self.assertEqual(self.fail_start(NO_GRAPHICS, "success"), "")
        self.monitor.write_text("disconnected\n")
        self.assertEqual(self.fail_start(NO_GRAPHICS), "")
        self.unseen.touch()
        self.assertIn("fault 4", self.fail_start("yizhan-kiosk: cannot open kiosk.db"))

    def test_after_three_failures_the_kiosk_runs_unseen_and_tries_again_later(self):
        for _ in range(3):
            self.fail_start(NO_GRAPHICS)
        self.expect_end(self.run_kiosk("[--no-screen failed]", ROTATE="45"))
        self.assertIn("fault 3", self.console.read_text())
        self.run_kiosk("-d []")
        self.assertNotIn("fault", self.console.read_text())

    def test_a_version_on_trial_never_hides_its_failure(self):
        facts = self.write("var/lib/yizhan-kiosk-update/job/facts", "")
        facts.with_name("phase").symlink_to("trial")
        for _ in range(3):
            self.assertIn("fault 3", self.fail_start(NO_GRAPHICS))
        self.run_kiosk("-d []")


if __name__ == "__main__":
    ending.main()
