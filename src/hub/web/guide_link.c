#include "hub/web/guide_link.h"

#include "base/str.h"
#include "hub/web/counter_private.h"
#include "hub/web/identity.h"

static const char *const by_entry[NAV_ENTRIES] = {
    [NAV_NONE] = "",
    [NAV_TODAY] = "/today",
    [NAV_REQUESTS] = "/requests",
    [NAV_ARRIVALS] = "/arrivals",
    [NAV_TELL] = "/sessions#tell",
    [NAV_LENDING] = "/lending",
    [NAV_RESIDENTS] = "/residents",
    [NAV_CARE] = "/care",
    [NAV_EMERGENCY] = "/alarms",
    [NAV_ACTIVITIES] = "/sessions",
    [NAV_WISHES] = "/walls",
    [NAV_MATCHING] = "/matching",
    [NAV_TEAMS] = "/teams",
    [NAV_FIGURES] = "/figures",
    [NAV_SCREEN] = "/content#home-screen",
    [NAV_CONTENT] = "/content",
    [NAV_HOURS] = "/rota",
    [NAV_SETTINGS] = "/content#settings",
    [NAV_ADMIN] = "/staff",
};

/* The guide pages for staff pages that have no navigation entry, or whose subject differs from
 * their entry's. The first matching row is used. */
static const struct {
    const char *start; /* a prefix of the path after COUNTER_ROOT */
    const char *page;
} by_path[] = {
    {COUNTER_LEDGER "/shift", "/login#hand-over"},
    {COUNTER_LINK, "/phone"},
    {"/new/book", "/intake#book"},
    {"/new", "/intake"},
    {"/jot", "/intake"},
    {"/search", "/intake#find"},
    {"/poster", "/posters#event-poster"},
    {"/signups", "/signups"},
    {"/rooms", "/sessions#rooms"},
    {"/rights", "/rights"},
    {"/alarm_chain", "/drills"},
    {"/admin/enrol", "/kiosk#enrol"},
    {"/admin/television", "/kiosk#television"},
    {"/admin/retire", "/kiosk#enrol"},
    {"/admin/kiosk", "/kiosk#faults"},
    {COUNTER_STUDIO, "/content#home-screen"},
    {COUNTER_CONTENT "/notice", "/content#notices"},
    {COUNTER_LEDGER "/corrections", "/arrivals#undo"},
    {COUNTER_LEDGER "/check-ins", "/arrivals#riders"},
    {COUNTER_LEDGER "/events", "/sessions#events"},
    {COUNTER_LEDGER "/people/import", "/residents#import"},
    {COUNTER_LEDGER "/imports", "/residents#import"},
    {COUNTER_LEDGER "/response", "/alarms#response"},
    {COUNTER_LEDGER "/messages", "/drills#channels"},
    {COUNTER_LEDGER "/posts", "/staff#posts"},
    {COUNTER_LEDGER "/posters", "/posters"},
    {COUNTER_LEDGER "/strike", "/walls#strike"},
};

static const char *find_page(const struct turn *turn, enum nav_entry entry)
{
    const char *path = turn->path != nullptr ? turn->path : turn->request->path;
    if (turn->found != SESSION_IN) {
        return str_starts(path, "/guide") ? "" : "/login";
    }
    for (size_t i = 0; i < sizeof by_path / sizeof by_path[0]; i++) {
        if (str_starts(path, by_path[i].start)) {
            return by_path[i].page;
        }
    }
    return by_entry[entry];
}

const char *guide_link(const struct turn *turn, enum nav_entry entry)
{
    return arena_printf(turn->arena, COUNTER_ROOT "/guide%s", find_page(turn, entry));
}
