"""`test_slips.py FOLDER`: checks that data recorded by release eb97a5e2 keeps its meaning with
today's programs: voided slips, short codes, changes that residents must be told of, and an
encrypted backup. make_eb97a5e2.py describes the data."""

import os
import re
import shutil
import unittest

from kept import FACTS, IS_ON_POSTGRES, KEPT, KeptTest

import ending
from plain_client import Client
from system.upgrade.users import HUB_OPTIONS, expect, sign_in, text


class SlipsTest(KeptTest):
    def test_slips_and_news_go_on(self):
        self.hub = self.bring_hub(options=HUB_OPTIONS).start()
        kiosk = self.bring_kiosk(self.hub).start()
        kiosk.wait_handed_over()
        self.assertTrue(FACTS["slips"] and FACTS["later"])
        for slips in FACTS["slips"]:
            self.assertEqual(Client(self.hub.port).get(slips["void"]).status, 403)
            self.the_short_code_opens_its_booking(kiosk, slips["short_code"])
        for work in FACTS["later"]:
            self.the_untold_are_listed(work)
        self.assertTrue(self.hub.report("use", what="visits"))
        self.assertEqual(self.hub.stop(), 0)
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def the_short_code_opens_its_booking(self, kiosk, code):
        for what in "menu.tickets", "tickets.number", *("key." + digit for digit in code):
            kiosk.tap(what)
        kiosk.tap("tickets.go")
        kiosk.wait(lambda tree: tree.screen == "ticket" and "小桌会" in tree.text(), "the booking")
        kiosk.end_visit()

    def the_untold_are_listed(self, work):
        page = expect(sign_in(self.hub, *work["station_manager"]).get("/counter/tell"), "西屋")
        listed = set(re.findall(r'data-ticket="(\w+)"', text(page)))
        self.assertLessEqual({work["news"]["untried"], work["news"]["tried_once"]}, listed)
        self.assertNotIn(work["news"]["told"], listed)

    def restore_sealed(self, names, *options):
        """Restores the encrypted backup, with the old hub's files `names` copied beside it. Returns
        the words printed by `yizhanctl staff list`, which include the accounts' ids."""
        sealed, db = os.path.join(KEPT, "sealed"), os.path.join(self.stage.folder, "hub.db")
        for name in ("backup.db", "backup.db.key.sealed", *names):
            path = os.path.join(sealed, name)
            copy = shutil.copytree if os.path.isdir(path) else shutil.copy
            copy(path, os.path.join(self.stage.folder, name))
        self.stage.ctl("restore", os.path.join(self.stage.folder, "backup.db"), "--db", db,
                       *options)
        return self.stage.ctl("staff", "list", "--db", db).split()

    @unittest.skipIf(IS_ON_POSTGRES, "the sealed backup is of SQLite")
    def test_the_key_restores_the_backup_and_its_journal(self):
        accounts = self.restore_sealed(("hub.db.key", "hub.db.recovery", "hub.db.journal"))
        self.assertIn(FACTS["sealed"]["before"], accounts)
        self.assertIn(FACTS["sealed"]["after"], accounts)

    @unittest.skipIf(IS_ON_POSTGRES, "the sealed backup is of SQLite")
    def test_the_recovery_code_alone_restores_the_backup(self):
        accounts = self.restore_sealed((), "--recovery", FACTS["sealed"]["recovery_code"])
        self.assertIn(FACTS["sealed"]["before"], accounts)


if __name__ == "__main__":
    ending.main()
