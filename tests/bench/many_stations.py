"""Compares a rest stop's kiosk on a hub of 3 stations with one on a hub of 30.

The wizard makes all stations. The kiosks take turns, so they meet the same machine. The times are
the median processor time of the thread that draws.
"""

import collections
import dataclasses
import os
import pathlib
import re
import statistics

import stations
from bench.tour import wait_for_rest
from clocks import MORNING
from stage import Kiosk, Stage
from system.upgrade.users import publish

FEW, MANY = 3, int(os.environ.get("YIZHAN_BENCH_STATIONS", "30"))
ROUNDS = int(os.environ.get("YIZHAN_BENCH_ROUNDS", "7"))
NEIGHBOURS_MAX = 8
LETTERS = "falvzixun"
GOAL = 1.2
START, READY, SEARCH, MEMORY = ("start, until the search is ready, ms", "start, all threads, ms",
                                "a search of nine keys, ms", "private memory after it, MB")


def read_processor_ms(kiosk: Kiosk, threads: str) -> float:
    tasks = pathlib.Path(f"/proc/{kiosk.process.pid}/task").glob(threads + "/schedstat")
    return sum(int(task.read_text().split()[0]) for task in tasks) / 1e6


def open_hub(stage: Stage, size: int) -> tuple[stations.Station, list[str]]:
    """Starts a hub with `size` stations. Returns the first, a rest stop, and the ids of the others,
    which are in turn a centre, a service point and a rest stop."""
    own = stations.start(stage, stations.REST_STOP)
    others = []
    for number in range(size - 1):
        answers = (stations.CENTRE, stations.POINT, stations.REST_STOP)[number % 3]
        named = {**answers.station, "name": f"{answers.station['name']}{number}"}
        stage.clocks.pass_s(5)
        others.append(stations.answer_wizard(own.client,
                                             dataclasses.replace(answers, station=named)))
    return own, others


def choose_neighbours(own: stations.Station, ids: list[str]) -> None:
    page = own.client.get(f"/counter/content/station/edit/{own.id}?station={own.id}")
    publish(own.client, page, {f"f.neighbours.{i}": one for i, one in enumerate(ids)})


def use(kiosk: Kiosk, figures: dict[str, list[float]]) -> None:
    drawing = str(kiosk.start().process.pid)
    kiosk.wait_online()
    wait_for_rest(kiosk)
    figures[START].append(read_processor_ms(kiosk, drawing))
    figures[READY].append(read_processor_ms(kiosk, "*"))
    kiosk.tap("home.search")
    spent = 0.0
    for letter in LETTERS:
        node = kiosk.settled().node("key." + letter)
        wait_for_rest(kiosk)
        began = read_processor_ms(kiosk, drawing)
        kiosk.display.hand.tap(*node.centre)
        kiosk.settled()
        spent += read_processor_ms(kiosk, drawing) - began
    if not kiosk.settled().ids("found.station."):
        raise SystemExit("the search has not found the centre's legal advice")
    figures[SEARCH].append(spent)
    memory = pathlib.Path(f"/proc/{drawing}/smaps_rollup").read_text()
    figures[MEMORY].append(int(re.search(r"Pss_Anon: +(\d+)", memory)[1]) / 1024)
    kiosk.stop()


def measure() -> tuple[str, dict]:
    with Stage(MORNING) as stage:
        few, _ = open_hub(stage, FEW)
        many, others = open_hub(stage, MANY)
        most = dataclasses.replace(many, id=others.pop(2))
        choose_neighbours(many, others[:FEW - 1])
        choose_neighbours(most, others[:NEIGHBOURS_MAX])
        kiosks = {}
        for name, own in (("few", few), ("many", many), ("most_neighbours", most)):
            kiosks[name] = own.start_kiosk()
            kiosks[name].wait_revision()
            kiosks[name].stop()
        rounds = {name: collections.defaultdict(list) for name in kiosks}
        for _ in range(ROUNDS):
            for name, kiosk in kiosks.items():
                use(kiosk, rounds[name])
    figures = {name: {row: statistics.median(values) for row, values in rows.items()}
               for name, rows in rounds.items()}
    text = (f"\n## A rest stop's kiosk: medians of {ROUNDS} rounds\n\n"
            f"| | {FEW} stations | {MANY} stations | ratio | goal "
            f"| with {NEIGHBOURS_MAX} neighbours | ratio |\n|---|---:|---:|---:|---|---:|---:|\n")
    for row, base in figures["few"].items():
        large, crowded = figures["many"][row], figures["most_neighbours"][row]
        text += (f"| {row} | {base:.1f} | {large:.1f} | {large / base:.2f} | ≤ {GOAL} "
                 f"| {crowded:.1f} | {crowded / base:.2f} |\n")
    return text, figures
