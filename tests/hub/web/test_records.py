"""Tests what a real hub stores without being asked: repaired contact keys (hashes of phone
numbers), and who saw a preview."""

import pathlib
import shutil

from pages import ROOT, PageTest, wait_until
from plain_client import Client, register, widen_content

import ending

KEYS = "SELECT contact FROM envelope WHERE contact IS NOT NULL ORDER BY op"


class Records(PageTest):
    def sign_in(self) -> Client:
        content = pathlib.Path(self.stage.folder, "content")
        widen_content(shutil.copytree(pathlib.Path(ROOT, "kiosk-config"), content))
        self.hub = self.stage.start_hub(content=str(content))
        head = Client(self.hub.port)
        head.sign_in(self.hub.ctl("staff", "add", "--id", "wang", "--name", "王主任",
                                  "--role", "head", "--station", "demo"))
        return head

    def test_contact_keys_are_repaired_after_an_upgrade(self) -> None:
        head = self.sign_in()
        pathlib.Path(self.stage.folder, "visitor").mkdir()
        # A kiosk is enrolled first, because a request that staff enter takes its ticket number from
        # a kiosk.
        self.file(self.hub.enrol(), 0, "-")
        for phone in ("13800138000", "13900139000"):
            head.fill(head.get("/counter/jot"), "what", what="路灯", phone=phone)
        right = self.hub.rows(KEYS)
        self.assertEqual(len({row["contact"] for row in right}), 2)
        self.hub.stop()
        # This is what the upgrade from release 9652cf89 leaves behind.
        self.hub.execute("UPDATE envelope SET contact = ? WHERE contact IS NOT NULL", bytes(32))
        self.hub.execute("DELETE FROM meta WHERE key = 'jot_repair_below'")
        self.hub.execute("INSERT INTO meta SELECT 'jot_repair_below', max(n) + 1 FROM op")
        self.hub.start()
        log = pathlib.Path(self.hub.log)
        wait_until(lambda: "repaired the contact keys of 2" in log.read_text("utf-8"), "the repair")
        self.assertEqual(self.hub.rows(KEYS), right)
        self.assertEqual(self.hub.rows("SELECT value FROM meta WHERE key = 'jot_repair_below'"),
                         [{"value": "0"}])

    def test_a_preview_is_on_record(self) -> None:
        head = self.sign_in()
        page = head.get("/counter/ledger/people/import")
        self.assertEqual(self.hub.report("access"), [])
        preview = head.fill(page, "table", table=register(3))
        self.assertIn("王伟伟", preview.body.decode())
        self.assertEqual([(row["staff"], row["subject"]) for row in self.hub.report("access")],
                         [("wang", "people/import")])
        form, = (form for form in preview.forms if "plan" in form.fields)
        head.submit(form, form.shown)
        self.assertEqual(len(self.hub.rows("SELECT 1 FROM resident")), 3)


if __name__ == "__main__":
    ending.main()
