"""The HTTP client with which the crawler browses the staff pages as one staff member."""

import functools
import html
import http.client
import io
import os
import re
import sys
import urllib.parse
import zipfile

from paths import ROOT
from plain_client import PATIENCE_S, Client

sys.path.append(os.path.join(ROOT, "tests/system/privacy"))

from reader import FullPage, resolve  # noqa: E402
from writer import choose, make_png, takes_text  # noqa: E402

# The editor's previews are left out, because another program draws them.
LINK = re.compile(r'<(?:a|img)\b[^>]*? (?:href|src)="((?:/counter(?!/preview/)|\?)[^"#]*)')
# Matches the markup that is stripped to get a page's text. <code> elements go entirely, because
# they hold an address or a command that is meant to be copied.
MARKUP = re.compile(r"<(svg|code|pre|textarea)\b.*?</\1>|<[^>]*>", re.DOTALL)


class CrawledPage(FullPage):
    path = markup = ""

    def feed(self, data):
        self.markup = data
        super().feed(data)

    @functools.cached_property
    def offered(self):
        return list(dict.fromkeys(resolve(self.path, html.unescape(link))
                                  for link in LINK.findall(self.markup)))

    @functools.cached_property
    def text(self):
        return html.unescape(MARKUP.sub(" ", self.markup))

    @property
    def source(self):
        """Returns all text of the response, including HTML attributes and the cells of a
        workbook."""
        if not self.body.startswith(b"PK\3\4"):
            return self.markup or self.body.decode(errors="replace")
        with zipfile.ZipFile(io.BytesIO(self.body)) as book:
            return "\n".join(book.read(name).decode(errors="replace") for name in book.namelist())

    @property
    def asks_to_sign_in(self):
        return any(form.action == "/counter/in" for form in self.forms)

    def find_form(self, name, value=None):
        for form in self.forms:
            if (name, value) in form.buttons or value in form.fields.get(name, ()) or (
                    value is None and name in form.fields):
                return form
        raise AssertionError("%s has no form with %s=%s: %s"
                             % (self.path, name, value, " ".join(self.text.split())))


class Member(Client):
    """`login` holds the fields of the sign-in form, and the cookies."""

    page_class = CrawledPage

    def __init__(self, port, name, login):
        super().__init__(port)
        self.name, self.login, self.cookies = name, login, login.setdefault("cookies", {})
        self.connection = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE_S)
        self.on_request = self.on_answer = lambda *_: None

    def exchange(self, *request):
        """Sends a request on the kept connection, and reconnects if the hub has closed it as
        idle."""
        was_open = self.connection.sock is not None
        try:
            self.connection.request(*request)
            answer = self.connection.getresponse()
            # Every cookie is kept, because a building rep (warden) signs in again with the second
            # one, which identifies the linked phone.
            for cookie in answer.headers.get_all("Set-Cookie", ()):
                self.cookies.update([cookie.partition(";")[0].split("=", 1)])
            return answer, answer.read()
        except ConnectionError:
            self.connection.close()
            if not was_open:
                raise
        return self.exchange(*request)

    def send(self, method, target, body=None, kind="application/x-www-form-urlencoded"):
        self.on_request(self, method, target, body)
        page = super().send(method, target, body, kind)
        page.path, page.method = target, method
        page.location = page.location and resolve(target, page.location)
        self.on_answer(self, page)
        return page

    def open(self, link):
        target = urllib.parse.quote(link, safe="/%?=&+,:")
        page = self.get(target)
        if page.asks_to_sign_in:
            self.fill(page, "pin", **self.login["fields"])
            page = self.get(target)
            if page.asks_to_sign_in and self.get("/counter").asks_to_sign_in:
                raise AssertionError("%s cannot sign in" % self.name)
        return page

    def press(self, page, name, value=None, typed=()):
        """Sends the form that has this field or button, with an answer to each choice."""
        form = page.find_form(name, value)
        button = {name: value} if value else {}
        return self.submit(form, {**form.shown, **choose(form), **button, **dict(typed)})


def answer_form(form, dice, make_text):
    """Returns values that the hub is likely to accept. make_text(control) types one text."""
    values = {**form.shown, **choose(form)}
    for control in form.controls:
        name = control["name"]
        if name and "image" in control.get("accept", ""):
            values[name] = make_png()
        elif takes_text(control):
            is_needed = {"required", "aria-required"} & set(control) or len(form.typed) < 8
            if dice.random() < (0.9 if is_needed and not values.get(name) else 0.05):
                values[name] = make_text(control)
    for name, offered in form.fields.items():
        if len(offered) > 1 and dice.random() < 0.4:
            values[name] = dice.choice(offered)
    return values
