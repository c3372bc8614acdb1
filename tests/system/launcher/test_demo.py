"""The real demo without a browser: restarts, the user's own display, and its guards."""

import datetime
import json
import os
import re
import shlex
import shutil
import socket
import subprocess
import unittest
import urllib.request

from checkout import PATIENCE_S, ROOT
from running_demo import RunningDemoTest

import ending
from paths import BIN
from stage import Display

OWN_NOTICE = """notices:
  - id: own
    kind: news
    title: {zh: 我写的公告, en: My own notice}
    body: {zh: 一直都在。, en: It stays.}
    from: 2027-01-01
    until: 2027-12-31
"""


class RestartTest(RunningDemoTest):
    def ctl(self, *arguments, db="hub.db"):
        done = subprocess.run(
            [os.path.join(BIN, "yizhanctl"), *arguments, "--db", self.run_folder / db],
            env={**os.environ, **self.clocks.env}, capture_output=True, text=True,
            timeout=PATIENCE_S, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def publish(self, content):
        """Renames a tile and adds a notice. They are loaded with --until, which makes them a
        publication like one from the content editor."""
        edited = self.folder / "edited"
        shutil.copytree(content, edited)
        menus = edited / "demo/menus.yaml"
        menus.write_text(menus.read_text().replace("name: {zh: 共享空间,", "name: {zh: 借房间,", 1))
        (edited / "demo/own.yaml").write_text(OWN_NOTICE)
        self.ctl("load", edited, "--yes", "--until", "2027-12-31")

    def content(self, kind):
        return {name: json.loads(body) for name, body in
                self.rows("SELECT id, body FROM content WHERE kind = ?", kind)}

    def check_own_changes(self):
        self.wait_kiosk(lambda tree: tree.has("menu.rooms")
                        and tree.node("menu.rooms").name == "借房间", "the renamed tile")
        self.assertIn("own", self.content("notice"))

    def let_days_pass(self, days):
        self.clocks.set(self.clocks.now() + datetime.timedelta(days))

    def test_later_starts_get_current_content_and_keep_the_users_changes(self):
        self.start_demo("--empty")
        samples = self.panel("scanner")
        self.publish(self.run_folder / "content")
        # In the second round, the content has been loaded again since the publication.
        for _ in range(2):
            self.stop_demo()
            before = self.content("series")
            self.let_days_pass(28)
            self.start_demo()
            self.check_own_changes()
            self.assertTrue(self.content("series") != before, "the activities have new dates")
            self.assertRegex(self.ctl("status"), r"\nhealth +problems: 0,")
        self.ctl("restore", self.run_folder / "backup/hub.db", "--recovery",
                 (self.run_folder / "recovery-code.txt").read_text().strip(), db="trial.db")
        self.assertEqual(self.panel("scanner"), samples)
        self.assertEqual(len(re.findall(r"kiosk demo-\d+ +active", self.ctl("status"))), 1)

        self.stop_demo()
        revisions = self.ctl("revisions")
        self.start_demo()
        self.assertEqual(self.ctl("revisions"), revisions, "nothing new, so nothing is loaded")

    def test_a_state_from_before_the_demo_page(self):
        """Simulates a run folder from before the demo page existed: its hub has kiosk-config itself
        as content, no staff, and none of the demo's own files."""
        self.run_folder.mkdir(parents=True)
        self.ctl("load", ROOT / "kiosk-config", "--yes")
        self.publish(ROOT / "kiosk-config")
        self.start_demo()
        self.check_own_changes()
        self.assertIn("desk_printer", self.content("station")["demo"])
        self.assertEqual(self.request("GET", "/counter")[0], 200)
        staff = self.panel("scanner")["staff"]
        self.assertEqual(sorted(person["role"] for person in staff), ["greeter", "head", "officer"])
        self.scan(staff[0]["badge"])
        self.wait_screen("sign_in")


class OwnDisplayTest(RunningDemoTest):
    def setUp(self):
        super().setUp()
        self.display = Display((1280, 800), self.folder / "xvfb.log")
        self.addCleanup(self.display.close)
        self.opened = self.folder / "opened"
        browser = ["sh", "-c", 'echo "$1" >"$0.new" && mv "$0.new" "$0"', str(self.opened)]
        self.start_demo("--empty", display=self.display.name, BROWSER=shlex.join(browser))

    def press_on_bar(self, colour):
        """Clicks the button of this colour, which is below the kiosk's screens."""
        hand, (width, height) = self.display.hand, self.display.size
        y = (self.tree.size[1] + height) // 2
        hand.tap(next(x for x in range(width - 1, 0, -4) if hand.colour(x, y) == colour), y)

    def test_a_mouse_leads_to_the_page_and_out(self):
        self.press_on_bar(0xFFC800)
        self.wait_until(self.opened.exists, "the browser")
        address = self.opened.read_text().strip()
        self.assertNotIn(self.secret, address)
        browser = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with browser.open(address, timeout=PATIENCE_S) as page:
            self.assertEqual(page.url, self.url)
        self.assertEqual(self.request("GET", "/open/" + self.secret, headers={})[0], 404)
        self.assertEqual(self.request("POST", "/api/screen/show", "{}"), (200, b"{}"))
        self.press_on_bar(0xFFFFFF)
        self.assertEqual(self.launcher.wait(PATIENCE_S), 0)

    def test_the_kiosk_is_full_screen_and_the_scanner_reaches_it(self):
        # The demo's button bar takes the rest of the window's height.
        self.assertEqual(self.tree.size, (1280, 760))
        self.assertEqual(self.panel("screen"), {"in_page": False})
        self.scan(self.panel("scanner")["staff"][0]["badge"])
        self.wait_screen("sign_in")
        self.assertEqual(self.request("POST", "/api/screen/end", "{}"), (200, b"{}"))
        self.assertEqual(self.launcher.wait(PATIENCE_S), 0)

    def test_guards(self):
        cut = json.dumps({"on": False})
        for headers in ({}, {"Yizhan-Demo-Secret": self.secret[:-1]},
                        {"Yizhan-Demo-Secret": self.secret, "Host": "example.org"}):
            for request in (("GET", "/api/state"), ("GET", "/api/printer/1"),
                            ("POST", "/api/network/switch", cut), ("POST", "/api/screen/end", "{}"),
                            ("POST", "/api/scanner/scan", '{"code": "123456"}')):
                self.assertEqual(self.request(*request, headers=headers)[0], 403, request)
        self.assertTrue(self.panel("network")["on"])
        self.assertEqual(self.request("GET", "/counter", headers={"Host": "example.org"})[0], 403)
        for path in ("/v1/sync", "/metrics", "/remote/screen.py", "/../../icons/home.svg"):
            self.assertEqual(self.request("GET", path)[0], 404, path)
        for body in ("", "[]", "{}", '{"code": 7}', '{"code": "two\\nlines"}', '{"code": "码"}'):
            self.assertEqual(self.request("POST", "/api/scanner/scan", body.encode())[0], 400, body)
        self.assertEqual(self.ask_desk_printer(b"\x10\x04\x01"), b"\x12")
        self.assertEqual(self.ask_desk_printer(b"POST / HTTP/1.1\r\n\r\n\x10\x04\x01"), b"")

    @unittest.skipUnless(os.geteuid() == 0, "needs root")
    def test_another_user_cannot_print(self):
        self.assertEqual(self.ask_desk_printer(b"\x10\x04\x01", user=12345), b"")

    def ask_desk_printer(self, data, user=None):
        station = (self.run_folder / "content/demo/station.yaml").read_text()
        port = int(re.search(r"tcp://127\.0\.0\.1:(\d+)", station)[1])
        own = os.geteuid()
        os.seteuid(user or own)
        try:
            connection = socket.socket()
        finally:
            os.seteuid(own)
        with connection:
            connection.settimeout(PATIENCE_S)
            connection.connect(("127.0.0.1", port))
            try:
                connection.sendall(data)
                return connection.recv(1)
            except ConnectionError:
                return b""


if __name__ == "__main__":
    ending.main()
