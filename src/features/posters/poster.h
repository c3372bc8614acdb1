/* Posters with a code that opens the report pages on a phone (码上提). Only the hub keeps them.
 *
 *   poster_add     station by [spot]   The op's id becomes the poster's id.
 *   poster_revoke  op by
 *
 * A spot is estate/ESTATE/BUILDING or road/ROAD/LANDMARK, as in features/riders/sighting.h. A
 * poster without one is for the whole station. A place has at most one poster in force, which may
 * be printed many times. */
#ifndef FEATURES_POSTERS_POSTER_H
#define FEATURES_POSTERS_POSTER_H

#include "core/pages/ledger.h"
#include "features/riders/sighting.h"

#define POSTERS_PATH "posters"

enum { POSTER_ID_SIZE = 2 * OP_ID_SIZE + 1 };

struct poster {
    char id[POSTER_ID_SIZE], station[KIOSK_ID_SIZE], spot[SPOT_SIZE];
    instant made_at, revoked_at; /* revoked_at is 0 while the poster is in force */
};

/* Finds a poster, also a revoked one. `id` may be any text. */
bool poster_find(struct store *store, const char *id, struct poster *out);
/* Finds the poster that is in force at this place. */
bool poster_find_at(struct store *store, const char *station, const char *spot, struct poster *out);
/* Whether a poster for the whole station was ever made, also one that was revoked. */
bool poster_was_ever_made(struct store *store, const char *station);
/* Lists the station's posters that have not been revoked, sorted by location (`spot`), in the
 * arena. Returns how many. */
size_t poster_list(struct store *store, const char *station, struct arena *arena,
                   struct poster **out);
/* Returns the name of a spot, or of the station if `spot` is "". Returns NULL if the station's
 * content has no such place. */
const char *poster_name_place(const struct catalogue *catalogue, const char *station,
                              const char *spot, enum lang lang, struct arena *arena);
bool poster_may_manage(const struct member *member, const char *station);

/* Returns whether visitors of this station may file this kind on their phones. */
bool poster_accepts(const struct request_kind *kind, const char *station);
/* Returns whether the request form is too private for a phone: it is confidential, shares a
 * confidential form's title, or has a multiple-choice question whose answer is personal data. */
bool poster_is_too_private(const struct catalogue *catalogue, const struct request_kind *kind);
/* Returns whether a page for phones may link to the request form. A private form with `by_phone`
 * set is not linked, and stays reachable only at the URL that earlier releases gave it. */
bool poster_offers(const struct catalogue *catalogue, const struct request_kind *kind,
                   const char *station);
/* Returns whether the form reports a fault in a shared place. */
bool poster_is_report(const struct request_kind *kind);
bool poster_offers_any(const struct catalogue *catalogue, const char *station);

/* The path segment after the poster's id that selects a printable poster whose QR code leads to the
 * station's home page. */
#define POSTER_OF_HOME "home"
extern const struct ledger poster_ledger;

#endif
