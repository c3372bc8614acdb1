/* Stores in a request which posting on a public board it answers, such as the wish that a neighbour
 * offers to fulfil. */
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

/* The posting on a public board that a request responds to (features/wall/posting.h). Its text is
 * public. */
struct answered_posting {
    char id[2 * OP_ID_SIZE + 1];    /* the posting's id, or "" if the request answers none */
    char wall[ANSWERED_NAME_SIZE];  /* the wall's name for staff, in Chinese */
    char shown[ANSWERED_TEXT_SIZE]; /* the posting's text as the visitor read it */
};

struct answered_posting answered_make(const struct catalogue *catalogue, const struct wall *wall,
                                      const struct posting *posting, enum lang lang);
/* Appends the posting as the first field of a request's "shown" JSON object, which holds the texts
 * that the visitor saw. Appends nothing if the request responds to no posting. */
void answered_put_shown(const struct answered_posting *posting, struct buf *out);
/* Returns the posting's text from a request's "shown" object, or NULL. */
const char *answered_get_words(const struct json_t *shown);

#endif
