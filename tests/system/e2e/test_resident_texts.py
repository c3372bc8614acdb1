"""A resident leaves a phone number at the kiosk, and a real hub texts it through a local mock of
Aliyun."""

import ending
from forms import PHONE, FormTest
from members import MemberTest
from sealed import find_in_clear
from stage import PATIENCE_S, wait_until

from messaging_server import UNDELIVERED, MessagingServer

TEMPLATES = ("request_taken", "request_done", "session_off")


class ResidentTextsTest(MemberTest):
    wakes = True
    fill_form, fill_name = FormTest.fill_form, FormTest.fill_name

    def setUp(self):
        content = self.stage.content_with_small_series(contact="{phone: required, name: none}")
        self.server = self.enterContext(MessagingServer(now=self.stage.clocks.now))
        self.texts = self.server.add("aliyun")
        self.hub = self.stage.start_hub(content=content)
        self.badge = self.hire("officer")
        self.hub.ctl("channel", "add", "--id", "texts", "--kind", "aliyun", "--url", self.texts.url,
                     "--call-url", self.texts.url, "--key-id", self.texts.key_id,
                     "--secret", self.texts.secret, "--sign-name", self.texts.sign_name,
                     "--templates", ",".join(f"{name}={name}" for name in TEMPLATES))
        self.kiosk = self.stage.start_kiosk(content=content)

    def wait_text(self, template):
        return self.texts.wait_for(1, lambda text: text.template == template, PATIENCE_S)[0]

    def book_for_tomorrow(self):
        self.kiosk.tap("menu.book")
        session = self.kiosk.tap("day.1").ids("session.small.")[0]
        self.kiosk.tap(session)
        self.kiosk.tap("session.book")
        self.kiosk.type(PHONE)
        for touch in ("contact.agree", "submit", "result.done"):
            self.kiosk.tap(touch)
        return session.removeprefix("session.")

    def test_a_request_and_a_booking(self):
        _, ticket = self.file(self.kiosk)
        self.kiosk.end_visit()
        self.hub.wait_report("request", ticket=ticket)
        self.hub.ctl("request", ticket, "take", "--by", "li")
        self.assertEqual(self.wait_text("request_taken").variables, {"what": "楼院问题"})
        self.hub.ctl("request", ticket, "done", "--by", "li", "--note", "换好了")
        self.wait_text("request_done")

        session = self.book_for_tomorrow()
        self.texts.text_states[PHONE], self.texts.receipt_seconds = UNDELIVERED, 600
        self.sign_in(self.kiosk, *self.badge)
        for touch in ("staff.off", "off." + session, "words.1", "submit"):
            self.kiosk.tap(touch)
        self.assertEqual(self.wait_text("session_off").variables,
                         {"what": "小桌会", "date": "1月13日", "time": "21:00"})
        wait_until(lambda: not self.hub.rows("SELECT 1 FROM notification WHERE state <> 'sent'"),
                   "the hub to record the provider's answer")
        self.kiosk.end_visit()
        self.sign_in(self.kiosk, *self.badge)
        self.assertIn("没有要通知的人", self.kiosk.tap("staff.tell").text())
        # The kiosk is stopped first: a jump of the clock would end its sync, and the offline banner
        # would then move the buttons.
        self.kiosk.stop()

        def has_failed():
            self.stage.clocks.pass_s(200)
            self.hub.wake()
            return self.hub.rows("SELECT 1 FROM told WHERE result = 'undelivered'")
        wait_until(has_failed, "the carrier's report")
        self.kiosk.start().wait_online()
        self.sign_in(self.kiosk, *self.badge)
        self.assertIn("短信没送到", self.kiosk.tap("staff.tell").text())

        self.assertEqual([(text.way, text.phone, text.template) for text in self.texts.messages],
                         [("text", PHONE, name) for name in TEMPLATES])
        self.assertEqual(len(self.hub.report("access", staff="hub")), 2, "one for each ticket")
        self.assertEqual(find_in_clear(self.stage.folder, PHONE), [])
        self.assertEqual(self.server.faults, [])


if __name__ == "__main__":
    ending.main()
