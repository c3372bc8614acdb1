"""A take-back restores exactly what was there, and its page says what it will do.

`EveryForm` crawls the editor at each of the wizard's kinds of station. It publishes a change on
every form and takes it back, and does the same with moves of the tiles. The content and the
pixels of a real kiosk's home screen must then be as before.
"""

import html
import json
import re

import ending
import stations
import x11
from features.editors.test_every_form import Editors, list_changes
from sampling import IS_SAMPLE
from stage import wait_until
from system.upgrade.updating import Manager, read_content
from system.upgrade.users import expect, read_form, submit, text

FORM = 'id="editor"'
EVERY_NTH = 12 if IS_SAMPLE else 1


def read_words(page):
    main = text(page).partition("<main")[2]
    return html.unescape(re.sub("<[^>]*>", " ", main)).replace("\xa0", " ")


class Station(Editors):
    def studio(self, client, path):
        return client.get(f"/counter/studio/{self.own.id}/{path}")

    def press(self, client, page, part):
        return submit(client, page, f'data-part="{part}"')

    def open_tile(self, client, tile):
        return self.studio(client, f"home/menu/{self.menu['id']}/{tile}")

    def begin(self, answers=stations.CENTRE):
        super().begin(answers)
        self.menu = max(self.read_all("menu"), key=lambda menu: menu["audience"] == "resident")

    def read_all(self, kind):
        return [one for name, one in read_content(self.hub).items() if name.startswith(kind + "/")]

    def list_tiles(self, client):
        """Returns the ids of the tiles as the editor shows them. The first two are large."""
        return re.findall(r'data-part="tile\.([^"]+)"', text(self.open_tile(client, "")))

    def find_publication(self, act):
        before = {row["op"] for row in self.hub.rows("SELECT op FROM publication")}
        act()
        made, = {row["op"] for row in self.hub.rows("SELECT op FROM publication")} - before
        return made

    def publish(self, client, page):
        return self.find_publication(lambda: Editors.publish(self, client, page))


