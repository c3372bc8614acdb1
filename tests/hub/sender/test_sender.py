"""A real hub sends to servers that check its requests, and that refuse, hang and talk nonsense."""

import os
import pathlib
import re
import subprocess
import tempfile

import ending
from idle import wait_quiet
from messaging_server import (
    ACCEPT, CUT_OFF, DROP, GARBAGE, HANG, KINDS, NOT_PICKED_UP, UNDELIVERED, Http, MessagingServer,
    Refuse)
from paths import BIN
from stage import PATIENCE_S, StageTest, wait_until

# The options of yizhanctl channel add, which are named like the attributes of a test account.
OPTIONS = {"wecom": "url", "aliyun": "url secret key-id sign-name",
           "tencent": "url secret key-id sign-name app-id voice-app-id"}


def is_alarm(message):
    return "紧急求助" in message.text


class SenderTest(StageTest):
    def setUp(self):
        self.server = self.enterContext(MessagingServer(now=self.stage.clocks.now))
        self.hub = self.stage.start_hub()

    def tearDown(self):
        self.assertEqual(self.hub.stop(), 0)
        self.assertEqual(self.server.faults, [])
        log = pathlib.Path(self.hub.log).read_text(encoding="utf-8")
        for account in self.server.accounts.values():
            for secret in filter(None, (account.secret, account.path, "13800138000")):
                self.assertNotIn(secret, log)

    def add(self, kind, name=None, **settings):
        account = self.server.add(kind, **settings)
        options = [word for option in OPTIONS.get(kind, "url secret").split()
                   for word in ("--" + option, getattr(account, option.replace("-", "_")))]
        if kind in ("aliyun", "tencent"):
            options += ["--templates", "staff_alarm=T1,staff_alarm_call=T2"]
        self.hub.ctl("channel", "add", "--id", name or kind, "--kind", kind, *options)
        return account

    def run_program(self, name, *arguments):
        subprocess.run([os.path.join(BIN, name), *map(str, arguments)], check=True,
                       timeout=PATIENCE_S, stdout=subprocess.DEVNULL)

    def queue(self, ref, priority="routine", way="post", count=1):
        self.run_program("queue_messages", self.hub.db, priority, way, count, ref)

    def visit(self, count, words):
        folder = tempfile.mkdtemp(dir=self.stage.folder)
        self.run_program("counter-visitor", folder, self.hub.port, self.hub.enrol(), count, words)

    def press_sos(self):
        self.visit(0, "sos")

    def outbox(self, ref):
        """Returns {channel: "STATE CODE"} for the notifications with this ref: each one's delivery
        state and the provider's result code."""
        rows = self.hub.rows("SELECT channel, state, code FROM notification WHERE ref = ?", ref)
        return {row["channel"]: f"{row['state']} {row['code']}".strip() for row in rows}

    def expect(self, ref, **expected):
        try:
            wait_until(lambda: self.outbox(ref) == expected, "the outbox")
        except TimeoutError:
            self.assertEqual(self.outbox(ref), expected)

    def metric(self, name):
        return int(re.search(rf"^yizhan_{re.escape(name)} (\d+)$", self.hub.get("/metrics")[1],
                             re.MULTILINE)[1])

    def pass_time(self, seconds):
        """Advances the clock and runs a yizhanctl command, which wakes the hub so that it sees the
        new time."""
        self.stage.clocks.pass_s(seconds)
        self.hub.enrol()

    def has_loaded_curl(self):
        return "libcurl" in pathlib.Path(f"/proc/{self.hub.process.pid}/maps").read_text()

    def test_all_six_kinds_deliver_and_then_the_hub_is_idle(self):
        self.assertFalse(self.has_loaded_curl())
        posts = [self.add(kind) for kind in KINDS[:4]]
        self.queue("post")
        self.expect("post", wecom="sent", dingtalk="sent", feishu="sent", webhook="sent")
        self.assertEqual([[m.text for m in account.tries] for account in posts], [["post 0"]] * 4)
        self.assertTrue(self.has_loaded_curl())
        for kind, variables in (("aliyun", {"station": "驿站", "time": "23:01", "what": "求助"}),
                                ("tencent", ["驿站", "23:01", "求助"])):
            provider = self.add(kind)
            for way in "text", "call":
                self.queue(kind + way, "alarm", way)
                self.expect(kind + way, **{kind: "sent"})
            self.assertEqual([(m.way, m.phone, m.template, m.variables) for m in provider.tries],
                             [("text", "13800138000", "T1", variables),
                              ("call", "13800138000", "T2", variables)])
            self.hub.ctl("channel", "remove", kind)
            self.pass_time(66)  # One phone gets only one call a minute.
        self.assertEqual(self.metric('message_tries_total{kind="tencent",outcome="sent"}'), 2)
        if self.hub.has_journal:  # On PostgreSQL an idle leader still renews its lease.
            wait_quiet(self.hub.process.pid, 1.5, PATIENCE_S)

    def test_a_call_fits_the_template_that_is_registered(self):
        old, short = "${station}在${time}有紧急情况，${what}。", "${station}有紧急情况，${what}。"
        provider = self.server.add("aliyun", caller="057188000001")
        provider.register("T1", "call", old)
        provider.register("T2", "call", short)
        self.hub.ctl("channel", "add", "--id", "calls", "--kind", "aliyun", "--url", provider.url,
                     "--key-id", provider.key_id, "--secret", provider.secret,
                     "--sign-name", provider.sign_name, "--caller", provider.caller)
        for count, templates in enumerate(("staff_alarm_call=T1", "staff_alarm_short_call=T2",
                                           "staff_alarm_call="), 1):
            self.hub.ctl("channel", "set", "calls", "--templates", templates)
            self.queue(f"call-{count}", "alarm", "call")
            self.expect(f"call-{count}", calls="sent")
            self.pass_time(66)  # One phone gets only one call a minute.
        self.assertEqual([message.words for message in provider.messages],
                         ["驿站在23:01有紧急情况，求助。"] + ["驿站有紧急情况，求助。"] * 2)

    def test_urgent_calls_leave_two_of_five_for_alarms(self):
        provider = self.add("aliyun", record_seconds=30)
        provider.call_states["13800138000"] = NOT_PICKED_UP
        for ref in "first", "second", "third":
            self.queue(ref, "urgent", "call")
            self.expect(ref, aliyun="sent")
            self.pass_time(71)
            self.expect(ref, aliyun="failed unanswered")
        self.hub.kill9()
        self.hub.start()
        self.queue("fourth", "urgent", "call")
        self.expect("fourth", aliyun="queued reserved")
        provider.call_states.clear()
        for ref in "fire", "smoke":
            self.queue(ref, "alarm", "call")
            self.expect(ref, aliyun="sent")
            self.pass_time(71)
            self.expect(ref, aliyun="sent answered")
        self.assertEqual((len(provider.messages), provider.limited), (5, []))
        self.queue("gas", "alarm", "call")
        self.expect("gas", aliyun="queued isv.BUSINESS_LIMIT_CONTROL")

    def expect_in_time(self, ref, seconds, **expected):
        """Lets the seconds pass and then checks the notification's states. The clock advances in
        steps of 45 s, so that the hub can make each of its status queries to the provider."""
        for _ in range(0, seconds, 45):
            self.pass_time(45)
            now = self.server.seconds()
            wait_until(lambda: not self.hub.rows(
                "SELECT 1 FROM notification WHERE ask_at BETWEEN 1 AND ?", int(now)), "a question")
        self.expect(ref, **expected)

    def test_a_call_s_record_comes_minutes_later(self):
        provider = self.add("aliyun")
        for state, code in ("502", "not_connected"), (CUT_OFF, "dead_number"):
            provider.call_states["13800138000"] = state
            self.queue(code, "alarm", "call")
            self.expect(code, aliyun="sent")
            self.expect_in_time(code, 180, aliyun="sent")
            self.expect_in_time(code, 135, aliyun="failed " + code)
        self.assertEqual(len(provider.tries), 2)

    def test_the_providers_are_asked_about_texts(self):
        for kind, right in (("aliyun", "dysms:QuerySendDetails"),
                            ("tencent", "sms:PullSmsSendStatusByPhoneNumber")):
            provider = self.add(kind, phone_limits=[])
            for ref, outcome in (("a", "sent delivered"), ("b", "failed undelivered"),
                                 ("c", "sent cannot_ask")):
                provider.text_states = {"13800138000": UNDELIVERED} if ref == "b" else {}
                provider.rights -= {right} if ref == "c" else set()
                self.queue(kind + ref, "alarm", "text")
                self.expect(kind + ref, **{kind: "sent"})
                self.expect_in_time(kind + ref, 45, **{kind: outcome})
            self.assertEqual(self.hub.rows("SELECT id FROM notification WHERE ask_at > 0"), [])
            self.assertEqual((len(provider.tries), len(provider.questions)), (3, 3))
            self.assertIn("Give the key the right " + right, self.hub.ctl("status"))
            self.assertEqual(self.metric(f'channel_failing{{channel="{kind}",kind="{kind}"}}'), 0)
            self.hub.ctl("channel", "remove", kind)

    def test_tencent_calls_once_in_a_night(self):
        self.pass_time(13 * 3600)
        provider = self.add("tencent")
        self.queue("leak", "urgent", "call")
        self.expect("leak", tencent="queued reserved")
        self.queue("fire", "alarm", "call")
        self.expect("fire", tencent="sent")
        self.pass_time(3600)
        self.queue("gas", "alarm", "call")
        self.expect("gas", tencent="queued LimitExceeded.DeliveryFrequencyLimit")
        self.assertEqual(len(provider.messages), 1)

    def test_robots_mention_the_group_only_for_an_alarm(self):
        robots = [self.add(kind) for kind in ("wecom", "dingtalk", "feishu")]
        self.queue("news")
        self.queue("alarm", "alarm")
        for robot in robots:
            self.assertEqual({m.text: m.mentions_all for m in robot.wait_for(2)},
                             {"news 0": False, "alarm 0": True})

    def test_each_kind_of_bad_answer(self):
        scripts = {"busy": ("dingtalk", Refuse(-1)), "throttled": ("wecom", Refuse(45009)),
                   "rejected": ("feishu", Refuse(9499, 400)), "broken": ("wecom", Refuse(93000)),
                   "gone": ("webhook", Http(410)), "garbled": ("dingtalk", GARBAGE),
                   "dropped": ("webhook", DROP)}
        accounts = {name: self.add(kind, name, usual=answer)
                    for name, (kind, answer) in scripts.items()}
        self.queue("news")
        final = {"rejected": "failed 9499", "broken": "failed 93000", "gone": "failed http_410",
                 "garbled": "unknown garbage"}
        self.expect("news", busy="queued -1", throttled="queued 45009",
                    dropped="queued connection_lost", **final)
        self.assertEqual(self.metric('channel_failing{channel="broken",kind="wecom"}'), 1)
        self.assertEqual(self.metric('channel_failing{channel="rejected",kind="feishu"}'), 0)
        for account in accounts.values():
            account.usual = ACCEPT
        self.pass_time(200)
        self.expect("news", busy="sent", throttled="sent", dropped="sent", **final)
        self.assertEqual({len(accounts[name].tries) for name in final}, {1})
        self.assertEqual(len({message.id for message in accounts["dropped"].tries}), 1)

    def test_a_hanging_service_holds_up_nothing_and_survives_restarts(self):
        dead, robot = self.add("webhook", usual=HANG), self.add("wecom")
        self.queue("first")
        dead.wait_for(1)
        wait_until(lambda: self.outbox("first")["wecom"] == "sent", "the robot's answer")
        self.press_sos()
        robot.wait_for(1, is_alarm)
        dead.wait_for(1, is_alarm)
        self.stage.clocks.pass_s(20)
        self.queue("second")
        wait_until(lambda: self.metric('message_tries_total{kind="webhook",outcome="unknown"}'),
                   "the time-out")
        self.pass_time(10)
        dead.wait_for(2, is_alarm)

        self.assertEqual(self.hub.stop(), 0)
        self.assertEqual(self.hub.rows("SELECT id FROM notification WHERE state = 'sending'"), [])
        count = len(dead.wait_for(2, is_alarm))
        self.stage.clocks.pass_s(30)
        self.hub.start()
        dead.wait_for(count + 1, is_alarm)

        self.hub.kill9()
        dead.usual = ACCEPT
        self.hub.start()
        wait_until(lambda: not self.hub.rows("SELECT id FROM notification WHERE state = 'sending'"),
                   "the recovery")
        self.pass_time(1000)
        self.expect("first", wecom="sent", webhook="sent")
        self.assertEqual([m.text for m in robot.messages].count("first 0"), 1)

    def test_routine_news_leaves_room_for_an_alarm(self):
        accounts = [self.add(kind) for kind in KINDS[:4]]
        self.queue("flood", count=300)
        for account, count in zip(accounts, (8, 8, 3, 12)):
            account.wait_for(count)
        self.press_sos()
        for account in accounts:
            account.wait_for(1, is_alarm)
            # The alarm was sent without waiting for the other queued messages or for the next
            # minute.
            self.assertLess([is_alarm(m) for m in account.messages].index(True),
                            20 if account.kind in ("wecom", "dingtalk") else 300)

    def test_many_urgent_requests_leave_room_for_an_alarm(self):
        robot = self.add("dingtalk")
        self.visit(150, "积水")
        self.assertGreater(len(self.hub.rows(
            "SELECT id FROM notification WHERE type = 'request.raised'")), 20)
        robot.wait_for(10)
        self.press_sos()
        robot.wait_for(1, is_alarm)
        self.assertLess([is_alarm(message) for message in robot.messages].index(True), 20)


if __name__ == "__main__":
    ending.main()
