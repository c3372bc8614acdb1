"""Tests the page 数据和报表 (figures and reports) in Chromium, with a simulated year of one station
in a street of 30 stations."""

import base64
import datetime
import os
import pathlib
import shutil
import subprocess
import sys

from pages import TESTS, Clerk, PageTest

import ending
from clocks import BEIJING
from stage import BIN, ROOT, Hub, wait_until

sys.path.append(str(TESTS / "system/recount"))

import printed  # noqa: E402
import summary  # noqa: E402

STATION = """station:
  id: s{n}
  name: {{zh: "{name}", en: "Station {n}"}}
  area: {{zh: 临河街道, en: Linhe Street}}
  address: {{zh: 临河路 {n} 号, en: {n} Linhe Road}}
  hours: {{zh: 每天, en: Daily}}
  phone: 000-0201
  desk: {{opens: 09:00, closes: 18:00}}
menus:
  - id: s{n}-home
    audience: resident
    greeting: {{zh: 您好, en: Hello}}
    items:
      - {{id: tickets, icon: ticket, name: {{zh: 查进度, en: My tickets}}, target: tickets}}
"""
# This script returns the chart labels that overlap another one, or stick out of their card.
COLLISIONS = """[...document.querySelectorAll('.chart')].flatMap(chart => {
  const card = chart.closest('.card').getBoundingClientRect();
  const texts = [...chart.querySelectorAll('text')].map(t => [t, t.getBoundingClientRect()])
    .filter(([, box]) => box.width > 0);
  return texts.filter(([text, a]) => a.left < card.left || a.right > card.right ||
    texts.some(([other, b]) => other !== text && a.left < b.right && b.left < a.right &&
                               Math.abs(a.top - b.top) < 12)).map(([text]) => text.textContent);
})"""


class FiguresTest(PageTest):
    def test_figures(self):
        self.begin_street()
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        browser.go("/figures")
        heads = "document.querySelectorAll('.report thead .right').length"
        self.assertEqual(browser.value(heads), 31, "30 stations, and the total of those alike")
        self.assertIn("<i>梧桐", browser.text())
        self.check_widths(browser, "figures-street")
        self.check_download(browser)

        self.choose(browser, "period", "2027-02")
        self.choose(browser, "place", "demo")
        browser.click("#months summary")
        self.check_widths(browser, "figures-station")
        self.numbers_lead_to_their_rows(browser)

        self.choose(browser, "place", "s3")
        self.choose(browser, "period", "2026-q4")
        self.assertIn("这段时间还没有记录", browser.text())
        self.check_widths(browser, "figures-new")

        browser.open(self.page + "/counter/figures?station=demo&period=2026")
        browser.wait_for(".report")
        browser.switch_language()
        self.assertIn("Year to date", browser.text())
        self.check_widths(browser, "figures-english")

    @staticmethod
    def choose(browser, menu, value):
        browser.click(f"#{menu} summary")
        browser.follow(f"#{menu} a[href$='={value}']")

    def check_download(self, browser):
        folder = pathlib.Path(self.stage.folder)
        browser.ask("Page.setDownloadBehavior", behavior="allow", downloadPath=str(folder))
        self.choose(browser, "period", "2026-q4")
        browser.click(".head .primary")
        path, = wait_until(lambda: list(folder.glob("全部驿站 工作情况汇总表 2026*.xlsx")), "the file")
        sheet = next(n for n in range(1, 9) if printed.xlsx_rows(path, n)[0][0] == "服务人次")
        heads = next(row for row in printed.xlsx_rows(path, sheet) if row[0] == "指标")[2:]
        self.assertEqual(len(heads), 31)
        columns = [0, *(next(i for i, head in enumerate(heads) if head.startswith(name))
                        for name in ("梧桐里", "临河"))]
        got = [{label.split()[0]: cells[i].n for label, cells in printed.read_xlsx(path, sheet)}
               for i in columns]
        days = datetime.date(2026, 10, 1), datetime.date(2026, 12, 31)
        now = int(self.stage.clocks.now().timestamp())
        self.assertEqual(got, summary.count_columns(folder, ("demo", "riverside"), now, days))
        self.assertTrue(all(got[1].values()) and got[2]["服务人次"], got)

    def begin_street(self):
        folder = pathlib.Path(self.stage.folder)
        content = shutil.copytree(os.path.join(ROOT, "kiosk-config"), folder / "content")
        subprocess.run([os.path.join(BIN, "yizhan-life"), folder, content], check=True)
        for n in range(3, 31):
            name = "<i>梧桐东区党群服务中心" if n == 30 else "第 %d 驿站" % n
            (content / ("s%d" % n)).mkdir()
            (content / ("s%d" % n) / "station.yaml").write_text(
                STATION.format(n=n, name=name), encoding="utf-8")
        self.stage.clocks.set(datetime.datetime(2027, 3, 23, 10, tzinfo=BEIJING))
        self.hub = Hub(self.stage, content=str(content), counter=True)
        self.stage.hubs.append(self.hub)
        self.hub.ctl("load", str(content))
        self.hub.start()
        self.head = Clerk(self.hub, "street", "head", station=None)

    def check_widths(self, browser, name):
        for width, height in ((320, 640), (390, 844), (1366, 768)):
            browser.ask("Emulation.setDeviceMetricsOverride", width=width, height=height,
                        deviceScaleFactor=1, mobile=False)
            self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), width)
            self.assertEqual(browser.value(COLLISIONS), [], (name, width))
            if width > 320:
                self.check_page(browser, "%s-%d" % (name, width))

    def show(self, browser, name):
        """Takes a screenshot of the whole page, at the width that is being checked."""
        browser.run("scrollTo(0, 0)")
        picture = os.environ.get("YIZHAN_SHOTS") and browser.ask(
            "Page.captureScreenshot", format="png", captureBeyondViewport=True)["data"]
        self.keep(name + ".png", base64.b64decode(picture or ""))

    @staticmethod
    def keep(name, data):
        if os.environ.get("YIZHAN_SHOTS"):
            folder = pathlib.Path(os.environ["YIZHAN_SHOTS"])
            folder.mkdir(parents=True, exist_ok=True)
            (folder / ("counter-" + name)).write_bytes(data)

    def numbers_lead_to_their_rows(self, browser):
        link = ".report a[href*='/2027-02/one/filed/']"
        filed = browser.value(f'document.querySelector("{link}").innerText')
        browser.follow(link)
        self.assertIn("明细（%s 条）" % filed, browser.text())
        browser.open(self.page + "/counter/figures?station=demo")
        for ledger in ("figures", "map", "reports", "supplement"):
            browser.wait_for("#more a[href^='/counter/ledger/%s']" % ledger)


if __name__ == "__main__":
    ending.main()
