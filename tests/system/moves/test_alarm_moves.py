"""One emergency is one story. Alarms of every source go through every order of their moves, at a
station that the wizard has made, with and without a printer behind the desk. After each move the
kiosk, 今天, the alarm's page, its link and the messages must agree with a small model.

An order repeats no state. YIZHAN_ALARM_SOURCE names a source, such as whistle, whose orders are all
played. Without it, the SOS button gets each move in each state, and the other sources get a share.
"""

import contextlib
import dataclasses
import html
import json
import os
import pathlib
import re
import shutil
import sqlite3
import typing
import urllib.request
from urllib.parse import urlencode

import ending
import ledger_forms
import stations
from messaging_server import MessagingServer
from paths import ROOT
from plain_client import Client
from printer import Printer
from stage import PATIENCE_S, StageTest, wait_until

NAMES = {"li": "李姐", "wang": "王哥"}
OTHER = {"li": "wang", "wang": "li"}
UNANSWERED = "还没有人回话|还不知道有没有人看到|正在发通知"


class State(typing.NamedTuple):
    phase: str  # The alarm's phase: waiting, linked, going, overdue, there or closed.
    who: str = ""
    # Whether the kiosk's visit by the last person who pressed the emergency button has ended.
    has_waited: bool = False


def list_moves(state, source):
    """Yields each action that is possible in this state of the alarm: the name of its method in
    Story, the staff member who performs it, and the next state."""
    phase, who, has_waited = state

    def to(next_phase, member=""):
        return State(next_phase, member, has_waited)

    # An alarm raised by typed words about danger to a life needs no staff to go anywhere, so taking
    # it ends it.
    if source.is_cry:
        yield "close", "wang", to("closed", "wang")
        yield "take_request", "li", to("closed", "li")
        yield "wait", "", State("waiting", "", True)
        return
    if phase == "waiting":
        yield "take", "li", to("going", "li")
        yield "take_by_link", "li", to("linked", "li")
        if source.is_request:
            yield "take_request", "li", to("going", "li")
    if phase == "waiting" and source.is_sos:
        for name in "press_again", "press_again_offline":
            yield name, "", State("waiting")
        yield "press_again_and_cancel", "", State("waiting", "", True)
        yield "press_after_unheard_taking", "li", State("closed")
    if phase == "overdue" and source.is_sos:
        yield "press_after_unheard_drop", "", State("waiting")
    if phase in ("linked", "going", "overdue", "there") and source.is_sos:
        yield "press_for_another_alarm", "", State("closed")
    if phase == "linked":
        yield "confirm", OTHER[who], to("going", who)
        yield "take_over", OTHER[who], to("going", OTHER[who])
        yield "wait", "", State("waiting", "", True)
    if phase == "going":
        yield "wait", "", State("overdue", who, True)
    if phase == "overdue":
        yield "take_over", who, to("going", who)
        yield "take_over", OTHER[who], to("going", OTHER[who])
        yield "wait", "", State("waiting", "", True)
    if phase in ("going", "overdue"):
        yield "arrive", who, to("there", who)
        yield "arrive", OTHER[who], to("there", OTHER[who])
        if source.is_request:
            yield "begin_work", OTHER[who], to("there", OTHER[who])
        yield "report_arrival", OTHER[who], to("there", who)
    if phase != "closed":
        yield "close", "wang", to("closed")
    if phase != "closed" and source.is_sos and not has_waited:
        yield "cancel", "", to("closed")


def list_orders(source, state=State("waiting"), seen=frozenset()):
    """Yields every sequence of actions that leads from `state` to a closed alarm. After an action
    that returns to an earlier state, the alarm is closed at once, so that no sequence loops."""
    for name, member, after in list_moves(state, source):
        step = (state, name, member, after)
        if after.phase == "closed":
            yield [step]
        elif after[:2] in seen | {state[:2]}:
            yield [step, (after, "close", "wang", State("closed", "wang", after.has_waited))]
        else:
            for rest in list_orders(source, after, seen | {state[:2]}):
                yield [step, *rest]


