"""A request from the first tap to its rating, on two terminals; and what is kept of a person."""

import contextlib
import json
import os
import pathlib
import re
import shutil
import sqlite3

import ending
from forms import PHONE, SURNAME, FormTest
from stage import CONTENT, wait_until


class RequestTest(FormTest):
    def begin(self, kiosks=1):
        self.hub = self.stage.start_hub()
        return [self.stage.start_kiosk() for _ in range(kiosks)]

    def scan(self, kiosk, text):
        return self.scan_until(kiosk, text, "ticket")

    def scan_until(self, kiosk, text, screen):
        return kiosk.scan_until(text, lambda tree: tree.screen == screen)

    def move(self, ticket, verb, note=None):
        arguments = ["request", ticket, verb, "--by", "g1-officer"]
        return self.hub.ctl(*arguments, *(["--note", note] if note else []))

    def state(self, ticket):
        row, = self.hub.report("request", ticket=ticket)
        return row["state"]

    def wait_state(self, ticket, state):
        wait_until(lambda: self.state(ticket) == state, "the request to be " + state)

    def test_filed_done_rated(self):
        first, second = self.begin(kiosks=2)
        qr, ticket = self.file(first)
        row, = self.hub.wait_report("request")
        self.assertEqual((row["ticket"], row["programme"], row["kiosk"], row["state"],
                          row["rating"], row["closed_at"]),
                         (ticket, "property", "demo-1", "filed", None, None))
        self.assertRegex(row["due_at"], r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\+08:00$")
        self.assertEqual([slip.qr_texts() for slip in first.slips()], [[qr]])

        for verb, note, state in (("take", None, "taken"), ("work", None, "working"),
                                  ("done", "灯换好了", "done")):
            self.move(ticket, verb, note)
            self.assertEqual(self.state(ticket), state)
        self.scan(second, qr)
        second.wait(lambda tree: "灯换好了" in tree.text(), "what was done")
        second.tap("ticket.confirm")
        self.wait_state(ticket, "confirmed")

        self.scan(first, qr)
        first.wait(lambda tree: tree.has("rating.5"), "the confirmed request")
        first.tap("rating.5")
        first.tap("ticket.rate")
        row, = self.hub.wait_report("request", rating=5)
        self.assertEqual((row["state"], row["rating"]), ("confirmed", 5))

    def test_withdrawn_by_short_code(self):
        first, second = self.begin(kiosks=2)
        _, ticket = self.file(first, phone=None)
        code = first.settled().node("查询码").name.split()[1:]
        self.hub.wait_report("request")
        second.tap("menu.tickets")
        second.tap("tickets.number")
        for digit in "".join(code):
            second.tap("key." + digit)
        tree = second.tap("tickets.go")
        self.assertEqual(tree.screen, "ticket", str(tree))
        second.tap("ticket.withdraw")
        self.assertEqual(self.state(ticket), "filed", "it is asked once more")
        second.tap("submit")
        self.wait_state(ticket, "withdrawn")
        refused = self.hub.ctl("request", ticket, "take", "--by", "g1-officer", check=False)
        self.assertNotEqual(refused.returncode, 0)
        self.assertEqual(self.state(ticket), "withdrawn")

    def load_with_roof(self):
        """Publishes the same content with one more option, before those that are there."""
        folder = os.path.join(self.stage.folder, "newer")
        shutil.copytree(CONTENT, folder)
        path = pathlib.Path(folder, "demo", "offers.yaml")
        light = "          - {id: light, name: {zh: 楼道灯不亮"
        text = path.read_text(encoding="utf-8")
        self.assertEqual(text.count(light), 1)
        path.write_text(text.replace(light, "          - {id: roof, name: {zh: 屋顶, en: Roof}}\n"
                                     + light), encoding="utf-8")
        self.hub.ctl("load", folder)

    def revision(self, path):
        with contextlib.closing(sqlite3.connect("file:%s?mode=ro" % path, uri=True)) as db:
            return int(db.execute("SELECT value FROM setting WHERE key = 'revision'").fetchone()[0])

    def test_content_changes_meanwhile(self):
        """A visit ends on the content it began with; what was read goes along."""
        kiosk, = self.begin()
        database = os.path.join(kiosk.data, "kiosk.db")
        self.fill_form(kiosk)
        before = self.revision(database)
        self.load_with_roof()
        wait_until(lambda: self.revision(database) != before, "the new content to arrive")
        tree = kiosk.tap("nav.back")
        self.assertTrue(tree.has("field.what.light"), str(tree))
        self.assertFalse(tree.has("field.what.roof"), str(tree))
        kiosk.tap("form.next")
        kiosk.tap("contact.none")
        self.assertEqual(kiosk.tap("submit").screen, "result")
        self.hub.wait_report("request")
        row, = self.hub.rows("SELECT revision, body FROM op WHERE kind = 'file'")
        body = json.loads(row["body"])
        self.assertEqual((row["revision"], body["fields"]["what"]), (before, "light"))
        self.assertEqual(body["shown"]["what"], ["哪里有问题", "楼道灯不亮"])
        kiosk.tap("result.done")
        for what in ("menu.report", "item.property", "item.go", "place.fangji", "place.1"):
            tree = kiosk.tap(what)
        self.assertTrue(tree.has("field.what.roof"), str(tree))

    def test_a_station_without_places_takes_a_report(self):
        house = pathlib.Path(shutil.copytree(CONTENT, self.stage.folder + "/bare"), "demo/house.yaml")
        text = re.sub(r"(?ms)^estates:.*?(?=^amenities:)", "", house.read_text(encoding="utf-8"))
        house.write_text(text, encoding="utf-8")
        self.hub = self.stage.start_hub(content=str(house.parents[1]))
        kiosk = self.stage.start_kiosk()
        for what in ("menu.report", "item.road"):
            tree = kiosk.tap(what)
        self.assertEqual((tree.ids("place."), len(tree.of_role("input"))), ([], 1))
        kiosk.type("B12")
        for what in ("form.next", "field.what.cover", "contact.none", "contact.agree", "submit"):
            kiosk.tap(what)
        self.assertEqual([row["programme"] for row in self.hub.wait_report("request")], ["road"])

    def test_nothing_personal_in_clear(self):
        kiosk, = self.begin()
        self.file(kiosk)
        kiosk.wait_handed_over()
        self.hub.kill9()
        kiosk.tap("result.done")
        self.file(kiosk)  # waits on the kiosk's own disk
        kiosk.kill9()
        needles = [text.encode(coding) for text in (PHONE, SURNAME + "女士", "王女士")
                   for coding in ("utf-8", "utf-16-le", "utf-16-be")]
        needles += [PHONE[:3].encode() + b" " + PHONE[3:7].encode(), PHONE[3:].encode()]
        looked_at = 0
        for folder, _, names in os.walk(self.stage.folder):
            for name in names:
                path = pathlib.Path(folder, name)
                if not path.is_file():
                    continue
                data = path.read_bytes()
                looked_at += 1
                for needle in needles:
                    self.assertNotIn(needle, data, path)
        self.assertGreater(looked_at, 5)
        envelopes = self.hub.rows("SELECT count(*) AS n FROM envelope WHERE box IS NOT NULL")
        self.assertEqual(envelopes[0]["n"], 1, "it is there, but sealed")

    def test_an_ended_visit_leaves_nothing(self):
        kiosk, = self.begin()
        self.fill_form(kiosk)
        self.fill_name(kiosk)
        kiosk.tap("field.phone")
        for digit in PHONE:
            kiosk.tap("key." + digit)
        self.assertEqual(kiosk.end_visit().screen, "home")
        self.fill_form(kiosk)
        tree = kiosk.settled()
        self.assertEqual(tree.node("field.phone").value, "")
        self.assertEqual(tree.node("field.name").value, "")
        self.assertEqual(self.hub.report("request"), [])

    def test_bad_scans(self):
        first, second = self.begin(kiosks=2)
        qr, ticket = self.file(first)
        self.hub.wait_report("request")
        head, token = qr.rsplit(".", 1)
        last = "1" if token[-5] != "1" else "2"
        forged = head + "." + token[:-5] + last + token[-4:]
        tree = self.scan(second, forged)
        self.assertTrue(tree.of_role("alert"), str(tree))
        self.assertFalse(tree.has("ticket.withdraw"))
        self.assertEqual(second.tap("nav.home").screen, "home")
        for foreign in ("HTTPS://OTHER.EXAMPLE/R/ABCDEF", "6901234567892", "'; DROP TABLE op; --"):
            self.scan_until(second, foreign, "scan")
            self.assertEqual(second.tap("scan.close").screen, "home", foreign)
        tree = self.scan(second, qr)
        self.assertTrue(tree.has("ticket.withdraw"), str(tree))
        self.assertEqual(self.state(ticket), "filed")


if __name__ == "__main__":
    ending.main()
