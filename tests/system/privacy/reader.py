"""A simulated user at a browser, who follows links and notes which markers (unique texts that the
test has typed) the pages show."""

import collections
import functools
import html
import re
import urllib.parse

from markers import LETTERS
from plain_client import Client, Page

TAG = re.compile(r"<(/?)(a|form|select|option|button|input|textarea"
                 r"|(?:div|fieldset)(?=[^>]*data-if))\b([^>]*)>")
ATTRIBUTE = re.compile(r'([\w-]+)(?:="([^"]*)")?')
# Links that are not followed: other languages, pictures, and the pages that edit the content, all
# of which is public.
NOT_FOLLOWED = re.compile(r"lang=|\.(css|js|svg|png|pdf|webp)\b|/(preview|photo|screen)/"
                          r"|^/counter/(content|settings|programmes|updates|hours|studio|guide)\b")
EXPORT = re.compile(r"[.=](xlsx|csv|ics)\b")
ID = re.compile(r"\b[0-9a-f]{32}\b|\b[0-9A-Z]{10}\b")
# Matches the path of a staff page that ends, closes or removes a record.
ENDING = re.compile(r"^/counter/ledger/.*/(end|close|remove|drop|detach)(/|$)")
# Matches a button that shows a phone number and logs that access.
LOOK = re.compile(r"\b(look|contact|phone)$")
PAGES_MAX = 6000
MARKED_ALIKE_MAX = 4
# Pages deeper than /counter/ledger/A/B/C/D are not read, because they are steps of a form, or
# filters.
READ_DEPTH_MAX = 6


class FullPage(Page):
    """A parsed page that also keeps the attributes of links and controls. The hub's markup is
    regular enough for a regular expression, which is several times as fast as the HTML parser."""

    def feed(self, data):
        self.anchors, condition = [], ""
        main = data.find("<main")
        for found in TAG.finditer(data):
            tag = found[2]
            if found[1]:
                self.handle_endtag(tag)
                continue
            # Links in the navigation are skipped: every staff page has the same ones, and
            # /counter/more repeats them.
            if tag == "a" and found.start() < main and '="/counter' in found[3]:
                continue
            said = {name: html.unescape(value) for name, value in ATTRIBUTE.findall(found[3])}
            if tag == "a":
                said["label"] = data[found.end():data.find("</a>", found.end())]
                self.anchors += [said] if "href" in said else []
            elif tag in ("div", "fieldset"):
                condition = said["data-if"]
            elif tag == "form":
                self.handle_starttag(tag, said.items())
                self._form.controls, self._form.in_main = [], found.start() > main
            elif self._form:
                self.handle_starttag(tag, said.items())
                name = self._select if tag == "option" else said.get("name")
                self._form.controls.append({"data-if": condition, **said, "name": name, "tag": tag})
                condition = ""


def part_of(form):
    return form.fields.get("part", [""])[0]


def resolve(path, link):
    return (link if link.startswith("/") else urllib.parse.urljoin(path, link)).partition("#")[0]


