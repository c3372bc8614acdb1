"""Every form of the editor publishes what was changed on it, and nothing else.

The test crawls a centre's editor for its forms. Two editors, who each have an unrelated draft, open
a form at the same time and change one field each. They publish in one order, take both back, and
publish in the other. A second test compares the editor's previews with a real kiosk.
"""

import datetime
import html
import json
import re

import ending
import stations
from clocks import BEIJING
from plain_client import Client, Page
from sampling import IS_SAMPLE
from stage import StageTest
from system.upgrade.updating import read_content
from system.upgrade.users import expect, read_form, submit, text

EDITOR = re.compile(r"/counter/(content|settings|programmes|hours|errands|studio|screen)\b")
# The test skips these pages, because they create or remove an object, or have no fields of their
# own.
PASSED_OVER = re.compile(r"/(new|copy|retire|stop|import|review|records?|back|when|where|preview|"
                         r"hide|carry|add|activity|move|close|twin|key)\b")
PUBLISH = ('data-part="publish"', 'data-part="release"')
PARTS = ("/hours", "/programmes/series", "/group-", "/series/edit/", "/request/edit/",
         "/notice/edit/")
PREVIEWED = "series service room page lendable supply queue request".split()
UNRELATED = "别处的草稿"


def list_leaves(value, path=()):
    """Flattens a JSON value into {path: value}. A Chinese text has the same path whether or not it
    has an English translation."""
    if isinstance(value, list):
        value = {one.get("id", at) if isinstance(one, dict) else at: one
                 for at, one in enumerate(value)}
    if not isinstance(value, dict):
        return {path: value}
    return {inner: leaf for key, one in value.items()
            for inner, leaf in list_leaves(one, path if key == "zh" else (*path, key)).items()}


def compare(before, after):
    return {path: after.get(path) for path in before.keys() | after.keys()
            if before.get(path) != after.get(path)}


def find_form(page):
    """Returns a string that identifies the page's form with the most fields to fill in, or None."""
    main = Page(200, None, page.body.partition(b"<main")[2].partition(b"</main")[0], True)
    forms = [form for form in main.forms if form.method == "POST" and form.typed]
    if not forms:
        return None
    form = max(forms, key=lambda one: len(one.fields))
    return 'name="%s"' % min(form.typed)


def list_changes(page, mark):
    """Returns (field, new value) pairs for changes that an editor might make in the form, texts
    first. None unticks a checkbox."""
    values = read_form(page, mark)[1]
    form = next(form for form in page.forms if mark[6:-1] in form.fields)
    texts, others = [], []
    for name in (name for name in form.fields if not name.endswith("en")):
        value = values.get(name, "")
        if name in form.typed and re.fullmatch("(第.|[^0-9])*[\u4e00-\u9fff]", value):
            texts.append((name, value + "呀"))
        elif name in form.typed and re.search(r"\d:[03]0$", value):
            others.append((name, value[:-1] + "5"))
        elif name in form.typed and re.fullmatch(r"\d+(-\d+)?", value):
            others.append((name, value[:-1] + str((int(value[-1]) + 1) % 10)))
        elif re.search(r'type="checkbox"[^>]* name="%s"' % re.escape(name), text(page)):
            others.append((name, None if name in values else form.fields[name][0]))
    return texts + others


def name_pattern(link):
    """Returns a key that groups links whose pages are made by the same code, so that only one link
    of each group is tested."""
    path = link.split("?")[0]
    if "/programmes/" in path:
        return re.sub(r"\.[\w.-]+$", "", path) if IS_SAMPLE else path
    if "/studio/" in path:
        steps = path.split("/")[4:]
        return steps[:1], steps[4:], "/group-" in path, len(steps)
    return re.sub(r"/edit/.*", "/edit", path) if IS_SAMPLE or "/page/" in path else path


