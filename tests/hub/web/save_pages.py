"""Saves the DOM of the staff's and the residents' pages, and compares another build with it.

    YIZHAN_BIN=OLD/bin python3 tests/hub/web/save_pages.py record FOLDER [phones]
    YIZHAN_BIN=NEW/bin python3 tests/hub/web/save_pages.py compare FOLDER [PATTERN]

`record` makes the demo's history, follows the links as each role and as a resident in both
languages, and then sends one form of each shape as the page offers it. `compare` repeats the
requests whose addresses match the pattern, and prints each difference once with its count.
With `phones`, residents may act on their phones, and only their pages are saved.
"""

import collections
import difflib
import html.parser
import json
import pathlib
import re
import shutil
import sys
import urllib.parse

from plain_client import Client

import sample
from clocks import MORNING
from stage import Hub, Stage

ALIKE_MAX = {"zh": 2, "en": 1}
PAGES_MAX = 700
NOT_FOLLOWED = re.compile(r"lang=|\.(css|js|svg|png|pdf|xlsx|csv|ics|webp)\b|/preview/|/photo/")
NOT_SENT = re.compile(r"/(out|in|unlink)$|/admin/(end|leave|retire)")
# Tokens, signatures, new tickets, ports and times in milliseconds differ from run to run.
RANDOM = re.compile(r"[0-9a-f]{16,}|[0-9A-Z]{26,}|\b\d{13}\b|(?<=127\.0\.0\.1:)\d+|YZB-[\w-]+"
                    r"|\b[0-9A-Z]{3}-[0-9A-Z]{4}-[0-9A-Z]{3}\b|\b[0-9A-Z]{10}\b|M\d+ \d+h\d+v1H.*z")
INLINE = {"a", "b", "i", "u", "small", "span", "strong", "em", "time", "svg", "code", "button"}


class Dom(html.parser.HTMLParser):
    """Normalises HTML for comparing pages, with one line for each tag and text. Attributes are
    sorted, and a space is kept only where a browser can show it."""

    def __init__(self, text):
        super().__init__()
        self.lines, self.links, self.text, self.last = [], [], "", ""
        self.feed(text)

    def handle_data(self, data):
        self.text += data

    def add(self, tag, line):
        text = self.text if self.last == "textarea" else re.sub(r"[ \n]+", " ", self.text)
        text = text if self.last in INLINE else text.lstrip(" ")
        text = text if tag in INLINE else text.rstrip(" ")
        if text and self.last not in ("style", "script"):
            self.lines.append(RANDOM.sub("*", repr(text)))
        self.lines.append(RANDOM.sub("*", line))
        self.text, self.last = "", tag

    def handle_starttag(self, tag, attrs):
        said = {name: value or "" for name, value in attrs}
        self.links += [said["href"]] if tag == "a" and "href" in said else []
        self.add(tag, "<%s>" % " ".join([tag] + ["%s=%r" % one for one in sorted(said.items())]))

    def handle_endtag(self, tag):
        self.add(tag, "</%s>" % tag)


def shape(path):
    """Returns a key for a URL path in which its ids and numbers are replaced by *. Pages with the
    same key are made by the same code."""
    path, _, query = path.partition("?")
    steps = [re.sub(r"^(?=.*\d).*", "*", step) for step in path.split("/")]
    depth = {"ledger": 5, "content": 4, "admin": 4, "new": 4, "demo": 4}.get("".join(steps[2:3]), 3)
    ending = steps[4:] if steps[2:3] == ["matter"] else []
    return (*steps[:depth], *ending, len(steps), *sorted(urllib.parse.parse_qs(query))[:2])


class Station:
    def __init__(self, stage, folder):
        shutil.copytree(folder / "data", stage.folder, dirs_exist_ok=True)
        self.stage, self.moment = stage, MORNING.replace(minute=20, second=30)
        stage.clocks.set(self.moment)
        self.hub = Hub(stage, content=str(folder / "content"), public_url="https://hub.example",
                       options=["--phones", "on"] if (folder / "phones").exists() else [])
        stage.hubs.append(self.hub)
        self.hub.start()
        self.hired = json.loads((folder / "hired.json").read_text("utf-8"))
        self.clients = {}

    def ask(self, role, lang, path, form=None):
        self.stage.clocks.set(self.moment)
        if (role, lang) not in self.clients:
            client = self.clients[role, lang] = Client(self.hub.port)
            if role != "resident":
                client.sign_in(self.hired[role])
                client.get("/counter?lang=" + lang)
        client = self.clients[role, lang]
        if role == "resident" and lang == "en":
            path += ("&" if "?" in path else "?") + "lang=en"
        page = client.get(path) if role != "resident" else client.get(path, follows=False)
        if form is not None and form < len(page.forms):
            sent = page.forms[form]
            sent.action = urllib.parse.urljoin(path, sent.action)
            page = client.submit(sent, {**{name: values[0] for name, values in sent.fields.items()},
                                        **dict(sent.buttons[:1])})
        dom = Dom(page.body.decode(errors="replace") if page.body.startswith(b"<!doc") else "")
        return page, dom.links, ["status %d" % page.status] + dom.lines


