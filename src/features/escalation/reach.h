/* The hub's record of whether staff who are not looking at a screen can be reached, and have been.
 * Both tables are replicated to the station's kiosks, so the queries work on a hub's and on a
 * kiosk's store. A kiosk without a network still has the hub's last answer, and must not promise
 * anything by it. */
#ifndef FEATURES_ESCALATION_REACH_H
#define FEATURES_ESCALATION_REACH_H

#include "base/instant.h"
#include "base/lang.h"

struct store;

/* The topics, and what the `ref` of each is. */
#define REACH_ALARM "alarm"     /* an alarm's id */
#define REACH_REQUEST "request" /* the ticket number of an urgent request */

enum { REACH_NAMES_SIZE = 160, REACH_MEMBERS_SIZE = 2048 };

enum reach_state {
    REACH_NOBODY, /* nothing has been tried, or only a webhook has been told */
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

/* A station's working channels. A kiosk applies its own copy of the rota to them. */
struct reach_ways {
    bool is_always; /* there is a robot or a webhook, or a manager can be called or texted */
    bool can_call, can_text;
    char members[REACH_MEMBERS_SIZE]; /* staff with a phone number, each id between two spaces */
};
void reach_find_ways(struct store *store, const char *station, struct reach_ways *out);
/* Whether these channels can call or text that number. */
bool reach_takes_phone(const struct reach_ways *ways, const char *phone);
void reach_set_ways(struct store *store, const char *station, const struct reach_ways *ways);

#endif
