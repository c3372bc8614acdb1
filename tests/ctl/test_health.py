"""Each trouble of a real hub shows on the start page, in status, in doctor and in /metrics, and its
remedy cures it. Where the machine allows it, the hub's disk is a small one in a mount namespace."""

import json
import os
import re
import signal
import socket
import sqlite3
import subprocess
import sys
from pathlib import Path

from pages import Clerk, Form

import ending
import remedies
from health_table import BESIDE_PAGE, OUTSIDE, Case, TableTest, as_it_is
from stage import CONTENT, PATIENCE_S, ROOT, Hub

from system.postgres import test_standbys, test_versions
from messaging_server import ACCEPT, Http, MessagingServer

DAY_S = 86400
UNSHARE = ["unshare", "--user", "--map-root-user", "--mount"]
HAS_DISK = "YIZHAN_HAS_NAMESPACE" in os.environ
NEED_DISK = {("disk", "low"), ("disk", "full"), ("reserve", "in_use")}


class HealthTest(TableTest):
    wakes = True

    def setUp(self):
        if HAS_DISK:
            disk = Path(self.stage.folder, "disk")
            disk.mkdir()
            subprocess.run(["mount", "-t", "tmpfs", "-o", "size=300m", "tmpfs", disk], check=True)
            self.addCleanup(subprocess.run, ["umount", "--lazy", disk], check=True)
        empty = os.path.join(self.stage.folder, "empty")
        os.mkdir(empty)
        self.hub = Hub(self.stage, "disk/hub" if HAS_DISK else "hub", content=empty,
                       counter=True)
        self.hub.log = os.path.join(self.stage.folder, "hub.log")
        self.stage.hubs.append(self.hub)
        self.hub.ctl("setup", "--name", "周站长", "--address", self.hub.url)
        Path(self.hub.db + ".recovery").unlink()
        self.hub.start()
        self.ballast = Path(self.hub.db).with_name("ballast")
        self.server = self.enterContext(MessagingServer(now=self.stage.clocks.now))
        self.robot, self.phones = self.server.add("wecom"), self.server.add("aliyun")
        # This manager is for all stations, because one for a single station can be added only after
        # content is loaded.
        self.add_manager(self.hub, station=None)
        self.backups = []

    def check_more(self, case):
        link = {"damaged": 'broken" data-link="hub', "full": 'weak" data-link="hub',
                "unwritten": 'weak" data-link="hub', "silent": 'broken" data-link="kiosks',
                "failing": 'broken" data-link="channels', "keyless": 'good" data-link="hub',
                "writes_fail": 'broken" data-link="hub', "screen_off": 'broken" data-link="kiosks',
                "screen_failed": 'broken" data-link="kiosks'}
        if case.places == BESIDE_PAGE:
            self.assertIn("unreachable" if case.check == "channel" else "chain-broken",
                          self.read_page())
        link["broken"] = 'broken" data-link="phones'
        if case.trouble in link and case.check != "heartbeat":
            self.assertIn(link[case.trouble], self.read_page("/counter/alarm_chain"))

    # ---- causes and cures ----

    def follow(self, **values):
        """Runs the commands that yizhanctl printed as the remedy for the trouble under test."""
        Path(self.stage.folder, "url").write_text(self.robot.url)
        remedies.follow(self.remedy, self.hub, self.back_up, {
            "KIND": "wecom", "FILE": "url", "BACKUP": "".join(self.backups[-1:]), **values})

    def load_content(self):
        self.follow(DIR=CONTENT)
        self.head = Clerk(self.hub, "zhao", "head")
        self.browser = Form(self.browser.address)
        self.file(self.hub.enrol(), 1, "灯不亮")

    def restart(self, *options):
        self.hub.stop()
        self.hub.options = list(options)
        self.hub.start()

    def beat_at(self, path):
        """Restarts the hub so that it sends its heartbeat to `path` on itself, which stands in for
        a monitoring service."""
        self.restart("--heartbeat", self.hub.url + path)

    def take_staff_port(self):
        self.hub.stop()
        host, port = self.hub.counter.split(":")
        self.squatter = self.enterContext(socket.create_server((host, int(port))))
        self.hub.start()

    def empty_database(self):
        self.back_up()
        self.hub.stop()
        Path(self.hub.db).write_bytes(b"")

    def lose_table(self):
        self.back_up()
        self.hub.execute("ALTER TABLE channel RENAME TO gone")

    def back_up(self):
        self.backups.append("copy%d.db" % len(self.backups))
        self.hub.ctl("backup", self.backups[-1])

    def grow_backup(self):
        """Records in the database, as the hub would, that a kiosk has no room for the current
        backup copy."""
        self.hub.stop()
        self.hub.execute("INSERT INTO meta(key, value) SELECT 'backup_no_room', value ->> 'id'"
                         " FROM meta WHERE key = 'backup_copy'")
        self.hub.start()

    def type_code(self):
        code = self.hub.ctl("recovery", "--anew").strip()
        self.back_up()
        token = re.search(r'name="token" value="(\w+)"', self.read_page("/counter/admin/backup"))[1]
        self.browser.ask("/counter/admin/backup", {"token": token, "code": code})

    def restore(self):
        self.hub.stop()
        self.hub.ctl("restore", self.backups[-1])
        self.hub.ctl("staff", "confirm")
        self.hub.start()

    def damage(self):
        self.back_up()
        self.hub.execute("UPDATE op SET body = '{' WHERE kind = 'file'")
        self.assertEqual(self.hub.ctl("status", check=False).returncode, 1)

    def leave_room(self, room):
        disk = os.statvfs(self.hub.db)
        with open(self.ballast, "wb") as file:
            os.posix_fallocate(file.fileno(), 0, disk.f_bavail * disk.f_frsize - room)

    def lock_journal(self):
        self.lock = sqlite3.connect(self.hub.db + ".journal", timeout=PATIENCE_S)
        self.lock.execute("BEGIN IMMEDIATE")
        self.file("-", 1, "门坏了")
        self.stage.clocks.pass_s(31)

    def damage_journal(self):
        self.hub.stop()
        with open(self.hub.db + ".journal", "r+b") as journal:
            journal.write(b"x" * 512)
        self.hub.start()

    def refuse_writes(self):
        self.read_page()
        self.hub.execute("CREATE TRIGGER refusal BEFORE UPDATE ON meta"
                         " BEGIN SELECT RAISE(ROLLBACK, 'no'); END")
        self.stage.clocks.pass_s(61)

    def allow_writes(self):
        self.hub.execute("DROP TRIGGER refusal")
        self.stage.clocks.pass_s(61)

    def send_journal(self):
        mark = self.hub.ctl("offsite", "--mark").strip()
        for part in range(2):
            self.hub.ctl("offsite", "--sent", "copy.db.journal-%06d %s" % (part, mark))

    def restore_without_journal(self):
        self.back_up()
        self.stage.clocks.pass_s(3600)
        self.hub.kill9()
        for ending_of_file in "", "-wal", "-shm", ".journal":
            Path(self.hub.db + ending_of_file).unlink(missing_ok=True)
        self.restore()
        clerk = Form(self.browser.address).sign_in(Clerk(self.hub, "li", "greeter"))[1]
        self.assertIn("可能丢了", clerk)

    def stop_for_a_night(self):
        self.hub.stop()
        self.stage.clocks.pass_s(7 * 3600)
        self.hub.start()

    def crash(self):
        self.hub.process.send_signal(signal.SIGABRT)
        self.hub.process.wait(PATIENCE_S)
        self.hub.start()

    def set_vitals(self, **values):
        vitals = {"version": "1", "printer": "ok", "desk_printer": "none", "disk_free": 1 << 40,
                  "clock_ahead": 0, "queue": 0, "touched_at": 0, "commands": True, **values}
        self.hub.execute("INSERT OR REPLACE INTO meta VALUES('vitals.demo-1', ?)",
                         json.dumps(vitals))

    def let_channel_answer(self, answer):
        self.robot.usual = answer
        self.hub.ctl("channel", "test", "chat", check=False)

    def add_phones(self):
        phones = self.phones
        self.hub.ctl("channel", "add", "--id", "phones", "--kind", "aliyun", "--url", phones.url,
                     "--secret", phones.secret, "--key-id", phones.key_id,
                     "--sign-name", phones.sign_name, "--templates", "staff_alarm_call=T1")

    def let_phones_ask(self, may):
        right = {"dyvms:QueryCallDetailByCallId"}
        self.phones.rights = self.phones.rights | right if may else self.phones.rights - right
        self.phones.phone_limits = []
        self.hub.ctl("channel", "test", "phones", "--phone", "13900000001")

    def raise_alarm(self):
        self.file("-", 0, "sos")
        self.stage.clocks.pass_s(301)

    def take_alarm(self):
        form = re.search(r'action="(/counter/ledger)".*?</form>', self.read_page(), re.DOTALL)
        self.browser.ask(form[1], dict(re.findall(r'name="(\w+)" value="([^"]*)"', form[0])))

    def list_cases(self):
        ctl, clocks = self.hub.ctl, self.stage.clocks
        add = ("channel", "add", "--kind", "wecom", "--url", self.robot.url, "--id")

        return [
            Case("content", "none", "warning", as_it_is, "yizhanctl load", self.load_content),
            Case("backup", "none", "problem", as_it_is, "start yizhan-backup", self.follow),
            Case("backup", "keyless", "problem", as_it_is, "yizhanctl recovery", self.follow),
            Case("recovery_code", "none", "problem", Path(self.hub.db + ".recovery").unlink,
                 "recovery --anew", self.follow),
            Case("recovery_code", "untyped", "warning", self.back_up, "types it once",
                 self.type_code),
            Case("channel", "none", "warning", as_it_is, "channel add",
                 lambda: (self.follow(ID="chat"), ctl("channel", "test", "chat")), BESIDE_PAGE),
            Case("channel", "failing", "problem", lambda: self.let_channel_answer(Http(404)), "",
                 lambda: self.let_channel_answer(ACCEPT)),
            # Once a provider for phone calls is added, the alarm chain is broken, because the
            # example's duty rota has no phone number that can be dialled.
            Case("alarm_chain", "broken", "problem", self.add_phones, "See Alarm check",
                 lambda: ctl("channel", "remove", "phones"), BESIDE_PAGE),
            Case("channel", "unconfirmed", "warning",
                 lambda: (self.add_phones(), self.let_phones_ask(False)),
                 "dyvms:QueryCallDetailByCallId", lambda: self.let_phones_ask(True)),
            Case("alarm_chain", "doubtful", "warning", lambda: ctl("channel", "remove", "phones"),
                 "See Alarm check", lambda: ctl("channel", "remove", "chat")),
            Case("channel", "untried", "warning", lambda: ctl(*add, "chat"), "channel test chat",
                 self.follow),
            Case("channel", "untried", "warning", self.add_phones, "channel test phones",
                 lambda: (self.follow(NUMBER="13900000002"), ctl("channel", "remove", "phones"))),
            Case("technician", "none", "warning", as_it_is, "add --technician",
                 lambda: self.follow(ID="tech")),
            Case("channel", "untried", "warning", as_it_is, "channel test tech", self.follow),
            Case("offsite", "too_large", "warning", self.grow_backup, "download it", self.back_up),
            Case("offsite", "none", "warning", as_it_is, "download one",
                 lambda: ctl("offsite", "--passed", "nas:copy")),
            Case("heartbeat", "failing", "warning", lambda: self.beat_at("/nothing"), "--heartbeat",
                 lambda: self.beat_at("/metrics")),
            Case("staff_page", "off", "problem", self.take_staff_port, "a free port",
                 lambda: (self.squatter.close(), self.restart())),
            Case("reserve", "none", "warning", Path(self.hub.db + ".reserve").unlink, "restart",
                 self.restart),
            Case("hub", "stopped", "problem", self.hub.stop, "start yizhan-hub", self.follow,
                 OUTSIDE),
            Case("offsite", "failed", "problem", lambda: ctl("offsite", "--failed", "no room"),
                 "start yizhan-backup", lambda: ctl("offsite", "--passed", "nas:copy")),
            Case("offsite_journal", "failed", "problem",
                 lambda: ctl("offsite", "--not-sent", "no way"), "yizhan-journal.timer",
                 self.send_journal),
            Case("kiosk", "paper_out", "warning", lambda: self.set_vitals(printer="out"),
                 "new roll", self.set_vitals),
            Case("kiosk", "screen_off", "problem", lambda: self.set_vitals(no_screen="unplugged"),
                 "power and cable", self.set_vitals),
            Case("kiosk", "screen_failed", "problem", lambda: self.set_vitals(no_screen="failed"),
                 "fault number", self.set_vitals),
            Case("kiosk", "paused", "warning", lambda: self.set_vitals(paused=True),
                 "back into service", self.set_vitals),
            Case("kiosk", "no_security_updates", "warning",
                 lambda: self.set_vitals(no_security_updates=True), "MIRROR", self.set_vitals),
            Case("kiosk", "unused", "warning",
                 lambda: self.set_vitals(touched_at=int(clocks.now().timestamp()) - 15 * DAY_S),
                 "visitors can find it", self.set_vitals),
            Case("alarm", "untaken", "problem", self.raise_alarm, "take the alarm",
                 self.take_alarm),
            Case("kiosk", "silent", "problem", lambda: clocks.pass_s(31 * 60), "Check its power",
                 lambda: self.file("-", 1, "灯不亮")),
            Case("offsite_journal", "old", "problem", as_it_is, "yizhan-journal.timer",
                 self.send_journal),
            # The hub is stopped before the clock is set back. A running hub would soon store a
            # change with the wrong time, and the clock would then no longer be behind its latest
            # record.
            Case("clock", "behind", "problem", lambda: (self.hub.stop(), clocks.pass_s(0, -3600)),
                 "timedatectl", lambda: (clocks.pass_s(0, 3600), self.hub.start()), OUTSIDE),
            Case("clock", "behind", "problem", lambda: clocks.pass_s(0, -800 * DAY_S),
                 "timedatectl", lambda: (self.hub.stop(), clocks.pass_s(0, 800 * DAY_S),
                                         self.hub.believe_clock(), self.hub.start())),
            Case("clock", "doubted", "problem",
                 lambda: (self.hub.stop(), clocks.pass_s(0, 40 * DAY_S)), "correct the clock",
                 lambda: (clocks.pass_s(0, -40 * DAY_S), self.hub.start()), OUTSIDE),
            Case("hub", "writes_fail", "problem", self.refuse_writes, "journalctl",
                 self.allow_writes),
            Case("journal", "set_aside", "warning", self.damage_journal, ".journal.damaged",
                 Path(self.hub.db + ".journal.damaged").unlink),
            Case("journal", "unwritten", "problem", self.lock_journal, "journalctl",
                 lambda: (self.lock.close(), clocks.pass_s(3))),
            Case("disk", "low", "warning", lambda: self.leave_room(5 << 20), "Make room",
                 self.ballast.unlink),
            Case("disk", "full", "problem", lambda: self.leave_room(1 << 19), "Make room",
                 self.ballast.unlink),
            Case("reserve", "in_use", "problem", lambda: self.leave_room(1 << 19), "Make room",
                 self.ballast.unlink),
            Case("crash", "recent", "warning", self.crash, "to the developers",
                 Path(self.hub.db + ".crash").unlink),
            Case("outage", "ended", "warning", self.stop_for_a_night, "called for help",
                 lambda: clocks.pass_s(DAY_S)),
            Case("backup", "old", "problem", lambda: clocks.pass_s(DAY_S), "start yizhan-backup",
                 self.follow),
            Case("offsite", "old", "problem", as_it_is, "start yizhan-backup",
                 lambda: ctl("offsite", "--passed", "nas:copy")),
            Case("database", "damaged", "problem", self.damage, "yizhanctl restore", self.follow),
            Case("offsite", "restored", "problem", as_it_is, "start yizhan-backup",
                 lambda: (self.back_up(), ctl("offsite", "--passed", "nas:copy"))),
            Case("database", "unreadable", "problem", self.lose_table, "yizhanctl restore",
                 self.follow),
            Case("database", "closed", "problem", self.empty_database, "yizhanctl restore",
                 self.restore, OUTSIDE),
            Case("restore", "loss", "warning", self.restore_without_journal, "Enter again",
                 lambda: clocks.pass_s(7 * DAY_S)),
            Case("kiosk", "no_station", "problem",
                 lambda: self.hub.execute("UPDATE kiosk SET station = 'gone'"), "retire the kiosk",
                 lambda: ctl("retire", "demo-1")),
        ]

    def test_every_trouble_shows_everywhere_until_it_is_cured(self):
        for case in self.list_cases():
            if HAS_DISK or (case.check, case.trouble) not in NEED_DISK:
                self.try_case(case)

    def test_every_trouble_has_a_row_and_is_in_the_manual(self):
        header = Path(ROOT, "src/features/health/health.h").read_text(encoding="utf-8")
        listed = {(name.lower(), word) for name, word in re.findall(
            r'X\((\w+), "(\w+)"\)', header.partition("#define HEALTH_TROUBLE_LIST")[2])}
        cases = self.list_cases() + test_standbys.StandbysTest().list_cases()
        cases += test_versions.VersionsTest().list_cases()
        # All faults that a kiosk reports about itself are handled in the same way, so only these
        # four have a test case.
        reported = {("kiosk", word) for word in ("paper_out", "screen_off", "screen_failed",
                                                 "no_security_updates")}
        self.assertEqual({case[:2] for case in cases}, listed | reported)
        manual = Path(ROOT, "assets/manual/technicians/operate.md").read_text(encoding="utf-8")
        for check, trouble in listed:
            self.assertRegex(manual, r"\n\| `%s` \|.*（`%s`）" % (check, trouble))


if __name__ == "__main__":
    if HAS_DISK or subprocess.run([*UNSHARE, "true"], check=False).returncode != 0:
        ending.main()
    else:
        os.execvpe(UNSHARE[0], [*UNSHARE, sys.executable, "-B", *sys.argv],
                   {**os.environ, "YIZHAN_HAS_NAMESPACE": "1"})
