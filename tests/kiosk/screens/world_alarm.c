/* Simulates for screen tests what the hub and staff elsewhere do about alarms and urgent
 * requests. */
#include <stdio.h>

#include "base/scope.h"
#include "base/str.h"
#include "features/escalation/reach.h"
#include "features/jobs/job.h"
#include "kiosk/screens/world.h"
#include "lib/db/db.h"

static bool submit(struct world *world, enum op_kind kind, const char *fields)
{
    const struct alarm *alarm = world->app.model.alert.own;
    struct apply_context context = {.arrived_at = world->now, .by_staff = true};
    struct verdict verdict;
    char body[160];
    if (alarm == nullptr) {
        return false;
    }
    (void)snprintf(body, sizeof body, "{\"op\":\"%s\",%s}", alarm->id, fields);
    return store_submit(world->store, kind, body, nullptr, &context, nullptr, &verdict) == OK &&
           verdict.code == VERDICT_ACCEPTED;
}

/* Stores `reach`, the hub's report on whether it has reached staff, for the open alarm, or if there
 * is none, for the request that was sent last. */
static bool set_reach(struct world *world, const struct reach *reach)
{
    const struct app *app = &world->app;
    const struct alarm *alarm = app->model.alert.own;
    if (store_begin(world->store) != OK) {
        return false;
    }
    reach_set(world->store, alarm != nullptr ? REACH_ALARM : REACH_REQUEST,
              alarm != nullptr ? alarm->id : app->visit.submission.answer.ticket,
              app->setup.station, reach);
    return store_commit(world->store) == OK;
}

static bool add_channel(struct world *world)
{
    if (store_begin(world->store) != OK) {
        return false;
    }
    reach_set_ways(world->store, world->app.setup.station, &(struct reach_ways){.is_always = true});
    return store_commit(world->store) == OK;
}

/* Staff raise many alarms and take each, but close none. */
static bool add_crowd(struct world *world)
{
    constexpr int CROWD = 20;
    struct apply_context context = {.arrived_at = world->now, .by_staff = true};
    bool is_done = true;
    for (int i = 0; i < CROWD && is_done; i++) {
        struct op_id op;
        struct verdict verdict;
        char id[ALARM_ID_SIZE], body[160];
        (void)snprintf(body, sizeof body,
                       "{\"by\":\"officer\",\"station\":\"%s\",\"kind\":\"water\",\"minutes\":30}",
                       world->app.setup.station);
        is_done =
            store_submit(world->store, OP_WHISTLE, body, nullptr, &context, &op, &verdict) == OK;
        hex_encode(op.bytes, sizeof op.bytes, id);
        (void)snprintf(body, sizeof body, "{\"op\":\"%s\",\"by\":\"officer\"}", id);
        is_done = is_done &&
                  store_submit(world->store, OP_ALARM_TAKE, body, nullptr, &context, nullptr,
                               &verdict) == OK &&
                  verdict.code == VERDICT_ACCEPTED;
    }
    return is_done;
}

static bool carry_out(struct world *world, const char *word)
{
    struct reach reach = {.at = world->now};
    if (str_equal(word, "channel")) {
        return add_channel(world);
    }
    if (str_equal(word, "crowd")) {
        return add_crowd(world);
    }
    if (str_equal(word, "trying") || str_equal(word, "failed")) {
        reach.state = str_equal(word, "trying") ? REACH_TRYING : REACH_FAILED;
        return set_reach(world, &reach);
    }
    if (str_equal(word, "posted")) {
        reach.state = REACH_POSTED;
        return set_reach(world, &reach);
    }
    if (str_equal(word, "sent")) {
        return set_reach(
            world, &(struct reach){REACH_SENT,
                                   {[LANG_ZH] = "刘姐、赵站长", [LANG_EN] = "Ms Liu, Ms Zhao"},
                                   world->now});
    }
    if (str_equal(word, "dismiss")) {
        return submit(world, OP_MEMBER_END, "\"member\":\"officer\"");
    }
    if (str_equal(word, "link")) {
        return submit(world, OP_ALARM_TAKE_BY_LINK, "\"member\":\"officer\"");
    }
    if (str_equal(word, "take") || str_equal(word, "arrive")) {
        return submit(world, str_equal(word, "take") ? OP_ALARM_TAKE : OP_ALARM_ARRIVE,
                      "\"by\":\"officer\"");
    }
    return str_equal(word, "close") &&
           submit(world, OP_ALARM_CLOSE, "\"by\":\"officer\",\"result\":\"" ALARM_SETTLED "\"");
}

static bool finish_job(struct world *world)
{
    SCOPED_ARENA arena = {};
    struct job job = {};
    struct query *row =
        db_query(store_db(world->store), "SELECT ticket FROM request ORDER BY op DESC LIMIT 1", "");
    const char *ticket = arena_strdup(&arena, query_next(row) ? query_text(row, 0) : "");
    query_end(row);
    bool is_done = true;
    for (int i = 0; is_done && i < 2; i++) {
        SCOPED_BUF body = {};
        struct verdict verdict;
        struct apply_context context = {.arrived_at = world->now, .by_staff = true};
        job_put_body(
            world->store,
            &(struct job_body){ticket, job.id, "officer", .desk = i == 0 ? "物业" : nullptr},
            &body);
        is_done = store_submit(world->store, i == 0 ? OP_JOB_PASS : OP_JOB_FINISH, body.data,
                               nullptr, &context, nullptr, &verdict) == OK &&
                  verdict.code == VERDICT_ACCEPTED &&
                  job_find_current(world->store, ticket, &arena, &job);
    }
    return is_done;
}

bool world_escalate(struct world *world, const char *word)
{
    bool is_done = str_equal(word, "finished") ? finish_job(world) : carry_out(world, word);
    world_event(world, (struct event){.kind = EVENT_DATA});
    return is_done;
}
