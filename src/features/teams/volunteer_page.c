/* One volunteer, below volunteers/one/ID:
 *   hours/EVENT                 how long they helped there
 *   add[/OCCASION]              hours by hand: at what, on which day, how long
 *   name, end                   correcting the name; leaving the list
 *   paper[/FROM/UNTIL[/END]]    the certificate for these dates; END, from or until, is being
 * chosen
 */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/neighbours.h"
#include "core/store/internal.h"
#include "features/teams/pages.h"
#include "features/teams/recap.h"
#include "features/teams/volunteer.h"

/* A certificate has four lines beside its events. */
enum { PRINTED_MAX = LEDGER_PAPER_LINES_MAX - 4 };

struct page_of {
    struct volunteer who;
    const char *path;
};

static struct query *hours_of(struct ledger_call *call, const struct page_of *page,
                              struct day_span period)
{
    return db_query(call->store->db,
                    "SELECT event, day, minutes FROM volunteer_hours WHERE volunteer = ?1"
                    " AND day BETWEEN ?2 AND ?3 ORDER BY day, event",
                    "sii", page->who.id, (int64_t)period.first, (int64_t)period.last);
}

/* ---- hours ---- */

static bool show_main(struct ledger_call *call, const struct page_of *page)
{
    int64_t sum =
        db_int(call->store->db, 0, "SELECT sum(minutes) FROM volunteer_hours WHERE volunteer = ?1",
               "s", page->who.id);
    call->page.up = "volunteers";
    ledger_title(call, LT(call, page->who.is_student ? MSG_VOLUNTEER_STUDENT : MSG_VOLUNTEER_ONE),
                 NULL);
    ledger_fact(call, LT(call, MSG_VOLUNTEER_NAME), page->who.name);
    ledger_fact(call, LT(call, MSG_VOLUNTEER_SUM), teams_hours(call, sum));
    teams_lead(call, OUTLINE_TOOL, "volunteer.hours", MSG_VOLUNTEER_HOURS_ADD,
               LP(call, "%s/add", page->path));
    teams_lead(call, OUTLINE_TOOL, "volunteer.name", MSG_VOLUNTEER_RENAME,
               LP(call, "%s/name", page->path));
    teams_lead(call, OUTLINE_TOOL, "volunteer.end", MSG_VOLUNTEER_END,
               LP(call, "%s/end", page->path));
    struct query *query = db_query(call->store->db,
                                   "SELECT event, day, minutes FROM volunteer_hours"
                                   " WHERE volunteer = ?1 ORDER BY day DESC, event",
                                   "s", page->who.id);
    for (int n = 1; query_next(query); n++) {
        if (n == 1) {
            ROW_HEADS(call, MSG_VOLUNTEER_WHAT, MSG_RECAP_WHEN, MSG_VOLUNTEER_HOW_LONG);
        }
        struct outline_part row = {.kind = OUTLINE_ROW,
                                   .id = LP(call, "hours.%d", n),
                                   .label = teams_event_name(call, query_text(query, 0)),
                                   .line = teams_day(call, (day_number)query_int(query, 1)),
                                   .tag = teams_hours(call, query_int(query, 2)),
                                   .is_personal = true,
                                   .go = LP(call, "%s/hours/%s", page->path, query_text(query, 0))};
        ROW_ADD(call, row, row.line);
        row_add_opener(call, &row, "change", LT(call, MSG_RECAP_CORRECT), row.go);
    }
    if (sum == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_VOLUNTEER_NO_HOURS),
                    LT(call, MSG_VOLUNTEER_NO_HOURS_DO));
    } else {
        teams_lead(call, OUTLINE_MAIN, "volunteer.paper", MSG_VOLUNTEER_PAPER,
                   LP(call, "%s/paper", page->path));
    }
    return true;
}

static bool show_hours(struct ledger_call *call, const struct page_of *page)
{
    const char *event = call->args[3];
    struct session_ref ref;
    if (!session_id_parse(event, &ref)) {
        return false;
    }
    int64_t was = db_int(call->store->db, 0,
                         "SELECT minutes FROM volunteer_hours WHERE volunteer = ?1 AND event = ?2",
                         "ss", page->who.id, event);
    call->page.up = page->path;
    ledger_form(call, MSG_VOLUNTEER_HOURS_ADD, LP(call, "%s/hours/%s", page->path, event));
    ledger_title(call, LT(call, MSG_VOLUNTEER_HOURS_ADD), teams_event_name(call, event));
    int32_t minutes = teams_ask_minutes(call, MSG_VOLUNTEER_HOW_LONG, was);
    ledger_submit(call, "hours.save", LT(call, MSG_RECAP_SAVE),
                  volunteer_hours_deed(call, page->who.id, event, minutes, page->path));
    if (was > 0) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                               .id = "hours.drop",
                                               .label = LT(call, MSG_VOLUNTEER_HOURS_DROP),

                                               .deed = volunteer_hours_deed(call, page->who.id,
                                                                            event, 0, page->path)});
    }
    return true;
}

