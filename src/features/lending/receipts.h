/* 签领表: the hand-outs of one supply in its latest season, by number and without names, for people
 * to sign beside. Lines are in the order in which the hub heard of them, so a sheet that is full
 * never changes. */
#ifndef FEATURES_LENDING_RECEIPTS_H
#define FEATURES_LENDING_RECEIPTS_H

#include <stdbool.h>

#include "base/buf.h"
#include "core/domain/verdict.h"

struct arena;
struct json_t;
struct ledger_asker;
struct store;
struct supply;

enum { RECEIPTS_A_SHEET = 20 };

struct receipts {
    char supply[CONTENT_ID_SIZE]; /* "": none was told */
    int64_t sheet, sheets;        /* from 1 */
    bool is_partial; /* told by a terminal, which knows only what it gave without a line */
    struct receipt {
        instant at;
        int64_t number, n; /* n is 0 if it was undone */
        bool is_for_other;
        bool is_twice; /* promised without a line to who had had theirs */
    } lines[RECEIPTS_A_SHEET];
    int lines_n;
};

/* Appends the answer to “receipts”. which: SUPPLY/SHEET; the last sheet where there is none such.
 */
void receipts_put(const struct ledger_asker *asker, const char *which, struct buf *out);
void receipts_take(const struct json_t *answer, struct receipts *out);

/* The sheets of a retired supply can still be printed. NULL: no version of it is known. */
const struct supply *receipts_find_supply(struct store *store, const char *id, struct arena *arena);
/* Lists the station's supplies that are signed for, and then the retired ones that were handed out
 * within the last year. */
size_t receipts_list_supplies(struct store *store, const char *station, instant now,
                              struct arena *arena, const struct supply **out);

#endif
