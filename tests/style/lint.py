"""Runs the linters on the files that were added after a release.

usage: lint.py [--recent] [--warnings] ROOT BUILD [COMMIT]

C files go to clang-tidy, Python to flake8, Python outside the tests also to mypy, and shell scripts
to shellcheck. Files that the release already had are exempt, also after they were moved. BUILD is a
configured build folder, whose compile_commands.json tells clang-tidy how each file is compiled.
clang-tidy's static analyser takes over nine tenths of the time. With --recent, it sees only the C
files that were changed last; the other checks still see every new file. With --warnings,
every C file of the build, old or new, must also be free of clang's warnings.
"""
import json
import os
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from lint_cache import CLANG_TIDY, LintCache

RELEASE = "9652cf89"
RECENT_FILES = 25
# Files are checked in batches, because starting clang-tidy takes as long as checking a file.
BATCH_FILES = 30


def git(root, *arguments):
    done = subprocess.run(["git", "-C", root, *arguments], capture_output=True, encoding="utf-8")
    if done.returncode != 0:
        sys.exit(f"lint: git {arguments[0]} failed; the lint needs a clone with its whole history\n"
                 + done.stderr)
    return [field.strip("\n") for field in done.stdout.split("\0") if field.strip("\n")]


def exempt_files(root, release):
    """Returns today's paths of the files that existed in the commit `release`, which the lint
    skips. Moves are followed commit by commit, so a file stays exempt however much it has changed
    since."""
    changes = ["-z", "--name-status", "--find-renames", "-l0", "--diff-filter=DR"]
    paths = set(git(root, "ls-tree", "-z", "-r", "--name-only", release))
    fields = iter(git(root, "log", *changes, "--reverse", "--format=", release + "..HEAD")
                  + git(root, "diff", *changes, "HEAD"))
    for status in fields:
        old = next(fields)
        new = {next(fields)} if status.startswith("R") else set()
        if old in paths:
            paths = paths - {old} | new
    return paths


def language_of(file):
    by_suffix = {".c": "c", ".h": "c", ".py": "python", ".sh": "shell"}
    if file.suffix in by_suffix:
        return by_suffix[file.suffix]
    with file.open("rb") as opened:
        interpreter = re.match(rb"#!.*\b(?:(python3)|(?:ba|da)?sh)\b", opened.readline(200))
    return None if interpreter is None else "python" if interpreter[1] else "shell"


def list_files(root):
    return git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard")


def new_files(root, release):
    """Returns the files added since the commit `release`, by language, including those that are not
    committed yet."""
    files = {"c": [], "python": [], "shell": [], None: []}
    for path in sorted(set(list_files(root)) - exempt_files(root, release)):
        if (root / path).is_file():
            files[language_of(root / path)].append(path)
    return files


def recent_files(root, release, paths):
    """Returns the most recently changed of these paths, at most RECENT_FILES. Moving a file does
    not count as a change."""
    changes = ["-z", "--name-only", "--find-renames=100%", "-l0", "--diff-filter=AM"]
    newest_first = (git(root, "ls-files", "-z", "--others", "--exclude-standard")
                    + git(root, "diff", *changes, "HEAD")
                    + git(root, "log", *changes, "--format=", release + "..HEAD"))
    return [path for path in dict.fromkeys(newest_first) if path in paths][:RECENT_FILES]


def write_distinct_commands(build, folder):
    """Writes into `folder` a compile_commands.json with one command for each file and set of
    macros, and returns the files. Otherwise clang-tidy would check a file again for each program
    that compiles it."""
    distinct = {}
    for entry in json.loads((build / "compile_commands.json").read_bytes()):
        macros = frozenset(re.findall(r" -D(\w+)", entry["command"]))
        distinct.setdefault((Path(entry["directory"], entry["file"]).resolve(), macros), entry)
    folder.mkdir(exist_ok=True)
    (folder / "compile_commands.json").write_text(
        json.dumps(list(distinct.values()), ensure_ascii=False), encoding="utf-8")
    return {file for file, _ in distinct}


def c_checks(new, analysed, compiled, database):
    """Yields each command, its files, and how many of them one process takes."""
    # A new header is checked by itself, so the findings in included headers are left out.
    tidy = [CLANG_TIDY, "--quiet", "--header-filter=^$", "-p", database]
    alone = ["--extra-arg=-Wno-unused-function", "--extra-arg=-Wno-empty-translation-unit"]
    for suffix, options in ((".c", []), (".h", alone)):
        # Some checks look for faults that need a signed char.
        command = [*tidy, "--extra-arg=-fsigned-char", *options]
        paths = [path for path in new if path.endswith(suffix)]
        yield command, [path for path in paths if path in analysed], 1
        yield ([*command, "--checks=-clang-analyzer-*"],
               [path for path in paths if path not in analysed], BATCH_FILES)
    # This run only parses the files. clang-tidy demands at least one check, so it gets one that
    # does not apply to C.
    yield ([*tidy, "--extra-arg=-Werror", "--checks=-*,clang-diagnostic-*,bugprone-use-after-move"],
           compiled, BATCH_FILES)


def c_jobs(checks, cache):
    """Yields commands for the files that have not passed before, each with the cache files that
    record its success."""
    for command, paths, size in checks:
        marks = {path: cache.find_mark([*command, path], path) for path in paths}
        due = [path for path in paths if not marks[path].exists()]
        for first in range(0, len(due), size):
            batch = due[first:first + size]
            yield command + batch, [marks[path] for path in batch]


def script_commands(files, build):
    found = []
    if files["python"]:
        found.append([sys.executable, "-m", "flake8", *files["python"]])
    if files["shell"]:
        found.append(["shellcheck", *files["shell"]])
    # Scripts import the modules beside them, so each folder is checked by itself.
    typed = [path for path in files["python"] if not path.startswith("tests/")]
    for folder in sorted({Path(path).parent for path in typed}):
        found.append([sys.executable, "-m", "mypy", "--strict", "--follow-imports=silent",
                      "--cache-dir", build / "mypy" / folder,
                      *(path for path in typed if Path(path).parent == folder)])
    return found


def main(options, root, build, release=RELEASE):
    root, build = Path(root).resolve(), Path(build).resolve()
    files, paths, database = new_files(root, release), list_files(root), build / "tidy"
    analysed = recent_files(root, release, files["c"]) if "--recent" in options else files["c"]
    built = write_distinct_commands(build, database)
    compiled = [path for path in paths
                if "--warnings" in options and path.endswith(".c") and root / path in built]
    cache = LintCache(root, build, paths)
    jobs = [(command, []) for command in script_commands(files, build)]
    jobs += c_jobs(c_checks(files["c"], analysed, compiled, database), cache)

    def run(job):
        command, marks = job
        done = subprocess.run(command, cwd=root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              encoding="utf-8", errors="replace",
                              env={**os.environ, "MYPYPATH": str(root / "src/base")})
        if done.returncode == 0:
            for mark in marks:
                cache.keep(mark)
        return done

    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        failed = [done for done in pool.map(run, jobs) if done.returncode != 0]
    for done in failed:
        print(done.stdout)
    print(f"lint: {len(files['c'])} C, {len(files['python'])} Python and {len(files['shell'])} "
          f"shell files are new; {len(analysed)} C files were analysed; "
          f"{len(failed)} checks failed")
    return 1 if failed else 0


if __name__ == "__main__":
    words = [word for word in sys.argv[1:] if word not in ("--recent", "--warnings")]
    if len(words) not in (2, 3):
        sys.exit(__doc__)
    sys.exit(main(sys.argv[1:], *words))
