"""Staff at a terminal: badge and PIN, a slip opens its matter, with a network and without one."""

import contextlib
import os
import sqlite3

import ending
from forms import PHONE
from members import NAME, WORDS, MemberTest
from stage import wait_until


class StaffTest(MemberTest):
    def settle(self, kiosk, qr):
        """From the slip to the result; returns what stood there of the person."""
        kiosk.scan_until(qr, lambda tree: tree.screen == "matter" and tree.has("move.take"))
        kiosk.tap("move.take")
        kiosk.wait(lambda tree: tree.has("person.0"), "the matter to be hers")
        kiosk.tap("person.0")
        person = kiosk.wait(lambda tree: NAME[0] in tree.text(), "the name").text()
        self.assertIn(WORDS[0], person)
        self.assertIn("可能有急难", person)  # The words tell of smoke.
        if not kiosk.settled().has("move.agree"):
            kiosk.tap("nav.next")
        kiosk.tap("move.agree")
        kiosk.tap("day.1")
        kiosk.tap("time.1")
        kiosk.wait(lambda tree: "到门口要说的口令" in tree.text(), "the word for the door")
        kiosk.tap("move.done")
        kiosk.tap("words.1")
        kiosk.wait(lambda tree: not tree.has("move.done"), "the matter to be settled")
        return person.replace(" ", "")

    def test_with_a_network(self):
        self.hub = self.stage.start_hub()
        badge, pin = self.hire("greeter")
        kiosk = self.stage.start_kiosk()
        qr, ticket = self.file(kiosk)
        kiosk.end_visit()
        wrong = "%06d" % ((int(pin) + 1) % 10 ** 6)
        self.assertEqual(self.sign_in(kiosk, badge, wrong).screen, "sign_in")
        tree = self.sign_in(kiosk, badge, pin)
        self.assertEqual(tree.screen, "desk")
        self.assertNotIn(PHONE, tree.text().replace(" ", ""))
        self.assertIn(PHONE, self.settle(kiosk, qr))
        self.assertEqual(self.state(ticket), "done")
        opened = self.hub.rows("SELECT kiosk FROM op WHERE kind = 'open' AND code = 'accepted'")
        self.assertEqual(len(opened), 1)
        # The visitor reads it on the slip, and nothing of the person is left.
        kiosk.end_visit()
        tree = kiosk.scan_until(qr, lambda tree: tree.screen == "ticket")
        self.assertTrue(tree.has("ticket.confirm"), tree)
        self.assertNotIn(PHONE, tree.text().replace(" ", ""))
        self.assert_sealed()

    def test_without_a_network(self):
        self.hub = self.stage.start_hub()
        badge, pin = self.hire("greeter")
        kiosk = self.stage.start_kiosk()
        kiosk.wait_online()
        self.hub.stop()
        kiosk.wait(lambda tree: "网络断了" in tree.text(), "the line to be gone")
        qr, ticket = self.file(kiosk)
        kiosk.end_visit()
        self.assertEqual(self.sign_in(kiosk, badge, pin).screen, "desk")
        self.assertIn(PHONE, self.settle(kiosk, qr))
        kiosk.end_visit()
        before = kiosk.scan_until(qr, lambda tree: tree.screen == "ticket").text()
        self.assertIn("办好", before)
        kiosk.end_visit()
        self.assert_sealed()
        self.hub.start()
        wait_until(lambda: self.state(ticket) == "done", "the hub to hear of it")
        self.assertEqual(len(self.hub.rows("SELECT 1 FROM op WHERE kind = 'open'"
                                           " AND code = 'accepted'")), 1)

    def test_new_badge(self):
        """Signed out with the old one; the new one opens without a network what was filed before."""
        self.hub = self.stage.start_hub()
        badge, pin = self.hire("greeter")
        kiosk = self.stage.start_kiosk()
        qr, _ = self.file(kiosk)
        kiosk.end_visit()
        self.assertEqual(self.sign_in(kiosk, badge, pin).screen, "desk")
        new_badge, new_pin = self.badge_of(self.hub.ctl("staff", "renew", "--id", "li"))
        kiosk.wait(lambda tree: tree.screen == "home" and "换了新的" in tree.text(),
                   "her to be signed out")
        kiosk.tap("help.end")
        with contextlib.closing(sqlite3.connect(os.path.join(kiosk.data, "kiosk.db"))) as db:
            wait_until(lambda: db.execute("SELECT 1 FROM desk_copy WHERE is_old = 0").fetchall(),
                       "the copy to be sealed to the new badge")
        self.hub.stop()
        kiosk.wait(lambda tree: "网络断了" in tree.text(), "the line to be gone")
        self.assertEqual(self.sign_in(kiosk, new_badge, new_pin).screen, "desk")
        self.assertIn(PHONE, self.settle(kiosk, qr))
        self.assert_sealed()

    def test_a_lost_slip(self):
        """Filed at one terminal, printed again at another, as good as the first."""
        self.hub = self.stage.start_hub()
        badge, pin = self.hire("head")  # A greeter's reprint of a request has no token.
        kiosk, other = self.stage.start_kiosk(), self.stage.start_kiosk()
        lost, ticket = self.file(kiosk)
        kiosk.wait_handed_over()
        self.assertEqual(self.sign_in(other, badge, pin).screen, "desk")
        other.tap("staff.lost")
        for digit in PHONE[-4:]:
            other.tap("key." + digit)
        other.wait(lambda tree: tree.has("other.1"), "the request to be found")
        other.tap("other.1")
        other.wait(lambda tree: tree.has("print.again"), "the ticket")
        other.tap("print.again")
        slip = other.slips()[-1]
        qr, = slip.qr_texts()
        self.assertIn(ticket, qr)
        self.assertNotEqual(qr, lost)
        for where in (kiosk, other):
            where.end_visit()
            tree = where.scan_until(qr, lambda tree: tree.has("ticket.withdraw"))
            self.assertNotIn("这张码用不了", tree.text())
        status, page = self.hub.get("/T/" + qr.rsplit("/T/", 1)[1])[:2]
        self.assertEqual(status, 200, page)
        self.assert_sealed()

    def test_guests(self):
        """One comes with a slip from another terminal while the network is away, one with nothing."""
        content = self.stage.content_with_series_soon()
        self.hub = self.stage.start_hub(content=content)
        badge, pin = self.hire("greeter")
        kiosk, other = (self.stage.start_kiosk(content=content) for _ in range(2))
        kiosk.tap("menu.book")
        kiosk.tap(kiosk.tree().ids("session.small.")[0])
        kiosk.tap("session.book")
        qr = kiosk.tap("submit").of_role("qr")[0].value
        kiosk.wait_handed_over()
        self.assertEqual(self.sign_in(other, badge, pin).screen, "desk")
        self.hub.stop()
        other.wait(lambda tree: "网络断了" in tree.text(), "the line to be gone")
        other.scan_until(qr, lambda tree: tree.screen == "ticket" and tree.has("guest.here"))
        tree = other.tap("guest.here")
        self.assertIn("已登记到场", tree.text())
        self.assertFalse(tree.has("guest.here"), tree)
        self.hub.start()
        other.wait_handed_over()
        here = "SELECT count(*) AS n FROM booking WHERE state = 'checked_in'"
        self.assertEqual(self.hub.rows(here), [{"n": 1}])
        other.tap("nav.home")
        other.tap("staff.guests")
        names = [node.name for node in other.tap("guests.there").of_role("item")]
        other.tap("there.%d" % (names.index("小桌会") + 1))  # others may begin as soon
        other.wait(lambda tree: "有位子，已登记到场" in tree.text(), "them to be let in")
        other.wait_handed_over()
        self.assertEqual(self.hub.rows(here), [{"n": 2}])
        other.wait(lambda tree: len(tree.ids("ticket.")) == 2, "both in the list")
        other.tap("guests.there")
        other.wait(lambda tree: "没有空位了" in tree.text(), "the last place to be gone")

if __name__ == "__main__":
    ending.main()
