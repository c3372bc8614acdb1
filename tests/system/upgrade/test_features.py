"""`test_features.py FOLDER`: checks that the data recorded by a release covers every feature, and
that its badges, cards, drafts and encrypted personal data work with today's programs. The oldest
recording, of 6ec1134, has none of these but the personal data, so it is not tested here."""

import os
import re
import shutil
import unittest

from kept import FACTS, IS_ON_POSTGRES, KEPT, KeptTest

import database
import ending
from pages import Form
from sealed import find_in_clear
from stage import wait_until

# A hub never writes these tables.
KIOSK_TABLES = {"alarm_name", "board", "desk_copy", "desk_slip", "use_open", "vault_key",
                "vault_reader", "vault_row"}
# This table has rows only in the middle of a data transfer, so it is empty in every recording.
TRANSFER_TABLE = "stage"
# Collects the tables that are rightly empty in a release's recorded data. From version 0.7 on, the
# hub files a sensor's task even at a station whose kiosks are retired, so none waits in
# sensor_unfiled. The four archives before that have rows in it.
UNUSED_TABLES = {"sensor_unfiled"} if "additions" in FACTS else set()
# From 0.8 on, loan_look gets a row only when staff view an overdue loan with a phone number. The
# recorded data has no such loan.
UNUSED_TABLES |= {"loan_look"} if FACTS["commit"] in ("e2723c1e", "eb97a5e2") else set()
# Version 0.9 keeps the changes that a booking's holder must be told of in holder_terms, and nothing
# else in its recorded data adds a row to staff_item.
UNUSED_TABLES |= {"staff_item"} if FACTS["commit"] == "eb97a5e2" else set()
FILED_ONLINE = FACTS["request_slip"].rsplit("/T/", 1)[1].split(".")[0]
YEAR_S = 365 * 86400


def count_rows(path, kind):
    """Returns the row count of each table or of each view, as `kind` says. The database is read
    directly, so it is not upgraded."""
    if database.url_in(path):
        sql = ("SELECT %sname AS name FROM pg_%ss WHERE schemaname = 'yizhan'" % (kind, kind))
    else:
        sql = "SELECT name FROM sqlite_master WHERE type = '%s'" % kind
    counts = ", ".join('(SELECT count(*) FROM %(name)s) AS "%(name)s"' % row
                       for row in database.rows(path, sql))
    return database.rows(path, "SELECT " + counts)[0]


