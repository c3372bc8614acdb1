#include "features/missed_words/missed_words.h"

#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/envelope.h"
#include "core/staff/right.h"
#include "core/store/database/spare.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/internal.h"
#include "features/publishing/publication.h"

bool missed_words_seal(struct store *store, const char *words, char out[MISSED_WORDS_SEALED_SIZE])
{
    SCOPED_SECRET_BUF plain = {};
    struct envelope envelope;
    SCOPED_FREE unsigned char *box = nullptr;
    /* Cleaned words contain nothing that JSON would escape. The padding with spaces hides their
     * length. */
    buf_printf(&plain, "{\"words\":\"%-*s\"}", MISSED_WORDS_SIZE, words);
    bool is_sealed = envelope_seal(store, store->env, nullptr, &plain, "", &box, &envelope) == OK;
    if (is_sealed) {
        hex_encode(envelope.box, envelope.box_len, out);
    }
    return is_sealed;
}

/* Returns whether the op's encrypted search words will be erased within MISSED_WORDS_DAYS. An op
 * without an envelope passes too, because the kiosk may have erased it already. */
bool missed_words_has_proper_envelope(const struct application *a)
{
    return a->envelope == nullptr || a->envelope->erase_days <= MISSED_WORDS_DAYS;
}

static void decide_miss(struct application *a)
{
    verdict_set_by_hub(a, missed_words_has_proper_envelope(a) ? REASON_NONE : REASON_BAD_BODY);
}

static void decide_dismissal(struct application *a)
{
    struct member member;
    if (!right_signer(a, &member) || !publication_may(a->store, &member, a->body.station)) {
        verdict_set_by_hub(a, REASON_NO_RIGHT);
        return;
    }
    decide_miss(a);
}

void missed_words_list_op(struct application *a, instant at)
{
    char own[KIOSK_ID_SIZE];
    bool is_dismissal = a->kind == OP_SEARCH_DISMISS;
    const char *station = "";
    if (is_dismissal) {
        station = a->body.station;
    } else if (station_of_op(a, own)) {
        station = own;
    }
    db_run(a->store->db,
           "INSERT INTO missed_words(op, station, at, is_dismissal) VALUES(?1, ?2, ?3, ?4)", "isii",
           a->n, station, at, (int64_t)is_dismissal);
}

static void apply(struct application *a)
{
    missed_words_list_op(a, a->judged_at);
}

void missed_words_follow_day(struct store *store, int64_t op, const struct verdict *verdict)
{
    if (verdict->code != VERDICT_PROVISIONAL) {
        db_run(store->db, "DELETE FROM missed_words WHERE op = ?1", "i", op);
    }
}

static void erase_at_kiosk(struct store *store, int64_t op)
{
    db_run(store->db, "DELETE FROM missed_words WHERE op = ?1", "i", op);
    db_run(store->db, "DELETE FROM envelope WHERE op = ?1", "i", op);
    erasure_plan_to_empty_log(store);
}

/* At a kiosk: erases the search words once the hub has received them. */
static void follow_verdict(struct store *store, int64_t op, const struct verdict *verdict)
{
    if (verdict->code != VERDICT_PROVISIONAL) {
        erase_at_kiosk(store, op);
    }
}

/* Returns the row of the oldest op whose search words this kiosk still holds, or 0. *due gets the
 * time at which they must be erased. */
static int64_t find_oldest(struct store *store, instant *due)
{
    struct query *query =
        db_query(store->db, "SELECT op, at FROM missed_words ORDER BY op LIMIT 1", "");
    if (!query_next(query)) {
        return 0;
    }
    int64_t op = query_int(query, 0);
    *due = query_int(query, 1) + MISSED_WORDS_DAYS * (instant)DAY_S;
    query_end(query);
    return op;
}

bool missed_words_may_be_erased(const struct op *op)
{
    return str_equal(op->kind, op_kind_word(OP_USE_DAY)) ||
           str_equal(op->kind, op_kind_word(OP_SEARCH_MISS)) ||
           str_equal(op->kind, op_kind_word(OP_SEARCH_DISMISS));
}

void missed_words_erase_unsent(struct store *store, instant now, instant *next_at)
{
    instant due = 0;
    int64_t op = is_hub(store) ? 0 : find_oldest(store, &due);
    if (op != 0 && due <= now) {
        enum status status = store_begin(store);
        if (status == OK) {
            for (; op != 0 && due <= now; op = find_oldest(store, &due)) {
                erase_at_kiosk(store, op);
            }
            spare_note_erasure(store);
            status = batch_end(store, true, db_status(store->db));
        }
        if (status != OK) {
            /* The store has already logged the failure. Try again in a minute. */
            *next_at = now + MINUTE_S;
            return;
        }
    }
    if (op != 0 && (*next_at == 0 || due < *next_at)) {
        *next_at = due;
    }
}

static const struct op_row ops[] = {
    {OP_SEARCH_MISS, BY_KIOSK, "", decide_miss, apply},
    {OP_SEARCH_DISMISS, BY_STAFF, "station by", decide_dismissal, apply},
    {0},
};
static const struct derived_row derived[] = {{"missed_words", "op, station, at, is_dismissal"},
                                             {0}};
const struct mechanism mechanism_missed_words = {
    .ops = ops, .derived = derived, .ledger = &missed_words_pages, .follow = follow_verdict};
