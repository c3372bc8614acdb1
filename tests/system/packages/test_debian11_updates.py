"""Boots Debian 11 with the self-contained package. Its units start the kiosk on Xorg, which has no
graphics card here. The kiosk goes back from a broken update, and takes a good one.

usage: test_debian11_updates.py FOLDER-WITH-THE-PACKAGES
"""

import pathlib
import shutil
import socket
import sys

import places
import boxes
import debian11
import ending
import roots
import sign_update
import stage
import visit
from machines import Terminal
from updating import DATA, UpdatingTest, edit

# The time limit is raised, because an update of the self-contained package is twenty times as large
# as an ordinary one.
stage.PATIENCE_S = 600
XORG_UNIT = "yizhan-kiosk-xorg"
MAKERS_SETTINGS = """Section "Device"
    Identifier "card"
    Driver "dummy"
    VideoRam 16384
EndSection
Section "Monitor"
    Identifier "panel"
    HorizSync 5-200
    VertRefresh 5-200
    Modeline "upright" 100 1080 1100 1120 1200 1920 1930 1940 1960
EndSection
Section "Screen"
    Identifier "screen"
    Device "card"
    Monitor "panel"
    DefaultDepth 24
    SubSection "Display"
        Depth 24
        Modes "upright"
        Virtual 1080 1920
    EndSubSection
EndSection
"""


class OwnHub(stage.Hub):
    """The hub is not under test here, so it runs from the build instead of in a machine of its
    own."""

    def path(self, path):
        return pathlib.Path(self.stage.folder, pathlib.Path(path).name)

    def ctl(self, *arguments, **options):
        return super().ctl(*(str(self.path(word)) if word.startswith("/srv/") else word
                             for word in arguments), **options)


