"""A manager's notices keep her words and tell their day, a changed detail of the station is changed
in all her texts, and posters are pictures.

With YIZHAN_SHOTS=DIR the browser's test leaves pictures there.
"""

import itertools
import os
import re
import struct
import zlib

import ending
import stations
from pages import PageTest
from stage import wait_until
from system.stations import test_programmes
from system.upgrade.updating import read_content
from system.upgrade.users import expect, read_form, submit, text

FORM = 'id="editor"'
DAY_S = 24 * 3600
# Relative dates as a manager types them, and the dates that they must become. The test's day is
# Tuesday 12 January 2027.
DATES = {"明天": "1月13日", "今明两天": "1月12日和1月13日", "下周三": "1月20日", "这个星期天": "1月17日"}
# The manager's spellings of each station detail, and what they must become when the detail changes.
DETAILS = {"0751-8123456": "13812345620", "07518123456": "13812345620", "8123456": "13812345620",
           "139 0000 1111": "13700002222", "建设路66号": "新华路 5 号", "08:30至17:30": "9:00–18:00",
           "(0751)8123456": "13812345620", "０７５１－８１２３４５６": "13812345620",
           "8：30-17：30": "9:00–18:00", "上午八点半到下午5点半": "9:00–18:00"}


def make_png(width, height, grey=128):
    def chunk(body):
        return struct.pack(">I", len(body) - 4) + body + struct.pack(">I", zlib.crc32(body))
    rows = (b"\0" + bytes([grey]) * width) * height
    return b"\x89PNG\r\n\x1a\n" + b"".join(map(chunk, (
        b"IHDR" + struct.pack(">IIBBBBB", width, height, 8, 0, 0, 0, 0),
        b"IDAT" + zlib.compress(rows, 1), b"IEND")))


class OwnTest(test_programmes.StationTest):
    def send(self, page, do="post", **typed):
        return submit(self.client, page, FORM,
                      {"do": do, **{"f." + key: value for key, value in typed.items()}})

    def find(self, kind, words):
        found, = (body for name, body in self.read_objects().items()
                  if name.startswith(kind + "/") and words in str(body))
        return found

    def pass_days(self, days):
        self.stage.clocks.pass_s(days * DAY_S)
        self.client.sign_in(self.own.manager)


