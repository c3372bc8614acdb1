"""Today's programs on what a release left behind: `test_programs.py FOLDER`, unpacked from
NAME.tar.xz. Whatever the day is: sessions of that time may be over by now."""

import os
import pathlib
import resource
import shutil
import subprocess
import unittest

from kept import DUMP, FACTS, HAS_PLAIN_TEXTS, IS_ON_POSTGRES, KEPT, KeptTest

import ending  # kept knows where these are
import stage
from system.upgrade.users import expect, sign_in

KIOSK = FACTS.get("kiosk", "demo-1")  # the one whose folder is kept
ENVELOPES = "SELECT op, key_id, box, contact, erase_days, erase_at FROM envelope ORDER BY op"
REPLIES = ("SELECT ticket, kind, note FROM ticket_event WHERE note <> ''"
           " AND kind IN('reply', 'done', 'refuse', 'delay', 'transfer') ORDER BY 1, 2, 3")


class ProgramsTest(KeptTest):
    def test_commands(self):
        hub = self.bring_hub()
        envelopes = hub.rows(ENVELOPES)
        before = os.path.join(self.stage.folder, "before.db")
        hub.ctl("backup", before)  # before anything is upgraded
        self.assertIn(KIOSK, hub.ctl("status"))
        self.check_reports(hub)
        self.assertEqual(hub.rows(ENVELOPES), envelopes)
        self.assertIn("equal to the live tables", hub.ctl("rebuild"))
        self.check_reports(hub)
        self.stage.ctl("check", hub.content)
        hub.ctl("load", hub.content)
        hub.ctl("call", "--station", "demo")
        done = FACTS["reports"]["request"][0]["ticket"]
        refused = hub.ctl("request", done, "take", "--by", "g1-officer", check=False)
        self.assertEqual(refused.returncode, 1, refused.stderr)
        self.assertRegex(hub.enrol(), r"^demo\.")
        self.restore(hub, before)
        self.check_reports(hub)
        self.assertIn("retired", hub.ctl("retire", KIOSK))

    def test_everybody_goes_on(self):
        hub = self.bring_hub().start()
        kiosk = self.bring_kiosk(hub).start()
        kiosk.wait_handed_over()
        verdicts = {row["id"]: row["verdict"] for row in hub.report("op", kiosk=KIOSK)}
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

    def switch_on_staff_page(self, hub):
        hub.content = shutil.copytree(hub.content, os.path.join(self.stage.folder, "with-page"))
        station = pathlib.Path(hub.content, "demo", "station.yaml")
        station.write_text(station.read_text().replace("station:\n",
                                                       "station:\n  counter_page: true\n", 1))
        hub.ctl("load", hub.content)

    @unittest.skipUnless(HAS_PLAIN_TEXTS, "test_later.py reads encrypted texts")
    def test_replies_are_readable(self):
        """The release stored them unencrypted. Pages are searched only for texts of more than one
        character, which are not there by chance."""
        hub = self.hub = self.bring_hub()
        replies = hub.rows(REPLIES)
        worded = [row for row in replies if len(row["note"]) > 1]
        self.assertTrue(worded)
        if FACTS["commit"] == "6ec1134":
            self.switch_on_staff_page(hub)
        badge = self.hire("head", "chen", "陈姐")
        manager = sign_in(hub.start(), *badge)
        for row in worded:
            expect(manager.get("/counter/matter/" + row["ticket"]), row["note"])
        self.assertEqual(hub.rows(REPLIES), replies)

    @unittest.skipIf(IS_ON_POSTGRES, "it needs the journal")
    def test_restored(self):
        """What a hub gave out after its copy was made is given to nobody else."""
        hub = self.bring_hub().start()

        def kiosks():
            return [tuple(row.values()) for row in hub.rows(
                "SELECT id, number FROM kiosk WHERE station = 'demo' ORDER BY number")]

        before = kiosks()
        last = hub.rows("SELECT max(number) AS n FROM kiosk")[0]["n"]
        copy = os.path.join(self.stage.folder, "copy.db")
        hub.ctl("backup", copy)
        self.stage.start_kiosk(hub=hub, content=hub.content)
        hub.stop()
        hub.ctl("restore", copy)
        hub.start()
        self.stage.start_kiosk(hub=hub, content=hub.content)
        expected = before + [("demo-%d" % (len(before) + 1), last + 1),
                             ("demo-%d" % (last + 102), last + 102)]
        # The one from before the restore comes back by itself.
        stage.wait_until(lambda: kiosks() == expected, str(expected))

    @unittest.skipUnless(IS_ON_POSTGRES, "on SQLite a backup is the database's own file")
    def test_the_releases_backup_is_restored(self):
        hub = self.bring_hub()
        self.restore(hub, DUMP)
        self.check_reports(hub)
        self.assertIn("equal to the live tables", hub.ctl("rebuild"))

    @unittest.skipIf(IS_ON_POSTGRES, "it is about SQLite's files")
    def test_restored_from_files(self):
        """Who copied the files of a hub that ran has its last changes in the log."""
        hub = self.bring_hub().start()
        hub.enrol()
        copy = os.path.join(self.stage.folder, "copy.db")
        for suffix in ("", "-wal"):
            shutil.copy(hub.db + suffix, copy + suffix)
        tokens = hub.rows("SELECT secret_hash FROM enrolment")
        hub.stop()
        hub.ctl("restore", "--no-journal", copy)  # else they are taken from what is replaced
        self.assertEqual(hub.rows("SELECT secret_hash FROM enrolment"), tokens)

    @unittest.skipUnless(FACTS["commit"] == "6ec1134", "only this upgrade is sure to need room")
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
        self.assertEqual([name for name in os.listdir(self.stage.folder) if "restoring" in name],
                         [])


if __name__ == "__main__":
    ending.main()
