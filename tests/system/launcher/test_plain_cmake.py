"""CMake and ctest without the launcher. The folders are only configured, and little is compiled."""

import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

import ending
from paths import ROOT

DATA = ("YIZHAN_JIEBA_DICTIONARY", "YIZHAN_UNIHAN_READINGS", "YIZHAN_UNIHAN_VARIANTS")


def run(*command, **env):
    plain = {name: value for name, value in os.environ.items()
             if name not in ("YIZHAN_PREPARED", "CFLAGS")}
    return subprocess.run(command, env={**plain, **env}, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, check=False)


class PlainCMakeTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def try_configuring(self, *options):
        return run("cmake", "-G", "Ninja", "-S", ROOT, "-B", self.folder, *options)

    def configure(self, *options):
        done = self.try_configuring(*options)
        self.assertEqual(done.returncode, 0, done.stdout)

    def list_levels(self):
        commands = json.loads((self.folder / "compile_commands.json").read_text())
        options, = (one["command"].split() for one in commands
                    if one["file"].endswith("src/base/arena.c"))
        return [one for one in options if one.startswith(("-O", "-g"))]

    def list_enabled_tests(self, *options, **env):
        tests = json.loads(run("ctest", "--test-dir", self.folder, "--show-only=json-v1",
                               *options, **env).stdout)["tests"]
        return {test["name"] for test in tests
                if {"name": "DISABLED", "value": True} not in test.get("properties", [])}

    def test_ctest_and_the_debugger(self):
        self.configure()
        self.assertEqual(self.list_levels(), ["-O2", "-g1"])
        done = run("ctest", "--test-dir", self.folder)
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("cmake --workflow --preset test", done.stdout)

        self.configure("-DCMAKE_BUILD_TYPE=Debug", "-DYIZHAN_TESTS=ON")
        self.assertEqual(self.list_levels(), ["-O0", "-g"])
        plain = self.list_enabled_tests()
        self.assertLessEqual(self.list_enabled_tests("-LE", "^long$", YIZHAN_PREPARED="1"), plain)
        as_root = self.list_enabled_tests("-L", "^root$", YIZHAN_PREPARED="1")
        self.assertIn("machine", as_root)
        downloading = {"listening_whisper", "recogniser_install", "browser_features", "ctl_s3"}
        self.assertLessEqual(downloading, self.list_enabled_tests(YIZHAN_PREPARED="1"))
        self.assertEqual(plain & (as_root | downloading), set())

        self.configure("-DYIZHAN_DEBUGGER=OFF")  # The launcher ./yizhan passes this option too.
        self.assertEqual(self.list_levels(), ["-O1", "-g1"])

    def test_an_old_compiler_is_refused(self):
        done = self.try_configuring("-DCMAKE_C_COMPILER=/usr/bin/gcc")
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("Yizhan needs GCC 16 or Clang 22, not GNU 1", done.stdout)

    def test_the_data_files_are_named_and_can_be_replaced(self):
        done = self.try_configuring("-DYIZHAN_KIOSK=OFF",
                                    *("-D%s=/no/file" % name for name in DATA))
        self.assertNotEqual(done.returncode, 0)
        for words in (*DATA, "python3-jieba", "unicode-data", "/no/file"):
            self.assertIn(words, done.stdout)

        self.configure("-UYIZHAN_JIEBA*", "-UYIZHAN_UNIHAN*")
        cache = (self.folder / "CMakeCache.txt").read_text()
        self.assertIn("CMAKE_C_COMPILER:", cache)
        self.assertNotIn("CMAKE_CXX_COMPILER:", cache)
        found = {name: cache.split(name + ":FILEPATH=")[1].split("\n")[0] for name in DATA}
        copies = {name: shutil.copy(path, self.folder) for name, path in found.items()}
        self.configure(*("-D%s=%s" % one for one in copies.items()))
        commands = run("ninja", "-C", self.folder, "-t", "commands", "yizhan-hub").stdout
        for name in DATA:
            self.assertIn(copies[name], commands)
            self.assertNotIn(found[name], commands)


if __name__ == "__main__":
    ending.main()
