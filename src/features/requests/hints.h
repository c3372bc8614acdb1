/* Supplies the hints on a request's staff page: facts that staff need beyond the answers and
 * events. */
#ifndef FEATURES_REQUESTS_HINTS_H
#define FEATURES_REQUESTS_HINTS_H

#include "base/buf.h"
#include "core/domain/member.h"
#include "core/i18n/text.h"
#include "core/store/store.h"

struct application;

/* The hook `refused`. It records an op on a request that the hub refused too late for the kiosk to
 * show the refusal, so that the request's page can mention it. */
void hints_hear_refusal(struct application *application);

/* Appends members for the request's page. A browser shows attachments itself, and gets no days:
 *   hints [{zh en}…]     sentences to show at its top
 *   chosen_days [DAY…]   the days from today on that the resident chose, as day numbers */
void hints_put(struct store *store, const struct member *member, const char *ticket, instant now,
               bool is_browser, struct buf *out);

#endif
