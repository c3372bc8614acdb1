"""Opens one staff page of each sort on a phone's screen, in a station that has a history.

No page may be wider than the screen, no menu may open outside it, tabs must take one row, and no
label may break inside a word (support/harness/phone_fit.js). A sample opens fewer pages, and
each in one language.
With YIZHAN_SHOTS=DIR each page leaves its picture there.
"""

import base64
import os
import pathlib
import re
import sys

import ending
from pages import TESTS, Browser, PageTest
from sampling import IS_SAMPLE

sys.path.append(str(TESTS / "fuzz"))

import crawl_station  # noqa: E402

PHONE = (390, 800)
CHECK = (TESTS / "support/harness/phone_fit.js").read_text("utf-8")
# Matches links that are not checked: file downloads, and sheets that are laid out for paper.
NOT_PAGES = re.compile(r"lang=|export=|\.(xlsx|pdf|csv|png|svg|webp)\b|/counter/(preview|slip)/")
PAGES_MAX = 900


def name_sort(link, ids):
    """Returns a key that is the same for the URLs of one sort of page. In a sample run, all pages
    of one ledger or section get the same key, except those of requests."""
    steps = re.split(r"[/.]", re.sub(r"^/counter(/ledger)?|[?#].*", "", link))[1:]
    words = [step if re.fullmatch("[a-z_]+", step) and step not in ids else "*"
             for step in steps[1:]]
    if IS_SAMPLE and steps[:1] != ["matter"]:
        return "/ledger/" in link, *steps[:1], bool(words)
    return "/ledger/" in link, *steps[:1], *words[:1], *words[1:][-1:]


def pass_on_a_request(made):
    """Passes an open request to a partner, which gives its page the most menus. Returns its
    ticket."""
    for row in made.hub.rows("SELECT ticket FROM request WHERE coalesce(closed_at, 0) = 0"):
        page = made.head.open("/counter/matter/%s/transfer" % row["ticket"])
        if partner := re.search(r'value="(job:[^"]+)"', page.markup):
            made.head.press(page, "words", typed={"to": partner[1], "words": "请上门看看"})
            if made.hub.rows("SELECT 1 FROM job WHERE ticket = ?", row["ticket"]):
                return row["ticket"]
    raise AssertionError("no open request can be passed to a partner")


class PhoneFitTest(PageTest):
    def test_every_page(self):
        made = crawl_station.Preparation(crawl_station.make_hub(self.stage), 30)
        made.add_records(0, made.members["crawl-officer"])
        for member in made.members.values():
            self.addCleanup(member.connection.close)
        self.origin = "http://127.0.0.1:%d" % made.hub.port
        self.browser = Browser(PHONE, os.path.join(self.stage.folder, "chromium.log"))
        self.addCleanup(self.browser.close)
        self.browser.open(self.origin + "/counter?station=demo")
        self.sign_in(self.browser, type("Clerk", (), made.logins["crawl-chief"]["fields"]))
        ids = {row["id"] for row in made.hub.rows("SELECT id FROM content")}
        job = pass_on_a_request(made)
        self.assertEqual(self.check("/counter/matter/" + job, "zh")["menus"], 3)
        waiting = ["/counter/more?station=demo", "/counter/matter/" + job, *made.pages]
        seen, faults, menus = set(), {}, 0
        while waiting:
            link = waiting.pop(0)
            sort = name_sort(link, ids)
            if sort in seen or NOT_PAGES.search(link):
                continue
            seen.add(sort)
            self.assertLess(len(seen), PAGES_MAX)
            for lang in ["zh" if len(seen) % 3 else "en"] if IS_SAMPLE else ("zh", "en"):
                found = self.check(link, lang)
                faults.update({fault: link for fault in found["faults"] if fault not in faults})
                menus += found["menus"]
                waiting += found["links"]
        print("%d sorts of page, %d menus" % (len(seen), menus))
        self.assertEqual(len(faults), 0,
                         "".join("\n%s: %s" % (link, fault) for fault, link in faults.items()))
        self.assertGreater(len(seen), 60)
        self.assertGreater(menus, 3)

    def check(self, link, lang):
        link = link.partition("#")[0]
        self.browser.ask("Page.navigate",
                         url=self.origin + link + ("&" if "?" in link else "?") + "lang=" + lang)
        self.browser.run("""new Promise(done => document.readyState === "complete" ? done() :
                            addEventListener("load", () => done()))""")
        if os.environ.get("YIZHAN_SHOTS"):
            picture = self.browser.ask("Page.captureScreenshot", format="png")["data"]
            name = "phone-%s-%s.png" % (re.sub(r"\W+", "-", link)[9:80], lang)
            pathlib.Path(os.environ["YIZHAN_SHOTS"], name).write_bytes(base64.b64decode(picture))
        return self.browser.run(CHECK)


if __name__ == "__main__":
    ending.main()
