"""The command lines in the README and the manual use only commands and options that exist.

YIZHAN_BIN is the folder of the programs.
"""
import functools
import os
import re
import subprocess
import unittest
from pathlib import Path

import tutorial

ROOT = Path(__file__).resolve().parents[3]
BIN = Path(os.environ["YIZHAN_BIN"]).resolve()
MANUAL = ROOT / "assets/manual"
PAGES = [ROOT / "README.md", *sorted(MANUAL.rglob("*.md"))]
# Matches a command line in the manual. It begins a line or a code span, and ends with that line or
# span, or at a comment.
COMMAND = re.compile(
    r"(?:^ *|`)(yizhanctl [a-z]+|yizhan-hub|yizhan-kiosk|\./yizhan [a-z]+)(?= |`|$)([^`#\n]*)",
    re.MULTILINE)


@functools.cache
def usage(command):
    """Returns the help text of a command, or None if the command does not exist."""
    program, *subcommand = command.split()
    if program == "./yizhan":
        text = subprocess.check_output([ROOT / "yizhan", "help"], encoding="utf-8", timeout=600)
        entry = re.search(rf"^  {subcommand[0]}\b.*(?:\n {{3,}}.*)*", text, re.MULTILINE)
        return entry and entry[0]
    done = subprocess.run([BIN / program, *subcommand, "--help"], capture_output=True,
                          encoding="utf-8", timeout=600, check=False)
    return done.stdout if done.returncode == 0 else None


class Commands(unittest.TestCase):
    def test_both_languages_install_with_the_same_commands(self):
        """tests/system/fleet runs the English tutorial's commands, so the Chinese tutorial only has
        to have the same ones."""
        english, chinese = ([command for command, _ in tutorial.read_commands(lang)]
                            for lang in ("en", "zh"))
        self.assertEqual(english.count("reboot"), 2)
        self.assertEqual(chinese, english)

    def test_both_languages_upgrade_the_hub_with_the_same_commands(self):
        english, chinese = (
            re.search(rf"\n## {heading}\n(?s:.*?)((?:\n {{4}}.*)+)",
                      (MANUAL / page).read_text("utf-8"))[1]
            for page, heading in (("backup.md", "Upgrade"), ("technicians/updates.md", "升级服务器")))
        self.assertRegex(english, "(?s)yizhan-backup.*apt install.*doctor")
        self.assertEqual(chinese, english)

    def test_commands_and_options_exist(self):
        found = [(page.relative_to(ROOT), command, rest) for page in PAGES
                 for command, rest in COMMAND.findall(page.read_text(encoding="utf-8"))]
        self.assertLessEqual({"yizhanctl restore", "yizhan-hub", "yizhan-kiosk", "./yizhan run"},
                             {command for _, command, _ in found})
        self.assertLessEqual({"manual", "editors", "technicians"},
                             {page.parent.name for page, _, _ in found})
        for page, command, rest in found:
            with self.subTest(f"{page}: {command}{rest}"):
                self.assertIsNotNone(usage(command), "there is no such command")
                self.assertLessEqual(set(re.findall(r"--[a-z-]+", rest)),
                                     set(re.findall(r"--[a-z-]+", usage(command))))


if __name__ == "__main__":
    unittest.main()
