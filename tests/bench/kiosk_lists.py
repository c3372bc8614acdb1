#!/usr/bin/env python3
"""Times a kiosk's screens at a centre from the wizard, at the usual size and at ten times it.

    kiosk_lists.py [ROUNDS [WIDTHxHEIGHT]]

The two centres take turns. It prints the median processor time of the kiosk's threads for each
touch, the ratio, and the hub's time for that touch. YIZHAN_BIN should have optimised programs.
"""

import collections
import contextlib
import pathlib
import re
import statistics
import sys
from collections.abc import Iterator

import stations
from bench.offers import QUESTIONS, write_events, write_offers
from bench.office_work import confirm_chain, preview_chain
from bench.tour import IDLE, read_cpu_ms, wait_for_rest, walk_away
from bench.visits import Visitors
from clocks import MORNING
from errand_lists import Guide, make_list
from features.signups.clerk import make_people
from members import MemberTest
from stage import Stage

ERRANDS, BOOKINGS, CARD_REQUESTS, EVENTS = 70, 20, 3, 4
AFTERNOON = MORNING.replace(hour=15)
SESSION = "pictured0.2027-01-12"
# this pinyin matches the names of a fifth of the entries in the guide to official errands
QUERY = "butie"
# An event whose session is divided into 12 or 120 appointment times, with three places each.
SERIES = """series:
  - id: turns
    category: clinic
    icon: medkit
    name: {{zh: 量血压, en: Blood pressure}}
    line: {{zh: 一个一个量, en: One at a time}}
    whom: {{zh: 所有人, en: Everybody}}
    where: {{zh: {where}, en: {where}}}
    cost: {{zh: 免费, en: Free}}
    who: {{zh: 志愿者, en: Volunteers}}
    repeat: {{every: day}}
    starts: 08:00
    ends: {ends:02}:00
    turn_minutes: 5
    capacity: {capacity}
    party_max: 1
    opens_days: 14
    contact: {{phone: required, name: none}}
"""


