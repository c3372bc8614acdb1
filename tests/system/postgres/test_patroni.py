"""Kiosks book, and a webhook waits, while real Patroni moves the primary server."""
import json
import os
import signal
import subprocess
import tempfile
import urllib.request
from pathlib import Path

import ending
import services
from messaging_server import ACCEPT, Http, MessagingServer
from stage import BIN, PATIENCE_S, free_port, wait_until
from support.postgres_server import program, psql
from system.postgres.test_failover import FailoverScene

PACKAGES = "patroni etcd-server python3-etcd"


class Node:
    def __init__(self, test, name, etcd):
        folder = services.make_folder(test)
        self.name, self.port, self.data = name, free_port(), folder / "data"
        self.api, address = f"127.0.0.1:{free_port()}", f"127.0.0.1:{self.port}"
        self.admin = f"postgresql://admin@{address}/postgres"
        settings = folder / "patroni.yml"
        settings.write_text(json.dumps({
            "scope": "hub", "name": name, "etcd3": {"host": etcd},
            "watchdog": {"mode": "off"},
            "restapi": {"listen": self.api, "connect_address": self.api},
            "bootstrap": {
                "dcs": {"ttl": 20, "loop_wait": 2, "retry_timeout": 9, "synchronous_mode": True},
                "initdb": [{"encoding": "UTF8"}, {"auth": "trust"}, "no-sync"]},
            "postgresql": {
                "listen": address, "connect_address": address, "data_dir": str(self.data),
                "bin_dir": os.path.dirname(program("postgres")), "pgpass": str(folder / "pgpass"),
                "authentication": {"superuser": {"username": "admin"},
                                   "replication": {"username": "copier"}},
                "basebackup": {"checkpoint": "fast"},
                "parameters": {"unix_socket_directories": str(folder), "fsync": "off"}}}))
        self.process = services.start(test, services.from_debian("patroni", PACKAGES), settings)

    def ask(self, path, body=None):
        """Returns whether Patroni answers with a success."""
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            direct.open(f"http://{self.api}/{path}", body and json.dumps(body).encode(),
                        PATIENCE_S).close()
        except OSError:
            return False
        return True

    def wait_to_be(self, role):
        wait_until(lambda: self.ask(role), f"{self.name} to be {role}")

    def kill(self):
        self.process.kill()
        os.kill(int((self.data / "postmaster.pid").read_text().split()[0]), signal.SIGQUIT)


class PatroniTest(FailoverScene):
    wakes = True

    def start_database(self):
        self.etcd, peer = f"127.0.0.1:{free_port()}", f"http://127.0.0.1:{free_port()}"
        services.start(self, services.from_debian("etcd", PACKAGES), "--logger=zap",
                       "--log-level=error", f"--data-dir={services.make_folder(self)}",
                       f"--listen-client-urls=http://{self.etcd}", f"--listen-peer-urls={peer}",
                       f"--advertise-client-urls=http://{self.etcd}",
                       f"--initial-advertise-peer-urls={peer}", f"--initial-cluster=default={peer}")
        self.primary = Node(self, "east", self.etcd)
        self.primary.wait_to_be("primary")
        psql(self.primary.admin, "CREATE ROLE yizhan LOGIN; CREATE DATABASE hub OWNER yizhan")

    def survive_with_waiting_event(self, name, failure, hub, hook):
        """Causes a database failure while a webhook event is pending, and checks that the event is
        delivered afterwards. The receiver refuses it until the failure is over."""
        def fail_and_wait():
            failure()
            wait_until(lambda: Path(hub.log).read_text().count("leads now") > starts, "a new start")

        known = {one.id for one in hook.tries}
        starts = Path(hub.log).read_text().count("leads now")
        hook.usual = Http(500)
        subprocess.run([Path(BIN, "counter-visitor"), tempfile.mkdtemp(dir=self.stage.folder),
                        str(hub.port), hub.enrol(), "1", "灯不亮"], check=True, timeout=PATIENCE_S)
        event = hook.wait_for(1, lambda one: one.type == "request.filed" and one.id not in known,
                              PATIENCE_S, tries=True)[0]
        self.survive(name, fail_and_wait, [hub])
        self.assertNotIn(event.id, [message.id for message in hook.messages])
        hook.usual = ACCEPT
        # This is longer than the pause between two attempts to deliver a webhook.
        self.stage.clocks.pass_s(420)
        hook.wait_for(1, lambda message: message.id == event.id, PATIENCE_S)

    def test_a_switchover_and_a_killed_primary(self):
        first, second = self.primary, Node(self, "west", self.etcd)
        hub = self.start_hub([first.port, second.port])
        self.stage.start_kiosk(content=self.content)
        self.clerk = self.sign_in(hub)
        hook = self.enterContext(MessagingServer(now=self.stage.clocks.now)).add("webhook")
        hub.ctl("channel", "add", "--id", "city", "--kind", "webhook", "--url", hook.url,
                "--secret", hook.secret, "--station", "demo")

        def switch_over():
            self.assertTrue(first.ask("switchover", {"leader": "east", "candidate": "west"}))

        second.wait_to_be("synchronous")
        self.survive_with_waiting_event("switchover", switch_over, hub, hook)
        first.wait_to_be("synchronous")
        self.survive_with_waiting_event("primary killed", second.kill, hub, hook)
        self.assertEqual(Path(hub.log).read_text().count("has failed over"), 2)
        numbers = [row["number"] for row in hub.rows("SELECT number FROM kiosk ORDER BY number")]
        self.assertGreater(numbers[-1], numbers[-2] + 1)


if __name__ == "__main__":
    ending.main()
