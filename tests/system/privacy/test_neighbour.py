"""A neighbour knows her phone number, at each station that the wizard makes. He types it wherever a
kiosk takes one, and sees the same as for a number that nobody has used. Only a check-in tells
him that it has worked, and where the event is. A finder of her slip reads none of her answers.

With YIZHAN_SHOTS=DIR the screens leave their pictures there.
"""

import os
import re

import stations

import ending
from afternoon import keys
from sealed import find_in_clear
from system.stations.test_programmes import StationTest
from system.upgrade.users import submit, text

HERS, UNUSED = "13812345678", "13812345679"
HAIRCUTS = {"name": "义务理发", "repeat.every": "date", "repeat.dates": "1月15日", "starts": "9:00",
            "ends": "11:00", "capacity": "4", "turn_minutes": "30", "turn_minutes.people": "1",
            "question": "有什么要留意的？"}
HER_TURN_S = 90 * 60


class NeighbourTest(StationTest):
    def give_her_tickets(self):
        """A resident books the time slot at 10:30, and leaves a message about her neighbour."""
        typed = {"f." + name: value for name, value in HAIRCUTS.items()}
        self.manager.publish(submit(self.client, self.open("content/series/new"), 'id="editor"',
                                    {"do": "publish", "f.category": "together", **typed}))
        event, = (body["id"] for body in self.read_objects().values()
                  if body.get("name") == HAIRCUTS["name"])
        self.session = event + ".2027-01-15"
        turn = int(self.own_moment(15, 9).timestamp()) + HER_TURN_S
        booked = submit(self.client, self.open("new/book/" + event), 'name="phone"',
                        {"phone": HERS, "f.name": "欧阳", "f.session": self.session,
                         "f.turn": str(turn), "f.may_answer": "1", "f.answer": "头皮有伤"})
        self.code = "".join(re.search(r"(?s)查询码.*?(\d\d) (\d\d) (\d\d) (\d\d)",
                                      text(booked)).groups())
        submit(self.client, self.open("new/request/message"), 'name="phone"',
               {"phone": HERS, "f.name": "欧阳", "f.a.words": "楼道里有人充电"})
        self.assertTrue(self.hub.rows("SELECT 1 FROM request"))
        self.assertTrue(self.hub.rows("SELECT 1 FROM booking"))

    @staticmethod
    def own_moment(day, hour):
        return stations.MORNING.replace(day=day, hour=hour, minute=0, second=0)

    def move_to(self, moment):
        self.kiosk.stop()
        self.hub.stop()
        self.stage.clocks.pass_s(int((moment - self.now).total_seconds()))
        self.now = moment
        self.hub.start()
        self.client.sign_in(self.own.manager)
        self.kiosk.start()
        self.kiosk.wait(lambda tree: tree.link["state"] == "online", "the hub")

    def open_ways(self):
        if not self.kiosk.settled().has("menu.tickets"):
            self.tap("nav.home")
        return self.tap("menu.tickets")

    def shoot(self, name):
        if "YIZHAN_SHOTS" in os.environ:
            self.kiosk.screenshot(f"{os.environ['YIZHAN_SHOTS']}/{self.own.id}-{name}.png")

    def try_number(self, phone):
        """The neighbour types this phone number at the kiosk to ask for its tickets. Returns the
        screens' text, without the times of day, and what staff at the desk then find for his
        call."""
        self.open_ways()
        self.shoot("ways")
        self.tap("tickets.phone", *keys(phone))
        self.shoot("keypad")
        self.tap("tickets.go")
        seen = self.kiosk.wait(lambda tree: tree.has("call.off"), "the call to arrive").text()
        today = self.open("")
        self.assertNotIn(phone, text(today))
        link, = (one for one in today.links if "/search?call=" in one)
        found = text(self.client.get(link))
        self.tap("call.off")
        self.kiosk.wait_handed_over()
        self.assertNotIn(phone, text(self.client.get(link)), "a closed call has no number")
        self.kiosk.end_visit()
        return re.sub(r"\d+:\d\d", "", seen), found

    def book_in_her_name(self):
        self.tap("home.all", "session." + self.session, "session.book", *keys(HERS))
        told = self.kiosk.wait(lambda tree: tree.screen == "limit", "the refusal").text()
        tree = self.tap("nav.back")
        for step in ("contact.agree", "contact.next", "submit"):
            tree = self.tap(step) if tree.has(step) else tree
        told += self.kiosk.wait(lambda tree: tree.screen == "result", "the verdict").text()
        self.assertEqual(len(self.hub.rows("SELECT 1 FROM op WHERE reason = 'already_booked'")), 1)
        self.assertNotRegex(told, "10:30|欧阳|头皮")
        self.kiosk.end_visit()

    def read_as_finder(self):
        """The neighbour has found the resident's slip, and adds text to her answer in the booking
        form. Only staff may see the two texts side by side."""
        self.open_ways()
        seen = self.tap("tickets.number", *keys(self.code), "tickets.go").text()
        seen += self.kiosk.wait(lambda tree: HAIRCUTS["name"] in tree.text(), "her ticket").text()
        for step in ("ticket.add", "correct._answer", "field.agree"):
            seen += self.tap(step).text()
            self.shoot("finder-" + step)
        self.kiosk.type("NONE")
        seen += self.tap("form.next").text() + self.tap("submit").text()
        seen += self.kiosk.wait(lambda tree: "补上了" in tree.text(), "the verdict").text()
        self.assertNotRegex(seen, "头皮|欧阳|5678")
        self.kiosk.end_visit()
        self.assertIn("原来是“头皮有伤”，居民补充“NONE”",
                      text(self.open("participants/" + self.session)))
        self.assertEqual(find_in_clear(self.stage.folder, "头皮"), [])

    def type_to_check_in(self, phone, answer):
        self.open_ways()
        self.tap("nav.home")
        self.shoot("home")
        self.tap("home.check_in")
        self.shoot("check-in")
        self.tap("arrive." + self.session.partition(".")[0], *keys(phone), "tickets.go")
        seen = self.kiosk.wait(lambda tree: answer in tree.text(), answer).text()
        self.shoot("check-in-" + phone)
        self.assertNotRegex(seen, "10:30|欧阳|楼道|头皮")
        self.kiosk.end_visit()

    def check_her_in(self):
        self.move_to(self.own_moment(15, 9))
        self.type_to_check_in(UNUSED, "还没签上到")
        self.assertEqual(self.hub.rows("SELECT state FROM booking"), [{"state": "booked"}])
        self.type_to_check_in(HERS, "已签到")
        self.assertEqual(self.hub.rows("SELECT state FROM booking"), [{"state": "checked_in"}])
        self.assertEqual(self.hub.rows("SELECT 1 FROM op WHERE body LIKE ?", f"%{HERS}%"), [])

    def read_as_neighbour(self, answers):
        self.begin(answers)
        self.now = stations.MORNING
        self.kiosk = self.own.start_kiosk()
        self.give_her_tickets()
        self.move_to(answers.moments["staffed"])
        seen, found = self.try_number(HERS)
        seen_for_nobody, found_for_nobody = self.try_number(UNUSED)
        self.assertEqual(seen, seen_for_nobody)
        self.assertEqual([HAIRCUTS["name"] in page for page in (seen, found, found_for_nobody)],
                         [False, True, False])
        self.assertEqual(self.hub.rows("SELECT 1 FROM op WHERE body LIKE ?", f"%{HERS}%"), [])
        if answers is stations.CENTRE:
            self.book_in_her_name()
        self.read_as_finder()
        self.check_her_in()

        self.move_to(answers.moments["night"])
        ways = self.open_ways()
        self.shoot("night")
        self.assertFalse(ways.has("tickets.phone"))
        self.assertRegex(ways.text(), r"(?s)没人值班.*\d:\d\d 起有人")
        self.assertEqual(self.hub.rows("SELECT 1 FROM envelope e JOIN op o ON o.n = e.op"
                                       " WHERE o.kind IN('call', 'check_in')"
                                       " AND e.box IS NOT NULL"), [])

    def test_centre(self):
        self.read_as_neighbour(stations.CENTRE)

    def test_rest_stop(self):
        self.read_as_neighbour(stations.REST_STOP)

    def test_point(self):
        self.read_as_neighbour(stations.POINT)


if __name__ == "__main__":
    ending.main()
