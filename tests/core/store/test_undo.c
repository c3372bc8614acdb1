/* Tests that every op which undoes a mistaken op leaves the hub and the kiosk as if the mistake had
 * never been made, apart from the records that its test case names. It compares a simulated world
 * that has both ops with a twin world that has neither (twins.h). */
#include "base/scope.h"
#include "base/str.h"
#include "core/content/load/content.h"
#include "core/store/revision.h"
#include "service/registry/features.h"
#include "support/check.h"

#include "sqlite_pool.h"
#include "twins.h"

/* The role of an op in a test case. Two simulated worlds are compared: PART_BOTH is played in both,
 * and the mistake and its undoing only in the first. */
enum part { PART_END, PART_BOTH, PART_MISTAKE, PART_UNDO, PART_WAIT };
struct scene_step {
    enum part part;
    struct step step; /* For PART_WAIT, `erase_days` holds the hours to wait. */
};
/* clang-format off */
#define BOTH(kind, members, erase_days) {PART_BOTH, {OP_##kind, members, erase_days}}
#define MISTAKE(kind, members, erase_days) {PART_MISTAKE, {OP_##kind, members, erase_days}}
#define UNDO(kind, members, erase_days) {PART_UNDO, {OP_##kind, members, erase_days}}
#define WAIT(hours) {PART_WAIT, {OP_KIND_COUNT, "", hours}}
/* clang-format on */

#define TICKET(step) "'ticket':'$#" #step "','note':'N'"
#define TICKET_RECORDS "+ticket +ticket_event "
#define PLACES "SELECT ticket, state FROM booking WHERE state <> 'cancelled';"
#define OPEN_REQUESTS "SELECT ticket FROM request WHERE closed_at IS NULL;"
/* A reopened request waits to be taken, and has a new time limit. */
#define REOPENED "+ticket_event +reopened_completion request.state request.due_at"
#define WAITING_AGAIN                                                                              \
    "SELECT ticket FROM request WHERE state IN('filed', 'taken') AND due_at > filed_at"
/* The differences allowed after a content edit is undone. They include the list of station names,
 * which the hub sends to kiosks with the first edit. */
#define EDITED "+publication +content_version setting:revision board:demo/stations"
#define LOANS                                                                                      \
    "SELECT ticket FROM loan WHERE returned_at IS NULL; SELECT total(delta) FROM thing_act;"
#define A_COUNT(group) "'station':'demo','group':'" group "','n':7"
#define TAKEN BOTH(FILE, A_REQUEST, 3), BOTH(TAKE, THE_TICKET, 0)
#define A_CLAIM "'request':'claim','grid':'','urgency':'u','posting':'$2'"
#define WISHED TAKEN, BOTH(POST, "'wall':'wishes','zh':'台灯','source':'$#0'", 0)
#define A_STEP(id) "'posting':'$2','step':'" id "'"
#define A_WEEK "'person':'$0','care':'week'"
#define CARE_FILE BOTH(RESIDENT, A_RESIDENT, 30), BOTH(CARE_OPEN, "'person':'$0'", 0)
#define A_SENSOR(code) "'station':'demo','source':'s','code':'" code "','type':'door','person':'$0'"
/* The ops that set up a resident who is visited weekly, and whose sensor raises an alert after six
 * hours without a sign of life. */
#define WATCHED CARE_FILE, BOTH(CARE_BEGIN, A_WEEK, 0), BOTH(SENSOR_ATTACH, A_SENSOR("d"), 0)
#define ENTRY_OF(step) "'person':'$0','op':'$" #step "','restores':1"
/* Lists the ops whose personal data is not erased. An undone visit note may have been about another
 * resident, so its data must be erased at once. */
