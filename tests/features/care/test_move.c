/* Tests transfers of an elder's care between two stations. world_stop also checks that rebuilding
 * the tables from the op log gives the same rows. */
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "features/care/care.h"
#include "features/care/concern.h"
#include "features/care/move.h"
#include "features/residents/enter.h"
#include "lib/db/db.h"
#include "support/check.h"
#include "support/hire.h"

#define ESTATE(id, station, grid)                                                                  \
    ",[\"estate\",\"" id "\",{\"id\":\"" id "\",\"station\":\"" station "\",\"grid\":\"" grid      \
    "\",\"name\":\"E\",\"buildings\":[{\"first\":1,\"last\":2}]}]"
#define PLAN(station)                                                                              \
    ",[\"care\",\"" station "\",{\"id\":\"" station "\",\"station\":\"" station "\","              \
    "\"erase_days\":90,\"kinds\":[{\"id\":\"week\",\"name\":\"W\",\"way\":\"visit\","              \
    "\"every_days\":7},{\"id\":\"ring\",\"name\":\"C\",\"way\":\"call\",\"every_days\":60,"        \
    "\"until\":\"23:00\",\"consent\":true}]}]"
#define STATION(id)                                                                                \
    ",[\"station\",\"" id "\",{\"id\":\"" id "\",\"name\":\"S\",\"phone\":\"000\","                \
    "\"desk\":{\"opens\":\"08:30\",\"closes\":\"17:30\"}}]"

static const char content[] = STATION("river") STATION("bare") PLAN("demo") PLAN("river")
    ESTATE("near", "demo", "g1") ESTATE("bank", "river", "r1") ESTATE("field", "bare", "b1");

struct stage {
    struct world world;
    struct store *hub;
    struct clerk head, other;
    struct arena arena;
    const char *elder, *visit;
    const char *last; /* the id of the last op */
};

/* Parses `fields` as the members of a JSON object, with ' for " and $ for the elder's id. */
static json_t *parse(struct stage *s, const char *fields)
{
    SCOPED_BUF text = {};
    buf_putc(&text, '{');
    for (const char *at = fields; *at != '\0'; at++) {
        if (*at == '$') {
            buf_puts(&text, s->elder);
        } else {
            buf_putc(&text, (char)(*at == '\'' ? '"' : *at));
        }
    }
    buf_putc(&text, '}');
    json_t *body = json_loads(text.data, 0, nullptr);
    CHECK(body != nullptr);
    return body;
}

static enum reason act(struct stage *s, const char *by, enum op_kind kind, const char *fields)
{
    struct verdict verdict;
    struct op_id id;
    bool is_sealed = kind == OP_RESIDENT || kind == OP_CARE_ASSESS || kind == OP_CARE_MOVE;
    json_t *body = parse(s, fields);
    if (by == nullptr) {
        json_object_set_new(body, "by", json_string("head"));
    }
    CHECK_INT(people_enter(s->hub, by, kind, body, is_sealed ? parse(s, "'name':'Wang'") : nullptr,
                           &id, &verdict),
              OK);
    char *hex = arena_alloc(&s->arena, PERSON_ID_SIZE);
    hex_encode(id.bytes, OP_ID_SIZE, hex);
    s->last = hex;
    return verdict.reason;
}

#define MUST(s, by, kind, fields) CHECK_INT(act((s), (by), (kind), (fields)), REASON_NONE)
#define TEXT(s, ...) arena_printf(&(s)->arena, __VA_ARGS__)
#define HER "'person':'$'"
#define ASK HER ",'to':'river','estate':'bank','consent':'child'"
#define AT_BANK "'station':'river','estate':'bank','building':1"
#define ACCEPT AT_BANK ",'arrives':'$','steward':'other','cares':{'week':'week','ring':'ring'}"

static const char *entry(struct stage *s, const char *way, const char *result)
{
    return TEXT(s, HER ",'way':'%s','result':'%s','day':%d", way, result,
                (int)day_of_instant(s->world.clock.wall));
}

static void pass_days(struct stage *s, int days)
{
    for (int i = 0; i < days; i++) {
        s->world.clock.wall += DAY_S;
        s->world.clock.mono_ms += (int64_t)DAY_S * 1000;
        world_hub_time(&s->world);
    }
    world_settle(&s->world);
}

