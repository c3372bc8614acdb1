"""Checks that no code compares a stored text with a translated message, whose wording may change
(src/core/i18n/phrase.h)."""
import re

from tree import check

# These files are exempt: they compare text that is being typed or has just been generated, never a
# stored record. The last one parses a service's hours from its `when`, and offers that text for
# editing if it cannot.
EXEMPT = (r"src/(core/content/load/rules_surprise|ctl/content/publishing|hub/web/editor/read"
          r"|kiosk/layout/timeline|service/setup/rhythm_codes)\.c")
WORDING = r"(?:text_get|text_word|text_fmt|(?:\w+_)?say|L?T)\("
COMPARISON = (r"\b(?:str_equal|str_starts|strn?cmp)\((?:(?:[^(),;]|\([^();]*\))*,)?\s*" + WORDING
              + r"|[=!]=\s*" + WORDING)


@check("phrases",
       bad=[{"src/core/a.c": "bool b = str_equal(note, text_get(LANG_ZH, MSG_A));\n"},
            {"src/core/a.c": 'bool b = str_starts(row_text(row, "a"),\n LT(call, MSG_A));\n'},
            {"src/core/a.c": "int n = strcmp(text_get(lang, MSG_A), note);\n"},
            {"src/core/a.c": "bool b = problem == text_get(lang, MSG_A);\n"},
            {"src/core/a.c": "bool b = str_equal(state, request_say(lang, status, to));\n"}],
       good=[{"src/core/a.c": "bool b = phrase_is(note, MSG_A);\n"},
             {"src/core/a.c": "int n = f(str_equal(a, b), text_get(lang, MSG_A));\n"}])
def phrases(tree):
    """Reports each comparison of a text with a translated message. Stored texts must be recognised
    with phrase_is instead."""
    return [source.says(line, "compares a text with a message; use phrase_is")
            for source in tree.c("src") if not re.match(EXEMPT, source.path)
            for line, _ in source.find(COMPARISON, source.code)]
