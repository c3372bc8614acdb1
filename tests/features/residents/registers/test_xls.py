"""Tests that Excel 97 files and web pages are recognised by their content, and that a damaged file
is refused without a crash."""

import datetime
import io
import random
import shutil
import struct
import subprocess
import unittest

import openpyxl
import xlwt.CompoundDoc

from features.residents.registers.test_registers import BIN, Importing, read_result

HEADER = ["姓名", "住址", "电话", "出生日期"]
ZHAO = ["赵松柏", "纺机新村3栋2单元301", 13900000101]
STORED = "赵松柏|fangji 3 2 301|13900000101"
PAGE = "<table><tr><th>姓名<th>住址<th>电话&nbsp;<tr><td>赵松柏<td>纺机新村3栋2单元301<td>13900000101"


def saved(book):
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


def workbook(*rows, book=None, name="居民"):
    book = book or xlwt.Workbook()
    sheet = book.add_sheet(name)
    for y, row in enumerate(rows):
        for x, value in enumerate(row):
            sheet.write(y, x, value)
    return book


def record(kind, data):
    return struct.pack("<HH", kind, len(data)) + data


def packed(stream):
    file = io.BytesIO()
    xlwt.CompoundDoc.XlsDoc().save(file, stream)
    return file.getvalue()


def renamed(file, name):
    """Gives the workbook's stream another name in the directory of the compound file."""
    def entry(text):
        return struct.pack("<64sH", text.encode("utf-16-le"), 2 * len(text) + 2)
    before, after = file.split(entry("Workbook"))
    return before + entry(name) + after


def with_formula(result, after=b"", kind=6):
    """Returns an .xls file whose cell C2 is a formula with this cached result. xlwt cannot save a
    result, so the cell's record is inserted before the last record."""
    stream = workbook(HEADER, ZHAO[:2]).get_biff_data()
    formula = record(kind, struct.pack("<3H", 1, 2, 15) + result + bytes(8))
    return packed(stream[:-4] + formula + after + stream[-4:])


