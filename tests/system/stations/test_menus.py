"""A manager of a new centre has few pages to choose from, and finds each job where she looks.

    python3 test_menus.py Menus.test_the_menus_are_short     prints the pages and the settings
"""

import html
import re

import ending
import sampling
import stations
from ledger_forms import fill
from system.stations import test_programmes
from system.upgrade.users import expect, read_form, submit, text

PAGES_MAX, KINDS_MAX = 25, 15
EDITOR = 'id="editor"'
# Programmes that cannot be set up with a single editor form, because they need details of two
# objects: an event and its broadcast.
OF_SEVERAL = {"services.live-room"}
REST = '<details class="fold the-rest"'
# Every staff page that the menus of release 0.8 led to at a new community centre, except for the
# statistics pages.
FORMER_PAGES = """/requests /guests /ledger/corrections /tell /shelf /ledger/cards /ledger/alarm
    /ledger/response /ledger/messages /alarm_chain /ledger/people /ledger/people/needs /rights
    /ledger/care /sessions /content/series /content /studio /errands /content/notice /content/look
    /hours /ledger/closures /ledger/strike /settings /admin /ledger/rota /ledger/posts""".split()
FORMER_KINDS = """series service room page request lendable supply queue calendar subject category
    station grid estate partner team occasion broadcast wall matching help roster care hardship
    emergency escalation sensor photo amenity gift road plan map figure overview report limits names
    readings text""".split()


def cut(markup, begin, end):
    return "".join(re.findall(re.escape(begin) + ".*?" + re.escape(end), markup, re.S))


def read_words(markup):
    return " ".join(html.unescape(re.sub(r'<span id="count.*|<[^>]*>', " ", markup)).split())


def read_links(markup):
    """Returns the label of each link by its path below /counter."""
    return {path: read_words(label) for path, label in re.findall(
        r'<a [^>]*href="/counter([^"?#]*)[^>]*>(.*?)</a>', markup, re.S)}


def read_options(page, name):
    field = cut(text(page), '<select', "</select>")
    own, = (one for one in field.split("</select>") if f'name="{name}"' in one)
    return [(value, read_words(label)) for value, label in
            re.findall(r'<option value="([^"]+)"[^>]*>(.*?)</option>', own)]


class MenuTest(test_programmes.StationTest):
    def setUp(self):
        super().setUp()
        self.begin(stations.CENTRE)

    def read(self, path):
        page = self.open(path.lstrip("/"))
        self.assertEqual(page.status, 200, path)
        return text(page)

    def send(self, page, typed):
        return submit(self.client, page, EDITOR,
                      {"do": "publish", **{"f." + name: value for name, value in typed.items()}})

    def find(self, kind, name):
        one, = (body for key, body in self.read_objects().items()
                if key.startswith(kind + "/") and name in str(body.get("name")))
        return one


