"""Checks that every release has a recorded snapshot (edition) of the example content, and that the
committed file of editions matches what its script generates."""

import gzip
import pathlib
import subprocess
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / "assets/setup"))

from record_editions import PLAN, RELEASES, git, record  # noqa: E402


class EditionsTest(unittest.TestCase):
    def test_every_release_is_recorded(self):
        kept = (ROOT / "tests/system/upgrade").glob("*.tar.xz")
        self.assertCountEqual(RELEASES, [path.name.split(".")[0] for path in kept])
        self.assertIn(f"\nedition: {len(RELEASES) + 1}\n", (ROOT / PLAN).read_text("utf-8"))

    def test_the_file_comes_from_the_history(self):
        try:
            git("cat-file", "-e", RELEASES[0])
        except (OSError, subprocess.CalledProcessError):
            self.skipTest("this copy of the source has no history")
        packed = (ROOT / "assets/setup/editions.json.gz").read_bytes()
        self.assertTrue(gzip.decompress(packed) == record(RELEASES), "run record_editions.py")


if __name__ == "__main__":
    unittest.main()
