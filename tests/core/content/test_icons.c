/* What the checker says of icons. */
#include "support/check.h"

#include <string.h>

#include "core/content/load/content.h"
#include "service/registry/features.h"

static const char top[] =
    "categories:\n"
    "  - {id: ca, of: activities, icon: hand, name: N}\n"
    "  - {id: cr, of: requests, icon: hand, name: N}\n"
    "calendar: {id: 2026, announced: true, holidays: {name: N, from: 2026-10-01, until: 2026-10-01}}\n";
static const char base[] =
    "station: {id: s, name: S, area: A, address: B, hours: H, phone: 000-1,\n"
    "          desk: {opens: 08:30, closes: 17:30}}\n"
    "menus: [{id: m, audience: resident, items: [{id: t, icon: ticket, name: T, target: "
    "tickets}]}]\n"
    "series: [{id: good, category: ca, icon: star, name: N, line: L, cost: C, starts: 09:00,\n"
    "          ends: 10:00, capacity: 5, repeat: {every: day}}]\n";

#define URGENCY "    urgencies: [{id: u, name: U, promise: P, within: {unit: hours, n: 2}}]"
#define CUP(id) "  - {id: " id ", icon: cup, name: N, line: L}\n"
#define TILE(id, more) "  {id: " id ", icon: cup, name: N, target: " more "},\n"
#define MENU(tiles) "menus: [{id: n, audience: rider, items: [\n" tiles "]}]\n"
#define LAMP(id, more)                                                                             \
    "  - {id: " id ", icon: lamp, category: cr, name: " id ", line: L, cost: C, " more             \
    "\n" URGENCY "}\n"
#define SHARED(at, id, icon)                                                                       \
    "s/x.yaml:" at ": warning: \"" id "\" in the same list also has the icon \"" icon "\"; "       \
    "expected a different icon, for visitors who cannot read"

/* Pictures that mislead are named, and the content loads all the same. */
static void test_icons(void)
{
    static const struct {
        const char *common, *own, *expected;
    } all[] = {
        {"", "amenities:\n" CUP("b") CUP("a"), SHARED("3:19", "b", "cup")},
        {"", "amenities:\n" CUP("a") "gifts:\n" CUP("p") CUP("q"), ""},
        {"requests:\n" LAMP("b", ""), "requests:\n" LAMP("a", ""), SHARED("2:19", "b", "lamp")},
        {"requests:\n" LAMP("b", "for_staff: true,"), "requests:\n" LAMP("a", ""), ""},
        {"", MENU(TILE("a", "rooms") TILE("b", "tickets")), SHARED("3:17", "a", "cup")},
        {"", MENU(TILE("a", "rooms, hidden: true") TILE("b", "tickets")), ""},
        {"", MENU(TILE("a", "series, ref: good")),
         "s/x.yaml:2:17: warning: it opens \"good\", which has the icon \"star\"; expected the "
         "same icon on both, for visitors who cannot read"},
    };
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        struct arena arena = {0};
        const char *common = arena_printf(&arena, "%s%s", top, all[i].common);
        const struct content_file files[] = {
            {"s/base.yaml", "s", base, strlen(base)},
            {"s/x.yaml", "s", all[i].own, strlen(all[i].own)},
            {"top.yaml", "", common, strlen(common)},
        };
        struct content_report report;
        const struct content_row *rows = NULL;
        size_t n = 0;
        CHECK_INT(content_read_files(mechanisms, files, 3, day_of_date((struct date){2026, 6, 1}),
                                     &arena, &report, &rows, &n),
                  OK);
        CHECK_INT(report.notes_len, all[i].expected[0] != '\0');
        CHECK_STR(report.notes_len > 0 ? content_note_line(&arena, &report.notes[0]) : "",
                  all[i].expected);
        arena_fini(&arena);
    }
}

int main(void)
{
    test_icons();
    return check_done();
}
