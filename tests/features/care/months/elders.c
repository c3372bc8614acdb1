/* The simulated events in the elders' lives: records of visits and calls, sensor signals, moves,
 * and merges of duplicate care files. */
#include "base/str.h"
#include "features/care/months/run.h"
#include "features/sensors/receive.h"
#include "lib/db/db.h"
#include "support/check.h"

static const char *const results[] = {"seen", "no_answer", "phoned",  "unanswered", "later",
                                      "away", "hospital",  "home",    "moved",      "open",
                                      "shut", "unseen",    "reached", "unreached",  "going"};

struct elder *elders_pick(struct run *run)
{
    for (int i = 0; i < 10; i++) {
        struct elder *elder = &run->elders[pick(run, run->elders_len)];
        if (!elder->is_gone) {
            return elder;
        }
    }
    return nullptr;
}

static int find_actor(const struct elder *elder)
{
    return elder->steward != NOBODY ? elder->steward : station_of_grid(elder->grid);
}

static const char *say_address(struct run *run, int grid, int building)
{
    return TEXT(run, "'station':'%s','estate':'%s','building':%d",
                station_ids[station_of_grid(grid)], grid_ids[grid], building);
}

static int read_version(const struct run *run, const struct elder *elder)
{
    struct person person;
    CHECK(people_find(hub_of(run), elder->id, &person));
    return (int)person.version;
}

static void note(struct run *run, struct elder *elder, struct fact fact)
{
    fact.at = now_of(run);
    fact.day = fact.day != 0 ? fact.day : day_of_instant(fact.at);
    fact.grid = elder->grid;
    fact.building = elder->building;
    CHECK(str_copy(fact.op, sizeof fact.op, run->op));
    model_add_fact(elder, fact);
}

/* Adds to the model the elder whom the last op has entered in the register. */
static struct elder *adopt(struct run *run, int grid, int building, int steward)
{
    struct elder *elder = &run->elders[run->elders_len++];
    elder->grid = grid;
    elder->building = building;
    elder->steward = steward;
    elder->stands_in_for = NOBODY;
    elder->opened_at = now_of(run);
    elder->since = day_of_instant(now_of(run));
    CHECK(str_copy(elder->id, sizeof elder->id, run->op));
    return elder;
}

void elders_add(struct run *run, int grid)
{
    int station = station_of_grid(grid), building = 1 + pick(run, 3), by = station;
    if (run->elders_len == ELDERS_MAX) {
        return;
    }
    for (int who = FIXED_STAFF; who < run->staff_len; who++) {
        by = model_covers(run->posts[who], grid) ? who : by;
    }
    run_act(run, by, OP_RESIDENT, nullptr, say_address(run, grid, building));
    struct elder *elder = adopt(run, grid, building, by);
    run_act(run, by, OP_CARE_OPEN, elder, "");
    run_act(run, by, OP_CARE_BEGIN, elder, "'care':'week'");
    static const enum watch watches[] = {NO_WATCH, NO_WATCH,   CURTAIN,
                                         CURTAIN,  DAILY_CALL, LIFE_SENSOR};
    /* The kinds of monitoring DAILY_CALL and LIFE_SENSOR raise many alerts, which are slow to
     * simulate, so only some seeds use them. */
    if (run->watched == station) {
        elder->watch = watches[pick(run, run->seed % 3 == 0 ? 6 : 3)];
    } else {
        elder->watch = NO_WATCH;
    }
    if (elder->watch == CURTAIN || elder->watch == DAILY_CALL) {
        run_act(run, by, OP_CARE_BEGIN, elder,
                elder->watch == CURTAIN ? "'care':'blue','consent':'self'" : "'care':'ring'");
    }
    elder->has_sensor = elder->watch == LIFE_SENSOR || pick(run, 3) == 0;
    elder->sensor_grid = grid;
    elder->sensor_building = building;
    if (elder->has_sensor) {
        run_act(run, by, OP_SENSOR_ATTACH, elder,
                TEXT(run, "'station':'%s','source':'aep','code':'d%d','type':'%s'",
                     station_ids[station], run->elders_len - 1,
                     elder->watch == LIFE_SENSOR ? "life" : "door"));
    }
}

/* ---- entries ---- */

