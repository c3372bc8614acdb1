/* Tests that whatever a visitor was promised holds after the hub is restored from a backup, in
 * every order in which three kiosks can resend their ops, and however the event has changed before
 * they do. */
#include <stdio.h>

#include "base/str.h"
#include "core/store/records/heard.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/world.h"

#define TO(day, seats) ",\"session\":\"small.2026-11-" #day "\",\"seats\":" #seats
#define ONLY_ON(day)                                                                               \
    "\"repeat\":{\"every\":\"week\",\"weekdays\":[\"" day "\"]},\"starts\":\"10:00\","             \
    "\"ends\":\"11:00\""
#define STAFF ",\"by\":\"wang\",\"note\":\"n\""
#define EXTRA(day, seats) ",\"session\":\"extra.2026-11-" #day "\",\"seats\":" #seats

constexpr int STEPS_MAX = 6;
constexpr int KIOSKS = 3;
constexpr int NO_KIOSK = -1;
constexpr int START = TEST_NOW + DAY_S + HOUR_S;

static const char extra[] =
    ",[\"series\",\"extra\",{\"id\":\"extra\",\"station\":\"demo\",\"name\":\"E\",\"capacity\":4,"
    "\"repeat\":{\"every\":\"day\"},\"starts\":\"10:00\",\"ends\":\"11:00\",\"opens_days\":14,"
    "\"party_max\":4,\"contact\":{\"phone\":\"optional\",\"name\":\"surname\"}}]";

enum opening {
    BOOKED,     /* one place on Wednesday the 25th */
    WAITING,    /* one place on that day's waiting list, behind a party that fills the session */
    NEW_SERIES, /* one place in an event that the backup does not have */
    FILED,
};

struct step {
    int kiosk;
    enum op_kind kind;
    const char *more; /* further JSON members of the op's body; NULL ends the list of steps */
    bool is_of_other; /* the op is for the other booking, the one that fills the session */
    instant at;       /* when the op is made; 0 means a minute after the previous one */
};

struct story {
    const char *name;
    enum opening opening;
    struct step steps[STEPS_MAX];
    /* the schedule that the event "small" gets right after the restore, or NULL */
    const char *rhythm;
    const char *expected;
};

static const struct story stories[] = {
    {"two changes and a check-in",
     BOOKED,
     {{.kiosk = 1, .kind = OP_REBOOK, .more = TO(26, 1)},
      {.kiosk = 2, .kind = OP_REBOOK, .more = TO(25, 2)},
      {.kiosk = 1, .kind = OP_CHECK_IN, .more = "", .at = START - 5 * MINUTE_S}},
     nullptr,
     "checked_in small.2026-11-25 2"},
    {"changed and cancelled",
     BOOKED,
     {{.kiosk = 1, .kind = OP_REBOOK, .more = TO(26, 2)},
      {.kiosk = 2, .kind = OP_CANCEL, .more = ""}},
     ONLY_ON("wed"),
     "cancelled small.2026-11-26 2"},
    {"the new date is gone",
     BOOKED,
     {{.kiosk = 1, .kind = OP_REBOOK, .more = TO(27, 1)},
      {.kiosk = 2, .kind = OP_REBOOK, .more = TO(26, 2)}},
     ONLY_ON("wed"),
     "called_off small.2026-11-26 2"},
    {"the old date is gone",
     BOOKED,
     {{.kiosk = 1, .kind = OP_REBOOK, .more = TO(25, 2)},
      {.kiosk = 2, .kind = OP_REBOOK, .more = TO(26, 2)}},
     ONLY_ON("thu"),
     "booked small.2026-11-26 2"},
    {"the series is gone",
     NEW_SERIES,
     {{.kiosk = 1, .kind = OP_REBOOK, .more = EXTRA(26, 2)},
      {.kiosk = 2, .kind = OP_REBOOK, .more = EXTRA(26, 3)}},
     nullptr,
     "called_off extra.2026-11-26 3"},
    {"off the waiting list and back to the first date",
     WAITING,
     {{.kiosk = 1, .kind = OP_REBOOK, .more = TO(26, 1)},
      {.kiosk = 0, .kind = OP_CANCEL, .more = "", .is_of_other = true},
      {.kiosk = 2, .kind = OP_REBOOK, .more = TO(25, 1)}},
     nullptr,
     "booked small.2026-11-25 1"},
    {"not solved",
     FILED,
     {{.kiosk = 0, .kind = OP_TAKE, .more = STAFF},
      {.kiosk = 1, .kind = OP_DONE, .more = STAFF},
      {.kiosk = 2, .kind = OP_REOPEN, .more = ""}},
     nullptr,
     "filed 0 3"},
    {"confirmed and rated",
     FILED,
     {{.kiosk = 1, .kind = OP_TAKE, .more = STAFF},
      {.kiosk = 0, .kind = OP_DONE, .more = STAFF},
      {.kiosk = 2, .kind = OP_CONFIRM, .more = ""},
      {.kiosk = 1, .kind = OP_RATE, .more = ",\"rating\":4"}},
     nullptr,
     "confirmed 4 4"},
};

