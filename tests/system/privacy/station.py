"""A hub with one record of every kind, made by playing tests/system/rights/ops.txt."""

import http.client
import json
import os
import pathlib
import re
import shutil
import subprocess

import hall_television
from markers import Markers
from op_log import OpLog
from stage import BIN, PATIENCE_S, ROOT


def copy_content(folder):
    """Copies the example content, and turns on the staff web page. Lending a power bank asks for
    the borrower's details: staff can read those only for an overdue loan, and a power bank is
    overdue within hours. Children's classes get a second question."""
    shutil.copytree(os.path.join(ROOT, "kiosk-config"), folder)
    contact = "    contact: {phone: required, name: none}"
    questions = "    questions: [{id: medicine, kind: text, label: 要按时吃什么药吗？, max: 60}]"
    for pattern, after, line in (("*/station.yaml", "station:", "  counter_page: true"),
                                 ("demo/lendables.yaml", "    group: powr", contact),
                                 ("demo/series.yaml", "    collected: true", questions)):
        for file in pathlib.Path(folder).glob(pattern):
            text = re.sub("(?m)^%s$" % after, after + "\n" + line, file.read_text("utf-8"))
            file.write_text(text, "utf-8")
    return folder


class Station:
    def __init__(self, stage):
        self.stage, self.markers, self.calls, self.subjects = stage, Markers(), 0, {}
        db = os.path.join(stage.folder, "hub1.db")
        made = subprocess.run([os.path.join(BIN, "marked-hub"), db], cwd=ROOT, capture_output=True,
                              text=True, timeout=PATIENCE_S, check=False)
        assert made.returncode == 0, made.stderr
        self.badge, self.pin = made.stdout.split()
        stage.clocks.set(stage.clocks.now().replace(hour=16, minute=21))
        self.content = copy_content(os.path.join(stage.folder, "content"))
        stage.ctl("load", self.content, "--replace", "--db", db)
        self.hub = stage.start_hub(content=self.content, public_url="https://hub.example",
                                   options=["--phones", "on", *hall_television.make_options()])
        self.hub.ctl("sensors", "add", "telecom", "--format", "aep", "--station", "demo")
        self.read_content()

    def read_content(self):
        self.log = OpLog(self.hub, self.markers)
        rows = self.hub.rows("SELECT kind, id, body FROM content")
        # Collects the ids of the content. Ids nested in an object count only if they have a dash,
        # because a single word such as "phone" may also be the name of a field.
        self.content_ids = {row["id"] for row in rows} | set(
            re.findall(r'"id": ?"(\w+-[^"]*)"', "".join(row["body"] for row in rows)))
        self.confidential = {row["id"] for row in rows
                             if json.loads(row["body"]).get("confidential")}

    def hire(self, role, station="demo"):
        return self.hub.ctl("staff", "add", "--id", role + "-" + station, "--name", role,
                            "--role", role, "--station", station)

    def add_key(self, name, rights):
        return re.search(r"yzk_\S+", self.hub.ctl("api", "add", "--name", name, "--station", "demo",
                                                  "--rights", rights))[0]

    def is_confidential(self, name):
        """Returns whether the subject is confidential. `name` is a kind of request, an activity, a
        session or a ticket."""
        if name not in self.subjects:
            rows = self.hub.rows("SELECT kind FROM request WHERE ticket = ?"
                                 " UNION SELECT session FROM booking WHERE ticket = ?", name, name)
            self.subjects[name] = rows[0]["kind"] if rows else name or ""
        return self.subjects[name].partition(".")[0] in self.confidential

    def call(self, key, path, body=None):
        """Calls the API with this key, and returns the HTTP status and the response's bytes."""
        self.calls += 1
        # Time passes, because an API key may make only ten calls a second.
        self.stage.clocks.pass_s(0.1)
        connection = http.client.HTTPConnection("127.0.0.1", self.hub.port, timeout=PATIENCE_S)
        try:
            connection.request(
                "POST" if body else "GET", "/api/v1" + path, body and json.dumps(body),
                {"Authorization": "Bearer " + key, "Content-Type": "application/json",
                 "Idempotency-Key": str(self.calls)})
            answer = connection.getresponse()
            return answer.status, answer.read()
        finally:
            connection.close()
