"""Tests managing message channels and staff phone numbers through yizhanctl and the staff web page,
with a local mock of the messaging service."""

import base64
import glob
import hmac
import http.server
import json
import os
import pathlib
import re
import subprocess
import threading
import urllib.parse

from pages import Clerk, Form, PageTest
from hub.web.test_drafts import Tab

import ending
from stage import BIN, PATIENCE_S, ROOT, wait_until

SECRET = "hush-7c1f9e"


def part(name):
    return '[data-part="%s"]' % name


class Service(http.server.BaseHTTPRequestHandler):
    """A mock messaging service that records each HTTP request, and responds with its server's
    `status` and `answer`."""

    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        answer = json.dumps(self.server.answer).encode()
        self.server.requests.append((self.path, self.headers, body))
        self.send_response(self.server.status)
        self.send_header("Content-Length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer)

    def log_message(self, *_):
        pass


class ChannelTest(PageTest):
    def setUp(self):
        self.hub = self.stage.start_hub(counter=True)
        self.li, self.head = Clerk(self.hub, "li", "greeter"), Clerk(self.hub, "wang", "head")
        self.service = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Service)
        self.service.requests, self.service.answer = [], {"errcode": 0, "Code": "OK"}
        self.service.status = 200
        threading.Thread(target=self.service.serve_forever, daemon=True).start()
        self.addCleanup(self.service.server_close)
        self.addCleanup(self.service.shutdown)
        self.url = "http://127.0.0.1:%d/" % self.service.server_port

    def refusal(self, *words):
        result = self.hub.ctl(*words, check=False)
        self.assertNotEqual(result.returncode, 0, words)
        self.assertNotIn(SECRET, result.stdout + result.stderr)
        return result.stderr

    def check_nothing_is_stored_in_plain(self, *words):
        files = glob.glob(self.hub.db + "*") + glob.glob(self.stage.folder + "/hub*.log")
        self.assertGreater(len(files), 3)
        for path in files:
            for word in words:
                self.assertNotIn(word.encode(), pathlib.Path(path).read_bytes(), path)

    def test_the_commands(self):
        add = ["channel", "add", "--id", "chat", "--kind"]
        for words, said in ((["wecom"], "needs --url"),
                            (["wechat", "--url", self.url], "--kind"),
                            (["wecom", "--url", "file:///" + SECRET], "expected http"),
                            (["wecom", "--url", self.url, "--secret", SECRET], "takes no --secret"),
                            (["wecom", "--url-file", "missing"], "readable file"),
                            (["wecom", "--url", self.url, "--station", "moon"], "no station"),
                            (["webhook", "--url", self.url, "--secret", SECRET], "whsec_")):
            self.assertIn(said, self.refusal(*add, *words))
        self.assertIn("none", self.hub.ctl("channel", "list"))

        subprocess.run([os.path.join(BIN, "yizhanctl"), *add, "dingtalk", "--station", "demo",
                        "--url-file", "-", "--secret-file", "-", "--db", self.hub.db],
                       input=f"{self.url}{SECRET}\r\nSEC{SECRET}\n", text=True, capture_output=True,
                       check=True, timeout=PATIENCE_S, env={**os.environ, **self.stage.env})
        self.assertIn("--replace", self.refusal(*add, "wecom", "--url", self.url))
        self.assertIn("accepted", self.hub.ctl("channel", "test", "chat"))
        self.assertRegex(self.service.requests[-1][0], "^/%s.*sign=" % SECRET)
        self.service.answer = {"errcode": 310000}
        self.assertIn("(310000). Check the signing secret", self.refusal("channel", "test", "chat"))
        self.assertRegex(self.hub.ctl("status"), "needs a person: failing since.*signing secret")
        self.service.answer = {"errcode": 0, "Code": "OK"}

        # Replacing the channel's URL keeps its station, and clears its failing state.
        said = self.hub.ctl(*add, "webhook", "--url", self.url, "--replace")
        key = base64.b64decode(said.split("whsec_")[1])
        self.assertRegex(self.hub.ctl("channel", "list"),
                         r"^channel chat +webhook +station demo.*\n$")
        self.hub.ctl("channel", "test", "chat")
        _, headers, body = self.service.requests[-1]
        signed = f"{headers['webhook-id']}.{headers['webhook-timestamp']}.".encode() + body
        self.assertEqual(headers["webhook-signature"],
                         "v1," + base64.b64encode(hmac.digest(key, signed, "sha256")).decode())

        self.hub.ctl("channel", "add", "--id", "texts", "--kind", "aliyun", "--url", self.url,
                     "--key-id", SECRET,
                     "--secret", SECRET, "--sign-name", "驿站")
        self.assertIn("no id for",
                      self.refusal("channel", "test", "texts", "--phone", "13900000001"))
        self.assertIn("staff_alarm",
                      self.refusal("channel", "set", "texts", "--templates", "alarm=SMS_1"))
        self.hub.ctl("channel", "set", "texts", "--templates", "staff_alarm_call=TTS_1",
                     "--daily-cap", "7")
        self.hub.ctl("channel", "test", "texts", "--phone", "139 0000 0001")
        query = urllib.parse.parse_qs(urllib.parse.urlsplit(self.service.requests[-1][0]).query)
        self.assertEqual((query["CalledNumber"], query["TtsCode"]), (["13900000001"], ["TTS_1"]))
        self.assertIn("whole phone number",
                      self.refusal("staff", "phone", "--id", "li", "--phone", "139"))
        self.hub.ctl("staff", "phone", "--id", "li", "--phone", "13900000001")
        self.assertRegex(self.hub.ctl("staff", "list"), "li .*has a phone number")
        listed = self.hub.ctl("channel", "list")
        self.assertIn("at most 7 texts", listed)
        self.assertIn("calls_hour=5,calls_day=20", listed)
        for wrong in "calls_week=3", "calls_hour=-1", "calls_hour":
            self.assertIn("calls_night", self.refusal("channel", "set", "texts", "--limits", wrong))
        self.hub.ctl("channel", "set", "texts", "--limits", "calls_hour=9")
        self.assertIn("calls_hour=9,calls_day=20", self.hub.ctl("channel", "list"))
        self.assertNotIn(SECRET, listed)

        # A restore replays the changes of channels from the journal, and marks earlier
        # notifications as possibly sent.
        copy = os.path.join(self.stage.folder, "copy.db")
        self.hub.ctl("backup", copy)
        self.hub.ctl("channel", "remove", "chat")
        self.assertIn("no channel chat", self.refusal("channel", "test", "chat"))
        self.check_nothing_is_stored_in_plain(SECRET, "13900000001")
        self.hub.stop()
        if not self.hub.has_journal:
            return
        self.hub.ctl("restore", copy)
        self.assertEqual(self.hub.rows("SELECT id FROM channel"), [{"id": "texts"}])
        self.assertEqual(len(self.hub.rows("SELECT 1 FROM meta WHERE key = 'restored_at'")), 1)
        self.hub.ctl("rebuild")

    def test_a_failed_event_is_sent_again(self):
        def states():
            return {row["state"] for row in self.hub.rows("SELECT state FROM notification")}

        self.service.status = 410
        self.hub.ctl("channel", "add", "--id", "city", "--kind", "webhook", "--url", self.url)
        os.makedirs(os.path.join(self.stage.folder, "visitor"))
        self.file(self.hub.enrol(), 1, "灯不亮")
        wait_until(lambda: states() == {"failed"}, "the refusal")
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        browser.open(self.page + "/counter/ledger/messages/channels")
        browser.follow(part("channel.city"))
        self.assertIn("请先发一条测试消息", browser.text())

        self.service.status = 200
        self.hub.ctl("channel", "test", "city")
        browser.open(self.page + "/counter/ledger/messages/channels/city")
        browser.wait_for(part("channel.resend"))
        self.show(browser, "webhook-undelivered")
        browser.follow(part("channel.resend"))
        wait_until(lambda: states() == {"sent"}, "the second try")
        self.assertNotIn("还没送到", browser.text())
        _, headers, body = self.service.requests[0]
        self.assertEqual([one[2] for one in self.service.requests
                          if one[1]["webhook-id"] == headers["webhook-id"]], [body, body])

    def enter(self, browser, text):
        browser.run("document.querySelector('[name=text]').value = ''")
        browser.click("[name=text]")
        browser.type(text)
        self.assertNotIn(SECRET, browser.value("JSON.stringify({...sessionStorage})"))
        browser.follow(".write button")
        self.assertNotIn(SECRET, browser.value("document.documentElement.outerHTML"))

    def save(self, browser, **fields):
        for name, text in fields.items():
            browser.click(part("field." + name))
            browser.run("document.activeElement.value = ''")
            browser.type(text)
        self.assertNotIn(SECRET, browser.value("JSON.stringify({...sessionStorage})"))
        browser.follow(part("channel.save"))
        self.assertNotIn(SECRET, browser.value("document.documentElement.outerHTML"))

    def test_the_pages(self):
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        browser.list_pages()
        for name in ("ledger.messages", "tab.phones", "phone.wang"):
            browser.follow(part(name))
        self.enter(browser, "1390000")
        self.assertIn("不完整", browser.text())
        self.enter(browser, "139 0000 0002")
        browser.follow(part("phone.confirm"))
        self.show(browser, "staff-phones")

        self.hub.ctl("channel", "add", "--id", "texts", "--kind", "aliyun", "--url", self.url,
                     "--key-id", "id",
                     "--secret", SECRET, "--sign-name", "驿站", "--station", "demo")
        for name in ("tab.channels", "channel.texts", "template.staff_alarm_short_call"):
            browser.follow(part(name))
        self.assertIn("${station}有紧急情况，${what}。", browser.text())
        self.enter(browser, "TTS_1")
        browser.follow(part("channel.confirm"))
        for name in ("channel.calls", "template.loan_due_short_call"):
            browser.follow(part(name))
        self.assertIn("“${what}”请在${when}前归还", browser.text())
        browser.open(self.page + "/counter/ledger/messages/channels/texts")
        browser.follow(part("limit.calls_hour"))
        self.enter(browser, "1001")
        self.assertIn("请填 0 到 1000", browser.text())
        self.enter(browser, "10")
        browser.follow(part("channel.confirm"))
        self.assertRegex(browser.text(), r"电话：每小时\s+留给新的警报：3\s+10")
        self.show(browser, "channel-limits")
        self.service.answer = {"Code": "isv.AMOUNT_NOT_ENOUGH"}
        browser.follow(part("test.call"))
        wait_until(lambda: self.hub.rows("SELECT 1 FROM channel_health WHERE failing_since > 0"),
                   "the refusal")
        self.assertIn("13900000002", self.service.requests[0][0])
        browser.open(self.page + "/counter")
        browser.wait_for("body.staff")
        self.assertIn("账户余额不足", browser.text())
        self.show(browser, "channel-reminder")
        browser.follow('a[href*="messages/channels/texts"]')
        self.assertRegex(browser.text(), r"电话打不出去：账户余额不足(?s:.*)短信\s+还没试过")
        self.check_page(browser, "channel-failing")
        browser.open(self.page + "/counter/ledger/messages")
        browser.wait_for(part("tab.log"))
        self.assertRegex(browser.text(), r"打电话给wang · 账户余额不足\s+没发出")
        self.show(browser, "messages")

        # The page accepts only the messaging service's official URL. The provider that is then
        # added has no templates, so it sends nothing and no request leaves this machine.
        for name in ("tab.channels", "add.wecom"):
            browser.follow(part(name))
        self.save(browser, url=self.url + SECRET)
        self.assertIn("https://qyapi.weixin.qq.com/",
                      browser.value("document.querySelector('.error').innerText"))
        self.check_page(browser, "channel-address")
        browser.open(self.page + "/counter/ledger/messages/add/aliyun")
        self.save(browser, key_id=SECRET, secret=SECRET, sign_name="驿站", caller="0571-8800")
        self.assertIn("外呼号码只能填数字", browser.text())
        self.check_page(browser, "channel-caller")
        self.check_nothing_is_stored_in_plain(SECRET)
        self.save(browser, key_id=SECRET, secret=SECRET, caller="057188000001")
        added = self.hub.rows("SELECT station, added_by FROM channel WHERE id = 'aliyun-1'")
        self.assertEqual(added, [{"station": "demo", "added_by": "wang"}])

        greeter = Form(self.page, browser_authority(self.hub))
        greeter.sign_in(self.li)
        for path, absent in (("channels", "add.wecom"), ("add/wecom", "field.url"),
                             ("channels/texts/remove", "channel.confirm"),
                             ("phones/wang", "0000 0002")):
            status, page = greeter.ask("/counter/ledger/messages/" + path)
            self.assertEqual(status, 200)
            self.assertNotIn(absent, page)

        browser.follow(part("channel.remove"))
        browser.follow(part("channel.confirm"))
        self.assertEqual(self.hub.rows("SELECT id FROM channel"), [{"id": "texts"}])
        self.check_nothing_is_stored_in_plain(SECRET, "13900000002")

    def test_a_partners_robot(self):
        self.hub.ctl("load", os.path.join(ROOT, "kiosk-config"), "--yes")
        partner = "wutong-property"
        add = ["channel", "add", "--id", "theirs", "--url", self.url + SECRET, "--kind"]
        self.assertIn("no such partner", self.refusal(*add, "wecom", "--partner", "nobody"))
        self.assertIn("group robot", self.refusal(*add, "webhook", "--partner", partner))
        self.hub.ctl(*add, "wecom", "--partner", partner)
        self.hub.ctl(*add, "dingtalk", "--replace")
        self.assertIn("only for partner " + partner, self.hub.ctl("channel", "list"))

        # The messaging service's real URL is safe to use here, because it is only stored and
        # nothing is sent.
        manager = Form(self.page, browser_authority(self.hub))
        manager.sign_in(self.head)
        pages = "/counter/ledger/messages/"
        self.assertNotIn("channel.theirs", manager.ask(pages + "channels")[1])
        self.assertIn("有机器人", manager.ask(pages + "parties")[1])
        self.assertIn("channel.theirs", manager.ask(pages + "parties/" + partner)[1])
        tab = Tab(manager, pages + "add/wecom." + partner)
        tab.submit("channel.save", part="channel.save", **{
            "secret.url": "https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=" + SECRET})
        self.assertEqual(self.hub.rows("SELECT party FROM channel"), [{"party": partner}] * 2)
        self.check_nothing_is_stored_in_plain(SECRET)


def browser_authority(hub):
    return re.findall(r"^    (/\S+)$", hub.ctl("counter"), re.MULTILINE)[0]


if __name__ == "__main__":
    ending.main()
