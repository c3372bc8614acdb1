"""Counts the clicks and the typed Chinese characters that the manager of one station needs for a
class. The count begins at the start page 今天 (Today). Clicks into fields and the text of that page
do not count."""

import json
import re

from pages import SIZES, PageTest

import ending
import stations


class FewStepsTest(PageTest):
    def open(self, path):
        self.browser.open(self.page + "/counter" + path)
        self.browser.wait_for("main")

    def look(self, name):
        self.check_page(self.browser, "steps-" + name)
        self.browser.resize((320, 640))
        self.browser.wait("innerWidth === 320")
        self.assertLessEqual(self.browser.value("document.documentElement.scrollWidth"), 320)
        self.browser.resize(SIZES[0])

    def read(self):
        self.browser.wait("document.readyState === 'complete'")
        return self.browser.value("document.querySelector('main').innerText")

    def leave_by(self, selector):
        self.browser.wait_for(selector)
        self.passed += self.read()
        self.browser.follow(selector)

    def fill(self, **fields):
        self.read()
        for name, text in fields.items():
            self.browser.click("[name='f.%s']" % name)
            self.browser.clicks -= 1
            self.browser.run("document.activeElement.select()")
            self.browser.type(text)

    def begin_task(self):
        self.open("")
        self.browser.clicks, self.passed = 0, ""
        self.browser.follow("main a[href*='/content/series']")

    def finish_task(self, name, clicks, characters):
        self.browser.wait_for("#preview img")
        self.look(name)
        self.leave_by(".head [value=publish]")
        self.look(name + "-review")
        self.leave_by("[data-part=publish]")
        self.browser.wait("location.pathname.includes('/record/')")
        self.passed += self.read()
        count = len(re.findall("[一-鿿]", self.passed))
        print(f"{name}: {self.browser.clicks} clicks, {count} characters")
        self.assertLessEqual(self.browser.clicks, clicks)
        self.assertLessEqual(count, characters, self.passed)
        self.assertNotRegex(self.passed, "发到哪里|各个驿站")

    def list_content(self, kind):
        return [json.loads(row["body"])
                for row in self.hub.rows("SELECT body FROM content WHERE kind = ?", kind)]

    def add_and_move_a_class(self, own):
        self.begin_task()
        self.leave_by("main a[href*='/series/new']")
        self.fill(name="剪纸班", where="二楼", capacity="12", starts="9:30", ends="11:00")
        self.browser.run("editor['f.category'].value = 'learn'")
        self.browser.click("[name='f.repeat.weekdays.tue']")
        self.finish_task("add", 5, 680)
        made, = (one for one in self.list_content("series") if one["name"] == "剪纸班")
        self.assertEqual((made["capacity"], made.get("line")), (12, None))

        self.begin_task()
        self.leave_by("main a[href*='/edit/%s']" % made["id"])
        self.fill(starts="14:00", ends="15:30")
        self.finish_task("move", 4, 760)
        self.assertRegex(own.start_kiosk().tap("home.all").text(), "(?s)剪纸班.*14:00|14:00.*剪纸班")

    def change_the_hours(self):
        self.open("/hours")
        self.fill(**{"mon.staffed": "9:00-17:00"})
        self.browser.click("#hours-copy")
        self.browser.follow(".head .primary")
        self.assertIn("周三 有人：从“9:00–12:00", self.read())
        self.assertNotRegex(self.read(), "周六|周日|节假日|开门：")
        self.look("hours")

    def open_a_replaced_form(self):
        form = next(one for one in self.list_content("request") if "replaces" in one)
        self.open("/content/request")
        links = self.browser.value("[...document.links].map(a => a.pathname.split('/').pop())")
        self.assertEqual((form["id"] in links, form["replaces"] in links), (True, False))
        self.open("/content/request/edit/" + form["replaces"])
        self.assertTrue(self.browser.value("location.pathname").endswith("/" + form["id"]))

    def test_a_station_from_the_wizard(self):
        own = stations.start_empty_hub(self.stage)
        self.hub, own.client = own.hub, stations.Client(own.hub.port)
        own.client.sign_in(own.manager)
        wizard = own.client.get("/counter/setup").body.decode()
        self.assertEqual(('id="health"' in wizard, "还没有备份过" in wizard), (True, False))
        own.id = stations.answer_wizard(own.client, stations.CENTRE)
        self.browser = self.open_browser()
        self.sign_in(self.browser, own)
        self.add_and_move_a_class(own)
        self.change_the_hours()
        self.open_a_replaced_form()
        self.open("/studio")
        self.browser.wait_for("[data-part^='tile.']")
        self.open("/settings")
        self.look("settings")
        self.browser.switch_language()
        self.open("/content/series/new")
        self.browser.click("details:has([name='f.turn_minutes']) summary")
        self.fill(starts="9:00", ends="11:30", turn_minutes="30", **{"turn_minutes.people": "2"})
        self.assertEqual(self.browser.value("editor['f.capacity'].value"), "10")
        self.fill(capacity="15")
        self.assertEqual(self.browser.value("editor['f.turn_minutes.people'].value"), "3")
        self.look("turns")
        self.browser.click("[name='f.kiosk_places']")
        self.look("groups")
        self.browser.click("details:has([name='f.homes.resident']) summary")
        self.look("english")


if __name__ == "__main__":
    ending.main()
