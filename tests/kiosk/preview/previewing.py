"""Runs yizhan-preview as the hub does, with an empty environment."""

import contextlib
import json
import os
import sqlite3
import subprocess

from clocks import MORNING
from stage import BIN, PATIENCE_S


def read_content(database):
    with contextlib.closing(sqlite3.connect("file:%s?mode=ro" % database, uri=True)) as db:
        return [[kind, name, json.loads(body)] for kind, name, body in
                db.execute("SELECT kind, id, body FROM content WHERE body IS NOT NULL")]


def make_input(content, kind, name, /, **more):
    return json.dumps({"station": "demo", "kind": kind, "id": name, "at": int(MORNING.timestamp()),
                       "width": 1080, "height": 1920, "content": content, **more}).encode()


def run_preview(given, *options):
    return subprocess.run([os.path.join(BIN, "yizhan-preview"), *options], input=given, env={},
                          capture_output=True, timeout=PATIENCE_S, check=False)
