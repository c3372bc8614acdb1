/* Two neighbours report the same fault. The test tries pairs of actions (moves) by them, the
 * manager and a repairer. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/jobs.h"
#include "core/store/internal.h"
#include "core/store/records/promised.h"
#include "features/requests/agreed.h"
#include "hub/web/requests/job_parts.h"
#include "system/moves/walk.h"

#define PARTNER(id)                                                                                \
    ",[\"partner\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"name\":\"The " id "\"}]"
#define PLACE                                                                                      \
    "{\"id\":\"place\",\"kind\":\"place\",\"place\":\"spot\",\"class\":\"open\",\"label\":\"P\"}"
#define TYPED_PLACE "behind the bins"
#define POOR .kept = "<b>不好</b>", .reader = ON_WEB

static const char content[] = PARTNER(
    "plumber") ",[\"estate\",\"e\",{\"id\":\"e\",\"station\":\"demo\",\"grid\":\"g1\",\"name\":\"Elm Court\","
               "\"buildings\":[{\"first\":1,\"last\":9,\"units\":3,\"floors\":1,\"rooms\":1}]}]"
               ",[\"request\",\"leak\",{\"id\":\"leak\",\"station\":\"demo\",\"name\":\"Leak\","
               "\"fields\":[" PLACE "],"
               "\"urgencies\":[{\"id\":\"urgent\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":1}}]}]";

constexpr int SLOWER = 1;
constexpr int RETIRED = 2;
constexpr int NO_PARTNER = 4;

static const char *vary(struct walk *walk)
{
    bool is_slower = (walk->changes & SLOWER) != 0;
    const char *kind = arena_printf(
        &walk->phone.arena,
        ",[\"request\",\"fault\",{\"id\":\"fault\",\"station\":\"demo\",\"name\":\"Fault\","
        "\"fields\":[{\"id\":\"n\",\"kind\":\"number\",\"class\":\"open\",\"max\":999,\"label\":\"N\"}," PLACE
        "],"
        "\"contact\":{\"phone\":\"optional\",\"name\":\"surname\"},"
        "\"urgencies\":[{\"id\":\"urgent\",\"name\":\"%s\",\"arrival\":true,\"within\":{\"unit\":\"hours\",\"n\":%d}}]}]",
        is_slower ? "Unhurried" : "U", is_slower ? 200 : 2);
    return arena_printf(&walk->phone.arena, "%s%s", walk->changes & RETIRED ? "" : kind,
                        walk->changes & NO_PARTNER ? "" : PARTNER("estate"));
}

/* Submits the op for a move that involves an outside system: staff transfer the request to it, or
 * the system acts on it as it would through the API. Returns false if the move is not possible
 * now. */
static bool press_for_system(struct walk *walk, const struct walk_move *move, int slip)
{
    struct request_status status = walk_read_slip(walk, walk->hub, slip).status;
    bool is_transfer = move->kind == OP_TRANSFER;
    if (!request_offers(&status, move->kind, MOVER_STAFF) || is_transfer == status.has_system ||
        apply_find_veto(walk->hub, move->kind, walk->tickets[slip]) != REASON_NONE) {
        return false;
    }
    (void)world_do(walk->hub, &walk->phone.env, move->kind, walk->tickets[slip],
                   is_transfer ? ",\"by\":\"wang\",\"to\":\"Hotline (API)\",\"note\":\"yours\""
                               : ",\"by\":\"Hotline (API)\"",
                   PROOF_NONE);
    return true;
}

static bool press_correct(struct walk *walk, [[maybe_unused]] const struct walk_move *move,
                          int slip)
{
    struct arena *arena = &walk->phone.arena;
    const char *path = arena_printf(arena, "/ledger/contact/%s/answers", walk->tickets[slip]);
    if (strstr(walk_read(walk, ON_WEB, slip), path) == nullptr) {
        return false;
    }
    const char *number = arena_printf(arena, "%d", 1 + (int)(walk->steps % 999));
    look(&walk->browser, path);
    submit(&walk->browser, "contact.save",
           arena_printf(arena,
                        "part=contact.save&f.answer_0=%s"
                        "&f.phone=1380000567%d&f.estate=e&f.building=6&f.words=" TYPED_PLACE,
                        number, slip));
    follow(&walk->browser);
    walk_expect_in(walk, slip, "the corrected page", walk->browser.html,
                   arena_printf(arena, "<dd>%s<", number));
    return true;
}

