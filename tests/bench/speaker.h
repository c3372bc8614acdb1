/* What a kiosk says and keeps on the link, without a store behind it. */
#ifndef BENCH_SPEAKER_H
#define BENCH_SPEAKER_H

#include "core/crypto/session.h"
#include "core/store/database/feed.h"
#include "service/sync/wire.h"

#include "world.h"

#define SPEAKER_NO_OPS "\"ops\":[],\"remaining\":0"

enum stage { STAGE_HELLO, STAGE_CATCH_UP, STAGE_READY };

struct speaker {
    const struct world_kiosk *kiosk;
    enum stage stage;
    struct exchange mine;
    struct session_keys keys;
    char session[2 * SESSION_ID_SIZE + 1];
    uint64_t counter;
    struct feed_cursor cursor;
    struct buf body;
};

/* Each appends a whole request. ops: one of the plan's requests, or SPEAKER_NO_OPS. */
void speaker_put_hello(const struct world *world, struct speaker *speaker, struct buf *out);
void speaker_put_sync(const struct plan *plan, struct speaker *speaker, const char *ops,
                      int wait_ms, struct buf *out);
void speaker_take_hello(struct speaker *speaker, const json_t *answer);

#endif
