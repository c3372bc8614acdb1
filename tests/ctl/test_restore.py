"""Tests backup and restore after failures of a hub that takes bookings from phones, on the database
engine that the environment chooses."""

import html
import http.client
import json
import os
import re
import shutil
import sqlite3
import subprocess
import urllib.parse
from pathlib import Path

from station_scene import ROOT, TOMORROW, StationTest

import ending
from database import on_sqlite, rows
from support.postgres_server import SWITCH, create_database
from stage import BIN, PATIENCE_S, Hub, wait_until

BACKUP = "hub-2027-01-12.db"


class Scene(StationTest):
    requests = 0

    def setUp(self):
        self.postgres = os.environ.get(SWITCH)
        self.begin(capacity=20)
        self.folder = Path(self.stage.folder)
        self.code = self.hub.ctl("recovery").strip()
        self.far = self.folder / "far" / self.hub.ctl("offsite", "--folder").strip()
        self.trial = create_database(self.postgres) if self.postgres else ""

    def ask(self, path, fields=None):
        """Sends an HTTP request to the hub, and returns the response's status, text and Location
        header. Each request comes from another IP address, as from another phone."""
        self.requests += 1
        connection = http.client.HTTPConnection("127.0.0.1", self.hub.port, timeout=PATIENCE_S)
        self.addCleanup(connection.close)
        connection.request("POST" if fields else "GET", path,
                           fields and urllib.parse.urlencode(fields),
                           {"X-Forwarded-For": f"10.0.0.{self.requests}",
                            "Content-Type": "application/x-www-form-urlencoded"})
        reply = connection.getresponse()
        return reply.status, reply.read().decode(), reply.getheader("Location", "")

    def book(self):
        """Books a place as from a resident's phone, and returns the path of the ticket's page."""
        hidden = re.findall(r'<input type="hidden" name="([^"]+)" value="([^"]*)"',
                            self.ask(TOMORROW)[1])
        status, text, location = self.ask(TOMORROW, {
            **{name: html.unescape(value) for name, value in hidden}, "f.seats": 1,
            "phone": f"13812345{self.requests:03}", "f.name": "周", "f.consent": 1})
        self.assertEqual(status, 303, text.partition("<body")[2])
        return location[location.index("/T/"):].partition("?")[0]

    def start_script(self, *arguments, place="far"):
        script = subprocess.Popen(
            [ROOT / "assets/package/hub/yizhan-backup", *arguments],
            env={**os.environ, **self.stage.env, "PATH": f"{BIN}:{os.environ['PATH']}",
                 "BACKUP_TO": f"{place}:{self.folder}/far", "RCLONE_CONFIG_FAR_TYPE": "local",
                 "RCLONE_CONFIG": "/dev/null", "BACKUP_TRIAL_DB": self.trial},
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8")
        self.addCleanup(script.kill)
        return script

    def finish(self, script, status=0):
        said = script.communicate(timeout=5 * PATIENCE_S)[0]
        self.assertEqual(script.returncode, status, said)
        return said

    def start_backup(self, hub):
        local = Path(hub.db + ".backups")
        local.mkdir(exist_ok=True)
        return self.start_script(hub.db, local)

    def send_journal(self, status=0, **options):
        self.stage.clocks.pass_s(0, 120)
        self.finish(self.start_script("--journal", self.hub.db, **options), status)

    def parts(self):
        return sorted(self.far.glob("*.journal-*"))

    def loss(self):
        """Returns the hub's record of what the last restore lost, as the list [restored_at, from,
        to, is_counted, bookings, requests, others]."""
        row, = self.hub.rows("SELECT value FROM meta WHERE key = 'restore_loss'")
        return [int(word) for word in row["value"].split()]

    def list_troubles(self):
        checks = json.loads(self.hub.ctl("status", "--json", check=False).stdout)["checks"]
        return {one["id"]: one for one in checks if one["level"] != "good"}

    def add_hub(self, name):
        hub = Hub(self.stage, name, content=str(self.content), public_url="https://yizhan.example",
                  options=["--phones", "on"])
        self.stage.hubs.append(hub)
        return hub

    def restore_on_a_new_machine(self, name, *options, backup=BACKUP):
        self.hub = self.add_hub(name)
        if self.postgres:
            Path(self.hub.db).write_text(create_database(self.postgres) + "\n")
        return self.hub.ctl("restore", str(self.far / backup), "--recovery", self.code, *options)


class BothEngines(Scene):
    def test_a_lost_machine_costs_only_what_was_not_sent(self):
        self.send_journal(status=1)
        self.assertIn("systemctl start yizhan-backup", self.hub.ctl("offsite", check=False).stdout)
        kept = [self.book()]
        self.finish(self.start_backup(self.hub))
        kept.append(self.book())
        self.send_journal()
        self.send_journal()
        self.assertEqual(len(self.parts()), 2, "nothing is sent while nothing happens")
        kept.append(self.book())
        self.send_journal(status=1, place="unknown")
        self.assertRegex(self.hub.ctl("offsite", check=False).stdout,
                         "journal's copy   failed.*\n.*cannot be written")
        self.send_journal()
        self.assertIn("continues " + BACKUP, self.hub.ctl("offsite"))
        sent_at = self.stage.clocks.now().timestamp()
        lost = self.book()
        self.stage.clocks.pass_s(0, 8 * 3600)
        self.assertIn("it has stopped", self.hub.ctl("offsite", check=False).stdout)
        envelopes = "SELECT box, contact FROM envelope WHERE contact IS NOT NULL ORDER BY op"
        before = self.hub.rows(envelopes)
        self.hub.kill9()

        said = self.restore_on_a_new_machine("new")
        self.assertRegex(said, "MAY BE LOST.*between 2027-01-12T.*\n +bookings")
        self.assertIn("nothing here can tell how many", said)
        self.assertNotIn("incomplete", said)
        _, since, until, is_counted, *_ = self.loss()
        self.assertTrue(sent_at - 100 < since <= sent_at + 1 < until - 7 * 3600 and not is_counted)
        self.assertEqual((len(before), self.hub.rows(envelopes)), (4, before[:3]))
        self.hub.ctl("rebuild")
        self.hub.start()
        self.assertEqual([self.ask(path)[0] for path in kept], [200] * 3)
        self.assertEqual(self.booked(), 3)
        status, text, _ = self.ask(lost)
        self.assertEqual((status, "请重新预约" in text), (410, True))
        self.book()

        # The new hub's journal must not be appended to the old hub's off-site backup.
        self.send_journal(status=1)
        self.assertEqual(len(self.parts()), 3)
        self.finish(self.start_backup(self.hub))
        self.hub.ctl("offsite")
        self.hub.stop()

        damaged = self.parts()[1]
        damaged.write_bytes(damaged.read_bytes()[:-5000])
        self.assertIn("the journal's copy is incomplete", self.restore_on_a_new_machine("third"))
        self.assertEqual(self.booked(), 2)
        self.assertLess(self.loss()[1], since - 300)
        self.restore_on_a_new_machine("fourth", "--no-journal")
        self.assertEqual(self.booked(), 1)

    def find_own_bookings(self, texts, phone):
        fields = {"phone": phone}
        for is_first in True, False:
            page = self.ask("/S/demo/mine")[1] if is_first else self.ask("/S/demo/mine", fields)[1]
            fields.update(re.findall(r'<input type="hidden" name="([^"]+)" value="([^"]*)"', page))
        code = texts.wait_for(1, lambda text: text.phone == phone, PATIENCE_S)[0].variables["code"]
        return self.ask("/S/demo/mine", {**fields, "code": code})[1]

    def test_everybody_learns_of_a_loss_and_of_what_to_do(self):
        texts = self.add_texts()
        group = self.server.add("wecom")
        self.hub.ctl("channel", "add", "--id", "group", "--kind", "wecom", "--url", group.url)
        wait_until(lambda: self.hub.rows("SELECT 1 FROM meta WHERE key = 'health_alive_at'"),
                   "the first health check")
        self.finish(self.start_backup(self.hub))
        lost = self.book()
        number = lost.partition(".")[0]
        self.assertNotIn("可能丢了", self.find_own_bookings(texts, "13900000001"))
        self.hub.kill9()
        self.stage.clocks.pass_s(0, 8 * 3600)

        said = self.restore_on_a_new_machine("new")
        self.assertIn("make one: systemctl start yizhan-backup", said)
        self.assertNotIn("NEWER", said)
        troubles = self.list_troubles()
        self.assertIn("set up or restored", troubles["backup"]["sentence"]["en"])
        self.assertIn("start yizhan-backup", troubles["offsite"]["remedy"]["en"])
        self.assertEqual(troubles["offsite"]["trouble"], "restored")
        self.assertNotIn("offsite_journal", troubles, "one cause has one finding")
        self.hub.start()
        hours = r"10:\d\d 到 [^<]*18:\d\d [^<]*可能丢了"
        post, = group.wait_for(1, lambda post: "恢复工作" in post.text, PATIENCE_S)
        self.assertRegex(post.text, hours)
        self.assertRegex(self.ask(lost)[1], r'(?s)href="\.\./S/demo".*href="tel:000-0102"')
        self.assertRegex(self.ask(number)[1], hours)
        self.assertRegex(self.find_own_bookings(texts, "13812345001"), hours)

        self.finish(self.start_backup(self.hub))
        self.assertFalse({"backup", "offsite", "offsite_journal"} & set(self.list_troubles()))
        self.hub.stop()
        self.stage.clocks.pass_s(0, -3 * 86400)
        self.assertIn("in the future", self.list_troubles()["backup"]["sentence"]["en"])
        self.stage.clocks.pass_s(0, 3 * 86400)
        (self.far / "hub-2028-01-12.db").touch()
        said = self.restore_on_a_new_machine("third")
        self.assertRegex(said, r"hub-2027-01-12_18\d+\.db is a NEWER backup")
        self.assertIn("hub-2028-01-12.db is dated in the FUTURE", said)

    def test_a_restored_hub_does_not_show_the_records_inside_its_backup(self):
        for _ in range(2):
            self.stage.clocks.pass_s(0, 3600)
            self.finish(self.start_backup(self.hub))
        self.assertFalse({"backup", "offsite"} & set(self.list_troubles()))
        self.hub.stop()
        self.restore_on_a_new_machine("new", backup=max(self.far.glob("*.db")).name)
        troubles = self.list_troubles()
        self.assertEqual([troubles[check]["trouble"] for check in ("backup", "offsite")],
                         ["none", "restored"])
        self.assertRegex(self.hub.ctl("status"),
                         "last backup +never\noff-site backup +none since the restore")
        self.assertEqual(self.hub.ctl("offsite", check=False).returncode, 1)
        self.finish(self.start_backup(self.hub))
        self.assertFalse({"backup", "offsite", "offsite_journal"} & set(self.list_troubles()))

    def test_two_backups_at_once_do_not_collide(self):
        for script in [self.start_backup(self.hub) for _ in range(2)]:
            self.assertIn("passed a trial restore", self.finish(script))
        self.assertEqual(len(list(self.far.glob("*.sealed"))), 2)

    def test_a_backup_without_keys_is_recorded_as_such(self):
        def lacks_keys(name):
            self.stage.clocks.pass_s(0, 1)
            self.hub.ctl("backup", name, check=False)
            made, keyless = self.hub.rows("SELECT value FROM meta WHERE key IN"
                                          " ('backed_up_at', 'keyless_backup_at') ORDER BY key")
            return made == keyless

        lock = Path(self.hub.db + ".recovery")
        good = lock.read_bytes()
        lock.unlink()
        self.assertTrue(lacks_keys("without a code.db"))
        lock.write_bytes(good)
        self.assertFalse(lacks_keys("whole.db"))
        lock.write_bytes(good[:20])
        self.assertTrue(lacks_keys("with a damaged code.db"))


class Postgres(Scene):
    def test_only_the_leader_copies(self):
        first, second = self.hub, self.add_hub("second")
        for name in "", ".key", ".recovery":
            shutil.copy(first.db + name, second.db + name)
        second.start(health=503)
        leading, standing_by = (self.start_backup(hub) for hub in (first, second))
        self.assertIn("the hub that leads is on another machine", self.finish(standing_by))
        self.assertIn("passed a trial restore", self.finish(leading))
        self.book()
        self.finish(self.start_script("--journal", second.db))
        self.assertEqual(len(self.parts()), 1)

        first.kill9()
        self.hub = second
        wait_until(lambda: second.get("/healthz")[0] == 200, "the second hub to lead")
        self.send_journal()
        self.assertEqual(len(self.parts()), 2)

        second.stop()
        for script in [self.start_backup(hub) for hub in (first, second)]:
            self.assertIn("passed a trial restore", self.finish(script))
        self.assertEqual(len(list(self.far.glob("*.sealed"))), 3)


class Sqlite(Scene):
    def setUp(self):
        self.enterContext(on_sqlite)
        super().setUp()

    def overwrite_journal(self, at):
        with open(self.hub.db + ".journal", "r+b") as journal:
            journal.seek(at)
            journal.write(b"\xa5" * 512)

    def test_a_damaged_journal_is_set_aside_and_written_anew(self):
        aside = Path(self.hub.db + ".journal.damaged")
        self.hub.ctl("backup", "copy.db")
        self.book()
        self.assertFalse(aside.exists())
        table, = rows(self.hub.db + ".journal", "SELECT (rootpage - 1) * page_size AS at"
                      " FROM sqlite_schema, pragma_page_size WHERE name = 'op'")
        for at in 0, table["at"]:
            self.overwrite_journal(at)
            self.book()
            aside.unlink()
        self.assertEqual((self.booked(), self.hub.get("/healthz")[0]), (3, 200))
        self.assertIn("have the disk checked", Path(self.hub.log).read_text("utf-8"))

        # Change one letter in an old row of the journal. No write would notice that, so only the
        # check at the start can.
        self.hub.stop()
        journal = Path(self.hub.db + ".journal")
        journal.write_bytes(journal.read_bytes().replace(b'"via":', b'"via"!'))
        self.hub.start()
        wait_until(aside.exists, "the check at the start")
        self.book()
        self.hub.kill9()
        for name in "", "-wal", "-shm":
            Path(self.hub.db + name).unlink(missing_ok=True)
        self.hub.ctl("restore", "copy.db")
        self.assertEqual(self.booked(), 4)

        self.overwrite_journal(0)
        self.assertIn("the journal was damaged", self.hub.ctl("restore", "copy.db"))
        self.assertEqual(self.booked(), 4)

    def test_a_stored_booking_gets_its_ticket_while_the_journal_fails(self):
        self.book()
        lock = sqlite3.connect(self.hub.db + ".journal", timeout=PATIENCE_S)
        self.addCleanup(lock.close)
        lock.execute("BEGIN IMMEDIATE")
        self.assertEqual(self.ask(self.book())[0], 200)
        self.assertIn("the journal cannot be written", self.hub.get("/healthz")[1])

    def test_a_loss_is_counted_if_the_replaced_database_can_be_read(self):
        self.hub.ctl("staff", "add", "--id", "li", "--name", "李姐", "--role", "head",
                     "--all-stations")
        self.hub.ctl("backup", "copy.db")
        self.book()
        self.book()
        self.hub.stop()
        self.assertNotIn("LOST", self.hub.ctl("restore", "copy.db"))
        self.assertEqual((self.booked(), self.loss()), (2, [0] * 7))
        self.assertNotIn("unconfirmed", self.hub.ctl("staff", "list"))
        self.assertRegex(self.hub.ctl("restore", "copy.db", "--no-journal"),
                         "LOST: (.*\n)+ +2 bookings by phone")
        self.assertEqual(self.loss()[3:6], [1, 2, 0])
        self.assertIn("unconfirmed", self.hub.ctl("staff", "list"))
        self.assertIn("an earlier restore may have lost", self.hub.ctl("restore", "copy.db"))
        self.assertIn("unconfirmed", self.hub.ctl("staff", "list"))
        self.assertEqual(self.loss()[3:6], [1, 2, 0])

        # Restoring the database that the mistaken restore set aside undoes that restore, and keeps
        # what was done since.
        self.hub.start().stop()
        self.hub.ctl("staff", "add", "--id", "since", "--name", "小张", "--role", "head",
                     "--all-stations")
        aside = sorted(self.folder.glob("*.replaced-*[0-9]"))[1]
        self.assertNotRegex(self.hub.ctl("restore", str(aside)), "LOST|earlier restore|missing")
        self.assertEqual((self.booked(), self.loss()), (2, [0] * 7))
        self.assertIn("since", self.hub.ctl("staff", "list"))
        self.assertNotIn("unconfirmed", self.hub.ctl("staff", "list"))

    def test_accounts_wait_even_if_only_seconds_may_be_missing(self):
        self.hub.ctl("staff", "add", "--id", "li", "--name", "李姐", "--role", "head",
                     "--all-stations")
        self.hub.ctl("backup", "copy.db")
        self.book()
        self.hub.stop()
        # The hub is stopped, so this change does not reach the journal.
        self.hub.ctl("staff", "end", "--id", "li")
        Path(self.hub.db).unlink()
        self.assertIn("NO RECORDS", self.hub.ctl("restore", "copy.db"))
        self.assertRegex(self.hub.ctl("staff", "list"), "li .*unconfirmed")

    def test_a_restore_says_which_code_opens_later_backups(self):
        self.hub.ctl("backup", "copy.db")
        new = self.add_hub("new")
        new.ctl("setup", "--name", "王站长", "--address", new.url)
        said = new.ctl("restore", "copy.db", "--recovery", self.code)
        self.assertEqual(*(Path(hub.db + ".recovery").read_bytes() for hub in (new, self.hub)))
        self.assertIn("need the recovery code that you typed", said)
        self.assertNotIn("replaced database", said)
        new.ctl("recovery", "--anew")
        self.assertIn("NOT the one", new.ctl("restore", "copy.db", "--recovery", self.code))

        (self.folder / "copy.db.journal-000001").touch()
        for wrong in ".", "copy.db.journal-000001":
            self.assertIn("give the database copy", new.ctl("restore", wrong, check=False).stderr)

    def test_the_kiosks_after_a_lost_machine(self):
        kiosk = self.stage.start_kiosk(content=str(self.content))
        self.finish(self.start_backup(self.hub))
        self.stage.clocks.pass_s(0, 1)
        self.finish(self.start_backup(self.hub))
        self.hub.kill9()
        kiosk.small_table()
        for button in kiosk.tree().ids("session.small.")[0], "session.book", "contact.none":
            kiosk.tap(button)
        link = kiosk.tap("submit").of_role("qr")[0].value
        kiosk.stop()
        self.stage.clocks.pass_s(0, 3 * 86400)
        self.restore_on_a_new_machine("new", backup=max(self.far.glob("*.db")).name)
        troubles = self.list_troubles()
        self.assertIn("start yizhan-hub", troubles["kiosk"]["remedy"]["en"])
        self.assertEqual(troubles["backup"]["trouble"], "none")
        self.assertIn("set up or restored", troubles["backup"]["sentence"]["en"])
        self.hub.start()
        self.assertIn("Check its power", self.list_troubles()["kiosk"]["remedy"]["en"])
        self.assertRegex(self.ask(link[link.index("/T/"):])[1], '(?s)还在路上.*href="tel:000-0101"')

    def test_a_second_restore_with_the_parts_narrows_the_loss(self):
        self.finish(self.start_backup(self.hub))
        self.book()
        self.send_journal()
        lost = self.book()
        self.hub.kill9()
        self.stage.clocks.pass_s(0, 600)
        parts = self.parts()
        for part in parts:
            part.rename(self.folder / part.name)
        self.assertIn("there are no files", self.restore_on_a_new_machine("new"))
        since = self.loss()[1]
        for part in parts:
            (self.folder / part.name).rename(part)
        self.hub.ctl("restore", str(self.far / BACKUP))
        self.assertEqual(self.booked(), 1)
        self.assertGreater(self.loss()[1], since + 100)

        self.hub.start()
        kiosk = self.stage.start_kiosk(content=str(self.content))
        tree = kiosk.scan_until("HTTPS://YIZHAN.EXAMPLE" + lost,
                                lambda tree: "请重新预约" in tree.text())
        self.assertFalse(tree.has("ticket.cancel"))

        # The ops that lent places to this kiosk must not be reported as lost entries.
        self.hub.wait_report("op", kind="grant")
        self.hub.stop()
        said = self.hub.ctl("restore", str(self.far / BACKUP), "--no-journal")
        self.assertIn("1 bookings by phone", said)
        self.assertNotIn(" grant", said)


if __name__ == "__main__":
    ending.main()
