"""Tests that an encrypted backup reveals nothing and that a tampered one is not restored, on the
database engine that the environment chooses."""

import os
import shutil
from pathlib import Path

import ending
from ctl.test_restore import BACKUP, Scene
from database import on_sqlite, rows
from sealed import find_secrets, list_secrets
from support.postgres_server import create_database

MARKER = "标记MARKER"
HEAD, CHUNK = 120, 65536 + 17


def spoil(good):
    """Yields (description, bytes) for damaged versions of an encrypted backup: changed in each
    header field, in its keys or in its chunks, cut short, extended or reordered."""
    first = HEAD + int.from_bytes(good[80:88], "big")
    ends = range(first, len(good), CHUNK)
    for at in (*range(0, HEAD, 8), 87, 95, HEAD + 50, first, ends[-1], len(good) - 1):
        yield f"byte {at}", good[:at] + bytes([good[at] ^ 1]) + good[at + 1:]
    for at in (10, HEAD - 1, HEAD, first, ends[1], ends[-1], len(good) - 1):
        yield f"cut at {at}", good[:at]
    yield "longer", good + b"\0"
    yield "twice", good + good
    yield "swapped", (good[:ends[1]] + good[ends[2]:ends[3]] + good[ends[1]:ends[2]]
                      + good[ends[3]:])


class BothEngines(Scene):
    def test_no_backup_or_part_gives_anything_away(self):
        self.hub.ctl("staff", "add", "--id", "li", "--name", MARKER, "--role", "head",
                     "--all-stations")
        self.book()
        self.finish(self.start_backup(self.hub))
        self.hub.ctl("staff", "change", "--id", "li", "--name", MARKER + "2")
        self.book()
        self.send_journal()
        files = [*self.far.iterdir(), *Path(self.hub.db + ".backups").iterdir()]
        self.assertEqual(len(files), 6)
        self.assertEqual(find_secrets(files, {MARKER.encode(), *list_secrets(self.hub)}), [])
        self.assertEqual(list(self.folder.glob("*.sealing")), [])

        # The backup file and the recovery code alone are enough to decrypt it into a plain database
        # that other tools can read.
        alone = shutil.copy(self.far / BACKUP, self.folder / "alone.db")
        self.assertIn("--recovery -", self.stage.ctl("unseal", alone, "no.db", "--key", "none",
                                                     check=False).stderr)
        self.stage.ctl("unseal", alone, "by code.db", "--recovery", self.code)
        self.hub.ctl("unseal", alone, "by key.db")
        plain = (self.folder / "by code.db").read_bytes()
        self.assertEqual(plain, (self.folder / "by key.db").read_bytes())
        self.assertTrue(plain.startswith(b"PGDMP" if self.postgres else b"SQLite"))

        # An attacker with access to the storage could write an unencrypted journal part, so a
        # restore must not trust one.
        part = self.parts()[1]
        self.hub.ctl("unseal", str(part), "plain part")
        self.assertIn("book", [row["kind"] for row in rows(self.folder / "plain part",
                                                           "SELECT kind FROM op")])
        self.hub.stop()
        self.restore_on_a_new_machine("new")
        self.assertEqual(self.booked(), 2)
        shutil.copy(self.folder / "plain part", part)
        self.assertIn("is incomplete", self.restore_on_a_new_machine("third"))
        self.assertEqual(self.booked(), 1)

    def test_a_changed_backup_replaces_nothing(self):
        self.hub.ctl("backup", "good.db")
        self.hub.stop()
        if self.postgres:
            Path(self.hub.db).write_text(create_database(self.postgres) + "\n")
        bad = self.folder / "bad.db"
        bad.touch()
        Path(self.hub.db + ".lock").touch()
        before = sorted(os.listdir(self.folder)), Path(self.hub.db).read_bytes()
        for how, data in spoil((self.folder / "good.db").read_bytes()):
            with self.subTest(how):
                bad.write_bytes(data)
                result = self.hub.ctl("restore", str(bad), check=False)
                self.assertEqual((result.returncode, result.stdout), (1, ""))
                self.assertEqual(sorted(os.listdir(self.folder)), before[0])
                self.assertTrue(Path(self.hub.db).read_bytes() == before[1])
        self.hub.ctl("restore", "good.db")


class Sqlite(Scene):
    def setUp(self):
        self.enterContext(on_sqlite)
        super().setUp()

    def test_a_restore_follows_a_link(self):
        self.hub.ctl("backup", "copy.db")
        self.book()
        self.hub.stop()
        link, disk = Path(self.hub.db), self.folder / "disk"
        disk.mkdir()
        link.rename(disk / "data.db")
        link.symlink_to("disk/data.db")
        for is_lost in False, True:
            if is_lost:
                for file in disk.iterdir():
                    file.unlink()
            self.hub.ctl("restore", "copy.db")
            self.assertTrue(link.is_symlink())
            self.assertEqual(len(list(disk.glob("data.db.replaced-*"))), 0 if is_lost else 1)
            self.assertEqual(self.booked(), 1)


if __name__ == "__main__":
    ending.main()
