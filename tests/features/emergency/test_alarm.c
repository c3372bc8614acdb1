/* Alarms and the response between terminals, a neighbour and the hub: who hears what, and when. */
#include <stdio.h>
#include <stdlib.h>

#include "base/str.h"
#include "core/pages/ledger.h"
#include "core/store/internal.h"
#include "features/emergency/alarm.h"
#include "features/emergency/alarm_names.h"
#include "features/emergency/open_alarms.h"
#include "features/emergency/response.h"
#include "service/staff_api/news.h"
#include "support/check.h"
#include "support/hire.h"

static const char content[] =
    "[\"emergency\",\"e\",{\"id\":\"e\",\"station\":\"demo\",\"neighbours\":[\"next\"],"
    "\"responses\":[{\"id\":\"storm\"}]}]";
static const char whistle[] = "{\"by\":\"wang\",\"station\":\"demo\",\"kind\":\"water\","
                              "\"minutes\":30,\"what_zh\":\"w\",\"where_zh\":\"p\"}";

struct done {
    struct verdict verdict;
    char id[ALARM_ID_SIZE];
};

/* clerk NULL: a visitor. */
static struct done make(struct test_kiosk *kiosk, const struct clerk *clerk, enum op_kind kind,
                        const char *body)
{
    struct op_maker maker = maker_of(kiosk);
    struct intent *intent = xalloc(sizeof *intent);
    struct intent_answer answer;
    struct done done;
    intent->kind = kind;
    intent->is_whole = true;
    intent->is_signed = clerk != NULL;
    str_copy(intent->whole.body, sizeof intent->whole.body, body);
    if (clerk != NULL) {
        intent->signer = clerk->keys;
        str_copy(intent->whole.by, sizeof intent->whole.by, clerk->member.id);
    }
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    free(intent);
    done.verdict = answer.verdict;
    hex_encode(answer.op.bytes, sizeof answer.op.bytes, done.id);
    return done;
}

static enum reason move(struct test_kiosk *kiosk, const struct clerk *clerk, enum op_kind kind,
                        const char *id, const char *result)
{
    char body[200];
    snprintf(body, sizeof body, "{\"op\":\"%s\",\"by\":\"%s\",\"result\":\"%s\"}", id,
             clerk != NULL ? clerk->member.id : "nobody", result);
    return make(kiosk, clerk, kind, body).verdict.reason;
}

static struct alarm known(struct store *store, const char *id)
{
    struct alarm alarm;
    (void)alarm_find(store, id, &alarm);
    return alarm;
}

static size_t ringing(struct store *store, const char *station)
{
    struct alarm open[4];
    return open_alarms_copy(store, station, open, 4);
}

static void start_elsewhere(struct world *world, const char *station, struct test_kiosk *out)
{
    char token[96];
    link_token_of(&world->hub, station, token);
    link_kiosk_start(out, world->folder, station, &world->clock, token);
    CHECK(link_settle(out, &world->hub));
}

/* Open staff pages are told of the hub's last op only where its alarm is shown. */
static void check_news_reach(struct store *hub)
{
    int64_t before = news_last(hub) - 1;
    CHECK(news_since(hub, "demo", before) && news_since(hub, "next", before));
    CHECK(news_since(hub, "", before));
    CHECK(!news_since(hub, "far", before));
}

