"""`test_planned.py FOLDER`: checks that what was open or planned at a hub of release 8f451ba1 or
later goes on with today's programs. make_8f451ba1.py describes the data."""

import datetime
import re

from kept import FACTS, KeptTest

import ending
from stage import wait_until
from system.upgrade.updating import Manager, read_content
from system.upgrade.users import call_api, expect, sign_in, submit, text

LEDGER = "/counter/ledger/"
ELDERS = FACTS["elders"]
IS_SHUT_ON_FRIDAY = "called_off" in FACTS["later"][0]
CARE_LADDERS = "SELECT ref, began_at FROM ladder WHERE topic = 'care' ORDER BY ref"
ALERTS = {"silent": "设备很久没测到动静", "not_called": "还没报平安", "no_reply": "电话没人接",
          "curtain": "窗帘两天没拉开", "door": "没开门", "reported": "没开门", "whistle": "已经吹哨"}
# This resident's last care entry announces an absence, and her alert is still open.
if "turns" in FACTS["later"][0]:
    ALERTS["door"] = "12月20日出门.*到现在还没联系上"


def read_words(page):
    return re.sub(r"(<[^>]*>|\s)+", " ", text(page))


class PlannedTest(KeptTest):
    def test_it_goes_on(self):
        self.hub = self.bring_hub()
        ladders = self.hub.rows(CARE_LADDERS)
        self.hub.start()
        self.manager = sign_in(self.hub, *FACTS["manager"])
        self.every_care_alert_is_open()
        self.the_whistle_goes_on()
        self.assertTrue(ladders)
        # The upgrade must not have restarted the escalation of any care alert.
        self.assertEqual(self.hub.rows(CARE_LADDERS), ladders)
        self.the_cases_that_do_not_ring_are_ended()
        self.the_transfer_is_accepted()
        self.saved_cards_fill_in_an_errand()
        for work in FACTS["later"]:
            manager = Manager(self.hub, work["station_manager"], work["station"])
            self.the_rota_is_kept(manager)
            self.the_planned_hours_are_foreseen(manager, work["planned_day"])
            self.the_stopped_programme_starts_again(manager)
        self.planned_changes_begin_on_their_day()
        self.promised_times_are_kept()
        self.assertEqual(self.hub.stop(), 0)
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def check_listed(self, path, **said):
        """Checks that, on the staff page at `path`, each resident named in `said` is followed by
        the given words before the next resident's name."""
        names = "|".join(elder["name"] for elder in ELDERS.values())
        page = read_words(self.manager.get(LEDGER + path))
        for elder, words in said.items():
            self.assertRegex(page, f"{ELDERS[elder]['name']}((?!{names}|□).)*{words}")

    def every_care_alert_is_open(self):
        self.check_listed("care/alerts", **ALERTS)
        self.check_listed("response/who", cold="没联系上", hospital="住院")
        self.assertRegex(read_words(self.manager.get("/counter/matter/" + FACTS["door_report"])),
                         "没开门.*蒋大姐报 待接单")

    def the_whistle_goes_on(self):
        page = expect(self.manager.get(LEDGER + "alarm/one/" + FACTS["whistle"]), "孙站长在路上")
        submit(self.manager, expect(page, ELDERS["whistle"]["name"]), 'value="alarm.arrive"',
               {"part": "alarm.arrive"})
        self.assertTrue(self.hub.report("alarm", id=FACTS["whistle"])[0]["arrived_at"])

    def the_cases_that_do_not_ring_are_ended(self):
        linked = {"reported": "/counter/matter/" + FACTS["door_report"],
                  "whistle": LEDGER + "alarm/one/" + FACTS["whistle"]}
        for path in linked.values():
            expect(self.manager.get(path), "到现在还没联系上")
        for elder in "door", "reported", "whistle", "cold":
            page = self.manager.get(LEDGER + "care/enter/" + ELDERS[elder]["id"])
            submit(self.manager, expect(page, linked.get(elder, "见到了")), 'value="result.seen"',
                   {"part": "result.seen"})
        for path in linked.values():
            expect(self.manager.get(path), "情况已经有记录了")
        self.check_listed("response/who", cold="已联系上")

    def the_transfer_is_accepted(self):
        founder, elder = sign_in(self.hub, *FACTS["founder"]), ELDERS["moving"]
        expect(founder.get(LEDGER + "moves/in/%s?station=riverside" % elder["id"]), "女儿家")
        page = submit(founder, founder.get(LEDGER + "moves/accept/" + elder["id"]),
                      'value="move.save"', {"part": "move.save", "f.building": "2"})
        expect(expect(page, "已接收"), elder["name"])

    def saved_cards_fill_in_an_errand(self):
        kiosk = self.bring_kiosk(self.hub).start()
        kiosk.wait_handed_over()
        for phone, code in FACTS["saved_cards"].items():
            kiosk.scan_until(code, lambda tree: tree.has("again.errand-shop"))
            for what in "again.errand-shop", "field.when.morning", "sharing.yes", "submit":
                tree = kiosk.tap(what)
            ticket = tree.of_role("qr")[0].value.rsplit("/T/", 1)[1].split(".")[0]
            kiosk.end_visit()
            kiosk.wait_handed_over()
            personal = call_api(self.hub, FACTS["api_key"], "/requests/%s/personal" % ticket)
            self.assertEqual(personal["contact"]["phone"], phone)
            self.assertIn("301 室", str(personal))
        kiosk.stop()

    def the_rota_is_kept(self, manager):
        hours = "14:00–17:00 不开门 8:30–14:00 17:00–17:30" if IS_SHUT_ON_FRIDAY else "8:30–17:30"
        for monday, friday in ("2026-11-23", hours + " 小杜"), ("2026-11-30", "8:30–17:30 许站长"):
            self.assertRegex(read_words(manager.client.get(LEDGER + "rota/" + monday)),
                             "17:30–次日 8:30 小杜 13900001111 .*周四 8:30–17:30 许站长 "
                             ".*夜间电话.*周五 " + friday)

    def the_planned_hours_are_foreseen(self, manager, day):
        monday = datetime.date.fromisoformat(day) + datetime.timedelta(7)
        wait_until(lambda: "10:00–16:00" in text(manager.client.get(f"{LEDGER}rota/{monday}")),
                   "the planned hours on the rota")
        today = text(expect(manager.client.get("/counter"), "<h1>今天"))
        self.assertEqual("这些班，人在站里吗" in today, FACTS["commit"] == "8f451ba1")

    def the_stopped_programme_starts_again(self, manager):
        name = f"lendable/{manager.station}-umbrellas"
        self.assertNotIn(name, set(read_content(self.hub)))
        page = manager.client.get("/counter/programmes/lendables.umbrellas")
        manager.publish(submit(manager.client, page, 'class="adopt"'))
        self.assertEqual(read_content(self.hub)[name]["count"], 10)

    def planned_changes_begin_on_their_day(self):
        def read_hours():
            content = read_content(self.hub)
            return {(content["station/" + work["station"]]["week"]["mon"]["staffed"],
                     content["series/%s-micro-class" % work["station"]]["starts"])
                    for work in FACTS["later"]}

        self.assertEqual(read_hours(), {("8:30-17:30", "15:00")})
        day = datetime.datetime.fromisoformat(FACTS["later"][0]["planned_day"] + "T09:00+08:00")
        self.stage.clocks.pass_s(self.stage.clocks.seconds_until(day))
        self.hub.wake()
        wait_until(lambda: read_hours() == {("10:00-16:00", "15:30")}, "the planned hours")

    def promised_times_are_kept(self):
        loan, = self.hub.report("loan", ticket=FACTS["loan"])
        self.assertEqual(loan["due_at"], "2026-11-27T23:59:00+08:00")
        for work in FACTS["later"]:
            request, = self.hub.report("request", ticket=work["message"])
            booking, = self.hub.report("booking", ticket=work["booking"])
            self.assertEqual((request["due_at"], booking["starts_at"], booking["state"]),
                             ("2026-11-25T17:00:00+08:00", "2026-12-04T15:30:00+08:00", "booked"))


if __name__ == "__main__":
    ending.main()