static void start(struct stage *s)
{
    world_start(&s->world, 1);
    s->hub = s->world.hub.store;
    fixture_publish_changed(s->hub, 2, nullptr, nullptr, content);
    hire_alone(&s->world, "other", MEMBER_HEAD, "river", &s->other);
    hire(&s->world, "head", MEMBER_HEAD, "demo", &s->head);
    MUST(s, "head", OP_RESIDENT, "'station':'demo','estate':'near','building':1");
    s->elder = s->last;
    CHECK_INT(world_int(s->hub, "SELECT count(*) FROM staff_item WHERE kind = 'excess'"), 0);
    MUST(s, "head", OP_CARE_OPEN, HER);
    MUST(s, "head", OP_CARE_ASSESS, HER ",'carried':true");
    MUST(s, "head", OP_CARE_BEGIN, HER ",'care':'week'");
    MUST(s, "head", OP_CARE_BEGIN, HER ",'care':'ring','consent':'self'");
    MUST(s, "head", OP_CARE_ENTER, entry(s, "visit", "seen"));
    s->visit = s->last;
    world_settle(&s->world);
}

static void stop(struct stage *s)
{
    world_stop(&s->world);
    arena_fini(&s->arena);
}

static enum care_move_state find_state(struct stage *s)
{
    struct care_move move;
    care_move_find(s->hub, s->elder, &move);
    return move.state;
}

static bool is_kept(struct stage *s, int64_t op)
{
    return db_int(store_db(s->hub), 0, "SELECT 1 FROM envelope WHERE op = ?1 AND box IS NOT NULL",
                  "i", op) != 0;
}

/* Makes an op at the kiosk, which does not send it yet. */
static struct op_id make_offline(struct stage *s, enum op_kind kind, const char *fields)
{
    static struct intent intent;
    struct intent_answer answer;
    struct op_maker maker = maker_of(&s->world.kiosks[0]);
    json_auto_t *body = parse(s, TEXT(s, "%s,'by':'head'", fields));
    memset(&intent, 0, sizeof intent);
    intent.kind = kind;
    intent.is_signed = intent.is_whole = true;
    intent.signer = s->head.keys;
    str_copy(intent.whole.by, sizeof intent.whole.by, "head");
    json_dumpb(body, intent.whole.body, sizeof intent.whole.body - 1, JSON_COMPACT);
    intent_submit(&maker, &intent, &answer);
    CHECK_INT(answer.verdict.reason, REASON_AWAITING_HUB);
    return answer.op;
}

static void test_at_kiosk(void)
{
    static struct stage s;
    start(&s);
    make_offline(&s, OP_CARE_MOVE, ASK);
    struct op_id ending = make_offline(&s, OP_RESIDENT_STATE, HER ",'state':'moved'");
    world_settle(&s.world);
    CHECK_INT(work_verdict(&s.world, &ending).reason, REASON_MOVE_WAITING);
    CHECK_INT(care_escape_of(s.world.kiosks[0].store, s.elder), CARE_CARRY);
    make_offline(&s, OP_CARE_MOVE_END, HER);
    world_settle(&s.world);
    CHECK_INT(find_state(&s), MOVE_ENDED);
    stop(&s);
}

