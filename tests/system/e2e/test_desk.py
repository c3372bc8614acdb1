"""An order from the visitor's tap to the result on their slip, by the paper that comes out at the
counter; two who want the same one; and whom to call when a session moves."""

import contextlib
import os
import signal
import sqlite3

import ending
from forms import PHONE
from members import NAME, WORDS, MemberTest
from printer import Printer
from stage import wait_until


JOT = """requests:
  - id: jot
    category: report
    icon: pen
    name: {zh: 记一笔, en: Noted at the desk}
    line: {zh: 有人来过或来电, en: Somebody came or rang}
    cost: {zh: 免费, en: Free}
    for_staff: true
    fields:
      - {id: what, kind: text, max: 100, required: true, label: {zh: 要办什么事, en: What is wanted}}
    urgencies:
      - {id: usual, name: {zh: 一般, en: Usual}, promise: {zh: 1 个工作日内联系, en: A call within 1 working day},
         within: {unit: working-days, n: 1}}
    contact: {phone: optional, name: none}
"""


class DeskTest(MemberTest):
    def begin(self, kiosks=1, **series):
        return self.begin_with(self.stage.content_with_small_series(**series), kiosks)

    def begin_with(self, content, kiosks=1):
        self.counter = self.enterContext(Printer())
        with open(os.path.join(content, "demo", "station.yaml"), "a", encoding="utf-8") as file:
            file.write("  desk_printer: {uri: '%s', cutter: true}\n" % self.counter.uri)
        self.hub = self.stage.start_hub(content=content)
        return [self.stage.start_kiosk(content=content) for _ in range(kiosks)]

    def knows_staff(self, kiosk):
        with contextlib.closing(sqlite3.connect(os.path.join(kiosk.data, "kiosk.db"))) as db:
            return db.execute("SELECT 1 FROM member").fetchall()

    def order(self):
        """What staff scan: the code on the one slip at the counter that bears one."""
        def codes():
            return [code for slip in self.counter.slips for code in slip.qr_texts()]
        qr, = wait_until(codes, "the order at the counter")
        return qr

    def test_settled_without_a_network(self):
        kiosk, other = self.begin(kiosks=2)
        badge = self.hire("greeter")
        wait_until(lambda: self.knows_staff(kiosk), "the terminal to know her")
        self.hub.stop()
        kiosk.wait(lambda tree: "网络断了" in tree.text(), "the line to be gone")
        slip, ticket = self.file(kiosk)
        kiosk.end_visit()
        self.assertEqual(self.order(), slip.rpartition(".")[0])  # The order lacks her token.

        self.sign_in(kiosk, *badge)
        kiosk.scan_until(self.order(), lambda tree: tree.has("move.take"))
        kiosk.tap("move.take")
        person = kiosk.tap("person.0").text().replace(" ", "")
        self.assertIn(NAME[0], person)
        self.assertIn(WORDS[0], person)
        self.assertIn(PHONE, person)
        kiosk.tap("move.done")
        kiosk.tap("words.1")
        kiosk.wait(lambda tree: not tree.has("move.done"), "it to be settled")
        kiosk.end_visit()
        told = kiosk.scan_until(slip, lambda tree: tree.screen == "ticket")
        self.assertIn("办好", told.text())
        kiosk.end_visit()

        self.hub.start()
        wait_until(lambda: self.state(ticket) == "done", "the hub to hear of it")
        other.wait_online()
        told = other.scan_until(slip, lambda tree: tree.has("ticket.confirm"))
        self.assertIn("办好了，等您确认", told.text())
        other.end_visit()
        self.assert_sealed()

    def test_two_take_one(self):
        """Both have it open before them; the later tap takes nothing, and says whose it is."""
        kiosk, other = self.begin(kiosks=2)
        li, wang = self.hire("greeter"), self.hire("officer", member="wang", name="王哥")
        slip, ticket = self.file(kiosk)
        kiosk.end_visit()
        kiosk.wait_handed_over()
        for where, badge in ((kiosk, li), (other, wang)):
            self.sign_in(where, *badge)
            where.scan_until(slip, lambda tree: tree.has("move.take"))
        self.hub.process.send_signal(signal.SIGSTOP)
        kiosk.tap("move.take")
        # The matter stays before whoever reads it when the line goes, also where it was not filed.
        other.wait(lambda tree: "网络断了" in tree.text(), "the line to be gone")
        other.tap("move.take")
        self.hub.process.send_signal(signal.SIGCONT)
        wait_until(lambda: self.state(ticket) == "taken", "one to have it")
        owner, = (row["owner"] for row in self.hub.rows("SELECT owner FROM request"))
        has_it, late = (kiosk, other) if owner == "li" else (other, kiosk)
        has_it.wait(lambda tree: tree.has("move.done"), "her to go on")
        tree = late.wait(lambda tree: "已经有人接了" in tree.text(), "the other to be told")
        self.assertFalse(tree.has("move.done"), tree)
        taken = self.hub.rows("SELECT code FROM op WHERE kind = 'take' ORDER BY code")
        self.assertEqual([row["code"] for row in taken], ["accepted", "refused"])

    def test_a_session_moves(self):
        """Everybody who booked it is on the list of whom to tell, and off it when told."""
        kiosk, = self.begin(capacity=8)
        badge = self.hire("greeter")
        for _ in range(3):
            kiosk.tap("menu.book")
            kiosk.tap("day.1")
            kiosk.tap(kiosk.settled().ids("session.small.")[0])
            kiosk.tap("session.book")
            kiosk.tap("submit")
            kiosk.tap("result.done")
        kiosk.wait_handed_over()
        path = os.path.join(self.hub.content, "demo", "small.yaml")
        with open(path, encoding="utf-8") as file:
            planned = file.read()
        with open(path, "w", encoding="utf-8") as file:
            file.write(planned.replace("starts: 21:00", "starts: 20:00"))
        self.hub.ctl("load", self.hub.content)
        self.sign_in(kiosk, *badge)
        kiosk.wait(lambda tree: "要通知的人 3" in tree.text(), "how many there are")
        kiosk.tap("staff.tell")
        tree = kiosk.wait(lambda tree: len(tree.ids("concerned.")) == 3, "all three")
        self.assertIn("20:00", tree.text())
        kiosk.tap("concerned.1")
        kiosk.tap("tell.told")
        kiosk.wait(lambda tree: len(tree.ids("concerned.")) == 2, "one to be told")
        # Two are left; a terminal alone does not know of them, and does not say that there are none.
        kiosk.tap("nav.home")
        self.hub.stop()
        kiosk.wait(lambda tree: "网络断了" in tree.text(), "the line to be gone")
        self.assertNotIn("没有要通知的人", kiosk.tap("staff.tell").text())

    def test_who_is_let_in(self):
        """Without a booking: no paper tells staff what they did, and calling off counts whoever is there."""
        kiosk, = self.begin_with(self.stage.content_with_series_soon())
        badge = self.hire("officer")
        wait_until(lambda: self.knows_staff(kiosk), "the terminal to know her")
        self.sign_in(kiosk, *badge)
        for touch in ("staff.guests", "guests.there", "there.1"):
            kiosk.tap(touch)
        kiosk.wait_handed_over()
        wait_until(lambda: self.hub.report("booking", state="checked_in"), "them to be let in")
        self.assertEqual(self.hub.rows("SELECT ref FROM desk_order WHERE ref LIKE '%/book'"), [])
        kiosk.tap("nav.home")
        kiosk.tap("staff.off")
        kiosk.wait(lambda tree: "1 人报了名" in tree.text(), "who is there to count")

    def do(self, kiosk, *touches):
        """What is done in four touches at most, typed characters not counted."""
        self.assertLessEqual(sum(not touch.startswith("key.") for touch in touches), 4)
        for touch in touches:
            kiosk.wait(lambda tree, touch=touch: tree.has(touch), touch)
            tree = kiosk.tap(touch)
        return tree

    def test_four_touches(self):
        """The errands of a day at the counter; test_session_off.py calls off a session."""
        content = self.stage.content_with_series_soon()
        with open(os.path.join(content, "demo", "jot.yaml"), "w", encoding="utf-8") as file:
            file.write(JOT)
        self.hub = self.stage.start_hub(content=content)
        kiosk = self.stage.start_kiosk(content=content)
        badge = self.hire("greeter")
        kiosk.tap("menu.book")
        kiosk.tap(kiosk.tree().ids("session.small.")[0])
        kiosk.tap("session.book")
        booking = kiosk.tap("submit").of_role("qr")[0].value
        kiosk.tap("result.done")
        _, ticket = self.file(kiosk)
        kiosk.tap("result.done")
        kiosk.wait_handed_over()
        digits = ["key." + digit for digit in PHONE[-4:]]

        self.sign_in(kiosk, *badge)
        kiosk.scan_until(booking, lambda tree: tree.has("guest.here"))
        self.assertIn("已登记到场", self.do(kiosk, "guest.here").text())
        kiosk.tap("nav.home")

        printed = len(kiosk.slips())
        self.do(kiosk, "staff.lost", *digits, "other.1", "print.again")
        wait_until(lambda: len(kiosk.slips()) == printed + 1, "another slip")
        kiosk.tap("nav.home")

        self.do(kiosk, "matter.1", "move.take", "move.done", "words.1")
        wait_until(lambda: self.state(ticket) == "done", "it to be settled")
        kiosk.tap("nav.home")

        kiosk.tap("staff.jot")
        for letter in "dengpao":
            kiosk.tap("key." + letter)
        kiosk.wait(lambda tree: tree.has("candidate.0"), "the word")
        kiosk.tap("candidate.0")
        tree = self.do(kiosk, "form.next", *("key." + digit for digit in PHONE), "contact.next",
                       "submit")
        self.assertEqual(tree.screen, "result")
        self.assertFalse(tree.has("result.done"), "who has noted it down stays signed in")
        self.assertEqual(kiosk.tap("nav.home").screen, "desk")
        kiosk.wait(lambda tree: "灯泡" in tree.text(), "the list to say what it is about")
        self.assertIn("只有站长和能改活动的网格员能取消活动", kiosk.tap("staff.off").text())
        self.assert_sealed("灯泡")


if __name__ == "__main__":
    ending.main()
