"""Every text that anybody types is personal, unless rules.py says that it is published.

The test types a marker into each text field of the real hub's pages, of its API and of a real
kiosk. It finds the fields by itself. It then looks for the markers in all files, as each reader who
must not see them, and again after their records were erased. Each finding is one line:

    RULE: KIND FIELD (the op's member), typed at PLACE: where it was found

KIND is the kind of op, and FIELD is the name of the field in the form. The rules are:

    not covered   A form, a text box or a kind of op got no marker. Give it a row in ops.txt that
                  makes its form reachable, or a way in kiosk_forms.py.
    plain         The marker is in a file of the hub or the kiosk.
    shown         A role that may not read it got it.
    spoken        The kiosk's loudspeaker said it. Only an ordinary request's replies may be heard.
    unread        The manager could not read it, so its absence elsewhere proves nothing.
    kept          It is still there after its record has ended and two years have passed.
"""

import base64
import collections
import fnmatch
import json
import os
import pathlib
import re
import sys
import unittest

import ending
import hall_television
import markers
import rules
from api_forms import System
from kiosk_forms import Typist, list_text_boxes, type_at_kiosk
from op_log import list_kinds, read_examples
from others import Others
from reader import Reader
from stage import StageTest, wait_until
from station import Station
from waiting import is_for_every_clerk
from writer import Writer

DAY_S = 86400
PC_LOAN = "/counter/shelf?code=POWR0020"
OPEN = "coalesce(closed_at, 0) = 0"
# More days than any record is kept after it is closed.
LATER_DAYS = 800
# Matches a row of ops.txt that has a free text (written ~ and a letter) or a phone number. ~i
# stands for an id, and does not count.
HAS_TEXT = re.compile(r"~[^i]|'phone'")
# A command prefix that runs the test in a network namespace with nothing but loopback, because the
# hub is given accounts at messaging providers.
ISOLATED = ["unshare", "--map-root-user", "--net", "--mount", "sh", "-c",
            "mkdir -p /tmp/.X11-unix && mount -t tmpfs none /tmp/.X11-unix && ip link set lo up &&"
            ' YIZHAN_ISOLATED=1 exec "$@"', "-"]


def is_published(marker):
    members = rules.PUBLISHED.get(marker.op["kind"], "").split() if marker.op else ()
    return not marker.is_sealed and marker.member.partition(".")[0] in members


def matches(name, patterns):
    return any(fnmatch.fnmatchcase(name, pattern) for pattern in patterns)


def name_page(reader, paths):
    return "%s at %s" % (reader.role, min(paths, key=len))


class FindingTest(unittest.TestCase):
    def test_every_way_to_write_a_marker(self):
        made = markers.Markers()
        for text in (made.new("name", ""), made.new("phone", "", is_phone=True)):
            ways = [text.upper().encode(), "".join("\\u%04X" % ord(c) for c in text).encode()]
            for before in ("", "王", "王a", "王ab"):
                data = json.dumps(before + text + "。").encode()
                ways += [data, data.hex().encode(), data.hex().upper().encode(),
                         base64.b64encode(data), base64.urlsafe_b64encode(data[:-7]).rstrip(b"=")]
            for way in ways:
                self.assertEqual(markers.find(b"\xff\0" + way + b"\0"), {text}, way)
        self.assertEqual(markers.find(b"199 5507 0001"), {"19955070001"})


