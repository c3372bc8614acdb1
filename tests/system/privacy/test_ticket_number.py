"""A reader of the privacy walk: a member who knows a ticket's number.

Residents use every form of a wizard-made station. The member collects all that staff pages,
exports, the API, the group chat and the desk's printer show of their tickets, and then tries every
move with it, at a kiosk and on a phone. None may count as the resident's.

With YIZHAN_SHOTS=DIR some screens leave their pictures there.
"""

import dataclasses
import fnmatch
import glob
import os
import re
import urllib.parse
import urllib.request

import database
import ending
import ledger_forms
import stations
from messaging_server import MessagingServer
from plain_client import Client
from printer import Printer
from stage import wait_until
from system.stations.test_programmes import StationTest

HOLDERS_MOVES = ("withdraw", "confirm", "reopen", "rate", "add_words", "cancel", "rebook", "accept",
                 "check_in", "entrust", "rename")
BASE32 = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
TOKEN = r"[0-9A-Z]{10}\.[0-9A-Z]{114}"
CODE = r"(?<![\d-])(\d\d ?\d\d ?\d\d ?\d\d)(?![\d-])"
# At the test's time, check-in for this session is open.
HAIRCUT = {"days": "tue", "hours": "10:30-12:00", "where": "大厅"}
SCHOOL = {"days": "school-day", "hours": "16:30-18:00", "where": "东屋"}
REPAIR = ("menu.services item.*home-repair item.go field.what.tap form.next place.*estate-1 place.3"
          " place.2 201 form.next %s contact.agree submit")


@dataclasses.dataclass
class Slip:
    """The secrets of a slip, which only the resident has. `link` is NUMBER.TOKEN."""

    link: str
    code: str
    phone: str = ""

    @property
    def number(self):
        return self.link[:10]


def read_code(text):
    found = re.search(r"查询码\D{0,80}?" + CODE, text, re.DOTALL)
    return found and found[1].replace(" ", "")


def derive_code(number):
    """Returns the short code that release 0.8 printed on a slip, which is derived from the ticket
    number alone."""
    return "%08d" % (sum(BASE32.index(c) << 5 * (5 - i) for i, c in enumerate(number[3:9])) % 10**8)