def cover(orders):
    """Returns a small set of move sequences that still makes each move in each phase."""
    def moves(order):
        return {(state.phase, name, member == state.who) for state, name, member, _ in order}
    missing, chosen = set().union(*map(moves, orders)), []
    while missing:
        chosen.append(max(orders, key=lambda order: (len(moves(order) & missing), -len(order))))
        missing -= moves(chosen[-1])
    return chosen


def read_text(markup):
    return html.unescape(re.sub(r"<[^>]*>", " ", markup))


def find_region(page, pattern):
    found = re.search(pattern, page.body.decode(), re.DOTALL)
    return found[0] if found else ""


class Story:
    """Performs actions on one alarm, and checks what the staff pages, the messages and the kiosk
    show of it."""

    def __init__(self, test, source):
        self.test, self.source, self.hub, self.kiosk = test, source, test.hub, test.kiosk
        self.heard = len(test.hook.messages)
        # `slips` counts the slips printed at the staff desk up to the first press of the emergency
        # button, and `presses` counts the later presses.
        self.slips = self.presses = 0
        known = {row["id"] for row in self.hub.rows("SELECT id FROM alarm")}
        source.raise_alarm(test)
        self.row, = wait_until(lambda: [row for row in self.hub.rows("SELECT * FROM alarm")
                                        if row["id"] not in known], "the alarm")
        self.path = "/counter/ledger/alarm/one/" + self.row["id"]
        self.first_message = wait_until(self.list_messages, "its first message")[0]
        self.first_page = test.get("wang", "/counter")

    def press(self, member, path, part):
        page = self.test.get(member, path)
        self.test.assertIn('value="%s"' % part, page.body.decode(), "the button is missing")
        return ledger_forms.fill(self.test.clients[member], page, part, {})

    def take(self, member):
        self.press(member, "/counter", "alarm.take")

    def take_by_link(self, member):
        self.open_link(b"member=" + member.encode())

    def take_request(self, member):
        page = self.test.get(member, "/counter/matter/" + self.row["ticket"])
        form = next(one for one in page.forms
                    if "take" in one.fields.get("move", ()) or ("move", "take") in one.buttons)
        self.test.clients[member].submit(form, {**form.shown, "move": "take"})

    def begin_work(self, member):
        self.hub.ctl("request", self.row["ticket"], "work", "--by", member, "--note", "到了")

    def confirm(self, member):
        self.press(member, self.path, "alarm.confirm")

    def take_over(self, member):
        self.press(member, self.path, "alarm.take")

    def arrive(self, member):
        self.press(member, self.path, "alarm.arrive")

    def report_arrival(self, member):
        self.press(member, self.path, "alarm.there")

    def close(self, member):
        self.press(member, self.path + "/settled", "alarm.end")

    def cancel(self, _):
        self.kiosk.tap("sos.off")
        self.kiosk.tap("sos.cancel")

    def press_as_next_visitor(self):
        if self.kiosk.settled().has("idle.continue"):
            self.kiosk.tap("idle.continue")
        if self.kiosk.settled().has("nav.end"):
            self.kiosk.end_visit()
        if self.kiosk.settled().screen == "attract":
            self.kiosk.display.hand.tap(384, 20)
        press_sos(self.test)
        self.presses += 1
        if self.test.printer is not None:  # The desk gets a slip for each press.
            wait_until(lambda: len(self.test.list_slips()) == self.slips + self.presses, "a slip")

    def list_open(self):
        return [row["id"] for row in self.hub.rows(
            "SELECT id FROM alarm WHERE closed_at = 0 ORDER BY raised_at")]

    @contextlib.contextmanager
    def expect_joining(self):
        heard = len(self.list_messages())
        yield
        self.kiosk.wait_handed_over()
        wait_until(lambda: any("又有人求助" in one for one in self.list_messages()[heard:]),
                   "the calls to start again")
        self.test.assertEqual(self.list_open(), [self.row["id"]])
        self.test.assertIn("又有人求助", self.test.get("li", "/counter").body.decode())

    @contextlib.contextmanager
    def keep_from_kiosk(self):
        """A context in which the kiosk is stopped, so that it misses what happens at the hub.
        Afterwards the kiosk runs again, but the hub is stopped."""
        self.kiosk.wait_handed_over()
        self.kiosk.stop()
        yield
        self.hub.stop()
        self.kiosk.start()

    def press_offline(self):
        self.kiosk.wait(lambda tree: tree.link["state"] == "offline", "no network")
        self.test.stage.clocks.pass_s(1)
        self.press_as_next_visitor()
        self.test.assertRegex(self.kiosk.settled().text(), "没有网络|网络断了")
        self.hub.start()

    def press_again(self, _):
        self.test.stage.clocks.pass_s(11 * 60)
        with self.expect_joining():
            self.press_as_next_visitor()

    def press_again_offline(self, _):
        with self.expect_joining():
            self.hub.stop()
            self.press_offline()

    def press_again_and_cancel(self, _):
        with self.expect_joining():
            self.press_as_next_visitor()
        self.cancel("")
        self.test.assertIn("您这一次求助取消了", self.kiosk.settled().text())
        self.kiosk.wait_handed_over()
        self.kiosk.end_visit()
        self.kiosk.tap("nav.sos")

    def press_after_unheard_drop(self, _):
        """Presses the emergency button at an offline kiosk, which does not know that the hub has
        given up waiting for the staff member who took the alarm."""
        with self.keep_from_kiosk():
            self.wait("")
            wait_until(lambda: self.hub.rows("SELECT 1 FROM alarm WHERE id = ? AND taken_at = 0",
                                             self.row["id"]), "the taking to be dropped")
        with self.expect_joining():
            self.press_offline()

    def press_after_unheard_taking(self, member):
        with self.keep_from_kiosk():
            self.take(member)
        self.press_offline()
        self.close_both()

    def press_for_another_alarm(self, _):
        self.press_as_next_visitor()
        self.close_both()

    def close_both(self):
        """Closes two open alarms one after the other, and checks that the second keeps ringing when
        the first has ended."""
        self.kiosk.wait_handed_over()
        first, second = self.list_open()
        self.test.assertEqual(first, self.row["id"])
        self.close("wang")
        self.kiosk.wait(lambda tree: re.search(UNANSWERED, tree.text()), "the second alarm")
        self.test.assertEqual(self.list_open(), [second])
        self.press("wang", self.path.replace(first, second) + "/settled", "alarm.end")

    def wait(self, _):
        """Advances the clock to the hub's next timer for this alarm."""
        def find_next():
            rows = self.hub.rows("SELECT at FROM due WHERE key LIKE ?", "%" + self.row["id"])
            return rows and min(row["at"] for row in rows) > now and max(row["at"] for row in rows)
        now = self.test.stage.clocks.now().timestamp()
        self.test.stage.clocks.pass_s(wait_until(find_next, "a timer") - now + 1)

    def press_late(self):
        """A second staff member presses the button to take the alarm on an outdated copy of the
        start page 今天, loaded when the alarm was new."""
        client = self.test.clients["wang"]
        token = self.test.get("wang", "/counter").forms[0].shown["token"]
        form = next(one for one in self.first_page.forms if one.shown.get("part") == "alarm.take")
        page = client.send("POST", form.action, urlencode({**form.shown, "token": token}))
        self.test.assertTrue((page.location or "").startswith(self.path),
                             "without its address, the page cannot renew itself")
        client.follow(page)

    def open_link(self, form=None):
        link = self.hub.url + re.search(r"(?i)/A/\w+\.\w+", self.first_message)[0]
        try:
            with urllib.request.urlopen(link, form, PATIENCE_S) as answer:
                return answer.read().decode(), answer.headers
        except urllib.error.HTTPError as error:
            return error.read().decode(), error.headers

    def list_messages(self):
        return [one.text for one in self.test.hook.messages[self.heard:]
                if one.text and one.type.startswith(("alarm.", "request."))]

    def check_today(self, state):
        for member in NAMES:
            page = self.test.get(member, "/counter")
            lines = find_region(page, r'<div id="alerts".*?<p id="stale"')
            body = lines + find_region(page, r"<main.*")
            kinds = re.findall(r'<div class="(\w+)[^>]* data-marks', lines)
            wanted = {"waiting": ["alarm"], "linked": ["confirm"]}.get(state.phase, [])
            assert kinds == wanted, kinds
            assert 'action="/counter/call"' not in body, "a call for staff stands beside the alarm"
            buttons = re.findall(r'value="(?:alarm\.)?take"', body)
            if state.phase != "closed":
                needs_one = state.phase == "waiting" and not self.source.is_cry
                assert needs_one <= len(buttons) <= 1, buttons
                assert self.path in body, "it does not lead to the alarm"
            else:
                assert self.path not in body, "it still shows the alarm"

    def check_pages(self, state):
        name = NAMES.get(state.who)
        words = {"waiting": "还没人接", "linked": f"{name}点链接", "going": f"{name}在路上",
                 "overdue": f"{name}还没报到场", "there": f"{name}已到场",
                 "closed": "处置完了|误报"}[state.phase]
        siren = read_text(find_region(self.test.get("li", self.path), r'id="siren".*?</div>'))
        assert re.search(words, siren), siren
        page, headers = self.open_link()
        words = {"linked": f"{name}在路上", "closed": "已经结束"}.get(state.phase, words)
        assert words in re.search("<title>.*?</header>", page, re.DOTALL)[0], "the link's page"
        # While the alarm waits, the page of its link lists staff names to choose from. It must not
        # refresh itself then, because that would drop the chosen name.
        assert ("Refresh" in headers) == (state.phase not in ("waiting", "closed")), "its updates"

    def check_kiosk(self, state):
        tree = self.kiosk.tree()
        text, name = tree.text(), NAMES.get(state.who)
        assert all(one not in text for one in NAMES.values() if one != name), text
        if not self.source.is_sos:
            rings = state.phase == "waiting" and not self.source.is_cry
            assert ("有险情" in text) == rings, text
            return
        words = {"waiting": UNANSWERED, "linked": f"{name}马上来",
                 "going": f"{name}马上来", "overdue": "还没等到人", "there": f"{name}已到场",
                 "closed": "已经结束"}[state.phase]
        if state.has_waited and state.phase in ("there", "closed"):
            assert not re.search("马上来|还没等到人|还没有人回话|有险情", text), text
        else:
            assert re.search(words, text), text

    def check_messages(self, state):
        name, last = NAMES.get(state.who), self.list_messages()[-1]
        words = {"waiting": "【紧急】|【还没人接】", "linked": f"{name}点了“我去”",
                 "going": f"{name}在路上", "overdue": f"{name}接了，但还没报到场",
                 "there": f"{name}已到场|{name}在路上", "closed": "【已结束】"}[state.phase]
        assert re.search(words, last), last

    def check_request(self, state):
        """For an alarm raised by a resident's request, checks that the request follows it: "taken"
        while staff are on their way, and "working" once they have arrived, which fulfils its
        promise that staff will come."""
        if self.source.is_request and state.phase in ("going", "there"):
            row, = self.hub.report("request", ticket=self.row["ticket"])
            assert row["state"] == {"going": "taken", "there": "working"}[state.phase], row

    def check(self, state):
        """Waits for the pages, the messages, the kiosk and the request to agree with `state`.
        Returns a description of each that still disagrees."""
        views, faults = [self.check_pages, self.check_today, self.check_messages,
                         self.check_kiosk, self.check_request], {}

        def agree():
            for view in list(views):
                try:
                    view(state)
                    views.remove(view)
                except AssertionError as error:
                    faults[view] = error
            return not views
        try:
            wait_until(agree, "the views")
        except TimeoutError:
            pass
        return ["%s: %s" % (view.__name__, faults[view]) for view in views]


