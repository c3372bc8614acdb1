"""Checks that only core/domain defines a request's status, and that only request_say puts it into
words."""
import re

from tree import check

EXEMPT = r"src/core/(domain/request(_sql)?\.[ch]|i18n/passed_words\.c|migrations/)"
STATE = "(?:filed|taken|working|done|confirmed|refused|withdrawn)"
ONLY_OF_REQUESTS = "(?:filed|taken|working|done|confirmed|withdrawn)"
CONSTANT = r"REQUEST_(?:FILED|TAKEN|WORKING|DONE|CONFIRMED|REFUSED|WITHDRAWN|PROVISIONAL)\b"
# Matches an SQL statement on the table `request`, from the table's name up to a column name that
# has no table prefix.
BARE = r"\b(?:FROM|JOIN|UPDATE) request\b[^;]*?(?<![.\w])"
# Matches the usual names of variables that hold a request's struct, followed by a member access.
FIELD = r"\b(?:summary|need|matter|ticket|view)(?:->|\.)"

RULES = [
    (rf"\br\.closed_at IS\b|{BARE}closed_at IS\b|\bsummary(?:->|\.)closed_at [=!]= 0",
     "whether a request is open"),
    (rf"\bstate\b[^\n\"]{{0,10}} IN ?\((?=[^)]*'{ONLY_OF_REQUESTS}')[^)]*'{STATE}', ?'"
     rf"|[=!]= {CONSTANT}\s*(?:\|\||&&)\s*[\w.>-]+ [=!]= {CONSTANT}"
     r'|"taken"\)\s*\|\|[^;]*"working"',
     "a group of a request's states"),
    (r"\banswered_at IS NULL[^;]*\banswer_by\b|\banswer_by FROM concern\b"
     r"|max\(\w\.at\)[^;]*?kind = 'reopen'",
     "when a request is due"),
    (rf"\br\.due_at (?:<[ =]|BETWEEN)|\bclosed_at [<>]=? \w\.due_at|(?=FROM){BARE}due_at <=? \?"
     rf"|{FIELD}due_at [<>]=? |[<>]=? {FIELD}due_at\b",
     "whether a request is late"),
]
WORDS = r"""["'](?:request|counter|concern)_state["'.]|\bMSG_(?:REQUEST|COUNTER|CONCERN)_STATE_"""


def code(statement):
    return {"src/features/a/a.c": "void f(void)\n{\n    " + statement + ";\n}\n"}


@check("request_terms",
       bad=[code('run("SELECT 1 FROM kiosk k, request r WHERE r.closed_at IS NULL")'),
            code('run("SELECT 1 FROM request"\n" WHERE closed_at IS NOT NULL")'),
            code("is_open = summary->closed_at == 0"),
            code("run(\"SELECT r.state IN('taken','working')\")"),
            code("run(\"SELECT coalesce(r.state, '') NOT IN('refused', 'withdrawn')\")"),
            code("is_over = state == REQUEST_DONE || state == REQUEST_REFUSED"),
            code('run("SELECT answer_by FROM concern WHERE op = ?1")'),
            code("run(\"SELECT max(v.at) FROM ticket_event v WHERE v.kind = 'reopen'\")"),
            code('run("SELECT 1 FROM request r WHERE r.due_at < ?1")'),
            code('run("SELECT 1 FROM request WHERE due_at <= ?1")'),
            code('text_word(lang, "counter_state", state)'),
            code("text_get(lang, MSG_REQUEST_STATE_DONE)"),
            code("is_late = now >= ticket->due_at")],
       good=[code('run("SELECT 1 FROM request r WHERE " REQUEST_IS_OPEN " ORDER BY r.due_at")'),
             code('run("SELECT 1 FROM request"); run("DELETE FROM call WHERE closed_at IS NULL")'),
             code("run(\"SELECT b.state NOT IN('cancelled', 'refused')\")"),
             code("is_late = request_is_late(ticket->due_at, now) || now > alarm->due_at")])
def request_terms(tree):
    """Reports each file outside EXEMPT that decides by itself whether a request is open, when it is
    due or whether it is late, or that turns its state into text."""
    rules = [(pattern, f"core/domain/request.h and request_sql.h define {what}")
             for pattern, what in RULES] + [(WORDS, "request_say words a request's state")]
    return [source.says(source.line_of(match.end()), what)
            for source in tree.c("src") if not re.match(EXEMPT, source.path)
            for pattern, what in rules for _, match in source.find(pattern, source.code)]
