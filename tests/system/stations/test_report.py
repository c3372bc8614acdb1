"""Each countable act is done once at a wizard-made station, by each way in, and every row of the
report must show the number of acts: on the page, in Excel and on paper.

The comparison is also made with nothing done, and while a kiosk is silent or retired. The page of
use must give each way in its share of the requests and bookings.
"""

import collections
import datetime
import fnmatch
import html
import pathlib
import re

import ending
import stations
from hub.web.test_intake import send
from plain_client import Client
from system.privacy import wizard_station
from system.recount import printed
from system.stations.test_programmes import StationTest
from system.upgrade.updating import Manager
from system.upgrade.users import call_api, expect, submit, text

DASH, MONTH = "—", "2027-01"
# The report's rows that show a dash instead of 0 at a new station. A count is 0 only where
# something could have been recorded, and a rate needs a denominator.
PEOPLE = ("家庭户", "居民", "60 岁及以上", "困难群众", "上门探访")
UNKNOWN = (*PEOPLE, "按时办好率", "满意率", "发放宣传资料", "来访人次", "志愿服务时长")
SERVICES = ("骑手签到", "参加人次", "受理事项", "借用物品", "领取物资")
# The ways to file a request or booking, in the order in which the usage page lists their shares.
WAYS = ("kiosk", "phone", "desk")
UNITS = {"人", "户", "件", "份", "场", "人次", "小时", "%"}
CONTACT = " 13800376021 contact.agree submit"
# At the test's time, check-in for this session is open.
HAIRCUT = {"days": "tue", "hours": "10:30-12:00", "where": "大厅"}
MISSING = r"1号机从1月12日10:\d\d起没连上.*1月12日至1月14日"


def plain(markup):
    return html.unescape(re.sub(r"<[^>]*>", "", markup)).strip()


def read_tables(page):
    """Returns each table of the report as its rows of texts."""
    return [[[plain(cell) for cell in re.findall(r"<t[hd]\b[^>]*>(.*?)</t[hd]>", row)]
             for row in re.findall(r"<tr>(.*?)</tr>", card)]
            for card in re.findall(r'class="card report".*?</table>', text(page), re.S)]


def read_numbers(rows, column=0):
    """Returns the numbers of one column by the rows' names. A row has a unit before its numbers."""
    found = {}
    for row in rows:
        at = next((i for i, cell in enumerate(row) if cell in UNITS), None)
        if at:
            found[row[at - 1]] = row[at + 1 + column].rstrip("%*").removesuffix(".0")
    return found


def show(cell):
    if isinstance(cell, str):
        return cell
    return DASH if cell.n is None else "%g" % float(cell.n)


