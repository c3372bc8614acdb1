/* Finds everything that names a member of staff, for the manager who reviews a change of that
 * member's post. Hub only. */
#ifndef FEATURES_ROSTER_MENTIONS_H
#define FEATURES_ROSTER_MENTIONS_H

#include "base/arena.h"
#include "base/lang.h"
#include "core/content/catalogue/departed.h"
#include "core/domain/member.h"
#include "core/store/store.h"
#include "features/wardens/link.h"

/* The kinds of place that can name a staff member. Those up to MENTION_PHONE decide whom an alarm
 * or a visitor in need reaches. */
enum mention_kind {
    MENTION_DUTY,    /* a duty rota entry that is not over */
    MENTION_HOTLINE, /* a phone of an emergency response */
    /* The station's own phone is the mobile number of the member's duty or grid. */
    MENTION_PHONE,
    MENTION_GRID,     /* a grid's entry in 找网格员 (find your community worker) */
    MENTION_OFFICER,  /* an area (grid) for which the member is the only community worker */
    MENTION_REQUESTS, /* open requests that the member has taken */
    MENTION_FILES,    /* care files that the member has, or was the last to have */
    MENTION_WARDEN,   /* the building and the elderly residents that a building rep looks after */
    /* A building rep has left the team on the roster, but the account is still open. */
    MENTION_ACCOUNT,
    /* A community worker has left an area's team on the roster, but the account still has that
     * area. */
    MENTION_RIGHTS,
    MENTION_BUILDING, /* A building rep's roster card and account have different buildings. */
    MENTION_POST,     /* a post on the roster */
    MENTION_TEXT,     /* any other content */
};

struct mention {
    enum mention_kind kind;
    const char *member, *name; /* the member's id and name */
    const char *label;         /* a text that says which setting or record names the staff member */
    /* a text that says what happens if the member leaves and this is not changed */
    const char *line;
    /* the page on which to change it: the URL-encoded path after /counter */
    const char *path;
    bool is_stale; /* The member has left that post, so `line` applies already. */
    const struct mention *next;
};

struct mention_search {
    struct store *store;
    struct arena *arena;
    enum lang lang;
    instant now;
    const char *station; /* "": all stations */
};

/* The staff accounts of all stations, read once so that the searches of several stations can share
 * them. */
struct mention_accounts {
    struct colleagues staff;
    struct warden_links wardens;
};
struct mention_accounts mentions_read_accounts(struct store *store, struct arena *arena);

/* These functions return a list of the places that name a staff member, in the arena, or NULL if
 * there are none. */
const struct mention *mentions_list(const struct mention_search *search, const char *member);
/* Lists the places that still name any staff member in a post that they have left. */
const struct mention *mentions_list_departed(const struct mention_search *search);
/* Like mentions_list_departed, but only the mentions that decide whom an alarm or a resident
 * reaches, or who sees residents. Care files are left out. This is fast enough for the start
 * page. */
const struct mention *mentions_list_pressing(const struct mention_search *search,
                                             struct mention_accounts accounts);

#endif
