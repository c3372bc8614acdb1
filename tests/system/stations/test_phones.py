"""A station of the wizard takes requests from phones without any further step."""

import dataclasses
import pathlib
import re
import urllib.parse

import ending
import plain_client
import stations
from stage import StageTest, wait_until
from system.upgrade.users import expect, submit, text

PHONE = {"phone": "13812345678", "f.name": "Lee", "f.consent": "1"}


class PhonesTest(StageTest):
    def get(self, path):
        page = self.resident.get(path)
        self.assertEqual(page.status, 200, path)
        return page

    def find_form(self, kind):
        """Returns the path of the station's phone form whose id contains `kind`. The id is searched
        for, because the wizard adds the station's id to it."""
        forms = self.get("/R/" + self.own.id).body.decode()
        return re.search(f'/R/{self.own.id}/[\\w-]*{kind}[\\w-]*', forms)[0]

    def file(self, kind, place, answers):
        """Submits the phone form of this kind, with the first estate in place of each empty value
        in `answers`. Returns the new request's database row."""
        path = self.find_form(kind) + "?lang=en"
        form, = self.get(path).forms
        estate = next(one for one in form.fields[place + ".at"] if one)
        values = {**form.shown, **PHONE, **{name: one or estate for name, one in answers.items()}}
        self.assertEqual(self.resident.send("POST", path, urllib.parse.urlencode(
            values)).status, 303)
        return self.own.hub.rows("SELECT * FROM request ORDER BY op")[-1]

    def the_wizard_offers_the_poster(self):
        own = self.own
        done = own.client.get("/counter/setup/done?station=" + own.id)
        self.assertIn("已经开通", done.body.decode())
        sheet = own.client.get(next(link for link in done.links if "of=home" in link)).body.decode()
        self.assertRegex(sheet, f'(?i)href="https://yizhan.example/S/{own.id}"')
        listed = own.client.get("/counter/ledger/posters?station=" + own.id)
        poster = own.client.get(next(link for link in listed.links if "/one/" in link))
        sheet = own.client.get(next(link for link in poster.links if "/home" in link))
        expect(sheet, "驿站就在手机上")

    def the_home_has_the_week(self):
        home = self.get("/S/" + self.own.id).body.decode()
        days = re.findall(r'<th scope="row">(.*?)</th>', home)
        self.assertEqual(days[:3], ["1月12日 周二", "1月13日 周三", "1月14日 周四"])
        self.assertIn("现在有人值班，到 17:30", home)
        services = f"/S/{self.own.id}/services"
        self.assertIn('href="tel:13900001111"', home)
        self.assertRegex(text(self.get(services + "?q=" + urllib.parse.quote("春节值班电话"))),
                         '#hours">.*13900001111')
        self.assertEqual(re.findall("搭把手|请人帮个忙", text(self.get(services)))[:2], ["搭把手"] * 2)
        found = text(self.get(services + "?q=" + urllib.parse.quote("网格员")))
        grids = text(self.get(services + re.search(r'/page/[\w-]+', found)[0]))
        self.assertEqual(("名单还没公布" in grids, "节假日除外" in grids), (True, False))
        self.assertIn(f'R/{self.own.id}/message"', home)

    def a_call_back_follows_the_chosen_half_day(self):
        form, = self.get(self.find_form("steward-call")).forms
        halves = [name for name in form.fields if name.startswith("f.a.halves.h.")]
        place = {"f.a.place.at": "", "f.a.place.building": "1", "f.a.about": "papers",
                 "f.a.how": "visit"}
        soon = self.file("steward-call", "f.a.place", place)
        later = self.file("steward-call", "f.a.place",
                          {**place, halves[-1]: "1", "f.notify": "text"})
        self.assertGreater(later["due_at"], soon["due_at"] + 86400)
        page = self.own.client.get("/counter/matter/" + later["ticket"])
        self.assertNotIn("手机上约的上门", page.body.decode())
        page = self.own.client.fill(page, "why").body.decode()
        self.assertIn("请发短信，别打电话", page)
        self.assertIn("用英文填的表", page)
        client, path = self.own.client, "/counter/matter/" + later["ticket"]
        page = expect(submit(client, client.get(path), 'value="take"'), "可能看不懂中文回复")
        self.assertRegex(text(page), f'看到的就是英文：</p><div class="line"><a [^>]*href="{path}/agree"')
        page = submit(client, page, 'value="request_note"', {"move": "reply", "text": "周四来"})
        expect(page, "周四来")

    def staff_confirm_a_visit(self):
        form, = self.get(self.find_form("policy-visit")).forms
        choices = {name: values[0] for name, values in form.fields.items()
                   if re.fullmatch(r"f\.a\.[\w-]+", name)}
        door = {"f.a.door.at": "", "f.a.door.building": "1", "f.a.door.room": "101"}
        visit = self.file("policy-visit", "f.a.door", {**choices, **door})
        page = self.own.client.get("/counter/matter/" + visit["ticket"])
        self.assertIn("手机上约的上门", page.body.decode())
        page = submit(self.own.client, page, 'value="take"')
        main = r'<a class="btn primary" href="/counter/matter/\w+/(\w+)"'
        self.assertEqual(re.findall(main, text(page)), ["agree"])
        path = "/counter/matter/" + visit["ticket"]
        expect(self.own.client.get(path + "/transfer"), "手机上约的上门")
        page = submit(self.own.client, self.own.client.get(path + "/agree"), 'value="agree"',
                      {"day": "20832", "time": "0"})
        self.assertEqual(re.findall(main, text(page)), ["done"])

    def the_page_of_grids_repeats_nothing(self, kiosk):
        words = kiosk.tap("menu.community").text()
        self.assertEqual(("名单还没公布" in words, "节假日除外" in words), (True, False))

    def find_warning(self, folder):
        result = self.stage.ctl("check", folder, check=False)
        self.assertEqual(result.returncode, 0, result.stderr)
        return "".join(re.findall(".*by_phone.*", result.stdout + result.stderr))

    def a_private_form_with_the_tick_is_a_warning(self):
        folder = self.own.export()
        self.assertEqual(self.find_warning(folder), "")
        file = pathlib.Path(folder, self.own.id, "requests.yaml")
        file.write_text(re.sub(r"(?m)^  - id: \S*(mediation|appointment)\n",
                               r"\g<0>    by_phone: true\n", file.read_text("utf-8")), "utf-8")
        self.assertRegex(self.find_warning(folder), r"warning: .*confidential.*also in line \d+\)$")
        self.own.hub.ctl("load", folder)
        direct = f"/R/{self.own.id}/{self.own.id}-mediation"
        wait_until(lambda: self.resident.get(direct).status == 200, "the form's released address")
        forms = text(self.get("/R/" + self.own.id))
        self.assertEqual(re.findall("-(mediation|appointment|policy-visit)", forms),
                         ["policy-visit"])

    def open_station(self, answers):
        self.own = own = stations.start_empty_hub(self.stage)
        own.hub.stop()
        own.hub.options, own.hub.public_url = ["--phones", "on"], "https://yizhan.example"
        own.hub.start()
        own.client, self.resident = (plain_client.Client(own.hub.port) for _ in range(2))
        own.client.sign_in(own.manager)
        own.id = stations.answer_wizard(own.client, answers)

    def begin(self, answers):
        self.open_station(answers)
        return self.own.start_kiosk()

    def test_the_wizard_promises_forms_only_when_phones_have_them(self):
        def read():
            done = text(self.own.client.get("/counter/setup/done?station=" + self.own.id))
            return ("已经开通：居民" in done, "登记以后，居民才能用手机报问题" in done,
                    "报个问题" in text(self.get("/S/" + self.own.id)))

        self.open_station(stations.REST_STOP)
        self.assertEqual(read(), (False, True, False))
        self.own.start_kiosk()
        self.assertEqual(read(), (True, False, True))

    def test_the_home_shows_a_single_number_once(self):
        self.open_station(stations.REST_STOP)
        home = text(self.get("/S/" + self.own.id))
        self.assertEqual(home.count(">13900002222<"), 1)
        self.assertIn("<h2>开门时间</h2>", home)
        self.assertIn("<p>现在开门，21:00 关门</p><p>现在没人值班</p>", home)

    def test_a_broken_facility_is_reported_from_a_phone_and_the_desk(self):
        kiosk, own = self.begin(stations.REST_STOP), self.own
        water, seats = own.id + "-water", own.id + "-seats"
        form, services = self.find_form("amenity-repair"), f"/S/{own.id}/services"
        found = text(self.get(services + "?q=" + urllib.parse.quote("设施")))
        listed = services + re.search(r"/page/[\w-]*facilities", found)[0]
        self.assertRegex(text(self.get("/S/" + own.id)), f'class="tile \\w+" href="[./]*{listed}"')

        def read_cell(amenity):
            return kiosk.settled().node("amenity." + amenity).value

        def report(values):
            shown = self.get(form).forms[0].shown
            return self.resident.send("POST", form, urllib.parse.urlencode({**shown, **values}))

        about = services + re.search(r"/request/[\w-]*amenity-repair", text(self.get(listed)))[0]
        self.assertIn(form, text(self.get(about)))
        self.assertNotIn("有人报坏了", text(self.get(listed)))
        for wrong in {}, {"f.amenity": "gone", "f.a.what": "漏水", "f.consent": "1"}:
            self.assertEqual(report(wrong).status, 422)
        self.assertEqual(report({"f.a.what": "纸杯没了", "f.consent": "1"}).status, 303)
        self.assertEqual(report({"f.amenity": water}).status, 303)
        wait_until(lambda: read_cell(water) == "有人报坏了", "the report from the phone")
        self.assertEqual(read_cell(seats), "可以用")
        self.assertEqual(re.findall("(\\w+)</a>.*有人报坏了", text(self.get(listed))), ["热水"])
        self.assertRegex(text(self.get(form)), "热水 <small>有人报坏了")

        page = own.client.get(f"/counter/new/request/{form.split('/')[-1]}?station={own.id}")
        submit(own.client, page, 'name="f.amenity"', {"f.amenity": seats, "f.a.what": "靠背松了"})
        wait_until(lambda: read_cell(seats) == "有人报坏了", "the report from the desk")
        ticket = own.hub.rows("SELECT ticket FROM request ORDER BY op")[-1]["ticket"]
        self.assertRegex(text(own.client.get("/counter/matter/" + ticket)), "(?s)座位.*靠背松了")
        self.assertIn("1 个值班日内来看", text(own.client.get("/counter/slip/" + ticket)))

    def test_a_new_centre(self):
        ticks = {**stations.CENTRE.programmes, "take.services.policy-answer": "1"}
        kiosk = self.begin(dataclasses.replace(stations.CENTRE, programmes=ticks))
        self.the_page_of_grids_repeats_nothing(kiosk)
        self.the_wizard_offers_the_poster()
        self.the_home_has_the_week()
        self.a_call_back_follows_the_chosen_half_day()
        self.staff_confirm_a_visit()
        self.a_private_form_with_the_tick_is_a_warning()


if __name__ == "__main__":
    ending.main()
