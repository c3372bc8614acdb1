/* Chooses the last line of a ticket's slip, which says what the slip can be used for. A kiosk's
 * slip and the desk's reprint both use it, so that the line names only what works with that
 * copy. */
#ifndef SERVICE_PUBLIC_SLIP_USE_H
#define SERVICE_PUBLIC_SLIP_USE_H

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/text.h"
#include "core/store/store.h"

struct slip_use {
    const char *request; /* the id of its form; NULL for a booking */
    bool has_dates;      /* The booking has several dates. */
    bool has_qr;
    bool has_token;  /* Without a token, the QR code opens a page that only shows the state. */
    bool is_over;    /* The request takes no more photos. */
    bool is_unrated; /* The resident is not asked to rate the request. */
};

enum msg slip_use_choose(struct store *store, const struct catalogue *catalogue,
                         struct slip_use slip);

#endif
