/* The roster on a hub and two terminals. world_stop holds a rebuild against what is live. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/teams.h"
#include "core/pages/ledger.h"
#include "core/store/records/query.h"
#include "features/roster/card.h"
#include "features/wardens/warden.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/hire.h"

static const char content[] =
    "[\"grid\",\"g1\",{\"id\":\"g1\",\"station\":\"demo\",\"name\":\"G\"}],"
    "[\"estate\",\"e\",{\"id\":\"e\",\"station\":\"demo\",\"grid\":\"g1\",\"name\":\"E\","
    "\"buildings\":[{\"first\":1,\"last\":2,\"units\":2,\"floors\":1,\"rooms\":1}]}],"
    "[\"roster\",\"r\",{\"id\":\"r\",\"station\":\"demo\",\"name\":\"R\",\"requests\":[\"hazard\"],"
    "\"posts\":[{\"id\":\"officer\",\"level\":\"grid\",\"courses\":[\"c\"]},"
    "{\"id\":\"head\",\"level\":\"building\"},"
    "{\"id\":\"stair\",\"level\":\"unit\"}],\"courses\":[{\"id\":\"c\",\"given_by\":\"grid\"}],"
    "\"abilities\":[{\"id\":\"x\"},{\"id\":\"y\"}],\"backgrounds\":[{\"id\":\"b\"}],"
    "\"routines\":[{\"id\":\"meet\",\"every\":\"week\",\"each_grid\":true}]}]";
#define WHO "'background':'b','way':'self'"
#define OFFICER "'post':'officer','grid':'g1'," WHO
#define SEALED "{\"name\":\"Zhou\",\"phone\":\"13900002222\"}"

struct stage {
    struct world world;
    struct clerk clerk; /* who acts */
    int kiosk;
    const char *sealed; /* with the next op */
    struct op_id op;    /* the last */
    char person[2 * OP_ID_SIZE + 1];
};