class MarkerTest(StageTest):
    def setUp(self):
        self.station = station = Station(self.stage)
        self.hub, self.log, self.markers = station.hub, station.log, station.markers
        self.manager = Reader(station, "manager")
        self.writer = Writer(self.manager)
        self.resident = Writer(Reader(station, "the slip's holder"))
        self.system = System(station, "manager", station.add_key("city", "read,personal,file,move"))
        self.typist = Typist(station)
        self.others = Others(self, self.writer)
        self.findings = collections.defaultdict(set)

    def report(self, rule, marker, where):
        if not is_published(marker):
            self.findings[rule, marker.name, marker.member].add((marker.place, where))

    def list_tickets(self, where="1"):
        return [row["ticket"] for row in self.hub.rows(
            "SELECT ticket FROM request WHERE %s ORDER BY op" % where)]

    # ---- typing ----

    def type_on_phones(self):
        """Fills in the residents' phone forms with markers. Returns the paths of the new tickets'
        pages, those from the kiosk too, each with its signed token."""
        poster = self.hub.rows("SELECT id FROM poster WHERE revoked_at = 0")[0]["id"]
        sheet = self.manager.get("/counter/ledger/posters/sheet/" + poster)
        link = next(one["href"] for one in sheet.anchors if one.get("id") == "poster-link")
        self.public = ["/S/demo", "/R/" + re.split("(?i)/R/", link)[1]]
        self.resident.crawl(*self.public)
        slips = [path.partition("?")[0] for path in self.resident.reader.visited if "new=1" in path]
        return ["/T/" + code.partition("/T/")[2] for code in self.typist.slips] + sorted(slips)

    def answer_settled_requests(self):
        """Staff finish two requests. Their residents read the result on the phone and at the kiosk;
        one rates it badly, and the other reopens her request. Some staff forms appear only after
        that."""
        resident = self.resident.reader
        answers = ({"move": "confirm", "rating": "1"}, {"move": "reopen", "why": "1"})
        for path, code, answer in zip(self.slips, self.typist.slips, answers):
            ticket = path[3:13]
            self.assertTrue(self.writer.settle(ticket, "done"))
            page = resident.get(path)
            results = [one.text for one in page.markers if one.name == "done note"]
            self.assertTrue(results, "the slip's page does not show the result")
            self.typist.read_slip(code, results)
            resident.press(page, next(form for form in page.forms if form.buttons), **answer)
            self.writer.work_on(ticket)

    def remove_a_proposal(self):
        """Posts a request on the public board of small works, and removes the entry with a marker
        as the reason. That reason can be read only for an entry that came from a request."""
        wall = "/counter/ledger/walls/works-wall"
        self.writer.fill("/counter/new/request/small-works")
        ticket = self.list_tickets()[-1]
        self.writer.make_moves(self.manager.get("/counter/matter/" + ticket), "take")
        proposal = next(link for link, _ in self.manager.get(wall).leads if link.endswith(ticket))
        self.writer.fill(proposal + "/words/write")
        posting = [op["id"] for op in self.log.ops if op["kind"] == "post"][-1]
        for entry in ("words", "remove"):
            self.writer.fill("%s/%s/%s/write" % (wall, posting, entry))

    def lend_at_the_pc(self):
        """Lends a power bank on the staff web page. This is done early in the test, because the
        borrower's phone number can be read only once the loan is overdue."""
        self.manager.sign_in(self.station.badge + "\n " + self.station.pin)
        page = self.manager.get(PC_LOAN)
        self.writer.send(page, next(form for form in page.forms if "phone" in form.fields))

    def stop_a_card(self):
        """Blocks a card by its phone number. The hub accepts only a number that has a card, so this
        form gets the existing marker instead of a new one."""
        phone, = (one.text for one in self.markers.values() if one.name.startswith("card "))
        page = self.manager.get("/counter/ledger/cards/stop")
        self.writer.send(page, next(form for form in page.forms if "f.phone" in form.fields),
                         **{"f.phone": phone})

    def cancel_a_booked_session(self):
        """Cancels a session that has a booking, because staff are shown a booking's phone number
        only when its holder has to be phoned."""
        self.log.catch_up()
        tickets = {one.op["ticket"] for one in self.markers.values()
                   if one.op and one.name == "book phone"}
        rows = self.hub.rows("SELECT ticket, session FROM booking WHERE state = 'booked'"
                             " ORDER BY starts_at DESC")
        form = next(one for one in self.manager.get("/counter/search").forms if "find" in one.typed)
        for row in [row for row in rows if row["ticket"] in tickets][:1]:
            self.manager.submit(type(form)("/counter/session", "POST", False),
                                {"token": form.fields["token"][0], "session": row["session"],
                                 "move": "session_off", "why": "1"})

    def book_a_child_for_today(self):
        """Books a child into the earliest booked session of the after-school class. The automatic
        form filling books a later day, on which the child cannot be checked in yet."""
        session = self.hub.rows("SELECT session FROM booking WHERE programme = 'half-past-four'"
                                " ORDER BY op")[0]["session"]
        page = self.manager.get("/counter/new/book/half-past-four?session=" + session)
        self.writer.send(page, next(form for form in page.forms if "f.collector" in form.fields),
                         **{"f.session": session})

    def paste_sign_ups(self):
        """Pastes a list of two sign-ups into a session's page. The first line is booked as the hub
        parsed it, and the second as staff have retyped it."""
        def find_form(page):
            return next(form for form in page.forms if "/signups/" in form.action)

        lists = (self.manager.get(link) for link, _ in self.manager.get("/counter/sessions").leads
                 if "/participants/" in link and "/half-past-four." not in link)
        link = [link for page in lists for link, _ in page.leads if "/signups/" in link][-1]
        box = self.manager.get(link)
        form = find_form(box)
        self.writer.sent.add(self.writer.key(form))
        typed = {name: self.markers.new(name, link, name.endswith("phone"))
                 for name in ("text", "1.phone", "2.name", "2.phone", "2.remark")}
        preview = self.manager.press(box, form, move="read", text="1. %s\n2. ?" % typed["text"])
        form = find_form(preview)
        self.manager.press(preview, form, **{
            "move": "book", "consent": "1", "1.name": form.shown["1.name"], "1.party": "1",
            "2.party": "1", "1.do": "take", "2.do": "take",
            **{name: text for name, text in typed.items() if name != "text"}})
        self.log.catch_up()
        self.assertEqual([name for name, text in typed.items() if not self.markers[text].is_stored],
                         [])
        self.manager.get(link.replace("/signups/", "/participants/"))

    def type_everywhere(self):
        self.lend_at_the_pc()
        type_at_kiosk(self.typist)
        self.stage.clocks.pass_s(DAY_S)  # The class that was booked is about to begin.
        self.manager.sign_in(self.station.badge + "\n " + self.station.pin)
        self.slips = self.type_on_phones()
        self.system.write()
        for row in self.hub.rows("SELECT id FROM content WHERE kind = 'request'"):
            self.writer.visit("/counter/new/request/" + row["id"])
        self.answer_settled_requests()
        for ticket in self.list_tickets(OPEN)[::-1]:
            self.writer.work_on(ticket)
        self.writer.fill("/counter/new/request/small-works")
        self.writer.follow_jobs(self.list_tickets()[-1])
        self.remove_a_proposal()
        self.book_a_child_for_today()
        # The names of those who may collect a child are shown once the child is there.
        self.writer.make_moves(self.manager.get("/counter/guests"), "check_in")
        self.paste_sign_ups()
        self.writer.crawl(*self.manager.list_starts())
        self.cancel_a_booked_session()
        self.others.type(self.public[1] + "/street-light")
        self.typist.sync()
        # The kiosk reports its searches without a result only after the visit has ended, so the
        # test waits for that report.
        self.hub.wait_report("use", what="missed")
        self.log.catch_up()

    def check_coverage(self):
        def miss(what, why):
            self.findings["not covered", what, ""].add(("", why))

        writers = (self.writer, self.resident, *self.others.writers)
        for (_, field), typed in (item for one in writers for item in one.fields.items()):
            is_exempt = matches(typed[0].place + " " + field, rules.NOT_STORED)
            if not is_exempt and not any(one.is_stored for one in typed):
                miss("the field " + field, "no op came of the form at " + typed[0].place)
        for marker in self.markers.values():
            if marker.place.startswith("the kiosk") and not marker.is_stored:
                miss("the text box " + marker.field, "no op came of " + marker.place)
        for box in list_text_boxes() - rules.PUBLISHED_BOXES:
            if not any(one == box or box.endswith(".") and one.startswith(box)
                       for one in self.typist.boxes):
                miss("the text box " + box, "type_at_kiosk does not reach it")
        # Checks that every kind of op with a text was made. A kind that was made here has had a
        # marker in every field of its form.
        made, examples = {op["kind"] for op in self.log.ops if op["is_accepted"]}, read_examples()
        kinds = list_kinds()
        self.assertLessEqual(made, set(kinds))
        for kind in set(kinds) - made:
            has_text = kind not in examples or HAS_TEXT.search("\n".join(examples[kind]))
            # Two kinds are exempt: "edit" changes only public content, and only a kiosk of release
            # 0.8 sends "search_miss".
            if has_text and kind not in ("edit", "search_miss"):
                miss("the op " + kind, "it was never made, and ops.txt has a text for it or no row")
        marked = {one.op["kind"] for one in self.markers.values() if one.op}
        print("%d markers in %d kinds of op; %d more kinds were made without a text field, and %d"
              " were judged by ops.txt" % (len(self.markers), len(marked), len(made - marked),
                                           len(set(kinds) - made)))

    # ---- looking ----

    def search_files(self, rule):
        backup = os.path.join(self.stage.folder, "backup-%d.db" % self.log.last)
        self.hub.ctl("backup", backup + ".sealed")
        self.hub.ctl("unseal", backup + ".sealed", backup)
        names = []
        for name, data in markers.read_files(self.stage.folder):
            names.append(name)
            # The printer's file stands for paper, which the visitor takes along.
            for marker in self.markers.found_in(data) if not name.endswith(".slips") else ():
                self.report(rule, marker, name)
        os.remove(backup)
        os.remove(backup + ".sealed")
        self.assertLessEqual({"hub1.db", "hub1.db.journal", "kiosk1/kiosk.db"}, set(names))

    def read_as_manager(self, reader):
        loans = ["/counter/ledger/loans/" + ticket for ticket in self.log.list_tickets("lend")]
        requests = ["/counter/matter/" + ticket for ticket in self.list_tickets()]
        slips = ["/counter/slip/" + ticket for ticket in self.log.list_tickets("book")]
        return reader.survey(*requests, *loans, *slips, *self.list_telling())

    def list_telling(self):
        """Returns, for each field, up to four paths of pages that have shown its marker to the
        manager."""
        paths = collections.defaultdict(set)
        for text, where in self.manager.saw.items():
            marker = self.markers[text]
            paths[marker.name, self.is_confidential(marker)] |= {
                path for path in where if path in self.manager.visited and "tab=" not in path}
        return sorted({path for some in paths.values() for path in sorted(some, key=len)[:4]})

    def is_confidential(self, marker):
        return bool(marker.op) and self.station.is_confidential(marker.op["ticket"])

    def may_read(self, reader, marker):
        if reader.role in rules.CLERKS and marker.op:
            # The ticket is looked up by the op, because the op of a wish or of a building
            # representative's report files a request without naming its ticket.
            filed = self.hub.rows("SELECT ticket FROM request WHERE op = ?", marker.op["n"])
            if is_for_every_clerk(self.hub.rows, (filed[0] if filed else marker.op)["ticket"]):
                return True
        return matches(marker.name, rules.MAY_READ[reader.role])

    def is_waiting_request(self, path):
        found = re.match(r"/counter/(?:matter|slip)/(\w+)", path)
        return found and is_for_every_clerk(self.hub.rows, found[1])

    def read_as_outsiders(self):
        visitor = Reader(self.station, "a visitor")
        holder = Reader(self.station, "the slip's holder")
        visitor.survey(*self.public, *("/T/" + row["number"] for row in self.hub.rows(
            "SELECT number FROM ticket")))
        for path in self.slips:
            holder.get(path)
        return [visitor, holder, self.read_as_television()]

    def read_as_television(self):
        station = self.public[0].removeprefix("/S/")
        manager = Reader(self.station, "manager", self.manager.hired)
        path = hall_television.find_path(hall_television.issue(self.hub, manager, station))
        television = Reader(self.station, "the hall's television")
        television.port = hall_television.find_port(self.hub)
        for rest in "", "?lang=en", "/news", "/news?lang=en":
            self.assertIn(b"now live", television.get(path + rest).body)
        return television

    def check_readers(self):
        station = self.station
        self.read_as_manager(self.manager)
        read = {*self.manager.saw, *self.system.read().saw}
        by_name = collections.defaultdict(list)
        for marker in self.markers.values():
            if marker.is_stored and not matches(marker.name, rules.NEVER_SHOWN):
                by_name[marker.name].append(marker)
        for some in by_name.values():
            if not any(marker.text in read for marker in some):
                self.report("unread", some[0], "no page")
        readers = self.read_as_outsiders() + self.others.read(*self.list_telling())
        readers.append(System(station, "a system without the right personal",
                              station.add_key("estate", "read,sessions")).read())
        for role, hired in (("a greeter", station.hire("greeter")),
                            ("an officer of no grid", station.hire("officer")),
                            ("another station's manager", station.hire("head", "riverside"))):
            readers.append(Reader(station, role, hired).survey(*self.list_telling()))
        for reader in readers:
            for text, paths in reader.saw.items():
                marker = self.markers[text]
                may_read = self.may_read(reader, marker)
                if reader.role.startswith("another") and matches(marker.name, rules.TRANSFERRED):
                    paths = [path for path in paths
                             if not matches(path.partition("?")[0], rules.TRANSFER_PAGES)]
                    may_read = not paths
                elif (not may_read and reader.role in rules.CLERKS
                      and matches(marker.name, rules.COPIED_INTO_REQUESTS)):
                    # Desk staff may see this contact on a request that waits to be taken, and so
                    # also in search results that list that request.
                    if any(map(self.is_waiting_request, paths)):
                        paths = [path for path in paths if not self.is_waiting_request(path)
                                 and not path.startswith("/counter/search?")]
                    may_read = not paths
                if self.is_confidential(marker) or not may_read:
                    self.report("shown", marker, name_page(reader, paths))

    def check_speech(self):
        self.others.reply(self.slips[2][3:13])  # This is the slip of the confidential request.
        self.log.catch_up()
        self.typist.read_slip(self.typist.slips[2], list(self.markers)[-1:])
        self.typist.listen_to_slips()
        confidential = set()
        for screen, shown, said in self.typist.heard:
            if any(map(self.is_confidential, self.markers.found_in(shown.encode()))):
                confidential.add(screen)
            for marker in self.markers.found_in(said.encode()):
                is_reply = screen == "ticket" and matches(marker.name, rules.TOLD)
                if self.is_confidential(marker) or not is_reply:
                    self.report("spoken", marker, "the screen " + screen)
        self.assertLessEqual({"ticket", "matter"}, confidential)

    # ---- erasing ----

    def end_records(self):
        self.typist.return_thing()
        self.stop_a_card()
        self.writer.press_buttons()
        for row in self.hub.rows("SELECT thing FROM loan"
                                 " WHERE returned_at IS NULL AND thing <> ''"):
            page = self.manager.get("/counter/shelf?code=" + row["thing"])
            self.manager.press(page, next(form for form in page.forms if "ticket" in form.fields),
                               move="back")
        self.writer.end_records()
        for ticket in self.list_tickets(OPEN):
            self.writer.settle(ticket, "refuse")
        self.typist.sync()
        self.log.catch_up()

    def let_years_pass(self):
        self.typist.kiosk.stop()
        self.hub.stop()
        self.stage.clocks.pass_s((LATER_DAYS + 2) * DAY_S)
        self.hub.believe_clock()
        self.hub.start()
        wait_until(lambda: not self.hub.rows(
            "SELECT 1 FROM envelope WHERE box IS NOT NULL AND erase_at < ?",
            int(self.stage.clocks.now().timestamp())), "the erasure")
        self.typist.kiosk.token = None
        self.typist.kiosk.start().wait_handed_over()

    def check_erasure(self):
        self.assertTrue(self.log.list_kept())
        self.let_years_pass()
        for marker in self.log.list_kept():
            self.report("kept", marker, "an envelope")
        manager = Reader(self.station, "the manager", self.manager.hired)
        for reader in self.others.pages:
            reader.saw.clear()
        for reader in (self.read_as_manager(manager), *self.read_as_outsiders(),
                       *self.others.read(),
                       System(self.station, "a system", self.system.key).read()):
            for text, paths in reader.saw.items():
                self.report("kept", self.markers[text], name_page(reader, paths))
        self.search_files("kept")

    def describe_findings(self):
        for (rule, name, member), found in sorted(self.findings.items()):
            places = sorted({where for _, where in found}, key=len)
            typed_at = min(found)[0].partition("?")[0]
            yield "%s: %s%s%s: %s%s" % (
                rule, name, member and " (%s)" % member, typed_at and ", typed at " + typed_at,
                "; ".join(places[:4]), " and %d more" % (len(places) - 4) if places[4:] else "")

    def test_typed_texts_are_personal(self):
        self.type_everywhere()
        self.search_files("plain")
        self.check_readers()
        self.check_speech()
        self.end_records()
        self.check_coverage()
        self.search_files("plain")
        self.check_erasure()
        # The log must have no database errors, because a page whose query failed would also show no
        # marker and so pass.
        logged = pathlib.Path(self.hub.log).read_text("utf-8")
        self.assertEqual(set(re.findall(r"Z (error db: .*)", logged)), set())
        if self.findings:
            self.fail("\n".join(["%d findings" % len(self.findings), *self.describe_findings()]))


if __name__ == "__main__":
    if "YIZHAN_ISOLATED" not in os.environ:
        os.execvp(ISOLATED[0], [*ISOLATED, sys.executable, "-B", *sys.argv])
    ending.main()
