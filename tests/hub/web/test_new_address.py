"""An officer opens a care file, and the resident later moves within the station."""

import os
import pathlib

import test_care_follow
from pages import PageTest
from test_ledger_tables import LEDGER, Page

import ending
from stage import ROOT


class NewAddressTest(PageTest):
    browser = None
    hire = test_care_follow.CareFollowTest.hire
    log_in = test_care_follow.CareFollowTest.log_in
    take_pictures = test_care_follow.CareFollowTest.take_pictures

    def test_moving(self):
        self.begin(count=0, content=os.path.join(ROOT, "kiosk-config"))
        register = pathlib.Path(self.stage.folder, "register.csv")
        register.write_text("姓名,现住址\n王秀兰,纺机新村3栋2单元501室\n", "utf-8")
        self.hub.ctl("import", str(register), "--station", "demo")
        self.hub.ctl("sensors", "add", "aep", "--format", "aep")
        person = self.hub.rows("SELECT id FROM resident")[0]["id"]
        liu = self.hire("liu", "--role", "officer", "--station", "demo", "--grids", "g1")
        client = self.log_in(liu)
        new, resident = LEDGER + "care/new/" + person, "/counter/resident/" + person
        self.take_pictures(liu, new=new)
        Page(client, new).send("care.open", contact_phone="12")
        self.assertEqual(self.hub.rows("SELECT 1 FROM care_file"), [])
        Page(client, new).send("care.open", contact_phone="13900000004")
        self.assertRegex(Page(client, resident).text(), "139 ?0000 ?0004")
        kinds = LEDGER + "care/kinds/" + person
        page = Page(client, kinds + "/daily-call").press("consent.self")
        self.assertIn("谁来打电话", page.text())
        self.take_pictures(liu, kinds=kinds, off=LEDGER + "care/off")
        self.assertIn("休息日由liu打电话", page.press("caller.liu").text())

        page = Page(client, LEDGER + "sensors/new/smoke-detector/aep")
        page.write("d1")
        for part in "place.person", "estate.1", "building.3", "person.1":
            page.open(part)
        page.press("sensor.attach")
        device = LEDGER + "sensors/one/" + self.hub.rows("SELECT id FROM sensor_device")[0]["id"]
        move = LEDGER + "moves/out/" + person
        page = Page(client, move).open("move.here").send("people.save", building="6", room="101")
        self.assertIn(device, page.page)
        self.assertIn(device, Page(client, "/counter").page)
        self.assertRegex(Page(client, device).text(), "3 号楼 2单元501或纺机新村 6 号楼 .*101")
        self.take_pictures(liu, move=move, resident=resident, device=device)
        self.assertIn("位置记好了", Page(client, device).press("sensor.stayed").text())
        self.assertNotIn(device, Page(client, "/counter").page)
        self.hub.stop()
        self.stage.clocks.pass_s(3 * test_care_follow.DAY_S)
        self.hub.start()
        # Tomorrow's daily call to the resident is listed once today's alert is settled.
        client = self.log_in(liu)
        self.assertIn("1 位居民没有消息", Page(client, "/counter").text())
        Page(client, f"{LEDGER}care/enter/{person}/call").send("result.phoned")
        self.assertIn("给 1 位居民打电话", Page(client, "/counter").text())
        self.take_pictures(liu, friday="/counter")
        self.hub.ctl("rebuild")


if __name__ == "__main__":
    ending.main()
