"""Tests that loading outdated content files does not undo a change that staff have published,
whatever was loaded in between."""

import datetime
import re
import shutil
import unittest
from pathlib import Path

import stage
from clocks import BEIJING
from forms import FormTest

NOON = datetime.datetime(2026, 12, 21, 12, tzinfo=BEIJING)
OLD, NEW = "000-0101", "000-0201"


class Published(FormTest):
    begins = NOON

    def setUp(self):
        self.stage.env.update(LC_ALL="C.UTF-8")
        self.hub = stage.Hub(self.stage)
        self.stage.hubs.append(self.hub)
        self.hub.ctl("load", stage.CONTENT)
        self.fresh = shutil.copytree(stage.CONTENT, Path(self.stage.folder, "fresh"))
        station = self.fresh / "demo/station.yaml"
        station.write_text(station.read_text("utf-8").replace(OLD, NEW, 1), "utf-8")
        self.name = re.search(r"publication (\w+)",
                              self.hub.ctl("load", self.fresh, "--until", "2026-12-22"))[1]

    def load_another_station(self):
        other = Path(self.stage.folder, "other")
        other.mkdir()
        text = Path(stage.CONTENT, "demo/station.yaml").read_text("utf-8")
        (other / "station.yaml").write_text(
            text.replace("id: demo", "id: other") + "menus:\n  - id: other-resident\n"
            "    audience: resident\n    items: [{id: tickets, icon: ticket, name: 查进度,"
            " line: 扫小票, target: tickets}]\n", "utf-8")
        self.assertIn(" is in force", self.hub.ctl("load", other))

    def has_new_phone(self):
        row, = self.hub.rows("SELECT body FROM content WHERE kind = 'station' AND id = 'demo'")
        return NEW in row["body"]

    def check_refused(self, words, *arguments):
        before = self.hub.rows("SELECT * FROM content")
        done = self.hub.ctl("load", *arguments, check=False)
        self.assertEqual(done.returncode, 1, done.stdout)
        self.assertIn(words, done.stderr)
        self.assertEqual(self.hub.rows("SELECT * FROM content"), before)

    def test_a_publication_in_force(self):
        self.load_another_station()
        self.check_refused("undoes a change at demo", stage.CONTENT)
        self.check_refused("undoes a change at demo", stage.CONTENT, "--until", "2026-12-30")
        self.assertIn("already has", self.hub.ctl("load", self.fresh))
        self.assertTrue(self.has_new_phone())
        self.hub.ctl("load", stage.CONTENT, "--replace")
        self.assertFalse(self.has_new_phone())
        self.assertIn("already has", self.hub.ctl("load", stage.CONTENT))

    def test_a_new_value_needs_no_option_after_a_load(self):
        self.load_another_station()
        station = self.fresh / "demo/station.yaml"
        station.write_text(station.read_text("utf-8").replace(NEW, "000-0301", 1), "utf-8")
        self.hub.ctl("load", self.fresh)
        self.assertFalse(self.has_new_phone())

    def test_a_publication_that_was_taken_back(self):
        self.hub.ctl("back", self.name)
        self.load_another_station()
        self.check_refused("restores an ended change at demo", self.fresh)

    def test_a_change_that_ran_out_returns_only_with_a_last_day(self):
        self.stage.clocks.set(NOON.replace(day=23))
        # No hub is running, so this load is what ends the expired publication.
        self.load_another_station()
        self.assertFalse(self.has_new_phone())
        self.hub.ctl("load", stage.CONTENT, "--remove-station", "other")
        self.check_refused("restores an ended change at demo", self.fresh)
        self.hub.ctl("load", self.fresh, "--until", "2026-12-30")
        self.assertTrue(self.has_new_phone())


if __name__ == "__main__":
    unittest.main()
