/* The staff pages for undoing entries: corrections/KIND[/DAY] lists the entries of a day, and
 * corrections/KIND/one/TARGET asks before one is undone. */
#include <jansson.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/fleet/name.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/say.h"
#include "core/i18n/titled_name.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/booking/check_in_undo.h"
#include "features/booking/collect.h"
#include "features/booking/guest.h"
#include "features/booking/slip_dates.h"
#include "features/corrections/correction.h"
#include "features/corrections/void_slip.h"
#include "features/lending/content.h"

enum { UNDONE_BY = ENTRY_N + 1, UNDONE_AT };

/* Every query takes the station as ?1, and finds the entries from ?2 until before ?3. */
#define UNDONE(kind)                                                                               \
    " UNION ALL " CORRECTION_SQL " WHERE kind = '" kind "' AND made_at >= ?2 AND made_at < ?3"     \
    " AND station IN('', ?1) ORDER BY 3 DESC, 2 DESC"
#define STANDING(sql) "SELECT *, '', 0 FROM (" sql ") AS entries"
/* SQL for a kiosk's own check-ins on which the hub has given no verdict yet. The booking may be
 * another kiosk's. */
#define UNSENT_CHECK_INS                                                                            \
    " UNION ALL SELECT o.ticket, o.n, o.judged_at, '', coalesce(b.programme, ''), 0,"               \
    " coalesce(b.seats, 0) FROM op o LEFT JOIN booking b ON b.ticket = o.ticket WHERE o.acked = 0"  \
    " AND o.kind = 'check_in' AND o.code = 'provisional' AND coalesce(b.state, '') <> 'checked_in'" \
    " AND o.body ->> 'slip' IS NULL AND o.judged_at >= ?2 AND o.judged_at < ?3"                     \
    " AND NOT EXISTS (SELECT 1 FROM op l WHERE l.acked = 0 AND l.n > o.n AND l.ticket = o.ticket"   \
    "  AND l.kind = 'check_in' AND l.code = 'provisional' AND l.body ->> 'came' IS NOT NULL)"

/* The kinds of entry that can be undone. The check-in query looks 31 days back, because attendance
 * can be recorded that long after a session (features/booking/attendance.h). */
static const struct entry_kind {
    enum op_kind kind, undo;
    enum right right;
    const char *sql;
} kinds[] = {
    {OP_CHECK_IN, OP_CHECK_IN_UNDO, RIGHT_CHECK_IN,
     STANDING(CHECK_IN_SQL " AND b.ends_at > ?2 - 31 * 86400 AND b.ends_at < ?3 + 2 * 86400"
                           " AND e.at >= ?2 AND e.at < ?3" UNSENT_CHECK_INS) UNDONE("check_in")},
    {OP_HAND_OUT, OP_HAND_OUT_UNDO, RIGHT_THINGS,
     STANDING(HAND_OUT_SQL " AND h.station = ?1 AND h.at >= ?2 AND h.at < ?3") UNDONE("hand_out")},
    {OP_PRESENT, OP_PRESENT_UNDO, RIGHT_CHECK_IN,
     STANDING(PRESENT_SQL " AND k.station = ?1 AND p.at >= ?2 AND p.at < ?3") UNDONE("present")},
};
enum { KINDS = sizeof kinds / sizeof kinds[0] };

static const char *word_of(const struct ledger_call *call, const char *group,
                           const struct entry_kind *kind)
{
    return text_word(call->lang, group, op_kind_word(kind->kind));
}

static const char *day_path(struct ledger_call *call, const struct entry_kind *kind, day_number day)
{
    return LP(call, "corrections/%s/%d", op_kind_word(kind->kind), (int)day);
}

static struct query *query_days(struct ledger_call *call, const struct entry_kind *kind,
                                day_number first, day_number last)
{
    return db_query(call->store->db, kind->sql, "sii", call->station, instant_of_day(first, 0),
                    instant_of_day(last + 1, 0));
}

static bool is_undone(struct query *query)
{
    return query_int(query, UNDONE_AT) != 0;
}

/* Returns whether the staff member may see this entry. Only check-ins need a test, because the
 * right to a booking depends on its content. The queries already select the other kinds by
 * station. */