class XlsTest(Importing):
    def take(self, *tables):
        files = [self.folder / f"{n}.et" for n in range(len(tables))]
        for file, table in zip(files, tables):
            file.write_bytes(table if isinstance(table, bytes) else table.encode())
        return self.read(files)

    def check(self, said, stored, remarks=()):
        self.assertEqual(read_result(said.splitlines()[1:]),
                         {"mistakes": [], "remarks": list(remarks), "stored": sorted(stored)}, said)

    def test_what_a_clerk_sees_counts(self):
        book = workbook(HEADER, ["赵松柏"], ["钱桂香"], [], [], ["王\U00020bb7", "学府苑2-1-101"])
        book.dates_1904 = True
        sheet, struck = book.get_sheet(0), "struck_out on"
        sheet.write_merge(1, 2, 1, 1, ZHAO[1])
        sheet.write(1, 2, ZHAO[2])
        sheet.write(1, 3, datetime.date(1941, 3, 8), xlwt.easyxf(num_format_str="yyyy-m-d"))
        sheet.write(3, 0, "孙立秋", xlwt.easyxf("font: " + struck))
        sheet.write_rich_text(4, 0, [("李腊梅", xlwt.easyfont(struck))])
        sheet.write_merge(3, 4, 1, 1, "纺机新村4-1-101")
        sheet.row(5).hidden = True
        workbook(HEADER, ["周晓风", ZHAO[1]], book=book, name="旧表").get_sheet(1).visibility = 1
        said, = self.take(saved(book))
        self.check(said, [STORED + "|1941-03-08", "钱桂香|fangji 3 2 301",
                          "王\U00020bb7|xuefu 2 1 101"],
                   ["A4", "A5", "A6"])
        self.assertIn("旧表\t这张表是隐藏的", said)

    def test_formulas_give_their_result_or_are_named(self):
        number, text, error, *empty = self.take(
            with_formula(struct.pack("<d", ZHAO[2])),
            with_formula(bytes(6) + b"\xff\xff", record(0x207, b"\x0b\0\0" + b"13900000101")),
            with_formula(b"\2\0\x2a\0\0\0\xff\xff"), with_formula(bytes(8)),
            saved(workbook(HEADER, ZHAO[:2] + [xlwt.Formula("13900000100+1")])))
        self.check(number, [STORED])
        self.check(text, [STORED])
        self.assertRegex(error, "C2\t.*#N/A")
        for said in empty:
            self.assertIn("有 1 个公式没有结果，当作空格子：C2。", said)

    def test_texts_continue_over_records(self):
        book = workbook(*([f"{n}" + "长x"[n % 2] * 3001] for n in range(20)), name="说明")
        self.check(self.take(saved(workbook(HEADER, ZHAO, book=book)))[0], [STORED], ["A1"])

    def test_too_many_texts_are_announced(self):
        before, after = workbook(HEADER, ZHAO).get_biff_data().split(struct.pack("<II", 6, 6))
        self.check(self.take(packed(before + struct.pack("<II", 9, 9) + after))[0], [STORED])

    def test_a_wide_sheet_is_named_and_left_out(self):
        new = openpyxl.Workbook()
        new.active.title = "值班"
        new.active.append(range(200))
        sheet = new.create_sheet("居民")
        sheet.append(HEADER)
        sheet.append(ZHAO)
        old = workbook(HEADER, ZHAO, book=workbook(range(200), name="值班"))
        for said in self.take(saved(new), saved(old)):
            self.check(said, [STORED])
            self.assertIn("值班\t这张表超过了 128 列", said)

    def test_web_pages(self):
        whole = ('\r\n<html><meta charset="gb2312"><title>导出</title><script>a<b</script>'
                 + PAGE + "</table>")
        *plain, spans, titled, styled = self.take(
            *(whole.encode(code) for code in ("gbk", "utf-8", "utf-8-sig", "utf-16")),
            f"<table><tr><td>{PAGE}</table></td></tr></table>", whole.replace(">139", ">'139"),
            "<table><tr><td colspan=3>学府苑居民名册<tr><td>住址<td>姓名<td>电话"
            "<tr><td rowspan=3>2栋<br>1单元101<td><b>李</b>&#26757;<td>"
            '<tr><td><s>孙立秋</s>&nbsp;<tr style="DISPLAY: none"><td>钱桂香<td>="13900000102"</table>',
            f"{PAGE}</table><h2>死亡人员名单</h2>{PAGE.replace('赵', '钱')}</table>",
            "<style>.a{text-decoration:line-through}</style>" + PAGE + "</table>")
        for said in plain:
            self.check(said, [STORED])
        self.check(spans, ["李梅|xuefu 2 1 101", "钱桂香|xuefu 2 1 101|13900000102"], ["B4", "B5"])
        self.check(titled, [STORED], ["A3", "A3"])
        self.assertIn("删除线", styled)

    def test_text_that_overflows_is_not_in_the_next_column(self):
        page = PAGE.replace("&nbsp;", "<th>联系人电话<th>出生日期").replace(
            "<td>139", "<td colspan=2 style='MSO-IGNORE: colspan'>139")
        self.check(self.take(page + "<td>1941-03-08</table>")[0], [STORED + "|1941-03-08"])

    def test_a_cell_that_is_merged_over_resident_and_contact_is_named(self):
        tables, cells = [], []
        for header, row, left, named in (
                (["姓名", "住址", "电话", "联系人电话"], ZHAO + [""], 2, "D2"),
                (["姓名", "住址", "联系人电话", "电话"], ZHAO + [""], 2, "D2"),
                (["住址", "姓名", "紧急联系人", "电话"], [ZHAO[1], ZHAO[0], "", ZHAO[2]], 1, "C2")):
            old, new = workbook(header), openpyxl.Workbook()
            page = "<table><tr><th>" + "<th>".join(header) + "<tr>"
            for x, value in enumerate(row):
                if value:
                    old.get_sheet(0).write_merge(1, 1, x, x + (x == left), value)
                    page += f"<td colspan={1 + (x == left)}>{value}"
            new.active.append(header)
            new.active.append(row)
            new.active.merge_cells(None, 2, left + 1, 2, left + 2)
            tables += page + "</table>", saved(old), saved(new)
            cells += 3 * [named]
        for said, cell in zip(self.take(*tables), cells, strict=True):
            self.assertRegex(said, cell + "\t.*合并")

    def test_a_web_page_has_the_full_value_of_a_number(self):
        page = PAGE.replace("&nbsp;", "<th>出生日期").replace("<td>13900000101", "")
        cases = (("1.39E+10", 15043, "1941年3月8日", "1941-03-08"),
                 ("####", 15043, "####", "1941-03-08"),
                 ("139-0000-0101", 1941.1, "1941.10", "1941-10"),
                 ("13900000101", 1941.03, "1,941", "1941-03"))
        tables = (f'{page}<td x:num="13900000101">{phone}<td x:num="{value}">{shown}</table>'
                  for phone, value, shown, _ in cases)
        *read, unclear = self.take(*tables, page + "<td><td x:num>1941.1</table>")
        for case, said in zip(cases, read):
            self.check(said, [f"{STORED}|{case[-1]}"])
        self.assertRegex(unclear, "D2\t.*1941.1")

    def test_a_space_may_lack_its_semicolon(self):
        page = PAGE.replace("&nbsp;", "&nbsp").replace(">139", ">&nbsp139")
        self.check(self.take(page + "</table>")[0], [STORED])

    def test_the_footer_of_excel_is_no_row(self):
        said, = self.take(f"<!--[if gte mso 9]><xml>居民</xml><![endif]-->{PAGE}</td></tr>"
                          "<![if supportMisalignedColumns]><tr height=0 style='display:none'>"
                          "<td width=72></td></tr><![endif]></table>")
        self.check(said, [STORED])

    def test_cells_of_other_versions_are_read_or_refused(self):
        results = self.take(*(with_formula(struct.pack("<d", ZHAO[2]), kind=kind)
                              for kind in (0x206, 0x406, 2, 3, 4, 5, 0x7E, 0x403)))
        for said in results[:2]:
            self.check(said, [STORED])
        for said in results[2:]:
            self.assertRegex(said, "mistakes\t.*另存为.*xlsx")

    def test_every_cell_record_of_excel_97_is_read(self):
        """These are all the record types that hold a cell's value, except formulas and shared
        strings, which other tests read."""
        number, text = struct.pack("<d", ZHAO[2]), b"\x0b\0\0" + b"13900000101"
        short = struct.pack("<I", 1941 << 2 | 2)
        stream = workbook(HEADER, ZHAO[:2]).get_biff_data()
        cases = ((0x203, number, "stored.*13900000101"), (0x204, text, "stored.*13900000101"),
                 (0xD6, text + bytes(2), "stored.*13900000101"), (0x27E, short, "C2\t.*1941"),
                 (0xBD, short + b"\2\0", "C2\t.*1941"), (0x205, b"\x2a\1", "C2\t.*#N/A"))
        before = stream[:-4] + record(0x7FF0, bytes(9))
        tables = (packed(before + record(kind, struct.pack("<3H", 1, 2, 15) + value) + stream[-4:])
                  for kind, value, _ in cases)
        for (*_, expected), said in zip(cases, self.take(*tables), strict=True):
            self.assertRegex(said, expected)

    def test_the_stream_may_be_named_book(self):
        stream = workbook(HEADER, ZHAO).get_biff_data()
        excel95 = stream[:5] + b"\5" + stream[6:]
        results = self.take(*(renamed(packed(stream), name) for name in ("Book", "BOOK", "Text")),
                            renamed(packed(excel95), "Book"))
        for said in results[:2]:
            self.check(said, [STORED])
        for said in results[2:]:
            self.assertRegex(said, "mistakes\t.*另存为.*xlsx")

    def test_refusals(self):
        stream = workbook(HEADER, ZHAO).get_biff_data()
        cases = ((packed(stream)[:2000], "已损坏"), (packed(stream[:-4]), "已损坏"), (PAGE, "已损坏"),
                 ("<div>" * 300 + PAGE + "</table>", "已损坏"), ("<html>请登录</html>", "格式不对"),
                 (packed(stream[:20] + record(0x2F, bytes(6)) + stream[20:]), "密码"),
                 ("<table>" + "<tr><td>1" * 100001 + "</table>", "行太多"))
        for (_, words), said in zip(cases, self.take(*(table for table, _ in cases))):
            self.assertRegex(said, "mistakes\t.*" + words)
            self.assertNotIn("stored", said)

    def test_spoilt_records_do_not_even_crash_the_helper(self):
        stream, dice = workbook(HEADER, ZHAO).get_biff_data(), random.Random(1)
        for _ in range(30):
            spoilt = bytearray(stream)
            for at in dice.sample(range(len(stream)), 6):
                spoilt[at] = dice.choice((0, 255, dice.randrange(256)))
            done = subprocess.run([BIN / "yizhan-xls"], input=packed(bytes(spoilt)),
                                  capture_output=True)
            self.assertEqual(done.returncode, 0, done.stderr)

    def test_a_failing_helper_only_refuses_the_file(self):
        program = shutil.copy(BIN / "import_registers", self.folder)
        helper = self.folder / "yizhan-xls"
        files = self.write([PAGE + "</table>", "姓名,住址,电话\n" + ",".join(map(str, ZHAO))])
        for mode, words in ((0o700, "已损坏"), (0o600, "yizhan-xls 没能运行")):
            helper.write_text("#!/bin/sh\nkill -KILL $$\n")
            helper.chmod(mode)
            refused, following = self.read(files, program)
            self.assertIn(words, refused)
            self.check(following, [STORED])


if __name__ == "__main__":
    unittest.main()
