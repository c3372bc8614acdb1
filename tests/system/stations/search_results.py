"""Prints the first three results of each line of a file at a centre that the wizard has made, on
the kiosk and on a phone.

    search_results.py FILE
"""

import dataclasses
import html
import itertools
import os
import pathlib
import re
import subprocess
import sys
import urllib.parse

import plain_client
import stations
from clocks import MORNING
from stage import BIN, PATIENCE_S, Stage

FIRST_FEW = 3
PHONE_SEARCHES_AN_HOUR = 30  # This is fewer than the hub allows from one address.


@dataclasses.dataclass
class Results:
    # If False, the page says that it has no answer, and the rows are only related results.
    is_found: bool
    rows: list  # Each row is (KIND/ID without the station's prefix, name).

    @property
    def ids(self):
        return [row[0] for row in self.rows]

    def __str__(self):
        names = " | ".join(name for _, name in self.rows[:FIRST_FEW])
        return names if self.is_found else "(no answer) " + names


class Searcher:
    def __init__(self, stage, answers):
        self.own = own = stations.start_empty_hub(stage)
        own.hub.stop()
        own.hub.options, own.hub.public_url = ["--phones", "on"], "https://yizhan.example"
        own.hub.start()
        own.client, self.resident = (plain_client.Client(own.hub.port) for _ in range(2))
        own.client.sign_in(own.manager)
        own.id = stations.answer_wizard(own.client, answers)
        self.content, self.asked = own.export(), 0

    def strip(self, name):
        return name.replace(f"/{self.own.id}-", "/")

    def ask_kiosk(self, queries):
        done = subprocess.run([os.path.join(BIN, "list_results"), self.content, self.own.id],
                              input="".join(one + "\n" for one in queries), capture_output=True,
                              text=True, timeout=PATIENCE_S, check=True)
        lines = [line.split("\t") for line in done.stdout.splitlines()]
        return [Results(state == "found", list(zip(map(self.strip, rest[::2]), rest[1::2])))
                for state, *rest in lines]

    def get_page(self, query):
        self.asked += 1
        if self.asked % PHONE_SEARCHES_AN_HOUR == 0:
            self.own.hub.stage.clocks.pass_s(3600)
        page = self.resident.get(f"/S/{self.own.id}/services?q=" + urllib.parse.quote(query))
        assert page.status == 200, (query, page.status)
        return page.body.decode()

    def ask_phone(self, query):
        page = self.get_page(query)
        links = re.findall(r'<a class="open" href="([^"]+)">(.*?)</a>', page)
        # The link to all services follows the results.
        links = itertools.takewhile(lambda link: not link[0].endswith("/services"), links)
        rows = [(self.strip(re.sub(r".*/services/|.*/S/\w+/", "", path)), html.unescape(name))
                for path, name in links]
        rows = [("function/hours" if path.endswith("#hours") else path, name)
                for path, name in rows]
        return Results('id="nothing"' not in page, rows)


def main(path):
    lines = pathlib.Path(path).read_text("utf-8").splitlines()
    queries = [line.split("\t")[0] for line in lines if line.strip() and not line.startswith("#")]
    with Stage(MORNING) as stage:
        searcher = Searcher(stage, stations.CENTRE)
        for query, at_kiosk in zip(queries, searcher.ask_kiosk(queries)):
            print(f"{query}\n  kiosk: {at_kiosk}\n  phone: {searcher.ask_phone(query)}")


if __name__ == "__main__":
    main(sys.argv[1])
