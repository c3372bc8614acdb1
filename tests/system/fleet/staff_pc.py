"""A manager at a PC that trusts only the certificate of the hub's staff web page."""

import http.cookiejar
import re
import ssl
import urllib.request

from plain_client import PATIENCE_S, Client, Page

WIZARD = (
    {"kind": "point", "name": "幸福社区驿站", "area": "幸福社区", "address": "幸福路 1 号",
     "phone": "010-61234567"},
    {"night": "yes", "night_phone": "13900001111",
     **{day + ".open": "0:00-24:00" for day in "mon tue wed thu fri sat sun holidays".split()}},
    {"take.rooms.meeting": "1", "rooms.meeting.days": "mon,tue,wed,thu,fri,sat,sun",
     "rooms.meeting.hours": "9:00-21:00", "rooms.meeting.where": "里屋"},
)


class StaffPC(Client):
    def __init__(self, url, certificate):
        super().__init__(port=None)
        self.url = url
        self.opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}),
            urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=certificate)),
            urllib.request.HTTPCookieProcessor(http.cookiejar.CookieJar()))

    def send(self, method, target, body=None, kind="application/x-www-form-urlencoded"):
        request = urllib.request.Request(self.url + target, body and body.encode(),
                                         {"Content-Type": kind}, method=method)
        with self.opener.open(request, timeout=PATIENCE_S) as answer:
            return Page(answer.status, None, answer.read(), True)

    def start_station(self):
        """Starts a station with the wizard. Its only programme is a room, which can be booked on
        any day."""
        page = self.get("/counter")
        for answers in WIZARD:
            typed = {"f." + key: text for key, text in answers.items()}
            form, = (form for form in page.forms if ("move", "next") in form.buttons)
            offered = {name: value for name, value in form.shown.items() if ".take." not in name}
            page = self.submit(form, {**offered, **typed, "move": "next"})
        assert "开通了" in page.body.decode(), page.body.decode()

    def add_clerk(self):
        """Adds a staff member on the staff web page, and returns her badge's code and her PIN."""
        page = self.fill(self.get("/counter/admin/add"), "role", name="李姐", role="greeter")
        return re.findall(r'id="badge-(?:code|pin)"[^>]*>([^<]+)', page.body.decode())

    def make_enrolment_token(self):
        page = self.fill(self.get("/counter/admin/enrol"), "move", move="make")
        return re.search(r"<code>--enroll ([^<]+)", page.body.decode())[1]
