"""`test_going_back.py FOLDER`: a release's hub is upgraded, goes back and goes forward again.

The older release is played by today's programs. While they have that part, the new ops are stored
under an op kind and a content key that no program knows. YIZHAN_OLDER_BIN may name a folder with
the release's real programs instead."""

import contextlib
import datetime
import glob
import os
import pathlib
import shutil
import socket
from unittest import mock

from kept import FACTS, IS_ON_POSTGRES, KeptTest

import database
import ending
import stage
from plain_client import Client
from stage import wait_until
from system.upgrade.updating import Manager, read_content
from system.upgrade.users import HUB_OPTIONS, expect, report_by_poster, submit

OLDER_BIN = os.environ.get("YIZHAN_OLDER_BIN", stage.BIN)
WORDS, LINE, PLANNED_LINE = "坑在井盖旁边", "今天的说法", "明天的说法"
UNMENDED = "an older release left out"
# Each entry has a column of the table `op`, a text in it, and a replacement that makes the op look
# like one of a later release.
DISGUISES = (("kind", "add_words", "later_words"), ("body", '"key":"line"', '"key":"later_line"'))


def count_checks(hub):
    return pathlib.Path(hub.log).read_text("utf-8").count("checking all tables")


class NoRebuildTest(KeptTest):
    """A hub handles no alarms while it rebuilds its tables from the ops, so it must rebuild only
    when that is necessary."""

    def test_the_first_upgrade_of_a_hub_that_was_once_restored(self):
        hub = self.bring_hub()
        hub.execute("INSERT INTO meta(key, value) VALUES('restored_at', ?)", str(FACTS["ended_at"]))
        for _ in range(2):
            self.assertEqual(hub.start().stop(), 0)
        self.assertEqual(count_checks(hub), 0)

    if not IS_ON_POSTGRES:
        def test_this_release_restores_a_backup_from_before_the_upgrade(self):
            hub = self.bring_hub()
            copy = shutil.copy(hub.db, os.path.join(self.stage.folder, "before.db"))
            self.assertEqual(hub.start().stop(), 0)
            hub.ctl("restore", copy)
            hub.start()
            self.assertEqual(count_checks(hub), 0)


