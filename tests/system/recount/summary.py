"""Counts the report of all stations a second time, from the diary that yizhan-life leaves."""

import contextlib
import fractions
import sqlite3

from books import tenths
from jobs import JobBooks

SUMS = {"骑手签到": "check-ins", "借用物品": "loans", "发放物资": "hand-outs", "活动场次": "events",
        "预约人次": "booked", "参加人次": "attendance", "受理事项": "filed", "办好的事": "settled",
        "居民评价": "rated"}
SERVICES = ("check-ins", "attendance", "filed", "loans", "hand-outs")
RATES = {"按时办好率": ("settled-in-time", "due"), "满意率": ("satisfied", "rated")}


def count_station(books, days):
    """Manual entries count, except in the ratings and the parts of a rate."""
    def count(measure):
        figures = [one for one in books.own("figure")
                   if one["counts"] == measure and not {"of", "share_of"} & set(one)]
        takes_entries = figures and measure in SUMS.values() and measure != "rated"
        figure = figures[0] if takes_entries else {"id": "", "counts": measure}
        return books._sum(figure, *days, None).n or 0
    return {measure: count(measure)
            for measure in (*SUMS.values(), "settled-in-time", "due", "satisfied")}


def describe(sums):
    return {"服务人次": sum(sums[measure] for measure in SERVICES),
            **{name: sums[measure] for name, measure in SUMS.items()},
            **{name: tenths(fractions.Fraction(100 * sums[part], sums[whole]))
               if sums[whole] else None for name, (part, whole) in RATES.items()}}


def count_columns(folder, stations, now, days):
    """Returns the numbers by their names: first of the total, and then of each station."""
    with contextlib.closing(sqlite3.connect(f"file:{folder}/hub.db?mode=ro", uri=True)) as db:
        states = dict(db.execute("SELECT ticket, state FROM report_booking"))
    diary = (folder / "diary.jsonl").read_text("utf-8").splitlines()
    each = [count_station(JobBooks(diary, station, now, states), days) for station in stations]
    total = {measure: sum(one[measure] for one in each) for measure in each[0]}
    return [describe(sums) for sums in (total, *each)]
