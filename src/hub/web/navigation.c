#include "hub/web/navigation.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/fleet/manage.h"
#include "core/pages/ledger.h"
#include "features/booking/queue.h"
#include "features/emergency/pages.h"
#include "features/lending/shelf.h"
#include "features/publishing/publication.h"
#include "features/requests/matter.h"
#include "features/stats/key_figures/key_figures.h"
#include "hub/web/counter_private.h"
#include "service/staff_api/guests.h"

const struct nav_label nav_labels[NAV_ENTRIES] = {
    [NAV_NONE] = {MSG_WEB_GROUP_DUTY, MSG_COUNTER_TITLE, ""},
    [NAV_TODAY] = {MSG_WEB_GROUP_DUTY, MSG_WEB_NAV_TODAY, "sun"},
    [NAV_REQUESTS] = {MSG_WEB_GROUP_DUTY, MSG_WEB_NAV_REQUESTS, "list"},
    [NAV_ARRIVALS] = {MSG_WEB_GROUP_DUTY, MSG_WEB_NAV_ARRIVALS, "queue"},
    [NAV_TELL] = {MSG_WEB_GROUP_DUTY, MSG_WEB_NAV_TELL, "phone"},
    [NAV_LENDING] = {MSG_WEB_GROUP_DUTY, MSG_WEB_NAV_LENDING, "umbrella"},
    [NAV_RESIDENTS] = {MSG_WEB_GROUP_RESIDENTS, MSG_WEB_NAV_RESIDENTS, "users"},
    [NAV_CARE] = {MSG_WEB_GROUP_RESIDENTS, MSG_WEB_NAV_CARE, "heart"},
    [NAV_EMERGENCY] = {MSG_WEB_GROUP_RESIDENTS, MSG_WEB_NAV_EMERGENCY, "whistle"},
    [NAV_ACTIVITIES] = {MSG_WEB_GROUP_COMMUNITY, MSG_WEB_NAV_ACTIVITIES, "calendar"},
    [NAV_WISHES] = {MSG_WEB_GROUP_COMMUNITY, MSG_WEB_NAV_WISHES, "talk"},
    [NAV_MATCHING] = {MSG_WEB_GROUP_COMMUNITY, MSG_WEB_NAV_MATCHING, "puzzle"},
    [NAV_TEAMS] = {MSG_WEB_GROUP_COMMUNITY, MSG_WEB_NAV_TEAMS, "hand"},
    [NAV_FIGURES] = {MSG_WEB_GROUP_MANAGE, MSG_WEB_NAV_FIGURES, "chart"},
    [NAV_CONTENT] = {MSG_WEB_GROUP_MANAGE, MSG_WEB_NAV_CONTENT, "board"},
    [NAV_ADMIN] = {MSG_WEB_GROUP_MANAGE, MSG_WEB_NAV_ADMIN, "key"},
};

static bool may_see_figures(const struct turn *turn)
{
    return key_figures_may(&turn->member);
}

static bool may_edit(const struct turn *turn)
{
    return publication_may(turn->store, &turn->member, turn->member.station);
}

static bool may_administer(const struct turn *turn)
{
    return admin_may(&turn->member, turn->member.station);
}

/* The hand-written pages. Within an entry they come before the ledgers, in this order. Those of
 * NAV_EMERGENCY and NAV_RESIDENTS come after them, because these must lead to the alarms and to the
 * register. */
static const struct {
    enum nav_entry entry;
    enum msg label;
    const char *path;
    bool (*may_open)(const struct turn *turn); /* NULL: everybody may */
} written_pages[] = {
    {NAV_TODAY, MSG_WEB_NAV_TODAY, "", NULL},
    {NAV_REQUESTS, MSG_WEB_NAV_REQUESTS, "/requests", NULL},
    {NAV_ARRIVALS, MSG_WEB_NAV_ARRIVALS, "/guests", NULL},
    {NAV_TELL, MSG_WEB_NAV_TELL, "/tell", NULL},
    {NAV_LENDING, MSG_WEB_NAV_LENDING, "/shelf", NULL},
    {NAV_RESIDENTS, MSG_RIGHTS_TITLE, "/rights", may_administer},
    {NAV_EMERGENCY, MSG_CHAIN_TITLE, "/alarm_chain", NULL},
    {NAV_ACTIVITIES, MSG_PARTICIPANTS_TITLE, "/sessions", NULL},
    {NAV_ACTIVITIES, MSG_EDITOR_ACTIVITIES, COUNTER_CONTENT "/series", may_edit},
    {NAV_FIGURES, MSG_TREND_TITLE, "/figures", may_see_figures},
    {NAV_CONTENT, MSG_EDITOR_TITLE, COUNTER_CONTENT, may_edit},
    {NAV_CONTENT, MSG_EDITOR_STUDIO, COUNTER_STUDIO, may_edit},
    {NAV_CONTENT, MSG_HOURS_TITLE, "/hours", may_edit},
    {NAV_CONTENT, MSG_PROGRAMMES_SETTINGS, "/settings", may_edit},
    {NAV_ADMIN, MSG_WEB_NAV_ADMIN, "/admin", may_administer},
};