class Editors(StageTest):
    def begin(self, answers=stations.CENTRE):
        self.own = stations.start(self.stage, answers)
        self.hub, self.first, self.second = self.own.hub, self.own.client, Client(self.own.hub.port)
        self.second.sign_in(self.hub.ctl("staff", "add", "--id", "zhao", "--name", "赵姐", "--role",
                                         "head", "--all-stations"))

    def open(self, client, path):
        return client.get(f"/counter/{path}?station={self.own.id}")

    def read(self):
        """Returns the content as {path: value}, with a station's own version of a shared form in
        the place of that form. The station's key `declines` is left out, because making such a
        version also changes it."""
        content = read_content(self.hub)
        content["station/" + self.own.id].pop("declines", None)
        owns = {one["id"]: one["replaces"] for name, one in content.items()
                if name.startswith("request/") and "replaces" in one}
        for own, shared in owns.items():
            form = content.pop("request/" + own)
            del form["replaces"]
            content["request/" + shared] = form | {"station": ""}
            content = json.loads(json.dumps(content).replace(own, shared))
        return list_leaves(content)

    def crawl(self):
        """Returns the editor's forms as {link: a string that identifies the form on that page}."""
        todo = [f"/counter/{path}?station={self.own.id}"
                for path in ("content", "settings", "hours")]
        todo.append(f"/counter/studio/{self.own.id}/home")
        seen, forms = {str(name_pattern(link)) for link in todo}, {}
        for link in todo:
            page = self.first.get(link)
            if mark := page.status == 200 and find_form(page):
                forms[link] = mark
            for one in page.links:
                if (EDITOR.match(one) and not PASSED_OVER.search(one)
                        and str(name_pattern(one)) not in seen):
                    seen.add(str(name_pattern(one)))
                    todo.append(one)
        return forms

    def publish(self, client, page):
        button = next((mark for mark in PUBLISH if mark in text(page)), None)
        page = submit(client, page, button) if button else page
        self.assertIn("已发布", re.sub("<[^>]*>", "", text(page).partition("<main")[2]))

    def draft_notice(self, client, title):
        submit(client, self.open(client, "content/notice"), 'id="editor"',
               {"f.title": title, "f.until": "2027-03-01", "do": "save"})

    def send(self, client, page, mark, change, **more):
        """Submits the editor's form with one changed field, and submits it again if the response
        only warns. Returns the last response."""
        name, value = change
        attributes, values = read_form(page, mark)
        form, = (one for one in page.forms if one.action == attributes["action"].split("#")[0]
                 and mark[6:-1] in one.fields)
        values = {**values, name: value, **more}
        answer = client.submit(form, {key: one for key, one in values.items() if one is not None})
        self.assertNotRegex(text(answer), "改过了|被改成了|刚才有人改过|别人刚把", "no real conflict")
        if re.search(r'name="warned" value="\w', text(answer)) and '"problems"' not in text(answer):
            return submit(client, answer, mark, more)
        return answer

    def draft(self, client, page, mark, changes):
        """Submits the changes one by one, and returns the first that the editor accepts into a
        publishable draft, or None."""
        while changes:
            change = changes.pop(0)
            answer = self.send(client, page, mark, change, do="publish", **{"f.look": "look"})
            if re.search(r'data-part="(publish|release)"(?![^>]*disabled)', text(answer)):
                return change
        return None

    def review(self, client):
        return client.get(f"/counter/studio/{self.own.id}/review")

    def take_back(self, client, publication):
        page = client.get(f"/counter/studio/{self.own.id}/back/_/{publication}")
        submit(client, page, 'data-part="back"')


