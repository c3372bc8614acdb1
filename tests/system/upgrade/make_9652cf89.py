#!/usr/bin/env python3
"""Makes 9652cf89.tar.xz: what the second release leaves behind when every feature has been used.

    make_9652cf89.py CHECKOUT

CHECKOUT is a checkout of that release, in whose build/release these Ninja targets are built:
yizhan-hub yizhan-kiosk yizhanctl yizhan-life soak-clocks. Only that release's code writes the data.
First make_9652cf89.c.in lives through six weeks; then the real programs go on for a morning, driven
by the release's own end-to-end tools. The archive is made once and never again. It holds:

    hub.db hub.db.key    the hub's database and its keys
    kiosk/               the folder of a kiosk with two ops that the hub has not seen
    content/             the content directory, as that release exported it at the end
    facts.json           every report view as that release read it, the codes of slips, badges
                         and a rider's card, the two ops, and the time at which all this ended
"""

import contextlib
import datetime
import json
import os
import pathlib
import shlex
import shutil
import sqlite3
import subprocess
import sys
import tarfile
import time

COMMIT = "9652cf89"
HERE = os.path.dirname(os.path.abspath(__file__))
CHECKOUT = os.path.abspath(sys.argv[1])
BUILD = os.path.join(CHECKOUT, "build", "release")
os.environ["YIZHAN_BIN"] = os.path.join(BUILD, "bin")
sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(CHECKOUT, "tests", "e2e"))

import stage  # noqa: E402
from clocks import BEIJING, Clocks  # noqa: E402
from forms import PHONE  # noqa: E402
from members import NAME, WORDS, MemberTest  # noqa: E402
from printer import Printer  # noqa: E402
from test_call import CallTest  # noqa: E402
from test_riders import Rider  # noqa: E402

# The six simulated weeks of history end a little earlier on this day.
MORNING = datetime.datetime(2026, 11, 23, 9, 30, tzinfo=BEIJING)


def make_content(folder, printer):
    """Copies the demo's content, and adds a daily event, the staff web page and a printer for work
    orders. Returns its folder."""
    content = shutil.copytree(os.path.join(CHECKOUT, "kiosk-config"), folder + "/content")
    os.remove(os.path.join(content, "README.md"))
    with open(os.path.join(content, "demo", "small.yaml"), "w", encoding="utf-8") as file:
        file.write(stage.SMALL_SERIES % (10, 2, 0, "{phone: none, name: none}"))
    with open(os.path.join(content, "demo", "station.yaml"), "a", encoding="utf-8") as file:
        file.write("  counter_page: true\n  desk_printer: {uri: '%s'}\n" % printer.uri)
    return content


def live_weeks(folder, content, source="make_9652cf89.c.in"):
    """Simulates six weeks of history: builds the release's yizhan-life with the C file `source` in
    place of its main.c, and runs it."""
    commands = subprocess.check_output(["ninja", "-t", "commands", "yizhan-life"], cwd=BUILD)
    link = shlex.split(commands.decode().splitlines()[-1])
    libraries = link[link.index("bin/yizhan-life") + 1:-2]
    program = os.path.join(folder, "weeks")
    subprocess.run(["cc", "-I" + CHECKOUT + "/src", "-I" + CHECKOUT + "/tests", "-o", program,
                    "-x", "c", os.path.join(HERE, source), "-x", "none", *libraries],
                   cwd=BUILD, check=True)
    subprocess.run([program, folder, content], check=True)


def ticket_of(code):
    return code.rsplit("/T/", 1)[1].split(".")[0]


def book(kiosk):
    code = kiosk.book_small_table().of_role("qr")[0].value
    kiosk.end_visit()
    return code


def file_request(person, kiosk):
    code, _ = person.file(kiosk)
    kiosk.end_visit()
    return code


def remove_order_printer(hub, printer):
    """Removes the desk printer from the content once it has printed, so that the recorded content
    names no port to which a test would connect."""
    stage.wait_until(lambda: printer.slips, "an order slip")
    station = pathlib.Path(hub.content, "demo", "station.yaml")
    text = station.read_text(encoding="utf-8")
    station.write_text(text[:text.rindex("  desk_printer: {")], encoding="utf-8")
    hub.ctl("load", hub.content)


def serve_visitors(person, kiosk):
    facts = {"slip": book(kiosk), "request_slip": file_request(person, kiosk)}
    CallTest().scan(kiosk, "YZB-DEMO-DEMO-DEMO-DEM1", "帮办：王师傅")
    book(kiosk)
    kiosk.tap("nav.call")
    name = person.hub.wait_report("call")[0]["kiosk"]
    for verb in ("answer", "close"):
        person.hub.ctl("call", name, verb, "--by", "desk")
    kiosk.wait(lambda tree: "不用再等了" in tree.text(), "the call to be closed")
    kiosk.tap("nav.home")
    kiosk.tap("visitor.rider")
    facts["card"] = Rider(kiosk).get_card()
    kiosk.tap("rider.present")
    kiosk.end_visit()
    return {**facts, "kiosk": name}


