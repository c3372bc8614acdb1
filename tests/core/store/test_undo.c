/* Every op that takes another back must leave the hub as it was before that other one. All derived
 * tables are compared, apart from the records that a case names. */
#include <limits.h>

#include <sqlite3.h>

#include "base/str.h"
#include "core/content/load/content.h"
#include "core/store/mechanism.h"
#include "core/store/revision.h"
#include "service/registry/features.h"
#include "support/check.h"

#include "op_script.h"

#define PLACES "SELECT ticket, session, seats, state FROM booking WHERE state <> 'cancelled'"
#define OPEN_REQUESTS "SELECT ticket, closed_at, rating FROM request WHERE closed_at IS NULL"
#define STATES "SELECT id, state FROM resident"
#define LOANS                                                                                      \
    "SELECT ticket FROM loan WHERE returned_at IS NULL; SELECT total(delta) FROM thing_act"
#define CARE_FILE                                                                                  \
    {OP_RESIDENT, A_RESIDENT, 30},                                                                 \
    {                                                                                              \
        OP_CARE_OPEN, "'person':'$0'", 0                                                           \
    }
#define TAKEN                                                                                      \
    {OP_FILE, A_REQUEST, 3},                                                                       \
    {                                                                                              \
        OP_TAKE, THE_TICKET, 0                                                                     \
    }
#define A_RECAP "'event':'large.2026-11-23','station':'demo','date':'2026-11-23'"
#define A_COURSE "'station':'demo','course':'c','day':'2026-11-23','people':['$0']"
#define A_ROUTINE "'station':'demo','routine':'meet','day':"
#define A_PIN "'station':'demo','map':'m','thing':'e.1'"
#define A_RESPONSE(word) "'station':'demo','ref':'','word':'" word "'"
#define HELD(series)                                                                               \
    "'event':'" series ".2026-11-23','station':'demo','date':'2026-11-23',"                        \
    "'version':1,'came':20,'minutes':60,'words':'','teams':[]"
#define HOURS(series, minutes) "'op':'$0','event':'" series ".2026-11-23','minutes':" #minutes
#define AN_AMOUNT "'station':'demo','figure':'seen','grid':'g1','n':3,'words':'W',"
#define CONTENT "SELECT kind, id, body FROM content ORDER BY 1, 2"
#define AN_EDIT                                                                                    \
    "'station':'demo','edits':[{'kind':'station','id':'demo','key':'phone','was':'000-0101',"      \
    "'now':'000-0102'}]"