/* The entry of each ledger, by the first step of its paths. Within an entry they come in this
 * order. The last row takes every other ledger, so that a new one cannot be out of reach. */
static const struct {
    const char *word;
    enum nav_entry entry;
} ledgers[] = {
    {"corrections", NAV_ARRIVALS},
    {"loans", NAV_LENDING},
    {"cards", NAV_LENDING}, /* of riders */
    {"people", NAV_RESIDENTS},
    {"imports", NAV_RESIDENTS},
    {"care", NAV_CARE},
    {"alarm", NAV_EMERGENCY},
    {"response", NAV_EMERGENCY},
    {"messages", NAV_EMERGENCY},
    {"rota", NAV_EMERGENCY},
    {"events", NAV_ACTIVITIES},
    {"phone-pages", NAV_ACTIVITIES},
    {"walls", NAV_WISHES},
    {"concerns", NAV_WISHES},
    {"matching", NAV_MATCHING},
    {"volunteers", NAV_TEAMS},
    {"roster", NAV_TEAMS},
    {"expiry", NAV_CONTENT},
    {"ended", NAV_CONTENT},
    {"posters", NAV_CONTENT},
    {"strike", NAV_CONTENT},
    {"sensors", NAV_CARE},
    {"moves", NAV_CARE},
    {"figures", NAV_FIGURES},
    {"map", NAV_FIGURES},
    {"reports", NAV_FIGURES},
    {"posts", NAV_ADMIN},
    {NULL, NAV_FIGURES},
};

enum {
    WRITTEN_PAGES = sizeof written_pages / sizeof written_pages[0],
    LEDGERS = sizeof ledgers / sizeof ledgers[0],
};

static bool is_at_or_below(const char *path, const char *top)
{
    return str_starts(path, top) && (path[strlen(top)] == '\0' || path[strlen(top)] == '/');
}

static size_t find_ledger(const char *path)
{
    size_t row = 0;
    while (ledgers[row].word != NULL && !is_at_or_below(path, ledgers[row].word)) {
        row++;
    }
    return row;
}

const char *navigation_find_instead(const char *path)
{
    const char *last = strrchr(path, '/');
    if (is_at_or_below(path, "reports") && last != NULL && str_equal(last, "/coming")) {
        return "/sessions";
    }
    return str_equal(path, "loans") ? "/shelf" : NULL;
}

bool navigation_is_live(const char *path)
{
    return ledgers[find_ledger(path)].entry == NAV_EMERGENCY && !is_at_or_below(path, "rota");
}

static struct ledger_page list_ledgers(const struct turn *turn)
{
    const struct env *env = turn->counter->env;
    struct ledger_place *place = arena_alloc(turn->arena, sizeof *place);
    (void)str_copy(place->station, sizeof place->station,
                   turn->station[0] != '\0' ? turn->station : turn->session->station);
    struct ledger_asker asker = {.store = turn->store,
                                 .keys = turn->counter->keys,
                                 .member = &turn->member,
                                 .now = env->wall(env->ctx),
                                 .lang = turn->lang};
    /* Some ledgers are offered only to browsers, which they know by the memory. */
    return ledger_make_with(&asker, place, &(struct ledger_memory){0}, turn->arena);
}

