/* How a request remembers the posting that it answers, such as a claim of a wish. */
#ifndef FEATURES_WALL_ANSWERED_H
#define FEATURES_WALL_ANSWERED_H

#include "base/buf.h"
#include "base/lang.h"
#include "core/domain/op.h"

struct catalogue;
struct json_t;
struct posting;
struct wall;

enum { ANSWERED_NAME_SIZE = 64, ANSWERED_TEXT_SIZE = 256 };

/* The posting on a wall that a request answers (features/wall/posting.h); its words are public. */
struct answered_posting {
    char id[2 * OP_ID_SIZE + 1];    /* "": none */
    char wall[ANSWERED_NAME_SIZE];  /* for staff, in Chinese */
    char shown[ANSWERED_TEXT_SIZE]; /* as the visitor read it */
};

struct answered_posting answered_make(const struct catalogue *catalogue, const struct wall *wall,
                                      const struct posting *posting, enum lang lang);
/* Appends the posting as the first field of a request's "shown" object, unless there is none. */
void answered_put_shown(const struct answered_posting *posting, struct buf *out);
/* Returns the posting's words from such an object, or NULL. */
const char *answered_get_words(const struct json_t *shown);

#endif
