"""The main job: a visitor books at a terminal, a slip with a QR comes out, the hub's database and
the other terminals agree; whatever is killed in between, nothing is lost and nothing doubled."""

import datetime
import os
import re
import signal
import time

import ending
import escpos
from printer import Printer
from stage import StageTest, wait_until

LINE_DOTS = 32  # 4 mm at 203 dots an inch


class BookingTest(StageTest):
    def begin(self, kiosks=1, printer=None, **series):
        content = self.stage.content_with_small_series(**series)
        self.hub = self.stage.start_hub(content=content)
        return [self.stage.start_kiosk(content=content, printer=printer) for _ in range(kiosks)]

    def open_list(self, kiosk):
        kiosk.tap("menu.book")
        return kiosk.tap("day.1")

    def review(self, kiosk):
        """From home to the page before sending; gives the session's id."""
        button = self.open_list(kiosk).ids("session.small.")[0]
        kiosk.tap(button)
        self.assertEqual(kiosk.tap("session.book").screen, "review")
        return button.removeprefix("session.")

    def book(self, kiosk):
        session = self.review(kiosk)
        tree = kiosk.tap("submit")
        self.assertEqual(tree.screen, "result", str(tree))
        return session, tree

    def ticket_of(self, tree):
        qr = tree.of_role("qr")[0]
        return qr.value, qr.value.rsplit("/T/", 1)[1].split(".")[0]

    def words(self, tree):
        """What the list says about the small table; nothing on another screen."""
        return next((node.value for node in tree.of_role("item") if node.name == "小桌会"), "")

    def left(self, tree):
        return int(re.search(r"还有 (\d+) 位", self.words(tree)).group(1))

    def test_one_booking(self):
        kiosk, = self.begin()
        session, tree = self.book(kiosk)
        qr, ticket = self.ticket_of(tree)
        self.assertRegex(qr, r"^HTTPS://YIZHAN\.INVALID/T/[0-9A-HJKMNP-TV-Z]{10}\.[0-9A-Z]{114}$")
        self.assertLessEqual(len(qr), 221)
        self.assertTrue(tree.has("%s-%s-%s" % (ticket[:3], ticket[3:7], ticket[7:])))

        slips = kiosk.slips()
        self.assertEqual([slip.qr_texts() for slip in slips], [[qr]])
        self.assertTrue(slips[0].is_cut)
        with open(kiosk.slip_file, "rb") as file:  # pushed out first: there may be no knife
            self.assertEqual(file.read()[-7:], b"\x1bd\x06\x1dVB\x18")
        self.assertIn(slips[0].width_dots, (384, 576))
        self.assertLessEqual(slips[0].largest_band_rows, 256)
        for _, rows in slips[0].ink_rows()[:1]:
            self.assertGreaterEqual(rows, LINE_DOTS // 2)

        row, = self.hub.wait_report("booking")
        self.assertEqual((row["ticket"], row["programme"], row["session"], row["seats"],
                          row["state"], row["kiosk"]),
                         (ticket, "small", session, 1, "booked", "demo-1"))
        self.assertRegex(row["starts_at"], r"^\d{4}-\d\d-\d\dT21:00:00\+08:00$")
        op, = self.hub.report("op", kind="book")
        self.assertEqual((op["kiosk"], op["verdict"]), ("demo-1", "accepted"))

        status, page = self.hub.get("/T/" + qr.rsplit("/T/", 1)[1])
        self.assertEqual(status, 200)
        self.assertIn("小桌会", page)

        again = kiosk.tap("print.again")
        self.assertEqual(self.ticket_of(again)[0], qr)
        self.assertEqual([slip.qr_texts() for slip in kiosk.slips()], [[qr], [qr]])
        self.assertEqual(kiosk.tap("result.done").screen, "home")
        self.assertEqual(len(self.hub.report("booking")), 1)

    def test_the_programme_changes(self):
        """Who holds a slip is told what is true now, and staff whom to call up."""
        kiosk, = self.begin()
        session, tree = self.book(kiosk)
        qr, ticket = self.ticket_of(tree)
        kiosk.tap("result.done")
        kiosk.wait_handed_over()
        self.assertEqual(self.hub.ctl("changed"), "every slip is right\n")

        series = os.path.join(self.hub.content, "demo", "small.yaml")
        with open(series, encoding="utf-8") as file:
            planned = file.read()
        with open(series, "w", encoding="utf-8") as file:
            file.write(planned.replace("starts: 21:00", "starts: 20:30"))
        self.assertIn("yizhanctl changed", self.hub.ctl("load", self.hub.content))
        shown = "%s-%s-%s" % (ticket[:3], ticket[3:7], ticket[7:])
        day = session.removeprefix("small.")
        self.assertEqual(self.hub.ctl("changed", "--station", "demo"),
                         "%s small was %s 21:00, now %s 20:30, places 1, left no phone number\n"
                         % (shown, day, day))
        self.assertEqual(self.hub.report("booking")[0]["starts_at"], day + "T20:30:00+08:00")
        for starts, words in (("21:00", "as planned again, %s 21:00" % day),
                              ("20:30", "was %s 21:00, now %s 20:30" % (day, day))):
            with open(series, "w", encoding="utf-8") as file:
                file.write(planned.replace("starts: 21:00", "starts: " + starts))
            self.hub.ctl("load", self.hub.content)
            self.assertIn("%s small %s, places 1" % (shown, words), self.hub.ctl("changed"))
        self.check_told(kiosk, qr, "20:30", "原定")

        later = str(datetime.date.fromisoformat(day) + datetime.timedelta(days=2))
        with open(os.path.join(self.hub.content, "demo", "later.yaml"), "w",
                  encoding="utf-8") as file:
            file.write("changes:\n  - {id: later, session: %s, date: %s, starts: 19:00, ends: 20:00,"
                       " why: {zh: 换暖气, en: New heating}}\n" % (session, later))
        self.hub.ctl("load", self.hub.content)
        self.assertIn("was %s 21:00, now %s 19:00, places 1" % (day, later),
                      self.hub.ctl("changed"))
        self.check_told(kiosk, qr, "19:00", "原定", "换暖气")
        self.hub.execute("UPDATE booking SET turn_s = 1200")
        self.assertIn("now %s 19:00, places 1, left no phone number, tell them that their turn is at"
                      " %s 19:20\n" % (later, later), self.hub.ctl("changed"))
        self.hub.execute("UPDATE booking SET turn_s = -1")

        with open(os.path.join(self.hub.content, "demo", "away.yaml"), "w",
                  encoding="utf-8") as file:
            file.write("notices:\n  - {id: away, kind: closed, title: {zh: 停电停一次, en: No power},"
                       " from: %s, until: %s, sessions: [%s]}\n" % (day, day, session))
        self.hub.ctl("load", self.hub.content)
        self.assertIn("was %s 21:00, called off, places 1" % day, self.hub.ctl("changed"))
        self.assertEqual(self.hub.report("booking")[0]["state"], "cancelled")
        self.check_told(kiosk, qr, "活动取消", "停电停一次")

    def test_called_off_before_it_is_sent(self):
        """A visit ends on the content it began with, but not on what was refused for it."""
        kiosk, = self.begin()
        session = self.review(kiosk)
        day = session.removeprefix("small.")
        with open(os.path.join(self.hub.content, "demo", "away.yaml"), "w",
                  encoding="utf-8") as file:
            file.write("notices:\n  - {id: away, kind: closed, title: {zh: 停电停一次, en: No power},"
                       " from: %s, until: %s, sessions: [%s]}\n" % (day, day, session))
        self.hub.ctl("load", self.hub.content)
        tree = kiosk.tap("submit")
        self.assertIn("没有办成", tree.text())
        kiosk.wait(lambda tree: tree.has("ticket.others"), "other times")
        kiosk.tap("nav.home")
        self.open_list(kiosk)
        kiosk.wait(lambda tree: "取消" in self.words(tree), "the list to say it")

    def check_told(self, kiosk, qr, *words):
        """On the ticket's page, which phones open, and on the screen."""
        page = self.hub.get("/T/" + qr.rsplit("/T/", 1)[1])[1]
        for word in words:
            self.assertIn(word, page)

        def is_told():
            """To the next visitor: one who is there already keeps the content they began with."""
            kiosk.scan(qr)
            tree = kiosk.settled()
            if tree.has("nav.end"):
                kiosk.end_visit()
            return all(word in tree.text() for word in words)
        wait_until(is_told, " and ".join(words))

    def test_a_double_tap_books_nothing(self):
        """The button that sends lies where the one that leads to it was."""
        kiosk, = self.begin()
        kiosk.tap(self.open_list(kiosk).ids("session.small.")[0])
        x, y = kiosk.settled().node("session.book").centre
        with kiosk.held_still() as hand:
            hand.tap(x, y)
            hand.tap(x, y)
        tree = kiosk.settled()
        self.assertEqual(tree.screen, "review")
        left, top, width, height = tree.node("submit").rect
        self.assertTrue(left <= x < left + width and top <= y < top + height)
        # Whoever knows the page need not wait.
        self.assertEqual(kiosk.tap("submit").screen, "result")
        self.assertEqual(kiosk.tap("result.done").screen, "home")
        self.assertEqual(len(self.hub.wait_report("booking")), 1)

    def test_wide_paper(self):
        """A station whose content names rolls of 80 mm gets slips of 576 dots."""
        content = self.stage.content_with_small_series()
        path = os.path.join(content, "demo", "station.yaml")
        with open(path, "a", encoding="utf-8") as file:
            file.write("  paper_mm: 80\n")
        kiosk = self.stage.start_kiosk(hub=None, content=content)
        _, tree = self.book(kiosk)
        qr, _ = self.ticket_of(tree)
        slip, = kiosk.slips()
        self.assertEqual((slip.width_dots, slip.qr_texts()), (576, [qr]))

    def test_what_content_says_of_a_printer(self):
        """Without a cutter the slip is pushed out for a hand to tear, and no knife is called."""
        content = self.stage.content_with_small_series()
        with open(os.path.join(content, "demo", "station.yaml"), "a", encoding="utf-8") as file:
            file.write("  printer: {dots: 360, cutter: false, buzzer: true}\n")
        kiosk = self.stage.start_kiosk(hub=None, content=content)
        self.book(kiosk)
        with open(kiosk.slip_file, "rb") as file:
            data = file.read()
        reader = escpos.Reader()
        reader.feed(data)
        self.assertEqual((reader.problems, reader.slips, reader.current.width_dots), ([], [], 360))
        self.assertEqual(data[-7:], b"\x1bd\x06\x1bB\x02\x03")

    def test_the_last_place(self):
        first, second = self.begin(kiosks=2, capacity=2)
        self.book(first)
        self.open_list(second)
        second.wait(lambda tree: "还有 1 位" in self.words(tree), "one place left")
        first.tap("result.done")
        self.book(first)
        second.wait(lambda tree: "约满" in self.words(tree), "full")
        first.wait_handed_over()
        states = [row["state"] for row in self.hub.report("booking")]
        self.assertEqual(states, ["booked", "booked"])

    def test_two_slips_quickly_after_another(self):
        """Who scans the second before the hub has answered the first is told about it all the same."""
        first, second = self.begin(kiosks=2)
        slips = []
        for _ in range(2):
            slips.append(self.ticket_of(self.book(first)[1]))
            first.tap("result.done")
        first.wait_handed_over()

        def is_scanned(qr, shown):
            time.sleep(0.3)  # what comes right behind a scan belongs to it
            with second.held_still() as hand:
                hand.type(qr + "\n")
            return shown in second.tree().text()
        self.hub.process.send_signal(signal.SIGSTOP)
        for qr, ticket in slips:
            shown = "%s-%s-%s" % (ticket[:3], ticket[3:7], ticket[7:])
            wait_until(lambda qr=qr, shown=shown: is_scanned(qr, shown), "ticket " + shown)
        self.hub.process.send_signal(signal.SIGCONT)
        text = second.settled().text()
        self.assertIn(shown, text)
        self.assertIn("小桌会", text)

    def test_one_number_everywhere(self):
        """Ten places, of which each terminal is lent one: all show the same number, nothing reads
        as taken, and five pairs get all ten, whoever asks where."""
        kiosks = self.begin(kiosks=2, capacity=10)
        lent = "SELECT id FROM session WHERE (SELECT sum(granted) FROM pool WHERE session = id" \
               " AND owner <> 'hub') = 2"
        wait_until(lambda: self.hub.rows(lent), "places lent to both")
        for pair in range(5):
            left = 10 - 2 * pair
            for kiosk in kiosks:
                self.open_list(kiosk)
                tree = kiosk.wait(lambda tree: "还有 %d 位" % left in self.words(tree),
                                  "%d places" % left)
                self.assertNotRegex(self.words(tree), r"共 \d+")
            kiosk, other = kiosks[pair % 2], kiosks[1 - pair % 2]
            other.tap("nav.home")
            kiosk.tap(kiosk.tree().ids("session.small.")[0])
            self.assertNotRegex(kiosk.tap("party.more").text(), r"共 \d+")
            kiosk.tap("session.book")
            kiosk.tap("submit")
            kiosk.wait(lambda tree: "约好了" in tree.text(), "the hub's word")
            kiosk.tap("result.done")
        kiosks[0].wait_handed_over()
        self.assertEqual([(row["state"], row["seats"]) for row in self.hub.report("booking")],
                         [("booked", 2)] * 5)

    def cancel(self, kiosk, qr):
        tree = kiosk.scan_until(qr, lambda tree: tree.screen == "ticket")
        for _ in range(9):  # a page that has just changed takes no touch
            if "已取消" in tree.text() or "取消记下了" in tree.text():
                return tree
            self.assertEqual(tree.screen, "ticket", str(tree))
            tree = kiosk.tap("submit" if tree.has("submit") else "ticket.cancel")
        self.fail(str(tree))

    def test_cancelled_elsewhere(self):
        here, there = self.begin(kiosks=2)
        _, tree = self.book(here)
        qr, _ = self.ticket_of(tree)
        here.wait_handed_over()
        self.cancel(there, qr)
        tree = here.wait(lambda tree: tree.screen == "ticket", "the result to give way")
        self.assertIn("已取消", tree.text())
        self.assertNotIn("约好了", tree.text())
        here.end_visit()
        there.end_visit()

        _, tree = self.book(here)
        qr, ticket = self.ticket_of(tree)
        here.wait_handed_over()
        self.hub.stop()
        there.wait(lambda tree: tree.link["state"] == "offline", "the line to be gone")
        tree = self.cancel(there, qr)
        self.assertIn("联网后送出", tree.text())
        there.end_visit()
        tree = there.scan_until(qr, lambda tree: "取消记下了" in tree.text())
        self.assertFalse(tree.has("约好了") or tree.has("ticket.cancel"), str(tree))
        self.hub.start()
        wait_until(lambda: self.hub.report("booking", ticket=ticket)[0]["state"] == "cancelled",
                   "the hub to hear of it")

    def test_a_place_comes_free(self):
        """Who waits and still stands there reads it, and gets a slip that says so."""
        first, second = self.begin(kiosks=2, capacity=1, waiting_max=3)
        qr, _ = self.ticket_of(self.book(first)[1])
        first.tap("result.done")
        first.wait_handed_over()
        second.wait_online()
        self.open_list(second)
        second.wait(lambda tree: "约满" in self.words(tree), "full")
        second.tap("nav.home")
        _, tree = self.book(second)
        self.assertIn("候补第 1 位", tree.text())
        self.cancel(first, qr)
        second.wait(lambda tree: tree.screen == "ticket", "the result to give way")
        second.wait(lambda tree: "约好了" in tree.text() and tree.has("print.again"), "a place")
        second.tap("print.again")
        wait_until(lambda: len(second.slips()) == 2, "the new slip")

    def test_two_take_the_last_place(self):
        first, second = self.begin(kiosks=2, capacity=1)
        self.review(first)
        self.review(second)
        # At once: a page that another's order has just changed would take no touch.
        places = [kiosk.settled().node("submit").centre for kiosk in (first, second)]
        with first.held_still() as one, second.held_still() as other:
            one.tap(*places[0])
            other.tap(*places[1])
        shown = [kiosk.settled() for kiosk in (first, second)]
        wait_until(lambda: len(self.hub.report("op", kind="book")) == 2, "both orders at the hub")
        self.assertEqual(sum(row["seats"] for row in self.hub.report("booking", state="booked")), 1)
        verdicts = sorted(row["verdict"] for row in self.hub.report("op", kind="book"))
        self.assertEqual(verdicts, ["accepted", "refused"])
        promised = [tree for tree in shown if "约好了" in tree.text()]
        told = [tree for tree in shown if tree.of_role("qr")]
        self.assertLessEqual(len(promised), 1)
        self.assertEqual(len(first.slips() + second.slips()), len(told))
        # Who hears nothing from the hub in time gets a slip that says so.
        if len(told) > 1:
            print("the hub's answer came too late for one of the two", flush=True)

    def test_a_hub_killed_and_back(self):
        first, second = self.begin(kiosks=2, capacity=20)
        _, tree = self.book(first)
        tickets = {self.ticket_of(tree)[1]}
        first.tap("result.done")
        self.hub.kill9()
        for kiosk in (first, second, first):
            _, tree = self.book(kiosk)
            self.assertNotEqual(tree.link["state"], "online")
            tickets.add(self.ticket_of(tree)[1])
            kiosk.tap("result.done")
        self.assertEqual(len(tickets), 4)
        self.hub.start()
        for kiosk in (first, second):
            kiosk.wait_handed_over()
        rows = self.hub.report("booking")
        self.assertEqual({row["ticket"] for row in rows}, tickets)
        self.assertEqual(len(rows), 4)
        self.assertEqual({row["state"] for row in rows}, {"booked"})
        for kiosk in (first, second):
            # Places lent to the other terminal are not on offer here.
            self.open_list(kiosk)
            kiosk.wait(lambda tree: 12 <= self.left(tree) <= 16, "the places that are left")

    def test_a_kiosk_killed_at_once(self):
        """Right after the touch that sends: the booking is whole or it is not there."""
        kiosk, = self.begin(capacity=20)
        shown = set()
        for delay_s in (0, 0.01, 0.03, 0.1, 0.3):
            self.review(kiosk)
            kiosk.display.hand.tap(*kiosk.tree().node("submit").centre)
            time.sleep(delay_s)
            tree = kiosk.tree()
            if tree.screen == "result" and tree.of_role("qr"):
                shown.add(self.ticket_of(tree)[1])
            kiosk.kill9()
            kiosk.token = None
            kiosk.start()
            kiosk.wait_handed_over()
        rows = self.hub.report("booking")
        tickets = [row["ticket"] for row in rows]
        self.assertEqual(len(tickets), len(set(tickets)))
        self.assertLessEqual(shown, set(tickets))
        printed = {text for slip in kiosk.slips() for text in slip.qr_texts()}
        self.assertLessEqual({text.rsplit("/T/", 1)[1].split(".")[0] for text in printed},
                             set(tickets))
        self.assertLessEqual(len(rows), 5)
        sequence = [row["seq"] for row in self.hub.report("op", kiosk="demo-1")]
        self.assertEqual(sorted(sequence), list(range(1, len(sequence) + 1)))

    def book_until_known(self, kiosk, printer):
        """A printer that a busy machine lets answer too late counts as silent: then once more."""
        for _ in range(5):
            printed = len(printer.slips)
            _, tree = self.book(kiosk)
            if tree.printer == printer.state:
                return tree, len(printer.slips) - printed
            self.assertEqual(tree.printer, "unknown")
            self.assertNotIn("请取走小票", tree.text())
            wait_until(lambda: len(printer.slips) > printed, "the slip that nobody confirms")
            kiosk.tap("result.done")
        self.fail(str(tree))

    def test_printers(self):
        """Only a printer that says ok before and after is believed; unknown is never “printed”."""
        with Printer() as printer:
            kiosk, = self.begin(printer=printer.uri, capacity=20)
            kiosk.wait(lambda tree: tree.printer == "ok", "the printer")
            tree, _ = self.book_until_known(kiosk, printer)
            qr, _ = self.ticket_of(tree)
            self.assertEqual(printer.slips[-1].qr_texts(), [qr])
            self.assertIn("请取走小票", tree.text())
            kiosk.tap("result.done")

            printer.state = "silent"
            printed = len(printer.slips)
            _, tree = self.book(kiosk)
            self.assertNotIn("请取走小票", tree.text())
            self.assertIn("请记下", tree.text())
            wait_until(lambda: len(printer.slips) > printed, "the slip that nobody confirms")
            kiosk.tap("result.done")

            for state in ("out", "cover", "error"):
                printer.state = state
                tree, printed = self.book_until_known(kiosk, printer)
                self.assertTrue(tree.of_role("qr"))
                self.assertNotIn("请取走小票", tree.text())
                self.assertEqual(printed, 0, state)
                kiosk.tap("result.done")
            self.assertEqual(printer.problems, [])


if __name__ == "__main__":
    ending.main()
