#!/usr/bin/env python3
"""Makes eb97a5e2.tar.xz: what the ninth release leaves behind when every feature has been used.

    make_eb97a5e2.py CHECKOUT

CHECKOUT and the two folders of the archive are as for make_980583e1.py. To the work of
make_e2723c1e.py this script adds what formats 55 to 57 brought. Each centre in "later" of
facts.json has an imported errand, and an event that has changed its room. Its "news" names the
bookings of that event by what staff have done to tell their holders. Each entry of "slips" has a
request whose slip is void, a request that is on a station card, and the secret short code of a
kiosk's booking. One kiosk has reported a day's use.

A sealed backup cannot be compressed, so the one in sealed/ is of a small hub of its own. That
folder also has the hub's key and journal. "sealed" in facts.json has its recovery code, and the
accounts that were made before and after the backup.
"""

import os
import pathlib
import shutil
import sys
from unittest import mock

sys.dont_write_bytecode = True

import make_e2723c1e as eighth  # noqa: E402  It also chooses the checkout's programs and tools.
from make_e2723c1e import LEDGER, seventh, third  # noqa: E402

import stage  # noqa: E402
import stations  # noqa: E402
from errand_lists import Guide, make_list  # noqa: E402
from ledger_forms import fill  # noqa: E402
from users import expect, publish, report_by_poster, sign_in  # noqa: E402

READING = {"name": "读报会", "repeat.every": "date", "repeat.dates": "12月2日", "starts": "9:00",
           "ends": "10:00", "capacity": "8", "where": "东屋", "category": "learn"}
TRIES = {"untried": (), "tried_once": ("unreached",), "tried_thrice": ("unreached",) * 3,
         "told": ("told",)}


class Kiosk(seventh.Kiosk):
    def tap(self, what):
        """Adapts the earlier recording scripts' taps to this release: the contact step's button
        gives consent, and saving a card asks whose address it stores."""
        tree = self.settled()
        if what == "contact.next" and tree.has("contact.agree"):
            what = "contact.agree"
        if what == "card.save" and tree.has("card.door.mine"):
            super().tap("card.door.mine")
        tree = super().tap(what)
        if what == "card.offer" and tree.has("card.door.mine"):
            return super().tap("card.door.mine")
        return tree


class Hub(stage.Hub):
    def ctl(self, *arguments, check=True):
        """Adapts two commands to this release. An account without a station needs --all-stations,
        and a backup is encrypted, so it is decrypted for the archive."""
        if arguments[:2] == ("staff", "add") and "--station" not in arguments:
            arguments += ("--all-stations",)
        if arguments == ("backup", "hub.dump"):
            super().ctl("backup", "sealed.dump")
            arguments = ("unseal", "sealed.dump", "hub.dump")
        return super().ctl(*arguments, check=check)


