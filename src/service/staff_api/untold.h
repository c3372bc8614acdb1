/* The list 要通知的人 (people to notify): the response to the query “concerned” of
 * service/staff_api/desk.h, and the sentences that staff say to those people. */
#ifndef SERVICE_STAFF_API_UNTOLD_H
#define SERVICE_STAFF_API_UNTOLD_H

#include "base/buf.h"
#include "core/i18n/text.h"
#include "service/staff_api/desk.h"

struct concerned_row;

/* The number of people on the member's list of people to notify. Only `to_ring` causes a
 * reminder. */
struct untold_count {
    size_t to_ring, folded;
};
struct untold_count untold_count_people(const struct desk *desk);
/* Appends the counts for a kiosk's 交接班 (shift hand-over): "untold", the number of all people to
 * notify, and "own_calls", the number from guest_list_own_calls. */
void untold_put_for_hand_over(const struct desk *desk, struct buf *out);

/* Returns everything that staff must tell a ticket's holder, except the text of staff replies. */
const char *untold_say(const struct desk *desk, const struct concerned_row *row, enum lang lang,
                       struct arena *arena);
/* {"concerned":[{ticket title say is_request is_private seats has_phone result tried_at starts_at
 *                changed_at answer_hours answer_by is_over is_folded is_same_call}…],
 *  "more":N, "seen_at", "to"}
 * There is a row for each ticket. "more" counts people, and the last two fields are for OP_TELL.
 * Unless `named` is NULL, the first row of a call also has its "guest", as from guests_put_one. */
void untold_put(const struct desk *desk, struct access_shown *named, struct buf *out);
/* Appends the JSON member "untold" for an opened ticket: [[label, words]…] of the staff replies,
 * results and home visit passwords that its holder has yet to hear. Those of the holder's other
 * tickets that contribute are added to `shown`. The member "untold_at" follows, with the time at
 * which these texts were read from the database. */
void untold_put_words(const struct desk *desk, const char *ticket, enum lang lang,
                      struct access_shown *shown, struct buf *out);

#endif
