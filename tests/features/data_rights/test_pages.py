"""Tests that a manager can copy and erase the data held about a resident whose family shares her
phone number."""

import base64
import json
import os
import pathlib
import re
import subprocess

from pages import Clerk
from plain_client import Client, Form
from hub.web.test_intake import DOOR, PHONE, Station, send, text

import ending

REGISTER = """姓名,现住址,手机号码,性别,紧急联系人,联系人电话
王秀兰,纺机新村3栋2单元501室,13800000021,女,王小芳,13800000022
李小寒,纺机新村3栋2单元501室,,男,王秀兰,13800000021
赵大勇,望河公寓1栋1单元101室,13800000031,男,,
"""
REPAIR = "/counter/new/request/home-repair"
ROW = re.compile(r'<li><label class="check grow"><input type="checkbox" name="([^"]+)"'
                 r' value="(\w+)"( checked)?>(.*?)</li>')


def ticks(page, *words):
    """Returns the ticked records, or, if words are given, the records that contain any of them."""
    return {name: fate for name, fate, is_ticked, said in ROW.findall(text(page))
            if (any(one in said for one in words) if words else is_ticked)}


def shown(ticket):
    return "-".join((ticket[:3], ticket[3:7], ticket[7:]))


def press(client, page, deed, chosen, **more):
    form = next(one for one in page.forms if ("do", deed) in one.buttons)
    hidden = {name: form.fields[name][0] for name in ("token", "q")}
    return client.submit(form, {**hidden, **chosen, "do": deed, **more})


