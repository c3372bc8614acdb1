"""Writes the samples beside it, by a writer that is not ours (python3-openpyxl). Everybody is invented."""
import csv
import datetime
from pathlib import Path

from openpyxl import Workbook
from openpyxl.utils.datetime import CALENDAR_MAC_1904

HERE = Path(__file__).parent
NAMES = ("王秀英 赵建国 赵小满 孙桂兰 周德福 吴玉珍 郑长林 冯淑华 陈宝山 褚凤英 "
         "卫国庆 蒋素芬 沈有才 韩月娥 杨树根 朱金花 秦大为 尤春梅 许平 何𠮷").split()
WIDE = str.maketrans("0123456789", "０１２３４５６７８９")


class Person:
    """Two live behind each door, four in each building."""

    def __init__(self, n):
        self.name, self.estate = NAMES[n], "纺机新村" if n < 12 else "学府苑"
        self.building, self.unit, self.room = n // 4 + 1, n // 2 % 2 + 1, 101 + n // 2 % 5 * 100
        self.phone, self.born = 13800000101 + n, datetime.date(1936 + n, n % 12 + 1, n + 5)
        self.sex = "女男"[n % 2]
        self.need = ["独居老人", "低保", "", "高龄、残疾"][n % 4]
        digits = f"990101{self.born:%Y%m%d}00{n % 2}"  # of a province that there is not
        self.card = digits + "10X98765432"[sum(int(d) * 2**(17 - i) for i, d in enumerate(digits)) % 11]


PEOPLE = [Person(n) for n in range(20)]


def register(name, change=lambda sheet: None, epoch=None):
    book = Workbook()
    book.epoch = epoch or book.epoch
    sheet = book.active
    sheet.title = "居民"
    sheet.append(["梧桐里社区居民登记表"])
    sheet.append(["填表日期：2026年11月"])
    sheet.append(["序号", "家庭住址", None, None, None, "姓 名", "性别", "出生日期", "联系\n电话", "类别（可多选）", "备注"])
    sheet.append([None, "小区", "楼栋", "单元", "房号"])
    for span in ("A1:K1", "B3:E3", "A3:A4", *(f"{c}3:{c}4" for c in "FGHIJK")):
        sheet.merge_cells(span)
    for n, p in enumerate(PEOPLE):
        born = [p.born, f"{p.born:%Y.%m.%d}", f"{p.born.year}年{p.born.month}月{p.born.day}日",
                int(f"{p.born:%Y%m%d}"), f"{p.born.year}/{p.born.month}/{p.born.day}"][n % 5]
        phone = [p.phone, str(p.phone), str(p.phone).translate(WIDE), f"138 0000 {p.phone % 10000:04}"][n % 4]
        sheet.append([n + 1, p.estate, [p.building, f"{p.building}栋", "〇一二三四五"[p.building] + "号楼"][n // 4 % 3],
                      p.unit, p.room, "\u3000".join(p.name) if n == 18 else p.name, p.sex, born, phone, p.need or "无"])
    for span in ("B5:B16", "B17:B24", *(f"{c}{row}:{c}{row + 1}" for c in "CDE" for row in range(5, 25, 2))):
        sheet.merge_cells(span)
    sheet.append([])
    sheet.append(["合计", None, None, None, None, "20人"])
    buildings = book.create_sheet("楼栋")
    for row in (["小区", "楼栋", "层数", "有无电梯", "户数"], ["纺机新村", "1栋", "7层", "无", 42], ["学府苑", 4, None, "有"]):
        buildings.append(row)
    book.create_sheet("填表说明").append(["每人一行"])
    change(sheet)
    book.save(HERE / name)


def spoil(sheet):
    for cell, value in {"H6": "1937-02-30", "I8": 1380000010, "C9": "13栋", "J12": "困难户", "I20": "1.38E+10"}.items():
        sheet[cell] = value


register("register.xlsx")
register("register-1904.xlsx", epoch=CALENDAR_MAC_1904)
register("mistakes.xlsx", spoil)
with open(HERE / "register-gb18030.csv", "w", encoding="gb18030", newline="") as file:
    csv.writer(file).writerows([["居民花名册"], [], ["姓名", "现住址", "身份证号", "手机号码", "人员类别"], *(
        [p.name, f"梧桐路{p.estate}{p.building}栋{p.unit}单元{p.room}室", p.card, p.phone, p.need] for p in PEOPLE)])
