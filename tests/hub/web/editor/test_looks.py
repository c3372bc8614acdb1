"""Tests in a real browser how the manager of a new centre uses the start page 今天 (Today), the
form for an event, and the posters."""

import json
import os
import time

from pages import SIZES, PageTest
from system.stations.test_own_words import make_png

import ending
import stations

PHONE = (390, 844)
CLASS = {"name": "剪纸班", "starts": "9:30", "ends": "11:00"}


class LooksTest(PageTest):
    def open(self, path):
        self.browser.open(self.page + "/counter" + path)
        self.browser.wait_for("main")

    def look(self, name):
        """Checks the page on a laptop and on a phone."""
        self.check_with_axe(self.browser, name)
        for size in PHONE, SIZES[0]:
            self.browser.resize(size)
            self.browser.wait("innerWidth === %d" % size[0])
            self.assertLessEqual(self.browser.value("document.documentElement.scrollWidth"),
                                 size[0], name)
            if folder := os.environ.get("YIZHAN_SHOTS"):
                time.sleep(0.3)
                self.browser.screenshot(os.path.join(folder, f"looks-{name}-{size[0]}.png"))

    def list_all(self, selector, expression="one.innerText.trim()"):
        return self.browser.value("[...document.querySelectorAll(%s)].map(one => %s)"
                                  % (json.dumps(selector), expression))

    def fill(self, **fields):
        for name, text in fields.items():
            self.browser.click("[name='f.%s']" % name)
            self.browser.run("document.activeElement.select()")
            self.browser.type(text)

    def select(self, name, value):
        self.browser.run("""{ const field = editor['f.%s']; field.value = %s;
            field.dispatchEvent(new Event("input", {bubbles: true})); }"""
                         % (name, json.dumps(value)))

    def upload(self, selector, *names):
        files = [os.path.join(self.stage.folder, name) for name in names]
        for place, path in enumerate(files):
            with open(path, "wb") as file:
                file.write(make_png(800, 600, 40 + 60 * place))
        field = self.browser.ask("Runtime.evaluate",
                                 expression="document.querySelector(%s)" % json.dumps(selector))
        self.browser.ask("DOM.setFileInputFiles", files=files, objectId=field["result"]["objectId"])

    def publish(self, part="publish"):
        self.browser.follow("[data-part=%s]" % part)
        self.browser.wait("location.pathname.includes('/record/')")

    def list_content(self, kind):
        return [json.loads(row["body"])
                for row in self.hub.rows("SELECT body FROM content WHERE kind = ?", kind)]

    def find_class(self):
        return next((one for one in self.list_content("series") if one["name"] == "剪纸班"), None)

    def wait_for_cover(self, selector, address):
        self.browser.wait("""(one => one.src.includes(%s) && one.naturalWidth > 0)(
            document.querySelector("%s"))""" % (json.dumps(address), selector))

    def today_has_buttons_and_folded_warnings(self):
        self.open("")
        self.assertEqual(self.list_all("#shortcuts .btn"),
                         ["添活动、改活动", "发公告", "改首页", "这几天不开门或没人", "改时间"])
        for danger in "还没有备份过", "收不到消息":
            self.assertIn(danger, self.browser.text())
        self.assertNotIn("技术员的通知渠道", self.browser.text())
        self.look("today")
        self.browser.click("#health summary")
        self.assertIn("技术员的通知渠道", self.browser.text())

    def the_form_asks_little_and_unfolds_its_errors(self):
        browser = self.browser
        self.open("/content/series/new")
        shown = self.list_all("#editor :is(input, select, textarea)",
                              "one.checkVisibility() && one.name.split('.')[1]")
        self.assertEqual([key for key in dict.fromkeys(shown) if key],
                         ["name", "category", "repeat", "starts", "ends", "room", "capacity",
                          "where", "collected", "question"])
        self.look("new")
        self.fill(**CLASS)
        self.select("category", "learn")
        self.select("room", "@大厅")
        browser.click("[name='f.repeat.weekdays.tue']")
        browser.click("[name='f.repeat.weekdays.sat']")
        browser.follow("[value='add:other_hours']")
        self.assertEqual(browser.value("editor['f.room'].value"), "@大厅")
        browser.click("[name='f.other_hours.0.weekdays.sat']")
        self.fill(**{"other_hours.0.starts": "14:00", "other_hours.0.ends": "15:30"})
        browser.run("editor['f.waiting_max'].value = '很多'; editor['f.cost'].value = '材料 5 元'")
        browser.follow(".head [value=publish]")
        opened, = self.list_all("#editor details[open] > summary")
        self.assertIn("候补", opened)
        self.assertIn("材料 5 元", browser.text())
        self.look("error")
        self.fill(waiting_max="3")

    def she_picks_a_cover(self):
        browser = self.browser
        browser.click("details:has([name='f.icon']) > summary")
        browser.click(".icon-picker summary")
        browser.click("[name='f.icon'][value=brush]")
        browser.run("scrollTo(0, 0)")
        self.wait_for_cover("#cover-now img", "/covers/calligraphy.svg")
        browser.click(".cover-picker summary")
        self.look("covers")
        browser.click("[name='f.cover'][value=craft]")
        self.wait_for_cover("#cover-now img", "/covers/craft.svg")
        browser.follow(".head [value=publish]")
        self.publish()
        made = self.find_class()
        self.assertEqual((made["cover"], made["where"]["zh"]), ("craft", "大厅"))

    def she_uses_a_photo_and_changes_saturdays(self):
        browser = self.browser
        self.open("/content/series/edit/" + self.find_class()["id"])
        browser.click(".cover-picker summary")
        self.upload(".cover-picker [type=file]", "class.png")
        self.wait_for_cover("#cover-now img", "/picture/")
        self.fill(**{"other_hours.0.ends": "16:00"})
        browser.follow(".head [value=publish]")
        self.assertRegex(browser.text(), "周六 14:00–16:00.*周六 14:00–15:30")
        self.publish()
        made, (photo,) = self.find_class(), self.list_content("photo")
        self.assertEqual(made["photo"], photo["id"])
        self.open("/content/series")
        self.wait_for_cover("li:has([href*='%s']) .cover" % made["id"], photo["picture"])

    def she_takes_it_down_and_brings_it_back(self):
        browser, before = self.browser, self.find_class()
        self.open("/content/series/retire/" + before["id"])
        browser.follow("form.retire button")
        self.open("/content/series")
        self.assertRegex(self.list_all(".taken-down li")[0], r"剪纸班\s+要撤下，还没发布")
        browser.follow(".taken-down a")
        self.publish()
        self.assertIsNone(self.find_class())
        self.open("/content/series")
        self.assertRegex(self.list_all(".taken-down li")[0], r"剪纸班\s+2027年1月12日撤下\s+恢复")
        self.look("list")
        browser.follow(".taken-down a")
        self.assertEqual(self.list_all("h1"), ["恢复“剪纸班”"])
        self.publish("back")
        self.assertIn("“剪纸班”已恢复", self.list_all("body")[0])
        self.assertEqual(self.find_class(), before)
        self.open("/content/series")
        self.assertEqual(self.list_all(".taken-down"), [])

    def a_drawing_replaces_the_photo(self):
        self.open("/content/series/edit/" + self.find_class()["id"])
        self.browser.click(".cover-picker summary")
        self.browser.click("[name='f.cover'][value='']")
        self.browser.follow(".head [value=publish]")
        self.publish()
        self.assertFalse({"photo", "cover"} & set(self.find_class()))
        self.assertEqual(self.list_content("photo"), [])

    def posters_have_names_and_an_order(self):
        browser = self.browser
        self.open("/content/posters")
        self.upload("[multiple]", "防诈骗.png", "IMG_20270112.png", "垃圾分类.png")
        browser.wait("document.querySelectorAll('.poster-field :checked').length === 3")
        self.look("upload")
        browser.follow("main form .primary")
        self.assertIn("/record/", browser.value("location.pathname"))
        self.open("/content/posters")
        names = self.list_all(".posters a.open")
        self.assertEqual(sorted(names), sorted(["防诈骗", "海报 1", "垃圾分类"]))
        for _ in range(2):
            browser.follow(".moves [aria-label*='%s']:not(.later)" % names[2])
        self.look("posters")
        browser.follow(".to-publish a")
        self.publish()
        self.open("/content/posters")
        self.assertEqual(self.list_all(".posters a.open"), [names[2], *names[:2]])
        browser.follow(".posters form.retire button")
        self.wait_for_cover(".going-picture img", "/picture/")
        self.assertIn(names[2], self.list_all(".going-picture")[0])
        self.look("going")
        self.publish()
        self.assertEqual(len(self.list_content("photo")), 2)

    def the_preview_has_its_size_before_it_loads(self):
        self.browser.ask("Network.enable")
        self.browser.ask("Network.setBlockedURLs", urls=["*/zh/normal/*"])
        self.open("/studio/%s/home" % self.own.id)
        self.browser.wait("document.querySelector('.preview-screen').offsetWidth > 200")
        self.browser.ask("Network.setBlockedURLs", urls=[])
        self.open("/studio/%s/home" % self.own.id)
        self.look("home")

    def guides_can_be_searched(self):
        browser = self.browser
        browser.follow("[data-part=add]")
        browser.follow("[data-part='group.page']")
        self.assertGreater(len(self.list_all("main h2")), 2)
        self.look("offers")
        browser.click(".offer-filter input")
        browser.type("居住证")
        found = self.list_all("[data-part^='offer.']",
                              "one.checkVisibility() && one.closest('li').innerText")
        self.assertTrue(any(found))
        self.assertTrue(all("居住证" in one for one in found if one), found)
        self.look("search")

    def the_english_frame_fits(self):
        self.browser.clear_cookies()
        manager = self.hub.ctl("staff", "add", "--id", "chen", "--name", "Ms Chen",
                               "--role", "head", "--station", self.own.id)
        self.browser.open(self.page)
        self.sign_in(self.browser, stations.Station(self.hub, manager))
        self.browser.switch_language()
        self.assertEqual(self.list_all(".top .avatar"), ["C"])
        self.look("today-en")
        self.browser.run("""document.querySelectorAll(".side ul:first-of-type .count").forEach(
            one => Object.assign(one, {hidden: false, textContent: 12}))""")
        self.assertEqual(len(set(self.list_all(".side a", "one.offsetHeight")) - {0}), 1)
        for name, path in (("form-en", "/content/series/edit/" + self.find_class()["id"]),
                           ("notice-en", "/content/notice")):
            self.open(path)
            self.look(name)
        self.assertEqual(self.list_all("#editor > footer", "getComputedStyle(one).position"),
                         ["static"])
        self.open("/new")
        self.assertEqual(self.list_all(".intake form > footer", "getComputedStyle(one).position"),
                         ["static"])

    def an_empty_box_stops_complaining(self):
        browser = self.browser
        self.open("/programmes/form/series.holiday-care")
        name = browser.value("document.querySelector('[data-unfilled]')"
                             ".closest('.key-cell').querySelector('input').name")
        before = len(self.list_all("[data-unfilled]"))
        self.fill(**{name.removeprefix("f."): "5"})
        self.assertEqual(len(self.list_all("[data-unfilled]")), before - 1)
        self.open("/content/posters")
        browser.run("document.getElementById('f.from').value = ''")
        browser.follow("main form .primary")
        self.assertEqual(len(self.list_all(".field .error")), 1)
        self.fill(**{"from": "明天"})
        self.assertEqual(self.list_all(".field .error, [aria-invalid]"), [])

    def test_a_new_centre(self):
        self.own = stations.start(self.stage, stations.CENTRE)
        self.hub = self.own.hub
        self.browser = self.open_browser()
        self.sign_in(self.browser, self.own)
        self.today_has_buttons_and_folded_warnings()
        self.the_form_asks_little_and_unfolds_its_errors()
        self.she_picks_a_cover()
        self.she_uses_a_photo_and_changes_saturdays()
        self.she_takes_it_down_and_brings_it_back()
        self.a_drawing_replaces_the_photo()
        self.posters_have_names_and_an_order()
        self.the_preview_has_its_size_before_it_loads()
        self.guides_can_be_searched()
        self.an_empty_box_stops_complaining()
        self.the_english_frame_fits()


if __name__ == "__main__":
    ending.main()
