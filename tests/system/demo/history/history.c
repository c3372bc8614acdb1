/* Generates the demo's sample history: opens the hub's database, hires the staff and simulates the
 * days one after another. */
#include "system/demo/history/history.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/env_real.h"
#include "core/crypto/member.h"
#include "core/fleet/name.h"
#include "core/staff/member.h"
#include "core/store/ops/fleet.h"
#include "lib/sqlite/db.h"
#include "service/engine/step.h"
#include "service/registry/features.h"

constexpr int WHY_SIZE = 512;

void history_warn(const char *format, ...)
{
    va_list args;
    va_start(args, format);
    fputs("yizhan-demo-history: ", stderr);
    vfprintf(stderr, format, args);
    fputc('\n', stderr);
    va_end(args);
}

static bool succeeded(struct history *history, enum status status, const char *what)
{
    if (status != OK && !history->has_failed) {
        history_warn("%s failed: %s", what, status_text(status));
        history->has_failed = true;
    }
    return status == OK;
}

const char *history_say(const struct history *history, const char *zh, const char *en)
{
    return history->lang == LANG_EN ? en : zh;
}

day_number history_today(const struct history *history)
{
    return day_of_instant(history->now);
}

bool history_is_working_day(const struct history *history, day_number day)
{
    return calendar_is_working_day(&history->catalogue->calendar, day);
}

bool history_is_here(const char *station)
{
    return catalogue_is_for(station, HISTORY_STATION);
}

void history_schedule(struct history *history, const struct event *event, event_step *step,
                      instant at)
{
    struct event copy = event != nullptr ? *event : (struct event){};
    copy.step = step;
    copy.at = at > history->now ? at : history->now;
    timeline_add(&history->events, &copy);
}

/* ---- the hub ---- */

static instant read_wall(void *ctx)
{
    const struct history *history = ctx;
    return history->now;
}

static int64_t read_mono_ms(void *ctx)
{
    return read_wall(ctx) * 1000;
}

static instant months_before(instant at, int months)
{
    day_number day = day_of_instant(at);
    day -= date_of_day(day).day - 1;
    for (int i = 0; i < months; i++) {
        day -= date_of_day(day - 1).day;
    }
    return instant_of_day(day, 0);
}

/* Sets the history's start and end, and replaces the environment's clock with the simulated one.
 * Randomness stays the system's, because cryptographic keys are made from it. */
static bool set_clock(struct history *history, bool is_empty)
{
    if (!succeeded(history, env_real_init(&history->env), "starting the crypto library")) {
        return false;
    }
    history->end = history->env.wall(history->env.ctx);
    /* The end is rounded down to a minute, because each second would otherwise give a different
     * history. */
    history->end -= history->end % MINUTE_S;
    history->start = is_empty ? history->end : months_before(history->end, HISTORY_MONTHS);
    history->now = history->start;
    history->dice = (uint64_t)day_of_instant(history->start);
    history->env.ctx = history;
    history->env.wall = read_wall;
    history->env.mono_ms = read_mono_ms;
    history->env.boot = nullptr;
    return true;
}

static enum status read_catalogue(struct history *history, char why[WHY_SIZE])
{
    struct content_row *rows;
    struct store *store = history->data.store;
    struct catalogue *catalogue = arena_alloc(&history->arena, sizeof *catalogue);
    size_t n = store_content(store, "", &history->arena, &rows);
    enum status status = catalogue_load(mechanisms, rows, n, store_catalogue(store)->revision,
                                        &history->arena, catalogue, why, WHY_SIZE);
    if (status != OK) {
        return status;
    }
    history->catalogue = catalogue;
    history->station = catalogue_find_station(catalogue, HISTORY_STATION);
    if (history->station == nullptr) {
        str_copy(why, WHY_SIZE, "the content has no station " HISTORY_STATION);
        return ERR_NOT_FOUND;
    }
    return OK;
}

static bool open_hub(struct history *history, const char *db_path, const char *content_dir)
{
    char why[WHY_SIZE] = "";
    struct hub_data *data = &history->data;
    enum status status = hub_data_open(db_path, nullptr, &history->env, data, why, sizeof why);
    if (status == OK) {
        /* An unfinished database is thrown away, so only the last write has to reach the disk. */
        db_script(store_db(data->store), "PRAGMA synchronous=OFF; PRAGMA cache_size=-100000");
        status = hub_open(data->store, &data->keys, &history->env, public_url_none, &history->hub,
                          why, sizeof why);
    }
    if (status == OK) {
        status = hub_data_content(data, content_dir, db_path, &history->env, why, sizeof why);
    }
    if (status == OK) {
        status = read_catalogue(history, why);
    }
    if (status != OK) {
        history_warn("%s", why);
        history->has_failed = true;
    }
    return status == OK;
}

static void submit_as_operator(struct history *history, enum op_kind kind, const char *body)
{
    struct verdict verdict;
    struct apply_context context = {.arrived_at = history->now, .by_staff = true};
    enum status status =
        store_submit(history->data.store, kind, body, nullptr, &context, nullptr, &verdict);
    if (status == OK && verdict.code != VERDICT_ACCEPTED) {
        status = ERR_CONFLICT;
    }
    succeeded(history, status, op_kind_word(kind));
}

/* Adds a staff member with this role. The community worker (MEMBER_OFFICER) is given every area, so
 * that she can handle whatever a visitor files. */
