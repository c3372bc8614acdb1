/* Shows that ops leave other records alone, also in a test that has only one record of each kind.
 *
 * While the hub's log is replayed, every record gets an older and a newer look-alike at other
 * stations. If the op names its record, there are two more at the same station, which differ only
 * in their ids. They are made just before the op's effect, and must be unchanged after it. An
 * effect that reads one of them makes the rebuilt tables differ from the live ones.
 *
 * The test itself never sees them, so system/rights/test_op_bystanders.c checks rules, timers and
 * a kiosk's merges. A hub on PostgreSQL has none. */
#ifndef SUPPORT_BYSTANDERS_H
#define SUPPORT_BYSTANDERS_H

#include "core/crypto/keys.h"
#include "core/store/store.h"

/* Runs store_rebuild with bystanders, which are look-alike copies of rows that no op should touch.
 * Fails the test if one is changed. */
enum status bystanders_rebuild(struct store *hub, bool *same, char *difference, size_t size);
/* Fails the test if adding look-alike rows at other stations changes any staff page of the station
 * "demo". */
void bystanders_check_pages(struct store *hub, const struct hub_keys *keys);

/* The following functions let a test add and remove the look-alike rows itself, within one
 * transaction on SQLite. */
struct bystanders *bystanders_open(struct store *hub);
void bystanders_close(struct bystanders *all);
/* Returns whether ops of this kind can be checked among look-alike rows. That is not so for an op
 * that rightly changes the records of all stations. */
bool bystanders_suit(enum op_kind kind);
/* Adds the look-alike rows at other stations. With `has_near`, also adds some at each record's own
 * station. */
void bystanders_add(struct bystanders *all, bool has_near);
/* Removes the look-alike rows. If one has changed, fails the test and names `cause`. */
void bystanders_remove(struct bystanders *all, const char *cause);

#endif
