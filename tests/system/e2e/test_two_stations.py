"""A rider's week at two stations. The second one lends nothing, and is offline for a day."""

import os
import re
import shutil
from pathlib import Path

import ending
from afternoon import AfternoonTest
from stage import ROOT, SMALL_SERIES, wait_until

DAY_S = 24 * 3600


def list_lines(slip):
    """Returns the pixel rows of each printed line of text on the slip."""
    return [slip.rows[first:first + rows] for first, rows in slip.ink_rows()]


class TwoStationsTest(AfternoonTest):
    def make_content(self):
        content = shutil.copytree(os.path.join(ROOT, "kiosk-config"),
                                  os.path.join(self.stage.folder, "content"))
        with open(os.path.join(content, "demo", "small.yaml"), "w", encoding="utf-8") as file:
            file.write(SMALL_SERIES % (2, 2, 0, "{phone: none, name: none}"))
            # The event gets a thing to bring and a preparation, which a reprint of the slip at the
            # other station must show too.
            file.write("    bring: 水杯\n    not_done: 请先洗头\n")
        os.remove(os.path.join(content, "riverside", "lendables.yaml"))
        # Slips can be compared only on paper of the same width.
        for name, words in (("menus.yaml", "target: lend"), ("station.yaml", "paper_mm")):
            path = Path(content, "riverside", name)
            path.write_text(re.sub(f".*{words}.*\n", "", path.read_text("utf-8")), "utf-8")
        return content

    def shows(self, kiosk, name, *words):
        tree = self.reads(*words, kiosk=kiosk)
        if "YIZHAN_SHOTS" in os.environ:
            kiosk.screenshot(os.path.join(os.environ["YIZHAN_SHOTS"], name + ".png"))
        return tree.text()

    def pass_days(self, days, *kiosks):
        for kiosk in kiosks:
            kiosk.stop()
        self.stage.clocks.pass_s(days * DAY_S)
        for kiosk in kiosks:
            kiosk.start()

    def book_and_reprint(self, home, stop):
        qr = home.book_small_table().of_role("qr")[0].value
        self.hub.wait_report("booking")
        stop.scan_until(qr, lambda tree: "小桌会" in tree.text())
        self.shows(stop, "ticket", "不在这里，约的是梧桐里", "一楼", "000-01")
        self.touch("print.again", kiosk=stop)
        first, again = (list_lines(wait_until(kiosk.slips, "a slip")[0]) for kiosk in (home, stop))
        self.assertTrue(first[0] in again, "the station's name differs")
        # Apart from the last line, which has the time of printing, the reprint differs in one line
        # only: its title lacks the party size "1 位".
        self.assertEqual(sum(line not in again for line in first[:-1]), 1)
        self.assertNotIn("不在这里", home.scan_until(qr, lambda tree: tree.screen == "ticket").text())
        return qr

    def test_a_week(self):
        content = self.make_content()
        self.hub = self.stage.start_hub(content=content)
        home, stop = (self.stage.start_kiosk(content=content, station=station)
                      for station in ("demo", "riverside"))
        self.kiosk, self.touches = home, 0
        qr = self.book_and_reprint(home, stop)
        chair = self.stage.ctl("thing", "--group", "chair", "--last", "1").strip()
        home.scan_until(chair, lambda tree: tree.screen == "thing")
        self.shows(home, "chair", "哪个驿站都行")
        home.tap("submit")
        home.type("13800376021")
        self.touch("contact.agree", "lend.more", "item.umbrellas", "submit")
        wait_until(lambda: len(self.hub.report("loan", state="lent")) == 2, "two loans")

        home.stop()
        self.hub.stop()
        self.pass_days(1, stop)
        stop.wait(lambda tree: tree.link["state"] == "offline", "the network to be down")
        stop.scan_until(qr, lambda tree: tree.screen == "ticket")
        self.assertNotIn("000-02", self.shows(stop, "offline", "约的是别的驿站"))
        stop.tap("nav.home")
        self.shows(stop, "home", "还东西")
        stop.tap("home.return")
        self.shows(stop, "returns", "雨伞")
        stop.tap("return.umbr")
        self.shows(stop, "umbrella", "可以还在这里")
        self.assertIn("已归还", stop.tap("thing.back").text())
        stop.scan_until(chair, lambda tree: tree.screen == "thing")
        self.assertIn("已归还", stop.tap("thing.back").text())

        self.stage.clocks.pass_s(DAY_S)
        self.hub.start()
        self.pass_days(0, stop)
        wait_until(lambda: len(self.hub.report("loan", state="returned")) == 2, "two returns")
        chairs = "SELECT station FROM stock WHERE grp = 'chair' AND n <> 0"
        self.assertEqual(len(self.hub.rows(chairs)), 2)
        stop.stop()
        self.pass_days(4, home)
        home.scan_until(chair, lambda tree: tree.screen == "thing")
        self.touch("thing.back")
        wait_until(lambda: not self.hub.rows(chairs), "both stocks to be as they began")


if __name__ == "__main__":
    ending.main()
