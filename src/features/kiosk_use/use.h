/* A kiosk adds up how it is used, and reports each day's totals to the hub as one op.
 *
 *   use_day  day number counts[[what, item, n]…]
 *
 * `number` is random and identifies the report, so the hub counts it once even if a kiosk that was
 * restored from an older copy sends it again. The envelope, if there is one, has the day's
 * unanswered searches (features/missed_words/missed_words.h). */
#ifndef FEATURES_KIOSK_USE_USE_H
#define FEATURES_KIOSK_USE_USE_H

#include "features/missed_words/missed_words.h"

/* What kiosks count. The first four are totals, whose item is "". The others count each item at
 * most once in a visit. */
#define USE_WHAT_LIST(X)                                                                           \
    X(VISITS, "visits")                                                                            \
    X(SECONDS, "seconds") /* in service; every report has this row */                              \
    X(PRINTS, "prints")                                                                            \
    X(MISSED, "missed") /* searches without an answer */                                           \
    X(TILE, "tile")     /* The item is the tile's id, such as "menu.book". */                      \
    X(ERRAND, "errand") /* … the page's id */                                                      \
    X(BEGUN, "begun")   /* … USE_REQUEST or USE_BOOKING, followed by the programme's id */         \
    X(SENT, "sent")
#define X(name, word) USE_##name,
enum use_what { USE_WHAT_LIST(X) USE_WHAT_COUNT, USE_TOTALS = USE_TILE };
#undef X
#define USE_REQUEST "request."
#define USE_BOOKING "booking."

enum {
    /* the count for an entry of the errand guide is shown only if it was opened at least this often
     * in a month */
    USE_ERRAND_LEAST = 5,
    USE_ITEMS_MAX = 32,
    USE_SEARCHES_MAX = 8,
};

struct use_visit {
    int prints;
    struct use_item {
        enum use_what what;
        char id[CONTENT_ID_SIZE];
    } items[USE_ITEMS_MAX];
    size_t items_n;
    char searches[USE_SEARCHES_MAX][MISSED_WORDS_SIZE]; /* cleaned by missed_words_clean */
    size_t searches_n;
};

/* What a kiosk adds to its totals in one write. A day is 0 while the kiosk's clock is lost. */
struct use_entry {
    day_number day, today;
    int64_t seconds;
    bool has_visit;
    struct use_visit visit;
};

const char *use_name_what(enum use_what what);
/* Returns USE_WHAT_COUNT for an unknown word. */
enum use_what use_parse_what(const char *word);

/* Returns whether this request kind (or, without `is_request`, this event or room) is confidential
 * or shares a confidential kind's title. Its use is then never counted. */
bool use_is_discreet(const struct catalogue *catalogue, bool is_request, const char *programme);

/* At a kiosk: adds the entry to its day's usage counts, and turns the counts of each day other than
 * today into an op for the hub. *has_ops tells whether it made any. Call it outside a
 * transaction. */
enum status use_record(struct store *store, const struct use_entry *entry,
                       bool *has_ops) MUST_CHECK;

#endif
