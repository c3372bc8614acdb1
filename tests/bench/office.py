"""The staff's half of the benchmark `office` (office.c).

    office.py content SOURCE TARGET     writes the content
    office.py multiply SOURCE TARGET YIZHANCTL DB
                                        publishes a copy with ten times the demo station's objects
    office.py work FOLDER PORT          keeps the pages open, times clicks and searches, prints a
                                        letter as each phase begins, and writes FOLDER/pages.json

YIZHAN_BENCH_ONLY is a regular expression for the names of the rows to measure.
"""

import asyncio
import contextlib
import dataclasses
import gzip
import itertools
import json
import os
import pathlib
import random
import re
import shutil
import sqlite3
import subprocess
import sys
import time
import urllib.parse

import yaml

from bench import editing
from plain_client import Client, widen_content

# The staff pages to time. Each row has a URL path after /counter, and the staff accounts that open
# it (see `probes` in office.c). A name in braces is a key of SAMPLES, and is replaced by another of
# its ids in every HTTP request.
PAGES = (
    ("", "head officer street"),
    ("/requests", "head street"),
    ("/requests?view=all&page=3", "head street"),
    ("/requests?view=settled&grid=g1&kind=bench-repair&date=quarter", "head"),
    ("/matter/{request}", "head"),
    ("/guests", "greeter"),
    ("/resident/{resident}", "head"),
    ("/figures", "head street"),
    ("/admin", "head"),
    ("/ledger/people", "head officer"),
    ("/ledger/people/list/here/age/_p600", "head"),
    ("/ledger/people/list/unfiled/_age.80", "head"),
    ("/ledger/people/list/unfiled/_class.child-in-need", "head"),
    ("/ledger/people/list/alike", "head"),
    ("/ledger/people/_estate.towers/_building.2", "head"),
    ("/ledger/people/needs", "head"),
    ("/ledger/people/person/{resident}", "head"),
    ("/ledger/care/files", "head"),
)
# The pages of the content editor, in the same format as PAGES. They are allowed a longer response
# time.
EDITOR_PAGES = (
    ("/content", "head"),
    ("/content/series", "head"),
    ("/content/series/edit/calligraphy", "head"),
    ("/content/series/new", "head"),
    ("/content/service", "head"),
    ("/content/request/edit/home-repair", "head"),
)
# Search terms for the filter on the register of residents, each with whether it should find
# somebody.
REGISTER_WORDS = (("0042", True), ("没有这个人", False))
SAMPLES = {
    "request": "SELECT ticket FROM request WHERE kiosk LIKE 'demo-%' ORDER BY op DESC LIMIT 500",
    "resident": "SELECT r.id FROM resident r JOIN op o ON o.n = r.op"
                " WHERE o.body LIKE '%\"keeper-0\"%' ORDER BY r.op LIMIT 3",
    "untaken": "SELECT ticket FROM request WHERE kiosk LIKE 'demo-%' AND state = 'filed'"
               " ORDER BY op DESC LIMIT 20",
}
# Each row has a search query, the staff accounts that search for it, and the expected kind of
# result. street.c creates the residents that are searched for.
SEARCHES = (
    ("王伟伟", "head street", "residents"),
    ("王", "head", "residents"),
    ("139 0000 0042", "head", "residents"),
    ("0042", "officer", "residents"),
    ("高楼新城1号楼1单元201", "head", "residents"),
    ("漏水", "head street", "requests"),
    ("漏水", "greeter", None),
    ("没有这个人", "head street", None),
    ("wangweiwei", "head", "residents"),
    ("meiyouzhegeren", "street", None),
)
# The pages that the staff accounts which are not being timed keep open.
OPEN_PAGES = ("", "", "/requests", "/guests")

