"""Tests that a crash of the hub is reported, and that an open browser does not trigger it again.
The test restarts the programs as their systemd units would."""

import http.client
import os
import re
import signal
import subprocess
import sys
from pathlib import Path

from pages import Form, PageTest

import ending
from hub.web.test_alerts import LISTEN
from messaging_server import MessagingServer
from planted_crash import PlantedCrash, run
from stage import BIN, PATIENCE_S, ROOT, wait_until

CONTENT = os.path.join(ROOT, "kiosk-config")
REFRESH = {"Yizhan-Refresh": "1"}
NOTE_REQUESTS = """window.asked = [];
const fetchReally = fetch;
fetch = (address, options) => {
  asked.push(new URL(address, location.href).pathname);
  return fetchReally(address, options);
};"""


class CrashTest(PageTest):
    wakes = True

    def setUp(self):
        self.begin(count=0, words="sos", content=CONTENT)
        server = self.enterContext(MessagingServer(now=self.stage.clocks.now))
        self.robot = server.add("wecom")
        self.hub.ctl("channel", "add", "--technician", "--kind", "wecom", "--url", self.robot.url,
                     "--id", "tech")
        self.report = Path(self.hub.db + ".crash")

    def plant(self, *functions, layer=None):
        planted = PlantedCrash(self.stage, "hub", *functions, layer=layer)
        self.hub.stop()
        self.hub.inside = planted.inside
        self.hub.start()
        return planted

    def restart_after_crash(self):
        self.assertEqual(self.hub.process.wait(PATIENCE_S), -signal.SIGILL)
        self.hub.start()

    def crash(self, client, *request):
        with self.assertRaises((OSError, http.client.HTTPException)):
            client.ask(*request)
        self.restart_after_crash()

    def open_client(self, clerk):
        client = Form(self.hub.url)
        client.sign_in(clerk)
        return client

    def count_messages(self):
        """Waits for the hub's next periodic health check, and returns the number of notifications
        about crashes."""
        self.stage.clocks.pass_s(61)
        now = int(self.stage.clocks.now().timestamp())

        def has_looked():
            self.stage.clocks.pass_s(1)
            return self.hub.rows("SELECT 1 FROM meta WHERE key = 'health_alive_at'"
                                 " AND CAST(value AS INTEGER) >= ?", now)
        wait_until(has_looked, "a look at the hub's health")
        return len(self.hub.rows("SELECT 1 FROM notification WHERE text LIKE ?", "%出错退出%"))

    def wait_for_message(self):
        return self.robot.wait_for(1, lambda one: "出错退出" in one.text, PATIENCE_S)[0].text

    def test_an_open_page_kills_the_hub_once(self):
        browser = self.open_browser()
        browser.ask("Page.enable")
        browser.ask("Page.addScriptToEvaluateOnNewDocument", source=LISTEN + NOTE_REQUESTS)
        self.sign_in(browser, self.head)
        browser.follow("#alerts .alarm a")
        page = browser.value("location.pathname")

        # An ordinary restart of the hub must not make an open page stop refreshing itself.
        self.hub.stop()
        browser.wait("isBehind")
        self.hub.start()
        browser.wait("!isBehind && !isRefreshing && asked.includes(location.pathname)")
        self.assertFalse(browser.value("isPaused()") or self.report.exists())

        # Keep the page from refreshing until the test has seen the hub start.
        browser.run("isLocking = true")
        planted = self.plant("counter_show_ledger")
        browser.run("isLocking = false; isBehind = true")
        self.restart_after_crash()
        browser.wait("document.body.innerText.includes('这一页先不更新')")
        browser.run("asked.length = tones.length = 0")
        self.file("-", 1, "灯不亮")
        browser.wait("asked.includes('/counter/alerts') && tones.includes('square')")
        self.assertNotIn(page, browser.value("asked"))
        self.check_page(browser, "paused-open")

        # Taking the alarm leads back to the same page.
        browser.follow("#alerts .alarm button")
        self.assertEqual(self.hub.rows("SELECT taken_by FROM alarm"), [{"taken_by": "wang"}])
        self.assertIn("这一页暂时打不开", browser.text())
        browser.wait_for(".notice.good")
        self.check_page(browser, "paused")
        # The compiler's sanitizer library may have no build id.
        self.assertRegex(self.report.read_text(encoding="ascii"),
                         r"\Acrash \d+ SIGILL \d\S+ /counter/ledger/\*\n"
                         r"(  [0-9a-f]{16,} 0x[0-9a-f]+ \S+\n|   0x[0-9a-f]+ libasan\S+\n)+\Z")
        self.assertIn(" counter_show_ledger(", planted.read_source(self.report))
        self.assertIn("/counter/ledger/", self.wait_for_message())

        # The user may try the page again, and staff get no second message about the crash.
        browser.click("#paused button")
        self.restart_after_crash()
        browser.open(self.page + "/counter")
        browser.wait("document.body.innerText.includes('出错退出过 2 次')")
        self.check_page(browser, "crashed-today")
        self.assertIn("crashed 2 times", self.hub.ctl("doctor", "--lang", "en", check=False).stdout)
        self.assertEqual(self.count_messages(), 1)

    def test_the_watchdog_gets_a_report_of_the_writer(self):
        maps = Path(f"/proc/{self.hub.process.pid}/maps").read_text(encoding="utf-8")
        files = set(re.findall(r"(?m) (/.*hub(?:\.so)?)$", maps))
        self.hub.process.send_signal(signal.SIGABRT)
        self.assertEqual(self.hub.process.wait(PATIENCE_S), -signal.SIGABRT)
        self.assertIn("shell_run", run(
            sys.executable, "-B", Path(ROOT, "assets/package/read_crash.py"), self.report, *files))
        self.hub.start()
        self.assertEqual(self.count_messages(), 1)
        for name in (str(self.report), "troubleshooting.md"):
            self.assertIn(name, self.wait_for_message())

    def test_only_what_crashed_is_paused(self):
        head, clerk = self.open_client(self.head), self.open_client(self.li)
        self.plant("requests_show_list", "phone_take_visit")
        self.crash(head, "/counter/requests")
        self.crash(head, "/counter/visit", {"entry": "1" * 32})
        self.assertIn("没有记上", head.ask("/counter/visit", {"entry": "1" * 32})[1])

        self.hub.kill9()
        self.hub.inside = []
        self.hub.start()
        self.assertEqual(head.ask("/counter/requests?lang=en&station=demo", **REFRESH)[0], 409)
        self.assertEqual(head.ask("/counter/requests?page=1", **REFRESH)[0], 200)
        self.assertEqual(clerk.ask("/counter/requests", **REFRESH)[0], 200)
        self.hub.stop()
        self.hub.start()
        self.assertEqual(head.ask("/counter/requests", **REFRESH)[0], 200)

    def test_an_alarm_whose_details_crash_can_be_taken(self):
        head = self.open_client(self.head)
        self.plant("care_alarm_describe", layer="features")
        self.crash(head, "/counter/alerts")
        lines = head.ask("/counter/alerts")[1]
        self.assertNotIn("请登录", lines)
        button = dict(re.findall(r'name="(\w+)" value="([^"]*)"', lines))
        self.assertIn("alarm.arrive", head.ask("/counter/ledger", button)[1])
        self.assertEqual(self.hub.rows("SELECT taken_by FROM alarm"), [{"taken_by": "wang"}])

    def test_a_kiosk_reports_its_crash(self):
        planted = PlantedCrash(self.stage, "kiosk", "touch_take")
        kiosk = self.stage.start_kiosk(content=CONTENT, inside=planted.inside)
        self.open_client(self.head).ask("/counter/admin/name/demo-2", {"name": "a.example"})
        kiosk.display.hand.tap(*kiosk.settled().node("menu.book").centre)
        self.assertEqual(kiosk.process.wait(PATIENCE_S), -signal.SIGILL)
        kiosk.stop()
        self.assertEqual(kiosk.start().wait_online().screen, "home")
        log = Path(self.stage.folder, "fetched.log")
        log.write_text(self.hub.ctl("remote", "demo-2", "log"), encoding="utf-8")
        self.assertRegex(log.read_text(encoding="utf-8"), r"SIGILL \S+ screen:home\n")
        self.assertIn(" touch_take(", planted.read_source(log))
        self.assertIn("it crashed", self.hub.ctl("doctor", "--lang", "en", check=False).stdout)
        self.assertIn("出错退出过", self.open_client(self.head).ask("/counter")[1])
        self.assertEqual(self.count_messages(), 1)
        self.assertIn("a．example", self.wait_for_message())

    def test_a_stand_alone_kiosk_names_itself(self):
        kiosk = self.stage.start_kiosk(hub=None)
        kiosk.process.send_signal(signal.SIGABRT)
        kiosk.process.wait(PATIENCE_S)
        kiosk.stop()
        said = subprocess.run(
            [Path(BIN, "yizhanctl"), "doctor", "--db", Path(kiosk.data, "yizhan.db"),
             "--lang", "en"],
            stdout=subprocess.PIPE, text=True, timeout=PATIENCE_S, check=False).stdout
        self.assertIn("The kiosk has crashed 1 time", said)


if __name__ == "__main__":
    ending.main()
