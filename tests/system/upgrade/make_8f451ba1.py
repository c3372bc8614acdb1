#!/usr/bin/env python3
"""Makes 8f451ba1.tar.xz: what the fifth release leaves behind when every feature has been used.

    make_8f451ba1.py CHECKOUT

CHECKOUT and the two folders of the archive are as for make_78d5200c.py. To the work of
make_110ee341.py this script adds all that formats 36 to 45 brought, and it leaves a care alert of
every kind open. Each lot in "later" of facts.json has a centre with planned changes, a rota and a
stopped programme. "elders" names the residents by what is open about them.
"""

import pathlib
import re
import sys
import tempfile
from unittest import mock

sys.dont_write_bytecode = True
sys.path[1:1] = [str(pathlib.Path(sys.argv[1], folder).resolve())
                 for folder in ("tests/support/harness", "tests")]

import make_110ee341 as fourth  # noqa: E402  It also chooses the checkout's programs and tools.
from make_110ee341 import LEDGER, third  # noqa: E402

import stage  # noqa: E402
import stations  # noqa: E402
from afternoon import keys  # noqa: E402
from plain_client import Client  # noqa: E402
from users import expect, sign_in, submit, text  # noqa: E402

ELDERS = {"door": "钱淑珍", "reported": "孔凡林", "not_called": "曹玉梅", "no_reply": "严德福",
          "curtain": "华桂香", "cold": "金长海", "whistle": "魏素芬", "hospital": "陶永贵",
          "moving": "姜凤英"}
MORNING_CALL = """  kinds:
    - {id: morning-call, name: {zh: 早间电话, en: Morning call}, way: call, every_days: 1,
       until: 11:00, consent: true}
"""
PLANNED_DAY = "2026-11-30"
NIGHT_PHONE = stations.CENTRE.hours["night_phone"]


class Kiosk(fourth.Kiosk):
    def small_table(self):
        """Opens tomorrow's events, at the page with the test's small event. The banner about the
        cold spell can push that event to the second page."""
        self.tap("menu.book")
        if not self.tap("day.1").ids("session.small."):
            self.tap("nav.next")


