#include "features/lending/overdue.h"

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/say.h"
#include "core/pages/ledger.h"
#include "core/store/internal.h"
#include "features/lending/loan_list.h"
#include "features/lending/shelf_text.h"
#include "lib/db/columns.h"

constexpr int PHONE_SHOWN_S = 10 * MINUTE_S;

#define LOAN_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(LOAN_COLUMN_OP, "op")                                                                    \
    NEXT(LOAN_COLUMN_TICKET, "ticket")                                                             \
    NEXT(LOAN_COLUMN_STATION, "station")                                                           \
    NEXT(LOAN_COLUMN_GROUP, "grp")                                                                 \
    NEXT(LOAN_COLUMN_CODE, "thing")                                                                \
    NEXT(LOAN_COLUMN_LENT_AT, "lent_at")                                                           \
    NEXT(LOAN_COLUMN_DUE_AT, "due_at")                                                             \
    NEXT(LOAN_COLUMN_IS_OVER, "returned_at IS NOT NULL OR is_lost <> 0")
enum { COLUMNS_NUMBERED(LOAN_COLUMNS) };

#define SELECT_LOANS "SELECT " COLUMNS_SQL(LOAN_COLUMNS) " FROM loan"
/* Selects the overdue loans of labelled items. For unlabelled ones, such as umbrellas, nobody knows
 * which borrower has not returned one. */
#define OVERDUE_AT_STATION                                                                         \
    " WHERE station = ?1 AND due_at < ?2 AND returned_at IS NULL AND is_lost = 0 AND thing <> ''"

struct loan {
    int64_t op;
    char ticket[TICKET_SIZE], station[KIOSK_ID_SIZE], group[GROUP_SIZE], code[THING_SIZE];
    instant lent_at, due_at;
    bool is_over;
};

static struct loan read_loan(struct query *query)
{
    struct loan loan = {.op = query_int(query, LOAN_COLUMN_OP),
                        .lent_at = query_int(query, LOAN_COLUMN_LENT_AT),
                        .due_at = query_int(query, LOAN_COLUMN_DUE_AT),
                        .is_over = query_int(query, LOAN_COLUMN_IS_OVER) != 0};
    str_copy(loan.ticket, sizeof loan.ticket, query_text(query, LOAN_COLUMN_TICKET));
    str_copy(loan.station, sizeof loan.station, query_text(query, LOAN_COLUMN_STATION));
    str_copy(loan.group, sizeof loan.group, query_text(query, LOAN_COLUMN_GROUP));
    str_copy(loan.code, sizeof loan.code, query_text(query, LOAN_COLUMN_CODE));
    return loan;
}

static bool find_loan(struct store *store, const char *ticket, struct loan *out)
{
    struct query *query = db_query(store->db, SELECT_LOANS " WHERE ticket = ?1", "s", ticket);
    bool is_found = query_next(query);
    if (is_found) {
        *out = read_loan(query);
    }
    query_end(query);
    return is_found;
}

/* ---- the op ---- */

static void decide_look(struct application *a)
{
    struct loan loan;
    enum reason reason = REASON_NONE;
    if (!find_loan(a->store, a->body.ticket, &loan)) {
        reason = is_hub(a->store) ? REASON_UNKNOWN_TICKET : REASON_NONE;
    } else if (!thing_may_handle(a, loan.station)) {
        reason = REASON_NO_RIGHT;
    } else if (is_hub(a->store) && (loan.is_over || loan.due_at >= a->judged_at)) {
        reason = REASON_NOT_ALLOWED_NOW;
    }
    verdict_set_by_hub(a, reason);
}

static void record_look(struct application *a)
{
    if (is_hub(a->store)) {
        db_run(a->store->db, "INSERT INTO loan_look(ticket, op, member, at) VALUES(?1, ?2, ?3, ?4)",
               "sisi", a->body.ticket, a->n, a->body.by, a->judged_at);
    }
}

/* ---- the pages ---- */

static const char *name_of(struct ledger_call *call, const struct loan *loan)
{
    struct text name = loan_list_name_group(call->store, loan->station, loan->group, call->arena);
    return LP(call, "%s %s", text_in(name, call->lang), loan->code);
}

static const char *moment_of(struct ledger_call *call, instant at)
{
    return text_moment(call->arena, call->lang, at, call->now);
}

static void show_list(struct ledger_call *call)
{
    struct query *query =
        db_query(call->store->db, SELECT_LOANS OVERDUE_AT_STATION " ORDER BY due_at, op", "si",
                 call->station, call->now);
    size_t n = 0;
    ledger_title(call, say(call, MSG_LOANS_TITLE), nullptr);
    for (; query_next(query); n++) {
        struct loan loan = read_loan(query);
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = LP(call, "loan.%s", loan.code),
                                               .label = name_of(call, &loan),
                                               .line = text_shelf_due(call->arena, call->lang,
                                                                      loan.due_at, call->now),
                                               .go = LP(call, OVERDUE_PATH "%s", loan.ticket)});
    }
    query_end(query);
    if (n == 0) {
        ledger_note(call, OUTLINE_GOOD, say(call, MSG_LOANS_NONE), nullptr);
    }
}

