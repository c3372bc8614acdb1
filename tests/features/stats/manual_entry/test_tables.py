"""The tables of tables.txt give what stands there, however they are saved; and both doors take them."""

import csv
import io
import os
import pathlib
import re
import subprocess
import tempfile
import unittest
import zipfile
from dataclasses import dataclass, field
from xml.sax.saxutils import escape

from features.residents import test_import as people

import ending  # noqa: E402  test_import knows where these are
from stage import ROOT, StageTest

HERE = pathlib.Path(__file__).resolve().parent
BIN = pathlib.Path(os.environ["YIZHAN_BIN"])
WIDE = str.maketrans("0123456789,.()", "０１２３４５６７８９，．（）")


@dataclass
class Table:
    name: str
    is_on_top: bool
    encoding: str = "utf-8"
    sign: str = ","
    rows: list = field(default_factory=list)
    said: dict = field(default_factory=lambda: {">": [], "!": [], "~": []})

    def saved(self):
        if self.name.endswith(".xlsx"):
            return (HERE / "samples" / self.name).read_bytes()
        return as_csv(self.rows, self.encoding, self.sign.replace("tab", "\t"))


def read_tables():
    tables = []
    for block in re.split(r"^(?=== |\+\+ )", (HERE / "tables.txt").read_text("utf-8"), flags=re.M)[1:]:
        head, *lines = re.sub(r"^#.*\n", "", block, flags=re.M).strip().split("\n")
        mark, name, *how = head.split()
        tables.append(Table(name, mark == "++", *how))
        for line in lines:
            if line[:2] in ("> ", "! ", "~ "):
                tables[-1].said[line[0]].append(line[2:])
            else:
                tables[-1].rows.append(line.split("|"))
    return tables


def as_csv(rows, encoding="utf-8", sign=",", **how):
    text = io.StringIO()
    csv.writer(text, delimiter=sign, **how).writerows(rows)
    return text.getvalue().encode(encoding)


def as_xlsx(rows):
    """What reads as a number is one, with the 17 digits that Excel writes."""
    def cell(text):
        if re.fullmatch(r"(0|[1-9]\d*)(\.\d+)?", text):
            return f"<c><v>{float(text):.17g}</v></c>"
        return f'<c t="inlineStr"><is><t>{escape(text)}</t></is></c>'
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as file:
        file.writestr("xl/workbook.xml", '<workbook xmlns:r="r"><sheet name="Sheet1" r:id="a"/></workbook>')
        file.writestr("xl/_rels/workbook.xml.rels", '<R><Relationship Id="a" Target="s.xml"/></R>')
        file.writestr("xl/s.xml", "<w>" + "".join(f"<row>{''.join(map(cell, row))}</row>" for row in rows) + "</w>")
    return packed.getvalue()


def padded(rows):
    return [row + [""] * (max(map(len, rows)) + 2 - len(row)) for row in rows]


def wide(text):
    return text.translate(WIDE) if re.fullmatch(r"[\d.,]+", text) else text


# How a table is saved again, and where row n and column n are then, from 0.
VARIANTS = {
    "gb18030, semicolons": (lambda rows: as_csv(rows, "gb18030", ";"), lambda n: n, 0),
    "UTF-16, tabs, all quoted": (lambda rows: as_csv(rows, "utf-16", "\t", quoting=csv.QUOTE_ALL), lambda n: n, 0),
    "a mark, old line ends, empty cells": (lambda rows: as_csv(padded(rows), "utf-8-sig", lineterminator="\r"), lambda n: n, 0),
    "titles": (lambda rows: as_csv([["sep="], ["某街道工作台账 2026-01-05"], ["制表日期：2026年1月"], [], *rows]), lambda n: n + 4, 0),
    "blank rows": (lambda rows: as_csv([one for row in rows for one in ([], row)]), lambda n: 2 * n + 1, 0),
    "a margin, notes": (lambda rows: as_csv([["", *row] for row in [*rows, [], ["注：2019年起口径有变"]]]), lambda n: n, 1),
    "blanks, wide digits": (lambda rows: as_csv([[f" {wide(cell)}\u3000" for cell in row] for row in rows]), lambda n: n, 0),
    "xlsx": (as_xlsx, lambda n: n, 0),
}


