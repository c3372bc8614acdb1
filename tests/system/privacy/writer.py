"""Fills in every web form that has a text field with markers (unique texts that the test traces),
and follows it until the hub has made an op."""

import collections
import copy
import re
import struct
import zlib

from clocks import MORNING
from reader import ID, Walk, part_of

# These forms are never sent: they would end the test's login or the kiosk's, or discard what was
# typed.
NOT_SENT = re.compile(r"/(out|in|link|unlink|draft)$|/admin/(end|retire|renew|kiosk|badge)\b")
NUMBERS = ("1", "101", "1950", "19500101")
MOMENTS = {"day": MORNING.date().isoformat(), "days": MORNING.date().isoformat(), "time": "09:30"}
TEXT_TYPES = ("textarea", "input", "text", "tel", "search", "password", "email", "url", "file")
MAIN_BUTTON = re.compile(r"\b(filled|primary)\b")
WAITING_BUTTON = re.compile(r"<button disabled[^>]*" + MAIN_BUTTON.pattern)
# Matches the names of the parts by which staff attach search words to an item. Those words become
# public content.
PUBLISHES = re.compile(r"to\.[a-z]+\.")
# The paths of the forms that span several pages.
IN_STEPS = ("/counter/ledger", "/counter/import")
STEPS_MAX = 40
# After these actions on a request, the test's staff member can no longer work on it.
LAST_MOVES = ("/done", "/refuse", "/refer", "/transfer")
# A transfer whose target begins with this prefix makes a job for an outside party instead.
TO_OFFICE = "job:"
# With the checkbox FOR_GROUP or the button REPLY_ALL, a staff member shows her text to the
# residents of all requests that were merged together.
FOR_GROUP, REPLY_ALL = "for_group", "reply_all"
# These checkboxes are never ticked. "f.withheld" would rule out the resident's consent to outside
# systems that read the request.
NOT_TICKED = (FOR_GROUP, "f.withheld")
TABLE = "姓名,现住址,手机号码\n%s,纺机新村3栋2单元501室,%s\n"


def make_png():
    def chunk(kind, data):
        check = struct.pack(">I", zlib.crc32(kind + data))
        return struct.pack(">I", len(data)) + kind + data + check
    return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", struct.pack(">IIBBBBB", 16, 16, 8, 0, 0, 0, 0))
            + chunk(b"IDAT", zlib.compress(bytes(17 * 16))) + chunk(b"IEND", b""))


def takes_text(control):
    kind = control.get("type", control["tag"])
    return bool(control["name"]) and kind in TEXT_TYPES


def has_text(form):
    return any(map(takes_text, form.controls))


def has_several(form):
    """Returns whether this is a staff form with several fields on one page, which is recognised by
    its hidden "-was" fields."""
    return any(name.endswith("-was") for name in form.fields)


def name_field(form, control):
    """Returns the name of the control's field. A staff page that asks for a single value has that
    name in its hidden field `input`."""
    return form.fields["input"][0] if "input" in form.fields else control["name"]


def choose(form):
    """Returns a value for each choice in the form, keeping what the page has preselected. Otherwise
    it takes the first entry of a list, the first box of a group, and the last radio button, which
    is "in my own words" if that is offered. An answer on which a text field depends is
    preferred."""
    values, groups = {}, set()
    for one in form.controls:
        name, value, kind = one["name"], one.get("value", ""), one.get("type", one["tag"])
        if "disabled" in one or not name or value.startswith(TO_OFFICE) or name in NOT_TICKED:
            continue
        if kind == "radio" and ("checked" in one or value and name not in groups):
            values[name] = value
            groups.update([name] if "checked" in one else [])
        elif kind == "option" and value and ("selected" in one or name not in values):
            values[name] = value
        elif kind == "checkbox":
            group = re.sub(r"\.[^.]*$" if has_several(form) else r"\.[oh]\..*", "", name)
            if "checked" in one or group not in groups:
                values[name] = value or "on"
            groups.add(group)
        elif kind not in ("hidden", "radio") and one["tag"] == "input" and not takes_text(one):
            values[name] = value or one.get("min", "")
    for one in filter(takes_text, form.controls):
        name, _, value = one["data-if"].partition("=")
        if value in form.fields.get(name, ()):
            values[name] = value
        elif name.startswith("!") and name[1:] in values and values[name[1:]] in value.split("|"):
            values[name[1:]] = form.fields[name[1:]][-1]
    return {**values, **dict(form.buttons[:1])}


def list_other_answers(form):
    """Returns the answers, each as {field: value}, that make the form replace one question with
    another. choose() avoids them."""
    conditions = {one["data-if"] for one in form.controls}
    return [dict([one.split("=", 1)]) for one in sorted(conditions) if "!" + one in conditions]


def list_forms(page):
    """Returns the page's forms that the test may submit. A form with several "move" buttons is
    listed once for each."""
    forms = []
    for form in page.forms:
        if form.in_main and form.method == "POST" and not NOT_SENT.search(form.action):
            moves = [one for one in form.buttons if one[0] == "move" and one[1] != REPLY_ALL]
            for buttons in [[one] for one in moves] or [form.buttons[:1]]:
                forms.append(copy.copy(form))
                forms[-1].buttons = buttons
    return forms


