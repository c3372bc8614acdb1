"""Tests a visitor's card with saved details at stations made by the wizard: a rider's break, and
how many taps a regular visitor's tasks take."""

import fnmatch

import ending
import stations
from system.stations.test_first_visit import HAIRCUT
from system.stations.test_programmes import StationTest

PHONE = "13800376021"
SCHOOL = {"days": "school-day", "hours": "16:30-18:00", "where": "东屋"}


class Card(StationTest):
    def go(self, way):
        """Performs the space-separated steps in `way`. A word of digits is typed on the keypad. Any
        other word is a glob pattern for the id of a control, which is tapped on whichever page it
        is."""
        tree = self.kiosk.settled()
        for word in way.split():
            for step in ["key." + digit for digit in word] if word.isdigit() else [word]:
                for _ in range(5):
                    ids = fnmatch.filter(tree.ids(""), step)
                    self.assertTrue(ids or tree.has("nav.next"), f"{step}\n{tree}")
                    tree = self.kiosk.tap(ids[0] if ids else "nav.next")
                    self.touches += 1
                    if ids:
                        break
                self.assertTrue(ids, step)
        return tree

    def come(self, says):
        self.kiosk.wait_handed_over()
        self.kiosk.end_visit()
        self.touches = 0
        self.kiosk.scan(self.card)
        return self.read(says)

    def read(self, words):
        return self.kiosk.wait(lambda tree: words in tree.text(), words)

    def make_card(self, way):
        self.kiosk, self.touches = self.own.start_kiosk(), 0
        self.go(way)
        self.card, = self.kiosk.slips()[-1].qr_texts()

    def test_a_riders_break(self):
        self.begin(stations.REST_STOP)
        self.make_card(f"rider.card {PHONE} submit")
        self.come("这张卡签到好了")
        self.come("这张卡签过到了")
        self.assertIn("查不到您来过几次", self.go("rider.present").text())
        self.assertEqual(len(self.hub.wait_report("presence")), 1)

        self.go("nav.home amenity.*water *broken")
        self.kiosk.wait_handed_over()
        broken, = self.hub.report("request")
        for move in ("take", "done"):
            self.hub.ctl("request", broken["ticket"], move, "--by", "wang", "--note", "换了")
        self.assertEqual(self.hub.rows("SELECT e.erase_days AS days FROM envelope e"
                                       " JOIN request r ON r.op = e.op"), [{"days": 90}])
        self.come("已签到")
        self.go("rider.reports")
        listed = self.read("办好").text()
        self.assertNotRegex(listed, "等您确认|请扫小票")
        self.assertRegex(listed, "水.*办完时间")

        self.assertRegex(self.go("nav.home menu.voice item.go").text(), "12333.*12351")
        review = self.go("*pay form.next field.about.rights")
        self.assertIn("本驿站的工作人员能看到", review.text())
        self.assertNotRegex(review.text(), "站长|路段")
        self.assertEqual(self.go("submit").screen, "result")
        self.come("没扫卡的点这里")
        self.assertIn("是您扫的卡吗", self.go("rider.present").text())
        self.go("present.next")
        self.assertNotRegex(self.read("签到好了").text(), "这张卡|扫的卡|正在用驿站卡")
        self.kiosk.wait_handed_over()
        self.kiosk.end_visit()
        self.sign_in(self.kiosk, self.own.badge, self.own.pin)
        self.read("今天签到 2 人次")
        self.assertIn("不记是谁", self.open("ledger/check-ins").body.decode())

    def test_a_regulars_touches(self):
        self.begin(stations.CENTRE)
        self.start("services.home-repair", {"f.services.home-repair.days.3": "1"})
        haircut = {"f.services.haircut." + key: value for key, value in HAIRCUT.items()}
        self.start("services.haircut", {**haircut, "f.homes.resident": "1"})
        self.start("services.errand-shop", {"f.services.errand-shop.days.3": "1"})
        school = {"f.services.half-past-four." + key: value for key, value in SCHOOL.items()}
        self.start("services.half-past-four", {**school, "f.homes.resident": "1"})
        repair = "menu.services item.*home-repair item.go field.what.tap form.next"
        self.make_card(f"{repair} place.*estate-1 place.3 place.2 201 form.next {PHONE}"
                       " contact.agree submit card.offer card.door.mine card.save")
        self.count("a haircut", 4, "menu.*haircut* session.*haircut* session.book")
        self.count("a repair", 6, repair)
        self.count("groceries", 9, "menu.services item.*errand-shop item.go field.goods.rice"
                                   " detail.plain form.next field.when.* form.next")
        self.count("groceries again", 3, "again.*errand-shop field.when.*")
        self.save_children("menu.*half-past-four* item.go course.3 party.2")
        self.count("two children", 5, "menu.*half-past-four* item.go course.4 party.2")

        cut, = self.hub.rows("SELECT starts_at FROM booking WHERE programme LIKE '%haircut%'")
        self.go_to(cut["starts_at"] - 300)
        self.come("签到")
        self.go("card.check_in")
        self.read("签到好了")
        self.assertEqual(self.touches, 1)
        self.go_to(cut["starts_at"] + 86400)
        self.count("a haircut again", 2, "again.*haircut*")

    def count(self, name, most, way):
        self.come("件事")
        self.assertTrue(self.go(way + " submit").has("result.done"), name)
        print(f"{name}: {self.touches} touches after a scan")
        self.assertLessEqual(self.touches, most, name)

    def save_children(self, way):
        self.come("件事")
        self.go(way)
        for name, then in (("LELE", "children.next"), ("YOYO", "children.next field.name"),
                           ("WANGLAN", "name.done contact.next submit")):
            self.kiosk.type(name)
            tree = self.go(then)
        self.go(("" if tree.has("card.save") else "card.offer") + f" card.save {PHONE} submit")
        self.read("记到卡上了")

    def go_to(self, instant):
        self.kiosk.wait_handed_over()
        self.kiosk.stop()
        clocks = self.stage.clocks
        clocks.pass_s(instant - clocks.now().timestamp())
        self.kiosk.start().wait_online()


if __name__ == "__main__":
    ending.main()
