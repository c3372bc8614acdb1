"""Checks the staff guide: each staff page links to its section, no link is dead, and the button
labels that it quotes match the programs'."""

import base64
import pathlib
import re

from pages import Form, PageTest

import ending
from stage import ROOT

GUIDE = pathlib.Path(ROOT, "src/hub/web/guide")
PAGES = {"/counter/guide/" + path.stem for path in GUIDE.glob("*.html") if path.stem != "index"}
SHEETS = ["/counter/guide/" + name for name in ("centre", "rest-stop", "service-point")]
OLD_ANCHORS = ("start", "clerk", "officer", "head", "trouble")
LOAD_PICTURES = """Promise.all([...document.images].map(async image => {
    image.loading = "eager";
    await image.decode();
    return [image.src.split("/").pop(),
            Math.abs(image.naturalWidth - image.getAttribute("width")) <= 1];
}))"""


def part(page, pattern):
    return re.search(pattern, page, re.DOTALL)[0]


def links(markup):
    return re.findall(r'href="(/counter[^"]*)"', markup)


class GuideTest(PageTest):
    def test_guide(self):
        self.begin(count=1, content=str(pathlib.Path(ROOT, "kiosk-config")),
                   public_url="https://hub.example", options=["--phones", "on"])
        self.stranger = Form(self.page, self.hub.db + ".counter.crt")
        self.client = Form(self.page, self.hub.db + ".counter.crt")
        self.client.sign_in(self.head)
        self.nothing_is_dead(self.staff_pages_lead_to_it())
        self.a_browser_shows_it()

    def find_guide(self, client, path):
        status, page = client.ask(path)
        self.assertEqual(status, 200, path)
        top = part(page, '<div class="top">.*?</header>')
        link, = (one for one in links(top) if "/guide" in one)
        return link

    def staff_pages_lead_to_it(self):
        entries = links(part(self.client.ask("/counter")[1], '<nav class="side".*?class="rest"'))
        header = pathlib.Path(ROOT, "src/hub/web/navigation.h").read_text("utf-8")
        names = set(re.findall(r"NAV_\w+", part(header, "enum nav_entry {.*?}")))
        self.assertEqual(len(entries), len(names - {"NAV_NONE", "NAV_ENTRIES"}))
        found = {self.find_guide(self.client, path) for path in entries}
        self.assertEqual(len(found), len(entries))
        others = links(part(self.client.ask("/counter/more")[1], "<main.*</main>"))
        others += ["/counter/" + path for path in (
            "new", "new/book", "search", "admin/enrol", "admin/kiosk/demo-1",
            "ledger/people/import", "signups/half-past-four.2027-01-13")]
        found |= {self.find_guide(self.client, path) for path in others if "lang=" not in path}
        found.add(self.find_guide(self.stranger, "/counter"))
        self.assertEqual({link.partition("#")[0] for link in found}, PAGES - set(SHEETS))
        return found

    def nothing_is_dead(self, wanted):
        pages = {}
        for path in (*PAGES, "/counter/guide", "/counter/guide/all"):
            status, page = self.stranger.ask(path)
            self.assertEqual(status, 200, path)
            pages[path] = part(page, "<main.*</main>")
            wanted |= set(links(pages[path])) - {"/counter"}
        for link in wanted | {"/counter/guide#" + anchor for anchor in OLD_ANCHORS}:
            path, _, anchor = link.partition("#")
            self.assertIn(path, pages)
            self.assertTrue(not anchor or 'id="%s"' % anchor in pages[path], link)
        anchors = re.findall(r' id="([^"]+)"', pages["/counter/guide/all"])
        self.assertEqual(len(anchors), len(set(anchors)))
        self.assertEqual(self.stranger.ask("/counter/guide/nothing")[0], 404)

    def a_browser_shows_it(self):
        browser = self.open_browser()
        self.sign_in(browser, self.li)
        browser.go("/guide/today")
        browser.follow("main a[href='/counter/guide']")
        first_list = browser.value("document.querySelector('main ul').innerHTML")
        self.assertEqual(links(first_list), SHEETS)
        for path in SHEETS:
            browser.follow(f"main a[href='{path}']")
            pdf = browser.ask("Page.printToPDF", paperWidth=8.27, paperHeight=11.69)["data"]
            self.assertEqual(len(re.findall(rb"/Type /Page\b", base64.b64decode(pdf))), 1, path)
            browser.follow("main a[href='/counter/guide']")
        browser.follow("main a[href='/counter/guide/all']")
        self.assertEqual(dict(browser.run(LOAD_PICTURES)),
                         {path.name: True for path in GUIDE.glob("*.webp")})
        self.check_page(browser, "guide")
        browser.resize((320, 700))
        browser.wait("innerWidth === 320")
        self.assertLessEqual(browser.value("document.documentElement.scrollWidth"), 320)

    def test_the_words_on_buttons_exist(self):
        """Checks that each button label that the guide quotes is a message of the programs. The
        quote may leave out a number or name at either end of the message, a plus sign before it,
        and an explanation after it."""
        labels = set()
        for path in pathlib.Path(ROOT, "assets/lang").rglob("zh.po"):
            for text in re.findall(r'^msgstr "(.+)"$', path.read_text("utf-8"), re.MULTILINE):
                labels.add(re.sub(r"^\{1\}|[ （]*\{1\}( 处)?）?$", "", text))
                labels.add(re.sub(r"^＋ |（.+）$|：.+$", "", text))
        words = {word for path in GUIDE.glob("*.html")
                 for word in re.findall("<b>(.*?)</b>", path.read_text("utf-8"))}
        self.assertIn("我来接单", words)
        self.assertEqual(words - labels, set())


if __name__ == "__main__":
    ending.main()