class Menus(MenuTest):
    def list_pages(self):
        """Returns the labels, by path, of the staff pages that are linked from the side menu, the
        tabs, the user's own menu and the list of all pages."""
        more = self.read("/more")
        side = re.sub(r"<li [^>]* hidden>.*", "", cut(more, '<nav class="side"', "</nav>"))
        pages = read_links(side + cut(more, "<main", "</main>").split(REST)[0])
        for path in list(pages):
            pages.update(read_links(cut(self.read(path), '<nav class="sections', "</nav>")))
        del pages["/more"]
        return pages

    def test_the_menus_are_short(self):
        pages = self.list_pages()
        front = cut(self.read("/settings"), "<main", "</main>").split(REST)[0]
        kinds = {path.split("/")[2]: label for path, label in reversed(read_links(front).items())
                 if path.startswith("/content/")}
        for title, found in (("pages", pages), ("kinds of settings", kinds)):
            print(f"\n{len(found)} {title}", *(f"{v} {k}" for k, v in found.items()), sep="\n  ")
        self.assertLessEqual(len(pages), PAGES_MAX)
        self.assertLessEqual(len(kinds), KINDS_MAX)
        self.assertLessEqual({"station", "estate", "grid", "calendar"}, set(kinds))

    def test_a_page_of_the_menus_leads_to_everything_that_they_had(self):
        pages = self.list_pages()
        linked = set(pages)
        for path in pages:
            linked.update(read_links(cut(self.read(path), "<main", "</main>")))
        self.assertEqual([path for path in FORMER_PAGES if path not in linked], [])
        kinds = {path.split("/")[2] for path in linked if path.startswith("/content/")}
        self.assertEqual([kind for kind in FORMER_KINDS if kind not in kinds], [])

    def test_each_page_marks_its_own_entry(self):
        for entry, paths in {
                "/studio": ("/content/notice", "/content/look"),
                "/content": ("/errands", "/content/service/new", "/content/request"),
                "/ledger/rota": ("/hours", "/ledger/closures", "/content/duty"),
                "/admin": ("/ledger/posts",),
                "/settings": ("/content/estate", "/content/partner/new", "/nearby")}.items():
            for path in paths:
                side = cut(self.read(path), '<nav class="side"', "</nav>")
                self.assertEqual(re.findall(r'href="/counter([^"?]*)[^>]*aria-current', side),
                                 [entry], path)

    def test_the_calendar_has_hours_closures_and_duties(self):
        calendar = self.read("/ledger/rota")
        self.assertRegex(calendar, r'(?s)data-part="door\.4".{,200}8:30–17:30')
        self.assertRegex(calendar, r'(?s)data-part="shut\.6".{,200}不开门')
        self.assertIn('data-part="shift.4.0830"', calendar)
        link, = (re.search(r'href="([^"]*)"', one)[1] for one in re.findall("<a [^>]*>", calendar)
                 if '"door.4"' in one)
        fill(self.client, expect(self.client.get(html.unescape(link)), "1月14日"),
             "closure.publish", {})
        calendar = cut(self.read("/ledger/rota"), "<main", "</main>")
        self.assertRegex(calendar, r'(?s)data-part="door\.4".{,400}没人')
        self.assertIn('data-part="end.1"', calendar)


