#include "features/riders/amenity.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/phrase.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/riders/content.h"

enum { HOW_SIZE = 8, CHECK_INS_MAX = 200 };

#define CHECKED_DUE "amenity_checked"

/* Of the sighting `s` at the station ?1, with AMENITY_SPOT as ?2: nobody has said “mended” since it
 * was made, or since its request was last reopened. */
#define IS_UNMENDED(s)                                                                             \
    "NOT EXISTS (SELECT 1 FROM amenity_word w WHERE w.station = ?1 AND ?2 || w.amenity = " s       \
    ".spot"                                                                                        \
    " AND w.how = 'mended' AND (w.at, w.op) > (" s ".at, " s ".op) AND NOT EXISTS (SELECT 1"       \
    " FROM ticket_event e WHERE e.ticket = " s ".ticket AND e.kind = 'reopen' AND e.at > w.at))"

/* ---- the op ---- */

struct word {
    char station[KIOSK_ID_SIZE], amenity[CONTENT_ID_SIZE], how[HOW_SIZE];
};

static bool is_mending(const char *how)
{
    return str_equal(how, AMENITY_MENDED) || str_equal(how, AMENITY_CHECKED);
}

static bool read_word(struct application *a, struct word *out)
{
    return station_of_op(a, out->station) &&
           take_text(a->body.json, "amenity", out->amenity, sizeof out->amenity) &&
           take_text(a->body.json, "how", out->how, sizeof out->how) &&
           (str_equal(out->how, "full") || str_equal(out->how, "free") || is_mending(out->how));
}

static void judge(struct application *a)
{
    struct word word;
    if (!read_word(a, &word)) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
    } else if (is_hub(a->store)) {
        verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
    } else { /* when it was, among what others said */
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    }
}

static void tell_mended(struct application *a, const struct word *word)
{
    struct query *query = db_query(
        a->store->db,
        "SELECT r.ticket FROM request r CROSS JOIN sighting s ON s.op = r.op"
        " WHERE " REQUEST_IS_AWAITED " AND s.station = ?1 AND s.spot = ?2 || ?3 AND s.at <= ?4"
        " ORDER BY r.due_at, r.op",
        "sssi", word->station, AMENITY_SPOT, word->amenity, a->judged_at);
    while (query_next(query)) {
        ticket_event_add(a, query_text(query, 0), "mended", "");
    }
    query_end(query);
}

static void effect(struct application *a)
{
    struct word word;
    if (!is_hub(a->store) || !read_word(a, &word)) {
        return;
    }
    db_run(a->store->db,
           "INSERT INTO amenity_word(station, amenity, how, at, op) VALUES(?1, ?2, ?3, ?4, ?5)"
           " ON CONFLICT(station, amenity, how) DO UPDATE SET at = excluded.at, op = excluded.op"
           " WHERE excluded.at >= amenity_word.at",
           "sssii", word.station, word.amenity, is_mending(word.how) ? AMENITY_MENDED : word.how,
           a->judged_at, a->n);
    if (is_mending(word.how)) {
        tell_mended(a, &word);
    }
}

static void heard(struct application *a)
{
    char station[KIOSK_ID_SIZE];
    if ((a->kind == OP_CONDITION || a->kind == OP_PRESENT) && station_of_op(a, station)) {
        board_mark(a->store, &amenity_board, station);
    }
    if (a->kind == OP_CONDITION && str_equal(row_text(a->body.json, "how"), AMENITY_CHECKED)) {
        char key[CONTENT_ID_SIZE];
        snprintf(key, sizeof key, "%" PRId64, a->n);
        due_set(a->store, CHECKED_DUE, key, a->context->arrived_at);
    }
}

/* Ordinary ops in the member's name close the request, so that merged reports, jobs and webhooks
 * follow. An untaken request is taken first. */
static void complete(struct store *store, const char *ticket, const char *member, instant at,
                     instant now)
{
    json_t *body = json_pack("{ss ss}", "ticket", ticket, "by", member);
    bool is_untaken =
        db_int(store->db, 0, "SELECT 1 FROM request r WHERE ticket = ?1 AND " REQUEST_IS_UNTAKEN,
               "s", ticket) != 0;
    for (int is_last = !is_untaken; is_last <= 1; is_last++) {
        if (is_last) {
            json_object_set_new(body, "note",
                                json_string(phrase_get(LANG_ZH, MSG_STAFF_WORDS_DONE_4)));
        }
        char *text = json_dumps(body, JSON_COMPACT);
        due_submit(store, is_last ? OP_DONE : OP_TAKE, ticket, at, text, now);
        free(text);
    }
    json_decref(body);
}

