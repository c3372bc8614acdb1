#include "service/staff_api/requests/request_list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/staff/twin.h"
#include "core/store/records/promised.h"
#include "core/store/records/retired.h"
#include "features/jobs/job_sql.h"
#include "features/requests/matter.h"
#include "features/tickets/claim_due.h"
#include "lib/db/columns.h"
#include "lib/db/db.h"
#include "lib/db/rehearsal.h"

static_assert(BAD_RATING_MAX == 2, "as the index request_to_call_back has it");

/* Selects the requests filed under the kiosks of the station ?1, or of all stations if ?1 is "".
 * Requests that the hub's operator files have the kiosk id "hub". */
#define OF_STATION                                                                                 \
    " r.kiosk IN (SELECT id FROM kiosk WHERE ?1 = '' OR station = ?1"                              \
    " UNION ALL SELECT 'hub' WHERE ?1 = '')"
/* The filter's conditions, with the parameters 1 to 7 from FILTER_VALUES. Adding 0 keeps PostgreSQL
 * from treating the dates, which are usually unlimited, as a narrow index range. */
#define FILTERED                                                                                   \
    " AND r.filed_at + 0 >= ?2 AND 0 + r.filed_at < ?3 AND (?4 = '' OR r.owner = ?4)"              \
    " AND (?5 = '' OR (instr(?5, r.grid) > 0 AND instr(?5, ' ' || r.grid || ' ') > 0))"            \
    " AND (?6 = '' OR (instr(?6, r.kind) > 0 AND instr(?6, ' ' || r.kind || ' ') > 0))"            \
    " AND (?7 = '' OR r.order_source = ?7 OR EXISTS (SELECT 1 FROM request g"                      \
    " WHERE g.merged_into = r.ticket AND g.merged_into <> '' AND g.order_source = ?7))"
#define FILTER_TYPES "siissss"
#define FILTER_VALUES(search)                                                                      \
    (search)->station, (search)->from, (search)->before, (search)->handler, (search)->grid,        \
        (search)->kinds, (search)->source

struct search {
    const struct request_reader *reader;
    const struct catalogue *catalogue;
    struct db *db;
    instant from, before;
    const char *station, *handler, *source;
    const char *grid, *kinds; /* the allowed ids, each between two spaces; "" allows all */
};

struct entry {
    int64_t op;
    int64_t rank, at; /* the order: by rank, then by `at`, then by op */
    unsigned tabs;    /* a set of enum request_tab */
    instant filed_at; /* set only for an open request */
    bool is_merged;
};

struct request_entries {
    struct entry *items;
    size_t n, room;
};

#define TAB(name) (1U << REQUEST_TAB_##name)

static const char *const tab_words[] = {
#define REQUEST_TAB_WORD(name, word) word,
    REQUEST_TAB_LIST(REQUEST_TAB_WORD)
#undef REQUEST_TAB_WORD
};

const char *request_tab_word(enum request_tab tab)
{
    return tab_words[tab];
}

int request_tab_parse(const char *word)
{
    for (int i = 0; i < REQUEST_TAB_COUNT; i++) {
        if (str_equal(tab_words[i], word)) {
            return i;
        }
    }
    return -1;
}

static void add_entry(struct arena *arena, struct request_entries *entries, struct entry entry)
{
    if (entries->n == entries->room) {
        entries->room = entries->room > 0 ? 4 * entries->room : 64;
        struct entry *items = arena_array(arena, entries->room, sizeof *items);
        if (entries->n > 0) {
            memcpy(items, entries->items, entries->n * sizeof *items);
        }
        entries->items = items;
    }
    entries->items[entries->n++] = entry;
}

static int compare_entries(const void *a, const void *b)
{
    const struct entry *x = a, *y = b;
    if (x->rank != y->rank) {
        return x->rank < y->rank ? -1 : 1;
    }
    if (x->at != y->at) {
        return x->at < y->at ? -1 : 1;
    }
    return (x->op > y->op) - (x->op < y->op);
}

