#!/usr/bin/env python3
"""Makes 78d5200c.tar.xz: what the third release leaves behind when every feature has been used.

    make_78d5200c.py CHECKOUT

CHECKOUT is as for make_9652cf89.py, with yizhan-preview built too. Only that release's code writes
the data. Run this with PostgreSQL 15, because older servers cannot load the dump of a newer one.
The archive is made once and never again. It holds two folders like the one in 9652cf89.tar.xz:

    78d5200c/             The six weeks and the morning of make_9652cf89.py, and the use of all that
                          formats 12 to 21 added. facts.json also has the keys, links, cookies and
                          accounts that people and other systems hold.
    78d5200c-postgres/    The same hub and kiosk after a move to PostgreSQL and more work there. In
                          the place of hub.db it has hub.dump, which `yizhanctl backup` wrote.
"""

import os
import pathlib
import re
import shutil
import sys
from unittest import mock

sys.dont_write_bytecode = True
CHECKOUT = os.path.abspath(sys.argv[1])
sys.path[1:1] = [os.path.join(CHECKOUT, folder) for folder in (
    "tests/system/e2e", "tests/hub/web", "tests/hub/public/report", "tests/support",
    "assets/package")]

import make_9652cf89 as second  # noqa: E402  It also chooses the checkout's programs.

import postgres_server  # noqa: E402
import sign_update  # noqa: E402
import stage  # noqa: E402
from messaging_server import KINDS  # noqa: E402
from pages import Form  # noqa: E402
from plain_client import Client  # noqa: E402
from printer import Printer  # noqa: E402
from test_drafts import Tab  # noqa: E402
from test_officer import magick  # noqa: E402
from test_report import scan  # noqa: E402
from users import (  # noqa: E402
    HUB_OPTIONS, PUBLIC_URL, call_api, digest, find_content, make_report, publish, push,
    report_by_poster, serve_channels, sign_in, submit, text)

COMMIT = "78d5200c"
LEDGER = "/counter/ledger/"
MANAGER_PHONE, CALLER_PHONE = "13900000001", "13900000002"
TEMPLATES = {"staff_alarm": "SMS_1001", "staff_alarm_call": "TTS_2001", "request_taken": "SMS_1002"}
# The options of yizhanctl channel add, which are named like the attributes of a test account.
CHANNEL_OPTIONS = {"wecom": "url", "aliyun": "url secret key_id sign_name",
                   "tencent": "url secret key_id sign_name app_id voice_app_id"}
OTHER_SENSOR = """sensors:
  - id: water-sensor
    name: {zh: 水浸, en: Water sensor}
    events:
      - {id: battery, name: {zh: 电池快没电了, en: Battery low}, field: battery_value, below: 20,
         means: battery}
"""


def make_content(folder, printer):
    """Makes the content to record. Its pictures keep their sizes but are filled with one colour,
    because their details would double the size of the archive."""
    content = second.make_content(folder, printer)
    for picture in pathlib.Path(content).rglob("*.png"):
        magick("mogrify", "-strip", "-fill", "tan", "-colorize", "100", picture)
    pathlib.Path(content, "riverside", "sensors.yaml").write_text(OTHER_SENSOR, "utf-8")
    return content


def live_weeks(folder, content, commit):
    """Simulates the same six weeks of history as make_9652cf89.py. Three headers that the
    simulation's C source includes have moved in this release, so the include path is extended."""
    moved = pathlib.Path(folder, "moved", "mechanisms")
    moved.mkdir(parents=True)
    (moved / "unpublished.h").symlink_to(CHECKOUT + "/src/features/publishing/unpublished.h")
    with mock.patch.dict(os.environ,
                         CPATH=f"{moved.parent}:{CHECKOUT}/src/lib:{CHECKOUT}/tests/system"):
        second.live_weeks(folder, content, f"make_{commit}.c.in")


def draw(colour, kind):
    return magick("convert", "-size", "640x480", "xc:" + colour, "-strip", kind + ":-")


def tile(replaced):
    """Returns the form values that put a new tile on the residents' home screen in place of the
    tile `replaced`, because that screen is full."""
    return {"homes.resident": "1", "homes.resident.place": "instead." + replaced}