PAGE_MS, SEARCH_MS, EDITOR_MS = 50, 200, 200
ROUNDS, IDLE_S, PAUSE_S, PATIENCE_S = 30, 8, 0.02, 120
LAST_PAGE_MS, OPS_TO_CROWD, FEW_PAGES = 500, 5, 20
ONLY = re.compile(os.environ.get("YIZHAN_BENCH_ONLY", ""))
PULSE_S, STILL_S = 1, 60  # as in src/hub/web/shell/live.js
STATIONS = 30
# The content sections of the demo station that grow over the years. The benchmark has TIMES as many
# objects in each as the example does.
GROWING = ("series", "rooms", "services", "requests", "notices", "pages", "lendables", "supplies")
TIMES = 10

STATION = """station:
  id: {id}
  name: {{zh: 驿站 {id}, en: Station {id}}}
  area: 街道
  address: 临河路
  hours: 每天
  phone: 000-0301
  desk: {{opens: 09:00, closes: 18:00}}
  counter_page: true
grids:
  - {{id: {id}-grid, name: 网格, portrait: 网格, plan: 网格, steward: 网格员, steward_hours: 每天}}
menus:
  - id: {id}-menu
    audience: resident
    items:
      - {{id: book, icon: calendar, name: {{zh: 预约, en: Book}}, target: tickets}}
"""
COURSE = """series:
  - {{id: {id}-course, category: council, icon: brush, name: {{zh: 书法班, en: Calligraphy}},
     repeat: {{every: day}}, starts: "10:00", ends: "11:00", capacity: 100, party_max: 3,
     opens_days: 2, line: 写字, cost: 免费, contact: {{phone: optional, name: surname}}}}
"""
REQUEST = """requests:
  - id: bench-repair
    category: voice
    icon: wrench
    line: 小修
    cost: 免费
    name: {zh: 上门维修, en: Home repair}
    fields:
      - {id: words, kind: text, class: personal, max: 60, label: {zh: 哪里坏了, en: What is broken}}
    urgencies:
      - {id: usual, name: 一般, promise: 三天内, within: {unit: hours, n: 72}}
    contact: {phone: optional, name: surname}
"""


def write_content(source, target):
    folder = pathlib.Path(shutil.copytree(source, target))
    widen_content(folder)
    (folder / "bench.yaml").write_text(REQUEST, "utf-8")
    (folder / "demo/bench.yaml").write_text(COURSE.format(id="demo"), "utf-8")
    for name in ("s%d" % i for i in range(1, STATIONS)):
        (folder / name).mkdir()
        (folder / name / "station.yaml").write_text((STATION + COURSE).format(id=name), "utf-8")


def add_photographs(folder):
    """Gives each copy of the calligraphy class in the content folder a photograph of its own."""
    photos = ["photos:"]
    for nth in range(TIMES):
        pathlib.Path(folder, f"demo/class-{nth}.png").write_bytes(editing.make_photograph(nth))
        photos.append(f"  - {{id: class-{nth}, name: 书法班, picture: class-{nth}.png}}")
    pathlib.Path(folder, "demo/photographs.yaml").write_text("\n".join(photos) + "\n", "utf-8")
    for path in pathlib.Path(folder, "demo").glob("*.yaml"):
        path.write_text(re.sub(
            r"(?m)^( *)- id: calligraphy(?:-(\d+))?$",
            lambda found: f"{found[0]}\n{found[1]}  photo: class-{found[2] or 0}",
            path.read_text("utf-8")), "utf-8")


def copy_node(node):
    """Copies a YAML node. copy.deepcopy takes many times as long."""
    if isinstance(node, yaml.ScalarNode):
        return yaml.ScalarNode(node.tag, node.value, style=node.style)
    children = [tuple(map(copy_node, one)) if isinstance(one, tuple) else copy_node(one)
                for one in node.value]
    return type(node)(node.tag, children, flow_style=node.flow_style)


def copy_object(node, nth):
    """Copies a content object. The copy gets its own id and stock group, and no room, so that it
    does not clash with the original."""
    twin = copy_node(node)
    twin.value = [(key, value) for key, value in twin.value if key.value != "room"]
    for key, value in twin.value:
        if key.value == "id":
            value.value += "-%d" % nth
        elif key.value == "group":
            value.value += str(nth)
    return twin


