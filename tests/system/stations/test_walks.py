"""Walks the kiosk's screens and the staff pages of the three stations at a staffed hour, on a day
off and at night. A walk fails on a name, day or place of the example, on a tile that leads to
nothing, and on a promise that the hours cannot keep. The kiosk's walk also checks the layout.

With YIZHAN_SHOTS=DIR it leaves the transcripts there.
"""

import datetime
import html
import os
import pathlib
import re
import subprocess
import unittest

import stations

from clocks import BEIJING
from stage import BIN, ROOT, StageTest

PAGES_MAX = 400
EXAMPLE_WORDS = ("梧桐", "临河", "示范街道", "暖新", "000-0", "二楼", "一楼大厅", "多功能厅", "消防志愿队",
                 "应急队", "银发管家", "小哥休息区", "Wutong", "Linhe", "Riverside")
# Matches a weekday that is not part of a date, as in "每周四" or "约周四的律师".
RHYTHM = re.compile(r"每周[一二三四五六日]|周[一二三四五六日](?:的|见|上门|、周)")
PLAIN_HOURS = re.compile(r"(?<!时间 )(?<!白天 )(?<!\d)\d+ (?:小时|分钟)内?(?:有人|到(?! |派出所)|回话|上门|处理|联系|先)")
# Matches the staff pages that are not checked, because they do not describe one station as it is
# now: the guide, the wizard, the search vocabulary, the editor's empty forms, and the page of
# hours, which quotes what the kiosk says at other times.
GENERAL_PAGES = re.compile(
    r"lang=|/counter/(guide|setup|hours|content/subject|content/\w+/new)|\.(xlsx|pdf|csv)")
# Matches text on a staff page that makes no statement about this station: lists of choices, a
# field's sample answer, and the forms of other stations.
NOT_IN_FORCE = re.compile(r'<select.*?</select>|比如“.*?”|本站不收.*?</li>', re.DOTALL)
TEXT_PAGE_BYTES = 400  # A page without controls must have this much to read.
# The screen that a tile opens must have a control whose id begins with one of these. Its tabs and
# its navigation do not count.
OFFERS = ("seen.", "item.", "topic.", "session.", "amenity.", "ask.", "tickets.")


def list_example_words():
    """Returns EXAMPLE_WORDS together with the names of the example station's areas, estates, roads
    and people."""
    words = set(EXAMPLE_WORDS)
    for name in ("grids", "places", "staff"):
        text = pathlib.Path(ROOT, "kiosk-config/demo", name + ".yaml").read_text("utf-8")
        words.update(re.findall(r"(?:name|steward): \{zh: ([^,，]{3,})", text))
    return words - {"驿站门口", "换电柜"}


