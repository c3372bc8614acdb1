/* 应急响应 and what stands behind it. Each of these ops says one word of one thing of a station,
 * and the latest counts, at whichever terminal it was said:
 *
 *   op        ref                  word
 *   respond   ""                   the response of the content that is on; "": none
 *   reach     a person (people.h)  reached, unreached, moved
 *   inspect   a reserve's id       good, short
 *
 * Bodies: by station ref word. With `case`: 1, a `reach` is also an entry in the care file. The
 * body says so because a kiosk decides this op alone. When the hub repeats one (care_link.h),
 * `said_at` gives its time.
 *
 * With `exact`, which is the entry's result, the entry is the only record. The table response_word
 * keeps a `reach` only if an earlier release made it, or if the hub has no file for it.
 * `says` is what the entry says about where she is (features/care/whereabouts.h). */
#ifndef FEATURES_EMERGENCY_RESPONSE_H
#define FEATURES_EMERGENCY_RESPONSE_H

#include "core/domain/member.h"
#include "core/store/store.h"
#include "features/emergency/content.h"

/* Who was reached just before the switch went on, or before it was set right, need not be again. */
enum { RESPONSE_REACHED_BEFORE_S = 6 * HOUR_S };

struct response_word {
    char word[CONTENT_ID_SIZE], member[CONTENT_ID_SIZE];
    instant at; /* 0: nothing was said */
};
struct response_word response_read(struct store *store, const char *station, enum op_kind topic,
                                   const char *ref);
/* NULL: none is on, or content has it no more. */
const struct response *response_find_on(struct store *store, const struct catalogue *catalogue,
                                        const char *station);

#endif
