"""The day's sheet comes out at the counter once a day, at one of the terminals."""

import contextlib
import os
import shutil
import sqlite3
import time

import ending
from forms import FormTest
from printer import Printer
from stage import wait_until

OTHER_MENU = """menus:
  - id: other-menu
    audience: resident
    items: [{id: other-tickets, icon: ticket, name: {zh: 查进度, en: My tickets}, target: tickets}]
"""


class DayTest(FormTest):
    def begin(self):
        content = self.stage.content_with_small_series()
        self.counter = self.enterContext(Printer())
        path = os.path.join(content, "demo", "station.yaml")
        with open(path, encoding="utf-8") as file:
            station = file.read()
        hours = "desk: {opens: 08:30, closes: 17:30}"
        self.assertIn(hours, station)
        with open(path, "w", encoding="utf-8") as file:
            file.write(station.replace(hours, "desk: {opens: 00:00, closes: 24:00}")
                       + "  desk_printer: {uri: '%s', cutter: true}\n" % self.counter.uri)
        self.stage.ctl("check", content)
        return content

    def sheets(self, kiosk, name="kiosk.db"):
        """By which terminal, as this one knows it."""
        with contextlib.closing(sqlite3.connect(
                "file:%s?mode=ro" % os.path.join(kiosk.data, name), uri=True)) as db:
            return [row[0] for row in db.execute(
                "SELECT kiosk FROM desk_order WHERE printed_at IS NOT NULL AND ref LIKE 'demo/%'")]

    def test_one_for_all(self):
        content = self.begin()
        hub = self.stage.start_hub(content=content)
        first = self.stage.start_kiosk(hub=hub, content=content)
        wait_until(lambda: self.counter.slips, "the sheet")
        wait_until(lambda: self.sheets(first), "it to be noted")
        first.wait_handed_over()
        second = self.stage.start_kiosk(hub=hub, content=content)
        second.wait_online()
        wait_until(lambda: self.sheets(second), "the other terminal to know")
        self.assertEqual(self.sheets(second), ["demo-1"])
        first.kill9()
        first.start()
        first.catch_up()
        self.assertEqual(len(self.counter.slips), 1)
        self.assertEqual(self.counter.problems, [])

    def test_alone(self):
        """A terminal without a hub is its own."""
        content = self.begin()
        kiosk = self.stage.start_kiosk(content=content)
        wait_until(lambda: self.counter.slips, "the sheet of a terminal that is alone")
        wait_until(lambda: self.sheets(kiosk, "yizhan.db"), "it to be noted")
        kiosk.stop()
        kiosk.start()
        kiosk.settled()
        time.sleep(3)
        self.assertEqual(len(self.counter.slips), 1)

    def test_without_a_line(self):
        """The terminal says what it knows itself, once it has waited for the line."""
        content = self.begin()
        self.counter.unplug()
        hub = self.stage.start_hub(content=content)
        kiosk = self.stage.start_kiosk(hub=hub, content=content)
        kiosk.wait_handed_over()
        hub.stop()
        kiosk.wait(lambda tree: tree.link["state"] == "offline", "the link to be down")
        kiosk.kill9()  # with the sheet that it held
        kiosk.start()
        self.counter.plug_in()
        wait_until(lambda: self.counter.slips, "the sheet of what the terminal knows")
        wait_until(lambda: self.sheets(kiosk), "it to be noted")

    def test_cancelled_elsewhere(self):
        """What another station's terminal does with a slip of this one comes out at this counter."""
        content = self.begin()
        other = os.path.join(content, "other")
        shutil.copytree(os.path.join(content, "demo"), other)
        for name in os.listdir(other):
            if name != "station.yaml":
                os.unlink(os.path.join(other, name))
        with open(os.path.join(other, "station.yaml"), encoding="utf-8") as file:
            station = file.read().replace("id: demo", "id: other").split("  desk_printer:")[0]
        with open(os.path.join(other, "station.yaml"), "w", encoding="utf-8") as file:
            file.write(station + OTHER_MENU)
        self.stage.ctl("check", content)
        hub = self.stage.start_hub(content=content)
        here = self.stage.start_kiosk(hub=hub, content=content)
        there = self.stage.start_kiosk(hub=hub, content=content, station="other")
        wait_until(lambda: self.counter.slips, "the sheet")
        ticket = here.book_small_table().of_role("qr")[0].value
        here.tap("result.done")
        here.wait_handed_over()
        there.wait_online()
        there.scan_until(ticket, lambda tree: tree.has("ticket.cancel"))
        there.tap("ticket.cancel")
        there.tap("submit")
        wait_until(lambda: len(self.counter.slips) == 2, "the cancellation")
        self.assertEqual(self.counter.slips[1].qr_texts(), [])
        wait_until(lambda: hub.rows("SELECT 1 FROM desk_order WHERE ref LIKE '%/cancel'"
                                    " AND kiosk = 'demo-1'"), "it to be noted")
        there.end_visit()
        for kiosk in self.stage.kiosks:
            kiosk.catch_up()
        self.assertEqual(len(self.counter.slips), 2)


if __name__ == "__main__":
    ending.main()
