/* Requests as needs: which kinds of help, which grid and which times their answers mean. */
#include "features/matching/need.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/domain/passed.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/phrase.h"
#include "core/i18n/text.h"
#include "core/staff/standing.h"
#include "core/store/internal.h"
#include "core/store/records/promised.h"
#include "core/store/records/retired.h"
#include "features/matching/content.h"
#include "features/matching/measure_sql.h"
#include "features/requests/agreed.h"
#include "lib/db/rehearsal.h"

/* One answer of a filed form, which may have several to a question. */
struct answer {
    const struct field *field;
    const struct option *option; /* or NULL */
    const char *value;           /* without a detail or a half of the day */
    bool has_kind;
};
struct answers {
    struct answer all[64];
    size_t len;
    int64_t count; /* what a question for a number was answered; 0: there is none */
};

static void answers_read(const struct request_kind *kind, const json_t *fields, struct arena *arena,
                         struct answers *out)
{
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        const json_t *said = field->kind != FIELD_TEXT ? json_object_get(fields, field->id) : NULL;
        size_t n = json_is_array(said) ? json_array_size(said) : 1;
        out->count = json_is_integer(said) ? json_integer_value(said) : out->count;
        for (size_t k = 0; k < n && out->len < sizeof out->all / sizeof out->all[0]; k++) {
            const char *text =
                json_string_value(json_is_array(said) ? json_array_get(said, k) : said);
            if (text != NULL) {
                text = arena_strndup(arena, text, strcspn(text, "."));
                out->all[out->len++] =
                    (struct answer){field, field_find_option(field, text), text, false};
            }
        }
    }
}

static bool is_among(const struct answer *answer, const char *const *names, size_t n)
{
    size_t len = strlen(answer->field->id);
    for (size_t i = 0; answer->option != NULL && i < n; i++) {
        if (str_starts(names[i], answer->field->id) && names[i][len] == '.' &&
            str_equal(names[i] + len + 1, answer->value)) {
            return true;
        }
    }
    return false;
}

/* Adds the kinds that this answer makes it of, NULL: that it is of by itself; false: none. */
static bool add_kinds(const struct need_reader *reader, bool is_offering,
                      const struct answer *answer, struct need *need)
{
    bool has_any = false;
    for (size_t i = 0; i < catalogue_len_ever(reader->catalogue, CONTENT_HELP); i++) {
        const struct help *help = catalogue_help_ever(reader->catalogue, i);
        /* A retired kind keeps the needs that it had, and gains none. */
        if (help->retired_at != 0 && (is_offering || need->filed_at > help->retired_at)) {
            continue;
        }
        size_t n = is_offering ? help->offered_len : help->needs_len;
        for (size_t k = 0; str_equal(help->station, reader->station) && k < n; k++) {
            const struct help_form *form = is_offering ? &help->offered[k] : &help->needs[k];
            if (str_equal(form->request, need->request->id) &&
                (answer != NULL ? is_among(answer, form->answers, form->answers_len)
                                : form->answers_len == 0)) {
                need->kinds = id_set_with(reader->arena, need->kinds, help->id);
                has_any = true;
            }
        }
    }
    return has_any;
}

static void add_where_and_when(const struct need_reader *reader, const struct answer *answer,
                               struct need *need)
{
    const struct matching *matching = catalogue_recall_matching(reader->catalogue, reader->station);
    struct date date;
    if (answer->option == NULL && date_parse(answer->value, &date)) {
        bool is_working = calendar_is_working_day(&reader->catalogue->calendar, day_of_date(date));
        need->times = id_set_with(reader->arena, need->times, is_working ? "weekday" : "weekend");
    }
    for (size_t i = 0; matching != NULL && i < matching->times_len; i++) {
        if (is_among(answer, matching->times[i].answers, matching->times[i].answers_len)) {
            need->times = id_set_with(reader->arena, need->times, matching->times[i].time);
        }
    }
    if (offer_find_grid(reader->catalogue, reader->station, answer->value) != NULL) {
        need->grids = id_set_with(reader->arena, need->grids, answer->value);
    }
}

