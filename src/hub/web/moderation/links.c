#include "hub/web/moderation/links.h"

#include "base/str.h"
#include "core/i18n/msg/neighbours.h"
#include "core/staff/member.h"
#include "features/moderation/concern_words.h"
#include "features/moderation/strike.h"
#include "features/wall/pages.h"
#include "hub/web/frame.h"

static bool may_strike(const struct turn *turn, const char *ticket)
{
    char station[KIOSK_ID_SIZE];
    struct strike_target *targets = nullptr;
    return strike_find_station(turn->store, ticket, station) &&
           member_may(turn->member.role, RIGHT_ADMINISTER,
                      &(struct right_matter){
                          .is_of_station = catalogue_is_for(turn->member.station, station)}) &&
           strike_list(turn->store, STRIKE_STEP, station, ticket, turn->arena, &targets) > 0;
}

void moderation_put_menu_item(const struct turn *turn, struct html *html, const char *ticket)
{
    if (may_strike(turn, ticket)) {
        html_write(html,
                   "<li><a href=\"" COUNTER_ROOT COUNTER_LEDGER "/strike/step/%s\">%s</a></li>",
                   ticket, html_say(html, MSG_STRIKE_LINK));
    }
}

/* If this request's public posting has ended and still lacks its closing text, returns the URL of
 * the form for writing that text. Otherwise returns NULL. */
static const char *find_wall_form(const struct turn *turn, const char *ticket)
{
    struct posting posting;
    if (!posting_find_latest(turn->store, ticket, turn->arena, &posting) ||
        !str_equal(posting.task, POSTING_TASK_WORDS)) {
        return nullptr;
    }
    const struct wall *wall = catalogue_recall_wall(store_catalogue(turn->store), posting.wall);
    struct right_matter here = {.is_of_station =
                                    catalogue_is_for(turn->member.station, posting.station)};
    return wall != nullptr && member_may(turn->member.role, RIGHT_EDIT, &here)
               ? arena_printf(
                     turn->arena, "%s?station=%s",
                     ledger_link(turn->arena, wall_find_last_form(turn->arena, wall, &posting)),
                     posting.station)
               : nullptr;
}

void moderation_put_links(const struct turn *turn, struct html *html, const char *ticket)
{
    bool publishes = concern_words_may_write(turn->store, &turn->member, ticket);
    const char *wall_form = find_wall_form(turn, ticket);
    html_write(html, "<div class=\"line\" id=\"moderation\" data-live%a>",
               html_flag(!publishes && wall_form == nullptr, "hidden"));
    if (wall_form != nullptr) {
        html_button(html, (struct web_button){html_say(html, MSG_WALL_DESK_OUTCOME), "megaphone",
                                              "primary", .href = wall_form});
    }
    if (publishes) {
        const char *href =
            ledger_link(html->arena, arena_printf(html->arena, "concerns/%s", ticket));
        html_button(html, (struct web_button){html_say(html, MSG_CONCERN_WORDS_ASK), "megaphone",
                                              "little", .href = href});
    }
    html_write(html, "</div>\n");
}
