#include "hub/web/figures/view.h"

#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/hours.h"
#include "features/stats/indicators/view.h"

const char *figures_name(const struct figures_page *page, enum key_figure key)
{
    const struct key_station *station = page->station;
    bool is_part_of_rate = key == KEY_DUE || key == KEY_LATE || key == KEY_DELAYED;
    const struct figure *own =
        station != nullptr && !is_part_of_rate ? station->figures[key] : nullptr;
    return own != nullptr ? text_in(own->name, page->html->lang)
                          : text_get(page->html->lang, key_name(key));
}

const char *figures_number(const struct figures_page *page, const struct key_sums *sums,
                           enum key_figure key)
{
    struct arena *arena = page->html->arena;
    struct amount amount = key_amount(nullptr, sums, key);
    return arena_printf(arena, "%s%s", key_number(key, amount, arena),
                        amount.is_supplemented ? "*" : "");
}

const char *figures_before_word(const struct figures_page *page)
{
    enum lang lang = page->html->lang;
    int length = months_count(page->months);
    if (months_is_week(page->months)) {
        return text_get(lang, MSG_TREND_WEEK_BEFORE);
    }
    switch (length) {
    case A_MONTH:
        return text_get(lang, MSG_TREND_MONTH_BEFORE);
    case A_QUARTER:
        return text_get(lang, MSG_TREND_QUARTER_BEFORE);
    default:
        return text_get(lang, MSG_TREND_YEAR_BEFORE);
    }
}

const char *figures_month_word(const struct figures_page *page, struct months month)
{
    return text_get(page->html->lang,
                    (enum msg)(MSG_MONTH_JAN + date_of_day(month.first).month - 1));
}

const char *figures_ledger_link(const struct figures_page *page, const char *station,
                                const char *path)
{
    struct arena *arena = page->html->arena;
    const char *link = ledger_link(arena, path);
    return page->names_station ? arena_printf(arena, "%s?station=%s", link, station) : link;
}

const char *figures_detail_link(const struct figures_page *page, enum key_figure key)
{
    struct arena *arena = page->html->arena;
    if (!page->has_links || page->station == nullptr || page->station->figures[key] == nullptr ||
        months_is_week(page->months)) {
        return nullptr;
    }
    return figures_ledger_link(page, page->station->id,
                               arena_printf(arena, "figures/%s/one/%s/" STEP_ALL,
                                            months_word(page->months, arena),
                                            page->station->figures[key]->id));
}
