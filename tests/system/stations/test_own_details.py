"""A manager changes her station's own details, and adds a supply of which each person may take
one."""

import ending
import stations
from system.stations import test_programmes
from system.upgrade.users import expect, submit


class OwnDetails(test_programmes.StationTest):
    def test_name_address_and_phone_are_on_the_first_page(self):
        self.begin(stations.CENTRE)
        page = expect(self.open("content"), "建设路 66 号 · 0751-8123456")
        link, = (one for one in page.links if "/content/station/edit/" in one)
        form = expect(self.client.get(link), "北苑小区")
        self.assertIn("/counter/nearby?station=" + self.own.id, form.links)
        self.manager.publish(submit(self.client, form, 'id="editor"',
                                    {"f.phone": "13812345620", "do": "publish"}))
        expect(self.open("settings"), "建设路 66 号 · 13812345620")

    def test_a_quota_without_a_period_counts_in_all(self):
        self.begin(stations.REST_STOP)
        for name, typed, quota in (
                ("暖冬礼包", {"f.quota.times": "1"}, {"times": 1, "per": "season"}),
                ("姜茶", {"f.quota.times": "2", "f.quota.per": "day"}, {"times": 2, "per": "day"}),
                ("口罩", {}, None)):
            self.manager.publish(submit(self.client, self.open("content/supply/new"), 'id="editor"',
                                        {"f.name": name, "f.line": "服务台", "do": "publish",
                                         "f.until": "2027-01-31", **typed}))
            self.assertEqual([one.get("quota") for key, one in self.read_objects().items()
                              if key.startswith("supply/") and name in str(one["name"])], [quota])


if __name__ == "__main__":
    ending.main()
