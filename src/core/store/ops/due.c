/* What happens by time is an op like any other, whose id is made of its kind,
 * key and time: whoever notices it first, and however often, it is one op. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "core/store/ops/clock_doubt.h"
#include "core/store/ops/replica.h"
#include "core/store/ops/submit.h"

#define LOG_MODULE "store"
#include "base/log.h"

enum { ROUND_MAX = 200 };

/* While the clock is doubted (clock_doubt.h), what cannot be undone waits: the erasing of
 * envelopes, that somebody did not come or answer, the first and last days of publications, and the
 * forgetting of what is over. */
enum { LEAP_S = 30 * DAY_S, ASK_AGAIN_S = HOUR_S };
#define WAITS_FOR_PROOF "kind IN('miss','lapse','tidy','publication')"

struct due_time {
    instant now;
    instant proved;  /* until when what cannot be undone is done; now, but for a leap */
    instant next_at; /* when to ask for network time again; 0: the clock is believed */
};

instant clock_doubt_find(struct store *store, instant now)
{
    instant proved = store_meta_int(store, META_CLOCK_PROVED, 0);
    return proved != 0 && now - proved > LEAP_S ? proved : 0;
}

void clock_doubt_hear(struct store *store, instant told, instant now, const char *witness)
{
    if (told > now - DAY_S && told < now + DAY_S && clock_doubt_find(store, now) != 0) {
        LOG_INFO("%s has confirmed the date", witness);
        store_meta_int_set(store, META_CLOCK_PROVED, now);
        store_meta_int_set(store, META_CLOCK_LEAPT, 0);
    }
}

static struct due_time prove_time(struct store *store, instant now)
{
    const struct env *env = store->env;
    int64_t proved = store_meta_int(store, META_CLOCK_PROVED, 0),
            leapt = store_meta_int(store, META_CLOCK_LEAPT, 0);
    bool is_leap = clock_doubt_find(store, now) != 0;
    if (is_leap && (leapt == 0 || now < leapt)) {
        LOG_ERR("the clock says that this hub was idle for %" PRId64
                " days; nothing expires or is erased until the clock is corrected, or until "
                "network time, a kiosk or a manager confirms the date",
                (now - proved) / DAY_S);
        leapt = now;
        store_meta_int_set(store, META_CLOCK_LEAPT, leapt);
    }
    if (is_leap && (env->has_network_time == NULL || !env->has_network_time(env->ctx, leapt))) {
        return (struct due_time){now, proved, now + ASK_AGAIN_S};
    }
    if (leapt != 0) {
        store_meta_int_set(store, META_CLOCK_LEAPT, 0);
    }
    if (now - proved > HOUR_S || now < proved) {
        store_meta_int_set(store, META_CLOCK_PROVED, now);
    }
    return (struct due_time){now, now, 0};
}

/* Whether this hub has worked by a clock that stood later; one at 1970 cannot tell. */
static bool was_ahead(struct store *store, instant now)
{
    return now >= EARLIEST_CLOCK && now < db_int(store->db, 0,
                                                 "SELECT max(CAST(value AS INTEGER)) FROM meta"
                                                 " WHERE key IN('proved','leapt')",
                                                 "");
}

/* What was written down by the clock that was ahead would hold until it is that late: when a
 * terminal was heard last, before which nothing of it counts, when runs of the feed began, and when
 * what happens again and again is due next. */
static void come_back(struct store *store, instant now)
{
    heads_flush(store);
    db_run(store->db, "UPDATE kiosk SET last_contact = ?1 WHERE last_contact > ?1", "i", now);
    /* Behind those that began in time, and in their order. */
    db_run(store->db,
           "UPDATE run SET started_at = ?1 + ahead.place FROM (SELECT id AS which, row_number()"
           " OVER (ORDER BY first_seq, started_at, id) AS place FROM run WHERE started_at > ?1)"
           " ahead WHERE ahead.which = run.id",
           "i", now);
    for (size_t m = 0; store->mechanisms[m] != NULL; m++) {
        const struct due_kind *kind = store->mechanisms[m]->due;
        for (; kind != NULL && kind->kind != NULL; kind++) {
            kind->after_wrong_clock(store, kind->kind, now);
        }
    }
}

static bool next_due(struct store *store, const struct due_time *time, struct due_row *out)
{
    struct query *query = db_query(store->db,
                                   "SELECT kind, key, at FROM due WHERE at <= ?1"
                                   " AND (at <= ?2 OR NOT " WAITS_FOR_PROOF ")"
                                   " ORDER BY at, kind, key LIMIT 1",
                                   "ii", time->now, time->proved);
    if (!query_next(query)) {
        return false;
    }
    str_copy(out->kind, sizeof out->kind, query_text(query, 0));
    str_copy(out->key, sizeof out->key, query_text(query, 1));
    out->at = query_int(query, 2);
    query_end(query);
    return true;
}

