"""The help of yizhanctl, and the man pages and bash completion that the build makes from it.

YIZHAN_BIN is the folder of the programs.
"""
import gzip
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

BIN = Path(os.environ["YIZHAN_BIN"]).resolve()
MADE = BIN.parent / "assets/package/help"


def run(*command, locale="C.UTF-8"):
    return subprocess.run(command, env={**os.environ, "LC_ALL": locale}, capture_output=True,
                          encoding="utf-8", timeout=600, check=False)


def complete(line):
    words = line.split(" ")
    script = ('. "$0"; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); '
              '"_${1//-/_}" "$1" "${COMP_WORDS[-1]}" "${COMP_WORDS[-2]}"; echo "${COMPREPLY[@]}"')
    done = run("bash", "-c", script, MADE / words[0], *words)
    return done.stdout.split() + done.stderr.split()


class Help(unittest.TestCase):
    def test_groups_in_both_languages(self):
        english, chinese = (run(BIN / "yizhanctl", "--help", locale=locale).stdout
                            for locale in ("C", "zh_CN.UTF-8"))
        groups = re.findall(r"^\S.*:$", english, re.MULTILINE)
        self.assertIn("Kiosks:", groups)
        self.assertEqual(len(groups), len(set(groups)), "the rows of a group must stay together")
        self.assertIn("\n备份和修复：\n  backup --db PATH FILE\n      把数据库", chinese)
        for purpose in re.findall(r"^ {6}(.*)", chinese, re.MULTILINE):
            self.assertRegex(purpose, "[一-龥]")

    def test_the_man_page_has_every_command(self):
        page = gzip.decompress((MADE / "yizhanctl.1.gz").read_bytes()).decode().replace("\\-", "-")
        listed = re.search(r"expected one of (.*)", run(BIN / "yizhanctl").stderr)[1].split(", ")
        self.assertEqual(re.findall(r"^\.SS (.*)", page, re.MULTILINE), listed)
        self.assertIn("\\fB--anew\\fR\nreplace the code", page)
        self.assertIn("\\fB--role\\fR \\fIROLE\\fR\ngreeter, officer, head, warden or viewer",
                      page)

    def test_completion(self):
        self.assertEqual(complete("yizhanctl enr"), ["enroll"])
        self.assertEqual(complete("yizhanctl staff re"), ["renew"])
        self.assertEqual(complete("yizhanctl staff add --r"), ["--role"])
        self.assertEqual(complete("yizhanctl keys --lang "), ["zh", "en"])
        self.assertEqual(complete("yizhanctl staff --db "), [])
        self.assertEqual(complete("yizhan-hub --phones o"), ["on", "off"])

    def test_only_an_installed_program_finds_the_database(self):
        self.assertIn("--db is missing", run(BIN / "yizhanctl", "status").stderr)
        with tempfile.TemporaryDirectory() as folder:
            root = Path(folder).resolve()
            for place in ("usr/lib/yizhan-hub", "etc/yizhan"):
                (root / place).mkdir(parents=True)
            program = shutil.copy(BIN / "yizhanctl", root / "usr/lib/yizhan-hub")
            self.assertIn("--db is missing", run(program, "status").stderr)
            (root / "etc/yizhan/hub.conf").touch()
            self.assertIn(f"no database at {root}/var/lib/yizhan-hub/hub.db\n",
                          run(program, "staff", "list").stderr)
            for words in (["--db", f"{root}/other.db"], [f"--db={root}/other.db"]):
                self.assertIn(f"no database at {root}/other.db",
                              run(program, "status", *words).stderr)


if __name__ == "__main__":
    unittest.main()
