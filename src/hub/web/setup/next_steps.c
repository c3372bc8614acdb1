/* The list of next steps with which the setup wizard ends. For a while, the start page shows the
 * steps that remain. */
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/grid_worker.h"
#include "core/fleet/manage.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/setup.h"
#include "core/staff/linked_phone.h"
#include "core/staff/member.h"
#include "core/store/revision.h"
#include "features/escalation/reach.h"
#include "features/lending/content.h"
#include "features/notifications/pages.h"
#include "hub/web/editor/editor.h"
#include "hub/web/errands/errands.h"
#include "hub/web/frame.h"
#include "hub/web/identity.h"
#include "hub/web/setup/setup.h"
#include "hub/web/station.h"
#include "hub/web/usage.h"

constexpr int REMINDER_DAYS = 14;

static bool has_kiosk(const struct html *html, const char *station)
{
    struct kiosk_health *all = nullptr;
    return kiosk_list(html->store, station, html->now, html->arena, &all) > 0;
}

static bool has_colleagues(const struct html *html, const char *station)
{
    return member_list(html->store, station, nullptr, 0) > 1;
}

static bool has_channel(const struct html *html, const char *station)
{
    return reach_is_possible(html->store, station, html->now);
}

static bool has_places(const struct html *html, const char *station)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    bool has = (usage_find(catalogue, station) & USES_ESTATES) != 0;
    for (size_t i = 0; catalogue != nullptr && i < catalogue->roads_len; i++) {
        has = has || catalogue_is_for(catalogue->roads[i].station, station);
    }
    return has;
}

static bool has_own_errands(const struct html *html, const char *station)
{
    size_t n = 0;
    const struct page **all = errands_list(store_catalogue(html->store), station, html->arena, &n);
    return n > 0 && all[0]->card.checked != 0;
}

/* Returns whether the station has a page that lists the community workers of its areas (grids),
 * although no worker's name has been entered. */
static bool lacks_workers(const struct html *html, const char *station)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    size_t named = 0;
    for (size_t i = 0; catalogue != nullptr && i < catalogue->pages_len; i++) {
        const struct page *page = &catalogue->pages[i];
        if (page->lists == PAGE_LIST_GRIDS && catalogue_is_for(page->station, station)) {
            (void)grid_worker_list(catalogue, catalogue_find_station(catalogue, station),
                                   html->lang, html->arena, &named);
            return named == 0;
        }
    }
    return false;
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
    {has_places, EDITOR_NEARBY, "building", MSG_NEARBY_TITLE, MSG_NEARBY_LINE},
    {has_own_errands, ERRANDS_ROOT, "stamp", MSG_ERRAND_PAGE_LOAD, MSG_ERRAND_PAGE_STEP_LINE},
};

static const struct step workers_step = {nullptr, COUNTER_CONTENT "/grid", "steward",
                                         MSG_SETUP_THEN_GRID, MSG_SETUP_THEN_GRID_LINE};

enum { STEPS = sizeof steps / sizeof steps[0] };

static void put_robots(struct html *html, const char *station)
{
    html_write(html, "<div class=\"line\">");
    for (enum messaging_kind kind = 0; kind < MESSAGING_KIND_COUNT; kind++) {
        const char *name = messaging_kind_name(kind);
        if (messaging_kind_is_robot(kind)) {
            const char *link =
                html_address(html->arena, COUNTER_ROOT COUNTER_LEDGER "/messages/add/%s?station=%s",
                             name, station);
            html_button(html, (struct web_button){html_say_word(html, "channel_kind", name),
                                                  .classes = "little", .href = link});
        }
    }
    html_write(html, "</div>");
}

