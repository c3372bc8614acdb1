/* Tests merging two entries of the register of residents, on a hub with two kiosks. world_stop also
 * checks that rebuilding the tables from the op log gives the same rows. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/store/records/query.h"
#include "features/care/standing.h"
#include "features/residents/alike.h"
#include "features/residents/enter.h"
#include "lib/db/db.h"
#include "support/check.h"
#include "support/hire.h"

#define ESTATE(id, grid)                                                                           \
    ",[\"estate\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"grid\":\"" grid "\","       \
    "\"name\":\"E\",\"buildings\":[{\"first\":1,\"last\":2}]}]"
#define SEALED "SELECT count(*) FROM envelope WHERE box IS NOT NULL"
#define STORED_BLOCKS "SELECT count(box) FROM resident_block"

static const char content[] = ESTATE("near", "g1")
    ESTATE("far", "g2") ",[\"care\",\"c\",{\"id\":\"c\",\"station\":\"demo\",\"erase_days\":90,"
                        "\"kinds\":[{\"id\":\"week\",\"name\":\"W\",\"way\":\"visit\","
                        "\"every_days\":7},{\"id\":\"ring\",\"name\":\"C\",\"way\":\"call\","
                        "\"every_days\":60,\"until\":\"23:00\",\"consent\":true}]}]";

struct stage {
    struct world world;
    struct store *hub;
    struct clerk head, officer, warden;
    struct arena arena;
    const char *kept, *duplicate;
    struct op_id last;
};

/* Makes an op at the hub, takes ownership of the body, and returns the reason in the verdict. If
 * `name` is not NULL, the op carries it as personal data. */
static enum reason act(struct stage *s, const char *by, enum op_kind kind, json_t *body,
                       const char *name)
{
    struct verdict verdict;
    json_t *personal =
        name != nullptr ? json_pack("{ss ss}", "name", name, "born", "1940-01-02") : nullptr;
    CHECK_INT(people_enter(s->hub, by, kind, body, personal, &s->last, &verdict), OK);
    return verdict.reason;
}

static const char *last_id(struct stage *s)
{
    char *id = arena_alloc(&s->arena, PERSON_ID_SIZE);
    hex_encode(s->last.bytes, OP_ID_SIZE, id);
    return id;
}

static json_t *make_place(const char *estate)
{
    return json_pack("{ss ss si}", "station", "demo", "estate", estate, "building", 1);
}

static const char *enter(struct stage *s, const char *estate, const char *name)
{
    CHECK_INT(act(s, "head", OP_RESIDENT, make_place(estate), name), REASON_NONE);
    return last_id(s);
}

/* Returns an op body that names this person. It is `more` with that member added, or a new object
 * if `more` is NULL. */
static json_t *about(const char *person, json_t *more)
{
    json_t *body = more != nullptr ? more : json_object();
    json_object_set_new(body, "person", json_string(person));
    return body;
}

static void must(struct stage *s, const char *by, enum op_kind kind, const char *person,
                 json_t *more)
{
    CHECK_INT(act(s, by, kind, about(person, more), nullptr), REASON_NONE);
}

static json_t *make_entry(const struct stage *s, const char *way, const char *result)
{
    return json_pack("{ss ss si}", "way", way, "result", result, "day",
                     (int)day_of_instant(s->world.clock.wall));
}

static enum reason merge(struct stage *s, const char *by, const char *kept, const char *duplicate,
                         int duplicate_version)
{
    struct person person;
    CHECK(people_find(s->hub, kept, &person));
    json_t *body = about(kept, make_place("near"));
    json_object_set_new(body, "version", json_integer(person.version));
    json_object_set_new(body, "merge", json_string(duplicate));
    json_object_set_new(body, "merge_version", json_integer(duplicate_version));
    return act(s, by, OP_RESIDENT, body, "Wang");
}

