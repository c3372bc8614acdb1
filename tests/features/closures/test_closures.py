"""Tests that the kiosk's screens follow when staff enter an absence or a closure of the station,
and that they say which duties are by phone only."""

import datetime
import os
import pathlib
import re
import shutil
import urllib.parse

import database
import ending
import stations
from clocks import BEIJING
from ledger_forms import fill
from messaging_server import MessagingServer
from pages import SIZES, Clerk, PageTest
from paths import ROOT
from stage import wait_until
from system.upgrade.users import expect, sign_in, submit, text

LEDGER = "/counter/ledger/"
SHOTS = os.environ.get("YIZHAN_SHOTS")


class Closures(PageTest):
    def open_station(self, answers):
        self.own = stations.start(self.stage, answers)
        self.hub, self.client = self.own.hub, self.own.client
        self.kiosk = self.own.start_kiosk()

    def tap(self, *controls):
        return [self.kiosk.tap(control) for control in controls][-1]

    def restart_at(self, day, hour, minute=0):
        self.kiosk.stop()
        moment = datetime.datetime(2027, 1, day, hour, minute, tzinfo=BEIJING)
        self.stage.clocks.pass_s(self.stage.clocks.seconds_until(moment))
        return self.kiosk.start().settled()

    def read_kiosk(self, name):
        if SHOTS:
            self.kiosk.screenshot(os.path.join(SHOTS, f"kiosk-{name}.png"))
        return self.kiosk.settled().text()

    def look(self, browser, name):
        width = browser.value("innerWidth")
        if SHOTS:
            browser.screenshot(os.path.join(SHOTS, f"{name}-{width}.png"))
        self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), width)
        self.check_with_axe(browser, name)

    def leave_message(self):
        return self.tap("menu.message", "item.go", "想问我办过的事", "form.next",
                        "contact.none", "contact.agree", "submit")

    def list_due_times(self, table):
        return [datetime.datetime.fromtimestamp(row["due_at"], BEIJING).strftime("%d %H:%M")
                for row in self.hub.rows(f"SELECT due_at FROM {table} ORDER BY op")]

    def test_away_on_wednesday_in_three_clicks(self):
        self.open_station(stations.POINT)
        self.leave_message()
        self.kiosk.end_visit()
        browser = self.open_browser()
        self.sign_in(browser, self.own)
        for size, says in ((SIZES[0], "明天 12:00 到期"), ((360, 900), "会代替原来的")):
            browser.resize(size)
            browser.open(self.page + "/counter")
            browser.wait_for("#duty")
            self.look(browser, "today")
            browser.follow("main a[href*=closures]")
            self.look(browser, "days")
            browser.follow("[data-part='day.1']")
            self.assertIn(says, browser.text())
            self.look(browser, "review")
            browser.follow("[value='closure.publish']")
            self.assertEqual(browser.text().count("1月13日 周三 没人值班"), 1)
        self.kiosk.wait(lambda tree: "1月16日 周六 14:00 起有人" in tree.text(), "the closure")
        self.read_kiosk("day-before")
        self.leave_message()
        self.kiosk.wait_handed_over()
        self.assertEqual(self.list_due_times("request"), ["13 12:00", "16 17:00"])

        self.hub.stop()
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))
        self.assertIn("already has", self.hub.ctl("load", self.own.export()))
        self.restart_at(13, 10)
        self.tap("nav.call")
        said = self.read_kiosk("call")
        self.assertRegex(said, "(?s)1月16日 周六 14:00 起有人.*1月13日 周三 没人值班")
        self.assertNotIn("就在这里等", said)

    def test_a_closure_says_when_the_station_opens_again(self):
        self.open_station(stations.CENTRE)
        review, listed = self.close(first="2027-02-05", last="2027-02-19", door="shut")
        self.assertNotIn("法定假日", text(expect(review, "2月22日 周一 8:30 再开门")))
        form = self.client.get(next(link for link in listed.links if "/other/" in link))
        review = fill(self.client, form, "closure.next", {"f.last": "2027-02-12"})
        expect(expect(review, "2月14日 周日 8:30 再开门"), "2月13日 周六是法定假日")
        fill(self.client, review, "closure.publish", {"f.sentence": "值班电话 13812345620"})
        expect(self.close(first="2027-01-19", door="away")[0], "1月20日 周三 9:00 起再有人值班")
        self.kiosk.wait(lambda tree: "9:00 起再有人值班" in tree.text(), "the closure")
        self.assertIn("2月14日 周日 8:30 再开门。值班电话 13812345620", self.restart_at(30, 10).text())

    def test_closing_calls_off_bookings_until_it_is_withdrawn(self):
        self.open_station(stations.CENTRE)
        self.tap("menu.lend", "雨伞", "submit")
        self.kiosk.end_visit()
        session, = (one for one in self.tap("menu.book").ids("session.") if "2027-01-15" in one)
        self.tap(session, "session.book", "contact.none", "submit")
        self.kiosk.end_visit()
        form = self.client.get(LEDGER + "closures/other")
        expect(fill(self.client, form, "closure.next", {"f.first": "2027-01-11"}), "已经过了")
        review = fill(self.client, form, "closure.next",
                      {"f.first": "2027-01-13", "f.last": "2027-01-15", "f.door": "shut"})
        for words in ("雨伞 1 件", "1月15日 周五 15:00", "1 人约了", "发不到任何人的手机"):
            expect(review, words)
        self.assertNotIn("1月19日", text(review))
        listed = fill(self.client, review, "closure.publish", {"f.sentence": "<装修>"})
        self.hub.wait_report("booking", state="cancelled")
        expect(self.client.get("/counter/tell"), "微课堂")
        self.kiosk.wait(lambda tree: "1月15日 周五 不开门" in tree.text(), "the notice")
        self.read_kiosk("notice")
        self.assertRegex(self.tap("menu.lend", "雨伞").text(), "1月18日.*17:30")

        end = self.client.get(next(link for link in listed.links if "/end/" in link))
        submit(self.client, end, "closure.end")
        self.hub.wait_report("booking", state="booked")

    def close(self, **fields):
        """Enters and publishes a closure of the station. Returns the review page, and the page
        shown after publishing."""
        review = fill(self.client, self.client.get(LEDGER + "closures/other"), "closure.next",
                      {"f." + name: value for name, value in fields.items()})
        return review, expect(fill(self.client, review, "closure.publish", {}), "发布了")

    def test_several_closures_and_planned_hours_are_all_told(self):
        self.open_station(stations.CENTRE)
        client, studio = self.client, f"/counter/studio/{self.own.id}/when/"
        with self.subTest("the longest title"):
            self.close(first="2027-12-28", starts="10:30", last="2027-12-30", ends="14:30")
        with self.subTest("the next closure starts from an empty form"):
            expect(self.close(first="2027-01-14")[1], "1月14日 周四 没人值班")
            self.assertNotIn("没写完", text(expect(client.get("/counter"), "1月14日 周四 没人")))
        both = "(?s)1月12日 周二 当天 10:.. 后 没人值班.*1月14日 周四 没人值班"
        self.assertRegex(text(self.close(first="2027-01-12")[1]), both + ".*12月28日")
        self.assertRegex(text(client.get(LEDGER + "rota")), both)

        submit(client, client.get("/counter/hours"), 'name="f.mon.open"',
               {"f.mon.open": "", "f.mon.staffed": ""})
        submit(client, client.get(studio + "first"), 'data-part="day.2027-01-18"')
        review = submit(client, client.get(studio + "last"), 'data-part="day.2027-01-19"')
        submit(client, review, 'data-part="publish"')
        told = both + ".*1月18日 周一至1月19日 周二：周二至周五"
        self.assertRegex(self.hub.get("/S/" + self.own.id)[1], told)
        self.kiosk.wait_revision()
        self.tap("home.search", *("key." + letter for letter in "kaimen"))
        self.kiosk.wait(lambda tree: tree.has("candidate.0"), "the word")
        self.assertRegex(self.tap("candidate.0", "found.function.hours").text(), told)
        self.kiosk.end_visit()

        self.hub.stop()
        self.kiosk.wait(lambda tree: tree.link["state"] == "offline", "the lost hub")
        review = self.tap("nav.call", "desk.write", "想问我办过的事", "form.next",
                          "contact.none", "contact.agree").text()
        self.assertIn("现在没人值班，急事请打 13900001111", review)
        self.assertNotIn("请找服务台", review)

    def test_a_station_without_a_week_promises_no_more_than_it_can(self):
        content = shutil.copytree(os.path.join(ROOT, "kiosk-config"),
                                  os.path.join(self.stage.folder, "without-week"))
        file = pathlib.Path(content, "demo/station.yaml")
        older = "  hours: 每天开门\n  desk: {opens: 08:30, closes: 17:30}\n"
        file.write_text(re.sub(r"(?m)^  week:\n(    .*\n)+", older, file.read_text("utf-8")),
                        "utf-8")
        self.hub = self.stage.start_hub(content=content, counter=True)
        head = Clerk(self.hub, "wang", "head")
        self.client = sign_in(self.hub, head.badge, head.pin)
        self.kiosk = self.stage.start_kiosk(content=self.hub.content)
        self.assertIn("12 小时内回话", self.tap("visitor.rider").text())
        self.kiosk.end_visit()
        self.close(first="2027-01-12", last="2027-01-14")
        self.kiosk.wait(lambda tree: "没人值班" in tree.text(), "the closure")
        self.assertRegex(self.tap("visitor.rider").text(), "有话要说.*急事请打")

        robot = self.enterContext(MessagingServer()).add("wecom")
        self.hub.ctl("channel", "add", "--id", "chat", "--kind", "wecom", "--url", robot.url)
        review = next(to for to in self.client.get(LEDGER + "closures").links if "/away/" in to)
        wait_until(lambda: "不会打电话叫人" in text(self.client.get(review)), "the robot's limits")

    def test_the_holder_of_the_night_phone_is_not_there(self):
        self.open_station(stations.CENTRE)
        folder = self.own.export()
        pathlib.Path(folder, self.own.id, "night.yaml").write_text(
            "occasions: [{id: sweep, icon: stage, name: 大扫除}]\n"
            "duties: [{id: night, name: 陈姐, phone: '13900004444', weekdays: [tue],"
            " starts: '17:30', ends: '08:30', overnight: true}]", "utf-8")
        self.hub.ctl("load", folder)
        wait_until(lambda: database.rows(os.path.join(self.kiosk.data, "kiosk.db"),
                                         "SELECT 1 FROM content WHERE id = 'night'"), "the duty")
        self.restart_at(12, 22, 30)
        self.tap("nav.call")
        self.assertRegex(self.read_kiosk("on-call"), "(?s)站里没人.*明天 9:00 起有人.*电话值班：陈姐")
        self.kiosk.end_visit()

        question = "人在站里吗"
        expect(self.client.sign_in(self.own.manager), question)
        self.assertNotIn("微课堂", text(expect(self.client.get(LEDGER + "events"), "<h1>活动记录")))
        form = self.client.get(LEDGER + "rota/attends")
        fill(self.client, form, "rota.save",
             {re.search(r'name="(f\.d\w+)"', text(form))[1]: "at_station"})
        self.assertNotIn(question, text(expect(self.client.get("/counter"), "陈姐")))
        wait_until(lambda: "没人" not in self.kiosk.settled().text(), "the changed duty")
        self.assertIn("就在这里等", self.tap("nav.call").text())

    def open_shift(self, day, row=0):
        week = self.client.get(f"{LEDGER}rota/2027-01-{day}")
        cells = re.findall(rf"rota/2027-01-{day}/\d+/[\w-]+", urllib.parse.unquote(text(week)))
        return self.client.get(LEDGER + list(dict.fromkeys(cells))[row])

    def take_shift(self, form, **fields):
        who = re.search(r'name="f.who" value="([^"]+)"', text(form))[1]
        return fill(self.client, form, "rota.save",
                    {"f." + name: value for name, value in {"who": who, **fields}.items()})

    def change_closure(self, last):
        form = next(to for to in self.client.get(LEDGER + "closures").links if "/other/" in to)
        review = fill(self.client, self.client.get(form), "closure.next", {"f.last": last})
        return expect(fill(self.client, review, "closure.publish", {}), "发布了")

    def test_a_duty_in_a_closure_is_asked_about_and_counts(self):
        self.open_station(stations.CENTRE)
        self.close(first="1月13日", last="0114")
        asked = expect(self.take_shift(self.open_shift(13)), "那段时间人在哪里")
        self.assertNotIn("已排给", text(asked))
        expect(self.take_shift(asked, attends="at_station"), "已排给")
        expect(self.take_shift(self.open_shift(13, 1)), "电话是 13900001111")
        self.assertNotIn("用完了", text(expect(self.client.get("/counter"), "另排的班除外")))
        self.assertNotIn("1月14日 周四 没人", text(self.change_closure("1月15日")))
        self.assertNotIn("没写完", text(expect(self.client.get("/counter"), "1月15日")))
        self.kiosk.wait(lambda tree: "1月15日 周五 没人值班" in tree.text(), "the longer closure")
        self.restart_at(13, 10)
        self.kiosk.wait(lambda tree: tree.link["state"] == "online", "the link to the hub")
        self.assertIn("就在这里等", self.tap("nav.call").text())
        self.read_kiosk("duty-in-closure")
        self.restart_at(15, 10)
        self.assertIn("1月18日 周一 8:30 起有人", self.tap("nav.call").text())

    def test_a_cancelled_class_is_moved_into_the_closure_and_out_of_it(self):
        self.open_station(stations.CENTRE)
        client = self.client
        session, = (one for one in self.tap("menu.book").ids("session.") if "2027-01-15" in one)
        self.tap(session, "session.book", "contact.none", "submit")
        review = fill(client, client.get(LEDGER + "closures/other"), "closure.next",
                      {"f.first": "明天", "f.last": "1-15"})
        fill(client, client.get(next(to for to in review.links if "/shut/" in to)),
             "closure.publish", {})
        self.hub.wait_report("booking", state="cancelled")
        sheet = "/counter/sessions/move/" + session.partition(".")[2]
        expect(client.get("/counter/sessions"), sheet)

        asked = submit(client, client.get(sheet), 'name="version"', {"date": "1月14日"})
        tick = re.search(r'name="anyway" value="([^"]*照常办吗[^"]*)"', text(asked))[1]
        submit(client, asked, 'name="version"', {"date": "1月14日", "anyway": tick})
        self.hub.wait_report("booking", state="booked")
        self.change_closure("1月18日")
        expect(client.get("/counter/sessions"), sheet.replace("move", "place"))
        submit(client, client.get(sheet), 'name="version"', {"date": "1月20日"})
        self.hub.wait_report("booking", state="booked", starts_at="2027-01-20T15:00:00+08:00")

        notice, = self.hub.rows(
            "SELECT id FROM content WHERE kind = 'notice' AND body LIKE '%01-18%'")
        expect(client.get("/counter/content/notice/edit/" + notice["id"]), "closure.next")
        review = submit(client, client.get("/counter/content/duty/new"), 'name="f.name',
                        {"f.name": "陈姐", "f.dates": "1月14日、1月15日、1月23日",
                         "f.attends": "at_station", "do": "publish"})
        self.assertRegex(text(review), "陈姐（1月14日 周四–1月15日 周五）赶上了")
        expect(expect(review, "周六 · 驿站有人值班的钟点 · 人在站里"), "照上面写的日子")
        expect(review, "陈姐在1月23日 周六的班没有钟点")
        self.hub.stop()
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))

    def test_stored_copies_keep_their_meaning_until_they_are_corrected(self):
        self.open_station(stations.CENTRE)
        folder = self.own.export()
        pathlib.Path(folder, self.own.id, "copies.yaml").write_text(
            "duties: [{id: day, name: 陈姐, phone: 0751-8123456, weekdays: [wed],"
            " attends: at_station, starts: '08:30', ends: '17:30'}]", "utf-8")
        self.hub.ctl("load", folder)
        self.restart_at(13, 12, 30)
        wait_until(lambda: "没人值班" not in self.kiosk.settled().text(), "the stored duty")
        expect(self.client.sign_in(self.own.manager), "rota/copies")
        form = expect(self.client.get(LEDGER + "rota/copies"), "都改成跟着驿站")
        week = expect(fill(self.client, form, "rota.save", {}), "陈姐")
        self.assertNotIn("rota/copies", text(week))
        wait_until(lambda: "没人值班" in self.kiosk.settled().text(), "the lunch break")

    def test_a_new_programme_pauses_in_a_closure(self):
        client = stations.start(self.stage, stations.CENTRE).client
        for path in "hours", "settings":
            expect(client.get("/counter/" + path), LEDGER + "rota")
        review = fill(client, client.get(LEDGER + "closures/other"), "closure.next",
                      {"f.first": "1-19", "f.last": "1-21"})
        fill(client, client.get(next(to for to in review.links if "/shut/" in to)),
             "closure.publish", {})
        facts = {"days": "thu", "hours": "9:00-11:00", "where": "大厅"}
        form = submit(client, client.get("/counter/programmes/services.haircut"), 'class="ask"',
                      {"f.homes.resident": "1",
                       **{"f.services.haircut." + key: fact for key, fact in facts.items()}})
        expect(submit(client, form, 'class="adopt"'), "不办，别的日子照常")
        expect(client.get("/counter/content/series"), "在首页")

    def test_the_studio_and_the_files_say_what_a_closure_cancels(self):
        self.open_station(stations.CENTRE)
        client, studio = self.client, f"/counter/studio/{self.own.id}/"
        session, = (one for one in self.tap("menu.book").ids("session.") if "2027-01-15" in one)
        self.tap(session, "session.book", "contact.none", "submit")
        review = fill(client, client.get(LEDGER + "closures/other"), "closure.next",
                      {"f.first": "1-14", "f.last": "1-15"})
        fill(client, client.get(next(to for to in review.links if "/shut/" in to)),
             "closure.publish", {})
        self.hub.wait_report("booking", state="cancelled")
        change = submit(client, client.get(f"{studio}move/series/{self.own.id}-micro-class"),
                        'data-part="session.2027-01-15"')
        days = next(to for to in change.links if to.endswith("/date"))
        for day, is_closed in (14, True), (18, False):
            submit(client, client.get(days), f'data-part="day.2027-01-{day}"')
            review = client.get(studio + "review")
            self.assertEqual("赶上了" in text(review), is_closed)
        submit(client, review, 'data-part="publish"')
        self.hub.wait_report("booking", state="booked", starts_at="2027-01-18T15:00:00+08:00")

        folder = self.own.export()
        file = pathlib.Path(folder, self.own.id, "festival.yaml")
        duty = "duties: [{id: festival, name: 陈姐, dates: [2027-01-14]%s}]"
        file.write_text(duty % "", "utf-8")
        advice = re.search(r"陈姐.*(during: \[.+?\])", self.stage.ctl("check", folder))[1]
        file.write_text(duty % (", " + advice), "utf-8")
        self.assertNotIn("陈姐", self.stage.ctl("check", folder))


if __name__ == "__main__":
    ending.main()