class EveryForm(Station):
    def read_pixels(self):
        """Returns the pixels of the home screen, without the rows that hold its clock."""
        tree = self.kiosk.wait_revision()
        self.assertTrue(tree.ids("menu."), tree)
        clock = next(node for node in tree.nodes if re.search(r"\d\d:\d\d", node.name))
        _, top, _, height = clock.rect
        width, _, rgb = x11.pixels(self.kiosk.display.name)
        return rgb[:3 * width * top] + rgb[3 * width * (top + height):]

    def publish_and_take_back(self, page, is_on_home=False):
        publication = self.publish(self.first, page)
        self.assertNotEqual(read_content(self.hub), self.content)
        if is_on_home:
            self.assertTrue(self.read_pixels() != self.pixels, "the kiosk shows no change")
        self.take_back(self.first, publication)
        content = read_content(self.hub)
        changed = {name for name in content.keys() | self.content.keys()
                   if content.get(name) != self.content.get(name)}
        # Compare the next case with this content, so that one fault fails only one case.
        before, self.content = self.content, content
        self.assertEqual({name: content.get(name) for name in changed},
                         {name: before.get(name) for name in changed})
        # The kiosk adds its pictures a moment after it has shown the rest of a screen.
        wait_until(lambda: self.read_pixels() == self.pixels, "the home screen as it was")

    def try_tiles(self):
        shown = [one.removeprefix("menu.") for one in self.kiosk.settled().ids("menu.")]
        *tiles, bar = self.list_tiles(self.first)
        cases = [(tiles[-1], "front"), (tiles[1], "hide." + tiles[1]), (bar, "hide." + bar)]
        cases += [(tile, "forward") for tile in tiles[1:]]
        cases += [(tile, "delete") for tile in (tiles[1], tiles[2], tiles[-1])]
        for tile, part in cases[::EVERY_NTH]:
            with self.subTest(tile=tile, part=part):
                page = self.press(self.first, self.open_tile(self.first, tile), part)
                self.publish_and_take_back(page, part == "front" and set(shown) <= {*tiles, bar})
        return len(cases[::EVERY_NTH])

    def try_forms(self):
        tried, unchanged = 0, []
        forms = self.crawl()
        # The hundreds of entries of the search's vocabulary share one form, so only three are
        # tried.
        repeats = [link for link in forms if "/subject/edit/" in link][3:]
        for link in [link for link in forms if link not in repeats][::EVERY_NTH]:
            mark = forms[link]
            page = self.first.get(link)
            values = read_form(page, mark)[1]
            changes = list_changes(page, mark) + [(name, values[name] + "呀")
                                                  for name in ("zh", "f.text") if name in values]
            if self.draft(self.first, page, mark, changes) is None:
                unchanged.append(link)
                continue
            tried += 1
            with self.subTest(link):
                self.publish_and_take_back(self.review(self.first))
        print("no change was found for:", *unchanged)
        return tried

    def try_all(self, answers):
        self.begin(answers)
        self.kiosk = self.own.start_kiosk(size=(768, 1366))
        wait_until(lambda: len({self.read_pixels() for _ in range(5)}) == 1, "a still screen")
        self.content, self.pixels = read_content(self.hub), self.read_pixels()
        tiles = 0
        for self.menu in self.read_all("menu"):
            tiles += self.try_tiles()
        forms = self.try_forms()
        print(f"{answers.kind}: {forms} forms, {tiles} changes of tiles")
        self.assertGreater(min(forms, tiles), 10 // EVERY_NTH)
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def test_centre(self):
        self.try_all(stations.CENTRE)

    def test_rest_stop(self):
        self.try_all(stations.REST_STOP)

    def test_point(self):
        self.try_all(stations.POINT)


class Cases(Station):
    def test_tiles(self):
        self.begin()
        self.usual = self.list_tiles(self.first)
        self.a_take_back_keeps_a_colleagues_move()
        self.a_drafted_move_outlasts_a_colleagues_change()
        self.a_clash_of_moves_is_shown_on_the_home_page()
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def record_as_the_last_release(self):
        """Rewrites the stored tile moves as release 0.9 recorded them: by the order in which the
        content lists the tiles, which has a large tile last, and not by the order shown."""
        self.hub.stop()
        for row in self.hub.rows("SELECT op, edits FROM publication WHERE edits LIKE '%is_shown%'"):
            edits = json.loads(row["edits"])
            for move in (edit for edit in edits if edit.pop("is_shown", False)):
                move["was"] = move.pop("listed", move["was"])
            self.hub.execute("UPDATE publication SET edits = ? WHERE op = ?",
                             json.dumps(edits, separators=",:"), row["op"])
        self.hub.start()

    def publish_move(self, place, part):
        page = self.move(self.first, self.list_tiles(self.first)[place], part)
        return self.publish(self.first, page)

    def test_a_move_as_the_last_release_recorded_it(self):
        self.begin()
        content = read_content(self.hub)
        publication = self.publish_move(5, "forward")
        self.record_as_the_last_release()
        self.take_back(self.first, publication)
        self.assertEqual(read_content(self.hub), content)

    def test_two_moves_as_the_last_release_recorded_them(self):
        """Two temporary tile moves are ended. The upgrade comes either before both end, or after
        ending the first has rewritten the stored edits of the second."""
        self.begin()
        tiles = self.list_tiles(self.first)
        for first, second, upgrade_after in (((5, "forward"), (6, "front"), 0),
                                             ((4, "forward"), (6, "front"), 1),
                                             ((4, "front"), (3, "forward"), 1),
                                             ((3, "front"), (2, "forward"), 0)):
            with self.subTest(first=first, second=second, upgrade_after=upgrade_after):
                publications = self.publish_move(*first), self.publish_move(*second)
                for ended, publication in enumerate(publications):
                    if ended == upgrade_after:
                        self.record_as_the_last_release()
                    self.take_back(self.first, publication)
                self.assertEqual(self.list_tiles(self.first), tiles)

    def move(self, client, tile, part):
        return self.press(client, self.open_tile(client, tile), part)

    def swapped(self, *places):
        tiles = list(self.usual)
        for at in places:
            tiles[at - 1], tiles[at] = tiles[at], tiles[at - 1]
        return tiles

    def a_take_back_keeps_a_colleagues_move(self):
        page = self.move(self.first, self.usual[5], "forward")
        self.assertRegex(read_words(page), "挪到")
        self.assertNotIn("顺序", read_words(page))
        content = read_content(self.hub)
        one = self.publish(self.first, page)
        two = self.publish(self.second, self.move(self.second, self.usual[2], "forward"))
        self.take_back(self.second, two)
        self.assertNotIn("办事指南", read_words(self.studio(self.first, "back/_/" + one)))
        self.take_back(self.first, one)
        self.assertEqual(read_content(self.hub), content)

    def a_drafted_move_outlasts_a_colleagues_change(self):
        """The menu still lists a large tile last, and the second editor's move makes a small tile
        large."""
        self.move(self.second, self.usual[2], "forward")
        one = self.publish(self.first, self.move(self.first, self.usual[4], "delete"))
        two = self.publish(self.second, self.open_tile(self.second, ""))
        self.assertEqual(self.list_tiles(self.first),
                         [tile for tile in self.swapped(2) if tile != self.usual[4]])
        self.take_back(self.second, two)
        self.take_back(self.first, one)
        self.assertEqual(self.list_tiles(self.first), self.usual)

        self.move(self.second, self.usual[2], "forward")
        one = self.publish(self.first, self.move(self.first, self.usual[5], "forward"))
        two = self.publish(self.second, self.open_tile(self.second, ""))
        self.assertEqual(self.list_tiles(self.first), self.swapped(2, 5))
        self.take_back(self.first, one)
        self.assertEqual(self.list_tiles(self.first), self.swapped(2))
        self.take_back(self.second, two)
        self.assertEqual(self.list_tiles(self.first), self.usual)

    def a_clash_of_moves_is_shown_on_the_home_page(self):
        self.move(self.second, self.usual[4], "front")
        self.publish(self.first, self.move(self.first, self.usual[4], "backward"))
        page = expect(self.open_tile(self.second, ""), "刘阿姨也改了这里")
        mine = re.search(r'data-part="(mine\.\w+)"', text(page))[1]
        self.publish(self.second, self.press(self.second, page, mine))
        self.assertEqual(self.list_tiles(self.first), self.swapped(4, 3, 2, 1))

    def test_notices_and_drafts(self):
        self.begin()
        moved = self.a_notice_stays_until_the_day_that_it_names()
        self.a_draft_is_offered_the_new_phone_number()
        self.drafts_of_programmes_have_their_names()
        self.an_early_publication_keeps_its_address(moved)
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def post(self, path, **typed):
        typed = {"do": "post", **{"f.outage" + key: value for key, value in typed.items()}}
        return self.find_publication(
            lambda: submit(self.first, self.open(self.first, path), FORM, typed))

    def a_notice_stays_until_the_day_that_it_names(self):
        self.post("content/notice", **{"": "water"}, _day="1月12日", _starts="14:00", _ends="16:00",
                  _place="3号楼")
        posted, = self.read_all("notice")
        path = "content/notice/edit/" + posted["id"]
        moved = self.post(path, _day="1月14日")
        self.post(path, _ends="18:00")
        corrected, = self.read_all("notice")
        self.assertEqual(corrected["until"], "2027-01-14")
        expect(self.studio(self.first, "back/_/" + moved), "撤回不会改变本站现在的内容")
        self.take_back(self.first, moved)
        self.assertEqual(self.read_all("notice"), [corrected])
        self.assertEqual(read_form(self.open(self.first, path), FORM)[1]["f.outage_ends"], "18:00")
        return self.post(path, _place="4号楼")

    def a_draft_is_offered_the_new_phone_number(self):
        self.draft_notice(self.second, "有事请打 8123456")
        page = self.open(self.first, "content/station/edit/" + self.own.id)
        self.publish(self.first, submit(self.first, page, FORM,
                                        {"f.phone": "0751-8999999", "do": "publish"}))
        page = expect(self.review(self.second), "有事请打 0751-8999999")
        offer = re.search(r'data-part="(details[^"]+)"', text(page))[1]
        page = self.press(self.second, page, offer)
        self.assertNotIn("8123456", read_words(page))
        self.publish(self.second, page)
        self.assertIn("有事请打 0751-8999999", [one["title"] for one in self.read_all("notice")])

    def drafts_of_programmes_have_their_names(self):
        for key in "pages.wishes", "requests.rider-voice", "menus.demo-elder", "requests.come-by":
            review = submit(self.first, self.open(self.first, "programmes/" + key), 'class="adopt"')
        others = read_words(expect(review, "您别的草稿")).partition("您别的草稿")[2]
        self.assertNotIn("已经删掉的一项", others)
        self.assertRegex(others, "(?s)心愿墙.*骑手有话说.*长者的首页")

    def an_early_publication_keeps_its_address(self, early):
        for n in range(21):
            self.post("content/notice", **{"": "power"}, _day="1月13日", _starts="8:00",
                      _ends="9:00", _place=f"{n + 1}号楼")
        self.assertNotIn(early, text(self.studio(self.first, "records")))
        self.assertIn("4号楼", read_words(self.studio(self.first, "record/_/" + early)))
        self.take_back(self.first, early)
        self.assertIn("18:00 3号楼", str(self.read_all("notice")))

    def test_events(self):
        typed = {**stations.CENTRE.programmes, "series.micro-class.cost": "免费",
                 "services.law-advice.cost": "免费"}
        self.begin(stations.Answers(**{**vars(stations.CENTRE), "programmes": typed}))
        self.assertIn("免费", str(self.read_all("series")))
        manager = Manager(self.hub, (self.own.badge, self.own.pin), self.own.id)
        self.assertEqual(manager.list_waiting(), set())
        self.a_plan_counts_its_bookings()
        self.a_single_event_has_one_place()
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def book(self, session, phone):
        page = self.open(self.first, "new/book/" + session.split(".")[0])
        expect(submit(self.first, page, 'name="phone"',
                      {"phone": phone, "f.name": "周", "f.session": session}), "约好了")

    def a_plan_counts_its_bookings(self):
        series = self.own.id + "-micro-class"
        page = self.open(self.first, "content/series/edit/" + series)
        submit(self.first, page, FORM, {"f.repeat.weekdays.thu": "1", "do": "publish"})
        days = self.studio(self.first, "when/first")
        plan = self.find_publication(lambda: self.press(
            self.first, self.press(self.first, days, "day.2027-01-18"), "publish"))
        for n in range(3):
            self.book(series + ".2027-01-21", f"1390000003{n}")
        self.book(series + ".2027-01-22", "13900000039")
        words = read_words(self.studio(self.first, "back/_/" + plan))
        self.assertRegex(words, "3个预约.*取消.*1月21日")
        self.assertRegex(words, "去掉 ?周四")
        self.assertNotIn("加上", words)
        self.take_back(self.first, plan)
        self.assertEqual(sorted(row["state"] for row in self.hub.rows("SELECT state FROM booking")),
                         ["booked"] + ["cancelled"] * 3)

    def a_single_event_has_one_place(self):
        page = self.open(self.first, "content/series/new")
        self.publish(self.first, submit(self.first, page, FORM, {
            "f.name": "包饺子", "f.line": "一起过小年", "f.repeat.every": "date",
            "f.repeat.dates": "1月20日", "f.starts": "10:00",
            "f.ends": "11:00", "f.capacity": "9", "f.where": "东屋", "f.category": "learn",
            "do": "publish"}))
        event, = (one for one in self.read_all("series") if one["name"] == "包饺子")
        session, form = event["id"] + ".2027-01-20", "content/series/edit/" + event["id"]
        self.book(session, "13900000040")
        for place, note in ("西屋", ""), ("南屋", "东屋漏水"):
            page = self.first.get("/counter/sessions/place/" + session)
            page = submit(self.first, page, 'name="version"', {"text": place, "note": note})
            self.assertIn("13900000040", read_words(page).replace(" ", ""), "she is to be told")
            self.assertEqual(read_form(self.open(self.first, form), FORM)[1]["f.where"], place)
        self.publish(self.first, submit(self.first, self.open(self.first, form), FORM,
                                        {"f.where": "北屋", "do": "publish"}))
        words = read_words(self.first.get("/counter/sessions?of=" + event["id"]))
        self.assertEqual(re.findall(".屋", words), ["北屋"])


if __name__ == "__main__":
    ending.main()