#define SEALED "SELECT op FROM envelope WHERE box IS NOT NULL"
#define ENTRIES "SELECT id FROM care_entry WHERE undone = ''; SELECT * FROM report_presence;" SEALED
#define A_STATE(state) "'person':'$0','state':'" state "'"
#define A_CHANNEL(id) "'channel':'" id "','station':'demo','service':'aliyun','text':{'t':'SMS_1'}"
#define A_DAY(day) "'first':'2026-11-0" #day "','last':'2026-11-0" #day "'"
#define A_MONTH(n) "'first':'2026-0" #n "-01','last':'2026-0" #n "-31'"
#define A_RECAP "'event':'large.2026-11-23','station':'demo','date':'2026-11-23'"
#define A_COURSE(day) "'station':'demo','course':'c','day':'2026-11-" day "','people':['$0']"
#define A_ROUTINE "'station':'demo','routine':'meet','day':"
#define A_PIN(building) "'station':'demo','map':'m','thing':'e." #building "'"
#define TODAY "'session':'small.2026-11-24','pool':'hub','seats':1"
#define A_RESPONSE(word) "'station':'demo','ref':'','word':'" word "'"
#define HELD(series)                                                                               \
    "'event':'" series ".2026-11-23','station':'demo','date':'2026-11-23',"                        \
    "'version':1,'came':20,'minutes':60,'words':'','teams':['choir']"
#define HOURS(series, minutes) "'op':'$0','event':'" series ".2026-11-23','minutes':" #minutes
#define AN_AMOUNT "'station':'demo','figure':'seen','grid':'g1','n':3,'words':'W',"
#define AN_EDIT                                                                                    \
    "'station':'demo','edits':[{'kind':'station','id':'demo','key':'phone','was':'000-0101',"      \
    "'now':'000-0102'}]"

