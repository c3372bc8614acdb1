"""What is typed into a page arrives, or stays on the screen.

A plain client finds the pages of phones and of the desk that have a text box. For each button that
sends, a real browser opens the page, types a marker into every box of every form on it, adds a
photo and presses that button. Each marker must then be in an accepted op, or still be on the
screen. At the desk it may also come back with its page, as a draft. In the end the manager opens
the requests, and must find the residents' markers there.

Loading a page is the main cost, so a button is pressed once for each set of boxes beside it.
A press at the desk may end a request or use up a form. What that takes away from later pages is
tried in another round, at a new station with the same records.
"""

import collections
import contextlib
import itertools
import json
import os
import pathlib
import re
import sys

import ending
from pages import Browser
from sampling import IS_SAMPLE
from stage import Stage, StageTest, wait_until

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "privacy"))
from others import PARTNER, Others, find_form  # noqa: E402
from reader import Reader, Walk, part_of  # noqa: E402
from station import Station  # noqa: E402
from test_markers import ISOLATED, OPEN  # noqa: E402
from writer import NOT_SENT, Writer, has_text, list_forms  # noqa: E402

SCRIPT = pathlib.Path(__file__).with_name("fill.js").read_text("utf-8")
PHOTO = "a-kept-photo"
# A sample run tests every STRIDE-th page, starting at an offset taken from YIZHAN_TURN. No stride
# is a multiple of five, because CI runs this test only at every fifth value of YIZHAN_TURN, and
# some pages would never be tested.
DESK_STRIDE, PHONE_STRIDE = (19, 7) if IS_SAMPLE else (1, 1)
ROUNDS_MAX = 8
ADDED = re.compile("您补的话收到了|改好了|补上了|记下了，工作人员核对后才改")
TURN = int(os.environ.get("YIZHAN_TURN", "0"))
# Matches the pages for a messaging channel's seventy templates and limits. They all use the same
# form, so only one of them is tested.
CHANNEL_SETTING = re.compile(r"^/counter/ledger/messages/channels/[^/]+/")
# Matches the phone pages of single events and wishes. Up to ENTRIES_MAX of them are visited,
# because each has its own form, and many have none.
ENTRY, ENTRIES_MAX = re.compile(r"^/S/demo/(activities|walls)/[^?]*(?<!\.ics)$"), 200


def stores_photo(op):
    """An event's photos have no op kind of their own. They are part of the event's record."""
    is_photo = (json.loads(op["body"]).get("photo") is True if op["kind"] == "recap"
                else "photo" in op["kind"] and op["kind"] != "photo_remove")
    return is_photo and op["is_accepted"] and bool(op["box"])


class ThriftyBrowser(Browser):
    """Chromium with the feature RenderDocument disabled, so that it reuses its frame from one page
    to the next. That saves a third of the time."""

    def command(self, is_whole):
        return [option + ",RenderDocument" if option.startswith("--disable-features=") else option
                for option in super().command(is_whole)]


