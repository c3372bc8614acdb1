"""What the tests of a release's data share. The first argument of such a test is the folder that
was unpacked from NAME.tar.xz."""

import datetime
import json
import os
import shutil
import sys

TESTS = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
sys.path += [os.path.join(TESTS, "system", "e2e"), os.path.join(TESTS, "hub", "web")]

import stage  # noqa: E402
from clocks import BEIJING  # noqa: E402
from members import MemberTest  # noqa: E402

KEPT = sys.argv.pop(1)
with open(os.path.join(KEPT, "facts.json"), encoding="utf-8") as facts_file:
    FACTS = json.load(facts_file)


class KeptTest(MemberTest):
    # Where the facts say when the data ended, the programs go on a minute after that.
    if "ended_at" in FACTS:
        begins = datetime.datetime.fromtimestamp(FACTS["ended_at"] + 60, BEIJING)

    def bring_hub(self):
        hub = stage.Hub(self.stage, content=os.path.join(KEPT, "content"))
        for ending in ("", ".key"):
            shutil.copy(os.path.join(KEPT, "hub.db" + ending), hub.db + ending)
        self.stage.hubs.append(hub)
        return hub

    def bring_kiosk(self, hub):
        kiosk = stage.Kiosk(self.stage, "kiosk", hub=hub, content=hub.content)
        self.stage.kiosks.append(kiosk)
        shutil.copytree(os.path.join(KEPT, "kiosk"), kiosk.data)
        return kiosk

    def check_reports(self, hub):
        """Columns may have been added since; none is gone and nothing reads differently.
        The views promise no order."""
        for view, rows in FACTS["reports"].items():
            columns = list(rows[0]) if rows else []
            self.assertCountEqual([tuple(row[key] for key in columns) for row in hub.report(view)],
                                  [tuple(row.values()) for row in rows], view)