/* The key is the row of an op by which staff have said “mended”. It closes the reports that were
 * open then. */
static void run_checked(struct store *store, const struct due_row *due, instant now)
{
    struct buf tickets = {0};
    struct member member = {.id = ""};
    int64_t op = 0;
    (void)str_to_int(due->key, 1, INT64_MAX, &op);
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    struct query *row = db_query(
        store->db,
        "SELECT DISTINCT " MERGED_LEAD
        ", o.helper, k.station FROM op o JOIN kiosk k ON k.id = o.kiosk"
        " CROSS JOIN sighting s ON s.station = k.station AND s.spot = ?2 || (o.body ->> 'amenity')"
        " CROSS JOIN request r ON r.op = s.op WHERE o.n = ?1 AND s.spot LIKE '" AMENITY_SPOT "%'"
        " AND " REQUEST_IS_AWAITED " AND " REQUEST_BEGAN_AT " <= o.judged_at ORDER BY 1",
        "is", op, AMENITY_SPOT);
    while (query_next(row)) {
        if (member_find(store, query_text(row, 1), &member) && member.is_active &&
            catalogue_is_for(member.station, query_text(row, 2))) {
            buf_append(&tickets, query_text(row, 0), strlen(query_text(row, 0)) + 1);
        }
    }
    for (size_t at = 0; at < tickets.len; at += strlen(tickets.data + at) + 1) {
        complete(store, tickets.data + at, member.id, op, now);
    }
    buf_fini(&tickets);
}

/* ---- the board: {check_ins: [AT…], full: {ID: AT}, filed: {ID: {ticket, is_broken, is_open}}}
 * ---- */

static json_t *make_check_ins(struct store *store, const char *station)
{
    json_t *all = json_array();
    instant now = store->env->wall(store->env->ctx);
    struct query *query = db_query(
        store->db,
        "SELECT p.at FROM presence p JOIN kiosk k ON k.id = p.kiosk WHERE p.at BETWEEN ?2 AND ?3"
        " AND k.station = ?1 ORDER BY p.at DESC LIMIT ?4",
        "siii", station, now - AMENITY_MINUTES_MAX * (instant)MINUTE_S, now + MINUTE_S,
        (int64_t)CHECK_INS_MAX);
    while (query_next(query)) {
        json_array_append_new(all, json_integer(query_int(query, 0)));
    }
    query_end(query);
    return all;
}

/* The board's "today" is {day, n}, and is empty before the day's first check-in. */
static json_t *make_today(struct store *store, const char *station)
{
    day_number day = day_of_instant(store->env->wall(store->env->ctx));
    int64_t n = db_int(store->db, 0,
                       "SELECT count(*) FROM presence p JOIN kiosk k ON k.id = p.kiosk"
                       " WHERE p.at >= ?2 AND p.at < ?3 AND k.station = ?1",
                       "sii", station, instant_of_day(day, 0), instant_of_day(day + 1, 0));
    return n > 0 ? json_pack("{s:I, s:I}", "day", (json_int_t)day, "n", (json_int_t)n)
                 : json_object();
}

/* Lists the amenities whose report was closed without a repair. They have no ticket to join. */
static json_t *make_unmended(struct store *store, const char *station)
{
    json_t *all = json_object();
    struct query *query = db_query(
        store->db,
        "SELECT s.spot FROM sighting s CROSS JOIN request q ON q.ticket = s.ticket"
        " WHERE s.station = ?1 AND q.state = 'refused' AND s.spot LIKE '" AMENITY_SPOT "%'"
        " AND " IS_UNMENDED(
            "s") " AND NOT EXISTS (SELECT 1 FROM sighting d CROSS JOIN request r ON r.op = d.op"
                 "  WHERE d.spot LIKE '" AMENITY_SPOT
                 "%' AND r.closed_at >= s.at AND " REQUEST_IS_COMPLETED
                 "  AND d.station = ?1 AND d.spot = s.spot AND " IS_UNMENDED(
                     "d") ") ORDER BY s.at, s.op",
        "ss", station, AMENITY_SPOT);
    while (query_next(query)) {
        json_object_set_new(all, query_text(query, 0) + strlen(AMENITY_SPOT),
                            json_pack("{s:s, s:i}", "ticket", "", "is_broken", 1));
    }
    query_end(query);
    return all;
}