/* Presses the staff's button "reply to all", and checks that both neighbours can read the reply.
 * The button is there only while both wait for the same merged request. */
static bool press_reply_all(struct walk *walk, [[maybe_unused]] const struct walk_move *move,
                            int slip)
{
    struct arena *arena = &walk->phone.arena;
    const char *mark = "name=\"move\" value=\"reply_all\"";
    if (strstr(walk_read(walk, ON_WEB, slip), mark) == nullptr) {
        return false;
    }
    const char *text = arena_printf(arena, "toall%lldhere", (long long)walk->steps);
    (void)walk_look(walk, arena_printf(arena, "/matter/%s", walk->tickets[slip]));
    submit(&walk->browser, mark, arena_printf(arena, "text=%s&move=reply_all", text));
    memset(walk->pages, 0, sizeof walk->pages);
    for (int each = 0; each < walk->slips; each++) {
        walk_expect_in(walk, each, "the resident's page", walk_read(walk, ON_PHONE, each), text);
    }
    return true;
}

static const struct walk_move moves[] = {
    {"withdraw", ON_PHONE, .kind = OP_WITHDRAW},
    {"add", ON_PHONE, OP_ADD_WORDS, "words=#", .reader = ON_WEB},
    {"confirm", ON_PHONE, .kind = OP_CONFIRM},
    {"confirm_rated", ON_PHONE, OP_CONFIRM, "rating=2", POOR},
    {"rate", ON_PHONE, OP_RATE, "rating=2", POOR},
    {"reopen", ON_PHONE, OP_REOPEN, "why=1", .kept = "问题还在", .reader = ON_WEB},
    {"reopen_rated", ON_PHONE, OP_REOPEN, "why=1&rating=2", POOR},

    {"kiosk_withdraw", ON_KIOSK, .kind = OP_WITHDRAW},
    {"kiosk_add", ON_KIOSK, OP_ADD_WORDS, "note=#", .reader = ON_WEB},
    {"kiosk_confirm", ON_KIOSK, OP_CONFIRM, "rating=2", POOR},
    {"kiosk_rate", ON_KIOSK, OP_RATE, "rating=2", POOR},
    {"kiosk_reopen", ON_KIOSK, OP_REOPEN, "rating=2", POOR},

    {"accept", ON_JOB_PAGE, OP_JOB_ACCEPT, .fields = "until=*"},
    {"retime", ON_JOB_PAGE, OP_JOB_TIME, .fields = "until=*"},
    {"decline", ON_JOB_PAGE, OP_JOB_DECLINE, "note=#", .reader = ON_WEB},
    {"finish", ON_JOB_PAGE, OP_JOB_FINISH, .fields = "note=#"},

    {"take", ON_WEB, .kind = OP_TAKE},
    {"work", ON_WEB, .kind = OP_WORK},
    {"done", ON_WEB, OP_DONE, .fields = "why=0&note=#"},
    {"refuse", ON_WEB, OP_REFUSE, .fields = "why=0&note=#"},
    {"refer", ON_WEB, OP_REFUSE, "why=0&note=#", .page = "refer"},
    {"redo", ON_WEB, OP_REDO, .fields = "why=0&note=#"},
    {"delay", ON_WEB, OP_DELAY, .fields = "number=*&why=0&note=#"},
    {"visit", ON_WEB, OP_AGREE, "day=*&time=*&text=#", .reader = ON_WEB},
    {"transfer", ON_WEB, OP_TRANSFER, .fields = "to=zhao&why=0&note=#"},
    {"assign", ON_WEB, OP_TRANSFER, "to=zhao&why=5", .kept = "正在安排人来办"},
    {"merge", ON_WEB, OP_MERGE, .fields = "result=@0"},
    {"reclassify", ON_WEB, OP_RECLASSIFY, .fields = "result=*"},
    {"correct", ON_WEB, OP_CONTACT, .kept = "改了内容或地点", .reader = ON_WEB,
     .press = press_correct},
    {"reply", ON_WEB, OP_REPLY, .fields = "text=#"},
    {"reply_all", ON_WEB, OP_REPLY, .press = press_reply_all, .button = "reply_all"},
    {"order", ON_WEB, OP_REQUEST_NOTE, "f.order.source=street&f.order.number=#", .kept = "工单",
     .reader = ON_WEB, .button = "order"},
    {"undo", ON_WEB, OP_REDO, .kept = "刚才点错了", .reader = ON_WEB, .button = "undo"},
    {"note", ON_WEB, OP_REQUEST_NOTE, "text=#", .reader = ON_WEB},
    {"ring", ON_WEB, .kind = OP_FOLLOW_UP},
    {"caller_confirm", ON_WEB, OP_CONFIRM, .kept = "替居民确认办好了 <", .reader = ON_WEB},
    {"caller_confirm_rated", ON_WEB, OP_CONFIRM, "rating=2", POOR},
    {"caller_rate", ON_WEB, OP_RATE, "rating=2", POOR},
    {"caller_reopen", ON_WEB, OP_REOPEN, "note=#", .reader = ON_WEB},
    {"caller_withdraw", ON_WEB, OP_WITHDRAW, .kept = "替居民撤回了", .reader = ON_WEB},
    {"call_back", ON_WEB, OP_CALL_BACK, "result=reached&text=#", .reader = ON_WEB},
    {"job", ON_WEB, OP_TRANSFER, "to=" REQUEST_TO_PARTY "estate&words=#", .reader = ON_JOB_PAGE},
    {"other_job", ON_WEB, OP_TRANSFER, "to=" REQUEST_TO_PARTY "plumber&text=#", .reader = ON_WEB},
    {"show", ON_WEB, OP_JOB_SHOW, "words=#", .reader = ON_WEB},
    {"remind", ON_WEB, .kind = OP_JOB_REMIND},
    {"recall", ON_WEB, .kind = OP_JOB_RECALL},
    {"enter_accept", ON_WEB, OP_JOB_ACCEPT, .fields = "until=*"},
    {"enter_time", ON_WEB, OP_JOB_TIME, .fields = "until=*"},
    {"enter_decline", ON_WEB, OP_JOB_DECLINE, "note=#", .reader = ON_WEB},
    {"enter_finish", ON_WEB, OP_JOB_FINISH, .fields = "note=#"},

    {"kiosk_take", ON_STAFF_KIOSK, .kind = OP_TAKE},
    {"kiosk_done", ON_STAFF_KIOSK, OP_DONE, .fields = "note=#"},
    {"kiosk_refuse", ON_STAFF_KIOSK, OP_REFUSE, .fields = "note=#"},
    {"kiosk_redo", ON_STAFF_KIOSK, OP_REDO, .fields = "note=#"},
    {"kiosk_transfer", ON_STAFF_KIOSK, OP_TRANSFER, .fields = "note=#&to=zhao"},

    {"to_system", ON_WEB, OP_TRANSFER, .press = press_for_system},
    {"system_take", ON_WEB, OP_TAKE, .press = press_for_system},

    {"slower", .press = walk_change_content, .value = SLOWER},
    {"retire", .press = walk_change_content, .value = RETIRED},
    {"drop_partner", .press = walk_change_content, .value = NO_PARTNER},
    {"wait", .press = walk_wait, .value = 150},
    {0},
};