def multiply_content(source, target):
    """Copies the content from `source` to `target`, with each object of the GROWING sections there
    TIMES times. It works on YAML nodes, because loading the values would turn 09:00 into a
    number."""
    shutil.rmtree(target, ignore_errors=True)
    # Leave out the station riverside, so that the hub keeps its content as it is. The simulated
    # history gave it a care plan that its files lack (recount/life.c), and the hub refuses to drop
    # a plan with open alerts.
    shutil.copytree(source, target, ignore=shutil.ignore_patterns("riverside"))
    for path in sorted(pathlib.Path(target, "demo").glob("*.yaml")):
        root = yaml.compose(path.read_text("utf-8"), yaml.CSafeLoader)
        sections = [value for key, value in root.value if key.value in GROWING]
        for section in sections:
            section.value += [copy_object(one, nth)
                              for nth in range(1, TIMES) for one in section.value]
        if sections:
            text = yaml.serialize(root, Dumper=yaml.CSafeDumper, allow_unicode=True, width=10000)
            path.write_text(text, "utf-8")


@dataclasses.dataclass
class Answer:
    status: int
    headers: dict
    body: bytes

    @property
    def text(self):
        is_packed = self.headers.get("content-encoding") == "gzip"
        return (gzip.decompress(self.body) if is_packed else self.body).decode()


class Browser:
    """One login with one connection. All of them come from one address behind a proxy."""

    def __init__(self, port, member, cookie):
        self.port, self.member, self.cookie = port, member, cookie
        self.reader = self.writer = self.token = None

    async def ask(self, path, form=None, is_refresh=False):
        """Like a browser, it asks again if the hub has just closed an idle connection."""
        is_reused = self.writer is not None
        try:
            return await self.ask_once(path, form, is_refresh)
        except asyncio.IncompleteReadError as error:
            if not is_reused or form or error.partial:
                raise
        self.hang_up()
        return await self.ask_once(path, form, is_refresh)

    async def ask_once(self, path, form, is_refresh):
        if self.writer is None or self.reader.at_eof():
            self.reader, self.writer = await asyncio.open_connection("127.0.0.1", self.port)
        body = urllib.parse.urlencode(form or {})
        lines = ["%s /counter%s HTTP/1.1" % ("POST" if form else "GET", path), "Host: hub",
                 "Cookie: yizhan_counter=" + self.cookie, "X-Forwarded-For: 192.0.2.1",
                 "Accept-Encoding: gzip", "Content-Type: application/x-www-form-urlencoded",
                 "Content-Length: %d" % len(body), *["Yizhan-Refresh: 1"] * is_refresh]
        self.writer.write("\r\n".join([*lines, "", body]).encode())
        head = await asyncio.wait_for(self.reader.readuntil(b"\r\n\r\n"), PATIENCE_S)
        first, *lines = head.decode().strip().split("\r\n")
        headers = {name.lower(): value for name, value in (one.split(": ", 1) for one in lines)}
        answer = Answer(int(first.split()[1]), headers,
                        await self.reader.readexactly(int(headers["content-length"])))
        if headers.get("connection") == "close":
            self.hang_up()
        return answer

    def hang_up(self):
        if self.writer is not None:
            self.writer.close()
        self.writer = None

    async def visit(self, path):
        """A resident's page records a look into the care file and then redirects to itself, and so
        does a new form to get its tab. Any other redirect is left for the caller to complain of."""
        answer = await self.ask(path)
        location = answer.headers.get("location", "")
        if answer.status == 303 and location.partition("?")[0] == "/counter" + path:
            answer = await self.ask(location[len("/counter"):])
        return answer

    async def open(self, path):
        """Returns the number of the last op that the page shows."""
        answer = await self.ask(path)
        if answer.status != 200 or 'data-member="%s"' % self.member not in answer.text:
            sys.exit("%s cannot open /counter%s: %d" % (self.member, path, answer.status))
        self.token = re.search(r'name="token" value="(\w+)"', answer.text)[1]
        return re.search(r'data-after="(\d+)"', answer.text)[1]

    async def read_form(self, path, part):
        """Returns what this button of a ledger's page sends."""
        text = (await self.visit(path)).text
        form = text[:text.index('data-part="%s"' % part)].rpartition("<form")[2]
        return {**dict(re.findall(r'name="([^"]+)" value="([^"]*)"', form)), "part": part}

    async def wait_for_pulse(self, after):
        """Returns "news" or "same", and the number of the last op."""
        answer = await self.ask("/pulse?after=%s&wait=1" % after, is_refresh=True)
        if answer.status != 200 or answer.text == "out":
            sys.exit("the pulse of %s failed: %d" % (self.member, answer.status))
        return answer.text.split()[:2]