class Reader(Client):
    page_class = FullPage

    def __init__(self, station, role, hired=None):
        super().__init__(station.hub.port)
        self.station, self.role, self.hired = station, role, None
        # Maps a marker's text to the addresses that showed it.
        self.saw = collections.defaultdict(set)
        self.visited, self.endings = set(), {}
        if hired:
            self.sign_in(hired)

    def sign_in(self, hired):
        self.hired = hired
        page = super().sign_in(hired)
        self.navigation = re.findall(r'href="(/counter[^"#&]*)', page.body.decode())
        return page

    def list_starts(self):
        return [link for link in dict.fromkeys(["/counter", "/counter/more", *self.navigation])
                if not NOT_FOLLOWED.search(link)]

    def send(self, method, target, body=None, kind="application/x-www-form-urlencoded"):
        page = super().send(method, target, body, kind)
        assert self.sent < PAGES_MAX and page.status < 500, (self.role, target, page.status)
        page.path = target
        page.location = page.location and resolve(target, page.location)
        links = [(resolve(target, one["href"]), one) for one in getattr(page, "anchors", [])]
        page.leads = [(link, anchor) for link, anchor in links
                      if link.startswith("/") and not NOT_FOLLOWED.search(link)]
        self.endings.update((link, None) for link, _ in page.leads if ENDING.search(link))
        if method == "GET" and page.status == 200:
            self.visited.add(target)
        page.markers = self.station.markers.found_in(page.body)
        if not all(marker.op for marker in page.markers):
            self.station.log.catch_up()
        # Markers that no op has stored do not count as shown to the manager, because a form merely
        # shows its author what was typed into it.
        for marker in page.markers:
            if marker.op or self.role != "manager":
                self.saw[marker.text].add(target)
        return page

    def press(self, page, form, **values):
        """Sends a form with its hidden fields and these values."""
        hidden = {one["name"]: one.get("value", "") for one in form.controls
                  if one.get("type") == "hidden"}
        form.action = resolve(page.path, form.action)
        answer = self.submit(form, {**hidden, **values})
        # The hub has sent the same page again, with its error messages.
        if answer.path == "/counter/ledger":
            answer.path = page.path
        return answer

    def look(self, path):
        """Reads a page, and presses the buttons that reveal further text and log that access."""
        page = self.get(path)
        for form in [form for form in page.forms if form.action == "/counter/open"][:1]:
            self.press(page, form, note="check")
        for form in page.forms:
            if LOOK.search(part_of(form)):
                self.press(page, form)
        return page

    def survey(self, *paths):
        """Reads these pages, and follows their links. Of pages that the same code makes it reads
        only one, or several if they are about records with a marker."""
        ids = {op["id"] for op in self.station.log.ops}
        walk = Walk(self.station, *paths, *(self.list_starts() if self.hired else []))

        def most(link, anchor):
            if "tab=" in link or link.count("/") > READ_DEPTH_MAX and not EXPORT.search(link):
                return 0
            is_marked = LETTERS in anchor["label"] or ids & set(ID.findall(link))
            return MARKED_ALIKE_MAX if is_marked and link.count("/") < READ_DEPTH_MAX else 1

        for path in walk:
            walk.add_links(self.look(path), most)
        if self.hired:
            page = self.get("/counter/search")
            form = next(form for form in page.forms if "find" in form.typed)
            self.press(page, form, find=LETTERS)
            # Reveals each booking's contact details, as the button beside a person who has to be
            # phoned does.
            for ticket in self.station.log.list_tickets("book"):
                self.follow(self.send("POST", "/counter/open", urllib.parse.urlencode(
                    {"token": form.fields["token"][0], "ticket": ticket})))
        return self


class Walk:
    """The queue of pages that are still to be read. Of links that the same code made, it takes only
    one."""

    def __init__(self, station, *paths):
        self.content_ids = station.content_ids
        self.paths, self.known = collections.deque(dict.fromkeys(paths)), set(paths)
        self.counts = collections.Counter()
        self.blur = functools.lru_cache(None)(self.blur)

    def blur(self, text):
        """Returns the text with * in place of record ids, dates, numbers and content ids."""
        def blur_word(word):
            is_id = word[0] in self.content_ids or re.search(r"\d|^[_-]$", word[0])
            return "*" if is_id else word[0]
        return re.sub(r"[^/.]+", blur_word, text)

    def shape(self, link, anchor):
        path, _, query = link.partition("?")
        steps = path.split("/")
        if steps[1] == "R" or steps[3:4] == ["walls"] and steps[1] == "S":
            # Each kind of problem report and each public board has a form of its own, so these
            # paths keep all segments without digits.
            return re.sub(r"[^/]*\d[^/]*", "*", path)
        if steps[2:3] != ["ledger"] or len(steps) < 4:
            asked = set(urllib.parse.parse_qs(query)) - {"tab", "station"}
            return self.blur(path), *sorted(asked)[:1]
        # Each public board's staff page also has forms of its own, so the second segment after
        # /ledger is kept if it is a word.
        second = "".join(steps[4:5])
        return (steps[3], second if second.replace("-", "").isalpha() else "*",
                self.blur("/".join(steps[5:7])), len(steps), self.blur(anchor.get("data-part", "")),
                *EXPORT.findall(path))

    def add_links(self, page, most=lambda link, anchor: 1):
        for link, anchor in page.leads:
            shape = link not in self.known and self.shape(link, anchor)
            if shape and self.counts[shape] < most(link, anchor):
                self.known.add(link)
                self.counts[shape] += 1
                self.paths.append(link)

    def __iter__(self):
        while self.paths:
            yield self.paths.popleft()