static bool is_listed(struct ledger_call *call, const struct entry_kind *kind, struct query *query,
                      enum right right)
{
    struct right_matter matter;
    const char *ticket = query_text(query, ENTRY_TARGET);
    if (kind->kind != OP_CHECK_IN) {
        return true;
    }
    if (!is_hub(call->store) && !is_undone(query) &&
        check_in_undo_is_pending(call->store, ticket)) {
        return false;
    }
    return member_matter(call->store, call->member, ticket, &matter)
               ? member_may(call->member->role, right, &matter)
               : !is_hub(call->store);
}

/* Returns the name on a booking, or "" if it has none that the member may read. */
static const char *read_name(struct ledger_call *call, struct query *query)
{
    struct right_matter matter;
    if (call->keys == nullptr ||
        !member_matter(call->store, call->member, query_text(query, ENTRY_TARGET), &matter) ||
        matter.is_confidential || !member_may(call->member->role, RIGHT_OPEN_BOOKING, &matter)) {
        return "";
    }
    json_auto_t *person = ledger_open(call, query_int(query, ENTRY_OP));
    const char *name = row_text(person, "name");
    name = name[0] != '\0' ? titled_name_say(call->arena, name, row_text(person, "address"))
                           : arena_strdup(call->arena, row_text(person, "children"));
    return name;
}

/* Returns a row that says what the entry is and when it was made. */
static struct outline_part describe(struct ledger_call *call, const struct entry_kind *kind,
                                    struct query *query)
{
    const char *item = query_text(query, ENTRY_ITEM);
    const char *when = text_moment(call->arena, call->lang, query_int(query, ENTRY_AT), call->now);
    struct outline_part row = {.kind = OUTLINE_ROW};
    if (kind->kind == OP_CHECK_IN) {
        char number[NUMBER_SHOWN_SIZE];
        struct text name = retired_find_title(call->store, false, item, call->arena);
        const char *ticket = query_text(query, ENTRY_TARGET);
        number_show(slip_dates_find_number(call->store, ticket, call->arena), number);
        row.label = say(call, MSG_STAFF_SLIP_NUMBER, number);
        row.line =
            text_is_empty(name) ? when : LP(call, "%s · %s", when, text_in(name, call->lang));
        const char *holder = read_name(call, query);
        if (holder[0] != '\0') {
            row.line = LP(call, "%s · %s", row.line, row.label);
            row.label = holder;
            row.is_personal = true;
        }
    } else if (kind->kind == OP_HAND_OUT) {
        const struct supply *supply = catalogue_find_supply(call->catalogue, item);
        struct text name = supply != nullptr ? supply->article.name
                                             : retired_find_name(call->store, CONTENT_SUPPLY, item,
                                                                 item, call->arena);
        row.label = LP(call, "%s × %d", text_in(name, call->lang), (int)query_int(query, ENTRY_N));
        row.line = LP(call, "%s · %s", when,
                      say(call, MSG_SUPPLY_NUMBER_IS, query_int(query, ENTRY_NUMBER)));
    } else {
        row.label = when;
        row.line = kiosk_name(call->store, call->arena, call->lang, item);
    }
    return row;
}

/* ---- a day ---- */

static void add_navigation(struct ledger_call *call, const struct entry_kind *shown, day_number day)
{
    day_number today = day_of_instant(call->now);
    for (const struct entry_kind *kind = kinds; kind < kinds + KINDS; kind++) {
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_TAB,
                                         .id = LP(call, "kind.%s", op_kind_word(kind->kind)),
                                         .label = word_of(call, "correction_tab", kind),
                                         .state = kind == shown ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                         .go = day_path(call, kind, day)});
    }
    if (today - day < CORRECTION_DAYS) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                               .id = "day.earlier",
                                               .icon = "back",
                                               .label = say(call, MSG_CORRECTION_EARLIER),
                                               .go = day_path(call, shown, day - 1)});
    }
    if (day < today) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                               .id = "day.later",
                                               .icon = "next",
                                               .label = say(call, MSG_CORRECTION_LATER),
                                               .go = day_path(call, shown, day + 1)});
    }
}