@dataclasses.dataclass
class Row:
    name: str
    who: str
    limit: int  # the allowed response time in ms; 0 if there is no limit
    ms: list = dataclasses.field(default_factory=list)
    faults: set = dataclasses.field(default_factory=set)

    @contextlib.contextmanager
    def timed(self):
        since = time.perf_counter()
        yield
        self.ms.append(1000 * (time.perf_counter() - since))

    def expect(self, answer, status=200):
        if answer.status != status:
            self.faults.add("status %d" % answer.status)

    def report(self):
        ms = sorted(self.ms)
        p95 = ms[(len(ms) * 95 - 1) // 100]
        verdict = "" if not self.limit else "yes" if p95 <= self.limit else "**no**"
        if self.faults:
            verdict = "**not valid: %s**" % ", ".join(sorted(self.faults))
        return {"name": self.name, "who": self.who, "n": len(ms), "first_ms": self.ms[0],
                "median_ms": ms[len(ms) // 2], "p95_ms": p95, "limit": str(self.limit or ""),
                "verdict": verdict}


async def refresh_when_behind(browser, path, behind, row):
    while await behind.wait():
        behind.clear()
        with row.timed():
            row.expect(await browser.ask(path, is_refresh=True))
        if behind.is_set():
            await asyncio.sleep(random.uniform(0, PULSE_S))


async def follow_pulse(browser, after, behind, row):
    checked_at = time.monotonic() - random.uniform(0, STILL_S)
    await asyncio.sleep(random.uniform(0, PULSE_S))
    while True:
        began = time.monotonic()
        word, after = await browser.wait_for_pulse(after)
        if word == "news" or time.monotonic() - checked_at >= STILL_S:
            checked_at = time.monotonic()
            with row.timed():
                row.expect(await browser.ask("/alerts", is_refresh=True))
            behind.set()
        await asyncio.sleep(began + PULSE_S - time.monotonic())


async def stay_live(browser, path, after, alerts, refreshes):
    """What live.js does on a visible page. The pages were opened at different times."""
    behind, second = asyncio.Event(), Browser(browser.port, browser.member, browser.cookie)
    await asyncio.gather(follow_pulse(browser, after, behind, alerts),
                         refresh_when_behind(second, path, behind, refreshes))


async def click(browsers, samples):
    rows = [(Row("`/counter%s`" % path, who, limit), path)
            for pages, limit in ((PAGES, PAGE_MS), (EDITOR_PAGES, EDITOR_MS))
            for path, members in pages for who in members.split()]
    rows = [one for one in rows if ONLY.search(one[0].name)]
    for _ in range(ROUNDS):
        for row, path in rows:
            address = path.format(**{name: random.choice(some) for name, some in samples.items()})
            with row.timed():
                row.expect(await browsers[row.who].visit(address))
            await asyncio.sleep(PAUSE_S)
    return [row for row, _ in rows]


async def search(browsers):
    rows = [(Row("search for " + typed, who, SEARCH_MS), typed, kind)
            for typed, members, kind in SEARCHES for who in members.split()]
    rows = [one for one in rows if ONLY.search(one[0].name)]
    for _ in range(ROUNDS):
        for row, typed, kind in rows:
            browser = browsers[row.who]
            with row.timed():
                sent = await browser.ask("/search", {"token": browser.token, "find": typed})
                row.expect(sent, 303)
                answer = await browser.ask(sent.headers.get("location", "")[len("/counter"):])
            row.expect(answer)
            if kind and 'id="found-%s"' % kind not in answer.text:
                row.faults.add("it found no " + kind)
            if "较早的记录还在整理" in answer.text:
                row.faults.add("the index was not whole")
            await asyncio.sleep(PAUSE_S)
    return [row for row, _, _ in rows]


async def filter_register(browser):
    """The words are sent as a form, which leads to the list's address."""
    rows = [(Row("the register filtered by " + typed, browser.member, PAGE_MS),
             Row("the same, with sending its form", browser.member, SEARCH_MS), typed, finds)
            for typed, finds in REGISTER_WORDS]
    rows = [one for one in rows if ONLY.search(one[0].name)]
    for _ in range(ROUNDS):
        for row, whole, typed, finds in rows:
            with whole.timed():
                sent = await browser.ask("/ledger", {"token": browser.token, "at": "people",
                                                     "part": "-filter", "filter.find": typed})
                whole.expect(sent, 303)
                with row.timed():
                    answer = await browser.ask(sent.headers.get("location", "")[len("/counter"):])
            row.expect(answer)
            if ('data-part="person.' in answer.text) != finds:
                row.faults.add("it found the wrong rows")
            await asyncio.sleep(PAUSE_S)
    return [row for pair in rows for row in pair[:2]]


async def follow_op(browser, path, after, row):
    """After news, fetches the alerts and then the page. Returns the alerts and their time."""
    word = "same"
    while word == "same":
        word, after = await browser.wait_for_pulse(after)
    alerts = await browser.ask("/alerts", is_refresh=True)
    alerted_at = time.perf_counter()
    row.expect(alerts)
    row.expect(await browser.ask(path, is_refresh=True))
    return alerts, alerted_at


async def watch(head, crowd, row):
    """Returns the future results of follow_op, once all pages wait for news."""
    after = await head.open("")
    for browser in crowd:  # The hub may be about to close a connection that has been idle.
        browser.hang_up()
    pages = asyncio.gather(*(follow_op(browser, path, after, row)
                             for browser, path in zip(crowd, itertools.cycle(OPEN_PAGES))))
    await asyncio.sleep(PULSE_S + random.random())
    if pages.done():
        row.faults.add("other news came first")
    return pages


async def refresh_crowd(head, crowd, tickets):
    """The manager takes a request, and the clock runs until the station's last page shows it."""
    row = Row("the last of %d open pages of one station, after one op" % len(crowd), "everybody",
              LAST_PAGE_MS if len(crowd) <= FEW_PAGES else 0)
    if not ONLY.search(row.name):
        return []
    for browser, path in zip(crowd, itertools.cycle(OPEN_PAGES)):
        await browser.open(path)
    for ticket in tickets[:OPS_TO_CROWD]:
        pages = await watch(head, crowd, row)
        with row.timed():
            form = {"token": head.token, "ticket": ticket, "move": "take"}
            row.expect(await head.ask("/move", form), 303)
            await pages
    return [row]


async def alarm_crowd(head, crowd):
    """The manager raises an alarm, and the clock runs until the station's last page has it."""
    row = Row("an alarm on the last of %d open pages of one station" % len(crowd), "everybody",
              LAST_PAGE_MS)
    for _ in range(OPS_TO_CROWD if ONLY.search(row.name) else 0):
        form = await head.read_form("/ledger/alarm/new/water/here", "alarm.whistle")
        pages = await watch(head, crowd, row)
        since = time.perf_counter()
        raised = await head.ask("/ledger", form)
        alarm = re.search(r"/ledger/alarm/one/\w+", raised.headers["location"])[0]
        answers, times = zip(*await pages)
        row.ms.append(1000 * (max(times) - since))
        if not all(alarm in answer.text for answer in answers):
            row.faults.add("a page lacked the alarm")
        form = await head.read_form(alarm + "/settled", "alarm.end")
        row.expect(await head.ask("/ledger", form), 303)
    return [row]


def edit(head):
    """Times the content editor's actions from editing.py, and returns their result rows. Undoing
    changes to ten times as many errand guide entries may take twelve times as long."""
    client = Client(head.port)
    client.cookies["yizhan_counter"] = head.cookie
    shown = Row("the editor's preview with a photograph", head.member, EDITOR_MS)
    if ONLY.search(shown.name):
        picture = editing.preview(client, "calligraphy", ROUNDS, shown.timed)
        if not picture.startswith(b"\xff\xd8"):
            shown.faults.add("it had no photograph")
    rows = [Row(f"taking back {count} changed errands", head.member, 0)
            for count in editing.ERRANDS]
    if any(ONLY.search(row.name) for row in rows):
        for row, count in zip(rows, editing.ERRANDS):
            editing.take_back_errands(client, "demo", count, row.timed)
        rows[1].limit = round(12 * rows[0].ms[0])
    return [shown, *rows]


def begin(letter):
    print(letter, end="", flush=True)


async def measure(probes, crowd, samples):
    await asyncio.sleep(2 * PULSE_S)
    begin("c")
    await asyncio.sleep(PULSE_S)
    rows = await click(probes, samples)
    begin("s")
    await asyncio.sleep(PULSE_S)
    rows += await search(probes) + await filter_register(probes["head"])
    begin("-")  # Begin an unmeasured phase, in which the kiosks go on syncing but send no more ops.
    for pages, tickets in ((crowd[:FEW_PAGES], samples["untaken"][OPS_TO_CROWD:]),
                           (crowd, samples["untaken"])):
        rows += await refresh_crowd(probes["head"], pages, tickets)
    rows += await alarm_crowd(probes["head"], crowd)
    return rows + await asyncio.to_thread(edit, probes["head"])


async def work(folder, port):
    with contextlib.closing(sqlite3.connect("file:%s/hub.db?mode=ro" % folder, uri=True)) as db:
        samples = {name: [row[0] for row in db.execute(sql)] for name, sql in SAMPLES.items()}
    browsers = [Browser(port, *line.split())
                for line in pathlib.Path(folder, "logins").read_text().splitlines()]
    crowd = [one for one in browsers if one.member.startswith("crowd-")]
    browsers = [one for one in browsers if one not in crowd]
    probes = {one.member: one for one in browsers if not one.member.startswith("live-")}
    if "calligraphy-%d" % (TIMES - 1) not in (await probes["head"].ask("/content/series")).text:
        sys.exit("the hub does not have the tenfold content")
    await asyncio.sleep(3)  # Let the kiosks catch up with the hub before the first measured phase.
    begin("a")
    await asyncio.sleep(IDLE_S)
    begin("-")
    alerts = Row("a page that fetches its alerts", "everybody", 0)
    refreshes, tasks = Row("a page that refreshes itself", "everybody", 0), []
    for browser in browsers:
        path = random.choice(OPEN_PAGES)
        after = await browser.open(path)
        if browser.member not in probes:
            tasks.append(asyncio.create_task(stay_live(browser, path, after, alerts, refreshes)))
    # The tasks that keep pages open never finish normally, so if one of them ends before the
    # measuring task, it has failed.
    tasks.append(asyncio.create_task(measure(probes, crowd, samples)))
    (ended, *_), _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    rows = [row.report() for row in [*ended.result(), alerts, refreshes] if row.ms]
    pathlib.Path(folder, "pages.json").write_text(json.dumps(rows))


if __name__ == "__main__":
    random.seed(1)
    if sys.argv[1] == "content":
        write_content(*sys.argv[2:])
    elif sys.argv[1] == "multiply":
        multiply_content(*sys.argv[2:4])
        add_photographs(sys.argv[3])
        # --replace is needed because a database that was kept from an earlier run has the content
        # that that run published.
        done = subprocess.run([sys.argv[4], "load", sys.argv[3], "--db", sys.argv[5], "--yes",
                               "--replace"], capture_output=True, text=True, check=False)
        # The output is shown only on failure, because the copied objects cause many warnings.
        sys.exit(done.stderr if done.returncode else 0)
    else:
        asyncio.run(work(sys.argv[2], int(sys.argv[3])))
