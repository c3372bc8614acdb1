#include "features/residents/alike.h"

#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/i18n/msg/register.h"
#include "core/parse/person_name.h"
#include "features/residents/lookup.h"
#include "lib/db/db.h"

/* A register entry is compared with at most this many earlier ones, so that a dormitory at one
 * address, or an import with one phone number for everybody, costs no more than other entries. */
constexpr int COMPARED_MOST = 32;
constexpr int DAYS_IN_BIRTH = 100;

static bool has_day(const struct listing_row *row)
{
    return row->born % DAYS_IN_BIRTH != 0;
}

static bool shares_door(const struct listing_row *a, const struct listing_row *b)
{
    return a->door != 0 && a->door == b->door && a->building->number == b->building->number &&
           (a->building == b->building || str_equal(a->building->estate, b->building->estate));
}

enum likeness_kind alike_compare(const struct listing_row *a, const struct listing_row *b)
{
    if (((a->flags | b->flags) & LISTING_HAS_ENDED) != 0 || a->name[0] == '\0') {
        return ALIKE_NOT;
    }
    bool shares_birth = a->born == b->born && has_day(a);
    bool shares_name = person_name_equal(a->name, b->name);
    if (!shares_name && !shares_birth) {
        return ALIKE_NOT;
    }
    bool shares_phone = a->phone[0] != '\0' && str_equal(a->phone, b->phone);
    if (!shares_name) {
        return shares_phone && shares_door(a, b) ? ALIKE_BUT_FOR_NAME : ALIKE_NOT;
    }
    if (shares_birth) {
        return ALIKE_NAME_AND_BIRTH;
    }
    if (shares_phone) {
        return ALIKE_NAME_AND_PHONE;
    }
    return shares_door(a, b) ? ALIKE_NAME_AND_DOOR : ALIKE_NOT;
}

const char *alike_say(enum likeness_kind kind, enum lang lang)
{
    static const enum msg words[] = {[ALIKE_NAME_AND_BIRTH] = MSG_REGISTER_ALIKE_BIRTH,
                                     [ALIKE_NAME_AND_PHONE] = MSG_REGISTER_ALIKE_PHONE,
                                     [ALIKE_NAME_AND_DOOR] = MSG_REGISTER_ALIKE_DOOR,
                                     [ALIKE_BUT_FOR_NAME] = MSG_REGISTER_ALIKE_BUT_NAME};
    return kind != ALIKE_NOT ? text_get(lang, words[kind]) : nullptr;
}

const struct listing_row *alike_find(struct listing listing, const struct listing_row *row)
{
    const struct listing_row *best = nullptr;
    enum likeness_kind surest = ALIKE_NOT;
    for (size_t i = 0; i < listing.n; i++) {
        enum likeness_kind kind = alike_compare(row, &listing.rows[i]);
        if (kind != ALIKE_NOT && (best == nullptr || kind < surest)) {
            best = &listing.rows[i];
            surest = kind;
        }
    }
    return best;
}

/* ---- all pairs ---- */

struct pairing {
    const struct listing_row *rows;
    struct lookup apart;
    uint32_t *older;
};

static uint64_t pair_key(int64_t one, int64_t other)
{
    return one < other ? (uint64_t)one << 32 | (uint64_t)other
                       : (uint64_t)other << 32 | (uint64_t)one;
}

static struct lookup read_apart(struct ledger_call *call)
{
    struct lookup apart = lookup_make(call->arena, 0);
    struct query *query = db_query(store_db(call->store),
                                   "SELECT p.number, o.number FROM resident_apart a"
                                   " CROSS JOIN resident p ON p.id = a.person"
                                   " CROSS JOIN resident o ON o.id = a.other WHERE p.station = ?1",
                                   "s", call->station);
    while (query_next(query)) {
        lookup_add(&apart, pair_key(query_int(query, 0), query_int(query, 1)), nullptr);
    }
    return apart;
}

static void try_pair(struct pairing *pairing, uint32_t i, uint32_t k)
{
    const struct listing_row *a = &pairing->rows[i], *b = &pairing->rows[k];
    uint32_t *older = &pairing->older[a->number > b->number ? i : k];
    if (alike_compare(a, b) != ALIKE_NOT && *older == 0 &&
        lookup_next(&pairing->apart, pair_key(a->number, b->number), nullptr) == nullptr) {
        *older = 1 + (a->number > b->number ? k : i);
    }
}

/* Compares the rows that share a key other than 0. Few rows do, so a bitmap that fits the
 * processor's cache rules out nearly all others before the slower look-up in a large table. */
static void pair_by_keys(struct pairing *pairing, uint32_t *keys, uint32_t n, struct arena *arena)
{
    constexpr int BITS = 1 << 20;
    constexpr int WORD = 64;
    uint64_t *once = arena_array(arena, 2 * BITS / WORD, sizeof *once), *twice = once + BITS / WORD;
    struct lookup rows = lookup_make(arena, n / 8);
    for (uint32_t i = 0; i < n; i++) {
        uint32_t word = keys[i] % BITS / WORD;
        uint64_t bit = UINT64_C(1) << keys[i] % WORD;
        twice[word] |= once[word] & bit;
        once[word] |= bit;
    }
    for (uint32_t i = 0; i < n; i++) {
        if (keys[i] == 0 || (twice[keys[i] % BITS / WORD] >> keys[i] % WORD & 1U) == 0) {
            continue;
        }
        const struct lookup_link *link = nullptr;
        for (int left = COMPARED_MOST;
             left > 0 && (link = lookup_next(&rows, keys[i], link)) != nullptr; left--) {
            try_pair(pairing, i, (uint32_t)((uint32_t *)link->item - keys));
        }
        lookup_add(&rows, keys[i], &keys[i]);
    }
}

static uint32_t make_key(uint64_t name, uint64_t more)
{
    return (uint32_t)(hash_word(name, more) >> 32) | 1U << 31;
}

const uint32_t *alike_find_all(struct ledger_call *call, struct listing listing)
{
    uint32_t n = (uint32_t)listing.n;
    struct pairing pairing = {listing.rows, read_apart(call),
                              arena_array(call->arena, n, sizeof *pairing.older)};
    uint32_t *births = arena_array(call->arena, n, sizeof *births),
             *phones = arena_array(call->arena, n, sizeof *phones);
    for (uint32_t i = 0; i < n; i++) {
        const struct listing_row *row = &listing.rows[i];
        uint64_t name = person_name_hash(row->name);
        births[i] = has_day(row) ? make_key(name, (uint64_t)row->born) : 0;
        phones[i] = row->phone[0] != '\0' ? make_key(name, hash_text(0, row->phone)) : 0;
        for (uint32_t back = 1; back <= i && back <= COMPARED_MOST && shares_door(row, row - back);
             back++) {
            try_pair(&pairing, i, i - back);
        }
    }
    pair_by_keys(&pairing, births, n, call->arena);
    pair_by_keys(&pairing, phones, n, call->arena);
    return pairing.older;
}
