"""An account's tick for changing screens and events counts on the web, at the kiosk and at the hub.

YIZHAN_OLDER_BIN may name a folder with the programs of release 0.7. Without it, today's kiosk plays
the older one, with the tick taken out of its database."""

import contextlib
import os
import re
import sqlite3
from unittest import mock

import ending
import stage
import stations
from members import MemberTest
from plain_client import Client
from system.upgrade.users import expect, read_form, submit, text

OLDER_BIN = os.environ.get("YIZHAN_OLDER_BIN")


def run_sql(kiosk, sql):
    with contextlib.closing(sqlite3.connect(os.path.join(kiosk.data, "kiosk.db"))) as db, db:
        return db.execute(sql).fetchall()


class EditingRight(MemberTest):
    def setUp(self):
        super().setUp()
        self.own = stations.start(self.stage, stations.CENTRE)
        self.hub, self.manager = self.own.hub, self.own.client

    def save(self, link, changes):
        """Saves a staff form with these changes. The value None clears a checkbox."""
        page = self.manager.get(link)
        form, = (form for form in page.forms if "role" in form.fields)
        values = {**read_form(page, 'name="role"')[1], **changes}
        return self.manager.submit(form, {k: v for k, v in values.items() if v is not None})

    def add(self, member, role, changes=None):
        """Adds a staff account, saves its web form with `changes`, and returns what yizhanctl
        printed about the new account."""
        said = self.hub.ctl("staff", "add", "--id", member, "--name", member, "--role", role,
                            "--station", self.own.id)
        self.save("/counter/admin/staff/" + member, changes or {})
        return said

    def may_edit(self, said):
        client = Client(self.hub.port)
        start = client.sign_in(said)
        self.assertEqual(client.get("/counter/requests").status, 200)
        answers = {any("/counter/content" in link for link in start.links),
                   "day.other" in text(client.get("/counter/ledger/closures")),
                   *(client.get("/counter" + path).status == 200
                     for path in ("/content/series/new", "/studio"))}
        self.assertEqual(len(answers), 1)
        return answers.pop()

    def test_the_tick_defaults_by_role_and_lasts(self):
        self.assertFalse(self.may_edit(self.add("greeter", "greeter")))
        self.assertTrue(self.may_edit(self.add("officer", "officer")))
        self.assertTrue(self.may_edit(self.add("trusted", "greeter", {"edits.greeter": "1"})))
        chen = self.add("chen", "officer", {"edits.officer": None})
        self.assertFalse(self.may_edit(chen))

        self.save("/counter/admin/staff/chen", {"name": "陈晓"})
        self.save("/counter/admin/staff/chen", {"has_edits": None, "edits.officer": "1"})
        chen = self.hub.ctl("staff", "renew", "--id", "chen")
        self.hub.stop()
        self.hub.ctl("rebuild")
        self.hub.start()
        self.assertFalse(self.may_edit(chen))
        self.save("/counter/admin/staff/chen", {"edits.officer": "1"})
        self.assertTrue(self.may_edit(chen))

        expect(self.save("/counter/admin/add", {"name": "小周", "role": "officer",
                                                "edits.officer": None}), "YZB-")
        self.assertIn("不能改屏幕", re.search(r"(?s)小周.*?</tr>",
                                         text(self.manager.get("/counter/admin")))[0])

    def test_calling_off_a_session_needs_the_tick(self):
        chen = Client(self.hub.port)
        chen.sign_in(self.add("chen", "officer"))
        link = next(one for one in chen.get("/counter/sessions").links if "/off/" in one)
        sheet = chen.get(link)

        def count_accepted():
            submit(chen, sheet, "session_off", {"move": "session_off", "why": "1"})
            return len(self.hub.rows("SELECT n FROM op WHERE kind = 'session_off'"
                                     " AND code = 'accepted'"))
        self.save("/counter/admin/staff/chen", {"edits.officer": None})
        self.assertNotIn("/off/", text(expect(chen.get("/counter/sessions"), "微课堂")))
        self.assertEqual(count_accepted(), 0)
        self.save("/counter/admin/staff/chen", {"edits.officer": "1"})
        # Wait, because a form that is sent in the same second would count as a double click.
        self.stage.clocks.pass_s(5)
        sheet = chen.get(link)
        self.assertEqual(count_accepted(), 1)

    def test_yizhanctl_sets_the_tick(self):
        chen = self.hub.ctl("staff", "add", "--id", "chen", "--name", "陈晓", "--role", "officer",
                            "--edits", "no", "--all-stations")
        self.assertFalse(self.may_edit(chen))
        self.assertIn("may not change screens", self.hub.ctl("staff", "list"))
        self.hub.ctl("staff", "change", "--id", "chen", "--edits", "yes")
        self.assertTrue(self.may_edit(chen))
        for member, word, says in (("chen", "1", "expected yes or no"),
                                   ("head", "no", "only a greeter or an officer")):
            with self.assertRaisesRegex(Exception, says):
                self.hub.ctl("staff", "change", "--id", member, "--edits", word)

    def hide_a_tile(self, kiosk, said):
        tile = kiosk.settled().ids("menu.")[0].removeprefix("menu.")
        self.sign_in(kiosk, *self.badge_of(said))
        for control in ("staff.studio", "tile." + tile, "hide", "always", "review", "publish"):
            kiosk.tap(control)
        kiosk.wait_handed_over()
        kiosk.stop()
        return "menu." + tile

    def test_a_kiosk_goes_by_the_tick(self):
        trusted = self.add("trusted", "greeter", {"edits.greeter": "1"})
        chen = self.add("chen", "officer", {"edits.officer": None})
        kiosk = self.own.start_kiosk()
        hidden = self.hide_a_tile(kiosk, trusted)
        self.assertNotIn(hidden, kiosk.start().settled().ids("menu."))
        self.sign_in(kiosk, *self.badge_of(chen))
        self.assertIn("不能改屏幕和活动", kiosk.tap("staff.studio").text())

    def test_the_hub_refuses_what_an_older_kiosk_allows(self):
        chen = self.add("chen", "officer", {"edits.officer": None})
        kiosk = self.start_older_kiosk()
        tile = self.hide_a_tile(kiosk, chen)
        self.assertEqual([row["reason"] for row in self.hub.rows(
            "SELECT reason FROM op WHERE kind = 'edit' AND kiosk <> 'hub'")], ["no_right"])
        self.assertIn(tile, kiosk.start().settled().ids("menu."))
        # After its upgrade the kiosk fetches all accounts again, and so learns who may edit.
        if OLDER_BIN:
            stage.wait_until(lambda: run_sql(kiosk, "SELECT 1 FROM member WHERE editing = 2"),
                             "the tick")

    def start_older_kiosk(self):
        """Returns a kiosk of the older release, which is upgraded when it is started again."""
        with mock.patch.object(self.stage, "programs", OLDER_BIN or stage.BIN):
            kiosk = self.own.start_kiosk()
        if not OLDER_BIN:
            stage.wait_until(lambda: run_sql(kiosk, "UPDATE member SET editing = 0 RETURNING id"),
                             "the accounts")
        return kiosk


if __name__ == "__main__":
    ending.main()