static const char *const starts[] = {
    "",
    "take visit",
    "take work",
    "take:1 work:1",
    "job",
    "merge:1 take",
    "merge:1 job accept",
    "merge:1 job accept finish",
    "merge:1 take done",
    "merge:1 refer",
    "merge:1 to_system",
    "job accept finish confirm",
    "take done confirm_rated",
    "merge:1 take done caller_confirm_rated",
    nullptr,
};

/* Files the two neighbours' requests. Their location includes typed words, so all of it is stored
 * with the encrypted personal data. */
static void begin(struct walk *walk)
{
    for (int slip = 0; slip < 2; slip++) {
        struct intent *intent = walk_make_intent(walk, OP_FILE, slip);
        snprintf(
            intent->person.json, sizeof intent->person.json,
            "{\"name\":\"张\",\"phone\":\"%s\",\"fields\":{\"place\":{\"estate\":\"e\",\"building\":6,"
            "\"words\":\"" TYPED_PLACE "\"}}}",
            intent->person.phone);
        walk_file_intent(walk, intent, "fault");
    }
}

static void check_place(struct walk *walk, int slip)
{
    const char *web = walk_read(walk, ON_WEB, slip), *job = walk_read(walk, ON_JOB_PAGE, slip);
    bool is_opened = strstr(web, "class=\"card contact shown\"") != nullptr;
    walk_expect_in(walk, slip, "the staff's address", web,
                   is_opened ? "Elm Court 6 号楼 " TYPED_PLACE : "Elm Court 6 号楼");
    if (strstr(job, "Fault") != nullptr || strstr(job, "Leak") != nullptr) {
        walk_expect_in(walk, slip, "the party's address", job, "Elm Court 6 号楼");
    }
    if (strstr(job, TYPED_PLACE) != nullptr ||
        strstr(walk_read(walk, ON_PHONE, slip), TYPED_PLACE) != nullptr) {
        walk_fail(walk, slip, "a page without a login", "it shows the typed words of the place");
    }
}

