/* The row of buttons on the staff's start page 今天 (Today) that leads to the content changes which
 * staff make most often. */
#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/editing.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/studio.h"
#include "features/publishing/publication.h"
#include "hub/web/station.h"
#include "hub/web/studio/editing.h"
#include "hub/web/today/today.h"

static void put(struct html *html, enum msg label, const char *icon, const char *path,
                const char *station)
{
    html_button(html,
                (struct web_button){html_say(html, label), icon,
                                    .href = html_address(html->arena, COUNTER_ROOT "%s?station=%s",
                                                         ENCODED(path), station)});
}

void today_put_shortcuts(const struct turn *turn, struct html *html)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const char *id = turn_station(turn);
    const struct station *station =
        catalogue != nullptr ? catalogue_find_station(catalogue, id) : nullptr;
    if (station == nullptr || !publication_may(turn->store, &turn->member, id)) {
        return;
    }
    html_write(html, "<nav id=\"shortcuts\" aria-label=\"%s\">",
               html_say(html, MSG_TODAY_TOOLS_LABEL));
    put(html, MSG_EDITOR_ACTIVITIES, "calendar", COUNTER_CONTENT "/series", id);
    put(html, MSG_TODAY_LINK_NOTICE, "megaphone", COUNTER_CONTENT "/notice", id);
    html_button(html,
                (struct web_button){
                    html_say(html, MSG_LIVE_HOME_OPEN), "board",
                    .href = html_address(html->arena, COUNTER_ROOT COUNTER_STUDIO "/%s/home", id)});
    put(html, MSG_CLOSURE_TITLE, "lock", COUNTER_LEDGER "/closures", id);
    if (turn->member.role == MEMBER_HEAD && presence_find(catalogue, station, html->now).is_exact) {
        put(html, MSG_HOURS_CHANGE, "clock", HOURS_PAGE, id);
    }
    html_write(html, "</nav>\n");
}