static void add_ledgers(struct navigation *navigation, const struct outline *offered,
                        struct arena *arena)
{
    for (size_t row = 0; row < LEDGERS; row++) {
        for (size_t i = 0; i < offered->n; i++) {
            const struct outline_part *part = &offered->parts[i];
            if (part->kind == OUTLINE_ROW && find_ledger(part->go) == row &&
                navigation_find_instead(part->go) == NULL) {
                navigation->pages[navigation->n++] =
                    (struct nav_page){.entry = ledgers[row].entry,
                                      .path = arena_printf(arena, COUNTER_LEDGER "/%s", part->go),
                                      .id = part->id,
                                      .icon = part->icon,
                                      .label = part->label,
                                      .line = part->line};
            }
        }
    }
}

static void add_written(struct navigation *navigation, const struct turn *turn,
                        bool is_after_ledgers)
{
    for (size_t i = 0; i < WRITTEN_PAGES; i++) {
        const char *path = written_pages[i].path;
        enum nav_entry entry = written_pages[i].entry;
        if ((entry == NAV_EMERGENCY || entry == NAV_RESIDENTS) == is_after_ledgers &&
            (written_pages[i].may_open == NULL || written_pages[i].may_open(turn))) {
            navigation->pages[navigation->n++] =
                (struct nav_page){.entry = written_pages[i].entry,
                                  .path = path,
                                  .id = arena_printf(turn->arena, "page%s", path),
                                  .icon = nav_labels[written_pages[i].entry].icon,
                                  .label = text_get(turn->lang, written_pages[i].label)};
        }
    }
}

static void mark_current(struct navigation *navigation, const struct turn *turn)
{
    const char *path = turn->path != NULL ? turn->path : turn->request->path;
    navigation->entry = turn->entry;
    if (turn->entry == NAV_NONE && str_starts(path, COUNTER_LEDGER "/")) {
        navigation->entry = ledgers[find_ledger(path + strlen(COUNTER_LEDGER "/"))].entry;
    }
    for (size_t i = 0; i < navigation->n; i++) {
        const struct nav_page *page = &navigation->pages[i];
        if (page->entry == navigation->entry && is_at_or_below(path, page->path) &&
            (navigation->current == NULL ||
             strlen(page->path) > strlen(navigation->current->path))) {
            navigation->current = page;
        }
    }
}

static void count_work(struct navigation *navigation, const struct turn *turn)
{
    const struct env *env = turn->counter->env;
    const char *station = turn->member.station;
    struct desk desk = {.store = turn->store, .now = env->wall(env->ctx), .member = turn->member};
    struct alarm *alarms = NULL;
    navigation->counts[NAV_REQUESTS] = matter_count_open(turn->store, station);
    navigation->counts[NAV_TELL] = (int64_t)guests_count_concerned(&desk);
    navigation->counts[NAV_LENDING] = shelf_count_work(
        &(struct ledger_asker){.store = turn->store, .member = &turn->member, .now = desk.now});
    navigation->counts[NAV_EMERGENCY] =
        (int64_t)alarm_list_all(turn->store, navigation->station, 0, turn->arena, &alarms);
    if (may_administer(turn)) {
        navigation->counts[NAV_ADMIN] =
            kiosk_count_troubled(turn->store, navigation->station, desk.now, turn->arena);
    }
    const struct catalogue *catalogue = store_catalogue(turn->store);
    for (size_t i = 0; catalogue != NULL && i < catalogue->queues_len; i++) {
        struct queue_state state;
        if (station[0] == '\0' || catalogue_is_for(catalogue->queues[i].station, station)) {
            queue_read(turn->store, catalogue->queues[i].id, desk.now, &state);
            navigation->counts[NAV_ARRIVALS] += state.waiting;
        }
    }
}

struct navigation navigation_make(const struct turn *turn)
{
    struct ledger_page offered = list_ledgers(turn);
    struct navigation navigation = {.station = offered.station};
    navigation.pages =
        arena_array(turn->arena, WRITTEN_PAGES + offered.outline.n, sizeof *navigation.pages);
    add_written(&navigation, turn, false);
    add_ledgers(&navigation, &offered.outline, turn->arena);
    add_written(&navigation, turn, true);
    mark_current(&navigation, turn);
    count_work(&navigation, turn);
    return navigation;
}

const struct nav_page *navigation_find_first(const struct navigation *navigation,
                                             enum nav_entry entry)
{
    for (size_t i = 0; i < navigation->n; i++) {
        if (navigation->pages[i].entry == entry) {
            return &navigation->pages[i];
        }
    }
    return NULL;
}