class Cry(Story):
    """An alarm raised by typed words about danger to a life has no link, and no kiosk shows it."""

    def close(self, member):
        self.press(member, self.path, "alarm.take")

    def check_pages(self, state):
        siren = read_text(find_region(self.test.get("li", self.path), r'id="siren".*?</div>'))
        assert (NAMES[state.who] + "接了" if state.who else "还没人接") in siren, siren

    def check_messages(self, state):
        last = self.list_messages()[-1]
        assert re.search("【有人接了】" if state.who else "【紧急】|【还没人接】", last), last
        assert all(name not in last for member, name in NAMES.items() if member != state.who), last


def press_sos(test):
    test.kiosk.tap("nav.sos")
    test.kiosk.tap("sos.call")


def call_then_press_sos(test):
    # The previous sequence of moves may have let time pass, so the kiosk may show its idle warning.
    if test.kiosk.settled().has("idle.continue"):
        test.kiosk.tap("idle.continue")
    test.kiosk.tap("nav.call")
    test.kiosk.wait_handed_over()
    test.kiosk.tap("nav.home")
    press_sos(test)


def press_sos_then_call(test):
    press_sos(test)
    test.kiosk.tap("nav.call")


def whistle(test):
    page = test.get("wang", "/counter/ledger/alarm/new/hurt/here/any/10")
    ledger_forms.fill(test.clients["wang"], page, "alarm.whistle", {})


