/* What staff must know about a request beyond its answers and events. */
#ifndef FEATURES_REQUESTS_HINTS_H
#define FEATURES_REQUESTS_HINTS_H

#include "base/buf.h"
#include "core/domain/member.h"
#include "core/i18n/text.h"
#include "core/store/store.h"

struct application;

/* The hook `refused`. It remembers a move that came too late for its kiosk to show the refusal. */
void hints_hear_refusal(struct application *application);
/* A sentence about the last such move, unless the request was closed since; else NULL. */
const char *hints_say_lost_move(struct store *store, const char *ticket, enum lang lang,
                                struct arena *arena);

/* Appends members for a kiosk's page of the request:
 *   hints [{zh en}…]     sentences to show at its top
 *   chosen_days [DAY…]   the days from today on that the resident chose, as day numbers */
void hints_put(struct store *store, const struct member *member, const char *ticket, instant now,
               struct buf *out);

#endif
