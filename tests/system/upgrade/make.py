#!/usr/bin/env python3
"""Makes what a release leaves behind: NAME.tar.xz, which every later program must be able to use.

    make.py CHECKOUT COMMIT       for example: make.py ../yizhan-6ec1134 6ec1134

CHECKOUT is a checkout of that release with its programs built in build/release; they are driven by
its own end-to-end tools, as a visitor would. Made once for each release and never again. Inside:

    hub.db hub.db.key    the hub's database: bookings, requests, a call, personal envelopes
    kiosk/               the folder of terminal demo-1 with two ops that the hub has not seen
    content/             the content directory of that time
    facts.json           report views as that release read them, the slip's code, the two ops
"""

import contextlib
import json
import os
import shutil
import sqlite3
import sys
import tarfile

CHECKOUT, COMMIT = os.path.abspath(sys.argv[1]), sys.argv[2]
os.environ["YIZHAN_BIN"] = os.path.join(CHECKOUT, "build", "release", "bin")
sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(CHECKOUT, "tests", "e2e"))

import stage  # noqa: E402  pylint: disable=wrong-import-position
from test_booking import BookingTest  # noqa: E402  pylint: disable=wrong-import-position
from test_call import CallTest  # noqa: E402  pylint: disable=wrong-import-position
from test_request import RequestTest  # noqa: E402  pylint: disable=wrong-import-position

VIEWS = ("booking", "request", "op", "call", "helped", "loan", "presence")


def live(on):
    """A day at a station; gives the code of a slip and the tickets that only the terminal has."""
    content = on.content_with_small_series(capacity=10)
    hub = on.start_hub(content=content)
    kiosk = on.start_kiosk(content=content)
    visitor, resident = BookingTest(), RequestTest()
    visitor.stage = resident.stage = on
    visitor.hub = resident.hub = hub

    def end(ticket):
        kiosk.tap("result.done")
        return ticket

    def book():
        return end(visitor.ticket_of(visitor.book(kiosk)[1]))

    slip, _ = book()
    desk = CallTest()
    desk.stage = on
    desk.scan(kiosk, "YZB-DEMO-DEMO-DEMO-DEM1", "帮办：王师傅")
    _, cancelled = book()
    resident.scan(kiosk, cancelled)
    kiosk.tap("ticket.cancel")
    kiosk.tap("submit")
    kiosk.tap("nav.home")

    _, done = resident.file(kiosk)
    end(done)
    _, withdrawn = resident.file(kiosk, phone=None)
    end(withdrawn)
    kiosk.wait_handed_over()
    for verb, note in (("take", None), ("work", None), ("done", "灯换好了")):
        resident.move(done, verb, note)
    resident.move(withdrawn, "refuse", "重复的")
    kiosk.tap("nav.call")
    hub.wait_report("call")
    hub.ctl("call", "demo-1", "answer", "--by", "desk")
    hub.ctl("call", "demo-1", "close", "--by", "desk")
    kiosk.tap("nav.home")
    kiosk.wait_handed_over()

    hub.stop()
    kiosk.wait(lambda tree: tree.link["state"] == "offline", "the link to be down")
    unseen = [book()[1], end(resident.file(kiosk)[1])]
    kiosk.stop()
    return hub, kiosk, slip, unseen


def main():
    with stage.Stage() as on:
        hub, kiosk, slip, unseen = live(on)
        facts = {"commit": COMMIT, "slip": slip, "unseen": unseen,
                 "reports": {view: hub.report(view) for view in VIEWS}}
        with contextlib.closing(sqlite3.connect(os.path.join(kiosk.data, "kiosk.db"))) as db:
            facts["pending"] = [row[0] for row in db.execute(
                "SELECT lower(hex(id)) FROM op WHERE acked = 0 ORDER BY seq")]
        assert len(facts["pending"]) == 2, facts["pending"]
        top = os.path.join(on.folder, COMMIT)
        os.mkdir(top)
        for ending in ("", ".key"):
            shutil.copy(hub.db + ending, os.path.join(top, "hub.db" + ending))
        os.mkdir(os.path.join(top, "kiosk"))
        for name in ("kiosk.db", "kiosk.key"):
            shutil.copy(os.path.join(kiosk.data, name), os.path.join(top, "kiosk", name))
        shutil.copytree(hub.content, os.path.join(top, "content"))
        with open(os.path.join(top, "facts.json"), "w", encoding="utf-8") as file:
            json.dump(facts, file, ensure_ascii=False, indent=1)
        with tarfile.open(COMMIT + ".tar.xz", "w:xz") as tar:
            tar.add(top, COMMIT, filter=lambda info: info.replace(uid=0, gid=0, uname="", gname="",
                                                                  deep=False))


if __name__ == "__main__":
    main()