/* An op by staff. In real use staff sign it at a kiosk. Here the hub records it as it would a
 * signed one, and the test keeps it to give it to the restored hub when that kiosk resends its
 * ops. */
struct staff_step {
    struct op op;
    struct verdict verdict;
    char body[128];
};

static void describe(struct world *world, const char *ticket, const char *name, char out[160])
{
    struct query *query = db_query(
        store_db(world->hub.store),
        "SELECT CASE WHEN state = 'cancelled' AND 'called_off' = (SELECT kind FROM ticket_event"
        " WHERE ticket = ?1 ORDER BY turn DESC LIMIT 1) THEN 'called_off' ELSE state END"
        " || ' ' || session || ' ' || seats FROM booking WHERE ticket = ?1 UNION ALL"
        " SELECT state || ' ' || coalesce(rating, 0) || ' ' ||"
        " (SELECT count(*) FROM ticket_event WHERE ticket = ?1) FROM request WHERE ticket = ?1",
        "s", ticket);
    (void)snprintf(out, 160, "%s: %s", name, query_next(query) ? query_text(query, 0) : "lost");
    query_end(query);
}

static void open_story(struct world *world, enum opening opening, char *ticket, char *other)
{
    struct test_kiosk *first = &world->kiosks[0];
    if (opening == NEW_SERIES) {
        fixture_publish_changed(world->hub.store, 2, nullptr, nullptr, extra);
        world_settle(world);
    }
    if (opening == WAITING) {
        link_book(first, small, 2, "hub", 2, other);
    }
    if (opening == FILED) {
        world_file(first, ticket);
    } else {
        link_book(first, opening == NEW_SERIES ? "extra.2026-11-25" : small, 1, "hub", 1, ticket);
    }
    world_settle(world);
}

static bool is_of_staff(const struct step *step)
{
    return step->kind == OP_TAKE || step->kind == OP_DONE;
}

static void take_step(struct world *world, const struct step *step, const char *ticket,
                      struct staff_step *kept)
{
    instant at = step->at != 0 ? step->at : world->clock.wall + MINUTE_S;
    world->clock.mono_ms += (at - world->clock.wall) * 1000;
    world->clock.wall = at;
    if (is_of_staff(step)) {
        struct apply_context context = {.arrived_at = at, .by_staff = true};
        (void)snprintf(kept->body, sizeof kept->body, "{\"ticket\":\"%s\"%s}", ticket, step->more);
        kept->op = (struct op){.kiosk = "hub",
                               .incarnation = 77,
                               .seq = at,
                               .wall = at,
                               .has_offset = true,
                               .body = kept->body};
        world->hub.env.random(world->hub.env.ctx, kept->op.id.bytes, sizeof kept->op.id.bytes);
        str_copy(kept->op.kind, sizeof kept->op.kind, op_kind_word(step->kind));
        CHECK_INT(store_apply(world->hub.store, &kept->op, nullptr, &context, &kept->verdict), OK);
    } else {
        struct test_kiosk *kiosk = &world->kiosks[step->kiosk];
        world_do(kiosk->store, &kiosk->env, step->kind, ticket, step->more, PROOF_GENUINE);
    }
    world_settle(world);
    CHECK_INT(world_int(world->hub.store, "SELECT count(*) FROM op WHERE code = 'refused'"), 0);
}

static void resend(struct world *world, const struct story *story, struct staff_step *kept,
                   int kiosk)
{
    CHECK(link_settle(&world->kiosks[kiosk], &world->hub));
    for (int i = 0; story->steps[i].more != nullptr; i++) {
        struct verdict verdict;
        struct apply_context context = {
            .arrived_at = world->clock.wall, .by_staff = true, .recorded = &kept[i].verdict};
        if (is_of_staff(&story->steps[i]) && story->steps[i].kiosk == kiosk) {
            CHECK_INT(store_apply(world->hub.store, &kept[i].op, nullptr, &context, &verdict), OK);
        }
    }
    world_hub_time(world);
}

/* Plays the story, restores the hub from a backup made before it, and lets the kiosks resend their
 * ops in this order. The caller must stop the world. */
static void play(struct world *world, const struct story *story, const int order[KIOSKS],
                 char ticket[TICKET_SIZE])
{
    struct staff_step kept[STEPS_MAX];
    char other[TICKET_SIZE] = "";
    world_start(world, KIOSKS);
    world_copy(world, "hub");
    open_story(world, story->opening, ticket, other);
    for (int i = 0; story->steps[i].more != nullptr; i++) {
        take_step(world, &story->steps[i], story->steps[i].is_of_other ? other : ticket, &kept[i]);
    }
    link_hub_stop(&world->hub);
    world->clock.wall += 2 * MINUTE_S;
    world->clock.mono_ms += 2 * MINUTE_S * 1000;
    world_put_back(world, "hub");
    link_hub_start(&world->hub, world->folder, &world->clock);
    if (story->rhythm != nullptr) {
        fixture_publish_changed(world->hub.store, 3, nullptr, story->rhythm, "");
    }
    for (int i = 0; i < KIOSKS; i++) {
        resend(world, story, kept, order[i]);
    }
    world_settle(world);
}