static void test_care_goes_on(void)
{
    static struct stage s;
    struct care_file old = {}, file;
    struct care_standing standing;
    struct care_move move;
    start(&s);
    struct store *kiosk = s.world.kiosks[0].store;
    MUST(&s, "head", OP_CARE_MOVE, ASK);
    pass_days(&s, CARE_MOVE_LATE_DAYS + 1);
    CHECK(care_move_find(s.hub, s.elder, &move) && care_move_is_late(&move, s.world.clock.wall));
    CHECK(is_kept(&s, move.op) && care_file_find(s.hub, s.elder, &old));
    CHECK_INT(care_escape_of(kiosk, s.elder), CARE_CARRY);
    CHECK_INT(world_int(s.hub, "SELECT count(*) FROM feed WHERE scope = 'station:river'"
                               " AND tbl IN('resident', 'care_file', 'care_entry')"),
              0);

    MUST(&s, "other", OP_RESIDENT, ACCEPT);
    const char *moved = s.last;
    CHECK_INT(act(&s, "other", OP_RESIDENT, ACCEPT), REASON_MOVE_SETTLED);
    world_settle(&s.world);
    CHECK_INT(care_escape_of(kiosk, s.elder), CARE_NO_FILE);
    CHECK(!people_find(kiosk, moved, &file.person));
    CHECK_INT(world_int(s.hub, "SELECT count(*) FROM feed WHERE scope = 'station:river'"
                               " AND tbl IN('resident', 'care_file', 'care_entry')"),
              2);

    /* Neither a change in the register nor an undone visit brings the elder back to the old
     * station. */
    CHECK_INT(act(&s, "head", OP_RESIDENT_STATE, HER ",'state':'here'"), REASON_MOVE_GONE);
    CHECK_INT(world_int(s.hub, "SELECT count(*) FROM report_presence WHERE station = 'demo'"), 1);
    MUST(&s, "head", OP_CARE_UNDO, TEXT(&s, HER ",'op':'%s','restores':1", s.visit));
    CHECK_INT(care_escape_of(s.hub, s.elder), CARE_NO_FILE);

    /* The elder's register entry at the old station is erased, and the care assessment stays with
     * the new care file. */
    pass_days(&s, PEOPLE_ERASE_DAYS + 2);
    CHECK(care_file_find(s.hub, moved, &file) && !file.is_over && file.is_carried);
    CHECK(!is_kept(&s, old.person.op) && !is_kept(&s, move.op));
    CHECK(file.sealed == old.sealed && is_kept(&s, file.sealed) && file.signed_at == 0);
    CHECK_STR(file.steward, "other");
    care_stand(s.hub, &file, s.world.clock.wall, &standing);
    CHECK_INT(standing.dues_len, 2);
    CHECK_STR(standing.dues[1].consent, "self");
    stop(&s);
}

static void test_what_is_open_goes_along(const char *result, int days, unsigned concerns)
{
    static struct stage s;
    struct care_file file;
    struct care_standing standing;
    start(&s);
    day_number day = day_of_instant(s.world.clock.wall);
    MUST(&s, "head", OP_CARE_ENTER, entry(&s, "visit", result));
    MUST(&s, "head", OP_CARE_MOVE, ASK);
    pass_days(&s, days);
    /* A hospital stay that staff have not confirmed raises an alert. */
    if (days > CARE_STAY_DAYS) {
        CHECK_INT(act(&s, "other", OP_RESIDENT, ACCEPT), REASON_CARE_ALERT_OPEN);
        MUST(&s, "head", OP_CARE_ENTER, entry(&s, "visit", result));
    }
    MUST(&s, "other", OP_RESIDENT, ACCEPT);
    CHECK(care_file_find(s.hub, s.last, &file));
    care_stand(s.hub, &file, s.world.clock.wall, &standing);
    CHECK_INT(standing.failed_on, str_equal(result, "no_answer") ? day : 0);
    CHECK_INT(standing.away_on, str_equal(result, "away") ? day : 0);
    CHECK_INT(standing.stay.since, str_equal(result, "hospital") ? day : 0);
    CHECK_INT(care_find_concerns(&file, &standing, s.world.clock.wall), concerns);
    stop(&s);
}

static struct care_standing transfer(struct stage *s)
{
    struct care_file file;
    struct care_standing standing;
    MUST(s, "head", OP_CARE_MOVE, ASK);
    MUST(s, "other", OP_RESIDENT, ACCEPT);
    CHECK(care_file_find(s->hub, s->last, &file));
    care_stand(s->hub, &file, s->world.clock.wall, &standing);
    return standing;
}

static void test_an_announced_absence_goes_along(void)
{
    static struct stage s;
    start(&s);
    day_number day = day_of_instant(s.world.clock.wall);
    MUST(&s, "head", OP_CARE_ENTER,
         TEXT(&s, "%s,'exact':'planned','exact_way':'call','leaves':%d,'returns':%d",
              entry(&s, "visit", "later"), (int)day + 3, (int)day + 9));
    MUST(&s, "head", OP_CARE_ENTER, entry(&s, "visit", "no_answer"));
    struct care_standing standing = transfer(&s);
    CHECK_INT(standing.trip.leaves_on, day + 3);
    CHECK_INT(standing.trip.back_on, day + 9);
    CHECK(standing.place == CARE_AT_HOME && standing.failed_on == day);
    stop(&s);
}

