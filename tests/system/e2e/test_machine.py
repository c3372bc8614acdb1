"""The page about the machine, and a terminal out of use, on the real programs: a printer that runs
out of paper, a hub that comes and goes, a pause that outlasts a restart."""

import contextlib
import os
import subprocess

import ending
import stage
from members import MemberTest
from printer import Printer
from stage import BIN, StageTest


class MachineTest(StageTest):
    def new_terminal(self, hub, token, **options):
        kiosk = stage.Kiosk(self.stage, "kiosk1", hub=hub, **options)
        self.stage.kiosks.append(kiosk)
        kiosk.token = token
        return kiosk.start()

    def wait_row(self, kiosk, name, words):
        """Until the line of this name says so."""
        return kiosk.wait(lambda tree: any(node.name == name and words in node.value
                                           for node in tree.of_role("item")),
                          "%s: %s" % (name, words))

    def test_a_technician_looks_round(self):
        """From the screen of a terminal without a hub, which comes, and goes again."""
        hub = self.stage.start_hub()
        token = hub.enrol()
        hub.stop()
        with Printer("out") as printer:
            kiosk = self.new_terminal(hub, token, printer=printer.uri)
            self.assertEqual(kiosk.tap("enroll.machine").screen, "machine")
            self.wait_row(kiosk, "打印机", "没有纸了")
            printer.state = "ok"
            self.wait_row(kiosk, "打印机", "有纸，能打")
            self.wait_row(kiosk, "磁盘", "还空")
            kiosk.tap("try.printer")
            stage.wait_until(lambda: len(printer.slips) == 1, "the test slip")
            printer.state = "out"
            self.wait_row(kiosk, "打印机", "没有纸了 打开盖子")
            self.wait_row(kiosk, "服务器", "连不上服务器")
            hub.start()
            with contextlib.suppress(AssertionError):  # it may have found the hub by itself by now
                kiosk.tap("try.hub")
            self.wait_row(kiosk, "服务器", "连着服务器")
            self.wait_row(kiosk, "时钟", "和服务器差")
            # Whoever is not known there cannot take it out of use.
            self.assertFalse(kiosk.settled().has("machine.pause"))
            hub.stop()
            self.wait_row(kiosk, "服务器", "起连不上服务器")
            self.assertEqual(kiosk.tap("nav.home").screen, "home")
            kiosk.wait_quiet()

    def test_fingers(self):
        kiosk = self.new_terminal(self.stage.start_hub(), None)
        kiosk.tap("enroll.machine")
        field = kiosk.tap("try.touch").node("touch.field")
        x, y, w, h = field.rect
        kiosk.display.hand.drag(x + 5, y + 5, x + w - 5, y + 5)
        kiosk.wait(lambda tree: "还剩 132 格" in tree.text(), "a row that is lit up")

    def test_acceptance_outlasts_a_restart(self):
        """On a kiosk that has no content yet."""
        with Printer() as printer:
            kiosk = self.new_terminal(self.stage.start_hub(), None, printer=printer.uri)
            for what in "enroll.machine", "machine.acceptance", "accept.fail", "accept.pass":
                kiosk.tap(what)
            kiosk.kill9()
            kiosk.start().tap("enroll.machine")
            self.assertIn("3/13 打印宽度", kiosk.tap("machine.acceptance").text())
            for _ in range(11):
                tree = kiosk.tap("accept.skip")
            self.assertIn("通过 1 项，不通过 1 项，没有验 11 项", tree.text())
            kiosk.tap("accept.print")
            stage.wait_until(lambda: len(printer.slips) == 1, "the summary")

    def resume(self, *options):
        return subprocess.run([os.path.join(BIN, "yizhan-kiosk"), "--resume", *options],
                              capture_output=True, text=True, timeout=stage.PATIENCE_S, check=False)

    def test_a_pause_outlasts_a_restart(self):
        hub = self.stage.start_hub()
        kiosk = self.stage.start_kiosk()
        kiosk.stop()
        self.assertIn("was not out of service", self.resume("--data", kiosk.data).stdout)
        with open(os.path.join(kiosk.data, "paused"), "w", encoding="utf-8") as file:
            file.write("own 今天停电\n")
        for _ in range(2):
            kiosk.start()
            tree = kiosk.wait_online()
            self.assertIn("本机暂停使用", tree.text())
            self.assertIn("今天停电", tree.text())
            self.assertEqual(tree.screen, "enroll")
            self.assertFalse(tree.has("enroll.machine"))
            kiosk.stop()
        kiosk.start().wait_online()
        # It is still its hub's: content comes.
        hub.ctl("load", stage.CONTENT)
        self.assertIn("back in service", self.resume("--data", kiosk.data).stdout)
        kiosk.display.hand.tap(500, 1500)
        kiosk.wait(lambda tree: tree.screen == "home", "its first screen")
        kiosk.stop()
        self.assertEqual(kiosk.start().settled().screen, "home")

    def test_what_resume_wants(self):
        told = self.resume()
        self.assertEqual(told.returncode, 2)
        self.assertIn("--data DIR", told.stderr)
        told = self.resume("--data", os.path.join(self.stage.folder, "nowhere"))
        self.assertEqual(told.returncode, 1)
        self.assertIn("nowhere", told.stderr)


class PauseTest(MemberTest):
    def test_staff_have_no_desk_while_it_is_out_of_use(self):
        self.hub = self.stage.start_hub()
        badge, pin = self.hire("head")
        kiosk = self.stage.start_kiosk()
        kiosk.stop()
        with open(os.path.join(kiosk.data, "paused"), "w", encoding="utf-8") as file:
            file.write("own 今天停电\n")
        kiosk.start().scan_until(badge, lambda tree: tree.screen == "sign_in")
        for digit in pin:
            kiosk.tap("key." + digit)
        kiosk.wait(lambda tree: tree.screen == "machine", "the page of the machine")
        self.assertEqual(kiosk.tap("nav.home").screen, "enroll")


if __name__ == "__main__":
    ending.main()
