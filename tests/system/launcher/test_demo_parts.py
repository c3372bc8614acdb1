"""The parts of the demo that need no program: content merge, ESC/POS decoder, guide and phone."""

import pathlib
import re
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / "assets/demo"))

import ending  # noqa: E402
from merge import merge_folders, merge_text  # noqa: E402
from panel_phone import TEMPLATES  # noqa: E402
from slip_decoder import SlipDecoder, UnknownCommand  # noqa: E402

# A band of 16 by 2 dots, whose second row has the same bytes as the command to cut.
BAND = b"\x1dv0\x00\x02\x00\x02\x00" + b"\x80\x01\x1d\x56"
JOB = b"\x1b@" + BAND + BAND + b"\x1bd\x06\x1dVB\x18\x1bB\x02\x03"


def lines(text):
    return "".join(letter + "\n" for letter in text).encode()


class MergeTest(unittest.TestCase):
    def test_lines(self):
        for preferred, other, merged in (("aBcd", "abCd", "aBCd"), ("aBcd", "aXCd", "aBCd"),
                                         ("ad", "abCD", "aD"), ("abcdx", "Abcd", "Abcdx"),
                                         ("abxcd", "aBCd", "aBxCd"), ("abcdx", "abcdx", "abcdx")):
            self.assertEqual(merge_text(lines("abcd"), lines(preferred), lines(other)),
                             lines(merged), (preferred, other))

    def test_files(self):
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        folders = {"base": {"both.yaml": "ab", "removed.yaml": "a", "expired.yaml": "a"},
                   "edited": {"both.yaml": "Ab", "added.png": "p", "expired.yaml": "a"},
                   "target": {"both.yaml": "aB", "removed.yaml": "a", "new.yaml": "n"}}
        for folder, files in folders.items():
            (root / folder).mkdir()
            for name, text in files.items():
                (root / folder / name).write_bytes(lines(text))
        merge_folders(*(root / folder for folder in folders))
        self.assertEqual({file.name: file.read_bytes() for file in (root / "target").iterdir()},
                         {"both.yaml": lines("AB"), "added.png": lines("p"),
                          "new.yaml": lines("n")})


class GuideTest(unittest.TestCase):
    def test_the_labels_that_it_names_are_on_a_screen(self):
        guide = (ROOT / "assets/demo/page/panels/guide.js").read_text(encoding="utf-8")
        labels = re.findall(r"\*([^*\n]+)\*", guide)
        self.assertGreater(len(labels), 10)
        files = [*ROOT.glob("assets/lang/**/*.po"), ROOT / "kiosk-config/requests.yaml",
                 ROOT / "kiosk-config/demo/menus.yaml"]
        texts = "".join(file.read_text(encoding="utf-8") for file in files)
        own = "".join((ROOT / "assets/demo/page/panels" / name).read_text(encoding="utf-8")
                      for name in ("links.js", "network.js"))
        labels = [label for label in labels if '"%s"' % label not in own]
        self.assertEqual([label for label in labels if not re.search(
            r'(msgstr|zh:|en:) "?%s( \(\{1\}\))?[",}]' % re.escape(label), texts)], [])


class PhoneTest(unittest.TestCase):
    def test_the_wording_is_the_manuals(self):
        manual = (ROOT / "assets/manual/technicians/messages.md").read_text(encoding="utf-8")
        wordings = dict(re.findall(r"^\| `(\w+)` \| [^|]+ \| `(.+)` \|$", manual, re.MULTILINE))
        # The demo has no template for the SMS that verifies a phone number, because it sends none.
        del wordings["phone_code"]
        self.assertEqual(TEMPLATES, wordings)


class DecoderTest(unittest.TestCase):
    def test_bytes_come_one_by_one(self):
        asked = []
        decoder = SlipDecoder(lambda: asked.append(True))
        for byte in b"\x10\x04\x01" + JOB + JOB:
            decoder.feed(bytes([byte]))
        first, second = decoder.take_slips()
        self.assertEqual((first, first.width, first.height, asked), (second, 16, 4, [True]))
        self.assertEqual(first.grey()[:16], b"\x00" + b"\xff" * 14 + b"\x00")

    def test_half_a_job_is_not_finished(self):
        decoder = SlipDecoder()
        decoder.feed(JOB + JOB[:20])
        self.assertEqual(len(decoder.take_slips()), 1)
        rest = SlipDecoder()
        rest.feed((JOB + JOB)[decoder.finished_bytes:])
        self.assertEqual([slip.height for slip in rest.take_slips()], [4])

    def test_other_bytes_are_refused(self):
        for data in (b"GET /", BAND + b"\x1dv0\x00\x01\x00\x01\x00\xff"):
            self.assertRaises(UnknownCommand, SlipDecoder().feed, data)


if __name__ == "__main__":
    ending.main()
