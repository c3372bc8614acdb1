"""Tests the alarm check and an alarm drill, with a real hub, a browser and mock messaging
services."""

import pathlib
import re
import shutil

from pages import Form, PageTest

import ending
from stage import PATIENCE_S, ROOT, wait_until

from messaging_server import MessagingServer

PUBLIC = "https://hub.invalid"
DUTY_PHONE, MANAGER_PHONE = "13800000001", "13800000002"
ROTA = f"""duties:
  - id: always
    name: {{zh: 陈姐, en: Ms Chen}}
    phone: {DUTY_PHONE}
    weekdays: [mon, tue, wed, thu, fri, sat, sun]
    starts: "00:00"
    ends: "24:00"
"""
STATES = """Object.fromEntries([...document.querySelectorAll("[data-link]")]
    .map(link => [link.dataset.link, link.className]))"""


class AlarmChainTest(PageTest):
    def setUp(self):
        super().setUp()
        content = shutil.copytree(pathlib.Path(ROOT, "kiosk-config"),
                                  pathlib.Path(self.stage.folder, "content"))
        (content / "demo" / "duties.yaml").write_text(ROTA, encoding="utf-8")
        self.server = self.enterContext(MessagingServer(now=self.stage.clocks.now))
        self.robot, self.hook = self.server.add("wecom"), self.server.add("webhook")
        # Register the templates of release 78d5200c, whose voice call needs a dedicated caller
        # number.
        self.phones = self.server.add("aliyun", caller="01088888888")
        self.phones.register("T1", "text", "${station}在${time}有紧急情况：${what}。")
        self.phones.register("T2", "call", "${station}在${time}有紧急情况，${what}。")
        self.begin(count=0, content=str(content), public_url=PUBLIC)
        add = ("channel", "add", "--station", "demo", "--id")
        self.hub.ctl(*add, "chat", "--kind", "wecom", "--url", self.robot.url)
        self.hub.ctl(*add, "phones", "--kind", "aliyun", "--url", self.phones.url,
                     "--secret", self.phones.secret, "--key-id", self.phones.key_id,
                     "--sign-name", self.phones.sign_name, "--caller", self.phones.caller,
                     "--templates", "staff_alarm=T1,staff_alarm_call=T2")
        self.hub.ctl(*add, "hook", "--kind", "webhook", "--url", self.hook.url,
                     "--secret", self.hook.secret)
        self.hub.ctl("channel", "test", "hook")
        self.browser = self.open_browser()
        self.sign_in(self.browser, self.head)

    def wait_post(self, words):
        return self.robot.wait_for(1, lambda post: words in post.text, PATIENCE_S)[0]

    def a_broken_link_leads_to_its_remedy(self):
        browser = self.browser
        browser.follow(".chain-broken a")
        self.assertEqual(browser.value(STATES), {
            "rota": "good", "phones": "broken", "channels": "untried", "limits": "good",
            "kiosks": "good", "sensors": "unused", "hub": "good", "drill": "untried"})
        self.check_page(browser, "alarm-chain")
        links = browser.value("[...document.querySelectorAll('.chain a[href^=\"/\"]')]"
                              ".map(link => link.pathname)")
        self.assertEqual(len(links), 5)
        for path in links:
            script = "fetch('%s').then(got => got.ok && new URL(got.url).pathname)" % path
            self.assertEqual(browser.run(script), path)
        browser.follow(".chain .primary")
        self.assertIn("wang", browser.value("document.querySelector('h1').innerText"))
        self.hub.ctl("staff", "phone", "--id", "wang", "--phone", MANAGER_PHONE)

    def a_drill_is_planned_and_called_off(self):
        browser = self.browser
        browser.go("/alarm_chain")
        browser.click("#drill .later")
        browser.follow("#drill button")
        self.assertIn("今天 22:30 开始", browser.text())
        browser.follow("#drill button")
        self.assertEqual((self.robot.messages, self.phones.messages), ([], []))

    def a_drill_is_taken_by_its_link(self):
        browser, ops = self.browser, self.hub.report("op")
        browser.follow("#drill button")
        link = re.search(re.escape(PUBLIC) + r"(/\S+)$", self.wait_post("【这是演练】").text)[1]
        self.phones.wait_for(2, lambda one: "这是演练" in one.words, PATIENCE_S)
        self.assertEqual({(one.way, one.phone) for one in self.phones.messages},
                         {("call", DUTY_PHONE), ("text", DUTY_PHONE)})
        self.check_page(browser, "drill-running")
        self.stage.clocks.pass_s(180)
        phone = Form(self.hub.url)
        # This request wakes the hub, which has not yet noticed the clock's jump.
        phone.ask("/v1/hello", {})
        self.phones.wait_for(1, lambda one: (one.way, one.phone) == ("call", MANAGER_PHONE),
                             PATIENCE_S)
        self.assertIn("不能做这一步", phone.ask(link, {"member": "nobody"})[1])
        self.assertIn("演练通过", phone.ask(link, {"member": "li"})[1])
        self.wait_post("li接了")
        # The manager was called too, and did not take the alarm.
        browser.wait_for("#answer.unconfirmed")
        self.assertIn("平台收下了，还没确认打通：wang", browser.text())
        self.check_page(browser, "alarm-chain-unconfirmed")

        def has_asked():
            self.stage.clocks.pass_s(30)
            phone.ask("/v1/hello", {})
            return not self.hub.rows("SELECT 1 FROM notification WHERE way = 'call' AND code = ''")
        wait_until(has_asked, "the calls' records")
        browser.go("/alarm_chain")
        browser.wait_for("#answer.good")
        self.assertIn("今晚有人求助，叫得到陈姐", browser.text())
        self.assertEqual((self.hub.report("op"), self.hub.report("alarm")), (ops, []))
        self.assertEqual([event.type for event in self.hook.messages], ["channel.test"])
        browser.switch_language()
        self.check_page(browser, "alarm-chain-en")
        browser.resize((390, 1700))
        self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), 390)
        self.check_with_axe(browser, "alarm-chain-phone")

    def a_clerk_takes_one_on_her_start_page(self):
        clerk = Form("http://127.0.0.1:%d" % self.hub.port)
        self.robot.messages.clear()
        self.browser.follow("#drill button")
        link = re.search(re.escape(PUBLIC) + r"(/\S+)$", self.wait_post("【这是演练】").text)[1]
        self.browser.open(self.hub.url + link)
        self.check_page(self.browser, "drill-link")
        drill = re.search(r'name="drill" value="(\w+)"', clerk.sign_in(self.li)[1])[1]
        form = "/counter/alarm_chain"
        self.assertIn("不能做这一步", clerk.ask(form, {"move": "off", "drill": drill})[1])
        self.assertEqual(clerk.ask(form, {"move": "other", "drill": drill})[0], 400)
        self.assertNotIn("开始演练", clerk.ask(form, {"move": "take", "drill": drill})[1])
        self.wait_post("li接了")

    def test_from_a_broken_link_to_a_passed_drill(self):
        self.a_broken_link_leads_to_its_remedy()
        self.a_drill_is_planned_and_called_off()
        self.a_drill_is_taken_by_its_link()
        self.a_clerk_takes_one_on_her_start_page()
        self.assertEqual(self.server.faults, [])


if __name__ == "__main__":
    ending.main()
