"""Crawls the staff pages, and types every row of spellings.tsv into each date and time field."""

import collections
import os
import pathlib
import re

import ending
import stations
from fuzz.crawl_client import Member
from pages import IS_SAMPLE, Clerk, PageTest
from paths import ROOT

TABLE = pathlib.Path(__file__).with_name("spellings.tsv").read_text("utf-8")
ROWS = [line.split("\t") for line in TABLE.splitlines() if not line.startswith("#")]
REFUSAL = re.compile("没看懂|没有“[^”]*”这|分不清|下午还是凌晨|星期对不上")
SKIPPED = re.compile(r"lang=|\.(xlsx|csv|ics|pdf|png|webp|svg)"
                     r"|/(guide|figures|retire|copy|photo|stop)\b")
# A form reads its date or time field only if these choices are selected.
CHOICES = {"date": "own", "when": "later"}
# For each date or time field, the values that other fields of its form need. The reason for moving
# a session and the place of an outage are deliberately too long, so that nothing is saved.
CONDITIONS = {"f.repeat.dates": {"f.repeat.every": "date"}, "date": {"note": "长" * 40},
              "f.kinds.0.until": {"f.kinds.0.way": "call"},
              "f.closes_minutes.time": {"f.closes_minutes.day": "1"},
              **{"f.outage_" + field: {"f.outage": "water", "f.outage_place": "长" * 40}
                 for field in ("day", "starts", "ends")}}
STRIDE = 7 if IS_SAMPLE else 1
# Most programme pages are skipped: they are many and slow, and one function draws all their date
# fields.
UNSAMPLED = re.compile(r"/programmes/(?!(form/)?(series\.(holiday-care|feast-show)"
                       r"|gifts\.ginger-tea))")
PAGES_MAX = 1500


class Fields(PageTest):
    def crawl(self, head, ids):
        """Crawls the staff pages, and returns the link and the kind of each date or time field,
        keyed by its page's URL pattern and its name."""
        links, seen, fields = collections.deque(["/counter", "/counter/more"]), set(), {}
        while links:
            link = links.popleft()
            steps = re.split(r"[/?&=]|%2F", re.sub(r"[?&](?!open=)\w+=[^&]*", "", link))
            pattern = "/".join("*" if re.search(r"\d", step) or i > 3 and step in ids else step
                               for i, step in enumerate(steps[:8]))
            if pattern in seen or SKIPPED.search(link) or IS_SAMPLE and UNSAMPLED.search(link):
                continue
            seen.add(pattern)
            self.assertLess(len(seen), PAGES_MAX)
            page = head.open(link)
            self.assertNotRegex(page.markup, r'<input[^>]* type="(date|time|month)', link)
            links.extend(page.offered)
            for control in (one for form in page.forms for one in form.controls):
                if "data-moment" in control:
                    key = ("/".join(pattern.split("/")[2:4]), re.sub(r"\d+", "", control["name"]))
                    fields.setdefault(key, (link, control["name"], control["data-moment"]))
        return fields

    def read_form(self, head, link, name):
        page = head.open(link)
        form = next(one for one in page.forms if any(
            control["name"] == name and "data-moment" in control for control in one.controls))
        values = {**form.shown, **{key: value for key, value in CHOICES.items()
                                   if value in form.fields.get(key, ())}}
        values.update(form.buttons[:1])
        values.update(CONDITIONS.get(name, {}))
        if "/content/" in link:
            values["do"] = "save"
        return form, values

    def test_every_field_takes_the_same_spellings(self):
        hub = self.stage.start_hub(content=os.path.join(ROOT, "kiosk-config"), counter=True)
        clerk = Clerk(hub, "wang", "head")
        head = Member(hub.port, "wang", {"fields": {"badge": clerk.badge, "pin": clerk.pin}})
        self.addCleanup(head.connection.close)
        fields = self.crawl(head, {row["id"] for row in hub.rows("SELECT id FROM content")})
        print(len(fields), "fields")
        self.assertLessEqual({"ledger/closures", "ledger/rota", "content/series", "sessions/move",
                              "admin/log", "requests", "programmes/series.holiday-care"},
                             {page for page, _ in fields})
        for n, (link, name, kind) in enumerate(fields.values()):
            rows = [row for row in ROWS if kind.startswith(row[0])]
            with self.subTest(link=link, name=name):
                form, values = self.read_form(head, link, name)
                # Try the invalid spellings first, so that none of them stays in the form's saved
                # draft.
                for _, typed, meant in reversed(rows[n % STRIDE::STRIDE]):
                    answer = head.submit(form, {**values, name: typed})
                    self.assertLess(answer.status, 500)
                    self.assertEqual(bool(REFUSAL.search(answer.text)), meant[0] == "!", typed)
                    # After a successful save, the form is out of date.
                    if "/edit/" in link and meant[0] != "!":
                        form, values = self.read_form(head, link, name)

    def test_the_calendar_fills_in_a_day(self):
        station = stations.start(self.stage, stations.POINT)
        self.hub = station.hub
        browser = self.open_browser()
        self.sign_in(browser, station)
        browser.open(self.page + "/counter/ledger/closures/other")
        browser.wait_for("html.has-day-picker #field-first")
        browser.value("document.querySelector('#field-first').dispatchEvent("
                      "new KeyboardEvent('keydown', {key: 'ArrowDown', bubbles: true}))")
        browser.click(".day-picker b + button")
        self.check_with_axe(browser, "calendar")
        browser.click(".day-picker [value='2027-02-20']")
        browser.follow("[value='closure.next']")
        self.assertIn("2月20日 周六 没人值班", browser.text())


if __name__ == "__main__":
    ending.main()
