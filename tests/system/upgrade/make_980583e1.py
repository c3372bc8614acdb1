#!/usr/bin/env python3
"""Makes 980583e1.tar.xz: what the sixth release leaves behind when every feature has been used.

    make_980583e1.py CHECKOUT

CHECKOUT and the two folders of the archive are as for make_78d5200c.py. To the work of
make_8f451ba1.py this script adds all that formats 46 to 50 brought. Each centre in "later" of
facts.json has two closures, and duties at the station and by phone. The manager is on her way to
one care case. One card is confirmed and one is stopped. The dump is compressed, because this
release prefers Debian's pg_dump to the one on the PATH.
"""

import sys
from unittest import mock

sys.dont_write_bytecode = True

import make_8f451ba1 as fifth  # noqa: E402  It also chooses the checkout's programs and tools.
from make_8f451ba1 import LEDGER, third  # noqa: E402

import stage  # noqa: E402
from ledger_forms import fill  # noqa: E402
from users import expect, publish, sign_in  # noqa: E402

STOPPED_PHONE = "13900000015"


class Recording(fifth.Recording):
    commit = "980583e1"

    def change(self, station, path, mark, typed, first_day=None):
        """Also fills in this release's field for how a duty is attended: by phone at night, and
        otherwise at the station."""
        if path == "content/duty/new":
            typed = {**typed, "f.attends": "by_phone" if "f.overnight" in typed else "at_station"}
        super().change(station, path, mark, typed, first_day)

    def close(self, kind, **fields):
        review = fill(self.manager, self.manager.get(LEDGER + "closures/other"), "closure.next",
                      {"f." + name: value for name, value in fields.items()})
        review = self.manager.get(next(link for link in review.links if f"/{kind}/" in link))
        expect(fill(self.manager, review, "closure.publish", {}), "发布了")

    def start_station(self, work):
        """Records two closures: staff will be away for two days, and the station shuts for an
        afternoon, which cancels a booking."""
        super().start_station(work)
        series = work["station"] + "-micro-class"
        with mock.patch.object(self, "manager", sign_in(self.hub, *work["station_manager"])):
            work["called_off"] = self.serve("new/book/" + series, "booking",
                                            {"f.session": series + ".2026-11-27"})
            self.close("away", first="2026-12-09", last="2026-12-10")
            self.close("shut", first="2026-11-27", starts="14:00", last="2026-11-27", ends="17:00")
        self.first("SELECT 1 FROM booking WHERE ticket = ? AND state = 'cancelled'",
                   work["called_off"])

    def make_web_content(self):
        """Also changes the time limit of the newly made request form, so that the hub stores the
        former limit in former_urgency."""
        super().make_web_content()
        path = "/counter/content/request/edit/" + self.facts["web_made"]["request"]
        publish(self.manager, self.manager.get(path), {"f.urgencies.0.within.n": "5"})
        self.first("SELECT 1 FROM former_urgency")

    def take_a_case(self):
        elder = self.facts["elders"]["no_reply"]
        number = self.first("SELECT number FROM resident WHERE id = ?", elder["id"])
        self.press(LEDGER + "care/alerts", f"sought.{number}.take")
        self.first("SELECT 1 FROM care_alert WHERE person = ? AND taker = 'sun'", elder["id"])

    def send_card_form(self, path, part, typed):
        """Submits a staff form about a resident's card. It may have to be sent twice, because it
        first shows the cards that the phone number has."""
        page = fill(self.manager, self.manager.get(LEDGER + path), part, typed)
        query = "SELECT 1 FROM report_op WHERE kind = ? AND verdict = 'accepted'"
        if not self.hub.rows(query, part.replace(".", "_")):
            fill(self.manager, page, part, typed)
        self.first(query, part.replace(".", "_"))

    def confirm_and_stop_cards(self, kiosk):
        (phone, code), = self.facts["saved_cards"].items()
        self.send_card_form("cards", "card.confirm", {"f.card": code, "f.phone": phone})
        self.save_a_card(kiosk, STOPPED_PHONE)
        self.facts["stopped_card"] = self.facts["saved_cards"].pop(STOPPED_PHONE)
        self.send_card_form("cards/stop", "card.stop", {"f.phone": STOPPED_PHONE})


def work_on_sqlite(recording, printer):
    person, kiosk = fifth.work_on_sqlite(recording, printer)
    recording.confirm_and_stop_cards(kiosk)
    recording.take_a_case()
    return person, kiosk


if __name__ == "__main__":
    with mock.patch.object(stage, "Kiosk", fifth.Kiosk):
        third.record(Recording, work_on_sqlite, fifth.work_on_postgres)