static void test_neighbours_hear_and_help(void)
{
    struct world world;
    struct clerk wang, zhao;
    struct test_kiosk next = {0}, far = {0};
    world_start_with(&world, 2, content);
    hire(&world, "wang", MEMBER_GREETER, "demo", &wang);
    hire(&world, "zhao", MEMBER_OFFICER, "next", &zhao);
    start_elsewhere(&world, "next", &next);
    start_elsewhere(&world, "far", &far);
    struct done done = make(&world.kiosks[0], &wang, OP_WHISTLE, whistle);
    struct alarm own = known(world.kiosks[0].store, done.id);
    CHECK_INT(own.due_at, TEST_NOW + 30 * MINUTE_S);
    CHECK(!alarm_is_told(world.kiosks[0].store, &own));

    world_settle(&world);
    CHECK(link_settle(&next, &world.hub) && link_settle(&far, &world.hub));
    CHECK(alarm_is_told(world.kiosks[0].store, &own));
    CHECK_INT(ringing(world.kiosks[1].store, "demo"), 1);
    CHECK_STR(known(next.store, done.id).where[LANG_ZH], "p");
    struct arena arena = {0};
    CHECK_STR(alarm_names_find_origin(next.store, &(struct catalogue){0}, &own, &arena).name.zh,
              "S");
    arena_fini(&arena);
    CHECK_INT(ringing(far.store, "far"), 0);
    CHECK_INT(ringing(world.hub.store, "far"), 0);
    check_news_reach(world.hub.store);

    /* Two go at once, neither knowing of the other: the earlier one has it everywhere. */
    world.clock.wall += 10;
    CHECK_INT(move(&next, &zhao, OP_ALARM_TAKE, done.id, ""), REASON_NONE);
    world.clock.wall += 10;
    CHECK_INT(move(&world.kiosks[1], &wang, OP_ALARM_TAKE, done.id, ""), REASON_NONE);
    world_settle(&world);
    check_news_reach(world.hub.store);
    CHECK(link_settle(&next, &world.hub));
    world_settle(&world);
    CHECK_STR(known(world.hub.store, done.id).taken_by, "zhao");
    CHECK_STR(known(world.kiosks[1].store, done.id).taken_by, "zhao");
    /* Neither station's kiosks hold the other's accounts, but both learn the names. */
    char name[MEMBER_NAME_SIZE];
    CHECK(alarm_names_find(world.kiosks[1].store, "zhao", name));
    CHECK_STR(name, zhao.member.name);
    CHECK(alarm_names_find(next.store, "wang", name));
    CHECK(!alarm_names_find(far.store, "wang", name));
    CHECK_INT(move(&world.kiosks[0], &wang, OP_ALARM_TAKE, done.id, ""), REASON_TAKEN);
    CHECK_INT(move(&world.kiosks[0], &wang, OP_ALARM_CLOSE, done.id, "what"), REASON_BAD_BODY);
    CHECK_INT(move(&world.kiosks[0], NULL, OP_SOS_OFF, done.id, ""), REASON_NO_RIGHT);
    CHECK_INT(move(&world.kiosks[0], &wang, OP_ALARM_CLOSE, done.id, ALARM_FALSE), REASON_NONE);
    world_settle(&world);
    CHECK(link_settle(&next, &world.hub));
    CHECK_STR(known(next.store, done.id).result, ALARM_FALSE);
    CHECK_INT(ringing(next.store, "next"), 0);
    CHECK_INT(
        world_int(world.hub.store,
                  "SELECT count(*) FROM report_alarm WHERE result = 'false' AND arrived_at IS NULL"
                  " AND taken_at = '2026-11-24T09:00:10+08:00'"),
        1);
    link_kiosk_stop(&next);
    link_kiosk_stop(&far);
    world_stop(&world);
}

/* Behind more than a request holds, it rings elsewhere after the first one. */
static void test_it_goes_first(void)
{
    struct world world;
    char ticket[TICKET_SIZE];
    world_start_with(&world, 2, content);
    for (int i = 0; i < 250; i++) {
        world_file(&world.kiosks[0], ticket);
    }
    struct done done = make(&world.kiosks[0], NULL, OP_SOS, "{}");
    CHECK_INT(done.verdict.code, VERDICT_ACCEPTED);
    world_restart_kiosk(&world, 0);
    for (int i = 0; i < 9 && world_int(world.hub.store, "SELECT count(*) FROM request") == 0; i++) {
        link_exchange(&world.kiosks[0], &world.hub, false);
    }
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM op WHERE kind = 'sos'"), 0);
    CHECK(link_settle(&world.kiosks[1], &world.hub));
    CHECK_STR(known(world.kiosks[1].store, done.id).kiosk, "demo-1");
    CHECK_INT(move(&world.kiosks[1], NULL, OP_SOS_OFF, done.id, ""), REASON_NO_RIGHT);
    world_settle(&world);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM alarm"), 1);
    CHECK_INT(move(&world.kiosks[0], NULL, OP_SOS_OFF, done.id, ""), REASON_NONE);
    world_settle(&world);
    CHECK_INT(ringing(world.kiosks[1].store, "demo"), 0);
    world_stop(&world);
}

