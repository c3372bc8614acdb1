#include "service/staff_api/officer_day.h"

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/domain/request_sql.h"
#include "core/store/records/promised.h"
#include "core/store/records/retired.h"
#include "features/jobs/job_sql.h"
#include "lib/db/db.h"
#include "service/staff_api/marked.h"
#include "service/staff_api/requests/coming_visits.h"
#include "service/staff_api/requests/request_list.h"

enum {
    AT_TICKET,
    AT_KIND,
    AT_URGENCY,
    AT_STATION,
    AT_STATE,
    AT_OWNER,
    AT_GRID,
    AT_DUE,
    AT_AGREED,
    AT_PROMISED,
    AT_NEEDS_HER
};

/* The tickets of one list, by urgency. */
struct found {
    const char *tickets[URGENCY_URGENT + 1][OFFICER_LIST_MAX];
    size_t n[URGENCY_URGENT + 1];
    /* Requests with an agreed visit are shown even if the list is full. */
    struct visit_tickets visits;
    /* Requests with new remarks are also shown even if the list is full. */
    const char *marked[MARKED_REQUESTS_MAX];
    size_t marked_n;
};

static bool is_among(const char *const *tickets, size_t n, const char *ticket)
{
    for (size_t i = 0; i < n; i++) {
        if (str_equal(tickets[i], ticket)) {
            return true;
        }
    }
    return false;
}

/* Returns the list that a request belongs in, or OFFICER_LISTS if it is not this officer's. The
 * choice must not reveal the area of a discreet request. */
static enum officer_list choose_list(const struct request_reader *reader, struct query *row,
                                     bool is_discreet, enum request_urgency urgency)
{
    bool is_own = str_equal(query_text(row, AT_OWNER), reader->member->id);
    bool is_filed = str_equal(query_text(row, AT_STATE), request_state_word(REQUEST_FILED));
    if (!is_own) {
        /* A request without an area is shown to every officer. */
        const char *grid = query_text(row, AT_GRID);
        return is_filed && !is_discreet &&
                       (grid[0] == '\0' || member_has_grid(reader->member, grid))
                   ? OFFICER_WAITING
                   : OFFICER_LISTS;
    }
    instant tonight = instant_of_day(day_of_instant(reader->now) + 1, 0);
    instant due_at = query_int(row, AT_DUE), agreed_at = query_int(row, AT_AGREED);
    bool is_today = urgency != URGENCY_USUAL || query_int(row, AT_NEEDS_HER) != 0 ||
                    request_is_late(due_at, tonight) || (agreed_at != 0 && agreed_at < tonight);
    if (is_filed) {
        return OFFICER_WAITING;
    }
    return is_today ? OFFICER_TODAY : OFFICER_LATER;
}

static void find_tickets(const struct request_reader *reader, struct found found[OFFICER_LISTS],
                         struct officer_day *day)
{
    const struct catalogue *catalogue = store_catalogue(reader->store);
    struct coming_visits visits = coming_visits_find(reader);
    const char *marked[MARKED_REQUESTS_MAX];
    size_t marked_n = marked_list_requests(
        &(struct desk){.store = reader->store, .member = *reader->member}, reader->arena, marked);
    found[OFFICER_HELD].visits = visits.held;
    day->lists[OFFICER_HELD].total = visits.held.n;
    struct query *row = db_query(
        store_db(reader->store),
        "SELECT r.ticket, r.kind, r.urgency, k.station, r.state, r.owner, r.grid, " REQUEST_NEXT_DUE
        " AS due, (SELECT min(v.agreed_at) FROM request v WHERE v.agreed_at <> 0 AND v.ticket IN " MERGED_TICKETS
        "), " PROMISED_URGENCY ", " REQUEST_HAS_GIFT " OR " JOB_IS_BACK(
            "?4") " FROM kiosk k CROSS JOIN request r INDEXED BY request_listed ON r.kiosk = k.id"
                  " WHERE " REQUEST_HAS_OPEN_STATE " AND " REQUEST_IS_OPEN
                  " AND (?1 = '' OR k.station = ?1) AND (r.owner = ?2"
                  " OR (r.owner = '' AND (r.grid = '' OR instr(?3, r.grid) > 0))) ORDER BY due, r.op",
        "sssi", reader->member->station, reader->member->id, reader->member->grids, reader->now);
    while (query_next(row)) {
        const struct request_kind *kind =
            retired_find_request(reader->store, query_text(row, AT_KIND), reader->arena);
        enum request_urgency urgency =
            request_urgency_of(catalogue, kind,
                               promised_read(kind, query_text(row, AT_URGENCY),
                                             query_text(row, AT_PROMISED), reader->arena),
                               query_text(row, AT_STATION));
        enum officer_list list =
            choose_list(reader, row, request_kind_is_discreet(catalogue, kind), urgency);
        const char *ticket = arena_strdup(reader->arena, query_text(row, AT_TICKET));
        if (list == OFFICER_LISTS || visit_tickets_have(&visits.held, ticket)) {
            continue;
        }
        bool is_marked = is_among(marked, marked_n, ticket);
        list = is_marked && list == OFFICER_LATER ? OFFICER_TODAY : list;
        struct found *into = &found[list];
        if (is_marked) {
            into->marked[into->marked_n++] = ticket;
        }
        day->lists[list].total++;
        if (into->n[urgency] < OFFICER_LIST_MAX) {
            into->tickets[urgency][into->n[urgency]++] = ticket;
        }
        if (visit_tickets_have(&visits.own, ticket)) {
            into->visits.all[into->visits.n++] = ticket;
        }
    }
}

