#!/usr/bin/env python3
"""Makes e2723c1e.tar.xz: what the eighth release leaves behind when every feature has been used.

    make_e2723c1e.py CHECKOUT

CHECKOUT and the two folders of the archive are as for make_980583e1.py. To the work of
make_bcb53ca8.py this script adds what version 0.8 brought. Each centre in "later" of facts.json has
an event with four turns, whose bookings are in "turns", and an officer who may not edit. One elder
has announced an absence.
"""

import datetime
import sys
from unittest import mock

sys.dont_write_bytecode = True

import make_bcb53ca8 as seventh  # noqa: E402  It also chooses the checkout's programs and tools.
from make_bcb53ca8 import LEDGER, third  # noqa: E402

import stage  # noqa: E402
from clocks import BEIJING  # noqa: E402
from users import publish, sign_in, submit  # noqa: E402

SHARPENING = {"name": "磨剪子", "repeat.every": "date", "repeat.dates": "12月3日", "starts": "9:00",
              "ends": "11:00", "capacity": "4", "turn_minutes": "30", "turn_minutes.people": "1"}


class Recording(seventh.Recording):
    commit = "e2723c1e"

    def correct_and_look(self):
        """Corrects a check-in. Unlike in earlier recordings, no loan's contact details are opened,
        because this release has no such button for a loan without a phone number."""
        ticket = self.first("SELECT ticket FROM booking WHERE state = 'checked_in' AND kiosk LIKE"
                            " 'demo-%' ORDER BY op DESC")
        submit(self.manager, self.manager.get(LEDGER + "corrections/check_in/one/" + ticket),
               'name="part"')

    def create(self, kind, typed, page=None):
        """Adds a category when the new object is a request form, because this release requires
        one."""
        return super().create(kind, {"category": "home", **typed} if kind == "request" else typed,
                              page)

    def begin_cold_spell(self):
        self.press(LEDGER + "care/enter/%s/visit/0/-/planned" % self.facts["elders"]["door"]["id"],
                   "care.save", {"f.leaves": "2026-12-20", "f.back": "2026-12-27"})
        self.first("SELECT 1 FROM care_entry WHERE leaves_on <> 0")
        super().begin_cold_spell()

    def start_station(self, work):
        super().start_station(work)
        self.hub.ctl("staff", "change", "--id", work["station"] + "-officer", "--edits", "no")
        with mock.patch.object(self, "manager", sign_in(self.hub, *work["station_manager"])):
            self.give_turns(work)

    def give_turns(self, work):
        """Creates an event with time slots, and books it. One resident chooses 10:30, a party of
        two takes the time that it is given, and a second party of two joins the waiting list."""
        publish(self.manager, self.manager.get("/counter/content/series/new"),
                {"f." + name: value for name, value in SHARPENING.items()})
        series = self.first("SELECT id FROM content WHERE kind = 'series' AND body LIKE '%磨剪子%'"
                            " AND body LIKE ?", f'%"{work["station"]}"%')
        chosen = datetime.datetime(2026, 12, 3, 10, 30, tzinfo=BEIJING)
        work["turns"] = [
            self.serve("new/book/" + series, "booking",
                       {"f.session": series + ".2026-12-03", "phone": f"1390000003{n}", **typed})
            for n, typed in enumerate(({"f.turn": str(int(chosen.timestamp()))},
                                       {"f.seats": "2"}, {"f.seats": "2"}))]
        self.first("SELECT 1 FROM booking WHERE ticket = ? AND state = 'waiting'", work["turns"][2])


if __name__ == "__main__":
    with mock.patch.object(stage, "Kiosk", seventh.Kiosk):
        third.record(Recording, seventh.work_on_sqlite, seventh.work_on_postgres)