static bool show_add(struct ledger_call *call, const struct page_of *page)
{
    struct ledger_option *options = arena_array(
        call->arena, catalogue_len(call->catalogue, CONTENT_OCCASION) + 1, sizeof *options);
    size_t n = teams_list_occasions(call, options);
    char event[CONTENT_ID_SIZE] = "";
    day_number day = 0;
    call->page.up = page->path;
    ledger_form(call, MSG_VOLUNTEER_HOURS_ADD, LP(call, "%s/add", page->path));
    ledger_title(call, LT(call, MSG_VOLUNTEER_HOURS_ADD), NULL);
    if (n > 0) {
        const char *what =
            ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                     .name = "what",
                                                     .label = LT(call, MSG_VOLUNTEER_WHAT),
                                                     .hint = LT(call, MSG_VOLUNTEER_WHAT_HINT),
                                                     .stored = call->args[3],
                                                     .is_default = true,
                                                     .refreshes = true,
                                                     .width = 4,
                                                     .options = options,
                                                     .options_len = n});
        if (teams_ask_day(call, NULL, &day) && what[0] != '\0') {
            session_id_make(what, day, 0, event);
        }
        /* One occasion has one entry a day, which is shown before it is replaced. */
        int64_t was =
            db_int(call->store->db, 0,
                   "SELECT minutes FROM volunteer_hours WHERE volunteer = ?1 AND event = ?2", "ss",
                   page->who.id, event);
        int32_t minutes = teams_ask_minutes(call, MSG_VOLUNTEER_HOW_LONG, was);
        if (was > 0) {
            ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_RECAP_WAS_NOTED),
                        teams_hours(call, was));
        }
        const char *other = volunteer_say_other_hours(call, page->who.id, event, day);
        if (other != NULL) {
            ledger_note(call, OUTLINE_INFO, other, LT(call, MSG_VOLUNTEER_OTHER_HOURS_LINE));
        }
        ledger_submit(call, "hours.save", LT(call, MSG_RECAP_SAVE),
                      volunteer_hours_deed(call, page->who.id, event, minutes, page->path));
    }
    teams_lead(call, OUTLINE_TOOL, "volunteer.event", MSG_RECAP_OF_CALENDAR, "events/month");
    return true;
}

/* ---- the name ---- */

static bool show_name(struct ledger_call *call, const struct page_of *page)
{
    ledger_form(call, MSG_VOLUNTEER_RENAME, page->path);
    ledger_title(call, LT(call, MSG_VOLUNTEER_RENAME), NULL);
    volunteer_put_form(call, page->who, page->path);
    return true;
}

static bool show_end(struct ledger_call *call, const struct page_of *page)
{
    ledger_title(call, LT(call, MSG_VOLUNTEER_END), NULL);
    ledger_fact(call, LT(call, MSG_VOLUNTEER_NAME), page->who.name);
    ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_VOLUNTEER_END_SURE),
                LT(call, MSG_VOLUNTEER_END_LINE));
    ledger_add(
        call, (struct outline_part){
                  .kind = OUTLINE_MAIN,
                  .id = "volunteer.sure",
                  .label = LT(call, MSG_VOLUNTEER_END),
                  .deed = ledger_deed(call, OP_VOLUNTEER_END, json_pack("{ss}", "op", page->who.id),
                                      NULL, "volunteers", LT(call, MSG_VOLUNTEER_ENDED))});
    return true;
}

/* ---- the certificate ---- */

static const char *paper_path(struct ledger_call *call, const struct page_of *page,
                              struct day_span period)
{
    return LP(call, "%s/paper/%s/%s", page->path, teams_date(call, period.first),
              teams_date(call, period.last));
}

static const char *dated(struct ledger_call *call, day_number day)
{
    return text_date_year(call->arena, call->lang, instant_of_day(day, 0));
}

