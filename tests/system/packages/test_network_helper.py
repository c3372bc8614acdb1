"""Tests the helper yizhan-kiosk-network: its replies, the NetworkManager profiles that it writes,
and the requests that it refuses."""

import unittest

from wifi import Wifi

GBK = "驿站".encode("gbk")
ROUTERS = ((b"home", 40, "WPA1 WPA2", "psk=first-secret"),
           (GBK, 90, "WPA2 WPA3", r"psk=\sa\\b;$(c)\s#%s&"),
           (b"new", 50, "WPA3/pair_ccmp group_ccmp sae", "key-mgmt=sae"),
           (b"cafe", 30, "", "type=wifi"),
           (b"lounge", 25, "OWE", "key-mgmt=owe"),
           (b"office", 20, "WPA2 802.1X", "-"),
           (b"bank", 15, "/pair_ccmp group_ccmp wpa-eap-suite-b-192", "-"),
           (b"old", 10, "WEP", "-"),
           (b"mute", 1, "", "type=wifi"),
           (b"unseen", 0, "WPA2", "psk=first-secret"))


class HelperTest(unittest.TestCase):
    def setUp(self):
        self.wifi = Wifi(*ROUTERS)
        self.addCleanup(self.wifi.close)

    def join(self, name, password="", security=None, visibility="visible"):
        answer = self.wifi.ask("join %s %s %s %s\n" % (
            security or ("wpa" if password else "open"), visibility, name.hex(),
            password.encode().hex()))
        return answer.splitlines()[0].removeprefix("result ")

    def test_the_list_has_the_connected_network_first(self):
        self.assertEqual(self.join(b"home", "first-secret"), "joined")
        self.assertEqual(self.wifi.ask("list\n").splitlines(), ["wifi ready"] + [
            "network %s %s" % (name.hex(), rest) for name, rest in (
                (b"home", "40 wpa yes"), (GBK, "90 wpa no"), (b"new", "50 sae no"),
                (b"cafe", "30 open no"), (b"lounge", "25 open no"), (b"office", "20 enterprise no"),
                (b"bank", "15 enterprise no"), (b"old", "10 wep no"), (b"mute", "1 open no"))])
        (self.wifi.folder / "devices").write_text("wlan0:wifi:connecting (configuring):UUID\n")
        self.assertIn("network %s 40 wpa no" % b"home".hex(), self.wifi.ask("status\n"))

    def test_a_failure_leaves_the_previous_network_working(self):
        self.assertEqual(self.join(b"home", "first-secret"), "joined")
        before = self.wifi.stored()
        self.assertIn("\nautoconnect=true\n", *before.values())
        for name, password, result in (
                (b"home", "wrong-secret", "wrong_password"), (b"home", "", "wrong_password"),
                (b"mute", "", "no_address"), (b"absent", "any-secret", "not_found"),
                (b"office", "any-secret", "enterprise"), (b"old", "any-secret", "wep"),
                (b"bank", "", "enterprise"), (b"cafe", "any-secret", "unprotected")):
            self.assertEqual(self.join(name, password), result)
            self.assertEqual((self.wifi.stored(), self.wifi.joined()), (before, b"home"))
        for text in (self.wifi.read("calls"), self.wifi.log):
            self.assertTrue(text)
            self.assertNotIn("secret", text)
            self.assertNotIn(b"secret".hex(), text)

    def test_each_kind_of_network_is_joined(self):
        for name, password in ((GBK, r" a\b;$(c) #%s&"), (b"new", "any-secret"), (b"lounge", "")):
            self.assertEqual(self.join(name, password), "joined")
            self.assertEqual(self.wifi.joined(), name)
        self.assertEqual(self.join(b"unseen", "first-secret", visibility="hidden"), "joined")
        self.assertEqual(self.join(b"absent", "first-secret", visibility="hidden"), "not_found")

    def test_only_its_own_outdated_profiles_are_deleted(self):
        self.assertEqual(self.join(b"cafe"), "joined")
        (first,) = self.wifi.stored()
        # Simulates a power cut while a network is being tried, which leaves its trial profile
        # behind. The next join must remove that, but not a profile made by hand.
        tried = self.wifi.read("tried")
        self.assertIn("\nautoconnect=false\n", tried)
        left = "yizhan-00000000-0000-0000-0000-000000000000.nmconnection"
        for name in (left, "by-hand.nmconnection"):
            (self.wifi.profiles / name).write_text(tried.replace("uuid=", "uuid=0"))
        self.assertEqual(self.join(b"cafe"), "joined")
        stored = set(self.wifi.stored())
        self.assertEqual((len(stored), stored & {first, left, "by-hand.nmconnection"}),
                         (2, {"by-hand.nmconnection"}))

    def test_the_network_that_was_joined_last_comes_first(self):
        for name, priority in ((b"cafe", 1), (b"lounge", 2), (b"cafe", 3)):
            self.assertEqual(self.join(name), "joined")
            self.assertIn("\nautoconnect-priority=%d\n" % priority, self.wifi.read("tried"))

    def test_a_network_that_was_given_up_is_joined_again(self):
        self.wifi.rejoin()
        self.assertEqual(self.join(b"home", "first-secret"), "joined")
        untried = self.wifi.read("tried")
        self.wifi.rejoin()
        self.assertEqual(self.wifi.read("calls").count("connection up"), 1)
        (self.wifi.folder / "active").unlink()
        self.wifi.rejoin()
        self.assertEqual(self.wifi.joined(), b"home")
        # A profile that has never worked is not tried.
        (self.wifi.folder / "active").unlink()
        next(self.wifi.profiles.iterdir()).write_text(untried)
        self.wifi.rejoin()
        self.assertEqual(self.wifi.joined(), b"")

    def test_a_card_that_is_not_usable_is_left_alone(self):
        devices = self.wifi.folder / "devices"
        for line, state in (("eth0:ethernet:connected:", "no_card"),
                            ("wlan0:wifi:unmanaged:", "unmanaged"),
                            ("wlan0:wifi:connected (externally):", "unmanaged"),
                            ("wlan0:wifi:unavailable:", "radio_off")):
            devices.write_text(line + "\n")
            self.assertEqual(self.wifi.ask("join open visible 61 \n"),
                             "result failed\nwifi %s\n" % state)
        devices.unlink()
        self.assertEqual(self.wifi.ask("list\n"), "wifi no_manager\n")
        self.assertNotIn("connection", self.wifi.read("calls"))

    def test_a_malformed_request_runs_nothing(self):
        good = b"12345678".hex()
        for request in ("", "list now", "join wep visible 61 " + good, "join wpa visible  " + good,
                        "join wpa visible 6 " + good, "join wpa visible %s %s" % ("61" * 33, good),
                        "join wpa visible 61 " + good[2:], "join wpa visible 61 %s0a" % good,
                        "join wpa visible 61 " + "7a" * 64, "join open visible 61 " + good,
                        "join sae visible 61 ", "x" * 1000):
            self.assertEqual(self.wifi.ask(request + "\n"), "result bad_request\n", request)
        self.assertEqual((self.wifi.read("calls"), self.wifi.stored()), ("", {}))


if __name__ == "__main__":
    unittest.main()
