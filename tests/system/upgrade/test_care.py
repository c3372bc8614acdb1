"""`test_care.py FOLDER`: a release's care data opens with the same entries, alerts, snapshots and
past figures, and each open alert can be taken and ended.

care.json holds the alerts and figures that the programs of 110ee341, or of a later folder's own
release, show. To add a folder, run this test with YIZHAN_BIN set to the programs of its release
and YIZHAN_RECORD=1."""

import csv
import json
import os
import pathlib
import re

from kept import KEPT, KeptTest

import ending
from system.upgrade.users import expect, sign_in, submit, text

RECORDED = pathlib.Path(__file__).with_name("care.json")
STATIONS = ("demo", "riverside")
FIGURES = ("care-files", "visits", "calls", "care-late")
FIGURE_COLUMN, VALUE_COLUMN = 2, 9
ENTRIES = ("SELECT id, person, day, at, way, result, member, grid, undone FROM care_entry"
           " ORDER BY id")
SNAPSHOTS = "SELECT station, day, figure, grid, n FROM census ORDER BY station, day, figure, grid"


class CareTest(KeptTest):
    def sign_in_reader(self, hub):
        said = hub.ctl("staff", "add", "--id", "reader", "--name", "读者", "--role", "head",
                       "--all-stations")
        return sign_in(hub, re.search(r"YZB-\S+", said)[0],
                       re.search(r"^\s+(\d{6})$", said, re.MULTILINE)[1])

    def read_alerts(self, client):
        """Returns, for each station, the text of each care alert by the resident's number in the
        register."""
        alerts = {}
        for station in STATIONS:
            page = expect(client.get("/counter/ledger/care/alerts?station=" + station), "要去看看的")
            rows = re.findall(r"<tr.*?</tr>", text(page), re.DOTALL)
            alerts[station] = {
                re.search(r'"sought\.(\d+)', row)[1]:
                    re.search("敲门没开|窗帘两天没拉开|电话没人接|还没报平安|设备很久没测到动静", row)[0]
                for row in rows if "马上去" in row}
        return alerts

    def read_figures(self, hub):
        """Returns, for each station, last month's statistics about care: each one's value for each
        area (grid), and then its total."""
        figures = {}
        path = os.path.join(self.stage.folder, "october.csv")
        for station in STATIONS:
            if "overview/nine-tables" in hub.ctl("report", "--station", station):
                hub.ctl("report", "overview/nine-tables", path, "--station", station,
                        "--months", "2026-10")
                with open(path, encoding="utf-8-sig", newline="") as file:
                    rows = [row for row in csv.reader(file) if len(row) > VALUE_COLUMN]
                figures[station] = {
                    name: " ".join(row[VALUE_COLUMN] for row in rows if row[FIGURE_COLUMN] == name)
                    for name in FIGURES}
        return figures

    def test_care_data_is_unchanged(self):
        hub = self.bring_hub()
        entries, snapshots = hub.rows(ENTRIES), hub.rows(SNAPSHOTS)
        self.assertTrue(entries and snapshots)
        hub.start()
        shown = {"alerts": self.read_alerts(self.sign_in_reader(hub)),
                 "figures": self.read_figures(hub)}
        self.assertTrue(any(shown["alerts"].values()) and all(shown["figures"]["demo"].values()))
        recorded = json.loads(RECORDED.read_text("utf-8"))
        if os.environ.get("YIZHAN_RECORD"):
            recorded[os.path.basename(KEPT)] = shown
            RECORDED.write_text(json.dumps(recorded, ensure_ascii=False, indent=1) + "\n", "utf-8")
        self.assertEqual(shown, recorded[os.path.basename(KEPT)])
        self.assertEqual(hub.stop(), 0)
        self.assertIn("equal to the live tables", hub.ctl("rebuild"))
        # New "unreached" (没联系上) entries are ignored: a hub that has run long enough adds the
        # release's last such result to the care file.
        kept = [entry for entry in hub.rows(ENTRIES)
                if entry in entries or entry["result"] != "unreached"]
        self.assertEqual((kept, hub.rows(SNAPSHOTS)), (entries, snapshots))

    def test_every_alert_is_followed_to_its_end(self):
        hub = self.bring_hub().start()
        client = self.sign_in_reader(hub)
        alerts = self.read_alerts(client)
        self.assertTrue(any(alerts.values()))
        for station, numbers in alerts.items():
            for number in numbers:
                page = client.get("/counter/ledger/care/alerts?station=" + station)
                for part, said in (f"sought.{number}.take", "读者在路上"), ("result.seen", "见到了"):
                    page = expect(submit(client, page, f'value="{part}"', {"part": part}), said)
        for taken in hub.rows("SELECT person FROM care_alert WHERE taker = 'sun'"):
            page = client.get(f"/counter/ledger/care/enter/{taken['person']}?station=demo")
            submit(client, page, 'value="result.seen"', {"part": "result.seen"})
        self.assertFalse(any(self.read_alerts(client).values()))
        self.assertEqual(hub.stop(), 0)
        self.assertFalse(hub.rows("SELECT 1 FROM care_alert UNION ALL"
                                  " SELECT 1 FROM ladder WHERE topic = 'care' AND next_at <> 0"))
        self.assertIn("equal to the live tables", hub.ctl("rebuild"))


if __name__ == "__main__":
    ending.main()