class InputTest(StageTest):
    def open_station(self, stage):
        self.station = station = Station(stage)
        self.log, self.markers = station.log, station.markers
        self.manager = Reader(station, "manager", station.badge + "\n " + station.pin)
        self.staff = Writer(self.manager)

    def setUp(self):
        self.open_station(self.stage)
        self.browser = ThriftyBrowser((390, 844), os.path.join(self.stage.folder, "chromium.log"))
        self.addCleanup(self.browser.close)
        self.browser.ask("Page.enable")
        self.browser.ask("Network.enable")
        self.browser.ask("Page.addScriptToEvaluateOnNewDocument", source=SCRIPT)
        self.clients, self.findings, self.counts = itertools.count(), set(), collections.Counter()
        self.arrived, self.pressed, self.boxes = [], set(), set()

    # ---- one press ----

    def change_address(self):
        """Makes the following HTTP requests claim to come from a new client address, so that no
        rate limit applies."""
        self.browser.ask("Network.setExtraHTTPHeaders",
                         headers={"X-Forwarded-For": "phone-%d" % next(self.clients)})

    def settle(self, what):
        def is_settled():
            # A RuntimeError means that the browser has already left the page.
            with contextlib.suppress(RuntimeError):
                return self.browser.run("window.tester?.settle()")
        wait_until(is_settled, what)

    def open(self, path):
        self.counts["pages opened"] += 1
        self.change_address()
        self.browser.value("window.isBusy = true")
        self.browser.ask("Page.navigate", url=self.station.hub.url + path)
        self.settle(path)

    def is_untouched(self, path):
        return self.browser.value("!tester.isUsed && location.pathname + location.search") == path

    def list_buttons(self):
        names = self.browser.run("[...tester.listButtons().keys()]")
        return [name for name in names if not NOT_SENT.search(name.split()[0])
                and not name.endswith("-cancel")]

    def press(self, button):
        self.change_address()
        is_there = self.browser.run("tester.press(%s)" % json.dumps(button))
        self.settle("the answer to " + button)
        return is_there

    def prepare(self, path, prelude):
        """Opens the page, calls `prelude` if given, and picks a value for each choice. Returns the
        name and type of each text box."""
        if not self.is_untouched(path):
            self.open(path)
        if prelude:
            prelude()
            self.browser.run("tester.keepsPlace = true")
        return self.browser.run("tester.choose(); tester.choose();"
                                "tester.listBoxes().map(one => [tester.nameBox(one), one.type])")

    def fill(self, path, boxes):
        """Types a unique marker text into each box. Returns the boxes' names by their markers."""
        typed = {self.markers.new(name.split()[0], path, kind == "tel" or "phone " in name): name
                 for name, kind in boxes}
        self.browser.run("tester.type(%s); tester.choose()" % json.dumps(list(typed)))
        return {**typed, **({PHOTO: "the photo"} if self.browser.run("tester.addPhoto()") else {})}

    def list_missing(self, typed, first_op):
        screen = re.sub(r"(?<=\d)\s(?=\d{4})", "", self.browser.run("tester.read()"))
        self.log.catch_up()
        has_photo = any(map(stores_photo, self.log.ops[first_op:]))
        return [text for text in typed if text not in screen
                and not (has_photo if text == PHOTO else self.markers[text].is_stored)]

    def try_button(self, path, button, boxes):
        """Fills in the form and presses the button. Returns False if an earlier press has removed
        the button or the boxes."""
        self.log.catch_up()
        typed, first_op = self.fill(path, boxes), len(self.log.ops)
        address = self.browser.value("location.pathname + location.search")
        others = self.browser.run("tester.listOthers(%s)" % json.dumps(button))
        if not typed or not self.press(button):
            return False
        missing = self.list_missing(typed, first_op)
        if any(op["kind"] == "add_words" and op["is_accepted"] for op in self.log.ops[first_op:]):
            self.counts["additions"] += 1
            if path.startswith("/T/") and not ADDED.search(self.browser.text()):
                self.findings.add("%s: she cannot see that her words have arrived" % path[:13])
        if missing:
            if not self.is_untouched(address):
                self.open(address)
            # A button that closes the resident's request also removes the page's other forms, so
            # text typed into those may be lost.
            gone = set(others) - set(self.browser.run("tester.listOthers('')"))
            missing = [text for text in missing if typed[text] not in gone]
        if missing and path.startswith("/counter"):
            missing = self.list_missing(missing, first_op)
        self.counts["presses"] += 1
        self.boxes.update((self.name_place(path), name) for name in typed.values())
        self.counts["markers"] += len(typed)
        self.arrived += [self.markers[text] for text in typed
                         if text != PHOTO and self.markers[text].is_stored]
        for text in missing:
            finding = "%s: %s is lost by the button %s" % (path[:80], typed[text], button)
            print(finding, flush=True)
            self.findings.add(finding)
        return True

    def name_place(self, path):
        """Returns a name for the page's area of the site. Each form for phones and each ledger is
        an area of its own, but a single record is not."""
        if not path.startswith("/counter"):
            return "/T" if path.startswith("/T/") else path
        steps = path.partition("?")[0].split("/")
        return self.staff.walk.blur("/".join(steps[:5])), "?open=" in path

    def try_page(self, path, prelude=None):
        """Fills in the page's text boxes and presses each button that has not been tried yet.
        Returns the buttons that could not be tried, because an earlier press removed them or
        changed their boxes."""
        boxes, left = self.prepare(path, prelude), []
        if not boxes and not self.browser.value("!!document.querySelector('.photo-field')"):
            return left
        beside = self.name_place(path), bool(prelude), frozenset(name for name, _ in boxes)
        new = [button for button in self.list_buttons() if (beside, button) not in self.pressed]
        for i, button in enumerate(new):
            now = self.prepare(path, prelude) if i else boxes
            # A page for phones is not retried in a later round, so it is tried with the boxes that
            # it has now.
            is_ready = now == boxes or not path.startswith("/counter")
            if is_ready and self.try_button(path, button, now):
                self.pressed.add((beside, button))
            else:
                left.append(button)
        self.browser.run("sessionStorage.clear(); tester.isUsed = true")
        return left

    def judge(self, least):
        print(dict(self.counts), "sets of boxes:", len({beside for beside, _ in self.pressed}),
              "boxes:", len(self.boxes), "arrived:", len(self.arrived))
        self.assertEqual(len(self.findings), 0, "\n" + "\n".join(sorted(self.findings)))
        self.assertGreaterEqual(len(self.arrived), least)

    # ---- finding the pages ----

    def name_forms(self, page):
        """Returns a key that is equal for pages whose forms the same code has made, or None if the
        forms have no text box."""
        forms = [form for form in list_forms(page) if part_of(form) != "-filter"]
        if not any(map(has_text, forms)):
            return None
        if CHANNEL_SETTING.search(page.path):
            return tuple((one["tag"], one.get("type"), one.get("inputmode"))
                         for form in forms for one in form.controls)
        return frozenset(map(self.staff.key, forms))

    def find_pages(self, reader, *starts):
        """Returns one page for each key that name_forms gives, with that key. It leaves out a form
        that is opened on top of itself, because the two copies share one draft."""
        walk, pages = Walk(self.station, *starts), {}
        for path in walk:
            page = reader.get(path)
            walk.add_links(page, lambda link, _: ENTRIES_MAX if ENTRY.search(link) else 1)
            key = self.name_forms(page)
            is_twice = "/enter/" in path.partition("?open=")[0] and "?open=" in path
            if key and key not in pages.values() and not is_twice:
                pages[path] = key
        return pages

    def send_bare(self):
        self.browser.run("tester.givesNumbers = false; tester.choose(); tester.choose()")
        self.press(self.list_buttons()[-1])

    def try_joining(self, path):
        """Tests the report form at `path` when a neighbour has already reported the same problem.
        The text is typed only after the page has offered to join that report."""
        self.open(path)
        self.send_bare()
        if self.browser.value("location.pathname.startsWith('/T/')"):
            self.open(path)
            self.send_bare()
        if self.browser.value("!!document.getElementById('alike')"):
            self.counts["offers to join"] += 1
            self.try_page(path, self.send_bare)

    def try_an_added_child(self, session):
        """Books the session, adds a second child, and tests the booking's page, which then has two
        forms whose text boxes have the same names."""
        self.fill(session, self.prepare(session, None))
        self.press(self.list_buttons()[-1])
        slip = self.browser.value("location.pathname")
        self.open(slip)
        self.press("/T rebook seats *")
        self.open(slip)
        self.assertLessEqual({"/T entrust child", "/T rename children"}, set(self.list_buttons()))
        self.try_page(slip)

    def check_readers(self):
        pages = {}
        for marker in self.arrived:
            ticket = marker.op["ticket"]
            if marker.op["kind"] in ("file", "add_words"):
                if ticket not in pages:
                    self.staff.make_moves(self.manager.get("/counter/matter/" + ticket), "take")
                    pages[ticket] = self.manager.look("/counter/matter/" + ticket)
                if marker.text not in self.manager.saw:
                    self.findings.add("%s: the manager cannot read %s"
                                      % (marker.place, marker.name))

    # ---- the walks ----

    def test_phones(self):
        resident = Writer(Reader(self.station, "the slip's holder"))
        self.staff.fill("/counter/ledger/walls/wish-wall?open=walls/wish-wall/new/words")
        pages = list(self.find_pages(resident.reader, "/S/demo", "/R/demo"))
        self.counts["pages"] = len(pages)
        for part in "/activities/", "/walls/":
            self.assertTrue(any(part in path for path in pages), part)
        reports = [path for path in pages if path.startswith("/R/")]
        for path in reports[1:2] if IS_SAMPLE else reports:
            self.try_joining(path)
        for path in pages[TURN % PHONE_STRIDE::PHONE_STRIDE]:
            self.assertEqual(self.try_page(path), [], path)
        self.assertGreater(self.counts["offers to join"], 0)
        self.try_an_added_child(next(path for path in pages if "/half-past-four." in path))

        resident.crawl(*pages)
        slips = sorted(path.partition("?")[0] for path in resident.reader.visited
                       if "new=1" in path)
        requests = [path for path in slips if path[3:13] in self.log.list_tickets("file")]
        for path in requests[:2]:
            self.staff.settle(path[3:13], "done")
        by_moves = {}
        for path in slips:
            forms = list_forms(resident.reader.get(path))
            moves = [(form.fields.get("move"), form.buttons) for form in forms]
            by_moves.setdefault(str(moves), path)
        for path in by_moves.values():
            self.try_page(path)
        self.assertGreater(self.counts["additions"], 0)
        self.check_readers()
        self.judge(10)

    def test_a_party(self):
        """Checks that the flat's address, which the heating form asks for as free text, reaches the
        outside repairer to whom the request is passed."""
        others = Others(self, self.staff)
        page = self.manager.get("/counter/new/request/property")
        self.staff.send(page, find_form(page, "f.a.flat"), **{"f.a.what": "heating"})
        self.log.catch_up()
        ticket = self.log.list_tickets("file")[-1]
        party, link = others.pass_on(ticket, "a party")
        page = others.open_matter(ticket)
        form = next(form for form in page.forms if form.fields.get("to") == ["partner." + PARTNER])
        self.manager.press(page, form, result="yes")
        shown = {marker.field for marker in others.look_at_contact(party, link).markers}
        if "f.a.flat" not in shown:
            self.findings.add("the party does not get the flat")
        self.assertNotIn("f.addition", shown)
        self.try_page(link)
        self.judge(1)

    def list_requests(self):
        return ["/counter/matter/" + row["ticket"] for row in self.station.hub.rows(
            "SELECT ticket FROM request WHERE %s ORDER BY op" % OPEN)]

    def try_desk(self, pages):
        """Signs in and tests these staff pages. Returns those that could not be tested completely,
        and need another round at a fresh station."""
        self.open("/counter")
        self.browser.run("badge.value = %s; pin.value = %s; pin.form.submit()"
                         % (json.dumps(self.station.badge), json.dumps(self.station.pin)))
        self.browser.wait_for("body.staff")
        self.counts["rounds"] += 1
        return {path: key for path, key in pages.items()
                if self.name_forms(self.manager.get(path)) != key or self.try_page(path)}

    def test_the_desk(self):
        self.browser.resize((1366, 768))
        requests = self.list_requests()
        found = list(self.find_pages(self.manager, *requests, *self.manager.list_starts()).items())
        # The order is reversed, because the buttons on a request's main page make its other pages
        # disappear.
        chosen = found[::-1][TURN % DESK_STRIDE::DESK_STRIDE]
        self.counts["pages"] = len(chosen)
        left = self.try_desk(dict(chosen))
        while left and self.counts["rounds"] < ROUNDS_MAX:
            self.browser.clear_cookies()
            self.station.hub.stop()
            self.open_station(self.enterContext(Stage(self.begins)))
            # Some requests get different ticket numbers at each fresh station, so the paths of the
            # remaining pages are translated.
            before, requests = requests, self.list_requests()
            renamed = dict(zip(before, requests))
            left = self.try_desk({renamed.get(path, path): key for path, key in left.items()})
        self.judge(0 if IS_SAMPLE else 80)
        self.assertEqual(list(left), [], "these pages could not be tried whole")


if __name__ == "__main__":
    if "YIZHAN_ISOLATED" not in os.environ:
        command = [*ISOLATED, sys.executable, "-B", *sys.argv]
        os.execvp(command[0], command)
    ending.main()
