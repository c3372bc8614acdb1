#include "core/i18n/opening_words.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/hours.h"

enum { EVERY_DAY = (1U << OPENING_HOLIDAYS) - 1, RUN_LEAST = 3 };

const char *opening_say_row(enum lang lang, int row)
{
    return text_get(lang,
                    row == OPENING_HOLIDAYS ? MSG_HOURS_HOLIDAYS : (enum msg)(MSG_DAY_MON + row));
}

static const char *join(struct arena *arena, enum lang lang, enum msg pattern, const char *list,
                        const char *more)
{
    return list[0] == '\0' ? more : text_fmt(arena, lang, pattern, list, more);
}

static const char *say_spans(struct arena *arena, enum lang lang, const struct opening_day *day)
{
    const char *text = "";
    for (int32_t i = 0; i < day->n; i++) {
        int from = day->spans[i].from_s / MINUTE_S, until = day->spans[i].until_s / MINUTE_S;
        const char *end = day->spans[i].until_s == DAY_S
                              ? text_get(lang, MSG_HOURS_MIDNIGHT)
                              : arena_printf(arena, "%d:%02d", until / 60, until % 60);
        text = join(arena, lang, MSG_HOURS_JOIN_SPANS, text,
                    arena_printf(arena, "%d:%02d–%s", from / 60, from % 60, end));
    }
    return opening_day_covers(day, 0, DAY_S) ? text_get(lang, MSG_HOURS_ALL_DAY) : text;
}

const char *opening_say_day(struct arena *arena, enum lang lang, const struct opening_day *day)
{
    return day->n > 0 ? say_spans(arena, lang, day) : nullptr;
}

/* Returns the names of the weekdays in `mask`, where bit 0 is Monday. In a list of single days,
 * Chinese has the prefix 周 (week) only once. */
static const char *say_days(struct arena *arena, enum lang lang, unsigned mask)
{
    const char *text = "", *prefix = text_get(LANG_ZH, MSG_HOURS_DAY_PREFIX);
    bool follows_single = false;
    for (int row = MONDAY; row <= SUNDAY; row++) {
        int run = 0;
        while ((mask >> (row + run) & 1U) != 0) {
            run++;
        }
        const char *name = opening_say_row(lang, row);
        if (run >= RUN_LEAST) {
            row += run - 1;
            name = text_fmt(arena, lang, MSG_HOURS_DAYS_UNTIL, name, opening_say_row(lang, row));
        } else if (follows_single && str_starts(name, prefix)) {
            name += strlen(prefix);
        }
        if (run > 0) {
            text = join(arena, lang, MSG_HOURS_JOIN_DAYS, text, name);
            follows_single = run < RUN_LEAST;
        }
    }
    return mask == EVERY_DAY ? text_get(lang, MSG_HOURS_DAILY) : text;
}

/* Returns the set of weekdays that have the same hours as this row. */
static unsigned find_alike(const struct opening_week *week, enum opening_kind kind, int row)
{
    unsigned mask = 0;
    for (int other = MONDAY; other <= SUNDAY; other++) {
        mask |= (unsigned)opening_day_equal(&week->days[row][kind], &week->days[other][kind])
                << other;
    }
    return mask;
}

const char *opening_say(struct arena *arena, enum lang lang, const struct opening_week *week,
                        enum opening_kind kind)
{
    const char *text = "";
    unsigned said = 0;
    for (int row = MONDAY; row <= SUNDAY; row++) {
        if (week->days[row][kind].n > 0 && (said >> row & 1U) == 0) {
            unsigned mask = find_alike(week, kind, row);
            text = join(arena, lang, MSG_HOURS_JOIN_GROUPS, text,
                        arena_printf(arena, "%s %s", say_days(arena, lang, mask),
                                     say_spans(arena, lang, &week->days[row][kind])));
            said |= mask;
        }
    }
    return text;
}

static const char *say_sentence(struct arena *arena, enum lang lang,
                                const struct opening_week *week, enum opening_kind kind,
                                enum msg pattern)
{
    const struct opening_day *holidays = &week->days[OPENING_HOLIDAYS][kind];
    const char *text = opening_say(arena, lang, week, kind);
    if (holidays->n > 0 && find_alike(week, kind, OPENING_HOLIDAYS) != EVERY_DAY) {
        text = join(arena, lang, MSG_HOURS_JOIN_GROUPS, text,
                    text_fmt(arena, lang, MSG_HOURS_ON_HOLIDAYS, say_spans(arena, lang, holidays)));
    }
    if (text[0] == '\0') {
        return text_get(lang, kind == OPENING_OPEN ? MSG_HOURS_SHUT : MSG_HOURS_NEVER_STAFFED);
    }
    text = text_fmt(arena, lang, pattern, text);
    return holidays->n == 0 ? text_fmt(arena, lang, MSG_HOURS_EXCEPT_HOLIDAYS, text) : text;
}

const char *opening_say_fully(struct arena *arena, enum lang lang, const struct opening_week *week,
                              enum opening_kind kind)
{
    return say_sentence(arena, lang, week, kind,
                        kind == OPENING_OPEN ? MSG_HOURS_SAY_OPEN : MSG_HOURS_SAY_STAFFED);
}

const char *opening_say_week(struct arena *arena, enum lang lang, const struct opening_week *week)
{
    for (int row = 0; row < OPENING_ROWS; row++) {
        if (!opening_day_equal(&week->days[row][OPENING_OPEN], &week->days[row][OPENING_STAFFED])) {
            return text_fmt(arena, lang, MSG_HOURS_JOIN_KINDS,
                            opening_say_fully(arena, lang, week, OPENING_OPEN),
                            opening_say_fully(arena, lang, week, OPENING_STAFFED));
        }
    }
    return say_sentence(arena, lang, week, OPENING_OPEN, MSG_HOURS_SAY_BOTH);
}

static const char *say_hours(struct arena *arena, enum lang lang, const struct opening_day *day,
                             enum opening_kind kind)
{
    if (day->n > 0) {
        return say_spans(arena, lang, day);
    }
    return text_get(lang, kind == OPENING_OPEN ? MSG_HOURS_SHUT : MSG_HOURS_NOBODY);
}

const char *opening_say_change(struct arena *arena, enum lang lang, const struct opening_week *was,
                               const struct opening_week *now)
{
    const char *text = "";
    for (enum opening_kind kind = 0; kind < OPENING_KINDS; kind++) {
        unsigned said = 0;
        for (int row = 0; row < OPENING_ROWS; row++) {
            const struct opening_day *from = &was->days[row][kind], *to = &now->days[row][kind];
            if (opening_day_equal(from, to) || (said >> row & 1U) != 0) {
                continue;
            }
            unsigned mask = find_alike(was, kind, row) & find_alike(now, kind, row);
            const char *days =
                row == OPENING_HOLIDAYS ? opening_say_row(lang, row) : say_days(arena, lang, mask);
            const char *label =
                text_fmt(arena, lang,
                         kind == OPENING_OPEN ? MSG_HOURS_SAY_OPEN : MSG_HOURS_SAY_STAFFED, days);
            text =
                join(arena, lang, MSG_HOURS_JOIN_KINDS, text,
                     text_fmt(arena, lang, MSG_EDIT_SET, label, say_hours(arena, lang, from, kind),
                              say_hours(arena, lang, to, kind)));
            said |= mask;
        }
    }
    return text;
}
