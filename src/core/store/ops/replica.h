/* A kiosk's side of agreement: its outbox, and merging what the hub says. */
#ifndef CORE_STORE_OPS_REPLICA_H
#define CORE_STORE_OPS_REPLICA_H

#include <stdbool.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/status.h"
#include "core/store/database/feed.h"
#include "core/store/store.h"

struct json_t;

/* Of a box, in one request: on a line of 5 KB/s and a round trip of 2 s a booking waits three
 * seconds for it. A larger one goes after its op (core/store/ops/parts.h). */
enum { OUTBOX_BOX_MAX = 2 * 1024 };

/* Appends ops this kiosk has made after `after_seq` of its incarnation, comma-separated, at most
 * `max` of them and max_bytes (a larger one goes alone), in the form of assets/manual/protocol.md;
 * kept ops are offered again when the hub asks from an earlier seq. *last_seq: of the last one
 * appended, or after_seq; *remaining: how many unanswered ones come after it. */
enum status outbox_read(struct store *store, int64_t after_seq, int max, size_t max_bytes,
                        struct buf *out, int64_t *last_seq, int64_t *remaining) MUST_CHECK;
/* The seq before the first op without an answer. */
int64_t outbox_acked_until(struct store *store);
/* The hub has this kiosk's ops only up to hub_seq. Later ops that a hub has left undecided count as
 * unanswered again, so that the kiosk offers them until it has heard their new verdict. */
enum status outbox_ask_again(struct store *store, int64_t hub_seq) MUST_CHECK;
/* Seq and chain of this kiosk's newest op; returns its incarnation. */
int64_t outbox_head(struct store *store, int64_t *seq, unsigned char chain[HASH_SIZE]);
/* The chain at one of its ops of this incarnation; false and zeros when there is none. */
bool outbox_chain_at(struct store *store, int64_t seq, unsigned char chain[HASH_SIZE]);
/* This kiosk was set back to an older copy of its data: a new incarnation, in which all
 * ops that are kept are numbered from 1 again, to be offered once more. */
enum status outbox_new_life(struct store *store, int64_t incarnation) MUST_CHECK;

/* Stages a page's rows (a JSON array of feed rows); with drops_staged what was staged
 * before is dropped first. Own short transaction. */
enum status replica_stage(struct store *store, const struct json_t *rows,
                          bool drops_staged) MUST_CHECK;
/* Takes the verdicts (a JSON array of {"id", "verdict"}), and when is_complete merges everything
 * staged and moves the cursor, all in one transaction. `is_snapshot`: what was replicated before
 * and did not come again is gone. */
enum status replica_merge(struct store *store, const struct json_t *verdicts, bool is_complete,
                          bool is_snapshot, const struct feed_cursor *cursor) MUST_CHECK;
void replica_cursor(struct store *store, struct feed_cursor *out);

/* A clock that stands before this day is one that lost its battery (2026-01-01). */
enum { EARLIEST_CLOCK = 1767225600 };

/* Offset of the hub's clock to this one's, measured now. */
enum status replica_set_offset(struct store *store, int64_t offset_s) MUST_CHECK;
/* The same as measured last; false: not known, or this machine's clock was set back or lost time
 * since. */
bool replica_offset(struct store *store, int64_t *offset_s) MUST_CHECK;
/* The clock was set since, by nobody knows how much: there is none until the next measurement. */
enum status replica_forget_offset(struct store *store) MUST_CHECK;
/* This machine was off since, and no battery kept its clock going: that went on from where it had
 * stopped, and stands well behind until the hub's is measured. */
bool replica_lost_time(struct store *store);

/* Places the hub asks back: gives back what this kiosk has left of them. */
enum status replica_give_back(struct store *store, instant now) MUST_CHECK;

/* What enrolment gave: becomes this kiosk's identity. */
struct replica_identity {
    const char *kiosk, *station;
    int64_t number, incarnation;
    const unsigned char *key; /* this kiosk's public key */
    const char *hub_key_hex;
};
enum status replica_enrolled(struct store *store,
                             const struct replica_identity *identity) MUST_CHECK;

/* How long a kiosk keeps records that are over, and answered ops, which it offers again to a hub
 * that goes back to a backup. */
enum { REPLICA_KEPT_S = 45 * DAY_S };
/* Drops acked ops judged before this (they outlive the hub's backups), never the newest, and none
 * that was made while this kiosk's clock was not to be trusted. */
enum status outbox_forget(struct store *store, instant before) MUST_CHECK;

#endif
