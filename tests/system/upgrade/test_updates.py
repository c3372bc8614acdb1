"""`test_updates.py FOLDER`: an old release's stations apply all updates of the shipped content,
keep their own changes, bookings and statistics, and then undo the updates."""

import csv
import os
import re

from kept import FACTS, KeptTest

import ending
from system.upgrade.updating import Manager, read_content
from system.upgrade.users import expect, text

RECORDS = ("SELECT ticket, session, starts_at, ends_at, seats, state FROM booking ORDER BY ticket",
           "SELECT * FROM request ORDER BY ticket")
ESCORT = {"request.escort"}
LATEST = "eb97a5e2"  # The latest recorded release. Its demo station may have nothing to update.
OWN_COST = "人工免费，20 元以内的配件也免费"


class UpdatesTest(KeptTest):
    def check_records(self, before):
        for name, rows in self.read_records().items():
            self.assertEqual([row for row in rows if row not in before[name]], [], name)
            self.assertTrue(rows == before[name], name)

    def read_figures(self):
        """Returns the numbers in the report "nine-tables" for the street office. Release 6ec1134
        had no statistics, and gives an empty list."""
        if FACTS["commit"] == "6ec1134":
            return []
        path = os.path.join(self.stage.folder, "figures.csv")
        self.hub.ctl("report", "--station", "demo", "overview/nine-tables", path)
        with open(path, encoding="utf-8") as file:
            numbers = [cell for row in csv.reader(file) for cell in row
                       if re.fullmatch(r"[\d.%]+", cell)]
        os.remove(path)
        self.assertGreater(len(set(numbers)), 2)
        return numbers

    def read_records(self):
        views = set(FACTS["reports"]) - {"op", "access"}
        return {"figures": self.read_figures(), **{sql: self.hub.rows(sql) for sql in RECORDS},
                **{view: sorted(map(str, self.hub.report(view))) for view in views}}

    def test_all_updates_are_taken_and_taken_back(self):
        self.hub = self.bring_hub(counter=True).start()
        badge = self.badge_of(self.hub.ctl("staff", "add", "--id", "qin", "--name", "秦主任",
                                           "--role", "head", "--all-stations"))
        manager = Manager(self.hub, badge, "demo")
        manager.edit_form("home-repair", {"f.cost": OWN_COST})
        before, records = read_content(self.hub), self.read_records()
        waiting = manager.list_waiting()
        if waiting or FACTS["commit"] != LATEST:
            expect(manager.client.get("/counter"), f"有 {len(waiting)} 项内容可以更新")

        made = []
        for station in [one["id"] for name, one in before.items() if name.startswith("station/")]:
            manager.station = station
            count = len(manager.list_waiting())
            publications, left_out = manager.take_all()
            print(f"{station}: {count} updates in {len(publications)} publications")
            # These releases' home screen for seniors has twelve tiles, but none for reporting a
            # problem. An update removes no tile, so it has no room to add that one.
            is_full = station == "demo" and FACTS["commit"].startswith(
                ("9652cf89", "78d5200c", "110ee341", "8f451ba1", "980583e1"))
            self.assertEqual(["放不下 13 项" in one for one in left_out], [True] * is_full, left_out)
            self.assertEqual(manager.list_waiting(), set())
            made += [(station, one) for one in publications]
        self.assertNotIn("项内容可以更新", text(expect(manager.client.get("/counter"), "<h1>今天")))

        after = read_content(self.hub)
        repair = after["request/home-repair"]
        self.assertEqual(repair["cost"], OWN_COST)
        self.assertTrue(repair["urgencies"][-1]["as_chosen"])
        self.assertIn("铰头发", after["subject/haircut"]["zh"])
        self.assertLessEqual(set(before), set(after))
        for name in ["station/demo", *map("/".join, FACTS.get("web_made", {}).items())]:
            self.assertEqual(after[name], before[name])
        self.check_records(records)

        for manager.station, publication in reversed(made):
            manager.take_back(publication)
        after = read_content(self.hub)
        # Undoing a publication never makes a form's answer less private, so these two questions
        # stay personal.
        for field in before["request/escort"]["fields"]:
            if field["id"] in ("hospital", "walk"):
                field["class"] = "personal"
        for name in before | after:
            self.assertEqual(after.get(name), before.get(name), name)
        self.assertEqual(manager.list_waiting() - ESCORT, waiting - ESCORT)
        self.check_records(records)
        self.assertEqual(self.hub.stop(), 0)
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))


if __name__ == "__main__":
    ending.main()
