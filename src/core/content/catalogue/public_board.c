#include "core/content/catalogue/public_board.h"

#include <stdlib.h>

#include "base/str.h"
#include "core/content/catalogue/notices.h"
#include "core/i18n/msg/public_board.h"
#include "core/i18n/text.h"

static day_number find_month_start(struct date date, int months_later)
{
    constexpr int YEAR_MONTHS = 12;
    int months = date.month - 1 + months_later;
    return day_of_date((struct date){
        .year = date.year + months / YEAR_MONTHS, .month = months % YEAR_MONTHS + 1, .day = 1});
}

day_number public_board_find_last_day(const struct notice *notice)
{
    struct date until = date_of_day(notice->until);
    day_number same_day = find_month_start(until, notice->board_months) + until.day - 1;
    day_number month_end = find_month_start(until, notice->board_months + 1) - 1;
    return same_day < month_end ? same_day : month_end;
}

bool public_board_keeps(day_number until, int64_t months, day_number today)
{
    bool is_stated = months >= 1 && months <= PUBLIC_BOARD_MONTHS_MAX;
    const struct notice notice = {
        .until = until, .board_months = is_stated ? (int32_t)months : PUBLIC_BOARD_USUAL_MONTHS};
    return today <= public_board_find_last_day(&notice);
}

bool public_board_holds(const struct notice *notice, const char *station, day_number today)
{
    return notice->is_on_board && catalogue_is_for(notice->station, station) &&
           notice->from <= today && today <= public_board_find_last_day(notice);
}

bool public_board_has_any(const struct catalogue *catalogue, const char *station, day_number today)
{
    for (size_t i = 0; i < catalogue->notices_len; i++) {
        if (public_board_holds(&catalogue->notices[i], station, today)) {
            return true;
        }
    }
    return false;
}

/* Sorts notices with the newest first. Of two notices of the same day, the later one in the content
 * counts as newer. */
static int compare_newest_first(const void *a, const void *b)
{
    const struct notice *left = *(const struct notice *const *)a;
    const struct notice *right = *(const struct notice *const *)b;
    if (left->from != right->from) {
        return left->from > right->from ? -1 : 1;
    }
    return (left < right) - (left > right);
}

const struct notice **public_board_list(const struct catalogue *catalogue, const char *station,
                                        day_number today, struct arena *arena, size_t *n)
{
    const struct notice **all = arena_array(arena, catalogue->notices_len + 1, sizeof *all);
    *n = 0;
    for (size_t i = 0; i < catalogue->notices_len; i++) {
        if (public_board_holds(&catalogue->notices[i], station, today)) {
            all[(*n)++] = &catalogue->notices[i];
        }
    }
    qsort(all, *n, sizeof *all, compare_newest_first);
    return all;
}

const struct notice *public_board_find_readable(const struct catalogue *catalogue,
                                                const char *station, const char *id,
                                                day_number today)
{
    for (size_t i = 0; i < catalogue->notices_len; i++) {
        const struct notice *notice = &catalogue->notices[i];
        if (str_equal(notice->id, id) && public_board_holds(notice, station, today)) {
            return notice;
        }
    }
    const struct notice *shown = notices_find_shown(catalogue, station, today, 0);
    for (size_t i = 1; shown != nullptr && !str_equal(shown->id, id); i++) {
        shown = notices_find_shown(catalogue, station, today, i);
    }
    return shown;
}

static struct text make_text(enum msg words)
{
    return (struct text){.zh = text_get(LANG_ZH, words), .en = text_get(LANG_EN, words)};
}

const struct menu_item *public_board_make_tile(const struct catalogue *catalogue,
                                               const char *station, day_number today,
                                               struct arena *arena)
{
    if (catalogue == nullptr || !public_board_has_any(catalogue, station, today)) {
        return nullptr;
    }
    struct menu_item *tile = arena_alloc(arena, sizeof *tile);
    *tile = (struct menu_item){.id = "home.public_board",
                               .icon = "doc",
                               .name = make_text(MSG_PUBLIC_BOARD_TITLE),
                               .line = make_text(MSG_PUBLIC_BOARD_LINE),
                               .target = MENU_PAGE,
                               .ref = PUBLIC_BOARD_PAGE,
                               .size = MENU_SIZE_NORMAL};
    return tile;
}
