"""Tests that after staff click a row's button to record an entry, the undo button does not appear
in the same spot."""

import os

import ending
from pages import SIZES, Clerk, PageTest
from paths import ROOT


class UndoPlace(PageTest):
    def test_a_routine_that_is_done(self):
        self.hub = self.stage.start_hub(content=os.path.join(ROOT, "kiosk-config"), counter=True)
        browser = self.open_browser()
        self.sign_in(browser, Clerk(self.hub, "wang", "head"))
        for size in SIZES[0], (360, 900):
            browser.resize(size)
            browser.open(self.page + "/counter/ledger/roster/calendar/g1")
            boxes = []
            for button in "[data-part^='done.']", "[data-part^='undo.']":
                browser.wait_for(button)
                boxes.append(browser.value(
                    f'document.querySelector("{button}").getBoundingClientRect().toJSON()'))
                if folder := os.environ.get("YIZHAN_SHOTS"):
                    browser.screenshot(os.path.join(folder, f"undo-{size[0]}.png"))
                browser.follow(button)
            done, undo = boxes
            self.assertTrue(undo["right"] <= done["left"] or done["right"] <= undo["left"], boxes)


if __name__ == "__main__":
    ending.main()
