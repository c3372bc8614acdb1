"""Types markers (unique texts that the test can trace) at a real kiosk, as a visitor and as a
manager."""

import pathlib
import re

from paths import ROOT
from wifi import Wifi

# The ids of the buttons that lead to a form's next screen, the most specific first.
ONWARD = ("name.done", "notify.next", "children.next", "sharing.yes", "contact.next",
          "contact.agree", "form.next", "addition.next", "course.next", "session.book", "submit",
          "key.done")
ANSWER = re.compile(r"(field\.[\w-]+|detail|place)\.")
STEPS_MAX = 60
VISITS_TO_SHOW_WORDS = 5


def list_text_boxes():
    """Returns the ids of the text boxes in the kiosk's sources. An id that is built from the
    content is cut off at its %s."""
    ids = set()
    for file in pathlib.Path(ROOT, "src/kiosk").rglob("*.c"):
        for box in re.findall(r"struct writing[ )][^;(]*\{\s*\.id = (.*)", file.read_text("utf-8")):
            ids.update(re.findall(r'"([\w.]+)[%"]', box))
        ids.update(re.findall(r'"(field\.wifi-\w+)"', file.read_text("utf-8")))
    return ids


class Typist:
    def __init__(self, station):
        self.station = station
        self.wifi = Wifi()
        self.kiosk = station.stage.start_kiosk(
            content=station.content, env={**self.wifi.listen(), "SDL_AUDIODRIVER": "dummy"})
        # For each page that was read aloud: its screen's name, the text shown and the text spoken.
        self.heard = []
        self.boxes = set()  # The ids of the text boxes into which a marker has been typed.
        self.slips = []  # The texts of the QR codes on the slips that were printed.
        self.missed = station.markers.new("field.search", "the kiosk's search")
        self.thing = station.stage.ctl("thing", "--group", "powr", "--last", "1").strip()

    def go(self, *steps):
        """Taps a control for each of `steps`, a regular expression for its id, paging forward as
        needed. Returns the last screen."""
        for step in steps:
            def find(tree, step=step):
                return [node.id for node in tree.nodes if re.fullmatch(step, node.id)] or [
                    node.id for node in tree.find("nav.next") if node.enabled]

            for _ in range(STEPS_MAX):
                what = find(self.kiosk.wait(lambda tree: tree.settled and find(tree), step))[0]
                tree = self.kiosk.tap(what)
                if what != "nav.next":
                    break
        return tree

    def leave(self):
        """Ends the visit, and returns to the home screen. A kiosk that was left alone may first
        show its inactivity warning or its idle screen."""
        tree = self.kiosk.settled()
        for _ in range(STEPS_MAX):
            if tree.screen == "attract":
                self.kiosk.display.hand.tap(*(side // 2 for side in tree.size))
            else:
                self.kiosk.display.hand.tap(*tree.node(
                    "idle.end" if tree.has("idle.end") else "nav.end").centre)
            tree = self.kiosk.settled()
            if tree.screen == "home":
                return
        raise AssertionError("the visit does not end\n%s" % tree)

    def begin(self, *steps):
        self.leave()
        return self.go(*steps)

    def scan(self, code, screen):
        self.leave()
        self.kiosk.scan_until(code, lambda tree: tree.screen == screen)

    def sync(self):
        """Makes the kiosk fetch the hub's latest rows. A rider's check-in serves for that, because
        the hub's response to any op brings them."""
        self.begin("visitor.rider", "rider.present")
        self.leave()
        self.kiosk.wait_handed_over()

    def search(self, text):
        self.write(self.begin("home.search"), "field.search", text)
        self.leave()

    def read_slip(self, code, texts):
        self.scan(code, "ticket")
        self.kiosk.wait(lambda tree: any(text in tree.text() for text in texts), "the reply")

    def listen(self):
        """Makes the kiosk read the current page aloud, records the spoken text, and stops the voice
        again."""
        tree = self.kiosk.tap("nav.speak")
        assert tree.speech["text"], tree
        self.heard.append((tree.screen, tree.text(), tree.speech["text"]))
        return self.kiosk.tap("nav.speak")

    def listen_to_pages(self):
        for _ in range(STEPS_MAX):
            if not any(node.enabled for node in self.listen().find("nav.next")):
                return
            self.kiosk.tap("nav.next")

    def listen_to_slips(self):
        """Has each slip's page read aloud for its holder, and then the requests' pages for
        staff."""
        for code in self.slips:
            self.scan(code, "ticket")
            self.listen_to_pages()
        for code in self.slips[:3]:
            self.sign_in()
            self.kiosk.scan_until(code, lambda tree: tree.screen == "matter")
            self.listen_to_pages()

    def return_thing(self):
        self.scan(self.thing, "thing")
        self.go("thing.back")

    def write(self, tree, box, text=None):
        """Types `text`, or a new marker, into the text box `box`, on whichever the screen shows:
        the keyboard or the digit pad."""
        is_phone = not tree.has("key.q") and not tree.has("pad.pinyin")
        for switch in ("pad.pinyin", "pad.to-latin"):
            if not is_phone and not tree.has("pad.to-pinyin") and tree.has(switch):
                tree = self.kiosk.tap(switch)
        self.boxes.add(box)
        text = text or self.station.markers.new(box, "the kiosk's screen " + tree.screen, is_phone)
        return self.kiosk.type(text)

    def choose(self, tree, done, wishes):
        """Returns the id of the next control to tap in a form."""
        ids = [node.id for node in tree.nodes if node.enabled and node.id and node.id not in done]
        if tree.has("field.agree") and tree.node("field.agree").value != "on":
            return "field.agree"
        wished = [one for one in (*wishes, "field.name", "name.write") if one in ids]
        inputs = [node.id for node in tree.of_role("input") if node.id in ids]
        answers = [one for one in ids if ANSWER.match(one) and not one.endswith(".again")
                   and not any(other.startswith(ANSWER.match(one)[0]) for other in done
                               if not one.startswith("place."))]
        onward = [one for one in ONWARD if tree.has(one) and tree.node(one).enabled]
        found = wished + inputs + answers + onward
        found += [node.id for node in tree.find("nav.next") if node.enabled]
        assert found, tree
        return found[0]

    def fill(self, *wishes, phone=None):
        """Answers every question and writes into every box, until the form is sent."""
        tree, done = self.kiosk.settled(), set()
        for _ in range(STEPS_MAX):
            what = self.choose(tree, done, wishes)
            done.add(what)
            if what == "submit":
                self.listen()
            is_input = tree.node(what).role == "input"
            screen, tree = tree.screen, self.kiosk.tap(what)
            if is_input and tree.screen == screen and tree.ids("key."):
                tree = self.write(tree, what, phone if what == "field.phone" else None)
            if what == "submit" or tree.screen == "lent":  # A loan has no review.
                self.slips += [node.value for node in tree.of_role("qr") if "/T/" in node.value]
                self.kiosk.wait_handed_over()
                return tree
        raise AssertionError("the form has no end\n%s" % tree)

    def sign_in(self):
        self.leave()
        self.kiosk.scan_until(self.station.badge, lambda tree: tree.screen == "sign_in")
        for digit in self.station.pin:
            self.kiosk.tap("key." + digit)
        self.kiosk.wait(lambda tree: tree.screen == "desk", "the desk")


def type_as_visitor(typist):
    typist.begin("menu.report", "item.fire-risk", "item.go")
    typist.fill()
    typist.begin("menu.report", "item.property")
    typist.fill("place.other", "contact.notify", "notify.neighbour", "review.add")
    typist.begin("menu.request", "kind.talks", "item.legal", "item.go")
    typist.fill("review.add")
    for code in typist.slips[1:]:
        typist.scan(code, "ticket")
        typist.write(typist.go("ticket.add", "correct._remark"), "field._addition")
        typist.go("addition.next")
        typist.kiosk.wait_handed_over()
    phone = typist.station.markers.new("field.phone", "the kiosk's booking", is_phone=True)
    typist.begin("menu.book", "day.1", r"session\.half-past-four\..*")
    typist.fill(phone=phone)
    typist.scan(typist.slips[-1], "ticket")
    typist.go("ticket.named", "named.adult")
    typist.fill(phone=phone)
    typist.scan(typist.thing, "thing")
    typist.go("submit")
    typist.fill()
    typist.begin("visitor.rider", "rider.card")
    typist.fill()
    for _ in range(VISITS_TO_SHOW_WORDS):
        typist.search(typist.missed)


def type_as_staff(typist):
    """Types markers into the kiosk's staff pages. Those under "ledgers" look the same as on the
    web, but the kiosk makes their ops with code of its own."""
    typist.sign_in()
    typist.go("staff.jot")
    typist.fill()
    typist.sign_in()
    tree = typist.go("staff.ledgers", "supplement", "supplement.add", r"add\..*", "key.7",
                     "write.done", "source.own")
    typist.write(tree, "field.text")
    typist.go("key.done", "supplement.save")
    typist.sign_in()
    typist.write(typist.go("staff.ledgers", "volunteers", "volunteers.add"), "field.text")
    typist.go("key.done", "volunteer.save")
    typist.kiosk.wait_handed_over()


def type_as_manager(typist):
    """Types markers as a Wi-Fi network's name and password. These make no op, and go only to the
    network helper."""
    typist.sign_in()
    typist.go("staff.machine", "machine.network", "network.other")
    for box in ("field.wifi-name", "field.wifi-password"):
        text = typist.station.markers.new(box, "the network screen")
        typist.boxes.add(box)
        for letter in text.ljust(8, "0"):
            typist.kiosk.tap("key." + letter)
        typist.kiosk.tap("key.done")
    typist.kiosk.wait(lambda tree: "(W2)" in tree.text(), "the helper's answer")
    assert "psk=" + text in typist.wifi.read("tried")
    typist.wifi.close()
    typist.go("nav.home")


def type_at_kiosk(typist):
    type_as_visitor(typist)
    type_as_staff(typist)
    type_as_manager(typist)
