"""An event that a manager makes with only the first fields of its form can be found and booked."""

import re

import ending
import stations
from hub.public.station import test_pages as phone_pages
from system.stations import test_programmes
from system.upgrade.users import expect, read_form, sign_in, submit, text

EDITOR = 'id="editor"'
PORRIDGE = {"name": "腊八粥", "repeat.every": "date", "repeat.dates": "1月15日", "starts": "9:30",
            "ends": "11:00", "category": "learn"}


class EventTest(test_programmes.StationTest):
    requests = 0
    ask = phone_pages.PagesTest.ask

    def begin(self, answers):
        super().begin(answers)
        self.hub.stop()
        self.hub.options += ["--phones", "on"]
        self.hub.public_url = "https://yizhan.example"
        self.client = self.manager.client = sign_in(self.hub.start(), self.own.badge, self.own.pin)

    def send(self, typed, path="content/series/new", do="publish"):
        return submit(self.client, self.open(path), EDITOR,
                      {"do": do, **{"f." + name: value for name, value in typed.items()}})

    def find(self, name):
        one, = (body for key, body in self.read_objects().items()
                if key.startswith("series/") and name in str(body["name"]))
        return one

    def add(self, typed):
        self.manager.publish(self.send({**PORRIDGE, **typed}))
        return self.find(typed.get("name", PORRIDGE["name"]))

    def change(self, event, typed):
        self.manager.publish(self.send(typed, "content/series/edit/" + event["id"]))
        return self.read_objects()["series/" + event["id"]]

    def book(self):
        if self.tap("session.book").screen == "contact":
            self.tap("contact.none")
        tree = self.tap("submit")
        self.assertEqual(tree.screen, "result")
        self.kiosk.wait_handed_over()
        return tree


