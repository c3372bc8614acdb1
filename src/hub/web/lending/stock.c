/* Shows the stock levels, and the page on which staff enter a stock count. */
#include "base/str.h"
#include "core/i18n/msg/lending.h"
#include "features/publishing/publication.h"
#include "hub/web/frame.h"
#include "hub/web/lending/parts.h"
#include "lib/db/rehearsal.h"

constexpr int PERCENT = 100;
constexpr int LONG_DAYS = 99;

static const struct shelf_row *find_shortage(const struct shelf *shelf, const char *group)
{
    for (int i = 0; i < shelf->rows_n; i++) {
        const struct shelf_row *row = &shelf->rows[i];
        if ((row->kind == SHELF_SHORT || row->kind == SHELF_COUNT) &&
            str_equal(row->group, group)) {
            return row;
        }
    }
    return nullptr;
}

/* Says how long a supply will last, assuming that the remaining stock goes at last week's pace. */
static const char *say_outlook(struct lending_place *place, const struct supply *supply,
                               int32_t left)
{
    struct html *html = &place->html;
    if (!supply_is_in_season(&supply->terms, day_of_instant(place->now))) {
        return html_say(html, MSG_LOAN_DESK_OFF_SEASON);
    }
    int64_t given = loan_list_estimate_week(html->store, &supply->article, place->now);
    int64_t days = given > 0 ? (int64_t)left * SHELF_DAYS / given : 0;
    if (left < supply->terms.each) {
        return html_say(html, MSG_LOAN_DESK_ALL_GIVEN);
    }
    if (given <= 0) {
        return nullptr;
    }
    if (supply->terms.until != 0 && day_of_instant(place->now) + days > supply->terms.until) {
        return html_say(html, MSG_LOAN_DESK_LASTS_TO_END);
    }
    if (days > LONG_DAYS) {
        return html_say(html, MSG_LOAN_DESK_LASTS_LONG);
    }
    return html_say(html, MSG_LOAN_DESK_LASTS, days > 0 ? days : 1);
}

/* Returns how many items the station owns, computed from the stock because a count may have found
 * more than the content states. */
static int64_t count_owned(const struct shelf *shelf, const struct article *article, int32_t left)
{
    int64_t n = left;
    for (int i = 0; i < shelf->rows_n; i++) {
        const struct shelf_row *row = &shelf->rows[i];
        if ((row->kind == SHELF_OUT || row->kind == SHELF_SOON || row->kind == SHELF_LATE) &&
            str_equal(row->group, article->group)) {
            n += row->n;
        }
    }
    return n > article->count ? n : article->count;
}

static int32_t measure_percent(int32_t left, int64_t total)
{
    if (left <= 0) {
        return 0;
    }
    if (left >= total) {
        return PERCENT;
    }
    return (int32_t)((int64_t)left * PERCENT / total);
}

static const char *say_remark(struct lending_place *place, const struct supply *supply,
                              const struct shelf_row *shortage, int32_t left)
{
    struct html *html = &place->html;
    if (left < 0) {
        return html_say(html, MSG_SHELF_TAG_COUNT);
    }
    if (supply != nullptr) {
        return say_outlook(place, supply, left);
    }
    if (shortage == nullptr) {
        return nullptr;
    }
    if (left == 0) {
        return html_say(html, MSG_LEND_NONE);
    }
    return html_say(html, MSG_LOAN_DESK_LOW);
}

static void put_level(struct lending_place *place, const struct shelf *shelf,
                      const struct article *article, const struct supply *supply)
{
    struct html *html = &place->html;
    const struct shelf_row *shortage = find_shortage(shelf, article->group);
    int32_t left = stock_left(html->store, article->station, article->group, article->count);
    int64_t total = count_owned(shelf, article, left);
    int32_t share = measure_percent(left, total);
    const char *remark = say_remark(place, supply, shortage, left);
    const char *unit = "";
    if (html->lang != LANG_EN) {
        unit = article->unit[0] != '\0' ? article->unit : html_say(html, MSG_LEND_UNIT);
    }
    const char *href =
        lending_href(place, "", arena_printf(html->arena, "group=%s", article->group));
    bool is_given =
        supply != nullptr && supply_is_in_season(&supply->terms, day_of_instant(place->now));
    html_write(html,
               "<tr><th scope=\"row\">%s <a class=\"open light\" href=\"%s\">%s%s</a></th><td>"
               "<svg class=\"level%s\" viewBox=\"0 0 100 1\" preserveAspectRatio=\"none\""
               " aria-hidden=\"true\"><rect width=\"%d\" height=\"1\"/></svg></td>",
               markup_icon(html, article->icon), href, article->name,
               html_some(html, " <span class=\"tag blue\">%s</span>",
                         is_given ? html_say(html, MSG_DESK_SUPPLY_GIVE) : nullptr),
               shortage != nullptr ? " low" : "", share);
    html_write(html,
               "<td class=\"right whole\"><b>%d</b><small>%s%s</small></td>"
               "<td class=\"right\">%s</td></tr>\n",
               left,
               html_some(html, "/ %s ", supply == nullptr ? text_number(html->arena, total) : ""),
               unit,
               shortage != nullptr ? html_some(html, "<span class=\"tag yellow\">%s</span>", remark)
                                   : html_some(html, "<small class=\"whole\">%s</small>", remark));
}

