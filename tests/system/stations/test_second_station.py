"""A second station starts as a copy of the first. The cases come from the first station's content,
none of whose places, names and ids may reach the second station unless the manager keeps them."""

import dataclasses
import html
import json
import pathlib
import re
from unittest import mock

import yaml

import ending
import sampling
import stage
import stations
from errand_lists import Guide, read_words, write_csv
from members import MemberTest
from plain_client import Client
from service.updates import test_next_release as next_release
from system.upgrade.updating import Manager
from system.upgrade.users import publish, submit, text

ROOT = pathlib.Path(__file__).resolve().parents[3]
RULES = yaml.safe_load((ROOT / "assets/setup/updates.yaml").read_text("utf-8"))
SECTIONS = {kind.lower(): key for path in (ROOT / "src").rglob("*schema*.c") for key, kind in
            re.findall(r'\{"(\w+)", CONTENT_(\w+), SECTION_', path.read_text("utf-8"))}
SECTIONS["jot"] = "requests"
SECOND = {"name": "南湖二号驿站", "area": "南湖街道", "address": "湖滨路 9 号", "phone": "0751-8999000"}
MARK = "乙站的"


def walk(value, path=()):
    """Yields each scalar with its path."""
    if isinstance(value, (dict, list)):
        for key, inner in value.items() if isinstance(value, dict) else enumerate(value):
            yield from walk(inner, (*path, key))
    else:
        yield path, value


class SecondTest(MemberTest):
    maxDiff = None

    def read_objects(self, station):
        rows = self.hub.rows("SELECT kind, id, body FROM content")
        objects = {(row["kind"], row["id"]): json.loads(row["body"]) for row in rows
                   if row["kind"] in SECTIONS}
        return {name: one for name, one in objects.items()
                if one.get("station") == station or name == ("station", station)}

    @staticmethod
    def read_form(page):
        form, = (form for form in page.forms if ("move", "next") in form.buttons)
        areas = re.findall(r'<textarea[^>]* name="([^"]*)"[^>]*>\n?([^<]*)', text(page))
        return {**form.shown, **{name: html.unescape(words) for name, words in areas}}

    def step(self, page, **typed):
        form, = (form for form in page.forms if ("move", "next") in form.buttons)
        values = {**self.read_form(page), **typed}
        return self.client.submit(form, {"move": "next", **{
            name: words for name, words in values.items() if words is not None}})

    def open_review(self, **changes):
        """Runs the wizard for a copy of the first station up to its last step. Returns that page,
        and the texts that it offers to rewrite, by field name."""
        page = self.step(self.client.get("/counter/setup"), **{
            "f." + name: words
            for name, words in {"kind": "like." + self.first, **SECOND, **changes}.items()})
        page = self.step(page)
        return page, {name: words for name, words in self.read_form(page).items()
                      if re.fullmatch(r"f\.(?!take|shown).*\.[0-9a-f]{12,}", name)}

    def finish(self, page, **typed):
        page = self.step(page, **typed)
        found = re.search(r"/admin/enrol\?station=(\w+)", text(page))
        self.assertTrue(found, (re.findall('class="error"[^>]*>([^<]*)', text(page)),
                                read_words(page)[:400]))
        return found[1]

    def begin(self, answers):
        self.own = stations.start(self.stage, answers)
        self.hub, self.client, self.first = self.own.hub, self.own.client, self.own.id

    def check_copy(self):
        before = self.read_objects(self.first)
        shared = self.read_objects("")
        page, answers = self.open_review()
        ticked = re.findall(r'<li><label class="check"><input [^>]* checked', text(page))
        self.assertEqual(re.findall(r"先开 (\d+) 个", text(page)), [str(len(ticked))])
        names = {words for (kind, _), one in before.items()
                 if SECTIONS[kind] in RULES["own"] and kind not in ("origin", "season")
                 for path, words in walk(one)
                 if re.fullmatch(r"(?![ -~]{,5}$).{3,}", str(words)) and
                 {"name", "area", "address", "phone", "night_phone", "steward_phone"} & set(path)}
        # The manager rewrites each place, and each text that names something of the first station.
        places = {words for one in before.values() for path, words in walk(one)
                  if "where" in path and "en" not in path and "stock" not in path and
                  ("card" not in path or "loaded" in one["card"])}
        typed = {name: "0751-8999001" if re.fullmatch(r"[\d-]{7,}", words) else
                 MARK if words in places else f"{MARK}{place}"
                 for place, (name, words) in enumerate(answers.items()) if "ticked" != words and
                 (words in places or any(one in words for one in names))}
        form, = (form for form in page.forms if ("move", "next") in form.buttons)
        ticks = {name: "1" for name in form.fields if name.startswith("f.take.")}
        second = self.finish(page, **typed, **ticks)
        after = self.read_objects(second)
        self.assertEqual((self.read_objects(self.first), self.read_objects("")), (before, shared))

        def count(objects):
            kinds = [kind for (kind, _), one in objects.items()
                     if SECTIONS[kind] not in RULES["own"] and "replaces" not in one]
            return {kind: kinds.count(kind) for kind in kinds}
        self.assertEqual(count(after), count(before))
        # The second station may have more own versions of shared forms (`replaces`) than the first.
        # It has no night phone, so it needs one of each form whose time limit runs round the clock.
        self.assertLessEqual({one.get("replaces") for one in before.values()},
                             {one.get("replaces") for one in after.values()})
        self.assertEqual([kind for kind, _ in after if SECTIONS[kind] in RULES["own"]], ["station"])
        station = after["station", second]
        self.assertEqual(station.get("declines"), before["station", self.first].get("declines"))
        self.assertFalse({"night_phone", "lacks", "nearest", "platform"} & station.keys())
        shipped = "".join(one.read_text("utf-8") for one in (ROOT / "assets/setup").glob("*.yaml"))
        examples = shipped + "".join(one.read_text("utf-8")
                                     for one in (ROOT / "kiosk-config").rglob("*.yaml"))
        ids = {id_ for _, id_ in before if id_.startswith(self.first) or id_.startswith("errand-")}
        faults = []
        for name, one in after.items():
            for path, words in walk(one):
                # Texts that the shipped examples have too are not leaks. For the demo station, its
                # own files count only for English, where names such as Water are also everyday
                # words.
                general = examples if self.first != "demo" or "en" in path else shipped
                if isinstance(words, str) and words not in general and (
                        words.split(".")[0] in ids or any(old in words for old in names) or
                        ("where" in path and words in places)):
                    faults.append((name[1], path, words, [old for old in names if old in words]))
        self.assertEqual(faults, [])
        for (kind, id_), one in after.items():
            for key in RULES["uncopied"].get(SECTIONS[kind], ()):
                self.assertFalse([path for path, _ in walk(one)
                                  if ".".join(map(str, path + ("",))).startswith(key + ".")], id_)
        return second, before, after


