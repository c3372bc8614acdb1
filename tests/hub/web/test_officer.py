"""Tests a community worker's day on her phone, in a real browser. ImageMagick checks the uploaded
photos."""

import base64
import os
import pathlib
import re
import struct
import subprocess
import unittest

from pages import Form, PageTest
from hub.web.test_drafts import Tab
from hub.web.test_intake import CALLER, DOOR

from stage import ROOT

MARKUP = "<img src=x onerror=a=1>"
REGISTER = ("姓名,住址,手机号码\n王秀兰,纺机新村3栋2单元301,13800000021\n"
            "赵德顺,纺机新村3栋2单元302,13800000022\n%s,纺机新村3栋2单元401,13800000023\n"
            "周桂芳,纺机新村3栋2单元402,\n吴长发,纺机新村3栋2单元501,\n" % "<i>孙")
# This script simulates losing the signal after the hub has received a posted form, but before its
# response arrives.
LOSE_ANSWER = """{
  const real = window.realFetch = fetch;
  let isGone = false;
  window.fetch = async (address, options) => {
    const answer = isGone || await real(address, options);
    isGone = isGone || options.method === "POST";
    if (isGone) throw new TypeError("no signal");
    return answer;
  };
}"""
# This script fills the browser's storage, and also leaves a damaged entry in it.
FILL_STORAGE = """localStorage.setItem("yizhan.entry.damaged", "{");
for (let size = 1 << 23, n = 0; size >= 1 && n < 200; n++) {
  try { localStorage.setItem(n, "x".repeat(size)); } catch { size >>= 1; }
}"""
# This script removes the browser's storage, as in an Android web view whose app has not switched it
# on.
NO_STORAGE = """for (const name of ["localStorage", "sessionStorage"]) {
  Object.defineProperty(window, name, {value: null});
}"""


def magick(*words, given=None):
    return subprocess.run(words, input=given, capture_output=True, check=True).stdout


def make_photo(path):
    """The photo is made like that of a phone held upright: it is stored on its side, and has a GPS
    position."""
    jpeg = magick("convert", "-size", "1600x1200", "gradient:#d8cdb8-#7f95a3", "-fill", "#c02010",
                  "-draw", "rectangle 0,0 400,1200", "jpeg:-")
    first = struct.pack(">H HHIHH HHII I", 2, 0x112, 3, 1, 6, 0, 0x8825, 4, 1, 38, 0)
    place = struct.pack(">H HHI4s HHII I 6I", 2, 1, 2, 2, b"N", 2, 5, 3, 68, 0, 31, 1, 14, 1, 5, 1)
    exif = b"Exif\0\0MM\0*\0\0\0\x08" + first + place
    block = b"\xff\xe1" + struct.pack(">H", len(exif) + 2) + exif
    pathlib.Path(path).write_bytes(jpeg[:2] + block + jpeg[2:])


class Officer:
    def __init__(self, hub):
        said = hub.ctl("staff", "add", "--id", "liu", "--name", "刘姐", "--role", "officer",
                       "--station", "demo", "--grids", "g1")
        self.badge = re.search(r"YZB-\S+", said)[0]
        self.pin = re.search(r"^\s+(\d{6})$", said, re.MULTILINE)[1]


