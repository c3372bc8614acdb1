"""Writes the registers from number 11 on, with python3-openpyxl.

Every person is invented, and the ID numbers belong to the district 990101, which does not exist.
expected.txt says what each register must give.
"""
import datetime
import zipfile
from pathlib import Path

from openpyxl import Workbook
from openpyxl.comments import Comment
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import Font, PatternFill

HERE = Path(__file__).parent


def card(born, sex):
    digits = f"990101{born}01{'女男'.index(sex)}"
    total = sum(int(digit) * 2**(17 - i) for i, digit in enumerate(digits))
    return digits + "10X98765432"[total % 11]


def table(text):
    """Parses a table from text. Cells are separated by "|", and one that begins with "#" is stored
    as a number."""
    return [[float(cell[1:]) if cell[:1] == "#" else cell.replace("\\n", "\n") or None
             for cell in line.strip().split("|")] for line in text.strip().splitlines()]


def add_sheet(book, name, text, merged=""):
    sheet = book.create_sheet(name)
    for row in table(text):
        sheet.append(row)
    for cells in merged.split():
        sheet.merge_cells(cells)
    return sheet


def new_book():
    book = Workbook()
    book.remove(book.active)
    return book


def write_xlsx(name, text, merged=""):
    book = new_book()
    add_sheet(book, "Sheet1", text, merged)
    book.save(HERE / name)


def write_runs(name, texts, shared=False):
    """Replaces cell texts in the workbook file `name` with rich text. `texts` maps each text to its
    runs; a run is a text and a flag, which is 1 if it is struck through."""
    with zipfile.ZipFile(HERE / name) as file:
        parts = {part: file.read(part).decode() for part in file.namelist()}
    page, strings = "xl/worksheets/sheet1.xml", ""
    for index, (text, runs) in enumerate(texts.items()):
        xml = "".join(f'<r><rPr><strike val="{struck}"/></rPr><t>{run}</t></r>'
                      for run, struck in runs)
        strings += f"<si>{xml}</si>"
        old = f't="inlineStr"><is><t>{text}</t></is>'.encode("ascii", "xmlcharrefreplace").decode()
        assert old in parts[page], text
        parts[page] = parts[page].replace(
            old, f't="s"><v>{index}</v>' if shared else f't="inlineStr"><is>{xml}</is>')
    if shared:
        schemas, links = "http://schemas.openxmlformats.org", "xl/_rels/workbook.xml.rels"
        parts["xl/strings.xml"] = f'<sst xmlns="{schemas}/spreadsheetml/2006/main">{strings}</sst>'
        parts[links] = parts[links].replace("</Relationships>", (
            f'<Relationship Type="{schemas}/officeDocument/2006/relationships/sharedStrings" '
            'Target="strings.xml" Id="strings"/></Relationships>'))
    with zipfile.ZipFile(HERE / name, "w", zipfile.ZIP_DEFLATED) as file:
        for part, content in parts.items():
            file.writestr(part, content)


def write_csv(name, text, encoding):
    lines = [line.strip(" ") for line in text.strip().splitlines()]
    (HERE / name).write_bytes("\r\n".join(lines + [""]).encode(encoding))


ZHAO, QIAN = card("19410308", "男"), card("19440512", "女")
SUN, LI = card("19700101", "男"), card("19381120", "女")

write_xlsx("11-head-on-every-row.xlsx", f"""
    梧桐里社区常住人口登记表
    户号|户主姓名|姓名|与户主关系|性别|身份证号码|户籍地址|现居住地址|工作单位|单位电话|联系方式
    001|赵松柏|赵松柏|户主|男|{ZHAO}|学府苑1栋1单元101|纺机新村3栋2单元301室|退休||13900000101
    001|赵松柏|钱桂香|妻|女|{QIAN}|同上|同上|退休||同上
    002|孙立秋|孙立秋|户主|男|{SUN}|外省|梧桐里二区4号楼1单元502|纺机厂|85550100|13900000103
    002|孙立秋|孙小雪|女|女||〃|〃|第二小学||无
    """, "A1:K1")

write_xlsx("12-household-on-one-row.xlsx", f"""
    学府苑2号楼1单元住户登记表
    房号|户主|||家庭成员1||家庭成员2||常住人数
    |姓名|身份证号|电话|姓名|电话|姓名|电话|
    #101|赵松柏|{ZHAO}|#13900000101|钱桂香|#13900000102|赵小满||#3
    #102|孙立秋|{SUN}|#13900000103|||||#1
    #201||||||||
    #1102|李腊梅|{LI}||周小暑|#13900000105|||#2
    """, "A1:I1 A2:A3 B2:D2 E2:F2 G2:H2 I2:I3")

