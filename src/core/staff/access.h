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

/* A zeroed struct means that there is nothing to record. */
struct access {
    enum op_kind kind;
    char body[ACCESS_BODY_SIZE];
};

/* The first ACCESS_SHOWN_MAX ids or tickets whose names an answer has. Zero it at the start. */
struct access_shown {
    char ids[ACCESS_SHOWN_MAX * (2 * OP_ID_SIZE + 1)];
    size_t n;
};

/* It takes at most the length of an op's id from `id`. */
void access_add_shown(struct access_shown *shown, const char *id);
void access_describe_reading(const char *member, const char *station, const char *path,
                             const struct access_shown *shown, struct access *out);
/* The member was turned away from this path, which may be anything that somebody typed. A reading
 * that `out` describes already, of the page that was shown instead, is kept. */
void access_describe_refusal(const struct member *member, const char *path, struct access *out);
void access_describe_reprint(const char *member, const char *ticket, struct access *out);
/* Whether it still has to be recorded. The store may be read-only. */
bool access_is_new(struct store *store, const struct access *access);
/* Does nothing unless it is new. */
enum status access_record(struct store *store, const struct access *access) MUST_CHECK;

#endif
