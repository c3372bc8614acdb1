/* Hand-outs from stock (features/lending/rules_supply.h).
 *
 * With a line the hub decides, so the last pair of gloves goes to one of two who ask at once.
 * Without one the terminal gives by what it knows, and that is final: where it turns out to be one
 * too many, of the stock or for that person, staff are told (features/lending/shelf.h). A quota
 * counts by group, over all stations. A kiosk knows its own hand-outs to the cards that share a
 * quota, and those to a phone number until the hub has them.
 *
 * At the staff's PC the hub makes the op, with the further members `station` and `helper`. */
#ifndef FEATURES_LENDING_HAND_OUT_H
#define FEATURES_LENDING_HAND_OUT_H

#include <stdbool.h>

#include "core/domain/verdict.h"

/* So long somebody waits for the hub's word. What arrives later is refused: they have left, and
 * would lose their share without having had it. */
enum { HAND_OUT_WAITS_S = 30 };

/* Kinds of staff items; ref is STATION/GROUP, detail the op's row. */
#define HAND_OUT_OVER_STOCK "over_stock"
#define HAND_OUT_OVER_QUOTA "over_quota"

/* Whether they may take it. Without a clock only the time is left to the hub. */
bool hand_out_is_given(const struct verdict *verdict);

struct op_id;
struct store;
struct supply;
/* Hub: returns the row of the last hand-out that used the share for which the op `refused` asked by
 * a phone number. It may be a card's, or another station's. Returns 0 if there is none any more. */
int64_t hand_out_find_last(struct store *store, const struct supply *supply,
                           const struct op_id *refused);

struct application;
/* Removes the hand-out that the op in this row made, so that it counts for no quota and no figure.
 * Its items return to the stock, unless staff have counted since. */
void hand_out_take_back(struct application *a, int64_t op);

#endif
