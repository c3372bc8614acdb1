"""Tests that a real hub reports each trouble once, reports its end and an outage, and sends a
heartbeat."""

import http.server
import threading

from pages import Clerk, Form

import ending
from stage import PATIENCE_S, StageTest, wait_until

from messaging_server import MessagingServer

MANAGER_PHONE = "13800000002"


class Heartbeat(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.paths.append(self.path)
        self.send_response(self.server.status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


class MessagesTest(StageTest):
    wakes = True

    def read_stamp(self):
        return self.hub.rows("SELECT value FROM meta WHERE key = 'health_alive_at'")

    def pass_looks(self, count, seconds=61):
        for _ in range(count):
            before = wait_until(self.read_stamp, "a look")
            self.stage.clocks.pass_s(seconds)
            wait_until(lambda: self.read_stamp() != before, "the next look")

    def list_queued(self):
        return sorted((row["type"], row["channel"]) for row in self.hub.rows(
            "SELECT type, channel FROM notification WHERE topic = 'health'"))

    def wait_post(self, account, words):
        return account.wait_for(1, lambda post: words in post.text, PATIENCE_S)[0]

    def add_channels(self):
        server = self.server = self.enterContext(MessagingServer(now=self.stage.clocks.now))
        self.group, self.tech = server.add("wecom"), server.add("wecom")
        self.hook, self.phones = server.add("webhook"), server.add("aliyun")
        add = ("channel", "add", "--id")
        provider = ("--kind", "aliyun", "--url", self.phones.url, "--secret", self.phones.secret,
                    "--key-id", self.phones.key_id, "--sign-name", self.phones.sign_name,
                    "--templates", "staff_news=T1")
        self.hub.ctl(*add, "group", "--kind", "wecom", "--url", self.group.url, "--station", "demo")
        self.hub.ctl(*add, "tech", "--kind", "wecom", "--url", self.tech.url, "--technician")
        self.hub.ctl(*add, "hook", "--kind", "webhook", "--url", self.hook.url,
                     "--secret", self.hook.secret, "--technician")
        self.hub.ctl(*add, "phones", *provider)
        self.assertIn("needs a group robot",
                      self.hub.ctl(*add, "other", *provider, "--technician", check=False).stderr)
        self.assertRegex(self.hub.ctl("channel", "list"), "tech +wecom +technician,")

    def test_troubles_and_an_outage(self):
        hub = self.hub = self.stage.start_hub(counter=True)
        Clerk(hub, "wang", "head")
        hub.ctl("staff", "phone", "--id", "wang", "--phone", MANAGER_PHONE)
        self.add_channels()
        everybody = ("group", "hook", "phones", "tech")

        # Neither a trouble that is soon over nor a new hub's missing backup is worth a message.
        hub.ctl("offsite", "--failed", "a moment")
        self.pass_looks(1)
        hub.ctl("offsite", "--passed", "nas:copy")
        self.pass_looks(3)
        self.assertEqual(self.list_queued(), [])

        hub.ctl("offsite", "--failed", "no room")
        self.pass_looks(3)
        self.assertIn("journalctl", self.wait_post(self.tech, "no room").text)
        self.assertNotIn("journalctl", self.wait_post(self.group, "no room").text)
        self.assertEqual(self.phones.wait_for(1, seconds=PATIENCE_S)[0].phone, MANAGER_PHONE)
        event, = self.hook.wait_for(1, seconds=PATIENCE_S)
        self.assertEqual((event.type, event.data["findings"][0]["check"]),
                         ("hub.trouble", "offsite"))
        expected = [("hub.trouble", channel) for channel in everybody]
        hub.stop()
        hub.start()
        self.pass_looks(3)
        self.assertEqual(self.list_queued(), expected)

        hub.ctl("offsite", "--passed", "nas:copy")
        self.pass_looks(4)
        for account in self.tech, self.group:
            self.assertIn("no room", self.wait_post(account, "已经好了").text)
        expected += [("hub.trouble_ended", channel) for channel in ("group", "hook", "tech")]
        self.assertEqual(self.list_queued(), expected)

        # A clock that is set forward is no outage, but a night without the hub is one.
        self.pass_looks(1, 12 * 3600)
        self.assertEqual(self.list_queued(), expected)
        hub.ctl("offsite", "--failed", "just before the outage")
        self.pass_looks(1)
        hub.kill9()
        self.stage.clocks.pass_s(7 * 3600)
        hub.start()
        for account in self.tech, self.group:
            self.assertRegex(self.wait_post(account, "恢复工作").text,
                             r"从 2027-01-12 22:\d\d 左右到 2027-01-13 05:\d\d")
        self.assertEqual(self.list_queued(),
                         [("hub.returned", channel) for channel in everybody] + expected)
        page = Form(hub.url).sign_in(Clerk(hub, "li", "greeter"))[1]
        self.assertIn("没有工作", page)
        self.assertNotIn("yizhanctl", page)
        self.assertEqual(self.server.faults, [])

    def test_the_heartbeat(self):
        monitor = http.server.HTTPServer(("127.0.0.1", 0), Heartbeat)
        monitor.paths, monitor.status = [], 404
        threading.Thread(target=monitor.serve_forever, daemon=True).start()
        self.addCleanup(monitor.server_close)
        self.addCleanup(monitor.shutdown)
        url = "http://127.0.0.1:%d/ping/secret" % monitor.server_port
        hub = self.hub = self.stage.start_hub(options=["--heartbeat", url])
        wait_until(lambda: "did not accept the last heartbeat" in hub.ctl("status"), "the refusal")
        self.assertNotIn("secret", self.stage.tail(hub.log))
        monitor.status = 200
        self.pass_looks(1)
        wait_until(lambda: 'check="heartbeat",trouble=""' in hub.get("/metrics")[1], "a heartbeat")
        self.assertEqual(monitor.paths, ["/ping/secret"] * 2)

        # A hub that cannot serve stops its heartbeat, and reports that at once on the channels that
        # still work.
        self.add_channels()
        with open(hub.db + ".damage", "w", encoding="utf-8") as note:
            note.write("page 7")
        self.pass_looks(1)
        self.wait_post(self.group, "page 7")
        self.pass_looks(1)
        self.assertEqual((len(monitor.paths), hub.get("/healthz")[0]), (2, 503))


if __name__ == "__main__":
    ending.main()
