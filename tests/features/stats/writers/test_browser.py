"""The papers at the counter's PC: a click leaves a file with its Chinese name in the downloads."""

import os
import pathlib

from pages import PageTest

import ending  # pages knows where these are
from stage import ROOT, wait_until


def part(name):
    return '[data-part="%s"]' % name


class PapersTest(PageTest):
    def test_a_form_is_downloaded(self):
        self.begin(count=3, content=os.path.join(ROOT, "kiosk-config"))
        downloads = pathlib.Path(self.stage.folder, "downloads")
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        browser.ask("Page.setDownloadBehavior", behavior="allow", downloadPath=str(downloads))
        browser.list_pages()
        browser.follow(part("reports"))
        self.check_page(browser, "papers")
        browser.follow(part("paper.form.street-monthly"))
        self.check_page(browser, "paper-form")
        for ending_, magic in (("pdf", b"%PDF"), ("xlsx", b"PK"), ("csv", b"\xef\xbb\xbf")):
            browser.click(part("paper." + ending_))
            file, = wait_until(lambda: list(downloads.glob("*社区网格工作报表*." + ending_)), ending_)
            self.assertTrue(file.read_bytes().startswith(magic))
        browser.list_pages()
        for name in ("reports", "paper.outcomes"):
            browser.follow(part(name))
        self.check_page(browser, "paper-outcomes")
        browser.click(part("paper.pdf"))
        wait_until(lambda: list(downloads.glob("*办理和转办情况*.pdf")), "the outcomes")
        browser.follow(part("ending.referred"))
        self.check_page(browser, "figure-referred")
        browser.list_pages()
        for name in ("reports", "paper.coming"):
            browser.follow(part(name))
        browser.wait_for(".timetable")


if __name__ == "__main__":
    ending.main()