void due_submit(struct store *store, enum op_kind kind, const char *key, instant at,
                const char *body, instant now)
{
    struct apply_context context = {.arrived_at = now, .by_staff = true};
    struct verdict verdict;
    struct op_id id;
    op_id_of_due(store->env, op_kind_word(kind), key, at, &id);
    if (store_submit_as(store, kind, body, &id, NULL, &context, &verdict) != OK) {
        return; /* logged; the batch fails as a whole and is tried again */
    }
}

static void run_one(struct store *store, const struct due_row *due, instant now)
{
    for (size_t m = 0; store->mechanisms[m] != NULL; m++) {
        const struct due_kind *kind = store->mechanisms[m]->due;
        for (; kind != NULL && kind->kind != NULL; kind++) {
            if (str_equal(kind->kind, due->kind)) {
                kind->run(store, due, now);
                return;
            }
        }
    }
    /* A later release's, of the same format: it must not keep this one from everything else. */
    due_set(store, due->kind, due->key, now + DAY_S);
}

/* The id of the next op whose envelope or texts are due, and that time. */
static struct query *find_to_erase(struct store *store, instant now)
{
    instant at = 0;
    int64_t op = typed_find_due(store, now, &at);
    if (op != 0) {
        return db_query(store->db, "SELECT id, ?2 + 0 FROM op WHERE n = ?1", "ii", op, at);
    }
    return db_query(store->db,
                    "SELECT o.id, e.erase_at FROM envelope e JOIN op o ON o.n = e.op"
                    " WHERE e.erase_at <= ?1 ORDER BY e.erase_at, e.op LIMIT 1",
                    "i", now);
}

static bool run_erase(struct store *store, instant now)
{
    struct query *query = find_to_erase(store, now);
    if (!query_next(query)) {
        return false;
    }
    size_t len = 0;
    char hex[2 * OP_ID_SIZE + 1] = "";
    char body[64];
    const void *id = query_blob(query, 0, &len);
    if (len == OP_ID_SIZE) {
        hex_encode(id, len, hex);
    }
    instant at = query_int(query, 1);
    query_end(query);
    snprintf(body, sizeof body, "{\"op\":\"%s\"}", hex);
    due_submit(store, OP_ERASE, hex, at, body, now);
    return db_status(store->db) == OK;
}

/* The earlier of two, where 0 is none. */
static instant first_of(instant a, instant b)
{
    return a == 0 || (b != 0 && b < a) ? b : a;
}

static instant next_at_of(struct store *store)
{
    instant erase_at = first_of(
        db_int(store->db, 0, "SELECT min(look_at) FROM typed_text WHERE look_at IS NOT NULL", ""),
        db_int(store->db, 0, "SELECT min(erase_at) FROM envelope WHERE erase_at IS NOT NULL", ""));
    return first_of(db_int(store->db, 0, "SELECT min(at) FROM due", ""), erase_at);
}

/* The same without what waits for the proof of a leap. */
static instant next_after_leap(struct store *store, const struct due_time *time)
{
    instant due =
        db_int(store->db, 0, "SELECT min(at) FROM due WHERE at > ?1 OR NOT " WAITS_FOR_PROOF, "i",
               time->now);
    return first_of(due, time->next_at);
}

static enum status run_ops(struct store *store, instant now, instant *next_at)
{
    bool is_alone = !store->is_in_batch;
    instant next = next_at_of(store);
    bool must_come_back = is_hub(store) && was_ahead(store, now);
    if (!is_hub(store) || ((next == 0 || next > now) && !must_come_back)) {
        enum status reading = db_status(store->db);
        if (is_alone) {
            db_clear(
                store->db); /* in a batch an error stays, or what follows would run outside it */
        }
        *next_at = is_hub(store) ? next : 0;
        return reading;
    }
    enum status status = is_alone ? store_begin(store) : OK;
    if (status != OK) {
        return status;
    }
    if (must_come_back) {
        come_back(store, now);
    }
    struct due_row due;
    struct due_time time = prove_time(store, now);
    for (int i = 0; i < ROUND_MAX && next_due(store, &time, &due); i++) {
        run_one(store, &due, now);
    }
    for (int i = 0; i < ROUND_MAX && run_erase(store, time.proved); i++) {
    }
    next = time.next_at != 0 ? next_after_leap(store, &time) : next_at_of(store);
    status = db_status(store->db);
    status = batch_end(store, is_alone, status);
    if (status == OK) {
        *next_at = next;
    }
    return status;
}

enum status store_run_due(struct store *store, instant now, instant *next_at)
{
    /* prove_time forgets that the clock was ahead, so after a correction run_ops must be first. */
    if (store->copies_end != 0 && store->copies_end <= now &&
        !(is_hub(store) && was_ahead(store, now))) {
        copies_forget(store, now, is_hub(store) ? prove_time(store, now).proved : now);
    }
    enum status status = run_ops(store, now, next_at);
    if (status == OK && store->copies_end != 0 && (*next_at == 0 || store->copies_end < *next_at)) {
        *next_at = store->copies_end;
    }
    return status;
}
