/* Counts the people to notify. Every staff page shows that count, so each database connection
 * caches the changed tickets of the stations that it has counted. */
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/scope.h"
#include "core/store/internal.h"
#include "core/store/records/heard.h"
#include "features/booking/guest.h"
#include "service/staff_api/guests.h"
#include "service/staff_api/news.h"
#include "service/staff_api/untold.h"

/* A list shorter than this is read anew after each commit, which costs less than checking whether
 * it has changed. */
constexpr int LONG_LIST = 40;

struct untold_memo {
    uint64_t key;    /* a hash of the station and the minute; 0: the rows must not be used again */
    int64_t version; /* the database's data version when the rows were read */
    /* Only for a long list: the last op and the result of heard_hash_listed when the rows were
     * read. */
    int64_t last_op;
    uint64_t terms;
    size_t n;
    struct concerned_row rows[];
};

/* Returns whether the remembered rows are still valid. Most commits only add a ticket or log an
 * access, and leave a long list unchanged. */
static bool is_current(const struct desk *desk, struct untold_memo *memo, int64_t version)
{
    struct store *store = desk->store;
    int64_t errors = db_errors(store->db);
    if (memo->version == version) {
        return true;
    }
    if (memo->n < LONG_LIST || news_may_change_tickets(store, memo->last_op) ||
        heard_hash_listed(store, desk->now) != memo->terms) {
        return false;
    }
    memo->version = version;
    memo->last_op = news_last(store);
    return db_errors(store->db) == errors;
}

static struct untold_memo *read_memo(const struct desk *desk, uint64_t key, int64_t version)
{
    struct store *store = desk->store;
    struct concerned_row *rows = nullptr;
    int64_t errors = db_errors(store->db);
    size_t n = guest_changed(store, desk->member.station, desk->now, &rows);
    guest_prepare_rights(store, rows, n);
    struct untold_memo *memo = xalloc(sizeof *memo + n * sizeof *rows);
    memcpy(memo->rows, rows, n * sizeof *rows);
    free(rows);
    memo->n = n;
    memo->version = version;
    if (n >= LONG_LIST) {
        memo->last_op = news_last(store);
        memo->terms = heard_hash_listed(store, desk->now);
    }
    memo->key = db_errors(store->db) == errors && !arena_budget_is_spent() ? key : 0;
    return memo;
}

static const struct untold_memo *recall_rows(const struct desk *desk)
{
    struct store *store = desk->store;
    uint64_t station = hash_part(HASH_BEGIN, desk->member.station);
    struct untold_memo **slot = &store->untold[station % UNTOLD_MEMOS];
    /* Nothing is kept during a batch of uncommitted writes. A rollback would undo the writes
     * without changing the data's version, so the stale rows would still look valid. */
    uint64_t key = store->is_in_batch ? 0 : hash_word(station, (uint64_t)(desk->now / MINUTE_S));
    int64_t version = key != 0 ? store_data_version(store) : 0;
    if (key == 0 || *slot == nullptr || (*slot)->key != key || !is_current(desk, *slot, version)) {
        free(*slot);
        *slot = read_memo(desk, key, version);
    }
    return *slot;
}

struct untold_count untold_count_people(const struct desk *desk)
{
    struct untold_count count = {.to_ring = 0};
    const struct untold_memo *memo = recall_rows(desk);
    SCOPED_FREE struct concerned_row *rows = xalloc((memo->n + 1) * sizeof *rows);
    memcpy(rows, memo->rows, memo->n * sizeof *rows);
    size_t n = guest_keep_untold(desk->store, &desk->member, rows, memo->n);
    for (size_t i = 0; i < n; i++) {
        if (i == 0 || rows[i].person != rows[i - 1].person) {
            count.folded += rows[i].is_folded;
            count.to_ring += !rows[i].is_folded;
        }
    }
    return count;
}

size_t guests_count_concerned(const struct desk *desk)
{
    return untold_count_people(desk).to_ring;
}
