"""Draws one-line bugs from the conditions and SQL of src/features, to measure the tests. With
--since, they come from the lines of all of src that have changed after that commit.

Every possible bug is equally likely. A seed always gives the same list for the same commit, and a
larger count continues that list. The bugs are printed as a patch for `git apply`.
"""
import argparse
import difflib
import random
import re
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

NOT_CODE = re.compile(r'''/\*.*?\*/|//[^\n]*|'(?:\\.|[^'\\])+'|"(?:\\.|[^"\\])*"''', re.S)
# These lines are not mutated. An assertion is not behaviour, and a wrong loop bound would test only
# the sanitizers.
SKIPPED_LINE = re.compile(r"\s*(#include|for \(|\w*assert\()")
SQL_WORD = re.compile(r"\b(WHERE|AND|OR|ON|WHEN|HAVING)\b")
SQL_TERM = re.compile(r"\b(?:WHERE|AND) ([\w.?]+ (?:[<>=]+ [\w.?']+|(?:NOT )?IN ?\([^()]*\)"
                      r"|IS (?:NOT )?NULL))(?= ?\"|\)| [A-Z])")
BOUNDS = {"<": "<=", "<=": "<", ">": ">=", ">=": ">"}
C_SWAPS = {"&&": "||", "||": "&&", "==": "!=", "!=": "==", **BOUNDS}
SQL_SWAPS = {"AND": "OR", "OR": "AND", "=": "<>", "<>": "=", **BOUNDS}


def swaps(text, offset, table):
    for word in re.finditer(r'[^\s"]+', text):
        if word[0] in table:
            yield offset + word.start(), offset + word.end(), table[word[0]]


def sql_bugs(source):
    for literal in NOT_CODE.finditer(source):
        first = SQL_WORD.search(literal[0])
        if not literal[0].startswith('"') or not first:
            continue
        text, offset = literal[0][first.start():], literal.start() + first.start()
        yield from swaps(text, offset, SQL_SWAPS)
        # This mutation makes an SQL condition always true. The condition's text stays, so that the
        # statement keeps its parameters.
        for term in SQL_TERM.finditer(text):
            yield offset + term.start(1), offset + term.end(1), f"({term[1]} OR 1 = 1)"


def c_bugs(source):
    code = NOT_CODE.sub(lambda found: re.sub(r".", "_", found[0]), source)
    for line in re.finditer(r".+", code):
        if SKIPPED_LINE.match(line[0]):
            continue
        yield from swaps(line[0], line.start(), C_SWAPS)
        if condition := re.search(r"\bif \((.*)\) \{", line[0]):
            start, end = (line.start() + at for at in condition.span(1))
            yield start, end, f"!({source[start:end]})"


def changed_lines(commit):
    """Returns the numbers of the new and changed lines of each file. Moving a file does not count
    as a change."""
    diff = subprocess.run(["git", "diff", "-M", "-l0", "-U0", commit, "--", "src/*.[ch]"], cwd=ROOT,
                          check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout
    changed = {}
    for name, first, count in re.findall(r"^\+\+\+ b/(.*)|^@@ \S+ \+(\d+),?(\d*)", diff, re.M):
        if name:
            lines = changed[ROOT / name] = set()
        else:
            lines.update(range(int(first), int(first) + int(count or 1)))
    return changed


def all_bugs(since):
    changed = changed_lines(since) if since else None
    for path in sorted(changed if since else (ROOT / "src/features").rglob("*.[ch]")):
        source = path.read_text(encoding="utf-8")
        for bug in sorted([*c_bugs(source), *sql_bugs(source)]):
            if not since or source.count("\n", 0, bug[0]) + 1 in changed[path]:
                yield path.relative_to(ROOT), source, *bug


def patch(path, source, start, end, wrong):
    changed = source[:start] + wrong + source[end:]
    return "".join(difflib.unified_diff(source.splitlines(True), changed.splitlines(True),
                                        f"a/{path}", f"b/{path}"))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("seed", type=int)
    parser.add_argument("--count", type=int, default=20)
    parser.add_argument("--only", type=int, nargs="+", metavar="N", help="print only these bugs")
    parser.add_argument("--since", metavar="COMMIT")
    options = parser.parse_args()
    bugs = list(all_bugs(options.since))
    random.Random(options.seed).shuffle(bugs)
    for number in options.only or range(1, options.count + 1):
        print(f"Bug {number} of {len(bugs)}\n{patch(*bugs[number - 1])}")


if __name__ == "__main__":
    main()
