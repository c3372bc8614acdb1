"""The member who is complained of learns nothing of the complaint.

At a station that the wizard has made, residents send the feedback form with every combination of
its choices. Each member then tries to take each request, and reads every page that she can reach.
So do another system and the group chat.
"""

import collections
import itertools
import json
import re
import types
import urllib.parse
import urllib.request

import ending
import stations
import wizard_station
from markers import Markers
from messaging_server import MessagingServer
from op_log import OpLog
from reader import Reader
from stage import PATIENCE_S, StageTest, wait_until

Feedback = collections.namedtuple("Feedback", "kind about ticket markers")
ASKED_ABOUT = "说的是谁"


def is_about_staff(feedback):
    return feedback.kind == "complaint" and feedback.about != "terminal"


class ComplainedOfTest(StageTest):
    def begin(self, answers):
        self.own, self.kiosk = wizard_station.start(self.stage, answers)
        self.hub, markers = self.own.hub, Markers()
        self.scene = types.SimpleNamespace(
            hub=self.hub, markers=markers, log=OpLog(self.hub, markers),
            content_ids={row["id"] for row in self.hub.rows("SELECT id FROM content")})
        self.resident = Reader(self.scene, "a resident")
        self.path, = (one for one in wizard_station.list_forms(self.own) if "praise" in one)
        self.first = Reader(self.scene, "the first manager", self.own.manager)

    def hire(self, name, role, is_everywhere=False):
        where = ("--all-stations",) if is_everywhere else ("--station", self.own.id)
        hired = self.hub.ctl("staff", "add", "--id", name, "--name", name, "--role", role, *where)
        return Reader(self.scene, name, hired)

    def send_all(self, kinds=None):
        form, = self.resident.get(self.path).forms
        sent = []
        for kind, about in itertools.product(kinds or form.fields["f.a.kind"],
                                             form.fields["f.a.about"]):
            typed = {name: self.scene.markers.new(name, self.path, name == "phone")
                     for name in ("f.a.words", "f.name", "phone")}
            form, = self.resident.get(self.path).forms
            answer = self.resident.send("POST", self.path, urllib.parse.urlencode(
                {**form.shown, **typed, "f.a.kind": kind, "f.a.about": about, "f.consent": "1",
                 **{name: values[0] for name, values in form.fields.items() if "reader" in name}}))
            self.assertEqual(answer.status, 303)
            sent.append(Feedback(kind, about, re.search(r"/T/(\w+)", answer.location)[1],
                                 set(typed.values())))
        self.scene.log.catch_up()
        return sent

    def post(self, reader, path, **values):
        token = next(form for form in reader.get("/counter/search").forms
                     if "token" in form.fields).fields["token"][0]
        return reader.follow(reader.send("POST", path, urllib.parse.urlencode(
            {"token": token, **values})))

    def find_owner(self, feedback):
        return self.hub.rows("SELECT owner FROM request WHERE ticket = ?",
                             feedback.ticket)[0]["owner"]

    def pry(self, reader, barred):
        """Tries, as the staff member `reader`, to take and read the complaints in `barred`. Returns
        a description of each attempt that succeeded."""
        found = []
        for one in barred:
            page = "/counter/matter/" + one.ticket
            owner = self.find_owner(one)
            self.post(reader, "/counter/move", ticket=one.ticket, move="take")
            self.post(reader, "/counter/open", ticket=one.ticket, note="check")
            shown = {
                "took": self.find_owner(one) != owner,
                "read the choices of": ASKED_ABOUT in reader.get(page).body.decode(),
                "got a slip for": b'class="code"' in reader.get("/counter/slip/" + one.ticket).body,
                "got a copy of": b'class="check grow"' in self.post(
                    reader, "/counter/rights", find=one.ticket).body}
            found += ["%s %s/%s" % (what, *one[:2]) for what, has in shown.items() if has]
        searched = self.post(reader, "/counter/search", find="投诉").body.decode()
        found += ["found %s/%s" % one[:2] for one in barred if one.ticket in searched]
        reader.survey(*("/counter/matter/" + one.ticket for one in barred))
        found += ["read %s/%s at %s" % (one.kind, one.about, min(reader.saw[text], key=len))
                  for one in barred for text in one.markers & set(reader.saw)]
        return sorted({reader.role + " " + one for one in found})

    def check_reads(self, reader, feedback):
        self.post(reader, "/counter/move", ticket=feedback.ticket, move="take")
        page = reader.look("/counter/matter/" + feedback.ticket)
        self.assertIn(ASKED_ABOUT, page.body.decode())
        self.assertLessEqual(feedback.markers, set(reader.saw), (reader.role, feedback))

    def read_as_system(self, barred):
        key = re.search(r"yzk_\S+", self.hub.ctl("api", "add", "--name", "city", "--station",
                                                 self.own.id, "--rights", "read,personal"))[0]

        def call(path):
            # Time passes, because an API key may make only ten calls a second.
            self.stage.clocks.pass_s(0.1)
            with urllib.request.urlopen(urllib.request.Request(
                    self.hub.url + "/api/v1" + path, headers={"Authorization": "Bearer " + key}),
                    timeout=PATIENCE_S) as answer:
                return json.dumps(json.load(answer), ensure_ascii=False)
        listed = call("/requests").replace("-", "")
        return ["a system read %s/%s" % one[:2] for one in barred
                if one.ticket in listed or ASKED_ABOUT in call("/requests/" + one.ticket)]

    def read_messages(self, hook, sent, barred):
        """Returns a description of each webhook message that reveals one of `barred` to be a
        complaint. Such a message may tell no more than one about a confidential request."""
        def find(one):
            return [it for it in map(repr, hook.messages) if one.ticket in it.replace("-", "")]
        wait_until(lambda: find(sent[-1]) or find(sent[0]), "a message")
        return ["a message tells of %s/%s" % one[:2] for one in barred
                for told in find(one) if re.search("(?<!、)投诉|complaint", told)]

    def test_only_managers_read_a_complaint_about_staff(self):
        self.begin(stations.CENTRE)
        greeter, officer = self.hire("li", "greeter"), self.hire("zhao", "officer")
        local = self.hire("zhang", "head")
        hook = self.enterContext(MessagingServer(now=self.stage.clocks.now)).add("webhook")
        self.hub.ctl("channel", "add", "--id", "hook", "--kind", "webhook", "--url", hook.url,
                     "--secret", hook.secret)
        sent = self.send_all()
        barred = [one for one in sent if is_about_staff(one)]
        about_manager = [one for one in barred if one.about == "head"]
        self.assertEqual((len(sent), len(barred), len(about_manager)), (18, 5, 1))
        found = (self.pry(greeter, barred) + self.pry(officer, barred)
                 + self.pry(local, about_manager) + self.read_as_system(barred)
                 + self.read_messages(hook, sent, barred))
        self.assertFalse(found, "\n" + "\n".join(found))
        for one in sent:
            self.check_reads(self.first if one in about_manager else local if one in barred
                             else greeter, one)

    def test_a_complaint_about_the_only_manager(self):
        self.begin(stations.POINT)
        page = self.resident.get(self.path).body.decode()
        self.assertLess(page.index("12345"), page.index('name="f.a.words"'))
        before, = (one for one in self.send_all(["complaint"]) if one.about == "head")
        self.check_reads(self.first, before)

        other = self.hire("wang", "head", is_everywhere=True)
        page = self.resident.get(self.path).body.decode()
        self.assertLess(page.index("交给wang"), page.index('name="f.a.words"'))
        after, = (one for one in self.send_all(["complaint"]) if one.about == "head")
        self.assertEqual(self.pry(self.first, [after]), [])
        self.check_reads(other, after)

        # The resident was promised that another manager, wang, would read her complaint. Even when
        # wang leaves, the manager complained about cannot read it.
        self.stage.clocks.pass_s(2)
        self.hub.ctl("staff", "end", "--id", "wang")
        self.assertEqual(self.pry(self.first, [after]), [])
        self.assertIn("12345", self.resident.get(self.path).body.decode())


if __name__ == "__main__":
    ending.main()
