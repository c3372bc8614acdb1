"""A real hub on a disk that fills up. The disk is a small tmpfs in the test's own namespace."""

import errno
import os
import subprocess
import sys

import ending
from stage import Hub, StageTest, wait_until

UNSHARE = ["unshare", "--user", "--map-root-user", "--mount"]


def fill(path):
    with open(path, "wb", buffering=0) as file:
        for _ in range(1000):
            try:
                file.write(bytes(1 << 16))
            except OSError as error:
                assert error.errno == errno.ENOSPC
                return
    raise AssertionError("the disk did not fill up")


class FullDiskTest(StageTest):
    def test_everybody_is_told_and_the_hub_recovers(self):
        disk = os.path.join(self.stage.folder, "disk")
        os.mkdir(disk)
        subprocess.run(["mount", "-t", "tmpfs", "-o", "size=24m", "tmpfs", disk], check=True)
        try:
            self.check_hub_on(disk)
        finally:
            subprocess.run(["umount", "--lazy", disk], check=True)

    def check_hub_on(self, disk):
        hub = Hub(self.stage, "disk/hub", counter=True)
        hub.log = os.path.join(self.stage.folder, "hub.log")
        self.stage.hubs.append(hub)
        hub.start()
        backup, ballast = os.path.join(disk, "backup.db"), os.path.join(disk, "ballast")
        fill(ballast)
        self.check_told(hub, backup)
        hub.stop()
        fill(ballast + "2")  # The hub's log files went when it stopped.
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
        self.assertRegex(hub.get("/counter")[1], "中心的磁盘满了.*清理磁盘")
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
