/* The figures page of a street of 30 stations, against numbers that were worked out by hand. */
#include "hub/web/browser.h"

#include "base/str.h"
#include "core/store/ops/submit.h"
#include "features/stats/key_figures/summary.h"
#include "hub/web/counter_private.h"
#include "lib/postgres/postgres.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

#define THING(kind, id, members)                                                                   \
    "[\"" kind "\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\"," members "}]"
#define FIGURE(id, name, counts, more)                                                             \
    THING("figure", id, "\"name\":{\"zh\":\"" name "\"},\"counts\":\"" counts "\"" more) ","
#define GRID(id, name) THING("grid", id, "\"name\":{\"zh\":\"" name "\"},\"plan\":{\"zh\":\"-\"}")

/* clang-format off */
static const char demo_content[] =
    FIGURE("filed", "来件", "filed", "") FIGURE("settled", "S", "settled", "")
    FIGURE("rated", "R", "rated", "")
    FIGURE("in-time", "按时办好率", "settled-in-time",
           ",\"share_of\":\"settled\",\"yellow\":{\"below\":70}")
    FIGURE("satisfied", "满意率", "satisfied", ",\"share_of\":\"rated\"")
    THING("report", "monthly", "\"name\":{\"zh\":\"R\"},\"columns\":[{\"name\":{\"zh\":\"C\"}}],"
          "\"rows\":[{\"figure\":\"filed\"},{\"figure\":\"in-time\"},{\"figure\":\"satisfied\"}]") ","
    "[\"figure\",\"new\",{\"id\":\"new\",\"station\":\"s30\",\"name\":\"N\",\"counts\":\"settled\"}],"
    GRID("g1", "East") "," GRID("g2", "<i>West");
/* clang-format on */

constexpr int STATIONS = 30;

struct scene {
    struct counter_world home;
    struct browser head, street;
    struct arena arena;
    uint32_t tickets;
    const char *rated; /* The ticket of a rated request at the station "demo". */
};

