"""A newcomer does the five things that the demo page suggests, in Chromium and from a fresh state.

Every input goes through the page, and each label that a step names is pressed by the step's own
words, in both languages. The kiosk's inspection socket and the hub's database are only read, to
find buttons and to check results. With YIZHAN_SHOTS=DIR the test leaves pictures there.
"""

import datetime
import json

from demo_browser import LAPTOP, DemoBrowserTest

import ending
from clocks import BEIJING
from sampling import IS_SAMPLE

SIZES = {"laptop": LAPTOP, "large": (2560, 1440), "tablet": (960, 900), "phone": (390, 844)}
# The English test begins on a Saturday night that is the first day of the Spring Festival.
HOLIDAY_NIGHT = datetime.datetime(2027, 2, 13, 2, 30, tzinfo=BEIJING)
# For each language: the day of a water cut as the test types it, and the text that the kiosk must
# then show.
TOMORROW = {"zh": "明天", "en": "tomorrow"}
WATER_CUT = {"zh": "8:00–16:00 3号楼停水", "en": "8:00–16:00: building 3"}
NEW_NAME = "借房间"
PAGES_MAX = 10  # The most pages that the kiosk's list of events is searched through.
PHONE = "document.querySelector('dialog iframe')?.contentDocument"
TOO_WIDE = """[...document.querySelectorAll(
    "html, .column, .card, .tray, .groups, .messages, button")]
    .filter(box => box.scrollWidth > box.clientWidth + 1).map(box => box.innerText)"""
# JavaScript that sets the attribute data-named on the first visible control with a given label. A
# count may follow the label, as in "Review (1)".
MARK = """(label => {
    document.querySelector("[data-named]")?.removeAttribute("data-named");
    const control = [...document.querySelectorAll("a, button, label")].find(one =>
        one.checkVisibility()
        && one.innerText.trim().split("\\n")[0].replace(/\\s*[(（]?\\d.*/, "") === label);
    control?.setAttribute("data-named", "");
    return control; })(%s)"""
NOTE_COVERS_PAGER = """(() => {
    isMuted = true;
    showState();
    const note = document.getElementById("silence"), a = note.getBoundingClientRect();
    const b = document.querySelector("main footer > :last-child").getBoundingClientRect();
    return getComputedStyle(note).clipPath === "none"
        && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom; })()"""


def ticket_of(code):
    return code.rsplit("/T/", 1)[1].split(".")[0]


