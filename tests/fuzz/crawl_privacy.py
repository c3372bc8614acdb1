"""Decides, apart from the hub's code, who may read what (assets/manual/technicians/privacy.md).

It opens all envelopes, and looks on each page for their names of three characters, their phone
numbers and the texts that the crawler typed. One record that the member may read excuses a text.
"""

import collections
import json
import re

from system.privacy.op_log import OpLog
from system.privacy.waiting import is_for_every_clerk

TYPED = "qzx"
NUMBER_OR_TYPED = re.compile(r"(?<![0-9a-zA-Z])[01]\d\d[ \xa0-]?\d{4}[ \xa0-]?\d{4}(?![0-9a-zA-Z])"
                             "|" + TYPED + r"\d{5}")
NAME = re.compile(r'"name": ?"([一-鿿]{3})"')
WORD = re.compile(r"[一-鿿]{3,}")


class Privacy:
    def __init__(self, hub, db):
        self.db, self.log, self.last = db, OpLog(hub, None), 0
        # Maps each personal text to the ops whose encrypted envelopes contain it.
        self.holders = collections.defaultdict(list)
        self.public = "".join(row[0] for row in db.execute("SELECT body FROM content"))
        self.allowed = 0
        self.catch_up()

    def rows(self, sql, *values):
        return self.db.execute(sql, values).fetchall()

    def first(self, sql, *values):
        rows = self.rows(sql, *values)
        return rows[0] if rows else None

    def catch_up(self):
        for op in self.db.execute(
                "SELECT n, lower(hex(id)) AS id, kind, ticket, body, helper, box FROM envelope"
                " JOIN op ON op = n WHERE op > ? AND box IS NOT NULL ORDER BY op", (self.last,)):
            self.last, plain = op["n"], self.log.unseal(op["box"]).decode(errors="replace")
            for text in {*NAME.findall(plain), *NUMBER_OR_TYPED.findall(plain)}:
                self.holders[text].append(op)

    def read_content(self, kind, name, key):
        row = self.first("SELECT body FROM content WHERE id = ? AND kind LIKE ?", name, kind)
        return row and json.loads(row[0]).get(key)

    def has_sensor_alarm(self, person):
        return self.first("SELECT 1 FROM sensor_alarm JOIN alarm a ON a.id = alarm"
                          " JOIN sensor_device d ON d.id = device"
                          " WHERE person = ? AND closed_at = 0", person)

    def is_in_danger(self, person, path):
        """Returns whether the resident may be the subject of an emergency or an alert, so that any
        community worker of the station may have to go to the door."""
        response = self.first("SELECT body ->> 'word' FROM op WHERE kind = 'respond'"
                              " AND code = 'accepted' ORDER BY n DESC")
        if response and response[0] and re.search(r"/ledger(/response|$)", path):
            return True
        # An alert can come from a watched curtain, a daily call or a sensor. Having any of these
        # counts here, whether or not an alert is due.
        return bool(self.first(
            "SELECT 1 FROM care_entry WHERE person = ?1 AND way <> 'visit' UNION ALL"
            " SELECT 1 FROM care_silence WHERE person = ?1 UNION ALL"
            " SELECT 1 FROM op WHERE kind = 'care_begin' AND body ->> 'person' = ?1"
            " AND body ->> 'care' NOT LIKE '%visit'", person))

    def has_task(self, member, person):
        """Returns whether this colleague may have a task that shows the person's name and phone
        numbers."""
        name = member["id"]
        return (self.is_on_rota(name) and self.is_in_danger(person, "") or self.first(
            "SELECT 1 FROM care_entry WHERE person = ?1 AND member = ?2 AND result = 'going'"
            " UNION ALL SELECT 1 FROM care_event e JOIN alarm a ON a.id = e.ref"
            " WHERE person = ?1 AND closed_at = 0 AND taken_by = ?2"
            " UNION ALL SELECT 1 FROM warden_report JOIN request USING(op)"
            " WHERE person = ?1 AND is_door = 1 AND owner = ?2", person, name))

    def is_on_rota(self, name):
        return self.first("SELECT 1 FROM content WHERE kind = 'duty' AND body ->> 'member' = ?",
                          name)

    def is_called_to(self, member, person):
        """Returns whether an open alarm about the person lets this colleague see the phone
        numbers."""
        return (member["role"] == "officer" or self.is_on_rota(member["id"])) and self.first(
            "SELECT 1 FROM care_event e JOIN alarm a ON a.id = e.ref"
            " WHERE person = ? AND closed_at = 0", person)

    def may_read_resident(self, member, person, text, path):
        role, name = member["role"], member["id"]
        if role == "warden":
            return self.first("SELECT 1 FROM warden_elder WHERE member = ? AND person = ?",
                              name, person["id"])
        if text.isdigit() and self.has_sensor_alarm(person["id"]):
            return True
        if member["station"] not in ("", person["station"]):
            return role != "greeter" and self.first(
                "SELECT 1 FROM care_move WHERE person = ? AND station = ? AND answered_at = 0",
                person["id"], member["station"])
        if self.has_task(member, person["id"]):
            return True
        if text.isdigit() and self.is_called_to(member, person["id"]):
            return True
        is_own = (self.read_content("estate", person["estate"], "grid") in member["grids"].split()
                  or self.first("SELECT 1 FROM care_file WHERE person = ? AND steward = ?",
                                person["id"], name))
        return role == "head" or role == "officer" and (
            is_own or self.is_in_danger(person["id"], path))

    def may_read_request(self, member, request):
        role, is_own = member["role"], request["owner"] == member["id"]
        is_here = member["station"] in ("", request["station"])
        if role == "head":
            return is_here or is_own
        if self.read_content("request%", request["kind"], "confidential"):
            return is_own and role == "officer"
        return is_own or is_here and (
            role in ("greeter", "officer") and is_for_every_clerk(self.rows, request["ticket"])
            or role == "officer" and request["grid"] in member["grids"].split()
            or self.first("SELECT 1 FROM alarm WHERE ticket = ? AND taken_by = ? AND closed_at = 0",
                          request["ticket"], member["id"]))

    def may_read(self, member, op, text, path):
        body = json.loads(op["body"])
        if request := self.first("SELECT r.*, station FROM request r JOIN kiosk k ON k.id = r.kiosk"
                                 " WHERE ticket = ? OR op = ?", op["ticket"], op["n"]):
            return (member["id"] in (body.get("by"), op["helper"])
                    or self.may_read_request(member, request))
        if person := self.first("SELECT * FROM resident WHERE id = ?",
                                body.get("person") or op["id"]):
            return self.may_read_resident(member, person, text, path)
        if member["id"] in (body.get("by"), op["helper"]):
            return True
        if member["role"] == "warden" or member["station"] not in ("", body.get("station", "demo")):
            return False
        if booking := self.first("SELECT programme FROM booking WHERE ticket = ?", op["ticket"]):
            is_confidential = self.read_content("%", booking[0], "confidential")
            return member["role"] == "head" or not is_confidential
        return member["role"] != "greeter" or not op["kind"].startswith(
            ("offer_", "volunteer", "roster_", "supplement"))

    def find_forbidden(self, name, page):
        """Yields (text, kind of op) for each personal text that the page shows although the staff
        member `name` may not read it."""
        self.catch_up()
        source, member = page.source, self.first("SELECT * FROM member WHERE id = ?", name)
        texts = {re.sub(r"\W", "", text) for text in NUMBER_OR_TYPED.findall(source)}
        texts.update(word[i:i + 3] for word in set(WORD.findall(source))
                     for i in range(len(word) - 2))
        for text in sorted(texts & self.holders.keys()):
            if any(self.may_read(member, op, text, page.path) for op in self.holders[text]):
                self.allowed += 1
            elif text not in self.public:
                yield text, self.holders[text][0]["kind"]