/* A member who did not know of the absence has seen the elder, who may therefore be at home. */
static void test_an_absence_in_doubt_pauses_no_care_at_the_new_station(void)
{
    static struct stage s;
    start(&s);
    MUST(&s, "head", OP_CARE_ENTER, entry(&s, "visit", "away"));
    MUST(&s, "head", OP_CARE_ENTER, TEXT(&s, "%s,'says':'nothing'", entry(&s, "visit", "seen")));
    CHECK_INT(transfer(&s).place, CARE_AT_HOME);
    stop(&s);
}

static void test_refusals(void)
{
    static struct stage s;
    start(&s);
    CHECK_INT(act(&s, "other", OP_RESIDENT, ACCEPT), REASON_MOVE_SETTLED);
    CHECK_INT(act(&s, "other", OP_CARE_MOVE, ASK), REASON_NO_RIGHT);
    CHECK_INT(act(&s, "head", OP_CARE_MOVE, HER ",'to':'river','estate':'bank'"),
              REASON_CARE_NO_CONSENT);
    CHECK_INT(act(&s, "head", OP_CARE_MOVE, HER ",'to':'bare','estate':'field','consent':'self'"),
              REASON_NOT_ALLOWED_NOW);
    MUST(&s, "head", OP_CARE_MOVE, ASK);
    CHECK_INT(act(&s, "head", OP_CARE_MOVE, ASK), REASON_MOVE_WAITING);
    CHECK_INT(act(&s, "head", OP_CARE_CLOSE, HER), REASON_MOVE_WAITING);
    CHECK_INT(act(&s, "head", OP_RESIDENT_STATE, HER ",'state':'moved'"), REASON_MOVE_WAITING);
    CHECK_INT(act(&s, "head", OP_CARE_ENTER, entry(&s, "visit", "moved")), REASON_MOVE_WAITING);
    CHECK_INT(act(&s, "head", OP_RESIDENT, ACCEPT), REASON_NO_RIGHT);
    CHECK_INT(act(&s, "head", OP_CARE_MOVE_END, HER ",'why':'other'"), REASON_NO_RIGHT);
    CHECK_INT(act(&s, "other", OP_CARE_MOVE_END, HER), REASON_NO_RIGHT);
    CHECK_INT(act(&s, "other", OP_RESIDENT, AT_BANK ",'arrives':'$','steward':'head'"),
              REASON_CARE_NO_STEWARD);

    MUST(&s, "head", OP_CARE_ENTER, entry(&s, "call", "unanswered"));
    CHECK_INT(act(&s, "other", OP_RESIDENT, ACCEPT), REASON_CARE_ALERT_OPEN);
    MUST(&s, "head", OP_CARE_ENTER, entry(&s, "call", "phoned"));

    MUST(&s, "other", OP_CARE_MOVE_END, HER ",'why':'elsewhere'");
    CHECK_INT(find_state(&s), MOVE_DECLINED);
    CHECK_INT(act(&s, "other", OP_RESIDENT, ACCEPT), REASON_MOVE_SETTLED);
    MUST(&s, "head", OP_CARE_MOVE, ASK);
    MUST(&s, "head", OP_CARE_MOVE_END, HER);
    CHECK_INT(act(&s, "other", OP_RESIDENT, ACCEPT), REASON_MOVE_SETTLED);
    CHECK_INT(care_escape_of(s.hub, s.elder), CARE_CARRY);
    stop(&s);
}

/* A pending transfer ends when the elder dies or the care file is closed. The close is made without
 * a staff member, as the hub does when a resident asks for erasure. */
