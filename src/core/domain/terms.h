/* Compares the terms of a ticket, which are all the facts that the ticket's holder must know, such
 * as time and place. "News" is the difference between the terms last shown to the holder and the
 * current ones. Text messages, staff's list of people to inform, and the holder's card and page all
 * just describe that difference. These functions are pure. */
#ifndef CORE_DOMAIN_TERMS_H
#define CORE_DOMAIN_TERMS_H

#include <stdint.h>

#include "base/instant.h"

/* The values of enum terms_state and enum terms_off are stored, so they must not change. */
enum terms_state {
    TERMS_GONE, /* The holder has given the ticket up, or it has no holder. */
    /* An offline kiosk has recorded the booking, and the hub has yet to decide whether there is a
     * place. */
    TERMS_NOTED,
    TERMS_WAITING,
    TERMS_PLACE,
    /* The hub has refused a booking that an offline kiosk had recorded provisionally. */
    TERMS_NO_PLACE,
    TERMS_OPEN,     /* This state and the following ones belong to requests. */
    TERMS_FINISHED, /* finished by an outside party */
    TERMS_DONE,
    TERMS_UNDONE,
};
enum terms_off {
    TERMS_ON,
    TERMS_OFF,
    /* The session was called off for a while, and the holder may have read that on a public
     * notice. */
    TERMS_UNSURE,
};

enum { TERMS_PLACE_SIZE = 256, TERMS_TEXT_SIZE = TERMS_PLACE_SIZE + 256 };

struct ticket_terms {
    enum terms_state state;
    enum terms_off off;
    instant starts_at, ends_at; /* the session's start and end */
    instant comes_at;           /* when the holder should come, or 0 if no time is given yet */
    /* True if the session has time slots. Its end then does not concern the holder. */
    bool has_turns;
    instant due_at;
    instant visit_at, visit_until; /* the time of the agreed home visit, or 0 if there is none */
    int32_t passwords;             /* how often the visit's password was replaced */
    int32_t replies;
    char place[TERMS_PLACE_SIZE];
};

/* Sets of these bits say which terms differ, or which were shown. Ops store them. */
enum {
    TERM_OFF = 1,
    TERM_STATE = 2,
    TERM_TIME = 4,
    TERM_END = 8,
    TERM_PLACE = 16,
    TERM_VISIT = 32,
    TERM_PASSWORD = 64,
    TERM_DUE = 128,
    TERM_REPLIES = 256,
    TERMS_ALL = 511,
};

/* Returns the TERM_ bits of the ticket's current terms (`truth`) that differ from what its holder
 * was last told (`known`), and that the holder needs to hear. */
unsigned terms_find_news(const struct ticket_terms *known, const struct ticket_terms *truth);
/* Returns whether the ticket's holder would wrongly come, wait or stay away unless told of the
 * changed terms. `news` is their TERM_ bits, and `truth` is the current terms. */
bool terms_are_urgent(unsigned news, const struct ticket_terms *truth);
/* Copies the terms `which` from `shown` into `known`, as the holder has now seen them. The time and
 * place of a session that is called off are not copied, because they are never shown. */
void terms_learn(struct ticket_terms *known, const struct ticket_terms *shown, unsigned which);

/* Sets the place, cut to as many whole characters as fit. */
void terms_set_place(struct ticket_terms *terms, const char *place);

/* These convert the terms to and from their stored form: the numbers in the order of the struct,
 * and then the place, separated by spaces. */
void terms_write(const struct ticket_terms *terms, char out[TERMS_TEXT_SIZE]);
struct ticket_terms terms_read(const char *text);

#endif
