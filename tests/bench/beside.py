"""The staff's half of the benchmark `beside` (beside.c).

    beside.py content SOURCE TARGET     writes the content
    beside.py work YIZHANCTL DB PORT    does the slow work, and prints a letter as each phase begins
"""

import contextlib
import os
import shutil
import sqlite3
import subprocess
import sys
import time

from plain_client import PATIENCE_S, Client, register, widen_content

ROWS = int(os.environ.get("YIZHAN_BENCH_ROWS", "60000"))
PHASE_S = 5
LEDGER = "/counter/ledger/"


def begin(letter):
    print(letter, end="", flush=True)


def repeat(letter, work):
    begin(letter)
    until = time.monotonic() + PHASE_S
    while time.monotonic() < until:
        work()


def read_number(db, sql):
    with contextlib.closing(sqlite3.connect("file:%s?mode=ro" % db, uri=True)) as reader:
        return reader.execute(sql).fetchone()[0]


def count_residents(db):
    return read_number(db, "SELECT count(*) FROM resident")


def find_pdfs(head):
    year = head.get(LEDGER + "reports/%d" % time.localtime(time.time() - 90 * 86400).tm_year)
    pdfs = sorted({link for paper in year.links if paper.count("/") > 4
                   for link in head.get(paper).links if link.endswith(".pdf")})
    if not pdfs:
        sys.exit("the year has no PDF")
    return pdfs


def download(head, pdfs):
    for pdf in pdfs:
        if not head.get(pdf).body.startswith(b"%PDF"):
            sys.exit(pdf + " is no PDF")


def import_register(head, db):
    table, wanted = register(ROWS), count_residents(db) + ROWS
    page = head.get(LEDGER + "people/import")
    begin("i")
    form, = (form for form in head.fill(page, "table", table=table).forms if "plan" in form.fields)
    head.submit(form, form.shown)
    until = time.monotonic() + PATIENCE_S
    while count_residents(db) < wanted:
        if time.monotonic() > until:
            sys.exit("the import did not finish")
        time.sleep(0.5)


def await_census(db):
    """Waits for the hub's statistics of residents (the census), which it computes by itself two
    minutes after the last resident was imported."""
    counted = ("SELECT entered = (SELECT count(*) FROM resident WHERE station = 'demo')"
               " FROM census_note WHERE station = 'demo'")
    at = read_number(db, "SELECT CAST(value AS INTEGER) FROM meta WHERE key = 'census_at'")
    if not 0 < at - time.time() <= PATIENCE_S or read_number(db, counted):
        sys.exit("no census is planned after the import")
    time.sleep(max(0, at - time.time() - 0.5))
    begin("c")
    until = time.monotonic() + PATIENCE_S
    while not read_number(db, counted):
        if time.monotonic() > until:
            sys.exit("the census did not finish")
        time.sleep(0.1)
    time.sleep(0.5)


def search(head):
    found = head.fill(head.get(LEDGER + "people"), "filter.find", **{"filter.find": "王伟伟"})
    if b'data-part="person.' not in found.body:
        sys.exit("the search did not find the resident")


def work(yizhanctl, db, port):
    head = Client(int(port))
    head.sign_in(subprocess.run(
        [yizhanctl, "staff", "add", "--id", "bench", "--name", "王主任", "--role", "head",
         "--station", "demo", "--db", db], capture_output=True, text=True, check=True).stdout)
    pdfs = find_pdfs(head)
    repeat("a", lambda: time.sleep(0.1))
    repeat("p", lambda: download(head, pdfs))
    begin("-")
    import_register(head, db)
    begin("-")
    await_census(db)
    begin("-")
    repeat("s", lambda: search(head))


if __name__ == "__main__":
    if sys.argv[1] == "content":
        widen_content(shutil.copytree(sys.argv[2], sys.argv[3]))
    else:
        work(*sys.argv[2:])
