"""Tests the usage statistics over a scripted week at a real kiosk, with a power cut, an outage, and
restores of hub and kiosk. The script counts what it does, and the database view, the staff page and
the Excel report must show the same counts."""

import collections
import datetime
import html
import io
import os
import re
import shutil
import zipfile

import database
import ending
from forms import FormTest
from plain_client import Client
from sealed import find_in_clear
from stage import wait_until

WORDS, RARE_WORDS = "qqvvqq", "qqvvzz"
DAY_S = 86400
PAGE = "/counter/figures/use"
# The tolerance for the kiosk's count of seconds in service. Real time passes besides the simulated
# time, and a power cut loses some seconds.
CLOCK_SLACK_S = 300


def find_cells(page, kiosk):
    row = re.search(r'<tr data-kiosk="%s">.*?</tr>' % kiosk, page, re.DOTALL)[0]
    return re.findall(r"<td[^>]*>(.*?)</td>", row)


class UseTest(FormTest):
    wakes = True

    @property
    def today(self):
        return self.stage.clocks.now().date().isoformat()

    def read_open(self, what):
        """Returns, by date, the usage counts of the kind `what` that the kiosk has stored but not
        yet reported to the hub in an op."""
        rows = database.rows(os.path.join(self.kiosk.data, "kiosk.db"),
                             "SELECT day, n FROM use_open WHERE what = ?", (what,))
        first = datetime.date(1970, 1, 1)
        return {str(first + datetime.timedelta(row["day"])): row["n"] for row in rows}

    def wake(self):
        if self.kiosk.settled().screen == "attract":
            self.kiosk.display.hand.tap(540, 960)
            self.kiosk.wait(lambda tree: tree.screen == "home" and tree.settled)

    def leave(self, *counts):
        """Ends the visit, and adds these counts to the expected totals."""
        self.kiosk.end_visit()
        for what, item in (("visits", ""), *counts):
            self.expected[self.today, what, item] += 1
        wait_until(lambda: self.read_open("visits").get(self.today)
                   == self.expected[self.today, "visits", ""], "the visit to be written")

    def tap(self, *ids):
        for what in ids:
            tree = self.kiosk.tap(what)
        return tree

    def search(self, words):
        self.tap("home.search")
        self.kiosk.type(words)
        return self.kiosk.wait(lambda tree: tree.settled and tree.node("field.search").value)

    def miss(self, words=WORDS):
        self.search(words)
        self.leave(("missed", ""))

    def read_errand(self):
        self.tap(self.search("laorenbutie").ids("found.page.old-age")[0])
        self.leave(("errand", "old-age"))

    def send_form(self):
        self.file(self.kiosk, phone=None)
        self.leave(("tile", "menu.report"), ("begun", "request.property"),
                   ("sent", "request.property"), ("prints", ""))

    def abandon_form(self):
        self.tap("menu.report", "item.property", "item.go")
        self.leave(("tile", "menu.report"), ("begun", "request.property"))

    def make_secret_visits(self):
        self.search("buxianghuole")
        self.kiosk.end_visit()
        self.tap("menu.services", "nav.home")
        self.tap(self.search("falvwenti").ids("found.request.legal")[0])
        self.kiosk.end_visit()

    def pass_in_service(self, seconds):
        self.expected[self.today, "seconds", ""] += seconds
        self.stage.clocks.pass_s(seconds)

    def pass_night(self, wakes=True):
        """Advances the clock to 10:00 the next morning, with the kiosk running through the
        night. Waking the kiosk then may take a touch, which counts as its last use."""
        now, ended = self.stage.clocks.now(), self.today
        self.pass_in_service(DAY_S - (now.hour * 3600 + now.minute * 60 + now.second))
        wait_until(lambda: ended not in self.read_open("report"), "the day to end")
        self.pass_in_service(10 * 3600)
        wait_until(lambda: self.read_open("seconds").get(self.today), "the hours to be written")
        if wakes:
            self.wake()

    def restart_hub(self):
        self.hub.start()
        self.pass_in_service(30)  # The kiosk waits up to this long between its attempts to sync.
        self.kiosk.wait_handed_over()

    def restart_kiosk(self):
        self.kiosk.token = None
        self.kiosk.start().settled()

    def play_week(self):
        backup, copy = (os.path.join(self.stage.folder, name) for name in ("backup.db", "copy"))
        self.send_form()
        self.miss()
        self.miss(RARE_WORDS)
        self.make_secret_visits()
        self.read_errand()
        self.kiosk.wait_handed_over()
        self.hub.ctl("backup", backup)
        self.pass_night()

        self.miss()
        self.kiosk.kill9()
        shutil.copytree(self.kiosk.data, copy)
        self.restart_kiosk()
        self.abandon_form()
        self.miss()
        self.hub.stop()
        self.pass_night()

        self.miss()
        self.pass_night()

        self.restart_hub()
        wait_until(lambda: len(self.hub.report("use", what="visits")) == 3, "the days offline")
        self.assertNotIn(WORDS, self.get(PAGE))
        self.assertEqual(self.hub.report("use", what="errand"), [])
        self.assertNotIn("高龄津贴", self.get(PAGE))
        self.miss()
        self.hub.stop()
        self.hub.ctl("restore", "--no-journal", backup)
        self.hub.ctl("staff", "confirm")
        self.assertEqual(self.hub.report("use"), [])
        self.restart_hub()
        self.pass_night()

        # The kiosk is about to be restored from `copy`, which holds the second day's counts as they
        # were before the power cut. It will therefore report that day again.
        wait_until(lambda: len(self.hub.report("use", what="visits")) == 4, "the days again")
        self.kiosk.wait_handed_over()
        self.kiosk.stop()
        shutil.rmtree(self.kiosk.data)
        shutil.move(copy, self.kiosk.data)
        del self.expected[self.today, "seconds", ""]
        self.restart_kiosk()
        for _ in range(4):
            self.read_errand()
        for _ in range(3):
            self.pass_night(wakes=False)
        del self.expected[self.today, "seconds", ""]
        wait_until(lambda: len(self.hub.report("use", what="seconds")) == 7, "the whole week")
        self.assertEqual(len(self.hub.report("op", kind="use_day", verdict="accepted")), 8)

    def get(self, path, raw=False):
        client = Client(self.hub.port)
        client.sign_in(self.manager)
        page = client.get(path)
        self.assertEqual(page.status, 200, path)
        return page.body if raw else html.unescape(page.body.decode())

    def check_view(self):
        expected = collections.Counter()
        for (day, what, item), n in self.expected.items():
            expected[day[:7] if what == "errand" else day, what, item] += n
        found = {(row["period"], row["what"], row["item"]): row["n"]
                 for row in self.hub.report("use", station="demo")}
        for key in expected.keys() & found.keys():
            if key[1] == "seconds" and abs(found[key] - expected[key]) < CLOCK_SLACK_S:
                found[key] = expected[key]
        self.assertEqual(found, dict(expected))

    def check_page(self):
        totals = collections.Counter()
        for (_, what, _), n in self.expected.items():
            totals[what] += n
        row = [str(n) for n in (totals["visits"], 7, round(totals["seconds"] / 3600),
                                totals["prints"], totals["missed"])]
        page = self.get(PAGE)
        self.assertEqual(find_cells(page, "demo-1"), row + ["1月16日"])
        self.assertEqual(find_cells(page, "demo-2"), ["—", "0", "—", "—", "—", "—"])
        self.assertRegex(page, WORDS + "</b><small>5 人次")
        self.assertNotIn(RARE_WORDS, page)
        for words in ("高龄津贴</span> <b>5<", "反映问题</span> <b>2<", "2 人次开始填，1 人次没交",
                      "驿站机上自己办</span> <b>1 件（100%）"):
            self.assertIn(words, page)
        for link in re.findall(r'href="([^"]*(?:missed_words|_errand)[^"]*)"', page):
            self.get(link)

        with zipfile.ZipFile(io.BytesIO(self.get("/counter/figures.xlsx?period=2027-01",
                                                 raw=True))) as book:
            files = [book.read(name).decode() for name in book.namelist()]
        numbers = [" ".join(re.findall(r"<v>([^<]*)</v>", cells)) for text in files
                   for cells in re.findall(r"<row.*?</row>", text, re.DOTALL)]
        self.assertTrue(any(one.endswith(" ".join([row[1], row[0], *row[2:]])) for one in numbers))
        self.assertFalse(any(WORDS in text for text in files))

    def check_unused(self):
        self.assertNotIn("天没人用", self.get("/counter/admin") + self.get(PAGE))
        self.stage.clocks.pass_s(12 * DAY_S)
        wait_until(lambda: re.search(r"demo-1\">((?!</li>).)*15 天没人用",
                                     self.get("/counter/admin"), re.DOTALL), "the warning")
        self.assertIn("天没人用", self.get(PAGE))

    def check_director(self):
        """Checks that a director sees, one click after signing in, which kiosk is used least and
        which searches failed, and that a second click downloads the month's report."""
        self.hub.execute("INSERT INTO use_count VALUES('demo-2', 'seconds', 20830, 1, '', 3600)")
        director = Client(self.hub.port)
        director.sign_in(self.hub.ctl("staff", "add", "--id", "zhu", "--name", "朱", "--role",
                                      "viewer", "--all-stations"))
        self.assertIn(PAGE, director.get("/counter").links)
        page = director.get(PAGE)
        text = page.body.decode()
        self.assertEqual(re.findall(r'data-kiosk="([^"]*)"[^\n]*用得最少', text), ["demo-2"])
        self.assertIn(WORDS, text)
        for link in page.links:
            self.assertEqual(director.get(link).status, 200, link)
        self.assertNotRegex(text, "/ledger/|/content/")
        book = director.get(re.search(r'formaction="([^"]*)"', text)[1] + "?period=2027-01")
        self.assertTrue(book.body.startswith(b"PK"))
        return director

    def open_station(self):
        self.expected = collections.Counter()
        self.hub = self.stage.start_hub(counter=True)
        self.manager = self.hub.ctl("staff", "add", "--id", "wang", "--name", "王", "--role",
                                    "head", "--station", "demo")
        self.kiosk = self.stage.start_kiosk()

    def test_a_day_without_visits_is_not_the_last_use(self):
        self.open_station()
        self.search("buxianghuole")
        self.kiosk.end_visit()
        self.pass_in_service(3600)
        wait_until(lambda: find_cells(self.get(PAGE), "demo-1")[-1] == "1月12日", "the touch")
        self.pass_in_service(DAY_S)
        wait_until(lambda: self.hub.report("use", what="seconds"), "the day's totals")
        cells = find_cells(self.get(PAGE), "demo-1")
        self.assertEqual((cells[0], cells[-1]), ("0", "—"))

    def test_a_week(self):
        self.open_station()
        # This kiosk is killed at once, so it never reports any use.
        self.stage.start_kiosk().kill9()
        self.play_week()
        self.check_view()
        self.check_page()
        self.check_unused()
        self.kiosk.stop()
        self.hub.ctl("rebuild")
        self.assertEqual(sum(row["n"] for row in self.hub.report("use", what="visits")),
                         sum(n for key, n in self.expected.items() if key[1] == "visits"))
        self.check_director()
        for words in (WORDS, RARE_WORDS):
            self.assertEqual(find_in_clear(self.stage.folder, words), [])


if __name__ == "__main__":
    ending.main()
