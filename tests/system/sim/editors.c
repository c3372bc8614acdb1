#include "editors.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/calendar.h"
#include "features/studio/objects.h"
#include "lib/sqlite/db.h"

#include "actors.h"

static const char new_class[] =
    "{\"icon\":\"book\",\"name\":\"手机课\",\"line\":\"从头学\",\"cost\":\"免费\","
    "\"repeat\":{\"every\":\"day\"},\"starts\":\"16:00\",\"ends\":\"18:00\",\"capacity\":10,"
    "\"party_max\":2,\"waiting_max\":3,\"opens_days\":7,\"where\":\"大厅\"}";
static const char new_form[] =
    "{\"icon\":\"doc\",\"name\":\"借梯子\",\"line\":\"当天答复\",\"cost\":\"免费\",\"urgencies\":["
    "{\"id\":\"usual\",\"name\":\"一般\",\"promise\":\"尽快\",\"within\":{\"unit\":\"hours\",\"n\":8}}]}";

/* Returns whether this simulation run has editors. Runs with a deliberately planted bug have none,
 * because none of those bugs needs an editor to be found. */
static bool has_editors(const struct world *world)
{
    return world->options.seed % 3 == 2 && world->options.plant == PLANT_NONE;
}

/* Picks an object that an editor made. The simulation's built-in activities and forms are told
 * apart because they belong to all stations and have no category. */
static const char *pick_own(struct studio *studio, enum content_kind kind, struct rng *rng,
                            struct arena *arena)
{
    const struct object_entry *all = nullptr;
    const char *id = nullptr;
    int64_t seen = 0;
    for (size_t i = objects_list(studio, kind, LANG_ZH, arena, &all); i-- > 0;) {
        id = !all[i].is_shared && rng_range(rng, 0, seen++) == 0 ? all[i].id : id;
    }
    return id;
}

static void create(struct studio *studio, enum content_kind kind, const char *json,
                   struct arena *arena)
{
    json_auto_t *object = json_loads(json, 0, nullptr);
    json_auto_t *category =
        json_pack("{s:s, s:s, s:s}", "of", kind == CONTENT_SERIES ? "activities" : "requests",
                  "icon", "doc", "name", "新");
    if (kind != CONTENT_ROOM) {
        struct object_change change = {.kind = CONTENT_CATEGORY, .object = category};
        const char *id = objects_put(studio, &change, LANG_ZH, arena).id;
        json_object_set_new(object, "category", json_string(id));
    }
    (void)objects_put(studio, &(struct object_change){.kind = kind, .object = object}, LANG_ZH,
                      arena);
}

static void change(struct studio *studio, enum content_kind kind, const char *id, struct rng *rng,
                   struct arena *arena)
{
    json_auto_t *object = objects_get(studio, kind, id);
    if (kind == CONTENT_REQUEST) {
        json_t *urgency = json_array_get(json_object_get(object, "urgencies"), 0);
        json_object_set_new(json_object_get(urgency, "within"), "n",
                            json_integer(rng_range(rng, 1, 48)));
    } else if (rng_chance(rng, 600)) {
        json_object_set_new(object, "starts", json_sprintf("%d:30", (int)rng_range(rng, 14, 17)));
    } else {
        json_object_set_new(object, "repeat",
                            json_pack("{s:s, s:[s, s, s]}", "every", "week", "weekdays", "tue",
                                      rng_chance(rng, 500) ? "wed" : "thu", "sat"));
    }
    (void)objects_put(studio, &(struct object_change){.kind = kind, .id = id, .object = object},
                      LANG_ZH, arena);
}

static struct studio *open_studio(struct world *world)
{
    const struct env *env = &world->hub.env.env;
    struct studio_world around = {.store = world->hub.ctl, .now = env->wall(env->ctx)};
    struct studio *studio = nullptr;
    studio_open(&around, &world->staff[0].member, "demo", &studio);
    db_clear(store_db(world->hub.ctl));
    return studio;
}

static void publish_and_close(struct world *world, struct studio *studio)
{
    struct studio_next next = objects_publish(studio, LANG_ZH);
    if (next.body != nullptr) {
        actors_say_at_hub(world, next.kind, next.body);
    }
    studio_close(studio);
}

