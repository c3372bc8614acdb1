"""The register's table, its one form, and merging a duplicate, on a real hub."""

import html
import io
import os
import pathlib
import re
import zipfile

from ledger_forms import fill, names, tick
from pages import Clerk
from hub.web.test_intake import DOOR, Station, send, text

import ending
from sealed import find_in_clear

REGISTER = """姓名,现住址,手机号码,性别,出生日期,困难类别,紧急联系人,联系人电话
王秀兰,纺机新村3栋2单元501室,13800000021,女,1950-01-10,独居,,
李长顺,纺机新村3栋1单元101室,13800000031,男,1944-03-01,高龄,,
孙玉珍,纺机新村3栋1单元101室,,女,1947-05,,,
赵大勇,望河公寓1栋1单元101室,13800000041,男,1940-05-01,低保,,
王秀蓝,纺机新村3栋2单元501室,13800000021,女,1950-01-10,残疾,李建华,13800000022
李长顺,纺机新村5栋1单元201室,13900000077,男,1944-03-01,,,
"""
NEIGHBOURS = "".join("邻居%s,高楼新城1栋1单元%d0%d室,,,,,,\n" % (chr(0x4E30 + i), i // 4 + 1, i % 4 + 1)
                     for i in range(50))
PEOPLE = "/counter/ledger/people"


def counts(page):
    found = re.findall(r'data-part="list\.(\w+)".*?(\d+)</', text(page))
    return {tab: int(n) for tab, n in found if n != "0"}


def errors(page):
    return re.findall(r'class="error" id="field-(\w+)-hint"', text(page))


def read_cells(answer):
    with zipfile.ZipFile(io.BytesIO(answer.body)) as file:
        return html.unescape("".join(file.read(name).decode() for name in file.namelist()
                                     if name.endswith(".xml")))


class Register(Station):
    def test_register(self):
        self.open_station()
        self.wang, self.li, self.sun, self.far, self.wang2, self.li2, *_ = self.import_residents(
            REGISTER + NEIGHBOURS)
        self.officer = self.hire("liu", "officer", "--grids", "g1")
        self.manager = self.hire("zhang", "head")
        self.the_table_filters()
        self.old_addresses_lead_to_it()
        self.only_the_manager_exports()
        self.ticked_residents_are_exported()
        self.ticked_residents_get_files()
        self.ticked_residents_get_a_class()
        self.in_chromium()
        self.the_form_asks_about_a_namesake()
        self.two_clerks_change_one_resident()
        self.a_merge_keeps_the_history()
        self.an_erasure_takes_both_entries()
        pathlib.Path(self.stage.folder, "register.csv").unlink()
        self.assertEqual(find_in_clear(self.stage.folder, "王秀兰", "13900000077"), [])
        self.hub.ctl("rebuild")

    def listed(self, path, client=None):
        return names((client or self.officer).get(PEOPLE + path))

    def the_table_filters(self):
        page = self.officer.get(PEOPLE)
        self.assertEqual(counts(page), {"here": 55, "needs": 3, "unfiled": 55, "partial": 50,
                                        "alike": 2})
        self.assertEqual((len(names(page)), len(self.listed("/_p1"))), (50, 5))
        self.assertEqual(self.listed("/_estate.fangji/_building.3"),
                         ["李长顺", "孙玉珍", "王秀兰", "王秀蓝"])
        self.assertEqual(self.listed("/list/needs/age/_age.80", self.manager), ["赵大勇", "李长顺"])
        self.assertEqual(self.listed("/_class.low-income"), [])
        self.assertEqual(self.listed("/_grid.g3", self.manager), ["赵大勇"])
        for words, found in (("秀", ["王秀兰", "王秀蓝"]), ("００３１", ["李长顺"]), ("00031", []),
                             ("139 0000 0077", ["李长顺"]), ("3", ["孙玉珍"]), ("赵", [])):
            result = fill(self.officer, page, "-filter", {"filter.find": words})
            self.assertEqual(names(result), found, words)
            self.assertEqual(counts(result).get("here", 0), len(found))
            self.assertNotIn("13800000031", text(result))
        record, = self.hub.rows("SELECT shown FROM report_access WHERE subject = 'people'"
                                " ORDER BY length(shown) DESC LIMIT 1")
        self.assertEqual(len(set(record["shown"].split())), 50)
        self.assertIn("138 **** 0031", text(self.officer.get(PEOPLE + "/_estate.fangji")))
        self.assertTrue(self.hub.rows(
            "SELECT 1 FROM report_access WHERE staff = 'liu' AND shown LIKE ?"
            " AND subject = 'people/_estate.fangji/_building.3'", "%" + self.wang + "%"))
        self.assertNotIn("王秀兰", text(self.hire("zhao", "greeter").get(PEOPLE + "/_estate.fangji")))

    def old_addresses_lead_to_it(self):
        for old, new in (("/ledger/people/at/fangji/3", PEOPLE + "/_estate.fangji/_building.3"),
                         ("/ledger/people/needs/disabled", PEOPLE + "/list/needs/_class.disabled"),
                         ("/ledger/people/search/found", "/counter/search"),
                         ("/care_files?estate=&building=0&class=%0A&age=80",
                          PEOPLE + "/list/unfiled/_age.80")):
            self.assertEqual(self.officer.get("/counter" + old, follows=False).location, new)

    def only_the_manager_exports(self):
        path = PEOPLE + "/list/needs/_estate.fangji"
        link, = (one for one in self.manager.get(path).links if "export=" in one)
        self.assertFalse([one for one in self.officer.get(path).links if "export=" in one])
        self.assertEqual(self.officer.get(link).status, 403)
        cells = read_cells(self.manager.get(link))
        for words in ("王秀蓝", "13800000031", "1950-01-10", "李建华", "纺机新村 3 号楼 2单元501"):
            self.assertIn(words, cells)
        self.assertNotRegex(cells, "赵大勇|孙玉珍|表里没有")
        self.assertIn("有个人信息，用完销毁。", cells)
        record, = self.hub.rows("SELECT staff, shown FROM report_access"
                                " WHERE subject LIKE 'export/people/%'")
        self.assertEqual(record, {"staff": "zhang",
                                  "shown": " ".join((self.li, self.wang, self.wang2))})

    def ticked_residents_are_exported(self):
        path = PEOPLE + "/_estate.fangji"
        self.assertNotIn("ticked.export", text(self.officer.get(path)))
        page = tick(self.manager, self.manager.get(path), "export", self.sun, self.wang, "0" * 32)
        self.assertEqual(names(page), ["孙玉珍", "王秀兰"])
        link, = (one for one in page.links if "export=" in one)
        self.assertEqual(self.officer.get(link).status, 403)
        self.assertEqual(self.manager.get(re.sub(r"ticks=\w+", "ticks=0", link)).status, 403)
        cells = read_cells(self.manager.get(link))
        self.assertRegex(cells, "(?s)孙玉珍.*王秀兰.*13800000021")
        self.assertNotRegex(cells, "李长顺|王秀蓝")
        self.assertEqual(self.hub.rows("SELECT shown FROM report_access"
                                       " WHERE subject = 'export/people/export'"),
                         [{"shown": self.sun + " " + self.wang}])

    def ticked_residents_get_files(self):
        page = self.officer.get(PEOPLE + "/_estate.fangji")
        forms = [tick(self.officer, page, "files", self.wang2, self.li2, self.far)
                 for _ in range(2)]
        self.assertIn("有 1 位不在其中", text(forms[0]))
        self.assertNotIn("赵大勇", text(forms[0]))
        wrong = fill(self.officer, forms[0], "people.open_files",
                     {"f.to": "zhao", "f.family_6": "12"})
        self.assertEqual((errors(wrong), self.count("care_file")), (["to", "family_6"], 0))
        self.assertNotIn("family_5", text(forms[0]))
        done = fill(self.officer, forms[0], "people.open_files",
                    {"f.to": "zhang", "f.kinds.weekly-visit": "1", "f.kinds.daily-call": "1",
                     "f.family_6": "13700000066"})
        self.assertRegex(text(self.officer.get("/counter/resident/" + self.li2)), "137 ?0000 ?0066")
        self.assertIn("给 2 位居民建好了档案", text(done))
        self.assertEqual(names(done), ["王秀蓝", "李长顺"])
        # A form for opening care files that another member loaded earlier must not take over the
        # files that exist by now.
        fill(self.officer, forms[1], "people.open_files", {"f.kinds.monthly-visit": "1"})
        self.assertEqual(self.hub.rows("SELECT steward, kind FROM care_file JOIN care_rhythm"
                                       " USING(person)"),
                         [{"steward": "zhang", "kind": "weekly-visit"}] * 2)

    def ticked_residents_get_a_class(self):
        page = self.officer.get(PEOPLE + "/_estate.fangji")
        for way, expected in (("add", ["李长顺", "孙玉珍"]), ("drop", [])):
            form = tick(self.officer, page, "classes", self.li, self.sun)
            fill(self.officer, form, "people.save", {"f.class": "empty-nest", "f.way": way})
            self.assertEqual(self.listed("/_class.empty-nest"), expected)
        self.assertEqual(self.listed("/_class.very-old"), ["李长顺"])

    def check_sizes(self, browser, name):
        self.check_page(browser, name)
        browser.resize((390, 844))
        self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), 390, name)
        if os.environ.get("YIZHAN_SHOTS"):
            browser.screenshot(os.path.join(os.environ["YIZHAN_SHOTS"], name + "-390.png"))
        browser.resize((1366, 768))

    def in_chromium(self):
        browser = self.open_browser()
        self.sign_in(browser, Clerk(self.hub, "wu", "head"))
        browser.open(self.page + PEOPLE + "/_estate.fangji")
        browser.wait_for("table.listed")
        self.check_sizes(browser, "register")
        browser.follow('[data-part="merge.5"]')
        self.check_sizes(browser, "register-merge")
        browser.open(self.page + PEOPLE + "/_estate.fangji/_building.3")
        browser.follow('[data-part="people.new"]')
        for name, words in (("name", "李长安"), ("born", "1946.6.2"), ("phone", "138 0000 003"),
                            ("room", "101"), ("contact", "女儿李晓敏")):
            browser.click("#field-" + name)
            browser.type(words)
        for name, value in (("sex", "m"), ("unit", "1")):
            browser.run("document.querySelector('#field-%s').value = '%s'" % (name, value))
        browser.click('label:has([data-part="class.very-old"])')
        browser.follow('[data-part="people.save"]')
        browser.wait("document.activeElement.id === 'field-phone'")
        self.assertIn("孙玉珍", browser.text())
        self.check_sizes(browser, "register-add")
        browser.run("document.activeElement.select()")
        browser.type("138 0000 0033")
        browser.follow('[data-part="people.save"]')
        browser.wait_for("main.resident-page")
        for words in ("已保存", "李长安", "1946-06-02", "138 0000 0033", "1单元101", "高龄老人", "孙玉珍"):
            self.assertIn(words, browser.text())
        browser.open(self.page + PEOPLE + "/person/" + self.wang2 + "?lang=en")
        browser.wait_for("#field-name")
        self.check_sizes(browser, "register-change")

    def the_form_asks_about_a_namesake(self):
        before = self.count("resident")
        values = {"f.name": "孙玉珍", "f.unit": "1", "f.room": "0101", "f.born": "19470506"}
        page = fill(self.officer, self.officer.get(PEOPLE + "/new/fangji/3"), "people.save", values)
        self.assertEqual((errors(page), self.count("resident")), (["namesake"], before))
        hers = text(fill(self.officer, page, "people.save", {"f.namesake": "same-3"}))
        self.assertRegex(hers, "(?s)<h1>孙玉珍</h1>.*女.*1947-05-06.*李长顺")
        self.assertEqual(self.count("resident"), before)

        page = fill(self.officer, self.officer.get(PEOPLE + "/new/fangji/4"), "people.save",
                    {"f.name": "孙玉珍", "f.born": "1947-05-06", "f.unit": "2", "f.room": "302"})
        page = fill(self.officer, page, "people.save_more", {"f.namesake": "other-3"})
        self.assertEqual(errors(fill(self.officer, page, "people.save", {"f.born": "2999-01"})),
                         ["name", "born"])
        his = text(fill(self.officer, page, "people.save", {"f.name": "周小宝"}))
        self.assertRegex(his, "(?s)<h1>周小宝</h1>.*4 号楼 2单元302.*孙玉珍")
        self.assertEqual(self.listed("/list/alike"), ["王秀蓝", "李长顺"])
        # A community worker is not told of a resident with the same name in another area.
        page = fill(self.officer, self.officer.get(PEOPLE + "/new/fangji/4"), "people.save",
                    {"f.name": "赵大勇", "f.born": "1940-05-01"})
        self.assertIn("已保存", text(page))
        page = self.manager.get(PEOPLE + "/list/alike")
        part = re.findall(r'name="part" value="(apart\.\d+)"', text(page))[1]
        self.assertEqual(names(page), ["王秀蓝", "赵大勇", "李长顺"])
        self.assertEqual(names(fill(self.manager, page, part, {})), ["王秀蓝", "李长顺"])

    def two_clerks_change_one_resident(self):
        mine, theirs = (client.get(PEOPLE + "/person/" + self.sun)
                        for client in (self.officer, self.manager))
        fill(self.manager, theirs, "people.save", {"f.phone": "13800000055"})
        page = text(fill(self.officer, mine, "people.save", {"f.room": "102"}))
        self.assertRegex(page, "(?s)tel:13800000055.*1单元102.*这一户没有登记别的人")

    def a_merge_keeps_the_history(self):
        for phone in ("13800000031", "13900000077"):
            send(self.manager, self.manager.get("/counter/new/request/home-repair"),
                 {"f.a.what": "tap", **DOOR, "phone": phone, "f.name": "李长顺"})
        table = self.officer.get(PEOPLE + "/_estate.fangji")
        self.assertIn("正好勾选两条", text(tick(self.officer, table, "merge", self.li)))
        self.assertIn("不能合并", text(tick(self.officer, table, "merge", self.li, self.far)))
        fill(self.officer, self.officer.get(PEOPLE + "/person/" + self.li), "state.in_hospital", {})
        page = tick(self.officer, table, "merge", self.li, self.li2)
        self.assertEqual(errors(fill(self.officer, page, "people.merge", {})),
                         ["phone", "address", "state"])
        his = fill(self.officer, page, "people.merge",
                   {"f.phone": "2", "f.address": "2", "f.state": "2"})
        self.assertRegex(text(his), "(?s)高龄老人.*住院.*有关爱档案.*已合并.*tel:13800000031.*3 号楼 1单元101")
        self.assertEqual(text(his).count("/counter/matter/"), 2)
        self.assertEqual(self.officer.get("/counter/resident/" + self.li, follows=False).location,
                         "/counter/resident/" + self.li2)

        page = self.officer.get(PEOPLE + "/merge/%s/%s" % (self.wang, self.wang2))
        hers = text(fill(self.officer, page, "people.merge", {"f.name": "1"}))
        self.assertRegex(hers, "(?s)<h1>王秀兰</h1>.*独居老人.*残疾人.*李建华")
        self.assertEqual(self.hub.rows("SELECT body ->> 'state' AS state FROM op"
                                       " WHERE body ->> 'merge' <> '' ORDER BY n"),
                         [{"state": "in_hospital"}, {"state": "here"}])
        before = self.count("resident")
        self.import_residents("".join(REGISTER.splitlines(True)[i] for i in (0, 1, 2, 5, 6)))
        self.assertEqual((self.count("resident"), self.listed("/list/alike")), (before, []))

    def an_erasure_takes_both_entries(self):
        page = self.manager.get("/counter/rights/" + self.li2)
        form = next(one for one in page.forms if ("do", "erase") in one.buttons)
        ticked = dict(re.findall(r'type="checkbox" name="(r\.[^"]+)" value="(\w+)" checked',
                                 text(page)))
        values = {**{name: form.fields[name][0] for name in ("token", "q")}, **ticked}
        self.assertEqual(len(ticked), 3)
        copy = text(self.manager.submit(form, {**values, "do": "file"}))
        self.assertRegex(copy, "(?s)13800000031.*13900000077")
        self.assertIn("已删除 3 条",
                      text(self.manager.submit(form, {**values, "do": "erase", "sure": "1"})))
        self.assertEqual(self.hub.rows(
            "SELECT e.op FROM envelope e JOIN op o ON o.n = e.op WHERE e.box IS NOT NULL AND"
            " (o.kind = 'file' OR lower(hex(o.id)) IN(?1, ?2) OR o.body ->> 'person' IN(?1, ?2))",
            self.li, self.li2), [])
        for path in ("/_estate.fangji", "/list/ended"):
            self.assertNotIn("李长顺", self.listed(path))


if __name__ == "__main__":
    ending.main()
