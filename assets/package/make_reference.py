"""Prints the manual's reference of commands and options, from the programs' --help.

Usage: make_reference.py BIN_FOLDER >assets/manual/commands.md

BIN_FOLDER holds yizhanctl, yizhan-hub and yizhan-kiosk. The scripts come from this checkout.
"""
import os
import re
import sys
import textwrap
from pathlib import Path

from make_help import COMMAND, COMMON_OPTIONS, OPTION, run_help

WIDTH = 110
INTRODUCTION = """\
<!-- assets/package/make_reference.py writes this page from the programs' --help. -->
# Commands and options

This page has the `--help` of the two packages' commands, except for those that only their systemd
units run. The commands of a source checkout are listed by `./yizhan help`.

本页是各个命令的 `--help`。要看中文的帮助，请运行 `YIZHAN_LANG=zh yizhanctl --help`。

- Run the commands as root. Square brackets mark an optional part, and `|` separates choices.
  An option that only a command's table lists is optional.
- **With the hub's package, leave out `--db PATH`.** The installed `yizhanctl` finds the database.
- The options of `yizhan-hub` go into `OPTIONS` in `/etc/yizhan/hub.conf`, and those of
  `yizhan-kiosk` into `OPTIONS` in `/etc/yizhan/kiosk.conf`. The systemd units already give `--db`,
  `--data` and `--content`.
- The tables leave out `--help`, `--version` and these usual options:"""
RUN_BY_UNITS = {"yizhan-kiosk-network", "yizhan-kiosk-screen", "yizhan-kiosk-update"}
USUAL_OPTIONS = [
    ("--db", "PATH", "the hub's database"),
    ("--key", "FILE", "the hub's key file (default: PATH.key)"),
    ("--lang", "zh|en", "the language of the output (default: from the locale)"),
    ("--yes", "", "do not ask for confirmation (asked only in an interactive shell)"),
    ("--dry-run", "", "show what would change, but change nothing"),
]


def escape(text: str) -> str:
    return re.sub(r"([|*<])", r"\\\1", text)


def format_options(options: list[tuple[str, str, str]]) -> str:
    rows = ["| `{}` | {} |".format(f"{name} {value}".strip().replace("|", r"\|"), escape(meaning))
            for name, value, meaning in options]
    return "\n".join(["| option | meaning |", "|---|---|", *rows]) if rows else ""


def format_block(block: str) -> str:
    """Turns a list of options into a table, and leaves a paragraph as it is."""
    if not block.startswith("  --"):
        return escape(block)
    lines = re.sub(r"\n {4,}", " ", block).splitlines()
    options = OPTION.findall("\n".join(lines))
    if len(options) != len(lines):
        sys.exit(f"expected an option and its description on each line of:\n{block}")
    return format_options([option for option in options
                           if option[0] not in COMMON_OPTIONS and option not in USUAL_OPTIONS])


def describe(level: str, program: Path, *command: str) -> list[str]:
    usage, *blocks = run_help([str(program), *command]).strip().split("\n\n")
    parts = list(filter(None, map(format_block, blocks)))
    for name in re.findall(r"^\| `(--[a-z-]+)", "\n".join(parts), re.MULTILINE):
        usage = re.sub(rf" \[{name}( [^][]*)?\]", "", usage)
    # Wraps a usage line for the manual. A line may break only before an option.
    joined = re.sub(r" (?!\[?--)", "\0", usage.removeprefix("Usage: "))
    lines = textwrap.fill(joined, WIDTH, initial_indent=" " * 4, subsequent_indent=" " * 8,
                          break_long_words=False, break_on_hyphens=False)
    return [" ".join([level, program.name, *command]), lines.replace("\0", " "), *parts]


def link(name: str) -> str:
    return f"[`{name.split()[-1]}`](#{name.replace(' ', '-')})"


def list_scripts(package: str) -> list[Path]:
    """Lists the scripts that a technician runs. The files with a suffix are systemd units."""
    files = Path(__file__).resolve().parent.glob(f"{package}/yizhan-*")
    return sorted(file for file in files if not file.suffix and file.name not in RUN_BY_UNITS)


def make_page(folder: Path) -> str:
    control = folder / "yizhanctl"
    groups = {group.partition(":\n")[0]: COMMAND.findall(group)
              for group in run_help([str(control)]).split("\n\n") if COMMAND.search(group)}
    others = {package: [folder / f"yizhan-{package}", *list_scripts(package)]
              for package in ("hub", "kiosk")}
    index = ["| subject | commands |", "|---|---|"]
    sections = []
    for title, commands in groups.items():
        links = ", ".join(link(f"yizhanctl {command}") for command in commands)
        index.append(f"| {title} | `yizhanctl` {links} |")
        sections.append(f"## {title}")
        sections += [part for command in commands for part in describe("###", control, command)]
    for package, programs in others.items():
        title = f"The {package}'s programs"
        index.append(f"| {title} | {', '.join(link(program.name) for program in programs)} |")
        sections.append(f"## {title}")
        sections += [part for program in programs for part in describe("###", program)]
    return "\n\n".join([INTRODUCTION, format_options(USUAL_OPTIONS), "\n".join(index),
                        *sections]) + "\n"


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    os.environ.pop("YIZHAN_LANG", None)
    sys.stdout.buffer.write(make_page(Path(sys.argv[1]).resolve()).encode())


if __name__ == "__main__":
    main()
