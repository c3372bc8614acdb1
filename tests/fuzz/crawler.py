"""Follows links and sends forms as each member in turn, and checks every page.

Eight members cover every role, on a fresh copy of one station for each seed. Each also tries the
addresses that the others were shown. One account changes its area or role on the way, and the last
quarter of the requests has randomly changed values. A seed fails on:

- a crash, a sanitizer's report, or a status of 500 or more;
- a link or form that a page offers and the hub refuses (a form only with status 403);
- a raw id or path in a page's text, except in the guide;
- a name, phone number or typed text that the member may not read. Addresses and PDF files are not
  checked, and any community worker may read of an elder who could have a care alert.

The crawler runs no scripts and no kiosk, and adds no message channel. `--station DIR` keeps the
station, so that `--seed S --seeds 1` repeats a seed. Records that the crawl makes get other ids
each time, so a repeat can still differ.
"""

import collections
import copy
import functools
import hashlib
import random
import re
import urllib.parse

from crawl_client import answer_form
from crawl_privacy import TYPED, Privacy
from plain_client import register

RECORD = re.compile(r"\b(?:[0-9a-f]{32}|\d{3}[0-9A-Z]{7})\b")
# Matches internal text that a page must not show: a record's id, an id that the editor made, an
# address, or a placeholder whose value is missing.
RAW = re.compile(r"[0-9a-f]{32}|\b[a-z_]+-[0-9a-f]{8,}|(?<![\w.])/counter\S*|\(null\)|\{\d\}"
                 r"|(?<![\w./])[a-z_]{3,}/[a-z_]{3,}[\w/.-]*", re.ASCII)
HYPHENATED = re.compile(r"(?<![a-z] )\b[a-z]+(?:-[a-z0-9]+)+\b(?! [a-z])|\b(?:g|rs)\d\b", re.ASCII)
# Matches raw text that is shown on purpose: a public address, which is there to be copied, and an
# account's id, which yizhanctl needs.
MEANT = re.compile(r"(?i)https?://\S+|账号\s+[a-z-]+")
# Matches the forms that add a provider's account. They are never sent, because the hub would then
# send messages beyond this machine.
ADDS_CHANNEL = re.compile(r"messages/.")
# The crawler cannot find these addresses by itself: only scripts request them, or no link leads to
# them at this station.
UNLINKED = ("/", "/alerts", "/here", "/entry/0", "/jot",
            "/care_files", "/programmes", "/updates", "/setup", "/setup/done",
            "/ledger/people/search", "/ledger/people/at/fangji/3", "/ledger/people/needs/old-alone")
CHANGES = (("crawl-officer", "--grids", "g3"), ("crawl-colleague", "--role", "greeter"),
           ("crawl-greeter", "--role", "officer", "--grids", "g1"),
           ("crawl-head", "--role", "officer", "--grids", "g2"))
ERRAND_STEPS = (0, 1, 2, 4, 8)
Offer = collections.namedtuple("Offer", "link source member")