static const char *say_entry(struct run *run, struct fact fact)
{
    const char *way = "visit";
    if (fact.kind >= OPEN && fact.kind <= UNSEEN) {
        way = "curtain";
    } else if (fact.kind == UNANSWERED || fact.kind == PHONED) {
        way = "call";
    }
    return TEXT(run, "'way':'%s','result':'%s','day':%d%s", way, results[fact.kind], (int)fact.day,
                fact.back_on != 0 ? TEXT(run, ",'back':%d", (int)fact.back_on) : "");
}

/* Picks the day that a record of a visit or call is about: usually today, and sometimes yesterday,
 * unless the elder's state in the register has been corrected since. */
static day_number pick_day(struct run *run, const struct elder *elder)
{
    day_number today = day_of_instant(now_of(run));
    bool is_late = pick(run, 8) == 0 && elder->since < today;
    for (size_t i = 0; i < elder->n; i++) {
        const struct fact *fact = &elder->facts[i];
        is_late = is_late && (fact->kind < SAID_HOSPITAL || fact->day < today - 1);
    }
    return today - is_late;
}

static int assign_warden(struct run *run, const struct elder *elder)
{
    int station = station_of_grid(elder->grid);
    run_act(run, station, OP_WARDEN_ASSIGN, nullptr,
            TEXT(run, "'member':'warden%d',%s,'people':['%s']", station,
                 say_address(run, elder->grid, elder->building), elder->id));
    return STAFF_MAX + station;
}

static void blow_whistle(struct run *run, const struct elder *elder)
{
    run_act(run, find_actor(elder), OP_WHISTLE, nullptr,
            TEXT(run, "'station':'%s','resident':'%s','kind':'care','minutes':30",
                 station_ids[station_of_grid(elder->grid)], elder->id));
    CHECK(str_copy(run->whistle, sizeof run->whistle, run->op));
    run->met[MET_WHISTLE]++;
}

/* Closes the open alarm that was raised about an elder (a "whistle"). Whatever has become of the
 * elder's care case, the alarm must have called staff and still be open. */
static void end_whistle(struct run *run)
{
    if (db_int(store_db(hub_of(run)), 0,
               "SELECT 1 FROM notification WHERE topic = 'alarm' AND ref = ?1 LIMIT 1", "s",
               run->whistle) == 0) {
        run_fail(run, nullptr, "a whistle has called nobody");
    }
    run_act(run, CHIEF, OP_ALARM_CLOSE, nullptr,
            TEXT(run, "'op':'%s','result':'settled'", run->whistle));
    run->whistle[0] = '\0';
}

static void enter(struct run *run, struct elder *elder, enum fact_kind kind)
{
    struct fact fact = {.kind = kind, .day = pick_day(run, elder)};
    fact.back_on = kind == AWAY && pick(run, 2) == 0 ? fact.day + 1 + pick(run, 12) : 0;
    struct rng rng = rng_fork(&run->rng, 1);
    bool is_warden = (kind == SEEN || kind == NO_ANSWER) &&
                     fact.day == day_of_instant(now_of(run)) && rng_chance(&rng, 250);
    run_act(run, is_warden ? assign_warden(run, elder) : find_actor(elder), OP_CARE_ENTER, elder,
            say_entry(run, fact));
    note(run, elder, fact);
    run->met[MET_ENTRY]++;
    if (kind == NO_ANSWER) {
        if (run->whistle[0] == '\0' && rng_chance(&rng, 100)) {
            blow_whistle(run, elder);
        }
        run->met[MET_WARDEN] += is_warden;
        run->met[MET_KNOCK] += run->watched != station_of_grid(elder->grid);
        run->met[MET_KNOCK_IN_ABSENCE] += !model_expect(elder, now_of(run)).has_failed;
    }
}