class Kinds(SecondTest):
    def check_kind(self, answers):
        self.begin(answers)
        guide = Guide(self.hub, self.client, self.first)
        guide.load(write_csv([("事项", "材料", "地点", "电话"), ("高龄津贴", "身份证", "甲楼一窗", "5550101"),
                              ("甲登记", f"到{answers.station['name']}领表", "甲楼一窗", "5550102")]))
        second, before, after = self.check_copy()
        loaded = {one["name"] if isinstance(one["name"], str) else one["name"]["zh"]: one["card"]
                  for one in after.values() if "loaded" in one.get("card", {})}
        self.assertEqual({name: (card["where"], card["bring"]) for name, card in loaded.items()},
                         {"高龄津贴": (MARK, "身份证"), "甲登记": (MARK, f"到{SECOND['name']}领表")})
        listed = [re.findall(r"read=page\.[\w-]+", text(Guide(self.hub, self.client, one).open()))
                  for one in (self.first, second)]
        self.assertEqual(len(listed[0]), len(listed[1]))
        updates = [read_words(self.client.get(f"/counter/updates?station={one}")).split()
                   for one in (self.first, second)]
        self.assertEqual(len(updates[0]), len(updates[1]), updates[1])
        homes = []
        for self.own.id in self.first, second:
            homes.append(self.own.start_kiosk().settled())
        self.assertEqual(homes[1].ids("menu."), homes[0].ids("menu."))
        self.assertIn(SECOND["name"], homes[1].text())

    def test_a_centre(self):
        self.check_kind(stations.CENTRE)

    def test_a_rest_stop(self):
        self.check_kind(stations.REST_STOP)

    def test_a_point(self):
        self.check_kind(stations.POINT)


