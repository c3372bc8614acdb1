#include "cases.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/member.h"
#include "features/care/standing.h"
#include "features/residents/enter.h"
#include "lib/db/db.h"

#include "checker.h"
#include "trace.h"

/* Returns whether this simulation run includes the care cases. The chosen seeds are about care and
 * have message channels. A seed kept as a regression test and the runs with deliberately planted
 * bugs are left out, so that their course does not change. */
bool cases_are_played(const struct world *world)
{
    const struct world_options *options = &world->options;
    return options->seed % 12 == 8 && options->seed != 9380 && options->plant == PLANT_NONE &&
           options->hub_path == nullptr;
}

static struct op_id submit(struct world *world, instant ago_s, enum op_kind kind, json_t *body)
{
    struct op_id id = {};
    struct verdict verdict = {};
    json_object_set_new(body, "earlier", json_true());
    node_env_set_clock(&world->hub.env, -ago_s * 1000, 0);
    enum status status = people_enter(
        world->hub.store, kind == OP_MEMBER ? nullptr : world->staff[0].member.id, kind, body,
        kind == OP_RESIDENT ? json_pack("{ss}", "name", "Wang") : nullptr, &id, &verdict);
    if (status != OK || verdict.code != VERDICT_ACCEPTED) {
        violation(world, "H", "the earlier %s failed: %s", op_kind_word(kind),
                  reason_word(verdict.reason));
    }
    node_env_set_clock(&world->hub.env, 0, 0);
    return id;
}

static void add_resident(struct world *world, const char *care, char person[PERSON_ID_SIZE])
{
    const instant ago_s = 2 * (instant)DAY_S;
    struct op_id id =
        submit(world, ago_s, OP_RESIDENT,
               json_pack("{ss ss si}", "station", "demo", "estate", "mill", "building", 1));
    hex_encode(id.bytes, OP_ID_SIZE, person);
    submit(world, ago_s, OP_CARE_OPEN, json_pack("{ss}", "person", person));
    if (care != nullptr) {
        submit(world, ago_s, OP_CARE_BEGIN, json_pack("{ss ss}", "person", person, "care", care));
    }
}

static void enter_yesterday(struct world *world, const char *person, const char *way,
                            const char *result)
{
    submit(world, DAY_S, OP_CARE_ENTER,
           json_pack("{ss ss ss si}", "person", person, "way", way, "result", result, "day",
                     (int)day_of_instant(WORLD_START_S) - 1));
}

/* Creates the account of a building's representative (warden). She works only at the hub, so a copy
 * of a colleague's keys is enough. */
static void hire_warden(struct world *world)
{
    struct member warden = world->staff[2].member;
    SCOPED_BUF body = {};
    warden.role = MEMBER_WARDEN;
    str_copy(warden.id, sizeof warden.id, CASES_WARDEN);
    memset(warden.badge, 'a', strlen(warden.badge));
    member_put_body(&warden, &body);
    submit(world, 0, OP_MEMBER, json_loads(body.data, 0, nullptr));
}

void cases_begin(struct world *world)
{
    char watched[PERSON_ID_SIZE], called[PERSON_ID_SIZE], sensed[PERSON_ID_SIZE];
    add_resident(world, "blue", watched);
    add_resident(world, "early", called);
    add_resident(world, nullptr, sensed);
    enter_yesterday(world, watched, "curtain", "shut");
    enter_yesterday(world, called, "call", "phoned");
    submit(world, 115 * (instant)MINUTE_S, OP_SENSOR_ATTACH,
           json_pack("{ss ss ss ss ss}", "person", sensed, "station", "demo", "source", "aep",
                     "code", "door", "type", "door"));
    hire_warden(world);
    submit(world, 0, OP_WARDEN_ASSIGN,
           json_pack("{ss ss si s[sss]}", "member", CASES_WARDEN, "estate", "mill", "building", 1,
                     "people", watched, called, sensed));
}

void cases_look(struct world *world, bool is_end)
{
    struct store *store = world->hub.ctl;
    const struct env *env = &world->hub.env.env;
    SCOPED_ARENA arena = {};
    struct care_files files = care_files_of(store, "demo", false, &arena);
    for (const struct care_file *file = files.all; file < files.all + files.n; file++) {
        struct care_standing standing;
        care_stand(store, file, env->wall(env->ctx), &standing);
        world->tally[TALLY_CURTAINS] |= standing.causes >> CARE_STILL_SHUT & 1U;
        world->tally[TALLY_UNCALLED] |= standing.causes >> CARE_NOT_CALLED & 1U;
        world->tally[TALLY_SILENCES] |= standing.causes >> CARE_NO_SIGN & 1U;
        if (is_end && (standing.alert != CARE_CALM) !=
                          db_int(store_db(store), 0, "SELECT 1 FROM care_alert WHERE person = ?1",
                                 "s", file->person.id)) {
            violation(world, "H", "the ladder disagrees with the case of %s, whose causes are %u",
                      file->person.id, standing.causes);
        }
    }
    db_clear(store_db(store));
}
