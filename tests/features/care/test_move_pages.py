"""Tests, on a real hub, residents in care who move from the example station to its neighbour."""

import pathlib
import re
import shutil

from ledger_forms import fill
from pages import PATIENCE_S, ROOT
from plain_client import Client, widen_content
from hub.web.test_intake import Station, text

import ending
from messaging_server import MessagingServer
from sealed import find_in_clear

REGISTER = """姓名,现住址,手机号码,性别,出生日期,困难类别,紧急联系人,联系人电话
王秀兰,纺机新村3栋2单元501室,13800000021,女,1940-01-10,独居 低保,李建华,13800000022
李长顺,纺机新村3栋2单元501室,13800000031,男,1938-03-01,,,
孙玉珍,纺机新村4栋1单元101室,,女,1947-05-02,,,
赵大勇,纺机新村4栋1单元102室,,男,1941-05-02,,,
"""
MORE_KINDS = """  kinds:
    - {id: often, name: {zh: 五天一访, en: Five-day visit}, way: visit, every_days: 5}
    - {id: window, name: {zh: 看窗, en: Curtain}, way: curtain, every_days: 1, until: 11:00,
       consent: true}
"""
CLASS = "hardships: [{id: rs-alone, name: {zh: 独居老人, en: Seniors living alone}}]\n"
ESTATE = "linhe-yard"
LEDGER = "/counter/ledger/"
# Match the room number as a whole word, because its digits can also be part of a random id or
# token.
OLD_ROOM = r"(?a:\b501\b)"
OF_THE_OLD_STATION = "咳嗽|低保|用药|纺机|" + OLD_ROOM
DAY_S = 24 * 3600


