"""The panel of a QR poster in a building. When the user scans it, the panel signs in as the manager
and creates a poster if there is none, so a revoked poster is replaced."""

import html
import http.client
import re
import urllib.parse
import urllib.request

import loopback
from panel import Json, Panel, Refusal
from station import Samples

POSTERS = "/counter/ledger/posters"
ANSWER_LIMIT_S = 30


class StaffPage:
    """A client of the staff web page with its own login, so that the login in the user's browser is
    not disturbed."""

    def __init__(self, hub_port: int) -> None:
        self._hub = f"http://{loopback.HOST}:{hub_port}"
        self._opener = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                                   urllib.request.HTTPCookieProcessor())
        self._page = ""

    def open(self, path: str, form: bytes | None = None) -> None:
        with self._opener.open(self._hub + path, form, ANSWER_LIMIT_S) as answer:
            self._page = answer.read().decode()

    def find(self, pattern: str) -> str | None:
        found = re.search(pattern, self._page, re.DOTALL)
        return found[1] if found else None

    def need(self, pattern: str, what: str) -> str:
        found = self.find(pattern)
        if found is None:
            raise Refusal(f"the staff web page has no {what}")
        return found

    def submit(self, mark: str, **typed: str) -> None:
        """Sends the first form whose markup contains `mark`."""
        form = self.need(f"<form ((?:(?!</form>).)*{re.escape(mark)}.*?)</form>", f"form {mark}")
        hidden = re.findall(r'<input type="hidden" name="(\w+)" value="([^"]*)"', form)
        fields = {name: html.unescape(value) for name, value in hidden} | typed
        self.open(re.findall(r'action="([^"]*)"', form)[0], urllib.parse.urlencode(fields).encode())


class PosterPanel(Panel):
    def __init__(self, samples: Samples, hub_port: int) -> None:
        super().__init__("poster")
        self._staff = samples["staff"]
        self._hub_port = hub_port
        self._path: str | None = None

    def state(self) -> Json:
        return {"path": self._path}

    def act(self, action: str, arguments: Json) -> None:
        if action != "scan":
            raise Refusal("expected the action 'scan'")
        manager = next(person for person in self._staff if person["role"] == "head")
        page = StaffPage(self._hub_port)
        try:
            page.open("/counter")
            page.submit("/counter/in", badge=manager["badge"], pin=manager["pin"])
            self._path = print_poster(page)
            page.submit("/counter/out")
        except (OSError, http.client.HTTPException) as error:
            raise Refusal(f"the manager could not make a poster: {error}") from None


def print_poster(page: StaffPage) -> str:
    """Returns the URL path in a poster's QR code. Creates a poster first if the station has
    none."""
    page.open(POSTERS)
    # Finds the last poster in the list, because the first is the whole station's poster, which
    # names no place.
    poster = page.find(r"\A.*/posters/one/(\w+)")
    if poster is None:
        page.open(POSTERS + "/new")
        page.open(POSTERS + page.need(r'/posters(/new/estate/[^"]+)', "estate"))
        page.submit('value="at.')
        poster = page.need(r"/posters/sheet/(\w+)", "new poster")
    page.open(f"{POSTERS}/sheet/{poster}")
    return page.need(r'<a(?=[^>]* id="poster-link")[^>]* href="[^"]*(/R/[^"]+)"',
                     "link on the poster")