static const struct undo {
    struct likeness likeness;
    struct scene_step steps[STEPS_MAX];
} undos[] = {
    /* Bookings. A visitor who had to wait because of the mistake gets the place, and staff are
     * asked to tell that visitor. */
    {{TICKET_RECORDS "+booking +staff_item", PLACES},
     {BOTH(BOOK, A_BOOKING(1), 3), MISTAKE(BOOK, A_BOOKING(1), 3), BOTH(BOOK, A_BOOKING(1), 3),
      UNDO(CANCEL, TICKET(1), 0)}},
    {{TICKET_RECORDS "+booking", PLACES},
     {BOTH(BOOK, A_BOOKING(2), 3), MISTAKE(BOOK, A_BOOKING(2), 3), BOTH(BOOK, A_BOOKING(1), 3),
      UNDO(CANCEL, TICKET(1), 0)}},
    {{"+ticket_event", ""},
     {BOTH(BOOK, A_BOOKING(1), 3), MISTAKE(REBOOK, THE_TICKET "," A_BOOKING(2), 0),
      UNDO(REBOOK, THE_TICKET "," A_BOOKING(1), 0)}},
    {{"+session_off +ticket_event +staff_item", "SELECT session FROM session_off WHERE is_off = 1"},
     {BOTH(BOOK, A_BOOKING(2), 3), BOTH(BOOK, A_BOOKING(1), 3),
      MISTAKE(SESSION_OFF, "'session':'small.2026-11-25','note':'N'", 0),
      UNDO(SESSION_ON, "'session':'small.2026-11-25'", 0)}},
    {{"", ""},
     {MISTAKE(GRANT, "'session':'large.2026-11-25','kiosk':'$K','seats':1", 0),
      UNDO(GIVE_BACK, "'session':'large.2026-11-25','seats':1", 0)}},
    {{"", ""},
     {BOTH(BOOK, A_BOOKING(1), 3), MISTAKE(ENTRUST, A_NAME("adult"), 3),
      UNDO(ENTRUST, A_NAME("nobody"), 3)}},
    /* After a check-in is undone, the booking can be marked as missed again, whether its deadline
     * is still to come or has passed. */
    {{"+correction", ""},
     {BOTH(BOOK, TODAY, 3), BOTH(BOOK, TODAY, 3), MISTAKE(CHECK_IN, TICKET(0), 0),
      BOTH(CHECK_IN, TICKET(1), 0), UNDO(CHECK_IN_UNDO, TICKET(0), 0)}},
    {{"+correction ticket_event.at", ""},
     {BOTH(BOOK, TODAY, 3), MISTAKE(CHECK_IN, TICKET(0), 0), WAIT(4),
      UNDO(CHECK_IN_UNDO, TICKET(0), 0)}},
    {{TICKET_RECORDS "+correction +booking +staff_item", PLACES},
     {BOTH(BOOK, TODAY, 3), MISTAKE(BOOK, TODAY ",'there':1,'helper':'head'", 3),
      BOTH(BOOK, TODAY, 3), UNDO(CHECK_IN_UNDO, TICKET(1), 0)}},

    /* Requests, calls and alarms. */
    {{TICKET_RECORDS "+request +request_promise", OPEN_REQUESTS},
     {TAKEN, MISTAKE(FILE, A_REQUEST, 3), BOTH(FILE, A_REQUEST, 3), UNDO(WITHDRAW, TICKET(2), 0)}},
    {{REOPENED, WAITING_AGAIN}, {TAKEN, MISTAKE(DONE, THE_TICKET, 0), UNDO(REOPEN, THE_TICKET, 0)}},
    {{REOPENED, WAITING_AGAIN}, {TAKEN, MISTAKE(DONE, THE_TICKET, 0), UNDO(REDO, THE_TICKET, 0)}},
    {{"+call", "SELECT id FROM call WHERE closed_at IS NULL"},
     {MISTAKE(CALL, "'screen':'home'", 0), UNDO(CALL_OFF, "'op':'$0'", 0)}},
    {{"+alarm", "SELECT id FROM alarm WHERE closed_at = 0"},
     {MISTAKE(SOS, "", 0), UNDO(SOS_OFF, "'op':'$0'", 0)}},
    {{"+response_word", "SELECT word FROM response_word WHERE word <> ''"},
     {MISTAKE(RESPOND, A_RESPONSE("storm"), 0), UNDO(RESPOND, A_RESPONSE(""), 0)}},

    /* Loans, hand-outs and riders. */
    {{"", ""},
     {BOTH(COUNT, A_COUNT("chair"), 0), BOTH(LEND, A_CHAIR, 3),
      MISTAKE(LOAN_EXTEND, "'ticket':'$#1'", 0), UNDO(LOAN_UNDO, "'op':'$2'", 0)}},
    {{TICKET_RECORDS "+loan +thing_act", LOANS},
     {BOTH(COUNT, A_COUNT("chair"), 0), MISTAKE(LEND, A_CHAIR, 3),
      BOTH(LEND, "'item':'chairs','group':'chair','thing':'CHAIR002'", 3),
      UNDO(RETURN, A_CHAIR, 0)}},
    {{TICKET_RECORDS "+loan +thing_act", LOANS},
     {BOTH(COUNT, A_COUNT("coat"), 0), MISTAKE(LEND, "'item':'coats','group':'coat'", 0),
      UNDO(RETURN, "'group':'coat'", 0)}},
    {{"+correction +thing_act", LOANS},
     {BOTH(HAND_OUT, A_HAND_OUT, 9), MISTAKE(HAND_OUT, A_HAND_OUT, 9),
      BOTH(HAND_OUT, "'item':'daily','group':'daily','n':1", 9),
      UNDO(HAND_OUT_UNDO, "'op':'$1'", 0)}},
    /* Stock was counted after the mistaken hand-out, so undoing the hand-out must not change the
     * stock again. */
    {{"+correction +thing_act", LOANS},
     {MISTAKE(HAND_OUT, A_HAND_OUT, 9), BOTH(COUNT, A_COUNT("weekly"), 0),
      UNDO(HAND_OUT_UNDO, "'op':'$0'", 0)}},
    {{"+correction", ""},
     {BOTH(PRESENT, "'what':'rider'", 1), MISTAKE(PRESENT, "'what':'rider'", 1),
      BOTH(PRESENT, "'what':'rider'", 1), UNDO(PRESENT_UNDO, "'op':'$1'", 0)}},

    /* Residents and their care. In the first case `state_at` may differ, because the undoing marks
     * the resident as living here, which counts as a sign of life. */
    {{"resident.state_at", ""},
     {CARE_FILE, BOTH(CARE_ASSESS, "'person':'$0','carried':true", 10), BOTH(CARE_BEGIN, A_WEEK, 0),
      MISTAKE(RESIDENT_STATE, A_STATE("died"), 0), UNDO(RESIDENT_STATE, A_STATE("here"), 0)}},
    {{"+care_file +care_event", "SELECT person FROM care_file WHERE closed_at = 0"},
     {BOTH(RESIDENT, A_RESIDENT, 30), MISTAKE(CARE_OPEN, "'person':'$0'", 0),
      MISTAKE(CARE_BEGIN, A_WEEK, 0), UNDO(CARE_CLOSE, "'person':'$0'", 0)}},
    {{"+care_event", ""},
     {CARE_FILE, BOTH(RESIDENT, A_RESIDENT, 30), BOTH(CARE_OPEN, "'person':'$2'", 0),
      BOTH(CARE_BEGIN, "'person':'$2','care':'week'", 0), MISTAKE(CARE_BEGIN, A_WEEK, 0),
      UNDO(CARE_STOP, A_WEEK, 0)}},
    {{"+sensor_device +sensor_home", "SELECT id FROM sensor_device WHERE detached_at = 0"},
     {CARE_FILE, MISTAKE(SENSOR_ATTACH, A_SENSOR("d"), 0), UNDO(SENSOR_DETACH, "'op':'$2'", 0)}},
    /* After a mistaken record of a care visit is undone, the visit is due again and the record no
     * longer counts as a sign of life, both before an alert and during one. */
    {{"+care_event", ENTRIES},
     {WATCHED, WAIT(4), BOTH(CARE_ENTER, A_VISIT("hospital"), 10),
      MISTAKE(CARE_UNDO, ENTRY_OF(5) ",'keeps':1", 0), UNDO(CARE_RESTORE, ENTRY_OF(5), 0)}},
    {{"+care_entry", ENTRIES},
     {WATCHED, WAIT(4), MISTAKE(CARE_ENTER, A_VISIT("seen"), 10), UNDO(CARE_UNDO, ENTRY_OF(5), 0)}},
    {{"+care_entry", ENTRIES},
     {WATCHED, WAIT(8), MISTAKE(CARE_ENTER, A_VISIT("seen"), 10), UNDO(CARE_UNDO, ENTRY_OF(5), 0)}},
    {{"+care_entry", ENTRIES},
     {WATCHED, WAIT(8), MISTAKE(CARE_ENTER, A_VISIT("hospital"), 10),
      UNDO(CARE_UNDO, ENTRY_OF(5), 0)}},
    /* Once the record of a knock that nobody answered is undone, the care alert no longer counts as
     * one about an unanswered door. */
    {{"+care_entry ladder",
      ENTRIES "; SELECT topic, state FROM ladder; SELECT knocked_at FROM care_alert"},
     {WATCHED, BOTH(CHANNEL_ADD, A_CHANNEL("c"), 1), WAIT(8),
      MISTAKE(CARE_ENTER, A_VISIT("no_answer"), 10), UNDO(CARE_UNDO, ENTRY_OF(6), 0)}},
    /* After a visit record is undone, the resident's state in the register returns to the one that
     * an earlier visit record or a colleague had set. */
    {{"+care_entry", ENTRIES},
     {WATCHED, BOTH(CARE_ASSESS, "'person':'$0','carried':true", 10),
      BOTH(CARE_ENTER, A_VISIT("hospital"), 10), MISTAKE(CARE_ENTER, A_VISIT("moved"), 10),
      UNDO(CARE_UNDO, ENTRY_OF(6), 0)}},
    {{"+care_entry", ENTRIES},
     {WATCHED, BOTH(RESIDENT_STATE, A_STATE("in_hospital"), 0),
      MISTAKE(CARE_ENTER, A_VISIT("seen"), 10), BOTH(CARE_ENTER, A_VISIT("no_answer"), 10),
      UNDO(CARE_UNDO, ENTRY_OF(5), 0)}},
    {{"+care_entry", ENTRIES},
     {WATCHED, BOTH(RESIDENT_STATE, A_STATE("in_hospital"), 0),
      MISTAKE(CARE_ENTER, A_VISIT("hospital"), 10), UNDO(CARE_UNDO, ENTRY_OF(5), 0)}},
    /* A record about yesterday's visit was entered after the mistaken record about today's, which
     * outranked it. It must count once the mistake is undone. */
    {{"+care_entry", ENTRIES},
     {WATCHED, MISTAKE(CARE_ENTER, A_VISIT("seen"), 10),
      BOTH(CARE_ENTER, "'person':'$0','way':'visit','day':20780,'result':'hospital'", 10),
      UNDO(CARE_UNDO, ENTRY_OF(4), 0)}},
    /* Older kiosks do not send `restores` with an undo, so the resident's restored state in the
     * register is then dated from the undoing. */
    {{"+care_entry resident.state_at", ENTRIES},
     {CARE_FILE, BOTH(CARE_ENTER, A_VISIT("hospital"), 10),
      MISTAKE(CARE_ENTER, A_VISIT("moved"), 10), UNDO(CARE_UNDO, "'person':'$0','op':'$3'", 0)}},
    /* A state or visit record that was entered after the mistake stays when the mistake is
     * undone. */
    {{"+care_entry", ENTRIES},
     {WATCHED, MISTAKE(CARE_ENTER, A_VISIT("hospital"), 10),
      BOTH(RESIDENT_STATE, A_STATE("in_hospital"), 0), UNDO(CARE_UNDO, ENTRY_OF(4), 0)}},
    {{"+care_entry", ENTRIES},
     {WATCHED, MISTAKE(CARE_ENTER, A_VISIT("hospital"), 10), BOTH(CARE_ENTER, A_VISIT("seen"), 10),
      UNDO(CARE_UNDO, ENTRY_OF(4), 0)}},
    /* The import adds one resident, corrects another, and changes a building. */
    {{"+import_run +import_row +resident_block resident.version",
      "SELECT id FROM import_run WHERE state <> 'undone';" SEALED},
     {BOTH(RESIDENT, A_RESIDENT, 30), BOTH(BUILDING, A_RESIDENT ",'floors':6", 0),
      MISTAKE(IMPORT_BEGIN, AN_IMPORT, 0), MISTAKE(RESIDENT, A_RESIDENT ",'import':'$2'", 30),
      MISTAKE(RESIDENT,
              "'station':'demo','estate':'e','building':2,'person':'$0','version':1,'import':'$2'",
              30),
      MISTAKE(BUILDING, A_RESIDENT ",'floors':9,'import':'$2'", 0),
      UNDO(IMPORT_UNDO, "'station':'demo','undo':'$2'", 0)}},

    /* Public boards, and matching needs with offers. */
    {{"+posting", "SELECT id FROM posting WHERE ended_at = 0"},
     {BOTH(POST, "'wall':'w','zh':'书桌'", 0), MISTAKE(POST, "'wall':'w','zh':'台灯'", 0),
      UNDO(POSTING_REMOVE, "'posting':'$1','zh':'不要了'", 0)}},
    {{"", ""},
     {BOTH(POST, "'wall':'w','zh':'台灯'", 0),
      MISTAKE(POSTING_STEP, "'posting':'$0','step':'b'", 0),
      UNDO(POSTING_STEP, "'posting':'$0','step':'b','undo':1", 0)}},
    /* After a neighbour's claim is undone or withdrawn, the wish on the public board can be claimed
     * again. */
    {{TICKET_RECORDS "+request +request_promise +posting_answer", OPEN_REQUESTS},
     {WISHED, MISTAKE(FILE, A_CLAIM, 3), UNDO(POSTING_STEP, A_STEP("b") ",'undo':1", 0)}},
    {{TICKET_RECORDS "+request +request_promise +posting_answer", OPEN_REQUESTS},
     {WISHED, MISTAKE(FILE, A_CLAIM, 3), UNDO(WITHDRAW, TICKET(3), 0)}},
    /* The undone posting step had closed both the wish's request and the neighbour's claim to
     * fulfil it, and both must be open again. */
    {{"ticket_event", OPEN_REQUESTS},
     {WISHED, BOTH(FILE, A_CLAIM, 3), BOTH(TAKE, THE_TICKET, 0),
      MISTAKE(POSTING_STEP, A_STEP("c"), 0), UNDO(POSTING_STEP, A_STEP("c") ",'undo':1", 0)}},
    {{"+offer", "SELECT id FROM offer WHERE is_ended = 0"},
     {BOTH(OFFER_ENTER, AN_OFFER, 3), MISTAKE(OFFER_ENTER, AN_OFFER, 3),
      UNDO(OFFER_END, "'op':'$1'", 0)}},
    {{"+ticket_event", ""},
     {BOTH(OFFER_ENTER, AN_OFFER, 3), TAKEN, TAKEN, BOTH(NEED_ORDER, TICKET(1) ",'offer':'$0'", 0),
      MISTAKE(NEED_ORDER, TICKET(3) ",'offer':'$0'", 0), UNDO(NEED_RECALL, TICKET(3), 0)}},

    /* Teams and the roster. */
    {{"+recap", "SELECT event FROM recap WHERE minutes > 0"},
     {BOTH(VOLUNTEER, A_VOLUNTEER, 730), BOTH(RECAP, HELD("small"), 0),
      BOTH(VOLUNTEER_HOURS, HOURS("small", 30), 0), MISTAKE(RECAP, HELD("large"), 0),
      MISTAKE(VOLUNTEER_HOURS, HOURS("large", 60), 0),
      UNDO(RECAP_DROP, A_RECAP ",'version':2", 0)}},
    {{"+volunteer", "SELECT id FROM volunteer WHERE op <> 0;" SEALED},
     {BOTH(VOLUNTEER, A_VOLUNTEER, 730), MISTAKE(VOLUNTEER, A_VOLUNTEER, 730),
      UNDO(VOLUNTEER_END, "'op':'$1'", 0)}},
    {{"", ""},
     {BOTH(VOLUNTEER, A_VOLUNTEER, 730), BOTH(RECAP, HELD("large"), 0),
      MISTAKE(VOLUNTEER_HOURS, HOURS("large", 60), 0),
      UNDO(VOLUNTEER_HOURS, HOURS("large", 0), 0)}},
    {{"", ""},
     {BOTH(VOLUNTEER, A_VOLUNTEER, 730), BOTH(RECAP, HELD("small"), 0),
      BOTH(VOLUNTEER_HOURS, HOURS("small", 30), 0), BOTH(RECAP, HELD("large"), 0),
      MISTAKE(VOLUNTEER_HOURS, HOURS("large", 60), 0),
      UNDO(VOLUNTEER_HOURS, HOURS("large", 0), 0)}},
    {{"+roster_card", "SELECT id FROM roster_card WHERE ended_at = 0"},
     {MISTAKE(ROSTER_ADD, A_POST, 30), UNDO(ROSTER_END, "'station':'demo','person':'$0'", 0)}},
    {{"", ""},
     {BOTH(ROSTER_ADD, A_POST, 30), BOTH(ROSTER_TRAIN, A_COURSE("16"), 0),
      MISTAKE(ROSTER_TRAIN, A_COURSE("23"), 0),
      UNDO(ROSTER_TRAIN, A_COURSE("23") ",'undo':true", 0)}},
    {{"", ""},
     {BOTH(ROSTER_DONE, A_ROUTINE "'2026-11-09'", 0),
      MISTAKE(ROSTER_DONE, A_ROUTINE "'2026-11-16'", 0),
      BOTH(ROSTER_DONE, A_ROUTINE "'2026-11-23'", 0),
      UNDO(ROSTER_DONE, A_ROUTINE "'2026-11-16','undo':true", 0)}},

    /* Content, figures and channels. */
    {{EDITED, ""}, {MISTAKE(EDIT, AN_EDIT, 0), UNDO(EDIT_BACK, "'station':'demo','op':'$0'", 0)}},
    {{EDITED, ""}, {MISTAKE(EDIT, AN_EDIT, 0), UNDO(EDIT_END, "'op':'$0'", 0)}},
    {{"", ""},
     {BOTH(SUPPLEMENT, AN_AMOUNT A_DAY(1), 0), MISTAKE(SUPPLEMENT, AN_AMOUNT A_DAY(2), 0),
      UNDO(SUPPLEMENT_DROP, "'station':'demo','op':'$1'", 0)}},
    {{"", ""},
     {BOTH(SUPPLEMENT, AN_AMOUNT A_MONTH(8) ",'batch':'cd'", 0),
      MISTAKE(SUPPLEMENT, AN_AMOUNT A_MONTH(7) ",'batch':'ab'", 0),
      MISTAKE(SUPPLEMENT, AN_AMOUNT A_MONTH(8) ",'batch':'ab'", 0),
      UNDO(SUPPLEMENT_DROP, "'station':'demo','batch':'ab','restores':1", 0)}},
    {{"+recap", "SELECT event FROM recap WHERE minutes > 0"},
     {BOTH(RECAP, HELD("small") ",'imported':true,'batch':'cd'", 0),
      MISTAKE(RECAP, HELD("large") ",'imported':true,'batch':'ab'", 0),
      UNDO(SUPPLEMENT_DROP, "'station':'demo','batch':'ab'", 0)}},
    {{"", SEALED},
     {BOTH(CHANNEL_ADD, A_CHANNEL("b"), 1), MISTAKE(CHANNEL_ADD, A_CHANNEL("c"), 1),
      UNDO(CHANNEL_REMOVE, "'channel':'c'", 0)}},
    {{"", ""},
     {BOTH(MAP_PIN, A_PIN(2) ",'x':30,'y':20", 0), MISTAKE(MAP_PIN, A_PIN(1) ",'x':10,'y':20", 0),
      UNDO(MAP_PIN, A_PIN(1), 0)}},
};

