"""Today's programs on what a release left behind: `test_programs.py FOLDER`, unpacked from
NAME.tar.xz. Whatever the day is: sessions of that time may be over by now."""

import contextlib
import json
import os
import resource
import shutil
import sqlite3
import subprocess
import sys

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(os.path.dirname(HERE), "e2e"))

import ending  # noqa: E402  pylint: disable=wrong-import-position
import stage  # noqa: E402  pylint: disable=wrong-import-position

KEPT = sys.argv.pop(1)
with open(os.path.join(KEPT, "facts.json"), encoding="utf-8") as facts_file:
    FACTS = json.load(facts_file)


class KeptTest(stage.StageTest):
    def bring_hub(self):
        hub = stage.Hub(self.stage, content=os.path.join(KEPT, "content"))
        for ending in ("", ".key"):
            shutil.copy(os.path.join(KEPT, "hub.db" + ending), hub.db + ending)
        self.stage.hubs.append(hub)
        return hub

    def check_reports(self, hub):
        """Columns may have been added since; none is gone and nothing reads differently."""
        for view, rows in FACTS["reports"].items():
            now = hub.report(view)
            self.assertEqual([{key: row[key] for key in old} for old, row in zip(rows, now)], rows)
            self.assertEqual(len(now), len(rows), view)

    def envelopes(self, path):
        with contextlib.closing(sqlite3.connect("file:%s?mode=ro" % path, uri=True)) as db:
            return db.execute("SELECT op, key_id, box, contact, erase_days, erase_at FROM envelope"
                              " ORDER BY op").fetchall()

    def test_commands(self):
        hub = self.bring_hub()
        before = os.path.join(self.stage.folder, "before.db")
        hub.ctl("backup", before)  # before anything is upgraded
        self.assertIn("demo-1", hub.ctl("status"))
        self.check_reports(hub)
        self.assertEqual(self.envelopes(hub.db), self.envelopes(os.path.join(KEPT, "hub.db")))
        self.assertIn("equal to the live tables", hub.ctl("rebuild"))
        self.check_reports(hub)
        self.stage.ctl("check", hub.content)
        hub.ctl("load", hub.content)
        hub.ctl("call", "--station", "demo")
        done = FACTS["reports"]["request"][0]["ticket"]
        refused = hub.ctl("request", done, "take", "--by", "g1-officer", check=False)
        self.assertEqual(refused.returncode, 1, refused.stderr)
        self.assertRegex(hub.enrol(), r"^demo\.")
        hub.ctl("restore", before)
        self.check_reports(hub)
        self.assertIn("retired", hub.ctl("retire", "demo-1"))

    def test_everybody_goes_on(self):
        hub = self.bring_hub().start()
        kiosk = stage.Kiosk(self.stage, "kiosk", hub=hub, content=hub.content)
        self.stage.kiosks.append(kiosk)
        shutil.copytree(os.path.join(KEPT, "kiosk"), kiosk.data)
        kiosk.start()
        kiosk.wait_handed_over()
        verdicts = {row["id"]: row["verdict"] for row in hub.report("op", kiosk="demo-1")}
        self.assertEqual([verdicts[op] for op in FACTS["pending"]], ["accepted", "accepted"])
        booked, filed = FACTS["unseen"]
        self.assertEqual(len(hub.report("booking", ticket=booked)), 1)
        self.assertEqual(hub.report("request", ticket=filed)[0]["state"], "filed")

        path = FACTS["slip"].rsplit("/T/", 1)[1]
        status, page = hub.get("/T/" + path)
        self.assertEqual(status, 200)
        self.assertIn("小桌会", page)
        forged = path[:-4] + ("0000" if path[-4:] != "0000" else "1111")
        self.assertNotIn("小桌会", hub.get("/T/" + forged)[1])
        for _ in range(9):  # on a busy machine the keys may come slower than a scanner's
            tree = kiosk.scan(FACTS["slip"])
            if tree.screen == "ticket":
                break
        self.assertEqual(tree.screen, "ticket", str(tree))

    def test_restored(self):
        """What a hub gave out after its copy was made is given to nobody else."""
        hub = self.bring_hub().start()
        copy = os.path.join(self.stage.folder, "copy.db")
        hub.ctl("backup", copy)
        self.stage.start_kiosk(hub=hub, content=hub.content)
        hub.stop()
        hub.ctl("restore", copy)
        hub.start()
        self.stage.start_kiosk(hub=hub, content=hub.content)
        expected = [("demo-1", 1), ("demo-2", 2), ("demo-103", 103)]
        stage.wait_until(  # the one from before the restore comes back by itself
            lambda: [tuple(row.values()) for row in
                     hub.rows("SELECT id, number FROM kiosk ORDER BY number")] == expected,
            str(expected))

    def test_restored_from_files(self):
        """Who copied the files of a hub that ran has its last changes in the log."""
        hub = self.bring_hub().start()
        hub.enrol()
        copy = os.path.join(self.stage.folder, "copy.db")
        for ending in ("", "-wal"):
            shutil.copy(hub.db + ending, copy + ending)
        tokens = hub.rows("SELECT secret_hash FROM enrolment")
        hub.stop()
        hub.ctl("restore", "--no-journal", copy)  # else they are taken from what is replaced
        self.assertEqual(hub.rows("SELECT secret_hash FROM enrolment"), tokens)

    def test_no_room_to_restore(self):
        """The copy itself finds room, what an upgrade adds to it does not."""
        hub = self.bring_hub()
        copy = os.path.join(KEPT, "hub.db")
        room = os.path.getsize(copy)
        result = subprocess.run(
            [os.path.join(stage.BIN, "yizhanctl"), "restore", copy, "--db", hub.db],
            preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (room, room)),
            restore_signals=False,  # Python ignores the one that would end it
            capture_output=True, text=True, timeout=stage.PATIENCE_S, check=False)
        self.assertEqual(result.returncode, 1, result.stdout)
        self.assertIn("make room", result.stderr)
        self.check_reports(hub)
        self.assertEqual([name for name in os.listdir(self.stage.folder) if "restoring" in name], [])


if __name__ == "__main__":
    ending.main()
