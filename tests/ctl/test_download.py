"""Tests a manager's download of a backup, and the staff accounts after a restore from it, on the
database engine that the environment chooses."""

import json
import re
from pathlib import Path

import ending
import plain_client
from ctl.test_restore import Scene
from sealed import find_secrets, list_secrets
from stage import ROOT, wait_until
from support.postgres_server import create_database

PAGE = "/counter/admin/backup"
DAY_S = 86400


class Download(Scene):
    wakes = True

    def hire(self, name, role, *where):
        return self.hub.ctl("staff", "add", "--id", name, "--name", name, "--role", role, *where)

    def sign_in_with(self, badge):
        client = plain_client.Client(self.hub.port)
        client.sign_in(badge)
        return client

    def copy(self):
        row, = self.hub.rows("SELECT value FROM meta WHERE key = 'backup_copy'")
        return json.loads(row["value"])

    def wait_for_copy(self):
        """Lets a minute pass, and waits until the hub has added its recent changes to its backup
        copy."""
        self.stage.clocks.pass_s(61)
        now = self.stage.clocks.now().timestamp()
        wait_until(lambda: self.copy()["at"] >= now - 1, "the copy to be extended")

    def trouble(self, check):
        return self.list_troubles().get(check, {}).get("trouble")

    def download(self, manager):
        page = manager.get(PAGE)
        if 'name="code"' in page.body.decode():
            page = manager.fill(page, "code", code=self.code.lower())
        file = self.folder / "stick" / "hub.db"
        file.parent.mkdir(exist_ok=True)
        file.write_bytes(manager.fill(page, "move").body)
        return file

    def restore_from(self, file):
        self.hub.kill9()
        self.hub = self.add_hub("new")
        if self.postgres:
            Path(self.hub.db).write_text(create_database(self.postgres) + "\n")
        return self.hub.ctl("restore", str(file), "--recovery", self.code)

    def check_who_is_named(self, manager):
        """Checks that a manager of only one of two stations is told which colleague to ask about
        the backup, and gets no link to the backup download page."""
        today = manager.get("/counter").body.decode()
        for check in "offsite", "recovery_code":
            self.assertRegex(today, f'data-check="{check}".*请[^<]*wang[^<]*在“人员和设备”')
        self.assertNotIn(PAGE, today)

    def test_a_download_counts_only_if_the_code_opens_it(self):
        badge = self.hire("wang", "head", "--all-stations")
        manager = self.sign_in_with(badge)
        for role in "greeter", "officer", "head":
            other = self.sign_in_with(self.hire(role, role, "--station", "demo"))
            self.assertEqual(other.get(PAGE).status, 403)
        self.hub.ctl("backup", "night.db")
        self.assertEqual((self.trouble("offsite"), self.trouble("recovery_code")),
                         ("none", "untyped"))
        today = manager.get("/counter").body.decode()
        self.assertRegex(today, f'data-check="offsite".*href="{PAGE}"')
        self.assertNotIn('value="offsite', today)
        self.check_who_is_named(other)

        page = manager.get(PAGE)
        self.assertIn(b"<html", manager.fill(page, "code", move="download").body)
        wrong = ("2" if self.code[0] == "3" else "3") + self.code[1:]
        self.assertIn("这个恢复码不对", manager.fill(page, "code", code=wrong).body.decode())
        self.book()
        self.wait_for_copy()
        file = self.download(manager)
        self.assertEqual(file.stat().st_size, self.copy()["size"])
        self.assertEqual(find_secrets([file], list_secrets(self.hub)), [])
        self.assertEqual((self.trouble("offsite"), self.trouble("recovery_code")), (None, None))
        self.assertEqual(self.hub.report("access", subject="backup")[0]["staff"], "wang")

        # After the recovery code is replaced, the earlier download no longer counts as a backup,
        # and the hub offers a new backup copy.
        earlier, self.code = self.code, self.hub.ctl("recovery", "--anew").strip()
        self.assertEqual(self.trouble("offsite"), "none")
        page = manager.get(PAGE)
        self.assertIn("以前的恢复码", manager.fill(page, "code", code=earlier).body.decode())
        self.assertIn("下载备份", manager.fill(page, "code", code=self.code).body.decode())
        self.book()
        self.wait_for_copy()
        whole = self.download(manager).read_bytes()
        self.hub.execute("INSERT INTO meta(key, value) VALUES('backup_no_room', ?)",
                         self.copy()["id"])
        self.hub.stop()
        for days, trouble in (29, None), (2, "too_large"):
            self.stage.clocks.pass_s(days * DAY_S)
            self.assertEqual(self.trouble("offsite"), trouble)

        file.write_bytes(whole[:-1])
        self.assertIn("the journal in", self.hub.ctl("restore", str(file), check=False).stderr)
        file.write_bytes(whole)
        self.hub.start()
        self.restore_from(file)
        self.assertEqual(self.booked(), 2)
        self.assertIsNone(self.trouble("recovery_code"))

    def test_accounts_read_nothing_until_they_are_confirmed(self):
        badges = {name: self.hire(name, "head", "--all-stations")
                  for name in ("wang", "gone", "early")}
        self.hub.ctl("backup", "night.db")
        self.hub.ctl("staff", "end", "--id", "early")
        ticket = self.book().removeprefix("/T/").partition(".")[0]
        self.wait_for_copy()
        file = self.download(self.sign_in_with(badges["wang"]))
        self.hub.ctl("staff", "end", "--id", "gone")
        said = self.restore_from(file)
        self.assertEqual(re.findall(r"^    (\w+) \w+ \(head\)", said, re.M), ["gone", "wang"])
        self.assertRegex(self.hub.ctl("staff", "list"), "early .*, ended")

        gone = self.sign_in_with(self.hub.start() and badges["gone"])
        source = Path(ROOT, "src/hub/web/routes/routes.c").read_text("utf-8")
        paths = {path.replace("*", ticket) for path in re.findall(
            r'^    \{"([^"]*)", (?!NULL|nullptr)(?!.*ROUTE_PUBLIC)', source, re.M)}
        paths |= {"/admin", "/admin/backup", "/ledger/people", "/ledger/care/files",
                  "/ledger/people/import", "/ledger/reports"}
        self.assertGreater(len(paths), 35)
        for path in sorted(paths):
            with self.subTest(path):
                self.assertIn("账号确认以前", gone.get("/counter" + path).body.decode())
        self.assertEqual(self.hub.report("access", staff="gone"), [])
        for path in "alarm", "care/alerts":
            self.assertNotIn("账号确认以前", gone.get("/counter/ledger/" + path).body.decode())

        self.hub.ctl("staff", "end", "--id", "gone")
        self.assertEqual(self.hub.ctl("staff", "confirm"), "wang can read records again\n")
        page = self.sign_in_with(badges["wang"]).get("/counter/slip/" + ticket)
        self.assertIn("小桌会", page.body.decode())


if __name__ == "__main__":
    ending.main()
