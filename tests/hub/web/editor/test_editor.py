"""The content editor in a real browser, and what it publishes at a real kiosk."""

import json
import os
import pathlib

from pages import SIZES, PageTest

import ending
from stage import ROOT, wait_until

PICTURE = os.path.join(ROOT, "kiosk-config", "demo", "lane-lamp.png")
NARROW = (320, 640)
MARKUP = "<i>\"&lt;"


def named(path):
    return "[name='f.%s']" % path


class EditorTest(PageTest):
    def fill(self, path, text):
        if self.browser.value("document.activeElement.name") != "f." + path:
            self.browser.click(named(path))
        self.browser.run("document.activeElement.select()")
        self.browser.type(text)

    def open_new(self, kind):
        self.browser.go("/content")
        self.browser.follow("a[href='/counter/content/%s/new']" % kind)
        self.browser.wait("document.activeElement.name === 'f.name'")

    def publish(self):
        self.browser.follow(".head [value=publish]")
        self.browser.follow("[data-part=publish]")
        self.browser.wait("location.pathname.includes('/record/')")

    def look(self, name):
        """Checks the page at a PC and on the narrowest phone."""
        browser, folder = self.browser, os.environ.get("YIZHAN_SHOTS")
        self.check_with_axe(browser, name)
        for width, height in (NARROW, SIZES[0]):
            browser.resize((width, height))
            browser.wait("innerWidth === %d" % width)
            self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), width, name)
            if folder:
                browser.resize((width, min(3000, browser.value("document.body.scrollHeight"))))
                browser.screenshot(os.path.join(folder, "editor-%s-%d.png" % (name, width)))
                browser.resize((width, height))

    def id_of(self, kind, name):
        found, = (row["id"] for row in self.hub.rows("SELECT * FROM content WHERE kind = ?", kind)
                  if json.loads(row["body"])["name"] == name)
        return found

    def tap_tile(self, made, holds=lambda tree: True):
        """Taps the tile of the object `made`, and returns the screen once `holds` accepts it. It
        keeps beginning new visits, because a kiosk takes new content only between visits."""
        def visit():
            tree = self.kiosk.tree()
            if tree.has("nav.end"):
                tree = self.kiosk.end_visit()
            tree = "menu." + made in tree.ids() and self.kiosk.tap("menu." + made)
            return tree if tree and holds(tree) else None
        return wait_until(visit, made)

    def publish_weekly_class(self):
        browser = self.browser
        self.open_new("series")
        self.fill("name", "手机课堂")
        browser.run("editor['f.category'].value = 'learn'")
        browser.click(named("repeat.weekdays.tue"))
        self.fill("ends", "8:00")  # This end time puts today's session in the past.
        browser.wait("/：.1月19日/.test(document.getElementById('next-dates').innerText)")
        self.fill("starts", "15：00")
        browser.press("Tab", 9)
        self.fill("ends", "16:30")
        browser.click("details:has(%s) summary" % named("homes.resident"))
        browser.click(named("homes.resident"))
        browser.wait("/1月12日.*1月19日.*1月26日/.test(document.getElementById('next-dates').innerText)")
        browser.wait_for("#preview img")
        self.look("activity")
        self.publish()
        return self.id_of("series", "手机课堂")

    def book(self, series):
        kiosk = self.kiosk
        tree = self.tap_tile(series)
        self.assertIn("session.%s.2027-01-19" % series, tree.ids(), str(tree))
        kiosk.tap("session.%s.2027-01-12" % series)
        kiosk.tap("session.book")
        for part in ("field.name", "key.王", "name.done"):
            kiosk.tap(part)
        kiosk.type("13812345678")
        kiosk.tap("contact.agree")
        self.assertEqual(kiosk.tap("submit").screen, "result")
        kiosk.wait_handed_over()

    def publish_holiday(self, series):
        browser = self.browser
        browser.go("/settings")
        self.look("kinds")
        browser.follow("a[href='/counter/content/calendar/new']")
        self.assertEqual(browser.value("editor['f.id'].value"), "2027")
        browser.follow("[value='add:holidays']")
        browser.wait("document.activeElement.name?.startsWith('f.holidays')")
        entry = browser.value("document.activeElement.name")[len("f."):-len("name")]
        self.fill(entry + "name", "社区节")
        self.fill(entry + "from", "1月19日")
        self.fill(entry + "until", "1月19日")
        self.look("calendar")
        self.publish()
        holiday = "session.%s.2027-01-19" % series
        tree = self.tap_tile(series, lambda tree: holiday not in tree.ids())
        self.assertIn("session.%s.2027-01-26" % series, tree.ids())

    def publish_service(self):
        browser = self.browser
        self.open_new("service")
        self.fill("name", "代收快递")
        browser.run("editor['f.category'].value = 'elder'")
        self.fill("where", MARKUP)
        browser.click(".icon-picker summary")
        browser.click(named("icon") + "[value=box]")
        browser.click(named("homes.resident"))
        browser.follow(".head [value=publish]")
        browser.wait("document.activeElement.name === 'f.line'")
        self.assertEqual(browser.value("[editor['f.where'].value, editor['f.icon'].value]"),
                         [MARKUP, "box"])
        self.look("error")
        self.fill("line", "放在前台")
        browser.wait("!document.getElementById('error-line')")
        self.publish()
        self.assertIn(MARKUP, self.tap_tile(self.id_of("service", "代收快递")).text())

    def publish_request_form(self):
        browser = self.browser
        self.open_new("request")
        browser.run("editor['f.category'].value = 'home'")
        for path, text in (("name", "借轮椅"), ("line", "送到家门口"), ("fields.0.label", "用多久？"),
                           ("fields.0.options.0.name", "一天"), ("fields.0.options.1.name", "一周")):
            self.fill(path, text)
        self.assertEqual(browser.value("editor['f.fields.0.class'].value"), "")
        browser.run("editor['f.fields.0.class'].value = 'open'")
        browser.follow("[value='add:fields']")
        self.fill("fields.1.label", "还有什么要说的？")
        browser.run("editor['f.fields.1.kind'].value = 'text';"
                    "editor['f.fields.1.kind'].dispatchEvent(new Event('input', {bubbles: true}))")
        self.assertFalse(browser.value("!!editor['f.fields.1.class'].offsetParent"))
        browser.click(named("homes.resident"))
        self.look("request")
        self.publish()
        self.assertIn("用多久？", self.tap_tile(self.id_of("request", "借轮椅")).text())

    def publish_page_with_picture(self):
        browser = self.browser
        self.open_new("page")
        for path, text in (("name", "办卡"), ("sections.0.heading", "谁能办"),
                           ("sections.0.body", "都能办")):
            self.fill(path, text)
        chooser = browser.ask("Runtime.evaluate", expression="editor.querySelector('[type=file]')")
        browser.ask("DOM.setFileInputFiles", files=[PICTURE],
                    objectId=chooser["result"]["objectId"])
        browser.wait("editor.querySelector('.picture-field img').naturalWidth > 0")
        self.fill("picture_zh", "一盏路灯")
        browser.wait_for("#preview img")
        browser.follow(".head [value=publish]")
        browser.wait_for(".caution")  # The editor warns that no tile leads to the new page.
        self.look("page")
        self.publish()
        browser.open("%s/counter/content/page/edit/%s" % (self.page, self.id_of("page", "办卡")))
        browser.wait("editor['f.picture_zh'].value === '一盏路灯' &&"
                     "editor.querySelector('.picture-field img').naturalWidth > 0")
        # The preview appears for the form, although nothing was typed.
        browser.wait_for("#preview img")

    def retire(self, series):
        browser = self.browser
        browser.go("/settings")
        browser.click(".the-rest summary")
        browser.follow("a[href='/counter/content/series']")
        browser.switch_language()
        self.look("list")
        browser.follow("a[href='/counter/content/series/edit/%s']" % series)
        browser.run("document.querySelectorAll('.fold').forEach(fold => { fold.open = true; })")
        self.look("english")
        browser.follow(".editor footer a")
        self.look("retire")
        browser.follow(".retire button")
        self.assertIn("1 booking", browser.text())
        self.look("review")
        browser.follow("[data-part=publish]")
        browser.follow("main a[href^='/counter/tell']")
        self.assertIn("手机课堂", browser.text())

    def restore(self, backup):
        """The journal has every publication and picture that the backup lacks."""
        def read():
            return [[tuple(row.values()) for row in map(dict, self.hub.rows(sql))] for sql in (
                "SELECT kind, id, body FROM content ORDER BY 1, 2",
                "SELECT op, station, name, state, edits FROM publication ORDER BY 1, 2",
                "SELECT id, body FROM retired_content ORDER BY 1",
                "SELECT hash FROM uploaded_picture ORDER BY 1")]
        self.hub.stop()
        before = read()
        self.assertTrue(all(before))
        for suffix in "", "-wal", "-shm":
            pathlib.Path(self.hub.db + suffix).unlink(missing_ok=True)
        self.hub.ctl("restore", backup)
        self.assertEqual(read(), before)

    def test_a_point_is_marked_on_the_plan(self):
        self.begin(count=1)
        browser = self.browser = self.open_browser()
        self.sign_in(browser, self.head)
        plan, = self.hub.rows("SELECT id FROM content WHERE kind = 'plan'")
        browser.open("%s/counter/content/plan/edit/%s" % (self.page, plan["id"]))
        browser.wait_for(".point-at")
        browser.click(".point-at")
        browser.wait("document.querySelector('.point-picker img').clientHeight > 0")
        browser.click(".point-picker img")
        self.assertAlmostEqual(float(browser.value("editor['f.points.0.x'].value")), 50, delta=1)
        self.look("plan")
        self.publish()
        row, = self.hub.rows("SELECT body FROM content WHERE kind = 'plan'")
        self.assertAlmostEqual(json.loads(row["body"])["points"][0]["y"], 500, delta=10)

        browser.open(self.page + "/counter/content/occasion/new")
        browser.wait("document.readyState === 'complete' && !!window.editor")
        browser.run("const first = editor['f.series.0']; first.selectedIndex = 1;"
                    "first.dispatchEvent(new Event('input', {bubbles: true}))")
        self.assertEqual(browser.value("editor['f.series.1'].value"), "")

    def test_from_the_browser_to_a_kiosk(self):
        self.begin(count=1)
        backup = os.path.join(self.stage.folder, "backup.db")
        self.hub.ctl("backup", backup)
        self.kiosk = self.stage.start_kiosk()
        self.browser = self.open_browser()
        self.sign_in(self.browser, self.head)
        series = self.publish_weekly_class()
        self.book(series)
        self.publish_holiday(series)
        self.publish_service()
        self.publish_request_form()
        self.publish_page_with_picture()
        self.retire(series)
        if self.hub.has_journal:
            self.restore(backup)


if __name__ == "__main__":
    ending.main()
