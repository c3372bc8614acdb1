"""Tests that after a list of official errands is imported, residents still find each errand under
the topic where it was before."""

import html
import re
from urllib.parse import urljoin

import ending
import stations
from errand_lists import Guide, read_words
from features.errands.test_lists import sample
from system.stations.search_results import Searcher
from system.stations.test_programmes import StationTest
from system.upgrade.users import text


class Topics(StationTest):
    def setUp(self):
        super().setUp()
        centre = Searcher(self.stage, stations.CENTRE)
        self.own, self.client, self.resident = centre.own, centre.own.client, centre.resident
        self.guide = Guide(self.own.hub, self.client, self.own.id)

    def read_topics(self):
        """Returns the names of the errands in each topic that a phone lists."""
        def read_rows(path, part):
            page = self.resident.get(path)
            return {html.unescape(name): urljoin(path, link) for link, name in re.findall(
                rf'href="([^"]*/services/{part}/[^"]*)">(.*?)</a>', text(page))}
        topics = read_rows(f"/S/{self.own.id}/services/errands", "errands")
        return {name: list(read_rows(link, "page")) for name, link in topics.items()}

    def test_a_row_is_listed_where_the_errand_that_it_replaces_was(self):
        before = self.read_topics()
        self.assertIn("高龄津贴", before["老人"])
        for topic in ("社保", "老人"):
            self.assertIn("养老金资格认证", before[topic])
        for number in range(1, 6):
            done = self.guide.load(sample(number))
            after, pages = self.read_topics(), self.guide.read_pages()
            self.assertEqual(list(after)[:len(before)], list(before), number)
            for name, row in self.guide.read_loaded().items():
                self.assertTrue(any(name in names for names in after.values()), name)
                for old in row.get("replaces", ()):
                    self.assertIn(name, after[pages[old]["card"]["topic"]["zh"]])
            for names in after.values():
                self.assertEqual(len(names), len(set(names)))
            if number == 1:
                self.assertEqual(list(after), list(before))
                self.assertEqual(after["救助和助残"][:3], ["最低生活保障申请", "临时救助申请", "残疾人证新办"])
            self.guide.press(done, "undo")

    def test_a_new_centre_is_reminded_of_its_unnamed_workers(self):
        self.assertIn("填上网格员", read_words(self.client.get("/counter")))


if __name__ == "__main__":
    ending.main()
