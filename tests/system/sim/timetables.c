#include "timetables.h"

#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/content/diff/edit.h"
#include "core/store/internal.h"
#include "features/booking/change.h"

#include "actors.h"
#include "editors.h"
#include "hub_node.h"
#include "trace.h"
#include "troubles.h"

/* A simulation run begins at 8:00, so some of these sessions begin and end within it. */
static const char new_room[] =
    "{\"icon\":\"table\",\"name\":\"议事室\",\"line\":\"十二个座位\",\"cost\":\"免费\","
    "\"repeat\":{\"every\":\"day\"},\"starts\":\"08:00\",\"ends\":\"12:00\",\"slot_minutes\":30,"
    "\"slots_max\":3,\"capacity\":1,\"waiting_max\":1,\"opens_days\":7,"
    "\"no_show_minutes\":10,\"where\":\"二楼\"}";
static const char new_class[] =
    "{\"icon\":\"book\",\"name\":\"书法课\",\"line\":\"从头学\",\"cost\":\"免费\","
    "\"repeat\":{\"every\":\"day\"},\"starts\":\"08:30\",\"ends\":\"09:00\",\"capacity\":20,"
    "\"party_max\":3,\"waiting_max\":4,\"opens_days\":7,"
    "\"no_show_minutes\":10,\"where\":\"大厅\"}";

/* Returns whether this simulation run changes timetables. Runs with a deliberately planted bug do
 * not, because none of those bugs needs that to be found. */
static bool has_timetables(const struct world *world)
{
    return world->options.seed % 3 != 0 && world->options.plant == PLANT_NONE;
}

static const struct series *find_own(const struct catalogue *catalogue, bool is_room)
{
    const struct series *all = is_room ? catalogue->rooms : catalogue->series;
    for (size_t i = 0; i < (is_room ? catalogue->rooms_len : catalogue->series_len); i++) {
        if (str_equal(all[i].name.zh, is_room ? "议事室" : "书法课")) {
            return &all[i];
        }
    }
    return nullptr;
}

/* ---- edits ---- */

struct editing {
    struct rng *rng;
    json_t *copy, *edits;
    bool is_room;
    const char *id, *room;
    day_number today;
};

/* Adds an edit that sets this key of the room or class, unless it has that value already. Takes
 * ownership of `value`, and NULL removes the key. */
static void set_key(struct editing *editing, const char *key, json_t *value)
{
    struct thing thing = {editing->is_room ? "room" : "series", editing->id, "", key};
    json_auto_t *was = copy_get(editing->copy, &thing);
    if (was != value && !json_equal(was, value)) {
        edit_append(editing->edits, &(struct edit){thing, was, value});
    }
    json_decref(value);
}

static json_t *make_clock(int64_t minute)
{
    return json_sprintf("%02d:%02d", (int)(minute / 60), (int)(minute % 60));
}

static void edit_hours(struct editing *editing)
{
    struct rng *rng = editing->rng;
    int64_t starts =
        8 * 60 + (editing->is_room ? 60 * rng_range(rng, 0, 1) : 30 * rng_range(rng, 0, 3));
    int64_t length = editing->is_room ? 60 * rng_range(rng, 2, 4) : 15 * rng_range(rng, 1, 6);
    set_key(editing, "starts", make_clock(starts));
    set_key(editing, "ends", make_clock(starts + length));
}

static void edit_size(struct editing *editing)
{
    static const int slot_minutes[] = {15, 20, 30, 60};
    if (editing->is_room) {
        set_key(editing, "slot_minutes", json_integer(slot_minutes[rng_range(editing->rng, 0, 3)]));
    } else {
        set_key(editing, "capacity", json_integer(rng_range(editing->rng, 3, 24)));
    }
}

static void edit_days(struct editing *editing)
{
    struct rng *rng = editing->rng;
    bool is_daily = rng_chance(rng, 400);
    const char *first = rng_chance(rng, 600) ? "mon" : "thu";
    set_key(editing, "repeat.every", json_string(is_daily ? "day" : "week"));
    json_t *weekdays = nullptr;
    if (!is_daily) {
        weekdays = json_pack("[ss]", first, rng_chance(rng, 500) ? "tue" : "wed");
    }
    set_key(editing, "repeat.weekdays", weekdays);
}

