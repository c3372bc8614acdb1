"""A resident's page and participant lists, without a script."""

import re

from ledger_forms import fill, tick
from pages import wait_until
from hub.web.test_intake import CALLER, DOOR, PHONE, Station, offered, send, text

import ending

REGISTER = """姓名,现住址,手机号码,性别,出生日期,困难类别,紧急联系人,联系人电话
王秀兰,纺机新村3栋2单元501室,13800000021,女,1950-01-10,低保,李建华,13800000022
李小寒,纺机新村3栋2单元501室,,男,1947-01-13,,,
赵大勇,望河公寓1栋1单元101室,13800000031,男,1940-05-01,,,
"""


def counts(page):
    """Returns the counts on the history's tabs: all records, requests, bookings, loans and
    visits."""
    tabs = re.search(r'id="history">.*?</nav>', text(page))[0]
    return [int(n) for n in re.findall(r'<span class="tag">(\d+)</span>', tabs)]


def open_files(client, *ids, **values):
    """Opens care files with a weekly visit for these residents, by ticking them in the register's
    table."""
    page = tick(client, client.get("/counter/ledger/people"), "files", *ids)
    return fill(client, page, "people.open_files",
                {"f.kinds.weekly-visit": "1", **{"f." + name: one for name, one in values.items()}})


