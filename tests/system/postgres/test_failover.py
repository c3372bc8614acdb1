"""Two real hubs and two real kiosks go on booking while the leader, and then the database, fail.

The times are printed for the manual, and are not asserted.
"""
import os
import re
import shutil
import signal
import time
import urllib.parse
from pathlib import Path

import ending
from plain_client import Client
from postgres_relay import Relay
from support.postgres_server import Server, psql
from stage import Hub, StageTest, wait_until

PLACES = 7


class FailoverScene(StageTest):
    def start_server(self, **options):
        server = Server(**options)
        self.addCleanup(server.close)
        return server

    def start_hub(self, ports, health=200):
        """Starts a hub that connects to the PostgreSQL servers at these ports. A further hub gets
        the first one's key file, as the manual says."""
        hub = Hub(self.stage, "hub%d" % len(self.stage.hubs), content=self.content, tls=True)
        hosts = ",".join("127.0.0.1:%d" % port for port in ports)
        Path(hub.db).write_text("postgresql://yizhan@%s/hub\n" % hosts)
        if self.stage.hubs:
            shutil.copy(self.stage.hubs[0].db + ".key", hub.db + ".key")
        self.stage.hubs.append(hub)
        return hub.start(health)

    def start_database(self):
        self.primary = self.start_server()
        psql(self.primary.url + "/postgres", "CREATE DATABASE hub")

    def setUp(self):
        self.start_database()
        self.content = self.stage.content_with_small_series(capacity=PLACES, waiting_max=20)
        with open(Path(self.content, "demo", "station.yaml"), "a", encoding="utf-8") as station:
            station.write("  counter_page: true\n")
        self.tickets = []

    def sign_in(self, hub):
        clerk = Client(hub.port)
        clerk.sign_in(hub.ctl("staff", "add", "--id", "li", "--name", "李姐", "--role", "head",
                              "--station", "demo"))
        wait_until(lambda: hub.rows("SELECT id FROM login"), "the stored login")
        return clerk

    def health(self, hub):
        try:
            return Client(hub.port).get("/healthz").body.decode()
        except OSError:
            return ""

    def wait_standing_by(self, hub):
        wait_until(lambda: self.health(hub).startswith("standing by"), "a hub to stand by")

    def open_review(self, kiosk):
        """Takes the kiosk to the review screen of a booking. It starts over if the kiosk goes
        online or offline meanwhile, because the offline banner moves the list, so a tap can
        miss."""
        def link_changes():
            return len(re.findall("sync: (online|offline)", Path(kiosk.log).read_text()))

        before = link_changes()
        kiosk.small_table()
        tree = kiosk.tap(kiosk.tree().ids("session.small.")[0])
        if not (tree.has("session.book") and "小桌会" in tree.text()) and link_changes() > before:
            kiosk.end_visit()
            kiosk.small_table()
            kiosk.tap(kiosk.tree().ids("session.small.")[0])
        kiosk.tap("session.book")

    def book(self, kiosk):
        self.open_review(kiosk)
        self.assertEqual(kiosk.tap("submit").screen, "result")
        self.tickets.append(kiosk.slips()[-1].qr_texts()[0].split("/T/")[1][:10])
        kiosk.end_visit()

    def survive(self, name, failure, candidates):
        """Calls `failure`, and checks that one of the hubs in `candidates` takes over. One kiosk
        books just before the failure, and one before it has found the new leader."""
        self.book(self.stage.kiosks[0])
        began = time.monotonic()
        failure()
        leader, = wait_until(lambda: [hub for hub in candidates if self.health(hub) == "ok\n"],
                             "a new leader")
        serves = time.monotonic() - began
        for kiosk in self.stage.kiosks:
            self.book(kiosk)
        for kiosk in self.stage.kiosks:
            kiosk.wait_handed_over()
        print("%s: a hub serves after %.1f s, and both kiosks have followed after %.1f s"
              % (name, serves, time.monotonic() - began), flush=True)
        self.assert_all_once(leader)
        self.clerk.port = leader.port
        self.assertIn(b'<body class="staff"', self.clerk.get("/counter").body)
        return leader

    def assert_all_once(self, hub):
        rows = hub.report("booking")
        self.assertCountEqual([row["ticket"] for row in rows], self.tickets)
        self.assertLessEqual(sum(row["seats"] for row in rows if row["state"] == "booked"), PLACES)


