"""Tests how the packages' version and changelog are derived from real git repositories, archives
and plain copies of the source."""

import gzip
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

import places
import ending
from make_images import newest_package

HISTORY = places.PACKAGE_SOURCES / "history.py"
VERSION = "0.1.0+20270103.040506"
MAINTAINER = "The project <project@example.invalid>"


class HistoryTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="yz ")))
        self.env = {"PATH": os.environ["PATH"], "HOME": str(self.folder), "TZ": "Asia/Shanghai"}
        self.source = self.folder / "source"
        (self.source / "assets/package").mkdir(parents=True)
        shutil.copy(places.PACKAGE_SOURCES / ".gitattributes", self.source / "assets/package")
        (self.source / "assets/package/archived.txt").write_text("$Format:%ct %s$\n")
        self.git("init", "-q")
        self.git("add", ".")
        self.commit("2027-01-01T23:00:00Z", "first: begin")
        self.commit("2031-01-01T00:00:00Z", "second: a clock that is ahead")
        self.commit("2027-01-03T04:05:06Z", "third: " + "a long subject " * 8)

    def git(self, *arguments, **env):
        subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.invalid",
                        *arguments],
                       cwd=self.source, env={**self.env, **env}, check=True, capture_output=True)

    def commit(self, time, subject):
        self.git("commit", "--allow-empty", "-m", subject, GIT_COMMITTER_DATE=time)

    def version(self, source, **env):
        """Returns the version, or the message of the failure."""
        done = subprocess.run([sys.executable, "-B", HISTORY, "version", source, "0.1.0"],
                              env={**self.env, **env}, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode == 0, bool(done.stdout))
        return (done.stdout or done.stderr).strip()

    def test_a_checkout_and_a_worktree(self):
        self.assertEqual(self.version(self.source), VERSION)
        self.git("worktree", "add", "../other", "HEAD~2")
        self.assertEqual(self.version(self.folder / "other"), "0.1.0+20270101.230000")

    @unittest.skipUnless(os.geteuid() == 0, "needs root")
    def test_a_checkout_of_another_user(self):
        subprocess.run(["chown", "-R", "12345", self.source], check=True)
        self.assertRaises(subprocess.CalledProcessError, self.git, "log")
        self.assertEqual(self.version(self.source), VERSION)

    def test_an_archive_inside_another_repository(self):
        self.git("archive", "--prefix=unpacked/", "--output=source.tar", "HEAD")
        subprocess.run(["tar", "-xmf", "source.tar"], cwd=self.source, check=True)
        self.commit("2028-01-01T00:00:00Z", "later")
        self.assertEqual(self.version(self.source / "unpacked"), VERSION)

    def test_no_answer_is_a_failure(self):
        self.assertIn("apt install git", self.version(self.source, PATH=str(self.folder)))
        (self.source / ".git/HEAD").unlink()
        self.assertIn("git cannot read the history", self.version(self.source))
        shutil.rmtree(self.source / ".git")
        self.assertIn("set SOURCE_DATE_EPOCH", self.version(self.source))
        self.assertIn("set SOURCE_DATE_EPOCH", self.version(self.source, SOURCE_DATE_EPOCH="today"))
        self.assertEqual(self.version(self.source, SOURCE_DATE_EPOCH="1798949106"), VERSION)

    def test_the_changelog(self):
        packed, plain = self.folder / "changelog.gz", self.folder / "changelog"
        subprocess.run([sys.executable, "-B", HISTORY, "changelog", self.source, VERSION,
                        "yizhan-hub",
                        MAINTAINER, packed], env=self.env, check=True)
        plain.write_bytes(gzip.decompress(packed.read_bytes()))
        parsed = subprocess.run(["dpkg-parsechangelog", "--file", plain, "--all", "--format",
                                 "rfc822"],
                                capture_output=True, text=True, check=True)
        self.assertEqual(parsed.stderr, "")
        newer, older = parsed.stdout.strip().split("\n\n")
        for part in ("Version: " + VERSION, "Maintainer: " + MAINTAINER, "* third", "* second",
                     "Date: Sun, 03 Jan 2027 04:05:06 +0000"):
            self.assertIn(part, newer)
        self.assertIn("Version: 0.1.0+20270101.230000", older)
        self.assertLess(max(map(len, plain.read_text().splitlines())), 81)

    def test_a_package_of_0_10_is_newer_than_one_of_0_9(self):
        names = [f"yizhan-hub_{version}_amd64.deb" for version in (
            "0.9.0+20270108.201535", "0.10.0+20270109.032354", "0.10.0+20270110.000000")]
        for name in names:
            (self.folder / name).touch()
            self.assertEqual(newest_package(self.folder, "yizhan-hub").name, name)


if __name__ == "__main__":
    ending.main()
