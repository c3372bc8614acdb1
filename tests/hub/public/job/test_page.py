"""Tests the link that an outside partner gets for a job, at a real hub: what its page shows to
whom, and when it stops working."""

import datetime
import html
import os
import pathlib
import re
import urllib.parse

import ending
from job_scene import PHONE, PLUMBER, ROOM, JobTest

from plain_client import Client
from hub.web.test_intake import DOOR, send
from hub.public.report.test_report import scan

WORDS = "三楼东户的软管<b>"


def text(page):
    """Returns the page's text without spaces and markup. That also removes the random ids."""
    words = re.sub(r"<(style|script).*?</\1>|<[^>]*>", "", page.body.decode(), flags=re.S)
    return re.sub(r"\s", "", html.unescape(words))


class LinkTest(JobTest):
    def setUp(self):
        super().setUp()
        self.begin_station()
        self.phone = Client(self.hub.port)
        self.staff = self.sign_in_as(self.head)
        self.ticket = self.file_leak()
        self.path = self.pass_on()

    # ---- staff ----

    def sign_in_as(self, clerk):
        client = Client(self.hub.port)
        client.fill(client.get("/counter"), "badge", badge=clerk.badge, pin=clerk.pin)
        return client

    def file_leak(self):
        before = self.hub.report("request")
        page = self.staff.get("/counter/new/request/home-repair")
        half_day = max(name for name in page.forms[-1].fields if ".h." in name)
        send(self.staff, page,
             {"f.a.what": "leak", half_day: "1", **DOOR, "phone": PHONE, "f.name": "王"})
        row, = (row for row in self.hub.report("request") if row not in before)
        return row["ticket"]

    def act(self, page, move, **fields):
        forms = self.staff.get("/counter/matter/%s%s" % (self.ticket, page)).forms
        form = next(one for one in forms if move in one.fields.get("move", []))
        hidden = {name: values[0] for name, values in form.fields.items()
                  if not name.startswith("release")}
        return self.staff.submit(form, hidden | fields)

    def read_link(self):
        link = scan(self.staff.get("/counter/job_slip/" + self.ticket).body.decode())
        self.assertTrue(link.startswith(self.url.upper() + "/J/"), link)
        return link[len(self.url):]

    def pass_on(self):
        self.act("/transfer", "transfer", to="job:plumber", words=WORDS)
        return self.read_link()

    def note_answer(self, answer):
        self.act("", "consent", to="partner.plumber", result=answer)

    # ---- the party ----

    def get(self, query=""):
        return self.phone.get(self.path + query, follows=False)

    def post(self, move, *photos, nonce=None, **fields):
        fields |= {"nonce": nonce or os.urandom(16).hex(), "move": "job_" + move}
        parts = [(name, str(value).encode()) for name, value in fields.items()]
        parts += [('photo"; filename="a.jpg', photo) for photo in photos]
        body = b"".join(b'--edge\r\nContent-Disposition: form-data; name="%s"\r\n\r\n%s\r\n'
                        % (name.encode(), value) for name, value in parts)
        return self.phone.send("POST", self.path, body + b"--edge--\r\n",
                               "multipart/form-data; boundary=edge")

    def assert_closed(self, status):
        before = self.count_ops()
        for page in (self.get(), self.get("?photo=" + "0" * 32), self.post("accept"),
                     self.post("look"), self.post("finish", note="好了")):
            self.assertEqual((page.status, page.forms), (status, []))
            for told in (WORDS, "漏水", "纺机", PLUMBER, PHONE):
                self.assertNotIn(told, text(page))
        self.assertEqual(self.count_ops(), before)

    def list_photos(self):
        return [row["id"] for row in self.hub.rows(
            "SELECT lower(hex(o.id)) AS id FROM request_photo p JOIN op o ON o.n = p.op"
            " ORDER BY o.n")]

    # ---- the cases ----

    def test_the_half_day_that_she_chose_is_offered(self):
        body = self.hub.rows("SELECT body FROM op WHERE kind = 'file'")[-1]["body"]
        day, half = re.search(r"(\d{4}-\d\d-\d\d)\.([ap]m)", body).groups()
        end = datetime.datetime.fromisoformat(f"{day} {12 if half == 'am' else 18}:00+08:00")
        until = int(end.timestamp())
        self.assertRegex(self.get().body.decode(), f'value="{until}"[^\n]*居民选的')
        self.post("accept", until=until)
        self.assertEqual(int(self.hub.rows("SELECT comes_at FROM job")[0]["comes_at"]), until)

    def test_opening(self):
        before, page = self.count_ops(), text(self.get())
        for told in ("小修", "正在漏水", "纺机新村", WORDS, PLUMBER, "这里没有居民的电话"):
            self.assertIn(told, page)
        slip = text(self.staff.get("/counter/job_slip/" + self.ticket)).split("派工单单号")[1]
        self.assertIn("纺机新村", slip)
        self.assertIn(WORDS, slip)
        for private in (PHONE, ROOM + "室", "3号楼", "3栋", self.ticket):
            self.assertNotIn(private, page + slip)
        self.assertIn("Aleak", text(self.get("?lang=en")))
        for query in ("?do=job_decline", "?move=job_accept", "?do=job_look", "?from=groupmessage"):
            self.assertEqual(self.get(query).status, 200)
        self.assertEqual(self.phone.send("HEAD", self.path).status, 200)
        for damaged in (self.path.lower(), self.path + "。请接单", self.path + "/", self.path + ").",
                        self.path[:20] + "\n" + self.path[20:]):
            target = urllib.parse.quote(damaged)
            target = urllib.parse.urljoin(target, self.phone.get(target, follows=False).location)
            self.assertIn("正在漏水", text(self.phone.get(target)), damaged)
        self.assertEqual(self.count_ops(), before)

        # A staff member who may not open the request cannot get its job slip and link either.
        slip = self.sign_in_as(self.li).get("/counter/job_slip/" + self.ticket)
        self.assertEqual(slip.status, 404)
        self.assertIn("派工单和链接", text(self.staff.get("/counter/admin/log")))

        own, self.ticket = self.path, self.file_leak()
        other = self.pass_on()
        for self.path in (own[:-1] + "01"[own[-1] == "0"], own[:36] + other[36:]):
            self.assert_closed(403)

    def test_only_open_choices_are_shown(self):
        def change(old, new):
            offers = self.content / "demo/offers.yaml"
            before, mark, after = offers.read_text("utf-8").partition("  - id: home-repair\n")
            self.assertIn(old, after)
            offers.write_text(before + mark + after.replace(old, new, 1), "utf-8")
            self.hub.ctl("load", str(self.content))

        self.assertRegex(text(self.get()), "哪些半天方便1月\\d+日周.[上下]午")
        change("kind: halfdays,", "kind: halfdays, class: staff,")
        self.assertNotIn("半天", text(self.get()))
        self.assertIn("正在漏水", text(self.get()))
        change("    category: home\n", "    category: home\n    confidential: true\n"
               "    shown: {zh: 约个时间, en: An appointment}\n")
        self.assertEqual(self.get().status, 410)
        self.assertEqual(self.staff.get("/counter/job_slip/" + self.ticket).status, 404)

    def test_the_contact(self):
        self.note_answer("yes")
        self.assertEqual(self.post("look").status, 409)
        self.note_answer("no")
        self.assertEqual(self.post("accept").status, 303)
        self.assertNotIn(PHONE, text(self.post("look")))
        self.note_answer("yes")
        self.assertNotIn(PHONE, text(self.get()))
        self.assertEqual(self.count_ops("job_look"), 0)
        for _ in range(2):
            page = text(self.post("look", nonce="1" * 32))
            self.assertIn(PHONE, page)
            self.assertIn(ROOM, page)
        log = text(self.staff.get("/counter/admin/log"))
        self.assertEqual(log.count(PLUMBER + "看了居民的电话和门牌"), 2)
        self.note_answer("no")
        self.assertNotIn(PHONE, text(self.post("look", nonce="1" * 32)))

        # The resident's consent for one partner does not carry over to the next partner.
        self.note_answer("yes")
        self.act("/transfer", "transfer", to="job:owners")
        self.assert_closed(410)
        self.path = self.read_link()
        self.assertEqual((self.post("accept").status, self.post("look").status), (303, 409))

    def test_the_steps(self):
        jpeg, now = pathlib.Path(self.photo).read_bytes(), int(self.stage.clocks.now().timestamp())
        for move, fields in (("accept", {"until": now - 60}), ("accept", {"until": "x"}),
                             ("time", {}), ("decline", {}), ("decline", {"why": 9}),
                             ("finish", {}), ("recall", {}),
                             ("decline", {"note": "长" * 201}), ("photo", {})):
            self.assertEqual(self.post(move, **fields).status, 400, (move, fields))
        self.assertEqual(self.post("finish", jpeg).status, 409)
        self.assertEqual([self.post("accept", nonce=digit * 32).status for digit in "112"],
                         [303, 303, 409])
        self.assertEqual(self.post("time", until=now + 7200).status, 303)
        self.assertIn("您说的时间", text(self.get()))
        page = self.post("finish", b"no picture", note="换了接头")
        self.assertEqual(page.status, 400)
        self.assertIn("换了接头", text(page))
        self.assertEqual([self.post("finish", jpeg, nonce=digit * 32, note="换了接头").status
                          for digit in "334"], [303, 303, 409])
        photo, = self.list_photos()
        self.assertEqual(self.get("?photo=" + photo).body[:2], b"\xff\xd8")
        self.assertNotIn("换了接头", repr(self.hub.rows("SELECT body FROM op")))

        # The leak was not mended and the request is reopened, so the partner's earlier report no
        # longer counts.
        self.hub.ctl("request", self.ticket, "redo", "--by", "wang", "--note", "还在漏")
        self.assertIn("还没办好", text(self.get()))
        self.assertEqual(self.post("finish", jpeg, nonce="3" * 32, note="换了接头").status, 409)

        # The next partner sees the first partner's photo only while staff have released it.
        self.act("", "job_recall")
        earlier, self.path = self.path, self.pass_on()
        self.assertEqual(self.get("?photo=" + photo).status, 404)
        self.act("/job_show", "job_show", release0=photo)
        self.assertIn("?photo=" + photo, self.get().body.decode())
        self.assertEqual(self.get("?photo=" + photo).status, 200)
        self.path = earlier
        self.assertEqual(self.get("?photo=" + photo).status, 410)
        self.assert_closed(410)

    def test_a_typed_place_and_a_postponement(self):
        def desk(page):
            return text(self.staff.get("/counter/matter/" + self.ticket + page))
        self.assertNotIn("没有地点", desk("/transfer").split("外单位来办")[1])
        send(self.staff, self.staff.get("/counter/new/request/street-light"),
             {"f.a.what": "out", "f.a.place.words": "北门口"})
        self.ticket = self.hub.report("request", kind="street-light")[0]["ticket"]
        self.assertIn("北门口", text(self.staff.get("/counter/requests")))
        self.assertIn("没有地点", desk("/transfer"))
        self.path = self.pass_on()
        self.assertIn("请打电话问", text(self.get()))
        self.assertNotIn("北门口", text(self.get()))

        self.post("accept")
        tomorrow = (int(self.stage.clocks.now().timestamp()) + 8 * 3600) // 86400 + 1
        self.act("/agree", "agree", day=str(tomorrow), time="1")
        self.assertIn("延期会取消约好的上门", desk("/delay"))
        self.act("/delay", "delay", why="2")
        slip = scan(self.staff.get("/counter/slip/" + self.ticket).body.decode())[len(self.url):]
        self.assertEqual(text(self.phone.get(slip)).count("在等材料"), 2)
        # Once the job is finished, the reason for the delay appears only in the ticket's history.
        self.post("finish", note="好了")
        self.assertEqual(text(self.phone.get(slip)).count("在等材料"), 1)

    def test_finished_work_is_confirmed_without_a_second_form(self):
        self.post("accept")
        self.post("finish", note="好了")
        page = self.staff.get("/counter/matter/" + self.ticket)
        form, = (one for one in page.forms if one.fields.get("move") == ["done"])
        self.staff.submit(form, {name: values[0] for name, values in form.fields.items()})
        self.assertEqual(self.job_states(self.ticket), ["confirmed"])

    def test_a_visit_and_the_endings(self):
        self.post("accept")
        tomorrow = (int(self.stage.clocks.now().timestamp()) + 8 * 3600) // 86400 + 1
        self.act("/agree", "agree", day=str(tomorrow), time="1")
        desk = text(self.staff.get("/counter/matter/" + self.ticket))
        when, words = re.search("约好上门(.+?)到门口先说(....)说不出", text(self.get())).groups()
        for told in (when, words, "对方还不知道"):
            self.assertIn(told, desk)
        self.assertNotIn("job_time", self.get().body.decode())
        slip = text(self.staff.get("/counter/job_slip/" + self.ticket))
        self.assertEqual((when in slip, words in slip), (True, False))
        desk = text(self.act("", "job_remind"))
        self.assertIn("把变动告诉了" + PLUMBER, desk)
        self.assertNotIn("对方还不知道", desk)

        self.post("decline", why=4)
        self.assertIn("居民还等着" + when, text(self.staff.get("/counter/matter/" + self.ticket)))
        self.path = self.pass_on()
        self.assertEqual((when in text(self.get()), words in text(self.get())), (True, False))
        self.act("/done", "done")
        self.assertIn("已经办好了，不用再去", text(self.get()))

        other, self.ticket = self.file_leak(), self.file_leak()
        self.path = self.pass_on()
        self.act("/agree", "agree", day=str(tomorrow), time="1")
        lead, self.ticket = self.ticket, other
        self.act("/merge", "merge", result=lead)
        self.ticket = lead
        self.assertIn("已经超过时限", text(self.staff.get("/counter/matter/" + lead)))
        self.act("/refer", "refuse", why="0", note="请找自来水公司")
        self.assertIn("取消了，不用再去", text(self.get()))
        self.assertIn("请找自来水公司", text(self.staff.get("/counter/matter/" + other)))

    def test_a_removed_partner_and_phones_off(self):
        self.hub.stop()
        self.hub.options = ["--phones", "off"]
        self.hub.start()
        page = self.get()
        self.assertEqual((page.status, page.forms), (200, []))
        self.assertIn("请打电话告诉驿站", text(page))
        self.post("accept")
        self.assertEqual(self.job_states(self.ticket), ["passed"])
        (self.content / "demo/fixers.yaml").unlink()
        self.hub.ctl("load", str(self.content))
        self.assertEqual(self.get().status, 410)

    def restore(self, copy, *options):
        self.hub.stop()
        self.stage.clocks.pass_s(5)
        self.hub.ctl("restore", *options, copy)
        self.hub.ctl("staff", "confirm")
        self.hub.start()
        self.staff = self.sign_in_as(self.head)

    def test_restores(self):
        copy = os.path.join(self.stage.folder, "copy.db")
        kept, kept_path = self.ticket, self.path
        self.ticket = self.file_leak()
        self.path = recalled = self.pass_on()
        self.hub.ctl("backup", copy)
        self.act("", "job_recall")
        later = self.pass_on()

        self.restore(copy)
        self.assert_closed(410)
        self.assertEqual([self.phone.get(path).status for path in (kept_path, later)], [200, 200])

        # After a restore without the journal, the hub cannot know which jobs were recalled, so it
        # locks their links.
        self.restore(copy, "--no-journal")
        self.assertEqual(self.job_states(self.ticket), ["passed"])
        for self.path in (recalled, later, kept_path):
            self.assert_closed(423)
        self.ticket = kept
        self.assertIn("派工单先停用了", text(self.staff.get("/counter/matter/" + kept)))
        self.act("", "job_remind")
        self.assertIn("正在漏水", text(self.get()))
        self.stage.clocks.pass_s(8 * 86400)
        self.assertEqual(self.phone.get(recalled).status, 423)


if __name__ == "__main__":
    ending.main()
