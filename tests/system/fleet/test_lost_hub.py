"""The story of tests/support/harness/lost_hub.py with the packages. Only the hub's programs have
the test's clock, so the test starts the nightly backup itself.

usage: test_lost_hub.py ARCHIVE, which make_images.py has made
"""

import re
import shutil
import sys
import unittest
from pathlib import Path

import boxes
import ending
import roots
import stage
from clocks import Clocks
from lost_hub import LostHubStory, read_commands
from machines import DB, HubMachine, Terminal
from stage import wait_until

stage.PATIENCE_S = 150
CLOCKS = {"LD_PRELOAD": "/srv/soak-clocks.so", "YIZHAN_CLOCKS": "/srv/clocks"}
CONTENT, CONF = "/etc/yizhan/kiosk-config", "/etc/yizhan/hub.conf"


class ClockedHub(HubMachine):
    def ctl(self, *arguments, **options):
        return super().ctl(*arguments, env=CLOCKS, **options)


class LostHubTest(LostHubStory, unittest.TestCase):
    def list_copies(self):
        return [kiosk.path("/var/lib/yizhan-kiosk/hub-backup") for kiosk in self.kiosks]

    def read_hubs_copy(self):
        return self.hub.path(DB + ".copy").read_bytes()

    def back_up(self):
        # The unit's start counter is reset, because systemd lets it start only a few times in a
        # row.
        self.hub.run("systemctl", "reset-failed", "yizhan-backup", check=False)
        self.hub.run("systemctl", "start", "yizhan-backup")

    def install_hub(self):
        hub = self.hub
        shutil.copy(Path(stage.BIN, "soak-clocks.so"), hub.path("/srv"))
        self.clocks = Clocks(hub.path(CLOCKS["YIZHAN_CLOCKS"]))
        hub.path(CLOCKS["YIZHAN_CLOCKS"]).chmod(0o644)
        hub.apt("install", "/srv/yizhan-hub.deb")
        conf = hub.path(CONF).read_text("utf-8")
        hub.write(CONF, conf.replace(':8443"', f':8443 --phones on --public-url {hub.url}"')
                  + "".join(f"{name}={value}\n" for name, value in CLOCKS.items()))
        self.said = hub.ctl("setup", "--name", "周站长", "--address", hub.address)
        self.page = f"https://{hub.address}:8444"
        self.certificate = hub.path(DB + ".counter.crt")
        self.sign_in().start_station()
        self.add_event(CONTENT, hub.path(CONTENT))
        self.assertFalse(hub.path("/usr/bin/rclone").exists())

    def lose_disk(self):
        hub = self.hub
        hub.run("systemctl", "stop", hub.unit)
        hub.run("find", "/var/lib/yizhan-hub", "/var/backups/yizhan", "-mindepth", "1", "-delete")
        hub.run("systemctl", "start", hub.unit, check=False)
        hub.wait_log("this hub has run before")
        self.assertFalse(hub.db.exists())
        self.clocks.pass_s(5 * 3600)

    def restore(self):
        code = re.search(r"(\w{4}-){7}\w{4}", self.said)[0]
        self.hub.run("systemctl", "stop", self.hub.unit)
        for words in read_commands("backup.md"):
            words = [word.replace("THIS", self.hub.address).replace("RESERVE", "10.77.0.9")
                     for word in words]
            print(self.hub.run("env", "--chdir=/root", "yizhanctl", *words, env=CLOCKS,
                               given=code + "\n"), end="")

    def test_the_story(self):
        bare, image = roots.unpack(IMAGES, FOLDER)
        roots.leave_network()
        # The network is removed when the process ends.
        net = boxes.Boxes(["hub", "east", "west"]).__enter__()
        self.hub = ClockedHub(FOLDER, "hub", bare, net)
        self.kiosks = [Terminal(FOLDER, name, image, net) for name in ("east", "west")]
        try:
            self.hub.boot()
            self.install_hub()
            for kiosk in self.kiosks:
                token = self.hub.ctl("enroll", "--station", self.station).strip()
                kiosk.boot()
                kiosk.apt("install", "/srv/yizhan-kiosk.deb")
                kiosk.configure(f"--station {self.station} --hub {self.hub.url} --enroll {token}")
                kiosk.run("systemctl", "restart", kiosk.unit)
                kiosk.wait_log("online")
            self.live_three_days()
            self.lose_disk()
            self.restore()
            wait_until(self.hub.answers, "the new hub")
            self.check_restored()
            self.wait_for_copies()
        finally:
            for machine in (self.hub, *self.kiosks):
                if machine.init is not None:
                    machine.tell()
                    machine.lose_power()


if __name__ == "__main__":
    FOLDER = roots.enter()
    IMAGES = sys.argv.pop(1)
    ending.main()