def press_home_button(test):
    report = {"deviceId": "d1", "timestamp": int(test.stage.clocks.now().timestamp() * 1000),
              "payload": {"sos": 1}}
    test.clients["li"].send("POST", test.sensor_path, json.dumps(report), "application/json")


def report_danger(test):
    page = test.get("wang", "/counter/new/request/flood")
    form = next(one for one in page.forms if "f.a.depth" in one.fields)
    values = {name: value for name, value in form.shown.items() if name != "take"}
    test.clients["wang"].submit(form, {**values, "f.a.depth": "knee", "f.a.trapped": "somebody",
                                       "f.a.place.at": test.estate, "f.a.place.building": "3"})


def send_cry(test):
    phone, path = Client(test.hub.port), "/R/%s/message" % test.station
    form = next(one for one in phone.get(path).forms if "f.a.words" in one.fields)
    phone.send("POST", path, urlencode({**form.shown, "f.a.words": "我不想活了", "f.consent": "1",
                                        "phone": "1381234%04d" % len(test.hook.messages)}))


class Source(typing.NamedTuple):
    raise_alarm: typing.Callable
    is_sos: bool = False
    is_request: bool = False
    is_cry: bool = False


SOURCES = [Source(press_sos, is_sos=True), Source(call_then_press_sos, is_sos=True),
           Source(press_sos_then_call, is_sos=True), Source(whistle), Source(press_home_button),
           Source(report_danger, is_request=True), Source(send_cry, is_cry=True)]