write_csv("13-allowance-gbk.csv", f"""
    2026年第四季度高龄老人津贴发放花名册,,,,,,,,,,
    单位（盖章）：梧桐里社区,,,,,,,,,,单位：元
    序号,姓名,性别,年龄,身份证号,家庭住址,本人电话,银行卡号,金额,代领人,代领人电话
    1,赵松柏,男,85,"\t{ZHAO}",示范街道梧桐里社区纺机新村3-2-301,13900000101,6200000000000001,300,,
    2,李腊梅,女,88,'{LI},梧桐路小院2号楼1单元101,,6200000000000002,300,李春分,13900000108
    ,合计,,,,,,,600,,
    """, "gbk")

write_xlsx("14-several-relatives.xlsx", """
    独居老人关爱联系表
    序号|老人姓名|家庭住址|电话|子女姓名|电话|邻居姓名|电话|网格员|电话
    #1|赵松柏|纺机新村3-2-301|85550101|赵立冬|13900000109|孙立秋|13900000103|周晓风|13900000200
    #2|李腊梅|纺机新村4-1-101||李春分|13900000108|||周晓风|13900000200
    """, "A1:J1")

write_csv("15-lane-houses.csv", """
    户主,门牌号,性别,出生年月,手机
    赵松柏,剧团巷平房5号,男,1941年3月,13900000101
    孙立秋,剧团巷平房十二号,男,197001,13900000103
    李腊梅,剧团巷平房7号院,女,19381120,
    吴冬至,梧桐商街2栋205号,男,1988/12/22,13900000106
    """, "utf-8")

write_csv("16-village-groups.csv", """
    姓名,家庭住址,联系电话
    赵松柏,朱寨村三组12号,13900000101
    孙立秋,剧团巷平房3排5号,13900000103
    李腊梅,纺机新村对面菜市场2楼,13900000104
    吴冬至,纺机新村3栋2单元301,13900000106
    郑大寒,原住纺机新村3-2-302，现住学府苑1-1-101,13900000107
    """, "gbk")

write_csv("17-full-width.csv", """
    姓　名;住　址;电　话;出生日期
    赵松柏;纺机新村３＃２－３０１;１３９００００００１１;１９４１．０３．０８
    钱　桂香;纺机新村三栋二单元三〇二;139-0000-0102;一九四四年五月十二日
    孙立秋;望河公寓２幢１单元１２层０３室;+86 139 0000 0103;1970-1-1
    李　梅;彩虹家园6号楼3门1502;（0371）85550104;1938.11.20
    阿依古丽·买买提;学府苑1—2—1101;13900000105;1990年7月7日
    """, "utf-8-sig")

write_xlsx("18-printed-pages.xlsx", """
    附件2
    纺机新村居民信息采集表
    网格员：周晓风||联系电话：13900000200
    序号|姓名|楼号|单元|房号|联系电话
    例|张三|#1|#1|#101|13800000000
    #1|赵松柏|#3|#2|#301|13900000101
    |小计|1人
    填表人：周晓风|||负责人签字：
    第1页 共2页
    纺机新村居民信息采集表
    序号|姓名|楼号|单元|房号|联系电话
    #2|李腊梅|#4|#1|#101|13900000104
    #3
    #4
    |以下空白
    |社区主任（签字）：|吴清明||2026年11月3日
    注：1.本表一式两份，社区、街道各留一份。
    2.独居老人请在备注中说明。
    """, "A2:F2 A9:F9 A10:F10 A17:F17 A18:F18")

book = new_book()
sheet = add_sheet(book, "在住", """
    姓名|住址|电话|联系电话
    赵松柏|纺机新村3-2-301|13900000901|13900000101
    孙立秋|纺机新村3-2-302|13900000903|13900000103
    李腊梅|纺机新村4-1-101|13900000904|13900000104
    """)
sheet.row_dimensions[3].hidden = True
sheet.column_dimensions["C"].hidden = True
add_sheet(book, "死亡人员", """
    姓名|住址|死亡日期
    钱桂香|纺机新村3-2-301|2025.3.2
    """)
add_sheet(book, "Sheet3", """
    2026年迁出人员登记
    姓名|住址|联系电话
    吴冬至|纺机新村5-1-201|13900000106
    """)
