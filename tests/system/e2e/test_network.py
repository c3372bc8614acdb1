"""The network screen of the real kiosk, with the real helper and a stand-in for nmcli."""

import pathlib
import signal

import ending
from members import MemberTest
from wifi import Wifi


class NetworkTest(MemberTest):
    def wait_text(self, kiosk, words):
        return kiosk.wait(lambda tree: words in tree.text(), words)

    def scan_for(self, kiosk, code, words):
        kiosk.scan_until(code, lambda tree: "(W9)" in tree.text() or words in tree.text())
        return self.wait_text(kiosk, words)

    def test_a_new_kiosk_joins_and_a_visitor_cannot(self):
        wifi = Wifi((b"hall", 80, "WPA2", "psk=right;secret"),
                    ("驿站".encode("gbk"), 50, "WPA2", "psk=other-secret"))
        self.addCleanup(wifi.close)
        hub = self.stage.start_hub()
        kiosk = self.stage.start_kiosk(is_enrolled=False, env=wifi.listen())
        kiosk.wait(lambda tree: tree.screen == "enroll")
        self.assertEqual(wifi.requests, 0)
        self.scan_for(kiosk, r"WIFI:S:hall;T:WPA;P:right\;secret;;", "已连上 hall (W0)")
        tree = self.scan_for(kiosk, "WIFI:S:hall;T:WPA;P:wrong-secret;;", "(W1)")
        self.assertIn("已连上 hall", tree.text())
        self.assertEqual(wifi.joined(), b"hall")
        # This Wi-Fi QR code has no network name, as when the scanner drops Chinese characters, so
        # the user picks the network from the list.
        tree = self.scan_for(kiosk, "WIFI:S:;T:WPA;P:other-secret;;", "(W2)")
        self.assertEqual(tree.node("network.2").name, "驿站")
        self.assertNotIn("secret", kiosk.tap("network.2").text())
        kiosk.tap("key.done")
        self.wait_text(kiosk, "已连上 驿站 (W0)")

        kiosk.stop()
        kiosk.token = hub.enrol()
        kiosk.start().wait_online()
        kiosk.wait(lambda tree: tree.screen == "home")
        requests = wifi.requests
        tree = kiosk.scan_until(r"WIFI:S:hall;T:WPA;P:right\;secret;;",
                                lambda tree: tree.screen == "scan")
        self.assertIn("没有改动", tree.text())
        self.assertEqual((wifi.requests, wifi.joined().decode("gbk")), (requests, "驿站"))
        log = pathlib.Path(kiosk.log).read_text()
        self.assertIn("wrong_password", log)
        self.assertNotIn("secret", log + wifi.log + wifi.read("calls"))

    def test_the_hub_counts_as_reached_only_when_it_answers_on_the_new_network(self):
        wifi = Wifi((b"guests", 80, "", "type=wifi"))
        self.addCleanup(wifi.close)
        self.hub = self.stage.start_hub()
        badge, pin = self.hire("head")
        kiosk = self.stage.start_kiosk(env=wifi.listen())
        self.sign_in(kiosk, badge, pin)
        kiosk.wait_handed_over()
        # A frozen hub behaves like a network that drops every packet on the way to it.
        self.hub.process.send_signal(signal.SIGSTOP)
        try:
            self.scan_for(kiosk, "WIFI:S:guests;T:nopass;;", "(W0)")
            self.assertNotIn("(N0)", self.wait_text(kiosk, "正在和服务器联系").text())
        finally:
            self.hub.process.send_signal(signal.SIGCONT)
        self.wait_text(kiosk, "(N0)")

    def test_the_diagnosis_needs_no_helper(self):
        hub = self.stage.start_hub()
        kiosk = self.stage.start_kiosk(is_enrolled=False)
        kiosk.stop()
        kiosk.token = hub.enrol()
        hub.stop()
        kiosk.start().wait(lambda tree: tree.has("enroll.network"))
        kiosk.tap("enroll.network")
        self.assertIn("(A1)", self.wait_text(kiosk, "(N5)").text())
        hub.start()
        self.wait_text(kiosk, "(N0)")


if __name__ == "__main__":
    ending.main()
