#include "hub/web/moderation/links.h"

#include "core/staff/member.h"
#include "features/moderation/concern_words.h"
#include "features/moderation/strike.h"
#include "hub/web/frame.h"

static bool may_strike(const struct turn *turn, const char *ticket)
{
    char station[KIOSK_ID_SIZE];
    struct strike_target *targets = NULL;
    return strike_find_station(turn->store, ticket, station) &&
           member_may(turn->member.role, RIGHT_ADMINISTER,
                      &(struct right_matter){
                          .is_of_station = catalogue_is_for(turn->member.station, station)}) &&
           strike_list(turn->store, STRIKE_STEP, station, ticket, turn->arena, &targets) > 0;
}

static void put_link(struct html *html, enum msg label, const char *icon, const char *path,
                     const char *ticket)
{
    html_button(html, (struct web_button){
                          html_say(html, label), icon, "little",
                          .href = ledger_link(html->arena,
                                              arena_printf(html->arena, "%s/%s", path, ticket))});
}

void moderation_put_links(const struct turn *turn, struct html *html, const char *ticket)
{
    bool publishes = concern_words_may_write(turn->store, &turn->member, ticket);
    bool strikes = may_strike(turn, ticket);
    html_write(html, "<div class=\"line\" id=\"moderation\" data-live%a>",
               html_flag(!publishes && !strikes, "hidden"));
    if (publishes) {
        put_link(html, MSG_CONCERN_WORDS_ASK, "megaphone", "concerns", ticket);
    }
    if (strikes) {
        put_link(html, MSG_STRIKE_LINK, "trash", "strike/step", ticket);
    }
    html_write(html, "</div>\n");
}
