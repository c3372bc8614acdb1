#include "features/record_search/find.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/domain/booking_sql.h"
#include "core/domain/charge.h"
#include "core/domain/code.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/booking/slip_dates.h"
#include "features/lending/content.h"
#include "features/record_search/index.h"
#include "features/record_search/numbers.h"
#include "features/record_search/steps.h"
#include "features/record_search/terms.h"
#include "features/requests/withheld.h"
#include "features/requests/work_order.h"
#include "lib/db/columns.h"

struct finder {
    const struct record_search *search;
    const struct catalogue *catalogue;
    struct terms terms;
    struct record_results results;
    struct record_hits namesakes; /* residents with exactly the typed name */
    struct record_hits todays;    /* bookings for today */
    const char *expected;         /* the tickets of all of today's bookings; NULL: not read yet */
    /* the free texts from requests' histories that contain one of the search terms */
    struct met_steps steps;
    struct buf joined;
    /* how many of the requests were found by their work order number; they are listed first */
    size_t orders;
};

/* The initial size of the buffer `joined`. It is enough for most requests, so that the buffer is
 * not reallocated, which would leave copies of names in freed memory. */
constexpr int JOINED_ROOM = 16384;

static bool works_at(const struct member *member, const char *station)
{
    return member->station[0] == '\0' || str_equal(member->station, station);
}

static void add_hit(struct finder *finder, enum record_kind kind, struct record_hits *hits,
                    struct record_hit hit)
{
    if (hits->n == finder->search->most[kind]) {
        hits->has_more = true;
        return;
    }
    hit.id = arena_strdup(finder->search->arena, hit.id);
    hits->all[hits->n++] = hit;
}

static bool may_see_loans(const struct member *member, const char *station)
{
    return member_may(member->role, RIGHT_THINGS,
                      &(struct right_matter){.is_of_station = works_at(member, station)});
}

/* ---- by the number of a slip ---- */

static void add_ticket(void *ctx, const char *ticket)
{
    struct finder *finder = ctx;
    const struct record_search *search = finder->search;
    struct right_matter matter;
    enum record_kind kind = RECORD_LOAN;
    bool is_seen = false;
    if (member_matter(search->store, search->member, ticket, &matter)) {
        kind = matter.is_booking ? RECORD_BOOKING : RECORD_REQUEST;
        is_seen = member_may(search->member->role, matter.is_booking ? RIGHT_CHECK_IN : RIGHT_LIST,
                             &matter);
        if (matter.is_booking) {
            ticket = slip_dates_find_meant(search->store, ticket, search->now, search->arena);
        }
    } else {
        struct query *query =
            db_query(search->store->db, "SELECT station FROM loan WHERE ticket = ?1", "s", ticket);
        is_seen = query_next(query) && may_see_loans(search->member, query_text(query, 0));
        query_end(query);
    }
    if (is_seen) {
        finder->results.is_by_number = true;
        add_hit(finder, kind, &finder->results.of[kind], (struct record_hit){ticket, false});
    }
}

/* ---- by a work order ---- */

static bool is_found_by_order(const struct finder *finder, const char *ticket)
{
    for (size_t i = 0; i < finder->orders; i++) {
        if (str_equal(finder->results.of[RECORD_REQUEST].all[i].id, ticket)) {
            return true;
        }
    }
    return false;
}

/* Returns the source of work orders whose name, in either language, begins with the typed word, or
 * "". */
static const char *find_source(const char *word)
{
    for (size_t i = 0; i < WORK_ORDER_SOURCES; i++) {
        for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
            char name[WORK_ORDER_NUMBER_SIZE];
            if (work_order_tidy_number(work_order_say_source(lang, work_order_sources[i]), name) &&
                str_starts(name, word)) {
                return work_order_sources[i];
            }
        }
    }
    return "";
}

/* Finds requests by their work order's whole number, a part of it, or its source. A short text must
 * be the whole number. */
