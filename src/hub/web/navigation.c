#include "hub/web/navigation.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/editable.h"
#include "core/fleet/manage.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/timetable.h"
#include "core/i18n/msg/use.h"
#include "core/pages/ledger.h"
#include "core/staff/unconfirmed.h"
#include "features/booking/queue.h"
#include "features/contacts/amendment.h"
#include "features/contacts/contact.h"
#include "features/emergency/pages.h"
#include "features/lending/shelf.h"
#include "features/publishing/publication.h"
#include "features/requests/matter.h"
#include "features/stats/key_figures/key_figures.h"
#include "features/studio/studio.h"
#include "hub/web/counter_private.h"
#include "hub/web/station.h"
#include "hub/web/usage.h"
#include "lib/db/rehearsal.h"
#include "service/staff_api/guests.h"

const struct nav_label nav_labels[NAV_ENTRIES] = {
    [NAV_NONE] = {MSG_WEB_GROUP_DUTY, ""},
    [NAV_TODAY] = {MSG_WEB_GROUP_DUTY, "sun"},
    [NAV_REQUESTS] = {MSG_WEB_GROUP_DUTY, "list"},
    [NAV_ARRIVALS] = {MSG_WEB_GROUP_DUTY, "queue"},
    [NAV_TELL] = {MSG_WEB_GROUP_DUTY, "phone"},
    [NAV_LENDING] = {MSG_WEB_GROUP_DUTY, "umbrella"},
    [NAV_EMERGENCY] = {MSG_WEB_GROUP_DUTY, "whistle"},
    [NAV_RESIDENTS] = {MSG_WEB_GROUP_RESIDENTS, "users"},
    [NAV_CARE] = {MSG_WEB_GROUP_RESIDENTS, "heart"},
    [NAV_ACTIVITIES] = {MSG_WEB_GROUP_COMMUNITY, "calendar"},
    [NAV_WISHES] = {MSG_WEB_GROUP_COMMUNITY, "talk"},
    [NAV_MATCHING] = {MSG_WEB_GROUP_COMMUNITY, "puzzle"},
    [NAV_TEAMS] = {MSG_WEB_GROUP_COMMUNITY, "hand"},
    [NAV_SCREEN] = {MSG_WEB_GROUP_MANAGE, "board"},
    [NAV_CONTENT] = {MSG_WEB_GROUP_MANAGE, "blocks"},
    [NAV_HOURS] = {MSG_WEB_GROUP_MANAGE, "clock"},
    [NAV_FIGURES] = {MSG_WEB_GROUP_MANAGE, "chart"},
    [NAV_ADMIN] = {MSG_WEB_GROUP_MANAGE, "key"},
    [NAV_SETTINGS] = {MSG_WEB_GROUP_MANAGE, "home"},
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

#define CALENDAR COUNTER_LEDGER "/rota"
#define REGISTER COUNTER_LEDGER "/people"
#define SETTINGS "/settings"

/* The menu's pages that have their own handlers, as opposed to the ledgers (pages generated from
 * data). Within a menu entry they come before the ledgers, in this order. In NAV_EMERGENCY and
 * NAV_RESIDENTS they come last, because an entry opens its first page, and those two should open
 * the ledgers of alarms and of residents. */
static const struct {
    enum nav_entry entry;
    enum msg label;
    const char *path;
    bool (*may_open)(const struct turn *turn); /* NULL if all staff may open the page */
    /* A bit mask of features (enum usage). The page counts as used if the station uses one of them,
     * or if this is 0. */
    unsigned needs;
    /* The path of the page that links to this one, or NULL if this page has its own tab. */
    const char *under;
} written_pages[] = {
    {NAV_TODAY, MSG_WEB_NAV_TODAY, "", nullptr, 0, nullptr},
    {NAV_REQUESTS, MSG_WEB_NAV_REQUESTS, "/requests", nullptr, 0, nullptr},
    {NAV_ARRIVALS, MSG_WEB_NAV_ARRIVALS, "/guests", nullptr, USES_BOOKINGS | USES_QUEUES, nullptr},
    {NAV_TELL, MSG_STAFF_TELL, "/tell", nullptr, USES_BOOKINGS, nullptr},
    {NAV_LENDING, MSG_SHELF_TITLE, "/shelf", nullptr, USES_STOCK, nullptr},
    {NAV_RESIDENTS, MSG_RIGHTS_TITLE, "/rights", may_administer, USES_ESTATES, REGISTER},
    {NAV_EMERGENCY, MSG_CHAIN_TITLE, "/alarm_chain", nullptr, 0, nullptr},
    {NAV_ACTIVITIES, MSG_PARTICIPANTS_TITLE, "/sessions", nullptr, USES_BOOKINGS, nullptr},
    {NAV_ACTIVITIES, MSG_ROOM_HOURS_TITLE, "/rooms", nullptr, USES_ROOMS, nullptr},
    {NAV_ACTIVITIES, MSG_EDITOR_ACTIVITIES, COUNTER_CONTENT "/series", may_edit, USES_BOOKINGS,
     "/sessions"},
    {NAV_SCREEN, MSG_EDITOR_STUDIO, COUNTER_STUDIO, may_edit, 0, nullptr},
    {NAV_SCREEN, MSG_EDITOR_KIND_NOTICE, COUNTER_CONTENT "/notice", may_edit, 0, nullptr},
    {NAV_SCREEN, MSG_NOTICE_FORM_POSTERS_TITLE, COUNTER_CONTENT "/posters", may_edit, 0, nullptr},
    {NAV_SCREEN, MSG_EDITOR_KIND_LOOK, COUNTER_CONTENT "/look", may_edit, 0, nullptr},
    {NAV_CONTENT, MSG_EDITOR_TITLE, COUNTER_CONTENT, may_edit, 0, nullptr},
    {NAV_CONTENT, MSG_ERRANDS_TITLE, "/errands", may_edit, 0, nullptr},
    {NAV_HOURS, MSG_HOURS_CHANGE_WEEK, "/hours", may_administer, 0, CALENDAR},
    {NAV_FIGURES, MSG_WEB_NAV_FIGURES, "/figures", may_see_figures, 0, nullptr},
    {NAV_FIGURES, MSG_USE_TITLE, "/figures/use", may_see_figures, 0, nullptr},
    {NAV_ADMIN, MSG_WEB_NAV_ADMIN, "/admin", may_administer, 0, nullptr},
    {NAV_SETTINGS, MSG_PROGRAMMES_SETTINGS, SETTINGS, may_edit, 0, nullptr},
};

/* Maps each ledger (a page generated from data) to its menu entry, by the start of its path. Within
 * an entry, ledgers come in this order. The last row matches all others, so that a new ledger is
 * always reachable. */
static const struct {
    const char *word;
    enum nav_entry entry;
    /* Features (enum usage). The page counts as used if the station uses one of them, or if this is
     * 0. Most rows have 0, because their pages are offered only to stations that need them. */
    unsigned needs;
    /* The path of the page that links to this page, or "" if the menu entry's first page does. NULL
     * means that this page has its own tab. */
    const char *under;
} ledgers[] = {
    {"check-ins", NAV_ARRIVALS, USES_CHECK_INS, nullptr},
    {"contact", NAV_ARRIVALS, 0, nullptr},
    {"reply", NAV_REQUESTS, 0, nullptr},
    {"shift", NAV_TODAY, 0, nullptr},
    {"card_link", NAV_REQUESTS, 0, nullptr},
    {"corrections", NAV_ARRIVALS, USES_BOOKINGS | USES_CHECK_INS, "/guests"},
    {"loans", NAV_LENDING, 0, nullptr},
    {"cards", NAV_LENDING, USES_STOCK, "/shelf"},
    {"people/needs", NAV_RESIDENTS, 0, REGISTER},
    {"people", NAV_RESIDENTS, 0, nullptr},
    {"imports", NAV_RESIDENTS, 0, REGISTER},
    {"care", NAV_CARE, 0, nullptr},
    {"alarm", NAV_EMERGENCY, 0, nullptr},
    {"response", NAV_EMERGENCY, 0, nullptr},
    {"messages", NAV_EMERGENCY, 0, "/alarm_chain"},
    {"events", NAV_ACTIVITIES, 0, "/sessions"},
    {"phone-pages", NAV_ACTIVITIES, USES_BOOKINGS, nullptr},
    {"walls", NAV_WISHES, 0, nullptr},
    {"concerns", NAV_WISHES, 0, nullptr},
    {"matching", NAV_MATCHING, 0, nullptr},
    {"volunteers", NAV_TEAMS, 0, nullptr},
    {"roster", NAV_TEAMS, 0, nullptr},
    {"rota", NAV_HOURS, 0, nullptr},
    {"closures", NAV_HOURS, 0, CALENDAR},
    {"expiry", NAV_CONTENT, 0, nullptr},
    {"ended", NAV_CONTENT, 0, nullptr},
    {"posters", NAV_CONTENT, 0, nullptr},
    {"strike", NAV_SETTINGS, 0, SETTINGS},
    {"sensors", NAV_CARE, 0, nullptr},
    {"moves", NAV_CARE, 0, nullptr},
    {"figures", NAV_FIGURES, 0, ""},
    {"map", NAV_FIGURES, 0, ""},
    {"reports", NAV_FIGURES, 0, ""},
    {"supplement", NAV_FIGURES, 0, ""},
    {"portrait", NAV_FIGURES, 0, ""},
    {"posts", NAV_ADMIN, USES_GRIDS | USES_ROTA, "/admin"},
    {"clock", NAV_ADMIN, 0, nullptr},
    {UNCONFIRMED_PAGE, NAV_ADMIN, 0, nullptr},
    {nullptr, NAV_FIGURES, 0, nullptr},
};

/* Menu entries that have no main page. If one of them has several pages, clicking it opens a list
 * of those pages at `path`. */
static const struct {
    enum nav_entry entry;
    enum msg label;
    const char *path;
} overviews[] = {
    {NAV_WISHES, MSG_WEB_NAV_WISHES, "/walls"},
    {NAV_TEAMS, MSG_WEB_NAV_TEAMS, "/teams"},
};

enum {
    OVERVIEWS = sizeof overviews / sizeof overviews[0],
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
    while (ledgers[row].word != nullptr && !is_at_or_below(path, ledgers[row].word)) {
        row++;
    }
    return row;
}

const char *navigation_find_instead(const char *path)
{
    const char *last = strrchr(path, '/');
    if (is_at_or_below(path, "reports") && last != nullptr && str_equal(last, "/coming")) {
        return "/sessions";
    }
    return str_equal(path, "loans") ? "/shelf" : nullptr;
}

bool navigation_is_live(const char *path)
{
    return ledgers[find_ledger(path)].entry == NAV_EMERGENCY;
}

static struct ledger_page list_ledgers(const struct turn *turn)
{
    const struct env *env = turn->counter->env;
    struct ledger_place *place = arena_alloc(turn->arena, sizeof *place);
    (void)str_copy(place->station, sizeof place->station, turn_station(turn));
    struct ledger_asker asker = {.store = turn->store,
                                 .keys = turn->counter->keys,
                                 .member = &turn->member,
                                 .now = env->wall(env->ctx),
                                 .lang = turn->lang};
    /* Kiosks and browsers share the ledgers (pages generated from data), but some are for browsers
     * only. A non-NULL ledger_memory marks the caller as a browser, so an empty one is passed. */
    return ledger_make_with(&asker, place, &(struct ledger_memory){}, turn->arena);
}

static bool is_needed(const struct navigation *navigation, unsigned needs)
{
    return needs == 0 || (needs & navigation->uses) != 0;
}

static void add_overviews(struct navigation *navigation, const struct outline *offered,
                          enum lang lang)
{
    for (size_t row = 0; row < OVERVIEWS; row++) {
        size_t n = 0;
        for (size_t i = 0; i < offered->n; i++) {
            const struct outline_part *part = &offered->parts[i];
            n += part->kind == OUTLINE_ROW &&
                 ledgers[find_ledger(part->go)].entry == overviews[row].entry;
        }
        if (n > 1) {
            navigation->pages[navigation->n++] =
                (struct nav_page){.entry = overviews[row].entry,
                                  .path = overviews[row].path,
                                  .label = text_get(lang, overviews[row].label),
                                  .is_used = true,
                                  .is_overview = true};
        }
    }
}

static void add_ledgers(struct navigation *navigation, const struct outline *offered,
                        struct arena *arena)
{
    for (size_t row = 0; row < LEDGERS; row++) {
        for (size_t i = 0; i < offered->n; i++) {
            const struct outline_part *part = &offered->parts[i];
            if (part->kind == OUTLINE_ROW && find_ledger(part->go) == row &&
                navigation_find_instead(part->go) == nullptr) {
                navigation->pages[navigation->n++] =
                    (struct nav_page){.entry = ledgers[row].entry,
                                      .path = arena_printf(arena, COUNTER_LEDGER "/%s", part->go),
                                      .id = part->id,
                                      .icon = part->icon,
                                      .label = part->label,
                                      .line = part->line,
                                      .is_used = is_needed(navigation, ledgers[row].needs),
                                      .under = ledgers[row].under};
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
        bool is_last = entry == NAV_EMERGENCY || entry == NAV_RESIDENTS;
        if (is_last == is_after_ledgers &&
            (written_pages[i].may_open == nullptr || written_pages[i].may_open(turn))) {
            navigation->pages[navigation->n++] =
                (struct nav_page){.entry = written_pages[i].entry,
                                  .path = path,
                                  .id = arena_printf(turn->arena, "page%s", path),
                                  .icon = nav_labels[written_pages[i].entry].icon,
                                  .label = text_get(turn->lang, written_pages[i].label),
                                  .is_used = is_needed(navigation, written_pages[i].needs) ||
                                             navigation->counts[entry] > 0,
                                  .under = written_pages[i].under};
        }
    }
}

static const struct nav_page *find_page(const struct navigation *navigation, const char *path)
{
    for (size_t i = 0; i < navigation->n; i++) {
        if (str_equal(navigation->pages[i].path, path)) {
            return &navigation->pages[i];
        }
    }
    return nullptr;
}

/* Some pages have no tab and are reached by a link on a parent page (`under`). Gives each of them a
 * tab if its parent is unused or missing from this user's menu, so that it stays reachable. */
static void give_tabs_to_orphans(struct navigation *navigation)
{
    for (struct nav_page *page = navigation->pages; page < navigation->pages + navigation->n;
         page++) {
        if (page->under != nullptr) {
            const struct nav_page *above = page->under[0] != '\0'
                                               ? find_page(navigation, page->under)
                                               : navigation_find_first(navigation, page->entry);
            page->under = above != nullptr && above->is_used ? page->under : nullptr;
        }
    }
}

/* Returns the path that decides which menu item is highlighted for `path`. All pages of the content
 * editor lie below COUNTER_CONTENT, but staff reach many kinds of content from the calendar or the
 * settings page, so those kinds are mapped to that page's path. */
static const char *place_in_menu(const char *path, struct arena *arena)
{
    if (!str_starts(path, COUNTER_CONTENT "/")) {
        return path;
    }
    if (str_equal(path, COUNTER_CONTENT "/erase-pictures")) {
        return COUNTER_CONTENT "/notice";
    }
    const char *word = path + strlen(COUNTER_CONTENT "/");
    enum content_kind kind =
        thing_kind(&(struct thing){.kind = arena_strndup(arena, word, strcspn(word, "/"))});
    const struct editable_kind *editable = editable_find(kind);
    if (kind == CONTENT_DUTY) {
        return CALENDAR "/duties";
    }
    if (editable == nullptr || editable->shelf == SHELF_OFFERS || kind == CONTENT_NOTICE ||
        kind == CONTENT_LOOK) {
        return path;
    }
    return SETTINGS;
}

static void mark_current(struct navigation *navigation, const struct turn *turn)
{
    const char *path = turn->path != nullptr ? turn->path : turn->request->path;
    const char *known = place_in_menu(path, turn->arena);
    navigation->entry = turn->entry;
    if (turn->entry == NAV_NONE && str_starts(path, COUNTER_LEDGER "/")) {
        navigation->entry = ledgers[find_ledger(path + strlen(COUNTER_LEDGER "/"))].entry;
        /* The page that corrects a request's answers lies below CONTACT_PATH, which belongs to the
         * menu entry for arrivals. The entry for requests is highlighted instead. */
        if (str_starts(path, COUNTER_LEDGER "/" CONTACT_PATH) &&
            str_equal(strrchr(path, '/'), "/" AMENDMENT_STEP)) {
            navigation->entry = NAV_REQUESTS;
        }
    }
    /* The review of a draft and the record of a past publication can show changes to any kind of
     * content, so no menu entry or tab is highlighted for them. */
    if (str_starts(path, COUNTER_STUDIO "/") &&
        (str_equal(strrchr(path, '/'), "/" STUDIO_REVIEW) || strstr(path, "/record/") != nullptr)) {
        navigation->entry = NAV_NONE;
        return;
    }
    for (size_t i = 0; i < navigation->n; i++) {
        const struct nav_page *page = &navigation->pages[i];
        /* A page that the station uses may match even if the route named another menu entry.
         * NAV_TODAY is excepted, because its page has the empty path, which would match every
         * URL. */
        bool is_borrowed = page->is_used && page->entry != NAV_TODAY;
        if ((page->entry == navigation->entry || is_borrowed) &&
            is_at_or_below(known, page->path) &&
            (navigation->current == nullptr ||
             strlen(page->path) > strlen(navigation->current->path))) {
            navigation->current = page;
        }
    }
    const struct nav_page *found = navigation->found = navigation->current;
    if (found != nullptr && found->under != nullptr) {
        navigation->current = found->under[0] != '\0'
                                  ? find_page(navigation, found->under)
                                  : navigation_find_first(navigation, found->entry);
    } else if (found == nullptr && navigation->entry == NAV_MATCHING) {
        /* The pages that match residents' needs with offers of help share one tab. Some of them do
         * not lie below that tab's path, so the loop above found no tab for them. */
        navigation->current = navigation_find_first(navigation, NAV_MATCHING);
    }
    navigation->entry =
        navigation->current != nullptr ? navigation->current->entry : navigation->entry;
}

static int64_t count_waiting(const struct desk *desk, const struct queue *queue)
{
    struct queue_state state = {};
    if (desk->member.station[0] == '\0' || catalogue_is_for(queue->station, desk->member.station)) {
        queue_read(desk->store, queue->id, desk->now, &state);
    }
    return state.waiting;
}

static void count_work(struct navigation *navigation, const struct turn *turn)
{
    const struct env *env = turn->counter->env;
    const char *station = turn->member.station;
    struct desk desk = {.store = turn->store, .now = env->wall(env->ctx), .member = turn->member};
    struct alarm *alarms = nullptr;
    navigation->counts[NAV_REQUESTS] = matter_count_open(turn->store, station);
    navigation->counts[NAV_TELL] = (int64_t)guests_count_concerned(&desk);
    navigation->counts[NAV_LENDING] = shelf_count_work(
        &(struct ledger_asker){.store = turn->store, .member = &turn->member, .now = desk.now},
        turn->overview);
    navigation->counts[NAV_EMERGENCY] =
        (int64_t)alarm_list_all(turn->store, navigation->station, 0, turn->arena, &alarms);
    navigation->counts[NAV_EMERGENCY] += (int64_t)alarm_list_discreet(
        turn->store, &turn->member, navigation->station, turn->arena, &alarms);
    if (may_administer(turn)) {
        navigation->counts[NAV_ADMIN] =
            kiosk_count_troubled(turn->store, navigation->station, desk.now, turn->arena);
    }
    const struct catalogue *catalogue = store_catalogue(turn->store);
    size_t n = catalogue != nullptr ? catalogue->queues_len : 0;
    (void)str_copy(desk.member.station, sizeof desk.member.station, navigation->station);
    for (struct rehearsal r = db_rehearse(store_db(turn->store), n); n > 0 && rehearsal_next(&r);) {
        (void)count_waiting(&desk, &catalogue->queues[r.i]);
    }
    for (size_t i = 0; i < n; i++) {
        navigation->counts[NAV_ARRIVALS] += count_waiting(&desk, &catalogue->queues[i]);
    }
}

struct navigation navigation_make(const struct turn *turn)
{
    struct ledger_page offered = list_ledgers(turn);
    struct navigation navigation = {.station = offered.station,
                                    .uses =
                                        usage_find(store_catalogue(turn->store), offered.station)};
    navigation.pages = arena_array(turn->arena, OVERVIEWS + WRITTEN_PAGES + offered.outline.n,
                                   sizeof *navigation.pages);
    count_work(&navigation, turn);
    add_overviews(&navigation, &offered.outline, turn->lang);
    add_written(&navigation, turn, false);
    add_ledgers(&navigation, &offered.outline, turn->arena);
    add_written(&navigation, turn, true);
    give_tabs_to_orphans(&navigation);
    mark_current(&navigation, turn);
    return navigation;
}

const struct nav_page *navigation_find_first(const struct navigation *navigation,
                                             enum nav_entry entry)
{
    const struct nav_page *first = nullptr;
    for (size_t i = 0; i < navigation->n; i++) {
        const struct nav_page *page = &navigation->pages[i];
        if (page->entry == entry && page->under == nullptr &&
            (first == nullptr || (page->is_used && !first->is_used))) {
            first = page;
        }
    }
    return first;
}

const char *navigation_name_entry(const struct nav_page *first, enum lang lang)
{
    return first->entry == NAV_SCREEN ? text_get(lang, MSG_WEB_NAV_SCREEN) : first->label;
}
