"""Tests that estates and streets that were typed into the wizard as one line each work at the
kiosk, on the staff pages and in the residents' register."""

import pathlib

import ending
import stations
from hub.public.report.test_report import scan
from pages import PageTest
from system.stations import test_programmes
from system.upgrade.users import expect, read_form, submit, text


class Nearby(test_programmes.StationTest):
    def test_a_rider_reports_a_hazard_in_five_touches(self):
        self.begin(stations.REST_STOP)
        self.assertNotIn("/nearby", text(expect(self.client.get("/counter"), "登记驿站机")))
        self.kiosk = self.own.start_kiosk()
        cover, = (one for one in self.tap("menu.report").ids("seen.") if one.endswith(".cover"))
        self.assertIn("武江北路和惠民路的路口",
                      self.tap(cover, f"place.{self.own.id}-road-1.spot-1", "side.east").text())
        self.tap("submit")
        self.kiosk.wait_handed_over()
        self.assertEqual([row["grid"] for row in self.hub.rows("SELECT grid FROM report_request")],
                         [self.own.id + "-grid-3"])

    def test_a_station_that_skipped_them_adds_them_from_today(self):
        self.begin(stations.POINT)
        link, = (one for one in self.client.get("/counter").links if "/nearby" in one)
        page = submit(self.client, self.client.get(link), "f.estates",
                      {"f.estates": "河西新村 8 栋\r\n李家湾", "f.streets": "河西路 村委会"})
        expect(expect(page, "“李家湾”这一行"), "河西路 村委会")
        self.manager.publish(submit(self.client, page, "f.estates", {"f.estates": "河西新村 8 栋"}))
        self.assertNotIn(link, expect(self.client.get("/counter"), "登记驿站机").links)
        self.assertIn("already has", self.hub.ctl("load", self.own.export()))
        estate, = (one["id"] for name, one in self.read_objects().items() if "estate/" in name)
        self.assertIn("f.buildings.0.typed_doors",
                      read_form(self.open("content/estate/new"), 'id="editor"')[1])
        self.check_the_desk(estate)
        self.check_the_register(estate)

    def test_a_poster_asks_for_the_entrance_outside_its_folded_place(self):
        self.begin(stations.CENTRE)
        self.own.start_kiosk().stop()
        self.hub.stop()
        self.hub.options, self.hub.public_url = ["--phones", "on"], "https://yizhan.example"
        self.hub.start()
        self.client.sign_in(self.own.manager)
        submit(self.client, self.open(f"ledger/posters/new/estate/{self.own.id}-estate-1"),
               'value="at.4"', {"part": "at.4"})
        poster, = self.hub.rows("SELECT id FROM poster WHERE spot <> ''")
        code = scan(text(self.open("ledger/posters/sheet/" + poster["id"]))).partition("/R/")[2]
        form = self.hub.get(f"/R/{code}/{self.own.id}-property")[1]
        self.assertEqual([part.count('name="f.a.place.unit"')
                          for part in form.split("</details>", 1)], [0, 1])

    def check_the_desk(self, estate):
        self.start("services.home-repair", {"f.services.home-repair.days.2": "1"})
        self.own.start_kiosk().stop()
        for unit, room, says in (("2", "", 'class="error"'), ("", "5层", "房号请只写数字"),
                                 ("12", "2806", "记下了"), ("", "7", "记下了")):
            page = self.open(f"new/request/{self.own.id}-home-repair")
            place, = (name[:-3] for form in page.forms for name in form.fields if ".at" in name)
            expect(submit(self.client, page, "f.a.what", {
                "f.a.what": "leak", "f.name": "李梅", "phone": "1390000010%d" % len(room),
                place + ".at": "estate/" + estate, place + ".building": "3",
                place + ".unit": unit, place + ".room": room}), says)
        doors = "".join(text(submit(self.client, self.open("matter/" + row["ticket"]), '/open"'))
                        for row in self.hub.rows("SELECT ticket FROM report_request"))
        self.assertIn("3 号楼 12 单元 2806", doors)
        self.assertIn("3 号楼 7 室", doors)

    def check_the_register(self, estate):
        table = pathlib.Path(self.stage.folder, "table.csv")
        table.write_text("姓名,住址\n赵军,河西新村3-2-1501\n王芳,河西新村4栋302\n", "utf-8")
        said = self.hub.ctl("import", str(table), "--station", self.own.id, "--lang", "zh",
                            "--dry-run")
        self.assertRegex(said, "(?s)3 号楼 2单元1501.*4 号楼 302")
        # The import must have no complaint about these rows. Any would name their spreadsheet cell,
        # B2 or B3.
        self.assertNotRegex(said, "B[23]")
        expect(submit(self.client, self.open(f"ledger/people/new/{estate}/3"), "f.unit",
                      {"f.name": "张伟", "f.unit": "11", "f.room": "602", "part": "people.save"}),
               "11单元602")


class InBrowser(PageTest):
    def choose_building(self):
        station = stations.start(self.stage, stations.CENTRE)
        self.hub = station.hub
        browser = self.open_browser()
        self.sign_in(browser, station)
        browser.open(f"{self.page}/counter/ledger/people/new/{station.id}-estate-1/3")
        browser.wait("location.search.includes('tab=')")
        browser.value("document.querySelector('#field-building').focus()")
        # Wraps fetch, so that the hub's response to a form is held back until the test calls
        # letThrough.
        browser.run("const ask = fetch, gate = new Promise(open => { window.letThrough = open; });"
                    "window.fetch = async (...words) => { const answer = await ask(...words);"
                    " if (answer.redirected) { window.isHeld = true; await gate; }"
                    " return answer; }")
        self.press_keys(browser, "4\t")
        browser.wait("window.isHeld")
        return browser

    def press_keys(self, browser, keys):
        for key in keys:
            if key == "\t":
                browser.press("Tab", 9)
            else:
                browser.key(key, "Digit" + key, key, ord(key))

    def let_through(self, browser):
        browser.run("window.oldButtons = document.querySelector('form.several footer')")
        browser.run("letThrough()")
        browser.wait("!oldButtons.isConnected")

    def read(self, browser, *names):
        return [browser.value(f"document.querySelector('#field-{name}').value") for name in names]

    def test_the_focus_stays_in_the_field_after_the_building(self):
        browser = self.choose_building()
        self.let_through(browser)
        self.assertEqual(browser.value("document.activeElement.id"), "field-unit")
        self.assertEqual(self.read(browser, "building"), ["4"])

    def test_typing_goes_on_while_the_page_is_made_again(self):
        browser = self.choose_building()
        self.press_keys(browser, "2\t302")
        browser.press("Home", 36)
        self.let_through(browser)
        self.press_keys(browser, "1")
        self.assertEqual(self.read(browser, "building", "unit", "room"), ["4", "2", "1302"])
        browser.run("saveDrafts()")
        browser.run("sessionStorage.clear(); window.isLeft = true; location.reload()")
        browser.wait("!window.isLeft && document.readyState == 'complete'")
        self.assertEqual(self.read(browser, "building", "unit", "room"), ["4", "2", "1302"])

    def test_a_half_typed_character_outlasts_the_answer(self):
        browser = self.choose_building()
        browser.click("#field-name")
        browser.ask("Input.imeSetComposition", text="wang", selectionStart=4, selectionEnd=4)
        self.let_through(browser)
        browser.type("王")
        self.assertEqual(self.read(browser, "name"), ["王"])


if __name__ == "__main__":
    ending.main()
