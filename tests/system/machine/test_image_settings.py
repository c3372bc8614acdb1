"""The image's settings file, and the options of ./yizhan image. test_machine.py boots the image."""

import pathlib
import subprocess
import sys
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "packages"))

import places  # noqa: E402
import ending  # noqa: E402
import make_image  # noqa: E402
from image import settings  # noqa: E402
from root_folder import Failure  # noqa: E402


def read_by_shell(text):
    return subprocess.run(["sh", "-c", text + 'echo "$ROTATE|$OPTIONS"'], capture_output=True,
                          text=True, check=True).stdout.strip()


class SettingsTest(unittest.TestCase):
    def test_without_settings_the_kiosk_has_the_options_of_its_package(self):
        values, faults = settings.parse(make_image.make_settings(["MIRROR=none"]))
        self.assertEqual((values, faults), ({"MIRROR": "none"}, []))
        self.assertEqual(read_by_shell(settings.kiosk_conf(values)), read_by_shell(
            (places.PACKAGE_SOURCES / "kiosk/kiosk.conf").read_text("utf-8")))
        self.assertEqual(settings.apt_sources(values, "bookworm"), "")
        self.assertIn("method=auto\ndhcp-timeout", settings.wired_connection(values))

    def test_each_setting_survives_each_encoding_of_notepad(self):
        given = {"ROTATE": "90", "PRINTER": "dev:/dev/ttyS0?baud=115200&flow=dsrdtr",
                 "NTP": "a.test 10.0.0.1",
                 "OPTIONS": "--hub https://10.0.0.2:8443 --station s1 --enroll s1.AB-c_d",
                 "CAGE_OPTIONS": "-m last", "ADDRESS": "10.0.0.9/24", "GATEWAY": "10.0.0.1",
                 "DNS": "10.0.0.1 10.0.0.3", "MIRROR": "http://a.test/debian/",
                 "TOUCH_MATRIX": "-1 0 1 0 1.5 0", "SOUND_CARD": "1", "VOLUME": "80",
                 "MICROPHONE": "USB PnP", "SOUND_DEVICE": "3",
                 "SECURITY_MIRROR": "https://b.test/security"}
        self.assertEqual(given.keys(), settings.PATTERNS.keys())
        text = make_image.make_settings([f"{name}={value}" for name, value in given.items()])
        for encoding in ("utf-8", "utf-8-sig", "utf-16", "gbk"):
            self.assertEqual(settings.parse(settings.decode(text.encode(encoding))), (given, []))
        self.assertEqual(read_by_shell(settings.kiosk_conf(given)),
                         f"90|{given['OPTIONS']} --printer {given['PRINTER']} "
                         "--microphone 'USB PnP'")
        self.assertIn("method=manual\naddress1=10.0.0.9/24,10.0.0.1\ndns=10.0.0.1;10.0.0.3\n",
                      settings.wired_connection(given))
        self.assertIn("deb https://b.test/security trixie-security main",
                      settings.apt_sources(given, "trixie"))

    def test_faults_name_their_line(self):
        self.assertEqual(settings.parse(' rotate = "left" \r\n'), ({"ROTATE": "left"}, []))
        for line in ("ROTAET=left", "ROTATE", "ROTATE＝left", "ROTATE=左", "PRINTER=usb",
                     "OPTIONS=--a $HOME", 'OPTIONS=--a" b', "ADDRESS=10.0.0.9",
                     "ADDRESS=10.0.0.256/24", "MIRROR=a.test", "VOLUME=101", "TOUCH_MATRIX=1 0",
                     "MICROPHONE=it's", "MICROPHONE=$HOME"):
            values, faults = settings.parse("# A comment\n" + line)
            self.assertEqual((values, len(faults)), ({}, 1), line)
            self.assertIn("line 2", faults[0])
        self.assertTrue(settings.parse("GATEWAY=10.0.0.1")[1])

    def test_the_builder_refuses_wrong_settings(self):
        for line in ("ROTATE=45", "COLOUR=red"):
            with self.assertRaises(Failure):
                make_image.make_settings(["MIRROR=none", line])

    def test_a_private_mirror_is_never_the_default(self):
        self.assertEqual(make_image.public_mirror("http://a.debian.org/debian/"),
                         "http://a.debian.org/debian")
        for own in ("http://10.0.0.1/debian", "file:/srv/debian", "http://a.debian.org.test/debian",
                    "http://name:word@a.debian.org/debian"):
            with self.assertRaisesRegex(Failure, "--set MIRROR="):
                make_image.public_mirror(own)


if __name__ == "__main__":
    ending.main()
