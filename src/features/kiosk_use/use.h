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

/* The first four are totals, whose item is "". The others count each item once in a visit. */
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
    USE_ERRAND_LEAST = 5, /* opens in a month, below which nobody is shown an errand's number */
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

/* Whether this request, or else this event or room, is confidential or a twin, and so never counts.
 */
bool use_is_discreet(const struct catalogue *catalogue, bool is_request, const char *programme);

/* Kiosk: adds the entry to its day, and turns each day other than today into an op. *has_ops tells
 * whether it made one. Call it outside a batch. */
enum status use_record(struct store *store, const struct use_entry *entry,
                       bool *has_ops) MUST_CHECK;

#endif
