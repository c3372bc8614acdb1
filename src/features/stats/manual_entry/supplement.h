/* 补录: amounts of a figure that passed no terminal, entered by staff or imported from an office's
 * table. Only the hub keeps them, and features/stats/indicators/count.h adds them. A source that
 * staff type is encrypted (core/store/envelopes/typed.h), and only those who may change the entry
 * read it.
 *
 *   supplement       {"station", "figure", "grid", "first", "last": "YYYY-MM-DD", "n", "words",
 *                     "by"}. By hand it is of one day, and of a flow. With "batch", which names an
 *                    import, it is of whole months that are over. With "op" it takes the place of
 *                    the one that this op made
 *   supplement_drop  {"station", "by"} and "op"; or "batch": all of that import, its events too.
 *                    With "restores": 1, what that import replaced or removed comes back
 *
 * Officers have those of their grids, heads all. Reads are on the store's thread. */
#ifndef FEATURES_STATS_MANUAL_ENTRY_SUPPLEMENT_H
#define FEATURES_STATS_MANUAL_ENTRY_SUPPLEMENT_H

#include "features/stats/indicators/count.h"

enum {
    SUPPLEMENT_N_MAX = 99999999,
    SUPPLEMENT_WORDS_MOST = 60,       /* characters */
    SUPPLEMENT_SOURCE_DAYS = 2 * 365, /* A typed source is kept so long. */
    SUPPLEMENT_FIRST_YEAR = 2000,
};

/* Texts lie in the arena, and are never NULL. */
struct supplement {
    const char *id, *figure, *grid;
    day_number first, last;
    int64_t n;         /* in the figure's unit */
    const char *words; /* as typed_read takes it */
    const char *batch; /* "": entered by hand */
    const char *by;    /* "": the hub's operator */
    instant at;
};

struct member;
struct query;
#define SUPPLEMENT_COLUMNS                                                                         \
    "SELECT id, figure, grid, first_day, last_day, n, words, batch, by, at FROM supplement"
struct supplement supplement_read(struct query *query, struct arena *arena);
bool supplement_find(struct store *store, const char *station, const char *id, struct arena *arena,
                     struct supplement *out);
/* Of the figure, in any grid, that share a day with these months; the earliest first. */
size_t supplement_list(struct store *store, const char *station, const char *figure,
                       struct months months, struct arena *arena, struct supplement **out);

/* The body of the op that makes it; its id, by and at are not read. */
struct json_t *supplement_body(const char *station, const struct supplement *one);
/* Whether staff may enter amounts of it: a flow that is no share. */
bool supplement_is_by_hand(const struct figure *figure);
/* Whether the member may take back all of that import. */
bool supplement_may_batch(struct store *store, const struct member *member, const char *station,
                          const char *batch);
/* NULL: it is none of this station's. */
const struct grid *supplement_grid(const struct catalogue *catalogue, const char *station,
                                   const char *id);

/* 12 件; the figure may be NULL, where content has lost it. */
const char *supplement_amount_words(const struct figure *figure, int64_t n, enum lang lang,
                                    struct arena *arena);
/* A day, a month, a quarter, a year, or from one month to another. */
const char *supplement_days_words(day_number first, day_number last, enum lang lang,
                                  struct arena *arena);

#endif
