#!/usr/bin/env python3
"""Measures the memory of a kiosk in use, and prints the figures as JSON.

Visitors take turns to read, file a request, book and search, a minute apart. The centre is made by
the wizard of the measured programs. Any other kiosk on the machine lowers the PSS, because it
shares fonts and libraries.
"""

import argparse
import collections
import contextlib
import fnmatch
import json
import pathlib
import random
import re
import statistics
import subprocess
import sys
from collections.abc import Callable

import stage as staging
import stations
from bench.tour import touch
from clocks import MORNING
from inspection import Node, Tree
from stage import Kiosk, Stage

VISITS = 300
VISIT_S = 60
STEPS_MAX = 20
TIMED_SEARCHES = 15  # only this many searches, the last ones, are timed
QUIET_S = 1.5  # longer than the kiosk waits before it gives memory back
QUERIES = ("juzhuzheng", "laonianka", "yibao", "lifa", "shebaoka", "loushui", "yanglaojin",
           "jiesan", "dibao", "falv", "ludeng", "zufang", "canji", "hukou", "tingche")
TO_READ = ("menu.services", "menu.policy", "menu.community", "menu.together",
           "menu.about", "menu.request")
TO_FILE = ("item.fire-risk*", "item.road*", "item.street-light*", "item.looks*")
# Patterns of control ids, in order of preference. In a form, the simulated visitor touches a
# control that matches the first pattern which the screen has.
FORM_STEPS = ("submit", "contact.agree", "session.book", "form.next", "place.*", "field.*.*",
              "item.go", "nav.on", "nav.next")
DETOURS = ("place.other", "place.again", "field.what.other")


def read_memory_mb(pid: int) -> dict[str, float]:
    folder = pathlib.Path(f"/proc/{pid}")
    text = (folder / "smaps_rollup").read_text() + (folder / "status").read_text()
    sizes = dict(re.findall(r"^(\w+):\s+(\d+) kB", text, re.MULTILINE))
    names = {"pss": "Pss", "rss": "Rss", "anonymous": "Anonymous", "peak_rss": "VmHWM"}
    return {name: int(sizes[key]) / 1024 for name, key in names.items()}


