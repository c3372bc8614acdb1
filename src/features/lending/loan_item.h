/* Where an item with a code is, and how many items without one are on loan.
 *
 * A kiosk has only its own loans, so the hub lists the items that are on loan or broken in each
 * stock row, which every kiosk receives: "items": {CODE: due time, or 0 if it is broken}.
 * "unlabelled" counts the loans without a code, if there are any. */
#ifndef FEATURES_LENDING_LOAN_ITEM_H
#define FEATURES_LENDING_LOAN_ITEM_H

#include "base/buf.h"
#include "features/lending/thing.h"

/* SQL condition: nobody has scanned the item since the event in the row `thing_act t`. That always
 * holds for an unlabelled item. */
#define IS_LAST_ACT                                                                                \
    "NOT EXISTS (SELECT 1 FROM thing_act l"                                                        \
    " WHERE l.thing = t.thing AND l.thing <> '' AND (l.at, l.op) > (t.at, t.op))"
/* SQL condition: the row `thing_act t` reports an item as lost, or an unlabelled one as broken, and
 * the next stock count will supersede it. A lost item may turn up before that. */
#define AWAITS_COUNT "(t.act = 'lost' OR (t.act = 'broken' AND t.thing = '')) AND " IS_LAST_ACT
/* SQL condition: the row `thing_act t` reported a labelled item as broken, and nobody has scanned
 * the item since. A stock count made by an earlier release also ends that state
 * (features/lending/thing.h). */
#define IS_STILL_BROKEN                                                                            \
    "t.act = 'broken' AND t.thing <> '' AND " IS_LAST_ACT                                          \
    " AND NOT EXISTS (SELECT 1 FROM thing_act c JOIN op o ON o.n = c.op"                           \
    " WHERE c.station = t.station AND c.grp = t.grp AND c.at >= t.at AND c.act = 'counted'"        \
    " AND (o.body ->> 'settles') IS NULL)"

/* SQL for the state of the row `loan l`, as a key in the translation group resident_loan. A lost
 * item that has turned up still has is_lost set, so `returned_at` is tested first. */
#define LOAN_SHOWN_WORD                                                                            \
    "CASE WHEN l.returned_at IS NOT NULL THEN 'back' WHEN l.is_lost <> 0 THEN 'lost' ELSE 'out' END"

struct loan_item {
    bool is_out; /* lent at any station and not returned, even if it was reported lost */
    bool is_broken;
    instant due_at; /* set only while the item is on loan */
};

/* Returns whether a labelled item is on loan or broken. A kiosk goes by its last data from the hub
 * and by its own ops that the hub has not seen yet. */
struct loan_item loan_item_read(struct store *store, const char *group, const char *code);
/* Returns whether any item of this kind was lent without a label code, and is still out. */
bool loan_item_has_unlabelled(struct store *store, const char *group);
/* At a kiosk: returns by how much its own op is assumed to change the stock until the hub's verdict
 * arrives. */
int32_t loan_item_expected_delta(struct store *store, const struct thing_said *said);
/* At the hub: appends the JSON field "items", with the state of the labelled items, to a replicated
 * stock row. */
void loan_item_put_all(struct store *store, const char *station, const char *group,
                       struct buf *out);

#endif
