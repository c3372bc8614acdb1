"""The ledgers at the counter's PC and at a terminal, with a real hub between them."""

import os

from pages import PageTest

import ending  # pages knows where these are
from stage import ROOT


def part(name):
    return '[data-part="%s"]' % name


class LedgerTest(PageTest):
    def test_an_alarm_and_a_response(self):
        demo = os.path.join(ROOT, "kiosk-config")
        self.begin(count=1, content=demo)
        kiosk = self.stage.start_kiosk(content=demo)
        kiosk.wait_online()
        kiosk.tap("nav.sos")
        kiosk.tap("sos.call")
        kiosk.wait(lambda tree: "还没有人回话" in tree.text(), "the hub to have it")
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        self.check_page(browser, "alarm-rings")
        # It rings on pages without the list, too.
        browser.list_pages()
        browser.wait("localStorage.getItem('yizhan.rang.alarm')")
        self.check_page(browser, "ledgers-ring")
        browser.follow(".rings a")
        self.check_page(browser, "alarm")
        # A button does what it stood for when it was shown, or nothing.
        browser.follow(part("alarm.false"))
        self.check_page(browser, "alarm-closing")
        browser.run("const at = document.querySelector('main [name=at]'); at.value = at.value.replace('false', 'passed')")
        browser.follow(part("alarm.end"))
        self.assertIn("已交上级", browser.text())
        self.assertEqual(self.hub.report("alarm")[0]["closed_at"], None)
        browser.follow(part("alarm.keep"))
        # The bar has the same button, also when it was fetched without its page.
        browser.list_pages()
        browser.run("shownAlerts = ''; checkAlerts()")
        browser.follow(".rings button")
        self.assertIn("您接了", browser.text())
        kiosk.wait(lambda tree: "wang" in tree.text(), "the visitor to hear who comes")
        browser.follow(part("alarm.settled"))
        browser.follow(part("alarm.end"))
        kiosk.wait(lambda tree: "已经结束" in tree.text(), "its end")
        kiosk.end_visit()

        browser.list_pages()
        browser.follow(part("ledger.people"))
        browser.follow('a[href$="/people/import"]')
        browser.run("""{const field = document.querySelector("[type=file]"), files = new DataTransfer();
            files.items.add(new File([new Uint8Array(2e7)], "photos.xlsx"));
            field.files = files.files;
            field.dispatchEvent(new Event("change"))}""")
        self.assertIn("表格太大", browser.text())

        browser.list_pages()
        self.check_page(browser, "ledgers")
        for name in ("ledger.response", "response.rainstorm", "response.on"):
            browser.follow(part(name))
        self.check_page(browser, "response")
        kiosk.wait(lambda tree: "应急响应中" in tree.text(), "the response")

        # Without its hub the terminal switches it off by itself.
        self.hub.stop()
        kiosk.wait(lambda tree: "网络断了" in tree.text(), "the line to be gone")
        kiosk.scan_until(self.head.badge, lambda tree: tree.screen == "sign_in")
        for digit in self.head.pin:
            kiosk.tap("key." + digit)
        for name in ("response.is-on", "response.rainstorm", "response.off"):
            kiosk.wait(lambda tree, name=name: tree.has(name), name)
            kiosk.tap(name)
        kiosk.wait(lambda tree: "已解除" in tree.text(), "it to be off")
        self.assertNotIn("应急响应中", kiosk.end_visit().text())


if __name__ == "__main__":
    ending.main()
