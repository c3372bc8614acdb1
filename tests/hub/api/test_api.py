"""Tests the API of a real hub: its responses fit the OpenAPI file, and the example client program
settles a request."""

import copy
import http.client
import json
import os
import pathlib
import sqlite3
import subprocess
import sys
import time
import urllib.parse
import uuid

import ending
from paths import BIN
from stage import PATIENCE_S, StageTest, end, free_port, spawn, wait_until
from database import on_sqlite
from plain_client import Client
from sealed import find_in_clear

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
EXAMPLE = str(ROOT / "assets/examples/city_platform.py")
ALL_RIGHTS = "read,personal,file,move,sessions,figures"
A_LAMP = {"station": "demo", "kind": "street-light",
          "answers": {"what": "out", "place": {"road": "river-road", "landmark": "swap"}}}


def forbid_other_members(schema):
    """Changes the JSON schema so that it forbids undescribed members. Clients must accept new
    members, but the test must notice any that is not described."""
    if isinstance(schema, dict):
        if schema.get("type") == "object" and "properties" in schema:
            schema.setdefault("additionalProperties", False)
        for part in schema.values():
            forbid_other_members(part)


def validate(description, calls):
    done = subprocess.run(["perl", HERE / "validate.pl"], timeout=PATIENCE_S, check=True,
                          input=json.dumps({"description": description, "calls": calls}),
                          stdout=subprocess.PIPE, encoding="utf-8")
    return done.stdout.splitlines()


def answer_question(question, station):
    """Makes a valid answer from nothing but the API's description of the question."""
    kind, estate = question["type"], station["estates"][0]
    if kind == "place":
        run = estate["buildings"][0]
        has_door = question["place"] == "door" and run["floors"] * run["rooms"] > 1
        return {"estate": estate["id"], "building": run["first"],
                **({"unit": 1, "room": 101} if has_door else {})}
    if kind in ("choice", "choices"):
        ids = [".".join([option["id"], *(detail["id"] for detail in option["details"][:1])])
               for option in question["options"]]
        return ids[0] if kind == "choice" else ids[:question.get("min", 1)]
    if kind in ("date", "halfdays"):
        return question["offered"][-1] if kind == "date" else question["offered"][-2:]
    return question["max"] if kind == "number" else "字" * question["max"]


def fill_in(kind, station):
    answers, chosen = {}, set()
    for question in kind["questions"]:
        if (question.get("asked_unless") in chosen
                or question.get("asked_if", "") not in chosen | {""}):
            continue
        answer = answers[question["id"]] = answer_question(question, station)
        if "options" in question:
            chosen |= {f"{question['id']}.{one.split('.')[0]}"
                       for one in ([answer] if isinstance(answer, str) else answer)}
    contact = {part: value for part, value in (("name", "周"), ("phone", "13800001234"))
               if kind["contact"][part] != "none" and kind["contact"]["phone"] == "required"}
    return {"station": station["id"], "kind": kind["id"], "answers": answers, "contact": contact}


def read_order(path):
    wait_until(path.exists, "the order that staff passed on")
    return json.loads(path.read_bytes())


def list_notes(request):
    """Returns the notes in the request's history, with True in place of each note that is
    withheld."""
    notes = (step.get("note", step.get("note_is_personal")) for step in request["history"])
    return [note for note in notes if note]


