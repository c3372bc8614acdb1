"""A new demo at five dates over five years, with the real hub, kiosk and staff web page."""

import datetime
import re
import types

import sample  # Importing `sample` puts the modules below on the search path.
import ending
from clocks import BEIJING
from members import MemberTest
from pages import Form
from well_run import check_well_run


class DemoAtDate:
    """What has to hold whenever the demo is started. Subclasses name the moment."""

    def count(self, view, where="1", *values):
        row, = self.hub.rows("SELECT count(*) AS n FROM %s WHERE %s" % (view, where), *values)
        return row["n"]

    def check_history(self):
        now = self.begins.isoformat()
        is_open = "closed_at IS NULL"
        self.assertIn(self.count("report_request", is_open), range(2, 25))
        self.assertEqual(self.count("report_request", is_open + " AND due_at < ?", now), 0)
        tomorrow = (self.begins + datetime.timedelta(days=1)).isoformat()
        self.assertGreater(self.count("report_request", is_open + " AND due_at < ?", tomorrow), 0)
        self.assertGreater(self.count("report_request", "rating >= 4"), 100)
        self.assertGreater(self.count("job", "state = 'confirmed'"), 10)
        self.assertGreater(self.count("report_booking", "state = 'booked' AND starts_at > ?", now),
                           20)
        self.assertEqual(self.count("report_loan", "returned_at IS NULL AND due_at < ?", now), 0)
        self.assertEqual(self.count("report_alarm", "closed_at IS NULL"), 0)
        self.assertEqual(self.hub.rows("SELECT * FROM staff_item"), [])
        self.assertIn("0 overdue", self.hub.ctl("status"))
        for table, least in (("report_loan", 200), ("resident", 700), ("care_entry", 500),
                             ("posting", 20), ("recap", 200), ("census", 4)):
            self.assertGreaterEqual(self.count(table), least, table)
        # Requests have the answers that their sample case names, and not just the form's first
        # options.
        self.assertGreater(self.count("op", "kind = 'file' AND body LIKE '%\"what\":\"tap\"%'"), 0)
        months = [row["n"] for row in self.hub.rows(
            "SELECT count(*) AS n FROM report_op WHERE kind = 'present'"
            " GROUP BY substr(at, 1, 7) ORDER BY min(at)")]
        self.assertGreater(months[3], months[0])

    def check_booking(self, kiosk):
        before = self.count("report_booking")
        kiosk.tap("menu.book")
        # Books the first activity after today for which a phone number is optional.
        for day in [day for day in kiosk.tree().ids("day.") if day != "day.0"]:
            for session in kiosk.tap(day).ids("session."):
                can_be_booked = kiosk.tap(session).has("session.book")
                if can_be_booked and kiosk.tap("session.book").has("contact.none"):
                    kiosk.tap("contact.none")
                    self.assertEqual(kiosk.tap("submit").screen, "result")
                    kiosk.wait_handed_over()
                    self.assertEqual(self.count("report_booking"), before + 1)
                    return
                kiosk.end_visit()
                kiosk.tap("menu.book")
                kiosk.tap(day)
        self.fail("nothing can be booked in the coming week")

    def check_notices(self, kiosk):
        self.assertIn("演示驿站", kiosk.settled().text())
        kiosk.tap("visitor.rider")
        shown = kiosk.tap("home.notices").ids("share.")
        self.assertIn("share.sample-data", shown)
        self.assertIn("share." + self.notice, shown)

    def check_scans(self, kiosk, handout):
        to_rate, in_progress, booking = (one["code"] for one in handout["receipts"])
        for code, button in ((to_rate, "ticket.confirm"), (in_progress, "ticket.withdraw"),
                             (booking, "ticket.cancel")):
            kiosk.scan_until(code, lambda tree: tree.screen == "ticket")
            kiosk.wait(lambda tree, button=button: tree.has(button), button)
            kiosk.end_visit()
        kiosk.scan_until(handout["items"][0]["code"], lambda tree: tree.screen == "thing")
        self.assertEqual(kiosk.tap("submit").screen, "lent")
        kiosk.end_visit()
        kiosk.scan_until(handout["rider_cards"][0]["code"], lambda tree: "已签到" in tree.text())
        self.assertEqual(kiosk.tap("rider.present").screen, "present")

    def check_staff(self, kiosk, handout):
        authority = re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.MULTILINE)[1]
        for member in handout["staff"]:
            web = Form("https://" + self.hub.counter, authority)
            status, page = web.sign_in(types.SimpleNamespace(**member))
            self.assertEqual(status, 200)
            for words in (member["name"], "演示驿站"):
                self.assertIn(words, page)
        self.assertIn("一盆好养的绿植", web.ask("/counter/ledger/walls/wish-wall")[1])
        self.assertIn("一个月内没有到期的安排", web.ask("/counter/ledger/expiry")[1])
        officer = handout["staff"][1]
        self.assertEqual(self.sign_in(kiosk, officer["badge"], officer["pin"]).screen, "desk")

    def check_next_month(self):
        """Checks that a demo that is started again a month later loads newer content, and that this
        changes no booking."""
        self.hub.stop()
        self.assertEqual(self.hub.ctl("rebuild", check=False).returncode, 0)
        self.stage.clocks.pass_s(datetime.timedelta(days=31).total_seconds())
        self.assertEqual(sample.write_content(sample.SOURCE, self.hub.content).returncode, 0)
        self.hub.ctl("load", self.hub.content, "--yes")
        self.hub.start()
        self.assertEqual(self.count("report_op", "kind = 'publish'"), 2)
        self.assertEqual(self.count("report_op", "kind = 'change'"), 0)

    def test_the_demo_is_current_and_lived_in(self):
        self.hub, handout = sample.start_demo_hub(self.stage)
        self.check_history()
        check_well_run(self, self.hub, handout, is_ordinary_week=False)
        kiosk = self.stage.start_kiosk(content=self.hub.content)
        self.check_booking(kiosk)
        kiosk.end_visit()
        self.check_notices(kiosk)
        kiosk.end_visit()
        self.check_scans(kiosk, handout)
        kiosk.end_visit()
        self.check_staff(kiosk, handout)
        kiosk.stop()
        self.check_next_month()


class SpringMorningTest(DemoAtDate, MemberTest):
    begins = datetime.datetime(2027, 4, 14, 10, 30, tzinfo=BEIJING)
    notice = "spring-check-ups"


class SummerNightTest(DemoAtDate, MemberTest):
    """A Sunday in the school holidays."""
    begins = datetime.datetime(2028, 8, 6, 3, 10, tzinfo=BEIJING)
    notice = "summer-supplies"


class NationalDayTest(DemoAtDate, MemberTest):
    """The first day of a month, so the current month has almost no records."""
    begins = datetime.datetime(2029, 10, 1, 8, 0, tzinfo=BEIJING)
    notice = "autumn-insurance"


class SpringFestivalTest(DemoAtDate, MemberTest):
    """The first day of the lunar year."""
    begins = datetime.datetime(2031, 1, 23, 15, 0, tzinfo=BEIJING)
    notice = "spring-festival"


class NewYearsEveTest(DemoAtDate, MemberTest):
    begins = datetime.datetime(2031, 12, 31, 19, 0, tzinfo=BEIJING)
    notice = "winter-supplies"


if __name__ == "__main__":
    ending.main()