static enum reason say(struct test_kiosk *kiosk, const struct clerk *clerk, enum op_kind kind,
                       const char *ref, const char *word)
{
    char body[200];
    snprintf(body, sizeof body,
             "{\"by\":\"%s\",\"station\":\"demo\",\"ref\":\"%s\",\"word\":\"%s\"}",
             clerk->member.id, ref, word);
    return make(kiosk, clerk, kind, body).verdict.reason;
}

static bool is_on(struct store *store)
{
    return response_find_on(store, store_catalogue(store), "demo") != NULL;
}

static void test_the_latest_word_counts(void)
{
    struct world world;
    struct clerk wang, li;
    world_start_with(&world, 2, content);
    hire(&world, "wang", MEMBER_GREETER, "demo", &wang);
    hire(&world, "li", MEMBER_OFFICER, "demo", &li);
    CHECK_INT(say(&world.kiosks[0], &wang, OP_RESPOND, "", "storm"), REASON_NO_RIGHT);
    CHECK_INT(say(&world.kiosks[0], &wang, OP_REACH, "ab", "moved"), REASON_NO_RIGHT);
    CHECK_INT(say(&world.kiosks[0], &li, OP_REACH, "a/b", "moved"), REASON_BAD_BODY);
    CHECK_INT(say(&world.kiosks[0], &wang, OP_INSPECT, "pump", "fine"), REASON_BAD_BODY);
    CHECK_INT(say(&world.kiosks[0], &li, OP_RESPOND, "", "storm"), REASON_NONE);
    CHECK(is_on(world.kiosks[0].store) && !is_on(world.kiosks[1].store));
    world_settle(&world);
    CHECK(is_on(world.kiosks[1].store));

    world.clock.wall += 60;
    CHECK_INT(say(&world.kiosks[1], &li, OP_REACH, "ab", "unreached"), REASON_NONE);
    world.clock.wall += 60;
    CHECK_INT(say(&world.kiosks[0], &li, OP_REACH, "ab", "moved"), REASON_NONE);
    CHECK_INT(say(&world.kiosks[0], &li, OP_RESPOND, "", ""), REASON_NONE);
    world_settle(&world);
    CHECK_STR(response_read(world.kiosks[1].store, "demo", OP_REACH, "ab").word, "moved");
    CHECK_STR(response_read(world.hub.store, "demo", OP_REACH, "ab").word, "moved");
    CHECK(!is_on(world.kiosks[1].store));
    world_stop(&world);
}

/* Terminals whose clocks leapt are believed in all but the time. */
static void test_wrong_clocks(void)
{
    static const instant leaps[] = {400 * DAY_S, -3 * DAY_S, DAY_S - TEST_NOW};
    for (size_t i = 0; i < sizeof leaps / sizeof leaps[0]; i++) {
        struct world world;
        struct clerk li;
        world_start_with(&world, 2, content);
        hire(&world, "li", MEMBER_OFFICER, "demo", &li);
        CHECK_INT(say(&world.kiosks[1], &li, OP_RESPOND, "", ""), REASON_NONE);
        world_settle(&world);
        world.clock.wall += leaps[i];
        (void)say(&world.kiosks[0], &li, OP_RESPOND, "", "storm");
        struct done sos = make(&world.kiosks[0], NULL, OP_SOS, "{}");
        CHECK(is_on(world.kiosks[0].store));
        world.clock.wall = TEST_NOW + 60;
        world_settle(&world);
        CHECK(is_on(world.kiosks[1].store));
        CHECK(i == 1 || known(world.kiosks[1].store, sos.id).raised_at == TEST_NOW + 60);
        world.clock.wall += 60;
        CHECK_INT(say(&world.kiosks[1], &li, OP_RESPOND, "", ""), REASON_NONE);
        world_settle(&world);
        CHECK(!is_on(world.hub.store) && !is_on(world.kiosks[0].store));
        world_stop(&world);
    }
}

