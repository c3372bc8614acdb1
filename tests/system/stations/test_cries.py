"""Tests, with the real programs, how a resident's message about danger to a life (a cry for help)
is handled at stations made by the wizard and by earlier releases."""

import datetime
import os
import pathlib
import re
import subprocess
import tarfile

import ending
import plain_client
import stations
from clocks import BEIJING
from messaging_server import MessagingServer
from service.updates.old_stations import ARCHIVE
from stage import BIN, ROOT, StageTest, wait_until
from station_scene import TOMORROW, StationTest
from system.upgrade.users import expect, submit, text

WORDS = "我不想活了，今晚就想结束"
RED_LINE = r'/counter/ledger/alarm/one/[^"]+'
NIGHT_PHONE = stations.CENTRE.hours["night_phone"]


def answer(client):
    """Opens the red alert on the start page 今天, checks that it does not yet show the resident's
    text or phone number, and takes the alarm."""
    link = re.search(RED_LINE, text(client.get("/counter")))[0]
    page = client.get(link)
    assert WORDS not in text(page) and "tel:138" not in text(page)
    return submit(client, page, 'value="alarm.take"')


def count_waiting(hub):
    return len(hub.rows("SELECT id FROM alarm WHERE closed_at = 0"))


class Night(StageTest):
    begins = datetime.datetime(2027, 1, 12, 22, tzinfo=BEIJING)
    wakes = True

    def setUp(self):
        super().setUp()
        self.own = own = stations.start_empty_hub(self.stage)
        own.hub.stop()
        own.hub.options, own.hub.public_url = ["--phones", "on"], "https://yizhan.example"
        own.hub.start()
        own.client = plain_client.Client(own.hub.port)
        own.client.sign_in(own.manager)
        own.id = stations.answer_wizard(own.client, stations.CENTRE)
        server = self.enterContext(MessagingServer(now=self.stage.clocks.now))
        self.robot, self.hook, self.phones = map(server.add, ("wecom", "webhook", "aliyun"))
        own.hub.ctl("channel", "add", "--id", "group", "--kind", "wecom", "--url", self.robot.url)
        own.hub.ctl("channel", "add", "--id", "hook", "--kind", "webhook", "--url", self.hook.url,
                    "--secret", self.hook.secret)
        phones = self.phones
        own.hub.ctl("channel", "add", "--id", "phones", "--kind", "aliyun", "--url", phones.url,
                    "--call-url", phones.url, "--key-id", phones.key_id, "--secret", phones.secret,
                    "--sign-name", phones.sign_name, "--templates",
                    "phone_code=C,staff_alarm=T,staff_alarm_call=V")
        self.kiosk = own.start_kiosk()

    def wait_for_rounds(self, count):
        self.robot.wait_for(count, lambda message: "【紧急】" in message.text)

    def a_phone_needs_no_code(self, number):
        phone = plain_client.Client(self.own.hub.port)
        # Redirects are not followed, because they lead to the hub's public address.
        phone.follow = lambda page: page
        path = f"/R/{self.own.id}/message"
        sent = submit(phone, phone.get(path), 'name="f.a.words"',
                      {"f.a.words": WORDS, "phone": number, "f.consent": "1"}, path)
        self.assertEqual(sent.status, 303)
        call = self.phones.wait_for(1, lambda message: message.way == "call")[0]
        self.assertEqual((call.phone, call.variables["what"]), (NIGHT_PHONE, "紧急留言"))

    def whoever_answers_reads_it_first(self, number, role, *options):
        member = plain_client.Client(self.own.hub.port)
        member.sign_in(self.own.hub.ctl("staff", "add", "--id", role, "--name", "孙", "--role",
                                        role, *options))
        listed = text(member.get("/counter/ledger/alarm"))
        self.assertRegex(listed, "(?s)<main.*" + RED_LINE + ".*?紧急留言.*?还没人接")
        self.assertNotIn(WORDS, listed)
        page = text(expect(answer(member), "身边可能有人"))
        self.assertLess(page.index(WORDS), page.index("tel:" + number))
        self.assertNotIn("tel:" + number, text(member.get("/counter")))

    def an_offline_kiosk_sends_it_later(self):
        kiosk, hub = self.kiosk, self.own.hub
        hub.stop()
        kiosk.wait(lambda tree: tree.link["state"] == "offline", "no network")
        for step in "nav.lang", "home.search":
            kiosk.tap(step)
        kiosk.type("qqvv")
        for step in "search.send", *["key.delete"] * 4:
            kiosk.tap(step)
        kiosk.type("i want to die")
        for step in "form.next", "contact.none":
            kiosk.tap(step)
        self.assertRegex(kiosk.tap("contact.agree").text(),
                         "(?s)12356.*cannot alert staff now.*until tomorrow")
        kiosk.tap("submit")
        hub.start()
        self.wait_for_rounds(3)
        kiosk.wait_handed_over()
        self.assertEqual(kiosk.end_visit().of_role("alert"), [])

    def test_at_ten_at_night(self):
        grid = self.own.hub.rows("SELECT id FROM content WHERE kind = 'grid'")[0]["id"]
        for count, who in enumerate((["greeter"], ["officer", "--grids", grid]), 1):
            self.a_phone_needs_no_code(f"1381234567{count}")
            self.wait_for_rounds(count)
            self.whoever_answers_reads_it_first(f"1381234567{count}", *who)
            self.robot.wait_for(count, lambda message: "【有人接了】" in message.text)
        self.an_offline_kiosk_sends_it_later()
        told = repr([one.tries for one in (self.robot, self.hook, self.phones)])
        told += repr(self.own.hub.rows("SELECT body FROM op"))
        told += pathlib.Path(self.own.hub.log).read_text("utf-8")
        self.assertEqual(re.findall("就想结束|want to die|1381234567", told), [])

    def send(self, path, mark, fields):
        phone = plain_client.Client(self.own.hub.port)
        phone.follow = lambda page: page
        sent = submit(phone, phone.get(path), mark, fields, path)
        self.assertEqual(sent.status, 303)
        return "/T/" + sent.location.split("/T/")[1].split("#")[0]

    def file(self, form, words, number, more=None):
        return self.send(f"/R/{self.own.id}/{form}", 'name="f.a.words"',
                         {"f.a.words": words, "phone": number, "f.consent": "1", **(more or {})})

    def hire(self, name, *options):
        member = plain_client.Client(self.own.hub.port)
        member.sign_in(self.own.hub.ctl("staff", "add", "--id", name, "--name", name, *options))
        return member

    def test_a_cry_does_not_wait_behind_one_that_is_for_managers(self):
        self.file("praise", WORDS, "13812345671", {"f.a.kind": "complaint", "f.a.about": "desk"})
        self.wait_for_rounds(1)
        self.file("message", WORDS, "13812345672")
        self.wait_for_rounds(2)

    def test_a_cry_whose_only_reader_has_left(self):
        greeter = self.hire("li", "--role", "greeter")
        self.hire("wang", "--role", "head", "--all-stations")
        ticket = self.file("praise", "站长骂人", "13812345671",
                           {"f.a.kind": "complaint", "f.a.about": "head"})
        self.stage.clocks.pass_s(5)
        self.own.hub.ctl("staff", "end", "--id", "wang")
        self.send(ticket, 'value="add_words"', {"words": WORDS})
        self.wait_for_rounds(1)
        manager = self.own.client
        link, = set(re.findall(RED_LINE, text(manager.get("/counter"))))
        page = text(expect(manager.get(link), "添加一位管所有驿站的站长"))
        self.assertEqual(re.findall("alarm.take|就想结束|骂人|1381234567", page), [])
        expect(manager.get(re.search('/counter/admin/add[^"]*', page)[0]), "<form")
        self.assertNotRegex(text(greeter.get("/counter")), RED_LINE)
        reader = self.hire("chen", "--role", "head", "--all-stations")
        self.assertNotRegex(text(manager.get("/counter")), RED_LINE)
        expect(answer(reader), WORDS)


