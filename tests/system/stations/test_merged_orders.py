"""A work order from an office keeps its label, its deadline and its own reply sheet when it is
merged, and a caller who asked for confidentiality keeps it. The same station is used to test what a
facility's page says on a closed day."""

import re

import ending
from hub.web.search.test_notes import search
from plain_client import Client
from system.stations import test_work_orders
from system.stations.test_work_orders import PHONE, at, order, plain
from system.upgrade.users import submit, text


class Merged(test_work_orders.Centre):
    def sheet(self, ticket, query=""):
        page = text(self.page(self.zhao, ticket, "/sheet" + query))
        return re.sub(r"\s+", " ", re.sub(r"<[^>]*>", " ", page.partition("<article")[2]))

    def reply(self, ticket, words, move="reply"):
        submit(self.zhao, self.page(self.zhao, ticket), 'name="text"',
               {"text": words, "move": move})

    def test_an_order_under_a_residents_request(self):
        lead = self.note(self.zhao, "电梯坏了", {**self.place("2单元501"), "take": "1"})
        self.reply(lead, "上周看过了")
        self.move(self.zhao, lead, "work")
        ticket = self.note(self.zhao, "电梯不动", {
            **order("B2", "1月20日", "12:00"), **self.place("2单元602"), "f.withheld": "1",
            "take": "1"})
        self.merge(self.zhao, ticket, [lead])
        self.assertEqual(self.row(ticket)["merged_into"], lead)
        self.reply(lead, "配件周四到", "reply_all")
        self.reply(lead, "您儿子的低保批了")
        self.move(self.zhao, lead, "agree", {"date": "1月18日", "starts": "15:00", "ends": "16:00"})
        self.assertTrue(self.hub.rows(
            "SELECT 1 FROM ticket_event WHERE ticket = ? AND kind = 'delay'", ticket))
        label = "12345 热线 B2 · 工单期限 1月20日"
        self.assertEqual(plain(self.page(self.zhao, lead)).count(label), 2, "facts and card")
        self.assertIn(label, plain(self.qian.get("/counter/requests")))
        link = f"/counter/matter/{ticket}/sheet"
        self.assertNotIn(link, self.page(self.qian, lead).links)

        page = self.move(self.zhao, lead, "done", {"note": "王阿姨家的钥匙已还"})
        self.assertIn("整理成回复单 · 12345 热线 B2", plain(page))
        self.assertIn(link, page.links)
        sheet = self.sheet(ticket)
        self.assertRegex(sheet, "北苑小区.*3.*办理经过.*配件周四到.*上门")
        self.assertNotRegex(sheet, "低保|钥匙|上周|延期|单元")
        self.assertIn("2单元501", self.sheet(lead))
        ticks = dict(re.findall(r'name="(words\d+)"[^>]*><span[^>]*>([^<]*)',
                                text(self.page(self.zhao, ticket, "/sheet"))))
        self.assertEqual(list(ticks.values()), ["您儿子的低保批了", "已经办好了。王阿姨家的钥匙已还"])
        ticked = self.sheet(ticket, f"?{list(ticks)[1]}=1")
        self.assertRegex(ticked, "办理结果.*钥匙已还")
        self.assertNotIn("低保", ticked)

    def test_each_order_has_its_own_deadline(self):
        """Merges two pairs of work orders. One pair is merged into its order with the earlier
        deadline, and the other into that with the later one."""
        tickets = {number: self.note(self.zhao, "井盖松了", {**order(number, day), "take": "1"})
                   for number, day in (("SOON1", "1月13日"), ("LATER1", "1月20日"),
                                       ("SOON2", "1月13日"), ("LATER2", "1月20日"))}
        for one, lead in ("LATER1", "SOON1"), ("SOON2", "LATER2"):
            self.merge(self.zhao, tickets[one], [tickets[lead]])
        self.move(self.zhao, tickets["SOON1"], "delay", {"until": "1月22日", "why": "1"})
        self.assertIn("延期", self.sheet(tickets["LATER1"]))
        self.go_to(at(15, 16))
        for lead in "SOON1", "LATER2":
            self.move(self.zhao, tickets[lead], "done")
        book = self.export("view=all")
        rows = re.findall(r"(?s)<tr.*?</tr>", text(self.zhao.get("/counter/requests?view=all")))
        for number, ticket in tickets.items():
            row, = (one for one in rows if f'/matter/{ticket}"' in one)
            line, = (str(one) for one in book if number in str(one))
            said = ["晚了" in words for words in (plain(self.page(self.zhao, ticket)), row, line)]
            self.assertEqual([*said, "逾期办好" in self.sheet(ticket)], ["SOON" in number] * 4, number)
        self.assertIn("超过时限 2 件", str(book))

    def test_the_search_keeps_a_callers_confidence(self):
        ticket = self.note(self.client, "楼上半夜装修", {"f.withheld": "1", "f.name": "钟玉梅"})
        other = self.note(self.client, "楼下装修", {"f.name": "马秀英", "phone": "13800376099"})

        def find(words):
            return search(self.qian, words).partition('class="card results"')[2]
        found = find("装修")
        self.assertEqual([words in found for words in (ticket, other, "马秀英", "钟玉梅", "6021")],
                         [True, True, True, False, False])
        self.assertNotIn("钟玉梅", text(self.qian.get("/counter/slip/" + ticket)))
        for words in "钟玉梅", PHONE:
            self.assertNotIn(ticket, find(words))
        self.move(self.qian, ticket, "take")
        self.assertIn("钟玉梅", find("装修"))
        self.assertIn(ticket, find("钟玉梅"))


class ClosedDay(test_work_orders.Centre):
    def test_a_facility_names_tomorrow(self):
        amenities = self.hub.rows("SELECT id FROM content WHERE kind = 'amenity'")
        for moment, words in (at(17, 10, 1), "关着，明天 8:30 开"), (at(18, 7), "关着，8:30 开"):
            self.go_to(moment)
            pages = [Client(self.hub.port).get(f"/S/{self.own.id}/services/amenity/{one['id']}")
                     for one in amenities]
            said = re.findall("关着，.*? 开", " ".join(plain(page, is_staff=False) for page in pages))
            self.assertEqual(set(said), {words})


if __name__ == "__main__":
    ending.main()
