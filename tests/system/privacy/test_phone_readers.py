"""Two readers whom the walk of test_markers.py lacks, because they need a browser's storage or the
kiosk: the next user of a resident's phone, and a stranger who reads a public board.

With YIZHAN_SHOTS=DIR each page leaves its picture there.
"""

import json
import os

import ending
from pages import Browser
from station_scene import TOMORROW, StationTest

PHONE, NAME, ANSWER = "13812345678", "欧阳", "花生"
BOARD_WORDS = "工钱和保障"
SMALL = (320, 568)


class PhoneReadersTest(StationTest):
    def open(self, path):
        self.browser.value("window.isLeft = true")
        self.browser.open(self.hub.url + path)
        self.browser.wait("!window.isLeft")

    def look(self, name):
        for size in ((390, 844), SMALL):
            self.browser.resize(size)
            self.assertLessEqual(self.browser.value("document.documentElement.scrollWidth"),
                                 size[0], name)
            if "YIZHAN_SHOTS" in os.environ:
                self.browser.screenshot(f"{os.environ['YIZHAN_SHOTS']}/{name}-{size[0]}.png")

    def get_value(self, name):
        return self.browser.value(f"document.querySelector('form.ask').elements['{name}'].value")

    def send(self, **answers):
        """Fills in the form with these answers, gives all consents and submits it. Returns the path
        of the new ticket's page."""
        self.browser.run("""{ const form = document.querySelector("form.ask");
            for (const [name, value] of Object.entries(%s)) form.elements[name].value = value;
            for (const one of form.querySelectorAll("[name^='f.reader.']")) one.checked = true;
            form.dispatchEvent(new Event("input")); }""" % json.dumps(answers))
        self.browser.click("[name='f.consent']")
        self.browser.follow("form.ask button.primary")
        self.assertIn("/T/", self.browser.value("location.pathname"), self.browser.text())
        return self.browser.value("location.pathname")

    def read_storage(self):
        return self.browser.value("JSON.stringify([{...localStorage}, {...sessionStorage}])")

    def list_kept(self):
        self.open("/S/demo/mine")
        return self.browser.value("[...document.querySelectorAll('#kept a')].map(a => a.pathname)")

    def change_language_with_an_answer(self):
        """Checks that following the language link saves the form's draft in the browser's storage,
        but never the field f.answer."""
        browser = self.browser
        browser.click("[name='f.may_answer']")
        browser.click("[name='f.answer']")
        browser.type(ANSWER)
        draft = browser.run("""{ const link = document.querySelector("header a[lang]");
            link.addEventListener("click", event => event.preventDefault());
            link.click(); JSON.stringify([{...localStorage}, {...sessionStorage}]) }""")
        self.assertEqual(("f.may_answer" in draft, ANSWER in draft), (True, False))

    def correct_her_name(self, booking):
        """The list takes the new name only if the hub has accepted it."""
        for phone, listed in ("13800000000", NAME), (PHONE, "司马"):
            self.open(booking)
            self.browser.run("""{ const fold = document.getElementById("name_holder");
                const fields = fold.querySelector("form").elements;
                fold.open = true; fields["name.1"].value = "司马"; fields.phone.value = "%s"; }"""
                             % phone)
            self.browser.follow("#name_holder button.primary")
            self.open("/S/demo/mine")
            line = self.browser.value("document.querySelector('#kept li small').textContent")
            self.assertEqual(line.split(" · ")[0], listed)

    def use_her_phone(self):
        """The resident reports a stair light, books, and complains about her pay."""
        browser = self.browser
        self.open("/S/demo")
        self.assertIn("现在有人值班", browser.text())
        browser.follow("a[href$='R/demo']")
        self.look("forms")
        self.assertEqual(browser.value("getComputedStyle(document.querySelector('.kinds'))"
                                       ".gridTemplateColumns.split(' ').length"), 2)
        browser.follow("a[href$='/property']")
        browser.click("details.contact summary")
        browser.click(".remember input")
        self.look("form")
        self.assertTrue(browser.value("!document.querySelector('.dock') && "
                                      "!!document.querySelector('textarea[name=\"f.addition\"]')"))
        light = self.send(**{"f.a.place.at": "estate/fangji", "f.a.place.building": "1",
                             "f.a.place.unit": "1单元", "f.a.what": "light", "phone": PHONE,
                             "f.name": NAME})
        self.assertEqual(browser.value("document.querySelector('h1').innerText"), "收到了")
        self.look("sent")
        code = "document.querySelector('svg.code').getBoundingClientRect().bottom + scrollY"
        self.assertLessEqual(browser.value(code), SMALL[1])

        self.open(light)
        browser.run("document.querySelector('#add_words summary').scrollIntoView({block: 'end'});"
                    "document.querySelector('#add_words summary').click()")
        browser.wait("document.querySelector('#words').getBoundingClientRect().top < innerHeight")
        self.assertEqual(browser.value("document.querySelector('h1').innerText"), "收到了")

        self.open(TOMORROW)
        self.assertEqual((self.get_value("phone"), self.get_value("f.name")), (PHONE, NAME))
        self.change_language_with_an_answer()
        booking = self.send()
        self.assertNotIn(ANSWER, self.read_storage())
        self.look("booked")
        self.correct_her_name(booking)

        self.open("/S/demo/services/request/rider-voice")
        self.look("service")
        browser.follow("#file")
        self.assertEqual(self.get_value("phone"), "", "a complaint is anonymous unless she chooses")
        browser.click(".recall")
        self.assertEqual(self.get_value("phone"), PHONE)
        complaint = self.send(**{"f.a.words": "工钱被扣了", "f.a.about": "rights"})
        self.assertEqual(self.list_kept(), [booking, complaint, light])
        self.look("mine")
        for lang in ("zh", "en"):
            self.open("/S/demo?lang=" + lang)
            self.look("home-" + lang)
        more = "document.querySelector('#kept header a').hidden"
        self.assertTrue(browser.value(more))
        browser.run("""{ const all = JSON.parse(localStorage["yizhan.tickets"]);
            sessionStorage.three = JSON.stringify(all);
            localStorage["yizhan.tickets"] = JSON.stringify([...all, all[0]]); }""")
        self.open("/S/demo")
        self.assertFalse(browser.value(more))
        self.look("home-more")
        browser.run("localStorage['yizhan.tickets'] = sessionStorage.three;"
                    "delete sessionStorage.three")
        return light, booking, complaint

    def read_as_next_user(self, tickets):
        browser = self.browser
        self.assertIn(PHONE, self.read_storage())
        self.open("/S/demo/mine")
        browser.click(".forget")
        browser.wait_for("#kept-question .danger:enabled")
        self.look("question")
        browser.click("#kept-question .danger")
        self.look("forgotten")
        self.assertNotIn("yizhan.", self.read_storage())

        # A stored full name also fills in a form that needs only a surname.
        contact = json.dumps({"phone": PHONE, "name": NAME})
        browser.run(f"localStorage['yizhan.contact'] = '{contact}'")
        self.open(TOMORROW)
        self.assertEqual(self.get_value("f.name"), NAME)
        # The tick remembers the name that is sent, and nothing stays of the earlier one.
        browser.run("""{ const form = document.querySelector("form.ask");
            form.elements["f.name"].value = "张国庆"; form.dispatchEvent(new Event("submit")); }""")
        self.open(TOMORROW)
        self.assertEqual(self.get_value("f.name"), "张国庆")
        self.assertNotIn(NAME, self.read_storage())
        browser.run("localStorage.clear()")

        # Opening a ticket's confirmation URL must store nothing on the phone, because that URL may
        # come from the browser's history or have been forwarded.
        self.open(tickets[0] + "?new=1")
        self.assertEqual(self.list_kept(), [])
        self.assertIn("还没有记着", browser.text())
        self.open(TOMORROW)
        self.assertEqual((self.get_value("phone"), self.get_value("f.name")), ("", ""))
        self.open(tickets[0])
        browser.click("#keep .keep")
        self.assertEqual(self.list_kept(), [tickets[0]])

    def read_as_stranger(self, kiosk):
        kiosk.tap(next(one for one in kiosk.tree().ids("") if one.endswith(".rider")))
        kiosk.tap("menu.voice")
        kiosk.tap("item.concerns")
        board = kiosk.wait(lambda tree: BOARD_WORDS in tree.text(), "her complaint on the board")
        for words in (PHONE[-4:], NAME, "工钱被扣了"):
            self.assertNotIn(words, board.text())

    def test_neither_reader_learns_anything(self):
        self.begin(capacity=4, question="有什么过敏？")
        staff = self.sign_in()
        self.assertIn('id="phones"', staff.get("/counter").body.decode())
        page = staff.get("/counter/ledger/posters/new")
        form = next(form for form in page.forms if ["station"] in form.fields.values())
        staff.submit(form, form.shown)
        self.assertNotIn('id="phones"', staff.get("/counter").body.decode())
        kiosk = self.stage.start_kiosk(content=str(self.content))
        self.browser = Browser(SMALL, os.path.join(self.stage.folder, "chromium.log"))
        self.addCleanup(self.browser.close)
        tickets = self.use_her_phone()
        self.read_as_next_user(tickets)
        self.read_as_stranger(kiosk)


if __name__ == "__main__":
    ending.main()