/* Makes an op at the first kiosk, which does not send it yet. Takes ownership of the body. */
static void make_offline(struct stage *s, enum op_kind kind, json_t *body)
{
    static struct intent intent;
    struct intent_answer answer;
    struct op_maker maker = maker_of(&s->world.kiosks[0]);
    memset(&intent, 0, sizeof intent);
    intent.kind = kind;
    intent.is_signed = intent.is_whole = true;
    intent.signer = s->head.keys;
    str_copy(intent.whole.by, sizeof intent.whole.by, "head");
    json_object_set_new(body, "by", json_string("head"));
    json_dumpb(body, intent.whole.body, sizeof intent.whole.body - 1, JSON_COMPACT);
    json_decref(body);
    intent_submit(&maker, &intent, &answer);
    CHECK_INT(answer.verdict.reason, REASON_AWAITING_HUB);
}

static int64_t count(struct stage *s, struct store *store, const char *table, const char *person)
{
    const char *sql = arena_printf(&s->arena, "SELECT count(*) FROM %s WHERE person = ?1", table);
    int64_t n = db_int(store_db(store), -1, sql, "s", person);
    db_forget(store_db(store), sql);
    return n;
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
    world_start(&s->world, 2);
    s->hub = s->world.hub.store;
    fixture_publish_changed(s->hub, 2, nullptr, nullptr, content);
    hire(&s->world, "head", MEMBER_HEAD, "demo", &s->head);
    hire(&s->world, "officer", MEMBER_OFFICER, "demo", &s->officer);
    s->kept = enter(s, "near", "Wang");
    s->duplicate = enter(s, "near", "Wong");
}

static void stop(struct stage *s)
{
    world_stop(&s->world);
    arena_fini(&s->arena);
}

static void fill_files(struct stage *s)
{
    const char *both[] = {s->kept, s->duplicate};
    for (int i = 0; i < 2; i++) {
        must(s, i == 0 ? "head" : "officer", OP_CARE_OPEN, both[i], nullptr);
        must(s, "head", OP_CARE_BEGIN, both[i], json_pack("{ss}", "care", "week"));
        must(s, "head", OP_CARE_ENTER, both[i], make_entry(s, "visit", "seen"));
        CHECK_INT(act(s, "head", OP_CARE_ASSESS,
                      about(both[i], json_pack("{sb}", "carried", i == 0)), "x"),
                  REASON_NONE);
    }
    must(s, "head", OP_CARE_BEGIN, s->duplicate,
         json_pack("{ss ss}", "care", "ring", "consent", "child"));
    must(s, "head", OP_SENSOR_ATTACH, s->duplicate,
         json_pack("{ss ss ss ss}", "station", "demo", "source", "s", "code", "1", "type", "t"));
    hire_alone(&s->world, "warden", MEMBER_WARDEN, "demo", &s->warden);
    CHECK_INT(act(s, nullptr, OP_WARDEN_ASSIGN,
                  json_pack("{ss ss si s[s]}", "member", "warden", "estate", "near", "building", 1,
                            "people", s->duplicate),
                  nullptr),
              REASON_NONE);
    world_settle(&s->world);
}

static void check_node(struct stage *s, struct store *store)
{
    struct care_file file;
    struct care_standing standing;
    CHECK(!care_file_find(store, s->duplicate, &file) && file.person.number == 0);
    CHECK(care_file_find(store, s->kept, &file) && !file.is_over && file.is_carried);
    CHECK_STR(file.steward, "head");
    care_stand(store, &file, s->world.clock.wall, &standing);
    CHECK_INT(standing.dues_len, 2);
    CHECK_STR(standing.dues[1].consent, "child");
    CHECK_INT(count(s, store, "care_entry", s->kept), 3);
    CHECK_INT(count(s, store, "care_entry", s->duplicate) +
                  count(s, store, "care_file", s->duplicate) +
                  count(s, store, "care_rhythm", s->duplicate),
              0);
}

