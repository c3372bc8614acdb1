"""Tests that when a clerk changes a request's kind and merges a duplicate into it, both residents
can follow its progress."""

from pages import PageTest

import ending


class MergingTest(PageTest):
    def open_move(self, browser, ticket, move):
        browser.open(self.page + "/counter/matter/" + ticket)
        browser.click(".actions summary")
        browser.follow("a[href$='/%s']" % move)

    def test_a_misfiled_duplicate(self):
        self.begin(count=40)
        lead = self.hub.report("request", kind="home-repair")[0]["ticket"]
        other = self.hub.report("request", kind="road")[0]["ticket"]
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        self.open_move(browser, other, "reclassify")
        browser.click("[name=result][value='home-repair usual']")
        self.check_page(browser, "reclassify")
        browser.follow(".dock .primary")
        self.assertIn("类别改好了", browser.text())
        self.assertIn("改了分类", self.hub.get("/T/" + self.slips[other])[1])

        self.open_move(browser, other, "merge")
        browser.click("[name=result][value='%s']" % lead)
        self.check_page(browser, "merge")
        browser.follow(".dock .primary")
        self.check_page(browser, "merged")
        row, = self.hub.report("request", ticket=other)
        self.assertEqual((row["merged_into"], row["first_kind"]), (lead, "road"))
        browser.go("/requests")
        listed = "!!document.querySelector(\"#results a[href*='%s']\")"
        self.assertFalse(browser.value(listed % other))

        browser.open(self.page + "/counter/matter/" + other)
        browser.follow("#merged a")
        browser.follow("[value=take] ~ .primary")
        browser.follow("a[href$='/done']")
        browser.click("[name=note]")
        browser.type("张阿姨家的阀门换了")
        browser.follow(".dock .primary")
        self.assertEqual((self.state(lead), self.state(other)), ("done", "done"))
        self.assertIn("张阿姨", self.hub.get("/T/" + self.slips[lead])[1])
        told = self.hub.get("/T/" + self.slips[other])[1]
        self.assertIn("同一件事合并办", told)
        self.assertNotIn("张阿姨", told)
        self.assertNotIn(lead, told.replace("-", ""))


if __name__ == "__main__":
    ending.main()
