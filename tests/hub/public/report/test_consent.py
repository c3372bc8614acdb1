"""Tests at a real hub that a resident's consent, given on a phone, in a clerk's form or on the
request's staff page, decides what an outside system may read."""

import json
import re
import unittest

from hub.public.report.test_report import HOLE, ReportTest, Tab

PHONE = "13800005678"


class ConsentTest(ReportTest):
    def read(self, ticket):
        page = self.ask(f"/api/v1/requests/{ticket}/personal", Authorization="Bearer " + self.key)
        answer = json.loads(page.text)
        return answer.get("withheld", answer["contact"].get("phone"))

    def find_question(self, page):
        self.assertIn("可以把您的信息给“物业&lt;b&gt;”吗？", page)
        radios = re.findall(r'<input [^>]*name="(f\.reader\.[^"]*)"([^>]*)>', page)
        self.assertEqual([" checked" in rest for _, rest in radios], [False, False])
        return radios[0][0]

    def report(self, **answers):
        return self.post({**HOLE, "join": "own", **answers})

    def test_every_form_asks(self):
        self.assertNotIn("f.reader", self.ask(self.path + "/road").text)
        self.assertNotIn("f.reader", Tab(self.staff, "/counter/new").page)
        offer = Tab(self.staff, "/counter/new/request/skill-offer").text()
        self.assertIn("列在清单上就留着；撤下或没列入，90 天后删除。", offer)
        self.assertNotIn("办完 90 天", offer)
        self.key = self.hub.ctl("api", "add", "--name", "物业<b>", "--station", "demo",
                                "--rights", "read,personal").strip()
        self.a_phone_asks()
        self.a_clerk_asks()
        self.staff_note_later_answers(self.filed()[-1])
        self.hub.ctl("rebuild")

    def a_phone_asks(self):
        name = self.find_question(self.ask(self.path + "/road").text)
        self.assertEqual(self.report().status, 303)
        person = {"phone": PHONE, "f.name": "周", "f.consent": "1"}
        self.assertIn("请选“不给”或“可以”", self.report(**person).text)
        for answer in ("no", "yes"):
            self.assertEqual(self.report(**person, **{name: answer}).status, 303)
        self.assertEqual([self.read(ticket) for ticket in self.filed()],
                         ["not_asked", "declined", PHONE])

    def a_clerk_asks(self):
        self.assertNotIn("f.reader", Tab(self.staff, "/counter/new/request/legal").page)
        for answer, expected in (("yes", PHONE), ("no", "declined"), ("", "not_asked")):
            tab = Tab(self.staff, "/counter/new")
            values = {"what": "灯不亮", "phone": PHONE, "f.a.topic": "other",
                      "f.a.how-urgent": "danger",
                      self.find_question(tab.page): answer}
            tab.submit('name="what"', **values)
            self.assertEqual(self.read(self.filed()[-1]), expected)

    def staff_note_later_answers(self, ticket):
        tab = Tab(self.staff, "/counter/matter/" + ticket)
        self.assertIn("没问过，看不到", tab.text())
        for answer, expected in (("yes", PHONE), ("no", "declined"), ("yes", PHONE)):
            before = tab.page
            for _ in range(2):
                tab.page = before
                tab.submit('value="consent"', result=answer)
            self.assertEqual(self.read(ticket), expected)
        self.assertIn("记下：撤回同意", tab.text())
        self.assertEqual(len(self.hub.rows("SELECT op FROM consent")), 3)


if __name__ == "__main__":
    unittest.main()