class FeaturesTest(KeptTest):
    def assert_personal(self, text):
        for words in FACTS["personal"]:
            self.assertIn(words, text.replace(" ", ""))

    def test_every_table_has_rows(self):
        at_hub = count_rows(self.bring_hub().db, "table")
        at_kiosk = count_rows(
            shutil.copy(os.path.join(KEPT, "kiosk", "kiosk.db"), self.stage.folder), "table")
        # Only the kiosk tables that the release already had are checked.
        kiosk_tables = KIOSK_TABLES & set(at_kiosk)
        self.assertEqual({name for name, n in at_hub.items() if n == 0},
                         kiosk_tables | UNUSED_TABLES | {TRANSFER_TABLE})
        self.assertEqual([name for name in kiosk_tables if at_kiosk[name] == 0], [])

    def test_every_report_is_kept(self):
        kept = {"report_" + view: len(rows) for view, rows in FACTS["reports"].items()}
        self.assertEqual(kept, count_rows(self.bring_hub().db, "view"))
        self.assertNotIn(0, kept.values())
        self.assertIn("waiting", [row["state"] for row in FACTS["reports"]["booking"]])

    def test_personal_data_opens_at_the_hub(self):
        found = find_in_clear(KEPT, *FACTS["personal"])
        self.assertEqual({os.path.basename(path) for path, _ in found}, {"facts.json"})
        hub = self.bring_hub().start()
        clerk = Form(hub.url)
        for name, is_valid in (("lost_badge", False), ("badge", True)):
            clerk.ask("/counter")
            _, page = clerk.ask("/counter/in", dict(zip(("badge", "pin"), FACTS[name])))
            self.assertEqual('body class="staff"' in page, is_valid, name)
        clerk.ask("/counter/move", {"ticket": FILED_ONLINE, "move": "take"})
        self.assert_personal(clerk.ask("/counter/open", {"ticket": FILED_ONLINE})[1])

    def test_search_after_upgrade_and_restore(self):
        """Checks that the upgraded hub indexes the old records for search, and that the search
        gives the same results after a backup and restore."""
        def search():
            clerk = Form(hub.start().url)
            clerk.ask("/counter")
            clerk.ask("/counter/in", dict(zip(("badge", "pin"), manager)))
            wait_until(lambda: hub.rows("SELECT count(*) = count(box) AND count(*) > 0 AS is_whole"
                                        " FROM search_block")[0]["is_whole"], "the index")
            return [re.findall(r'href="/counter/((?:matter|resident)/\w+)',
                               clerk.ask("/counter/search", {"find": words})[1].split("<main")[1])
                    for words in (FACTS["personal"][2], "王秀英")]

        hub = self.hub = self.bring_hub()
        manager = self.hire("head", "chen", "陈姐")
        copy = os.path.join(self.stage.folder, "copy.db")
        requests, residents = found = search()
        self.assertIn("matter/" + FILED_ONLINE, requests)
        # Requests that match only the surname may follow the residents in the results.
        self.assertEqual(["resident/" in link for link in residents],
                         [True] * 3 + [False] * (len(residents) - 3))
        # On PostgreSQL, test_programs.py covers restores, and no local file has the data.
        if IS_ON_POSTGRES:
            return
        hub.ctl("backup", copy)
        hub.stop()
        self.assertEqual(find_in_clear(self.stage.folder, "王秀英", *FACTS["personal"]), [])
        hub.ctl("restore", copy)
        self.assertEqual(search(), found)

    @unittest.skipIf(IS_ON_POSTGRES, "no hub takes part")
    def test_kiosk_without_its_hub(self):
        """Checks that, without its hub, the upgraded kiosk signs a staff badge in, decrypts its own
        copy of a request's personal data, and recognises a recorded card."""
        kiosk = self.bring_kiosk(self.bring_hub()).start()
        self.assertEqual(self.sign_in(kiosk, *FACTS["badge"]).screen, "desk")
        kiosk.scan_until(FACTS["request_slip"], lambda tree: tree.has("move.take"))
        kiosk.tap("move.take")
        kiosk.wait(lambda tree: tree.has("person.0"), "the request to be taken")
        kiosk.tap("person.0")
        name = FACTS["personal"][0]
        self.assert_personal(kiosk.wait(lambda tree: name in tree.text(), "the name").text())
        kiosk.end_visit()
        kiosk.scan_until(FACTS["card"],
                         lambda tree: tree.has("rider.present") and not tree.has("rider.card"))

    @unittest.skipIf(IS_ON_POSTGRES, "the kiosk has the draft; test_held.py publishes at the hub")
    def test_publication_and_draft(self):
        """Checks that the menu tile that the old release hid stays hidden, and that its draft can
        still be published."""
        kiosk = self.bring_kiosk(self.bring_hub().start()).start()
        kiosk.wait_handed_over()

        def is_report_first(tree):
            tiles = tree.ids("menu.")
            return tiles.index("menu.report") < tiles.index("menu.request")

        home = kiosk.settled()
        self.assertFalse(home.has("menu.rooms"), str(home))
        self.assertTrue(is_report_first(home), str(home))
        self.sign_in(kiosk, *FACTS["badge"])
        for part in ("staff.studio", "review", "publish"):
            kiosk.tap(part)
        kiosk.end_visit()
        kiosk.wait(lambda tree: tree.has("menu.report") and not is_report_first(tree),
                   "the tiles in the draft's order")

    def test_years_later(self):
        """Checks that three years after the recording the hub still accepts the kiosk's unsent ops,
        and that replaying its ops still gives its tables."""
        self.stage.clocks.pass_s(3 * YEAR_S)
        hub = self.bring_hub().start()
        self.bring_kiosk(hub).start().wait_handed_over()
        known = {row["id"] for row in hub.report("op")}
        self.assertLessEqual(set(FACTS["pending"]), known)
        hub.stop()
        self.assertIn("equal to the live tables", hub.ctl("rebuild"))


if __name__ == "__main__":
    ending.main()
