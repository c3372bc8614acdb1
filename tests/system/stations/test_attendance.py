"""At a centre made by the wizard, ticked check-ins and typed totals together count each participant
once."""

import re

import ending
import stations
from system.stations.test_programmes import StationTest
from system.upgrade.users import expect, sign_in, submit, text

SAVE = 'data-part="supplement.save"'
ADD = 'action="/counter/there"'
FIRST, SECOND = "2027-01-13", "2027-01-20"


class Attendance(StationTest):
    def enter(self, day, amount, session, figure="attendance"):
        path = f"ledger/supplement/new/{self.own.id}-{figure}"
        page = submit(self.client, self.open(path), SAVE, {"f.day": day, "part": "-refresh"})
        return submit(self.client, page, SAVE, {"f.amount": str(amount), "f.session": session,
                                                "f.people": str(amount), "f.source": "1",
                                                "part": "supplement.save"})

    def assert_counted(self, events, people):
        for figure, amount in ("events", f"{events} 场"), ("attendance", f"{people} 人次"):
            page = text(self.open(f"ledger/figures/2027-01/one/{self.own.id}-{figure}"))
            words = re.sub(r"(<[^>]*>|\s)+", " ", page.partition("<main")[2])
            self.assertEqual(re.findall(r"\d+ (?:场|人次)", words)[:1], [amount], words)

    def test_totals(self):
        self.begin(stations.CENTRE)
        self.start("series.choir", {"f.series.choir." + key: value for key, value in
                                    {"days": "wed", "hours": "19:00-20:00", "where": "东屋"}.items()})
        self.hub.stop()
        self.stage.clocks.pass_s(9 * 86400)
        self.client = sign_in(self.hub.start(), self.own.badge, self.own.pin)
        first, second = (f"{self.own.id}-choir.{day}" for day in (FIRST, SECOND))
        page = self.open("participants/" + first)
        for _ in range(3):
            page = submit(self.client, page, ADD)
        self.assert_counted(1, 3)

        # A manually entered total must be refused with the question "which session?" if it names no
        # session, or a session of another day.
        for answer in "", SECOND, second:
            expect(self.enter(FIRST, 5, answer), "是哪一场")
        expect(self.enter(FIRST, 2, first), "已经算了 3 位")
        self.assert_counted(1, 3)
        for _ in range(2):
            self.enter(FIRST, 5, first)
            self.assert_counted(1, 5)

        self.enter(FIRST, 5, first, figure="events")
        self.assert_counted(1, 5)

        # These manually entered totals name no session, like those of earlier releases.
        self.enter(SECOND, 2, SECOND)
        self.enter(SECOND, 2, SECOND, figure="events")
        self.assert_counted(3, 7)
        asking = text(expect(self.open("participants/" + second), "补录了 2 人次"))
        self.assertNotIn(ADD, asking)
        same, other = (re.search(f'href="/counter/([^"]*)"[^>]*>{words}', asking)[1]
                       for words in ("算上了", "没算，"))
        expect(self.open(other), ADD)
        page = self.open(same)
        for _ in "people", "events":
            page = submit(self.client, page, SAVE, {"part": "supplement.save"})
        self.assert_counted(3, 7)
        submit(self.client, self.open(other), ADD)
        self.assert_counted(3, 7)

        self.enter("2027-01-14", 4, "")  # a day without sessions
        self.assert_counted(3, 11)
        self.hub.stop()
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))


if __name__ == "__main__":
    ending.main()
