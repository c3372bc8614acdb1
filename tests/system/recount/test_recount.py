"""test_recount.py BIN [SEED]: each printed figure against a second count (books.py).

The demo station lives through fourteen months (life.h). Then `yizhanctl report` writes its papers,
and every number in them and in the ledger's tables must be what the books say, with its colour and
its sign of a supplement. So must the page 数据和报表, with every figure in every kind of column.
With a SEED: another life, every paper of all months in all formats, and the page of every week."""

import collections
import concurrent.futures
import contextlib
import datetime
import itertools
import json
import os
import pathlib
import re
import shutil
import sqlite3
import struct
import subprocess
import sys
import tempfile
import time

import printed
import summary
from books import DAY, day_of, midnight, month_after
from jobs import JobBooks
from printed import Cell

from clocks import preloading

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
STATION = "demo"
NOW = midnight(datetime.date(2027, 3, 23)) + 9 * 3600  # where yizhan-life ends
MONTHS = [f"{month_after(datetime.date(2025, 12, 1), n):%Y-%m}" for n in range(16)]
PERIODS = MONTHS + ["2025-q4", "2026-q1", "2026-q2", "2026-q3", "2026-q4", "2027-q1", "2025", "2026", "2027"]
SOME_PERIODS = ["2027-03", "2027-q1", "2026"]
WEEKS = [f"{datetime.date(2025, 12, 22) + 7 * n * DAY}" for n in range(66)]
# A year's end and the weeks after it, both before the life and in it; its first day; the end of a month within a week,
# on its Sunday and just before its Monday; the middle of a month; last week and this one.
SOME_WEEKS = ["2025-12-29", "2026-01-05", "2026-01-26", "2026-02-09", "2026-03-30", "2026-05-25", "2026-06-01",
              "2026-12-21", "2026-12-28", "2027-01-04", "2027-01-25", "2027-03-15", "2027-03-22"]
SPANS = ("period", "before", "year-so-far", "year-before")
PAGE, BY_GRID = "form/all-columns", "form/all-grids"
FORMATS = ("csv", "xlsx", "pdf")
EVERYTHING = "overview/everything"
FORMS_OF_REQUESTS = ("form/street-monthly", "form/by-grid")
FLOWS_OF_REQUESTS = ("filed", "settled", "settled-in-time", "referred", "refused", "due", "late", "delayed",
                     "rated", "satisfied", "ordered")
OUTCOMES = "办理和转办情况"
ENDINGS = {"办好": "settled", "不归驿站办": "referred", "退回": "refused"}
PARTY_COLUMNS = 8
WRONG_TOLD = 60


def days_of(period):
    if period in WEEKS:
        monday = datetime.date.fromisoformat(period)
        return monday, monday + 6 * DAY
    year, _, part = period.partition("-")
    month, months = (1, 12) if not part else (3 * int(part[1]) - 2, 3) if part[0] == "q" else (int(part), 1)
    first = datetime.date(int(year), month, 1)
    return first, month_after(first, months) - DAY


def days_of_span(span, first, last):
    """None: the report leaves the column out."""
    if span == "year-so-far":
        return last.replace(month=1, day=1), last
    if last - first == 6 * DAY:
        return {"period": (first, last), "before": (first - 7 * DAY, first - DAY)}.get(span)
    back = {"period": 0, "before": last.month - first.month + 1, "year-before": 12}[span]
    return month_after(first, -back), month_after(last, 1 - back) - DAY


def zh(name):
    return name if isinstance(name, str) else name["zh"]


def make_content(folder):
    """The demo's, with more figures, and an overview and two reports that have every one. The page shows the first report."""
    demo = shutil.copytree(ROOT / "kiosk-config", folder / "content") / STATION
    shutil.copy(HERE / "more-figures.yaml", demo)
    ids = [id for name in ("figures.yaml", "more-figures.yaml")
           for id in re.findall(r"^  - \{id: ([a-z0-9-]+),", (demo / name).read_text(), re.M)]
    tables = [f"{{id: t{i}, name: 表, figures: [{', '.join(ids[i:i + 12])}]}}" for i in range(0, len(ids), 12)]
    reports = [{"id": paper.removeprefix("form/"), "name": "全部", "rows": [{"figure": id} for id in ids],
                "columns": [{"name": "栏", "span": span, "each_grid": paper == BY_GRID} for span in SPANS]}
               for paper in (PAGE, BY_GRID)]
    (demo / "everything.yaml").write_text(
        f"overviews:\n  - {{id: everything, name: 全部, icon: list, tables: [{', '.join(tables)}]}}\n"
        f"reports: {json.dumps(reports, ensure_ascii=False)}\n")
    return demo.parent


