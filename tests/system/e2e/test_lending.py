"""Things go from one station to another, whether the line is there or not."""

import os

import ending
from stage import ROOT, StageTest, wait_until

CONTENT = os.path.join(ROOT, "kiosk-config")


class LendingTest(StageTest):
    def start(self):
        self.hub = self.stage.start_hub(content=CONTENT)
        here, there = (self.stage.start_kiosk(hub=self.hub, content=CONTENT, station=station)
                       for station in ("demo", "riverside"))
        here.wait_online()
        there.wait_online()
        return here, there

    def loans(self, state, n=1):
        return wait_until(lambda: len(self.hub.report("loan", state=state)) == n
                          and self.hub.report("loan", state=state), "%d loans %s" % (n, state))

    def raincoats(self, kiosk, words):
        """The page of raincoats, once it says so."""
        kiosk.end_visit()
        if not kiosk.settled().has("menu.lend"):
            kiosk.tap("visitor.rider")
        kiosk.tap("menu.lend")
        return kiosk.wait(lambda tree: words in tree.text(), words)

    def test_a_raincoat(self):
        here, there = self.start()
        self.raincoats(here, "还有 30 件")
        taken = here.tap("submit")
        self.assertEqual(taken.screen, "lent")
        self.assertIn("借好了", taken.text())
        loan = self.loans("lent")[0]
        self.assertEqual((loan["kiosk"], loan["item"]), ("demo-1", "raincoats"))
        self.raincoats(there, "还有 12 件")

        self.hub.stop()
        there.wait(lambda tree: tree.link["state"] == "offline", "the line to be down")
        self.assertIn("已归还", there.tap("thing.back").text())
        self.raincoats(there, "还有 13 件")
        self.hub.start()
        self.assertEqual(self.loans("returned")[0]["ticket"], loan["ticket"])
        there.wait_online()
        self.raincoats(there, "还有 13 件")
        self.raincoats(here, "还有 29 件")

    def test_a_wheelchair(self):
        """By its code; the other station lends none, and takes it all the same."""
        here, there = self.start()
        code = self.stage.ctl("thing", "--group", "chair", "--last", "1").strip()
        self.assertTrue(code.startswith("YZT-CHAI-R000-1-"), code)
        here.scan_until(code, lambda tree: tree.screen == "thing")
        self.assertEqual(here.tap("submit").screen, "contact")
        here.type("13800376021")
        self.assertIn("借好了", here.tap("contact.agree").text())
        self.loans("lent")
        here.scan_until(code, lambda tree: "已借出，最晚" in tree.text())
        there.scan_until(code, lambda tree: "可以还在这里" in tree.text())
        self.assertIn("已归还", there.tap("thing.back").text())
        self.loans("returned")
        with open(self.hub.db, "rb") as file:
            self.assertNotIn(b"13800376021", file.read())


if __name__ == "__main__":
    ending.main()
