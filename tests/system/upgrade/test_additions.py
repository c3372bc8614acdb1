"""`test_additions.py FOLDER`: checks that data recorded by release bcb53ca8 keeps its meaning with
today's programs: text added to requests, groups, canteens and an evacuation. make_bcb53ca8.py
describes the data."""

import datetime
import re

from kept import FACTS, KeptTest

import ending
from plain_client import Client
from stage import wait_until
from system.upgrade.users import HUB_OPTIONS, expect, sign_in, submit, text

LEDGER = "/counter/ledger/"
EVACUATED = FACTS["elders"]["evacuated"]


class AdditionsTest(KeptTest):
    def test_it_goes_on(self):
        self.hub = self.bring_hub(options=HUB_OPTIONS).start()
        self.manager = sign_in(self.hub, *FACTS["manager"])
        self.assertTrue(FACTS["additions"] and FACTS["later"])
        for added in FACTS["additions"]:
            self.only_staff_read_the_added_words(added)
        self.the_correction_and_the_noted_rating_are_shown()
        for work in FACTS["later"]:
            self.the_canteen_has_one_meal_left(work)
            self.the_group_lists_its_three_things(work)
        self.the_evacuation_pauses_care_for_a_week()
        self.assertEqual(self.hub.stop(), 0)
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def only_staff_read_the_added_words(self, added):
        def read_marks():
            return [row["is_read"] for row in self.hub.rows(
                "SELECT is_read FROM request_addition WHERE ticket = ? ORDER BY op",
                added["ticket"])]

        self.assertEqual(read_marks(), [1, 0])
        own = text(expect(Client(self.hub.port).get(added["link"]), "作了补充或更正"))
        page = self.manager.get("/counter/matter/" + added["ticket"])
        for words in added["read"], added["unread"]:
            expect(page, words)
            self.assertNotIn(words, own)
        wait_until(lambda: read_marks() == [1, 1], "the words to count as read")

    def the_correction_and_the_noted_rating_are_shown(self):
        ticket = FACTS["noted"].removeprefix("/T/").split(".")[0]
        expect(Client(self.hub.port).get(FACTS["noted"]), "替您记的评价")
        expect(self.manager.get("/counter/matter/" + ticket), "铁路桥洞")
        row, = self.hub.report("request", ticket=ticket)
        self.assertEqual((row["state"], row["rating"], row["rating_by_staff"]), ("confirmed", 4, 1))

    def the_canteen_has_one_meal_left(self, work):
        manager = sign_in(self.hub, *work["station_manager"])
        session = work["canteen"] + ".2026-11-26"
        meal, = self.hub.report("booking", ticket=work["meal"])
        self.assertEqual((meal["state"], meal["seats"], meal["starts_at"]),
                         ("booked", 2, "2026-11-26T11:00:00+08:00"))
        page = manager.get("/counter/new/book/" + work["canteen"])
        expect(expect(page, "前一天 16:00 前"), "8 元")
        for name in "李梅", "王芳":
            submit(manager, manager.get("/counter/new/book/" + work["canteen"]), "f.session",
                   {"f.session": session, "f.seats": "1", "f.name": name})
        booked = self.hub.report("booking", session=session, state="booked")
        self.assertCountEqual([row["seats"] for row in booked], [2, 1])

    def the_group_lists_its_three_things(self, work):
        kiosk = self.stage.start_kiosk(station=work["station"], content=self.hub.content)
        tile, = kiosk.wait(lambda tree: tree.ids("menu.group-"), "the tile").ids("menu.group-")
        self.assertEqual(kiosk.settled().node(tile).name, "为老服务")
        tree = kiosk.tap(tile)
        self.assertEqual([tree.node(one).name for one in tree.ids("item.")],
                         ["法律咨询", "请人帮个忙", "老年食堂"])
        kiosk.stop()

    def go_to(self, moment):
        clocks = self.stage.clocks
        clocks.pass_s(clocks.seconds_until(datetime.datetime.fromisoformat(moment + "+08:00")))
        self.hub.wake()
        self.manager = sign_in(self.hub, *FACTS["manager"])

    def has_alert(self, elder):
        rows = re.findall(r"<tr.*?</tr>", text(self.manager.get(LEDGER + "care/alerts")), re.DOTALL)
        return any(elder["name"] in row and "还没报平安" in row for row in rows)

    def the_evacuation_pauses_care_for_a_week(self):
        """Checks that an evacuated resident's missed morning calls raise no alert for a week. For
        comparison, her neighbour is reached today, and then gets an alert for missing the same
        calls."""
        neighbour = FACTS["elders"]["not_called"]
        expect(self.manager.get(LEDGER + "response/one/" + EVACUATED["id"]), "已转移")
        submit(self.manager, self.manager.get(LEDGER + "care/enter/" + neighbour["id"]),
               'value="result.seen"', {"part": "result.seen"})
        self.assertFalse(self.has_alert(neighbour))
        self.go_to("2026-11-30T14:00")
        wait_until(lambda: self.has_alert(neighbour), "the neighbour's alert")
        self.assertFalse(self.has_alert(EVACUATED))
        self.go_to("2026-12-03T14:00")
        wait_until(lambda: self.has_alert(EVACUATED), "her alert after the evacuation")


if __name__ == "__main__":
    ending.main()