static void begin_levels(struct html *html, bool are_supplies)
{
    struct markup cells = html_format(
        html,
        "<th scope=\"col\" colspan=\"2\">%s</th>%s"
        "<th scope=\"col\" class=\"right\"><span class=\"%s\">%s</span></th>",
        html_say(html, are_supplies ? MSG_LOAN_DESK_SUPPLIES : MSG_LOAN_DESK_LENT),
        markup_column(html, "right",
                      html_say(html, are_supplies ? MSG_LOAN_DESK_LEFT : MSG_LOAN_DESK_HERE)),
        are_supplies ? "" : "unseen",
        html_say(html, are_supplies ? MSG_LOAN_DESK_OUTLOOK : MSG_LOAN_DESK_REMARK));
    html_table_begin(html, (struct web_table){.cells = cells});
}

static size_t put_levels(struct lending_place *place, const struct shelf *shelf, bool are_supplies)
{
    struct html *html = &place->html;
    const struct article *article;
    size_t n = 0;
    for (size_t i = 0; (article = catalogue_article(place->catalogue, i)) != nullptr; i++) {
        const struct supply *supply = catalogue_supply_of(place->catalogue, article);
        if (!str_equal(article->station, place->station->id) ||
            (supply != nullptr) != are_supplies) {
            continue;
        }
        if (n++ == 0) {
            begin_levels(html, are_supplies);
        }
        put_level(place, shelf, article, supply);
    }
    if (n > 0) {
        html_table_end(html);
    }
    return n;
}

static void put_add_link(struct lending_place *place)
{
    struct html *html = &place->html;
    if (publication_may(html->store, &place->turn->member, place->station->id)) {
        html_write(html,
                   "<footer><a href=\"" COUNTER_ROOT COUNTER_CONTENT
                   "?station=%s&amp;stock=1#offers\">%s</a></footer>",
                   place->station->id, html_say(html, MSG_LOAN_DESK_ADD_KIND));
    }
}

void lending_put_stock(struct lending_place *place, const struct shelf *shelf)
{
    struct html *html = &place->html;
    instant counted_at = loan_list_last_count(html->store, place->station->id);
    const char *counted = counted_at != 0 ? html_say(html, MSG_LOAN_DESK_COUNTED_AT,
                                                     text_date(html->arena, html->lang, counted_at))
                                          : nullptr;
    html_card_begin(html,
                    (struct web_card){
                        html_say(html, MSG_LOAN_DESK_STOCK), "stock", .is_live = true,
                        .beside = html_some(html, "<span class=\"small end\">%s</span>", counted)});
    size_t articles = catalogue_len(place->catalogue, CONTENT_LENDABLE) +
                      catalogue_len(place->catalogue, CONTENT_SUPPLY);
    for (struct rehearsal r = db_rehearse(store_db(html->store), articles); rehearsal_next(&r);) {
        const struct article *one = catalogue_article(place->catalogue, r.i);
        const struct supply *supply = catalogue_supply_of(place->catalogue, one);
        if (supply != nullptr && str_equal(one->station, place->station->id)) {
            (void)say_outlook(place, supply,
                              stock_left(html->store, one->station, one->group, one->count));
        }
    }
    size_t n = put_levels(place, shelf, false);
    if (n + put_levels(place, shelf, true) == 0) {
        html_write(html, "<p class=\"body muted\">%s</p>", html_say(html, MSG_LOAN_DESK_NO_STOCK));
    }
    put_add_link(place);
    html_card_end(html);
}

/* ---- counting ---- */

static void put_count(struct lending_place *place, const struct article *article)
{
    struct html *html = &place->html;
    const char *name = text_in(article->name, html->lang);
    int32_t left = stock_left(html->store, article->station, article->group, article->count);
    html_write(html, "<li>%s<span class=\"grow\"><b>%s</b><small>%s</small></span>",
               markup_icon(html, article->icon), name, html_say(html, MSG_LOAN_DESK_BOOKED, left));
    lending_begin_form(place, "line");
    html_hidden(html, "move", "count");
    html_hidden(html, "group", article->group);
    html_write(html,
               "<input type=\"number\" name=\"n\" min=\"0\" max=\"100000\" required"
               " aria-label=\"%s\">",
               html_say(html, MSG_LOAN_DESK_COUNT_OF, name));
    html_submit(html, html_say(html, MSG_LOAN_DESK_COUNT_DO), "");
    html_write(html, "</li>\n");
}

enum counter_next lending_show_count(struct turn *turn)
{
    struct lending_place place;
    struct html *html = &place.html;
    const struct article *article;
    if (!lending_find_place(turn, &place)) {
        return COUNTER_ANSWERS;
    }
    lending_begin_page(&place, MSG_LOAN_DESK_COUNT, "lending column");
    html_card_begin(html, (struct web_card){.id = "count"});
    bool has_stock = catalogue_has_stock(place.catalogue, place.station->id);
    html_write(html, "<p class=\"body\">%s</p>",
               html_say(html, has_stock ? MSG_LOAN_DESK_COUNT_HINT : MSG_LOAN_DESK_NO_STOCK));
    lending_put_outcome(&place);
    html_write(html, "<ul class=\"rows\">");
    for (size_t i = 0; (article = catalogue_article(place.catalogue, i)) != nullptr; i++) {
        if (str_equal(article->station, place.station->id)) {
            put_count(&place, article);
        }
    }
    html_write(html, "</ul>");
    put_add_link(&place);
    html_card_end(html);
    return frame_end(turn, html);
}