class Writer:
    def __init__(self, reader):
        self.reader, self.station = reader, reader.station
        self.walk = Walk(self.station)
        self.sent = set()  # The keys of the forms that were sent.
        # Maps (form's key, field) to the markers typed there.
        self.fields = collections.defaultdict(list)
        self.buttons = {}  # Maps the key of each form without a text field to the path of its page.

    def key(self, form):
        """Returns a key for the form. Forms with the same key are made by the same code, and their
        texts have the same readers."""
        if "at" in form.fields:
            steps = form.fields["at"][0].split("/")
            step = "/".join(steps[2:4])
            where = (*steps[:2], self.walk.blur(step), self.walk.blur(part_of(form)))
        else:
            steps = form.action.split("/")
            where = (*steps[:3], str(self.station.is_confidential(steps[-1])))
        moves = form.fields.get("move", []) + [one[1] for one in form.buttons if one[0] == "move"]
        # The key omits the field names of a form of several fields, because they depend on its
        # answers.
        fields = ["several"] if has_several(form) else sorted(
            name_field(form, one) for one in form.controls if takes_text(one))
        return (ID.sub("*", " ".join(where)), *moves, *fields)

    def type(self, page, form, control, attempt):
        """Returns a value to type. A field does not always say what it accepts, so each attempt
        tries something else."""
        markers, field = self.station.markers, name_field(form, control)
        if control.get("type") == "file" and "image" in control.get("accept", ""):
            return make_png()
        if field == "f.born":
            return "1950-01-01"
        if field == "f.order.number":
            # The reference number that an office gives its work order is not personal, so it needs
            # no marker.
            return ""
        if field == "f.room":
            return "101"
        if field.startswith("f.building") and "/ledger/contact/" in page.path:
            return "2"  # This field accepts only a listed building.
        if control.get("data-moment") in MOMENTS:
            needed = MOMENTS[control["data-moment"]] if "aria-required" in control else ""
            return control.get("value") or needed
        if control.get("inputmode") == "numeric" and (attempt > 0 or "input" not in form.fields):
            return "101" if field.endswith("room") else NUMBERS[max(attempt - 1, 0) % len(NUMBERS)]
        is_phone = (attempt > 0 or control.get("type") == "tel" or "inputmode" in control
                    or field in ("f.phone", "f.contact_phone"))
        text = markers.new(field, page.path, is_phone)
        if control.get("inputmode") != "numeric":
            self.fields[self.key(form), field].append(markers[text])
        if control.get("type") == "file":
            return TABLE % (text, markers.new("table phone", page.path, True))
        return text

    def refresh(self, page, form):
        """Submits the choices of a form with several fields until it is stable, since they may
        bring further fields. Returns the new page and form."""
        for _ in range(4):
            if not any("data-refreshes" in one for one in form.controls):
                break
            kept = {one["name"]: self.type(page, form, one, 0) if one.get("data-moment") in MOMENTS
                    else one.get("value", "") for one in filter(takes_text, form.controls)}
            page = self.reader.press(page, form, **{**kept, **choose(form), "part": "-refresh"})
            form = next(filter(has_several, list_forms(page)))
        return page, form

    def send(self, page, form, attempt=0, **chosen):
        self.sent.add(self.key(form))
        page, form = self.refresh(page, form)
        typed = {one["name"]: self.type(page, form, one, attempt)
                 for one in form.controls if takes_text(one)}
        if "formaction" in form.controls[-1]:  # Photos go to an address of their own.
            form.action, form.has_file = form.controls[-1]["formaction"], True
        return self.reader.press(page, form, **{**choose(form), **typed, **chosen})

    def find_field(self, page, links, tries):
        """Looks among `links` for a page with a text field that the current multi-page form has not
        had filled in yet, such as an optional one."""
        for link, anchor in links:
            probe = "probe", self.walk.shape(link, anchor)
            if tries[probe] or "tab=" not in link and link.count("/") < page.path.count("/"):
                continue
            tries[probe] += 1
            other = self.reader.get(link)
            self.note(other)
            for form in filter(has_text, list_forms(other)):
                tries[anchor["data-part"]] += STEPS_MAX
                if not tries[self.key(form)]:
                    return other
        return None

    def step(self, page, within, tries):
        """Takes one step of a multi-page entry. In order of preference, it fills in a text, fills
        in an optional text, presses a button, or makes a choice."""
        forms = list_forms(page)
        forms = [form for form in forms if part_of(form) != "-filter"]
        for form in filter(has_text, forms):
            key = self.key(form)
            tries[key] += 1
            is_number = any(one.get("inputmode") == "numeric" for one in form.controls)
            if tries[key] > (len(NUMBERS) + 1 if is_number else 2):
                return None
            return self.send(page, form, tries[key] - 1)
        links = [(link, anchor) for link, anchor in page.leads
                 if "data-part" in anchor and link.startswith(within)]
        other = self.find_field(page, links, tries)
        if other:
            return other
        # A disabled main button means that an answer is still missing, so no other button is
        # pressed in its place.
        main = [form for form in forms if MAIN_BUTTON.search(form.controls[-1].get("class", ""))]
        if main or forms and not WAITING_BUTTON.search(page.body.decode()):
            tries["buttons"] += 1
            return self.send(page, (main or forms)[0])
        if not links:
            return None
        link, anchor = min(links, key=lambda one: tries[one[1]["data-part"]])
        tries[anchor["data-part"]] += 1
        return self.reader.get(link)

    def finish(self, page, form):
        log, tries = self.station.log, collections.Counter({self.key(form): 1})
        within = "/".join(page.path.partition("?")[0].split("/")[:5])
        first = len(self.station.markers)
        page = self.send(page, form)
        if part_of(form) == "-filter":
            return
        for _ in range(STEPS_MAX):
            self.note(page)
            log.catch_up()
            is_stored = any(marker.op for marker in list(self.station.markers.values())[first:])
            # The form is finished if a button was pressed and the address no longer has "tab=".
            # After a button that does not finish it, such as one that adds a helper, "tab=" stays.
            has_left = tries["buttons"] > 0 and "tab=" not in page.path
            if is_stored or has_left or not page.path.startswith(IN_STEPS):
                return
            page = self.step(page, within, tries)
            if page is None:
                return

    def note(self, page):
        self.walk.add_links(page)
        for form in list_forms(page):
            if not has_text(form) and not has_several(form) and not PUBLISHES.match(part_of(form)):
                self.buttons.setdefault(self.key(form), page.path)

    def visit(self, path):
        """Submits each form of this page that is unlike all forms submitted before. Each may change
        the page, which is then read again."""
        for _ in range(STEPS_MAX):
            page = self.reader.get(path)
            self.note(page)
            form = next((form for form in list_forms(page)
                         if (has_text(form) or has_several(form))
                         and self.key(form) not in self.sent), None)
            if form is None:
                return page
            self.finish(page, form)
            for answer in list_other_answers(form):
                page = self.reader.get(path)
                self.send(page, next(filter(has_text, list_forms(page))), **answer)
        raise AssertionError("the forms of %s have no end" % path)

    def crawl(self, *paths):
        self.walk.paths += paths
        for path in self.walk:
            self.visit(path)

    def fill(self, path):
        """Sends this page's form, even if one like it was sent before."""
        page = self.reader.get(path)
        self.finish(page, next(filter(has_text, list_forms(page))))

    def work_on(self, ticket):
        """Takes the request, and submits the form of each action that has not yet been tried on a
        request of the same confidentiality."""
        path = "/counter/matter/" + ticket
        for _ in range(STEPS_MAX):
            page = self.visit(path)
            moves = [link for link, _ in page.leads if link.startswith(path + "/")]
            new = [link for link in moves if self.name_move(ticket, link) not in self.sent]
            if self.make_moves(page, "take"):
                continue
            if not new:
                return
            link = min(new, key=lambda link: link.endswith(LAST_MOVES))
            self.sent.add(self.name_move(ticket, link))
            self.visit(link)

    def follow_jobs(self, ticket):
        """Passes a request to an office that declines it, and then to one that finishes it."""
        for move in ("transfer", "job_show", "job_decline", "transfer", "job_finish"):
            page = self.reader.get("/counter/matter/%s/%s" % (ticket, move))
            self.send(page, next(filter(has_text, list_forms(page))), to=TO_OFFICE)
            # At this stage, the form for correcting the request's answers also has a field for the
            # text that the office sees.
            if move == "job_show":
                self.fill("/counter/ledger/contact/%s/answers" % ticket)

    def make_moves(self, page, move):
        return [self.reader.press(page, form) for form in page.forms
                if form.fields.get("move") == [move]]

    def settle(self, ticket, move):
        """Closes the request by the action `move`, with new markers as its texts. Returns False if
        its page does not offer that action."""
        path = "/counter/matter/" + ticket
        page = self.reader.get(path + "/" + move)
        if not list_forms(page):
            self.make_moves(self.reader.get(path), "take")
            page = self.reader.get(path + "/" + move)
        forms = list_forms(page)
        return bool(forms and self.send(page, forms[0]))

    def end_records(self):
        """Ends, closes or removes each record for which the reader has seen such a link."""
        for path in list(self.reader.endings):
            page = self.reader.get(path)
            if page.path.startswith(path.partition("?")[0]):
                for form in [form for form in list_forms(page) if not has_text(form)][:1]:
                    self.send(page, form)

    def name_move(self, ticket, link):
        return link.rpartition("/")[2], self.station.is_confidential(ticket)

    def press_buttons(self):
        """Makes the ops of the forms that have no text field."""
        for key, path in list(self.buttons.items()):
            page = self.reader.get(path)
            for form in [form for form in list_forms(page) if self.key(form) == key][:1]:
                self.send(page, form)
