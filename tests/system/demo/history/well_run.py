"""What the manager of a new demo finds: a handful of things to do, and no backlog."""

import re
import types

from pages import Form

OPEN_MAX = 10
TO_NOTIFY_MAX = 3
TO_CALL_MAX = 3
UNCONFIRMED_MAX = 8
REMINDERS_MAX = 8  # Before days off, two of them are about the care calls of those days.


def check_well_run(test, hub, handout, is_ordinary_week=True):
    """A call is due a working day after its news, so there may be none in the holidays."""
    authority = re.findall(r"^    (\S+)$", hub.ctl("counter"), re.MULTILINE)[1]
    web = Form("https://" + hub.counter, authority)
    _, today = web.sign_in(types.SimpleNamespace(**handout["staff"][2]))

    def read_count(pattern):
        found = re.search(pattern, today)
        return int(found[1]) if found else 0

    def count(table, where):
        return hub.rows("SELECT count(*) AS n FROM %s WHERE %s" % (table, where))[0]["n"]

    reminders = re.search(r'id="reminders".*?</ul>', today, re.DOTALL)[0]
    for what, found, most in (
            ("open requests", count("report_request", "closed_at IS NULL"), OPEN_MAX),
            ("people to notify", read_count(r"还有\s(\d+)\s人要通知"), TO_NOTIFY_MAX),
            ("follow-up calls", read_count(r"还有\s(\d+)\s件事要回访"), TO_CALL_MAX),
            ("unconfirmed requests", count("report_request", "state = 'done'"), UNCONFIRMED_MAX),
            ("reminders", reminders.count("<li"), REMINDERS_MAX)):
        with test.subTest(what):
            least = 0 if what == "people to notify" and not is_ordinary_week else 1
            test.assertIn(found, range(least, most + 1), re.sub(r"<[^>]*>|\s+", " ", reminders))
    test.assertEqual(count("request", "order_source = 'hotline' AND state = 'taken'"), 1)
    test.assertGreater(count("request", "order_source = 'hotline' AND state = 'confirmed'"), 1)
    test.assertGreater(count("recap_photo", "1"), 3)
    figures = web.ask("/counter/figures")[1]
    test.assertIn("服务人次", figures)
    test.assertNotIn("数据不全", figures)
