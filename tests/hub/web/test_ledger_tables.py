"""Care, the rota, walls, offers, events and the roster  at the PC, as tables and forms."""

import html
import os
import re

from pages import Clerk, Form, PageTest
from hub.web.test_drafts import Tab

import ending
from stage import ROOT

LEDGER = "/counter/ledger/"
REGISTER = ("姓名,住址,手机号码,出生日期,紧急联系人,紧急联系人电话\n"
            "王秀英,纺机新村3栋2单元301,13800000001,,,\n赵德顺,纺机新村3栋2单元302,13800000002,,,\n"
            "宋金花,纺机新村3栋2单元401,13800000003,1936-06-02,宋小梅,13900000004\n")


def part(name):
    return '[data-part="%s"]' % name


class Page(Tab):
    def send(self, button, **answers):
        """Submits the form that has this button, with its shown values and these answers. A list as
        an answer stands for ticked boxes."""
        form = next(one for one in re.findall(r"<form .*?</form>", self.page, re.S)
                    if 'value="%s"' % button in one)
        fields = {"part": button}
        for tag in re.findall(r"<input [^>]*>", form):
            said = dict(re.findall(r'([\w-]+)="([^"]*)"', tag))
            if said.get("type") not in ("radio", "checkbox") or " checked" in tag:
                fields[said["name"]] = html.unescape(said.get("value", ""))
        for name, text in re.findall(r'<textarea [^>]*name="([^"]*)"[^>]*>(.*?)<', form, re.S):
            fields[name] = html.unescape(text.strip())
        for name, options in re.findall(r'<select [^>]*name="([^"]*)"(.*?)</select>', form, re.S):
            fields[name] = "".join(re.findall(r'value="([^"]*)" selected', options))
        for name, value in answers.items():
            if isinstance(value, list):
                fields.update(("f.%s.%s" % (name, one), "1") for one in value)
            else:
                fields["f." + name] = value
        self.page = self.client.ask(re.search(r'action="([^"]*)"', form)[1], fields)[1]
        return self

    def open(self, name):
        self.follow(name)
        return self

    def press(self, name):
        self.submit('data-part="%s"' % name)
        return self

    def row(self, words):
        """The text of the first row of a table that has these words."""
        rows = (re.sub(r"<[^>]*>", " ", one) for one in re.findall(r"<tr.*?</tr>", self.page, re.S))
        return next((one for one in rows if words in one), "")