static bool has_just_looked(struct ledger_call *call, const struct loan *loan)
{
    return db_int(call->store->db, 0,
                  "SELECT 1 FROM loan_look WHERE ticket = ?1 AND member = ?2 AND at > ?3"
                  " AND at < ?4",
                  "ssii", loan->ticket, call->member->id, call->now - PHONE_SHOWN_S,
                  call->now + PHONE_SHOWN_S) != 0;
}

static void add_borrower(struct ledger_call *call, const struct loan *loan)
{
    json_auto_t *person = ledger_open(call, loan->op);
    const char *phone = row_text(person, "phone");
    if (phone[0] == '\0') {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_LOANS_NO_PHONE), nullptr);
    } else if (str_equal(call->args[1], "phone") && has_just_looked(call, loan)) {
        ledger_fact(call, say(call, MSG_LOANS_NAME), row_text(person, "name"));
        ledger_fact(call, say(call, MSG_LOANS_PHONE), text_phone(call->arena, phone));
    } else {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_LOANS_LOOK_HINT), nullptr);
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_MAIN,
                             .id = "loan.look",
                             .icon = "phone",
                             .label = say(call, MSG_LOANS_LOOK),
                             .deed = ledger_deed(call, OP_LOAN_LOOK,
                                                 json_pack("{ss}", "ticket", loan->ticket), nullptr,
                                                 LP(call, OVERDUE_PATH "%s/phone", loan->ticket),
                                                 say(call, MSG_LOANS_LOOK_SAID))});
    }
}

static void add_readers(struct ledger_call *call, const struct loan *loan)
{
    struct query *query = db_query(
        call->store->db, "SELECT member, at FROM loan_look WHERE ticket = ?1 ORDER BY op DESC", "s",
        loan->ticket);
    for (size_t n = 0; query_next(query); n++) {
        if (n == 0) {
            ledger_heading(call, say(call, MSG_LOANS_READERS));
        }
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_ROW,
                                         .label = ledger_member_name(call, query_text(query, 0)),
                                         .line = moment_of(call, query_int(query, 1))});
    }
    query_end(query);
}

/* Shows the page at the path loans[/TICKET[/phone]]. */
static bool show(struct ledger_call *call)
{
    struct loan loan;
    if (!ledger_may(call, RIGHT_THINGS, "")) {
        return false;
    }
    if (call->args[0][0] == '\0') {
        show_list(call);
        return true;
    }
    if (!find_loan(call->store, call->args[0], &loan) ||
        (call->member->station[0] != '\0' && !str_equal(call->member->station, loan.station))) {
        return false;
    }
    call->page.up = "loans";
    ledger_title(call, name_of(call, &loan), nullptr);
    ledger_fact(call, say(call, MSG_LOANS_LENT_AT), moment_of(call, loan.lent_at));
    ledger_fact(call, say(call, MSG_LOANS_DUE_AT), moment_of(call, loan.due_at));
    if (loan.is_over || loan.due_at >= call->now) {
        ledger_note(call, OUTLINE_INFO,
                    say(call, loan.is_over ? MSG_LOANS_IS_OVER : MSG_LOANS_NOT_LATE), nullptr);
    } else if (call->keys == nullptr) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_LOANS_OFFLINE), nullptr);
    } else {
        add_borrower(call, &loan);
    }
    add_readers(call, &loan);
    return true;
}

static void offer(struct ledger_call *call)
{
    int64_t n = 0;
    struct query *query = db_query(
        call->store->db, "SELECT due_at, count(*) FROM loan" OVERDUE_AT_STATION " GROUP BY due_at",
        "si", call->station, call->now - call->now % HOUR_S + HOUR_S);
    while (query_next(query)) {
        n += query_int(query, 0) < call->now ? query_int(query, 1) : 0;
    }
    if (n > 0 && ledger_may(call, RIGHT_THINGS, "")) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "ledger.loans",
                                               .icon = "clock",
                                               .label = say(call, MSG_LOANS_TITLE),
                                               .line = say(call, MSG_LOANS_LINE, n),
                                               .go = "loans"});
    }
}

static const struct ledger pages = {"loans", offer, nullptr, show};
static const struct op_row ops[] = {
    {OP_LOAN_LOOK, BY_STAFF, "ticket by", decide_look, record_look},
    {0},
};
static const struct derived_row derived[] = {{"loan_look", "ticket, op, member, at"}, {0}};
const struct mechanism mechanism_overdue = {.ops = ops, .derived = derived, .ledger = &pages};
