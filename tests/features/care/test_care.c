/* Care files and their entries on a hub and two terminals. world_stop holds a rebuild against what
 * is live. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/pages/ledger.h"
#include "core/staff/access.h"
#include "core/staff/member.h"
#include "core/staff/owner.h"
#include "core/store/records/query.h"
#include "features/care/care.h"
#include "features/care/entry.h"
#include "features/residents/enter.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/hire.h"

static const char content[] =
    ",[\"estate\",\"e\",{\"id\":\"e\",\"station\":\"demo\",\"grid\":\"g1\",\"name\":\"E\","
    "\"buildings\":[{\"first\":1,\"last\":2,\"units\":1,\"floors\":1,\"rooms\":1}]}]"
    ",[\"estate\",\"far\",{\"id\":\"far\",\"station\":\"demo\",\"grid\":\"g2\",\"name\":\"F\","
    "\"buildings\":[{\"first\":1,\"last\":2,\"units\":1,\"floors\":1,\"rooms\":1}]}]"
    ",[\"jot\",\"jot\",{\"id\":\"jot\",\"name\":\"J\",\"for_staff\":true,"
    "\"urgencies\":[{\"id\":\"u\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":2}}],"
    "\"fields\":[{\"id\":\"what\",\"kind\":\"text\",\"label\":\"W\",\"max\":100}],"
    "\"contact\":{\"phone\":\"optional\",\"name\":\"none\"}}]"
    ",[\"care\",\"c\",{\"id\":\"c\",\"station\":\"demo\",\"erase_days\":10,\"kinds\":["
    "{\"id\":\"week\",\"name\":\"W\",\"way\":\"visit\",\"every_days\":7},"
    "{\"id\":\"round\",\"name\":\"R\",\"way\":\"patrol\",\"every_days\":2},"
    "{\"id\":\"blue\",\"name\":\"B\",\"way\":\"curtain\",\"every_days\":1,\"until\":\"23:00\","
    "\"consent\":true},"
    "{\"id\":\"ring\",\"name\":\"C\",\"way\":\"call\",\"every_days\":1,\"until\":\"23:00\"}]}]";

struct stage {
    struct world world;
    struct clerk head, officer, greeter;
    char person[PERSON_ID_SIZE];
    struct op_id last; /* that was made */
};

/* At a terminal, which has not sent it yet. more: further members; sealed may be "". */
static struct verdict make(struct stage *stage, int kiosk, const struct clerk *by,
                           enum op_kind kind, const char *more, const char *sealed)
{
    static struct intent intent;
    struct intent_answer answer;
    struct op_maker maker = maker_of(&stage->world.kiosks[kiosk]);
    memset(&intent, 0, sizeof intent);
    intent.kind = kind;
    intent.is_signed = intent.is_whole = true;
    intent.signer = by->keys;
    intent.person.erase_days = 10;
    str_copy(intent.person.json, sizeof intent.person.json, sealed);
    str_copy(intent.whole.by, sizeof intent.whole.by, by->member.id);
    snprintf(intent.whole.body, sizeof intent.whole.body, "{\"by\":\"%s\",\"person\":\"%s\"%s}",
             by->member.id, stage->person, more);
    intent_submit(&maker, &intent, &answer);
    CHECK_INT(answer.status, OK);
    stage->last = answer.op;
    return answer.verdict;
}

/* Why the hub does not take the last one; REASON_NONE: it does. */
static enum reason heard(struct stage *stage)
{
    world_settle(&stage->world);
    struct verdict verdict = {0};
    bool is_final = false;
    CHECK(query_op_verdict(stage->world.hub.store, &stage->last, &verdict, &is_final));
    CHECK_INT(verdict.code == VERDICT_ACCEPTED, verdict.reason == REASON_NONE);
    return verdict.reason;
}

static enum reason act(struct stage *stage, const struct clerk *by, enum op_kind kind,
                       const char *more)
{
    make(stage, 0, by, kind, more, "");
    return heard(stage);
}

static day_number today(const struct stage *stage)
{
    return day_of_instant(stage->world.clock.wall);
}

static void enter_at(struct stage *stage, int kiosk, const struct clerk *by, const char *way,
                     const char *result, int days_ago)
{
    char more[128];
    snprintf(more, sizeof more, ",\"way\":\"%s\",\"result\":\"%s\",\"day\":%d", way, result,
             today(stage) - days_ago);
    make(stage, kiosk, by, OP_CARE_ENTER, more, "");
}

