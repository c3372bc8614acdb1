/* The audit log that managers read: who was shown whose personal data (core/staff/access.h), who
 * was refused it, and who changed an account or a kiosk. It also records when each account was last
 * used. Only the hub has it. */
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
    /* The entry's subject is the text of a warning that was dismissed or restored. */
    AUDIT_WARNING,
    AUDIT_OFFER
};

struct audit_entry {
    int64_t op;
    instant at;
    const char *member; /* the id of the member who acted, or "" for the hub's operator */
    /* The op's kind. For an account it is "added", "changed", "renewed" or "member_end". */
    const char *kind;
    enum audit_about about;
    const char *subject; /* the id of what the entry is about; for a page, its path */
    const char *note;   /* an account's role, a kiosk's new name, or a reason as in the op's body */
    int shown;          /* how many people the page listed, up to ACCESS_SHOWN_MAX */
    const char *denied; /* the path that was refused before this page was shown, or "" */
    bool is_refused;    /* True if the member had no right, and saw nothing. */
    bool is_request;    /* true if `subject` is the ticket of a request */
    bool is_of_all;     /* true if the entry concerns all stations */
};

struct audit_filter {
    const char *station; /* Entries that concern all stations are listed too. */
    const char *member;  /* "" matches any member */
    const char *subject; /* a ticket or a resident's id; "" matches anything */
    instant from;
    /* For paging: lists only entries before `before_at`, or at that time and before the op
     * `before_op`. */
    instant before_at;
    int64_t before_op;
    /* Entries about any of these tickets match too, like those about `subject`. */
    const char *const *tickets;
    size_t tickets_len;
    bool is_refused_only;
};

/* Lists at most `max` matching entries, the newest first, and returns their number. The texts are
 * in the arena. */
size_t audit_list(struct store *store, const struct audit_filter *filter, struct arena *arena,
                  struct audit_entry *out, size_t max);

struct account_use {
    instant used_at; /* when the account was last used, or 0 if that is not known */
    bool is_badge_unused;
};
struct account_use audit_find_use(struct store *store, const char *member);
void audit_note_use(struct store *store, const char *member, instant at);

/* These fill the audit log from applied and refused ops. They are the hooks `heard` and `refused`
 * of struct mechanism. */
void audit_hear(struct application *a);
void audit_hear_refusal(struct application *a);

#endif