class FailoverTest(FailoverScene):
    def wait_replayed(self, standby, position):
        question = "SELECT pg_last_wal_replay_lsn() >= '%s'" % position
        wait_until(lambda: psql(standby.admin, question) == "t", "the standby to catch up")

    def promote(self, standby):
        self.primary.crash()
        for hub in self.stage.hubs:
            wait_until(lambda: "see the hub's log" in self.health(hub), "the hub to notice")
            page = Client(hub.port).get("/counter")
            self.assertEqual((page.status, "请稍等" in page.body.decode()), (503, True))
        psql(standby.admin, "SELECT pg_promote()")

    def test_three_failures(self):
        standby = self.start_server(standby_of=self.primary)
        psql(self.primary.admin, "ALTER SYSTEM SET synchronous_standby_names = '*';"
             "SELECT pg_reload_conf()")
        wait_until(lambda: psql(self.primary.admin, "SELECT sync_state FROM pg_stat_replication")
                   == "sync", "a synchronous standby")
        ports = self.primary.port, standby.port
        first, second = self.start_hub(ports), self.start_hub(ports, health=0)
        self.wait_standing_by(second)
        first.ctl("address", first.url, second.url)
        for _ in range(2):
            self.stage.start_kiosk(hub=first, content=self.content)
        self.clerk = self.sign_in(first)

        self.survive("leader killed", first.kill9, [second])
        self.wait_standing_by(first.start(health=0))
        try:
            self.survive("leader frozen", lambda: os.kill(second.process.pid, signal.SIGSTOP),
                         [first])
        finally:
            os.kill(second.process.pid, signal.SIGCONT)
        self.wait_standing_by(second)
        leader = self.survive("database killed", lambda: self.promote(standby), [first, second])

        self.assertTrue(leader.report("booking", state="waiting"))
        self.assertIn("has failed over", Path(leader.log).read_text())
        leader.ctl("rebuild")
        self.assertEqual([first.stop(), second.stop()], [0, 0])

    def test_kiosks_resend_what_an_asynchronous_standby_lacks(self):
        standby = self.start_server(standby_of=self.primary)
        hub = self.start_hub([self.primary.port, standby.port])
        kiosk = self.stage.start_kiosk(content=self.content)
        written = psql(self.primary.admin, "SELECT pg_current_wal_flush_lsn()")
        self.wait_replayed(standby, written)
        standby.crash()
        self.book(kiosk)
        hub.wait_report("booking")
        self.primary.crash()
        standby.start()
        self.wait_replayed(standby, written)
        self.assertEqual(psql(standby.url + "/hub", "SELECT count(*) FROM booking"), "0")
        self.promote(standby)
        hub.wait_report("booking")
        self.assert_all_once(hub)
        self.assertIn("asynchronous standby", Path(hub.log).read_text())

    def test_a_failover_is_noticed_without_an_earlier_note(self):
        """A failover must be noticed even if the table `meta` has no entry lone_timeline. An
        earlier release did not store it, and the first such entry may not have reached the
        standby."""
        standby = self.start_server(standby_of=self.primary)
        hub = self.start_hub([self.primary.port, standby.port])
        psql(self.primary.url + "/hub", "DELETE FROM meta WHERE key = 'lone_timeline'")
        self.wait_replayed(standby, psql(self.primary.admin, "SELECT pg_current_wal_flush_lsn()"))
        self.promote(standby)
        wait_until(lambda: self.health(hub) == "ok\n", "the hub to lead again")
        self.assertEqual(Path(hub.log).read_text().count("has failed over"), 1)
        self.stage.start_kiosk(content=self.content)
        self.assertGreater(hub.rows("SELECT number FROM kiosk")[0]["number"], 100)

        # A database that was created or migrated after the standby's promotion has lost nothing, so
        # its hub must not report a failover.
        psql(standby.url + "/postgres", "CREATE DATABASE made; CREATE DATABASE moved")
        made, moved = (Hub(self.stage, name, content=self.content) for name in ("made", "moved"))
        self.stage.hubs += [made, moved]
        Path(made.db).write_text(standby.url + "/made\n")
        moved.start().stop()
        moved.ctl("migrate", "--to", standby.url + "/moved")
        for other in made, moved:
            other.start()
            self.assertIn("leads now", Path(other.log).read_text())
            self.assertNotIn("has failed over", Path(other.log).read_text())

    def test_a_form_whose_commit_was_not_confirmed_counts_once(self):
        relay = Relay(self.primary.port)
        self.addCleanup(relay.close)
        hub = self.start_hub([relay.port])
        clerk = self.sign_in(hub)
        form = next(one for one in clerk.get("/counter/new/book/small").forms
                    if "f.session" in one.fields)
        values = {name: next(filter(None, offered), "") for name, offered in form.fields.items()}
        body = urllib.parse.urlencode({**values, "f.seats": "1"})
        relay.lose_answer_to_commit_of(b"INSERT INTO booking")
        page = clerk.send("POST", form.action, body)
        self.assertEqual((page.status, "不会重复办理" in page.body.decode()), (503, True))
        wait_until(lambda: Path(hub.log).read_text().count("leads now") == 2, "a fresh start")
        bookings = hub.report("booking")
        # The form had every date ticked, and the chosen session is one of them, so there is one
        # booking for each date.
        self.assertEqual(len(bookings), sum(name.startswith("f.date.") for name in values))
        for _ in range(2):
            page = clerk.follow(clerk.send("POST", form.action, body))
            self.assertTrue(any(one["ticket"] in page.body.decode() for one in bookings))
            self.assertEqual(hub.report("booking"), bookings)
            hub.kill9()
            hub.start()

    def test_doctor_on_a_standby_that_was_upgraded_first(self):
        hub = self.start_hub([self.primary.port])
        psql(self.primary.url + "/hub", "UPDATE database_state SET format = format - 1")
        said = hub.ctl("doctor", "--lang", "en", check=False).stdout
        self.assertIn("a hub of an older release leads", said)
        self.assertNotIn("restore", said)

    def test_a_failed_read_is_not_served_as_a_fact(self):
        hub = self.start_hub([self.primary.port])
        clerk = self.sign_in(hub)
        added = hub.ctl("sensors", "add", "smoke", "--format", "aep", "--station", "demo")
        sensor = re.search(r"/sensors/\S+", added)[0]
        url = self.primary.url + "/hub"
        psql(url, "REVOKE SELECT ON member, sensor_source FROM yizhan")
        self.assertEqual(clerk.get("/counter").status, 503)
        self.assertEqual(clerk.send("POST", sensor, "{}", "application/json").status, 503)
        psql(url, "GRANT SELECT ON member, sensor_source TO yizhan")
        self.assertIn(b'<body class="staff"', clerk.get("/counter").body)


if __name__ == "__main__":
    ending.main()
