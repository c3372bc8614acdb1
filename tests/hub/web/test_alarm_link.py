"""Taking an alarm by the link in a chat message, with a real hub."""

import concurrent.futures
import hashlib
import pathlib
import re
import shutil
import urllib.request

from pages import Form, PageTest
from hub.web.test_drafts import Tab

import ending
from stage import PATIENCE_S, ROOT, wait_until

PUBLIC = "https://hub.invalid"


class AlarmLinkTest(PageTest):
    def setUp(self):
        super().setUp()
        content = shutil.copytree(pathlib.Path(ROOT, "kiosk-config"),
                                  pathlib.Path(self.stage.folder, "content"))
        station = content / "demo" / "station.yaml"
        station.write_text(station.read_text(encoding="utf-8").replace(
            "\nstation:\n", "\nstation:\n  counter_page: true\n"), encoding="utf-8")
        self.begin(words="sos", count=0, content=str(content), public_url=PUBLIC)
        for member, name, station in (("duty", "王师傅", "demo"), ("liu", "<刘姐>", "demo"),
                                      ("gone", "老周", "demo"), ("next", "赵姐", "riverside")):
            self.hub.ctl("staff", "add", "--id", member, "--name", name, "--role", "officer",
                         "--station", station)
        self.phone = Form(self.hub.url)
        self.link = self.make_link(self.alarm()["id"])

    def make_link(self, alarm):
        """Computes the alarm's link as the protocol describes, with the key of this test's hub."""
        text = pathlib.Path(self.hub.db + ".key").read_text(encoding="ascii")
        keys = dict(re.findall(r"^(\S+) (\w{64})$", text, re.M))
        mac = hashlib.blake2b(b"yizhan.alarm_link.1\0" + bytes.fromhex(alarm), digest_size=16,
                              key=bytes.fromhex(keys["sign-seed"] + keys["sign-public"]))
        return "/A/%s.%s" % (alarm, mac.hexdigest())

    def alarm(self):
        return self.hub.rows("SELECT * FROM alarm")[0]

    def count_ops(self):
        return len(self.hub.rows("SELECT n FROM op WHERE kind LIKE 'alarm%'"))

    def take(self, member):
        return self.phone.ask(self.link, {"member": member})[1]

    def opening_changes_nothing(self):
        status, page = self.phone.ask(self.link + "?from=groupmessage&member=liu")
        self.assertEqual(status, 200)
        names = re.findall(r'name="member" value="(\w+)"', page)
        self.assertEqual((names[0], names[-1], len(names)), ("duty", "next", 6))
        self.assertIn("&lt;刘姐&gt;", page)
        self.assertNotIn("<script", page)
        head = urllib.request.Request(self.hub.url + self.link, method="HEAD")
        with urllib.request.urlopen(head, timeout=PATIENCE_S) as answer:
            self.assertEqual(answer.headers["Cache-Control"], "no-store")
            self.assertEqual(answer.headers["Referrer-Policy"], "no-referrer")
            self.assertIsNone(answer.headers["Set-Cookie"])

    def mistakes_get_a_clear_page(self):
        forged = self.link[:-1] + ("1" if self.link.endswith("0") else "0")
        for path, fields in ((forged, None), (forged, {"member": "liu"}), (self.link[:40], None)):
            status, page = self.phone.ask(path, fields)
            self.assertEqual((status, "链接不完整" in page, "王师傅" in page), (403, True, False))
        self.assertEqual(self.phone.ask(self.make_link("00" * 16))[0], 404)
        for nobody in ("", "a\r\nb", "x" * 200):
            self.assertIn("请先选您的名字", self.take(nobody))
        self.hub.ctl("staff", "end", "--id", "gone")
        page = self.take("gone")
        self.assertIn("不在名单里", page)
        self.assertNotIn("老周", page)
        self.assertEqual(self.count_ops(), 0)

    def two_press_at_once_and_nobody_confirms(self):
        members = ["duty", "next"] * 2
        with concurrent.futures.ThreadPoolExecutor(len(members)) as pool:
            pages = list(pool.map(self.take, members))
        first = self.alarm()["taken_by"]
        self.assertEqual([("您接了" in page, "先接了" in page) for page in pages],
                         [(member == first, member != first) for member in members])
        self.assertEqual(self.count_ops(), 1)
        self.stage.clocks.pass_s(600)
        # This request wakes the hub, which has not yet noticed the clock's jump.
        self.phone.ask("/v1/hello", {})
        wait_until(lambda: self.alarm()["taken_at"] == 0, "the lapse")
        self.assertIn("没人确认，所以又在叫人", self.phone.ask(self.link)[1])

    def a_neighbour_takes_it_and_a_clerk_confirms(self):
        browser = self.open_browser()
        browser.open(self.hub.url + self.link)
        browser.follow("header a")
        self.check_page(browser, "alarm-link")
        browser.ask("Emulation.setScriptExecutionDisabled", value=True)
        browser.click("summary")
        browser.click("[value=next]")
        browser.follow("button")
        self.assertIn("You are responding", browser.text())
        browser.ask("Emulation.setScriptExecutionDisabled", value=False)
        self.check_page(browser, "alarm-link-taken")

        login = browser.value("document.querySelector('a.login').href")
        self.assertEqual(login, PUBLIC + "/counter/ledger/alarm/one/" + self.alarm()["id"])
        browser.open(login.replace(PUBLIC, self.page))
        self.sign_in(browser, self.li)
        self.assertIn("确认由赵姐去", browser.text())
        browser.open(self.page)
        browser.wait_for("#alerts .confirm a")
        self.assertIn("等确认", browser.value("document.title"))
        browser.follow("#alerts .confirm a")
        self.check_page(browser, "alarm-confirm")
        browser.follow('[data-part="alarm.confirm"]')
        alarm = self.alarm()
        self.assertEqual((alarm["taken_by"], alarm["confirmed_by"], alarm["is_by_link"]),
                         ("next", "li", 0))
        self.assertIn("点链接接的", browser.text())
        self.assertNotIn("还差一步", self.phone.ask(self.link)[1])
        browser.follow('[data-part="alarm.settled"]')
        self.assertEqual(self.alarm()["closed_at"], 0)
        browser.follow('[data-part="alarm.end"]')
        status, page = self.phone.ask(self.link, {"member": "liu"})
        self.assertEqual((status, "已经结束" in page, "赵姐" in page), (410, True, False))

    def test_the_page_stops_promising_when_the_arrival_is_overdue(self):
        self.take("duty")
        self.hub.execute("UPDATE alarm SET is_by_link = 0, confirmed_by = 'li'")
        self.assertIn('<header class="taken', self.phone.ask(self.link)[1])
        self.stage.clocks.pass_s(max(self.alarm()["due_at"] - self.alarm()["taken_at"], 600))
        page = self.phone.ask(self.link)[1]
        self.assertIn("王师傅还没报到场", page)
        self.assertNotIn('<header class="taken', page)

    def test_a_second_responders_page_keeps_updating(self):
        path = "/counter/ledger/alarm/one/" + self.alarm()["id"]
        first = Form(self.hub.url)
        first.sign_in(self.head)
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        browser.stop_pulse()
        browser.run("refresh = checkAlerts = takeAlerts = async () => {}")
        browser.wait("!isRefreshing")  # Waits for any refresh of the page that is under way.
        Tab(first, path).submit('value="alarm.take"')
        browser.follow("#alerts button")
        self.assertRegex(browser.text(), "(?s)wang在路上.*刚才点的没有记下.*我先到了")
        self.check_page(browser, "alarm-second")
        Tab(first, path).submit('value="alarm.arrive"')
        browser.wait("document.getElementById('siren').innerText.includes('wang已到场')")
        self.assertNotRegex(browser.text(), "刚才点的|我先到了")

    def test_an_alarm_is_taken_by_link(self):
        self.opening_changes_nothing()
        self.mistakes_get_a_clear_page()
        self.two_press_at_once_and_nobody_confirms()
        self.a_neighbour_takes_it_and_a_clerk_confirms()


if __name__ == "__main__":
    ending.main()