/* ---- the filter ---- */

static bool is_same_title(const struct request_kind *a, const struct request_kind *b)
{
    return str_equal(a->shown.zh, b->shown.zh);
}

size_t request_list_kinds(const struct request_reader *reader, const struct request_kind ***out)
{
    const struct catalogue *catalogue = store_catalogue(reader->store);
    const char *station = reader->member->station;
    size_t n = 0, all = catalogue != nullptr ? catalogue->requests_len : 0;
    const struct request_kind **kinds =
        arena_array(reader->arena, all + 1, sizeof(const struct request_kind *));
    for (size_t i = 0; i < all; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if (station[0] != '\0' && !catalogue_is_for(kind->station, station)) {
            continue;
        }
        size_t at = 0;
        while (at < n && !is_same_title(kinds[at], kind)) {
            at++;
        }
        /* Prefer an ordinary kind to a confidential one with the same title, because its id appears
         * in the URL. */
        if (at == n || kinds[at]->is_confidential) {
            kinds[at] = kind;
            n += at == n;
        }
    }
    *out = kinds;
    return n;
}

static const char *find_passing_kinds(const struct search *search, const char *id)
{
    if (id[0] == '\0' && search->grid[0] == '\0') {
        return "";
    }
    const struct catalogue *catalogue = search->catalogue;
    const struct request_kind *wanted = catalogue_find_request(catalogue, id);
    SCOPED_BUF ids = {};
    buf_putc(&ids, ' ');
    for (size_t i = 0; catalogue != nullptr && i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if ((id[0] == '\0' || (wanted != nullptr && is_same_title(wanted, kind))) &&
            (search->grid[0] == '\0' || !request_kind_is_discreet(catalogue, kind))) {
            buf_printf(&ids, "%s ", kind->id);
        }
    }
    return arena_strdup(search->reader->arena, ids.data);
}

static struct search begin_search(const struct request_reader *reader,
                                  const struct request_filter *filter)
{
    struct search search = {.reader = reader,
                            .catalogue = store_catalogue(reader->store),
                            .db = store_db(reader->store),
                            .from = filter->filed_from,
                            .before = filter->filed_before != 0 ? filter->filed_before : INT64_MAX,
                            .handler = filter->handler != nullptr ? filter->handler : "",
                            .source = filter->source != nullptr ? filter->source : "",
                            .station = reader->member->station,
                            .grid = ""};
    if (search.station[0] == '\0' && filter->station != nullptr) {
        search.station = filter->station;
    }
    if (filter->grid != nullptr && filter->grid[0] != '\0') {
        search.grid = arena_printf(reader->arena, " %s ", filter->grid);
    }
    search.kinds = find_passing_kinds(&search, filter->kind != nullptr ? filter->kind : "");
    return search;
}

/* ---- open requests ---- */

/* Caches how urgent a kind of request is. Working that out goes through the whole content, and most
 * rows are alike. */
struct urgency_memo {
    char kind[CONTENT_ID_SIZE], urgency[CONTENT_ID_SIZE], station[KIOSK_ID_SIZE];
    const char *former;
    bool is_urgent, is_due_covered;
};
constexpr int MEMOS = 64;

static const struct urgency_memo *recall_urgency(const struct search *search,
                                                 struct urgency_memo memos[MEMOS], const char *kind,
                                                 const char *urgency, const char *station,
                                                 const char *former)
{
    size_t hash = (unsigned char)urgency[0] + strlen(former);
    for (const char *at = kind; *at != '\0'; at++) {
        hash = hash * 31 + (unsigned char)*at;
    }
    struct urgency_memo *memo = &memos[hash % MEMOS];
    if (memo->former == nullptr || !str_equal(memo->former, former) ||
        !str_equal(memo->kind, kind) || !str_equal(memo->urgency, urgency) ||
        !str_equal(memo->station, station)) {
        (void)str_copy(memo->kind, sizeof memo->kind, kind);
        (void)str_copy(memo->urgency, sizeof memo->urgency, urgency);
        (void)str_copy(memo->station, sizeof memo->station, station);
        const struct request_kind *of =
            retired_find_request(search->reader->store, kind, search->reader->arena);
        memo->is_due_covered = twin_covers_due(search->reader->store, search->reader->member, kind);
        memo->former = arena_strdup(search->reader->arena, former);
        const struct urgency *promised = promised_read(of, urgency, former, search->reader->arena);
        memo->is_urgent =
            request_urgency_of(search->catalogue, of, promised, station) == URGENCY_URGENT;
    }
    return memo;
}

