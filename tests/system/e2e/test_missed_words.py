"""Five visitors search at the kiosk without a result, and staff add their search words to a
service."""

import os
import pathlib
import shutil

import ending
from members import MemberTest
from sealed import find_in_clear
from stage import CONTENT, wait_until

WORDS = "qqvvqq"


class MissedWordsTest(MemberTest):
    def search(self):
        self.kiosk.tap("home.search")
        for letter in WORDS:
            tree = self.kiosk.tap("key." + letter)
        self.kiosk.end_visit()
        return tree.ids("found.")

    def test_attached_exported_and_loaded(self):
        files = shutil.copytree(CONTENT, os.path.join(self.stage.folder, "content"))
        self.hub = self.stage.start_hub(content=files)
        badge = self.hire("officer")
        kiosk = self.kiosk = self.stage.start_kiosk(content=files)
        for _ in range(5):
            self.assertEqual(self.search(), [])
        kiosk.stop()
        self.stage.clocks.pass_s(24 * 3600)
        kiosk.token = None
        kiosk.start()
        wait_until(lambda: self.hub.report("use", what="missed", n=5), "the day's report")
        kiosk.wait_handed_over()
        self.assertEqual(find_in_clear(self.stage.folder, WORDS), [])

        self.sign_in(kiosk, *badge)
        kiosk.tap("staff.ledgers")
        kiosk.tap(kiosk.tap("ledger.missed_words").ids("words.")[0])
        tree = kiosk.tap("to.service.bp-sugar")
        self.assertIn("已发布", tree.text())
        self.assertEqual(len(tree.ids("detach.")), 1, str(tree))
        kiosk.end_visit()
        self.assertEqual(self.search(), ["found.service.bp-sugar"])

        self.assertIn("undoes a change", self.hub.ctl("load", files, check=False).stderr)
        self.hub.ctl("export", files)
        self.assertIn("already has", self.hub.ctl("load", files))

        # Content files whose search words lead to a deleted item are refused, and the error says
        # where.
        path = next(path for path in pathlib.Path(files).rglob("*.yaml")
                    if WORDS in path.read_text("utf-8"))
        path.write_text(path.read_text("utf-8").replace("leads_to: bp-sugar", "leads_to: gone"),
                        "utf-8")
        refused = self.hub.ctl("load", files, "--replace", check=False)
        self.assertEqual(refused.returncode, 1)
        self.assertRegex(refused.stderr, path.name + ".*gone")


if __name__ == "__main__":
    ending.main()
