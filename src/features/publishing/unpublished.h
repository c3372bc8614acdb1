/* Drafts: what a member has edited and not published. A draft lies where it was made, at a terminal
 * or, for the counter's PC, at the hub, and is written at each step; that there is one, and whose,
 * all terminals of its station know, so that nothing stays unpublished unseen. */
#ifndef FEATURES_PUBLISHING_UNPUBLISHED_H
#define FEATURES_PUBLISHING_UNPUBLISHED_H

#include <stdbool.h>
#include <stddef.h>

#include "core/domain/member.h"
#include "core/fleet/name.h"
#include "core/store/store.h"

struct application;
struct json_t;

/* Where those of the counter's PC lie. */
#define UNPUBLISHED_AT_HUB "hub"

struct unpublished {
    const char *member, *name;
    const char *kiosk; /* "": it lies here, and the next four are known */
    const char *id;    /* MEMBER or MEMBER/KEY; of a refused publication, that one's */
    const char *key;   /* KEY or "" (features/studio/drafts.h); NULL if refused or elsewhere */
    const char *edits; /* JSON (core/content/diff/edit.h) */
    const char *plan;  /* JSON: stations, starts_at and ends_at, as in the op that it is to be */
    char given_name[KIOSK_NAME_SIZE]; /* of the kiosk */
    bool was_refused;
    bool is_orphan; /* Its member can no longer edit here. */
    instant at;
};
/* A station's, the oldest first, in the arena. */
size_t unpublished_list(struct store *store, const char *station, struct arena *arena,
                        const struct unpublished **out);

/* Returns a retired kiosk at which the member has begun a draft within the last month, unless the
 * member has published since; else NULL. The id is in the arena. */
const char *unpublished_find_lost(struct store *store, const char *station, const char *member,
                                  struct arena *arena);

/* Keeps a draft, as JSON: {"station", "member", "edits":[…], "took":[ids of drafts that have gone
 * into it]}, its key as "draft" unless that is "", and the members of its plan. The op that
 * publishes a draft names the key in the same way. Without edits the draft is deleted. In a batch
 * or outside. ERR_PARSE: it is not in that form.
 */
enum status unpublished_keep(struct store *store, const char *draft) MUST_CHECK;
/* A terminal tells the hub who has a draft there, where that is news. Outside a batch. */
enum status unpublished_tell(struct store *store) MUST_CHECK;

/* {ID: name} of all stations, for who publishes to several; the caller owns it. A terminal hears
 * them with its station's first draft or publication; NULL until then. */
struct json_t *unpublished_stations(struct store *store, const char *station);

/* ---- for publications ---- */
/* It was made here of its member's draft. */
void unpublished_end(struct application *a);
/* Kiosk: the hub has refused the n-th op; unless it was taken back, its edits are a draft again. */
void unpublished_return(struct store *store, int64_t op);

#endif
