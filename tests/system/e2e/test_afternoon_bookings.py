"""Bookings of an afternoon: many dates, a room, a turn, a number, and what is said where there is
no place."""

import ending
from afternoon import AfternoonTest, keys
from forms import PHONE
from stage import wait_until

MONDAY = "2027-02-01 14:00"
WEDNESDAYS = ["2027-03-%02d" % day for day in (3, 10, 17, 24, 31)]

POTTERY = """series:
  - {id: %s, category: learn, icon: hand, name: {zh: 陶艺, en: Pottery}, capacity: 1, waiting_max: 2,
     repeat: {every: week, weekdays: [%s]}, starts: "19:00", ends: "20:00", opens_days: 21,
     line: 捏个杯子, cost: 免费,
     contact: {phone: optional, name: none}}
"""


class BookingsTest(AfternoonTest):
    def states(self):
        self.kiosk.wait_handed_over()
        return [row["state"] for row in self.hub.rows("SELECT state FROM booking ORDER BY starts_at, op")]

    def scan(self, qr, *words):
        self.kiosk.end_visit()
        self.kiosk.scan_until(qr, lambda tree: tree.screen == "ticket")
        return self.reads(*words)

    def test_two_children_on_all_wednesdays(self):
        self.begin("2027-03-01 14:00")
        badge = self.hire("greeter")
        self.touch("visitor.family", "menu.after-school", "course.3", "party.2")
        self.spell("LELE")
        self.touch("children.next")
        self.spell("YOYO")
        self.touch("children.next", "field.name")
        self.spell("LI")
        self.touch("name.done", *keys(PHONE), "contact.agree", "submit")
        self.took("two children, all Wednesdays", 30)
        qr = self.reads("5 回").of_role("qr")[0].value
        self.assertEqual(self.states(), ["booked"] * 5)
        self.assertEqual(self.hub.rows("SELECT session, seats FROM booking ORDER BY starts_at"),
                         [{"session": "half-past-four." + day, "seats": 2} for day in WEDNESDAYS])
        self.assertEqual([slip.qr_texts() for slip in self.kiosk.slips()], [[qr]])
        page = self.hub.get("/T/" + qr.rsplit("/T/", 1)[1])[1]
        self.assertIn("3月31日", page)

        self.scan(qr, "5 回")
        self.touch("ticket.dates", "leave.2", "submit")
        wait_until(lambda: self.states() == ["booked", "cancelled"] + ["booked"] * 3, "请假")
        self.scan(qr, "4 回")
        self.touch("ticket.named", "named.adult", *keys(PHONE), "field.name")
        self.kiosk.type("WANG")
        self.touch("name.done", "contact.agree", "submit")
        wait_until(lambda: self.hub.rows("SELECT 1 FROM named"), "who may collect")

        self.later("2027-03-03 16:20")
        tree = self.scan(qr, "已签到，2 位，儿童之家")
        self.assertNotIn("WANG", tree.text().upper())
        self.assertNotIn("LELE", tree.text().upper())
        self.assertFalse(tree.has("ticket.cancel"), "children who are in are only signed out")
        self.kiosk.end_visit()
        self.sign_in(self.kiosk, *badge)
        self.kiosk.scan_until(qr, lambda tree: tree.has("collect.1"))
        self.assertIn("WANG", self.kiosk.settled().text().upper())
        self.assertIn("LELE, YOYO", self.kiosk.settled().text().upper())
        self.touch("collect.1")
        wait_until(lambda: self.hub.rows("SELECT 1 FROM ticket_event WHERE kind = 'collect'"),
                   "them to be signed out")

        self.reads("已签出")

        self.later("2027-03-04 10:00")
        self.scan(qr, "3月17日")
        page = self.hub.get("/T/" + qr.rsplit("/T/", 1)[1])[1]
        self.assertIn(qr.split("/T/")[1][3:7], page, "the number that stands on the slip")
        self.assertLess(page.index("3月17日"), page.index("3月3日"))
        self.touch("ticket.dates", "dates.cancel", "submit")
        wait_until(lambda: self.states() == ["checked_in"] + ["cancelled"] * 4, "the rest to go")

    def test_a_slip_of_many_dates_elsewhere(self):
        self.begin("2027-03-01 14:00")
        self.touch("visitor.family", "menu.after-school", "course.3", "course.next")
        self.kiosk.type("LELE")
        self.touch("children.next", "field.name")
        self.kiosk.type("LI")
        qr = self.touch("name.done", *keys(PHONE), "contact.agree", "submit").of_role("qr")[0].value
        self.scan(qr, "5 回")
        self.touch("ticket.named", "named.adult", *keys("13900001111"), "field.name")
        self.kiosk.type("WANG")
        self.touch("name.done", "contact.agree", "submit")
        self.reads("这不是报名时留的手机号")
        self.assertIn("WANG", self.touch("named.adult", *keys(PHONE)).text().upper())
        self.touch("contact.next", "submit")
        self.reads("记下了")
        self.scan(qr, "5 回")
        self.touch("ticket.cancel", "submit")
        self.reads("别的日子照旧")
        self.kiosk.end_visit()

        other = self.stage.start_kiosk(content=self.content)
        other.wait(lambda tree: tree.screen in ("home", "attract"), "its content")
        self.hub.stop()
        other.wait(lambda tree: tree.link["state"] == "offline", "the line to be gone")
        other.scan_until(qr, lambda tree: tree.has("ticket.cancel"))
        self.assertIn("最近的一回", other.tap("ticket.cancel").text())
        other.tap("submit")
        other.stop()
        self.hub.start()
        other.start().wait_online()
        wait_until(lambda: self.states() == ["cancelled"] * 2 + ["booked"] * 3, "the next date to go")

    def test_a_room_and_a_lost_slip(self):
        self.begin(MONDAY)
        badge = self.hire("greeter")
        way = ("menu.rooms", "item.parlour", "day.5")
        review = self.touch(*way, "session.parlour.2027-02-06.1400", "slots.3", "guests.8",
                            "purpose.birthday", "session.book", "contact.none")
        for words in ("14:00–17:00", "8 位", "过生日"):
            self.assertIn(words, review.text())
        qr = self.touch("submit").of_role("qr")[0].value
        self.took("a room for a birthday", 12)
        self.assertEqual(self.states(), ["booked"])
        self.assertIn("8 位", self.hub.get("/T/" + qr.rsplit("/T/", 1)[1])[1])
        self.scan(qr, "8 位，过生日")
        self.assertEqual(self.hub.rows("SELECT ends_at - starts_at AS s, guests, purpose FROM booking"),
                         [{"s": 3 * 3600, "guests": 8, "purpose": "birthday"}])

        self.kiosk.end_visit()
        self.touch(*way, "session.parlour.2027-02-06.1300")
        self.assertFalse(self.kiosk.settled().has("slots.2"), "14:00 is taken")
        lost = self.touch("guests.2", "purpose.talk", "session.book", *keys(PHONE), "contact.agree",
                          "submit").of_role("qr")[0].value
        self.assertEqual(self.states(), ["booked"] * 2)
        self.kiosk.end_visit()
        self.touches = 0
        self.touch("menu.tickets", "tickets.phone", *keys(PHONE), "tickets.go")
        self.reads("已告诉服务台")
        self.took("slip lost, phone known", 14)
        self.sign_in(self.kiosk, *badge)
        self.touch("staff.lost", *keys(PHONE[-4:]))
        self.kiosk.wait(lambda tree: tree.has("other.1"), "the booking to be found")
        self.touch("other.1")
        self.kiosk.wait(lambda tree: tree.has("print.again"), "its ticket")
        self.touch("print.again")
        wait_until(lambda: len(self.kiosk.slips()) == 3, "another slip")
        qr, = self.kiosk.slips()[-1].qr_texts()
        self.assertEqual(qr.split("/T/")[1][:8], lost.split("/T/")[1][:8])
        self.assertTrue(self.scan(qr, "13:00").has("ticket.cancel"))

    def test_the_fair_and_a_number(self):
        self.begin("2027-02-24 14:00")
        self.assertEqual(self.kiosk.settled().node("menu.fair").value, "明天 8:30")
        self.took("is the fair tomorrow", 0)
        badge = self.hire("greeter")
        other = self.stage.start_kiosk(content=self.content)
        self.assertIn("A1", self.touch("menu.queue").text())
        self.took("a number for the desk", 1)
        self.kiosk.wait_handed_over()
        self.kiosk.end_visit()
        self.sign_in(self.kiosk, *badge)
        self.touch("staff.calling", "next.counter")
        self.reads("A1", "服务台", kiosk=other)

    def test_two_with_one_phone_and_a_typed_code(self):
        self.begin("2027-03-09 14:00")
        way = ("menu.haircut", "session.haircut-day.2027-03-10", "session.book", "field.name", "key.王",
               "name.done", *keys(PHONE))
        self.touch(*way, "contact.agree", "submit")
        first = self.reads("8:30").find("查询码")[0].name.split()[1:]
        self.kiosk.wait_handed_over()
        self.kiosk.end_visit()
        self.touch(*way)
        self.reads("这个号码已经约了这一场")
        self.touch("limit.sharer", "contact.agree", "submit")
        self.assertEqual(self.states(), ["booked"] * 2)
        second = self.reads("查询码").find("查询码")[0].name.split()[1:]

        self.later("2027-03-10 08:20")
        self.touch("menu.tickets", "tickets.number", *keys("".join(second)), "tickets.go")
        self.reads("已签到，1 位，一楼大厅")
        self.assertEqual(self.states(), ["booked", "checked_in"])
        self.later("2027-03-10 08:55")
        wait_until(lambda: self.states() == ["missed", "checked_in"], "the first to be absent")
        self.touch("menu.tickets", "tickets.number", *keys("".join(first)), "tickets.go")
        self.reads("已签到，1 位")
        self.assertEqual(self.states(), ["checked_in"] * 2)

    def test_the_last_place_goes_meanwhile(self):
        self.begin(MONDAY, demo=POTTERY % ("pottery", "tue"), riverside=POTTERY % ("rs-pottery", "wed"))
        other = self.stage.start_kiosk(content=self.content)
        way = ("menu.book", "day.1", "session.pottery.2027-02-02")
        self.assertNotIn("候补", self.touch(*way).text())
        self.touch(*way, "session.book", "contact.none", "submit", kiosk=other)
        self.reads("刚被别人约走", "第 1 ", "下周", "2月9日", "临河")
        self.touch("session.pottery.2027-02-09", "session.book", "contact.none", "submit")
        self.assertEqual(self.states(), ["booked"] * 2)


if __name__ == "__main__":
    ending.main()
