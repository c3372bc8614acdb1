"""At the counter's PC the next number is called, and children are signed in and out."""

import os

from pages import PageTest

import ending  # pages knows where these are
from stage import wait_until

ALL_DAY = """    collected: true
queues:
  - {id: always, icon: doc, letter: Z, name: 夜间窗口, line: 门口, repeat: {every: day},
     starts: "00:00", ends: "23:59"}
"""


class HallTest(PageTest):
    def test_a_number_and_a_child(self):
        content = self.stage.content_with_series_soon()
        path = os.path.join(content, "demo", "small.yaml")
        with open(path, encoding="utf-8") as file:
            series = file.read().replace("phone: none", "phone: required")
        with open(path, "w", encoding="utf-8") as file:
            file.write(series + ALL_DAY)
        house = os.path.join(content, "demo", "house.yaml")
        with open(house, encoding="utf-8") as file:
            menus = file.read().replace("target: queue, ref: counter", "target: queue, ref: always")
        with open(house, "w", encoding="utf-8") as file:
            file.write(menus)
        self.begin(content=content, count=1)
        kiosk = self.book_for_today(content)
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        for what in ("nav.end", "visitor.elder", "menu.queue", "nav.end"):
            kiosk.tap(what)
        kiosk.wait_handed_over()

        # The number appears on the start page by itself, and is called from there.
        browser.follow("[value=queue_call] ~ button")
        browser.wait_for("main.today")
        self.check_page(browser, "today-queue")
        browser.go("/guests")
        self.check_page(browser, "hall")
        browser.click("[value=queue_call] ~ button")
        kiosk.wait(lambda tree: "请 Z101 到夜间窗口" in tree.text(), "the number to be called")
        browser.wait_for("[value=check_in] ~ button")
        browser.click("[value=check_in] ~ button")
        browser.wait_for("[value=collect] ~ button")
        self.check_page(browser, "collect")
        browser.click("[value=collect] ~ button")
        wait_until(lambda: self.hub.rows("SELECT 1 FROM ticket_event WHERE kind = 'collect'"),
                   "the child to be signed out")


if __name__ == "__main__":
    ending.main()