static json_t *make_board(struct store *store, const char *station)
{
    json_t *full = json_object(), *filed = make_unmended(store, station);
    struct query *query =
        db_query(store->db,
                 "SELECT amenity, CASE how WHEN 'full' THEN at ELSE 0 END FROM amenity_word"
                 " WHERE station = ?1 AND how <> 'mended' ORDER BY at, op",
                 "s", station);
    while (query_next(query)) {
        json_object_set_new(full, query_text(query, 0), json_integer(query_int(query, 1)));
    }
    query_end(query);
    query = db_query(store->db,
                     "SELECT s.spot, s.ticket, " IS_UNMENDED(
                         "s") " FROM request r CROSS JOIN sighting s ON s.ticket = r.ticket"
                              " WHERE " REQUEST_IS_AWAITED
                              " AND s.station = ?1 AND s.spot LIKE ?2 || '%' ORDER BY s.at, s.op",
                     "ss", station, AMENITY_SPOT);
    while (query_next(query)) {
        const char *id = query_text(query, 0) + strlen(AMENITY_SPOT);
        /* A report that was mended has no ticket here, so that no later breakdown joins it. */
        const json_t *earlier = json_object_get(filed, id);
        bool is_unmended = query_int(query, 2) != 0;
        json_object_set_new(
            filed, id,
            json_pack("{s:s, s:i, s:i}", "ticket",
                      is_unmended ? query_text(query, 1) : row_text(earlier, "ticket"), "is_broken",
                      is_unmended || row_int(earlier, "is_broken") != 0, "is_open", 1));
    }
    query_end(query);
    return json_pack("{s:o, s:o, s:o, s:o}", "check_ins", make_check_ins(store, station), "full",
                     full, "filed", filed, "today", make_today(store, station));
}

const struct board amenity_board = {"amenities", make_board};

/* ---- reading ---- */

struct reading {
    const struct catalogue *catalogue;
    struct amenity_facts *facts; /* both by the catalogue's amenities */
    struct amenity_news *news;
    instant check_ins[CHECK_INS_MAX];
    size_t check_ins_n; /* ever added: the oldest give way */
};

static void add_check_in(struct reading *reading, instant at)
{
    reading->check_ins[reading->check_ins_n++ % CHECK_INS_MAX] = at;
}

static void take_board(struct reading *reading, const json_t *board)
{
    const json_t *check_ins = json_object_get(board, "check_ins");
    for (size_t i = json_array_size(check_ins); i > 0; i--) {
        add_check_in(reading, json_integer_value(json_array_get(check_ins, i - 1)));
    }
    for (size_t i = 0; i < catalogue_len(reading->catalogue, CONTENT_AMENITY); i++) {
        const char *id = catalogue_amenities(reading->catalogue)[i].id;
        const json_t *filed = json_object_get(json_object_get(board, "filed"), id);
        reading->facts[i].full_at = row_int(json_object_get(board, "full"), id);
        reading->facts[i].is_broken = row_int(filed, "is_broken") != 0;
        reading->news[i].has_open_report = row_int(filed, "is_open") != 0;
        (void)str_copy(reading->news[i].ticket, TICKET_SIZE, row_text(filed, "ticket"));
    }
}

/* how "": it was filed as broken. */
static void take_word(struct reading *reading, const char *id, const char *how, instant at)
{
    const struct amenity *amenity = catalogue_find_amenity(reading->catalogue, id);
    if (amenity == NULL) {
        return;
    }
    size_t i = (size_t)(amenity - catalogue_amenities(reading->catalogue));
    if (how[0] == '\0' || is_mending(how)) {
        reading->facts[i].is_broken = reading->news[i].is_untold = how[0] == '\0';
        reading->news[i].has_open_report = !str_equal(how, AMENITY_CHECKED);
    } else {
        reading->facts[i].full_at = str_equal(how, "full") ? at : 0;
    }
}