class Notices(OwnTest):
    def test_dates_are_offered_and_can_be_refused(self):
        self.begin(stations.CENTRE)
        for (word, date), key in itertools.product(DATES.items(), ("title", "body")):
            words = f"“{word}会更好”合唱团{key}"
            review = self.send(self.open("content/notice"),
                               **{"title": "合唱", "until": "1月25日", key: words})
            self.manager.publish(expect(review, words.replace(word, date)))
            self.assertEqual(self.find("notice", words)[key], words)
        review = self.send(self.open("content/notice"), title="下周三停课", until="1月25日")
        self.manager.publish(submit(self.client, review, 'data-part="dates.'))
        self.assertEqual(self.find("notice", "停课")["title"], "1月20日停课")

    def test_a_notice_tells_the_day_of_its_posting(self):
        self.begin(stations.CENTRE)
        water = dict(outage="water", outage_day="1月13日", outage_starts="8:00",
                     outage_ends="16:00", outage_place="3号楼")
        self.send(self.open("content/notice"), **water)
        self.send(self.open("content/notice"), title="过两天发米", until="3月1日")
        self.send(self.open("content/notice"), title="招志愿者", until="1月13日")
        self.pass_days(41)
        for words, typed, day in (("停水", {**water, "outage_day": "2月23日"}, "2027-02-22"),
                                  ("招志愿者", {"until": "3月1日"}, "2027-02-22"),
                                  ("发米", {"body": "请带袋子"}, "2027-01-12")):
            self.send(self.open("content/notice/edit/" + self.find("notice", words)["id"]), **typed)
            self.assertEqual(self.find("notice", words)["from"], day, words)
        self.pass_days(1)
        kiosk = self.own.start_kiosk()
        kiosk.wait(lambda tree: "停水（2月22日发布）" in tree.text(), "the outage")
        self.assertIn("过两天发米（1月12日发布）", kiosk.tap("home.notices").text())

    def test_the_outcome_says_since_when_a_kiosk_is_silent(self):
        self.begin(stations.CENTRE)
        self.own.start_kiosk().stop()
        expect(self.send(self.open("content/notice"), title="招志愿者", until="3月1日"), "会自己更新")
        self.pass_days(2)
        outcome = text(self.send(self.open("content/notice"), title="发米", until="3月1日"))
        self.assertRegex(outcome, r"从.*1月12日.*10:0\d ?起没连上")
        self.assertNotIn("会自己更新", outcome)

    def test_the_review_has_the_end_and_the_gap_of_a_class(self):
        self.begin(stations.CENTRE)
        form = self.open("content/series/new")
        front = text(form).partition(FORM)[2].partition('<details class="fold')[0]
        self.assertIn('name="f.repeat.until"', front)
        self.assertIn('name="f.repeat.except"', text(form))
        review = self.send(form, "publish", name="书法班", where="东屋", starts="9:00", ends="10:00",
                           category="learn",
                           **{"repeat.weekdays.wed": "1", "repeat.until": "3月31日",
                              "repeat.except": "3月10日"})
        self.assertRegex(text(review), "到2027年3月31日.*3月10日[^<]*不办")
        self.assertNotIn("一直有效", text(review))

    def test_a_welcome_is_no_warning(self):
        self.begin(stations.CENTRE)
        self.hub.stop()
        self.hub.options = [*self.hub.options, "--phones", "on"]
        self.hub.start()
        self.client.sign_in(self.own.manager)
        self.send(self.open("content/notice"), title="欢迎光临", kind="change", until="3月1日")
        self.send(self.open("content/notice"), title="路面结冰", warning="1", until="3月1日")
        page = text(self.client.get(f"/S/{self.own.id}/notices"))
        self.assertEqual(re.findall(r'<h2 class="yellow">([^<]*)', page), ["路面结冰"])
        expect(self.client.get(f"/S/{self.own.id}/notices"), "欢迎光临")


class Helps(OwnTest):
    def test_an_offer_of_repairs_meets_a_light_bulb(self):
        self.begin(stations.CENTRE)
        self.start("pages.offers")
        mending = self.find("help", "skill.repair")
        self.assertEqual(mending["name"]["zh"], "维修")
        self.assertIn(["what.bulb"], [need.get("answers") for need in mending["needs"]])


