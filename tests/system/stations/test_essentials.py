"""Tests that the facilities ticked in the setup wizard tell riders what a rest stop has, what it
lacks, and where the nearest one of those is."""

import dataclasses

import ending
import stations
from system.stations import test_programmes
from system.upgrade.users import submit, text


def rest_stop(fields):
    return dataclasses.replace(stations.REST_STOP, programmes=fields)


class Essentials(test_programmes.StationTest):
    def test_the_home_screen_follows_the_ticks(self):
        self.begin(rest_stop({"take.amenities.medkit": "1", "nearest.medkit": "路口药店",
                              "nearest.toilet": "往东 100 米的公厕"}))
        station = self.read_objects()["station/" + self.own.id]
        self.assertEqual((station["lacks"], list(station["nearest"])),
                         (["toilet", "wifi"], ["toilet"]))
        self.assertIn("already has", self.hub.ctl("load", self.own.export()))
        self.kiosk = self.own.start_kiosk()
        home = self.kiosk.settled()
        self.assertEqual(
            {node.name: node.value for one in home.ids("amenity.") for node in home.find(one)},
            {**dict.fromkeys(("热水", "座位", "手机充电", "急救药箱"), "可以用"),
             **dict.fromkeys(("厕所", "无线网"), "这里没有")})
        self.assertIn("13900002222", home.text())
        self.assertNotIn("menu.services", home.ids("menu."))
        self.assertIn("往东 100 米的公厕", self.tap("amenity.none.toilet").text())
        self.assertIn("往东 100 米的公厕", self.tap("nav.back", "menu.about").text())

        # The manager adds a toilet with the usual icon, and another facility with the icon of
        # Wi-Fi.
        for fields in ({"f.essential": "toilet", "f.name": "卫生间", "f.icon": "wrench"},
                       {"f.essential": "other", "f.name": "对讲机", "f.icon": "wifi"}):
            self.manager.publish(self.client.fill(self.open("content/amenity/new"), "f.name",
                                                  do="publish", **{"f.line": "进门左手"}, **fields))
        self.tap("nav.end")
        home = self.kiosk.wait(lambda tree: "对讲机" in tree.text(), "both facilities")
        self.assertIn("卫生间", home.text())
        self.assertEqual(home.ids("amenity.none."), [], "what exists fills the six cells")
        self.assertEqual(self.tap("menu.about").ids("amenity.none."), ["amenity.none.wifi"])

    def read_cells(self):
        home = self.kiosk.settled()
        return {node.name: node.value for one in home.ids("amenity.") for node in home.find(one)}

    def test_the_wizard_gives_what_a_rider_needs_daily(self):
        ticked = ("amenities.wifi", "amenities.microwave", "amenities.battery",
                  "supplies.heat-packs")
        self.begin(rest_stop({**{"take." + key: "1" for key in ticked},
                              "amenities.wifi.line": "Qiaotou，密码 88886666",
                              "pages.rider-info.swap": "建设路 18 号"}))
        self.kiosk = self.own.start_kiosk()
        self.assertEqual(set(self.read_cells()),
                         {"热水", "座位", "手机充电", "无线网", "微波炉", "换电柜"})
        self.assertIn("menu.supplies", self.kiosk.settled().ids("menu."))
        self.assertIn("88886666", self.tap(f"amenity.{self.own.id}-wifi").text())
        page = self.tap("nav.home", "menu.nearby").text()
        self.assertIn("建设路 18 号", page)
        self.assertNotIn("软件", page)

    def test_a_facility_says_only_what_the_manager_wrote(self):
        self.begin(rest_stop({"take.amenities.toilet": "1", "amenities.toilet.line": "后门出去右手"}))
        lines = {name.partition("-")[2]: one.get("line")
                 for name, one in self.read_objects().items() if name.startswith("amenity/")}
        self.assertEqual(lines, {"toilet": "后门出去右手", "water": None, "seats": None,
                                 "phone-charge": None})
        self.kiosk = self.own.start_kiosk()
        self.assertIn("后门出去右手", self.tap(f"amenity.{self.own.id}-toilet").text())
        self.assertIn("冰箱在哪里", text(self.open("programmes/amenities.fridge")))
        page = self.client.fill(self.open("content/amenity/new"), "f.name", do="publish",
                                **{"f.essential": "other", "f.name": "对讲机"})
        self.assertIn('id="error-line"', text(page))

    def test_wifi_that_is_added_later_asks_for_its_password(self):
        self.begin(rest_stop({}))
        self.assertEqual({name.partition("-")[2] for name in self.read_objects()
                          if name.startswith(("supply/", "amenity/"))},
                         {"water", "seats", "phone-charge"})
        field, wifi = "f.amenities.wifi.line", f"amenity/{self.own.id}-wifi"
        page = submit(self.client, self.open("programmes/amenities.wifi"), 'class="adopt"',
                      {field: "Qiaotou 88886666"})
        self.manager.publish(page)
        self.assertEqual(self.read_objects()[wifi]["line"], "Qiaotou 88886666")
        self.publish(self.open("programmes/amenities.wifi"), "change", {field: ""})
        self.assertNotIn("line", self.read_objects()[wifi])

    def test_a_report_is_not_stated_as_a_fact(self):
        self.begin(rest_stop({}))
        self.kiosk = self.own.start_kiosk()
        water = f"amenity.{self.own.id}-water"
        self.tap(water, "amenity.form", "form.amenities", water, "say.broken")
        page = self.kiosk.wait(lambda tree: tree.has("say.mended"), "the report")
        self.assertEqual(page.node("say.mended").name, "点错了，能用")
        self.tap("nav.end")
        self.assertEqual(self.read_cells()["热水"], "有人报坏了")
        self.assertEqual(self.tap(water).node("say.mended").name, "修好了")

        # A reply tells staff how to correct the screens while the request stays open.
        path = "matter/" + self.hub.wait_report("request")[0]["ticket"]
        submit(self.client, self.open(path), 'value="take"', {"move": "take"})
        replied = submit(self.client, self.open(path), 'value="reply"',
                         {"move": "reply", "text": "热水已恢复，插座明天修"})
        self.assertIn("热水还标着“有人报坏了”", text(replied))
        self.tap("say.mended")
        self.kiosk.wait_handed_over()
        replied = submit(self.client, self.open(path), 'value="reply"',
                         {"move": "reply", "text": "电工上午来"})
        self.assertEqual(("回复好了" in text(replied), "还标着" in text(replied)), (True, False))

    def test_hours_that_were_entered_today_are_shown_whole(self):
        self.begin(rest_stop({}))
        self.stage.clocks.pass_s(120)
        self.manager.publish(submit(self.client, self.open("hours"), "f.mon.open",
                                    {"f.tue.open": "6:00-22:00", "f.tue.staffed": "8:00-18:00"}))
        self.kiosk = self.own.start_kiosk()
        self.assertRegex(self.tap("home.hours").text(), r"1月12日\D*6:00–22:00\D*8:00–18:00")

    def search(self, letters):
        self.tap("home.search", *("key." + letter for letter in letters))
        tree = self.kiosk.settled()
        self.tap("nav.home")
        return tree

    def test_the_search_answers_plainly(self):
        self.begin(rest_stop({}))
        self.kiosk = self.own.start_kiosk()
        nearby = f"found.page.{self.own.id}-rider-info"
        self.assertIn("没有找到这一项", self.search("youyong").text())
        self.assertEqual(self.search("huandian").ids("found.")[0], nearby)
        self.assertLessEqual({nearby, f"found.lendable.{self.own.id}-pumps"},
                             set(self.search("xiuche").ids("found.")))
        self.assertEqual(self.search("shuiguanloule").ids("found.")[0], "found.page.leak-at-home")
        self.assertEqual(len(set(self.search("qqvv").ids("search.")) - {"search.all"}), 1)

    def test_a_service_brings_its_tile(self):
        self.begin(rest_stop({"take.services.mediation": "1"}))
        self.assertIn("menu.services", self.own.start_kiosk().settled().ids("menu."))

    def test_a_long_answer_comes_back_with_its_limit(self):
        with self.assertRaisesRegex(AssertionError, '(?s)value="远{40}".{0,400}28'):
            self.begin(rest_stop({"nearest.toilet": "远" * 40}))


if __name__ == "__main__":
    ending.main()