class Events(EventTest):
    def is_booked_for_two_by_both_ways(self):
        review = self.send({**PORRIDGE, "closes_minutes.day": "1", "closes_minutes.time": "17:00"})
        expect(review, "前一天 17:00 前预约")
        expect(review, "一次最多约 4 人，约满可候补 5 人，提前 14 天开始约，手机上也能约，给驿站机留 5 个位子。")
        self.manager.publish(review)
        event = self.find("腊八粥")
        self.assertEqual(event["closes_minutes"], 990)
        objects = self.read_objects()
        for home in (body for key, body in objects.items() if key.startswith("menu/")):
            self.assertEqual([one["target"] for one in home["items"]].count("activities"), 1)

        self.kiosk = self.own.start_kiosk()
        tree = self.kiosk.settled()
        tiles = {"menu." + one["id"] for key, home in objects.items() if key.startswith("menu/")
                 for one in home["items"] if one["target"] == "activities"}
        tile, = tiles & set(tree.ids("menu."))
        session = event["id"] + ".2027-01-15"
        self.tap(tile, "session." + session, "party.more")
        self.book()

        path = f"/S/{self.own.id}/activities/{session}"
        answer = self.ask(path, {**self.ask(path).hidden(), "f.seats": 2})
        self.assertEqual(answer.status, 303, answer.text)
        self.assertEqual([(row["state"], row["seats"]) for row in self.hub.report("booking")],
                         [("booked", 2)] * 2)

    def the_defaults_fit_the_event(self):
        expect(self.open("content/series/new"), "不填就是 14 天；日子更远的会自动加长")
        small = self.add({"name": "小班", "capacity": "2", "repeat.dates": "1月15日, 3月13日"})
        self.assertEqual([small[key] for key in ("party_max", "kiosk_places", "opens_days")],
                         [2, 0, 60])
        later = self.change(small, {"repeat.dates": "1月15日, 3月23日", "capacity": "12"})
        self.assertEqual((later["kiosk_places"], later["opens_days"]), (3, 70))
        free = self.change(small, {"capacity": "0"})
        self.assertFalse({"party_max", "by_phone", "kiosk_places", "opens_days"} & set(free))
        secret = self.add({"name": "谈心", "confidential": "1", "shown": "约个时间"})
        self.assertEqual((secret["party_max"], "by_phone" in secret), (4, False))
        self.assertEqual(self.add({"name": "托管", "collected": "1"})["contact"]["phone"], "required")

    def turns_and_the_deadline_come_back_as_they_were_typed(self):
        typed = {"turn_minutes": "30", "turn_minutes.people": "2", "closes_minutes.day": "0",
                 "closes_minutes.time": "08:00"}
        event = self.add({"name": "磨刀", "starts": "9:00", "ends": "11:30", **typed})
        self.assertEqual((event["capacity"], event["closes_minutes"]), (10, 60))
        _, shown = read_form(self.open("content/series/edit/" + event["id"]), EDITOR)
        self.assertEqual({name: shown["f." + name] for name in typed}, typed)
        event = self.change(event, {"capacity": "15", "starts": "9:30"})
        self.assertEqual((event["capacity"], event["closes_minutes"]), (15, 90))
        self.assertNotIn("closes_minutes", self.change(event, {"closes_minutes.day": ""}))

    def errors_are_plain(self):
        page = self.send({**PORRIDGE, "name": "", "bring": "水" * 200, "closes_minutes.day": "0",
                          "closes_minutes.time": "12:00", "turn_minutes": "30",
                          "turn_minutes.people": "几个"})
        errors = dict(re.findall(r'id="error-([\w.]+)">([^<]*)', text(page)))
        self.assertRegex(errors.pop("bring"), r"^多了 \d+ 个字")
        self.assertEqual(errors, {"name": "请填写“活动名称”", "closes_minutes": "截止比活动开始还晚，请改早一点",
                                  "turn_minutes": "请填每档几个人，比如 2"})
        _, shown = read_form(page, EDITOR)
        self.assertEqual((shown["f.closes_minutes.time"], shown["f.turn_minutes.people"]),
                         ("12:00", "几个"))
        expect(self.send({**PORRIDGE, "repeat.dates": ""}), ">请填写“日期”<")
        expect(self.send({**PORRIDGE, "repeat.every": "week"}), ">请选择“星期几”<")

    def a_deadline_that_has_passed_is_a_warning(self):
        warning = "“早茶”1月15日 周五 那场，报名已经截止了"
        review = self.send({**PORRIDGE, "name": "早茶", "closes_minutes.day": "4",
                            "closes_minutes.time": "17:00"})
        self.manager.publish(expect(review, warning))
        review = self.send({"bring": "茶杯"}, "content/series/edit/" + self.find("早茶")["id"])
        self.assertNotIn(warning, text(expect(review, "茶杯")))
        self.manager.publish(review)

    def an_event_holds_its_room(self):
        self.manager.publish(self.send({"name": "东屋", "line": "开会"}, "content/room/new"))
        room, = (body["id"] for key, body in self.read_objects().items()
                 if key.startswith("room/") and body["name"] == "东屋")
        choir = self.add({"name": "合唱", "where": "东屋"})
        expect(self.open("content/series"), "别人还能约这个房间")
        review = self.open(f"studio/{self.own.id}/review")
        self.manager.publish(submit(self.client, review, f'data-part="hold.{choir["id"]}"'))
        self.assertEqual(self.find("合唱")["room"], room)
        self.assertNotIn("别人还能约", text(expect(self.open("content/series"), "合唱")))
        review = self.send({**PORRIDGE, "name": "下棋", "room": room, "starts": "10:30"})
        self.manager.publish(expect(review, "“下棋”和“合唱”1月15日 周五 同时要用东屋"))
        chess = self.find("下棋")
        self.assertEqual(chess["where"], "东屋")
        review = self.send({"starts": "11:00", "ends": "12:00"},
                           "content/series/edit/" + chess["id"])
        self.assertNotIn("同时要用", text(expect(review, "11:00")))
        self.manager.publish(review)

    def a_listed_place_has_both_languages(self):
        corner = self.add({"name": "英语角", "room": "@阅览室"})
        self.assertEqual((corner["where"], "room" in corner),
                         ({"zh": "阅览室", "en": "Reading room"}, False))
        self.change(corner, {"where": "河边", "where.en": "By the river"})
        self.assertEqual(self.add({"name": "散步", "room": "@河边"})["where"],
                         {"zh": "河边", "en": "By the river"})
        review = self.send({"where": "Library"}, "content/series/edit/" + corner["id"])
        self.manager.publish(expect(review, "“英语角”的中文栏里写的是“Library”，没有中文"))
        form = text(expect(self.open("content/series/new"), 'value="@河边"'))
        self.assertNotRegex(form, 'value="@(Library|东屋)"')

    def a_small_room_is_a_warning(self):
        self.manager.publish(self.send({"name": "西屋", "line": "8 人，能做饭"}, "content/room/new"))
        room, = (body["id"] for key, body in self.read_objects().items()
                 if key.startswith("room/") and body["name"] == "西屋")
        review = self.send({**PORRIDGE, "name": "做汤圆", "room": room})
        self.manager.publish(expect(review, "“做汤圆”有 20 个名额，可是西屋只容得下 8 人"))
        review = self.send({"capacity": "8"}, "content/series/edit/" + self.find("做汤圆")["id"])
        self.assertNotIn("只容得下", text(expect(review, "做汤圆")))
        self.manager.publish(review)

    def the_canteen_opens_before_each_holiday(self):
        self.start("series.canteen", {"f.series.canteen." + key: value for key, value in {
            "days": "working-day", "hours": "11:00-12:30", "where": "食堂", "cost": "8 元"}.items()})
        warning = "能预约的时候驿站都不开门"
        self.assertNotIn(warning, text(expect(self.open("content/series"), "老年食堂")))
        review = self.send({"opens_days": "7"}, f"content/series/edit/{self.own.id}-canteen")
        self.manager.publish(expect(review, warning))
        expect(self.open("content/series"), warning)

    def the_haircut_is_one_row(self):
        self.start("services.haircut", {"f.services.haircut." + key: value for key, value in {
            "days": "thu", "hours": "9:00-11:00", "where": "大厅"}.items()})
        link = f"/edit/{self.own.id}-haircut"
        self.assertNotIn(link, text(expect(self.open("content/service"), "/content/service/edit/")))
        expect(self.open("content/series"), link + "-day")
        self.change({"id": self.own.id + "-haircut-day"}, {"not_done": "请先洗头", "bring": "毛巾"})
        service = self.read_objects()[f"service/{self.own.id}-haircut"]
        self.assertEqual((service["not_done"], service["bring"]), ("请先洗头", "毛巾"))
        form = expect(self.open(f"content/series{link}-day"), "服务的“老人”里")
        page = self.client.get(next(one for one in form.links if "/service" + link in one))
        self.manager.publish(submit(self.client, page, EDITOR,
                                    {"do": "publish", "f.category": "health"}))
        expect(self.open(f"content/series{link}-day"), "服务的“健康”里")

    def each_date_has_its_own_hours(self):
        """23 January is a Saturday."""
        form = self.send({**PORRIDGE, "name": "灯笼课", "repeat.dates": "1月23日-25日",
                          "starts": "10:00", "ends": "11:30"}, do="add:other_hours")
        other = {"do": "publish", "f.other_hours.0.starts": "14:00",
                 "f.other_hours.0.ends": "16:00"}
        expect(submit(self.client, form, EDITOR, {**other, "f.other_hours.0.dates": "1月26日"}),
               "1月26日 周二不办这个活动")
        review = submit(self.client, form, EDITOR, {**other, "f.other_hours.0.dates": "1月24日"})
        self.manager.publish(expect(review, "1月24日 周日 14:00–16:00"))
        event = self.find("灯笼课")
        self.assertNotIn("line", event)
        path = f"/S/{self.own.id}/activities/{event['id']}.2027-01-23"
        form = self.ask(path)
        ticks = dict.fromkeys(re.findall(r'name="(f.date.\d+)"', form.text), 1)
        single, course = (self.ask(path, {**self.ask(path).hidden(), "f.seats": 1, **more}
                                   ).ticket_path() for more in ({}, ticks))
        self.assertRegex(self.ask(course).text, '(?s)class="card receipt".{,200}'
                         "1月23日 10:00–11:30，1月24日 14:00–16:00，1月25日 10:00–11:30")
        page = self.ask(single)
        self.ask(single, {**page.hidden(), "move": "rebook",
                          "session": event["id"] + ".2027-01-24"})
        self.assertIn("1月24日 周日 14:00–16:00", self.ask(single).text)
        review = self.send({"other_hours.0.starts": "15:00"}, "content/series/edit/" + event["id"])
        self.manager.publish(expect(review, "15:00"))
        self.assertIn("1月24日 周日 15:00–16:00", self.ask(single).text)
        self.change(event, {"repeat.every": "week", "repeat.weekdays.sat": "1",
                            "repeat.weekdays.sun": "1", "other_hours.0.dates": "",
                            "other_hours.0.weekdays.sun": "1"})
        self.assertIn("每周六 10:00–11:30；每周日 15:00–16:00",
                      self.ask(path.removesuffix(".2027-01-23")).text)

    def a_day_off_shows_its_event(self):
        """16 January is a Saturday, for which the manager also enters a duty. The lantern class
        of the step before also meets on Sundays."""
        self.add({"name": "包饺子", "repeat.dates": "1月16日", "audiences.elder": "1"})
        self.add({"name": "写春联", "repeat.dates": "1月16日", "starts": "14:00", "ends": "15:00"})
        self.manager.publish(self.send({"name": "李师傅", "dates": "1月16日", "starts": "9:00",
                                        "ends": "16:00", "attends": "at_station"},
                                       "content/duty/new"))
        self.kiosk.stop()
        self.hub.stop()
        self.stage.clocks.pass_s(4 * 86400 - 2 * 3600)
        self.hub.start()
        self.kiosk.start()
        tree = self.kiosk.wait(lambda tree: "今天只办活动 9:30–15:00" in tree.text(), "the day's hours")
        self.assertNotIn("不开门", tree.text())
        self.assertRegex(self.tap("home.all").text(), "(?s)包饺子.*写春联")
        self.tap("nav.home")
        self.assertRegex(self.tap("home.hours").text(),
                         r"1月16日 周六\s只办活动 9:30–15:00\s9:00–16:00 有人\s"
                         r"1月17日 周日\s只办活动 15:00–16:00\s没人值班")

    def test_a_centre(self):
        self.begin(stations.CENTRE)
        for step in (self.is_booked_for_two_by_both_ways, self.the_defaults_fit_the_event,
                     self.turns_and_the_deadline_come_back_as_they_were_typed,
                     self.errors_are_plain, self.a_deadline_that_has_passed_is_a_warning,
                     self.an_event_holds_its_room, self.a_listed_place_has_both_languages,
                     self.a_small_room_is_a_warning, self.the_canteen_opens_before_each_holiday,
                     self.the_haircut_is_one_row, self.each_date_has_its_own_hours,
                     self.a_day_off_shows_its_event):
            with self.subTest(step.__name__):
                step()

    def test_a_rest_stop(self):
        self.begin(stations.REST_STOP)
        self.is_booked_for_two_by_both_ways()


if __name__ == "__main__":
    ending.main()
