"""A manager posts photographed sheets from her phone. Residents read them until she erases them.

With YIZHAN_SHOTS=DIR the test leaves pictures there.
"""

import os
import pathlib
import re

import ending
import stations
from pages import PageTest
from plain_client import Client
from stage import wait_until
from system.stations import test_programmes
from system.stations.test_own_words import make_png
from system.upgrade.users import expect, submit, text

FORM = 'id="editor"'
TITLE = "第四季度收支公示"
DAY_S = 86400


def make_tick(hashes):
    return "\n".join(one[:16] for one in hashes)


class Board(test_programmes.StationTest, PageTest):
    def open_station(self):
        self.begin(stations.CENTRE)
        self.hub.stop()
        self.hub.options, self.hub.public_url = ["--phones", "on"], "https://yizhan.example"
        self.hub.start()
        self.client.sign_in(self.own.manager)
        self.phone, self.home = Client(self.hub.port), "/S/" + self.own.id
        self.kiosk = self.own.start_kiosk()

    def post_from_a_phone(self):
        """Posts a notice from a phone-sized browser. It chooses ten picture files, of which nine
        fit, and leaves the first out."""
        browser, files = self.open_browser(), []
        PageTest.sign_in(self, browser, self.own)
        browser.ask("Emulation.setDeviceMetricsOverride", width=390, height=844,
                    deviceScaleFactor=1, mobile=True)
        for place in range(10):
            files.append(os.path.join(self.stage.folder, f"{place}.png"))
            size = (3000, 4000) if place == 1 else (600, 800)
            pathlib.Path(files[-1]).write_bytes(make_png(*size, place * 25))
        browser.open(self.page + "/counter/content/notice")
        browser.click("[name='f.title']")
        browser.type(TITLE)
        browser.value("document.querySelector('[name=\"f.until\"]').value = '1月14日'")
        field = browser.ask("Runtime.evaluate", expression="document.querySelector('[multiple]')")
        browser.ask("DOM.setFileInputFiles", files=files, objectId=field["result"]["objectId"])
        browser.wait("document.querySelector('.notice-pictures .error').innerText.includes('9.png')"
                     " && !document.querySelector('[aria-busy]')")
        browser.click(".notice-pictures [type=checkbox]")
        browser.click("[name='f.board']")
        self.assertIn("附图也在手机上显示", browser.text())
        self.check_page(browser, "notice-pictures")
        browser.follow("#editor footer [value=post]")
        self.notice, = (body for name, body in self.read_objects().items()
                        if name.startswith("notice/"))
        self.hashes = self.notice["pictures"]
        self.assertEqual((len(self.hashes), self.notice["board"]), (8, True))
        self.assertNotIn("pictures_on_phone", self.notice)
        first, = self.hub.rows("SELECT height, bytes FROM uploaded_picture WHERE hash = ?",
                               self.hashes[0])
        self.assertEqual(first["height"], 2400)
        self.sheet = bytes(first["bytes"])
        self.own_page = f"{self.home}/board/{self.notice['id']}"
        return browser

    def list_pictures(self):
        """Tries every URL at which a phone might get one of the notice's pictures, and returns
        those that give a JPEG."""
        known = [f"{self.own_page}/{number}" for number in (0, 1, 8, 9, self.hashes[0])]
        known += [f"{self.home}/picture/{self.hashes[0]}", "/counter/picture/" + self.hashes[0]]
        return [one for one in known
                if self.phone.get(one, follows=False).body.startswith(b"\xff\xd8")]

    def count_at_kiosk(self):
        folder = pathlib.Path(self.kiosk.data)
        return sum(self.sheet[:1024] in file.read_bytes() for file in folder.glob("kiosk.db*"))

    def edit(self, **typed):
        return submit(self.client, self.open("content/notice/edit/" + self.notice["id"]), FORM,
                      {"do": "post", **{"f." + key: value for key, value in typed.items()}})

    def take_back(self, outcome):
        link, = (one for one in outcome.links if "/back/_/" in one)
        submit(self.client, self.client.get(link), 'data-part="back"')

    def pass_time(self, seconds):
        self.stage.clocks.pass_s(seconds)
        self.client.sign_in(self.own.manager)

    def enlarge_at_kiosk(self):
        self.kiosk.wait(lambda tree: tree.has("home.public_board"), "the tile")
        self.assertIn("2027年1月12日发布", self.kiosk.tap("home.public_board").text())
        self.kiosk.tap("item." + self.notice["id"])
        self.kiosk.wait(lambda tree: tree.has("notice.picture") and "看不了" not in tree.text(),
                        "all pictures")
        for control in "pictures." + self.notice["id"], *["picture.larger"] * 4, "picture.down":
            self.kiosk.tap(control)
        self.assertIn("第 2 张，共 8 张", self.kiosk.tap("picture.next").text())

    def phones_need_a_tick(self):
        self.assertIn("公开栏", text(self.phone.get(self.home)))
        expect(self.phone.get(self.home + "/board"), TITLE)
        for path in self.own_page, self.home + "/notices":
            self.assertNotIn(self.hashes[0], text(expect(self.phone.get(path), "请到驿站机上看")))
        self.assertEqual(self.list_pictures(), [])
        outcome = self.edit(pictures_on_phone=make_tick(self.hashes))
        self.assertEqual(self.list_pictures(), [self.own_page + "/1", self.own_page + "/8"])
        answer, body = self.phone.exchange("GET", self.own_page + "/1")
        self.assertEqual((answer.getheader("Cache-Control"), body), ("no-store", self.sheet))
        self.take_back(outcome)
        self.assertEqual(self.list_pictures(), [])
        self.edit(pictures_on_phone=make_tick(self.hashes))

    def no_export_has_them(self):
        folder = pathlib.Path(self.stage.folder, "exported")
        self.own.export(str(folder))
        files = [file.read_bytes() for file in folder.rglob("*") if file.is_file()]
        self.assertTrue(any(TITLE.encode() in file for file in files))
        self.assertFalse(any(self.sheet in file for file in files))

    def take_down_and_erase(self, browser):
        self.assertTrue(self.count_at_kiosk())
        review = submit(self.client, self.open("content/notice"), "/retire/", {"do": "post"})
        outcome = expect(submit(self.client, review, 'data-part="publish"'), "8 张附图还存着")
        self.assertEqual(self.list_pictures(), [])
        self.kiosk.wait(lambda tree: not tree.has("picture"), "the picture to go during the visit")
        self.kiosk.end_visit()
        self.kiosk.wait(lambda tree: not tree.has("home.public_board"), "the tile to go")
        self.assertNotIn("公开栏", text(self.phone.get(self.home)))

        link, = (one for one in self.open("content/notice").links if "erase-pictures" in one)
        self.assertIn(link, outcome.links)
        self.assertRegex(text(self.client.get(link)), 'aria-current="[a-z]+"[^>]*>发公告')
        self.assertNotIn(TITLE, text(self.phone.get(link)))
        browser.clear_cookies()
        browser.open(self.page + "/counter")
        PageTest.sign_in(self, browser, self.own)
        browser.open(self.page + "/counter/content/notice")
        self.check_page(browser, "taken-pictures")
        browser.follow("#taken-pictures a")
        self.assertIn("8 张附图", browser.text())
        self.check_page(browser, "erase-pictures")
        self.assertEqual(self.client.get("/counter/picture/" + self.hashes[0]).body, self.sheet)
        browser.follow("form.retire button")
        self.assertIn("已经彻底删除", browser.text())
        self.assertEqual(self.client.get("/counter/picture/" + self.hashes[0]).status, 404)
        self.take_back(outcome)
        expect(self.phone.get(self.own_page), "现在看不了")
        self.assertEqual(self.list_pictures(), [])

    def no_file_has_them(self):
        def find_at_hub():
            files = pathlib.Path(self.hub.db).parent.rglob("*")
            marks = self.sheet[:1024], self.sheet[:1024].hex().encode()
            return [file.name for file in files if file.is_file() and "hub.db" in str(file)
                    and any(mark in file.read_bytes() for mark in marks)]

        def are_gone():
            self.stage.clocks.pass_s(3700)
            return not find_at_hub() and not self.count_at_kiosk()

        wait_until(are_gone, "the erased picture to leave the files")

    def test_a_tick_counts_only_for_the_pictures_that_were_seen(self):
        self.open_station()
        browser = self.post_from_a_phone()
        address = "content/notice/edit/" + self.notice["id"]
        self.edit(pictures="\n".join(self.hashes[:7]))
        browser.open(f"{self.page}/counter/{address}")
        tick = "[name='f.pictures_on_phone']"
        browser.click(tick)
        self.edit(pictures="\n".join(self.hashes))
        browser.follow("#editor footer [value=post]")
        self.assertIn("再重新勾选", browser.text())
        self.assertFalse(browser.value(f'document.querySelector("{tick}").checked'))
        self.assertEqual(self.list_pictures(), [])
        browser.click(tick)
        browser.follow("#editor footer [value=post]")
        self.assertEqual(len(self.list_pictures()), 2)

        browser.open(f"{self.page}/counter/{address}")
        browser.wait("document.querySelector('.notice-pictures .chooser .btn') !== null")
        field = browser.ask("Runtime.evaluate", expression="document.querySelector('[multiple]')")
        browser.ask("DOM.setFileInputFiles", files=[os.path.join(self.stage.folder, "9.png")],
                    objectId=field["result"]["objectId"])
        browser.wait("document.querySelector('.notice-pictures').innerText.includes('连同新加的')")
        self.check_page(browser, "added-picture")
        browser.follow("#editor footer [value=post]")
        self.assertEqual(len(self.list_pictures()), 3)

    def test_sheets_are_posted_read_and_erased(self):
        self.open_station()
        self.assertFalse(self.kiosk.settled().has("home.public_board"))
        browser = self.post_from_a_phone()
        self.phones_need_a_tick()
        self.no_export_has_them()
        browser.open(self.hub.url + self.own_page)
        browser.wait("document.querySelector('img.poster').naturalHeight === 2400")
        self.check_page(browser, "phone-notice-pictures")

        self.pass_time(5 * DAY_S)
        self.assertNotIn(TITLE, text(self.phone.get(self.home + "/notices")))
        self.assertRegex(text(self.phone.get(self.own_page)), re.escape("保留到2028年1月14日"))
        self.assertEqual(len(self.list_pictures()), 2)
        warned = expect(self.edit(board=""), "谁也看不到")
        submit(self.client, warned, FORM, {"do": "post"})
        self.assertEqual(self.list_pictures(), [])
        self.edit(board="1")
        self.enlarge_at_kiosk()
        self.take_down_and_erase(browser)
        self.no_file_has_them()


if __name__ == "__main__":
    ending.main()
