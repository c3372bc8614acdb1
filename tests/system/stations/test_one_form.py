"""Tests that a manager sets up a ready-made programme with a single form, and that the staff pages
then say what happens next."""

import re

import ending
import stations
from system.stations import test_programmes
from system.upgrade.users import expect, submit, text


class OneForm(test_programmes.StationTest):
    def review(self, key, **facts):
        typed = {f"f.{key}.{name}": value for name, value in facts.items()}
        page = submit(self.client, self.open("programmes/" + key), 'class="ask"',
                      {**typed, "f.homes.resident": "1"})
        return submit(self.client, page, 'class="adopt"')

    def read_haircut(self):
        """Returns the set of names that the haircut programme's service, event and tile have, and
        the event's number of places."""
        objects, own = self.read_objects(), self.own.id
        event = objects[f"series/{own}-haircut-day"]
        tile, = (one for one in objects[f"menu/{own}-resident"]["items"]
                 if "haircut" in one.get("ref", ""))
        names = {str(one["name"]) for one in (objects[f"service/{own}-haircut"], event, tile)}
        return names, event["capacity"]

    def the_haircut_has_one_name(self):
        review = self.review("services.haircut", name="爱心义剪", days="thu", hours="9:00-11:00",
                             where="东屋", places="8", cost="5")
        self.assertRegex(text(review), "每周四 9:00–11:00 · 东屋 · 5 元.*名额 8")
        self.manager.publish(review)
        self.assertEqual(self.read_haircut(), ({"爱心义剪"}, 8))
        self.publish(self.open("programmes/services.haircut"), "change",
                     {"f.services.haircut.name": "剪头发", "f.services.haircut.places": ""})
        self.assertEqual(self.read_haircut(), ({"剪头发"}, 12))
        form = self.open(f"content/series/edit/{self.own.id}-haircut-day")
        self.manager.publish(submit(self.client, form, 'id="editor"',
                                    {"f.name": "便民理发", "do": "publish"}))
        self.assertEqual(self.read_haircut(), ({"便民理发"}, 12))
        self.publish(self.open("programmes/services.haircut"), "change",
                     {"f.services.haircut.turn": "30", "f.services.haircut.people": "2",
                      "f.services.haircut.note": "请先洗头"})
        self.assertEqual(self.read_haircut(), ({"便民理发"}, 8))
        self.assertIn("请先洗头", str(self.read_objects()[f"series/{self.own.id}-haircut-day"]))

    def a_loan_shows_its_terms_and_leads_to_labels(self):
        page = expect(self.open("programmes/lendables.wheelchairs"), "不用押金，哪个驿站都能还")
        page = expect(submit(self.client, page, 'class="adopt"'), "不用押金，哪个驿站都能还")
        page = submit(self.client, page, 'data-part="publish"')
        link, = (one for one in page.links if "/labels" in one)
        expect(self.client.get(link), "轮椅")

    def defaults_raise_no_warning(self):
        form = {"f.fields.0.label": "什么事", "f.fields.0.kind": "text", "f.urgencies.0.within.n": "5",
                "f.category": "report"}
        for kind, typed, says in (("request", form, "5 个工作日内给您回话"), ("room", {}, "试试"),
                                  ("supply", {}, "免费"), ("queue", {}, "工作日")):
            page = submit(self.client, self.open(f"content/{kind}/new"), 'id="editor"',
                          {"f.name": "试试", "f.line": "来试试", "do": "publish", **typed})
            submit(self.client, expect(page, says), 'data-part="drop-all"')

    def an_officer_is_offered_for_her_grid(self):
        grid = self.own.id + "-grid-1"
        submit(self.client, self.open("admin/add"), 'name="role"',
               {"name": "周敏", "role": "officer", "grid." + grid: "1"})
        self.assertNotIn("steward", self.read_objects()["grid/" + grid])
        self.manager.publish(submit(self.client, self.open("admin"), "写上周敏"))
        self.assertEqual(self.read_objects()["grid/" + grid]["steward"], "周敏")
        self.assertNotIn("写上周敏", text(expect(self.open("admin"), "周敏")))

    def the_list_has_groups_and_a_search(self):
        expect(self.open("content"), ">反映问题</h2>")
        found = text(self.client.get("/counter/content?words=%E4%BC%9E")).split('id="offers"')[0]
        self.assertEqual(re.findall(r'"group-name">(\w+)|"open" [^>]*programmes/([\w.]+)', found),
                         [("借东西", ""), ("", "lendables.umbrellas")])

    def tabs_stay_in_their_section(self):
        def list_links(page, nav):
            markup = "".join(re.findall(f'<nav class="{nav}.*?</nav>', text(page), re.S))
            return re.findall(r'href="([^"]+)"', markup)
        tried = []
        for entry in list_links(self.open("content"), "side"):
            tabs = list_links(self.client.get(entry), "sections")
            tried += tabs
            for tab in tabs:
                self.assertEqual(list_links(self.client.get(tab), "sections"), tabs, tab)
        self.assertIn("/counter/content/notice", tried)

    def test_a_first_day(self):
        self.begin(stations.CENTRE)
        for step in (self.defaults_raise_no_warning, self.the_haircut_has_one_name,
                     self.a_loan_shows_its_terms_and_leads_to_labels,
                     self.an_officer_is_offered_for_her_grid,
                     self.the_list_has_groups_and_a_search, self.tabs_stay_in_their_section):
            with self.subTest(step.__name__):
                step()

    def test_a_booking_that_the_review_did_not_show_holds_it_back(self):
        self.begin(stations.CENTRE)

        def review(path, date, typed):
            return submit(self.client, self.open("content/series/" + path), 'id="editor"',
                          {"do": "publish", "f.repeat.dates": date, **typed})

        before = self.read_objects()
        self.manager.publish(review("new", "1月21日", {
            "f.name": "讲座", "f.category": "learn", "f.repeat.every": "date", "f.starts": "14:00",
            "f.ends": "16:00"}))
        talk, = (name[7:] for name in self.read_objects().keys() - before
                 if name.startswith("series/"))
        seen = review("edit/" + talk, "1月22日", {})
        self.assertNotIn("会被取消", text(seen))
        submit(self.client, self.open("new/book/" + talk), "f.session",
               {"f.session": talk + ".2027-01-21", "f.name": "李梅"})
        again = expect(submit(self.client, seen, 'data-part="publish"'), "有1个预约会被取消")
        self.assertEqual(self.hub.rows("SELECT state FROM booking"), [{"state": "booked"}])
        self.manager.publish(again)
        self.assertNotEqual(self.hub.rows("SELECT state FROM booking"), [{"state": "booked"}])

    def test_the_canteen_takes_orders_until_its_hour_on_the_day_before(self):
        self.begin(stations.CENTRE)
        review = self.review("series.canteen", days="working-day", hours="11:00-12:30",
                             where="一楼", cost="8", deadline="10:05")
        self.manager.publish(expect(review, "前一天 10:05 前预约 · 一楼 · 8 元"))
        self.publish(self.open("programmes/series.canteen"), "change",
                     {"f.series.canteen.hours": "11:30-13:00"})
        canteen, self.kiosk = self.own.id + "-canteen", self.own.start_kiosk()
        self.assertIn("11:30–13:00，前一天 10:05 前预约", self.tap("menu." + canteen).text())
        session = canteen + ".2027-01-13"
        self.assertTrue(self.tap("session." + session).has("session.book"))
        self.kiosk.stop()
        order = {"f.session": session, "f.seats": "2", "f.name": "李梅"}
        submit(self.client, self.open("new/book/" + canteen), "f.session", order)
        self.stage.clocks.pass_s(6 * 60)
        self.kiosk.start().wait_online()  # An offline kiosk does not say how many places are left.
        self.tap("menu." + canteen)
        dates = self.kiosk.wait(lambda tree: "还有 40 位" in tree.text(), "the places").text()
        self.assertRegex(dates, r"1月13日[^\n]*截止")
        self.assertRegex(dates, r"1月14日[^\n]*还有 40 位")
        # Staff may book after the deadline.
        submit(self.client, self.open("new/book/" + canteen), "f.session",
               {**order, "f.name": "王芳"})
        self.assertRegex(text(self.open("participants/" + session)), r"(?s)4\D{1,8}40.*李梅.*王芳")


if __name__ == "__main__":
    ending.main()