static void find_by_order(struct finder *finder, const char *typed)
{
    constexpr size_t PART_LEAST = 4;
    const struct record_search *search = finder->search;
    struct record_hits *hits = &finder->results.of[RECORD_REQUEST];
    char word[WORK_ORDER_NUMBER_SIZE];
    if (search->most[RECORD_REQUEST] == 0 || !work_order_tidy_number(typed, word) ||
        word[0] == '\0') {
        return;
    }
    bool is_part = strlen(word) >= PART_LEAST;
    struct query *row = db_query(
        search->store->db,
        "SELECT r.ticket FROM request r INDEXED BY request_ordered CROSS JOIN kiosk k"
        " ON k.id = r.kiosk WHERE r.order_source <> '' AND ?4 IN('', k.station)"
        " AND (r.order_number = ?1 OR (?2 <> 0 AND instr(r.order_number, ?1) > 0)"
        " OR r.order_source = ?3) ORDER BY r.op DESC LIMIT ?5",
        "sissi", word, (int64_t)is_part, strlen(word) > PART_LEAST ? find_source(word) : "",
        search->member->station, (int64_t)search->most[RECORD_REQUEST] + 1);
    bool may_list =
        member_may(search->member->role, RIGHT_LIST, &(struct right_matter){.is_of_station = true});
    while (query_next(row)) {
        if (may_list) {
            add_hit(finder, RECORD_REQUEST, hits, (struct record_hit){query_text(row, 0), false});
        }
    }
    finder->orders = hits->n;
}

/* ---- by the code of an item ---- */

/* Parses the typed body of an item's label code, ignoring case, spaces and hyphens. Lists show only
 * the body, so that is what staff type. */
static bool parse_item_body(const char *typed, char out[CODE_BODY_SIZE])
{
    size_t len = 0;
    for (const char *at = typed; *at != '\0'; at++) {
        if (*at == ' ' || *at == '-') {
            continue;
        }
        if (len == CODE_BODY_MOST || (unsigned char)*at >= 0x80) {
            return false;
        }
        out[len++] = (char)(*at >= 'a' && *at <= 'z' ? *at - 'a' + 'A' : *at);
    }
    out[len] = '\0';
    return len >= CODE_BODY_LEAST;
}

static void name_unlent(struct finder *finder, const char *body)
{
    const struct catalogue *catalogue = finder->catalogue;
    for (size_t i = 0; i < catalogue->stations_len && !finder->results.is_by_number; i++) {
        const char *station = catalogue->stations[i].id;
        const struct lendable *lendable = catalogue_find_scanned(catalogue, station, body);
        if (lendable != nullptr && may_see_loans(finder->search->member, station)) {
            finder->results.is_by_number = true;
            finder->results.unlent_code = arena_strdup(finder->search->arena, body);
            finder->results.unlent_name = lendable->article.name;
        }
    }
}

/* Finds all loans of the item with this label code, including those that name no borrower and so
 * are not in the index. */
static void find_by_item(struct finder *finder, const char *typed)
{
    struct code code;
    bool is_scanned = code_parse(typed, &code) && code.kind == CODE_THING;
    if (!is_scanned && !parse_item_body(typed, code.body)) {
        return;
    }
    struct query *query =
        db_query(finder->search->store->db,
                 "SELECT l.ticket, l.station FROM thing_act t JOIN loan l ON l.op = t.op"
                 " WHERE t.thing = ?1 AND t.thing <> '' AND t.act = 'lent'"
                 " ORDER BY t.at DESC, t.op DESC",
                 "s", code.body);
    while (query_next(query)) {
        if (may_see_loans(finder->search->member, query_text(query, 1))) {
            finder->results.is_by_number = true;
            add_hit(finder, RECORD_LOAN, &finder->results.of[RECORD_LOAN],
                    (struct record_hit){query_text(query, 0), false});
        }
    }
    if (is_scanned) {
        name_unlent(finder, code.body);
    }
}

/* ---- by words ---- */

/* Whether the record matches without its text from `end` on. */
static bool matches_before(const struct finder *finder, const struct record *record, char *end)
{
    end[-1] = '\0';
    bool is_match = terms_match(&finder->terms, record->text);
    end[-1] = '\t';
    return is_match;
}

/* Returns whether the search terms match the request's indexed text up to `end` (all of it if
 * NULL), together with the free texts in its history. Unless `author` is NULL, only that staff
 * member's texts count. */
static bool matches_with_steps(struct finder *finder, const struct record *record, const char *end,
                               const char *author)
{
    struct buf *joined = &finder->joined;
    buf_append(joined, record->text,
               end != nullptr ? (size_t)(end - record->text) : strlen(record->text));
    met_steps_put(&finder->steps, record->id, author, joined);
    bool is_match = terms_match(&finder->terms, joined->data);
    keys_wipe(joined->data, joined->len);
    joined->len = 0;
    return is_match;
}

/* Returns whether the searching staff member filed this request, on a form that only staff can
 * use. */
