"""Finds the SQL statements in the preprocessed C sources, with their parameters' types."""
import ast
import json
import re
import shlex
import subprocess
from collections import namedtuple
from pathlib import Path

Statement = namedtuple("Statement", "file line sql types")

LITERAL = r'"(?:[^"\\\n]|\\.)*"'
TOKEN = re.compile(
    rf'''^\# (\d+) "(.*?)".*\n|'(?:[^'\\]|\\.)*'|((?:{LITERAL}(?:\s|^\#.*\n)*)+)''', re.M)
IS_SQL = re.compile(r"(SELECT|INSERT|UPDATE|DELETE|WITH|REPLACE) ")
MAY_HAVE_SQL = re.compile(
    r'\bdb_(run|query|scan|int|script)\(|"(SELECT|INSERT|UPDATE|DELETE|WITH) |_SQL\b')
TYPES = re.compile(r',((?:(?:\s|^#.*\n)*"[isbn]*")+)\s*[,)]', re.M)
MARKER = re.compile(r'^# (\d+) ".*\n', re.M)


def statements_in(file, text):
    line, counted = 0, 0
    for token in TOKEN.finditer(text):
        if token[1]:
            line, counted = int(token[1]), token.end()
        elif token[3] and IS_SQL.match(token[3], 1):
            sql = "".join(map(ast.literal_eval, re.findall(LITERAL, MARKER.sub("", token[3]))))
            given = TYPES.match(text, token.end())
            types = given and "".join(re.findall(r"[isbn]", MARKER.sub("", given[1])))
            yield Statement(file, line + text.count("\n", counted, token.start()), sql, types)


def find(root, build):
    """Yields every SQL statement in the sources. Its parameter types are None if the statement is
    stored in a C array, away from the call that runs it."""
    for entry in json.loads((Path(build) / "compile_commands.json").read_text()):
        source = Path(entry["file"])
        if source.is_relative_to(root / "src") and MAY_HAVE_SQL.search(source.read_text()):
            words = shlex.split(entry["command"])
            text = subprocess.check_output([*words[:words.index("-o")], "-E", source],
                                           cwd=entry["directory"], encoding="utf-8")
            yield from statements_in(str(source.relative_to(root / "src")), text)
