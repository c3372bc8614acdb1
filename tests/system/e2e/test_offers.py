"""A class is full and two wait. Who moves up is asked whether they come: the first is told, says
nothing, and loses the place to the second, who answers at the terminal."""

import ending
from forms import PHONE
from members import MemberTest
from stage import wait_until


class OfferTest(MemberTest):
    def setUp(self):
        super().setUp()
        self.clocks = self.stage.other_clocks("hub", wakes=True)
        self.stage.env = self.clocks.env
        content = self.stage.content_with_small_series(
            waiting_max=3, contact="{phone: optional, name: none}", answer_hours=4)
        self.hub = self.stage.start_hub(content=content)
        self.badge = self.hire("greeter")
        self.stage.env = {}  # the terminal has its own clock, and goes by the hub's
        self.kiosk = self.stage.start_kiosk(content=content)
        self.kiosk.wait_online()

    def book(self, seats=1, phone=""):
        kiosk = self.kiosk
        kiosk.tap("menu.book")
        kiosk.tap(kiosk.tap("day.2").ids("session.small.")[0])
        for _ in range(seats - 1):
            kiosk.tap("party.more")
        kiosk.tap("session.book")
        if phone:
            kiosk.type(phone)
            kiosk.tap("contact.agree")
        else:
            kiosk.tap("contact.none")
        qr = kiosk.tap("submit").of_role("qr")[0].value
        kiosk.tap("result.done")
        return qr

    def scan(self, qr, words):
        """Its ticket's page, once that says so."""
        self.kiosk.scan_until(qr, lambda tree: tree.screen == "ticket")
        return self.kiosk.wait(lambda tree: words in tree.text(), words)

    def states(self):
        return [row["state"] for row in self.hub.report("booking")]

    def test_told_and_not_answered(self):
        first, second, third = self.book(2), self.book(1, PHONE), self.book(2)
        wait_until(lambda: self.states() == ["booked", "waiting", "waiting"], "two to wait")
        self.scan(first, "约好了")
        self.kiosk.tap("ticket.cancel")
        self.kiosk.tap("submit")
        self.kiosk.end_visit()
        wait_until(lambda: self.states() == ["cancelled", "booked", "waiting"], "one to move up")
        self.scan(second, "有位子了，您来吗？")
        self.kiosk.end_visit()

        self.sign_in(self.kiosk, *self.badge)
        self.kiosk.tap("staff.tell")
        self.kiosk.wait(lambda tree: tree.has("concerned.1"), "whom to tell")
        self.kiosk.tap("concerned.1")
        self.kiosk.tap("person.0")
        tree = self.kiosk.wait(lambda tree: PHONE[-4:] in tree.text(), "the phone number")
        self.assertIn("前回话", tree.text())
        self.kiosk.tap("tell.told")
        self.kiosk.wait(lambda tree: "已告知，等回话到" in tree.text(), "their time to run")
        self.kiosk.end_visit()
        self.scan(second, "前回话，过了就给下一位")
        self.assertIn("前回话", self.hub.get("/T/" + second.rsplit("/T/", 1)[1])[1])
        self.kiosk.end_visit()

        self.clocks.pass_s(4 * 3600 + 60)
        wait_until(lambda: self.states() == ["cancelled", "cancelled", "booked"],
                   "the place to go to the next")
        tree = self.scan(second, "没回话，已让出")
        self.assertFalse(tree.has("offer.yes"))
        self.kiosk.end_visit()
        self.scan(third, "有位子了，您来吗？")
        self.kiosk.end_visit()

        # Without a network it is noted, and no more is said than that.
        self.hub.stop()
        self.kiosk.wait(lambda tree: tree.link["state"] == "offline", "the line to be gone")
        self.scan(third, "有位子了，您来吗？")
        self.kiosk.tap("offer.yes")
        tree = self.kiosk.wait(lambda tree: "记下了：您来" in tree.text(), "the answer to be noted")
        self.assertNotIn("位子是您的了", tree.text())
        self.stage.env = self.clocks.env
        self.hub.start()
        tree = self.kiosk.wait(lambda tree: "好，位子是您的了" in tree.text(),
                               "the place to be theirs")
        self.assertFalse(tree.has("offer.yes"))
        self.kiosk.end_visit()
        self.clocks.pass_s(6 * 3600)
        self.scan(third, "约好了")
        self.assertEqual(self.states(), ["cancelled", "cancelled", "booked"])


if __name__ == "__main__":
    ending.main()
