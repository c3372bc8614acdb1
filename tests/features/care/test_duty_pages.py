"""Tests a greeter's duty on the first day of the Spring Festival, with the daily calls to elders
and a building rep's report."""

import csv
import dataclasses
import os
import pathlib
import re
import shutil
import types
import urllib.parse

from pages import PageTest
from plain_client import Client

import ending
import stations
from stage import ROOT
from system.upgrade.users import expect, submit, text

LEDGER = "/counter/ledger/"
REGISTER = ("姓名,住址,手机号码,紧急联系人,紧急联系人电话\n"
            "王秀英,纺机新村3栋2单元301,13800000001,王军,13900000001\n"
            "赵德顺,纺机新村3栋2单元302,13800000002,赵敏,13900000002\n"
            "马桂英,纺机新村3栋1单元302,13800000003,马丽,13900000003\n"
            "宋金花,纺机新村3栋2单元401,13800000004,宋小梅,13900000004\n")
DAYS_TO_EVE = 23
CALLS_OVERVIEW = """overviews:
  - {id: calls, name: 电话, icon: list, tables: [{id: calls, name: 电话, figures: [calls]}]}
"""


def press(client, page, part, **answers):
    page = client.get(LEDGER + page) if isinstance(page, str) else page
    values = {"f." + name: value for name, value in answers.items()}
    return submit(client, page, f'value="{part}"', {"part": part, **values})


class LinkedPhone(Client):
    """A client that keeps every cookie of an HTTP response, because the link that pairs a phone
    sets a cookie of its own."""

    def exchange(self, *request):
        answer, body = super().exchange(*request)
        for cookie in answer.headers.get_all("Set-Cookie", []):
            name, _, value = cookie.partition(";")[0].partition("=")
            self.cookies[name] = value
        return answer, body


class Holiday:
    """Prepares the station on the eve of the festival. Three elders get a daily call, and the third
    is away."""

    def __init__(self, port, ctl, rows, folder):
        self.port, self.warden = port, LinkedPhone(port)
        register = pathlib.Path(folder, "register.csv")
        register.write_text(REGISTER, "utf-8")
        ctl("import", str(register), "--station", "demo")
        self.people = [row["id"] for row in rows("SELECT id FROM resident ORDER BY number")]
        self.hired = {
            who: ctl("staff", "add", "--station", "demo", "--id", who, "--name", name,
                     "--role", *role)
            for who, name, *role in (("boss", "张站长", "head"), ("gao", "小高", "greeter"),
                                     ("he", "小何", "greeter"),
                                     ("liu", "刘姐", "officer", "--grids", "g1"))}
        liu, boss = self.sign_in("liu"), self.sign_in("boss")
        for person in self.people:
            press(liu, "care/new/" + person, "care.open")
        for person in self.people[:3]:
            press(liu, f"care/kinds/{person}/daily-call", "consent.self")
        press(liu, "care/kinds/" + self.people[3], "begin.1")
        away = f"care/enter/{self.people[2]}/visit/0/0/away"
        expect(press(liu, away, "care.save", back="2027-08-20"), "请选今天到")
        expect(press(liu, away, "care.save", back="2027-02-20"), "2月20日回来")
        offer = expect(boss.get(LEDGER + "care/off"), "迎宾值班也算")
        expect(press(boss, offer, "care.duty_calls"), "全站都由当天值班的人打")
        shift = re.search(r"open=(rota/2027-02-05/[^#]*)", text(boss.get(LEDGER + "rota")))[1]
        press(boss, shift, "rota.save", who="gao", scope="once", attends="at_station")
        self.add_warden(boss)

    def sign_in(self, who):
        client = Client(self.port)
        client.sign_in(self.hired[who])
        return client

    def add_warden(self, boss):
        page = submit(boss, boss.get("/counter/admin/add"), 'name="role"',
                      {"role": "warden", "name": "周桂芳"})
        self.pin = re.search(r'id="badge-pin"[^>]*>(\d+)', text(page))[1]
        link = re.search(r'data-address="[^"]*?(/counter/[^"]+)"', text(page))[1]
        self.warden.fill(self.warden.get(link), "pin", pin=self.pin)
        path = next(link for link in page.links if "/admin/warden/" in link)
        for ticks in {}, {"elder." + person: "on" for person in self.people[2:]}:
            submit(boss, boss.get(path), 'name="place"', {"place": "fangji/3", **ticks})

    def knock(self, number):
        page = self.warden.get("/counter")
        if 'name="pin"' in text(page):
            page = self.warden.fill(page, "pin", pin=self.pin)
        return submit(self.warden, page, self.people[number], {"result": "no_answer"})