static void toggle_entry(struct run *run, struct elder *elder)
{
    struct fact *fact = nullptr;
    /* Pick one of the elder's recent visit or call records, preferably one that was undone. */
    for (int i = 0; i < 4 && (fact == nullptr || !fact->is_undone); i++) {
        size_t back = (size_t)pick(run, 5);
        fact = back < elder->n ? &elder->facts[elder->n - 1 - back] : fact;
    }
    if (fact == nullptr || fact->kind >= SAID_HOSPITAL || fact->is_fixed) {
        return;
    }
    run_act(run, find_actor(elder), fact->is_undone ? OP_CARE_RESTORE : OP_CARE_UNDO, elder,
            TEXT(run, "'op':'%s'%s", fact->op, fact->is_undone ? "" : ",'restores':1,'keeps':1"));
    run->met[fact->is_undone ? MET_RESTORE : MET_UNDO]++;
    fact->is_undone = !fact->is_undone;
}

static void tell_register(struct run *run, struct elder *elder, bool is_in_hospital)
{
    run_act(run, station_of_grid(elder->grid), OP_RESIDENT_STATE, elder,
            is_in_hospital ? "'state':'in_hospital'" : "'state':'here'");
    note(run, elder, (struct fact){.kind = is_in_hospital ? SAID_HOSPITAL : SAID_HOME});
}

static void open_door(struct run *run, struct elder *elder)
{
    struct sensor_push push;
    struct expectation before = model_expect(elder, now_of(run));
    run_set_clock(run, now_of(run) + 1);
    const char *body =
        TEXT(run, "{\"deviceId\":\"d%d\",\"timestamp\":%lld000,\"payload\":{\"door\":1}}",
             (int)(elder - run->elders), (long long)now_of(run));
    CHECK(sensor_push_parse(SENSOR_AEP, body, strlen(body), &run->arena, &push) == nullptr);
    CHECK_INT(store_begin(hub_of(run)), OK);
    CHECK(sensor_receive(hub_of(run), "aep", &push, now_of(run)));
    CHECK_INT(store_commit(hub_of(run)), OK);
    /* For privacy, the hub records a door opening only as the first sign of an elder who is thought
     * to be in hospital. A sensor at a former home does not count, because another person may live
     * there. */
    if (before.is_in_hospital && !before.has_sign && elder->sensor_grid == elder->grid &&
        elder->sensor_building == elder->building) {
        note(run, elder, (struct fact){.kind = DOOR_OPENED});
        run->met[MET_SENSOR]++;
    }
}

static void visit(struct run *run, struct elder *elder)
{
    static const enum fact_kind at_home[] = {SEEN,       SEEN,      SEEN,      SEEN,    SEEN,
                                             NO_ANSWER,  NO_ANSWER, NO_ANSWER, PHONED,  PHONED,
                                             UNANSWERED, LATER,     AWAY,      HOSPITAL};
    static const enum fact_kind in_hospital[] = {SEEN,   HOME,      HOME,      HOSPITAL,
                                                 PHONED, NO_ANSWER, NO_ANSWER, AWAY};
    bool is_in_hospital = model_expect(elder, now_of(run)).is_in_hospital;
    int choice = pick(run, 20);
    if (choice < 4) {
        toggle_entry(run, elder);
    } else if (choice == 4 || (choice == 5 && is_in_hospital)) {
        tell_register(run, elder, !is_in_hospital);
    } else if (is_in_hospital) {
        enter(run, elder, in_hospital[pick(run, sizeof in_hospital / sizeof in_hospital[0])]);
    } else {
        enter(run, elder, at_home[pick(run, sizeof at_home / sizeof at_home[0])]);
    }
}

static void check_in_response(struct run *run, struct elder *elder)
{
    struct fact fact = {.kind = pick(run, 2) == 0 ? REACHED : UNREACHED,
                        .day = day_of_instant(now_of(run))};
    if (model_expect(elder, now_of(run)).must_ring && fact.kind == UNREACHED) {
        fact.kind = GOING;
        run_act(run, find_actor(elder), OP_CARE_ENTER, elder, say_entry(run, fact));
    } else {
        run_act(run, find_actor(elder), OP_REACH, nullptr,
                TEXT(run, "'station':'%s','ref':'%s','word':'%s','case':1",
                     station_ids[run->watched], elder->id, results[fact.kind]));
    }
    note(run, elder, fact);
    run->met[fact.kind == GOING ? MET_TAKEN : MET_CHECK]++;
}