def prepare(folder):
    with Stage(MORNING):
        (folder / "data").mkdir(parents=True)
        db = str(folder / "data/hub.db")
        sample.write_content(sample.SOURCE, str(folder / "content")).check_returncode()
        file = folder / "content/demo/station.yaml"
        file.write_text(file.read_text("utf-8") + "  counter_page: true\n", "utf-8")
        made = sample.make_history(db, str(folder / "content"))
        made.check_returncode()
        handout = json.loads(made.stdout)
        hired = {one["role"]: "%(badge)s\n %(pin)s" % one for one in handout["staff"]}
        (folder / "hired.json").write_text(json.dumps(hired), "utf-8")
        return ["/T/" + one["code"].partition("/T/")[2] for one in handout["receipts"]]


def crawl(station, role, lang, paths, forms):
    counts = collections.Counter()
    for path in paths:
        assert len(paths) < PAGES_MAX, paths[::10]
        page, links, lines = station.ask(role, lang, path)
        yield (role, lang, path, None), lines
        for n, form in enumerate(page.forms):
            if form.method == "POST" and not NOT_SENT.search(form.action):
                key = (shape(form.action), *sorted(form.fields), *form.fields.get("move", []))
                forms.setdefault(key, (role, lang, path, n))
        for link in links + [page.location or "#"]:
            link = urllib.parse.urljoin(path, link).partition("#")[0]
            link = re.sub(r"[?&]lang=en$", "", link) if role == "resident" else link
            if link.startswith("/") and link not in paths and not NOT_FOLLOWED.search(link):
                counts[shape(link)] += 1
                paths += [link] if counts[shape(link)] <= ALIKE_MAX[lang] else []


def record(folder, phones=None):
    receipts = prepare(folder)
    if phones:
        (folder / "phones").touch()
    with Stage(MORNING) as stage:
        station, saved, forms = Station(stage, folder), [], {}
        tickets = [row["ticket"] for row in station.hub.rows(
            "SELECT min(ticket) AS ticket FROM request GROUP BY state")]
        public = ["/S/demo", *receipts, *("/T/" + ticket for ticket in tickets)]
        public += ["/R/" + row["id"] for row in station.hub.rows(
            "SELECT max(id) AS id FROM card WHERE ended_at IS NULL")]
        for role in ["resident", *([] if phones else station.hired)]:
            for lang in ("zh", "en"):
                paths = public if role == "resident" else [
                    "/counter", "/counter/more", *("/counter/matter/" + one for one in tickets)]
                saved += crawl(station, role, lang, list(paths), forms)
                print(role, lang, len(saved), flush=True)
        saved += [(step, station.ask(*step)[2]) for step in forms.values()]
    (folder / "pages.json").write_text(json.dumps(saved), "utf-8")
    print(len(saved), "pages, of which", len(forms), "answer a form")


def compare(folder, pattern=""):
    found, pages = collections.defaultdict(list), 0
    with Stage(MORNING) as stage:
        station = Station(stage, folder)
        for step, before in json.loads((folder / "pages.json").read_text("utf-8")):
            if re.search(pattern, step[2]):
                pages += 1
                after = station.ask(*step)[2]
                changes = [] if before == after else difflib.SequenceMatcher(
                    None, before, after).get_opcodes()
                for _, i, j, k, m in (change for change in changes if change[0] != "equal"):
                    change = "  - %s\n  + %s" % ("".join(before[i:j]), "".join(after[k:m]))
                    found[re.sub(r"'[^']*'", "", change)].append((step, change))
    for same in found.values():
        print("%d times, as in %s:" % (len(same), same[0][0]))
        print("\n".join(line[:400] for line in same[0][1].split("\n")))
    print(pages, "pages,", len(found), "kinds of difference")
    return bool(found)


if __name__ == "__main__":
    if len(sys.argv) < 3 or sys.argv[1] not in ("record", "compare"):
        sys.exit(__doc__)
    command = record if sys.argv[1] == "record" else compare
    sys.exit(command(pathlib.Path(sys.argv[2]).resolve(), *sys.argv[3:]))
