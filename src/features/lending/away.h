/* Loan items that were returned at a station other than their own, until they are back. An item
 * with a label code belongs to the station that first lent it. Items without one count as away
 * while they lie at a station that does not lend that kind of item. */
#ifndef FEATURES_LENDING_AWAY_H
#define FEATURES_LENDING_AWAY_H

#include "features/lending/thing.h"

struct away_item {
    /* The code is "" for items that have no label and are only counted. */
    const char *group, *code;
    const char *home, *lies_at;
    int64_t n;
    struct away_item *next;
    /* When the item was reported broken or lost. Only away_list_reports sets this and is_lost. */
    instant reported_at;
    bool is_lost;
};

/* Hub: lists the station's items that lie elsewhere, and other stations' items that lie there. The
 * station "" gets all. */
const struct away_item *away_list(struct store *store, const char *station, struct arena *arena);
/* At the hub: lists the items that were reported broken or lost after `since` at a station that
 * does not lend them. The owning station's list has both kinds. The other station's list has only
 * the broken items, which are still there. */
const struct away_item *away_list_reports(struct store *store, const char *station, instant since,
                                          struct arena *arena);
/* At the hub: finds the station that owns an item and the one where it is now. Each is "" if it is
 * unknown or the item is on loan. */
struct away_item away_find(struct store *store, const char *code, struct arena *arena);

/* At the hub: works out how an op about an item with a label code changes the stock, from the
 * item's earlier history. An item that was carried from one station to another leaves the first
 * one's stock. */
void away_settle_stock(struct application *a, int64_t op, int32_t delta);
/* At the hub: recomputes how later ops changed the stock, when a stock count or a transfer to this
 * station arrives after ops about items that it included. */
void away_settle_later(struct application *a, const char *station, const char *group);

#endif
