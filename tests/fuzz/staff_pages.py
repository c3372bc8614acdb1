"""Crawls the staff web page of a lived-in station as every role, and then fuzzes it.

Each member follows the links that the pages offer, opens pages that others were shown, and sends
forms. A seed fails on an offered link that is refused, a raw id or path in the text, and personal
data that the member may not read. Its last requests have damaged addresses and values. At any time
it fails if the hub ends, answers with a server error, or needs too much memory for a page.

The seed fixes the choices. Ids are the hub's own, so a failure also prints the requests.
"""

import argparse
import contextlib
import datetime
import http.client
import itertools
import os
import random
import sqlite3
import sys
import tempfile
import time
import urllib.parse

import crawl_station
from crawl_routes import Routes
from crawler import Crawler
from plain_client import register
from stage import Stage

STEPS = ["", ".", "..", "-", "0", "-1", "1", "7", "255", "65536", "2147483647", "2147483648",
         "-2147483648", "9223372036854775807", "99999999999999999999", "2000", "2099", "2099-q4",
         "2000-01", "2027-13", "2027-02-30", "0000-00-00", "9999-12-31", "a" * 63, "a" * 64,
         "a" * 200, "f" * 32, "x.pdf", "x.xlsx", "x.csv", "%ff", "%00", "%0d%0a", "%22%3e", "%25n"]
TEXTS = ["", " ", "王", "王秀英", "13800000001", "8:30", "2400", "\"'<b>&\\", "%s%n", "\n\r\t", "\0",
         b"\xff\xfe", b"\xe7\x8e", "\u202e\u200b", "😀" * 200, "王" * 200, "王" * 1700, "9" * 300,
         "a" * 5000, "{1}{9}", "a" * 20000]
# An HTTP request head that fills libmicrohttpd's 16 KiB buffer never reaches the routes. The
# library refuses it, or drops the connection without a response. Each argument of the query takes
# room there too.
NEARLY_TOO_LONG = 14000
ARGUMENT_BYTES = 64
# Some seeds begin in the evening or days later, when visits and requests are overdue.
HOURS_LATER = (0, 0, 6, 11, 97)


class Fuzzer:
    def __init__(self, crawler):
        self.crawler, self.random = crawler, crawler.random
        self.words = list(dict.fromkeys(
            step for patterns in crawler.offers.values() for offers in patterns.values()
            for offer in offers.values() for step in offer.link.split("/")))

    def mutate_path(self, path):
        steps, choose = path.split("/"), self.random.choice
        at = self.random.randrange(min(2, len(steps) - 1), len(steps))
        word = choose(choose((STEPS, self.words)))
        return "/".join(choose((
            steps[:at] + [word] + steps[at + 1:], steps[:at] + [word] + steps[at:],
            steps[:at] + steps[at + 1:], steps[:at + 1], steps + [word],
            steps[:-1] + [choose(STEPS)],
            steps + [choose(("x", "1", word[:20]))] * choose((5, 20, 100, 600)))))

    def mutate_value(self, value):
        if isinstance(value, str) and "/" in value and self.random.random() < 0.7:
            return self.mutate_path(value)
        return self.random.choice(self.random.choice((TEXTS, STEPS, self.words)))

    def make_table(self):
        table = bytearray(register(self.random.randrange(40)))
        for _ in range(self.random.choice((0, 1, 5))):
            text, at = self.random.choice(TEXTS + STEPS), self.random.randrange(len(table))
            table[at:at + 3] = text if isinstance(text, bytes) else text.encode()
        return bytes(table)

    def fill(self, form):
        values = self.crawler.answer(form)
        names = [name for name in values if name != "token"]
        while names and self.random.random() < 0.6:
            name = self.random.choice(names)
            values[name] = self.mutate_value(values[name])
        if names and self.random.random() < 0.05:
            del values[self.random.choice(names)]
        if "table" in values:
            values["table"] = self.make_table()
        return values

    def step(self):
        member = self.crawler.pick_member()
        link = self.crawler.pick_offer(member).link
        self.crawler.count(member, self.crawler.pattern_of(link))
        while self.random.random() < 0.55:
            link = self.mutate_path(link)
        target = "/" + urllib.parse.quote(link, safe="/%?=&").lstrip("/")
        if len(target) + ARGUMENT_BYTES * target.count("&") > NEARLY_TOO_LONG:
            return
        if forms := self.crawler.list_forms(member.open(target)):
            key = self.crawler.pick(member, forms)
            self.crawler.count(member, key)
            if forms[key].action != "/counter/out":
                self.crawler.submit(member, forms[key], self.fill(forms[key]))


def run_seed(station, seed, steps, routes):
    """Runs the crawl for one seed, and returns True if it found no fault."""
    later = datetime.timedelta(hours=HOURS_LATER[seed % len(HOURS_LATER)])
    with Stage(crawl_station.PREPARED + later) as stage:
        hub, members, pages = crawl_station.start_copy(stage, station)
        db = sqlite3.connect("file:%s?mode=ro" % hub.db, uri=True)
        db.row_factory = sqlite3.Row
        crawler = Crawler(hub, db, members, seed, routes)
        try:
            with contextlib.closing(db):
                crawler.crawl(pages, steps * 3 // 4)
                # Pages are not checked for raw ids and paths here, because the fuzzer itself types
                # such text into the forms.
                crawler.checks_text = False
                crawler.repeat(Fuzzer(crawler).step, steps // 4)
            status, log = hub.stop(), stage.tail(hub.log, 10 ** 6)
            if status != 0 or "too much memory" in log or "runtime error: " in log:
                raise AssertionError("the hub's log reports a failure")
        except (AssertionError, OSError, ValueError, http.client.HTTPException) as error:
            crawler.findings["failure"] = "%s\n%r; the hub's exit status is %d\n%s" % (
                "\n".join(crawler.recent), error, hub.stop(), stage.tail(hub.log))
    print(*crawler.findings.values(), (
        "seed %d %s: %d pairs of member and kind of page, %d changes, answers %s" % (
            seed, "FAILED" if crawler.findings else "passed", len(crawler.pairs), crawler.changes,
            dict(sorted(crawler.statuses.items())))), sep="\n", flush=True)
    return not crawler.findings


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=600, help="begin no seed after so long")
    parser.add_argument("--seeds", type=int, help="stop after so many, if that comes first")
    parser.add_argument("--seed", type=int, default=random.SystemRandom().randrange(10 ** 6),
                        help="the first seed")
    parser.add_argument("--steps", type=int, default=800, help="the requests of each seed")
    parser.add_argument("--residents", type=int, default=6000)
    parser.add_argument("--station", metavar="DIR",
                        help="keep the prepared station here, or use the one that is here")
    options = parser.parse_args()
    routes, results = Routes(), []
    with tempfile.TemporaryDirectory(prefix="yz-") as scratch:
        station = options.station or scratch
        if not os.path.exists(os.path.join(station, "crawl.json")):
            crawl_station.prepare(station, options.residents)
        until = time.monotonic() + options.seconds
        for seed in itertools.islice(itertools.count(options.seed), options.seeds):
            results.append(run_seed(station, seed, options.steps, routes))
            if time.monotonic() > until:
                break
    print(routes.describe())
    return 0 if all(results) else "%d of %d seeds failed" % (results.count(False), len(results))


if __name__ == "__main__":
    sys.exit(main())
