"""Tests that a greeter can find the request that she entered from a phone call. Her colleague can
find it only until it is taken."""

import os
import re

from hub.web.test_intake import CALLER, DOOR, Station, errors, send, text

import ending
from sealed import find_in_clear

WORDS = ("赵松柏", "装修", "zhaosongbai", "zsb", "zhuangxiu", "孙桂芳", "sgf 半夜")


def search(client, typed):
    form = next(one for one in client.get("/counter/search").forms if "find" in one.fields)
    return text(client.submit(form, {"token": form.fields["token"][0], "find": typed}))


class Notes(Station):
    def check(self, client, tickets):
        for typed in WORDS:
            results = search(client, typed).partition('class="card results"')[2]
            self.assertEqual(re.findall(r'/matter/(\w+)"', results), tickets, typed)

    def check_own_form(self, author, colleague):
        """Both clerks can find a request of any kind by the caller's name, until one of them takes
        it."""
        send(author, author.get("/counter/new/request/home-repair"),
             {"f.a.what": "tap", **DOOR, **CALLER, "f.name": "张建国"})
        ticket = self.hub.rows("SELECT ticket FROM request ORDER BY op DESC")[0]["ticket"]
        for clerk in author, colleague:
            self.assertIn(ticket, search(clerk, "张建国"))
        self.take(colleague, ticket)
        self.assertIn(ticket, search(colleague, "张建国"))
        missed = search(author, "张建国")
        self.assertEqual((ticket in missed, "可能找不到" in missed), (False, True))

    def take(self, client, ticket):
        page = client.get("/counter/matter/" + ticket)
        form = next(one for one in page.forms if one.fields.get("move") == ["take"])
        client.submit(form, {name: values[0] for name, values in form.fields.items()})

    def test_own_note(self):
        self.open_station()
        author, colleague = self.hire("zhao", "greeter"), self.hire("qian", "greeter")
        note = {"what": "赵松柏来电：楼上半夜装修", "f.a.topic": "other", "f.a.how-urgent": "usual"}
        form = author.get("/counter/new")
        self.assertEqual(errors(send(author, form, {**note, "f.name": "长" * 61})), {"f.name"})
        send(author, form, {**note, "f.name": "孙桂芳"})
        ticket, = (row["ticket"] for row in self.hub.rows("SELECT ticket FROM request"))
        self.check(author, [ticket])
        self.check(colleague, [ticket])
        head = self.hire("sun", "head")
        self.assertIn("孙桂芳", search(head, "装修"))
        self.check_own_form(author, colleague)
        self.take(author, ticket)
        self.check(colleague, [])
        self.assertIn("楼上半夜装修", text(head.get("/counter/ledger/posts/of/zhao")))
        self.assertEqual(find_in_clear(self.stage.folder, "孙桂芳", "赵松柏"), [])

        label = self.stage.ctl("thing", "--group", "chair", "--last", "1").strip()
        self.assertRegex(search(colleague, label), r'id="found-item".*/counter/shelf')

        backup = os.path.join(self.stage.folder, "backup.db")
        self.hub.ctl("backup", backup)
        self.hub.stop()
        self.hub.ctl("restore", backup)
        self.hub.start()
        self.check(self.hire("zhou", "head"), [ticket])


if __name__ == "__main__":
    ending.main()
