"""Tests that importing a list of errands publishes no guess: it asks about, flags or refuses
whatever it cannot read."""

import io
import itertools
import json
import os
import pathlib
import subprocess
import tempfile
import unittest
import zipfile

import openpyxl

from errand_lists import write_csv

SAMPLES = pathlib.Path(__file__).resolve().parent / "samples"
HEAD = ("事项名称", "申请材料", "办理地点", "办理时间", "咨询电话", "服务对象", "办理时限", "收费标准")
KEYS = ("name", "bring", "where", "when", "phone", "whom", "takes", "cost")
ROWS = (("高龄津贴申请", "身份证", "一楼1号窗口", "周一至周五9:00-17:00", "0000-5550101", "本街道户籍老人",
         "15个工作日", "不收费"),
        ("居住登记", "租房合同", "石桥巷6号警务室", "周二上午", "5550102", "外来务工人员", "当场办结", "20元/张"),
        ("失业登记", "社保卡", "便民服务大厅", "工作日8:30-12:00", "12333", "无业居民", "3天", "免费"),
        ("生育登记", "结婚证", "社区服务站", "全天", "13900000101", "辖区内的夫妻", "一个月", "工本费5元"))
GOOD = [dict(zip(KEYS, row)) for row in ROWS]


def sample(number):
    return next(SAMPLES.glob(f"{number:02}-*")).read_bytes()


def read_all(tables, answers=None):
    with tempfile.TemporaryDirectory() as folder:
        files = [pathlib.Path(folder, str(number)) for number in range(len(tables))]
        for file, table in zip(files, tables):
            file.write_bytes(table if isinstance(table, bytes) else write_csv(table))
        said = subprocess.run(
            [pathlib.Path(os.environ["YIZHAN_BIN"], "read_errands"),
             *(f"{name}={answer}" for name, answer in (answers or {}).items()), *files],
            capture_output=True, encoding="utf-8", timeout=120, check=True).stdout
    return json.loads("[" + said.replace("\n}\n{", "\n},{") + "]")


def read(table, answers=None):
    return read_all([table], answers)[0]


def list_open(result):
    return [question["id"] for question in result["questions"] if not question["answer"]]


def pick(rows, *keys):
    return [tuple(row.get(key) for key in keys) for row in rows]


def with_first(**cells):
    return [HEAD, tuple((GOOD[0] | cells).values()), *ROWS[1:]]