static enum reason enter(struct stage *stage, const struct clerk *by, const char *way,
                         const char *result, int days_ago)
{
    enter_at(stage, 0, by, way, result, days_ago);
    return heard(stage);
}

static void undo_at(struct stage *stage, int kiosk, const struct clerk *by, struct op_id entry)
{
    char id[2 * OP_ID_SIZE + 1], more[64];
    hex_encode(entry.bytes, OP_ID_SIZE, id);
    snprintf(more, sizeof more, ",\"op\":\"%s\",\"restores\":1", id);
    make(stage, kiosk, by, OP_CARE_UNDO, more, "");
}

static struct care_standing standing_at(struct stage *stage, struct store *store)
{
    struct care_file file;
    struct care_standing standing;
    CHECK(care_file_find(store, stage->person, &file));
    care_stand(store, &file, stage->world.clock.wall, &standing);
    return standing;
}

/* Hub and terminals say the same. */
static enum care_alert alert(struct stage *stage)
{
    enum care_alert at_hub = standing_at(stage, stage->world.hub.store).alert;
    CHECK_INT(standing_at(stage, stage->world.kiosks[0].store).alert, at_hub);
    CHECK_INT(standing_at(stage, stage->world.kiosks[1].store).alert, at_hub);
    return at_hub;
}

static int due_in(struct stage *stage, enum care_way way)
{
    struct care_standing standing = standing_at(stage, stage->world.kiosks[1].store);
    return care_due_by(&standing, way)->day - today(stage);
}

static void pass_days(struct stage *stage, int days)
{
    stage->world.clock.wall += (instant)days * DAY_S;
    world_hub_time(&stage->world);
    world_settle(&stage->world);
}

/* Somebody of that estate, whose file the head has opened. */
static void start(struct stage *stage, const char *estate)
{
    struct verdict verdict;
    world_start(&stage->world, 2);
    fixture_publish_changed(stage->world.hub.store, 2, NULL, NULL, content);
    hire(&stage->world, "head", MEMBER_HEAD, "demo", &stage->head);
    hire(&stage->world, "officer", MEMBER_OFFICER, "demo", &stage->officer);
    hire(&stage->world, "greeter", MEMBER_GREETER, "demo", &stage->greeter);
    CHECK_INT(
        people_enter(stage->world.hub.store, NULL, OP_RESIDENT,
                     json_pack("{sssssi}", "station", "demo", "estate", estate, "building", 1),
                     json_pack("{ss}", "name", "Secret"), NULL, &verdict),
        OK);
    struct query *query = db_query(store_db(stage->world.hub.store), "SELECT id FROM resident", "");
    CHECK(query_next(query) && str_copy(stage->person, PERSON_ID_SIZE, query_text(query, 0)));
    query_end(query);
    world_settle(&stage->world);
    CHECK_INT(care_escape_of(stage->world.hub.store, stage->person), CARE_NO_FILE);
    CHECK_INT(act(stage, &stage->greeter, OP_CARE_OPEN, ""), REASON_NO_RIGHT);
    CHECK_INT(act(stage, &stage->head, OP_CARE_OPEN, ""), REASON_NONE);
}

/* Whether the page at care/PAGE/PERSON that the hub makes for them has this text. */
static bool shows(struct stage *stage, const struct clerk *clerk, const char *page,
                  const char *text)
{
    static struct ledger_place place;
    struct arena arena = {0};
    struct buf out = {0};
    struct ledger_asker asker = {stage->world.hub.store, &stage->world.hub.keys, &clerk->member,
                                 stage->world.clock.wall, LANG_EN};
    snprintf(place.path, sizeof place.path, "care/%s/%s", page, stage->person);
    struct ledger_page made = ledger_make(&asker, &place, &arena);
    bool has = ledger_page_put(&made, &out) && strstr(out.data, text) != NULL;
    buf_fini(&out);
    arena_fini(&arena);
    return has;
}

