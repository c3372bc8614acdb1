"""Tests a clerk who records in a browser what a resident says on the phone."""

from pages import PageTest

import ending


class CallerTest(PageTest):
    def test_a_caller_is_satisfied_and_another_withdraws(self):
        self.begin(count=2)
        done, unwanted = list(self.slips)[:2]
        self.hub.ctl("request", done, "take", "--by", "wang")
        self.hub.ctl("request", done, "done", "--by", "wang", "--note", "修好了")
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        browser.open(self.page + "/counter/matter/" + done)
        browser.wait_for(".caller .faces")
        faces = browser.run("""[...document.querySelectorAll('.caller .faces .choice')].map(
            one => [one.innerText.trim(), !!one.querySelector('svg'), one.offsetTop])""")
        words = ("很差", "不好", "一般", "不错", "很好")
        self.assertEqual(faces[:5], [[word, True, faces[0][2]] for word in words])
        browser.click(".caller [name=rating][value='5']")
        self.show(browser, "caller")
        browser.follow(".caller .primary")
        self.show(browser, "caller-noted")
        told = self.hub.get("/T/" + self.slips[done])[1]
        self.assertIn("替您记的评价", told)
        self.assertIn("替您确认了", told)
        browser.open(self.page + "/counter/matter/%s?lang=en" % unwanted)
        browser.click(".caller summary")
        self.show(browser, "caller-withdraws")
        browser.follow(".caller details[open] button")
        self.assertEqual({row["ticket"]: (row["state"], row["rating"])
                          for row in self.hub.report("request")},
                         {done: ("confirmed", 5), unwanted: ("withdrawn", None)})


if __name__ == "__main__":
    ending.main()
