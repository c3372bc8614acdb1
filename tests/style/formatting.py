"""Formats the C files: formatting.py. The style test `format` only checks them.

Each version of clang-format breaks some lines differently, so only one version will do. In a file
that the lint exempts, only the lines that have changed since BASE are formatted.
"""
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import lint

ROOT = Path(__file__).resolve().parents[2]
BASE = "eb97a5e2"  # This is the last release whose files followed an older clang-format.
COMMAND = ["clang-format-22", f"--style=file:{ROOT / '.clang-format'}"]
BATCH_FILES = 200


def find_changed_lines(root):
    """Returns the formatter's --lines option for each changed range, by file."""
    diff = subprocess.run(["git", "-C", root, "diff", "-M", "-l0", "-U0", "--no-prefix", BASE, "--",
                           "*.c", "*.h"], capture_output=True, encoding="utf-8", check=True).stdout
    changed = {}
    for part in re.split(r"^\+\+\+ ", diff, flags=re.MULTILINE)[1:]:
        changed[root / part.partition("\n")[0]] = [
            f"--lines={first}:{int(first) + int(count or 1) - 1}"
            for first, count in re.findall(r"^@@ \S+ \+(\d+)(?:,(\d+))?", part, re.MULTILINE)
            if count != "0"]
    return changed


def list_arguments(root, files):
    """Yields the arguments of each run of the formatter."""
    old, changed = set(), {}
    if (root / ".git").exists():  # The style test's own sample trees have no git history.
        old = {root / path for path in lint.exempt_files(root, lint.RELEASE)}
        changed = find_changed_lines(root)
    new = [file for file in files if file not in old]
    for first in range(0, len(new), BATCH_FILES):
        yield new[first:first + BATCH_FILES]
    yield from ([*changed[file], file] for file in files if file in old and changed.get(file))


def check(root, files, run):
    """Returns the problems that run(command) reports."""
    commands = [[*COMMAND, "--dry-run", "-Werror", *one] for one in list_arguments(root, files)]
    with ThreadPoolExecutor() as pool:
        return [problem for problems in pool.map(run, commands) for problem in problems]


if __name__ == "__main__":
    if len(sys.argv) != 1:
        sys.exit(__doc__)
    sources = [ROOT / path for path in lint.list_files(ROOT)
               if path.endswith((".c", ".h")) and (ROOT / path).exists()]
    for arguments in list_arguments(ROOT, sources):
        subprocess.run([*COMMAND, "-i", *arguments], check=True)