class Recording:
    commit = COMMIT

    def __init__(self, hub, server):
        self.hub, self.server, self.clocks = hub, server, hub.stage.clocks
        self.facts = {"commit": self.commit, "photos": {}, "api_calls": {}}
        self.facts["manager"] = second.MemberTest.badge_of(hub.ctl(
            "staff", "add", "--id", "sun", "--name", "孙站长", "--role", "head", "--station", "demo",
            "--phone", MANAGER_PHONE))
        self.pass_time(0)

    def pass_time(self, seconds):
        self.clocks.pass_s(seconds)
        for account in self.server.accounts.values():
            # The mock server's record of send attempts is cleared, because its rate limits count
            # real seconds.
            account.tries.clear()
        self.hub.enrol()  # This wakes the hub, which then sees the new time.
        self.manager = sign_in(self.hub, *self.facts["manager"])

    def first(self, sql, *values):
        """Waits for a row, and returns its first column."""
        rows = stage.wait_until(lambda: self.hub.rows(sql, *values), sql)
        return next(iter(rows[0].values()))

    def press(self, path, part, typed=()):
        return submit(self.manager, self.manager.get(path), 'value="%s"' % part, typed)

    def add_channels(self):
        self.facts.update(channels={}, templates=TEMPLATES, manager_phone=MANAGER_PHONE)
        for kind in KINDS:
            account = self.server.add(kind)
            names = CHANNEL_OPTIONS.get(kind, "url secret").split()
            options = [word for name in names
                       for word in ("--" + name.replace("_", "-"), getattr(account, name))]
            if "key_id" in names:
                options += ["--call-url", account.url, "--templates",
                            ",".join(map("=".join, TEMPLATES.items()))]
            if kind != "webhook":
                options += ["--station", "riverside" if kind == "tencent" else "demo"]
            self.hub.ctl("channel", "add", "--id", kind, "--kind", kind, *options)
            self.facts["channels"][kind] = {name: getattr(account, name)
                                            for name in (*names, "path", "token")}

    def import_residents(self):
        path = pathlib.Path(self.hub.stage.folder, "register.csv")
        path.write_text("姓名,现住址\n周桂芳,纺机新村3栋2单元501室\n", "utf-8")
        self.hub.ctl("import", str(path), "--station", "demo", "--yes")
        self.resident = self.first("SELECT subject FROM import_row")
        self.open_care_file(self.resident)

    def open_care_file(self, person):
        submit(self.manager, self.manager.get("/counter/care_files"), "p." + person,
               {"p." + person: "1", "to": "sun", "k.weekly-visit": "1"})

    def attach_sensors(self):
        """Registers sensor platforms and devices. The second station loses its kiosks, so that a
        task raised by its sensor has to wait."""
        hub = self.hub
        self.facts["sources"] = {
            kind: dict(line.split(": ") for line in hub.ctl(
                "sensors", "add", kind, "--format", kind, "--station", "demo").splitlines())
            for kind in ("aep", "onenet", "json")}
        for source, device in (("aep", "smoke-1"), ("aep", "smoke-2"), ("aep", "smoke-3"),
                               ("json", "smoke-4"), ("onenet", "smoke-5")):
            hub.ctl("sensors", "attach", source, "--device", device, "--type", "smoke-detector",
                    "--station", "demo")
        hub.ctl("sensors", "attach", "aep", "--device", "water-1", "--type", "water-sensor",
                "--station", "riverside")
        self.push("door-1")
        page = self.manager.get(LEDGER + "sensors/strays")
        for part in ("/strays/", "door-sensor"):
            page = self.manager.get(next(link for link in page.links if part in link))
        pick = next(link for link in page.links if "/pick" in link)
        self.press(pick.replace("/pick", "/person/" + self.resident), "sensor.attach")
        self.push("door-1", door_state=1, battery_value=5)
        self.push("stray-1")
        for kiosk in hub.rows("SELECT id FROM kiosk WHERE station = 'riverside'"):
            hub.ctl("retire", kiosk["id"])
        self.push("water-1", battery_value=5)

    def push(self, device, **payload):
        report = make_report(self.hub, device, **payload)
        answer = push(self.hub, self.facts["sources"]["aep"]["path"], report)
        assert answer in ("ok", "not attached"), answer
        return report

    def let_a_day_pass(self):
        """Stops the hub for three hours, and then lets a day pass in which a door sensor and a
        kiosk send nothing."""
        kiosk = self.hub.stage.start_kiosk(content=self.hub.content)
        self.first("SELECT 1 FROM meta WHERE key LIKE 'vitals%'")
        kiosk.stop()
        self.hub.stop()
        self.clocks.pass_s(3 * 3600 + 600)
        self.hub.start()
        self.first("SELECT 1 FROM sensor_gap")
        self.pass_time(24 * 3600 + 600)
        self.first("SELECT 1 FROM care_silence")
        self.pass_time(310)
        self.first("SELECT 1 FROM kiosk_trouble")

    def answer_an_alarm(self, device):
        """Raises a sensor's alarm. It is taken by the link in the chat robot's message, and closed
        on the staff web page."""
        robot = self.server.accounts[self.facts["channels"]["wecom"]["path"]]
        self.facts["alarm_report"] = self.push(device, smoke_state=1)
        alarm = self.first("SELECT alarm FROM sensor_alarm ORDER BY at DESC")
        post, = robot.wait_for(1, lambda message: alarm in message.text.lower())
        link = self.facts["alarm_link"] = re.search(r"/A/\S+", post.text)[0]
        self.first("SELECT 1 FROM notification WHERE ref = ? AND way = 'text' AND state = 'sent'",
                   alarm)
        Client(self.hub.port).send("POST", link, "member=sun")
        page = self.press(LEDGER + "alarm/one/" + alarm, "alarm.confirm")
        link = re.search(r'href="([^"]*)"[^>]* data-part="alarm.settled"', text(page))[1]
        self.press(link, "alarm.end")
        self.first("SELECT 1 FROM alarm WHERE id = ? AND closed_at > 0", alarm)

    def add_api_keys(self):
        def add(name):
            return self.hub.ctl("api", "add", "--name", name, "--station", "demo", "--rights",
                                "read,personal,file,move,sessions,figures").strip()
        self.facts["revoked_api_key"] = add("旧平台")
        self.hub.ctl("api", "revoke", self.first("SELECT id FROM api_key"))
        self.facts["api_key"] = add("城运平台")

    def file_by_api(self, once):
        body = {"station": "demo", "kind": "street-light",
                "answers": {"what": "out", "place": {"road": "river-road", "landmark": "swap"}},
                "contact": {"name": "周", "phone": CALLER_PHONE}}
        answer = call_api(self.hub, self.facts["api_key"], "/requests", body, once)
        self.facts["api_calls"][once] = {"body": body, "number": answer["request"]["number"]}

    def make_posters(self):
        for fact in "revoked_poster", "poster":
            self.press(LEDGER + "posters/new/road/river-road", "at.swap")
            poster = self.first("SELECT id FROM poster WHERE revoked_at = 0")
            link = scan(text(self.manager.get(LEDGER + "posters/sheet/" + poster)))
            self.facts[fact] = link.removeprefix(PUBLIC_URL.upper())
            if fact == "revoked_poster":
                self.press(LEDGER + "posters/one/%s/revoke" % poster, "revoke")

    def settle_with_photos(self):
        """Files and closes a request with photos: the resident sends one, and the manager writes a
        note and a reply, and adds a photo of the result."""
        link = report_by_poster(self.hub, self.facts["poster"], {"photo": draw("gray", "jpeg")})
        ticket = second.ticket_of(link)
        matter = "/counter/matter/" + ticket
        self.hub.ctl("request", ticket, "take", "--by", "sun")
        self.facts.update(note="路面下有管线", reply="明天来补")
        for move, words in ("request_note", self.facts["note"]), ("reply", self.facts["reply"]):
            submit(self.manager, self.manager.get(matter), 'value="request_note"',
                   {"move": move, "text": words})
        done = next(link for link in self.manager.get(matter).links if "done" in link)
        submit(self.manager, self.manager.get(done), 'name="photo"',
               {"note": "填好了", "photo": draw("green", "jpeg"), "photos_shown": "1"},
               "/counter/photos/matter/" + ticket)
        photos = re.findall(r'src="(/counter/photo/[^"]*)"', text(self.manager.get(matter)))
        assert len(photos) == 2, photos
        self.facts["photos"][link] = {path: digest(self.manager.get(path)) for path in photos}

    def correct_and_look(self):
        ticket = self.first("SELECT ticket FROM booking WHERE state = 'checked_in' AND kiosk LIKE"
                            " 'demo-%' ORDER BY op DESC")
        submit(self.manager, self.manager.get(LEDGER + "corrections/check_in/one/" + ticket),
               'name="part"')
        ticket = self.first("SELECT ticket FROM loan WHERE station = 'demo' AND returned_at IS NULL"
                            " AND is_lost = 0 ORDER BY due_at")
        submit(self.manager, self.manager.get(LEDGER + "loans/" + ticket), 'name="part"')

    def create(self, kind, typed, page=None):
        page = page or self.manager.get("/counter/content/%s/new" % kind)
        publish(self.manager, page, {"f." + name: value for name, value in typed.items()})
        return find_content(self.hub, kind, typed["name"])

    def make_web_content(self):
        activity = {"line": "一对一，教到会为止", "repeat.weekdays.fri": "1", "starts": "15:00",
                    "ends": "16:30", "by_phone": "1"}
        made = self.facts["web_made"] = {
            "series": self.create("series", {**activity, "name": "手机课堂", **tile("fair")}),
            "request": self.create("request", {
                "name": "借轮椅", "line": "送到家门口", "fields.0.label": "用多久？",
                "fields.0.options.0.name": "一天", "fields.0.options.1.name": "一周",
                **tile("haircut")})}
        page = submit(self.manager, self.manager.get("/counter/content/page/new"), 'id="editor"',
                      {"picture_file": draw("navy", "png")}, "/counter/picture")
        made["page"] = self.create("page", {
            "name": "办卡", "sections.0.heading": "谁能办", "sections.0.body": "都能办",
            "picture_zh": "一张蓝色的卡", **tile("community")}, page)
        picture = "/counter/picture/" + self.first("SELECT hash FROM uploaded_picture")
        self.facts["picture"] = [picture, digest(self.manager.get(picture))]
        retired = self.create("series", {**activity, "name": "剪纸班"})
        page = submit(self.manager, self.manager.get("/counter/content/series/retire/" + retired),
                      "/retire/")
        submit(self.manager, page, 'data-part="publish"')

    def use_kiosk(self, kiosk):
        """Records a search without results, remote help, and an update that is never installed."""
        kiosk.tap("home.search")
        for letter in "qqvvqq":
            kiosk.tap("key." + letter)
        kiosk.end_visit()
        self.hub.ctl("name", self.facts["kiosk"], "大厅")
        self.hub.ctl("remote", self.facts["kiosk"], "print")
        update = pathlib.Path(self.hub.stage.folder, "kiosk.update")
        update.write_bytes(sign_update.pack_update("2", "bookworm-arm64", {"x": b"no package"}))
        self.hub.ctl("update", "add", str(update), "--first", self.facts["kiosk"])

    def link_phone(self, page, pin):
        """Links a phone to a staff account by opening the URL of the QR code on `page` and entering
        the PIN. Returns the phone's cookies."""
        # Unlike a Client, a Form stores both cookies when one response sets two.
        phone = Form(self.hub.url)
        link = re.search(r'data-address="[^"]*(/counter/[^"]*)"', text(page))[1]
        Tab(phone, link).submit('name="pin"', pin=pin)
        cookies = {cookie.name: cookie.value for handler in phone.opener.handlers
                   for cookie in getattr(handler, "cookiejar", ())}
        assert "yizhan_phone" in cookies, cookies
        return cookies

    def stay_signed_in(self):
        """The manager links a phone, and leaves a half-filled form in her browser."""
        page = submit(self.manager, self.manager.get("/counter/link"), 'action="/counter/link"')
        cookies = self.link_phone(page, self.facts["manager"][1])
        submit(self.manager, self.manager.get("/counter/new/request/errand-shop"), "f.a.goods",
               {"f.a.goods.o.salt": "1"}, "/counter/draft")
        self.facts.update(phone_cookies=cookies, browser_cookies=self.manager.cookies)

    def keep(self, name, views, person, kiosk):
        hub, folder = self.hub, self.hub.stage.folder
        hub.ctl("export", hub.content)
        self.facts.update(second.leave_unseen(person, kiosk))
        self.facts.update(ended_at=int(self.clocks.now().timestamp()),
                          rising_s=self.clocks.rising_now(),
                          reports={view: hub.report(view) for view in views})
        database = hub.db if hub.has_journal else dump(hub)
        second.keep(os.path.join(folder, name), [database, hub.db + ".key"], hub, kiosk, self.facts)


