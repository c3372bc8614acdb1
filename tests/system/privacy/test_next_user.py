"""The next user of a resident's phone learns nothing that she has not chosen to leave there.

She uses each form of a station that the wizard has made, in a real browser, and leaves it in one of
the ways in STORIES. The next user then presses Back through the whole history, opens the form anew
and opens the list of kept tickets. He looks at every field and at the browser's storage. Once she
has forgotten or removed a ticket, neither Back nor Forward may show its page.
"""

import contextlib
import itertools
import json
import os
import pathlib
import re
import urllib.parse

import ending
import stations
import wizard_station
from pages import Browser
from sampling import IS_SAMPLE
from stage import StageTest, wait_until

NAME, WORDS, CRY = "欧阳", "楼道里有纸箱", "我老公打我"
REPLY = "明天上午去看看"
CONFIDENTIAL = """requests:
  - id: talk
    category: talks
    icon: heart
    name: 谈心
    line: 说说心里话
    confidential: true
    shown: 约个时间
    fields:
      - {id: words, kind: text, required: true, max: 60, label: 想说的话,
         options: [{id: chat, name: 想聊聊}]}
    urgencies: [{id: usual, name: 一般, promise: 1 个工作日内回话, within: {unit: working-days, n: 1}}]
    contact: {phone: none, name: none}
"""
NOTE_SHOWN = "addEventListener('pageshow', () => window.isLeft = false)"
LISTED = "[...document.querySelectorAll('#kept li a')].map(link => link.pathname)"
PHONE_START = "1381234"
# JavaScript that fills in every visible field of the form, and returns whether it has a box for
# free text.
FILL = """((words, name, phone) => {
    const form = document.querySelector("form.ask");
    const free = (form.querySelector(".form-help")?.dataset.fields ?? "").split(" ");
    for (const fold of form.querySelectorAll("details")) fold.open = true;
    let hasText = false;
    for (const one of form.elements) {
        if (one.disabled || one.closest("[hidden]") && !/consent|reader/.test(one.name)) continue;
        const group = one.closest("fieldset");
        if (one.matches("select")) {
            one.value = one.value || [...one.options].find(it => it.value && !it.disabled)?.value;
        } else if (one.matches("[type=radio], [type=checkbox]")) {
            if (!one.name || !group?.querySelector(":checked")) one.checked = true;
        } else if (one.name === "phone" || one.name === "f.name") {
            one.value = one.name === "phone" ? phone : name;
        } else if (free.includes(one.name)) {
            one.value = words;
            hasText = true;
        } else if (/\\.(building|unit|room)$/.test(one.name)) {
            one.value = one.name.endsWith("room") ? "101" : "1";
        } else continue;
        one.dispatchEvent(new Event("input", {bubbles: true}));
    }
    return hasText; })(%s, %s, %s)"""
SEEN = """JSON.stringify([document.body.innerText, {...localStorage}, {...sessionStorage},
    [...document.querySelectorAll("input, textarea")].map(one => one.value)])"""
IS_SETTLED = "!document.documentElement.hidden && !document.querySelector('form[hidden]')"
# JavaScript that lists the fields that hold the given text and lack autocomplete="off". The browser
# would suggest their text to the next user.
SUGGESTED = """[...document.querySelectorAll("input:not([type=hidden])")].filter(one =>
    one.value.includes(%s) && one.autocomplete !== "off").map(one => one.name)"""


