"""What staff read after a leap of the hub's clock. tests/core/store/test_clocks.c has the rules."""

import ending
import ledger_forms
import plain_client
from ctl.test_restore import Scene
from stage import wait_until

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


if __name__ == "__main__":
    ending.main()
