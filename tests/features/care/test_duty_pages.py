"""A greeter's duty on the first day of the Spring Festival, with calls and a building rep's
report."""

import dataclasses
import os
import pathlib
import re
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


def press(client, page, part, **answers):
    page = client.get(LEDGER + page) if isinstance(page, str) else page
    values = {"f." + name: value for name, value in answers.items()}
    return submit(client, page, f'value="{part}"', {"part": part, **values})


class LinkedPhone(Client):
    """It keeps every cookie of an answer, because the link has one of its own."""

    def exchange(self, *request):
        answer, body = super().exchange(*request)
        for cookie in answer.headers.get_all("Set-Cookie", []):
            name, _, value = cookie.partition(";")[0].partition("=")
            self.cookies[name] = value
        return answer, body


class Holiday:
    """Prepares the station on the eve. Three elders get a daily call, and the third is away."""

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

    def she_makes_the_calls(self, day, gao):
        expect(gao.get("/counter"), "今天 16:00 前，请给 2 位")
        expect(day.sign_in("liu").get("/counter"), "2 位居民打电话，最晚明天")
        self.assertNotRegex(text(expect(gao.get(LEDGER + "care/off"), "王秀英")), "马桂英|宋金花")
        expect(day.sign_in("he").get(LEDGER + "care/off"), "没有要做的")
        for person in day.people[:2]:
            page = expect(gao.get(f"{LEDGER}care/enter/{person}/call"), "tel:1380000000")
            page = press(gao, page, "result.phoned")
        expect(page, "今天的电话都打完了")
        readings = self.hub.rows(
            "SELECT body FROM op WHERE kind = 'read' AND body ->> 'by' = 'gao'")
        self.assertTrue(any(day.people[0] in row["body"] for row in readings))

    def take_report(self, gao):
        report, = self.hub.rows(
            "SELECT ticket FROM request JOIN warden_report USING(op) WHERE owner <> 'gao'")
        page = gao.get("/counter/matter/" + report["ticket"])
        self.assertRegex(text(page), "<h1[^>]*>老人没开门")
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
        expect(press(gao, page, "result.seen"), "情况已经有记录了")
        self.assertNotIn("13900000004", text(gao.get(case)))


if __name__ == "__main__":
    ending.main()
