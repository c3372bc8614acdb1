"""Tests words of a personal crisis typed into a form on a phone, and the warning that staff then
see."""

import ending
from hub.public.report.test_report import HOLE, ReportTest, Tab

WORDS = "[name='f.a.words']"
ANSWERS = {**HOLE, "f.a.what": "other", "f.a.words": "我不想活了", "join": "own"}


class CrisisTest(ReportTest):
    def test_help_is_shown_and_not_kept(self):
        self.assertRegex(self.ask("/S/demo/services?q=qqvv").text, '(?s)紧急求助.*"tel:120"')
        self.without_a_script()
        self.while_typing()
        self.post({**ANSWERS, "f.a.words": "有个坑", "f.a.place.words": "我不想活了", "f.consent": "1"})
        self.assertEqual(Tab(self.staff, "/counter/requests").text().count("可能有急难"), 3)
        self.words_are_not_lost_by_joining()

    def words_are_not_lost_by_joining(self):
        self.post({**HOLE, "join": "own"})
        sent = self.post({**HOLE, "f.a.place.words": "我不想活了", "f.consent": "1",
                          "join": self.filed()[-1]})
        self.assertIn("tel:12356", self.follow(sent).text)

    def without_a_script(self):
        self.assertRegex(self.post(ANSWERS).text, '(?s)"tel:12356".*留言')
        sent = self.post({**ANSWERS, "f.consent": "1"})
        self.assertEqual(sent.status, 303)
        ticket, = self.filed()
        path, query = sent.location.lstrip("./").split("?")
        self.assertEqual(query, "new=1")
        self.assertRegex(self.ask(f"/{path}?new=1").text, '(?s)"tel:12356".*留言')
        for other in f"/{path}", f"/T/{ticket}?new=1":
            page = self.ask(other)
            self.assertEqual((page.status, "tel:12356" in page.text), (200, False))
        self.assertEqual(self.post({**ANSWERS, "f.a.words": "有个坑", "f.consent": "1"}).status, 303)
        self.assertEqual(Tab(self.staff, "/counter/requests").text().count("可能有急难"), 1)
        self.assertIn("可能有急难", Tab(self.staff, "/counter/matter/" + ticket).text())
        first, second = self.hub.rows("SELECT length(body) AS n FROM op"
                                      " WHERE kind = 'file' AND kiosk = 'hub'")
        self.assertEqual(first["n"], second["n"])

    def while_typing(self):
        browser = self.open_browser()
        browser.open(self.url + self.path + "/road")
        browser.wait_for("form.scripted")
        for place in ("东门", ""):
            browser.run("""var place = document.querySelector("[name='f.a.place.words']");
                place.value = %r;
                place.dispatchEvent(new Event("input", {bubbles: true}))""" % place)
            self.assertEqual(browser.value("document.querySelector('.consent').checkVisibility()"),
                             place != "")
        browser.click("[value=other]")
        browser.click(WORDS)
        browser.type("烧炭取暖，头疼想吐")
        browser.wait_for(".form-help [href='tel:120']")
        self.assertIn("快开窗", browser.text())
        self.assertTrue(browser.value("document.activeElement.matches(%r)" % WORDS))
        self.check_with_axe(browser, "crisis")
        browser.click("[name='f.consent']")
        browser.click("[value=yes]")
        browser.follow("form > button.primary")
        self.assertIn("快开窗", browser.text())
        self.assertIn("/T/" + self.filed()[2], browser.value("location.href"))
        self.stage.clocks.pass_s(6 * 60)
        later = self.ask(browser.value("location.pathname + location.search"))
        self.assertEqual((later.status, "快开窗" in later.text), (200, False))
        self.while_adding_words(browser)

    def while_adding_words(self, browser):
        browser.open(browser.value("location.href"))
        browser.wait_for("body:not(:has(#crisis)) #add_words")
        browser.click("#add_words summary")
        browser.click("#words")
        browser.type("我不想活了")
        browser.wait_for("#add_words .form-help [href='tel:12356']")
        self.check_with_axe(browser, "crisis in added words")


if __name__ == "__main__":
    ending.main()