class Review(SecondTest):
    def setUp(self):
        super().setUp()
        self.begin(stations.CENTRE)

    def test_the_next_release_updates_the_copy_like_the_first(self):
        second = self.finish(self.open_review()[0])
        programs = next_release.NextReleaseTest.make_release(self)
        self.hub.stop()
        with mock.patch.object(stage, "BIN", programs):
            self.hub.start()
        waiting = [Manager(self.hub, (self.own.badge, self.own.pin), one).list_waiting()
                   for one in (self.first, second)]
        self.assertEqual(waiting[1], waiting[0])
        before = str(self.read_objects(second))
        self.assertIn(next_release.OLD, before)
        Manager(self.hub, (self.own.badge, self.own.pin), second).take_all()
        self.assertIn(next_release.NEW, str(self.read_objects(second)))

    def test_her_answers_and_ticks_count(self):
        page, answers = self.open_review()

        def field(part, words):
            return next(name for name in answers if part in name and answers[name] == words)
        hours = field("micro-class", "15:00–16:00")
        page = self.step(page, **{hours: ""})
        self.assertIn('class="error"', text(page))
        second = self.finish(page, **{hours: "9:00-10:00", field("micro-class", "fri"): "mon",
                                      "f.take.service.law-advice": None})
        after = self.read_objects(second)
        event = after["series", second + "-micro-class"]
        self.assertEqual((event["repeat"]["weekdays"], event["starts"]), (["mon"], "09:00"))
        self.assertNotIn("law-advice", json.dumps(list(after.values())))

    def test_details_are_reviewed_however_she_spelt_them(self):
        offered = {"small-help": ("每天8点半就能来", "每天8点半就能来"),
                   "property": ("急事打139-0000-1111", "急事打139-0000-1111"),
                   "appointment": ("就在建设路66号", "就在湖滨路 9 号"),
                   "steward-call": ("请打(0751)812-3456", "请打0751-8999000")}
        for form, (line, _) in offered.items():
            page = self.client.get(
                f"/counter/content/request/edit/{self.first}-{form}?station={self.first}")
            review = submit(self.client, page, 'id="editor"', {"do": "publish", "f.line": line})
            submit(self.client, review, 'data-part="publish"')
        answers = self.open_review()[1].values()
        self.assertEqual([line for _, line in offered.values() if line not in answers], [])

    def test_what_the_staff_wrote_is_reviewed_and_shipped_words_are_not(self):
        written = {
            ("page", "senior-card"): {"f.card.bring": "身份证，交给小王", "f.card.note": "从西侧楼梯上去"},
            ("service", "mediation"): {"f.line": "到北楼三层找老周"},
            ("series", "micro-class"): {"f.line": "张秀兰老师讲", "f.bring": "老年大学的学员证"},
            # The wizard can tell that this name belongs to the first station only because 榕树厅 is
            # also the location of its class.
            ("request", "property"): {"f.name": "榕树厅报修"}}
        before = set(self.open_review()[1])
        self.assertEqual([name for name in before if name.startswith("f.errands.")], [])
        for (kind, id_), typed in written.items():
            publish(self.client, self.client.get(
                f"/counter/content/{kind}/edit/{self.first}-{id_}?station={self.first}"), typed)
        page, answers = self.open_review()
        added = {name: words for name, words in answers.items() if name not in before}
        self.assertCountEqual(added.values(),
                              [words for typed in written.values() for words in typed.values()])
        second = self.finish(page, **{name: f"{MARK}{n}" for n, name in enumerate(added)})
        copied = json.dumps(list(self.read_objects(second).values()), ensure_ascii=False)
        self.assertEqual([words for words in added.values() if words in copied], [])

    def test_the_review_says_which_offer_needs_another(self):
        page, _ = self.open_review()
        rows = [row for row in text(page).split("<li>") if "才会带过来" in row]
        self.assertEqual([re.search(r'name="f.take.([^"]*)"', row)[1] for row in rows],
                         ["service.law-advice"])
        self.assertIn("要和活动“法律咨询日”一起勾上", rows[0])
        second = self.finish(page, **{"f.take.series.law-thursday": None})
        self.assertNotIn(("service", second + "-law-advice"), self.read_objects(second))

    def test_each_place_is_shown_with_its_errands(self):
        """The wizard must offer each errand's location for rewriting, although the example content
        has the same words elsewhere."""
        places = {"甲登记": "服务台", "乙登记": "东门", "丙登记": "请问服务台",
                  **{f"第{n}种补贴": "二楼" for n in range(5)}}
        Guide(self.hub, self.client, self.first).load(
            write_csv([("事项", "地点"), *places.items()]))
        page, answers = self.open_review()
        fields = {words: name for name, words in answers.items() if name.startswith("f.errands.")}
        self.assertEqual(set(fields), set(places.values()))
        for errand in "甲登记：", "乙登记：", "丙登记：", "种补贴等 5 项：":
            self.assertIn(errand, read_words(page))
        second = self.finish(page, **{name: MARK + words for words, name in fields.items()})
        wheres = [one["card"].get("where") for one in self.read_objects(second).values()
                  if "card" in one]
        self.assertCountEqual([words for words in wheres if MARK in str(words)],
                              [MARK + words for words in places.values()])

    def test_a_fact_that_has_changed_since_the_review_is_shown_first(self):
        page, _ = self.open_review()
        Guide(self.hub, self.client, self.first).load(write_csv([("事项", "地点"), ("甲登记", "甲楼")]))
        page = self.step(page)
        self.assertIn('value="甲楼"', text(page))
        self.finish(page)

    def test_other_stations_are_offered_only_what_they_can_get(self):
        stations.answer_wizard(self.client, stations.POINT)
        objects = self.read_objects(self.first)
        offered = {}
        for kind in sorted({kind for kind, _ in objects} - {"origin", "menu", "station"}):
            id_ = next(one for of, one in objects if of == kind)
            page = self.client.get(f"/counter/content/{kind}/edit/{id_}?station={self.first}")
            if any("f.name" in form.fields for form in page.forms):
                review = submit(self.client, page, 'id="editor"', {"do": "publish", "f.name": "新名"})
                self.assertIn("发到哪里", read_words(review), kind)
                offered[kind] = any("/where" in link for link in review.links)
        self.assertGreater(len(offered), 6)
        self.assertEqual([kind for kind in offered if offered[kind]], [])


