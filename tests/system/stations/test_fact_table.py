"""A row that is added to the table of facts appears on each of its surfaces.

The two arguments are a hub and a kiosk that were linked with longer_facts.c. Their table shows an
event's `whom` a second time, under another label.
"""

import os
import re
import sys
from unittest import mock

import ending
import stage
import stations
from system.stations import test_events
from system.upgrade.users import text

PROGRAMS = {"yizhan-hub": sys.argv.pop(1), "yizhan-kiosk": sys.argv.pop(1)}
ADDED, DEADLINE, CAUTION = r"哪一年\W+会员", "前一天 17:00 前预约", r"请留意\W+先洗头"


def read_words(page):
    return re.sub(r"<[^>]*>", " ", page)


class FactTable(test_events.EventTest):
    def use_longer_table(self):
        folder = os.path.join(self.stage.folder, "programs")
        os.mkdir(folder)
        for name in os.listdir(stage.BIN):
            os.symlink(PROGRAMS.get(name, os.path.join(stage.BIN, name)),
                       os.path.join(folder, name))
        self.enterContext(mock.patch.object(stage, "BIN", folder))
        self.stage.programs = folder

    def assert_has(self, words, *patterns):
        for pattern in patterns:
            self.assertRegex(words, pattern)

    def test_each_surface(self):
        self.use_longer_table()
        self.begin(stations.CENTRE)
        facts = {"whom": "会员", "not_done": "先洗头", "closes_minutes.day": "1",
                 "closes_minutes.time": "17:00"}
        event = self.add(facts)["id"]
        session = event + ".2027-01-15"
        phone = f"/S/{self.own.id}/activities/{session}"
        form = self.ask(phone)
        self.assert_has(read_words(form.text), ADDED, DEADLINE, CAUTION)
        self.assert_has(read_words(text(self.open("new/book/" + event))), ADDED, DEADLINE, CAUTION)
        poster = read_words(text(self.open("poster/" + event)))
        # The page has the poster and a text for the group chat, so each fact occurs twice. Both
        # give the booking deadline as a date.
        for pattern in ADDED, "1月14日 周四 17:00 前预约", CAUTION:
            self.assertEqual(len(re.findall(pattern, poster)), 2, poster)
        ticket = self.ask(phone, {**form.hidden(), "f.seats": 1}).ticket_path()
        self.assert_has(read_words(self.ask(ticket).text), ADDED, CAUTION)
        calendar = self.ask(ticket.partition("?")[0] + "?calendar=1").text.replace("\r\n ", "")
        self.assert_has(calendar, "BEGIN:VEVENT", ADDED, CAUTION)

        self.kiosk = self.own.start_kiosk(printer="none:")
        self.assert_has(self.tap("home.all", "session." + session).text(), ADDED, DEADLINE, CAUTION)
        self.assert_has(self.tap("session.book", "contact.none").text(), ADDED, CAUTION)
        # Without a printer, the screen shows the fields of the slip.
        self.assert_has(self.tap("submit").text(), "编号", ADDED, CAUTION)


if __name__ == "__main__":
    ending.main()
