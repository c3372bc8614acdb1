"""Helpers for the tests that open data recorded by an earlier release. The first argument of such a
test is the folder that was unpacked from NAME.tar.xz. If it holds a dump, the test runs under
tests/support/postgres_server.py."""

import datetime
import fcntl
import functools
import json
import os
import pathlib
import shutil
import subprocess
import sys
import uuid

import stage
from clocks import BEIJING
from members import MemberTest
from support.postgres_server import SWITCH, create_database, program, psql

KEPT = sys.argv.pop(1)
with open(os.path.join(KEPT, "facts.json"), encoding="utf-8") as facts_file:
    FACTS = json.load(facts_file)
DUMP = os.path.join(KEPT, "hub.dump")
IS_ON_POSTGRES = os.path.exists(DUMP)
# These releases stored typed texts and a kiosk's register unencrypted.
HAS_PLAIN_TEXTS = FACTS["commit"] in ("6ec1134", "9652cf89", "78d5200c")


@functools.cache
def load_dump():
    """Restores the release's PostgreSQL dump into a new database, and returns its name. Tests only
    ever use copies of that database."""
    url = create_database(os.environ[SWITCH])
    subprocess.run([program("pg_restore"), "--single-transaction", "--no-owner", "--dbname", url,
                    DUMP], check=True, env={})
    return url.rsplit("/", 1)[1]


def copy_database():
    server, name = os.environ[SWITCH], "hub_" + uuid.uuid4().hex
    psql(server + "/postgres", f"CREATE DATABASE {name} TEMPLATE {load_dump()} STRATEGY file_copy")
    return server + "/" + name


class KeptTest(MemberTest):
    # In the data recorded from every earlier release, the messaging channels send to the same local
    # port. Tests share a file lock by default. A subclass that listens on that port must set this
    # to LOCK_EX, so that it runs alone and gets no messages from other tests' hubs.
    channels_lock = fcntl.LOCK_SH
    # If the recording says when its data ended, the test's clock starts a minute after that.
    if "ended_at" in FACTS:
        begins = datetime.datetime.fromtimestamp(FACTS["ended_at"] + 60, BEIJING)

    def run(self, result=None):
        """Runs the test while holding the file lock channels.lock, which is released only after the
        test's hubs have stopped."""
        with open(os.path.join(os.path.dirname(KEPT), "channels.lock"), "a") as lock:
            fcntl.flock(lock, self.channels_lock)
            return super().run(result)

    def bring_hub(self, **options):
        """Returns a hub with the release's database, which no current program has opened yet."""
        hub = stage.Hub(self.stage, content=os.path.join(KEPT, "content"), **options)
        shutil.copy(os.path.join(KEPT, "hub.db.key"), hub.db + ".key")
        if IS_ON_POSTGRES:
            pathlib.Path(hub.db).write_text(copy_database())
        else:
            shutil.copy(os.path.join(KEPT, "hub.db"), hub.db)
        self.stage.hubs.append(hub)
        return hub

    def restore(self, hub, copy):
        """Restores the hub from the backup `copy`. On PostgreSQL a restore needs an empty database,
        so a new one is made."""
        if IS_ON_POSTGRES:
            pathlib.Path(hub.db).write_text(create_database(os.environ[SWITCH]))
        hub.ctl("restore", copy)

    def bring_kiosk(self, hub):
        kiosk = stage.Kiosk(self.stage, "kiosk", hub=hub, content=hub.content)
        self.stage.kiosks.append(kiosk)
        shutil.copytree(os.path.join(KEPT, "kiosk"), kiosk.data)
        return kiosk

    def check_reports(self, hub):
        """Compares the report views with the recorded rows. Columns may have been added since, but
        none may be gone or have other values. The order of rows does not matter."""
        for view, rows in FACTS["reports"].items():
            columns = list(rows[0]) if rows else []
            self.assertCountEqual([tuple(row[key] for key in columns) for row in hub.report(view)],
                                  [tuple(row.values()) for row in rows], view)
