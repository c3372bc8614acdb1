"""The station's pages in Chromium at a phone's size, beside a real kiosk.

With YIZHAN_SHOTS=DIR each page leaves its picture there.
"""

import os
import threading

from station_scene import TOMORROW, StationTest

import ending
from pages import Browser, Clerk, PageTest
from stage import PATIENCE_S

SIZE = (390, 844)


class BrowserTest(StationTest):
    check_with_axe = PageTest.check_with_axe

    def open(self, path):
        self.browser.value("window.isLeft = true")
        self.browser.open(self.hub.url + path)
        self.browser.wait("!window.isLeft")

    def check(self, name):
        self.check_with_axe(self.browser, name)
        for width in (320, SIZE[0]):
            self.browser.resize((width, SIZE[1]))
            needed = self.browser.value("document.documentElement.scrollWidth")
            self.assertLessEqual(needed, width, name)
            if "YIZHAN_SHOTS" in os.environ:
                self.browser.screenshot(f"{os.environ['YIZHAN_SHOTS']}/station-{name}-{width}.png")

    def race(self, kiosk, day, has_scripts, is_kiosk_first=False):
        """Two visitors, one on a phone and one at the kiosk, see that one place is left, and then
        both try to book it."""
        browser = self.browser
        session = f"small.2027-01-{12 + day}"
        browser.ask("Emulation.setScriptExecutionDisabled", value=not has_scripts)
        self.open("/S/demo/activities")
        browser.follow(f"a[href$='/{session}']")
        self.assertIn("还有 1 位", browser.text())
        kiosk.tap("menu.book")
        if not kiosk.tap(f"day.{day}").ids("session.small."):
            kiosk.tap("nav.next")  # Friday has more events than one page holds.
        kiosk.tap("session." + session)
        self.assertEqual(kiosk.tap("session.book").screen, "review")
        tap = threading.Thread(target=kiosk.tap, args=("submit",))
        tap.start()
        if is_kiosk_first:
            self.hub.wait_report("booking", session=session)
        browser.follow("form button")
        tap.join(PATIENCE_S)
        kiosk.wait_handed_over()
        browser.ask("Emulation.setScriptExecutionDisabled", value=False)

        booking, = self.hub.report("booking", session=session, state="booked")
        is_phones = booking["kiosk"] == "hub"
        self.assertEqual("/T/" + booking["ticket"] in browser.value("location.href"), is_phones)
        self.assertEqual("没有约上" in browser.text(), not is_phones)
        self.assertEqual(sorted(op["verdict"] for op in self.hub.report("op", kind="book")),
                         ["accepted"] * day + ["refused"] * day)
        self.check(f"race-{day}")
        kiosk.end_visit()

    def claim(self, wish, texts):
        browser = self.browser
        self.open(wish)
        self.check("wish")
        browser.ask("Emulation.setScriptExecutionDisabled", value=True)
        for field, text in (("[name=phone]", "138 1234 5678"), ("[name='f.name']", "周")):
            browser.click(field)
            browser.type(text)
        browser.click("[value=bring]")
        browser.click("[name='f.consent']")
        browser.follow("form button")
        browser.ask("Emulation.setScriptExecutionDisabled", value=False)
        self.check("code")
        browser.click("[name=code]")
        browser.type(texts.wait_for(1, lambda text: True, PATIENCE_S)[0].variables["code"])
        browser.follow("form button")
        claim, = self.hub.report("request")
        self.assertIn("/T/" + claim["ticket"], browser.value("location.href"))
        self.check("claimed")

    def test_back_and_the_same_button_book_once(self):
        self.begin(capacity=5, contact="{phone: none, name: none}")
        browser = self.browser = Browser(SIZE, os.path.join(self.stage.folder, "chromium.log"))
        self.addCleanup(browser.close)
        for count, has_scripts in ((1, True), (2, False)):
            browser.ask("Emulation.setScriptExecutionDisabled", value=not has_scripts)
            self.open(TOMORROW)
            browser.follow("form button")
            ticket = browser.value("location.pathname")
            browser.back()
            browser.follow("form.ask button")
            self.assertEqual(browser.value("location.pathname").split(".")[0], ticket.split(".")[0])
            self.assertEqual(len(self.hub.report("booking")), count)
        browser.click("#cancel summary")
        browser.follow("#cancel button")
        self.assertEqual(self.booked(), 1)
        browser.back()
        browser.wait("location.search === '?new=1'")
        browser.back()
        browser.follow("form.ask button")
        self.assertNotIn(ticket.split(".")[0], browser.value("location.pathname"))
        self.assertEqual(self.booked(), 2)

    def test_a_time_and_several_days(self):
        self.begin(capacity=4, contact="{phone: none, name: none}", turn_minutes=15)
        browser = self.browser = Browser(SIZE, os.path.join(self.stage.folder, "chromium.log"))
        self.addCleanup(browser.close)
        chosen = "document.querySelector('.turns :enabled:checked').parentNode.innerText"
        self.open(TOMORROW)
        browser.click(".turns > :last-child input")
        self.assertEqual(browser.value(chosen), "21:45")
        browser.value("""(party => { party.value = 2;
                       party.dispatchEvent(new Event("input", {bubbles: true})); })
                      (document.querySelector("[name='f.seats']"))""")
        # A party of two does not fit into the last time slot.
        self.assertEqual(browser.value(chosen), "21:00")
        browser.click(".turns > :nth-child(2) input")
        self.check("turns")
        browser.follow("form button")
        self.assertIn("21:15", browser.text())
        for name in ("change_time", "change_party"):
            browser.click(f"#{name} summary")
        self.check("changes")
        browser.click("#change_time details summary")
        browser.follow("#change_time [name=session]:last-child")
        self.assertIn("21:30", browser.value("document.querySelector('.facts dd').innerText"))
        browser.click("#change_time summary")
        browser.follow("#change_time [name=turn]")
        self.assertFalse(browser.value("document.querySelector('#change_time').open"))
        time = browser.value("document.querySelector('.facts dd').innerText")[-5:]
        slip = browser.value("location.pathname")

        self.open("/S/demo/activities/choir.2027-01-26")
        browser.click(".dates summary")
        browser.click("[data-tick]")
        self.check("dates")
        browser.follow("form button")
        self.assertLessEqual({"choir.2027-01-19", "choir.2027-01-26"},
                             {row["session"] for row in self.hub.report("booking", state="booked")})
        browser.click("details:has(> #other_dates) > summary")
        browser.click("#cancel_some summary")
        self.check("drop")
        kept = """fetch(location.pathname + "?row=1").then(answer => answer.json())
                  .then(row => window.row = row.date + " " + row.state)"""

        def read_row():
            browser.run("window.row = null; void " + kept)
            browser.wait("window.row")
            return browser.value("window.row")

        self.assertRegex(read_row(),
                         r"^1月12日 周二 19:00，1月19、26日 19:00\S+ · 共 3 回 · 1 位 约好了$")
        browser.click("#cancel_some [type=checkbox]")
        browser.follow("#cancel_some form button")
        self.assertRegex(read_row(),
                         r"^1月19日 周二 19:00，1月26日 19:00\S+ · 共 2 回 · 1 位 约好了$")
        self.assertIn("约着 2 回，取消了 1 回", browser.text())
        browser.click("details:has(> #other_dates) > summary")
        browser.click("#cancel_all summary")
        browser.follow("#cancel_all form button")
        self.assertRegex(read_row(), "19:00 .*取消")

        # Once staff have signed in on this phone, a slip's address leads to their page.
        self.open("/counter")
        PageTest.sign_in(self, browser, Clerk(self.hub, "li", "greeter"))
        self.open("/counter/guests")
        browser.wait("document.cookie.includes('yizhan_staff_phone')")
        self.open(slip)
        self.assertEqual(browser.value("location.pathname"), "/counter/guests/found")
        self.assertIn(time, browser.text())
        self.check("staff-scan")
        self.open("/S/demo/mine")
        browser.wait("document.querySelector('#kept .state')?.textContent"
                     " && !document.querySelector('[aria-busy]')")
        browser.follow("#kept a")
        self.assertEqual(browser.value("location.pathname"), slip)

        # On a desktop computer, the slip's address shows the resident's page even though staff are
        # signed in.
        browser.clear_cookies()
        browser.resize((1366, 768))
        self.open("/counter/guests")
        PageTest.sign_in(self, browser, Clerk(self.hub, "wu", "greeter"))
        self.open(slip)
        self.assertEqual(browser.value("location.pathname"), slip)

    def list_rows(self):
        self.open("/S/demo/mine")
        self.browser.wait("document.querySelector('#kept li')"
                          " && !document.querySelector('[aria-busy]')")
        return self.browser.value("""[...document.querySelectorAll('#kept li')].map(row =>
            ['small', '.state'].map(one => row.querySelector(one).textContent).join(' ').trim())""")

    def test_kept_rows_say_what_is_true_now(self):
        self.begin(capacity=5, contact="{phone: none, name: none}")
        browser = self.browser = Browser(SIZE, os.path.join(self.stage.folder, "chromium.log"))
        self.addCleanup(browser.close)
        slips = []
        for page in (TOMORROW, TOMORROW.replace("01-13", "01-14")):
            self.open(page)
            browser.follow("form button")
            slips.append(browser.value("location.pathname"))
        self.assertEqual(self.list_rows(),
                         ["1月13日 周三 21:00 · 1 位 约好了", "1月14日 周四 21:00 · 1 位 约好了"])

        # The first booking is cancelled as if on another device: this browser's storage is put back
        # afterwards.
        stored = browser.value("localStorage['yizhan.tickets']")
        self.open(slips[0])
        browser.click("#cancel summary")
        browser.follow("#cancel button")
        browser.run(f"localStorage['yizhan.tickets'] = {stored!r}")
        ops = len(self.hub.report("op"))
        self.assertEqual(self.list_rows(),
                         ["1月14日 周四 21:00 · 1 位 约好了", "1月13日 周三 21:00 · 1 位 已取消"])
        self.check("kept")

        # Stored ticket links that no longer work show no state, and do not count against the limit
        # on wrong guesses from the visitor's IP address.
        browser.run("""{ const all = JSON.parse(localStorage["yizhan.tickets"]);
            const ticketPath = all[0].ticketPath.slice(0, -4) + "AAAA";
            for (let i = 0; i < 12; i++) all.push({...all[0], number: i, rank: 1e15, ticketPath});
            localStorage["yizhan.tickets"] = JSON.stringify(all); }""")
        self.assertEqual(self.list_rows()[1:], ["1月13日 周三 21:00 · 1 位 已取消"] + [""] * 12)
        self.open(slips[1].split(".")[0])
        self.assertIn("约好了", browser.text())
        self.assertEqual(len(self.hub.report("op")), ops)

    def test_a_number_leads_back_to_its_booking(self):
        self.begin(capacity=5, contact="{phone: required, name: none}")
        texts = self.add_texts()
        browser = self.browser = Browser(SIZE, os.path.join(self.stage.folder, "chromium.log"))
        self.addCleanup(browser.close)

        def send(field, text):
            browser.click(field)
            browser.type(text)
            browser.follow("form button")

        self.open(TOMORROW)
        browser.click("[name='f.consent']")
        send("[name=phone]", "13812345678")
        for lang in ("zh", "en"):
            self.open("/S/demo?lang=" + lang)
            browser.follow(".tile[href*='/mine']")
            send("[name=phone]", "138 1234 5678")
            self.check("mine-code-" + lang)
            send("[name=code]", texts.wait_for(1, seconds=PATIENCE_S)[0].variables["code"])
            self.check("mine-" + lang)
        browser.follow("a[href*='/T/']")
        self.assertEqual(self.booked(), 1)
        browser.click("#cancel summary")
        browser.follow("#cancel button")
        self.assertEqual((self.booked(), len(texts.messages)), (0, 1))

    def search_in_a_crisis(self):
        """After a search for words of a crisis, the next person to hold the phone cannot bring
        those words back."""
        browser = self.browser
        self.open("/S/demo/services")
        browser.click("[name=q]")
        browser.type("不想活了")
        browser.follow("form.search button")
        self.assertIn("12356", browser.text())
        browser.value("window.isLeft = true")
        browser.ask("Page.reload")
        browser.wait("!window.isLeft && document.querySelector('[name=q]')")
        self.assertEqual(browser.value("document.querySelector('[name=q]').value"), "")

    def test_the_station_on_a_phone(self):
        self.begin(capacity=1, contact="{phone: none, name: none}", station="confirm_phones: true")
        wish, texts = self.post_wish(self.sign_in()), self.add_texts()
        kiosk = self.stage.start_kiosk(content=str(self.content))
        self.browser = Browser(SIZE, os.path.join(self.stage.folder, "chromium.log"))
        self.addCleanup(self.browser.close)
        for name, path in (("home", ""), ("notices", "/notices?lang=en"),
                           ("search", "/services?q=lifa"), ("crisis", "/services?q=laogongdawo"),
                           ("days", "/activities?day=2027-01-13"),
                           ("coming", "/activities?lang=en"),
                           ("session", "/activities/micro-class.2027-01-20"),
                           ("emergency", "/services/page/urgent-help"),
                           ("grids", "/services/page/grids?lang=en"),
                           ("wall", "/walls/wish-wall?lang=en")):
            self.open("/S/demo" + path)
            self.check(name)
        self.search_in_a_crisis()
        self.race(kiosk, 1, has_scripts=True)
        self.race(kiosk, 2, has_scripts=False)
        self.race(kiosk, 3, has_scripts=False, is_kiosk_first=True)
        self.open(TOMORROW)
        self.assertIn("约满", self.browser.text())
        self.claim(wish, texts)


if __name__ == "__main__":
    ending.main()
