"""`test_real_release.py FOLDER [TEST]`: today's programs beside the real ones of an older release.

FOLDER is `build/release/bin` in a checkout of that release, whose station for tests is used too.
CI has no such build, so this runs by hand before a release."""

import contextlib
import glob
import os
import pathlib
import shutil
import sys
from unittest import mock

import database
import ending
import stage
from members import MemberTest
from stage import wait_until
from system.upgrade.users import expect, sign_in, text

sys.path.append(os.path.join(stage.ROOT, "assets/package"))

import sign_update  # noqa: E402

OLDER_BIN = os.path.abspath(sys.argv.pop(1))
OLDER_CONTENT = os.path.normpath(os.path.join(OLDER_BIN, "../../../tests/support/station"))
RINGS, OUTDATED, HUB_IS_OLDER = "有险情", "版本太旧", "服务器待升级"
NEW_LINE = "改在每晚九点"


def older_hub_programs():
    return mock.patch.object(stage, "BIN", OLDER_BIN)


def read(kiosk, sql):
    return database.rows(os.path.join(kiosk.data, "kiosk.db"), sql, [])


def read_content(kiosk):
    return read(kiosk, "SELECT kind, id, body FROM content UNION ALL"
                       " SELECT '', key, value FROM setting WHERE key = 'revision' ORDER BY 1, 2")


class ReleaseTest(MemberTest):
    """Each test begins with a hub and two kiosks of the older release. The second kiosk is only
    there as a neighbour of the one under test."""

    def setUp(self):
        with mock.patch.object(stage, "CONTENT", OLDER_CONTENT):
            self.content = self.stage.content_with_small_series(capacity=40)
        self.updates = pathlib.Path(self.stage.folder, "updates")
        self.updates.mkdir()
        (self.updates / "platform").write_text("bookworm-arm64")
        with older_hub_programs(), mock.patch.object(self.stage, "programs", OLDER_BIN):
            self.hub = self.stage.start_hub(content=self.content, counter=True)
            self.head = self.hire("head")
            self.hire("officer", "zhao", "赵姐")
            self.kiosk = self.stage.start_kiosk(content=self.content,
                                                options=["--updates", str(self.updates)])
            self.neighbour = self.stage.start_kiosk(content=self.content)
        for kiosk in self.kiosk, self.neighbour:
            kiosk.wait(lambda tree: tree.screen == "home", "the content")
        self.tickets = []

    def restart(self, kiosk, programs):
        self.assertEqual(kiosk.stop(), 0)
        with mock.patch.object(self.stage, "programs", programs):
            kiosk.start()

    def book(self):
        qr = self.kiosk.book_small_table().of_role("qr")[0].value
        self.tickets.append(qr.rsplit("/T/", 1)[1].split(".")[0])
        self.kiosk.end_visit()

    def list_booked(self):
        return [row["ticket"] for row in self.hub.report("booking", state="booked")]

    def check_nothing_is_lost(self):
        self.kiosk.wait_handed_over()
        self.assertCountEqual(self.list_booked(), self.tickets)
        self.assertEqual(self.hub.rows("SELECT kind FROM op WHERE code = 'parked'"), [])
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def raise_alarm(self, kiosk, hearer):
        before = len(self.hub.report("alarm"))
        kiosk.tap("nav.sos")
        kiosk.tap("sos.call")
        wait_until(lambda: len(self.hub.report("alarm")) == before + 1, "the alarm at the hub")
        hearer.wait(lambda tree: RINGS in tree.text(), "the alarm")

    def call_off(self, kiosk):
        kiosk.tap("sos.off")
        kiosk.tap("sos.cancel")
        if kiosk.settled().screen != "home":
            kiosk.end_visit()

    def wait_silent(self, kiosk):
        kiosk.wait(lambda tree: RINGS not in tree.text(), "the call-off")

    def check_alarms(self):
        for kiosk, hearer in (self.kiosk, self.neighbour), (self.neighbour, self.kiosk):
            self.raise_alarm(kiosk, hearer)
            self.call_off(kiosk)
            self.wait_silent(hearer)

    def change_content(self):
        folder = pathlib.Path(self.stage.folder, "changed")
        self.hub.ctl("export", str(folder))
        path, = (path for path in folder.glob("demo/*.yaml") if "小桌会" in path.read_text("utf-8"))
        path.write_text(path.read_text("utf-8").replace("每天晚上", NEW_LINE), "utf-8")
        self.hub.ctl("load", str(folder))

    def revoke_badge(self):
        """Revokes a staff badge, and waits until the kiosk knows. The revocation is the last row of
        the feed, so the kiosk has then also received all earlier rows."""
        self.hub.ctl("staff", "end", "--id", "zhao")
        wait_until(lambda: read(self.kiosk, "SELECT 1 FROM member WHERE id = 'zhao'"
                                            " AND is_active = 0"), "the revocation")

    def wait_new_content(self):
        wait_until(lambda: NEW_LINE in str(read_content(self.kiosk)), "the new content")