class Recount:
    def __init__(self, programs, folder, seed, page_periods):
        self.programs, self.folder, self.page_periods = programs, folder, page_periods
        subprocess.run([programs / "yizhan-life", folder, make_content(folder), seed, *page_periods], check=True)
        with contextlib.closing(sqlite3.connect(folder / "hub.db")) as db:
            states = dict(db.execute("SELECT ticket, state FROM report_booking"))
            # Whether the history ends with an item on loan is a matter of chance.
            self.has_loans = bool(db.execute("SELECT 1 FROM loan WHERE station = ? AND returned_at IS NULL"
                                             " AND is_lost = 0", (STATION,)).fetchone())
        with open(folder / "diary.jsonl", encoding="utf-8") as diary:
            self.books = JobBooks(diary, STATION, NOW, states)
        self.grids = self.books.own("grid")
        self.party_columns = set()  # those that were above 0 somewhere
        self.wrong, self.checked, self.above_zero = [], 0, set()

    # ---- what must stand there ----

    def cell(self, figure, days, grid, has_colour=True):
        amount = self.books.amount(figure, *days, grid)
        return Cell(*amount, self.books.colour(figure, *days, grid) if has_colour else "")

    def plan(self, paper, period):
        """Its figures as (id, name), and its columns as (days, grid)."""
        kind, id = paper.split("/")
        days, figures = days_of(period), self.books.content["figure"]
        each_grid = [grid["id"] for grid in self.grids]
        if kind == "overview":
            overview = self.books.content["overview"][id]
            return ([(one, zh(figures[one]["name"])) for table in overview["tables"] for one in table["figures"]],
                    [(days, grid) for grid in each_grid + [None] * (not overview.get("contest"))])
        report = self.books.content["report"][id]
        return ([(row["figure"], zh(row.get("name", figures[row["figure"]]["name"])))
                 for row in report["rows"] if "figure" in row],
                [(span, grid) for column in report["columns"]
                 if (span := days_of_span(column.get("span", "period"), *days))
                 for grid in (each_grid if column.get("each_grid") else [column.get("grid")])])

    def compare(self, where, got, expected):
        self.checked += 1
        if got != expected:
            self.wrong.append(f"{where}: {got}, but counted again {expected}")

    def compare_figure(self, where, got, figure, days, grid, has_colour=True):
        self.compare(f"{where}: {figure} in {grid} of {days[0]} to {days[1]}", got,
                     self.cell(figure, days, grid, has_colour))
        if got.n:
            self.above_zero.add(figure)

    # ---- papers ----

    def ctl(self, name, *arguments):
        clocks = self.folder / f"{name}.clocks"  # tests/support/clocks.c
        clocks.write_bytes(struct.pack("=qq", int((NOW - time.time()) * 1e9), 0))
        env = dict(os.environ, **preloading(self.programs, clocks))
        return subprocess.run([self.programs / "yizhanctl", *arguments, "--db", self.folder / "hub.db"],
                              check=True, env=env, stdout=subprocess.PIPE, text=True).stdout

    def write(self, paper, period, format):
        path = self.folder / f"{paper.replace('/', '.')}.{period}.{format}"
        self.ctl(path.name, "report", paper, path, "--station", STATION, "--months", period)
        return path

    def check_list(self, path, paper, figures, columns):
        rows = printed.read_csv(path)
        day = datetime.date.fromisoformat
        asked = [(row["指标代码"], (day(row["起始日"]), day(row["截止日"])), row["网格代码"] or None) for row in rows]
        self.compare(f"{path.name}: its rows", sorted(asked, key=str),
                     sorted(((id, *column) for id, _ in figures for column in columns), key=str))
        for row, one in zip(rows, asked):
            got = Cell(printed.number(row["数值"]), bool(row["补录"]), printed.COLOURS.get(row["红黄蓝"], ""))
            self.compare_figure(path.name, got, *one, paper.startswith("overview/"))

    def check_table(self, path, paper, figures, columns):
        is_across = self.books.content["report"].get(paper.removeprefix("form/"), {}).get("across")
        table = [[(id, *column) for column in columns] for id, _ in figures]
        names = [name for _, name in figures]
        if is_across:
            table = list(zip(*table))
            names = [zh(self.books.content["grid"][grid]["name"]) if grid else "合计" for _, grid in columns]
        rows = list(printed.read_lines(printed.split_pdf(path, OUTCOMES)[0], len(table[0]))
                    if path.suffix == ".pdf" else printed.read_xlsx(path))
        self.compare(f"{path.name}: cells in its rows", [len(cells) for _, cells in rows], list(map(len, table)))
        for (label, cells), name, asked in zip(rows, names, table):
            is_named = name.replace(" ", "") in label.replace(" ", "")
            self.compare(f"{path.name}: “{label}” names {name}", is_named, True)
            for got, one in zip(cells, asked):
                self.compare_figure(path.name, got, *one, paper.startswith("overview/"))

    def compare_outcomes(self, where, period, endings, parties):
        """`endings` is None in CSV, which has only the parties."""
        days = days_of(period)
        self.compare(f"{where}: parties", parties, self.books.parties(*days))
        self.party_columns.update(i for row in parties.values() for i, n in enumerate(row) if n)
        if endings is not None:
            self.compare(f"{where}: endings", endings,
                         {name: self.books.ending(measure, *days) for name, measure in ENDINGS.items()})

    def check_outcomes(self, path, period, sheet):
        """The paper of its own, or the second sheet of a form."""
        if path.suffix == ".csv":
            rows = [list(row.values()) for row in printed.read_csv(path)]
            parties = {row[0]: [printed.number(text) for text in row[1:]] for row in rows}
            return self.compare_outcomes(path.name, period, None, parties)
        if path.suffix == ".pdf":
            lines = printed.split_pdf(path, OUTCOMES)[1]
            rows = list(printed.read_lines(lines, PARTY_COLUMNS))
            found = (re.match(rf"\s*({'|'.join(ENDINGS)})\s+(\d+|—)", line) for line in lines)
            endings = {one[1]: printed.number(one[2]) for one in found if one}
        else:
            rows = list(printed.read_xlsx(path, sheet))
            endings = {label.split()[0]: cells[0].n for label, cells in rows if len(cells) == 1}
        parties = {label.strip(): [cell.n for cell in cells] for label, cells in rows if len(cells) > 1}
        days = days_of(period)
        if sheet > 1 and not self.books.parties(*days) and not self.books.ending("referred", *days):
            return self.compare(f"{path.name}: no second sheet", (endings, parties), ({}, {}))
        self.compare_outcomes(path.name, period, endings, parties)

    def check_shown_outcomes(self, page):
        labels = [part["label"] for part in page["parts"] if part.get("id", "").startswith("ending.")]
        endings = {name: printed.number(re.search(r"\d+|—", label)[0])
                   for name in ENDINGS for label in labels if label.startswith(name)}
        kinds = {part["kind"] for part in page["parts"] if "column" in part}
        cells = [part["label"] for part in page["parts"] if part.get("kind") in kinds]
        rows = [cells[i:i + 1 + PARTY_COLUMNS] for i in range(0, len(cells), 1 + PARTY_COLUMNS)]
        self.compare_outcomes(page["path"], page["path"].split("/")[1], endings,
                              {row[0]: list(map(printed.number, row[1:])) for row in rows[1:]})

    def check_events(self, path, period):
        """活动台账: a line for each event, with who came and the volunteers' hours."""
        def order(one):
            return *one[:2], -1 if one[2] is None else one[2]
        expected = sorted(self.books.events(*days_of(period)), key=order)
        if path.suffix == ".csv":
            got = [(row["日期"], int(row["参加人数"]), printed.number(row["志愿时长（小时）"]))
                   for row in printed.read_csv(path)]
        elif path.suffix == ".pdf":
            lines = (re.fullmatch(r"\s*\d+\s+(\d{4}-\d\d-\d\d)\s.*\s(\d+)(?:[ *]+(\d+\.\d)|\s*\*)[ *]*", line)
                     for line in printed.pdf_lines(path))
            got = [(line[1], int(line[2]), printed.number(line[3] or "")) for line in lines if line]
        else:
            rows = printed.xlsx_rows(path)
            heads = next(row for row in rows if "参加人数" in row)
            day, came, hours = (next(i for i, head in enumerate(heads) if head.startswith(word))
                                for word in ("日期", "参加人数", "志愿时长"))
            got = [(row[day], row[came].n, row[hours].n if row[hours] else None) for row in rows
                   if len(row) > hours and re.fullmatch(r"\d{4}-\d\d-\d\d", str(row[day]))]
        self.compare(path.name, sorted(got, key=order), expected)

    def orders(self, wants_all):
        """Each figure in all periods; each paper in all formats, of a month, a quarter and a year."""
        papers = [f"{word}/{row['id']}" for kind, word in (("report", "form"), ("overview", "overview"))
                  for row in self.books.own(kind)] + ["events", "outcomes"]
        papers = [paper for paper in papers if paper not in (PAGE, BY_GRID)]
        by_grid = [(BY_GRID, period, "csv") for period in (PERIODS if wants_all else ["2027-01", "2027-q1", "2027"])]
        if wants_all:
            return by_grid + list(itertools.product(papers, PERIODS, FORMATS))
        papers.remove(EVERYTHING)
        return by_grid + [(paper, period, "csv") for paper in (EVERYTHING, "outcomes") for period in PERIODS] + [
            (paper, SOME_PERIODS[(i + k) % 3], format)
            for i, paper in enumerate(papers) for k, format in enumerate(FORMATS)]

    def check_papers(self, wants_all):
        orders = list(dict.fromkeys(self.orders(wants_all)))
        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            for (paper, period, format), path in zip(orders, pool.map(lambda one: self.write(*one), orders)):
                if paper == "events":
                    self.check_events(path, period)
                elif paper == "outcomes":
                    self.check_outcomes(path, period, 1)
                else:
                    if paper in FORMS_OF_REQUESTS and format != "csv":
                        self.check_outcomes(path, period, 2)
                    check = self.check_list if format == "csv" else self.check_table
                    check(path, paper, *self.plan(paper, period))
        return len(orders)

    def check_page(self):
        """数据和报表: its report, and the services on its last sheet."""
        for period in self.page_periods:
            listed, table = (self.folder / f"page.{period}.{format}" for format in ("csv", "xlsx"))
            self.check_list(listed, PAGE, *self.plan(PAGE, period))
            self.check_table(table, PAGE, *self.plan(PAGE, period))
            sheet = 3 if printed.xlsx_rows(table, 3) else 2
            services = {label.split()[0]: cells[0].n or 0 for label, cells in printed.read_xlsx(table, sheet)}
            self.compare(f"{table.name}: services", services, summary.count_station(self.books, days_of(period)))
        return len(self.page_periods)

    # ---- the ledger ----

    def check_shown(self):
        grids = {zh(grid["name"]): grid["id"] for grid in self.grids} | {"全社区": None, "未分网格": ""}
        pages = (self.folder / "shown.jsonl").read_text().splitlines()
        for page in map(json.loads, pages):
            if page["path"].endswith("/outcomes"):
                self.check_shown_outcomes(page)
                continue
            _, period, _, overview, table = page["path"].split("/")
            heads = {part["column"]: part["label"] for part in reversed(page["parts"]) if "column" in part}
            cells = [part for part in page["parts"] if part.get("id", "").startswith("cell.")]
            figures = next(one["figures"] for one in self.books.content["overview"][overview]["tables"]
                           if one["id"] == table)
            self.compare(f"{page['path']}: its cells", [cell["id"] for cell in cells],
                         [f"cell.{id}.{column}" for id in figures for column in sorted(heads)])
            for cell in cells:
                got = Cell(printed.number(cell["label"]), "补录" in cell.get("line", ""),
                           printed.COLOURS.get(cell.get("tag"), ""))
                self.compare_figure(page["path"], got, cell["id"].split(".")[1], days_of(period),
                                    grids[heads[cell["column"]]])
        return len(pages)

    def check_rows(self, period):
        """Filtering the rows that a month's export has gives each figure of requests."""
        sums = collections.Counter()
        for row in printed.read_csv(self.write("rows/_requests", period, "csv")):
            # No record of this history is late, so the requests alone must give each number.
            if not any("之差" in cell for cell in row.values()):
                sums[row["指标"]] += float(row["数值"])
        for party, numbers in self.books.parties(*days_of(period)).items():
            self.compare(f"rows of {party} in {period}",
                         [sums[f"{party} · {head}"] for head in ("转去件数", "不接", "确认办好", "返工", "评价数")],
                         [numbers[i] for i in (0, 1, 3, 5, 6)])
        for figure in self.books.own("figure"):
            if figure["counts"] in (*FLOWS_OF_REQUESTS, "open", "overdue", "unanswered"):
                name = zh(figure["name"]) + ("：分子" if "share_of" in figure else "")
                self.compare(f"rows of {name} in {period}", sums[name],
                             self.books._sum(figure, *days_of(period), None).n)

    def check_dangling(self):
        """`load` names the records that the removal of the station would leave dangling."""
        books = self.books
        said = self.ctl("load", "load", self.folder / "content" / "riverside", "--remove-station", STATION,
                        "--dry-run", "--lang", "en")
        here = f"[{books.content['station'][STATION]['name']['en']}]"
        said = "\n".join(line for line in said.splitlines() if here in line)
        open_in = collections.Counter(one["item"].grid for one in books.requests.values() if one["state"] == "open")
        open_in.update(books.next_visits)
        for grid in self.grids:
            line = f"“{grid['name']['en']}” is removed. Open requests in this grid: {open_in[grid['id']]}."
            self.compare(line, line in said, open_in[grid["id"]] > 0)
        for words, n in (("Residents registered there", len(books.stocks[day_of(NOW)]["residents"])),
                         ("Care files that use it", sum(len(kinds) for id, kinds in books.files.items()
                                                        if books.people[id]["state"] not in ("moved", "died")))):
            self.compare(words, sum(map(int, re.findall(words + r": (\d+)", said))), n)
        for words in ("Staff who work there", "Kiosks in use", "listed under it", "Manual entries"):
            self.compare(f"load says “{words}”", words in said, True)
        self.compare("load names items on loan", "Items still on loan" in said, self.has_loans)

    def check_all_counted(self):
        """Nothing agrees only because it never happened."""
        header = (ROOT / "src/features/stats/indicators/measure_list.h").read_text()
        measures = re.findall(r'"([a-z-]+)"', re.search(r"#define MEASURE_LIST.*?\n\n", header, re.S)[0])
        figures = self.books.own("figure")
        counted = {figure["counts"] for figure in figures if "share_of" not in figure}
        self.compare("measures without a figure", set(measures) - counted, set())
        self.compare("parties' columns that are above 0", self.party_columns, set(range(PARTY_COLUMNS)))
        self.compare("figures that are never above 0", {one["id"] for one in figures} - self.above_zero, set())


def main(programs, seed=None):
    with tempfile.TemporaryDirectory() as folder:
        on_page = WEEKS + PERIODS if seed else SOME_WEEKS + ["2026-02", "2026-12", "2027-01", "2026-q4"] + SOME_PERIODS
        recount = Recount(pathlib.Path(programs).resolve(), pathlib.Path(folder), seed or "1", on_page)
        papers, pages = recount.check_papers(seed is not None), recount.check_shown() + recount.check_page()
        for month in MONTHS[-3:]:
            recount.check_rows(month)
        recount.check_dangling()
        recount.check_all_counted()
    print(*recount.wrong[:WRONG_TOLD], sep="\n")
    print(f"{recount.checked} numbers and labels in {papers} papers and {pages} pages, {len(recount.wrong)} wrong")
    return 1 if recount.wrong else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
