/* Exports the list of requests as a spreadsheet. A file outlives every erasure, so nothing personal
 * is decrypted for it: it has no names, phone numbers, door numbers or residents' own words. The
 * export is logged. */
#include "base/str.h"
#include "core/content/catalogue/promise_words.h"
#include "core/domain/calendar.h"
#include "core/domain/number.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/msg/work_orders.h"
#include "core/staff/member.h"
#include "core/store/records/promised.h"
#include "features/requests/words.h"
#include "features/stats/key_figures/key_figures.h"
#include "hub/web/counter_private.h"
#include "hub/web/ledger/ledger_private.h"
#include "hub/web/requests/choice.h"
#include "hub/web/requests/requests.h"
#include "hub/web/requests/rows.h"
#include "hub/web/requests/sheet.h"
#include "lib/db/db.h"

constexpr int EXPORT_ROWS_MAX = 10000;
constexpr int TOO_LARGE = 422;
constexpr int BAD_REQUEST = 400;
constexpr int UNAVAILABLE = 503;

static const struct request_column columns[] = {
    {MSG_COUNTER_NUMBER, 8},       {MSG_REQUESTS_WHAT, 16},     {MSG_REQUESTS_KIND, 8},
    {MSG_REQUESTS_WHERE, 12},      {MSG_COUNTER_GRID, 6},       {MSG_REQUESTS_HOW_URGENT, 4},
    {MSG_REQUESTS_STATE, 6},       {MSG_REQUESTS_HANDLER, 5},   {MSG_COUNTER_FILED, 9},
    {MSG_REQUESTS_DUE, 9},         {MSG_REQUESTS_SETTLED, 9},   {MSG_REQUESTS_KEPT, 6},
    {MSG_REQUESTS_RATING, 7},      {MSG_REQUESTS_RESULT, 20},   {MSG_REQUESTS_STATION, 8},
    {MSG_RECOUNT_COUNTED, 8},      {MSG_REQUESTS_FIRST_DUE, 9}, {MSG_RECOUNT_CAME, 9},
    {MSG_RECOUNT_CONFIRMED_BY, 7}, {MSG_RECOUNT_RATED_BY, 7},   {MSG_STAFF_PROMISED, 14},
    {MSG_WORK_ORDER_FROM, 7},      {MSG_WORK_ORDER_NUMBER, 12}, {MSG_WORK_ORDER_DUE, 9},
};
enum { COLUMNS = sizeof columns / sizeof columns[0] };

/* Returns what the resident was told when the request was closed. */
static const char *find_result(const struct request_reader *reader, const struct hub_keys *keys,
                               const struct request_summary *summary)
{
    const char *result = "";
    struct right_matter rights;
    if (summary->is_discreet || request_is_open(summary->status.state) ||
        summary->status.state == REQUEST_WITHDRAWN ||
        !member_matter(reader->store, reader->member, summary->ticket, &rights)) {
        return result;
    }
    struct query *query = db_query(store_db(reader->store),
                                   "SELECT kind, note, turn FROM ticket_event WHERE ticket = ?1"
                                   " AND kind IN('done', 'refuse') ORDER BY turn DESC LIMIT 1",
                                   "s", summary->ticket);
    if (query_next(query)) {
        struct request_event event = {query_text(query, 0), query_text(query, 1),
                                      query_int(query, 2)};
        result =
            request_words_say(reader->lang, request_words_read(reader->store, keys, reader->member,
                                                               &rights, event, reader->arena));
        query_end(query);
    }
    return result;
}

static const char *name_station(const struct request_reader *reader, const char *id)
{
    const struct station *station = catalogue_find_station(store_catalogue(reader->store), id);
    return station != nullptr ? text_in(station->name, reader->lang) : id;
}

static enum msg say_counted(const struct request_summary *summary)
{
    enum request_role role = summary->status.role;
    if (summary->is_duplicate) {
        return MSG_RECOUNT_DUPLICATE;
    }
    if (!summary->is_reported) {
        return MSG_RECOUNT_NO;
    }
    if (role == REQUEST_ROLE_CLAIM) {
        return MSG_RECOUNT_CLAIM;
    }
    if (role != REQUEST_ROLE_RESIDENT && summary->first_due_at == 0) {
        return MSG_FINDING_COUNTED;
    }
    if (summary->status.is_following || summary->status.state == REQUEST_PROVISIONAL) {
        return MSG_RECOUNT_NO;
    }
    return MSG_RECOUNT_YES;
}

static const char *say_source(enum lang lang, bool is_given, bool is_noted, bool is_by_reprint)
{
    if (!is_given) {
        return "";
    }
    if (is_noted) {
        return text_get(lang, MSG_CALLER_NOTED);
    }
    return text_get(lang, is_by_reprint ? MSG_CALLER_REPRINT : MSG_CALLER_OWN);
}

