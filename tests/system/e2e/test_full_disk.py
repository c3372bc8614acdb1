"""A real hub on a disk that fills up. The disk is a small tmpfs in the test's own namespace."""

import contextlib
import errno
import glob
import os
import shutil
import subprocess
import sys
import threading

import database
import ending
from stage import PATIENCE_S, Hub, StageTest, wait_until

from messaging_server import MessagingServer

UNSHARE = ["unshare", "--user", "--map-root-user", "--mount"]


def fill(path):
    with open(path, "wb", buffering=0) as file:
        for _ in range(2000):
            try:
                file.write(bytes(1 << 16))
            except OSError as error:
                assert error.errno == errno.ENOSPC
                return
    raise AssertionError("the disk did not fill up")


def keep_full(path, is_over):
    """Keeps filling whatever disk space becomes free, like a runaway log."""
    with open(path, "ab", buffering=0) as file:
        for _ in range(6000):
            if is_over.wait(0.05):
                return
            with contextlib.suppress(OSError):
                file.write(bytes(1 << 16))


class FullDiskTest(StageTest):
    def test_everybody_is_told_and_the_hub_recovers(self):
        self.with_disk(self.check_hub_on)

    def test_an_alarm_still_goes_out(self):
        self.with_disk(self.check_alarm_on, "64m")

    def with_disk(self, check, size="24m"):
        disk = os.path.join(self.stage.folder, "disk")
        os.mkdir(disk)
        subprocess.run(["mount", "-t", "tmpfs", "-o", "size=" + size, "tmpfs", disk], check=True)
        try:
            check(disk)
        finally:
            subprocess.run(["umount", "--lazy", disk], check=True)

    def start_hub(self):
        hub = Hub(self.stage, "disk/hub", counter=True)
        hub.log = os.path.join(self.stage.folder, "hub.log")
        self.stage.hubs.append(hub)
        return hub.start()

    def check_alarm_on(self, disk):
        robot = self.enterContext(MessagingServer()).add("wecom")
        hub = self.start_hub()
        hub.ctl("channel", "add", "--id", "chat", "--kind", "wecom", "--url", robot.url)
        kiosk = self.stage.start_kiosk()
        self.assertIn("8 MiB are reserved", hub.ctl("doctor", check=False).stdout)
        ballast, is_over = os.path.join(disk, "ballast"), threading.Event()
        fill(ballast)
        filler = threading.Thread(target=keep_full, args=(ballast, is_over))
        filler.start()
        try:
            self.check_only_alarms_are_stored(hub, kiosk, robot)
        finally:
            is_over.set()
            filler.join()
        self.assertIn("from its reserve", hub.ctl("doctor", check=False).stdout)
        self.assertIn("stores only what alarms need", self.stage.tail(hub.log))

        os.unlink(ballast)
        kiosk.wait_handed_over()
        wait_until(lambda: os.path.getsize(hub.db + ".reserve") == 8 << 20, "the whole reserve")
        self.assertIn("has room again", self.stage.tail(hub.log))

    def check_only_alarms_are_stored(self, hub, kiosk, robot):
        def count(kind):
            return len(hub.rows("SELECT 1 FROM op WHERE kind = ?", kind))

        kiosk.tap("nav.call")
        kiosk.end_visit()
        wait_until(lambda: "stores only" in self.stage.tail(hub.log), "the hub to notice")
        self.assertEqual(count("call"), 0)
        kiosk.tap("nav.sos")
        kiosk.tap("sos.call")
        robot.wait_for(1, lambda message: "紧急求助" in message.text, PATIENCE_S)
        kiosk.wait(lambda tree: "已发到工作群" in tree.text(), "the kiosk to hear of the post")
        self.assertEqual((count("call"), count("sos")), (1, 1))

        # The journal is written when the hub stops, and the hub starts on the full disk.
        hub.stop()
        # Reading the journal needs free space beside it, so it is copied to another disk.
        for path in glob.glob(hub.db + ".journal*"):
            shutil.copy(path, self.stage.folder)
        journal = os.path.join(self.stage.folder, os.path.basename(hub.db) + ".journal")
        hub.start(health=503)
        self.assertTrue(database.rows(journal, "SELECT 1 FROM op WHERE kind = 'sos'", ()))
        kiosk.tap("sos.off")
        kiosk.tap("sos.cancel")
        robot.wait_for(2, lambda message: True, PATIENCE_S)

    def check_hub_on(self, disk):
        hub = self.start_hub()
        backup, ballast = os.path.join(disk, "backup.db"), os.path.join(disk, "ballast")
        fill(ballast)
        self.check_told(hub, backup)
        hub.stop()
        # Stopping the hub has freed the space of its database's log files, so the disk is filled
        # again.
        fill(ballast + "2")
        self.check_commands(hub, backup)

        os.unlink(ballast)
        hub.start()
        fill(ballast)
        self.assertEqual(hub.get("/healthz")[0], 503)
        os.unlink(ballast)
        wait_until(lambda: hub.get("/healthz")[0] == 200, "the hub to be healthy again")
        self.assertNotIn("磁盘满了", hub.get("/counter")[1])
        hub.ctl("status")
        hub.ctl("backup", backup)

    def check_told(self, hub, backup):
        self.assertEqual(hub.get("/healthz"),
                         (503, "the database's disk is full; make room on it\n"))
        self.assertRegex(hub.get("/counter")[1], "服务器的磁盘满了.*清理磁盘")
        self.check_commands(hub, backup)

    def check_commands(self, hub, backup):
        for command in (["status"], ["backup", backup]):
            result = hub.ctl(*command, check=False)
            self.assertEqual(result.returncode, 1, command)
            self.assertRegex(result.stderr, "full.*make room", command)
        self.assertEqual([name for name in os.listdir(os.path.dirname(backup))
                          if name.startswith("backup")], [])


if __name__ == "__main__":
    if os.environ.get("YIZHAN_HAS_NAMESPACE"):
        ending.main()
    elif subprocess.run([*UNSHARE, "true"], check=False).returncode != 0:
        print("this machine allows no mount namespaces")
    else:
        os.execvpe(UNSHARE[0], [*UNSHARE, sys.executable, "-B", *sys.argv],
                   {**os.environ, "YIZHAN_HAS_NAMESPACE": "1"})
