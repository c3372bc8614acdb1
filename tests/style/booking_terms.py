"""Checks that only core/domain defines a booking's status, and that only booking_say puts it into
words."""
import re

from request_terms import code
from tree import check

EXEMPT = r"src/core/(domain/booking(_sql|_status)?\.[ch]|i18n/booking_words\.c|migrations/)"
# These folders hold the booking rules, which may use the stored state directly.
RULES_OF_BOOKINGS = r"src/(features/booking|core/domain)/"

RULES = [
    (r"\bstate\b[\s\"]*(?:NOT )?IN ?\((?=[^)]*'(?:booked|cancelled|missed)')[^)]*',",
     "booking_sql.h defines the groups of a booking's states"),
    (r"THEN '(?:called_off|offered)'", "BOOKING_SHOWN_WORD derives the shown state"),
    (r'str_equal\([^,;]*\bstate\b"?\)?,\s*"(?:booked|checked_in|missed|called_off|offered)"'
     r"|str_equal\([^,;]*,\s*booking_stat(?:e|us)_word\(BOOKING_",
     "compare an enum booking_status, not its word"),
    (r"""["']booking_state["'.]|\bMSG_BOOKING_STATE_""", "booking_say words a booking's status"),
    (r"""\bturn_at(?:"\))?\s*!= 0\s*\?\s*(?:[\w.>-]*turn_at|"turn_at")\s*:\s*[\w.>"-]*starts_at""",
     "own_time_find knows when a booking without a turn has no time yet"),
]
STORED = (r"\bbooking_state_parse\(", "booking_status_of also knows the later states")


@check("booking_terms",
       bad=[code("run(\"SELECT b.state IN('booked', 'waiting')\")"),
            code("run(\"SELECT state\"\n\" NOT IN('cancelled', 'refused')\")"),
            code("run(\"SELECT CASE WHEN b.is_offered <> 0 THEN 'offered' END\")"),
            code('is_off = str_equal(view->state, "called_off")'),
            code("is_in = str_equal(state, booking_state_word(BOOKING_CHECKED_IN))"),
            code("state = booking_state_parse(word)"),
            code('text_word(lang, "booking_state", state)'),
            code("text_get(lang, MSG_BOOKING_STATE_OVER)"),
            code("at = view->turn_at != 0 ? view->turn_at : view->starts_at")],
       good=[code('run("SELECT 1 FROM booking b WHERE " BOOKING_IS_OPEN)'),
             code("run(\"SELECT b.state = 'checked_in', m.state IN('waiting', 'sent')\")"),
             code('is_off = str_equal(event->kind, "called_off")'),
             code("is_in = booking_status_of(word) == BOOKING_STATUS_CHECKED_IN")])
def booking_terms(tree):
    """Reports each file outside EXEMPT that groups booking states, derives the displayed status or
    turns it into text by itself."""
    return [source.says(source.line_of(match.end()), what)
            for source in tree.c("src") if not re.match(EXEMPT, source.path)
            for pattern, what
            in RULES + ([] if re.match(RULES_OF_BOOKINGS, source.path) else [STORED])
            for _, match in source.find(pattern, source.code)]