static void add_request(const struct request_reader *reader, const struct hub_keys *keys,
                        const struct request_summary *summary, struct counter_job *job,
                        struct paper_table *table)
{
    char number[NUMBER_SHOWN_SIZE];
    struct arena *arena = reader->arena;
    bool has_holder = request_role_has_holder(summary->status.role);
    const char *source = work_order_say_source(reader->lang, summary->order.source);
    number_show(summary->ticket, number);
    const char *const texts[COLUMNS] = {
        number,
        summary->what,
        summary->kind,
        summary->where,
        summary->grid,
        request_row_say_urgency(reader->lang, summary->urgency),
        request_say(reader->lang, &summary->status, TOLD_STAFF),
        summary->handler,
        request_sheet_say_time(arena, summary->filed_at),
        request_sheet_say_time(arena, summary->due_at),
        request_sheet_say_time(arena, summary->closed_at),
        request_row_say_kept(arena, reader->lang, summary),
        request_row_say_rating(arena, reader->lang, summary),
        find_result(reader, keys, summary),
        name_station(reader, summary->station),
        text_get(reader->lang, say_counted(summary)),
        request_sheet_say_time(arena, summary->first_due_at),
        request_sheet_say_time(arena, summary->came_at),
        say_source(reader->lang, summary->status.state == REQUEST_CONFIRMED && has_holder,
                   summary->status.is_confirmation_noted, summary->status.is_confirmed_by_reprint),
        say_source(reader->lang, summary->rating != 0, summary->status.noted_rating != 0,
                   summary->status.is_rated_by_reprint),
        promise_words_say(catalogue_find_station(store_catalogue(reader->store), summary->station),
                          has_holder ? summary->promised : nullptr, summary->filed_at, reader->lang,
                          arena),
        source != nullptr ? source : "",
        summary->order.number,
        request_sheet_say_time(arena, summary->order.due_at)};
    request_sheet_add_row(job, table, texts);
}

/* ---- the totals ---- */

struct totals {
    int64_t all, completed, open, late;
};

/* Returns whether the request `lead` and the duplicates merged into it count as late. As in the
 * statistics report, the due time promised to the group is used, even if `lead` is a work order
 * with a later deadline. */
static bool is_group_late(const struct request_reader *reader, const struct request_summary *lead)
{
    if (lead->order.due_at == 0 || lead->duplicates == 0) {
        return lead->time.is_late;
    }
    struct timeliness_facts facts = {.state = lead->status.state, .closed_at = lead->closed_at};
    struct query *row = db_query(store_db(reader->store),
                                 "SELECT p.due_at, " PROMISED_CAME_AT " FROM request r"
                                 " JOIN request_promise p ON p.op = r.op WHERE r.op = ?1",
                                 "i", lead->op);
    while (query_next(row)) {
        facts.first_due_at = query_int(row, 0);
        facts.came_at = query_int(row, 1);
    }
    return timeliness_judge(&facts, reader->now).is_late;
}

static void add_to_totals(const struct request_reader *reader,
                          const struct request_summary *summary, struct totals *totals)
{
    if (summary->is_duplicate || summary->status.role == REQUEST_ROLE_NEXT_VISIT) {
        return;
    }
    bool is_overdue =
        summary->time.deadline != 0 && request_is_late(summary->time.deadline, reader->now);
    totals->all++;
    totals->completed += request_is_completed(summary->status.state);
    totals->open += request_is_open(summary->status.state);
    totals->late += is_group_late(reader, summary) || is_overdue;
}

/* Writes the chosen period and the totals into the line below the spreadsheet's title. */
static void put_totals(const struct request_reader *reader, const struct request_filter *filter,
                       struct totals totals, struct counter_job *job)
{
    struct arena *arena = reader->arena;
    struct paper_sheet *sheet = job->paper.first;
    instant last = filter->filed_before != 0 ? filter->filed_before - 1 : reader->now;
    const char *days = filter->filed_from == 0
                           ? ""
                           : arena_printf(arena, " · %s–%s",
                                          text_date_year(arena, reader->lang, filter->filed_from),
                                          text_date_year(arena, reader->lang, last));
    sheet->line =
        arena_printf(&job->paper_arena, "%s%s · %s", sheet->line, days,
                     text_fmt(arena, reader->lang, MSG_REQUEST_EXPORT_TOTALS,
                              text_number(arena, totals.all), text_number(arena, totals.completed),
                              text_number(arena, totals.open), text_number(arena, totals.late)));
}

/* ---- the rows behind the report ---- */

