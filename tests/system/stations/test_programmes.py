"""A manager adds, changes, stops and restarts programmes at the three stations, beside a kiosk.

With YIZHAN_SHOTS=DIR the browser's test leaves pictures there.
"""

import os
import pathlib
import re
import shutil
import types
import unittest
from unittest import mock

import stations

import stage
from service.updates import test_next_release as next_release
from members import MemberTest
from pages import SIZES, PageTest
from system.upgrade.updating import Manager, read_content
from system.upgrade.users import expect, submit, text

APPOINTMENTS = "requests.appointment"  # The programme for legal advice depends on this one.
FACTS = {"series.choir": {"days": "wed", "hours": "10:30-11:30", "where": "东屋"}}


def list_changes(before, after):
    """Yields a pattern for each programme, object and tile that has come or gone."""
    def read_name(body):
        name = body.get("name", "")
        return re.escape(name["zh"] if isinstance(name, dict) else name)

    for old, new, verb in ((before, after, "[新加]"), (after, before, "(?:[删去]|停办：)")):
        for name, body in new.items():
            if name.startswith("origin/"):
                if "stopped" in body and "stopped" not in old.get(name, {}):
                    yield ("停办“" if new is after else "再开“") + read_name(body)
            elif name not in old:
                yield verb + "[^<]*" + read_name(body)
            elif name.startswith("menu/"):
                known = {tile["id"] for tile in old[name]["items"]}
                yield from (verb + "[^<]*" + read_name(tile) for tile in body["items"]
                            if tile["id"] not in known)


class StationTest(MemberTest):
    maxDiff = None

    def begin(self, answers):
        self.own = stations.start(self.stage, answers)
        self.hub = self.own.hub
        self.manager = Manager(self.hub, (self.own.badge, self.own.pin), self.own.id)
        self.client = self.manager.client

    def open(self, path):
        return self.client.get(f"/counter/{path}?station={self.own.id}")

    def publish(self, page, form, typed=()):
        return self.manager.publish(submit(self.client, page, f'class="{form}"', typed))

    def start(self, key, facts=None):
        page = self.open("programmes/" + key)
        page = submit(self.client, page, 'class="ask"', facts) if facts else page
        return self.publish(page, "adopt")

    def stop(self, key, says="随时可以再开"):
        return self.publish(expect(self.open(f"programmes/{key}/stop"), says), "stop")

    def publish_until_tomorrow(self, path, form, day=13):
        submit(self.client, self.open(path), f'class="{form}"')
        days = self.client.get(f"/counter/studio/{self.own.id}/when/last")
        self.manager.publish(submit(self.client, days, f'data-part="day.2027-01-{day}"'))

    def read_objects(self):
        return {name: {key: value for key, value in body.items() if key != "order"}
                for name, body in read_content(self.hub).items() if not name.startswith("origin/")}

    def tap(self, *controls):
        return [self.kiosk.tap(control) for control in controls][-1]

    def wait_for_tiles(self, tiles):
        self.kiosk.wait(lambda tree: tree.ids("menu.") == tiles, f"the tiles {tiles}")

    def upgrade_hub(self):
        """Restarts the hub as a simulated next release, whose example content renames one tile of
        every home screen."""
        programs = next_release.NextReleaseTest.make_release(self)
        self.hub.stop()
        with mock.patch.object(stage, "BIN", programs):
            self.hub.start()
        self.kiosk.reconnect()
        self.client.sign_in(self.own.manager)

    def edit_tiles(self):
        """Moves the tile for loans, hides that for supplies, and adds one for the choir."""
        usual = self.kiosk.settled().ids("menu.")
        self.sign_in(self.kiosk, self.own.badge, self.own.pin)
        self.tap("staff.studio", "add", "group.series", f"offer.series.{self.own.id}-choir",
                 "tile.lend", "earlier", "tile.supplies", "hide", "always", "review", "publish")
        self.kiosk.wait_handed_over()
        self.kiosk.stop()
        edited = self.kiosk.start().settled().ids("menu.")
        self.assertEqual(edited.index("menu.lend"), usual.index("menu.lend") - 1)
        self.assertEqual(set(edited) ^ set(usual), {"menu.supplies", f"menu.{self.own.id}-choir"})
        return edited

    def check_tiles(self, answers, added, stopped):
        """Checks that a manager's edits to the home screen's tiles survive content updates, and the
        stopping of programmes. `stopped` lists all programmes behind the tiles for loans and
        supplies."""
        self.begin(answers)
        for key in (*added, "series.choir"):
            self.start(key, {f"f.{key}.{name}": fact for name, fact in FACTS.get(key, {}).items()})
        self.kiosk = self.own.start_kiosk()
        edited = self.edit_tiles()

        self.upgrade_hub()
        expect(self.open("content"), "show=updated")
        self.manager.take_all()
        self.kiosk.wait(lambda tree: next_release.NEW in str(tree), "the renamed tile")
        self.wait_for_tiles(edited)

        before = self.read_objects()
        for key in ("series.choir", *stopped):
            self.stop(key)
        gone = {"menu.lend", f"menu.{self.own.id}-choir"}
        gone |= set() if answers is stations.CENTRE else {"menu.book"}
        self.kiosk.wait(lambda tree: set(tree.ids("menu.")) == set(edited) - gone, "tiles to go")
        self.assertIn("already has", self.hub.ctl("load", self.own.export()))
        for key in ("series.choir", *stopped):
            self.start(key)
        self.wait_for_tiles(edited)
        self.assertEqual(self.read_objects(), before)


