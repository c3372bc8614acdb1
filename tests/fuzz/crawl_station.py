"""Prepares the station that is crawled: the demo's history, plus some records that the demo
lacks."""

import datetime
import json
import os
import pathlib
import re
import shutil

import sample
from clocks import MORNING
from crawl_client import Member
from plain_client import register, widen_content
from stage import Hub, Stage

LEDGER = "/counter/ledger/"
STAFF = {"crawl-greeter": "--role greeter --station demo",
         "crawl-officer": "--role officer --station demo --grids g1",
         "crawl-colleague": "--role officer --station demo --grids g2",
         "crawl-head": "--role head --station demo",
         "crawl-neighbour": "--role head --station riverside",
         "crawl-chief": "--role head --all-stations"}
# The housing estate of each community worker, who has three elders in its building 3.
ESTATES = {"crawl-officer": ("fangji", "纺机新村"), "crawl-colleague": ("wutong-2", "梧桐里二区")}
ELDERS = ("臧佩瑶", "郗蕙芷", "訾韫珂", "逄淑珩", "乜婉琮", "亓素璇")
# Every crawl sets the hub's clock to this time or later, however long the preparation took.
PREPARED = MORNING + datetime.timedelta(minutes=15)


def make_hub(stage):
    stage.hubs.append(Hub(stage, content=os.path.join(stage.folder, "content"),
                          public_url="https://hub.example", options=["--phones", "on"]))
    return stage.hubs[-1]