static bool find_month(const struct request_filter *filter, instant now, struct months *out)
{
    *out = months_around(day_of_instant(filter->filed_from), A_MONTH);
    instant end = instant_of_day(out->last + 1, 0);
    bool is_up_to_now = now < end && (filter->filed_before == 0 || filter->filed_before > now);
    return filter->filed_from == instant_of_day(out->first, 0) &&
           (filter->filed_before == end || is_up_to_now);
}

/* Adds, for each station, a sheet with the rows that a month's report counts. The main list goes by
 * the day of filing, but the report also counts earlier requests that were completed or fell due in
 * that month. */
static enum status add_counted_rows(const struct request_reader *reader,
                                    const struct request_filter *filter, struct counter_job *job)
{
    const struct catalogue *catalogue = store_catalogue(reader->store);
    const char *wanted = reader->member->station[0] != '\0' || filter->station == nullptr
                             ? reader->member->station
                             : filter->station;
    struct paper_order order = {.store = reader->store,
                                .now = reader->now,
                                .lang = reader->lang,
                                .kind = PAPER_ROWS,
                                .id = PAPER_ROWS_OF_REQUESTS,
                                .format = FORMAT_XLSX};
    if (catalogue == nullptr || !key_figures_may(reader->member) ||
        !find_month(filter, reader->now, &order.months)) {
        return OK;
    }
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        struct document rows;
        order.station = catalogue->stations[i].id;
        if (!catalogue_is_for(wanted, order.station)) {
            continue;
        }
        enum status status = paper_make(&order, &job->paper_arena, &rows);
        if (status != OK) {
            return status;
        }
        if (rows.list.rows_len > 1) {
            rows.first->name =
                wanted[0] == '\0' && catalogue->stations_len > 1 ? rows.author : rows.first->name;
            job->paper.last->next = rows.first;
            job->paper.last = rows.last;
        }
    }
    return OK;
}

/* ---- logging the export ---- */

static bool begin_recording(struct turn *turn, const struct request_reader *reader,
                            const struct request_choice *choice)
{
    struct access access;
    const char *station = turn->member.station;
    const char *path = arena_printf(turn->arena, COUNTER_ROOT "/requests.xlsx%s",
                                    request_choice_query(turn->arena, choice, choice->tab, 1));
    /* The access log gets only enough of the encrypted search words to tell two searches apart. */
    struct request_choice recorded = *choice;
    recorded.encrypted = arena_printf(turn->arena, "%.8s", choice->encrypted);
    access_describe_reading(
        turn->member.id, station[0] != '\0' ? station : "all",
        arena_printf(turn->arena, "requests.xlsx%s",
                     request_choice_query(turn->arena, &recorded, choice->tab, 1)),
        reader->shown, &access);
    return export_begin_recording(turn, &access, path);
}

enum counter_next requests_export(struct turn *turn)
{
    struct counter_job *job = turn->job;
    struct request_reader reader = request_rows_begin(turn);
    struct request_choice choice = request_choice_read(turn, reader.now);
    struct request_list list =
        request_list_find(&reader, &choice.filter, choice.tab, 0, EXPORT_ROWS_MAX);
    if (choice.day_problem != nullptr && turn_query(turn, "export") != nullptr) {
        return requests_show_list(turn);
    }
    if (choice.is_wrong) {
        counter_refuse(turn, BAD_REQUEST, MSG_COUNTER_BAD_ADDRESS);
        return COUNTER_ANSWERS;
    }
    if (list.has_next || choice.lacks_older) {
        counter_refuse(turn, TOO_LARGE,
                       choice.lacks_older ? MSG_FIND_LACKS_OLDER : MSG_REQUESTS_EXPORT_TOO_LARGE);
        return COUNTER_ANSWERS;
    }
    if (begin_recording(turn, &reader, &choice)) {
        return COUNTER_CHANGES;
    }
    reader.keys = nullptr;
    struct paper_table *table = request_sheet_begin(
        job, &reader, text_get(reader.lang, MSG_WEB_NAV_REQUESTS),
        text_word(reader.lang, "requests_tab", request_tab_word(choice.tab)), columns, COLUMNS);
    struct totals totals = {};
    for (size_t i = 0; i < list.n; i++) {
        struct request_summary summary;
        if (request_summary_read(&reader, list.tickets[i], &summary)) {
            add_request(&reader, turn->counter->keys, &summary, job, table);
            add_to_totals(&reader, &summary, &totals);
        }
    }
    put_totals(&reader, &choice.filter, totals, job);
    enum status status = add_counted_rows(&reader, &choice.filter, job);
    if (status != OK) {
        counter_refuse(turn, status == ERR_LIMIT ? TOO_LARGE : UNAVAILABLE,
                       status == ERR_LIMIT ? MSG_REQUESTS_EXPORT_TOO_LARGE : MSG_PAPER_UNREAD);
        return COUNTER_ANSWERS;
    }
    job->format = FORMAT_XLSX;
    return COUNTER_WRITES;
}