class Forms(Editors):
    def publish_and_compare(self, client, page, base):
        before = {row["op"] for row in self.hub.rows("SELECT op FROM publication")}
        self.publish(client, page)
        made, = {row["op"] for row in self.hub.rows("SELECT op FROM publication")} - before
        return made, compare(base, self.read())

    def check_alone(self, change, live):
        """Checks `live`, the content values that one published change has altered. A changed text
        must be updated wherever it is repeated and lose its English translation, and nothing else
        may change."""
        self.assertTrue(live, change)
        self.assertNotIn(UNRELATED, str(live))
        if str(change[1]).endswith("呀"):
            self.assertEqual({path: value for path, value in live.items()
                              if "呀" not in str(value) and path[-1] != "en"}, {}, change)

    def play(self, link, mark):
        """Lets two editors change different fields of one form, and checks publishing and undoing
        their changes. Returns False if the form has fewer than two fields that can be changed."""
        base, editors = self.read(), (self.first, self.second)
        pages = [client.get(link) for client in editors]
        candidates = list_changes(pages[0], mark)
        changes = [self.draft(client, page, mark, candidates)
                   for client, page in zip(editors, pages)]
        if None in changes:
            for client, change in zip(editors, changes):
                if change:
                    submit(client, self.review(client), 'data-part="drop-all"')
            return False
        one, first_alone = self.publish_and_compare(self.first, self.review(self.first), base)
        two, both = self.publish_and_compare(self.second, self.review(self.second), base)
        self.check_alone(changes[0], first_alone)
        self.take_back(self.second, two)
        self.take_back(self.first, one)
        self.assertEqual(compare(base, self.read()), {}, "taken back")

        # This time the first editor's form is still open when the second has published.
        pages = [client.get(link) for client in editors]
        answer = self.send(self.second, pages[1], mark, changes[1], do="publish")
        self.publish(self.second, answer)
        second_alone = compare(base, self.read())
        self.check_alone(changes[1], second_alone)
        self.publish(self.first, self.send(self.first, pages[0], mark, changes[0], do="publish"))
        self.assertEqual(compare(base, self.read()), both, changes)
        if not first_alone.keys() & second_alone.keys():
            self.assertEqual(both, first_alone | second_alone, changes)
        return True

    def test_two_editors_on_every_form(self):
        self.begin()
        page = self.first.get(f"/counter/studio/{self.own.id}/group/menu/{self.own.id}-resident")
        ticks = re.findall(r'type="checkbox" name="(f\.([^"]+))"', text(page))[:3]
        self.publish(self.first, submit(self.first, page, 'name="zh"', {
            "zh": "常用", **dict(ticks), "f.one": "instead.about"}))
        page = self.open(self.first, "content/notice")
        self.publish(self.first, submit(self.first, page, 'id="editor"', {
            "f.title": "楼道清理", "f.body": "请收好杂物", "f.until": "2027-03-01", "do": "publish"}))
        forms, played = self.crawl(), []
        for client in (self.first, self.second):
            self.draft_notice(client, UNRELATED)
        # A sample run takes the first form of each part of the editor, and every fourth of the
        # others.
        if IS_SAMPLE:
            first = {[link for link in forms if part in link and "/quick/" not in link][0]
                     for part in PARTS}
            forms = {link: forms[link] for n, link in enumerate(forms)
                     if link in first or n % 4 == 0}
        for link, mark in forms.items():
            with self.subTest(link):
                played += [link] if self.play(link, mark) else []
        print(len(played), "forms; with fewer than two fields to change:",
              *sorted({*forms} - {*played}))
        for part in PARTS:
            self.assertIn(part, str(played))
        drafts = self.hub.rows("SELECT edits FROM draft")
        self.assertEqual([UNRELATED in row["edits"] for row in drafts], [True, True])

    def open_after_own_version(self):
        """Opens a shared form for the second editor, lets the first editor publish the station's
        own version of it, and returns the second editor's page."""
        self.begin()
        stations.answer_wizard(self.first, stations.POINT)
        path = "content/request/edit/praise"
        page = self.open(self.second, path)
        self.publish(self.first, submit(self.first, self.open(self.first, path), 'id="editor"',
                                        {"f.line": "甲的介绍", "do": "publish"}))
        return page

    def test_a_conflict_brings_no_old_english_back(self):
        page = self.open_after_own_version()
        page = submit(self.second, page, 'id="editor"', {"f.line": "乙的介绍", "do": "publish"})
        page = submit(self.second, expect(page, "甲的介绍"), 'id="editor"', {"do": "publish"})
        self.publish(self.second, page)
        self.assertEqual([one["line"] for one in read_content(self.hub).values()
                          if one.get("replaces") == "praise" and one["station"] == self.own.id],
                         ["乙的介绍"])

    def test_a_change_for_all_stations_says_that_the_own_version_stays(self):
        page = self.open_after_own_version()
        page = submit(self.second, page, 'id="editor"',
                      {"f.who": "乙来办", "f.shared": "1", "do": "publish"})
        self.assertNotIn('data-part="publish"', text(expect(page, "不会跟着改")))

    def test_drafts_stay_with_their_things(self):
        self.begin()
        client, studio = self.first, f"/counter/studio/{self.own.id}/"
        page = self.open(client, f"content/page/edit/{self.own.id}-facilities")
        submit(client, page, 'id="editor"', {"f.name": UNRELATED, "do": "save"})
        home = client.get(studio + "home")
        self.assertNotIn(UNRELATED, text(home))
        self.publish(client, submit(client, home, 'data-part="hide.'))

        submit(client, self.open(client, "content/notice"), 'id="editor"',
               {"f.title": "楼道清理", "f.until": "2027-03-01", "do": "publish"})
        review = submit(client, client.get(studio + "when/first"), 'data-part="tomorrow"')
        self.open(client, "content")  # Opening another tab must not change what this tab publishes.
        self.publish(client, review)
        self.assertIn("楼道清理", self.read().values())
        review = submit(client, self.open(client, "content/notice"), "/notice/retire/")
        self.assertIn("楼道清理", self.read().values(), "a removal is shown first")
        self.publish(client, review)
        self.assertNotRegex(str(self.read()), "楼道清理|" + UNRELATED)

        client.sign_in(self.own.manager)
        self.publish(client, expect(client.get(studio + "review"), UNRELATED))
        self.assertGreater(list(self.read().values()).count(UNRELATED), 1, "the page and its tile")
        self.assertEqual(self.hub.rows("SELECT id FROM draft"), [])


