"""A wish, a small work and a donation on the staff's pages, with the example content."""

import datetime
import os
import re

from pages import Form, PageTest
from hub.web.test_ledger_tables import LEDGER, Page

import ending
from stage import ROOT

CALLER = {"phone": "13800000021", "f.name": "王"}
# Adding a day of the month gives the day number of that date in January 2027.
JANUARY = (datetime.date(2026, 12, 31) - datetime.date(1970, 1, 1)).days


class NeighboursTest(PageTest):
    def last(self, table, order):
        return self.hub.rows(f"SELECT * FROM {table} ORDER BY {order} DESC LIMIT 1")[0]

    def at(self, path, expected=""):
        page = Page(self.client, path if path.startswith("/") else LEDGER + path)
        self.assertIn(expected, page.text())
        return page

    def take(self, kind, answers):
        page = self.at("/counter/new/request/" + kind)
        page.submit('name="turn"', **CALLER, **{"f.a." + key: one for key, one in answers.items()})
        self.assertIn('value="take"', page.page)
        page.submit('value="take"')
        return self.last("request", "op")["ticket"]

    def close(self, ticket, move, warning):
        page = self.at(f"/counter/matter/{ticket}/{move}", warning)
        page.submit('name="why"', why="0", note="只给本人看")
        return page

    def post(self, wall, ticket, words):
        self.at(f"walls/{wall}/t.{ticket}/words").send("posting.save", words=words)
        return f"walls/{wall}/" + self.last("posting", f"source = '{ticket}'")["id"]

    def a_wish_is_claimed_by_phone(self):
        wish = self.take("small-wish", {"what": "lamp", "handover": "fetch"})
        self.at("/counter/slip/" + wish, "联系您核实")
        path = self.post("wish-wall", wish, "一盏台灯")
        self.assertNotRegex(self.at("/counter/slip/" + wish, "查询码").text(), "联系您核实|最晚")
        self.at("/counter/new/request/wish-claim/" + path[-32:], "说的是：一盏台灯")
        first = self.at("walls/wish-wall", "替邻居认领").open("posting.1.claim")
        second = self.at(path).open("posting.claim")
        for page in (first, second):
            page.submit('name="turn"', **CALLER, **{"f.a.how": "bring"})
        self.assertIn("一盏台灯", first.text())
        self.assertIn("先认领了", second.text())
        self.assertEqual(self.last("posting", "id")["claim"], self.last("request", "op")["ticket"])
        self.assertEqual(self.client.ask("/counter/new/request/donate/" + path[-32:])[0], 404)
        self.close(wish, "refuse", "也会撤下")
        self.at("/counter", "不用准备了")
        self.at(path, "不用准备了").press("posting.called")
        self.assertNotIn("不用准备了", self.at("/counter").text())

    def a_small_work_is_refused(self):
        work = self.take("small-works", {"place.at": "estate/fangji", "place.building": "3",
                                         "what": "bench", "households": "9"})
        path = self.post("works-wall", work, "门口加长椅")
        self.close(work, "refuse", "")
        page = self.at("/counter/matter/" + work, "在墙上写一句结果")
        link = re.search(r'href="([^"]*/outcome[^"]*)"', page.page)[1]
        self.at(link, "大家都看得到").send("posting.save", words="会挡住消防通道")
        self.at(path, "会挡住消防通道")
        for address in ("walls/works-wall", path):
            page = Form("http://127.0.0.1:%d" % self.hub.port).ask("/S/demo/" + address)[1]
            self.assertRegex(page, "(?s)这次没办成.*会挡住消防通道")
            self.assertNotIn("只给本人看", page)

    def one_family_gets_both_wheelchairs(self):
        gift = self.take("donate", {"what": "aids", "state": "good", "count": "2"})
        self.assertIn("记好了", self.close(gift, "done", "“轮椅拐杖（共捐 2 件）”会记入").text())
        self.assertTrue(self.at("matching/list/resource").row("轮椅拐杖"))
        need = self.take("resource-need", {"what": "equipment", "when": "weekday",
                                           "house.at": "estate/fangji", "house.building": "3"})
        offer = self.last("offer", "id")["id"]
        self.at(f"matching/pair/{need}/{offer}", "还剩 2 件").open("pair.last").press("pair.order")
        self.assertFalse(self.at("matching/list/resource").row("轮椅拐杖"))
        self.at("matching/offer/" + offer, "已经给完了")

    def close_station(self, first, last):
        return self.at("closures/other").send("closure.next", first=first, last=last, door="shut")

    def agree(self, ticket, day):
        page = self.at(f"/counter/matter/{ticket}/agree")
        page.submit('name="day"', day=str(JANUARY + day), time="0")

    def a_closure_lists_its_visits(self):
        door = {"door.at": "estate/fangji", "door.building": "3", "door.unit": "1单元",
                "door.room": "101"}
        chosen = self.take("home-repair", {"what": "tap", f"when.h.{JANUARY + 16}.1": "1",
                                           f"when.h.{JANUARY + 23}.0": "1", **door})
        stairs = {"place.at": "estate/fangji", "place.building": "1", "place.unit": "1单元"}
        lead, duplicate = (self.take("property", {"what": "light", **stairs}) for _ in "ab")
        self.at(f"/counter/matter/{duplicate}/merge").submit('value="merge"', result=lead)
        self.assertEqual(self.last("request", "op")["merged_into"], lead)
        self.agree(lead, 18)
        self.agree(duplicate, 15)
        review = self.close_station("2027-01-15", "2027-01-16")
        rows = {ticket: re.search(r'(?s)data-part="due\.%s"(.*?)</li>' % ticket, review.page)
                for ticket in (chosen, duplicate)}
        self.assertIn("居民选了1月16日 周六", rows[chosen][1])
        self.assertRegex(rows[duplicate][1], "约好1月15日 周五 9:00")
        self.assertEqual(review.text().count("约好1月"), 1)

    def two_wishes_are_claimed_before_a_closure(self):
        claims = {}
        for words in ("一个书包", "一双棉鞋"):
            path = self.post("wish-wall", self.take("small-wish", {"what": "lamp",
                                                                   "handover": "fetch"}), words)
            self.at(path).open("posting.claim").submit('name="turn"', **CALLER,
                                                       **{"f.a.how": "bring"})
            claims[path] = self.last("request", "op")
        for words in ("一个书包", "一双棉鞋"):
            self.at("/counter/list", "认领微心愿：" + words)
        (first, waiting), (second, postponed) = claims.items()
        self.at(second, "请先接单").open("posting.postpone").submit('value="take"')
        self.at(second).open("posting.postpone").submit('name="until"', until="2027-01-29",
                                                        why="0", note="下周才有空")
        self.assertGreater(self.last("posting", f"id = '{second[-32:]}'")["claim_until"],
                           postponed["due_at"] + 7 * 86400)

        self.close_station("2027-01-18", "2027-01-22").send("closure.publish")
        self.assertNotRegex(self.at("/counter/new/request/home-repair").text(), "1月19日")
        self.at(f"/counter/matter/{postponed['ticket']}/agree", "1月18日 周一（没人）")
        self.stage.clocks.pass_s(9 * 86400)
        page = Form("http://127.0.0.1:%d" % self.hub.port).ask("/T/" + waiting["ticket"])[1]
        self.assertNotIn("认领的时间过了", page)
        self.assertRegex(page, "1月2[35]日")
        self.client.sign_in(self.head)
        self.assertRegex(self.at("/counter/matter/" + waiting["ticket"]).text(), "1月2[35]日")
        self.assertNotIn("超时", self.at("/counter/matter/" + waiting["ticket"]).text())

    def test_neighbours(self):
        self.begin(count=0, content=os.path.join(ROOT, "kiosk-config"),
                   public_url="https://yizhan.example",
                   inside=["sh", "-c", 'exec "$@" --phones on', "sh"])
        self.client = Form(self.page, re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.M)[1])
        self.client.sign_in(self.head)
        self.a_wish_is_claimed_by_phone()
        self.a_small_work_is_refused()
        self.one_family_gets_both_wheelchairs()
        self.a_closure_lists_its_visits()
        self.two_wishes_are_claimed_before_a_closure()


if __name__ == "__main__":
    ending.main()