void elders_visit(struct run *run)
{
    static const enum fact_kind looks[] = {OPEN, OPEN, OPEN, OPEN, SHUT, UNSEEN};
    if (run->whistle[0] != '\0') {
        end_whistle(run);
    }
    for (struct elder *elder = run->elders; elder < run->elders + run->elders_len; elder++) {
        if (elder->is_gone) {
            continue;
        }
        if (pick(run, 8) == 0) {
            visit(run, elder);
        }
        if (elder->watch != NO_WATCH &&
            (pick(run, 40) == 0 || model_expect(elder, now_of(run)).must_ring)) {
            check_in_response(run, elder);
        }
        if (elder->watch == CURTAIN && pick(run, 3) == 0) {
            enter(run, elder, looks[pick(run, sizeof looks / sizeof looks[0])]);
        } else if (elder->watch == DAILY_CALL && pick(run, 3) != 0) {
            enter(run, elder, PHONED);
        }
        if (elder->has_sensor && pick(run, elder->watch == LIFE_SENSOR ? 2 : 8) == 0) {
            open_door(run, elder);
        }
    }
}

void elders_visit_offline(struct run *run)
{
    static const enum fact_kind kinds[] = {SEEN, NO_ANSWER, NO_ANSWER, PHONED, HOSPITAL};
    for (struct elder *elder = run->elders; elder < run->elders + run->elders_len; elder++) {
        if (!elder->is_gone && station_of_grid(elder->grid) == 0 && pick(run, 3) == 0) {
            struct fact fact = {.kind = kinds[pick(run, sizeof kinds / sizeof kinds[0])],
                                .day = day_of_instant(now_of(run))};
            run_set_clock(run, now_of(run) + 1);
            stage_make(
                &run->stage, &run->clerks[0], OP_CARE_ENTER,
                TEXT(run, "{'by':'staff0','person':'%s',%s}", elder->id, say_entry(run, fact)),
                run->op);
            if (run->is_verbose) {
                printf("offline, elder %d %s\n", (int)(elder - run->elders), say_entry(run, fact));
            }
            note(run, elder, fact);
            run->met[MET_OFFLINE]++;
        }
    }
}

/* ---- moves and merges ---- */

/* Accepts an elder's transfer to the area `grid` of the other station. The elder's new record
 * carries over an open hospital stay, failed visit or absence. */
static void accept_transfer(struct run *run, struct elder *old, int grid)
{
    struct person before;
    int station = station_of_grid(grid), steward = staff_pick(run, station);
    CHECK(people_find(hub_of(run), old->id, &before));
    if (run->elders_len == ELDERS_MAX ||
        !run_act(run, station, OP_RESIDENT, nullptr,
                 TEXT(run, "%s,'arrives':'%s','steward':'%s','cares':{'week':'week'}",
                      say_address(run, grid, 1), old->id, run->clerks[steward].member.id))) {
        return;
    }
    struct elder *elder = adopt(run, grid, 1, steward);
    struct expectation open = model_expect(old, now_of(run));
    if (open.is_in_hospital) {
        model_add_fact(elder, (struct fact){.kind = SAID_HOSPITAL,
                                            .day = day_of_instant(before.state_at),
                                            .at = before.state_at});
        /* This undone fact keeps later entries from being dated before the elder's arrival, when
         * they would belong to the old station. */
        note(run, elder, (struct fact){.kind = SAID_HOSPITAL, .is_undone = true});
    } else if (open.has_failed) {
        note(run, elder, (struct fact){.kind = NO_ANSWER, .day = open.failed_on});
    } else if (open.absent_until > elder->since) {
        note(run, elder,
             (struct fact){.kind = AWAY, .day = open.away_on, .back_on = open.absent_until - 1});
    }
    old->is_gone = true;
    run->met[MET_ACCEPT]++;
}