class RestStop(StationTest):
    def test_edited_tiles_stay(self):
        self.check_tiles(stations.REST_STOP, ["supplies.masks"],
                         ["lendables.raincoats", "supplies.masks", "lendables.power-banks",
                          "lendables.pumps"])


class Growing(StationTest):
    wakes = True

    def test_a_rest_stop_adds_a_home_screen_for_residents(self):
        self.begin(stations.REST_STOP)
        before = self.read_objects()
        expect(self.client.get("/counter/content?words=%E9%A6%96%E9%A1%B5"), "menus.demo-resident")
        added = self.publish(expect(self.open("programmes/menus.demo-resident"), "先显示居民首页"),
                             "adopt")
        kiosk = self.own.start_kiosk()
        self.assertRegex(kiosk.settled().text(), "(?s)(?=.*反映问题).*骑手")
        self.manager.take_back(added)
        self.assertEqual(self.read_objects(), before)
        kiosk.wait(lambda tree: tree.has("menu.voice"), "the riders' home screen")

    def test_a_new_point_is_unchanged_and_counts_staffed_days(self):
        self.begin(stations.POINT)
        self.assertNotIn("本站改过", text(expect(self.open("content"), "居民首页")))
        expect(self.open("content/estate/new"), "content/grid/new")
        for path in ("hours", "programmes/requests.praise", "programmes/services.lend-a-hand",
                     "new/request/message", "new/request/praise"):
            self.assertNotRegex(text(expect(self.open(path), "个值班日")), r"\d 个?工作日", path)
        expect(self.open("content/request/new"), ">值班日<")
        self.assertRegex(text(self.open("content")), r"不亮、一直闪 · \d 个值班日内")
        self.manager.edit_form(self.own.id + "-property", {"f.line": "楼里的事"})
        self.assertEqual(text(self.open("content")).count("本站改过</span>"), 1)

    def test_later_decisions_outlast_a_last_day(self):
        self.begin(stations.CENTRE)
        paused, tried, kept = "lendables.umbrellas", "services.lend-a-hand", "series.micro-class"
        # This programme shares the tile for loans, and returns with it.
        sharing = "lendables.pumps"
        self.start(sharing)
        menu = f"menu/{self.own.id}-resident"
        tiles = self.read_objects()[menu]
        self.publish_until_tomorrow(f"programmes/{sharing}/stop", "stop")
        self.publish_until_tomorrow(f"programmes/{paused}/stop", "stop")
        expect(self.open("content"), "“雨伞”已排好1月14日起开办")
        self.start(paused)
        self.stop(paused)
        for key in (tried, kept):
            self.stop(key)
            self.publish_until_tomorrow("programmes/" + key, "adopt")
        self.publish(self.open("programmes/" + tried), "change", {f"f.{tried}.who": "老李"})
        self.stop(kept)
        self.start(kept)
        self.assertEqual(text(expect(self.open("content"), "1月14日起停办")).count("已排好"), 2)

        self.stage.clocks.pass_s(2 * 24 * 3600)
        self.client.sign_in(self.own.manager)
        stage.wait_until(lambda: "已排好" not in text(self.open("content")), "the last day to end")
        self.assertEqual(text(expect(self.open("content"), "榕树厅")).count("已停办</span>"), 2)
        self.assertNotIn(f"lendable/{self.own.id}-umbrellas", self.read_objects())
        self.assertEqual(self.read_objects()[menu], tiles)
        expect(self.open("programmes/" + tried), "老李")

    def test_shared_parts_stay_with_each_programme_that_uses_them(self):
        def pass_the_last_day():
            self.stage.clocks.pass_s(2 * 24 * 3600)
            self.client.sign_in(self.own.manager)
            stage.wait_until(lambda: "已排好" not in text(self.open("content")), "the last day")

        self.begin(stations.POINT)
        for tried, kept in (("lendables.umbrellas", "lendables.pumps"),
                            ("amenities.fridge", "amenities.microwave")):
            self.publish_until_tomorrow("programmes/" + tried, "adopt")
            self.start(kept)
        expected = self.read_objects()
        del expected[f"lendable/{self.own.id}-umbrellas"], expected[f"amenity/{self.own.id}-fridge"]
        pass_the_last_day()
        self.assertEqual(self.read_objects(), expected)

        self.start("amenities.water")
        self.publish_until_tomorrow("programmes/amenities.water/stop", "stop", 15)
        self.publish_until_tomorrow("programmes/amenities.microwave/stop", "stop", 15)
        self.start("amenities.water")
        self.stop("amenities.water")
        pass_the_last_day()
        self.assertEqual(self.read_objects(), expected)
        self.own.hub.ctl("rebuild")


