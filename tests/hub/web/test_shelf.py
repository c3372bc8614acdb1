"""Loans, labels, the stock and the sheet to sign on, at the counter's PC."""

import base64
import os
import subprocess

from pages import SIZES, PageTest

import ending  # pages knows where these are
from printer import Printer
from stage import wait_until

NARROW = (390, 844)


class ShelfTest(PageTest):
    def check_both(self, browser, name):
        browser.resize(NARROW)
        browser.wait("innerWidth === %d" % NARROW[0])
        self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), NARROW[0], name)
        folder = os.environ.get("YIZHAN_SHOTS")
        if folder:
            browser.screenshot(os.path.join(folder, "counter-%s-390.png" % name))
        browser.resize(SIZES[0])
        self.check_page(browser, name)

    def scan(self, browser, text, into="code"):
        """Nothing is clicked first, so the field must have the focus."""
        browser.wait("document.activeElement.name === '%s'" % into)
        browser.value("window.isLeft = true")
        browser.type(text)
        browser.press("Enter", 13, "\r")
        browser.wait("!window.isLeft")

    def read_printed_codes(self, browser):
        """Returns the codes on each sheet of paper."""
        pdf = os.path.join(self.stage.folder, "labels.pdf")
        printed = browser.ask("Page.printToPDF", preferCSSPageSize=True)
        with open(pdf, "wb") as file:
            file.write(base64.b64decode(printed["data"]))
        subprocess.run(["pdftoppm", "-r", "120", "-gray", pdf, pdf], check=True)
        sheets = sorted(name for name in os.listdir(self.stage.folder) if name.endswith(".pgm"))
        reader = ["zbarimg", "-q", "--raw", "--nodbus", "-Sdisable", "-Sqrcode.enable"]
        return [sorted(subprocess.run([*reader, name], cwd=self.stage.folder, capture_output=True,
                                      text=True, check=False).stdout.split()) for name in sheets]

    def create_wheelchair(self, browser):
        browser.go("/content")
        browser.follow("a[href='/counter/content/lendable/new']")
        for field, text in (("name", "电动轮椅"), ("line", "在前台取"), ("count", "3")):
            browser.click("[name='f.%s']" % field)
            browser.run("document.activeElement.select()")
            browser.type(text)
        browser.click("[name='f.lent'][value=scanned]")
        browser.follow(".head [value=publish]")
        self.assertIn("加一格", browser.text())
        browser.follow("[data-part=publish]")
        browser.wait("location.pathname.includes('/record/')")

    def label_lend_and_return(self, browser, kiosk):
        kiosk.end_visit()
        browser.go("/shelf")
        browser.follow("a[href$='/shelf/labels']")
        browser.click("[name='g.chair']")
        browser.click("[name=start]")
        browser.run("document.activeElement.select()")
        browser.type("23")
        browser.follow(".update")
        self.assertIn("打印 3 张标签", browser.text())
        self.check_both(browser, "labels")
        (first, second), (third,) = self.read_printed_codes(browser)

        browser.go("/shelf")
        self.scan(browser, first)
        self.assertRegex(browser.text(), r"电动轮椅 1 号\s+在站里，可以借")
        browser.follow("[value=lend]")
        self.scan(browser, "YZT-CHAI-R000-3-0")
        self.check_both(browser, "lend")
        self.scan(browser, "138 0000 0048", into="phone")
        self.assertRegex(browser.text(), r"轮椅 3 号\s+尾号 0048")
        self.scan(browser, first)
        self.assertIn("电动轮椅 1 号：还回来了", browser.text())
        self.check_both(browser, "returned")

        kiosk.scan_until(third, lambda tree: "电动轮椅" in tree.text())
        self.assertIn("不留也能借", kiosk.settled().text())
        kiosk.tap("submit")
        self.assertIn("借好了", kiosk.tap("contact.none").text())
        browser.wait("document.getElementById('loans').innerText.includes('电动轮椅 3 号')")
        self.scan(browser, third)
        self.assertNotIn(second, (first, third))
        self.assertEqual([row["state"] for row in self.hub.report("loan")].count("returned"), 2)
        browser.follow("a[href$='/shelf/count']")
        self.check_both(browser, "count")

    def test_a_replaced_card_is_confirmed(self):
        self.begin(count=1)
        kiosk = self.stage.start_kiosk()
        for _ in ("lost", "new"):
            kiosk.end_visit()
            for what in ("visitor.rider", "rider.card", *("key." + d for d in "13900001111")):
                kiosk.tap(what)
            card, = kiosk.tap("submit").of_role("qr")
        kiosk.wait_handed_over()
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        browser.go("/shelf")
        browser.go("/ledger/cards")
        for field, text in (("card", card.value), ("phone", "13900001111")):
            browser.click("input[name$=%s]" % field)
            browser.type(text)
        browser.follow("[data-part='card.confirm']")
        browser.click("label:has(input[name$=old])")  # A card without a name may be a spouse's.
        self.check_both(browser, "cards")
        browser.follow("[data-part='card.confirm']")
        self.assertIn("确认好了", browser.text())
        kiosk.tap("nav.home")
        kiosk.tap("rider.reports")
        kiosk.wait(lambda tree: "手机号核对过了" in tree.text(), "the confirmation")
        kiosk.end_visit()  # Her husband gets a card too, so staff have to choose.
        for what in ("visitor.rider", "rider.card", *("key." + d for d in "13900001111")):
            kiosk.tap(what)
        card, = kiosk.tap("submit").of_role("qr")
        kiosk.wait_handed_over()
        kiosk.end_visit()
        browser.follow("[data-part='cards.stop']")
        browser.click("input[name$=phone]")
        browser.type("13900001111")
        browser.follow("[data-part='card.stop']")
        self.assertIn("共用一个号码", browser.text())
        self.assertNotIn("还没保存", browser.text())
        browser.follow("[data-part='card.stop']")
        self.assertIn("请选一项", browser.text())
        browser.click("label:has(input[name$=old])")
        self.check_both(browser, "card-stop")
        browser.follow("[data-part='card.stop']")
        self.assertIn("这张卡停用了", browser.text())
        kiosk.scan_until(card.value, lambda tree: "这张卡停用了" in tree.text())

    def test_loans_and_receipts(self):
        self.begin(count=1)
        kiosk = self.stage.start_kiosk()
        for what in ("visitor.rider", "menu.lend", "submit", "nav.home", "menu.supplies",
                     "item.winter-parcels", "supply.other", *("key." + d for d in "13900001111"), "submit"):
            kiosk.tap(what)
        given, = self.hub.wait_report("hand_out")
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        self.assertIn("1 样快没了，借出 1，一周内该还 1", browser.text())
        self.assertEqual(browser.value("document.querySelector('.side [href$=shelf] .count').innerText"), "1")
        browser.open(self.page + "/counter/ledger/loans")
        browser.wait("location.pathname === '/counter/shelf'")
        browser.go("")
        browser.follow(".shelf a")
        self.assertIn("雨衣 × 1", browser.text())
        browser.click(".sheets summary")
        browser.follow(".sheets a")
        self.assertIn("%d\t1\t✓" % given["number"], browser.text())
        self.check_page(browser, "receipts")
        self.create_wheelchair(browser)
        self.label_lend_and_return(browser, kiosk)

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
