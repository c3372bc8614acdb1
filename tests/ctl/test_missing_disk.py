"""Tests that a hub which has run before never starts afresh with an empty database because its disk
is missing."""

import itertools
import shutil
import subprocess
from pathlib import Path

import ending
import stage
from database import on_sqlite

LOSSES = {"an empty folder": lambda db: (shutil.rmtree(db.parent), db.parent.mkdir()),
          "no folder": lambda db: shutil.rmtree(db.parent),
          "an empty file": lambda db: (shutil.rmtree(db.parent), db.parent.mkdir(), db.touch()),
          "a link to nothing": lambda db: (shutil.rmtree(db.parent), db.parent.mkdir(),
                                           db.symlink_to(db.with_name("gone.db")))}


class MissingDisk(stage.StageTest):
    def begin(self, name):
        """Returns a hub that has run, and whose content is exported."""
        self.enterContext(on_sqlite)
        root = Path(self.stage.folder)
        self.content = root / "etc/yizhan/kiosk-config"
        self.content.parent.mkdir(parents=True, exist_ok=True)
        (root / name).parent.mkdir(parents=True)
        hub = stage.Hub(self.stage, name)
        hub.log = str(root / "hub.log")
        self.stage.hubs.append(hub)
        hub.start().ctl("export", str(self.content))
        self.code = hub.ctl("recovery").strip()
        hub.ctl("backup", "copy.db")
        hub.stop()
        hub.content = str(self.content)
        return hub

    def check(self, hub, mark, commands):
        db = Path(hub.db)
        serve = ["yizhan-hub", "--listen", "127.0.0.1:0", "--content", self.content]
        cases = itertools.product(LOSSES.items(), [serve, *commands])
        for (loss, lose), (program, *words) in cases:
            with self.subTest(loss=loss, command=words[0]):
                db.parent.mkdir(exist_ok=True)
                lose(db)
                done = subprocess.run([Path(stage.BIN, program), *words, "--db", db], text=True,
                                      capture_output=True, timeout=stage.PATIENCE_S, check=False)
                self.assertEqual(done.returncode, 1)
                self.assertRegex(done.stderr, f"yizhanctl restore.*delete {mark}\n")
                self.assertFalse(db.exists() and db.stat().st_size > 0)
        hub.ctl("restore", "copy.db", "--recovery", self.code)
        key = Path(hub.db + ".key").read_bytes()
        self.assertEqual(hub.start().stop(), 0)
        LOSSES["an empty folder"](db)
        mark.unlink()
        self.assertNotEqual(Path(hub.start().db + ".key").read_bytes(), key)

    def test_an_installed_hub(self):
        conf = Path(self.stage.folder, "etc/yizhan/hub.conf")
        conf.parent.mkdir(parents=True)
        conf.touch()
        self.check(self.begin("var/lib/yizhan-hub/hub"), conf.with_name("hub-has-run"),
                   [["yizhanctl", "setup", "--name", "王", "--address", "127.0.0.1"],
                    ["yizhanctl", "enroll", "--station", "demo"],
                    ["yizhanctl", "load", stage.CONTENT]])

    def test_a_hub_that_is_started_by_hand(self):
        hub = self.begin("data/hub")
        self.assertEqual(self.stage.start_hub(content=str(self.content)).stop(), 0,
                         "another hub may begin with the same content")
        self.check(hub, self.content / ".hub-has-run", [["yizhanctl", "load", self.content]])


if __name__ == "__main__":
    ending.main()
