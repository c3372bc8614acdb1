/* Collects a kiosk's daily usage counts in the table use_open until they are sent to the hub.
 * Besides the counts, a day has one "report" row, with the random number that identifies its
 * report, and a "sealed" row for each unanswered search, with the encrypted words as its item. */
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/envelope.h"
#include "core/store/internal.h"
#include "core/store/ops/submit.h"
#include "features/kiosk_use/use.h"

/* The most usage counts and encrypted searches in a kiosk's daily report, so that the report fits
 * the size limits of a logged operation. If there are more counts, the smallest are left out. */
constexpr int COUNTS_MAX = 250;
constexpr int SEALED_MAX = 300;

static void add(struct store *store, day_number day, const char *what, const char *item, int64_t n)
{
    if (n > 0) {
        db_run(store->db,
               "INSERT INTO use_open(day, what, item, n) VALUES(?1, ?2, ?3, ?4)"
               " ON CONFLICT(day, what, item) DO UPDATE SET n = use_open.n + excluded.n",
               "issi", (int64_t)day, what, item, n);
    }
}

static void add_visit(struct store *store, day_number day, const struct use_visit *visit)
{
    add(store, day, use_name_what(USE_VISITS), "", 1);
    add(store, day, use_name_what(USE_PRINTS), "", visit->prints);
    add(store, day, use_name_what(USE_MISSED), "", (int64_t)visit->searches_n);
    for (size_t i = 0; i < visit->items_n; i++) {
        add(store, day, use_name_what(visit->items[i].what), visit->items[i].id, 1);
    }
    for (size_t i = 0; i < visit->searches_n; i++) {
        char sealed[MISSED_WORDS_SEALED_SIZE];
        if (missed_words_seal(store, visit->searches[i], sealed)) {
            add(store, day, "sealed", sealed, 1);
        }
    }
}

static void add_entry(struct store *store, const struct use_entry *entry)
{
    uint32_t number = 0;
    store->env->random(store->env->ctx, &number, sizeof number);
    db_run(store->db,
           "INSERT INTO use_open(day, what, item, n) VALUES(?1, 'report', '', ?2)"
           " ON CONFLICT(day, what, item) DO NOTHING",
           "ii", (int64_t)entry->day, (int64_t)number + 1);
    add(store, entry->day, use_name_what(USE_SECONDS), "", entry->seconds);
    if (entry->has_visit) {
        add_visit(store, entry->day, &entry->visit);
    }
}

/* Logs a day's usage report as an operation for the hub, and frees `body` (the counts) and `sealed`
 * (the encrypted searches). The searches are left out if the day is so long ago that they would
 * already be due for erasure. */
static enum status submit(struct store *store, json_t *body, json_t *sealed, int32_t age_days)
{
    struct apply_context context = {.arrived_at = store->env->wall(store->env->ctx)};
    struct envelope envelope;
    struct verdict verdict;
    SCOPED_BUF plain = {};
    SCOPED_FREE unsigned char *box = nullptr;
    enum status status = OK;
    /* The searches may be kept for MISSED_WORDS_DAYS from their own day, but `erase_days` counts
     * from now. So subtract their age, and one more day for the part of today that has passed. */
    int32_t erase_days = MISSED_WORDS_DAYS - 1 - (age_days > 0 ? age_days : 0);
    if (json_array_size(sealed) > 0 && erase_days > 0) {
        SCOPED_FREE char *list = json_dumps(sealed, JSON_COMPACT);
        buf_printf(&plain, "{\"" MISSED_WORDS_SEALED "\":%s}", list);
        status = envelope_seal(store, store->env, nullptr, &plain, "", &box, &envelope);
        envelope.erase_days = erase_days;
    }
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
    if (status == OK) {
        status = store_submit(store, OP_USE_DAY, text, box != nullptr ? &envelope : nullptr,
                              &context, nullptr, &verdict);
    }
    json_decref(body);
    json_decref(sealed);
    return status;
}

/* Sends a day's usage counts and searches to the hub as one report, and deletes them from use_open.
 * They are sorted, so that the report does not reveal the order of the visits. Counts from a time
 * when the kiosk had no valid clock (day 0) are reported as today's. */
static enum status close_day(struct store *store, day_number day, day_number today)
{
    json_t *counts = json_array(), *sealed = json_array();
    json_int_t number = 0;
    struct query *query = db_query(store->db,
                                   "SELECT what, item, n FROM use_open WHERE day = ?1"
                                   " ORDER BY CAST(item <> '' AS INTEGER), n DESC, what, item",
                                   "i", (int64_t)day);
    while (query_next(query)) {
        const char *what = query_text(query, 0), *item = query_text(query, 1);
        json_int_t n = query_int(query, 2);
        if (str_equal(what, "report")) {
            number = n;
        } else if (str_equal(what, "sealed")) {
            if (json_array_size(sealed) < SEALED_MAX) {
                json_array_append_new(sealed, json_string(item));
            }
        } else if (json_array_size(counts) < COUNTS_MAX) {
            json_array_append_new(counts, json_pack("[ssI]", what, item, n));
        }
    }
    db_run(store->db, "DELETE FROM use_open WHERE day = ?1", "i", (int64_t)day);
    day = day != 0 ? day : today;
    return submit(store, json_pack("{si sI so}", "day", day, "number", number, "counts", counts),
                  sealed, today - day);
}

/* Returns the earliest day other than today whose usage counts have not been reported to the hub
 * yet. Returns -1 if there is none, or if the kiosk does not know the date (`today` is 0). */
static day_number find_over(struct store *store, day_number today)
{
    return today == 0 ? -1
                      : (day_number)db_int(store->db, -1,
                                           "SELECT day FROM use_open WHERE day <> ?1"
                                           " ORDER BY day LIMIT 1",
                                           "i", (int64_t)today);
}

enum status use_record(struct store *store, const struct use_entry *entry, bool *has_ops)
{
    bool adds = entry->has_visit || entry->seconds > 0;
    *has_ops = false;
    if (!adds && find_over(store, entry->today) < 0) {
        return OK;
    }
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    if (adds) {
        add_entry(store, entry);
    }
    for (day_number day; status == OK && (day = find_over(store, entry->today)) >= 0;) {
        status = close_day(store, day, entry->today);
        *has_ops = true;
    }
    return batch_end(store, true, status == OK ? db_status(store->db) : status);
}
