/* The list 要通知的人 (people to notify): the answer to the query “concerned” of
 * service/staff_api/desk.h, and the sentences that staff say to those people. */
#ifndef SERVICE_STAFF_API_UNTOLD_H
#define SERVICE_STAFF_API_UNTOLD_H

#include "base/buf.h"
#include "core/i18n/text.h"
#include "service/staff_api/desk.h"

struct concerned_row;

/* The people on the member's list. Only those to ring make a reminder. */
struct untold_count {
    size_t to_ring, folded;
};
struct untold_count untold_count_people(const struct desk *desk);
/* Appends what a kiosk's 交接班 has to hand over: "untold", the number of all those people, and
 * "own_calls", that of guest_list_own_calls. */
void untold_put_for_hand_over(const struct desk *desk, struct buf *out);

/* All that the holder must hear, apart from the words of replies. */
const char *untold_say(const struct desk *desk, const struct concerned_row *row, enum lang lang,
                       struct arena *arena);
/* {"concerned":[{ticket title say is_request is_private seats has_phone result tried_at starts_at
 *                changed_at answer_hours answer_by is_over is_folded is_same_call}…],
 *  "more":N, "seen_at", "to"}
 * There is a row for each ticket. "more" counts people, and the last two fields are for OP_TELL.
 * Unless `named` is NULL, the first row of a call also has its "guest", as from guests_put_one. */
void untold_put(const struct desk *desk, struct access_shown *named, struct buf *out);
/* Appends the member "untold" of an opened ticket: [[label, words]…] of the replies, results and
 * passwords that its holder has yet to hear. `shown` gets her other tickets among them.
 * "untold_at" follows with the time at which those words were read. */
void untold_put_words(const struct desk *desk, const char *ticket, enum lang lang,
                      struct access_shown *shown, struct buf *out);

#endif
