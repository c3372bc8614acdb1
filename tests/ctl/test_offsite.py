"""The nightly backup with the real rclone, whose remote is a folder or a mock of object storage.
The fleet test uses SFTP."""

import os
import shutil
import subprocess
from pathlib import Path

import ending
import plain_client
import stage
from object_storage import OBJECT_RIGHTS, ObjectStorage

TODAY = "hub-2027-01-12.db"


class OffsiteScene(stage.StageTest):
    def setUp(self):
        self.folder = Path(self.stage.folder)
        self.local, self.tools = self.folder / "local", self.folder / "tools"
        content = shutil.copytree(stage.CONTENT, self.folder / "content")
        with open(content / "demo/station.yaml", "a", encoding="utf-8") as station:
            station.write("  counter_page: true\n")
        self.hub = self.stage.start_hub(content=content)
        self.code = self.hub.ctl("recovery").strip()
        self.far = self.folder / "far/my backups" / self.hub.ctl("offsite", "--folder").strip()
        for place in (self.local, self.tools, self.far):
            place.mkdir(parents=True)
        (self.folder / "rclone.conf").write_text(
            f"[far]\ntype = alias\nremote = {self.folder}/far\n")

    def back_up(self, place="far:my backups", status=0):
        # Advance the clock by a second, so that each backup gets its own file name.
        self.stage.clocks.pass_s(0, 1)
        done = subprocess.run(
            [Path(stage.ROOT, "assets/package/hub/yizhan-backup"), self.hub.db, self.local],
            env={**os.environ, "PATH": f"{self.tools}:{stage.BIN}:{os.environ['PATH']}",
                 "BACKUPS_KEPT": "3", "BACKUP_TO": place,
                 "AWS_CA_BUNDLE": "",  # rclone 1.60 refuses all S3 storage while this is set.
                 "RCLONE_CONFIG": str(self.folder / "rclone.conf")},
            capture_output=True, text=True, timeout=5 * stage.PATIENCE_S, check=False)
        self.assertEqual(done.returncode, status, done.stderr)
        self.assertFalse((self.local / ".new").exists())

    def fail_with(self, reason, **options):
        self.back_up(status=1, **options)
        self.assertRegex(self.hub.ctl("status"),
                         "off-site backup  failed.*\n +needs a person: .*" + reason)


class Offsite(OffsiteScene):
    def spoil_after(self, program, verb, argument):
        """Wraps a program so that, after its command `verb`, the file that the shell expression
        `argument` names is truncated."""
        real = shutil.which(program, path=f"{stage.BIN}:{os.environ['PATH']}")
        script = self.tools / program
        script.write_text(f'#!/bin/sh\n"{real}" "$@" || exit\n'
                          f'[ "$1" != {verb} ] || truncate -s -8192 "{argument}"\n')
        script.chmod(0o755)
        return script

    def test_the_copy_opens_and_only_expired_ones_go(self):
        others = self.far.parent / "another-hub/hub-2020-01-01.db"
        others.parent.mkdir()
        stay = ["hub-2026-10-02.db", "hub-2099-01-01.db", "notes-2020-01-01.db"]
        go = ["hub-2026-10-01.db", "hub-2026-10-01.db.key.sealed", "hub-2026-09-01_120000.db",
              "hub-2026-10-01.db.journal-000001"]
        for file in (others, self.local / "hub-2027-01-11.db",
                     *(self.far / name for name in stay + go)):
            file.touch()
        self.back_up()
        self.assertCountEqual(os.listdir(self.far),
                              [*stay, TODAY, TODAY + ".key.sealed", TODAY + ".journal-000001"])
        self.assertTrue(others.exists())
        self.assertIn(TODAY + " passed a trial restore", self.hub.ctl("offsite"))
        self.stage.ctl("restore", str(self.far / TODAY), "--db", "new.db", "--recovery", self.code)

        # A new machine has no local backups, and its first backup must not overwrite the off-site
        # backup that it was restored from.
        first = (self.far / TODAY).read_bytes()
        for file in self.local.iterdir():
            file.unlink()
        self.back_up()
        self.assertEqual((self.far / TODAY).read_bytes(), first)
        self.assertEqual(len(os.listdir(self.far)), len(stay) + 6)

    def test_object_storage_needs_only_rights_on_objects(self):
        storage = self.enterContext(ObjectStorage())
        (self.folder / "rclone.conf").write_text("[far]\n" + storage.settings)
        old = {f"{self.far.name}/hub-2020-01-0{day}.db": b"old" for day in (1, 2, 3)}
        storage.objects.update(old)
        self.back_up(place="far:bucket")
        self.assertEqual(storage.objects[f"{self.far.name}/{TODAY}"],
                         (self.local / TODAY).read_bytes())
        self.assertIn("continues " + TODAY, self.hub.ctl("offsite"))
        storage.objects.update(old)
        for right, step in (("ListObjects", "opened"), ("DeleteObject", "deleted")):
            with self.subTest(right):
                storage.rights = OBJECT_RIGHTS - {right}
                self.fail_with(f"cannot be {step}.*rclone says: .*AccessDenied", place="far:bucket")
        self.assertEqual(storage.actions, OBJECT_RIGHTS)

        storage.has_bucket, storage.objects = False, {}
        self.fail_with("bucket .* does not exist.*AccessDenied", place="far:bucket")
        storage.rights = OBJECT_RIGHTS | {"PutBucket"}
        self.back_up(place="far:bucket")

    def test_failures_reach_a_person_and_delete_nothing(self):
        old = [self.far / f"hub-2020-01-0{day}.db" for day in range(1, 6)]
        for file in old:
            file.touch()
        self.fail_with("cannot be opened; rclone says: .*didn't find section",
                       place="unknown:folder")
        self.assertTrue((self.local / TODAY).exists())
        self.fail_with("must be an rclone remote", place=str(self.far))
        script = self.spoil_after("rclone", "copyto", f"{self.folder}/far/${{3#far:}}")
        self.fail_with("came back changed")
        self.assertEqual(list(self.far.glob("*.sealed")), [])
        script.unlink()
        script = self.spoil_after("yizhanctl", "backup", "$6")
        self.fail_with("did not pass the trial restore")
        script.unlink()
        self.assertTrue(all(file.exists() for file in old))

        self.assertRegex(self.hub.ctl("doctor", "--lang", "en", check=False).stdout,
                         "PROBLEM The off-site backup failed.*did not pass")
        manager = plain_client.Client(self.hub.port)
        page = manager.sign_in(
            self.hub.ctl("staff", "add", "--id", "li", "--name", "李姐", "--role", "head",
                         "--all-stations"))
        self.assertRegex(page.body.decode(), "异地备份在 .* 没有成功")
        self.back_up(place="")
        self.assertNotIn("异地备份在", manager.get("/counter").body.decode())
        self.assertIn("off-site backup  none", self.hub.ctl("status"))


if __name__ == "__main__":
    ending.main()
