"""A replaced recovery code opens nothing later, and every earlier backup still restores, on the
engine that the environment chooses.

Each hub begins with a code of release 0.9. If YIZHAN_OLDER_BIN names `build/release/bin` in a
checkout of that release, its real programs make the hub and its first backups."""

import contextlib
import dataclasses
import json
import os
import shutil
from pathlib import Path
from unittest import mock

import ending
import stage
from ctl import test_restore
from support.postgres_server import create_database

OLDER_BIN = os.environ.get("YIZHAN_OLDER_BIN")
# Release 0.9 made this recovery code, and OLDER_LOCK is the content of the hub's .recovery file for
# it.
OLDER_CODE = "DR99-9CZ1-6HNJ-EXFE-E9DV-3AB9-AS0H-HW6G"
OLDER_LOCK = ("yizhan recovery 1\n"
              "cd965b34f777139e974f07c13c39276ce82d44e37479cdd3d38c0c0233252e3f\n"
              "dfed9f517b57ba3e\n")


@contextlib.contextmanager
def older_programs():
    if not OLDER_BIN:
        yield
        return
    with (mock.patch.object(stage, "BIN", OLDER_BIN),
          mock.patch.object(test_restore, "BIN", OLDER_BIN),
          mock.patch.object(test_restore, "ROOT", Path(OLDER_BIN).parents[2])):
        yield


@dataclasses.dataclass
class Saved:
    """The backups saved under one recovery code: an off-site backup with its journal parts, and the
    backup copy that kiosks hold, each in a folder of its own."""

    code: str
    booked: int
    backup: Path
    copy: Path

    def list_files(self):
        return [self.backup, self.copy, *self.backup.parent.glob("*.journal-*")]


class ReplacedCode(test_restore.Scene):
    wakes = True

    def setUp(self):
        with older_programs():
            super().setUp()
            self.own, self.lock = self.hub, Path(self.hub.db + ".recovery")
            self.lock.write_text(OLDER_LOCK)
            self.code = OLDER_CODE
            self.first = self.save("first")
        if OLDER_BIN:
            self.hub.stop()
            self.hub.start()

    def read_copy(self):
        row, = self.own.rows("SELECT value FROM meta WHERE key = 'backup_copy'")
        return json.loads(row["value"])

    def save_copy(self, name):
        self.stage.clocks.pass_s(61)
        now = self.stage.clocks.now().timestamp()
        stage.wait_until(lambda: self.read_copy()["at"] >= now - 1, "the copy to be extended")
        (self.folder / name).mkdir()
        return Path(shutil.copy(self.own.db + ".copy", self.folder / name / "hub-backup"))

    def save(self, name):
        """Makes a backup, and then one booking that only the journal has."""
        before = set(self.far.glob("*.db"))
        self.finish(self.start_backup(self.hub))
        backup, = set(self.far.glob("*.db")) - before
        self.book()
        self.send_journal()
        (self.folder / name).mkdir()
        for file in self.far.glob(backup.name + "*"):
            shutil.copy(file, self.folder / name)
        return Saved(self.code, self.booked(), self.folder / name / backup.name,
                     self.save_copy(name + " kiosk"))

    def replace_code(self):
        self.code = self.own.ctl("recovery", "--anew").strip()

    def restore(self, machine, file, code=None):
        self.hub = self.add_hub(machine)
        if self.postgres:
            Path(self.hub.db).write_text(create_database(self.postgres) + "\n")
        return self.hub.ctl("restore", str(file), *(["--recovery", code] if code else []))

    def opens(self, file, *keys):
        plain = self.folder / "plain"
        plain.unlink(missing_ok=True)
        result = self.stage.ctl("unseal", str(file), str(plain), *keys, check=False)
        self.assertEqual(plain.exists(), result.returncode == 0, result.stderr)
        return plain.exists()

    def test_each_code_opens_its_own_time_and_nothing_later(self):
        history = [self.first]
        for name in "second", "third":
            self.replace_code()
            history.append(self.save(name))
        self.own.stop()
        for n, saved in enumerate(history):
            for machine, file in (f"off-site {n}", saved.backup), (f"kiosk {n}", saved.copy):
                self.assertNotIn("incomplete", self.restore(machine, file, saved.code))
                self.assertEqual(self.booked(), saved.booked)
            # A machine restored with one recovery code can open the backup files made under that
            # code and earlier ones, but not those made under later codes.
            for m, other in enumerate(history):
                for file in other.list_files():
                    self.assertEqual(self.opens(file, "--db", self.hub.db), m <= n, (n, file))
            self.assertTrue(self.opens(saved.backup, "--key", self.own.db + ".key"))

        # The original hub needs no recovery code to restore, which matters because the code may
        # have been replaced after it was lost.
        self.restore(Path(self.own.db).stem, self.first.backup)
        self.assertEqual(self.booked(), self.first.booked if self.postgres else saved.booked)
        # A new machine does not need the earlier recovery code either, if it also has a later
        # backup.
        self.restore("all files", self.far / self.first.backup.name, self.code)
        self.assertEqual(self.booked(), self.first.booked)
        self.assertEqual(Path(self.hub.db + ".recovery").read_text(), self.lock.read_text())

    def test_the_time_until_the_next_off_site_backup(self):
        self.replace_code()
        self.book()
        self.send_journal()
        copy, backup = self.save_copy("kiosk"), self.far / self.first.backup.name
        self.own.stop()
        for machine, file in ("from a kiosk", copy), ("from off site", backup):
            self.restore(machine, file, self.code)
            self.assertEqual(self.booked(), 2)
        self.assertIn("need a later recovery code", self.restore("old", backup, OLDER_CODE))
        self.assertEqual(self.booked(), 1)
        self.assertIn("its backup key is not on this machine",
                      self.hub.ctl("unseal", str(copy), "no.db", check=False).stderr)

        # Whatever the order of the restores, the later recovery code stays in force.
        for code in self.code, OLDER_CODE:
            self.restore("old", backup, code)
            self.assertEqual(Path(self.hub.db + ".recovery").read_text(), self.lock.read_text())

    def test_a_damaged_lock_loses_no_other_key(self):
        self.replace_code()
        self.hub.ctl("backup", "second.db")
        self.replace_code()
        lines = self.lock.read_text().split("\n")
        lines[2] = "?" + lines[2][1:]
        self.lock.write_text("\n".join(lines))
        self.assertIn("is damaged", self.hub.ctl("backup", "keyless.db", check=False).stderr)
        self.replace_code()
        for file in self.first.backup, "second.db", "keyless.db":
            self.assertTrue(self.opens(file, "--db", self.hub.db), file)


if __name__ == "__main__":
    ending.main()
