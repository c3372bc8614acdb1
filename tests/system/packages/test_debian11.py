"""Installs the self-contained package on Debian 11 with apt. The kiosk enrols, books and prints,
and uses everything that it loads late. Another processor is emulated by qemu-user.

usage: test_debian11.py FOLDER-WITH-THE-PACKAGES
"""

import array
import csv
import os
import pathlib
import re
import shutil
import sys
import threading
import time
import unittest

import places
import boxes
import debian11
import ending
import roots
import stage
import visit
from make_images import newest_package
from system.e2e.test_writing import BIG

HOME = "/usr/lib/yizhan-kiosk"
# The system's settings for ALSA lead its default device into a pipe.
LOUDSPEAKER = 'pcm.!default { type file; slave.pcm null; format raw; file "%s" }\n'
VOICE = '#!/bin/sh\n{ cat /proc/$$/maps && env; } >"$0.$$" && mv "$0.$$" "$0.seen"\nexit 1\n'


class Debian11Test(unittest.TestCase):
    def test_the_package(self):
        self.package = debian11.package_in(PACKAGES)
        arch = roots.run("dpkg-deb", "--field", self.package, "Architecture").strip()
        self.system = debian11.System(arch, FOLDER)
        self.install()
        self.check_the_licences()
        roots.leave_network()
        with boxes.Boxes([]), stage.Stage() as self.stage:
            try:
                self.start()
                for step in (self.book, self.write, self.listen, self.check_what_is_loaded,
                             self.check_a_voice_command):
                    step()
                    print(step.__name__, flush=True)
            except Exception:
                self.stage.tell(self.id())
                raise

    def install(self):
        system = self.system
        refused = system.install(newest_package(PACKAGES, "yizhan-kiosk"), check=False)
        self.assertIn("Depends: libc6 (>= 2.3", refused.stdout)
        system.install(self.package)
        self.assertEqual(system.run("dpkg", "--audit"), "")
        self.assertEqual(system.path("/var/lib/yizhan-kiosk-update/platform").read_text(),
                         "self-contained-" + system.arch)
        self.assertIn("\nyizhan-kiosk:", system.path("/etc/passwd").read_text())
        wanted = system.path("/etc/systemd/system/multi-user.target.wants")
        self.assertTrue((wanted / "yizhan-kiosk.service").is_symlink())
        print(system.run("sh", "-c", ". /etc/os-release; echo $PRETTY_NAME $(uname -m); "
                         "yizhan-kiosk --version"), end="", flush=True)

    def check_the_licences(self):
        folder = self.system.path("/usr/share/doc/yizhan-kiosk/bundled")
        with (folder / "packages.tsv").open(encoding="utf-8") as file:
            rows = {row["package"]: row for row in csv.DictReader(file, delimiter="\t")}
        for name, row in rows.items():
            self.assertTrue(all(row.values()), row)
            self.assertGreater((folder / f"{name}.copyright").stat().st_size, 100, name)
        for name, licence in (("libc6", "LGPL-2.1"), ("fonts-noto-cjk", "SIL"),
                              ("libsodium23", "ISC")):
            self.assertIn(licence, rows[name]["licences"])
        self.assertRegex(rows["libc6"]["version"], r"^2\.36-")

    def start(self):
        system, folder = self.system, pathlib.Path(self.stage.folder)
        system.path(folder).mkdir(parents=True)
        for place in (folder, "/proc"):
            roots.run("mount", "--bind", place, system.path(place))
        content = self.stage.content_with_small_series()
        self.has_heard = threading.Event()
        os.mkfifo(folder / "sound")
        threading.Thread(target=self.hear, args=[os.open(folder / "sound", os.O_RDWR)],
                         daemon=True).start()
        system.path("/etc/asound.conf").write_text(LOUDSPEAKER % (folder / "sound"))
        self.stage.programs = "/usr/bin"
        self.hub = self.stage.start_hub(content=content, tls=True)
        self.kiosk = self.stage.start_kiosk(
            content=content, inside=[*system.inside, shutil.which("chroot"), str(system.root)],
            env={"SDL_AUDIODRIVER": "alsa", "PATH": roots.ENV["PATH"]})

    def hear(self, pipe):
        """Reads the kiosk's sound from the pipe, and sets has_heard when it is not silent. It reads
        no faster than a loudspeaker plays, because nothing else slows the kiosk's output."""
        for _ in range(10 * roots.LIMIT_S):
            data = os.read(pipe, 4096)
            if max(array.array("h", data[:len(data) // 2 * 2]), default=0) > 500:
                self.has_heard.set()
            time.sleep(0.1)

    def book(self):
        code = visit.book(self.kiosk)
        visit.wait_printed(pathlib.Path(self.kiosk.slip_file), code)
        self.assertEqual([row["ticket"] for row in self.hub.wait_report("booking")],
                         [visit.ticket_of(code)])
        if not self.kiosk.tap("result.done").has("menu.report"):
            self.kiosk.tap("nav.home")

    def write(self):
        kiosk = self.kiosk
        for what in ("menu.report", "item.fire-risk", "item.go", "place.street",
                     "place.wutong-road", "place.station", "field.what.charging", "form.next",
                     *(f"key.{letter}" for letter in "wanshang")):
            tree = kiosk.tap(what)
        self.assertEqual(tree.node("candidate.0").name, "晚上")
        kiosk.tap("key.space")
        kiosk.tap("pad.ink")
        kiosk.draw(BIG)
        kiosk.wait(lambda tree: any(tree.node(one).name == "大" for one in tree.ids("candidate.")),
                   "the written character")
        # The mapped files are listed now, because the end of the visit unloads the models.
        self.mapped = self.list_mapped()
        kiosk.end_visit()

    def listen(self):
        self.kiosk.tap("nav.speak")
        stage.wait_until(self.has_heard.is_set, "a voice through ALSA")
        self.mapped |= self.list_mapped()
        self.kiosk.end_visit()

    def list_mapped(self):
        maps = pathlib.Path(f"/proc/{self.kiosk.process.pid}/maps").read_text()
        return set(re.findall(rf" {re.escape(str(self.system.root))}(/(?:usr|lib)\S+)", maps))

    def check_what_is_loaded(self):
        self.assertEqual([path for path in self.mapped
                          if not path.startswith((HOME + "/", "/usr/lib/locale/"))], [])
        self.assertLessEqual({"libcurl-gnutls.so.4", "libespeak-ng.so.1", "libasound.so.2",
                              "libIMEPinyin.so.0", "libzinnia.so.0", "libpinyin.so.15",
                              "libvorbisfile.so.3"},
                             {path.rpartition("/")[2] for path in self.mapped})
        self.assertNotRegex(pathlib.Path(self.kiosk.log).read_text(),
                            r"cannot be (read|loaded)|cannot read the|unavailable|eSpeak")

    def check_a_voice_command(self):
        """Checks that the speech synthesiser given with --voice inherits none of the package's
        bundled libraries, because it is a program of Debian 11."""
        voice = pathlib.Path(self.stage.folder, "say")
        voice.write_text(VOICE)
        voice.chmod(0o755)
        self.assertEqual(self.kiosk.stop(), 0)
        self.kiosk.token, self.kiosk.options = None, ["--voice", str(voice)]
        self.kiosk.start().tap("nav.speak")
        stage.wait_until(voice.with_suffix(".seen").exists, "the voice command")
        seen = voice.with_suffix(".seen").read_text()
        self.assertIn("libc-2.31.so", seen)
        self.assertIn("SDL_AUDIODRIVER=alsa", seen)
        self.assertNotIn(HOME, seen)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    FOLDER = roots.enter()
    PACKAGES = places.ROOT / sys.argv.pop()
    ending.main()
