/* Things that are lent: what this node knows of stock and loans.
 *
 * Every act about a thing is kept with its station and time (table thing_act). What follows from
 * them does not hang on the order in which they arrive: a thing with a code is out after a loan and
 * in after a return, whichever of the two a hub hears of first, and what staff counted goes before
 * all that happened earlier. Of things without a code a return closes the oldest loan that is open.
 *
 * A return adds to the stock only if it ends a loan, or brings back something that was broken or
 * lost. The hub writes into the verdict's `limit` how many of the returned items it knew no loan
 * of; if such a loan arrives later, the return counts then. Returns that earlier releases recorded
 * have no `limit`, and keep the effect that they had.
 *
 * A loan, return or count with "settles": 1 has the following effects; ops of earlier releases lack
 * that field and keep theirs. A count mends no coded item, and closes the overdue loans without a
 * code as lost; the verdict's `limit` says how many. A return prefers a loan that is still
 * expected, and then one of its own station. A coded item leaves the stock of the station where it
 * lay.
 *
 * The hub tells every terminal the stock of all stations; a terminal adds what it has done itself
 * and not been answered yet. Under zero means that somebody has to count. */
#ifndef FEATURES_LENDING_THING_H
#define FEATURES_LENDING_THING_H

#include <stdbool.h>
#include <stddef.h>

#include "core/domain/verdict.h"
#include "features/lending/content.h"
#include "features/lending/rules.h"

struct application;
struct arena;
struct lendable;
struct store;

enum { GROUP_SIZE = 16, THING_SIZE = 25, STOCK_TEXT_SIZE = 128 };

/* SQL: the op o has that field. */
#define OP_SETTLES "(o.body ->> 'settles') IS NOT NULL"

struct stock_row {
    char station[KIOSK_ID_SIZE];
    char group[GROUP_SIZE];
    int32_t left;
    int32_t out;                         /* lent there and not back, anywhere */
    int32_t broken;                      /* without a code, only those since the last count */
    char broken_things[STOCK_TEXT_SIZE]; /* the latest that still lie there: " CODE " each */
    /* What it and its station are called; a terminal has no content of other stations. */
    char zh[STOCK_TEXT_SIZE], en[STOCK_TEXT_SIZE];
    char place_zh[STOCK_TEXT_SIZE], place_en[STOCK_TEXT_SIZE];
};
/* How many are at a station now. `belongs`: as content says, until anybody has told otherwise. */
int32_t stock_left(struct store *store, const char *station, const char *group, int32_t belongs);
/* The same with what is out and broken; a group that nobody has heard of is all zero. */
void stock_read(struct store *store, const char *station, const char *group, int32_t belongs,
                struct stock_row *out);
/* The other stations that have at least so many, the most first, in the arena. */
size_t stock_elsewhere(struct store *store, const char *station, const char *group, int32_t least,
                       struct arena *arena, const struct stock_row **out);
/* Whether another station has a kiosk or a stock, so that it can take items back. */
bool stock_has_other_station(struct store *store, const char *station);
/* Lists one row for each group without codes that only other stations lend. */
size_t stock_list_returnable(struct store *store, const struct catalogue *catalogue,
                             const char *station, struct arena *arena,
                             const struct stock_row **out);
/* What things are whose code begins like this, from any station's stock; the longest group counts.
 */
bool stock_find(struct store *store, const char *code, struct stock_row *out);

/* ---- between the files of this mechanism ---- */

/* One thing, or several without a code, as an op tells. */
struct thing_said {
    enum thing_act act;
    char station[KIOSK_ID_SIZE], to[KIOSK_ID_SIZE]; /* to: only of what is moved */
    char group[GROUP_SIZE], thing[THING_SIZE];
    int32_t n;
};

/* Whether the staff member who signed the op may handle the items of this station. */
bool thing_may_handle(struct application *a, const char *station);

/* Sets when the loan of a coded item ended, from all that is known of the item (hub). */
void loan_settle(struct application *a, int64_t op);

/* stock.c: the stock changes by so many from then on, unless staff have counted since (hub). */
void stock_change(struct application *a, const char *station, const char *group, int32_t delta);
/* The act has another effect on the stock than before, since something came that happened earlier
 * (hub). This also takes back its departure. */
void stock_change_again(struct application *a, int64_t op, int32_t delta);
/* Takes the op's item out of the stock of the station from which it was carried (hub). */
void stock_add_departure(struct application *a, int64_t op, const char *station);
/* Notes the act itself; spare: so many came back of which no loan is known. */
void stock_add_act(struct application *a, const struct thing_said *said, const char *station,
                   int32_t delta, int32_t spare);
void stock_count(struct application *a, const struct thing_said *said);
void stock_mark(struct store *store, const char *station, const char *group);

#endif
