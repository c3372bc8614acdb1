"""yizhanctl update and the kiosk's download. tests/system/fleet covers the installation."""

import hashlib
import pathlib
import random
import sqlite3
import sys
from contextlib import closing

import ending
import stage
from stage import StageTest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[3] / "assets/package"))

import sign_update  # noqa: E402


class UpdateDownloadTest(StageTest):
    def setUp(self):
        self.folder = pathlib.Path(self.stage.folder)
        self.hub = self.stage.start_hub()

    def make(self, version, platform="bookworm-arm64"):
        file = self.folder / f"{version}-{platform}.update"
        file.write_bytes(sign_update.pack_update(version, platform,
                                                 {"x": random.Random(1).randbytes(300000)}))
        return file

    def update(self, *words):
        return self.hub.ctl("update", *map(str, words), "--lang", "en")

    def refuse(self, reason, *words):
        before = self.update()
        done = self.hub.ctl("update", *map(str, words), "--lang", "en", check=False)
        self.assertIn(done.returncode, (1, 2))
        self.assertIn(reason, done.stderr)
        self.assertEqual(self.update(), before)

    def wait_listed(self, words):
        def is_listed():
            # Sending the kiosk any remote command ends its long poll, so that it syncs at once.
            self.hub.ctl("remote", "demo-1", "log", check=False)
            return words in self.update()
        stage.wait_until(is_listed, words)

    def count_stored(self):
        return len(self.hub.rows("SELECT DISTINCT offer FROM update_chunk"))

    def test_mistakes_change_nothing(self):
        self.stage.start_kiosk()
        good, bad = self.make("2"), self.folder / "bad"
        self.assertIn("by hand", self.update("add", self.make("1"), "--all"))
        self.refuse("cannot be read", "add", bad, "--all")
        for content, reason in ((b"", "not a signed update"),
                                (b"!<arch>\n" * 200, "not a signed update"),
                                (self.make("<b>").read_bytes(), "not a signed update"),
                                (good.read_bytes()[:-1], "incomplete")):
            bad.write_bytes(content)
            self.refuse(reason, "add", bad, "--all")
        self.refuse("upgrade the hub first", "add", self.make("99.0.0+29990101.000000"), "--all")
        self.refuse("either --first", "add", good)
        self.refuse("no active kiosk", "add", good, "--first", "demo-9")
        self.refuse("by hand", "add", good, "--first", "demo-1")
        self.refuse("no such update", "release")
        self.refuse("no version", "withdraw", "2")

    def check_order(self, old, new):
        said = [self.hub.ctl("update", "add", str(self.make(version)), "--all", check=False).stderr
                for version in (old, new, old)]
        self.assertNotIn("newer offer", said[0] + said[1])
        self.assertIn(f"{old} has replaced the newer offer {new}", said[2])

    def test_replacing_a_newer_offer_warns(self):
        self.check_order("0.1.0+20200101.090000", "0.1.0+20200102.080000")

    def test_release_0_10_is_newer_than_a_later_fix_of_0_9(self):
        self.check_order("0.9.1+20200102.080000", "0.10.0+20200101.090000")

    def test_a_restore_does_not_bring_back_a_withdrawn_update(self):
        backup = str(self.folder / "backup.db")
        self.update("add", self.make("1"), "--all")
        self.hub.ctl("backup", backup)
        self.update("withdraw", "1")
        self.hub.stop()
        said = self.hub.ctl("restore", backup)
        self.assertIn("offers no update", self.update())
        self.assertIn("the update 1 for bookworm-arm64 is no longer offered", said)

    def test_download(self):
        (self.folder / "platform").write_text("bookworm-arm64")
        kiosk = self.stage.start_kiosk(options=["--updates", str(self.folder)])
        downloads = pathlib.Path(kiosk.data, "update")
        other = self.make("1", "trixie-amd64")
        self.refuse("needs an update for bookworm-arm64", "add", other, "--first", "demo-1")
        self.assertRegex(self.update("add", other, "--all"), r"bookworm-arm64 *\n")

        # The kiosk starts with a partial download whose bytes are all zero, as a power cut can
        # leave it.
        kiosk.stop()
        file = self.make("2")
        name = hashlib.blake2b(file.read_bytes(), digest_size=32).hexdigest()[:16]
        (downloads / name).write_bytes(bytes(70001))
        self.update("add", self.make("1"), "--all")
        self.update("add", file, "--first", "demo-1")
        kiosk.start()
        self.wait_listed("2: It will be installed")
        kiosk.wait_log("is damaged")
        self.assertEqual((downloads / name).read_bytes(), file.read_bytes())
        self.assertEqual((downloads / "request").read_text(), f"{name} {self.hub.url}\n")

        (self.folder / "status").write_text(name + " rolled_back\n")
        self.wait_listed("2: It did not work")
        self.assertEqual([path.name for path in downloads.iterdir()], ["online"])
        self.assertIn("update_failed", self.hub.get("/metrics")[1])
        self.refuse("nothing was released", "release")
        self.assertEqual(self.count_stored(), 3)
        self.update("release", "--force")
        self.assertEqual(self.count_stored(), 2)

        # The kiosk gives up on an update that is damaged at the hub.
        kiosk.stop()
        self.update("add", self.make("3"), "--all")
        with closing(sqlite3.connect(self.hub.db, timeout=stage.PATIENCE_S)) as db, db:
            db.execute("UPDATE update_chunk SET bytes = zeroblob(65536) WHERE n = 1")
        kiosk.start()
        self.wait_listed("3: The download was damaged twice")

        # A kiosk that runs the offered version is not listed as updated while the installer may
        # still roll it back.
        running = self.stage.ctl("--version").split()[1]
        (self.folder / "job/phase").mkdir(parents=True)
        self.update("add", self.make(running), "--all")
        self.wait_listed("On trial")
        (self.folder / "job/phase").rmdir()
        self.wait_listed("Installed")
        self.update("withdraw", running)
        self.assertEqual(self.count_stored(), 1)
        kiosk.wait_quiet()

        self.assertIn("offered to the first", self.update("add", file, "--first", "demo-1"))
        self.hub.ctl("retire", "demo-1")
        self.assertIn("No kiosk is trying 2", self.update())


if __name__ == "__main__":
    ending.main()
