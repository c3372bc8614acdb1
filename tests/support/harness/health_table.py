"""Tests a table of health problems on a real hub. It causes each problem, finds it on the staff
start page, in `yizhanctl status`, in `yizhanctl doctor` and in /metrics, and cures it with the
printed remedy."""

import html
import json
import os
import re
from collections import namedtuple

from pages import Clerk, Form, PageTest

from stage import wait_until

LEVELS = {"warning": 1, "problem": 2}
EVERYWHERE = ("status", "doctor", "metrics", "page")
# The places that report a trouble which a running hub cannot know of.
OUTSIDE = ("status", "doctor")
# The places that report a trouble for which the start page has a differently worded banner.
BESIDE_PAGE = ("status", "doctor", "metrics")
REASON = "给技术员看的原因："

# `remedy` is a part of the printed remedy, and `cure` does what it says.
Case = namedtuple("Case", "check trouble level cause remedy cure places", defaults=[EVERYWHERE])


def as_it_is():
    pass


def blur(text):
    """Removes the numbers that can change between two readings: the hub may use some of its
    reserved space, and the clock may reach the next minute."""
    text = re.sub(r"(clock shows|时钟显示) [\d-]+ \d\d:\d\d", r"\1", text)
    return re.sub(r"\d+ ?M", "M", text)


class TableTest(PageTest):
    def add_manager(self, hub, station="demo"):
        self.hub = hub
        self.head = Clerk(hub, "wang", "head", station)
        self.browser = Form("http://127.0.0.1:%d" % hub.port)
        os.makedirs(os.path.join(self.stage.folder, "visitor"))

    def read_page(self, path="/counter"):
        page = self.browser.ask(path)[1]
        if 'id="badge"' in page:
            self.browser.sign_in(self.head)
            page = self.browser.ask(path)[1]
        return html.unescape(page)

    def find(self, check, trouble):
        checks = json.loads(self.hub.ctl("status", "--json", check=False).stdout)["checks"]
        return next((one for one in checks
                     if (one["id"], one["trouble"]) == (check, trouble)), None)

    def read_place(self, place):
        if place == "doctor":
            doctor = self.hub.ctl("doctor", "--lang", "en", check=False)
            self.assertEqual(doctor.returncode, "PROBLEM" in doctor.stdout, doctor.stderr)
            return doctor.stdout
        if place == "status":
            return self.hub.ctl("status", check=False).stdout
        if place == "metrics":
            return self.hub.get("/metrics")[1]
        page = self.read_page()
        self.assertIn("服务器的状况", page)
        return page

    def check_more(self, case):
        """A hook for a subclass's further checks. It runs after the case's problem has been caused
        and before it is cured."""

    def try_case(self, case):
        print(case.check, case.trouble, flush=True)
        series = 'yizhan_health{check="%s",trouble="%s",' % (case.check, case.trouble)

        def is_shown():
            if "metrics" in case.places:
                return series in self.read_place("metrics")
            return self.find(case.check, case.trouble) is not None

        case.cause()
        wait_until(is_shown, series)
        found = self.find(case.check, case.trouble)
        self.assertEqual(found["level"], case.level)
        self.assertIn(case.remedy, found["remedy"]["en"])
        label = "PROBLEM" if case.level == "problem" else "warning"
        lines = "%s %s\n        Remedy: %s\n" % (label, found["sentence"]["en"],
                                                 found["remedy"]["en"])
        # The start page shows a kiosk's name and its problem separately, never the whole sentence,
        # so for a kiosk the remedy is looked for instead.
        words, _, reason = found["remedy" if case.check == "kiosk" else "sentence"][
            "zh"].partition(REASON)
        expected = {"status": lines, "doctor": lines, "page": words,
                    "metrics": '%ssubject="%s",station="%s"} %d\n'
                    % (series, found["subject"], found["station"], LEVELS[case.level])}
        shown = {place: self.read_place(place) for place in case.places}
        for place, text in shown.items():
            self.assertIn(blur(expected[place]), blur(text), place)
        if "page" in shown:
            self.assertNotRegex(words, "[a-z]+ [a-z]+", "English belongs behind the label")
            if case.check in ("hub", "journal"):
                self.assertEqual(shown["page"].count('data-check="%s"' % case.check), 1)
            if reason:
                self.assertIn('%s <span lang="en">%s</span>' % (REASON, reason), shown["page"])
        self.check_more(case)
        self.remedy = found["remedy"]
        case.cure()
        wait_until(lambda: not is_shown(), "the end of " + series)
        self.assertIsNone(self.find(case.check, case.trouble))
        for place in case.places:
            self.assertNotIn(blur(expected[place]), blur(self.read_place(place)), place)
