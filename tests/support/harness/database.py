"""Reads and changes a hub's database on either engine, without the hub's own code."""
import contextlib
import json
import os
import re
import sqlite3
import subprocess
from pathlib import Path
from unittest import mock

from paths import BIN, ROOT

from support.postgres_server import PATIENCE_S, SWITCH, psql

SUPPORT = Path(ROOT, "tests", "support")
# A decorator that runs a test on SQLite even when the others use PostgreSQL. It is for tests of the
# database file or the journal.
on_sqlite = mock.patch.dict(os.environ, {SWITCH: ""})


def choose_engine(path):
    """If the tests run on PostgreSQL and the path does not exist yet, makes a new database and
    writes its URL into that file."""
    if os.environ.get(SWITCH) and not os.path.exists(path):
        subprocess.run([SUPPORT / "new_database.sh", BIN, path], check=True)


def url_in(path):
    """Returns the URL of the primary server, or None for a SQLite file."""
    if os.path.exists(path) and 0 < os.path.getsize(path) < 4096:
        return Path(path).read_text("utf-8-sig").strip() + "?target_session_attrs=read-write"
    return None


def with_values(sql, values):
    def literal(value):
        if isinstance(value, bytes):
            return "'\\x%s'" % value.hex()
        return "NULL" if value is None else "'%s'" % str(value).replace("'", "''")
    literals = map(literal, values)
    return re.sub(r"\?", lambda _: next(literals), sql)


def with_bytes(row):
    return {name: bytes.fromhex(value[2:]) if str(value).startswith("\\x") else value
            for name, value in row.items()}


def rows(path, sql, values=()):
    if url := url_in(path):
        found = psql(url, "SELECT json_agg(found) FROM (%s) AS found" % with_values(sql, values))
        return json.loads(found or "[]", object_hook=with_bytes)
    with contextlib.closing(sqlite3.connect("file:%s?mode=ro" % path, uri=True,
                                            timeout=PATIENCE_S)) as db:
        db.row_factory = sqlite3.Row
        return [dict(row) for row in db.execute(sql, values)]


def execute(path, sql, values=()):
    if url := url_in(path):
        psql(url, with_values(sql, values) + "; UPDATE database_state SET commits = commits + 1")
        return
    with contextlib.closing(sqlite3.connect(path, timeout=PATIENCE_S)) as db, db:
        db.execute(sql, values)