class PageTest(DemoBrowserTest):
    # ---- the page's devices ----

    def open_staff_page(self, link):
        """Clicks `link` to open the staff web page, and returns its browser tab. The same tab is
        reused whichever staff member signs in."""
        for tab in set(self.browser.tabs()) - {self.demo_tab}:
            self.browser.use_tab(tab)
            self.browser.value("window.isOld = true")
        self.browser.use_tab(self.demo_tab)
        self.browser.click(link)
        tab, = self.wait_until(lambda: set(self.browser.tabs()) - {self.demo_tab}, "the staff tab")
        self.browser.use_tab(tab)
        self.browser.resize(LAPTOP)
        self.browser.wait("!window.isOld && document.querySelector('body.staff')")
        self.assertEqual(len(self.browser.tabs()), 2)
        return tab

    def begin_visit(self):
        """Brings the kiosk to its home screen, whatever it has done while the user was
        elsewhere."""
        tree = self.wait_kiosk(lambda tree: True, "a settled screen")
        if tree.screen == "attract":
            self.tap("attract.start")
        elif tree.has("idle.end"):
            self.tap("idle.end")
        else:
            self.tap("nav.end")
        self.wait_screen("home")

    # ---- the guide's words ----

    def read_guide(self):
        """Returns the button labels that each step of the demo page's guide names. Each method
        below that performs a step takes exactly those labels as its arguments."""
        self.lang = self.tree.lang
        return self.browser.value("""[...document.querySelectorAll(".steps li")].map(
            step => [...step.querySelectorAll("b")].map(label => label.innerText))""")

    def find_label(self, label):
        """Returns a selector for the web page's control with this label."""
        self.browser.wait(MARK % json.dumps(label, ensure_ascii=False))
        return "[data-named]"

    def follow_label(self, label):
        self.browser.follow(self.find_label(label))

    def finish(self, label):
        self.tap_label(label)
        self.wait_screen("home")

    def count_slips(self, tray="receipts"):
        return self.browser.value(
            "document.querySelectorAll('#%s button.paper img').length" % tray)

    def submit_and_read(self):
        """Submits the form, and checks that the printed receipt has the same QR code as the screen.
        Returns that code's text."""
        before = self.count_slips()
        code = self.submit()
        self.assertEqual(self.read_slip("receipts", before + 1), code)
        return code

    def check_nothing_is_left(self):
        """Checks that the guide's next step can begin: the kiosk is connected and synced, no dialog
        is open, and the kiosk shows its home or idle screen."""
        self.browser.use_tab(self.demo_tab)
        self.browser.wait_for("#network[data-link=connected]")
        self.assertIsNone(self.browser.value("document.querySelector('dialog')"))
        self.wait_synced()
        self.assertIn(self.tree.screen, ("home", "attract"))

    # ---- the guide's five tasks ----

    def wait_for_the_idle_screen(self):
        """A newcomer reads the page first, and then finds the station's scene on the kiosk. The
        minute passes in real time, because the demo's Python would oversleep a faked one."""
        tree = self.wait_screen("attract")
        self.assertFalse(tree.has("attract.poster"))
        self.keep_picture("idle")

    def look_up_an_errand(self, guide, print_page, finish):
        """The entry about identity cards exists only in the shipped errand guide, so finding it
        shows that the demo has that guide."""
        self.tap_label(guide)
        self.tap("topic.residence", "item.id-card")
        self.tap_label(print_page)
        self.browser.wait("document.querySelector('#receipts img')?.naturalWidth")
        self.keep_picture("errand")
        self.finish(finish)

    def switch_network(self, label):
        self.assertEqual(self.browser.value("document.getElementById('network-title').innerText"),
                         label)
        self.browser.click("#network [role=switch]")

    def book_without_a_network(self, network, events, finish):
        self.switch_network(network)
        self.wait_kiosk(lambda tree: tree.link["state"] == "offline", "the cut")
        self.tap_label(events)
        tree = self.wait_screen("activities")
        for _ in range(PAGES_MAX):
            if tree.ids("session.micro-class"):
                break
            tree = self.tap("nav.next")
        self.tap(tree.ids("session.micro-class")[0], "session.book")
        ticket = ticket_of(self.submit_and_read())
        self.keep_picture("offline")
        self.finish(finish)
        state = "SELECT state FROM booking WHERE ticket = ?"
        self.assertEqual(self.rows(state, ticket), [])
        self.switch_network(network)
        self.wait_synced()
        self.assertEqual(self.rows(state, ticket), [("booked",)])

    def book(self, haircut, finish):
        """Books the last time slot on the next day with haircuts. Returns the text of the receipt's
        QR code."""
        self.tap_label(haircut)
        today = self.clocks.now().astimezone(BEIJING).date().isoformat()
        tree = self.wait_kiosk(lambda tree: tree.ids("session.haircut-"), "the days")
        self.tap(next(one for one in tree.ids("session.haircut-") if one[-len(today):] > today))
        turn = self.wait_kiosk(lambda tree: tree.ids("turn."), "the times").ids("turn.")[-1]
        self.tap(turn, "session.book")
        code = self.submit_and_read()
        self.assertTrue(code.startswith("HTTP://127.0.0.1:%d/T/" % self.port), code)
        self.wait_synced()
        self.assertEqual(self.booked_time(code).strftime("turn.%H%M"), turn)
        self.keep_picture("booked")
        self.finish(finish)
        return code

    def booked_time(self, code):
        (at,), = self.rows("SELECT starts_at + turn_s FROM booking"
                           " WHERE ticket = ? AND state = 'booked'", ticket_of(code))
        return datetime.datetime.fromtimestamp(at, BEIJING)

    def change_the_booking(self, code, receipt, change_time):
        before = self.booked_time(code)
        self.browser.click(self.find_label(receipt))
        fold = PHONE + "?.querySelector('#change_time summary')"
        self.browser.wait("%s && %s.readyState === 'complete'" % (fold, PHONE))
        self.assertEqual(self.browser.value(fold + ".innerText").strip(), change_time)
        self.browser.value(fold + ".click()")
        self.keep_picture("change-time")
        self.browser.value(PHONE + ".querySelector('button[name=turn]').click()")
        self.wait_until(lambda: self.booked_time(code) < before, "the earlier time")
        self.browser.click("dialog button")
        self.assertIn(self.booked_time(code).strftime("%-H:%M"), self.read_phone("#phone-page"))

    def report(self, report, street_light, finish):
        orders = self.count_slips("orders")
        self.tap_label(report)
        self.tap_label(street_light)
        self.tap("place.street", "place.wutong-road", "place.station",
                 "field.what.flickers")
        code = self.submit_and_read()
        self.browser.click("#orders-tab")
        self.assertEqual(ticket_of(self.read_slip("orders", orders + 1)), ticket_of(code))
        self.keep_picture("work-order")
        self.browser.click("#receipts-tab")
        self.finish(finish)
        self.wait_synced()
        self.assertEqual(self.request_state(code), "filed")
        return code

    def request_state(self, code):
        rows = self.rows("SELECT state FROM report_request WHERE ticket = ?", ticket_of(code))
        return rows[0][0] if rows else None

    def check_in(self):
        self.begin_visit()
        count = "SELECT count(*) FROM report_presence"
        (before,), = self.rows(count)
        self.browser.click("#rider-cards .code")
        self.wait_until(lambda: self.rows(count) == [(before + 1,)], "the check-in at the hub")

    def handle_request(self, code, staff_page, requests, accept, done):
        self.open_staff_page(self.find_label(staff_page))
        self.keep_picture("staff")
        self.follow_label(requests)
        self.browser.follow("#results a[href*='%s']" % ticket_of(code))
        self.follow_label(accept)
        self.assertEqual(self.request_state(code), "taken")
        self.follow_label(done)
        self.browser.click("[name=note]")
        self.browser.type("灯泡换好了")
        self.browser.follow(".dock .primary")
        self.assertEqual(self.request_state(code), "done")

    def see_the_result(self):
        self.assertIn("灯泡换好了", self.read_phone("#receipts .phone-link"))
        self.begin_visit()
        self.browser.click("#receipts .paper")
        self.wait_kiosk(lambda tree: "灯泡换好了" in tree.text(), "what staff have done")

    def post_notice(self, staff_page, post, water, publish):
        """Posts a notice of a water cut on the staff web page, and returns that page's browser
        tab."""
        tab = self.open_staff_page(self.find_label(staff_page))
        self.follow_label(post)
        self.browser.click(self.find_label(water))
        for field, typed in (("day", TOMORROW[self.lang]), ("starts", "8:00"), ("ends", "16:00"),
                             ("place", "3号楼")):
            self.browser.run("document.querySelector('[name=\"f.outage_%s\"]').select()" % field)
            self.browser.type(typed)
        self.keep_picture("notice-form")
        button = "#editor [value=post]"
        self.assertIn(publish, self.browser.value("document.querySelector(%r).innerText" % button))
        self.browser.follow(button)
        self.browser.use_tab(self.demo_tab)
        self.wait_kiosk(lambda tree: WATER_CUT[self.lang] in tree.text(), "the notice")
        self.keep_picture("notice")
        return tab

    def follow_the_guide(self):
        """Performs the five tasks of the demo page's guide, and returns the browser tab of the
        staff web page."""
        errand, offline, haircut, problem, posting = self.read_guide()
        self.look_up_an_errand(*errand)
        self.check_nothing_is_left()
        self.book_without_a_network(*offline)
        self.check_nothing_is_left()
        self.change_the_booking(self.book(*haircut[:2]), *haircut[2:])
        self.check_nothing_is_left()
        self.handle_request(self.report(*problem[:3]), *problem[3:])
        self.check_nothing_is_left()
        staff_tab = self.post_notice(*posting)
        self.check_nothing_is_left()
        self.see_the_result()
        self.check_in()
        return staff_tab

    def test_the_five_things(self):
        self.start_demo()
        self.open_page()
        staff_tab = self.follow_the_guide()
        self.rename_a_tile()
        self.accept_as_the_repairer(self.report_by_poster(), staff_tab)
        self.hold_a_drill()
        self.take_an_alarm()
        self.set_off_the_smoke_detector()
        self.check_looks()

        self.stop_demo()
        self.browser.wait("!document.getElementById('gone').hidden")
        self.clocks.set(self.clocks.now() + datetime.timedelta(weeks=8))
        dated = "SELECT id, body FROM content WHERE kind IN ('notice', 'calendar') ORDER BY id"
        before = self.rows(dated)
        self.start_demo()
        self.assertNotEqual(self.rows(dated), before, "weeks later, the content is new")
        self.wait_kiosk(lambda tree: tree.has(NEW_NAME), "the renamed tile, weeks later")

    # ---- the rest of the page ----

    def rename_a_tile(self):
        self.open_staff_page("#staff-page")
        self.follow_label("改首页")
        self.browser.follow("[data-part='tile.rooms']")
        self.follow_label("改名")
        self.browser.click("#zh")
        self.browser.run("document.querySelector('#zh').select()")
        self.browser.type(NEW_NAME)
        self.browser.follow(".write button")
        self.browser.follow("[data-part=release]")
        self.browser.use_tab(self.demo_tab)
        self.begin_visit()
        self.wait_kiosk(lambda tree: tree.has(NEW_NAME), "the renamed tile")

    def report_by_poster(self):
        self.browser.click("#poster-press")
        for selector in ("a[href$='/street-light']", "[value=out]", "form > button.primary"):
            control = "%s?.querySelector(%s)" % (PHONE, json.dumps(selector))
            self.browser.wait("%s && %s.readyState === 'complete'" % (control, PHONE))
            self.keep_picture("poster")
            self.browser.value(control + ".click()")
        self.browser.wait(PHONE + "?.location.pathname.startsWith('/T/')")
        path = self.browser.value(PHONE + ".location.pathname")
        self.assertEqual(self.request_state(path), "filed")
        self.browser.click("dialog button")
        self.assertIn("梧桐里", self.read_phone("#station-page"))
        self.watch_the_television()
        return path

    def watch_the_television(self):
        before = set(self.browser.tabs())
        self.browser.click("#television-press")
        tab, = self.wait_until(lambda: set(self.browser.tabs()) - before, "the television's tab")
        self.browser.use_tab(tab)
        self.browser.wait("document.querySelector('.slide.shown')")
        self.assertIn("梧桐里", self.browser.value("document.querySelector('#head').innerText"))
        self.keep_picture("television")
        self.browser.use_tab(self.demo_tab)
        self.browser.ask("Target.closeTarget", targetId=tab)

    def accept_as_the_repairer(self, code, staff_tab):
        self.browser.use_tab(staff_tab)
        self.browser.open("%s/counter/matter/%s/transfer"
                          % (self.browser.value("location.origin"), ticket_of(code)))
        self.browser.click("[value^='job:']")
        self.browser.follow(".dock .primary")
        self.browser.use_tab(self.demo_tab)
        self.browser.click("#repairer-press")
        self.browser.wait(PHONE + "?.querySelector('.dock button')")
        self.keep_picture("repairer")
        self.browser.value(PHONE + ".querySelector('.dock button').click()")
        self.browser.wait(PHONE + "?.querySelector('[value=job_finish]')")
        accepted = "SELECT 1 FROM report_job WHERE ticket = ? AND state = 'accepted'"
        self.assertEqual(len(self.rows(accepted, ticket_of(code))), 1)
        self.browser.click("dialog button")

    def wait_for_messages(self, words):
        for way in ("robot", "call", "text"):
            self.browser.wait("[...document.querySelectorAll('#phone [data-way=%s]')]"
                              ".some(message => message.innerText.includes('%s'))" % (way, words))

    def take_by_link(self):
        """Takes charge of the alarm by the link on the simulated phone. Returns the name of the
        staff member who has taken it."""
        self.browser.click("#phone .alarm-link")
        self.browser.wait(PHONE + "?.querySelector('input[name=member]')")
        self.keep_picture("alarm-link")
        name = self.browser.value("""(() => {
            const choice = %s.querySelector("input[name=member]");
            choice.click();
            choice.form.querySelector("button").click();
            return choice.value; })()""" % PHONE)
        (name,), = self.rows("SELECT name FROM member WHERE id = ?", name)
        return name

    def hold_a_drill(self):
        staff_tab = self.open_staff_page("#drill")
        self.browser.follow("#drill button.full")
        self.browser.use_tab(self.demo_tab)
        self.wait_for_messages("这是演练")
        self.keep_picture("drill")
        name = self.take_by_link()
        self.browser.wait("document.querySelector('#phone').innerText.includes('演练通过')")
        self.browser.click("dialog button")
        self.browser.use_tab(staff_tab)
        self.browser.wait("document.querySelector('[data-link=drill].good')?.innerText"
                          ".includes('%s接了')" % name)
        self.browser.use_tab(self.demo_tab)
        # The clock is advanced, because the hub leaves a pause between two calls to one phone.
        self.clocks.set(self.clocks.now() + datetime.timedelta(seconds=70))

    def take_an_alarm(self):
        """Raises an alarm. The simulated phone gets a group chat message, a call and an SMS, and
        the link in the chat message is used to take charge of the alarm."""
        self.begin_visit()
        self.tap("nav.sos", "sos.call")
        self.wait_for_messages("紧急求助")
        self.keep_picture("alarm")
        name = self.take_by_link()
        self.wait_kiosk(lambda tree: name + "马上来" in tree.text(), "who is coming")
        self.browser.click("dialog button")

    def set_off_the_smoke_detector(self):
        self.browser.click("#smoke-press")
        self.browser.wait("[...document.querySelectorAll('#phone [data-way=robot]')]"
                          ".some(message => message.innerText.includes('烟感报警'))")
        self.keep_picture("smoke")

    def check_looks(self):
        """In both languages and at each size, nothing is cut off and axe-core finds no fault."""
        for lang, sampled in (("zh-CN", "laptop"), ("en", "phone")):
            self.assertEqual(self.browser.value("document.documentElement.lang"), lang)
            for name, size in SIZES.items():
                self.browser.resize(size)
                self.browser.wait("document.querySelector('#glass canvas').offsetWidth"
                                  " <= document.querySelector('#glass').offsetWidth")
                self.keep_picture("%s-%s" % (name, lang))
                self.assertEqual(self.browser.value(TOO_WIDE), [], (name, lang))
                if name == sampled or not IS_SAMPLE:
                    self.assertEqual(self.browser.find_axe_faults(preload=False), [], (name, lang))
            self.browser.click("#lang")

    def check_other_language(self):
        """Checks switching the demo page's language. The page then says how to switch the kiosk's
        language too, and a reload and a new tab keep the choice."""
        note = "document.getElementById('kiosk-lang')?.innerText"
        self.assertIsNone(self.browser.value(note))
        self.browser.click("#lang")
        self.assertIn("--lang zh", self.browser.value(note))
        self.assertIn("中文", self.browser.value(note))
        self.begin_visit()
        self.tap("中文")
        self.wait_kiosk(lambda tree: tree.lang == "zh", "Chinese")
        new_tab = self.browser.ask("Target.createTarget", url="about:blank")["targetId"]
        for tab in (self.demo_tab, new_tab):
            self.browser.use_tab(tab)
            self.browser.open(self.url)
            self.browser.wait_for("#lang")
            self.assertIn("试试这五件事", self.browser.text())
            self.assertIn("--lang zh", self.browser.value(note))

    def check_scan_on_a_phone(self):
        self.browser.resize(SIZES["phone"])
        self.browser.click("#rider-cards .code")
        self.browser.wait("""(box => box.top >= 0 && box.bottom <= innerHeight)(
            document.getElementById("glass").getBoundingClientRect())""")

    def read_staff_page(self, path):
        self.browser.open("%s/counter%s" % (self.browser.value("location.origin"), path))
        self.browser.wait("document.querySelector('main') && document.readyState === 'complete'")
        return self.browser.value("document.querySelector('main').innerText")

    def check_first_impression(self):
        """Checks that the demo's staff pages report no faults, apart from two warnings that are
        true: nobody has checked the recovery code, and no backup is on another machine."""
        self.open_staff_page("#staff-page")
        warnings = self.browser.value("""[...document.querySelectorAll("#health li")].map(
            row => row.textContent)""")
        self.assertRegex("\n".join(warnings), r"\ANobody has checked the recovery code.*\n"
                                              r"No recent backup is on another machine.*\Z")
        for path, words, fault in (("", "Hall kiosk", "broken|Make the poster"),
                                   ("/requests", "12345", None),
                                   ("/figures", "Dashboard", "Incomplete"),
                                   ("/alarm_chain", "OK", "Failed|Untested|needs? attention"),
                                   ("/ledger/rota", "Mr Li", "Nobody"),
                                   ("/ledger/care", "Weekly visit", "No visits due"),
                                   ("/ledger/concerns", "Public results", "Not written"),
                                   ("/requests", "Only one gate", None),
                                   ("/ledger/matching/jobs", "yuan", None),
                                   ("/ledger/people", "Next page", None)):
            text = self.read_staff_page(path)
            self.assertIn(words, text)
            self.assertNotRegex(text, "|".join(filter(None, (fault, "[\u4e00-\u9fff]"))))
        for size in (LAPTOP, SIZES["tablet"]):
            self.browser.resize(size)
            self.assertFalse(self.browser.value(NOTE_COVERS_PAGER), size)
        self.browser.use_tab(self.demo_tab)

    def test_the_guide_and_every_sample_work_in_english_on_a_holiday_night(self):
        self.clocks.set(HOLIDAY_NIGHT)
        self.start_demo("--lang", "en")
        self.open_page()
        self.assertEqual(self.tree.lang, "en")
        self.assertIn("Five things to try", self.browser.text())
        self.check_first_impression()
        self.wait_for_the_idle_screen()
        self.follow_the_guide()
        for role in ("greeter", "officer", "head"):
            badge = "#badges [data-role=%s] " % role
            pin = self.browser.value("document.querySelector(%s).innerText"
                                     % json.dumps(badge + ".pin"))
            self.begin_visit()
            self.browser.click(badge + ".code")
            self.tap(*("key." + digit for digit in pin))
            self.wait_screen("desk")
            self.open_staff_page(badge + ".sign-in")
            self.assertEqual(self.browser.value("document.documentElement.lang"), "en")
            self.assertEqual(self.rows("SELECT role FROM member WHERE id = ?", self.browser.value(
                "document.body.dataset.member")), [(role,)])
            self.browser.use_tab(self.demo_tab)
        for group, screen in (("items", "thing"), ("earlier-receipts", "ticket")):
            count = self.browser.value("document.querySelectorAll('#%s li').length" % group)
            self.assertGreater(count, 0)
            for number in range(1, count + 1):
                self.begin_visit()
                self.browser.click("#%s li:nth-child(%d) .code" % (group, number))
                self.wait_screen(screen)
        self.check_other_language()
        self.check_scan_on_a_phone()


if __name__ == "__main__":
    ending.main()
