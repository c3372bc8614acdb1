"""The server for the benchmarks (server.h).

usage: postgres.py YIZHANCTL

Each line of stdin gets a number as its answer:
near PATH, far PATH: the seconds that it took to migrate this hub into a new database;
pgbench: the transactions a second of pgbench's own script with 50 clients.
"""
import os
import re
import subprocess
import sys
import time

from postgres_relay import Relay
from support.postgres_server import Server, create_database, program


def run_pgbench(url):
    subprocess.run([program("pgbench"), "-i", "-s", "10", url], capture_output=True, check=True)
    said = subprocess.check_output(
        [program("pgbench"), "-n", "-M", "prepared", "-c", "50", "-T", "5", url], text=True)
    return re.search(r"tps = ([\d.]+)", said)[1]


def migrate(path, url):
    since = time.monotonic()
    subprocess.run([sys.argv[1], "migrate", "--db", path, "--to", url],
                   stdout=subprocess.DEVNULL, check=True)
    return time.monotonic() - since


def main():
    os.environ["TMPDIR"] = "/var/tmp"  # use a real disk, so that fsync takes its real time
    server = Server(settings=())
    relay = Relay(server.port, delay_s=0.001)
    try:
        for line in sys.stdin:
            word, _, path = line.rstrip("\n").partition(" ")
            url = create_database(server.url)
            if word == "far":
                url = url.replace(":%d/" % server.port, ":%d/" % relay.port)
            print(run_pgbench(url) if word == "pgbench" else migrate(path, url), flush=True)
    finally:
        server.close()


if __name__ == "__main__":
    main()
