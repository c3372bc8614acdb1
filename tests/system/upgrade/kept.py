"""What the tests of a release's data share. The first argument of such a test is the folder that
was unpacked from NAME.tar.xz. If it holds a dump, the test runs under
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
    """Returns the name of a database that is as the release left it. It is only ever copied."""
    url = create_database(os.environ[SWITCH])
    subprocess.run([program("pg_restore"), "--single-transaction", "--no-owner", "--dbname", url,
                    DUMP], check=True, env={})
    return url.rsplit("/", 1)[1]


def copy_database():
    server, name = os.environ[SWITCH], "hub_" + uuid.uuid4().hex
    psql(server + "/postgres", f"CREATE DATABASE {name} TEMPLATE {load_dump()} STRATEGY file_copy")
    return server + "/" + name


class KeptTest(MemberTest):
    # The channels of all releases have the same address. A test that listens there holds
    # this lock alone, so that it gets no other hub's messages.
    channels_lock = fcntl.LOCK_SH
    # Where the facts say when the data ended, the programs go on a minute after that.
    if "ended_at" in FACTS:
        begins = datetime.datetime.fromtimestamp(FACTS["ended_at"] + 60, BEIJING)

    def run(self, result=None):
        """The lock is held until the stage has stopped its hubs."""
        with open(os.path.join(os.path.dirname(KEPT), "channels.lock"), "a") as lock:
            fcntl.flock(lock, self.channels_lock)
            return super().run(result)

    def bring_hub(self, **options):
        """No program of today has opened its database yet."""
        hub = stage.Hub(self.stage, content=os.path.join(KEPT, "content"), **options)
        shutil.copy(os.path.join(KEPT, "hub.db.key"), hub.db + ".key")
        if IS_ON_POSTGRES:
            pathlib.Path(hub.db).write_text(copy_database())
        else:
            shutil.copy(os.path.join(KEPT, "hub.db"), hub.db)
        self.stage.hubs.append(hub)
        return hub

    def restore(self, hub, copy):
        """On PostgreSQL a restore needs an empty database."""
        if IS_ON_POSTGRES:
            pathlib.Path(hub.db).write_text(create_database(os.environ[SWITCH]))
        hub.ctl("restore", copy)

    def bring_kiosk(self, hub):
        kiosk = stage.Kiosk(self.stage, "kiosk", hub=hub, content=hub.content)
        self.stage.kiosks.append(kiosk)
        shutil.copytree(os.path.join(KEPT, "kiosk"), kiosk.data)
        return kiosk

    def check_reports(self, hub):
        """Columns may have been added since; none is gone and nothing reads differently.
        The views promise no order."""
        for view, rows in FACTS["reports"].items():
            columns = list(rows[0]) if rows else []
            self.assertCountEqual([tuple(row[key] for key in columns) for row in hub.report(view)],
                                  [tuple(row.values()) for row in rows], view)
