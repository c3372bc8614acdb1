"""Independently recounts the services given at all stations, from the event log (diary.jsonl) that
the simulation yizhan-life writes."""

import contextlib
import sqlite3

from jobs import JobBooks

MEASURES = {"骑手签到": "check-ins", "参加人次": "attendance", "受理事项": "filed", "借用物品": "loans"}


def count_station(books, days):
    """Returns one station's counts of services between these days, and their total. Amounts that
    staff entered by hand are included, except for supplies, of which each hand-out is one
    service."""
    def count(measure):
        figures = [one for one in books.own("figure")
                   if one["counts"] == measure and not {"of", "share_of"} & set(one)]
        return books._sum(figures[0] if figures else {"id": "", "counts": measure}, *days, None).n
    parts = {name: count(measure) or 0 for name, measure in MEASURES.items()}
    parts["领取物资"] = sum(days[0] <= item.day <= days[1] for item in books.flows["hand-outs"])
    return {"服务人次": sum(parts.values()), **parts}


def count_columns(folder, stations, now, days):
    """Returns a list of dicts from a service's name to its count: first the total of all stations,
    and then one for each station."""
    with contextlib.closing(sqlite3.connect(f"file:{folder}/hub.db?mode=ro", uri=True)) as db:
        states = dict(db.execute("SELECT ticket, state FROM report_booking"))
    diary = (folder / "diary.jsonl").read_text("utf-8").splitlines()
    each = [count_station(JobBooks(diary, station, now, states), days) for station in stations]
    total = {measure: sum(one[measure] for one in each) for measure in each[0]}
    return [total, *each]