static void edit_place(struct editing *editing)
{
    static const char *const places[] = {"大厅", "二楼", "东厢"};
    set_key(editing, "where", json_make_text(places[rng_range(editing->rng, 0, 2)], ""));
}

/* Adds an edit that closes the room for two days, or that makes the class use the room or stop
 * using it. */
static void edit_use(struct editing *editing)
{
    day_number first = editing->today + (day_number)rng_range(editing->rng, 0, 2);
    if (editing->is_room) {
        set_key(editing, "repeat.except",
                json_pack("[oo]", json_make_day(first), json_make_day(first + 1)));
    } else {
        set_key(editing, "room",
                rng_chance(editing->rng, 600) ? json_string(editing->room) : nullptr);
    }
}

/* Adds a start and an end to the publication. They are normally whole days, but some lie a few
 * minutes ahead, so that they pass during the simulation run. */
static void add_dates(json_t *body, struct rng *rng, instant now)
{
    bool is_soon = rng_chance(rng, 300);
    instant step = is_soon ? 5 * MINUTE_S : DAY_S;
    instant from =
        (is_soon ? now : instant_of_day(day_of_instant(now), 0)) + step * rng_range(rng, 0, 2);
    if (from > now) {
        json_object_set_new(body, "starts_at", json_integer(from));
    }
    if (rng_chance(rng, 600)) {
        json_object_set_new(body, "ends_at", json_integer(from + step * rng_range(rng, 1, 2)));
    }
}

static void send(struct world *world, enum op_kind kind, json_t *body)
{
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
    trace(world, "H", "will send %s", text);
    actors_say_at_hub(world, kind, text);
    json_decref(body);
}

static void edit(struct world *world, struct editing *editing, instant now, struct arena *arena)
{
    static void (*const kinds[])(struct editing *editing) = {
        edit_hours, edit_hours, edit_size, edit_size, edit_days, edit_place, edit_use, edit_use};
    struct content_row *rows = nullptr;
    size_t n = store_content(world->hub.ctl, "demo", arena, &rows);
    editing->copy = copy_of_rows(rows, n);
    editing->edits = json_array();
    db_clear(store_db(world->hub.ctl));
    kinds[rng_range(editing->rng, 0, sizeof kinds / sizeof kinds[0] - 1)](editing);
    if (json_array_size(editing->edits) > 0) {
        json_t *body = json_pack("{ss ss sO sb}", "by", world->staff[0].member.id, "station",
                                 "demo", "edits", editing->edits, "keeps_draft", 1);
        if (rng_chance(editing->rng, 500)) {
            add_dates(body, editing->rng, now);
        }
        send(world, OP_EDIT, body);
    }
    json_decref(editing->edits);
    json_decref(editing->copy);
}

static void take_back(struct world *world, struct rng *rng)
{
    char op[2 * OP_ID_SIZE + 1];
    if (actors_pick_at_hub(world,
                           "SELECT op FROM publication WHERE state IN('in_force', 'planned')"
                           " AND station = 'demo' AND edits LIKE '%\"was\"%'"
                           " ORDER BY at DESC, op LIMIT 1 OFFSET ?1",
                           rng_range(rng, 0, 2), op, sizeof op)) {
        send(world, OP_EDIT_BACK,
             json_pack("{ss ss ss}", "op", op, "station", "demo", "by", world->staff[0].member.id));
    }
}

/* Staff tell a holder of a change. The op has extra JSON members that say what she heard, which the
 * hub ignores and the checker reads. */
static void tell(struct world *world, struct rng *rng, instant now)
{
    SCOPED_FREE struct change_row *rows = nullptr;
    struct session_plan plan;
    size_t n = change_list_all(world->hub.ctl, now, &rows);
    const struct change_row *row = n > 0 ? &rows[rng_range(rng, 0, (int64_t)n - 1)] : nullptr;
    const struct catalogue *catalogue = store_catalogue(world->hub.ctl);
    bool is_ready = row != nullptr && catalogue != nullptr && !row->is_offered &&
                    !change_is_pending(world->hub.ctl, row->session, now) &&
                    db_status(store_db(world->hub.ctl)) == OK;
    db_clear(store_db(world->hub.ctl));
    if (is_ready) {
        bool is_held = catalogue_find_session(catalogue, row->session, &plan);
        send(world, OP_TELL,
             json_pack("{ss ss ss sI sI ss si}", "ticket", row->ticket, "by", "officer-1", "note",
                       "told", "starts_at", (json_int_t)row->starts_at, "ends_at",
                       (json_int_t)row->ends_at, "where",
                       is_held ? text_in(plan.where, LANG_ZH) : "", "off", row->is_called_off));
    }
}

