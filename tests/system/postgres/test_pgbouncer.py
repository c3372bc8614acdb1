"""A hub behind real PgBouncer, in both of its usual modes."""
import signal
import subprocess
from pathlib import Path

import ending
import services
from stage import free_port, wait_until
from support.postgres_server import program
from system.postgres.test_failover import FailoverScene


class PgBouncerTest(FailoverScene):
    def start_pooler(self, mode):
        folder, port = services.make_folder(self), free_port()
        settings = folder / "pgbouncer.ini"
        settings.write_text(
            f"[databases]\nhub = host=127.0.0.1 port={self.primary.port} user=yizhan\n"
            f"[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = {port}\nunix_socket_dir =\n"
            f"auth_type = any\npool_mode = {mode}\n")
        services.start(self, services.from_debian("pgbouncer", "pgbouncer"), "-q", settings,
                       stop=signal.SIGKILL)
        question = [program("pg_isready"), "-qd", f"postgresql://yizhan@127.0.0.1:{port}/hub"]
        wait_until(lambda: subprocess.run(question, check=False).returncode == 0, "PgBouncer")
        return port

    def test_session_mode_allows_a_takeover(self):
        ports = [self.start_pooler("session")]
        first, second = self.start_hub(ports), self.start_hub(ports, health=0)
        self.wait_standing_by(second)
        first.kill9()
        wait_until(lambda: self.health(second) == "ok\n", "the takeover")
        self.assertIn("a checked copy", second.ctl("backup", "copy.db"))

    def test_transaction_mode_is_named(self):
        hub = self.start_hub([self.primary.port])
        hub.stop()
        port = self.start_pooler("transaction")
        Path(hub.db).write_text(f"postgresql://yizhan@127.0.0.1:{port}/hub\n")
        said = hub.ctl("doctor", "--lang", "en", check=False).stdout
        self.assertRegex(said, "PROBLEM .*pooler in transaction mode")
        self.assertNotIn("restore", said)
        with self.assertRaisesRegex(RuntimeError, "pooler in transaction mode"):
            hub.start()
        self.assertEqual(hub.stop(), 1)


if __name__ == "__main__":
    ending.main()