class Debian11UpdatesTest(UpdatingTest):
    compression = ("-Zgzip", "-z1")

    def test_the_story(self):
        with stage.Stage() as self.stage:
            self.run_steps(self.book_and_print, self.check_the_display, self.ask_the_network_helper,
                           self.restart_from_the_hub, self.go_back, self.update, self.remove)

    def install(self):
        self.tickets, self.versions = [], 0
        self.key = self.folder / "yizhan/update-key"
        self.first = pathlib.Path(shutil.copy(debian11.package_in(self.packages), self.folder))
        roots.run(sys.executable, "-B", sign_update.__file__, self.first,
                  env={"XDG_CONFIG_HOME": str(self.folder), "DPKG_DEB_COMPRESSOR_TYPE": "gzip",
                       "DPKG_DEB_COMPRESSOR_LEVEL": "1"})
        self.first_version = sign_update.read_field(self.first, "Version")
        self.platform = "self-contained-" + debian11.own_arch()
        system = debian11.System(debian11.own_arch(), self.folder)
        system.install(self.first)
        system.path("/etc/X11/xorg.conf").write_text(MAKERS_SETTINGS)
        # The kiosk can reach no Debian mirror, and apt is quicker without its lists.
        roots.run("find", system.path("/var/lib/apt/lists"), "-type", "f", "-delete")

        roots.leave_network()
        # The network is removed when the process ends.
        self.net = boxes.Boxes(["east"]).__enter__()
        content = self.stage.content_with_small_series(capacity=20)
        self.hub = OwnHub(self.stage, content=content, tls="10.77.0.254:8443")
        self.stage.hubs.append(self.hub)
        self.hub.start()
        self.kiosk = kiosk = Terminal(self.folder, "east", system.root, self.net)
        self.machines, kiosk.id = [kiosk], "demo-1"
        token = self.hub.enrol().splitlines()[0]
        kiosk.configure(f"--hub {self.hub.url} --station demo --enroll {token}")
        self.set('WLR_BACKENDS=\nCAGE_OPTIONS=""\nUPDATE_TRIAL_SECONDS=3')
        kiosk.boot()
        self.wait_listed(kiosk, self.platform)

    def set(self, lines):
        with self.kiosk.path("/etc/yizhan/kiosk.conf").open("a") as settings:
            print(lines, file=settings)

    def book_and_print(self):
        self.assertEqual(self.kiosk.come().size, (1080, 1920))
        code = visit.book(self.kiosk)
        visit.wait_printed(self.kiosk.path(DATA + "/slips"), code)
        self.tickets.append(visit.ticket_of(code))
        self.leave(self.kiosk)
        self.check_bookings()

    def has_xorg(self):
        names = self.kiosk.run("sh", "-c", "cat /proc/[0-9]*/comm", check=False).stdout
        return "Xorg" in names.split()

    def check_the_display(self):
        kiosk = self.kiosk
        self.assertNotRegex(kiosk.run("journalctl", "--boot", "--output=cat"),
                            r"yizhan.*(Unknown (key|lvalue|section)|Failed to parse)")
        for user, status in ((kiosk.unit, 0), ("nobody", 1)):
            self.assertEqual(kiosk.run("setpriv", "--reuid", user, "xset", "-display", ":0", "q",
                                       check=False).returncode, status)
        self.assertTrue(self.has_xorg())
        kiosk.run("systemctl", "stop", kiosk.unit)
        stage.wait_until(lambda: not self.has_xorg(), "Xorg to end with the kiosk")
        self.set("ROTATE=left")
        kiosk.run("systemctl", "start", "--no-block", kiosk.unit)
        kiosk.wait_log("the graphics driver cannot turn the picture")
        kiosk.wait_log("fault 3")
        self.set("ROTATE=none")
        kiosk.run("systemctl", "restart", kiosk.unit)
        kiosk.wait_screen()

    def ask_the_network_helper(self):
        with socket.socket(socket.AF_UNIX) as line:
            line.settimeout(stage.PATIENCE_S)
            line.connect(f"/proc/{self.kiosk.init}/root/run/yizhan-kiosk-network.sock")
            line.sendall(b"list\n")
            self.assertEqual(line.makefile().read(), "wifi no_manager\n")

    def restart_from_the_hub(self):
        """Checks a restart ordered by the hub. The kiosk then replaces its own process, and must go
        through the bundled dynamic loader again."""
        kiosk = self.kiosk
        file = pathlib.Path(f"/proc/{kiosk.init}/root{kiosk.SOCKET}")
        run, made = kiosk.show("InvocationID"), file.stat().st_ctime_ns
        kiosk.let_go()
        self.hub.ctl("remote", kiosk.id, "restart")
        stage.wait_until(lambda: file.exists() and file.stat().st_ctime_ns != made, "the restart")
        kiosk.wait_screen()
        self.assertEqual(kiosk.show("InvocationID"), run)

    def go_back(self):
        """Offers an update that lacks the bundled libraries, and checks that the rollback restores
        all of them."""
        self.offer(*self.build(lambda tree: shutil.rmtree(tree / "usr/lib/yizhan-kiosk/bundled")),
                   self.kiosk)
        self.wait_status(self.kiosk, "rolled_back")
        self.wait_listed(self.kiosk, "went back")
        self.assertEqual(self.version_of(self.kiosk), self.first_version)
        self.assertEqual(self.kiosk.run("dpkg", "--verify", self.kiosk.unit, check=False).stdout,
                         "??5?????? c /etc/yizhan/kiosk.conf\n")

    def update(self):
        settings = self.kiosk.path("/etc/yizhan/kiosk.conf").read_text()
        version = self.offer(*self.build(edit("etc/yizhan/kiosk.conf", "$a# A new setting.")),
                             self.kiosk)
        self.wait_listed(self.kiosk, "Installed")
        self.assertEqual(self.version_of(self.kiosk), version)
        self.assertEqual(self.kiosk.path("/etc/yizhan/kiosk.conf").read_text(), settings)
        self.book_and_print()

    def remove(self):
        self.kiosk.apt("purge", self.kiosk.unit)
        stage.wait_until(lambda: not self.has_xorg(), "Xorg to end")
        self.assertFalse(self.kiosk.path("/usr/lib/yizhan-kiosk").exists())
        self.assertNotIn(XORG_UNIT, self.kiosk.run("systemctl", "list-units", "--state=active"))


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    UpdatingTest.folder = roots.enter()
    UpdatingTest.packages = places.ROOT / sys.argv.pop()
    ending.main()