static void hire(struct history *history, enum member_role role)
{
    static const struct text names[MEMBER_STAFF_ROLES] = {[MEMBER_GREETER] = {"王师傅", "Mr Wang"},
                                                          [MEMBER_OFFICER] = {"刘姐", "Ms Liu"},
                                                          [MEMBER_HEAD] = {"陈姐", "Ms Chen"}};
    char badge[BADGE_CODE_SIZE], pin[PIN_SIZE];
    struct buf grids = {}, body = {};
    struct member *member = &history->staff[role];
    *member = (struct member){.role = role, .is_active = true, .station = HISTORY_STATION};
    snprintf(member->id, sizeof member->id, "demo-%s", member_role_word(role));
    str_copy(member->name, sizeof member->name, text_in(names[role], history->lang));
    for (size_t i = 0; role == MEMBER_OFFICER && i < history->catalogue->grids_len; i++) {
        const struct grid *grid = &history->catalogue->grids[i];
        if (history_is_here(grid->station)) {
            buf_printf(&grids, "%s%s", grids.len > 0 ? " " : "", grid->id);
            str_copy(member->grids, sizeof member->grids, grids.data);
        }
    }
    badge_make(&history->env, badge);
    pin_make(&history->env, pin);
    if (succeeded(history, member_lock(&history->env, badge, pin, &member_cost_real, member),
                  "making a staff member's keys")) {
        member_put_body(member, &body);
        submit_as_operator(history, OP_MEMBER, body.data);
        handout_add_staff(history, member, badge, pin);
    }
    buf_fini(&body);
    buf_fini(&grids);
}

/* ---- time ---- */

/* Runs the hub's timed jobs that are due: marking absences, erasing expired personal data and
 * taking the statistical snapshot. */
static void catch_up(struct history *history)
{
    instant due_at = 0;
    do {
        SCOPED_ARENA arena = {};
        bool has_changed;
        hub_step(history->hub, &arena, nullptr, 0, nullptr, &has_changed, &due_at);
    } while (due_at != 0 && due_at <= history->now);
}

void history_catch_up(struct history *history)
{
    if (succeeded(history, store_commit(history->data.store), "writing the database")) {
        catch_up(history);
        succeeded(history, store_begin(history->data.store), "writing the database");
    }
}

static void live_until(struct history *history, instant end)
{
    if (!succeeded(history, store_begin(history->data.store), "writing the database")) {
        return;
    }
    while (!history->has_failed && timeline_has_before(&history->events, end)) {
        struct event event;
        timeline_take(&history->events, &event);
        history->now = event.at;
        event.step(history, &event);
    }
    history->now = end;
    if (succeeded(history, store_commit(history->data.store), "writing the database")) {
        catch_up(history);
    }
}

static void plan_day(struct history *history, struct event *event)
{
    residents_plan_day(history);
    care_plan_day(history);
    roster_plan_day(history);
    requests_plan_day(history);
    orders_plan_day(history);
    activities_plan_day(history);
    riders_plan_day(history);
    drill_plan_day(history);
    walls_plan_day(history);
    community_plan_day(history);
    history_schedule(history, event, plan_day, history->now + DAY_S);
}

/* Names the history's kiosk and the demo's own, which enrols next. Otherwise the demo's kiosk would
 * be shown as "Kiosk 2", with no first one in sight. */
static void name_kiosks(struct history *history)
{
    struct store *store = history->data.store;
    const char *const names[][2] = {
        {history->kiosk.id, history_say(history, "旧驿站机", "Old kiosk")},
        {HISTORY_STATION "-2", history_say(history, "大厅驿站机", "Hall kiosk")}};
    enum status status = store_begin(store);
    for (size_t i = 0; i < LENGTH(names) && status == OK; i++) {
        status = kiosk_name_write(store, names[i][0], names[i][1]);
    }
    succeeded(history, status == OK ? store_commit(store) : status, "naming the kiosks");
}

static void live(struct history *history)
{
    kiosk_keys_make(&history->env, &history->kiosk_keys);
    if (!succeeded(history,
                   sender_enrol(&history->kiosk, history->data.store, HISTORY_STATION,
                                history->kiosk_keys.sign_public, history->now),
                   "enrolling a kiosk")) {
        return;
    }
    name_kiosks(history);
    riders_hand_out(history);
    history_schedule(history, nullptr, plan_day, history->now);
    while (!history->has_failed && history->now < history->end) {
        instant midnight = history->now + DAY_S;
        live_until(history, midnight < history->end ? midnight : history->end);
    }
    /* The history's kiosk is retired, or staff would be warned that it has gone silent. It first
     * gets a last contact with the hub, or reports would be called incomplete. Its receipts stay
     * valid. */
    fleet_contact(history->data.store, history->kiosk.id, history->now);
    submit_as_operator(history, OP_RETIRE,
                       arena_printf(&history->arena, "{\"kiosk\":\"%s\"}", history->kiosk.id));
}

json_t *history_make(const char *db_path, const char *content_dir, enum lang lang, bool is_empty)
{
    struct history *history = xalloc(sizeof *history);
    history->lang = lang;
    history->data.lock = -1;
    history->events.item_size = sizeof(struct event);
    handout_begin(history);
    if (set_clock(history, is_empty) && open_hub(history, db_path, content_dir)) {
        for (int role = 0; role < MEMBER_STAFF_ROLES; role++) {
            hire(history, (enum member_role)role);
        }
        live(history);
        db_script(store_db(history->data.store),
                  "PRAGMA synchronous=FULL; PRAGMA wal_checkpoint(TRUNCATE)");
        succeeded(history, db_status(store_db(history->data.store)), "writing the database");
    }
    json_t *handout = history->has_failed ? nullptr : json_incref(history->handout);
    json_decref(history->handout);
    hub_close(history->hub);
    hub_data_close(&history->data);
    timeline_fini(&history->events);
    arena_fini(&history->arena);
    xfree_wiped(history, sizeof *history);
    return handout;
}
