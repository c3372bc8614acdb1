/* What whoever holds a card may know without a phone number. */
#ifndef SERVICE_STAFF_API_RIDER_H
#define SERVICE_STAFF_API_RIDER_H

#include "base/buf.h"
#include "core/crypto/keys.h"
#include "core/store/store.h"

enum { RIDER_REPORTS_MAX = 6, CARD_BOOKINGS_MAX = 6, CARD_REPEATS_MAX = 6 };
/* Instead of a page's number: the first page, and every further open request. */
enum { RIDER_ALL_OPEN = -1 };

/* A request's "needs": what its holder is asked to do with the slip. The values are sent. */
enum card_need { CARD_NEEDS_NOTHING, CARD_NEEDS_CONFIRMING, CARD_NEEDS_READING };

/* Hub: appends the requests that were made with the card, for as long as their envelopes exist:
 * {"confirmed":…,"reports":[{"title":{"zh","en"},"programme","what","state","at"}…],"more":…,
 * "accepted":…}. With `confirmed` (features/riders/confirmation.h) those of its predecessors are
 * included. It is the only member if there is no request, and a card that is not in force gets {}.
 * Agreed visits and one open request of each kind come first, with those that have a reply. Work
 * to confirm follows, and then the other open ones. Each group
 * is ordered by "next_at", the coming date. "next_open" counts the open rows of later pages.
 * The one that changed last is also at the top level. Every row
 * has its words in "told" (card_row.h). `more` counts the requests after this page, and
 * `accepted` the sightings that staff have accepted. Discreet requests are never included.
 * The rest of a status (core/store/records/request_status.h) follows each "state".
 * A card with saved details also gets its coming, missed and called-off bookings, except for
 * children's, as "booking_rows" [{"programme","title","state","at","session","told"}…], and "again"
 * [{"programme","seats" or "fields"}…], the latest first.
 * `page` counts from 0 in both lists. "next" counts the rows of both that later pages have, if any.
 * card: its id (core/crypto/card.h), may be hostile. */
void rider_put_reports(struct store *store, const struct hub_keys *keys, const char *card,
                       int64_t page, instant now, struct buf *out);

#endif
