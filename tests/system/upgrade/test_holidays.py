"""`test_holidays.py FOLDER`: a new centre has the official holidays of 2027, and a centre of
release 8f451ba1, which guessed them, gets them as its first update."""

import datetime
import re

from kept import FACTS, KeptTest

import ending
import stations
from clocks import BEIJING
from system.upgrade.updating import Manager, read_content
from system.upgrade.users import expect, submit, text

KEY = "shared.calendar.2027"


class HolidaysTest(KeptTest):
    begins = datetime.datetime(2027, 2, 4, 10, tzinfo=BEIJING)

    def open(self, path):
        return self.manager.client.get(f"/counter/{path}?station={self.manager.station}")

    def enter(self, path, typed):
        return submit(self.manager.client, self.open(path), 'name="phone"',
                      {"phone": "13900000031", "f.name": "周", **typed})

    def list_days(self):
        """Returns the days of February on which the legal advice or the class can be booked."""
        pages = (self.open(f"new/book/{self.manager.station}-{series}")
                 for series in ("law-thursday", "micro-class"))
        return {int(day) for page in pages
                for day in re.findall(r'value="[\w-]+\.2027-02-(\d\d)', text(page))}

    def find_next_working_day(self):
        self.enter("new/request/message", {"f.a.words": "想问问医保"})
        row = self.hub.rows("SELECT due_at FROM request ORDER BY op DESC")[0]
        return datetime.datetime.fromtimestamp(row["due_at"], BEIJING).date().isoformat()

    def check_official_days(self):
        self.assertEqual(self.list_days(), {16})
        self.assertEqual(self.find_next_working_day(), "2027-02-14")
        self.assertNotIn("放假安排", text(expect(self.manager.client.get("/counter"), "<h1>今天")))

    def test_a_new_centre(self):
        own = stations.start(self.stage, stations.CENTRE)
        self.hub, self.manager = own.hub, Manager(own.hub, (own.badge, own.pin), own.id)
        own.start_kiosk().stop()
        self.check_official_days()
        self.assertIs(read_content(self.hub)["calendar/2028"]["announced"], False)
        self.assertEqual(self.manager.list_waiting(), set())

    def test_an_upgraded_centre(self):
        self.hub, station = self.bring_hub().start(), FACTS["later"][-1]["station"]
        manager = self.manager = Manager(self.hub, FACTS["founder"], station)
        self.assertEqual((self.list_days(), self.find_next_working_day()), ({12, 16}, "2027-02-11"))
        session = station + "-micro-class.2027-02-12"
        expect(self.enter(f"new/book/{station}-micro-class", {"f.session": session}), "约好了")

        expect(manager.client.get("/counter"), "正式的放假安排到了")
        first = re.search(r'(?s)id="waiting".*?/updates/([\w.]+)', text(manager.open()))[1]
        self.assertEqual(first, KEY)
        waiting = manager.list_waiting()
        self.assertIn("shared.calendar.2028", waiting)
        review = manager.send(expect(manager.open("all"), "先单独发布"), {"approved": "1"})
        expect(review, "取消的场次：2月12日")
        manager.publish(expect(review, "“微课堂”有1个预约会被取消"))
        self.assertEqual(manager.list_waiting(), waiting - {KEY})
        self.assertEqual(self.hub.report("booking", session=session)[0]["state"], "cancelled")
        self.check_official_days()
        self.assertEqual(self.hub.stop(), 0)
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def test_her_draft_stays_behind(self):
        self.hub, station = self.bring_hub().start(), FACTS["later"][-1]["station"]
        manager = self.manager = Manager(self.hub, FACTS["founder"], station)
        session = station + "-micro-class.2027-02-12"
        before = read_content(self.hub)
        submit(manager.client, self.open(f"content/series/edit/{station}-law-thursday"),
               'id="editor"', {"f.name": "还没想好", "do": "publish"})
        submit(manager.client, self.open(f"studio/{station}/when/first"), 'data-part="tomorrow"')
        drafts = self.hub.rows("SELECT edits, plan FROM draft ORDER BY edits")
        self.assertIn("还没想好", str(drafts))
        today = text(manager.client.get("/counter")).split('id="reminders"')[1]
        self.assertIn("正式的放假安排到了", today.split("</li>")[0])
        self.assertIn('class="unpublished"', today)

        review = manager.send(manager.open("all"), {"approved": "1"})
        self.assertNotIn("预约会被取消", text(review))
        expect(self.enter(f"new/book/{station}-micro-class", {"f.session": session}), "约好了")
        review = expect(submit(manager.client, review, 'data-part="publish"'), "“微课堂”有1个预约会被取消")
        expect(review, "取消的场次：2月12日")
        self.assertEqual(read_content(self.hub), before)
        for _ in range(2):  # The form is sent twice, as by a double click.
            expect(submit(manager.client, review, 'data-part="publish"'), "已发布")
        changed = {name for name, one in read_content(self.hub).items() if one != before.get(name)}
        self.assertEqual({name for name in changed if "origin/" not in name}, {"calendar/2027"})
        self.assertEqual(self.hub.report("booking", session=session)[0]["state"], "cancelled")
        self.check_official_days()
        expect(self.open(f"studio/{station}/review"), "还没想好")
        self.assertEqual(self.hub.rows("SELECT edits, plan FROM draft ORDER BY edits"), drafts)

    def test_kept_guesses_stay_provisional(self):
        self.hub = self.bring_hub().start()
        manager = Manager(self.hub, FACTS["founder"], FACTS["later"][-1]["station"])
        manager.take(manager.open(KEY), {"calendar.2027..holidays": "own"})
        self.assertIs(read_content(self.hub)["calendar/2027"]["announced"], False)


if __name__ == "__main__":
    ending.main()
