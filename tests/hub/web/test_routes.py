"""Tests the example content's rules for routing requests, from a clerk's form to the request's
page, without a browser."""

import os
import re
import unittest

from pages import Form, PageTest
from hub.web.test_drafts import Tab
from hub.web.test_intake import CALLER, DOOR

from stage import ROOT, wait_until

REPAIRER = "partner.zhang-repairs"


class RoutesTest(PageTest):
    def note(self, kind, fields):
        Tab(self.client, "/counter/new/request/" + kind).submit('name="f.a.what"', **fields)
        return self.hub.rows("SELECT ticket FROM request ORDER BY op DESC")[0]["ticket"]

    def test_routes(self):
        self.begin(count=0, content=os.path.join(ROOT, "kiosk-config"))
        self.client = Form(self.page, re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.M)[1])
        self.client.sign_in(self.head)
        self.assertIn("给“张师傅水电维修”吗", self.client.ask("/counter/new/request/home-repair")[1])
        self.assertNotIn("f.reader.", self.client.ask("/counter/new/request/errand-shop")[1])

        leak = self.note("home-repair",
                         {**DOOR, **CALLER, "f.a.what": "leak", "f.reader." + REPAIRER: "yes"})
        body = self.hub.rows("SELECT body FROM op WHERE kind = 'file' ORDER BY n DESC")[0]["body"]
        self.assertIn('"%s":1' % REPAIRER, body)
        page = Tab(self.client, "/counter/matter/%s/transfer" % leak).text()
        self.assertEqual(re.findall(r"(\S+)（推荐）", page), ["张师傅水电维修"])
        self.assertEqual(page.count("张师傅水电维修"), 1)
        self.assertLess(page.index("张师傅水电维修"), page.index("卫生服务站"))

        lamps = [self.note("property", {"f.a.place.at": "estate/" + estate, "f.a.what": "light",
                                        "f.a.place.building": "2"})
                 for estate in ("xuefu", "lane-houses")]
        wait_until(lambda: self.hub.rows("SELECT op FROM job"), "the route")
        self.assertEqual(
            self.hub.rows("SELECT ticket, party, owner FROM job JOIN request USING(ticket)"),
            [{"ticket": lamps[1], "party": "wutong-property", "owner": "wang"}])


if __name__ == "__main__":
    unittest.main()
