"""The phone's pages of a centre from the wizard keep the rules of the look, in a real browser.

With YIZHAN_SHOTS=DIR each page leaves its pictures there.
"""

import base64
import json
import os
import pathlib
import re
import shutil

import ending
import plain_client
import stations
from pages import ROOT, Browser
from stage import StageTest, wait_until

FAULTS = pathlib.Path(__file__).with_name("look_faults.js").read_text("utf-8")
HEIGHT = 844
EVENT = {"category": "learn", "where": "一楼活动室", "cost": "免费", "starts": "9:00", "ends": "11:00",
         "capacity": 12, "party_max": 2, "opens_days": 14, "by_phone": True,
         "contact": {"phone": "optional", "name": "surname"}}


def make_event(key, name, *dates, **more):
    return {**EVENT, "id": key, "name": name, "repeat": {"every": "date", "dates": dates}, **more}


EVENTS = [
    make_event("couplets", "写春联，迎新年", "2027-01-13", "2027-01-15", icon="brush",
               line="书法班的周老师带大家写，不会也能学。"),
    make_event("fair", "迎新春邻里写春联送福字游园会", "2027-02-04", icon="stall",
               photo="fair", line="欢迎大家来参加"),
    make_event("talk", "心理咨询", "2027-01-14", icon="heart", photo="haircut", line="聊一聊",
               confidential=True, shown={"zh": "约个时间", "en": "An appointment"}),
]


