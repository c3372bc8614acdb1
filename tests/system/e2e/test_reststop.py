"""Hand-outs, what is free or broken, reports on the way and spoken concerns, on two real terminals."""

import os
import shutil

import ending
from members import MemberTest
from notes import NoteStage
from sealed import find_in_clear
from stage import ROOT, wait_until
from system.e2e.test_riders import Rider

PHONES = ("13900001111", "13900002222", "13900003333")


def taps(kiosk, *all_of):
    return [kiosk.tap(what) for what in all_of][-1]


def reads(kiosk, *any_of):
    return kiosk.wait(lambda tree: any(words in tree.text() for words in any_of), " or ".join(any_of))


class RestStopTest(MemberTest, NoteStage):
    def start_two(self):
        self.hub = self.stage.start_hub(content=self.content())
        self.badge = self.hire("officer")
        return self.start(hub=self.hub), self.stage.start_kiosk()

    def ask_for(self, kiosk, item, phone, how="submit"):
        """Up to the last touch."""
        taps(kiosk, "nav.end", "visitor.rider", "menu.supplies", "item." + item, how,
             *("key." + digit for digit in phone))

    def both_at_the_last_pair(self):
        kiosks = self.start_two()
        taps(kiosks[0], "visitor.rider", "menu.supplies", "item.gloves")
        reads(kiosks[0], "不能预留")
        self.ask_for(kiosks[0], "gloves", PHONES[2])
        kiosks[0].tap("submit")
        reads(kiosks[0], "请拿走")
        for kiosk, phone in zip(kiosks, PHONES):
            self.ask_for(kiosk, "gloves", phone)
        return kiosks

    def test_the_last_pair(self):
        kiosks = self.both_at_the_last_pair()
        for kiosk in kiosks:
            kiosk.tap("submit")
        told = [reads(kiosk, "请拿走", "领完了").text() for kiosk in kiosks]
        self.assertEqual(sorted("暖贴也能暖手" in text for text in told), [False, True])
        self.assertEqual(len(self.hub.report("hand_out", item="gloves")), 2)
        self.assertEqual(find_in_clear(self.stage.folder, *PHONES), [])

    def test_the_last_pair_without_a_line(self):
        kiosks = self.both_at_the_last_pair()
        self.hub.stop()
        for kiosk in kiosks:
            kiosk.wait(lambda tree: tree.link["state"] == "offline", "the line to be down")
            self.assertIn("请拿走", kiosk.tap("submit").text())
        taps(kiosks[1], "nav.home", "menu.lend", "submit")
        self.hub.start()
        for kiosk in kiosks:
            kiosk.wait_handed_over()
        kiosks[0].end_visit()
        self.sign_in(kiosks[0], *self.badge)
        reads(kiosks[0], "2 处要核实，1 样快没了，借出 1，一周内该还 1")
        kiosks[0].tap("staff.shelf")
        reads(kiosks[0], "可能没拿到")

    def test_a_relative_signs(self):
        here, there = self.start_two()
        self.ask_for(here, "winter-parcels", PHONES[0], "supply.other")
        here.tap("submit")
        given, = self.hub.wait_report("hand_out", is_for_other=1)
        reads(here, str(given["number"]))
        wait_until(here.slips, "the slip with the number")
        self.ask_for(there, "winter-parcels", PHONES[0])
        there.tap("submit")
        reads(there, "已经登记过了")
        there.end_visit()
        self.sign_in(there, *self.badge)
        taps(there, "staff.stock", "receipts.winter-parcels")
        self.assertIn("代领", reads(there, "领取号 %d" % given["number"]).text())
        there.tap("receipts.print")
        sheet, = wait_until(there.slips, "the sheet")
        self.assertGreater(len(sheet.ink_rows()), 40)

    def test_free_and_broken(self):
        here, there = self.start_two()
        taps(there, "visitor.rider", "amenity.seats")
        taps(here, "visitor.rider", "rider.present")
        reads(there, "大概还有 7 个")
        there.tap("say.full")
        here.wait(lambda tree: tree.screen == "attract" and "座位已满" in tree.text(), "the street to be told")
        taps(there, "nav.home", "amenity.water", "say.broken")
        self.hub.wait_report("request", kind="amenity-repair")
        # The hub's board comes one round after its verdict.
        reads(there, "已经报给工作人员")
        there.tap("say.mended")
        self.hub.wait_report("request", kind="amenity-repair", state="withdrawn")
        there.wait(lambda tree: tree.has("say.broken"), "the water to run again")
        there.tap("say.broken")
        reads(there, "已经报给工作人员")
        self.hub.wait_report("request", kind="amenity-repair", state="filed")
        self.sign_in(here, *self.badge)
        reads(here, "· 饮水")
        taps(there, "nav.home", "amenity.water")
        self.assertIn("坏了", there.tap("amenity.plan").text())

    def test_on_the_way(self):
        here, there = self.start_two()
        here.tap("visitor.rider")
        code = Rider(here).get_card()
        here.tap("card.link")
        self.assertEqual([slip.qr_texts() for slip in here.slips()],
                         [[code], ["https://example.org/report"]])
        way = ("menu.report", "seen.fire-risk.clutter", "place.wutong-road.station")
        self.assertEqual(taps(here, "nav.home", *way, "submit").screen, "result")
        taps(there, "visitor.rider", *way)
        there.wait(lambda tree: tree.has("join.1"), "the first report")
        there.tap("join.1")
        reads(there, "2 次")
        here.tap("nav.home")
        here.scan(code)
        taps(here, *way, "join.1")
        here.wait_handed_over()
        self.assertEqual(len(self.hub.rows("SELECT 1 FROM sighting")), 2, "one card counts once")
        other = taps(there, "nav.home", "menu.report", "seen.fire-risk.charging", way[2])
        self.assertFalse(other.has("join.1"))
        report, = self.hub.report("request", grid="g1")
        self.hub.ctl("request", report["ticket"], "take", "--by", "wang")
        here.tap("nav.home")
        here.scan(code)
        here.tap("rider.present")
        reads(here, "有 1 件被采纳")

    def test_a_third_station(self):
        """`hill` has no more than the heads of the demo station's files ask for."""
        content = shutil.copytree(os.path.join(ROOT, "kiosk-config"), self.stage.folder + "/content")
        shutil.copytree(os.path.join(ROOT, "tests", "system", "e2e", "hill"), content + "/hill")
        shutil.copy(content + "/demo/plan.png", content + "/hill")
        hub = self.stage.start_hub(content=content)
        kiosk = self.stage.start_kiosk(content=content, station="hill")
        home = kiosk.wait(lambda tree: tree.has("menu.plan"), "the plan's picture")
        self.assertEqual(home.node("amenity.hill-water").value, "约剩 2")
        self.assertIn("进门左边", taps(kiosk, "nav.large", "amenity.hill-water").text())
        taps(kiosk, "nav.end", "menu.lend", "item.hill-raincoats", "submit", "nav.home", "menu.sup",
             "item.hill-mask", "submit", *("key." + digit for digit in PHONES[0]), "submit")
        hub.wait_report("loan", item="hill-raincoats")
        hub.wait_report("hand_out", station="hill", n=2)

    def test_by_voice(self):
        here, there = self.start_two()
        taps(here, "visitor.rider", "menu.voice")
        here.wait(lambda tree: self.seconds(tree, "说了") >= 2, "some seconds of speech")
        self.assertEqual(here.tap("submit").screen, "result")
        self.wait_note(self.hub)
        told, = self.unseal(self.hub)
        self.assertGreaterEqual(told["fields"]["words"]["note_s"], 2)
        self.assertTrue(told["note"].startswith("T2dnU"), "an Ogg file in base64")
        ticket = self.hub.report("request")[0]["ticket"]
        self.hub.ctl("request", ticket, "take", "--by", "wang")
        self.hub.ctl("request", ticket, "done", "--by", "wang", "--note", "东门划了车位")
        taps(there, "visitor.rider", "menu.voice", "item.concerns")
        board = reads(there, "· 办好了").text()
        self.assertIn("做到 1 件，超时 0 件", board)
        self.assertNotIn("东门划了车位", board)


if __name__ == "__main__":
    ending.main()
