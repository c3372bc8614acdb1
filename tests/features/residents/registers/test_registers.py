"""Tests that importing each register of residents in this folder into a real database gives what
expected.txt says."""

import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
BIN = pathlib.Path(os.environ["YIZHAN_BIN"])


def run(*words):
    done = subprocess.run(words, capture_output=True, encoding="utf-8", timeout=300)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def read_expected():
    expected, tables = {}, {}
    for block in (HERE / "expected.txt").read_text("utf-8").split("\n== ")[1:]:
        name, *lines = block.strip().split("\n")
        expected[name] = {"mistakes": [], "remarks": [], "stored": []}
        for line in lines:
            kind, *cells = line.split()
            if kind in ("mistakes", "remarks"):
                expected[name][kind] = sorted(cells)
            elif kind == ">":
                tables[name] = tables.get(name, "") + line[2:] + "\n"
            else:
                expected[name]["stored"].append(line)
        expected[name]["stored"].sort()
    return expected, tables


def cells_alike(text):
    """Returns the names of the further cells that an import remark about several cells lists at its
    end, as in 格：C5, C8–C20."""
    runs = re.findall(r"([A-Z]+)(\d+)(?:–[A-Z]+(\d+))?", text.partition(" 格：")[2])
    return [f"{column}{row}" for column, first, last in runs
            for row in range(int(first), int(last or first) + 1)]


def read_result(lines):
    result = {"mistakes": [], "remarks": [], "stored": []}
    for line in lines:
        kind, label, *text = line.split("\t")
        cell = re.search(r"(?:^| )([A-Z]+\d+)$", label)
        if kind == "stored":
            result[kind].append(label.rstrip("|"))
        elif kind == "mistakes" or (cell and kind == "remarks"):
            result[kind].append(cell[1] if cell else "file")
            result[kind] += cells_alike(text[0])
    return {kind: sorted(found) for kind, found in result.items()}


# Registers without a doubtful cell. The third has a header of two rows.
GOOD = ("""纺机新村居民名册,,,,,,,,,,
序号,姓名,性别,民族,出生日期,住址,联系电话,类别,紧急联系人,联系人电话,备注
1,赵松柏,男,汉族,1941-03-08,3栋2单元301,13900000101,独居,赵立冬,13900000109,党员
合计,1人,,,,,,,,,
填表人：周晓风,,,,,,,,,,""", """\
小区,楼栋,单元,房号,户主,姓名,与户主关系,身份证号,是否低保,是否健在,户籍地址,网格员
学府苑,2,1,101,李梅,李梅,户主,990101********0020,否,是,梧桐街道,周晓风""", """\
老人姓名,家庭住址,电话,紧急联系人,
,,,姓名,电话
孙立秋,梧桐街道纺机新村3-2-302,没有手机,孙小雪,13900000109""")
UNKNOWN = "魑魅"


def spoil(table):
    """Yields copies of the CSV table with an unknown word put into one cell, as (the cell's name,
    whether its row is a header or total, the copy)."""
    rows = [line.split(",") for line in table.splitlines()]
    for y, row in enumerate(rows):
        for x, text in enumerate(row):
            for new in sorted({UNKNOWN, text + UNKNOWN, UNKNOWN + text, f"{text}（{UNKNOWN}）"}):
                lines = rows[:y] + [row[:x] + [new] + row[x + 1:]] + rows[y + 1:]
                yield (f"{chr(ord('A') + x)}{y + 1}", bool(re.search("姓名|合计", "".join(row))),
                       "\n".join(map(",".join, lines)))


class Importing(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder = pathlib.Path(folder.name)
        cls.db = cls.folder / "hub.db"
        run(BIN / "yizhanctl", "load", HERE.parents[3] / "kiosk-config", "--db", cls.db, "--yes")

    def write(self, tables):
        files = [self.folder / f"{n}.csv" for n in range(len(tables))]
        for file, table in zip(files, tables):
            file.write_text(table, "utf-8")
        return files

    def read(self, files, program=BIN / "import_registers"):
        # Each run of the program gets a fresh copy of the database, because it makes its own keys.
        copy = shutil.copy(self.db, self.folder / "copy.db")
        blocks = run(program, copy, *files).split("file\t")[1:]
        self.assertEqual(len(blocks), len(files))
        return blocks


class RegistersTest(Importing):
    def test_an_unknown_word_is_named_wherever_it_is(self):
        for block in self.read(self.write(GOOD)):
            result = read_result(block.splitlines()[1:])
            self.assertEqual((result["mistakes"], result["remarks"], len(result["stored"])),
                             ([], [], 1), block)
        cases = [case for table in GOOD for case in spoil(table)]
        blocks = self.read(self.write([table for _, _, table in cases]))
        for (cell, is_frame, table), block in zip(cases, blocks):
            with self.subTest(table):
                # If the unknown word keeps a header or total row from being recognised, the
                # import's error names another cell.
                if not (is_frame and "\nmistakes\t" in block):
                    self.assertRegex(block.partition("\n")[2], rf"\b{cell}\b")

    def test_a_line_about_this_estate_keeps_the_title(self):
        def read_below(lines, address):
            tables = [f"学府苑住户花名册,\n{line},\n姓名,住址\n李梅,{address}" for line in lines]
            return [read_result(block.splitlines()[1:]) for block in self.read(self.write(tables))]

        plain, *others = read_below(("", "本小区共 352 户", "该小区常住 900 人", "全村共 352 户",
                                     "共 352 户，小区常住 900 人", "本小区共 6 栋 352 户"), "2栋1单元501")
        self.assertEqual(len(plain["stored"]), 1)
        for result in others:
            self.assertEqual((result["mistakes"], result["stored"]), ([], plain["stored"]))
        # A title that names another estate must not be read as this estate, nor a count of
        # buildings as a building's number.
        for result in (*read_below(["阳光花园共 352 户"], "2栋1单元501"),
                       *read_below(["本小区共 2 栋"], "1单元501")):
            self.assertEqual((result["mistakes"], result["stored"]), (["B4"], []))

    def test_a_long_register_has_few_questions(self):
        rows = [f"{n},赵{chr(0x5F00 + n // 12)}松,纺机新村{n % 12 + 1}-1-101,汉,A{n},"
                + ("在外甥家" if n == 200 else "党员") for n in range(300)]
        said, = self.read(self.write(["序号,姓名,住址,民族,卷宗,备注\n" + "\n".join(rows)]))
        self.assertEqual(re.findall(r"remarks\t(\w*)", said), ["", "E2", "F202"])
        self.assertIn("还有 299 格：E3–E301", said)
        self.assertEqual(re.findall(r"doubt\t.*\t(.*)", said), ["请看 F202"])

    def test_registers(self):
        expected, tables = read_expected()
        files = sorted(HERE.glob("[0-9][0-9]-*"))
        self.assertEqual([file.name for file in files] + list(tables), list(expected))
        for name, block in zip(expected, self.read(files + self.write(list(tables.values())))):
            with self.subTest(name):
                self.assertEqual(read_result(block.splitlines()[1:]), expected[name], block)


if __name__ == "__main__":
    unittest.main()
