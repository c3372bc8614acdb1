"""Terminals on a bad line: whatever moves on goes on, however long it takes, and what is large holds
up nothing."""

import contextlib
import os
import shutil
import sqlite3
import time

import ending
import line
from notes import NoteStage, add_microphone
from stage import ROOT, wait_until


class LineStage(NoteStage):
    def setUp(self):
        super().setUp()
        self.lines = []

    def tearDown(self):
        super().tearDown()
        for each in self.lines:
            each.close()

    def start_line(self, hub, **manners):
        self.lines.append(line.Line(hub, **manners))
        return self.lines[-1]

    def start_hub(self):
        content = self.stage.content_with_small_series(capacity=12)
        add_microphone(content)
        return self.stage.start_hub(content=content, tls=True)

    def start(self, hub):
        return super().start(hub=hub, SDL_DISKAUDIODELAY="2")  # a minute is said in seconds

    def file_minute(self, kiosk):
        self.go_to_field(kiosk)
        kiosk.tap("note.open")
        kiosk.tap("note.start")
        kiosk.wait(lambda tree: tree.has("note.keep"), "the end of the minute")
        kiosk.tap("note.keep")
        self.go_to_review(kiosk)
        self.assertEqual(kiosk.tap("submit").screen, "result")
        kiosk.tap("result.done")

    def book(self, kiosk, hub):
        """How long it takes from the finger to the hub."""
        kiosk.tap("menu.book")
        kiosk.tap(kiosk.tap("day.1").ids("session.small.")[0])
        kiosk.tap("session.book")
        before, begun = len(hub.report("booking")), time.monotonic()
        kiosk.tap("submit")
        wait_until(lambda: len(hub.report("booking")) > before, "the booking")
        took_s = time.monotonic() - begun
        kiosk.tap("result.done")
        return took_s


class LineTest(LineStage):
    def test_a_new_terminal_gets_its_content(self):
        hub = self.stage.start_hub(tls=True)
        # The content takes longer than any single answer may stay away, as would a record of TLS of the
        # usual size.
        self.stage.start_kiosk(hub=self.start_line(hub, rate=600))

    def test_a_note_holds_up_nothing(self):
        """It goes on where it stopped when the terminal has been without power."""
        hub = self.start_hub()
        way = self.start_line(hub, rate=1e6, round_trip_s=0.02)
        kiosk = self.start(way)
        way.rate = 2000
        self.file_minute(kiosk)
        self.book(kiosk, hub)
        come = self.note_len(hub)
        self.assertTrue(self.is_note_coming(hub), "%d bytes of the note have come" % come)
        kiosk.kill9()
        kiosk.start()
        way.rate = 1e6
        self.wait_note(hub)
        told = self.unseal(hub)
        self.assertEqual([each["fields"]["words"]["note_s"] for each in told if "note" in each], [60])

    def test_a_new_plan_holds_up_nothing(self):
        content = self.stage.content_with_small_series(capacity=12)
        hub = self.stage.start_hub(content=content, tls=True)
        way = self.start_line(hub, rate=1e6, round_trip_s=0.02)
        kiosk = self.stage.start_kiosk(hub=way)

        def waits():
            """Whether a plan is there whose picture is still coming."""
            with contextlib.closing(sqlite3.connect("file:%s/kiosk.db?mode=ro" % kiosk.data,
                                                    uri=True)) as db:
                return db.execute("SELECT count(*) FROM content WHERE kind = 'plan-waits'").fetchone()[0]

        wait_until(lambda: not waits(), "the first plan")
        way.rate = 2000
        shutil.copy(os.path.join(ROOT, "kiosk-config", "demo", "plan.png"),
                    os.path.join(content, "demo", "plan.png"))
        hub.ctl("load", content)
        wait_until(waits, "the new plan")
        self.book(kiosk, hub)
        self.assertTrue(waits(), "the picture was there before the booking")
        way.rate = 1e6
        wait_until(lambda: not waits(), "the picture")


class WorstLineTest(LineStage):
    """5 KB/s each way, 2 s there and back, every twentieth packet lost."""

    def test_what_is_promised(self):
        hub = self.start_hub()
        begun = time.monotonic()
        kiosk = self.start(self.start_line(hub, rate=5000, round_trip_s=2, loss=0.05))
        kiosk.wait_home()
        online_s = time.monotonic() - begun
        self.assertLess(online_s, 180)
        self.file_minute(kiosk)
        begun = time.monotonic()
        took_s = sorted(self.book(kiosk, hub) for _ in range(5))
        self.assertTrue(self.is_note_coming(hub), "the note was there before the bookings")
        self.assertLess(took_s[2], 10, "seconds of each booking: %s" % took_s)
        while self.is_note_coming(hub):
            come = self.note_len(hub)
            wait_until(lambda: self.note_len(hub) > come or not self.is_note_coming(hub), "a part")
        note_s = time.monotonic() - begun
        self.assertTrue(any("note" in each for each in self.unseal(hub)))
        print("online after %.0f s, bookings after %s s, the note after %.0f s" %
              (online_s, ", ".join("%.1f" % each for each in took_s), note_s))


if __name__ == "__main__":
    ending.main()
