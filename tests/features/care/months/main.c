/* Plays months of care at random, and compares the staff's pages, the messages and the figures with
 * a model. Stopping the stage compares the tables with a rebuild.
 *
 *   test_care_months [--seed N] [--count N] [--days N] [--verbose] */
#include <inttypes.h>
#include <stdlib.h>

#include "base/str.h"
#include "features/care/months/festival.h"
#include "features/care/months/run.h"
#include "features/residents/enter.h"
#include "features/sensors/source.h"
#include "support/check.h"

const char *const station_ids[STATIONS] = {"demo", "next"};
const char *const grid_ids[GRIDS] = {"north", "south", "east", "west"};

#define GRID(id, station)                                                                          \
    ",['grid','" id "',{'id':'" id "','station':'" station "','name':'G'}],"                       \
    "['estate','" id "',{'id':'" id "','station':'" station "','grid':'" id "','name':'E',"        \
    "'buildings':[{'first':1,'last':3}]}]"
#define SENSOR(id, more)                                                                           \
    ",['sensor','" id "',{'id':'" id "','station':'','name':'S'," more                             \
    "'events':[{'id':'d','name':'Door','field':'door','means':'life'}]}]"
static const char content[] =
    ",['escalation','y',{'id':'y','station':'next','mute':['kiosk']}],"
    "['care','n',{'id':'n','station':'next','erase_days':10,'kinds':["
    "{'id':'week','name':'W','way':'visit','every_days':7},"
    "{'id':'blue','name':'B','way':'curtain','every_days':1,'until':'10:00','consent':true},"
    "{'id':'ring','name':'C','way':'call','every_days':1,'until':'10:00'}]}]" GRID("north", "demo")
        GRID("south", "demo") GRID("east", "next") GRID("west", "next") SENSOR("door", "")
            SENSOR("life", "'life_hours':36,");

void run_set_clock(struct run *run, instant at)
{
    run->stage.world.clock.mono_ms += (at - now_of(run)) * 1000;
    run->stage.world.clock.wall = at;
}

static void print_time(const struct run *run)
{
    day_number day = day_of_instant(now_of(run));
    printf("seed %" PRId64 ", day %d, hour %d: ", run->seed, (int)(day - day_of_instant(TEST_NOW)),
           (int)((now_of(run) - instant_of_day(day, 0)) / HOUR_S));
}

void run_fail(const struct run *run, const struct elder *elder, const char *what)
{
    print_time(run);
    (void)fflush(stdout);
    check_fail("%s (elder %d)", what, elder != nullptr ? (int)(elder - run->elders) : NOBODY);
}

bool run_act(struct run *run, int by, enum op_kind kind, const struct elder *elder,
             const char *fields)
{
    struct verdict verdict;
    struct op_id id;
    char *text = arena_strdup(&run->arena, TEXT(run, "{%s}", fields));
    for (char *at = strchr(text, '\''); at != nullptr; at = strchr(at, '\'')) {
        *at = '"';
    }
    json_t *body = json_loads(text, 0, nullptr);
    if (elder != nullptr) {
        json_object_set_new(body, "person", json_string(elder->id));
    }
    run_set_clock(run, now_of(run) + 1);
    if (run->is_verbose) {
        print_time(run);
        printf("%s by %d, elder %d %s\n", op_kind_word(kind), by,
               elder != nullptr ? (int)(elder - run->elders) : NOBODY, text);
    }
    CHECK_INT(people_enter(hub_of(run), run->clerks[by].member.id, kind, body,
                           kind == OP_RESIDENT ? json_pack("{ss}", "name", MARKER) : nullptr, &id,
                           &verdict),
              OK);
    hex_encode(id.bytes, sizeof id.bytes, run->op);
    if (verdict.code != VERDICT_ACCEPTED && verdict.reason != REASON_CARE_ALERT_OPEN) {
        run_fail(run, elder, TEXT(run, "%s was refused: %d", op_kind_word(kind), verdict.reason));
    }
    return verdict.code == VERDICT_ACCEPTED;
}

