#!/usr/bin/env python3
"""Times a station's everyday work on phone, desk and kiosk, at a usual size and at ten times it.

    everyday.py [ROUNDS [HubBench|KioskBench]]

Both centres come from the wizard and are filled mostly through their own pages. They take turns, so
both meet the same machine. For each step it prints the hub's median processor time, the ratio, and
the size of the last page. The table of kiosk_lists.py follows. ROUNDS is at most 10. YIZHAN_BIN
should have optimised programs.
"""

import collections
import contextlib
import pathlib
import re
import statistics
import sys
import unittest
import urllib.parse

import hall_television
import ledger_forms
import stations
from bench import hall_work, kiosk_lists, office_work, phone_work
from bench.offers import QUESTIONS, write_events, write_offers
from bench.phone_work import TOKEN
from errand_lists import Guide, make_list
from plain_client import Client
from rush import book_at_once
from stage import StageTest
from system.upgrade.users import expect, find_content, publish, submit

ROUNDS = int(sys.argv.pop(1)) if len(sys.argv) > 1 else 5
SCALES = (1, 10)
# How many of each thing the station has at scale 1. Every request has a staff reply that its
# resident has not read.
EVENTS, PLACES, WAITING, REQUESTS, ERRANDS, ANSWERS = 4, 30, 3, 12, 70, 12
RUSH_MAX = 150


