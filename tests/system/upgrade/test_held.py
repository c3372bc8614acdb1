"""`test_held.py FOLDER`: checks that the keys, links and other things that people and systems hold
from an old release still work with today's hub. Release 78d5200c is the first recorded with API
keys, posters, sensors, messaging channels and content made on the web."""

import base64
import fcntl
import hashlib
import json
import pathlib
import re
import urllib.error

from kept import FACTS, HAS_PLAIN_TEXTS, KeptTest

import ending
from messaging_server import sign_webhook
from plain_client import Client
from stage import PATIENCE_S, wait_until
from system.upgrade.users import (
    HUB_OPTIONS, call_api, digest, expect, make_report, publish, push, read_form,
    report_by_poster, serve_channels, submit, text)

WEB_MADE = FACTS["web_made"]


class HeldTest(KeptTest):
    def start_hub(self):
        """Starts the hub, with its monotonic clock also continuing from the recording. Logins
        expire by that clock if the machine has not been restarted since."""
        clocks = self.stage.clocks
        passed_s = FACTS["rising_s"] + 60 - clocks.rising_now()
        clocks.pass_s(passed_s, -passed_s)
        self.hub = self.bring_hub(options=HUB_OPTIONS).start()

    def tearDown(self):
        self.assertEqual(self.hub.stop(), 0)

    def open_browser(self, cookies):
        client = Client(self.hub.port)
        client.cookies.update(cookies)
        return client

    def count(self, table):
        return self.hub.rows("SELECT count(*) AS n FROM " + table)[0]["n"]


class LinksTest(HeldTest):
    def test_links_logins_and_content(self):
        self.start_hub()
        self.phone = Client(self.hub.port)
        self.manager = self.open_browser(FACTS["browser_cookies"])
        self.the_login_and_its_draft_go_on()
        self.the_linked_phone_needs_only_the_pin()
        self.photos_and_notes_open()
        self.the_poster_takes_a_report()
        self.web_made_content_is_edited()
        self.web_made_content_is_offered()

    def the_login_and_its_draft_go_on(self):
        today = expect(self.manager.get("/counter"), 'data-member="sun"')
        draft = self.manager.get(next(link for link in today.links if "errand-shop?tab=" in link))
        self.assertEqual(read_form(draft, "f.a.goods")[1]["f.a.goods.o.salt"], "1")

    def the_linked_phone_needs_only_the_pin(self):
        phone = self.open_browser(FACTS["phone_cookies"])
        page = submit(phone, phone.get("/counter"), 'action="/counter/out"')
        self.assertNotIn('name="badge"', text(page))
        expect(submit(phone, page, 'name="pin"', {"pin": FACTS["manager"][1]}), 'data-member="sun"')

    def photos_and_notes_open(self):
        for link, photos in FACTS["photos"].items():
            self.assertEqual({path: digest(self.manager.get(path)) for path in photos}, photos)
            ticket = link.removeprefix("/T/").split(".")[0]
            expect(self.manager.get("/counter/matter/" + ticket), FACTS["note"])
            page = text(expect(self.phone.get(link), FACTS["reply"]))
            self.assertNotIn(FACTS["note"], page)
            shown = {digest(self.phone.get(path))
                     for path in re.findall(r'<img [^>]*src="[^"]*?(/T/[^"]*)"', page)}
            self.assertTrue(shown)
            self.assertLessEqual(shown, set(photos.values()))

    def the_poster_takes_a_report(self):
        self.assertEqual(self.phone.get(FACTS["revoked_poster"]).status, 410)
        before = self.count("request")
        expect(self.phone.get(report_by_poster(self.hub, FACTS["poster"], {})), "收到了")
        self.assertEqual(self.count("request"), before + 1)

    def web_made_content_is_edited(self):
        """Saving a form changes the one field that was typed into, and nothing else."""
        def read(made):
            row, = self.hub.rows("SELECT body FROM content WHERE id = ?", made)
            return json.loads(row["body"])

        path, recorded = FACTS["picture"]
        self.assertEqual(digest(self.manager.get(path)), recorded)
        for kind, made in WEB_MADE.items():
            before = read(made)
            page = self.manager.get("/counter/content/%s/edit/%s" % (kind, made))
            publish(self.manager, page, {"f.name": "新" + before["name"]})
            self.assertEqual(read(made), {**before, "name": "新" + before["name"]})

    def web_made_content_is_offered(self):
        expect(self.phone.get("/S/demo/activities?day=2026-11-27"), "新手机课堂")
        kiosk = self.bring_kiosk(self.hub).start()
        kiosk.wait_handed_over()
        for kind, words in (("series", "新手机课堂"), ("request", "新借轮椅"), ("page", "新办卡")):
            def visit():
                """Each try is a new visit, because a visit keeps the content with which it
                began."""
                shown = kiosk.tap("menu." + WEB_MADE[kind]).text()
                kiosk.end_visit()
                return words in shown
            wait_until(visit, words)