/* A new op kind must get a case above, or be added to one of these two lists. The first list has
 * the ops that the hub makes by itself during one of those cases, and the second has the ops that
 * undo nothing. */
static const char undo_made_by_case[] = "import_revert";
static const char undo_nothing[] =
    "book check_in miss file confirm rate take work done refuse transfer call call_answer "
    "call_close publish enroll retire kiosk_name grant promote erase change member member_end open tell delay "
    "hand_over session_off printed agree follow_up accept lapse card card_confirm card_end present lend count move "
    "card_add card_link card_stop loan_extend "
    "forgive hand_out condition join edit edit_begin shown drafted collect queue queue_call sos "
    "alarm_take_by_link alarm_link_lapse "
    "whistle alarm_ahead alarm_take alarm_arrive alarm_close reach inspect resident building "
    "care_open care_look care_assess care_sign care_steward care_begin care_enter care_wish post "
    "posting_change posting_lapse posting_back offer_enter offer_renew offer_look need_order recap "
    "channel_add channel_templates channel_test staff_phone search_miss search_dismiss use_day "
    "volunteer roster_add roster_change census supplement loan_look release import_begin "
    "request_note reply call_back photo photo_show visitor_photo add_words "
    "reclassify merge "
    "remote_ask remote_state "
    "concern_words strike photo_remove "
    "api_key_add api_key_revoke consent "
    "person_erase "
    "job_pass job_show job_remind job_recall job_accept job_time job_decline job_finish "
    "job_photo job_look job_stop "
    "poster_add poster_revoke television "
    "sensor_source sensor_revoke sensor_attach sensor_event "
    "warden_assign warden_report warden_link warden_pass edit_dismiss "
    "care_move care_move_end "
    "timelines "
    "contact rename void_slip door_word "
    "warning_dismiss warning_restore clock_confirm redate "
    "import_end read reprint";

