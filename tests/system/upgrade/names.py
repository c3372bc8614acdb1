#!/usr/bin/env python3
"""The names on which other people's programs rely, as a source tree has them.

    names.py COMMIT

appends that release's names to names.txt, except those that an earlier release has there. It needs
the release's archive of data, but no build. A name is a pair of a scope and a word:

    webhook type, webhook field    from the manual's tables
    api SCHEMA, api METHOD PATH    from the OpenAPI file: members, parameters and MEMBER=VALUE
    report VIEW                    the columns in the release's database
    flag COMMAND                   from the tables of options, and the launcher's help
"""

import contextlib
import io
import json
import re
import sqlite3
import subprocess
import sys
import tarfile
import tempfile
import textwrap
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
RECORD = HERE / "names.txt"
LITERAL = r'"((?:[^"\\\n]|\\.)*)"'


def read_sources(folder):
    return {path: path.read_text("utf-8") for path in sorted(folder.rglob("*.[ch]"))}


def list_literals(*folders):
    return {word for folder in folders for text in read_sources(folder).values()
            for word in re.findall(LITERAL, text)}


def list_webhooks(root):
    for page in (root / "assets/manual").glob("*.md"):
        tables = r"^\| type \| sent when \|\n(.*?)\n\n.*?^\| field \| meaning \|\n(.*?)\n\n"
        for found in re.findall(tables, page.read_text("utf-8"), re.M | re.S):
            for scope, table in zip(("webhook type", "webhook field"), found):
                for cell in re.findall(r"^\|([^|]*)\|", table, re.M):
                    yield from ((scope, word) for word in re.findall(r"`(.*?)`", cell))


def list_members(schema, path=""):
    if isinstance(schema, list):
        for part in schema:
            yield from list_members(part, path)
    elif isinstance(schema, dict):
        yield from (f"{path}={value}" for value in schema.get("enum", ()))
        members = ({schema["name"]: schema.get("schema")} if "in" in schema and "name" in schema
                   else schema.get("properties", {}))
        for name, member in members.items():
            inner = f"{path}.{name}" if path else name
            yield inner
            yield from list_members(member, inner)
        if not members:
            parts = [part for key, part in schema.items() if key != "example"]
            yield from list_members(parts, path)


def list_api(root):
    for file in (root / "src").rglob("openapi.json"):
        api = json.loads(file.read_bytes())
        parts = {name: part for group in ("schemas", "parameters", "responses")
                 for name, part in api["components"].get(group, {}).items()}
        for path, methods in api["paths"].items():
            for method, operation in methods.items():
                yield "api paths", f"{method.upper()}{path}"
                parts[f"{method.upper()} {path}"] = operation
        for name, part in parts.items():
            yield from (("api " + name, member) for member in list_members(part))


def list_columns(database):
    with contextlib.closing(sqlite3.connect(database)) as db:
        return db.execute("SELECT 'report ' || substr(v.name, 8), c.name FROM sqlite_master v,"
                          " pragma_table_info(v.name) c WHERE v.name GLOB 'report_*'"
                          " AND v.type = 'view'").fetchall()


def list_declared_flags(root):
    """Yields each program's command-line options as declared in the sources. A program's definition
    is taken to use the last table of options before it in its file."""
    sources = read_sources(root / "src").values()
    macros = dict(macro for text in sources for macro in
                  re.findall(r"^#define (\w*OPTION\w*) ((?:.*\\\n)*.*)", text, re.M))
    for text in sources:
        for program in re.finditer(r'\.name = "(yizhan[a-z -]*)"[^}]*\.options = ', text):
            table = re.findall(r"struct program_option \w+\[\w*\] = (.*?\};)",
                               text[:program.start()], re.S)[-1]
            for _ in range(2):
                table = re.sub(r"\w+", lambda word: macros.get(word[0], word[0]), table)
            for flag in re.findall(r'"(--[a-z-]+)",', table):
                yield "flag " + program[1], flag


def list_launcher_flags(root):
    """Yields the launcher's options. They are in the part of a command's help that precedes its
    explanation."""
    launcher = (root / "yizhan").read_text("utf-8")
    usage = re.search(r"^usage: \./yizhan.*?^TEXT", launcher, re.M | re.S)
    for command, rest in re.findall(r"^  ([a-z]+)(.*?)(?:  |$)", usage[0], re.M):
        yield "flag ./yizhan", command
        yield from (("flag ./yizhan " + command, flag) for flag in re.findall(r"--[a-z-]+", rest))


def read_record():
    """Returns a dict from each name in the file RECORD, as (scope, name), to the release under
    which it is listed."""
    names, release = {}, None
    for line in RECORD.read_text("utf-8").splitlines():
        scope, colon, words = line.partition(": ")
        if line.startswith("release "):
            release = line.split()[1]
        elif colon and not line.startswith("#"):
            names.update({(scope, word): release for word in words.split()})
    return names


def list_names(root, database):
    return {*list_webhooks(root), *list_api(root), *list_columns(database),
            *list_declared_flags(root), *list_launcher_flags(root)}


def record(commit):
    with tempfile.TemporaryDirectory() as folder:
        tree = subprocess.check_output(["git", "-C", ROOT, "archive", commit])
        for archive in {"fileobj": io.BytesIO(tree)}, {"name": HERE / f"{commit}.tar.xz"}:
            with tarfile.open(**archive) as tar:
                tar.extractall(folder)
        new = list_names(Path(folder), Path(folder, commit, "hub.db")) - set(read_record())
    with RECORD.open("a", encoding="utf-8") as file:
        print("\nrelease", commit, file=file)
        for scope in sorted({scope for scope, _ in new}):
            words = " ".join(sorted(word for of, word in new if of == scope))
            print(textwrap.fill(words, 100, initial_indent=scope + ": ",
                                subsequent_indent=scope + ": ", break_long_words=False,
                                break_on_hyphens=False), file=file)


if __name__ == "__main__":
    record(sys.argv[1])
