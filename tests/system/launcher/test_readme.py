"""The README's two commands in a minimal Debian, typed by an ordinary user who has sudo.

usage: test_readme.py RELEASE
"""

import os
import pathlib
import re
import shutil
import signal
import sys
import tempfile

from checkout import PATIENCE_S, ROOT

import ending
from system.demo.probed_demo import ProbedDemoTest
from system.launcher.fresh_debian import FreshDebian, become_root


class ReadmeTest(ProbedDemoTest):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.debian = FreshDebian(self, "debian" + RELEASE, RELEASE)
        readme = (ROOT / "README.md").read_text("utf-8")
        self.commands = re.findall(r"^    (\./yizhan .*?) +#", readme, re.MULTILINE)
        self.assertEqual(len(self.commands), 2)

    def test_the_demo_books_and_prints(self):
        self.debian.run(self.commands[0] + " --build-only")
        shutil.rmtree(self.debian.clone / "build/run", ignore_errors=True)
        env = self.add_probes(self.debian.root / "mnt", self.debian.clone / "build")
        demo = self.spawn(*self.debian.as_user(self.commands[0], env))
        self.book_and_print(demo)
        os.killpg(demo.pid, signal.SIGINT)
        self.assertEqual(demo.wait(PATIENCE_S), 0)

    def test_the_quick_tests_pass(self):
        self.debian.run(self.commands[1])


if __name__ == "__main__":
    become_root()
    RELEASE = sys.argv.pop(1)
    ending.main()