book.save(HERE / "19-hidden-and-departed.xlsx")

book = new_book()
add_sheet(book, "汇总", """
    彩虹家园入户情况汇总
    楼栋|已入户|未入户
    1栋|#3|#0
    2栋|#1|#0
    """)
add_sheet(book, "1栋", """
    彩虹家园住户名册
    房号|姓名|电话
    一单元
    #101|赵松柏|13900000101
    #1503|孙立秋|13900000103
    二单元
    #101|李腊梅|13900000104
    """, "A1:C1 A3:C3 A6:C6")
add_sheet(book, "2栋", """
    彩虹家园住户名册
    房号|姓名|电话
    3-201|吴冬至|13900000106
    """, "A1:C1")
book.save(HERE / "20-units-as-sections.xlsx")

write_xlsx("21-two-tables-side-by-side.xlsx", """
    剧团小院居民通讯录
    序号|姓名|住址|电话||序号|姓名|住址|电话
    #1|赵松柏|1-1-101|13900000101||#3|李腊梅|2-1-203|13900000104
    #2|孙立秋|1-2-402|13900000103
    """, "A1:I1")

write_xlsx("22-owners-and-tenants.xlsx", """
    望河公寓3号楼房屋信息表
    单元|房号|面积|业主姓名|业主电话|居住情况|租户姓名|租户电话
    #1|#1201|#89.5|赵松柏|13900000101|自住||
    #1|#1202|#76|孙立秋|13900000103|出租|吴冬至|13900000106
    #2|#304|#76|李腊梅|13900000104|空置||
    """, "A1:H1")

write_xlsx("23-classes-as-ticks.xlsx", """
    重点人群摸排表
    姓名|住址|人员类别（打√）|||是否高龄|联系电话
    ||低保|残疾|独居||
    赵松柏|纺机新村3-2-301|||√|是|13900000101
    孙立秋|纺机新村3-2-302|√|√||否|13900000103
    吴冬至|纺机新村5-1-201|×|/||否|13900000106
    """, "A1:G1 A2:A3 B2:B3 C2:E2 F2:F3 G2:G3")

write_xlsx("24-children-and-guardians.xlsx", f"""
    困境儿童信息台账
    序号|儿童姓名|性别|出生年月|就读学校|监护人|与儿童关系|身份证号|联系电话|家庭住址
    #1|赵小满|女|2015.05|第二小学|赵松柏|祖父|{ZHAO}|13900000101|纺机新村3-2-301
    #2|孙小雪|女|2018.11|第二小学|孙立秋|父亲|{SUN}|13900000103|学府苑5-1-902
    """, "A1:J1")

book = new_book()
sheet = add_sheet(book, "Sheet1", f"""
    姓名|小区|楼栋|房号|出生年月|身份证号|电话
    赵松柏|纺机新村|#3|#301|#1941.1||13900000101
    孙立秋|纺机新村|#3||||13900000103
    李腊梅|纺机新村|#4|#101||#{LI[:15]}000|
    吴冬至|纺机新村|#5|#201|||1.39E+10
    郑大寒|纺机新村|#5|#202|||139****0107
    """)
sheet["D3"] = datetime.date(2026, 2, 1)  # The clerk typed 2-1, which Excel has turned into a date.
sheet["D3"].number_format = 'm"月"d"日"'
book.save(HERE / "25-spoilt-by-excel.xlsx")

write_xlsx("26-plan-of-a-building.xlsx", """
    纺机新村3号楼住户分布图
    楼层|一单元||二单元|
    |01|02|01|02
    3楼|赵松柏\\n13900000101|空|孙立秋|李腊梅
    2楼|吴冬至|郑大寒|出租|周小暑
    """, "A1:E1 A2:A3 B2:C2 D2:E2")

book = new_book()
sheet = add_sheet(book, "Sheet1", """
    |
    ||梧桐里一区居民名单
    |
    ||*姓  名\\n（必填）|详细住址\\n（楼栋-单元-房号）|联系\\n电话（手机）|出生日期\\n（年/月/日）|备注
    ||赵松柏|10-4-601|13900000101 本人|1941/3/8|耳背，敲门要大声
    ||李腊梅（租户）|2-1-102|没有手机|不详|老伴已去世
    """)
sheet["XFD6"] = "."
sheet["B1048576"] = "1"
book.save(HERE / "27-stray-cells.xlsx")