class Returning(StationTest):
    wakes = True

    def test_a_programme_returns_with_what_a_later_stop_has_removed(self):
        self.begin(stations.CENTRE)
        self.start("lendables.pumps")
        self.kiosk = self.own.start_kiosk()
        tiles, both = self.kiosk.settled().ids("menu."), self.read_objects()
        self.stop("lendables.umbrellas")
        expected = self.read_objects()
        self.start("lendables.umbrellas")

        first = self.stop("lendables.pumps")
        second = self.stop("lendables.umbrellas")
        self.kiosk.wait(lambda tree: "menu.lend" not in tree.ids("menu."), "the tile to go")
        self.manager.take_back(first)
        self.assertEqual(self.read_objects(), expected)
        self.wait_for_tiles(tiles)
        self.manager.take_back(second)
        self.assertEqual(self.read_objects(), both)
        self.assertEqual(self.hub.rows("SELECT op FROM publication WHERE left_out > 0"), [])
        self.assertEqual(self.hub.rows("SELECT key FROM meta WHERE key LIKE 'completion%'"), [])
        self.hub.ctl("rebuild")
        self.assertEqual(self.read_objects(), both)

    def book(self, series):
        page = self.open(f"new/book/{self.own.id}-{series}")
        session = re.findall(r'value="([\w-]+\.\d{4}-[\d-]+)"', text(page))[-1]
        expect(submit(self.client, page, 'name="phone"',
                      {"phone": "13900000031", "f.name": "周", "f.session": session}), "约好了")

    def list_states(self):
        return [row["state"] for row in self.hub.report("booking")]

    def pass_the_last_day(self):
        self.stage.clocks.pass_s(2 * 24 * 3600)
        self.client.sign_in(self.own.manager)
        stage.wait_until(lambda: "已排好" not in text(self.open("content")), "the last day to end")

    def test_no_stop_prevents_a_planned_return(self):
        self.begin(stations.CENTRE)
        facts = {"days": "wed", "hours": "9:00-12:00", "where": "东屋", "cost": "免费"}
        self.start("rooms.meeting", {"f.rooms.meeting." + key: one for key, one in facts.items()})
        form = self.open(f"content/series/edit/{self.own.id}-micro-class")
        page = submit(self.client, form, 'id="editor"',
                      {"f.room": self.own.id + "-meeting", "do": "publish"})
        # The form has come back with a warning that the class names another location than the room,
        # so it is sent again.
        if 'data-part="publish"' not in text(page):
            page = submit(self.client, page, 'id="editor"', {"do": "publish"})
        self.manager.publish(page)
        self.book("law-thursday")
        self.book("micro-class")
        before = self.read_objects()
        for paused, needed in (("services.law-advice", APPOINTMENTS),
                               ("series.micro-class", "rooms.meeting")):
            opened = self.open(f"programmes/{needed}/stop")
            self.publish_until_tomorrow(f"programmes/{paused}/stop", "stop")
            for page in (self.open(f"programmes/{needed}/stop"),
                         submit(self.client, opened, 'class="stop"')):
                self.assertNotIn('class="stop"', text(expect(page, "只是暂停")))
        self.pass_the_last_day()
        self.assertEqual((self.read_objects(), self.list_states()), (before, ["booked"] * 2))

    def test_a_stop_that_is_taken_back_restarts_what_the_programme_needs(self):
        self.begin(stations.CENTRE)
        self.book("law-thursday")
        first = self.stop("services.law-advice")
        self.stop(APPOINTMENTS)
        self.assertEqual(self.list_states(), ["cancelled"])
        self.manager.take_back(first)
        self.assertEqual(self.list_states(), ["booked"])
        self.assertIn(f"service/{self.own.id}-law-advice", self.read_objects())

    def open_back(self, publication):
        return self.client.get(f"/counter/studio/{self.own.id}/back/_/{publication}")

    def test_taking_back_an_addition_is_like_never_having_added(self):
        self.begin(stations.CENTRE)
        pumps, umbrellas = "lendables.pumps", "lendables.umbrellas"
        both = self.read_objects()
        self.stop(umbrellas)
        neither = self.read_objects()
        self.start(umbrellas)

        added = self.start(pumps)
        self.stop(umbrellas)
        self.manager.take_back(added)
        self.assertEqual(self.read_objects(), neither)
        self.start(umbrellas)
        self.assertEqual(self.read_objects(), both)

        for key in (pumps, "amenities.fridge", "series.choir"):
            facts = {f"f.{key}.{name}": fact for name, fact in FACTS.get(key, {}).items()}
            added = self.start(key, facts)
            running = self.read_objects()
            self.stop(key)
            stopped = self.read_objects()
            expect(self.open_back(added), "撤回不会改变本站现在的内容")
            self.manager.take_back(added)
            self.assertEqual(self.read_objects(), stopped)
            self.start(key)
            self.assertEqual(self.read_objects(), running)
        self.hub.ctl("rebuild")
        self.assertEqual(self.read_objects(), running)

    def test_a_take_back_names_the_other_stations_that_it_changes(self):
        self.begin(stations.CENTRE)
        second = stations.answer_wizard(self.client, stations.POINT)
        studio = f"/counter/studio/{self.own.id}/"
        submit(self.client, self.client.get(studio + "home"), 'data-part="hide.tickets"')
        submit(self.client, self.client.get(studio + "where"), 'data-part="all"')
        made = self.manager.publish(self.client.get(studio + "review"))
        expect(self.open_back(made), "这些驿站也会一起撤回：河西服务点")
        there = self.client.get(f"/counter/studio/{second}/back/_/{made}")
        self.assertNotIn("一起撤回", text(expect(there, "撤回后会这样改")))

    def test_an_offline_take_back_does_not_reverse_a_stop_that_it_has_not_seen(self):
        self.begin(stations.CENTRE)
        first = self.stop("services.law-advice")
        self.kiosk = self.own.start_kiosk()
        self.sign_in(self.kiosk, self.own.badge, self.own.pin)
        self.kiosk.wait_handed_over()
        self.kiosk.stop()
        self.stop(APPOINTMENTS)
        stopped = self.read_objects()
        self.hub.stop()
        self.kiosk.start()
        self.sign_in(self.kiosk, self.own.badge, self.own.pin)
        self.tap("staff.studio", "records", "back." + first, "back")
        self.hub.start()
        self.kiosk.reconnect()
        self.kiosk.wait_handed_over()
        self.client.sign_in(self.own.manager)
        self.assertRegex(text(self.client.get("/counter")), "没有全部改回去[^<]*法律咨询")
        self.assertEqual(self.read_objects(), stopped)

    def test_a_take_back_shows_all_that_comes_and_goes(self):
        self.begin(stations.CENTRE)
        self.start("lendables.pumps")
        sharing = ("services.law-advice", APPOINTMENTS), ("lendables.pumps", "lendables.umbrellas")
        for keys in ([APPOINTMENTS], *sharing, sharing[1][::-1]):
            stops = [self.stop(key) for key in keys]
            for stop in stops:
                before = read_content(self.hub)
                page = text(self.open_back(stop))
                self.manager.take_back(stop)
                self.assertNotRegex(page, "已经删掉的一项|整个删掉")
                for words in list_changes(before, read_content(self.hub)):
                    self.assertRegex(page, words, keys)

    def test_a_kiosk_leaves_a_take_back_that_it_cannot_foresee_to_the_desk(self):
        self.begin(stations.CENTRE)
        first, second = self.stop("services.law-advice"), self.stop(APPOINTMENTS)
        expect(self.open_back(first), "一起再开")
        stopped = self.read_objects()
        self.kiosk = self.own.start_kiosk()
        self.sign_in(self.kiosk, self.own.badge, self.own.pin)
        tree = self.tap("staff.studio", "records", "record." + first, "back")
        self.assertIn("请到电脑上撤回", tree.text())
        self.assertNotIn("back", tree.ids(""))
        self.assertEqual(self.read_objects(), stopped)
        tree = self.tap("nav.back", "nav.back", "records", "back." + second)
        self.assertIn("再开“约个时间”", tree.text())
        self.tap("back")
        stage.wait_until(lambda: self.read_objects() != stopped, "the take-back")

    def test_the_manager_hears_of_a_tile_without_room(self):
        self.begin(stations.CENTRE)
        self.start("lendables.pumps")
        self.publish_until_tomorrow("programmes/lendables.pumps/stop", "stop")
        self.stop("lendables.umbrellas")
        studio = f"/counter/studio/{self.own.id}/"
        for _ in range(4):
            link, *_ = (one for one in self.client.get(studio + "home").links if "/add" in one)
            link, = (one for one in self.client.get(link).links if one.endswith("page"))
            page = self.client.get(link)
            submit(self.client, page, re.findall(r'data-part="offer[^"]*"', text(page))[-1])
            self.manager.publish(self.client.get(studio + "review"))
        self.pass_the_last_day()
        self.assertIn(f"lendable/{self.own.id}-pumps", self.read_objects())
        self.assertRegex(text(self.client.get("/counter")), "没有全部改回去[^<]*借东西")


