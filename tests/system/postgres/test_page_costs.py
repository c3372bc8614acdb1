"""Counts the statements and rows that PostgreSQL answers for each page of the staff's navigation.

The hub shares results between pages until something changes. So before each page the test counts a
commit, which empties that cache, and opens the guide, which has only the frame of all pages. The
page then pays for all its own reads, and for its transaction. With -v the test prints the counts.
"""
import collections
import json
import pathlib
import statistics
import struct
import subprocess
import sys
import time
import unittest
from urllib.parse import urlencode

from plain_client import Client, Page
from postgres_relay import Relay
from support.postgres_server import Server, create_database, program, psql

import sample
from clocks import MORNING
from stage import Hub, Stage

MEDIAN_MAX, LARGEST_MAX = 20, 50
# The start page runs different queries for some thirty features. It stays within LARGEST_MAX after
# an op, but not with an empty cache.
TODAY = "/counter"
# The pages that may run more than LARGEST_MAX statements with an empty cache. The statistics page
# counts each row of the station's report for each of its periods.
UNCACHED_MAX = {TODAY: 85, "/counter/figures": 170}
TRIES_MAX = 20
MOMENT = MORNING.replace(minute=20, second=1)
# The tables that grow with the years, each with the condition for its rows that are finished.
SETTLED = "ticket IN(SELECT ticket FROM request WHERE state IN('confirmed', 'refused'))"
HISTORY = {
    "op": "n IN(SELECT op FROM request WHERE %s)" % SETTLED, "ticket_event": SETTLED,
    "concern": "op IN(SELECT op FROM request WHERE %s)" % SETTLED, "sighting": SETTLED,
    "job": SETTLED, "need_order": SETTLED, "request": SETTLED,
    "booking": "state IN('checked_in', 'missed', 'cancelled')", "loan": "returned_at IS NOT NULL",
    **dict.fromkeys(("thing_act", "hand_out", "presence", "care_entry", "recap", "volunteer_hours",
                     "census"), "true"),
}


def shift_column(table, name):
    """Returns an SQL expression for the column's value in a copy of the row that is k years older.
    k is a variable of the enclosing statement."""
    if name == "op" or (table == "op" and name in ("n", "seq")):
        return name + " - k * 1000000"
    if name == "at" or name.endswith("_at"):
        return "CASE WHEN {0} > 0 THEN {0} - k * 364 * 86400 ELSE {0} END".format(name)
    if name in ("session", "event"):
        return ("replace(replace({0}, '.2026-', '.' || 2026 - k || '-'),"
                " '.2027-', '.' || 2027 - k || '-')".format(name))
    return {"day": "day - k * 364", "ticket": "k - 1 || substr(ticket, 2)",
            "id": "sha256(id || int4send(k))" if table == "op" else "md5(id || k)",
            }.get(name, '"%s"' % name)


def multiply_history(url):
    """Adds nine copies of the history, all older than the twelve months that some pages show. Only
    requests get copies of their ops, so the server's administrator turns the foreign keys off."""
    columns = json.loads(psql(url, """SELECT json_object_agg(table_name, names) FROM (
        SELECT table_name, array_agg(column_name ORDER BY ordinal_position) AS names
        FROM information_schema.columns WHERE table_schema = 'yizhan' GROUP BY 1) AS tables"""))
    psql(url.replace("yizhan@", "admin@"), "SET session_replication_role = replica;" + "".join(
        "INSERT INTO %s SELECT %s FROM %s, generate_series(2, 10) AS k WHERE %s"
        " ON CONFLICT DO NOTHING;"
        % (table, ", ".join(shift_column(table, name) for name in columns[table]), table, rows)
        for table, rows in HISTORY.items()) + "ANALYZE")


class Listener:
    """Parses the traffic of one PostgreSQL connection from the moment at which it declares itself
    read-only. It adds to `answered` the statements of each transaction that reads the alarms, as
    every page does, and so leaves out background work."""

    def __init__(self, answered):
        self.answered, self.is_reader, self.transaction = answered, False, []
        self.rests, self.prepared, self.asked = [b"", b""], {}, collections.deque()

    def __call__(self, data, is_answer):
        self.is_reader = self.is_reader or b"SET default_transaction_read_only" in data
        data, at = self.rests[is_answer] + data if self.is_reader else b"", 0
        while at + 5 <= len(data):
            kind, size = struct.unpack_from("!cI", data, at)
            if at + 1 + size > len(data):
                break
            if kind in (b"C" if is_answer else b"PBQ"):
                self.take(kind, data[at + 5:at + 1 + size].split(b"\0", 2))
            at += 1 + size
        self.rests[is_answer] = data[at:]

    def take(self, kind, words):
        if kind == b"P":
            self.prepared[words[0]] = words[1]
        # PostgreSQL's CommandComplete message, whose text ends in the row count, as in "SELECT 12".
        elif kind == b"C":
            sql, rows = self.asked.popleft().decode(), words[0].split()[-1]
            self.transaction.append((sql, int(rows) if rows.isdigit() else 0))
            if sql in ("COMMIT", "ROLLBACK"):
                if any("FROM alarm" in one for one, _ in self.transaction):
                    self.answered += self.transaction
                self.transaction = []
        else:
            self.asked.append(self.prepared[words[1]] if kind == b"B" else words[0])


def count_rows(statements):
    return sum(rows for _, rows in statements)


