"""After a restore that lost some data, a manager whose account has not been confirmed again can
still respond to alarms and care alerts. She can read the address and phone numbers for those that
she takes charge of, and nothing about anybody else."""

import glob
import os
import re

import database
import ending
import ledger_forms
import stations
from hub.web.test_intake import send
from plain_client import Client
from system.privacy import wizard_station
from system.stations.test_programmes import StationTest
from system.upgrade.users import expect, submit, text

LEDGER = "/counter/ledger/"
WITHHELD = "账号确认以前"
# For each resident: the name, the flat number, and the phone numbers of the resident and of the
# family.
ELDERS = {"alert": ("臧佩瑶", "701", "13700000101", "13700000102"),
          "alarm": ("郗蕙芷", "802", "13700000201", "13700000202"),
          "calm": ("訾韫珂", "903", "13700000301", "13700000302")}
NOTE, REQUEST = "血压偏高要复查", "门锁坏了要换"
CRY = ("我不想活了，今晚就想结束", "13800376031")


def read(page):
    return re.sub(r"\s", "", text(page))


class Unconfirmed(StationTest):
    def enter(self, elder, result, typed=()):
        return submit(self.client, self.open("ledger/care/enter/" + self.ids[elder]),
                      f'value="result.{result}"', {"part": "result." + result, **dict(typed)})

    def add_elders(self):
        table = os.path.join(self.stage.folder, "register.csv")
        with open(table, "w", encoding="utf-8") as file:
            file.write("姓名,现住址,手机号码,联系人电话\n")
            file.writelines("%s,北苑小区3栋1单元%s室,%s,%s\n" % one for one in ELDERS.values())
        self.hub.ctl("import", table, "--station", self.own.id, "--yes")
        self.ids = dict(zip(ELDERS, (row["id"] for row in self.hub.rows(
            "SELECT id FROM resident ORDER BY number")), strict=True))
        for elder in ELDERS:
            self.enter(elder, "seen", {"f.consent.yes": "1", "f.words": NOTE})

    def cry_from_a_phone(self):
        phone, path = Client(self.hub.port), f"/R/{self.own.id}/message"
        # Redirects are not followed, because they lead to the hub's public address.
        phone.follow = lambda page: page
        sent = submit(phone, phone.get(path), 'name="f.a.words"',
                      {"f.a.words": CRY[0], "phone": CRY[1], "f.consent": "1"}, path)
        self.assertEqual(sent.status, 303)

    def setUp(self):
        self.enterContext(database.on_sqlite)
        self.own, self.kiosk = wizard_station.start(self.stage, stations.CENTRE)
        self.hub, self.client = self.own.hub, self.own.client
        self.add_elders()
        send(self.client, self.open("new"), {"what": REQUEST, "f.a.topic": "other",
                                             "f.a.how-urgent": "usual"})
        submit(self.client, self.open(f"ledger/care/kinds/{self.ids['alert']}/daily-call"),
               'value="consent.self"')
        self.enter("alarm", "no_answer")
        submit(self.client, self.open("ledger/care/enter/" + self.ids["alarm"]), '"care.raise"')
        backup = os.path.join(self.stage.folder, "night.db")
        self.hub.ctl("backup", backup)
        self.kiosk.stop()
        self.hub.stop()
        # 32 hours pass, so that the next day's care call is missed, which raises an alert.
        self.stage.clocks.pass_s(32 * 3600)
        for lost in glob.glob(self.hub.db + "-*") + [self.hub.db, self.hub.db + ".journal"]:
            os.remove(lost)
        self.hub.ctl("restore", backup)
        self.assertIn("unconfirmed", self.hub.ctl("staff", "list"))
        self.hub.start()
        self.cry_from_a_phone()
        self.client.sign_in(self.own.manager)

    def crawl(self):
        """Returns the personal details found on all pages that link from the manager's start page,
        and on the page of every record."""
        paths = ["/counter", "/counter/alerts", "/counter/pulse"]
        paths += ["/counter/matter/" + row["ticket"] + end for end in ("", "/done", "/merge")
                  for row in self.hub.rows("SELECT ticket FROM request")]
        paths += [start + one for one in self.ids.values() for start in (
            "/counter/resident/", LEDGER + "care/enter/", LEDGER + "care/help/",
            LEDGER + "care/file/")]
        seen = ""
        for path in paths:
            page = self.client.get(path)
            seen += read(page)
            paths += [link for link in dict.fromkeys(page.links) if link not in paths
                      and not re.search(r"/new/|lang=|/guide", link)]
            self.assertLess(len(paths), 300)
        secrets = [NOTE, REQUEST, *CRY]
        for name, room, *phones in ELDERS.values():
            secrets += [name, "单元" + room, *phones]
        return {secret for secret in secrets if secret in seen}

    def expect_elder(self, page, elder):
        name, room, *phones = ELDERS[elder]
        door = {name, "单元" + room, *phones}
        self.assertEqual({one for one in door if one not in read(page)}, set())
        return door

    def find_alarm(self, is_cry):
        row, = self.hub.rows("SELECT id FROM alarm WHERE is_discreet = ?", int(is_cry))
        return LEDGER + "alarm/one/" + row["id"]

    def test_she_reads_what_she_takes(self):
        expect(self.client.get("/counter"), WITHHELD)
        self.assertEqual(self.crawl(), set())

        page = self.client.get(LEDGER + "care/enter/" + self.ids["alert"])
        taken = self.expect_elder(ledger_forms.fill(self.client, page, "case.take", {}), "alert")
        self.assertEqual(self.crawl(), taken)

        page = submit(self.client, self.client.get(self.find_alarm(False)), 'value="alarm.take"')
        taken |= self.expect_elder(page, "alarm")
        self.assertEqual(self.crawl(), taken)

        page = submit(self.client, self.client.get(self.find_alarm(True)), 'value="alarm.take"')
        expect(expect(page, CRY[0]), "tel:" + CRY[1])
        other, cry = (row["ticket"] for row in self.hub.rows(
            "SELECT ticket FROM request ORDER BY op"))
        for typed in {"move": "merge", "result": other}, {"move": "take", "ticket": other}:
            expect(submit(self.client, page, 'value="withdraw"', typed), WITHHELD)
        self.assertEqual(self.hub.report("request", ticket=other)[0]["state"], "filed")
        submit(self.client, page, 'value="withdraw"', {"move": "reply", "text": "马上打给您"})
        expect(self.client.get("/counter/matter/" + cry), "马上打给您")
        self.assertEqual(self.crawl(), taken | set(CRY))

        self.hub.ctl("staff", "confirm")
        expect(self.open("ledger/care/enter/" + self.ids["calm"]), ELDERS["calm"][0])


if __name__ == "__main__":
    ending.main()