class Others(StationTest):
    def test_what_a_stop_keeps_is_not_listed_as_deleted(self):
        self.begin(stations.CENTRE)
        page = self.open("programmes/series.micro-class/stop")
        review = submit(self.client, page, 'class="stop"')
        self.assertNotIn("删掉：", text(expect(review, "停办：活动")))

    def test_edited_tiles_stay_at_the_centre(self):
        self.check_tiles(stations.CENTRE, ["supplies.masks"],
                         ["lendables.umbrellas", "supplies.masks"])

    def test_edited_tiles_stay_at_the_point(self):
        both = ["lendables.umbrellas", "supplies.masks"]
        self.check_tiles(stations.POINT, both, both)


class OpenWork(StationTest):
    def make_work(self):
        self.kiosk = self.own.start_kiosk()
        session, = (one for one in self.tap("menu.book").ids("session.") if "2027-01-15" in one)
        self.tap(session, "session.book", "contact.none", "submit")
        self.kiosk.end_visit()
        tree = self.tap("menu.lend", f"item.{self.own.id}-umbrellas")
        self.tap(*(["contact.none"] if tree.has("contact.none") else []), "submit")
        self.kiosk.end_visit()
        self.tap("menu.report", "室外路灯坏了", "place.other")
        self.kiosk.type("K12")
        self.tap("form.next", "field.what.out", "contact.none", "contact.agree", "submit")
        self.kiosk.end_visit()
        self.kiosk.wait_handed_over()

    def test_nothing_is_lost(self):
        self.begin(stations.CENTRE)
        self.make_work()
        before = {name: self.hub.report(name) for name in ("booking", "request", "loan")}
        self.stop("series.micro-class", "有1个预约会被取消")
        self.stop("lendables.umbrellas", "还有 1 件借出去没还")
        last = self.stop("requests.street-light", "还有 1 件没办完")
        expect(self.open("content"), "还有 1 位约了的居民要通知")
        expect(self.open("tell"), "微课堂")
        expect(self.open("requests"), before["request"][0]["ticket"])
        self.assertEqual(self.hub.report("request")[0]["due_at"], before["request"][0]["due_at"])
        self.kiosk.wait(lambda tree: not tree.has("menu.lend"), "the tile to go")
        submit(self.client, expect(self.open("shelf"), "雨伞"), before["loan"][0]["ticket"],
               {"move": "back"})
        self.assertEqual([row["state"] for row in self.hub.report("loan")], ["returned"])

        self.manager.take_back(last)
        self.assertEqual(text(self.open("content")).count("已停办</span>"), 2)
        folder = self.own.export()
        self.start("series.micro-class")
        self.assertEqual(self.hub.report("booking")[0]["state"], before["booking"][0]["state"])
        self.assertNotIn("约了的居民要通知", text(expect(self.open("content"), "榕树厅")))

        # A second hub, loaded only with the exported files, must be able to restart the stopped
        # programme with the same result.
        wanted, other = self.read_objects(), stations.start_empty_hub(self.stage)
        other.hub.ctl("load", folder)
        self.hub = other.hub
        self.manager = Manager(other.hub, (other.badge, other.pin), self.own.id)
        self.client = self.manager.client
        self.start("series.micro-class")
        self.assertEqual(self.read_objects(), wanted)

    def test_the_largest_programme_returns_without_a_dated_change(self):
        own = stations.start_empty_hub(self.stage)
        folder = pathlib.Path(self.stage.folder, "example")
        shutil.copytree(stations.TESTS.parent / "kiosk-config", folder)
        self.hub, self.own = own.hub, types.SimpleNamespace(id="demo")
        self.hub.ctl("load", str(folder))
        self.manager = Manager(own.hub, (own.badge, own.pin), "demo")
        self.client = self.manager.client
        before = self.read_objects()
        line = before["page/offers"]["line"]["zh"]
        for path in folder.glob("demo/*.yaml"):
            path.write_text(path.read_text().replace(line, "本周暂停"))
        self.hub.ctl("load", str(folder), "--until", "2027-03-01")
        self.assertEqual(self.read_objects()["page/offers"]["line"]["zh"], "本周暂停")
        self.stop("pages.offers")
        self.assertNotIn("page/offers", self.read_objects())
        self.start("pages.offers")
        self.assertEqual(self.read_objects()["page/offers"], before["page/offers"])
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))


