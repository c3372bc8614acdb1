"""Tests the health problems that only a hub on PostgreSQL can have. tests/ctl/test_health.py has
the others."""
import shutil
from pathlib import Path

import ending
from support.postgres_server import Server, psql
from stage import Hub, wait_until

from health_table import OUTSIDE, Case, TableTest, as_it_is


class StandbysTest(TableTest):
    wakes = True

    def start_server(self, **options):
        server = Server(**options)
        self.addCleanup(server.close)
        return server

    def start_hub(self, health):
        hub = Hub(self.stage, "hub%d" % len(self.stage.hubs), counter=True)
        Path(hub.db).write_text(self.primary.url + "/hub\n")
        if self.stage.hubs:
            shutil.copy(self.stage.hubs[0].db + ".key", hub.db + ".key")
        self.stage.hubs.append(hub)
        return hub.start(health)

    def expect(self, check, trouble, words):
        """Waits until the health check `check` reports `trouble` with these words. Returns the
        English text of its remedy."""
        found = wait_until(lambda: self.find(check, trouble), "%s: %s" % (check, trouble))
        self.assertIn(words, found["sentence"]["en"])
        self.assertIn(found["sentence"]["en"], self.read_place("doctor"))
        return found["remedy"]["en"]

    def administer(self, sql):
        return psql(self.primary.admin.removesuffix("postgres") + "hub", sql)

    def start_standby(self):
        self.standby = self.start_server(standby_of=self.primary)

    def lose_synchronous_standby(self):
        """The manager has not seen this request yet, so showing it requires a write to the access
        log."""
        self.file(self.hub.enrol(), 1, "灯不亮")
        self.administer("ALTER SYSTEM SET synchronous_standby_names = '*'; SELECT pg_reload_conf()")
        self.standby.crash()
        self.stage.clocks.pass_s(61)
        wait_until(lambda: self.administer("SELECT 1 FROM pg_stat_activity"
                                           " WHERE wait_event = 'SyncRep'"), "a change to wait")
        self.stage.clocks.pass_s(16)

    def check_more(self, case):
        if case.trouble == "stalled":
            self.assertIn("现在记不下来", self.read_page())
        if case.trouble == "no_server":
            self.assertNotIn("restore", self.expect("database", "no_server", "cannot be reached"))
            self.assertEqual(self.hub.ctl("status", check=False).returncode, 1)

    def list_cases(self):
        return [
            Case("standby_server", "none", "warning", as_it_is, "standby", self.start_standby),
            Case("hub", "stalled", "problem", self.lose_synchronous_standby, "start it",
                 lambda: self.standby.start()),
            Case("pg_dump", "failing", "problem",
                 lambda: self.administer("CREATE TABLE yizhan.theirs(n int)"), "apt.postgresql.org",
                 lambda: self.administer("GRANT SELECT ON yizhan.theirs TO yizhan"), OUTSIDE),
            Case("database", "no_server", "problem", lambda: self.primary.crash(),
                 "Start the server", self.start_primary_again, OUTSIDE),
            Case("standby_hub", "none", "warning", as_it_is, "second hub",
                 lambda: self.start_hub(503)),
        ]

    def start_primary_again(self):
        self.primary.start()
        wait_until(lambda: self.hub.get("/healthz")[0] == 200, "the hub to lead again")

    def test_standbys_and_the_server(self):
        self.primary = self.start_server()
        psql(self.primary.url + "/postgres", "CREATE DATABASE hub")
        self.add_manager(self.start_hub(200))
        for case in self.list_cases():
            self.try_case(case)
        self.expect("standby_hub", "", "1 hub is standing by")
        self.expect("standby_server", "", "1 standby server")
        self.expect("pg_dump", "", "pg_dump can read")
        self.stage.env["PATH"] = self.stage.folder
        # pg_dump must be found even without a usable PATH, among the PostgreSQL server's own
        # programs.
        self.expect("pg_dump", "", "pg_dump can read")
        del self.stage.env["PATH"]

        second = self.stage.hubs[1]
        self.hub.stop()
        wait_until(lambda: second.get("/healthz")[0] == 200, "the second hub to lead")
        self.expect("standby_hub", "none", "No hub is standing by")
        second.stop()
        self.expect("hub", "stopped", "No hub is running")


if __name__ == "__main__":
    ending.main()