/* The last step undoes the one before it. */
static const struct undo {
    const char *records; /* tables that keep a record of both steps */
    const char *state;   /* SQL for what must be as before in those tables */
    struct step steps[STEPS_MAX];
} undos[] = {
    {"booking",
     PLACES,
     {{OP_BOOK, A_BOOKING(1), 3}, {OP_BOOK, A_BOOKING(1), 3}, {OP_CANCEL, THE_TICKET, 0}}},
    {"booking",
     PLACES,
     {{OP_BOOK, A_BOOKING(2), 3}, {OP_BOOK, A_BOOKING(2), 3}, {OP_CANCEL, THE_TICKET, 0}}},
    {"",
     "",
     {{OP_BOOK, A_BOOKING(1), 3},
      {OP_REBOOK, THE_TICKET "," A_BOOKING(2), 0},
      {OP_REBOOK, THE_TICKET "," A_BOOKING(1), 0}}},
    {"session_off",
     "",
     {{OP_BOOK, A_BOOKING(2), 3},
      {OP_BOOK, A_BOOKING(1), 3},
      {OP_SESSION_OFF, "'session':'small.2026-11-25','note':'N'", 0},
      {OP_SESSION_ON, "'session':'small.2026-11-25'", 0}}},
    {"request request_promise",
     OPEN_REQUESTS,
     {{OP_FILE, A_REQUEST, 3}, {OP_WITHDRAW, THE_TICKET, 0}}},
    {"request reopened_completion",
     OPEN_REQUESTS,
     {TAKEN, {OP_DONE, THE_TICKET, 0}, {OP_REOPEN, THE_TICKET, 0}}},
    {"request reopened_completion",
     OPEN_REQUESTS,
     {TAKEN, {OP_DONE, THE_TICKET, 0}, {OP_REDO, THE_TICKET, 0}}},
    {"call",
     "SELECT id FROM call WHERE closed_at IS NULL",
     {{OP_CALL, "'screen':'home'", 0}, {OP_CALL_OFF, "'op':'$0'", 0}}},
    {"alarm",
     "SELECT id FROM alarm WHERE closed_at = 0",
     {{OP_SOS, "", 0}, {OP_SOS_OFF, "'op':'$0'", 0}}},
    {"loan thing_act stock", LOANS, {{OP_LEND, A_CHAIR, 3}, {OP_RETURN, A_CHAIR, 0}}},
    {"loan thing_act stock",
     LOANS,
     {{OP_LEND, "'item':'coats','group':'coat'", 0}, {OP_RETURN, "'group':'coat'", 0}}},
    {"resident",
     STATES,
     {CARE_FILE,
      {OP_CARE_ASSESS, "'person':'$0','carried':true", 10},
      {OP_RESIDENT_STATE, "'person':'$0','state':'died'", 0},
      {OP_RESIDENT_STATE, "'person':'$0','state':'here'", 0}}},
    {"care_file",
     "SELECT person FROM care_file WHERE closed_at = 0",
     {CARE_FILE, {OP_CARE_CLOSE, "'person':'$0'", 0}}},
    {"",
     "",
     {CARE_FILE,
      {OP_CARE_BEGIN, "'person':'$0','care':'week'", 0},
      {OP_CARE_STOP, "'person':'$0','care':'week'", 0}}},
    {"resident care_entry",
     STATES "; SELECT id FROM care_entry WHERE undone = ''",
     {CARE_FILE,
      {OP_CARE_ENTER, A_VISIT("moved"), 10},
      {OP_CARE_UNDO, "'person':'$0','op':'$2'", 0}}},
    {"posting",
     "SELECT id FROM posting WHERE ended_at = 0",
     {{OP_POST, "'wall':'w','zh':'台灯'", 0},
      {OP_POSTING_REMOVE, "'posting':'$0','zh':'不要了'", 0}}},
    {"",
     "",
     {{OP_POST, "'wall':'w','zh':'台灯'", 0},
      {OP_POSTING_STEP, "'posting':'$0','step':'b'", 0},
      {OP_POSTING_STEP, "'posting':'$0','step':'b','undo':1", 0}}},
    {"offer",
     "SELECT id FROM offer WHERE is_ended = 0",
     {{OP_OFFER_ENTER, AN_OFFER, 3}, {OP_OFFER_END, "'op':'$0'", 0}}},
    {"",
     "",
     {{OP_OFFER_ENTER, AN_OFFER, 3},
      TAKEN,
      {OP_NEED_ORDER, "'ticket':'$T','offer':'$0'", 0},
      {OP_NEED_RECALL, "'ticket':'$T'", 0}}},
    {"recap",
     "SELECT event FROM recap WHERE minutes > 0",
     {{OP_RECAP, HELD("large"), 0}, {OP_RECAP_DROP, A_RECAP ",'version':2", 0}}},
    {"volunteer",
     "SELECT id FROM volunteer WHERE op <> 0",
     {{OP_VOLUNTEER, A_VOLUNTEER, 730}, {OP_VOLUNTEER_END, "'op':'$0'", 0}}},
    {"roster_card",
     "SELECT id FROM roster_card WHERE ended_at = 0",
     {{OP_ROSTER_ADD, A_POST, 30}, {OP_ROSTER_END, "'station':'demo','person':'$0'", 0}}},
    {"roster_card",
     "SELECT id, notes ->> '$.courses.c[0]' FROM roster_card",
     {{OP_ROSTER_ADD, A_POST, 30},
      {OP_ROSTER_TRAIN, A_COURSE, 0},
      {OP_ROSTER_TRAIN, A_COURSE ",'undo':true", 0}}},
    {"",
     "",
     {{OP_ROSTER_DONE, A_ROUTINE "'2026-11-16'", 0},
      {OP_ROSTER_DONE, A_ROUTINE "'2026-11-23'", 0},
      {OP_ROSTER_DONE, A_ROUTINE "'2026-11-23','undo':true", 0}}},
    {"",
     "",
     {{OP_GRANT, "'session':'large.2026-11-25','kiosk':'$K','seats':1", 0},
      {OP_GIVE_BACK, "'session':'large.2026-11-25','seats':1", 0}}},
    {"publication",
     CONTENT,
     {{OP_EDIT, AN_EDIT, 0}, {OP_EDIT_BACK, "'station':'demo','op':'$0'", 0}}},
    {"publication", CONTENT, {{OP_EDIT, AN_EDIT, 0}, {OP_EDIT_END, "'op':'$0'", 0}}},
    {"",
     "",
     {{OP_BOOK, A_BOOKING(1), 3},
      {OP_ENTRUST, A_NAME("adult"), 3},
      {OP_ENTRUST, A_NAME("nobody"), 3}}},
    {"response_word",
     "SELECT word FROM response_word WHERE word <> ''",
     {{OP_RESPOND, A_RESPONSE("storm"), 0}, {OP_RESPOND, A_RESPONSE(""), 0}}},
    {"",
     "",
     {{OP_VOLUNTEER, A_VOLUNTEER, 730},
      {OP_RECAP, HELD("large"), 0},
      {OP_VOLUNTEER_HOURS, HOURS("large", 60), 0},
      {OP_VOLUNTEER_HOURS, HOURS("large", 0), 0}}},
    {"",
     "",
     {{OP_VOLUNTEER, A_VOLUNTEER, 730},
      {OP_RECAP, HELD("small"), 0},
      {OP_VOLUNTEER_HOURS, HOURS("small", 30), 0},
      {OP_RECAP, HELD("large"), 0},
      {OP_VOLUNTEER_HOURS, HOURS("large", 60), 0},
      {OP_VOLUNTEER_HOURS, HOURS("large", 0), 0}}},
    {"",
     "",
     {{OP_SUPPLEMENT, AN_AMOUNT "'first':'2026-11-02','last':'2026-11-02'", 0},
      {OP_SUPPLEMENT_DROP, "'station':'demo','op':'$0'", 0}}},
    {"",
     "",
     {{OP_SUPPLEMENT, AN_AMOUNT "'first':'2026-10-01','last':'2026-10-31','batch':'ab'", 0},
      {OP_SUPPLEMENT_DROP, "'station':'demo','batch':'ab'", 0}}},
    {"",
     "",
     {{OP_CHANNEL_ADD, "'channel':'c','station':'demo','service':'aliyun','text':{'t':'SMS_1'}", 1},
      {OP_CHANNEL_REMOVE, "'channel':'c'", 0}}},
    {"", "", {{OP_MAP_PIN, A_PIN ",'x':10,'y':20", 0}, {OP_MAP_PIN, A_PIN, 0}}},
    {"correction",
     "",
     {{OP_BOOK, "'session':'small.2026-11-24','pool':'hub','seats':1", 3},
      {OP_CHECK_IN, THE_TICKET, 0},
      {OP_CHECK_IN_UNDO, THE_TICKET, 0}}},
    {"correction thing_act stock",
     LOANS,
     {{OP_HAND_OUT, A_HAND_OUT, 9}, {OP_HAND_OUT_UNDO, "'op':'$0'", 0}}},
    {"correction", "", {{OP_PRESENT, "'what':'rider'", 1}, {OP_PRESENT_UNDO, "'op':'$0'", 0}}},
    {"import_run import_row",
     "",
     {{OP_IMPORT_BEGIN, AN_IMPORT, 0},
      {OP_RESIDENT, A_RESIDENT ",'import':'$0'", 30},
      {OP_IMPORT_UNDO, "'station':'demo','undo':'$0'", 0}}},
};

