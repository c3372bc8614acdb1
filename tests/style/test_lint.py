"""The lint with the real linters, on a small repository in which findings are planted."""
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from lint import RECENT_FILES

ROOT = Path(__file__).resolve().parents[2]
NULL_READ = "int read_nothing(void)\n{\n    int *nothing = 0;\n    return *nothing;\n}\n"
# For each path: source code with a planted fault, and the name under which its linter reports that
# fault.
FINDINGS = {
    "src/a.c": (NULL_READ, "NullDereference"),
    "src/b.h": ("static inline int same(int a)\n{\n    return a - a;\n}\n", "redundant-expression"),
    "tests/c.py": ("import os\n", "F401"),
    "src/d.py": ("def untyped(a):\n    return a\n", "no-untyped-def"),
    "src/e": ("#!/bin/sh\nls $1\n", "SC2086"),
}


class LintTest(unittest.TestCase):
    def setUp(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="yz-")))
        self.root, self.build = folder / "checkout", folder
        for name in ("src", "tests"):
            (self.root / name).mkdir(parents=True)
        for name in (".clang-tidy", ".flake8"):
            shutil.copy(ROOT / name, self.root)
        (self.build / "compile_commands.json").write_text(json.dumps(
            [{"directory": str(self.root), "file": "src/a.c", "command": "cc -c src/a.c"}]))
        self.git("init")

    def git(self, *arguments):
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.invalid",
                        *arguments], cwd=self.root, check=True, capture_output=True)

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--message", "step")

    def release(self):
        self.commit()
        self.git("tag", "release")

    def lint(self, *options):
        done = subprocess.run([sys.executable, "-B", ROOT / "tests/style/lint.py", *options,
                               self.root, self.build, "release"], capture_output=True, text=True,
                              env={**os.environ, "XDG_CACHE_HOME": str(self.build)})
        return done.returncode, done.stdout + done.stderr

    def test_each_linter_fails_on_a_new_file(self):
        self.release()
        for path, (text, finding) in FINDINGS.items():
            (self.root / path).write_text(text)
            status, said = self.lint()
            self.assertEqual(status, 1, said)
            self.assertIn(finding, said)
            (self.root / path).unlink()

    def test_a_kept_result_ends_with_a_change_to_an_indirect_header(self):
        (self.root / "src/outer.h").write_text('#include "../src/inner.h"\n')
        (self.root / "src/inner.h").write_text("#define PLACE &a\n")
        self.release()
        (self.root / "src/a.c").write_text(
            '#include "outer.h"\nint get(int a) { int *place = PLACE; return *place; }\n')
        self.assertEqual(self.lint()[0], 0)
        mark, = (self.build / "yizhan-lint").iterdir()
        os.utime(mark, (1, 1))
        self.assertEqual((self.lint()[0], mark.stat().st_mtime), (0, 1))
        (self.root / "src/inner.h").write_text("#define PLACE 0\n")
        for _ in range(2):
            self.assertIn("NullDereference", self.lint()[1])

    def test_only_the_analyser_leaves_out_files_that_changed_long_ago(self):
        self.release()
        for path in ("src/a.c", "src/b.h"):
            (self.root / path).write_text(FINDINGS[path][0])
        self.commit()
        for number in range(RECENT_FILES):
            (self.root / f"src/later{number}.h").write_text("int later(void);\n")
        self.commit()
        said = self.lint("--recent")[1]
        self.assertIn("redundant-expression", said)
        self.assertNotIn("NullDereference", said)
        (self.root / "src/a.c").write_text(NULL_READ + "\n")
        self.assertIn("NullDereference", self.lint("--recent")[1])
        self.commit()
        self.assertIn("NullDereference", self.lint("--recent")[1])

    def test_a_warning_fails_also_in_an_old_header(self):
        (self.root / "src/a.c").write_text('#include "b.h"\n')
        (self.root / "src/b.h").write_text("char small = 1;\n")
        self.release()
        self.assertEqual(self.lint("--warnings")[0], 0)
        (self.root / "src/b.h").write_text("char small = 1000;\n")
        status, said = self.lint("--warnings")
        self.assertEqual(status, 1, said)
        self.assertIn("constant-conversion", said)

    def test_a_test_needs_no_types(self):
        self.release()
        (self.root / "tests/d.py").write_text(FINDINGS["src/d.py"][0])
        status, said = self.lint()
        self.assertEqual(status, 0, said)

    def test_old_files_are_exempt_also_when_moved_and_rewritten(self):
        for path, (text, _) in FINDINGS.items():
            (self.root / path).write_text(text)
        self.release()
        self.git("mv", "src", "moved")
        self.commit()
        (self.root / "moved/d.py").write_text("import sys\n")
        self.commit()
        self.git("mv", "tests/c.py", "tests/renamed.py")
        status, said = self.lint()
        self.assertEqual(status, 0, said)

        # A new file is not exempt for having the path that an old one had.
        (self.root / "src").mkdir()
        (self.root / "src/a.c").write_text(NULL_READ)
        self.assertIn("NullDereference", self.lint()[1])

    def test_without_the_history_it_fails(self):
        self.commit()
        status, said = self.lint()
        self.assertEqual(status, 1)
        self.assertIn("whole history", said)


if __name__ == "__main__":
    unittest.main()