/* A giver offers all that they ticked in a question, also what the station has no kind of help for.
 * If nothing has a kind, the first question says what is offered. */
static bool is_offered(const struct answers *answers, const struct answer *one,
                       const struct need *need)
{
    bool is_asked = need->kinds[0] == '\0' && one->field == answers->all[0].field;
    for (size_t i = 0; i < answers->len; i++) {
        is_asked |= answers->all[i].has_kind && answers->all[i].field == one->field;
    }
    return is_asked && one->option != NULL;
}

static void read_meaning(const struct need_reader *reader, const char *filed, struct need *need)
{
    struct answers answers = {0};
    const char *zh[sizeof answers.all / sizeof answers.all[0]], *en[sizeof zh / sizeof zh[0]];
    size_t n = 0;
    bool is_offering = need_offering(reader, need->request->id) != NULL;
    json_t *body = json_loads(filed, 0, NULL);
    answers_read(need->request, json_object_get(body, "fields"), reader->arena, &answers);
    json_decref(body);
    add_kinds(reader, is_offering, NULL, need);
    for (size_t i = 0; i < answers.len; i++) {
        add_where_and_when(reader, &answers.all[i], need);
        answers.all[i].has_kind = add_kinds(reader, is_offering, &answers.all[i], need);
    }
    for (size_t i = 0; i < answers.len; i++) {
        if (is_offering ? is_offered(&answers, &answers.all[i], need) : answers.all[i].has_kind) {
            zh[n] = text_in(answers.all[i].option->name, LANG_ZH);
            en[n++] = text_in(answers.all[i].option->name, LANG_EN);
        }
    }
    need->count = answers.count;
    need->what = n == 0 ? need->request->name
                        : (struct text){text_join(reader->arena, LANG_ZH, zh, n),
                                        text_join(reader->arena, LANG_EN, en, n)};
    if (is_offering && answers.count > 0) {
        const char *count = text_number(reader->arena, answers.count);
        need->what = (struct text){
            text_fmt(reader->arena, LANG_ZH, MSG_MATCHING_TIMES_N, need->what.zh, count),
            text_fmt(reader->arena, LANG_EN, MSG_MATCHING_TIMES_N, need->what.en, count)};
    }
}

const struct matching_form *need_offering(const struct need_reader *reader, const char *request)
{
    const struct matching *matching = catalogue_find_matching(reader->catalogue, reader->station);
    for (size_t i = 0; matching != NULL && i < matching->forms_len; i++) {
        if (str_equal(matching->forms[i].request, request)) {
            return &matching->forms[i];
        }
    }
    return NULL;
}

/* ---- lists ---- */

#define NEED_SELECT                                                                                \
    "SELECT r.ticket, r.kind, r.grid, r.filed_at, " REQUEST_NEXT_DUE ", " REQUEST_BODY             \
    ", " PROMISED_HAS_COME
#define NEED_COLUMNS                                                                               \
    NEED_SELECT " FROM request r JOIN op o ON o.n = r.op JOIN kiosk k ON k.id = r.kiosk"

static bool read_need(const struct need_reader *reader, struct query *query, struct need *out)
{
    const struct request_kind *kind =
        retired_find_request(reader->store, query_text(query, 1), reader->arena);
    if (kind == NULL || request_is_discreet(reader->catalogue, kind)) {
        return false;
    }
    struct request_standing standing = {0};
    request_stands(reader->store, query_text(query, 0), &standing);
    *out = (struct need){.ticket = arena_strdup(reader->arena, query_text(query, 0)),
                         .station = reader->station,
                         .request = kind,
                         .kinds = "",
                         .grids = arena_strdup(reader->arena, query_text(query, 2)),
                         .times = "",
                         .status = standing.status,
                         .owner = arena_strdup(reader->arena, standing.owner),
                         .filed_at = query_int(query, 3),
                         .due_at =
                             agreed_due(reader->store, query_text(query, 0), query_int(query, 4)),
                         .has_come = query_int(query, 6) != 0,
                         .is_closed = !request_is_open(standing.status.state)};
    read_meaning(reader, query_text(query, 5), out);
    return true;
}

