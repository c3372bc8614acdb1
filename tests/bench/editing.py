#!/usr/bin/env python3
"""Times the editor's preview and the take-back of many edits, as office.py does under load.

    editing.py [ROUNDS]

On a hub that does nothing else, it prints the mean processor time of the hub and the programs
that it runs. YIZHAN_BIN should have optimised programs.
"""

import collections
import contextlib
import html
import os
import pathlib
import random
import re
import statistics
import struct
import sys
import unittest
import zlib

import stations
from errand_lists import Guide, make_list
from plain_client import Form
from stage import StageTest
from system.upgrade.users import expect, read_form, submit, text

FORM = 'id="editor"'
ERRANDS = (100, 1000)


def make_photograph(seed, width=1280, height=960):
    """Returns a PNG of colour gradients with noise, which is as hard to compress as a
    photograph."""
    def chunk(body):
        return struct.pack(">I", len(body) - 4) + body + struct.pack(">I", zlib.crc32(body))
    chance, faint = random.Random(seed), bytes(value % 24 for value in range(256))
    slope = bytes(abs(x // 3 * (1 + x % 3) // 4 % 440 - 220) for x in range(3 * (width + height)))
    rows = []
    for y in range(height):
        # Add the two rows as big integers, which is fast. That is safe because no byte's sum
        # overflows.
        row = sum(int.from_bytes(part, "big") for part in (
            slope[3 * y:3 * (y + width)], chance.randbytes(3 * width).translate(faint)))
        rows.append(row.to_bytes(1 + 3 * width, "big"))
    return b"\x89PNG\r\n\x1a\n" + b"".join(map(chunk, (
        b"IHDR" + struct.pack(">IIBBBBB", width, height, 8, 2, 0, 0, 0),
        b"IDAT" + zlib.compress(b"".join(rows), 1), b"IEND")))


def publish_photograph(client, event):
    page = submit(client, client.get("/counter/content/series/edit/" + event), FORM,
                  {"picture_file": make_photograph(1)}, action="/counter/picture")
    submit(client, submit(client, page, FORM, {"do": "publish"}), 'data-part="publish"')


def preview(client, event, rounds, timed):
    """Requests the editor's live preview of an event `rounds` times, as preview.js does after a
    pause in typing. Returns the last preview picture."""
    page = client.get("/counter/content/series/edit/" + event)
    follow = html.unescape(re.search(r'data-follow="([^"]+)"', text(page))[1])
    for number in range(rounds):
        values = {**read_form(page, FORM)[1], "f.line": f"第 {number} 种说法"}
        with timed():
            card = expect(client.submit(Form(follow, "POST", False), values), "preview-look")
            picture = client.get(re.search(r'src="(/counter/preview/[^"]+)"', text(card))[1])
        assert picture.status == 200, text(picture)
    return picture.body


def take_back_last(client, station):
    records = client.get(f"/counter/studio/{station}/records")
    page = client.get(next(link for link in records.links if "/back/_/" in link))
    return lambda: expect(submit(client, page, 'data-part="back"'), 'data-part="again"')


def take_back_errands(client, station, count, timed):
    """Imports `count` entries of the guide to official errands, imports them again with another
    street in their addresses, and times undoing that second import."""
    guide, table = Guide(None, client, station), make_list(count)
    guide.load(table)
    guide.load(table.replace("青禾路".encode(), "白杨路".encode()))
    press = take_back_last(client, station)
    with timed():
        press()


class EditingBench(StageTest):
    rounds = 30

    def read_processor_ms(self):
        """Returns the CPU time in ms of the hub and its ended children. It is known only in clock
        ticks, so the caller uses the mean of the rounds."""
        folder = pathlib.Path(f"/proc/{self.own.hub.process.pid}")
        ticks = sum(map(int, (folder / "stat").read_text().rpartition(")")[2].split()[11:15]))
        return 1000 * ticks / os.sysconf("SC_CLK_TCK")

    @contextlib.contextmanager
    def timed(self, step):
        began = self.read_processor_ms()
        yield
        self.times[step].append(self.read_processor_ms() - began)

    def test_steps(self):
        self.own = stations.start(self.stage, stations.CENTRE)
        self.times = collections.defaultdict(list)
        client, event = self.own.client, self.own.id + "-micro-class"
        preview(client, event, self.rounds, lambda: self.timed("a preview with a built-in cover"))
        publish_photograph(client, event)
        preview(client, event, self.rounds, lambda: self.timed("a preview with a photograph"))
        for count in ERRANDS:
            take_back_errands(client, self.own.id, count,
                              lambda: self.timed(f"taking back {count} changed errands"))
        print("\nprocessor ms")
        for step, times in self.times.items():
            print(f"{statistics.mean(times):12.0f}  {step}")


if __name__ == "__main__":
    if len(sys.argv) > 1:
        EditingBench.rounds = int(sys.argv.pop(1))
    unittest.main()
