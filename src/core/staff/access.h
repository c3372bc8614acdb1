/* The record of what staff were shown: names from the ledgers, and the code of a reprinted slip.
 * The code that makes an answer describes the access, and whoever sends the answer records it
 * first. The same access is recorded once in each half hour, so a page that refreshes itself does
 * not fill the log.
 *
 *   read     by station path shown     The hub showed a staff page with names on it. `shown` lists
 *                                      the ids of the first people or households on the page,
 *                                      or their tickets, with a space between them.
 *            [denied]                  The path that the member had no right to open. If it is
 *                                      `path` itself, nothing was shown and the op is refused.
 *   reprint  ticket helper             The helper got a new slip for a visitor. */
#ifndef CORE_STAFF_ACCESS_H
#define CORE_STAFF_ACCESS_H

#include "base/status.h"
#include "core/domain/member.h"
#include "core/domain/op.h"
#include "core/store/store.h"

enum { ACCESS_SHOWN_MAX = 64, ACCESS_BODY_SIZE = 3072 };

/* One entry for the log of access to personal data. A zeroed struct means that there is nothing to
 * record. */
struct access {
    enum op_kind kind;
    char body[ACCESS_BODY_SIZE];
};

/* The ids or ticket numbers of the first ACCESS_SHOWN_MAX people who are named in a page or
 * response shown to staff. Zero the struct before use. */
struct access_shown {
    char ids[ACCESS_SHOWN_MAX * (2 * OP_ID_SIZE + 1)];
    size_t n;
};

/* Adds an id to the list, unless the list is full. A longer id is cut to the length of an op's
 * id. */
void access_add_shown(struct access_shown *shown, const char *id);
void access_describe_reading(const char *member, const char *station, const char *path,
                             const struct access_shown *shown, struct access *out);
/* Fills `out` with an access log entry which says that the staff member was refused the page at
 * `path`, which may be any typed text. If `out` already records the viewing of a page that was
 * shown instead, that is kept. */
void access_describe_refusal(const struct member *member, const char *path, struct access *out);
void access_describe_reprint(const char *member, const char *ticket, struct access *out);
/* Returns whether this entry still has to be written to the access log. The same access is logged
 * only once in each period of ACCESS_PERIOD_S. The store may be read-only. */
bool access_is_new(struct store *store, const struct access *access);
/* Records the access, unless access_is_new is false. */
enum status access_record(struct store *store, const struct access *access) MUST_CHECK;

#endif
