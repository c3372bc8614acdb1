/* Gauges for those who run the hub: yizhanctl status and /metrics. Short reads but for the first
 * tally of ops, which goes over all of them once. */
#ifndef CORE_STORE_RECORDS_GAUGES_H
#define CORE_STORE_RECORDS_GAUGES_H

#include <stdint.h>

#include "base/instant.h"
#include "base/status.h"
#include "core/domain/op.h"
#include "core/store/store.h"

#define META_BACKED_UP_AT "backed_up_at"

enum { GAUGE_KINDS_MAX = 12, GAUGE_VERDICTS = VERDICT_PARKED + 1 };

struct gauges {
    int64_t revision; /* content in force, 0: none */
    int64_t feed_head;
    int64_t runs;
    instant backed_up_at; /* 0: never */
    int64_t waiting_ops;  /* about tickets that have not arrived */
    int64_t open_requests, overdue_requests;
    int64_t open_calls; /* of visitors to the desk */
    int64_t envelopes;  /* not erased yet */
    struct gauge_staff {
        char kind[24]; /* parked, excess, alarm … */
        int64_t items;
    } staff[GAUGE_KINDS_MAX];
    size_t staff_len;
};
enum status gauges_read(struct store *store, instant now, struct gauges *out) MUST_CHECK;

/* 0: never. */
instant gauges_backed_up_at(struct store *store);
/* A checked copy was made. */
enum status gauges_note_backup(struct store *store, instant at) MUST_CHECK;

/* Ops by kind and verdict as they stood when they were tallied; kinds that this program does not
 * know count as the last. A zeroed tally begins with the first op. */
struct op_tally {
    int64_t upto; /* the last one counted */
    int64_t counts[OP_KIND_COUNT + 1][GAUGE_VERDICTS];
};
/* Adds what came since. */
enum status gauges_tally_ops(struct store *store, struct op_tally *tally) MUST_CHECK;
/* Adds only the next `most` ops. *is_complete says whether those were the last ones. */
enum status gauges_tally_round(struct store *store, struct op_tally *tally, int64_t most,
                               bool *is_complete) MUST_CHECK;

#endif
