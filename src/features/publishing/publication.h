/* A publication: edits (core/content/diff/edit.h) that a member of staff has given out at once, to
 * their station or to others too, now or from a day on, for good or until a day. The hub makes a
 * revision of it when it begins, ends, or is taken back, in one transaction with its op; it keeps
 * for each station what that really changed there, and so can undo just that.
 *
 * Its edits are merged with those of others. If some of them clash or would cause an error, it is
 * refused where it is made, so that its author can decide. When it arrives from a kiosk, begins or
 * ends, the hub applies the rest (outcome.h) and keeps the leftovers (leftover.h). If nothing of it
 * can be accepted, it is a draft at its kiosk again (features/publishing/unpublished.h).
 *
 * A terminal does not wait for the hub with what no rule judges by (edit_is_face): it shows its own
 * publication at once, and begins and ends those that it has heard of by its own clock. Of
 * these it also follows guides, services and every change of wording (ahead.c). */
#ifndef FEATURES_PUBLISHING_PUBLICATION_H
#define FEATURES_PUBLISHING_PUBLICATION_H

#include <stdbool.h>
#include <stddef.h>

#include "core/domain/member.h"
#include "core/fleet/name.h"
#include "core/store/store.h"

struct json_t;

#define PUBLICATION_STATE_LIST(X)                                                                  \
    X(UNSENT, "unsent")   /* made at this terminal; the hub's row has not come */                  \
    X(PLANNED, "planned") /* its first day is to come */                                           \
    X(IN_FORCE, "in_force")                                                                        \
    X(OVER, "over")   /* its last day is */                                                        \
    X(BACK, "back")   /* staff took it back */                                                     \
    X(UNFIT, "unfit") /* nothing of it could be done at this station */
#define X(name, word) PUBLICATION_##name,
enum publication_state { PUBLICATION_STATE_LIST(X) PUBLICATION_STATES };
#undef X
const char *publication_state_word(enum publication_state state);

enum { PUBLICATION_ID_SIZE = 2 * OP_ID_SIZE + 1 };
/* Among the stations of an op. */
#define ALL_STATIONS "*"

/* A terminal that it concerns; or, with kiosk "", a station at which nothing of it could be done.
 */
struct publication_terminal {
    const char *kiosk, *station;
    char given_name[KIOSK_NAME_SIZE]; /* of the kiosk */
    instant shown_at; /* since when it shows what the publication's state came with; 0: no word */
    instant heard_at; /* when the hub last heard from the kiosk; 0: never, or not known here */
    int left_out;     /* at its station */
};

struct publication {
    const char *id; /* its op's, hexadecimal */
    const char *station, *origin, *name;
    instant at, starts_at, ends_at, changed_at;
    enum publication_state state;
    bool is_going_back; /* said at this terminal; the hub's row has not come */
    int64_t revision;   /* that its state came with, for terminals to answer; 0: none */
    int left_out;
    const char *edits, *leftovers; /* JSON */
    const char *author;            /* a member's id, or "" if it is not known */
    bool needs_attention;          /* Its leftovers are neither made nor dismissed. */
};
/* How many publications of the station there are to list. */
int64_t publication_count(struct store *store, const char *station);
/* A station's, in the arena: those that are still to begin or end, and the `latest` others; the
 * newest first. */
size_t publication_list(struct store *store, const char *station, int64_t latest,
                        struct arena *arena, const struct publication **out);
/* Returns those of the station that need attention, the newest first. */
size_t publication_list_unfinished(struct store *store, const char *station, struct arena *arena,
                                   const struct publication **out);
/* Hub: those of all stations, as far as they are still to begin or end or have changed since
 * then; the rows of one publication follow each other, that of its origin first. */
size_t publication_list_since(struct store *store, instant since, struct arena *arena,
                              const struct publication **out);
/* Hub: the revision that files were last loaded as. */
int64_t publication_last_load(struct store *store);
/* Returns the ids of the stations besides its origin at which a publication is in force or planned.
 * Only the hub and the origin's kiosks know them. The caller owns the result. */
struct json_t *publication_list_other_stations(struct store *store, const char *id);
/* Known only where it was made. */
size_t publication_terminals(struct store *store, const struct publication *origin,
                             struct arena *arena, const struct publication_terminal **out);

/* Returns a copy of the station's content, or with "" of all content. The caller owns it. */
struct json_t *publication_read_content(struct store *store, const char *station);

/* Returns {STATION: ORIGIN} for the other stations that have a published copy of something that
 * these edits change. The caller owns it. */
struct json_t *publication_find_copies(struct store *store, const char *station,
                                       const struct json_t *edits);

/* Whether the member may edit that station's content; "": what counts for all, which is theirs who
 * work at all stations, and anybody's who may edit where no other station has a terminal. */
bool publication_may(struct store *store, const struct member *member, const char *station);

/* This terminal shows that revision now: tells the hub, by an op, if a publication waits for that.
 * Outside a batch. */
enum status publication_answer(struct store *store, int64_t revision) MUST_CHECK;

#endif
