"""Reads the wizard's three stations in bad states, at the kiosk and on a phone: on a Saturday
evening, offline, without the resident's phone number, and after a staff reply. It fails if a
message of tests/style/claims.txt is shown while one of its conditions is false, if the station's
phone number is given without saying that nobody answers it now, or if a cost is shown that the
manager did not give."""

import dataclasses
import datetime
import html
import os
import pathlib
import re
import subprocess
import sys
import unittest
import urllib.parse

import plain_client
import stations
from clocks import BEIJING
from stage import BIN, ROOT, StageTest
from system.upgrade.users import submit, text

sys.path.append(os.path.join(ROOT, "tests", "style"))
import claims  # noqa: E402
import tree  # noqa: E402

MESSAGES = claims.read_messages(tree.Tree(pathlib.Path(ROOT)))
LISTED = claims.read_list(tree.Tree(pathlib.Path(ROOT)))
STAFFED = datetime.datetime(2027, 1, 13, 11, tzinfo=BEIJING)
SATURDAY_EVENING = datetime.datetime(2027, 1, 16, 19, tzinfo=BEIJING)
PAGES_MAX = 400
# The talks have one place, so that a second visitor waits.
CENTRE = dataclasses.replace(stations.CENTRE, hours={"wed.staffed": "9:00-12:00 14:00-17:00"},
                             programmes={**stations.CENTRE.programmes,
                                         "series.micro-class.places": "1"})


def make_pattern(key):
    parts = re.split(r"\{\d\}", MESSAGES[key].replace("\n", " "))
    return re.compile("[^\t]+".join(re.escape(part) for part in parts))


CONDITIONAL = {key: make_pattern(key) for key in LISTED if LISTED[key] != {"always"}}


def start_with_phones(stage, answers):
    """Starts a station whose hub serves pages to phones. Returns the station and an HTTP client
    that stands for a resident's phone."""
    own = stations.start_empty_hub(stage)
    own.hub.stop()
    own.hub.options, own.hub.public_url = ["--phones", "on"], "https://yizhan.example"
    own.hub.start()
    own.client, resident = (plain_client.Client(own.hub.port) for _ in range(2))
    own.client.sign_in(own.manager)
    own.id = stations.answer_wizard(own.client, answers)
    own.start_kiosk().stop()  # The phones' forms open when the first kiosk is enrolled.
    return own, resident


