"""A real hub behind the real nginx, with a poster whose address is read from its QR code."""

import html
import http.client
import pathlib
import re
import shutil
import ssl
import urllib.parse

from nginx import start_nginx
from pages import X509_V_FLAG_NO_CHECK_TIME, Form, PageTest
from plain_client import Page, widen_content
from stage import PATIENCE_S, SMALL_SERIES, free_port
from hub.web.test_drafts import Tab
from hub.public.report.test_report import HOLE, POSTERS, scan

ROOT = pathlib.Path(__file__).resolve().parents[4]
ANSWERS = {**HOLE, "join": "own"}
BROWSER = {"Accept": "text/html"}


class LinkTest(PageTest):
    def begin_behind_nginx(self, path="", *edits, options=()):
        content = shutil.copytree(ROOT / "kiosk-config", pathlib.Path(self.stage.folder, "content"))
        widen_content(content)
        (content / "demo/small.yaml").write_text(
            SMALL_SERIES % (5, 2, 0, "{phone: optional, name: surname}") + "    by_phone: true\n",
            "utf-8")
        self.port = free_port()
        self.origin = "https://127.0.0.1:%d" % self.port
        self.url = self.origin + path
        self.begin(count=1, counter=None, content=str(content), public_url=self.url,
                   options=["--phones", "on", *options])
        self.certificate = start_nginx(self, self.port, *edits)

    def make_poster(self):
        self.staff = Form(self.origin, self.certificate)
        self.staff.sign_in(self.head)
        Tab(self.staff, POSTERS + "/new/road/river-road").submit('value="at.swap"')
        poster, = self.hub.rows("SELECT id FROM poster")
        return scan(self.staff.ask(POSTERS + "/sheet/" + poster["id"])[1])

    def connect(self):
        context = ssl.create_default_context(cafile=self.certificate)
        context.verify_flags |= X509_V_FLAG_NO_CHECK_TIME
        connection = http.client.HTTPSConnection("127.0.0.1", self.port, timeout=PATIENCE_S,
                                                 context=context)
        self.addCleanup(connection.close)
        return connection

    def read(self, connection, url):
        """Reads the response to the request for `url`, and follows redirects as a browser does. The
        returned page's `url` is the final address."""
        for _ in range(3):
            answer = connection.getresponse()
            page = Page(answer.status, answer.getheader("Location"), answer.read(), True)
            if page.location is None:
                page.url, page.text = url, page.body.decode()
                page.is_html = answer.getheader("Content-Type").startswith("text/html")
                return page
            url = urllib.parse.urljoin(url, page.location)
            connection.request("GET", self.target(url), headers=BROWSER)
        raise AssertionError("too many redirects to " + url)

    def target(self, url):
        self.assertEqual(url[:len(self.origin)].lower(), self.origin)
        return urllib.parse.quote(url[len(self.origin):], safe="/?&=%,.);")

    def open(self, url, fields=None):
        connection = self.connect()
        connection.request("GET" if fields is None else "POST", self.target(url),
                           fields and urllib.parse.urlencode(fields),
                           {**BROWSER, "Content-Type": "application/x-www-form-urlencoded"})
        return self.read(connection, url)

    def follow(self, page, ending):
        link = re.search(r'href="([^"]*%s)"' % ending, page.text)[1]
        return self.open(urllib.parse.urljoin(page.url, html.unescape(link)))
