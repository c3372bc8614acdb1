"""The content and the sensor that the television's tests share."""

import json
import pathlib
import shutil

from plain_client import Client
from stage import ROOT

TODAY = {"from": "2027-01-12", "until": "2027-01-12"}
SENSOR = {"id": "hall-smoke", "name": {"zh": "烟感", "en": "Smoke detector"}, "events": [
    {"id": "smoke", "name": {"zh": "烟感报警", "en": "Smoke alarm"}, "field": "smoke_state",
     "is": "1", "means": "alarm", "fire": True},
    {"id": "pressed", "name": "有人按铃求助", "field": "sos", "is": "1", "means": "alarm"}]}


def make_event(key, name, starts, **more):
    return {"id": key, "name": name, "category": "learn", "where": "一楼活动室", "cost": "免费",
            "line": "欢迎大家来", "repeat": {"every": "day"}, "starts": "%d:00" % starts,
            "ends": "%d:50" % starts, "capacity": 12, "opens_days": 14, "icon": "book",
            **more}


def write_content(folder, **content):
    """Adds a file to a station's folder, with the photos "fair" and "haircut"."""
    for name in "fair", "haircut":
        shutil.copy(pathlib.Path(ROOT, f"assets/demo/look/poster-{name}.png"), folder)
    photos = [{"id": name, "name": "照片", "picture": f"poster-{name}.png"}
              for name in ("fair", "haircut")]
    text = json.dumps({"photos": photos, "sensors": [SENSOR], **content}, ensure_ascii=False)
    pathlib.Path(folder, "television.yaml").write_text(text, "utf-8")


class Detector:
    """A simulated sensor that is mounted in the station itself, and pushes its reports to the
    hub."""

    def __init__(self, hub, station):
        self.hub = hub
        self.path = hub.ctl("sensors", "add", "platform", "--format", "aep").split()[-1]
        hub.ctl("sensors", "attach", "platform", "--device", "d1", "--type", SENSOR["id"],
                "--station", station)

    def report(self, **payload):
        report = {"messageType": "dataReport", "deviceId": "d1", "payload": payload,
                  "timestamp": int(self.hub.stage.clocks.now().timestamp() * 1000)}
        answer = Client(self.hub.port).send("POST", self.path, json.dumps(report),
                                            "application/json")
        assert answer.body == b"ok", answer.body
