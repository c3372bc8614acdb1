"""The files of papers, from yizhanctl and from a real hub's page, read by poppler, openpyxl,
Python's csv and espeak-ng. Whether the figures are right is tests/system/recount's question."""

import contextlib
import csv
import ctypes
import datetime
import io
import os
import pathlib
import re
import shutil
import sqlite3
import subprocess
import unicodedata
import unittest
import zipfile
import urllib.parse

import openpyxl
from pages import Clerk, Form
from database import on_sqlite

import ending  # pages knows where these are
from clocks import MORNING
from stage import BIN, ROOT, Stage

RESIDENT = "欧阳素芬"
# What a spreadsheet would make something else of.
TRAPS = ["=1+1", "+86", "-2", "@SUM(A1)", "007", "12E45", "2025-03-04", "mar-1", "TRUE", '他说"好",走了']
RARE = "𠮷𡘙一人二月 office"  # beyond the basic plane; radicals share these glyphs; a ligature
DISCREET = ("mediation", "appointment", "former")  # a confidential request, its company, and one that may have been
LONG = 100

CONTENT = """
reports:
  - id: traps
    name: {zh: "甲/乙:[表]?", en: Traps}
    columns: [{name: {zh: 本期, en: Now}}]
    rows:
%s
  - id: long
    name: {zh: 长表, en: Long}
    columns: [{name: {zh: 本期, en: Now}}, {each_grid: true}, {each_grid: true, span: before, name: {zh: 上期, en: Before}}]
    signs: [{zh: 填报人, en: By}]
    rows:
%s
  - id: wide
    name: {zh: 某某街道社区网格化服务管理工作情况月度统计报表, en: E3}
    line: {zh: 红包🧧和\ue816, en: Wide}
    across: true
    columns: [{name: {zh: 本期, en: Now}}]
    rows:
      - {name: {zh: 大类, en: Group}, heading: true}
%s
figures:
  - {id: toil, name: {zh: 工时, en: Toil}, counts: volunteer-hours, yellow: {from: 1}}
overviews:
  - {id: toils, name: {zh: 工时, en: Toil}, icon: star, tables: [{id: all, name: {zh: 全部, en: All}, figures: [toil]}]}
  - {id: ranked, name: {zh: 排名, en: Ranked}, icon: star, contest: true, ranked_by: attendance,
     tables: [{id: all, name: {zh: 全部, en: All}, figures: [attendance]}]}
""" % ("\n".join("      - {figure: attendance, name: {zh: '%s', en: x}}" % name for name in TRAPS + [RARE]),
       "\n".join("      - {figure: events, code: R%03d}" % n for n in range(LONG)),
       "\n".join("      - {figure: events, code: C%02d}" % n for n in range(30)))


def day(text):
    return (datetime.date.fromisoformat(text) - datetime.date(1970, 1, 1)).days


def run(*command):
    done = subprocess.run(command, capture_output=True, encoding="utf-8", check=True)
    assert not command[0].startswith("pdf") or done.stderr == "", done.stderr  # poppler mends a broken file, and says so
    return done.stdout


def pages_of(path, *options):
    """Without spaces, which poppler guesses."""
    return [re.sub(r"\s", "", page) for page in run("pdftotext", *options, path, "-").split("\f")[:-1]]


def note_event(db, event, came, words="", teams="", title=""):
    programme, date = event.split(".")[:2]
    db.execute("INSERT INTO recap(event, station, programme, day, came, minutes, words, teams, version, by, op,"
               " title, is_imported) VALUES(?, 'demo', ?, ?, ?, 90, ?, ?, 1, 'wang', 0, ?, ?)",
               (event, programme, day(date), came, words, teams, title, title != ""))


class FilesTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.stage = cls.enterClassContext(Stage(MORNING))
        cls.folder = pathlib.Path(cls.stage.folder)
        content = shutil.copytree(pathlib.Path(ROOT, "kiosk-config"), cls.folder / "content")
        (content / "demo" / "tried.yaml").write_text(CONTENT, encoding="utf-8")
        with on_sqlite:
            cls.hub = cls.stage.start_hub(content=str(content), counter=True)
        (cls.folder / "visitor").mkdir()
        cls.tickets = run(os.path.join(BIN, "counter-visitor"), cls.folder / "visitor", str(cls.hub.port),
                          cls.hub.enrol(), "8", RESIDENT).split()[::2]
        cls.hub.stop()
        # A March that is over, whatever the clock says.
        with contextlib.closing(sqlite3.connect(cls.hub.db)) as db, db:
            note_event(db, "choir.2025-03-05", 41, "唱了三首新歌", "choir-group")
            note_event(db, "counselling.2025-03-06.0900", 2, "说了家里的事")
            note_event(db, "team-service.2025-03-07.0900", 100, title="=学雷锋日")
            note_event(db, "choir.2025-04-02", 1000)
            for ticket, kind in zip(cls.tickets, DISCREET):
                db.execute("UPDATE request SET kind = ? WHERE ticket = ?", (kind, ticket))
            db.execute("INSERT INTO volunteer VALUES('v', 'demo', 0, 0)")
            db.execute("INSERT INTO volunteer_hours VALUES('v', 'choir.2025-03-05', ?, 150)", (day("2025-03-05"),))
            db.execute("INSERT INTO supplement(id, station, figure, grid, first_day, last_day, n, words, is_imported,"
                       " by, at) VALUES('s', 'demo', 'leaflets', 'g1', ?1, ?1, 300, '', 0, 'wang', 0)",
                       (day("2025-03-10"),))
            # Of an activity and a grid that content has no more, and before g4 was made.
            note_event(db, "former.2022-05-04", 3)
            db.execute("UPDATE recap SET grid = 'g1' WHERE programme = 'former'")
            db.execute("INSERT INTO volunteer_hours VALUES('v', 'former.2022-05-04', ?, 58)", (day("2022-05-04"),))
            for grid, n in (("g1", 1), ("g2", 2), ("g3", 3), ("former", 4)):
                db.execute("INSERT INTO supplement(id, station, figure, grid, first_day, last_day, n, words, is_imported,"
                           " by, at) VALUES(?1, 'demo', 'residents', ?1, ?2, ?2, ?3, '', 1, 'wang', 0)",
                           (grid, day("2022-04-30"), n))
            db.executemany("INSERT INTO census(station, day, figure, grid, n) VALUES('demo', ?, ?, ?, ?)",
                           [(day("2022-05-31"), *row) for row in (("residents", "", 9), ("residents", "g1", 5),
                                                                  ("residents", "g2", 4), ("women", "g3", 0))])
        cls.hub.start()

    def make(self, paper, ending_, months="2025-03", *more):
        path = self.folder / ("%s.%s" % (paper.replace("/", "-"), ending_))
        self.hub.ctl("report", paper, str(path), "--station", "demo", *(("--months", months) if months else ()), *more)
        return path

    def table(self, *paper):
        data = self.make(paper[0], "csv", *paper[1:]).read_bytes()
        self.assertTrue(data.startswith(b"\xef\xbb\xbf"))
        self.assertEqual(data.count(b"\n"), data.count(b"\r\n"))
        return list(csv.DictReader(io.StringIO(data.decode("utf-8-sig"), newline="")))

    def test_a_form_is_read_in_its_order(self):
        path = self.make("form/street-monthly", "pdf")
        page, = pages_of(path, "-raw")
        self.assertRegex(page, "^社区网格工作报表.*统计期：2025年3月序号指标单位本期上期本年累计上年同期一、基本情况01家庭户")
        self.assertRegex(page, r"14志愿服务时长小时2\.5.*17发放宣传资料份300\*—300\*—18来访人次.*19其他.*\*含补录.*填报人：审核人：.*第1页，共1页$")
        info = run("pdfinfo", path)
        for fact in (r"Title: .*社区网格工作报表 2025", r"Tagged: +yes", r"\(A4\)"):
            self.assertRegex(info, fact)
        self.assertIn(b"/Lang (zh-CN)", path.read_bytes())
        self.assertRegex(re.sub(r"\s", "", run("pdfinfo", "-struct-text", path)),
                         r'^DocumentH1\(block\)"社区网格工作报表".*Table\(block\)TRTH"序号".*TH"发放宣传资料"TH"份"TD"300\*"')
        for font in run("pdffonts", path).splitlines()[2:]:
            self.assertRegex(font, r"NotoSansCJKsc-.* yes +yes +yes")

    def test_text_comes_out_as_it_went_in_and_can_be_said(self):
        page, = pages_of(self.make("form/traps", "pdf"), "-raw")
        for name in TRAPS + [RARE]:
            self.assertIn(name.replace(" ", ""), page)
        self.assertEqual([sign for sign in page if "RADICAL" in unicodedata.name(sign)], [])
        espeak = ctypes.CDLL("libespeak-ng.so.1")
        espeak.espeak_TextToPhonemes.restype = ctypes.c_char_p
        self.assertGreater(espeak.espeak_Initialize(2, 0, None, 0), 0)  # into memory, not to a loudspeaker
        self.assertEqual(espeak.espeak_SetVoiceByName(b"cmn-latn-pinyin"), 0)
        heard = page[page.index("𡘙") + 1:page.index("office")].encode()
        said = espeak.espeak_TextToPhonemes(ctypes.byref(ctypes.c_char_p(heard)), 1, 0).decode()
        # Versions of eSpeak differ in their marks for stress and for the ends of words.
        self.assertRegex(re.sub(r"[\s\d'_|]", "", said), r"^jiz\.@n@rj?yE$")  # yī rén èr yuè

    def test_large_tables_go_on_with_their_heads(self):
        path = self.make("form/long", "pdf")
        pages = pages_of(path, "-raw")
        self.assertRegex(run("pdfinfo", path), r"Page size: +841\.89 x 595\.28")
        self.assertEqual(re.findall(r"R(\d{3})", "".join(pages)), ["%03d" % n for n in range(LONG)])
        for number, page in enumerate(pages, 1):
            self.assertRegex(page, r"序号指标单位本期银发网格.*童行网格上期R\d.*第%d页，共%d页$" % (number, len(pages)))
        self.assertIn("填报人", pages[-1])
        self.assertEqual(run("pdfinfo", "-struct", path).split().count("TR"), LONG + len(pages))
        wide = "".join(pages_of(self.make("form/wide", "pdf"), "-raw"))
        self.assertEqual(re.findall(r"C(\d\d)", wide), ["%02d" % n for n in range(30)])
        self.assertEqual(wide.count("大类项目"), 3)
        self.assertEqual(sum(map(len, re.findall(r"本期(3+)", wide.replace("*", "")))), 30)
        self.assertIn("红包□和□", wide)  # no face has these
        with zipfile.ZipFile(self.make("form/wide", "xlsx")) as book:
            self.assertRegex(book.read("xl/workbook.xml").decode(), r">'某某[^']*'!\$A:\$\w,'某某[^']*'!\$\d+:\$\d+<")

    def test_a_spreadsheet_has_numbers_and_texts(self):
        sheet = openpyxl.load_workbook(self.make("form/traps", "xlsx")).active
        names = {row[0].value: row for row in sheet.iter_rows()}
        for name in TRAPS + [RARE]:
            self.assertEqual((names[name][0].data_type, names[name][2].value), ("s", 143))
        self.assertEqual((sheet.page_setup.paperSize, sheet.print_title_rows), (9, "$3:$3"))
        rows = {row[0].value: row for row in openpyxl.load_workbook(self.make("form/street-monthly", "xlsx")).active}
        self.assertEqual((rows["14"][3].value, rows["14"][3].number_format), (2.5, "0.0"))
        self.assertEqual((rows["17"][3].value, rows["17"][3].number_format), (300, '0"*"'))

    def test_csv_keeps_text_from_becoming_something_else(self):
        rows = self.table("form/traps")
        self.assertEqual([row["指标"] for row in rows], ["\t" + name for name in TRAPS[:-1]] + [TRAPS[-1], RARE])
        self.assertEqual({(row["指标代码"], row["起始日"], row["数值"]) for row in rows},
                         {("attendance", "\t2025-03-01", "143")})

    def test_colours_are_words_too_and_a_contest_has_no_total(self):
        pages = "".join(pages_of(self.make("overview/nine-tables", "pdf", None), "-raw"))
        self.assertRegex(pages, r"在办事项件(\d+蓝){4}.*指标口径.*在办事项还没办好")
        book = openpyxl.load_workbook(self.make("overview/nine-tables", "xlsx", None))
        cell = next(row[2] for row in book.active if row[0].value == "在办事项")
        self.assertEqual((cell.data_type, cell.number_format, cell.fill.fgColor.rgb), ("n", '0" 蓝"', "FFCFE2FA"))
        self.assertEqual(book.sheetnames, ["社区情况一览", "指标口径"])
        contest = self.table("overview/contest")
        self.assertEqual({row["网格代码"] for row in contest}, {"g1", "g2", "g3", "g4"})
        self.assertNotIn("名次", contest[0])
        self.assertRegex(pages_of(self.make("overview/ranked", "pdf"), "-raw")[0], "童行网格参加人次人次.41..名次2122名次依次按这些排：参加人次")

    def test_each_event_has_a_page_unless_it_is_confidential(self):
        cover, choir, imported = pages_of(self.make("events", "pdf"), "-raw")
        self.assertIn("另有1场不公开的活动", cover)
        self.assertRegex(choir, r"2025年3月5日.*参与队伍.*合唱.*参加人数41志愿者人数1志愿时长（小时）2\.5活动情况唱了三首新歌"
                                r"签到(序号签名){4}1234.*3132活动照片.*记录人")
        self.assertRegex(imported, r"=学雷锋日.*时长（分钟）预约人数参加人数100\*.*\*补录")
        rows = self.table("events") + self.table("rows/attendance")
        self.assertEqual([row.get("参加人数") or row["数值"] for row in rows], ["41", "100", "41", "2", "100"])
        self.assertNotRegex(cover + choir + imported + str(rows), "谈心|家里的事|counselling")
        refused = self.hub.ctl("report", "event/counselling.2025-03-06.0900", "x.pdf", "--station", "demo", check=False)
        self.assertEqual(refused.returncode, 2)

    def test_a_session_to_come_has_a_line_for_each_place(self):
        listed = self.hub.ctl("report", "--station", "demo")
        self.assertNotRegex(listed, r"rows/(residents|in-need|visits|care-files|alarms|posts)\s")
        first, more = pages_of(self.make("event/elder-univ-7.2027-04-07", "pdf", None), "-raw")
        self.assertIn("预约人数0参加人数志愿者人数", first)
        self.assertRegex(more, "签名3334353637383940制表")

    def test_rows_tell_of_nobody(self):
        rows = self.table("rows/filed", None)
        told = {row["编号"].strip().replace("-", "").replace(" ", ""): row["类别代码"].strip() for row in rows if row["编号"]}
        kinds = {row["ticket"]: row["kind"] for row in self.hub.rows("SELECT ticket, kind FROM request")}
        self.assertEqual(len(rows), len(self.tickets))
        self.assertEqual(told, {ticket: kind for ticket, kind in kinds.items()
                                if kind not in DISCREET})
        self.assertTrue(all(row["类别"] for row in rows))
        self.assertNotRegex(str(rows), RESIDENT + "|13812345678|mediation|调解|former")
        for paper in ("rows/residents", "rows/visits"):
            self.assertEqual(self.hub.ctl("report", paper, "x.csv", "--station", "demo", check=False).returncode, 2)

    def test_when_content_has_changed(self):
        for months, want in (("2022-04", ["1", "2", "3", "", "10"]), ("2022-05", ["5", "4", "0", "", "9"])):
            rows = self.table("overview/portrait", months)
            self.assertEqual([row["数值"] for row in rows if row["指标代码"] == "residents"], want)
        rows = self.table("events", "2022-05") + self.table("rows/events", "2022-05")
        self.assertEqual([row["类别代码"] for row in rows], ["", ""])

    def test_hours_are_coloured_as_shown_and_listed_so_that_they_add_up(self):
        self.assertRegex(str(self.table("overview/toils", "2022-05")[0]), r"'1\.0'.*'黄")
        self.assertEqual([row["数值"] for row in self.table("rows/toil", "2022-05")], ["0.9667"])

    def test_a_failure_gives_no_paper(self):
        broken = self.folder / "broken.db"
        with contextlib.closing(sqlite3.connect("file:%s?mode=ro" % self.hub.db, uri=True)) as db, \
                contextlib.closing(sqlite3.connect(broken)) as copy:
            db.backup(copy)
            (root, size), = copy.execute("SELECT rootpage, page_size FROM sqlite_schema, pragma_page_size"
                                         " WHERE name = 'recap'")
        with open(broken, "r+b") as file:
            file.seek((root - 1) * size)
            file.write(b"\xff" * size)
        said = self.stage.ctl("report", "form/street-monthly", "no.csv", "--station", "demo", "--months", "2025-03",
                              "--db", str(broken), "--key", self.hub.db + ".key", check=False)
        self.assertEqual((said.returncode, "没有读全" in said.stderr), (1, True), said.stderr)
        self.stage.env["TMPDIR"] = str(self.folder / "nowhere")
        self.addCleanup(self.stage.env.clear)
        said = self.hub.ctl("report", "form/street-monthly", "no.xlsx", "--station", "demo", check=False)
        self.assertEqual((said.returncode, "文件没有做出来" in said.stderr), (1, True), said.stderr)
        (self.folder / "faces").write_text("regular 0 gone.ttf\nbold 0 gone.ttf\n", encoding="utf-8")
        said = subprocess.run([shutil.copy(os.path.join(BIN, "yizhanctl"), self.folder), "report", "events", "no.pdf",
                               "--station", "demo", "--db", self.hub.db],
                              cwd=self.folder, capture_output=True, encoding="utf-8", check=False)
        self.assertEqual((said.returncode, "缺字体" in said.stderr), (1, True), said.stderr)
        self.assertEqual(list(self.folder.glob("no.*")), [])

    def test_the_counter_gives_files_to_who_may(self):
        _, authority = re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.MULTILINE)
        head, greeter, nobody = (Form("https://" + self.hub.counter, authority) for _ in range(3))
        head.sign_in(Clerk(self.hub, "wang", "head"))
        greeter.sign_in(Clerk(self.hub, "li", "greeter"))
        form = "/counter/ledger/reports/2025-03/form/traps"
        _, page = head.ask(form)
        self.assertEqual(re.findall(r'href="%s\.(\w+)"' % form, page), ["pdf", "xlsx", "csv"])
        self.assertNotIn("值班台的电脑", page)
        for ending_ in ("pdf", "pdf", "xlsx"):
            with head.opener.open(head.address + form + "." + ending_) as answer:
                name = answer.headers["Content-Disposition"].partition("filename*=UTF-8''")[2]
                self.assertRegex(urllib.parse.unquote(name), r" 甲-乙-\[表\]- 2025年3月\." + ending_ + "$")
                (self.folder / ("got." + ending_)).write_bytes(answer.read())
        self.assertIn("=1+1人次143", pages_of(self.folder / "got.pdf", "-raw")[0])
        self.assertEqual(openpyxl.load_workbook(self.folder / "got.xlsx").active["C4"].value, 143)
        self.assertIn("R099", head.ask("/counter/ledger/reports/2025-03/form/long/6")[1])
        self.assertEqual(greeter.ask(form + ".csv")[0], 404)
        self.assertNotIn("attendance", nobody.ask(form + ".csv")[1])
        for wrong in ("2025-03/rows/residents.csv", "2025-03/rows/filed.pdf", "2099/events.pdf", "2025-13/events.pdf",
                      ".pdf", "2025-03/form/.pdf", "2025-03/event/choir.2025-03-06.pdf"):
            self.assertEqual(head.ask("/counter/ledger/reports/" + wrong)[0], 404, wrong)


if __name__ == "__main__":
    ending.main()