void editors_create(struct world *world, enum content_kind kind, const char *json)
{
    SCOPED_ARENA arena = {};
    struct studio *studio = open_studio(world);
    create(studio, kind, json, &arena);
    publish_and_close(world, studio);
}

static void publish(struct world *world, struct rng *rng)
{
    SCOPED_ARENA arena = {};
    enum content_kind kind = rng_chance(rng, 700) ? CONTENT_SERIES : CONTENT_REQUEST;
    struct studio *studio = open_studio(world);
    const char *id = pick_own(studio, kind, rng, &arena);
    if (id == nullptr || rng_chance(rng, 150)) {
        create(studio, kind, kind == CONTENT_SERIES ? new_class : new_form, &arena);
    } else if (rng_chance(rng, 650)) {
        change(studio, kind, id, rng, &arena);
    } else {
        (void)objects_retire(studio, kind, id, LANG_ZH, &arena);
    }
    publish_and_close(world, studio);
}

static void take_back(struct world *world, struct rng *rng)
{
    SCOPED_BUF body = {};
    struct db *db = store_db(world->hub.ctl);
    struct query *query = db_query(db,
                                   "SELECT op FROM publication WHERE state = 'in_force'"
                                   " AND station = 'demo' ORDER BY at DESC, op LIMIT 1 OFFSET ?1",
                                   "i", rng_range(rng, 0, 1));
    if (query_next(query)) {
        buf_printf(&body, "{\"op\":\"%s\",\"station\":\"demo\",\"by\":\"%s\"}",
                   query_text(query, 0), world->staff[0].member.id);
    }
    query_end(query);
    db_clear(db);
    if (body.len > 0) {
        actors_say_at_hub(world, OP_EDIT_BACK, body.data);
    }
}

void editors_act(struct world *world)
{
    struct rng rng = rng_fork(&world->rng, 41000000 + (uint64_t)world->now_ms);
    if (has_editors(world) && rng_chance(&rng, 120)) {
        (rng_chance(&rng, 800) ? publish : take_back)(world, &rng);
    } else if (has_editors(world) && !world->is_calm && rng_chance(&rng, 600)) {
        (rng_chance(&rng, 900) ? editors_work_together : take_back)(world, &rng);
    }
}

/* Returns the kiosk's catalogue if this visitor is to pick something that editors made, or NULL if
 * she keeps her first pick. */
static const struct catalogue *look(struct world *world, struct kiosk_node *kiosk, struct rng *rng)
{
    *rng = rng_fork(&world->rng, 42000000 + (uint64_t)world->now_ms);
    return has_editors(world) && rng_chance(rng, 400) ? store_catalogue(kiosk->app) : nullptr;
}

void editors_offer_session(struct world *world, struct kiosk_node *kiosk, instant now,
                           struct session_pick *pick)
{
    struct rng rng;
    const struct catalogue *catalogue = look(world, kiosk, &rng);
    int64_t seen = 0;
    for (size_t i = 0; catalogue != nullptr && i < catalogue->series_len; i++) {
        const struct series *series = &catalogue->series[i];
        if (series->station[0] != '\0' && rng_range(&rng, 0, seen++) == 0) {
            day_number day = day_of_instant(now) + (day_number)rng_range(&rng, 0, 2);
            struct session_pick own = {.party_max = series->bookable.party_max,
                                       .is_time_said = true};
            struct session_plan plan;
            session_id_make(series->id, day, -1, own.id);
            if (catalogue_find_session(catalogue, own.id, &plan)) {
                own.starts_at = plan.starts_at;
                *pick = own;
            }
        }
    }
}

void editors_offer_form(struct world *world, struct kiosk_node *kiosk, struct request_pick *pick)
{
    struct rng rng;
    const struct catalogue *catalogue = look(world, kiosk, &rng);
    for (size_t i = 0; catalogue != nullptr && i < catalogue->requests_len; i++) {
        if (catalogue->requests[i].station[0] != '\0') {
            *pick = (struct request_pick){catalogue->requests[i].id, "usual", "north"};
        }
    }
}