/* These test whether a job (work passed to an outside party) needs staff again at the first and at
 * the last second of the minute ?8, and add the two results. The statement thus contains neither
 * the exact time nor the staff member, so all pages of a station can share its cached result. */
#define BACK_AT(at) "CAST(" JOB_IS_BACK(at) " AS INTEGER)"
#define BACK_AT_ENDS BACK_AT("?8") " + " BACK_AT("?8 + 59")
#define HAS_JOB "EXISTS (SELECT 1 FROM job j WHERE j.ticket = r.ticket AND j.is_current = 1)"

static bool is_back(const struct search *search, int64_t op, int64_t ends)
{
    static const char sql[] = "SELECT 1 FROM request r WHERE r.op = ?1 AND " JOB_IS_BACK("?2");
    return ends == 2 ||
           (ends == 1 && db_int(search->db, 0, sql, "ii", op, search->reader->now) != 0);
}

/* Returns the op row numbers, each between two spaces, of the open requests that are due by the end
 * of this hour and to which staff have come as promised. The query omits the exact time, so that
 * pages can share its cached result. */
static const char *list_visited(const struct search *search)
{
    instant now = search->reader->now;
    struct query *query = db_query(
        search->db,
        "SELECT group_concat(CAST(r.op AS TEXT), ' ') FROM request r INDEXED BY request_listed WHERE" OF_STATION
        " AND " REQUEST_HAS_OPEN_STATE " AND " REQUEST_NEXT_DUE " <= ?2 AND " PROMISED_HAS_COME,
        "si", search->station, now - now % HOUR_S + HOUR_S);
    const char *ops =
        arena_printf(search->reader->arena, " %s ", query_next(query) ? query_text(query, 0) : "");
    query_end(query);
    return ops;
}

#define OPEN_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(OPEN_COLUMN_OP, "r.op")                                                                  \
    NEXT(OPEN_COLUMN_KIND, "r.kind")                                                               \
    NEXT(OPEN_COLUMN_URGENCY, "r.urgency")                                                         \
    NEXT(OPEN_COLUMN_STATION, "k.station")                                                         \
    NEXT(OPEN_COLUMN_DUE_AT, REQUEST_NEXT_DUE)                                                     \
    NEXT(OPEN_COLUMN_IS_UNTAKEN, REQUEST_IS_UNTAKEN)                                               \
    NEXT(OPEN_COLUMN_OWNER, "r.owner")                                                             \
    NEXT(OPEN_COLUMN_FILED_AT, "r.filed_at")                                                       \
    NEXT(OPEN_COLUMN_BACK_AT_ENDS, "CASE WHEN " HAS_JOB " THEN " BACK_AT_ENDS " ELSE 0 END")       \
    NEXT(OPEN_COLUMN_IS_CLAIM, "CAST(" REQUEST_IS_CLAIM " AS INTEGER)")                            \
    NEXT(OPEN_COLUMN_IS_UNMERGED, REQUEST_IS_UNMERGED)                                             \
    NEXT(OPEN_COLUMN_PROMISED_URGENCY, PROMISED_URGENCY)
enum { COLUMNS_NUMBERED(OPEN_COLUMNS) };
#define SELECT_OPEN_COLUMNS "SELECT " COLUMNS_SQL(OPEN_COLUMNS)

/* Returns the set of tabs that an open request appears in. A merged duplicate appears only in the
 * tab of all requests, because it needs no work of its own. */
