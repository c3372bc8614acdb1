"""Tests the saved drafts of staff forms: what is typed into a form stays with that form, its
resident and its author."""

import html
import os
import re

from ledger_forms import read_values
from pages import Form, PageTest

import ending
from stage import ROOT, wait_until

REGISTER = "姓名,住址\n王秀英,纺机新村3栋2单元301\n赵松柏,纺机新村3栋2单元302\n"


class Tab:
    """One page of a browser without a script. Tabs of one client share its cookies."""

    def __init__(self, client, path):
        self.client = client
        self.page = client.ask(path)[1]

    def follow(self, part):
        link = re.search(r'<a href="([^"]*)"[^>]* data-part="%s"' % re.escape(part), self.page)
        self.page = self.client.ask(html.unescape(link[1]))[1]

    def submit(self, mark, address=None, **typed):
        form = next(one for one in re.findall(r"<form .*?</form>", self.page, re.S) if mark in one)
        hidden = re.findall(r'<input type="hidden" name="([^"]+)" value="([^"]*)"', form)
        fields = {name: html.unescape(value) for name, value in hidden}
        for button in re.findall(r'<button [^>]*name="part"[^>]*>', form):
            if mark in button:
                fields["part"] = re.search(r'value="([^"]*)"', button)[1]
        address = address or re.search(r'action="([^"]*)"', form)[1]
        self.page = self.client.ask(address, fields | typed)[1]

    def fill(self, part, values):
        form = next(one for one in re.findall(r"<form .*?</form>", self.page, re.S) if part in one)
        self.submit(part, **{**read_values(form), "part": part, **values})

    def text(self):
        """Returns the page's text without its markup, whose random ids could match the digits that
        a test looks for."""
        return re.sub(r"<[^>]*>", " ", self.page)

    def write(self, text):
        self.submit('name="text"', text=text)

    def sign_in(self, clerk):
        self.submit("/counter/in", badge=clerk.badge, pin=clerk.pin)


