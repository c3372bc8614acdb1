/* Tests that the menu tiles for services and for requests open the same list, in which a service
 * and its request form share one tile. */
#include "support/check.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/groups.h"
#include "core/content/catalogue/namesakes.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/world.h"

constexpr int PAGES_MOST = 20;

static bool shows(struct world *world, const char *id)
{
    return draw_find_id(app_frame(&world->app), id) != nullptr;
}

/* Counts the tiles on all pages whose id begins with `id`. */
static int count_tiles(struct world *world, const char *menu, const char *id)
{
    int count = 0;
    CHECK(world_tap(world, menu) && world_tap(world, "#kind.all"));
    for (int page = 0; page < PAGES_MOST && app_location(&world->app)->page == page; page++) {
        const struct draw_cmd *cmd = nullptr;
        while ((cmd = draw_next_node(app_frame(&world->app), cmd)) != nullptr) {
            count += str_starts(cmd->node.id, id);
        }
        CHECK(world_tap(world, "#nav.next"));
    }
    CHECK(world_tap(world, "#nav.home"));
    return count;
}

static void check_everything_is_listed_once(struct world *world, const char *menu)
{
    CHECK_INT(count_tiles(world, menu, "item.haircut"), 1);      /* This item is only a service. */
    CHECK_INT(count_tiles(world, menu, "item.street-light"), 1); /* This item is only a request. */
    /* This item is both a service and a request, with one id. */
    CHECK_INT(count_tiles(world, menu, "item.home-repair"), 1);
    /* This item is both a service and a request, with two ids. */
    CHECK_INT(count_tiles(world, menu, "item.heart-"), 1);
    /* This item is one option of a request. */
    CHECK_INT(count_tiles(world, menu, "item.bath-home"), 1);
    CHECK_INT(count_tiles(world, menu, "item.jot"), 0); /* This item is only for staff. */
}

static void test_both_targets_list_everything(void)
{
    SCOPED_FREE struct world *world = xalloc(sizeof *world);
    memset(world, 0, sizeof *world);
    world_open(world, "kiosk-config", &world_measure, 1080, 1920);
    check_everything_is_listed_once(world, "#menu.services");
    check_everything_is_listed_once(world, "#menu.request");
    CHECK_INT(count_tiles(world, "#menu.services", "item."),
              count_tiles(world, "#menu.request", "item."));

    CHECK(world_tap(world, "#menu.services") && shows(world, "kind.health"));
    CHECK(!shows(world, "listing.kinds") && world_tap(world, "#kind.report"));
    CHECK(shows(world, "listing.seen") && !shows(world, "item.haircut"));
    CHECK(world_tap(world, "#item.street-light"));
    CHECK_STR(app_screen_name(&world->app), "form");
    world_close(world);
}

static void test_namesakes_share_a_filter(void)
{
    SCOPED_FREE struct world *world = xalloc(sizeof *world);
    memset(world, 0, sizeof *world);
    world_open(world, "kiosk-config", &world_measure, 1080, 1920);
    CHECK(world_tap(world, "#menu.services") && world_tap(world, "#kind.law"));
    CHECK(shows(world, "item.law-advice") && shows(world, "item.appointment"));
    CHECK(shows(world, "item.mediation") && !shows(world, "item.mediation.2"));
    CHECK(!shows(world, "kind.talks") && !shows(world, "item.haircut"));
    CHECK(world_tap(world, "#nav.home") && world_tap(world, "#menu.request"));
    CHECK(shows(world, "item.errand-shop") && shows(world, "item.home-repair"));
    CHECK(world_tap(world, "#kind.talks") && !shows(world, "kind.law"));
    CHECK(shows(world, "item.law-advice") && shows(world, "item.appointment"));

    /* Imitate older content, whose fourteen categories all have different names. */
    struct catalogue older = *world->app.setup.catalogue;
    SCOPED_FREE struct category *categories = xalloc(older.categories_len * sizeof *categories);
    for (size_t i = 0; i < older.categories_len; i++) {
        categories[i] = older.categories[i];
        categories[i].name.zh = categories[i].id;
    }
    older.categories = categories;
    world_event(world, (struct event){.kind = EVENT_CONTENT, .catalogue = &older});
    CHECK(shows(world, "item.appointment") && !shows(world, "item.law-advice"));
    CHECK(world_tap(world, "#listing.kinds") && world_tap(world, "#kind.law"));
    CHECK(shows(world, "item.law-advice") && !shows(world, "item.appointment"));
    world_close(world);
}

static void test_a_link_counts_before_a_name(void)
{
    SCOPED_ARENA arena = {};
    struct service service = {.id = "cut",
                              .name = {"理发", ""},
                              .action = SERVICE_ACTION_SERIES,
                              .action_ref = "tuesday",
                              .settles = ""};
    const struct catalogue catalogue = {.services = &service, .services_len = 1};
    const struct groupable *const things[] = {
        &(struct groupable){.kind = CONTENT_SERVICE, .id = "cut", .name = service.name},
        &(struct groupable){.kind = CONTENT_SERIES, .id = "tuesday", .name = {"周二理发", ""}},
        &(struct groupable){.kind = CONTENT_SERIES, .id = "thursday", .name = service.name}};
    const bool *is_paired = namesakes_pair(&catalogue, "demo", things, 3, &arena);
    CHECK(is_paired[1] && !is_paired[2]);
    service.action = SERVICE_ACTION_NONE;
    is_paired = namesakes_pair(&catalogue, "demo", things, 3, &arena);
    CHECK(!is_paired[1] && is_paired[2]);
}

/* In large type the filter buttons come after the list's entries, unless the visitor has just used
 * them. */
static void test_filters_leave_the_first_page_to_the_entries(void)
{
    SCOPED_FREE struct world *world = xalloc(sizeof *world);
    memset(world, 0, sizeof *world);
    world_open(world, "kiosk-config", &world_measure, 1080, 1920);
    CHECK(world_tap(world, "#menu.report") && shows(world, "kind.all"));
    CHECK(world_tap(world, "#nav.large") && !shows(world, "kind.all"));
    CHECK(shows(world, "listing.seen") && shows(world, "item.property"));
    CHECK(world_tap(world, "#nav.next") && world_tap(world, "#kind.health"));
    CHECK(shows(world, "kind.all") && app_location(&world->app)->page == 0);
    world_close(world);
}

int main(void)
{
    test_a_link_counts_before_a_name();
    test_filters_leave_the_first_page_to_the_entries();
    test_both_targets_list_everything();
    test_namesakes_share_a_filter();
    return check_done();
}
