"""Requests of an afternoon, and an elder's haircut before hers."""

import json

import ending
from afternoon import AfternoonTest, keys

# 石, from 0 to 1000 across the pad.
STONE = [[(120, 200), (880, 180)], [(450, 210), (340, 480), (100, 760)], [(340, 520), (360, 880)],
         [(350, 530), (780, 510), (750, 870)], [(370, 830), (750, 820)]]


class RequestsTest(AfternoonTest):
    def setUp(self):
        super().setUp()
        self.begin("2027-03-09 14:00")

    def last_filed(self):
        self.kiosk.wait_handed_over()
        rows = self.hub.rows("SELECT body FROM op WHERE kind = 'file' ORDER BY n")
        return json.loads(rows[-1]["body"])

    def test_a_form_that_offers_an_evening_call_does_not_rule_one_out(self):
        times = self.touch("menu.report", "kind.voice", "item.steward-call", "place.fangji",
                           "place.3")
        self.assertIn("晚上", times.text())
        review = self.touch("field.time.any", "field.name", "key.王", "name.done",
                            *keys("13800001234"), "contact.agree")
        self.assertIn("电话", review.text())
        self.assertNotIn("只在", review.text())

    def test_a_haircut_and_then_rice(self):
        self.touch("visitor.elder", "home.large")
        self.touch("menu.haircut", "session.haircut-day.2027-03-10", "session.book")
        self.touch("field.name")
        self.kiosk.draw(STONE)
        self.touches += len(STONE)
        self.kiosk.wait(lambda tree: tree.has("就是“石”"), "the surname to be read")
        self.touch("field.address.1", *keys("13800001234"))
        self.assertIn("石女士", self.touch("contact.agree").text())
        self.assertEqual(self.touch("submit").screen, "result")
        self.hub.wait_report("booking")
        self.took("an elder books a haircut", 25)

        self.kiosk.tap("nav.home")
        review = self.touch("menu.errand", "item.go", "field.goods.rice", "detail.plain", "form.next",
                            "field.when.morning",
                            "place.fangji", "place.3", "place.2", "place.301", "contact.memo")
        for words in ("10 斤，35 元以内", "12:00 前"):
            self.assertIn(words, review.text())
        self.assertEqual(self.touch("submit").screen, "result")
        self.took("the same elder orders rice", 11)
        filed = self.last_filed()
        self.assertEqual((filed["fields"]["goods"], filed["urgency"]), (["rice.plain"], "morning"))

    def test_a_hole_that_is_mended_badly(self):
        result = self.touch("menu.report", "listing.seen", "seen.road.hole",
                            "place.wutong-road.river-corner", "submit")
        self.assertEqual(result.screen, "result")
        self.took("a hole at a crossing", 5)
        ticket = self.last_filed()["ticket"]
        slip = result.of_role("qr")[0].value
        self.assertIn("24 小时内有人来", self.hub.get("/T/" + slip.rsplit("/T/", 1)[1])[1])
        self.hub.ctl("request", ticket, "take", "--by", "li")
        self.hub.ctl("request", ticket, "done", "--by", "li", "--note", "填平了")

        self.kiosk.end_visit()
        self.kiosk.scan_until(slip, lambda tree: tree.screen == "ticket")
        self.touches += 1
        self.kiosk.wait(lambda tree: tree.has("ticket.reopen"), "that it is done")
        self.assertIn("新的时限", self.touch("ticket.reopen").text())
        self.touch("why.2", "submit")
        self.hub.wait_report("request", ticket=ticket, state="filed")
        self.took("reopened, saying why", 4)
        self.assertEqual(self.hub.rows("SELECT note FROM ticket_event WHERE kind = 'reopen'"),
                         [{"note": "好了一阵，又不行了"}])

    def test_a_report_that_another_has_joined(self):
        way = ("menu.report", "listing.seen", "seen.road.hole", "place.wutong-road.river-corner")
        slip = self.touch(*way, "submit").of_role("qr")[0].value
        ticket = self.last_filed()["ticket"]
        self.kiosk.end_visit()
        self.kiosk.scan_until(slip, lambda tree: tree.screen == "ticket")
        self.touch("ticket.withdraw")

        other = self.stage.start_kiosk(content=self.content)
        self.touch(*way, "field.passable.yes", kiosk=other)
        other.wait(lambda tree: tree.has("join.1"), "the open report")
        other.tap("join.1")
        other.wait_handed_over()
        if self.kiosk.settled().has("submit"):  # unless it has heard of that by now
            self.kiosk.tap("submit")
        self.reads("不能撤回")
        self.hub.wait_report("request", ticket=ticket, state="filed")

        other.end_visit()
        other.scan_until(slip, lambda tree: tree.screen == "ticket")
        self.assertFalse(self.reads("路面有坑", "不能撤回", kiosk=other).has("ticket.withdraw"))

    def test_found_by_the_word_that_people_use(self):
        for word, first in (("toilet", "Toilet"), ("complaint", "Give feedback"),
                            ("lamp", "Street light")):
            self.touch("nav.lang", "home.search", *keys(word))
            self.kiosk.wait(lambda tree, first=first: tree.has(first), first)
            self.kiosk.end_visit()


if __name__ == "__main__":
    ending.main()