class RegisterTest(KeptTest):
    def test_the_kiosk_encrypts_its_register_without_a_hub(self):
        kiosk = self.bring_kiosk(self.bring_hub())

        def find_files_with_households():
            return [path.name for path in pathlib.Path(kiosk.data).rglob("*")
                    if path.is_file() and b'"household":' in path.read_bytes()]

        self.assertEqual(bool(find_files_with_households()), HAS_PLAIN_TEXTS)
        kiosk.start()
        self.assertEqual(find_files_with_households(), [])
        self.sign_in(kiosk, *FACTS["manager"])
        kiosk.wait(lambda tree: tree.has("care.alerts"), "a care alert")
        self.assertRegex(kiosk.tap("care.alerts").text(), r"居民 \d+")
        self.assertEqual(find_files_with_households(), [])


class MessagesTest(HeldTest):
    channels_lock = fcntl.LOCK_EX

    def test_keys_sensors_and_channels(self):
        server = self.enterContext(serve_channels(self.stage.clocks))
        self.accounts = {kind: server.add(kind, **settings)
                         for kind, settings in FACTS["channels"].items()}
        self.start_hub()
        self.the_api_key_works_and_a_resident_gets_a_text()
        self.signed_sources_are_believed()
        self.a_sensor_alarms_every_channel()
        self.assertEqual(server.faults, [])

    def expect_template(self, kind, name, phone, words=""):
        def matches(message):
            return ((message.template, message.phone) == (FACTS["templates"][name], phone)
                    and words in str(message.variables))
        self.accounts[kind].wait_for(1, matches, PATIENCE_S)

    def the_api_key_works_and_a_resident_gets_a_text(self):
        with self.assertRaisesRegex(urllib.error.HTTPError, "401"):
            call_api(self.hub, FACTS["revoked_api_key"], "/requests")
        key, before = FACTS["api_key"], self.count("request")
        for once, call in FACTS["api_calls"].items():
            answer = call_api(self.hub, key, "/requests", call["body"], once)
            self.assertEqual((answer["repeated"], answer["request"]["number"]),
                             (True, call["number"]))
        self.assertEqual(self.count("request"), before)
        call_api(self.hub, key, "/requests", call["body"])
        self.assertEqual(self.count("request"), before + 1)
        call_api(self.hub, key, "/requests/%s/moves" % call["number"], {"move": "take"})
        self.expect_template("aliyun", "request_taken", call["body"]["contact"]["phone"])

    def signed_sources_are_believed(self):
        now = int(self.stage.clocks.now().timestamp())
        source = FACTS["sources"]["onenet"]
        report = json.dumps({"deviceName": "smoke-5", "data": {
            "params": {"smoke_state": {"value": 0, "time": now * 1000}}}})
        signature = hashlib.md5((source["token"] + "abcdefgh" + report).encode()).digest()
        body = {"msg": report, "nonce": "abcdefgh",
                "signature": base64.b64encode(signature).decode()}
        self.assertEqual(push(self.hub, source["path"], json.dumps(body)), "ok")
        source = FACTS["sources"]["json"]
        report = json.dumps({"device": "smoke-4", "time": now, "values": {"smoke_state": 0}})
        headers = {"webhook-id": "m1", "webhook-timestamp": str(now),
                   "webhook-signature": sign_webhook(source["key"], "m1", now, report.encode())}
        self.assertEqual(push(self.hub, source["path"], report, headers), "ok")

    def a_sensor_alarms_every_channel(self):
        """Checks that a new sensor report raises an alarm on every recorded messaging channel. The
        release's last alarm is over, and stays so when the sensor platform repeats its report."""
        path, before = FACTS["sources"]["aep"]["path"], self.count("alarm")
        self.assertEqual(push(self.hub, path, FACTS["alarm_report"]), "ok")
        self.assertEqual(self.count("alarm"), before)
        self.assertEqual(Client(self.hub.port).get(FACTS["alarm_link"]).status, 410)
        report = make_report(self.hub, "smoke-3", smoke_state=1)
        self.assertEqual(push(self.hub, path, report), "ok")
        self.assertEqual(self.count("alarm"), before + 1)
        alarm = self.hub.rows("SELECT alarm FROM sensor_alarm ORDER BY at DESC")[0]["alarm"]
        for kind in "wecom", "dingtalk", "feishu", "webhook":
            self.accounts[kind].wait_for(1, lambda message: alarm in str(message).lower(),
                                         PATIENCE_S)
        self.expect_template("aliyun", "staff_alarm", FACTS["manager_phone"], "烟感报警")
        self.stage.clocks.pass_s(71)  # One phone gets only one call a minute.
        # Tencent serves only the other station, so it is tested with a command. That command also
        # wakes the hub.
        self.hub.ctl("channel", "test", "tencent", "--phone", "13900000003", "--template",
                     "staff_alarm")
        self.expect_template("tencent", "staff_alarm", "13900000003")
        self.expect_template("aliyun", "staff_alarm_call", FACTS["manager_phone"], "烟感报警")


if __name__ == "__main__":
    ending.main()