class InBrowser(PageTest):
    def look(self, name):
        browser, folder = self.browser, os.environ.get("YIZHAN_SHOTS")
        for width, height in ((320, 700), SIZES[0]):
            browser.resize((width, height))
            browser.wait(f"innerWidth === {width}")
            if folder:
                browser.screenshot(os.path.join(folder, f"programmes-{name}-{width}.png"))
            self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), width, name)
        self.check_with_axe(browser, name)

    def fill(self, name, words):
        self.browser.click(f"[name='{name}']")
        self.browser.run("document.activeElement.select()")
        self.browser.type(words)

    def publish(self):
        self.browser.follow("main form .primary")
        self.browser.follow("[data-part=publish]")
        self.browser.go("/content")

    def test_the_pages(self):
        own = stations.start(self.stage, stations.CENTRE)
        self.hub = own.hub
        browser = self.browser = self.open_browser()
        self.sign_in(browser, own)
        browser.go("/content")
        browser.follow("#installed .btn[href*='law-advice?']")
        self.fill("f.services.law-advice.where", "东屋")
        self.look("change")
        self.publish()
        self.assertRegex(browser.text(), "每周二 9:00–12:00，东屋")
        browser.follow("[href*='micro-class/stop']")
        self.look("stop")
        self.publish()
        self.fill("words", "剪头发")
        browser.press("Enter", 13, "\r")
        browser.wait_for("#offers [href*='services.haircut?']")
        self.look("list")
        browser.follow("#offers [href*='services.haircut-home?']")
        browser.wait_for("#editor")
        self.look("add")
        browser.go("/content")
        browser.switch_language()
        self.look("list-en")
        browser.resize((320, 700))
        browser.wait("innerWidth === 320")
        width = browser.value("document.querySelector('#installed .grow').offsetWidth")
        self.assertGreater(width, 200)
        browser.resize(SIZES[0])
        browser.follow("[href*='show=stopped']")
        browser.follow("#installed .btn[href*='micro-class?']")
        self.look("restart-en")
        self.publish()
        self.assertIn("榕树厅", browser.text())


if __name__ == "__main__":
    unittest.main()