static unsigned find_tabs(const struct search *search, struct query *row, bool is_overdue)
{
    if (query_int(row, OPEN_COLUMN_IS_UNMERGED) == 0) {
        return TAB(ALL);
    }
    bool is_mine = str_equal(query_text(row, OPEN_COLUMN_OWNER), search->reader->member->id);
    bool needs_member =
        is_back(search, query_int(row, OPEN_COLUMN_OP), query_int(row, OPEN_COLUMN_BACK_AT_ENDS));
    return TAB(OPEN) | TAB(ALL) | (query_int(row, OPEN_COLUMN_IS_UNTAKEN) != 0 ? TAB(WAITING) : 0) |
           (is_mine ? TAB(MINE) : 0) | (needs_member ? TAB(BACK) : 0) |
           (is_overdue ? TAB(OVERDUE) : 0);
}

static struct request_entries find_open(const struct search *search)
{
    const char *visited = nullptr;
    const struct request_reader *reader = search->reader;
    struct request_entries found = {.n = 0};
    struct urgency_memo *memos = arena_array(reader->arena, MEMOS, sizeof *memos);
    struct query *query = db_query(
        search->db,
        SELECT_OPEN_COLUMNS
        " FROM request r INDEXED BY request_listed LEFT JOIN kiosk k ON k.id = r.kiosk"
        " WHERE" OF_STATION " AND " REQUEST_HAS_OPEN_STATE " AND " REQUEST_IS_AWAITED FILTERED,
        FILTER_TYPES "i", FILTER_VALUES(search), reader->now - reader->now % MINUTE_S);
    while (query_next(query)) {
        const struct urgency_memo *memo = recall_urgency(
            search, memos, query_text(query, OPEN_COLUMN_KIND),
            query_text(query, OPEN_COLUMN_URGENCY), query_text(query, OPEN_COLUMN_STATION),
            query_text(query, OPEN_COLUMN_PROMISED_URGENCY));
        int64_t op = query_int(query, OPEN_COLUMN_OP);
        instant due_at = query_int(query, OPEN_COLUMN_DUE_AT);
        if (query_int(query, OPEN_COLUMN_IS_CLAIM) != 0) {
            const struct catalogue *catalogue = search->catalogue;
            due_at = claim_find_due(
                catalogue,
                catalogue_find_station(catalogue, query_text(query, OPEN_COLUMN_STATION)),
                query_int(query, OPEN_COLUMN_FILED_AT), due_at, reader->arena);
        }
        if (memo->is_due_covered) {
            due_at = twin_cover_due(reader->store, reader->member, op, due_at);
        }
        bool is_overdue = request_is_late(due_at, reader->now);
        if (is_overdue && !memo->is_due_covered) {
            visited = visited != nullptr ? visited : list_visited(search);
            is_overdue =
                strstr(visited, arena_printf(reader->arena, " %lld ", (long long)op)) == nullptr;
        }
        unsigned tabs = find_tabs(search, query, is_overdue);
        add_entry(reader->arena, &found,
                  (struct entry){op, !memo->is_urgent, due_at, tabs,
                                 query_int(query, OPEN_COLUMN_FILED_AT),
                                 query_int(query, OPEN_COLUMN_IS_UNMERGED) == 0});
    }
    return found;
}

/* ---- settled requests ---- */

/* The index request_listed is ordered by the time of closing, so the queries for settled requests
 * also require that time to be after the filter's first day. They allow a week (604800 s) for a
 * kiosk whose clock was ahead. */

/* Returns, as a JSON array, the ids of the kinds of request whose completion no resident is asked
 * to confirm. */