def dump(hub):
    """Backs up the hub's PostgreSQL database, and returns the dump's path. pg_dump is told not to
    compress, so that the archive's xz can share what the dump and the SQLite database have in
    common."""
    wrapper = pathlib.Path(hub.stage.folder, "bin", "pg_dump")
    wrapper.parent.mkdir()
    wrapper.write_text('#!/bin/sh\nexec %s --compress=0 "$@"\n' % shutil.which("pg_dump"))
    wrapper.chmod(0o755)
    with mock.patch.dict(os.environ, PATH=f"{wrapper.parent}:{os.environ['PATH']}"):
        hub.ctl("backup", "hub.dump")
    return os.path.join(hub.stage.folder, "hub.dump")


def work_on_sqlite(recording, printer):
    recording.add_channels()
    recording.import_residents()
    recording.attach_sensors()
    recording.let_a_day_pass()
    recording.add_api_keys()
    recording.file_by_api("order-1")
    recording.make_posters()
    recording.settle_with_photos()
    recording.correct_and_look()
    on = recording.hub.stage
    updates = pathlib.Path(on.folder, "updates")
    updates.mkdir()
    (updates / "platform").write_text("bookworm-arm64")
    person, kiosk, facts = second.live_morning(on, recording.hub, printer,
                                               ["--updates", str(updates)])
    recording.facts.update(facts)
    recording.make_web_content()
    recording.use_kiosk(kiosk)
    recording.answer_an_alarm("smoke-1")
    recording.stay_signed_in()
    return person, kiosk


