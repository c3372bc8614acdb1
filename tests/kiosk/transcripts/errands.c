/* Walks through a station's content as a visitor, one kind of item after another. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/domain/code.h"
#include "features/lending/content.h"
#include "features/riders/content.h"
#include "features/teams/content.h"
#include "features/wall/content.h"
#include "kiosk/transcripts/visitor.h"

constexpr int LINKS_MAX = 64;
constexpr int DEEPEST = 3;

static const struct catalogue *catalogue_of(const struct visitor_at_kiosk *her)
{
    return her->walk.world->app.setup.catalogue;
}

struct item {
    const char *kind, *station, *id;
    struct text name;
};

/* Begins the item's transcript. Returns false if the item belongs to another station. */
static bool take_up(struct visitor_at_kiosk *her, enum volume volume, enum screen_id screen,
                    struct item item)
{
    const char *station = her->walk.world->app.setup.station;
    struct arena *arena = &her->paper->arena;
    if (!catalogue_is_for(item.station, station)) {
        return false;
    }
    const char *title = arena_printf(arena, "%s %s %s: %s", station, item.kind, item.id,
                                     text_in(item.name, her->walk.how.lang));
    her->errand = (struct errand){.screen = screen,
                                  .ref = arena_strdup(arena, item.id),
                                  .transcript = paper_begin(her->paper, volume, title)};
    return true;
}

/* ---- pages, and the screens that only their links lead to ---- */

struct link {
    const char *id, *ref, *name;
    enum screen_id screen;
};

static size_t collect_links(struct visitor_at_kiosk *her, struct link out[LINKS_MAX])
{
    size_t n = 0;
    bool has_more = true;
    for (int page = 0; has_more; page++) {
        has_more = visitor_turn_to(her, page);
        const struct draw_list *list = app_frame(&her->walk.world->app);
        for (const struct draw_cmd *cmd = draw_next_node(list, nullptr);
             cmd != nullptr && n < LINKS_MAX; cmd = draw_next_node(list, cmd)) {
            const struct draw_node *node = &cmd->node;
            if (node->action.kind != ACT_GO || node->enabled == NODE_DISABLED ||
                str_starts(node->id, "nav.")) {
                continue;
            }
            const char *id = arena_printf(&her->paper->arena, "#%s", node->id);
            size_t i = 0;
            while (i < n && !str_equal(out[i].id, id)) {
                i++;
            }
            out[i] = (struct link){
                id, arena_strdup(&her->paper->arena, node->action.ref ? node->action.ref : ""),
                arena_strdup(&her->paper->arena, node->name), (enum screen_id)node->action.arg};
            n += i == n;
        }
    }
    return n;
}

static bool has_own_errand(enum screen_id screen)
{
    static const enum screen_id screens[] = {
        SCREEN_SERVICE, SCREEN_SERIES, SCREEN_SESSION, SCREEN_ROOM,    SCREEN_REQUEST, SCREEN_PAGE,
        SCREEN_TEAM,    SCREEN_THING,  SCREEN_SUPPLY,  SCREEN_AMENITY, SCREEN_POSTING, SCREEN_FORM};
    for (size_t i = 0; i < sizeof screens / sizeof screens[0]; i++) {
        if (screens[i] == screen) {
            return true;
        }
    }
    return false;
}

static bool is_first_time(struct walk *walk, const struct link *link)
{
    uint64_t hash = hash_text(HASH_BEGIN, link->ref) + (uint64_t)link->screen;
    for (size_t i = 0; i < walk->n_seen; i++) {
        if (walk->seen[i] == hash) {
            return false;
        }
    }
    walk->seen[walk->n_seen++ % SEEN_MAX] = hash;
    return true;
}

/* Chooses the first option at each question of a policy's eligibility check, until the screen with
 * the outcome appears. */
static void answer_policy(struct visitor_at_kiosk *her)
{
    constexpr int QUESTIONS_MAX = 12;
    struct app *app = &her->walk.world->app;
    for (int i = 0; i < QUESTIONS_MAX && app_location(app)->screen == SCREEN_POLICY; i++) {
        const struct draw_list *list = app_frame(app);
        const struct draw_cmd *cmd = draw_next_node(list, nullptr);
        while (cmd != nullptr && cmd->node.role != ROLE_CHECK) {
            cmd = draw_next_node(list, cmd);
        }
        if (cmd != nullptr) {
            (void)walk_tap(&her->walk, arena_printf(&her->paper->arena, "#%s", cmd->node.id));
        }
    }
    walk_see(&her->walk);
    if (app_location(app)->screen != SCREEN_OUTLOOK) {
        visitor_fail(her, "its questions lead to no outlook");
    }
}

