"""A hub and two terminals from the packages, through what the manual tells and what happens to
machines that nobody looks after. One story: each step begins where the one before has ended.

usage: test_fleet.py ARCHIVE, which make_images.py has made
"""

import os
import pathlib
import re
import shutil
import statistics
import sys
import time
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "e2e"))

# pylint: disable=wrong-import-position
import boxes
import ending
import roots
import stage
from machines import DB, HubMachine, Terminal
from stage import wait_until

stage.PATIENCE_S = 90
PLACES = 20
FOLDER = None
IMAGES = None


# ---- what the manual says ----

def name_addresses(hub, *machines):
    hub.ctl("address", *(machine.url for machine in machines))


def make_recovery_code(hub):
    return hub.ctl("recovery").splitlines()[0]


def enrol_by_scanner(hub, terminal):
    code = next(line for line in hub.ctl("enroll", "--station", "demo", "--qr").splitlines()
                if line.startswith("YZH "))
    terminal.come()
    terminal.scan(code)


def enrol_by_file(hub, terminal):
    token = hub.ctl("enroll", "--station", "demo").splitlines()[0]
    terminal.configure("--hub %s --station demo --enroll %s" % (hub.url, token))
    terminal.run("systemctl", "restart", terminal.unit)


def back_up(hub):
    hub.run("systemctl", "start", "yizhan-backup")


def restore(hub, copy, recovery_code):
    print(hub.ctl("restore", copy, "--recovery", "-", given=recovery_code + "\n"), end="")


# ---- what visitors do ----

def words(tree, name):
    return next((node.value for node in tree.of_role("item") if node.name == name), "")


def open_list(terminal):
    if terminal.settled().screen == "attract":
        terminal.tap("attract.start")
    if not terminal.settled().has("menu.book"):
        terminal.tap("nav.home")
    terminal.tap("menu.book")
    return terminal.tap("day.1")


def review(terminal, series="many"):
    terminal.tap(open_list(terminal).ids("session.%s." % series)[0])
    terminal.tap("session.book")