/* At the terminal, and not sent yet. Members with ' for ". */
static enum reason act(struct stage *stage, enum op_kind kind, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
static enum reason act(struct stage *stage, enum op_kind kind, const char *format, ...)
{
    static struct intent intent;
    char members[400];
    va_list list;
    struct intent_answer answer;
    struct op_maker maker = maker_of(&stage->world.kiosks[stage->kiosk]);
    va_start(list, format);
    vsnprintf(members, sizeof members, format, list);
    va_end(list);
    for (char *at = members; (at = strchr(at, '\'')) != NULL;) {
        *at = '"';
    }
    intent = (struct intent){
        .kind = kind, .is_signed = true, .is_whole = true, .signer = stage->clerk.keys};
    snprintf(intent.whole.body, sizeof intent.whole.body, "{\"station\":\"demo\",\"by\":\"%s\",%s}",
             stage->clerk.member.id, members);
    str_copy(intent.whole.by, sizeof intent.whole.by, stage->clerk.member.id);
    str_copy(intent.person.json, sizeof intent.person.json, stage->sealed ? stage->sealed : "");
    intent.person.erase_days = ROSTER_ERASE_DAYS;
    stage->sealed = NULL;
    intent_submit(&maker, &intent, &answer);
    CHECK_INT(answer.status, OK);
    stage->op = answer.op;
    return answer.verdict.reason;
}

static void start(struct stage *stage)
{
    *stage = (struct stage){.sealed = SEALED};
    world_start_with(&stage->world, 2, content);
    hire(&stage->world, "li", MEMBER_OFFICER, "demo", &stage->clerk);
    CHECK_INT(act(stage, OP_ROSTER_ADD, OFFICER), REASON_AWAITING_HUB);
    hex_encode(stage->op.bytes, OP_ID_SIZE, stage->person);
}

static bool notes_have(struct store *store, const char *id, const char *text)
{
    char notes[400] = "";
    struct roster_card card;
    roster_card_read(store, id, &card);
    json_dumpb(card.notes, notes, sizeof notes - 1, JSON_COMPACT | JSON_SORT_KEYS);
    json_decref(card.notes);
    return strstr(notes, text) != NULL;
}

/* Once all is settled: at the hub and at both terminals. */
static void check_everywhere(struct stage *stage, const char *id, const char *text, bool is_there)
{
    world_settle(&stage->world);
    CHECK_INT(notes_have(stage->world.hub.store, id, text), is_there);
    for (int i = 0; i < 2; i++) {
        CHECK_INT(notes_have(stage->world.kiosks[i].store, id, text), is_there);
    }
}

static bool shows(struct stage *stage, struct store *store, const char *path, const char *text)
{
    struct arena arena = {0};
    struct buf out = {0};
    static struct ledger_place place;
    struct ledger_asker asker = {store, NULL, &stage->clerk.member, stage->world.clock.wall,
                                 LANG_EN};
    str_copy(place.path, sizeof place.path, path);
    struct ledger_page page = ledger_make(&asker, &place, &arena);
    bool is_shown = ledger_page_put(&page, &out) && strstr(out.data, text) != NULL;
    buf_fini(&out);
    arena_fini(&arena);
    return is_shown;
}

static bool terminal_shows(struct stage *stage, const char *path, const char *text)
{
    return shows(stage, stage->world.kiosks[0].store, path, text);
}

static void test_offline(void)
{
    struct stage stage;
    start(&stage);
    CHECK(terminal_shows(&stage, "roster/team", "Untrained"));
    CHECK(terminal_shows(&stage, "roster/team", "Name shown when online"));
    act(&stage, OP_ROSTER_TRAIN, "'course':'c','day':'2026-01-05','people':['%s']", stage.person);
    CHECK(!terminal_shows(&stage, "roster/team", "Untrained"));
    check_everywhere(&stage, stage.person, "\"c\":[20458]", true);
    CHECK_INT(world_int(stage.world.kiosks[0].store, "SELECT count(*) FROM roster_card"), 1);
    check_everywhere(&stage, stage.person, "Zhou", false);
    world_stop(&stage.world);
}

static void test_two_terminals(void)
{
    struct stage stage;
    start(&stage);
    world_settle(&stage.world);
    for (stage.kiosk = 0; stage.kiosk < 2; stage.kiosk++) {
        act(&stage, OP_ROSTER_CHANGE, "'person':'%s','able':'%c'", stage.person, 'x' + stage.kiosk);
        act(&stage, OP_ROSTER_DONE, "'routine':'meet','grid':'g1','day':'2026-01-05'");
    }
    check_everywhere(&stage, stage.person, "{\"x\":true,\"y\":true}", true);
    check_everywhere(&stage, "meet/g1", "[20458]", true);
    /* What the hub refuses is gone where it was entered. */
    stage.kiosk = 0;
    act(&stage, OP_ROSTER_END, "'person':'%s'", stage.person);
    stage.kiosk = 1;
    act(&stage, OP_ROSTER_CHANGE, "'person':'%s','way':'appointed'", stage.person);
    CHECK(notes_have(stage.world.kiosks[1].store, stage.person, "appointed"));
    check_everywhere(&stage, stage.person, "appointed", false);
    world_stop(&stage.world);
}

static void test_refusals(void)
{
    static const struct {
        enum op_kind kind;
        enum reason reason;
        const char *members;
    } cases[] = {
        {OP_ROSTER_ADD, REASON_UNKNOWN_KIND, "'post':'king'," WHO},
        {OP_ROSTER_ADD, REASON_BAD_BODY, "'post':'officer','grid':'g9'," WHO},
        {OP_ROSTER_ADD, REASON_BAD_BODY, OFFICER ",'building':1"},
        {OP_ROSTER_ADD, REASON_BAD_BODY, OFFICER ",'member':'nobody'"},
        {OP_ROSTER_ADD, REASON_UNKNOWN_TICKET, OFFICER ",'from':'13900002222'"},
        {OP_ROSTER_ADD, REASON_BAD_BODY,
         "'post':'stair','grid':'g1','estate':'e','building':3,'unit':1," WHO},
        {OP_ROSTER_ADD, REASON_BAD_BODY,
         "'post':'stair','grid':'g1','estate':'e','building':2,'unit':3," WHO},
        {OP_ROSTER_CHANGE, REASON_NOT_ON_ROSTER, "'person':'00','able':'x'"},
        {OP_ROSTER_TRAIN, REASON_NOT_ON_ROSTER, "'course':'c','day':'2026-01-05','people':[7]"},
        {OP_ROSTER_DONE, REASON_BAD_BODY, "'routine':'meet','grid':'g1','day':'2030-01-05'"},
        {OP_ROSTER_DONE, REASON_BAD_BODY, "'routine':'meet','day':'2026-01-05'"},
    };
    struct stage stage;
    char ticket[TICKET_SIZE];
    start(&stage);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        stage.sealed = SEALED;
        CHECK_INT(act(&stage, cases[i].kind, "%s", cases[i].members), cases[i].reason);
    }
    CHECK_INT(act(&stage, OP_ROSTER_ADD, OFFICER), REASON_BAD_BODY); /* nobody is named */
    file(&stage.world, ticket);
    for (int i = 0; i < 2; i++) {
        stage.sealed = SEALED;
        CHECK_INT(act(&stage, OP_ROSTER_ADD, OFFICER ",'from':'%s'", ticket),
                  i == 0 ? REASON_AWAITING_HUB : REASON_NOT_ALLOWED_NOW);
    }
    hire(&stage.world, "door", MEMBER_GREETER, "demo", &stage.clerk);
    CHECK_INT(act(&stage, OP_ROSTER_END, "'person':'%s'", stage.person), REASON_NO_RIGHT);
    CHECK(!terminal_shows(&stage, "roster/team", "roster"));
    world_settle(&stage.world);
    CHECK_INT(
        world_int(stage.world.hub.store, "SELECT count(*) FROM roster_card WHERE ended_at = 0"), 2);
    world_stop(&stage.world);
}

