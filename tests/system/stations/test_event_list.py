"""An event's own question, and the list of its participants.

With YIZHAN_SHOTS=DIR the test leaves pictures of the kiosk there.
"""

import io
import os
import re
import zipfile

import ending
import stations
from sealed import find_in_clear
from system.stations import test_events
from system.upgrade.users import expect, sign_in, submit, text

QUESTION = "有什么过敏？"
SILENT = "还不在名单里"


class EventList(test_events.EventTest):
    def look(self, name):
        if folder := os.environ.get("YIZHAN_SHOTS"):
            self.kiosk.screenshot(os.path.join(folder, f"question-{name}.png"))

    def open_list(self):
        return self.open("participants/" + self.session)

    def list_answers(self):
        return re.findall(r'class="answer">([^<]*)', text(self.open_list()))

    def export(self, query=""):
        page = self.client.get(f"/counter/participants.xlsx/{self.session}{query}")
        book = zipfile.ZipFile(io.BytesIO(page.body))
        return "".join(book.read(name).decode() for name in book.namelist())

    def book_by_phone(self, **fields):
        path = f"/S/{self.own.id}/activities/{self.session}"
        return self.ask(path, {**self.ask(path).hidden(), "f.seats": 1, **fields})

    def a_phone_asks_for_consent(self):
        refused = self.book_by_phone(**{"f.answer": "花生"})
        self.assertRegex(refused.text, "(?s)请先勾上同意.*data-unkept")
        booked = self.book_by_phone(**{"f.answer": "花生", "f.may_answer": "1"})
        ticket = self.ask(booked.ticket_path()).text
        self.assertEqual(("腊八粥" in ticket, "花生" in ticket), (True, False))
        self.book_by_phone().ticket_path()

    def the_kiosk_asks_for_consent_first(self):
        self.kiosk = self.own.start_kiosk()
        self.tap("home.all", "session." + self.session, "session.book", "contact.none")
        self.look("review")
        tree = self.tap("review.answer")
        self.assertEqual((tree.ids("field."), "只给工作人员" in tree.text()), (["field.agree"], True))
        self.look("consent")
        self.tap("field.agree")
        self.kiosk.type("SOYA")
        self.look("answer")
        self.assertEqual(self.tap("addition.next").screen, "review")
        self.assertNotIn("SOYA", self.tap("submit").text())
        self.kiosk.wait_handed_over()

    def the_desk_asks_too(self):
        page = expect(self.open("new/book/" + self.event["id"]), QUESTION)
        submit(self.client, page, 'name="f.answer"', {"f.answer": "海鲜", "f.may_answer": "1"})

    def only_the_list_has_the_answers(self):
        self.assertEqual(self.list_answers(), ["没问到", "花生", "没回答", "SOYA", "海鲜"])
        self.assertEqual(find_in_clear(self.stage.folder, "花生", "SOYA"), [])
        plain, ticked = self.export(), self.export("?answers=1")
        self.assertEqual(("13812345678" in plain, "花生" in plain), (True, False))
        self.assertRegex(ticked, "(?s)没问到.*花生")
        paths = [row["body"] for row in self.hub.rows("SELECT body FROM op WHERE kind = 'read'")]
        self.assertEqual(sum("participants.xlsx" in one for one in paths), 2)
        self.change(self.event, {"question": "吃辣吗？"})
        self.assertEqual(self.list_answers()[1:3], [f"花生（当时问的是：{QUESTION}）", "没问到"])

    def a_row_is_cancelled(self):
        page = submit(self.client, self.open_list(), 'action="/counter/cancel"')
        self.assertNotIn("13812345678", text(expect(page, "SOYA")).replace(" ", ""))
        self.assertEqual(len(self.hub.report("booking", state="cancelled")), 1)

    def a_silent_kiosk_is_named(self):
        self.assertNotIn(SILENT, text(expect(self.open_list(), "SOYA")))
        self.kiosk.stop()
        self.hub.stop()
        self.stage.clocks.pass_s(3600)
        self.client = sign_in(self.hub.start(), self.own.badge, self.own.pin)
        expect(self.open_list(), SILENT)
        self.assertIn(SILENT, self.export())

    def test_a_question(self):
        self.begin(stations.CENTRE)
        self.event = self.add({})
        self.session = self.event["id"] + ".2027-01-15"
        self.book_by_phone(phone="13812345678", **{"f.consent": 1}).ticket_path()
        self.change(self.event, {"question": QUESTION})
        for step in (self.a_phone_asks_for_consent, self.the_kiosk_asks_for_consent_first,
                     self.the_desk_asks_too, self.only_the_list_has_the_answers,
                     self.a_row_is_cancelled, self.a_silent_kiosk_is_named):
            with self.subTest(step.__name__):
                step()


if __name__ == "__main__":
    ending.main()