class Visitors:
    """Simulates visitors at a kiosk. Each visit begins on the home screen, and the random seed is
    fixed, so every run makes the same choices."""

    def __init__(self, kiosk: Kiosk) -> None:
        self.kiosk, self.chance = kiosk, random.Random(1)
        self.tree: Tree = kiosk.settled()
        self.is_timed = False
        self.times: dict[str, list[float]] = collections.defaultdict(list)

    def tap(self, *nodes: Node) -> None:
        for node in nodes:
            self.kiosk.display.hand.tap(*node.centre)
        self.tree = self.kiosk.settled()

    def find(self, *patterns: str) -> list[Node]:
        return [node for node in self.tree.nodes if node.enabled and node.id not in DETOURS
                and any(fnmatch.fnmatchcase(node.id, pattern) for pattern in patterns)]

    def choose(self, *patterns: str) -> bool:
        """Touches one of the controls whose id fits a pattern, if the screen has any."""
        nodes = self.find(*patterns)
        if nodes:
            self.tap(self.chance.choice(nodes))
        return bool(nodes)

    def search(self) -> None:
        """Searches for a random query, and may time opening the search page, which loads the pinyin
        model, and typing the first letter. The times are the CPU time of all threads."""
        first, *further = self.chance.choice(QUERIES)
        timed = {"search_page_ms": "home.search", "first_letter_ms": "key." + first}
        for name, target in timed.items():
            if self.is_timed:
                self.times[name].append(touch(self.kiosk, target)["all_ms"])
                self.tap()
            else:
                self.tap(self.tree.node(target))
        for letter in further:
            self.tap(self.tree.node("key." + letter))
        self.choose("candidate.0")
        self.choose("found.page.*", "found.service.*", "found.request.*")

    def read(self) -> None:
        if self.chance.random() < 0.25:
            self.choose("nav.large")
        self.choose(*TO_READ)
        for _ in range(4):
            self.choose("topic.*", "item.[!g]*", "nav.next")

    def fill_in(self, until: str = "") -> None:
        """Fills in the form on the screen. It stops on the result screen, when a control matching
        `until` appears, or where the visitor can go no further, as in a fully booked session."""
        for _ in range(STEPS_MAX):
            if self.tree.screen == "result" or (until and self.find(until)):
                return
            if self.tree.screen == "contact" and self.tree.has("key.1"):
                phone = f"138{self.chance.randrange(10 ** 8):08}"
                self.tap(*(self.tree.node("key." + digit) for digit in phone))
            before = self.tree.text()
            if not any(self.choose(step) and self.tree.text() != before for step in FORM_STEPS):
                return

    def file(self) -> None:
        self.choose("menu.report")
        self.choose(*TO_FILE)
        self.fill_in()

    def book(self) -> None:
        self.choose("menu.book")
        for _ in range(STEPS_MAX):
            if self.choose("session.*"):
                break
            self.choose("nav.next")
        self.fill_in()

    def visit(self, number: int, is_timed: bool) -> None:
        self.is_timed = is_timed
        self.kiosk.stage.clocks.pass_s(VISIT_S)
        self.tree = self.kiosk.settled()
        if self.tree.screen == "attract":
            self.kiosk.display.hand.tap(self.tree.size[0] // 2, self.tree.size[1] // 4)
            self.tree = self.kiosk.settled()
        assert self.tree.screen == "home", str(self.tree)
        (self.read, self.file, self.book, self.search)[number % 4]()
        self.choose("nav.end")
        self.choose("idle.end")


def start_kiosk(stage: Stage, station: str) -> Kiosk:
    if station == "centre":
        return stations.start(stage, stations.CENTRE).start_kiosk()
    stage.start_hub(content=station)
    kiosk = stage.start_kiosk(content=station)
    kiosk.wait(lambda tree: tree.ids("menu."), "the home screen")
    return kiosk


def use_kiosk(stage: Stage, station: str, visits: int) -> dict[str, float]:
    """Simulates `visits` visits at a kiosk and leaves it idle. Its hub is then stopped, because
    libraries shared with the hub would distort the kiosk's memory figures."""
    kiosk = start_kiosk(stage, station)
    kiosk.stop()  # The first start fetches the content.
    kiosk.start().wait_online()
    visitors = Visitors(kiosk)
    for number in range(visits):
        visitors.visit(number, is_timed=number >= visits - 4 * TIMED_SEARCHES)
    kiosk.wait_handed_over()
    made = {view + "s": len(kiosk.hub.report(view)) for view in ("request", "booking")}
    if min(made.values()) < visits // 15:
        raise SystemExit(f"{visits} visits made only {made}, so the visitors lose their way")
    kiosk.wait_quiet(QUIET_S)
    kiosk.hub.stop()
    return {"pid": kiosk.process.pid, **made,
            **{name: statistics.median(times) for name, times in visitors.times.items()}}


def measure(kiosks: dict[str, tuple[str, str]],
            meanwhile: Callable[[], None] = lambda: None) -> dict[str, dict[str, float]]:
    """Returns the figures of one or two kiosks, each given by its programs' folder and its station.

    Two kiosks are used at once, and share pages. When the first has ended, the second's PSS rises
    by what that sharing had taken off each of the two."""
    with contextlib.ExitStack() as stack:
        runs = {name: stack.enter_context(subprocess.Popen(
            [sys.executable, "-B", __file__, "--stay", "--programs", programs, station],
            text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE))
            for name, (programs, station) in kiosks.items()}
        meanwhile()
        said = {name: run.stdout.readline() for name, run in runs.items()}
        if not all(said.values()):
            raise SystemExit("the visits have failed")
        found = {name: json.loads(line) for name, line in said.items()}
        for figures in found.values():
            figures.update(read_memory_mb(figures["pid"]))
        if len(found) == 2:
            first, second = found
            runs[first].communicate()
            shared = read_memory_mb(found[second]["pid"])["pss"] - found[second]["pss"]
            for figures in found.values():
                figures["pss"] += shared
    return found


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("station", help="centre, or a folder of content with the station demo")
    parser.add_argument("visits", type=int, nargs="?", default=VISITS)
    parser.add_argument("--stay", action="store_true", help="keep the kiosk until the input ends")
    parser.add_argument("--programs", default=staging.BIN, help="another release's, for example")
    options = parser.parse_args()
    staging.BIN = options.programs
    with Stage(MORNING) as stage:
        figures = use_kiosk(stage, options.station, options.visits)
        print(json.dumps({**figures, **read_memory_mb(figures["pid"])}), flush=True)
        if options.stay:
            sys.stdin.read()


if __name__ == "__main__":
    main()
