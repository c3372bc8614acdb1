#include "features/lending/shelf_text.h"

#include "core/domain/calendar.h"
#include "core/i18n/msg/lending.h"

const char *text_shelf_sums(struct arena *arena, enum lang lang, const struct shelf_sums *sums)
{
    const struct {
        enum msg msg;
        int64_t n;
    } all[] = {{MSG_SHELF_WRONG, sums->wrong}, {MSG_SHELF_SHORT, sums->short_of},
               {MSG_SHELF_OUT, sums->out},     {MSG_SHELF_LATE, sums->late},
               {MSG_SHELF_SOON, sums->soon},   {MSG_SHELF_AWAY, sums->away}};
    const char *parts[sizeof all / sizeof all[0]];
    size_t n = 0;
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if (all[i].n > 0) {
            parts[n++] = text_fmt(arena, lang, all[i].msg, text_number(arena, all[i].n));
        }
    }
    return text_join(arena, lang, parts, n);
}

const char *text_shelf_due(struct arena *arena, enum lang lang, instant due_at, instant now)
{
    return second_of_instant(due_at) >= DAY_S - MINUTE_S
               ? text_fmt(arena, lang, MSG_SHELF_LINE_DUE_DAY, text_day(arena, lang, due_at))
               : text_fmt(arena, lang, MSG_SHELF_LINE_DUE, text_moment(arena, lang, due_at, now));
}

struct shelf_words text_shelf_row(struct arena *arena, enum lang lang, const struct shelf_row *row,
                                  instant now)
{
    static const enum msg lines[SHELF_KINDS] = {
        [SHELF_OVER_STOCK] = MSG_SHELF_LINE_OVER_STOCK,
        [SHELF_OVER_QUOTA] = MSG_SHELF_LINE_OVER_QUOTA,
        [SHELF_LENT_TWICE] = MSG_SHELF_LINE_LENT_TWICE,
        [SHELF_BROKEN] = MSG_SHELF_LINE_SAID,
        [SHELF_LOST] = MSG_SHELF_LINE_SAID,
        [SHELF_COUNT] = MSG_SHELF_LINE_COUNT,
        [SHELF_SHORT] = MSG_SHELF_LINE_SHORT,
        [SHELF_LATE] = MSG_SHELF_LINE_DUE,
        [SHELF_SOON] = MSG_SHELF_LINE_DUE,
        [SHELF_OUT] = MSG_SHELF_LINE_DUE,
        [SHELF_AWAY] = MSG_SHELF_LINE_AWAY,
        [SHELF_FOREIGN] = MSG_SHELF_LINE_FOREIGN,
    };
    const char *name = lang == LANG_EN ? row->en : row->zh, *n = text_number(arena, row->n);
    const char *other = lang == LANG_EN ? row->other_en : row->other_zh;
    bool awaits_repair = row->kind == SHELF_BROKEN && row->thing[0] != '\0';
    const char *fact = row->kind > SHELF_OUT ? other
                       : row->at != 0        ? text_moment(arena, lang, row->at, now)
                                             : n;
    return (struct shelf_words){
        .title = row->thing[0] != '\0'     ? arena_printf(arena, "%s %s", name, row->thing)
                 : row->kind >= SHELF_LATE ? arena_printf(arena, "%s × %s", name, n)
                                           : name,
        .line = row->at != 0 && other[0] != '\0'
                    ? text_fmt(arena, lang, MSG_SHELF_LINE_SAID_AT, fact, other)
                : lines[row->kind] == MSG_SHELF_LINE_DUE
                    ? text_shelf_due(arena, lang, row->at, now)
                    : text_fmt(arena, lang,
                               awaits_repair ? MSG_SHELF_LINE_BROKEN : lines[row->kind], fact),
        .tag = text_word(lang, "shelf_tag", shelf_kind_word(row->kind)),
    };
}
