"""Runs Debian's PostgreSQL on loopback for tests:  postgres_server.py COMMAND…

The command runs with YIZHAN_TEST_POSTGRES set to the server's URL. That is the switch: the tests'
fixtures then put every hub's data into a new database there. Tests can also import Server.
"""
import ctypes
import os
import pwd
import random
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import uuid
from pathlib import Path

SWITCH = "YIZHAN_TEST_POSTGRES"
PATIENCE_S = 180
PR_SET_PDEATHSIG = 1


def program(name, folder=None):
    if folder is not None:
        return str(folder / name)
    found = sorted(Path("/usr/lib/postgresql").glob("*/bin/postgres"))
    if not found:
        sys.exit("PostgreSQL is not installed; install the package postgresql")
    return str(found[-1].with_name(name))


def psql(url, sql):
    """Returns the rows as lines, with | between the columns."""
    done = subprocess.run([program("psql"), "-XAtq", "-v", "ON_ERROR_STOP=1", url],
                          input=sql, capture_output=True, encoding="utf-8",
                          env={"PGOPTIONS": "-c search_path=yizhan", "PGCLIENTENCODING": "UTF8"})
    if done.returncode != 0:
        raise RuntimeError(done.stderr)
    return done.stdout.strip()


def create_database(server_url):
    """Returns the URL of a new, empty database."""
    name = "hub_" + uuid.uuid4().hex
    psql(server_url + "/postgres", "CREATE DATABASE " + name)
    return server_url + "/" + name


def as_owner(ends_with=None):
    """Returns subprocess options that switch to the user postgres, because the server refuses to
    run as root. The child gets the signal `ends_with` when this process ends."""
    def prepare():
        if os.geteuid() == 0:
            user = pwd.getpwnam("postgres")
            os.setgroups([])
            os.setgid(user.pw_gid)
            os.setuid(user.pw_uid)
        if ends_with:
            ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, ends_with)
    return {"preexec_fn": prepare, "cwd": "/", "env": {"LC_ALL": "C.UTF-8"}}


def hold_port():
    """Returns a free port and the socket that reserves it, as free_port in stage.py does."""
    for port in random.sample(range(20000, 32000), 1000):
        name = socket.socket(socket.AF_UNIX)
        try:
            name.bind("\0yizhan-port-%d" % port)
            socket.create_server(("127.0.0.1", port)).close()
            return port, name
        except OSError:
            name.close()
    raise RuntimeError("no port is free")


class Server:
    """A temporary PostgreSQL server. As on a managed server, the hub's user is not a superuser, and
    text is sorted by a language's rules."""

    def __init__(self, standby_of=None, settings=("fsync=off", "max_wal_size=64MB"), programs=None):
        self.programs = programs
        self.folder = Path(tempfile.mkdtemp(prefix="yizhan-postgres-"))
        self.data = self.folder / "data"
        self.settings = settings
        self.port, self.reservation = hold_port()
        self.url = "postgresql://yizhan@127.0.0.1:%d" % self.port
        self.admin = "postgresql://admin@127.0.0.1:%d/postgres" % self.port
        if os.geteuid() == 0:
            shutil.chown(self.folder, "postgres")
        if standby_of is None:
            # Only Debian's build is sure to have ICU.
            order = () if programs else ("--locale-provider=icu", "--icu-locale=zh")
            self.run("initdb", "--no-sync", "-U", "admin", "-A", "trust", "-E", "UTF8", *order)
            rules = self.data / "pg_hba.conf"
            rules.write_text("host all guarded 127.0.0.1/32 scram-sha-256\n" + rules.read_text())
        else:
            self.run("pg_basebackup", "--no-sync", "-R", "-c", "fast", "-d", standby_of.admin)
        self.start()
        if standby_of is None:
            psql(self.admin, "CREATE ROLE yizhan LOGIN CREATEDB")

    def run(self, name, *arguments):
        subprocess.run([program(name, self.programs), "-D", self.data, *arguments], check=True,
                       stdout=subprocess.DEVNULL, **as_owner())

    def start(self):
        with open(self.folder / "log", "ab") as log:
            self.process = subprocess.Popen(
                [program("postgres", self.programs), "-D", self.data, "-h", "127.0.0.1",
                 "-p", str(self.port), "-k", "", *("--" + setting for setting in self.settings)],
                stdout=log, stderr=log, **as_owner(ends_with=signal.SIGQUIT))
        end = time.monotonic() + PATIENCE_S
        while subprocess.run([program("pg_isready"), "-q", "-d", self.admin], env={}).returncode:
            if self.process.poll() is not None or time.monotonic() > end:
                raise RuntimeError((self.folder / "log").read_text())
            time.sleep(0.05)

    def crash(self):
        """Ends all of the server's processes at once, without a checkpoint."""
        self.process.send_signal(signal.SIGQUIT)
        self.process.wait()

    def close(self):
        self.crash()
        self.reservation.close()
        shutil.rmtree(self.folder)


def main(command):
    server = Server()
    try:
        return subprocess.run(command, env={**os.environ, SWITCH: server.url}).returncode
    finally:
        server.close()


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]) if sys.argv[1:] else __doc__)