class Crawler:
    def __init__(self, hub, db, members, seed, routes):
        self.hub, self.members, self.seed, self.routes = hub, members, seed, routes
        self.random, self.privacy = random.Random(seed), Privacy(hub, db)
        self.ids = {row[0] for row in db.execute(
            "SELECT id FROM content UNION SELECT id FROM member")}
        # The links found so far, as offers[section][pattern][member] = Offer.
        self.offers = collections.defaultdict(dict)
        self.tried, self.statuses = collections.Counter(), collections.Counter()
        self.recent, self.findings, self.pairs = collections.deque(maxlen=12), {}, set()
        self.pattern_of = functools.lru_cache(None)(self.pattern_of)
        self.texts = self.changes = 0
        self.checks_text, self.route_of = True, {}
        # Matches the URLs of the forms that would end the crawler's own logins.
        self.locks_out = re.compile(
            r"^/counter/(unlink|in$|link/|admin/(staff|renew|end|badge)/(%s))"
            % "|".join(member.name for member in members))
        for member in members:
            member.on_request, member.on_answer = self.note_request, self.check_answer

    # ---- checking ----

    def note_request(self, member, method, target, body):
        self.recent.append("%s: %s %.400s %.600s" % (member.name, method, target, body or ""))

    def report(self, fault, member, link, detail):
        self.findings.setdefault((fault, self.pattern_of(link)),
                                 "%s: %s at %s: %s" % (fault, member.name, link, detail))

    def check_answer(self, member, page):
        self.statuses[page.status] += 1
        if page.status >= 500:
            raise AssertionError("the answer is %d: %.200r" % (page.status, page.text or page.body))
        if page.status < 400 and self.checks_text:
            self.routes.reached.add(self.routes.find(page.method, page.path))
        if not self.checks_text or page.path.startswith("/counter/guide"):
            return
        for text, kind in self.privacy.find_forbidden(member.name, page):
            self.report("personal data", member, page.path, "%s, from an op %s" % (text, kind))
        text = MEANT.sub("", page.text)
        raw = RAW.findall(text)
        # Only Chinese pages are checked here, because some ids are ordinary English words.
        if '<html lang="zh' in page.markup:
            raw += [word for word in HYPHENATED.findall(text) if word in self.ids]
        for word in raw[:1]:
            text = " ".join(text.split())
            self.report("raw id", member, page.path, text[max(text.find(word) - 30, 0):][:100])

    def is_refused(self, member, link, page):
        """Returns whether the hub refused to show the link's page. Pages under /counter/ledger
        refuse without an error status, by showing a parent page or the list of all pages. Choosing
        a station with at/STATION rightly leads to that list."""
        path, mark, query = link.partition("?")
        if page.status >= 400 or not re.match("/counter/ledger/(?!at/)", path):
            return page.status >= 400
        if 'class="column more"' in page.markup or (
                re.search(r"\bopen=[^&]", query) and 'id="open"' not in page.markup):
            return True
        record = RECORD.search(path)
        if not record or not page.markup or record[0] in page.markup + query:
            return False
        steps = path[:record.start() - 1].split("/")
        return any(member.open("/".join(steps[:n]) + mark + query).text == page.text
                   for n in range(4, len(steps) + 1))

    def follow(self, member, offer):
        """Opens the link. A refusal is a fault only if the member is still offered the link,
        because records change during the crawl."""
        self.count(member, self.pattern_of(offer.link))
        self.pairs.add((member.name, self.pattern_of(offer.link)))
        page = member.open(offer.link)
        if (offer.member is member and self.is_refused(member, offer.link, page)
                and offer.link in member.open(offer.source).offered):
            self.report("refused link", member, offer.link,
                        "%d, offered by %s" % (page.status, offer.source))
        return self.collect(member, page)

    # ---- choosing ----

    def pattern_of(self, link):
        """Returns the link with its ids and numbers replaced by *, so that all addresses of one
        kind of page give the same pattern."""
        path, _, query = link.partition("?")
        asked = dict(urllib.parse.parse_qsl(query))
        steps = re.split(r"[/.]", path + "/" + asked.get("open", ""))
        blurred = ["*" if re.search(r"\d|^_", step) or i > 3 and step in self.ids else step
                   for i, step in enumerate(steps) if step]
        return "/".join(blurred[:7]) + "?" + "".join(sorted(set(asked) - {"tab", "station"})[:1])

    def collect(self, member, page):
        for pattern, link in self.list_links(page).items():
            section = re.match(r"counter(/ledger)?(/[^/?]*)?|", pattern)[0]
            self.offers[section].setdefault(pattern, {})[member] = Offer(link, page.path, member)
        return page

    def list_links(self, page):
        alike = collections.defaultdict(list)
        for link in page.offered:
            if "lang=" not in link:
                alike[self.pattern_of(link)].append(link)
        # Squaring favours the start of a list, where the records that are still open come first.
        share = self.random.random() ** 2
        for pattern in alike.keys() - self.route_of.keys():
            self.route_of[pattern] = self.routes.find("GET", alike[pattern][0])
        return {pattern: links[int(share * len(links))] for pattern, links in alike.items()}

    def list_forms(self, page):
        """Returns the page's forms, with a separate entry for each button of a form."""
        forms = {}
        for form in page.forms:
            for button in form.buttons or [()]:
                one = copy.copy(form)
                one.buttons = [button] if button else []
                for control in form.controls:  # Photos go to an address of their own.
                    if "/photo" in control.get("formaction", ""):
                        one.action, one.has_file = control["formaction"], True
                at = form.shown.get("at", "")
                does = (*button, form.shown.get("part", ""), form.shown.get("move", ""))
                key = "form %s %s" % (self.pattern_of(form.action + "/" + at),
                                      re.sub(r"\w*\d\w*", "*", " ".join(does)))
                if key not in self.route_of:
                    self.route_of[key] = self.routes.find(form.method, form.action)
                forms[key] = one
        return forms

    def count(self, member, key):
        self.tried.update([key, (member, key), self.route_of.get(key)])

    def has_new_route(self, key):
        return not self.tried[self.route_of.get(key)]

    def pick(self, member, keys):
        """Picks the link pattern or form in `keys` to try next: one with an untried route, else the
        one that this member, and to a lesser degree all members, have tried least. A hash breaks
        ties, so the choice does not depend on the order of a list, which the hub's random ids can
        change."""
        def rank(key):
            chance = hashlib.blake2s(b"%d %s" % (self.seed, key.encode())).digest()[0] / 200
            return (not self.has_new_route(key),
                    self.tried[member, key] + self.tried[key] / 3 + chance, key)
        return min(keys, key=rank)

    def pick_offer(self, member):
        """Picks a link to follow. Two times in three, the choice is limited to links that this
        member's own pages showed."""
        owners = {member} if self.random.random() < 0.67 else set(self.members)
        sections = {name: found for name, patterns in self.offers.items() if (found := [
            pattern for pattern, offers in patterns.items() if not owners.isdisjoint(offers)])}
        section = self.random.choices(sorted(sections), [
            min(len(sections[name]), 25) ** 0.7 / (1 + self.tried[name]) ** 0.5
            for name in sorted(sections)])[0]
        self.tried[section] += 1
        offers = self.offers[section][self.pick(member, sections[section])]
        return self.random.choice([one for owner, one in offers.items() if owner in owners])

    # ---- acting ----

    def make_text(self, control):
        self.texts += 1
        if control.get("type") == "file":
            return register(self.random.randrange(1, 40))
        if control.get("type") == "tel" or "phone" in control["name"]:
            return "199%08d" % self.texts
        if "inputmode" in control:
            return self.random.choice(("1", "2", "3", "101"))
        if "find" in control["name"]:
            return self.random.choice(("王", "臧", "0001", "纺机", "漏水", TYPED))
        if "data-moment" in control:
            return control.get("data-today", "09:30")
        return "%s%05d" % (TYPED, self.texts)

    def answer(self, form):
        return answer_form(form, self.random, self.make_text)

    def submit(self, member, form, values):
        """Submits the form and returns the resulting page. Returns None instead if the form would
        lock the crawler out or add a message channel."""
        unlinks = form.action == "/counter/out" and "badge" not in member.login["fields"]
        if unlinks or self.locks_out.search(form.action) or ADDS_CHANNEL.search(
                repr([values.get("at"), values.get("open")])):
            return None
        return member.submit(form, values)

    def find_last_change(self):
        return self.privacy.first("SELECT n FROM op WHERE kind <> 'read' AND code = 'accepted'"
                                  " ORDER BY n DESC LIMIT 1")[0]

    def show_to(self, members, link):
        for member in members:
            self.follow(member, Offer(link, None, None))

    def send(self, member, form):
        """Submits the form. If it changed something, two other members open the page that it led
        to."""
        before = self.find_last_change()
        page = self.submit(member, form, self.answer(form))
        if page and page.status == 403:
            self.report("refused form", member, form.action, self.recent[-1])
        if page and page.method == "GET" and self.find_last_change() != before:
            self.changes += 1
            self.show_to(self.random.sample(
                [one for one in self.members[:-1] if one is not member], 2), page.path)
        return page and self.collect(member, page)

    def pick_member(self):
        """Picks a random staff member. The last two, who are building reps, are picked rarely
        because they have few pages."""
        return self.random.choices(self.members, (4, 6, 5, 8, 3, 4, 1, 1))[0]

    def pick_start(self):
        """Returns the member and the link with which a walk begins. Half of the walks begin at a
        route that no member has tried, as long as there is one."""
        member = self.pick_member()
        new = {pattern: offers for patterns in self.offers.values()
               for pattern, offers in patterns.items() if self.has_new_route(pattern)}
        if not new or self.random.random() < 0.5:
            return member, self.pick_offer(member)
        offer = self.random.choice(list(new[self.pick(member, new)].values()))
        return offer.member, offer

    def run_errand(self):
        """Makes one random walk: opens a page, and goes on with the forms and links in its main
        part."""
        member, offer = self.pick_start()
        page = self.follow(member, offer)
        for _ in range(self.random.choice(ERRAND_STEPS)):
            if page is None or page.status >= 400 and page.method == "GET":
                return
            forms = {key: form for key, form in self.list_forms(page).items()
                     if self.tried[member, key] < 3 and (form.in_main or not self.tried[key])}
            links = {key: link for key, link in self.list_links(page).items()
                     if not self.tried[member, key] and page.markup.rfind(
                         link.partition("?")[0]) > page.markup.find("<main")}
            if forms and (not links or self.random.random() < 0.7):
                key = self.pick(member, forms)
                self.count(member, key)
                page = self.send(member, forms[key])
            elif links and "/guide" not in page.path:
                link = links[self.pick(member, links)]
                page = self.follow(member, Offer(link, page.path, member))
            else:
                return

    def repeat(self, action, requests):
        until = self.statuses.total() + requests
        while self.statuses.total() < until:
            action()

    def crawl(self, pages, requests):
        for link in ("/counter", "/counter/more", *pages):
            self.show_to(self.members, link)
        for path in self.random.sample(UNLINKED, 5):
            self.show_to([self.pick_member()], "/counter" + path)
        self.repeat(self.run_errand, requests * 2 // 3)
        name, *change = CHANGES[self.seed % len(CHANGES)]
        self.hub.ctl("staff", "change", "--id", name, *change)
        for link in ("/counter", *pages):
            self.show_to([one for one in self.members if one.name == name], link)
        self.show_to(self.random.sample(self.members, 3), "/counter?lang=en")
        self.repeat(self.run_errand, requests // 3)
        if not self.privacy.allowed:
            raise AssertionError("nobody was shown personal data, so its absence proves nothing")
