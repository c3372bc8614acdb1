"""Printers and scanners as they are sold, on the real programs."""

import os
import subprocess
import time

import ending
import stage
from printer import Printer
from serial_printer import SerialPrinter
from stage import BIN, StageTest

CARD = "YZC-A2D8-5TQD-FJX7-RZY6-W"
SILENT = "the printer does not report a valid state"


class PrinterPageTest(StageTest):
    """yizhanctl printer test: a page, and in words what was found."""

    def try_out(self, uri, *options):
        return subprocess.run([os.path.join(BIN, "yizhanctl"), "printer", "test", uri, *options],
                              capture_output=True, text=True, timeout=stage.PATIENCE_S, check=False)

    def find(self, state):
        """A printer that a busy machine lets answer too late counts as silent: then once more."""
        for _ in range(5):
            with Printer(state) as printer:
                told = self.try_out(printer.uri)
                said = told.stdout + told.stderr
            if SILENT not in said or state in ("silent", "parrot"):
                break
        return told.returncode, said, len(printer.slips)

    def test_what_was_found(self):
        for state, status, words in (
                ("ok", 0, "the printer is ready"), ("near_end", 0, "nearly used up"),
                ("out", 1, "has no paper"), ("cover", 1, "cover is open"),
                ("untaken", 0, "the printer is ready"), ("untaken_out", 1, "has no paper"),
                ("error", 1, "reports a fault"), ("silent", 0, SILENT), ("parrot", 0, SILENT)):
            with self.subTest(state):
                returned, said, pages = self.find(state)
                self.assertEqual((returned, pages), (status, 1 - status), said)
                self.assertIn(words, said)
                self.assertEqual("the page was printed" in said,
                                 state in ("ok", "near_end", "untaken"))

    def test_a_late_answer_is_no_open_cover(self):
        with Printer("epson") as printer:
            printer.late.append(0x16)
            told = self.try_out(printer.uri)
        self.assertEqual((told.returncode, len(printer.slips)), (0, 1), told.stderr)

    def test_a_serial_printer_that_pauses(self):
        with SerialPrinter() as printer:
            told = self.try_out(printer.uri)
        self.assertGreater(printer.lost, 0)
        self.assertIn("at 9600 baud a slip takes about 44 s: set the printer to 115200", told.stdout)

        with SerialPrinter() as printer:
            told = self.try_out(printer.uri + "?baud=19200&flow=xonxoff")
        self.assertIn("the page was printed", told.stdout, told.stderr)
        self.assertEqual(printer.lost, 0)
        self.assertEqual(set(printer.reader.slips[0].rows[-1]), {0xFF})
        self.assertIn(b"19200 baud\nA slip takes about 22 s.\nSet the printer to 115200",
                      printer.received)

        with SerialPrinter("out") as printer:
            self.assertIn("has no paper", self.try_out(printer.uri + "?flow=xonxoff").stderr)

    def test_nothing_there(self):
        told = self.try_out("tcp://127.0.0.1:%d" % stage.free_port())
        self.assertEqual(told.returncode, 1)
        self.assertIn("the printer does not answer", told.stderr)

    def test_the_page(self):
        for options, dots in (((), 384), (("--paper", "80"), 576), (("--dots", "360"), 360)):
            with self.subTest(dots), Printer() as printer:
                told = self.try_out(printer.uri, *options)
                self.assertEqual(told.returncode, 0, told.stderr)
                self.assertIn("dots: %d" % dots, told.stdout)
                self.assertIn(b"WIDTH: %d dots" % dots, printer.received)
                page, = printer.slips
                self.assertEqual(page.width_dots, dots)
                # From the first dot to the last, and a whole row of black.
                self.assertTrue(page.is_black(0, 40) and page.is_black(dots - 1, 40))
                self.assertFalse(page.is_black(dots // 2 + 8, 40))
                self.assertEqual(set(page.rows[-1]), {0xFF})


class BusyTest(StageTest):
    """A scan is read however late its keys are fetched."""

    def test_keys_fetched_late(self):
        kiosk = self.stage.start_kiosk(hub=None)
        hand = kiosk.display.hand
        for _ in range(40):
            kiosk.tap("menu.tickets")
            kiosk.tap("tickets.number")
            begun = time.monotonic()
            hand.type(CARD[:8])
            time.sleep(0.005)  # for the terminal to fetch them
            with kiosk.held_still():
                hand.type(CARD[8:] + "\n")
                typed_s = time.monotonic() - begun
                time.sleep(0.4)
            screen = kiosk.settled().screen
            if typed_s < 0.03:  # else no scanner typed it
                self.assertEqual(screen, "home")
                return
            if screen != "home":
                kiosk.tap("nav.home")
        self.skipTest("this machine never typed fast enough")


if __name__ == "__main__":
    ending.main()