class Recording(eighth.Recording):
    commit = "eb97a5e2"

    def create(self, kind, typed, page=None):
        """Adds the fields that this release requires: a category for a new event, and whether a
        form's question is personal."""
        needed = {"series": {"category": "learn"}, "request": {"fields.0.class": "open"}}
        return super().create(kind, {**needed.get(kind, {}), **typed}, page)

    def give_turns(self, work):
        with mock.patch.dict(eighth.SHARPENING, category="together"):
            super().give_turns(work)

    def let_a_day_pass(self):
        """Also starts a further kiosk, at which a visitor's search finds nothing. The kiosk reports
        that search to the hub on the next day."""
        kiosk = self.hub.stage.start_kiosk(content=self.hub.content)
        kiosk.tap("home.search")
        for letter in "qqvvqq":
            kiosk.tap("key." + letter)
        kiosk.end_visit()
        kiosk.stop()
        super().let_a_day_pass()
        kiosk.token = None
        kiosk.start()
        self.first("SELECT 1 FROM use_count WHERE what = 'visits'")
        self.first("SELECT 1 FROM missed_words")
        kiosk.stop()

    def start_station(self, work):
        super().start_station(work)
        with mock.patch.object(self, "manager", sign_in(self.hub, *work["station_manager"])):
            self.leave_news(work)
            Guide(self.hub, self.manager, work["station"]).load(make_list(1))

    def leave_news(self, work):
        publish(self.manager, self.manager.get("/counter/content/series/new"),
                {"f." + name: value for name, value in READING.items()})
        series = self.first("SELECT id FROM content WHERE kind = 'series' AND body LIKE '%读报会%'"
                            " AND body LIKE ?", f'%"{work["station"]}"%')
        news = work["news"] = {
            name: self.serve("new/book/" + series, "booking",
                             {"f.session": series + ".2026-12-02", "phone": f"1390000004{n}"})
            for n, name in enumerate(TRIES)}
        self.clocks.pass_s(2)
        self.change(work["station"], "content/series/edit/" + series, 'id="editor"',
                    {"f.where": "西屋", "do": "publish"})
        self.first("SELECT 1 FROM former_terms WHERE ticket = ?", news["untried"])
        for name, results in TRIES.items():
            for result in results:
                self.note_a_try(news[name], result)
        self.first("SELECT 1 FROM holder_terms WHERE ticket = ? AND tries = 3",
                   news["tried_thrice"])
        self.first("SELECT 1 FROM holder_terms WHERE ticket = ? AND known = truth", news["told"])

    def note_a_try(self, ticket, result):
        """Records the result of a call to the ticket's holder. The buttons for the result appear
        only after staff have revealed her phone number."""
        self.clocks.pass_s(2)
        page = self.manager.get("/counter/tell")
        for action, note in ("/counter/open", None), ("/counter/move", result):
            forms = [form for form in page.forms if form.action == action
                     and (form.shown["ticket"], form.shown.get("note")) == (ticket, note)]
            page = self.manager.submit(forms[0], forms[0].shown) if forms else page

    def handle_slips(self, kiosk):
        void = report_by_poster(self.hub, self.facts["poster"], {})
        ticket = third.second.ticket_of(void)
        fill(self.manager, self.manager.get(LEDGER + "corrections/slip/" + ticket), "slip.void", {})
        self.first("SELECT 1 FROM ticket WHERE number = ? AND voided_at <> 0", ticket)
        on_card = third.second.ticket_of(report_by_poster(self.hub, self.facts["poster"], {}))
        card = list(self.facts["saved_cards"].values())[-1]
        expect(fill(self.manager, self.manager.get(LEDGER + "card_link/" + on_card),
                    "card_link.save", {"f.card": card}), "card_link.leave")
        result = kiosk.book_small_table()
        link, code = result.of_role("qr")[0].value, "".join(result.node("查询码").name.split()[1:])
        kiosk.end_visit()
        self.facts.setdefault("slips", []).append(
            {"void": void, "on_card": on_card, "card": card,
             "coded": third.second.ticket_of(link), "short_code": code})

    def keep(self, name, views, person, kiosk):
        if name == self.commit:
            self.seal_a_backup(pathlib.Path(self.hub.stage.folder, name, "sealed"))
        super().keep(name, views, person, kiosk)

    def seal_a_backup(self, folder):
        hub = stations.start_empty_hub(self.hub.stage).hub
        # This extra hub is taken off the list, because new kiosks would join the list's last hub.
        self.hub.stage.hubs.remove(hub)
        folder.mkdir(parents=True)
        try:
            code = hub.ctl("recovery", "--anew").strip()
            hub.ctl("staff", "add", "--id", "qian", "--name", "钱姐", "--role", "head",
                    "--all-stations")
            hub.ctl("backup", str(folder / "backup.db"))
            hub.ctl("staff", "add", "--id", "hou", "--name", "侯姐", "--role", "head",
                    "--all-stations")
        finally:
            hub.stop()
        for suffix in ".key", ".recovery", ".journal":
            copy = shutil.copytree if os.path.isdir(hub.db + suffix) else shutil.copy
            copy(hub.db + suffix, folder / ("hub.db" + suffix))
        self.facts["sealed"] = {"recovery_code": code, "before": "qian", "after": "hou"}


def work_on_sqlite(recording, printer):
    person, kiosk = seventh.work_on_sqlite(recording, printer)
    recording.handle_slips(kiosk)
    return person, kiosk


def work_on_postgres(recording, kiosk):
    seventh.work_on_postgres(recording, kiosk)
    recording.handle_slips(kiosk)


if __name__ == "__main__":
    with mock.patch.object(stage, "Kiosk", Kiosk), mock.patch.object(stage, "Hub", Hub):
        third.record(Recording, work_on_sqlite, work_on_postgres)