/* Checks that a request for which staff arrived in time never counts as late in the statistics. Its
 * page must not call it late either, unless a later action has set another time limit. */
static void check_promise(struct walk *walk, int slip)
{
    const char *is_same_limit = walk_select(
        walk, slip,
        "SELECT CASE WHEN r.due_at = p.due_at AND NOT EXISTS (SELECT 1 FROM ticket_event x WHERE x.ticket = r.ticket"
        " AND x.kind IN('delay', 'agree', 'reopen')) THEN 'yes' ELSE 'no' END FROM request r JOIN request_promise p ON p.op = r.op"
        " WHERE r.ticket = ?1 AND " WALK_CAME_IN_TIME);
    if (is_same_limit[0] == '\0') {
        return;
    }
    walk_expect(walk, slip, "the figures' promise",
                walk_select(walk, slip,
                            "SELECT 'kept' FROM request r WHERE r.ticket = ?1 AND " PROMISED_CAME_AT
                            " <= " PROMISED_DUE),
                "kept");
    if (str_equal(is_same_limit, "yes") &&
        strstr(walk_read(walk, ON_WEB, slip), ">超时 ") != nullptr) {
        walk_fail(walk, slip, "the staff web page", "it calls a kept promise overdue");
    }
}

/* Returns whether the request's displayed state is "staff have replied". That is so for a request
 * that nobody has taken yet, from a reply until it is reopened or reclassified. */
static bool shows_reply(struct walk *walk, int slip, const char *facts)
{
    return (str_equal(facts, "filed") || str_equal(facts, "assigned")) &&
           db_int(store_db(walk->hub), 0,
                  "SELECT kind = 'reply' FROM ticket_event WHERE ticket = ?1"
                  " AND kind IN('reply', 'reopen', 'reclassify') ORDER BY turn DESC LIMIT 1",
                  "s", walk->tickets[slip]) != 0;
}

/* Checks the words that describe the request's state. The expected words are derived from the
 * repairer's job and the op, independently of how the pages derive them. Of two merged requests,
 * only the one that has the job asks its resident whether the fault is mended. */
