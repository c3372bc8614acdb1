"""A hub and two kiosks that take updates, and the good and bad updates that they are offered."""

import pathlib
import shutil
import sys
import time
import unittest

import boxes
import roots
import sign_update
import stage
from machines import HubMachine, Terminal
from make_images import newest_package
from roots import run

stage.PATIENCE_S = 240
DATA, STATE = "/var/lib/yizhan-kiosk", "/var/lib/yizhan-kiosk-update"
PROGRAM = "usr/lib/yizhan-kiosk/yizhan-kiosk"
INSTALLER = "yizhan-kiosk-update"


def wait_slowly(holds, what):
    return stage.wait_until(lambda: holds() or time.sleep(0.5), what)


def edit(name, script):
    """Returns a function that edits the file `name` in an unpacked package with this sed script."""
    return lambda tree: run("sed", "-i", script, tree / name)


def before_each_start(script):
    """Returns a function that edits an unpacked package, so that the kiosk runs this shell code
    before each start of its program."""
    def change(tree):
        link = tree / "usr/bin/yizhan-kiosk"
        link.unlink()
        link.write_text(f'#!/bin/bash\ncd {DATA}\n{script}\nexec /{PROGRAM} "$@"\n')
        link.chmod(0o755)
    return change


def without_files(tree):
    """Removes a package's files so that it downloads quickly. This is for packages that are never
    installed."""
    shutil.rmtree(tree / "usr")


