"""A manager posts, corrects and takes back notices, and visitors take a notice or a page away."""

import re
from urllib.parse import urljoin

import ending
import stations
from plain_client import Client, Form
from stage import wait_until
from system.stations import test_programmes
from system.stations.test_own_words import make_png
from system.upgrade.users import expect, read_form, submit, text

FORM = 'id="editor"'
WATER = {"outage": "water", "outage_day": "1月15日", "outage_starts": "8:00",
         "outage_ends": "16:00", "outage_place": "1至5号楼"}


class Notices(test_programmes.StationTest):
    def post(self, page, **typed):
        return submit(self.client, page, FORM,
                      {"do": "post", **{"f." + key: value for key, value in typed.items()}})

    def read_notices(self):
        return [body for name, body in self.read_objects().items() if name.startswith("notice/")]

    def open_notice(self, notice):
        return self.open("content/notice/edit/" + notice["id"])

    def take_back(self, page):
        link, = (one for one in page.links if "/back/_/" in one)
        submit(self.client, self.client.get(link), 'data-part="back"')

    def a_long_sentence_is_taken_and_its_days_are_checked(self):
        sentence = "大后天上午八点到下午四点北区大门口修路，请大家从东门绕行，给您添麻烦了"
        page = self.post(self.open("content/notice"), title=sentence, until="1月14日")
        expect(page, "公告里写着1月15日，可是过了1月14日它就撤下了")
        self.assertEqual(self.read_notices(), [])
        review = expect(self.post(page, until="1月15日"), "换成日期")
        outcome = submit(self.client, review, 'data-part="publish"')
        notice, = self.read_notices()
        self.assertEqual((notice["title"], notice["body"], notice["until"]),
                         (*sentence.rsplit("，", 1), "2027-01-15"))
        self.kiosk.wait(lambda tree: "修路" in tree.text(), "the notice")
        self.assertIn("Notice in Chinese", self.kiosk.tap("nav.lang").text())
        self.assertIn("only available in Chinese", self.kiosk.tap("home.notices").text())
        self.kiosk.end_visit()
        self.take_back(outcome)
        self.assertEqual(self.read_notices(), [])

    def an_outage_is_posted_and_corrected(self):
        form = expect(self.open("content/notice"), "显示在首页上")
        page = self.post(form, **{**WATER, "outage_ends": "7:00"})
        self.post(expect(page, "结束要比开始晚"), outage_ends="16:00")
        notice, = self.read_notices()
        self.assertEqual(notice["title"], {"zh": "1月15日 8:00–16:00 1至5号楼停水",
                                           "en": "No water 15 Jan 8:00–16:00: buildings 1–5"})
        expect(self.open("content/notice"), "1至5号楼停水</a>")
        page = self.open_notice(notice)
        self.assertEqual(read_form(page, FORM)[1]["f.outage_place"], "1至5号楼")
        outcome = self.post(page, outage_day="1月16日", outage_ends="12:00", outage_place="1到5号楼")
        corrected, = self.read_notices()
        self.assertEqual((corrected["until"], corrected["title"]["en"], corrected["body"]["en"]),
                         ("2027-01-16", "No water 16 Jan 8:00–12:00: buildings 1–5",
                          notice["body"]["en"]))
        self.take_back(outcome)
        self.assertEqual(self.read_notices(), [notice])
        return notice["id"]

    def print_slip(self, control):
        before = len(self.kiosk.slips())
        self.kiosk.tap(control)
        wait_until(lambda: sum(slip.is_cut for slip in self.kiosk.slips()) > before, "the slip")
        return self.kiosk.slips()[-1]

    def test_notices(self):
        self.begin(stations.CENTRE)
        self.kiosk = self.own.start_kiosk()
        self.a_long_sentence_is_taken_and_its_days_are_checked()
        notice = self.an_outage_is_posted_and_corrected()

        self.kiosk.wait(lambda tree: "1月15日 8:00–16:00" in tree.text(), "the outage")
        self.assertIn("请提前储水", self.kiosk.tap("home.notices").text())
        self.assertTrue(self.print_slip("print." + notice).height_dots)
        self.sign_in(self.kiosk, self.own.badge, self.own.pin)
        self.kiosk.tap("staff.machine")
        self.assertEqual(len(self.print_slip("try.printer").qr_texts()), 1)

    def a_notice_for_all_stations_is_posted_at_once(self):
        self.post(self.open("content/notice"), shared="1",
                  **{**WATER, "outage_place": "北苑小区、建设新村3栋"})
        notice, = self.read_notices()
        self.assertEqual(notice.get("station", ""), "")
        self.assertIn(": 北苑小区, 建设新村 building 3", notice["title"]["en"])
        self.post(self.open_notice(notice), outage_day="1月16日")
        self.assertEqual([one["until"] for one in self.read_notices()], ["2027-01-16"])
        review = submit(self.client, self.open("content/notice"), "/retire/", {"do": "post"})
        self.assertNotIn("还是老样子", text(expect(review, "别的驿站也会变")))
        submit(self.client, review, 'data-part="publish"')
        self.assertEqual(self.read_notices(), [])

    def many_notices_leave_room_for_the_form(self):
        for number in range(8):
            self.post(self.open("content/notice"), title="消息%d" % number, until="1月20日")
        page = text(self.open("content/notice")).partition("current-notices")[2]
        shown, _, folded = page.partition(FORM)[0].partition("<details")
        self.assertEqual((shown.count("<li>"), folded.count("<li>")), (4, 4))

    def riders_see_that_two_notices_are_important(self, station):
        kiosk = self.stage.start_kiosk(hub=self.hub, station=station, content=self.hub.content,
                                       size=(1280, 800))
        for typed in WATER, {**WATER, "outage": "power", "outage_day": "明天"}:
            self.post(self.client.get("/counter/content/notice?station=" + station), **typed)
        home = kiosk.wait(lambda tree: "停电" in tree.text(), "the earlier outage")
        self.assertIn("停水", home.text())
        self.assertTrue(home.ids("amenity."))

    def a_closure_is_told_with_the_days_and_the_desks_hours(self):
        review = submit(self.client, self.open("ledger/closures/other"), 'value="closure.next"',
                        {"part": "closure.next", "f.first": "1月13日", "f.door": "shut"})
        submit(self.client, review, 'value="closure.publish"',
               {"part": "closure.publish", "f.sentence": "有事请打电话"})
        self.kiosk = self.own.start_kiosk()
        self.kiosk.wait(lambda tree: "不开门" in tree.text(), "the closure")
        self.assertIn("1月14日 周四 8:30 再开门", self.tap("menu.book").text())
        self.assertNotIn("不开门", self.tap(self.kiosk.tree().ids("day.")[-1]).text())
        self.kiosk.end_visit()
        self.tap("home.search", *("key." + letter for letter in "shuiguanloule"))
        self.assertRegex(self.tap("found.page.leak-at-home").text(), "(?s)请问服务台.*1月13日 周三 不开门")
        self.kiosk.end_visit()
        self.assertIn("in Chinese: 有事请打电话", self.tap("nav.lang", "home.notices").text())

    def test_two_stations_and_a_closure(self):
        self.begin(stations.CENTRE)
        rest_stop = stations.answer_wizard(self.client, stations.REST_STOP)
        self.a_notice_for_all_stations_is_posted_at_once()
        self.many_notices_leave_room_for_the_form()
        self.riders_see_that_two_notices_are_important(rest_stop)
        self.a_closure_is_told_with_the_days_and_the_desks_hours()


