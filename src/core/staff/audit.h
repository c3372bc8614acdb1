/* A manager's log: who was shown whose personal data (core/staff/access.h), who was refused it,
 * and who changed an account or a kiosk. It also knows when each account was last used. Only the
 * hub has it. */
#ifndef CORE_STAFF_AUDIT_H
#define CORE_STAFF_AUDIT_H

#include "base/arena.h"
#include "core/store/store.h"

struct application;

enum audit_about {
    AUDIT_TICKET,
    AUDIT_RESIDENT,
    AUDIT_PAGE,
    AUDIT_ACCOUNT,
    AUDIT_KIOSK,
    AUDIT_WARNING, /* Its subject is the sentence that was dismissed or restored. */
    AUDIT_OFFER
};

struct audit_entry {
    int64_t op;
    instant at;
    const char *member; /* who acted; "": the hub's operator */
    /* The op's kind. For an account it is "added", "changed", "renewed" or "member_end". */
    const char *kind;
    enum audit_about about;
    const char *subject; /* its id; of a page, the path */
    const char *note;   /* an account's role, a kiosk's new name, or a reason as in the op's body */
    int shown;          /* how many people the page listed, up to ACCESS_SHOWN_MAX */
    const char *denied; /* the path that was refused before this page was shown, or "" */
    bool is_refused;    /* The member had no right, and saw nothing. */
    bool is_request;    /* the subject is the ticket of one */
    bool is_of_all;     /* it concerns all stations */
};

struct audit_filter {
    const char *station; /* Entries that concern all stations are listed too. */
    const char *member;  /* "": anybody */
    const char *subject; /* a ticket or a resident's id; "": anything */
    instant from;
    /* Only entries before this time, or at this time and before this op. */
    instant before_at;
    int64_t before_op;
    const char *const *tickets; /* Entries about one of these pass as those about `subject`. */
    size_t tickets_len;
    bool is_refused_only;
};

/* The newest first, at most `max`. The texts lie in the arena. */
size_t audit_list(struct store *store, const struct audit_filter *filter, struct arena *arena,
                  struct audit_entry *out, size_t max);

struct account_use {
    instant used_at; /* 0: not known */
    bool is_badge_unused;
};
struct account_use audit_find_use(struct store *store, const char *member);
void audit_note_use(struct store *store, const char *member, instant at);

/* The hooks `heard` and `refused` (struct mechanism). */
void audit_hear(struct application *a);
void audit_hear_refusal(struct application *a);

#endif
