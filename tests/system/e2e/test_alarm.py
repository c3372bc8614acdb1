"""An alarm at 23:00, from a finger on the kiosk to a robot and a phone, and back to the kiosk.

With YIZHAN_TIMES=1 it prints how long the messages and the screens took.
"""

import os
import re
import shutil
import signal
import time
import urllib.parse
import urllib.request

import ending
from clocks import MORNING
from paths import CONTENT
from stage import PATIENCE_S, StageTest

from messaging_server import MessagingServer

DUTY_PHONE, MANAGER_PHONE = "13800000001", "13800000002"
PUBLIC_URL = "https://hub.example"
ROTA = f"""duties:
  - id: night
    name: {{zh: 刘姐, en: Ms Liu}}
    phone: {DUTY_PHONE}
    weekdays: [tue]
    starts: 20:00
    ends: 06:00
    overnight: true
"""


def report(what, seconds):
    if os.environ.get("YIZHAN_TIMES"):
        print(f"{what}: {seconds:.2f} s")


class AlarmTest(StageTest):
    begins = MORNING.replace(hour=23)
    wakes = True

    def setUp(self):
        content = shutil.copytree(CONTENT, os.path.join(self.stage.folder, "content"))
        with open(os.path.join(content, "demo", "duties.yaml"), "w", encoding="utf-8") as file:
            file.write(ROTA)
        self.server = self.enterContext(MessagingServer(now=self.stage.clocks.now))
        self.robot, self.phones = self.server.add("dingtalk"), self.server.add("tencent")
        self.hub = self.stage.start_hub(content=content, public_url=PUBLIC_URL)
        self.hub.ctl("staff", "add", "--id", "liu", "--name", "刘姐", "--role", "officer",
                     "--station", "demo")
        self.hub.ctl("staff", "add", "--id", "zhao", "--name", "赵站长", "--role", "head",
                     "--station", "demo", "--phone", MANAGER_PHONE)
        self.hub.ctl("channel", "add", "--id", "chat", "--kind", "dingtalk",
                     "--url", self.robot.url, "--secret", self.robot.secret)
        self.hub.ctl("channel", "add", "--id", "phones", "--kind", "tencent",
                     "--url", self.phones.url, "--secret", self.phones.secret,
                     "--key-id", self.phones.key_id, "--sign-name", self.phones.sign_name,
                     "--app-id", self.phones.app_id, "--voice-app-id", self.phones.voice_app_id,
                     "--templates", "staff_alarm=T1,staff_alarm_call=T2")
        self.kiosk = self.stage.start_kiosk(content=content)

    def tearDown(self):
        self.assertEqual(self.server.faults, [])

    def wait_text(self, words):
        return self.kiosk.wait(lambda tree: words in tree.text(), words)

    def wait_phone(self, way, phone):
        return self.phones.wait_for(1, lambda message: (message.way, message.phone) == (way, phone),
                                    PATIENCE_S)[0]

    def wait_post(self, words):
        return self.robot.wait_for(1, lambda message: words in message.text, PATIENCE_S)[0]

    def press_sos(self):
        """Presses the emergency button, and returns the time at which the touch began."""
        button = self.kiosk.tap("nav.sos").node("sos.call")
        pressed = time.monotonic()
        self.kiosk.display.hand.tap(*button.centre)
        return pressed

    def open_link(self, post, **form):
        """Opens the link in the chat message at the test's hub, instead of at the public address
        that it names."""
        path = re.search(re.escape(PUBLIC_URL) + r"(/\S+)$", post.text, re.IGNORECASE)[1]
        body = urllib.parse.urlencode(form).encode() if form else None
        with urllib.request.urlopen(self.hub.url + path, body, PATIENCE_S) as answer:
            return answer.read().decode()

    def test_an_alarm_reaches_a_person(self):
        pressed = self.press_sos()
        post, call = self.wait_post("紧急求助"), self.wait_phone("call", DUTY_PHONE)
        self.wait_text("已通知刘姐")
        report("tap to robot", post.at - pressed)
        report("tap to call", call.at - pressed)
        report("tap to the kiosk's 'sent'", time.monotonic() - pressed)
        self.assertEqual((call.template, call.variables[2]), ("T2", "紧急求助"))
        self.assertEqual(self.wait_phone("text", DUTY_PHONE).template, "T1")
        self.assertEqual({message.phone for message in self.phones.messages}, {DUTY_PHONE})

        self.stage.clocks.pass_s(3 * 60)
        post = self.wait_post("还没人接")
        self.wait_phone("call", MANAGER_PHONE)

        self.assertIn("接单：点链接", post.text)
        self.assertIn("我去", self.open_link(post))
        self.assertIsNone(self.hub.report("alarm")[0]["taken_at"], "opening it changes nothing")
        self.kiosk.wait_online()
        taken = time.monotonic()
        self.open_link(post, member="liu")
        self.wait_text("刘姐马上来")
        report("link to the kiosk's 'coming'", time.monotonic() - taken)
        self.assertIn("刘姐", self.wait_post("有人接了").text)

        # Ten minutes pass, and no staff member signs in to confirm having taken the alarm by its
        # link.
        self.stage.clocks.pass_s(10 * 60)
        self.wait_post("一直没有登录确认")
        self.kiosk.wait(lambda tree: "马上来" not in tree.text(), "the promise to be taken back")

    def test_an_update_waits_for_the_alarm(self):
        untouched = self.stage.start_kiosk(content=self.hub.content)
        self.press_sos()
        post = self.wait_post("紧急求助")
        untouched.wait(lambda tree: "有险情" in tree.text(), "the alarm")
        untouched.process.send_signal(signal.SIGHUP)
        untouched.wait_log("will exit as soon as it is not in use")
        time.sleep(1)
        untouched.settled()
        self.assertIsNone(untouched.process.poll())
        self.open_link(post, member="liu")
        self.assertEqual(untouched.process.wait(PATIENCE_S), 0)

    def test_an_alarm_without_a_network(self):
        self.hub.stop()
        self.kiosk.wait(lambda tree: tree.link["state"] == "offline", "the link to be down")
        last = self.hub.rows("SELECT max(n) AS n FROM op")[0]["n"]
        # This call for staff and its withdrawal are queued before the alarm.
        self.kiosk.tap("nav.call")
        self.kiosk.end_visit()
        self.press_sos()
        self.assertNotIn("已通知", self.wait_text("没有网络").text())
        self.stage.clocks.pass_s(5 * 60)

        self.hub.start()
        back = time.monotonic()
        post = self.wait_post("紧急求助")
        report("hub's return to robot", post.at - back)
        self.assertRegex(post.text, r"23:0\d 就发出了")
        self.wait_phone("call", DUTY_PHONE)
        self.wait_text("已通知刘姐")
        self.kiosk.wait_handed_over()
        kinds = [row["kind"] for row in self.hub.rows(
            "SELECT kind FROM op WHERE n > ? AND kind IN('alarm_ahead', 'call_off', 'sos')"
            " ORDER BY n", last)]
        self.assertEqual(kinds, ["alarm_ahead", "call_off", "sos"])
        self.assertEqual(len(self.hub.rows(
            "SELECT 1 FROM notification WHERE way = 'post' AND topic <> 'health'")), 1)


if __name__ == "__main__":
    ending.main()
