"""Every command that a message of doctor, status or setup prints runs on an installed hub.
test_health.py shows that the remedies also cure their troubles."""

import os
import re
import shutil
import subprocess
import unittest
from pathlib import Path

import remedies
import stage
from messaging_server import MessagingServer


def read_remedies():
    texts = {}
    for lang in ("zh", "en"):
        for file in sorted(Path(stage.ROOT, "assets/lang").glob(f"*/{lang}.po")):
            for key, text in re.findall(r'msgid "((?:doctor|health|hub_setup)\..*)"\nmsgstr "(.*)"',
                                        file.read_text("utf-8")):
                subject = "group" if "channel" in key else "yizhan-hub"
                texts.setdefault(key, {})[lang] = text.replace("{1}", subject)
    return {key: text for key, text in texts.items() if remedies.find_commands(text)}


class Remedies(stage.StageTest):
    def setUp(self):
        self.root = Path(self.stage.folder).resolve()
        for place in ("usr/lib/yizhan-hub", "etc/yizhan", "var/lib/yizhan-hub",
                      "var/backups/yizhan"):
            (self.root / place).mkdir(parents=True)
        self.program = shutil.copy(Path(stage.BIN, "yizhanctl"), self.root / "usr/lib/yizhan-hub")
        shutil.copy(Path(stage.ROOT, "assets/package/hub/hub.conf"), self.root / "etc/yizhan")
        self.hub = stage.Hub(self.stage, "var/lib/yizhan-hub/hub", tls=True, counter=True)
        self.stage.hubs.append(self.hub)
        robot = self.enterContext(MessagingServer(now=self.stage.clocks.now)).add("wecom")
        (self.root / "url").write_text(robot.url)
        self.values = {"HOST:8443": self.hub.tls, "HOST:8444": self.hub.counter, "KIND": "wecom",
                       "FILE": "url", "DIR": stage.CONTENT, "REMOTE:FOLDER": "far:yizhan"}
        self.code = ""
        self.ctl("setup", "--name", "周站长", "--address", self.hub.url, "--counter", self.hub.counter)
        self.hub.start()
        self.ctl("staff", "add", "--id", "has-staff", "--name", "李姐", "--role", "head",
                 "--all-stations")
        self.ctl("channel", "add", "--id", "group", "--kind", "wecom", "--url", robot.url)
        self.back_up()

    def ctl(self, *words):
        done = subprocess.run([self.program, *words], input=self.code + "\n", cwd=self.root,
                              env={**os.environ, **self.stage.env}, capture_output=True,
                              encoding="utf-8", timeout=stage.PATIENCE_S, check=False)
        self.assertEqual(done.returncode, 0, (words, done.stdout, done.stderr))
        if code := re.search(r"(?:\w{4}-){7}\w{4}", done.stdout):
            self.code = code[0]

    def back_up(self):
        folder = self.root / "var/backups/yizhan"
        self.values["BACKUP"] = folder / f"hub-{len(os.listdir(folder))}.db"
        self.ctl("backup", self.values["BACKUP"])

    def test_each_runs_as_printed(self):
        found = read_remedies()
        self.assertGreater(len(found), 25)
        for key, remedy in found.items():
            with self.subTest(key):
                self.values["ID"] = key.partition(".")[2].replace("_", "-")
                if key == "health.keyless_do":
                    Path(self.hub.db + ".recovery").unlink()
                if key == "doctor.keys_do":
                    Path(self.hub.db + ".key").unlink()
                remedies.follow(remedy, self.hub, self.back_up, self.values, self.ctl)
                self.assertEqual(self.hub.get("/healthz")[0], 200)


if __name__ == "__main__":
    unittest.main()