def edit_menu(person, kiosk, badge):
    """Edits the home screen's menu at the kiosk. One change is published, and another is left as a
    draft."""
    person.sign_in(kiosk, *badge)
    for part in ("staff.studio", "tile.rooms", "hide", "always", "review", "publish"):
        kiosk.tap(part)
    stage.wait_until(lambda: person.hub.rows("SELECT 1 FROM shown"), "the publication to be shown")
    for part in ("nav.home", "staff.studio", "tile.report", "later"):
        kiosk.tap(part)
    kiosk.end_visit()
    stage.wait_until(lambda: person.hub.rows("SELECT 1 FROM unpublished WHERE kiosk <> 'hub'"),
                     "the hub to hear of the draft")


def leave_unseen(person, kiosk):
    """Stops the hub, makes two ops at the kiosk, and stops the kiosk."""
    kiosk.wait_handed_over()
    person.hub.stop()
    kiosk.wait(lambda tree: tree.link["state"] == "offline", "the link to be down")
    unseen = [ticket_of(book(kiosk)), ticket_of(file_request(person, kiosk))]
    kiosk.stop()
    with contextlib.closing(sqlite3.connect(os.path.join(kiosk.data, "kiosk.db"))) as db:
        pending = [row[0] for row in db.execute(
            "SELECT lower(hex(id)) FROM op WHERE acked = 0 ORDER BY seq")]
    assert len(pending) == 2, pending
    return {"unseen": unseen, "pending": pending}


def live_morning(on, hub, printer, kiosk_options=()):
    person = MemberTest()
    person.hub = hub
    lost = person.hire("officer")
    badge = person.badge_of(hub.ctl("staff", "renew", "--id", "li"))
    kiosk = on.start_kiosk(content=hub.content, options=kiosk_options)
    facts = serve_visitors(person, kiosk)
    remove_order_printer(hub, printer)
    edit_menu(person, kiosk, badge)
    return person, kiosk, {**facts, "badge": badge, "lost_badge": lost,
                           "personal": [NAME[0], WORDS[0], PHONE]}


def list_views(hub):
    return [view["name"] for view in hub.rows("SELECT substr(name, 8) AS name FROM sqlite_master"
                                              " WHERE type = 'view' AND name GLOB 'report_*'")]


def keep(top, files, hub, kiosk, facts):
    """Fills the folder `top` with what an archive keeps: the hub's `files`, the kiosk's database
    and key, the content, and `facts` as JSON."""
    os.makedirs(os.path.join(top, "kiosk"))
    for path in files:
        shutil.copy(path, top)
    for name in ("kiosk.db", "kiosk.key"):
        shutil.copy(os.path.join(kiosk.data, name), os.path.join(top, "kiosk"))
    shutil.copytree(hub.content, os.path.join(top, "content"))
    with open(os.path.join(top, "facts.json"), "w", encoding="utf-8") as file:
        json.dump(facts, file, ensure_ascii=False, indent=1)


def disown(info):
    info.uid, info.gid, info.uname, info.gname = 0, 0, "", ""
    return info


def pack(folder, *names):
    """Packs these subfolders of `folder` into a .tar.xz archive, which is named after the first of
    them."""
    with tarfile.open(os.path.join(HERE, names[0] + ".tar.xz"), "w:xz", preset=9) as tar:
        for name in names:
            tar.add(os.path.join(folder, name), name, filter=disown)


def main():
    with stage.Stage() as on, Printer() as printer:
        content = make_content(on.folder, printer)
        live_weeks(on.folder, content)
        clocks = Clocks(os.path.join(on.folder, "clocks"))
        clocks.pass_s(0, MORNING.timestamp() - time.time())
        on.env = clocks.env
        hub = stage.Hub(on, content=content)
        on.hubs.append(hub)
        person, kiosk, facts = live_morning(on, hub.start(), printer)
        hub.ctl("export", hub.content)
        facts.update(leave_unseen(person, kiosk))
        facts.update(commit=COMMIT, ended_at=int(clocks.now().timestamp()),
                     reports={view: hub.report(view) for view in list_views(hub)})
        keep(os.path.join(on.folder, COMMIT), [hub.db, hub.db + ".key"], hub, kiosk, facts)
        pack(on.folder, COMMIT)


if __name__ == "__main__":
    main()
