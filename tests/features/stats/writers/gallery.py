"""gallery.py BIN DIR: every paper of the demo station after a year of life (tests/system/recount), as a PDF
in DIR and a picture of each of its pages. Of single events it takes one that is still to come:
those that were noted are the pages of `events`."""

import pathlib
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[4]
MONTHS = "2026-10"  # the last whole one of that life


def run(*command):
    return subprocess.run(command, stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout


def main(binaries, where):
    where.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as folder:
        run(binaries / "yizhan-life", folder, ROOT / "kiosk-config")
        report = (binaries / "yizhanctl", "report", "--db", pathlib.Path(folder, "hub.db"),
                  "--station", "demo", "--months", MONTHS)
        listed = [line.split()[0] for line in run(*report).splitlines() if "pdf" in line.split()]
        events = [paper for paper in listed if paper.startswith("event/")]
        papers = [(paper, "zh") for paper in listed if paper not in events[:-1]]
        papers += [(listed[0], "en"), (events[-1], "en")]
        for paper, lang in papers:
            stem = where / ("%s-%s" % (paper.replace("/", "-").partition(".")[0], lang))
            run(*report, "--lang", lang, paper, stem.with_suffix(".pdf"))
            run("pdftoppm", "-r", "96", "-png", stem.with_suffix(".pdf"), stem)
    print("%d pages of %d papers in %s" % (len(list(where.glob("*.png"))), len(papers), where))


if __name__ == "__main__":
    main(*map(pathlib.Path, sys.argv[1:]))