class DutyTest(PageTest):
    def pass_days(self, days):
        self.hub.stop()
        self.stage.clocks.pass_s(days * 86400)
        self.hub.start()

    def test_a_holiday_duty(self):
        self.hub = self.stage.start_hub(counter=True, content=os.path.join(ROOT, "kiosk-config"))
        self.stage.start_kiosk(content=self.hub.content).stop()
        self.pass_days(DAYS_TO_EVE)
        day = Holiday(self.hub.port, self.hub.ctl, self.hub.rows, self.stage.folder)
        self.assertNotIn("王秀英", text(expect(day.sign_in("gao").get(LEDGER + "care/off"), "明天")))
        self.pass_days(1)
        gao = day.sign_in("gao")
        self.she_makes_the_calls(day, gao)
        self.she_finishes_a_report(day, gao)
        self.she_finishes_a_report_on_the_day_of_a_return(day, gao)
        press(day.sign_in("boss"), "response/on/cold-snap", "response.on")
        expect(day.warden.get("/counter"), "屋里不要烧炭")
        self.assertNotIn("手上没有", text(expect(day.sign_in("liu").get("/counter"), "应急响应中")))
        self.pass_days(1)
        page = expect(day.sign_in("gao").get(LEDGER + "care/off"), "没有要做的")
        self.assertNotIn("王秀英", text(page))
        expect(day.sign_in("liu").get("/counter"), "今天 16:00 前，请给 3 位")

    def test_duties_in_a_closure_and_on_an_open_saturday(self):
        hours = {**stations.CENTRE.hours, "sat.open": "9:00-17:00", "sat.staffed": "9:00-17:00"}
        programmes = {**stations.CENTRE.programmes, "take.care.demo-care": "1"}
        own = stations.start(self.stage, dataclasses.replace(stations.CENTRE, hours=hours,
                                                             programmes=programmes))
        self.hub, boss = own.hub, own.client
        register = pathlib.Path(self.stage.folder, "register.csv")
        register.write_text("姓名,住址,手机号码\n王秀英,北苑小区3栋2单元301,13800000001\n", "utf-8")
        self.hub.ctl("import", str(register), "--station", own.id)
        person = self.hub.rows("SELECT id FROM resident")[0]["id"]
        hired = self.hub.ctl("staff", "add", "--station", own.id, "--id", "gao", "--name", "小高",
                             "--role", "greeter")
        press(boss, "care/new/" + person, "care.open")
        press(boss, f"care/kinds/{person}/daily-call", "consent.self")
        press(boss, "care/off", "care.duty_calls")

        def give_shift(day):
            week = urllib.parse.unquote(text(boss.get(f"{LEDGER}rota/2027-01-{day}")))
            shift = re.search(rf"rota/2027-01-{day}/\d+/[\w-]+", week)[0]
            expect(press(boss, shift, "rota.save", who="gao", scope="once", attends="at_station"),
                   "已排给")

        give_shift(14)  # The closure then cancels this duty.
        review = press(boss, "closures/other", "closure.next", first="1月13日", last="1月14日")
        press(boss, review, "closure.publish")
        for day in 13, 15, 16:
            give_shift(day)
        for day, is_hers in (13, True), (14, False), (15, False), (16, True):
            self.pass_days(1)
            gao, boss = Client(self.hub.port), Client(self.hub.port)
            gao.sign_in(hired)
            boss.sign_in(own.manager)
            calls = text(expect(gao.get(LEDGER + "care/off"), "休息日的电话"))
            self.assertEqual("王秀英" in calls, is_hers, day)
            press(gao if is_hers else boss, f"care/enter/{person}/call", "result.phoned")

    def begin_centre_with_saturdays(self):
        """Starts a centre that is also staffed on Saturday mornings. Returns its manager and an
        elder whom the staff member 刘姐 looks after. Her colleague 小高 looks after nobody."""
        hours = {**stations.CENTRE.hours, "sat.open": "9:00-12:00", "sat.staffed": "9:00-12:00"}
        programmes = {**stations.CENTRE.programmes, "take.care.demo-care": "1"}
        own = stations.start(self.stage, dataclasses.replace(stations.CENTRE, hours=hours,
                                                             programmes=programmes))
        self.hub = own.hub
        register = pathlib.Path(self.stage.folder, "register.csv")
        register.write_text("姓名,住址,手机号码\n王秀英,北苑小区3栋2单元301,13800000001\n", "utf-8")
        self.hub.ctl("import", str(register), "--station", own.id)
        person, = self.hub.rows("SELECT id FROM resident")
        grids = pathlib.Path(own.export(), own.id, "grids.yaml").read_text("utf-8")
        grid = re.search(r"id: ([\w-]+)", grids)[1]
        self.hired = {"head": own.manager}
        for who, name, *more in ("liu", "刘姐", "--grids", grid), ("gao", "小高"):
            self.hired[who] = self.hub.ctl("staff", "add", "--station", own.id, "--id", who,
                                           "--name", name, "--role", "officer", *more)
        liu = self.sign_in_as("liu")
        press(liu, "care/new/" + person["id"], "care.open")
        press(liu, f"care/kinds/{person['id']}/daily-call", "consent.self")
        return own.client, person["id"]

    def sign_in_as(self, who):
        client = Client(self.hub.port)
        client.sign_in(self.hired[who])
        return client

    def call_until_saturday(self, person):
        for _ in range(4):
            press(self.sign_in_as("liu"), f"care/enter/{person}/call", "result.phoned")
            self.pass_days(1)

    def test_the_chosen_caller_has_a_staffed_saturday_too(self):
        boss, person = self.begin_centre_with_saturdays()
        press(boss, "care/kinds/" + person, "caller.head")
        self.call_until_saturday(person)
        self.assertEqual(["今天 16:00 前" in text(self.sign_in_as(who).get("/counter"))
                          for who in ("head", "liu")], [True, False])

    def test_no_page_denies_the_call_of_an_officer_on_duty(self):
        boss, person = self.begin_centre_with_saturdays()
        press(boss, "care/off", "care.duty_calls")
        week = urllib.parse.unquote(text(boss.get(LEDGER + "rota/2027-01-16")))
        press(boss, re.search(r"rota/2027-01-16/\d+/[\w-]+", week)[0], "rota.save", who="gao",
              scope="once", attends="at_station")
        self.call_until_saturday(person)
        gao = self.sign_in_as("gao")
        expect(gao.get(LEDGER + "care/off"), "王秀英")
        for path in "/counter", LEDGER + "care", LEDGER + "care/day", LEDGER + "care/off":
            with self.subTest(path):
                self.assertEqual(re.findall("没有要做的|没有要在休息日打", text(gao.get(path))), [])

    def test_the_rota_says_that_the_desks_hours_win(self):
        boss, _ = self.begin_centre_with_saturdays()
        week = urllib.parse.unquote(text(boss.get(LEDGER + "rota/2027-01-13")))
        form = boss.get(LEDGER + re.search(r"rota/2027-01-13/\d+/[\w-]+", week)[0])
        expect(expect(form, "只接电话"), "服务台有人的钟点里，仍请居民在站里等")

    def begin_eve(self):
        content = shutil.copytree(os.path.join(ROOT, "kiosk-config"),
                                  pathlib.Path(self.stage.folder, "with-calls"))
        (content / "demo/calls.yaml").write_text(CALLS_OVERVIEW, "utf-8")
        self.hub = self.stage.start_hub(counter=True, content=str(content))
        self.pass_days(DAYS_TO_EVE)
        return Holiday(self.hub.port, self.hub.ctl, self.hub.rows, self.stage.folder)

    def count_calls(self):
        path = pathlib.Path(self.stage.folder, "calls.csv")
        self.hub.ctl("report", "overview/calls", str(path), "--station", "demo",
                     "--months", "2027-02")
        rows = csv.DictReader(path.read_text("utf-8-sig").splitlines())
        path.unlink()
        return next(int(row["数值"]) for row in rows if not row["网格代码"])

    def test_a_call_to_an_absent_elder_counts(self):
        day = self.begin_eve()
        boss, absent = day.sign_in("boss"), day.people[2]
        press(boss, f"care/enter/{absent}/call", "result.elsewhere")
        self.assertEqual(self.count_calls(), 1)
        press(boss, "response/on/cold-snap", "response.on")
        press(boss, "response/one/" + absent, "ward.reached")
        entries = self.hub.rows("SELECT id FROM care_entry WHERE result = 'elsewhere'")
        self.assertEqual(len(entries), 2)
        self.assertEqual(len(self.hub.report("presence", kind="call")), 1)
        self.assertEqual(self.count_calls(), 1)
        page = boss.get("/counter/rights/" + absent)
        ticks = dict(re.findall(r'name="(r\.[^"]+)" value="(\w+)" checked', text(page)))
        expect(submit(boss, page, 'value="erase"', {**ticks, "do": "erase", "sure": "1"}), "已删除")
        self.assertEqual(self.hub.rows("SELECT result FROM care_entry"), [{"result": "phoned"}])
        self.assertEqual(self.count_calls(), 1)

    def test_a_long_list_logs_every_name(self):
        day = self.begin_eve()
        register = pathlib.Path(self.stage.folder, "more.csv")
        register.write_text("姓名,住址,手机号码\n" + "".join(
            f"李{chr(ord('兰') + n)},纺机新村3栋1单元{501 + n},137000000{n:02}\n"
            for n in range(33)), "utf-8")
        self.hub.ctl("import", str(register), "--station", "demo")
        liu, boss = day.sign_in("liu"), day.sign_in("boss")
        more = [row["id"] for row in self.hub.rows("SELECT id FROM resident ORDER BY number")][4:]
        for person in more:
            steward = boss if person == more[-1] else liu
            press(steward, "care/new/" + person, "care.open")
            press(steward, f"care/kinds/{person}/daily-call", "consent.self")
        self.pass_days(2)
        page = day.sign_in("liu").get(LEDGER + "care/off")
        shown = re.findall(r"care/enter/(\w{32})", urllib.parse.unquote(text(page)))
        self.assertGreater(len(shown), 64)
        reading = self.hub.rows("SELECT body ->> 'shown' AS ids FROM op WHERE kind = 'read'"
                                " AND body ->> 'path' = 'care/off' ORDER BY n")[-1]
        self.assertCountEqual(reading["ids"].split(), set(shown))

    def test_an_absence_is_announced_on_the_form_for_leaving(self):
        day = self.begin_eve()
        liu, away = day.sign_in("liu"), f"care/enter/{day.people[0]}/call/0/0/away"
        expect(press(liu, away, "care.save", leaves="2027-02-09", back="2027-02-08"), "不能晚于")
        page = press(liu, away, "care.save", leaves="2027-02-09", back="2027-02-18", words="去女儿家")
        expect(expect(page, "关爱照常"), "说好2月9日出门，2月18日回来")
        expect(expect(liu.get(LEDGER + "care/day"), "去女儿家"), 'value="call.1.phoned"')

    def test_a_form_that_was_worded_for_another_place_is_shown_again(self):
        day = self.begin_eve()
        liu, boss = day.sign_in("liu"), day.sign_in("boss")
        first, second, absent = (f"care/enter/{person}/visit" for person in day.people[:3])
        within_list = f"care/day?open={first}"
        for shown, case, news, part, answers, now in (
                (within_list, first, "result.hospital", "result.seen", {}, "见到了，还在医院"),
                (within_list, first, "result.home", "result.hospital", {}, "见到了，保存"),
                (absent, absent, "result.hospital", "result.met", {}, "见到了，还在医院"),
                (second + "/0/0/away", second, "result.hospital", "care.save",
                 {"leaves": "2027-02-09", "back": "2027-02-18"}, "出院了，住在别处")):
            with self.subTest(part):
                form = liu.get(LEDGER + shown)
                expect(press(boss, case, news), "记下了")
                entries = self.hub.rows("SELECT id FROM care_entry")
                page = press(liu, form, part, words="精神不错", **answers)
                self.assertEqual(self.hub.rows("SELECT id FROM care_entry"), entries)
                expect(expect(expect(page, "刚才点的没有记下"), now), "精神不错")
                if part == "result.met":
                    expect(press(liu, page, part), "记下了：今天，见到了，还在医院")

    def test_every_page_says_where_she_is(self):
        day = self.begin_eve()
        liu, (patient, traveller, absent, _) = day.sign_in("liu"), day.people
        press(liu, f"care/enter/{traveller}/call/0/0/planned", "care.save",
              leaves="2027-02-11", back="2027-02-18")
        press(liu, f"care/enter/{traveller}/call", "result.phoned")
        expect(liu.get(LEDGER + "care/day"), "说好2月11日出门，2月18日回来")
        expect(liu.get("/counter/resident/" + traveller), "说好2月11日出门，2月18日回来")
        expect(liu.get("/counter/resident/" + absent), "2月4日出门，2月20日回来")
        press(liu, f"care/enter/{patient}/visit/0/0/away", "care.save", back="2027-02-08")
        self.assertRegex(text(liu.get(LEDGER + "care/week")), "(?s)赵德顺.*王秀英")
        expect(press(liu, "care/enter/" + patient, "result.hospital"), "2月11日会再请结对人确认")
        for person in patient, absent:
            for way, main in ("visit", "result.met"), ("call", "result.elsewhere"):
                page = text(liu.get(f"{LEDGER}care/enter/{person}/{way}"))
                self.assertEqual(re.search(r'value="(result\.\w+)"', page)[1], main)
        register = liu.get(LEDGER + "people/person/" + patient)
        form = liu.get(next(link for link in register.links if "/away" in link))
        expect(expect(form, "出院了，住在别处"), "哪天问到的")
        self.pass_days(7)
        page = press(day.sign_in("liu"), "care/alerts", "follow.1.hospital")
        expect(page, "王秀英 · 记下了：今天，住院。2月18日会再请结对人确认")

    def test_a_phone_shows_every_result(self):
        day = self.begin_eve()
        self.pass_days(1)
        browser, hired = self.open_browser(), day.hired["gao"]
        self.sign_in(browser, types.SimpleNamespace(badge=re.search(r"YZB-\S+", hired)[0],
                                                    pin=re.search(r"(?m)^\s+(\d{6})$", hired)[1]))
        browser.ask("Emulation.setDeviceMetricsOverride", width=390, height=800,
                    deviceScaleFactor=1, mobile=False)
        browser.open(f"{self.page}{LEDGER}care/enter/{day.people[1]}/call")
        browser.click('[data-part="result.unanswered"]')
        browser.wait_for('[data-part="case.take"]')
        browser.wait_for('[data-part="result.hospital"]')
        self.assertEqual(browser.value("""[...document.querySelectorAll('.option')].filter(one => {
            const box = one.getBoundingClientRect();
            return !one.contains(document.elementFromPoint(box.x + 30, box.bottom - 2));
        }).map(one => one.textContent)"""), [])
        self.show(browser, "duty-results")

    def she_makes_the_calls(self, day, gao):
        today = expect(gao.get("/counter"), "今天 13:00 前，请给 2 位")
        expect(today, "“居民的事”里没有等着办的")
        expect(day.sign_in("liu").get("/counter"), "2 位居民打电话，最晚明天")
        self.assertNotRegex(text(expect(gao.get(LEDGER + "care/off"), "王秀英")), "马桂英|宋金花")
        expect(day.sign_in("he").get(LEDGER + "care/off"), "没有要做的")
        for person in day.people[:2]:
            page = expect(gao.get(f"{LEDGER}care/enter/{person}/call"), "tel:1380000000")
            page = press(gao, page, "result.phoned")
        expect(expect(page, "今天的电话都打完了"), "赵德顺 · 记下了：今天，平安")
        readings = self.hub.rows(
            "SELECT body FROM op WHERE kind = 'read' AND body ->> 'by' = 'gao'")
        self.assertTrue(any(day.people[0] in row["body"] for row in readings))

    def take_report(self, gao):
        report, = self.hub.rows(
            "SELECT ticket FROM request JOIN warden_report USING(op) WHERE owner <> 'gao'")
        page = gao.get("/counter/matter/" + report["ticket"])
        self.assertRegex(text(page), "<h1[^>]*>老人没开门")
        self.assertRegex(text(page), r"归谁办(\s|<[^>]*>)*刘姐")
        return submit(gao, page, 'value="take"', {"move": "take"})

    def she_finishes_a_report_on_the_day_of_a_return(self, day, gao):
        case = "care/enter/" + day.people[2]
        press(day.sign_in("liu"), case + "/visit/0/0/away", "care.save", back="2027-02-05")
        day.knock(2)
        self.assertNotIn("已经有记录", text(expect(self.take_report(gao), "打电话，记结果")))
        page = expect(gao.get(LEDGER + case), "tel:13900000003")
        expect(press(gao, page, "result.seen"), "情况已经有记录了")

    def she_finishes_a_report(self, day, gao):
        expect(expect(day.knock(2), "出门了"), "没有叫人")
        day.knock(3)
        case = LEDGER + "care/enter/" + day.people[3]
        self.assertNotIn("13900000004", text(gao.get(case)))
        page = self.take_report(gao)
        self.assertIn(case, page.links)
        self.assertIn(case, gao.get("/counter").links)
        page = expect(expect(gao.get(case), "宋金花"), "tel:13900000004")
        self.assertNotRegex(text(page), "宋小梅|看档案")
        self.assertNotIn("会提醒站长", text(expect(page, "这件事的时限是今天")))
        page = expect(press(gao, page, "result.seen"), "情况已经有记录了")
        expect(page, "宋金花 · 记下了：今天，见到了")
        self.assertNotIn("记下了", text(expect(gao.get(LEDGER + "care/off"), "王秀英")))
        self.assertNotIn("13900000004", text(gao.get(case)))


if __name__ == "__main__":
    ending.main()