class Moving(Station):
    def test_moving(self):
        self.open_stations()
        self.moving_away_asks_first()
        self.the_new_station_sees_little()
        self.both_managers_are_told()
        self.the_new_station_accepts()
        self.a_declined_file_stays()
        self.a_known_resident_is_not_entered_twice()
        self.each_station_erases_its_own()
        pathlib.Path(self.stage.folder, "register.csv").unlink()
        self.assertEqual(find_in_clear(self.stage.folder, "王秀兰", "女儿家"), [])
        self.hub.ctl("rebuild")

    def open_stations(self):
        content = pathlib.Path(self.stage.folder, "content")
        widen_content(shutil.copytree(pathlib.Path(ROOT, "kiosk-config"), content))
        street = content / "riverside/street.yaml"
        street.write_text(street.read_text("utf-8").replace("  kinds:\n", MORE_KINDS, 1) + CLASS,
                          "utf-8")
        self.begin(count=0, content=str(content))
        self.wang, self.li, self.sun, self.zhao = self.import_residents(REGISTER)
        self.badges = {
            name: self.hub.ctl("staff", "add", "--id", name, "--name", name, "--role", *more)
            for name, *more in (("old", "head", "--station", "demo"),
                                ("new", "head", "--station", "riverside"),
                                ("near", "officer", "--station", "riverside", "--grids", "rs1"),
                                ("greeter", "greeter", "--station", "riverside"),
                                ("chief", "head", "--all-stations"))}
        self.log_in()
        for person in self.wang, self.li, self.sun, self.zhao:
            self.press(self.old, "care/new/" + person, "care.open")
            self.press(self.old, "care/kinds/" + person, "begin.1")
        self.press(self.old, "care/assess/" + self.wang, "care.save",
                   {"f.ability": "unable", "f.escape": "carry", "f.needs.medicine": "1"})
        self.press(self.old, "care/kinds/%s/blue-watch" % self.wang, "consent.self")
        self.press(self.old, "care/enter/" + self.wang, "result.seen", {"f.words": "夜里咳嗽"})

    def log_in(self):
        for name, said in self.badges.items():
            setattr(self, name, Client(self.hub.port))
            getattr(self, name).sign_in(said)

    def read(self, client, path):
        return text(client.get(LEDGER + path))

    def press(self, client, path, part, values=None):
        return fill(client, client.get(LEDGER + path), part, values or {})

    def ask(self, person):
        return text(self.press(self.old, "moves/ask/" + person, "move.send",
                               {"f.estate": ESTATE, "f.address": "2栋女儿家", "f.consent": "child"}))

    def state(self, person):
        return self.hub.rows("SELECT state FROM resident WHERE id = ?", person)[0]["state"]

    def moving_away_asks_first(self):
        self.assertIn(LEDGER + "moves/out/" + self.wang,
                      self.read(self.old, "people/end/" + self.wang))
        self.assertRegex(self.read(self.old, "moves/out/" + self.wang),
                         "(?s)把档案转给.*探访关爱就结束了.*要人背或抬.*李长顺")
        page = self.press(self.old, "care/enter/" + self.sun, "result.moved")
        self.assertIn("探访关爱就结束了", text(page))
        self.assertEqual(self.state(self.sun), "here")
        fill(self.old, page, "move.end", {})
        self.press(self.old, "moves/out/" + self.zhao, "move.end")
        self.assertEqual((self.state(self.sun), self.state(self.zhao)), ("moved", "moved"))

    def the_new_station_sees_little(self):
        self.assertNotIn("王秀兰", self.read(self.new, "moves/in/" + self.wang))
        self.press(self.old, "moves/ask/" + self.wang, "move.send", {"f.estate": ESTATE})
        self.assertEqual(self.count("care_move"), 0)
        page = self.ask(self.wang)
        self.assertRegex(page, "正在等.*接收")
        self.assertNotIn("move.end", page)
        self.assertRegex(self.use_rights(self.old, self.wang, "file"), "(?s)新住址.*女儿家")
        for client in self.new, self.near, self.chief:
            self.assertRegex(text(client.get("/counter")), "1 位老人从别的驿站搬来.*1 位紧急时要人背")
        self.assertIn("王秀兰", self.read(self.near, "moves"))
        page = self.read(self.near, "moves/in/" + self.wang)
        self.assertRegex(page, "(?s)王秀兰.*李建华.*女儿家.*子女.*要人背或抬.*五天一访.*蓝色守护")
        for path in "moves/in/", "moves/accept/", "care/file/", "moves/out/":
            self.assertNotRegex(self.read(self.near, path + self.wang), OF_THE_OLD_STATION)
        self.assertRegex(text(self.old.get("/counter/resident/" + self.wang)), OLD_ROOM)
        self.assertNotIn("王秀兰", self.read(self.greeter, "moves/in/" + self.wang))
        self.assertTrue(self.hub.rows("SELECT 1 FROM report_access WHERE staff = 'near'"
                                      " AND subject = ?", "moves/in/" + self.wang))

    def both_managers_are_told(self):
        server = self.enterContext(MessagingServer(now=self.stage.clocks.now))
        robot, texts = server.add("dingtalk"), server.add("aliyun")
        self.hub.ctl("channel", "add", "--id", "chat", "--kind", "dingtalk", "--url", robot.url,
                     "--secret", robot.secret)
        self.hub.ctl("channel", "add", "--id", "texts", "--kind", "aliyun", "--url", texts.url,
                     "--secret", texts.secret, "--key-id", texts.key_id,
                     "--sign-name", texts.sign_name, "--templates", "staff_news=T1")
        phones = {"old": "13900000001", "new": "13900000002", "near": "13900000003"}
        for name, phone in phones.items():
            self.hub.ctl("staff", "phone", "--id", name, "--phone", phone)
        told = ("SELECT member FROM notification WHERE key LIKE 'news/move/%' AND way = 'text'"
                " ORDER BY 1")
        self.stage.clocks.pass_s(7 * DAY_S - 3600)
        self.log_in()
        self.assertEqual(self.hub.rows(told), [])
        self.assertNotIn("还没人接收", text(self.old.get("/counter")))
        self.stage.clocks.pass_s(7200)
        self.log_in()
        for post in robot.wait_for(2, lambda message: "转档" in message.text, PATIENCE_S):
            self.assertNotIn("王秀兰", post.text)
        for name in "old", "new":
            texts.wait_for(1, lambda message: message.phone == phones[name], PATIENCE_S)
        self.assertEqual([row["member"] for row in self.hub.rows(told)], ["new", "old"])
        self.assertIn("过了 7 天还没人接收", text(self.old.get("/counter")))

    def the_new_station_accepts(self):
        visits = self.hub.rows("SELECT * FROM report_presence")
        page = self.press(self.new, "moves/accept/" + self.wang, "move.save",
                          {"f.building": "2", "f.room": "201"})
        self.assertRegex(text(page),
                         "(?s)已接收.*转来.*全靠人照顾，用药指导.*near.*要人背或抬.*五天一访")
        self.assertNotRegex(text(page), "咳嗽|看窗")
        self.moved = self.hub.rows("SELECT new_person FROM care_move")[0]["new_person"]
        page = text(self.near.get("/counter/resident/" + self.moved))
        self.assertRegex(page, "(?s)王秀兰.*独居老人.*201.*李建华")
        self.assertNotIn("低保", page)
        self.assertEqual(self.state(self.wang), "moved")
        self.assertEqual((len(visits), self.hub.rows("SELECT * FROM report_presence")), (1, visits))
        page = self.read(self.old, "people/person/" + self.wang)
        self.assertIn("已经转到别的驿站", page)
        self.assertNotIn("state.here", page)

    def a_declined_file_stays(self):
        self.ask(self.li)
        self.press(self.near, "moves/in/%s/decline" % self.li, "decline.unreached")
        self.assertNotIn("李长顺", self.read(self.near, "moves/in/" + self.li))
        self.assertIn("1 份转出的档案被退回了", text(self.old.get("/counter")))
        self.assertIn("没有接收：联系不上", self.read(self.old, "moves/out/" + self.li))
        self.press(self.old, "moves/out/" + self.li, "move.withdraw")
        self.assertNotIn("被退回了", text(self.old.get("/counter")))
        self.assertEqual(self.state(self.li), "here")

    def a_known_resident_is_not_entered_twice(self):
        self.press(self.new, "people/new/%s/2" % ESTATE, "people.save",
                   {"f.name": "李长顺", "f.born": "1938-03-01", "f.phone": "13700000009"})
        self.ask(self.li)
        page = self.press(self.new, "moves/accept/" + self.li, "move.save", {"f.building": "2"})
        self.assertEqual(self.state(self.li), "here")
        page = fill(self.new, page, "move.save", {"f.namesake": "same-2"})
        self.assertRegex(text(page), "(?s)已接收.*137 0000 0009")
        self.assertEqual(self.count("resident WHERE station = 'riverside'"), 2)

    def use_rights(self, client, person, do):
        page = client.get("/counter/rights/" + person)
        form = next(one for one in page.forms if ("do", "erase") in one.buttons)
        ticked = dict(re.findall(r'type="checkbox" name="(r\.[^"]+)" value="(\w+)" checked',
                                 text(page)))
        values = {name: form.fields[name][0] for name in ("token", "q")}
        return text(client.submit(form, {**values, **ticked, "do": do, "sure": "1"}))

    def each_station_erases_its_own(self):
        self.assertRegex(self.use_rights(self.old, self.wang, "file"), "(?s)咳嗽.*提出转档.*子女同意")
        self.assertIn("已删除", self.use_rights(self.old, self.wang, "erase"))
        self.assertRegex(self.use_rights(self.new, self.moved, "file"), "(?s)用药指导.*提出转档")
        self.assertIn("已删除", self.use_rights(self.new, self.moved, "erase"))
        kept = self.hub.rows("SELECT o.body, r.id FROM envelope e JOIN op o ON o.n = e.op"
                             " LEFT JOIN resident r ON r.op = e.op WHERE e.box IS NOT NULL")
        self.assertIn(self.li, str(kept))
        self.assertNotRegex(str(kept), self.wang + "|" + self.moved)


if __name__ == "__main__":
    ending.main()
