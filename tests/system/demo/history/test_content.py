"""The copy of the content that the demo starts with (assets/demo/content.py)."""

import contextlib
import io
import pathlib
import shutil
from datetime import date

import yaml

import sample  # Importing `sample` puts the modules below on the search path.
import content
import ending
import errands
from stage import StageTest


def read(path):
    """Loads every value as a string, so that dates and times compare as they are written."""
    return yaml.load(path.read_text(encoding="utf-8"), yaml.CBaseLoader)


def files_in(folder):
    return {path.relative_to(folder): path.read_bytes()
            for path in folder.rglob("*") if path.is_file()}


class ContentTest(StageTest):
    def setUp(self):
        self.source = pathlib.Path(sample.SOURCE)
        self.target = pathlib.Path(self.stage.folder, "content")

    def write(self, day):
        """Writes the content for that day, and returns what was printed to stderr meanwhile."""
        with contextlib.redirect_stderr(io.StringIO()) as printed:
            content.write_current(self.source, self.target, day)
        return printed.getvalue()

    def entry(self, file, kind, name):
        return next(one for one in read(self.target / "demo" / file)[kind] if one["id"] == name)

    def test_it_is_the_same_all_month(self):
        self.assertEqual(self.write(date(2029, 5, 1)), "")
        first = files_in(self.target)
        self.write(date(2029, 5, 31))
        self.assertEqual(files_in(self.target), first)

    def test_an_announced_calendar_is_kept_and_others_are_estimates(self):
        self.write(date(2027, 1, 12))
        announced = read(self.target / "calendar-2026.yaml")["calendar"]
        original = read(self.source / "calendar-2026.yaml")["calendar"]
        for key in ("announced", "holidays", "workdays"):
            self.assertEqual(announced[key], original[key])
        self.assertNotIn("Only for the demo",
                         (self.target / "calendar-2026.yaml").read_text("utf-8"))
        self.write(date(2030, 3, 1))
        self.assertEqual(sorted(path.name for path in self.target.glob("calendar-*")),
                         ["calendar-2029.yaml", "calendar-2030.yaml", "calendar-2031.yaml"])
        estimate = read(self.target / "calendar-2030.yaml")["calendar"]
        self.assertRegex((self.target / "calendar-2030.yaml").read_text("utf-8"),
                         "announced: true +# .*Only for the demo")
        self.assertEqual([one["from"][5:] for one in estimate["holidays"]],
                         ["01-01", "02-02", "04-05", "05-01", "06-05", "09-12", "10-01"])
        self.assertIn("2030 年的放假日期是估计的",
                      self.entry("demo-notices.yaml", "notices", "sample-data")["body"]["zh"])

    def test_events_follow_the_moon_or_keep_their_weekday(self):
        self.write(date(2030, 12, 1))
        # The third day of the lunar year, the Lantern Festival and National Day.
        show = self.entry("series.yaml", "series", "feast-show")
        self.assertEqual(show["repeat"]["dates"][3:], ["2031-01-25", "2031-02-06", "2031-10-01"])
        self.assertEqual(show["when"]["zh"], "1 月 25 日、2 月 6 日、10 月 1 日 14:30")
        notice = self.entry("notices.yaml", "notices", "choir-away")
        self.assertEqual(notice["sessions"], ["choir.2030-12-17"])
        self.assertIn("12 月 17 日", notice["title"]["zh"])
        self.assertIn("17", notice["title"]["en"])

    def test_it_has_the_whole_shipped_guide(self):
        self.write(date(2027, 1, 12))
        pages = {page["id"]: page for path in self.target.glob("demo/*.yaml")
                 for page in read(path).get("pages", [])}
        shipped = {page["id"]: page for page in read(errands.SHIPPED)["pages"]}
        self.assertGreater(len(shipped), 60)
        self.assertEqual(shipped.keys() - pages.keys(), set())
        for name in ("id-card", "pension-check"):
            self.assertEqual(pages[name]["card"], shipped[name]["card"])
        self.assertIn("questions", pages["old-age"]["card"])

    def test_a_poster_hangs_only_before_its_event(self):
        self.write(date(2028, 2, 12))
        poster = self.entry("posters.yaml", "notices", "poster-fair")
        self.assertEqual((poster["from"], poster["until"]), ("2028-02-23", "2028-02-25"))

    def test_it_says_when_it_does_not_know_the_festivals(self):
        self.assertRegex(self.write(date(2060, 8, 1)), "2060, 2061 .*approximate")
        self.assertIn("approximate", (self.target / "calendar-2060.yaml").read_text("utf-8"))
        self.stage.ctl("check", str(self.target))

    def test_it_replaces_only_its_own_copy(self):
        self.target.mkdir()
        (self.target / "notes.txt").write_text("mine")
        result = sample.write_content(self.source, self.target)
        self.assertEqual(result.returncode, 1)
        self.assertIn("has other files in it", result.stderr)
        self.assertEqual(list(files_in(self.target).values()), [b"mine"])

    def test_a_mistake_is_named_with_its_line(self):
        edited = pathlib.Path(shutil.copytree(self.source, self.target.with_name("edited")))
        (edited / "demo/more.yaml").write_text(
            "notices:\n  - id: x\n    from: 2027-01-01\n    until: soon\n")
        result = sample.write_content(edited, self.target)
        self.assertEqual(result.returncode, 1)
        self.assertIn("more.yaml:4", result.stderr)


if __name__ == "__main__":
    ending.main()