static const char *list_unrated_kinds(const struct search *search)
{
    const struct catalogue *catalogue = search->catalogue;
    SCOPED_BUF ids = {};
    buf_putc(&ids, '[');
    for (size_t i = 0; catalogue != nullptr && i < catalogue->requests_len; i++) {
        if (catalogue->requests[i].wording.is_unrated &&
            wording_of(catalogue, &catalogue->requests[i])->is_unrated) {
            buf_puts(&ids, ids.len > 1 ? "," : "");
            buf_put_json(&ids, catalogue->requests[i].id);
        }
    }
    buf_putc(&ids, ']');
    return arena_strdup(search->reader->arena, ids.data);
}
#define IS_UNRATED(ids) "(r.role <> 'resident' OR r.kind IN(SELECT value FROM json_each(" ids ")))"

/* Counts the settled requests, and stops at REQUEST_COUNT_MAX + 1. */
static void count_settled(const struct search *search, struct request_list *list)
{
#define COUNT(which)                                                                               \
    "(SELECT count(*) AS n, count(nullif(merged_into, '')) AS merged"                              \
    " FROM (SELECT r.merged_into FROM request r INDEXED BY request_listed WHERE" OF_STATION        \
    " AND " which " AND r.closed_at >= ?2 - 604800 AND " REQUEST_IS_WORK FILTERED                  \
    " LIMIT ?8) AS counted)"
#define COUNT_SETTLED COUNT(REQUEST_HAS_SETTLED_STATE)
#define COUNT_UNCONFIRMED COUNT("r.state = 'done' AND NOT " IS_UNRATED("?9"))
    struct query *query = db_query(search->db,
                                   "SELECT s.n, u.n, s.merged FROM " COUNT_SETTLED
                                   " AS s, " COUNT_UNCONFIRMED " AS u",
                                   FILTER_TYPES "is", FILTER_VALUES(search),
                                   (int64_t)REQUEST_COUNT_MAX + 1, list_unrated_kinds(search));
    while (query_next(query)) {
        list->counts[REQUEST_TAB_SETTLED] = list->counts[REQUEST_TAB_ALL] = (struct request_count){
            .n = (size_t)query_int(query, 0), .merged = (size_t)query_int(query, 2)};
        list->counts[REQUEST_TAB_UNCONFIRMED].n = (size_t)query_int(query, 1);
    }
}

/* Finds the most recently settled requests. SQLite stops reading each kiosk's part of the index as
 * soon as its rows are too old. */
static void find_latest_settled(const struct search *search, bool is_done_only, size_t most,
                                bool is_part, struct request_entries *found)
{
    struct query *query = db_query(
        search->db,
        "SELECT r.op, r.closed_at FROM request r INDEXED BY request_listed WHERE" OF_STATION
        " AND r.state IN('done', ?8, ?9, ?10) AND r.closed_at >= ?2 - 604800" FILTERED
        " AND " REQUEST_IS_WORK
        " AND (?8 <> '' OR NOT " IS_UNRATED("?12") ") ORDER BY r.closed_at DESC LIMIT ?11",
        FILTER_TYPES "sssis", FILTER_VALUES(search), is_done_only ? "" : "confirmed",
        is_done_only ? "" : "refused", is_done_only ? "" : "withdrawn", (int64_t)most,
        list_unrated_kinds(search));
    /* With is_part, rows that were closed in the same second keep the order in which the query
     * returns them. */
    for (int64_t place = 0; query_next(query); place++) {
        add_entry(search->reader->arena, found,
                  (struct entry){query_int(query, 0), 2, is_part ? place : -query_int(query, 1),
                                 .tabs = TAB(SETTLED) | TAB(ALL) | TAB(UNCONFIRMED)});
    }
}

/* ---- calls ---- */

/* Returns whether the member may call this request's resident. A colleague's discreet request
 * always counts as confidential here, so that the list does not reveal its real kind. */
static bool may_ring(const struct search *search, const char *ticket, const char *kind)
{
    const struct member *member = search->reader->member;
    struct right_matter rights;
    if (!member_matter(search->reader->store, member, ticket, &rights)) {
        return false;
    }
    if (!rights.is_own) {
        rights.is_confidential = request_kind_is_discreet(
            search->catalogue,
            retired_find_request(search->reader->store, kind, search->reader->arena));
    }
    return member_may(member->role, RIGHT_OPEN_REQUEST, &rights);
}

