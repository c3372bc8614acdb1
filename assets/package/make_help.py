"""Makes a program's man page and bash completion from its --help.

Usage: make_help.py OUT_FOLDER PACKAGE SUMMARY [EMULATOR ...] PROGRAM

The help has the layout of src/base/options.c, or that of src/ctl/main.c if it lists commands.
"""
import gzip
import os
import re
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

OPTION = re.compile(r"^  (--[a-z0-9-]+) (\S*) +(\S.*)$", re.MULTILINE)
COMMAND = re.compile(r"^  ([a-z][a-z-]*) .*\n {6}\S", re.MULTILINE)
CHOICES = re.compile(r"[a-z][a-z-]*(?:\|[a-z][a-z-]*)+")
COMMON_OPTIONS = ("--help", "--version")


@dataclass
class Help:
    name: str
    usage: str  # the rest of the usage line after the name
    purpose: str
    options: list[tuple[str, str, str]]  # each option's name, its value or "", and its description


def run_help(command: list[str]) -> str:
    return subprocess.run([*command, "--help"], env={**os.environ, "LC_ALL": "C.UTF-8"}, check=True,
                          stdout=subprocess.PIPE, encoding="utf-8", timeout=600).stdout


def parse(name: str, text: str) -> Help:
    usage, _, rest = text.partition("\n\n")
    options = OPTION.findall(rest)
    if not usage.startswith(f"Usage: {name}") or not options:
        sys.exit(f"{name} --help: expected a usage line, a description and a list of options")
    return Help(name, usage.removeprefix(f"Usage: {name}").strip(),
                rest.partition("\n  --")[0].strip(), options)


def roff(text: str) -> str:
    """Escapes text for a man page, so that options and quotes can be copied from the page."""
    text = text.replace("\\", r"\e").replace("-", r"\-").replace("'", r"\(aq")
    text = re.sub(r"[^\x00-\x7f]", lambda found: rf"\[u{ord(found[0]):04X}]", text)
    return re.sub(r"^\.", r"\\&.", text, flags=re.MULTILINE)


def synopsis(page: Help) -> str:
    return rf"\fB{roff(page.name)}\fR {roff(page.usage)}"


def option_lines(options: list[tuple[str, str, str]]) -> list[str]:
    return [line for name, value, description in options for line in (
        ".TP", rf"\fB{roff(name)}\fR" + (rf" \fI{roff(value)}\fR" if value else ""),
        roff(description))]


def program_sections(page: Help) -> list[str]:
    return [".SH SYNOPSIS", synopsis(page), ".SH DESCRIPTION", roff(page.purpose),
            ".SH OPTIONS", *option_lines(page.options)]


def command_sections(name: str, text: str, commands: dict[str, Help]) -> list[str]:
    usage, purpose, *groups, more = text.split("\n\n")
    lines = [".SH SYNOPSIS", rf"\fB{roff(name)}\fR" + roff(usage.removeprefix(f"Usage: {name}")),
             ".SH DESCRIPTION", roff(purpose), roff(more.strip())]
    for group in groups:
        lines.append(".SH " + roff(group.partition(":\n")[0].upper()))
        for command in COMMAND.findall(group):
            page = commands[command]
            lines += [f".SS {roff(command)}", synopsis(page), ".PP", roff(page.purpose),
                      *option_lines([row for row in page.options if row[0] not in COMMON_OPTIONS])]
    return lines


def man_page(name: str, package: str, summary: str, sections: list[str]) -> str:
    return "\n".join([
        f'.TH {roff(name.upper())} 1 "" "{roff(package)}" "Yizhan manual"', ".nh", ".ad l",
        ".SH NAME", rf"{roff(name)} \- {roff(summary)}", *sections,
        ".SH SEE ALSO", "The manual is in", rf"\fI/usr/share/doc/{roff(package)}/manual\fR.", ""])


def completion_cases(page: Help, indent: str) -> str:
    """Returns a program's bash completion. Where the list of words is empty, bash completes file
    names."""
    lines = ["case $previous in"]
    lines += [f"{name}) words='{value.replace('|', ' ') if CHOICES.fullmatch(value) else ''}' ;;"
              for name, value, _ in page.options if value]
    actions = " ".join(CHOICES.findall(page.usage.partition("--")[0])).replace("|", " ")
    options = " ".join(name for name, _, _ in page.options)
    lines += [f"*) if [[ $current == -* ]]; then words='{options}'; else words='{actions}'; fi ;;",
              "esac"]
    return "".join(f"{indent}{line}\n" for line in lines)


def command_cases(commands: dict[str, Help]) -> str:
    cases = "".join(f"    {command})\n{completion_cases(page, ' ' * 8)}        ;;\n"
                    for command, page in commands.items())
    return ('    local command=${COMP_WORDS[1]}\n    ((COMP_CWORD > 1)) || command=\n'
            f"    case $command in\n    '') words='{' '.join([*commands, *COMMON_OPTIONS])}' ;;\n"
            f"{cases}    esac\n")


def completion(name: str, cases: str) -> str:
    function = "_" + name.replace("-", "_")
    return (f"# Bash completion, made from {name} --help.\n{function}() {{\n"
            f"    local current=$2 previous=$3 words=\n{cases}"
            '    mapfile -t COMPREPLY < <(compgen -W "$words" -- "$current")\n'
            f"}}\ncomplete -o default -F {function} {name}\n")


def main() -> None:
    if len(sys.argv) < 5:
        sys.exit(__doc__)
    folder, package, summary, *program = sys.argv[1:]
    name, text = Path(program[-1]).name, run_help(program)
    commands = {command: parse(f"{name} {command}", run_help([*program, command]))
                for command in COMMAND.findall(text)}
    if commands:
        sections, cases = command_sections(name, text, commands), command_cases(commands)
    else:
        page = parse(name, text)
        sections, cases = program_sections(page), completion_cases(page, " " * 4)
    Path(folder).mkdir(parents=True, exist_ok=True)
    Path(folder, name).write_text(completion(name, cases), encoding="utf-8")
    Path(folder, name + ".1.gz").write_bytes(
        gzip.compress(man_page(name, package, summary, sections).encode(), 9, mtime=0))


if __name__ == "__main__":
    main()