class Report(StationTest):
    def begin(self, answers):
        self.own, self.kiosk = wizard_station.start(self.stage, answers)
        self.hub, self.acts, self.known = self.own.hub, collections.Counter(), {}
        self.ways = collections.Counter()
        self.sign_in_again()

    def sign_in_again(self):
        self.manager = Manager(self.hub, (self.own.badge, self.own.pin), self.own.id)
        self.client = self.manager.client

    # ---- the comparison ----

    def expect(self, name):
        if name == "服务人次":
            return str(sum(self.acts[part] for part in SERVICES))
        if name in UNKNOWN and not self.acts[name]:
            return self.known.get(name, DASH)
        return str(self.acts[name])

    def compare(self, numbers, where):
        self.assertGreater(len(numbers), 5, where)
        self.assertEqual(numbers, {name: self.expect(name) for name in numbers}, where)

    def download(self, client, ending_):
        path = pathlib.Path(self.stage.folder, "report." + ending_)
        path.write_bytes(client.get(f"/counter/figures.{ending_}?period={MONTH}").body)
        return path

    def check_page(self, where):
        page = self.client.get("/counter/figures?period=" + MONTH)
        table, = read_tables(page)
        self.compare(read_numbers(table), where)
        card = re.search(r'id="services".*?</dl>', text(page), re.S)[0]
        self.compare({"服务人次": re.search(r'class="number">(.*?)<', card)[1],
                      **dict(re.findall(r"<dt>(.*?)</dt><dd>(.*?)</dd>", card))}, where)
        return read_numbers(table), plain(text(page))

    def check_everything(self, missing=None):
        """Compares the report's page, its Excel file and its PDF with the expected counts.
        `missing` is a pattern for what each must say about a kiosk that has not synced."""
        numbers, page = self.check_page("the page")
        book = self.download(self.client, "xlsx")
        sheets = [[list(map(show, row)) for row in printed.xlsx_rows(book, n)] for n in range(1, 5)]
        self.assertEqual(read_numbers(sheets[0]), numbers)
        services, = (rows for rows in sheets if rows and rows[0][0] == "服务人次")
        self.compare(read_numbers(services), "the sheet of services")
        lines = printed.pdf_lines(self.download(self.client, "pdf"))
        for name, number in numbers.items():
            found = next(filter(None, (re.match(rf"\s*(?:\d\d\s+)?{name}\s+\S+\s+([\d.]+|—)", line)
                                       for line in lines)))
            self.assertEqual(found[1].removesuffix(".0"), number, name + " on paper")
        for words in page, str(sheets[0]), "".join(lines):
            words = re.sub(r"\s", "", words)
            if missing:
                self.assertRegex(words, missing)
            else:
                self.assertNotIn("没连上", words)

    def check_shares(self, where):
        page = text(self.client.get("/counter/figures/use?period=" + MONTH))
        total = self.ways.total()
        self.assertEqual(re.findall(r"<b>(\d+) 件（(\d+)%）", page),
                         [(str(self.ways[way]), str(int(100 * self.ways[way] / total + 0.5)))
                          for way in WAYS if total], where)

    def did(self, act, *names, n=1, way=None):
        """Adds `n` to the expected count of each report row in `names`, and checks the pages. `act`
        describes the action for error messages. `way`, one of WAYS, is given for a request or a
        booking, which counts towards that way's share on the usage page."""
        self.acts.update(dict.fromkeys(names, n))
        self.ways.update([way] if way else [])
        self.check_page(act)
        self.check_shares(act)

    # ---- the ways in ----

    def touch(self, way):
        """Performs the space-separated steps in `way`. A word of digits is typed on the keypad, and
        any other word is a glob pattern for the id of a control to tap. A control whose pattern
        ends in ? may be missing."""
        tree = self.kiosk.settled()
        for word in way.split():
            for step in ["key." + digit for digit in word] if word.isdigit() else [word]:
                for _ in range(8):
                    ids = fnmatch.filter(tree.ids(""), step.rstrip("?"))
                    if ids or step.endswith("?"):
                        break
                    self.assertTrue(tree.has("nav.on") or tree.has("nav.next"), f"{step}\n{tree}")
                    tree = self.kiosk.tap("nav.on" if tree.has("nav.on") else "nav.next")
                tree = self.kiosk.tap(ids[0]) if ids or not step.endswith("?") else tree

    def at_kiosk(self, way):
        self.touch(way)
        self.kiosk.wait_handed_over()
        self.touch("nav.end?")

    def as_staff_at_kiosk(self, way):
        self.sign_in(self.kiosk, self.own.badge, self.own.pin)
        self.at_kiosk("staff.ledgers " + way)

    def send_from_phone(self, path, typed):
        phone = Client(self.hub.port)
        # Redirects are not followed, because they lead to the hub's public address.
        phone.follow = lambda page: page
        sent = submit(phone, phone.get(path), 'name="nonce"', {**typed, "f.consent": "1"}, path)
        self.assertEqual(sent.status, 303, plain(text(sent)))

    def follow(self, page, part):
        return self.client.get(next(link for link in page.links if part in link))

    def last_ticket(self):
        return self.hub.rows("SELECT ticket FROM request ORDER BY op")[-1]["ticket"]

    def request_by_each_way(self):
        self.at_kiosk("menu.report item.*property place.*estate-1 place.3 place.2 field.what.light"
                      " form.next" + CONTACT)
        self.did("a report at the kiosk", "受理事项", "上报隐患和问题", way="kiosk")
        report = self.last_ticket()
        self.send_from_phone(f"/R/{self.own.id}/message", {"f.a.words": "想问一下"})
        self.did("a message from a phone", "受理事项", way="phone")
        key = re.search(r"yzk_\S+", self.hub.ctl("api", "add", "--name", "city", "--station",
                                                 self.own.id, "--rights", "read,file"))[0]
        for _ in range(2):
            call_api(self.hub, key, "/requests", {"station": self.own.id, "kind": "message",
                                                  "answers": {"words": "转办"}}, once="same")
        self.did("a request that another system has sent twice", "受理事项")
        send(self.client, self.open("new"), {"what": "门锁坏了", "f.a.topic": "other",
                                             "f.a.how-urgent": "usual"})
        self.did("a note at the desk", "受理事项", way="desk")

        page = submit(self.client, self.open("matter/" + report), 'value="take"')
        page = submit(self.client, self.open(f"matter/{report}/done"), "确认办好了", {"note": "换了灯"})
        self.known["按时办好率"] = "100"
        self.did("completing the report", "办好的事", "已处理好")
        submit(self.client, page, 'value="confirm"', {"move": "confirm", "rating": "5"})
        self.known["满意率"] = "100"
        self.did("its rating")

    def lend_by_each_way(self, item, group):
        self.at_kiosk(f"menu.lend item.*{item} submit")
        self.did("a loan at the kiosk", "借用物品")
        submit(self.client, self.follow(self.open("shelf"), "group=" + group), 'class="line lend"',
               {"move": "lend"})
        self.did("a loan at the desk", "借用物品")

    def hand_out_by_each_way(self):
        """Hands out heat packs at the kiosk and at the desk. A visitor gets two packs, which count
        as one portion and one service."""
        self.start("supplies.heat-packs")
        self.kiosk.wait_revision()
        self.at_kiosk("menu.supplies item.*heat-packs? submit 13800376022 contact.agree? submit?")
        self.did("heat packs at the kiosk", "领取物资", "发放物资")
        submit(self.client, self.follow(self.open("shelf"), "group=heat"), 'value="give"',
               {"move": "give", "phone": "13800376023"})
        self.did("heat packs at the desk", "领取物资", "发放物资")

    def enter(self, figure, name):
        save, path = 'data-part="supplement.save"', f"ledger/supplement/new/{self.own.id}-{figure}"
        submit(self.client, self.open(path), save,
               {"f.day": "2027-01-12", "f.amount": "7", "f.source": "1", "part": "supplement.save"})
        self.did("a manual entry", name, n=7)

    def attend_by_each_way(self):
        self.start("services.haircut", {"f.services.haircut." + k: v for k, v in HAIRCUT.items()})
        self.kiosk.wait_revision()
        self.touch("menu.services item.*haircut session.*haircut* session.book" + CONTACT)
        slip = self.kiosk.wait_handed_over().of_role("qr")[0].value
        self.kiosk.end_visit()
        self.did("a booking, which is no attendance yet", way="kiosk")
        self.kiosk.scan_until(slip, lambda tree: tree.screen != "home")
        self.at_kiosk("*check_in?")
        self.did("its check-in at the kiosk", "活动场次", "参加人次")
        session = self.hub.report("booking")[0]["session"]
        path = f"/S/{self.own.id}/activities/{session}"
        turns = Client(self.hub.port).get(path).forms[0].fields["f.turn"]
        self.send_from_phone(path, {"f.seats": "1", "f.turn": turns[-1], "phone": "13800376024"})
        self.did("a booking from a phone", way="phone")
        submit(self.client, self.follow(self.open("participants/" + session), "/new/book/"),
               'name="f.seats"', {"f.seats": "1", "f.turn": turns[-2], "f.consent": "1"})
        self.did("a booking at the desk", way="desk")
        for _ in range(2):
            submit(self.client, self.open("participants/" + session), 'value="check_in"')
            self.did("a check-in at the desk", "参加人次")
        submit(self.client, self.open("participants/" + session), 'action="/counter/there"')
        self.did("a guest without a booking at the desk", "参加人次", way="desk")

    def add_resident(self):
        submit(self.client, self.open(f"ledger/people/new/{self.own.id}-estate-1/3"), "f.unit",
               {"f.name": "李德福", "f.unit": "1", "f.room": "201", "part": "people.save"})

    def enter_a_resident(self):
        self.assertNotRegex(text(self.open("figures")), "ledger/(figures/[^/]*\"|map|portrait)")
        self.assertNotIn("群体画像", text(self.open("ledger/reports")))
        self.add_resident()
        self.known.update(dict.fromkeys(PEOPLE, "0"))
        self.did("the first resident", "家庭户", "居民")
        expect(self.client.get(re.search(r'href="(/counter/ledger/figures/[\w-]+)"',
                                         text(self.open("figures")))[1]), "群体画像")

    def visit_by_each_way(self):
        person = self.hub.rows("SELECT id FROM resident")[0]["id"]
        for result, names in ("seen", ["上门探访"]), ("phoned", []):
            submit(self.client, self.open("ledger/care/enter/" + person), 'value="result.seen"',
                   {"part": "result." + result, "f.consent.yes": "1"})
            self.did("a visit's result at the desk: " + result, *names)
        self.as_staff_at_kiosk("ledger.care due.1 result.seen")
        self.did("a visit noted at the kiosk", "上门探访")

    def volunteer_by_each_way(self):
        """Records volunteers' hours at the desk and at the kiosk. That is possible only once the
        station has a volunteer team, and until then the report shows the hours as unknown."""
        self.start("teams.nursing-group")
        self.kiosk.wait_revision()
        self.known["志愿服务时长"] = "0"
        page = submit(self.client, self.open("ledger/volunteers/name"), 'value="volunteer.save"',
                      {"f.name": "陈晓", "part": "volunteer.save"})
        self.did("a volunteer, who has no hours yet")
        submit(self.client, self.follow(page, "/add"), 'value="hours.save"',
               {"f.what": self.own.id + "-team-service", "f.day": "2027-01-11", "f.minutes": "120",
                "part": "hours.save"})
        self.did("hours noted at the desk", "志愿服务时长", n=2)
        self.as_staff_at_kiosk("volunteers volunteer.1 volunteer.hours what.* day.2027-01-12"
                               " minutes.180 hours.save")
        self.did("hours noted at the kiosk", "志愿服务时长", n=3)

    def fall_silent(self, way, *names):
        """The kiosk records one more action while the hub is stopped, and is then off for two
        days."""
        self.hub.stop()
        self.touch(way + " nav.end?")
        self.kiosk.stop()
        self.stage.clocks.pass_s(2 * 86400)
        self.hub.start()
        self.sign_in_again()
        self.known["按时办好率"] = self.count_rate()
        self.check_everything(MISSING)
        self.assertNotIn("没连上", text(self.client.get("/counter/figures?period=2026-12")))
        self.kiosk.start().wait_handed_over()
        self.acts.update(names)
        self.check_everything()

    def count_rate(self):
        """Returns the expected percentage of requests completed on time. One request was, and each
        open one that has fallen due since counts as late."""
        now = self.stage.clocks.now().isoformat()
        late = sum(row["state"] in ("filed", "taken") and row["due_at"] < now
                   for row in self.hub.report("request"))
        return "%g" % round(100 / (1 + late), 1)

    # ---- the stations ----

    def test_centre(self):
        self.begin(stations.CENTRE)
        self.assertEqual(len(self.hub.rows("SELECT id FROM content WHERE kind = 'report'")), 1)
        self.check_everything()
        self.assertIn("没有记录但有人签到的", self.check_page("the page")[1])
        self.request_by_each_way()
        self.lend_by_each_way("umbrellas", "umbr")
        self.hand_out_by_each_way()
        self.attend_by_each_way()
        self.enter("leaflets", "发放宣传资料")
        self.enter("visitors", "来访人次")
        self.enter_a_resident()
        self.visit_by_each_way()
        self.volunteer_by_each_way()
        self.check_everything()
        self.fall_silent("menu.lend item.*umbrellas submit", "借用物品")

    def test_rest_stop(self):
        self.begin(stations.REST_STOP)
        self.check_everything()
        self.at_kiosk("*.present")
        self.did("a check-in", "骑手签到")
        self.request_by_each_way()
        self.lend_by_each_way("raincoats", "coat")
        self.hand_out_by_each_way()
        self.enter("visitors", "来访人次")
        self.check_everything()
        self.fall_silent("*.present", "骑手签到")

    def test_a_director_reads_one_report_of_three_stations(self):
        self.begin(stations.CENTRE)
        send(self.client, self.open("new"), {"what": "门锁坏了", "f.a.topic": "other",
                                             "f.a.how-urgent": "usual"})
        self.add_resident()
        for answers in stations.POINT, stations.REST_STOP:
            self.hub.enrol(stations.answer_wizard(self.client, answers))
        director = Client(self.hub.port)
        page = director.sign_in(self.hub.ctl("staff", "add", "--id", "ma", "--name", "马主任",
                                             "--role", "viewer", "--all-stations"))
        shared, own = sorted(read_tables(page), key=len, reverse=True)
        self.assertCountEqual(shared[0][3:], ["合计", "北区社区驿站", "河西服务点"])
        self.assertEqual(own[0][2:], ["桥头驿站"])
        centre = read_numbers(shared, shared[0].index("北区社区驿站") - 3)
        total = read_numbers(shared)
        # One of the stations has no register of residents, so the total of households for all
        # stations is unknown, and shown as a dash.
        self.assertEqual([(one["受理事项"], one["家庭户"]) for one in (centre, total)],
                         [("1", "1"), ("1", DASH)])
        book = pathlib.Path(self.stage.folder, "street.xlsx")
        book.write_bytes(director.get(next(link for link in page.links if ".xlsx" in link)).body)
        self.assertIn(total, [read_numbers([list(map(show, row)) for row in
                                            printed.xlsx_rows(book, n)]) for n in (1, 2)])
        # The report's period is chosen by links. A drop-down could show a different period from the
        # one that the figures are for.
        self.assertNotIn("<select", text(page))
        december = director.get(next(link for link in page.links if "period=2026-12" in link
                                     and "2026-12-" not in link))
        self.assertEqual({number for table in read_tables(december)
                          for number in read_numbers(table).values()}, {DASH})

    def test_a_retired_kiosk_still_lacks_its_silent_days(self):
        self.begin(stations.REST_STOP)
        self.kiosk.stop()
        self.stage.clocks.pass_s(2 * 86400)
        # This kiosk is retired while it is in contact with the hub, so none of its data is missing.
        other = self.own.start_kiosk()
        for number in 1, 2:
            self.hub.ctl("retire", f"{self.own.id}-{number}")
        other.stop()
        self.stage.clocks.pass_s(20 * 86400)
        self.sign_in_again()
        self.check_everything(MISSING)
        for period, kiosks in ("2026-12", ""), (MONTH, "1"), ("2027-02", ""), ("2027-q1", "1"):
            page = self.client.get("/counter/figures?period=" + period)
            self.assertEqual(set(re.findall(r"(\d)\s号机从", text(page))), set(kiosks), period)

    def test_an_older_release_kept_0_households(self):
        self.own = stations.start(self.stage, stations.CENTRE)
        last_day = (datetime.date(2026, 12, 31) - datetime.date(1970, 1, 1)).days
        self.own.hub.execute("INSERT INTO census(station, day, figure, grid, n)"
                             " VALUES(?, ?, ?, '', 0)",
                             self.own.id, last_day, self.own.id + "-households")
        table, = read_tables(self.own.client.get("/counter/figures?period=2026-12"))
        self.assertEqual(read_numbers(table)["家庭户"], DASH)

    def test_the_report_is_edited_from_its_page(self):
        self.begin(stations.REST_STOP)
        form = self.follow(self.open("figures"), "/content/report/edit/")
        self.manager.publish(submit(self.client, form, 'id="editor"',
                                    {"f.name": "桥头月报", "do": "publish"}))
        expect(self.open("figures"), "<h2>桥头月报")

    def test_a_warning_about_backups_is_no_all_clear(self):
        self.begin(stations.CENTRE)
        card = re.search(r'id="health".*?</section>', text(self.client.get("/counter")), re.S)[0]
        self.assertIn("备份", card)
        self.assertNotIn("没有查到故障", card)


if __name__ == "__main__":
    ending.main()