/* A new op kind must get a case above, or be added to one of these two lists. The first has
 * the ops that the hub makes by itself to carry out one of those cases. */
static const char undo_made_by_case[] = "import_revert";
static const char undo_nothing[] =
    "book check_in miss file confirm rate take work done refuse transfer call call_answer "
    "call_close publish enroll retire kiosk_name grant promote erase change member member_end open tell delay "
    "hand_over session_off printed agree follow_up accept lapse card present lend count move "
    "forgive hand_out condition join edit edit_begin shown drafted collect queue queue_call sos "
    "alarm_take_by_link alarm_link_lapse "
    "whistle alarm_ahead alarm_take alarm_arrive alarm_close reach inspect resident building "
    "care_open care_look care_assess care_sign care_steward care_begin care_enter care_wish post "
    "posting_change posting_lapse posting_back offer_enter offer_renew offer_look need_order recap "
    "channel_add channel_templates channel_test staff_phone search_miss search_dismiss "
    "volunteer roster_add roster_change census supplement loan_look release import_begin "
    "request_note reply call_back photo photo_show visitor_photo "
    "remote_ask remote_state "
    "api_key_add api_key_revoke "
    "poster_add poster_revoke "
    "sensor_source sensor_revoke sensor_attach sensor_detach sensor_event "
    "import_end read reprint";

static bool has_word(const char *words, const char *word)
{
    size_t len = strlen(word);
    for (const char *at = words; (at = strstr(at, word)) != NULL; at++) {
        if ((at == words || at[-1] == ' ') && (at[len] == ' ' || at[len] == '\0')) {
            return true;
        }
    }
    return false;
}

static int put_row(void *out, int n, char **values, char **names)
{
    for (int i = 0; i < n; i++) {
        buf_printf(out, "%s=%s%c", names[i], values[i] != NULL ? values[i] : "NULL",
                   i + 1 < n ? ' ' : '\n');
    }
    return 0;
}