static void change(struct world *world, struct rng *rng, instant now)
{
    SCOPED_ARENA arena = {};
    const struct catalogue *catalogue = store_catalogue(world->hub.ctl);
    const struct series *room = catalogue != nullptr ? find_own(catalogue, true) : nullptr;
    const struct series *class = catalogue != nullptr ? find_own(catalogue, false) : nullptr;
    struct editing editing = {
        .rng = rng, .is_room = rng_chance(rng, 550), .today = day_of_instant(now)};
    if (room == nullptr || class == nullptr) {
        editors_create(world, room == nullptr ? CONTENT_ROOM : CONTENT_SERIES,
                       room == nullptr ? new_room : new_class);
    } else if (rng_chance(rng, 300)) {
        editing.id = arena_strdup(&arena, editing.is_room ? room->id : class->id);
        editing.room = arena_strdup(&arena, room->id);
        if (rng_chance(rng, 300)) {
            troubles_cut_line(world, &world->kiosks[rng_range(rng, 0, world->kiosks_len - 1)],
                              rng_range(rng, 120000, 600000));
        }
        if (rng_chance(rng, 800)) {
            edit(world, &editing, now, &arena);
        } else {
            take_back(world, rng);
        }
    } else if (rng_chance(rng, 400)) {
        tell(world, rng, now);
    }
}

void timetables_act(struct world *world)
{
    struct rng rng = rng_fork(&world->rng, 45000000 + (uint64_t)world->now_ms);
    const struct env *env = &world->hub.env.env;
    if (!has_timetables(world) || world->is_calm) {
        return;
    }
    timetables_look(world);
    if (hub_stands(world)) {
        change(world, &rng, env->wall(env->ctx));
    }
}

/* ---- visitors ---- */

static void pick_session(const struct catalogue *catalogue, const struct session_walk *walk,
                         int32_t slots, struct session_pick *pick)
{
    struct session_ref ref = walk->ref;
    struct session_plan next;
    const struct series *series = walk->plan.series;
    *pick = (struct session_pick){.starts_at = walk->plan.starts_at,
                                  .ends_at = walk->plan.ends_at,
                                  .party_max = series->bookable.party_max,
                                  .slots = 1,
                                  .is_time_said = true};
    session_id_make(series->id, ref.day, ref.start_s, pick->id);
    str_copy(pick->where, sizeof pick->where, text_in(walk->plan.where, LANG_ZH));
    for (; series->is_room && pick->slots < slots; pick->slots++) {
        ref.start_s = second_of_instant(pick->ends_at);
        if (!catalogue_plan_session(catalogue, series, &ref, &next) || next.is_withdrawn) {
            break;
        }
        pick->ends_at = next.ends_at;
    }
}

void timetables_offer(struct world *world, struct kiosk_node *kiosk, instant now,
                      struct session_pick *pick)
{
    struct rng rng = rng_fork(&world->rng, 46000000 + (uint64_t)world->now_ms);
    const struct catalogue *catalogue =
        has_timetables(world) && rng_chance(&rng, kiosk->is_cut_off ? 900 : 500)
            ? store_catalogue(kiosk->app)
            : nullptr;
    const struct series *series =
        catalogue != nullptr ? find_own(catalogue, rng_chance(&rng, 550)) : nullptr;
    if (series == nullptr) {
        return;
    }
    day_number today = day_of_instant(now);
    struct session_walk walk =
        timetable_walk(catalogue, series, today, today + (day_number)rng_range(&rng, 0, 3));
    for (int64_t seen = 0; timetable_next(&walk);) {
        if (!walk.plan.is_withdrawn && walk.plan.starts_at > now &&
            rng_range(&rng, 0, seen++) == 0) {
            pick_session(catalogue, &walk, (int32_t)rng_range(&rng, 1, 3), pick);
        }
    }
}
