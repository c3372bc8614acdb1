"""Tests restoring a hub from the backup copies on its kiosks, with each built program in a network
namespace of its own. tests/system/fleet/test_lost_hub.py tests the same with the packages."""

import os
import re
import shutil
import subprocess
import unittest
from pathlib import Path

import boxes
import stage
from lost_hub import DAY_S, LOOK_S, LostHubStory, read_commands
from stage import wait_until

WHY_NOT = None


class LostHubTest(LostHubStory, stage.StageTest):
    wakes = True

    def setUp(self):
        if WHY_NOT is not None:
            self.skipTest("this machine allows no network namespaces: " + WHY_NOT)
        self.folder, self.clocks = Path(self.stage.folder), self.stage.clocks
        self.net = self.enterContext(boxes.Boxes(["hub", "east", "west", "third"]))
        self.address = self.net.address("hub")
        self.page = f"https://{self.address}:8444"
        self.certificate = self.folder / "disk/hub.db.counter.crt"
        self.content = self.folder / "content"
        self.content.mkdir()
        self.hub = stage.Hub(self.stage, "disk/hub", content=str(self.content),
                             tls=self.address + ":8443", counter=self.address + ":8444",
                             inside=self.net.inside("hub"), options=["--phones", "on"],
                             public_url=f"https://{self.address}:8443")
        self.hub.log = str(self.folder / "hub.log")
        self.stage.hubs.append(self.hub)
        self.insert_disk()
        self.said = self.hub.ctl("setup", "--name", "周站长", "--address", self.hub.url)
        self.code = re.search(r"(\w{4}-){7}\w{4}", self.said)[0]
        self.hub.start()
        self.sign_in().start_station()
        self.add_event(str(self.content), self.content)

    def insert_disk(self):
        (self.folder / "disk/backups").mkdir(parents=True)

    def start_kiosk(self, machine):
        return self.stage.start_kiosk(station=self.station, size=(600, 1024),
                                      content=str(self.content), inside=self.net.inside(machine))

    def list_copies(self):
        return [Path(kiosk.data, "hub-backup") for kiosk in self.holders]

    def read_hubs_copy(self):
        return Path(self.hub.db + ".copy").read_bytes()

    def back_up(self):
        subprocess.run([Path(stage.ROOT, "assets/package/hub/yizhan-backup"), self.hub.db,
                        self.folder / "disk/backups"], check=True, stdout=subprocess.DEVNULL,
                       env={**os.environ, "PATH": f"{stage.BIN}:{os.environ['PATH']}"},
                       timeout=stage.PATIENCE_S)

    def fetch(self, words, code):
        """Runs yizhanctl with the arguments `words`, with `code` in place of "-", and returns its
        output. The clock is sped up meanwhile, because the kiosks pause between their attempts to
        connect."""
        log = self.folder / "fetch.log"
        log.unlink(missing_ok=True)
        process = stage.spawn([*self.net.inside("hub"), Path(stage.BIN, "yizhanctl"),
                               *(code if word == "-" else word for word in words)], log,
                              cwd=self.folder)
        self.addCleanup(stage.end, process)
        wait_until(lambda: self.clocks.pass_s(1) or process.poll() is not None, "the fetch")
        return log.read_text("utf-8")

    def test_the_hub_comes_back_from_its_kiosks(self):
        self.holders = [self.start_kiosk(machine) for machine in ("east", "west")]
        self.live_three_days()
        self.hub.kill9()
        shutil.rmtree(self.folder / "disk")
        self.insert_disk()
        self.clocks.pass_s(5 * 3600)
        damaged = self.list_copies()[0]
        damaged.write_bytes(damaged.read_bytes()[:-100])

        fetch, *rest = read_commands("backup.md")
        self.assertEqual([fetch, *rest], read_commands("technicians/operate.md"))
        self.assertEqual(self.fetch(fetch, self.code).count("has a copy"), 2)
        places = {"-": self.code, "/etc/yizhan/kiosk-config": str(self.content),
                  "https://THIS:8443": self.hub.url,
                  "https://RESERVE:8443": "https://10.77.0.9:8443"}
        # `setup` runs without its options, because only an installed hub has the hub.conf that
        # --counter needs.
        for words in rest:
            self.hub.ctl(*(words[:1] if words[0] == "setup" else
                           [places.get(word, word) for word in words]))
        self.hub.start()
        self.check_restored()
        self.clocks.pass_s(LOOK_S)
        for kiosk in self.holders:
            kiosk.wait_online()
        self.back_up()
        self.book()
        self.wait_for_copies()

    def test_who_holds_a_copy_and_for_how_long(self):
        beside, *self.holders = [self.start_kiosk(machine) for machine in ("hub", "east", "west")]
        self.back_up()
        self.book()
        self.wait_for_copies()
        third = self.start_kiosk("third")
        self.book()
        self.wait_for_copies()
        self.assertEqual([*Path(beside.data).glob("hub-*"), *Path(third.data).glob("hub-*")], [])

        retired = self.list_copies()[0]
        self.hub.ctl("retire", self.station + "-2")
        wait_until(lambda: self.clocks.pass_s(1) or not retired.exists(), "the deletion")
        self.holders[0] = third
        self.book()
        self.wait_for_copies()

        self.code = self.hub.ctl("recovery", "--anew").strip()
        self.book()
        self.wait_for_copies()
        self.hub.stop()
        self.assertIn("has a copy", self.fetch(["fetch", "new.db", "--recovery", "-"], self.code))
        others = self.hub.ctl("recovery", "--anew").strip()
        said = self.fetch(["fetch", "stolen.db", "--recovery", "-"], others)
        self.assertRegex(said, "sealed to another recovery code\n.*no kiosk has given")
        self.assertFalse((self.folder / "stolen.db").exists())
        self.clocks.pass_s(14 * DAY_S)
        wait_until(lambda: not any(copy.exists() for copy in self.list_copies()), "the expiry")


if __name__ == "__main__":
    WHY_NOT = boxes.enter()
    unittest.main(verbosity=1 if WHY_NOT is None else 2)
