"""The commands of the tutorial, and the output that it shows for each."""

import pathlib
import re

MANUAL = pathlib.Path(__file__).resolve().parents[3] / "assets/manual"
PAGES = {"en": MANUAL / "tutorial.md", "zh": MANUAL / "technicians/tutorial.md"}
# These differ on every run: a badge, a recovery code, a station's id, and any other number.
VARYING = re.compile(r"YZB-\S+|(?:\w{4}-){7}\w{4}|\bs[0-9a-f]{4}\b|[-+]?\d+", re.ASCII)
# Matches the terminal escape sequences with which apt draws its progress bar.
ESCAPE = re.compile(r"\x1b(?:\[[\d;?]*[A-Za-z]|[78])")


def read_commands(lang):
    """Returns each line of the `sh` blocks, with the lines of the `text` blocks that follow it."""
    commands = []
    for kind, block in re.findall(r"^```(\w*)\n(.*?)^```", PAGES[lang].read_text(encoding="utf-8"),
                                  re.MULTILINE | re.DOTALL):
        if kind == "sh":
            commands += [(line, []) for line in block.splitlines()]
        else:
            commands[-1][1].extend(block.splitlines())
    return commands


def mask(line):
    return " ".join(VARYING.sub("#", line.strip()).split())


def find_missing(shown, printed):
    """Returns the first of the tutorial's output lines, `shown`, that does not occur in order in
    the real output, `printed`, or None. A line with only an ellipsis marks an omission."""
    rest = map(mask, ESCAPE.sub("", printed).splitlines())
    return next((line for line in shown if line not in ("", "…") and mask(line) not in rest), None)
