"""Boots a hub and a kiosk from their packages, books a place and reads the printed slip.

usage: check_booking.py ARCHIVE [FOLDER]

ARCHIVE comes from ../fleet/make_images.py, and can be of any supported release of Debian. If
FOLDER has later packages, both machines are then upgraded to them, and must keep their data and
settings.
"""

import sys
import unittest

import places
import boxes
import ending
import roots
import stage
import visit
from machines import HubMachine, Terminal


class BookingCheck(unittest.TestCase):
    def test_the_packages(self):
        bare, image = roots.unpack(ARCHIVE, FOLDER)
        if LATER:
            self.fetch_later_packages({"yizhan-hub": bare, "yizhan-kiosk": image})
        roots.leave_network()
        # The network is removed when the process ends.
        self.net = boxes.Boxes(["hub", "east"]).__enter__()
        self.hub = HubMachine(FOLDER, "hub", bare, self.net)
        self.kiosk = Terminal(FOLDER, "east", image, self.net)
        self.tickets = []
        try:
            self.install()
            self.book()
            self.check_both_agree()
            self.check_a_reload_restarts_the_kiosk()
            if LATER:
                self.upgrade()
        except Exception:
            self.hub.tell()
            self.kiosk.tell()
            raise
        finally:
            for machine in (self.hub, self.kiosk):
                if machine.init is not None:
                    machine.lose_power()

    def fetch_later_packages(self, images):
        for name, package in places.packages_in(LATER).items():
            roots.run("cp", package, images[name] / "srv/later.deb")
            roots.apt(images[name], "install", "--download-only", "/srv/later.deb")

    def install(self):
        hub, kiosk = self.hub, self.kiosk
        hub.boot()
        kiosk.boot()
        hub.apt("install", "/srv/yizhan-hub.deb")
        visit.write_content(hub.path("/usr/share/yizhan-hub/kiosk-config"),
                            hub.path("/etc/yizhan/kiosk-config"))
        hub.run("systemctl", "start", hub.unit)
        token = hub.ctl("enroll", "--station", "demo").splitlines()[0]
        kiosk.configure(f"--hub {hub.url} --station demo --enroll {token}")
        kiosk.run("systemctl", "restart", kiosk.unit)
        self.meet_the_kiosk()
        print(hub.run("sh", "-c", ". /etc/os-release; echo $PRETTY_NAME; yizhanctl --version"),
              flush=True)

    def meet_the_kiosk(self):
        self.kiosk.come()
        tree = self.kiosk.wait(lambda tree: tree.screen in ("home", "attract"), "the home screen")
        self.assertLess(*tree.size, "CAGE_OPTIONS=-r turns the picture")
        self.assertNotRegex(self.kiosk.journal(), r"cannot be (read|loaded)|cannot read the")

    def book(self):
        code = visit.book(self.kiosk)
        visit.wait_printed(self.kiosk.path("/var/lib/yizhan-kiosk/slips"), code)
        self.kiosk.tap("result.done")
        self.tickets.append(visit.ticket_of(code))
        print("booked and printed", self.tickets[-1], flush=True)

    def check_both_agree(self):
        self.kiosk.wait_handed_over()
        rows = self.hub.rows("SELECT ticket FROM report_booking WHERE state = 'booked'")
        self.assertCountEqual([row["ticket"] for row in rows], self.tickets)

    def restart_by(self, action):
        """Calls `action`, which must make the kiosk exit when it is idle, and waits until systemd
        has started the kiosk again."""
        kiosk, before = self.kiosk, self.kiosk.show("MainPID")
        if kiosk.settled().has("nav.end"):
            kiosk.end_visit()
        kiosk.let_go()
        action()
        stage.wait_until(lambda: kiosk.show("MainPID") not in ("0", before)
                         and kiosk.show("ActiveState") == "active", "the kiosk to start again")
        self.meet_the_kiosk()

    def check_a_reload_restarts_the_kiosk(self):
        self.restart_by(lambda: self.kiosk.run("systemctl", "reload", self.kiosk.unit))

    def upgrade_machine(self, machine):
        before = machine.run(machine.unit, "--version")
        machine.apt("-o", "Dpkg::Options::=--force-confold", "install", "/srv/later.deb")
        after = machine.run(machine.unit, "--version")
        self.assertNotEqual(after, before)
        print("upgraded", before.strip(), "to", after.strip(), flush=True)

    def upgrade(self):
        hub, kiosk = self.hub, self.kiosk
        settings = kiosk.path("/etc/yizhan/kiosk.conf").read_text(encoding="utf-8")
        hub.ctl("recovery")
        self.upgrade_machine(hub)
        self.assertTrue(hub.answers())
        self.book()  # The hub has been upgraded, and the kiosk that books has not.
        self.check_both_agree()

        self.net.unplug("east")
        # The kiosk is unplugged, so this booking is still unsent when the kiosk is upgraded.
        self.book()
        self.restart_by(lambda: self.upgrade_machine(kiosk))
        self.assertEqual(kiosk.path("/etc/yizhan/kiosk.conf").read_text(encoding="utf-8"), settings)
        self.net.plug("east")
        self.book()
        self.check_both_agree()
        hub.run("systemctl", "start", "yizhan-backup")
        for machine in (hub, kiosk):
            self.assertNotIn("yizhan", machine.run("systemctl", "--failed"))


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    FOLDER = roots.enter()
    ARCHIVE, LATER = (*sys.argv[1:], None)[:2]
    del sys.argv[1:]
    ending.main()
