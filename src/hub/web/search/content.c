#include "hub/web/search/content.h"

#include "base/str.h"
#include "core/content/load/phrases.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/studio.h"
#include "features/publishing/publication.h"
#include "hub/web/navigation.h"
#include "hub/web/page_studio.h"
#include "hub/web/programmes/programmes.h"
#include "hub/web/reading/items.h"
#include "hub/web/station.h"

constexpr int ROWS_MAX = 3;

/* Wraps the rows written since the page position `mark` in a section with this title. Returns
 * whether there were any rows. */
static bool wrap_rows(struct html *html, size_t mark, enum msg title)
{
    struct markup rows = html_cut(html, mark);
    if (markup_is_empty(rows)) {
        return false;
    }
    html_write(html,
               "<section><header><h2>%s</h2></header><ul class=\"rows wraps\">%s</ul></section>\n",
               html_say(html, title), rows);
    return true;
}

static bool mentions(const char *typed, enum msg words)
{
    return phrase_is_in((struct sentence){typed, LANG_ZH}, words) ||
           phrase_is_in((struct sentence){typed, LANG_EN}, words);
}

/* Adds the volunteers' page to the search results, if the station has it. It does once it has an
 * occasion for which volunteers' hours are recorded. */
static void put_volunteers(struct turn *turn, struct html *html)
{
    struct navigation navigation = navigation_make(turn);
    const char *station = navigation.station, *title = html_say(html, MSG_FIND_ALSO_HOURS);
    for (size_t i = 0; i < navigation.n; i++) {
        const struct nav_page *page = &navigation.pages[i];
        if (str_equal(page->path, COUNTER_LEDGER "/volunteers")) {
            search_put_row(html, title,
                           html_address(html->arena, COUNTER_ROOT "%s?station=%s",
                                        ENCODED(page->path), station),
                           page->line);
            return;
        }
    }
    if (publication_may(turn->store, &turn->member, station)) {
        search_put_row(html, title,
                       html_address(html->arena,
                                    COUNTER_ROOT COUNTER_CONTENT "/occasion/new?station=%s",
                                    station),
                       html_say(html, MSG_FIND_ALSO_HOURS_BEGIN));
    } else {
        search_put_row(html, title, nullptr, html_say(html, MSG_FIND_ALSO_HOURS_ASK));
    }
}

bool search_put_advice(struct turn *turn, struct html *html, const char *typed)
{
    size_t mark = html_mark(html);
    if (mentions(typed, MSG_FIND_ALSO_VOLUME_WORDS)) {
        search_put_row(html, html_say(html, MSG_FIND_ALSO_VOLUME), nullptr,
                       html_say(html, MSG_REMOTE_VOLUME));
    }
    if (mentions(typed, MSG_FIND_ALSO_PIN_WORDS)) {
        const char *own =
            html_address(html->arena, COUNTER_ROOT "/admin/renew/%s", turn->member.id);
        search_put_row(html, html_say(html, MSG_ADMIN_CHANGE_PIN),
                       turn->member.role == MEMBER_HEAD ? own : nullptr,
                       html_say(html, MSG_FIND_ALSO_PIN_LINE));
    }
    if (mentions(typed, MSG_FIND_ALSO_HOURS_WORDS)) {
        put_volunteers(turn, html);
    }
    return wrap_rows(html, mark, MSG_FIND_ALSO_ADVICE);
}

bool search_put_content(struct turn *turn, struct html *html, const char *typed)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    const char *station = turn_station(turn);
    if (catalogue == nullptr || catalogue_find_station(catalogue, station) == nullptr) {
        return false;
    }
    bool may_edit = publication_may(turn->store, &turn->member, station);
    size_t mark = html_mark(html);
    if (may_edit && mentions(typed, MSG_FIND_ALSO_LOST_WORDS)) {
        html_write(
            html,
            "<li><span class=\"grow\"><a class=\"open\" href=\"%s\">%s</a><small>%s</small></span></li>",
            html_address(html->arena, COUNTER_ROOT COUNTER_CONTENT "/notice?station=%s", station),
            html_say(html, MSG_STUDIO_NEW_NOTICE), html_say(html, MSG_FIND_ALSO_LOST_LINE));
        return wrap_rows(html, mark, MSG_STUDIO_NOTICES);
    }
    search_put_items(turn, html,
                     &(struct search_wish){station, typed, ROWS_MAX, .may_edit = may_edit});
    bool has_items = wrap_rows(html, mark, MSG_FIND_ALSO_AT_KIOSK);
    mark = html_mark(html);
    if (may_edit) {
        programmes_put_found(turn, html, station, typed);
    }
    return wrap_rows(html, mark, MSG_FIND_ALSO_READY) || has_items;
}