static bool is_own_note(const struct record_search *search, const char *ticket, struct arena *arena)
{
    struct query *query =
        db_query(search->store->db,
                 "SELECT " REQUEST_FIRST_KIND " FROM request r JOIN op o ON o.n = r.op"
                 " WHERE r.ticket = ?1 AND o.body ->> 'helper' = ?2",
                 "ss", ticket, search->member->id);
    if (!query_next(query)) {
        return false;
    }
    const char *id = arena_strdup(arena, query_text(query, 0));
    query_end(query);
    const struct request_kind *form = retired_find_request(search->store, id, arena);
    return form != nullptr && form->visitors == 0;
}

/* Blanks the resident's phone number and name in an index line, so that the search cannot match
 * them. The name is the first text of `personal`. */
static void forget_caller(const struct record *record)
{
    memset(record->phones, ' ', strcspn(record->phones, "\t"));
    terms_blank_first(record->personal);
}

static bool may_find_request(struct finder *finder, const struct record *record,
                             struct arena *arena)
{
    const struct record_search *search = finder->search;
    const struct member *member = search->member;
    const struct request_kind *kind = retired_find_request(search->store, record->subject, arena);
    struct right_matter matter;
    if (kind == nullptr || kind->is_confidential ||
        !member_matter(search->store, member, record->id, &matter)) {
        return false;
    }
    if (member_may(member->role, RIGHT_OPEN_REQUEST, &matter)) {
        if (charge_allows(member->role, RIGHT_OPEN_REQUEST, &matter) ||
            !withheld_is(search->store, record->id) || is_own_note(search, record->id, arena)) {
            return true;
        }
        /* The resident's name and phone are withheld from this member, so the request must not be
         * found by them. */
        forget_caller(record);
        return matches_with_steps(finder, record, nullptr, nullptr);
    }
    /* A request that shares a confidential kind's title is not found either, because that would
     * tell the two kinds apart. */
    if (!member_may(member->role, RIGHT_LIST, &matter) || matter.is_barred ||
        request_is_discreet(finder->catalogue, kind)) {
        return false;
    }
    bool may_read_back = is_own_note(search, record->id, arena);
    return matches_with_steps(finder, record, may_read_back ? nullptr : record->personal,
                              member->id);
}

static bool may_find_ticket(struct finder *finder, const struct record *record, struct arena *arena)
{
    const struct record_search *search = finder->search;
    if (record->kind == RECORD_LOAN) {
        return may_see_loans(search->member, record->station);
    }
    if (record->kind == RECORD_REQUEST) {
        return works_at(search->member, record->station) && may_find_request(finder, record, arena);
    }
    const struct series *series = retired_find_bookable(search->store, record->subject, arena);
    return series != nullptr && !series->is_confidential &&
           member_may(search->member->role, RIGHT_OPEN_BOOKING,
                      &(struct right_matter){.is_booking = true,
                                             .is_of_station = member_expects(
                                                 search->store, record->id, record->subject,
                                                 search->member->station)});
}

static void consider_resident(struct finder *finder, const struct record *record)
{
    const struct member *member = finder->search->member;
    struct record_hits *hits = terms_begin(&finder->terms, record->personal)
                                   ? &finder->namesakes
                                   : &finder->results.of[RECORD_RESIDENT];
    if (hits->has_more || !works_at(member, record->station)) {
        return;
    }
    const struct estate *estate = catalogue_find_estate(finder->catalogue, record->subject);
    struct right_matter matter = {.is_of_station = true,
                                  .is_of_own_grid =
                                      estate != nullptr && member_has_grid(member, estate->grid)};
    int64_t op = 0;
    if (!member_may(member->role, RIGHT_CARE, &matter) ||
        !str_to_int(record->id, 1, INT64_MAX, &op)) {
        return;
    }
    struct query *query = db_query(finder->search->store->db,
                                   "SELECT id FROM resident WHERE op = ?1 AND op > 0", "i", op);
    if (query_next(query)) {
        add_hit(finder, RECORD_RESIDENT, hits, (struct record_hit){query_text(query, 0), true});
        query_end(query);
    }
}

/* Reads the tickets of today's bookings when they are first needed. */
static const char *list_expected(struct finder *finder)
{
    const struct record_search *search = finder->search;
    if (finder->expected != nullptr) {
        return finder->expected;
    }
    SCOPED_BUF tickets = {};
    const instant today = instant_of_day(day_of_instant(search->now), 0);
    struct query *query = db_query(search->store->db,
                                   "SELECT ticket FROM booking b WHERE ends_at > ?1"
                                   " AND ends_at <= ?2 AND " BOOKING_IS_LISTED,
                                   "ii", today, today + DAY_S);
    buf_puts(&tickets, "");
    while (query_next(query)) {
        buf_printf(&tickets, "%s ", query_text(query, 0));
    }
    finder->expected = arena_strdup(search->arena, tickets.data);
    return finder->expected;
}

