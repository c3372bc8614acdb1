/* Staff correct the answers of a request. The op is `contact`, with these further members:
 *
 *   amends            1
 *   fields, shown     the new answers that are not personal, as in the op `file`
 *   drops             the ids of the answers that leave the filing's body
 *   drops_personal    the ids of the answers that leave its envelope
 *   history           the old and new values in words, where neither is personal
 *   grid, spot, what  as in the op `file`
 *   listed            the option under which a public concern is listed
 *   picked            1: the listed place may stand on a job's slip, although its question is for
 * staff
 *
 * The envelope has the personal "fields" and "shown", and their history as "note". It is kept as
 * long as the request's own. The filing itself never changes; REQUEST_BODY reads it as corrected.
 * A correction by staff changes neither the urgency nor a due time. */
#ifndef FEATURES_CONTACTS_AMENDMENT_H
#define FEATURES_CONTACTS_AMENDMENT_H

#include "core/domain/member.h"
#include "core/store/store.h"

struct application;
struct json_t;

/* The path of the staff page that corrects a request's answers is CONTACT_PATH, the ticket, a slash
 * and this word. */
#define AMENDMENT_STEP "answers"

/* What a staff member may correct in a request. The member in charge may correct all of it. The
 * member who entered it for the resident may correct it too, unless it is confidential, but sees
 * its personal answers again only if it was filed with a form for staff notes. */
enum amendment_right { AMEND_NOTHING, AMEND_OPEN_ANSWERS, AMEND_ALL_ANSWERS };
enum amendment_right amendment_find_right(struct store *store, const struct member *member,
                                          const char *ticket);

/* Copies the corrected form answers in `changes`, under "fields" and "shown", into `part`, the
 * unencrypted or the personal part of a filed request. Also removes the answers whose ids are in
 * `drops`. */
void amendment_merge(struct json_t *part, const struct json_t *changes, const struct json_t *drops);
/* Copies the JSON members of a filed request that are derived from its form answers, such as the
 * area (grid). "spot" and "what" are copied only for a report that is shown on a public board. */
void amendment_copy_headings(const struct json_t *from, bool has_spot, struct json_t *to);
/* Returns whether the answer to the form question `field` may have been filed as personal data. The
 * holder's correction of it is then encrypted too, even if the question is not personal today. Hub
 * only. */
bool amendment_hides(struct store *store, const char *ticket, const char *field);
/* Returns the JSON with which the request was filed, with the corrections that staff and the holder
 * made before `turn`, a position in the order in which ops take effect. Returns NULL if there is no
 * such request. Hub only. */
struct json_t *amendment_read_filing(struct store *store, const char *ticket, int64_t turn);
/* Applies a correction by staff or by the holder (correcting.h) to the request's unencrypted
 * answers. Hub only. */
void amendment_update_filing(struct application *a);
/* Applies staff's correction of a request to everything but the request's envelope (its encrypted
 * personal data). Hub only. */
void amendment_apply(struct application *a);
/* These write and merge the feed's row "amended", which brings a request's corrected answers to the
 * kiosk at which it was filed. */
void amendment_put_row(struct store *store, const char *ticket);
void amendment_merge_row(struct store *store, const char *ticket, const char *text,
                         const struct json_t *body);

#endif