static void test_rights(void)
{
    static const char *const pages[] = {"file", "enter", "history", "agreement", "wish", "new"};
    struct stage stage;
    start(&stage, "far");
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
        CHECK(!shows(&stage, &stage.officer, pages[i], "Secret"));
        CHECK(!shows(&stage, &stage.greeter, pages[i], "Secret"));
    }
    CHECK(shows(&stage, &stage.head, "file", "Secret"));
    CHECK_INT(act(&stage, &stage.officer, OP_CARE_LOOK, ""), REASON_NO_RIGHT);
    CHECK_INT(enter(&stage, &stage.officer, "visit", "seen", 0), REASON_NO_RIGHT);
    /* While somebody is sought anybody tells what was found, but ends no file. */
    CHECK_INT(act(&stage, &stage.head, OP_CARE_BEGIN, ",\"care\":\"ring\""), REASON_NONE);
    CHECK_INT(enter(&stage, &stage.head, "call", "unanswered", 0), REASON_NONE);
    CHECK(shows(&stage, &stage.officer, "enter", "Secret"));
    CHECK(!shows(&stage, &stage.greeter, "enter", "Secret"));
    CHECK_INT(enter(&stage, &stage.greeter, "visit", "moved", 0), REASON_NO_RIGHT);
    CHECK_INT(enter(&stage, &stage.greeter, "visit", "seen", 0), REASON_NONE);
    CHECK_INT(alert(&stage), CARE_CALM);
    /* A steward has the right outside the own grids, and reads on record only. */
    CHECK_INT(act(&stage, &stage.head, OP_CARE_STEWARD, ",\"to\":\"greeter\""),
              REASON_CARE_NO_STEWARD);
    CHECK_INT(act(&stage, &stage.head, OP_CARE_STEWARD, ",\"to\":\"officer\""), REASON_NONE);
    CHECK(!shows(&stage, &stage.officer, "file", "care.enter"));
    CHECK_INT(act(&stage, &stage.officer, OP_CARE_LOOK, ""), REASON_NONE);
    CHECK(shows(&stage, &stage.officer, "file", "care.enter"));
    world_stop(&stage.world);
}