static void put_step(struct html *html, const struct step *step, const char *station)
{
    html_write(html,
               "<li>%s<div class=\"grow\"><a class=\"open\" href=\"" COUNTER_ROOT
               "%s?station=%s\">%s</a><small>%s</small></div>",
               markup_icon(html, step->icon), step->path, station, html_say(html, step->name),
               html_say(html, step->line));
    if (step->is_done != nullptr && step->is_done(html, station)) {
        html_write(html, "<span class=\"tag green\">%s</span>",
                   html_say(html, MSG_SETUP_THEN_DONE));
    } else if (step->is_done == has_channel) {
        put_robots(html, station);
    } else {
        html_write(html, "%s", markup_icon_as(html, "next", "i caret"));
    }
    html_write(html, "</li>\n");
}

static void put_card(struct html *html, enum msg title, const struct step *all, size_t n,
                     const char *station)
{
    html_card_begin(html, (struct web_card){html_say(html, title), .classes = "next-steps"});
    html_write(html, "<ul class=\"rows\">");
    for (size_t i = 0; i < n; i++) {
        put_step(html, &all[i], station);
    }
    html_write(html, "</ul>");
    html_card_end(html);
}

void setup_put_next_steps(const struct turn *turn, struct html *html, const char *station)
{
    struct step left[STEPS + 2];
    struct linked_phone phones[LINKED_PHONES_MAX];
    size_t n = 0;
    if (!admin_may(&turn->member, station)) {
        return;
    }
    bool is_new = html->now <= revision_find_setup(html->store) + (instant)REMINDER_DAYS * DAY_S;
    station = station[0] != '\0' ? station : turn_station(turn);
    for (size_t i = 0; i < STEPS; i++) {
        if ((is_new || steps[i].is_done == has_places) && !steps[i].is_done(html, station)) {
            left[n++] = steps[i];
        }
    }
    if (is_new && lacks_workers(html, station)) {
        left[n++] = workers_step;
    }
    if (is_new && linked_phone_list(html->store, turn->member.id, phones) == 0) {
        left[n++] =
            (struct step){nullptr, COUNTER_LINK, "phone", MSG_LINK_TITLE, MSG_SETUP_THEN_LINK_LINE};
    }
    if (n > 0) {
        put_card(html, is_new ? MSG_SETUP_THEN : MSG_SETUP_LATER, left, n, station);
    }
    setup_offer_phones(turn, html, station);
}

/* Offers to print labels for items that are lent by code, because nobody can borrow such an item at
 * the kiosk until it has a label. */
static void put_labels(struct html *html, const char *station)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_LENDABLE); i++) {
        const struct lendable *one = &catalogue_lendables(catalogue)[i];
        if (one->lent == LENT_SCANNED && catalogue_is_for(one->article.station, station)) {
            put_card(html, MSG_SHELF_TITLE,
                     &(struct step){nullptr, "/shelf", "umbrella", MSG_SETUP_THEN_LABELS,
                                    MSG_SETUP_THEN_LABELS_LINE},
                     1, station);
            return;
        }
    }
}

enum counter_next setup_show_done(struct turn *turn)
{
    const struct step later[] = {
        {nullptr, COUNTER_CONTENT, "board", MSG_SETUP_THEN_PROGRAMMES,
         MSG_SETUP_THEN_PROGRAMMES_LINE},
        workers_step,
    };
    struct html html;
    const struct station *station =
        catalogue_find_station(store_catalogue(turn->store), turn->station);
    if (station == nullptr || !admin_may(&turn->member, station->id)) {
        return turn_go(turn, "");
    }
    frame_begin(turn, &html, text_get(turn->lang, MSG_SETUP_TITLE), "column setup-done");
    html_begin_head(&html, html_say(&html, MSG_SETUP_DONE, station->name));
    html_write(&html, "<p class=\"muted\">%s</p></div>\n", html_say(&html, MSG_SETUP_DONE_LINE));
    put_card(&html, MSG_SETUP_THEN, steps, STEPS, station->id);
    put_labels(&html, station->id);
    setup_put_phones(&html, station->id);
    put_card(&html, MSG_SETUP_LATER, later, lacks_workers(&html, station->id) ? 2 : 1, station->id);
    return frame_end(turn, &html);
}