class GoingBackTest(KeptTest):
    wakes = True

    def setUp(self):
        super().setUp()
        self.hub = self.bring_hub(counter=True, options=HUB_OPTIONS)
        self.copy = shutil.copy(self.hub.db, os.path.join(self.stage.folder, "before.db"))
        self.hub.start()
        self.upgraded_at = self.hub.rows("SELECT max(arrived_at) AS at FROM op WHERE kind = "
                                         "'add_words'")[0]["at"]
        self.link = report_by_poster(self.hub, FACTS["poster"], {})
        self.ticket = self.link.removeprefix("/T/").split(".")[0]
        phone = Client(self.hub.port)
        # Redirects are not followed, because they lead to the hub's public address.
        phone.follow = lambda page: page
        submit(phone, phone.get(self.link), 'value="add_words"', {"words": WORDS}, self.link)
        self.sign_in_manager().edit_form("come-by", {"f.line": LINE})
        self.plan_line()

    def sign_in_manager(self):
        return Manager(self.hub, FACTS["manager"], "demo")

    def plan_line(self):
        folder = pathlib.Path(self.stage.folder, "planned")
        self.hub.ctl("export", str(folder))
        path = folder / "demo/requests.yaml"
        line = read_content(self.hub)["request/biz-help"]["line"]["zh"]
        path.write_text(path.read_text("utf-8").replace(line, PLANNED_LINE), "utf-8")
        self.tomorrow = self.stage.clocks.now() + datetime.timedelta(days=1)
        self.hub.ctl("load", str(folder), "--from", self.tomorrow.date().isoformat())

    def read_line(self, form="come-by"):
        return str(read_content(self.hub)["request/" + form]["line"])

    def list_other_files(self):
        return glob.glob(self.hub.db + ".journal") + glob.glob(self.hub.db + ".replaced-*[0-9]")

    def disguise(self, is_on):
        for path in self.hub.db, *self.list_other_files():
            for column, *texts in DISGUISES:
                database.execute(path, f"UPDATE op SET {column} = replace({column}, ?, ?)"
                                 " WHERE arrived_at > ?",
                                 (*(texts if is_on else texts[::-1]), self.upgraded_at))

    @contextlib.contextmanager
    def gone_back(self):
        self.assertEqual(self.hub.stop(), 0)
        self.disguise(True)
        with mock.patch.object(stage, "BIN", OLDER_BIN):
            yield
            self.assertNotIn(LINE, self.read_line())
            self.assertEqual(self.list_additions(), [])
            self.assertEqual(self.hub.stop(), 0)
        self.disguise(False)
        if OLDER_BIN == stage.BIN:
            self.leave_older_traces()

    def leave_older_traces(self):
        """Changes the table `meta` as an older release's hub would have left it. That hub records
        its own version, and a backup restored from before the upgrade names no newer release."""
        self.hub.execute("UPDATE meta SET value = '0.9.0+20270108.201535/57'"
                         " WHERE key = 'feed_release'")
        self.hub.execute("DELETE FROM meta WHERE key = 'checked_restore'")
        if glob.glob(self.hub.db + ".replaced-*"):
            self.hub.execute("DELETE FROM meta WHERE key LIKE 'newest_release%'")

    def restore_and_finish_request(self):
        """Restores the backup, and has staff refuse the request. After that, adding text to the
        request would no longer be allowed."""
        self.hub.ctl("restore", self.copy)
        self.assertEqual(len(self.list_parked()), 1)
        self.hub.ctl("request", self.ticket, "refuse", "--by", "sun", "--note", "不归驿站管")
        self.hub.start()

    def list_additions(self):
        return self.hub.rows("SELECT ticket FROM request_addition WHERE ticket = ?", self.ticket)

    def list_parked(self):
        return self.hub.rows("SELECT ref FROM staff_item WHERE kind = 'parked'")

    def check_forward(self):
        self.hub.start()
        expect(self.sign_in_manager().client.get("/counter/matter/" + self.ticket), WORDS)
        self.assertEqual(self.list_parked(), [])
        self.assertIn(LINE, self.read_line())
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))
        self.stage.clocks.set(self.tomorrow)
        wait_until(lambda: PLANNED_LINE in self.read_line("biz-help"), "the planned change")
        self.assertEqual(self.hub.stop(), 0)
        checks = count_checks(self.hub)
        self.hub.start()
        self.assertEqual(count_checks(self.hub), checks)

    def test_a_rebuild_by_the_older_release(self):
        """Simulates a rebuild by an older release with the same database format, so nothing is
        restored. That release parks the op that added text to the request (stores it without
        effect), because its body is too new."""
        with self.gone_back():
            self.hub.execute("UPDATE op SET code = 'parked', reason = 'bad_body', ticket = NULL"
                             " WHERE kind = 'later_words'")
            self.assertIn("differed", self.hub.ctl("rebuild", check=False).stderr)
            self.hub.start()
        self.check_forward()

    def test_an_op_that_was_parked_for_its_body(self):
        self.assertEqual(self.hub.stop(), 0)
        self.hub.execute("UPDATE op SET code = 'parked', reason = 'bad_body', ticket = NULL"
                         " WHERE kind = 'add_words' AND arrived_at > ?", self.upgraded_at)
        self.hub.execute("DELETE FROM request_addition WHERE ticket = ?", self.ticket)
        self.hub.execute("DELETE FROM meta WHERE key LIKE 'newest_release%'")
        self.leave_older_traces()
        self.hub.start()
        self.assertEqual(len(self.list_additions()), 1)

    if not IS_ON_POSTGRES:  # A hub on PostgreSQL has no journal to replay.
        def test_a_restore_of_the_old_copy(self):
            with self.gone_back():
                self.restore_and_finish_request()
                kiosk = self.bring_kiosk(self.hub).start()
                kiosk.wait_online()
            self.check_forward()
            wait_until(lambda: database.rows(os.path.join(kiosk.data, "kiosk.db"),
                                             "SELECT 1 FROM content WHERE instr(body, ?)", [LINE]),
                       "the kiosk to get the publication")

        def go_back_without_parking(self):
            with self.gone_back():
                database.execute(self.hub.db + ".journal",
                                 "DELETE FROM op WHERE kind = 'later_words'")
                self.hub.ctl("restore", self.copy)
                self.assertEqual(self.list_parked(), [])
                self.hub.start()

        def list_as_published(self):
            self.hub.execute(
                "CREATE TABLE listed AS SELECT * FROM publication WHERE left_out = 0 LIMIT 1")
            for row in self.hub.rows("SELECT lower(hex(id)) AS id FROM op WHERE kind = 'edit'"
                                     " AND arrived_at > ?", self.upgraded_at):
                self.hub.execute("UPDATE listed SET op = ?", row["id"])
                self.hub.execute("INSERT OR IGNORE INTO publication SELECT * FROM listed")
            self.hub.execute("DROP TABLE listed")

        def test_nothing_was_parked(self):
            """The older release has parked (stored without effect) no op, so only the file
            hub.db.release shows that a newer release has run. The newer release's content edit must
            still come back."""
            self.go_back_without_parking()
            self.list_as_published()
            self.hub.start()
            self.assertIn(LINE, self.read_line())

        def test_the_machine_has_no_trace_of_the_newer_release(self):
            self.go_back_without_parking()
            pathlib.Path(self.hub.db + ".release").unlink(missing_ok=True)
            self.hub.start()
            self.assertIn(LINE, self.read_line())

        def test_the_older_hub_never_ran(self):
            """The older release only restores a backup of the newer one, which it can if the
            database format is the same, and its hub is never started."""
            self.go_back_without_parking()
            self.list_as_published()
            (last,), = (row.values() for row in database.rows(
                *glob.glob(self.hub.db + ".replaced-*[0-9]"),
                "SELECT value FROM meta WHERE key = 'feed_release'"))
            self.hub.execute("UPDATE meta SET value = ? WHERE key = 'feed_release'", last)
            self.hub.start()
            self.assertIn(LINE, self.read_line())

        def test_this_release_restores_what_the_older_one_had_restored(self):
            self.go_back_without_parking()
            self.hub.ctl("restore", shutil.copy(self.hub.db, self.copy))
            self.hub.start()
            self.assertIn(LINE, self.read_line())

        def test_a_grid_that_was_found_later_stays(self):
            """The hub may learn a request's area (grid) later, from the address saved on a card,
            and then updates a verdict that the journal already has. The database's area must
            survive, rather than the journal's."""
            self.go_back_without_parking()
            for path, grid in (self.hub.db, "g2"), (self.hub.db + ".journal", "g10"):
                database.execute(path, "UPDATE op SET data = json_set(data, '$.next', ?)"
                                 " WHERE kind = 'file' AND instr(body, ?)", (grid, self.ticket))
            self.hub.start()
            self.assertIn(LINE, self.read_line())
            self.assertEqual(self.hub.rows("SELECT data ->> 'next' AS grid FROM op WHERE kind ="
                                           " 'file' AND ticket = ?", self.ticket), [{"grid": "g2"}])

        def test_a_rebuild_that_is_killed_does_not_keep_the_hub_down(self):
            with self.gone_back():
                self.restore_and_finish_request()
            self.hub.execute("CREATE TRIGGER slow BEFORE DELETE ON request"
                             " BEGIN SELECT count(*) FROM op a, op b, op c WHERE a.n + b.n > c.n;"
                             " END")
            address = os.path.join(self.stage.folder, "notify")
            with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
                manager.bind(address)
                manager.settimeout(stage.PATIENCE_S)
                self.hub.process = stage.spawn(
                    [os.path.join(stage.BIN, "yizhan-hub"), "--db", self.hub.db, "--listen",
                     f"127.0.0.1:{self.hub.port}"], self.hub.log,
                    {**self.stage.env, "NOTIFY_SOCKET": address})
                try:
                    self.assertRegex(manager.recv(100), rb"^EXTEND_TIMEOUT_USEC=[1-9]\d{9}$")
                finally:
                    self.hub.kill9()
            self.hub.start()
            self.assertIn(UNMENDED, self.hub.ctl("doctor", "--lang", "en", check=False).stdout)
            self.assertEqual(self.hub.stop(), 0)
            self.hub.execute("DROP TRIGGER slow")
            self.check_forward()

        def test_words_for_an_erased_request_are_erased(self):
            with self.gone_back():
                self.restore_and_finish_request()
                self.assertEqual(self.hub.stop(), 0)
                self.hub.execute("UPDATE envelope SET erase_at = 1 WHERE op = (SELECT n FROM op"
                                 " WHERE kind = 'file' AND ticket = ?)", self.ticket)
                self.hub.start()
                wait_until(lambda: self.list_envelopes() == ["later_words"], "the erasure")
            self.hub.start()
            self.assertIn(LINE, self.read_line())
            self.assertEqual(self.list_envelopes(), [])

        def list_envelopes(self):
            return [row["kind"] for row in self.hub.rows(
                "SELECT kind FROM op JOIN envelope e ON e.op = n WHERE box IS NOT NULL"
                " AND kind <> 'refuse' AND instr(body, ?)", self.ticket)]

        def test_a_failure_is_reported_and_tried_again(self):
            with self.gone_back():
                self.restore_and_finish_request()
            self.hub.execute("CREATE TRIGGER broken BEFORE DELETE ON request"
                             " BEGIN SELECT RAISE(ABORT, 'broken'); END")
            self.hub.start()
            self.assertIn(UNMENDED, self.hub.ctl("doctor", "--lang", "en", check=False).stdout)
            self.assertEqual(self.hub.stop(), 0)
            self.hub.execute("DROP TRIGGER broken")
            self.check_forward()
            said = self.hub.ctl("doctor", "--lang", "en", check=False).stdout
            self.assertIn("database", said)
            self.assertNotIn(UNMENDED, said)

        def test_the_first_verdicts_have_expired(self):
            with self.gone_back():
                self.restore_and_finish_request()
            for path in self.list_other_files():
                os.remove(path)
            self.check_forward()

        def test_what_was_refused_stays_refused(self):
            with self.gone_back():
                database.execute(self.hub.db + ".journal",
                                 "UPDATE op SET code = 'refused', data = json_set(data, '$.code',"
                                 " 'refused') WHERE kind = 'later_words'")
                self.restore_and_finish_request()
            for path in glob.glob(self.hub.db + ".replaced-*"):
                os.remove(path)
            self.hub.start()
            self.assertIn(LINE, self.read_line())
            self.assertEqual(self.list_parked() + self.list_additions(), [])

        def test_a_kiosks_words_need_their_proof(self):
            """In the recorded data, a kiosk has added text to one request. When that op is parked
            and later applied again, it must be accepted with its slip's token, and refused if the
            token is corrupted."""
            for token, code in ('"token":"', "accepted"), ('"token":"A', "refused"):
                self.assertEqual(self.hub.stop(), 0)
                for path in self.list_other_files():
                    os.remove(path)
                self.hub.execute("UPDATE op SET code = 'parked', reason = 'unknown_op', body ="
                                 " replace(body, '\"token\":\"', ?)"
                                 " WHERE kind = 'add_words' AND kiosk <> 'hub'", token)
                self.leave_older_traces()
                self.hub.start()
                self.assertEqual(self.hub.rows("SELECT DISTINCT code FROM op WHERE kind ="
                                               " 'add_words' AND kiosk <> 'hub'"), [{"code": code}])


if __name__ == "__main__":
    ending.main()
