#!/usr/bin/env python3
"""Makes bcb53ca8.tar.xz: what the seventh release leaves behind when every feature has been used.

    make_bcb53ca8.py CHECKOUT

CHECKOUT and the two folders of the archive are as for make_980583e1.py. To that script's work this
one adds what version 0.7 brought. Each centre in "later" of facts.json has a canteen with an order,
and a tile that holds a group. Each entry of "additions" is a request with added words, of which
staff have read only the first. Staff have corrected the place of the request "noted", and noted its
rating from a call. One elder, who gets a call every morning, is evacuated.
"""

import sys
from unittest import mock

sys.dont_write_bytecode = True

import make_980583e1 as sixth  # noqa: E402  It also chooses the checkout's programs and tools.
from make_980583e1 import LEDGER, fifth, third  # noqa: E402

import stage  # noqa: E402
from plain_client import Client  # noqa: E402
from users import expect, report_by_poster, sign_in, submit  # noqa: E402

CANTEEN = {"days": "working-day", "hours": "11:00-12:30", "where": "一楼", "cost": "8",
           "places": "3", "deadline": "16:00"}


class Kiosk(fifth.Kiosk):
    def tap(self, what):
        """Skips two taps that the earlier releases' recording scripts make, because this release's
        forms may lack those steps."""
        tree = self.settled()
        if what in ("item.go", "field.agree") and not tree.has(what):
            return tree
        tree = super().tap(what)
        return super().tap("form.next") if what == "detail.plain" else tree


class Recording(sixth.Recording):
    commit = "bcb53ca8"

    def import_residents(self):
        with mock.patch.dict(fifth.ELDERS, evacuated="邵金娣"):
            super().import_residents()
        person = self.facts["elders"]["evacuated"]["id"]
        self.press(LEDGER + "care/kinds/%s/morning-call" % person, "consent.self")

    def check_on(self, elder, word, result):
        """Records the result of checking on a resident during an emergency. This release stores
        that as an entry of her care file."""
        person = self.facts["elders"][elder]["id"]
        self.press(LEDGER + "response/one/" + person, "ward." + word)
        self.first("SELECT 1 FROM care_entry WHERE person = ? AND result = ?", person, result)

    def begin_cold_spell(self):
        self.press(LEDGER + "response/on/cold-snap", "response.on")
        self.check_on("cold", "unreached", "unreached")
        self.check_on("evacuated", "moved", "evacuated")

    def start_station(self, work):
        super().start_station(work)
        with mock.patch.object(self, "manager", sign_in(self.hub, *work["station_manager"])):
            self.open_canteen(work)
            self.make_group(work)

    def open_canteen(self, work):
        """Sets up the canteen programme, and orders two of Thursday's three meals."""
        page = submit(self.manager, self.manager.get("/counter/programmes/series.canteen"),
                      'class="ask"', {"f.series.canteen." + key: CANTEEN[key] for key in CANTEEN})
        submit(self.manager, submit(self.manager, page, 'class="adopt"'), 'data-part="publish"')
        canteen = work["canteen"] = work["station"] + "-canteen"
        work["meal"] = self.serve("new/book/" + canteen, "booking",
                                  {"f.session": canteen + ".2026-11-26", "f.seats": "2",
                                   "phone": "13900000016"})

    def make_group(self, work):
        station = work["station"]
        held = [f"service.{station}-law-advice", f"request.{station}-small-help",
                "series." + work["canteen"]]
        page = self.manager.get(f"/counter/studio/{station}/group/menu/{station}-resident/_/now")
        typed = {"zh": "为老服务", "f.one": "instead.policy", **{"f." + one: one for one in held}}
        expect(submit(self.manager, page, 'class="write"', typed), "已发布")

    def add_words(self, kiosk):
        """A resident adds text to her request on her phone, staff read that, and she adds more at
        the kiosk."""
        link = report_by_poster(self.hub, self.facts["poster"], {})
        ticket = third.second.ticket_of(link)
        phone = Client(self.hub.port)
        # Redirects are not followed, because they lead to the hub's public address.
        phone.follow = lambda page: page
        submit(phone, phone.get(link), 'value="add_words"', {"words": "坑在井盖旁边"}, link)
        expect(self.manager.get("/counter/matter/" + ticket), "坑在井盖旁边")
        self.first("SELECT 1 FROM request_addition WHERE ticket = ? AND is_read = 1", ticket)
        kiosk.scan_until(third.PUBLIC_URL + link, lambda tree: tree.has("ticket.add"))
        kiosk.tap("ticket.add")
        third.second.MemberTest().write(kiosk, "越来越大", "yuelaiyueda")
        if kiosk.tap("addition.next").has("field.agree"):
            kiosk.tap("field.agree")
        self.first("SELECT 1 FROM request_addition WHERE ticket = ? AND is_read = 0", ticket)
        kiosk.end_visit()
        self.facts.setdefault("additions", []).append(
            {"link": link, "ticket": ticket, "read": "坑在井盖旁边", "unread": "越来越大"})

    def note_a_call(self):
        link = self.facts["noted"] = report_by_poster(self.hub, self.facts["poster"], {})
        ticket = third.second.ticket_of(link)
        self.press(LEDGER + f"contact/{ticket}/answers", "contact.save",
                   {"f.landmark": "underpass"})
        self.hub.ctl("request", ticket, "take", "--by", "sun")
        self.hub.ctl("request", ticket, "done", "--by", "sun", "--note", "补好了")
        self.move(ticket, "", "confirm", rating="5")
        self.move(ticket, "", "rate", rating="4")
        self.first("SELECT 1 FROM request WHERE ticket = ? AND corrected_body <> ''"
                   " AND is_confirmation_noted = 1 AND is_rating_noted = 1", ticket)


def work_on_sqlite(recording, printer):
    person, kiosk = sixth.work_on_sqlite(recording, printer)
    recording.note_a_call()
    recording.add_words(kiosk)
    return person, kiosk


def work_on_postgres(recording, kiosk):
    fifth.work_on_postgres(recording, kiosk)
    recording.add_words(kiosk)


if __name__ == "__main__":
    with mock.patch.object(stage, "Kiosk", Kiosk):
        third.record(Recording, work_on_sqlite, work_on_postgres)
