"""`test_publications.py FOLDER`: checks that replaying an old release's publications gives the same
content, that they can be taken back, and that edits to its pages can be merged."""

import datetime
import json
import os
import pathlib

from kept import KeptTest

import ending
from stage import wait_until

CONTENT = "SELECT kind, id, body FROM content ORDER BY kind, id"


class PublicationsTest(KeptTest):
    wakes = True

    def read(self, kind, name):
        row, = self.hub.rows("SELECT body FROM content WHERE kind = ? AND id = ?", kind, name)
        return json.loads(row["body"])

    def check_replay(self):
        before = self.hub.rows(CONTENT)
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))
        self.assertEqual(self.hub.rows(CONTENT), before)

    def export(self, name):
        folder = os.path.join(self.stage.folder, name)
        self.hub.ctl("export", folder)
        return folder

    def publish_for_today(self, name, old, new):
        folder = self.export(name)
        for path in pathlib.Path(folder, "demo").glob("*.yaml"):
            path.write_text(path.read_text("utf-8").replace(old, new), "utf-8")
        self.hub.ctl("load", folder, "--until", self.stage.clocks.now().date().isoformat())

    def test_they_replay_and_are_taken_back(self):
        hub = self.hub = self.bring_hub()
        self.check_replay()
        self.assertIn('"hidden"', json.dumps(self.read("menu", "demo-resident")))
        for row in hub.rows("SELECT op FROM publication ORDER BY revision DESC"):
            hub.ctl("back", row["op"])
        self.assertEqual(hub.rows("SELECT DISTINCT state, left_out FROM publication"),
                         [{"state": "back", "left_out": 0}])
        menu = json.dumps(self.read("menu", "demo-resident"))
        self.assertNotIn('"hidden"', menu)
        for tile in "rooms", "fair", "haircut", "community":
            self.assertIn('"id": "%s"' % tile, menu)
        self.an_export_does_not_restore_ended_paragraphs()
        self.check_replay()

    def an_export_does_not_restore_ended_paragraphs(self):
        hub, page = self.hub, self.read("page", "fair-stalls")
        for at in range(2):
            self.publish_for_today("edit%d" % at, page["sections"][at]["body"]["zh"], "今天暂停%d" % at)
            self.stage.clocks.pass_s(2)
        self.assertEqual(str(self.read("page", "fair-stalls")).count("今天暂停"), 2)
        meanwhile = self.export("meanwhile")
        self.stage.clocks.set(self.stage.clocks.now() + datetime.timedelta(days=1))
        hub.start()
        wait_until(lambda: self.read("page", "fair-stalls") == page, "both to end")
        hub.stop()
        refused = hub.ctl("load", meanwhile, check=False)
        self.assertEqual(refused.stderr.count("restores an ended change"), 2, refused.stderr)
        self.assertEqual(self.read("page", "fair-stalls"), page)


if __name__ == "__main__":
    ending.main()