class Recording(fourth.Recording):
    commit = "8f451ba1"

    def open_care_file(self, person):
        self.press(LEDGER + "care/new/" + person, "care.open")
        self.press(LEDGER + "care/kinds/" + person, "begin.2")

    def enter(self, elder, way, result):
        person = self.facts["elders"][elder]["id"]
        self.press(LEDGER + "care/enter/%s/%s" % (person, way), "result." + result)
        self.first("SELECT 1 FROM care_entry WHERE person = ? AND result = ?", person, result)

    def import_residents(self):
        """Also imports the ELDERS. Their care begins a day before the recording ends, so that a
        daily call can be missed."""
        super().import_residents()
        path = pathlib.Path(self.hub.stage.folder, "register.csv")
        path.write_text("姓名,现住址\n" + "".join(
            "%s,纺机新村6栋1单元%d0%d室\n" % (name, n // 2 + 1, n % 2 + 1)
            for n, name in enumerate(ELDERS.values())), "utf-8")
        self.hub.ctl("import", str(path), "--station", "demo", "--yes")
        rows = self.hub.rows("SELECT id FROM resident WHERE station = 'demo' ORDER BY number")
        elders = self.facts["elders"] = {
            elder: {**row, "name": ELDERS[elder]}
            for elder, row in zip(ELDERS, rows[-len(ELDERS):])}
        for elder in elders.values():
            self.open_care_file(elder["id"])
        for elder, kind in (("not_called", "morning-call"), ("no_reply", "daily-call"),
                            ("curtain", "blue-watch")):
            self.press(LEDGER + "care/kinds/%s/%s" % (elders[elder]["id"], kind), "consent.self")
        self.enter("curtain", "curtain", "shut")
        elders["silent"] = {"id": self.resident, "name": "周桂芳"}

    def leave_alerts(self):
        """Records several failed contacts. The manager takes the alarm raised for one of them, and
        has not arrived yet."""
        for entry in (("door", "visit", "no_answer"), ("no_reply", "call", "unanswered"),
                      ("curtain", "curtain", "shut"), ("hospital", "visit", "hospital"),
                      ("whistle", "visit", "no_answer")):
            self.enter(*entry)
        self.press(LEDGER + "care/enter/" + self.facts["elders"]["whistle"]["id"], "care.raise")
        alarm = self.facts["whistle"] = self.first("SELECT id FROM alarm WHERE kind = 'care'")
        self.press(LEDGER + "alarm/one/" + alarm, "alarm.take")

    def begin_cold_spell(self):
        person = self.facts["elders"]["cold"]["id"]
        self.press(LEDGER + "response/on/cold-snap", "response.on")
        self.press(LEDGER + "response/one/" + person, "ward.unreached")
        self.first("SELECT 1 FROM response_word WHERE ref = ? AND word = 'unreached'", person)

    def report_a_door(self):
        """A building's representative, who also holds a post on the roster, reports that a resident
        does not answer the door."""
        person = self.facts["elders"]["reported"]["id"]
        card = submit(self.manager, self.manager.get("/counter/admin/add"), 'name="role"',
                      {"name": "蒋大姐", "role": "warden"})
        path = next(one for one in card.links if "/admin/warden/" in one)
        for typed in {"place": "fangji/6"}, {"elder." + person: "1"}:
            submit(self.manager, self.manager.get(path), 'name="place"', typed)
        self.press(LEDGER + "roster/enter/new/building-head/fangji.6", "roster.save",
                   {"f.background": "from-retired", "f.way": "self", "f.name": "蒋大姐"})
        self.press(LEDGER + "posts/link/" + path.rsplit("/", 1)[1], "posts.save",
                   {"f.card": self.first("SELECT id FROM roster_card ORDER BY sealed DESC")})
        self.first("SELECT 1 FROM warden_card")
        phone = Client(self.hub.port)
        phone.cookies.update(
            self.link_phone(card, re.search(r'id="badge-pin"[^>]*>(\d+)', text(card))[1]))
        submit(phone, phone.get("/counter"), 'value="no_answer"', {"result": "no_answer"})
        self.facts["door_report"] = self.first(
            "SELECT ticket FROM request JOIN warden_report USING(op) WHERE person = ?", person)

    def transfer_a_file(self):
        self.press(LEDGER + "moves/ask/" + self.facts["elders"]["moving"]["id"], "move.send",
                   {"f.estate": "linhe-yard", "f.address": "2栋女儿家", "f.consent": "child"})
        self.first("SELECT 1 FROM care_move")

    def change_a_post(self):
        self.hub.ctl("staff", "add", "--id", "han", "--name", "小韩", "--role", "officer",
                     "--station", "demo", "--grids", "g2")
        self.hub.ctl("staff", "change", "--id", "han", "--grids", "g3")
        self.first("SELECT 1 FROM former_post")

    def serve(self, path, table, typed=(), mark='name="phone"'):
        """Submits the staff form at `path` on behalf of a resident. Returns the ticket of the row
        that this adds to `table`."""
        query = f"SELECT ticket FROM {table} ORDER BY op DESC"
        before = self.first(query)
        page = submit(self.manager, self.manager.get("/counter/" + path), mark,
                      {"phone": "13900000014", "f.name": "周", **dict(typed)})
        assert self.first(query) != before, text(page)
        return self.first(query)

    def lend(self):
        """Lends a power bank that is due in three days. An overdue loan exists already: a raincoat
        that was lent during the six simulated weeks."""
        path = "shelf?code=POWR0020"
        form, = (one for one in self.manager.get("/counter/" + path).forms if "until" in one.fields)
        self.facts["loan"] = self.serve(
            path, "loan", {**dict(form.buttons[:1]), "until": form.fields["until"][3]},
            'name="until"')

    def save_a_card(self, kiosk, phone):
        """An elder orders rice and saves her details. She then orders it again with the card."""
        for what in ("visitor.elder", "menu.errand", "item.go", "field.goods.rice", "detail.plain",
                     "field.when.morning", "field.agree", "place.fangji", "place.3", "place.2",
                     "place.301", "field.name", "name.list", "key.王", "field.address.1",
                     "name.done", *keys(phone), "contact.next", "submit"):
            tree = kiosk.tap(what)
        if not tree.has("card.save"):
            kiosk.tap("card.offer")
        kiosk.tap("card.save")
        kiosk.wait_handed_over()
        code, = kiosk.slips()[-1].qr_texts()
        kiosk.end_visit()
        kiosk.scan_until(code, lambda tree: tree.has("again.errand-shop"))
        for what in "again.errand-shop", "field.when.morning", "submit":
            kiosk.tap(what)
        kiosk.end_visit()
        self.first("SELECT 1 FROM envelope WHERE hash IS NOT NULL")
        self.facts.setdefault("saved_cards", {})[phone] = code

    def start_station(self, work):
        """Creates a community centre with the wizard, and gives it a manager of its own, who makes
        all its later changes."""
        answers = stations.Answers(**{**vars(stations.CENTRE), "station": {
            **stations.CENTRE.station, "name": work["station_name"]}})
        station = stations.answer_wizard(sign_in(self.hub, *self.facts["founder"]), answers)
        badges = [third.second.MemberTest.badge_of(self.hub.ctl(
            "staff", "add", "--id", f"{station}-{role}", "--name", name, "--role", role,
            "--station", station, "--phone", phone))
            for role, name, phone in (("head", "许站长", "139000001" + work["phone"][-2:]),
                                      ("officer", "小杜", NIGHT_PHONE))]
        with tempfile.TemporaryDirectory() as empty:
            self.hub.stage.start_kiosk(station=station, content=empty).stop()
        work.update(station=station, station_manager=badges[0], planned_day=PLANNED_DAY)
        with mock.patch.object(self, "manager", sign_in(self.hub, *badges[0])):
            self.fill_rota(station)
            self.change(station, "programmes/lendables.umbrellas/stop", 'class="stop"', {})
            self.change(station, f"content/series/edit/{station}-micro-class", 'id="editor"',
                        {"f.starts": "15:30", "f.ends": "16:30", "do": "publish"}, PLANNED_DAY)
            self.change(station, "hours", 'name="f.mon.staffed"', {"f.mon.staffed": "10:00-16:00"},
                        PLANNED_DAY)
            work["message"] = self.serve("new/request/message", "request", {"f.a.words": "想问问医保"})
            work["booking"] = self.serve(f"new/book/{station}-micro-class", "booking",
                                         {"f.session": station + "-micro-class.2026-12-04"})

    def change(self, station, path, mark, typed, first_day=None):
        """Submits the staff form at `path` that contains the text `mark`, and publishes the change,
        from `first_day` if that is given. The form is sent again if it comes back with a
        warning."""
        query = "SELECT 1 FROM publication WHERE station = ? AND state = ?"
        values = station, "planned" if first_day else "in_force"
        before = len(self.hub.rows(query, *values))
        page = submit(self.manager, self.manager.get("/counter/" + path), mark, typed)
        if mark in text(page):
            page = submit(self.manager, page, mark, typed)
        expect(page, 'data-part="publish"')
        if first_day:
            page = submit(self.manager, self.manager.get(f"/counter/studio/{station}/when/first"),
                          f'data-part="day.{first_day}"')
        page = submit(self.manager, page, 'data-part="publish"')
        assert len(self.hub.rows(query, *values)) == before + 1, text(page)

    def fill_rota(self, station):
        """Fills in the duty rota. The community worker's own phone number is the night phone, and
        she is on duty on Wednesday nights. The manager has every Thursday and Friday, but the
        worker takes this Friday."""
        for duty in ({"name": "许站长", "phone": "0751-8123456", "member": station + "-head",
                      "weekdays.thu": "1", "weekdays.fri": "1", "starts": "8:30", "ends": "17:30"},
                     {"name": "小杜", "phone": NIGHT_PHONE, "member": station + "-officer",
                      "weekdays.wed": "1", "starts": "17:30", "ends": "8:30", "overnight": "1"}):
            self.change(station, "content/duty/new", 'id="editor"',
                        {"do": "publish", **{"f." + key: value for key, value in duty.items()}})
        link = next(one for one in self.manager.get(LEDGER + "rota").links
                    if "rota/2026-11-27/510/" in one)
        self.press(link, "rota.save", {"f.who": station + "-officer", "f.scope": "once"})
        self.first("SELECT 1 FROM content WHERE kind = 'duty' AND body LIKE ?"
                   " AND body LIKE '%2026-11-27%'", f"%{station}%")


def work_on_sqlite(recording, printer):
    plan = pathlib.Path(recording.hub.content, "demo", "care.yaml")
    plan.write_text(plan.read_text("utf-8").replace("  kinds:\n", MORNING_CALL, 1), "utf-8")
    person, kiosk = fourth.work_on_sqlite(recording, printer)
    recording.save_a_card(kiosk, "13900000013")
    recording.lend()
    recording.change_a_post()
    recording.transfer_a_file()
    recording.report_a_door()
    recording.leave_alerts()
    recording.begin_cold_spell()
    return person, kiosk


def work_on_postgres(recording, kiosk):
    fourth.work_on_postgres(recording, kiosk)
    recording.save_a_card(kiosk, "13900000023")


if __name__ == "__main__":
    with mock.patch.object(stage, "Kiosk", Kiosk):
        third.record(Recording, work_on_sqlite, work_on_postgres)
