"""Tests what staff are shown after the hub's clock has jumped. tests/core/store/test_clocks.c tests
the underlying rules."""

import ending
import ledger_forms
import plain_client
import stations
from ctl.test_restore import Scene
from hub.web.test_intake import send
from stage import StageTest, wait_until

WARNING = "日期一下子跳了"


class DoubtedClock(Scene):
    def test_only_a_manager_confirms_the_date(self):
        wait_until(lambda: self.hub.rows("SELECT 1 FROM meta WHERE key = 'proved'"),
                   "a clock that is believed")
        self.hub.stop()
        self.stage.clocks.pass_s(0, 400 * 86400)
        self.hub.start()
        for role in "officer", "head":
            member = plain_client.Client(self.hub.port)
            today = member.sign_in(self.hub.ctl("staff", "add", "--id", "new-" + role, "--name",
                                                role, "--role", role, "--all-stations"))
            self.assertIn(WARNING, today.body.decode())
            page = member.get("/counter/ledger/clock")
            self.assertEqual("clock.confirm" in page.body.decode(), role == "head")
        self.assertRegex(page.body.decode(), r'href="/counter/admin[^>]*aria-current')
        ledger_forms.fill(member, page, "clock.confirm", {})
        self.assertNotIn(WARNING, member.get("/counter").body.decode())


class CorrectedClock(StageTest):
    def restart(self, own, days):
        own.hub.stop()
        self.stage.clocks.pass_s(0, days * 86400)
        own.hub.start()
        own.client.sign_in(own.manager)

    def test_a_correction_while_the_hub_is_off_gives_requests_their_dates(self):
        own = stations.start(self.stage, stations.CENTRE)
        own.start_kiosk().stop()  # Staff file requests only at a station that has a kiosk.
        # Begin with a restore. It leaves the replaced database file behind, which the hub processes
        # first whenever it starts.
        backup = self.stage.folder + "/night.db"
        own.hub.ctl("backup", backup)
        own.hub.stop()
        own.hub.ctl("restore", backup)
        own.hub.start()
        for days in 400, -400:
            self.restart(own, days)
            send(own.client, own.client.get("/counter/new"),
                 {"what": "门锁坏了", "f.a.topic": "other", "f.a.how-urgent": "usual"})
        wait_until(lambda: own.hub.rows("SELECT 1 FROM op WHERE kind = 'redate'"), "the new dates")
        first, second = ((row["filed_at"][:10], row["due_at"]) for row in own.hub.report("request"))
        self.assertEqual(first, second)


if __name__ == "__main__":
    ending.main()