enum wanted { WANTED_OPEN, WANTED_HANDED_IN, WANTED_ANY };

static struct needs read_all(const struct need_reader *reader, struct query *query,
                             enum wanted wanted)
{
    size_t n = 0, room = 64;
    struct need *all = arena_array(reader->arena, room, sizeof *all);
    for (struct rehearsal r = query_rehearse(query); rehearsal_next(&r);) {
        bool is_offering = need_offering(reader, query_text(query, 1)) != NULL;
        if (is_offering == (wanted == WANTED_HANDED_IN) && read_need(reader, query, all) &&
            is_offering) {
            (void)offer_may_enter(reader->store, all->ticket, all->status.state);
        }
    }
    while (query_next(query)) {
        if (n == room) {
            room *= 2;
            all = memcpy(arena_array(reader->arena, room, sizeof *all), all, n * sizeof *all);
        }
        bool is_offering = need_offering(reader, query_text(query, 1)) != NULL;
        if (is_offering == (wanted == WANTED_HANDED_IN) && read_need(reader, query, &all[n]) &&
            (wanted == WANTED_ANY || is_offering || !all[n].is_closed)) {
            n += is_offering ? offer_may_enter(reader->store, all[n].ticket, all[n].status.state)
                             : all[n].kinds[0] != '\0';
        }
    }
    query_end(query);
    return (struct needs){all, n};
}

/* `kinds` has each id between two spaces, and "" stands for all. */
static struct query *query_open(const struct need_reader *reader, const char *kinds)
{
    return db_query(reader->store->db,
                    NEED_SELECT " FROM kiosk k CROSS JOIN request r INDEXED BY request_listed"
                                " ON r.kiosk = k.id CROSS JOIN op o ON o.n = r.op"
                                " WHERE k.station = ?1 AND " REQUEST_HAS_OPEN_STATE
                                " AND " REQUEST_IS_OPEN
                                " AND (?2 = '' OR instr(?2, ' ' || r.kind || ' ') > 0)"
                                " ORDER BY " REQUEST_NEXT_DUE ", r.op",
                    "ss", reader->station, kinds);
}

struct needs need_list_open(const struct need_reader *reader)
{
    return read_all(reader, query_open(reader, ""), WANTED_OPEN);
}

struct needs need_list_handed_in(const struct need_reader *reader, instant now)
{
    const struct matching *matching = catalogue_find_matching(reader->catalogue, reader->station);
    const char *kinds = " ";
    for (size_t i = 0; matching != NULL && i < matching->forms_len; i++) {
        kinds = arena_printf(reader->arena, "%s%s ", kinds, matching->forms[i].request);
    }
    struct needs open = read_all(reader, query_open(reader, kinds), WANTED_HANDED_IN);
    if (!is_hub(reader->store)) {
        return open;
    }
    struct needs done = read_all(
        reader,
        db_query(reader->store->db,
                 NEED_SELECT
                 " FROM kiosk k CROSS JOIN request r INDEXED BY request_listed"
                 " ON r.kiosk = k.id CROSS JOIN op o ON o.n = r.op WHERE k.station = ?1"
                 " AND " REQUEST_IS_COMPLETED " AND r.closed_at > ?3"
                 " AND instr(?2, ' ' || r.kind || ' ') > 0"
                 " AND NOT EXISTS (SELECT 1 FROM offer f WHERE f.ticket = r.ticket) ORDER BY r.op",
                 "ssi", reader->station, kinds, now - 90 * (instant)DAY_S),
        WANTED_HANDED_IN);
    struct need *all = arena_array(reader->arena, open.len + done.len + 1, sizeof *all);
    memcpy(all, open.all, open.len * sizeof *all);
    memcpy(all + open.len, done.all, done.len * sizeof *all);
    return (struct needs){all, open.len + done.len};
}