static void start(struct run *run)
{
    char secret[SENSOR_SECRET_SIZE];
    rng_init(&run->rng, (uint64_t)run->seed);
    stage_start_with(&run->stage, ",'mute':['kiosk']", content);
    hire_end(&run->stage.world, "head");
    hire_end(&run->stage.world, "liu");
    CHECK_INT(sensor_source_add(hub_of(run),
                                &(struct sensor_source){.name = "aep", .format = SENSOR_AEP},
                                secret),
              OK);
    for (int i = 0; i < STATIONS; i++) {
        stage_add_channel(&run->stage, TEXT(run, "robot%d", i), MESSAGING_WECOM, station_ids[i]);
        stage_add_channel(&run->stage, TEXT(run, "sms%d", i), MESSAGING_ALIYUN, station_ids[i]);
        staff_hire(run, (struct post){MANAGER, i, 0});
    }
    run->watched = pick(run, STATIONS);
    staff_hire(run, (struct post){MANAGER, EVERYWHERE, 0});
    for (int grid = 0; grid < GRIDS; grid++) {
        staff_hire(run, (struct post){OFFICER, station_of_grid(grid), 1U << grid});
    }
    for (int i = 0; i < STATIONS; i++) {
        hire_alone(&run->stage.world, TEXT(run, "warden%d", i), MEMBER_WARDEN, station_ids[i],
                   &run->clerks[STAFF_MAX + i]);
    }
    for (int i = 0; i < 3 * GRIDS; i++) {
        elders_add(run, i % GRIDS);
    }
}

/* Moves the clock to this hour, lets the hub do what is due, and checks its messages. */
static void wait_until(struct run *run, day_number day, int hour, bool is_day)
{
    run_set_clock(run, instant_of_day(day, hour * HOUR_S + pick(run, HOUR_S / 2)));
    stage_pass(&run->stage, 1);
    check_messages(run, is_day);
    stage_clear(&run->stage);
}

static void play_day(struct run *run, day_number day)
{
    wait_until(run, day, pick(run, 9), false);
    check_lists(run, pick(run, STATIONS));
    wait_until(run, day, 9 + pick(run, 3), true);
    elders_visit(run);
    if (pick(run, 3) == 0) {
        elders_change(run);
        check_figures(run);
    }
    if (pick(run, 3) == 0) {
        staff_change(run);
        check_figures(run);
    }
    if (pick(run, 15) == 0) {
        world_restart_hub(&run->stage.world);
        run->met[MET_RESTART]++;
    }
    wait_until(run, day, 13 + pick(run, 5), true);
    check_lists(run, CHIEF + pick(run, run->staff_len - CHIEF));
    elders_visit(run);
    wait_until(run, day, 18 + pick(run, 6), false);
    check_lists(run, pick(run, FIXED_STAFF));
}

/* Simulates an outage in which staff work on at the offline kiosk, which syncs in the last night.
 * Returns the number of days. */
static int play_outage(struct run *run, day_number first)
{
    int days = 1 + pick(run, 4);
    world_settle(&run->stage.world);
    for (day_number day = first; day < first + days; day++) {
        run_set_clock(run, instant_of_day(day, 11 * HOUR_S));
        elders_visit_offline(run);
    }
    run_set_clock(run, instant_of_day(first + days - 1, 23 * HOUR_S));
    world_restart_hub(&run->stage.world);
    world_settle(&run->stage.world);
    run->met[MET_OUTAGE]++;
    return days;
}

static void play(struct run *run, int days)
{
    int failures = check_failures;
    day_number first = day_of_instant(TEST_NOW) + 1;
    start(run);
    for (day_number day = first; day < first + days && check_failures == failures; day++) {
        if (pick(run, 25) == 0) {
            day += play_outage(run, day);
        }
        play_day(run, day);
        arena_reset(&run->arena);
    }
    check_figures(run);
    stage_stop(&run->stage);
    arena_fini(&run->arena);
}

static int64_t read_option(int argc, char **argv, const char *name, int64_t value)
{
    for (int i = 1; i + 1 < argc; i++) {
        if (str_equal(argv[i], name)) {
            CHECK(str_to_int(argv[i + 1], 1, INT32_MAX, &value));
        }
    }
    return value;
}

int main(int argc, char **argv)
{
#define SITUATION_WORDS(name, words) words,
    static const char *const words[] = {SITUATION_LIST(SITUATION_WORDS)};
    constexpr int SAMPLE = 3;
    constexpr int DAYS = 90;
    constexpr int DAYS_MAX = 120;
    int64_t met[SITUATIONS] = {}, first = read_option(argc, argv, "--seed", 1);
    int64_t count = read_option(argc, argv, "--count", SAMPLE);
    int64_t days = read_option(argc, argv, "--days", DAYS);
    CHECK(days <= DAYS_MAX);
    for (int64_t seed = first; seed < first + count && days <= DAYS_MAX; seed++) {
        struct run *run = xalloc(sizeof *run);
        run->seed = seed;
        run->met = met;
        run->is_verbose = str_equal(argv[argc - 1], "--verbose");
        play(run, (int)days);
        free(run);
        met[MET_HALF_DAY] += festival_play(seed);
    }
    for (int i = 0; i < SITUATIONS; i++) {
        printf("%8" PRId64 " %s\n", met[i], words[i]);
        if (met[i] == 0 && count >= SAMPLE && days >= DAYS) {
            check_fail("the histories had no %s", words[i]);
        }
    }
    return check_done();
}
