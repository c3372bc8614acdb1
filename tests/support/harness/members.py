"""Members of staff: made at the hub, signed in at a terminal."""

import os
import re

from forms import PHONE, FormTest
from sealed import find_in_clear

# What a visitor of these tests writes, and how: it stands in no content.
NAME = ("慕容雪", "murongxue")
WORDS = ("电线冒烟", "dianxianmaoyan")


class MemberTest(FormTest):
    def hire(self, role, member="li", name="李姐"):
        return self.badge_of(self.hub.ctl("staff", "add", "--id", member, "--name", name,
                                          "--role", role, "--station", "demo"))

    @staticmethod
    def badge_of(said):
        return re.search(r"YZB(-\w{4}){4}", said)[0], re.search(r"^ +(\d{6})$", said, re.M)[1]

    def sign_in(self, kiosk, badge, pin):
        kiosk.scan_until(badge, lambda tree: tree.screen == "sign_in")
        for digit in pin:
            kiosk.tap("key." + digit)
        return kiosk.wait(lambda tree: tree.screen == "desk" or tree.of_role("alert"),
                          "an answer to the PIN")

    def fill_form(self, kiosk):
        """A danger, with a word of one's own."""
        for what in ("menu.report", "item.fire-risk", "item.go", "place.street",
                     "place.wutong-road", "place.station", "field.what.charging",
                     "form.next"):
            kiosk.tap(what)
        self.write(kiosk, *WORDS)
        tree = kiosk.tap("form.next")
        self.assertEqual(tree.screen, "contact", str(tree))

    def fill_name(self, kiosk):
        """One that stands in no list."""
        for what in ("field.name", "name.write", "pad.pinyin", "field.address.1"):
            kiosk.tap(what)
        self.write(kiosk, *NAME)
        kiosk.tap("name.done")

    def write(self, kiosk, words, letters):
        for letter in letters:
            kiosk.tap("key." + letter)
        tree = kiosk.wait(lambda tree: tree.has("candidate.0"), "what the letters mean")
        kiosk.tap(next(node.id for node in tree.nodes
                       if node.id.startswith("candidate.") and node.name == words))

    def assert_sealed(self, *more):
        """Nothing that a person has told stands in clear in any file of hub or terminal: while they
        run, in a copy, and in the journal, which the hub writes when it ends."""
        told = (PHONE, NAME[0], WORDS[0], *more)
        self.assertEqual(find_in_clear(self.stage.folder, *told), [])
        if self.hub.process is not None:
            self.hub.ctl("backup", os.path.join(self.stage.folder, "copy.db"))
            self.hub.stop()
            self.assertTrue(os.path.exists(self.hub.db + ".journal"))
            self.assertEqual(find_in_clear(self.stage.folder, *told), [])

    def state(self, ticket):
        row, = self.hub.wait_report("request", ticket=ticket)
        return row["state"]
