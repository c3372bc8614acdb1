"""Tests importing an exported report: it changes nothing at the hub that made it, and gives an
empty hub the same figures and events."""

import pathlib
import re
import shutil
import subprocess

from features.stats.manual_entry.test_tables import BIN, short

import ending
from database import on_sqlite
from stage import ROOT, StageTest

FIGURES = """月份,网格,办好的事,志愿服务时长,发放宣传资料
2024年4月,银发网格,3,1.5,
2024年5月,文艺网格,4,2,
2024年5月,全社区,,,500
"""
EVENTS = """日期,活动名称,参加人数,时长,网格
2024-04-02,包粽子,30,90分钟,银发网格
2024-06-03,"=猜灯谜,""夜场""\",12,2小时,
"""
# One event belongs to no area (grid), so a report by area gives only the total of the events.
BY_GRID = ["events % 2", "settled % g1 3", "settled % g2 4"]
EXPECTED = {
    "form/by-grid": BY_GRID,
    "form/street-monthly": ["attendance % 42", "events % 2", "leaflets % 500", "settled % 7",
                            "volunteer-hours % 210"],
    "overview/year": BY_GRID + ["attendance % 42", "leaflets % 500", "volunteer-hours % g1 90",
                                "volunteer-hours % g2 120"],
    # The exported report omits the duration of an imported event, because that may be a guess.
    "events": ["2024-04-02 包粽子||g1 30 120", '2024-06-03 =猜灯谜,"夜场"|| 12 120'],
}
FORMS = (("zh", "xlsx", "2024", "2024"), ("zh", "csv", "2024-q2", "2024-04..06"),
         ("en", "xlsx", "2024-q2", "2024-04..06"), ("en", "csv", "2024", "2024"))


def import_each(db, files):
    words = [word for file in files for word in ("-", file)]
    said = subprocess.check_output([BIN / "import_tables", db, *words], encoding="utf-8")
    return said.split("file\t")[1:]


def rows_of(said):
    return sorted(map(short, re.findall(r"^(?:row|mistake|again)\t(.*)", said, re.M)))


class RoundTrip(StageTest):
    maxDiff = None

    def test_reports(self):
        folder = pathlib.Path(self.stage.folder)
        with on_sqlite:
            hub = self.stage.start_hub(content=str(pathlib.Path(ROOT, "kiosk-config")))
        hub.stop()
        empty, source = shutil.copy(hub.db, folder / "empty.db"), folder / "source.csv"
        for table in (FIGURES, EVENTS):
            source.write_text(table, "utf-8")
            hub.ctl("import", str(source), "--station", "demo", "--yes")
        wanted = {}
        for paper, rows in EXPECTED.items():
            for lang, kind, months, span in FORMS:
                file = folder / f"{paper.replace('/', '-')}-{lang}.{kind}"
                hub.ctl("report", paper, str(file), "--station", "demo", "--months", months,
                        "--lang", lang)
                wanted[file] = sorted(row.replace("%", span) for row in rows)
        before, *own = import_each(hub.db, [source, *wanted])
        self.assertEqual(len(rows_of(before)), 7)
        for file, here, there in zip(wanted, own, import_each(empty, wanted), strict=True):
            with self.subTest(file.name):
                self.assertEqual((rows_of(here), rows_of(there)), (rows_of(before), wanted[file]))


if __name__ == "__main__":
    ending.main()