/* Records the first screen of the visitor's current task, fills in each form that it leads to, and
 * follows its other links. */
static void browse(struct visitor_at_kiosk *her, int depth)
{
    struct link links[LINKS_MAX];
    const struct errand errand = her->errand;
    visitor_begin(her);
    if (errand.screen == SCREEN_POLICY) {
        answer_policy(her);
        return;
    }
    size_t n = collect_links(her, links);
    for (size_t i = 0; i < n; i++) {
        if (links[i].screen == SCREEN_FORM) {
            visitor_remark(her, arena_printf(&her->paper->arena, "→ %s", links[i].name));
            her->errand.first = links[i].id;
            her->errand.is_read = true;
            errands_once(her);
        } else if (depth < DEEPEST && !has_own_errand(links[i].screen) &&
                   is_first_time(&her->walk, &links[i])) {
            her->errand.screen = links[i].screen;
            her->errand.ref = links[i].ref;
            browse(her, depth + 1);
        }
        her->errand = errand;
    }
}

/* Taps the call and emergency buttons. They are in the bar on every screen, so no page's link leads
 * to their screens. */
static void ask_for_help(struct visitor_at_kiosk *her)
{
    static const char *const buttons[] = {"#nav.call", "#nav.sos"};
    for (size_t i = 0; i < sizeof buttons / sizeof buttons[0]; i++) {
        (void)take_up(her, VOLUME_PAGES, SCREEN_HOME,
                      (struct item){"button", "", buttons[i] + 1, {"", ""}});
        visitor_arrive(her);
        if (walk_tap(&her->walk, buttons[i])) {
            walk_see(&her->walk);
        }
    }
}

static void read_pages(struct visitor_at_kiosk *her)
{
#define X(name, word) word,
    static const char *const visitors[] = {VISITOR_LIST(X)};
#undef X
    const struct catalogue *all = catalogue_of(her);
    for (int i = 0; i < VISITOR_COUNT; i++) {
        const struct menu *menu =
            catalogue_find_menu(all, her->walk.world->app.setup.station, (enum visitor)i);
        if (menu != nullptr && menu->visitor == (enum visitor)i &&
            take_up(her, VOLUME_PAGES, SCREEN_HOME,
                    (struct item){"home of", "", visitors[i], menu->greeting})) {
            her->errand.as = (enum visitor)i;
            browse(her, 0);
        }
    }
    for (size_t i = 0; i < all->pages_len; i++) {
        const struct page *page = &all->pages[i];
        if (take_up(her, VOLUME_PAGES, SCREEN_PAGE,
                    (struct item){"page", page->station, page->id, page->name})) {
            browse(her, 0);
        }
    }
}

/* ---- requests ---- */

static bool answers_a_wall(const struct catalogue *all, const char *request)
{
    for (size_t i = 0; i < catalogue_len(all, CONTENT_WALL); i++) {
        const struct wall *wall = &catalogue_walls(all)[i];
        if (str_equal(wall->answers, request) || str_equal(wall->follows, request)) {
            return true;
        }
    }
    return false;
}

static void file_requests(struct visitor_at_kiosk *her)
{
    for (size_t i = 0; i < catalogue_of(her)->requests_len; i++) {
        const struct request_kind *kind = &catalogue_of(her)->requests[i];
        if (kind->visitors == 0 || !request_is_offered(kind, her->walk.world->app.setup.station) ||
            !take_up(her, VOLUME_REQUESTS, SCREEN_REQUEST,
                     (struct item){"request", kind->station, kind->id, kind->name})) {
            continue;
        }
        if (answers_a_wall(catalogue_of(her), kind->id)) {
            visitor_begin(her);
            visitor_remark(her, "this leads to the wall first, which is empty");
            continue;
        }
        errands_request(her, kind);
        if (kind->is_on_the_way) {
            visitor_remark(her, "as a rider's quick report");
            her->errand = (struct errand){.screen = SCREEN_SIGHTING,
                                          .ref = kind->category,
                                          .as = VISITOR_RIDER,
                                          .transcript = her->errand.transcript};
            visitor_arrive(her);
            app_go(&her->walk.world->app, SCREEN_SIGHTING, kind->category);
            her->errand.first =
                visitor_find(her, arena_printf(&her->paper->arena, "seen.%s", kind->id));
            errands_once(her);
        }
    }
}