class Log(SecondTest):
    def read_content(self):
        return {(row["kind"], row["id"]): json.loads(row["body"])
                for row in self.hub.rows("SELECT kind, id, body FROM content")}

    def read_loads(self):
        return [row["body"] for row in self.hub.rows(
            "SELECT body FROM op WHERE kind = 'publish' ORDER BY n")]

    def publish(self, line):
        page = self.client.get(
            f"/counter/content/request/edit/{self.first}-property?station={self.first}")
        review = submit(self.client, page, 'id="editor"', {"do": "publish", "f.line": line})
        submit(self.client, review, 'data-part="publish"')

    def open_station(self, number):
        """Creates the station with this number. One with an even number is a copy of the first
        station, and the others are made from the wizard's examples."""
        name = f"第{number}驿站"
        if number % 2 == 0:
            return self.finish(self.open_review(name=name)[0])
        return stations.answer_wizard(self.client, dataclasses.replace(
            stations.CENTRE, station={**stations.CENTRE.station, "name": name}))

    def test_the_log_grows_with_the_stations(self):
        self.begin(stations.CENTRE)
        count, sizes = 6 if sampling.IS_SAMPLE else 30, {}
        for number in range(2, count + 1):
            if number % 2 == 0:
                self.publish(f"第{number}种说法")
            before = self.read_content()
            station = self.open_station(number)
            loads = self.read_loads()
            sizes[number] = len("".join(loads).encode())
            owners = {one["id"] if kind == "station" else one["station"]
                      for kind, _, one in json.loads(loads[-1])["objects"]}
            self.assertEqual(owners, {station})
        print("The bytes of the loads, by the number of stations:", sizes)
        self.assertLess(sizes[count] / count, 1.05 * sizes[3] / 3)
        self.hub.stop()
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))
        # `yizhanctl revisions` describes each load of content by only its own changes, and the last
        # load can be taken back.
        revision = str(json.loads(loads[-1])["revision"])
        self.assertEqual(set(re.findall(r"第\d+驿站", self.hub.ctl("revisions", revision))),
                         {f"第{count}驿站"})
        self.hub.ctl("back", revision, "--yes")
        self.assertEqual(self.read_content(), before)
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))


class Example(SecondTest):
    def test_every_kind_of_content(self):
        """The example station has objects of nearly all kinds."""
        self.hub = self.stage.start_hub(counter=True, content=str(ROOT / "kiosk-config"))
        self.first, self.client = "demo", Client(self.hub.port)
        self.client.sign_in(self.hub.ctl("setup", "--name", "刘阿姨", "--address", self.hub.url))
        _, before, _ = self.check_copy()
        self.assertGreater(len({kind for kind, _ in before}), 30)
        # The third station copies no programmes. Everything that links to them must be left out
        # too, or its content would be refused as invalid.
        page, _ = self.open_review(name="三号驿站")
        form, = (form for form in page.forms if ("move", "next") in form.buttons)
        third = self.finish(page, **{name: None for name in form.fields if ".take." in name})
        self.assertFalse({"service", "series", "room", "lendable", "amenity"} &
                         {kind for kind, _ in self.read_objects(third)})


if __name__ == "__main__":
    ending.main()