static const int orders[][KIOSKS] = {{0, 1, 2}, {0, 2, 1}, {1, 0, 2},
                                     {1, 2, 0}, {2, 0, 1}, {2, 1, 0}};

static void test_every_order(const struct story *story)
{
    for (size_t i = 0; i < sizeof orders / sizeof orders[0]; i++) {
        struct world world;
        char ticket[TICKET_SIZE], name[80], found[160], expected[160];
        play(&world, story, orders[i], ticket);
        (void)snprintf(name, sizeof name, "%s, order %zu", story->name, i);
        (void)snprintf(expected, sizeof expected, "%s: %s", name, story->expected);
        describe(&world, ticket, name, found);
        CHECK_STR(found, expected);
        CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM op WHERE waits <> 0"), 0);
        CHECK(story->opening != FILED || world_staff(&world, "excess", ticket) == 0);
        CHECK(world_agrees(&world, 0));
        world_stop(&world);
    }
}

/* Staff marked a request as done on the web, and a restore of the hub lost that op. They are told
 * of the visitor's reaction, the op `answer`, and mark the request as done again. A confirmation
 * then holds, but an old "not solved" does not undo the new work. */
static void test_step_lost_for_good(enum op_kind answer, const char *state)
{
    struct world world;
    char ticket[TICKET_SIZE];
    const struct story story = {.opening = FILED,
                                .steps = {{.kiosk = 0, .kind = OP_TAKE, .more = STAFF},
                                          {.kiosk = NO_KIOSK, .kind = OP_DONE, .more = STAFF},
                                          {.kiosk = 1, .kind = answer, .more = ""}}};
    play(&world, &story, orders[0], ticket);
    CHECK_STR(world_state(world.hub.store, ticket), "taken");
    CHECK_INT(world_staff(&world, "excess", ticket), 1);
    CHECK(world_holds(&world));
    world.clock.wall += MINUTE_S;
    world_do(world.hub.store, &world.hub.env, OP_DONE, ticket, STAFF, PROOF_NONE);
    CHECK_STR(world_state(world.hub.store, ticket), state);
    world_stop(&world);
}

/* A request is worked on twice. The steps of the first round may have no effect, but the final
 * state must be that of the last step. */
static void test_worked_on_twice(bool is_done_again)
{
    const struct story story = {
        .opening = FILED,
        .steps = {{.kiosk = 0, .kind = OP_TAKE, .more = STAFF},
                  {.kiosk = 0, .kind = OP_DONE, .more = STAFF},
                  {.kiosk = 1, .kind = OP_REOPEN, .more = ""},
                  {.kiosk = 2, .kind = OP_TAKE, .more = STAFF},
                  {.kiosk = 1, .kind = OP_DONE, .more = is_done_again ? STAFF : nullptr}}};
    for (size_t i = 0; i < sizeof orders / sizeof orders[0]; i++) {
        struct world world;
        char ticket[TICKET_SIZE];
        play(&world, &story, orders[i], ticket);
        CHECK_STR(world_state(world.hub.store, ticket), is_done_again ? "done" : "taken");
        CHECK(world_holds(&world));
        world_stop(&world);
    }
}

constexpr int NEW_DATE_IS_GONE = 2;

/* A visitor's booking was moved to a session date that a restore of the hub has lost. When staff
 * enter that date again, the visitor has the places that were promised. */
static void test_date_comes_back(void)
{
    struct world world;
    char ticket[TICKET_SIZE], found[160];
    play(&world, &stories[NEW_DATE_IS_GONE], orders[0], ticket);
    CHECK_INT(heard_find_news(world.hub.store, ticket) != 0, 1);
    fixture_publish_changed(world.hub.store, 4, nullptr, nullptr, "");
    world_hub_time(&world);
    describe(&world, ticket, "back", found);
    CHECK_STR(found, "back: booked small.2026-11-26 2");
    world_stop(&world);
}

/* An earlier release ignored a rebooking whose new date a restore had lost. Rebuilding the tables
 * from the op log must not alter that booking now. */
static void test_change_dropped_by_earlier_release(void)
{
    struct world world;
    char ticket[TICKET_SIZE], found[160], difference[200];
    bool is_same = true;
    play(&world, &stories[NEW_DATE_IS_GONE], orders[0], ticket);
    db_run(store_db(world.hub.store),
           "UPDATE op SET data = json_remove(data, '$.until') WHERE kind = 'rebook'", "");
    CHECK_INT(store_rebuild(world.hub.store, &is_same, difference, sizeof difference), OK);
    describe(&world, ticket, "rebuilt", found);
    CHECK_STR(found, "rebuilt: booked small.2026-11-25 1");
    world_stop(&world);
}

int main(void)
{
    for (size_t i = 0; i < sizeof stories / sizeof stories[0]; i++) {
        test_every_order(&stories[i]);
    }
    test_step_lost_for_good(OP_CONFIRM, "confirmed");
    test_step_lost_for_good(OP_REOPEN, "done");
    test_worked_on_twice(false);
    test_worked_on_twice(true);
    test_date_comes_back();
    ON_SQLITE(test_change_dropped_by_earlier_release());
    return check_done();
}