static void use_services(struct visitor_at_kiosk *her)
{
    const struct catalogue *all = catalogue_of(her);
    for (size_t i = 0; i < all->services_len; i++) {
        const struct service *service = &all->services[i];
        if (take_up(her, VOLUME_REQUESTS, SCREEN_SERVICE,
                    (struct item){"service", service->station, service->id, service->name})) {
            browse(her, 0);
        }
    }
    for (size_t i = 0; i < catalogue_len(all, CONTENT_TEAM); i++) {
        const struct team *team = &catalogue_teams(all)[i];
        if (take_up(her, VOLUME_REQUESTS, SCREEN_TEAM,
                    (struct item){"team", team->station, team->id, team->name})) {
            browse(her, 0);
        }
    }
    for (size_t i = 0; i < catalogue_len(all, CONTENT_WALL); i++) {
        const struct wall *wall = &catalogue_walls(all)[i];
        if (take_up(her, VOLUME_REQUESTS, SCREEN_PAGE,
                    (struct item){"wall", wall->station, wall->page,
                                  catalogue_find_page(all, wall->page)->name})) {
            errands_wall(her, wall);
        }
    }
}

/* ---- things ---- */

static void borrow(struct visitor_at_kiosk *her, const struct lendable *lendable)
{
    struct slip_held slip;
    struct code code = {.kind = CODE_THING};
    char label[CODE_SHOWN_SIZE] = "";
    visitor_begin(her);
    if (lendable->lent == LENT_SCANNED) {
        (void)snprintf(code.body, sizeof code.body, "%s00001", lendable->article.group);
        for (char *at = code.body; *at != '\0'; at++) {
            *at = (char)toupper((unsigned char)*at);
        }
        code_show(&code, label);
        visitor_remark(her, "she scans its label");
        visitor_arrive(her);
        visitor_scan(her, label);
    }
    if (!visitor_finish(her, &slip)) {
        return;
    }
    visitor_remark(her, "she brings it back");
    if (lendable->lent == LENT_SCANNED) {
        visitor_arrive(her);
        visitor_scan(her, label);
    } else {
        visitor_begin(her);
    }
    if (walk_tap(&her->walk, "#thing.back")) {
        (void)visitor_finish(her, &slip);
    } else {
        visitor_fail(her, "it cannot be given back");
    }
}

/* Simulates a visitor who comes back every week until the supply is handed out. */
static void fetch_supply(struct visitor_at_kiosk *her, const struct appointment *appointment)
{
    constexpr int WEEK_S = 7 * DAY_S;
    constexpr int WEEKS_MAX = 53;
    struct slip_held slip;
    struct appointment again = *appointment;
    her->is_silent = her->now > her->began_at;
    visitor_begin(her);
    her->is_silent = false;
    again.at += WEEK_S;
    if (visitor_find(her, "submit") != nullptr) {
        (void)visitor_finish(her, &slip);
    } else if (again.at > her->began_at + (instant)WEEKS_MAX * WEEK_S) {
        visitor_fail(her, "it is not handed out within a year");
    } else {
        visitor_plan(her, again);
    }
}