class Forms(MenuTest):
    def test_one_page_adds_each_kind(self):
        self.assertLessEqual({"/content/series/new", "/content/page/new/_errand",
                              "/content/service/new", "/content/request/new"},
                             set(read_links(self.read("/content"))))

    def test_she_chooses_an_events_category(self):
        form = self.open("content/series/new")
        self.assertIn('name="f.category"', text(form).split('<details class="fold"')[0])
        self.assertEqual(read_form(form, EDITOR)[1]["f.category"], "together")
        typed = {"name": "量血压", "repeat.weekdays.wed": "1", "starts": "9:00", "ends": "10:00",
                 "category": ""}
        form = expect(self.send(form, typed), 'id="error-category"')
        health, = (value for value, label in read_options(form, "f.category") if label == "健康")
        self.manager.publish(self.send(form, {"category": health}))
        self.assertEqual(self.find("series", "量血压")["category"], health)

    def test_a_services_button_is_offered_each_public_form_once(self):
        objects = self.read_objects()
        replaced = {body.get("replaces") for body in objects.values()}
        declined = objects["station/" + self.own.id].get("declines", [])
        public = [body["id"] for name, body in objects.items() if name.startswith("request/")
                  and body["id"] not in replaced and body["id"] not in declined]
        offered = [(value, label) for value, label in
                   read_options(self.open("content/service/new"), "f.ref")
                   if f"request/{value}" in objects or f"jot/{value}" in objects]
        self.assertCountEqual([value for value, _ in offered], public)
        self.assertEqual(len({label for _, label in offered}), len(offered), offered)

    def test_a_service_makes_its_form(self):
        form = self.send(self.open("content/service/new"), {
            "name": "代收快递", "line": "放在服务台", "category": "daily", "cost": "免费",
            "target": "request", "ref": "_new"})
        shown = read_form(expect(form, "再和它一起发布"), EDITOR)[1]
        self.assertEqual((shown["f.name"], shown["f.cost"]), ("代收快递", "免费"))
        self.manager.publish(self.send(form, {
            "category": read_options(form, "f.category")[0][0], "fields.0.label": "哪家快递",
            "fields.0.kind": "text", "urgencies.0.name": "一般", "urgencies.0.promise": "2 天办好",
            "urgencies.0.within.n": "2"}))
        service, request = self.find("service", "代收快递"), self.find("request", "代收快递")
        self.assertEqual((service["target"], service["ref"]), ("request", request["id"]))

    def test_a_ready_made_event_opens_as_its_filled_form(self):
        offers = self.client.get(f"/counter/content?station={self.own.id}&words=%E7%90%86%E5%8F%91")
        form = self.client.get(next(link for link in offers.links if "services.haircut?" in link))
        shown = read_form(form, EDITOR)[1]
        self.assertIn("理发", shown["f.name"])
        self.assertEqual(shown["f.starts"], "")
        self.assertEqual([name for name in shown if "weekdays" in name], [])
        self.assertNotIn("还没发布", self.read("/content"))
        for link in form.links:
            if "/content/" in link:
                self.assertEqual(self.client.get(link).status, 200, link)
        follow = re.search(r'data-follow="([^"]*)"', text(form))[1]
        expect(submit(self.client, form, EDITOR, {"f.repeat.weekdays.thu": "1", "f.starts": "9:00",
                                                  "f.ends": "11:30"}, follow), "1月14日")
        expect(self.send(form, {}), 'id="error-starts"')
        self.manager.publish(self.send(form, {
            "name": "便民理发", "repeat.weekdays.thu": "1", "starts": "9:00", "ends": "11:30",
            "turn_minutes": "30", "turn_minutes.people": "2", "not_done": "请提前洗好头"}))
        event = self.find("series", "便民理发")
        self.assertEqual((event["repeat"]["weekdays"], event["capacity"]), (["thu"], 10))
        self.assertNotRegex(str(event) + str(self.find("service", "便民理发")), "16 |10 日|8:30")
        self.assertEqual(self.find("service", "便民理发")["ref"], event["id"])
        expect(self.open("programmes/services.haircut/stop"), "随时可以再开")

    def test_a_canteen_is_asked_for_its_price_and_keeps_its_deadline(self):
        typed = {"repeat.weekdays.thu": "1", "starts": "11:30", "ends": "13:00"}
        form = self.open("programmes/form/series.canteen")
        form = expect(self.send(form, typed), 'id="error-cost"')
        self.manager.publish(self.send(form, {"cost": "每份 12 元"}))
        self.assertEqual(self.find("series", "老年食堂")["closes_minutes"], (8 + 11) * 60 + 30)

    def fill_blanks(self, form):
        """Returns values for the fields that a ready-made programme's form leaves for the station
        to fill in. They are found by the errors that checking the form reports."""
        checked = submit(self.client, form, EDITOR, {"do": "check"})
        asked = re.findall(r'id="error-([^"]*)"', text(checked))
        answers = {"when": "每周四上午", "cost": "5 元", "repeat.from": "1月18日",
                   "repeat.until": "2月26日"}
        typed = {path: answers[path] for path in asked if path in answers}
        typed.update({path + ".thu": "1" for path in asked
                      if re.fullmatch(r"fields.*weekdays", path)})
        if "starts" in asked:
            typed.update({"repeat.weekdays.thu": "1", "repeat.dates": "1月21日", "starts": "9:00",
                          "ends": "11:00"})
        return typed

    def test_each_ready_made_thing_opens_as_its_form(self):
        """A ready-made event, service or request form opens as a filled-in form of the content
        editor. Other programmes only list the names of what they add."""
        links = {link for group in self.open("content").links if "group=" in group
                 for link in self.client.get(group).links if "/programmes/form/" in link}
        keys = sorted(re.search(r"/form/([^?]*)", link)[1] for link in links)
        opened = 0
        for key in keys[::16 if sampling.IS_SAMPLE else 1]:
            with self.subTest(key):
                form = self.open("programmes/form/" + key)
                self.assertEqual(form.status, 200)
                self.assertNotIn("<dt", text(form))
                if not re.match(r"(series|services|requests)\.", key) or key in OF_SEVERAL:
                    continue
                self.assertTrue(EDITOR in text(form), "no filled form")
                review = self.send(form, self.fill_blanks(form))
                # A warning sends the form back once, so it is submitted again.
                if EDITOR in text(review):
                    self.assertFalse('id="problems"' in text(review), read_words(
                        cut(text(review), 'class="error"', "</p>")))
                    review = self.send(review, {})
                expect(review, 'data-part="publish"')
                opened += 1
        print(f"\n{opened} of the {len(keys)} programmes on offer were sent as a filled form")
        self.assertGreater(opened, 0)


if __name__ == "__main__":
    ending.main()
