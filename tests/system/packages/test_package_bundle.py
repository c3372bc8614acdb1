"""Tests the parts of the self-contained package that need no Debian root file system: its control
files, and its display script with stand-ins for Xorg and xrandr."""

import os
import pathlib
import subprocess
import tempfile
import unittest

import places
import ending
import make_bundle

SCRIPTS = places.PACKAGE_SOURCES / "bundle"
XRANDR = """[ "$1" != --query ] || exec printf '%s\\n' 'Screen 0: minimum 320 x 200' \\
    'LVDS-1 connected primary 1024x768+0+0' '   1024x768 60.00*+' 'VGA-1 disconnected' \\
    'HDMI-1 unknown connection'
echo "$*" >arranged"""
FAILING_XORG = """printf '%s\\n' '[  9.1] (II) hello' '[  9.2] (EE) no screens found(EE) ' \\
    '[  9.2] (EE) ' 'Please consult the X.Org Foundation support' \\
    '[  9.3] (EE) Server terminated' >log; exit 1"""
WORKING = {"Xorg": "echo 0 >&5", "xrandr": XRANDR, "systemctl": "exit 3", "xauth": "cat >cookie",
           "xhost": 'echo "$*" >admitted', "udevadm": ""}


class ControlTest(unittest.TestCase):
    def test_only_libraries_fonts_and_data_are_bundled(self):
        bundled, needs = make_bundle.split_dependencies(
            "systemd, udev, cage, cage (<< 0.2) | kanshi, xwayland, seatd, a-bus | b-bus, "
            "libpam-systemd, alsa-utils, libimepinyin0, fonts-noto-cjk, libimepinyin0 (>= 1.0.16), "
            "libc6 (>= 2.35), gcin-voice")
        self.assertEqual(bundled, ["fonts-noto-cjk", "gcin-voice", "libc6", "libimepinyin0"])
        self.assertEqual(needs, [*make_bundle.XORG_NEEDS, "udev", "a-bus | b-bus", "libpam-systemd",
                                 "alsa-utils"])

    def test_one_speaker_is_bundled_with_the_licence(self):
        tree = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        documents = make_bundle.below(tree, make_bundle.DOCUMENTS)
        documents.mkdir(parents=True)
        installed = make_bundle.Part("gcin-voice", "1", "gcin-voice", "1", pathlib.Path("/"))
        bundle = make_bundle.Bundle(tree, [installed], "x86_64-linux-gnu")
        bundle.add_syllables()
        bundle.add_licences()
        copies = make_bundle.below(tree, make_bundle.BUNDLED).glob("usr/share/gcin-voice/ogg/*/*")
        self.assertEqual([path.name for path in copies], ["3.ogg"] * 1200)
        self.assertIn("Edward Der-Hua Liu", (documents / "gcin-voice.copyright").read_text("utf-8"))

    def test_preinst_accepts_any_system_and_still_refuses_an_older_version(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        script, text = folder / "preinst", (places.PACKAGE_SOURCES / "preinst").read_text()
        script.write_text(text.replace("/var/lib/$package", str(folder)))

        def status(*arguments):
            return subprocess.run(["sh", script, *arguments], capture_output=True,
                                  check=False).returncode
        self.assertEqual(status("install"), 1)
        make_bundle.accept_any_release(script)
        self.assertEqual([status("install"), status("upgrade", "1", "2"),
                          status("upgrade", "2", "1")], [0, 0, 1])

    def test_licences(self):
        self.assertEqual(make_bundle.name_licences(
            "Files: *\nCopyright: A\n B\nLicense: MIT\n\nFiles: x\nLicense: GPL-2+ or BSD\n"
            " text\n\nLicense: unused\n"), "GPL-2+ or BSD; MIT")
        self.assertEqual(make_bundle.name_licences(
            "Permission is hereby granted,\n free of charge. "
            "See /usr/share/common-licenses/LGPL-2.1."),
            "see the copyright file, which has LGPL-2.1, MIT-style terms")


class DisplayTest(unittest.TestCase):
    def start(self, *options, driver="i915", **programs):
        """Runs the display's script with these stand-in programs, and returns the result. The
        script must end when the kiosk does."""
        self.folder = folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, script in {**WORKING, **programs}.items():
            (folder / name).write_text(f"#!/bin/sh\n{script}\n")
            (folder / name).chmod(0o755)
        for name in ("wanted", "answer"):
            os.mkfifo(folder / name)
        for card, name, status in (("card0", "udl", "connected"), ("card1", driver, "connected"),
                                   ("card2", "i915", "disconnected")):
            (folder / card / "device").mkdir(parents=True)
            (folder / card / "device/driver").symlink_to("../../bus/pci/drivers/" + name)
            (folder / f"{card}-DVI-I-1").mkdir()
            (folder / f"{card}-DVI-I-1/status").write_text(status + "\n")
        env = {"PATH": f"{folder}:/usr/bin:/bin", "YIZHAN_XORG_FOLDER": folder,
               "YIZHAN_DRM_FOLDER": folder}
        with subprocess.Popen([SCRIPTS / "serve", "--run"], stderr=subprocess.DEVNULL, cwd=folder,
                              env=env) as server:
            try:
                done = subprocess.run(
                    [SCRIPTS / "cage", "-d", *options, "--", "printenv", "DISPLAY"], env=env,
                    capture_output=True, text=True, timeout=120, check=False)
                self.assertEqual(server.wait(120), 0)
            finally:
                server.kill()
        return done

    def read(self, name):
        return (self.folder / name).read_text()

    def test_all_screens_are_turned_and_the_consoles_are_closed(self):
        self.assertEqual(self.start("-r").stdout, ":0\n")
        self.assertEqual(self.read("arranged"),
                         "--output VGA-1 --off --output LVDS-1 --auto --pos 0x0 --rotate left "
                         "--output HDMI-1 --auto --pos 0x0 --rotate left\n")
        self.assertIn('"DontVTSwitch" "on"', self.read("xorg.conf"))
        self.assertRegex(self.read("cookie"), r"^add :0 \. [0-9a-f]{32}$")
        self.assertEqual(self.read("admitted"), "+si:localuser:yizhan-kiosk\n")

    def test_the_options_of_cage(self):
        self.assertEqual(self.start("-s", "-m", "last", "-rrr").stdout, ":0\n")
        self.assertEqual(self.read("arranged"), "--output VGA-1 --off --output LVDS-1 --off "
                         "--output HDMI-1 --auto --pos 0x0 --rotate right\n")
        self.assertIn('"DontVTSwitch" "off"', self.read("xorg.conf"))
        told = subprocess.run([SCRIPTS / "cage", "-h"], capture_output=True, text=True, check=True)
        self.assertIn(" -r", told.stdout, "yizhan-kiosk-screen would ask kanshi instead")

    def test_a_simple_driver_works_unless_it_must_turn(self):
        simple = XRANDR + "; echo no rotation >&2; exit 1"
        self.assertEqual(self.start(xrandr=simple).stdout, ":0\n")
        self.check_refused(self.start("-r", xrandr=simple),
                           "the graphics driver cannot turn the picture as ROTATE says: "
                           "no rotation")

    def test_a_card_that_would_stay_black_is_not_turned(self):
        self.assertEqual(self.start(driver="virtio-pci").stdout, ":0\n")
        self.check_refused(self.start("-r", driver="virtio-pci"),
                           "the graphics driver cannot turn the picture as ROTATE says: "
                           "virtio-pci would stay black")

    def test_the_reason_for_a_failure(self):
        self.check_refused(self.start(Xorg=FAILING_XORG),
                           "Xorg could not start: no screens found(EE)")
        self.check_refused(self.start(systemctl=""), "a desktop is using the screen; "
                           "systemctl disable --now display-manager")

    def check_refused(self, done, reason):
        self.assertEqual((done.returncode, done.stdout, done.stderr),
                         (1, "", f"yizhan-kiosk: cannot open the display: {reason}\n"))


if __name__ == "__main__":
    ending.main()