class WalkTest(StageTest):
    maxDiff = None
    example_words = list_example_words()

    def check_text(self, where, text):
        own_days = {"每周" + "一二三四五六日"[stations.WEEKDAYS.index(day)]
                    for name, day in self.answers.programmes.items() if name.endswith(".days")}
        found = [word for word in self.example_words
                 if word in text and word not in self.answers.station.get("streets", "")]
        found += [day for day in RHYTHM.findall(text) if day not in own_days]
        found += PLAIN_HOURS.findall(text)
        if not self.answers.is_staffed(self.moment):
            found += re.findall("现在有人值班|工作人员马上来|就在这里等", text)
            if "night_phone" not in self.answers.hours:
                found += re.findall("(?:值班电话|急事请打|值班) +" + self.answers.station["phone"], text)
        if not own_days:
            found += re.findall("看看后面几天", text)
        for word in found:
            self.faults.setdefault(text[max(text.index(word) - 20, 0):][:50], where)

    def check_due(self, form, seconds):
        due = datetime.datetime.fromtimestamp(int(seconds), BEIJING)
        if due <= self.moment or not self.answers.is_staffed(due):
            self.faults["filed on %s, due on %s" % (self.moment, due)] = form

    def check_tile(self, tile, screen, *values):
        *controls, text_bytes = values
        is_read = screen == "page" and int(text_bytes) >= TEXT_PAGE_BYTES
        if screen == "home" or not (is_read or any(one.startswith(OFFERS) for one in controls)):
            self.faults["%s leads to nothing" % tile] = screen

    def walk_kiosk(self, content):
        done = subprocess.run(
            [os.path.join(BIN, "walk"), ROOT, os.path.join(BIN, "icons.bin"),
             *"1080 1920 215 zh normal light high".split()],
            env={**os.environ, "WALK_CONTENT": content, "WALK_STATION": self.own.id,
                 "WALK_AT": "%d" % self.moment.timestamp()},
            capture_output=True, text=True, timeout=600, check=False)
        if os.environ.get("YIZHAN_SHOTS"):
            pathlib.Path(os.environ["YIZHAN_SHOTS"], "walk-%s-%d.txt" % (
                self.answers.kind, self.moment.day)).write_text(done.stdout, "utf-8")
        lines = {"SCREEN": [], "TILE": [], "DUE": []}
        for word, *values in (line.split("\t") for line in done.stdout.splitlines()):
            lines.setdefault(word, []).append(values)
        if done.returncode != 0:
            self.faults["\n".join(list(lines)[3:]) + done.stderr] = "the kiosk's walk"
        for screen, *texts in lines["SCREEN"]:
            self.check_text(screen, " ".join(texts))
        for tile in lines["TILE"]:
            self.check_tile(*tile)
        for due in lines["DUE"]:
            self.check_due(*due)
        self.assertGreaterEqual(min(len(lines["TILE"]), len(lines["DUE"])), 5, self.faults)
        self.assertTrue(("现在有人值班" if self.answers.is_staffed(self.moment) else "现在没人值班")
                        in done.stdout, self.moment)
        return len(lines["SCREEN"])

    def walk_staff_pages(self):
        """Opens every page of the navigation, and one page of each sort that those link to."""
        client = self.own.client
        self.assertIn(self.answers.station["name"], client.sign_in(self.own.manager).body.decode())
        waiting, seen = [("/counter/more", 0)], set()
        while waiting:
            link, depth = waiting.pop(0)
            sort = re.sub(r"\d+|\?.*", "", link)
            if sort in seen or GENERAL_PAGES.search(link):
                continue
            seen.add(sort)
            self.assertLess(len(seen), PAGES_MAX)
            page = client.get(link)
            if page.status != 200:
                self.faults["%s answers %d" % (link, page.status)] = "staff pages"
            if page.links:
                text = re.sub(r"<[^>]*>", " ", NOT_IN_FORCE.sub(" ", page.body.decode()))
                self.check_text(link, " ".join(html.unescape(text).split()))
            waiting += [(one, depth + 1) for one in page.links if depth < 2]
        self.assertGreater(len(seen), 30)
        return len(seen)

    def walk(self, answers, *moments):
        self.answers, self.faults = answers, {}
        self.own = stations.start(self.stage, answers)
        content = self.own.export()
        for name in moments or answers.moments:
            self.moment = answers.moments[name]
            self.stage.clocks.pass_s(self.stage.clocks.seconds_until(self.moment))
            print("%s, %s: %d screens, %d staff pages" % (
                answers.kind, name, self.walk_kiosk(content), self.walk_staff_pages()))
        self.assertEqual(len(self.faults), 0,
                         "".join("\n%s: %s" % (where, what) for what, where in self.faults.items()))


class Sample(WalkTest):
    def test_the_rest_stop_on_a_day_off(self):
        self.walk(stations.REST_STOP, "day off")


class All(WalkTest):
    def test_the_centre(self):
        self.walk(stations.CENTRE)

    def test_the_rest_stop(self):
        self.walk(stations.REST_STOP)

    def test_the_service_point(self):
        self.walk(stations.POINT)


if __name__ == "__main__":
    unittest.main()