static void add_ticket(const struct request_reader *reader, struct found *found, const char *ticket)
{
    if (found->n[URGENCY_USUAL] < OFFICER_LIST_MAX) {
        found->tickets[URGENCY_USUAL][found->n[URGENCY_USUAL]++] =
            arena_strdup(reader->arena, ticket);
    }
}

static void find_calls(const struct request_reader *reader, struct found *found,
                       struct officer_day *day)
{
    struct request_list calls =
        request_list_find(reader, &(struct request_filter){.skips_settled = true}, REQUEST_TAB_CALL,
                          0, OFFICER_LIST_MAX);
    for (size_t i = 0; i < calls.n; i++) {
        add_ticket(reader, found, calls.tickets[i]);
    }
    day->lists[OFFICER_TO_RING].total = calls.counts[REQUEST_TAB_CALL].n;
    day->untaken = calls.counts[REQUEST_TAB_WAITING].n;
}

/* Lists the officer's recently withdrawn requests. They would otherwise just vanish from the page,
 * and the officer might visit for nothing. */
static void find_withdrawn(const struct request_reader *reader, struct found *found,
                           struct officer_day *day)
{
    struct query *row = db_query(
        store_db(reader->store),
        "SELECT r.ticket FROM kiosk k CROSS JOIN request r INDEXED BY request_listed ON r.kiosk = k.id"
        " WHERE (?1 = '' OR k.station = ?1) AND r.state = 'withdrawn' AND r.closed_at >= ?3 AND r.owner = ?2"
        " AND " REQUEST_IS_COUNTED " ORDER BY r.closed_at DESC, r.op",
        "ssi", reader->member->station, reader->member->id,
        instant_of_day(day_of_instant(reader->now) - 1, 0));
    for (; query_next(row); day->lists[OFFICER_WITHDRAWN].total++) {
        add_ticket(reader, found, query_text(row, 0));
    }
}

/* Adds those of `tickets` that the list lacks, even though it is full. Their personal data is not
 * decrypted, because one entry of the access log holds only a limited number of tickets. */
static void add_beyond_limit(struct request_reader reader, const char *const *tickets, size_t n,
                             struct officer_requests *out)
{
    reader.keys = nullptr;
    for (size_t i = 0; i < n; i++) {
        bool is_shown = false;
        for (size_t k = 0; k < out->n; k++) {
            is_shown = is_shown || str_equal(out->items[k].ticket, tickets[i]);
        }
        out->n += !is_shown && request_summary_read(&reader, tickets[i], &out->items[out->n]);
    }
}

struct officer_day officer_day_read(const struct request_reader *reader)
{
    struct officer_day day = {};
    struct found found[OFFICER_LISTS] = {};
    find_tickets(reader, found, &day);
    find_calls(reader, &found[OFFICER_TO_RING], &day);
    find_withdrawn(reader, &found[OFFICER_WITHDRAWN], &day);
    for (size_t list = 0; list < OFFICER_LISTS; list++) {
        struct officer_requests *out = &day.lists[list];
        out->items = arena_array(reader->arena,
                                 OFFICER_LIST_MAX + found[list].visits.n + found[list].marked_n,
                                 sizeof *out->items);
        for (int urgency = URGENCY_URGENT; urgency >= URGENCY_USUAL; urgency--) {
            for (size_t i = 0; i < found[list].n[urgency] && out->n < OFFICER_LIST_MAX; i++) {
                out->n += request_summary_read(reader, found[list].tickets[urgency][i],
                                               &out->items[out->n]);
            }
        }
        add_beyond_limit(*reader, found[list].visits.all, found[list].visits.n, out);
        add_beyond_limit(*reader, found[list].marked, found[list].marked_n, out);
    }
    return day;
}
