"""The manual's build of the hub alone, in a minimal Debian. That hub then serves a kiosk."""

import os
import pathlib
import re
import shlex

import ending
import stage
from paths import ROOT
from stage import StageTest
from system.launcher.fresh_debian import FreshDebian, become_root, root_folder

KIOSK_PACKAGES = r"g\+\+|.*(sdl2|boost|xrandr|espeak|pinyin|zinnia|opus|vorbis|sonic)"


class HubOnlyTest(StageTest):
    begins = None

    def build(self):
        release, = (number for number, suite in root_folder.SUITES.items()
                    if suite == root_folder.own_suite())
        debian = FreshDebian(self, "hub-only", release)
        manual = pathlib.Path(ROOT, "assets/manual/install.md").read_text("utf-8")
        commands = re.search(r"^### The hub alone\n.*?\n\n((?:    [^\n]*\n)+)", manual,
                             re.MULTILINE | re.DOTALL)[1]
        (debian.root / "etc/apt/apt.conf.d/yes").write_text('APT::Get::Assume-Yes "true";\n')
        debian.run("set -e; sudo apt-get update\n" + commands)
        return debian

    def use_programs_of(self, debian):
        folder = pathlib.Path(self.stage.folder, "bin")
        folder.mkdir()
        (folder / "yizhan-kiosk").symlink_to(os.path.join(stage.BIN, "yizhan-kiosk"))
        for name in ("yizhan-hub", "yizhanctl"):
            command = [*debian.enter([self.stage.folder]), "/usr/local/bin/" + name]
            (folder / name).write_text('#!/bin/sh\nexec %s "$@"\n' % shlex.join(command))
            (folder / name).chmod(0o755)
        self.addCleanup(setattr, stage, "BIN", stage.BIN)
        stage.BIN = str(folder)

    def test_it_serves_a_booking(self):
        debian = self.build()
        packages = debian.list_packages()
        print("the root has %d packages" % len(packages), flush=True)
        self.assertIn("libmicrohttpd-dev", packages)
        self.assertEqual([name for name in packages if re.match(KIOSK_PACKAGES, name)], [])
        self.assertCountEqual(
            os.listdir(debian.root / "usr/local/lib/yizhan-hub"),
            ["yizhan-hub", "yizhanctl", "yizhan-xls", "faces", "examples"])

        self.use_programs_of(debian)
        content = self.stage.content_with_small_series()
        hub = self.stage.start_hub(content=content)
        self.assertEqual(os.readlink("/proc/%d/root" % hub.process.pid), str(debian.root))
        self.stage.start_kiosk(content=content).book_small_table()
        self.assertEqual([row["state"] for row in hub.wait_report("booking")], ["booked"])

        debian.run("sudo apt-get install --no-install-recommends dpkg-dev file && rm -f *.deb"
                   " && build/tools/bin/cpack --config build/CPackConfig.cmake")
        self.assertEqual([one.name.split("_")[0] for one in debian.clone.glob("*.deb")],
                         ["yizhan-hub"])


if __name__ == "__main__":
    become_root()
    ending.main()
