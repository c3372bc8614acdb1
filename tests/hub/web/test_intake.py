"""Staff file requests and book sessions for callers, with the example content and no script."""

import html
import json
import pathlib
import re
import shutil

from pages import PATIENCE_S, ROOT, PageTest
from plain_client import Client, widen_content

import ending
from sealed import find_in_clear

from messaging_server import MessagingServer

PHONE = "13800000021"
MARKUP = '"><b>x</b>'
DOOR = {"f.a.door.at": "estate/fangji", "f.a.door.building": "3", "f.a.door.unit": "2",
        "f.a.door.room": "501"}
CALLER = {"phone": PHONE, "f.name": "王"}


def text(page):
    return page.body.decode()


def errors(page):
    return set(re.findall(r'class="error" id="jot-([^"]+)-hint"', text(page)))


def send(client, page, values, action=None):
    """Sends the page's main form with its hidden fields and these values."""
    markup = re.search(r'<main.*?(<form method="post".*?</form>)', text(page), re.DOTALL)[1]
    hidden = re.findall(r'type="hidden" name="([^"]+)" value="([^"]*)"', markup)
    form = next(one for one in page.forms if "turn" in one.fields and one.action in markup)
    form = type(form)(action or form.action, "POST", False)
    return client.submit(form, {**{name: html.unescape(value) for name, value in hidden}, **values})


def offered(page, name):
    return [value for form in page.forms for value in form.fields.get(name, []) if value]


class Station(PageTest):
    def open_station(self):
        self.content = pathlib.Path(self.stage.folder, "content")
        widen_content(shutil.copytree(pathlib.Path(ROOT, "kiosk-config"), self.content))
        self.begin(count=0, content=str(self.content))

    def import_residents(self, table):
        """Imports the residents in the table, and returns their ids in the table's order."""
        path = pathlib.Path(self.stage.folder, "register.csv")
        path.write_text(table, "utf-8")
        self.hub.ctl("import", str(path), "--station", "demo", "--yes", "--take", "all")
        return [row["id"] for row in self.hub.rows("SELECT id FROM resident ORDER BY number")]

    def hire(self, name, role, *more):
        client = Client(self.hub.port)
        client.sign_in(self.hub.ctl("staff", "add", "--id", name, "--name", name, "--role", role,
                                    "--station", "demo", *more))
        return client

    def count(self, table):
        return self.hub.rows("SELECT count(*) AS n FROM " + table)[0]["n"]

    def book(self, client, series, values, nth=0):
        page = client.get("/counter/new/book/" + series)
        return send(client, page, {"f.session": offered(page, "f.session")[nth], "f.seats": "1",
                                   **values})


