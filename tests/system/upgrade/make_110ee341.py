#!/usr/bin/env python3
"""Makes 110ee341.tar.xz: what the fourth release leaves behind when every feature has been used.

    make_110ee341.py CHECKOUT

CHECKOUT and the two folders of the archive are as for make_78d5200c.py. After that script's work,
this one uses all that formats 22 to 35 added, before the move to PostgreSQL and again after it.
"""

import pathlib
import re
import sys
from unittest import mock

sys.dont_write_bytecode = True

import make_78d5200c as third  # noqa: E402  It also chooses the checkout's programs and tools.
from make_78d5200c import LEDGER, second  # noqa: E402

import stage  # noqa: E402
from plain_client import Client  # noqa: E402
from test_report import scan  # noqa: E402
from users import PUBLIC_URL, call_api, expect, sign_in, submit, text  # noqa: E402

PARTNER = "zhang-repairs"
WIZARD = ({"f.area": "东城街道", "f.address": "幸福路 1 号", "f.phone": "010-61234567",
           "f.hours": "每天 8:30–17:30", "f.opens": "8:30", "f.closes": "17:30",
           "f.night_phone": "13900001111"},
          {"f.name.0": "东片"},
          {"f.name.0": "阳光苑", "f.first.0": "1", "f.last.0": "4"},
          {"f.take.series.choir": "1"},
          {})


class Kiosk(stage.Kiosk):
    def tap(self, what):
        """Taps `what`. It first wakes an idle screen, and afterwards gives consent if the kiosk
        asks whether outside systems may read the request."""
        if self.settled().screen == "attract":
            super().tap("attract.start")
        tree = super().tap(what)
        return self.tap("sharing.yes") if tree.has("sharing.yes") else tree


