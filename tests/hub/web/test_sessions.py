"""The list of sessions: moving one, giving it another room, calling it off, and telling people."""

import datetime
import html
import re
import urllib.parse

from pages import wait_until
from hub.web.test_intake import Station, offered, send, text

import ending

LIST = "/counter/sessions"


def words(page):
    return html.unescape(re.sub(r"<[^>]+>", " ", text(page).split("<main")[1]))


def submit(client, page, action, wanted, **values):
    """Submits the form that has the hidden fields `wanted`, with all its hidden fields and these
    values."""
    for markup in re.findall(r'<form method="post".*?</form>', text(page), re.DOTALL):
        hidden = {name: html.unescape(value) for name, value in
                  re.findall(r'type="hidden" name="([^"]+)" value="([^"]*)"', markup)}
        if wanted.items() <= hidden.items():
            body = urllib.parse.urlencode({**hidden, **values}).encode()
            return client.follow(client.send("POST", "/counter" + action, body))
    raise AssertionError("no form with %s" % wanted)


def resize(browser, width, height):
    browser.ask("Emulation.setDeviceMetricsOverride", width=width, height=height,
                deviceScaleFactor=1, mobile=False)


class Sessions(Station):
    def test_sessions(self):
        self.open_station()
        self.officer = self.hire("liu", "officer", "--grids", "g1")
        self.greeter = self.hire("zhao", "greeter")
        for phone, name in ("13800000021", "郭"), ("02885550101", "马"):
            self.book(self.greeter, "choir", {"phone": phone, "f.name": name}, 1)
        self.bookings = self.hub.rows("SELECT * FROM booking ORDER BY op")
        self.session = self.bookings[0]["session"]
        self.day = datetime.date.fromisoformat(self.session.split(".")[1])
        self.the_reports_lead_to_the_list()
        self.only_bookings_are_disguised()
        self.mistakes_change_nothing()
        self.it_is_moved_in_four_clicks()
        self.a_room_that_is_booked_is_asked_about()
        self.it_goes_back_to_its_usual_time_and_place()
        self.a_session_in_half_a_year_is_called_off()
        self.a_session_asks_before_it_takes_its_room_back()
        self.two_editors_change_a_session_with_turns()
        self.hub.ctl("rebuild")

    def after(self, days):
        return (self.day + datetime.timedelta(days)).isoformat()

    def change(self, sheet, page=None, **values):
        page = page or self.officer.get("%s/%s/%s" % (LIST, sheet, self.session))
        return submit(self.officer, page, "/sessions", {"sheet": sheet}, **values)

    def wait_for_calls(self, wanted):
        address = LIST + "/tell/" + self.session
        wait_until(lambda: wanted in words(self.greeter.get(address)), wanted)
        return self.greeter.get(address)

    def tell_all(self, page):
        for booking in self.bookings:
            told = {"ticket": booking["ticket"], "note": "told"}
            page = submit(self.greeter, page, "/move", told)
        self.assertIn("都通知到了", words(page))

    def the_reports_lead_to_the_list(self):
        coming = "/counter/ledger/reports/%s/coming" % self.after(0)[:7]
        self.assertEqual(self.officer.get(coming, follows=False).location, LIST)
        for client, may in (self.officer, True), (self.greeter, False):
            links = client.get(LIST).links
            self.assertIn("/counter/participants/" + self.session, links)
            self.assertEqual(any("/move/" in one or "/off/" in one for one in links), may)

    def only_bookings_are_disguised(self):
        self.assertRegex(words(self.greeter.get(LIST)), "名单请找站长看：.*法律咨询日")
        manager = self.manager = self.hire("zhang", "head")
        self.assertNotIn("名单请找站长看", words(manager.get(LIST)))
        page = manager.get(LIST + "?of=law-thursday")
        self.assertIn("法律咨询日", words(page))
        self.assertNotIn("约个时间", words(page))
        sheet = next(one for one in page.links if "/participants/law-thursday." in one)
        notice = manager.get(sheet.replace("participants", "sessions/notice"))
        self.assertIn("法律咨询日", words(notice))
        self.assertIn("约个时间", words(manager.get(sheet)))
        self.assertNotIn("法律咨询日", words(manager.get(sheet)))

    def mistakes_change_nothing(self):
        self.old_page = self.officer.get(LIST + "/move/" + self.session)
        self.assertRegex(words(self.old_page), r"打电话\s+2 ")
        for values, said in (({}, "还没有改"), ({"date": self.after(-30)}, "已经过了"),
                             ({"date": self.after(400)}, "一年以内"), ({"date": "x"}, "没看懂"),
                             ({"day": self.after(1), "note": "打 13800000021"}, "不要写电话"),
                             ({"date": self.after(7)}, "已经有一场了"),
                             ({"place": "_typed"}, "请写上改到哪里"),
                             ({"text": "长" * 21}, "太长了")):
            self.assertIn(said, words(self.change("move", self.old_page, **values)))
        token = re.search(r'name="token" value="(\w+)"', text(self.greeter.get(LIST)))[1]
        form = urllib.parse.urlencode({"token": token, "session": self.session, "text": "广场"})
        self.assertEqual(self.greeter.send("POST", LIST, form.encode()).status, 409)
        self.assertEqual(self.hub.rows("SELECT n FROM op WHERE kind = 'edit'"), [])

    def inspect(self, browser, name):
        self.check_page(browser, name)
        resize(browser, 390, 844)
        self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), 390)
        resize(browser, 1366, 768)

    def it_is_moved_in_four_clicks(self):
        browser = self.browser = self.open_browser()
        self.sign_in(browser, self.head)
        resize(browser, 1366, 768)
        browser.go("/sessions")
        browser.follow("a[href*='/move/%s']" % self.session)
        browser.click(".opened [value='%s']" % self.after(1))
        self.assertLessEqual(browser.value("document.querySelector('.opened .primary')"
                                           ".getBoundingClientRect().bottom"), 768)
        for place, is_shown in ("_typed", True), ("_usual", False):
            browser.click(".opened [value=%s]" % place)
            self.assertEqual(
                browser.value("!!document.querySelector('.opened [name=text]').offsetParent"),
                is_shown)
        self.inspect(browser, "move")
        browser.follow(".opened .primary")
        browser.wait("document.querySelectorAll('#calls li').length === 2")
        self.assertEqual(
            self.hub.rows("SELECT state, starts_at FROM booking ORDER BY op"),
            [{"state": "booked", "starts_at": one["starts_at"] + 86400} for one in self.bookings])
        self.assertIn("138 0000 0021", browser.text())
        self.assertNotIn("都通知到了", browser.text())
        browser.follow("#calls [value=unreached] ~ button")
        self.inspect(browser, "calls")
        for _ in self.bookings:
            browser.follow("#calls [value=told] ~ button")
        self.assertIn("都通知到了", browser.text())
        self.assertTrue(self.hub.rows("SELECT 1 FROM report_access WHERE staff = 'wang'"
                                      " AND subject = ?", "participants/" + self.session))
        # A colleague's page still has the session's old time, so a change from it is refused.
        self.assertIn("别人刚改了", words(self.change("move", self.old_page, day=self.after(2))))

    def find_room_hours(self):
        page = self.greeter.get("/counter/new/book/dance?day=" + self.after(1))
        return page, [one for one in offered(page, "f.session") if self.after(1) in one]

    def a_room_that_is_booked_is_asked_about(self):
        page, hours = self.find_room_hours()
        hour = "dance.%s.1900" % self.after(1)
        self.assertIn(hour, hours)
        self.assertIn("约好了", text(send(self.greeter, page, {
            "f.session": hour, "f.seats": "1", "f.slots": "1", "f.guests": "2",
            "phone": "13800000031", "f.name": "赵"})))
        asked = self.change("place", place="dance", note="屋顶漏水")
        self.assertIn("有居民约了", words(asked))
        self.change("place", asked, place="dance", note="屋顶漏水",
                    anyway=re.search('<button[^>]* name="anyway" value="([^"]*)"', text(asked))[1])
        calls = self.wait_for_calls("改在共享舞蹈室")
        self.assertEqual([row["state"] for row in
                          self.hub.rows("SELECT state FROM booking ORDER BY op")],
                         ["booked", "booked", "cancelled"])
        to_tell = words(self.greeter.get("/counter/tell"))
        self.assertRegex(to_tell, "梧桐合唱排练.*改在共享舞蹈室")
        for booking in self.bookings:
            self.assertIn("小票" + booking["ticket"], re.sub("[ -]", "", to_tell))
        ticket = self.greeter.get("/T/" + self.bookings[0]["ticket"])
        self.assertIn("地点改了，现在在共享舞蹈室", words(ticket))
        notice = words(self.greeter.get(LIST + "/notice/" + self.session))
        self.assertRegex(notice, r"改到 .+ 19:00\s+改在共享舞蹈室\s+屋顶漏水")
        self.tell_all(calls)

    def it_goes_back_to_its_usual_time_and_place(self):
        self.change("move", day=self.after(0), place="_usual")
        calls = words(self.wait_for_calls("改在剧团小院排练厅"))
        was, now = re.search(r"原定 (.+?)，改到 (.+?) ·", calls).groups()
        self.assertNotEqual(was, now)
        self.assertEqual(self.hub.rows("SELECT id FROM content WHERE kind = 'change'"
                                       " AND body LIKE '%choir%'"), [])

    def a_session_in_half_a_year_is_called_off(self):
        for day in "0001-01-01", "9997-12-31", "9999-12-31":
            self.assertEqual(self.officer.get(LIST + "?of=choir&from=" + day).status, 200)
        page = self.officer.get(LIST + "?of=choir&from=" + self.after(180))
        link = next(one for one in page.links if "/off/" in one).split("#")[0]
        page = submit(self.officer, self.officer.get(link), "/session", {"move": "session_off"},
                      why="1")
        self.assertIn("这一场没有要通知的人", words(page))
        row, = self.hub.rows("SELECT session FROM session_off WHERE is_off = 1")
        self.assertGreaterEqual(row["session"], "choir." + self.after(180))

    def room_booking(self):
        return self.hub.rows("SELECT ticket, state, session, (ends_at - starts_at) / 3600 AS hours"
                             " FROM booking ORDER BY op DESC LIMIT 1")[0]

    def several_hours_are_shifted_and_shortened(self):
        ticket = self.room_booking()["ticket"]
        earlier = "dance.%s.1800" % self.after(0)
        self.browser.run("window.print = () => {}; location = '/counter/slip/%s'" % ticket)
        self.browser.wait_for(".rebook")
        self.browser.run("document.querySelectorAll('.rebook').forEach(one => one.open = true)")
        self.inspect(self.browser, "room-hours")
        self.browser.follow(".rebook [value='%s'] ~ button" % earlier)
        self.assertEqual((self.room_booking()["session"], self.room_booking()["hours"]),
                         (earlier, 3))
        ends_at = self.bookings[0]["starts_at"] + 3600
        submit(self.greeter, self.greeter.get("/counter/slip/" + ticket), "/rebook",
               {"session": earlier, "ends_at": str(ends_at)})
        self.assertRegex(words(self.greeter.get("/T/" + ticket)), "18:00–20:00")
        self.assertIn("18:00–20:00", words(self.greeter.get(LIST)))

    def a_session_asks_before_it_takes_its_room_back(self):
        self.change("place", place="dance")
        submit(self.officer, self.officer.get(LIST + "/off/" + self.session), "/session",
               {"move": "session_off"}, why="1")
        page = self.greeter.get("/counter/new/book/dance?day=" + self.after(0))
        self.assertIn("约好了", text(send(self.greeter, page, {
            "f.session": "dance.%s.1700" % self.after(0), "f.seats": "1", "f.slots": "3",
            "f.guests": "2", "phone": "13800000032", "f.name": "钱"})))
        self.several_hours_are_shifted_and_shortened()
        self.browser.go("/sessions")
        self.browser.follow("[value='%s'] ~ [value=session_on] ~ button" % self.session)
        self.assertIn("有了1个预约", self.browser.text())
        self.assertEqual(self.room_booking()["state"], "booked")
        self.inspect(self.browser, "call-on")
        self.browser.follow(".opened .primary")
        wait_until(lambda: self.room_booking()["state"] == "cancelled", "the room to be taken back")

    def two_editors_change_a_session_with_turns(self):
        manager = self.manager
        for phone in "13800000041", "13800000042":
            self.book(manager, "law-thursday", {"phone": phone, "f.name": "吴"}, 1)
        session = self.room_booking()["session"]
        move, off = (manager.get("%s/%s/%s" % (LIST, one, session)) for one in ("move", "off"))
        submit(manager, move, "/sessions", {"sheet": "move"}, starts=str(13 * 3600))
        wait_until(lambda: "13:20" in words(manager.get("/counter/tell")), "the second turn")
        self.assertIn("13:20", words(manager.get(LIST + "/tell/" + session)))

        dates = "/counter/studio/demo/move/series/law-thursday"
        off = submit(manager, off, "/session", {"move": "session_off"}, why="1")
        self.assertIn("还没有取消", words(off))
        self.assertIn("13:00", words(manager.get(dates)))
        submit(manager, off, "/session", {"move": "session_off"}, why="1")
        self.assertNotIn("13:00", words(manager.get(dates)))
        self.assertIn("别人刚取消了", words(submit(manager, move, "/sessions", {"sheet": "move"})))


if __name__ == "__main__":
    ending.main()
