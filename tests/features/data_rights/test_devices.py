"""Tests that after a resident's data is erased, the resident's sensors are treated as the manager
chose and as the page said."""

import re

from test_pages import Clerk, press, text, ticks

from hub.sensors import test_reach

import ending


class Devices(test_reach.ReachTest):
    test_a_week_with_sensors = None

    def setUp(self):
        super().setUp()
        self.start_at_night()
        self.attach("smoke-detector", "hall")
        self.attach("smoke-detector", "kitchen")

    def check_that_only_the_kitchen_is_kept(self):
        self.assertEqual(self.push("kitchen", smoke_state=1), "ok")
        self.assertIn("烟感报警", self.expect_post("纺机新村 3 号楼"))
        self.assertEqual(self.push("hall", smoke_state=1), "not attached")
        self.assertIn("烟感报警", self.expect_post("位置不明"))
        for row in self.hub.rows("SELECT id FROM alarm"):
            page = text(self.manager.get("/counter/ledger/alarm/one/" + row["id"]))
            self.assertIn("烟感报警", page)
            self.assertNotRegex(page, "王秀兰|单元501|13900000002")
        self.hub.ctl("rebuild")
        self.assertEqual(self.count("sensor_device WHERE detached_at = 0 AND person = ''"), 1)

    def test_on_the_page(self):
        page = self.manager.get("/counter/rights/" + self.her)
        self.assertRegex(text(page), "(?s)只知道在纺机新村 3 号楼.*显示“位置不明”")
        fields = dict(re.findall(r'编号 (\w+)（平台 telecom）</legend>.*?name="([^"]+)"', text(page)))
        self.look()
        half = {fields["kitchen"]: "keep"}
        refusal = text(press(self.manager, page, "erase", ticks(page), sure="1", **half))
        self.assertIn("请先选好", refusal)
        self.assertEqual(re.findall(r'value="(keep|detach)" checked', refusal), ["keep"])
        self.assertEqual(self.count("op WHERE kind = 'person_erase'"), 0)
        after = text(press(self.manager, page, "erase", ticks(page), sure="1", **half,
                           **{fields["hall"]: "detach"}))
        self.assertRegex(after, "(?s)已删除 1 条.*已解除绑定：烟感，编号 hall.*从平台上删掉")
        self.assertNotIn("kitchen", after)
        self.check_that_only_the_kitchen_is_kept()

    def look(self):
        browser = self.open_browser()
        self.sign_in(browser, Clerk(self.hub, "wu", "head"))
        browser.open(self.page + "/counter/rights/" + self.her)
        browser.click("#devices [value=keep]")
        self.check_page(browser, "rights-devices")

    def test_on_the_command_line(self):
        person = ("person", self.her, "--lang", "zh", "--by", "sun")
        listing = self.hub.ctl(*person)
        self.assertIn("--keep-devices kitchen: 报警时照样叫人", listing)
        erase = (*person, "--erase", listing[:8], "--keep-devices")
        self.assertIn("应为所选居民的设备编号", self.hub.ctl(*erase, "kitchen,cellar", check=False).stderr)
        self.assertRegex(self.hub.ctl(*erase, "kitchen"), "已解除绑定：烟感，编号 hall")
        self.check_that_only_the_kitchen_is_kept()


if __name__ == "__main__":
    ending.main()
