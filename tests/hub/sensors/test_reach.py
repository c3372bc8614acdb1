"""At a real hub, a sensor's reports and its silence reach staff by message and on their pages."""

import datetime
import json
import os
import pathlib
import re
import shutil
import urllib.request

from pages import PATIENCE_S, ROOT, wait_until
from plain_client import Client, widen_content
from hub.web.test_intake import MessagingServer, Station, text
from hub.web.test_residents import open_files

import ending

REGISTER = "姓名,现住址,联系电话\n王秀兰,纺机新村3栋2单元501室,13900000002\n"
MOBILE = "13900000001"
SENSORS = "/counter/ledger/sensors"
MARKUP = "<b>&/1"


def press(client, page, part):
    form = next(one for one in page.forms if one.fields.get("part") == [part])
    return client.submit(form, {name: values[0] for name, values in form.fields.items()})


class ReachTest(Station):
    def test_a_week_with_sensors(self):
        self.start_at_night()
        self.attach("smoke-detector", "smoke-1")
        self.attach("door-sensor", "door-1")
        self.a_task_waits_for_a_kiosk()
        self.smoke_calls_the_manager()
        self.an_unattached_alarm_calls_too()
        self.silence_calls_the_manager()
        self.a_revoked_source_is_shown()
        self.hub.ctl("rebuild")
        self.assertEqual(self.hub.rows("SELECT kind FROM op WHERE code <> 'accepted'"), [])
        for message in self.robot.messages + self.provider.messages:
            self.assertNotRegex(str(message), "王秀兰|501室|单元|13900000002")
        self.assertEqual(self.server.faults, [])

    def start_at_night(self):
        clocks = self.stage.clocks
        clocks.set((clocks.now() + datetime.timedelta(days=1)).replace(hour=2))
        content = pathlib.Path(self.stage.folder, "content")
        widen_content(shutil.copytree(pathlib.Path(ROOT, "kiosk-config"), content))
        self.hub = self.stage.start_hub(counter=True, content=str(content))
        self.her, = self.import_residents(REGISTER)
        self.badge = self.hub.ctl("staff", "add", "--id", "sun", "--name", "sun", "--role", "head",
                                  "--station", "demo", "--phone", MOBILE)
        self.manager = Client(self.hub.port)
        self.manager.sign_in(self.badge)
        open_files(self.manager, self.her)
        self.server = self.enterContext(MessagingServer(now=clocks.now))
        self.robot, self.provider = self.server.add("wecom"), self.server.add("aliyun")
        self.hub.ctl("channel", "add", "--id", "chat", "--kind", "wecom", "--station", "demo",
                     "--url", self.robot.url)
        self.hub.ctl("channel", "add", "--id", "calls", "--kind", "aliyun",
                     "--url", self.provider.url, "--secret", self.provider.secret,
                     "--key-id", self.provider.key_id, "--sign-name", self.provider.sign_name,
                     "--templates", "staff_alarm=T1,staff_alarm_call=T2")
        self.path = self.hub.ctl("sensors", "add", "telecom", "--format", "aep",
                                 "--station", "demo").split()[-1]

    def push(self, device, **payload):
        body = {"deviceId": device, "payload": payload,
                "timestamp": int(self.stage.clocks.now().timestamp() * 1000)}
        with urllib.request.urlopen("http://127.0.0.1:%d%s" % (self.hub.port, self.path),
                                    json.dumps(body).encode(), PATIENCE_S) as answer:
            return answer.read().decode()

    def pass_hours(self, hours):
        """Advances the clock and runs a yizhanctl command, which wakes the hub so that it sees the
        new time. The manager then signs in again."""
        self.stage.clocks.pass_s(hours * 3600)
        self.hub.enrol()
        self.manager.sign_in(self.badge)

    def follow(self, page, part):
        return self.manager.get(next(link for link in page.links if part in link))

    def attach(self, kind, device):
        """Attaches a sensor to the resident. The manager picks it from the list of unattached
        devices, and need not type its ID."""
        self.assertEqual(self.push(device), "not attached")
        page = self.follow(self.follow(self.manager.get(SENSORS), "/strays"), "/strays/")
        self.assertIn(device, text(page))
        pick = next(link for link in self.follow(page, kind).links if "/pick" in link)
        press(self.manager, self.manager.get(pick.replace("/pick", "/person/" + self.her)),
              "sensor.attach")
        self.assertEqual((self.push(device), self.count("sensor_stray")), ("ok", 0))

    def expect_post(self, words):
        return self.robot.wait_for(1, lambda message: words in message.text, PATIENCE_S)[0].text

    def expect_call(self, words):
        self.provider.wait_for(1, lambda message: (message.way, message.phone) == ("call", MOBILE)
                               and words in str(message.variables), PATIENCE_S)

    def a_task_waits_for_a_kiosk(self):
        self.push("door-1", battery_value=5, door_state=1)
        self.assertIn("1 个问题没能生成待办", text(self.manager.get("/counter")))
        self.assertRegex(text(self.manager.get(SENSORS)), "(?s)本站还没有驿站机.*电池快没电了")
        os.makedirs(os.path.join(self.stage.folder, "visitor"))
        self.file(self.hub.enrol(), 0, "")
        self.pass_hours(1)
        wait_until(lambda: self.count("request") == 1, "the task")
        self.assertNotIn("没能生成待办", text(self.manager.get("/counter")))
        task = self.manager.get("/counter/matter/" + self.hub.report("request")[0]["ticket"])
        self.assertIn("501", text(self.follow(task, "/sensors/one/")))

    def smoke_calls_the_manager(self):
        self.push("smoke-1", smoke_state=1)
        self.assertIn("纺机新村 3 号楼", self.expect_post("烟感报警"))
        self.expect_call("烟感报警")
        alarm = self.hub.rows("SELECT id FROM alarm")[0]["id"]
        page = text(self.manager.get("/counter/ledger/alarm/one/" + alarm))
        first = page[page.index('id="door"'):page.index('data-part="alarm.take"')]
        self.assertIn("2单元501", first)
        self.assertEqual(re.findall(r'href="tel:(\d+)"', first), ["13900000002", "119"])
        self.assertEqual(sum(alarm in row["body"] for row in
                             self.hub.rows("SELECT body FROM op WHERE kind = 'read'")), 1)

    def an_unattached_alarm_calls_too(self):
        self.assertEqual(self.push(MARKUP, smoke_state=1), "not attached")
        self.assertIn("烟感报警", self.expect_post("位置不明"))
        alarm = self.hub.rows("SELECT alarm FROM sensor_alarm WHERE code <> ''")[0]["alarm"]
        page = self.manager.get("/counter/ledger/alarm/one/" + alarm)
        self.assertIn("&lt;b&gt;&amp;/1", text(page))
        self.assertIn("1 台没绑定的设备报过警", text(self.manager.get("/counter")))
        self.assertIn("&lt;b&gt;&amp;/1", text(self.manager.get(SENSORS + "/strays")))

    def silence_calls_the_manager(self):
        # The hub treats a jump of its clock as time during which it was switched off.
        self.pass_hours(24)
        wait_until(lambda: self.count("sensor_gap") == 1, "the gap")
        self.assertEqual(self.count("care_alert"), 0)
        self.pass_hours(24)
        self.expect_post("没有消息")
        self.expect_call("没有消息")
        self.push("door-1", door_state=1)
        self.assertEqual(self.count("care_alert"), 0)

    def a_revoked_source_is_shown(self):
        self.hub.ctl("sensors", "revoke", "telecom")
        self.assertIn("平台已停用", text(self.manager.get("/counter")))
        self.pass_hours(3 * 24)
        wait_until(lambda: self.count("sensor_gap") == 3, "the gap")
        self.pass_hours(3 * 24)
        wait_until(lambda: self.count("sensor_task WHERE event = '_silent'") == 2, "two tasks")


if __name__ == "__main__":
    ending.main()