class ApiTest(StageTest):
    def begin(self, **options):
        self.hub = self.stage.start_hub(**options)
        self.calls = []
        self.key = self.add_key("城运平台", "--station", "demo", "--rights", ALL_RIGHTS)
        self.kiosk = os.path.join(self.stage.folder, "kiosk")
        os.mkdir(self.kiosk)

    def tearDown(self):
        self.assertEqual(self.hub.stop(), 0)
        self.assertNotIn(self.key[-64:], pathlib.Path(self.hub.log).read_text(encoding="utf-8"))

    def add_key(self, name, *options):
        return self.hub.ctl("api", "add", "--name", name, *options).strip()

    def visit(self, count):
        """Enrols a simulated kiosk, which files one request of each of its first `count` kinds.
        Returns their ticket numbers."""
        return subprocess.run(
            [os.path.join(BIN, "counter-visitor"), self.kiosk, str(self.hub.port), self.hub.enrol(),
             str(count), "灯不亮"], check=True, timeout=PATIENCE_S, stdout=subprocess.PIPE,
            text=True).stdout.split()[::2]

    def send(self, path, body=None, number="", once=None, method=None, **query):
        """Makes one API call and records it for validation. Returns the HTTP status and the parsed
        response."""
        method = method or ("get" if body is None else "post")
        headers = {} if body is None else {"Idempotency-Key": once or str(uuid.uuid4())}
        target = f"/api/v1{path.format(number=number)}?{urllib.parse.urlencode(query)}"
        connection = http.client.HTTPConnection("127.0.0.1", self.hub.port, timeout=PATIENCE_S)
        try:
            connection.request(method.upper(), target, None if body is None else json.dumps(body),
                               {"Authorization": "Bearer " + self.key, **headers})
            reply = connection.getresponse()
            answer = json.load(reply)
        finally:
            connection.close()
        wait = reply.getheader("Retry-After")
        self.calls.append({
            "method": method, "path": path, "status": reply.status, "body": body, "answer": answer,
            "type": reply.getheader("Content-Type"),
            "answer_headers": {"Retry-After": int(wait)} if wait else {},
            "parameters": {"query": query, "header": headers, "path": {"number": number}}})
        return reply.status, answer

    def call(self, expected, *arguments, **options):
        """Makes a call like send, but retries while the hub answers 429 (too many requests), and
        checks the status."""
        deadline = time.monotonic() + PATIENCE_S
        while (got := self.send(*arguments, **options))[0] == 429 and time.monotonic() < deadline:
            time.sleep(0.1)
        self.assertEqual(got[0], expected, (arguments, got[1]))
        return got[1]

    def move(self, expected, number, **body):
        return self.call(expected, "/requests/{number}/moves", body, number)

    def check_answers(self):
        description = self.call(200, "/openapi.json")
        self.assertEqual(description, json.loads((ROOT / "src/hub/api/openapi.json").read_bytes()))
        forbid_other_members(description)
        self.assertEqual(validate(description, self.calls), [])
        return description

    def use_every_operation(self):
        station, = self.call(200, "/stations")["stations"]
        kinds = self.call(200, "/kinds", station="demo")["kinds"]
        self.assertEqual({question["type"] for kind in kinds for question in kind["questions"]},
                         {"choice", "choices", "text", "number", "date", "halfdays", "place"})
        # The request about a lamp is filed last, because the last one is completed below and must
        # count in the figures, which a neighbour's claim would not.
        for kind in sorted(kinds, key=lambda kind: kind["id"] == A_LAMP["kind"]):
            number = self.call(201, "/requests", fill_in(kind, station))["request"]["number"]
            self.call(200, "/requests/{number}/personal", number=number)
        order = {"source": "hotline", "number": "SG1", "deadline": "2027-01-18T17:00:00+08:00"}
        ordered = self.call(201, "/requests", {**A_LAMP, "order": order})
        self.assertEqual(ordered["request"]["order"], order)
        self.move(200, number, move="take", note=None, until=None)
        self.move(200, number, move="delay", note="等配件", until="2027-01-20T17:00:00+08:00")
        self.move(200, number, move="done", note="办好了")
        self.call(200, "/requests/{number}", number=number)
        sessions = self.call(200, "/sessions", station="demo", days=14)["sessions"]
        asked = next(one["questions"] for one in sessions if one["series"] == "half-past-four")
        self.assertEqual([(one["type"], one["personal"]) for one in asked], [("text", True)])
        self.assertEqual(self.call(200, "/figures", station="demo")["figures"]["settled"], 1)
        return kinds, number

    def test_all_answers_fit_the_description(self):
        self.begin(content=str(ROOT / "kiosk-config"))
        self.visit(0)
        kinds, number = self.use_every_operation()
        # An ordinary kind of request that has the same title as the confidential kinds is withheld
        # from the API too.
        self.assertFalse({"appointment", "mediation"} & {kind["id"] for kind in kinds})
        listed = self.call(200, "/requests", limit=100)["requests"]
        self.assertEqual(len(listed), len(kinds) + 1)  # The extra request is the work order.
        self.move(409, number, move="take")
        self.move(413, number, move="done", note="x" * 20000)
        self.call(422, "/requests", {"station": "riverside"})
        self.call(404, "/sessions", station="riverside")
        self.call(400, "/requests", limit=0)
        self.call(410, "/requests", cursor="c1024__0123456789abcdef")
        wait_until(lambda: any(self.send("/figures", station="")[0] == 429 for _ in range(100)),
                   "the limit")
        self.call(405, "/stations", method="delete")
        self.calls = [call for call in self.calls if call["method"] != "delete"]
        self.hub.ctl("api", "revoke", self.key.split("_")[1])
        self.assertEqual(self.call(401, "/stations")["error"]["code"], "revoked_key")

        description = self.check_answers()
        self.assertEqual(
            {(call["path"], call["method"]) for call in self.calls if call["status"] < 300},
            {(path, method) for path, all_of in description["paths"].items() for method in all_of})
        # Check that the validator notices faults, both in the OpenAPI file and in a response.
        wrong = copy.deepcopy(next(call for call in self.calls if call["status"] == 201))
        wrong["answer"]["request"].update(yours=1, colour="red", filed_at="today")
        del description["info"]["version"]
        errors = "\n".join(validate(description, [wrong]))
        self.assertRegex(errors, r"(?s)/info/version.*colour")
        del wrong["answer"]["request"]["colour"]
        self.assertRegex("\n".join(validate(description, [wrong])), r"(?s)filed_at.*yours")

    def test_keys_are_shown_once(self):
        self.begin(tls=True)
        # The API answers on the kiosks' port too, and needs a key there.
        self.assertEqual(self.hub.get("/api/v1/stations")[0], 401)
        key_id = self.key.split("_")[1]
        self.assertRegex(
            self.hub.ctl("api", "list"),
            rf"^{key_id}  城运平台  stations: demo; rights: read personal .*; added 2027.*\n$")
        for options, message in ((["--station", "moon", "--rights", "read"], "no station “moon”"),
                                 (["--all-stations", "--rights", "all"], "expected some of"),
                                 (["--all-stations", "--rights", "move"], "need read too"),
                                 (["--rights", "read"], "either --station or --all-stations")):
            refused = self.hub.ctl("api", "add", "--name", "x", *options, check=False)
            self.assertEqual((refused.returncode != 0, refused.stdout), (True, ""))
            self.assertIn(message, refused.stderr)
        self.assertIn("is revoked", self.hub.ctl("api", "revoke", key_id))
        self.assertIn("; revoked 2027", self.hub.ctl("api", "list"))
        for path in pathlib.Path(self.stage.folder).glob("hub1.db*"):
            self.assertNotIn(self.key[-64:].encode(), path.read_bytes())

    @on_sqlite
    def test_an_answered_write_survives_the_loss_of_the_database(self):
        self.begin()
        self.visit(0)
        backup, old_key = os.path.join(self.stage.folder, "backup.db"), self.key
        self.hub.ctl("backup", backup)
        self.key = self.add_key("城运平台", "--all-stations", "--rights", "read,file")
        self.hub.ctl("api", "revoke", old_key.split("_")[1])
        first = self.call(201, "/requests", A_LAMP, once="first")["request"]
        cursor = self.call(200, "/requests")["cursor"]

        journal, = (path for path in pathlib.Path(self.stage.folder).glob("hub1.db*journal"))
        lock = sqlite3.connect(journal, timeout=PATIENCE_S)
        lock.execute("BEGIN IMMEDIATE")
        self.assertEqual(self.call(503, "/requests", A_LAMP, once="second")["error"]["code"],
                         "not_recorded")
        self.assertIn("the journal cannot be written", self.hub.get("/healthz")[1])
        lock.close()
        second = self.call(201, "/requests", A_LAMP, once="second")
        self.assertEqual(self.hub.get("/healthz")[0], 200)

        self.hub.kill9()
        for ending_of_name in "", "-wal", "-shm":
            pathlib.Path(self.hub.db + ending_of_name).unlink(missing_ok=True)
        self.hub.ctl("restore", backup)
        self.hub.start()
        self.assertEqual(self.call(201, "/requests", A_LAMP, once="first"),
                         {"repeated": True, "request": first})
        self.assertEqual(self.call(200, "/requests", cursor=cursor)["requests"],
                         [second["request"]])
        self.key = old_key
        self.assertEqual(self.call(401, "/requests")["error"]["code"], "revoked_key")
        self.check_answers()

    def start_example(self, *options):
        """Starts the API's example client as a webhook receiver. That program has not changed since
        release 78d5200c."""
        port, orders = free_port(), pathlib.Path(self.stage.folder, "orders")
        said = self.hub.ctl("channel", "add", "--id", "city", "--kind", "webhook",
                            "--url", f"http://127.0.0.1:{port}/")
        secret, = (word for word in said.split() if word.startswith("whsec_"))
        env = {"YIZHAN_API_KEY": self.key, "YIZHAN_WEBHOOK_SECRET": secret, "no_proxy": "*"}
        example = [sys.executable, "-B", EXAMPLE, "--hub", self.hub.url]
        server = spawn([*example, "serve", orders, "--port", str(port), *options],
                       os.path.join(self.stage.folder, "example.log"), env)
        self.addCleanup(end, server)
        wait_until((orders / "cursor").exists, "the example's first call")
        return example, env, port, orders

    def test_a_clerks_note_reaches_only_the_system_that_it_is_for(self):
        self.begin(counter=True)
        self.visit(0)
        filer, other = self.key, self.add_key("热线", "--all-stations", "--rights", "read,move")
        lamp = {**A_LAMP, "contact": {"name": "周", "phone": "13800001234"}}
        told, untold = (self.call(201, "/requests", lamp)["request"]["number"] for _ in range(2))
        self.key = self.add_key("路灯所", "--station", "demo", "--rights", "read,move")
        orders = self.start_example()[-1]
        clerk = Client(self.hub.port)
        clerk.sign_in(self.hub.ctl("staff", "add", "--id", "sun", "--name", "孙姐", "--role", "head",
                                   "--station", "demo"))
        # The second case posts the form as an earlier release rendered it, without the warning that
        # the other system sees the note. The note must then be withheld from that system.
        for number, more in (told, {}), (untold, {"system_notice": ""}):
            page = clerk.get("/counter/matter/%s/transfer" % number.replace("-", ""))
            self.assertRegex(page.body.decode(), "如果转给[^<]*路灯所[^<]*也看得到这段话")
            page = clerk.fill(page, "to", to="路灯所 (API)", why="0", note="桥头第三根灯杆",
                              text="已经催过两次", **more)
            clerk.fill(page, "text", move="reply", text="明天给您回话")
        self.assertEqual(list_notes(read_order(orders / f"{told}.1.json"))[0], "桥头第三根灯杆")
        self.assertIs(list_notes(read_order(orders / f"{untold}.1.json"))[0], True)

        def read_notes(key):
            self.key = key
            return list_notes(self.call(200, "/requests/{number}", number=told))

        own = self.key
        self.assertEqual([read_notes(key) for key in (other, filer, own)],
                         [[True, True], [True, True], ["桥头第三根灯杆", True]])
        self.move(200, told, move="done", note="换好了")
        self.assertEqual([path for path, _ in find_in_clear(self.stage.folder, "第三根灯杆")],
                         [str(orders / f"{told}.1.json")])
        person = ("person", told, "--by", "sun")
        mark, = (line.split()[0] for line in self.hub.ctl(*person).splitlines()
                 if told.replace("-", "") in line)
        self.hub.ctl(*person, "--erase", mark)
        self.assertEqual(read_notes(own), [])
        self.check_answers()

    def test_the_example_brings_a_request_back_settled(self):
        self.begin()
        example, env, port, orders = self.start_example("--kind", "property")
        forger = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE_S)
        forger.request("POST", "/", "{}", {"webhook-id": "1", "webhook-timestamp": "x",
                                           "webhook-signature": "v1,AAAA"})
        self.assertEqual(forger.getresponse().status, 401)
        forger.close()

        # From here on, the example program asks the API only when a webhook wakes it.
        _, repair, _, legal = self.visit(4)
        order, = wait_until(lambda: list(orders.glob("*.json")), "the work order")
        request = json.loads(order.read_bytes())
        self.assertEqual((request["kind"], request["handler"]), ("property", "城运平台 (API)"))
        for _ in range(2):
            settled = subprocess.run([*example, "settle", order.stem, "灯泡换好了"], check=True,
                                     env={**os.environ, **env}, stdout=subprocess.PIPE, text=True,
                                     timeout=PATIENCE_S)
            self.assertEqual(settled.stdout, f"{request['number']} is done\n")
        history = self.call(200, "/requests/{number}", number=request["number"])["history"]
        self.assertEqual([(step["step"], step.get("by"), step.get("note")) for step in history],
                         [("file", None, None), ("take", "城运平台 (API)", None),
                          ("done", "城运平台 (API)", "灯泡换好了")])

        self.hub.ctl("request", repair, "transfer", "--by", "li", "--to", "城运平台 (API)",
                     "--note", "转城运")
        shown = self.call(200, "/requests/{number}", number=repair)["number"]
        self.assertEqual(list_notes(read_order(orders / f"{shown}.1.json")), ["转城运"])
        self.assertEqual(len(list(orders.glob("*.json"))), 2)

        self.assertEqual([one["kind"] for one in self.call(200, "/requests")["requests"]],
                         ["fire-risk", "property", "home-repair"])
        self.assertTrue(self.call(200, "/requests/{number}", number=legal)["confidential"])
        self.call(403, "/requests/{number}/personal", number=legal)
        self.check_answers()


if __name__ == "__main__":
    ending.main()
