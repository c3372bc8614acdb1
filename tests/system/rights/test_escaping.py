"""Every stored text against every web page.

marked-hub fills a database with texts that contain "<z:LETTER>. This test follows the links of the
real hub's pages and sends the forms that only read. No mark may arrive as markup, and every letter
must arrive escaped somewhere, which proves that the crawl has reached the pages that show it.
"""

import collections
import html
import os
import pathlib
import re
import subprocess
import types
import urllib.request

from pages import Form

import ending
from stage import BIN, PATIENCE_S, ROOT, StageTest, wait_until

HERE = pathlib.Path(__file__).resolve().parent
# Matches wrongly escaped test markup: an unescaped bracket, an unescaped quote, or markup that was
# escaped twice.
BROKEN = re.compile(r'<z:|"&lt;z:|&amp;lt;z:')
# Links to the same page in another language, to files and to the pictures of a preview.
NOT_FOLLOWED = re.compile(r"lang=|export=xlsx|\.(css|js|svg|png|pdf|xlsx|csv)\b|^/counter/preview/")
ALIKE_MAX = 2
PAGES_MAX = 1500
# Each test text carries markup <z:X>, whose letter says where it comes from. These are the letters
# for staff names, content, search words and imported cells, which ops.txt does not have.
OTHER_MARKS = set("scfI")
# The letter of the test markup in ids that a kiosk sent. No page shows them.
UNSHOWN_MARKS = set("i")
TABLE = ('姓名,小区,楼栋,单元,房号,电话,"""<z:I>"\n'
         '"""<z:I>","""<z:I>",3,1,101,"""<z:I>","""<z:I>"\n'
         '"""<z:I>",fangji,3,1,102,13800000001,\n')


def shape(path):
    """Returns the shape of a path. Pages of one shape are made by the same code, but each request
    and booking counts as a shape of its own."""
    steps = path.partition("?")[0].split("/")
    if steps[2:3] in (["matter"], ["slip"]) or "view=" in path:
        return path
    return re.sub(r"\d", "", "/".join(steps[:5 if steps[2:3] == ["ledger"] else 4])), len(steps)


class EscapingTest(StageTest):
    def setUp(self):
        super().setUp()
        made = subprocess.run(
            [os.path.join(BIN, "marked-hub"), os.path.join(self.stage.folder, "hub1.db")],
            cwd=ROOT, capture_output=True, text=True, timeout=PATIENCE_S, check=False)
        self.assertEqual(made.returncode, 0, made.stderr)
        self.stage.clocks.set(self.stage.clocks.now().replace(hour=16, minute=21))
        self.hub = self.stage.start_hub(counter=True, content=os.path.join(ROOT, "kiosk-config"))
        wait_until(lambda: self.hub.ctl("counter", check=False).returncode == 0, "the staff page")
        authority = re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.MULTILINE)[1]
        self.client = Form("https://" + self.hub.counter, authority)
        badge, pin = made.stdout.split()
        self.client.sign_in(types.SimpleNamespace(badge=badge, pin=pin))
        self.marks, self.broken, self.pages = set(), [], 0

    def check(self, name, status, page):
        self.assertEqual(status, 200, name)
        self.pages += 1
        self.stage.clocks.pass_s(1)  # The hub serves each client one page a second.
        self.marks.update(re.findall(r"&quot;&lt;z:(\w)&gt;", page))
        found = BROKEN.search(page)
        if found:
            self.broken.append("%s: %s" % (name, page[max(found.start() - 60, 0):found.end() + 9]))
        return page

    def get(self, path, fields=None):
        return self.check(path, *self.client.ask(path, fields))

    def press_look_buttons(self, page):
        """Some phone numbers are shown only after pressing a button that logs the access."""
        for form in page.split("<form ")[1:]:
            hidden = re.findall(r'type="hidden" name="(\w+)" value="([^"]*)"',
                                form.partition("</form>")[0])
            fields = {name: html.unescape(value) for name, value in hidden}
            if re.search("look|contact|phone", fields.get("part", "")) and "deed" in fields:
                self.get("/counter/ledger", fields)

    def crawl(self):
        paths, counts = ["/counter"], collections.Counter()
        for path in paths:
            self.assertLess(len(paths), PAGES_MAX, path)
            page = self.get(path)
            self.press_look_buttons(page)
            for link in re.findall(r'href="(/counter[^"#]*)', page):
                link = html.unescape(link)
                if link in paths or NOT_FOLLOWED.search(link):
                    continue
                counts[shape(link)] += 1
                if counts[shape(link)] <= ALIKE_MAX:
                    paths.append(link)
        return paths

    def upload(self):
        self.get("/counter/ledger/people/import")
        body = ('--cut\r\nContent-Disposition: form-data; name="token"\r\n\r\n%s\r\n'
                '--cut\r\nContent-Disposition: form-data; name="table"; filename="<z:I>.csv"\r\n'
                '\r\n%s\r\n--cut--\r\n' % (self.client.token, TABLE))
        request = urllib.request.Request(self.client.address + "/counter/import", body.encode(),
                                         {"Content-Type": "multipart/form-data; boundary=cut"})
        with self.client.opener.open(request, timeout=PATIENCE_S) as answer:
            self.check("the preview of an import", answer.status, answer.read().decode())

    def test_no_text_becomes_markup(self):
        paths = self.crawl()
        for path in ("/counter/guests", "/counter/search"):
            for words in ("0006", '"<z:f>'):
                self.get(path, {"find": words})
        self.upload()
        for row in self.hub.rows("SELECT ticket FROM request"):
            self.get("/counter/open", {"ticket": row["ticket"], "note": '"<z:f>'})
        for row in self.hub.rows("SELECT number FROM ticket WHERE kind IN('request', 'booking')"):
            self.check("/T/" + row["number"], *self.hub.get("/T/" + row["number"]))
        for path in paths:
            if path.count("/") <= 3 and "?" not in path:
                self.get(path + "?lang=en")
        self.assertEqual(self.broken, [])
        rows = re.sub(r"(?m)^#.*", "", (HERE / "ops.txt").read_text(encoding="utf-8"))
        expected = set(re.findall(r"~(\w)", rows)) - UNSHOWN_MARKS | OTHER_MARKS
        self.assertEqual(expected - self.marks, set(), "no page showed these marks")
        self.assertTrue(self.hub.rows("SELECT 1 FROM report_access WHERE kind = 'read'"
                                      " AND staff = 'h' AND subject LIKE 'people/person/%'"))
        print(self.pages, "pages")


if __name__ == "__main__":
    ending.main()
