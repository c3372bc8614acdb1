"""Tests that a booking's slip checks in at a kiosk that has never seen it, and that staff learn
which child came."""

import ending
from afternoon import AfternoonTest, keys
from forms import PHONE
from stage import wait_until


class CheckInTest(AfternoonTest):
    def came(self):
        return [(row["state"], row["came"]) for row in self.hub.rows(
            "SELECT state, came FROM report_booking ORDER BY starts_at LIMIT 2")]

    def test_two_children_on_two_wednesdays(self):
        self.begin("2027-03-01 14:00")
        badge = self.hire("greeter")
        other = self.stage.start_kiosk(content=self.content)
        self.touch("visitor.family", "menu.after-school", "course.3", "party.2", kiosk=other)
        other.type("LELE")
        self.touch("children.next", kiosk=other)
        other.type("YOYO")
        self.touch("children.next", "field.name", kiosk=other)
        other.type("LI")
        tree = self.touch("name.done", *keys(PHONE), "contact.agree", "submit", kiosk=other)
        qr = tree.of_role("qr")[0].value
        other.wait_handed_over()
        other.stop()

        # Online, the parent says which child has come, by choosing between masked names.
        self.later("2027-03-03 16:20")
        self.kiosk.scan_until(qr, lambda tree: tree.has("came.3"))
        text = self.reads("哪个孩子来了", "只有 Y** 到了").text()
        self.assertNotIn("YOYO", text.upper())
        self.touch("came.3")
        self.reads("已签到，1 位", "到了：Y**；没来：L**")
        self.assertEqual(self.came(), [("checked_in", 1), ("booked", 0)])

        # Offline, the scan is recorded for the hub to settle, and the teacher says who came.
        self.later("2027-03-10 16:20")
        self.hub.stop()
        self.kiosk.scan_until(qr, lambda tree: "扫码记下了" in tree.text())
        self.assertNotIn("算签到", self.reads("不用再扫").text())
        self.assertTrue(self.kiosk.settled().has("ticket.cancel"))
        self.kiosk.stop()
        self.clocks.pass_s(self.seconds_until("2027-03-10 16:50"))
        self.hub.start()
        self.kiosk.start().wait_online()
        wait_until(lambda: self.came()[1] == ("checked_in", 2), "the scan to count")
        self.sign_in(self.kiosk, *badge)
        self.touch("staff.guests")
        self.reads("还没确认谁到了")
        self.touch("ticket.1")
        self.kiosk.wait(lambda tree: tree.has("collect.0") and "LELE" in tree.text().upper(),
                        "the names")
        self.touch("came.2")
        wait_until(lambda: self.came() == [("checked_in", 1)] * 2, "the answer")
        self.touch("nav.back")
        self.kiosk.wait(lambda tree: "到了：LELE；没来：YOYO" in tree.text().upper(), "the list")


if __name__ == "__main__":
    ending.main()