def drop_clock(texts):
    return re.sub(r"^(.*?)\d\d:\d\d", r"\1", texts, count=1)


class Previews(Editors):
    # the day before the legal advice session
    begins = datetime.datetime(2027, 1, 11, 10, tzinfo=BEIJING)

    def read_card(self, page):
        """Returns the texts of each page in the preview card, in Chinese and the usual size."""
        if follow := re.search(r'class="preview-card"[^>]* data-follow="([^"]*)"', text(page)):
            page = submit(self.first, page, 'id="editor"', action=html.unescape(follow[1]))
        texts = re.search(r'(?s)id="preview-texts-0">(.*?)</details>', text(page))
        return [drop_clock(html.unescape(one))
                for one in re.findall("(?s)<li>(.*?)</li>", texts[1])]

    def read_screen(self, tree):
        texts = []
        for node in tree.nodes:
            if node.role not in ("key", "qr", "list") and not node.id.startswith("nav."):
                for words in (node.name, node.value):
                    texts += [words] if words and [words] != texts[-1:] else []
        return drop_clock(" / ".join(texts))

    def walk(self, kiosk, wanted, depth):
        """Taps each kiosk button whose name begins with one in `wanted`, and looks for more behind
        tiles and lists."""
        for _ in range(3):
            tree = kiosk.settled()
            for node in tree.nodes:
                name = next((name for name in wanted if node.name.startswith(name)), None)
                is_way = node.id.startswith(("menu.", "category.", "group."))
                if (node.role not in ("button", "item") or not node.id or not (name or is_way)
                        or "取消" in node.value):
                    continue
                shown = kiosk.tap(node.id)
                if name:
                    self.reached.append(name)
                    with self.subTest(name):
                        self.assertIn(self.read_screen(shown), self.read_cards(wanted.pop(name)))
                elif depth > 0:
                    self.walk(kiosk, wanted, depth - 1)
                while kiosk.settled().screen != tree.screen or not kiosk.tree().has(node.id):
                    kiosk.tap("nav.back")
            if not (tree.has("nav.next") and tree.node("nav.next").enabled):
                return
            kiosk.tap("nav.next")

    def read_cards(self, paths):
        return [texts for path in paths for texts in self.read_card(self.open(self.first, path))]

    def test_the_preview_equals_the_kiosk(self):
        self.begin()
        station, client = self.own.id, self.first
        page = self.open(client, f"new/book/{station}-law-thursday")
        session = re.search(r'value="([\w-]+\.\d{4}-[\d-]+)"', text(page))[1]
        expect(submit(client, page, 'name="phone"',
                      {"phone": "13900000031", "f.name": "周", "f.session": session}), "约好了")
        page = client.get(f"/counter/sessions/off/{station}-micro-class.2027-01-15")
        submit(client, page, 'action="/counter/session"', {"why": "1", "note": ""})
        kiosk = self.own.start_kiosk(size=(768, 1366))
        wanted = {}
        for name, one in read_content(self.hub).items():
            kind = name.split("/")[0]
            if kind in PREVIEWED and "card" not in one:
                title = one["name"] if isinstance(one["name"], str) else one["name"]["zh"]
                wanted.setdefault(title, []).append(f"content/{kind}/edit/{one['id']}")
        kiosk.wait_handed_over()
        self.assertIn("微课堂", kiosk.settled().text(), "the home screen says what is called off")
        self.assertEqual(self.read_screen(kiosk.settled()),
                         self.read_card(client.get(f"/counter/studio/{station}/home"))[0])
        self.reached = []
        self.walk(kiosk, wanted, 2)
        print("compared:", *self.reached, "\nnot reached:", *wanted)
        self.assertLessEqual({"找网格员", "法律咨询日", "雨伞", "路坏了"}, set(self.reached))


if __name__ == "__main__":
    ending.main()
