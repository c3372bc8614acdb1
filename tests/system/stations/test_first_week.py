"""What a new station says must fit its hours and its manager's answers, also after changes."""

import dataclasses
import datetime
import unittest

import stations
from test_programmes import StationTest

from clocks import BEIJING  # the modules above have put these folders on the path
from stage import wait_until
from system.upgrade.users import expect, submit, text

SHUT = "超出了开门时间"


class FirstWeek(StationTest):
    def check_loan(self, day, hour, says):
        moment = datetime.datetime(2027, 1, day, hour, 10, tzinfo=BEIJING)
        self.stage.clocks.pass_s(self.stage.clocks.seconds_until(moment))
        self.kiosk = self.own.start_kiosk()
        self.assertRegex(self.tap("menu.lend", "雨伞").text(), says)
        self.tap("submit")
        self.assertRegex(self.kiosk.wait_handed_over().text(), says)
        self.kiosk.stop()

    def test_a_loan_is_due_while_the_door_is_open(self):
        self.begin(stations.CENTRE)
        self.check_loan(14, 10, "明天 10:30")
        self.check_loan(15, 10, "1月18日.*17:30")
        dues = [datetime.datetime.fromtimestamp(row["due_at"], BEIJING).strftime("%d %H:%M")
                for row in self.hub.rows("SELECT due_at FROM loan ORDER BY due_at")]
        self.assertEqual(dues, ["15 10:30", "18 17:30"])

    def test_the_review_names_events_behind_a_shut_door(self):
        self.begin(stations.CENTRE)
        review = submit(self.client, self.open("hours"), "f.mon.open",
                        {"f.tue.open": "", "f.tue.staffed": ""})
        self.assertNotIn("微课堂", text(expect(review, SHUT + "：法律咨询日（1月19日 周二）")))
        self.manager.publish(review)
        for hours, is_shut in (("17:00-18:00", True), ("16:30-17:30", False)):
            review = submit(self.client, self.open("programmes/series.micro-class"),
                            'class="change"', {"f.series.micro-class.hours": hours})
            self.assertEqual(SHUT in text(expect(review, "本次改动")), is_shut)

    def test_the_wizard_marks_an_event_behind_a_shut_door(self):
        own = stations.start_empty_hub(self.stage)
        client, centre = stations.Client(own.hub.port), stations.CENTRE
        client.sign_in(own.manager)
        page = client.get("/counter/setup")
        for move, step in (("next", {"kind": centre.kind, **centre.station}),
                           ("next", centre.hours),
                           ("find", {**centre.programmes, "series.micro-class.days": "sun"})):
            page = submit(client, page, 'value="next"',
                          {"move": move, **{"f." + name: one for name, one in step.items()}})
        expect(page, '微课堂</b><span class="tag yellow">' + SHUT)
        self.assertEqual(text(page).count(SHUT), 1)

    def test_a_report_that_is_added_later_is_handled_like_the_others(self):
        for handling, promise in (("relay", "1 个工作日内转告"), ("by_day", "工作时间 1 小时内有人来"),
                                  ("any_hour", "30 分钟内有人来")):
            self.begin(dataclasses.replace(
                stations.CENTRE, programmes={"handling": handling, "take.requests.flood": None}))
            expect(self.open("programmes/requests.flood"), promise)

    def test_the_rest_stop(self):
        self.begin(stations.REST_STOP)
        expect(self.open("setup/done"), "打印标签")
        for key in ("requests.steward-call", "teams.dance-group", "teams.opera-group",
                    "pages.residence", "pages.old-age"):
            self.start(key)
        self.assertNotIn("本站改过", text(expect(self.open("content"), "值班时间 2 小时内")))
        self.manager.edit_form(self.own.id + "-steward-call", {"f.line": "有事就说"})
        expect(self.open("content"), "本站改过")

        kiosk = self.own.start_kiosk()
        known = "FROM meta WHERE key LIKE 'content_keys.%'"
        wait_until(lambda: self.hub.rows("SELECT 1 " + known), "the kiosk's report")
        kiosk.stop()
        self.assertNotIn("版本旧", text(expect(self.client.get("/counter"), "1 号机")))
        self.hub.stop()
        self.hub.execute("DELETE " + known)
        self.hub.start()
        expect(self.client.sign_in(self.own.manager), "版本旧")


if __name__ == "__main__":
    unittest.main()