/* Ended where the clock stands at 1970, it is not taken for one of long ago. */
static void test_ended_without_clock(void)
{
    struct world world;
    struct clerk li;
    world_start_with(&world, 2, content);
    hire(&world, "li", MEMBER_OFFICER, "demo", &li);
    struct done sos = make(&world.kiosks[1], NULL, OP_SOS, "{}");
    world_settle(&world);
    world.clock.wall = DAY_S;
    CHECK_INT(move(&world.kiosks[0], &li, OP_ALARM_CLOSE, sos.id, ALARM_SETTLED), REASON_NONE);
    world.clock.wall = TEST_NOW + 60;
    world_settle(&world);
    CHECK_INT(known(world.kiosks[0].store, sos.id).closed_at, TEST_NOW + 60);
    world_stop(&world);
}

/* A visit goes on with the content that it began with, and screens ask what rings meanwhile. */
static void test_asking_leaves_the_content(void)
{
    struct world world;
    world_start_with(&world, 1, content);
    struct store *store = world.kiosks[0].store;
    (void)make(&world.kiosks[0], NULL, OP_SOS, "{}");
    int64_t revision = store_catalogue(store)->revision;
    db_run(store->db,
           "UPDATE setting SET value = CAST(value AS INTEGER) + 1 WHERE key = 'revision'", "");
    CHECK_INT(ringing(store, "demo"), 1);
    CHECK_INT(store_catalogue_locked(store)->revision, revision);
    CHECK_INT(store_catalogue(store)->revision, revision + 1);
    world_stop(&world);
}

static enum reason take_by_link(struct world *world, const char *id, const char *member)
{
    char body[200];
    struct op_id op;
    struct verdict verdict = {.reason = REASON_BAD_BODY};
    struct apply_context context = {.arrived_at = world->clock.wall, .by_staff = true};
    snprintf(body, sizeof body, "{\"op\":\"%s\",\"member\":\"%s\"}", id, member);
    CHECK_INT(
        store_submit(world->hub.store, OP_ALARM_TAKE_BY_LINK, body, NULL, &context, &op, &verdict),
        OK);
    return verdict.reason;
}

static enum reason confirm(struct test_kiosk *kiosk, const struct clerk *clerk, const char *id,
                           const char *to)
{
    char body[200];
    snprintf(body, sizeof body, "{\"op\":\"%s\",\"by\":\"%s\",\"to\":\"%s\",\"link_at\":%lld}", id,
             clerk->member.id, to, (long long)known(kiosk->store, id).link_at);
    return make(kiosk, clerk, OP_ALARM_TAKE, body).verdict.reason;
}

static void pass_time(struct world *world, instant seconds)
{
    world->clock.wall += seconds;
    world_hub_time(world);
}

static void check_everywhere(struct world *world, const char *id, const char *by, bool is_by_link)
{
    world_settle(world);
    for (int i = -1; i < world->kiosks_len; i++) {
        struct alarm alarm = known(i < 0 ? world->hub.store : world->kiosks[i].store, id);
        CHECK_STR(alarm.taken_by, by);
        CHECK_INT(alarm.taken_at != 0, by[0] != '\0');
        CHECK_INT(alarm.is_by_link, is_by_link);
    }
}