class AlarmMovesTest(StageTest):
    wakes = True

    def begin(self, printer):
        own = stations.start(self.stage, stations.CENTRE)
        self.hub, self.station, self.printer = own.hub, own.id, printer
        self.hub.stop()
        self.hub.public_url = "https://hub.example"  # Without a public URL, messages have no link.
        self.hub.options = ["--phones", "on"]
        self.hub.start()
        folder = pathlib.Path(own.export(), own.id)
        shutil.copy(pathlib.Path(ROOT, "kiosk-config", "demo", "sensors.yaml"), folder)
        if printer is not None:
            with open(folder / "station.yaml", "a", encoding="utf-8") as file:
                file.write("  desk_printer: {uri: '%s', cutter: true}\n" % printer.uri)
        self.hub.ctl("load", str(folder.parent))
        self.estate = "estate/" + re.search(r"id: ([\w-]+)",
                                            (folder / "estates.yaml").read_text("utf-8"))[1]
        self.sensor_path = self.hub.ctl("sensors", "add", "aep", "--format", "aep").split()[-1]
        self.hub.ctl("sensors", "attach", "aep", "--device", "d1", "--type", "sos-button",
                     "--station", own.id)
        self.hook = self.enterContext(MessagingServer(now=self.stage.clocks.now)).add("webhook")
        self.hub.ctl("channel", "add", "--id", "hook", "--kind", "webhook", "--url", self.hook.url,
                     "--secret", self.hook.secret)
        self.hired = {member: self.hub.ctl("staff", "add", "--id", member, "--name", name,
                                           "--role", "head", "--station", own.id)
                      for member, name in NAMES.items()}
        self.clients = {member: Client(self.hub.port) for member in NAMES}
        self.kiosk = own.start_kiosk(size=(768, 1024))

    def get(self, member, path):
        """Gets a page, and signs in again if the login has expired as the hours passed."""
        client = self.clients[member]
        page = client.get(path)
        if b'<body class="staff"' not in page.body:
            client.sign_in(self.hired[member])
            page = client.get(path)
        return page

    def list_slips(self):
        """Returns the kinds of event, such as "call" or "sos", whose slips the staff desk's printer
        has confirmed to the kiosk as printed."""
        with contextlib.closing(sqlite3.connect(os.path.join(self.kiosk.data, "kiosk.db"))) as db:
            return [event for event, in db.execute(
                "SELECT event FROM desk_slip WHERE printed_at IS NOT NULL ORDER BY n")]

    def play(self, source, order):
        # The clock is advanced, because a sensor's report raises a new alarm only if it is later
        # than the last alarm's end.
        self.stage.clocks.pass_s(2)
        if self.kiosk.settled().screen == "attract":
            self.kiosk.display.hand.tap(384, 20)
        slips = self.list_slips()
        story, told = (Cry if source.is_cry else Story)(self, source), [source.raise_alarm.__name__]
        self.assertEqual(story.check(State("waiting")), [], told)
        if source.is_sos and self.printer is not None:
            slips += ["call", "sos"] if source.raise_alarm is call_then_press_sos else ["sos"]
            wait_until(lambda: self.list_slips() == slips, "the desk's slip")
            self.assertGreaterEqual(len(self.printer.slips), len(slips))
            story.slips = len(slips)
        for _, name, member, after in order:
            self.stage.clocks.pass_s(1)  # The hub stores times in whole seconds.
            told.append(" ".join((member, name)))
            getattr(story, name)(member)
            if after.phase in ("going", "there") and after.who != "wang":
                story.press_late()
            self.assertEqual(story.check(after), [], told)
        if source.is_sos and self.printer is not None:
            self.assertEqual(self.list_slips(), slips + ["sos"] * story.presses,
                             "a press has one slip")
        if story.row["ticket"]:
            self.hub.ctl("request", story.row["ticket"], "refuse", "--by", "head", "--note", "好了")
        if self.kiosk.settled().has("nav.end"):
            self.kiosk.end_visit()

    def play_all(self, share):
        only = os.environ.get("YIZHAN_ALARM_SOURCE")
        by_name = {source.raise_alarm.__name__: source for source in SOURCES}
        for number, source in enumerate([by_name[only]] if only else SOURCES):
            orders = list(list_orders(source))
            if not only and not source.is_cry:
                orders = cover(orders)
                stride = 2 if source.raise_alarm is press_sos else 2 * (len(SOURCES) - 2)
                orders = orders[(2 * number + share) % stride::stride]
            for order in orders:
                self.play(source, order)

    def test_with_a_desk_printer(self):
        self.begin(self.enterContext(Printer()))
        self.play_all(0)

    def test_a_call_names_its_station(self):
        own = stations.start(self.stage, stations.REST_STOP)
        other = dataclasses.replace(stations.REST_STOP,
                                    station={**stations.REST_STOP.station, "name": "江北驿站"})
        other_id = stations.answer_wizard(own.client, other)
        own.start_kiosk().tap("nav.call")
        own.hub.wait_report("call")
        page = own.client.get("/counter?station=" + other_id)
        self.assertIn("桥头驿站 1 号机有人叫", page.body.decode())

    def test_a_changed_duty_phone_is_shown_at_once(self):
        own = stations.start(self.stage, stations.CENTRE)
        self.kiosk = own.start_kiosk()
        press_sos(self)
        file = pathlib.Path(own.export(), own.id, "station.yaml")
        file.write_text(re.sub(r"(?m)^(  (night_)?phone:).*", r"\1 0751-7654321",
                               file.read_text("utf-8")), "utf-8")
        own.hub.ctl("load", str(file.parents[1]))
        tree = self.kiosk.wait(lambda tree: "0751-7654321" in tree.text(), "the new duty phone")
        self.assertTrue(tree.has("sos.off"), "her visit goes on")

    def test_without_one(self):
        self.begin(None)
        self.play_all(1)


if __name__ == "__main__":
    ending.main()
