"""Sends markers (unique texts that the test can trace) through the API, as another system would."""

import datetime
import json
import pathlib

from paths import ROOT

SCHEMAS = json.loads(pathlib.Path(ROOT, "src/hub/api/openapi.json").read_text("utf-8"))[
    "components"]["schemas"]
# These JSON fields of an API call are ids, so they cannot take a marker (a unique text that the
# test traces).
IDS = {"station", "kind", "urgency", "salutation"}


class System:
    def __init__(self, station, role, key):
        self.station, self.role, self.key, self.saw = station, role, key, {}

    def call(self, path, body=None):
        status, answer = self.station.call(self.key, path, body)
        assert status < 300 or not body and status in (403, 404), (answer.decode(), path, body)
        for marker in self.station.markers.found_in(answer):
            self.saw.setdefault(marker.text, set()).add("/api/v1" + path)
        return json.loads(answer)

    def type(self, schema):
        """Returns a new marker (a unique text that the test traces) for each free-text field of
        this OpenAPI schema."""
        return {name: self.station.markers.new(name, "the API", is_phone=name == "phone")
                for name, member in schema["properties"].items() if name not in IDS
                and member.get("type") == "string" and not {"enum", "format"} & set(member)}

    def file(self):
        """Files a request whose name, free text and location are markers. Returns its ticket
        number."""
        kinds = self.call("/kinds?station=demo")["kinds"]
        kind = next(kind for kind in kinds if kind["id"] == "fire-risk")
        answers = {}
        for question in kind["questions"]:
            if question["type"] in ("text", "place"):
                text = self.station.markers.new("answers." + question["id"], "the API")
                answers[question["id"]] = text if question["type"] == "text" else {"words": text}
            elif question["required"]:
                answers[question["id"]] = question["options"][-1]["id"]
        schema = SCHEMAS["NewRequest"]
        body = {"station": "demo", "kind": kind["id"], "answers": answers, **self.type(schema),
                "contact": self.type(schema["properties"]["contact"])}
        return self.call("/requests", body)["request"]["number"]

    def write(self):
        """Performs each action that the API allows on a request (take, delay and so on), each on a
        new request and with markers as its texts."""
        until = self.station.stage.clocks.now().replace(microsecond=0) + datetime.timedelta(days=50)
        for move in SCHEMAS["Move"]["properties"]["move"]["enum"]:
            path = "/requests/%s/moves" % self.file()
            if move != "take":
                self.call(path, {"move": "take"})
            self.call(path, {"move": move, **self.type(SCHEMAS["Move"]),
                             **({"until": until.isoformat()} if move == "delay" else {})})

    def read(self):
        page = {"cursor": "", "has_more": True}
        while page["has_more"]:
            page = self.call("/requests?cursor=" + page["cursor"])
        for row in self.station.hub.rows("SELECT ticket FROM request"):
            self.call("/requests/" + row["ticket"])
            self.call("/requests/%s/personal" % row["ticket"])
        for path in ("/stations", "/kinds?station=demo", "/sessions?station=demo"):
            self.call(path)
        return self
