"""Tests a report that somebody is trapped in a flood which was reported before. Staff must see one
incident."""

import os
import pathlib
import re
import shutil

from pages import Form, PageTest
from hub.web.test_drafts import Tab

import ending
from stage import ROOT

FLOOD = {"f.a.place.at": "estate/fangji", "f.a.place.building": "3", "f.a.depth": "knee"}


class LifeTest(PageTest):
    def setUp(self):
        """Starts a hub with content as a station might have written it, without the keys
        `danger_to_life` and `fire`."""
        super().setUp()
        content = pathlib.Path(self.stage.folder, "own")
        shutil.copytree(os.path.join(ROOT, "kiosk-config"), content)
        for path in (content / "requests.yaml", content / "demo" / "sensors.yaml"):
            text = re.sub(r", (danger_to_life|fire): \w+", "", path.read_text("utf-8"))
            path.write_text(text.replace("id: smoke,", "id: yangan,"), "utf-8")
        self.begin(count=1, content=str(content))
        self.desk = Form(self.page, re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.M)[1])
        self.desk.sign_in(self.li)

    def report(self, trapped, urgency):
        Tab(self.desk, "/counter/new/request/flood").submit(
            'name="f.a.depth"', **FLOOD, **{"f.a.trapped": trapped})
        row, = self.hub.report("request", kind="flood", urgency=urgency)
        return row["ticket"]

    def open(self, browser, path):
        browser.value("window.isLeft = true")
        browser.open(self.page + "/counter" + path)
        browser.wait("!window.isLeft")

    def test_a_merge_keeps_the_danger(self):
        lead = self.report("nobody", "now")
        trapped = self.report("somebody", "rescue")
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        self.open(browser, "/matter/%s/merge" % trapped)
        browser.click("[name=result][value='%s']" % lead)
        browser.follow(".dock .primary")
        self.open(browser, "/matter/" + lead)
        self.assertIn("有人困住", browser.value("document.querySelector('#dangers').textContent"))
        self.assertIn("有人困住", browser.value("document.querySelector('h1').textContent"))
        self.assertEqual(browser.value("document.querySelectorAll('#alerts .rings').length"), 1)
        self.assertNotIn(lead, browser.value("document.querySelector('#alerts').innerHTML"))
        self.check_page(browser, "life-request")

        browser.follow("#dangers a")
        self.check_page(browser, "life-alarm")
        browser.follow("main [value='alarm.take'] ~ button, main button[value='alarm.take']")
        self.assertEqual((self.state(lead), self.state(trapped)), ("taken", "taken"))
        self.hub.ctl("request", lead, "refuse", "--by", "wang", "--note", "不归我们管")
        self.open(browser, "/matter/" + lead)
        self.assertIn("还没有人说危险解除了", browser.text())

        self.open(browser, "/alarm_chain")
        assumed = browser.value("document.querySelector('#assumed').textContent")
        self.assertIn("“积水淹水”的“有人困住”答应 15 分钟内到场", assumed)
        self.assertIn("“烟感报警”按火警处理", assumed)
        self.check_page(browser, "life-assumed")


if __name__ == "__main__":
    ending.main()