/* Finds the badly rated requests that need a call back. Those whose resident left no details, or
 * whose details are erased, are skipped. */
static void find_bad_ratings(const struct search *search, struct request_entries *found)
{
    size_t most = found->n + REQUEST_COUNT_MAX + 1;
    struct query *query =
        db_query(search->db,
                 "SELECT r.op, r.ticket, r.kind, r.closed_at"
                 " FROM request r INDEXED BY request_to_call_back WHERE" OF_STATION
                 " AND " MATTER_AWAITS_CALL_BACK FILTERED,
                 FILTER_TYPES, FILTER_VALUES(search));
    for (struct rehearsal r = query_rehearse(query); rehearsal_next(&r);) {
        (void)may_ring(search, query_text(query, 1), query_text(query, 2));
    }
    while (found->n < most && query_next(query)) {
        if (may_ring(search, query_text(query, 1), query_text(query, 2))) {
            add_entry(
                search->reader->arena, found,
                (struct entry){query_int(query, 0), 0, query_int(query, 3), .tabs = TAB(CALL)});
        }
    }
    query_end(query);
}

#define RING_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(RING_COLUMN_OP, "r.op")                                                                  \
    NEXT(RING_COLUMN_TICKET, "r.ticket")                                                           \
    NEXT(RING_COLUMN_CLOSED_AT, "r.closed_at")                                                     \
    NEXT(RING_COLUMN_RINGS, "r.rings")                                                             \
    NEXT(RING_COLUMN_RUNG_AT, "r.rung_at")                                                         \
    NEXT(RING_COLUMN_CONTACT, "e.contact")
enum { COLUMNS_NUMBERED(RING_COLUMNS) };
#define SELECT_RING_COLUMNS "SELECT " COLUMNS_SQL(RING_COLUMNS)

static void find_follow_ups(const struct search *search, const struct request_kind *kind,
                            struct request_entries *found)
{
    const struct request_reader *reader = search->reader;
    instant until = reader->now - kind->follow_up_days * (instant)DAY_S;
    /* Round to the hour, so that pages can share the query's result for that long. */
    instant hour = until - until % HOUR_S;
    struct query *query = db_query(
        search->db,
        SELECT_RING_COLUMNS
        " FROM request r INDEXED BY request_to_ring JOIN envelope e ON e.op = r.op WHERE" OF_STATION
        " AND r.state = 'done' AND r.rings < 3 AND r.kind = ?8 AND r.closed_at > ?9"
        " AND r.closed_at <= ?10 AND r.rating IS NULL" FILTERED,
        FILTER_TYPES "sii", FILTER_VALUES(search), kind->id, hour - TO_RING_LATE_S, hour + HOUR_S);
    for (struct rehearsal r = query_rehearse(query); rehearsal_next(&r);) {
        (void)may_ring(search, query_text(query, RING_COLUMN_TICKET), kind->id);
    }
    while (query_next(query)) {
        size_t len = 0;
        const unsigned char *contact = query_blob(query, RING_COLUMN_CONTACT, &len);
        instant at = request_follow_up_at(
            query_int(query, RING_COLUMN_CLOSED_AT), kind->follow_up_days,
            (int32_t)query_int(query, RING_COLUMN_RINGS), query_int(query, RING_COLUMN_RUNG_AT));
        bool is_in_time = query_int(query, RING_COLUMN_CLOSED_AT) > until - TO_RING_LATE_S &&
                          query_int(query, RING_COLUMN_CLOSED_AT) <= until;
        if (is_in_time && at != 0 && at <= reader->now && matter_contact_is_phone(contact, len) &&
            may_ring(search, query_text(query, RING_COLUMN_TICKET), kind->id)) {
            add_entry(reader->arena, found,
                      (struct entry){query_int(query, RING_COLUMN_OP), 1,
                                     query_int(query, RING_COLUMN_CLOSED_AT), .tabs = TAB(CALL)});
        }
    }
}