class Board(test_programmes.StationTest):
    post, read_notices, open_notice = Notices.post, Notices.read_notices, Notices.open_notice

    def setUp(self):
        super().setUp()
        self.begin(stations.CENTRE)

    def upload(self, **fields):
        token = read_form(self.open("content/notice"), FORM)[1]["token"]
        return text(self.client.submit(Form("/counter/picture", "POST", True), {
            "token": token, **fields, 'picture_file"; filename="a': make_png(600, 800)}))

    def test_a_notice_on_the_board_is_corrected_without_a_warning_or_a_new_date(self):
        self.post(self.open("content/notice"), title="收支公示", until="2027-01-13", board="1")
        self.stage.clocks.pass_s(5 * 86400)
        self.client.sign_in(self.own.manager)
        for typed in {"title": "四季度收支"}, {"until": "2027-01-20"}, {"title": "第四季度收支"}:
            page = self.post(self.open_notice(self.read_notices()[0]), **typed)
            self.assertNotIn("谁也看不到", text(page))
            notice, = self.read_notices()
            self.assertEqual(notice, {**notice, **typed, "from": "2027-01-12"})
        expect(self.post(self.open_notice(notice), until="2027-01-13", board=""), "谁也看不到")

    def test_a_poster_goes_on_the_board_too(self):
        self.hub.stop()
        self.hub.options, self.hub.public_url = ["--phones", "on"], "https://yizhan.example"
        self.hub.start()
        self.client.sign_in(self.own.manager)
        self.post(self.open("content/notice"), title="收支公示", until="2027-01-13", board="1",
                  poster="1", picture=self.upload())
        notice, = self.read_notices()
        self.assertTrue(notice["poster"] and notice["photo"])
        self.stage.clocks.pass_s(5 * 86400)
        phone, board = Client(self.hub.port), f"/S/{self.own.id}/board"
        expect(phone.get(board), "收支公示")
        page = expect(phone.get(f"{board}/{notice['id']}"), "在公开栏保留到")
        picture, = re.findall(r'<img class="poster"[^>]* src="([^"]*)"', text(page))
        self.assertEqual(phone.get(urljoin(board + "/", picture)).status, 200)

    def test_a_sheet_that_was_taken_down_is_kept_from_other_stations(self):
        self.stage.clocks.pass_s(5)
        managers = []
        for station in self.own.id, stations.answer_wizard(self.client, stations.REST_STOP):
            managers.append(Client(self.hub.port))
            managers[-1].sign_in(self.hub.ctl("staff", "add", "--id", "head-" + station, "--name",
                                              "何", "--role", "head", "--station", station))
        sheet = self.upload(picture_sheet="1")
        self.post(self.open("content/notice"), title="低保名单", until="2027-01-20", pictures=sheet)
        review = submit(self.client, self.open("content/notice"), "/retire/", {"do": "post"})
        submit(self.client, review, 'data-part="publish"')
        self.assertEqual([one.get("/counter/picture/" + sheet).status
                          for one in (self.client, *managers)], [200, 200, 404])


if __name__ == "__main__":
    ending.main()
