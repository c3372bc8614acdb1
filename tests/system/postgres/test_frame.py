"""Checks that the common frame of the staff pages costs PostgreSQL only a few statements, and that
its counts are never stale."""
import os
import re
import unittest
from unittest import mock

from station_scene import StationTest
from support.postgres_server import SWITCH, Server, psql

import database

GUIDE_STATEMENTS_MAX = 8
ARRIVALS, LENDING, EMERGENCY = "/guests", "/shelf", "/ledger/alarm"


def read_count(client, entry):
    """Returns the count shown beside an entry of the staff pages' navigation, or None if this user
    has no such entry."""
    text = client.get("/counter/guide").body.decode()
    assert '<nav class="side"' in text, text
    found = re.search(r'<a href="/counter%s".*class="count.*>(\d+)</span>' % entry, text)
    return int(found[1]) if found else None


class FrameTest(StationTest):
    def list_statements(self, client):
        """Loads a staff page, and returns the SQL statements that it ran, from the server's log.
        Only the connection that made the page counts, because the hub also runs timed jobs."""
        with open(self.server.folder / "log", encoding="utf-8") as log:
            log.seek(0, os.SEEK_END)
            self.assertEqual(client.get("/counter/guide").status, 200)
            lines = re.findall(r"\[(\d+)\] LOG: +execute [^:]*: (.*)", log.read())
        reader = next(pid for pid, sql in lines if "is_discreet <> 0" in sql)
        return [sql for pid, sql in lines if pid == reader]

    def check_cost(self, head, colleague):
        costs = []
        for _ in range(3):
            self.list_statements(head)
            self.stage.clocks.pass_s(2)
            costs.append(self.list_statements(colleague))
        self.assertLessEqual(min(map(len, costs)), GUIDE_STATEMENTS_MAX, costs)

    def check_writes_and_clock(self, head):
        now = int(self.stage.clocks.now().timestamp())
        queue = self.hub.rows("SELECT id FROM content WHERE kind = 'queue'"
                              " AND body ->> 'station' = 'demo'")[0]["id"]
        self.assertEqual(read_count(head, ARRIVALS), 0)
        self.hub.execute("INSERT INTO queue_number(id, station, kiosk, queue, number, at, place)"
                         " VALUES(?, 'demo', 'demo-1', ?, 1, ?, 1)", bytes(16), queue, now)
        self.assertEqual(read_count(head, ARRIVALS), 1)

        self.hub.execute("INSERT INTO loan(op, ticket, kiosk, station, item, grp, thing, lent_at,"
                         " due_at) SELECT max(n), 'T', 'demo-1', 'demo', 'saw', 'saw', 'S', ?, ?"
                         " FROM op", now, now + 300)
        before = read_count(head, LENDING)
        # The loan becomes overdue. Only the wall clock moves, which does not make cached results
        # expire, and the count must still change.
        self.stage.clocks.pass_s(0, 301)
        self.assertEqual(read_count(head, LENDING), before + 1)

    def check_rights(self, head, colleague):
        self.assertEqual(read_count(colleague, "/admin"), 0)
        self.hub.execute("UPDATE member SET role = 'greeter', station = 'riverside'"
                         " WHERE id = 'li'")
        self.assertEqual([read_count(one, "/admin") for one in (head, colleague)], [0, None])
        self.assertEqual([read_count(one, ARRIVALS) for one in (head, colleague)], [1, 0])

    def check_alarm(self, head):
        """Checks that a new alarm is shown at once. It is inserted without raising the commit
        counter that invalidates the cache, so only a statement that is never cached can see it."""
        self.assertEqual(read_count(head, EMERGENCY), 0)
        now = int(self.stage.clocks.now().timestamp())
        psql(database.url_in(self.hub.db),
             "INSERT INTO alarm VALUES('%s', 'demo', 'demo-1', '', '', '', '', '', %d, '', %d,"
             " 0, '', 0, 0, '', '')" % ("a" * 32, now, now + 60))
        self.assertEqual(read_count(head, EMERGENCY), 1)
        self.assertIn(b'class="alarm rings"', head.get("/counter/guide").body)

    def check_switching_off(self, head):
        for path in self.content.glob("*/station.yaml"):
            text = path.read_text("utf-8")
            path.write_text(text.replace("counter_page: true", "counter_page: false"), "utf-8")
        self.hub.ctl("load", str(self.content), "--yes")
        self.assertEqual(head.get("/counter/guide").status, 404)

    def test_the_frame(self):
        self.server = Server(settings=("fsync=off", "log_statement=all"))
        self.addCleanup(self.server.close)
        self.enterContext(mock.patch.dict(os.environ, {SWITCH: self.server.url}))
        self.begin(capacity=2)
        head, colleague = self.sign_in(), self.sign_in("li")
        self.check_cost(head, colleague)
        self.check_writes_and_clock(head)
        self.check_rights(head, colleague)
        self.check_alarm(head)
        self.check_switching_off(head)


if __name__ == "__main__":
    unittest.main()
