"""Tests failed care visits and hospital stays on the start page 今天 (Today) and the care pages,
for community workers and a manager of all stations. With YIZHAN_SHOTS set to a folder, it saves
pictures of the pages there."""

import os
import pathlib
import re
import types

from pages import Form, PageTest
from test_ledger_tables import LEDGER, REGISTER, Page

import ending
from hub.web.test_drafts import Tab
from stage import ROOT

DAY_S = 86400


class CareFollowTest(PageTest):
    browser = None

    def hire(self, name, *options):
        said = self.hub.ctl("staff", "add", "--id", name, "--name", name, *options)
        return types.SimpleNamespace(badge=re.search(r"YZB-\S+", said)[0],
                                     pin=re.search(r"^\s+(\d{6})$", said, re.MULTILINE)[1])

    def log_in(self, clerk):
        client = Form(self.page, re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.M)[1])
        client.sign_in(clerk)
        return client

    def take_pictures(self, clerk, **paths):
        folder = os.environ.get("YIZHAN_SHOTS")
        if not folder:
            return
        self.browser = browser = self.browser or self.open_browser()
        browser.clear_cookies()
        browser.open(self.page + "/counter")
        self.sign_in(browser, clerk)
        for name, path in paths.items():
            for lang in "en", "zh":
                browser.open(self.page + path + ("&" if "?" in path else "?") + "lang=" + lang)
                for width in 390, 1366:
                    browser.ask("Emulation.setDeviceMetricsOverride", width=width, height=900,
                                deviceScaleFactor=1, mobile=False)
                    browser.screenshot(os.path.join(folder, "%s-%s-%d.png" % (name, lang, width)))

    def setUp(self):
        super().setUp()
        self.begin(count=0, content=os.path.join(ROOT, "kiosk-config"))
        register = pathlib.Path(self.stage.folder, "register.csv")
        register.write_text(REGISTER, "utf-8")
        self.hub.ctl("import", str(register), "--station", "demo")
        residents = self.hub.rows("SELECT id FROM resident ORDER BY number")
        self.people = [row["id"] for row in residents]
        self.liu = self.hire("liu", "--role", "officer", "--station", "demo", "--grids", "g1")
        client = self.log_in(self.liu)
        for person in self.people:
            Page(client, LEDGER + "care/new/" + person).press("care.open")
            Page(client, LEDGER + "care/kinds/" + person).press("begin.1")
        Page(client, LEDGER + "care/kinds/%s/blue-watch" % self.people[1]).press("consent.self")
        Page(client, LEDGER + "care/agreement/" + self.people[0]).press("care.sign")
        self.enter(client, 0, "seen", words="腿脚还好")
        self.enter(client, 0, "hospital")
        page = self.enter(client, 2, "no_answer")
        self.assertRegex(page.text(), "(?s)请打给本人或家属.*家属 139 0000 0004")
        self.assertIn("tel:13900000004", Page(client, "/counter").page)
        self.take_pictures(self.liu, round="/counter", day=LEDGER + "care")

    def enter(self, client, who, result, **answers):
        return Page(client, LEDGER + "care/enter/" + self.people[who]).send("result." + result,
                                                                            **answers)

    def test_a_cold_spell(self):
        person, client = self.people[2], self.log_in(self.liu)
        switch, case = LEDGER + "response/on/cold-snap", LEDGER + "care/enter/" + person
        Page(client, switch).press("response.on")
        Page(client, LEDGER + "response/one/" + person).press("ward.unreached")
        self.assertRegex(Page(client, switch).text(), "(?s)还有 1 位居民没联系上.*仍然解除")
        self.take_pictures(self.liu, off=switch, ward=LEDGER + "response/one/" + person)
        Page(client, switch).press("response.off")
        self.hub.stop()
        self.stage.clocks.pass_s(3 * 3600)
        self.hub.start()
        gao = self.hire("gao", "--role", "greeter", "--station", "demo")
        page = Page(self.log_in(gao), LEDGER + "care/alerts")
        self.assertNotIn("0004", Page(page.client, case).text())
        self.take_pictures(gao, ringing=LEDGER + "care/alerts")
        page = page.press("sought.3.take")
        self.assertRegex(page.page, "(?s)应急时没联系上.*gao在路上.*tel:13900000004")
        self.assertIn("宋金花", page.text())
        self.assertNotRegex(page.text(), "宋小梅|看档案")
        self.assertTrue(self.hub.rows("SELECT 1 FROM op WHERE kind = 'read'"
                                      " AND body ->> 'by' = 'gao'"))
        self.take_pictures(gao, case=case)
        self.take_pictures(self.liu, going="/counter")
        client = self.log_in(self.liu)
        Tab(client, "/counter").submit('value="going"', result="going")
        self.assertIn("liu在路上", Page(client, "/counter").text())
        page = self.enter(self.log_in(gao), 2, "seen")
        self.take_pictures(gao, own=LEDGER + "care/alerts")
        self.assertIn("应急时没联系上", page.press("undo.1").text())
        self.enter(client, 2, "seen")
        self.assertIn("已联系上", Page(client, LEDGER + "response/who").text().split("宋金花")[1][:80])

    def test_nine_days_later(self):
        self.hub.stop()
        self.stage.clocks.pass_s(9 * DAY_S + 2 * 3600)
        self.hub.start()
        self.an_officer_of_another_grid_is_asked_to_go()
        boss = self.hire("boss", "--role", "head", "--all-stations")
        client = self.log_in(boss)
        Page(client, LEDGER + "care?station=riverside")
        today = Page(client, "/counter")
        self.assertRegex(today.text(), "(?s)1 位居民上门没见到.*要问问回家没有.*一直没人去")
        self.assertIn(LEDGER + "care/alerts?station=demo", today.page)
        self.assertIn("宋小梅", Page(client, LEDGER + "care/enter/" + self.people[2]).text())
        self.take_pictures(boss, today="/counter", alerts=LEDGER + "care/alerts?station=demo",
                           failed=LEDGER + "care/enter/" + self.people[2],
                           hospital=LEDGER + "care/enter/" + self.people[0],
                           storm=LEDGER + "response/who?station=demo",
                           rota=LEDGER + "rota/2027-01-18")
        self.take_pictures(self.liu, late="/counter")
        self.assertIn("1月12日起住院", Page(client, LEDGER + "response/who?station=demo").text())
        page = Page(client, LEDGER + "care/alerts").press("follow.1.home")
        self.assertTrue(page.row("宋金花") and not page.row("王秀英"))
        self.assertIn("宋金花", page.press("follow.3.raise").text())
        self.assertEqual([row["kind"] for row in self.hub.rows("SELECT kind FROM alarm")], ["care"])
        self.everybody_opens_the_alarm(boss)
        self.an_old_visit_is_taken_back_and_restored(boss, client)

    def everybody_opens_the_alarm(self, boss):
        path = LEDGER + "alarm/one/%s?station=demo" % self.hub.rows("SELECT id FROM alarm")[0]["id"]
        greeter = self.hire("gao", "--role", "greeter", "--station", "demo")
        other = self.hire("he", "--role", "officer", "--station", "demo", "--grids", "g2")
        for clerk in boss, other, greeter:
            page = Page(self.log_in(clerk), path)
            self.assertRegex(page.page, '(?s)"care.resident".*"alarm.take".*tel:120.*tel:119')
            self.assertEqual("care/enter/" in page.page, clerk is boss)
            self.assertEqual("宋金花" in page.page, clerk is boss)
        self.take_pictures(other, alarm=path)
        page.press("alarm.take")
        self.assertEqual(self.hub.rows("SELECT taken_by FROM alarm")[0]["taken_by"], "gao")
        self.take_pictures(boss, taken=path)

    def an_officer_of_another_grid_is_asked_to_go(self):
        client = self.log_in(self.hire("sun", "--role", "officer", "--station", "demo",
                                       "--grids", "g2"))
        today = Page(client, "/counter").text()
        self.assertIn("1 户的窗帘还没人去看", today)
        self.assertNotRegex(today, "上门没见到|住院|赵德顺")
        Page(client, LEDGER + "rota").open("shift.4.0830").send("rota.save", who="sun")
        self.assertIn("赵德顺", Page(client, "/counter").text())
        self.assertNotRegex(Page(client, LEDGER + "care/alerts").text(), "王秀英|宋金花")

    def an_old_visit_is_taken_back_and_restored(self, boss, client):
        file = LEDGER + "care/file/" + self.people[0]
        page = Page(client, file).press("care.look").open("undo.3")
        self.assertRegex(page.text(), "(?s)要撤回这一条吗.*见到了.*liu.*腿脚还好")
        entry, = self.hub.rows("SELECT id FROM care_entry WHERE result = 'seen'")
        self.take_pictures(boss, undo=LEDGER + "care/undo/%s/%s" % (self.people[0], entry["id"]))
        self.assertIn("boss撤回", page.press("care.undo").row("已撤回"))
        Page(client, LEDGER + "care/kinds/" + self.people[0]).press("begin.3")
        self.take_pictures(boss, file=file, resident="/counter/resident/" + self.people[2],
                           agreement=LEDGER + "care/agreement/" + self.people[0])
        self.assertFalse(page.press("restore.1").row("已撤回"))
        self.assertIn("腿脚还好", page.row("见到了"))


if __name__ == "__main__":
    ending.main()