class LookTest(StageTest):
    def begin(self):
        self.own = own = stations.start_empty_hub(self.stage)
        own.hub.stop()
        own.hub.options, own.hub.public_url = ["--phones", "on"], "https://yizhan.example"
        own.hub.start()
        own.client, self.resident = (plain_client.Client(own.hub.port) for _ in range(2))
        own.client.sign_in(own.manager)
        own.id = stations.answer_wizard(own.client, stations.CENTRE)
        self.home, self.folder = "/S/" + own.id, pathlib.Path(own.export(), own.id)
        for name in "fair", "haircut":
            shutil.copy(pathlib.Path(ROOT, f"assets/demo/look/poster-{name}.png"), self.folder)
        self.load("added", series=EVENTS, notices=[
            {"id": "water", "kind": "change", "title": "周四上午停水", "body": "有事请打 13900001111",
             "from": "2027-01-12", "until": "2027-01-14"}], photos=[
            {"id": name, "name": "照片", "picture": f"poster-{name}.png"}
            for name in ("fair", "haircut")])
        wait_until(lambda: "写春联" in self.read(""), "the events")

    def load(self, name, **content):
        text = json.dumps(content, ensure_ascii=False)
        (self.folder / (name + ".yaml")).write_text(text, "utf-8")
        self.own.hub.ctl("load", str(self.folder.parent), "--yes")

    def read(self, path):
        page = self.resident.get(self.home + path)
        self.assertEqual(page.status, 200, path)
        return page.body.decode()

    def start_browser(self):
        self.browser = Browser((390, HEIGHT), os.path.join(self.stage.folder, "chromium.log"))
        self.addCleanup(self.browser.close)

    def open(self, path):
        self.browser.value("window.isLeft = true")
        self.browser.open(self.own.hub.url + path)
        self.browser.wait("!window.isLeft")

    def keep_picture(self, name):
        if "YIZHAN_SHOTS" in os.environ:
            width, height = self.browser.value("[innerWidth, document.body.scrollHeight]")
            self.browser.screenshot(f"{os.environ['YIZHAN_SHOTS']}/{name}-first.png")
            self.browser.resize((width, min(height, 2 * HEIGHT)))
            data = self.browser.ask("Page.captureScreenshot", format="png")["data"]
            pathlib.Path(os.environ["YIZHAN_SHOTS"], name + ".png").write_bytes(
                base64.b64decode(data))

    def check(self, name):
        """Checks the page's layout at several widths and font sizes. Large type is 130 %, as a
        phone's setting makes it."""
        browser = self.browser
        self.keep_picture(name)
        for width, size in (320, "130%"), (320, "100%"), (1280, "100%"), (390, "100%"):
            browser.resize((width, HEIGHT))
            browser.run(f"document.documentElement.style.fontSize = '{size}'")
            browser.wait(f"innerWidth >= {width}")
            if "YIZHAN_SHOTS" in os.environ and (size != "100%" or width == 1280):
                browser.screenshot(f"{os.environ['YIZHAN_SHOTS']}/{name}-{width}.png")
            with self.subTest(name, width=width, size=size):
                self.assertEqual(browser.value("innerWidth"), width)
                self.assertEqual(browser.run(FAULTS), [])
        with self.subTest(name):
            self.assertEqual(browser.find_axe_faults(
                rules={"color-contrast-enhanced": {"enabled": True}}), [])

    def visit(self, prefix, query, pages):
        for name, path in pages.items():
            self.open((path if path.startswith("/R/") else self.home + path) + query)
            self.check(prefix + name)

    def book(self, prefix):
        self.open(self.home + "/activities/couplets.2027-01-13")
        self.browser.click(".dock .primary")
        self.browser.wait("document.querySelector('.dock').hidden")
        self.browser.follow("form.ask button.primary")
        self.assertIn("/T/", self.browser.value("location.pathname"))
        self.assertEqual(self.browser.value("document.querySelectorAll('img').length"), 0)
        self.check(prefix + "ticket")

    def test_the_pages_keep_the_rules(self):
        self.begin()
        self.own.start_kiosk()
        self.start_browser()
        reports = "/R/" + self.own.id
        form = re.search(reports + r"/[\w-]+", self.resident.get(reports).body.decode())[0]
        errand = re.search(r"/services/page/[\w-]+", self.read("/services?q=shebao"))[0]
        main = {"home": "", "events": "/activities", "session": "/activities/couplets.2027-01-13"}
        self.book("")
        self.visit("", "", {**main, "event": "/activities/couplets", "long": "/activities/fair",
                            "poster": "/activities/couplets/poster", "notices": "/notices",
                            "services": "/services", "errands": "/services/errands",
                            "errand": errand, "mine": "/mine", "reports": reports, "form": form})
        self.visit("en-", "?lang=en", main)
        self.load("colour", look={"id": "own-look", "colour": "red-gold"})
        wait_until(lambda: "--head:#8f1d17" in self.read(""), "the colour")
        self.visit("red-", "", main)
        self.book("red-")

    def test_the_time_comes_before_the_phones_share_of_places(self):
        self.begin()
        self.load("shared", series=[make_event("tea", "茶话会", "2027-01-20", icon="cup", capacity=30,
                                               kiosk_places=7)])
        wait_until(lambda: "茶话会" in self.read("/activities"), "the event")
        self.assertRegex(self.read("/activities/tea.2027-01-20"),
                         "(?s)>还能约 23 位</span>.*1月20日 周三 9:00–11:00.*另外 7 位留给")

    def test_a_weekly_event_folds_its_later_dates(self):
        self.begin()
        weekly = make_event("tea", "茶话会", "2027-01-14", icon="cup", opens_days=14)
        weekly["repeat"] = {"every": "week", "weekdays": ["thu"]}
        self.load("weekly", series=[weekly])
        wait_until(lambda: "茶话会" in self.read("/activities"), "the event")
        shown, folded = self.read("/activities/tea").split("<details>")
        self.assertEqual(re.findall(r'class="open" href="[^"]*tea\.2027-([\d-]+)"', shown),
                         ["01-14", "01-21"])
        self.assertRegex(folded, r'(?s)tea\.2027-01-28.*class="dock".*tea\.2027-01-14#book')
        self.assertNotIn('class="below"', shown + folded)
        self.start_browser()
        for query in "", "?lang=en":
            self.open(self.home + "/activities/tea" + query)
            self.browser.click(".dates summary")
            self.check("weekly" + query[-2:])

    def test_the_facilities_get_a_tile_if_there_is_room(self):
        """The tile for reporting a problem appears once the station has a kiosk. It is the sixth,
        so the facilities lose their tile."""
        self.begin()
        self.assertRegex(self.read(""), r'class="tile sky" href="[^"]*facilities">')
        self.own.start_kiosk()
        self.assertEqual(self.read("").count('class="tile '), 6)
        self.assertRegex(self.read(""), r'class="open" href="[^"]*facilities">驿站设施')

    def test_the_list_and_its_pictures(self):
        self.begin()
        page = self.read("/activities")
        days = re.findall(r'<h2>([^<]+)(?:<small>[^<]+</small>)?</h2><ul class="events">(.*?)</ul>',
                          page, re.DOTALL)
        self.assertEqual([cards.count("<li") > 0 for _, cards in days], [True] * len(days))
        self.assertNotIn("1月17日 周日", dict(days))
        self.assertRegex(dict(days)["以后"], r"2月4日 周四 9:00.*/fair\.2027-02-04")
        self.assertNotIn("couplets.2027-01-13", self.read("/activities?day=2027-01-15"))

        def find_cover(event):
            return re.search(r'class="cover" src="[./]*(/S/[^"]+)"',
                             self.read("/activities/" + event))[1]

        self.assertEqual(find_cover("couplets"), self.home + "/covers/calligraphy.svg")
        self.assertEqual(find_cover("talk"), self.home + "/covers/general.svg")
        self.assertIn("/covers/general.svg", self.read("/activities/talk/poster"))
        photos = {f"{self.home}/picture/{row['hash']}"
                  for row in self.own.hub.rows("SELECT hash FROM picture")}
        self.assertGreaterEqual(len(photos), 2)
        self.assertEqual([path for path in photos if self.resident.get(path).status == 200],
                         [find_cover("fair")])

    def test_drawings_need_neither_phones_nor_a_login(self):
        own = stations.start(self.stage, stations.POINT)
        stranger = plain_client.Client(own.hub.port)
        self.assertEqual(stranger.get("/S/" + own.id).status, 403)
        for folder in "covers", "scenes":
            files = list(pathlib.Path(ROOT, "assets", folder).glob("*.svg"))
            self.assertGreater(len(files), 5)
            for file in files:
                for root in "/counter", "/S/" + own.id:
                    self.assertEqual(stranger.get(f"{root}/{folder}/{file.name}").body,
                                     file.read_bytes())
        self.assertEqual(stranger.get(f"/S/{own.id}/pictures/web.js").status, 403)


if __name__ == "__main__":
    ending.main()
