"""The lists of commands, of editable content keys and of a kiosk's fault codes are complete.

YIZHAN_BIN is the folder of the programs.
"""
import os
import re
import subprocess
import sys
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
BIN = Path(os.environ["YIZHAN_BIN"]).resolve()
GENERATOR = "assets/package/make_reference.py"
REFERENCE = "assets/manual/commands.md"
TROUBLESHOOTING = {"en": "assets/manual/troubleshooting.md",
                   "zh": "assets/manual/technicians/troubleshooting.md"}
CODE = r"\(([A-Z]\d+)\)"


def read(path):
    return (ROOT / path).read_text(encoding="utf-8")


def read_messages(lang):
    return "".join(read(path) for path in ROOT.glob(f"assets/lang/*/{lang}.po"))


class Reference(unittest.TestCase):
    maxDiff = None

    def test_the_page_is_what_the_programs_print(self):
        made = subprocess.check_output([sys.executable, "-B", ROOT / GENERATOR, BIN],
                                       encoding="utf-8", timeout=600)
        self.assertEqual(read(REFERENCE), made, f"\nRun: python3 {GENERATOR} {BIN} >{REFERENCE}")


class Keys(unittest.TestCase):
    def test_it_has_the_keys_of_both_editors_and_none_that_only_files_change(self):
        for lang in TROUBLESHOOTING:
            text = subprocess.check_output([BIN / "yizhanctl", "keys", "--lang", lang],
                                           encoding="utf-8", timeout=600)
            self.assertNotIn("(null)", text)
            sections = re.findall(r"^(\S+):\n((?: .*\n)+)", text, re.M)
            keys = [f"{section}.{key}" for section, lines in sections
                    for key in re.findall(r"^  (\S+)", lines, re.M)]
            self.assertEqual(len(keys), len(set(keys)))
            self.assertLessEqual({"station.week", "station.desk.opens", "station.confirm_phones",
                                  "series.capacity", "menus.items.name"}, set(keys))
            self.assertFalse({"station.printer", "station.id", "photos.width"} & set(keys))


class Troubleshooting(unittest.TestCase):
    def test_each_page_has_a_row_for_every_code_and_for_no_other(self):
        at_start = re.findall(r"\bfault=(\d+)", read("assets/package/kiosk/yizhan-kiosk-screen"))
        of_image = re.findall(CODE, read("assets/package/image/grub.cfg") +
                              read("assets/package/image/upkeep.py"))
        for lang, page in TROUBLESHOOTING.items():
            on_screen = re.findall(CODE, read_messages(lang))
            self.assertTrue(at_start and of_image and on_screen)
            rows = re.findall(r"^\| ([A-Z]?\d{1,2}) \|", read(page), re.MULTILINE)
            self.assertEqual(sorted(rows), sorted({*at_start, *of_image, *on_screen}), page)

    def test_each_page_quotes_every_reason_for_a_refused_enrolment(self):
        """A page may quote only the beginning of a message, up to its first punctuation mark."""
        keys = re.findall(r"case SYNC_\w+:\n.*?MSG_ENROLL_(\w+)",
                          read("src/kiosk/screens/maintenance/entrance.c"))
        self.assertIn("TOKEN_USED", keys)
        for lang, page in TROUBLESHOOTING.items():
            messages, text = read_messages(lang), read(page)
            for key in keys:
                words = re.search(rf'"enroll\.{key.lower()}"\nmsgstr "([^".:，。]+)', messages)[1]
                self.assertTrue(f"| {words}" in text, f"{page} has no row for “{words}”")


if __name__ == "__main__":
    unittest.main()