class Samples(unittest.TestCase):
    def test_the_five_examples_need_no_answer(self):
        results = read_all([sample(number) for number in range(1, 6)])
        self.assertEqual([(len(one["published"]), one["left_out"], one["questions"])
                          for one in results], [(count, [], []) for count in (9, 8, 4, 8, 8)])

    def test_cards_and_columns_are_refused_with_a_cell(self):
        cards, columns = read_all([sample(6), list(zip(HEAD, *ROWS))])
        self.assertIn("A3 写的是“办理对象”", cards["failure"])
        self.assertIn("A2 写的是“申请材料”", columns["failure"])

    def test_a_web_page(self):
        waiting = read(sample(7))
        self.assertEqual((list_open(waiting), waiting["published"]),
                         (["column.0.1", "column.0.3", "column.0.4"], []))
        answers = {"column.0.1": "name", "column.0.3": "where", "column.0.4": "phone"}
        self.assertEqual(read(sample(7), answers)["published"], [])
        result = read(sample(7), answers | {"mixed.0.4": "yes"})
        self.assertEqual(pick(result["published"], "name", "topic", "bring", "phone"), [
            ("助餐卡办理", "养老服务", "身份证\n社保卡", "0000-5550161"),
            ("适老化改造申请", "养老服务", "身份证\n房产证&房主同意书", "0000-5550161"),
            ("长护险评估申请", "养老服务", "社保卡\n近半年病历", "0000-5550162"),
            ("骑手入会登记", "新就业群体服务", "身份证\n接单软件个人页面", "0000-5550163"),
            ("健康证体检预约", "新就业群体服务", "身份证", "0000-5550164"),
            ("欠薪调解", "新就业群体服务", None, "0000-5550165"),
            ("居住证明", "证明", "身份证\n租房合同（自有住房的带房产证）", "0000-5550161"),
            ("无犯罪记录证明", "证明", "身份证", "0000-5550166")])
        self.assertEqual(result["published"][-1]["where"], "社区不再出具，请到荷塘派出所办理")

    def test_a_platforms_export(self):
        self.assertEqual(list_open(read(sample(8))), ["column.0.3", "column.0.12"])
        result = read(sample(8), {"column.0.3": "name", "column.0.12": "bring"})
        self.assertEqual(pick(result["published"], "name", "bring", "phone", "takes", "cost"), [
            ("特困人员认定", "身份证\n户口簿\n核对授权书", "0000-5550171", "15个工作日", "不收费"),
            ("社会保障卡补领", "身份证", "0000-5550172", "5个工作日", "要收费\n收费标准：20元/张"),
            ("公租房租赁补贴申请", "身份证\n租房合同\n收入申报表", "0000-5550175", "45个自然日", "不收费"),
            ("亲属关系证明", "户口簿", "0000-5550174", "1个工作日", "不收费"),
            ("独生子女父母奖励申请", "身份证\n光荣证\n银行卡", "0000-5550173", "10个工作日", "不收费")])
        self.assertEqual(pick(result["left_out"], "name", "takes"),
                         [("流动人口婚育证明", "3个工作日"), ("生育登记", "即办"), ("生育登记", "即办")])
        self.assertIn("Q4 写着“已取消”", result["left_out"][0]["doubts"][0])

    def test_counters_and_a_starred_period(self):
        result = read(sample(9), {"column.0.1": "none", "column.0.6": "none", "column.0.7": "takes",
                                  "line.0.11": "marked", "line.0.11.2": "where"})
        self.assertEqual((len(result["published"]), result["left_out"]), (8, []))
        hall = "以上事项均在望溪东路6号政务服务大厅办理，工作日8:30-17:30。"
        self.assertEqual(pick(result["published"][4:6], "where", "takes", "note"), [
            (f"窗口：B01\n{hall}", "1个工作日", None),
            (f"窗口：B01\n{hall}", "20个工作日", "时限不含资金拨付时间。")])

    def test_a_revised_list(self):
        result = read(sample(10), {"column.0.2": "whom", "column.0.8": "note",
                                   "line.0.16": "ignore", "line.0.16.2": "where"})
        self.assertEqual([one["name"] for one in result["left_out"]], [
            "医疗费手工报销", "纸质医疗证换发", "再生育审批", "居民停车认证", "个体工商户登记"])
        self.assertIn("E5 里有划掉的字", result["left_out"][0]["doubts"][0])
        self.assertEqual(pick(result["published"][:1], "where", "note"),
                         [("窗口：1号\n大厅地址：云杉大街52号；工作日9:00-17:00，午间不休。", None)])

    def test_parts_keep_their_heading_and_footnotes_go_to_their_marks(self):
        result = read(sample(11), {
            "column.0.3": "bring", "mixed.0.3": "yes", "column.0.8": "none", "column.1.0": "none",
            "column.1.1": "none", "line.0.12": "marked", "line.0.13": "marked",
            "line.0.14": "ignore"})
        self.assertEqual(pick(result["published"], "name", "note"), [
            ("老年人服务：养老服务补贴", None),
            ("老年人服务：紧急呼叫器安装", "设备免费，需交押金100元；其余事项不收费。"),
            ("社会保障卡申领", None), ("社会保障卡密码重置", None),
            ("房屋租赁备案", "委托他人办理的，另需授权委托书。"), ("政府信息公开申请", None), ("兵役登记", None)])
        self.assertEqual(result["published"][3]["bring"], "持卡人本人持身份证、社保卡办理")
        self.assertEqual(result["left_out"], [])