/* One end of the period, among the days on which they helped. */
static void put_ends(struct ledger_call *call, const struct page_of *page, struct day_span period,
                     bool is_from)
{
    struct query *query = hours_of(call, page,
                                   is_from ? (struct day_span){0, period.last}
                                           : (struct day_span){period.first, INT32_MAX});
    day_number *end = is_from ? &period.first : &period.last, last = 0;
    ledger_title(call, LT(call, is_from ? MSG_VOLUNTEER_FROM : MSG_VOLUNTEER_UNTIL), NULL);
    for (int n = 1; query_next(query); last = *end) {
        *end = (day_number)query_int(query, 1);
        if (*end != last) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_CHOICE,
                                                   .id = LP(call, "day.%d", n++),
                                                   .label = dated(call, *end),
                                                   .go = paper_path(call, page, period)});
        }
    }
}

static void put_paper(struct ledger_call *call, const struct page_of *page, struct day_span period)
{
    int64_t n = 0, sum = 0;
    (void)ledger_print(call, LT(call, MSG_VOLUNTEER_NAME), page->who.name);
    (void)ledger_print(
        call, LT(call, MSG_VOLUNTEER_PERIOD),
        LF(call, MSG_VOLUNTEER_SPAN, dated(call, period.first), dated(call, period.last)));
    for (struct query *query = hours_of(call, page, period); query_next(query); n++) {
        sum += query_int(query, 2);
        (void)ledger_print(call, dated(call, (day_number)query_int(query, 1)),
                           LF(call, MSG_VOLUNTEER_ENTRY,
                              teams_event_name(call, query_text(query, 0)),
                              teams_hours(call, query_int(query, 2))));
    }
    const char *total = LF(call, MSG_VOLUNTEER_TOTAL, LN(call, n), teams_hours(call, sum));
    ledger_fact(call, LT(call, MSG_VOLUNTEER_SUM), total);
    if (n == 0 || n > PRINTED_MAX) {
        ledger_note(call, OUTLINE_CAUTION,
                    n == 0 ? LT(call, MSG_VOLUNTEER_NO_HOURS)
                           : LF(call, MSG_VOLUNTEER_TOO_MANY, LN(call, PRINTED_MAX)),
                    NULL);
        call->page.paper.n = 0;
        return;
    }
    (void)ledger_print(call, LT(call, MSG_VOLUNTEER_SUM), total);
    (void)ledger_print(
        call, LT(call, MSG_VOLUNTEER_ISSUER),
        LF(call, MSG_VOLUNTEER_ENTRY, call->member->name, dated(call, day_of_instant(call->now))));
    call->page.paper.title = call->page.outline.title;
    call->page.paper.foot = LT(call, MSG_VOLUNTEER_STAMP);
}

static bool show_paper(struct ledger_call *call, const struct page_of *page)
{
    struct day_span period = {.last = day_of_instant(call->now)};
    if (call->args[3][0] == '\0') {
        period.first = (day_number)db_int(call->store->db, period.last,
                                          "SELECT day FROM volunteer_hours WHERE volunteer = ?1"
                                          " ORDER BY day LIMIT 1",
                                          "s", page->who.id);
    } else if (!teams_day_parse(call->args[3], &period.first) ||
               !teams_day_parse(call->args[4], &period.last)) {
        return false;
    }
    if (call->args[5][0] != '\0') {
        put_ends(call, page, period, str_equal(call->args[5], "from"));
        return true;
    }
    call->page.up = page->path;
    ledger_title(
        call,
        LT(call, page->who.is_student ? MSG_VOLUNTEER_PAPER_STUDENT : MSG_VOLUNTEER_PAPER_RESIDENT),
        LT(call, MSG_VOLUNTEER_PAPER_LINE));
    for (int i = 0; i < 2; i++) {
        const char *end = i == 0 ? "from" : "until";
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .id = LP(call, "paper.%s", end),
                             .label = LT(call, i == 0 ? MSG_VOLUNTEER_FROM : MSG_VOLUNTEER_UNTIL),
                             .line = dated(call, i == 0 ? period.first : period.last),
                             .go = LP(call, "%s/%s", paper_path(call, page, period), end),
                             .opens_here = true});
    }
    ledger_fact(call, LT(call, MSG_VOLUNTEER_NAME), page->who.name);
    put_paper(call, page, period);
    return true;
}

bool volunteer_page_show(struct ledger_call *call)
{
    static const struct {
        const char *step;
        bool (*show)(struct ledger_call *call, const struct page_of *page);
    } pages[] = {{"", show_main},     {"hours", show_hours}, {"add", show_add},
                 {"name", show_name}, {"end", show_end},     {"paper", show_paper}};
    struct page_of page = {.path = LP(call, "volunteers/one/%s", call->args[1])};
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
        if (str_equal(call->args[2], pages[i].step)) {
            return volunteer_open(call, call->args[1], &page.who) && pages[i].show(call, &page);
        }
    }
    return false;
}