class DraftsTest(PageTest):
    def setUp(self):
        super().setUp()
        self.begin(count=1, content=os.path.join(ROOT, "kiosk-config"))
        path = os.path.join(self.stage.folder, "register.csv")
        with open(path, "w", encoding="utf-8") as file:
            file.write(REGISTER)
        self.hub.ctl("import", path, "--station", "demo")
        self.client = Form(self.page, re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.M)[1])
        self.client.sign_in(self.head)
        self.her, self.him = (self.open_file(number) for number in (1, 2))

    def open_file(self, number):
        """Opens a care file for the resident with this number in the register, and returns the
        resident's id."""
        tab = Tab(self.client, "/counter/ledger/care/files")
        for part in ("care.new", "estate.1", "building.3", "person.%d" % number):
            tab.follow(part)
        person = re.search(r'name="at" value="care/new/(\w+)', tab.page)[1]
        tab.submit('value="care.open"')
        return person

    def visit(self, person):
        return Tab(self.client, "/counter/ledger/care/enter/" + person)

    def drafts(self):
        return len(self.hub.rows("SELECT form FROM form_draft"))

    def restart(self):
        """Ends the client's login and restarts the hub. The client keeps its now invalid cookie."""
        cookie = "; ".join("%s=%s" % (one.name, one.value)
                           for handler in self.client.opener.handlers
                           for one in getattr(handler, "cookiejar", ()))
        Form(self.hub.url).ask("/counter/out", {"token": self.client.token}, Cookie=cookie)
        self.hub.stop()
        self.hub.start()

    def two_visits(self):
        hers, his = self.visit(self.her), self.visit(self.him)
        hers.submit('value="result.seen"', "/counter/draft", **{"f.words": "胸口", "f.day": "1"})
        hers = self.visit(self.her)
        self.assertIn("胸口</textarea>", hers.page)
        his.submit('value="result.seen"', part="result.seen", **{"f.day": "1"})
        self.assertNotIn("胸口", self.visit(self.him).page)

        # The form for the first resident's visit is submitted from a page whose login has ended
        # with the restart.
        answers = {"part": "result.seen", "f.words": "胸口疼", "f.day": "2"}
        self.restart()
        hers.submit('value="result.seen"', **answers)
        self.assertNotIn("胸口疼", hers.page)
        hers.sign_in(self.head)
        self.assertIn("胸口疼", hers.page)
        self.assertRegex(hers.page, r'<input [^>]*checked[^>]* data-part="day.2"')
        hers.submit('value="result.seen"', **answers)
        self.assertEqual(self.drafts(), 0)
        self.assertEqual(len(self.hub.rows("SELECT op FROM care_entry")), 2)

    def two_new_residents(self):
        tabs = [Tab(self.client, "/counter/ledger/people/join/" + self.her) for _ in range(2)]
        for tab, name in zip(tabs, ("孙立秋", "李腊梅")):
            tab.fill("people.save", {"f.name": name, "f.phone": "139"})
        # Going back to a tab's address restores the answers that were typed in that tab.
        again = Tab(self.client, "/counter" + re.search(r'data-link="([^"]*)"', tabs[0].page)[1])
        self.assertIn('value="孙立秋"', again.page)
        self.assertNotIn("李腊梅", again.page)
        for tab, phone in zip(tabs, ("13900000101", "13900000102")):
            tab.fill("people.save", {"f.phone": phone})
        self.assertRegex(tabs[0].page, "(?s)<h1>孙立秋</h1>.*tel:13900000101")
        self.assertRegex(tabs[1].page, "(?s)<h1>李腊梅</h1>.*tel:13900000102")
        self.assertEqual(self.drafts(), 0)

    def typed_but_not_sent(self):
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        browser.open(self.page + "/counter/ledger/care/enter/" + self.her)
        browser.click('[data-part="field.words"]')
        browser.type("头晕")
        wait_until(lambda: self.drafts() == 1, "the draft")
        # These words are typed while the hub is stopped, so they cannot reach it until it is back.
        browser.stop_pulse()
        self.hub.stop()
        browser.type("，量了血压")
        self.hub.start()
        self.end_login(browser)
        browser.run("location.reload()")
        browser.wait_for("#badge")
        browser.click("#badge")
        browser.type(self.head.badge)
        browser.click("#pin")
        browser.type(self.head.pin)
        browser.press("Enter", 13, "\r")
        browser.wait("document.querySelector('main textarea')?.value === '头晕，量了血压'")
        browser.wait("!Object.keys(sessionStorage).some(name => name.includes('-draft-'))")
        browser.open(self.page + "/counter/ledger/care/enter/" + self.her)
        browser.wait("document.body?.innerText.includes('还没有提交')")
        self.check_page(browser, "draft-visit")
        browser.open(self.page + "/counter?lang=en")
        browser.wait_for(".draft a")
        self.assertTrue(browser.value("document.querySelector('.draft a').innerText").isascii())
        self.check_page(browser, "draft-list")
        browser.follow(".draft button")
        self.assertEqual(self.drafts(), 0)
        return browser

    def a_second_browser_changes_the_draft(self):
        """Of two tabs with the same form, each saves what its own page shows."""
        first = Tab(self.client, "/counter/ledger/people/join/" + self.her)
        second = Tab(self.client, "/counter" + re.search(r'data-link="([^"]*)"', first.page)[1])
        first.fill("people.save", {"f.name": "孙小满", "f.phone": "139"})
        second.fill("people.save", {"f.name": "李小雪", "f.phone": "139"})
        first.fill("people.save", {"f.phone": "13900000103"})
        self.assertRegex(first.page, "(?s)<h1>孙小满</h1>.*tel:13900000103")

    def a_second_browser_changes_an_earlier_answer(self):
        """Two tabs share the draft of a form that asks one question per page. A resident must not
        get the sensor that was entered in the other tab."""
        self.hub.ctl("sensors", "add", "aep", "--format", "aep")
        first = Tab(self.client, "/counter/ledger/sensors/new/door-sensor/aep")
        second = Tab(self.client, "/counter" + re.search(r'data-link="([^"]*)"', first.page)[1])
        first.write("door-1")
        first.follow("place.person")
        first.follow("people.search")
        second.write("door-2")
        first.write("王秀英")
        self.assertIn("在另一个窗口里改过", first.page)
        self.assertIn('value="王秀英"', first.page)
        second.follow("place.person")
        second.follow("people.search")
        second.write("赵松柏")
        second.follow("person.2")
        self.assertIn("door-2", second.page)

    def a_duplicated_tab_starts_afresh(self, browser):
        original, = browser.tabs()
        for path, field in (("/jot", "[name=what]"),
                            ("/ledger/people/join/" + self.her, "#field-name")):
            before = self.drafts()
            browser.open(self.page + "/counter" + path)
            browser.click(field)
            browser.type("孙大雪")
            wait_until(lambda before=before: self.drafts() == before + 1, "the draft")
            address = browser.value("location.search")
            # As with the browser's "duplicate tab", the new tab gets the address and a copy of the
            # session storage.
            browser.ask("Runtime.evaluate", expression="window.open(location.href)",
                        userGesture=True)
            new, = wait_until(lambda: set(browser.tabs()) - {original}, "the new tab")
            browser.use_tab(new)
            browser.wait_for(".afresh")
            self.assertEqual(browser.value("document.querySelector('%s').value" % field), "")
            browser.click(field)
            browser.type("李冬至")
            wait_until(lambda before=before: self.drafts() == before + 2, "the second draft")
            self.check_page(browser, "draft-afresh")
            browser.ask("Page.close")
            browser.use_tab(original)
            wait_until(lambda: len(browser.tabs()) == 1, "the new tab to close")
            browser.run("window.isLeft = true; location.reload()")
            browser.wait("!window.isLeft")
            browser.run("saving")
            self.assertEqual(browser.value("location.search"), address)
            self.assertEqual(browser.value("document.querySelector('%s').value" % field), "孙大雪")

    def test_drafts(self):
        self.two_visits()
        self.two_new_residents()
        self.a_second_browser_changes_the_draft()
        self.a_duplicated_tab_starts_afresh(self.typed_but_not_sent())
        self.a_second_browser_changes_an_earlier_answer()


if __name__ == "__main__":
    ending.main()
