"""Makes the version and the packages' changelog from the source's history.

usage: history.py version SOURCE NUMBER
       history.py changelog SOURCE VERSION PACKAGE MAINTAINER FILE.gz

The time of the source comes from git, or from the file that `git archive` fills in. A copy that has
neither needs SOURCE_DATE_EPOCH.
"""

import gzip
import itertools
import os
import subprocess
import sys
import textwrap
from datetime import datetime, timezone
from email.utils import format_datetime
from pathlib import Path
from typing import NamedTuple

ARCHIVED = "assets/package/archived.txt"
MOST_CHANGES = 500


class Change(NamedTuple):
    time: datetime
    subject: str


def parse_change(line: str) -> Change:
    seconds, _, subject = line.strip().partition(" ")
    return Change(datetime.fromtimestamp(int(seconds), timezone.utc), subject or "No description.")


def ask_git(source: Path) -> list[Change]:
    # Returns the latest commits, read with git log. --git-dir keeps git from finding some other
    # repository above the source. It also makes git accept a checkout that another user owns, which
    # is safe because that checkout's build scripts are running anyway.
    command = ["git", "--git-dir", str(source / ".git"), "log", "--first-parent",
               "--no-show-signature",
               f"--max-count={MOST_CHANGES}", "--format=%ct %s"]
    try:
        done = subprocess.run(command, capture_output=True, encoding="utf-8", errors="replace",
                              check=False)
    except FileNotFoundError:
        sys.exit("the version comes from git, which is not installed; run: apt install git")
    if done.returncode != 0:
        sys.exit(f"git cannot read the history in {source}; repair or clone it again: "
                 + done.stderr.strip())
    return [parse_change(line) for line in done.stdout.split("\n") if line]


def read_changes(source: Path) -> list[Change]:
    """Returns the commits, beginning with the one that is checked out. Without a .git, returns one
    entry, from the file that git archive fills in or else from SOURCE_DATE_EPOCH."""
    if (source / ".git").exists():
        return ask_git(source)
    archived = (source / ARCHIVED).read_text(encoding="utf-8")
    if not archived.startswith("$"):
        return [parse_change(archived)]
    seconds = os.environ.get("SOURCE_DATE_EPOCH", "")
    if seconds.isdecimal() and len(seconds) <= 10:
        return [parse_change(seconds + " Built from a copy of the source without its history.")]
    sys.exit(f"{source} is neither a git checkout nor made by git archive, so its version is "
             "unknown; use one of those, or set SOURCE_DATE_EPOCH to the source's time in seconds "
             "since 1970")


def version_of(number: str, change: Change) -> str:
    return f"{number}+{change.time:%Y%m%d.%H%M%S}"


def changelog(changes: list[Change], version: str, package: str, maintainer: str) -> str:
    """Returns the package's changelog. It has one entry for each day, under the version of that
    day's last commit."""
    newest = changes[0].time
    # Times are capped at that of the newest commit. A commit from a machine whose clock was ahead
    # would otherwise be listed above the entry of the package's own version.
    changes = sorted((Change(min(time, newest), subject) for time, subject in changes),
                     key=lambda change: change.time, reverse=True)
    entries: list[str] = []
    for _, group in itertools.groupby(changes, lambda change: change.time.date()):
        day = list(group)
        name = version_of(version.partition("+")[0], day[0]) if entries else version
        items = "\n".join(textwrap.fill(change.subject, 78, initial_indent="  * ",
                                        subsequent_indent="    ")
                          for change in day)
        entries.append(f"{package} ({name}) unstable; urgency=medium\n\n{items}\n\n"
                       f" -- {maintainer}  {format_datetime(day[0].time)}\n")
    return "\n".join(entries)


def main(arguments: list[str]) -> None:
    match arguments:
        case ["version", source, number]:
            print(version_of(number, read_changes(Path(source))[0]))
        case ["changelog", source, version, package, maintainer, path]:
            text = changelog(read_changes(Path(source)), version, package, maintainer)
            Path(path).parent.mkdir(parents=True, exist_ok=True)
            Path(path).write_bytes(gzip.compress(text.encode(), 9, mtime=0))
            Path(path).chmod(0o644)
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main(sys.argv[1:])