class TicketNumberTest(StationTest):
    wakes = True

    # ---- the station ----

    def open_station(self, answers):
        self.begin(answers)
        self.hub.stop()
        self.hub.options, self.hub.public_url = ["--phones", "on"], "https://yizhan.example"
        self.hub.start()
        self.client.sign_in(self.own.manager)
        self.phone, self.phones = Client(self.hub.port), iter(range(13800370001, 13800379999))
        self.chat = self.enterContext(MessagingServer(now=self.stage.clocks.now)).add("wecom")
        self.hub.ctl("channel", "add", "--id", "chat", "--kind", "wecom", "--url", self.chat.url)
        self.api_key = re.search(r"yz\w*_\S+", self.hub.ctl(
            "api", "add", "--name", "平台", "--station", self.own.id, "--rights", "read"))[0]

    def add_desk_printer(self):
        self.desk = self.enterContext(Printer())
        folder = self.own.export()
        path, = glob.glob(f"{folder}/{self.own.id}/station.yaml")
        with open(path, "a", encoding="utf-8") as file:
            file.write("  desk_printer: {uri: '%s'}\n" % self.desk.uri)
        self.hub.ctl("load", folder)

    def hire_officer(self):
        said = self.hub.ctl("staff", "add", "--id", "chen", "--name", "陈网格", "--role", "officer",
                            "--station", self.own.id)
        self.badge, self.officer = self.badge_of(said), Client(self.hub.port)
        self.officer.sign_in(said)

    def finish(self, slip):
        for move in ("take", "done"):
            self.hub.ctl("request", slip.number, move, "--by", "chen", "--note", "办好了")

    def go(self, way):
        """Performs the space-separated steps in `way`. A word of digits is typed on the keypad. Any
        other word is a glob pattern for the id of a control, which is tapped on whichever page it
        is."""
        tree = self.kiosk.settled()
        for word in way.split():
            for step in ["key." + digit for digit in word] if word.isdigit() else [word]:
                for _ in range(5):
                    ids = fnmatch.filter(tree.ids(""), step)
                    self.assertTrue(ids or tree.has("nav.next"), f"{step}\n{tree}")
                    tree = self.kiosk.tap(ids[0] if ids else "nav.next")
                    if ids:
                        break
                self.assertTrue(ids, step)
        return tree

    def shoot(self, name):
        if "YIZHAN_SHOTS" in os.environ:
            self.kiosk.screenshot(f"{os.environ['YIZHAN_SHOTS']}/{name}.png")

    def read_kiosk(self, sql):
        return database.rows(os.path.join(self.kiosk.data, "kiosk.db"), sql, ())

    def go_home(self):
        screen = self.kiosk.settled().screen
        if screen == "idle":
            self.kiosk.tap("idle.end")
        elif screen != "home":
            self.kiosk.end_visit()

    # ---- the residents ----

    def make_at_kiosk(self, way):
        self.go_home()
        tree = self.go(way)
        self.assertEqual(tree.screen, "result", str(tree))
        self.shoot("result-" + self.kiosk.name)
        return Slip(re.search(TOKEN, tree.of_role("qr")[0].value)[0], read_code(tree.text()))

    def send_form(self, path):
        """Submits the phone form at `path` with the first option for each question, and returns the
        new Slip. Returns None if that does not complete the form."""
        forms = [form for form in self.phone.get(path).forms if "f.consent" in form.fields]
        if not forms:
            return None
        form, values = forms[0], {"phone": next(self.phones), "f.name": "王", "f.consent": 1}
        has_places = any(any(offered) for name, offered in form.fields.items() if ".at" in name)
        for name, offered in form.fields.items():
            if re.fullmatch(r"f\.(a\.[\w-]+(\.at)?|reader\..*)", name):
                values[name] = next(filter(None, offered), "12")
            elif name.endswith(".building") or (name in form.typed and not has_places):
                values.setdefault(name, 1)
        sent = self.phone.send("POST", path, urllib.parse.urlencode({**form.shown, **values}))
        if sent.status != 303:
            return None
        link = re.search(TOKEN, sent.location)[0]
        page = self.phone.get(f"/T/{link}?new=1").body.decode()
        return Slip(link, read_code(re.sub("<[^>]*>", " ", page)))

    def use_every_form(self):
        """Submits each phone form twice, and has staff finish one of the two requests. Returns all
        the slips."""
        index = self.phone.get("/R/" + self.own.id).body.decode()
        paths = sorted(set(re.findall(f"/R/{self.own.id}/[\\w-]+", index)))
        done = list(filter(None, map(self.send_form, paths)))
        for slip in done:
            self.finish(slip)
        opened = list(filter(None, map(self.send_form, paths)))
        self.assertGreater(min(len(done), len(opened)), len(paths) / 2, paths)
        return opened + done

    # ---- the member ----

    def read_all(self, slips):
        """Collects everything about these tickets that staff can see without reprinting a slip:
        pages, exports, API responses and chat messages."""
        paths = {"/counter", "/counter/guests", "/counter/requests"}
        for slip in slips:
            paths |= {f"/counter/matter/{slip.number}", f"/counter/new/booked/{slip.number}"}
        pages = [self.officer.get(path) for path in sorted(paths)]
        exports = {link for page in pages for link in page.links if re.search("csv|export", link)}
        texts = [page.body.decode(errors="replace")
                 for page in pages + [self.officer.get(link) for link in exports]]
        for slip in slips:
            call = urllib.request.Request(f"{self.hub.url}/api/v1/requests",
                                          headers={"Authorization": "Bearer " + self.api_key})
            if self.hub.report("request", ticket=slip.number):
                call.full_url += "/" + slip.number
            with urllib.request.urlopen(call) as answer:
                texts.append(answer.read().decode())
        # Time passes, because the hub collects its group chat messages and sends them in batches.
        self.stage.clocks.pass_s(6 * 60)
        texts += [str(message) for message in self.chat.wait_for(1)]
        texts += map(str, self.hub.rows("SELECT body, data FROM op"))
        return "\n".join(texts)

    def assert_unread(self, slips, text):
        digits = {one.replace(" ", "") for one in re.findall(CODE, text)}
        for slip in slips:
            with self.subTest(number=slip.number):
                self.assertRegex(slip.code or "", r"^\d{8}$", "the result shows no short code")
                self.assertNotEqual(slip.code, derive_code(slip.number))
                self.assertNotIn(slip.code, digits)
                self.assertNotIn(slip.link, text)

    def present(self, key):
        """Looks a ticket up at the kiosk. `key` is a QR code's text, which is scanned, or a ticket
        number or short code, which is typed."""
        self.go_home()
        if "/T/" in key:
            return self.kiosk.scan_until(key, lambda tree: tree.screen == "ticket")
        self.go("menu.tickets tickets.number")
        # The key is typed in two parts, because the kiosk would take a longer burst of keystrokes
        # for a scan.
        self.kiosk.type(key[:4])
        self.kiosk.type(key[4:])
        return self.kiosk.tap("tickets.go")

    def press_everything(self, key):
        """Opens the ticket's page with `key` and presses each of its buttons in turn, followed by
        any button that confirms the action."""
        pressed = set()
        for _ in range(12):
            tree = self.present(key)
            ids = [node.id for node in tree.nodes
                   if node.enabled and node.role in ("button", "item") and node.id not in pressed
                   and not re.match(r"$|nav\.|bar\.|ticket\.done", node.id)]
            if tree.screen != "ticket" or not ids:
                return
            pressed.add(ids[0])
            tree = self.kiosk.tap(ids[0])
            for send in ("submit", "ticket.confirm", "ticket.rate"):
                if any(node.id == send and node.enabled for node in tree.nodes):
                    tree = self.kiosk.tap(send)

    def try_on_phone(self, number):
        for move in HOLDERS_MOVES:
            self.phone.send("POST", "/T/" + number, urllib.parse.urlencode(
                {"move": move, "rating": 5, "why": 1, "words": "好", "once": "0" * 32}))

    def list_moves(self):
        self.kiosk.wait_handed_over()
        return [(row["kind"], row["ticket"]) for row in self.hub.rows(
            "SELECT kind, ticket FROM op WHERE code <> 'refused' ORDER BY n")
            if row["kind"] in HOLDERS_MOVES]

    def read_history(self, slip):
        self.kiosk.wait_handed_over()
        page = self.officer.get("/counter/matter/" + slip.number).body.decode()
        return re.sub("<[^>]*>", "", re.search('<ol class="timeline".*?</li>', page, re.DOTALL)[0])

    def reprint(self, slip):
        page = self.officer.get("/counter/slip/" + slip.number)
        return read_code(page.body.decode()), page

    def open_as_staff(self, slip):
        self.go_home()
        self.sign_in(self.kiosk, *self.badge)
        self.go(f"staff.lost {slip.phone[-4:]}")
        self.kiosk.wait(lambda tree: tree.ids("other.") == ["other.1"], "her ticket")
        self.go("other.1")

    # ---- the tests ----

    def try_every_form(self, answers):
        self.open_station(answers)
        self.hire_officer()
        self.kiosk = self.own.start_kiosk()
        slips = self.use_every_form()
        self.assert_unread(slips, self.read_all(slips))
        for slip in slips:
            self.try_on_phone(slip.number)
            self.press_everything(slip.number)
            self.press_everything(derive_code(slip.number))
        self.assertEqual(self.list_moves(), [])

    def test_every_form_of_a_centre(self):
        self.try_every_form(stations.CENTRE)

    def test_every_form_of_a_rest_stop(self):
        self.try_every_form(stations.REST_STOP)

    def test_every_form_of_a_service_point(self):
        self.try_every_form(stations.POINT)

    def open_centre(self):
        self.open_station(stations.CENTRE)
        self.start("services.home-repair", {"f.services.home-repair.days.3": "1"})
        for name, facts in (("haircut", HAIRCUT), ("half-past-four", SCHOOL)):
            self.start("services." + name, {"f.homes.resident": "1", **{
                f"f.services.{name}.{key}": value for key, value in facts.items()}})
        self.hire_officer()

    def file_repair(self):
        phone = str(next(self.phones))
        return dataclasses.replace(self.make_at_kiosk(REPAIR % phone), phone=phone)

    def book_course(self):
        self.go_home()
        self.go("menu.*half-past-four* item.go course.3 party.1")
        for name, then in (("LELE", "children.next field.name"), ("WANGLAN", "name.done")):
            self.kiosk.type(name)
            self.go(then)
        tree = self.go(f"field.phone {next(self.phones)} contact.agree submit")
        return Slip(re.search(TOKEN, tree.of_role("qr")[0].value)[0], read_code(tree.text()))

    def test_the_slips_of_a_kiosk(self):
        self.open_centre()
        self.add_desk_printer()
        self.kiosk = self.own.start_kiosk()
        opened, done = self.file_repair(), self.file_repair()
        haircut = self.make_at_kiosk("menu.*haircut* session.*haircut* session.book"
                                     f" {next(self.phones)} contact.agree submit")
        course = self.book_course()
        slips = [opened, done, haircut, course]
        self.kiosk.wait_handed_over()
        self.finish(done)
        wait_until(lambda: len(self.desk.slips) >= 2, "the order slips")
        orders = [text for slip in self.desk.slips for text in slip.qr_texts()]
        self.assertTrue(orders)
        self.assert_unread(slips, self.read_all(slips) + "\n".join(orders))
        dates = [row["ticket"] for row in self.hub.report("booking")]
        numbers = [opened.number, done.number, *dates[:3]]
        for key in orders + numbers + [derive_code(slip.number) for slip in slips]:
            self.press_everything(key)
        self.hub.stop()
        self.kiosk.wait(lambda tree: tree.link["state"] == "offline", "the kiosk to be offline")
        for key in orders + numbers:
            self.press_everything(key)
        self.present(done.number)
        self.shoot("bare-request")
        self.present(haircut.number)
        self.shoot("bare-booking")
        kinds = {row["kind"] for row in self.read_kiosk("SELECT kind FROM op")}
        self.assertEqual(kinds & set(HOLDERS_MOVES), set())

        # The short codes on the residents' own slips do allow changes, also while the kiosk is
        # offline.
        self.present(opened.code)
        self.go("ticket.withdraw submit")
        self.present(course.code)
        self.go("ticket.dates dates.cancel submit")
        # The kiosk is stopped, because it would otherwise wait a while before it tries the hub
        # again.
        self.kiosk.stop()
        self.hub.start()
        self.kiosk.start()
        self.assertEqual(self.list_moves(),
                         [("withdraw", opened.number)] + [("cancel", one) for one in dates[1:]])

        # A second kiosk does not know the short code, and looks it up at the hub. This kiosk has no
        # printer.
        self.kiosk = self.own.start_kiosk(printer="none:")
        self.present(done.code)
        self.go("rating.5 ticket.confirm")
        self.assertRegex(self.read_history(done), r"^\s*居民(?!.*工作人员给的)")
        self.assertRegex(self.file_repair().code, r"^\d{8}$")

    def test_what_a_member_does_is_marked(self):
        self.open_centre()
        self.kiosk = self.own.start_kiosk()
        signed, reprinted, lost = (self.file_repair() for _ in range(3))
        self.kiosk.wait_handed_over()
        for slip in signed, reprinted:
            self.finish(slip)

        self.open_as_staff(signed)
        self.go("rating.5 ticket.confirm")
        self.assertIn("陈网格", self.read_history(signed))
        self.assertEqual(self.hub.rows("SELECT is_confirmation_noted AS a, is_rating_noted AS b"
                                       " FROM request WHERE ticket = ?", signed.number),
                         [{"a": 1, "b": 1}])

        code, _ = self.reprint(reprinted)
        self.assertNotEqual(code, reprinted.code)
        self.present(code)
        self.go("rating.5 ticket.confirm")
        self.assertIn("工作人员给的", self.read_history(reprinted))
        self.assertEqual(self.hub.rows("SELECT rating, rating_by_staff FROM report_request"
                                       " WHERE ticket = ?", reprinted.number),
                         [{"rating": 5, "rating_by_staff": 1}])
        self.void_a_lost_slip(lost)

    def read_password(self, link):
        page = self.phone.get("/T/" + link)
        found = re.search(r"来的人会说\W*(\w+ \w+)", re.sub("<[^>]*>", "|", page.body.decode()))
        return page.status, found and found[1]

    def void_a_lost_slip(self, lost):
        self.hub.ctl("request", lost.number, "take", "--by", "chen")
        tomorrow = (int(self.stage.clocks.now().timestamp()) + 8 * 3600) // 86400 + 1
        self.officer.fill(self.officer.get(f"/counter/matter/{lost.number}/agree"), "day",
                          move="agree", day=str(tomorrow), time="1")
        _, password = self.read_password(lost.link)
        first, page = self.reprint(lost)
        asked = self.officer.get(next(link for link in page.links if "corrections/slip" in link))
        second = read_code(ledger_forms.fill(self.officer, asked, "slip.void", {}).body.decode())
        self.assertIn("作废", self.read_history(lost))
        self.assertEqual(self.read_password(lost.link)[0], 403)
        for key in lost.code, first, "HTTPS://YIZHAN.INVALID/T/" + lost.link:
            wait_until(lambda key=key: not self.present(key).has("ticket.withdraw"), "its end")
        self.shoot("void")
        own = self.read_kiosk("SELECT number FROM ticket WHERE voided_at <> 0")
        self.assertEqual(own, [{"number": lost.number}], "offline, the kiosk would still accept it")
        self.assertIn("ticket.withdraw", self.present(second).ids())
        self.go("print.again")
        link = re.search(TOKEN, self.kiosk.slips()[-1].qr_texts()[0])[0]
        status, replaced = self.read_password(link)
        self.assertEqual((status, bool(password), bool(replaced)), (200, True, True))
        self.assertNotEqual(replaced, password)

        # Staff can also void a slip at a kiosk, which then prints the new one.
        self.open_as_staff(lost)
        printed = len(self.kiosk.slips())
        self.go("guest.void")
        self.shoot("void-asked")
        self.go("slip.void")
        wait_until(lambda: len(self.kiosk.slips()) > printed, "the new slip")
        self.shoot("void-printed")
        self.assertEqual(self.read_password(link)[0], 403)
        link = re.search(TOKEN, self.kiosk.slips()[-1].qr_texts()[0])[0]
        self.assertEqual(self.read_password(link)[0], 200)


if __name__ == "__main__":
    ending.main()
