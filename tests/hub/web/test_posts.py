"""Changes of post and hand-overs of chosen rows, as a manager and two officers make them."""

import os
import pathlib
import re
import types

from pages import Clerk, Form, PageTest
from hub.web.test_drafts import Tab
from test_ledger_tables import LEDGER, Page

import ending
from stage import ROOT

REGISTER = ("姓名,住址\n王秀兰,纺机新村3栋2单元501\n马桂英,纺机新村3栋1单元302\n"
            "李长顺,梧桐里二区1栋1单元101\n")
STAIRS = {"f.a.place.at": "estate/fangji", "f.a.place.building": "3", "f.a.what": "light",
          "f.name": "王"}


class PostsTest(PageTest):
    browser = None

    def setUp(self):
        super().setUp()
        self.begin(count=1, content=os.path.join(ROOT, "kiosk-config"))
        register = pathlib.Path(self.stage.folder, "register.csv")
        register.write_text(REGISTER, "utf-8")
        self.hub.ctl("import", str(register), "--station", "demo")
        self.authority = re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.M)[1]
        self.wang = self.log_in(self.head)
        self.liu = self.log_in(self.hire("liu", "刘姐", "officer", "--grids", "g1"))
        self.zhou = self.log_in(self.hire("zhou", "小周", "officer", "--grids", "g2"))
        self.people = [row["id"] for row in
                       self.hub.rows("SELECT id FROM resident ORDER BY number")]
        for officer, person in zip((self.liu, self.liu, self.zhou), self.people):
            Tab(officer, LEDGER + "care/new/" + person).submit('value="care.open"')
            Tab(officer, LEDGER + "care/kinds/" + person).submit('value="begin.1"')

    def hire(self, account, name, role, *more):
        said = self.hub.ctl("staff", "add", "--id", account, "--name", name, "--role", role,
                            "--station", "demo", *more)
        return types.SimpleNamespace(badge=re.search(r"YZB-\S+", said)[0],
                                     pin=re.search(r"^\s+(\d{6})$", said, re.M)[1])

    def log_in(self, clerk):
        client = Form(self.page, self.authority)
        client.sign_in(clerk)
        return client

    def stewards(self):
        return [row["steward"] for row in self.hub.rows(
            "SELECT steward FROM care_file JOIN resident ON id = person ORDER BY number")]

    @staticmethod
    def today(client):
        return Tab(client, "/counter").text()

    @staticmethod
    def tick(page, *ids):
        """Ticks the rows with these ids, or else all that are shown, and presses 交给别人 (hand
        over)."""
        ids = ids or re.findall(r'name="tick\.([^"]+)"', page.page)
        page.submit('id="ticks"', part="posts.give", **{"tick." + one: "1" for one in ids})
        return page

    def look(self, name, path, *ticks):
        """Takes screenshots of the manager's page in both languages, if YIZHAN_SHOTS is set."""
        folder = os.environ.get("YIZHAN_SHOTS")
        if not folder:
            return
        if self.browser is None:
            self.browser = self.open_browser()
            self.sign_in(self.browser, self.head)
        for language, size in (("zh", (1366, 768)), ("en", (390, 844))):
            self.browser.ask("Emulation.setDeviceMetricsOverride", width=size[0], height=size[1],
                             deviceScaleFactor=1, mobile=False)
            self.browser.open("%s%s?lang=%s" % (self.page, path, language))
            self.browser.wait_for("main")
            self.browser.screenshot(os.path.join(folder, "posts-%s-%s.png" % (name, language)))
            if ticks:
                for one in ticks:
                    self.browser.click("[name='tick.%s']" % one)
                self.browser.follow("[value='posts.give']")
                self.browser.screenshot(
                    os.path.join(folder, "posts-%s-give-%s.png" % (name, language)))

    def test_two_officers_swap_grids(self):
        self.assertNotIn("岗位和交接：", self.today(self.wang))
        page = Page(self.wang, "/counter/admin/staff/liu")
        self.assertIn("关爱档案 2 份", page.text())
        page.submit('name="role"', name="刘姐", role="officer", **{"grid.g2": "on"})
        self.assertRegex(page.text(), "(?s)权限马上按新岗位算.*找网格员：银发网格.*王秀兰")
        self.assertNotIn("王秀兰", Tab(self.liu, LEDGER + "care/files").text())
        self.assertIn("李长顺", Tab(self.liu, LEDGER + "care/files").text())
        said = self.hub.ctl("staff", "change", "--id", "zhou", "--grids", "g1")
        self.assertRegex(said, "(?s)Mr Zhou.*Care files: 1")
        self.assertEqual(self.stewards(), ["", "", ""])
        # The resident is now in Zhou's grid and counts in his figures, so he sees her even before
        # any hand-over.
        self.assertIn("王秀兰", self.today(self.zhou))
        self.assertIn("3 份档案等着分结对人", self.today(self.wang))
        self.look("today", "/counter")
        self.look("waiting", LEDGER + "posts", *self.people[:2])
        self.tick(Page(self.wang, LEDGER + "posts/_former.liu")).send("shift.save", to="zhou")
        self.tick(Page(self.wang, LEDGER + "posts/of/zhou"), self.people[2]).send(
            "shift.save", to="liu")
        self.assertEqual(self.stewards(), ["zhou", "zhou", "liu"])
        self.assertRegex(self.today(self.wang), r"2 项要看一下\s+2 处还没跟着岗位改")

    def test_a_move_reaches_the_manager_of_all_stations(self):
        chief = self.log_in(Clerk(self.hub, "chief", "head", None))
        self.hub.ctl("staff", "change", "--id", "wang", "--grids", "g3")
        page = Page(chief, "/counter/admin/staff/liu")
        page.submit('name="role"', name="刘姐", role="officer", works_at="riverside")
        self.assertRegex(page.text(), "(?s)已调到别的驿站.*王秀兰")
        Tab(chief, LEDGER + "posts?station=riverside")
        # The manager Wang now has an area too, and so gets a community worker's start page.
        for manager in (chief, self.wang):
            page = Tab(manager, "/counter")
            self.assertIn("2 份档案等着分结对人", page.text())
            link = re.search(r'<li class="posts">.*?href="([^"]*)"', page.page)[1]
            self.assertIn("马桂英", Tab(manager, link).text())
        self.look("phone", "/counter")
        # Neither a colleague nor the other station's manager gets the list of Liu's files to hand
        # over.
        other = self.log_in(Clerk(self.hub, "qian", "head", "riverside"))
        self.assertIn("没有要交接的事和档案", Tab(other, LEDGER + "posts/of/liu?station=demo").text())
        for path in ("posts", "posts/of/liu", "shift/liu", "shift/all.files"):
            self.assertRegex(Tab(self.zhou, LEDGER + path).text(), "(?s)^(?!.*王秀兰).*探访关爱")

    def test_leave_and_coming_back(self):
        Tab(self.liu, "/counter/new/request/property").submit('name="f.a.what"', **STAIRS)
        ticket = self.hub.rows("SELECT ticket FROM request WHERE kind = 'property'")[0]["ticket"]
        self.hub.ctl("request", ticket, "take", "--by", "liu")
        accounts = self.hub.ctl("staff", "list")
        self.look("leave", LEDGER + "posts/of/liu", ticket, self.people[0])
        self.look("account", "/counter/admin/staff/liu")
        self.look("end", "/counter/admin/end/liu")
        page = self.tick(Page(self.wang, LEDGER + "posts/of/liu"))
        self.assertIn("li不能接“王秀兰”", page.send("shift.save", to="li").text())
        self.assertIn("已把 3 项交给小周", page.send("shift.save", to="zhou").text())
        self.assertEqual(self.stewards(), ["zhou"] * 3)
        self.assertIn("王秀兰", self.today(self.zhou))
        self.assertIn("2 份档案的结对人不管那个网格", self.today(self.wang))

        link = re.search(r'href="([^"?]*/posts/of/[^"?]*)',
                         Tab(self.zhou, LEDGER + "shift").page)[1]
        self.tick(Page(self.zhou, link + "/_former.liu")).send("shift.save", to="liu")
        self.assertEqual(self.stewards(), ["liu", "liu", "zhou"])
        self.assertEqual(self.hub.rows("SELECT owner FROM request WHERE kind = 'property'"),
                         [{"owner": "liu"}])
        self.assertEqual(self.hub.ctl("staff", "list"), accounts)
        self.assertNotIn("岗位和交接：", self.today(self.wang))

    def test_the_calls_of_days_off_are_handed_over(self):
        """The manager has no care file of her own, but makes the daily call to Liu's first resident
        at weekends."""
        kinds = LEDGER + "care/kinds/" + self.people[0]
        Page(self.wang, kinds + "/daily-call").press("consent.self").press("caller.wang")
        zheng = self.log_in(self.hire("zheng", "小郑", "officer", "--grids", "g1"))
        page = Page(self.wang, LEDGER + "shift")
        self.assertIn("休息日由我打电话的 1 位", page.text())
        # Zhou is not offered, because he may not read that care file.
        self.assertNotIn('value="zhou"', page.page)
        self.assertIn("已把 1 项交给小郑", page.send("shift.save", to="zheng").text())
        self.assertRegex(Tab(self.liu, kinds).text(), r"小郑\s+休息日打电话")
        self.assertNotIn("休息日", Page(self.wang, LEDGER + "shift").text())

        page = Page(self.wang, LEDGER + "posts/of/zheng")
        self.assertRegex(page.text(), r"王秀兰[^$]*休息日的电话")
        self.tick(page).send("shift.save", to="liu")
        self.assertRegex(Tab(zheng, kinds).text(), r"刘姐\s+休息日打电话")
        self.assertEqual(self.stewards(), ["liu", "liu", "zhou"])

    def add_warden(self, account, name, *elders):
        """Sets up a building rep (warden) for these elders. Returns the client of the rep's phone,
        and the id of the rep's roster card."""
        clerk = self.hire(account, name, "warden")
        Tab(self.wang, "/counter/admin/warden/" + account).submit(
            'name="place"', place="fangji/3", **{"elder." + one: "on" for one in elders})
        Page(self.wang, LEDGER + "roster/enter/new/building-head/fangji.3").send(
            "roster.save", background="from-retired", way="self", name=name)
        card = self.hub.rows("SELECT id FROM roster_card ORDER BY sealed DESC")[0]["id"]
        return self.log_in(clerk), card

    def test_building_heads_leave_the_team(self):
        wu, wu_card = self.add_warden("wu", "吴大姐", self.people[0])
        he, he_card = self.add_warden("he", "何大爷", self.people[1])
        self.assertIn("2 个楼栋长账号还没和队伍名册对上", self.today(self.wang))
        self.look("link", LEDGER + "posts/link/wu")
        self.look("ask", LEDGER + "roster/person/%s/end" % he_card)
        Page(self.wang, LEDGER + "posts").open("link.wu").send("posts.save", card=wu_card)
        self.look("leaves", LEDGER + "roster/person/%s/end" % wu_card)
        self.assertIn("王秀兰", self.today(wu))
        page = Page(self.wang, LEDGER + "roster/person/%s/end" % wu_card).press("roster.save")
        self.assertRegex(self.today(wu), "(?s)^(?!.*王秀兰).*吴大姐")
        self.look("warden", LEDGER + "posts/of/wu", self.people[0])
        self.tick(page).send("shift.save", to="he")
        self.assertRegex(self.today(he), "(?s)王秀兰.*马桂英|马桂英.*王秀兰")

        # The warden's account is not linked to the roster entry, and is not matched by name. The
        # officer is asked which account to end.
        page = Page(self.liu, LEDGER + "roster/person/%s/end" % he_card).send("roster.save")
        self.assertIn("马桂英", self.today(he))
        page.send("roster.save", warden="he")
        self.assertNotIn("马桂英", self.today(he))
        self.assertIn("3 处还没跟着岗位改", self.today(self.wang))


if __name__ == "__main__":
    ending.main()