class Cells(unittest.TestCase):
    maxDiff = None

    def check_doubted(self, cases):
        """Checks that the import leaves out a faulty errand and names the cell. Each case is a
        spreadsheet cell's name, such as B2, and a table whose first errand has a fault in that
        cell."""
        for (cell, table), result in zip(cases, read_all([table for _, table in cases])):
            with self.subTest(table[1]):
                self.assertEqual(result["published"], GOOD[1:])
                self.assertRegex(str(result["left_out"][0]["doubts"]), cell)

    def test_a_good_table_is_published_as_it_is(self):
        self.assertEqual(read([HEAD, *ROWS])["published"], GOOD)

    def test_no_row_with_two_swapped_or_shifted_cells_is_published(self):
        cases = [(f"[{chr(65 + a)}{chr(65 + b)}]2",
                  with_first(**{KEYS[a]: ROWS[0][b], KEYS[b]: ROWS[0][a]}))
                 for a, b in itertools.combinations(range(len(KEYS)), 2)]
        cases += [("[A-H]2", [HEAD, ROWS[0][:at] + ROWS[0][at + 1:], *ROWS[1:]])
                  for at in range(len(KEYS) - 1)]
        self.check_doubted(cases)

    def test_no_table_with_two_swapped_headings_is_published(self):
        def swap(a, b):
            return [HEAD[{a: b, b: a}.get(at, at)] for at in range(len(HEAD))]
        tables = [[swap(*pair), *ROWS] for pair in itertools.combinations(range(len(HEAD)), 2)]
        for table, result in zip(tables, read_all(tables)):
            self.assertEqual(result["published"], [], table[0])

    def test_a_cell_that_is_unclear_is_named(self):
        unclear = {"name": ("办理地点", "低保申请\n临时救助", "低保（已取消）", "以上事项均可代办"),
                   "bring": ("同第3项", "见附件2", "身份证 电话：5550188", "待核实"),
                   "where": ("一楼大厅 0000-5550188", "一楼大厅（9:00-17:00）", "已搬到二楼", "王主任"),
                   "when": ("5个工作日", "46054"),
                   "phone": ("1055501000", "2155501000", "555010", "小禾 5550188", "2026-11-20",
                             "咨询5550101 投诉5550199", "1.38001E+10"),
                   "takes": ("0个工作日", "每年3月31日前", "尽快"), "cost": ("20", "身份证")}
        self.check_doubted([(f"{chr(65 + KEYS.index(key))}2", with_first(**{key: text}))
                            for key, texts in unclear.items() for text in texts])

    def test_a_mark_in_any_cell_needs_its_footnote(self):
        cases = [(key, mark, with_first(**{key: GOOD[0][key] + mark}))
                 for key in KEYS for mark in "*①※"]
        self.check_doubted([(f"{chr(65 + KEYS.index(key))}2 带着记号", table)
                            for key, _, table in cases])
        for result in read_all([[("", *row) for row in table] + [(f"注：{mark}要预约。也可代办。",)]
                                for _, mark, table in cases], {"line.0.5": "marked"}):
            self.assertEqual(result["published"], [GOOD[0] | {"note": "要预约。也可代办。"}, *GOOD[1:]])

    def test_a_part_is_never_published_without_what_it_belongs_to(self):
        head = ("序号", "事项", "材料")
        for serial in "（1）", "-1", "1.1", "1-1", "①":
            part, other = (serial, "密码重置", "身份证"), ("2", "甲登记", "身份证")
            headed, unclear = read_all([[head, ("1", "社保卡", papers), part, other]
                                        for papers in ("", "照片")])
            self.assertEqual(pick(headed["published"], "name"), [("社保卡密码重置",), ("甲登记",)])
            self.assertIn("A3 的序号", unclear["left_out"][0]["doubts"][0])
        self.assertIn("请把名称写全", read(with_first(name="补办"))["left_out"][0]["doubts"][0])

    def test_two_papers_in_the_cell_of_one_are_not_run_together(self):
        result = read([("事项", "材料名称", "份数"), ("甲登记", "身份证\n户口簿", "1"),
                       ("乙登记", "房屋租赁\n合同", "1")])
        self.assertEqual(pick(result["published"], "bring"), [("房屋租赁合同（1份）",)])
        self.assertIn("B2 写了几样东西", result["left_out"][0]["doubts"][0])

    def test_both_numbers_without_their_zero_get_the_same_question(self):
        for number in "1055501000", "2155501000":
            self.assertIn("少了开头的 0", read(with_first(phone=number))["left_out"][0]["doubts"][0])

    def test_phone_numbers_as_people_write_them(self):
        numbers = ("(010) 5550 1000", "139 0000 0101", "400-555-0100", "0000-5550115转802",
                   "5550113、5550114", "+86 13900000101")
        results = read_all([with_first(phone=number) for number in numbers])
        self.assertEqual([one["published"][0]["phone"] for one in results], list(numbers))

    def test_a_period_has_its_own_unit(self):
        table = [("事项", "办理时限"), ("甲登记", "15"), ("乙登记", "3天")]
        self.assertEqual(list_open(read(table)), ["unit.0.1"])
        self.assertEqual(pick(read(table, {"unit.0.1": "working_days"})["published"], "takes"),
                         [("15个工作日",), ("3天",)])

    def test_only_a_clear_number_gets_the_unit_of_its_column(self):
        fees = ("２０", "０", "2.5", "1.200", "15 30", "1,200")
        result = read([("事项", "费用（元）"), *((f"登记{at}", fee) for at, fee in enumerate(fees))])
        self.assertEqual(pick(result["published"], "cost"), [("２０元",), ("不收费",), ("2.5元",)])

    def test_a_heading_that_qualifies_its_cells_stays_with_them(self):
        result = read([("事项", "材料", "材料（代办）", "是否免费"), ("甲登记", "身份证", "委托书", "否")],
                      {"column.0.3": "cost"})
        self.assertEqual(pick(result["left_out"], "bring", "cost"),
                         [("材料：身份证\n材料（代办）：委托书", "是否免费：否")])

    def test_a_line_that_nothing_explains_holds_up_the_list(self):
        lines = ("注：第1项需本人到场", "以下事项暂停办理", "带*的事项要预约", "咨询电话：5550188")
        tables = [[HEAD, *ROWS][:at] + [(line,)] + [HEAD, *ROWS][at:]
                  for line in lines for at in (0, 2, 5)]
        for table, result in zip(tables, read_all([[("", *row) if len(row) > 1 else row
                                                    for row in table] for table in tables])):
            self.assertEqual((len(list_open(result)), result["published"]), (1, []), table)
        result = read([HEAD, *ROWS, (lines[0],)], {"line.0.5": "note"})
        self.assertEqual(result["published"], [one | {"note": "第1项需本人到场"} for one in GOOD])

    def test_semicolons_in_the_cells_of_a_comma_file(self):
        papers = "身份证;户口簿;照片;申请表"
        result = read([("事项", "材料"), ("甲登记", papers), ("乙登记", papers)])
        self.assertEqual(pick(result["published"], "bring"), [(papers.replace(";", "\n"),)] * 2)

    def test_the_escapes_of_an_xlsx_file(self):
        book, plain, escaped = openpyxl.Workbook(), io.BytesIO(), io.BytesIO()
        book.active.append(("事项", "备注"))
        book.active.append(("甲登记", "NOTE"))
        book.save(plain)
        note = b"a_x000A_b_x000d__x000A_c_x005F_x0041__xD842__xDFB7__x12_"
        with zipfile.ZipFile(plain) as old, zipfile.ZipFile(escaped, "w") as new:
            for name in old.namelist():
                new.writestr(name, old.read(name).replace(b"NOTE", note))
        self.assertEqual(read(escaped.getvalue())["published"][0]["note"],
                         "a\nb\nc_x0041_\U00020bb7_x12_")


if __name__ == "__main__":
    unittest.main()
