"""Times a backup and a restore on SQLite, and measures their peak memory.

    backups.py BIN... [--megabytes 80 800] [--folder DIR]

Each BIN is the folder of one version's programs. That version makes its own new station, and a
table of random rows brings the database to the size. So the figures show what copying, checking and
sealing cost. A busy station's year is about 80 MB. Each figure is the median of three runs.
"""

import argparse
import contextlib
import os
import pathlib
import re
import sqlite3
import statistics
import subprocess
import tempfile
import time

RUNS, ROW_BYTES = 3, 1000


def measure(*command):
    """Returns the seconds and the peak memory in MB."""
    began = time.monotonic()
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode != 0:
        raise SystemExit(f"{command[0]} {command[1]} failed")
    return time.monotonic() - began, usage.ru_maxrss / 1024


def make_hub(ctl, db, megabytes):
    """Sets up a hub database, pads it to about `megabytes`, and returns its recovery code."""
    said = subprocess.run([ctl, "setup", "--db", db, "--name", "bench", "--address",
                           "https://127.0.0.1:8443"], check=True, capture_output=True, text=True)
    with subprocess.Popen([ctl.with_name("yizhan-hub"), "--db", db, "--listen", "127.0.0.1:0"],
                          stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as hub:
        hub.stdout.readline()  # The hub has made its keys by the time it prints where it listens.
        hub.terminate()
    with contextlib.closing(sqlite3.connect(db)) as database, database:
        database.execute("CREATE TABLE padding (bytes BLOB)")
        database.executemany("INSERT INTO padding VALUES (randomblob(?))",
                             ((ROW_BYTES,) for _ in range(megabytes * 1_000_000 // ROW_BYTES)))
    return re.search(r"(\w{4}-){7}\w{4}", said.stdout)[0]


def time_version(programs, megabytes, folder):
    ctl, db = programs / "yizhanctl", folder / "hub.db"
    code = make_hub(ctl, db, megabytes)
    backups, restores = [], []
    for run in range(RUNS):
        copy, new = folder / f"copy-{run}.db", folder / f"new-{run}"
        new.mkdir()
        backups.append(measure(ctl, "backup", "--db", db, copy))
        restores.append(measure(ctl, "restore", copy, "--db", new / "hub.db", "--recovery", code))
    for name, runs in (("backup", backups), ("restore", restores)):
        seconds, memory = map(statistics.median, zip(*runs))
        print(f"{megabytes:5} MB  {name:8}{seconds:7.2f} s{memory:7.1f} MB of memory  {programs}")


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("programs", nargs="+", type=pathlib.Path)
    parser.add_argument("--megabytes", nargs="+", type=int, default=[80, 800])
    parser.add_argument("--folder", help="where to work; it needs ten times the size")
    options = parser.parse_args()
    for megabytes in options.megabytes:
        for programs in options.programs:
            with tempfile.TemporaryDirectory(dir=options.folder) as folder:
                time_version(programs, megabytes, pathlib.Path(folder))


if __name__ == "__main__":
    main()
