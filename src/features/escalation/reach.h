/* The hub's record of whether staff who are not looking at a screen can be notified, and have been.
 * Both tables are replicated to the station's kiosks, so the queries work on the hub and on a
 * kiosk. An offline kiosk still has the last rows that it received, and must not promise visitors
 * anything on their basis. */
#ifndef FEATURES_ESCALATION_REACH_H
#define FEATURES_ESCALATION_REACH_H

#include "base/instant.h"
#include "base/lang.h"

struct store;

/* The kinds of incident ("topics") that staff are notified of, and what identifies an incident
 * (`ref`) in each. */
#define REACH_ALARM "alarm"     /* an alarm's id */
#define REACH_REQUEST "request" /* the ticket number of an urgent request */

enum { REACH_NAMES_SIZE = 160, REACH_MEMBERS_SIZE = 2048 };

enum reach_state {
    REACH_NOBODY, /* nothing has been tried, or only a webhook has been notified */
    REACH_TRYING, /* messages are on their way, and none has been accepted yet */
    REACH_SENT,   /* a provider has accepted a call or text to somebody who works here */
    REACH_FAILED, /* everything that was tried to reach people has failed */
    REACH_POSTED, /* only a group robot has accepted a message */
};

struct reach {
    enum reach_state state;
    /* With REACH_SENT, the recipients as one phrase for the screen; otherwise "". */
    char names[LANG_COUNT][REACH_NAMES_SIZE];
    instant at; /* when the state or the names last changed; 0 if nothing is known */
};

void reach_find(struct store *store, const char *topic, const char *ref, struct reach *out);
/* Whether the hub has a working way to tell somebody of this station at this hour. */
bool reach_is_possible(struct store *store, const char *station, instant now);

/* ---- written at the hub, in a batch; kiosks are told only if something has changed ---- */

void reach_set(struct store *store, const char *topic, const char *ref, const char *station,
               const struct reach *reach);

/* A station's working channels for reaching staff. A kiosk combines them with its own copy of the
 * duty rota. */
struct reach_ways {
    /* there is a group chat robot or a webhook, or a manager can be called or texted */
    bool is_always;
    bool can_call, can_text;
    char members[REACH_MEMBERS_SIZE]; /* staff with a phone number, each id between two spaces */
};
void reach_find_ways(struct store *store, const char *station, struct reach_ways *out);
/* Returns whether these channels can call or text the phone number `phone`. */
bool reach_takes_phone(const struct reach_ways *ways, const char *phone);
void reach_set_ways(struct store *store, const char *station, const struct reach_ways *ways);

#endif
