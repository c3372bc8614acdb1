"""Reads the numbers of papers as an office gets them, with nothing of the programs that wrote them."""

import collections
import csv
import fractions
import re
import subprocess
import xml.etree.ElementTree
import zipfile

COLOURS = {"红": "red", "黄": "yellow", "蓝": "blue"}

# `n` is a fraction, of a share in percent; None: a dash.
Cell = collections.namedtuple("Cell", "n is_supplemented colour")
_CELL = r"(—|[0-9]+(?:\.[0-9])?)%?( ?\*)?(?: ?([红黄蓝])(?![^\s]))?"
_SHEET = "{http://schemas.openxmlformats.org/spreadsheetml/2006/main}"


def number(text):
    return None if text in ("", "—") else fractions.Fraction(text.rstrip("%"))


def read_csv(path):
    """Dictionaries by the heads of the columns."""
    with open(path, encoding="utf-8-sig", newline="") as file:
        return [{head: text.strip() for head, text in row.items()} for row in csv.DictReader(file)]


def pdf_lines(path):
    return subprocess.run(["pdftotext", "-layout", path, "-"], check=True, capture_output=True,
                          text=True).stdout.splitlines()


def split_pdf(path, title):
    """The lines before the one that is this title, and the lines from there on."""
    lines = pdf_lines(path)
    at = next((i for i, line in enumerate(lines) if line.strip() == title), len(lines))
    return lines[:at], lines[at:]


def read_lines(lines, width):
    """Each line that ends in so many numbers, as (what stands before them, cells)."""
    row = re.compile(r"\s*(\S.*?)" + (r"\s+" + _CELL) * width + r"\s*")
    for found in filter(None, map(row.fullmatch, lines)):
        parts = found.groups()
        yield parts[0], [Cell(number(parts[i]), bool(parts[i + 1]), COLOURS.get(parts[i + 2], ""))
                         for i in range(1, len(parts), 3)]


def xlsx_rows(path, number=1):
    """Of one worksheet, if there is such: texts, and for numbers cells as their format shows them."""
    with zipfile.ZipFile(path) as book:
        if f"xl/worksheets/sheet{number}.xml" not in book.namelist():
            return []
        strings, styles, sheet = (xml.etree.ElementTree.fromstring(book.read(f"xl/{name}.xml"))
                                  for name in ("sharedStrings", "styles", f"worksheets/sheet{number}"))
    texts = ["".join(one.itertext()) for one in strings]
    codes = {one.get("numFmtId"): one.get("formatCode") for one in styles.iter(_SHEET + "numFmt")}
    formats = [codes.get(one.get("numFmtId"), "") for one in styles.find(_SHEET + "cellXfs")]

    def read(cell):
        value, shown = cell.findtext(_SHEET + "v"), formats[int(cell.get("s", 0))]
        if value is None or cell.get("t") == "s":
            text = texts[int(value)] if value else ""
            return Cell(None, False, "") if text == "—" else text
        return Cell(round(fractions.Fraction(value) * (100 if "%" in shown else 1), 9), "*" in shown,
                    next((colour for word, colour in COLOURS.items() if word in shown), ""))

    return [[read(cell) for cell in row] for row in sheet.iter(_SHEET + "row")]


def read_xlsx(path, number=1):
    """Each row that has numbers, as (its texts, cells)."""
    for row in xlsx_rows(path, number):
        cells = [cell for cell in row if isinstance(cell, Cell)]
        if cells:
            yield " ".join(cell for cell in row if isinstance(cell, str)), cells