class Centre(Visitors):
    def __init__(self, stage: Stage, scale: int, size: tuple[int, ...]) -> None:
        self.own, self.scale = stations.start(stage, stations.CENTRE), scale
        self.costs: dict[str, list[tuple[float, float]]] = collections.defaultdict(list)
        Guide(self.own.hub, self.own.client, self.own.id).load(make_list(ERRANDS * scale))
        self.folder = self.own.export(f"{stage.folder}/content{scale}")
        self.add_offers()
        super().__init__(self.own.start_kiosk(size=size))
        self.go("menu.book", "day.1")
        for _ in range(3):
            self.time("own times: a session, all free", "session.turns.*")
            self.go("nav.back")
        self.end()
        for _ in range(BOOKINGS * scale):
            self.go("menu.book", "day.1", "session.turns.*")
            self.fill_in()
            assert self.tree.screen == "result", str(self.tree)
            self.end()
        self.make_card()

    def add_offers(self) -> None:
        folder, clerk = pathlib.Path(self.folder, self.own.id), self.own.client
        write_events(folder, EVENTS * self.scale, starts="15:00", ends="20:00",
                     capacity=2 * BOOKINGS * self.scale, **QUESTIONS)
        write_offers(folder, self.scale)
        self.publish_series("大厅")
        self.people = make_people(BOOKINGS * self.scale)
        confirm_chain(clerk, preview_chain(clerk, clerk.get("/counter/signups/" + SESSION),
                                           self.people))

    def publish_series(self, where: str) -> None:
        series = SERIES.format(where=where, ends=8 + self.scale,
                               capacity=36 * self.scale)
        pathlib.Path(self.folder, self.own.id, "turns.yaml").write_text(series, encoding="utf-8")
        self.own.hub.ctl("load", self.folder)

    def go(self, *patterns: str) -> None:
        for pattern in patterns:
            while not self.choose(pattern):
                assert self.choose("nav.next"), f"{pattern}\n{self.tree}"

    def end(self) -> None:
        self.choose("nav.end")
        self.choose("idle.end")

    def scan_card(self) -> None:
        self.kiosk.scan(self.card)
        self.tree = self.kiosk.wait(lambda tree: "件事" in tree.text(), "the card's errands")

    def make_card(self) -> None:
        self.go("menu.report", "item.road*")
        self.fill_in()
        self.go("card.offer", "card.save")
        self.card, = self.kiosk.slips()[-1].qr_texts()
        for _ in range(CARD_REQUESTS * self.scale - 1):
            self.end()
            self.scan_card()
            self.file()
        self.end()

    @contextlib.contextmanager
    def timed(self, step: str) -> Iterator[None]:
        """Records the CPU time that kiosk and hub use for the block. It waits until the kiosk is
        idle, so handling the hub's response is included."""
        hub = self.own.hub.process.pid
        kiosk_ms, hub_ms = wait_for_rest(self.kiosk)[1], read_cpu_ms(hub)[1]
        yield
        self.costs[step].append((wait_for_rest(self.kiosk)[1] - kiosk_ms,
                                 read_cpu_ms(hub)[1] - hub_ms))
        self.tap()

    def time(self, step: str, pattern: str) -> None:
        assert self.find(pattern), f"{pattern}\n{self.tree}"
        with self.timed(step):
            self.kiosk.display.hand.tap(*self.find(pattern)[0].centre)

    def use_guide(self) -> None:
        self.time("guide: the topics", "menu.policy")
        self.time("guide: one topic", "topic.*")
        self.time("guide: one errand", "item.*")
        self.go("nav.home")
        self.time("search: the page, with the pinyin model", "home.search")
        for place, letter in enumerate(QUERY):
            self.time(f"search: {'a further' if place else 'the first'} letter", "key." + letter)
        self.time("search: choosing the word", "candidate.0")
        self.end()

    def use_bookings(self) -> None:
        self.go("menu.book")
        self.time("own times: the day", "day.1")
        self.time("own times: a session, half booked", "session.turns.*")
        self.end()
        with self.timed("a card: its scan"):
            self.scan_card()
        self.time("a card: its list", "home.card")
        self.end()

    def type(self, digits: str) -> None:
        self.go(*("key." + digit for digit in digits))

    def read_offers(self) -> None:
        self.time("offers: the notices", "home.notices")
        self.go("nav.home")
        self.time("offers: the opening hours", "home.hours")
        self.go("nav.home")
        self.time("offers: the services", "menu.services")
        self.go("nav.home")
        self.time("offers: the home screen in English", "nav.lang")
        self.time("offers: the events in English", "menu.book")
        self.end()

    def book_and_correct(self) -> None:
        self.time("events: the list", "menu.book")
        self.time("events: one day", "day.1")
        self.time("events: one with a photo", "session.pictured*")
        self.time("events: its form", "session.book")
        self.fill_in(until="submit")
        self.time("events: the result", "submit")
        code = re.search(r"查询码.*?(\d\d \d\d \d\d \d\d)", self.tree.text(), re.DOTALL)[1]
        self.end()
        self.go("menu.tickets", "tickets.number")
        self.type(code.replace(" ", ""))
        self.time("a second visit: her short code", "tickets.go")
        self.go("ticket.add")
        self.time("a second visit: a question again", "correct.size")
        self.choose("field.agree")
        self.go("field.size.large")
        self.time("a second visit: the correction", "submit")
        assert self.tree.screen == "ticket", str(self.tree)
        self.end()

    def check_in(self) -> None:
        self.tree = walk_away(self.kiosk)
        self.time("from the idle screen to the home screen", IDLE)
        self.time("a second visit: the running events", "home.check_in")
        self.go("arrive.pictured0")
        self.type(self.people.pop()[1])
        self.time("a second visit: checking in by phone number", "tickets.go")
        assert self.tree.has("已签到"), str(self.tree)
        self.end()

    def use_list_to_tell(self) -> None:
        self.tree = MemberTest().sign_in(self.kiosk, self.own.badge, self.own.pin)
        self.tree = self.kiosk.wait(lambda tree: tree.has("staff.tell"), "people to tell")
        self.time("people to tell: the list", "staff.tell")
        self.time("people to tell: its next page", "nav.next")
        self.time("people to tell: one person", "concerned.*")
        self.time("people to tell: told", "tell.told")
        self.end()


def main(rounds: str = "5", size: str = "1080x1920") -> None:
    with Stage(MORNING) as stage:
        centres = [Centre(stage, scale, tuple(map(int, size.split("x")))) for scale in (1, 10)]
        for centre in centres * int(rounds):
            centre.use_guide()
            centre.use_bookings()
            centre.read_offers()
            centre.book_and_correct()
        stage.clocks.pass_s(stage.clocks.seconds_until(AFTERNOON))
        for centre in centres * int(rounds):
            centre.check_in()
        for centre in centres:
            centre.publish_series("东屋")
            centre.kiosk.wait_revision()
        for centre in centres * int(rounds):
            centre.use_list_to_tell()
    print("  usual     ×10  ratio   hub    ×10  (processor ms)")
    for step in centres[0].costs:
        (few, few_hub), (many, many_hub) = (map(statistics.median, zip(*centre.costs[step]))
                                            for centre in centres)
        print(f"{few:7.1f} {many:7.1f} {many / few:6.2f} {few_hub:5.1f} {many_hub:6.1f}  {step}")


if __name__ == "__main__":
    main(*sys.argv[1:])
