"""The server for the benchmark in postgres.c.

Each line of stdin is a word, and gets one line as its answer:
near, far: the URL of a new database, on loopback or behind 1 ms more for each round trip;
pgbench: the transactions a second of pgbench's own script with 50 clients.
"""
import os
import re
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))

from postgres_relay import Relay  # noqa: E402
from postgres_server import Server, create_database, program  # noqa: E402


def run_pgbench(url):
    subprocess.run([program("pgbench"), "-i", "-s", "10", url], capture_output=True, check=True)
    said = subprocess.check_output(
        [program("pgbench"), "-n", "-M", "prepared", "-c", "50", "-T", "5", url], text=True)
    return re.search(r"tps = ([\d.]+)", said)[1]


def main():
    os.environ["TMPDIR"] = "/var/tmp"  # on a disk, so that a sync is a real one
    server = Server(settings=())
    relay = Relay(server.port, delay_s=0.001)
    try:
        for word in map(str.strip, sys.stdin):
            url = create_database(server.url)
            if word == "far":
                url = url.replace(":%d/" % server.port, ":%d/" % relay.port)
            print(run_pgbench(url) if word == "pgbench" else url, flush=True)
    finally:
        server.close()


if __name__ == "__main__":
    main()
