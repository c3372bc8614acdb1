"""The wizard's ticks tell riders what a rest stop has, what it lacks, and where the nearest is."""

import dataclasses

import ending
import stations
from system.stations import test_programmes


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

        # She adds a toilet with the usual icon, and something else with that of Wi-Fi.
        for fields in ({"f.essential": "toilet", "f.name": "卫生间", "f.icon": "wrench"},
                       {"f.essential": "other", "f.name": "对讲机", "f.icon": "wifi"}):
            self.manager.publish(self.client.fill(self.open("content/amenity/new"), "f.name",
                                                  do="publish", **{"f.line": "进门左手"}, **fields))
        self.tap("nav.end")
        self.kiosk.wait(lambda tree: tree.ids("amenity.none.") == ["amenity.none.wifi"]
                        and "卫生间" in tree.text(), "a toilet, and still no Wi-Fi")

    def search(self, letters):
        self.tap("home.search", *("key." + letter for letter in letters))
        tree = self.kiosk.settled()
        self.tap("nav.home")
        return tree

    def test_the_search_answers_plainly(self):
        self.begin(rest_stop({}))
        self.kiosk = self.own.start_kiosk()
        self.assertIn("本站没有这一项", self.search("youyong").text())
        self.assertEqual(self.search("huandian").ids("found.")[0], "found.page.battery-swap")
        self.assertEqual(self.search("xiuche").ids("found.")[0],
                         f"found.lendable.{self.own.id}-pumps")
        self.assertEqual(self.search("shuiguanloule").ids("found.")[0], "found.page.leak-at-home")
        ways = self.search("qqvv").ids("search.")
        self.assertIn("search.requests", ways)
        self.assertNotIn("search.activities", ways)

    def test_a_service_brings_its_tile(self):
        self.begin(rest_stop({"take.services.mediation": "1"}))
        self.assertIn("menu.services", self.own.start_kiosk().settled().ids("menu."))

    def test_a_long_answer_comes_back_with_its_limit(self):
        with self.assertRaisesRegex(AssertionError, '(?s)value="远{40}".{0,400}28'):
            self.begin(rest_stop({"nearest.toilet": "远" * 40}))


if __name__ == "__main__":
    ending.main()
