"""Turns the files that the counter's pages load into a C table, and icons into another:
files.py OUT FILE…"""
import json
import pathlib
import re
import sys

TYPES = {".css": "text/css; charset=utf-8", ".js": "text/javascript; charset=utf-8"}


def shapes(path):
    """What is inside an icon, in the colours of the text around it."""
    inside = re.search(r"<svg[^>]*>(.*)</svg>", path.read_text(encoding="utf-8"), re.DOTALL)[1]
    return re.sub(r'"#\w+"', '"currentColor"', inside.replace('fill="#B9DBCC"', 'class="soft"'))


out, *names = sys.argv[1:]
parts, rows, icons = [], [], []
for number, path in enumerate(map(pathlib.Path, names)):
    if path.suffix == ".svg":
        icons.append('    {"%s", %s},\n' % (path.stem, json.dumps(shapes(path))))
        continue
    data = path.read_bytes()
    parts.append("static const char file_%d[] = {%s};\n"
                 % (number, ",".join("'\\x%02x'" % byte for byte in data)))
    rows.append('    {"%s", "%s", file_%d, sizeof file_%d},\n'
                % (path.name, TYPES[path.suffix], number, number))
pathlib.Path(out).write_text(
    '#include "hub/web/files.h"\n\n%s\nconst struct counter_file counter_files[] = {\n%s'
    "    {NULL, NULL, NULL, 0},\n};\n\nconst struct counter_icon counter_icons[] = {\n%s"
    "    {NULL, NULL},\n};\n" % ("".join(parts), "".join(rows), "".join(icons)), encoding="utf-8")
