/* A position in the list of changed requests: a turn (core/store/internal.h) and a ticket.
 *
 * A restore can lose ops, and later ones then get the same turns. So a cursor also has a mark of
 * the op at its turn, which covers the op's id and its time of arrival. A copy and the journal keep
 * both, whereas an op that a kiosk sends again arrives at a new time. If the mark still fits,
 * everything up to the cursor is as the client has seen it. */
#ifndef SERVICE_API_CURSOR_H
#define SERVICE_API_CURSOR_H

#include "core/store/store.h"

enum { API_CURSOR_MARK_SIZE = 17, API_CURSOR_TEXT_SIZE = 64, API_TURNS_PER_OP = 1024 };

/* A position in the list of changed requests. A zeroed cursor is the start. */
struct api_cursor {
    int64_t turn;
    /* "" means before all requests that have this `turn`, the sequence number of their last
     * change */
    char ticket[TICKET_SIZE];
    char mark[API_CURSOR_MARK_SIZE];
};

void api_cursor_write(const struct api_cursor *cursor, char out[API_CURSOR_TEXT_SIZE]);
/* Parses a cursor. Returns false for any text that api_cursor_write could not have written. */
bool api_cursor_parse(const char *text, struct api_cursor *out);
/* Sets the cursor's mark, a hash of the op that it points to, which later shows whether that op
 * still exists. The mark is "" if the store has no such op. */
void api_cursor_mark(struct store *store, const struct env *env, struct api_cursor *cursor);
/* Whether the cursor is still valid: the database still has the op that it points to, which a
 * restore from backup may have lost. */
bool api_cursor_holds(struct store *store, const struct env *env, const struct api_cursor *cursor);

#endif
