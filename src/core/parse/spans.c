#include "core/parse/spans.h"

#include <string.h>

#include "base/ascii.h"
#include "base/scope.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/text.h"
#include "core/parse/value.h"

/* typed_clock treats an hour before this one as possibly in the afternoon, unless it has a leading
 * zero. */
constexpr int DAWN_HOUR = 6;
constexpr int MORNING_S = 9 * HOUR_S;

/* The message `words` lists words separated by "/". Returns the length of the one with which the
 * text begins, in any language, or 0. */
static size_t match_word(const char *text, enum msg words)
{
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const char *word = text_get(lang, words);
        for (size_t len = 0; *word != '\0'; word += len + (word[len] == '/')) {
            len = strcspn(word, "/");
            if (strncmp(text, word, len) == 0) {
                return len;
            }
        }
    }
    return 0;
}

/* Normalises typed hours to a hyphen within each span, and one space between two spans. */
static char *normalise(struct arena *arena, const char *text)
{
    char *out = arena_alloc(arena, strlen(text) + 1);
    size_t n = 0;
    while (*text != '\0') {
        size_t dash = match_word(text, MSG_HOURS_TYPED_UNTIL);
        size_t gap = *text == ' ' ? 1 : match_word(text, MSG_HOURS_TYPED_AND);
        if (dash > 0) {
            n -= n > 0 && strchr(" -", out[n - 1]) != nullptr;
            out[n++] = '-';
            text += dash;
        } else if (gap == 0) {
            out[n++] = *text++;
        } else {
            if (n > 0 && strchr(" -", out[n - 1]) == nullptr) {
                out[n++] = ' ';
            }
            text += gap;
        }
    }
    out[n] = '\0';
    return out;
}

static enum typed_result read_time(struct arena *arena, const char *text, size_t len, int32_t *out)
{
    bool is_bare_hour = ascii_count_digits(text) >= len;
    return typed_clock(arena_printf(arena, "%.*s%s", (int)len, text, is_bare_hour ? ":00" : ""),
                       out);
}

/* Parses one span and adds it to the day. Returns the message of a problem, or MSG_COUNT on
 * success. */
static enum msg add_span(struct arena *arena, const char *text, struct opening_day *day)
{
    struct opening_span span = {};
    const char *dash = strchr(text, '-');
    if (dash == nullptr) {
        return MSG_HOURS_UNREAD;
    }
    enum typed_result from = read_time(arena, text, (size_t)(dash - text), &span.from_s);
    enum typed_result until = read_time(arena, dash + 1, strlen(dash + 1), &span.until_s);
    if ((from != TYPED_READ && from != TYPED_AMBIGUOUS) ||
        (until != TYPED_READ && until != TYPED_AMBIGUOUS)) {
        return MSG_HOURS_UNREAD;
    }
    span.until_s = span.until_s == 0 && span.from_s > 0 ? DAY_S : span.until_s;
    if (span.until_s <= span.from_s) {
        return MSG_HOURS_BACKWARDS;
    }
    if (from == TYPED_AMBIGUOUS && span.until_s <= MORNING_S) {
        return MSG_HOURS_AMBIGUOUS;
    }
    struct opening_span *last = day->n > 0 ? &day->spans[day->n - 1] : nullptr;
    if (last != nullptr && span.from_s < last->until_s) {
        return MSG_HOURS_OVERLAP;
    }
    if (last != nullptr && span.from_s == last->until_s) {
        last->until_s = span.until_s;
    } else if (day->n == OPENING_SPANS_MAX) {
        return MSG_HOURS_TOO_MANY;
    } else {
        day->spans[day->n++] = span;
    }
    return MSG_COUNT;
}

/* Returns the typed hours as normalised spans. The words for "none" and "all day" are converted
 * too. */
static const char *spell_spans(struct arena *arena, const char *word)
{
    if (word[match_word(word, MSG_HOURS_TYPED_NONE)] == '\0') {
        return "";
    }
    if (word[match_word(word, MSG_HOURS_TYPED_ALL_DAY)] == '\0') {
        return "0:00-24:00";
    }
    return normalise(arena, word);
}

enum msg spans_find_problem(const char *text, struct opening_day *out)
{
    SCOPED_ARENA arena = {};
    const char *word = typed_word(&arena, text);
    enum msg problem = MSG_COUNT;
    const char *at = spell_spans(&arena, word);
    *out = (struct opening_day){};
    for (size_t len = 0; problem == MSG_COUNT && *at != '\0'; at += len + (at[len] == ' ')) {
        len = strcspn(at, " ");
        problem = add_span(&arena, arena_strndup(&arena, at, len), out);
    }
    out->n = problem == MSG_COUNT ? out->n : 0;
    return problem;
}

const char *spans_read(const char *text, enum lang lang, struct opening_day *out)
{
    enum msg problem = spans_find_problem(text, out);
    return problem != MSG_COUNT ? text_get(lang, problem) : nullptr;
}

static const char *write_time(struct arena *arena, int32_t second)
{
    int hour = second / HOUR_S;
    return arena_printf(arena, "%0*d:%02d", hour > 0 && hour < DAWN_HOUR ? 2 : 1, hour,
                        second % HOUR_S / MINUTE_S);
}

const char *spans_write(struct arena *arena, const struct opening_day *day, const char *dash)
{
    const char *text = "";
    for (int32_t i = 0; i < day->n; i++) {
        text = arena_printf(arena, "%s%s%s%s%s", text, i > 0 ? " " : "",
                            write_time(arena, day->spans[i].from_s), dash,
                            write_time(arena, day->spans[i].until_s));
    }
    return text;
}
