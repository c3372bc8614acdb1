/* The words that the holder of a slip adds to an open request with 补一句 (add a remark).
 *
 *   add_words  ticket token note   `note` is always an encrypted text
 * (core/store/envelopes/typed.h). The envelope's member "note" may hold a recording. [offline] 1:
 * the kiosk could not ask the hub.
 *
 * The op adds an event and changes nothing else of the request. Only staff read the event's note.
 * An op `read` (core/staff/access.h) marks those as read whose ids are in its `additions`. */
#ifndef FEATURES_REQUESTS_ADDITIONS_H
#define FEATURES_REQUESTS_ADDITIONS_H

#include "base/arena.h"
#include "core/domain/passed.h"
#include "core/domain/request_sql.h"
#include "core/staff/access.h"

struct hub_keys;

enum { ADDITIONS_MAX = 10 };

/* The id under which the note of a form's review page is filed among the personal answers. No
 * question has such an id. */
#define ADDITION_FIELD "_addition"

/* SQL about `request r`: it, or a duplicate of it, has an unread addition. */
#define ADDITIONS_ARE_UNREAD                                                                       \
    "EXISTS (SELECT 1 FROM request_addition w CROSS JOIN request g ON g.ticket = w.ticket"         \
    " WHERE w.is_read = 0 AND r.ticket IN(g.ticket, g.merged_into))"

/* SQL about `request r`: it has the mark 有补充. Reading alone does not remove the mark from an
 * open request. Staff must also have answered, corrected, noted or moved something since. */
#define ADDITIONS_AWAIT_STAFF                                                                      \
    "(" ADDITIONS_ARE_UNREAD " OR (" REQUEST_IS_AWAITED " AND EXISTS (SELECT 1"                    \
    " FROM request_addition w WHERE w.ticket IN " MERGED_TICKETS                                   \
    " AND NOT EXISTS (SELECT 1 FROM request_note n WHERE n.ticket = r.ticket AND n.op > w.op)"     \
    " AND NOT EXISTS (SELECT 1 FROM ticket_event v WHERE v.ticket IN(r.ticket, w.ticket)"          \
    " AND v.turn / 1024 > w.op AND v.kind IN('reply', 'contact', 'contacted', 'agree', 'work',"    \
    " 'delay', 'reclassify', 'transfer', 'job_passed', 'done', 'refuse', 'refer')))))"

/* The rule, for a request that has `count` additions. Pure. */
enum reason additions_find_objection(const struct request_status *status, int64_t count);

/* Hub: appends the ticket's members that only the holder of the slip gets. */
void additions_put_terms(struct store *store, const struct hub_keys *keys, const char *ticket,
                         bool is_discreet, struct buf *out);

/* The member of an envelope with the words that a machine heard in its recording. They go only
 * where the recording goes. */
#define NOTE_DRAFT_MEMBER "note_draft"

struct addition {
    const char *ticket, *text;
    const char *draft; /* of its recording, or "" */
    int64_t op;
    instant at;
    bool is_read;
    const struct addition *next;
};

/* Hub: returns the additions of a request and of its duplicates that the member may read, the
 * latest first. With NULL for the member it returns those of this ticket alone. The caller records
 * the reading, and wipes the arena. */
const struct addition *additions_list(struct store *store, const struct hub_keys *keys,
                                      const struct member *member, const char *ticket,
                                      struct arena *arena);
/* Returns the texts of the unread ones, each on a line. */
const char *additions_join_unread(const struct addition *list, struct arena *arena);
/* Returns NULL unless this ticket's holder has written a phone number other than `stored`, and
 * staff have not corrected the number since. The result is that number, or "" if her words hold
 * several. It is only a suggestion to staff, because a finder of the slip can add words too. */
const char *additions_find_phone(struct store *store, const struct addition *list,
                                 const char *ticket, const char *stored, struct arena *arena);
/* Makes a reading that `access` describes mark the list as read. It does nothing while a colleague
 * works on the request, because she must still see the mark. */
void additions_note_reading(struct store *store, const struct member *member,
                            const struct addition *list, struct access *access);

#endif