static void find_calls(const struct search *search, struct request_entries *found)
{
    find_bad_ratings(search, found);
    if (search->catalogue == nullptr) {
        return;
    }
    struct request_entries unused = {.n = 0};
    for (struct rehearsal r = db_rehearse(search->db, search->catalogue->requests_len);
         rehearsal_next(&r);) {
        if (search->catalogue->requests[r.i].follow_up_days > 0) {
            find_follow_ups(search, &search->catalogue->requests[r.i], &unused);
        }
    }
    for (size_t i = 0; i < search->catalogue->requests_len; i++) {
        if (search->catalogue->requests[i].follow_up_days > 0) {
            find_follow_ups(search, &search->catalogue->requests[i], found);
        }
    }
}

/* ---- what a search has found ---- */

/* Limits the entries to the tickets that a search has found, and adds those of them that are
 * settled. */
static void keep_tickets(const struct search *search, const struct request_filter *filter,
                         struct request_entries *entries)
{
    struct arena *arena = search->reader->arena;
    struct request_entries kept = {.n = 0};
    const char *unrated = list_unrated_kinds(search);
    for (size_t i = 0; i < filter->tickets_len; i++) {
        struct query *query =
            db_query(search->db,
                     "SELECT r.op, r.closed_at, r.state = 'done' AND NOT " IS_UNRATED(
                         "?9") ", " REQUEST_IS_UNMERGED " FROM request r"
                               " WHERE r.ticket = ?8 AND (?1 = '' OR" OF_STATION ")" FILTERED,
                     FILTER_TYPES "ss", FILTER_VALUES(search), filter->tickets[i], unrated);
        if (!query_next(query)) {
            continue;
        }
        int64_t op = query_int(query, 0);
        if (!query_is_null(query, 1)) {
            unsigned tabs = TAB(SETTLED) | TAB(ALL) | (query_int(query, 2) ? TAB(UNCONFIRMED) : 0);
            add_entry(arena, &kept,
                      (struct entry){op, 2, -query_int(query, 1), .tabs = tabs,
                                     .is_merged = query_int(query, 3) == 0});
        }
        query_end(query);
        for (size_t k = 0; k < entries->n; k++) {
            if (entries->items[k].op == op) {
                add_entry(arena, &kept, entries->items[k]);
            }
        }
    }
    *entries = kept;
}

/* ---- the list ---- */

static void count_tabs(const struct request_entries *entries, struct request_list *list)
{
    for (size_t i = 0; i < entries->n; i++) {
        for (int tab = 0; tab < REQUEST_TAB_COUNT; tab++) {
            bool is_listed = ((entries->items[i].tabs >> tab) & 1U) != 0;
            list->counts[tab].n += is_listed;
            list->counts[tab].merged +=
                is_listed && entries->items[i].is_merged && tab != REQUEST_TAB_UNCONFIRMED;
        }
    }
    size_t settled = list->counts[REQUEST_TAB_SETTLED].n;
    for (int tab = REQUEST_TAB_UNCONFIRMED; tab < REQUEST_TAB_COUNT; tab++) {
        struct request_count *count = &list->counts[tab];
        if ((tab == REQUEST_TAB_ALL ? settled : count->n) > REQUEST_COUNT_MAX) {
            *count = (struct request_count){.n = REQUEST_COUNT_MAX, .is_more = true};
        }
    }
}

static struct query *select_ticket(struct db *db, const struct entry *entry)
{
    return db_query(db, "SELECT ticket FROM request WHERE op = ?1", "i", entry->op);
}

/* Fills `list` with one page of the entries that are in all of `tabs`: at most `limit`, after the
 * first `offset`. */