class Centre:
    def __init__(self, stage, scale):
        self.own, self.scale = stations.start(stage, stations.CENTRE), scale
        self.hub, self.manager, self.id = self.own.hub, self.own.client, self.own.id
        self.times, self.sizes = collections.defaultdict(list), {}
        self.events, self.round, self.requests = EVENTS * scale, 0, []
        self.numbers = iter(range(13900370000, 13900379999))
        self.hub.stop()
        self.hub.options = ["--phones", "on", *hall_television.make_options()]
        self.hub.public_url = "https://yizhan.example"
        self.hub.start()
        self.own.start_kiosk().stop()  # Phones can send nothing to a station that has no kiosk.
        self.accounts = {name: self.hub.ctl("staff", "add", "--id", name, "--name", name, "--role",
                                            "head", "--station", self.id) for name in ("ma", "he")}
        self.colleagues = {name: Client(self.hub.port) for name in self.accounts}
        self.phone = Client(self.hub.port)
        self.sign_in()

    def sign_in(self):
        self.manager.sign_in(self.own.manager)
        for name, account in self.accounts.items():
            self.colleagues[name].sign_in(account)

    def read_processor_ms(self):
        tasks = pathlib.Path(f"/proc/{self.hub.process.pid}/task").glob("*/schedstat")
        return sum(int(task.read_text().split()[0]) for task in tasks) / 1e6

    @contextlib.contextmanager
    def timed(self, step, count=1):
        began = self.read_processor_ms()
        yield
        self.times[step].append((self.read_processor_ms() - began) / count)

    def time(self, step, action, *arguments, says="<main"):
        """Times the action, and checks that the page that it returns contains `says`."""
        with self.timed(step):
            page = action(*arguments)
        assert page.status == 200 and says.encode() in page.body, (step, page.body[-3000:].decode())
        self.sizes[step] = len(page.body) / 1000
        return page

    def desk(self, step, path, says="<main"):
        return self.time("desk: " + step, self.manager.get, "/counter" + path, says=says)

    def look(self, step, path, says="<main"):
        return self.time("phone: " + step, self.phone.get, path, says=says)

    # ---- filling the station ----

    def load_offers(self):
        folder = self.own.export(f"{self.hub.stage.folder}/content{self.scale}")
        write_events(pathlib.Path(folder, self.id), self.events, capacity=PLACES * self.scale,
                     by_phone=True, **QUESTIONS)
        write_offers(pathlib.Path(folder, self.id), self.scale)
        self.hub.ctl("load", folder)

    def add_answers(self):
        self.asking = "pictured1.2027-01-15"
        self.codes = [phone_work.book_with_answers(self, self.asking)
                      for _ in range(ANSWERS * self.scale)]

    def add_events(self):
        for number in range(self.events):
            typed = {"name": f"邻里茶话会{number}", "repeat.every": "date", "starts": "9:30",
                     "repeat.dates": f"1月{15 + number % 10}日", "ends": "11:00",
                     "capacity": PLACES * self.scale, "kiosk_places": 0, "category": "learn",
                     "waiting_max": (WAITING + ROUNDS) * self.scale}
            form = self.manager.get(f"/counter/content/series/new?station={self.id}")
            self.time("desk: publishing an event, with its review", publish, self.manager, form,
                      {"f." + name: str(value) for name, value in typed.items()})
        self.session = find_content(self.hub, "series", "邻里茶话会0") + ".2027-01-15"
        self.event = f"/S/{self.id}/activities/{self.session}"

    def rush(self):
        self.bookings, count = [], (PLACES + WAITING) * self.scale
        for first in range(0, count, RUSH_MAX):
            phones = min(RUSH_MAX, count - first)
            with self.timed("phone: a booking in a rush, with both pages", phones):
                answers, seconds = book_at_once(self.hub.port, self.event, phones,
                                                13800370000 + first)
            links = [re.search(TOKEN, sent.location or "") for _, sent, _ in answers]
            self.bookings += [link[0] for link in links if link]
            print(f"A rush of {phones}: {links.count(None)} turned away, the first answer after "
                  f"{min(seconds):.2f} s, {phones / max(seconds):.1f} forms a second.")

    def file(self):
        """Submits a property request as from a resident's phone, choosing the first option of each
        question, and returns the ticket's page."""
        path = f"/R/{self.id}/{self.id}-property"
        form, = (form for form in self.phone.get(path).forms if "f.consent" in form.fields)
        values = {**form.shown, "phone": next(self.numbers), "f.name": "王", "f.consent": 1}
        for name, offered in form.fields.items():
            if re.fullmatch(r"f\.(a\.[\w-]+(\.at)?|reader\..*)", name):
                values[name] = next(filter(None, offered), "12")
            elif name.endswith(".building"):
                values[name] = 1
        sent = self.phone.send("POST", path, urllib.parse.urlencode(values))
        self.request = re.search(TOKEN, sent.location or expect(sent, "a ticket"))[0]
        self.requests.append(self.request)
        return self.phone.get(self.request)

    def add_requests(self):
        clerk = self.colleagues["ma"]
        for _ in range(REQUESTS * self.scale):
            self.time("phone: filing a request, with its pages", self.file)
            page = clerk.get("/counter/matter/" + self.request[3:13])
            page = self.time("desk: taking a request", submit, clerk, page, 'value="take"',
                             {"move": "take"})
            self.time("desk: replying", submit, clerk, page, 'value="reply"',
                      {"move": "reply", "text": "是哪个单元？"}, says="是哪个单元")

    def add_errands(self):
        guide = Guide(self.hub, self.manager, self.id)
        page = self.time("desk: the preview of an import of errands", guide.preview,
                         make_list(ERRANDS * self.scale))
        self.time("desk: importing them", guide.confirm, page)
        self.errand = next(iter(guide.read_loaded().values()))["id"]

    # ---- one round ----

    def read_on_phone(self):
        home = f"/S/{self.id}"
        self.look("the station's page", home)
        self.look("the list of events", home + "/activities", "邻里茶话会")
        self.look("a full event", self.event, "候补")
        self.look("a booking", self.bookings[-1], "邻里茶话会")
        self.look("a request", self.request, "是哪个单元")
        topics = self.look("the guide's topics", home + "/services/errands").body.decode()
        self.look("one topic", home + re.search(r"/services/errands/[\w-]+", topics)[0])
        self.look("one errand", f"{home}/services/page/{self.errand}", "青禾路")
        self.look("a search", home + "/services?q=" + urllib.parse.quote("医疗补助"), "医疗补助")

    def read_at_desk(self):
        self.desk("today", "")
        self.desk("the cheapest page", "/new")
        self.desk("the requests", "/requests", "/counter/matter/")
        self.desk("the sessions", "/sessions", "邻里茶话会")
        self.desk("the errand guide", "/errands")
        self.desk("the report", "/figures")
        self.time("desk: the report as a PDF", self.manager.get, "/counter/figures.pdf",
                  says="%PDF")

    def book_and_cancel(self):
        page = self.manager.get(f"/counter/new/book/{self.session.split('.')[0]}"
                                f"?session={self.session}")
        self.time("desk: joining the waiting list", submit, self.manager, page, 'name="phone"',
                  {"phone": str(next(self.numbers)), "f.name": "李"}, says="候补")
        page = self.desk("a session's bookings", "/participants/" + self.session, "1380037")
        # A long list of bookings links to a separate page for cancelling, while a short one has the
        # cancel forms in it.
        links = [link for link in page.links if "?cancel=" in link]
        page = self.manager.get(links[0]) if links else page
        self.time("desk: cancelling one, so that the next moves up", submit, self.manager, page,
                  'action="/counter/cancel"', says='id="moved-up"')

    def tell(self):
        page = self.desk("the people to tell", "/tell", "data-ticket")
        page = self.time("desk: opening one of them", submit, self.manager, page,
                         'action="/counter/open"', says="tel:")
        self.time("desk: noting that she was told", submit, self.manager, page, 'value="told"')

    def raise_alarm(self):
        page = self.manager.get("/counter/ledger/alarm/new/water/here")
        self.time("desk: raising an alarm", ledger_forms.fill, self.manager, page, "alarm.whistle",
                  {})
        colleague = self.colleagues["he"]
        alerts = self.time("desk: an open page fetches the alarm", colleague.get, "/counter/alerts",
                           says="/alarm/one/")
        path = re.search(r"/counter/ledger/alarm/one/\w+", alerts.body.decode())[0]
        self.time("desk: taking the alarm", ledger_forms.fill, colleague, colleague.get(path),
                  "alarm.take", {})
        ledger_forms.fill(colleague, colleague.get(path + "/settled"), "alarm.end", {})

    def hand_over(self):
        for giver, receiver in ("ma", "he"), ("he", "ma"):
            clerk = self.colleagues[giver]
            page = self.time("desk: the form for handing over", clerk.get, "/counter/ledger/shift")
            self.time("desk: handing over up to 24 requests", ledger_forms.fill, clerk, page,
                      "shift.save", {"f.to": receiver})

    # ---- once ----

    def download_backup(self):
        self.hub.ctl("backup", self.hub.db + ".night")
        code = re.search(r"(\w{4}-){7}\w{4}", self.own.manager)[0]
        page = self.manager.fill(self.manager.get("/counter/admin/backup"), "code", code=code)
        file = self.time("desk: downloading the backup", self.manager.fill, page, "move", says="")
        assert not file.body.startswith(b"<!doctype"), "no backup was downloaded"

    def call_off(self):
        page = self.manager.get("/counter/sessions/off/" + self.session)
        self.time("desk: calling the session off", submit, self.manager, page, "/counter/session\"",
                  {"move": "session_off", "why": "1"})
        for _ in range(ROUNDS):
            self.desk("the cheapest page after that", "/new")
            self.desk("the people to tell after that", "/tell", "data-ticket")


