"""Moving a hub to PostgreSQL and back, its backups, the role for reports, and wrong settings."""
import contextlib
import os
import socket
import sqlite3
import struct
import subprocess
import threading
from pathlib import Path

import ending
from support.postgres_server import SWITCH, create_database, psql
from stage import BIN, CONTENT, PATIENCE_S, ROOT, Hub, StageTest, free_port

# The variable that makes tests use PostgreSQL is removed from the environment, because each test
# here chooses its own database engines.
SERVER = os.environ.pop(SWITCH)
ADMIN = SERVER.replace("yizhan@", "admin@")
VIEWS = "access alarm booking call hand_out helped loan op presence request".split()


def answer_as_version_13(listener):
    def message(kind, body):
        return kind + struct.pack("!I", len(body) + 4) + body
    # The fake server answers several connections, because yizhanctl connects again to try to
    # upgrade the database.
    for _ in range(3):
        with listener.accept()[0] as client:
            client.recv(1000)
            client.sendall(message(b"R", bytes(4)) + message(b"S", b"server_version\x0013.9\x00")
                           + message(b"Z", b"I"))
            client.recv(1000)


class OperatingTest(StageTest):
    def setUp(self):
        self.url = create_database(SERVER)
        self.stage.env["YIZHAN_FILES"] = self.stage.folder

    def assert_refused(self, done, words):
        self.assertEqual(done.returncode, 1, done.stderr)
        self.assertIn(words, done.stderr)
        self.assertEqual(done.stderr.count("\n"), 1, done.stderr)
        self.assertNotIn("secret", done.stderr)

    def run_hub(self, db):
        return subprocess.run([Path(BIN, "yizhan-hub"), "--db", db, "--listen", "127.0.0.1:0"],
                              capture_output=True, encoding="utf-8", timeout=PATIENCE_S,
                              env={**os.environ, **self.stage.env})

    def assert_both_refuse(self, url, words):
        self.assert_refused(self.run_hub(url), words)
        self.assert_refused(self.stage.ctl("status", "--db", url, check=False), words)

    def test_a_kiosk_follows_a_move_a_restore_and_the_way_back(self):
        content = self.stage.content_with_small_series(capacity=20)
        hub = self.stage.start_hub(content=content, tls=True)
        kiosk = self.stage.start_kiosk(content=content)

        def book_and_stop(count):
            kiosk.book_small_table()
            kiosk.end_visit()
            kiosk.wait_handed_over()
            self.assertEqual(len(hub.report("booking")), count)
            self.assertEqual(hub.stop(), 0)

        self.assert_refused(hub.ctl("migrate", "--to", self.url, check=False), "stop it first")
        book_and_stop(1)
        with contextlib.closing(sqlite3.connect(hub.db)) as reader:
            reader.execute("SELECT count(*) FROM op")
            self.assert_refused(hub.ctl("migrate", "--to", self.url, check=False),
                                "another program")
        self.assertIn("found equal", hub.ctl("migrate", "--to", self.url))
        self.assertEqual(Path(hub.db).read_text(), self.url + "\n")
        hub.start()
        self.assert_refused(self.run_hub(self.url), "key file")
        self.assert_refused(hub.ctl("migrate", "--to", hub.db, check=False), "stop all")
        code = hub.ctl("recovery").strip()
        hub.ctl("backup", "copy.db")
        book_and_stop(2)

        self.assert_refused(hub.ctl("restore", "copy.db", check=False), "already holds")
        self.assert_refused(self.stage.ctl("restore", "copy.db", "--db", "new.db", check=False),
                            "empty PostgreSQL database")
        restored = create_database(SERVER)
        Path(hub.db).write_text(restored.replace("://", ":/"))
        self.assertIn("on its first line", self.run_hub(hub.db).stderr)
        Path(hub.db).write_bytes(b"\xef\xbb\xbf" + restored.encode() + b" \r\n")
        self.assert_refused(self.run_hub(hub.db), "no hub's tables")
        os.unlink(hub.db + ".key")
        self.assert_refused(hub.ctl("restore", "copy.db", check=False), "--recovery")
        hub.ctl("restore", "copy.db", "--recovery", code)
        self.assertEqual(len(hub.report("booking")), 1)
        hub.start()
        book_and_stop(3)

        self.assertIn("found equal", hub.ctl("migrate", "--to", hub.db))
        self.assertEqual(Path(hub.db).read_bytes()[:6], b"SQLite")
        self.assert_both_refuse(restored, "has moved the hub")
        hub.start()
        book_and_stop(4)

    def test_the_reports_are_the_same_and_their_role_sees_nothing_else(self):
        hub = Hub(self.stage, content=os.path.join(ROOT, "kiosk-config"))
        self.stage.hubs.append(hub)
        subprocess.run([Path(BIN, "yizhan-demo-history"), "--db", hub.db, "--content", hub.content],
                       check=True, stdout=subprocess.DEVNULL)
        before = {view: hub.report(view) for view in VIEWS}
        hub.ctl("migrate", "--to", self.url)
        for view, rows in before.items():
            self.assertEqual(sorted(map(str, hub.report(view))), sorted(map(str, rows)))
            self.assertEqual(len({row.get("id") or row["ticket"] for row in rows}), len(rows))
            self.assertTrue(view == "op" or all(row["station"] for row in rows), view)
        self.assertGreaterEqual(sum(map(bool, before.values())), 6)
        hub.ctl("rebuild")

        role = self.url.rsplit("/", 1)[1] + "_report"
        psql(ADMIN + "/postgres", "CREATE ROLE %s LOGIN" % role)
        hub.start()
        reader = self.url.replace("yizhan@", role + "@")
        for view in VIEWS:
            psql(reader, "TABLE yizhan.report_" + view)
        for sql in "TABLE envelope", "DELETE FROM report_loan", "SELECT count_commit(0)":
            self.assertRaisesRegex(RuntimeError, "permission denied", psql, reader, sql)
        self.assert_refused(self.stage.ctl("status", "--db", reader, check=False), "who owns")

    def test_wrong_settings_get_one_sentence(self):
        psql(ADMIN + "/postgres", "DROP ROLE IF EXISTS guarded;"
             "CREATE ROLE guarded LOGIN PASSWORD 'secret/1'")
        guarded = self.url.replace("yizhan@", "guarded:secret%2F1@")
        self.assert_both_refuse(guarded + "?colour=red", "URL is not valid")
        self.assert_both_refuse("postgresql://127.0.0.1:%d/hub" % free_port(), "server is running")
        self.assert_both_refuse(self.url + "x", "correct the URL")
        self.assert_both_refuse(guarded.replace("%2F1", ""), "PGPASSFILE")
        self.assert_refused(self.run_hub(guarded), "who owns")
        self.assert_refused(self.stage.ctl("status", "--db", self.url, check=False),
                            "no hub's tables")
        with socket.create_server(("127.0.0.1", 0)) as listener:
            threading.Thread(target=answer_as_version_13, args=[listener], daemon=True).start()
            self.assert_both_refuse(
                "postgresql://127.0.0.1:%d/hub?sslmode=disable&gssencmode=disable"
                "&target_session_attrs=any" % listener.getsockname()[1], "version 14 or later")

        self.stage.ctl("load", os.path.join(ROOT, "kiosk-config"), "--db", self.url)
        self.stage.ctl("enroll", "--station", "demo", "--db", self.url)
        self.assertTrue(Path(self.stage.folder, "hub.db.key").exists())
        psql(self.url, "UPDATE database_state SET format = format + 1")
        self.assert_both_refuse(self.url, "use a newer program")

    def test_format_20_is_upgraded(self):
        self.stage.ctl("load", CONTENT, "--db", self.url)
        psql(self.url, "ALTER TABLE sensor_alarm DROP COLUMN is_own_time;"
             "DROP INDEX sensor_task_ticket; DROP TABLE sensor_push; DROP TABLE timeline;"
             "ALTER TABLE alarm DROP COLUMN dropped_at CASCADE;"
             "ALTER TABLE alarm DROP COLUMN ticket CASCADE, DROP COLUMN is_discreet CASCADE;"
             "ALTER TABLE ladder DROP COLUMN taken_at, DROP COLUMN step;"
             "ALTER TABLE care_entry DROP COLUMN back_on CASCADE;"
             "ALTER TABLE care_entry DROP COLUMN says, DROP COLUMN leaves_on;"
             "ALTER TABLE care_entry DROP COLUMN estate CASCADE, DROP COLUMN building CASCADE;"
             "ALTER TABLE publication DROP COLUMN author, DROP COLUMN leftovers,"
             " DROP COLUMN needs_attention;"
             "ALTER TABLE care_alert DROP COLUMN knocked_at;"
             "ALTER TABLE care_alert DROP COLUMN taker, DROP COLUMN is_dropped;"
             "DROP TABLE sensor_home; DROP TABLE former_urgency;"
             "ALTER TABLE channel DROP COLUMN limits; ALTER TABLE channel DROP COLUMN party;"
             "ALTER TABLE channel_try DROP COLUMN service;"
             "ALTER TABLE notification DROP COLUMN call_id, DROP COLUMN ask_at, DROP COLUMN asked;"
             "DROP TABLE consent; ALTER TABLE api_key DROP COLUMN reader;"
             "DROP TABLE rota_version, request_addition;"
             "ALTER TABLE card DROP COLUMN parts, DROP COLUMN kin;"
             "ALTER TABLE envelope DROP COLUMN hash;"
             "DROP TABLE warden, warden_elder, warden_report;"
             "DROP TABLE care_move; DROP INDEX care_file_sealed;"
             "DROP TABLE former_post, warden_card; DROP INDEX roster_card_ended;"
             "DROP TABLE resident_block, resident_merged, resident_apart;"
             "DROP VIEW report_job, report_request; DROP TABLE job, job_step;"
             "ALTER TABLE request DROP COLUMN passed, DROP COLUMN party_name,"
             " DROP COLUMN party_name_en, DROP COLUMN party_comes_at, DROP COLUMN is_referred;"
             "ALTER TABLE request DROP COLUMN is_confirmation_noted CASCADE,"
             " DROP COLUMN is_rating_noted CASCADE, DROP COLUMN corrected_body CASCADE;"
             "DROP TABLE drill; DROP INDEX notification_called; DROP INDEX op_waits_for_step;"
             "DROP TABLE typed_text; DELETE FROM meta WHERE key = 'typed_kinds';"
             "ALTER TABLE concern DROP COLUMN words; ALTER TABLE member DROP COLUMN editing;"
             "DROP TABLE holder_terms, former_terms, telling, session_place, alarm_press;"
             " ALTER TABLE ticket DROP COLUMN voided_at;"
             "ALTER TABLE sensor_gap DROP COLUMN began_at;"
             "ALTER TABLE request DROP COLUMN role CASCADE;"
             "ALTER TABLE booking DROP COLUMN came CASCADE, DROP COLUMN came_which,"
             " DROP COLUMN came_at;"
             "DROP TABLE use_count, use_open CASCADE;"
             "ALTER TABLE request DROP COLUMN order_source CASCADE, DROP COLUMN order_number,"
             " DROP COLUMN order_due, DROP COLUMN comer, DROP COLUMN word_told_op;"
             "DROP TABLE recap_photo;"
             "ALTER TABLE resident_copy DROP COLUMN phone_mark, DROP COLUMN value_marks;"
             "DROP TABLE vault_row, vault_key, vault_reader;"
             "ALTER TABLE request DROP COLUMN merged_into CASCADE, DROP COLUMN first_kind CASCADE;"
             "INSERT INTO sensor_alarm(alarm, device, event, at) VALUES('kept', 'd', 'smoke', 1);"
             "UPDATE database_state SET format = 20")
        self.stage.ctl("enroll", "--station", "demo", "--db", self.url)
        self.assertIn("kept", psql(self.url, "SELECT alarm FROM sensor_alarm"
                                   " WHERE is_own_time = 0"))

    def test_an_off_site_backup_is_restored_on_trial(self):
        folder = self.stage.folder
        self.stage.ctl("setup", "--name", "王", "--address", "127.0.0.1", "--db", self.url)
        self.stage.ctl("load", CONTENT, "--db", self.url)
        self.stage.ctl("enroll", "--station", "demo", "--db", self.url)
        trial = create_database(SERVER)
        for place, status in ("", 1), (self.url, 1), (trial, 0), (trial, 0):
            self.stage.clocks.pass_s(0, 1)
            done = subprocess.run(
                [Path(ROOT, "assets/package/hub/yizhan-backup"), self.url, folder],
                env={**os.environ, **self.stage.env, "PATH": BIN + ":" + os.environ["PATH"],
                     "BACKUP_KEY": folder + "/hub.db.key", "BACKUP_TRIAL_DB": place,
                     "BACKUP_TO": "far:%s/far" % folder, "RCLONE_CONFIG_FAR_TYPE": "local"},
                capture_output=True, encoding="utf-8")
            self.assertEqual(done.returncode, status, done.stderr)
            self.assertIn("BACKUP_TRIAL_DB" if status else "passed a trial restore",
                          self.stage.ctl("status", "--db", self.url))

    def test_no_program_links_libpq(self):
        for name in "yizhan-kiosk", "yizhan-hub":
            self.assertNotIn(b"libpq", subprocess.check_output(["ldd", Path(BIN, name)]))


if __name__ == "__main__":
    ending.main()