class OlderKioskTest(ReleaseTest):
    """Tests an old kiosk with today's hub. The kiosk's release must be below the hub's minimum
    compatibility level."""

    def test_a_viewer_is_nobody_at_the_kiosk(self):
        self.hub.stop()
        self.hub.start()
        badge, _ = self.hire("viewer", "ma", "马主任")
        self.revoke_badge()
        self.assertEqual(read(self.kiosk, "SELECT id FROM member WHERE id = 'ma'"), [])
        self.kiosk.scan_until(badge, lambda tree: "工牌" in tree.text())
        self.assertNotIn(self.kiosk.settled().screen, ("sign_in", "desk"))

    def is_named(self):
        """Returns whether the kiosk is reported as outdated. `yizhanctl doctor` and the manager's
        start page must agree."""
        doctor = self.hub.ctl("doctor", "--lang", "zh", check=False).stdout
        today = text(expect(sign_in(self.hub, *self.head).get("/counter"), "1 号机"))
        self.assertEqual(OUTDATED in doctor, OUTDATED in today)
        return OUTDATED in doctor

    def download_update(self):
        file = self.updates / "next.update"
        version = self.stage.ctl("--version").split()[1]
        file.write_bytes(sign_update.pack_update(version, "bookworm-arm64", {"x": bytes(200000)}))
        self.hub.ctl("update", "add", str(file), "--first", "demo-1")
        # Sending the kiosk any remote command ends its long poll, so that it syncs at once.
        self.hub.ctl("remote", "demo-1", "log", check=False)
        request = pathlib.Path(self.kiosk.data, "update", "request")
        wait_until(lambda: request.exists() and request.read_text(), "the download")
        self.assertEqual((request.parent / request.read_text().split()[0]).read_bytes(),
                         file.read_bytes())
        self.hub.ctl("update", "withdraw", version)

    def roll_kiosk_back(self):
        """Rolls the kiosk back as backup.md describes."""
        self.assertEqual(self.kiosk.stop(), 0)
        db = os.path.join(self.kiosk.data, "kiosk.db")
        for copy in glob.glob(db + ".v*[0-9]"):
            for end in "", "-wal":
                with contextlib.suppress(FileNotFoundError):
                    os.rename(db + end, db + ".undone" + end)
            os.rename(copy, db)
        self.restart(self.kiosk, OLDER_BIN)

    def test_backlog_alarms_update_and_rollback(self):
        self.assertEqual(self.hub.stop(), 0)
        self.kiosk.wait(lambda tree: tree.link["state"] == "offline", "the link to be down")
        for _ in range(3):
            self.book()
        content = read_content(self.kiosk)
        self.hub.start()
        self.restart(self.neighbour, stage.BIN)
        self.check_nothing_is_lost()
        self.check_alarms()
        self.assertTrue(self.is_named())

        self.change_content()
        self.revoke_badge()
        self.assertEqual(read_content(self.kiosk), content)
        wait_until(lambda: not self.hub.rows(
            "SELECT 1 FROM pool WHERE owner = 'demo-1' AND granted > returned + drawn"),
            "the kiosk's places to come back")
        self.book()
        self.check_nothing_is_lost()

        self.download_update()
        self.restart(self.kiosk, stage.BIN)
        self.wait_new_content()
        self.book()
        self.check_nothing_is_lost()
        self.assertFalse(self.is_named())

        self.roll_kiosk_back()
        self.kiosk.wait_online()
        self.book()
        self.check_alarms()
        self.check_nothing_is_lost()
        self.assertTrue(self.is_named())


class OlderHubTest(ReleaseTest):
    def roll_hub_back(self):
        """Rolls the hub back as backup.md describes."""
        self.assertEqual(self.hub.stop(), 0)
        for copy in glob.glob(self.hub.db + ".v*[0-9]"):
            self.hub.ctl("restore", shutil.copy(copy, os.path.join(self.stage.folder, "old.db")))
        self.hub.start()

    def test_the_hub_goes_back_and_forward(self):
        self.book()
        self.assertEqual(self.hub.stop(), 0)
        self.hub.start()
        self.restart(self.kiosk, stage.BIN)
        self.kiosk.wait_online()
        self.book()
        self.change_content()
        self.wait_new_content()
        self.check_nothing_is_lost()
        content, delivered = read_content(self.kiosk), list(self.tickets)

        with older_hub_programs():
            self.roll_hub_back()
            tree = self.kiosk.wait(lambda tree: HUB_IS_OLDER in tree.text(), "the kiosk to say so")
            self.assertEqual(tree.link["state"], "offline")
            self.neighbour.wait_online()
            self.raise_alarm(self.neighbour, self.kiosk)
            self.call_off(self.neighbour)
            self.wait_silent(self.kiosk)
            self.book()
            self.raise_alarm(self.kiosk, self.neighbour)
            self.kiosk.wait(lambda tree: "只有这台机器" not in tree.text(), "a true word of the alarm")
            self.revoke_badge()
            self.assertCountEqual(self.list_booked(), delivered)
            self.assertEqual(read_content(self.kiosk), content)
            self.kiosk.wait_quiet()
            self.assertEqual(self.hub.stop(), 0)

        self.hub.start()
        self.kiosk.wait_handed_over()
        self.call_off(self.kiosk)
        self.wait_silent(self.neighbour)
        self.assertEqual(len(self.hub.report("alarm")), 2)
        self.book()
        self.check_nothing_is_lost()
        self.assertIn(NEW_LINE, str(read_content(self.kiosk)))


if __name__ == "__main__":
    ending.main()
