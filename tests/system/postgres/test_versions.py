"""Backups and restores with the newest PostgreSQL's tools, on its server and on older ones."""
import os
import subprocess
from pathlib import Path

import ending
import services
from health_table import OUTSIDE, Case, TableTest, as_it_is
from support.postgres_server import Server, create_database, program, psql

NEWEST = "postgresql"
OLDER = "postgresql=16"  # Neither Debian 12 nor Debian 13 has the tools of this PostgreSQL version.


class VersionsTest(TableTest):
    def use_tools(self, package):
        self.stage.env["PATH"] = f"{services.from_conda(package)}:{os.environ['PATH']}"

    def migrate_and_back_up(self, programs):
        """Moves a new hub to a PostgreSQL server run from `programs`, and backs it up. Returns the
        warnings that `yizhanctl migrate` printed."""
        self.use_tools(NEWEST)
        self.server = Server(programs=programs)
        self.addCleanup(self.server.close)
        self.hub = self.stage.start_hub()
        self.hub.ctl("staff", "add", "--id", "li", "--name", "李姐", "--role", "head",
                     "--all-stations")
        self.hub.stop()
        self.url = create_database(self.server.url)
        done = self.hub.ctl("migrate", "--to", self.url, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.copy = Path(self.stage.folder, "a copy.db")
        self.hub.ctl("backup", str(self.copy))
        return done.stderr

    def restore(self):
        """Checks that restoring a truncated backup leaves nothing in the database, and that the
        whole backup gives a working hub."""
        url, cut = create_database(self.server.url), self.copy.with_name("cut.db")
        Path(self.hub.db).write_text(url + "\n")
        if self.copy.read_bytes().startswith(b"PGDMP"):
            cut.write_bytes(self.copy.read_bytes())
        else:
            self.hub.ctl("unseal", str(self.copy), str(cut))
        cut.write_bytes(cut.read_bytes()[:-100])
        self.assertIn("pg_restore failed", self.hub.ctl("restore", str(cut), check=False).stderr)
        self.assertEqual(psql(url, "SELECT count(to_regnamespace('yizhan'))"), "0")
        self.hub.ctl("restore", str(self.copy))
        self.hub.start()
        self.assertIn("李姐", self.hub.ctl("staff", "list"))

    def list_cases(self):
        return [Case("pg_dump", "newer", "warning", as_it_is, "postgresql-client-16",
                     lambda: self.use_tools(OLDER), OUTSIDE)]

    def test_the_newest_server(self):
        self.assertEqual(self.migrate_and_back_up(services.from_conda(NEWEST)), "")
        self.restore()
        self.assertIn("pg_dump can read", self.read_place("doctor"))
        self.use_tools(OLDER)
        self.assertIn("version mismatch", self.find("pg_dump", "failing")["sentence"]["en"])
        self.stage.env["PATH"] = self.stage.folder
        self.assertIn("No such file", self.find("pg_dump", "failing")["sentence"]["en"])

    def test_only_newer_tools(self):
        self.assertIn("postgresql-client-16", self.migrate_and_back_up(services.from_conda(OLDER)))
        self.restore()
        self.try_case(*self.list_cases())

    def test_the_servers_own_tools_come_first_and_a_newer_dump_is_restored(self):
        self.assertEqual(self.migrate_and_back_up(None), "")
        plain = self.copy.with_name("plain.dump")
        self.hub.ctl("unseal", str(self.copy), str(plain))
        subprocess.run([program("pg_restore"), "--file=/dev/null", plain], check=True)
        subprocess.run([services.from_conda(NEWEST) / "pg_dump", "--format=custom",
                        "--schema=yizhan", "--file", self.copy, self.url], check=True)
        self.restore()


if __name__ == "__main__":
    ending.main()
