"""Three stations that differ from the example in names, ids, hours and size. The real wizard makes
them from these answers, so they follow every change of the programmes.

    own = stations.start(self.stage, stations.REST_STOP)
    kiosk = own.start_kiosk()
    page = own.client.get("/counter/content")

`python3 stations.py KIND FOLDER` writes one of them as content files.
"""

import dataclasses
import datetime
import os
import pathlib
import re
import sys

import database
from clocks import BEIJING, MORNING
from plain_client import Client
from stage import Hub, Stage

TESTS = pathlib.Path(__file__).resolve().parents[2]
WEEKDAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")


@dataclasses.dataclass(frozen=True)
class Answers:
    """The answers to the setup wizard. Each step lists the fields that the manager changes, without
    the prefix "f.". None unticks a box."""

    kind: str
    station: dict
    hours: dict
    programmes: dict
    staffed: dict  # the staffed hours that result, by weekday
    day_off: int  # A day of January 2027 on which the station is not staffed.

    @property
    def moments(self):
        def at(day, hour):
            return datetime.datetime(2027, 1, day, hour, tzinfo=BEIJING)
        return {"staffed": at(13, 11), "day off": at(self.day_off, 11), "night": at(17, 23)}

    def is_staffed(self, moment):
        hour = moment.hour + moment.minute / 60
        return any(begins <= hour <= ends
                   for begins, ends in self.staffed.get(WEEKDAYS[moment.weekday()], ()))


CENTRE = Answers(
    "centre",
    {"name": "北区社区驿站", "area": "新华街道北区社区", "address": "建设路 66 号",
     "phone": "0751-8123456", "estates": "北苑小区 12 栋\n建设新村 6 栋",
     "streets": "建设路：新华路口、菜市场\n新华路：小学门口、公交站"},
    {"wed.staffed": "9:00-12:00 14:00-17:00", "night": "yes", "night_phone": "13900001111"},
    {"services.law-advice.days": "tue", "services.law-advice.hours": "9:00-12:00",
     "services.law-advice.where": "西厢调解室", "series.micro-class.days": "fri",
     "series.micro-class.hours": "15:00-16:00", "series.micro-class.where": "榕树厅"},
    {**dict.fromkeys(WEEKDAYS[:5], [(8.5, 17.5)]), "wed": [(9, 12), (14, 17)]}, day_off=16)
REST_STOP = Answers(
    "rest-stop",
    {"name": "桥头驿站", "area": "惠民街道", "address": "武江北路 20 号", "phone": "13900002222",
     "estates": "桥头小区 8 栋\n江畔花园 5 栋",
     "streets": "武江北路：惠民路口、大桥北头\n惠民路：农贸市场、公交站"},
    {"tue.staffed": "", "thu.staffed": ""},
    {"take.requests.flood": None},
    dict.fromkeys(("mon", "wed", "fri"), [(10, 14)]), day_off=14)
POINT = Answers(
    "point",
    {"name": "河西服务点", "area": "西河镇河西村", "address": "村委会东侧", "phone": "13900003333"},
    {"mon.staffed": "", "fri.staffed": "", "sat.open": "8:00-18:00", "sat.staffed": "14:00-17:00"},
    {"take.lendables.umbrellas": None},
    {"wed": [(9, 12)], "sat": [(14, 17)]}, day_off=14)
ALL = (CENTRE, REST_STOP, POINT)


def answer_wizard(client, answers):
    """Fills in the setup wizard, and returns the new station's id. The client must be signed in as
    a manager of all stations."""
    page = client.get("/counter/setup")
    for step in ({"kind": answers.kind, **answers.station}, answers.hours, answers.programmes):
        form, = (form for form in page.forms if ("move", "next") in form.buttons)
        values = {**form.shown, **{"f." + name: text for name, text in step.items()}}
        page = client.submit(form, {"move": "next", **{name: text for name, text in values.items()
                                                       if text is not None}})
    found = re.search(r"/admin/enrol\?station=(\w+)", page.body.decode())
    assert found, page.body.decode()
    return found[1]


@dataclasses.dataclass
class Station:
    hub: Hub
    manager: str  # The output of yizhanctl when it added the manager, for Client.sign_in.
    client: Client = None
    id: str = None

    @property
    def badge(self):
        return re.search(r"YZB-\S+", self.manager)[0]

    @property
    def pin(self):
        return re.search(r"^ +(\d{6})$", self.manager, re.MULTILINE)[1]

    def start_kiosk(self, **options):
        kiosk = self.hub.stage.start_kiosk(hub=self.hub, station=self.id, content=self.hub.content,
                                           **options)
        kiosk.wait(lambda tree: tree.ids("menu."), "the home screen")
        return kiosk

    def export(self, folder=None):
        folder = folder or os.path.join(self.hub.stage.folder, "exported-" + self.id)
        self.hub.ctl("export", folder)
        return folder


def start_empty_hub(stage):
    """Returns a Station that has only a hub and its first manager."""
    empty = os.path.join(stage.folder, "empty")
    os.makedirs(empty, exist_ok=True)
    hub = Hub(stage, "hub%d" % (len(stage.hubs) + 1), content=empty, counter=True)
    stage.hubs.append(hub)
    database.choose_engine(hub.db)
    manager = hub.ctl("setup", "--name", "刘阿姨", "--address", hub.url)
    return Station(hub.start(), manager)


def start(stage, answers):
    """Starts the station on a hub of its own. Its client is signed in as the manager."""
    own = start_empty_hub(stage)
    own.client = Client(own.hub.port)
    own.client.sign_in(own.manager)
    own.id = answer_wizard(own.client, answers)
    return own


if __name__ == "__main__":
    with Stage(MORNING) as main_stage:
        chosen = {one.kind: one for one in ALL}[sys.argv[1]]
        start(main_stage, chosen).export(os.path.abspath(sys.argv[2]))
