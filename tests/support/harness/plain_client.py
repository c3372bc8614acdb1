"""A client of the staff web page that reads links and forms, and a register to fill a hub with.

The fuzzer and the benchmark use it. It talks to the hub's plain port as a local proxy does.
"""

import dataclasses
import html.parser
import http.client
import pathlib
import re
import urllib.parse

PATIENCE_S = 300
ESTATE = ("  - {id: towers, grid: g1, name: {zh: 高楼新城, en: New Towers}, "
          "buildings: [{first: 1, last: 60, units: 4, floors: 25, rooms: 4}]}\n")


def widen_content(folder):
    """Turns the staff page on, and adds an estate with room for 72,000 residents."""
    places = pathlib.Path(folder, "demo", "places.yaml")
    places.write_text(places.read_text("utf-8").replace("\nestates:\n", "\nestates:\n" + ESTATE, 1),
                      "utf-8")
    station = pathlib.Path(folder, "demo", "station.yaml")
    if not re.search(r"^  counter_page: true", station.read_text("utf-8"), re.MULTILINE):
        station.write_text(station.read_text("utf-8") + "  counter_page: true\n", "utf-8")


def register(rows):
    """Returns a CSV file of `rows` residents, three in each flat of the estate that widen_content
    adds."""
    surnames, letters = "王李张刘陈杨黄赵吴周", "伟芳娜敏静丽强磊军洋勇艳杰娟涛明超秀霞平"
    lines = ["姓名,现住址,手机号码"]
    for i in range(rows):
        door = i // 3
        lines.append("%s%s%s,高楼新城%d栋%d单元%d%02d室,139%08d" % (
            surnames[door % 10], letters[i % 20], letters[i // 20 % 20],
            door // 400 + 1, door // 100 % 4 + 1, door // 4 % 25 + 1, door % 4 + 1, i))
    return "\n".join(lines).encode()


@dataclasses.dataclass
class Form:
    action: str
    method: str
    has_file: bool
    # Maps each field's name to the values that the page offers.
    fields: dict = dataclasses.field(default_factory=dict)
    # The values that the form sends if the user changes nothing.
    shown: dict = dataclasses.field(default_factory=dict)
    typed: set = dataclasses.field(default_factory=set)
    buttons: list = dataclasses.field(default_factory=list)  # (name, value)


class Page(html.parser.HTMLParser):
    def __init__(self, status, location, body, is_html):
        super().__init__()
        self.status, self.location, self.body = status, location, body
        self.links, self.forms = [], []
        self._form = self._select = None
        if is_html:
            self.feed(body.decode())

    def handle_starttag(self, tag, attrs):
        said = {name: value or "" for name, value in attrs}
        name, form = said.get("name"), self._form
        if tag == "a" and said.get("href", "").startswith("/counter"):
            self.links.append(said["href"].split("#")[0])
        elif tag == "form":
            self._form = Form(said.get("action", "/counter").split("#")[0],
                              said.get("method", "get").upper(), "enctype" in said)
            self.forms.append(self._form)
        elif form and tag == "select":
            self._select = name
        elif form and tag == "option" and self._select:
            form.fields.setdefault(self._select, []).append(said.get("value", ""))
            if "selected" in said or self._select not in form.shown:
                form.shown[self._select] = said.get("value", "")
        elif form and tag == "button" and name:
            form.buttons.append((name, said.get("value", "")))
        elif form and tag in ("input", "textarea") and name:
            form.fields.setdefault(name, []).append(said.get("value", ""))
            if "checked" in said or said.get("type") not in ("radio", "checkbox"):
                form.shown[name] = said.get("value", "")
            if said.get("type") not in ("hidden", "radio", "checkbox"):
                form.typed.add(name)

    def handle_endtag(self, tag):
        if tag == "form":
            self._form = None


class Client:
    page_class = Page

    def __init__(self, port):
        self.port, self.cookies, self.sent = port, {}, 0

    def send(self, method, target, body=None, kind="application/x-www-form-urlencoded"):
        """Sends one request. Each claims to come from another PC behind the proxy, so that no rate
        limit applies."""
        self.sent += 1
        headers = {"Cookie": "; ".join("%s=%s" % one for one in self.cookies.items()),
                   "X-Forwarded-For": "pc-%d-%d" % (id(self), self.sent), "Content-Type": kind}
        answer, data = self.exchange(method, target, body, headers)
        for name, value in re.findall(r"^(\w+)=(\w*)", answer.getheader("Set-Cookie", "")):
            self.cookies[name] = value
        return self.page_class(answer.status, answer.getheader("Location"), data,
                               "text/html" in answer.getheader("Content-Type", ""))

    def exchange(self, *request):
        """Sends one HTTP request, and returns the response and its body."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE_S)
        try:
            connection.request(*request)
            answer = connection.getresponse()
            return answer, answer.read()
        finally:
            connection.close()

    def follow(self, page):
        for _ in range(5):
            if page.location:
                page = self.get(page.location.split("#")[0], follows=False)
        return page

    def get(self, target, follows=True):
        page = self.send("GET", target)
        return self.follow(page) if follows else page

    def submit(self, form, values):
        """Submits the form with `values`, which maps field names to bytes or text. Returns the
        resulting page, after any redirects."""
        if form.method == "GET":
            return self.get(form.action + "?" + urllib.parse.urlencode(values))
        if not form.has_file:
            return self.follow(self.send("POST", form.action, urllib.parse.urlencode(values)))
        body = b"".join(
            b'--edge\r\nContent-Disposition: form-data; name="%s"\r\n\r\n%s\r\n'
            % (name.encode(), value if isinstance(value, bytes) else value.encode())
            for name, value in values.items())
        return self.follow(self.send("POST", form.action, body + b"--edge--\r\n",
                                     "multipart/form-data; boundary=edge"))

    def fill(self, page, field, **typed):
        """Submits the page's first form that has this field."""
        forms = [form for form in page.forms if field in form.fields]
        if not forms:
            raise AssertionError("no form has the field %s:\n%s" % (field, page.body.decode()))
        return self.submit(forms[0], {**{k: v[0] for k, v in forms[0].fields.items()}, **typed})

    def sign_in(self, hired):
        """Signs in with the badge code and PIN found in `hired`, the output of `yizhanctl staff
        add`. Returns the first staff page."""
        self.cookies.clear()
        page = self.fill(self.get("/counter"), "badge", badge=re.search(r"YZB-\S+", hired)[0],
                         pin=re.search(r"^\s+(\d{6})$", hired, re.MULTILINE)[1])
        if b'<body class="staff"' not in page.body:
            raise AssertionError("signing in failed:\n" + page.body.decode())
        return page
