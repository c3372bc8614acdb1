/* Members: staff who sign in with badge and PIN, and what each may do. One table, role by right;
 * terminal, hub and the counter's page ask it, and nobody else decides. Pure.
 *
 * Least rights: who greets needs today's guests and what was taken at the desk, a grid officer the
 * matters of the own grids, the head of a station all of it. */
#ifndef CORE_DOMAIN_MEMBER_H
#define CORE_DOMAIN_MEMBER_H

#include <stdbool.h>

#include "core/domain/op.h"

#define MEMBER_ROLE_LIST(X)                                                                        \
    X(GREETER, "greeter") /* 迎宾: stands at the counter */                                      \
    X(OFFICER, "officer") /* 网格员: looks after grids */                                       \
    X(HEAD, "head")       /* 站长: answers for the station */                                    \
    X(WARDEN, "warden")   /* 楼栋长 or volunteer: no staff, and has none of the rights below */ \
    X(VIEWER, "viewer")   /* a director who reads only figures: no staff either */

#define MEMBER_ROLE_ENUM(name, word) MEMBER_##name,
enum member_role { MEMBER_ROLE_LIST(MEMBER_ROLE_ENUM) MEMBER_COUNT };
#undef MEMBER_ROLE_ENUM
/* The roles before this number are those of staff. */
enum { MEMBER_STAFF_ROLES = MEMBER_WARDEN };

static inline bool member_role_is_staff(enum member_role role)
{
    return (int)role < MEMBER_STAFF_ROLES;
}

enum right {
    RIGHT_LIST,              /* which matters there are, without anything personal */
    RIGHT_OPEN_BOOKING,      /* who has booked, and their phone number */
    RIGHT_OPEN_REQUEST,      /* the same of a request, with what is sealed of its answers */
    RIGHT_OPEN_CONFIDENTIAL, /* the same where content calls the kind confidential */
    RIGHT_ANSWER,            /* calls from terminals to the desk */
    RIGHT_CHECK_IN,          /* somebody came, with or without a slip */
    RIGHT_JOT,               /* notes down what somebody wants who came or rang */
    RIGHT_TAKE,
    RIGHT_SETTLE, /* works on it, puts it off, closes it with its result */
    RIGHT_PASS,   /* to somebody else, or back to who gives matters out */
    RIGHT_REFUSE,
    RIGHT_CALL_OFF,   /* a session, at short notice */
    RIGHT_TELL,       /* notes who was told of a change */
    RIGHT_HAND_OVER,  /* all of somebody's matters at once */
    RIGHT_MACHINE,    /* the terminal itself: tests, out of use and back */
    RIGHT_THINGS,     /* counts and moves what is lent, forgives who kept it too long */
    RIGHT_EDIT,       /* reports, imports, boards, and the default of member_may_publish */
    RIGHT_CARE,       /* care files, and who is visited */
    RIGHT_ADMINISTER, /* accounts, kiosks and the log of who saw what */
    RIGHT_COUNT
};

/* How a matter stands to the member who wants something of it. */
struct right_matter {
    bool is_own;         /* the member has taken it */
    bool is_anothers;    /* somebody else has taken it, or it was passed to them */
    bool is_waiting;     /* nobody has taken it yet, although it may have been passed to somebody */
    bool is_of_own_grid; /* … looks after its grid */
    bool is_of_station;  /* … works where it is settled */
    bool is_confidential; /* by its kind, or as a twin (core/staff/twin.h) */
    bool is_barred;       /* a complaint that is not for this member (core/staff/complaint.h) */
    bool is_answering;    /* The member has taken its open alarm, and works at its station. */
    bool is_booking;      /* nobody takes those: they are everybody's at the counter */
};

/* About no matter in particular: that of one's own station. */
bool member_may(enum member_role role, enum right right, const struct right_matter *matter);
/* The right that staff need for a move of a request. */
enum right right_of_move(enum op_kind kind);

/* Only staff change their role, and stay staff, because kiosks know only the accounts of staff. */
bool member_may_become(enum member_role from, enum member_role to);

const char *member_role_word(enum member_role role);
/* -1 when word is none of them. */
int member_role_parse(const char *word);

enum {
    MEMBER_NAME_SIZE = 101,  /* 25 characters of four bytes */
    MEMBER_GRIDS_SIZE = 256, /* their ids with a space between them */
    MEMBER_SALT_SIZE = 16,
    MEMBER_SECRET_SIZE = 48,
    MEMBER_BADGE_SIZE = 33,
};

/* The id of the account that `yizhanctl setup` makes. */
#define MEMBER_FIRST_MANAGER "head"

/* An account's tick for changing screens and events. The numbers are stored. */
enum member_editing { EDITING_BY_ROLE, EDITING_ALLOWED, EDITING_DENIED };

/* What a node knows of one; nothing of it opens anything without badge and PIN
 * (core/crypto/member.h). */
struct member {
    char id[CONTENT_ID_SIZE];
    char station[KIOSK_ID_SIZE]; /* "": works at each of them */
    char name[MEMBER_NAME_SIZE]; /* as shown to visitors */
    char grids[MEMBER_GRIDS_SIZE];
    char badge[MEMBER_BADGE_SIZE]; /* hash of the badge's code (core/crypto/badge.h) */
    enum member_role role;
    bool is_active;
    enum member_editing editing;
    unsigned char sign_public[HASH_SIZE];
    unsigned char box_public[HASH_SIZE];
    unsigned char salt[MEMBER_SALT_SIZE];
    unsigned char secret[MEMBER_SECRET_SIZE];
};

/* Whether the member may change screens and events. A manager always may, and a warden never. */
bool member_may_publish(const struct member *member);
/* Whether the member looks after this grid; "" is nobody's. */
bool member_has_grid(const struct member *member, const char *grid);

#endif