static void test_history_follows(void)
{
    static struct stage s;
    start(&s);
    fill_files(&s);
    /* A kiosk that has not heard of the merge records a visit to the duplicate, closes its care
     * file and marks it as moved away. */
    make_offline(&s, OP_CARE_ENTER, about(s.duplicate, make_entry(&s, "visit", "seen")));
    make_offline(&s, OP_CARE_CLOSE, about(s.duplicate, nullptr));
    make_offline(&s, OP_RESIDENT_STATE, about(s.duplicate, json_pack("{ss}", "state", "moved")));
    CHECK_INT(merge(&s, "officer", s.kept, s.duplicate, 1), REASON_NONE);
    world_settle(&s.world);
    check_node(&s, s.hub);
    check_node(&s, s.world.kiosks[0].store);
    check_node(&s, s.world.kiosks[1].store);
    CHECK_INT(count(&s, s.hub, "sensor_device", s.kept), 1);
    CHECK_INT(count(&s, s.hub, "warden_elder", s.kept), 1);
    CHECK_INT(count(&s, s.hub, "warden_elder", s.duplicate) +
                  count(&s, s.hub, "care_event", s.duplicate),
              0);

    /* The duplicate's resident number is not reused. After a second merge, a visit to the first
     * duplicate counts for the final entry. */
    struct person third;
    CHECK(people_find(s.hub, enter(&s, "near", "Weng"), &third) && third.number == 3);
    CHECK_INT(merge(&s, "head", third.id, s.kept, 2), REASON_NONE);
    must(&s, "head", OP_CARE_ENTER, s.duplicate, make_entry(&s, "visit", "seen"));
    CHECK_INT(count(&s, s.hub, "care_entry", third.id), 4);

    /* Six envelopes of personal data stay until the resident is erased: four former versions of the
     * register entries, the present one, and the later care assessment. */
    pass_days(&s, 1);
    CHECK_INT(world_int(s.hub, SEALED), 6);
    must(&s, "head", OP_RESIDENT_STATE, third.id, json_pack("{ss}", "state", "died"));
    pass_days(&s, PEOPLE_ERASE_DAYS + 2);
    CHECK_INT(world_int(s.hub, SEALED), 0);
    CHECK_INT(world_int(s.hub, "SELECT count(box) FROM resident_copy"), 0);
    stop(&s);
}

/* Undoing a visit recomputes the resident's state from the ops and visits of both merged
 * entries. */
static void test_undo_after_merge(void)
{
    static struct stage s;
    struct person person;
    start(&s);
    must(&s, "head", OP_CARE_OPEN, s.duplicate, nullptr);
    must(&s, "head", OP_CARE_ENTER, s.duplicate, make_entry(&s, "visit", "hospital"));
    CHECK_INT(merge(&s, "head", s.kept, s.duplicate, 1), REASON_NONE);
    must(&s, "head", OP_CARE_ENTER, s.kept, make_entry(&s, "visit", "seen"));
    const char *visit = last_id(&s);
    must(&s, "head", OP_RESIDENT_STATE, s.duplicate, json_pack("{ss}", "state", "died"));
    must(&s, "head", OP_CARE_UNDO, s.kept, json_pack("{ss si}", "op", visit, "restores", 1));
    CHECK(people_find(s.hub, s.kept, &person));
    CHECK_INT(person.state, PERSON_DIED);
    stop(&s);
}