static bool is_wanted(const struct finder *finder, enum record_kind kind)
{
    /* The search for today's bookings goes on, because one may have been made before all those
     * found so far. */
    if (kind == RECORD_BOOKING && finder->expected != nullptr && finder->expected[0] != '\0') {
        return !finder->todays.has_more;
    }
    const struct record_hits *hits =
        kind == RECORD_RESIDENT ? &finder->namesakes : &finder->results.of[kind];
    return finder->search->most[kind] > 0 && !hits->has_more;
}

static void consider_ticket(struct finder *finder, const struct record *record)
{
    SCOPED_ARENA arena = {};
    struct record_hits *hits = &finder->results.of[record->kind];
    if (record->kind == RECORD_BOOKING && strstr(list_expected(finder), record->id) != nullptr) {
        hits = &finder->todays;
    }
    if (!hits->has_more && !is_found_by_order(finder, record->id) &&
        may_find_ticket(finder, record, &arena)) {
        add_hit(finder, record->kind, hits,
                (struct record_hit){record->id, !matches_before(finder, record, record->phones)});
    }
}

static void consider_request_with_steps(struct finder *finder, const struct record *record)
{
    if (matches_with_steps(finder, record, nullptr, nullptr)) {
        consider_ticket(finder, record);
    }
    met_steps_forget(&finder->steps, record->id);
}

static void consider_line(struct finder *finder, char *line)
{
    struct record record;
    if (!block_split_line(line, &record) || !is_wanted(finder, record.kind)) {
        return;
    }
    if (line[0] == BLOCK_STEP) {
        if (terms_match_any(&finder->terms, record.personal) &&
            works_at(finder->search->member, record.station)) {
            met_steps_add(&finder->steps, &record, finder->search->arena);
        }
    } else if (record.kind == RECORD_REQUEST && met_steps_has(&finder->steps, record.id)) {
        consider_request_with_steps(finder, &record);
    } else if (terms_match(&finder->terms, record.text)) {
        (record.kind == RECORD_RESIDENT ? consider_resident : consider_ticket)(finder, &record);
    }
}

/* A quick test of whether an index line can match: it must contain `terms.needle`. The search words
 * may be spread over a request and the free texts in its history, so those lines are not ruled out
 * by lacking it. */
static bool may_match(const struct finder *finder, const char *line)
{
    return line[0] == BLOCK_STEP ||
           (line[0] == '0' + RECORD_REQUEST && finder->steps.all.len > 0) ||
           strstr(line, finder->terms.needle) != nullptr;
}

static bool search_block(void *ctx, char *text)
{
    struct finder *finder = ctx;
    for (char *end; (end = strchr(text, '\n')) != nullptr; text = end + 1) {
        *end = '\0';
        if (may_match(finder, text)) {
            consider_line(finder, text);
        }
    }
    bool wants_more = false;
    for (int kind = 0; kind < RECORD_KINDS; kind++) {
        wants_more = wants_more || is_wanted(finder, (enum record_kind)kind);
    }
    return wants_more;
}

static bool is_found(const struct record_hits *hits, const char *id)
{
    for (size_t i = 0; i < hits->n; i++) {
        if (str_equal(hits->all[i].id, id)) {
            return true;
        }
    }
    return false;
}

/* Matches the free texts from requests' histories whose request had no line in the index. Such a
 * text can outlast its request's own line, or have reached the hub before its request. */
static void consider_steps_alone(struct finder *finder)
{
    struct record record;
    char empty[] = "\t\t";
    while (is_wanted(finder, RECORD_REQUEST) && met_steps_find_any(&finder->steps, &record)) {
        record.text = empty;
        record.phones = empty + 1;
        record.personal = empty + 2;
        if (is_found(&finder->results.of[RECORD_REQUEST], record.id)) {
            met_steps_forget(&finder->steps, record.id);
        } else {
            consider_request_with_steps(finder, &record);
        }
    }
}

static void put_first(struct finder *finder, enum record_kind kind, struct record_hits *first)
{
    struct record_hits *others = &finder->results.of[kind];
    for (size_t i = 0; i < others->n; i++) {
        add_hit(finder, kind, first, others->all[i]);
    }
    first->has_more = first->has_more || others->has_more;
    *others = *first;
}