static void test_a_taking_by_link_lapses_unless_confirmed(void)
{
    struct world world;
    struct clerk wang, zhao, other;
    world_start_with(&world, 2, content);
    hire(&world, "wang", MEMBER_GREETER, "demo", &wang);
    hire(&world, "zhao", MEMBER_OFFICER, "next", &zhao);
    hire(&world, "far", MEMBER_HEAD, "far", &other);
    hire(&world, "gone", MEMBER_HEAD, "demo", &other);
    hire_end(&world, "gone");
    struct done sos = make(&world.kiosks[0], NULL, OP_SOS, "{}");
    world_settle(&world);
    CHECK_INT(take_by_link(&world, sos.id, "far"), REASON_NO_RIGHT);
    CHECK_INT(take_by_link(&world, sos.id, "gone"), REASON_NO_RIGHT);
    CHECK_INT(take_by_link(&world, sos.id, "wang"), REASON_NONE);
    CHECK_INT(take_by_link(&world, sos.id, "zhao"), REASON_TAKEN);
    /* Older kiosks read only taken_at, and could not take it back. */
    CHECK_INT(
        world_int(world.hub.store, "SELECT max(body ->> 'taken_at') FROM feed WHERE tbl = 'alarm'"),
        0);
    pass_time(&world, ALARM_CONFIRM_MINUTES * MINUTE_S - 1);
    check_everywhere(&world, sos.id, "wang", true);
    world_restart_hub(&world);
    pass_time(&world, 1);
    check_everywhere(&world, sos.id, "", false);

    CHECK_INT(take_by_link(&world, sos.id, "zhao"), REASON_NONE);
    check_everywhere(&world, sos.id, "zhao", true);
    CHECK_INT(confirm(&world.kiosks[1], &wang, sos.id, "far"), REASON_NOT_ALLOWED_NOW);
    world.clock.wall += MINUTE_S;
    /* The confirmation is made offline, and reaches the hub only after the lapse. */
    CHECK_INT(confirm(&world.kiosks[1], &wang, sos.id, "zhao"), REASON_NONE);
    pass_time(&world, ALARM_CONFIRM_MINUTES * MINUTE_S);
    CHECK_INT(known(world.hub.store, sos.id).taken_at, 0);
    check_everywhere(&world, sos.id, "zhao", false);
    CHECK_STR(known(world.kiosks[0].store, sos.id).confirmed_by, "wang");
    CHECK_INT(known(world.hub.store, sos.id).taken_at, known(world.hub.store, sos.id).link_at);
    world_stop(&world);
}

static void test_nothing_lapses_after_a_member_acted(void)
{
    struct world world;
    struct clerk wang, li;
    world_start_with(&world, 1, content);
    hire(&world, "wang", MEMBER_GREETER, "demo", &wang);
    hire(&world, "li", MEMBER_OFFICER, "demo", &li);
    struct done taken = make(&world.kiosks[0], NULL, OP_SOS, "{}");
    struct done closed = make(&world.kiosks[0], &wang, OP_WHISTLE, whistle);
    world_settle(&world);
    CHECK_INT(take_by_link(&world, taken.id, "wang"), REASON_NONE);
    CHECK_INT(take_by_link(&world, closed.id, "wang"), REASON_NONE);
    world_settle(&world);
    CHECK_INT(move(&world.kiosks[0], &li, OP_ALARM_TAKE, taken.id, ""), REASON_NONE);
    CHECK_INT(move(&world.kiosks[0], &li, OP_ALARM_CLOSE, closed.id, ALARM_SETTLED), REASON_NONE);
    world_settle(&world);
    CHECK_INT(take_by_link(&world, closed.id, "li"), REASON_NOT_ALLOWED_NOW);
    pass_time(&world, (ALARM_CONFIRM_MINUTES + 1) * MINUTE_S); /* Her arrival is not missed yet. */
    check_everywhere(&world, taken.id, "li", false);
    check_everywhere(&world, closed.id, "wang", true);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM op WHERE kind = 'alarm_link_lapse'"),
              0);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM due WHERE kind = 'alarm_link'"), 0);
    world_stop(&world);
}