class Residents(Station):
    def test_residents(self):
        self.open_station()
        self.her, self.him, self.far = self.import_residents(REGISTER)
        self.officer = self.hire("liu", "officer", "--grids", "g1")
        self.manager = self.hire("sun", "head")
        self.greeter = self.hire("zhao", "greeter")
        self.address = "/counter/resident/" + self.her
        self.the_register_leads_to_the_page()
        self.rights_hold()
        self.the_form_knows_the_caller()
        self.the_history_has_nothing_confidential()
        self.an_appointment_is_not_told_apart()
        open_files(self.officer, self.her, self.him, to="sun")
        self.a_look_into_the_file_is_recorded()
        self.sessions_have_lists()
        self.the_log_is_filtered_by_the_resident()
        self.a_shared_number_does_not_make_a_record_hers()
        self.hub.ctl("rebuild")
        self.erased_records_leave_the_history()

    def looks(self, staff, subject):
        return self.hub.rows("SELECT kind, shown FROM report_access"
                             " WHERE staff = ? AND subject = ?", staff, subject)

    def the_register_leads_to_the_page(self):
        self.assertIn(self.address, self.officer.get("/counter/ledger/people").links)
        page = self.officer.get(self.address)
        for words in ("<h1>王秀兰</h1>", "77 岁", "低保家庭", "tel:13800000022", "79 岁"):
            self.assertIn(words, text(page))
        self.assertNotIn("这栋楼：<", text(page))
        self.assertIn("/counter/resident/" + self.him, page.links)
        self.assertEqual(self.looks("liu", "resident/" + self.her),
                         [{"kind": "read", "shown": self.her + " " + self.him}])
        editing = self.officer.get("/counter/ledger/people/person/" + self.her)
        self.assertIn(self.address, editing.links)

    def rights_hold(self):
        for client, path, status in ((self.greeter, self.address, 403),
                                     (self.greeter, "/counter/care_files", 200),
                                     (self.officer, "/counter/resident/" + self.far, 403),
                                     (self.officer, "/counter/resident/%3Cb%3E", 404),
                                     (self.greeter, "/counter/new?resident=" + self.her, 200)):
            page = client.get(path)
            self.assertEqual(page.status, status, path)
            self.assertNotRegex(text(page), "王秀兰|赵大勇|138000000")

    def the_form_knows_the_caller(self):
        page = self.manager.get("/counter/new/request/home-repair?resident=" + self.her)
        self.assertEqual([offered(page, name) for name in ("f.name", "phone", "f.a.door.room")],
                         [["王秀兰"], [PHONE], ["501"]])
        self.assertTrue(self.looks("sun", "resident/" + self.her))

    def the_history_has_nothing_confidential(self):
        repair = self.manager.get("/counter/new/request/home-repair")
        send(self.manager, repair, {"f.a.what": "tap", **DOOR, **CALLER})
        send(self.manager, repair, {"f.a.what": "power", **DOOR, **CALLER, "phone": "13800000031"})
        secret = self.manager.get("/counter/new/request/legal")
        fields = secret.forms[-1].fields
        send(self.manager, secret,
             {**{name: fields[name][0] for name in fields if name.startswith("f.a.")}, **CALLER})
        for series in ("calligraphy", "law-thursday"):
            self.book(self.manager, series, CALLER)
        self.file("-", 0, PHONE)
        self.assertEqual([self.count(one) for one in ("request", "booking", "loan")], [3, 2, 1])
        for client in (self.officer, self.manager):
            page = client.get(self.address)
            self.assertEqual(counts(page), [3, 1, 1, 1, 0])
            self.assertEqual(text(page).count('<th scope="row">'), 3)
        self.assertIn("水龙头", text(page))
        loans = self.officer.get(self.address + "?show=loans&page=7")
        self.assertEqual((text(loans).count('<th scope="row">'), "还没还" in text(loans)), (1, True))
        self.assertEqual(counts(self.officer.get("/counter/resident/" + self.him)), [0] * 5)

    def an_appointment_is_not_told_apart(self):
        """An appointment has the same title as the confidential requests, so a community worker who
        may not open it must not see it counted. The count would reveal that it is not
        confidential."""
        page = self.manager.get("/counter/new/request/appointment")
        half_day = [name for name in page.forms[-1].fields if name.startswith("f.a.when.h.")][-1]
        send(self.manager, page, {"f.a.about": "form", half_day: "1", **CALLER})
        self.assertEqual([counts(client.get(self.address))[1]
                          for client in (self.officer, self.manager)], [1, 2])

    def a_look_into_the_file_is_recorded(self):
        entry = self.officer.get("/counter/ledger/care/enter/" + self.her)
        self.officer.fill(entry, "f.words", part="result.seen")
        self.assertIn("没能记下", text(self.manager.get(self.address + "?failed=1")))
        self.assertEqual(self.looks("sun", self.her), [])
        for _ in range(2):
            page = self.manager.get(self.address + "?show=visits")
            self.assertEqual(counts(page), [5, 2, 1, 1, 1])
            self.assertRegex(text(page), "(?s)每周探访.*上次探访.*见到了")
        self.assertEqual([one["kind"] for one in self.looks("sun", self.her)], ["care_look"])

    def the_log_is_filtered_by_the_resident(self):
        def links(client):
            return [one for one in client.get(self.address).links if "/admin/log" in one]

        self.assertEqual(links(self.officer), [])
        hers, his = (row["ticket"] for row in self.hub.rows(
            "SELECT ticket FROM request WHERE kind = 'home-repair' ORDER BY op"))
        for ticket in (hers, his):
            self.manager.get("/counter/slip/" + ticket)
        self.assertEqual(self.greeter.get("/counter/ledger/people/person/" + self.far).status, 200)
        page = self.manager.get(links(self.manager)[0])
        self.assertIn("只看王秀兰", text(page))
        self.assertEqual(["/counter/matter/" + one in page.links for one in (hers, his)],
                         [True, False])
        refused = text(self.manager.get(links(self.manager)[0] + "&outcome=refused"))
        self.assertEqual((refused.count("tag red"), "<b>zhao</b>" in refused), (1, True))
        far = text(self.manager.get("/counter/admin/log?outcome=refused&about=" + self.far))
        self.assertEqual([far.count(one) for one in ("tag red", "<b>liu</b>", "<b>zhao</b>")],
                         [2, 1, 1])

    def sessions_have_lists(self):
        later = self.book(self.greeter, "calligraphy", {"phone": "13800000041", "f.name": "钱"}, -1)
        self.assertIn("约好了", text(later))
        first, secret, last = (row["session"] for row in
                               self.hub.rows("SELECT session FROM booking ORDER BY op"))
        self.assertIn("/counter/sessions", self.greeter.get("/counter").links)
        links = [link for query in ("", "?of=calligraphy")
                 for link in self.greeter.get("/counter/sessions" + query).links]
        self.assertEqual(["/counter/participants/" + one in links for one in (first, secret, last)],
                         [True, False, True])
        page = text(self.greeter.get("/counter/participants/" + first))
        self.assertEqual(("tel:" + PHONE in page, "13800000041" in page), (True, False))
        self.assertEqual(len(self.looks("zhao", "participants/" + first)), 1)
        self.assertEqual([client.get("/counter/participants/" + secret).status
                          for client in (self.greeter, self.officer, self.manager)],
                         [403, 403, 200])
        self.assertEqual(self.greeter.get("/counter/participants/choir.2027-02-30").status, 404)

    def a_shared_number_does_not_make_a_record_hers(self):
        self.import_residents("姓名,现住址\n王小明,纺机新村3栋2单元501室\n")
        repair = "/counter/new/request/home-repair"
        for name, title in (("王秀兰", ""), ("王", "女士"), ("王", "先生"), ("李", ""), ("王小明", "")):
            send(self.manager, self.manager.get(repair),
                 {"f.a.what": "light", **DOOR, **CALLER, "f.name": name, "f.address": title})
        page = self.officer.get(self.address + "?show=requests")
        self.assertEqual(counts(page), [6, 3, 1, 1, 1])
        self.assertEqual(text(page).count("未必是本人"), 2)
        self.assertIn("另有 3 条", text(page))

    def erased_records_leave_the_history(self):
        self.hub.stop()
        self.stage.clocks.pass_s(122 * 86400)
        self.hub.believe_clock()
        self.hub.start()
        wait_until(lambda: not self.hub.rows("SELECT 1 FROM envelope JOIN booking USING(op)"
                                             " WHERE box IS NOT NULL"), "the erasure")
        self.assertEqual(counts(self.hire("wu", "head").get(self.address)), [6, 4, 0, 1, 1])


if __name__ == "__main__":
    ending.main()
