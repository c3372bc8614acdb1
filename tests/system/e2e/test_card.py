"""Tests the card on which a resident saves her details, on a real kiosk and hub: the taps that it
saves, and what stays private."""

import glob
import json
import os

import ending
from afternoon import AfternoonTest, keys
from sealed import find_in_clear
from stage import wait_until
from system.privacy.op_log import OpLog

PHONE = "13800001234"
SECRETS = (PHONE, "王女士", "301 室", "Lele", "Yoyo", "Wanglan")
RICE = ("visitor.elder", "menu.errand", "item.go", "field.goods.rice", "detail.plain", "form.next",
        "field.when.morning")
CHILDREN = ("visitor.family", "menu.after-school")


class CardTest(AfternoonTest):
    def opened(self):
        """Returns each ticket's personal data, decrypted at the hub, together with its area
        (grid)."""
        self.kiosk.wait_handed_over()
        log = OpLog(self.hub, None)
        rows = self.hub.rows("SELECT hex(e.box) AS box, r.grid FROM ticket t JOIN envelope e ON"
                             " e.op = t.op LEFT JOIN request r ON r.op = t.op ORDER BY t.op")
        return [dict(json.loads(log.unseal(bytes.fromhex(row["box"]))), grid=row["grid"])
                for row in rows]

    def save(self):
        if not self.kiosk.settled().has("card.save"):
            self.touch("card.offer")
        if self.kiosk.settled().has("card.door.mine"):
            self.touch("card.door.mine")
        tree = self.touch("card.save")
        if tree.screen == "card":
            tree = self.touch(*keys(PHONE), "submit")
        self.kiosk.wait_handed_over()
        return tree

    def come(self):
        self.kiosk.end_visit()
        self.kiosk.scan_until(self.card, lambda tree: tree.has("card.drop"))
        self.touches = 0

    def errand(self, name, most, *way):
        """Scans the card, taps the controls `way` and submits the form, in at most `most` taps. No
        screen may reveal the card's details, because a stranger could have found it. Returns the
        new ticket's decrypted personal data."""
        self.come()
        seen = self.kiosk.settled().text() + "".join(self.touch(step).text() for step in way)
        self.assertIn("用卡上的", seen)
        result = self.touch("submit")
        self.assertTrue(result.has("result.done"), result)
        print(f"{name}: {self.touches} touches after a scan")
        self.assertLessEqual(self.touches, most, name)
        self.assertEqual([word for word in SECRETS + ("****",) if word in seen + result.text()], [])
        return self.opened()[-1]

    def test_a_returning_visitor(self):
        self.begin("2027-03-01 09:00")
        copy = os.path.join(self.stage.folder, "copy.db")
        self.hub.ctl("backup", copy)
        self.touch(*RICE, "place.fangji", "place.3", "place.2", "place.301",
                   "field.name", "name.list", "key.王", "field.address.1", "name.done", *keys(PHONE),
                   "contact.agree", "submit")
        typed = self.opened()[-1]
        self.save()
        self.card, = self.kiosk.slips()[-1].qr_texts()

        again = self.errand("groceries again", 3, "again.errand-shop", "field.when.morning")
        del again["card"]
        self.assertEqual(again, typed)
        self.assertTrue(typed["grid"])
        self.errand("groceries", 8, *RICE)
        repair = self.errand("a repair", 9, "menu.request", "item.home-repair", "item.go",
                             "field.what.light", "field.when.2", "form.next", "sharing.no")
        self.assertEqual(repair["fields"], typed["fields"])
        haircut = self.errand("a haircut", 6, "menu.haircut", "session.haircut-day.2027-03-10",
                              "session.book")
        self.assertEqual((haircut["name"], haircut["phone"], haircut.get("fields")),
                         ("王", PHONE, None))

        self.come()
        self.touch(*CHILDREN, "course.3", "party.2")
        for name in ("LELE", "YOYO"):
            self.spell(name)
            self.touch("children.next")
        self.touch("field.name")
        self.spell("WANGLAN")
        self.touch("name.done", "contact.next", "submit")
        first = self.opened()[-1]
        self.assertIn("记到卡上了", self.save().text())
        self.assertEqual(self.errand("two children", 6, *CHILDREN, "course.4", "party.2"), first)
        self.assertIn("YOYO", first["children"].upper())
        self.come()
        self.touch(*CHILDREN, "course.2", "party.2", "review.other")
        for name in ("LELE", "NANA"):
            self.spell(name)
            self.touch("children.next")
        self.touch("submit")
        cousins = self.opened()[-1]
        self.assertIn("NANA", cousins["children"].upper())
        self.assertEqual(cousins["phone"], PHONE)
        self.check_a_finder_cannot_collect()
        self.come()
        listed = self.touch("home.card").text()
        self.assertIn("理发", listed)
        self.assertNotIn("四点半", listed)

        self.later("2027-03-10 08:25")
        self.come()
        self.touch("card.check_in")
        self.kiosk.wait(lambda tree: "签到好了" in tree.text(), "the check-in")
        self.assertEqual(self.touches, 1)
        self.assertEqual(len(self.hub.rows("SELECT op FROM booking WHERE state = 'checked_in'")), 1)

        self.later("2027-04-01 09:00")
        self.errand("a haircut again", 3, "again.haircut-day")
        self.assertEqual(find_in_clear(self.stage.folder, PHONE, first["name"], first["children"],
                                       self.card), [])
        self.check_restores(copy)

    def check_a_finder_cannot_collect(self):
        """Checks that a stranger who finds the card cannot use it to name himself as the person who
        collects the holder's children. He types his own name, and then scans the card to fill in
        the children."""
        self.kiosk.end_visit()
        self.touch(*CHILDREN, "course.1", "party.2")
        for name in "AB":
            self.spell(name)
            self.touch("children.next")
        self.touch("field.name")
        self.spell("FINDER")
        self.touch("name.done")
        self.kiosk.scan_until(self.card, lambda tree: "已扫卡" in tree.text())
        self.touch("contact.next", "edit.5")
        self.kiosk.key("BackSpace")
        self.assertEqual(self.touch("nav.back", "submit").screen, "children")

    def check_restores(self, copy):
        """The hub is restored once with its journal, and once from the kiosk alone, which never had
        the card's details."""
        before = self.opened()
        # The card's contact key, derived from its holder's phone number, must survive each restore,
        # because staff block a card by that key.
        contact = "SELECT hex(e.contact) AS contact FROM card c JOIN envelope e ON e.op = c.op"
        key = self.hub.rows(contact)
        for has_journal in (True, False) if self.hub.has_journal else ():
            self.hub.stop()
            self.hub.ctl("rebuild")
            for path in [] if has_journal else glob.glob(self.hub.db + ".journal*"):
                os.unlink(path)
            self.hub.ctl("restore", copy)
            self.hub.start()
            self.kiosk.stop()
            self.kiosk.start().wait_online()
            wait_until(lambda: len(self.opened()) == len(before), "all tickets")
            self.assertEqual(self.opened(), before)
            self.assertEqual(self.hub.rows(contact), key)


if __name__ == "__main__":
    ending.main()
