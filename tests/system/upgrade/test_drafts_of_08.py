"""`test_drafts_of_08.py FOLDER`: release 0.8 kept one draft for all of a staff member's content
changes. After the upgrade, that draft stays whole and keeps its start date. Neither it nor a
planned publication is published along with a change made on another page."""

import datetime
import json

from kept import FACTS, KeptTest

import ending
from stage import wait_until
from system.upgrade.updating import Manager, read_content
from system.upgrade.users import expect, publish, submit

WORK = FACTS["later"][0]
STATION = WORK["station"]
PAGE, CLASS = f"page/{STATION}-facilities", f"series/{STATION}-micro-class"
DAY = datetime.datetime.fromisoformat(WORK["planned_day"] + "T00:00+08:00")


class DraftsTest(KeptTest):
    def store_draft(self, hub):
        """Inserts a content draft as the hub of 0.8 writes it after a staff member has saved two
        forms and set the day on which they take effect."""
        member = hub.rows("SELECT id FROM member WHERE station = ? AND role = 'head'",
                          STATION)[0]["id"]
        content = read_content(hub)
        edits = [{"kind": kind, "id": name, "key": key, "now": now,
                  **({"was": content[thing][key]} if key in content[thing] else {})}
                 for thing, key, now in ((PAGE, "line", "还没想好"), (CLASS, "bring", "纸笔"))
                 for kind, name in [thing.split("/")]]
        hub.execute("INSERT INTO draft VALUES(?, ?, ?, ?, ?, ?, 1)", member, STATION, member,
                    FACTS["ended_at"], json.dumps(edits), '{"starts_at":%d}' % DAY.timestamp())

    def test_the_draft_and_the_planned_publication_go_on(self):
        hub = self.bring_hub()
        recorded = hub.rows("SELECT * FROM draft")
        self.store_draft(hub)
        before = read_content(hub.start())
        manager = Manager(hub, WORK["station_manager"], STATION)
        client = manager.client
        expect(client.get("/counter"), "您的改动还没发布")
        expect(publish(client, client.get(f"/counter/content/series/edit/{STATION}-micro-class"),
                       {"f.where": "东屋"}), "已发布")
        self.assertEqual(read_content(hub), before | {CLASS: before[CLASS] | {"where": "东屋"}})

        review = client.get(f"/counter/studio/{STATION}/review")
        expect(submit(client, expect(expect(review, "还没想好"), "纸笔"), 'data-part="publish"'), "已排好")
        self.assertEqual(hub.rows("SELECT * FROM draft"), recorded)
        self.assertEqual(read_content(hub)[PAGE], before[PAGE])
        self.stage.clocks.pass_s(self.stage.clocks.seconds_until(DAY) + 9 * 3600)
        hub.wake()
        wait_until(lambda: read_content(hub)[PAGE].get("line") == "还没想好", "the draft's day")
        self.assertEqual([read_content(hub)[CLASS][key] for key in ("where", "bring", "starts")],
                         ["东屋", "纸笔", "15:30"])


if __name__ == "__main__":
    ending.main()
