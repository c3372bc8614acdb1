"""A form and a course that a manager makes without opening a fold reach the residents' phones."""

import ending
import stations
from system.stations import test_events, test_programmes
from system.stations.test_events import EDITOR
from system.stations.test_menus import read_options
from system.upgrade.users import expect, read_form, submit

NEW = "content/request/new"
PROMISE = "三天内一定答复您"


class NewForm(test_events.EventTest):
    def add_form(self, name, **more):
        form = self.open(NEW)
        category, = (value for value, label in read_options(form, "f.category") if label == "办事")
        self.manager.publish(self.send({"name": name, "line": "来驿站拿", "category": category,
                                        "fields.0.label": "您的住址", "fields.0.kind": "text",
                                        **more}, NEW))
        one, = (body for key, body in self.read_objects().items()
                if key.startswith("request/") and name in str(body["name"]))
        return one

    def the_form_is_listed_under_its_category(self):
        self.form = self.add_form("住址证明申请", **{"urgencies.0.promise": PROMISE})
        self.assertTrue(self.form["by_phone"])
        self.assertRegex(self.ask(f"/S/{self.own.id}/services").text,
                         "(?s)>办事</h2>(?:(?!<h2).)*住址证明申请")
        self.assertNotIn("by_phone", self.add_form("心里话", confidential="1", shown="一件事"))

    def file(self):
        path, field = f"/R/{self.own.id}/{self.form['id']}", self.form["fields"][0]["id"]
        self.slip = self.ask(path, {
            **self.ask(path).hidden(), "f.a." + field: "桂花苑8栋1单元1022，周六来拿",
            "phone": "13812345651", "f.name": "林静", "f.consent": 1}).ticket_path().partition("?")[0]

    def the_title_leads_with_a_correction(self):
        self.file()
        field = self.form["fields"][0]["id"]
        path = f"{self.slip}?correct={field}"
        for words in "门牌号写错了", "桂花苑8栋1单元1202":
            self.ask(path, {**self.ask(path).hidden(), "f.a." + field: words})
            expect(self.open("requests"), ">1月12日补充：" + words + "；")

    def a_reply_ends_the_promise_of_one(self):
        self.assertIn(PROMISE, self.ask(self.slip).text)
        ticket = self.hub.rows("SELECT ticket FROM request")[0]["ticket"]
        submit(self.client, self.open("matter/" + ticket), "回复居民",
               {"move": "reply", "text": "请补充租房合同照片"})
        page = self.ask(self.slip).text
        self.assertEqual(("回话了" in page, "最晚" in page, PROMISE in page), (True, True, False))

    def a_request_that_is_over_promises_nothing(self):
        self.file()
        page = self.ask(self.slip)
        self.assertIn(PROMISE, page.text)
        self.ask(self.slip, {**page.hidden(), "move": "withdraw"})
        page = self.ask(self.slip).text
        self.assertEqual(("撤回" in page, "最晚" in page, PROMISE in page), (True, False, False))

    def a_course_is_listed_with_its_last_day(self):
        self.add({"name": "寒假班", "repeat.dates": "1月25日到29日"})
        expect(self.open("ledger/phone-pages"), "1月25日 周一 9:30–11:00 … 1月29日 周五 9:30–11:00")

    def a_weekly_event_begins_after_the_holidays(self):
        event = self.add({"name": "春季班", "repeat.every": "week", "repeat.weekdays.mon": "1",
                          "repeat.from": "2027-02-06", "repeat.until": "2027-03-31"})
        self.assertIn("，2月15日起", self.ask(f"/S/{self.own.id}/activities/{event['id']}").text)

    def a_foreigner_has_a_day_from_moving_in(self):
        pages = [str(body) for body in self.read_objects().values() if "留宿的人" in str(body)]
        self.assertEqual(len(pages), 2)
        for page in pages:
            self.assertRegex(page, "(入住|住下)后 24 小时内")
            self.assertIn("24 hours of moving in", page)

    def test_a_centre(self):
        self.begin(stations.CENTRE)
        self.own.start_kiosk().stop()
        self.the_form_is_listed_under_its_category()
        self.the_title_leads_with_a_correction()
        self.a_reply_ends_the_promise_of_one()
        self.a_request_that_is_over_promises_nothing()
        self.a_course_is_listed_with_its_last_day()
        self.a_weekly_event_begins_after_the_holidays()
        self.a_foreigner_has_a_day_from_moving_in()

    def test_without_phones_the_form_begins_unticked(self):
        test_programmes.StationTest.begin(self, stations.CENTRE)
        self.assertFalse(read_form(self.open(NEW), EDITOR)[1].get("f.by_phone"))


if __name__ == "__main__":
    ending.main()
