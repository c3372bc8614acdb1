"""The demo's content in every month of seven years. It changes only on a month's first day."""

import datetime
import pathlib
import re

import sample  # Importing `sample` puts the modules below on the search path.
import content
import ending
from clocks import BEIJING
from stage import StageTest
from test_content import read

FIRST = datetime.date(2026, 12, 1)
MONTHS = 7 * 12 + 1


def covers(entry, day):
    return entry["from"] <= str(day) <= entry["until"]


class EveryMonthTest(StageTest):
    def check_month(self, folder, month):
        days = [month + datetime.timedelta(n)
                for n in range((content.add_months(month, 1) - month).days)]
        self.stage.clocks.set(datetime.datetime.combine(month, datetime.time(), BEIJING))
        said = self.stage.ctl("check", str(folder), check=False)
        self.assertEqual(said.returncode, 0, said.stdout + said.stderr)
        # Warnings about these three files are expected: kiosk-config itself gets them too, about
        # its phone numbers and its badges.
        warned = set(re.findall(r"([\w-]+)\.yaml:\d+", said.stdout + said.stderr))
        self.assertEqual(warned, {"duties", "staff", "station"}, said.stdout + said.stderr)
        self.stage.clocks.set(datetime.datetime.combine(days[-1], datetime.time(23), BEIJING))
        said = self.stage.ctl("check", str(folder), check=False)
        self.assertEqual(said.returncode, 0, said.stdout + said.stderr)
        self.assertNotIn("calendar", said.stdout + said.stderr)
        notices = [notice for path in folder.glob("demo/*notices.yaml")
                   for notice in read(path)["notices"]]
        for day in days:
            self.assertGreaterEqual(sum(covers(notice, day) for notice in notices), 2, day)
        terms = [term for path in folder.glob("calendar-*.yaml")
                 for term in read(path)["calendar"]["terms"]]
        if month.month not in (1, 2, 3, 7, 8):
            self.assertTrue(all(any(covers(term, day) for term in terms) for day in days))
        self.assertTrue(any(term["from"] > str(days[-1]) for term in terms))

    def test_each_month(self):
        folder = pathlib.Path(self.stage.folder, "content")
        for month in (content.add_months(FIRST, n) for n in range(MONTHS)):
            with self.subTest(month=month):
                content.write_current(pathlib.Path(sample.SOURCE), folder, month)
                self.check_month(folder, month)


if __name__ == "__main__":
    ending.main()
