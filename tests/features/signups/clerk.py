"""The fixture of a clerk with an ordinary account at a centre made by the setup wizard, who pastes
sign-up lists and records sessions."""

import datetime
import html
import re
import struct
import subprocess
import urllib.parse
import zlib

import stations
from clocks import BEIJING
from system.stations.test_programmes import StationTest
from system.upgrade.users import expect, read_form, sign_in, submit, text

HEADING = "#接龙\n周五 15:00 微课堂，限60人\n例 姓名 电话 人数\n\n"
LOCATION = b"GPS 24.8104N 113.5975E"


def number(lines):
    return HEADING + "\n".join(f"{n}. {line}" for n, line in enumerate(lines, 1))


def make_people(count, first=0):
    """Returns `count` pairs of a name and a phone number, no two of them alike."""
    return [("王李张刘陈杨黄赵吴孙"[n % 10] + "秀桂玉淑春"[n // 10 % 5] + "兰英珍芳梅华霞燕萍琴"[n // 50],
             f"1380037{n:04d}") for n in range(first, first + count)]


def make_photo(shade):
    """Returns a PNG file whose metadata says where it was taken."""
    def chunk(kind, data):
        checksum = struct.pack(">I", zlib.crc32(kind + data))
        return struct.pack(">I", len(data)) + kind + data + checksum
    rows = b"".join(b"\0" + bytes([shade * 40 % 256, y, 160]) * 320 for y in range(240))
    return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", struct.pack(">IIBBBBB", 320, 240, 8, 2, 0, 0, 0))
            + chunk(b"tEXt", b"Comment\0" + LOCATION) + chunk(b"IDAT", zlib.compress(rows))
            + chunk(b"IEND", b""))


def plain(markup):
    return " ".join(html.unescape(re.sub(r"<[^>]*>", " ", markup)).split())


def read_lines(page):
    """Returns the text of each row in the preview or result of a pasted sign-up list, without the
    column that repeats the pasted line."""
    table = text(expect(page, 'id="lines"')).partition('id="lines"')[2]
    return list(map(plain, re.findall(r'<tr><th scope="row">.*?</th>(.*?)</tr>', table, re.S)))


def count_pictures(pdf):
    listed = subprocess.run(["pdfimages", "-list", pdf], check=True, capture_output=True, text=True)
    return listed.stdout.count(" jpeg ")


class ClerkTest(StationTest):
    def open_centre(self):
        self.begin(stations.CENTRE)
        self.badge = self.badge_of(self.hub.ctl("staff", "add", "--id", "li", "--name", "李姐",
                                                "--role", "greeter", "--station", self.own.id))
        self.clerk = sign_in(self.hub, *self.badge)

    def session(self, day, series="micro-class"):
        return f"{self.own.id}-{series}.2027-01-{day}"

    def go_to(self, day, hour, month=1, year=2027):
        self.hub.stop()
        moment = datetime.datetime(year, month, day, hour, tzinfo=BEIJING)
        self.stage.clocks.pass_s(self.stage.clocks.seconds_until(moment))
        self.hub.believe_clock()
        self.client = sign_in(self.hub.start(), self.own.badge, self.own.pin)
        self.clerk = sign_in(self.hub, *self.badge)

    def preview(self, session, pasted):
        box = self.clerk.get("/counter/signups/" + session)
        return submit(self.clerk, box, 'name="text"', {"text": pasted, "move": "read"})

    def confirm(self, preview, answers=()):
        """Books the people in a previewed sign-up list. Like a browser, it follows a 307 redirect
        by posting the form again."""
        form, values = read_form(preview, 'name="consent"')
        body = urllib.parse.urlencode({**values, "move": "book", "consent": "1", **dict(answers)})
        page = self.clerk.send("POST", form["action"], body)
        return self.clerk.send("POST", page.location, body) if page.status == 307 else page

    def paste(self, session, pasted, answers=()):
        return self.confirm(self.preview(session, pasted), answers)

    def list_bookings(self, session):
        return [(row["seats"], row["state"]) for row in self.hub.rows(
            "SELECT seats, state FROM booking WHERE session = ? ORDER BY op", session)]

    def record(self, session, typed=()):
        form = self.clerk.get("/counter/ledger/events/note/" + session)
        return expect(submit(self.clerk, form, 'data-part="event.save"',
                             {"part": "event.save", **dict(typed)}), "记好了")

    def add_photos(self, session, *files, client=None):
        client = client or self.clerk
        page = client.get("/counter/ledger/events/one/" + session)
        parts = [(b"photos_page", b"/ledger/events/one/" + session.encode()),
                 (b"token", read_form(page, 'name="token"')[1]["token"].encode()),
                 *((b'photo"; filename="a', file) for file in files)]
        body = b"".join(b'--edge\r\nContent-Disposition: form-data; name="%s"\r\n\r\n%s\r\n' % part
                        for part in parts)
        return client.follow(client.send("POST", "/counter/photos/event/" + session,
                                         body + b"--edge--\r\n",
                                         "multipart/form-data; boundary=edge"))

    def list_photos(self, session):
        page = self.clerk.get("/counter/ledger/events/one/" + session)
        return re.findall(r'<img src="(/counter/event_photo/[^"]*)"', text(page))
