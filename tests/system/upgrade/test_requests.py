"""`test_requests.py FOLDER`: a request that a kiosk of 0.6 has filed is changed at the hub by the
actions that 0.7 added, while that kiosk is offline with unsent ops. The kiosk is then upgraded, and
must pick up those changes."""

import contextlib
import sqlite3

from kept import FACTS, KeptTest

import ending
from plain_client import Client
from stage import wait_until
from system.upgrade.users import HUB_OPTIONS, expect, sign_in, submit

SLIP = FACTS["request_slip"][FACTS["request_slip"].index("/T/"):]
TICKET = SLIP[len("/T/"):].split(".")[0]


def read_state(kiosk):
    with contextlib.closing(sqlite3.connect(f"file:{kiosk.data}/kiosk.db?mode=ro", uri=True)) as db:
        return db.execute("SELECT state FROM request WHERE ticket = ?", [TICKET]).fetchone()[0]


class RequestsTest(KeptTest):
    def test_newer_moves(self):
        hub = self.bring_hub(options=HUB_OPTIONS).start()
        manager, phone = sign_in(hub, *FACTS["manager"]), Client(hub.port)
        # Redirects are not followed, because they lead to the hub's public address.
        phone.follow = lambda page: page
        submit(phone, phone.get(SLIP), 'value="add_words"', {"words": "在三楼"}, SLIP)
        page = submit(manager, manager.get(f"/counter/ledger/contact/{TICKET}/answers"),
                      "contact.save", {"f.landmark": "market", "part": "contact.save"})
        expect(expect(page, "改了内容或地点"), "在三楼")
        hub.ctl("request", TICKET, "take", "--by", "sun")
        hub.ctl("request", TICKET, "done", "--by", "sun", "--note", "修好了")
        page = submit(manager, manager.get("/counter/matter/" + TICKET), 'value="confirm"',
                      {"rating": "5"})
        submit(manager, page, 'value="rate"', {"rating": "4"})
        expect(phone.get(SLIP), "替您记的评价")

        kiosk = self.bring_kiosk(hub).start()
        wait_until(lambda: read_state(kiosk) == "confirmed", "the kiosk to merge the snapshot")
        hub.wait_report("request", ticket=TICKET, state="confirmed", rating=4, rating_by_staff=1)
        self.assertEqual(hub.stop(), 0)
        self.assertIn("equal to the live tables", hub.ctl("rebuild"))
        kiosk.scan(FACTS["request_slip"])
        tree = kiosk.wait(lambda tree: "已确认" in tree.text(), "the noted confirmation")
        for words in "作了补充或更正", "更正了内容":
            self.assertIn(words, tree.text())
        self.assertNotIn("在三楼", tree.text())


if __name__ == "__main__":
    ending.main()
