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

/* A zeroed cursor is the start. */
struct api_cursor {
    int64_t turn;
    char ticket[TICKET_SIZE]; /* "": before all requests of this turn */
    char mark[API_CURSOR_MARK_SIZE];
};

void api_cursor_write(const struct api_cursor *cursor, char out[API_CURSOR_TEXT_SIZE]);
/* It accepts only the texts that api_cursor_write makes. */
bool api_cursor_parse(const char *text, struct api_cursor *out);
/* Sets the mark for the cursor's turn. It is "" if the store has no such turn. */
void api_cursor_mark(struct store *store, const struct env *env, struct api_cursor *cursor);
/* Whether the store still has the history in which the cursor was made. */
bool api_cursor_holds(struct store *store, const struct env *env, const struct api_cursor *cursor);

#endif