static void use_things(struct visitor_at_kiosk *her)
{
    const struct catalogue *all = catalogue_of(her);
    const struct article *article;
    for (size_t i = 0; (article = catalogue_article(all, i)) != nullptr; i++) {
        bool is_lent = catalogue_supply_of(all, article) == nullptr;
        if (!take_up(her, VOLUME_THINGS, is_lent ? SCREEN_THING : SCREEN_SUPPLY,
                     (struct item){is_lent ? "loan" : "supply", article->station, article->id,
                                   article->name})) {
            continue;
        }
        if (is_lent) {
            borrow(her, catalogue_find_lendable(all, article->id));
        } else {
            visitor_plan(her, (struct appointment){.at = her->now, .keep = fetch_supply});
        }
    }
    for (size_t i = 0; i < catalogue_len(all, CONTENT_AMENITY); i++) {
        const struct amenity *amenity = &catalogue_amenities(all)[i];
        if (take_up(her, VOLUME_THINGS, SCREEN_AMENITY,
                    (struct item){"amenity", amenity->station, amenity->id, amenity->name})) {
            visitor_begin(her);
            (void)walk_tap(&her->walk, "#say.broken");
            her->state = "said to be broken";
            walk_see(&her->walk);
        }
    }
}

static void come_as_rider(struct visitor_at_kiosk *her)
{
    static const char *const buttons[] = {"#rider.present", "#rider.card"};
    const struct station *station =
        catalogue_find_station(catalogue_of(her), her->walk.world->app.setup.station);
    struct slip_held slip;
    for (size_t i = 0; station->check_in.hours > 0 && i < sizeof buttons / sizeof buttons[0]; i++) {
        (void)take_up(her, VOLUME_THINGS, SCREEN_HOME,
                      (struct item){"rider", "", buttons[i] + 1, station->name});
        her->errand.as = VISITOR_RIDER;
        her->errand.first = buttons[i];
        visitor_begin(her);
        (void)visitor_finish(her, &slip);
    }
}

/* ---- bookings and queues ---- */

static void take_number(struct visitor_at_kiosk *her,
                        [[maybe_unused]] const struct appointment *appointment)
{
    struct slip_held slip;
    her->errand.first = arena_printf(&her->paper->arena, "#queue.%s", her->errand.ref);
    her->errand.ref = "";
    visitor_begin(her);
    (void)visitor_finish(her, &slip);
}

static void plan_bookings(struct visitor_at_kiosk *her)
{
    const struct catalogue *all = catalogue_of(her);
    for (size_t i = 0; i < all->series_len + all->rooms_len; i++) {
        bool is_room = i >= all->series_len;
        const struct series *one = is_room ? &all->rooms[i - all->series_len] : &all->series[i];
        if (take_up(
                her, VOLUME_BOOKINGS, is_room ? SCREEN_ROOM : SCREEN_SERIES,
                (struct item){is_room ? "room" : "activity", one->station, one->id, one->name})) {
            /* Bookings without a phone number are spread out, because a kiosk takes only a few of
             * them in ten minutes. */
            instant at = her->now + (her->keeps_phone ? (instant)i * HOUR_S / 4 : 0);
            visitor_plan(her, (struct appointment){.at = at, .keep = errands_booking});
        }
    }
    for (size_t i = 0; i < all->queues_len; i++) {
        const struct queue *queue = &all->queues[i];
        if (take_up(her, VOLUME_BOOKINGS, SCREEN_QUEUES,
                    (struct item){"queue", queue->station, queue->id, queue->name})) {
            instant opens = catalogue_queue_is_open(all, queue, her->now)
                                ? her->now
                                : catalogue_queue_opens(all, queue, her->now);
            visitor_plan(her, (struct appointment){.at = opens > her->now ? opens : her->now,
                                                   .keep = take_number});
        }
    }
}

static void keep_appointments(struct visitor_at_kiosk *her)
{
    struct world *world = her->walk.world;
    while (her->appointments != nullptr) {
        const struct appointment *next = her->appointments;
        instant due_at;
        her->appointments = next->next;
        her->errand = next->errand;
        world->now = her->now = next->at;
        if (store_run_due(world->store, world->now, &due_at) != OK) {
            visitor_fail(her, "the hub cannot do what is due");
        }
        world_event(world, (struct event){.kind = EVENT_DATA});
        her->is_time_untold = next->at > her->began_at;
        next->keep(her, next);
    }
}

void errands_run(struct visitor_at_kiosk *her)
{
    her->now = her->began_at;
    her->walk.n_seen = 0;
    world_hire_for(her->walk.world, errands_staff, "LI",
                   (enum member_role)member_role_parse("head"), "");
    read_pages(her);
    ask_for_help(her);
    file_requests(her);
    use_services(her);
    come_as_rider(her);
    use_things(her);
    plan_bookings(her);
    keep_appointments(her);
}
