"""Tests the calendar file that a phone can download for a booking. It is parsed with the icalendar
module."""

import re
import urllib.parse
import urllib.request

import icalendar

from hub.web.events.event_scene import EventTest
from stage import PATIENCE_S

import ending

NAME = "春联,福字;窗花\\灯笼"
PLACE = "从东门进来, 沿着梧桐大道直走" * 4


def hash_fnv(words):
    value = 0xcbf29ce484222325
    for byte in words.encode():
        value = (value ^ byte) * 0x100000001b3 % 2 ** 64
    return f"{value:016x}"


class Calendar(EventTest):
    def ask(self, address, fields=None, agent="Safari"):
        request = urllib.request.Request(address,
                                         fields and urllib.parse.urlencode(fields).encode(),
                                         {"User-Agent": agent})
        with urllib.request.urlopen(request, timeout=PATIENCE_S) as self.reply:
            return self.reply.read().decode()

    def post(self, address, fields):
        hidden = re.findall(r'type="hidden" name="([^"]+)" value="([^"]*)"', self.ask(address))
        return self.ask(address, {**dict(hidden), **fields})

    def session(self, event):
        return f"{self.hub.url}/S/demo/activities/{event}.2027-01-16"

    def book_by_phone(self, event):
        self.assertRegex(self.post(self.session(event), {"f.seats": 1}), r'(?s)\?calendar=1".*加到日历')
        return self.reply.url.partition("?")[0]

    def read_event(self, ticket):
        file = self.ask(ticket + "?calendar=1")
        self.assertEqual(self.reply.headers.get_content_type(), "text/calendar")
        self.assertLessEqual(max(map(len, file.encode().split(b"\r\n"))), 75)
        number, token = ticket.rpartition("/")[2].split(".")
        for secret in "http", "律师", number, token, hash_fnv(number):
            self.assertNotIn(secret, file.replace("\r\n ", ""))
        event, = icalendar.Calendar.from_ical(file).walk("VEVENT")
        self.assertEqual(event.errors, [])
        return event

    def assert_hours(self, event, *utc):
        self.assertEqual([event.decoded(key).isoformat() for key in ("DTSTART", "DTEND")],
                         [f"2027-01-16T{clock}:00+00:00" for clock in utc])

    def test_calendar(self):
        self.open_with({"id": "couplets", "name": NAME, "where": PLACE, "kiosk_places": 20},
                       {"id": "lawyer", "name": "问律师", "where": "律师室", "bring": "律师函",
                        "confidential": True, "shown": "约个时间", "capacity": 6, "party_max": 1,
                        "turn_minutes": 20})
        self.assertIn("手机上还能约 30 位。另外 20 位留给", self.ask(self.session("couplets")))
        self.assertIn(">还有 6 位", self.ask(self.session("lawyer")))
        ticket = self.book_by_phone("couplets")
        self.assertIn("手机上还能约 29 位。另外 20 位留给", self.ask(self.session("couplets")))
        event = self.read_event(ticket)
        self.assertEqual((event["SUMMARY"], len(event.walk("VALARM"))), (NAME, 1))
        self.assertIn(PLACE, event["LOCATION"])
        self.assert_hours(event, "06:00", "08:00")
        self.assertEqual(self.read_event(ticket)["UID"], event["UID"])

        first, second = (self.read_event(self.book_by_phone("lawyer")) for _ in range(2))
        self.assertEqual((second["SUMMARY"], second.walk("VALARM")), ("驿站的预约", []))
        self.assertNotEqual(first["UID"], second["UID"])
        self.assert_hours(second, "06:20", "06:40")

        self.assertIn("在浏览器打开", self.ask(ticket, agent="Mobile MicroMessenger/8.0"))
        number_only = self.ask(ticket.rpartition(".")[0] + "?calendar=1")
        self.post(ticket, {"move": "cancel"})
        for page in number_only, self.ask(ticket + "?calendar=1"):
            self.assertIn("1月16日", page)
            self.assertNotRegex(page, "VCALENDAR|加到日历")


if __name__ == "__main__":
    ending.main()