struct needs need_list_closed(const struct need_reader *reader, instant since)
{
    return read_all(reader,
                    db_query(reader->store->db,
                             NEED_COLUMNS " WHERE r.closed_at > ?2 AND k.station = ?1"
                                          " ORDER BY r.closed_at DESC, r.op DESC",
                             "si", reader->station, since),
                    WANTED_ANY);
}

struct needs need_list_ordered(const struct need_reader *reader, const char *partner,
                               const char *offer)
{
#define ORDERED_BY(column)                                                                         \
    NEED_COLUMNS " JOIN " NEED_ASSIGNMENTS " AS d ON d.ticket = r.ticket WHERE d." column " = ?1"  \
                 " ORDER BY d.ordered_at DESC, r.op DESC"
    struct db *db = reader->store->db;
    return read_all(reader,
                    partner != NULL ? db_query(db, ORDERED_BY("partner"), "s", partner)
                                    : db_query(db, ORDERED_BY("offer"), "s", offer),
                    WANTED_ANY);
}

int64_t need_count_left(const struct need_reader *reader, const struct offer *offer)
{
    struct need handed;
    if (!is_hub(reader->store) || offer->sort != OFFER_RESOURCE ||
        !need_find(reader, offer->ticket, &handed) || handed.count <= 0) {
        return -1;
    }
    int64_t given = db_int(
        reader->store->db, 0,
        "SELECT count(*) FROM need_order d JOIN request r ON r.ticket = d.ticket"
        " WHERE d.offer IN (SELECT id FROM offer WHERE ticket = ?1) AND NOT " REQUEST_IS_GIVEN_UP,
        "s", offer->ticket);
    return handed.count > given ? handed.count - given : 0;
}

bool need_find(const struct need_reader *reader, const char *ticket, struct need *out)
{
    struct query *query =
        db_query(reader->store->db, NEED_COLUMNS " WHERE r.ticket = ?1 AND k.station = ?2", "ss",
                 ticket, reader->station);
    bool is_there = query_next(query) && read_need(reader, query, out);
    query_end(query);
    return is_there;
}

/* ---- what became of one ---- */

/* What was done at this terminal counts, though the hub has not heard. NULL: nothing was. */
static const char *pending_helper(struct store *store, const char *ticket, struct arena *arena)
{
    struct query *query =
        db_query(store->db,
                 "SELECT body FROM op WHERE acked = 0 AND ticket = ?1 AND code = 'provisional'"
                 " AND kind IN('need_order','need_recall') ORDER BY n DESC LIMIT 1",
                 "s", ticket);
    if (!query_next(query)) {
        return NULL;
    }
    json_t *body = json_loads(query_text(query, 0), 0, NULL);
    query_end(query);
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct offer *offer = offer_by_id(store, catalogue, row_text(body, "offer"), arena);
    json_decref(body);
    return offer != NULL ? offer_from_words(catalogue, offer, LANG_ZH, arena) : "";
}

static const char *first_text(struct query *query, struct arena *arena)
{
    const char *text = query_next(query) ? arena_strdup(arena, query_text(query, 0)) : "";
    query_end(query);
    return text;
}

/* A job replaces an earlier order. */
const char *need_helper(struct store *store, const char *ticket, struct arena *arena)
{
    const char *pending = is_hub(store) ? NULL : pending_helper(store, ticket, arena);
    return pending != NULL
               ? pending
               : first_text(
                     db_query(
                         store->db,
                         "SELECT CASE kind WHEN 'need_order' THEN note ELSE '' END FROM ticket_event"
                         " WHERE ticket = ?1 AND kind IN('need_order', 'need_recall', 'job_passed')"
                         " ORDER BY turn DESC LIMIT 1",
                         "s", ticket),
                     arena);
}

