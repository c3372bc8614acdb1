"""A register that LibreOffice saves as .xls gives the same people and remarks as its .xlsx."""

import datetime
import unittest

import openpyxl

from features.residents.registers.test_registers import HERE, Importing, read_result, run

IDENTITY = "99010119410308001"
IDENTITY += "10X98765432"[sum(int(d) * 2 ** (17 - n) for n, d in enumerate(IDENTITY)) % 11]


class LibreOfficeTest(Importing):
    def make(self, name, identity):
        book = openpyxl.Workbook()
        for row in (["姓名", "住址", "电话", "出生日期", "身份证号"],
                    ["赵松柏", '="纺机新村"&3&"栋2单元301"', 13900000101, None, identity],
                    ['="钱"&"桂香"', None, "=C2+1", datetime.date(1944, 10, 1)],
                    ["孙立秋", "学府苑2-1-101", "028-85550101", "=DATE(1950,1,2)"]):
            book.active.append(row)
        book.active.merge_cells("B2:B3")
        book.active["D4"].number_format = "yyyy-mm-dd"
        book.save(self.folder / name)
        return self.folder / name

    def save_as(self, ending, files):
        run("soffice", "-env:UserInstallation=" + (self.folder / "profile").as_uri(), "--headless",
            "--convert-to", ending, "--outdir", self.folder / ending, *files)
        blocks = self.read([self.folder / ending / f"{file.stem}.{ending}" for file in files])
        return [block.splitlines()[1:] for block in blocks]

    def test_both_formats_agree(self):
        # File 27 is skipped, because its stray cells lie outside the rows and columns that Excel 97
        # has.
        files = [self.make("formulas.xlsx", IDENTITY),
                 self.make("rounded.xlsx", float(IDENTITY[:17]) * 10),
                 *(file for file in sorted(HERE.parent.glob("*/*.xlsx")) if file.name[:2] != "27")]
        old, new = self.save_as("xls", files), self.save_as("xlsx", files)
        people = ["孙立秋|xuefu 2 1 101|02885550101|1950-01-02",
                  "赵松柏|fangji 3 2 301|13900000101|1941-03-08|m",
                  "钱桂香|fangji 3 2 301|13900000102|1944-10-01"]
        for lines in (old[0], *self.save_as("html", files[:1])):
            self.assertEqual(read_result(lines),
                             {"mistakes": [], "remarks": [], "stored": people}, lines)
        self.assertEqual(read_result(old[1])["mistakes"], ["E2"])
        for file, one, other in zip(files, old, new):
            with self.subTest(file.name):
                self.assertEqual(one, other)


if __name__ == "__main__":
    unittest.main()
