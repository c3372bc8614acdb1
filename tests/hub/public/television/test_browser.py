"""The television's page in a real browser, which has a network namespace and a clock of its own.

The test holds the page's timers (timers.js). With YIZHAN_SHOTS=DIR it leaves pictures there.
"""

import json
import os
import pathlib
import shutil
import time
import unittest

import boxes
import hall_television
from hall import Detector, make_event, write_content
from pages import Browser
from paths import CONTENT
from plain_client import Client
from stage import StageTest, wait_until

TIMERS = pathlib.Path(__file__).with_name("timers.js").read_text("utf-8")
HUB = "10.77.0.254"
# These times repeat the constants in television.js and television_port.h.
RETRY_MS, ANSWER_MS, STALE_MS, SLIDE_S, TICK_S = 2000, 15000, 3600000, 12, 10
STEP_S = 3600
WEEKS = {"from": "2027-01-12", "until": "2027-01-31"}
EVENTS = [
    make_event("couplets", {"zh": "写春联，迎新年", "en": "Spring couplets"}, 11, icon="brush"),
    make_event("fair", {"zh": "迎新春邻里写春联送福字游园会", "en": "Neighbours' New Year fair"},
               12, photo="haircut"),
    *(make_event("class-%d" % hour, {"zh": "长者课堂", "en": "A class for elders"}, hour)
      for hour in (17, 18, 19))]
NOTICES = [
    {"id": "water", "kind": "change", "title": "周四上午停水，3 至 6 号楼请提前存水",
     "body": "水务公司更换阀门。来水以后，请先放一会儿再用。", **WEEKS},
    {"id": "advert", "kind": "news", "title": "医养大集", "photo": "fair", **WEEKS}]
WHY_NOT = None


class Television(Browser):
    def __init__(self, inside, log):
        self.inside = inside
        super().__init__((1280, 720), log)
        self.ask("Page.enable")
        self.ask("Page.addScriptToEvaluateOnNewDocument", source=TIMERS)

    def command(self, is_whole):
        return ["env", "-u", "LD_PRELOAD", *self.inside, *super().command(is_whole),
                "--no-proxy-server"]

    def wait_state(self, state, fires_ms=RETRY_MS):
        self.wait("(timers.fire(%d), document.body.className === %s)"
                  % (fires_ms, json.dumps(state)))

    def measure(self):
        self.ask("Performance.enable")
        for _ in range(3):
            self.ask("HeapProfiler.collectGarbage")
        metrics = self.ask("Performance.getMetrics")["metrics"]
        figures = {one["name"]: one["value"] for one in metrics}
        return {"timers": self.value("timers.count()"),
                **{name: figures[name] for name in ("Nodes", "JSEventListeners", "JSHeapUsedSize")}}