static struct record_results run(const struct record_search *search, const char *typed)
{
    struct finder finder = {.search = search,
                            .terms = terms_parse(typed, search->arena),
                            .results = {.is_whole = true}};
    for (int kind = 0; kind < RECORD_KINDS; kind++) {
        finder.results.of[kind].all =
            arena_array(search->arena, search->most[kind], sizeof(struct record_hit));
    }
    finder.namesakes.all =
        arena_array(search->arena, search->most[RECORD_RESIDENT], sizeof(struct record_hit));
    finder.todays.all =
        arena_array(search->arena, search->most[RECORD_BOOKING], sizeof(struct record_hit));
    finder.catalogue = store_catalogue(search->store);
    if (finder.catalogue == nullptr) {
        return finder.results;
    }
    find_by_item(&finder, typed);
    if (!finder.results.is_by_number) {
        record_search_each_number(search->store, search->keys, typed, search->arena, add_ticket,
                                  &finder);
    }
    if (!finder.results.is_by_number && finder.terms.n > 0) {
        find_by_order(&finder, typed);
        buf_reserve(&finder.joined, JOINED_ROOM);
        finder.results.is_whole =
            record_index_read(search->store, search->keys, search->now, search_block, &finder);
        consider_steps_alone(&finder);
        put_first(&finder, RECORD_RESIDENT, &finder.namesakes);
        put_first(&finder, RECORD_BOOKING, &finder.todays);
        met_steps_fini(&finder.steps);
        buf_fini(&finder.joined);
    }
    return finder.results;
}

/* Returns the last word of a name such as "Emma Carter", or NULL for any other text. */
static const char *find_surname(const char *typed)
{
    const char *last = nullptr;
    size_t words = 0;
    for (const char *at = typed + strspn(typed, " "); *at != '\0'; at += strspn(at, " ")) {
        size_t small = strspn(at + 1, "abcdefghijklmnopqrstuvwxyz");
        if (*at < 'A' || *at > 'Z' || small == 0) {
            return nullptr;
        }
        if (at == typed || at[-1] == ' ') {
            last = at;
            words++;
        }
        at += 1 + small;
    }
    return words > 1 ? last : nullptr;
}

/* If a full name finds nothing, the search is repeated with the surname, because many forms ask
 * only for that. */
struct record_results record_search_run(const struct record_search *search, const char *typed)
{
    struct record_results results = run(search, typed);
    const char *surname = find_surname(typed);
    for (int kind = 0; kind < RECORD_KINDS; kind++) {
        surname = results.of[kind].n > 0 ? nullptr : surname;
    }
    return surname != nullptr ? run(search, surname) : results;
}

#define LOAN_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(LOAN_COLUMN_ITEM, "item")                                                                \
    NEXT(LOAN_COLUMN_THING, "thing")                                                               \
    NEXT(LOAN_COLUMN_LENT_AT, "lent_at")                                                           \
    NEXT(LOAN_COLUMN_DUE_AT, "due_at")                                                             \
    NEXT(LOAN_COLUMN_RETURNED_AT, "returned_at")                                                   \
    NEXT(LOAN_COLUMN_IS_LOST, "is_lost")
enum { COLUMNS_NUMBERED(LOAN_COLUMNS) };

bool record_search_read_loan(const struct record_search *search, const char *ticket, enum lang lang,
                             struct record_loan *out)
{
    const struct catalogue *catalogue = store_catalogue(search->store);
    struct query *query =
        db_query(search->store->db,
                 "SELECT " COLUMNS_SQL(LOAN_COLUMNS) " FROM loan WHERE ticket = ?1", "s", ticket);
    if (!query_next(query)) {
        return false;
    }
    const char *item = query_text(query, LOAN_COLUMN_ITEM);
    const struct lendable *lendable = catalogue_find_lendable(catalogue, item);
    const char *name =
        text_in(lendable != nullptr
                    ? lendable->article.name
                    : retired_find_name(search->store, CONTENT_LENDABLE, item, item, search->arena),
                lang);
    *out = (struct record_loan){
        .name = arena_strdup(search->arena, name),
        .code = arena_strdup(search->arena, query_text(query, LOAN_COLUMN_THING)),
        .lent_at = query_int(query, LOAN_COLUMN_LENT_AT),
        .due_at = query_int(query, LOAN_COLUMN_DUE_AT),
        .returned_at = query_int(query, LOAN_COLUMN_RETURNED_AT),
        .is_lost = query_int(query, LOAN_COLUMN_IS_LOST) != 0};
    query_end(query);
    return true;
}