class Intake(Station):
    def test_calls(self):
        self.open_station()
        self.clerk = self.hire("zhao", "greeter")
        self.a_gas_smell_is_urgent()
        self.errors_lose_nothing()
        self.answers_are_those_of_a_kiosk()
        self.staff_can_raise_the_urgency()
        self.a_draft_keeps_every_field()
        self.bookings_follow_the_rules()
        self.a_room_is_booked_for_hours()
        self.every_form_opens_within_the_rights()
        self.staff_of_all_stations_choose_one()
        self.a_corrected_phone_leads_back()
        self.colleagues_see_a_notes_topic()
        self.the_booked_day_comes()
        self.assertEqual(find_in_clear(self.stage.folder, PHONE, "燃气味很重", "乐乐"), [])
        self.hub.ctl("rebuild")

    def a_corrected_phone_leads_back(self):
        send(self.clerk, self.clerk.get("/counter/new"),
             {"what": "灯坏了", "f.a.topic": "other",
              "f.a.how-urgent": "usual", "take": "1", **CALLER})
        page = self.clerk.get("/counter/ledger/contact/" + self.last_request()["ticket"])
        form, = (one for one in page.forms if "f.phone" in one.fields)
        page = self.clerk.submit(form, {**form.shown, "part": "contact.save",
                                        "f.phone": "13900001111"})
        self.assertRegex(text(page), "(?s)<h1>灯坏了</h1>.*已经保存.*tel:13900001111")

    def colleagues_see_a_notes_topic(self):
        send(self.clerk, self.clerk.get("/counter/new"),
             {"what": "问低保", "f.a.topic": "paperwork", "f.a.how-urgent": "usual", **CALLER})
        listed = text(self.hire("zheng", "greeter").get("/counter/requests"))
        self.assertIn("办事咨询：问低保", listed)
        page = self.clerk.get("/counter/matter/" + self.last_request()["ticket"])
        self.clerk.fill(page, "move", move="take")
        listed = text(self.hire("feng", "greeter").get("/counter/requests"))
        self.assertIn("办事咨询 · zhao记的事", listed)
        self.assertNotIn("问低保", listed)
        self.assertIn("办事咨询：问低保", text(self.clerk.get("/counter/requests")))

    def last_request(self):
        row, = self.hub.rows("SELECT r.*, o.body FROM request r JOIN op o ON o.n = r.op"
                             " ORDER BY r.op DESC LIMIT 1")
        return row

    def a_gas_smell_is_urgent(self):
        robot = self.enterContext(MessagingServer(now=self.stage.clocks.now)).add("dingtalk")
        self.hub.ctl("channel", "add", "--id", "chat", "--kind", "dingtalk", "--url", robot.url,
                     "--secret", robot.secret)
        values = {"what": "楼道里燃气味很重", "phone": PHONE, "f.a.place.at": "estate/wanghe",
                  "f.a.place.building": "２", "f.a.topic": "other"}
        page = send(self.clerk, self.clerk.get("/counter/new"), values)
        self.assertEqual((errors(page), self.count("request")), ({"f.a.how-urgent"}, 0))
        for _ in range(2):
            done = send(self.clerk, page, {**values, "f.a.how-urgent": "danger"})
            self.assertIn("记下了", text(done))
        row = self.last_request()
        self.assertEqual((self.count("request"), row["grid"], row["due_at"] - row["filed_at"]),
                         (1, "g3", 30 * 60))
        self.assertEqual(self.count("form_draft"), 0)
        robot.wait_for(1, lambda message: "记一笔" in message.text, PATIENCE_S)
        self.assertEqual(self.hub.rows("SELECT ticket FROM ladder LEFT JOIN alarm ON id = ref"
                                       " WHERE began_at <> 0"),
                         [{"ticket": row["ticket"]}])
        self.assertIn("有危险，如燃气味、漏电", text(self.clerk.get("/counter/alerts")))

    def errors_lose_nothing(self):
        form = self.clerk.get("/counter/new/request/home-repair")
        good = {"f.a.what": "tap", **DOOR, **CALLER}
        first = min(name for name in form.forms[-1].fields if ".h." in name).split(".")
        # The field name of a half day before the first one that the form offers.
        past = ".".join([*first[:-2], str(int(first[-2]) - 1), "0"])
        for name, value, wrong in (
                ("f.a.what", "", None), ("f.a.what", "gone", None), ("phone", "", None),
                ("phone", MARKUP, None), ("f.name", "长" * 61, None),
                ("f.a.door.at", "", None), ("f.a.door.at", "road/wutong-road/station", None),
                ("f.a.door.building", "13", None), ("f.a.door.unit", "4", None),
                ("f.a.door.room", "503", None), ("f.a.door.room", "701", None),
                ("f.urgency", "usual", None), (past, "1", "f.a.when")):
            page = send(self.clerk, form, {**good, name: value})
            self.assertEqual(errors(page), {wrong or name}, (name, value))
            self.assertNotIn(MARKUP, text(page))
            for kept in {"phone", "f.name", "f.a.door.room"} - {name}:
                self.assertEqual(offered(page, kept), [good[kept]])
        self.assertEqual(offered(send(self.clerk, form, {"phone": MARKUP}), "phone"), [MARKUP])
        page = send(self.clerk, self.clerk.get("/counter/new/request/escort"), {"f.a.day": "5"})
        self.assertIn("f.a.day", errors(page))
        self.assertEqual(self.count("request"), 1)

    def answers_are_those_of_a_kiosk(self):
        form = self.clerk.get("/counter/new/request/property")
        send(self.clerk, form, {"f.a.place.at": "estate/xuefu", "f.a.place.building": "8",
                                "f.a.what": "lift", "f.a.words": "not asked", "f.a.floor": "11"})
        body = json.loads(self.last_request()["body"])
        self.assertEqual((body["spot"], body["what"], body["helper"], body["grid"]),
                         ("estate/xuefu/8", "lift", "zhao", "g4"))
        self.assertEqual(body["fields"], {"place": {"estate": "xuefu", "building": 8},
                                          "what": "lift", "floor": 11})
        self.assertEqual(body["shown"]["place"], ["哪栋楼", "学府苑 8 号楼"])
        self.assertEqual(self.count("sighting"), 1)
        # The request came by phone, so its page must not speak of a kiosk or a slip.
        page = self.clerk.get("/counter/matter/" + self.last_request()["ticket"])
        self.assertIn("<b>zhao</b> 替居民记下这件事</p>", text(page))
        form = self.clerk.get("/counter/new/request/errand-shop")
        values = {"f.a.goods.o.rice": "1", "f.a.when": "afternoon", **DOOR, **CALLER}
        self.assertEqual(errors(send(self.clerk, form, values)), {"f.a.goods.d.rice"})
        send(self.clerk, form, {**values, "f.a.goods.d.rice": "north"})
        self.assertEqual(json.loads(self.last_request()["body"])["fields"]["goods"], ["rice.north"])

    def staff_can_raise_the_urgency(self):
        form = self.clerk.get("/counter/new/request/home-repair")
        for what, urgency, expected in (("tap", "", "usual"), ("tap", "leak", "leak"),
                                        ("leak", "", "leak")):
            send(self.clerk, form, {"f.a.what": what, "f.urgency": urgency, **DOOR, **CALLER})
            self.assertEqual(self.last_request()["urgency"], expected)

    def a_draft_keeps_every_field(self):
        form = self.clerk.get("/counter/new/request/errand-shop")
        send(self.clerk, form, {"f.a.goods.o.salt": "1", **DOOR}, "/counter/draft")
        link = next(one for one in self.clerk.get("/counter").links if "errand-shop?tab=" in one)
        page = self.clerk.get(link)
        self.assertIn('name="f.a.goods.o.salt" value="1" checked', text(page))
        self.assertIn('value="estate/fangji" selected', text(page))

    def bookings_follow_the_rules(self):
        drafts = self.count("form_draft")
        form = self.clerk.get("/counter/new/book/half-past-four")
        values = {"f.session": offered(form, "f.session")[0], "f.seats": "2", "phone": PHONE}
        self.assertEqual(errors(send(self.clerk, form, values)),
                         {"f.children", "f.children.2", "f.name"})
        self.assertEqual(errors(send(self.clerk, form, {"f.session": "choir.2027-01-14",
                                                        "f.seats": "4", "f.children": "乐乐"})),
                         {"f.session", "f.seats", "phone", "f.name"})
        values.update({"f.children": "乐乐", "f.children.2": "乐乐", "f.name": "王秀英"})
        self.assertEqual(errors(send(self.clerk, form, values)), {"f.children.2"})
        values["f.children.2"] = "悠悠"
        for _ in range(2):
            self.assertIn("约好了", text(send(self.clerk, form, values)))
        self.assertEqual(self.hub.rows("SELECT seats, helper FROM booking"),
                         [{"seats": 2, "helper": "zhao"}])
        again = send(self.clerk, self.clerk.get("/counter/new/book/half-past-four"), values)
        self.assertEqual((errors(again), offered(again, "f.children")), ({"phone"}, ["乐乐"]))
        self.assertEqual(offered(again, "f.sharer"), ["1"])
        self.assertIn("约好了", text(send(self.clerk, again, {**values, "f.sharer": "1"})))
        self.assertEqual(self.count("form_draft"), drafts)

    def a_room_is_booked_for_hours(self):
        drafts = self.count("form_draft")
        form = self.clerk.get("/counter/new/book/parlour")
        values = {"f.session": offered(form, "f.session")[0], "f.slots": "2", "f.guests": "5",
                  **{"f.purpose": one for one in offered(form, "f.purpose")}}
        self.assertIn("约好了", text(send(self.clerk, form, values)))
        self.assertEqual(self.hub.rows("SELECT ends_at - starts_at AS s, guests FROM booking"
                                       " WHERE programme = 'parlour'"), [{"s": 7200, "guests": 5}])
        for guests in "12":
            page = send(self.clerk, form, {**values, "f.slots": "1", "f.guests": guests})
            self.assertRegex(text(page), "(?s)候补中.*还没有位子")
            self.assertNotIn("就能签到", text(page))
        self.assertEqual(self.count("form_draft"), drafts)
        self.assertEqual(errors(send(self.clerk, form, {**values, "f.slots": "1"})), {"f.session"})

    def every_form_opens_within_the_rights(self):
        head = self.hire("sun", "head")
        links = {client: {link.partition("?")[0] for path in ("/new", "/new/book")
                          for link in client.get("/counter" + path).links
                          if re.search("/new/(request|book)/", link)}
                 for client in (head, self.clerk)}
        hidden = links[head] - links[self.clerk]
        self.assertLessEqual({"/counter/new/request/legal", "/counter/new/book/mind-class"}, hidden)
        for link in links[head]:
            self.assertTrue(errors(send(head, head.get(link + "?lang=en"), {})), link)
        for link in hidden:
            self.assertEqual(send(self.clerk, self.clerk.get("/counter/new"), {}, link).status, 404)

    def staff_of_all_stations_choose_one(self):
        client = Client(self.hub.port)
        client.sign_in(self.hub.ctl("staff", "add", "--id", "wu", "--name", "吴", "--role", "head",
                                    "--all-stations"))
        values = {"what": "路灯", "f.a.topic": "other", "f.a.how-urgent": "soon"}
        without_kiosk = client.get("/counter/new?station=riverside")
        with_kiosk = client.get("/counter/new?station=demo")
        self.assertIn("还没有登记驿站机", text(without_kiosk))
        self.assertNotIn("还没有登记驿站机", text(with_kiosk))
        page = send(client, without_kiosk, values)
        self.assertIn("还没有登记驿站机", text(page))
        self.assertIn(">路灯</textarea>", text(page))
        self.assertIn("记下了", text(send(client, with_kiosk, values)))
        self.assertEqual(self.last_request()["urgency"], "soon")

    def the_booked_day_comes(self):
        def move_to(moment, clerk):
            self.stage.clocks.pass_s(max(0, moment - self.stage.clocks.now().timestamp()))
            return self.hire(clerk, "greeter")

        row = self.hub.rows("SELECT * FROM booking WHERE programme = 'half-past-four'")[0]
        slip = "/counter/slip/" + row["ticket"]
        self.clerk.fill(self.clerk.get(slip), "child.3", **{"child.3": "安安"})
        clerk = move_to(row["starts_at"], "qian")
        form, = (one for one in clerk.get("/counter/guests").forms if "/guests" in one.action)
        for name, is_found in (("悠悠", True), ("乐", True), ("安", True), ("欢", False)):
            page = clerk.submit(form, {**form.shown, "find": name})
            self.assertEqual(slip in page.links, is_found, name)
        clerk.fill(clerk.get(slip), "party")
        self.assertIn("点错了，撤销", text(clerk.get(slip)))
        page = clerk.get("/counter/ledger/contact/" + row["ticket"])
        form, = (one for one in page.forms if "f.phone" in one.fields)
        page = clerk.submit(form, {**form.shown, "part": "contact.save", "f.phone": "13900002222"})
        self.assertRegex(text(page), "(?s)已经保存.*打印小票.*尾号 2222")
        page = clerk.get("/counter/ledger/corrections/check_in/one/" + row["ticket"])
        self.assertIn("王秀英", text(page))
        form, = (one for one in page.forms if "check_in/" in one.fields.get("at", [""])[0])
        page = clerk.submit(form, {**form.shown, "part": "entry.undo"})
        self.assertRegex(text(page), "(?s)这次到场已经撤销.*王秀英 · 尾号 2222")
        row = self.hub.rows("SELECT * FROM booking WHERE state = 'waiting'")[0]
        page = move_to(row["ends_at"] + 1, "zhou").get("/counter/slip/" + row["ticket"])
        self.assertIn("已结束", text(page))


if __name__ == "__main__":
    ending.main()