class BrowserTest(StageTest):
    wakes = True

    def setUp(self):
        if WHY_NOT is not None:
            self.skipTest("this kernel allows no network namespaces: " + WHY_NOT)
        self.boxes = self.enterContext(boxes.Boxes(["hall"]))
        self.content = os.path.join(self.stage.folder, "content")
        shutil.copytree(CONTENT, self.content)
        write_content(os.path.join(self.content, "demo"), series=EVENTS, notices=NOTICES)
        self.hub = self.stage.start_hub(content=self.content, counter=True,
                                        options=hall_television.make_options("0.0.0.0"))
        self.hub.ctl("address", "https://%s:8443" % HUB)
        self.manager = Client(self.hub.port)
        self.manager.sign_in(self.hub.ctl("staff", "add", "--id", "wang", "--name", "王", "--role",
                                          "head", "--station", "demo"))
        self.address = hall_television.issue(self.hub, self.manager, "demo")
        self.assertRegex(self.address, "^http://%s:" % HUB)
        self.set = Television(self.boxes.inside("hall"), os.path.join(self.stage.folder, "set.log"))
        self.addCleanup(self.set.close)
        self.open()

    def open(self, query=""):
        self.set.open(self.address + query)
        self.set.wait_for("#events .shown")

    def look(self, name):
        """Checks that no text on the television's page is cut off, and saves a screenshot if
        YIZHAN_SHOTS is set."""
        self.set.wait("[...document.images].every(one => one.naturalWidth > 0)")
        if folder := os.environ.get("YIZHAN_SHOTS"):
            os.makedirs(folder, exist_ok=True)
            self.set.screenshot(os.path.join(folder, "television-%s.png" % name))
        self.assertEqual(self.set.value(
            "[...document.querySelectorAll('.cut')].map(one => one.textContent)"), [], name)

    def take_numbers(self, count):
        kiosk = self.stage.start_kiosk(content=self.content)
        for _ in range(count):
            for what in "visitor.elder", "menu.queue", "nav.end":
                kiosk.tap(what)
        kiosk.wait_handed_over()
        kiosk.stop()

    def call(self, number):
        """Calls the next queue number as staff do. Returns the delay until the television showed
        `number`, and whether the hub's periodic timer ticked meanwhile."""
        form = next(form for form in self.manager.get("/counter/guests").forms
                    if form.fields.get("to") == ["next"])
        values = {name: value[0] for name, value in form.fields.items()}
        self.set.run("""window.called = new Promise(done => {
            const watcher = new MutationObserver(() => {
                if (document.getElementById("number")?.textContent !== %s) return;
                watcher.disconnect();
                done(Date.now());
            });
            watcher.observe(document.getElementById("call"), {childList: true});
        }); 0""" % json.dumps(number))
        tick, began = self.stage.clocks.now().timestamp() // TICK_S, time.time()
        self.manager.submit(form, values)
        self.set.wait("document.getElementById('number')?.textContent === " + json.dumps(number))
        has_ticked = self.stage.clocks.now().timestamp() // TICK_S != tick
        return self.set.run("called") / 1000 - began, has_ticked

    def test_a_call_a_lost_hub_a_fire_and_a_revoked_address(self):
        self.look("morning")
        self.take_numbers(6)
        # At least one called queue number must appear without help from any timer: the page's
        # timers are stopped, and the hub's only timer is its periodic tick.
        calls = [self.call("A%d" % number) for number in (1, 2, 3)]
        print("a call was shown after", ", ".join("%.0f ms" % (1000 * one) for one, _ in calls))
        self.assertIn(False, [has_ticked for _, has_ticked in calls])
        self.assertRegex(self.set.text(), r"正在叫号\s+A3\s+请到服务窗口(?s:.*)请准备\s+A4 A5 A6")
        self.look("calls")
        self.open("?lang=en")
        self.look("calls-en")
        self.open()
        for turn in range(1, 4):
            self.set.run("timers.repeat(1)")
            self.look("slide-%d" % turn)
        self.set.run("timers.repeat(1); window.isSamePage = true")

        self.lose_the_hub()
        self.stage.clocks.pass_s(180)
        self.set.wait("document.body.innerText.includes('已经叫到')")
        self.look("earlier-call")
        Detector(self.hub, "demo").report(smoke_state=1)
        self.set.wait("document.body.innerText.includes('请马上离开驿站')")
        self.look("fire")
        hall_television.move(self.manager, "demo", "revoke")
        self.set.wait_state("revoked")
        self.assertNotIn("请马上离开驿站", self.set.text())
        self.look("revoked")

    def check_numbers_and_places(self, are_shown):
        self.set.wait("""(document.querySelector('#events .shown .tag.good') ||
                          timers.repeat(1))""")
        text = self.set.text()
        self.assertEqual(["A3" in text, "还有 12 位" in text, "没联网" not in text], [are_shown] * 3,
                         text)

    def lose_the_hub(self):
        self.check_numbers_and_places(True)
        for stop in self.hub.stop, self.hub.kill9:
            stop()
            self.set.wait_state("lost")
            self.check_numbers_and_places(False)
            self.look("lost")
            self.hub.start()
            self.set.wait_state("")
            self.check_numbers_and_places(True)
        self.boxes.unplug("hall")
        self.set.wait_state("lost", ANSWER_MS)
        self.check_numbers_and_places(False)
        self.set.wait_state("gone", STALE_MS)
        self.assertEqual(self.set.value("document.querySelectorAll('.slide').length"), 0)
        self.look("gone")
        self.boxes.plug("hall")
        self.set.wait_state("")
        self.check_numbers_and_places(True)
        self.assertTrue(self.set.value("window.isSamePage"))

    def pass_days(self, days):
        """Lets the days pass in steps of STEP_S. After each step, the page gets an update from the
        hub and changes its slide as often as it would in that time."""
        for _ in range(days * 86400 // STEP_S):
            self.stage.clocks.pass_s(STEP_S)
            now = self.stage.clocks.now()
            shows_now = ("(timers.fire(%d), document.body.className === '' && /%d日.* %d:/.test("
                         "document.querySelector('.now').textContent))"
                         % (RETRY_MS, now.day, now.hour))
            wait_until(lambda: self.set.value(shows_now), shows_now)
            self.set.run("timers.repeat(%d)" % (STEP_S // SLIDE_S))

    def test_a_week(self):
        self.set.run("window.isSamePage = true")
        self.pass_days(1)
        before = self.set.measure()
        self.pass_days(7)
        after = self.set.measure()
        self.assertTrue(self.set.value("window.isSamePage"))
        # The two days have different events, so the counts of DOM nodes, timers and listeners are
        # compared with a freshly loaded page.
        self.open()
        self.set.wait("document.images[0].onerror")
        new = self.set.measure()
        print("after a day:", before, "\na week later:", after, "\nopened anew:", new)
        for name in "timers", "Nodes", "JSEventListeners":
            self.assertLessEqual(after[name], new[name], name)
        self.assertLess(after["JSHeapUsedSize"], before["JSHeapUsedSize"] * 1.1)


if __name__ == "__main__":
    WHY_NOT = boxes.enter()
    unittest.main(verbosity=1 if WHY_NOT is None else 2)