/* The restored hub would never let that taking lapse, so the kiosks must forget it too. */
static void test_a_restore_loses_a_taking_by_link_everywhere(void)
{
    struct world world;
    struct clerk wang;
    world_start_with(&world, 2, content);
    hire(&world, "wang", MEMBER_GREETER, "demo", &wang);
    world_copy(&world, "hub");
    struct done sos = make(&world.kiosks[0], NULL, OP_SOS, "{}");
    world_settle(&world);
    CHECK_INT(take_by_link(&world, sos.id, "wang"), REASON_NONE);
    check_everywhere(&world, sos.id, "wang", true);
    link_hub_stop(&world.hub);
    world_put_back(&world, "hub");
    link_hub_start(&world.hub, world.folder, &world.clock);
    world_settle(&world);
    check_everywhere(&world, sos.id, "", false);
    CHECK_INT(ringing(world.kiosks[1].store, "demo"), 1);
    world_stop(&world);
}

/* The restored hub will ring again for that taking, so the kiosk must not say that she is there. */
static void test_a_kiosk_keeps_its_taking_and_forgets_a_lost_arrival(void)
{
    struct world world;
    struct clerk wang;
    world_start_with(&world, 2, content);
    hire(&world, "wang", MEMBER_GREETER, "demo", &wang);
    world_copy(&world, "hub");
    struct done sos = make(&world.kiosks[0], NULL, OP_SOS, "{}");
    CHECK_INT(move(&world.kiosks[0], &wang, OP_ALARM_TAKE, sos.id, ""), REASON_NONE);
    world_settle(&world);
    CHECK_INT(move(&world.kiosks[1], &wang, OP_ALARM_ARRIVE, sos.id, ""), REASON_NONE);
    world_settle(&world);
    CHECK(known(world.kiosks[0].store, sos.id).arrived_at != 0);
    link_hub_stop(&world.hub);
    world_put_back(&world, "hub");
    link_hub_start(&world.hub, world.folder, &world.clock);
    CHECK(link_settle(&world.kiosks[0], &world.hub));
    CHECK_STR(known(world.kiosks[0].store, sos.id).taken_by, "wang");
    CHECK_INT(known(world.kiosks[0].store, sos.id).arrived_at, 0);
    world_settle(&world);
    CHECK(known(world.kiosks[0].store, sos.id).arrived_at != 0);
    world_stop(&world);
}

/* The backup lacks the "done" that the reopening followed. Exactly one alarm rings everywhere. */
static void test_a_reopened_danger_after_a_restore(bool was_closed)
{
    struct world world = {0};
    struct clerk wang = {0};
    struct alarm first = {0};
    char ticket[TICKET_SIZE];
    world_start_with(
        &world, 2,
        "[\"request\",\"gas\",{\"id\":\"gas\",\"name\":\"G\",\"urgencies\":[{\"id\":\"urgent\","
        "\"name\":\"U\",\"danger_to_life\":true,\"within\":{\"unit\":\"hours\",\"n\":1}}]}]");
    struct test_kiosk *kiosk = &world.kiosks[0];
    hire(&world, "wang", MEMBER_HEAD, "demo", &wang);
    (void)link_file(kiosk, "gas", 1, ticket);
    world_settle(&world);
    CHECK_INT(open_alarms_copy(kiosk->store, "demo", &first, 1), 1);
    if (was_closed) {
        CHECK_INT(move(kiosk, &wang, OP_ALARM_CLOSE, first.id, ALARM_SETTLED), REASON_NONE);
        world_settle(&world);
    }
    world_copy(&world, "hub");
    const char *by = ",\"by\":\"wang\",\"note\":\"N\"";
    (void)world_do(world.hub.store, &world.hub.env, OP_TAKE, ticket, by, PROOF_NONE);
    (void)world_do(world.hub.store, &world.hub.env, OP_DONE, ticket, by, PROOF_NONE);
    world.clock.wall += MINUTE_S;
    world_settle(&world);
    CHECK_INT(ringing(kiosk->store, "demo"), 0);
    (void)world_do(kiosk->store, &kiosk->env, OP_REOPEN, ticket, "", PROOF_NONE);
    world_settle(&world);
    CHECK_INT(ringing(world.hub.store, "demo"), 1);
    link_hub_stop(&world.hub);
    world_put_back(&world, "hub");
    link_hub_start(&world.hub, world.folder, &world.clock);
    world_settle(&world);
    CHECK_INT(world_staff(&world, "excess", ticket), 1);
    CHECK_INT(ringing(world.hub.store, "demo"), 1);
    CHECK_INT(ringing(kiosk->store, "demo"), 1);
    CHECK_INT(ringing(world.kiosks[1].store, "demo"), 1);
    world_stop(&world);
}