class Details(OwnTest):
    def close(self, day, **typed):
        review = submit(self.client, self.open("ledger/closures/other"), 'value="closure.next"',
                        {"part": "closure.next", "f.first": day, "f.door": "shut"})
        return submit(self.client, review, 'value="closure.publish"',
                      {"part": "closure.publish",
                       **{"f." + key: value for key, value in typed.items()}})

    def list_reviews(self):
        """Changes the station's phone number and address, and then its hours and night phone.
        Yields the review page of each change before it is published."""
        yield self.send(self.open("content/station/edit/" + self.own.id), "publish",
                        phone="13812345620", address="新华路 5 号")
        page = self.open("hours")
        hours = {name: "9:00-18:00" for name, value in read_form(page, "f.night_phone")[1].items()
                 if re.fullmatch(r"f\.\w+\.(open|staffed)", name)
                 and re.fullmatch("8:30.17:30|10:00.14:00", value)}
        yield submit(self.client, page, "f.night_phone",
                     {**hours, "f.night": "yes", "f.night_phone": "13700002222", "do": "publish"})

    def replace_all(self, review):
        for _ in range(len(DETAILS) * 3):
            if 'data-part="details.' in text(review):
                review = submit(self.client, review, 'data-part="details.')
        self.assertNotIn("还是原来的", text(review))
        self.manager.publish(review)

    def test_shipped_texts_copy_no_detail(self):
        for answers in stations.CENTRE, stations.REST_STOP:
            self.begin(answers)
            for review in self.list_reviews():
                self.assertNotIn("还是原来的", text(review))
                self.manager.publish(review)

    def test_her_texts_get_the_new_details(self):
        self.begin(stations.CENTRE)
        sentences = [f"请记下 {spelling}。" for spelling in DETAILS]
        other = "别家是 0751-81234567，建设路 666 号，18:30-17:30。"
        self.send(self.open("content/notice"), title="便民", body="".join(sentences) + other,
                  until="3月1日")
        self.manager.publish(self.send(
            self.open("content/page/new"), "publish", name="办事须知", line=sentences[0],
            **{"sections.0.heading": "联系", "sections.0.body": "".join(sentences)}))
        self.close("1月13日", sentence="过年请打 13900001111")
        self.close("1月15日", ring="07518123456")
        for review in self.list_reviews():
            self.replace_all(expect(review, "还是原来的"))
        wanted = [f"请记下 {new}。" for new in DETAILS.values()]
        self.assertEqual(self.find("notice", "便民")["body"], "".join(wanted) + other)
        page = self.find("page", "办事须知")
        self.assertEqual((page["line"], page["sections"][0]["body"]), (wanted[0], "".join(wanted)))
        self.pass_days(1)
        kiosk = self.own.start_kiosk()
        home = kiosk.wait(lambda tree: "不开门" in tree.text(), "the closure").text()
        shown = home + kiosk.tap("home.notices").text()
        self.assertIn("过年请打 13700002222", shown)
        self.assertIn("值班电话 13812345620", shown)
        self.assertNotIn("13900001111", shown)

    def test_a_single_time_is_listed_and_not_replaced(self):
        self.begin(stations.CENTRE)
        old = ["早上8点半开门", "下午五点半关门", "17:30 下班", "５：３０以后没人"]
        others = ["8:30-11:30 体检", "18:30 跳舞", "晚上8点半熄灯", "早一点来"]
        for place, words in enumerate(old + others):
            self.send(self.open("content/notice"), title=f"第{place}条", body=words, until="3月1日")
        review = text(list(self.list_reviews())[-1])
        self.assertEqual([words for words in old + others if words in review], old)
        self.assertNotIn('data-part="details.', review)

    def test_waiting_texts_and_the_night_phone_are_listed(self):
        self.begin(stations.CENTRE)
        station = "content/station/edit/" + self.own.id
        self.manager.publish(self.send(self.open(station), "publish", night_phone="0751-8123456"))
        self.send(self.open("content/notice"), "save", title="发米", body="先打 8123456",
                  until="3月1日")
        self.send(self.open(f"content/page/edit/{self.own.id}-facilities"), "publish",
                  line="有事打 0751-8123456")
        review = submit(self.client, self.client.get(f"/counter/studio/{self.own.id}/when/first"),
                        'data-part="tomorrow"')
        expect(submit(self.client, review, 'data-part="publish"'), "已排好")
        review = self.send(self.open(station), "publish", phone="13812345620")
        self.assertRegex(text(review), "(?s)有事打 0751-8123456.*已排好.*先打 8123456.*还没发布")
        self.manager.publish(submit(self.client, review, 'data-part="details.station.'))
        self.assertEqual(self.find("station", "北区")["night_phone"], "13812345620")

    def test_the_police_number_for_texts_is_one_setting(self):
        self.begin(stations.CENTRE)
        plan = self.open("content/emergency/edit/" + self.find("emergency", "alarms")["id"])
        review = self.send(plan, "publish", police_text="12110751")
        self.assertNotIn("换成新的", text(review))
        self.manager.publish(review)
        form = self.client.get("/counter/new/request/fire-risk")
        self.assertIn("短信报警 12110751", text(form))
        self.assertNotRegex(text(form), "12110(?!751)")
        kiosk = self.own.start_kiosk()
        self.assertIn("12110751，写清地址", kiosk.tap("nav.sos").text())
        for step in "nav.home", "nav.lang", "home.search":
            kiosk.tap(step)
        kiosk.type("my husband hits me")
        panel = kiosk.wait(lambda tree: "12110751" in tree.text(), "the crisis panel")
        self.assertIn("text your address", panel.text())

    def test_a_closure_has_its_number_and_what_stays_open(self):
        self.begin(stations.CENTRE)
        expect(self.close("1月13日", ring="138"), "这个号码不全")
        self.close("1月13日", ring="13812345620", open="骑手驿站")
        self.close("1月15日", ring="13900001111")
        self.assertNotIn("phone", self.find("notice", "1月15日"))
        for day, typed, shown in (("3月2日", "0571-5550 0100", "0571-55500100"),
                                  ("3月9日", "01055500100", "010-55500100")):
            self.close(day, ring=typed)
            self.assertEqual(self.find("notice", day)["phone"], shown)
        self.pass_days(1)
        kiosk = self.own.start_kiosk()
        home = kiosk.wait(lambda tree: "不开门" in tree.text(), "the closure").text()
        self.assertIn("13812345620", home)
        self.assertRegex(kiosk.tap("home.notices").text(),
                         "(?s)骑手驿站照常开。值班电话 13812345620.*1月15日.*值班电话 13900001111")
        kiosk.tap("nav.back")
        self.assertNotIn("13900001111", kiosk.tap("home.hours").text().partition("13812345620")[0])