static void check_words(struct walk *walk, int slip)
{
    static const struct {
        const char *facts, *resident, *staff;
    } words[] = {
        {"filed", "还没人接", "待接单"},
        {"assigned", "已交给同事办", "待接单"},
        {"taken", "有人管了", "已接单"},
        {"working", "正在办", "办理中"},
        {"done", "办好了，等您确认", "等居民确认"},
        {"confirmed", "已确认", "居民已确认"},
        {"refused", "没能办", "办不了"},
        {"referred", "不归驿站办", "不归驿站办"},
        {"withdrawn", "已撤回", "已撤回"},
        {"passed", "已转给外单位", "等对方接单"},
        {"accepted", "外单位在办", "外单位在办"},
        {"finished", "请您看看办好没有", "等核实"},
    };
    struct arena *arena = &walk->phone.arena;
    struct query *row = db_query(
        store_db(walk->hub),
        "SELECT r.state = 'filed' AND r.owner NOT LIKE 'Hotline%', coalesce(CASE WHEN r.closed_at IS NULL"
        " AND r.owner LIKE 'Hotline%' THEN CASE r.state WHEN 'filed' THEN 'passed' ELSE 'accepted' END END,"
        " (SELECT CASE WHEN j.state = 'finished' AND j.ticket <> r.ticket"
        " THEN 'accepted' ELSE j.state END FROM job j WHERE j.ticket = " MERGED_LEAD
        " AND r.state <> 'withdrawn' AND j.state IN('passed', 'accepted', 'finished')),"
        " (SELECT CASE WHEN o.body ->> 'referred' IS NOT NULL THEN 'referred' END FROM op o"
        " WHERE r.state = 'refused' AND o.kind = 'refuse' AND o.ticket IN (" REQUEST_GROUP_TICKETS
        ") ORDER BY o.n DESC LIMIT 1), CASE WHEN r.state = 'filed' AND r.owner <> '' AND (SELECT e.kind FROM ticket_event e"
        " WHERE e.ticket = r.ticket AND e.kind IN('transfer', 'merge', 'reopen', 'carried_on')"
        " ORDER BY e.turn DESC LIMIT 1) IN('transfer', 'merge') THEN 'assigned' END, r.state) FROM request r WHERE r.ticket = ?1",
        "s", walk->tickets[slip]);
    const char *facts = query_next(row) ? arena_strdup(arena, query_text(row, 1)) : "";
    bool is_untaken = query_int(row, 0) != 0, is_told = false;
    query_end(row);
    const char *tag = strstr(walk_read(walk, ON_WEB, slip), "class=\"tag state");
    for (size_t i = 0; tag != nullptr && i < sizeof words / sizeof words[0]; i++) {
        const char *resident = shows_reply(walk, slip, facts) ? "回话了" : words[i].resident;
        is_told |= str_equal(words[i].facts, facts) &&
                   strstr(walk_read(walk, ON_PHONE, slip),
                          arena_printf(arena, "<h1>%s<",
                                       walk_predict_heading(walk, slip, resident))) != nullptr &&
                   str_starts(tag + strcspn(tag, ">") + 1, words[is_untaken ? 0 : i].staff);
    }
    if (!is_told) {
        walk_fail(walk, slip, "the words do not suit the facts", facts);
    }
}

/* Checks that the resident's phone page says that the partner organisation has given the request
 * back, for as long as that is the request's latest event. */
static void check_return(struct walk *walk, int slip)
{
    struct ticket_view view = walk_read_slip(walk, walk->hub, slip);
    const char *words = text_get(LANG_ZH, MSG_PASSED_TOLD_BACK);
    walk_expect_int(walk, slip, "the news that the party has given it back",
                    strstr(walk_read(walk, ON_PHONE, slip), words) != nullptr,
                    view.status.state == REQUEST_TAKEN && view.events_len > 0 &&
                        str_equal(view.events[view.events_len - 1].kind, JOB_EVENT_BACK));
}

