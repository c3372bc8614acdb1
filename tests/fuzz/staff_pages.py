"""Fuzzes the staff web page of a hub of its own, which has the demo's history and a full register.

A member of each role follows the links and forms that the pages offer, and changes some of them on
the way. The run fails if the hub ends, answers with a server error, or needs too much memory for a
page. The seed fixes the choices; ids are the hub's own, so a failure also prints the last requests.
"""

import argparse
import collections
import http.client
import itertools
import os
import pathlib
import random
import re
import sys
import time
import urllib.parse

import sample
from plain_client import Client, register, widen_content
from stage import Hub, Stage, StageTest

ROLES = {"greeter": ["--role", "greeter", "--station", "demo"],
         "officer": ["--role", "officer", "--station", "demo", "--grids", "g1"],
         "head": ["--role", "head", "--station", "demo"],
         "head-of-all": ["--role", "head"]}
STEPS = ["", ".", "..", "-", "0", "-1", "1", "7", "255", "65536", "2147483647", "2147483648",
         "-2147483648", "9223372036854775807", "99999999999999999999", "2000", "2099", "2099-q4",
         "2000-01", "2027-13", "2027-02-30", "0000-00-00", "9999-12-31", "a" * 63, "a" * 64,
         "a" * 200, "f" * 32, "x.pdf", "x.xlsx", "x.csv", "%ff", "%00", "%0d%0a", "%22%3e", "%25n"]
TEXTS = ["", " ", "王", "王秀英", "13800000001", "8:30", "2400", "\"'<b>&\\", "%s%n", "\n\r\t", "\0",
         b"\xff\xfe", b"\xe7\x8e", "\u202e\u200b", "😀" * 200, "王" * 200, "王" * 1700, "9" * 300,
         "a" * 5000, "{1}{9}", "a" * 20000]
# A head that fills libmicrohttpd's 16 KiB buffer never reaches the routes. The library refuses it,
# or drops the connection without an answer. Each argument of the query takes room there too.
NEARLY_TOO_LONG = 14000
ARGUMENT_BYTES = 64
# These forms would end the fuzzer's own logins, or change its roles.
LOCKS_OUT = re.compile(r"^/counter/(out$|admin/(staff|renew|end)/fuzz-)")
PLAUSIBLE = ["王", "楼道的灯不亮", "13800000001", "1", "3", "12", "830", "19410308"]


def shape_of(target):
    """What the addresses of one kind of page have in common."""
    return re.sub(r"[0-9A-Fa-f]{8,}|[0-9A-Z]{6,}|\d+", "N", target)


class Fuzzer:
    def __init__(self, hub, seed):
        self.random = random.Random(seed)
        self.recent = collections.deque(maxlen=12)
        self.tried = collections.Counter()
        self.statuses = collections.Counter()
        self.words = list(STEPS)
        self.members = []
        for name, options in ROLES.items():
            hired = hub.ctl("staff", "add", "--id", "fuzz-" + name, "--name", "李姐", *options)
            client = Client(hub.port)
            self.members.append((name, hired, client, [client.sign_in(hired)]))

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
        values = {name: self.random.choice(PLAUSIBLE if name in form.typed else offered)
                  for name, offered in form.fields.items()}
        if form.buttons:
            values.update([self.random.choice(form.buttons)])
        names = [name for name in values if name != "token"]
        while names and self.random.random() < 0.35:
            name = self.random.choice(names)
            values[name] = self.mutate_value(values[name])
        if names and self.random.random() < 0.05:
            del values[self.random.choice(names)]
        if "table" in values:
            values["table"] = self.make_table()
        return values

    def choose(self, name, page):
        """A link or form of the page, preferring the kinds that this member has tried least."""
        offers = {shape_of(link): link for link in self.random.sample(page.links, len(page.links))}
        offers.update({shape_of(repr((form.action, form.fields.get("at"), form.buttons[:1]))): form
                       for form in page.forms if not LOCKS_OUT.search(form.action)})
        shape = self.random.choices(
            list(offers), [1 / (1 + self.tried[name, one]) ** 2 for one in offers])[0]
        self.tried[name, shape] += 1
        return offers[shape]

    def step(self):
        name, hired, client, pages = self.random.choice(self.members)
        offer = self.choose(name, pages[-1] if self.random.random() < 0.85
                            else self.random.choice(pages))
        if isinstance(offer, str):
            self.words += [step for step in offer.split("/") if step not in self.words[-3000:]]
            while self.random.random() < 0.3:
                offer = self.mutate_path(offer)
            target = "/" + urllib.parse.quote(offer, safe="/%?=&").lstrip("/")
            self.recent.append("%s: GET %.400s" % (name, target))
            if len(target) + ARGUMENT_BYTES * target.count("&") > NEARLY_TOO_LONG:
                return
            page = client.get(target)
        else:
            values = self.fill(offer)
            self.recent.append("%s: %s %s %.600r" % (name, offer.method, offer.action, values))
            page = client.submit(offer, values)
        self.statuses[page.status] += 1
        if page.status >= 500:
            raise AssertionError("the answer is %d: %.200r" % (page.status, page.body))
        if any(form.action == "/counter/in" for form in page.forms):
            pages[:] = [client.sign_in(hired)]
        elif page.links:
            pages.append(page)
            if len(pages) > 300:
                del pages[self.random.randrange(1, 200)]


def start_hub(stage, residents):
    content, table = os.path.join(stage.folder, "content"), pathlib.Path(stage.folder, "all.csv")
    hub = Hub(stage, content=content)
    stage.hubs.append(hub)
    sample.write_content(sample.SOURCE, content).check_returncode()
    widen_content(content)
    sample.make_history(hub.db, content).check_returncode()
    table.write_bytes(register(residents))
    sample.run(os.path.join(sample.BIN, "yizhanctl"), "import", str(table), "--station", "demo",
               "--yes", "--db", hub.db).check_returncode()
    return hub.start()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=600)
    parser.add_argument("--steps", type=int, help="stop after so many, if that comes first")
    parser.add_argument("--seed", type=int, default=random.SystemRandom().randrange(10 ** 6))
    parser.add_argument("--residents", type=int, default=6000)
    options = parser.parse_args()
    print("seed", options.seed, flush=True)
    with Stage(StageTest.begins) as stage:
        hub = start_hub(stage, options.residents)
        fuzzer = Fuzzer(hub, options.seed)
        until = time.monotonic() + options.seconds
        try:
            for _ in itertools.islice(itertools.takewhile(
                    lambda _: time.monotonic() < until, itertools.count()), options.steps):
                fuzzer.step()
            if hub.stop() != 0 or "too much memory" in stage.tail(hub.log, 10 ** 6):
                raise AssertionError("the hub's log reports a failure")
        except (AssertionError, OSError, ValueError, http.client.HTTPException) as error:
            print("\n".join(fuzzer.recent))
            hub.stop()
            print(stage.tail(hub.log))
            return "seed %d failed: %r" % (options.seed, error)
    print("%d steps on %d kinds of link and form; answers: %s" % (
        sum(fuzzer.statuses.values()), len({shape for _, shape in fuzzer.tried}),
        dict(sorted(fuzzer.statuses.items()))))
    return 0


if __name__ == "__main__":
    sys.exit(main())
