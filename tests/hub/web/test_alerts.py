"""Tests that the staff web page plays a sound and changes its title for an alert, also in a
background tab and after the login has locked."""

import os

from pages import Form, PageTest

import ending
from stage import ROOT

# Notes the waveform of each tone that is started while the browser really plays sound.
LISTEN = """window.tones = [];
const start = OscillatorNode.prototype.start;
OscillatorNode.prototype.start = function () {
  if (this.context.state === "running") tones.push(this.type);
  window.rangAs = navigator.audioSession?.type;
  start.call(this);
};"""
# This script holds back each refresh of the page that the hub has sent, until the test releases it
# by calling its function.
HOLD_COPIES = """window.held = [];
const ask = askHub;
askHub = async (address, patience) => {
  const text = await ask(address, patience);
  if (text.includes("<main")) await new Promise(release => held.push(release));
  return text;
}; 0"""


class AlertsTest(PageTest):
    def expect(self, browser, title):
        """Makes the page poll the hub for alerts at once, instead of at its timer, and waits for
        this title and a tone."""
        browser.run("tones.length = 0; checkAlerts()")
        browser.wait("document.title.includes('%s') && tones.length" % title)

    def test_an_alarm_waits_for_no_copy_of_the_page(self):
        self.begin(count=0, words="", content=os.path.join(ROOT, "kiosk-config"))
        browser = self.open_browser()
        self.sign_in(browser, self.head)
        browser.run(LISTEN + HOLD_COPIES)
        browser.click("h1")
        self.file("-", 1, "灯不亮")
        browser.wait("held.length")
        self.file("-", 0, "sos")
        browser.wait("document.title.includes('有险情') && tones.includes('square')")

        # A refresh that was fetched before the alarm does not silence the alarm, and the page asks
        # for a newer one.
        browser.run("held[0]()")
        browser.wait("held.length === 2")
        self.assertIn("有险情", browser.value("document.title"))

    def test_the_silent_switch_is_overruled_only_while_it_rings(self):
        """Only Safari has an audio session, so an object stands in for it."""
        self.begin(count=0, words="sos", content=os.path.join(ROOT, "kiosk-config"))
        browser = self.open_browser()
        browser.ask("Page.enable")
        browser.ask("Page.addScriptToEvaluateOnNewDocument",
                    source="navigator.audioSession = {type: 'auto'};" + LISTEN)
        self.sign_in(browser, self.head)
        browser.wait("tones.includes('square')")
        self.assertEqual(browser.value("rangAs"), "playback")
        browser.wait("navigator.audioSession.type === 'auto'")

    def test_memory_saver_spares_a_signed_out_tab(self):
        self.begin(count=0, words="", content=os.path.join(ROOT, "kiosk-config"))
        browser = self.open_browser(is_whole=True)
        browser.ask("Target.createTarget", url="about:blank")
        browser.wait("document.hidden")
        browser.wait("/^值班台 · \\d\\d:\\d\\d$/.test(document.title)")
        title = browser.value("document.title")
        self.stage.clocks.pass_s(60)
        browser.wait("document.title !== '%s'" % title)
        browser.ask("Page.bringToFront")
        browser.wait("document.title === '值班台'")

    def test_the_pc_sounds(self):
        self.begin(count=0, words="", content=os.path.join(ROOT, "kiosk-config"))
        # The full browser is needed, because the headless shell never treats a tab as hidden.
        browser = self.open_browser(is_whole=True)
        browser.ask("Page.enable")
        browser.ask("Page.addScriptToEvaluateOnNewDocument", source=LISTEN)

        # A visitor is calling, but a browser in which nobody has signed in is told nothing.
        browser.wait("document.body.innerText.includes('登录一次后')")
        self.assertEqual(browser.value("document.title"), "值班台")
        self.sign_in(browser, self.head)
        browser.wait("document.title.includes('有人叫') && tones.length")
        browser.follow(".calls button")
        self.assertEqual(browser.value("document.title"), "今天 · 值班台")

        # A page that was opened without a click says that it cannot play sound. After a click, it
        # plays sound.
        browser.open(self.page + "/counter/ledger/")
        browser.wait("document.body.innerText.includes('提醒声还没开')")
        self.file("-", 8, "灯不亮")
        urgent = self.hub.rows("SELECT ticket FROM request WHERE due_at - filed_at <= 4 * 3600")
        self.assertIn(len(urgent), range(2, 8))
        browser.run("checkAlerts()")
        self.assertEqual(browser.value("document.querySelector('#alerts').innerText").strip(),
                         "有急事，还没人接（%d 件）" % len(urgent))
        self.assertIn("有急事", browser.value("document.title"))
        self.assertEqual(browser.value("tones"), [])
        self.check_page(browser, "alerts-muted")
        browser.click("h1")
        browser.wait("tones.length === 1 && document.getElementById('silence').hidden")
        browser.run("checkAlerts()")
        self.assertEqual(browser.value("tones.length"), 1)

        # The page locks by itself in a background tab, and its own timer then finds an alarm.
        browser.ask("Target.createTarget", url="about:blank")
        browser.wait("document.hidden")
        self.stage.clocks.pass_s(31 * 60)
        browser.wait_for("#badge")
        self.file("-", 0, "sos")
        browser.wait("document.title.includes('有险情') && tones.includes('square')")
        self.assertTrue(browser.value("document.hidden"))
        self.assertEqual(browser.value("document.querySelector('.alarm').innerText").strip(),
                         "有人紧急求助，请马上处理 请登录查看")
        self.assertNotIn("/counter", browser.value("document.getElementById('alerts').innerHTML"))

        browser.ask("Page.bringToFront")
        self.hub.stop()
        browser.run("checkAlerts().then(checkAlerts).then(checkAlerts)")
        self.assertIn("连不上服务器，有险情", browser.text())
        self.check_page(browser, "alerts-locked")
        self.hub.start()
        self.expect(browser, "有险情")
        self.assertNotIn("连不上服务器，有险情", browser.text())
        self.only_a_genuine_cookie_of_a_current_badge_counts(browser)

    def only_a_genuine_cookie_of_a_current_badge_counts(self, browser):
        cookie, = (one["value"] for one in browser.ask("Network.getCookies")["cookies"]
                   if one["name"] == "yizhan_watch")

        def lines(value):
            return Form(self.hub.url).ask("/counter/alerts", Cookie="yizhan_watch=" + value)[1]
        self.assertIn("有险情", lines(cookie))
        for wrong in (cookie.replace("|wang|", "|li|"), "9" + cookie, cookie[:-2], "|||", ""):
            self.assertIn("data-unwatched></div>", lines(wrong))
        self.hub.ctl("staff", "renew", "--id", "wang")
        self.assertIn("data-unwatched></div>", lines(cookie))


if __name__ == "__main__":
    ending.main()
