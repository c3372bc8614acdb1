"""Tests that what the content editor tells a manager about her changes is true, complete, and said
once."""

import json
import re

import ending
import stations
from kiosk.preview.previewing import make_input, run_preview
from system.stations import test_programmes
from system.upgrade.users import expect, submit, text

PANELS = ((1080, 1920), (1920, 1080), (1366, 768), (1280, 800))


class TrueWords(test_programmes.StationTest):
    def edit(self, path, typed):
        return submit(self.client, self.open("content/" + path), 'id="editor"',
                      {"do": "publish", **typed})

    def draw_home(self, menu, width=1080, height=1920):
        content = [[row["kind"], row["id"], json.loads(row["body"])] for row in self.hub.rows(
            "SELECT kind, id, body FROM content WHERE body IS NOT NULL")]
        drawn = run_preview(make_input(content, "menu", menu, station=self.own.id, width=width,
                                       height=height))
        return [page for look in json.loads(drawn.stdout)["variants"] for page in look["pages"]]

    def test_shipped_texts_fit_every_panel(self):
        for answers in stations.ALL:
            self.begin(answers)
            menus = [name[len("menu/"):] for name in self.read_objects() if name[:5] == "menu/"]
            self.assertTrue(menus)
            for menu in menus:
                for panel in PANELS:
                    with self.subTest(kind=answers.kind, menu=menu, panel=panel):
                        pages = self.draw_home(menu, *panel)
                        self.assertTrue(pages)
                        self.assertEqual([one for page in pages for one in page["misfits"]], [])

    def test_the_rest_stop(self):
        self.begin(stations.REST_STOP)
        review = self.edit("supply/new", {
            "f.name": "暖冬礼包", "f.line": "服务台", "f.count": "50", "f.unit": "份",
            "f.quota.times": "1", "f.until": "2027-01-31", "f.homes.rider": "1"})
        for words in "加一格“暖冬礼包”", "共 50 份", "每人 1 份", "照上面写的日子":
            expect(review, words)
        record = expect(submit(self.client, review, 'data-part="publish"'), "这次发布")
        self.assertNotRegex(text(record), r'aria-current="\w+"[^>]*>改首页')
        home = self.open("studio")
        self.assertRegex(text(home), r'aria-current="\w+"[^>]*>改首页')

        # After a tile is hidden, the editor stays on the home screen's page instead of opening the
        # list of services.
        home = submit(self.client, expect(home, "和别的格子重复"), 'data-part="hide.request"',
                      {"part": "hide.request"})
        expect(expect(home, "隐藏“留言”"), "和别的格子重复")

    def test_a_hand_out_that_ends_and_labels_of_several_groups(self):
        self.begin(stations.REST_STOP)
        self.manager.publish(self.edit("supply/new", {
            "f.name": "暖冬礼包", "f.line": "服务台", "f.count": "5000", "f.unit": "份",
            "f.quota.times": "1", "f.until": "2027-01-31", "f.homes.rider": "1"}))
        gift, = (one for one in self.read_objects().values() if one.get("count") == 5000)
        given = submit(self.client, self.client.get("/counter/shelf?group=" + gift["group"]),
                       'name="phone"', {"phone": "13812345641", "move": "give"})
        expect(given, "到结束")
        labels = text(self.client.get("/counter/shelf/labels?numbers=3"))
        self.assertEqual(("充电宝 3 号" in labels, "打气筒 3 号" in labels), (True, False))

    def test_a_share_that_was_recorded_but_not_taken(self):
        self.begin(stations.REST_STOP)
        self.manager.publish(self.edit("supply/new", {
            "f.name": "暖冬礼包", "f.line": "服务台", "f.count": "50", "f.unit": "份",
            "f.quota.times": "1", "f.until": "2027-01-15", "f.homes.rider": "1"}))
        gift, = (one for one in self.read_objects().values() if one.get("count") == 50)
        self.kiosk, phone = self.own.start_kiosk(), "13800000102"
        home = self.kiosk.settled()
        tile, = (one for one in home.ids("menu.") if "暖冬礼包" in home.node(one).name)
        page = self.tap(tile)
        self.assertEqual(page.node("submit").name, "现在拿走 1 份")
        self.tap("submit", *("key." + digit for digit in phone), "submit")
        self.kiosk.wait(lambda tree: "已经记为领过" in tree.text(), "the result")
        self.stage.clocks.pass_s(24 * 3600)
        self.client.sign_in(self.own.manager)

        def give():
            return submit(self.client, self.client.get("/counter/shelf?group=" + gift["group"]),
                          'name="phone"', {"phone": phone, "move": "give"})

        refused = give()
        self.assertRegex(text(refused), r"上次登记是 1月12日 周二 10:\d\d（\d+ 号机）")
        submit(self.client, refused, 'value="take_back"', {"move": "take_back"})
        expect(expect(give(), "发了一份暖冬礼包"), "还剩 49")
        expect(give(), "（值班台）")

    def test_the_centre(self):
        self.begin(stations.CENTRE)
        own = self.own.id
        self.start("services.haircut", {"f.services.haircut." + key: value for key, value in (
            ("days", "thu"), ("hours", "9:00-11:00"), ("where", "东屋"))})
        review = self.edit(f"series/edit/{own}-haircut-day", {"f.not_done": "请先洗头"})
        self.assertEqual(text(review).count("改为“请先洗头”"), 1)
        drop, = set(re.findall(r'data-part="(drop\.\w+)"', text(review)))
        review = submit(self.client, review, f'data-part="{drop}"', {"part": drop})
        self.assertNotIn("请先洗头", text(expect(review, "本次改动")))

        # The review names a form with unsaved changes until that form is saved.
        self.edit("station/edit/" + own, {"f.address": "幸福路18号", "do": "check"})
        review = self.edit(f"estate/edit/{own}-estate-1", {"f.name": "幸福家园"})
        self.assertEqual(text(expect(review, "还没存")).count("改为“幸福家园”"), 1)
        self.manager.publish(review)
        review = self.edit("station/edit/" + own, {})
        self.assertNotIn("还没存", text(expect(review, "改为“幸福路18号”")))
        self.manager.publish(review)
        self.assertNotIn("北苑小区", text(expect(self.open("admin/add"), "幸福家园")))


if __name__ == "__main__":
    ending.main()