class Preparation:
    def __init__(self, hub, residents):
        self.hub, self.logins, self.pages = hub, {}, []
        sample.write_content(sample.SOURCE, hub.content).check_returncode()
        widen_content(hub.content)
        neighbour = pathlib.Path(hub.content, "riverside/station.yaml")
        neighbour.write_text(re.sub("(?m)^station:$", "station:\n  counter_page: true",
                                    neighbour.read_text("utf-8")), "utf-8")
        # The clock is fixed, because the demo's generated history depends on the minute at which it
        # ends.
        hub.stage.clocks.set(MORNING)
        sample.make_history(hub.db, hub.content).check_returncode()
        self.import_table(register(residents))
        for (name, options), surname in zip(STAFF.items(), "李赵孙郑冯韩", strict=True):
            said = hub.ctl("staff", "add", "--id", name, "--name", surname + "姐", *options.split())
            self.logins[name] = {"fields": {"badge": re.search(r"YZB-\S+", said)[0],
                                            "pin": re.search(r"(?m)^\s+(\d{6})$", said)[1]}}
        self.source = hub.ctl("sensors", "add", "aep", "--format", "aep", "--station",
                              "demo").split()[-1]
        hub.start()
        self.members = {name: Member(hub.port, name, self.logins[name]) for name in STAFF}
        self.head = self.members["crawl-head"]
        for member in self.members.values():
            member.open("/counter")

    def import_table(self, table):
        path = pathlib.Path(self.hub.stage.folder, "register.csv")
        path.write_bytes(table)
        self.hub.ctl("import", str(path), "--station", "demo", "--yes", "--take", "all")

    def press(self, member, path, part, typed=()):
        return member.press(member.open(LEDGER + path), "part", part, typed)

    def enrol_kiosk(self):
        """Enrols a kiosk, because staff can file requests only at a station that has one. The kiosk
        need not run."""
        self.head.send("POST", "/v1/enroll", json.dumps({
            "v": 1, "secret": self.hub.enrol().split(".")[1],
            "key": os.urandom(32).hex(),
            "nonce": os.urandom(16).hex()}), "application/json")

    def add_elders(self, n, officer):
        rows = ["%s,%s3栋2单元%d01室,1370000%d%d01,女,1940-01-10,独居,女儿,1370000%d%d02"
                % (name, ESTATES[officer.name][1], i + 1, n, i, n, i)
                for i, name in enumerate(ELDERS[n::2])]
        self.import_table("\n".join(
            ["姓名,现住址,手机号码,性别,出生日期,困难类别,紧急联系人,联系人电话", *rows]).encode())
        elders = [row["id"] for row in self.hub.rows(
            "SELECT id FROM resident ORDER BY number DESC LIMIT 3")]
        for elder in elders:
            self.press(officer, "care/new/" + elder, "care.open")
            self.press(officer, "care/kinds/" + elder, "begin.1")
        return elders

    def raise_smoke_alarm(self, officer, elder):
        def push(has_smoke):
            officer.send("POST", self.source, json.dumps({
                "deviceId": "860%d" % len(self.pages), "payload": {"smoke_state": has_smoke},
                "timestamp": int(self.hub.stage.clocks.now().timestamp() * 1000)}))
        push(0)
        page = self.head.open(LEDGER + "sensors/strays")
        for part in ("/strays/", "smoke-detector"):
            page = self.head.open(next(link for link in page.offered if part in link))
        pick = next(link for link in page.offered if "/pick" in link)
        self.head.press(self.head.open(pick.replace("/pick", "/person/" + elder)), "part",
                        "sensor.attach")
        push(1)
        return self.hub.rows("SELECT alarm FROM sensor_alarm JOIN sensor_device d ON d.id = device"
                             " WHERE person = ?", elder)[0]["alarm"]

    def add_warden(self, called, estate, elder):
        head = self.head
        form = head.open("/counter/admin/add").find_form("role")
        page = head.submit(form, {**form.shown, "role": "warden", "name": called})
        name = page.path.partition("?")[0].rpartition("/")[2]
        fields = {"pin": re.search(r'id="badge-pin"[^>]*>(\d+)', page.markup)[1]}
        self.logins[name] = {"fields": fields}
        warden = Member(self.hub.port, name, self.logins[name])
        link = re.search(r'data-address="[^"]*?(/counter/[^"]+)"', page.markup)[1]
        warden.fill(warden.get(link), "pin", **fields)
        for ticks in ({}, {"elder." + elder: "on"}):
            form = head.open("/counter/admin/warden/" + name).find_form("place")
            head.submit(form, {**form.shown, "place": estate + "/3", **ticks})
        warden.press(warden.open("/counter/building/report"), "about", elder, {"words": "药吃完了"})

    def add_records(self, n, officer):
        self.enrol_kiosk()
        silent, alarmed, moving = self.add_elders(n, officer)
        self.press(officer, "care/enter/" + silent, "result.no_answer")
        self.pages.append(self.press(officer, "care/enter/" + silent, "care.raise").path)
        self.pages.append(LEDGER + "alarm/one/" + self.raise_smoke_alarm(officer, alarmed))
        self.press(officer, "moves/ask/" + moving, "move.send",
                   {"f.estate": "linhe-yard", "f.address": "2栋女儿家", "f.consent": "child"})
        self.add_warden(("周姨", "吴姨")[n], ESTATES[officer.name][0], alarmed)
        self.pages += [LEDGER + "moves/in/" + moving, "/counter/resident/" + silent]

    def check(self):
        for table in ("care_move", "sensor_alarm", "warden_elder", "warden_report", "import_run",
                      "kiosk WHERE state = 'active'", "care_event WHERE kind = 'whistle'"):
            if len(self.hub.rows("SELECT 1 FROM " + table)) < 2:
                raise AssertionError("the station lacks two rows of " + table)


def prepare(folder, residents):
    """Writes the hub's files into the folder. crawl.json has the logins, and the pages of the
    first officer's records, with which every crawl begins."""
    with Stage(MORNING) as stage:
        made = Preparation(make_hub(stage), residents)
        for n, officer in enumerate(ESTATES):
            made.add_records(n, made.members[officer])
        made.check()
        if made.hub.stop() != 0:
            raise AssertionError("the hub failed:\n" + stage.tail(made.hub.log))
        shutil.copytree(stage.folder, folder, dirs_exist_ok=True,
                        ignore=shutil.ignore_patterns("*.clocks", "*.log", "*.reserve"))
    pathlib.Path(folder, "crawl.json").write_text(json.dumps(
        {"logins": made.logins, "pages": made.pages[:len(made.pages) // 2]}), "utf-8")


def start_copy(stage, folder):
    """Starts a hub from a copy of the prepared folder. Returns the hub, a client for each staff
    member, and the pages to begin crawling at."""
    shutil.copytree(folder, stage.folder, dirs_exist_ok=True)
    kept = json.loads(pathlib.Path(folder, "crawl.json").read_text("utf-8"))
    hub = make_hub(stage).start()
    return hub, [Member(hub.port, *one) for one in kept["logins"].items()], kept["pages"]