static bool is_reminded(struct stage *stage, int32_t day_of_january)
{
    struct buf out = {0};
    struct ledger_asker asker = {
        stage->world.kiosks[0].store, NULL, &stage->clerk.member,
        instant_of_day(day_of_date((struct date){2026, 1, day_of_january}), 0), LANG_EN};
    ledger_put_reminders(&asker, "demo", &out);
    bool is_there = strstr(out.data, "roster/calendar/g1") != NULL;
    buf_fini(&out);
    return is_there;
}

/* The 5th is a Monday. */
static void test_reminded(void)
{
    struct stage stage;
    start(&stage);
    CHECK(!is_reminded(&stage, 15));
    act(&stage, OP_ROSTER_DONE, "'routine':'meet','grid':'g1','day':'2026-01-05'");
    CHECK(!is_reminded(&stage, 11) && !is_reminded(&stage, 14));
    CHECK(is_reminded(&stage, 15) && is_reminded(&stage, 18));
    stage.clerk.member.grids[0] = '\0';
    CHECK(!is_reminded(&stage, 15));
    world_stop(&stage.world);
}

static int64_t boxes_after(struct world *world, int days)
{
    for (int i = 0; i < days; i++) {
        world->clock.wall += DAY_S;
        world_settle(world);
        world_hub_time(world);
    }
    return world_int(world->hub.store, "SELECT count(*) FROM envelope WHERE box IS NOT NULL");
}

static void test_erased(void)
{
    struct stage stage;
    start(&stage);
    CHECK_INT(boxes_after(&stage.world, ROSTER_ERASE_DAYS + 3), 1);
    stage.sealed = SEALED;
    act(&stage, OP_ROSTER_CHANGE, "'person':'%s'", stage.person);
    CHECK_INT(boxes_after(&stage.world, 3), 1);
    act(&stage, OP_ROSTER_END, "'person':'%s'", stage.person);
    CHECK_INT(boxes_after(&stage.world, ROSTER_ERASE_DAYS - 1), 1);
    CHECK_INT(boxes_after(&stage.world, 3), 0);
    world_stop(&stage.world);
}

static void test_redrawn_grids(void)
{
    struct stage stage;
    struct buf rows = {0};
    start(&stage);
    stage.sealed = SEALED;
    act(&stage, OP_ROSTER_ADD, "'post':'head','grid':'g1','estate':'e','building':1," WHO);
    hex_encode(stage.op.bytes, OP_ID_SIZE, stage.person);
    world_settle(&stage.world);
    CHECK(terminal_shows(&stage, "roster/team/g1", stage.person));
    buf_printf(&rows, ",%s,[\"grid\",\"g2\",{\"id\":\"g2\",\"station\":\"demo\",\"name\":\"H\"}]",
               content);
    strstr(rows.data, "g1\",\"name\":\"E")[1] = '2';
    fixture_publish_changed(stage.world.hub.store, 3, NULL, NULL, rows.data);
    world_settle(&stage.world);
    CHECK(terminal_shows(&stage, "roster/team/g2", stage.person));
    CHECK(!terminal_shows(&stage, "roster/team/g1", stage.person));
    buf_fini(&rows);
    world_stop(&stage.world);
}

static void test_a_head_with_only_an_account(void)
{
    struct stage stage;
    struct clerk head;
    enum admin_refusal refusal;
    start(&stage);
    struct store *hub = stage.world.hub.store;
    hire_alone(&stage.world, "gao", MEMBER_WARDEN, "demo", &head);
    CHECK_INT(warden_assign(hub, NULL, "gao", "{\"estate\":\"e\",\"building\":1,\"people\":[]}",
                            &refusal),
              OK);
    CHECK(shows(&stage, hub, "roster/vacant/e", "place.2"));
    CHECK(!shows(&stage, hub, "roster/vacant/e", "place.1"));
    CHECK(terminal_shows(&stage, "roster/vacant", text_get(LANG_EN, MSG_ROSTER_VACANT_OFFLINE)));
    hire_end(&stage.world, "gao");
    CHECK(shows(&stage, hub, "roster/vacant/e", "place.1"));
    world_stop(&stage.world);
}

int main(void)
{
    test_redrawn_grids();
    test_a_head_with_only_an_account();
    test_offline();
    test_two_terminals();
    test_refusals();
    test_reminded();
    test_erased();
    return check_done();
}
