"""Sets up the demo's content and sample history in an end-to-end test's environment (a Stage),
using that environment's simulated clock."""

import json
import os
import pathlib
import subprocess
import sys

TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(TESTS.parent / "assets/demo"))

from paths import BIN, ROOT  # noqa: E402
from stage import Hub  # noqa: E402

SOURCE = os.path.join(ROOT, "kiosk-config")
# The sanitized program on a busy machine needs minutes for what otherwise takes seconds.
PATIENCE_S = 900


def run(*arguments):
    return subprocess.run(arguments, capture_output=True, text=True, timeout=PATIENCE_S,
                          check=False)


def write_content(source, target):
    return run(sys.executable, "-B", os.path.join(ROOT, "assets/demo/content.py"), source, target)


def make_history(db, content, *options):
    return run(os.path.join(BIN, "yizhan-demo-history"), "--db", db, "--content", content, *options)


def start_demo_hub(stage, *options):
    """Makes the sample history. Returns the running hub and the handout, which lists the badges,
    cards and receipts for the demo's user to scan. The test fails if the history had to leave
    anything out."""
    content = os.path.join(stage.folder, "content")
    hub = Hub(stage, content=content, counter=True)
    stage.hubs.append(hub)
    for result in (write_content(SOURCE, content), make_history(hub.db, content, *options)):
        if result.returncode != 0 or result.stderr:
            raise AssertionError("%s: status %d\n%s"
                                 % (result.args, result.returncode, result.stderr))
    return hub.start(), json.loads(result.stdout)
