"""Tests that after a kiosk is retired or moved, or after a downgrade, the station keeps working or
its staff are told what to do."""

import json
import re
import shutil
import sqlite3
import urllib.request
from contextlib import closing
from pathlib import Path

import ending
import stations
from hub.api.test_api import A_LAMP
from messaging_server import MessagingServer
from plain_client import Client
from stage import PATIENCE_S, ROOT, StageTest, free_port, wait_until
from system.upgrade.users import expect, publish, sign_in, submit, text

CONTENT = str(Path(ROOT, "kiosk-config"))
LONG_NAME = "阿不都热依木江·阿不都克里木·买买提吐尔逊艾力\U00020bb7江"


class NextSteps(StageTest):
    def begin(self, content=CONTENT):
        self.hub = self.stage.start_hub(content=content, counter=True)
        self.kiosk = self.stage.start_kiosk(content=content)

    def hire(self, name="王站长"):
        said = self.hub.ctl("staff", "add", "--id", "aili", "--name", name, "--role", "head",
                            "--station", "demo")
        self.badge, self.pin = re.search(r"(?s)(YZB\S+).*?\b(\d{6})\b", said).groups()
        return sign_in(self.hub, self.badge, self.pin)

    def test_a_new_account_works_only_where_it_is_told(self):
        def add(member, *where):
            return self.hub.ctl("staff", "add", "--id", member, "--name", member, "--role",
                                "officer", *where, check=False)

        own = stations.start(self.stage, stations.POINT)
        self.hub = own.hub
        self.assertEqual(add("first").returncode, 0)
        self.assertEqual(add("street", "--all-stations").returncode, 0)
        stations.answer_wizard(own.client, stations.REST_STOP)
        for where in (), ("--station", ""), ("--station", own.id, "--all-stations"):
            self.assertEqual(add("refused", *where).returncode, 2, where)
        self.assertIn("--all-stations", add("refused").stderr)
        listed = self.hub.ctl("staff", "list")
        self.assertIn(f"first, officer of {own.id}\n", listed)
        self.assertIn("street, officer of every station\n", listed)
        self.assertNotIn("refused", listed)
        self.hub.ctl("staff", "change", "--id", "first", "--all-stations")
        self.assertIn("first, officer of every station\n", self.hub.ctl("staff", "list"))

    def ask_doctor(self):
        return self.hub.ctl("doctor", "--lang", "en", check=False).stdout

    def file_by_api(self):
        said = self.hub.ctl("api", "add", "--name", "city", "--all-stations",
                            "--rights", "read,file")
        request = urllib.request.Request(
            self.hub.url + "/api/v1/requests", json.dumps(A_LAMP).encode(),
            {"Authorization": "Bearer " + max(said.split(), key=len),
             "Content-Type": "application/json", "Idempotency-Key": "a-lamp-by-the-river"})
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        direct.open(request, timeout=PATIENCE_S).close()

    def test_requests_outlive_the_only_kiosk(self):
        self.begin()
        self.kiosk.stop()
        manager = self.hire()
        hook = self.enterContext(MessagingServer(now=self.stage.clocks.now)).add("webhook")
        self.hub.ctl("channel", "add", "--id", "hook", "--kind", "webhook", "--url", hook.url,
                     "--secret", hook.secret)
        self.hub.ctl("retire", "demo-1")
        expect(submit(manager, manager.get("/counter/new"), 'name="what"',
                      {"what": "井盖松了", "f.a.topic": "other", "f.a.how-urgent": "soon"}), "记下了")
        self.file_by_api()
        self.assertEqual([row["station"] for row in self.hub.report("request")], ["demo"] * 2)
        expect(manager.get("/counter/requests"), "井盖松了")

        # The staff page of sent messages must have a readable name for every event type that the
        # API manual lists.
        expect(manager.get("/counter/ledger/messages"), "新诉求 · ")
        self.hub.stop()
        self.assertIn("equal to the live tables", self.hub.ctl("rebuild"))
        self.hub.start()
        manual = Path(ROOT, "assets/manual/api.md").read_text("utf-8")
        routine = manual[manual.index("| `request.filed`"):manual.index("| `hub.trouble`")]
        for event in re.findall(r"`(\w+\.\w+)`", routine):
            self.hub.execute("UPDATE notification SET type = ?", event)
            page = text(expect(manager.get("/counter/ledger/messages"), " hook"))
            self.assertNotRegex(page, re.escape(event) + "|给外部系统的消息")

    def test_records_stay_at_their_station(self):
        own = stations.start(self.stage, stations.CENTRE)
        hub, kiosk = own.hub, own.start_kiosk()
        submit(own.client, own.client.get("/counter/new/request/message"), 'name="phone"',
               {"phone": "13900000031", "f.name": "周", "f.a.words": "想问问医保"})
        other = stations.answer_wizard(own.client, stations.POINT)
        away, home = (hub.ctl("enroll", "--station", station, "--qr").splitlines()
                      for station in (other, own.id))
        hub.ctl("retire", own.id + "-1")
        kiosk.wait(lambda tree: "这台机器已停用" in tree.text(), "the retirement")
        kiosk.scan_until(away[1], lambda tree: tree.screen == "scan")
        answer = kiosk.wait(lambda tree: "正在按码上的地址" not in tree.text(), "the answer")
        self.assertEqual([row["station"] for row in hub.report("request")], [own.id])
        self.assertIn("要换驿站，请先找技术员", answer.text())
        kiosk.wait_log("has records at its former station")
        self.assertIn("这台机器已停用", kiosk.tap("scan.close").text())
        kiosk.scan_until(home[1], lambda tree: tree.screen == "scan")
        kiosk.wait_online()

        # With an empty data folder the kiosk counts as new, and the enrolment code that was refused
        # before still works.
        kiosk.stop()
        Path(kiosk.data).rename(kiosk.data + ".old")
        kiosk.station, kiosk.token = other, away[0]
        kiosk.start().wait_online()
        self.assertEqual(hub.rows("SELECT station FROM kiosk ORDER BY number"),
                         [{"station": own.id}, {"station": other}])
        self.assertEqual([row["station"] for row in hub.report("request")], [own.id])

    def test_a_kiosk_that_missed_the_move(self):
        self.begin()
        hub, kiosk, former = self.hub, self.kiosk, self.hub.url
        hub.ctl("address", former)
        self.hire()
        wait_until(lambda: kiosk.scan(self.badge).has("key.1"), "the account")
        kiosk.end_visit()
        hub.stop()
        hub.port = free_port()
        self.stage.clocks.pass_s(3600)
        hub.start()
        self.assertRegex(self.ask_doctor(), "(?s)hub's address has changed.*Check its power")
        self.assertIn("scan a new enrolment code", hub.ctl("address", hub.url, check=False).stderr)
        self.assertRegex(self.ask_doctor(), f"moved to {hub.url}.*scan a new enrolment code")
        expect(sign_in(hub, self.badge, self.pin).get("/counter/admin"), "扫新的登记码")

        self.sign_in_at_kiosk()
        kiosk.tap("staff.machine")
        kiosk.wait(lambda tree: former in tree.text() and "扫新的登记码" in tree.text(), "the advice")
        kiosk.scan(hub.ctl("enroll", "--station", "demo", "--qr").splitlines()[1])
        kiosk.wait_online()
        self.assertEqual(len(hub.rows("SELECT id FROM kiosk")), 1)

    def test_a_kiosk_goes_back_as_the_manual_says(self):
        english, chinese = (Path(ROOT, "assets/manual", name).read_text("utf-8")
                            for name in ("backup.md", "technicians/updates.md"))
        renames = re.findall(r"`(kiosk\.db\S*)` to `(\S+)`", english)
        self.assertEqual(re.findall(r"`(kiosk\.db\S*)` 改名成 `(\S+?)`", chinese), renames)
        self.begin(self.stage.content_with_small_series())
        kiosk, data = self.kiosk, Path(self.kiosk.data)
        kiosk.stop()
        with closing(sqlite3.connect(data / "kiosk.db")) as database:
            database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
        shutil.copy(data / "kiosk.db", data / "kiosk.db.vN")
        kiosk.start().wait_online()
        kiosk.book_small_table()
        kiosk.wait_handed_over()
        kiosk.stop()
        for old, new in renames:
            if (data / old).exists():
                (data / old).rename(data / new)
        kiosk.start().wait_online()
        kiosk.wait(lambda tree: tree.screen == "home", "the content")
        kiosk.book_small_table()
        kiosk.wait_handed_over()
        self.assertEqual(len(self.hub.report("booking")), 2)
        self.assertNotIn("repaired", self.ask_doctor() + self.hub.ctl("status"))
        kiosk.wait_log("is rebuilt after the rollback")

    def test_a_long_name_and_a_forgotten_pin(self):
        self.begin()
        self.assertEqual(len(LONG_NAME), 25)
        expect(Client(self.hub.port).get("/counter"), "忘了密码？请站长")
        manager = self.hire(LONG_NAME)
        page = expect(manager.get("/counter/admin/staff/aili"), LONG_NAME)
        expect(submit(manager, page, 'name="name"', {"name": LONG_NAME + "长"}), "最多 25 个字")
        self.assertIn("at most 25 characters", self.hub.ctl(
            "staff", "change", "--id", "aili", "--name", LONG_NAME + "长", check=False).stderr)
        self.assertIn(LONG_NAME, self.sign_in_at_kiosk().text())

        expect(submit(manager, manager.get("/counter/new"), 'name="what"',
                      {"what": "井盖松了", "f.a.topic": "other", "f.a.how-urgent": "soon"}), "记下了")
        ticket = self.hub.rows("SELECT ticket FROM request")[0]["ticket"]
        submit(manager, manager.get("/counter/matter/" + ticket), 'value="withdraw"')
        publish(manager, manager.get("/counter/content/series/edit/micro-class"), {"f.name": "小课堂"})
        for table, key in (("ticket", "helper"), ("publication", "name")):
            rows = self.hub.rows("SELECT body FROM feed WHERE tbl = ?", table)
            self.assertIn(f'"{key}":"{LONG_NAME}"', str(rows))

    def sign_in_at_kiosk(self):
        wait_until(lambda: self.kiosk.scan(self.badge).has("key.1"), "the account")
        for digit in self.pin:
            self.kiosk.tap("key." + digit)
        return self.kiosk.wait(lambda tree: tree.screen == "desk", "the staff's screen")


if __name__ == "__main__":
    ending.main()