static void take_withdrawal(struct reading *reading, const char *ticket)
{
    for (size_t i = 0; i < catalogue_len(reading->catalogue, CONTENT_AMENITY); i++) {
        reading->facts[i].is_broken &= !str_equal(reading->news[i].ticket, ticket);
    }
}

static void take_unsent(struct reading *reading, struct store *store)
{
    struct query *query = db_query(
        store->db,
        "SELECT kind, judged_at, coalesce(body ->> 'spot', ?1 || (body ->> 'amenity')),"
        " body ->> 'how', ticket FROM op o WHERE acked = 0 AND code IN('accepted','provisional')"
        " AND kind IN('present','condition','file','join','withdraw') AND NOT (kind = 'file' AND EXISTS"
        " (SELECT 1 FROM op w WHERE w.acked = 0 AND w.ticket = o.ticket"
        " AND w.kind = 'withdraw' AND w.code <> 'refused'))"
        " ORDER BY n",
        "s", AMENITY_SPOT);
    while (query_next(query)) {
        const char *spot = query_text(query, 2);
        if (str_equal(query_text(query, 0), op_kind_word(OP_PRESENT))) {
            add_check_in(reading, query_int(query, 1));
        } else if (str_equal(query_text(query, 0), op_kind_word(OP_WITHDRAW))) {
            take_withdrawal(reading, query_text(query, 4));
        } else if (str_starts(spot, AMENITY_SPOT)) {
            take_word(reading, spot + strlen(AMENITY_SPOT), query_text(query, 3),
                      query_int(query, 1));
        }
    }
    query_end(query);
}

const struct amenity_news *amenity_read(struct store *store, const struct catalogue *catalogue,
                                        const char *station, instant now, struct arena *arena)
{
    size_t n = catalogue_len(catalogue, CONTENT_AMENITY);
    struct reading reading = {.catalogue = catalogue,
                              .facts = arena_array(arena, n, sizeof *reading.facts),
                              .news = arena_array(arena, n, sizeof *reading.news)};
    json_t *board = board_read(store, &amenity_board, station);
    take_board(&reading, board);
    json_decref(board);
    take_unsent(&reading, store);
    for (size_t i = 0; i < n; i++) {
        struct amenity_facts *facts = &reading.facts[i];
        facts->check_ins = reading.check_ins;
        facts->check_ins_len =
            reading.check_ins_n < CHECK_INS_MAX ? reading.check_ins_n : CHECK_INS_MAX;
        const struct amenity *amenity = &catalogue_amenities(catalogue)[i];
        if (catalogue_is_for(amenity->station, station)) {
            reading.news[i].state = day_of_instant(now) <= amenity->broken_until
                                        ? (struct amenity_state){.is_broken = true, .is_out = true}
                                        : amenity_estimate(&amenity->use, facts, now);
        }
    }
    return reading.news;
}

int64_t amenity_count_check_ins(struct store *store, const char *station, instant now)
{
    json_t *board = board_read(store, &amenity_board, station);
    const json_t *today = json_object_get(board, "today");
    bool is_told = board == NULL || today != NULL;
    int64_t n = row_int(today, "day") == day_of_instant(now) ? row_int(today, "n") : 0;
    json_decref(board);
    if (!is_hub(store)) {
        n += db_int(store->db, 0,
                    "SELECT count(*) FROM presence p JOIN op o ON o.n = p.op"
                    " WHERE o.acked = 0 AND p.at >= ?1",
                    "i", instant_of_day(day_of_instant(now), 0));
    }
    return is_told ? n : -1;
}

static const struct op_row ops[] = {
    {OP_CONDITION, BY_KIOSK, "amenity how", judge, effect},
    {0},
};
static const struct derived_row derived[] = {{"amenity_word", "station, amenity, how, at, op"},
                                             {0}};
static const struct due_kind due[] = {{CHECKED_DUE, run_checked, due_run_by}, {0}};
const struct mechanism mechanism_amenity = {.schema = &riders_schema,
                                            .catalogue = &riders_catalogue,
                                            .ops = ops,
                                            .derived = derived,
                                            .due = due,
                                            .heard = heard};