class Rights(Station):
    def test_rights(self):
        self.open_station()
        self.her, self.him, self.far = self.import_residents(REGISTER)
        self.import_residents(REGISTER.replace("王小芳", "王晓芳").replace("男,,", "男,赵二,"))
        self.manager = self.hire("sun", "head")
        self.address = "/counter/rights/" + self.her
        self.make_records()
        self.only_the_manager_may()
        self.only_her_records_are_ticked()
        self.the_copy_has_everything()
        self.a_strike_is_logged()
        self.a_number_without_a_resident()
        self.look()
        self.backup = os.path.join(self.stage.folder, "backup.db")
        self.hub.ctl("backup", self.backup)
        self.doubt_erases_nothing()
        self.she_is_erased()
        self.an_import_does_not_bring_her_back()
        self.the_command_line_erases()
        self.hub.ctl("rebuild")
        self.a_restore_brings_nothing_back()

    def file_request(self, name, phone=PHONE, address=REPAIR, values=None):
        send(self.manager, self.manager.get(address),
             {**(values or {"f.a.what": "tap", **DOOR}), "phone": phone, "f.name": name})
        return self.hub.rows("SELECT ticket FROM request ORDER BY op DESC LIMIT 1")[0]["ticket"]

    def settle_with_photo(self, ticket):
        self.hub.ctl("request", ticket, "take", "--by", "sun")
        token = self.manager.get("/counter/matter/" + ticket).forms[0].fields["token"][0]
        photo = subprocess.run(["convert", "-size", "320x240", "gradient:tan-teal", "jpeg:-"],
                               capture_output=True, check=True).stdout
        self.manager.submit(Form("/counter/photos/matter/" + ticket, "POST", True),
                            {"token": token, "move": "done", "turn": "1", "photo": photo,
                             "note": "换了阀芯，她女儿周日来"})
        self.assertEqual(self.count("request_photo"), 1)

    def make_records(self):
        self.done = self.file_request("王秀兰")
        self.settle_with_photo(self.done)
        self.open = self.file_request("王秀兰")
        self.relayed = self.file_request("王秀兰", "13800000022")
        self.daughters = self.file_request("王小芳", "13800000022")
        self.his = self.file_request("李小寒")
        self.vague = self.file_request("王")
        legal = "/counter/new/request/legal"
        fields = self.manager.get(legal).forms[-1].fields
        self.secret = self.file_request(
            "王秀兰", address=legal,
            values={name: fields[name][0] for name in fields if name.startswith("f.a.")})
        self.stranger = self.file_request("钱", "13900000099")
        self.book(self.manager, "calligraphy", {"phone": PHONE, "f.name": "王秀兰"})
        self.file("-", 0, PHONE)
        send(self.manager, self.manager.get(REPAIR), {"phone": "138 0000 0021", "f.name": "王秀兰"})
        self.assertEqual([self.count(one) for one in ("request", "booking", "loan", "form_draft")],
                         [8, 1, 1, 1])

    def kept(self):
        return {row["ticket"] or row["kind"] for row in self.hub.rows(
            "SELECT ticket, kind FROM envelope JOIN op ON n = op WHERE box IS NOT NULL")}

    def only_the_manager_may(self):
        hers = self.manager.get("/counter/resident/" + self.her)
        self.assertIn(self.address, hers.links)
        self.assertIn("李小寒", text(hers))
        page = self.manager.get(self.address)
        officer, neighbour = self.hire("liu", "officer", "--grids", "g1"), Client(self.hub.port)
        neighbour.sign_in(self.hub.ctl("staff", "add", "--id", "he", "--name", "he", "--role",
                                       "head", "--station", "riverside"))
        self.assertNotIn(self.address, officer.get("/counter/resident/" + self.her).links)
        for client in (officer, neighbour):
            token = client.get("/counter").forms[0].fields["token"][0]
            self.assertEqual(client.get(self.address).status, 403)
            refusal = press(client, page, "erase", ticks(page), sure="1", token=token)
            self.assertEqual(refusal.status, 403)
        self.assertEqual(officer.get("/counter/rights").status, 403)
        self.assertEqual(self.manager.get("/counter/rights/%3Cb%3E").status, 404)
        theirs = self.search(neighbour, PHONE)
        self.assertEqual(ROW.findall(text(theirs)), [])
        self.assertIn("别的驿站还有记录", text(theirs))
        self.assertNotIn("王秀兰", text(theirs))

    def search(self, client, typed):
        form = next(one for one in client.get("/counter/rights").forms
                    if one.action == "/counter/rights")
        return client.submit(form, {"token": form.fields["token"][0], "find": typed})

    def only_her_records_are_ticked(self):
        page = self.manager.get(self.address)
        hers = ticks(page, "名册", "预约 ·", "还没提交",
                     *(shown(one) for one in (self.done, self.open, self.relayed)))
        self.assertEqual(ticks(page), hers)
        self.assertEqual(sorted(hers.values()), ["cancelled", "closed", "closed", "leaves",
                                                 "withdrawn", "withdrawn"])
        self.assertEqual(ticks(page, "别人的名字"), ticks(page, shown(self.his)))
        self.assertEqual(ticks(page, "未必是本人"), ticks(page, shown(self.vague), "借用"))
        outside = re.sub(r'(?s)<details class="fold"><summary>.*?</details>', "", text(page))
        self.assertEqual((shown(self.secret) in text(page), shown(self.secret) in outside),
                         (True, False))
        self.assertNotIn(shown(self.daughters), text(page))
        self.assertIn("/counter/resident/" + self.him, page.links)
        by_number = self.search(self.manager, "+86 138 0000 0021")
        self.assertEqual((ticks(by_number), self.address in by_number.links), ({}, True))

    def the_copy_has_everything(self):
        page = self.manager.get(self.address)
        for deed in ("print", "file"):
            copy = text(press(self.manager, page, deed, ticks(page)))
            for words in ("王秀兰", "王晓芳", "王小芳", "501", "水龙头", "她女儿周日来", "书法"):
                self.assertIn(words, copy)
            self.assertNotRegex(copy, "|".join(("李小寒", shown(self.secret), shown(self.vague))))
            photo = re.search(r'src="data:image/jpeg;base64,([^"]+)"', copy)[1]
            self.assertEqual(base64.b64decode(photo)[:2], b"\xff\xd8")
        self.assertNotIn("/counter", copy)
        looks = {row["subject"]: row["shown"] for row in self.hub.report("access", staff="sun")}
        self.assertEqual(looks["copy/" + self.her], self.her)
        self.assertIn(self.done, looks["copy"])
        self.assertNotIn(self.secret, str(looks["rights/" + self.her]))
        self.assertIn("给本人的个人信息副本", text(self.manager.get("/counter/admin/log")))

    def a_strike_is_logged(self):
        ticket = self.file_request("孙", "13900000098")
        self.hub.ctl("request", ticket, "take", "--by", "sun")
        self.hub.ctl("request", ticket, "done", "--by", "sun", "--note", "他欠了房租")
        address = "/counter/ledger/strike/step/" + ticket
        link, = [one for one in self.manager.get(address).links if one.startswith(address + "/")]
        self.assertIn("已经划掉", text(self.manager.fill(self.manager.get(link), "part")))
        log = text(self.manager.get("/counter/admin/log"))
        self.assertRegex(log, "划掉了一句话或一张照片</td><td>" + shown(ticket))
        self.assertIn("划掉文字或照片 " + shown(ticket), log)

    def a_number_without_a_resident(self):
        page = self.search(self.manager, "13900000099")
        self.assertEqual(ticks(page), ticks(page, shown(self.stranger)))
        self.assertIn("已删除 1 条", text(press(self.manager, page, "erase", ticks(page), sure="1")))
        self.assertNotIn(self.stranger, self.kept())
        recording = pathlib.Path(self.stage.folder, "note.ogg")
        recording.write_bytes(b"OggS\0 spoken words")
        spoken, = self.file("-", 1, "灯不亮", str(recording))
        page = self.search(self.manager, shown(spoken))
        copy = press(self.manager, page, "file", ticks(page, shown(spoken)))
        self.assertIn("data:audio/ogg;base64," + base64.b64encode(recording.read_bytes()).decode(),
                      text(copy))

    def look(self):
        browser = self.open_browser()
        self.sign_in(browser, Clerk(self.hub, "wu", "head"))
        browser.open(self.page + "/counter/rights")
        browser.wait_for("main.rights")
        self.check_page(browser, "rights-search")
        browser.open(self.page + self.address)
        browser.click("#secret summary")
        self.check_page(browser, "rights")
        browser.follow("[value=print]")
        browser.wait("document.querySelector('article img').naturalWidth")
        self.check_page(browser, "rights-copy")

    def doubt_erases_nothing(self):
        page, kept = self.manager.get(self.address), self.kept()
        self.hub.ctl("request", self.relayed, "take", "--by", "sun")
        self.hub.ctl("request", self.relayed, "work", "--by", "sun")
        self.assertIn("记录有变动", text(press(self.manager, page, "erase", ticks(page), sure="1")))
        page = self.manager.get(self.address)
        for chosen, sure, words in ((ticks(page), "", "请先勾选"), ({}, "1", "至少勾选一条"),
                                    (ticks(page, "名册", "借用"), "1", "现在不能删的"),
                                    ({**ticks(page), "r.0": "closed"}, "1", "记录有变动")):
            self.assertIn(words, text(press(self.manager, page, "erase", chosen, sure=sure)))
        self.assertEqual(self.kept(), kept)

    def she_is_erased(self):
        page, kept = self.manager.get(self.address), self.kept()
        chosen = {**ticks(page), **ticks(page, shown(self.secret))}
        after = press(self.manager, page, "erase", chosen, sure="1")
        self.assertIn("已删除 7 条", text(after))
        self.assertEqual((len(ROW.findall(text(after))), ticks(after)), (3, {}))
        booking = self.hub.rows("SELECT ticket, state FROM booking")[0]
        self.assertEqual(kept - self.kept(),
                         {self.done, self.open, self.relayed, self.secret, booking["ticket"]})
        states = {row["ticket"]: row["state"] for row in self.hub.report("request")}
        self.assertEqual([booking["state"], *map(states.get, (self.open, self.relayed, self.his))],
                         ["cancelled", "withdrawn", "working", "filed"])
        self.assertIn("记录有变动", text(press(self.manager, page, "erase", chosen, sure="1")))
        body = json.loads(self.hub.rows("SELECT body FROM op WHERE kind = 'person_erase'"
                                        " ORDER BY n DESC")[0]["body"])
        self.assertEqual(set(body), {"by", "station", "path", "records", "person", "drafts"})
        self.assertNotRegex(str(body), "王|138000000")
        self.assertIn("应本人要求删除", text(self.manager.get("/counter/admin/log")))
        self.check_that_she_is_gone()

    def check_that_she_is_gone(self):
        self.assertEqual(self.count("form_draft"), 0)
        for address in ("/counter/resident/" + self.her, self.address,
                        "/counter/matter/" + self.done, "/counter/requests?view=all",
                        "/counter/ledger/people/at/fangji/3"):
            page = self.manager.get(address)
            self.assertEqual(page.status, 200)
            self.assertNotRegex(text(page), "王秀兰|她女儿|/counter/photo/|搬走(?!或去世)", address)
        self.assertIn("李小寒", text(page))
        for address in ("/counter/resident/", "/counter/ledger/people/person/"):
            page = text(self.manager.get(address + self.her))
            self.assertIn("已应要求删除", page)
            self.assertNotRegex(page, "搬走|到期删除")
        self.assertNotIn("李小寒", text(self.manager.get("/counter/resident/" + self.her)))

    def an_import_does_not_bring_her_back(self):
        latest = self.hub.rows("SELECT id FROM import_run ORDER BY last_op DESC")[0]["id"]
        said = self.hub.ctl("import", "--undo", latest, "--station", "demo", "--yes",
                            "--lang", "zh")
        self.assertIn("已应要求删除", said)
        self.assertNotIn("赵二", text(self.manager.get("/counter/resident/" + self.far)))
        self.assertEqual(len(self.import_residents(REGISTER)), 3)
        self.check_that_she_is_gone()

    def the_command_line_erases(self):
        person = ("person", "13800000022", "--lang", "zh", "--by")
        self.assertIn("不是驿站", self.hub.ctl(*person, "liu", check=False).stderr)
        mark, = re.findall(r"(?m)^(\w{8})  ", self.hub.ctl(*person, "sun"))
        self.assertIn("姓名: 王小芳", self.hub.ctl(*person, "sun", "--copy", mark))
        self.assertIn("应为这个人的列表里的标记",
                      self.hub.ctl(*person, "sun", "--erase", mark + ",x", check=False).stderr)
        self.assertIn(self.daughters, self.kept())
        self.hub.ctl(*person, "sun", "--erase", mark)
        self.assertNotIn(self.daughters, self.kept())

    def a_restore_brings_nothing_back(self):
        if not self.hub.has_journal:
            return
        kept = self.kept()
        self.hub.stop()
        self.assertIn("later changes were replayed", self.hub.ctl("restore", self.backup))
        self.assertEqual(self.kept(), kept)
        self.hub.start()
        self.manager = self.hire("zhou", "head")
        self.check_that_she_is_gone()
        self.hub.ctl("rebuild")


if __name__ == "__main__":
    ending.main()
