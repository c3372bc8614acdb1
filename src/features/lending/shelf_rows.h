/* What staff are told of things, as plain data: gathered in features/lending/shelf.h, worded in
 * features/lending/shelf_text.h. Header only. */
#ifndef FEATURES_LENDING_SHELF_ROWS_H
#define FEATURES_LENDING_SHELF_ROWS_H

#include "core/domain/code.h"
#include "core/domain/verdict.h"

/* The most pressing first. What went wrong, and umbrellas that never came back, are told until
 * staff have counted that group; the former for SHELF_DAYS at most. A count does not end the row
 * of a broken item with a code. */
#define SHELF_KIND_LIST(X)                                                                         \
    X(OVER_STOCK, "over_stock") /* handed out without a line, and there was none; thing: number */ \
    X(OVER_QUOTA, "over_quota") /* … to who had had theirs */                                    \
    X(LENT_TWICE, "lent_twice") /* while it counted as out; the earlier loan was closed */         \
    X(BROKEN, "broken")                                                                            \
    X(LOST, "lost")                                                                                \
    X(COUNT, "count") /* the stock is under zero */                                                \
    X(SHORT, "short") /* n are left, and as many went in the last SHELF_DAYS */                    \
    X(LATE, "late")   /* at: when it was due */                                                    \
    X(SOON, "soon")   /* due within SHELF_DAYS */                                                  \
    X(OUT, "out")                                                                                  \
    X(AWAY, "away")       /* It lies at the other station (features/lending/away.h). */            \
    X(FOREIGN, "foreign") /* It lies here, and belongs to the other station. */

#define X(name, word) SHELF_##name,
enum shelf_kind { SHELF_KIND_LIST(X) SHELF_KINDS };
#undef X
static inline const char *shelf_kind_word(enum shelf_kind kind)
{
#define X(name, word) word,
    static const char *const words[] = {SHELF_KIND_LIST(X)};
#undef X
    return words[kind];
}

static inline bool shelf_kind_is_loan(enum shelf_kind kind)
{
    return kind >= SHELF_LATE && kind <= SHELF_OUT;
}

enum { SHELF_DAYS = 7, SHELF_ROWS_MAX = 100, SHELF_NAME_SIZE = 128 };

struct shelf_row {
    enum shelf_kind kind;
    char zh[SHELF_NAME_SIZE], en[SHELF_NAME_SIZE];
    char other_zh[SHELF_NAME_SIZE], other_en[SHELF_NAME_SIZE]; /* that station */
    char group[16];
    char thing[CODE_BODY_SIZE]; /* its code, or "" */
    char ticket[TICKET_SIZE];   /* of a late loan that staff can forgive, or "" */
    char overdue[TICKET_SIZE];  /* of a late loan of an item with a code, or "" */
    int64_t n;
    instant at; /* 0: none */
};
/* In things, but for short_of and wrong, which are rows. */
struct shelf_sums {
    int64_t out, late, soon, short_of, wrong;
    int64_t away; /* items of the kinds AWAY and FOREIGN */
};
struct shelf {
    struct shelf_sums sums;
    struct shelf_row rows[SHELF_ROWS_MAX];
    int rows_n;
};

#endif