class Booking(StationTest):
    def test_the_answer_to_an_events_question(self):
        self.begin(5, question="{zh: 想聊什么, en: About what}")
        hook, staff = self.add_webhook(), self.sign_in()
        phone = plain_client.Client(self.hub.port)
        phone.follow = lambda page: page
        page = expect(phone.get(TOMORROW), 'data-fields="f.answer"')
        sent = submit(phone, page, 'name="f.answer"',
                      {"f.answer": WORDS, "f.may_answer": "1", "phone": "13812345678",
                       "f.name": "王", "f.consent": "1"}, TOMORROW)
        expect(phone.get("/" + sent.location.lstrip("./")), "tel:12356")
        raised, = hook.wait_for(1, lambda message: message.type == "request.raised")
        self.assertEqual(raised.data["title"]["zh"], "紧急留言")
        expect(answer(staff), WORDS)
        wait_until(lambda: count_waiting(self.hub) == 0, "the end of the call")


class EveryContent(StageTest):
    """Runs a sample of ways_in/test_cries.c."""

    def check(self, folder):
        station, = (path.parent.name for path in pathlib.Path(folder).glob("*/station.yaml"))
        done = subprocess.run([os.path.join(BIN, "test_cries"), folder, station], cwd=ROOT,
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, f"{folder}\n{done.stdout}{done.stderr}")

    def test_the_wizards_stations(self):
        for answers in stations.ALL:
            self.check(stations.start(self.stage, answers).export(
                os.path.join(self.stage.folder, answers.kind)))

    def test_stations_that_have_taken_no_update(self):
        with tarfile.open(ARCHIVE) as archive:
            archive.extractall(self.stage.folder)
        folders = [path for path in sorted(pathlib.Path(self.stage.folder).glob("*/centre/content"))
                   if "-" not in path.parts[-3]]
        self.assertGreater(len(folders), 2)
        for folder in folders:
            self.check(folder)


if __name__ == "__main__":
    ending.main()