static void test_bad_bodies(void)
{
    struct stage stage;
    const struct clerk *by = &stage.officer;
    start(&stage, "e");
    CHECK_INT(act(&stage, by, OP_CARE_OPEN, ""), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(act(&stage, by, OP_CARE_BEGIN, ",\"care\":\"none\""), REASON_UNKNOWN_KIND);
    CHECK_INT(act(&stage, by, OP_CARE_BEGIN, ",\"care\":\"blue\""), REASON_CARE_NO_CONSENT);
    CHECK_INT(act(&stage, by, OP_CARE_BEGIN, ",\"care\":\"blue\",\"consent\":\"Mr X\""),
              REASON_BAD_BODY);
    CHECK_INT(act(&stage, by, OP_CARE_STOP, ",\"care\":\"week\""), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(act(&stage, by, OP_CARE_ASSESS, ",\"carried\":true"), REASON_BAD_BODY);
    CHECK_INT(enter(&stage, by, "curtain", "shut", 0), REASON_CARE_NO_CONSENT);
    CHECK_INT(enter(&stage, by, "visit", "shut", 0), REASON_BAD_BODY);
    CHECK_INT(enter(&stage, by, "letter", "seen", 0), REASON_BAD_BODY);
    CHECK_INT(enter(&stage, by, "visit", "seen", -1), REASON_BAD_BODY);
    CHECK_INT(enter(&stage, by, "visit", "seen", CARE_LATE_DAYS + 1), REASON_BAD_BODY);
    undo_at(&stage, 0, by, stage.last);
    CHECK_INT(heard(&stage), REASON_NOT_ALLOWED_NOW);
    stage.person[0] = 'x';
    CHECK_INT(act(&stage, by, OP_CARE_OPEN, ""), REASON_BAD_BODY);
    world_stop(&stage.world);
}

static void test_due(void)
{
    static const struct {
        const char *way, *result;
        int visit, patrol; /* due in so many days */
    } table[] = {{"visit", "seen", 7, 2},  {"patrol", "seen", 0, 2},  {"visit", "no_answer", 0, 0},
                 {"visit", "later", 3, 0}, {"visit", "phoned", 4, 0}, {"call", "phoned", 0, 0},
                 {"visit", "away", 3, 3},  {"call", "hospital", 7, 7}};
    struct stage stage;
    const struct clerk *by = &stage.officer;
    start(&stage, "e");
    CHECK_INT(act(&stage, by, OP_CARE_BEGIN, ",\"care\":\"week\""), REASON_NONE);
    CHECK_INT(act(&stage, by, OP_CARE_BEGIN, ",\"care\":\"round\""), REASON_NONE);
    for (size_t i = 0; i < sizeof table / sizeof table[0]; i++) {
        CHECK_INT(enter(&stage, by, table[i].way, table[i].result, 0), REASON_NONE);
        CHECK_INT(due_in(&stage, CARE_BY_VISIT), table[i].visit);
        CHECK_INT(due_in(&stage, CARE_BY_PATROL), table[i].patrol);
        undo_at(&stage, 0, by, stage.last);
        CHECK_INT(heard(&stage), REASON_NONE);
    }
    /* Back from hospital early. */
    CHECK_INT(enter(&stage, by, "visit", "hospital", 0), REASON_NONE);
    CHECK_INT(
        world_int(stage.world.hub.store, "SELECT count(*) FROM resident WHERE state = 'here'"), 0);
    CHECK_INT(enter(&stage, by, "patrol", "seen", 0), REASON_NONE);
    CHECK_INT(
        world_int(stage.world.hub.store, "SELECT count(*) FROM resident WHERE state = 'here'"), 1);
    CHECK_INT(due_in(&stage, CARE_BY_VISIT), 1);
    CHECK_INT(world_int(stage.world.hub.store, "SELECT count(*) FROM report_presence"), 1);
    world_stop(&stage.world);
}

static void set_state(struct stage *stage, const char *state)
{
    char more[32];
    snprintf(more, sizeof more, ",\"state\":\"%s\"", state);
    stage->world.clock.wall += MINUTE_S;
    CHECK_INT(act(stage, &stage->head, OP_RESIDENT_STATE, more), REASON_NONE);
    stage->world.clock.wall += MINUTE_S;
}

/* What is said in the register counts as it does in an entry. */
static void test_register(void)
{
    struct stage stage;
    const struct clerk *by = &stage.officer;
    start(&stage, "e");
    CHECK_INT(act(&stage, by, OP_CARE_BEGIN, ",\"care\":\"ring\""), REASON_NONE);
    CHECK_INT(enter(&stage, by, "call", "unanswered", 0), REASON_NONE);
    set_state(&stage, "in_hospital");
    pass_days(&stage, 2);
    CHECK_INT(alert(&stage), CARE_CALM);
    CHECK_INT(due_in(&stage, CARE_BY_CALL), 5);
    CHECK_INT(enter(&stage, by, "patrol", "seen", 0), REASON_NONE);
    CHECK_INT(due_in(&stage, CARE_BY_CALL), 1);
    for (int i = 0; i < 2; i++) {
        pass_days(&stage, 1);
        CHECK_INT(enter(&stage, by, "visit", i == 0 ? "hospital" : "moved", 0), REASON_NONE);
        set_state(&stage, "here");
        CHECK_INT(due_in(&stage, CARE_BY_CALL), 1);
    }
    CHECK_INT(enter(&stage, by, "call", "unanswered", 0), REASON_NONE);
    CHECK_INT(alert(&stage), CARE_NO_REPLY);
    set_state(&stage, "died");
    CHECK_INT(alert(&stage), CARE_CALM);
    world_stop(&stage.world);
}

static bool is_reminded(struct stage *stage, const char *id)
{
    struct buf reminders = {0};
    struct ledger_asker asker = {stage->world.kiosks[1].store, NULL, &stage->head.member,
                                 stage->world.clock.wall, LANG_EN};
    ledger_put_reminders(&asker, "demo", &reminders);
    bool is_so = strstr(reminders.data, id) != NULL;
    buf_fini(&reminders);
    return is_so;
}

static void test_kind_lost(void)
{
    struct stage stage;
    char renamed[sizeof content];
    start(&stage, "e");
    CHECK_INT(act(&stage, &stage.head, OP_CARE_BEGIN, ",\"care\":\"week\""), REASON_NONE);
    CHECK(!is_reminded(&stage, "care.lost"));
    memcpy(renamed, content, sizeof content);
    strstr(renamed, "week")[0] = 's';
    fixture_publish_changed(stage.world.hub.store, 3, NULL, NULL, renamed);
    world_settle(&stage.world);
    CHECK(is_reminded(&stage, "care.lost"));
    CHECK(shows(&stage, &stage.head, "kinds", "stop.lost"));
    CHECK_INT(act(&stage, &stage.head, OP_CARE_STOP, ",\"care\":\"week\""), REASON_NONE);
    CHECK(!is_reminded(&stage, "care.lost"));
    world_stop(&stage.world);
}

/* How many rows with ids that begin so the page at `base`/NUMBER has, as a terminal is sent it. */
static size_t count_rows(struct stage *stage, const char *base, int number, const char *id)
{
    struct buf out = {0};
    size_t n = 0;
    struct ledger_asker asker = {stage->world.hub.store, &stage->world.hub.keys,
                                 &stage->head.member, stage->world.clock.wall, LANG_EN};
    json_t *question = json_pack("{so}", "path", json_sprintf("%s/%d", base, number));
    ledger_answer(&asker, question, &(struct access){.body = ""}, &out);
    for (const char *at = out.data; (at = strstr(at, id)) != NULL; at++) {
        n++;
    }
    CHECK(strstr(out.data, " of 130.") != NULL);
    json_decref(question);
    buf_fini(&out);
    return n;
}

static void test_many(void)
{
    static const char emergency[] = ",[\"emergency\",\"m\",{\"id\":\"m\",\"station\":\"demo\"}]";
    struct stage stage;
    struct verdict verdict;
    char more[sizeof content + sizeof emergency];
    start(&stage, "e");
    struct store *hub = stage.world.hub.store;
    snprintf(more, sizeof more, "%s%s", content, emergency);
    fixture_publish_changed(hub, 3, NULL, NULL, more);
    for (int number = 1; number <= 130; number++) {
        if (number > 1) {
            CHECK_INT(
                people_enter(hub, NULL, OP_RESIDENT,
                             json_pack("{sssssi}", "station", "demo", "estate", "e", "building", 1),
                             json_pack("{ss}", "name", "N"), NULL, &verdict),
                OK);
            struct query *query = db_query(
                store_db(hub), "SELECT id FROM resident WHERE number = ?1", "i", (int64_t)number);
            CHECK(query_next(query) &&
                  str_copy(stage.person, PERSON_ID_SIZE, query_text(query, 0)));
            query_end(query);
            CHECK_INT(people_enter(hub, "head", OP_CARE_OPEN,
                                   json_pack("{ss}", "person", stage.person), NULL, NULL, &verdict),
                      OK);
        }
        CHECK_INT(people_enter(hub, "head", OP_CARE_BEGIN,
                               json_pack("{ssss}", "person", stage.person, "care", "ring"), NULL,
                               NULL, &verdict),
                  OK);
    }
    for (int number = 1; number <= 130; number += 64) {
        CHECK_INT(count_rows(&stage, "care/day/all/call", number, "\"well."),
                  number < 120 ? 60 : 10);
        CHECK_INT(count_rows(&stage, "response/who/_", number, "\"ward."), number < 120 ? 60 : 10);
    }
    CHECK(count_rows(&stage, "response/who/_", 130, "No phone: visit") >= 10);
    world_stop(&stage.world);
}

static void test_curtain(void)
{
    struct stage stage;
    const struct clerk *by = &stage.officer;
    start(&stage, "e");
    CHECK_INT(act(&stage, by, OP_CARE_BEGIN, ",\"care\":\"blue\",\"consent\":\"child\""),
              REASON_NONE);
    CHECK_INT(enter(&stage, by, "curtain", "shut", 0), REASON_NONE);
    CHECK_INT(enter(&stage, by, "curtain", "shut", 0), REASON_NONE);
    CHECK_INT(alert(&stage), CARE_CALM); /* one day */
    pass_days(&stage, 1);
    CHECK(!standing_at(&stage, stage.world.hub.store).is_unseen);
    CHECK_INT(enter(&stage, by, "curtain", "unseen", 0), REASON_NONE);
    CHECK(standing_at(&stage, stage.world.hub.store).is_unseen);
    CHECK_INT(world_int(stage.world.hub.store, "SELECT count(*) FROM care_entry WHERE member = ''"),
              1);
    pass_days(&stage, 1);
    CHECK_INT(enter(&stage, &stage.greeter, "curtain", "shut", 0), REASON_NONE);
    CHECK_INT(alert(&stage), CARE_STILL_SHUT);
    CHECK_INT(enter(&stage, by, "curtain", "open", 1), REASON_NONE);
    CHECK_INT(alert(&stage), CARE_CALM);
    undo_at(&stage, 0, by, stage.last);
    pass_days(&stage, 1);
    /* Neither a closed door nor a curtain that somebody has opened says how they are. */
    CHECK_INT(enter(&stage, by, "visit", "no_answer", 0), REASON_NONE);
    CHECK_INT(enter(&stage, by, "curtain", "open", 0), REASON_NONE);
    CHECK_INT(alert(&stage), CARE_STILL_SHUT);
    CHECK_INT(enter(&stage, by, "visit", "seen", 0), REASON_NONE);
    CHECK_INT(alert(&stage), CARE_CALM);
    pass_days(&stage, 2);
    CHECK(standing_at(&stage, stage.world.kiosks[1].store).is_unseen);
    world_stop(&stage.world);
}

static void test_away_until(int back_in, enum reason reason, int due)
{
    struct stage stage;
    char more[128];
    start(&stage, "e");
    CHECK_INT(act(&stage, &stage.officer, OP_CARE_BEGIN, ",\"care\":\"ring\""), REASON_NONE);
    snprintf(more, sizeof more, ",\"way\":\"call\",\"result\":\"away\",\"day\":%d,\"back\":%d",
             today(&stage), today(&stage) + back_in);
    CHECK_INT(act(&stage, &stage.officer, OP_CARE_ENTER, more), reason);
    CHECK_INT(due_in(&stage, CARE_BY_CALL), due);
    world_stop(&stage.world);
}

static void test_offline(void)
{
    struct stage stage;
    const struct clerk *by = &stage.officer;
    struct store *first, *second;
    start(&stage, "e");
    first = stage.world.kiosks[0].store, second = stage.world.kiosks[1].store;
    CHECK_INT(act(&stage, by, OP_CARE_BEGIN, ",\"care\":\"blue\",\"consent\":\"self\""),
              REASON_NONE);
    /* Each terminal knows one of two looks. */
    enter_at(&stage, 1, by, "curtain", "shut", 0);
    stage.world.clock.wall += DAY_S;
    enter_at(&stage, 0, by, "curtain", "shut", 0);
    struct op_id look = stage.last;
    CHECK_INT(standing_at(&stage, first).alert, CARE_CALM);
    world_settle(&stage.world);
    CHECK_INT(alert(&stage), CARE_STILL_SHUT);
    /* Both take the same one back. */
    undo_at(&stage, 0, by, look);
    undo_at(&stage, 1, &stage.head, look);
    CHECK_INT(standing_at(&stage, second).alert, CARE_CALM);
    CHECK_INT(heard(&stage), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(alert(&stage), CARE_CALM);
    /* Consent is withdrawn at one while the other has not heard. */
    make(&stage, 0, by, OP_CARE_STOP, ",\"care\":\"blue\"", "");
    enter_at(&stage, 1, by, "curtain", "shut", 0);
    CHECK_INT(standing_at(&stage, second).alert, CARE_STILL_SHUT);
    CHECK_INT(heard(&stage), REASON_CARE_NO_CONSENT);
    CHECK_INT(world_int(second, "SELECT count(*) FROM care_entry"), 2);
    /* A call that nobody makes. */
    CHECK_INT(act(&stage, by, OP_CARE_BEGIN, ",\"care\":\"ring\""), REASON_NONE);
    stage.world.clock.wall = instant_of_day(today(&stage) + 1, 23 * HOUR_S - 1);
    CHECK_INT(alert(&stage), CARE_CALM);
    stage.world.clock.wall++;
    CHECK_INT(alert(&stage), CARE_NOT_CALLED);
    world_stop(&stage.world);
}

static enum reason hand_over(struct stage *stage, const struct clerk *from, const struct clerk *to)
{
    static struct intent intent;
    struct intent_answer answer;
    struct op_maker maker = maker_of(&stage->world.kiosks[0]);
    memset(&intent, 0, sizeof intent);
    intent.kind = OP_HAND_OVER;
    intent.is_signed = intent.is_received = true;
    intent.signer = from->keys;
    intent.receiver = to->keys;
    str_copy(intent.work.by, sizeof intent.work.by, from->member.id);
    str_copy(intent.work.to, sizeof intent.work.to, to->member.id);
    intent_submit(&maker, &intent, &answer);
    stage->last = answer.op;
    return heard(stage);
}

static void test_hand_over(void)
{
    struct stage stage;
    start(&stage, "far");
    struct store *there = stage.world.kiosks[1].store;
    CHECK_INT(hand_over(&stage, &stage.head, &stage.greeter), REASON_CARE_NO_STEWARD);
    CHECK_INT(hand_over(&stage, &stage.head, &stage.officer), REASON_NONE);
    CHECK_INT(owner_count_charges(there, "head"), 0);
    CHECK_INT(owner_count_charges(there, "officer"), 1);
    hire_end(&stage.world, "officer");
    world_settle(&stage.world);
    CHECK(is_reminded(&stage, "care.without"));
    world_stop(&stage.world);
}

static int64_t sealed(struct stage *stage)
{
    return world_int(stage->world.hub.store,
                     "SELECT count(*) FROM envelope e JOIN op o ON o.n = e.op"
                     " WHERE e.box IS NOT NULL AND o.kind IN('care_assess', 'care_wish')");
}

static void test_sealed(void)
{
    struct stage stage;
    const struct clerk *by = &stage.officer;
    start(&stage, "e");
    struct store *there = stage.world.kiosks[1].store;
    make(&stage, 0, by, OP_CARE_ASSESS, ",\"carried\":false", "{\"needs\":[]}");
    CHECK_INT(heard(&stage), REASON_NONE);
    CHECK_INT(care_escape_of(there, stage.person), CARE_CALL);
    make(&stage, 0, by, OP_CARE_ASSESS, ",\"carried\":true", "{\"needs\":[]}");
    CHECK_INT(heard(&stage), REASON_NONE);
    CHECK_INT(care_escape_of(there, stage.person), CARE_CARRY);
    CHECK_INT(enter(&stage, by, "visit", "moved", 0), REASON_NONE);
    CHECK_INT(care_escape_of(there, stage.person), CARE_NO_FILE);
    undo_at(&stage, 0, by, stage.last);
    CHECK_INT(heard(&stage), REASON_NONE);
    pass_days(&stage, 11);
    CHECK_INT(care_escape_of(there, stage.person), CARE_CARRY);
    CHECK_INT(sealed(&stage), 1);
    CHECK_INT(act(&stage, by, OP_CARE_CLOSE, ""), REASON_NONE);
    pass_days(&stage, 9);
    CHECK_INT(sealed(&stage), 1);
    pass_days(&stage, 2);
    CHECK_INT(sealed(&stage), 0);
    world_stop(&stage.world);
}

static void test_wish(void)
{
    static const char more[] = ",\"request\":\"jot\",\"urgency\":\"u\",\"kiosk\":\"k\"";
    struct stage stage;
    char ticket[TICKET_SIZE] = "";
    start(&stage, "e");
    make(&stage, 0, &stage.greeter, OP_CARE_WISH, more, "{\"name\":\"N\"}");
    CHECK_INT(heard(&stage), REASON_NO_RIGHT);
    make(&stage, 1, &stage.officer, OP_CARE_WISH, more, "{\"name\":\"N\"}");
    CHECK_INT(heard(&stage), REASON_NONE);
    struct query *query =
        db_query(store_db(stage.world.hub.store), "SELECT ticket FROM request", "");
    CHECK(query_next(query) && str_copy(ticket, sizeof ticket, query_text(query, 0)));
    query_end(query);
    pass_days(&stage, 11);
    CHECK_INT(sealed(&stage), 1);
    CHECK_INT(work(&stage.world, &stage.officer, OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    CHECK_INT(work(&stage.world, &stage.officer, OP_DONE, ticket, "N").code, VERDICT_ACCEPTED);
    pass_days(&stage, 11);
    CHECK_INT(sealed(&stage), 0);
    world_stop(&stage.world);
}

int main(void)
{
    test_rights();
    test_bad_bodies();
    test_due();
    test_register();
    test_kind_lost();
    test_many();
    test_curtain();
    test_away_until(10, REASON_NONE, 11);
    test_away_until(400, REASON_BAD_BODY, 0);
    test_offline();
    test_hand_over();
    test_sealed();
    test_wish();
    return check_done();
}