static void go_on_with_transfer(struct run *run, struct elder *elder)
{
    int from = station_of_grid(elder->grid), grid = (elder->grid + GRIDS / STATIONS) % GRIDS;
    int to = station_of_grid(grid), choice = pick(run, 4);
    if (elder->transfer == NO_TRANSFER || (elder->transfer == DECLINED && choice < 2)) {
        run_act(run, find_actor(elder), OP_CARE_MOVE, elder,
                TEXT(run, "'to':'%s','estate':'%s','consent':'child'", station_ids[to],
                     grid_ids[grid]));
        elder->transfer = WAITING;
        elder->asked_at = now_of(run);
        run->met[MET_ASK]++;
    } else if (elder->transfer == DECLINED || choice == 0) {
        run_act(run, from, OP_CARE_MOVE_END, elder, "");
        elder->transfer = NO_TRANSFER;
        run->met[MET_WITHDRAW]++;
    } else if (choice == 1) {
        run_act(run, to, OP_CARE_MOVE_END, elder, "'why':'other'");
        elder->transfer = DECLINED;
        run->met[MET_DECLINE]++;
    } else {
        accept_transfer(run, elder, grid);
    }
}

static void change_address(struct run *run, struct elder *elder)
{
    elder->grid ^= pick(run, 2);
    elder->building = 1 + elder->building % 3;
    run_act(run, station_of_grid(elder->grid), OP_RESIDENT, elder,
            TEXT(run, "%s,'version':%d", say_address(run, elder->grid, elder->building),
                 read_version(run, elder)));
    run->met[MET_ADDRESS]++;
}

static bool may_merge(const struct run *run, const struct elder *elder)
{
    return !elder->is_gone && elder->transfer == NO_TRANSFER && elder->watch == NO_WATCH &&
           elder->n < FACTS_MAX / 4 && !model_expect(elder, now_of(run)).is_in_hospital;
}

static void merge(struct run *run, struct elder *kept)
{
    struct elder *other = run->elders, *end = run->elders + run->elders_len;
    while (other < end && (other == kept || !may_merge(run, other) ||
                           station_of_grid(other->grid) != station_of_grid(kept->grid))) {
        other++;
    }
    if (other == end || !may_merge(run, kept)) {
        return;
    }
    CHECK(run_act(run, station_of_grid(kept->grid), OP_RESIDENT, kept,
                  TEXT(run, "%s,'version':%d,'merge':'%s','merge_version':%d,'state':'here'",
                       say_address(run, kept->grid, kept->building), read_version(run, kept),
                       other->id, read_version(run, other))));
    if (run->is_verbose) {
        printf("the duplicate was elder %d\n", (int)(other - run->elders));
    }
    for (size_t i = 0; i < other->n; i++) {
        model_add_fact(kept, other->facts[i]);
    }
    for (size_t i = 0; i < kept->n; i++) {
        kept->facts[i].is_fixed = true;
    }
    kept->steward = kept->steward != NOBODY ? kept->steward : other->steward;
    kept->since = other->since < kept->since ? other->since : kept->since;
    kept->opened_at = other->opened_at < kept->opened_at ? other->opened_at : kept->opened_at;
    kept->merged_at = now_of(run);
    other->n = 0;
    other->is_gone = true;
    run->met[MET_MERGE]++;
    elders_add(run, other->grid);
}

static void end_care(struct run *run, struct elder *elder)
{
    int choice = pick(run, 3), by = station_of_grid(elder->grid);
    struct fact moved = {.kind = MOVED, .day = day_of_instant(now_of(run))};
    if (choice == 0) {
        elder->is_gone = run_act(run, by, OP_CARE_CLOSE, elder, "");
    } else if (choice == 1) {
        elder->is_gone = run_act(run, by, OP_RESIDENT_STATE, elder, "'state':'died'");
    } else {
        elder->is_gone = run_act(run, by, OP_CARE_ENTER, elder, say_entry(run, moved));
    }
    if (elder->is_gone) {
        run->met[MET_CARE_ENDED]++;
        elders_add(run, elder->grid);
    }
}

void elders_change(struct run *run)
{
    for (struct elder *elder = run->elders; elder < run->elders + run->elders_len; elder++) {
        if (!elder->is_gone && elder->transfer != NO_TRANSFER && pick(run, 3) == 0) {
            go_on_with_transfer(run, elder);
        }
    }
    struct elder *elder = elders_pick(run);
    int choice = pick(run, 8);
    if (elder == nullptr || elder->transfer != NO_TRANSFER) {
        return;
    }
    if (choice < 3) {
        go_on_with_transfer(run, elder);
    } else if (choice < 5) {
        change_address(run, elder);
    } else if (choice < 7) {
        merge(run, elder);
    } else {
        end_care(run, elder);
    }
}
