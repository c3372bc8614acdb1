"""`test_timetable.py FOLDER`: checks that replaying an old release's ops gives the same bookings,
also after its timetables have been given dates of validity."""

import datetime
import os
import pathlib
import re
import shutil

from kept import KeptTest

import ending

BOOKINGS = ("SELECT ticket, session, starts_at, ends_at, seats, state FROM booking"
            " WHERE starts_at < ? ORDER BY ticket")
FIRST_DAY = datetime.date(2028, 3, 1)
BEFORE_IT = int(datetime.datetime(2028, 2, 28, tzinfo=datetime.timezone.utc).timestamp())


class TimetableTest(KeptTest):
    def test_the_log_replays_to_the_same_bookings(self):
        hub = self.bring_hub()
        bookings = hub.rows(BOOKINGS, BEFORE_IT)
        self.assertTrue(bookings)
        content = shutil.copytree(hub.content, os.path.join(self.stage.folder, "edited"))
        hub.ctl("load", content)
        for path in pathlib.Path(content, "demo").glob("*.yaml"):
            path.write_text(re.sub(r"(?m)^(    ends:) 21:00$", r"\1 22:00", path.read_text()))
        hub.ctl("load", content, "--from", FIRST_DAY.isoformat())
        self.assertIn({"name": "room/meeting"}, hub.rows("SELECT name FROM timeline"))
        self.assertIn("equal to the live tables", hub.ctl("rebuild"))
        self.assertEqual(hub.rows(BOOKINGS, BEFORE_IT), bookings)


if __name__ == "__main__":
    ending.main()
