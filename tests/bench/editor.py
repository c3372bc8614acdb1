#!/usr/bin/env python3
"""Times the content editor's slowest pages, on a hub that does nothing else.

    editor.py [ROUNDS]

It takes all updates at the example station of release 110ee341 with a draft, on a fresh hub in each
round. Then it opens the list of programmes with ten times the example's content. For each request
it prints the median and the longest time, and the median of the hub's processor time. The programs
come from YIZHAN_BIN, which should be optimised.
"""

import collections
import os
import pathlib
import re
import shutil
import statistics
import sys
import tarfile
import time
import unittest

from bench.office import multiply_content
from members import MemberTest
from stage import ROOT, Hub
from system.upgrade.updating import Manager
from system.upgrade.users import sign_in, submit

ROUNDS = int(sys.argv.pop(1)) if len(sys.argv) > 1 else 5
RELEASE = "110ee341"
LISTS = 4 * ROUNDS


def read_processor_ms(hub):
    tasks = pathlib.Path(f"/proc/{hub.process.pid}/task").glob("*/schedstat")
    return sum(int(task.read_text().split()[0]) for task in tasks) / 1e6


class EditorBench(MemberTest):
    def setUp(self):
        super().setUp()
        self.times = collections.defaultdict(list)

    def tearDown(self):
        print("\n median longest processor (ms)")
        for (_, name), times in self.times.items():
            wall, processor = zip(*times)
            print(f"{statistics.median(wall):7.0f} {max(wall):7.0f}"
                  f" {statistics.median(processor):9.0f}  {name}")

    def time_requests(self, hub, client, counts_steps):
        """Wraps the client so that each of its later HTTP requests is timed, including each request
        of a redirect chain."""
        exchange, steps = client.exchange, []

        def exchange_timed(method, path, *more):
            began, used = time.perf_counter(), read_processor_ms(hub)
            answer = exchange(method, path, *more)
            name = method + " " + re.sub(r"/[0-9a-f]{32}|\?.*", "", path)
            self.times[len(steps) * counts_steps, name].append(
                ((time.perf_counter() - began) * 1000, read_processor_ms(hub) - used))
            steps.append(name)
            return answer
        client.exchange = exchange_timed

    def add_manager(self, hub):
        said = hub.ctl("staff", "add", "--id", "qin", "--name", "秦", "--role", "head",
                       "--all-stations")
        return self.badge_of(said)

    def test_all_updates(self):
        with tarfile.open(f"{ROOT}/tests/system/upgrade/{RELEASE}.tar.xz") as archive:
            archive.extractall(self.stage.folder)
        kept = os.path.join(self.stage.folder, RELEASE)
        for n in range(ROUNDS):
            hub = Hub(self.stage, f"hub{n}", content=kept + "/content")
            for name in ("", ".key"):
                shutil.copy(f"{kept}/hub.db{name}", hub.db + name)
            self.stage.hubs.append(hub.start())
            manager = Manager(hub, self.add_manager(hub), "demo")
            client = manager.client
            self.time_requests(hub, client, True)
            manager.take(manager.open("all"))
            page = client.get("/counter/content/request/edit/come-by?station=demo")
            submit(client, page, 'id="editor"', {"f.line": "本站的说法", "do": "publish"})
            for path in ("", "/content", "/studio", "/updates"):
                client.get("/counter" + path)
            manager.take(manager.open("all"))
            client.get("/counter")
            hub.stop()

    def test_programmes(self):
        folder = os.path.join(self.stage.folder, "tenfold")
        multiply_content(f"{ROOT}/kiosk-config", folder)
        hub = self.stage.start_hub(content=folder, counter=True)
        client = sign_in(hub, *self.add_manager(hub))
        client.get("/counter/content")
        self.time_requests(hub, client, False)
        for _ in range(LISTS):
            self.assertEqual(client.get("/counter/content").status, 200)


if __name__ == "__main__":
    unittest.main()