/* Checks that the reply sheet, which reports the request's handling to the office that sent it, can
 * be printed after any move, and has no phone number of the resident. */
static void check_sheet(struct walk *walk, int slip)
{
    const char *sheet =
        walk_look(walk, arena_printf(&walk->phone.arena, "/matter/%s/sheet", walk->tickets[slip]));
    walk_expect_in(walk, slip, "the reply sheet", sheet, "办理情况回复单");
    if (strstr(sheet, "1380000567") != nullptr || strstr(sheet, "138 0000 567") != nullptr) {
        walk_fail(walk, slip, "the reply sheet", "it has the resident's phone number");
    }
}

static void compare(struct walk *walk, int slip)
{
    static const struct {
        const char *fault, *sql;
    } rules[] = {
#define WHERE(fault)                                                                               \
    "SELECT 1 FROM request r JOIN request l ON l.ticket = " MERGED_LEAD                            \
    " WHERE r.ticket = ?1 AND " fault
        {"a duplicate differs from its lead",
         WHERE(
             "r.state <> 'withdrawn' AND (r.owner <> l.owner OR r.due_at <> l.due_at OR replace(r.state, 'confirmed', 'done') <> replace(l.state, 'confirmed', 'done'))")},
        {"a closed request has a visit or a party",
         WHERE("r.closed_at IS NOT NULL AND (r.agreed_at <> 0 OR r.passed <> '')")},
        {"an open request has a rating", WHERE("r.closed_at IS NULL AND r.rating IS NOT NULL")},
    };
    check_words(walk, slip);
    struct agreed agreed;
    agreed_read(walk->hub, walk->tickets[slip], &agreed);
    if (agreed.at == walk_read_slip(walk, walk->hub, slip).agreed_at &&
        strstr(walk_read(walk, ON_WEB, slip), "上门先不算数") != nullptr) {
        walk_fail(walk, slip, "the staff web page", "it calls off a visit that the slip shows");
    }
    if ((agreed_find_leak(walk->hub, walk->tickets[slip]) != 0) !=
        (strstr(walk_read(walk, ON_WEB, slip), "还知道这个口令") != nullptr)) {
        walk_fail(walk, slip, "the staff web page", "it is wrong about who knows the door words");
    }
    if (walk_read_slip(walk, walk->hub, slip).status.has_system &&
        strstr(walk_read(walk, ON_PHONE, slip), "等驿站安排") != nullptr) {
        walk_fail(walk, slip, "the resident's page", "it waits for the station, not the system");
    }
    check_return(walk, slip);
    check_place(walk, slip);
    check_sheet(walk, slip);
    check_promise(walk, slip);
    bool has_rated =
        db_int(store_db(walk->hub), 0,
               "SELECT count(*) FROM op WHERE ticket = ?1 AND body ->> 'rating' IS NOT NULL", "s",
               walk->tickets[slip]) != 0;
    if (has_rated != (strstr(walk_read(walk, ON_WEB, slip), "<b>不好</b>") != nullptr)) {
        walk_fail(walk, slip, "the staff web page", "it shows another rating than this resident's");
    }
    for (size_t i = 0; i < sizeof rules / sizeof rules[0]; i++) {
        if (db_int(store_db(walk->hub), 0, rules[i].sql, "s", walk->tickets[slip]) != 0) {
            walk_fail(walk, slip, "the hub's rows", rules[i].fault);
        }
    }
}

int main(int argc, char **argv)
{
    /* The listed buttons are not pressed by this test. Photos and consents do not change a
     * request's state, and have tests of their own. "shortcut" makes the same op as "take", and
     * "chased" that of a note. "sheet" makes no op, and check_sheet opens it. */
    static const struct walk_table table = {content,
                                            moves,
                                            starts,
                                            " photo visitor_photo consent shortcut chased sheet ",
                                            begin,
                                            compare,
                                            .days = 1,
                                            .vary = vary,
                                            .urgency = "紧急",
                                            .is_arrival = true};
    return walk_main(&table, argc, argv);
}
