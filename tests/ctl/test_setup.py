"""yizhanctl setup, installed in a folder without systemd. The fleet test covers the service."""

import os
import pty
import re
import shutil
import socket
import subprocess
import threading
import time
import unittest
from pathlib import Path

import stage

PACKAGED = Path(stage.ROOT, "assets/package/hub/hub.conf").read_text("utf-8")
ANSWERS = ("--name", "周站长", "--address", "127.0.0.1")
RECOVERY_CODE = r"(?:\w{4}-){7}\w{4}"


class Setup(stage.StageTest):
    begins = None

    def setUp(self):
        self.root = Path(self.stage.folder).resolve()
        for place in ("usr/lib/yizhan-hub", "etc/yizhan", "var/lib/yizhan-hub"):
            (self.root / place).mkdir(parents=True)
        self.program = shutil.copy(Path(stage.BIN, "yizhanctl"), self.root / "usr/lib/yizhan-hub")
        self.data, self.conf = self.root / "var/lib/yizhan-hub", self.root / "etc/yizhan/hub.conf"
        self.conf.write_text(PACKAGED, "utf-8")

    def ctl(self, *words, status=0, typed=None):
        keyboard, terminal = pty.openpty()
        for end in (keyboard, terminal):
            self.addCleanup(os.close, end)
        os.write(keyboard, (typed or "").encode())
        done = subprocess.run(
            [self.program, *words], stdin=terminal if typed else subprocess.DEVNULL,
            env={**os.environ, "LC_ALL": "C.UTF-8"}, cwd=self.root, capture_output=True,
            encoding="utf-8", timeout=stage.PATIENCE_S, check=False)
        self.assertEqual(done.returncode, status, done.stderr)
        self.assertNotIn("Sanitizer", done.stderr)
        return done.stdout + done.stderr

    def state(self):
        return (self.conf.read_bytes(), (self.data / "hub.db.recovery").read_bytes(),
                self.ctl("status"), self.ctl("staff", "list"))

    def test_it_asks_and_can_be_repeated(self):
        self.conf.chmod(0o640)
        said = self.ctl("setup", "--lang", "zh", "--reserve", "[::1]", typed=" 周站长 \n127.0.0.1\n")
        self.assertRegex(said, r"\n周站长的工牌码.*\n +YZB-")
        self.assertRegex(self.ctl("address"), r"https://127.0.0.1:8443\n.*https://\[::1\]:8443\n")
        self.assertEqual(self.conf.read_text("utf-8"),
                         PACKAGED.replace(':8443"', ':8443 --counter 127.0.0.1:8444"'))
        self.assertEqual(self.conf.stat().st_mode & 0o777, 0o640)

        before = self.state()
        for words in ((), ANSWERS):
            self.assertNotRegex(self.ctl("setup", *words), "YZB-|" + RECOVERY_CODE)
        self.assertIn("yizhanctl address",
                      self.ctl("setup", "--address", "127.0.0.2", "--counter", "off", status=1))
        self.assertEqual(self.state(), before)

        self.ctl("load", stage.CONTENT)
        self.ctl("enroll", "--station", "demo")  # This makes the hub's keys.
        self.ctl("backup", "copy.db")
        self.ctl("restore", "copy.db", "--db", "new.db", "--recovery",
                 re.search(RECOVERY_CODE, said)[0])
        (self.data / "hub.db.recovery").unlink()
        self.assertRegex(self.ctl("setup"), RECOVERY_CODE)

    def test_doctor_names_what_is_left_to_do(self):
        def diagnose():
            return self.ctl("doctor", status=1)  # In this test the hub never runs, so doctor fails.

        self.ctl("setup", *ANSWERS[:3], f"https://127.0.0.1:{stage.free_port()}")
        self.assertRegex(diagnose(), "never been started.*\n.*Start the hub")
        self.ctl("load", stage.CONTENT)
        self.ctl("enroll", "--station", "demo")
        backup = self.root / "var/backups/yizhan/hub-2027-01-12.db"
        backup.parent.mkdir(parents=True)
        self.ctl("backup", backup)
        time.sleep(1.1)  # A backup's time is kept in whole seconds.
        self.ctl("recovery", "--anew")
        self.assertRegex(diagnose(), "PROBLEM No backup .* present recovery code")
        backup.unlink()
        self.assertIn("PROBLEM No backup can be found", diagnose())
        self.ctl("backup", backup.with_stem("hub-2027-01-13"))
        self.assertIn("The last backup was made", diagnose())

    def test_a_wrong_answer_changes_nothing(self):
        for words, complaint in ((ANSWERS[:2], "--address is missing"),
                                 (ANSWERS[2:], "--name is missing"),
                                 ((), "--name and --address are missing"),
                                 (("--name", "长" * 99, *ANSWERS[2:]), "--name: expected"),
                                 (("--name", " \u3000", *ANSWERS[2:]), "--name: expected"),
                                 ((*ANSWERS[:3], "here"), "“here”"),
                                 ((*ANSWERS, "--counter", "0.0.0.0:8444"), "of this machine"),
                                 ((*ANSWERS, "--counter", "127.0.0.1:443"), "from 1024 on"),
                                 ((*ANSWERS, "--backup-to", "/mnt/a:b"), "rclone remote"),
                                 ((*ANSWERS, "--backup-to", "a:b", "--db", "other.db"),
                                  "installed hub")):
            self.assertIn(complaint, self.ctl("setup", *words, status=2))
        self.assertIn("no answer", self.ctl("setup", typed="周站长\n\x04", status=1))
        self.assertIn("one line",
                      self.ctl("setup", *ANSWERS, "--backup-to", "a:b\nOPTIONS=", status=1))
        self.assertEqual((os.listdir(self.data), self.conf.read_text("utf-8")), ([], PACKAGED))

    def test_a_channel_is_tested_through_the_proxy_of_the_hub(self):
        proxy, asked = self.enterContext(socket.create_server(("127.0.0.1", 0))), []
        proxy.settimeout(stage.PATIENCE_S)

        def refuse():
            with proxy.accept()[0] as line, line.makefile("rb") as request:
                asked.append(request.readline())

        self.ctl("setup", *ANSWERS)
        self.ctl("load", stage.CONTENT)
        with subprocess.Popen([Path(stage.BIN, "yizhan-hub"), "--db", self.data / "hub.db",
                               "--listen", "127.0.0.1:0"], stdout=subprocess.PIPE) as hub:
            # The hub has made its keys once it says that it is listening.
            self.assertIn(b"listening", hub.stdout.readline())
            hub.terminate()
        self.ctl("channel", "add", "--id", "hook", "--kind", "webhook", "--url",
                 "https://hook.invalid/in")
        with self.conf.open("a") as conf:
            conf.write(f"https_proxy=http://127.0.0.1:{proxy.getsockname()[1]}\n")
        thread = threading.Thread(target=refuse)
        thread.start()
        self.ctl("channel", "test", "hook", status=1)
        thread.join()
        self.assertEqual(asked, [b"CONNECT hook.invalid:443 HTTP/1.1\r\n"])

    def test_edited_settings_are_kept(self):
        rest = '#OPTIONS="a"\nOPTIONS="old"\n%s\nOPTIONS_OLD=b'
        self.conf.write_text(
            rest % " OPTIONS='--tls=[::]:9443 --counter=127.0.0.1:9000 --phones on' ")
        self.ctl("setup", *ANSWERS)
        self.assertIn("https://127.0.0.1:9443", self.ctl("address"))
        self.assertIn("--counter=127.0.0.1:9000", self.conf.read_text())
        self.ctl("setup", "--counter", "off", "--backup-to", "nas:my backups")
        self.ctl("setup")
        self.assertEqual(self.conf.read_text(), rest % 'OPTIONS="--tls=[::]:9443 --phones on"'
                         + '\nBACKUP_TO="nas:my backups"\n')
        for text in ('OPTIONS="--phones on\n  --tls [::]:1"\n', "OPTIONS=--phones \\\non\n",
                     'OPTIONS="'):
            self.conf.write_text(text)
            self.assertIn("one line", self.ctl("setup", "--counter", "127.0.0.1:8444", status=1))
            self.assertEqual(self.conf.read_text(), text)


if __name__ == "__main__":
    unittest.main()