class UpdatingTest(unittest.TestCase):
    """The base of the update tests. Their command line gives the archive made by make_images.py,
    and the folder with the packages."""
    compression = ("-Zzstd",)

    @classmethod
    def enter(cls):
        cls.folder = roots.enter()
        cls.images, cls.packages = sys.argv.pop(1), sys.argv.pop(1)

    def run_steps(self, *steps):
        self.machines = []
        try:
            for step in (self.install, *steps):
                begun = time.monotonic()
                step()
                print(f"{step.__name__}: {time.monotonic() - begun:.0f} s", flush=True)
        except Exception:
            for machine in self.machines:
                machine.tell()
            raise
        finally:
            for machine in self.machines:
                if machine.init is not None:
                    machine.lose_power()

    def install(self):
        self.tickets, self.versions = [], 0
        self.key = self.folder / "yizhan/update-key"
        self.first = pathlib.Path(shutil.copy(newest_package(self.packages, "yizhan-kiosk"),
                                              self.folder))
        run(sys.executable, "-B", sign_update.__file__, self.first,
            env={"XDG_CONFIG_HOME": str(self.folder), "DPKG_DEB_COMPRESSOR_TYPE": "zstd"})
        self.first_version = sign_update.read_field(self.first, "Version")
        self.platform = sign_update.read_field(self.first, "Yizhan-Platform")
        bare, image = roots.unpack(self.images, self.folder)
        shutil.copy(newest_package(self.packages, "yizhan-hub"), bare / "srv/yizhan-hub.deb")
        shutil.copy(self.first, image / "srv/yizhan-kiosk.deb")
        # The kiosks can reach no Debian mirror, and apt is quicker without its lists.
        run("find", image / "var/lib/apt/lists", "-type", "f", "-delete")
        roots.apt(image, "install", "--reinstall", "--allow-downgrades", "/srv/yizhan-kiosk.deb")
        roots.apt(bare, "install", "/srv/yizhan-hub.deb")
        content = bare / "etc/yizhan/kiosk-config"
        shutil.copytree(self.find_content(bare), content, dirs_exist_ok=True)
        (content / "demo/small.yaml").write_text(stage.SMALL_SERIES
                                                 % (20, 1, 0, "{phone: none, name: none}"))

        roots.leave_network()
        # The network is removed when the process ends.
        self.net = boxes.Boxes(["hub", "east", "west"]).__enter__()
        self.hub = HubMachine(self.folder, "hub", bare, self.net)
        self.east, self.west = (Terminal(self.folder, name, image, self.net) for name in ("east",
                                                                                          "west"))
        self.machines = [self.hub, self.east, self.west]
        self.hub.boot()
        stage.wait_until(self.hub.answers, "the hub")
        for number, kiosk in enumerate((self.east, self.west), 1):
            token = self.hub.ctl("enroll", "--station", "demo").splitlines()[0]
            kiosk.id = f"demo-{number}"
            kiosk.configure(f"--hub {self.hub.url} --station demo --enroll {token}")
            self.set_trial(kiosk, 3)
            kiosk.boot()
            self.wait_listed(kiosk, self.platform)

    def find_content(self, hub_root):
        return stage.CONTENT

    def set_trial(self, kiosk, seconds):
        with kiosk.path("/etc/yizhan/kiosk.conf").open("a") as settings:
            settings.write(f"UPDATE_TRIAL_SECONDS={seconds}\n")

    # ---- the technician ----

    def build(self, *changes, key=None):
        """Builds a kiosk package with a version higher than all before, after applying the
        functions `changes` to its files. Returns the version, and the files of a signed apt
        repository with the package."""
        self.versions += 1
        version = f"{self.first_version.partition('+')[0]}+29990101.{self.versions:06}"
        tree, package = self.folder / "tree", self.folder / "next.deb"
        run("dpkg-deb", "--raw-extract", self.first, tree)
        for file in (tree / "DEBIAN/control", tree / PROGRAM):
            file.write_bytes(file.read_bytes().replace(self.first_version.encode(),
                                                       version.encode()))
        for change in changes:
            change(tree)
        run("dpkg-deb", *self.compression, "--build", tree, package)
        shutil.rmtree(tree)
        return version, sign_update.make_repository(package, key or self.key)

    def offer(self, version, repository, *kiosks):
        """Makes the hub offer this repository to the kiosks as an update. The hub accepts any file
        with a matching hash, so a test can make it serve a forgery."""
        self.hub.path("/srv/next.update").write_bytes(sign_update.pack_update(
            version, self.platform, repository))
        self.hub.ctl("update", "add", "/srv/next.update", "--first",
                     ",".join(kiosk.id for kiosk in kiosks))
        for kiosk in kiosks:
            self.end_poll(kiosk)
        return version

    def end_poll(self, kiosk):
        """Makes the kiosk sync now, instead of after up to 25 seconds."""
        self.hub.ctl("remote", kiosk.id, "log", "--wait", "0", check=False)

    def listed(self, kiosk):
        return next((line for line in self.hub.ctl("update").splitlines()
                     if line.startswith(kiosk.id)), "")

    def wait_listed(self, kiosk, words):
        wait_slowly(lambda: words in self.listed(kiosk) or self.end_poll(kiosk),
                    f"“{words}” about {kiosk.name}")

    def wait_status(self, kiosk, state):
        status = kiosk.path(STATE + "/status")
        wait_slowly(lambda: status.exists() and status.read_text().split()[1] == state,
                    f"{state} on {kiosk.name}")

    def version_of(self, kiosk):
        """Returns the version of the kiosk's installed package, after checking that the running
        program reports the same one to the hub."""
        status, version = kiosk.run("dpkg-query", "-Wf", "${db:Status-Status} ${Version}",
                                    kiosk.unit).split()
        self.assertEqual((status, self.listed(kiosk).split()[1]), ("installed", version))
        return version

    # ---- visitors ----

    def book(self, kiosk):
        if kiosk.come().screen == "attract":
            kiosk.tap("attract.start")
        if not kiosk.settled().has("menu.book"):
            kiosk.tap("nav.home")
        code = kiosk.book_small_table().of_role("qr")[0].value
        self.tickets.append(code.rsplit("/T/", 1)[1].split(".")[0])

    def leave(self, kiosk):
        if kiosk.tap("result.done").has("nav.end"):
            kiosk.end_visit()
        kiosk.let_go()

    def booked(self):
        return sorted(row["ticket"] for row in self.hub.rows(
            "SELECT ticket FROM report_booking WHERE state = 'booked'"))

    def check_bookings(self):
        wait_slowly(lambda: self.booked() == sorted(self.tickets), "each slip's booking at the hub")
