"""Tests the report that yizhan-preview prints, and its errors for bad input."""

import contextlib
import copy
import json
import os
import subprocess
import tempfile
import unittest

import ending
import stations
from bench.editing import preview, publish_photograph
from previewing import make_input, read_content, run_preview
from stage import BIN, CONTENT, PATIENCE_S, StageTest

OBJECTS = {"menu": "rider", "series": "haircut-day", "service": "bp-sugar", "room": "parlour",
           "page": "old-age", "lendable": "raincoats", "supply": "gloves", "queue": "bones",
           "request": "home-repair"}


def gather(variant, field):
    return [one for page in variant["pages"] for one in page[field]]


class ProgramTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        with tempfile.TemporaryDirectory() as folder:
            database = os.path.join(folder, "hub.db")
            subprocess.run([os.path.join(BIN, "yizhanctl"), "load", CONTENT, "--db", database],
                           capture_output=True, timeout=PATIENCE_S, check=True)
            cls.loaded = read_content(database)

    def setUp(self):
        self.content = copy.deepcopy(self.loaded)

    def find(self, kind, name):
        return next(row[2] for row in self.content if row[:2] == [kind, name])

    def report(self, kind, name, **more):
        result = run_preview(make_input(self.content, kind, name, **more))
        self.assertEqual((result.returncode, result.stderr), (0, b""))
        return json.loads(result.stdout)

    def test_every_kind_is_shown_in_four_variants(self):
        for kind, name in OBJECTS.items():
            variants = self.report(kind, name, may_wait=True)["variants"]
            self.assertEqual([(one["lang"], one["large"]) for one in variants],
                             [("zh", False), ("zh", True), ("en", False), ("en", True)])
            shown = self.find(kind, name)
            title = shown.get("greeting") or shown.get("name") or shown["title"]
            for variant in variants:
                self.assertIn(title[variant["lang"]], gather(variant, "texts"), kind)
                self.assertEqual(gather(variant, "misfits"), [], kind)

    def test_one_run_gives_the_report_and_a_page(self):
        given = make_input(self.content, "menu", "rider")
        self.assertEqual(run_preview(given, "--page", "1", "--report").stdout,
                         run_preview(given).stdout + run_preview(given, "--page", "1").stdout)

    def test_every_question_of_a_form_is_shown(self):
        texts = gather(self.report("request", "errand-shop")["variants"][0], "texts")
        for field in self.find("request", "errand-shop")["fields"]:
            self.assertIn(field["label"]["zh"], texts)

    def test_a_text_that_is_cut_is_named_in_its_language_and_size(self):
        long = "A line that is far too long for a small tile in the usual type size"
        self.find("menu", "resident")["items"][3]["line"]["en"] = long
        variants = self.report("menu", "resident")["variants"]
        self.assertEqual([gather(variant, "misfits") for variant in variants],
                         [[], [], [{"problem": "cut", "text": long}], []])

    def test_a_long_name_costs_only_its_own_line(self):
        tiles = self.find("menu", "resident")["items"]
        tiles += [{**copy.deepcopy(tiles[3]), "id": f"more-{n}"} for n in range(5)]
        tiles[4]["name"]["zh"] = "社区共享活动室"
        variants = self.report("menu", "resident")["variants"]
        self.assertEqual(gather(variants[0], "misfits"),
                         [{"problem": "long_name", "text": "社区共享活动室"}])

    def test_an_ellipsis_that_staff_wrote_is_no_misfit(self):
        self.find("menu", "resident")["items"][3]["line"]["zh"] = "代买…"
        self.assertEqual(gather(self.report("menu", "resident")["variants"][0], "misfits"), [])

    def test_a_closed_queue_is_shown_when_it_opens(self):
        now = self.report("queue", "bones")["at"]
        self.assertGreater(self.report("queue", "bones", may_wait=True)["at"], now)

    def test_a_season_is_shown_on_its_first_day(self):
        self.content.append(["season", "spring", {
            **self.find("menu", "resident"), "id": "spring", "name": {"zh": "春节"},
            "from": "2027-02-01", "until": "2027-02-20", "greeting": {"zh": "过年好"}}])
        texts = gather(self.report("season", "spring", may_wait=True)["variants"][0], "texts")
        self.assertIn("过年好", texts)
        self.assertIn("2月1日 周一  10:00", texts)

    def test_the_smallest_and_largest_screens(self):
        for width, height in ((480, 480), (4096, 480), (480, 4096)):
            self.assertTrue(self.report("request", "home-repair", width=width, height=height))

    def test_bad_input_is_explained(self):
        def menu(**more):
            return make_input(self.content, "menu", "resident", **more)
        for given, options, words in (
                (b"", (), "not JSON"), (b"[]", (), "the input needs"),
                (menu(station="west"), (), 'no station "west"'),
                (menu(id="none"), (), 'no menu "none"'),
                (menu(kind="grid"), (), "no page to preview"),
                (menu(kind="cake"), (), "not a kind of content"),
                (menu(width=0), (), "between 480 and 4096"), (menu(at=-1), (), "Unix time"),
                (menu(content=[["menu"]]), (), "row 1"), (menu() + b"\nabc", (), "not a picture"),
                (menu(), ("--page", "59"), "the last page is"),
                (menu(), ("--lang", "fr"), "expected zh or en")):
            result = run_preview(given, *options)
            self.assertEqual((result.returncode, result.stdout), (2, b""), words)
            self.assertIn(words, result.stderr.decode())


class PhotoTest(StageTest):
    def test_the_photo_of_an_event_replaces_its_cover(self):
        own = stations.start(self.stage, stations.CENTRE)
        event = own.id + "-micro-class"
        pictures = [preview(own.client, event, 1, contextlib.nullcontext)]
        publish_photograph(own.client, event)
        pictures.append(preview(own.client, event, 1, contextlib.nullcontext))
        self.assertEqual([one[:2] for one in pictures], [b"\xff\xd8"] * 2)
        covers = [subprocess.run(
            ["convert", "-", "-crop", "1000x500+40+180", "-scale", "10x5!", "-depth", "8", "rgb:-"],
            input=one, check=True, capture_output=True, timeout=PATIENCE_S).stdout
            for one in pictures]
        self.assertGreater(sum(abs(a - b) for a, b in zip(*covers)) / len(covers[0]), 20)


if __name__ == "__main__":
    ending.main()
