/* Tests that the C definitions of a request's states and due times (request.h) agree with the SQL
 * ones (request_sql.h), and that all code that reads requests uses them. */
#include <stdio.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request.h"
#include "core/domain/request_sql.h"
#include "core/store/body.h"
#include "core/store/records/gauges.h"
#include "core/store/records/query.h"
#include "features/requests/matter.h"
#include "lib/db/db.h"
#include "service/staff_api/officer_day.h"
#include "service/staff_api/requests/request_list.h"
#include "support/check.h"
#include "support/hire.h"

#define FORM(id, hours, more)                                                                      \
    "[\"request\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"name\":\"V\"," more         \
    "\"urgencies\":[{\"id\":\"urgent\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":" hours \
    "}}]}]"
#define CONCERN FORM("voice", "168", "\"in_public\":{\"answer_hours\":1},")
#define PLAIN FORM("plain", "48", "")

#define OF_STATE(db, term, state)                                                                  \
    db_int(db, 0, "SELECT 1 FROM (SELECT CAST(?1 AS TEXT) AS state) AS r WHERE " term, "s",        \
           request_state_word(state))
#define HOLDS(store, term, ticket)                                                                 \
    db_int(store_db(store), 0, "SELECT 1 FROM request r WHERE r.ticket = ?1 AND " term, "s", ticket)

static void test_every_state(struct world *world)
{
    struct db *db = store_db(world->hub.store);
    for (enum request_state state = 0; state < REQUEST_STATE_COUNT; state++) {
        CHECK_INT(OF_STATE(db, REQUEST_HAS_OPEN_STATE, state), request_is_open(state));
        CHECK_INT(OF_STATE(db, REQUEST_IS_COMPLETED, state), request_is_completed(state));
        CHECK_INT(OF_STATE(db, REQUEST_IS_GIVEN_UP, state), request_is_given_up(state));
        CHECK_INT(OF_STATE(db, REQUEST_IS_CURRENT, state), request_is_current(state));
        CHECK_INT(OF_STATE(db, REQUEST_IS_UNTAKEN, state), request_is_untaken(state));
        CHECK_INT(OF_STATE(db, REQUEST_IS_IN_HAND, state), request_is_in_hand(state));
        CHECK_INT(request_is_open(state) + request_is_completed(state) + request_is_given_up(state),
                  1);
    }
    for (instant due_at = 0; due_at < 4; due_at++) {
        for (instant at = 0; at < 5; at++) {
            CHECK_INT(
                db_int(db, 0, "SELECT 1 WHERE " REQUEST_IS_LATE("?1", "?2"), "ii", due_at, at),
                request_is_late(due_at, at));
        }
    }
}

/* Checks a request's row. `with` is who has the request, or NULL if it is closed. */
static void check_row(struct store *store, const char *ticket, const char *with)
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF json = {};
    struct ticket_view view = {};
    char kiosk[KIOSK_ID_SIZE];
    CHECK(query_ticket_json(store, ticket, &json, kiosk));
    CHECK_INT(ticket_view_parse(json.data, &arena, &view), OK);
    enum request_state state = request_state_of(view.state);
    struct db *db = store_db(store);
    CHECK_INT(request_is_open(state), with != nullptr);
    CHECK_INT(HOLDS(store, REQUEST_IS_OPEN, ticket), with != nullptr);
    CHECK_INT(db_int(db, 0, "SELECT 1 FROM request r WHERE ticket = ?1 AND " REQUEST_IS_WITH("?2"),
                     "ss", ticket, with != nullptr ? with : "li"),
              with != nullptr);
    CHECK(!HOLDS(store, REQUEST_IS_WITH("'stranger'"), ticket));
    for (instant now = view.due_at; now <= view.due_at + 1; now++) {
        CHECK_INT(db_int(db, 0,
                         "SELECT 1 FROM request r WHERE ticket = ?1"
                         " AND " REQUEST_IS_OVERDUE(REQUEST_NEXT_DUE, "?2"),
                         "si", ticket, now),
                  request_is_overdue(state, view.due_at, now));
    }
    struct request_limit limit = {.began_at = view.created_at};
    for (size_t i = 0; i < view.events_len; i++) {
        request_limit_follow(&limit, view.events[i].kind, view.events[i].at);
    }
    CHECK_INT(
        db_int(db, 0, "SELECT " REQUEST_BEGAN_AT " FROM request r WHERE ticket = ?1", "s", ticket),
        limit.began_at);
    CHECK_INT(HOLDS(store, REQUEST_IS_OPEN_AT("r.closed_at"), ticket), with != nullptr);
    CHECK(HOLDS(store, REQUEST_IS_OPEN_AT("r.closed_at - 1"), ticket));
}

static void move(struct world *world, const char *ticket, enum op_kind kind, const char *more,
                 const char *with)
{
    char body[200];
    world->clock.wall += MINUTE_S;
    snprintf(body, sizeof body, ",\"by\":\"li\",\"note\":\"n\"%s", more);
    CHECK_INT(world_do(world->hub.store, &world->hub.env, kind, ticket, body, PROOF_GENUINE).code,
              VERDICT_ACCEPTED);
    world_settle(world);
    check_row(world->hub.store, ticket, with);
    check_row(world->kiosks[0].store, ticket, with);
}

