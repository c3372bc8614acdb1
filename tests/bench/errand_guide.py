#!/usr/bin/env python3
"""Compares a centre that has loaded 700 errands with one that has loaded 70.

    errand_guide.py [ROUNDS]

The two take turns, so both meet the same machine. It prints the median processor time of the kiosk
or the hub for each step, and the ratio. YIZHAN_BIN should have optimised programs.
"""

import collections
import contextlib
import pathlib
import statistics
import sys
import unittest

import stations
from bench.tour import wait_for_rest
from errand_lists import Guide, make_list
from members import MemberTest
from system.upgrade.users import submit

ROUNDS = int(sys.argv.pop(1)) if len(sys.argv) > 1 else 7
SIZES = (70, 700)
LETTERS = "yiliao"


def read_processor_ms(process, threads="*"):
    tasks = pathlib.Path(f"/proc/{process.pid}/task").glob(threads + "/schedstat")
    return sum(int(task.read_text().split()[0]) for task in tasks) / 1e6


class Centre:
    def __init__(self, stage, size):
        self.own, self.times = stations.start(stage, stations.CENTRE), collections.defaultdict(list)
        self.guide = Guide(self.own.hub, self.own.client, self.own.id)
        with self.timed("the import, with its preview", self.own.hub.process):
            self.guide.load(make_list(size))
        self.errands = [one["id"] for one in self.guide.read_loaded().values()]
        self.kiosk = self.own.start_kiosk()
        self.kiosk.wait_revision()

    @contextlib.contextmanager
    def timed(self, step, process, threads="*"):
        began = read_processor_ms(process, threads)
        yield
        self.times[step].append(read_processor_ms(process, threads) - began)

    def touch(self, step, target):
        """Measures the CPU time that the kiosk's drawing thread uses for one tap on `target`, from
        the touch until it is idle. `step` is the name to record it under."""
        node, process = self.kiosk.settled().node(target), self.kiosk.process
        wait_for_rest(self.kiosk)
        with self.timed(step, process, str(process.pid)):
            self.kiosk.display.hand.tap(*node.centre)
            self.kiosk.settled()

    def use_kiosk(self):
        self.kiosk.stop()
        process = self.kiosk.start().process
        self.times["the kiosk's start"].append(read_processor_ms(process, str(process.pid)))
        self.touch("the list of topics", "办事指南")
        self.touch("the list of one topic", self.kiosk.settled().ids("topic.")[0])
        self.kiosk.tap("nav.home")
        self.kiosk.tap("home.search")
        for place, letter in enumerate(LETTERS):
            self.touch(f"a search's {'further' if place else 'first'} key", "key." + letter)
        self.kiosk.end_visit()

    def publish(self, number):
        client = self.own.client
        page = client.get(f"/counter/content/page/edit/{self.errands[number]}")
        review = submit(client, page, 'id="editor"', {"do": "publish", "f.card.note": f"改{number}"})
        with self.timed("publishing one change", self.own.hub.process):
            submit(client, review, 'data-part="publish"')
        self.kiosk.wait_revision()


class GuideBench(MemberTest):
    def test_sizes(self):
        small, large = (Centre(self.stage, size) for size in SIZES)
        for number in range(ROUNDS):
            for centre in (small, large):
                centre.use_kiosk()
                centre.publish(number)
        print(f"\n{SIZES[0]:7} {SIZES[1]:7}  ratio  (processor ms)")
        for step in small.times:
            few, many = (statistics.median(centre.times[step]) for centre in (small, large))
            print(f"{few:7.1f} {many:7.1f} {many / few:6.2f}  {step}")


if __name__ == "__main__":
    unittest.main()
