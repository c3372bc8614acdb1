/* Items that were returned at another station than their own, until they are back. An item with a
 * code belongs to the station that first lent it. Items without one are away while they lie at a
 * station that does not lend their group. */
#ifndef FEATURES_LENDING_AWAY_H
#define FEATURES_LENDING_AWAY_H

#include "features/lending/thing.h"

struct away_item {
    const char *group, *code; /* The code is "" for items that are only counted. */
    const char *home, *lies_at;
    int64_t n;
    struct away_item *next;
    instant reported_at; /* Only away_list_reports sets this and is_lost. */
    bool is_lost;
};

/* Hub: lists the station's items that lie elsewhere, and other stations' items that lie there. The
 * station "" gets all. */
const struct away_item *away_list(struct store *store, const char *station, struct arena *arena);
/* Hub: lists the items that were reported broken or lost since then at a station that does not lend
 * them. Their own station gets both kinds, and the other one only the broken items, which lie
 * there. */
const struct away_item *away_list_reports(struct store *store, const char *station, instant since,
                                          struct arena *arena);
/* Hub: finds an item's station and its place. Each is "" if it is unknown or the item is out. */
struct away_item away_find(struct store *store, const char *code, struct arena *arena);

/* Hub: sets the effect on the stock of an op about a coded item, from the acts before it. An item
 * that was carried from one station to another leaves the first one's stock. */
void away_settle_stock(struct application *a, int64_t op, int32_t delta);
/* Hub: a count or a move to this station can arrive after later ops about items that it included.
 * This sets the effects of those ops again. */
void away_settle_later(struct application *a, const char *station, const char *group);

#endif