class Recording(third.Recording):
    commit = "110ee341"

    def press(self, path, part, typed=()):
        """Also sends the name of the button, because in this release a form can have several."""
        return super().press(path, part, {"part": part, **dict(typed)})

    def open_care_file(self, person):
        self.press(LEDGER + "care/new/" + person, "care.open")
        self.press(LEDGER + "care/kinds/" + person, "begin.1")

    def file(self, phone):
        body = {**self.facts["api_calls"]["order-1"]["body"],
                "contact": {"name": "周", "phone": phone}}
        answer = call_api(self.hub, self.facts["api_key"], "/requests", body)
        return answer["request"]["number"].replace("-", "")

    def move(self, ticket, page, move, **typed):
        submit(self.manager, self.manager.get("/counter/matter/" + ticket + page),
               'value="%s"' % move, typed)

    def pass_on(self, work):
        """Passes a request to a partner organisation, which accepts the job by its link. The
        manager passes another request to the city's platform, and notes that its resident withdraws
        her consent."""
        ticket = self.file(work["phone"])
        self.move(ticket, "/transfer", "transfer", to="job:" + PARTNER, words=work["job_words"])
        link = scan(text(self.manager.get("/counter/job_slip/" + ticket)))
        link = link.removeprefix(PUBLIC_URL.upper())
        phone = Client(self.hub.port)
        phone.follow = lambda page: page
        submit(phone, phone.get(link), 'value="job_accept"', {"move": "job_accept"}, link)
        self.first("SELECT 1 FROM job WHERE ticket = ? AND state = 'accepted'", ticket)
        passed = self.file(work["phone"])
        self.move(passed, "/transfer", "transfer", to="城运平台 (API)", why="0",
                  note=work["job_words"])
        self.move(passed, "", "consent", result="no")
        self.first("SELECT 1 FROM consent WHERE ticket = ?", passed)
        work.update(job=ticket, job_link=link, passed=passed)

    def merge_requests(self, work):
        lead, follower = self.file(work["phone"]), self.file(work["phone"])
        self.move(follower, "/merge", "merge", result=lead)
        self.first("SELECT 1 FROM request WHERE ticket = ? AND merged_into = ?", follower, lead)
        work.update(lead=lead, follower=follower)

    def merge_residents(self, work):
        """Imports three residents. The second is merged into the first as a duplicate, and the
        third is a different person with a matching name."""
        path = pathlib.Path(self.hub.stage.folder, "register.csv")
        path.write_text("姓名,现住址\n" + "".join(
            "%s,纺机新村%s栋1单元%d01室\n" % (name, work["building"], floor)
            for floor, name in enumerate(work["names"], 1)), "utf-8")
        self.hub.ctl("import", str(path), "--station", "demo", "--yes")
        other, gone, kept = self.hub.rows(
            "SELECT id, number FROM resident WHERE station = 'demo' ORDER BY number DESC LIMIT 3")
        merge = LEDGER + "people/merge/%s/" % kept["id"]
        self.press(merge + gone["id"], "people.merge",
                   {"f.name": str(kept["number"]), "f.address": str(kept["number"])})
        self.first("SELECT 1 FROM resident_merged WHERE id = ?", gone["id"])
        self.press(merge + other["id"], "people.apart")
        self.first("SELECT 1 FROM resident_apart WHERE ? IN(person, other)", other["id"])
        work.update(kept=kept["id"], gone=gone["id"])

    def add_building_head(self, work):
        """Adds a building's representative (warden), who links her phone to her account, and
        reports about the resident whom she looks after."""
        self.open_care_file(work["kept"])
        card = submit(self.manager, self.manager.get("/counter/admin/add"), 'name="role"',
                      {"name": work["warden_name"], "role": "warden"})
        pin = re.search(r'id="badge-pin"[^>]*>(\d+)', text(card))[1]
        page = self.manager.get(next(one for one in card.links if "/admin/warden/" in one))
        page = submit(self.manager, page, 'name="place"', {"place": "fangji/" + work["building"]})
        submit(self.manager, page, 'name="place"', {"elder." + work["kept"]: "1"})
        cookies = self.link_phone(card, pin)
        phone = Client(self.hub.port)
        phone.cookies.update(cookies)
        submit(phone, phone.get("/counter/building/report?about=" + work["kept"]), 'name="finding"',
               {"about": work["kept"], "finding": "pills", "when": "later"})
        work.update(warden_cookies=cookies, warden_pin=pin, finding=self.first(
            "SELECT ticket FROM request JOIN warden_report USING(op) WHERE person = ?",
            work["kept"]))

    def erase(self, work):
        ticket = self.file(work["erased_phone"])
        self.hub.ctl("request", ticket, "take", "--by", "sun")
        self.hub.ctl("request", ticket, "done", "--by", "sun", "--note", work["erased_note"])
        person = ("person", work["erased_phone"], "--by", "sun")
        mark, = re.findall(r"^(\w{8})  ", self.hub.ctl(*person), re.M)
        self.hub.ctl(*person, "--erase", mark)
        work.update(erased=ticket)

    def start_station(self, work):
        """Creates a further station with the setup wizard. It signs in as the founder, because only
        a manager of all stations may use the wizard."""
        founder = sign_in(self.hub, *self.facts["founder"])
        page = founder.get("/counter/setup")
        for typed in ({**WIZARD[0], "f.name": work["station_name"]}, *WIZARD[1:]):
            page = submit(founder, page, 'value="next"', {**typed, "move": "next"})
        expect(page, "开通了")
        work.update(station=third.find_content(self.hub, "station", work["station_name"]))

    def hold_drill(self):
        self.press("/counter/alarm_chain", "plan")
        self.first("SELECT 1 FROM drill")
        self.press("/counter/alarm_chain", "off")

    def use_later_features(self, **work):
        for step in (self.pass_on, self.merge_requests, self.merge_residents,
                     self.add_building_head, self.erase, self.start_station):
            step(work)
        self.facts.setdefault("later", []).append(work)
        # The half-filled form is made again, because this release's wizard has discarded
        # everybody's drafts.
        self.stay_signed_in()
        self.first("SELECT 1 FROM form_draft")


def work_on_sqlite(recording, printer):
    recording.hub.ctl("load", recording.hub.content)  # The other station has no care alert yet.
    person, kiosk = third.work_on_sqlite(recording, printer)
    recording.facts["founder"] = second.MemberTest.badge_of(recording.hub.ctl(
        "staff", "add", "--id", "zheng", "--name", "郑主任", "--role", "head"))
    recording.use_later_features(
        phone="13900000011", job_words="灯杆在桥头", building="4", names=("何秀兰", "何秀蓝", "何秀兰"),
        warden_name="吴阿姨", erased_phone="13900000012", erased_note="她女儿来开的门",
        station_name="幸福驿站")
    recording.hold_drill()
    return person, kiosk


def work_on_postgres(recording, kiosk):
    third.work_on_postgres(recording, kiosk)
    recording.use_later_features(
        phone="13900000021", job_words="灯杆在坡下", building="5", names=("罗国栋", "罗国东", "罗国栋"),
        warden_name="冯师傅", erased_phone="13900000022", erased_note="他儿子来开的门",
        station_name="东湖驿站")


if __name__ == "__main__":
    with mock.patch.object(stage, "Kiosk", Kiosk):
        third.record(Recording, work_on_sqlite, work_on_postgres)