static void submit_op(struct scene *scene, enum op_kind kind, const char *body)
{
    struct world *world = &scene->home.world;
    struct apply_context context = {.arrived_at = world->clock.wall, .by_staff = true};
    struct verdict verdict;
    CHECK_INT(store_submit(world->hub.store, kind, body, nullptr, &context, nullptr, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

static void enrol(struct scene *scene, int number, const char *station)
{
    submit_op(scene, OP_ENROLL,
              arena_printf(&scene->arena,
                           "{\"kiosk\":\"k%d\",\"station\":\"%s\",\"number\":%d,\"key\":\"%064d\"}",
                           number, station, 100 + number, number));
}

static void act(struct scene *scene, enum op_kind kind, const char *ticket, const char *more)
{
    struct test_hub *hub = &scene->home.world.hub;
    CHECK_INT(world_do(hub->store, &hub->env, kind, ticket, more, PROOF_GENUINE).code,
              VERDICT_ACCEPTED);
}

/* Files a request at the numbered kiosk that is due in two hours, lets staff take it, and returns
 * its ticket number. */
static const char *take_new(struct scene *scene, int kiosk, const char *grid)
{
    char *ticket = arena_alloc(&scene->arena, TICKET_SIZE);
    number_make(100 + (uint32_t)kiosk, ++scene->tickets, ticket);
    act(scene, OP_FILE, ticket,
        arena_printf(&scene->arena,
                     ",\"request\":\"hazard\",\"grid\":\"%s\",\"urgency\":\"urgent\","
                     "\"kiosk\":\"k%d\"",
                     grid, kiosk));
    act(scene, OP_TAKE, ticket, ",\"by\":\"wang\"");
    return ticket;
}

static const char *settle_new(struct scene *scene, int kiosk, const char *grid, int rating)
{
    const char *ticket = take_new(scene, kiosk, grid);
    act(scene, OP_DONE, ticket, ",\"by\":\"wang\",\"note\":\"N\"");
    if (rating > 0) {
        act(scene, OP_RATE, ticket, arena_printf(&scene->arena, ",\"rating\":%d", rating));
    }
    return ticket;
}

/* Advances only the wall clock, so that the logins do not expire. */
static void wait_for(struct scene *scene, int64_t seconds)
{
    scene->home.world.clock.wall += seconds;
}

static void open_browser(struct scene *scene, struct browser *browser, const char *station,
                         const char *id, enum member_role role)
{
    char badge[BADGE_CODE_SIZE];
    hire_at(&scene->home, station, id, role, badge);
    *browser = (struct browser){.home = &scene->home};
    sign_in(browser, badge, pin);
}

/* Sets up a November in which station demo settles 3 of 5 requests on time and station s2 settles 1
 * of 1. Station s3 has a kiosk and no requests, and the other stations have neither. The clock ends
 * on 4 December. */
static void begin(struct scene *scene)
{
    struct counter_world *home = &scene->home;
    struct buf content = {};
    char badge[BADGE_CODE_SIZE];
    *scene = (struct scene){};
    buf_puts(&content, demo_content);
    for (int i = 2; i <= STATIONS; i++) {
        buf_printf(&content,
                   ",[\"station\",\"s%d\",{\"id\":\"s%d\",\"name\":\"<b>%d\","
                   "\"desk\":{\"opens\":\"08:30\",\"closes\":\"17:30\"}}]",
                   i, i, i);
    }
    world_start_with(&home->world, 1, content.data);
    buf_fini(&content);
    counter_init(&home->world.hub.env, &home->world.hub.keys, &counter_costs_least, &home->counter);
    hire_at(home, "", "wang", MEMBER_HEAD, badge);
    enrol(scene, 1, "demo");
    enrol(scene, 2, "s2");
    enrol(scene, 3, "s3");
    scene->rated = settle_new(scene, 1, "g1", 5);
    settle_new(scene, 1, "g1", 4);
    settle_new(scene, 1, "g2", 1);
    take_new(scene, 1, "g2");
    const char *postponed = take_new(scene, 1, "g2");
    act(scene, OP_DELAY, postponed,
        arena_printf(&scene->arena, ",\"by\":\"wang\",\"note\":\"N\",\"number\":%d",
                     TEST_NOW + 2 * DAY_S));
    settle_new(scene, 2, "", 5);
    wait_for(scene, DAY_S);
    act(scene, OP_DONE, postponed, ",\"by\":\"wang\",\"note\":\"N\"");
    wait_for(scene, 9 * (int64_t)DAY_S);
    open_browser(scene, &scene->head, "demo", "zhao", MEMBER_HEAD);
    open_browser(scene, &scene->street, "", "qian", MEMBER_HEAD);
}

static void end(struct scene *scene)
{
    close_browser(&scene->head);
    close_browser(&scene->street);
    arena_fini(&scene->arena);
    stop(&scene->home);
}

/* The text from the first `from` in `part` to the next `to`, with one space for each run of tags.
 */
static const char *text_after(struct scene *scene, const char *part, const char *from,
                              const char *to)
{
    const char *at = part != nullptr ? strstr(part, from) : nullptr;
    const char *stop_at = at != nullptr ? strstr(at, to) : nullptr;
    if (stop_at == nullptr) {
        return "(missing)";
    }
    char *text = arena_alloc(&scene->arena, (size_t)(stop_at - at) + 1);
    size_t len = 0;
    for (at += strlen(from); at < stop_at; at++) {
        if (*at != '<' && *at != ' ') {
            text[len++] = *at;
        } else if (len > 0 && text[len - 1] != ' ') {
            text[len++] = ' ';
        }
        at = *at == '<' ? strchr(at, '>') : at;
    }
    text[len > 0 && text[len - 1] == ' ' ? len - 1 : len] = '\0';
    return text;
}

static const char *card(struct scene *scene, const struct browser *browser, const char *name)
{
    /* A card has a chart only if two months have numbers. */
    const char *from = arena_printf(&scene->arena, ">%s", name);
    const char *cards = strstr(browser->html, "cols four");
    const char *at = cards != nullptr ? strstr(cards, from) : nullptr;
    const char *chart = at != nullptr ? strstr(at, "<svg class=\"chart\"") : nullptr;
    bool has_chart = chart != nullptr && chart < strstr(at, "</section>");
    return text_after(scene, cards, from, has_chart ? "<svg class=\"chart\"" : "</section>");
}

/* Returns the text of the table row that has `name`. `name` must end with the HTML tag that follows
 * it. */
static const char *row(struct scene *scene, const struct browser *browser, const char *name)
{
    return text_after(scene, strstr(browser->html, "<main"), name, "</tr>");
}

static void test_station(struct scene *scene)
{
    struct browser *head = &scene->head;
    look(head, "/figures");
    CHECK(says(head, "period=2026-11\" aria-current"));
    CHECK(strstr(head->html, "class=\"dot\"") == nullptr);
    CHECK_STR(card(scene, head, "来件"), "5 上月 — 同期办好 4 件");
    CHECK_STR(card(scene, head, "按时办好率"), "60.0% 上月 — 共算 5 件，超时 2 件");
    CHECK_STR(card(scene, head, "满意率"), "66.7% 上月 — 3 件有评价，2 件满意");
    CHECK_STR(row(scene, head, "来件</th>"), "5");
    CHECK_STR(row(scene, head, "按时办好率</th>"), "% 60.0%");
    CHECK_STR(row(scene, head, "2026年11月</th>"), "5 5 3 2 1 60.0% 3 66.7% 0 5");
    CHECK_STR(row(scene, head, "2025年12月</th>"), "— — — — — — — — — —");
    CHECK(says(head, "到今天还有 1 件超时没办好</b>，最早的一件是 2026年11月24日受理的"));
    CHECK(says(head, "/ledger/figures/2026-11/one/filed/_/0\">5</a>"));

    look(head, "/figures?period=2026-12");
    CHECK_STR(card(scene, head, "按时办好率"), "— 上月 60.0% 共算 0 件，超时 0 件");
    look(head, "/figures?period=2026-q4");
    CHECK_STR(card(scene, head, "按时办好率"), "60.0% 上季 — 共算 5 件，超时 2 件");
}

/* The staff pages under /ledger, which the kiosk also shows, must have the same numbers as the
 * figures page. */
static void test_other_pages_agree(struct scene *scene)
{
    struct browser *head = &scene->head;
    look(head, "/ledger/figures/2026-11/one/in-time/_");
    CHECK(says(head, "60.0%"));
    look(head, "/ledger/figures/2026-11/one/in-time_late/g2");
    CHECK(says(head, "明细（2 条）"));
    look(head, "/ledger/reports/2026-11/form/monthly");
    CHECK(says(head, ">5<") && says(head, "60.0%") && says(head, "66.7%"));
}

static void test_street(struct scene *scene)
{
    struct browser *street = &scene->street;
    look(street, "/figures");
    /* The street's rate is 4 of 6 requests. Averaging the two stations' rates would wrongly give 80
     * %. */
    CHECK_STR(card(scene, street, "按时办好率"), "66.7% 上月 — 共算 6 件，超时 2 件");
    /* The stations without a report form of their own share one table, which follows that of
     * station demo. */
    CHECK_STR(row(scene, street, "来件</th>"), "5");
    CHECK(str_starts(row(scene, street, "受理事项</th>"), "件 1 "));
    CHECK_STR(row(scene, street, "2026年11月</th>"), "6 6 4 2 1 66.7% 4 75.0% 0 6");
    look(street, "/figures?station=s30&period=2026-11");
    CHECK_STR(card(scene, street, "按时办好率"), "— 上月 — 这段时间还没有记录");
    look(street, "/figures?station=demo");
    CHECK(says(street, "/ledger/reports/2026-11?station=demo"));
}

/* A station's own name for a figure is used throughout its page, and the standard name on the whole
 * street's page. */
static void test_one_name(struct scene *scene)
{
    look(&scene->head, "/figures");
    CHECK(says(&scene->head, ">来件</th>") && strstr(scene->head.html, "受理事项") == nullptr);
    look(&scene->street, "/figures");
    CHECK(says(&scene->street, ">受理事项</th>") && says(&scene->street, ">受理事项</h2>"));
}

/* Checks which month the station's figures page shows by default. Station s30 has no records yet.
 * Station s3 began in November, and gets its first request later. */
static void check_opening(struct scene *scene, const char *station, const char *month)
{
    look(&scene->street, arena_printf(&scene->arena, "/figures?station=%s", station));
    CHECK(says(&scene->street, arena_printf(&scene->arena, "period=%s\" aria-current", month)));
}

static void test_a_new_station(struct scene *scene)
{
    check_opening(scene, "s30", "2026-12");
    check_opening(scene, "s3", "2026-11");
    look(&scene->street, "/ledger/reports?station=s30");
    CHECK(says(&scene->street, "2026年12月"));
    look(&scene->street, "/ledger/reports?station=demo");
    CHECK(says(&scene->street, "2026年11月") &&
          strstr(scene->street.html, "2026年12月") == nullptr);
}

/* All requests were filed in the week that begins on 23 November. The current week spans two
 * months. */
static void test_weeks(struct scene *scene)
{
    struct browser *head = &scene->head;
    look(head, "/figures?period=2026-11-23");
    CHECK(says(head, "period=2026-11-23\" aria-current=\"true\">上周（11月23日起）"));
    CHECK_STR(card(scene, head, "来件"), "5 前一周 — 同期办好 4 件");
    CHECK_STR(row(scene, head, "来件</th>"), "5");
    look(head, "/figures?period=2026-11-30");
    CHECK(says(head, "period=2026-11-30\" aria-current=\"true\">本周（11月30日起）"));
    CHECK_STR(card(scene, head, "来件"), "0 前一周 5 同期办好 0 件");
    CHECK_STR(row(scene, head, "来件</th>"), "0");
    CHECK(says(head, "/ledger/reports/2026-11\"") && strstr(head->html, "/one/") == nullptr);
}

static void test_rights_and_bad_addresses(struct scene *scene)
{
    static const char *const wrong[] = {"station=s2",     "station=nowhere",   "period=2026-13",
                                        "period=2027-01", "period=2026-11-24", "period=2026-12-07",
                                        "period=%3Cb%3E"};
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        look(&scene->head, arena_printf(&scene->arena, "/figures?%s", wrong[i]));
        CHECK(says(&scene->head, "时间或站点看不了"));
        CHECK_STR(card(scene, &scene->head, "来件"), "5 上月 — 同期办好 4 件");
        look(&scene->head, arena_printf(&scene->arena, "/figures.xlsx?%s", wrong[i]));
        CHECK_INT(scene->head.status, 400);
    }
    look(&scene->head, "/figures?period=2000");
    CHECK(says(&scene->head, "<b>2000年"));
    struct browser clerk;
    open_browser(scene, &clerk, "demo", "li", MEMBER_GREETER);
    look(&clerk, "/figures.xlsx");
    CHECK_INT(clerk.status, 403);
    look(&clerk, "/figures");
    CHECK_INT(clerk.status, 403);
    CHECK(strstr(clerk.html, "/counter/figures") == nullptr);
    close_browser(&clerk);
}

/* Returns how often the query that counts a station's requests of one month has run. */
static int64_t count_countings(struct scene *scene)
{
    return world_int(
        scene->home.world.hub.store,
        "SELECT sum(run) FROM sqlite_stmt WHERE sql LIKE '%FROM reopened_completion d%'"
        " AND sql NOT LIKE '%sqlite_stmt%'");
}

/* Checks how often the query that counts a month's requests has run. That is skipped on PostgreSQL,
 * because only SQLite reports how often a statement has run. */
static void check_countings(struct scene *scene, int64_t expected)
{
    if (!postgres_is_engine_of(store_db(scene->home.world.hub.store))) {
        CHECK_INT(count_countings(scene), expected);
    }
}

static void summarise_street(struct scene *scene, const char *period)
{
    struct world *world = &scene->home.world;
    struct paper_order order = {.store = world->hub.store, .station = "", .now = world->clock.wall};
    CHECK(months_parse(period, &order.months));
    (void)key_summary_make(scene->home.counter->key_figures, &order, &scene->arena);
}

static void test_only_changed_months_are_counted(struct scene *scene)
{
    struct world *world = &scene->home.world;
    key_cache_refresh(scene->home.counter->key_figures, world->hub.store, world->clock.wall);
    int64_t before = count_countings(scene);
    summarise_street(scene, "2026-11");
    summarise_street(scene, "2026");
    check_countings(scene, before);
    settle_new(scene, 2, "", 0);
    summarise_street(scene, "2026-12");
    check_countings(scene, before + 1);
}

static void add_entry(struct scene *scene, const char *first, const char *last, const char *more)
{
    submit_op(
        scene, OP_SUPPLEMENT,
        arena_printf(&scene->arena,
                     "{\"station\":\"demo\",\"figure\":\"filed\",\"grid\":\"g1\",\"words\":\"W\","
                     "\"first\":\"%s\",\"last\":\"%s\",\"n\":10,\"by\":\"wang\"%s}",
                     first, last, more));
}

/* Each change is made after the page has cached the earlier numbers, and must still be shown. */
static void test_later_changes_show(struct scene *scene)
{
    struct browser *head = &scene->head;
    struct world *world = &scene->home.world;
    act(scene, OP_REDO, scene->rated, ",\"by\":\"wang\",\"note\":\"N\"");
    look(head, "/figures");
    CHECK_STR(row(scene, head, "2026年11月</th>"), "5 5 2 3 1 40.0% 3 66.7% 0 5");

    /* The kiosk has been offline since this request was filed at it on 29 November. */
    char ticket[TICKET_SIZE];
    wait_for(scene, -5 * (int64_t)DAY_S);
    CHECK_INT(world_file(&world->kiosks[0], ticket).code, VERDICT_ACCEPTED);
    wait_for(scene, 5 * (int64_t)DAY_S);
    world_settle(world);
    look(head, "/figures");
    CHECK_STR(row(scene, head, "2026年11月</th>"), "6 6 2 4 1 33.3% 3 66.7% 0 6");

    add_entry(scene, "2026-11-26", "2026-11-26", "");
    look(head, "/figures");
    CHECK_STR(row(scene, head, "2026年11月</th>"), "16* 6 2 4 1 33.3% 3 66.7% 0 16*");
    add_entry(scene, "2026-07-01", "2026-09-30", ",\"batch\":\"0123456789abcdef\"");
    look(head, "/figures?period=2026-q4");
    CHECK_STR(card(scene, head, "来件"), "16* 上季 10* 同期办好 3 件");

    settle_new(scene, 3, "", 0);
    take_new(scene, 3, "");
    check_opening(scene, "s3", "2026-12");
    look(&scene->street, "/figures?period=2026-12&station=s3");
    CHECK_STR(card(scene, &scene->street, "按时办好率"), "100.0% 上月 — 共算 1 件，超时 0 件");
    wait_for(scene, 2 * HOUR_S + 1);
    look(&scene->street, "/figures?period=2026-12&station=s3");
    CHECK_STR(card(scene, &scene->street, "按时办好率"), "50.0% 上月 — 共算 2 件，超时 1 件");

    enrol(scene, 2, "s3");
    look(&scene->street, "/figures?period=2026-12&station=s3");
    CHECK_STR(card(scene, &scene->street, "按时办好率"),
              "66.7% 降了 上月 100.0% 共算 3 件，超时 1 件");
}

static void check_overdue(struct scene *scene, struct browser *browser, const char *query,
                          const char *link_end, int n)
{
    struct arena *arena = &scene->arena;
    look(browser, arena_printf(arena, "/figures?%s", query));
    CHECK(says(browser, arena_printf(arena, "到今天还有 %d 件", n)));
    CHECK(says(browser, arena_printf(arena, "%s\">看超时的事", link_end)));
    look(browser, arena_printf(arena, "/requests?view=overdue&%s", query));
    CHECK(says(browser, arena_printf(arena, "共 %d 件", n)));
}

static void test_the_overdue_list_agrees(struct scene *scene)
{
    struct browser *street = &scene->street;
    check_overdue(scene, street, "", "view=overdue", 4);
    check_overdue(scene, street, "station=s3", "view=overdue&amp;station=s3", 1);
    CHECK(says(street, "<option value=\"s3\" selected>") &&
          says(street, "view=all&amp;station=s3"));
    check_overdue(scene, &scene->head, "station=s3", "view=overdue", 3);
    check_overdue(scene, street, "station=demo", "station=demo", 3);
    look(street, "/ledger/figures?station=demo");
    CHECK(says(street, "<p class=\"muted\">S · "));
}

static void test_the_last_week_opens_on_its_month(struct scene *scene)
{
    wait_for(scene, 20 * (int64_t)DAY_S);
    check_opening(scene, "demo", "2026-11");
    wait_for(scene, DAY_S);
    check_opening(scene, "demo", "2026-12");
    check_opening(scene, "s30", "2026-12");
}

int main(void)
{
    struct scene scene;
    begin(&scene);
    test_station(&scene);
    test_other_pages_agree(&scene);
    test_street(&scene);
    test_one_name(&scene);
    test_a_new_station(&scene);
    test_weeks(&scene);
    test_rights_and_bad_addresses(&scene);
    test_only_changed_months_are_counted(&scene);
    test_later_changes_show(&scene);
    test_the_overdue_list_agrees(&scene);
    test_the_last_week_opens_on_its_month(&scene);
    end(&scene);
    return check_done();
}
