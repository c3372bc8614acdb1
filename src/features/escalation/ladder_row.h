/* The stored state of one ladder (ladder.h). Hub only. */
#ifndef FEATURES_ESCALATION_LADDER_ROW_H
#define FEATURES_ESCALATION_LADDER_ROW_H

#include "features/escalation/message.h"

/* What `next_at` waits for. The numbers are stored. */
enum step {
    STEP_USUAL,     /* the next round, or the arrival of the member who has taken an alarm */
    STEP_ASKED,     /* an answer from staff */
    STEP_REMINDING, /* the daily reminder */
    STEP_RESTING,   /* the end of the quiet hours */
    STEP_REPEATING, /* nothing: a visitor has asked again, and the calls start again at once */
};

struct ladder {
    enum incident_state state; /* as staff were last told */
    struct message_round at;   /* began_at is 0 until staff have been told anything. */
    enum step step;
    instant next_at, written_at;
    instant taken_at; /* of the taking that is being followed */
};

/* Without a row, *out is a ladder that has ended. */
bool ladder_read(struct store *store, const char *topic, const char *ref, struct ladder *out);
void ladder_write(struct store *store, const struct incident *incident, const struct ladder *ladder,
                  instant now);

#endif
