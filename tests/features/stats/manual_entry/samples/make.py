"""Writes the workbooks beside it, by writers that are not ours (python3-openpyxl, python3-xlsxwriter).
What must come of each stands in ../tables.txt. All numbers are invented."""
from datetime import date, datetime
from pathlib import Path

import xlsxwriter
from openpyxl import Workbook
from openpyxl.utils.datetime import CALENDAR_MAC_1904

HERE = Path(__file__).parent
N = None


def book(name, sheets, merged="", epoch=None, hidden=None):
    """`merged` is of the first sheet."""
    out = Workbook()
    out.epoch = epoch or out.epoch
    out.remove(out.active)
    for title, rows in sheets.items():
        sheet = out.create_sheet(title)
        sheet.sheet_state = "hidden" if title == hidden else "visible"
        for row in rows:
            sheet.append(row)
    for span in merged.split():
        out.worksheets[0].merge_cells(span)
    out.save(HERE / f"{name}.xlsx")


EVENTS = {"活动台账": [
    ["梧桐里社区2024年活动台账"], ["填报日期：2025年1月6日"],
    ["序号", "活动名称", "活动情况", N, N, "所属网格", "负责人"], [N, N, "日期", "参加\n人数", "时长（小时）"],
    [1, "医养大集", date(2024, 3, 25), 210, 3, N, "老周"], [2, "包粽子", datetime(2024, 6, 8, 9, 30), "45人", 1.5, "银发网格"],
    [3, "微课堂：防诈骗", "7月2日", 30, "40分钟", N], ["合计", N, N, 285]]}
book("events", EVENTS, "A1:G1 A3:A4 B3:B4 C3:E3 F3:F4 G3:G4 F6:F7")
book("events-1904", EVENTS, "A1:G1 A3:A4 B3:B4 C3:E3 F3:F4 G3:G4 F6:F7", CALENDAR_MAC_1904)
book("events-by-year", {year: [["时间", "活动主题", "参与人数"], [day, "清洁家园", 12]]
                        for year, day in (("2023年", 3.15), ("2024", "3.1"))})
book("events-wrong", {"活动": [["2024年"], ["日期", "活动名称", "人数", "时长"], [3.1, "甲", 1], [date(2024, 3, 2), "乙", 2.5],
                             [date(2024, 3, 3), "丙", 3, 0.0625], [date(2024, 3, 4), N, 4]]})
book("grids-merged", {"Sheet1": [
    ["2023年度各网格工作统计表"], ["网格", "上半年", N, "下半年", N], [N, "受理数", "办结数", "受理数", "办结数"],
    ["银发网格", 10, 9, 20, 21], ["文艺网格", 1, 2, 3, 4], ["合计", 11, 11, 23, 25], ["填表人：小王", N, N, "审核人：老李"]]},
    "A1:E1 A2:A3 B2:C2 D2:E2")
book("years-merged-down", {"历年": [["年份", "季度", "上门探访"], [2022, 3, 31], [N, 4, 42], [2023, 1, 13], [N, 2, 24]]}, "A2:A3 A4:A5")
book("sheet-a-year", {"2022": [["指标", "数量"], ["常住人口", 8100]], "2023年": [["指标", "数量"], ["常住人口", "8,202"]],
                      "旧": [["指标", "2023年"], ["常住人口", 1]], "填表说明": [["每年一张表"]]}, hidden="旧")
book("sheet-a-grid", {name: [["2024年工作量"], ["项目", "1月", "2月"], ["隐患排查", a, b]]
                      for name, a, b in (("银发网格", 1, 2), ("童行网格", 3, 4), ("汇总", 4, 6))})
SERIALS = {"月报": [["月份", "受理事项"], [date(2024, 1, 1), 5], [date(2024, 2, 29), 6]]}
book("months-as-dates", SERIALS)
book("months-1904", SERIALS, epoch=CALENDAR_MAC_1904)
book("months-as-numbers", {"表": [["指标", 2023.12, 2024.1, 2024.2, 2024.9, 2024.10, 2024.11], ["办结事项", 12, 1, 2, 9, 10, 11]]})
book("tenth-alone", {"表": [["月份", "办结事项"], [2024.1, 7]]})
book("number-merged", {"2024年": [["指标", "1月", "2月"], ["办结事项", 7]]}, "B2:C2")
book("copied-sheet", {"2023": [["2024年情况"], ["指标", "1月"], ["办结事项", 7]]})
book("events-and-their-sums", {"活动": [["日期", "活动名称", "人数"], [date(2024, 5, 1), "游园", 80], [date(2024, 5, 9), "义卖", 20]],
                               "月报": [["指标", "2024年4月", "2024年5月"], ["活动场次", 3, 2], ["参加人次", 70, 100]]})

# As Excel saves: strings shared, formulas with their results, a table that begins at B2, a row hidden.
with xlsxwriter.Workbook(HERE / "formulas.xlsx") as out:
    sheet = out.add_worksheet("Sheet1")
    sheet.merge_range("B2:F2", "二〇二四年志愿服务时长统计表")
    for n, row in enumerate([["网格", "一月", "二月", "合计", "占比"], ["银发", 1.1 * 3, 2], ["文艺", "3.5小时", "90分钟"], ["总计"]]):
        sheet.write_row(3 + n, 1, row)
    for cell, formula, value in (("E5", "C5+D5", 1.1 * 3 + 2), ("E6", "3.5+1.5", 5), ("C7", "C5+3.5", 6.8), ("D7", "D5+1.5", 3.5),
                                 ("E7", "E5+E6", 10.3), ("F5", "E5/E7", 5.3 / 10.3)):
        sheet.write_formula(cell, formula, None, value)
    sheet.set_row(5, None, None, {"hidden": True})

# Each cell with its format: a number is one that the file names without spelling it.
for name, rows in {
    "hours-as-times": [["指标", "2024年1月", "2024年2月", "2024年3月", "2024年4月"],
                       ["志愿服务时长", (36.5 / 24, "[h]:mm"), (140 / 1440, 20), (0.5, 'h"时"mm"分"'), (1.5, '[Red]0.0"h"\\s')]],
    "lengths-as-times": [["活动名称", "日期", "时间", "人数", "时长"], ["包粽子", (45451, 31), (0.375, 32), 45, (0.0625, 46)],
                         ["长跑", (45452.375, "h:mm"), "", 45, (0.25, "[$-F400]h:mm:ss\\ AM/PM")]],
    "amounts-formatted": [["指标", "2024年1月", "2024年2月", "2024年3月", "2024年4月"],
                          ["受理事项", (45356, 'm"月"d"日"'), (1, 9), (1, "[h]:mm"), (45356, "#,##0")]],
}.items():
    with xlsxwriter.Workbook(HERE / f"{name}.xlsx") as out:
        sheet = out.add_worksheet("Sheet1")
        for r, row in enumerate(rows):
            for c, cell in enumerate(row):
                value, form = cell if isinstance(cell, tuple) else (cell, "General")
                sheet.write(r, c, value, out.add_format({"num_format": form}))
