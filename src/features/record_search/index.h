/* The index of the staff's search. The hub stores each block (block.h) encrypted as a whole, and a
 * search decrypts and reads them all. So the disk holds no hash of a name or word, and shows
 * neither how often one occurs nor which records share it.
 *
 * A block that is missing or was dropped (core/store/envelopes/search_block.h) is made by the
 * search itself, as is the last one, which is not full yet. The results therefore do not wait for
 * the writer. */
#ifndef FEATURES_RECORD_SEARCH_INDEX_H
#define FEATURES_RECORD_SEARCH_INDEX_H

#include "base/buf.h"
#include "core/crypto/keys.h"
#include "core/store/store.h"

/* In the writer's batch: drops the index blocks that changed content has outdated, and if
 * `has_time`, builds a few that are missing. Returns whether more are missing. */
bool record_index_catch_up(struct store *store, const struct hub_keys *keys, bool has_time);

/* A callback that gets the lines of one block, and may change them. It returns false if it needs no
 * more blocks. */
typedef bool record_index_visit(void *ctx, char *text);
/* Visits the blocks, the newest first. Returns false if some were left out because too many are
 * missing, as in the first minute after an upgrade. The store may be read-only. */
bool record_index_read(struct store *store, const struct hub_keys *keys, instant now,
                       record_index_visit *visit, void *ctx);

#endif
