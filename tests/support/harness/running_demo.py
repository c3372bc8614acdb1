"""`./yizhan run` with the real programs, in a checkout of its own and at a time that the test sets.

The kiosk's inspection socket tells what is on its screen. Only the test's wrapper asks for one.
"""

import contextlib
import http.client
import json
import os
import shlex
import signal
import sqlite3
import time

from checkout import PATIENCE_S, CheckoutTest
from clocks import MORNING, Clocks
from inspection import Inspection
from paths import BIN


def program(name, more=""):
    return "#!/bin/sh\nexec %s %s \"$@\"\n" % (shlex.quote(os.path.join(BIN, name)), more)


class RunningDemoTest(CheckoutTest):
    PROGRAMS = {"yizhan-kiosk": program("yizhan-kiosk", '--inspect "$INSPECT"'),
                **{name: program(name)
                   for name in ("yizhan-hub", "yizhanctl", "yizhan-demo-history")}}

    def setUp(self):
        super().setUp()
        self.socket = self.folder / "inspect"
        self.clocks = Clocks(str(self.folder / "clocks"), MORNING, wakes=False)

    def start_demo(self, *options, display="", **env):
        """Starts the demo, and waits until the kiosk has reached the hub."""
        self.launch(*options, display=display, **env)
        self.connect_kiosk()

    def launch(self, *options, display="", **env):
        self.socket.unlink(missing_ok=True)
        self.launcher = self.start("run", *options, display=display, INSPECT=str(self.socket),
                                   **self.clocks.env, **env)
        self.port, self.secret = self.address(self.launcher)
        self.url = "http://127.0.0.1:%d/#%s" % (self.port, self.secret)

    def connect_kiosk(self):
        self.wait_until(self.socket.exists, "the kiosk")
        self.kiosk = Inspection(str(self.socket))
        self.addCleanup(self.kiosk.close)
        self.wait_synced()

    def stop_demo(self):
        os.killpg(self.launcher.pid, signal.SIGINT)
        self.assertEqual(self.launcher.wait(PATIENCE_S), 0)

    def wait_until(self, holds, what):
        end = time.monotonic() + PATIENCE_S
        while not (found := holds()):
            self.assertLess(time.monotonic(), end, "waited for " + what)
            time.sleep(0.05)
        return found

    def wait_kiosk(self, holds, what):
        """Returns the first settled screen for which holds(tree) is true."""
        def look():
            self.tree = self.kiosk.wait_settled(5000)
            return self.tree.settled and holds(self.tree)
        try:
            self.wait_until(look, what)
        except AssertionError as error:
            raise AssertionError("%s\n%s" % (error, self.tree)) from None
        return self.tree

    def wait_screen(self, name):
        return self.wait_kiosk(lambda tree: tree.screen == name, "the screen " + name)

    def wait_synced(self):
        self.wait_kiosk(lambda tree: tree.link == {"state": "online", "pending": 0}, "the sync")

    def request(self, method, path, body=None, headers=None):
        """Sends an HTTP request to the demo server, and returns the response's status and body.
        Unless `headers` is given, the request carries the demo's secret."""
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port,
                                                           timeout=PATIENCE_S)) as server:
            server.request(method, path, body,
                           {"Yizhan-Demo-Secret": self.secret} if headers is None else headers)
            answer = server.getresponse()
            return answer.status, answer.read()

    def panel(self, name):
        return json.loads(self.request("GET", "/api/state")[1])["panels"][name]

    def scan(self, code):
        self.assertEqual(self.request("POST", "/api/scanner/scan", json.dumps({"code": code})),
                         (200, b"{}"))

    def rows(self, sql, *values):
        """Rows of the hub's database."""
        uri = "file:%s?mode=ro" % (self.run_folder / "hub.db")
        with contextlib.closing(sqlite3.connect(uri, uri=True, timeout=PATIENCE_S)) as database:
            return database.execute(sql, values).fetchall()