bool need_allows_party(struct store *store, const char *ticket, const char *party)
{
    struct arena arena = {0};
    bool is_barred =
        db_int(store->db, 0,
               "SELECT 1 FROM need_order WHERE ticket = ?1 AND (partner = '' OR partner <> ?2)",
               "ss", ticket, party) != 0 &&
        need_helper(store, ticket, &arena)[0] != '\0';
    arena_fini(&arena);
    return !is_barred;
}

/* The party that had the work in hand when it was closed, or NULL. A kiosk has only the events. */
static const char *find_last_party(const struct need_reader *reader, const char *ticket)
{
    const char *name = "";
    bool has_it = false;
    struct query *row = db_query(
        reader->store->db,
        "SELECT kind, note FROM ticket_event WHERE ticket = ?1 AND kind IN('job_passed',"
        " 'job_accepted', 'job_finished', 'job_not_mended', 'job_back', 'reopen', 'carried_on')"
        " AND coalesce((SELECT state FROM job WHERE ticket = ?1 ORDER BY op DESC LIMIT 1), '')"
        " <> 'recalled' ORDER BY turn",
        "s", ticket);
    while (query_next(row)) {
        bool is_finish = str_equal(query_text(row, 0), JOB_EVENT_FINISHED);
        bool is_acceptance = str_equal(query_text(row, 0), JOB_EVENT_ACCEPTED);
        if (is_acceptance || str_equal(query_text(row, 0), JOB_EVENT_PASSED)) {
            name = arena_strdup(reader->arena, query_text(row, 1));
        }
        has_it = is_finish || is_acceptance;
    }
    return has_it ? name : NULL;
}

const char *need_taker(const struct need_reader *reader, const char *ticket)
{
    enum { LEAD, STATE, OWNER, PASSED, PARTY };
    const char *party = NULL;
    struct query *row =
        db_query(reader->store->db,
                 "SELECT " MERGED_LEAD ", r.state, r.owner, r.passed, r.party_name FROM request r"
                 " WHERE r.ticket = ?1",
                 "s", ticket);
    if (query_next(row)) {
        size_t system_len = passed_measure_system(query_text(row, OWNER));
        ticket = arena_strdup(reader->arena, query_text(row, LEAD));
        if (system_len > 0) {
            party = arena_strndup(reader->arena, query_text(row, OWNER), system_len);
            /* The API lets a system take a waiting request that a helper has. */
            const char *helper = need_helper(reader->store, ticket, reader->arena);
            party =
                helper[0] != '\0' ? arena_printf(reader->arena, "%s + %s", party, helper) : party;
        } else if (passed_of(query_text(row, PASSED)) != PASSED_NO) {
            party = arena_strdup(reader->arena, query_text(row, PARTY));
        } else if (request_is_completed(request_state_of(query_text(row, STATE)))) {
            party = find_last_party(reader, ticket);
        }
        bool is_withdrawn = request_state_of(query_text(row, STATE)) == REQUEST_WITHDRAWN;
        query_end(row);
        /* An order that is taken back after a withdrawal leaves no event for need_helper. */
        if (party == NULL && is_withdrawn && is_hub(reader->store) &&
            need_taker_offer(reader, ticket)[0] == '\0') {
            return "";
        }
    }
    return party == NULL      ? need_helper(reader->store, ticket, reader->arena)
           : party[0] != '\0' ? party
                              : phrase_get(LANG_ZH, MSG_PASSED_SOMEBODY);
}

const char *need_taker_offer(const struct need_reader *reader, const char *ticket)
{
    return first_text(
        db_query(reader->store->db, "SELECT offer FROM need_order WHERE ticket = ?1", "s", ticket),
        reader->arena);
}