static void test_every_move(struct world *world)
{
    char ticket[TICKET_SIZE], later[100];
    long long tomorrow = world->clock.wall + DAY_S;
    snprintf(later, sizeof later, ",\"number\":%lld,\"until\":%lld,\"word\":\"w\"", tomorrow,
             tomorrow + 1);
    file(world, ticket);
    check_row(world->hub.store, ticket, "");
    move(world, ticket, OP_TAKE, "", "li");
    move(world, ticket, OP_TRANSFER, ",\"to\":\"gas-company\"", "gas-company");
    move(world, ticket, OP_TAKE, "", "li");
    move(world, ticket, OP_AGREE, later, "li");
    move(world, ticket, OP_WORK, "", "li");
    move(world, ticket, OP_DELAY, later, "li");
    move(world, ticket, OP_REFUSE, "", nullptr);
    move(world, ticket, OP_REOPEN, "", "li");
    move(world, ticket, OP_TAKE, "", "li");
    move(world, ticket, OP_DONE, "", nullptr);
    move(world, ticket, OP_REDO, "", "li");
    move(world, ticket, OP_TAKE, "", "li");
    move(world, ticket, OP_DONE, "", nullptr);
    move(world, ticket, OP_CONFIRM, "", nullptr);
    file(world, ticket);
    move(world, ticket, OP_WITHDRAW, "", nullptr);
}

/* Checks that the staff web page's list, the API, the kiosk's staff screen and the metrics agree on
 * the request's due time and on how many requests are overdue. */
static void check_readers(struct request_reader *reader, const char *ticket, instant due_at,
                          int64_t overdue)
{
    struct request_summary summary = {};
    struct gauges gauges = {};
    SCOPED_BUF text = {};
    CHECK(request_summary_read(reader, ticket, &summary));
    CHECK_INT(summary.due_at, due_at);
    CHECK(matter_put(reader->store, reader->member, ticket, &text));
    json_auto_t *matter = json_loads(text.data, 0, nullptr);
    CHECK_INT(row_int(matter, "due_at"), due_at);
    CHECK_INT((int64_t)request_list_find_overdue(reader, &(struct request_filter){}).n, overdue);
    CHECK_INT(gauges_read(reader->store, reader->now, &gauges), OK);
    CHECK_INT(gauges.overdue_requests, overdue);
}

static void test_a_concern(struct world *world)
{
    char concern[TICKET_SIZE], other[TICKET_SIZE];
    SCOPED_ARENA arena = {};
    struct member li = {.id = "li", .station = "demo", .role = MEMBER_HEAD, .grids = "g1"};
    instant answer_by = world->clock.wall + HOUR_S, settle_by = world->clock.wall + 7 * DAY_S;
    struct request_reader reader = {
        .store = world->hub.store, .member = &li, .arena = &arena, .now = answer_by};
    file_as(world, "plain", "g1", "", other);
    CHECK_INT(file_as(world, "voice", "g1", "", concern).due_at, settle_by);
    check_readers(&reader, concern, answer_by, 0);
    reader.now++;
    check_readers(&reader, concern, answer_by, 1);
    struct officer_requests waiting = officer_day_read(&reader).lists[OFFICER_WAITING];
    CHECK(waiting.n == 2 && str_equal(waiting.items[0].ticket, concern));
    move(world, concern, OP_TAKE, "", "li");
    check_readers(&reader, concern, settle_by, 0);

    /* A request with public deadlines (a concern) needs no first reply once it is withdrawn, or
     * once its form is no longer public. */
    settle_by = file_as(world, "voice", "g1", "", concern).due_at;
    move(world, concern, OP_WITHDRAW, "", nullptr);
    check_readers(&reader, concern, settle_by, 0);
    settle_by = file_as(world, "voice", "g1", "", concern).due_at;
    check_readers(&reader, concern, world->clock.wall + HOUR_S, 0);
    fixture_publish_changed(world->hub.store, 3, nullptr, nullptr, "," FORM("voice", "168", ""));
    check_readers(&reader, concern, settle_by, 0);
}

/* The list of requests on the kiosk's staff screen is limited in length. A request with public
 * deadlines that has no reply yet must not be the one that is left out. */
static void test_a_long_list(struct world *world)
{
    char concern[TICKET_SIZE], other[TICKET_SIZE];
    SCOPED_BUF text = {};
    for (int i = 0; i < MATTERS_MAX; i++) {
        CHECK(world_file(&world->kiosks[0], other).code != VERDICT_REFUSED);
    }
    file_as(world, "voice", "", "", concern);
    struct member li = {.id = "li", .station = "demo"};
    CHECK_INT(matter_put_open(world->hub.store, &li, &text).open, 1);
    json_auto_t *list = json_loads(text.data, 0, nullptr);
    CHECK_STR(row_text(json_array_get(list, 0), "ticket"), concern);
}

int main(void)
{
    void (*const tests[])(struct world *) = {test_every_state, test_every_move, test_a_concern,
                                             test_a_long_list};
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct world world;
        world_start_with(&world, 1, CONCERN "," PLAIN);
        tests[i](&world);
        world_stop(&world);
    }
    return check_done();
}