def report(name, statements):
    if "-v" in sys.argv:
        print("%3d statements %5d rows %s" % (len(statements), count_rows(statements), name))


class PageCosts(unittest.TestCase):
    def make_database(self):
        """Creates a PostgreSQL database with the demo's sample history. Returns the manager's badge
        and PIN."""
        server = Server()
        self.addCleanup(server.close)
        self.url, self.port = create_database(server.url), server.port
        sample.write_content(sample.SOURCE, self.hub.content).check_returncode()
        with open(self.hub.content + "/demo/station.yaml", "a", encoding="utf-8") as file:
            file.write("  counter_page: true\n")
        made = sample.make_history(self.hub.db, self.hub.content)
        made.check_returncode()
        self.hub.ctl("migrate", "--to", self.url)
        return next("%(badge)s\n %(pin)s" % one for one in json.loads(made.stdout)["staff"]
                    if one["role"] == "head")

    def setUp(self):
        self.stage = self.enterContext(Stage(MORNING))
        self.hub, self.answered = Hub(self.stage, content=self.stage.folder + "/content"), []
        hired = self.make_database()
        relay = Relay(self.port, make_listener=lambda: Listener(self.answered))
        self.addCleanup(relay.close)
        relayed = self.url.replace(":%d" % self.port, ":%d" % relay.port)
        pathlib.Path(self.hub.db).write_text(relayed)
        self.stage.clocks.set(MOMENT)
        self.addCleanup(self.hub.stop)
        self.client = Client(self.hub.start().port)
        self.start_page = self.client.sign_in(hired)
        links = dict.fromkeys(self.client.get("/counter/more").links)
        self.paths = [link for link in links if "lang=" not in link]
        self.client.page_class = lambda *answer: Page(*answer[:3], is_html=False)
        self.psql = self.enterContext(subprocess.Popen(
            [program("psql"), "-XAt", "-v", "ON_ERROR_STOP=1", self.url], env={}, text=True,
            stdin=subprocess.PIPE, stdout=subprocess.PIPE))

    def empty_cache(self):
        """Invalidates the hub's cache of query results, and its cached statistics of the last whole
        month."""
        print("WITH month AS (UPDATE yizhan.counted_change SET changes = changes + 1"
              " WHERE month = %d) UPDATE yizhan.database_state SET commits = commits + 1;"
              % (12 * MOMENT.year + MOMENT.month - 1), file=self.psql.stdin, flush=True)
        self.assertEqual(self.psql.stdout.readline(), "UPDATE 1\n")

    def list_statements(self, path, moment=MOMENT):
        for address in "/counter/guide", path:
            self.stage.clocks.set(moment)
            self.answered.clear()
            page = self.client.get(address)
            self.assertEqual(page.status, 200, address)
            self.assertIn(b'<body class="staff"', page.body)
        return list(self.answered)

    def measure(self, path, is_cheap, before=None):
        """Returns the SQL statements that the page runs with an empty cache. The hub's background
        work can spare a page a read, or make it repeat one, and each reader thread loads some
        things once. So a page's first measurement counts only when the next one equals it."""
        last = None
        for tries in range(TRIES_MAX):
            time.sleep(0.5 * (tries > 1))
            self.empty_cache()
            statements = self.list_statements(path)
            if is_cheap(statements) and (before or statements == last):
                break
            last = statements
        report(path, statements)
        added = collections.Counter(statements) - collections.Counter(before)
        with self.subTest(path):
            self.assertTrue(is_cheap(statements), "%d statements, among them:\n%s" % (
                len(statements),
                "\n".join("%d times %d rows: %s" % (times, rows, sql[:300])
                          for (sql, rows), times in added.items())))
        return statements

    def check_today_after_an_op(self):
        self.list_statements(TODAY)
        taken = "SELECT count(*) FROM request WHERE state = 'taken'"
        before = int(psql(self.url, taken))
        form = next(one for one in self.start_page.forms if one.action == "/counter/move")
        self.client.send("POST", form.action, urlencode({**form.shown, **dict(form.buttons)}))
        self.assertEqual(int(psql(self.url, taken)), before + 1)
        statements = self.list_statements(TODAY, MOMENT.replace(second=20))
        report(TODAY + " after an op", statements)
        self.assertIn(len(statements), range(1, LARGEST_MAX + 1), statements)

    def test_pages_cost_a_few_statements_whatever_the_history(self):
        self.assertGreater(len(self.paths), 40)
        for path in self.paths:
            self.client.get(path)
        costs = {}
        # The start page is measured last, because it shows work that the hub is still finishing
        # after its start.
        for path in sorted(self.paths, key=lambda one: one == TODAY):
            most = UNCACHED_MAX.get(path, LARGEST_MAX)
            costs[path] = self.measure(path, lambda found: 0 < len(found) <= most)
        self.assertLessEqual(statistics.median(map(len, costs.values())), MEDIAN_MAX)
        self.assertGreater(count_rows(costs["/counter/ledger/people"]), 50)

        entries = int(psql(self.url, "SELECT count(*) FROM care_entry"))
        multiply_history(self.url)
        self.assertEqual(int(psql(self.url, "SELECT count(*) FROM care_entry")), 10 * entries)
        for path, before in costs.items():
            self.measure(path, lambda found: len(found) <= len(before)
                         and count_rows(found) <= count_rows(before), before)
        self.check_today_after_an_op()


if __name__ == "__main__":
    unittest.main()
