/* The card 站里的东西 (things at the station) on 今天: whether the amenities work, and what is in
 * stock. */
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/riders.h"
#include "features/lending/content.h"
#include "features/lending/thing.h"
#include "features/riders/amenity.h"
#include "hub/web/today/today.h"
#include "hub/web/usage.h"

/* Only a few articles are shown, because each costs an SQL query. The reminders card reports those
 * that run low. */
constexpr int ARTICLES_SHOWN_MAX = 3;
constexpr int AMENITIES_NAMED_MAX = 4;

static void put_row(struct html *html, const char *icon, const char *name, struct markup state)
{
    html_write(html, "<li>%s<span class=\"grow\">%s</span>%s</li>\n", markup_icon(html, icon), name,
               state);
}

/* Writes the rows for the station's amenities. All amenities that are in working order share one
 * row. */
static void put_amenities(struct html *html, const struct catalogue *catalogue, const char *station)
{
    size_t len = catalogue_len(catalogue, CONTENT_AMENITY), n = 0;
    const struct amenity_news *news =
        amenity_read(html->store, catalogue, station, html->now, html->arena);
    const char **working = arena_array(html->arena, len, sizeof *working), *icon = nullptr;
    for (size_t i = 0; i < len; i++) {
        const struct amenity *amenity = &catalogue_amenities(catalogue)[i];
        const char *name = text_in(amenity->name, html->lang);
        if (news[i].state.is_broken) {
            enum msg state = news[i].state.is_out ? MSG_WEB_THING_OUT : MSG_AMENITY_REPORTED;
            bool is_closed = !news[i].state.is_out && news[i].ticket[0] == '\0';
            html_write(
                html,
                "<li>%s<span class=\"grow\">%s%s</span><span class=\"tag yellow\">%s</span></li>\n",
                markup_icon(html, amenity->icon), name,
                html_some(html, "<small>%s</small>",
                          is_closed ? html_say(html, MSG_WEB_THING_UNMENDED) : nullptr),
                html_say(html, state));
        } else if (catalogue_is_for(amenity->station, station)) {
            icon = n == 0 ? amenity->icon : icon;
            working[n++] = name;
        }
    }
    if (n > 0) {
        put_row(html, icon,
                n > AMENITIES_NAMED_MAX ? html_say(html, MSG_WEB_THINGS_WORKING, n)
                                        : text_join(html->arena, html->lang, working, n),
                html_format(html, "<span class=\"green whole\">%s %s</span>",
                            markup_icon(html, "check"), html_say(html, MSG_AMENITY_WORKS)));
    }
}

static void put_article(struct html *html, const struct article *article, bool is_lent)
{
    int32_t left = stock_left(html->store, article->station, article->group, article->count);
    const char *unit = "";
    if (html->lang != LANG_EN) {
        unit = article->unit[0] != '\0' ? article->unit : html_say(html, MSG_LEND_UNIT);
    }
    struct markup state;
    if (left < 0) {
        state = html_format(html, "<span class=\"tag yellow\">%s</span>",
                            html_say(html, MSG_SHELF_TAG_COUNT));
    } else {
        state = html_format(
            html, "<span class=\"whole\"><b>%d</b> %s%s</span>", left,
            html_some(html, "/ %s ", is_lent ? text_number(html->arena, article->count) : ""),
            unit);
    }
    put_row(html, article->icon, text_in(article->name, html->lang), state);
}

void today_put_things(struct html *html, const char *station, unsigned uses)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct article *article = nullptr;
    int64_t n = 0;
    struct markup link = html_some(
        html, "<a href=\"" COUNTER_ROOT "/shelf/count?station=%s\">%s</a>",
        (uses & USES_STOCK) != 0 ? station : nullptr, html_say(html, MSG_LOAN_DESK_COUNT));
    html_card_begin(html, (struct web_card){html_say(html, MSG_WEB_THINGS), "things",
                                            .beside = link, .is_live = true});
    html_write(html, "<ul class=\"rows\">\n");
    if ((uses & USES_AMENITIES) != 0) {
        put_amenities(html, catalogue, station);
    }
    for (size_t i = 0; (article = catalogue_article(catalogue, i)) != nullptr; i++) {
        if (catalogue_is_for(article->station, station) && n++ < ARTICLES_SHOWN_MAX) {
            put_article(html, article, catalogue_supply_of(catalogue, article) == nullptr);
        }
    }
    html_write(html, "</ul>");
    if (n > ARTICLES_SHOWN_MAX) {
        html_write(html,
                   "<footer class=\"small\"><a href=\"" COUNTER_ROOT
                   "/shelf?station=%s\">%s</a></footer>",
                   station, html_say(html, MSG_WEB_THINGS_MORE, n - ARTICLES_SHOWN_MAX));
    }
    html_card_end(html);
}
