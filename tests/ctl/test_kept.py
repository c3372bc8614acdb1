"""Loading content must not break a station that is missing from the loaded directory."""

import contextlib
import shutil
import sqlite3
import unittest
from pathlib import Path

import stage

EXAMPLE = Path(stage.ROOT, "kiosk-config")
MENUS = """menus:
  - id: other-resident
    audience: resident
    items: [{id: tickets, icon: ticket, name: 查进度, line: 扫小票, target: tickets}]
"""


class Kept(stage.StageTest):
    def setUp(self):
        self.hub = stage.Hub(self.stage)
        shutil.copytree(EXAMPLE, Path(self.stage.folder, "first"),
                        ignore=shutil.ignore_patterns("demo"))
        self.hub.ctl("load", "first")

    def test_shared_content_that_a_kept_station_needs(self):
        before = self.hub.rows("SELECT * FROM content")
        refused = self.hub.ctl("load", stage.CONTENT, "--lang", "en", check=False)
        self.assertEqual(refused.returncode, 1)
        self.assertRegex(refused.stderr,
                         r'riverside/menus.yaml.*"fire-risk" belongs to station "demo"')
        self.assertRegex(refused.stderr, r'riverside/requests.yaml.*there is no category "voice"')
        self.assertNotIn("Sanitizer", refused.stderr)
        self.assertEqual(self.hub.rows("SELECT * FROM content"), before)
        self.hub.ctl("load", stage.CONTENT, "--remove-station", "riverside")
        self.hub.ctl("export", "exported")

    def test_a_station_that_an_earlier_release_broke_blocks_no_other(self):
        with contextlib.closing(sqlite3.connect(self.hub.db)) as db, db:
            db.execute("UPDATE content SET body = replace(body, '\"fire-risk\"', '\"gone\"')"
                       " WHERE kind = 'menu' AND body LIKE '%\"station\":\"riverside\"%'")
        self.assertIn('"gone"', self.hub.ctl("export", "exported", check=False).stderr)
        other = Path(self.stage.folder, "other")
        other.mkdir()
        text = Path(stage.CONTENT, "demo/station.yaml").read_text("utf-8")
        (other / "station.yaml").write_text(text.replace("id: demo", "id: other") + MENUS, "utf-8")
        self.assertIn("riverside", self.hub.ctl("load", "other"))
        self.hub.ctl("load", str(EXAMPLE / "riverside"))
        self.hub.ctl("export", "exported")


if __name__ == "__main__":
    unittest.main()