def short(row):
    """An amount with its months as tables.txt has them."""
    found = re.fullmatch(r"([a-z]\S*) (\d{4})-(\d\d)-01 \2-(\d\d)-\d\d (\S*) (\d+)", row)
    if not found:
        return row
    figure, year, first, last, grid, n = found.groups()
    months = "" if (first, last) == ("01", "12") else f"-{first}" if first == last else f"-{first}..{last}"
    return " ".join(filter(None, (figure, year + months, grid, n)))


class TablesTest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder = pathlib.Path(folder.name)
        subprocess.run([BIN / "yizhanctl", "load", pathlib.Path(ROOT, "kiosk-config"), "--db", cls.folder / "hub.db", "--yes"],
                       check=True, capture_output=True)

    def check(self, tables, variant="as it is", row_at=lambda n: n, margin=0):
        """tables: each with its bytes."""
        arguments = []
        for n, (table, saved) in enumerate(tables):
            (self.folder / str(n)).write_bytes(saved)
            arguments += ["-"] * (not table.is_on_top) + [self.folder / str(n)]
        told = subprocess.run([BIN / "import_tables", self.folder / "hub.db", *arguments], check=True,
                              stdout=subprocess.PIPE, encoding="utf-8").stdout.split("file\t")[1:]
        self.assertEqual(len(told), len(tables))
        before = []
        for (table, _), text in zip(tables, told):
            rows = sorted(map(short, re.findall(r"^row\t(.*)", text, re.M)))
            with self.subTest(table=table.name, variant=variant):
                self.assertNotIn("again\t", text)
                wanted = {}
                for line in table.said["!"]:
                    column, row, words = re.fullmatch(r"(?:([A-Z])(\d+) )?(.*)", line).groups()
                    is_moved = bool(table.rows)
                    cell = column and chr(ord(column) + margin * is_moved) + str(row_at(int(row) - 1) + 1 if is_moved else row)
                    wanted[cell or ""] = words
                mistakes = re.findall(r"^mistake\t(?:[^:]* )?(\w*): (.*)", text, re.M)
                self.assertCountEqual([cell for cell, _ in mistakes], wanted, text)
                for cell, words in mistakes:
                    self.assertIn(wanted[cell], words)
                for words in table.said["~"]:
                    self.assertRegex(text, "remark\t.*" + re.escape(words))
                self.assertEqual(rows, before if wanted and table.is_on_top else sorted(table.said[">"]), text)
            before = rows

    def test_as_offices_save_them(self):
        tables = read_tables()
        self.assertGreaterEqual(len(tables), 30)
        self.check([(table, table.saved()) for table in tables])

    def test_variants(self):
        for name, (save, row_at, margin) in VARIANTS.items():
            self.check([(table, save(table.rows) if table.rows else table.saved()) for table in read_tables()],
                       name, row_at, margin)


class DoorsTest(StageTest):
    begin, take, send, sign_in, preview = (getattr(people.ImportTest, name) for name in "begin take send sign_in preview".split())

    def test_doors(self):
        self.begin()
        self.assertIn("受理事项 · 2024年2月  6 件", self.take(Table("months-as-dates.xlsx", False).saved(), "--yes"))
        self.assertIn("最多导入 6000 个数", self.take("指标,2020,2021\n" + "受理事项,1,2\n" * 3001, status=1))
        head = self.sign_in("wang", "head")
        door = re.search(r'href="([^"]*/people/import[^"]*)"', head.ask("/counter/ledger/supplement/imports")[1])[1]
        self.assertIn("活动表要有", head.ask(door)[1])
        at = re.search(r'name="at" value="([^"]*)"', head.ask(door)[1])[1]
        for page in (head.ask(door)[1], self.send(head, at=at, table="指标,2020\n受理事项,x\n")):
            self.assertIn('href="/counter/ledger/supplement/imports"', page)
        page = self.send(head, plan=self.preview(head, Table("events.xlsx", False).saved()))
        for words in ("已导入", "0 个数，3 场活动", "2 个数，0 场活动"):
            self.assertIn(words, page)
        self.assertIn("包粽子", head.ask("/counter/ledger/events/month/2024-06-01")[1])
        self.assertIn("11 件", head.ask("/counter/ledger/figures/2024/one/filed")[1])


if __name__ == "__main__":
    ending.main()
