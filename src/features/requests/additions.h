/* The words that the holder of a slip adds to an open request with 补一句 (add a remark).
 *
 *   add_words  ticket token note   `note` is always an encrypted text
 * (core/store/envelopes/typed.h). The envelope's member "note" may hold a recording. [offline] 1:
 * the kiosk could not ask the hub.
 *
 * The op adds an event, whose note only staff read. It changes nothing else of the request, unless
 * it corrects an answer (features/contacts/correcting.h, whose mechanism therefore lists the op).
 * An op `read` (core/staff/access.h) marks those as read whose ids are in its `additions`. */
#ifndef FEATURES_REQUESTS_ADDITIONS_H
#define FEATURES_REQUESTS_ADDITIONS_H

#include "base/arena.h"
#include "core/domain/passed.h"
#include "core/domain/request_sql.h"
#include "core/staff/access.h"

struct application;
struct hub_keys;

enum { ADDITIONS_MAX = 10 };

/* The field id under which the note typed on a form's review page is stored among the personal
 * answers. No question has such an id. */
#define ADDITION_FIELD "_addition"

/* An SQL condition on `request r`: the resident has added text to it, or to a duplicate of it, that
 * staff have not read. */
#define ADDITIONS_ARE_UNREAD                                                                       \
    "EXISTS (SELECT 1 FROM request_addition w CROSS JOIN request g ON g.ticket = w.ticket"         \
    " WHERE w.is_read = 0 AND r.ticket IN(g.ticket, g.merged_into))"

/* An SQL condition on `request_addition w`: the resident has corrected an answer in the form, the
 * correction is stored beside the earlier answer, and staff have not yet chosen between them. */
#define ADDITION_WAITS                                                                             \
    "EXISTS (SELECT 1 FROM op held WHERE held.n = w.op AND (held.data ->> 'others') IS NOT NULL"   \
    " AND NOT EXISTS (SELECT 1 FROM ticket_event step JOIN op choice"                              \
    " ON choice.n = step.turn / 1024 WHERE step.ticket = w.ticket"                                 \
    " AND (choice.body ->> 'settles') = lower(hex(held.id))))"

/* An SQL condition on `request r`: staff see the badge 有补充 (has additions) on it. Reading the
 * resident's additions does not remove the badge from an open request. Staff must also have
 * replied, added a note or acted on the request since, and have decided on any correction that is
 * waiting. */
#define ADDITIONS_AWAIT_STAFF                                                                      \
    "(" ADDITIONS_ARE_UNREAD " OR (" REQUEST_IS_AWAITED " AND EXISTS (SELECT 1"                    \
    " FROM request_addition w WHERE w.ticket IN " MERGED_TICKETS " AND (" ADDITION_WAITS " OR"     \
    " NOT EXISTS (SELECT 1 FROM request_note n WHERE n.ticket = r.ticket AND n.op > w.op)"         \
    " AND NOT EXISTS (SELECT 1 FROM ticket_event v WHERE v.ticket IN(r.ticket, w.ticket)"          \
    " AND v.turn / 1024 > w.op AND v.kind IN('reply', 'contact', 'contacted', 'agree', 'work',"    \
    " 'delay', 'reclassify', 'transfer', 'job_passed', 'done', 'refuse', 'refer'))))))"

/* Returns why the resident may not add text to a request that already has `count` additions, or
 * REASON_NONE. Pure. */
enum reason additions_find_objection(const struct request_status *status, int64_t count);

/* At the hub: returns whether a kiosk has already told the resident, who has since left, that the
 * added text is stored. The hub then keeps the text, even if the request is closed or full by
 * now. */
bool additions_were_promised(const struct application *a);
void additions_decide(struct application *a);
void additions_apply(struct application *a);

/* At the hub: appends to a ticket's JSON the fields about adding text, which only the holder of the
 * receipt gets. */
void additions_put_terms(struct store *store, const struct hub_keys *keys, const char *ticket,
                         bool is_discreet, struct buf *out);

/* The JSON key in an envelope for the automatic transcript of its voice recording. The transcript
 * is stored and shown only together with the recording. */
#define NOTE_DRAFT_MEMBER "note_draft"

struct addition {
    const char *ticket, *text;
    const char *draft; /* the automatic transcript of the addition's recording, or "" */
    int64_t op;
    instant at;
    bool is_read;
    /* The addition corrects an answer in the request's form. `text` is then only what the resident
     * typed besides, and may be "". */
    bool is_correction;
    bool waits; /* See ADDITION_WAITS. */
    const struct addition *next;
};

/* At the hub: returns the texts that residents added to a request and to its duplicates, as far as
 * the staff member may read them, the latest first. The caller logs the access, and wipes the
 * arena. */
const struct addition *additions_list(struct store *store, const struct hub_keys *keys,
                                      const struct member *member, const char *ticket,
                                      struct arena *arena);
/* Returns the texts of the unread additions, each on a line. */
const char *additions_join_unread(const struct addition *list, struct arena *arena);
/* Arranges for the logged access `access` to mark the additions as read. It does nothing while a
 * colleague works on the request, because that colleague must still see them as unread. */
void additions_note_reading(struct store *store, const struct member *member,
                            const struct addition *list, struct access *access);

#endif