/* Includes when the envelopes of the first ops are to be erased. */
static struct buf read_state(const struct world *world, const struct undo *undo, int64_t last_op)
{
    char path[PATH_MAX];
    struct buf sql = {0}, state = {0};
    sqlite3 *db = NULL;
    /* The counters of a pool only rise, so its balance is compared. */
    buf_puts(&sql, "SELECT session, owner, granted - returned - drawn FROM pool ORDER BY 1, 2;");
    buf_printf(&sql, "%s; SELECT op, erase_at FROM envelope WHERE op <= %lld;", undo->state,
               (long long)last_op);
    for (size_t m = 0; mechanisms[m] != NULL; m++) {
        for (const struct derived_row *row = mechanisms[m]->derived;
             row != NULL && row->table != NULL; row++) {
            if (!has_word("ticket ticket_event care_event content pool", row->table) &&
                !has_word(undo->records, row->table)) {
                buf_printf(&sql, "SELECT %s, '%s' AS \"table\" FROM %s ORDER BY 1, 2;",
                           row->columns, row->table, row->table);
            }
        }
    }
    snprintf(path, sizeof path, "%s/hub.db", world->folder);
    buf_puts(&state, "\n");
    CHECK_INT(sqlite3_open_v2(path, &db, SQLITE_OPEN_READONLY, NULL), SQLITE_OK);
    CHECK_INT(sqlite3_exec(db, sql.data, put_row, &state, NULL), SQLITE_OK);
    sqlite3_close(db);
    buf_fini(&sql);
    return state;
}

static void expect_same(enum op_kind kind, const char *before, const char *after)
{
    size_t line = 0, i = 0;
    for (; before[i] != '\0' && before[i] == after[i]; i++) {
        line = before[i] == '\n' ? i + 1 : line;
    }
    if (before[i] != after[i]) {
        check_fail("%s: \"%.*s\" has become \"%.*s\"", op_kind_word(kind),
                   (int)strcspn(before + line, "\n"), before + line,
                   (int)strcspn(after + line, "\n"), after + line);
    }
}

/* The hub accepts an edit only of content that passes the checks of `yizhanctl load`. */
static void load_complete_content(struct world *world)
{
    struct arena arena = {0};
    struct content_report report;
    const struct content_row *rows = NULL;
    size_t n = 0;
    int64_t revision = 0;
    CHECK_INT(content_read(mechanisms, "tests/support/station", day_of_instant(world->clock.wall),
                           &arena, &report, &rows, &n),
              OK);
    CHECK_INT(revision_publish(world->hub.store, rows, n, NULL, &revision), OK);
    arena_fini(&arena);
    world_settle(world);
}

/* Returns the kind of the undoing op. */
static enum op_kind test_undo(const struct undo *undo)
{
    struct script script;
    size_t i = 0;
    script_start(&script);
    if (undo->steps[0].kind == OP_EDIT) {
        load_complete_content(&script.world);
    }
    for (; undo->steps[i + 2].members != NULL; i++) {
        script_expect(&script, i, &undo->steps[i]);
    }
    int64_t last_op = world_int(script.world.hub.store, "SELECT max(n) FROM op");
    struct buf before = read_state(&script.world, undo, last_op);
    script_expect(&script, i, &undo->steps[i]);
    struct buf between = read_state(&script.world, undo, last_op);
    script_expect(&script, i + 1, &undo->steps[i + 1]);
    struct buf after = read_state(&script.world, undo, last_op);
    if (str_equal(before.data, between.data)) {
        check_fail("%s changed nothing that is compared", op_kind_word(undo->steps[i].kind));
    }
    expect_same(undo->steps[i + 1].kind, before.data, after.data);
    CHECK(world_agrees(&script.world, 0));
    buf_fini(&before);
    buf_fini(&between);
    buf_fini(&after);
    world_stop(&script.world);
    return undo->steps[i + 1].kind;
}

int main(void)
{
    fixture_insist_on_sqlite(true);
    bool has_case[OP_KIND_COUNT] = {false};
    for (size_t i = 0; i < sizeof undos / sizeof undos[0]; i++) {
        has_case[test_undo(&undos[i])] = true;
    }
    for (int kind = 0; kind < OP_KIND_COUNT; kind++) {
        const char *word = op_kind_word((enum op_kind)kind);
        if (has_case[kind] + has_word(undo_made_by_case, word) + has_word(undo_nothing, word) !=
            1) {
            check_fail("the op %s needs a case in test_undo.c, or a place in one of its lists",
                       word);
        }
    }
    return check_done();
}
