"""Simulates people other than staff who type and read: a building's representative (warden), an
outside repairer or office, and the residents whose requests staff have merged."""

import re

from reader import Reader
from writer import Writer, has_text, list_forms

PARTNER = "anhe-care"


def find_form(page, field):
    forms = [form for form in page.forms if field in form.fields]
    assert forms, (field, page.path, page.status)
    return forms[0]


class Others:
    def __init__(self, test, staff):
        self.test, self.staff, self.manager, self.station = test, staff, staff.reader, staff.station
        self.writers, self.pages = [], {}  # Maps each reader to the page addresses that it knows.

    def add(self, role):
        self.writers.append(Writer(Reader(self.station, role)))
        return self.writers[-1]

    def file(self, writer, path):
        before = len(self.station.log.list_tickets("file"))
        writer.fill(path)
        tickets = self.station.log.list_tickets("file")
        self.test.assertEqual(len(tickets), before + 1, path)
        return tickets[-1]

    def open_matter(self, ticket, move=""):
        return self.manager.get("/counter/matter/" + ticket + (move and "/" + move))

    def assert_shown(self, page, name):
        """Checks that the page shows the latest marker with this name, which is an op's kind and a
        field, as in "job_pass words"."""
        self.station.log.catch_up()
        typed = [one for one in self.station.markers.values() if one.name == name]
        self.test.assertIn(typed[-1], page.markers, (name, page.path))

    def read(self, *more):
        """Each reader reads its own pages again, and the warden also tries those of staff."""
        for reader, paths in self.pages.items():
            reader.survey(*paths, *(more if reader is self.warden else ()))
        return list(self.pages)

    # ---- a warden ----

    def link_warden(self, writer):
        page = self.manager.get("/counter/admin/add")
        page = self.manager.press(page, find_form(page, "role"), name="周", role="warden")
        body = page.body.decode()
        link = re.search(r'data-address="[^"]*?(/counter/[^"]+)"', body)[1]
        pin = re.search(r'id="badge-pin"[^>]*>(\d+)', body)[1]
        writer.reader.fill(writer.reader.get(link), "pin", pin=pin)
        return "/counter/admin/warden/" + page.path.partition("?")[0].rpartition("/")[2]

    def report_as_warden(self):
        writer = self.add("a warden")
        self.warden, path = writer.reader, self.link_warden(writer)
        self.pages[self.warden] = ["/counter"]
        for _ in ("the building", "its elders"):
            page = self.manager.get(path)
            form = find_form(page, "place")
            elders = {name: "on" for name in form.fields if name.startswith("elder.")}
            self.manager.press(page, form, place="fangji/3", **elders)
        page = self.warden.get("/counter/building/report")
        form = find_form(page, "about")
        self.test.assertGreater(len(form.fields["about"]), 1, "the warden has no elder")
        for about in (form.fields["about"][0], "building"):
            writer.send(page, form, about=about)
            ticket = self.station.hub.rows("SELECT ticket FROM request ORDER BY op")[-1]["ticket"]
            self.assert_shown(self.manager.look("/counter/matter/" + ticket), "warden_report words")

    # ---- an outside party ----

    def pass_on(self, ticket, role):
        """Passes the request to an outside party, who accepts it. Returns the party and its
        link."""
        page = self.open_matter(ticket, "transfer")
        self.staff.send(page, find_form(page, "words"), to="job:" + PARTNER)
        slip = self.manager.get("/counter/job_slip/" + ticket).body.decode()
        link = re.search(r'id="job-link">[^<]*(/J/[^<]+)', slip)[1]
        party = self.add(role)
        self.pages[party.reader] = [link]
        page = party.reader.get(link)
        self.assert_shown(page, "job_pass words")
        party.make_moves(page, "job_accept")
        return party, link

    def look_at_contact(self, party, link):
        """Asks for the resident's contact details, even if the page has no such button."""
        page = party.reader.get(link)
        return party.reader.press(page, find_form(page, "move"), move="job_look")

    def work_as_parties(self):
        """Passes a request to an outside party twice. The first declines the job, and never had the
        resident's consent to see her contact details. The second has that consent, and finishes the
        job."""
        ticket = self.file(self.staff, "/counter/new/request/home-repair")
        party, link = self.pass_on(ticket, "a party")
        self.test.assertEqual(self.look_at_contact(party, link).status, 409)
        party.fill(link + "?do=job_decline")
        self.assert_shown(self.open_matter(ticket), "job_decline note")

        party, link = self.pass_on(ticket, "a party with the resident's agreement")
        page = self.open_matter(ticket)
        form = next(form for form in page.forms if form.fields.get("to") == ["partner." + PARTNER])
        self.manager.press(page, form, result="yes")
        self.assert_shown(self.look_at_contact(party, link), "file phone")
        party.fill(link)
        self.assert_shown(self.open_matter(ticket), "job_finish note")

    # ---- merging and reclassifying ----

    def regroup(self, ticket, move, is_wanted):
        page = self.open_matter(ticket, move)
        form = find_form(page, "result")
        self.manager.press(page, form, result=next(filter(is_wanted, form.fields["result"])))
        self.station.log.catch_up()
        op = [op for op in self.station.log.ops if op["kind"] == move][-1]
        self.test.assertEqual((op["ticket"], op["is_accepted"]), (ticket, 1), move)
        self.station.subjects.clear()

    def reply(self, ticket):
        page = self.open_matter(ticket)
        form = next(form for form in filter(has_text, list_forms(page))
                    if "reply" in self.staff.key(form))
        self.staff.send(page, form)

    def merge(self, form_path):
        """Files two requests on a phone, merges them and changes their kind. Staff's texts go only
        to the resident of the request into which the other was merged."""
        tickets, slips = [], []
        for role in ("the slip's holder", "the holder of a merged slip"):
            resident = self.add(role)
            tickets.append(self.file(resident, form_path))
            slips.append(next(path.partition("?")[0] for path in resident.reader.visited
                              if "new=1" in path))
            self.pages[resident.reader] = slips[-1:]
            self.regroup(tickets[-1], "reclassify", lambda kind: kind.startswith("home-repair "))
        self.regroup(tickets[1], "merge", tickets[0].__eq__)
        for writer, slip in zip(self.writers[-2:], slips):
            page = writer.reader.get(slip)
            writer.send(page, find_form(page, "words"))
            self.assert_shown(self.open_matter(tickets[0]), "add_words words")
        self.reply(tickets[0])
        self.test.assertTrue(self.staff.settle(tickets[0], "done"))
        self.assert_shown(self.writers[-2].reader.get(slips[0]), "done note")
        self.test.assertIn("办好了", resident.reader.get(slips[1]).body.decode())

    def make_confidential(self):
        ticket = self.file(self.staff, "/counter/new/request/home-repair")
        self.reply(ticket)
        confidential = self.station.confidential
        self.regroup(ticket, "reclassify", lambda kind: kind.split()[0] in confidential)
        self.test.assertTrue(self.station.is_confidential(ticket))

    def type(self, form_path):
        self.report_as_warden()
        self.work_as_parties()
        self.merge(form_path)
        self.make_confidential()
