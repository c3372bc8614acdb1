"""The programs where cmake --install has put them, and what they tell a service manager."""

import os
import pathlib
import signal
import socket
import subprocess
import time

import ending
import stage
from stage import StageTest


class InstalledTest(StageTest):
    def test_under_a_prefix_that_is_moved(self):
        first, prefix = (pathlib.Path(self.stage.folder, name) for name in ("first", "moved"))
        subprocess.run(["cmake", "--install", os.path.dirname(stage.BIN), "--prefix", first],
                       check=True, stdout=subprocess.DEVNULL, timeout=stage.PATIENCE_S)
        first.rename(prefix)
        self.addCleanup(setattr, stage, "BIN", stage.BIN)
        self.stage.programs = stage.BIN = str(prefix / "bin")
        content = self.stage.content_with_small_series()
        hub = self.stage.start_hub(content=content)
        kiosk = self.stage.start_kiosk(content=content)
        kiosk.book_small_table()
        self.assertEqual(len(hub.wait_report("booking")), 1)
        self.assertIn(str(prefix / "lib/yizhan-kiosk/icons.bin"),
                      pathlib.Path("/proc/%d/maps" % kiosk.process.pid).read_text(encoding="utf-8"))

    def test_ready_and_alive(self):
        for is_hub, name in ((True, os.path.join(self.stage.folder, "manager")),
                             (False, "@yizhan-manager-%d" % os.getpid())):
            with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
                manager.bind(name.replace("@", "\0"))
                manager.settimeout(stage.PATIENCE_S)
                self.stage.env = {"NOTIFY_SOCKET": name, "WATCHDOG_USEC": "1000000"}
                part = self.stage.start_hub() if is_hub else self.stage.start_kiosk(hub=None)
                told = []
                while told.count("WATCHDOG=1") < 3 or len(set(told)) < 2:
                    told.append(manager.recv(256).decode())
                self.assertEqual(set(told), {"WATCHDOG=1", "MAINPID=%d\nREADY=1" % part.process.pid})

    def test_an_update_waits_for_the_visitor(self):
        kiosk = self.stage.start_kiosk(hub=None)
        screen = kiosk.tap("menu.book").screen
        kiosk.process.send_signal(signal.SIGHUP)
        kiosk.wait_log("will exit as soon as it is not in use")
        time.sleep(16)  # longer than a touch alone counts
        self.assertEqual(kiosk.settled().screen, screen)
        kiosk.end_visit()
        self.assertEqual(kiosk.process.wait(stage.PATIENCE_S), 0)

    def test_an_update_where_nobody_is(self):
        kiosk = self.stage.start_kiosk(hub=None)
        kiosk.process.send_signal(signal.SIGHUP)
        self.assertEqual(kiosk.process.wait(stage.PATIENCE_S), 0)


if __name__ == "__main__":
    ending.main()