class LedgerTablesTest(PageTest):
    def setUp(self):
        super().setUp()
        self.begin(count=0, content=os.path.join(ROOT, "kiosk-config"))
        path = os.path.join(self.stage.folder, "register.csv")
        with open(path, "w", encoding="utf-8") as file:
            file.write(REGISTER)
        self.hub.ctl("import", path, "--station", "demo")
        self.client = Form(self.page, re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.M)[1])
        self.client.sign_in(self.head)

    def at(self, path):
        return Page(self.client, LEDGER + path)

    def entries(self):
        return [row["result"] for row in self.hub.rows("SELECT result FROM care_entry ORDER BY op")]

    def open_files(self):
        people = [row["id"] for row in self.hub.rows("SELECT id FROM resident ORDER BY number")]
        for person in people:
            self.at("care/new/" + person).press("care.open").send(
                "care.save", ability="half-able", needs=["hair"]).press("begin.1")
        self.at("care/kinds/%s/blue-watch" % people[1]).press("consent.self")
        self.at("care/kinds/%s/daily-call" % people[2]).press("consent.self")
        self.assertRegex(self.at("care/file/" + people[0]).text(), "(?s)理发.*要人背或抬")

    def care(self):
        page = self.at("care").press("curtain.2.shut").open("visit.2.enter")
        self.assertEqual(page.send("result.seen", wish="长" * 61).page.count('class="error"'), 1)
        self.assertEqual(self.entries(), ["shut"])
        page.send("result.seen", note_2="sleep", words="夜里总醒", wish="想装个扶手")
        self.assertRegex(page.row("赵德顺"), "(?s)今天记过了.*见到了.*睡不好.*夜里总醒")
        self.assertEqual(len(self.hub.rows("SELECT op FROM request WHERE kind = 'jot'")), 1)
        # A later check of the elder's curtain does not hide the findings of the earlier visit from
        # the row.
        self.assertRegex(page.open("curtain.2.enter").send("result.open").row("赵德顺"),
                         "(?s)拉开.*夜里总醒")
        self.assertNotIn("打给家属", page.row("宋金花"))
        self.assertRegex(page.press("call.3.unanswered").row("宋金花"), "(?s)马上去.*90 岁.*打给家属")
        self.assertIn("宋小梅 · 139 0000 0004", self.at("care").open("sought.3.family").text())
        page.open("sought.3.enter").send("result.no_answer")
        self.assertIn("就打 110", page.text())
        # An elder with an open alert appears in every care list, whatever its filters.
        self.assertTrue(self.at("care/day/mine/_way.patrol").row("宋金花"))
        self.assertFalse(self.at("care/day/mine/_way.patrol").row("王秀英"))
        self.assertEqual(self.entries(), ["shut", "seen", "open", "unanswered", "no_answer"])
        other = Form(self.page, re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.M)[1])
        other.sign_in(Clerk(self.hub, "sun", "officer"))
        self.assertRegex(Page(other, LEDGER + "care/day/all").row("宋金花"), "敲门没开 · 电话没人接")
        self.assertNotRegex(Page(other, LEDGER + "care/day/all").text(), "赵德顺|夜里总醒|今天 · 没")

    def away(self):
        page = self.at("care").open("sought.3.enter").send("result.away", words="去女儿家")
        self.assertRegex(page.send("care.save", back="2027-01-15").row("宋金花"), "(?s)1月15日.*去女儿家")

    def rota(self):
        late = self.at("rota").open("shift.7.1300")
        self.at("rota").open("shift.7.1300").send("rota.save", who="sun")
        late.send("rota.save", who="li")
        self.assertIn("sun", self.at("rota").row("13:00–17:30"))
        self.assertNotIn("li", self.at("rota").row("13:00–17:30"))
        self.hub.ctl("staff", "end", "--id", "sun")
        self.assertIn("已离任，请换人", self.at("rota").row("13:00–17:30"))
        self.assertIn("陈姐", self.at("rota").open("rota.shifts").text())
        chain = self.client.ask("/counter/alarm_chain")[1].partition("<main")[2]
        self.assertTrue(LEDGER + "rota" in chain)

    def walls(self):
        page = self.at("walls/works-wall").open("wall.new")
        page.send("posting.save", words="问13900001111")
        self.assertIn("像是有电话号码", page.text())
        page.send("posting.save", words="巷口装盏灯").open("posting.1.step")
        page.send("posting.save", phrase="1")
        self.assertEqual([row["kind"] for row in self.hub.rows(
            "SELECT kind FROM op WHERE kind LIKE 'post%' ORDER BY n")], ["post", "posting_step"])

    def offers(self):
        page = self.at("matching/list/skill").open("matching.add")
        page.send("entry.save", what="修锁", kind=["mending"], name="老李", phone="1390000")
        self.assertIn("不完整", page.text())
        page.send("entry.save", phone="13900002222")
        page = self.at("matching/list/skill/_kind.mending")
        page.open(re.search(r'data-part="(offer\.\d+\.change)"', page.page)[1])
        self.assertIn("姓名和电话要一起改", page.send("entry.save", name="小李").text())
        self.assertIn("周末", page.send("entry.save", name="", time=["weekend"]).row("修锁"))
        self.assertFalse(self.at("matching/list/skill/_kind.venue").row("修锁"))
        self.assertFalse(self.at("matching/list/skill/_kind.mending/_time.evening").row("修锁"))
        page = self.at("matching/list/skill/_kind.mending/_time.weekend")
        self.assertTrue(page.row("修锁"))
        self.assertIn("matching/list/resource/_kind.mending/_time.weekend", page.page)

    def events_and_volunteers(self):
        page = self.at("events").open("events.other").send("event.save", what="guest-show")
        page.send("event.save", day="earlier").send("event.save", date="20270113")
        self.assertIn("还没到", page.text())
        page.send("event.save", date="2027-01-02").send("event.save", came="65", saying="1")
        page.open("event.volunteers").open("volunteers.add").send("volunteer.save", name="陈晓")
        self.assertIn("2 小时", page.press("volunteer.1").row("陈晓"))
        page = self.at("events/month").open("event.1.correct").send("event.save", came="66")
        self.assertIn("66 人", page.row("1月2日"))
        page = self.at("volunteers").open("volunteer.1.hours")
        page.send("hours.save", what="team-service", day="2027-01-11", minutes="90")
        self.assertIn("3.5 小时", page.row("陈晓"))
        page.open("volunteer.1.hours").send("hours.save", what="guest-show", day="earlier")
        page.send("hours.save", date="2027-01-02", minutes="60")
        self.assertIn("4.5 小时", page.row("陈晓"))
        page = self.at("events/month").open("event.1").open("event.volunteers")
        self.assertIn("当天另外记了 1 小时", page.row("陈晓"))

    def roster(self):
        page = self.at("roster/enter/new/unit-head/theatre.2")
        page.send("roster.save", unit="1", background="from-retired", way="self", name="吴大姐")
        page = self.at("roster").open("person.1.change").send("roster.save", post="micro-head")
        self.assertRegex(page.row("吴大姐"), r"2 号楼\s(?!1 单元)")
        self.assertEqual(len(self.hub.rows("SELECT op FROM envelope JOIN op ON n = op"
                                           " WHERE kind LIKE 'roster%'")), 1)

    def a_visit_is_noted_in_two_clicks(self):
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        browser.open(self.page + LEDGER + "care")
        self.assertEqual(browser.value("[innerWidth, innerHeight]"), [1366, 768])
        before = browser.clicks
        browser.follow(part("visit.1.enter"))
        self.check_page(browser, "care-visit")
        browser.follow(part("result.seen"))
        self.assertEqual((browser.clicks - before, self.entries()[5:]), (2, ["seen"]))
        browser.open(self.page + LEDGER + "rota")
        browser.follow(part("shift.7.1300"))
        self.check_page(browser, "rota")
        browser.click("label:has(%s)" % part("who.li"))
        browser.follow(part("rota.save"))
        self.assertNotIn("已离任", browser.text())
        self.a_retired_wall_keeps_its_postings(browser)

    def a_retired_wall_keeps_its_postings(self, browser):
        self.at("walls/topics-wall").open("wall.new").send("posting.save", words="车棚放哪儿")
        browser.open(self.page + "/counter/content/wall/retire/topics-wall")
        browser.wait_for("form.retire button")
        self.show(browser, "wall-retire")
        # The warning appears twice: on the page and in its form.
        self.assertEqual(browser.text().count("不会跟着撤下"), 2)
        browser.follow("form.retire button")
        self.show(browser, "wall-review")
        self.assertIn("还有 1 条没办完", browser.text())
        browser.follow(part("publish"))
        browser.wait("location.pathname.includes('/record/')")
        browser.open(self.page + LEDGER + "walls/wish-wall")
        browser.go("/ledger/walls/topics-wall")
        self.show(browser, "wall-retired")
        self.assertRegex(browser.text(), "(?s)已经撤下.*没办完的\n.*车棚放哪儿")
        self.assertNotIn("墙上的", browser.text())
        self.assertIn("已经撤下", self.at("walls/topics-wall").open("posting.1").text())
        self.assertIn("已撤下，还有 1 条没办完", self.client.ask("/counter/more")[1])
        self.at("walls/topics-wall").open("posting.1.step").send("posting.save", phrase="1")
        self.assertEqual(len(self.hub.rows("SELECT n FROM op WHERE kind = 'posting_step'"
                                           " AND code = 'accepted'")), 2)

    def a_duplicate_leads_to_the_kept_file(self):
        pair = [row["id"] for row in self.hub.rows("SELECT id FROM resident ORDER BY number")][:2]
        self.at("people/merge/%s/%s" % tuple(pair)).send(
            "people.merge", name="1", phone="1", address="1", state="1")
        gone, kept = self.hub.rows("SELECT id, kept FROM resident_merged")[0].values()
        for word in ("file", "close"):
            with self.client.opener.open(self.page + LEDGER + f"care/{word}/{gone}") as answer:
                self.assertIn(LEDGER + "care/file/" + kept, answer.url)
                self.assertIn("王秀英", answer.read().decode())

    def test_ledgers(self):
        self.open_files()
        self.care()
        self.rota()
        self.walls()
        self.offers()
        self.events_and_volunteers()
        self.roster()
        self.a_visit_is_noted_in_two_clicks()
        self.away()
        self.a_duplicate_leads_to_the_kept_file()


if __name__ == "__main__":
    ending.main()
