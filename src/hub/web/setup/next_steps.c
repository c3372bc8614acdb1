/* The card with which the wizard ends. It stays on the editor's start page until all is done. */
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/fleet/manage.h"
#include "core/staff/member.h"
#include "features/escalation/reach.h"
#include "features/notifications/pages.h"
#include "hub/web/frame.h"
#include "hub/web/setup/setup.h"

static bool has_kiosk(const struct html *html, const char *station)
{
    struct kiosk_health *all = NULL;
    return kiosk_list(html->store, station, html->now, html->arena, &all) > 0;
}

static bool has_colleagues(const struct html *html, const char *station)
{
    return member_list(html->store, station, NULL, 0) > 1;
}

static bool has_channel(const struct html *html, const char *station)
{
    return reach_is_possible(html->store, station, html->now);
}

static const struct step {
    bool (*is_done)(const struct html *html, const char *station);
    const char *path, *icon;
    enum msg name, line;
} steps[] = {
    {has_kiosk, "/admin/enrol", "plus", MSG_SETUP_THEN_KIOSK, MSG_SETUP_THEN_KIOSK_LINE},
    {has_colleagues, "/admin/add", "users", MSG_SETUP_THEN_STAFF, MSG_SETUP_THEN_STAFF_LINE},
    {has_channel, COUNTER_LEDGER "/" MESSAGES_CHANNELS, "talk", MSG_SETUP_THEN_ALARMS,
     MSG_SETUP_THEN_ALARMS_LINE},
};

static void put_step(struct html *html, const struct step *step, const char *station)
{
    html_write(html,
               "<li>%s<div class=\"grow\"><a class=\"open\" href=\"" COUNTER_ROOT
               "%s?station=%s\">%s</a>"
               "<small>%s</small></div></li>\n",
               markup_icon(html, step->icon), step->path, station, html_say(html, step->name),
               html_say(html, step->line));
}

static void put_steps(const struct turn *turn, struct html *html, const char *station)
{
    const struct station *found = catalogue_find_station(store_catalogue(html->store), station);
    if (!admin_may(&turn->member, station)) {
        return;
    }
    if (turn_query(turn, SETUP_STARTED) != NULL) {
        (void)str_copy(turn->session->station, sizeof turn->session->station, station);
        struct markup content = html_format(html, "<span><b>%s</b><br>%s</span>",
                                            html_say(html, MSG_SETUP_DONE, found->name),
                                            html_say(html, MSG_SETUP_THEN_CONTENT_LINE));
        html_notice_box(html, (struct web_notice){"good setup-done", content, .is_outcome = true});
    }
    size_t mark = html_mark(html);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        if (!steps[i].is_done(html, station)) {
            put_step(html, &steps[i], station);
        }
    }
    struct markup rows = html_cut(html, mark);
    if (!markup_is_empty(rows)) {
        html_card_begin(html,
                        (struct web_card){html_say(html, MSG_SETUP_THEN), .classes = "next-steps"});
        html_write(html, "<ul class=\"rows\">%s</ul>", rows);
        html_card_end(html);
    }
}

void setup_put_next_steps(const struct turn *turn, struct html *html, const char *station)
{
    const struct web_button open = {
        html_say(html, MSG_PROGRAMMES_OPEN), "plus", "little",
        .href = arena_printf(html->arena, COUNTER_ROOT SETUP_PROGRAMMES "?station=%s", station)};
    put_steps(turn, html, station);
    struct markup content =
        html_format(html, "<span class=\"grow text\">%s</span>%s",
                    html_say(html, MSG_PROGRAMMES_INVITATION), markup_button(html, open));
    html_notice_box(html, (struct web_notice){"to-programmes", .content = content});
}
