"""The steps with which the tests of each release booked, reported, borrowed and checked in still
lead to the slip. They stand for other people's scripts, so never change them: give a new choice a
default instead. Each list names the test that it comes from."""

import ending
from afternoon import AfternoonTest, keys
from stage import wait_until

PHONE = "13800376021"
NAME = ("field.name", "field.address.1", "key.王", "name.done")
SMALL_TABLE = ("menu.book", "day.1", "session.small.2027-01-13", "session.book")
HOUSE = ("menu.report", "item.property", "item.go", "place.fangji", "place.1", "field.what.light")
DANGER = ("menu.report", "item.fire-risk", "item.go", "place.street", "place.wutong-road",
          "place.station", "field.what.charging", "form.next")


class Typed(str):
    """A step that is typed, not tapped."""


# test_elder.py
BOOKINGS = {
    "0.6": (*SMALL_TABLE, "field.name", "key.王", "name.done", *keys(PHONE), "field.agree",
            "contact.next", "submit"),
    "0.7": (*SMALL_TABLE, "field.name", "key.王", "name.done", *keys("13800376022"), "contact.next",
            "submit"),
}
# forms.py and members.py
REPORTS = {
    "0.6 and 0.7, house": (*HOUSE, "contact.none", "submit"),
    "0.6, danger": (*DANGER, "field.agree", Typed("B12"), "form.next", *NAME, "field.phone",
                    *keys(PHONE), "field.agree", "contact.next", "submit"),
    "0.7, danger": (*DANGER, Typed("B12"), "form.next", *NAME, "field.phone", *keys(PHONE),
                    "contact.next", "submit"),
}
# sharing.script and test_afternoon_requests.py
LAMP = ("place.street", "place.river-road", "place.swap", "field.what.out", "contact.none",
        "submit")
STREET_REPORTS = {
    "0.6, lamp": ("menu.report", "item.street-light", "item.go", *LAMP),
    "0.7, lamp": ("menu.report", "item.street-light", *LAMP),
    "0.6 and 0.7, hole": ("menu.report", "listing.seen", "seen.road.hole",
                          "place.wutong-road.river-corner", "submit"),
}
# test_lending.py, after the scan of a wheelchair
LOANS = {
    "0.6": ("submit", Typed(PHONE), "field.agree", "contact.next", "submit"),
    "0.7": ("submit", Typed("13800376022"), "contact.agree"),
}
# test_check_in.py of both releases
CHILDREN = ("visitor.family", "menu.after-school", "course.3", "party.2", Typed("LELE"),
            "children.next", Typed("YOYO"), "children.next", "field.name", Typed("LI"), "name.done",
            *keys(PHONE), "contact.agree", "submit")
# test_afternoon_bookings.py and test_card.c of 0.7: a second person with one phone number
HAIRCUT = ("menu.haircut", "session.haircut-day.2027-03-10", "session.book")
FIRST = (*HAIRCUT, "field.name", "key.王", "name.done")
SHARERS = {
    "13800376031": (*FIRST, *keys("13800376031"), "limit.sharer", "contact.agree", "submit"),
    "13800376032": (*HAIRCUT, *keys("13800376032"), "limit.sharer", "field.name", "key.李",
                    "name.done", "contact.agree", "submit"),
}
SHARER_WITH_CARD = (*HAIRCUT, "submit", "limit.sharer", "submit", "field.name", "name.list",
                    "key.李", "name.done", "contact.next", "submit")


class StepsTest(AfternoonTest):
    def play(self, steps):
        for step in steps:
            tree = self.kiosk.type(step) if isinstance(step, Typed) else self.touch(step)
        return tree

    def get_slip(self, steps):
        """Returns the code of the slip that the steps have printed."""
        before = len(self.kiosk.slips())
        tree = self.play(steps)
        self.assertEqual(tree.screen, "result", str(tree))
        code = tree.of_role("qr")[0].value
        self.assertEqual([slip.qr_texts() for slip in self.kiosk.slips()[before:]], [[code]])
        return code

    def check_slips(self, errands, view, state):
        for name, steps in errands.items():
            with self.subTest(name):
                self.kiosk.end_visit()
                self.touches = 0
                ticket = self.get_slip(steps).rsplit("/T/", 1)[1].split(".")[0]
                self.hub.wait_report(view, ticket=ticket, state=state)
                if view == "request":  # The next visitor would be asked to join an open one.
                    self.hub.ctl("request", ticket, "take", "--by", "li")
                    self.hub.ctl("request", ticket, "done", "--by", "li", "--note", "好了")
                    self.kiosk.stop()
                    self.kiosk.start().wait_online()

    def test_at_the_station_of_the_tests(self):
        self.hub = self.stage.start_hub(content=self.stage.content_with_small_series(
            capacity=9, contact="{phone: required, name: surname}"))
        self.kiosk = self.stage.start_kiosk()
        self.check_slips(BOOKINGS, "booking", "booked")
        self.check_slips(REPORTS, "request", "filed")
        with self.subTest("the former tick gives no consent"):
            self.kiosk.end_visit()
            self.touches = 0
            before = self.play((*DANGER, "field.agree", Typed("B12"), "form.next", Typed(PHONE)))
            after = self.kiosk.tap("field.agree")
            self.assertEqual((after.screen, after.text()), ("contact", before.text()))
            self.assertIn("同意", after.node("contact.agree").name)

    def test_at_the_example_station(self):
        self.begin("2027-03-01 14:00")
        self.check_slips(STREET_REPORTS, "request", "filed")
        chairs = self.stage.ctl("thing", "--group", "chair", "--last", str(len(LOANS))).split()
        for (release, steps), chair in zip(LOANS.items(), chairs, strict=True):
            with self.subTest(release):
                self.kiosk.end_visit()
                before = len(self.hub.report("loan"))
                self.kiosk.scan_until(chair, lambda tree: tree.screen == "thing")
                tree = self.play(steps)
                self.assertIn("借好了", tree.text())
                self.assertFalse(release == "0.6" and tree.has("submit"))  # A step is taken once.
                self.kiosk.wait_handed_over()
                self.assertEqual(len(self.hub.report("loan", state="lent")), before + 1)

        self.kiosk.end_visit()
        code = self.get_slip(CHILDREN)
        self.later("2027-03-03 16:20")
        self.kiosk.scan_until(code, lambda tree: tree.has("came.3"))
        self.touch("came.3")
        wait_until(lambda: self.hub.report("booking", state="checked_in", came=1), "the check-in")

    def test_two_people_with_one_number(self):
        self.begin("2027-03-01 14:00")
        for phone, steps in SHARERS.items():
            with self.subTest(phone):
                for way in ((*FIRST, *keys(phone), "contact.agree", "submit"), steps):
                    self.kiosk.end_visit()
                    self.touches = 0
                    self.get_slip(way)
                    self.kiosk.wait_handed_over()

        self.kiosk.end_visit()
        self.get_slip((*FIRST, *keys(PHONE), "contact.agree", "submit"))
        if not self.kiosk.settled().has("card.save"):
            self.touch("card.offer")
        self.touch("card.save")
        self.kiosk.wait_handed_over()
        card, = self.kiosk.slips()[-1].qr_texts()
        self.kiosk.end_visit()
        self.kiosk.scan_until(card, lambda tree: tree.has("card.drop"))
        self.get_slip(SHARER_WITH_CARD)
        self.kiosk.wait_handed_over()
        self.assertEqual(len(self.hub.rows("SELECT 1 FROM booking WHERE is_sharer = 1")), 3)


if __name__ == "__main__":
    ending.main()
