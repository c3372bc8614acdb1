"""A ledger's page as a clerk has it: under the mouse, and on A4."""

import base64
import os
import re

from pages import PageTest

import ending  # pages knows where these are
from stage import ROOT


class SheetTest(PageTest):
    def test_mouse_and_paper(self):
        self.begin(count=1, content=os.path.join(ROOT, "kiosk-config"))
        browser = self.open_browser()
        self.sign_in(browser, self.head)

        browser.open(self.page + "/counter/ledger/matching/council")
        browser.wait_for(".paper")
        self.assertLess(browser.value("document.querySelector('h1').offsetHeight"), 40)
        pdf = browser.ask("Page.printToPDF", paperWidth=8.27, paperHeight=11.69)["data"]
        self.assertEqual(len(re.findall(rb"/Type /Page\b", base64.b64decode(pdf))), 1)

        browser.open(self.page + "/counter/ledger/alarm/new/water/e.fangji/3")
        browser.follow('[data-part="within.120"]')
        self.assertEqual(browser.value("document.activeElement.dataset.part"), "within.120")
        self.assertEqual(browser.value("""[...document.querySelectorAll(".option")].map(one =>
            getComputedStyle(one, "::before").boxShadow !== "none")"""), [False, True])
        # The second half of a double click was meant for the page before.
        self.assertFalse(browser.value("""(() => {
            const button = document.querySelector('[data-part="alarm.whistle"]');
            button.dispatchEvent(new MouseEvent("click", {bubbles: true, cancelable: true, detail: 2}));
            return "leaves" in button.form.dataset; })()"""))

        # In a form of several fields, a choice brings another field and keeps what was typed.
        browser.open(self.page + "/counter/ledger/supplement/new/leaflets")
        browser.click('[data-part="field.amount"]')
        browser.type("12")
        browser.follow('[data-part="source.own"]')
        browser.follow('[data-part="supplement.save"]')
        browser.wait("document.activeElement.dataset.part === 'field.words'")
        self.check_page(browser, "form-error")
        browser.type("楼长报的")
        browser.follow('[data-part="supplement.save"]')
        self.assertRegex(browser.text(), r"(?s)12 份.*楼长报的")


if __name__ == "__main__":
    ending.main()
