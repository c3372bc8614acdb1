"""`./yizhan run --setup`: a newcomer opens the wizard from the demo page, and gets a kiosk."""

from demo_browser import DemoBrowserTest

import ending

DETAILS = {"name": "桥头驿站", "area": "惠民街道", "address": "武江北路 20 号", "phone": "13800138000"}


class SetupTest(DemoBrowserTest):
    def test_the_new_station_gets_a_kiosk_and_is_kept(self):
        self.open_wizard()
        self.browser.click("[value=rest-stop]")
        for name, text in DETAILS.items():
            self.browser.click("[name='f.%s']" % name)
            self.browser.type(text)
        for _ in range(3):
            self.browser.follow("[value=next]")
        self.assertIn("“桥头驿站”开通了", self.browser.text())
        self.connect_kiosk()
        self.browser.use_tab(self.demo_tab)
        self.browser.wait_for("#glass:not(.starting)")
        self.wait_kiosk(lambda tree: "桥头驿站" in tree.text(), "the new station")
        self.keep_picture("setup-kiosk")
        self.tap("menu.report")
        self.wait_kiosk(lambda tree: "路灯坏了" in tree.text(), "the station's kinds of request")
        self.assertFalse(self.run_folder.exists())

        self.stop_demo()
        self.start_demo("--setup")
        self.wait_kiosk(lambda tree: "桥头驿站" in tree.text(), "the same station")


if __name__ == "__main__":
    ending.main()
