/* Compares the terms of a ticket, which are all the facts that the ticket's holder must know. News
 * is the difference between the terms last shown to the holder and the true ones. Text messages,
 * the list of people to tell, and the holder's card and page only word that difference. These
 * functions are pure. */
#ifndef CORE_DOMAIN_TERMS_H
#define CORE_DOMAIN_TERMS_H

#include <stdint.h>

#include "base/instant.h"

/* The numbers of these two enums are stored. */
enum terms_state {
    TERMS_GONE,  /* She has given it up, or it has no holder. */
    TERMS_NOTED, /* An offline kiosk has noted her wish for a place. */
    TERMS_WAITING,
    TERMS_PLACE,
    TERMS_NO_PLACE, /* The hub has refused what was noted. */
    TERMS_OPEN,     /* This and the following are a request's. */
    TERMS_FINISHED, /* by an outside party */
    TERMS_DONE,
    TERMS_UNDONE,
};
enum terms_off {
    TERMS_ON,
    TERMS_OFF,
    TERMS_UNSURE, /* It was off for a while, and she may have read that on a public notice. */
};

enum { TERMS_PLACE_SIZE = 256, TERMS_TEXT_SIZE = TERMS_PLACE_SIZE + 256 };

struct ticket_terms {
    enum terms_state state;
    enum terms_off off;
    instant starts_at, ends_at; /* of the session */
    instant comes_at;           /* her own time; 0: it is not given yet */
    bool has_turns;             /* The session's end then does not concern her. */
    instant due_at;
    instant visit_at, visit_until; /* of the visit that stands, or 0 */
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

/* Returns the terms that are news to a holder who knows `known`. */
unsigned terms_find_news(const struct ticket_terms *known, const struct ticket_terms *truth);
/* Whether she would come, wait or stay away wrongly without this news. */
bool terms_are_urgent(unsigned news, const struct ticket_terms *truth);
/* She learns these terms of `shown`. Nobody is told the time or place of a session that is off. */
void terms_learn(struct ticket_terms *known, const struct ticket_terms *shown, unsigned which);

/* Keeps as many whole characters as fit. */
void terms_set_place(struct ticket_terms *terms, const char *place);

/* The stored form has the numbers in the order of the struct, and then the place, with spaces. */
void terms_write(const struct ticket_terms *terms, char out[TERMS_TEXT_SIZE]);
struct ticket_terms terms_read(const char *text);

#endif
