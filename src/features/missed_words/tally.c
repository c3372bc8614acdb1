#include "features/missed_words/tally.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/str.h"
#include "base/wipe.h"
#include "core/content/diff/copy.h"
#include "core/store/internal.h"

/* So many of the newest envelopes are opened for one page, which takes about a second. */
enum { OPENED_MAX = 10000 };

struct use {
    const char *words;
    int64_t op;
    instant at;
    bool is_dismissal;
};

/* The words are cleaned again, so that the page does not depend on what a kiosk has done. */
static struct use *read_uses(struct ledger_call *call, size_t *n)
{
    struct buf uses = {0};
    struct query *query = db_query(
        call->store->db,
        "SELECT op, at, is_dismissal FROM missed_words"
        " WHERE station = ?1 AND at > ?2 ORDER BY at DESC LIMIT ?3",
        "sii", call->station, call->now - MISSED_WORDS_DAYS * (instant)DAY_S, (int64_t)OPENED_MAX);
    while (query_next(query)) {
        char words[MISSED_WORDS_SIZE];
        json_t *opened = ledger_open(call, query_int(query, 0));
        if (missed_words_clean(json_word(opened, "words"), words)) {
            struct use use = {arena_strdup(call->arena, words), query_int(query, 0),
                              query_int(query, 1), query_int(query, 2) != 0};
            buf_append(&uses, &use, sizeof use);
        }
        wipe_memory(words, sizeof words);
        json_decref(opened);
    }
    *n = uses.len / sizeof(struct use);
    struct use *list = arena_array(call->arena, *n + 1, sizeof *list);
    if (*n > 0) {
        memcpy(list, uses.data, uses.len);
    }
    buf_fini(&uses);
    return list;
}

static int by_words(const void *a, const void *b)
{
    const struct use *left = a, *right = b;
    int order = strcmp(left->words, right->words);
    return order != 0 ? order : left->op < right->op ? -1 : 1;
}

static int by_visits(const void *a, const void *b)
{
    const struct tally *left = a, *right = b;
    return left->visits != right->visits ? right->visits - left->visits
                                         : strcmp(left->words, right->words);
}

struct tally *tally_count(struct ledger_call *call, size_t *n)
{
    size_t uses_n;
    struct use *uses = read_uses(call, &uses_n);
    struct tally *list = arena_array(call->arena, uses_n / MISSED_WORDS_VISITS + 1, sizeof *list);
    qsort(uses, uses_n, sizeof *uses, by_words);
    *n = 0;
    for (size_t i = 0; i < uses_n;) {
        struct tally tally = {.words = uses[i].words, .op = uses[i].op};
        bool is_dismissed = false;
        for (; i < uses_n && str_equal(uses[i].words, tally.words); i++) {
            is_dismissed |= uses[i].is_dismissal;
            tally.visits++;
            tally.last_at = uses[i].at > tally.last_at ? uses[i].at : tally.last_at;
        }
        if (!is_dismissed && tally.visits >= MISSED_WORDS_VISITS) {
            list[(*n)++] = tally;
        }
    }
    qsort(list, *n, sizeof *list, by_visits);
    return list;
}
