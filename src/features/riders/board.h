/* A board is what all terminals of a station show everybody, summed up by the hub from ops that
 * each terminal has only its own of: one small JSON object, which goes through the feed whole and
 * stays readable without a line. It holds nothing personal, and times rather than what follows from
 * them, so that it changes only when an op comes. features/riders/boards.c lists them. */
#ifndef FEATURES_RIDERS_BOARD_H
#define FEATURES_RIDERS_BOARD_H

struct json_t;
struct store;

struct board {
    const char *topic;
    /* Hub: makes the object; the caller owns it. */
    struct json_t *(*make)(struct store *store, const char *station);
};

/* Hub: it may have changed. */
void board_mark(struct store *store, const struct board *board, const char *station);
/* Hub: tells it now, if it is news; for one that is not in that list. */
void board_put(struct store *store, const struct board *board, const char *station);
/* As the hub has told it last, and at a hub as it is. The caller owns it; NULL: nothing was told.
 */
struct json_t *board_read(struct store *store, const struct board *board, const char *station);

#endif
