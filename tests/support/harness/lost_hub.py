"""A recovery scenario: a station made by the setup wizard runs for three days without rclone
backups, and loses its hub. The hub is then restored from the backup copies on its kiosks, with the
manual's commands. A subclass supplies the machines."""

import datetime
import re
import ssl
import urllib.parse
import urllib.request
from pathlib import Path

from sealed import find_secrets, list_secrets
from stage import ROOT, SMALL_SERIES, wait_until
from system.fleet.staff_pc import StaffPC

DAY_S, LOOK_S = 86400, 61
MARKER = "标记MARKER"


def read_commands(page):
    """Returns the arguments of each yizhanctl command in the manual page's code block that begins
    with `yizhanctl fetch`."""
    text = Path(ROOT, "assets/manual", page).read_text("utf-8")
    block = re.search(r"^    yizhanctl fetch .*?\n\n", text, re.M | re.S)[0]
    return [line.partition("#")[0].split()[1:] for line in block.strip().splitlines()]


class Phone(StaffPC):
    def __init__(self, url):
        super().__init__(url, None)
        whoever = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        whoever.check_hostname, whoever.verify_mode = False, ssl.CERT_NONE
        self.opener = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                                  urllib.request.HTTPSHandler(context=whoever))
        self.path = "/"

    def send(self, method, target, *rest):
        """The links of the pages for phones are relative."""
        self.path = urllib.parse.urljoin(self.path, target)
        return super().send(method, self.path, *rest)


class LostHubStory:
    """A subclass provides `hub` (with ctl, rows and url), `clocks` (the hub's), `said` (the output
    of `yizhanctl setup`), the staff web page's URL `page` and its `certificate`, and the methods
    that raise NotImplementedError here."""

    def list_copies(self):
        """Returns the path of each kiosk's copy of the hub's backup."""
        raise NotImplementedError

    def read_hubs_copy(self):
        raise NotImplementedError

    def back_up(self):
        raise NotImplementedError

    def sign_in(self):
        manager = StaffPC(self.page, self.certificate)
        manager.sign_in(self.said)
        return manager

    def add_event(self, content, folder):
        """Adds a bookable event by exporting the content to `folder` and loading it again.
        `content` is the path by which the hub's machine reaches `folder`."""
        self.hub.ctl("export", content)
        station = next(folder.glob("*/station.yaml")).parent
        self.station = station.name
        (station / "small.yaml").write_text(
            SMALL_SERIES % (40, 1, 0, "{phone: optional, name: none}")
            + "    by_phone: true\n    kiosk_places: 0\n", "utf-8")
        self.hub.ctl("load", content)

    def list_bookings(self):
        return {row["ticket"] for row in self.hub.rows("SELECT ticket FROM report_booking")}

    def book(self):
        """Makes one booking from a phone, and one at the desk."""
        before = len(self.list_bookings())
        session = "small." + str(self.clocks.now().date() + datetime.timedelta(days=5))
        phone, manager = Phone(self.hub.url), self.sign_in()
        form, = (form for form in phone.get(f"/S/{self.station}/activities/{session}").forms
                 if "phone" in form.fields)
        phone.submit(form, {**form.shown, "f.seats": "1", "phone": f"138123450{before:02}",
                            "f.consent": "1"})
        form, = (form for form in manager.get("/counter/new/book/small").forms
                 if "f.session" in form.fields)
        manager.submit(form, {**form.shown, "f.session": session, "f.seats": "1"})
        self.assertEqual(len(self.list_bookings()), before + 2)

    def wait_for_copies(self):
        """Advances the clock until the hub adds its latest changes to its backup copy, and waits
        until every kiosk has that copy."""
        before = self.read_hubs_copy()
        self.clocks.pass_s(LOOK_S)
        wait_until(lambda: self.read_hubs_copy() != before, "the hub to extend its copy")
        wait_until(lambda: all(copy.exists() and copy.read_bytes() == self.read_hubs_copy()
                               for copy in self.list_copies()), "the kiosks' copies")

    def live_three_days(self):
        for _ in range(3):
            self.clocks.pass_s(DAY_S)
            self.back_up()
            self.book()
            self.wait_for_copies()
        self.hub.ctl("staff", "add", "--id", "left", "--name", MARKER, "--role", "officer")
        self.back_up()
        self.hub.ctl("staff", "end", "--id", "left")
        self.book()
        self.wait_for_copies()
        self.kept, self.copied_at = self.list_bookings(), self.clocks.now().timestamp()
        self.assertEqual(find_secrets(self.list_copies(),
                                      {MARKER.encode(), *list_secrets(self.hub)}), [])
        wait_until(lambda: "holds a copy" in self.hub.ctl("doctor", "--lang", "en",
                                                          check=False).stdout, "the good news")

    def check_restored(self):
        self.assertEqual(self.list_bookings(), self.kept)
        self.assertRegex(self.hub.ctl("staff", "list"), "left .*, ended")
        self.assertNotIn("unconfirmed", self.hub.ctl("staff", "list"))
        loss, = self.hub.rows("SELECT value FROM meta WHERE key = 'restore_loss'")
        self.assertLess(self.copied_at - int(loss["value"].split()[1]), 120)
        self.book()
