/* A notice's form accepts a title of any length, and moves the end of a long one into the body. */
#include <string.h>

#include "base/utf8.h"
#include "core/content/load/check.h"
#include "core/i18n/msg/editor.h"
#include "hub/web/editor/sheet.h"

static const char *path_in(const struct sheet *sheet, const char *key, enum lang lang)
{
    return lang == LANG_ZH ? key : values_path(sheet->arena, key, "en");
}

size_t sheet_measure_word(const char *text, enum lang lang, enum msg words)
{
    for (const char *word = text_get(lang, words); *word != '\0';) {
        size_t len = strcspn(word, "|");
        if (strncmp(text, word, len) == 0) {
            return len;
        }
        word += len + (word[len] == '|');
    }
    return 0;
}

/* Moves the end of a long title into the body, keeping its first clauses. If the title must be cut
 * within a clause, the body repeats the whole title. */
static void shorten_title(struct sheet *sheet, enum lang lang)
{
    constexpr int CLAUSE_LEAST = 6;
    const char *path = path_in(sheet, "title", lang), *body_path = path_in(sheet, "body", lang);
    const char *typed = arena_strdup(sheet->arena, values_get(sheet->values, path));
    size_t most = (size_t)rule_most(rule_find(sheet->shape, "title"), lang), len = strlen(typed);
    if (utf8_count(typed) <= most) {
        return;
    }
    const char *title = "", *rest = typed;
    for (size_t at = 0, n = 0, bytes = 0; n <= most; at += bytes, n++) {
        size_t stop = sheet_measure_word(typed + at, LANG_ZH, MSG_NOTICE_FORM_STOPS) +
                      sheet_measure_word(typed + at, LANG_EN, MSG_NOTICE_FORM_STOPS);
        if (stop > 0 && n >= CLAUSE_LEAST) {
            title = arena_strndup(sheet->arena, typed, at);
            rest = typed + at + stop;
        } else if (n + 1 == most && rest == typed) {
            title = arena_printf(sheet->arena, "%.*s\u2026", (int)at, typed);
        }
        (void)utf8_next(typed + at, len - at, &bytes);
    }
    const char *body = values_get(sheet->values, body_path);
    values_set(sheet->values, body_path,
               arena_printf(sheet->arena, "%s%s%s", rest,
                            rest[0] != '\0' && body[0] != '\0' ? "\n" : "", body));
    values_set(sheet->values, path, title);
    /* A text cannot be in English alone, so an empty Chinese body gets the Chinese title. */
    if (lang != LANG_ZH && rest[0] != '\0' && values_get(sheet->values, "body")[0] == '\0') {
        values_set(sheet->values, "body", values_get(sheet->values, "title"));
    }
}

void sheet_settle_notice(struct sheet *sheet)
{
    sheet_settle_outage(sheet, false);
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        shorten_title(sheet, lang);
    }
}

void sheet_put_notice(struct sheet *sheet, struct html *html)
{
    sheet_put_outage(sheet, html);
    html_write(html,
               "<div class=\"editor\" data-on=\"" VALUES_PREFIX SHEET_OUTAGE
               "\" data-words=\"-\"%a>",
               html_flag(values_get(sheet->values, SHEET_OUTAGE)[0] != '\0', "hidden"));
    sheet_put_front(sheet, html);
    sheet_put_folded(sheet, html);
    html_write(html, "</div>\n");
}