write_csv("28-contradictions.csv", f"""
    姓名,性别,出生日期,身份证号,住址,电话
    赵松柏、钱桂香,,,,纺机新村3-2-301,13900000101
    孙立秋,女,,{SUN},纺机新村3-2-302,13900000103
    李腊梅,女,1948-11-20,{LI},纺机新村4-1-101,
    吴冬至,男,,,纺机新村5栋1单元3楼201,13900000106
    郑大寒,男,05/06/1950,,纺机新村5-1-202,
    周小暑,男,,,纺机新村15栋1单元101,
    """, "utf-8-sig")

write_xlsx("29-floors-and-doors.xlsx", """
    小区名称|楼号|单元|楼层|户号|住户姓名|手机号码|固定电话
    学府苑|3号楼|1单元|#1|01|赵松柏|13900000101|85550101
    ||||02|孙立秋||85550103
    |||#11|01|李腊梅|13900000104|
    ||2单元|#2|02|吴冬至|13900000106|
    |4号楼|1单元|#5|01|郑大寒|13900000107|
    """, "A2:A6 B2:B5 C2:C4 D2:D3")

write_xlsx("30-classes-as-sections.xlsx", """
    60岁以上老年人名册（含独居老人）
    序号|姓名|住址|联系电话
    一、独居老人（1人）
    #1|赵松柏|纺机新村3-2-301|13900000101
    二、空巢老人（1人）
    #2|李腊梅|纺机新村4-1-101|13900000104
    三、其他老人
    #3|郑大寒|纺机新村5-1-202|13900000107
    #4|钱桂香（已故）|纺机新村3-2-301|
    """, "A1:D1 A3:D3 A5:D5 A7:D7")

book = new_book()
sheet = add_sheet(book, "Sheet1", """
    姓名|住址|电话|出生年月
    赵松柏|纺机新村3-2-301|13900000101|#1945.1
    钱桂香|纺机新村3-2-302|13900000102|
    孙立秋|纺机新村3-2-401|13900000103|
    李腊梅|纺机新村3-2-402||
    吴冬至|纺机新村3-2-501||
    """)
sheet["D2"].number_format = "0.00"
for cell in (*sheet[3], sheet["C4"], sheet["A6"]):
    cell.font = Font(strike=True)
book.save(HERE / "31-struck-through.xlsx")
write_runs("31-struck-through.xlsx", {"李腊梅": [("李腊梅", 1)], "吴冬至": [("吴冬至", 0)]}, shared=True)

write_xlsx("32-name-partly-struck.xlsx", """
    姓名|住址
    赵松柏|纺机新村3-2-301
    """)
write_runs("32-name-partly-struck.xlsx", {"赵松柏": [("赵松柏", 1), ("钱桂香", 0)]})

book = new_book()
sheet = add_sheet(book, "Sheet1", """
    姓名|住址|核销
    赵松柏|纺机新村3-2-301|
    钱桂香|纺机新村3-2-302|#1
    """)
sheet.conditional_formatting.add("B2", FormulaRule(formula=["$C2=1"], font=Font(bold=True)))
sheet.conditional_formatting.add("A3", FormulaRule(formula=["$C3=1"], font=Font(strike=True)))
sheet["A2"].comment = Comment("2026年5月已去世", "")
book.save(HERE / "33-rules-and-comments.xlsx")

book = new_book()
for month, phone in (("1月", "13900000101"), ("2月", "13900000111")):
    add_sheet(book, month, f"""
        姓名|住址|电话
        赵松柏|纺机新村3-2-301|{phone}
        钱桂香|纺机新村3-2-302|13900000102
        """)
book.save(HERE / "34-sheets-that-differ.xlsx")

book = new_book()
sheet = add_sheet(book, "Sheet1", """
    姓名|住址
    赵松柏|纺机新村3-2-101
    钱桂香|纺机新村3-2-102
    孙立秋|纺机新村3-2-201
    李腊梅|纺机新村3-2-202
    吴冬至|纺机新村3-2-301
    |
    黄色为不再享受
    """)
for cell in sheet[3]:
    cell.fill = PatternFill("solid", fgColor="FFFF00")
sheet["B5"].font = Font(color="FF0000")
book.save(HERE / "35-colours.xlsx")

write_xlsx("36-phone-of-a-household.xlsx", """
    姓名|住址|电话
    赵松柏|纺机新村3-2-301|13900000101
    赵小满||
    """, "B2:B3 C2:C3")