class HubBench(StageTest):
    wakes = True

    def take_turns(self, *steps):
        for step in steps:
            for centre in self.centres:
                step(centre)

    def repeat(self, *steps):
        for number in range(ROUNDS):
            for centre in self.centres:
                centre.round = number
            self.take_turns(*steps)

    def print_table(self):
        """Prints the CPU time and page size of each measured action at both scales. After a
        failure, only the actions that ran before it are listed."""
        print("\n  usual  tenfold  ratio (processor ms)  usual  tenfold (kB)")
        for step in sorted(self.centres[-1].times, key=lambda step: step.split(":")[0]):
            few, many = (statistics.median(centre.times[step]) for centre in self.centres)
            sizes = "".join(f"{centre.sizes.get(step, 0):9.0f}" for centre in self.centres)
            print(f"{few:7.1f} {many:8.1f} {many / few:6.1f} {'':12}{sizes}  {step}")

    def test_sizes(self):
        self.centres = [Centre(self.stage, scale) for scale in SCALES]
        self.addCleanup(self.print_table)
        self.take_turns(Centre.load_offers, Centre.add_events, Centre.add_errands, Centre.rush,
                        Centre.add_answers, Centre.add_requests)
        # After a day, staff are asked to phone the residents who have not read their replies.
        self.stage.clocks.pass_s(25 * 3600)
        self.take_turns(Centre.sign_in, office_work.record_sessions)
        self.repeat(Centre.read_on_phone, Centre.read_at_desk, Centre.book_and_cancel, Centre.tell,
                    Centre.raise_alarm, Centre.hand_over)
        self.repeat(phone_work.read_offers, phone_work.come_back, office_work.paste_signups,
                    office_work.handle_order, office_work.merge_reports, office_work.read_records,
                    office_work.edit_event, hall_work.watch_television)
        self.take_turns(Centre.download_backup, Centre.call_off, hall_work.import_register,
                        hall_work.open_second_station)


class KioskBench(unittest.TestCase):
    def test_sizes(self):
        kiosk_lists.main(ROUNDS)


if __name__ == "__main__":
    unittest.main()