static void test_refusals(void)
{
    static struct stage s;
    start(&s);
    const char *far = enter(&s, "far", "Wang"), *gone = enter(&s, "near", "Wang");
    must(&s, "head", OP_RESIDENT_STATE, gone, json_pack("{ss}", "state", "moved"));
    CHECK_INT(merge(&s, "officer", s.kept, far, 1), REASON_NO_RIGHT);
    CHECK_INT(merge(&s, "head", s.kept, s.kept, 1), REASON_BAD_BODY);
    CHECK_INT(merge(&s, "head", s.kept, gone, 1), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(merge(&s, "head", s.kept, s.duplicate, 2), REASON_RESIDENT_CHANGED);
    must(&s, "head", OP_CARE_OPEN, s.duplicate, nullptr);
    must(&s, "head", OP_CARE_BEGIN, s.duplicate,
         json_pack("{ss ss}", "care", "ring", "consent", "self"));
    must(&s, "head", OP_CARE_ENTER, s.duplicate, make_entry(&s, "call", "unanswered"));
    CHECK_INT(merge(&s, "head", s.kept, s.duplicate, 1), REASON_CARE_ALERT_OPEN);
    must(&s, "head", OP_CARE_ENTER, s.duplicate, make_entry(&s, "call", "phoned"));
    CHECK_INT(merge(&s, "head", s.kept, s.duplicate, 1), REASON_NONE);
    CHECK_INT(count(&s, s.hub, "care_file", s.kept), 1);
    CHECK_INT(merge(&s, "head", s.kept, s.duplicate, 1), REASON_UNKNOWN_RESIDENT);
    stop(&s);
}

/* Returns the register's list of residents, as this staff member sees it, with each row as
 * NAME:FLAGS and a * after a possible duplicate. */
static const char *say_listing(struct stage *s, const struct clerk *to)
{
    struct ledger_call call = {.store = s->hub,
                               .keys = &s->world.hub.keys,
                               .member = &to->member,
                               .arena = &s->arena,
                               .catalogue = store_catalogue(s->hub),
                               .station = "demo"};
    struct listing listing = listing_read(&call);
    const uint32_t *older = alike_find_all(&call, listing);
    const char *said = "";
    for (size_t i = 0; i < listing.n; i++) {
        unsigned flags = listing.rows[i].flags & (LISTING_HAS_FILE | LISTING_HAS_ENDED);
        said = arena_printf(&s->arena, "%s%s:%u%s ", said, listing.rows[i].name, flags,
                            older[i] != 0 ? "*" : "");
    }
    return said;
}

/* Checks the list of residents after an op that has invalidated one of its cached blocks. It must
 * be the same before and after the block is cached again. */
static void expect_listing(struct stage *s, const char *expected)
{
    CHECK(world_int(s->hub, STORED_BLOCKS) < 2);
    CHECK_STR(say_listing(s, &s->head), expected);
    CHECK_INT(store_begin(s->hub), OK);
    for (int i = 0; i < 2; i++) {
        (void)listing_catch_up(s->hub, &s->world.hub.keys, true);
    }
    CHECK_INT(store_commit(s->hub), OK);
    CHECK_INT(world_int(s->hub, STORED_BLOCKS), 2);
    CHECK_STR(say_listing(s, &s->head), expected);
}

static void test_listing_follows(void)
{
    static struct stage s;
    start(&s);
    const char *far = enter(&s, "far", "Wang");
    expect_listing(&s, "Wang:0* Wang:0 Wong:0 ");
    CHECK_STR(say_listing(&s, &s.officer), "Wang:0 Wong:0 ");
    must(&s, "head", OP_CARE_OPEN, s.duplicate, nullptr);
    expect_listing(&s, "Wang:0* Wang:0 Wong:1 ");
    json_t *moved = json_pack("{ss si ss}", "person", far, "version", 1, "apart", s.kept);
    json_object_update_new(moved, make_place("near"));
    CHECK_INT(act(&s, "head", OP_RESIDENT, moved, "Wang"), REASON_NONE);
    expect_listing(&s, "Wang:0 Wong:1 Wang:0 ");
    CHECK_INT(merge(&s, "head", s.duplicate, s.kept, 1), REASON_NONE);
    expect_listing(&s, "Wang:1 Wang:0 ");
    must(&s, "head", OP_RESIDENT_STATE, far, json_pack("{ss}", "state", "died"));
    expect_listing(&s, "Wang:1 Wang:16 ");
    pass_days(&s, PEOPLE_ERASE_DAYS + 1);
    CHECK_STR(say_listing(&s, &s.head), "Wang:1 ");
    stop(&s);
}

int main(void)
{
    test_history_follows();
    test_undo_after_merge();
    test_refusals();
    test_listing_follows();
    return check_done();
}
