#include "core/i18n/stock_answers.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"

constexpr size_t ANSWER_BYTES_MAX = 60;
constexpr int NESTING_MAX = 3;

/* A part of a text, from `at` up to `end`. */
struct stock_span {
    const char *at, *end;
};

/* A row of the translation table that is being matched, and the English found so far for its
 * placeholders: numbers for "#", and a nested phrase for "*". */
struct stock_trial {
    const struct stock_answer *row;
    int nesting;
    const char *numbers[2], *inner;
    struct arena *arena;
};

static bool span_starts(struct stock_span span, const char *words, size_t len)
{
    return (size_t)(span.end - span.at) >= len && memcmp(span.at, words, len) == 0;
}

/* Returns the number with which the span begins, in digits, and moves past it. Returns NULL if
 * there is none. */
static const char *take_number(struct stock_span *span, struct arena *arena)
{
    const char *first = span->at;
    while (span->at < span->end &&
           ((*span->at >= '0' && *span->at <= '9') || (*span->at == '.' && span->at > first))) {
        span->at++;
    }
    if (span->at > first) {
        return arena_strndup(arena, first, (size_t)(span->at - first));
    }
    for (const struct stock_answer *row = stock_answers; row->group <= STOCK_NUMBER; row++) {
        if (row->group == STOCK_NUMBER && span_starts(*span, row->chinese, strlen(row->chinese))) {
            span->at += strlen(row->chinese);
            return row->english;
        }
    }
    return nullptr;
}

static const char *translate_answer(struct stock_span answer, const struct stock_trial *outer,
                                    struct arena *arena);

/* Returns whether `pattern`, the rest of the row's Chinese, matches exactly this span. `numbers`
 * counts the numbers matched so far. */
static bool fits(struct stock_trial *trial, const char *pattern, struct stock_span span,
                 size_t numbers)
{
    size_t len = strcspn(pattern, "*#");
    if (!span_starts(span, pattern, len)) {
        return false;
    }
    span.at += len;
    const char *rest = pattern + len + 1;
    if (pattern[len] == '\0') {
        return span.at == span.end;
    }
    if (pattern[len] == '#') {
        trial->numbers[numbers] = take_number(&span, trial->arena);
        return trial->numbers[numbers] != nullptr && fits(trial, rest, span, numbers + 1);
    }
    /* No "#" follows a "*" in a pattern, so the rest is literal text. */
    size_t rest_len = strlen(rest);
    if (trial->nesting == NESTING_MAX || (size_t)(span.end - span.at) <= rest_len ||
        memcmp(span.end - rest_len, rest, rest_len) != 0) {
        return false;
    }
    span.end -= rest_len;
    trial->inner = translate_answer(span, trial, trial->arena);
    return trial->inner != nullptr;
}

static const char *fill(const struct stock_trial *trial)
{
    const char *filled = "", *rest = trial->row->english;
    for (size_t len, numbers = 0; rest[len = strcspn(rest, "*#")] != '\0'; rest += len + 1) {
        filled = arena_printf(trial->arena, "%s%.*s%s", filled, (int)len, rest,
                              rest[len] == '*' ? trial->inner : trial->numbers[numbers++]);
    }
    return arena_printf(trial->arena, "%s%s", filled, rest);
}

/* Returns the English for one Chinese phrase, or NULL if no row of the translation table fits. If
 * the phrase fills the "*" of the row in `outer`, only rows of that row's group are tried. */
static const char *translate_answer(struct stock_span answer, const struct stock_trial *outer,
                                    struct arena *arena)
{
    for (const struct stock_answer *row = stock_answers; row < stock_answers + stock_answers_len;
         row++) {
        bool may_fit =
            row->chinese[0] == *answer.at || row->chinese[0] == '*' || row->chinese[0] == '#';
        if (!may_fit ||
            (outer != nullptr ? row->group != outer->row->group : row->group <= STOCK_NUMBER)) {
            continue;
        }
        struct stock_trial trial = {row, outer != nullptr ? outer->nesting + 1 : 0, .arena = arena};
        if (fits(&trial, row->chinese, answer, 0)) {
            return fill(&trial);
        }
    }
    return nullptr;
}

/* Returns the length of the comma, semicolon, full stop or line break at this place, or 0. */
static size_t measure_separator(const char *at)
{
    for (const struct stock_answer *row = stock_answers; row->group == STOCK_SEPARATOR; row++) {
        if (*at == row->chinese[0] && str_starts(at, row->chinese)) {
            return strlen(row->chinese);
        }
    }
    return *at == '\n' ? 1 : 0;
}

/* Copies the next phrase of the text into `answer` without its spaces, and moves `*at` to the
 * separator after it. Returns false if the phrase is too long to be in the translation table. */
static bool take_answer(const char **at, char answer[ANSWER_BYTES_MAX + 1])
{
    size_t len = 0;
    for (; **at != '\0' && measure_separator(*at) == 0; ++*at) {
        if (len == ANSWER_BYTES_MAX) {
            return false;
        }
        answer[len] = **at;
        len += **at != ' ';
    }
    answer[len] = '\0';
    return true;
}

const char *stock_answers_translate(const char *chinese, struct arena *arena)
{
    SCOPED_ARENA scratch = {};
    const char *all = "", *joint = "";
    for (const char *at = chinese; *at != '\0'; at += measure_separator(at)) {
        char answer[ANSWER_BYTES_MAX + 1];
        const char *english =
            take_answer(&at, answer)
                ? translate_answer((struct stock_span){answer, answer + strlen(answer)}, nullptr,
                                   &scratch)
                : nullptr;
        if (english == nullptr) {
            return "";
        }
        bool is_capital = joint[0] != ',' && english[0] >= 'a' && english[0] <= 'z';
        all = arena_printf(&scratch, "%s%s%c%s", all, joint,
                           is_capital ? english[0] - 'a' + 'A' : english[0], english + 1);
        joint = *at == '\n' ? "\n" : ", ";
    }
    return all[0] != '\0' ? arena_strdup(arena, all) : "";
}