def work_on_postgres(recording, kiosk):
    recording.hub.start()
    kiosk.start().wait_handed_over()
    recording.pass_time(120)
    recording.facts["slip"] = second.book(kiosk)
    recording.file_by_api("order-2")
    recording.settle_with_photos()
    publish(recording.manager, recording.manager.get(
        "/counter/content/series/edit/" + recording.facts["web_made"]["series"]),
        {"f.ends": "17:00"})
    recording.answer_an_alarm("smoke-2")
    recording.stay_signed_in()


def record(recording_class=Recording, on_sqlite=work_on_sqlite, on_postgres=work_on_postgres):
    commit = recording_class.commit
    with stage.Stage(second.MORNING) as on, Printer() as printer, \
            serve_channels(on.clocks) as server:
        content = make_content(on.folder, printer)
        live_weeks(on.folder, content, commit)
        hub = stage.Hub(on, content=content, options=HUB_OPTIONS)
        on.hubs.append(hub)
        recording = recording_class(hub.start(), server)
        person, kiosk = on_sqlite(recording, printer)
        views = second.list_views(hub)
        recording.keep(commit, views, person, kiosk)
        postgres = postgres_server.Server()
        try:
            hub.ctl("migrate", "--to", postgres_server.create_database(postgres.url))
            on_postgres(recording, kiosk)
            recording.keep(commit + "-postgres", views, person, kiosk)
        finally:
            postgres.close()
        second.pack(on.folder, commit, commit + "-postgres")


if __name__ == "__main__":
    record()
