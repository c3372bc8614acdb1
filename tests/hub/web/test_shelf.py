"""What is out or runs out, and the sheet to sign on, at the counter's PC."""

from pages import PageTest

import ending  # pages knows where these are
from printer import Printer
from stage import wait_until


class ShelfTest(PageTest):
    def test_loans_and_receipts(self):
        self.begin(count=1)
        kiosk = self.stage.start_kiosk()
        for what in ("visitor.rider", "menu.lend", "submit", "nav.home", "menu.supplies",
                     "item.winter-parcels", "supply.other", *("key." + d for d in "13900001111"), "submit"):
            kiosk.tap(what)
        given, = self.hub.wait_report("hand_out")
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        self.assertIn("1 样快没了，借出 1，一周内该还 1", browser.text())
        self.assertEqual(browser.value("document.querySelector('.side [href$=shelf] .count').innerText"), "1")
        browser.open(self.page + "/counter/ledger/loans")
        browser.wait("location.pathname === '/counter/shelf'")
        browser.go("")
        browser.follow(".shelf a")
        self.assertIn("雨衣 × 1", browser.text())
        self.check_page(browser, "shelf")
        browser.follow(".sheets a")
        self.assertIn("%d\t1\t✓" % given["number"], browser.text())
        self.check_page(browser, "receipts")

    def test_a_terminal_needs_a_person(self):
        self.begin(count=1)
        with Printer("out") as printer:
            self.stage.start_kiosk(printer=printer.uri)
            wait_until(lambda: "out of paper" in self.hub.ctl("status"), "its vitals")
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        self.assertRegex(browser.text(), r"\d 号机\s+没纸了\s+放一卷新纸")
        self.check_page(browser, "trouble")


if __name__ == "__main__":
    ending.main()