class NextUserTest(StageTest):
    def open(self, path):
        self.browser.value("window.isLeft = true")
        self.browser.ask("Page.navigate", url=self.own.hub.url + path)
        self.browser.wait("!window.isLeft")

    def fill(self, words, remembers=False):
        self.phone = PHONE_START + "%04d" % next(self.numbers)
        has_text = self.browser.run(FILL % tuple(map(json.dumps, (words, NAME, self.phone))))
        self.browser.run("for (const tick of document.querySelectorAll('.remember input'))"
                         " tick.checked = %s" % json.dumps(remembers))
        self.assertTrue(has_text, "every form takes free text")
        self.suggested = self.browser.value(SUGGESTED % json.dumps(words))

    def send(self):
        # Submits the form. It may have to be sent twice, because the hub first asks whether a
        # report is the same as a similar earlier one.
        for _ in range(2):
            if not self.browser.value("location.pathname.startsWith('/T/')"):
                self.browser.follow("form.ask > button.primary")
        self.assertIn("/T/", self.browser.value("location.pathname"), self.browser.text())

    def forget(self):
        self.open("/S/%s/mine" % self.own.id)
        self.browser.click(".forget")
        self.browser.click("#kept-question .danger:enabled")
        self.browser.wait("!document.getElementById('kept-gone').hidden")

    def remove(self):
        self.browser.click("#remove summary")
        self.browser.follow("#remove button")

    # ---- scenarios: each returns whether the resident's ticket may still be listed ----

    def sends(self):
        self.fill(WORDS)
        self.send()
        return True

    def sends_after_a_mistake(self):
        self.fill(WORDS)
        self.browser.click("[name='f.consent']")
        self.browser.follow("form.ask > button.primary")
        self.browser.click("[name='f.consent']")
        self.send()
        return True

    def sends_and_forgets(self):
        self.fill(WORDS, remembers=True)
        self.send()
        self.assertIn(NAME, self.browser.value("localStorage['yizhan.tickets']"))
        self.forget()

    def sends_and_removes(self):
        self.sends()
        self.remove()

    def cries_and_removes(self):
        self.cries_at_once()
        self.remove()

    def gives_up_and_forgets(self):
        self.fill(WORDS)
        self.forget()

    def forgets_in_another_tab(self):
        browser, first = self.browser, self.browser.tabs()[0]
        self.fill(WORDS)
        second = browser.ask("Target.createTarget", url="about:blank")["targetId"]
        browser.use_tab(second)
        self.forget()
        browser.use_tab(first)
        browser.ask("Target.closeTarget", targetId=second)
        browser.wait("!%s.includes('%s')" % (SEEN, self.phone))

    def cries_at_once(self):
        self.fill(CRY)
        self.send()

    def cries_and_gives_up(self):
        self.fill(CRY)
        self.browser.wait_for("#crisis")

    def cries_in_the_other_language(self):
        self.fill(CRY)
        self.browser.follow("header a[lang]")
        self.browser.wait("%s.includes('%s')" % (SEEN, CRY))
        self.send()

    def cries_later(self):
        self.sends()
        self.browser.click("#add_words summary")
        self.browser.click("#words")
        self.browser.type(CRY)
        self.browser.follow("#add_words button")

    STORIES = (cries_at_once, sends_and_forgets, cries_and_gives_up, sends, cries_later,
               gives_up_and_forgets, sends_after_a_mistake, cries_in_the_other_language,
               forgets_in_another_tab, sends_and_removes, cries_and_removes)
    FORGETFUL = (sends_and_forgets, sends_and_removes, cries_and_removes)

    # ---- the next user ----

    def look(self, where):
        # Reading may fail at first, because a page that has held the previous user's answers
        # reloads itself.
        def read():
            with contextlib.suppress(RuntimeError):
                return self.browser.run("new Promise(done => setTimeout(done)).then(() =>"
                                        " %s && %s)" % (IS_SETTLED, SEEN))
        seen = wait_until(read, "the page")
        return ["%s at %s" % (what, where) for what in (NAME, WORDS, CRY, self.phone)
                if what in seen]

    def go_to_entry(self, index):
        entry = self.browser.ask("Page.getNavigationHistory")["entries"][index]
        self.browser.value("window.isLeft = true")
        self.browser.ask("Page.navigateToHistoryEntry", entryId=entry["id"])
        self.browser.wait("!window.isLeft && " + IS_SETTLED)
        return entry["url"]

    def list_tickets_in_history(self):
        """Goes Back to the first entry of the browser's history and Forward to the last. Returns
        the paths of the ticket pages that were shown on the way."""
        history = self.browser.ask("Page.getNavigationHistory")
        shown = []
        back = reversed(range(history["currentIndex"]))
        for index in [*back, *range(1, len(history["entries"]))]:
            self.go_to_entry(index)
            shown.append(self.browser.value("location.pathname"))
        return [path for path in shown if path.startswith("/T/")]

    def read_as_next_user(self, path, may_list):
        browser = self.browser
        found = ["the browser may suggest " + name for name in self.suggested]
        self.open("/S/%s/mine" % self.own.id)
        if browser.value("document.querySelectorAll('#kept li').length") != bool(may_list):
            found.append("the list has " + ("nothing" if may_list else "her ticket"))
        for index in reversed(range(browser.ask("Page.getNavigationHistory")["currentIndex"])):
            address = urllib.parse.urlsplit(self.go_to_entry(index))
            if browser.value("location.protocol") == "chrome-error:":
                found.append("Back offers to send her form again")
                continue
            found += self.look("Back to %s?%s" % (address.path[:3], address.query))
        self.open(path)
        return found + self.look("a new form")

    def begin(self, answers, is_whole=False):
        self.own, self.kiosk = wizard_station.start(self.stage, answers)
        self.numbers = itertools.count()
        self.browser = Browser((390, 844), os.path.join(self.stage.folder, "chromium.log"),
                               is_whole=is_whole)
        self.addCleanup(self.browser.close)
        # The full browser keeps a page in memory after it is left, and Back shows it again with its
        # variables.
        self.browser.ask("Page.enable")
        self.browser.ask("Page.addScriptToEvaluateOnNewDocument", source=NOTE_SHOWN)

    def walk(self, answers, is_whole=False):
        self.begin(answers, is_whole)
        forms, findings = wizard_station.list_forms(self.own), []
        count = len(self.STORIES) if IS_SAMPLE else max(len(forms), len(self.STORIES))
        for i in range(count):
            path, story = forms[-i % len(forms)], self.STORIES[i % len(self.STORIES)]
            self.open(path)
            self.browser.ask("Page.resetNavigationHistory")
            may_list = story(self)
            found = self.list_tickets_in_history() if story in self.FORGETFUL else []
            found += self.read_as_next_user(path, may_list)
            findings += ["%s, %s: %s" % (path, story.__name__, one) for one in found]
            self.open("/S/" + self.own.id)
            self.browser.run("localStorage.clear(); sessionStorage.clear()")
        self.assertFalse(findings, "\n" + "\n".join(findings))

    def test_centre(self):
        self.walk(stations.CENTRE)

    def test_rest_stop(self):
        self.walk(stations.REST_STOP)

    def test_point(self):
        self.walk(stations.POINT, is_whole=True)

    def file(self):
        """Returns the path of the new ticket, and its short code."""
        self.open("/R/%s/message" % self.own.id)
        self.sends()
        return (self.browser.value("location.pathname"),
                re.search(r"查询码 [\d ]+", self.browser.text())[0])

    def reply(self, path):
        page = self.own.client.get("/counter/matter/" + path[3:].split(".")[0])
        self.own.client.fill(page, "text", move="reply", text=REPLY)

    def picture(self, name):
        for width in (320, 390) if "YIZHAN_SHOTS" in os.environ else ():
            self.browser.resize((width, 1400))
            self.browser.screenshot("%s/%s-%d.png" % (os.environ["YIZHAN_SHOTS"], name, width))

    def forget_with_a_reply(self, is_whole):
        self.begin(stations.POINT, is_whole)
        browser, mine = self.browser, "/S/%s/mine" % self.own.id
        (withdrawn, old_code), (answered, code), (other, other_code) = (self.file() for _ in "abc")
        self.reply(answered)
        self.open(withdrawn)
        browser.click("#withdraw summary")
        browser.follow("#withdraw button")
        self.open(answered + "?lang=en")
        browser.click("#remove summary")
        self.picture("remove-en")
        self.open(answered)
        self.assertIn(REPLY, browser.text())
        self.open(mine)
        self.assertIn(answered, self.list_tickets_in_history(), "Back works until she forgets")

        self.open(mine + "?lang=en")
        browser.click(".forget")
        browser.wait_for("#kept-question .danger:enabled")
        self.picture("question-en")
        self.open(mine)
        browser.click(".forget")
        browser.wait_for("#kept-question .danger:enabled")
        self.picture("question")
        self.assertEqual([one in browser.text() for one in (code, other_code, old_code)],
                         [True, True, False])
        self.assertEqual(browser.value("document.querySelectorAll('.kept-code svg').length"), 2)
        browser.click("#kept-question .stay")
        browser.wait("!document.querySelector('#kept[aria-busy]')")
        self.assertCountEqual(browser.value(LISTED), [answered, other, withdrawn])
        browser.click(".forget")
        browser.wait_for("#kept-question .danger:enabled")
        browser.click("#kept-question li:nth-child(%d) button"
                      % (browser.value(LISTED).index(other) + 1))
        self.assertEqual(browser.value(LISTED), [answered, withdrawn])

        # The resident reads her ticket in this tab, and in another tab that still has Forward
        # history.
        browser.follow("#kept a")
        first = browser.tabs()[0]
        browser.use_tab(browser.ask("Target.createTarget", url="about:blank")["targetId"])
        browser.ask("Page.enable")
        browser.ask("Page.addScriptToEvaluateOnNewDocument", source=NOTE_SHOWN)
        self.open(mine)
        browser.ask("Page.resetNavigationHistory")
        browser.follow("#kept a")
        self.go_to_entry(0)
        ops = len(self.own.hub.report("op"))
        browser.click(".forget")
        browser.click("#kept-question .danger:enabled")
        self.assertEqual(browser.value(LISTED), [])
        self.assertEqual(self.list_tickets_in_history(), [])
        browser.use_tab(first)
        browser.wait("location.pathname === '/S/%s'" % self.own.id)
        self.assertEqual(self.list_tickets_in_history(), [])
        self.assertEqual(len(self.own.hub.report("op")), ops)

        self.open(answered)
        self.open(mine)
        self.assertEqual(self.list_tickets_in_history(), [answered] * 2, "her link still works")
        self.open(answered)
        browser.value("window.isLeft = true")
        browser.ask("Page.reload")
        browser.wait("!window.isLeft")
        self.assertIn(REPLY, browser.text())
        browser.click("#remove summary")
        self.picture("remove")

    def test_back_and_forward_show_nothing_that_is_forgotten(self):
        self.forget_with_a_reply(is_whole=False)

    def test_pages_that_the_whole_browser_keeps_are_forgotten_too(self):
        self.forget_with_a_reply(is_whole=True)

    def test_a_confidential_ticket_leaves_no_trace(self):
        self.begin(stations.POINT)
        own, browser = self.own, self.browser
        folder = own.export()
        pathlib.Path(folder, own.id, "talk.yaml").write_text(CONFIDENTIAL, "utf-8")
        for file in pathlib.Path(folder, own.id).glob("*.yaml"):
            file.write_text(re.sub(r"ref: message\b", "ref: talk", file.read_text("utf-8")),
                            "utf-8")
        own.hub.ctl("load", folder)
        self.kiosk.wait_revision()
        for control in "menu.message", "item.go", "想聊聊", "form.next", "field.agree", "submit":
            screen = self.kiosk.tap(control)
        link = screen.of_role("qr")[0].value.split("/T/")[1]
        self.kiosk.wait_handed_over()
        ordinary, _ = self.file()
        self.open("/T/" + link)
        self.open("/T/%s?lang=en" % link)
        self.assertFalse(browser.value("!!document.getElementById('keep')"))
        self.assertIn("Close and clear this page", browser.text())
        self.remove()
        self.assertEqual(self.list_tickets_in_history(), [])
        self.assertEqual(browser.value(LISTED), [ordinary])
        left = json.dumps(browser.ask("Page.getNavigationHistory")) + browser.value(SEEN)
        self.assertNotIn(link.split(".")[0], left)
        browser.value("localStorage.setItem('yizhan.contact', '{}')")
        self.open(browser.value("JSON.parse(localStorage.getItem('yizhan.tickets'))[0].ticketPath"))
        self.remove()
        self.assertIsNone(browser.value("localStorage.getItem('yizhan.contact')"))

    def test_an_ordinary_draft_survives_a_reload(self):
        self.begin(stations.POINT)
        self.open("/R/%s/message" % self.own.id)
        self.fill(WORDS)
        self.browser.wait("JSON.stringify({...sessionStorage}).includes('%s')" % WORDS)
        for _ in range(2):
            self.browser.value("window.isLeft = true")
            self.browser.ask("Page.reload")
            self.browser.wait("!window.isLeft")
            self.browser.click(".remember input")
        self.assertEqual(self.browser.value("document.forms[0].elements['f.a.words'].value"), WORDS)
        self.send()


if __name__ == "__main__":
    ending.main()