static void test_an_alarm_that_kiosk_and_hub_both_lost_stops_ringing(void)
{
    struct world world;
    world_start_with(&world, 1, content);
    world_copy(&world, "hub");
    world_copy(&world, "k0");
    (void)make(&world.kiosks[0], NULL, OP_SOS, "{}");
    world_settle(&world);
    link_kiosk_stop(&world.kiosks[0]);
    world_put_back(&world, "k0");
    link_kiosk_start(&world.kiosks[0], world.folder, "k0.db", &world.clock, NULL);
    world_settle(&world);
    CHECK_INT(ringing(world.kiosks[0].store, "demo"), 1);
    link_hub_stop(&world.hub);
    world_put_back(&world, "hub");
    link_hub_start(&world.hub, world.folder, &world.clock);
    world_settle(&world);
    CHECK_INT(ringing(world.hub.store, "demo"), 0);
    CHECK_INT(ringing(world.kiosks[0].store, "demo"), 0);
    world_stop(&world);
}

static void check_row(struct world *world, const struct clerk *clerk, const char *id,
                      bool is_urgent, bool is_chosen)
{
    static const struct ledger_place place = {.path = "alarm"};
    struct arena arena = {0};
    struct ledger_asker asker = {world->kiosks[0].store, NULL, &clerk->member, world->clock.wall,
                                 LANG_EN};
    struct outline page = ledger_make(&asker, &place, &arena).outline;
    int rows = 0;
    for (const struct outline_part *row = page.parts; row < page.parts + page.n; row++) {
        if (row->id != NULL && str_equal(row->id, id)) {
            rows++;
            CHECK_INT(str_equal(row->tag, "Urgent"), is_urgent);
            CHECK_INT(row->tone, is_urgent ? OUTLINE_WRONG : OUTLINE_INFO);
            CHECK_INT(row->state, is_chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN);
            CHECK_INT(row->mark, OUTLINE_UNMARKED);
        }
    }
    CHECK_INT(rows, 1);
    arena_fini(&arena);
}

static void test_the_list_marks_open_alarms(void)
{
    struct world world;
    struct clerk wang;
    world_start_with(&world, 1, content);
    hire(&world, "wang", MEMBER_GREETER, "demo", &wang);
    struct done done = make(&world.kiosks[0], &wang, OP_WHISTLE, whistle);
    check_row(&world, &wang, "alarm.1", true, true);
    CHECK_INT(move(&world.kiosks[0], &wang, OP_ALARM_TAKE, done.id, ""), REASON_NONE);
    check_row(&world, &wang, "alarm.1", true, false);
    CHECK_INT(move(&world.kiosks[0], &wang, OP_ALARM_CLOSE, done.id, ALARM_FALSE), REASON_NONE);
    check_row(&world, &wang, "past.1", false, false);
    world_stop(&world);
}

int main(void)
{
    test_an_alarm_that_kiosk_and_hub_both_lost_stops_ringing();
    test_neighbours_hear_and_help();
    test_a_reopened_danger_after_a_restore(false);
    test_a_reopened_danger_after_a_restore(true);
    test_it_goes_first();
    test_a_taking_by_link_lapses_unless_confirmed();
    test_nothing_lapses_after_a_member_acted();
    test_a_restore_loses_a_taking_by_link_everywhere();
    test_a_kiosk_keeps_its_taking_and_forgets_a_lost_arrival();
    test_the_latest_word_counts();
    test_wrong_clocks();
    test_ended_without_clock();
    test_asking_leaves_the_content();
    test_the_list_marks_open_alarms();
    return check_done();
}
