/* Everything that names a member of staff, for the manager who reviews a change of her post. Hub
 * only. */
#ifndef FEATURES_ROSTER_MENTIONS_H
#define FEATURES_ROSTER_MENTIONS_H

#include "base/arena.h"
#include "base/lang.h"
#include "core/content/catalogue/departed.h"
#include "core/domain/member.h"
#include "core/store/store.h"
#include "features/wardens/link.h"

/* The kinds up to MENTION_PHONE decide whom an alarm or a visitor in need reaches. */
enum mention_kind {
    MENTION_DUTY,     /* a duty that is not over */
    MENTION_HOTLINE,  /* a phone of an emergency response */
    MENTION_PHONE,    /* The station's own phone is the mobile number of her duty or grid. */
    MENTION_GRID,     /* 找网格员 */
    MENTION_OFFICER,  /* a grid of hers that no colleague has */
    MENTION_REQUESTS, /* open requests that she has taken */
    MENTION_FILES,    /* care files that she has, or had until nobody did */
    MENTION_WARDEN,   /* a warden's building and elders */
    MENTION_ACCOUNT,  /* A warden has left the team, and her account is still open. */
    MENTION_RIGHTS,   /* An officer has left a grid's team, and her account still has the grid. */
    MENTION_BUILDING, /* A warden's card and account have different buildings. */
    MENTION_POST,     /* a post on the roster */
    MENTION_TEXT,     /* any other content */
};

struct mention {
    enum mention_kind kind;
    const char *member, *name; /* her id and her name */
    const char *label;         /* says what names her */
    const char *line;          /* says what happens until it is changed */
    const char *path;          /* after /counter, and encoded */
    bool is_stale;             /* She has left that post, so `line` applies already. */
    const struct mention *next;
};

struct mention_search {
    struct store *store;
    struct arena *arena;
    enum lang lang;
    instant now;
    const char *station; /* "": all stations */
};

/* The accounts of all stations. One reading serves the searches of several stations. */
struct mention_accounts {
    struct colleagues staff;
    struct warden_links wardens;
};
struct mention_accounts mentions_read_accounts(struct store *store, struct arena *arena);

/* These return a list in the arena, or NULL if nothing was found. */
const struct mention *mentions_list(const struct mention_search *search, const char *member);
/* The stale mentions of everybody. */
const struct mention *mentions_list_departed(const struct mention_search *search);
/* Those of them that decide whom an alarm or a resident reaches, or who sees residents. Care files
 * are left out. This is fast enough for the start page. */
const struct mention *mentions_list_pressing(const struct mention_search *search,
                                             struct mention_accounts accounts);

#endif