class ClaimsTest(StageTest):
    def begin(self, answers):
        self.answers, self.faults, self.seen = answers, {}, set()
        self.own, self.resident = start_with_phones(self.stage, answers)

    def check(self, where, words, moment, facts):
        """Records a fault for each message of claims.txt that occurs in `words` while one of its
        conditions is false. `words` is a screen's texts, separated by tabs. `facts` has the
        conditions that the opening hours do not decide."""
        is_staffed = self.answers.is_staffed(moment)
        holds = {"always": True, "texts": False, "staffed": is_staffed,
                 "phone answered": is_staffed or "night_phone" in self.answers.hours, **facts}
        for key, pattern in CONDITIONAL.items():
            if pattern.search(words):
                self.seen.add(key)
                for one in LISTED[key]:
                    if not holds[one]:
                        self.faults.setdefault(f"{key} is shown, but “{one}” is false", where)
        if MESSAGES["errands.general"] in words:
            # A page of the errand guide is exempt from the remaining checks: it names a government
            # office's fee, and a phone number for the day on which the resident goes there.
            return
        # A slip need not say that nobody answers the phone now, because it is kept and read on
        # other days too.
        is_kept = where.endswith("slip")
        if (self.answers.station["phone"] in words and not is_staffed and not is_kept
                and not re.search(r"没人(接|值班)|:\d\d 有人", words)):
            self.faults.setdefault("an unanswered number on " + where.rpartition(": ")[2], where)
        if re.search("费用(: |\t)", words):
            self.faults.setdefault("a cost that the manager did not give", where)

    def read_kiosk(self, content, moment, *options):
        folder = os.path.join(self.stage.folder, "transcripts")
        done = subprocess.run(
            [os.path.join(BIN, "yizhan-transcripts"), "--lang", "zh", "--station", self.own.id,
             "--at", "%d" % moment.timestamp(), *options, content, folder],
            capture_output=True, text=True, timeout=300, check=False)
        self.assertEqual(done.returncode, 0, done.stdout[:4000] + done.stderr)
        has_phone = True
        for line in pathlib.Path(folder, "zh.tsv").read_text("utf-8").splitlines():
            at, errand, label, *phrases = line.split("\t")
            if label == "contact":
                has_phone = "→ " + MESSAGES["contact.none"] not in phrases
            self.check(f"{moment:%a} {' '.join(options)} {errand}: {label}", "\t".join(phrases),
                       datetime.datetime.fromtimestamp(int(at), BEIJING),
                       {"online": "--offline" not in options, "has phone": has_phone,
                        "unanswered": "replied" not in label})

    def read_page(self, path, facts=()):
        page = self.resident.get(path)
        self.assertEqual(page.status, 200, path)
        body = re.sub(r"(?s)<(script|style|template).*?</\1>", "", text(page))
        self.check("phone: " + path, html.unescape(re.sub(r"(\s*<[^>]*>\s*)+", "\t", body)),
                   SATURDAY_EVENING,
                   {"online": True, "has phone": True, "unanswered": True, **dict(facts)})
        return page

    def report_litter(self, phone):
        forms = text(self.resident.get("/R/" + self.own.id))
        path = re.search(f"/R/{self.own.id}/[\\w-]*looks", forms)[0]
        form, = self.resident.get(path).forms
        # The second report chooses other options in the form, or the page would offer to join the
        # first report.
        answers = {name: [value for value in values if value][phone != ""]
                   for name, values in form.fields.items()
                   if re.fullmatch(r"f\.a\.[\w-]+(\.at)?", name) and name not in form.typed}
        answers["f.a.place.words"] = "东门"
        sent = self.resident.send("POST", path, urllib.parse.urlencode(
            {**form.shown, **answers, "phone": phone, "f.consent": "1"}))
        self.assertEqual(sent.status, 303, (answers, form.fields))
        own_page = urllib.parse.urlsplit(urllib.parse.urljoin(path, sent.location)).path
        self.read_page(own_page, {"has phone": phone != ""})
        ticket = self.own.hub.rows("SELECT ticket FROM request ORDER BY op")[-1]["ticket"]
        client = self.own.client
        page = submit(client, client.get("/counter/matter/" + ticket), 'value="take"')
        submit(client, page, 'value="reply"', {"move": "reply", "text": "周一来修"})
        page = self.read_page(own_page, {"has phone": phone != "", "unanswered": False})
        self.assertIn("周一来修", text(page))

    def read_phone(self):
        self.stage.clocks.pass_s(self.stage.clocks.seconds_until(SATURDAY_EVENING))
        self.own.client.sign_in(self.own.manager)
        paths = ["/S/" + self.own.id]
        for path in paths:
            links = re.findall(r'href="[./]*([SR]/[^"?#]*)', text(self.read_page(path)))
            paths += sorted({"/" + one for one in links if not one.endswith(".ics")} - set(paths))
            self.assertLess(len(paths), PAGES_MAX)
        self.assertGreater(len(paths), 10)
        for phone in "", "13812345678":
            self.report_litter(phone)

    def read_station(self, answers, *expected):
        """Reads all screens of a station made from these wizard answers, and fails on any false
        claim. The messages in `expected` must be among those seen, or the test would prove nothing
        about them."""
        self.begin(answers)
        content = self.own.export()
        self.read_kiosk(content, SATURDAY_EVENING)
        self.read_kiosk(content, SATURDAY_EVENING, "--offline", "--no-phone")
        self.read_kiosk(content, STAFFED, "--offline")
        self.read_kiosk(content, STAFFED, "--no-phone")
        self.read_phone()
        self.assertEqual(len(self.faults), 0,
                         "".join(f"\n{what}: {where}" for what, where in self.faults.items()))
        self.assertLessEqual({"result.stored_call", "tickets.lost", *expected}, self.seen)

    def test_the_centre(self):
        self.read_station(CENTRE, "result.waiting_hint")

    def test_the_rest_stop(self):
        self.read_station(stations.REST_STOP)

    def test_the_service_point(self):
        self.read_station(stations.POINT)


if __name__ == "__main__":
    unittest.main()
