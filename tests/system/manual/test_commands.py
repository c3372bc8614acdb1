"""The command lines in the README and the manual use only commands and options that exist, and a
Chinese page has the same commands as its English original.

YIZHAN_BIN is the folder of the programs.
"""
import functools
import os
import re
import subprocess
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
BIN = Path(os.environ["YIZHAN_BIN"]).resolve()
PAGES = [ROOT / "README.md", *sorted((ROOT / "assets/manual").glob("*.md"))]
# A command line begins an indented line or a code span, and ends with it or at a comment.
COMMAND = re.compile(
    r"(?:^ {4,}|`)(yizhanctl [a-z]+|yizhan-hub|yizhan-kiosk|\./yizhan [a-z]+)(?= |`|$)([^`#\n]*)",
    re.MULTILINE)
BLOCK = re.compile(r"^```(?s:.*?)^```|^ {4,}\S.*", re.MULTILINE)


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


def code_by_section(page):
    """Yields each section's heading, its blocks' lines without comments, and its code spans."""
    for section in re.split(r"^##+ ", page.read_text(encoding="utf-8"), flags=re.MULTILINE):
        lines = "\n".join(BLOCK.findall(section)).splitlines()
        yield (section.partition("\n")[0], [line.partition("# ")[0].strip() for line in lines],
               set(re.findall(r"`([^`]+)`", BLOCK.sub("", section))))


class Commands(unittest.TestCase):
    def test_both_languages_have_the_same_commands(self):
        for name in ("install", "operate"):
            pages = (code_by_section(ROOT / f"assets/manual/{name}{end}")
                     for end in (".md", ".zh.md"))
            for (heading, lines, spans), (_, zh_lines, zh_spans) in zip(*pages, strict=True):
                with self.subTest(f"{name}: {heading}"):
                    self.assertEqual(lines, zh_lines)
                    self.assertEqual(spans, zh_spans)

    def test_commands_and_options_exist(self):
        found = [(page.name, command, rest) for page in PAGES
                 for command, rest in COMMAND.findall(page.read_text(encoding="utf-8"))]
        self.assertLessEqual({"yizhanctl restore", "yizhan-hub", "yizhan-kiosk", "./yizhan run"},
                             {command for _, command, _ in found})
        for page, command, rest in found:
            with self.subTest(f"{page}: {command}{rest}"):
                self.assertIsNotNone(usage(command), "there is no such command")
                self.assertLessEqual(set(re.findall(r"--[a-z-]+", rest)),
                                     set(re.findall(r"--[a-z-]+", usage(command))))


if __name__ == "__main__":
    unittest.main()