/* Loads complete content, because the hub accepts an edit only if the content passes the checks of
 * `yizhanctl load`. */
static void load_complete_content(struct world *world)
{
    SCOPED_ARENA arena = {};
    struct content_report report;
    const struct content_row *rows = nullptr;
    size_t n = 0;
    int64_t revision = 0;
    CHECK_INT(content_read(mechanisms, "tests/support/station", day_of_instant(world->clock.wall),
                           &arena, &report, &rows, &n),
              OK);
    CHECK_INT(revision_publish(world->hub.store, rows, n, nullptr, &revision), OK);
    world_settle(world);
}

static void test_undo(const struct undo *undo, int kiosks)
{
    struct twins twins;
    char name[64] = "";
    twins_start(&twins, kiosks);
    if (undo->steps[0].step.kind == OP_EDIT) {
        load_complete_content(&twins.real.world);
        load_complete_content(&twins.twin.world);
    }
    for (size_t i = 0; i < STEPS_MAX && undo->steps[i].part != PART_END; i++) {
        const struct step *step = &undo->steps[i].step;
        enum part part = undo->steps[i].part;
        if (part == PART_UNDO) {
            (void)snprintf(name, sizeof name, "case %td, %s", undo - undos,
                           op_kind_word(step->kind));
            twins_expect_different(&twins, undo->likeness, name);
        }
        if (part == PART_WAIT) {
            twins_wait(&twins, step->erase_days);
        } else {
            twins_play(&twins, i, step, part == PART_BOTH);
        }
    }
    twins_expect_same(&twins, undo->likeness, name);
    twins_stop(&twins);
}

/* Given an op's name as its argument, the program runs only the cases of that op. */
int main(int argc, char **argv)
{
    bool has_case[OP_KIND_COUNT] = {false};
    sqlite_pool_install();
    for (size_t i = 0; i < sizeof undos / sizeof undos[0]; i++) {
        const struct scene_step *last = undos[i].steps;
        while (last->part != PART_UNDO) {
            last++;
        }
        if (argc < 2 || twins_has_word(argv[1], op_kind_word(last->step.kind))) {
            /* A second kiosk makes the test slower, so only the first case of each undoing op is
             * run with two kiosks. */
            bool has_records = undos[i].likeness.sql[0] != '\0';
            test_undo(&undos[i], has_records && !has_case[last->step.kind] ? 2 : 1);
        }
        has_case[last->step.kind] = true;
    }
    for (int kind = 0; kind < OP_KIND_COUNT; kind++) {
        const char *word = op_kind_word((enum op_kind)kind);
        int places = has_case[kind] + twins_has_word(undo_made_by_case, word) +
                     twins_has_word(undo_nothing, word);
        if (places != 1) {
            check_fail("the op %s needs a case in test_undo.c, or a place in one of its lists",
                       word);
        }
    }
    return check_done();
}
