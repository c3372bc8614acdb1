"""A demo that runs in a root folder of its own, and a booking through its page in Chromium.

The test adds only a clock and the kiosk's inspection socket to that folder.
"""

import os
import shutil
import subprocess

from demo_browser import DemoBrowserTest

from clocks import MORNING, Clocks, preloading
from paths import BIN


class ProbedDemoTest(DemoBrowserTest):
    def spawn(self, *command):
        process = subprocess.Popen(command, text=True, stdin=subprocess.DEVNULL,
                                   stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                                   start_new_session=True)
        self.addCleanup(self.end_session, process)
        return process

    def add_probes(self, shared, build):
        """Prepares the folder `shared`, which the demo must see as /mnt. Returns the environment
        that the demo needs."""
        shared.mkdir(exist_ok=True)
        shared.chmod(0o777)
        shutil.copy(os.path.join(BIN, "soak-clocks.so"), shared)
        self.clocks = Clocks(str(shared / "clocks"), MORNING, wakes=False)
        self.socket = shared / "inspect"
        self.socket.unlink(missing_ok=True)
        kiosk = build / "demo/bin/yizhan-kiosk"
        kiosk.rename(kiosk.with_suffix(".real"))
        self.addCleanup(kiosk.with_suffix(".real").rename, kiosk)
        kiosk.write_text('#!/bin/sh\nexec "$0.real" --inspect /mnt/inspect "$@"\n')
        # The original's timestamps are copied, or ninja would link the kiosk again.
        shutil.copystat(kiosk.with_suffix(".real"), kiosk)
        return preloading("/mnt", "/mnt/clocks")

    def book_and_print(self, demo):
        self.port, self.secret = self.address(demo)
        self.url = "http://127.0.0.1:%d/#%s" % (self.port, self.secret)
        self.connect_kiosk()
        self.open_page()
        self.tap_label("预约活动")
        self.tap("day.6")
        tree = self.wait_kiosk(lambda tree: tree.ids("session.police-hour"), "the event")
        self.tap(tree.ids("session.police-hour")[0], "session.book")
        code = self.submit()
        self.assertEqual(self.read_slip("receipts", 1), code)
        self.wait_synced()
        self.keep_picture("booked")
        self.assertTrue(code.startswith("HTTP://127.0.0.1:%d/T/" % self.port), code)
        self.assertIn("民警在驿站", self.read_phone("#phone-page"))