static void show_day(struct ledger_call *call, const struct entry_kind *kind, day_number day)
{
    int n = 0;
    call->page.up = "";
    ledger_title(call, say(call, MSG_CORRECTION_TITLE),
                 text_day(call->arena, call->lang, instant_of_day(day, 0)));
    add_navigation(call, kind, day);
    if (!is_hub(call->store)) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_CORRECTION_OFFLINE), nullptr);
    }
    struct query *query = query_days(call, kind, day, day);
    while (query_next(query)) {
        /* Staff who may only check visitors in do not see confidential check-ins in this list. They
         * reach one only by its ticket number. */
        if (!is_listed(call, kind, query, RIGHT_JOT)) {
            continue;
        }
        struct outline_part row = describe(call, kind, query);
        row.id = LP(call, "entry.%d", ++n);
        if (is_undone(query)) {
            row.tag = say(call, MSG_CORRECTION_UNDONE);
            row.line = LP(
                call, "%s · %s", row.line,
                say(call, MSG_CORRECTION_BY, ledger_member_name(call, query_text(query, UNDONE_BY)),
                    text_moment(call->arena, call->lang, query_int(query, UNDONE_AT), call->now)));
        } else {
            row.go = LP(call, "corrections/%s/one/%s", op_kind_word(kind->kind),
                        query_text(query, ENTRY_TARGET));
            row.opens_here = true;
        }
        ledger_add(call, row);
    }
    query_end(query);
    if (n == 0) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_CORRECTION_NONE), nullptr);
    }
}

/* ---- one entry ---- */

static void ask_to_undo(struct ledger_call *call, const struct entry_kind *kind,
                        struct query *query)
{
    const char *target = query_text(query, ENTRY_TARGET);
    call->page.up = day_path(call, kind, day_of_instant(query_int(query, ENTRY_AT)));
    /* In a browser, the day's list of attendees opens this page inline, so the page leads back to
     * that list. */
    struct guest_row guest;
    if (call->is_browser && kind->kind == OP_CHECK_IN &&
        guest_find(call->store, target, call->arena, &guest)) {
        call->page.up = day_of_instant(guest.starts_at) == day_of_instant(call->now)
                            ? LEDGER_TO_GUESTS
                            : LP(call, LEDGER_TO_WEB "/slip/%s", target);
    }
    ledger_title(call, word_of(call, "correction_ask", kind), nullptr);
    ledger_add(call, describe(call, kind, query));
    if (kind->kind == OP_CHECK_IN && collect_is_over(call->store, target)) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_CORRECTION_COLLECTED), nullptr);
        return;
    }
    json_t *body = json_pack("{ss}", kind->kind == OP_CHECK_IN ? "ticket" : "op", target);
    ledger_note(call, OUTLINE_INFO, word_of(call, "correction_effect", kind),
                say(call, MSG_CORRECTION_RECORDED));
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "entry.undo",
                                           .icon = "undo",
                                           .label = say(call, MSG_CORRECTION_DO),
                                           .deed = ledger_deed(call, kind->undo, body, nullptr,
                                                               call->page.up,
                                                               say(call, MSG_CORRECTION_SAID))});
}

/* Shows the page that asks before one entry is undone. Returns false if the entry is gone or too
 * old, or this staff member may not undo it. */
static bool show_one(struct ledger_call *call, const struct entry_kind *kind, const char *target)
{
    day_number today = day_of_instant(call->now);
    bool is_found = false;
    struct query *query = query_days(call, kind, today - CORRECTION_DAYS, today);
    while (!is_found && query_next(query)) {
        is_found = str_equal(query_text(query, ENTRY_TARGET), target) && !is_undone(query) &&
                   is_listed(call, kind, query, RIGHT_CHECK_IN);
    }
    if (is_found) {
        ask_to_undo(call, kind, query);
    }
    query_end(query);
    return is_found;
}

static bool show(struct ledger_call *call)
{
    const struct entry_kind *kind = kinds;
    int64_t today = day_of_instant(call->now), day = today;
    if (str_equal(call->args[0], "slip")) {
        return void_slip_show(call, call->args[1]);
    }
    while (call->args[0][0] != '\0' && !str_equal(call->args[0], op_kind_word(kind->kind))) {
        if (++kind == kinds + KINDS) {
            return false;
        }
    }
    if (!ledger_may(call, kind->right, "")) {
        return false;
    }
    if (str_equal(call->args[1], "one")) {
        return show_one(call, kind, call->args[2]);
    }
    if (call->args[1][0] != '\0' &&
        !str_to_int(call->args[1], today - CORRECTION_DAYS, today, &day)) {
        return false;
    }
    show_day(call, kind, (day_number)day);
    return true;
}

static void offer(struct ledger_call *call)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = "ledger.corrections",
                                           .icon = "undo",
                                           .label = say(call, MSG_CORRECTION_TITLE),
                                           .line = say(call, MSG_CORRECTION_LINE),
                                           .go = "corrections"});
}

const struct ledger correction_pages = {"corrections", offer, nullptr, show};
