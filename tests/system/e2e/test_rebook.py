"""Another date, or another number of people, without losing the place: by the visitor with the slip
at any terminal, and by staff for who has lost it."""

import ending
from forms import PHONE
from members import MemberTest
from stage import wait_until


class RebookTest(MemberTest):
    def begin(self, kiosks):
        content = self.stage.content_with_small_series(
            contact="{phone: required, name: none}", capacity=2)
        self.hub = self.stage.start_hub(content=content)
        return [self.stage.start_kiosk(content=content) for _ in range(kiosks)]

    def book(self, kiosk, phone=PHONE, seats=1):
        """For tomorrow; gives the slip's code, the ticket and the session."""
        kiosk.tap("menu.book")
        session = kiosk.tap("day.1").ids("session.small.")[0]
        kiosk.tap(session)
        for _ in range(seats - 1):
            kiosk.tap("party.more")
        kiosk.tap("session.book")
        for digit in phone:
            kiosk.tap("key." + digit)
        kiosk.tap("contact.agree")
        qr = kiosk.tap("submit").of_role("qr")[0].value
        kiosk.end_visit()
        return qr, qr.rsplit("/T/", 1)[1].split(".")[0], session.removeprefix("session.")

    def booking(self, ticket):
        row, = self.hub.wait_report("booking", ticket=ticket)
        return row["session"], row["seats"], row["state"]

    def test_by_the_visitor_elsewhere(self):
        kiosk, other = self.begin(2)
        qr, ticket, session = self.book(kiosk)
        tree = other.scan_until(qr, lambda tree: tree.has("ticket.date"))
        tree = other.tap("ticket.date")
        self.assertEqual(tree.screen, "rebook")
        date = tree.ids("date.small.")[1]
        self.assertNotIn(session, date)
        tree = other.tap(date)
        self.assertEqual(tree.screen, "ticket")
        self.assertIn("改好了", tree.text())
        self.assertEqual(self.booking(ticket), (date.removeprefix("date."), 1, "booked"))
        # A new slip with the same code; the old one is as good.
        self.assertEqual([slip.qr_texts() for slip in other.slips()], [[qr]])
        other.tap("ticket.party")
        other.tap("party.2")
        self.assertEqual(self.booking(ticket), (date.removeprefix("date."), 2, "booked"))
        self.assertEqual(len(other.slips()), 2)
        self.assertEqual(len(self.hub.report("booking")), 1)
        tree = kiosk.scan_until(qr, lambda tree: "改了预约" in tree.text())
        self.assertIn("原来 1 位", tree.text())
        self.assert_sealed()

    def test_full_and_offline(self):
        kiosk, other = self.begin(2)
        qr, ticket, session = self.book(kiosk)
        self.book(other, phone="13900001111")
        tree = kiosk.scan_until(qr, lambda tree: tree.has("ticket.party"))
        tree = kiosk.tap("ticket.party")
        self.assertIn("位子不够", tree.text())
        self.assertFalse(tree.has("party.2"), tree)
        kiosk.tap("nav.back")
        date = kiosk.tap("ticket.date").ids("date.small.")[0]
        self.hub.stop()
        tree = kiosk.wait(lambda tree: "现在改不了" in tree.text(), "the line to be gone")
        self.assertFalse(tree.has(date), tree)
        self.assertFalse(kiosk.tap("nav.back").has("ticket.date"))
        self.hub.start()
        wait_until(lambda: self.booking(ticket) == (session, 1, "booked"), "the booking to stand")

    def test_by_staff(self):
        kiosk, other = self.begin(2)
        badge, pin = self.hire("greeter")
        lost, ticket, _ = self.book(kiosk, seats=2)
        kiosk.wait_handed_over()
        self.assertEqual(self.sign_in(other, badge, pin).screen, "desk")
        other.tap("staff.lost")
        for digit in PHONE[-4:]:
            other.tap("key." + digit)
        other.wait(lambda tree: tree.has("other.1"), "the booking to be found")
        other.tap("other.1")
        other.wait(lambda tree: tree.has("ticket.date"), "the ticket")
        date = other.tap("ticket.date").ids("date.small.")[0]
        other.tap(date)
        wait_until(lambda: other.slips(), "the new slip")
        self.assertEqual(self.booking(ticket), (date.removeprefix("date."), 2, "booked"))
        qr, = other.slips()[-1].qr_texts()
        self.assertIn(ticket, qr)
        self.assertNotEqual(qr, lost)
        other.end_visit()
        tree = other.scan_until(qr, lambda tree: tree.has("ticket.cancel"))
        self.assertNotIn("这张码用不了", tree.text())
        self.assert_sealed()


if __name__ == "__main__":
    ending.main()
