"""Errands of an afternoon at the demo station, by real clicks, and how many touches each takes from
home. Digits, strokes and turned pages count."""

import json
import os
import pathlib
import shutil
import time
import unittest

import ending
from stage import ROOT, Stage

SLACK = 2  # touches above its aim that an errand may take
# 石, from 0 to 1000 across the pad.
STONE = [[(120, 200), (880, 180)], [(450, 210), (340, 480), (100, 760)], [(340, 520), (360, 880)],
         [(350, 530), (780, 510), (750, 870)], [(370, 830), (750, 820)]]


class AfternoonTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.stage = cls.enterClassContext(Stage())
        content = shutil.copytree(os.path.join(ROOT, "kiosk-config"),
                                  os.path.join(cls.stage.folder, "content"))
        # On whichever day this runs there are haircuts to be had.
        series = pathlib.Path(content, "demo", "series.yaml")
        series.write_text(series.read_text(encoding="utf-8").replace(
            "{every: month-day, day: 10}", "{every: week, weekdays: [tue]}"), encoding="utf-8")
        cls.hub = cls.stage.start_hub(content=content)
        cls.kiosk = cls.stage.start_kiosk(content=content)

    def setUp(self):
        self.kiosk.tap("nav.end")
        self.touches = 0

    def touch(self, *way):
        for what in way:
            tree = self.kiosk.settled()
            while not tree.has(what):
                self.assertTrue(tree.has("nav.next") or tree.has("home.more"), f"{what}\n{tree}")
                self.assertLess(self.touches, 50, f"{what}\n{tree}")
                tree = self.kiosk.tap("nav.next" if tree.has("nav.next") else "home.more")
                self.touches += 1
            tree = self.kiosk.tap(what)
            self.touches += 1
        return tree

    def draw(self, strokes):
        x, y, w, h = self.kiosk.settled().node("ink.pad").rect
        hand = self.kiosk.display.hand
        for stroke in strokes:
            points = [(x + px * (w - 1) / 1000, y + py * (h - 1) / 1000) for px, py in stroke]
            hand.press(*points[0])
            for (from_x, from_y), (to_x, to_y) in zip(points, points[1:]):
                for i in range(1, 9):
                    hand.move(from_x + (to_x - from_x) * i / 8, from_y + (to_y - from_y) * i / 8)
                    time.sleep(0.004)
            hand.release()
            self.touches += 1

    def took(self, errand, aim):
        print(f"{errand}: {self.touches} touches, aim {aim}")
        self.assertLessEqual(self.touches, aim + SLACK, errand)
        self.touches = 0

    def last_filed(self):
        self.kiosk.wait_handed_over()
        rows = self.hub.rows("SELECT body FROM op WHERE kind = 'file' ORDER BY n")
        return json.loads(rows[-1]["body"])

    def to_haircut(self):
        dates = self.touch("menu.haircut").ids("session.haircut-day.")
        return self.touch(dates[0], "session.book")

    def test_a_haircut_and_then_rice(self):
        self.touch("visitor.elder", "home.large")
        self.assertEqual(self.to_haircut().screen, "contact")
        self.touch("field.name")
        self.draw(STONE)
        self.kiosk.wait(lambda tree: tree.has("就是“石”"), "the surname to be read")
        self.touch("field.address.1", *("key." + digit for digit in "13800001234"))
        self.assertIn("石女士", self.touch("contact.agree").text())
        self.assertEqual(self.touch("submit").screen, "result")
        self.hub.wait_report("booking")
        self.took("an elder books a haircut", 25)

        self.kiosk.tap("nav.home")
        review = self.touch("menu.errand", "item.go", "field.goods.rice", "detail.plain",
                            "field.when.morning", "contact.memo",
                            "place.fangji", "place.3", "place.2", "place.301")
        for words in ("5 公斤，35 元以内", "12:00 前"):
            self.assertIn(words, review.text())
        self.assertEqual(self.touch("submit").screen, "result")
        self.took("the same elder orders rice", 10)
        filed = self.last_filed()
        self.assertEqual((filed["fields"]["goods"], filed["urgency"]), (["rice.plain"], "morning"))

    def test_a_hole_that_is_mended_badly(self):
        result = self.touch("menu.report", "listing.seen", "seen.road.hole",
                            "place.wutong-road.river-corner", "submit")
        self.assertEqual(result.screen, "result")
        self.took("a hole at a crossing", 5)
        ticket = self.last_filed()["ticket"]
        slip = result.of_role("qr")[0].value
        self.assertIn("24 小时内到场", self.hub.get("/T/" + slip.rsplit("/T/", 1)[1])[1])
        self.hub.ctl("request", ticket, "take", "--by", "li")
        self.hub.ctl("request", ticket, "done", "--by", "li", "--note", "填平了")

        self.kiosk.tap("nav.end")
        self.kiosk.scan_until(slip, lambda tree: tree.screen == "ticket")
        self.touches += 1
        self.kiosk.wait(lambda tree: tree.has("ticket.reopen"), "that it is done")
        self.assertIn("新的时限", self.touch("ticket.reopen").text())
        self.touch("why.2", "submit")
        self.hub.wait_report("request", ticket=ticket, state="filed")
        self.took("reopened, saying why", 4)
        self.assertEqual(self.hub.rows("SELECT note FROM ticket_event WHERE kind = 'reopen'"),
                         [{"note": "好了一阵，又不行了"}])


if __name__ == "__main__":
    ending.main()
