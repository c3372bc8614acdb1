"""PostgreSQL accepts every statement of the sources, with the types that its caller passes."""
import os
import re
import subprocess
import unittest
from pathlib import Path

import statements
from support.postgres_server import SWITCH, create_database

ROOT = Path(__file__).resolve().parents[3]
BIN = Path(os.environ["YIZHAN_BIN"])

# These files are skipped: they work on SQLite files of their own, or put their SQL together at run
# time.
OTHER_FILES = re.compile(r"_sqlite\.c$|^lib/|^core/migrations/|^core/store/ops/rebuild\.c$"
                         r"|^core/store/database/transfer\.c$")
# The parameter types of statements that are defined away from their call. In other files, such
# statements take a time as their parameter.
TYPES_BY_FILE = {"measure.c": "sii", "pages.c": "sii", "correction.c": "b"}
TYPES_BY_FILE_AND_COUNT = {("strike_list.c", 2): "si", ("strike_list.c", 4): "ssii",
                           ("request_list.c", 2): "ii", ("standing.c", 3): "sii"}


def types_of(statement):
    if statement.types is not None:
        return statement.types
    count = max(map(int, re.findall(r"\?(\d+)", statement.sql)), default=0)
    name = Path(statement.file).name
    return TYPES_BY_FILE_AND_COUNT.get((name, count), TYPES_BY_FILE.get(name, "i")[:count])


def complaints(found):
    lines = ["%s:%d\t%s\t%s\n" % (one.file, one.line, types_of(one), sql)
             for one in found for sql in re.findall(r"(?:[^;']|'[^']*')+", one.sql)]
    return plan(lines).stderr


def plan(lines):
    return subprocess.run([BIN / "prepare_statements", create_database(os.environ[SWITCH])],
                          input="".join(lines), capture_output=True, encoding="utf-8", check=True)


def fill_in(statement):
    types = types_of(statement)
    return re.sub(r"\?(\d+)", lambda one: "'a'" if types[int(one[1]) - 1] == "s" else "5",
                  statement.sql)


def shared(found):
    return [one for one in found
            if not OTHER_FILES.search(one.file) and "sqlite_schema" not in one.sql]


class StatementsTest(unittest.TestCase):
    def test_every_statement_is_accepted(self):
        found = shared(statements.find(ROOT, BIN.parent))
        self.assertGreater(len(found), 1400)
        said = complaints(found)
        self.assertFalse(said, "\n" + said)
        self.check_that_merged_tickets_use_an_index(found)

    def check_that_merged_tickets_use_an_index(self, found):
        plans = plan("%s\t\t%s\n" % (one.file, fill_in(one)) for one in found
                     if "UNION ALL SELECT mate.ticket" in one.sql)
        self.assertEqual(plans.stderr, "")
        self.assertRegex(plans.stdout, r"Index Cond: \(+ticket = ANY")
        self.assertEqual(re.findall("Seq Scan on ticket_event.*", plans.stdout), [])

    def test_mistakes_are_found(self):
        source = ('db_run(db, "SELECT rowid" " FROM op", "");\n'
                  'db_run(db, "SELECT 1 FROM op WHERE n = ?1", "i", 1);\n'
                  'db_run(db, "SELECT 1 FROM op WHERE n = ?1", "s", "1");\n')
        said = complaints(statements.statements_in("sample.c", source))
        self.assertEqual(re.findall("refused: (.*)", said), ["sample.c:0", "sample.c:2"])


if __name__ == "__main__":
    unittest.main()
