"""The teacher is ill: staff call off a session at one terminal, with the network away. Four touches
do it; the other terminal, the slip and the list of whom to tell follow, and take it back as well."""

import ending
from members import MemberTest
from stage import wait_until


class SessionOffTest(MemberTest):
    def setUp(self):
        super().setUp()
        content = self.stage.content_with_small_series()
        self.hub = self.stage.start_hub(content=content)
        self.badge = self.hire("officer")
        self.here, self.there = (self.stage.start_kiosk(content=content) for _ in range(2))

    def book(self, kiosk):
        kiosk.tap("menu.book")
        session = kiosk.tap("day.1").ids("session.small.")[0]
        kiosk.tap(session)
        kiosk.tap("session.book")
        qr = kiosk.tap("submit").of_role("qr")[0].value
        kiosk.tap("result.done")
        return session.removeprefix("session."), qr

    def tomorrow(self, kiosk):
        """What the list of that day says."""
        kiosk.tap("menu.book")
        text = kiosk.tap("day.1").text()
        kiosk.tap("nav.home")
        return text

    def test_called_off_and_back(self):
        session, qr = self.book(self.there)
        self.there.wait_handed_over()
        self.here.wait_online()
        self.hub.stop()
        self.here.wait(lambda tree: "网络断了" in tree.text(), "the line to be gone")

        self.sign_in(self.here, *self.badge)
        for touch in ("staff.off", "off." + session, "words.1", "submit"):
            self.here.tap(touch)
        self.here.wait(lambda tree: tree.has("off.undo"), "it to be called off")
        self.here.end_visit()
        self.assertIn("老师临时有事", self.tomorrow(self.here))

        self.hub.start()
        wait_until(lambda: "called off" in self.hub.ctl("changed"), "the list of whom to tell")
        self.there.wait(lambda tree: "小桌会取消了" in tree.text(), "the other terminal to say so")
        self.assertIn("老师临时有事", self.tomorrow(self.there))
        tree = self.there.scan_until(qr, lambda tree: tree.screen == "ticket")
        self.assertIn("这一场取消了", tree.text())
        self.assertIn("老师临时有事", tree.text())
        self.there.end_visit()
        self.assertIn("老师临时有事", self.hub.get("/T/" + qr.rsplit("/T/", 1)[1])[1])

        # The next load of the directory does not lose it.
        self.hub.ctl("load", self.hub.content)
        self.assertIn("called off", self.hub.ctl("changed"))

        # It takes place after all, said at the other terminal.
        self.sign_in(self.there, *self.badge)
        for touch in ("staff.off", "off." + session, "off.undo"):
            self.there.tap(touch)
        self.there.wait(lambda tree: tree.has("submit"), "it to take place")
        self.there.end_visit()
        self.here.wait(lambda tree: "取消了" not in tree.text(), "the first terminal to say so")
        tree = self.there.scan_until(qr, lambda tree: tree.screen == "ticket")
        self.assertNotIn("不办了", tree.text())
        row, = self.hub.report("booking")
        self.assertEqual(row["state"], "booked")


if __name__ == "__main__":
    ending.main()