static void test_transfer_ends_with_file(void)
{
    static struct stage s;
    start(&s);
    MUST(&s, "head", OP_CARE_MOVE, ASK);
    MUST(&s, "head", OP_RESIDENT_STATE, HER ",'state':'died'");
    CHECK_INT(find_state(&s), MOVE_ENDED);
    MUST(&s, "head", OP_RESIDENT_STATE, HER ",'state':'here'");
    MUST(&s, "head", OP_CARE_MOVE, ASK);
    CHECK_INT(find_state(&s), MOVE_WAITING);
    MUST(&s, nullptr, OP_CARE_CLOSE, HER);
    CHECK_INT(act(&s, "other", OP_RESIDENT, ACCEPT), REASON_MOVE_SETTLED);
    pass_days(&s, CARE_MOVE_LATE_DAYS + 1);
    CHECK_INT(world_int(s.hub, "SELECT count(*) FROM due WHERE kind = 'care_move'"), 0);
    stop(&s);
}

static void test_known_at_new_station(void)
{
    static struct stage s;
    static struct clerk officer;
    struct care_file file;
    start(&s);
    hire_alone(&s.world, "officer", MEMBER_OFFICER, "river", &officer);
    MUST(&s, "other", OP_RESIDENT, AT_BANK);
    const char *known = s.last, *her = TEXT(&s, "'person':'%s'", known);
    MUST(&s, "other", OP_CARE_OPEN, her);
    MUST(&s, "other", OP_CARE_STEWARD, TEXT(&s, "%s,'to':'officer'", her));
    MUST(&s, "other", OP_CARE_ASSESS, TEXT(&s, "%s,'carried':false", her));
    CHECK(care_file_find(s.hub, known, &file));
    int64_t own = file.sealed;
    MUST(&s, "head", OP_CARE_MOVE, ASK);
    CHECK_INT(act(&s, "officer", OP_CARE_MOVE_END, HER ",'why':'other'"), REASON_NO_RIGHT);
    MUST(&s, "other", OP_RESIDENT, TEXT(&s, ACCEPT ",%s,'version':1", her));
    pass_days(&s, 1);
    CHECK(care_file_find(s.hub, known, &file) && file.is_carried);
    CHECK(file.sealed == own && is_kept(&s, own));
    CHECK_STR(file.steward, "officer");
    CHECK_INT(world_int(s.hub, "SELECT count(*) FROM resident WHERE state = 'here'"), 1);
    stop(&s);
}

static void test_merged_while_in_hospital(void)
{
    static struct stage s;
    struct person person;
    start(&s);
    MUST(&s, "head", OP_CARE_MOVE, ASK);
    MUST(&s, "head", OP_RESIDENT, "'station':'demo','estate':'near','building':1");
    const char *kept = s.last;
    MUST(&s, "head", OP_RESIDENT,
         TEXT(&s,
              "'station':'demo','estate':'near','building':1,'person':'%s','version':1,"
              "'merge':'$','merge_version':1,'state':'in_hospital'",
              kept));
    s.elder = kept;
    instant since = s.world.clock.wall;
    pass_days(&s, 2);
    MUST(&s, "other", OP_RESIDENT, ACCEPT);
    CHECK(people_find(s.hub, s.last, &person) && person.state == PERSON_IN_HOSPITAL);
    CHECK_INT(person.state_at, since);
    CHECK_INT(care_escape_of(s.hub, s.last), CARE_CARRY);

    /* Undoing a mistaken visit record at the new station must not erase the hospital stay. */
    s.elder = s.last;
    MUST(&s, "other", OP_CARE_ENTER, entry(&s, "visit", "home"));
    MUST(&s, "other", OP_CARE_UNDO, TEXT(&s, HER ",'op':'%s','restores':1", s.last));
    CHECK(people_find(s.hub, s.elder, &person) && person.state == PERSON_IN_HOSPITAL);
    CHECK_INT(person.state_at, since);
    stop(&s);
}

int main(void)
{
    test_care_goes_on();
    test_what_is_open_goes_along("no_answer", 2, CARE_CONCERN_FAILED);
    test_what_is_open_goes_along("away", 1, 0);
    test_what_is_open_goes_along("hospital", 10, 0);
    test_an_announced_absence_goes_along();
    test_an_absence_in_doubt_pauses_no_care_at_the_new_station();
    test_refusals();
    test_at_kiosk();
    test_transfer_ends_with_file();
    test_known_at_new_station();
    test_merged_while_in_hospital();
    return check_done();
}
