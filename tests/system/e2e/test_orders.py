"""What is filed, booked for today or cancelled, and who calls for help, comes out at the counter."""

import contextlib
import os
import re
import sqlite3

import ending
from forms import PHONE, SURNAME, FormTest
from printer import Printer
from sealed import find_in_clear
from stage import wait_until

BUZZER = b"\x1bB"


def drop_token(qr):
    """An order slip's code has only the number."""
    return qr.rsplit(".", 1)[0]


def memory_of(pid):
    """What a program of ours has written to, run by run."""
    with open("/proc/%d/maps" % pid, encoding="utf-8") as maps, \
            open("/proc/%d/mem" % pid, "rb", 0) as memory:
        for line in maps:
            span, rights = line.split()[:2]
            start, end = (int(part, 16) for part in span.split("-"))
            if rights.startswith("rw") and end - start < 1 << 30:
                with contextlib.suppress(OSError):  # reserved, and never used
                    memory.seek(start)
                    yield memory.read(end - start)


class OrdersTest(FormTest):
    def begin(self, more="buzzer: true", hub=True):
        content = self.stage.content_with_small_series(
            contact="{phone: none, name: none}", capacity=8)
        self.counter = self.enterContext(Printer())
        self.add_printer(os.path.join(content, "demo", "station.yaml"), more)
        self.stage.ctl("check", content)
        self.hub = self.stage.start_hub(content=content) if hub else None
        visitors = self.enterContext(Printer())
        return self.stage.start_kiosk(hub=self.hub, content=content, printer=visitors.uri), visitors

    def add_printer(self, path, more):
        """At a desk that is closed now: no sheet of the day comes between the orders."""
        with open(path, encoding="utf-8") as file:
            station = file.read()
        usual = "desk: {opens: 08:30, closes: 17:30}"
        self.assertIn(usual, station)
        with open(path, "w", encoding="utf-8") as file:
            file.write(station.replace(usual, "desk: {opens: 18:00, closes: 18:30}")
                       + "  desk_printer: {uri: '%s', cutter: true, %s}\n" % (self.counter.uri, more))

    def order(self, n, what):
        """The n-th slip of the counter's printer, once it is there."""
        slips = wait_until(lambda: len(self.counter.slips) >= n and self.counter.slips, what)
        self.assertEqual(len(slips), n, what)
        return slips[n - 1]

    def rows(self, kiosk, columns="ticket, event, printed_at"):
        name = "kiosk.db" if self.hub else "yizhan.db"
        with contextlib.closing(sqlite3.connect(
                "file:%s?mode=ro" % os.path.join(kiosk.data, name), uri=True)) as db:
            return db.execute("SELECT %s FROM desk_slip ORDER BY n" % columns).fetchall()

    def wait_noted(self, kiosk, n):
        wait_until(lambda: sum(at is not None for _, _, at in self.rows(kiosk)) == n,
                   "%d slips to be noted" % n)

    def test_each_of_them(self):
        kiosk, visitors = self.begin()
        qr, ticket = self.file(kiosk)
        filed = self.order(1, "the request")
        self.assertEqual(filed.qr_texts(), [drop_token(qr)])
        self.assertIn(BUZZER, self.counter.received)
        self.assertEqual([slip.qr_texts() for slip in visitors.slips], [[qr]])
        self.assertNotIn(BUZZER, visitors.received)
        kiosk.tap("result.done")

        kiosk.tap("menu.book")
        kiosk.tap("day.0")
        kiosk.tap(kiosk.settled().ids("session.small.")[0])
        kiosk.tap("session.book")
        tree = kiosk.tap("submit")
        booking = tree.of_role("qr")[0].value
        self.assertEqual(self.order(2, "today's booking").qr_texts(), [drop_token(booking)])
        kiosk.tap("result.done")

        kiosk.scan_until(booking, lambda tree: tree.has("ticket.cancel"))
        kiosk.tap("ticket.cancel")
        kiosk.tap("submit")
        self.assertEqual(self.order(3, "the cancellation").qr_texts(), [drop_token(booking)])
        kiosk.end_visit()

        kiosk.tap("nav.call")
        self.assertEqual(self.order(4, "the call").qr_texts(), [])
        kiosk.end_visit()
        self.wait_noted(kiosk, 4)
        self.assertEqual(self.counter.problems, [])
        self.assertEqual([(row[0], row[1]) for row in self.rows(kiosk)][:1], [(ticket, "file")])
        self.assertEqual([row[1] for row in self.rows(kiosk)], ["file", "book", "cancel", "call"])

        kiosk.tap("menu.book")  # another day's is no order
        kiosk.tap("day.1")
        kiosk.tap(kiosk.settled().ids("session.small.")[0])
        kiosk.tap("session.book")
        self.assertEqual(kiosk.tap("submit").screen, "result")
        kiosk.end_visit()
        kiosk.catch_up()
        self.assertEqual(len(self.counter.slips), 4)
        self.assertEqual(find_in_clear(self.stage.folder, PHONE), [])

    def test_names_are_forgotten(self):
        """When the slip is out and the visitor has left, nothing in memory says who they were; but
        for what this test was told, as JSON."""
        kiosk, _ = self.begin()
        self.file(kiosk)
        self.order(1, "the request")
        self.wait_noted(kiosk, 1)
        kiosk.tap("result.done")
        kiosk.settled()
        looked_at = 0
        for run in memory_of(kiosk.process.pid):
            looked_at += len(run)
            for words in (PHONE, "138 1234 5678", SURNAME + "女士"):
                for found in re.finditer(re.escape(words.encode()), run):
                    before = run[max(0, found.start() - 18):found.start()]
                    self.assertRegex(before, b'(name|value)":"[^"]*$', words)
        self.assertGreater(looked_at, 1 << 20)

    def test_without_the_hub(self):
        kiosk, _ = self.begin()
        self.hub.stop()
        kiosk.wait(lambda tree: tree.link["state"] == "offline", "the link to be down")
        qr, _ = self.file(kiosk)
        self.assertEqual(self.order(1, "the request").qr_texts(), [drop_token(qr)])
        kiosk.tap("result.done")
        kiosk.tap("nav.call")
        self.order(2, "the call")
        # Only a call that the desk knows of can be taken back.
        tree = kiosk.wait(lambda tree: tree.ids("call.off"), "the desk to know")
        self.assertIn("现在没人值班", tree.text())

    def test_the_counter_has_no_paper(self):
        """Nobody else waits for it, and all of it comes by itself; what a restart cut off without
        its words."""
        kiosk, visitors = self.begin(more="paper_mm: 80")
        self.counter.state = "out"
        codes = []
        for _ in range(2):
            codes.append(self.file(kiosk)[0])
            self.assertEqual(len(visitors.slips), len(codes))
            kiosk.tap("result.done")
        self.assertEqual(self.counter.slips, [])
        kiosk.kill9()
        self.counter.unplug()
        kiosk.start()
        codes.append(self.file(kiosk)[0])
        kiosk.tap("result.done")
        self.assertEqual(len(visitors.slips), 3)
        self.counter.state = "ok"
        self.counter.plug_in()
        self.order(3, "all three")
        slips = self.counter.slips
        self.assertEqual([slip.qr_texts()[0] for slip in slips], list(map(drop_token, codes)))
        self.assertEqual({slip.width_dots for slip in slips}, {576})
        self.assertLess(slips[0].height_dots, slips[2].height_dots, "the words are lost")
        self.wait_noted(kiosk, 3)

    def test_in_confidence(self):
        kiosk, _ = self.begin()
        for what in ("menu.report", "kind.talks", "item.legal", "item.go", "field.agree",
                     "field.area.work"):
            tree = kiosk.tap(what)
        while tree.screen == "form":
            tree = kiosk.tap("form.next")
        self.fill_name(kiosk)
        kiosk.tap("field.phone")
        kiosk.type(PHONE)
        kiosk.tap("contact.next")
        self.assertEqual(kiosk.tap("submit").screen, "result")
        secret = self.order(1, "a slip with number and time")
        self.assertEqual(secret.qr_texts(), [])

    def test_a_torn_slip_comes_again(self):
        kiosk, _ = self.begin()
        self.counter.cut_cable_after = 4000
        qr, _ = self.file(kiosk)
        wait_until(lambda: len(self.counter.received) >= 4000, "a part of the slip")
        self.counter.cut_cable_after = None
        self.assertEqual(self.order(1, "the whole slip").qr_texts(), [drop_token(qr)])
        self.wait_noted(kiosk, 1)

    def test_power_fails_while_it_prints(self):
        """Nobody knows how much came out, so the next slip says that it may be the second."""
        def is_marked(slip):
            """Whether it begins with a frame."""
            top = slip.ink_rows()[0][0]
            return sum(slip.is_black(x, top) for x in range(slip.width_dots)) > 80
        kiosk, _ = self.begin()
        self.counter.cut_cable_after = 4000
        _, ticket = self.file(kiosk)
        wait_until(lambda: self.rows(kiosk, "is_sent") == [(1,)], "a part of the slip")
        kiosk.kill9()
        self.counter.cut_cable_after = None
        kiosk.start()
        again = self.order(1, "the next slip")
        self.assertIn(ticket, again.qr_texts()[0])
        self.assertTrue(is_marked(again))
        self.file(kiosk)
        self.assertFalse(is_marked(self.order(2, "another order")))


if __name__ == "__main__":
    ending.main()