static void cut_page(const struct request_reader *reader, const struct request_entries *entries,
                     unsigned tabs, size_t offset, size_t limit, struct request_list *list)
{
    struct db *db = store_db(reader->store);
    struct entry *items = arena_array(reader->arena, entries->n + 1, sizeof *items);
    size_t n = 0;
    for (size_t i = 0; i < entries->n; i++) {
        if ((entries->items[i].tabs & tabs) == tabs) {
            items[n++] = entries->items[i];
        }
    }
    qsort(items, n, sizeof *items, compare_entries);
    list->tickets = arena_array(reader->arena, n + 1, sizeof *list->tickets);
    list->has_next = n > offset + limit;
    size_t rest = n > offset ? n - offset : 0;
    for (struct rehearsal r = db_rehearse(db, rest < limit ? rest : limit);
         rest > 0 && rehearsal_next(&r);) {
        query_end(select_ticket(db, &items[offset + r.i]));
    }
    for (size_t i = offset; i < n && list->n < limit; i++) {
        struct query *query = select_ticket(db, &items[i]);
        if (query_next(query)) {
            list->tickets[list->n++] = arena_strdup(reader->arena, query_text(query, 0));
            list->urgent_n += items[i].rank == 0 && (items[i].tabs & TAB(OPEN)) != 0;
            query_end(query);
        }
    }
}

struct request_list request_list_find(const struct request_reader *reader,
                                      const struct request_filter *filter, enum request_tab tab,
                                      size_t offset, size_t limit)
{
    struct request_list list = {.n = 0};
    struct search search = begin_search(reader, filter);
    struct request_entries entries = find_open(&search);
    if (filter->tickets == nullptr && !filter->skips_settled) {
        count_settled(&search, &list);
    }
    find_calls(&search, &entries);
    if (filter->tickets != nullptr) {
        keep_tickets(&search, filter, &entries);
    }
    count_tabs(&entries, &list);
    list.entries = memcpy(arena_alloc(reader->arena, sizeof entries), &entries, sizeof entries);
    if (limit == 0) {
        return list;
    }
    if (filter->tickets == nullptr && !filter->skips_settled &&
        ((TAB(SETTLED) | TAB(ALL) | TAB(UNCONFIRMED)) >> tab & 1U) != 0) {
        bool is_part = list.counts[tab].is_more;
        find_latest_settled(&search, tab == REQUEST_TAB_UNCONFIRMED,
                            is_part ? offset + limit + 1 : REQUEST_COUNT_MAX, is_part, &entries);
    }
    cut_page(reader, &entries, 1U << tab, offset, limit, &list);
    return list;
}

struct request_list request_list_choose(const struct request_reader *reader,
                                        const struct request_list *found, enum request_tab tab,
                                        bool is_own, size_t limit)
{
    struct request_list list = {.entries = found->entries};
    cut_page(reader, found->entries, 1U << tab | (is_own ? TAB(MINE) : 0), 0, limit, &list);
    return list;
}

struct request_overdue request_list_find_overdue(const struct request_reader *reader,
                                                 const struct request_filter *filter)
{
    struct search search = begin_search(reader, filter);
    struct request_entries open = find_open(&search);
    struct request_overdue overdue = {};
    for (size_t i = 0; i < open.n; i++) {
        if ((open.items[i].tabs & TAB(OVERDUE)) != 0) {
            instant at = open.items[i].filed_at;
            overdue.first_filed =
                overdue.n == 0 || at < overdue.first_filed ? at : overdue.first_filed;
            overdue.n++;
        }
    }
    return overdue;
}

struct request_news request_list_count_since(const struct request_reader *reader, instant since)
{
#define COUNT_WORK(which)                                                                          \
    "SELECT count(*) FROM request r WHERE" OF_STATION " AND " which " AND " REQUEST_IS_IN_FIGURES  \
    " AND NOT " REQUEST_IS_CLAIM
    struct db *db = store_db(reader->store);
    const char *station = reader->member->station;
    return (struct request_news){
        .filed = db_int(db, 0, COUNT_WORK("r.filed_at >= ?2"), "si", station, since),
        .done = db_int(db, 0, COUNT_WORK(REQUEST_IS_COMPLETED " AND r.closed_at >= ?2"), "si",
                       station, since)};
}
