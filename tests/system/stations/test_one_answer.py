"""Tests that a station made by the wizard promises only what its manager chose, and that its search
answers a plain question."""

import re
import unittest
import urllib.parse

import stations
from system.stations import test_claims, test_programmes
from system.upgrade.users import expect, submit, text


class OneAnswer(test_programmes.StationTest):
    def begin_with_phones(self, answers):
        self.own, self.resident = test_claims.start_with_phones(self.stage, answers)
        self.hub = self.own.hub
        self.manager = test_programmes.Manager(self.hub, (self.own.badge, self.own.pin),
                                               self.own.id)
        self.client = self.manager.client

    def search_phone(self, words):
        return text(self.resident.get(f"/S/{self.own.id}/services?q={urllib.parse.quote(words)}"))

    def a_notice_with_emoji_gets_one_warning(self):
        body = "1\u20e3 ✅带证件 🎉🎉👍🏽\n2\u20e3 ❌别开车 📢😀"
        page = submit(self.client, self.open("content/notice"), 'id="editor"',
                      {"do": "post", "f.title": "大扫除", "f.body": body, "f.until": "1月16日"})
        self.assertEqual(set(re.findall("显示不出[^<]*：([^<]*)", text(page))), {"🎉👍📢😀"})
        submit(self.client, page, 'id="editor"', {"do": "post"})
        self.assertIn(body, [one.get("body") for one in self.read_objects().values()])

    def a_phone_finds_the_hours(self):
        for words in "周六有人吗", "周二有人吗", "周末", "Saturday", "hours":
            self.assertIn("10:00–14:00", self.search_phone(words), words)

    def a_lawyer_brings_no_phone_lessons(self):
        self.start("services.law-advice", {"f.services.law-advice." + key: value for key, value in (
            ("days", "wed"), ("hours", "10:00-12:00"), ("where", "东屋"))})
        lessons = f"page/{self.own.id}-phone-lessons"
        self.assertNotIn(lessons, list(self.read_objects()))
        self.start("pages.phone-lessons")
        self.assertIn(lessons, list(self.read_objects()))

    def a_leak_has_one_answer(self):
        for words in "下水道堵了", "楼道漏水":
            self.assertRegex(self.search_phone(words), "漏水.{1,4}下水", words)
        self.assertNotIn("Use Small repairs", str(self.read_objects()))

    def a_phone_speaks_neither_of_slips_nor_of_residents(self):
        home, forms = "/S/" + self.own.id, "/R/" + self.own.id
        links = set(re.findall(forms + r"/[\w-]+", text(self.resident.get(forms))))
        self.assertTrue(links)
        for path in home, home + "/services", home + "/activities", forms, *links:
            self.assertNotRegex(text(self.resident.get(path)), "小票|居民", path)

    def a_wall_links_its_form(self):
        self.start("pages.topics", {"f.pages.topics." + key: value for key, value in (
            ("days", "wed"), ("hours", "10:00-12:00"), ("where", "东屋"))})
        wall = next(name for name in self.read_objects() if name.startswith("wall/"))
        expect(self.resident.get(f"/S/{self.own.id}/walls/{wall[len('wall/'):]}"),
               f"R/{self.own.id}/{self.read_objects()[wall]['request']}")

    def english_does_not_turn_the_kiosk_chinese(self):
        kiosk = self.own.start_kiosk()
        kiosk.tap("nav.lang")
        for words, is_found in ("english", False), ("chinese", True):
            kiosk.tap("home.search")
            kiosk.type(words)
            found = kiosk.wait(lambda tree: words in tree.text(), "the search").ids("found.")
            self.assertEqual("found.function.lang" in found, is_found, words)
            kiosk.tap("nav.home")

    def test_the_rest_stop(self):
        self.begin_with_phones(stations.REST_STOP)
        for step in (self.a_notice_with_emoji_gets_one_warning, self.a_phone_finds_the_hours,
                     self.a_phone_speaks_neither_of_slips_nor_of_residents,
                     self.a_lawyer_brings_no_phone_lessons, self.a_leak_has_one_answer,
                     self.a_wall_links_its_form, self.english_does_not_turn_the_kiosk_chinese):
            with self.subTest(step.__name__):
                step()


if __name__ == "__main__":
    unittest.main()
