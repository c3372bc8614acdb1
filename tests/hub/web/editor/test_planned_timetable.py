"""Clerks and parents book dates whose timetable is not today's. Today is 12 January."""

import re

from hub.web.test_intake import Station, errors, offered, send
from hub.web.test_sessions import words

import ending
from afternoon import AfternoonTest

FEE = "{zh: 每次 10 元, en: 10 yuan}"


class PlannedTest(Station):
    touch, touches = AfternoonTest.touch, 0

    def test_each_date_has_its_own_timetable(self):
        self.open_station()
        self.clerk = self.hire("sun", "head")
        self.a_room_is_booked_for_the_chosen_length()
        self.a_party_is_never_cut_silently()
        self.a_parent_reads_each_cost()
        self.people_of_a_removed_session_are_not_forgotten()
        self.an_open_event_begins_to_take_bookings()
        self.a_load_names_costs_and_overfull_sessions()
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def plan(self, file, programme, first, **keys):
        """Changes these keys of a programme from day `first` of January on, by editing its file and
        loading it. Returns the output of yizhanctl load."""
        path = self.content / "demo" / (file + ".yaml")
        before = path.read_text("utf-8")
        head, line, rest = before.partition("  - id: %s\n" % programme)
        for key, value in keys.items():
            rest = re.sub(r"(?m)^    %s: .*" % key, "    %s: %s" % (key, value), rest, count=1)
        path.write_text(head + line + rest, "utf-8")
        said = self.hub.ctl("load", str(self.content), "--from", "2027-01-%d" % first)
        path.write_text(before, "utf-8")
        return said.replace("\xa0", " ")

    def form(self, programme):
        return self.clerk.get("/counter/new/book/" + programme)

    def ask(self, session, **values):
        return send(self.clerk, self.form(session.split(".")[0]), {
            "f.session": session, "f.name": "王", **{"f." + k: v for k, v in values.items()}})

    def a_room_is_booked_for_the_chosen_length(self):
        self.plan("rooms", "meeting", 18, slot_minutes=30, ends="17:00")
        self.assertEqual(offered(self.form("meeting"), "f.minutes"),
                         ["30", "60", "90", "120", "180", "240"])
        for day in "14", "19":
            self.assertRegex(words(self.ask("meeting.2027-01-%s.1000" % day, minutes="120")),
                             "(?s)约好了.*10:00–12:00")
        for start, minutes, said in (("14.1400", "90", "按 60 分钟一段"), ("19.1400", "180", "最多 120"),
                                     ("19.1600", "90", "只能用到 17:00"), ("19.1400", "x", "一段")):
            page = self.ask("meeting.2027-01-" + start, minutes=minutes)
            self.assertEqual(errors(page), {"f.minutes"})
            self.assertIn(said, words(page))
        self.assertEqual(self.count("booking"), 2)

    def a_party_is_never_cut_silently(self):
        self.plan("series", "calligraphy", 25, party_max=1, cost=FEE, ends="10:30",
                  where="{zh: 图书角, en: Reading corner}")
        page = self.ask("calligraphy.2027-01-30", seats="2")
        self.assertIn("最多约 1 位", words(page))
        self.assertEqual(offered(page, "f.seats"), ["1", "2", "3"])
        self.assertRegex(words(page), r"位\s+1月30日 周六 9:30–10:30\s+还有 18 位 · 图书角 · 每次 10 元")
        self.assertRegex(words(self.ask("calligraphy.2027-01-30", seats="1")), "(?s)约好了.*10 元")
        self.plan("series", "choir", 18, party_max=6)
        self.assertIn("6", offered(self.form("choir"), "f.seats"))
        self.assertIn("约好了", words(self.ask("choir.2027-01-19", seats="6")))

    def a_parent_reads_each_cost(self):
        self.kiosk = self.stage.start_kiosk(content=str(self.content))
        tree = self.touch("menu.book", "day.4", "session.calligraphy.2027-01-16", "session.course")
        self.assertIn("时间不一样 1月30日 9:30–10:30", tree.text())
        self.assertIn("费用有调整 1月30日 每次 10 元", tree.text())
        tree = self.touch("party.2", "contact.none")
        self.assertIn("约不上的 1 回", tree.text())
        self.assertEqual(tree.node("submit").name, "预约这 2 回")
        self.kiosk.end_visit()
        tree = self.touch("menu.book", "day.4", "session.calligraphy.2027-01-16", "session.course",
                          "party.1", "contact.none")
        self.assertIn("费用有调整 1月30日 每次 10 元", tree.text())
        self.kiosk.end_visit()

    def an_open_event_begins_to_take_bookings(self):
        self.assertEqual(self.form("fair-25").status, 404)
        self.plan("series", "fair-25", 13, capacity=20, repeat="{every: month-day, day: 15}")
        self.assertIn("约好了", words(self.ask("fair-25.2027-01-15")))

    def a_load_names_costs_and_overfull_sessions(self):
        for day in "15", "22":
            for seats in "34":
                self.assertIn("约好了", words(self.ask("opera-corner.2027-01-" + day, seats=seats)))
        said = self.plan("series", "opera-corner", 18, capacity=5, kiosk_places=1, cost=FEE)
        self.assertRegex(said, "22 Jan .*bookings at the old cost: 2")
        self.assertRegex(said, "22 Jan .*places booked: 7, new capacity: 5")
        self.assertNotIn("15 Jan", said)

    def people_of_a_removed_session_are_not_forgotten(self):
        tree = self.touch("menu.book", "day.1", "session.micro-class.2027-01-13", "session.book",
                          "contact.none", "submit")
        self.kiosk.wait_handed_over()
        self.kiosk.stop()
        paths = ("/counter/sessions?untold=1", "/counter/content/series/edit/micro-class",
                 "/T/" + tree.of_role("qr")[0].value.rsplit("/T/", 1)[1])
        untold, editor, ticket = (words(self.clerk.get(path)) for path in paths)
        self.assertIn("没有要通知的人", untold)
        self.assertNotIn("另有已经发布的安排", editor)
        self.assertIn("多功能厅", ticket)
        self.plan("series", "micro-class", 13, repeat="{every: week, weekdays: [thu]}")
        untold, editor, ticket = (words(self.clerk.get(path)) for path in paths)
        self.assertIn("还有 1 个预约没通知到", untold)
        self.assertNotIn("没有要通知的人", untold)
        self.assertIn("1月13日 周三起另有已经发布的安排", editor)
        self.assertIn("这一场取消了", ticket)
        self.assertNotIn("多功能厅", ticket)


if __name__ == "__main__":
    ending.main()
