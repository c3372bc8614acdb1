/* The stored state of one escalation, called a ladder (ladder.h). Hub only. */
#ifndef FEATURES_ESCALATION_LADDER_ROW_H
#define FEATURES_ESCALATION_LADDER_ROW_H

#include "features/escalation/message.h"

/* What an escalation is waiting for until `next_at`. The numeric values are stored in the
 * database. */
enum step {
    STEP_USUAL, /* the next round, or the arrival of the member who has taken an alarm */
    /* a report from the staff member who was asked whether they have arrived, or who is at an
     * unanswered door */
    STEP_ASKED,
    STEP_REMINDING, /* the daily reminder */
    STEP_RESTING,   /* the end of the quiet hours */
    STEP_REPEATING, /* nothing: a visitor has asked for help again, and the calls restart at once */
};

struct ladder {
    enum incident_state state; /* the incident's state as staff were last told it */
    struct message_round at;   /* began_at is 0 until staff have been told anything. */
    enum step step;
    instant next_at, written_at;
    instant taken_at; /* when the member who is being awaited took the alarm */
};

/* Reads the state of the incident's escalation. If there is no row, returns false and sets *out to
 * an escalation that has ended. */
bool ladder_read(struct store *store, const char *topic, const char *ref, struct ladder *out);
void ladder_write(struct store *store, const struct incident *incident, const struct ladder *ladder,
                  instant now);

#endif
