"""Tests that the staff pages of a manager of two stations always show the one that she has chosen,
whichever id sorts first."""

import dataclasses
import html
import re
import urllib.parse

import ending
import stations
from members import MemberTest
from plain_client import Client
from system.upgrade.users import expect, submit, text

LINKS_MAX = 400
# Matches the staff pages that list the records of both stations, or are not about a station.
OF_BOTH = re.compile(r"/counter/?(\?|$)|/counter/(requests|figures|guide|setup|admin/enrol)")
# The forms that the navigation's pages do not link to at a new station.
FORMS = ("/new", "/new/book", "/search", "/link", "/my_month", "/poster", "/studio",
         "/ledger/closures/other", "/admin/enrol", "/content/supply/new", "/content/series/new")


def read_station(page):
    """Returns the name of the current station, from the station menu at the page's top left."""
    names = set(re.findall(r'class="menu stations[^>]*><summary><b>(.*?)</b>', text(page)))
    assert len(names) == 1, text(page)
    return html.unescape(names.pop())


class TwoStations(MemberTest):
    def begin(self, rest_stops_name):
        self.own = stations.start(self.stage, stations.CENTRE)
        self.hub, self.client = self.own.hub, self.own.client
        self.own.start_kiosk().stop()
        self.stage.clocks.pass_s(5)
        answers = stations.REST_STOP
        answers = dataclasses.replace(answers, station={**answers.station, "name": rest_stops_name})
        self.centre, self.stop = self.own.id, stations.answer_wizard(self.client, answers)
        self.names = {self.centre: stations.CENTRE.station["name"], self.stop: rest_stops_name}

    def sign_in_again(self):
        """Signs the manager in with a new client, which keeps only the cookie that names her chosen
        station."""
        kept = self.client.cookies.get("yizhan_station")
        self.client = Client(self.hub.port)
        self.client.sign_in(self.own.manager)
        self.client.cookies.update({"yizhan_station": kept} if kept else {})
        self.client.send("POST", "/counter/out", urllib.parse.urlencode(
            self.client.get("/counter/more").forms[0].shown))
        return self.client.fill(self.client.get("/counter"), "badge", badge=self.own.badge,
                                pin=self.own.pin)

    def switch(self, station, path="/counter/more"):
        link, = {one for one in self.client.get(path).links if "/at/%s?" % station in one}
        return self.client.get(link)

    def open_hours(self, station):
        """Switches to `station` from the page of weekly hours, and returns its page of hours. The
        switch itself leads to the station's calendar, so one more link is followed."""
        links = self.switch(station, "/counter/hours").links
        return self.client.get(next(one for one in links if one.startswith("/counter/hours")))

    def check_page(self, link, station):
        other, = set(self.names) - {station}
        page = self.client.get(link)
        if page.status != 200 or b'<nav class="side"' not in page.body:
            return []
        self.assertEqual(read_station(page), self.names[station], link)
        for form in page.forms:
            if form.method == "POST":
                named = form.shown.get("here") or form.shown.get("station")
                self.assertEqual(named, station, (link, form.action))
        main = text(page).partition("<main")[2]
        if other in re.sub(r"<option [^>]*>", "", main) and not OF_BOTH.match(link):
            self.mixed.append(link)
        return [one for one in page.links if other not in one and "lang=" not in one]

    def check_all_pages(self, station):
        """Switches to `station`, and checks that every staff page stays in it. Each kind of link is
        opened once, without its query, which may name a station."""
        self.assertEqual(read_station(self.switch(station)), self.names[station])
        self.mixed = []
        waiting, seen = ["/counter/more", *("/counter" + one for one in FORMS)], set()
        while waiting and len(seen) < LINKS_MAX:
            link = waiting.pop(0).partition("?")[0]
            kind = "/".join(re.sub(r"[^/]*\d[^/]*", "N", link).split("/")[:5])
            if kind not in seen and not re.search(r"/guide|/ledger/at/|/programmes/.|\.\w+$", link):
                seen.add(kind)
                waiting += self.check_page(link, station)
        self.assertLessEqual({"/counter/hours", "/counter/admin/add", "/counter/ledger/closures",
                              "/counter/shelf", "/counter/settings"}, seen)
        self.assertEqual((waiting, self.mixed), ([], []))

    def check_two_tabs(self):
        """The manager opens a form at the centre, and switches stations in another tab before she
        sends it."""
        self.switch(self.centre)
        review = self.client.get(next(one for one in self.client.get(
            "/counter/ledger/closures").links if "/closures/away/1" in one))
        expect(review, "发布（%s）" % self.names[self.centre])
        note = self.client.get("/counter/search")
        hours = expect(self.open_hours(self.stop), 'id="hours"')
        self.assertEqual(read_station(hours), self.names[self.stop])
        self.assertEqual(read_station(self.client.get("/counter?here=" + self.centre)),
                         self.names[self.centre])
        self.switch(self.stop)
        found = self.client.fill(note, "find", find="雨伞")
        self.assertEqual(read_station(found), self.names[self.centre])
        self.switch(self.stop)
        submit(self.client, review, 'value="closure.publish"', {"part": "closure.publish"})
        closed = self.hub.rows(
            "SELECT body FROM content WHERE kind = 'notice' AND body LIKE '%closure%'")
        self.assertEqual([self.centre in row["body"] for row in closed], [True])

    def check_the_review(self):
        form = self.open_hours(self.stop)
        review = submit(self.client, form, 'id="hours"', {"f.sat.staffed": "10:00-12:00"})
        expect(review, "发布到" + self.names[self.stop])

    def check_the_other_stations_alarm(self):
        self.switch(self.centre)
        submit(self.client, self.client.get("/counter/jot"), 'action="/counter/jot',
               {"what": "楼道有燃气味", "f.a.topic": "other", "f.a.how-urgent": "danger"})
        alarm, = (row["id"] for row in self.hub.rows("SELECT id FROM alarm"))
        self.switch(self.stop)
        alerts = expect(self.client.get("/counter/alerts"), self.names[self.centre] + " · ")
        link, = alerts.links
        self.assertEqual(link, "/counter/ledger/alarm/one/%s?station=%s" % (alarm, self.centre))
        submit(self.client, alerts, "alarm.take")
        self.assertEqual([row["taken_by"] for row in self.hub.rows("SELECT taken_by FROM alarm")],
                         ["head"])
        self.switch(self.stop)
        self.assertRegex(text(self.client.get("/counter/requests")),
                         '燃气味</a> <span class="tag">' + self.names[self.centre])

    def check(self):
        self.assertEqual(read_station(self.sign_in_again()), self.names[self.centre])
        self.check_all_pages(self.stop)
        self.assertEqual(read_station(self.sign_in_again()), self.names[self.stop])
        self.check_all_pages(self.centre)
        switch = [one for one in self.client.get("/counter").links if "/ledger/at/" in one]
        self.assertIn("/at/%s?" % self.centre, switch[0])
        self.check_two_tabs()
        self.check_the_review()
        self.check_the_other_stations_alarm()

    def test_the_newer_station_has_the_first_id(self):
        self.begin("桥头驿站")
        self.assertLess(self.stop, self.centre)
        self.check()

    def test_the_newer_station_has_the_last_id(self):
        self.begin("南门驿站")
        self.assertGreater(self.stop, self.centre)
        self.check()
        self.check_another_kiosk()

    def check_another_kiosk(self):
        link, = (one for one in self.switch(self.centre, "/counter/admin").links if "/enrol" in one)
        page = expect(self.client.get(link), "也放在" + self.names[self.centre])
        self.assertLessEqual({"/counter/setup", "/counter/admin/enrol?station=" + self.stop},
                             set(page.links))
        expect(self.client.fill(page, "move"), "--enroll")


if __name__ == "__main__":
    ending.main()
