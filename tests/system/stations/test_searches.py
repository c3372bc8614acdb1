"""A station of the wizard answers the searches that residents come with, and says so briefly when
it cannot."""

import pathlib
import re

import ending
import stations
import yaml
from stage import ROOT, StageTest
from system.stations.search_results import FIRST_FEW, Searcher

ERRANDS = yaml.safe_load(pathlib.Path(ROOT, "assets/setup/errands.yaml").read_bytes())["pages"]
# For each entry of the errand guide, the only services and forms that a search for it may also
# find.
HANDLERS = {"legal-aid": {"service/law-advice"}, "unpaid-wages": {"service/law-advice"}}


def is_form(name):
    return name.startswith(("request/", "service/"))


def find_example(name):
    """Returns the id without its kind, and without the hash that ends the id of a station's own
    version of a shared form."""
    return re.sub(r".*/|-[0-9a-f]{12}$", "", name)


class SearchesTest(StageTest):
    maxDiff = None

    def check_names(self, errands, all_results):
        faults = []
        for errand, results in zip(errands, all_results):
            strays = set(filter(is_form, results.ids)) - HANDLERS.get(errand["id"], set())
            if not results.is_found or results.ids[0] != "page/" + errand["id"] or strays:
                faults.append((errand["name"]["zh"], results.ids))
        self.assertEqual(faults, [])

    def check_answers(self, wanted, all_results):
        faults = [(query, results.ids) for (query, ids), results in zip(wanted, all_results)
                  if not results.is_found
                  or ids.isdisjoint(map(find_example, results.ids[:FIRST_FEW]))]
        self.assertEqual(faults, [])

    def each_errand_is_found_by_its_name(self):
        names = [one["name"]["zh"] for one in ERRANDS]
        self.check_names(ERRANDS, self.searcher.ask_kiosk(names))
        self.check_names(ERRANDS[::3], map(self.searcher.ask_phone, names[::3]))

    def each_errand_is_found_by_its_words(self):
        wanted = [(word, {one["id"]}) for one in ERRANDS
                  for word in one.get("found_by", {}).get("zh", "").split()]
        self.check_answers(wanted, self.searcher.ask_kiosk(query for query, _ in wanted))

    def everyday_searches_are_answered(self):
        lines = pathlib.Path(__file__).with_name("centre_queries.tsv").read_text("utf-8")
        wanted = [(query, set(ids.split()))
                  for query, ids in re.findall(r"(?m)^(.+)\t(.+)$", lines)]
        self.check_answers(wanted, self.searcher.ask_kiosk(query for query, _ in wanted))

    def a_service_and_its_form_are_one_result(self):
        for query, twins in (("调解", {"service/mediation", "request/mediation"}),
                             ("搬东西", {"service/lend-a-hand", "request/small-help"})):
            for results in *self.searcher.ask_kiosk([query]), self.searcher.ask_phone(query):
                self.assertEqual(len(twins & set(results.ids)), 1, results)

    def no_answer_offers_one_way_to_ask(self):
        kiosk = self.searcher.own.start_kiosk()
        kiosk.tap("home.search")
        tree = kiosk.type("youyong")
        self.assertEqual(set(tree.ids("search.")) - {"search.all"}, {"search.call"})
        page = self.searcher.get_page("游泳")
        self.assertIn('id="nothing"', page)
        self.assertEqual(re.findall(r'href="[./]*R/\w+/([\w-]+)', page), ["message"])
        link = re.search(r'href="[./]*(R/[^"]*)"', page)[1]
        self.assertIn('>游泳</textarea>', self.searcher.resident.get("/" + link).body.decode())

    def test_a_centre(self):
        self.searcher = Searcher(self.stage, stations.CENTRE)
        for step in (self.no_answer_offers_one_way_to_ask, self.each_errand_is_found_by_its_name,
                     self.each_errand_is_found_by_its_words, self.everyday_searches_are_answered,
                     self.a_service_and_its_form_are_one_result):
            with self.subTest(step.__name__):
                step()

    def test_a_point_has_all_errands_and_a_rest_stop_a_few(self):
        few = [one for one in ERRANDS if one["with"] == "menus"]
        for answers, errands in (stations.POINT, ERRANDS), (stations.REST_STOP, few):
            searcher = Searcher(self.stage, answers)
            self.check_names(errands, searcher.ask_kiosk(one["name"]["zh"] for one in errands))
            pages = pathlib.Path(searcher.content, searcher.own.id, "pages.yaml").read_text("utf-8")
            self.assertEqual(len(re.findall("(?m)^ +card:", pages)), len(errands))

    def test_errands_name_what_would_waste_a_journey(self):
        cards = {one["id"]: str(one["card"]) for one in ERRANDS}
        for errand, words in (("residence", "住满半年.*每住满一年的前一个月内"),
                              ("passport", "未满 16 周岁另带：监护人的身份证、监护关系的证明"),
                              ("driving-licence", "身体条件证明"),
                              ("unpaid-wages", "一年从离职那天算起"),
                              ("marriage", "第 31 到 60 天，两人再一起去"),
                              ("maternity", "配偶没有工作的")):
            self.assertRegex(cards[errand], words)

    def test_no_errand_has_an_amount_or_a_date(self):
        for errand in ERRANDS:
            self.assertNotRegex(str(errand), r"\d ?(元|yuan)|checked")


if __name__ == "__main__":
    ending.main()