class OfficerTest(PageTest):
    def setUp(self):
        super().setUp()
        self.begin(count=1, content=os.path.join(ROOT, "kiosk-config"))
        self.liu = Officer(self.hub)
        register = pathlib.Path(self.stage.folder, "register.csv")
        register.write_text(REGISTER, "utf-8")
        self.hub.ctl("import", str(register), "--station", "demo", "--take", "all")
        self.client = Form(self.page, re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.M)[1])
        self.client.sign_in(self.liu)
        residents = self.hub.rows("SELECT id FROM resident ORDER BY number")
        self.people = [row["id"] for row in residents]
        for person in self.people:
            Tab(self.client, "/counter/ledger/care/new/" + person).submit('value="care.open"')
        for person in self.people[:1] + self.people[2:]:
            Tab(self.client, "/counter/ledger/care/kinds/" + person).submit('value="begin.1"')
        curtain = "/counter/ledger/care/kinds/%s/blue-watch" % self.people[1]
        Tab(self.client, curtain).submit('value="consent.self"')
        for number, what in enumerate(("leak", "leak", "leak", "tap", "light")):
            Tab(self.client, "/counter/new/request/home-repair").submit('name="f.a.what"', **{
                **DOOR, **CALLER, "f.a.what": what, "f.name": "<i>王</i>",
                "phone": "1380000003%d" % number})
        self.photo = os.path.join(self.stage.folder, "photo.jpg")
        make_photo(self.photo)
        self.assertIn(b"exif:GPSLatitude: 31/1", magick("identify", "-verbose", self.photo))
        self.browser = self.open_browser()
        self.browser.ask("Network.enable")
        self.browser.ask("Page.enable")
        self.resize(390)
        self.sign_in(self.browser, self.liu)

    def resize(self, width):
        self.browser.ask("Emulation.setDeviceMetricsOverride", width=width, height=844,
                         deviceScaleFactor=1, mobile=False)

    def show(self, browser, name):
        folder = os.environ.get("YIZHAN_SHOTS")
        for width in (1366, 320, 390) if folder else (320, 390):
            self.resize(width)
            self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), width, name)
            if folder:
                browser.screenshot(os.path.join(folder, "officer-%s-%d.png" % (name, width)))

    def check(self, name):
        self.assertFalse(self.browser.value("!!document.querySelector('img[src=x], main i')"), name)
        self.check_page(self.browser, name)

    def set_signal(self, has_signal):
        self.browser.ask("Network.emulateNetworkConditions", offline=not has_signal, latency=0,
                         downloadThroughput=-1, uploadThroughput=-1)

    def open_today(self, query=""):
        self.browser.open(self.page + "/counter" + query)
        self.browser.wait_for("main.officer")

    def choose_files(self, selector, *paths):
        node = self.browser.ask("Runtime.evaluate",
                                expression="document.querySelector(%r)" % selector)
        self.browser.ask("DOM.setFileInputFiles", objectId=node["result"]["objectId"], files=paths)

    def visits(self):
        return [row["result"] for row in self.hub.rows("SELECT result FROM care_entry ORDER BY op")]

    def wait_until_sent(self):
        self.browser.wait("document.querySelector('body.staff') && "
                          "!Object.keys(localStorage).some(key => key.startsWith('yizhan.entry.'))")

    def note(self, number, result, words=""):
        row = "[data-subject^='%s'] " % self.people[number]
        self.browser.click(row + "summary")
        if words:
            self.browser.click(row + "textarea")
            self.browser.type(words)
            self.check("note")
        self.browser.click(row + "[value=%s]" % result)

    def take_requests(self):
        for _ in range(4):
            self.browser.follow("#waiting button")
            self.open_today()
        self.check("today")
        self.assertIn("<i>王</i>", self.browser.text())
        self.browser.wait_for("article a[href='tel:13800000030']")
        self.assertIn("<i>孙", self.browser.text())

    def note_without_signal(self):
        self.set_signal(False)
        self.browser.clicks = 0
        self.note(0, "seen")
        self.assertEqual(self.browser.clicks, 2)
        self.note(2, "no_answer", MARKUP)
        self.browser.wait("document.querySelector('#outbox').innerText.includes('没信号，2 条')")
        self.check("waiting")
        self.assertNotIn("王秀兰", self.browser.value("JSON.stringify(localStorage)"))
        self.assertEqual(self.visits(), [])
        self.set_signal(True)
        self.browser.wait("document.querySelectorAll('.stop.done').length === 1"
                          " && document.body.innerText.includes('还没联系上')")
        self.assertEqual(self.visits(), ["seen", "no_answer"])

    def lose_an_answer(self):
        self.browser.run(LOSE_ANSWER)
        self.note(1, "shut")
        self.browser.wait("document.querySelector('#outbox').innerText.includes('没信号，1 条')")
        self.assertEqual(len(self.visits()), 3)
        self.open_today()
        self.wait_until_sent()
        self.assertEqual(self.visits(), ["seen", "no_answer", "shut"])

    def find_job(self):
        self.browser.wait_for("article [data-ahead=ready]")
        return self.browser.value(
            "document.querySelector('[data-ahead=ready]').closest('article').dataset.subject")

    def read_photos(self, ticket):
        """Checks each photo of the request's page, and returns them."""
        self.browser.open(self.page + "/counter/matter/" + ticket)
        self.browser.wait("document.querySelector('#photos img').naturalWidth")
        photos = [base64.b64decode(one) for one in self.browser.run("""Promise.all(
            [...document.querySelectorAll('#photos img')].map(async image => btoa(
              [...new Uint8Array(await (await fetch(image.src)).arrayBuffer())]
                .map(b => String.fromCharCode(b)).join(''))))""")]
        for photo in photos:
            described = magick("identify", "-verbose", "-", given=photo)
            self.assertNotRegex(described, rb"(?i)exif|gps|profile")
            # This format also tests that the photo's red band is at the top, so that it was turned
            # upright.
            shape = "%m %w %h %[fx:p{900,9}.g<0.3]"
            self.assertEqual(magick("identify", "-format", shape, "-", given=photo),
                             b"JPEG 960 1280 1")
        return photos

    def settle_in_a_stairwell(self):
        """Marks a request as done with photos while the phone has no signal. The officer's login
        ends before the signal returns."""
        self.open_today()
        ticket = self.find_job()
        self.set_signal(False)
        self.browser.click("[data-ahead=ready]")
        self.browser.wait_for(".sheet .add")
        self.choose_files(".add input", __file__)
        self.browser.wait("document.querySelector('.photo-field .error').innerText")
        self.choose_files(".add input", *[self.photo] * 4)
        self.browser.wait(
            "document.querySelector('.photo-field .error').innerText.includes('最多 3 张')")
        self.browser.click(".photos .remove")
        self.browser.click(".sheet [name=note]")
        self.browser.type(MARKUP)
        self.check("settle")
        self.browser.click(".sheet .dock button")
        self.browser.wait_for("article[data-entered=waiting]")
        self.check("settled-waiting")
        self.end_login(self.browser)
        self.set_signal(True)
        self.browser.open(self.page + "/counter")
        self.browser.wait("document.querySelector('#outbox').innerText.includes('登录后会自动发')")
        self.check("locked")
        self.assertEqual(self.state(ticket), "taken")
        self.sign_in(self.browser, self.liu)
        self.wait_until_sent()
        self.assertEqual(self.state(ticket), "done")
        self.assertEqual(len(self.read_photos(ticket)), 2)
        self.assertIn(MARKUP, self.browser.text())
        self.check("request")
        self.browser.follow("#photos a")
        self.check("photo")

    def settle_on_its_own_page(self):
        """Marks a request as done on a page that was opened with a signal. The hub's response to
        the first submission is lost."""
        self.open_today()
        ticket = self.find_job()
        self.browser.follow("[data-ahead=ready]")
        self.choose_files(".add input", self.photo)
        self.browser.run(LOSE_ANSWER)
        self.browser.click(".dock button")
        self.browser.wait("document.querySelector('#outbox').innerText.includes('没信号，1 条')")
        self.assertTrue(self.browser.value("document.querySelector('.dock button').disabled"))
        self.browser.run("window.fetch = window.realFetch")
        self.browser.wait_for("main:has(#photos img) .notice.good")
        ops = self.hub.rows("SELECT kind FROM op WHERE ticket = ? ORDER BY n", ticket)
        self.assertEqual([op["kind"] for op in ops], ["file", "take", "done", "photo"])

    def settle_from_its_request(self, ticket, link):
        """Marks a request as done after the signal was lost while the officer read about it."""
        self.browser.wait_for(link + "[data-ahead=ready]")
        self.set_signal(False)
        self.browser.click(link)
        self.browser.click(".sheet .dock button")
        self.browser.wait_for("[data-subject='%s'][data-entered=waiting]" % ticket)
        self.check("settled-later")
        self.set_signal(True)
        self.wait_until_sent()
        self.assertEqual(self.state(ticket), "done")

    def settle_what_is_due_later(self):
        for is_on_its_page in (True, False):
            Tab(self.client, "/counter/new/request/home-repair").submit(
                'name="f.a.what"', **{**DOOR, **CALLER, "f.a.what": "light",
                                      "phone": "1380000004%d" % is_on_its_page})
            ticket = self.hub.rows("SELECT ticket FROM request ORDER BY op DESC")[0]["ticket"]
            self.open_today()
            self.browser.follow("#waiting [data-subject='%s'] button" % ticket)
            if not is_on_its_page:
                self.open_today()
            row = "[data-subject='%s'] a" % ticket
            self.settle_from_its_request(ticket, ".actions a.primary" if is_on_its_page else row)

    def note_without_storage(self):
        """Checks that the record of a visit is sent even if the browser's storage is full, or is
        not available at all."""
        self.open_today()
        self.browser.run(FILL_STORAGE)
        self.browser.ask("Network.setBlockedURLs", urls=["*/entry/*"])
        self.note(3, "seen")
        self.browser.wait("document.querySelector('#outbox').innerText.includes('手机存不下')")
        self.browser.follow(".tabbar a[href$='/more']")
        self.browser.wait("document.querySelector('#outbox').innerText.includes('1 条')")
        self.browser.ask("Network.setBlockedURLs", urls=[])
        self.browser.run("dispatchEvent(new Event('online'))")
        self.browser.wait_for("#outbox .sent")
        self.browser.run("localStorage.clear()")
        script = self.browser.ask("Page.addScriptToEvaluateOnNewDocument", source=NO_STORAGE)
        self.browser.follow("main form[action$='/out'] button")
        self.assertIsNone(self.browser.value("sessionStorage"))
        self.sign_in(self.browser, self.liu)
        self.set_signal(False)
        self.note(4, "no_answer")
        self.browser.wait("document.querySelector('#outbox').innerText.includes('手机存不下')")
        self.set_signal(True)
        self.browser.wait_for("#outbox .sent")
        self.assertEqual(self.visits()[3:], ["seen", "no_answer"])
        self.browser.ask("Page.removeScriptToEvaluateOnNewDocument", **script)

    def settle_what_was_refused_meanwhile(self):
        self.open_today("?lang=en")
        ticket = self.find_job()
        self.check("today-en")
        self.set_signal(False)
        self.browser.click("[data-ahead=ready]")
        self.browser.click(".sheet .dock button")
        self.browser.wait_for("#outbox .waiting")
        self.hub.ctl("request", ticket, "refuse", "--by", "wang", "--note", "No")
        self.set_signal(True)
        self.browser.wait_for("#outbox .refused a[href$='%s']" % ticket)
        self.check("refused-en")
        self.browser.click("#outbox .refused button:last-child")
        self.wait_until_sent()

    def settle_without_script(self):
        """Marks a request as done without JavaScript, so that the hub gets the camera's original
        file."""
        self.open_today("?lang=zh")
        ticket = self.find_job()
        self.browser.ask("Emulation.setScriptExecutionDisabled", value=True)
        self.browser.follow("[data-ahead=ready]")
        self.browser.click("[name=text]")
        self.browser.type("换了软管")
        self.choose_files("[name=photo]", __file__)
        self.browser.follow(".dock button")
        self.assertIn("有一张照片打不开", self.browser.text())
        self.assertEqual(self.browser.value("document.querySelector('[name=text]').value"), "换了软管")
        self.show(self.browser, "settle-plain")
        self.choose_files("[name=photo]", self.photo)
        self.browser.follow(".dock button")
        self.browser.ask("Emulation.setScriptExecutionDisabled", value=False)
        return ticket

    def restore(self, backup, ticket):
        """Restores the hub from a backup that is older than the request's photo, which must come
        back from the journal."""
        photos = self.read_photos(ticket)
        self.assertEqual(len(photos), 1)
        if not self.hub.has_journal:
            return
        self.hub.stop()
        for path in pathlib.Path(self.hub.db).parent.glob("*.db*"):
            self.assertNotIn(photos[0][1000:1032], path.read_bytes())
        self.hub.ctl("restore", backup)
        self.hub.start()
        self.browser.open(self.page + "/counter")
        self.sign_in(self.browser, self.liu)
        self.assertEqual(self.read_photos(ticket), photos)

    def raise_and_take_an_alarm(self):
        self.open_today()
        self.browser.follow("#help a")
        for part in ("kind.", "place.here", "alarm.whistle"):
            self.show(self.browser, "raise-" + part)
            self.browser.follow("[data-part^='%s']" % part)
        self.open_today()
        self.browser.follow(".rings a")
        self.check("alarm")
        bottom = self.browser.value("document.querySelector('.go').getBoundingClientRect().bottom")
        self.assertLess(bottom, 780)
        self.browser.follow(".go")
        self.check("alarm-taken")
        self.assertEqual(self.hub.rows("SELECT taken_by FROM alarm"), [{"taken_by": "liu"}])

    def test_a_day(self):
        self.take_requests()
        self.note_without_signal()
        self.lose_an_answer()
        self.note_without_storage()
        self.settle_in_a_stairwell()
        self.settle_on_its_own_page()
        self.settle_what_is_due_later()
        self.settle_what_was_refused_meanwhile()
        backup = os.path.join(self.stage.folder, "backup.db")
        self.hub.ctl("backup", backup)
        self.restore(backup, self.settle_without_script())
        looks = self.hub.rows("SELECT DISTINCT subject FROM report_access"
                              " WHERE subject LIKE 'photo/%'")
        self.assertEqual(len(looks), 4)
        self.raise_and_take_an_alarm()


class ScanHintTest(PageTest):
    def test_it_is_shown_only_at_the_address_of_the_slips(self):
        self.begin(count=0, public_url="https://yizhan.example", options=["--phones", "on"])
        for is_same_address in (False, True):
            if is_same_address:
                self.hub.stop()
                self.hub.public_url = self.page
                self.hub.start()
            browser = self.open_browser()
            browser.ask("Emulation.setDeviceMetricsOverride", width=390, height=844,
                        deviceScaleFactor=1, mobile=False)
            self.sign_in(browser, self.li)
            browser.open(self.page + "/counter/guests")
            browser.wait("document.readyState === 'complete'")
            self.assertEqual(browser.value("!document.querySelector('#scan-hint').hidden"),
                             is_same_address)


if __name__ == "__main__":
    unittest.main()