class InBrowser(PageTest):
    wakes = True

    def look(self, name):
        folder = os.environ.get("YIZHAN_SHOTS")
        for language, size in itertools.product(("zh", "en"), ((320, 700), (1366, 768))):
            self.browser.resize(size)
            self.browser.wait(f"innerWidth === {size[0]}")
            if folder:
                self.browser.screenshot(os.path.join(folder, f"{name}-{language}-{size[0]}.png"))
            width = self.browser.value("document.documentElement.scrollWidth")
            self.assertLessEqual(width, size[0])
            self.assertEqual(self.browser.value(
                "[...document.querySelectorAll('.card table')].filter(table =>"
                " table.getBoundingClientRect().right >"
                " table.closest('.card').getBoundingClientRect().right + 1).length"), 0,
                (name, language, size))
            if size[0] > 320:
                self.browser.switch_language()

    def begin_centre(self):
        self.own = stations.start(self.stage, stations.CENTRE)
        self.hub = self.own.hub
        self.browser = self.open_browser()
        self.sign_in(self.browser, self.own)

    def test_the_table_of_staff_stays_in_its_card(self):
        self.begin_centre()
        grids = [row["id"] for row in self.hub.rows("SELECT id FROM content WHERE kind = 'grid'")]
        self.hub.ctl("staff", "add", "--id", "ouyang", "--name", "欧阳晓梅", "--role", "officer",
                     "--station", self.own.id, "--grids", " ".join(grids))
        self.own.start_kiosk()
        self.browser.go("/admin")
        self.look("staff")

    def test_nine_posters_in_one_form(self):
        self.begin_centre()
        browser, files = self.browser, []
        for place in range(10):
            files.append(os.path.join(self.stage.folder, f"{place}.png"))
            with open(files[-1], "wb") as file:
                # The first is an A2 poster at 300 dpi.
                file.write(make_png(*((600, 800) if place else (4961, 7016)), place * 25))
        browser.go("/content/notice")
        browser.follow("a[href*='/content/posters']")
        browser.follow("main form .primary")
        self.assertIn("请先选图片", browser.text())
        field = browser.ask("Runtime.evaluate", expression="document.querySelector('[multiple]')")
        browser.ask("DOM.setFileInputFiles", files=files, objectId=field["result"]["objectId"])
        browser.wait("document.querySelector('.poster-field .error').innerText.includes('9.png')")
        self.check_with_axe(browser, "posters")
        for first, problem in (("3月1日", True), ("明天", False)):
            browser.value(f"document.getElementById('f.from').value = '{first}'")
            browser.follow("main form .primary")
            self.assertEqual("结束比开始还早" in browser.text(), problem)
        posters = [body for name, body in read_content(self.hub).items()
                   if name.startswith("notice/")]
        self.assertEqual(len({body["photo"] for body in posters}), 9)
        self.assertEqual({body["from"] for body in posters}, {"2027-01-13"})
        browser.go("/content/posters")
        self.look("posters")

        self.stage.clocks.pass_s(86400)
        kiosk = self.own.start_kiosk()
        self.assertNotIn("海报", kiosk.settled().text())

        def has_poster():
            self.stage.clocks.pass_s(61)
            return kiosk.settled().has("attract.poster")

        wait_until(has_poster, "a poster")
        self.assertNotIn("发布", kiosk.settled().text())


if __name__ == "__main__":
    ending.main()