class FleetTest(unittest.TestCase):
    def test_the_story(self):
        self.machines = []
        self.tickets = set()
        try:
            for step in (self.make_machines, self.install_hub, self.enrol, self.take_last_place,
                         self.restart_and_cut_off, self.replace_hub, self.measure, self.hang,
                         self.fill_disks, self.offer_other_releases, self.update, self.lock_down,
                         self.miss_backup_disk, self.remove_and_purge):
                begun = time.monotonic()
                step()
                print("%s: %.0f s" % (step.__name__, time.monotonic() - begun), flush=True)
        except Exception:
            for machine in self.machines:
                machine.tell()
            raise
        finally:
            for machine in self.machines:
                if machine.init is not None:
                    machine.lose_power()

    def submit(self, terminal):
        tree = terminal.tap("submit")
        self.assertEqual(tree.screen, "result", str(tree))
        self.tickets.add(tree.of_role("qr")[0].value.rsplit("/T/", 1)[1].split(".")[0])
        terminal.tap("result.done")

    def book(self, terminal):
        review(terminal)
        self.submit(terminal)

    def check_agreement(self):
        """Each slip is one booking at the hub, and both terminals show what is left."""
        def booked():
            return sorted(row["ticket"] for row in self.hub.rows(
                "SELECT ticket FROM report_booking WHERE state = 'booked'"))

        def left(session):
            """Places that are lent to terminals are not shown."""
            free = {row["owner"]: row["free"] for row in self.hub.rows(
                "SELECT owner, granted - returned - drawn AS free FROM pool WHERE session = ?", session)}
            return free["hub"] if sum(free.values()) == PLACES - (len(self.tickets) - 1) else -1

        for terminal in self.terminals:
            terminal.wait_handed_over()
        wait_until(lambda: booked() == sorted(self.tickets), "all bookings at the hub")
        for terminal in self.terminals:
            session = open_list(terminal).ids("session.many.")[0].removeprefix("session.")
            terminal.wait(lambda tree, session=session: "约满" in words(tree, "小桌会")
                          and "还有 %d 位" % left(session) in words(tree, "大桌会"), "the hub's count")
            terminal.end_visit()

    def check_median(self, what, limit_s, times):
        print("%s: median of %d %.2f s, longest %.2f s; at most %g s"
              % (what, len(times), statistics.median(times), max(times), limit_s), flush=True)
        self.assertLessEqual(statistics.median(times), limit_s, what)

    # ---- the steps ----

    def make_machines(self):
        bare, image = roots.unpack(IMAGES, FOLDER)
        roots.leave_network()
        self.net = boxes.Boxes(["hub", "spare", "east", "west"]).__enter__()  # ends with the process
        self.hub, self.spare = (HubMachine(FOLDER, name, bare, self.net) for name in ("hub", "spare"))
        self.terminals = [Terminal(FOLDER, name, image, self.net) for name in ("east", "west")]
        self.east, self.west = self.terminals
        self.machines = [self.hub, self.spare, *self.terminals]
        for machine in self.machines:
            machine.boot()

    def install_hub(self):
        hub = self.hub
        hub.apt("install", "/srv/yizhan-hub.deb")
        self.assertFalse(hub.db.exists())
        self.assertEqual(hub.run("systemctl", "is-active", "yizhan-backup.timer"), "active\n")
        hub.run("yizhanctl", "check", "/usr/share/yizhan-hub/kiosk-config")
        content = hub.path("/etc/yizhan/kiosk-config")
        shutil.copytree(stage.CONTENT, content, dirs_exist_ok=True)
        nobody = "{phone: none, name: none}"
        many = stage.SMALL_SERIES % (PLACES, 1, 0, nobody)
        (content / "demo/small.yaml").write_text(stage.SMALL_SERIES % (1, 1, 0, nobody))
        (content / "demo/many.yaml").write_text(many.replace("small", "many").replace("小桌", "大桌"))
        hub.run("systemctl", "start", hub.unit)
        self.assertTrue(hub.answers())
        name_addresses(hub, hub, self.spare)
        self.recovery_code = make_recovery_code(hub)

    def enrol(self):
        enrol_by_scanner(self.hub, self.east)
        enrol_by_file(self.hub, self.west)
        for terminal in self.terminals:
            terminal.come()
            terminal.wait(lambda tree: tree.screen == "home" and tree.link["state"] == "online",
                          "home")
            self.assertNotRegex(terminal.journal(), r"cannot be (read|loaded)|cannot read the")

    def take_last_place(self):
        self.assertIn("还有 1 位", words(open_list(self.west), "小桌会"))
        review(self.east, "small")
        begun = time.monotonic()
        self.submit(self.east)
        self.west.wait(lambda tree: "约满" in words(tree, "小桌会"), "full")
        self.check_median("the last place is full at the other terminal", 2, [time.monotonic() - begun])
        self.west.end_visit()
        self.assertGreater(self.east.path("/var/lib/yizhan-kiosk/slips").stat().st_size, 0)

    def restart_and_cut_off(self):
        self.net.unplug("east")
        self.book(self.east)
        self.book(self.west)
        self.east.lose_power()
        self.hub.lose_power()
        self.west.shut_down()
        self.net.plug("east")
        for machine in (self.hub, *self.terminals):
            machine.boot()
        for terminal in self.terminals:
            self.assertEqual(terminal.come().screen, "home")
        self.check_agreement()

    def replace_hub(self):
        folder = self.hub.path("/var/backups/yizhan")
        for day in range(1, 21):
            (folder / ("hub-2020-01-%02d.db" % day)).touch()
        back_up(self.hub)
        copies = sorted(folder.glob("*.db"))
        self.assertEqual((len(copies), copies[0].name), (14, "hub-2020-01-08.db"))
        for file in folder.glob(copies[-1].name + "*"):
            shutil.copy(file, self.spare.path("/srv"))
        self.book(self.east)  # known to the hub, and not to its backup
        self.east.wait_handed_over()
        self.hub.lose_power()
        self.book(self.west)

        self.hub = self.spare
        self.hub.apt("install", "/srv/yizhan-hub.deb")
        restore(self.hub, "/srv/" + copies[-1].name, self.recovery_code)
        self.hub.ctl("export", "/etc/yizhan/kiosk-config")
        self.hub.run("systemctl", "start", self.hub.unit)
        self.assertNotIn("yizhanctl check lists", self.hub.journal())
        self.check_agreement()

    def measure(self):
        def ten_times(before, act, wait):
            times = []
            for _ in range(10):
                before()
                begun = time.monotonic()
                act()
                wait()
                times.append(time.monotonic() - begun)
            return times

        def wait_home():
            self.assertEqual(east.wait_screen().screen, "home")

        east, hub = self.east, self.hub
        east.let_go()
        self.check_median("crash to home", 5, ten_times(
            lambda: east.run("systemctl", "start", east.unit), lambda: east.signal("KILL"), wait_home))
        self.check_median("unit start to home", 1, ten_times(
            lambda: east.run("systemctl", "stop", east.unit),
            lambda: east.run("systemctl", "start", "--no-block", east.unit), wait_home))
        self.assertIn("Deactivated successfully", east.journal().rpartition("Stopping")[2])
        self.check_median("hub restart to first answer", 3, ten_times(
            lambda: None, lambda: hub.run("systemctl", "restart", hub.unit),
            lambda: wait_until(hub.answers, "the hub")))
        for machine, limit in ((hub, 1.5), (east, 2.0)):
            told = machine.run("systemd-analyze", "security", "--offline=true",
                               "/usr/lib/systemd/system/%s.service" % machine.unit)
            exposure = float(re.search(r"exposure level for \S+: ([\d.]+)", told)[1])
            print("exposure of %s: %.1f; at most %.1f" % (machine.unit, exposure, limit))
            self.assertLessEqual(exposure, limit)

    def hang(self):
        """A program that is idle feeds its watchdog; one that stands still is replaced."""
        both = (self.hub, self.east)
        for machine in both:
            machine.write("/etc/systemd/system/%s.service.d/soon.conf" % machine.unit,
                          "[Service]\nWatchdogSec=2\n")
            machine.run("systemctl", "daemon-reload")
            machine.run("systemctl", "restart", machine.unit)
        first = [machine.show("MainPID") for machine in both]
        time.sleep(3)
        self.assertEqual([machine.show("MainPID") for machine in both], first)
        for machine in both:
            machine.signal("STOP")
            machine.run("systemctl", "revert", machine.unit)
        for machine, pid in zip(both, first):
            machine.wait_log("Watchdog timeout")
            wait_until(lambda m=machine, pid=pid: m.show("MainPID") not in ("0", pid), "another one")
        self.east.come()
        wait_until(self.hub.answers, "the hub")

    def fill_disks(self):
        """Each says what to do, and goes on by itself when that is done."""
        self.east.let_go()
        for machine in (self.hub, self.east):
            with machine.full_disk() as fill:
                machine.run("systemctl", "stop", machine.unit)
                fill()
                machine.run("systemctl", "start", "--no-block", machine.unit)
                print(machine.wait_log("free some and start again"))
                if machine is self.hub:
                    self.assertRaises(AssertionError, back_up, machine)
                    print(machine.wait_log("is full, make room", "yizhan-backup"))
                    self.book(self.west)
        self.east.come()
        with self.east.full_disk() as fill:
            review(self.east)
            fill()
            tree = self.east.tap("submit")
            self.assertIn("没有登记上", tree.text())
            print(self.east.wait_log("make room on its disk"))
            self.east.end_visit()
        self.check_agreement()

    def offer_other_releases(self):
        for name, script, said in (("foreign", "s/%s/trixie/" % roots.SUITE, "was built for trixie"),
                                   ("older", "s/^Version: .*/Version: 0.0.1/", "0.0.1 is older than")):
            running = self.hub.show("MainPID")
            package = self.hub.repack(name, script)
            told = self.hub.run("dpkg", "--install", package, check=False)
            self.assertNotEqual(told.returncode, 0)
            self.assertIn(said, told.stderr)
            self.assertEqual(self.hub.show("MainPID"), running)
            print(next(line for line in told.stderr.splitlines() if said in line))
        self.hub.apt("install", "--allow-downgrades", package, env={"YIZHAN_GO_BACK": "yes"})
        self.assertTrue(self.hub.answers())

    def update(self):
        """The hub first; a terminal lets its visitor finish."""
        east = self.east
        review(east)
        before = {machine: machine.show("MainPID") for machine in (self.hub, east)}
        for machine in before:
            machine.apt("install", machine.repack("later", "s/^Version: .*/&.1/"))
        self.assertNotIn(self.hub.show("MainPID"), ("0", before[self.hub]))
        east.wait_log("will exit as soon as it is not in use")
        self.submit(east)
        self.assertEqual(east.show("MainPID"), before[east])
        if east.settled().has("nav.end"):
            east.end_visit()
        east.let_go()
        wait_until(lambda: time.sleep(0.3) or east.show("MainPID") not in ("0", before[east]),
                   "the new terminal")
        east.come()
        self.check_agreement()

    def lock_down(self):
        """Whether SysRq is open and a driver loaded is the kernel's, which is not the box's own."""
        def check():
            return self.west.run("yizhan-kiosk-check", check=False).stdout
        for what in ("VT switching", "ctrl-alt-del", "USB storage"):
            self.assertIn("OPEN    " + what, check())
        told = self.west.run("yizhan-kiosk-check", "--close", check=False)
        self.assertEqual((told.returncode, "no ssh server" in told.stderr), (1, True))
        self.assertIn("a USB stick can be used", check())
        self.west.write("/etc/systemd/system/ssh.service",
                        "[Service]\nExecStart=true\n[Install]\nWantedBy=multi-user.target\n")
        self.west.run("systemctl", "enable", "ssh")
        self.west.run("yizhan-kiosk-check", "--close")
        self.assertRegex(check(), r"OPEN    VT switching: .*next boot.*\n.*\nOPEN    ctrl-alt-del: .*next boot")
        self.west.lose_power()
        self.west.boot()
        self.west.run("systemctl", "disable", "ssh")
        self.west.run("yizhan-kiosk-check", "--close", "--without-ssh")  # which changes nothing now
        self.assertRegex(check(), r"closed  VT switching\n.*SysRq.*\nclosed  ctrl-alt-del\n")
        self.assertNotIn("a USB stick can be used", check())

    def miss_backup_disk(self):
        """No backup lands on the hub's own disk instead, and each failure says what mends it."""
        hub, folder = self.hub, "/var/backups/yizhan"

        def fails(words):
            hub.run("systemctl", "reset-failed", "yizhan-backup", check=False)  # its limit of starts
            self.assertRaises(AssertionError, back_up, hub)
            self.assertIn("yizhan-backup.service", hub.run("systemctl", "--failed"))
            print(hub.wait_log(words, "yizhan-backup"))

        for place in (folder, "/var/backups"):
            hub.write("/etc/fstab", "LABEL=backup %s ext4 defaults,nofail 0 2\n" % place)
            fails("LABEL=backup, which /etc/fstab lists for %s, is not" % place)
        self.assertEqual(os.listdir(hub.path(folder)), [])
        hub.run("mount", "-t", "tmpfs", "-o", "mode=755", "none", "/var/backups")
        fails("there is no folder")
        hub.run("mkdir", folder)
        fails("chown yizhan-hub: " + folder)
        hub.run("chown", "yizhan-hub:", folder)
        back_up(hub)

    def remove_and_purge(self):
        hub, west = self.hub, self.west
        # A box has no first console, so its login is something that needs none.
        west.write("/etc/systemd/system/getty@tty1.service", "[Service]\nExecStart=sleep infinity\n")
        for machine, data in ((hub, DB), (west, "/var/lib/yizhan-kiosk/kiosk.db")):
            machine.apt("remove", machine.unit)
            self.assertEqual(machine.show("MainPID"), "0")
            self.assertTrue(machine.path(data).exists())
        wait_until(lambda: west.run("systemctl", "is-active", "getty@tty1", check=False).returncode == 0,
                   "a login")
        self.assertIn("the kiosk is not running", west.run("dpkg", "--install", "/srv/yizhan-kiosk.deb"))
        self.assertIn("the backups in /var/backups/yizhan are kept", hub.apt("purge", hub.unit))
        self.assertIn(".key.sealed", hub.run("ls", "/var/backups/yizhan"))
        hub.run("umount", "/var/backups")
        hub.run("sh", "/srv/later/DEBIAN/postrm", "purge")  # as it is without such a disk
        west.apt("purge", west.unit)
        for machine in (hub, west):
            self.assertEqual(machine.run("find", "/etc", "/usr", "/var", "-name", "*yizhan*"), "")


if __name__ == "__main__":
    FOLDER = roots.enter()
    IMAGES = sys.argv.pop(1)
    ending.main()
